//! The status line of a design, and the verdicts of single parts.

use netsplit_lab::check::objectives::{Measurement, measure_all};
use netsplit_lab::check::promises::check_declared;
use netsplit_lab::i18n::labels::promise_outcome;
use netsplit_lab::i18n::text::{lookup, raw_message, translate, translate_count};
use netsplit_lab::present::design::{EvidenceStep, part_evidence};
use netsplit_lab::run::design::{CHARGED_ONCE, EXACTLY_ONCE};
use netsplit_lab::teach::explanation::Question;
use netsplit_lab::{CheckResult, Experiment, Grade};
use netsplit_on_demand::part;

use super::figures::figures;
use super::model::{BuildMsg, can_edit};
use super::page::Page;
use super::trace::Subject;
use super::trace::counts::PROBLEMS;
use crate::play::verdict::menu::guarantee_items;
use crate::play::verdict::view::single_run_line;
use crate::session::intent::inquiry::Inquiry;
use crate::session::loading::parts::once_loaded;
use crate::session::menu::{group_heading, item};
use crate::session::run::guarantees::{Guarantee, Status, Tone, grade_label_id, grade_style};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

/// Renders the end-to-end findings, failing requests, the active faults and the users' figures.
pub fn design_status_line(page: &Page<'_>) -> El {
    let Page { run, ui, dispatch, .. } = page;
    let Some(session) = run.session.as_ref() else { return fragment() };
    let guarantees = end_to_end_guarantees(session.experiment());
    let violation = guarantees.iter().filter(|it| it.is_violated()).max_by_key(|it| it.rank);
    let status = violation.map_or_else(|| status_without_findings(session.experiment()), Guarantee::status);
    let figures = can_edit(ui).then(|| once_loaded!(part::DESIGN_EDITOR, figures(session.experiment())));
    single_run_line(run, ui, &status, violation, dispatch).child(figures.flatten())
}

/// Renders a design's items in the Guarantees menu.
pub fn design_menu_items(page: &Page<'_>) -> Option<El> {
    let guarantees = end_to_end_guarantees(page.run.session.as_ref()?.experiment());
    let trace = request_to_trace(page).filter(|_| page.ui.options.editable).map(|(subject, label)| {
        item("i-search", label).emit_on_click(page.dispatch, BuildMsg::Trace(subject))
    });
    let items =
        (!guarantees.is_empty()).then(|| guarantee_items(&guarantees, page.run, page.ui, page.dispatch));
    Some(fragment().child(group_heading(raw_message("build-part-guarantees"))).child(items).child(trace))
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

fn objective_guarantee(measured: &Measurement) -> Guarantee {
    let (id, name) = (measured.objective.to_string(), measured.label());
    // A line must not break between the metric and its limit.
    let operator_at = name.rfind(&format!(" {} ", measured.objective.operator()));
    let (metric, limit) = name.split_at(operator_at.unwrap_or(name.len()));
    let unbroken_name = [metric, &limit.replace(' ', "\u{a0}")].concat();
    let inquiry = Inquiry { question: Question::Promise(id.clone()), run_index: 0, evidence: None };
    Guarantee {
        id,
        grade: measured.grade,
        finding: measured.sentence(),
        violation: translate("objective-violation", &[("name", unbroken_name)]),
        statement: name,
        why: (measured.grade == Grade::Broken).then(|| inquiry.into()),
        // A violated objective outranks every finding, because the user set it. Most findings are allowed.
        rank: u8::MAX,
        ..Guarantee::default()
    }
}

/// Grades the design's objectives, and its own guarantees by the requests that have had a problem so far.
pub(super) fn end_to_end_guarantees(experiment: &Experiment) -> Vec<Guarantee> {
    let mut guarantees: Vec<_> = measure_all(experiment).iter().map(objective_guarantee).collect();
    for promise in experiment.instance().promises() {
        // Most of them are only checked, so the promise's own sentence would say that they can fail.
        let name = lookup(&format!("judge-{}", promise.id.replace('_', "-")));
        let statement = name.unwrap_or_else(|| translate("build-exactly-once-check", &[]));
        let mut guarantee = Guarantee { statement, grade: Grade::Kept, ..Guarantee::default() };
        for (rank, subject) in (0..).zip(Subject::FINDINGS.into_iter().rev()) {
            let is_about_promise = PROBLEMS.iter().any(|it| (it.0, it.1) == (subject, promise.id));
            let count = if is_about_promise { subject.requests(experiment).len() as u64 } else { 0 };
            if count > 0 {
                // A less serious problem of the same guarantee becomes a detail.
                guarantee.remark = std::mem::replace(&mut guarantee.violation, subject.headline(count));
                // The invariant that monitors a promise knows whether its assumptions held.
                let grades = || experiment.checks().invariant_violation_grades().into_iter();
                let grade = promise.promised.then(|| grades().find(|it| *it != Grade::NeverPromised));
                guarantee.grade = grade.map_or(Grade::NeverPromised, |it| it.unwrap_or(Grade::Broken));
                let evidence = Some((BuildMsg::Trace(subject).into(), "explain-trace"));
                let inquiry =
                    Inquiry { question: Question::Promise(promise.id.to_owned()), run_index: 0, evidence };
                (guarantee.why, guarantee.rank) = (Some(inquiry.into()), rank);
            }
        }
        guarantees.push(guarantee);
    }
    guarantees
}

/// Says what has not gone wrong. The parts' own guarantees are not included, so it does not claim that all hold.
pub(super) fn status_without_findings(experiment: &Experiment) -> Status {
    if let Some(count) = experiment.design().map(|run| run.overdue_records()).filter(|count| *count > 0) {
        let text = translate_count("build-undelivered", count);
        return Status { tone: Tone::Warn, icon: "i-warn", text, detail: String::new() };
    }
    let (objectives, warm_up) = (measure_all(experiment), experiment.document().workload.warm_up.0);
    if !objectives.is_empty() {
        let undecided = objectives.iter().filter(|it| it.grade == Grade::Undecided).count() as u64;
        return if experiment.now() < warm_up {
            let text = translate("objectives-warming-up", &[("time", format::duration(warm_up))]);
            Status::new(Grade::Undecided, text)
        } else if undecided > 0 {
            Status::new(Grade::Undecided, translate_count("objectives-undecided", undecided))
        } else {
            Status::new(Grade::Kept, translate_count("objectives-hold", objectives.len() as u64))
        };
    }
    let promises = experiment.design().map(|run| run.design().promises()).unwrap_or_default();
    let has = |id: &str| promises.iter().any(|promise| promise.id == id);
    let (grade, id) = if promises.is_empty() {
        (Grade::Undecided, "build-no-checks")
    } else if has(EXACTLY_ONCE) {
        (Grade::Kept, "build-exactly-once")
    } else if has(CHARGED_ONCE) {
        (Grade::Kept, "build-charged-once")
    } else {
        (Grade::Kept, "build-no-data-lost")
    };
    Status::new(grade, translate(id, &[]))
}

/// The result for one of a part's own guarantees.
pub struct PartVerdict {
    pub result: CheckResult,
    /// The steps toward a violation, as `(time, sentence)`.
    evidence: Vec<EvidenceStep>,
}

/// Checks a part's own guarantees. One that has no name gets its statement as its title.
pub fn grade_part(design: &Experiment, name: &str, step_budget: u64) -> Option<Vec<PartVerdict>> {
    let (algorithm, results) = {
        let part = design.part(name)?;
        (part.instance().algorithm(), check_declared(&part, step_budget))
    };
    let to_verdict = |mut result: CheckResult| {
        if !result.has_name
            && let Some(statement) = promise_outcome(algorithm, &result.id, true)
        {
            result.title = statement;
        }
        PartVerdict { evidence: part_evidence(design, name, &result), result }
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
    let step = |EvidenceStep { time, sentence }: &EvidenceStep| {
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
