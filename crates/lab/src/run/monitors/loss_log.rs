//! Remembers which values have gone missing from a system's surviving versions, and when.
//!
//! The versions at the cursor are not enough to count losses. A system that has no leader or no majority cannot tell which
//! versions survive, and a leader that loses its disk leaves only outdated copies to guess from. The lab therefore also
//! compares the history with the versions during the run: before each fault or action, and whenever the monitor of lost
//! writes searches. [`losses_at_cursor`] combines both, and is the source of every count of lost writes.

use netsplit_checker::{Call, Event, Record};
use netsplit_protocols::registry::Algorithm;
use netsplit_sim::Simulation;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::run::experiment::Experiment;
use crate::run::monitors::survivors::{Survivors, VersionLists, acknowledged_write};
use crate::run::time_travel::Position;
use crate::run::timeline::leader::current_leader;

/// How a client learned that the system had a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Access {
    /// Its write was acknowledged.
    Write,
    /// Its read returned the value.
    Read,
}

/// An operation whose value is missing.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MissingValue {
    /// The history index of the invocation.
    pub invoke: usize,
    /// The time at which the value was first missing with every disk accounted for. If `None`, it may have survived on
    /// a server that is down.
    pub certain_since: Option<Nanos>,
    /// Whether the replicas have discarded everything outside the surviving versions since it went missing.
    pub is_settled: bool,
}

/// A period in which the value of an operation was missing. Its positions are those of the first comparison to show each
/// fact.
#[derive(Clone, Copy, Debug)]
struct Absence {
    invoke: usize,
    from: Position,
    /// See [`MissingValue::certain_since`].
    certain: Option<Position>,
    /// See [`MissingValue::is_settled`].
    settled: Option<Position>,
    returned: Option<Position>,
}

/// The absences up to the frontier.
#[derive(Clone, Debug, Default)]
pub(crate) struct LossLog {
    absences: Vec<Absence>,
    /// When the system first had a leader while a value was missing.
    first_leader: Option<Position>,
    /// The result of the last comparison, which the next one continues.
    survivors: Survivors,
}

/// `mark`, unless it lies after `cursor`.
fn as_of(mark: Option<Position>, cursor: Position) -> Option<Position> {
    mark.filter(|mark| cursor.has_reached(*mark))
}

fn find(values: &[MissingValue], invoke: usize) -> Option<&MissingValue> {
    values.binary_search_by_key(&invoke, |value| value.invoke).ok().map(|index| &values[index])
}

/// Keeps the values that clients accessed in this way.
pub(crate) fn filter_by_access(
    mut values: Vec<MissingValue>,
    access: Access,
    records: &[Record],
) -> Vec<MissingValue> {
    let is_read = |invoke: usize| matches!(records[invoke].entry, Event::Invoke(Call::Read { .. }));
    values.retain(|value| is_read(value.invoke) == (access == Access::Read));
    values
}

/// Whether a server is down and the system does not report what is on its disk.
fn has_unreadable_disk(simulation: &dyn Simulation, algorithm: &Algorithm) -> bool {
    let core = simulation.core();
    !simulation.data_covers_disks()
        && core
            .nodes
            .iter()
            .enumerate()
            .any(|(index, node)| !node.up && !node.absent && !is_client(simulation, algorithm, index))
}

fn is_client(simulation: &dyn Simulation, algorithm: &Algorithm, node: usize) -> bool {
    algorithm.roles.get(usize::from(simulation.core().meta[node].role)).is_some_and(|role| role.client)
}

/// Like [`Survivors::missing_operations`], but without the writes that are still on their way to a server. A client that
/// expects no reply counts a write as acknowledged when it sends it.
fn missing_operations(
    survivors: &Survivors,
    simulation: &dyn Simulation,
    algorithm: &Algorithm,
    records: &[Record],
) -> Vec<usize> {
    let mut missing = survivors.missing_operations();
    if missing.is_empty() {
        return missing;
    }
    let requests = simulation
        .core()
        .in_flight()
        .filter(|it| !it.is_blocked && is_client(simulation, algorithm, it.from.index()));
    let send_times: Vec<u64> = requests.map(|request| request.sent).collect();
    let oldest = send_times.iter().copied().fold(u64::MAX, u64::min);
    for record in records.iter().rev().take_while(|record| record.time >= oldest) {
        if let Some(write) = acknowledged_write(records, record)
            && send_times.contains(&record.time)
        {
            missing.retain(|invoke| *invoke != write.invoke);
        }
    }
    missing
}

impl LossLog {
    /// Forgets the comparisons that were made after `position`.
    pub(crate) fn rewind(&mut self, position: Position) {
        self.absences.retain(|absence| position.has_reached(absence.from));
        for absence in &mut self.absences {
            for mark in [&mut absence.certain, &mut absence.settled, &mut absence.returned] {
                *mark = as_of(*mark, position);
            }
        }
        self.first_leader = as_of(self.first_leader, position);
        self.survivors = Survivors::default();
    }

    /// Compares the history with the system's `versions` and `replicas` at the frontier.
    pub(crate) fn record(
        &mut self,
        simulation: &dyn Simulation,
        algorithm: &Algorithm,
        records: &[Record],
        versions: VersionLists,
        replicas: &[Vec<(u64, u64)>],
    ) {
        let now = Position::of(simulation);
        self.survivors.update(versions, records);
        let found = missing_operations(&self.survivors, simulation, algorithm, records);
        let is_settled = !found.is_empty()
            && replicas.iter().flatten().all(|(key, value)| self.survivors.contains(*key, *value));
        if !found.is_empty() && self.first_leader.is_none() && current_leader(simulation, algorithm).is_some()
        {
            self.first_leader = Some(now);
        }
        let known = self.recorded(now);
        let missing = self.combine(&found, &known, simulation, algorithm);
        for value in missing.iter().filter(|value| find(&known, value.invoke).is_none()) {
            let invoke = value.invoke;
            self.absences.push(Absence { invoke, from: now, certain: None, settled: None, returned: None });
        }
        for absence in self.absences.iter_mut().filter(|absence| absence.returned.is_none()) {
            let Some(value) = find(&missing, absence.invoke) else {
                absence.returned = Some(now);
                continue;
            };
            if value.certain_since.is_some() {
                absence.certain.get_or_insert(now);
            }
            if is_settled && found.binary_search(&absence.invoke).is_ok() {
                absence.settled.get_or_insert(now);
            }
        }
    }

    /// The values that were missing at the last comparison up to `cursor`, in order of invocation.
    pub(crate) fn recorded(&self, cursor: Position) -> Vec<MissingValue> {
        let is_open = |absence: &&Absence| {
            cursor.has_reached(absence.from) && as_of(absence.returned, cursor).is_none()
        };
        let to_value = |absence: &Absence| MissingValue {
            invoke: absence.invoke,
            certain_since: as_of(absence.certain, cursor).map(|mark| mark.now),
            is_settled: as_of(absence.settled, cursor).is_some(),
        };
        let mut values: Vec<MissingValue> = self.absences.iter().filter(is_open).map(to_value).collect();
        small::sort_by_key(&mut values, |value| value.invoke as u64);
        values
    }

    /// The missing values, given the operations that a comparison has just `found` and the values `known` to be missing
    /// before it. All three are in order of invocation.
    fn combine(
        &self,
        found: &[usize],
        known: &[MissingValue],
        simulation: &dyn Simulation,
        algorithm: &Algorithm,
    ) -> Vec<MissingValue> {
        let cursor = Position::of(simulation);
        let certain_now = (!has_unreadable_disk(simulation, algorithm)).then_some(cursor.now);
        let to_value = |&invoke: &usize| {
            let earlier = find(known, invoke);
            MissingValue {
                invoke,
                certain_since: earlier.and_then(|value| value.certain_since).or(certain_now),
                is_settled: earlier.is_some_and(|value| value.is_settled),
            }
        };
        let mut missing: Vec<MissingValue> = found.iter().map(to_value).collect();
        // While a leader-based system has no leader, its versions are only a guess at who will win the election. A value
        // that was certainly lost therefore stays missing until an elected leader has it.
        let mut reappeared = known
            .iter()
            .filter(|value| value.certain_since.is_some() && found.binary_search(&value.invoke).is_err())
            .peekable();
        if reappeared.peek().is_some()
            && as_of(self.first_leader, cursor).is_some()
            && current_leader(simulation, algorithm).is_none()
        {
            missing.extend(reappeared);
            small::sort_by_key(&mut missing, |value| value.invoke as u64);
        }
        missing
    }
}

/// The values that are missing at the cursor, in order of invocation. `versions` are the system's at the cursor. Returns
/// `None` if those are unknown and nothing was missing when they were last known.
pub(crate) fn losses_at_cursor(
    experiment: &Experiment,
    versions: Option<VersionLists>,
    access: Access,
) -> Option<Vec<MissingValue>> {
    let (instance, simulation) = (experiment.instance(), experiment.simulation.as_ref());
    let records = instance.history().prefix(experiment.events());
    let known = instance.losses.recorded(Position::of(simulation));
    let Some(versions) = versions else {
        return Some(filter_by_access(known, access, records)).filter(|values| !values.is_empty());
    };
    let found =
        missing_operations(&Survivors::new(versions, records), simulation, instance.algorithm(), records);
    let missing = instance.losses.combine(&found, &known, simulation, instance.algorithm());
    Some(filter_by_access(missing, access, records))
}
