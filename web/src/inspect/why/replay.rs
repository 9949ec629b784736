//! Plays the run with the settings of a "What if" card. On the user's own work, this is a [`Trial`].

use netsplit_lab::Nanos;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::{Compare, Cursor, Duration, Scenario, View};
use netsplit_lab::teach::explanation::{Explanation, WhatIf};

use super::model::WhyMsg;
use crate::inspect::search::model::bare_run;
use crate::session::context::Context;
use crate::session::intent::overlay::Toast;
use crate::session::navigation::history::{restore_cursor, save_position, saved_link};
use crate::session::navigation::modes::set_story_mode;
use crate::session::navigation::open::{open_paused, open_playing, show_outcome};
use crate::session::navigation::request::{self, OpenRequest};
use crate::session::navigation::{autosave, design};
use crate::session::run::trial::Trial;
use crate::session::settings::difference::{Difference, with_value};
use crate::session::settings::params::{self, Section};
use crate::session::simulation::{ReplayTitle, Session};
use crate::ui::widgets::dom::{El, el};

/// A replay starts this long before the explanation's first step.
const LEAD_IN: Nanos = 200_000_000;
const NOTICE_MS: f64 = 8_000.0;

pub(super) fn start(cx: &mut Context, explanation: &Explanation, index: usize) {
    let Some(what_if) = explanation.what_if.get(index) else { return };
    let Some(mut run) = cx.run.session.as_ref().map(Session::document) else { return };
    let start = explanation.steps.first().map_or(0, |step| step.at_ns.saturating_sub(LEAD_IN));
    let cursor = Some(Cursor { time: Duration(start), events: 0 });
    let view = View { cursor, branch: run.view.branch.clone(), ..run.view.cleared() };
    let title = translate("explain-replay-title", &[("settings", what_if.label.clone())]);
    let is_work = autosave::run_kind(cx).is_some();
    let had_title =
        !run.title.is_empty() || cx.run.session.as_ref().is_some_and(|it| it.replay_title.is_some());
    if !is_work {
        // The run's title and its story describe the failure, so they go. Undo brings them back.
        run = Scenario { title: String::new(), branches: run.branches.clone(), ..bare_run(run) };
    }
    let run = Scenario { view, ending: None, ..run };
    let (original, mut changes) = match cx.run.history.trial() {
        Some(trial) => (trial.original.clone(), changes_of(trial)),
        None => (saved_link(cx), Vec::new()),
    };
    if !what_if.applied_to(&run).is_some_and(|fixed| open_playing(cx, fixed)) {
        return;
    }
    if let Some(session) = cx.run.session.as_mut() {
        session.previous_settings = Some(previous_settings(&run, what_if));
        session.replay_title = (had_title && !is_work)
            .then(|| ReplayTitle { text: title.clone(), system: session.scenario.system.clone() });
    }
    set_story_mode(cx, false);
    if cx.run.screen_layout.reopens_at_end {
        show_outcome(cx);
    }
    if is_work && autosave::can_save(cx) {
        changes.retain(|earlier| earlier.params.keys().any(|id| !what_if.params.contains_key(id)));
        changes.push(what_if.clone());
        let label = changes.iter().map(|change| change.label.as_str()).collect::<Vec<_>>().join(", ");
        cx.run.history.set_trial(Trial { original, label, changes: serde_json::json!(changes) });
        save_position(cx);
    } else {
        cx.show_toast(Toast::undoable(title, NOTICE_MS));
    }
    cx.focus.pending_selector = Some(".play");
}

fn changes_of(trial: &Trial) -> Vec<WhatIf> {
    serde_json::from_value(trial.changes.clone()).unwrap_or_default()
}

/// Builds a comparison in which run B has the values that `what_if` replaces in `run`.
fn previous_settings(run: &Scenario, what_if: &WhatIf) -> Compare {
    let changes_algorithm =
        what_if.applied_to(run).is_some_and(|it| it.system.algorithm != run.system.algorithm);
    let mut compare =
        Compare { algorithm: changes_algorithm.then(|| run.system.algorithm.clone()), ..Compare::default() };
    for decl in params::system_params(catalog(), run).iter().filter(|it| what_if.params.contains_key(&it.id))
    {
        let value = params::get(run, Section::System, decl);
        compare.params.extend(with_value(run, &Difference::Param(decl.id.clone()), &value).params);
    }
    compare
}

pub(super) fn keep(cx: &mut Context) {
    let Some(trial) = cx.run.history.trial().cloned() else { return };
    cx.run.history.end_trials();
    save_position(cx);
    if design::is_suspended(cx) {
        // The run comes from a review or a search, so the settings belong in the design behind it.
        design::return_to_design(cx);
        autosave::follow_run(cx);
        let design = cx.run.session.as_ref().map(Session::document_without_cursor);
        let fixed = changes_of(&trial).iter().fold(design, |design, change| change.applied_to(&design?));
        if !fixed.is_some_and(|fixed| {
            open_paused(
                cx,
                Scenario {
                    view: View { branch: fixed.view.branch.clone(), ..fixed.view.cleared() },
                    ..fixed
                },
            )
        }) {
            return cx.show_toast(Toast::notice(translate("refused", &[]), NOTICE_MS));
        }
    } else if let Some(replay) = cx.run.history.current().cloned() {
        autosave::save_edit(cx, &replay, &replay);
    }
    cx.show_toast(Toast::undoable(translate("work-trial-kept", &[]), NOTICE_MS));
    cx.focus.pending_selector = Some(".play");
}

pub(super) fn discard(cx: &mut Context) {
    let original = cx.run.history.trial().map(|trial| request::from_link(&trial.original));
    let Some(OpenRequest::Scenario(original)) = original else { return };
    let cursor = cx.run.session.as_ref().map(Session::now);
    open_paused(cx, *original);
    restore_cursor(cx, cursor);
    cx.focus.pending_selector = Some(".play");
}

/// Says that the open run is a trial, if it is one, and offers to keep or discard it.
pub(crate) fn trial_notice(cx: &Context) -> Option<El> {
    let label = cx.run.history.trial()?.label.clone();
    let text = el("p")
        .announced()
        .child(el("b").child(translate("work-trial", &[("settings", label)])))
        .child(" ")
        .child(raw_message("work-trial-hint"));
    let button = |class, label_id, msg: WhyMsg| {
        el("button").class(class).emit_on_click(&cx.dispatch, msg).child(raw_message(label_id))
    };
    let keep = button("btn solid sm", "work-trial-keep", WhyMsg::KeepTrial);
    let discard = button("btn line sm", "work-trial-discard", WhyMsg::DiscardTrial);
    Some(el("div").class("notice trial").child(text).child(keep).child(discard))
}
