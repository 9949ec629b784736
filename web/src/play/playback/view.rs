//! The playback controls: one line with the timeline in it, or a row of buttons above the expanded timeline.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use yew::prelude::*;

use super::speed_menu::speed_button;
use crate::play::story::view::{moment_stepper, pace_label};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::playback::PlaybackMsg;
use crate::session::intent::setup::SetupMsg;
use crate::session::intent::ui::UiMsg;
use crate::session::run::breakpoints::BreakpointMsg;
use crate::session::run::model::Run;
use crate::session::run::undo::HistoryStep;
use crate::session::simulation::Session;
use crate::session::simulation::playback::Direction;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::{self, icon};
use crate::workbench::branches::model::BranchMsg;
use crate::workbench::stage::surfaces::Refs;

/// Renders the playback controls with `timeline`, which goes into their line or below it.
pub fn player(run: &Run, ui: &Ui, timeline: El, refs: &Refs, dispatch: &Callback<Intent>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let (is_expanded, is_story) =
        (ui.has_full_timeline(), ui.mode == Mode::Story && ui.has_story_timeline(run));
    let (inline, below) =
        if is_expanded || is_story { (None, Some(timeline)) } else { (Some(timeline), None) };
    let (label_id, play_icon) = if session.playback.playing {
        let bars = el("path").attr("d", "M7.500 6h3v12h-3zM13.500 6h3v12h-3z");
        ("transport-pause", icons::decorative_svg("0 0 24 24", "i i20".to_owned()).child(bars))
    } else {
        ("transport-play", icon("i-play", "i20"))
    };
    let play = icon_button("play", label_id, "transport-play-key")
        .emit_on_click(dispatch, PlaybackMsg::TogglePlay)
        .child(play_icon);
    let clock = el("span")
        .class("clock")
        .child(el("canvas").node_ref(&refs.clock).attr("aria-hidden", true))
        .child(el("span").class("sr").child(format::clock(session.now())))
        .child(el("small").class("sr").child(raw_message(state_message_id(run, session))));
    let can_extend =
        session.can_extend() && !run.is_recording() && ui.mode == Mode::Workbench && ui.lesson.is_none();
    let extend = can_extend.then(|| {
        el("button")
            .class("btn line longer")
            .emit_on_click(dispatch, SetupMsg::DoubleDuration)
            .child(translate("run-longer", &[("time", format::duration(session.duration()))]))
    });
    let restart = (ui.mode == Mode::Embed && !ui.narrates(run)).then(|| {
        let button = icon_button("btn sq", "transport-start", "transport-start");
        button.emit_on_click(dispatch, PlaybackMsg::Seek(0)).child(icon("i-restart", ""))
    });
    let toggle = (ui.mode == Mode::Workbench).then(|| {
        el("button")
            .class("btn timeline-toggle")
            .attr("aria-expanded", is_expanded)
            .emit_on_click(dispatch, UiMsg::ToggleTimeline)
            .child(raw_message("timeline-name"))
            .child(icon(if is_expanded { "i-down" } else { "i-up" }, "i14"))
    });
    let controls = el("div")
        .class("ctrl")
        .child(play)
        .child(clock)
        .child(inline)
        .child(is_expanded.then(|| timeline_tools(run, ui, session, dispatch)))
        .child(is_story.then(|| pace_label(run)))
        .child(ui.has_story_timeline(run).then(|| moment_stepper(run, dispatch)).flatten())
        .child(extend)
        .child(speed_button(&session.playback, ui, dispatch))
        .child(restart)
        .child(toggle);
    fragment().child(controls).child(below)
}

/// Returns the id of the message that tells screen readers why playback is or is not moving.
fn state_message_id(run: &Run, session: &Session) -> &'static str {
    let now = session.now();
    if session.seek_target.is_some() {
        "state-simulating"
    } else if session.playback.playing {
        "state-playing"
    } else if run.breakpoints.hit.is_some_and(|hit| hit.time == now) {
        "state-breakpoint"
    } else if session.is_at_crash() {
        "editor-paused-on-error"
    } else if session.finished() {
        "state-end"
    } else if now == 0 {
        "state-start"
    } else if run
        .panels
        .violations
        .iter()
        .chain(&run.panels.invariant_violations)
        .any(|mark| mark.time == now)
    {
        "state-violation"
    } else {
        "state-paused"
    }
}

/// Builds an icon button. `label` and `title` are message ids.
fn icon_button(class: &'static str, label: &'static str, title: &'static str) -> El {
    el("button").class(class).attr("aria-label", raw_message(label)).attr("title", raw_message(title))
}

/// Renders the buttons that come with the expanded timeline.
fn timeline_tools(run: &Run, ui: &Ui, session: &Session, dispatch: &Callback<Intent>) -> El {
    let button = |icon_id, label_id, key: &'static str, msg: Intent| {
        el("button")
            .class("btn")
            .attr("aria-keyshortcuts", key)
            .emit_on_click(dispatch, msg)
            .child(icon(icon_id, ""))
            .child(raw_message(label_id))
    };
    let step = |direction| Intent::from(PlaybackMsg::StepEvent(direction));
    let history = |step| history_button(run, dispatch, step, "btn").child(history_step(step).1);
    let editing = (ui.options.editable && !run.is_recording()).then(|| {
        let fork =
            ui.lesson.is_none().then(|| button("i-fork", "timeline-branch", "F", BranchMsg::Fork.into()));
        fragment().children([HistoryStep::Undo, HistoryStep::Redo].map(history)).child(fork)
    });
    let event_count = translate_count("transport-events", session.event_count());
    el("div")
        .class("timeline-tools")
        .child(button("i-restart", "timeline-rewind", "Home", PlaybackMsg::Seek(0).into()))
        .child(button("i-stepb", "timeline-step-back", "ArrowLeft", step(Direction::Backward)))
        .child(button("i-stepf", "timeline-step-forward", "ArrowRight", step(Direction::Forward)))
        .child(landmark_stepper(run, dispatch))
        .child(el("span").class("grow"))
        .child(el("span").class("muted event-count").child(event_count))
        .child(editing)
        .child(
            ui.offers_details()
                .then(|| button("i-break", "breaks-title", "B", BreakpointMsg::OpenForm.into())),
        )
}

/// Returns the icon, the label and the message of Undo or Redo.
pub fn history_step(step: HistoryStep) -> (&'static str, &'static str, UiMsg) {
    match step {
        HistoryStep::Undo => ("i-undo", raw_message("button-undo"), UiMsg::Undo),
        HistoryStep::Redo => ("i-redo", raw_message("button-redo"), UiMsg::Redo),
    }
}

/// Builds the undo or redo button. Its label describes the change that it would revert or apply.
pub fn history_button(run: &Run, dispatch: &Callback<Intent>, step: HistoryStep, class: &'static str) -> El {
    let (icon_id, verb, msg) = history_step(step);
    let shortcut = raw_message(if step == HistoryStep::Undo { "key-undo" } else { "key-redo" });
    let change = run.step_label(step);
    let label = change.map_or_else(|| verb.to_owned(), |change| format!("{verb}: {change}"));
    el("button")
        .class(class)
        .attr("title", format!("{label}, {shortcut}"))
        .attr("aria-label", label)
        .bool_attr("disabled", !run.history.can_step(step))
        .emit_on_click(dispatch, msg)
        .child(icon(icon_id, ""))
}

/// Builds the previous and next landmark buttons, with a counter between them.
fn landmark_stepper(run: &Run, dispatch: &Callback<Intent>) -> El {
    let (passed, total) = (run.panels.landmarks_passed, run.panels.landmark_count);
    let counter = if passed == 0 {
        translate_count("transport-marks", total as u64)
    } else {
        let args = [("number", format::count(passed as u64)), ("all", format::count(total as u64))];
        translate("transport-mark", &args)
    };
    let jump_button = |direction: Direction, icon_id: &str, label: &'static str| {
        let button = el("button")
            .class("btn sq")
            .attr("aria-label", raw_message(label))
            .attr("title", raw_message(label));
        button.emit_on_click(dispatch, PlaybackMsg::JumpToLandmark(direction)).child(icon(icon_id, "i16"))
    };
    el("span")
        .class("jump")
        .child(jump_button(Direction::Backward, "i-left", "transport-previous"))
        .child(el("span").class("marker-count").child(counter))
        .child(jump_button(Direction::Forward, "i-right", "transport-next"))
}
