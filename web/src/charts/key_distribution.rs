//! How keys are split over servers: who has how much, what had to move, and where a key is.

use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::text::{counted, plain, say};
use netsplit_lab::{KeyFrame, SplitFrame};
use yew::prelude::*;

use super::model::{ChartMsg, ChartSettings};
use crate::app::msg::Msg;
use crate::inspector::structures;
use crate::inspector::view::property_row;
use crate::run::model::Run;
use crate::stage::theme;
use crate::util::format;
use crate::widgets::controls::{input_value, text_field};
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::svg::{path, px, svg_text};

/// Servers with a bar each; of more, those with the most requests.
const BARS: usize = 16;
/// Height of a bar's row, and where bars begin and end, in a drawing 312 wide.
const ROW: f64 = 20.0;
const BAR_X_RANGE: (f64, f64) = (96.0, 262.0);

/// What stands above the charts of a system that splits its keys.
pub fn key_distribution(run: &Run, charts: &ChartSettings, dispatch: &Callback<Msg>) -> Option<El> {
    let split = run.frame.split.as_deref()?;
    let shards = hues_are_shards(&run.scenario);
    let found = run.session.as_ref().and_then(|session| session.find_key(&charts.lookup_key));
    let map = (!split.map.is_empty())
        .then(|| structures::range_strip(&(plain("split-map").to_owned(), split.map.clone()), shards));
    let moved = split.moved.map(|(share, theory, modulo)| {
        let rows = [
            (plain("split-moved"), share, 1),
            (plain("split-theory"), theory, 0),
            (plain("split-modulo"), modulo, 0),
        ];
        let rows: Vec<Bar> = rows.into_iter().map(|(name, share, hue)| Bar::new(name, share, hue)).collect();
        section("split-moves", bars(&rows, None, shards))
    });
    let wrong = split.misrouted.map(|count| property_row(plain("split-wrong"), format::count(count)));
    Some(
        el("div")
            .class("ins")
            .child((!split.shares.is_empty()).then(|| load(split, shards).child(wrong)))
            .child(map)
            .child(moved)
            .child(look_up(charts, found.as_ref(), dispatch)),
    )
}

fn section(name: &'static str, body: El) -> El {
    el("section").child(el("h3").child(plain(name))).child(body)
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
        .child((more > 0).then(|| el("p").class("muted").child(counted("split-more", more as u64))))
}

fn bars(rows: &[Bar], even: Option<f64>, shards: bool) -> El {
    let most = rows.iter().map(|row| row.share).fold(even.unwrap_or(0.01) * 1.25, f64::max);
    let x = |share: f64| BAR_X_RANGE.0 + (BAR_X_RANGE.1 - BAR_X_RANGE.0) * share / most;
    let top = if even.is_some() { 16.0 } else { 0.0 };
    let foot = top + ROW * rows.len() as f64;
    let drawn = rows.iter().zip(0u32..).map(|(row, at)| {
        let y = top + ROW * f64::from(at);
        let bar = el("rect")
            .class(theme::hue_class(row.hue, shards))
            .attr("x", px(BAR_X_RANGE.0))
            .attr("y", px(y + 3.0))
            .attr("width", px((x(row.share) - BAR_X_RANGE.0).max(1.0)))
            .attr("height", px(ROW - 6.0));
        let share = svg_text("tv n", "312".to_owned(), px(y + 14.0)).attr("text-anchor", "end");
        fragment()
            .child(svg_text("tv", "0".to_owned(), px(y + 14.0)).child(&row.name))
            .child(bar)
            .child(share.child(format::percent(row.share)))
    });
    let ideal = even.map(|even| {
        let words = say("split-even", &[("share", format::percent(even))]);
        fragment()
            .child(path("ln dots", format!("M{0:.1} {top}V{foot}", x(even))))
            .child(svg_text("ax", px(x(even)), "11".to_owned()).attr("text-anchor", "middle").child(words))
    });
    let said: Vec<String> =
        rows.iter().map(|row| format!("{} {}", row.name, format::percent(row.share))).collect();
    el("svg")
        .class("shares")
        .attr("viewBox", format!("0 0 312 {foot:.0}"))
        .attr("role", "img")
        .attr("aria-label", said.join(", "))
        .children(drawn)
        .child(ideal)
}

/// A box that takes a key, and what is known of that key.
fn look_up(charts: &ChartSettings, found: Option<&KeyFrame>, dispatch: &Callback<Msg>) -> El {
    let on_change = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| dispatch.emit(ChartMsg::LookUpKey(input_value(&event)).into()))
    };
    let field = text_field("key", charts.lookup_key.clone(), on_change)
        .class("box")
        .attr("placeholder", "k7")
        .attr("autocomplete", "off")
        .attr("autocapitalize", "off")
        .attr("spellcheck", "false")
        .attr("aria-label", plain("split-field"));
    let answer = |key: &KeyFrame| {
        let nobody = || plain("split-nobody").to_owned();
        fragment()
            .children(key.hash.iter().map(|(label, value)| property_row(label, value)))
            .child(property_row(plain("split-owner"), key.owner.clone().unwrap_or_else(nobody)))
            .child(
                (!key.replicas.is_empty())
                    .then(|| property_row(plain("split-copies"), key.replicas.join(", "))),
            )
            .child(key.heir.as_ref().map(|heir| property_row(plain("split-heir"), heir)))
            .children(key.way.iter().map(|step| el("p").class("muted").child(step)))
    };
    section("split-look", property_row(plain("split-key"), field))
        .child(el("div").attr("role", "status").child(found.map(answer)))
}
