//! Grades the parts of a design, and its end-to-end guarantees.
//!
//! A part's results have ids such as `db.durable`. They come from the part's own experiment, so only the faults
//! that touch the part can excuse it.

pub(super) mod ignored;
pub(super) mod lost;
pub mod objectives;

use netsplit_protocols::systems::design::spec::Step;

use self::lost::{Effort, lost_requests, may_have_lost_writes};
use crate::check::invariants::evidence_for_promise;
use crate::check::liveness::{describe_waits, find_stalls};
use crate::check::promises::{CheckRequest, CheckResult, Evidence, Gist, run_checks};
use crate::check::remedy::Remedy;
use crate::i18n::labels;
use crate::i18n::numbers::format_time;
use crate::i18n::text::{render_text, translate};
use crate::run::design::{
    ACKNOWLEDGED_KEPT, Finding, algorithm_at, graded_members, member_names, part_after,
};
use crate::run::experiment::Experiment;
use crate::run::marks::EventMark;

/// Returns what the map calls the part `name`.
pub(crate) fn part_title(design: &Experiment, name: &str) -> String {
    let part = design.design().and_then(|run| run.design().parts.iter().find(|part| part.name == name));
    part.map_or(name, |part| &part.title).to_owned()
}

/// Puts the title of the part `name` in front of the title of one of its checks, or of a sentence about it.
pub(crate) fn with_part_title(design: &Experiment, name: &str, text: String) -> String {
    translate("design-part-text", &[("part", part_title(design, name)), ("text", text)])
}

/// Returns the display name of a part's check. A guarantee without a `title` of its own is named by a short statement.
pub(crate) fn part_check_title(design: &Experiment, name: &str, id: &str, title: Option<String>) -> String {
    let title = title.or_else(|| labels::promise_outcome(algorithm_at(design, name), id, true));
    with_part_title(design, name, title.unwrap_or_else(|| id.replace('_', " ")))
}

/// Restates a part's finding with what only the design knows. Returns `None` if that adds nothing.
pub(crate) fn part_finding(design: &Experiment, name: &str, gist: Option<Gist>) -> Option<String> {
    match gist? {
        // A stream processor that writes to the part is not one of its clients.
        Gist::NoOperations => {
            let parts = &design.design()?.design().parts;
            let is_output =
                parts.iter().any(|job| job.writes_to.is_some_and(|topic| parts[topic].name == name));
            is_output.then(|| translate("design-undecided-output", &[]))
        }
        // A part's own timeline lacks the faults on the other parts.
        Gist::ShortStalls => {
            let part = part_after(design, name, 0)?;
            if design.scenario.faults.is_empty() {
                return None;
            }
            let (stalls, success_count) = find_stalls(&part);
            Some(describe_waits(&stalls, success_count, design))
        }
    }
}

/// The results of each part, or only of the part that the request's id names.
pub(super) fn part_results(design: &Experiment, request: CheckRequest<'_>) -> Vec<CheckResult> {
    let mut results = Vec::new();
    for name in graded_members(design) {
        let own_id = match request.only_id.map(|id| id.split_once('.')) {
            None => None,
            Some(Some((part, own_id))) if part == name => Some(own_id),
            Some(_) => continue,
        };
        let Some(part) = part_after(design, name, u64::MAX) else { continue };
        for result in run_checks(&part, CheckRequest { only_id: own_id, ..request }) {
            results.push(CheckResult {
                id: format!("{name}.{}", result.id),
                title: part_check_title(design, name, &result.id, result.has_name.then_some(result.title)),
                has_name: true,
                sentence: part_finding(design, name, result.gist).unwrap_or(result.sentence),
                // Event numbers and history indices are the part's own, and mean nothing in the design.
                first: result.first.map(|EventMark { time, .. }| EventMark { event: 0, time }),
                operations: Vec::new(),
                ..result
            });
        }
    }
    results
}

/// Checks one of the design's own guarantees.
pub(super) fn end_to_end_evidence(design: &Experiment, id: &str) -> Option<Evidence> {
    if id == ACKNOWLEDGED_KEPT {
        return Some(lost_request_evidence(design));
    }
    // Only the first case of each finding is reported as a violation, so count the others here.
    let evidence = evidence_for_promise(design, id)?;
    let run = design.design()?;
    let findings = Finding::ALL.iter().filter(|finding| finding.promise() == id);
    let cases =
        findings.map(|finding| run.findings(*finding).count() as u64).reduce(|sum, count| sum + count)?;
    Some(Evidence { count: evidence.count.max(cases), ..evidence })
}

fn lost_request_evidence(design: &Experiment) -> Evidence {
    for name in graded_members(design) {
        design.advance_part(name, u64::MAX);
    }
    let lost = lost_requests(design, Effort::Thorough);
    let Some(first) = lost.first() else {
        for name in graded_members(design) {
            if design.part(name).is_some_and(|part| may_have_lost_writes(&part)) {
                let sentence = translate("design-lost-unknown", &[("part", part_title(design, name))]);
                return Evidence { undecided: true, sentence, ..Evidence::default() };
            }
        }
        return Evidence { sentence: translate("design-lost-none", &[]), ..Evidence::default() };
    };
    let args = [
        ("count", lost.len().to_string()),
        ("request", first.request.to_string()),
        ("part", part_title(design, &first.part)),
        ("time", format_time(first.time)),
    ];
    Evidence {
        count: lost.len() as u64,
        sentence: translate("design-lost", &args),
        first: Some(EventMark { event: 0, time: first.time }),
        ..Evidence::default()
    }
}

/// The step that an operator has to take in the first part that cannot recover on its own.
pub(super) fn part_remedy(design: &Experiment) -> Option<Remedy> {
    let run = design.design()?;
    run.design().parts.iter().enumerate().find_map(|(index, part)| {
        let member = run.member(index)?;
        let remedy = member.simulation().overview().remedy?;
        let node_name = |node: u32| design.node_name(member.wiring().hosts[node as usize].0);
        Some(Remedy {
            sentence: with_part_title(design, &part.name, render_text(&remedy.text, node_name)),
            action: remedy.action.to_owned(),
            node: Some(remedy.node.map_or_else(|| part.name.clone(), node_name)),
        })
    })
}

/// The parts' warnings about their settings.
pub(super) fn part_warnings(design: &Experiment) -> Vec<String> {
    let mut warnings = missing_shard_warnings(design);
    if let Some(run) = design.design() {
        let texts = [run.design().job_warnings(), run.design().connection_warnings()].concat();
        warnings.extend(texts.iter().map(|text| render_text(text, |_| String::new())));
    }
    warnings.extend(warnings_of_parts(design, |part| part.diagnostics().setting_warnings()));
    warnings
}

/// Collects the warnings that `warn` has about each part, under the part's title.
pub(super) fn warnings_of_parts(design: &Experiment, warn: fn(&Experiment) -> Vec<String>) -> Vec<String> {
    let mut warnings = Vec::new();
    for name in member_names(design) {
        let own = design.part(name).map(|part| warn(&part)).unwrap_or_default();
        warnings.extend(own.into_iter().map(|warning| with_part_title(design, name, warning)));
    }
    warnings
}

/// Warns about pods that have used more CPU than their node has.
pub(super) fn cpu_warnings(design: &Experiment) -> Vec<String> {
    let texts = design.design().map(|run| run.cpu_warnings()).unwrap_or_default();
    texts.iter().map(|text| render_text(text, |node| design.node_name(node))).collect()
}

/// Warns about sharded steps that leave the keys of another shard unhandled. This is not an error, because the
/// editor adds steps one at a time.
fn missing_shard_warnings(design: &Experiment) -> Vec<String> {
    let mut warnings = Vec::new();
    for part in design.design().iter().flat_map(|run| &run.design().parts) {
        for (index, step) in part.steps.iter().enumerate() {
            let is_sibling = |other: &&Step| {
                (other.verb, other.config.when, other.config.shards)
                    == (step.verb, step.config.when, step.config.shards)
            };
            if part.steps[..index].iter().any(|earlier| is_sibling(&earlier)) {
                continue;
            }
            let siblings = part.steps.iter().filter(is_sibling);
            let is_missing = |shard: &u32| siblings.clone().all(|other| other.config.shard != *shard);
            if let Some(shard) = (1..=step.config.shards).find(is_missing) {
                let args = [
                    ("step", part.step_label(index)),
                    ("shard", shard.to_string()),
                    ("shards", step.config.shards.to_string()),
                ];
                warnings.push(with_part_title(design, &part.name, translate("design-shard-missing", &args)));
            }
        }
    }
    warnings
}
