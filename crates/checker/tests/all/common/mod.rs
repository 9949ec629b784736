//! Seeded random histories of one key.

pub mod multi_key;

use netsplit_checker::linear::Ops;
use netsplit_checker::model::{Action, Interner};

/// The number of histories to compare with a brute-force search. The default check takes a sample.
pub fn history_count() -> u32 {
    let runs_all = ["NETSPLIT_ALL", "NETSPLIT_SOAK"]
        .into_iter()
        .any(|name| std::env::var(name).is_ok_and(|value| value == "1"));
    if runs_all { 100_000 } else { 20_000 }
}

/// The SplitMix64 generator.
pub struct Rng(pub u64);

impl Rng {
    pub fn below(&mut self, limit: u32) -> u32 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut bits = self.0;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((bits ^ (bits >> 31)) % u64::from(limit)) as u32
    }

    pub fn one_in(&mut self, times: u32) -> bool {
        self.below(times) == 0
    }
}

/// The operations that a history consists of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Reads and writes.
    Register,
    /// Reads and writes of distinct values.
    Distinct,
    /// Reads, writes and CAS operations.
    Cas,
    /// Gets, puts and appends on a string.
    Kv,
}

/// The parameters of a random history.
#[derive(Clone, Copy, Debug)]
pub struct Params {
    pub kind: Kind,
    pub ops: u32,
    pub clients: u32,
    pub values: u32,
    /// One in this many operations fails or times out. 0 disables this.
    pub unknown_one_in: u32,
    /// One in this many results is corrupted. 0 disables this.
    pub corrupt_one_in: u32,
}

/// A correct sequential implementation of the object.
#[derive(Clone, Debug, Default)]
pub struct Object {
    value: u32,
}

impl Object {
    /// Applies `action` and returns it with its result.
    fn apply(&mut self, action: Action, interner: &mut Interner) -> Action {
        match action {
            Action::Read(_) => Action::Read(self.value),
            Action::Write(value) => {
                self.value = value;
                action
            }
            Action::Cas(old, new) if self.value == old => {
                self.value = new;
                action
            }
            Action::Cas(old, _) => Action::CasMismatch(old),
            Action::Append(suffix) => {
                let text = format!("{}{}", interner.text(self.value), interner.text(suffix));
                self.value = interner.string(&text);
                action
            }
            Action::CasMismatch(_) => action,
        }
    }
}

/// An operation in flight.
struct Running {
    op: usize,
    action: Action,
    /// Set once the operation has taken effect.
    result: Option<Action>,
}

/// Generates a history in which each operation takes effect at a random point while it is in flight, so it is
/// linearizable unless a result is corrupted. An operation that times out takes effect later or never.
pub fn history(rng: &mut Rng, params: Params, interner: &mut Interner) -> Ops {
    let mut ops = Ops::new();
    if params.kind == Kind::Distinct && rng.one_in(2) {
        // This CAS can never succeed, but it disables zones, so the same histories also test the search.
        ops.begin(u64::MAX, 0, Action::Cas(u32::MAX - 1, 1));
    }
    let mut object = Object::default();
    let mut clients: Vec<Option<Running>> = (0..params.clients).map(|_| None).collect();
    let mut timed_out: Vec<Action> = Vec::new();
    let mut position = 0;
    let mut started = 0;
    let mut unique_value = 0;
    let mut process = u64::from(params.clients);
    let mut processes: Vec<u64> = (0..u64::from(params.clients)).collect();
    while started < params.ops || clients.iter().any(Option::is_some) {
        let client = rng.below(params.clients) as usize;
        position += 1 + rng.below(2);
        if !timed_out.is_empty() && rng.one_in(8) {
            let late = timed_out.swap_remove(rng.below(timed_out.len() as u32) as usize);
            object.apply(late, interner);
        }
        let Some(mut running) = clients[client].take() else {
            if started < params.ops {
                started += 1;
                unique_value += 1;
                let action = random_action(rng, params, unique_value, interner);
                let op = ops.begin(processes[client], position, action);
                clients[client] = Some(Running { op, action, result: None });
            }
            continue;
        };
        if running.result.is_none() && params.unknown_one_in > 0 && rng.one_in(params.unknown_one_in) {
            if rng.one_in(2) {
                ops.failed(running.op, position);
            } else {
                timed_out.push(running.action);
                process += 1;
                processes[client] = process;
            }
            continue;
        }
        match running.result {
            None => {
                running.result = Some(object.apply(running.action, interner));
                clients[client] = Some(running);
            }
            Some(result) => {
                let corrupt = params.corrupt_one_in > 0 && rng.one_in(params.corrupt_one_in);
                let reported = match result {
                    Action::Read(_) if corrupt => {
                        Action::Read(random_value(rng, params, unique_value, interner))
                    }
                    Action::Cas(old, _) if corrupt => Action::CasMismatch(old),
                    Action::CasMismatch(old) if corrupt => match running.action {
                        Action::Cas(_, new) => Action::Cas(old, new),
                        other => other,
                    },
                    other => other,
                };
                ops.done(running.op, position, reported);
            }
        }
    }
    ops
}

fn random_action(rng: &mut Rng, params: Params, unique_value: u32, interner: &mut Interner) -> Action {
    let value = |rng: &mut Rng| 1 + rng.below(params.values);
    match (params.kind, rng.below(4)) {
        (Kind::Kv, 0) => {
            let texts = ["", "a", "b", "ab"];
            Action::Write(interner.string(texts[rng.below(4) as usize]))
        }
        (Kind::Kv, 1) => {
            let texts = ["a", "b", "ba"];
            Action::Append(interner.string(texts[rng.below(3) as usize]))
        }
        (Kind::Cas, 0) => Action::Cas(rng.below(params.values + 1), value(rng)),
        (Kind::Distinct, 0 | 1) => Action::Write(unique_value),
        (_, 0 | 1) => Action::Write(value(rng)),
        _ => Action::Read(0),
    }
}

fn random_value(rng: &mut Rng, params: Params, unique_value: u32, interner: &mut Interner) -> u32 {
    match params.kind {
        Kind::Kv => {
            let texts = ["", "a", "b", "ab", "aa", "ba", "bab", "aba"];
            interner.string(texts[rng.below(8) as usize])
        }
        Kind::Distinct => rng.below(unique_value + 1),
        _ => rng.below(params.values + 1),
    }
}

/// Formats one operation per line, for failure messages.
pub fn format_history(ops: &Ops) -> String {
    ops.list()
        .iter()
        .enumerate()
        .map(|(index, op)| format!("\n{index}: p{} {} {:?} {:?}", op.process, op.begin, op.end, op.action))
        .collect()
}
