//! The end of a story: what clients lived through, each request a dot as high as it waited.

use netsplit_lab::gallery;
use netsplit_lab::story::{Ending, Wait, span};
use netsplit_lab::text::{count, say};
use yew::prelude::*;

use super::super::dom::{El, el, fragment};
use super::super::icons::icon;
use super::super::timeline::{path, px, rect, text, wide};
use super::known;
use crate::app::Msg;
use crate::model::guide::Guide;
use crate::model::run::{Run, TimeDeed};
use crate::model::ui::PageDeed;

/// The drawing: its size, the space at its left, and its floor (px).
const SIZE: (f64, f64) = (632.0, 150.0);
const LEFT: f64 = 44.0;
const FLOOR: f64 = 118.0;
const TOP: f64 = 10.0;
/// How high a node is that waited longest, as a part of the whole.
const HIGHEST: f64 = 0.92;

/// The card, at the end of a story.
pub fn end(run: &Run, on: &Callback<Msg>) -> Option<El> {
    let (session, guide) = known(run)?;
    let end = guide.ending().filter(|_| session.finished())?;
    let fact = |value: String, id: &str| el("div").with(el("b").with(value)).with(say(id, &[]));
    let all = say("ending-of", &[("answered", count(end.answered)), ("asked", count(end.asked))]);
    let facts = el("div")
        .class("facts")
        .with(fact(all, "ending-answered"))
        .with(fact(span(end.longest), "ending-longest"))
        .with((end.acknowledged > 0).then(|| fact(count(end.acknowledged), "ending-acknowledged")))
        .with(end.lost.map(|lost| fact(count(lost), "ending-gone")));
    let again = el("button")
        .class("btn line")
        .sends(on, TimeDeed::Toggle)
        .with(icon("i-restart", ""))
        .with(say("ending-again", &[]));
    let own = el("button").class("btn solid").sends(on, PageDeed::Workbench).with(say("ending-try", &[]));
    let crosses = end.waits.iter().any(|wait| !wait.answered);
    let card = el("section")
        .class("endcard")
        .set("aria-label", say("ending-name", &[]))
        .with(el("h2").each(end.sentence.split_inclusive(". ").map(|said| el("span").with(said.to_owned()))))
        .with(
            el("p")
                .with(say("ending-dots", &[]))
                .with(crosses.then(|| fragment().with(" ").with(say("ending-crosses", &[])))),
        )
        .with(drawing(run, guide, end))
        .with(facts)
        .with(el("footer").with(again).with(next(run, on)).with(own));
    Some(card)
}

/// The gallery's next story.
fn next(run: &Run, on: &Callback<Msg>) -> Option<El> {
    let all = gallery();
    let here = all.iter().position(|entry| entry.title == run.scenario.title)?;
    let later = all.iter().skip(here + 1).chain(&all[..here]);
    let next = later.into_iter().find(|entry| entry.json.contains("\"moments\""))?;
    let words = say("ending-next", &[("title", next.title.to_owned())]);
    Some(el("button").class("link").sends(on, Msg::Gallery(next.id.to_owned())).with(words))
}

/// The requests, with the time in which nobody was served.
fn drawing(run: &Run, guide: &Guide, end: &Ending) -> Option<El> {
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
        fragment()
            .with(path("gridl", format!("M{LEFT} {:.1}H{}", y(waited), SIZE.0)))
            .with(text("ax", px(LEFT - 8.0), px(y(waited) + 4.0)).set("text-anchor", "end").with(label))
    };
    let outage = end.outage.map(|(from, to)| {
        let near = guide.moments().min_by_key(|(_, at)| at.abs_diff(from));
        let near = near.filter(|(_, at)| at.abs_diff(from) < (to - from) / 4);
        let label =
            near.and_then(|(index, _)| run.scenario.moments.get(index)).map(|moment| moment.label.clone());
        let begins = label.filter(|label| !label.is_empty()).unwrap_or_else(|| say("ending-from", &[]));
        let ends = say(if end.recovered { "ending-to" } else { "ending-unserved" }, &[]);
        let (left, right) = (x(from), x(to));
        let line = |at: f64| path("outl", format!("M{at:.1} {TOP}V{FLOOR}"));
        let words = |at: f64, words: String| {
            let at = at.clamp(LEFT, SIZE.0 - wide(&words));
            text("ax", px(at), px(FLOOR + 18.0)).with(words)
        };
        let apart = right - left > wide(&begins) + 8.0;
        fragment()
            .with(rect("outage", left, TOP, right - left, px(FLOOR - TOP)))
            .with(line(left))
            .with(line(right))
            .with(words(left, begins))
            .with(apart.then(|| words(right, ends)))
    });
    let dot = |wait: &Wait| {
        let waited = end.outage.is_some_and(|(from, to)| wait.at <= to && wait.at + wait.lasted >= from);
        let (x, y) = (x(wait.at), y(wait.lasted));
        if !wait.answered {
            return path("dot none", format!("M{:.1} {:.1}l7 7m0-7l-7 7", x - 3.5, y - 3.5));
        }
        let class = if waited { "dot on" } else { "dot" };
        el("circle").class(class).set("cx", px(x)).set("cy", px(y)).set("r", "3.5")
    };
    let words = [("waited", count(end.waited)), ("refused", end.refused.to_string())];
    let drawing = el("svg")
        .class("waits")
        .set("viewBox", format!("0 0 {} {}", SIZE.0, SIZE.1))
        .set("role", "img")
        .set("aria-label", say("ending-drawing", &words))
        .with(outage)
        .each([0.0, 0.5, 1.0].map(tick))
        .each(end.waits.iter().map(dot));
    Some(drawing)
}
