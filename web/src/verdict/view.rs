//! Renders the verdict bar under the stage. Its cells always appear in the same order.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::{Consistency, FaultType, Grade, InvariantViolation, capabilities_of};
use yew::prelude::*;

use super::model::{
    Tone, VerdictCell, guarantees_cell, invariant_cell, verdict_cells, with_lost_writes, with_process_faults,
};
use crate::msg::Msg;
use crate::run::actions::RunMsg;
use crate::run::model::Run;
use crate::run::session::panels::EventMark;
use crate::sheets::model::{Sheet, SheetMsg};
use crate::shell::model::{ShellMsg, Ui};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::terms::link_first_term;

/// Renders the correctness, availability and network cells, each with a link to a related action.
pub fn verdict_bar(run: &Run, ui: &Ui, dispatch: &Callback<Msg>) -> El {
    let panels = &run.panels;
    let consistency = panels.consistency.as_ref();
    let faults = with_process_faults(&panels.active_faults, &panels.bands, run.frame.time);
    let [consistency_cell, availability, network] =
        verdict_cells(consistency, &panels.operations, panels.availability_grade, &run.frame, &faults);
    let link = |msg: Msg, label: &'static str| {
        fragment().child(" ").child(el("button").class("link").emit_on_click(dispatch, msg).child(label))
    };

    // A system without clients, such as a batch job, has no requests to count.
    let instance = run.session.as_ref().map(|session| session.experiment().instance());
    let clientless = instance.filter(|instance| !instance.has_clients());
    let (invariant_index, correctness) = match latest_invariant_cell(run) {
        Some((index, cell)) => (Some(index), cell),
        None => (None, clientless.map_or(consistency_cell, guarantees_cell)),
    };

    // "Show why" leads to the violation that the first cell reports, unless the sheet that explains
    // consistency violations (the witness sheet) is already open.
    let why_msg = if let Some(index) = invariant_index {
        Some(SheetMsg::GoToInvariantViolation { index, time: panels.invariant_violations[index].time })
    } else if matches!(ui.sheet, Some(Sheet::Witness(_))) {
        None
    } else {
        latest_index(&panels.violations, panels.now).map(|index| SheetMsg::Open(Some(Sheet::Witness(index))))
    };
    let why_link = why_msg.map(|msg| link(msg.into(), raw_message("verdict-why")));

    let offers_cap_sheet = consistency.is_some()
        && !capabilities_of(&run.scenario).has_slow_events
        && !matches!(ui.sheet, Some(Sheet::Cap(_)));
    let cost_link = offers_cap_sheet.then(|| {
        link(SheetMsg::Open(Some(Sheet::Cap(latest_partition(run)))).into(), raw_message("verdict-cost"))
    });

    let has_active_fault = !panels.active_faults.is_empty();
    let heal_link = has_active_fault.then(|| link(RunMsg::HealAll.into(), raw_message("lesson-heal")));

    // A partition is not the system's failure, so the network cell never raises an alarm.
    let alarm_class = |cell: &VerdictCell| if cell.tone == Tone::Bad { "alarm" } else { "" };
    el("section")
        .class(if clientless.is_some() { "verdict clientless" } else { "verdict" })
        .attr("aria-label", raw_message("label-verdict"))
        .child(cell_view(ui, dispatch, &correctness, why_link).class(alarm_class(&correctness)))
        .child(
            clientless
                .is_none()
                .then(|| cell_view(ui, dispatch, &availability, cost_link).class(alarm_class(&availability))),
        )
        .child(cell_view(ui, dispatch, &network, heal_link).class(""))
}

/// The index of the last mark at or before `now`.
fn latest_index(marks: &[EventMark], now: u64) -> Option<usize> {
    marks.partition_point(|mark| mark.time <= now).checked_sub(1)
}

/// The index, among the partitions, of the last one that started at or before the playhead.
fn latest_partition(run: &Run) -> usize {
    let started_faults = run.panels.faults.iter().filter(|fault| fault.from <= run.panels.now);
    started_faults.filter(|fault| fault.fault_type() == Some(FaultType::Partition)).count().saturating_sub(1)
}

/// Returns the index and cell of the latest invariant violation, if it should replace the consistency verdict.
fn latest_invariant_cell(run: &Run) -> Option<(usize, VerdictCell)> {
    let index = latest_index(&run.panels.invariant_violations, run.panels.now)?;
    let checks = run.session.as_ref()?.experiment().checks();
    let violation = checks.invariant_violation(index)?;
    if !takes_precedence(&violation, run.panels.consistency.as_ref()) {
        return None;
    }
    let text = checks.invariant_violation_text(index)?;
    let violations_so_far = index as u64 + 1;
    let cell = invariant_cell(&violation, text, violations_so_far);
    // Some systems, such as Kafka, report only the consequences of lost writes as violations.
    let cell = match writes_lost_in_story(run) {
        Some(count) if !violation.is_lost_write() => with_lost_writes(cell, count),
        _ => cell,
    };
    Some((index, cell))
}

/// Returns the number of acknowledged writes that were lost, if a narrated run has ended and has lost any.
fn writes_lost_in_story(run: &Run) -> Option<u64> {
    let session =
        run.session.as_ref().filter(|session| session.narration.is_visible && session.finished())?;
    session.lookahead.as_ref()?.ending()?.lost.filter(|count| *count > 0)
}

/// Returns whether to report an invariant violation instead of the consistency verdict.
///
/// An anomaly that clients saw is easier to understand than a violated invariant, so the invariant wins only if:
/// - clients saw no anomaly, or
/// - the anomaly breaks no promise, and the violation is a lost acknowledged write or has a different grade.
fn takes_precedence(violation: &InvariantViolation, consistency: Option<&Consistency>) -> bool {
    match consistency.filter(|consistency| consistency.violations > 0) {
        None => true,
        Some(consistency) if consistency.grade == Grade::Broken => false,
        Some(consistency) => violation.is_lost_write() || violation.grade != consistency.grade,
    }
}

/// Renders one cell of the bar, with an optional link after its text.
pub fn cell_view(ui: &Ui, dispatch: &Callback<Msg>, cell: &VerdictCell, link: Option<El>) -> El {
    let grade_label = (!cell.grade_label_id.is_empty()).then(|| raw_message(cell.grade_label_id));
    let titles = |full_title: El| {
        fragment()
            .child(el("span").class("full").child(full_title))
            .child(el("span").class("short").child(&cell.short_title))
    };
    let title = if crate::browser::is_phone() {
        // A small screen has no room for the whole text, so tapping the title shows it in a toast. The title
        // gets no glossary link, because a button cannot contain one.
        let grade_suffix = grade_label.map(|label| format!(", {label}")).unwrap_or_default();
        let full_text = format!("{}{grade_suffix}. {}", cell.title, cell.detail);
        el("button")
            .class("whole")
            .emit_on_click(dispatch, ShellMsg::ShowToast(full_text))
            .child(titles(fragment().child(&cell.title)))
    } else {
        titles(link_first_term(&cell.title))
    };
    let heading = el("b")
        .attr("title", &cell.title)
        .child(title)
        .child(grade_label.map(|label| el("small").child(label)));
    let detail = el("p").attr("title", &cell.detail).child(el("span").child(link_first_term(&cell.detail)));
    el("div").child(icon(cell.icon, cell.tone.css_class())).child(heading).child(detail.child(link))
}
