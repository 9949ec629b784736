//! The playback controls: play, step, the clock, undo and the speed slider.
//!
//! Message ids that start with `transport-` label these controls. The CSS class `opt` marks optional
//! controls, which narrow layouts hide.

use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::scenario::json::parse_number;
use yew::prelude::*;

use super::model::{Direction, Playback, PlaybackMsg};
use crate::branches::view::fork_button;
use crate::breakpoints::model::BreakpointMsg;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::run::speed::{self, SLIDER_STEPS};
use crate::run::undo::HistoryStep;
use crate::setup::model::SetupMsg;
use crate::shell::mode::Mode;
use crate::shell::model::ShellMsg;
use crate::story::view::{moment_stepper, pace_label, pace_toggle};
use crate::surfaces::Refs;
use crate::util::format;
use crate::widgets::controls::{dropdown, input_value, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::{self, icon};

/// Builds the row of controls.
///
/// The welcome screen shows only the play button and the clock. The other controls leave empty slots, so that
/// these two keep their DOM nodes when the workbench opens.
pub fn playback_controls(run: &Run, mode: Mode, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let welcome = mode == Mode::Welcome;
    let playing = session.playback.playing;
    let state = raw_message(state_message_id(run, session));
    let (label, play_icon) = if playing {
        let bars = el("path").attr("d", "M7.500 6h3v12h-3zM13.500 6h3v12h-3z");
        ("transport-pause", icons::decorative_svg("0 0 24 24", "i i20".to_owned()).child(bars))
    } else {
        ("transport-play", icon("i-play", "i20"))
    };
    let seek_button = |class, label, title, msg: PlaybackMsg, icon_id| {
        (!welcome).then(|| button(class, label, title).emit_on_click(dispatch, msg).child(icon(icon_id, "")))
    };
    el("div")
        .class("ctrl")
        .child(seek_button(
            "btn sq opt",
            "transport-start",
            "transport-start",
            PlaybackMsg::Seek(0),
            "i-restart",
        ))
        .child(seek_button(
            "btn sq",
            "transport-back",
            "transport-back-key",
            PlaybackMsg::StepEvent(Direction::Backward),
            "i-stepb",
        ))
        .child(
            button("play", label, "transport-play-key")
                .emit_on_click(dispatch, PlaybackMsg::TogglePlay)
                .child(play_icon),
        )
        .child(seek_button(
            "btn sq",
            "transport-on",
            "transport-on-key",
            PlaybackMsg::StepEvent(Direction::Forward),
            "i-stepf",
        ))
        .child(
            el("span")
                .class("clock")
                .child(el("canvas").node_ref(&refs.clock).attr("aria-hidden", true))
                .child(el("span").class("sr").child(format::clock(session.now())))
                .child(el("small").child(state)),
        )
        .child((!welcome).then(|| workbench_controls(run, session, dispatch)))
}

/// Returns the id of the message under the clock, which says why playback is or is not moving.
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
fn button(class: &'static str, label: &'static str, title: &'static str) -> El {
    el("button").class(class).attr("aria-label", raw_message(label)).attr("title", raw_message(title))
}

/// Builds the controls to the right of the clock.
fn workbench_controls(run: &Run, session: &Session, dispatch: &Callback<Msg>) -> El {
    let has_lookahead = session.lookahead.is_some();
    fragment()
        .child(has_lookahead.then(|| pace_label(run)))
        .child(session.can_extend().then(|| {
            let label = translate("run-longer", &[("time", format::duration(session.duration()))]);
            el("button")
                .class("btn line longer")
                .emit_on_click(dispatch, SetupMsg::DoubleDuration)
                .child(icon("i-plus", "i16"))
                .child(label)
        }))
        .child(el("span").class("grow"))
        .child(landmark_stepper(run, dispatch))
        .child(has_lookahead.then(|| moment_stepper(run, dispatch)).flatten())
        .child(
            button("btn sq opt", "breaks-title", "breaks-title-key")
                .emit_on_click(dispatch, BreakpointMsg::OpenForm)
                .child(icon("i-break", "")),
        )
        .child(el("span").class("sep opt"))
        .child(fork_button(dispatch))
        .child(el("span").class("sep opt"))
        .child(history_button(run, dispatch, HistoryStep::Undo, "btn sq opt"))
        .child(history_button(run, dispatch, HistoryStep::Redo, "btn sq opt"))
        .child(el("span").class("sep opt"))
        .child(
            el("span").class("muted opt").child(translate_count("transport-events", session.event_count())),
        )
        .child(el("span").class("sep opt"))
        .child(has_lookahead.then(|| pace_toggle(run, dispatch)))
        .child(speed_control(&session.playback, dispatch))
}

/// Builds the undo or redo button. Its label describes the change that it would revert or apply.
pub fn history_button(run: &Run, dispatch: &Callback<Msg>, step: HistoryStep, class: &'static str) -> El {
    let (verb, shortcut, icon_id, msg) = match step {
        HistoryStep::Undo => {
            (raw_message("button-undo"), raw_message("key-undo"), "i-undo", Msg::from(ShellMsg::Undo))
        }
        HistoryStep::Redo => {
            (raw_message("button-redo"), raw_message("key-redo"), "i-redo", Msg::from(ShellMsg::Redo))
        }
    };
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
fn landmark_stepper(run: &Run, dispatch: &Callback<Msg>) -> El {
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
        .class("jump opt")
        .child(jump_button(Direction::Backward, "i-left", "transport-previous"))
        .child(el("span").child(counter))
        .child(jump_button(Direction::Forward, "i-right", "transport-next"))
}

/// Builds the speed slider, and the dropdown that replaces it in narrow layouts.
fn speed_control(playback: &Playback, dispatch: &Callback<Msg>) -> El {
    let Playback { speed, auto_speed, scale, .. } = *playback;
    let position = speed::to_slider(speed / scale);
    let on_input = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: InputEvent| {
            // Position 600 is real time.
            let position = parse_number(&input_value(&event)).unwrap_or(600.0);
            dispatch.emit(PlaybackMsg::SetSpeed(speed::from_slider(position) * scale).into());
        })
    };
    let text = format::relative_speed(speed);
    let slider = el("input")
        .attr("type", "range")
        .attr("min", "0")
        .attr("max", SLIDER_STEPS.to_string())
        .attr("step", "1")
        .value(format!("{position:.0}"))
        .attr("data-css", format!("--v:{:.1}%", position / SLIDER_STEPS * 100.0))
        .attr("aria-label", raw_message("transport-speed"))
        .attr("aria-valuetext", &text)
        .on_input(on_input);
    let tick = |(index, label): (usize, &'static str)| {
        // One tick per decade, inset by 7 px on each side of the 176 px ruler.
        let x = 7.0 + 162.0 * index as f64 / 5.0;
        el("text")
            .class("ax")
            .attr("x", format!("{x:.1}"))
            .attr("y", "14")
            .attr("text-anchor", "middle")
            .child(label)
    };
    let ticks = if scale > 1.0 {
        ["1", "10", "100", "1k", "10k", "100k"]
    } else {
        [".001", ".01", ".1", "1", "10", "100"]
    };
    let ticks = ticks.into_iter().enumerate();
    let ruler = el("svg").attr("viewBox", "0 0 176 20").attr("aria-hidden", true).children(ticks.map(tick));
    let select = el("select")
        .class("select sm")
        .attr("aria-label", raw_message("transport-speed"))
        .emit_on_change(dispatch, |text| {
            parse_number(&text).map_or(PlaybackMsg::SetAutoSpeed(true), PlaybackMsg::SetSpeed)
        })
        .child(option("auto".to_owned(), translate("pace-runs", &[]), auto_speed))
        .children(speed::round_speeds().map(|round| round * scale).map(|round| {
            let selected = !auto_speed && (round - speed).abs() < round * 0.01;
            option(round.to_string(), format::speed(round), selected)
        }));
    el("div")
        .class("speed")
        .child(el("span").child(raw_message("transport-speed")))
        .child(el("div").class("track").child(slider).child(ruler))
        .child(el("b").class("opt").child(text))
        .child(dropdown("pick chooser", select))
}
