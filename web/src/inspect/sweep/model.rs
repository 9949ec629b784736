//! The state of a seed sweep: the queue of seeds that workers draw batches from, and the results so far.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::batch::sweep::{EndpointMetric, SeedResult, without_seed};
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::i18n::text::{lookup, translate};
use netsplit_lab::scenario::Scenario;
use netsplit_on_demand::{on_demand, part};

use super::variation::Variation;
use super::wire;
use crate::session::intent::FeatureMsg;
use crate::session::workers::job::Job;
use crate::ui::util::format;

/// The number of seeds in a batch. It is small so that all workers finish at about the same time.
const BATCH_SIZE: u64 = 4;
/// The sweep sizes that the user can choose from.
pub const SEED_COUNTS: [u64; 5] = [50, 100, 200, 500, 1000];
pub(super) const DEFAULT_SEED_COUNT: u64 = 200;

/// A user action in the sweep sheet.
#[derive(Clone, Debug, PartialEq)]
pub enum SweepMsg {
    /// Starts the sweep from the first seed.
    Start,
    /// Stops the sweep and keeps the results so far.
    Cancel,
    /// Sets the number of seeds for the next sweep.
    SetSeedCount(u64),
    /// Chooses the setting that the next sweep varies, or none if the id is empty.
    SetVariedSetting(String),
    /// Sets the list of that setting's values, as typed.
    SetValues(String),
    /// Shows the results for the value with this index.
    SelectValue(usize),
    /// Shows the metric with this id.
    SelectMetric(String),
    /// Switches between charts and tables.
    ToggleTable,
    /// Opens the run with this seed.
    OpenSeed(u64),
    /// Opens the gallery scenario with this id and sweeps it.
    SweepGalleryScenario(String),
}

impl FeatureMsg for SweepMsg {
    fn parts(&self) -> Vec<&'static str> {
        vec![part::SHEETS]
    }
}

/// The stage of a sweep's life cycle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SweepStatus {
    /// Not started yet.
    #[default]
    Idle,
    Running,
    Canceled,
    /// Every seed has a result.
    Done,
}

/// The seeds from `start` up to, but not including, `end`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeedRange {
    pub start: u64,
    pub end: u64,
}

/// How many of a sweep's seeds have a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SweepProgress {
    pub done: u64,
    pub total: u64,
}

/// A sweep over the seeds from 1 to `seed_count`.
#[derive(Clone, Debug)]
pub struct Sweep {
    /// The scenario to run, without a seed.
    pub scenario: Scenario,
    pub status: SweepStatus,
    /// The results so far, sorted by seed.
    pub results: Vec<SeedResult>,
    seed_count: u64,
    /// The first seed that has not been assigned to a worker.
    next_seed: u64,
    /// Seeds that failed workers did not finish.
    returned_batches: Vec<SeedRange>,
}

impl Sweep {
    /// Creates an idle sweep of `scenario`.
    pub fn new(scenario: &Scenario) -> Self {
        Self {
            scenario: without_seed(scenario),
            status: SweepStatus::Idle,
            results: Vec::new(),
            seed_count: 0,
            next_seed: 1,
            returned_batches: Vec::new(),
        }
    }

    /// Returns whether this is a sweep of `scenario`, ignoring its seed and view.
    pub fn matches(&self, scenario: &Scenario) -> bool {
        self.scenario == without_seed(scenario)
    }

    /// Discards any results and starts over with `seed_count` seeds.
    pub fn start(&mut self, seed_count: u64) {
        *self = Self { seed_count, status: SweepStatus::Running, ..Self::new(&self.scenario) };
    }

    /// Stops a running sweep.
    pub fn cancel(&mut self) {
        if self.status == SweepStatus::Running {
            self.status = SweepStatus::Canceled;
        }
    }

    /// Takes the next batch of seeds for an idle worker. Returned seeds go first.
    pub fn take_batch(&mut self) -> Option<SeedRange> {
        if self.status != SweepStatus::Running {
            return None;
        }
        if let Some(batch) = self.returned_batches.pop() {
            return Some(batch);
        }
        let start = self.next_seed;
        let end = self.seed_count + 1;
        self.next_seed = (start + BATCH_SIZE).min(end);
        (start < end).then_some(SeedRange { start, end: self.next_seed })
    }

    /// Puts the unfinished seeds of a failed worker's batch back in the queue.
    pub fn return_batch(&mut self, seeds: SeedRange) {
        let missing = (seeds.start..seeds.end).filter(|seed| self.find_result(*seed).is_err());
        let batches: Vec<SeedRange> = missing.map(|seed| SeedRange { start: seed, end: seed + 1 }).collect();
        self.returned_batches.extend(batches);
    }

    /// Returns the index of the seed's result or, as the error, the index at which to insert it.
    fn find_result(&self, seed: u64) -> Result<usize, usize> {
        let index = self.results.partition_point(|other| other.seed < seed);
        if self.results.get(index).is_some_and(|other| other.seed == seed) { Ok(index) } else { Err(index) }
    }

    /// Stores a result in seed order, so the outcome does not depend on which worker finishes first.
    pub fn add_result(&mut self, result: SeedResult) {
        if self.status != SweepStatus::Running {
            return;
        }
        if let Err(index) = self.find_result(result.seed) {
            self.results.insert(index, result);
        }
        if self.results.len() as u64 >= self.seed_count {
            self.status = SweepStatus::Done;
        }
    }

    pub fn progress(&self) -> SweepProgress {
        SweepProgress { done: self.results.len() as u64, total: self.seed_count }
    }
}

/// One sweep for each value of the varied setting, or else a single sweep.
impl Job for Vec<Sweep> {
    fn is_running(&self) -> bool {
        self.iter().any(|sweep| sweep.status == SweepStatus::Running)
    }

    fn next_request(&mut self) -> Option<String> {
        // The values take turns, so that their partial results cover about the same seeds.
        let (variant, sweep) = self
            .iter_mut()
            .enumerate()
            .min_by_key(|(_, sweep)| (sweep.returned_batches.is_empty(), sweep.next_seed))?;
        Some(wire::encode_batch(variant, sweep.take_batch()?))
    }

    fn on_reply(&mut self, reply: &str) {
        if let Some((variant, result)) = wire::decode_result(reply)
            && let Some(sweep) = self.get_mut(variant)
        {
            sweep.add_result(result);
        }
    }

    fn on_failure(&mut self, request: &str) {
        if let Some((variant, batch)) = wire::decode_batch(request)
            && let Some(sweep) = self.get_mut(variant)
        {
            sweep.return_batch(batch);
        }
    }
}

/// The state of the sweep sheet: its sweeps and the settings for displaying them.
pub struct SweepSheet {
    /// The scenario from which the sweeps were derived, without a seed.
    scenario: Scenario,
    /// At least one sweep. They are shared with the worker pool.
    pub sweeps: Rc<RefCell<Vec<Sweep>>>,
    /// The index of the sweep whose results are on display.
    pub selected: usize,
    pub(super) variation: Variation,
    /// The number of workers that took part, or 0 if the sweep ran on the main thread.
    pub worker_count: usize,
    /// The number of seeds for the next sweep.
    pub seed_count: u64,
    /// The id of the selected metric. If it is empty, the sheet shows the [`default_metric`].
    pub metric: String,
    /// Whether to show tables instead of charts.
    pub as_table: bool,
    /// The seed of the run that was last opened from the sheet.
    pub opened_seed: Option<u64>,
}

impl SweepSheet {
    /// Creates a sheet with an idle sweep of `scenario`.
    pub fn new(scenario: &Scenario, seed_count: u64) -> Self {
        Self {
            scenario: without_seed(scenario),
            sweeps: Rc::new(RefCell::new(vec![Sweep::new(scenario)])),
            selected: 0,
            variation: Variation::default(),
            worker_count: 0,
            seed_count,
            metric: String::new(),
            as_table: false,
            opened_seed: None,
        }
    }

    /// Returns whether the results belong to `scenario`. They still do after the user opens a run of any value.
    pub fn matches(&self, scenario: &Scenario) -> bool {
        self.scenario == without_seed(scenario)
            || self.sweeps.borrow().iter().any(|sweep| sweep.matches(scenario))
    }

    /// Starts to sweep `scenario`. Returns `false`, and keeps the old results, if a value is invalid.
    pub fn start(&mut self, scenario: &Scenario) -> bool {
        let Some(variants) = self.variation.apply(scenario) else { return false };
        let mut sweeps: Vec<Sweep> = variants.iter().map(Sweep::new).collect();
        for sweep in &mut sweeps {
            sweep.start(self.seed_count);
        }
        self.sweeps = Rc::new(RefCell::new(sweeps));
        self.scenario = without_seed(scenario);
        (self.selected, self.worker_count) = (0, 0);
        true
    }

    /// The status and the progress of all sweeps together.
    pub fn progress(&self) -> (SweepStatus, SweepProgress) {
        let (mut status, mut sum) = (SweepStatus::Done, SweepProgress { done: 0, total: 0 });
        for sweep in self.sweeps.borrow().iter() {
            if sweep.status != SweepStatus::Done {
                status = sweep.status;
            }
            sum.done += sweep.progress().done;
            sum.total += sweep.progress().total;
        }
        (status, sum)
    }

    /// Calls `read` with the selected sweep.
    pub fn with_sweep<R>(&self, read: impl FnOnce(&Sweep) -> R) -> R {
        read(&self.sweeps.borrow()[self.selected])
    }

    /// Updates the sheet's state. The app is responsible for starting sweeps and opening runs.
    pub fn update(&mut self, msg: SweepMsg) {
        match msg {
            SweepMsg::Cancel => self.sweeps.borrow_mut().iter_mut().for_each(Sweep::cancel),
            SweepMsg::SetVariedSetting(id) => {
                on_demand!(part::SHEETS, self.variation.choose(&self.scenario, &id))
            }
            SweepMsg::SetValues(text) => self.variation.text = text,
            SweepMsg::SelectValue(index) => self.selected = index.min(self.sweeps.borrow().len() - 1),
            SweepMsg::SetSeedCount(count) => self.seed_count = count,
            SweepMsg::SelectMetric(metric) => self.metric = metric,
            SweepMsg::ToggleTable => self.as_table = !self.as_table,
            SweepMsg::OpenSeed(seed) => self.opened_seed = Some(seed),
            SweepMsg::Start | SweepMsg::SweepGalleryScenario(_) => {}
        }
    }
}

/// Returns a metric's display name. `system_metrics` holds the ids and names of the system's own metrics.
pub fn metric_label(metric: &str, system_metrics: &[Labeled<String>]) -> String {
    if let Some(Labeled { label: name, .. }) =
        system_metrics.iter().find(|Labeled { value: id, .. }| id == metric)
    {
        return name.clone();
    }
    if let Some(metric) = EndpointMetric::from_id(metric) {
        return format!("{} ({})", metric.label(), metric.unit());
    }
    let latency = |id: &str, statistic: &str| translate(id, &[("which", statistic.to_owned())]);
    match metric.split_once('.') {
        Some(("latency_ms", statistic)) => latency("measured-latency", statistic),
        Some(("latency_from_intended_ms", statistic)) => latency("measured-latency-intended", statistic),
        _ => lookup(&format!("measured-{}", metric.replace(['.', '_'], "-")))
            .unwrap_or_else(|| format::sentence_case(metric)),
    }
}

/// Picks the metric to show first: one that the scenario's notes mention, or else usually the p99 latency.
pub fn default_metric(metrics: &[String], notes: &str) -> String {
    let mentioned = metrics.iter().find(|metric| notes.contains(metric.as_str()));
    let p99 = || metrics.iter().find(|metric| *metric == "latency_ms.p99");
    // Only user-written nodes have this metric. Many of them answer at once, so their latency is always zero.
    let message_cost = || metrics.iter().find(|metric| metric.ends_with("messages_per_operation"));
    mentioned.or_else(message_cost).or_else(p99).or(metrics.first()).cloned().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use netsplit_lab::batch::sweep::{SweepRunner, run_seed, with_seed};
    use netsplit_lab::default_scenario;

    use super::*;
    use crate::inspect::sweep::wire::{decode_result, encode_result};

    fn scenario() -> Scenario {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = netsplit_lab::scenario::Duration::from_secs(2);
        scenario
    }

    #[test]
    fn results_round_trip_through_the_wire_format() {
        let mut result = run_seed(&scenario(), 7).expect("valid");
        assert!(!result.values.is_empty() && !result.verdicts.is_empty());
        result.values.insert("endpoints.GET /a?b=1,2.ok_p50_ms".to_owned(), 0.1);
        assert_eq!(decode_result(&encode_result(2, &result)), Some((2, result.clone())));
        for malformed in ["", "7", "done", "[[], [], [], []]", r#"[["0", "7", "x", "1"], ["a=b"], [], []]"#] {
            assert_eq!(decode_result(malformed), None, "{malformed}");
        }
    }

    /// Simulates workers that take batches in a pseudorandom order and sometimes fail partway through one.
    #[test]
    fn results_do_not_depend_on_scheduling_or_worker_failures() {
        let scenario = scenario();
        let count = 23;
        let mut sequential = SweepRunner::new(&scenario, 1, count + 1).expect("valid");
        while !sequential.advance(u64::MAX) {}
        let expected = sequential.results().to_vec();
        let result_for = |seed: u64| expected[seed as usize - 1].clone();
        for worker_count in 1..5usize {
            let mut sweep = Sweep::new(&scenario);
            assert_eq!(sweep.take_batch(), None);
            sweep.start(count);
            let mut assigned: Vec<Option<SeedRange>> = vec![None; worker_count];
            let mut random = worker_count;
            while sweep.status == SweepStatus::Running {
                random = (random * 7 + 3) % 101;
                let worker = random % worker_count;
                match assigned[worker].take() {
                    None => assigned[worker] = sweep.take_batch(),
                    Some(seeds) if random % 5 == 0 => {
                        sweep.add_result(result_for(seeds.start));
                        sweep.return_batch(seeds);
                    }
                    Some(seeds) => {
                        (seeds.start..seeds.end).rev().for_each(|seed| sweep.add_result(result_for(seed)))
                    }
                }
            }
            assert_eq!((sweep.status, &sweep.results), (SweepStatus::Done, &expected));
        }
    }

    #[test]
    fn sheet_messages_start_cancel_and_open_a_seed() {
        let mut sweep_sheet = SweepSheet::new(&scenario(), 200);
        sweep_sheet.update(SweepMsg::SetSeedCount(2));
        assert!(sweep_sheet.start(&scenario()));
        assert_eq!(sweep_sheet.sweeps.borrow_mut()[0].take_batch(), Some(SeedRange { start: 1, end: 3 }));
        sweep_sheet.sweeps.borrow_mut()[0].add_result(run_seed(&scenario(), 1).expect("valid"));
        sweep_sheet.update(SweepMsg::Cancel);
        assert_eq!(
            sweep_sheet.with_sweep(|sweep| (sweep.status, sweep.progress())),
            (SweepStatus::Canceled, SweepProgress { done: 1, total: 2 })
        );
        sweep_sheet.update(SweepMsg::ToggleTable);
        sweep_sheet.update(SweepMsg::OpenSeed(1));
        assert!(sweep_sheet.as_table && sweep_sheet.opened_seed == Some(1));
    }

    #[test]
    fn matching_ignores_the_seed_and_the_view() {
        let original = scenario();
        let sweep = Sweep::new(&original);
        let mut other = with_seed(&original, 99);
        other.view.speed = Some(3.0);
        assert!(sweep.matches(&other));
        other.system.nodes = Some(7);
        assert!(!sweep.matches(&other));
        let metrics = ["latency_ms.p99", "without_leader"].map(str::to_owned);
        assert_eq!(default_metric(&metrics, "see without_leader"), "without_leader");
        assert_eq!(default_metric(&metrics, ""), "latency_ms.p99");
        let labels =
            ["operations.timed_out", "latency_ms.p99", "without_leader"].map(|id| metric_label(id, &[]));
        assert_eq!(labels, ["Timed-out requests", "Latency, p99 (ms)", "Without leader"]);
    }
}
