//! Renders the right column: the settings or the details, or the panel that belongs to a sheet or a screen.

use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::{on_demand, part};
use yew::Callback;

use super::App;
use super::registry::TABS;
use super::shell::island::{IslandKind, island};
use crate::inspect::charts::tab::metrics_tab;
use crate::inspect::event_log::view::event_log_panel;
use crate::inspect::inspector::view::inspector_panel;
use crate::inspect::monitoring::entry::{DASHBOARD_TAB, add_prometheus_button};
use crate::inspect::sheets::cap;
use crate::inspect::sheets::witness::explanation::explanation_panel;
use crate::inspect::spacetime::causes::causes_panel;
use crate::inspect::sweep::view::sweep_side;
use crate::play::verdict::results::{ResultsLocation, comparison_results};
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::{Drawer, Sheet, Tab};
use crate::session::intent::ui::UiMsg;
use crate::session::loading::parts::once_loaded;
use crate::session::run::title::client_count;
use crate::ui::widgets::controls::tab_button;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::workbench::compare::view::shows_results_in_panel;
use crate::workbench::screen::Region;

impl App {
    pub(super) fn view_side(&self) -> Option<El> {
        let Context { ui, dispatch, .. } = &self.cx;
        let side = |class, label_id| el("aside").class(class).attr("aria-label", raw_message(label_id));
        let sheet = ui.sheet.map(|open| on_demand!(part::SHEETS, self.view_sheet_panel(open)));
        if let Some(panel) = sheet.or_else(|| self.view_region(Region::SidePanel)) {
            return Some(side("side docked", "label-analysis").child(panel));
        }
        let (label_id, content) = match ui.drawer {
            _ if ui.mode == Mode::Story => return None,
            Drawer::Why => ("label-analysis", self.why.view(&self.cx)?),
            Drawer::Settings => ("label-setup", once_loaded!(part::WORKBENCH, self.view_settings())?),
            Drawer::Details if ui.offers_details() => {
                ("tools-details", once_loaded!(part::PANELS, self.view_details())?)
            }
            _ => return None,
        };
        let close = el("button")
            .class("btn sm sq drawer-close")
            .attr("aria-label", raw_message("button-close"))
            .emit_on_click(dispatch, UiMsg::ToggleDrawer(Drawer::Closed))
            .child(icon("i-x", ""));
        Some(side("side drawer", label_id).child(content).child(close))
    }

    fn view_sheet_panel(&self, sheet: Sheet) -> El {
        let Context { run, dispatch, .. } = &self.cx;
        match sheet {
            Sheet::Witness(index) => explanation_panel(run, &self.sheets, dispatch, index),
            Sheet::Cap(partition) => cap::side_view(run, &self.sheets, dispatch, partition),
            Sheet::Sweep => sweep_side(run, self.sweep.as_ref(), dispatch),
        }
    }

    fn view_settings(&self) -> El {
        let Context { run, dispatch, .. } = &self.cx;
        // With zero clients configured, keep the workload so that the user can add some.
        let has_clients = client_count(&run.frame) > 0 || run.scenario.workload.clients == 0;
        let kind = IslandKind::SettingsDrawer {
            has_clients: has_clients && !run.screen_layout.hides_workload,
            workload_params: run.screen_layout.workload_params,
        };
        fragment().child(island(kind, run, dispatch)).child(self.view_region(Region::SettingsNote))
    }

    fn view_details(&self) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let can_monitor =
            ui.offers_search() && !run.screen_layout.refuses_monitoring && !run.frame.nodes.is_empty();
        let add_prometheus = add_prometheus_button(&run.scenario, dispatch).filter(|_| can_monitor);
        let has_dashboard = add_prometheus.is_some() || run.screen_layout.has_dashboard_tab;
        let tab = if ui.tab == DASHBOARD_TAB && !has_dashboard { Tab::Metrics } else { ui.tab };
        let body = self.view_region(Region::Tab(tab)).unwrap_or_else(|| match tab {
            Tab::Inspector => inspector_panel(run, ui, dispatch),
            Tab::Metrics if shows_results_in_panel(run, ui) => {
                fragment().child(comparison_results(run, &self.comparison, ResultsLocation::MetricsPanel))
            }
            Tab::Metrics => metrics_tab(run, &self.charts, dispatch),
            Tab::Events => event_log_panel(run, ui, &self.event_log, refs, dispatch),
            Tab::SpaceTime => causes_panel(run, &self.diagram, dispatch),
            DASHBOARD_TAB if add_prometheus.is_some() => fragment()
                .child(el("p").class("empty").child(raw_message("details-dashboard-about")))
                .child(add_prometheus),
            Tab::Screen(_) => fragment(),
        });
        let tabs = TABS.iter().copied().filter(|tab| has_dashboard || *tab != DASHBOARD_TAB);
        details_tabs(tabs, tab, body, dispatch)
    }
}

/// Renders the tabs above `body`, the content of the active one.
fn details_tabs(
    tabs: impl Iterator<Item = Tab>,
    active_tab: Tab,
    body: El,
    dispatch: &Callback<Intent>,
) -> El {
    let title = raw_message(active_tab.label_id());
    let tabs = tabs.map(|tab| {
        tab_button(tab.label_id(), tab == active_tab).emit_on_click(dispatch, UiMsg::SelectTab(tab))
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
