//! The settings of Prometheus, Alertmanager and the dashboard. They mirror a document's `monitoring` field.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_promql::{self as promql, Error, Options, Query};
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::groups::{Group, RuleFailure};
use super::to_millis;
use crate::PlantedBug;

/// The number of points above which a panel's step is raised.
const MAX_POINTS: u64 = 300;

/// The settings of a monitored run.
pub struct Config {
    /// The time between two scrapes.
    pub scrape_interval: Nanos,
    /// The time after which a scrape fails. It must not exceed the interval.
    pub scrape_timeout: Nanos,
    /// The time between two evaluations of the rules.
    pub evaluation_interval: Nanos,
    /// The ascending upper bounds of the latency histogram's buckets.
    pub buckets: Rc<[Nanos]>,
    /// All rules. Those that [`Self::add_group`] has not added form one group, and are evaluated in this order.
    pub rules: Vec<Rule>,
    /// The rules and templates that are left out because they could not be compiled.
    pub failures: Vec<RuleFailure>,
    /// The delay before a group's first notification.
    pub group_wait: Nanos,
    /// The delay between its later notifications.
    pub group_interval: Nanos,
    /// The panel on the board.
    pub panel: Panel,
    /// The values of the dashboard variables in the panel's query.
    pub variables: BTreeMap<String, String>,
    pub(crate) groups: Vec<Group>,
    pub(crate) bug: PlantedBug,
}

/// A rule that Prometheus evaluates regularly.
pub struct Rule {
    /// The name of the alert, or of the recorded metric.
    pub name: String,
    pub query: Query,
    /// Whether the result raises alerts or is recorded.
    pub kind: RuleKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RuleKind {
    /// Each series is an alert, which fires after it has been pending for this long.
    Alerting(Nanos),
    /// The series are stored.
    Recording,
}

/// The graph on the board.
#[derive(Default)]
pub struct Panel {
    /// The PromQL query.
    pub query: String,
    /// The time between two points, or `None` to choose it automatically.
    pub step: Option<Nanos>,
    /// The id of the true series behind it.
    pub truth: String,
    /// The length of the run, or 0 if it is unknown. A short run is shown whole.
    pub run_length: Nanos,
}

impl Config {
    /// Returns settings without rules or buckets, in which every duration is `interval`.
    pub fn every(interval: Nanos) -> Self {
        Self {
            scrape_interval: interval,
            scrape_timeout: interval,
            evaluation_interval: interval,
            buckets: Rc::default(),
            rules: Vec::new(),
            failures: Vec::new(),
            group_wait: interval,
            group_interval: interval,
            panel: Panel::default(),
            variables: BTreeMap::new(),
            groups: Vec::new(),
            bug: PlantedBug::None,
        }
    }

    /// Returns Grafana's `$__rate_interval` for a step: four scrapes, or one step and one scrape if that is longer.
    pub fn rate_interval(&self, step: Nanos) -> Nanos {
        step.saturating_add(self.scrape_interval).max(4 * self.scrape_interval)
    }

    /// Returns the smallest multiple of the scrape interval that gives a time range a readable number of points.
    pub fn auto_step(&self, from: Nanos, to: Nanos) -> Nanos {
        let step = (to.saturating_sub(from) / MAX_POINTS).max(1).next_multiple_of(self.scrape_interval);
        step.next_multiple_of(MILLISECOND)
    }

    /// Parses a query with Grafana's variables, for a panel with this step and this length of time range.
    ///
    /// # Errors
    /// Fails if the query is invalid or unsupported.
    pub fn parse_panel_query(&self, query: &str, step: Nanos, range: Nanos) -> Result<Query, Error> {
        let built_in =
            [("__rate_interval", self.rate_interval(step)), ("__interval", step), ("__range", range)];
        let lookup = |name: &str| {
            let time = built_in.iter().find_map(|(prefix, time)| Some((name.strip_prefix(prefix)?, *time)));
            match time.map(|(suffix, time)| (suffix, to_millis(time).max(1))) {
                Some(("", millis)) => Some(format!("{millis}ms")),
                Some(("_ms", millis)) => Some(millis.to_string()),
                Some(("_s", millis)) => Some(((millis + 500) / 1000).max(1).to_string()),
                _ => self.variables.get(name).cloned(),
            }
        };
        Query::parse_with_variables(query, &lookup)
    }

    pub(crate) fn query_options(&self) -> Options {
        let planted_bug = match self.bug {
            PlantedBug::IgnoresResets => Some(promql::PlantedBug::IgnoreCounterResets),
            PlantedBug::IgnoresStaleness => Some(promql::PlantedBug::IgnoreStaleMarkers),
            PlantedBug::None | PlantedBug::KeepsPending => None,
        };
        Options { planted_bug, subquery_step: to_millis(self.evaluation_interval), ..Options::default() }
    }
}
