//! The verdict strip of a design, and the verdicts of single parts.

use netsplit_lab::check::promises::check_declared;
use netsplit_lab::i18n::labels::promise_outcome;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::run::design::{CHARGED_ONCE, EXACTLY_ONCE};
use netsplit_lab::{CheckResult, Experiment, Grade};

use super::model::BuildMsg;
use super::page::Page;
use super::trace::Subject;
use crate::msg::Msg;
use crate::run::actions::RunMsg;
use crate::util::format;
use crate::verdict::model::{Tone, VerdictCell, grade_label_id, grade_style, verdict_cells};
use crate::verdict::view::cell_view;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// Renders the end-to-end findings, the share of requests that succeed, and the active faults.
pub fn verdict_strip(page: &Page<'_>) -> El {
    let Page { run, ui, dispatch, .. } = page;
    let (Some(session), panels) = (run.session.as_ref(), &run.panels) else { return fragment() };
    let link =
        |msg: Msg, label: &'static str| fragment().child(" ").child(page.button("link", msg).child(label));
    let trace = |subject: Subject, label: &'static str| link(BuildMsg::Trace(subject).into(), label);
    let [_, availability, network] =
        verdict_cells(None, &panels.operations, None, &run.frame, &panels.active_faults);
    let (findings, subject) = findings_cell(session.experiment());
    let request_link = request_to_trace(page).map(|(subject, label)| trace(subject, label));
    let has_fault = !panels.active_faults.is_empty();
    let finding_link = subject.map(|subject| trace(subject, raw_message("verdict-why")));
    let heal_link = has_fault.then(|| link(RunMsg::HealAll.into(), raw_message("lesson-heal")));
    el("section")
        .class("verdict")
        .attr("aria-label", raw_message("label-verdict"))
        .child(cell_view(ui, dispatch, &findings, finding_link).class(if subject.is_some() {
            "alarm"
        } else {
            ""
        }))
        .child(cell_view(ui, dispatch, &availability, request_link))
        .child(cell_view(ui, dispatch, &network, heal_link))
}

/// Returns the kind of request that is most worth tracing now, and the label of its link.
pub fn request_to_trace(page: &Page<'_>) -> Option<(Subject, &'static str)> {
    let operations = &page.run.panels.operations;
    match (operations.window_failed, operations.ok) {
        (0, 0) => None,
        (0, _) => Some((Subject::Slow, raw_message("build-trace-slow"))),
        _ => Some((Subject::Failed, raw_message("build-trace-failed"))),
    }
}

/// Reports the most serious end-to-end problem so far, and the requests that have it.
pub(super) fn findings_cell(experiment: &Experiment) -> (VerdictCell, Option<Subject>) {
    let found = Subject::FINDINGS.map(|subject| (subject, subject.requests(experiment).len() as u64));
    let mut problems = found.into_iter().filter(|(_, count)| *count > 0);
    let cell = |tone: Tone, icon: &'static str, title: String, short_title: String, detail: String| {
        VerdictCell { tone, icon, title, short_title, detail, grade_label_id: "" }
    };
    if let Some((subject, count)) = problems.next() {
        let others: Vec<String> = problems.map(|(subject, count)| subject.headline(count)).collect();
        let short_title = translate_count("build-problems", count);
        return (
            cell(Tone::Bad, "i-bad", subject.headline(count), short_title, others.join(". ")),
            Some(subject),
        );
    }
    if let Some(count) = experiment.design().map(|run| run.overdue_records()).filter(|count| *count > 0) {
        let title = translate_count("build-undelivered", count);
        return (
            cell(Tone::Warn, "i-warn", title.clone(), title, translate("build-undelivered-detail", &[])),
            None,
        );
    }
    let promises = experiment.design().map(|run| run.design().promises()).unwrap_or_default();
    let has = |id: &str| promises.iter().any(|promise| promise.id == id);
    let (tone, title, detail) = match (promises.is_empty(), has(CHARGED_ONCE)) {
        (true, _) => (Tone::Plain, "build-no-checks", "build-nothing-to-check"),
        _ if has(EXACTLY_ONCE) => (Tone::Ok, "build-exactly-once", "build-no-duplicates"),
        (false, true) => (Tone::Ok, "build-charged-once", "build-nothing-lost"),
        (false, false) => (Tone::Ok, "build-no-data-lost", "build-writes-kept"),
    };
    let short_title = if promises.is_empty() { title } else { "build-no-data-lost-short" };
    let [title, short_title, detail] = [title, short_title, detail].map(|id| translate(id, &[]));
    (cell(tone, "i-ok", title, short_title, detail), None)
}

/// The result for one of a part's own guarantees.
pub struct PartVerdict {
    pub result: CheckResult,
    /// The steps toward a violation, as `(time, sentence)`.
    evidence: Vec<(u64, String)>,
}

/// Checks a part's own guarantees. One that has no name gets its statement as its title.
pub fn grade_part(design: &Experiment, name: &str, step_budget: u64) -> Option<Vec<PartVerdict>> {
    let (algorithm, results) = {
        let part = design.part(name)?;
        (part.instance().algorithm(), check_declared(&part, step_budget))
    };
    let to_verdict = |mut result: CheckResult| {
        if result.title == result.id.replace('_', " ")
            && let Some(statement) = promise_outcome(algorithm, &result.id, true)
        {
            result.title = statement;
        }
        PartVerdict { evidence: design.part_evidence(name, &result), result }
    };
    Some(results.into_iter().map(to_verdict).collect())
}

/// Renders one line about a part's own guarantees: the most serious violation, or that all of them hold.
pub fn part_summary(verdicts: &[PartVerdict]) -> El {
    let with_grade =
        |grade: Grade| verdicts.iter().map(|verdict| &verdict.result).find(|result| result.grade == grade);
    let violations = [Grade::Broken, Grade::AssumptionBroken, Grade::NeverPromised];
    let (grade, text) = match violations.into_iter().find_map(with_grade) {
        Some(result) => (result.grade, verdict_title(result)),
        None => (Grade::Kept, translate("build-part-kept", &[])),
    };
    let (tone, icon_id) = grade_style(grade);
    el("p")
        .class("build-summary")
        .attr("title", &text)
        .child(icon(icon_id, tone.css_class()))
        .child(el("span").child(text))
}

/// Renders each of a part's guarantees with its grade, and the evidence for a violation.
pub fn part_verdicts(verdicts: &[PartVerdict]) -> El {
    let step = |(time, sentence): &(u64, String)| {
        el("li").child(el("time").child(format::time(*time))).child(el("span").child(sentence))
    };
    let item = |PartVerdict { result, evidence }: &PartVerdict| {
        let why = (!evidence.is_empty()).then(|| {
            let summary = el("summary").child(raw_message("verdict-why"));
            el("details").child(summary).child(el("ol").children(evidence.iter().map(step)))
        });
        let (tone, icon_id) = grade_style(result.grade);
        el("li")
            .child(icon(icon_id, tone.css_class()))
            .child(el("b").child(verdict_title(result)))
            .child(el("small").child(&result.sentence))
            .child(why)
    };
    el("ul").class("build-verdicts").children(verdicts.iter().map(item))
}

fn verdict_title(result: &CheckResult) -> String {
    match grade_label_id(result.grade) {
        "" => result.title.clone(),
        label_id => format!("{}: {}", result.title, raw_message(label_id)),
    }
}
