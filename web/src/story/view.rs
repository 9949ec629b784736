//! The story's narration and its playback controls.

use netsplit_lab::story::span;
use netsplit_lab::text::say;
use yew::prelude::*;

use super::lookahead::{Lookahead, MomentCue};
use crate::app::msg::Msg;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::run::session::Session;
use crate::util::format;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

/// The run that is shown, and who knows what lies ahead of it.
pub(super) fn session_and_lookahead(run: &Run) -> Option<(&Session, &Lookahead)> {
    let session = run.session.as_ref()?;
    Some((session, session.lookahead.as_ref()?))
}

/// What is about to happen or has happened, what comes next, and for how long nobody has been served.
pub fn narration(run: &Run) -> El {
    let Some((session, lookahead)) = session_and_lookahead(run) else { return fragment() };
    let now = session.now();
    let Some(MomentCue { index: at, upcoming: ahead }) = lookahead.current_moment(now) else {
        return fragment();
    };
    let words = run.scenario.moments.get(at).map_or("", |moment| moment.text.as_str());
    let time = lookahead.moments().find(|(moment, _)| *moment == at).map_or(0, |(_, time)| time);
    let head = match ahead {
        true => say("story-ahead", &[]),
        false => say("story-past", &[("time", format::time(time))]),
    };
    let then = lookahead.moments().find(|(_, time)| *time > now).filter(|_| !ahead);
    let then = then
        .and_then(|(next, _)| run.scenario.moments.get(next))
        .map(|next| el("p").class("then").child(say("story-then", &[("what", next.label.clone())])));
    let next = el("div")
        .class(if ahead { "next ahead" } else { "next" })
        .child(el("h2").child(head))
        .child(el("p").attr("role", "status").child(words.to_owned()))
        .child(then);
    let outage =
        lookahead.ending().and_then(|end| end.outage).filter(|(from, to)| (*from..*to).contains(&now));
    let lived = outage.map(|(from, _)| {
        let open = run.panels.operations.open;
        el("div")
            .class("lived")
            .child(el("h2").child(say("story-unserved", &[])))
            .child(el("b").child(span(now - from)))
            .child(el("p").child(say("story-waiting", &[("count", open.to_string())])))
    });
    el("section").class("telling").attr("aria-label", say("story-name", &[])).child(next).child(lived)
}

/// How fast it is played, and why.
pub fn pace_label(run: &Run) -> El {
    let Some((session, lookahead)) = session_and_lookahead(run) else { return fragment() };
    let speed = if session.finished() {
        let seconds = lookahead.plan.watched(lookahead.start_time(), u64::MAX).round();
        say("pace-watched", &[("count", format!("{seconds:.0}"))])
    } else {
        format::relative_speed(session.playback.speed)
    };
    let why = match lookahead.plan.at(session.now()) {
        _ if session.finished() => say("pace-end", &[]),
        _ if !session.playback.auto_speed => say("pace-by-hand", &[]),
        Some(stretch) if stretch.why.is_empty() => String::new(),
        Some(stretch) if stretch.slow => say("pace-slow", &[("why", stretch.why.clone())]),
        Some(stretch) => say("pace-fast", &[("why", stretch.why.clone())]),
        None => String::new(),
    };
    el("span").class("pacing").child(el("b").child(why)).child(" ").child(el("span").child(speed))
}

/// Who sets the speed: the run, or a hand.
pub fn pace_toggle(run: &Run, dispatch: &Callback<Msg>) -> El {
    let Some((session, _)) = session_and_lookahead(run) else { return fragment() };
    let own = session.playback.auto_speed;
    let theirs = if run.scenario.moments.is_empty() { "pace-runs" } else { "pace-storys" };
    let choice = |id: &str, pressed: bool, auto: bool| {
        el("button")
            .attr("aria-pressed", pressed)
            .emit_on_click(dispatch, PlaybackMsg::SetAutoSpeed(auto))
            .child(say(id, &[]))
    };
    el("div")
        .class("seg whose")
        .attr("role", "group")
        .attr("aria-label", say("pace-whose", &[]))
        .child(choice(theirs, own, true))
        .child(choice("pace-mine", !own, false))
}

/// From one moment to the next; what lies ahead is counted as well.
pub fn moment_stepper(run: &Run, dispatch: &Callback<Msg>) -> Option<El> {
    let (session, lookahead) = session_and_lookahead(run)?;
    let current = lookahead.current_moment(session.now())?.index;
    let all = lookahead.moments().count();
    let at = lookahead.moments().take_while(|(at, _)| *at <= current).count();
    let button = |forward: bool, id: &str, name: &str| {
        let name = say(name, &[]);
        el("button")
            .class("btn sq")
            .attr("aria-label", &name)
            .attr("title", name)
            .emit_on_click(dispatch, PlaybackMsg::JumpToMoment { forward })
            .child(icon(id, "i16"))
    };
    let words = say("story-moment", &[("number", at.to_string()), ("of", all.to_string())]);
    let row = el("span")
        .class("jump moments")
        .child(button(false, "i-left", "story-previous"))
        .child(el("span").child(words))
        .child(button(true, "i-right", "story-next"));
    Some(row)
}
