//! The details drawer's tabs, and the content of its metrics tab.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::prelude::*;

use super::model::{ShellMsg, Tab};
use crate::charts::key_distribution::key_distribution;
use crate::charts::model::{ChartMsg, ChartSettings};
use crate::charts::view::chart_list;
use crate::msg::Msg;
use crate::run::model::Run;
use crate::widgets::controls::{dropdown, option, tab_button};
use crate::widgets::dom::{El, el, fragment};

/// The time windows that the charts can show (s). 0 means the whole run.
const CHART_WINDOWS: [u64; 4] = [2, 10, 30, 0];

/// Renders the tabs above `body`, the content of the active one.
pub fn details_tabs(active_tab: Tab, has_dashboard: bool, body: El, dispatch: &Callback<Msg>) -> El {
    let title =
        Tab::ALL.iter().find(|(tab, _)| *tab == active_tab).map_or("", |(_, label_id)| raw_message(label_id));
    let tabs = Tab::ALL.into_iter().filter(|(tab, _)| has_dashboard || *tab != Tab::Dashboard);
    let tabs = tabs.map(|(tab, label_id)| {
        tab_button(label_id, tab == active_tab).emit_on_click(dispatch, ShellMsg::SelectTab(tab))
    });
    // The key makes each tab open at its top, instead of at the scroll position of the previous one.
    let panel = el("div")
        .key(title.to_owned())
        .class("panel")
        .attr("id", "panel")
        .attr("role", "tabpanel")
        .attr("tabindex", "0")
        .attr("aria-label", title)
        .child(body);
    let list =
        el("div").class("tabs").attr("role", "tablist").attr("aria-label", raw_message("tools-details"));
    fragment().child(list.children(tabs)).child(panel)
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
