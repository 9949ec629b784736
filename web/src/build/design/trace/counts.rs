//! The strip of totals under a trace. In a comparison, it shows each total before and after the change.

use netsplit_lab::Experiment;
use netsplit_lab::batch::compare::MetricComparison;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::run::design::{
    ACKNOWLEDGED_KEPT, CHARGED_ONCE, EXACTLY_ONCE, Effect, FRESH_CACHE, PAID_SHIPPED,
};

use super::Subject;
use super::update::{TraceMsg, experiment_of};
use crate::build::design::model::can_edit;
use crate::build::design::page::Page;
use crate::play::verdict::results::format_value;
use crate::session::simulation::panels::OperationCounts;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::run_marker_icon;
use crate::workbench::compare::model::CompareMsg;
use crate::workbench::compare::view::shows_two_runs;

/// Each end-to-end problem, with the guarantee that it violates and the id of its label.
pub(in crate::build::design) const PROBLEMS: [(Subject, &str, &str); 6] = [
    (Subject::ChargedTwice, CHARGED_ONCE, "build-count-charged-twice"),
    (Subject::Unshipped, PAID_SHIPPED, "build-count-unshipped"),
    (Subject::Lost, ACKNOWLEDGED_KEPT, "build-count-lost"),
    (Subject::StaleRead, FRESH_CACHE, "build-count-stale"),
    (Subject::CountedTwice, EXACTLY_ONCE, "build-count-duplicates"),
    (Subject::Missing, EXACTLY_ONCE, "build-count-missing"),
];

/// One total of one run.
struct Count {
    label_id: &'static str,
    text: String,
    /// The requests that it counts, if they are a problem, and whether there are any.
    problem: Option<(Subject, bool)>,
}

/// The users' requests of one run up to the cursor.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::build::design) struct RequestTotals {
    pub ok: u64,
    /// The number that failed or timed out.
    pub failed: u64,
    /// Only a comparison shows it.
    pub mean_latency: Option<String>,
}

impl RequestTotals {
    /// Reads the column of run A (0) or B (1) in a comparison's table.
    pub fn from_table(rows: &[MetricComparison], run: usize) -> Self {
        let value = |id: &str| rows.iter().find(|row| row.id == id).and_then(|row| [row.a, row.b][run]);
        let count = |id: &str| value(id).unwrap_or(0.0) as u64;
        Self {
            ok: count("operations.ok"),
            failed: count("operations.failed") + count("operations.timed_out"),
            mean_latency: Some(format_value(value("latency_ms.mean"), "ms")),
        }
    }
}

/// Renders the strip, or returns `None` if there is neither a trace nor a comparison.
pub fn counts_strip(page: &Page<'_>) -> Option<El> {
    let (session, is_comparing) = (page.run.session.as_ref()?, shows_two_runs(page.run, page.ui));
    if !is_comparing && page.editor.trace.is_none() {
        return None;
    }
    let counts_of = |run: usize| counts(page, run, experiment_of(session, run)?);
    let (original, fork) = (counts_of(0)?, counts_of(1).unwrap_or_default());
    let is_fork_pending = page.editor.progress.is_fork_behind && !session.playback.playing;
    let value = |run: usize, count: &Count| {
        let content = match count.problem {
            _ if run == 1 && is_fork_pending => el("b").child("…"),
            Some((subject, true)) => {
                let button = page.button("c-bad", TraceMsg::Find { run, subject });
                button.attr("title", raw_message("verdict-why")).child(&count.text)
            }
            _ => el("b").child(&count.text),
        };
        let letter = || el("small").child(run_marker_icon(run)).child(["A", "B"][run]);
        el("dd").child(is_comparing.then(letter)).child(content)
    };
    let cell = |count: &Count| {
        let in_fork = fork.iter().find(|other| other.label_id == count.label_id);
        let finding = count.problem.filter(|(subject, _)| subject.is_finding() && !is_comparing);
        let has_occurred = finding.map(|(_, has_occurred)| has_occurred);
        let mark =
            has_occurred.map(|bad| if bad { icon("i-bad", "i16 c-bad") } else { icon("i-ok", "i16 c-ok") });
        el("div")
            .class(if has_occurred == Some(true) { "alarm" } else { "" })
            .child(el("dt").child(mark).child(translate(count.label_id, &[])))
            .child(value(0, count))
            .child(in_fork.map(|count| value(1, count)))
    };
    let can_keep =
        can_edit(page.ui) && session.compare_spec().is_some_and(|compare| compare.branch.is_none());
    let actions = || {
        let keep =
            page.button("btn sm solid", TraceMsg::KeepFork).attr("title", raw_message("build-keep-hint"));
        el("p")
            .child(can_keep.then(|| keep.child(icon("i-check", "i16")).child(raw_message("build-keep"))))
            .child(page.button("link", CompareMsg::GoToDivergence).child(raw_message("compare-part")))
    };
    let strip = el("section")
        .class(if is_comparing { "build-counts paired" } else { "build-counts" })
        .attr("tabindex", "-1")
        .attr("aria-label", raw_message("label-verdict"))
        .child(el("dl").children(original.iter().map(cell)))
        .child(is_comparing.then(actions));
    Some(strip)
}

/// Returns a run's totals up to the cursor.
fn counts(page: &Page<'_>, run: usize, experiment: &Experiment) -> Option<Vec<Count>> {
    let (report, status, log) = (experiment.design()?, &page.editor.runs[run], &page.editor.requests[run]);
    let is_provider = |part: &usize| report.design().effect_of(*part) == Some(Effect::Charge);
    let providers = (0..status.parts.len()).filter(is_provider);
    let charges = providers.map(|part| status.parts[part].totals.effects).reduce(|a, b| a + b);
    let totals = match page.comparison.results.as_deref() {
        Some(results) => RequestTotals::from_table(&results.rows, run),
        None => {
            let OperationCounts { ok, failed, .. } = page.run.panels.operations;
            RequestTotals { ok, failed, mean_latency: None }
        }
    };
    let plain = |label_id, text| Count { label_id, text, problem: None };
    let problem = |label_id, subject, count: u64| Count {
        label_id,
        text: format::count(count),
        problem: Some((subject, count > 0)),
    };
    let mut counts = match charges {
        Some(charges) => vec![
            plain("build-count-orders", format::count(log.paid_orders(report.now()))),
            plain("build-count-charges", format::count(charges)),
        ],
        None => vec![plain("compare-operations-ok", format::count(totals.ok))],
    };
    let promises = report.design().promises();
    let checked = PROBLEMS.iter().filter(|(_, id, _)| promises.iter().any(|promise| promise.id == *id));
    counts.extend(
        checked.map(|(subject, _, label_id)| problem(*label_id, *subject, log.found(*subject).len() as u64)),
    );
    counts.push(problem("build-count-failed", Subject::Failed, totals.failed));
    counts.extend(totals.mean_latency.map(|text| plain("build-count-latency", text)));
    Some(counts)
}
