//! A sweep over seeds that several hands share: which seeds are left, what the others came to, and how one result
//! travels from a worker. Plain Rust.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::scenario::Scenario;
use netsplit_lab::sweep::{SeedResult, bare};
use netsplit_lab::text::{known, say};

use crate::util::format;

/// Seeds that a hand takes at once: few, so that all are done at about the same time.
const PART: u64 = 4;
/// How many seeds can be asked for.
pub const SEED_COUNTS: [u64; 5] = [50, 100, 200, 500, 1000];

/// What a hand does to the sheet.
#[derive(Clone, Debug, PartialEq)]
pub enum SweepMsg {
    /// Begins, from the first seed.
    Start,
    /// Stops; what is done stays.
    Cancel,
    /// So many seeds.
    SetSeedCount(u64),
    /// Shows this number.
    SelectMetric(String),
    /// As a table, or as bars.
    ToggleTable,
    /// Opens the run with this seed.
    OpenSeed(u64),
    /// Opens a scenario of the gallery and sweeps it.
    SweepGalleryScenario(String),
}

/// How far it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SweepStatus {
    /// Not begun.
    #[default]
    Idle,
    /// Under way.
    Running,
    /// Stopped before its end.
    Cancelled,
    /// All seeds are done.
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

/// The seeds of a scenario, those that are done and those that are not.
#[derive(Clone, Debug)]
pub struct Sweep {
    /// What runs, but for its seed.
    pub scenario: Scenario,
    /// How far it is.
    pub status: SweepStatus,
    /// What is done, in the order of the seeds.
    pub results: Vec<SeedResult>,
    /// How many seeds there are: from 1 on.
    count: u64,
    next: u64,
    /// Parts whose hand has failed.
    back: Vec<SeedRange>,
}

impl Sweep {
    /// Of this scenario, not yet begun.
    pub fn new(scenario: &Scenario) -> Self {
        let state = SweepStatus::Idle;
        Self {
            scenario: bare(scenario),
            status: state,
            results: Vec::new(),
            count: 0,
            next: 1,
            back: Vec::new(),
        }
    }

    /// Whether it is one of this scenario.
    pub fn matches(&self, scenario: &Scenario) -> bool {
        self.scenario == bare(scenario)
    }

    /// Begins with so many seeds.
    pub fn start(&mut self, count: u64) {
        *self = Self { count, status: SweepStatus::Running, ..Self::new(&self.scenario) };
    }

    /// Stops where it is.
    pub fn cancel(&mut self) {
        if self.status == SweepStatus::Running {
            self.status = SweepStatus::Cancelled;
        }
    }

    /// Seeds for a hand that has nothing to do: from the first to the last, which is not among them.
    pub fn take_batch(&mut self) -> Option<SeedRange> {
        if self.status != SweepStatus::Running {
            return None;
        }
        if let Some(part) = self.back.pop() {
            return Some(part);
        }
        let (from, end) = (self.next, self.count + 1);
        self.next = (from + PART).min(end);
        (from < end).then_some(SeedRange { start: from, end: self.next })
    }

    /// A hand has failed at these seeds: those that it did not finish are for others.
    pub fn return_batch(&mut self, seeds: SeedRange) {
        let missing = (seeds.start..seeds.end).filter(|seed| self.place(*seed).is_err());
        let singly: Vec<SeedRange> = missing.map(|seed| SeedRange { start: seed, end: seed + 1 }).collect();
        self.back.extend(singly);
    }

    fn place(&self, seed: u64) -> Result<usize, usize> {
        let at = self.results.partition_point(|known| known.seed < seed);
        if self.results.get(at).is_some_and(|known| known.seed == seed) { Ok(at) } else { Err(at) }
    }

    /// One seed is done. Where it stands depends on the seed alone, not on who was first.
    pub fn add_result(&mut self, result: SeedResult) {
        if self.status != SweepStatus::Running {
            return;
        }
        if let Err(at) = self.place(result.seed) {
            self.results.insert(at, result);
        }
        if self.results.len() as u64 >= self.count {
            self.status = SweepStatus::Done;
        }
    }

    /// How many seeds are done, and how many there are.
    pub fn progress(&self) -> SweepProgress {
        SweepProgress { done: self.results.len() as u64, total: self.count }
    }
}

/// The sweep of the open scenario, as its sheet shows it.
pub struct SweepSheet {
    /// What the hands share.
    pub sweep: Rc<RefCell<Sweep>>,
    /// Workers that have taken part.
    pub worker_count: usize,
    /// How many seeds are asked for.
    pub seed_count: u64,
    /// The number that is shown; the first one's where it is empty.
    pub metric: String,
    /// It is shown as a table.
    pub as_table: bool,
    /// The run that was opened last, by its seed.
    pub opened_seed: Option<u64>,
}

impl SweepSheet {
    /// Of this scenario, not yet begun, with so many seeds to ask for.
    pub fn new(scenario: &Scenario, count: u64) -> Self {
        let sweep = Rc::new(RefCell::new(Sweep::new(scenario)));
        Self {
            sweep,
            worker_count: 0,
            seed_count: count,
            metric: String::new(),
            as_table: false,
            opened_seed: None,
        }
    }

    /// What is known of it.
    pub fn with_sweep<R>(&self, look: impl FnOnce(&Sweep) -> R) -> R {
        look(&self.sweep.borrow())
    }

    /// Does something to it. Whose seeds the hands take, and which run is opened, is the page's affair.
    pub fn update(&mut self, msg: SweepMsg) {
        match msg {
            SweepMsg::Start => {
                self.sweep.borrow_mut().start(self.seed_count);
                self.worker_count = 0;
            }
            SweepMsg::Cancel => self.sweep.borrow_mut().cancel(),
            SweepMsg::SetSeedCount(count) => self.seed_count = count,
            SweepMsg::SelectMetric(metric) => self.metric = metric,
            SweepMsg::ToggleTable => self.as_table = !self.as_table,
            SweepMsg::OpenSeed(seed) => self.opened_seed = Some(seed),
            SweepMsg::SweepGalleryScenario(_) => {}
        }
    }
}

/// What a number is called; `own` are the algorithm's.
pub fn metric_label(metric: &str, own: &[(String, String)]) -> String {
    if let Some((_, name)) = own.iter().find(|(id, _)| id == metric) {
        return name.clone();
    }
    let latency = |id: &str, which: &str| say(id, &[("which", which.to_owned())]);
    match metric.split_once('.') {
        Some(("latency_ms", which)) => latency("measured-latency", which),
        Some(("latency_from_intended_ms", which)) => latency("measured-latency-intended", which),
        _ => known(&format!("measured-{}", metric.replace(['.', '_'], "-")))
            .unwrap_or_else(|| format::sentence_case(metric)),
    }
}

/// The number that is shown first: one that the scenario's notes speak of, else the latency of the slowest.
pub fn default_metric(metrics: &[String], notes: &str) -> String {
    let named = metrics.iter().find(|metric| notes.contains(metric.as_str()));
    let slow = || metrics.iter().find(|metric| *metric == "latency_ms.p99");
    named.or_else(slow).or(metrics.first()).cloned().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use netsplit_lab::default_scenario;
    use netsplit_lab::sweep::{Running, one, with_seed};

    use super::*;
    use crate::sweep::wire::{decode_result, encode_result};

    fn scenario() -> Scenario {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.duration = netsplit_lab::scenario::Duration::from_secs(2);
        scenario
    }

    #[test]
    fn a_result_travels_bit_by_bit() {
        let result_ = one(&scenario(), 7).expect("valid");
        assert!(!result_.values.is_empty() && !result_.verdicts.is_empty());
        assert_eq!(decode_result(&encode_result(&result_)), Some(result_.clone()));
        for broken in ["", "7", "7\tx\t1\ta=b\t\t", "done", "7\tx\t1\ta\t\t"] {
            assert_eq!(decode_result(broken), None, "{broken}");
        }
    }

    /// Hands take parts in any order, some fail half way: what comes out is the same.
    #[test]
    fn who_did_what_makes_no_difference() {
        let scenario = scenario();
        let count = 23;
        let mut straight = Running::new(&scenario, 1, count + 1).expect("valid");
        while !straight.advance(u64::MAX) {}
        let known = straight.results().to_vec();
        let of = |seed: u64| known[seed as usize - 1].clone();
        for worker_count in 1..5usize {
            let mut sweep = Sweep::new(&scenario);
            assert_eq!(sweep.take_batch(), None);
            sweep.start(count);
            let mut busy: Vec<Option<SeedRange>> = vec![None; worker_count];
            let mut random = worker_count;
            while sweep.status == SweepStatus::Running {
                random = (random * 7 + 3) % 101;
                let worker = random % worker_count;
                match busy[worker].take() {
                    None => busy[worker] = sweep.take_batch(),
                    Some(seeds) if random % 5 == 0 => {
                        sweep.add_result(of(seeds.start));
                        sweep.return_batch(seeds);
                    }
                    Some(seeds) => (seeds.start..seeds.end).rev().for_each(|seed| sweep.add_result(of(seed))),
                }
            }
            assert_eq!((sweep.status, &sweep.results), (SweepStatus::Done, &known));
        }
    }

    #[test]
    fn sheet_messages_start_cancel_and_open_a_seed() {
        let mut sweep_sheet = SweepSheet::new(&scenario(), 200);
        sweep_sheet.update(SweepMsg::SetSeedCount(2));
        sweep_sheet.update(SweepMsg::Start);
        assert_eq!(sweep_sheet.sweep.borrow_mut().take_batch(), Some(SeedRange { start: 1, end: 3 }));
        sweep_sheet.sweep.borrow_mut().add_result(one(&scenario(), 1).expect("valid"));
        sweep_sheet.update(SweepMsg::Cancel);
        assert_eq!(
            sweep_sheet.with_sweep(|sweep| (sweep.status, sweep.progress())),
            (SweepStatus::Cancelled, SweepProgress { done: 1, total: 2 })
        );
        sweep_sheet.update(SweepMsg::ToggleTable);
        sweep_sheet.update(SweepMsg::OpenSeed(1));
        assert!(sweep_sheet.as_table && sweep_sheet.opened_seed == Some(1));
    }

    #[test]
    fn it_is_of_the_scenario_whatever_the_seed_and_the_cursor() {
        let own = scenario();
        let sweep = Sweep::new(&own);
        let mut other = with_seed(&own, 99);
        other.view.speed = Some(3.0);
        assert!(sweep.matches(&other));
        other.system.nodes = Some(7);
        assert!(!sweep.matches(&other));
        let metrics = ["latency_ms.p99", "without_leader"].map(str::to_owned);
        assert_eq!(default_metric(&metrics, "see without_leader"), "without_leader");
        assert_eq!(default_metric(&metrics, ""), "latency_ms.p99");
        let named =
            ["operations.timed_out", "latency_ms.p99", "without_leader"].map(|id| metric_label(id, &[]));
        assert_eq!(named, ["Operations timed out", "Latency, p99 (ms)", "Without leader"]);
    }
}
