//! Chooses the one thing that is most worth saying at the cursor.
//!
//! In order, that is a recent violation, a wait that blocks clients, a recent decision, a state that degrades the service,
//! an older decision, a fault that the system tolerates, any other fault, and the system's standing rule.

use netsplit_protocols::parts::narration::{Progress, ReasonKind};
use netsplit_sim::declare::Aspect;
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::time::{Nanos, SECOND};

use super::quiet_faults::quiet_fault;
use super::reasons::RunReason;
use super::service::{ServiceState, service_with};
use super::statement::Statement;
use crate::check::consistency::LINEARIZABLE;
use crate::i18n::labels;
use crate::present::narration::narrated_instances;
use crate::present::narration::reasons::{current_reasons, decision_in, risk_behind};
use crate::present::narration::statement::{planted_bug_sentence, render_reason, violation_sentence};
use crate::run::experiment::Experiment;
use crate::run::instance::Instance;
use crate::run::monitors::lost_writes::ACKED_WRITES_SURVIVE;
use crate::run::numbering::whole_core;
use crate::run::recording::records::{LogEvent, LogRecord};

/// A violation or a decision is news for this long.
const NEWS_TIME: Nanos = 2 * SECOND;
/// After this long, a decision is no longer shown at all.
const MAX_DECISION_AGE: Nanos = 5 * SECOND;
/// The search for decisions goes back no further than this many records of the event log, which bounds its time.
const MAX_RECORDS: usize = 2_000;

/// The subject of a [`Caption`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaptionKind {
    /// A guarantee or an invariant has just been violated, or the system has given up its work.
    Violation,
    /// The system is waiting, or is working worse than usual.
    Wait,
    /// A node has decided something.
    Decision,
    /// The system copes with a fault.
    Coping,
    /// There is no news, so the caption states how the system works.
    Rule,
}

/// The two lines above the map.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// Its subject.
    pub kind: CaptionKind,
    /// The id of its message. It stays the same while only the numbers change.
    pub id: &'static str,
    /// The time of its violation or decision.
    pub at: Option<Nanos>,
    /// Its sentences.
    pub statement: Statement,
}

/// The caption at the cursor.
pub fn caption(experiment: &Experiment) -> Caption {
    caption_where(experiment, &|_| true)
}

pub(crate) fn caption_where(experiment: &Experiment, is_wanted: &dyn Fn(&RunReason) -> bool) -> Caption {
    let _names = experiment.use_names();
    let mut reasons = current_reasons(experiment);
    reasons.retain(is_wanted);
    let first = |kind: ReasonKind| reasons.iter().find(|reason| reason.kind() == kind);
    let caption = |kind, at, reason: &RunReason| Caption {
        kind,
        id: reason.id(),
        at,
        statement: render_reason(experiment, reason),
    };
    let state = |kind, reason_kind| first(reason_kind).map(|reason| caption(kind, None, reason));
    // The first election is routine, so it is news only briefly.
    let max_age = if fault_changes(experiment).next().is_some() { MAX_DECISION_AGE } else { NEWS_TIME };
    let has_failed = first(ReasonKind::Progress(Progress::Failed)).is_some();
    let decision = latest_decision(experiment);
    let decided_within = |age: u64| {
        let (at, reason) = decision.as_ref().filter(|(at, _)| at + age > experiment.now())?;
        Some(caption(CaptionKind::Decision, Some(*at), reason))
    };
    violation_caption(experiment)
        .or_else(|| {
            state(if has_failed { CaptionKind::Violation } else { CaptionKind::Wait }, ReasonKind::Blocking)
        })
        .or_else(|| decided_within(NEWS_TIME))
        .or_else(|| state(CaptionKind::Wait, ReasonKind::Degrading))
        .or_else(|| decided_within(max_age))
        .or_else(|| {
            let reason = first(ReasonKind::Tolerated).cloned().or_else(|| quiet_fault(experiment))?;
            Some(unless_impaired(experiment, &reasons, caption(CaptionKind::Coping, None, &reason)))
        })
        .or_else(|| state(CaptionKind::Rule, ReasonKind::StandingRule))
        .unwrap_or_else(|| {
            let text = labels::system_summary(experiment.instance().algorithm());
            Caption {
                kind: CaptionKind::Rule,
                id: "",
                at: None,
                statement: Statement { text, ..Statement::default() },
            }
        })
}

/// Puts the clients' trouble before the news that the system copes, which would otherwise contradict the status line.
fn unless_impaired(experiment: &Experiment, reasons: &[RunReason], coping: Caption) -> Caption {
    let service = service_with(experiment, reasons);
    if !matches!(service.state, ServiceState::Degraded | ServiceState::Down) {
        return coping;
    }
    let text = format!("{}.", service.detail.trim_end_matches('.'));
    let statement = Statement { text, rule: coping.statement.text, ..Statement::default() };
    Caption { kind: CaptionKind::Wait, statement, ..coping }
}

/// The latest repetitions of one kind of note, each less than [`NEWS_TIME`] after the one before.
struct NoteSeries<'a> {
    id: &'a str,
    is_decision: bool,
    first: &'a LogRecord,
    /// The number of log records between `first` and the cursor.
    age: usize,
}

/// The newest decision since a fault last began or ended, with its time. One that keeps being repeated is not new.
fn latest_decision(experiment: &Experiment) -> Option<(u64, RunReason)> {
    let log = &experiment.recorder.log;
    let end =
        log.partition_point(|record| record.event <= experiment.events() && record.time <= experiment.now());
    let is_recent = |record: &&LogRecord| {
        record.time + MAX_DECISION_AGE + NEWS_TIME > experiment.now()
            && !matches!(record.kind, LogEvent::Fault { .. })
    };
    let mut all_series: Vec<NoteSeries<'_>> = Vec::new();
    for (age, record) in
        log.range(end.saturating_sub(MAX_RECORDS), end).rev().take_while(is_recent).enumerate()
    {
        let LogEvent::Note(note, _) = &record.kind else { continue };
        match all_series.iter_mut().find(|series| series.id == note.id) {
            Some(series) if series.is_decision && record.time + NEWS_TIME > series.first.time => {
                series.first = record;
                series.age = age;
            }
            Some(_) => {}
            None => {
                let is_decision = decision_in(experiment, record).is_some();
                all_series.push(NoteSeries { id: note.id, is_decision, first: record, age });
            }
        }
    }
    let newest = all_series.iter().filter(|series| series.is_decision).min_by_key(|series| series.age)?;
    Some((newest.first.time, decision_in(experiment, newest.first)?))
}

/// Describes a violation that is news, with the rule that allows it.
fn violation_caption(experiment: &Experiment) -> Option<Caption> {
    let invariants = &experiment.recorder.invariant_violations;
    let marks = experiment.instance().checker().violations();
    let invariant = news_among(experiment, invariants.iter().map(|record| (record.event, record.time)));
    let (at, id, aspect, node, text) = match invariant.map(|index| &invariants[index]) {
        Some(record) => {
            let id = record.violation.invariant;
            let aspect = if id == ACKED_WRITES_SURVIVE { Aspect::Durability } else { Aspect::Consistency };
            (
                record.time,
                id,
                aspect,
                record.violation.nodes.first(),
                violation_sentence(experiment, &record.violation),
            )
        }
        None => {
            let finding = experiment
                .checks()
                .finding(news_among(experiment, marks.iter().map(|it| (it.event, it.time)))?)?;
            (finding.time, finding.kind, Aspect::Consistency, None, finding.sentence)
        }
    };
    let has_node = |instance: &Instance| node.is_some_and(|node| instance.nodes().contains(&node.0));
    let instance = narrated_instances(experiment).iter().position(has_node).unwrap_or(0);
    let violated = if invariant.is_some() { id } else { LINEARIZABLE };
    let rule =
        risk_behind(experiment, instance, violated, aspect).map(|risk| render_reason(experiment, &risk));
    let (rule, setting) = rule.map(|it| (it.text, it.setting)).unwrap_or_default();
    let statement = Statement {
        text,
        rule: planted_bug_sentence(experiment, instance).unwrap_or(rule),
        setting,
        ..Statement::default()
    };
    Some(Caption { kind: CaptionKind::Violation, id, at: Some(at), statement })
}

/// The times up to the cursor at which a fault has begun or ended, apart from the start of a twin.
fn fault_changes(experiment: &Experiment) -> impl Iterator<Item = u64> {
    let times = |entry: &Entry| match entry {
        Entry::Fault(fault) if fault.kind == FaultKind::Byzantine => [None; 2],
        Entry::Fault(fault) => [Some(fault.at), fault.duration.map(|time| fault.at.saturating_add(time))],
        Entry::Action(..) => [None; 2],
    };
    whole_core(experiment).entries.iter().flat_map(times).flatten().filter(|time| *time <= experiment.now())
}

/// Given the event and the time of each violation, returns the index of the one that is news: the first since a fault
/// last began or ended. If there were some before the first fault, none is news after it.
fn news_among(experiment: &Experiment, marks: impl Iterator<Item = (u64, u64)> + Clone) -> Option<usize> {
    let (_, first) = marks.clone().next()?;
    let since = fault_changes(experiment).max().unwrap_or(0);
    let (index, (event, time)) = marks.enumerate().find(|(_, (_, time))| *time >= since)?;
    let is_routine = fault_changes(experiment).min().is_some_and(|first_fault| first < first_fault);
    (!is_routine && event <= experiment.events() && (time..time + NEWS_TIME).contains(&experiment.now()))
        .then_some(index)
}
