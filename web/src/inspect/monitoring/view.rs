//! The panel: a header, the query editor and the chart.

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::monitoring;
use yew::Callback;

use super::alerts::AlertHistory;
use super::entry::{DASHBOARD_DIALOG, DashboardMsg, Slot};
use super::examples::truth_message;
use super::model::DashboardState;
use super::{chart, editor};
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::run::model::Run;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::stage::surfaces::Refs;

/// The shared inputs of the dashboard's views.
pub struct Page<'a> {
    pub state: &'a DashboardState,
    pub run: &'a Run,
    pub ui: &'a Ui,
    pub refs: &'a Refs,
    pub dispatch: &'a Callback<Intent>,
    /// The measured size of the chart (px).
    pub chart_size: (f64, f64),
}

impl Page<'_> {
    pub(super) fn button(&self, class: &'static str, label_id: &'static str, msg: DashboardMsg) -> El {
        el("button").class(class).emit_on_click(self.dispatch, msg).child(raw_message(label_id))
    }

    pub(super) fn icon_button(&self, icon_id: &str, label_id: &'static str, msg: DashboardMsg) -> El {
        el("button")
            .class("btn sm sq")
            .attr("aria-label", raw_message(label_id))
            .attr("title", raw_message(label_id))
            .emit_on_click(self.dispatch, msg)
            .child(icon(icon_id, "i16"))
    }

    pub(super) fn is_dialog_open(&self) -> bool {
        self.ui.dialog == Some(DASHBOARD_DIALOG)
    }
}

pub fn panel(page: &Page<'_>) -> Option<El> {
    let placement = page.state.placement;
    if page.ui.sheet.is_some() || page.ui.shows_diagram() {
        return None;
    }
    let body = || {
        fragment()
            .child(editor::query_editor(page))
            .child(placement.has_chart.then(|| chart::chart(page)))
            .child(editor::query_options(page))
    };
    let css = placement
        .area
        .map(|area| format!("width:{}px;height:{}px;--scale:{}", area.width, area.height, placement.scale));
    let panel = el("section")
        .class(if placement.is_folded { "dashboard folded" } else { "dashboard" })
        .attr("aria-label", raw_message("dashboard-title"))
        .bool_attr("data-replaces-board", placement.replaces_board)
        .optional_attr("data-css", css)
        .child(header(page))
        .child((!placement.is_folded && !page.is_dialog_open()).then(body));
    Some(panel)
}

fn header(page: &Page<'_>) -> El {
    let DashboardState { panel, placement, .. } = page.state;
    let title_id =
        if panel.truth == "none" { "dashboard-title".to_owned() } else { truth_message(&panel.truth) };
    let run_name = page.run.is_comparing().then(|| el("span").child("A: "));
    let fold = (placement.slot == Slot::BelowStage).then(|| {
        if !placement.is_folded && page.ui.lesson.is_some() && crate::ui::browser::is_phone() {
            // The panel covers the map there.
            let button =
                el("button").class("btn sm line").emit_on_click(page.dispatch, DashboardMsg::ToggleFolded);
            return button.child(raw_message("stage-map"));
        }
        let icon_id = if placement.is_folded { "i-up" } else { "i-down" };
        page.icon_button(icon_id, "dashboard-fold", DashboardMsg::ToggleFolded)
            .attr("aria-expanded", !placement.is_folded)
    });
    let open = page.icon_button("i-sliders", "dashboard-open", DashboardMsg::OpenDialog);
    let summary = match page.run.scenario.system.algorithm.as_str() {
        _ if !placement.is_folded => source_status(page.state),
        // This system's own counters already show the values.
        monitoring::SYSTEM => el("p").child(el("code").child(&panel.query)),
        _ => current_values(page.state),
    };
    el("header")
        .child(el("h2").child(run_name).child(translate(&title_id, &[])))
        .child(summary)
        .child(most_urgent_alert(&page.state.alerts))
        .child(open.attr("aria-haspopup", "dialog"))
        .child(fold)
}

fn source_status(state: &DashboardState) -> El {
    if !state.is_server_up {
        return el("p").child(el("b").class("c-bad").child(raw_message("dashboard-server-down")));
    }
    let interval = format::duration(state.config.scrape_interval.nanos());
    el("p").child(translate("dashboard-source", &[("interval", interval)]))
}

fn current_values(state: &DashboardState) -> El {
    let entry =
        |class: &'static str, id, value| el("b").class(class).child(format!("{}: {value}", raw_message(id)));
    el("p")
        .child(entry("series-0", "dashboard-title", state.plot.query_value()))
        .child(state.plot.truth_value().map(|value| entry("series-truth", "dashboard-really-short", value)))
}

fn most_urgent_alert(alerts: &[AlertHistory]) -> Option<El> {
    let active = alerts.iter().filter_map(|history| Some((history.current?, history)));
    let (phase, history) = active.max_by_key(|(phase, _)| *phase as u8)?;
    let text = format!("{}: {}", history.name, phase.label());
    let title = format!("{text}\n{}", history.details_at(u64::MAX)).trim_end().to_owned();
    Some(el("span").class(format!("alert-badge {}", phase.class())).attr("title", title).child(text))
}
