//! Checks the transactions of a workload against the chosen isolation levels.
//!
//! Every operation of these workloads is a transaction, so the checker numbers them as the operations are.

use netsplit_checker::transactions::{
    self, Anomaly, Dependency as Reason, KeyAssumption, Level, Link, LiveChecker, Object, Order, Outcome,
    RuledOut, Steps, Witness,
};
use netsplit_protocols::systems::maelstrom::workload::{CONSISTENCY_PARAMS, Reply, Request, Workload};
use netsplit_sim::declare::{self, Settings};
use serde_json::json;

use super::violation::{Kind, Violation};
use super::{Moment, Operation, Pace, write_cycles};
use crate::catalog::ids::StringId;
use crate::i18n::text::translate;
use crate::run::checker::specifications::Interner;
use crate::run::checker::transactions::{CYCLE_SEARCH_STEPS, forbids, message_suffix};
use crate::run::checker::{Dependency, DependencyKind};

/// During playback, a check waits until the history has grown by one part in this many.
const LIVE_LAG_DIVISOR: usize = 32;

fn level_named(name: &str) -> Option<Level> {
    let name = name.replace('_', "-").replace("strong-serializable", Level::StrictSerializable.id());
    Level::all().find(|level| level.id() == name)
}

/// Converts the values of `--consistency-models` to `(parameter, choice)` pairs.
pub(crate) fn consistency_params(names: &[String]) -> Result<Vec<(&'static str, &'static str)>, String> {
    let parse = |name: &String| {
        level_named(name).ok_or_else(|| {
            let known = Level::all().map(Level::id).collect::<Vec<_>>().join(", ");
            translate("code-unknown-model", &[("name", format!("{name:?}")), ("known", known)])
        })
    };
    let levels = names.iter().map(parse).collect::<Result<Vec<Level>, String>>()?;
    // A level is implied by another one if ruling it out also rules out the other.
    let is_implied = |level: Level| {
        levels.iter().any(|other| *other != level && !RuledOut::from_levels(&[level]).allows(*other))
    };
    let strongest: Vec<Level> =
        Level::all().filter(|level| levels.contains(level) && !is_implied(*level)).collect();
    if strongest.len() > CONSISTENCY_PARAMS.len() {
        return Err(translate("code-too-many-models", &[]));
    }
    let to_choice = |(param, level): (declare::Param, Level)| {
        let declare::Kind::Choice(options) = param.kind else { return None };
        options.iter().find(|option| level_named(option) == Some(level)).map(|option| (param.id, *option))
    };
    Ok(CONSISTENCY_PARAMS.into_iter().zip(strongest).filter_map(to_choice).collect())
}

/// The start or the end of the operation with this index.
#[derive(Clone, Copy)]
enum Endpoint {
    Start(usize),
    End(usize),
}

/// Reports the first anomaly that one of the levels forbids.
#[derive(Clone)]
pub(super) struct Isolation {
    object: Object,
    levels: Vec<Level>,
    checker: LiveChecker,
    values: Interner,
    endpoints: Vec<Endpoint>,
    /// The number of endpoints that are known to have no such anomaly.
    valid_len: usize,
    is_violated: bool,
}

impl Isolation {
    /// Returns `None` if the workload has no transactions.
    pub(super) fn new(workload: Workload, settings: &Settings) -> Option<Self> {
        let object = match workload {
            Workload::TxnListAppend => Object::List,
            Workload::TxnRwRegister => Object::Register,
            _ => return None,
        };
        let levels = CONSISTENCY_PARAMS.iter().filter_map(|param| level_named(settings.choice(param.id)));
        Some(Self::empty(object, levels.collect()))
    }

    fn empty(object: Object, levels: Vec<Level>) -> Self {
        let checker = LiveChecker::new(object, KeyAssumption::Unknown, CYCLE_SEARCH_STEPS);
        let (values, endpoints) = Default::default();
        Self { object, levels, checker, values, endpoints, valid_len: 0, is_violated: false }
    }

    fn steps(&mut self, request: &Request, reply: Option<&Reply>) -> Steps {
        let mut steps = Steps::default();
        let Request::Txn(requested) = request else { return steps };
        let mut reads = if let Some(Reply::Reads(reads)) = reply { reads.iter() } else { [].iter() };
        for step in requested {
            if step.append > 0 {
                steps.write(step.key as u32, self.values.intern(step.append));
            } else if let Some(read) = reads.next() {
                steps.read(step.key as u32, read.iter().map(|value| self.values.intern(*value as u64)));
            }
        }
        steps
    }

    pub(super) fn start(&mut self, index: usize, operation: &Operation) {
        self.endpoints.push(Endpoint::Start(index));
        let steps = self.steps(&operation.request, None);
        let result = self.checker.begin(Some(operation.client.into()), &steps, self.endpoints.len() as u64);
        debug_assert!(result.is_ok(), "clients append each value once");
    }

    pub(super) fn end(&mut self, index: usize, operation: &Operation) {
        self.endpoints.push(Endpoint::End(index));
        let outcome = match operation.reply() {
            Some(_) => Outcome::Committed,
            None if operation.has_failed() => Outcome::Failed,
            None => Outcome::Unknown,
        };
        let steps = operation.reply().map(|reply| self.steps(&operation.request, Some(reply)));
        let result = self.checker.end(index as u32, outcome, steps.as_ref(), self.endpoints.len() as u64);
        debug_assert!(result.is_ok(), "a reply repeats the appends of its request");
    }

    pub(super) fn has_caught_up(&self) -> bool {
        self.is_violated || self.valid_len == self.endpoints.len()
    }

    /// Returns the first violation, once, with the moment at which it became certain.
    pub(super) fn check(&mut self, operations: &[Operation], pace: Pace) -> Option<(Violation, Moment)> {
        let mut len = self.endpoints.len();
        if self.has_caught_up() || (pace == Pace::Live && len - self.valid_len < len / LIVE_LAG_DIVISOR) {
            return None;
        }
        let Some(mut violation) = self.find_violation(operations) else {
            self.valid_len = len;
            return None;
        };
        self.is_violated = true;
        // Find the shortest prefix with a violation by binary search.
        while self.valid_len + 1 < len {
            let middle = usize::midpoint(self.valid_len, len);
            match self.prefix(operations, middle).find_violation(operations) {
                Some(earlier) => (violation, len) = (earlier, middle),
                None => self.valid_len = middle,
            }
        }
        let moment = match self.endpoints[len - 1] {
            Endpoint::Start(index) => operations[index].start,
            Endpoint::End(index) => operations[index].last_moment(),
        };
        Some((violation, moment))
    }

    fn prefix(&self, operations: &[Operation], len: usize) -> Self {
        let mut prefix = Self::empty(self.object, self.levels.clone());
        for endpoint in &self.endpoints[..len] {
            match *endpoint {
                Endpoint::Start(index) => prefix.start(index, &operations[index]),
                Endpoint::End(index) => prefix.end(index, &operations[index]),
            }
        }
        prefix
    }

    /// The most basic anomaly that a level forbids, with that level.
    fn find_anomaly(&mut self) -> Option<(Level, Anomaly, Witness)> {
        let from_data = |kind| Anomaly { order: Order::Data, kind };
        let forbidden = |(anomaly, witness)| {
            self.levels.iter().find(|level| forbids(**level, anomaly)).map(|level| (*level, anomaly, witness))
        };
        let report = self.checker.report();
        let reported = report
            .anomalies
            .iter()
            .filter_map(|(anomaly, cases)| Some((*anomaly, cases.witnesses.first()?.clone())));
        let garbage = report.unwritten.first.map(|(reader, key, value)| {
            (from_data(transactions::Kind::GarbageRead), Witness::Garbage { reader, key, value })
        });
        let found = garbage.into_iter().chain(reported).find_map(forbidden);
        if found.is_some() || self.object == Object::List {
            return found;
        }
        let cycle = write_cycles::find(self.checker.history(), CYCLE_SEARCH_STEPS)?;
        forbidden((from_data(transactions::Kind::G0), cycle))
    }

    /// An anomaly that shows only in the order of writes that a level itself implies, such as a stale read.
    fn find_order_anomaly(&self) -> Option<(Level, Anomaly, Witness)> {
        self.levels.iter().filter(|_| self.object == Object::Register).find_map(|&level| {
            let order = KeyAssumption::implied_by(level)?;
            let report = transactions::check(self.checker.history(), order, CYCLE_SEARCH_STEPS);
            let (anomaly, cases) = report.anomalies.iter().find(|(anomaly, _)| forbids(level, **anomaly))?;
            Some((level, *anomaly, cases.witnesses.first()?.clone()))
        })
    }

    fn find_violation(&mut self, operations: &[Operation]) -> Option<Violation> {
        let found = self.find_anomaly();
        let assumes_write_order = found.is_none();
        let (level, anomaly, evidence) = found.or_else(|| self.find_order_anomaly())?;
        let witness = self.witness_of(&evidence, operations);
        let commit_position = |index: &usize| self.checker.history().span(*index as u32).1;
        let culprit = witness.iter().copied().max_by_key(commit_position).unwrap_or(operations.len() - 1);
        let links = match &evidence {
            Witness::Cycle(cycle) => (0..cycle.len()).map(|from| self.describe_link(cycle, from)).collect(),
            _ => Vec::new(),
        };
        let reason = translate(&format!("anomaly-{}", message_suffix(&evidence)), &[("name", anomaly.id())]);
        let violation = Violation::new(Kind::Anomaly, culprit, &[])
            .case(if links.is_empty() { "read" } else { "sentence" })
            .with("level", level.id())
            .with("name", anomaly.id())
            .with("reason", reason);
        Some(Violation { witness, links, assumes_write_order, ..violation })
    }

    /// The operations that show an anomaly. For a cycle of versions, those are the writers and the latest operation.
    fn witness_of(&self, evidence: &Witness, operations: &[Operation]) -> Vec<usize> {
        let Witness::Versions { key, values } = evidence else {
            return evidence.transactions().iter().map(|id| *id as usize).collect();
        };
        let values: Vec<u64> = values.iter().map(|id| self.values.value(*id)).collect();
        let is_writer = |index: &usize| {
            matches!(&operations[*index].request, Request::Txn(steps)
                if steps.iter().any(|step| step.key as u32 == *key && values.contains(&step.append)))
        };
        let latest = self.endpoints.last().map(|(Endpoint::Start(index) | Endpoint::End(index))| *index);
        let writers =
            (0..self.checker.history().len()).filter(|index| Some(*index) != latest && is_writer(index));
        writers.chain(latest).collect()
    }

    /// Explains the link at index `from` of a cycle.
    fn describe_link(&self, cycle: &[Link], from: usize) -> Dependency {
        let to = (from + 1) % cycle.len();
        let number = |id: &u32| self.values.value(*id) as i64;
        let (kind, key, before, after) = match &cycle[from].dependency {
            Reason::WriteRead { key, value } => (DependencyKind::WriteRead, *key, json!(null), number(value)),
            Reason::WriteWrite { key, before, after } => {
                (DependencyKind::WriteWrite, *key, json!(number(before)), number(after))
            }
            Reason::ReadWrite { key, result, after } => {
                let list: Vec<i64> = result.iter().map(number).collect();
                let read = if self.object == Object::List { json!(list) } else { json!(list.first()) };
                (DependencyKind::ReadWrite, *key, read, number(after))
            }
            Reason::Session => (DependencyKind::Process, 0, json!(null), 0),
            Reason::RealTime => (DependencyKind::RealTime, 0, json!(null), 0),
        };
        let args = [
            ("from", (from + 1).to_string()),
            ("to", (to + 1).to_string()),
            ("key", key.to_string()),
            ("before", before.to_string()),
            ("after", after.to_string()),
        ];
        let prefix =
            if matches!(kind, DependencyKind::Process | DependencyKind::RealTime) { "" } else { "code-" };
        let sentence = translate(&format!("{prefix}before-{}", kind.id()), &args);
        Dependency { from, to, kind: kind.id(), sentence }
    }
}
