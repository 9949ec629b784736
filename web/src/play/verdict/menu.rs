//! The Guarantees menu, which also has everything that a narrow status line leaves out.

use netsplit_lab::DURABLE;
use netsplit_lab::check::failures;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::design::Objective;
use netsplit_lab::stage::Snapshot;
use netsplit_lab::{FaultType, Grade, capabilities_of};
use yew::prelude::*;

use super::availability::availability;
use super::comparison::RUN_LETTERS;
use super::view::{active_faults, can_edit, can_heal, why_offer};
use crate::inspect::sheets::model::SheetMsg;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::edit::RunMsg;
use crate::session::intent::overlay::Sheet;
use crate::session::menu::{MenuBody, group_heading, item, item_list, separator, with_key};
use crate::session::run::guarantees::{Guarantee, Status, Tone};
use crate::session::run::model::Run;
use crate::session::simulation::panels::{OperationCounts, operation_counts};
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::workbench::compare::model::CompareMsg;
use crate::workbench::stage::counters::counters;

/// Renders the menu. A screen with checks of its own passes their items as `screen_items`.
pub fn guarantees_menu(
    run: &Run,
    ui: &Ui,
    snapshot: &Snapshot,
    screen_items: Option<El>,
    dispatch: &Callback<Intent>,
) -> MenuBody {
    let second_run = run.session.as_ref().and_then(|session| session.second_run());
    let second_run = second_run.filter(|_| screen_items.is_none()).map(|second| second.experiment());
    let snapshot = (screen_items.is_none() && second_run.is_none()).then_some(snapshot);
    let has_clients =
        run.session.as_ref().is_some_and(|session| session.experiment().instance().has_clients());
    let run_items = |items: Option<El>, index: usize, counts: &OperationCounts| {
        let heading = second_run.map(|_| translate("summary-run", &[("run", RUN_LETTERS[index].to_owned())]));
        let (this_run, other_run) = (&run.guarantees[index], &run.guarantees[1 - index]);
        let mut lacking = other_run
            .promised_beyond(this_run)
            .filter(|it| second_run.is_some() && this_run.violation_of(&it.id).is_none())
            .map(|it| {
                let grade = el("em").child(raw_message("summary-unpromised"));
                item("i-never", &it.statement).attr("aria-disabled", true).child(grade)
            })
            .peekable();
        fragment()
            .child(heading.map(|text| group_heading(el("b").child(text))))
            .child(items.unwrap_or_else(|| guarantee_items(&this_run.list, run, ui, dispatch)))
            .child(lacking.peek().map(|_| group_heading(raw_message("versus-lacking"))))
            .children(lacking)
            .child(separator())
            .child(has_clients.then(|| availability_item(counts)))
    };
    let action = |icon_id, label, msg: Intent| item(icon_id, label).emit_on_click(dispatch, msg);
    let offers_trade_offs = run.panels.consistency.is_some()
        && can_edit(run, ui)
        && !capabilities_of(&run.scenario).has_slow_events;
    let trade_offs = offers_trade_offs.then(|| {
        let open = SheetMsg::Open(Some(Sheet::Cap(latest_partition(run))));
        with_key(action("i-compare", raw_message("verdict-cost"), open.into()), "G")
    });
    let faults = active_faults(run).map(|text| {
        let faults = item("i-bolt", text);
        if can_heal(run, ui) {
            faults.emit_on_click(dispatch, RunMsg::HealAll).child(action_label("summary-heal"))
        } else {
            faults.attr("aria-disabled", true)
        }
    });
    // A phone's status line has no room for this button.
    let why = why_offer(run, ui, run.guarantees[0].main_violation())
        .filter(|_| browser::is_phone() && second_run.is_none());
    let items = fragment()
        .child(why.map(|(msg, label)| action("i-eye", label, msg)))
        .child(run_items(screen_items, 0, &run.panels.operations))
        .child(
            second_run.map(|second| run_items(None, 1, &operation_counts(second, failures::startup(second)))),
        )
        .child(faults)
        .child(
            second_run
                .map(|_| action("i-fork", raw_message("compare-part"), CompareMsg::GoToDivergence.into())),
        )
        .child(trade_offs);
    let is_code = run.screen_layout.grades_requirements;
    let title = translate(if is_code { "summary-requirements" } else { "summary-guarantees" }, &[]);
    let content = el("div").class("guarantees").child(item_list(&title, items)).child(snapshot.map(counters));
    MenuBody { title, detail: Some(translate("summary-until-playhead", &[])), content }
}

/// Renders the guarantees with their grades, followed by the violated properties that are not guaranteed.
pub fn guarantee_items(list: &[Guarantee], run: &Run, ui: &Ui, dispatch: &Callback<Intent>) -> El {
    let entry = |guarantee: &Guarantee| {
        let Guarantee { statement, violation, finding, remark, grade, .. } = guarantee;
        let why = guarantee.why.clone().filter(|_| ui.options.editable);
        // The finding repeats the violation in more detail, which "Show why" has too. For lost writes, it is their number.
        let is_loss = guarantee.id == DURABLE && !finding.is_empty();
        // The author of a program needs that detail at once. For an objective, it is the measured value.
        let is_brief = why.is_some()
            && !violation.is_empty()
            && !run.screen_layout.grades_requirements
            && !Objective::is_id(&guarantee.id);
        let (title, details) = match (statement.is_empty(), is_loss) {
            (true, true) => (finding, statement),
            (true, false) => (violation, finding),
            (false, false) if finding.is_empty() || is_brief => (statement, violation),
            (false, _) => (statement, finding),
        };
        let note = |text: &String| (!text.is_empty()).then(|| el("small").child(text));
        let label = fragment().child(title).child(note(details)).child(note(remark));
        let entry = status_item(&Status::new(*grade, String::new()), label);
        let grade = el("em").child(guarantee.grade_in_words());
        match why {
            Some(why) => entry.emit_on_click(dispatch, why).child(grade.child(action_label("verdict-why"))),
            None => entry.attr("aria-disabled", true).child(grade),
        }
    };
    let group =
        |is_promised: bool| list.iter().filter(move |it| (it.grade != Grade::NeverPromised) == is_promised);
    let note = |id| group_heading(translate(id, &[]));
    fragment()
        .child(group(true).next().is_none().then(|| note("summary-no-guarantees")))
        .children(group(true).map(entry))
        .child(group(false).next().map(|_| note("summary-unpromised-group")))
        .children(group(false).map(entry))
}

fn status_item(status: &Status, label: El) -> El {
    item(status.icon, label).attr("data-tone", status.tone.css_class())
}

fn action_label(id: &'static str) -> El {
    el("b").class("menu-action").child(raw_message(id))
}

fn availability_item(counts: &OperationCounts) -> El {
    let status = availability(counts);
    let figures = (status.tone == Tone::Warn).then(|| el("small").child(&status.detail));
    let label = fragment().child(raw_message("summary-availability")).child(figures);
    status_item(&status, label).attr("aria-disabled", true).child(el("em").child(&status.text))
}

/// The index, among the partitions, of the last one that started at or before the playhead.
fn latest_partition(run: &Run) -> usize {
    let started_faults = run.panels.faults.iter().filter(|fault| fault.from <= run.panels.now);
    started_faults.filter(|fault| fault.fault_type() == Some(FaultType::Partition)).count().saturating_sub(1)
}
