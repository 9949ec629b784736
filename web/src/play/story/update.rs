//! Switches between story mode, the workbench and a story's replay, and gives the lookahead its share of each
//! frame.
//!
//! The *workbench* is the full interface with all panels. The *lookahead* is a hidden copy of the run that
//! finds the story's moments and plans the playback speed.

use netsplit_lab::scenario::Scenario;

use super::model::StoryMsg;
use crate::session::context::Context;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Tab, Toast};
use crate::session::intent::selection::Selection;
use crate::session::navigation::history::{begin_run, push_history_entry};
use crate::session::navigation::modes::set_story_mode;
use crate::session::navigation::open::{open_playing, show_open_error};
use crate::session::simulation::Session;
use crate::session::simulation::lookahead::Lookahead;
use crate::ui::browser;
use crate::workbench::stage::render::is_crowded;

/// The lookahead's time budget per frame during playback and while paused (ms).
const PLAYING_BUDGET_MS: f64 = 3.0;
const PAUSED_BUDGET_MS: f64 = 8.0;
/// How long a tutorial's last caption stays on screen after the workbench has opened (ms).
const TURN_NOTICE_MS: f64 = 10_000.0;

/// Handles a choice on the end card.
pub fn update_story(cx: &mut Context, msg: StoryMsg) {
    let Some(session) = cx.run.session.as_mut() else { return };
    if msg == StoryMsg::TryIt {
        session.rewind_before_faults();
        return set_story_mode(cx, false);
    }
    let Some(scenario) = msg.scenario(session) else { return };
    let mut previous = Scenario::clone(&session.scenario);
    previous.view.clear_cursor();
    // An embed's history belongs to its host page.
    if cx.ui.mode != Mode::Embed {
        push_history_entry(cx);
        begin_run(cx);
    }
    if !open_playing(cx, scenario) {
        return show_open_error(cx);
    }
    if msg == StoryMsg::ReplayWithFix
        && let Some(session) = &mut cx.run.session
    {
        session.original_story = Some(Box::new(previous));
    }
}

/// Gives the user the console when a tutorial reaches its last moment. Returns whether it did.
pub fn offer_turn(cx: &mut Context) -> bool {
    // Dragging the playhead across the moment does not count.
    if cx.run.timeline_frozen {
        return false;
    }
    let is_users_turn = cx.run.session.as_mut().is_some_and(Session::take_turn);
    if !is_users_turn {
        return false;
    }
    if cx.ui.presenting || !cx.ui.options.editable {
        return true;
    }
    if cx.ui.mode == Mode::Embed {
        cx.ui.options.panel.get_or_insert(Tab::Inspector);
    } else {
        set_story_mode(cx, false);
        // The workbench shows no captions.
        let caption = cx.run.scenario.moments.last().map(|moment| moment.text.clone());
        cx.show_toast(Toast::notice(caption.unwrap_or_default(), TURN_NOTICE_MS));
        cx.focus.pending_selector = Some("#console");
    }
    if let Some(server) = cx.run.frame.nodes.iter().find(|node| !node.client && node.is_present()) {
        cx.ui.inspect(Selection::Node(server.id));
    }
    true
}

/// Advances the lookahead for one frame, and returns whether its plan changed. `budget_factor` is the
/// frame's length relative to a normal frame. It scales the time budget while the run is paused.
pub fn advance_lookahead(cx: &mut Context, budget_factor: f64) -> bool {
    let Some(session) = cx.run.session.as_mut().filter(|session| session.needs_lookahead()) else {
        return false;
    };
    // A very large cluster leaves no time in a frame, so skip the lookahead unless a story depends on it.
    if is_crowded(&cx.run.frame) && session.scenario.moments.is_empty() {
        return false;
    }
    // At a manual speed, the workbench needs only the moments. Simulating further would waste memory.
    let needs_pace = session.playback.auto_speed || session.narration.is_visible;
    if !needs_pace && session.lookahead.as_ref().is_some_and(Lookahead::all_moments_resolved) {
        return false;
    }
    let budget_ms =
        if session.playback.playing { PLAYING_BUDGET_MS } else { PAUSED_BUDGET_MS * budget_factor };
    let has_new_plan = session.advance_lookahead(budget_ms, browser::now_ms);
    // The plan is the axis of the story's timeline, so the playhead moves with it.
    cx.ui.needs_redraw |= has_new_plan && session.narration.is_visible;
    has_new_plan
}
