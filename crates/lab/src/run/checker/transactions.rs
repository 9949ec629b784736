//! Transactions on lists, and the consistency that was promised of them.

use std::collections::BTreeMap;

use netsplit_checker::transactions::{
    Anomaly, Cases, Found, Keys, Level, Link as Before, Live, Object, Outcome as Ended, Ruled, Steps,
    Why as Because, Witness,
};
use netsplit_checker::{Asked, Call, Event, History, Outcome, Record};
use netsplit_protocols::parts::words;
use netsplit_sim::history::{Function, Step};

use crate::catalog::ids::StringId;
use crate::i18n::labels::value_list;
use crate::i18n::text::translate;
use crate::run::checker::finding::Dependency;
use crate::run::checker::finding::DependencyKind;
use crate::run::checker::finding::FindingKind;
use crate::run::checker::objects::{Counterexample, IsolationResult, ObjectChecker, function_of};
use crate::run::experiment::Experiment;

/// Steps of the searches for the shortest cycles.
const STEPS: u64 = 1_000_000;
/// What a record costs for each look at everything, in steps.
const EACH: u64 = 50;

/// Lists and elements by the numbers that the checker knows them by.
#[derive(Clone, Default)]
struct Numbers(BTreeMap<u64, u32>);

impl Numbers {
    fn of(&mut self, word: u64) -> u32 {
        let next = self.0.len() as u32;
        *self.0.entry(word).or_insert(next)
    }

    fn word(&self, number: u32) -> u64 {
        self.0.iter().find(|(_, known)| **known == number).map_or(0, |(word, _)| *word)
    }
}

/// The history of the transactions as the checker has it.
#[derive(Clone)]
struct TransactionHistory {
    live: Live,
    keys: Numbers,
    elements: Numbers,
    /// Transactions by the records that begin them.
    places: BTreeMap<usize, u32>,
    /// An element was appended twice: nobody can tell any more who saw what.
    spoilt: bool,
}

impl TransactionHistory {
    fn new() -> Self {
        Self {
            live: Live::new(Object::List, Keys::Unknown, STEPS),
            keys: Numbers::default(),
            elements: Numbers::default(),
            places: BTreeMap::new(),
            spoilt: false,
        }
    }

    fn steps(&mut self, history: &History, invoke: usize, answer: Option<&[u64]>) -> Steps {
        let mut reads = answer.map(Step::seen).unwrap_or_default().into_iter();
        let mut steps = Steps::default();
        for step in Step::of(history.list(invoke)) {
            let key = self.keys.of(step.key);
            if step.append > 0 {
                steps.write(key, self.elements.of(step.append));
            } else if let Some(seen) = reads.next() {
                let seen: Vec<u32> = seen.iter().map(|element| self.elements.of(*element)).collect();
                steps.read(key, seen);
            }
        }
        steps
    }

    /// Why one transaction came before another; `shown` has the records that begin those that are told.
    fn link(&self, link: &Before, shown: &[usize]) -> Option<Dependency> {
        let place =
            |transaction: u32| shown.iter().position(|begin| self.places.get(begin) == Some(&transaction));
        let (from, to) = (place(link.from)?, place(link.to)?);
        let key = |key: u32| ("key", words::key(self.keys.word(key)));
        let value = |name, value: u32| (name, words::value(self.elements.word(value)));
        let (kind, mut args) = match &link.why {
            Because::Read { key: of, value: read } => {
                (DependencyKind::WriteRead.id(), vec![key(*of), value("value", *read)])
            }
            Because::Over { key: of, before, after } => (
                DependencyKind::WriteWrite.id(),
                vec![key(*of), value("before", *before), value("after", *after)],
            ),
            Because::Missed { key: of, saw, after } => {
                let saw: Vec<u64> = saw.iter().map(|element| self.elements.word(*element)).collect();
                (
                    DependencyKind::ReadWrite.id(),
                    vec![key(*of), ("saw", value_list(&saw)), value("after", *after)],
                )
            }
            Because::Session => (DependencyKind::Process.id(), Vec::new()),
            Because::RealTime => (DependencyKind::RealTime.id(), Vec::new()),
        };
        args.extend([("from", (from + 1).to_string()), ("to", (to + 1).to_string())]);
        Some(Dependency { from, to, kind, sentence: translate(&format!("before-{kind}"), &args) })
    }

    fn take(&mut self, history: &History, record: usize) {
        let seen = &history.records()[record];
        let line = record as u64 + 1;
        match &seen.what {
            Event::Invoke(_) => {
                let steps = self.steps(history, record, None);
                match self.live.begin(Some(seen.process), &steps, line) {
                    Ok(place) => drop(self.places.insert(record, place)),
                    Err(_) => self.spoilt = true,
                }
            }
            Event::Complete { invoke, outcome } => {
                let Some(place) = self.places.get(invoke).copied() else { return };
                let (ended, did) = match outcome {
                    Outcome::Ok(_) => {
                        (Ended::Done, Some(self.steps(history, *invoke, Some(history.list(record)))))
                    }
                    Outcome::Fail(_) => (Ended::Failed, None),
                    Outcome::Unknown(_) => (Ended::Unknown, None),
                };
                self.spoilt |= self.live.end(place, ended, did.as_ref(), line).is_err();
            }
        }
    }
}

/// The record that ends what another one begins.
fn end(history: &History, begin: usize) -> Option<usize> {
    let records = history.records().iter().enumerate().skip(begin);
    let ends = |record: &Record| matches!(record.what, Event::Complete { invoke, .. } if invoke == begin);
    records.into_iter().find(|(_, record)| ends(record)).map(|(at, _)| at)
}

impl TransactionHistory {
    fn begin(&self, transaction: u32) -> Option<usize> {
        self.places.iter().find(|(_, place)| **place == transaction).map(|(record, _)| *record)
    }

    /// Who missed a write that was there for long has often seen a later one, and that tells more than the time does: the write
    /// that was missed, the later one, and who saw only that.
    fn with_later(&self, links: &[Before], history: &History) -> Option<Vec<Before>> {
        let missed = links.iter().find(|link| matches!(link.why, Because::Missed { .. }))?;
        if links.len() != 2 || !links.iter().any(|link| link.why == Because::RealTime) {
            return None;
        }
        let (reader, writer) = (missed.from, missed.to);
        let (answered, asked) = (end(history, self.begin(writer)?)?, self.begin(reader)?);
        let reads = Step::of(history.list(asked)).filter(|step| step.append == 0);
        let seen: Vec<(Step, &[u64])> = reads.zip(Step::seen(history.list(end(history, asked)?))).collect();
        let was_seen = |step: &Step| {
            step.append > 0
                && seen.iter().any(|(read, list)| read.key == step.key && list.contains(&step.append))
        };
        let later = self.places.range(answered..).filter(|(_, place)| **place != reader);
        let (later, step) = later.into_iter().find_map(|(record, place)| {
            Step::of(history.list(*record)).find(was_seen).map(|step| (*place, step))
        })?;
        let (key, value) = (*self.keys.0.get(&step.key)?, *self.elements.0.get(&step.append)?);
        Some(vec![
            Before { from: writer, to: later, why: Because::RealTime },
            Before { from: later, to: reader, why: Because::Read { key, value } },
            missed.clone(),
        ])
    }
}

/// The models that are asked about beside the promised one, the strongest first.
const WEAKER: [Level; 6] = [
    Level::StrongSnapshotIsolation,
    Level::Serializable,
    Level::SnapshotIsolation,
    Level::RepeatableRead,
    Level::ReadCommitted,
    Level::ReadUncommitted,
];

/// What the transactions up to the cursor say about each of them.
pub(super) fn check_weaker_levels(x: &Experiment) -> Vec<IsolationResult> {
    let history = x.instance().history();
    let mut told = TransactionHistory::new();
    for (at, record) in history.prefix(x.events()).iter().enumerate() {
        let Some(Call::Other(asked)) = history.call(record) else { continue };
        if function_of(asked) == Function::Transact {
            told.take(history, at);
        }
    }
    let (spoilt, found) = (told.spoilt, told.live.found().clone());
    let one = |level: Level| {
        let against = |(anomaly, _): &(&Anomaly, &Cases)| !Ruled::by(anomaly.rules_out()).allows(level);
        let all: Vec<(&Anomaly, &Cases)> = found.anomalies.iter().filter(against).collect();
        let transactions =
            all.iter().find_map(|(_, cases)| cases.witnesses.first()).map(Witness::transactions);
        let shown: Vec<usize> = transactions.iter().flatten().filter_map(|one| told.begin(*one)).collect();
        IsolationResult {
            model: level.id(),
            count: all.iter().map(|(_, cases)| cases.count).sum(),
            anomaly_names: all.iter().map(|(anomaly, _)| anomaly.id()).collect::<Vec<_>>().join(", "),
            last: shown.iter().filter_map(|begin| end(history, *begin)).max(),
            witness: shown,
            undecided: spoilt || found.spent && found.ruled.allows(level),
        }
    };
    WEAKER.into_iter().map(one).collect()
}

/// All transactions of a run.
#[derive(Clone)]
pub(super) struct TransactionChecker {
    level: Level,
    told: TransactionHistory,
    /// The records that it was told of.
    records: Vec<usize>,
    stale: bool,
    saved: u64,
    /// The record with whose end the promise was broken.
    violated: Option<usize>,
}

fn is_one(call: Option<&Call>) -> bool {
    matches!(call, Some(Call::Other(Asked { .. })))
}

impl TransactionChecker {
    /// What is promised of them is the model of this name.
    pub(super) fn new(promise: &str) -> Self {
        let level = Level::all().find(|level| level.id().replace('-', "_") == promise);
        Self {
            level: level.unwrap_or(Level::StrictSerializable),
            told: TransactionHistory::new(),
            records: Vec::new(),
            stale: false,
            saved: 0,
            violated: None,
        }
    }

    /// What is wrong with the first so many records.
    fn judged(&self, history: &History, records: usize) -> (TransactionHistory, Found) {
        let mut told = TransactionHistory::new();
        self.records[..records].iter().for_each(|record| told.take(history, *record));
        let found = told.live.found().clone();
        (told, found)
    }

    /// How many records it takes to break the promise.
    fn first(&self, history: &History) -> usize {
        let (mut fine, mut broken) = (0, self.records.len());
        while fine + 1 < broken {
            let middle = usize::midpoint(fine, broken);
            let allows = self.judged(history, middle).1.ruled.allows(self.level);
            *(if allows { &mut fine } else { &mut broken }) = middle;
        }
        broken
    }
}

impl ObjectChecker for TransactionChecker {
    fn begin(&mut self, history: &History, record: usize) {
        assert!(is_one(history.call(&history.records()[record])));
        self.told.take(history, record);
        self.records.push(record);
    }

    fn end(&mut self, history: &History, record: usize, _: usize, _: Outcome) {
        self.told.take(history, record);
        self.records.push(record);
        self.stale = true;
    }

    fn work(&mut self, history: &History, steps: u64) -> bool {
        if !self.stale || self.violated.is_some() {
            return true;
        }
        self.saved = self.saved.saturating_add(steps);
        let Some(left) = self.saved.checked_sub(EACH * self.records.len() as u64) else { return false };
        (self.saved, self.stale) = (left, false);
        if !self.told.live.found().ruled.allows(self.level) {
            let count = self.first(history);
            self.violated = count.checked_sub(1).map(|last| self.records[last]);
        }
        true
    }

    fn violations(&self) -> Vec<usize> {
        self.violated.into_iter().collect()
    }

    fn is_undecided(&self, _: usize) -> bool {
        self.told.spoilt
    }

    fn counterexample(&self, history: &History, record: usize) -> Counterexample {
        let count = self.records.partition_point(|other| *other <= record);
        let (told, found) = self.judged(history, count);
        let mut all = found.anomalies.iter();
        let against = all.find(|(anomaly, _)| !Ruled::by(anomaly.rules_out()).allows(self.level));
        let witness = against.and_then(|(anomaly, cases)| Some((*anomaly, cases.witnesses.first()?)));
        let Some((anomaly, witness)) = witness else { return Counterexample::default() };
        let with_later = match witness {
            Witness::Cycle(links) => told.with_later(links, history).map(Witness::Cycle),
            _ => None,
        };
        let beside = with_later.is_some().then_some(1);
        let witness = with_later.as_ref().unwrap_or(witness);
        let mut shown: Vec<usize> =
            witness.transactions().iter().filter_map(|one| told.begin(*one)).collect();
        let odd = shown.iter().position(|begin| {
            let ends = &history.records()[record].what;
            matches!(ends, Event::Complete { invoke, .. } if invoke == begin)
        });
        if shown.is_empty() {
            shown.push(record);
        }
        let links = match witness {
            Witness::Cycle(links) => links.iter().filter_map(|link| told.link(link, &shown)).collect(),
            _ => Vec::new(),
        };
        let real_time = matches!(witness, Witness::Cycle(links) if links.iter().any(|link| link.why == Because::RealTime));
        let id = match witness {
            Witness::Cycle(_) if real_time => "cycle-in-real-time",
            Witness::Cycle(_) | Witness::Versions { .. } => "cycle",
            Witness::Failed { .. } | Witness::Dirty { .. } => "failed",
            Witness::Intermediate { .. } | Witness::Garbage { .. } | Witness::Future { .. } => "garbage",
            Witness::Duplicate { .. } => "duplicate",
            Witness::Internal { .. } => "internal",
            Witness::Orders { .. } => "orders",
            Witness::Lost { .. } => "lost",
        };
        Counterexample {
            culprit: odd.unwrap_or(shown.len() - 1),
            operations: shown,
            object_operations: told.live.history().len(),
            kind: FindingKind::Anomaly.id(),
            reason: translate(&format!("anomaly-{id}"), &[("name", anomaly.id())]),
            dependencies: links,
            redundant: beside,
        }
    }

    fn boxed_clone(&self) -> Box<dyn ObjectChecker> {
        Box::new(self.clone())
    }
}
