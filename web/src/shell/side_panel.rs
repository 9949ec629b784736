//! The side panel's frame and tabs, and the content of its metrics tab.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::model::{Drawer, ShellMsg, Tab, Ui};
use super::view::{NotesLocation, scenario_notes};
use crate::charts::key_distribution::key_distribution;
use crate::charts::model::{ChartMsg, ChartSettings};
use crate::charts::view::chart_list;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::widgets::controls::{dropdown, option};
use crate::widgets::dom::{El, el, fragment};

/// The time windows that the charts can show (s). 0 means the whole run.
const CHART_WINDOWS: [u64; 4] = [2, 10, 30, 0];

/// Renders the side panel around `body`, the content of the active tab.
pub fn side_panel(run: &Run, ui: &Ui, dispatch: &Callback<Msg>, body: El) -> El {
    let active_tab = ui.tab;
    let title =
        Tab::ALL.iter().find(|(tab, _)| *tab == active_tab).map_or("", |(_, label_id)| raw_message(label_id));
    let tab_button = |(tab, label_id): (Tab, &'static str)| {
        el("button")
            .attr("role", "tab")
            .attr("id", format!("tab-{label_id}"))
            .attr("aria-controls", "panel")
            .attr("aria-selected", active_tab == tab)
            .attr("tabindex", if active_tab == tab { "0" } else { "-1" })
            .emit_on_click(dispatch, ShellMsg::SelectTab(tab))
            .child(raw_message(label_id))
    };
    // The key makes each tab open at its top, instead of at the scroll position of the previous one.
    let panel = el("div")
        .key(title.to_owned())
        .class("panel")
        .attr("id", "panel")
        .attr("role", "tabpanel")
        .attr("tabindex", "0")
        .attr("aria-label", title)
        .child(body);
    el("aside")
        .class(if ui.is_drawer_open(Drawer::Analysis) { "side open" } else { "side" })
        .attr("aria-label", raw_message("label-analysis"))
        .child(
            el("div")
                .class("tabs")
                .attr("role", "tablist")
                .attr("aria-label", raw_message("label-analysis"))
                .children(Tab::ALL.map(tab_button)),
        )
        .child(scenario_notes(run, ui, dispatch, NotesLocation::SidePanel))
        .child(panel)
}

/// Renders the metrics tab: the time window dropdown and the charts.
pub fn metrics_tab(run: &Run, charts: &ChartSettings, dispatch: &Callback<Msg>) -> El {
    let window_select = el("select")
        .class("select sm")
        .attr("aria-label", raw_message("side-window"))
        .emit_on_change(dispatch, |text| ChartMsg::SetWindow(text.parse().unwrap_or(0)))
        .children(CHART_WINDOWS.map(|seconds| {
            let name = match seconds {
                0 => raw_message("side-whole").to_owned(),
                seconds => translate("side-last", &[("time", format!("{seconds} s"))]),
            };
            option(seconds.to_string(), name, run.chart_window_secs == seconds)
        }));
    fragment()
        .child(
            el("div")
                .class("subhead")
                .child(el("span").child(raw_message("side-shaded")))
                .child(dropdown("pick", window_select)),
        )
        .child(key_distribution(run, charts, dispatch))
        .child(chart_list(run, charts, dispatch))
}
