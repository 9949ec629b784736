//! The state of the dashboard.

use netsplit_lab::present::monitoring::{Dashboard, RuleWarning};
use netsplit_lab::scenario::monitoring::{Monitoring, Panel};

use super::alerts::{self, AlertHistory};
use super::examples::matching_truth;
use super::placement::Placement;
use super::plot::Plot;
use super::settings::SettingsForm;

/// The most rows of alerts on the timeline. If there are more rules, the last row counts the rest.
const MAX_ALERT_ROWS: usize = 5;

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
    /// A summary of `rule_warnings`, and the limits that were reached.
    pub(super) warnings: Vec<String>,
    pub(super) rule_warnings: Vec<RuleWarning>,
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
        self.alert_rows = alerts::names(&config).len().min(MAX_ALERT_ROWS);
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
        let Plot { truth, lines, query_sampling, .. } = &self.plot;
        // No query can show the errors from before its first point.
        let Some((start, _)) = lines.first().and_then(|line| line.points.first()) else { return false };
        let has_been_scraped =
            |time: u64| *start < time && time + self.config.scrape_interval.nanos() <= query_sampling.to;
        self.panel.truth.starts_with("error_")
            && matching_truth(&self.panel.query) == self.panel.truth
            && self.is_server_up
            && truth.iter().any(|(time, value)| *value > 0.0 && has_been_scraped(*time))
            && lines.iter().flat_map(|line| &line.points).all(|(_, value)| *value <= 0.0)
    }

    /// Runs the query and reads the alerts up to the time `now`.
    pub(super) fn follow(&mut self, source: &Dashboard<'_>, now: u64, duration: u64) {
        self.plot.follow(source, &self.panel, now, duration);
        self.metric_names = source.metric_names();
        self.alerts = alerts::histories(source, &self.config, now);
        self.is_server_up = source.is_server_up();
        (self.warnings, self.rule_warnings) = (source.warnings(), source.rule_warnings());
        self.is_stale = false;
    }
}

/// The dashboard. It has a state while the run is monitored.
#[derive(Default)]
pub(super) struct DashboardScreen {
    pub state: Option<DashboardState>,
}

#[cfg(test)]
mod tests {
    use netsplit_lab::Experiment;
    use netsplit_lab::present::monitoring;
    use netsplit_lab::scenario::{Duration, Fault, Scenario, Target};

    use super::*;
    use crate::inspect::monitoring::examples::EXAMPLES;

    /// Returns the dashboard of a 20-second run of Raft in which `target` crashes after five seconds.
    fn after_crash(target: Target, query: &str, second: u64) -> DashboardState {
        after_faults(vec![Fault { target, ..Fault::new(Duration::from_secs(5), "crash") }], query, second)
    }

    fn after_faults(faults: Vec<Fault>, query: &str, second: u64) -> DashboardState {
        monitored(&Monitoring::for_run(Duration::from_secs(20)), faults, query, second)
    }

    fn monitored(config: &Monitoring, faults: Vec<Fault>, query: &str, second: u64) -> DashboardState {
        let mut scenario = Scenario::new("leader_election", "raft");
        scenario.duration = Duration::from_secs(20);
        scenario.faults = faults;
        scenario.monitoring = Some(config.clone().into());
        let mut experiment = Experiment::open(&scenario).expect("a valid scenario");
        let now = Duration::from_secs(second).nanos();
        while !experiment.advance(now, u64::MAX).done {}
        let source = monitoring::dashboard(&experiment).expect("a monitored run");
        let mut state = DashboardState::default();
        state.adopt(source.config());
        query.clone_into(&mut state.draft);
        state.commit_draft();
        state.follow(&source, now, scenario.duration.nanos());
        state
    }

    #[test]
    fn a_query_misses_errors_only_if_requests_fail_and_it_could_have_shown_them() {
        let servers = || Target::Role("server".to_owned());
        let [(_, requests), _, (_, errors), ..] = EXAMPLES;
        let mut state = after_crash(servers(), errors, 15);
        assert!(state.misses_errors());
        assert!(!after_crash(servers(), errors, 4).misses_errors(), "no request has failed yet");
        assert!(!after_crash(servers(), requests, 15).misses_errors(), "the query is not about errors");
        state.is_server_up = false;
        assert!(!state.misses_errors(), "Prometheus is down");
        state.is_server_up = true;
        state.plot.lines[0].points[0].1 = 1.0;
        assert!(!state.misses_errors(), "the query has found errors");
    }

    #[test]
    fn an_empty_result_is_explained() {
        let hint = |query| after_faults(Vec::new(), query, 3).plot.hint;
        for (query, cause) in [("sum(upp)", "upp"), ("rate(up[500ms])", "500ms"), ("up{job='api'}", "server")]
        {
            assert!(hint(query).is_some_and(|hint| hint.contains(cause)), "{query}");
        }
        for query in ["up == 0", "ALERTS", "max_over_time(up{job='$job'}[1s]) > 1"] {
            assert_eq!(hint(query), None, "{query}");
        }
    }

    #[test]
    fn rules_with_one_name_share_a_history_that_has_their_labels_and_annotations() {
        let mut config = Monitoring::for_run(Duration::from_secs(20));
        config.rules[1] = config.rules[0].clone();
        config.rules[1].labels.insert("severity".to_owned(), "page".to_owned());
        config.rules[1].annotations.insert("summary".to_owned(), "{{ $labels.instance }} is down".to_owned());
        let crash =
            Fault { target: Target::Node("n1".to_owned()), ..Fault::new(Duration::from_secs(5), "crash") };
        let state = monitored(&config, vec![crash], "up", 15);
        assert_eq!((state.alerts.len(), state.alert_rows), (1, 1));
        let details = state.alerts[0].details_at(state.plot.query_sampling.to);
        assert!(details.ends_with("severity=\"page\"}\nsummary: n1 is down"), "{details}");
    }

    #[test]
    fn a_crash_of_prometheus_does_not_resolve_an_alert() {
        let crash = |second, node: &str| Fault {
            target: Target::Node(node.to_owned()),
            ..Fault::new(Duration::from_secs(second), "crash")
        };
        let alert = &after_faults(vec![crash(5, "n1"), crash(12, "prom1")], "up", 15).alerts[0];
        assert_eq!(alert.events().last().map(|(_, text)| *text), Some("lost when Prometheus crashed"));
        let first = &alert.periods[0];
        assert_eq!(
            alerts::changes(first).last(),
            Some(&(first.ended_at.unwrap(), "lost when Prometheus crashed"))
        );
    }

    #[test]
    fn an_alert_is_not_in_the_grouping_delay_unless_alertmanager_has_it() {
        let crashed = Target::Nodes(vec!["n1".to_owned(), "am1".to_owned()]);
        assert_eq!(after_crash(crashed, "up", 15).alerts[0].current, Some(alerts::Phase::Undelivered));
        let alert = &after_crash(Target::Node("n1".to_owned()), "up", 15).alerts[0];
        let phases: Vec<_> = alert.spans.iter().map(|span| span.phase).collect();
        assert_eq!(phases, [alerts::Phase::Pending, alerts::Phase::Grouping, alerts::Phase::Notified]);
    }
}
