//! The ground truth, measured at the application's clients. The board and the page's dashboard both draw it.

use std::rc::Rc;

use netsplit_sim::chunked::Chunked;
use netsplit_sim::core::Core;
use netsplit_sim::history::{ObservationKind, Outcome};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::monitoring::process::Process;
use crate::monitoring::seconds;

const SLOTS_PER_SCRAPE: u64 = 15;
/// Shorter slots would mostly show the randomness of arrivals.
const MIN_SLOT_WIDTH: Nanos = netsplit_sim::time::SECOND;

/// The requests that ended in one time slot.
#[derive(Clone, Copy)]
struct Slot {
    requests: u32,
    errors: u32,
    total_latency: Nanos,
    p50: Option<Nanos>,
    p99: Option<Nanos>,
    /// The sum of the instances' request counters at the end of the slot.
    counters: u64,
}

/// A period in which an instance was crashed or paused. `to` is `Nanos::MAX` while it lasts.
#[derive(Clone, Copy)]
pub(crate) struct Outage {
    pub node: u32,
    pub from: Nanos,
    pub to: Nanos,
    /// The request counter that a crash destroyed, or 0 for a pause.
    pub lost_counter: u64,
}

#[derive(Clone)]
pub(crate) struct Reality {
    slot_width: Nanos,
    slots: Chunked<Slot>,
    /// The latencies and the errors of the current slot.
    latencies: Vec<Nanos>,
    errors: u32,
    /// By `(client, operation number)`.
    start_times: Map<(u32, u64), Nanos>,
    last_event: u64,
    /// For each instance that is down, its index in `outages`.
    ongoing: Vec<Option<usize>>,
    /// The request counter of each instance after the previous event.
    counters: Vec<u64>,
    pub outages: Rc<Vec<Outage>>,
    pub first_error_at: Option<Nanos>,
}

/// Returns a percentile by the nearest-rank method.
pub(crate) fn percentile(values: &mut [Nanos], percent: usize) -> Option<Nanos> {
    let index = (values.len() * percent).div_ceil(100).checked_sub(1)?;
    Some(*values.select_nth_unstable(index).1)
}

impl Reality {
    pub(crate) fn new(instances: u32, scrape_interval: Nanos) -> Self {
        Self {
            slot_width: (scrape_interval / SLOTS_PER_SCRAPE).max(MIN_SLOT_WIDTH),
            slots: Chunked::default(),
            latencies: Vec::new(),
            errors: 0,
            start_times: Map::new(),
            last_event: 0,
            ongoing: vec![None; instances as usize],
            counters: vec![0; instances as usize],
            outages: Rc::default(),
            first_error_at: None,
        }
    }

    /// Returns the current slot's 99th percentile. A request that is still waiting at the end of the slot counts with its
    /// age if it is older than all the finished ones, or if it is overdue and none has finished. Any other is like one that
    /// has finished, and would count twice.
    fn p99_with_waiting(&self, core: &Core) -> Option<Nanos> {
        let end = (self.slots.len() as u64 + 1) * self.slot_width;
        let mut latencies = self.latencies.clone();
        let slowest = latencies.iter().copied().max();
        let last_overdue_start = core.tally.overdue_start_times(end).max();
        let counts = |start: &&Nanos| {
            slowest.map_or(Some(**start) <= last_overdue_start, |slowest| end - **start > slowest)
        };
        latencies.extend(self.start_times.values().filter(counts).map(|start| end - start));
        percentile(&mut latencies, 99)
    }

    pub(crate) fn slot_width(&self) -> Nanos {
        self.slot_width
    }

    pub(crate) fn update(&mut self, apps: &[Process], core: &Core) {
        self.close_past_slots(core);
        self.record_requests(core);
        self.record_outages(apps, core);
    }

    fn close_past_slots(&mut self, core: &Core) {
        while (self.slots.len() as u64) < core.now.saturating_sub(1) / self.slot_width {
            let p99 = self.p99_with_waiting(core);
            self.slots.push(Slot {
                requests: self.latencies.len() as u32,
                errors: std::mem::take(&mut self.errors),
                total_latency: self.latencies.iter().sum(),
                p50: percentile(&mut self.latencies, 50),
                p99,
                counters: self.counters.iter().sum(),
            });
            self.latencies.clear();
        }
    }

    fn record_requests(&mut self, core: &Core) {
        for observation in core.observations_after(self.last_event) {
            let client = observation.node.0;
            match observation.kind {
                ObservationKind::Invoke { operation, .. } => {
                    self.start_times.insert((client, operation.number), core.now);
                }
                ObservationKind::Complete { number, outcome, .. } => {
                    self.latencies
                        .extend(self.start_times.remove(&(client, number)).map(|start| core.now - start));
                    if !matches!(outcome, Outcome::Ok(_)) {
                        self.errors += 1;
                        self.first_error_at.get_or_insert(core.now);
                    }
                }
                _ => {}
            }
        }
        self.last_event = core.events;
    }

    fn record_outages(&mut self, apps: &[Process], core: &Core) {
        for ((node, ongoing), state) in (0..).zip(&mut self.ongoing).zip(&core.nodes) {
            let Process::App(app) = &apps[node as usize] else { continue };
            let counter = app.metrics.requests();
            let lost_counter = self.counters[node as usize].saturating_sub(counter);
            self.counters[node as usize] = counter;
            // At time 0, the instances start one after another.
            let is_down = core.now > 0 && (!state.up || state.paused());
            if is_down && ongoing.is_none() {
                *ongoing = Some(self.outages.len());
                Rc::make_mut(&mut self.outages).push(Outage {
                    node,
                    from: core.now,
                    to: Nanos::MAX,
                    lost_counter,
                });
            } else if !is_down && let Some(index) = ongoing.take() {
                Rc::make_mut(&mut self.outages)[index].to = core.now;
            }
        }
    }

    /// Returns the true series with this id since `from`, as the corners of a step function.
    pub(crate) fn series(&self, id: &str, from: Nanos) -> Vec<(Nanos, f64)> {
        let width = self.slot_width;
        let step = |index: u64| {
            let slot = self.slots.get(index as usize)?;
            let per_request = |total: f64| (slot.requests > 0).then(|| total / f64::from(slot.requests));
            let is_down = |outage: &&Outage| (outage.from..outage.to).contains(&(index * width + width / 2));
            let value = match id {
                "request_rate" => f64::from(slot.requests) / seconds(width),
                "error_rate" => f64::from(slot.errors) / seconds(width),
                "error_ratio" => per_request(f64::from(slot.errors))?,
                "latency_mean" => per_request(seconds(slot.total_latency))?,
                "latency_p50" => seconds(slot.p50?),
                "latency_p99" => seconds(slot.p99?),
                "targets_up" => (self.ongoing.len() - self.outages.iter().filter(is_down).count()) as f64,
                _ => return None,
            };
            Some([(index * width, value), ((index + 1) * width, value)])
        };
        (from / width..self.slots.len() as u64).filter_map(step).flatten().collect()
    }

    /// Returns the sum of the instances' request counters over time, since `from`.
    pub(crate) fn counter_sum(&self, from: Nanos) -> Vec<(Nanos, f64)> {
        let width = self.slot_width;
        let sum = |elapsed: u64| Some(self.slots.get(elapsed.checked_sub(1)? as usize)?.counters as f64);
        let times = from.div_ceil(width)..=self.slots.len() as u64;
        times.map(|elapsed| (elapsed * width, sum(elapsed).unwrap_or(0.0))).collect()
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.slots.heap_bytes() + (self.latencies.len() + 3 * self.start_times.len()) * size_of::<Nanos>()
    }
}
