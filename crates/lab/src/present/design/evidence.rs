//! Tells what happened before one of a part's own guarantees was violated.

use netsplit_sim::declare::Aspect;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use crate::check::grader::grader;
use crate::check::promises::CheckResult;
use crate::present::event_log::LogKind;
use crate::run::design::part_with_design_names;
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;
use crate::run::timeline::faults::fault_in_words;

/// The number of faults, of operations and of notable events that are listed.
const MAX_OF_EACH: usize = 3;

/// One step toward a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EvidenceStep {
    pub time: Nanos,
    pub sentence: String,
}

/// Lists the steps toward a violation: the first operations that demonstrate it, and the
/// faults and the part's notable events from then on. `result` comes from checking [`Experiment::part`].
pub fn part_evidence(experiment: &Experiment, name: &str, result: &CheckResult) -> Vec<EvidenceStep> {
    let Some(EventMark { time: first_time, .. }) = result.first else { return Vec::new() };
    // For durability, that is the time of the first write. The loss happens later.
    let end = if result.aspect() == Some(Aspect::Durability) { experiment.now() } else { first_time };
    let Some(part) = part_with_design_names(experiment, name) else { return Vec::new() };
    let describe = |invoke: &usize| {
        let record = part.instance().history().records().get(*invoke)?;
        Some(EvidenceStep { time: record.time, sentence: grader(&part).describe_operation(&part, *invoke) })
    };
    let mut steps: Vec<_> = result.operations.iter().filter_map(describe).take(MAX_OF_EACH).collect();
    let start = steps.iter().map(|step| step.time).min().unwrap_or(end);

    let faults = experiment.faults().into_iter();
    let faults = faults.filter(|fault| !fault.no_effect && fault.from <= end && start <= fault.to);
    steps.extend(
        faults
            .take(MAX_OF_EACH)
            .map(|fault| EvidenceStep { time: fault.from, sentence: fault_in_words(experiment, &fault) }),
    );
    let log = part.event_log().entries(0, usize::MAX).into_iter();
    let notable = log.filter(|entry| entry.kind() == LogKind::Notable && (start..=end).contains(&entry.time));
    steps.extend(notable.take(MAX_OF_EACH).map(|entry| {
        let parts = entry.sentence_parts();
        EvidenceStep { time: entry.time, sentence: format!("{}{}", parts.subject, parts.predicate) }
    }));
    small::sort_by_key(&mut steps, |step| step.time);
    steps
}
