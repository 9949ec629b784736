//! Applies edits to the run, and records them for undo and in the browser's history.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::titles::fault_descriptions;
use netsplit_lab::run::script::ScriptFormat;
use netsplit_lab::scenario::Scenario;
use netsplit_on_demand::{on_demand, part};

use super::dialog::set_dialog;
use super::history::{SEEK_BUDGET_MS, save_run_to_history, share_link};
use crate::session::context::{Command, Context};
use crate::session::intent::edit::RunMsg;
use crate::session::intent::overlay::{Dialog, Drawer, Tab, Toast, ToastKind};
use crate::session::intent::selection::Selection;
use crate::session::run::actions::Effects;
use crate::session::run::model::Run;
use crate::session::simulation::Session;
use crate::session::simulation::document::LinkTarget;
use crate::ui::browser;

/// Applies an edit to the run. Returns the index of the fault that it injected, if any.
pub fn edit_run(cx: &mut Context, mut msg: RunMsg) -> Option<usize> {
    if let RunMsg::InjectFault(fault) = &mut msg
        && fault.params.is_empty()
    {
        fault.params = cx.run.fault_strength(cx.ui.lesson.is_some(), &fault.kind, &fault.target);
    }
    let mut effects = if cx.run.screen_layout.accepts_statements && cx.ui.lesson.is_none() {
        on_demand!(part::CONSOLE, edit_scripted_run(&mut cx.run, msg))
    } else {
        cx.run.update(msg)
    };
    let new_fault = effects.new_fault;
    if new_fault.is_some() && matches!(cx.ui.dialog, Some(Dialog::Faults(_))) {
        set_dialog(cx, None);
    }
    // A lesson restarts the step instead.
    if cx.ui.lesson.is_none()
        && let Some(session) = &cx.run.session
        && let Some(fault) =
            new_fault.and_then(|index| fault_descriptions(session.experiment()).into_iter().nth(index))
    {
        effects.toast = Some(Toast::undoable(translate("done-fault-in", &[("fault", fault)]), 8000.0));
    }
    apply_effects(cx, effects);
    new_fault
}

/// Applies an edit to a run that the console drives. Typing leaves the cursor at the end of the run, so an edit there
/// first extends the run by one statement's interval, and then seeks to the new end to show its effect.
fn edit_scripted_run(run: &mut Run, msg: RunMsg) -> Effects {
    let is_at_cursor = matches!(
        msg,
        RunMsg::InjectFault(_) | RunMsg::PerformAction(_) | RunMsg::HealFault(_) | RunMsg::HealAll
    );
    let extend = |session: &Session| {
        let interval = ScriptFormat::of(&session.scenario)?.script.interval();
        let mut next = session.reopen_with(&mut |scenario| scenario.duration.0 += interval).ok()?;
        next.playback.set_playing(false);
        next.seek_eagerly(session.now(), f64::INFINITY, browser::now_ms);
        Some(next)
    };
    let Some(next) = run.session.as_ref().filter(|it| is_at_cursor && it.finished()).and_then(extend) else {
        return run.update(msg);
    };
    run.scenario = Scenario::clone(&next.scenario).into();
    run.session = Some(next);
    let effects = run.update(msg);
    if let Some(session) = run.session.as_mut() {
        session.seek_eagerly(session.duration(), SEEK_BUDGET_MS, browser::now_ms);
    }
    effects
}

/// Updates the other features after an edit.
pub fn apply_effects(cx: &mut Context, effects: Effects) {
    if effects.branch_switched {
        reset_for_new_branch(cx);
    }
    if effects.comparison_started {
        reset_comparison(cx);
    }
    if let Some(selection) = effects.select {
        cx.ui.selection = selection;
    }
    let announced_branch = effects.run_changed && on_run_changed(cx);
    // Do not replace the toast that announces a new branch.
    if !announced_branch && let Some(toast) = effects.toast {
        cx.show_toast(toast);
    }
}

/// Invalidates cached views, and records the changed run for undo, the browser history and crash reports.
/// Returns whether it announced a new branch in a toast.
pub fn on_run_changed(cx: &mut Context) -> bool {
    let new_branch_name = cx.run.session.as_mut().and_then(|session| session.take_new_branch_name());
    // The host page or the browser's history can change the run while a search of it is open.
    if cx.ui.dialog == Some(Dialog::Search) {
        cx.ui.resume_after_dialog = false;
        set_dialog(cx, None);
    }
    cx.ui.explained_until = None;
    if cx.ui.drawer == Drawer::Why {
        cx.ui.drawer = Drawer::Closed;
    }
    cx.request(Command::RunChanged);
    (cx.run.last_change, cx.run.selected_event) = (None, None);
    cx.run.session.iter_mut().for_each(Session::refresh_lookahead);
    if let Some(session) = cx.run.session.as_ref() {
        if cx.run.history.record(session.document_without_cursor(), cx.run.last_cursor) {
            // The toast's Undo button would now undo a different step.
            cx.ui.toast.take_if(|toast| toast.kind == ToastKind::Undoable);
        }
        let now = session.now();
        save_run_to_history(cx);
        browser::set_crash_context(Some(share_link(cx, LinkTarget::Cursor)), now);
    }
    // A lesson does not show branches.
    let Some(name) = new_branch_name.filter(|_| cx.ui.lesson.is_none()) else { return false };
    let message = translate("branch-left", &[("name", name)]);
    cx.show_toast(Toast::undoable(message, 8000.0));
    true
}

/// Clears the selection, the tool and other state that may not be valid on another branch.
pub fn reset_for_new_branch(cx: &mut Context) {
    cx.request(Command::BranchSwitched);
    cx.ui.sheet = None;
    cx.ui.selection = Selection::None;
    cx.ui.announcer.reset();
}

/// Resets the display after a comparison starts or ends, which changes the number of stages.
pub fn reset_comparison(cx: &mut Context) {
    cx.request(Command::ComparisonChanged);
    cx.ui.sheet = None;
    if cx.ui.shows_diagram() {
        cx.ui.tab = Tab::Metrics;
    }
    cx.ui.needs_redraw = true;
}
