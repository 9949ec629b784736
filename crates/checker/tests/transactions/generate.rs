//! Small histories of transactions on a store that is more or less careless.

use netsplit_checker::transactions::{Keys, Live, Object, Outcome, Steps};

/// splitmix64.
pub struct Draws(pub u64);

impl Draws {
    pub fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut word = self.0;
        word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((word ^ (word >> 31)) % limit as u64) as usize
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

/// A transaction.
#[derive(Clone, Debug)]
pub struct Op {
    pub process: u64,
    pub steps: Vec<Step>,
    pub begin: u32,
    /// When it was answered, whatever the answer was; later than everything where it was not.
    pub end: u32,
    pub outcome: Outcome,
}

impl Op {
    /// Whether it was over when the other one began.
    pub fn before(&self, other: &Self) -> bool {
        self.outcome == Outcome::Done && self.end < other.begin
    }

    pub fn writes(&self) -> impl Iterator<Item = (u32, u32)> {
        self.steps.iter().filter_map(|step| match step {
            Step::Write(key, value) => Some((*key, *value)),
            Step::Read(..) => None,
        })
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Shape {
    pub object: Object,
    /// At most.
    pub transactions: usize,
    /// Whether everybody reads a key before he writes it.
    pub reads_first: bool,
    /// Whether outcomes may be unknown.
    pub unknown: bool,
}

impl Shape {
    pub fn any(object: Object) -> Self {
        Self { object, transactions: 5, reads_first: false, unknown: true }
    }
}

const KEYS: usize = 2;

type Store = [Vec<u32>; KEYS];

/// A transaction under way.
struct Running {
    op: usize,
    /// What it is to do; the lists of reads are empty as yet.
    plan: Vec<Step>,
    snapshot: Store,
    /// Its own writes that nobody else sees.
    own: Vec<(u32, u32)>,
}

/// What transactions on a store saw that reads from snapshots or not, writes at the end or at once, and lies now and then.
pub fn draw(draws: &mut Draws, shape: Shape) -> Vec<Op> {
    let transactions = 2 + draws.below(shape.transactions - 1);
    let (snapshots, at_once) = (draws.one_in(2), draws.one_in(4));
    let stale = if draws.one_in(2) { 2 + draws.below(3) } else { usize::MAX };
    let clients = 2 + draws.below(3);
    let mut store: Store = Default::default();
    let mut past = vec![store.clone()];
    let mut ops: Vec<Op> = Vec::new();
    let mut running: Vec<Option<Running>> = (0..clients).map(|_| None).collect();
    let (mut at, mut fresh) = (0, 0);
    while ops.len() < transactions || running.iter().any(Option::is_some) {
        let client = draws.below(clients);
        at += 1;
        let Some(mut it) = running[client].take() else {
            if ops.len() < transactions {
                let snapshot =
                    if draws.one_in(stale) { past[draws.below(past.len())].clone() } else { store.clone() };
                let plan = plan(draws, shape, &mut fresh);
                // A client whose last outcome is unknown goes on as another process.
                let unknown = ops.iter().filter(|op| op.outcome == Outcome::Unknown).count();
                let process = (client + clients * unknown) as u64;
                let op = Op { process, steps: Vec::new(), begin: at, end: u32::MAX, outcome: Outcome::Done };
                running[client] = Some(Running { op: ops.len(), plan, snapshot, own: Vec::new() });
                ops.push(op);
            }
            continue;
        };
        if it.plan.is_empty() {
            let outcome = match draws.below(16) {
                0 | 1 if shape.unknown => Outcome::Unknown,
                2 => Outcome::Failed,
                _ => Outcome::Done,
            };
            if outcome == Outcome::Done || outcome == Outcome::Unknown && draws.one_in(2) {
                it.own.iter().for_each(|(key, value)| store[*key as usize].push(*value));
                past.push(store.clone());
            }
            let op = &mut ops[it.op];
            (op.end, op.outcome) = (at, outcome);
            continue;
        }
        let done = match it.plan.remove(0) {
            Step::Write(key, value) => {
                if at_once {
                    store[key as usize].push(value)
                } else {
                    it.own.push((key, value))
                }
                Step::Write(key, value)
            }
            Step::Read(key, _) => {
                let seen = if snapshots { &it.snapshot } else { &store };
                let own = it.own.iter().filter(|(of, _)| *of == key).map(|(_, value)| *value);
                let mut list: Vec<u32> = seen[key as usize].iter().copied().chain(own).collect();
                if draws.one_in(100) {
                    list.pop();
                }
                if shape.object == Object::Register {
                    list = list.last().copied().into_iter().collect();
                }
                Step::Read(key, list)
            }
        };
        ops[it.op].steps.push(done);
        running[client] = Some(it);
    }
    ops
}

fn plan(draws: &mut Draws, shape: Shape, fresh: &mut u32) -> Vec<Step> {
    let mut plan = Vec::new();
    for _ in 0..=draws.below(3) {
        let key = draws.below(KEYS) as u32;
        if draws.one_in(2) {
            plan.push(Step::Read(key, Vec::new()));
            continue;
        }
        let touched =
            plan.iter().any(|step| matches!(step, Step::Write(of, _) | Step::Read(of, _) if *of == key));
        if shape.reads_first && !touched {
            plan.push(Step::Read(key, Vec::new()));
        }
        *fresh += 1;
        plan.push(Step::Write(key, *fresh));
    }
    plan
}

/// Tells a history record by record, and shows what it is after each one, beside what was told of it; all of it at the end.
pub fn grow(ops: &[Op], object: Object, show: &mut dyn FnMut(&mut Live, &[Op])) -> Live {
    let mut events: Vec<(u32, usize)> = Vec::new();
    for (number, op) in ops.iter().enumerate() {
        events.extend([(op.begin, number), (op.end, number)]);
    }
    events.sort_unstable();
    let mut history = Live::new(object, Keys::Unknown, super::STEPS);
    let mut told: Vec<Op> = Vec::new();
    let mut steps = Steps::default();
    for (at, number) in events {
        let op = &ops[number];
        steps.clear();
        for step in &op.steps {
            match step {
                Step::Write(key, value) => steps.write(*key, *value),
                Step::Read(key, seen) => steps.read(*key, seen.iter().copied()),
            }
        }
        let line = u64::from(at);
        if at == op.begin {
            // They begin in the order of their numbers.
            let transaction = history.begin(Some(op.process), &steps, line).expect("values are new");
            assert_eq!(transaction as usize, number);
            told.push(Op { end: u32::MAX, outcome: Outcome::Unknown, ..op.clone() });
        } else {
            history.end(number as u32, op.outcome, Some(&steps), line).expect("values are new");
            told[number] = op.clone();
        }
        show(&mut history, &told);
    }
    history
}

/// How many appends to one key nobody saw, at most.
pub fn unseen(ops: &[Op]) -> usize {
    let seen = |key: u32, value: u32| {
        let reads = |step: &Step| matches!(step, Step::Read(of, list) if *of == key && list.contains(&value));
        ops.iter().any(|op| op.outcome == Outcome::Done && op.steps.iter().any(reads))
    };
    let of = |key: u32| {
        let written = ops.iter().filter(|op| op.outcome != Outcome::Failed).flat_map(Op::writes);
        written.filter(|(of, value)| *of == key && !seen(key, *value)).count()
    };
    (0..KEYS as u32).map(of).max().unwrap_or(0)
}

/// In a few lines.
pub fn show(ops: &[Op]) -> String {
    ops.iter()
        .enumerate()
        .map(|(n, op)| {
            format!("\n{n}: p{} {}-{} {:?} {:?}", op.process, op.begin, op.end, op.outcome, op.steps)
        })
        .collect()
}
