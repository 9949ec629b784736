//! Renders the right column: the settings or the details, or the panel that belongs to a sheet or a screen.

use netsplit_lab::i18n::text::raw_message;
use netsplit_on_demand::part;

use super::App;
use crate::compare::results::{ResultsLocation, comparison_results};
use crate::compare::view::shows_results_in_panel;
use crate::context::Context;
use crate::event_log::view::event_log_panel;
use crate::inspector::view::inspector_panel;
use crate::loading::parts::once_loaded;
use crate::run::title::client_count;
use crate::screens::{Region, add_prometheus_button};
use crate::sheets::entry::sheet_side;
use crate::shell::details::{details_tabs, metrics_tab};
use crate::shell::island::{IslandKind, IslandProps, island};
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, ShellMsg, Tab};
use crate::spacetime::causes::causes_panel;
use crate::widgets::dom::{El, el, fragment};
use crate::widgets::icons::icon;

impl App {
    pub(super) fn view_side(&self) -> Option<El> {
        let Context { run, ui, dispatch, .. } = &self.cx;
        let side = |class, label_id| el("aside").class(class).attr("aria-label", raw_message(label_id));
        let sheet = ui.sheet.map(|open| sheet_side(run, &self.sheets, self.sweep.as_ref(), dispatch, open));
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
            .emit_on_click(dispatch, ShellMsg::ToggleDrawer(Drawer::Closed))
            .child(icon("i-x", ""));
        Some(side("side drawer", label_id).child(content).child(close))
    }

    fn view_settings(&self) -> El {
        let Context { run, dispatch, .. } = &self.cx;
        // With zero clients configured, keep the workload so that the user can add some.
        let has_clients = client_count(&run.frame) > 0 || run.scenario.workload.clients == 0;
        let kind = IslandKind::SettingsDrawer {
            has_clients: has_clients && !run.screen_layout.hides_workload,
            workload_params: run.screen_layout.workload_params,
        };
        fragment()
            .child(island(IslandProps::new(kind, run, dispatch)))
            .child(self.view_region(Region::SettingsNote))
    }

    fn view_details(&self) -> El {
        let (Context { run, ui, dispatch, .. }, refs) = (&self.cx, &self.surfaces.refs);
        let can_monitor =
            ui.offers_search() && !run.screen_layout.refuses_monitoring && !run.frame.nodes.is_empty();
        let add_prometheus = add_prometheus_button(&run.scenario, dispatch).filter(|_| can_monitor);
        let has_dashboard = add_prometheus.is_some() || run.screen_layout.has_dashboard_tab;
        let tab = if ui.tab == Tab::Dashboard && !has_dashboard { Tab::Metrics } else { ui.tab };
        let body = match tab {
            Tab::Inspector => {
                self.view_region(Region::Inspector).unwrap_or_else(|| inspector_panel(run, ui, dispatch))
            }
            Tab::Metrics if shows_results_in_panel(run, ui) => {
                fragment().child(comparison_results(run, &self.comparison, ResultsLocation::MetricsPanel))
            }
            Tab::Metrics => metrics_tab(run, &self.charts, dispatch),
            Tab::Events => event_log_panel(run, ui, &self.event_log, refs, dispatch),
            Tab::SpaceTime => causes_panel(run, &self.diagram, dispatch),
            Tab::Dashboard => match add_prometheus {
                Some(button) => fragment()
                    .child(el("p").class("empty").child(raw_message("details-dashboard-about")))
                    .child(button),
                None => fragment().child(self.view_region(Region::Dashboard)),
            },
        };
        details_tabs(tab, has_dashboard, body, dispatch)
    }
}
