//! The right panel: metrics, inspector, events, causes.

use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::charts;
use super::controls::{option, pick};
use super::dom::{El, el, fragment};
use super::split;
use crate::app::Msg;
use crate::model::charts::{ChartDeed, Charts};
use crate::model::run::Run;
use crate::model::ui::{Drawer, PageDeed, Tab, Ui};

/// How much the charts show (s); 0 for the whole run.
const WINDOWS: [u64; 4] = [2, 10, 30, 0];

/// The right panel around what its tab shows.
pub fn side(run: &Run, ui: &Ui, on: &Callback<Msg>, body: El) -> El {
    let now = ui.tab;
    let name = Tab::ALL.iter().find(|(known, _)| *known == now).map_or("", |(_, name)| plain(name));
    let tab = |(tab, name): (Tab, &'static str)| {
        el("button")
            .set("role", "tab")
            .set("id", format!("tab-{name}"))
            .set("aria-controls", "panel")
            .set("aria-selected", now == tab)
            .set("tabindex", if now == tab { "0" } else { "-1" })
            .sends(on, PageDeed::Tab(tab))
            .with(plain(name))
    };
    let panel = el("div")
        .class("panel")
        .set("id", "panel")
        .set("role", "tabpanel")
        .set("tabindex", "0")
        .set("aria-label", name)
        .with(body);
    el("aside")
        .class(if ui.lies(Drawer::Analysis) { "side open" } else { "side" })
        .set("aria-label", plain("label-analysis"))
        .with(
            el("div")
                .class("tabs")
                .set("role", "tablist")
                .set("aria-label", plain("label-analysis"))
                .each(Tab::ALL.map(tab)),
        )
        .with(super::notes(run, ui, on, true))
        .with(panel)
}

/// The charts.
pub fn metrics(run: &Run, charts: &Charts, on: &Callback<Msg>) -> El {
    let list = el("select")
        .class("select sm")
        .set("aria-label", plain("side-window"))
        .tells(on, |text| ChartDeed::Window(text.parse().unwrap_or(0)))
        .each(WINDOWS.map(|seconds| {
            let name = match seconds {
                0 => plain("side-whole").to_owned(),
                last => say("side-last", &[("time", format!("{last} s"))]),
            };
            option(seconds.to_string(), name, charts.window == seconds)
        }));
    fragment()
        .with(el("div").class("subhead").with(el("span").with(plain("side-shaded"))).with(pick("pick", list)))
        .with(split::split(run, charts, on))
        .with(charts::charts(run, charts, on))
}
