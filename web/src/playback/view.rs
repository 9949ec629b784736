//! Play, pause, single events, the time, the speed.

use netsplit_lab::scenario::json::number;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::model::{Playback, PlaybackMsg};
use super::speed::{self, SLIDER_STEPS};
use crate::app::msg::Msg;
use crate::app::surfaces::Refs;
use crate::branches::view::fork_button;
use crate::breakpoints::model::BreakpointMsg;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::run::undo::HistoryStep;
use crate::setup::model::SetupMsg;
use crate::shell::model::ShellMsg;
use crate::story::view::{moment_stepper, pace_label, pace_toggle};
use crate::util::format;
use crate::widgets::controls::{dropdown, input_value, option};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::{self, icon};

/// The row of controls. A `first` screen has play and the clock alone; they stay who they are when the workbench opens.
pub fn playback_controls(run: &Run, first: bool, refs: &Refs, dispatch: &Callback<Msg>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let playing = session.playback.playing;
    let state = plain(if session.seek_target.is_some() {
        "state-simulating"
    } else if playing {
        "state-playing"
    } else if run.breakpoints.hit.is_some_and(|hit| hit.time == session.now()) {
        "state-breakpoint"
    } else if session.finished() {
        "state-end"
    } else if session.now() == 0 {
        "state-start"
    } else if run.panels.violations.iter().chain(&run.panels.breaches).any(|mark| mark.time == session.now())
    {
        "state-violation"
    } else {
        "state-paused"
    });
    let (label, play_icon) = if playing {
        let bars = el("path").attr("d", "M7.500 6h3v12h-3zM13.500 6h3v12h-3z");
        ("transport-pause", icons::decorative_svg("0 0 24 24", "i i20".to_owned()).child(bars))
    } else {
        ("transport-play", icon("i-play", "i20"))
    };
    let goes = |class, label, title, msg: PlaybackMsg, id| {
        (!first).then(|| button(class, label, title).emit_on_click(dispatch, msg).child(icon(id, "")))
    };
    el("div")
        .class("ctrl")
        .child(goes("btn sq opt", "transport-start", "transport-start", PlaybackMsg::Seek(0), "i-restart"))
        .child(goes(
            "btn sq",
            "transport-back",
            "transport-back-key",
            PlaybackMsg::StepEvent { forward: false },
            "i-stepb",
        ))
        .child(
            button("play", label, "transport-play-key")
                .emit_on_click(dispatch, PlaybackMsg::TogglePlay)
                .child(play_icon),
        )
        .child(goes(
            "btn sq",
            "transport-on",
            "transport-on-key",
            PlaybackMsg::StepEvent { forward: true },
            "i-stepf",
        ))
        .child(
            el("span")
                .class("clock")
                .child(el("canvas").node_ref(&refs.clock).attr("aria-hidden", true))
                .child(el("span").class("sr").child(format::clock(session.now())))
                .child(el("small").child(state)),
        )
        .child((!first).then(|| others(run, session, dispatch)))
}

fn button(class: &'static str, label: &'static str, title: &'static str) -> El {
    el("button").class(class).attr("aria-label", plain(label)).attr("title", plain(title))
}

/// The controls after the clock.
fn others(run: &Run, session: &Session, dispatch: &Callback<Msg>) -> El {
    let guided = session.lookahead.is_some();
    fragment()
        .child(guided.then(|| pace_label(run)))
        .child(session.can_extend().then(|| {
            let length = say("run-longer", &[("time", format::duration(session.duration()))]);
            el("button")
                .class("btn line longer")
                .emit_on_click(dispatch, SetupMsg::DoubleDuration)
                .child(icon("i-plus", "i16"))
                .child(length)
        }))
        .child(el("span").class("grow"))
        .child(jump(run, dispatch))
        .child(guided.then(|| moment_stepper(run, dispatch)).flatten())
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
        .child(el("span").class("muted opt").child(counted("transport-events", session.event_count())))
        .child(el("span").class("sep opt"))
        .child(guided.then(|| pace_toggle(run, dispatch)))
        .child(speed(&session.playback, dispatch))
}

/// One step back, or forward again, named after what it undoes or does again.
pub fn history_button(run: &Run, dispatch: &Callback<Msg>, step: HistoryStep, class: &'static str) -> El {
    let (word, key, id, msg) = match step {
        HistoryStep::Undo => (plain("button-undo"), plain("key-undo"), "i-undo", Msg::from(ShellMsg::Undo)),
        HistoryStep::Redo => (plain("button-redo"), plain("key-redo"), "i-redo", Msg::from(ShellMsg::Redo)),
    };
    let what = run.step_label(step);
    let name = what.map_or_else(|| word.to_owned(), |what| format!("{word}: {what}"));
    el("button")
        .class(class)
        .attr("title", format!("{name}, {key}"))
        .attr("aria-label", name)
        .bool_attr("disabled", !run.history.can_step(step))
        .emit_on_click(dispatch, msg)
        .child(icon(id, ""))
}

/// From one thing worth seeing to the next.
fn jump(run: &Run, dispatch: &Callback<Msg>) -> El {
    let (at, all) = (run.panels.landmarks_passed, run.panels.landmark_count);
    let to = |forward: bool, id: &str, label: &'static str| {
        let button =
            el("button").class("btn sq").attr("aria-label", plain(label)).attr("title", plain(label));
        button.emit_on_click(dispatch, PlaybackMsg::JumpToLandmark { forward }).child(icon(id, "i16"))
    };
    el("span")
        .class("jump opt")
        .child(to(false, "i-left", "transport-previous"))
        .child(el("span").child(say(
            "transport-mark",
            &[("number", format::count(at as u64)), ("all", format::count(all as u64))],
        )))
        .child(to(true, "i-right", "transport-next"))
}

fn speed(playback: &Playback, dispatch: &Callback<Msg>) -> El {
    let (speed, own) = (playback.speed, playback.auto_speed);
    let place = speed::to_slider(speed);
    let oninput = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: InputEvent| {
            dispatch.emit(
                PlaybackMsg::SetSpeed(speed::from_slider(number(&input_value(&event)).unwrap_or(600.0)))
                    .into(),
            );
        })
    };
    let text = format::relative_speed(speed);
    let range = el("input")
        .attr("type", "range")
        .attr("min", "0")
        .attr("max", SLIDER_STEPS.to_string())
        .attr("step", "1")
        .value(format!("{place:.0}"))
        .attr("data-css", format!("--v:{:.1}%", place / SLIDER_STEPS * 100.0))
        .attr("aria-label", plain("transport-speed"))
        .attr("aria-valuetext", &text)
        .on_input(oninput);
    let mark = |(at, label): (usize, &'static str)| {
        let x = 7.0 + 162.0 * at as f64 / 5.0;
        el("text")
            .class("ax")
            .attr("x", format!("{x:.1}"))
            .attr("y", "14")
            .attr("text-anchor", "middle")
            .child(label)
    };
    let marks = [".001", ".01", ".1", "1", "10", "100"].into_iter().enumerate();
    let ruler = el("svg").attr("viewBox", "0 0 176 20").attr("aria-hidden", true).children(marks.map(mark));
    let list = el("select")
        .class("select sm")
        .attr("aria-label", plain("transport-speed"))
        .emit_on_change(dispatch, |text| {
            number(&text).map_or(PlaybackMsg::SetAutoSpeed(true), PlaybackMsg::SetSpeed)
        })
        .child(option("auto".to_owned(), say("pace-runs", &[]), own))
        .children(speed::round_speeds().map(|round| {
            let chosen = !own && (round - speed).abs() < round * 0.01;
            option(round.to_string(), format::speed(round), chosen)
        }));
    el("div")
        .class("speed")
        .child(el("span").child(plain("transport-speed")))
        .child(el("div").class("track").child(range).child(ruler))
        .child(el("b").class("opt").child(text))
        .child(dropdown("pick chooser", list))
}
