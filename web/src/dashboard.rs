//! The button that adds Prometheus to a run, and the calls into `monitoring`.
//!
//! The calls go through function pointers, and happen only for monitored runs. That lets `xtask::split` move the
//! dashboard into a part that is downloaded with the first such run.

use std::hint::black_box;

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::monitoring::{self, Panel};
use yew::Callback;

use crate::app::App;
use crate::app::msg::Msg;
use crate::monitoring::model::DashboardState;
use crate::monitoring::view::Page;
use crate::monitoring::{dialog, lane, update, view};
use crate::run::model::Run;
use crate::widgets::dom::{El, el};
use crate::widgets::icons::icon;

/// The name of the part that draws the dashboard.
pub const DASHBOARD_PART: &str = "dashboard";
/// The parts that a monitored run needs: PromQL, the Prometheus server and the dashboard.
pub const MONITORING_PARTS: [&str; 3] = ["monitoring", monitoring::SYSTEM, DASHBOARD_PART];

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
    /// At the bottom of the right column.
    Side,
    #[default]
    BelowStage,
}

/// The space for alerts on a timeline (px).
pub struct AlertArea<'a> {
    /// Returns the x coordinate of a time.
    pub x: &'a dyn Fn(u64) -> f64,
    pub top: f64,
    pub height: f64,
}

impl App {
    /// Handles a message from the dashboard.
    pub fn update_dashboard(&mut self, msg: DashboardMsg) {
        black_box::<fn(&mut Self, DashboardMsg)>(update::update)(self, msg);
    }

    /// Brings the dashboard up to date with the run. It exists only while the run is monitored.
    pub fn refresh_dashboard(&mut self) {
        if self.run.dashboard.is_some() || self.run.scenario.has_monitoring() {
            black_box::<fn(&mut Self)>(update::refresh)(self);
        }
    }

    /// Renders the panel if it belongs in `slot`.
    pub fn view_dashboard(&self, slot: Slot) -> Option<El> {
        let page = self.dashboard_page().filter(|page| page.state.placement.slot == slot)?;
        black_box::<fn(&Page<'_>) -> Option<El>>(view::panel)(&page)
    }

    /// Renders the body of the dashboard's dialog, if it is open.
    pub fn view_dashboard_dialog(&self) -> Option<El> {
        black_box::<fn(&Page<'_>) -> Option<El>>(dialog::body)(&self.dashboard_page()?)
    }

    fn dashboard_page(&self) -> Option<Page<'_>> {
        let Self { run, ui, refs, dispatch, .. } = self;
        let state = run.dashboard.as_deref()?;
        Some(Page { state, run, ui, refs, dispatch, chart_size: self.surfaces.dashboard_chart_size })
    }
}

/// Returns the number of rows that the run's alerts take on a timeline.
pub fn alert_rows(run: &Run) -> usize {
    run.dashboard.as_ref().map_or(0, |state| state.alert_rows)
}

/// Draws the alerts on a timeline.
pub fn alert_lane(run: &Run, area: &AlertArea<'_>) -> Option<El> {
    Some(black_box::<fn(&DashboardState, &AlertArea<'_>) -> El>(lane::draw)(run.dashboard.as_deref()?, area))
}

/// Replaces the panel of a monitored scenario.
pub fn store_panel(scenario: &mut Scenario, panel: &Panel) {
    black_box::<fn(&mut Scenario, &Panel)>(update::store_panel)(scenario, panel);
}

/// Renders "What would your dashboard have shown?", unless the run is already monitored.
pub fn add_prometheus_button(scenario: &Scenario, dispatch: &Callback<Msg>) -> Option<El> {
    (!scenario.has_monitoring()).then(|| {
        el("button")
            .class("btn line dashboard-add")
            .emit_on_click(dispatch, DashboardMsg::AddPrometheus)
            .child(icon("i-chart", "i16"))
            .child(raw_message("side-add-prometheus"))
    })
}
