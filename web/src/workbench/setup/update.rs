//! Restarts the run with a changed setup.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::branches::compared_scenario;
use netsplit_lab::run::script::ScriptFormat;
use netsplit_lab::scenario::{Compare, Scenario};
use netsplit_lab::workbench_scenario;
use netsplit_on_demand::{on_demand, part};
use serde_json::Value;

use crate::session::context::Context;
use crate::session::intent::overlay::Toast;
use crate::session::intent::selection::Selection;
use crate::session::intent::setup::SetupMsg;
use crate::session::navigation::history::{SEEK_BUDGET_MS, clear_run_url, save_run_to_history};
use crate::session::navigation::open::{
    install_session, open_playing, open_scenario, show_open_error, show_outcome,
};
use crate::session::run::model::{Run, error_toast};
use crate::session::settings::difference::{Difference, comparable_params, with_value};
use crate::session::settings::params::{self, Section};
use crate::session::simulation::Session;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;

pub fn update_setup(cx: &mut Context, msg: SetupMsg) {
    match msg {
        SetupMsg::ChooseAlgorithm { pattern, algorithm } if cx.ui.lesson.is_none() => {
            switch_algorithm(cx, &pattern, &algorithm);
        }
        SetupMsg::RandomizeSeed => {
            let two_to_the_32 = 4_294_967_296.0;
            let bits = (js_sys::Math::random() * two_to_the_32) as u32;
            apply_setup_change(cx, &SetupMsg::from_random_bits(bits));
        }
        SetupMsg::DoubleDuration => extend_run(cx),
        SetupMsg::SetTitle(title) => rename_run(cx, &title),
        // This includes `ChooseAlgorithm` during a lesson, which swaps the algorithm in place.
        _ => apply_setup_change(cx, &msg),
    }
}

/// Reopens the run with twice the duration and seeks back to the cursor. The events so far stay the same.
fn extend_run(cx: &mut Context) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let now = session.now();
    match session.reopen_with(&mut |scenario| SetupMsg::DoubleDuration.apply(&cx.run.catalog, scenario)) {
        Ok(next) => {
            install_session(cx, next, PlayState::Playing);
            if let Some(session) = cx.run.session.as_mut() {
                session.seek_eagerly(now, SEEK_BUDGET_MS, browser::now_ms);
            }
        }
        Err(problems) => cx.show_toast(error_toast(&problems)),
    }
}

/// Applies a change and restarts the run from the beginning.
fn apply_setup_change(cx: &mut Context, msg: &SetupMsg) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let now = session.now();
    // A paused lesson may be waiting for a prediction.
    let plays = cx.ui.lesson.is_none() || session.playback.playing || session.finished();
    let selection = cx.ui.selection.to_link_name(&cx.run.frame);
    let old_seed = cx.run.scenario.seed.clone();
    let mut removed_statements = false;
    let reopened = session.reopen_with(&mut |scenario| {
        msg.apply(&cx.run.catalog, scenario);
        removed_statements = cx.run.screen_layout.accepts_statements
            && on_demand!(
                part::CONSOLE,
                ScriptFormat::of(scenario).is_some_and(|it| it.remove_orphans(scenario))
            );
    });
    match reopened {
        Ok(mut next) => {
            let previous = previous_setting(&cx.run, msg).filter(|_| !cx.run.is_comparing());
            next.previous_settings =
                previous.map(|(setting, value)| with_value(&next.scenario, &setting, &value));
            if cx.ui.options.speed.is_none() {
                next.leave_slow_motion();
            }
            // The inspector keeps showing its node, and with it the console.
            let selection = selection.map(|name| Selection::from_link_name(&name, &next.frame()));
            install_session(cx, next, PlayState::playing_if(plays));
            cx.ui.selection = selection.unwrap_or_default();
            if cx.run.screen_layout.reopens_at_end {
                show_outcome(cx);
            } else if now > 0 {
                let text_id =
                    if old_seed == cx.run.scenario.seed { "anew-same-seed" } else { "anew-other-seed" };
                cx.show_toast(Toast::undoable(translate(text_id, &[]), 8000.0));
            }
            if removed_statements {
                cx.show_toast(Toast::undoable(translate("script-session-removed", &[]), 8000.0));
            }
        }
        Err(problems) => {
            // A new allocation makes the setup panel render again, which restores the valid values.
            cx.run.scenario = Scenario::clone(&cx.run.scenario).into();
            cx.show_toast(error_toast(&problems));
        }
    }
}

/// Returns the setting that `msg` is about to change with its current value, if a comparison can vary it.
fn previous_setting(run: &Run, msg: &SetupMsg) -> Option<(Difference, Value)> {
    let algorithm = params::algorithm_of(&run.catalog, &run.scenario)?;
    match msg {
        SetupMsg::SetNodeCount(_) => Some((Difference::Nodes, algorithm.node_count(&run.scenario).into())),
        SetupMsg::SetParam { section: Section::System, id, .. } => {
            let decl = comparable_params(&algorithm.params).find(|decl| decl.id == *id)?;
            Some((Difference::Param(id.clone()), params::get(&run.scenario, Section::System, decl)))
        }
        _ => None,
    }
}

/// Reopens the run at the same moment under another title.
fn rename_run(cx: &mut Context, title: &str) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let play_state = PlayState::playing_if(session.playback.playing);
    let renamed = Scenario { title: title.trim().to_owned(), ..session.document() };
    if !open_scenario(cx, renamed, play_state) {
        show_open_error(cx);
    }
}

/// Opens a run with another algorithm, or the same one with its defaults. If the settings carried over are invalid for it, keeps only the
/// seed.
fn switch_algorithm(cx: &mut Context, pattern: &str, algorithm: &str) {
    let defaults = workbench_scenario(pattern, algorithm);
    let current = cx
        .run
        .session
        .as_ref()
        .map_or_else(|| Scenario::clone(&cx.run.scenario), Session::current_branch_document);
    // In a comparison of algorithms, run A changes as run B would: it keeps the machines, the traffic and the faults.
    let comparison = current.compare.clone().filter(|it| it.algorithm.is_some() && cx.run.is_comparing());
    let change = Compare { algorithm: Some(algorithm.to_owned()), ..Compare::default() };
    let carried = comparison.filter(|_| current.system.algorithm != algorithm).and_then(|comparison| {
        let mut next =
            compared_scenario(&Scenario { compare: Some(change), ..current.clone() }).ok()?.without_story();
        (next.compare, next.view) = (Some(comparison), next.view.cleared());
        next.view.compare = true;
        Some(next)
    });
    let next =
        carried.unwrap_or_else(|| params::switch_algorithm(&current, pattern, algorithm, defaults.clone()));
    // An empty pattern never matches the current one, so only the seed is carried over.
    let seed_only = params::switch_algorithm(&current, "", "", defaults);
    let had_faults = cx.run.session.is_some() && !current.faults.is_empty();
    if open_playing(cx, next) || open_playing(cx, seed_only) {
        // The address may be that of an exercise, which survives an edit.
        clear_run_url();
        save_run_to_history(cx);
        if current.system.algorithm == algorithm {
            cx.show_toast(Toast::undoable(translate("settings-were-reset", &[]), 8000.0));
        } else if had_faults {
            cx.show_toast(Toast::undoable(translate("anew-algorithm", &[]), 8000.0));
        }
    } else {
        show_open_error(cx);
    }
}
