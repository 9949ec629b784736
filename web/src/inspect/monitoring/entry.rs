//! The dashboard's messages, and its connection to the rest of the app.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::{Scenario, monitoring};
use yew::Callback;

use super::model::{DashboardScreen, DashboardState};
use super::view::{self, Page};
use super::{dialog, lane, update};
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::overlay::{Dialog, Tab};
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::loading::systems::MONITORING_PARTS;
use crate::ui::browser;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::workbench::screen::{Input, Region, Screen, Stages};

/// A PromQL query on the run, or the button that adds Prometheus to it.
pub(crate) const DASHBOARD_TAB: Tab = Tab::Screen("details-dashboard");
/// The larger panel, with the settings of Prometheus.
pub(super) const DASHBOARD_DIALOG: Dialog =
    Dialog::Screen { class: "dlg wide dashboard-dialog", title_id: "dashboard-title", places_focus: false };

#[derive(Clone, Debug)]
pub enum DashboardMsg {
    AddPrometheus,
    RemovePrometheus,
    /// Folds the panel into one line, or unfolds it.
    ToggleFolded,
    OpenDialog,
    EditQuery(String),
    RunQuery,
    /// Runs a query from the list of examples.
    ChooseExample(String),
    /// Sets the step in nanoseconds. `None` chooses it automatically.
    SetStep(Option<u64>),
    /// Sets the id of the true series that the query is drawn over.
    SetTruth(String),
    EditSetting(Setting, String),
    AddRule,
    RemoveRule(usize),
    /// Simulates the run again with the settings in the form.
    ApplySettings,
}

impl FeatureMsg for DashboardMsg {
    fn parts(&self) -> Vec<&'static str> {
        MONITORING_PARTS.to_vec()
    }

    fn sets_field_text(&self) -> bool {
        matches!(self, Self::EditQuery(_))
    }
}

/// A field of the settings form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    Interval(usize),
    Buckets,
    Rule { row: usize, column: usize },
}

/// A place in the page that can hold the panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Slot {
    /// Beside the map and below the board.
    Stage,
    /// In a tab of the details.
    Side,
    #[default]
    BelowStage,
}

pub fn new_screen() -> Box<dyn Screen> {
    Box::<DashboardScreen>::default()
}

impl Screen for DashboardScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        if let Some(msg) = msg.get::<DashboardMsg>().cloned() {
            update::update(self, cx, msg);
        }
    }

    fn refresh(&mut self, stages: &Stages<'_>, cx: &mut Context) {
        update::refresh(self, stages, cx);
        let Some(DashboardState { placement, alert_rows, .. }) = &self.state else { return };
        let monitors =
            cx.run.frame.nodes.iter().filter(|node| monitoring::NODES.contains(&node.name.as_str()));
        let layout = &mut cx.run.screen_layout;
        layout.observer_count = monitors.count() as u64;
        layout.has_dashboard_tab = placement.slot == Slot::Side;
        layout.alert_rows = *alert_rows;
        if layout.large_room.is_some() {
            return;
        }
        layout.stage_panel = placement.area;
        (layout.replaces_board, layout.replaces_graph) = (placement.replaces_board, placement.has_chart);
    }

    fn view(&self, region: Region<'_>, stages: &Stages<'_>, cx: &Context) -> Option<El> {
        let (Context { run, ui, dispatch, .. }, surfaces) = (cx, stages.surfaces);
        let state = self.state.as_ref()?;
        let page = &Page {
            state,
            run,
            ui,
            refs: &surfaces.refs,
            dispatch,
            chart_size: surfaces.dashboard_chart_size,
        };
        match (region, state.placement.slot) {
            (Region::InStage, Slot::Stage)
            | (Region::Tab(DASHBOARD_TAB), Slot::Side)
            | (Region::BelowStage, Slot::BelowStage) => view::panel(page),
            (Region::Alerts(area), _) => Some(lane::draw(state, area)),
            (Region::Dialog, _) => dialog::body(page),
            _ => None,
        }
    }

    fn translate_input(&self, input: Input<'_>, _ui: &Ui) -> Option<Intent> {
        let is_in_query =
            matches!(input, Input::Enter(element) if browser::is_inside(element, ".query-text"));
        is_in_query.then(|| DashboardMsg::RunQuery.into())
    }

    fn invalidate(&mut self, is_new_run: bool) {
        if let Some(state) = &mut self.state {
            state.is_stale = true;
            state.is_new_run |= is_new_run;
        }
    }
}

/// Renders "What would your dashboard have shown?", unless the run is already monitored.
pub fn add_prometheus_button(scenario: &Scenario, dispatch: &Callback<Intent>) -> Option<El> {
    (!scenario.has_monitoring()).then(|| {
        el("button")
            .class("btn line dashboard-add")
            .emit_on_click(dispatch, DashboardMsg::AddPrometheus)
            .child(icon("i-chart", "i16"))
            .child(raw_message("side-add-prometheus"))
    })
}
