//! Checks a run of the user's own code against its workload.
//!
//! The history says when each request began and ended, and the clients' logs say what it contained.
//! [`CodeChecker`] joins the two, and passes each operation to the workload's check as it ends. `lin-kv` needs
//! no check here, because the history of its registers is complete.

mod availability;
mod counter;
mod logs;
pub(crate) mod set;
mod transactions;
pub(crate) mod violation;
mod write_cycles;

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use netsplit_checker::{Event, Record};
use netsplit_protocols::systems::maelstrom::Testbed;
use netsplit_protocols::systems::maelstrom::workload::{
    Config, Exchange, Json, Reply, Request, Response, Workload,
};
use netsplit_sim::history::Outcome;

use crate::i18n::text::render_text;
use crate::run::checker::ViolationMark;
use crate::run::experiment::Experiment;
pub(crate) use availability::{is_overdue, unready_server};
pub(crate) use transactions::consistency_params;
use violation::{Kind, Violation};

/// A position in the run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Moment {
    /// The index of the latest record in the history.
    pub record: usize,
    pub event: u64,
    pub time: u64,
}

impl Moment {
    /// Whether the cursor has reached this moment.
    pub(crate) fn is_reached(self, experiment: &Experiment) -> bool {
        self.event <= experiment.events() && self.time <= experiment.now()
    }
}

/// One request of a client.
#[derive(Clone, Debug)]
pub(crate) struct Operation {
    pub client: u32,
    pub server: u32,
    pub request: Request,
    pub start: Moment,
    /// Whether it was sent after the recovery time.
    pub is_final: bool,
    pub end: Option<(Moment, Arc<Exchange>)>,
}

impl Operation {
    pub(crate) fn reply(&self) -> Option<&Reply> {
        self.end.as_ref()?.1.reply()
    }

    /// Whether the operation definitely had no effect.
    pub(crate) fn has_failed(&self) -> bool {
        self.end.as_ref().is_some_and(|(_, exchange)| matches!(exchange.outcome(), Outcome::Fail(_)))
    }

    /// When the operation ended, or when it started if it is open.
    pub(crate) fn last_moment(&self) -> Moment {
        self.end.as_ref().map_or(self.start, |(moment, _)| *moment)
    }
}

/// The violations of one kind.
#[derive(Clone, Debug)]
pub(crate) struct Occurrences {
    pub first: Violation,
    /// When the first became certain.
    pub moment: Moment,
    /// The count after each of them.
    pub counts: Vec<CountAtEvent>,
}

/// A running count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CountAtEvent {
    pub event: u64,
    pub count: u64,
}

/// How current the transaction check must be. It examines the whole history each time, so playback runs it less often.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Pace {
    /// It may lag by a few percent of the history, except at the end of the run.
    Live,
    /// It covers everything up to the cursor.
    Exact,
}

/// The state of the checks, up to the furthest point at which they were asked for.
#[derive(Clone)]
pub(crate) struct CodeChecker {
    pub workload: Workload,
    /// In the order in which they started.
    pub operations: Vec<Operation>,
    /// In the order in which they were found.
    pub found: Vec<Occurrences>,
    records_fed: usize,
    /// The number of requests that have ended, by client.
    ended_counts: BTreeMap<u32, usize>,
    final_read_count: u32,
    has_checked_convergence: bool,
    /// The time at which the checks for the end of the run were made.
    finished_at: Option<u64>,
    /// The operation that first got each ID.
    ids: BTreeMap<Json, usize>,
    sent_values: set::SentValues,
    logs: logs::Logs,
    transactions: Option<transactions::Isolation>,
}

/// Checks the run up to the cursor. Returns `None` unless it runs the user's code.
pub(crate) fn checked(experiment: &Experiment, pace: Pace) -> Option<Rc<CodeChecker>> {
    let testbed = Testbed::of(experiment.simulation.as_ref())?;
    let slot = &experiment.instance().checker().code;
    let stored = slot.take().and_then(|stored| stored.downcast::<CodeChecker>().ok());
    // The checks for the end no longer apply if the run has been extended.
    let stored = stored.filter(|stored| stored.finished_at.is_none_or(|end| end == experiment.duration()));
    let mut checker =
        stored.unwrap_or_else(|| Rc::new(CodeChecker::new(experiment, testbed.directory().workload)));
    Rc::make_mut(&mut checker).catch_up(experiment, testbed, pace);
    slot.replace(Some(checker.clone()));
    Some(checker)
}

/// The marks for the online checker, and whether they are complete. Each `object_index` refers to
/// [`CodeChecker::found`].
pub(crate) fn marks(experiment: &Experiment) -> (Vec<ViolationMark>, bool) {
    let is_playing = experiment.now() != experiment.instance().checker().code_checked_at;
    let Some(checker) = checked(experiment, if is_playing { Pace::Live } else { Pace::Exact }) else {
        return (Vec::new(), true);
    };
    let to_mark = |(index, found): (usize, &Occurrences)| {
        let Moment { record, event, time } = found.moment;
        ViolationMark { record, event, time, object_index: Some(index) }
    };
    let mut marks: Vec<ViolationMark> = checker.found.iter().enumerate().map(to_mark).collect();
    marks.sort_by_key(|mark| (mark.record, mark.time));
    (marks, checker.transactions.as_ref().is_none_or(transactions::Isolation::has_caught_up))
}

impl CodeChecker {
    fn new(experiment: &Experiment, workload: Workload) -> Self {
        Self {
            workload,
            operations: Vec::new(),
            found: Vec::new(),
            records_fed: 0,
            ended_counts: BTreeMap::new(),
            final_read_count: 0,
            has_checked_convergence: false,
            finished_at: None,
            ids: BTreeMap::new(),
            sent_values: set::SentValues::default(),
            logs: logs::Logs::default(),
            transactions: transactions::Isolation::new(workload, experiment.instance().settings()),
        }
    }

    /// The index of the operation whose invocation has this index in the history.
    pub(crate) fn operation_at(&self, invoke: usize) -> Option<usize> {
        self.operations.binary_search_by_key(&invoke, |operation| operation.start.record).ok()
    }

    fn catch_up(&mut self, experiment: &Experiment, testbed: &Testbed, pace: Pace) {
        let records = experiment.instance().history().prefix(experiment.events());
        while let Some(record) = records.get(self.records_fed) {
            self.add_record(record, experiment.recorder.process_owners[record.process as usize], testbed);
            self.records_fed += 1;
        }
        let pace = if experiment.finished() { Pace::Exact } else { pace };
        if let Some(isolation) = &mut self.transactions
            && let Some((violation, moment)) = isolation.check(&self.operations, pace)
        {
            self.report(Some(violation), moment);
        }
        if experiment.now() >= experiment.duration() && self.finished_at.is_none() {
            let (event, time) = (experiment.events(), experiment.duration());
            let end = Moment { record: records.len().saturating_sub(1), event, time };
            let required = Config::of(experiment.instance().settings()).availability;
            self.report(availability::check_started(experiment, &self.operations), end);
            self.report(availability::check(self.workload, &self.operations, required, time), end);
            self.check_convergence(end);
            self.finished_at = Some(time);
        }
    }

    /// Starts or ends the operation that a history record belongs to. Returns `None` if no client's log has it.
    fn add_record(&mut self, record: &Record, node: u32, testbed: &Testbed) -> Option<()> {
        let moment = Moment { record: self.records_fed, event: record.event, time: record.time };
        let client = testbed.members().get(node as usize)?.client()?;
        let ended_count = self.ended_counts.entry(node).or_default();
        let exchange = client.exchange(*ended_count);
        if let Event::Complete { invoke, .. } = record.entry {
            *ended_count += 1;
            let index = self.operation_at(invoke)?;
            self.operations[index].end = Some((moment, exchange?.clone()));
            self.operation_ended(index, exchange?, moment);
            if self.final_read_count == testbed.directory().client_count {
                self.check_convergence(moment);
            }
        } else {
            self.start_operation(Operation {
                client: node,
                server: client.server().0,
                request: exchange.map(|exchange| &exchange.request).or(client.open_request())?.clone(),
                start: moment,
                is_final: self.workload.has_final_reads() && record.time >= client.final_reads_at(),
                end: None,
            });
        }
        Some(())
    }

    fn start_operation(&mut self, operation: Operation) {
        let index = self.operations.len();
        match (&operation.request, &mut self.transactions) {
            (Request::AddValue(value), _) => self.sent_values.add(*value),
            (_, Some(isolation)) => isolation.start(index, &operation),
            (request, None) => self.logs.start(index, request),
        }
        self.operations.push(operation);
    }

    fn operation_ended(&mut self, index: usize, exchange: &Exchange, moment: Moment) {
        let violation = match (&exchange.request, &exchange.response) {
            (_, Response::Malformed { problem, .. }) => {
                let problem = render_text(problem, |_| String::new());
                Some(Violation::new(Kind::MalformedReply, index, &[]).with("problem", problem))
            }
            (Request::Echo(payload), Response::Ok(Reply::Json(echo))) => {
                let sent = Json::new(&payload.as_str().into());
                (sent != *echo)
                    .then(|| Violation::new(Kind::WrongEcho, index, &[]).with("sent", sent.excerpt()))
            }
            (Request::Generate, Response::Ok(Reply::Json(id))) => {
                let first = *self.ids.entry(id.clone()).or_insert(index);
                (first != index).then(|| Violation::new(Kind::DuplicateId, index, &[first]))
            }
            (Request::ReadSet | Request::ReadCounter, Response::Ok(reply)) => {
                if self.operations[index].is_final {
                    self.final_read_count += 1;
                }
                self.sent_values.check_read(index, reply)
            }
            _ => self.logs.end(index, &self.operations),
        };
        self.report(violation, moment);
        if let Some(isolation) = &mut self.transactions {
            isolation.end(index, &self.operations[index]);
        }
    }

    /// Checks, only once, that the final reads reflect every acknowledged update.
    fn check_convergence(&mut self, moment: Moment) {
        if self.has_checked_convergence {
            return;
        }
        self.has_checked_convergence = true;
        let violation = match self.workload {
            Workload::Broadcast | Workload::GSet => set::find_lost_value(&self.operations),
            Workload::GCounter | Workload::PnCounter => counter::find_wrong_count(&self.operations),
            Workload::Kafka => self.logs.find_lost_record(),
            _ => None,
        };
        self.report(violation, moment);
    }

    fn report(&mut self, violations: impl IntoIterator<Item = Violation>, moment: Moment) {
        for violation in violations {
            let count = CountAtEvent { event: moment.event, count: violation.count };
            match self.found.iter_mut().find(|found| found.first.kind == violation.kind) {
                Some(found) => found.counts.push(count),
                None => self.found.push(Occurrences { first: violation, moment, counts: vec![count] }),
            }
        }
    }
}
