//! Play, pause, single events, the time, the speed.

use netsplit_lab::scenario::json::number;
use netsplit_lab::text::{counted, plain, say};
use yew::prelude::*;

use super::compare;
use super::controls::{option, pick, typed};
use super::dom::{El, el, fragment};
use super::icons::{self, icon};
use super::story;
use crate::app::{Msg, Refs};
use crate::model::breaks::Deed;
use crate::model::format;
use crate::model::playback::{self, Playback, SLIDER};
use crate::model::run::{Run, TimeDeed};
use crate::model::session::Session;
use crate::model::setting::SetupDeed;
use crate::model::ui::PageDeed;

/// The row of controls. A `first` screen has play and the clock alone; they stay who they are when the workbench opens.
pub fn transport(run: &Run, first: bool, refs: &Refs, on: &Callback<Msg>) -> El {
    let Some(session) = run.session.as_ref() else { return fragment() };
    let playing = session.playback.playing;
    let state = plain(if session.goal.is_some() {
        "state-simulating"
    } else if playing {
        "state-playing"
    } else if run.breaks.hit.is_some_and(|(_, time)| time == session.now()) {
        "state-breakpoint"
    } else if session.finished() {
        "state-end"
    } else if session.now() == 0 {
        "state-start"
    } else if run.panels.violations.iter().chain(&run.panels.breaches).any(|(_, time)| *time == session.now())
    {
        "state-violation"
    } else {
        "state-paused"
    });
    let (label, play) = if playing {
        let bars = el("path").set("d", "M7.500 6h3v12h-3zM13.500 6h3v12h-3z");
        ("transport-pause", icons::picture("0 0 24 24", "i i20".to_owned()).with(bars))
    } else {
        ("transport-play", icon("i-play", "i20"))
    };
    let goes = |class, label, title, deed: TimeDeed, id| {
        (!first).then(|| button(class, label, title).sends(on, deed).with(icon(id, "")))
    };
    el("div")
        .class("ctrl")
        .with(goes("btn sq opt", "transport-start", "transport-start", TimeDeed::Seek(0), "i-restart"))
        .with(goes("btn sq", "transport-back", "transport-back-key", TimeDeed::Step(false), "i-stepb"))
        .with(button("play", label, "transport-play-key").sends(on, TimeDeed::Toggle).with(play))
        .with(goes("btn sq", "transport-on", "transport-on-key", TimeDeed::Step(true), "i-stepf"))
        .with(
            el("span")
                .class("clock")
                .with(el("canvas").at(&refs.clock).set("aria-hidden", true))
                .with(el("span").class("sr").with(format::clock(session.now())))
                .with(el("small").with(state)),
        )
        .with((!first).then(|| others(run, session, on)))
}

fn button(class: &'static str, label: &'static str, title: &'static str) -> El {
    el("button").class(class).set("aria-label", plain(label)).set("title", plain(title))
}

/// The controls after the clock.
fn others(run: &Run, session: &Session, on: &Callback<Msg>) -> El {
    let guided = session.guide.is_some();
    fragment()
        .with(guided.then(|| story::pace(run)))
        .with(session.can_last().then(|| {
            let length = say("run-longer", &[("time", format::span(session.duration()))]);
            el("button")
                .class("btn line longer")
                .sends(on, SetupDeed::Longer)
                .with(icon("i-plus", "i16"))
                .with(length)
        }))
        .with(el("span").class("grow"))
        .with(jump(run, on))
        .with(guided.then(|| story::moments(run, on)).flatten())
        .with(
            button("btn sq opt", "breaks-title", "breaks-title-key")
                .sends(on, Deed::Show)
                .with(icon("i-break", "")),
        )
        .with(el("span").class("sep opt"))
        .with(compare::fork(on))
        .with(el("span").class("sep opt"))
        .with(step(run, on, true, "btn sq opt"))
        .with(step(run, on, false, "btn sq opt"))
        .with(el("span").class("sep opt"))
        .with(el("span").class("muted opt").with(counted("transport-events", session.events())))
        .with(el("span").class("sep opt"))
        .with(guided.then(|| story::whose(run, on)))
        .with(speed(&session.playback, on))
}

/// One step back, or forward again, named after what it undoes or does again.
pub fn step(run: &Run, on: &Callback<Msg>, back: bool, class: &'static str) -> El {
    let (word, key, id, msg) = match back {
        true => (plain("button-undo"), plain("key-undo"), "i-undo", Msg::from(PageDeed::Undo)),
        false => (plain("button-redo"), plain("key-redo"), "i-redo", Msg::from(PageDeed::Redo)),
    };
    let what = run.steps[usize::from(!back)].as_ref();
    let name = what.map_or_else(|| word.to_owned(), |what| format!("{word}: {what}"));
    el("button")
        .class(class)
        .set("title", format!("{name}, {key}"))
        .set("aria-label", name)
        .flag("disabled", !run.history.can(back))
        .sends(on, msg)
        .with(icon(id, ""))
}

/// From one thing worth seeing to the next.
fn jump(run: &Run, on: &Callback<Msg>) -> El {
    let (at, all) = run.panels.marks;
    let to = |forward: bool, id: &str, label: &'static str| {
        let button = el("button").class("btn sq").set("aria-label", plain(label)).set("title", plain(label));
        button.sends(on, TimeDeed::Jump(forward)).with(icon(id, "i16"))
    };
    el("span")
        .class("jump opt")
        .with(to(false, "i-left", "transport-previous"))
        .with(el("span").with(say(
            "transport-mark",
            &[("number", format::count(at as u64)), ("all", format::count(all as u64))],
        )))
        .with(to(true, "i-right", "transport-next"))
}

fn speed(playback: &Playback, on: &Callback<Msg>) -> El {
    let (speed, own) = (playback.speed, playback.own);
    let place = playback::place(speed);
    let oninput = {
        let on = on.clone();
        Callback::from(move |event: InputEvent| {
            on.emit(TimeDeed::Speed(playback::at_place(number(&typed(&event)).unwrap_or(600.0))).into());
        })
    };
    let text = format::pace(speed);
    let range = el("input")
        .set("type", "range")
        .set("min", "0")
        .set("max", SLIDER.to_string())
        .set("step", "1")
        .value(format!("{place:.0}"))
        .set("data-css", format!("--v:{:.1}%", place / SLIDER * 100.0))
        .set("aria-label", plain("transport-speed"))
        .set("aria-valuetext", &text)
        .on_input(oninput);
    let mark = |(at, label): (usize, &'static str)| {
        let x = 7.0 + 162.0 * at as f64 / 5.0;
        el("text")
            .class("ax")
            .set("x", format!("{x:.1}"))
            .set("y", "14")
            .set("text-anchor", "middle")
            .with(label)
    };
    let marks = [".001", ".01", ".1", "1", "10", "100"].into_iter().enumerate();
    let ruler = el("svg").set("viewBox", "0 0 176 20").set("aria-hidden", true).each(marks.map(mark));
    let list = el("select")
        .class("select sm")
        .set("aria-label", plain("transport-speed"))
        .tells(on, |text| number(&text).map_or(TimeDeed::Own(true), TimeDeed::Speed))
        .with(option("auto".to_owned(), say("pace-runs", &[]), own))
        .each(playback::round_speeds().map(|round| {
            let chosen = !own && (round - speed).abs() < round * 0.01;
            option(round.to_string(), format::speed(round), chosen)
        }));
    el("div")
        .class("speed")
        .with(el("span").with(plain("transport-speed")))
        .with(el("div").class("track").with(range).with(ruler))
        .with(el("b").class("opt").with(text))
        .with(pick("pick chooser", list))
}
