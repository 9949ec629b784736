//! Shows how a sharded system distributes its keys: the load on each server, the share of keys that had to
//! move, and the location of a key that the user enters.

use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::i18n::text::{raw_message, translate, translate_count};
use netsplit_lab::present::frame::{FactFrame, MovedKeysFrame};
use netsplit_lab::{KeyFrame, ShardingFrame};
use yew::prelude::*;

use super::model::{ChartMsg, ChartSettings};
use crate::inspect::inspector::structures;
use crate::inspect::inspector::view::property_row;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::controls::{input_value, text_field};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::{path, px, svg_text};
use crate::workbench::stage::theme;

/// With more servers than this, only the busiest get a bar.
const MAX_BARS: usize = 16;
// The geometry of a bar chart, which is 312 units wide.
const ROW_HEIGHT: f64 = 20.0;
const BARS_LEFT: f64 = 96.0;
const BARS_RIGHT: f64 = 262.0;
// A hue is an index into the color palette. A measured value is colored, and reference values are not.
const MEASURED_HUE: u32 = 1;
const NEUTRAL_HUE: u32 = 0;

/// Renders the sections above the charts, or returns `None` if the system does not shard its keys.
pub fn key_distribution(run: &Run, settings: &ChartSettings, dispatch: &Callback<Intent>) -> Option<El> {
    let sharding = run.frame.sharding.as_deref()?;
    let hues_are_shards = hues_are_shards(&run.scenario);
    let misrouted_row =
        sharding.misrouted.map(|count| property_row(raw_message("sharding-misrouted"), format::count(count)));
    let load =
        (!sharding.shares.is_empty()).then(|| load_section(sharding, hues_are_shards).child(misrouted_row));
    let shard_map = (!sharding.ranges.is_empty()).then(|| {
        structures::range_strip(raw_message("sharding-ownership"), &sharding.ranges, hues_are_shards)
    });
    let moved_keys = sharding.moved.map(
        |MovedKeysFrame { share: measured, theory: expected, modulo: with_modulo_hashing }| {
            let bars = [
                Bar::new(raw_message("sharding-measured"), measured, MEASURED_HUE),
                Bar::new(raw_message("sharding-expected"), expected, NEUTRAL_HUE),
                Bar::new(raw_message("sharding-modulo"), with_modulo_hashing, NEUTRAL_HUE),
            ];
            section("sharding-keys-moved", bar_chart(&bars, None, hues_are_shards))
        },
    );
    let location = run.session.as_ref().and_then(|session| session.find_key(&settings.lookup_key));
    let lookup = lookup_section(settings, location.as_ref(), dispatch);
    Some(el("div").class("ins").child(load).child(shard_map).child(moved_keys).child(lookup))
}

fn section(title_id: &'static str, body: El) -> El {
    el("section").child(el("h3").child(raw_message(title_id))).child(body)
}

/// One row of a bar chart.
struct Bar {
    name: String,
    /// A fraction from 0 to 1.
    share: f64,
    hue: u32,
}

impl Bar {
    fn new(name: &str, share: f64, hue: u32) -> Self {
        Self { name: name.to_owned(), share, hue }
    }
}

/// Compares each server's share of the requests with an even distribution.
fn load_section(sharding: &ShardingFrame, hues_are_shards: bool) -> El {
    let mut bars: Vec<Bar> =
        sharding.shares.iter().map(|server| Bar::new(&server.name, server.load, server.hue)).collect();
    let even_share = 1.0 / bars.len().max(1) as f64;
    let omitted = bars.len().saturating_sub(MAX_BARS);
    if omitted > 0 {
        // Sort by descending share. The sort needs an integer key.
        netsplit_lab::small::sort_by_key(&mut bars, |bar| u64::MAX - (bar.share * 1e9) as u64);
        bars.truncate(MAX_BARS);
    }
    section("sharding-load", bar_chart(&bars, Some(even_share), hues_are_shards)).child(
        (omitted > 0).then(|| el("p").class("muted").child(translate_count("sharding-more", omitted as u64))),
    )
}

/// Draws horizontal bars, with a dotted reference line at `even_share` if it is given.
fn bar_chart(bars: &[Bar], even_share: Option<f64>, hues_are_shards: bool) -> El {
    // The scale extends past the reference line, and is never zero.
    let max_share = bars.iter().map(|bar| bar.share).fold(even_share.unwrap_or(0.01) * 1.25, f64::max);
    let x = |share: f64| BARS_LEFT + (BARS_RIGHT - BARS_LEFT) * share / max_share;
    let top = if even_share.is_some() { 16.0 } else { 0.0 };
    let bottom = top + ROW_HEIGHT * bars.len() as f64;
    let rows = bars.iter().enumerate().map(|(index, bar)| {
        let y = top + ROW_HEIGHT * index as f64;
        let shape = el("rect")
            .class(theme::hue_class(bar.hue, hues_are_shards))
            .attr("x", px(BARS_LEFT))
            .attr("y", px(y + 3.0))
            .attr("width", px((x(bar.share) - BARS_LEFT).max(1.0)))
            .attr("height", px(ROW_HEIGHT - 6.0));
        let percentage = svg_text("tv n", "312".to_owned(), px(y + 14.0)).attr("text-anchor", "end");
        fragment()
            .child(svg_text("tv", "0".to_owned(), px(y + 14.0)).child(&bar.name))
            .child(shape)
            .child(percentage.child(format::percent(bar.share)))
    });
    let reference_line = even_share.map(|share| {
        let label = translate("sharding-even-share", &[("share", format::percent(share))]);
        fragment()
            .child(path("ln dots", format!("M{:.1} {top}V{bottom}", x(share))))
            .child(svg_text("ax", px(x(share)), "11".to_owned()).attr("text-anchor", "middle").child(label))
    });
    let descriptions: Vec<String> =
        bars.iter().map(|bar| format!("{} {}", bar.name, format::percent(bar.share))).collect();
    el("svg")
        .class("shares")
        .attr("viewBox", format!("0 0 312 {bottom:.0}"))
        .attr("role", "img")
        .attr("aria-label", descriptions.join(", "))
        .children(rows)
        .child(reference_line)
}

/// Renders the field for entering a key, followed by that key's hash, owner and replicas.
fn lookup_section(settings: &ChartSettings, location: Option<&KeyFrame>, dispatch: &Callback<Intent>) -> El {
    let on_change = dispatch.reform(|event: Event| ChartMsg::LookUpKey(input_value(&event)).into());
    let field = text_field("key", settings.lookup_key.clone(), on_change)
        .class("box")
        .attr("placeholder", "k7")
        .attr("autocomplete", "off")
        .attr("autocapitalize", "off")
        .attr("spellcheck", "false")
        .attr("aria-label", raw_message("sharding-key-field"));
    let location_rows = |key: &KeyFrame| {
        let no_owner = || raw_message("sharding-no-owner").to_owned();
        let KeyFrame { hash: hashing_steps, next_owner: future_owner, route: routing_steps, .. } = key;
        fragment()
            .children(hashing_steps.iter().map(|FactFrame { label, value }| property_row(label, value)))
            .child(property_row(raw_message("sharding-owner"), key.owner.clone().unwrap_or_else(no_owner)))
            .child(
                (!key.replicas.is_empty())
                    .then(|| property_row(raw_message("sharding-replicas"), key.replicas.join(", "))),
            )
            .child(
                future_owner.as_ref().map(|owner| property_row(raw_message("sharding-future-owner"), owner)),
            )
            .children(routing_steps.iter().map(|step| el("p").class("muted").child(step)))
    };
    section("sharding-look-up", property_row(raw_message("sharding-key"), field))
        .child(el("div").attr("role", "status").child(location.map(location_rows)))
}
