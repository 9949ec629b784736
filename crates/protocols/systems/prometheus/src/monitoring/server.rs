//! The Prometheus server's scrape loop and storage, after `scrape/scrape.go`.
//!
//! A sample has the time at which its scrape started. A series that was in a target's previous scrape but is missing
//! from this one is marked stale, and a failed scrape counts as an empty one. `up` records the outcome.

use std::collections::BTreeMap;
use std::rc::Rc;

use netsplit_parts::host::Envelope;
use netsplit_promql::{Labels, Store};
use netsplit_sim::node::Storage;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{Ctx, NodeId};

use super::journal::Report;
use super::metrics::{Metrics, scrape_samples};
use super::process::{Process, Timer, Wire};
use super::rules::ActiveAlert;
use super::{Config, to_millis};

/// With this many samples, the storage counts as full. This bounds the memory of a run.
pub(super) const MAX_SAMPLES: usize = 3_000_000;

/// The address of a metrics endpoint.
#[derive(Clone)]
pub(crate) struct Target {
    pub node: NodeId,
    pub endpoint: Option<u64>,
    /// The labels `job` and `instance`.
    pub labels: Labels,
}

/// The targets from service discovery, by instance.
pub(super) type Targets = Rc<BTreeMap<String, Target>>;

/// The result of one scrape or rule evaluation.
pub(crate) struct Batch {
    time: i64,
    samples: Vec<(Labels, f64)>,
    stale: Vec<Labels>,
}

impl Batch {
    /// Returns false if a sample was rejected as out of order, which happens after the clock is set back.
    fn append_to(&self, store: &mut Store) -> bool {
        for labels in &self.stale {
            let series = store.series_id(labels);
            store.mark_stale(series, self.time);
        }
        let mut is_in_order = true;
        for (labels, value) in &self.samples {
            let series = store.series_id(labels);
            is_in_order &= store.append(series, self.time, *value);
        }
        is_in_order
    }
}

/// The samples in the write-ahead log, which Prometheus does not sync after each scrape.
#[derive(Clone, Default)]
pub(crate) struct Disk(pub Store);

impl Storage for Disk {
    type Write = Rc<Batch>;

    fn apply(&mut self, batch: Rc<Batch>) {
        batch.append_to(&mut self.0);
    }
}

/// The origin of a batch.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    Target(Labels),
    Rule(u32),
}

#[derive(Clone)]
pub(crate) struct Server {
    pub config: Rc<Config>,
    pub store: Store,
    /// Whether the latest scrape of each target succeeded.
    pub health: BTreeMap<Labels, bool>,
    pub(super) alertmanager: NodeId,
    pub(super) targets: Targets,
    /// The alerts, by the index of their rule and their labels.
    pub(super) alerts: BTreeMap<u32, BTreeMap<Labels, ActiveAlert>>,
    pub(super) reports: Vec<Report>,
    /// The next scrape and the next evaluation of each group, on the monotonic clock.
    pub scrape_due: Nanos,
    pub(super) evaluations_due: Vec<Nanos>,
    latest_batches: BTreeMap<Source, Rc<Batch>>,
    in_flight: BTreeMap<u64, Target>,
    last_number: u64,
    /// The start of the scrapes in flight, as a timestamp and on the monotonic clock.
    pub scrape_start: (i64, Nanos),
    /// Whether the disk has yet to respond since the last scrape started.
    pub(super) awaits_disk: bool,
}

/// Advances `due` to the next tick and sets its timer. Ticks that were missed during a pause are dropped.
pub(super) fn schedule_tick(due: &mut Nanos, interval: Nanos, timer: Timer, ctx: &mut Ctx<'_, Process>) {
    *due += (ctx.elapsed().saturating_sub(*due) / interval + 1) * interval;
    ctx.set_timer(*due - ctx.elapsed(), timer);
}

impl Server {
    pub(super) fn new(config: Rc<Config>, alertmanager: NodeId) -> Self {
        Self {
            config,
            store: Store::default(),
            health: BTreeMap::new(),
            alertmanager,
            targets: Targets::default(),
            alerts: BTreeMap::new(),
            reports: Vec::new(),
            scrape_due: 0,
            evaluations_due: Vec::new(),
            latest_batches: BTreeMap::new(),
            in_flight: BTreeMap::new(),
            last_number: 0,
            scrape_start: (0, 0),
            awaits_disk: false,
        }
    }

    pub(super) fn start(&mut self, ctx: &mut Ctx<'_, Process>) {
        let clock = ctx.clock();
        self.scrape_due = clock.next_multiple_of(self.config.scrape_interval) - clock;
        ctx.set_timer(self.scrape_due, Timer::Scrape);
        for group in 0..self.config.groups.len() {
            let due = self.config.schedule(group).next(clock) - clock;
            self.evaluations_due.push(due);
            ctx.set_timer(due, Timer::Evaluate(group as u32));
        }
        // A late response to an earlier incarnation must not match a new scrape.
        self.last_number = u64::from(ctx.incarnation()) << 32;
        self.reports.push(Report::Started);
        if ctx.incarnation() > 0 {
            ctx.note(|| Text::new("prometheus-restarts").with("count", self.store.sample_count() as u64));
        }
    }

    /// Returns whether a scrape of this node is waiting for its response.
    pub(crate) fn is_scraping(&self, node: NodeId) -> bool {
        self.in_flight.values().any(|target| target.node == node)
    }

    pub(super) fn scrape(&mut self, ctx: &mut Ctx<'_, Process>) {
        self.fail_scrapes(&|_, _| true, ctx);
        // A stalled disk blocks appends to the log, and with them the scrape loop.
        if self.awaits_disk {
            return schedule_tick(&mut self.scrape_due, self.config.scrape_interval, Timer::Scrape, ctx);
        }
        self.awaits_disk = true;
        ctx.sync_other_file(0);
        let time = to_millis(ctx.clock());
        self.scrape_start = (time, ctx.elapsed());
        let is_removed = |labels: &&Labels| !self.targets.contains_key(labels.get("instance"));
        for labels in self.health.keys().filter(is_removed).cloned().collect::<Vec<_>>() {
            self.health.remove(&labels);
            self.commit(Source::Target(labels), time, Vec::new(), ctx);
        }
        for target in self.targets.values() {
            self.last_number += 1;
            self.in_flight.insert(self.last_number, target.clone());
            let request = Wire::Scrape { number: self.last_number, endpoint: target.endpoint };
            ctx.send_within(target.node, Envelope::Server(request), self.config.scrape_timeout);
        }
        ctx.set_timer(self.config.scrape_timeout, Timer::ScrapeTimeout(self.last_number));
        schedule_tick(&mut self.scrape_due, self.config.scrape_interval, Timer::Scrape, ctx);
    }

    /// Fails the scrapes in flight whose number and node `is_affected` accepts.
    pub(super) fn fail_scrapes(
        &mut self,
        is_affected: &dyn Fn(u64, NodeId) -> bool,
        ctx: &mut Ctx<'_, Process>,
    ) {
        let affected = self.in_flight.iter().filter(|(number, target)| is_affected(**number, target.node));
        for number in affected.map(|(number, _)| *number).collect::<Vec<_>>() {
            self.finish_scrape(number, None, ctx);
        }
    }

    pub(super) fn finish_scrape(&mut self, number: u64, page: Option<&Metrics>, ctx: &mut Ctx<'_, Process>) {
        let Some(Target { node, labels, .. }) = self.in_flight.remove(&number) else { return };
        let ((time, started), is_up) = (self.scrape_start, page.is_some());
        let samples = scrape_samples(&labels, page, ctx.elapsed() - started);
        let is_stored = self.commit(Source::Target(labels.clone()), time, samples, ctx);
        // Prometheus also reports a target as down if it cannot store the samples.
        let previous = self.health.insert(labels.clone(), is_up && is_stored);
        let outcome =
            |id| Text::new(id).with("target", node).with("was_down", u32::from(previous == Some(false)));
        match page {
            _ if !is_stored => ctx.note(|| Text::new("prometheus-not-stored").with("target", node)),
            Some(page) => ctx.note(|| outcome("prometheus-scraped").with("value", page.requests())),
            None if previous == Some(true) => {
                ctx.notable(|| outcome("prometheus-scrape-failed"));
                self.reports.push(Report::TargetLost(labels, time));
            }
            None => ctx.note(|| outcome("prometheus-scrape-failed")),
        }
        if self.in_flight.is_empty() {
            self.reports.push(Report::ScrapesFinished(time));
        }
    }

    /// Stores samples, and marks the series that their source no longer has as stale. Returns whether it succeeded.
    pub(super) fn commit(
        &mut self,
        source: Source,
        time: i64,
        mut samples: Vec<(Labels, f64)>,
        ctx: &mut Ctx<'_, Process>,
    ) -> bool {
        if samples.is_empty() && !self.latest_batches.contains_key(&source) {
            return true;
        }
        samples.sort_unstable_by(|a, b| a.0.cmp(&b.0));
        let previous = self.latest_batches.get(&source).into_iter().flat_map(|batch| &batch.samples);
        let vanished = previous.filter(|old| samples.binary_search_by(|new| new.0.cmp(&old.0)).is_err());
        let batch =
            Rc::new(Batch { time, stale: vanished.map(|(labels, _)| labels.clone()).collect(), samples });
        let is_written = self.store.sample_count() < MAX_SAMPLES && ctx.write(Rc::clone(&batch)).is_ok();
        let is_stored = is_written && batch.append_to(&mut self.store);
        // Two rules may write the same series. The second sample is dropped, but the rest of its batch is stored.
        let is_current = is_stored || (is_written && matches!(source, Source::Rule(_)));
        if is_current && batch.samples.is_empty() {
            self.latest_batches.remove(&source);
        } else if is_current {
            self.latest_batches.insert(source, batch);
        }
        is_stored
    }

    /// The store counts twice, because the disk has a copy.
    pub(super) fn heap_bytes(&self) -> usize {
        let samples: usize = self.latest_batches.values().map(|batch| batch.samples.len()).sum();
        2 * self.store.heap_bytes() + 256 * (samples + self.alerts.values().map(BTreeMap::len).sum::<usize>())
    }
}
