//! The right panel: metrics, inspector, events, causes.

use netsplit_lab::text::{plain, say};
use yew::prelude::*;

use super::model::{Drawer, ShellMsg, Tab, Ui};
use super::view::scenario_notes;
use crate::app::msg::Msg;
use crate::charts::key_distribution::key_distribution;
use crate::charts::model::{ChartMsg, ChartSettings};
use crate::charts::view::chart_list;
use crate::run::model::Run;
use crate::widgets::controls::{dropdown, option};
use crate::widgets::dom::{El, el, fragment};

/// How much the charts show (s); 0 for the whole run.
const WINDOWS: [u64; 4] = [2, 10, 30, 0];

/// The right panel around what its tab shows.
pub fn side_panel(run: &Run, ui: &Ui, dispatch: &Callback<Msg>, body: El) -> El {
    let now = ui.tab;
    let name = Tab::ALL.iter().find(|(known, _)| *known == now).map_or("", |(_, name)| plain(name));
    let tab = |(tab, name): (Tab, &'static str)| {
        el("button")
            .attr("role", "tab")
            .attr("id", format!("tab-{name}"))
            .attr("aria-controls", "panel")
            .attr("aria-selected", now == tab)
            .attr("tabindex", if now == tab { "0" } else { "-1" })
            .emit_on_click(dispatch, ShellMsg::SelectTab(tab))
            .child(plain(name))
    };
    let panel = el("div")
        .class("panel")
        .attr("id", "panel")
        .attr("role", "tabpanel")
        .attr("tabindex", "0")
        .attr("aria-label", name)
        .child(body);
    el("aside")
        .class(if ui.is_drawer_open(Drawer::Analysis) { "side open" } else { "side" })
        .attr("aria-label", plain("label-analysis"))
        .child(
            el("div")
                .class("tabs")
                .attr("role", "tablist")
                .attr("aria-label", plain("label-analysis"))
                .children(Tab::ALL.map(tab)),
        )
        .child(scenario_notes(run, ui, dispatch, true))
        .child(panel)
}

/// The charts.
pub fn metrics_tab(run: &Run, charts: &ChartSettings, dispatch: &Callback<Msg>) -> El {
    let list = el("select")
        .class("select sm")
        .attr("aria-label", plain("side-window"))
        .emit_on_change(dispatch, |text| ChartMsg::SetWindow(text.parse().unwrap_or(0)))
        .children(WINDOWS.map(|seconds| {
            let name = match seconds {
                0 => plain("side-whole").to_owned(),
                last => say("side-last", &[("time", format!("{last} s"))]),
            };
            option(seconds.to_string(), name, charts.window_secs == seconds)
        }));
    fragment()
        .child(
            el("div")
                .class("subhead")
                .child(el("span").child(plain("side-shaded")))
                .child(dropdown("pick", list)),
        )
        .child(key_distribution(run, charts, dispatch))
        .child(chart_list(run, charts, dispatch))
}
