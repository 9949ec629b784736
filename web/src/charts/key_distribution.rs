//! How keys are split over servers: who has how much, what had to move, and where a key is.

use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{KeyFrame, SplitFrame};
use yew::prelude::*;

use super::controls::{field, typed};
use super::dom::{El, el, fragment};
use super::inspector::{row, shapes};
use super::timeline::{path, px, text};
use crate::app::Msg;
use crate::model::charts::{ChartDeed, Charts};
use crate::model::format;
use crate::model::run::Run;
use crate::stage::theme;

/// Servers with a bar each; of more, those with the most requests.
const BARS: usize = 16;
/// Height of a bar's row, and where bars begin and end, in a drawing 312 wide.
const ROW: f64 = 20.0;
const ROOM: (f64, f64) = (96.0, 262.0);

/// What stands above the charts of a system that splits its keys.
pub fn split(run: &Run, charts: &Charts, on: &Callback<Msg>) -> Option<El> {
    let split = run.frame.split.as_deref()?;
    let shards = hues_are_shards(&run.scenario);
    let found = run.session.as_ref().and_then(|session| session.find(&charts.key));
    let map = (!split.map.is_empty())
        .then(|| shapes::strip(&(plain("split-map").to_owned(), split.map.clone()), shards));
    let moved = split.moved.map(|(share, theory, modulo)| {
        let rows = [
            (plain("split-moved"), share, 1),
            (plain("split-theory"), theory, 0),
            (plain("split-modulo"), modulo, 0),
        ];
        let rows: Vec<Bar> = rows.into_iter().map(|(name, share, hue)| Bar::new(name, share, hue)).collect();
        section("split-moves", bars(&rows, None, shards))
    });
    let wrong = split.misrouted.map(|count| row(plain("split-wrong"), format::count(count)));
    Some(
        el("div")
            .class("ins")
            .with((!split.shares.is_empty()).then(|| load(split, shards).with(wrong)))
            .with(map)
            .with(moved)
            .with(look_up(charts, found.as_ref(), on)),
    )
}

fn section(name: &'static str, body: El) -> El {
    el("section").with(el("h3").with(plain(name))).with(body)
}

/// A bar with its name, and its share of the whole.
struct Bar {
    name: String,
    share: f64,
    hue: u32,
}

impl Bar {
    fn new(name: &str, share: f64, hue: u32) -> Self {
        Self { name: name.to_owned(), share, hue }
    }
}

/// Who answers how many of the requests, beside what each would if all had the same.
fn load(split: &SplitFrame, shards: bool) -> El {
    let mut rows: Vec<Bar> =
        split.shares.iter().map(|share| Bar::new(&share.name, share.load, share.hue)).collect();
    let even = 1.0 / rows.len().max(1) as f64;
    let more = rows.len().saturating_sub(BARS);
    if more > 0 {
        netsplit_lab::small::sort_by_key(&mut rows, |row| u64::MAX - (row.share * 1e9) as u64);
        rows.truncate(BARS);
    }
    section("split-load", bars(&rows, Some(even), shards))
        .with((more > 0).then(|| el("p").class("muted").with(counted("split-more", more as u64))))
}

fn bars(rows: &[Bar], even: Option<f64>, shards: bool) -> El {
    let most = rows.iter().map(|row| row.share).fold(even.unwrap_or(0.01) * 1.25, f64::max);
    let x = |share: f64| ROOM.0 + (ROOM.1 - ROOM.0) * share / most;
    let top = if even.is_some() { 16.0 } else { 0.0 };
    let foot = top + ROW * rows.len() as f64;
    let drawn = rows.iter().zip(0u32..).map(|(row, at)| {
        let y = top + ROW * f64::from(at);
        let bar = el("rect")
            .class(theme::hue(row.hue, shards))
            .set("x", px(ROOM.0))
            .set("y", px(y + 3.0))
            .set("width", px((x(row.share) - ROOM.0).max(1.0)))
            .set("height", px(ROW - 6.0));
        let share = text("tv n", "312".to_owned(), px(y + 14.0)).set("text-anchor", "end");
        fragment()
            .with(text("tv", "0".to_owned(), px(y + 14.0)).with(&row.name))
            .with(bar)
            .with(share.with(format::percent(row.share)))
    });
    let ideal = even.map(|even| {
        let words = say("split-even", &[("share", format::percent(even))]);
        fragment()
            .with(path("ln dots", format!("M{0:.1} {top}V{foot}", x(even))))
            .with(text("ax", px(x(even)), "11".to_owned()).set("text-anchor", "middle").with(words))
    });
    let said: Vec<String> =
        rows.iter().map(|row| format!("{} {}", row.name, format::percent(row.share))).collect();
    el("svg")
        .class("shares")
        .set("viewBox", format!("0 0 312 {foot:.0}"))
        .set("role", "img")
        .set("aria-label", said.join(", "))
        .each(drawn)
        .with(ideal)
}

/// A box that takes a key, and what is known of that key.
fn look_up(charts: &Charts, found: Option<&KeyFrame>, on: &Callback<Msg>) -> El {
    let heard = {
        let on = on.clone();
        Callback::from(move |event: Event| on.emit(ChartDeed::Find(typed(&event)).into()))
    };
    let field = field("key", charts.key.clone(), heard)
        .class("box")
        .set("placeholder", "k7")
        .set("autocomplete", "off")
        .set("autocapitalize", "off")
        .set("spellcheck", "false")
        .set("aria-label", plain("split-field"));
    let answer = |key: &KeyFrame| {
        let nobody = || plain("split-nobody").to_owned();
        fragment()
            .each(key.hash.iter().map(|(label, value)| row(label, value)))
            .with(row(plain("split-owner"), key.owner.clone().unwrap_or_else(nobody)))
            .with((!key.replicas.is_empty()).then(|| row(plain("split-copies"), key.replicas.join(", "))))
            .with(key.heir.as_ref().map(|heir| row(plain("split-heir"), heir)))
            .each(key.way.iter().map(|step| el("p").class("muted").with(step)))
    };
    section("split-look", row(plain("split-key"), field))
        .with(el("div").set("role", "status").with(found.map(answer)))
}
