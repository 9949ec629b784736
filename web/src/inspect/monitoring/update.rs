//! Handles the dashboard's messages, and keeps it in step with the run.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::monitoring::{dashboard, remove_monitoring, suggested_monitoring};
use netsplit_lab::scenario::monitoring::{self, Monitoring};
use netsplit_lab::scenario::{Duration, Problems, limits};

use super::entry::{DASHBOARD_DIALOG, DASHBOARD_TAB, DashboardMsg, Slot};
use super::examples::{adapt_to_tiers, matching_truth, remove_request_queries};
use super::model::{DashboardScreen, DashboardState};
use super::placement::{Layout, Surroundings};
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{DRAWER_BESIDE_MAP_QUERY, Drawer, Toast};
use crate::session::navigation::dialog::set_dialog;
use crate::session::navigation::edit::on_run_changed;
use crate::session::navigation::history::SEEK_BUDGET_MS;
use crate::session::navigation::modes::set_story_mode;
use crate::session::navigation::open::install_session;
use crate::session::run::model::error_toast;
use crate::session::simulation::playback::PlayState;
use crate::ui::browser;
use crate::workbench::screen::Stages;
use crate::workbench::stage::draw::stage_layout_size;

/// During playback, the dashboard waits this many times as long as its last update took.
const REST_FACTOR: f64 = 20.0;

pub fn update(screen: &mut DashboardScreen, cx: &mut Context, msg: DashboardMsg) {
    let Some(state) = screen.state.as_mut() else {
        if matches!(msg, DashboardMsg::AddPrometheus) {
            add_prometheus(cx);
        }
        return;
    };
    let previous_panel = state.panel.clone();
    match msg {
        DashboardMsg::AddPrometheus => {}
        DashboardMsg::RemovePrometheus | DashboardMsg::ApplySettings => {
            return apply_settings(screen, cx, matches!(msg, DashboardMsg::ApplySettings));
        }
        DashboardMsg::OpenDialog => return set_dialog(cx, Some(DASHBOARD_DIALOG)),
        DashboardMsg::ToggleFolded => state.prefers_folded = Some(!state.placement.is_folded),
        DashboardMsg::EditQuery(text) => state.draft = text,
        // A link with a longer query would not open.
        DashboardMsg::RunQuery if state.draft.chars().count() > limits::TEXT_CHARS => {
            let text = translate("dashboard-too-long", &[("limit", limits::TEXT_CHARS.to_string())]);
            return cx.show_toast(Toast::notice(text, 8000.0));
        }
        DashboardMsg::RunQuery => state.commit_draft(),
        DashboardMsg::ChooseExample(query) => {
            matching_truth(&query).clone_into(&mut state.panel.truth);
            state.draft = query;
            state.commit_draft();
        }
        DashboardMsg::SetStep(step) => state.panel.step = step.map(Duration),
        DashboardMsg::SetTruth(truth) => state.panel.truth = truth,
        DashboardMsg::EditSetting(field, text) => state.form.edit(field, text),
        DashboardMsg::AddRule => {
            state.form.add_rule();
            cx.focus.pending_selector = Some(".alert-rule:last-of-type input");
        }
        DashboardMsg::RemoveRule(row) => state.form.remove_rule(row),
    }
    if state.panel != previous_panel {
        state.is_stale = true;
        // A lesson's run has to stay as its step defines it.
        if cx.ui.lesson.is_none()
            && let Some(session) = &mut cx.run.session
        {
            session.edited_panel = Some(state.panel.clone());
            on_run_changed(cx);
        }
    }
}

fn add_prometheus(cx: &mut Context) {
    let Some(session) = &cx.run.session else { return };
    let mut config = suggested_monitoring(session.experiment());
    config.panel.query = adapt_to_tiers(&config.panel.query, &cx.run.scenario);
    if !cx.run.has_clients() {
        remove_request_queries(&mut config);
    }
    if let Err(problems) = rerun(cx, Some(&config), "dashboard-added") {
        return cx.show_toast(error_toast(&problems));
    }
    if cx.ui.mode == Mode::Story {
        set_story_mode(cx, false);
    }
    if cx.ui.mode == Mode::Workbench {
        cx.ui.open_tab(DASHBOARD_TAB);
    }
}

/// Runs the scenario again with the form's settings, or without Prometheus. On failure, the form says why.
fn apply_settings(screen: &mut DashboardScreen, cx: &mut Context, keeps_prometheus: bool) {
    let Some(state) = screen.state.as_mut() else { return };
    let mut config = state.config.clone();
    config.panel = state.panel.clone();
    // If the form is rejected, focusing its invalid field also scrolls that into view.
    cx.focus.pending_selector = Some(".dashboard-settings [aria-invalid=true]");
    let result = match state.form.parse(config) {
        _ if !keeps_prometheus => rerun(cx, None, "dashboard-removed"),
        Ok(config) => rerun(cx, Some(&config), "dashboard-applied"),
        Err(error) => {
            state.form.error = Some(error);
            return;
        }
    };
    if let (Err(problems), Some(state)) = (result, screen.state.as_mut()) {
        state.form.reject(&problems);
    }
}

/// Opens the run with other monitoring settings, and returns to the cursor's time.
fn rerun(cx: &mut Context, config: Option<&Monitoring>, toast_id: &str) -> Result<(), Problems> {
    let Some(session) = cx.run.session.as_ref() else { return Ok(()) };
    let now = session.seek_target.unwrap_or(session.now());
    let play_state = PlayState::playing_if(session.playback.playing || cx.ui.resume_after_dialog);
    let next = session.reopen_with(&mut |scenario| match config {
        Some(config) => scenario.monitoring = Some(config.clone().into()),
        None => remove_monitoring(scenario),
    })?;
    set_dialog(cx, None);
    install_session(cx, next, play_state);
    if let Some(session) = cx.run.session.as_mut() {
        session.seek_eagerly(now, SEEK_BUDGET_MS, browser::now_ms);
    }
    cx.show_toast(Toast::undoable(translate(toast_id, &[]), 8000.0));
    Ok(())
}

pub fn refresh(screen: &mut DashboardScreen, stages: &Stages<'_>, cx: &mut Context) {
    let previous = screen.state.take();
    let Some(session) = cx.run.session.as_ref() else { return };
    let Some(source) = dashboard(session.experiment()) else {
        if cx.ui.dialog == Some(DASHBOARD_DIALOG) {
            set_dialog(cx, None);
        }
        return;
    };
    let is_new_run = previous.as_ref().is_none_or(|state| state.is_new_run);
    let mut state = previous.unwrap_or_default();
    if is_new_run {
        state.adopt(source.config());
    }
    let start_ms = browser::now_ms();
    let is_moving = (session.playback.playing && !session.is_resting()) || session.seek_target.is_some();
    let cursor = (session.now(), session.event_count());
    if state.is_stale || (cursor != state.cursor && (!is_moving || start_ms >= state.next_query_ms)) {
        state.cursor = cursor;
        state.follow(&source, session.now(), session.duration());
        state.next_query_ms = start_ms + (browser::now_ms() - start_ms) * REST_FACTOR;
    }
    let placement = surroundings(stages, cx, &state, session.finished()).place();
    cx.ui.needs_redraw |= placement != state.placement;
    // A monitored run opens with its dashboard, unless that would cover the map.
    let has_moved_to_tab = placement.slot == Slot::Side && state.placement.slot != Slot::Side;
    let has_room = cx.ui.drawer == Drawer::Closed && !cx.ui.shows_diagram() && !cx.run.is_comparing();
    if has_moved_to_tab && has_room && browser::media_matches(DRAWER_BESIDE_MAP_QUERY) {
        cx.ui.open_tab(DASHBOARD_TAB);
    }
    state.placement = placement;
    screen.state = Some(state);
}

fn surroundings(
    stages: &Stages<'_>,
    cx: &Context,
    state: &DashboardState,
    is_finished: bool,
) -> Surroundings {
    let (run, ui) = (&cx.run, &cx.ui);
    let has_own_map = run.screen_layout.replaces_map;
    let board = stages.stage.renderer.snapshot().scene.board.as_ref().filter(|_| !has_own_map);
    let (stage, pixel_ratio) =
        stage_layout_size(stages.stage, stages.surfaces, cx, stages.surfaces.stage_size);
    let is_narrated = ui.narrates(run);
    let has_end_card = is_narrated && is_finished;
    Surroundings {
        layout: match ui.mode {
            _ if ui.lesson.is_some() => Layout::Lesson,
            Mode::Workbench if !ui.presenting && !ui.fullscreen => Layout::Workbench,
            _ => Layout::FullWidth,
        },
        window: browser::viewport_size(),
        stage,
        scale: pixel_ratio / stages.surfaces.pixel_ratio,
        can_split_stage: !has_own_map && !run.is_comparing() && !has_end_card && ui.sheet.is_none(),
        has_board: board.is_some() && (is_narrated || !stages.stage.board.is_folded),
        has_graph: run.scenario.system.algorithm == monitoring::SYSTEM && !run.is_comparing(),
        is_narrated,
        is_edited: state.panel != state.config.panel,
        prefers_folded: state.prefers_folded,
    }
}
