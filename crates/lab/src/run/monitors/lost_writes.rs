//! Detects acknowledged writes that the system has lost.
//!
//! [`losses_at_cursor`] finds such writes for both the durability verdict and the series [`LOST_WRITES_SERIES`].
//! During a run, [`LostWriteMonitor`] reports them as violations of [`ACKED_WRITES_SURVIVE`] once no running
//! replica holds them either.

use netsplit_checker::{Call, History};
use netsplit_protocols::parts::names;
use netsplit_protocols::registry::Algorithm;
use netsplit_sim::Simulation;
use netsplit_sim::history::{Key, Observation, ObservationKind, StoredValue};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;

use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::run::monitors::loss_log::{Access, LossLog, MissingValue, filter_by_access, losses_at_cursor};
use crate::run::monitors::survivors::written_version;
use crate::run::recording::recorder::Recorder;
use crate::run::recording::records::{LogEvent, ViolationRecord};
use crate::run::time_travel::Position;

/// The id of the invariant that acknowledged writes are never lost.
pub const ACKED_WRITES_SURVIVE: &str = "acknowledged_lasts";

/// The id of the promise, and of the consistency model, that [`ACKED_WRITES_SURVIVE`] is part of.
pub const DURABLE: &str = netsplit_protocols::parts::elections::DURABLE.id;

/// The series of lost writes. The lab supplies its values, because a node forgets what it acknowledged when
/// it crashes.
pub(crate) const LOST_WRITES_SERIES: &str = "lost_writes";

/// The series of acknowledged writes that concurrent writes have overwritten, and the invariant that each one violates.
pub(crate) const DROPPED_WRITES_SERIES: &str = "dropped";
pub(crate) const NO_WRITE_DROPPED: &str = "no_write_dropped";

/// Searching is expensive, so a history with more records than this is searched only after a
/// [`likely_cause`], and only if the system has the series [`LOST_WRITES_SERIES`].
const LONG_HISTORY_RECORDS: usize = 100_000;
/// Up to this many records, the series [`LOST_WRITES_SERIES`] is searched for at every sample and for every picture.
const SHORT_HISTORY_RECORDS: usize = 10_000;
/// Any other history is searched at least once per this many samples, even without a likely cause.
const SAMPLES_PER_SEARCH: usize = 25;
/// The number of lost writes that a violation's message lists individually.
const MAX_LISTED_WRITES: usize = 2;

/// Searches for lost writes during a run, and reports each one once.
#[derive(Clone, Debug, Default)]
pub(crate) struct LostWriteMonitor {
    /// Maps the history index of each reported write's invocation to the event at which it was reported.
    reported: Map<usize, u64>,
    /// Each report's event, and the time at which the first of its new writes was lost.
    loss_times: Vec<(u64, Nanos)>,
}

/// The result of [`LostWriteMonitor::poll`].
pub(crate) struct LostWritePoll {
    /// The number of lost writes, if it is known.
    pub lost_count: Option<u64>,
    /// A violation for the writes that are newly lost.
    pub violation: Option<Observation>,
}

/// The node that most likely caused a loss after time `since`: the last to log a notable decision, or else to
/// start or crash.
fn likely_cause(recorder: &Recorder, since: u64) -> Option<NodeId> {
    let mut recent_log = recorder.log.iter().rev().take_while(|record| record.time > since);
    let decision = recent_log.find(|record| matches!(record.kind, LogEvent::Note(_, true)));
    let start_or_crash = recorder.lifecycle.last().filter(|change| change.time > since);
    decision.map(|record| record.node).or(start_or_crash.map(|change| change.node)).map(NodeId)
}

impl LostWriteMonitor {
    /// Forgets the reports that were made after event number `event`.
    pub(crate) fn rewind(&mut self, event: u64) {
        self.reported.retain(|_, reported_at| *reported_at <= event);
        self.loss_times.retain(|(reported_at, _)| *reported_at <= event);
    }

    /// Each reported write, as the history index of its invocation and the event at which it was reported.
    pub(crate) fn reported(&self) -> impl Iterator<Item = (usize, u64)> {
        self.reported.iter().map(|(write, event)| (*write, *event))
    }

    /// Searches for lost writes if a search is due. `since` is the time of the previous sample.
    pub(crate) fn poll(
        &mut self,
        simulation: &dyn Simulation,
        algorithm: &Algorithm,
        recorder: &Recorder,
        history: &History,
        losses: &mut LossLog,
        since: u64,
    ) -> LostWritePoll {
        let records = history.records();
        let cause = likely_cause(recorder, since);
        let previous_count = recorder.lost_writes();
        // While losses are unreported, a deposed leader may still be acknowledging more writes.
        let has_unreported = previous_count.is_some_and(|count| count > self.reported.len() as u64);
        let has_series = previous_count.is_some();
        let is_due = if records.len() > LONG_HISTORY_RECORDS {
            has_series && cause.is_some()
        } else {
            let is_cheap = has_series && records.len() <= SHORT_HISTORY_RECORDS;
            let is_periodic = recorder.samples.len().is_multiple_of(SAMPLES_PER_SEARCH);
            is_cheap || cause.is_some() || has_unreported || is_periodic
        };
        if !is_due {
            return LostWritePoll { lost_count: previous_count, violation: None };
        }
        let data = simulation.data();
        if let Some(versions) = data.versions {
            losses.record(simulation, algorithm, records, versions, &data.replicas);
        }
        let lost = filter_by_access(losses.recorded(Position::of(simulation)), Access::Write, records);
        let lost_count = Some(lost.len() as u64);
        let violation = self.report(lost, cause, simulation, history);
        LostWritePoll { lost_count, violation }
    }

    /// A violation if some of the `lost` writes have not been reported yet. It lists those, but counts all of them, so
    /// that the latest violation states the run's total.
    fn report(
        &mut self,
        mut lost: Vec<MissingValue>,
        cause: Option<NodeId>,
        simulation: &dyn Simulation,
        history: &History,
    ) -> Option<Observation> {
        let total = lost.len() as u64;
        // The report waits while any replica still holds a value outside the surviving versions.
        lost.retain(|write| write.is_settled && !self.reported.contains_key(&write.invoke));
        let describe = |write: &MissingValue| {
            let (key, value) = written_version(history.call(&history.records()[write.invoke])?)?;
            let key = names::format_key(key);
            Some(match value {
                Call::DELETED => translate("operation-delete", &[("key", key)]),
                _ => format!("{key} = {}", names::format_value(value)),
            })
        };
        let listed: Vec<String> = lost.iter().take(MAX_LISTED_WRITES).filter_map(describe).collect();
        if listed.is_empty() {
            return None;
        }
        for write in &lost {
            self.reported.insert(write.invoke, simulation.events());
        }
        let lost_at = lost.iter().filter_map(|write| write.certain_since).min();
        self.loss_times.extend(lost_at.map(|time| (simulation.events(), time)));
        let text = Text::new("lost-writes")
            .with("count", total)
            .with("which", listed.join(", "))
            .with("more", total - listed.len() as u64);
        let violation = Violation::on_nodes(ACKED_WRITES_SURVIVE, cause.into_iter().collect(), text);
        Some(Observation {
            event: simulation.events(),
            time: simulation.now(),
            node: cause.unwrap_or_default(),
            kind: ObservationKind::Violation(violation),
        })
    }
}

/// The time at which a recorded violation happened. A lost write can be reported long after its loss.
pub(crate) fn occurred_at(experiment: &Experiment, record: &ViolationRecord) -> Nanos {
    if record.violation.invariant != ACKED_WRITES_SURVIVE {
        return record.time;
    }
    let mut loss_times = experiment.instance().lost_writes.iter().flat_map(|monitor| &monitor.loss_times);
    let report = loss_times.find(|(event, _)| *event == record.event);
    report.map_or(record.time, |(_, time)| *time)
}

/// The violation that has reported the loss of this write, if one has.
pub(crate) fn report_of_loss(
    experiment: &Experiment,
    key: Key,
    value: StoredValue,
) -> Option<&ViolationRecord> {
    let history = experiment.instance().history();
    let is_wanted = |invoke: usize| {
        history.call(&history.records()[invoke]).and_then(written_version) == Some((key, value))
    };
    let mut reports = experiment.instance().lost_writes.iter().flat_map(LostWriteMonitor::reported);
    let (_, event) = reports.find(|(invoke, _)| is_wanted(*invoke))?;
    let mut violations = experiment.recorder.invariant_violations.iter();
    violations.find(|record| record.event == event && record.violation.invariant == ACKED_WRITES_SURVIVE)
}

/// The values of the system's series at the cursor, with the counts of lost and dropped writes replaced by the lab's.
pub(crate) fn series_values(experiment: &Experiment) -> Vec<(&'static str, f64)> {
    let mut values = experiment.simulation.overview().values;
    experiment.recorder.restore_dropped_writes(&mut values, experiment.events());
    if let Some((_, value)) = values.iter_mut().find(|(id, _)| *id == LOST_WRITES_SERIES) {
        *value = count_at_cursor(experiment).unwrap_or(0) as f64;
    }
    values
}

fn count_at_cursor(experiment: &Experiment) -> Option<u64> {
    Some(losses_at_cursor(experiment, experiment.simulation.data().versions, Access::Write)?.len() as u64)
}

/// Like [`count_at_cursor`], but `None` if the history is too long to search for every picture.
pub(crate) fn count_if_cheap(experiment: &Experiment) -> Option<u64> {
    has_short_history(experiment).then(|| count_at_cursor(experiment)).flatten()
}

fn has_short_history(experiment: &Experiment) -> bool {
    experiment.instance().history().prefix(experiment.events()).len() <= SHORT_HISTORY_RECORDS
}

/// The key and the value of each lost write, fast enough for every picture. A long history gives the result of the last
/// search. A system without the series [`LOST_WRITES_SERIES`] has none until its first loss has been reported.
pub(crate) fn values_for_picture(experiment: &Experiment) -> Vec<(u64, u64)> {
    if experiment.recorder.lost_writes().is_none() && reported_writes(experiment, 0).next().is_none() {
        return Vec::new();
    }
    let history = experiment.instance().history();
    let versions = has_short_history(experiment).then(|| experiment.simulation.data().versions).flatten();
    let lost = losses_at_cursor(experiment, versions, Access::Write).unwrap_or_default();
    lost.iter().filter_map(|write| written_version(history.call(&history.records()[write.invoke])?)).collect()
}

/// The history indices of the writes that have been reported as lost from `first_event` up to the cursor.
pub(crate) fn reported_writes(experiment: &Experiment, first_event: u64) -> impl Iterator<Item = usize> {
    let reports = experiment.instance().lost_writes.iter().flat_map(LostWriteMonitor::reported);
    reports
        .filter(move |(_, event)| (first_event..=experiment.events()).contains(event))
        .map(|(write, _)| write)
}
