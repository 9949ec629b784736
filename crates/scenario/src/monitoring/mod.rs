//! The `monitoring` field, which adds a Prometheus server and an Alertmanager to any scenario.

mod rules;

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::document::Scenario;
use crate::record::{FieldVisitor, Record};
use crate::section::Contents;
use crate::{Duration, limits};
use rules::Yaml;
pub use rules::{AlertRule, RuleGroup};
pub(crate) use rules::{rule_duration, scalar_text};

/// The id of the system that is always monitored.
pub const SYSTEM: &str = "prometheus";
/// The names of the nodes that monitoring adds: Prometheus and Alertmanager.
pub const NODES: [&str; 2] = ["prom1", "am1"];
/// The ids of the true series that a panel can be drawn over.
pub const TRUTHS: [&str; 8] = [
    "request_rate",
    "error_rate",
    "error_ratio",
    "latency_p50",
    "latency_p99",
    "latency_mean",
    "targets_up",
    "none",
];

pub(crate) const FIELD: &str = "monitoring";

/// Prometheus's timestamps are in milliseconds.
pub(crate) const RESOLUTION: Duration = Duration::from_millis(1);
const DEFAULT_INTERVAL: Duration = Duration::from_secs(60);
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);
/// The default buckets of Prometheus's client libraries (ms).
const DEFAULT_BUCKETS: [u64; 11] = [5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000];

/// Returns the shortest interval that keeps a run of this length within [`limits::SCRAPES`].
pub fn min_interval(run_length: Duration) -> Duration {
    Duration::from_millis(run_length.0.div_ceil(limits::SCRAPES * RESOLUTION.0))
}

/// The settings of Prometheus, Alertmanager and the dashboard. The defaults are those of the products.
#[derive(Clone, Debug, PartialEq)]
pub struct Monitoring {
    /// The time between two scrapes of a target.
    pub scrape_interval: Duration,
    /// The time after which a scrape fails, or `None` for the [default](Self::timeout).
    pub scrape_timeout: Option<Duration>,
    /// The time between two evaluations of the rules.
    pub evaluation_interval: Duration,
    /// The upper bounds of the latency histogram's buckets, in ascending order.
    pub buckets: Vec<Duration>,
    /// The rules outside of `groups`, which are evaluated in this order.
    pub rules: Vec<AlertRule>,
    /// The contents of a Prometheus rule file.
    pub groups: Vec<RuleGroup>,
    /// How long Alertmanager waits before the first notification of a group.
    pub group_wait: Duration,
    /// How long it waits before it notifies about changes to that group.
    pub group_interval: Duration,
    /// The dashboard's panel. It has no effect on the run.
    pub panel: Panel,
}

impl Default for Monitoring {
    fn default() -> Self {
        Self {
            scrape_interval: DEFAULT_INTERVAL,
            scrape_timeout: None,
            evaluation_interval: DEFAULT_INTERVAL,
            buckets: DEFAULT_BUCKETS.map(Duration::from_millis).into(),
            rules: Vec::new(),
            groups: Vec::new(),
            group_wait: Duration::from_secs(30),
            group_interval: Duration::from_secs(300),
            panel: Panel::default(),
        }
    }
}

impl Monitoring {
    /// Returns settings with two common alerts, and with intervals that give a run of this length at least 20 scrapes.
    pub fn for_run(duration: Duration) -> Self {
        Self::for_network(duration, Duration(0))
    }

    /// Like [`Self::for_run`], but a scrape has time for two round trips of this length, even if that leaves fewer scrapes.
    pub fn for_network(duration: Duration, round_trip: Duration) -> Self {
        let mut interval = Duration::from_millis(100);
        for longer in [250, 500, 1_000, 5_000, 15_000, 60_000].map(Duration::from_millis) {
            if longer.0 * 20 <= duration.0 || interval.0 / 2 < round_trip.0 {
                interval = longer;
            }
        }
        let times = |factor: u64| Duration(interval.0 * factor);
        let range = times(4);
        let error_ratio = format!(
            "sum(rate(http_requests_total{{code=~\"5..\"}}[{range}])) / sum(rate(http_requests_total[{range}])) > 0.05"
        );
        Self {
            scrape_interval: interval,
            evaluation_interval: interval,
            rules: vec![
                AlertRule::new("TargetDown", "up == 0", times(2)),
                AlertRule::new("HighErrorRate", &error_ratio, times(2)),
            ],
            group_wait: Duration(interval.0 / 2),
            group_interval: times(5),
            ..Self::default()
        }
    }

    /// Iterates over `rules`, and then over the rules of each group.
    pub fn all_rules(&self) -> impl Iterator<Item = &AlertRule> {
        self.rules.iter().chain(self.groups.iter().flat_map(|group| &group.rules))
    }

    /// Returns the scrape timeout, which defaults to 10 s and is never longer than the scrape interval.
    pub fn timeout(&self) -> Duration {
        self.scrape_timeout.unwrap_or(DEFAULT_TIMEOUT).min(self.scrape_interval)
    }
}

impl Record for Monitoring {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let mut default = Self::default();
        visitor.with_default("scrape_interval", &mut self.scrape_interval, &mut default.scrape_interval);
        visitor.optional("scrape_timeout", &mut self.scrape_timeout);
        visitor.with_default(
            "evaluation_interval",
            &mut self.evaluation_interval,
            &mut default.evaluation_interval,
        );
        visitor.with_default("buckets", &mut self.buckets, &mut default.buckets);
        visitor.optional("rules", &mut self.rules);
        visitor.optional("groups", &mut Yaml::Other(&mut self.groups));
        visitor.with_default("group_wait", &mut self.group_wait, &mut default.group_wait);
        visitor.with_default("group_interval", &mut self.group_interval, &mut default.group_interval);
        visitor.optional("panel", &mut self.panel);
    }
}

impl Contents for Monitoring {
    const SORTS_KEYS: bool = true;
}

/// A dashboard panel.
#[derive(Clone, Debug, PartialEq)]
pub struct Panel {
    /// The PromQL query, which may use Grafana's variables, such as `$__rate_interval`.
    pub query: String,
    /// The time between two points, or `None` to choose it automatically.
    pub step: Option<Duration>,
    /// One of [`TRUTHS`].
    pub truth: String,
    /// The values of the dashboard variables in the query, by their names without `$`.
    pub variables: BTreeMap<String, String>,
}

impl Default for Panel {
    fn default() -> Self {
        let query = "sum(rate(http_requests_total[$__rate_interval]))".to_owned();
        Self { query, step: None, truth: TRUTHS[0].to_owned(), variables: BTreeMap::new() }
    }
}

impl Record for Panel {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let mut default = Self::default();
        visitor.with_default("query", &mut self.query, &mut default.query);
        visitor.optional("step", &mut self.step);
        visitor.with_default("truth", &mut self.truth, &mut default.truth);
        visitor.optional("variables", &mut Yaml::Texts(&mut self.variables));
    }
}

impl Scenario {
    /// Returns whether the run includes Prometheus.
    pub fn has_monitoring(&self) -> bool {
        self.system.algorithm == SYSTEM || self.monitoring.is_some()
    }

    /// Returns the field `monitoring`. Without it, [`SYSTEM`] has the settings for a one-minute run, and any other
    /// system has the defaults.
    pub fn monitoring_settings(&self) -> Cow<'_, Monitoring> {
        match &self.monitoring {
            Some(settings) => Cow::Borrowed(settings),
            None if self.has_monitoring() => Cow::Owned(Monitoring::for_run(Duration::from_secs(60))),
            None => Cow::default(),
        }
    }
}
