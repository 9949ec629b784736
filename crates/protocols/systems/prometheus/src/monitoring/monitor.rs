//! [`Monitor`]: queries on the state of Prometheus and Alertmanager, as Grafana makes them.

use std::cell::OnceCell;

use netsplit_promql::{Error, Labels, METRIC_NAME, Store};
use netsplit_sim::composite::Composite;
use netsplit_sim::time::Nanos;
use netsplit_sim::{Simulation, small};

use super::journal::MAX_TARGETS;
use super::metrics::{ALERTS, Metrics, scrape_samples};
use super::process::Process;
use super::server::MAX_SAMPLES;
use super::{AlertPeriod, Config, Notification, RuleFailure, RuleKind, nanos, to_millis};

/// One series in the result of a range query.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The metric's name and labels.
    pub name: String,
    /// The values at multiples of the step. A missing step is a gap.
    pub points: Vec<(Nanos, f64)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scrape {
    /// Its start, on Prometheus's clock.
    pub(crate) at: Nanos,
    /// The target's name.
    pub(crate) instance: String,
    /// Whether it succeeded.
    pub up: bool,
}

/// Read access to the monitoring of a simulation. While Prometheus is down, queries read its disk.
pub struct Monitor<'a> {
    pub(crate) run: &'a Composite<Process>,
    recalled_server: OnceCell<Option<Process>>,
}

impl<'a> Monitor<'a> {
    /// Returns `None` if the simulation is not monitored.
    pub fn of(simulation: &'a dyn Simulation) -> Option<Self> {
        simulation.overlay().unwrap_or(simulation).as_composite()?.downcast_ref().map(Self::new)
    }

    pub(super) fn new(run: &'a Composite<Process>) -> Self {
        Self { run, recalled_server: OnceCell::new() }
    }

    pub fn settings(&self) -> &'a Config {
        &self.run.journal().config
    }

    /// Returns the time between the points of [`Self::board_truth`], if the system's board draws a true series.
    pub fn board_truth_step(&self) -> Option<Nanos> {
        Some(self.run.journal().reality.as_ref()?.slot_width())
    }

    /// Returns a true series since `from` as the system's board draws it, if it does. Each value is at the end of its step.
    pub fn board_truth(&self, id: &str, from: Nanos) -> Option<Vec<(Nanos, f64)>> {
        let corners = self.run.journal().reality.as_ref()?.series(id, from.saturating_sub(1));
        Some(corners.into_iter().skip(1).step_by(2).collect())
    }

    /// Returns whether Prometheus's process is running.
    pub fn is_server_up(&self) -> bool {
        self.run.core().nodes[self.run.journal().server.index()].up
    }

    pub(crate) fn store(&self) -> &Store {
        let node = self.run.journal().server;
        let recall = || if self.is_server_up() { None } else { self.run.recalled_state(node) };
        match self.recalled_server.get_or_init(recall).as_ref().unwrap_or(&self.run.nodes()[node.index()]) {
            Process::Server(server) => &server.store,
            _ => unreachable!("the journal names the server"),
        }
    }

    /// Evaluates a query at each multiple of `step` from `from` to `to`, but not in the future.
    ///
    /// # Errors
    /// Fails if the query is invalid, unsupported or too expensive.
    pub fn query_range(&self, query: &str, from: Nanos, to: Nanos, step: Nanos) -> Result<Vec<Line>, Error> {
        let config = self.settings();
        let step = nanos(to_millis(step).max(1));
        let query = config.parse_panel_query(query, step, to.saturating_sub(from))?;
        let (start, end) = (to_millis(from.next_multiple_of(step)), to_millis(to.min(self.run.now())));
        if start > end {
            return Ok(Vec::new());
        }
        let result = query.range(self.store(), start, end, to_millis(step), &config.query_options())?;
        let lines = result.iter().map(|series| Line {
            name: series.labels.to_string(),
            points: series.points.iter().map(|(time, value)| (nanos(*time), *value)).collect(),
        });
        Ok(lines.collect())
    }

    /// Returns the stored scrapes from `from` to `to`, oldest first.
    pub fn scrapes(&self, from: Nanos, to: Nanos) -> Vec<Scrape> {
        let (store, mut scrapes) = (self.store(), Vec::new());
        for (series, labels) in store.series_of("up") {
            scrapes.extend(store.samples(series, to_millis(from), to_millis(to)).filter_map(
                |(time, value)| {
                    Some(Scrape {
                        at: nanos(time),
                        instance: labels.get("instance").to_owned(),
                        up: value? > 0.0,
                    })
                },
            ));
        }
        small::sort_by_key(&mut scrapes, |scrape| scrape.at);
        scrapes
    }

    /// Returns the number of targets that were really running at a time, whatever their scrapes said.
    pub fn running_targets(&self, at: Nanos) -> u32 {
        self.run.journal().running.iter().rfind(|(since, _)| *since <= at).map_or(0, |(_, count)| *count)
    }

    /// Returns the names of the stored metrics, in alphabetical order.
    pub fn metric_names(&self) -> Vec<String> {
        self.store().metric_names().map(str::to_owned).collect()
    }

    /// Returns the stored series, once the first scrape of every target has had time to finish.
    pub fn scraped_series(&self) -> Option<&Store> {
        (self.run.now() >= self.settings().scrape_timeout).then(|| self.store())
    }

    /// Returns a store without samples that has every series of one imaginary target, and the metrics of rules.
    pub fn possible_series(&self) -> Store {
        self.series_of_targets(&[Labels::new([("job", "*"), ("instance", "*")])])
    }

    /// Like [`Self::possible_series`], with the labels of each node that is or can become a target. It leaves out the
    /// containers that have yet to start.
    pub fn possible_series_of_nodes(&self) -> Store {
        let (journal, core) = (self.run.journal(), self.run.core());
        let mut targets: Vec<Labels> = journal.targets.values().map(|target| target.labels.clone()).collect();
        let job_of_role = |role| {
            let mut targets = journal.targets.values();
            targets
                .find(|target| core.meta[target.node.index()].role == role)
                .map(|target| target.labels.get("job"))
        };
        for node in core
            .meta
            .iter()
            .take(journal.server.index())
            .filter(|node| !journal.targets.contains_key(&node.name))
        {
            let job = node.name.split_once('.').map(|(part, _)| part).or_else(|| job_of_role(node.role));
            targets.extend(job.map(|job| Labels::new([("job", job), ("instance", node.name.as_str())])));
        }
        targets.truncate(MAX_TARGETS);
        self.series_of_targets(&targets)
    }

    fn series_of_targets(&self, targets: &[Labels]) -> Store {
        let (config, mut store) = (self.settings(), Store::default());
        let page = Metrics::complete(&config.buckets, self.run.journal().reality.is_some());
        for (labels, _) in targets.iter().flat_map(|target| scrape_samples(target, Some(&page), 0)) {
            store.series_id(&labels);
        }
        let recorded = config.rules.iter().filter(|rule| rule.kind == RuleKind::Recording);
        for name in recorded.map(|rule| rule.name.as_str()).chain([ALERTS]) {
            store.series_id(&Labels::new([(METRIC_NAME, name)]));
        }
        store
    }

    /// Returns the alerts so far, oldest first.
    pub fn alerts(&self) -> Vec<AlertPeriod> {
        self.run.journal().alerts.to_vec()
    }

    /// Returns the notifications so far, oldest first.
    pub fn notifications(&self) -> Vec<Notification> {
        self.run.journal().notifications.to_vec()
    }

    /// Iterates over the names of the rules that have failed to evaluate, each with its latest error.
    pub fn rule_errors(&self) -> impl Iterator<Item = (&str, &Error)> {
        let failures = self.settings().failures.iter().chain(self.rule_failures());
        failures
            .filter(|failure| failure.template.is_none())
            .map(|failure| (failure.rule.as_str(), &failure.error))
    }

    /// Iterates over the latest failure of each rule and each template during the run.
    pub fn rule_failures(&self) -> impl Iterator<Item = &RuleFailure> {
        self.run.journal().failures.values()
    }

    /// Returns the maximum numbers of targets and of samples if one of them has been reached, so that data is missing.
    pub fn reached_limits(&self) -> Option<(usize, usize)> {
        let is_reached =
            self.run.journal().targets.len() >= MAX_TARGETS || self.store().sample_count() >= MAX_SAMPLES;
        is_reached.then_some((MAX_TARGETS, MAX_SAMPLES))
    }
}
