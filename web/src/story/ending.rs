//! The end of a story: what clients lived through, each request a dot as high as it waited.

use netsplit_lab::gallery;
use netsplit_lab::story::{Ending, Wait, span};
use netsplit_lab::text::{count, say};
use yew::prelude::*;

use super::lookahead::Lookahead;
use super::view::session_and_lookahead;
use crate::app::msg::Msg;
use crate::playback::model::PlaybackMsg;
use crate::run::model::Run;
use crate::shell::model::ShellMsg;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;
use crate::widgets::svg::{estimate_text_width, path, px, rect, svg_text};

/// The drawing: its size, the space at its left, and its floor (px).
const SIZE: (f64, f64) = (632.0, 150.0);
const LEFT: f64 = 44.0;
const FLOOR: f64 = 118.0;
const TOP: f64 = 10.0;
/// How high a node is that waited longest, as a part of the whole.
const HIGHEST: f64 = 0.92;

/// The card, at the end of a story.
pub fn ending_card(run: &Run, dispatch: &Callback<Msg>) -> Option<El> {
    let (session, lookahead) = session_and_lookahead(run)?;
    let end = lookahead.ending().filter(|_| session.finished())?;
    let fact = |value: String, id: &str| el("div").child(el("b").child(value)).child(say(id, &[]));
    let all = say("ending-of", &[("answered", count(end.answered)), ("asked", count(end.asked))]);
    let facts = el("div")
        .class("facts")
        .child(fact(all, "ending-answered"))
        .child(fact(span(end.longest), "ending-longest"))
        .child((end.acknowledged > 0).then(|| fact(count(end.acknowledged), "ending-acknowledged")))
        .child(end.lost.map(|lost| fact(count(lost), "ending-gone")));
    let again = el("button")
        .class("btn line")
        .emit_on_click(dispatch, PlaybackMsg::TogglePlay)
        .child(icon("i-restart", ""))
        .child(say("ending-again", &[]));
    let own = el("button")
        .class("btn solid")
        .emit_on_click(dispatch, ShellMsg::OpenWorkbench)
        .child(say("ending-try", &[]));
    let crosses = end.waits.iter().any(|wait| !wait.answered);
    let card = el("section")
        .class("endcard")
        .attr("aria-label", say("ending-name", &[]))
        .child(
            el("h2")
                .children(end.sentence.split_inclusive(". ").map(|said| el("span").child(said.to_owned()))),
        )
        .child(
            el("p")
                .child(say("ending-dots", &[]))
                .child(crosses.then(|| fragment().child(" ").child(say("ending-crosses", &[])))),
        )
        .child(drawing(run, lookahead, end))
        .child(facts)
        .child(el("footer").child(again).child(next(run, dispatch)).child(own));
    Some(card)
}

/// The gallery's next story.
fn next(run: &Run, dispatch: &Callback<Msg>) -> Option<El> {
    let all = gallery();
    let here = all.iter().position(|entry| entry.title == run.scenario.title)?;
    let later = all.iter().skip(here + 1).chain(&all[..here]);
    let next = later.into_iter().find(|entry| entry.json.contains("\"moments\""))?;
    let words = say("ending-next", &[("title", next.title.to_owned())]);
    Some(
        el("button")
            .class("link")
            .emit_on_click(dispatch, Msg::OpenGalleryScenario(next.id.to_owned()))
            .child(words),
    )
}

/// The requests, with the time in which nobody was served.
fn drawing(run: &Run, lookahead: &Lookahead, end: &Ending) -> Option<El> {
    let (first, last) = (end.waits.first()?.at, end.waits.last()?.at.max(end.outage.map_or(0, |(_, to)| to)));
    let most = end.waits.iter().map(|wait| wait.lasted).max().unwrap_or(0).max(1);
    let x = |at: u64| {
        let share = (at.max(first) - first) as f64 / (last - first).max(1) as f64;
        LEFT + 8.0 + (SIZE.0 - LEFT - 16.0) * share.min(1.0)
    };
    let y = |waited: u64| FLOOR - (FLOOR - TOP) * HIGHEST * waited as f64 / most as f64;
    let tick = |share: f64| {
        let waited = (most as f64 * share) as u64;
        let label = if waited == 0 { "0".to_owned() } else { span(waited) };
        fragment().child(path("gridl", format!("M{LEFT} {:.1}H{}", y(waited), SIZE.0))).child(
            svg_text("ax", px(LEFT - 8.0), px(y(waited) + 4.0)).attr("text-anchor", "end").child(label),
        )
    };
    let outage = end.outage.map(|(from, to)| {
        let near = lookahead.moments().min_by_key(|(_, at)| at.abs_diff(from));
        let near = near.filter(|(_, at)| at.abs_diff(from) < (to - from) / 4);
        let label =
            near.and_then(|(index, _)| run.scenario.moments.get(index)).map(|moment| moment.label.clone());
        let begins = label.filter(|label| !label.is_empty()).unwrap_or_else(|| say("ending-from", &[]));
        let ends = say(if end.recovered { "ending-to" } else { "ending-unserved" }, &[]);
        let (left, right) = (x(from), x(to));
        let line = |at: f64| path("outl", format!("M{at:.1} {TOP}V{FLOOR}"));
        let words = |at: f64, words: String| {
            let at = at.clamp(LEFT, SIZE.0 - estimate_text_width(&words));
            svg_text("ax", px(at), px(FLOOR + 18.0)).child(words)
        };
        let apart = right - left > estimate_text_width(&begins) + 8.0;
        fragment()
            .child(rect("outage", left, TOP, right - left, px(FLOOR - TOP)))
            .child(line(left))
            .child(line(right))
            .child(words(left, begins))
            .child(apart.then(|| words(right, ends)))
    });
    let dot = |wait: &Wait| {
        let waited = end.outage.is_some_and(|(from, to)| wait.at <= to && wait.at + wait.lasted >= from);
        let (x, y) = (x(wait.at), y(wait.lasted));
        if !wait.answered {
            return path("dot none", format!("M{:.1} {:.1}l7 7m0-7l-7 7", x - 3.5, y - 3.5));
        }
        let class = if waited { "dot on" } else { "dot" };
        el("circle").class(class).attr("cx", px(x)).attr("cy", px(y)).attr("r", "3.5")
    };
    let words = [("waited", count(end.waited)), ("refused", end.refused.to_string())];
    let drawing = el("svg")
        .class("waits")
        .attr("viewBox", format!("0 0 {} {}", SIZE.0, SIZE.1))
        .attr("role", "img")
        .attr("aria-label", say("ending-drawing", &words))
        .child(outage)
        .children([0.0, 0.5, 1.0].map(tick))
        .children(end.waits.iter().map(dot));
    Some(drawing)
}
