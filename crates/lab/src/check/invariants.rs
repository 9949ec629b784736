//! Grades and describes violations of a system's invariants.
//!
//! A system can tie an invariant to one of its promises (`Algorithm::invariants`). The invariant then shares
//! that promise's assumptions. Any other invariant must hold under every fault except the loss of a disk
//! that the system depends on.

use netsplit_protocols::registry::Invariant;
use netsplit_sim::declare::{Aspect, Condition};
use netsplit_sim::time::Nanos;
use serde::Serialize;

use crate::check::assumptions::broken_since;
use crate::check::grade::{Grade, grade_violation};
use crate::check::models::is_read_model;
use crate::check::needed_operations::require;
use crate::check::promises::{CheckResult, Evidence, PropertyKind};
use crate::check::{byzantine, watched};
use crate::i18n::numbers::format_time;
use crate::i18n::text::{self, translate};
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::monitors::lost_writes::{ACKED_WRITES_SURVIVE, DURABLE, occurred_at};
use crate::run::monitors::unreachable_keys::EVERY_KEY_REACHED;
use crate::run::recording::records::ViolationRecord;

/// The condition that every invariant assumes, unless its promise survives the loss of some disks.
const BASE_ASSUMPTION: Condition = Condition::NoDiskLost;

/// The invariant that the lab itself monitors in every system that stores data.
const DURABILITY_INVARIANT: Invariant = Invariant::implied_by(DURABLE, ACKED_WRITES_SURVIVE);

/// One violation of an invariant, graded and described.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct InvariantViolation {
    /// The number of the event that caused the violation.
    pub event: u64,
    /// The time of that event.
    pub time: Nanos,
    /// The invariant's id, such as `"election_safety"`.
    pub invariant: &'static str,
    /// The names of the nodes whose states violate the invariant.
    pub nodes: Vec<String>,
    /// A sentence that describes the violation.
    pub sentence: String,
    /// [`Grade::Broken`], [`Grade::AssumptionBroken`] or [`Grade::NeverPromised`].
    pub grade: Grade,
    /// The conditions that the invariant assumes.
    #[serde(skip)]
    pub assuming: Vec<Condition>,
}

impl InvariantViolation {
    pub(crate) fn new(experiment: &Experiment, record: &ViolationRecord) -> Self {
        let _names = experiment.use_names();
        let terms = InvariantTerms::new(experiment, record.violation.invariant);
        Self {
            event: record.event,
            time: record.time,
            invariant: record.violation.invariant,
            nodes: record.violation.nodes.iter().map(|node| experiment.node_name(node.0)).collect(),
            sentence: text::render_text(&record.violation.text, |node| experiment.node_name(node)),
            grade: terms.grade(experiment, record),
            assuming: terms.conditions,
        }
    }

    /// Whether the violation is the loss of acknowledged writes.
    pub fn is_lost_write(&self) -> bool {
        self.invariant == ACKED_WRITES_SURVIVE
    }

    /// The description together with the time, event and nodes.
    fn full_sentence(&self) -> String {
        let args = [
            ("time", format_time(self.time)),
            ("event", self.event.to_string()),
            ("nodes", self.nodes.join(", ")),
            ("count", self.nodes.len().to_string()),
            ("what", self.sentence.clone()),
        ];
        translate("invariant-broken", &args)
    }
}

/// Whether an invariant is promised in this run, and under which conditions.
struct InvariantTerms {
    invariant: &'static str,
    promised: bool,
    conditions: Vec<Condition>,
    /// The time at which one of the conditions is first broken.
    broken_since: Option<Nanos>,
}

impl InvariantTerms {
    fn new(experiment: &Experiment, invariant: &'static str) -> Self {
        let (promised, conditions) = promised_and_conditions(experiment, invariant);
        Self { invariant, promised, broken_since: broken_since(experiment, &conditions), conditions }
    }

    fn grade(&self, experiment: &Experiment, record: &ViolationRecord) -> Grade {
        let time = occurred_at(experiment, record);
        let broken_since = if record.violation.is_excused { Some(time) } else { self.broken_since };
        grade_violation(self.promised, broken_since, time)
    }
}

/// Whether the system promises an invariant, and the conditions that the invariant assumes.
pub(super) fn promised_and_conditions(experiment: &Experiment, invariant: &str) -> (bool, Vec<Condition>) {
    let promises = experiment.instance().promises();
    let mut conditions = vec![BASE_ASSUMPTION];
    if invariant == EVERY_KEY_REACHED {
        // This invariant belongs to the liveness promise. It needs none of that promise's conditions, because
        // it is only checked when no fault is active or recent.
        let liveness = promises.iter().find(|promise| promise.aspect == Aspect::Liveness);
        return (liveness.is_some_and(|promise| promise.promised), conditions);
    }
    let declarations = experiment.instance().algorithm().invariants.iter().chain([&DURABILITY_INVARIANT]);
    // If it is tied to several promises, the first one that the system declares with these settings counts.
    let mut ties = declarations.filter(|declared| declared.id == invariant);
    let Some(parent) = ties.find_map(|tie| promises.iter().find(|promise| promise.id == tie.promise)) else {
        conditions.extend(watched::condition(experiment));
        return (true, conditions);
    };
    for condition in parent.assuming {
        if !conditions.contains(condition) {
            conditions.push(*condition);
        }
    }
    if conditions.contains(&Condition::FewDisksLost) {
        conditions.retain(|condition| *condition != BASE_ASSUMPTION);
    }
    (parent.promised, conditions)
}

/// The grade of each invariant violation, in order.
pub(crate) fn violation_grades(experiment: &Experiment) -> Vec<Grade> {
    // There can be many violations of few invariants.
    let mut cache: Vec<InvariantTerms> = Vec::new();
    let grade = |record: &ViolationRecord| {
        let invariant = record.violation.invariant;
        let index = cache.iter().position(|terms| terms.invariant == invariant).unwrap_or_else(|| {
            cache.push(InvariantTerms::new(experiment, invariant));
            cache.len() - 1
        });
        cache[index].grade(experiment, record)
    };
    experiment.recorder.invariant_violations.iter().map(grade).collect()
}

/// The undecided result of an invariant that its watch has not checked in full.
pub(super) fn skipped_check(experiment: &Experiment, invariant: &str) -> Option<Evidence> {
    let reason = experiment.simulation.skipped_check(invariant)?;
    let sentence = text::render_text(&reason, |node| experiment.node_name(node));
    Some(Evidence { sentence, undecided: true, ..Evidence::default() })
}

/// Checks a promise that is equivalent to an invariant. Returns `None` if there is no such invariant, or if
/// invariants are not being monitored.
pub(super) fn evidence_for_promise(experiment: &Experiment, promise_id: &str) -> Option<Evidence> {
    let declarations = experiment.instance().algorithm().invariants;
    let invariant =
        declarations.iter().find(|declared| declared.is_whole_promise && declared.promise == promise_id)?;
    if !experiment.options.watch_invariants {
        return None;
    }
    let all_records = experiment.recorder.invariant_violations.iter();
    let records: Vec<&ViolationRecord> = all_records
        .filter(|record| record.event <= experiment.events() && record.violation.invariant == invariant.id)
        .collect();
    let Some(first) = records.first() else {
        let kept = Evidence { sentence: translate("judged-watched", &[]), ..Evidence::default() };
        let evidence = skipped_check(experiment, invariant.id).unwrap_or(kept);
        return Some(require(experiment, invariant.needs, evidence));
    };
    Some(Evidence {
        count: records.len() as u64,
        sentence: InvariantViolation::new(experiment, first).full_sentence(),
        first: Some(EventMark { event: first.event, time: first.time }),
        ..Evidence::default()
    })
}

/// One result for each invariant that was violated up to the cursor, describing its first violation.
pub(crate) fn invariant_results(experiment: &Experiment) -> Vec<CheckResult> {
    let mut results: Vec<CheckResult> = Vec::new();
    for violation in experiment.checks().invariant_violations() {
        // Lost writes are already reported under the `durable` model.
        if violation.event > experiment.events() || violation.is_lost_write() {
            continue;
        }
        if let Some(result) = results.iter_mut().find(|result| result.id == violation.invariant) {
            // `number` counts the violations.
            result.number += 1;
            continue;
        }
        results.push(CheckResult {
            id: violation.invariant.to_owned(),
            aspect: PropertyKind::Invariant,
            promised: violation.grade != Grade::NeverPromised,
            assuming: violation
                .assuming
                .iter()
                .copied()
                .map(text::condition_name)
                .chain(byzantine::assumption(experiment))
                .collect(),
            conditions: violation.assuming.clone(),
            grade: violation.grade,
            number: 1,
            title: text::invariant_name(violation.invariant),
            has_name: text::invariant_label(violation.invariant).is_some(),
            sentence: violation.full_sentence(),
            is_read_model: is_read_model(violation.invariant),
            gist: None,
            first: Some(EventMark { event: violation.event, time: violation.time }),
            operations: Vec::new(),
        });
    }
    results
}
