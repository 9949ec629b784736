//! The state of the dashboard.

use netsplit_lab::present::monitoring::Dashboard;
use netsplit_lab::scenario::monitoring::{Monitoring, Panel};

use super::alerts::{self, AlertHistory};
use super::examples::matching_truth;
use super::placement::Placement;
use super::plot::{Plot, Sampling};
use super::settings::SettingsForm;

/// The most rows of alerts on the timeline. Further rules share them.
const MAX_ALERT_ROWS: usize = 4;

#[derive(Default)]
pub struct DashboardState {
    /// The monitoring settings with which the run was opened.
    pub(super) config: Monitoring,
    /// The panel on display, with the user's changes.
    pub(super) panel: Panel,
    /// The text in the query editor, which may not have been run yet.
    pub(super) draft: String,
    pub(super) plot: Plot,
    pub(super) alerts: Vec<AlertHistory>,
    /// The number of rows that the alerts take on the timeline.
    pub alert_rows: usize,
    pub(super) metric_names: Vec<String>,
    pub(super) is_server_up: bool,
    /// Rules that failed to evaluate, and limits that were reached.
    pub(super) warnings: Vec<String>,
    pub(super) form: SettingsForm,
    pub placement: Placement,
    /// Whether the user has folded or unfolded the panel.
    pub(super) prefers_folded: Option<bool>,
    /// Whether the run has been opened again, possibly with other settings.
    pub is_new_run: bool,
    /// Whether the run or the panel has changed since the plot was computed.
    pub is_stale: bool,
    /// The time and the number of events for which the plot was computed.
    pub(super) cursor: (u64, u64),
    /// The wall-clock time before which playback does not run the query again.
    pub(super) next_query_ms: f64,
}

impl DashboardState {
    /// Starts over with a run's settings. A query that is being typed survives if the panel is the same.
    pub(super) fn adopt(&mut self, config: Monitoring) {
        if self.panel != config.panel || self.draft.is_empty() {
            self.draft.clone_from(&config.panel.query);
        }
        self.panel = config.panel.clone();
        self.form = SettingsForm::new(&config);
        self.alert_rows =
            config.rules.iter().filter(|rule| rule.record.is_empty()).count().min(MAX_ALERT_ROWS);
        self.config = config;
        (self.is_new_run, self.is_stale) = (false, true);
    }

    /// Makes the draft the panel's query. If it measures something else, the true series changes with it.
    pub(super) fn commit_draft(&mut self) {
        let truth = matching_truth(&self.draft);
        if truth != matching_truth(&self.panel.query) {
            truth.clone_into(&mut self.panel.truth);
        }
        self.panel.query.clone_from(&self.draft);
    }

    /// Returns whether a query for errors has found none, although Prometheus has had time to see failing requests.
    pub(super) fn misses_errors(&self) -> bool {
        let Plot { truth, lines, query_sampling, error, .. } = &self.plot;
        let has_been_scraped = |time: u64| time + self.config.scrape_interval.nanos() <= query_sampling.to;
        self.panel.truth.starts_with("error_")
            && matching_truth(&self.panel.query) == self.panel.truth
            && error.is_none()
            && self.is_server_up
            && truth.iter().any(|(time, value)| *value > 0.0 && has_been_scraped(*time))
            && lines.iter().flat_map(|line| &line.points).all(|(_, value)| *value <= 0.0)
    }

    /// Runs the query and reads the alerts up to the time `now`.
    pub(super) fn follow(&mut self, source: &Dashboard<'_>, now: u64, duration: u64) {
        let step = self.panel.step.map_or_else(|| source.auto_step(0, duration), |step| step.nanos());
        let sampling = Sampling::new(step, now);
        self.plot.run_query(source, &self.panel.query, sampling);
        let truth_sampling = Sampling { from: sampling.from, ..Sampling::new(source.truth_step(), now) };
        self.plot.measure_truth(source, &self.panel.truth, truth_sampling);
        self.metric_names = source.metric_names();
        self.alerts = alerts::histories(source, &self.config.rules, now);
        self.is_server_up = source.is_server_up();
        self.warnings = source.warnings();
        self.is_stale = false;
    }
}
