//! Incremental linearizability checking of registers while a history grows.
//!
//! As long as all writes to a key have distinct values and there is no CAS or deletion, the key is checked
//! with zones, at amortized constant cost per record. Otherwise it falls back to a search, which restarts
//! from the key's first operation whenever new operations complete. See [`crate::linear`] for both
//! algorithms.
//!
//! An operation whose completion makes the history non-linearizable is reported as a violation. Its
//! completion is then ignored, as if the outcome were unknown, so that later violations can be found too. A
//! key whose search exhausts its budget is undecided from the latest record until the next search.

use crate::history::{Call, Event, History, Outcome, Record};
use crate::linear::search::Search;
use crate::linear::zones::Zones;
use crate::linear::{BUDGET, Ops, Verdict, register_ops};
use crate::model::Model;
use crate::table::IntTable;

/// Setting up a search is charged one step for this many records of the key.
const RECORDS_PER_SETUP_STEP: u64 = 4;

/// An operation whose completion makes the history non-linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Violation {
    pub key: u64,
    /// The index of its completion record.
    pub record: usize,
    /// The simulation event that produced that record.
    pub event: u64,
    /// The time of that record in nanoseconds.
    pub time: u64,
}

/// The checker's results for the history up to some event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PrefixSummary {
    /// The number of register operations that succeeded.
    pub operations: usize,
    /// The number of register operations that completed with an unknown outcome.
    pub unknown: usize,
    /// The earliest violation.
    pub first: Option<Violation>,
    pub violations: usize,
    /// The number of keys whose search exhausted its budget.
    pub undecided: usize,
}

#[derive(Clone, Debug)]
struct KeyState {
    key: u64,
    zones: Zones,
    /// The indexes of this key's records.
    records: Vec<u32>,
    /// Whether the key has had an operation that zones cannot handle.
    needs_search: bool,
    /// Whether operations have completed since the last search started.
    dirty: bool,
    /// The event of the latest record at the time the budget ran out.
    undecided_since: Option<u64>,
    /// The sorted indexes of the completion records that were reported as violations.
    ignored_completions: Vec<u32>,
}

/// A search that is suspended between calls to [`LiveChecker::feed`].
#[derive(Clone, Debug)]
struct SearchJob {
    /// An index into `LiveChecker::keys`.
    key_index: usize,
    ops: Ops,
    search: Search,
}

/// An incremental linearizability checker for one history.
#[derive(Clone, Debug, Default)]
pub struct LiveChecker {
    records_fed: usize,
    key_indexes: IntTable,
    keys: Vec<KeyState>,
    /// Indexes into `keys` of the keys that are waiting for a search.
    dirty_keys: Vec<u32>,
    job: Option<SearchJob>,
    violations: Vec<Violation>,
    /// The events at which operations succeeded.
    ok_events: Vec<u64>,
    /// The events at which operations completed with an unknown outcome.
    unknown_events: Vec<u64>,
}

impl LiveChecker {
    pub fn new() -> Self {
        Self::default()
    }

    /// Processes new records for roughly `steps` steps, and returns whether the checker has caught up.
    ///
    /// The verdict does not depend on how the work is split across calls. Only the event from which a key
    /// counts as undecided can differ.
    pub fn feed(&mut self, history: &History, steps: u64) -> bool {
        let records = history.records();
        let mut steps_left = steps.max(1);
        while steps_left > 0 {
            if let Some(record) = records.get(self.records_fed) {
                self.add_record(records, record);
                self.records_fed += 1;
                steps_left -= 1;
            } else if let Some(job) = self.job.take() {
                steps_left = self.continue_search(job, records, steps_left);
            } else if let Some(key_index) = self.dirty_keys.pop() {
                let key_index = key_index as usize;
                self.keys[key_index].dirty = false;
                self.start_search(key_index, records);
                let setup_steps = self.keys[key_index].records.len() as u64 / RECORDS_PER_SETUP_STEP + 1;
                steps_left = steps_left.saturating_sub(setup_steps);
            } else {
                break;
            }
        }
        self.records_fed >= records.len() && self.job.is_none() && self.dirty_keys.is_empty()
    }

    /// Notifies the checker that the history was truncated to `records` records. If it had read further, it
    /// resets, and [`LiveChecker::feed`] starts over.
    pub fn truncate(&mut self, records: usize) {
        if records < self.records_fed {
            *self = Self::default();
        }
    }

    /// The number of records processed so far.
    pub fn records_fed(&self) -> usize {
        self.records_fed
    }

    /// All violations found so far, in record order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Returns the operations on the violation's key, up to the violation, with record indexes as positions.
    /// The completions of earlier violations are ignored, as they were when this one was found.
    pub fn operations(&self, records: &[Record], violation: &Violation) -> Ops {
        let Some(key) = self.key_indexes.get(violation.key).and_then(|index| self.keys.get(index as usize))
        else {
            return Ops::new();
        };
        let record_count =
            key.records.partition_point(|record_index| *record_index as usize <= violation.record);
        let ignored_count =
            key.ignored_completions.partition_point(|index| (*index as usize) < violation.record);
        register_ops(records, &key.records[..record_count], &key.ignored_completions[..ignored_count])
    }

    /// Summarizes the history up to and including the given simulation event.
    pub fn as_of(&self, event: u64) -> PrefixSummary {
        let violations = self.violations.partition_point(|violation| violation.event <= event);
        let undecided = |key: &&KeyState| key.undecided_since.is_some_and(|from| from <= event);
        PrefixSummary {
            operations: self.ok_events.partition_point(|other| *other <= event),
            unknown: self.unknown_events.partition_point(|other| *other <= event),
            first: self.violations[..violations].first().copied(),
            violations,
            undecided: self.keys.iter().filter(undecided).count(),
        }
    }

    /// Checks the next record with zones, or marks its key for a search.
    fn add_record(&mut self, records: &[Record], record: &Record) {
        let record_index = self.records_fed as u32;
        // Zones reserve position 0 for the initial value.
        let position = record_index + 1;
        match &record.entry {
            Event::Invoke(call) => {
                let Some(key) = call.key() else { return };
                let key_index = self.key_index(key);
                self.keys[key_index].records.push(record_index);
                let zones = &mut self.keys[key_index].zones;
                let zones_apply = match call {
                    // A deletion writes the initial value again, so the values are no longer distinct.
                    Call::Write { value: Call::DELETED, .. } => false,
                    Call::Write { value, .. } => zones.write_begins(*value, position),
                    Call::Cas { .. } => false,
                    Call::Read { .. } | Call::Work | Call::Other(_) => true,
                };
                if !zones_apply {
                    self.keys[key_index].needs_search = true;
                }
            }
            Event::Complete { invoke, outcome } => {
                let Some(Event::Invoke(call)) = records.get(*invoke).map(|record| &record.entry) else {
                    return;
                };
                let Some(key) = call.key() else { return };
                let key_index = self.key_index(key);
                self.keys[key_index].records.push(record_index);
                match outcome {
                    Outcome::Ok(_) => self.ok_events.push(record.event),
                    Outcome::Unknown(_) => return self.unknown_events.push(record.event),
                    Outcome::Fail(_) => {}
                }
                if self.keys[key_index].needs_search {
                    if !self.keys[key_index].dirty {
                        self.keys[key_index].dirty = true;
                        self.dirty_keys.push(key_index as u32);
                    }
                    return;
                }
                let zones = &mut self.keys[key_index].zones;
                let consistent = match (call, outcome) {
                    (Call::Write { value, .. }, Outcome::Ok(_)) => {
                        zones.write_ends(*value, position);
                        true
                    }
                    (Call::Write { value, .. }, Outcome::Fail(_)) => zones.write_fails(*value),
                    (Call::Read { .. }, Outcome::Ok(value)) => {
                        zones.read(*value, *invoke as u32 + 1, position)
                    }
                    _ => true,
                };
                if !consistent {
                    self.report_violation(key_index, record_index, record);
                }
            }
        }
    }

    fn key_index(&mut self, key: u64) -> usize {
        let index = self.key_indexes.get_or_insert(key, self.keys.len() as u32) as usize;
        if index == self.keys.len() {
            self.keys.push(KeyState {
                key,
                zones: Zones::default(),
                records: Vec::new(),
                needs_search: false,
                dirty: false,
                undecided_since: None,
                ignored_completions: Vec::new(),
            });
        }
        index
    }

    fn start_search(&mut self, key_index: usize, records: &[Record]) {
        let entry = &mut self.keys[key_index];
        entry.undecided_since = None;
        let ops = register_ops(records, &entry.records, &entry.ignored_completions);
        let search = Search::new(&ops, Model::Register);
        self.job = Some(SearchJob { key_index, ops, search });
    }

    /// Runs a search for up to `steps_left` steps and returns the number of unused steps.
    fn continue_search(&mut self, mut job: SearchJob, records: &[Record], steps_left: u64) -> u64 {
        let spent = job.search.spent();
        let verdict = job.search.run((spent + steps_left).min(BUDGET));
        let steps_left = steps_left.saturating_sub(job.search.spent() - spent + 1);
        match verdict {
            Some(Verdict::Violated { op }) => {
                if let Some(record_index) = job.ops.list()[op].end.position() {
                    self.report_violation(job.key_index, record_index, &records[record_index as usize]);
                    self.start_search(job.key_index, records);
                }
            }
            None if job.search.spent() >= BUDGET => {
                self.keys[job.key_index].undecided_since =
                    self.records_fed.checked_sub(1).map(|last| records[last].event);
            }
            None => self.job = Some(job),
            Some(Verdict::Linearizable | Verdict::Undecided) => {}
        }
        steps_left
    }

    /// Records a violation and ignores its completion from now on.
    fn report_violation(&mut self, key_index: usize, record_index: u32, record: &Record) {
        let KeyState { key, ignored_completions, .. } = &mut self.keys[key_index];
        ignored_completions
            .insert(ignored_completions.partition_point(|other| *other < record_index), record_index);
        let violation =
            Violation { key: *key, record: record_index as usize, event: record.event, time: record.time };
        let index = self.violations.partition_point(|other| other.record < violation.record);
        self.violations.insert(index, violation);
    }
}
