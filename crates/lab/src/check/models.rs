//! Checks the clients' register operations up to the cursor against each consistency model.
//!
//! The algorithms are in `netsplit_checker`. This module supplies their input, including what only the
//! servers know (the order of versions and the contents of replicas), and turns their results into
//! [`Evidence`]. A fault can destroy what the servers know, so the checks also use what they knew before it.
//!
//! The *cursor* is the run's current position.

use std::cell::OnceCell;

use netsplit_checker::live::{LiveChecker, PrefixSummary};
use netsplit_checker::model::Model;
use netsplit_checker::operations::Operations;
use netsplit_checker::session::{self, Guarantee, Undecidable, Verdict};
use netsplit_checker::staleness::{self, Loss, LostUpdate, Replica, UpdateScope};
use netsplit_checker::versions::Order;
use netsplit_checker::witness::witness;
use netsplit_checker::{Call, CasResult, Event, History, Outcome, Record, linear, sequential};
use netsplit_protocols::operations;
use netsplit_protocols::registry::Needs;
use netsplit_sim::fault::FaultType;
use netsplit_sim::small;
use netsplit_sim::view::StoredData;

use crate::check::disruptions::disruptions;
use crate::check::latest_values::has_latest_values;
use crate::check::needed_operations::require;
use crate::check::promises::{Evidence, Gist};
use crate::i18n::numbers::{format_duration, format_time};
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::monitors::DURABLE;
use crate::run::monitors::loss_log::{Access, MissingValue, losses_at_cursor};
use crate::run::monitors::survivors::stored_data;
use crate::run::time_travel::Position;

/// The ids of all models, strongest first.
pub(crate) const MODEL_IDS: [&str; 10] = [
    "linearizable",
    "sequential",
    "read_your_writes",
    "monotonic_reads",
    "monotonic_writes",
    "writes_follow_reads",
    "fresh_reads",
    "lost_updates",
    DURABLE,
    "eventual",
];

/// The operations without which a model holds trivially.
fn needs_of(model: &str) -> Needs {
    match model {
        "monotonic_reads" | "fresh_reads" => Needs::Read,
        "monotonic_writes" | "lost_updates" | DURABLE => Needs::Write,
        "read_your_writes" | "writes_follow_reads" => Needs::ReadAndWrite,
        _ => Needs::Nothing,
    }
}

/// Whether this is a model that only a read can violate.
pub(super) fn is_read_model(id: &str) -> bool {
    matches!(needs_of(id), Needs::Read | Needs::ReadAndWrite)
}

/// Checks one state of a run against any number of models.
///
/// Each cell holds a result that several models share. The method of the same name computes it on first use.
pub(super) struct ModelChecker<'a> {
    experiment: &'a Experiment,
    /// The event number of the state, which is the cursor's except in `past_states`.
    event: u64,
    history: &'a History,
    /// The history up to that event.
    records: &'a [Record],
    /// The number of successful register operations.
    answered_count: usize,
    data: OnceCell<StoredData>,
    version_order: OnceCell<Option<Order>>,
    operations: OnceCell<Operations>,
    follows_version_order: OnceCell<bool>,
    linearizability_summary: OnceCell<Option<PrefixSummary>>,
    session_report: OnceCell<Option<session::Report>>,
    past_states: OnceCell<Vec<Self>>,
}

impl<'a> ModelChecker<'a> {
    pub(super) fn new(experiment: &'a Experiment) -> Self {
        Self::at_event(experiment, experiment.instance().history(), experiment.events(), OnceCell::new())
    }

    fn at_event(
        experiment: &'a Experiment,
        history: &'a History,
        event: u64,
        data: OnceCell<StoredData>,
    ) -> Self {
        let records = history.prefix(event);
        let is_register_response = |record: &&Record| {
            record.succeeded() == Some(true) && history.call(record).is_some_and(|call| call.key().is_some())
        };
        Self {
            experiment,
            event,
            history,
            records,
            answered_count: records.iter().filter(is_register_response).count(),
            data,
            version_order: OnceCell::new(),
            operations: OnceCell::new(),
            follows_version_order: OnceCell::new(),
            linearizability_summary: OnceCell::new(),
            session_report: OnceCell::new(),
            past_states: OnceCell::new(),
        }
    }

    fn data(&self) -> &StoredData {
        self.data.get_or_init(|| stored_data(self.experiment.simulation.as_ref()))
    }

    /// The order of each key's versions, if the system reports it.
    fn version_order(&self) -> Option<&Order> {
        let order = || self.operations().version_order(self.data().versions.as_ref()?);
        self.version_order.get_or_init(order).as_ref()
    }

    fn operations(&self) -> &Operations {
        self.operations.get_or_init(|| Operations::from_records(self.records))
    }

    /// Whether the operations took effect in the version order. If so, no read is stale and no write is lost.
    fn follows_version_order(&self) -> bool {
        let check = || self.version_order().is_some_and(|order| self.operations().took_effect_in(order));
        *self.follows_version_order.get_or_init(check)
    }

    /// The earlier states of the run whose version order has since been destroyed or replaced.
    fn past_states(&self) -> &[Self] {
        self.past_states.get_or_init(|| {
            if self.follows_version_order() {
                return Vec::new();
            }
            let cursor = Position::of(self.experiment.simulation.as_ref());
            let orders =
                self.experiment.instance().past_orders.superseded(cursor, self.data().versions.as_ref());
            let to_state = |(event, versions): (u64, &Vec<_>)| {
                let data = StoredData { versions: Some(versions.clone()), replicas: Vec::new() };
                Self::at_event(self.experiment, self.history, event, OnceCell::from(data))
            };
            orders.into_iter().map(to_state).filter(|state| !state.follows_version_order()).collect()
        })
    }

    /// Runs a check that depends on the version order, on this state and on the past ones. The result with the most
    /// violations counts.
    fn worst_so_far(&self, check: impl Fn(&Self) -> Evidence) -> Evidence {
        let past = self.past_states().iter().map(&check);
        past.fold(check(self), |worst, other| if other.count > worst.count { other } else { worst })
    }

    /// The values that are missing at the cursor. See [`losses_at_cursor`].
    fn missing_values(&self, access: Access) -> Option<Vec<MissingValue>> {
        losses_at_cursor(self.experiment, self.data().versions.clone(), access)
    }

    /// Checks the model with this id. Returns `None` if the model does not apply to the run.
    pub(super) fn check(&self, model: &str, step_budget: u64) -> Option<Evidence> {
        if !self.applies(model) {
            return None;
        }
        Some(require(self.experiment, needs_of(model), self.check_applicable(model, step_budget)?))
    }

    fn check_applicable(&self, model: &str, step_budget: u64) -> Option<Evidence> {
        match model {
            "linearizable" => Some(self.check_linearizable(step_budget)),
            "sequential" => Some(self.check_sequential(step_budget)),
            "fresh_reads" | "lost_updates" if self.follows_version_order() => Some(self.kept()),
            "fresh_reads" => Some(self.worst_so_far(Self::check_fresh_reads)),
            "lost_updates" => {
                let evidence = self.worst_so_far(Self::check_lost_updates);
                Some(if evidence.undecided && self.is_linearizable(step_budget) {
                    self.kept()
                } else {
                    evidence
                })
            }
            DURABLE => {
                let evidence = self.check_durability();
                if evidence.undecided && evidence.count == 0 && self.keeps_latest_writes(step_budget) {
                    return Some(self.evidence("durable-latest", 0, Vec::new(), &[]));
                }
                Some(evidence)
            }
            "eventual" => self.check_convergence(),
            _ => {
                let guarantee = Guarantee::ALL.into_iter().find(|guarantee| guarantee.id() == model)?;
                Some(self.worst_so_far(|state| state.check_session_guarantee(guarantee, step_budget)))
            }
        }
    }

    fn applies(&self, model: &str) -> bool {
        // In a message broker, producers only write to a topic, so the models about reads say nothing.
        if self.has_topic() && model != DURABLE {
            return false;
        }
        let objects = self.experiment.instance().algorithm().operations;
        // A *special* object is any other data type, such as a queue or a lock.
        let has_registers = objects.iter().any(|object| !object.is_special());
        // A system without registers still has replicas that can diverge.
        self.answered_count > 0 || (!has_registers && model == "eventual")
    }

    fn check_linearizable(&self, step_budget: u64) -> Evidence {
        let Some(summary) = self.linearizability_summary(step_budget) else {
            return Evidence::undecided("budget");
        };
        let Some(first) = summary.first else { return self.kept() };
        let witness = self.find_witness(first.key, first.record, step_budget);
        let args = [("time", format_time(first.time))];
        let evidence = self.evidence("linearizable", summary.violations as u64, witness, &args);
        Evidence { first: Some(EventMark { event: first.event, time: first.time }), ..evidence }
    }

    /// Checks that the writes are linearizable, whatever the reads returned.
    pub(super) fn check_linearizable_writes(&self, step_budget: u64) -> Evidence {
        if self.is_linearizable(step_budget) {
            return self.kept();
        }
        // A compare-and-set that did not match has only read.
        let mut is_write = vec![false; self.records.len()];
        for (index, record) in self.records.iter().enumerate() {
            match record.entry {
                Event::Invoke(Call::Write { .. } | Call::Cas { .. }) => is_write[index] = true,
                Event::Complete { invoke, outcome: Outcome::Ok(result) }
                    if CasResult::decode(result) == CasResult::Mismatch =>
                {
                    is_write[invoke] &= !matches!(self.history.call(record), Some(Call::Cas { .. }));
                }
                _ => {}
            }
        }
        // The other operations stay as calls without data, so that a witness has the indices of the real history.
        let mut writes = History::new();
        for (record, is_write) in self.records.iter().zip(is_write) {
            match &record.entry {
                Event::Invoke(call) => {
                    let call = if is_write { call.clone() } else { Call::Work };
                    writes.invoke(record.process, call, record.time, record.event);
                }
                Event::Complete { invoke, outcome } => {
                    writes.complete(*invoke, *outcome, record.time, record.event)
                }
            }
        }
        ModelChecker::at_event(self.experiment, &writes, self.event, OnceCell::new())
            .check_linearizable(step_budget)
    }

    /// Runs the linearizability checker. Returns `None` if the budget runs out before it can decide.
    fn linearizability_summary(&self, step_budget: u64) -> Option<&PrefixSummary> {
        let summary = self.linearizability_summary.get_or_init(|| {
            let mut checker = LiveChecker::new();
            // Reading a record costs one step, which should not come out of the search's budget.
            let caught_up = checker.feed(self.history, step_budget.saturating_add(self.records.len() as u64));
            let summary = checker.as_of(self.event);
            let is_decided = summary.first.is_some() || (caught_up && summary.undecided == 0);
            is_decided.then_some(summary)
        });
        summary.as_ref()
    }

    /// Whether the history is known to be linearizable, which implies sequential consistency and all session
    /// guarantees.
    fn is_linearizable(&self, step_budget: u64) -> bool {
        self.linearizability_summary(step_budget).is_some_and(|summary| summary.first.is_none())
    }

    /// The invocations of a minimal witness for the violation that ends at `record`. Falls back to the
    /// culprit alone if the search runs out of budget.
    fn find_witness(&self, key: u64, record: usize, step_budget: u64) -> Vec<usize> {
        let mut registers = linear::registers(&self.records[..=record]).into_iter();
        let ops = registers.find(|(register, _)| *register == key).map(|(_, ops)| ops).unwrap_or_default();
        let Some(culprit) = ops.list().iter().position(|op| op.end.position() == Some(record as u32)) else {
            return Vec::new();
        };
        match witness(&ops, Model::Register, culprit, (step_budget / 10).max(1)) {
            Some(witness) => witness.ops.list().iter().map(|op| op.begin as usize).collect(),
            None => vec![ops.list()[culprit].begin as usize],
        }
    }

    fn check_sequential(&self, step_budget: u64) -> Evidence {
        if self.is_linearizable(step_budget) {
            return self.kept();
        }
        match sequential::check_operations(self.operations(), self.version_order(), step_budget) {
            sequential::Verdict::Consistent => self.kept(),
            sequential::Verdict::Undecided => Evidence::undecided("budget"),
            sequential::Verdict::Violated => {
                let witness = sequential::witness(self.operations(), step_budget).unwrap_or_default();
                let args = [("shown", witness.len().to_string())];
                self.evidence("sequential", 1, witness, &args)
            }
        }
    }

    /// Checks all four session guarantees. Returns `None` if linearizability already implies them.
    fn session_report(&self, step_budget: u64) -> Option<&session::Report> {
        let report = self.session_report.get_or_init(|| {
            let operations = self.operations();
            let order = self.version_order();
            if session::hold_if_linearizable(operations, order) && self.is_linearizable(step_budget) {
                return None;
            }
            let versions = order.map_or(session::Versions::Unknown, session::Versions::Known);
            let report = session::check_operations(operations, versions, step_budget);
            // A client may have read a value that is missing from the version order. Try again without the
            // order.
            if report.undecidable == Some(Undecidable::UnwrittenValue) && order.is_some() {
                return Some(session::check_operations(operations, session::Versions::Unknown, step_budget));
            }
            Some(report)
        });
        report.as_ref()
    }

    fn check_session_guarantee(&self, guarantee: Guarantee, step_budget: u64) -> Evidence {
        let Some(report) = self.session_report(step_budget) else { return self.kept() };
        // A violation that lists several guarantees does not prove which of them was violated.
        let violations: Vec<&session::Violation> =
            report.violations.iter().filter(|violation| violation.guarantees == [guarantee]).collect();
        match (report.verdict(guarantee), violations.first()) {
            (Verdict::Violated, Some(first)) => {
                let client_of = |invoke: &usize| self.experiment.process_name(self.records[*invoke].process);
                let client = first.operations.last().map_or_else(String::new, client_of);
                let message = format!("session-{}", guarantee.id().replace('_', "-"));
                self.evidence(
                    &message,
                    violations.len() as u64,
                    first.operations.clone(),
                    &[("client", client)],
                )
            }
            (Verdict::Satisfied, _) => self.kept(),
            // The search gave up, but linearizability implies every session guarantee.
            _ if report.undecidable == Some(Undecidable::Budget) && self.is_linearizable(step_budget) => {
                self.kept()
            }
            _ => Evidence::undecided(match report.undecidable {
                Some(Undecidable::ValueWrittenTwice) => "values",
                Some(Undecidable::UnwrittenValue) => "nowhere",
                Some(Undecidable::NoSession) => "session",
                Some(Undecidable::NoOrder) => "order",
                Some(Undecidable::Budget) => "budget",
                // A guarantee was violated, but it is unclear which one.
                None => "which",
            }),
        }
    }

    /// Counts stale reads, using the version order if possible and otherwise a lower bound from real time.
    fn check_fresh_reads(&self) -> Evidence {
        let by_version =
            self.version_order().and_then(|order| staleness::staleness(self.operations(), order));
        // A lost write is missing from the version order, so only real time reveals the reads that missed it.
        let by_version = by_version.filter(|report| !report.stale.is_empty());
        let Some(report) = by_version.or_else(|| staleness::lower_bound(self.operations())) else {
            return Evidence::undecided("values");
        };
        // `time` is how long the value had been out of date (ns).
        let Some(stalest) = report.stale.iter().max_by_key(|stale| stale.time) else {
            return if report.unknown > 0 { Evidence::undecided("nowhere") } else { self.kept() };
        };
        let args = [
            ("reads", report.reads.to_string()),
            ("longest", format_duration(stalest.time)),
            ("versions", report.max_versions().to_string()),
        ];
        let evidence = self.evidence("fresh-reads", report.stale.len() as u64, vec![stalest.read], &args);
        Evidence { first: report.stale.first().and_then(|stale| self.event_and_time(stale.read)), ..evidence }
    }

    /// Finds acknowledged writes that an update overwrote without seeing them, or that were ordered behind an
    /// older version.
    fn check_lost_updates(&self) -> Evidence {
        let Some(order) = self.version_order() else { return self.without_order() };
        let Some(losses) = self.find_losses(order) else { return Evidence::undecided("values") };
        // A write that is `Gone` is a durability problem, not a lost update.
        let lost_updates: Vec<usize> =
            losses.iter().filter(|loss| loss.loss != Loss::Missing).map(|loss| loss.write).collect();
        let Some(&first_write) = lost_updates.first() else {
            let is_complete = self.operations().has_all_deletes(order);
            return if is_complete { self.kept() } else { Evidence::undecided("deletes") };
        };
        Evidence {
            first: self.event_and_time(first_write),
            ..self.evidence("lost-updates", lost_updates.len() as u64, lost_updates, &[])
        }
    }

    /// Finds acknowledged writes that are missing from the system's surviving versions.
    fn check_durability(&self) -> Evidence {
        let cursor = Position::of(self.experiment.simulation.as_ref());
        if self.follows_version_order() && self.experiment.instance().losses.recorded(cursor).is_empty() {
            return self.kept();
        }
        // Versions have no order if the same value occurs in them twice.
        let repeats_values = self.data().versions.is_some() && self.version_order().is_none();
        if repeats_values {
            return self.without_order();
        }
        let Some(writes) = self.missing_values(Access::Write) else { return self.without_order() };
        // A write is identified by its key and value, so those must be unique.
        if !self.operations().has_unique_values() {
            return Evidence::undecided("values");
        }
        self.loss_evidence("durable", &writes)
    }

    /// Whether a system that reports no versions has lost nothing that a client could miss: no read has missed a write, and
    /// the replicas have the latest ones. A lost disk or a violated invariant leaves the question open, because lost writes
    /// may have been overwritten since.
    fn keeps_latest_writes(&self, step_budget: u64) -> bool {
        let has_lost_disk = || {
            disruptions(self.experiment)
                .iter()
                .any(|it| it.kind == FaultType::DiskLost && it.span.fault.at <= self.experiment.now())
        };
        self.data().versions.is_none()
            && self.operations().has_unique_values()
            && has_latest_values(self.records, &self.data().replicas)
            && !has_lost_disk()
            && self.experiment.checks().invariant_violations().iter().all(|it| it.event > self.event)
            && self.is_linearizable(step_budget)
    }

    /// The result of a check that needs the version order, if there is none.
    fn without_order(&self) -> Evidence {
        Evidence::undecided(if self.data().versions.is_some() { "values" } else { "order" })
    }

    /// Evidence of missing values. It is undecided if all of them may have survived on a server that is down.
    fn loss_evidence(&self, message: &str, values: &[MissingValue]) -> Evidence {
        let Some(first) = values.first() else { return self.kept() };
        let lost_at = values.iter().filter_map(|value| value.certain_since).min();
        let operations = values.iter().map(|value| value.invoke).collect();
        let message = if lost_at.is_some() { message.to_owned() } else { format!("{message}-missing") };
        Evidence {
            first: self.event_and_time(first.invoke),
            lost_at,
            undecided: lost_at.is_none(),
            ..self.evidence(&message, values.len() as u64, operations, &[])
        }
    }

    /// The acknowledged writes that were lost in any way. Returns `None` if two operations wrote the same
    /// value to a key.
    fn find_losses(&self, order: &Order) -> Option<Vec<LostUpdate>> {
        // Only a compare-and-set counts as an update, because a plain write overwrites on purpose.
        let scope = UpdateScope::Comparisons;
        // Without replicas to search, a write is `Gone` only if it is missing from `order`.
        let no_replicas: &[Replica] = &[];
        staleness::lost_updates(self.operations(), order, scope, no_replicas)
    }

    /// Finds writes that a client has read and that were lost afterward. Returns `None` if the system does
    /// not report the order of its versions, or if its clients only publish.
    pub(super) fn check_reads_survive(&self) -> Option<Evidence> {
        if self.has_topic() {
            return None;
        }
        let evidence = self.loss_evidence("read-lasts", &self.missing_values(Access::Read)?);
        Some(require(self.experiment, Needs::Read, evidence))
    }

    /// Counts the acknowledged writes that were lost in any way. Returns `None` if that cannot be determined.
    pub(super) fn lost_write_count(&self) -> Option<u64> {
        let durability = self.check_durability();
        if durability.undecided && durability.gist != Some(Gist::NoOperations) {
            return None;
        }
        let mut writes = durability.operations;
        // Messages do not overwrite each other, so in a topic a late duplicate loses nothing.
        if !self.has_topic() {
            writes.extend(self.worst_so_far(Self::check_lost_updates).operations);
        }
        small::sort_by_key(&mut writes, |write| *write as u64);
        writes.dedup();
        Some(writes.len() as u64)
    }

    /// Counts the keys on which the replicas currently differ.
    fn check_convergence(&self) -> Option<Evidence> {
        if self.data().replicas.len() < 2 {
            return None;
        }
        let replicas: Vec<Replica> =
            self.data().replicas.iter().map(|entries| staleness::replica(entries)).collect();
        let divergent_keys = staleness::divergences(&replicas).len() as u64;
        let message = if divergent_keys == 0 { "eventual-none" } else { "eventual" };
        let args = [("replicas", replicas.len().to_string())];
        // Replicas that differ now may still converge, so this is never a violation.
        let evidence = Evidence {
            undecided: divergent_keys > 0,
            ..self.evidence(message, divergent_keys, Vec::new(), &args)
        };
        // Replicas that hold no data agree trivially.
        let is_empty = self.data().replicas.iter().all(Vec::is_empty);
        Some(require(self.experiment, if is_empty { Needs::Write } else { Needs::Nothing }, evidence))
    }

    fn has_topic(&self) -> bool {
        let objects = self.experiment.instance().algorithm().operations;
        objects.iter().any(|object| object.model == operations::Model::Topic)
    }

    fn event_and_time(&self, record: usize) -> Option<EventMark> {
        self.records.get(record).map(|record| EventMark { event: record.event, time: record.time })
    }

    fn kept(&self) -> Evidence {
        if self.answered_count == 0 {
            return Evidence::no_operations();
        }
        let sentence = translate("judged-kept", &[("count", self.answered_count.to_string())]);
        Evidence { sentence, ..Evidence::default() }
    }

    /// Evidence of `count` violations, described by `judged-{message}` and dated at the last of `operations`.
    fn evidence(
        &self,
        message: &str,
        count: u64,
        operations: Vec<usize>,
        extra_args: &[(&str, String)],
    ) -> Evidence {
        let mut args = vec![("count", count.to_string())];
        args.extend(extra_args.iter().cloned());
        Evidence {
            count,
            sentence: translate(&format!("judged-{message}"), &args),
            first: operations.last().and_then(|invoke| self.event_and_time(*invoke)),
            operations,
            ..Evidence::default()
        }
    }
}
