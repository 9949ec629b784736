//! Generates small random histories of transactions on a store with randomly chosen flaws.

use netsplit_checker::transactions::{KeyAssumption, LiveChecker, Object, Outcome, Steps};

/// The SplitMix64 generator.
pub struct Rng(pub u64);

impl Rng {
    pub fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut bits = self.0;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((bits ^ (bits >> 31)) % limit as u64) as usize
    }

    pub fn one_in(&mut self, times: usize) -> bool {
        self.below(times) == 0
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Write(u32, u32),
    Read(u32, Vec<u32>),
}

#[derive(Clone, Debug)]
pub struct Txn {
    pub process: u64,
    pub steps: Vec<Step>,
    pub begin: u32,
    /// The time of the completion, or `u32::MAX` if there is none.
    pub end: u32,
    pub outcome: Outcome,
}

impl Txn {
    /// Returns whether this transaction committed before `other` was invoked.
    pub fn precedes(&self, other: &Self) -> bool {
        self.outcome == Outcome::Committed && self.end < other.begin
    }

    pub fn writes(&self) -> impl Iterator<Item = (u32, u32)> {
        self.steps.iter().filter_map(|step| match step {
            Step::Write(key, value) => Some((*key, *value)),
            Step::Read(..) => None,
        })
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Params {
    pub object: Object,
    /// The maximum number of transactions.
    pub transactions: usize,
    /// Whether every transaction reads a key before writing it.
    pub reads_first: bool,
    /// Whether outcomes can be unknown.
    pub unknown_outcomes: bool,
}

impl Params {
    pub fn any(object: Object) -> Self {
        Self { object, transactions: 5, reads_first: false, unknown_outcomes: true }
    }
}

const KEYS: usize = 2;

type Store = [Vec<u32>; KEYS];

/// A transaction in flight.
struct Running {
    txn: usize,
    /// The remaining steps. Their reads have no results yet.
    plan: Vec<Step>,
    snapshot: Store,
    /// Writes that other transactions cannot see yet.
    buffered_writes: Vec<(u32, u32)>,
}

/// Generates a history. The store may read from snapshots or from the latest state, may apply writes
/// immediately or at commit, and occasionally returns a wrong result.
pub fn random_history(rng: &mut Rng, params: Params) -> Vec<Txn> {
    let transactions = 2 + rng.below(params.transactions - 1);
    let (reads_snapshots, writes_immediately) = (rng.one_in(2), rng.one_in(4));
    let stale_one_in = if rng.one_in(2) { 2 + rng.below(3) } else { usize::MAX };
    let clients = 2 + rng.below(3);
    let mut store: Store = Default::default();
    let mut past = vec![store.clone()];
    let mut txns: Vec<Txn> = Vec::new();
    let mut running: Vec<Option<Running>> = (0..clients).map(|_| None).collect();
    let (mut time, mut unique_value) = (0, 0);
    while txns.len() < transactions || running.iter().any(Option::is_some) {
        let client = rng.below(clients);
        time += 1;
        let Some(mut current) = running[client].take() else {
            if txns.len() < transactions {
                let snapshot = if rng.one_in(stale_one_in) {
                    past[rng.below(past.len())].clone()
                } else {
                    store.clone()
                };
                let plan = plan(rng, params, &mut unique_value);
                // After an unknown outcome, a client continues as a new process.
                let unknown_count = txns.iter().filter(|txn| txn.outcome == Outcome::Unknown).count();
                let process = (client + clients * unknown_count) as u64;
                let txn = Txn {
                    process,
                    steps: Vec::new(),
                    begin: time,
                    end: u32::MAX,
                    outcome: Outcome::Committed,
                };
                running[client] =
                    Some(Running { txn: txns.len(), plan, snapshot, buffered_writes: Vec::new() });
                txns.push(txn);
            }
            continue;
        };
        if current.plan.is_empty() {
            let outcome = match rng.below(16) {
                0 | 1 if params.unknown_outcomes => Outcome::Unknown,
                2 => Outcome::Failed,
                _ => Outcome::Committed,
            };
            if outcome == Outcome::Committed || outcome == Outcome::Unknown && rng.one_in(2) {
                current.buffered_writes.iter().for_each(|(key, value)| store[*key as usize].push(*value));
                past.push(store.clone());
            }
            let txn = &mut txns[current.txn];
            (txn.end, txn.outcome) = (time, outcome);
            continue;
        }
        let done = match current.plan.remove(0) {
            Step::Write(key, value) => {
                if writes_immediately {
                    store[key as usize].push(value)
                } else {
                    current.buffered_writes.push((key, value))
                }
                Step::Write(key, value)
            }
            Step::Read(key, _) => {
                let seen = if reads_snapshots { &current.snapshot } else { &store };
                let buffered_writes = current
                    .buffered_writes
                    .iter()
                    .filter(|(other, _)| *other == key)
                    .map(|(_, value)| *value);
                let mut list: Vec<u32> = seen[key as usize].iter().copied().chain(buffered_writes).collect();
                if rng.one_in(100) {
                    list.pop();
                }
                if params.object == Object::Register {
                    list = list.last().copied().into_iter().collect();
                }
                Step::Read(key, list)
            }
        };
        txns[current.txn].steps.push(done);
        running[client] = Some(current);
    }
    txns
}

fn plan(rng: &mut Rng, params: Params, unique_value: &mut u32) -> Vec<Step> {
    let mut plan = Vec::new();
    for _ in 0..=rng.below(3) {
        let key = rng.below(KEYS) as u32;
        if rng.one_in(2) {
            plan.push(Step::Read(key, Vec::new()));
            continue;
        }
        let touched = plan
            .iter()
            .any(|step| matches!(step, Step::Write(other, _) | Step::Read(other, _) if *other == key));
        if params.reads_first && !touched {
            plan.push(Step::Read(key, Vec::new()));
        }
        *unique_value += 1;
        plan.push(Step::Write(key, *unique_value));
    }
    plan
}

/// Feeds a history to a new checker. After each record, calls `on_record` with the checker and the history so
/// far.
pub fn replay(
    txns: &[Txn],
    object: Object,
    on_record: &mut dyn FnMut(&mut LiveChecker, &[Txn]),
) -> LiveChecker {
    let mut events: Vec<(u32, usize)> = Vec::new();
    for (number, txn) in txns.iter().enumerate() {
        events.extend([(txn.begin, number), (txn.end, number)]);
    }
    events.sort_unstable();
    let mut history = LiveChecker::new(object, KeyAssumption::Unknown, super::STEPS);
    let mut recorded: Vec<Txn> = Vec::new();
    let mut steps = Steps::default();
    for (time, number) in events {
        let txn = &txns[number];
        steps.clear();
        for step in &txn.steps {
            match step {
                Step::Write(key, value) => steps.write(*key, *value),
                Step::Read(key, seen) => steps.read(*key, seen.iter().copied()),
            }
        }
        let line = u64::from(time);
        if time == txn.begin {
            // Transactions are numbered in invocation order.
            let transaction = history.begin(Some(txn.process), &steps, line).expect("values are new");
            assert_eq!(transaction as usize, number);
            recorded.push(Txn { end: u32::MAX, outcome: Outcome::Unknown, ..txn.clone() });
        } else {
            history.end(number as u32, txn.outcome, Some(&steps), line).expect("values are new");
            recorded[number] = txn.clone();
        }
        on_record(&mut history, &recorded);
    }
    history
}

/// Returns the largest number of appends to one key that no read returned.
pub fn max_unread_appends(txns: &[Txn]) -> usize {
    let seen = |key: u32, value: u32| {
        let reads =
            |step: &Step| matches!(step, Step::Read(other, list) if *other == key && list.contains(&value));
        txns.iter().any(|txn| txn.outcome == Outcome::Committed && txn.steps.iter().any(reads))
    };
    let unread_count = |key: u32| {
        let written = txns.iter().filter(|txn| txn.outcome != Outcome::Failed).flat_map(Txn::writes);
        written.filter(|(other, value)| *other == key && !seen(key, *value)).count()
    };
    (0..KEYS as u32).map(unread_count).max().unwrap_or(0)
}

/// Formats one transaction per line, for failure messages.
pub fn format_history(txns: &[Txn]) -> String {
    txns.iter()
        .enumerate()
        .map(|(index, txn)| {
            format!("\n{index}: p{} {}-{} {:?} {:?}", txn.process, txn.begin, txn.end, txn.outcome, txn.steps)
        })
        .collect()
}
