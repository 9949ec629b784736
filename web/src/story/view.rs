//! A story as it is told: what is about to happen or has just happened, whose pace it has, from moment to moment.
//!
//! - [`line`]: the time line, as wide as it takes to watch;
//! - [`end`]: what clients lived through.

mod end;
mod line;

use netsplit_lab::story::span;
use netsplit_lab::text::say;
use yew::prelude::*;

use super::dom::{El, el, fragment};
use super::icons::icon;
use crate::app::Msg;
use crate::model::format;
use crate::model::guide::Guide;
use crate::model::run::{Run, TimeDeed};
use crate::model::session::Session;

pub use end::end;
pub(super) use line::marks;
pub use line::{head, line};

/// The run that is shown, and who knows what lies ahead of it.
fn known(run: &Run) -> Option<(&Session, &Guide)> {
    let session = run.session.as_ref()?;
    Some((session, session.guide.as_ref()?))
}

/// What is about to happen or has happened, what comes next, and for how long nobody has been served.
pub fn told(run: &Run) -> El {
    let Some((session, guide)) = known(run) else { return fragment() };
    let now = session.now();
    let Some((at, ahead)) = guide.told(now) else { return fragment() };
    let words = run.scenario.moments.get(at).map_or("", |moment| moment.text.as_str());
    let time = guide.moments().find(|(moment, _)| *moment == at).map_or(0, |(_, time)| time);
    let head = match ahead {
        true => say("story-ahead", &[]),
        false => say("story-past", &[("time", format::instant(time))]),
    };
    let then = guide.moments().find(|(_, time)| *time > now).filter(|_| !ahead);
    let then = then
        .and_then(|(next, _)| run.scenario.moments.get(next))
        .map(|next| el("p").class("then").with(say("story-then", &[("what", next.label.clone())])));
    let next = el("div")
        .class(if ahead { "next ahead" } else { "next" })
        .with(el("h2").with(head))
        .with(el("p").set("role", "status").with(words.to_owned()))
        .with(then);
    let outage = guide.ending().and_then(|end| end.outage).filter(|(from, to)| (*from..*to).contains(&now));
    let lived = outage.map(|(from, _)| {
        let open = run.panels.operations.open;
        el("div")
            .class("lived")
            .with(el("h2").with(say("story-unserved", &[])))
            .with(el("b").with(span(now - from)))
            .with(el("p").with(say("story-waiting", &[("count", open.to_string())])))
    });
    el("section").class("telling").set("aria-label", say("story-name", &[])).with(next).with(lived)
}

/// How fast it is played, and why.
pub fn pace(run: &Run) -> El {
    let Some((session, guide)) = known(run) else { return fragment() };
    let speed = if session.finished() {
        let seconds = guide.plan.watched(guide.begins(), u64::MAX).round();
        say("pace-watched", &[("count", format!("{seconds:.0}"))])
    } else {
        format::pace(session.playback.speed)
    };
    let why = match guide.plan.at(session.now()) {
        _ if session.finished() => say("pace-end", &[]),
        _ if !session.playback.own => say("pace-by-hand", &[]),
        Some(stretch) if stretch.why.is_empty() => String::new(),
        Some(stretch) if stretch.slow => say("pace-slow", &[("why", stretch.why.clone())]),
        Some(stretch) => say("pace-fast", &[("why", stretch.why.clone())]),
        None => String::new(),
    };
    el("span").class("pacing").with(el("b").with(why)).with(" ").with(el("span").with(speed))
}

/// Who sets the speed: the run, or a hand.
pub fn whose(run: &Run, on: &Callback<Msg>) -> El {
    let Some((session, _)) = known(run) else { return fragment() };
    let own = session.playback.own;
    let theirs = if run.scenario.moments.is_empty() { "pace-runs" } else { "pace-storys" };
    let choice = |id: &str, pressed: bool, deed: bool| {
        el("button").set("aria-pressed", pressed).sends(on, TimeDeed::Own(deed)).with(say(id, &[]))
    };
    el("div")
        .class("seg whose")
        .set("role", "group")
        .set("aria-label", say("pace-whose", &[]))
        .with(choice(theirs, own, true))
        .with(choice("pace-mine", !own, false))
}

/// From one moment to the next; what lies ahead is counted as well.
pub fn moments(run: &Run, on: &Callback<Msg>) -> Option<El> {
    let (session, guide) = known(run)?;
    let (told, _) = guide.told(session.now())?;
    let all = guide.moments().count();
    let at = guide.moments().take_while(|(at, _)| *at <= told).count();
    let button = |forward: bool, id: &str, name: &str| {
        let name = say(name, &[]);
        el("button")
            .class("btn sq")
            .set("aria-label", &name)
            .set("title", name)
            .sends(on, TimeDeed::Moment(forward))
            .with(icon(id, "i16"))
    };
    let words = say("story-moment", &[("number", at.to_string()), ("of", all.to_string())]);
    let row = el("span")
        .class("jump moments")
        .with(button(false, "i-left", "story-previous"))
        .with(el("span").with(words))
        .with(button(true, "i-right", "story-next"));
    Some(row)
}
