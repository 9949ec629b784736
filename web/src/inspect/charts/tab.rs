//! The Metrics tab of the Details drawer.

use netsplit_lab::i18n::text::{raw_message, translate};
use yew::Callback;

use super::key_distribution::key_distribution;
use super::model::{ChartMsg, ChartSettings};
use super::view::chart_list;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::widgets::controls::{dropdown, option};
use crate::ui::widgets::dom::{El, el, fragment};

/// The time windows that the charts can show (s). 0 means the whole run.
const CHART_WINDOWS: [u64; 4] = [2, 10, 30, 0];

/// Renders the metrics tab: the time window dropdown and the charts.
pub fn metrics_tab(run: &Run, charts: &ChartSettings, dispatch: &Callback<Intent>) -> El {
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
