//! A random workload for each built-in specification.

use netsplit_checker::spec::{accounts, counter, log, mutex, queue, set};

use super::generate::Workload;
use crate::common::Rng;

/// Returns one of `values` values, or `unique_value` if `values` is 0.
fn value(rng: &mut Rng, values: u32, unique_value: u32) -> u32 {
    if values == 0 { unique_value } else { 1 + rng.below(values) }
}

pub struct Queues {
    pub ordered: bool,
    /// The number of distinct elements, or 0 to make every element unique.
    pub values: u32,
}

impl Workload for Queues {
    type Spec = queue::Queue;

    fn spec(&self) -> queue::Queue {
        queue::Queue { ordered: self.ordered }
    }

    fn request(&self, rng: &mut Rng, _: u64, unique_value: u32) -> queue::Action {
        match rng.below(9) {
            0..4 => queue::Action::Enqueue(value(rng, self.values, unique_value)),
            4..8 => queue::Action::PendingDequeue,
            _ => queue::Action::PendingDrain,
        }
    }

    fn respond(&self, state: &Vec<u32>, request: &queue::Action) -> Option<queue::Action> {
        Some(match (request, state.last()) {
            (queue::Action::Enqueue(_), _) => *request,
            (queue::Action::PendingDequeue, None) => queue::Action::Empty,
            (queue::Action::PendingDequeue, Some(last)) => {
                queue::Action::Dequeued(if self.ordered { state[0] } else { *last })
            }
            (_, None) => queue::Action::Exhausted,
            (_, Some(last)) => queue::Action::Drained(if self.ordered { state[0] } else { *last }),
        })
    }

    fn continues(&self, done: &queue::Action) -> bool {
        matches!(done, queue::Action::Drained(_))
    }

    fn corrupt(&self, rng: &mut Rng, action: &queue::Action, unique_value: u32) -> queue::Action {
        let element = 1 + rng.below(if self.values == 0 { unique_value } else { self.values });
        match action {
            queue::Action::Dequeued(_) if rng.one_in(3) => queue::Action::Empty,
            queue::Action::Dequeued(_) | queue::Action::Empty => queue::Action::Dequeued(element),
            queue::Action::Drained(_) => queue::Action::Drained(element),
            other => *other,
        }
    }
}

pub struct Logs {
    pub values: u32,
}

impl Workload for Logs {
    type Spec = log::Log;

    fn spec(&self) -> log::Log {
        log::Log
    }

    fn request(&self, rng: &mut Rng, _: u64, unique_value: u32) -> log::Action {
        if rng.one_in(2) {
            log::Action::Append(value(rng, self.values, unique_value))
        } else {
            log::Action::Poll([].into())
        }
    }

    fn respond(&self, state: &Vec<u32>, request: &log::Action) -> Option<log::Action> {
        Some(match request {
            log::Action::Append(_) => request.clone(),
            log::Action::Poll(_) => log::Action::Poll(state[..].into()),
        })
    }

    fn corrupt(&self, rng: &mut Rng, action: &log::Action, unique_value: u32) -> log::Action {
        match action {
            log::Action::Append(_) => action.clone(),
            log::Action::Poll(result) => {
                log::Action::Poll(corrupt_elements(rng, result, unique_value).into())
            }
        }
    }
}

/// Adds an element, drops one, or swaps two neighbors.
fn corrupt_elements(rng: &mut Rng, result: &[u32], unique_value: u32) -> Vec<u32> {
    let mut result = result.to_vec();
    match rng.below(4) {
        0 => result.push(1 + rng.below(unique_value)),
        1 if result.len() > 1 => {
            let index = rng.below(result.len() as u32 - 1) as usize;
            result.swap(index, index + 1);
        }
        2 if !result.is_empty() => {
            result.remove(rng.below(result.len() as u32) as usize);
        }
        _ => {
            result.pop();
        }
    }
    result
}

pub struct Sets {
    pub values: u32,
    /// Whether the workload includes removes.
    pub removes: bool,
}

impl Workload for Sets {
    type Spec = set::Set;

    fn spec(&self) -> set::Set {
        set::Set
    }

    fn request(&self, rng: &mut Rng, _: u64, unique_value: u32) -> set::Action {
        if self.removes && rng.one_in(4) {
            set::Action::Remove(value(rng, self.values, unique_value))
        } else if rng.one_in(2) {
            set::Action::Add(value(rng, self.values, unique_value))
        } else {
            set::Action::Read([].into())
        }
    }

    fn respond(&self, state: &Vec<u32>, request: &set::Action) -> Option<set::Action> {
        Some(match request {
            set::Action::Add(_) | set::Action::Remove(_) => request.clone(),
            set::Action::Read(_) => set::Action::Read(state[..].into()),
        })
    }

    fn corrupt(&self, rng: &mut Rng, action: &set::Action, unique_value: u32) -> set::Action {
        match action {
            set::Action::Add(_) | set::Action::Remove(_) => action.clone(),
            set::Action::Read(result) => {
                let mut result = corrupt_elements(rng, result, unique_value);
                result.sort_unstable();
                set::Action::Read(result.into())
            }
        }
    }
}

/// Adds amounts chosen from `amounts`.
pub struct Counters {
    pub amounts: &'static [i64],
}

impl Workload for Counters {
    type Spec = counter::Counter;

    fn spec(&self) -> counter::Counter {
        counter::Counter
    }

    fn request(&self, rng: &mut Rng, _: u64, _: u32) -> counter::Action {
        if rng.one_in(2) {
            counter::Action::Add(self.amounts[rng.below(self.amounts.len() as u32) as usize])
        } else {
            counter::Action::Read(0)
        }
    }

    fn respond(&self, state: &i128, request: &counter::Action) -> Option<counter::Action> {
        Some(match request {
            counter::Action::Add(_) => *request,
            counter::Action::Read(_) => counter::Action::Read(i64::try_from(*state).ok()?),
        })
    }

    fn corrupt(&self, rng: &mut Rng, action: &counter::Action, _: u32) -> counter::Action {
        match action {
            counter::Action::Add(_) => *action,
            counter::Action::Read(result) => {
                let error = self.amounts[0] * i64::from(1 + rng.below(2));
                counter::Action::Read(if rng.one_in(2) { result + error } else { result - error })
            }
        }
    }
}

/// Clients acquire and release a lock at random.
pub struct Locks;

impl Workload for Locks {
    type Spec = mutex::Mutex;

    fn spec(&self) -> mutex::Mutex {
        mutex::Mutex
    }

    fn request(&self, rng: &mut Rng, process: u64, _: u32) -> mutex::Action {
        if rng.one_in(2) { mutex::Action::Acquire(process) } else { mutex::Action::Release(process) }
    }

    fn respond(&self, state: &Option<u64>, request: &mutex::Action) -> Option<mutex::Action> {
        match request {
            mutex::Action::Acquire(_) => state.is_none().then_some(*request),
            mutex::Action::Release(owner) => (*state == Some(*owner)).then_some(*request),
        }
    }

    fn corrupt(&self, _: &mut Rng, action: &mutex::Action, _: u32) -> mutex::Action {
        *action
    }
}

/// Transfers between three accounts with small balances.
pub struct Banks;

impl Banks {
    fn balance(state: &[(u64, i64)], account: u64) -> i64 {
        state.iter().find(|entry| entry.0 == account).map_or(Self.spec().initial_balance, |entry| entry.1)
    }
}

impl Workload for Banks {
    type Spec = accounts::Accounts;

    fn spec(&self) -> accounts::Accounts {
        accounts::Accounts { initial_balance: 5 }
    }

    fn request(&self, rng: &mut Rng, _: u64, _: u32) -> accounts::Action {
        if rng.one_in(2) {
            return accounts::Action::Read([].into());
        }
        let (from, amount) = (u64::from(rng.below(3)), i64::from(1 + rng.below(6)));
        let to = (from + 1 + u64::from(rng.below(2))) % 3;
        accounts::Action::Transfer { from, to, amount, had_funds: None }
    }

    fn respond(&self, state: &Vec<(u64, i64)>, request: &accounts::Action) -> Option<accounts::Action> {
        Some(match *request {
            accounts::Action::Transfer { from, to, amount, .. } => {
                let had_funds = Some(Self::balance(state, from) >= amount);
                accounts::Action::Transfer { from, to, amount, had_funds }
            }
            accounts::Action::Read(_) => accounts::Action::Read(
                (0..3).map(|account| (account, Self::balance(state, account))).collect(),
            ),
        })
    }

    fn corrupt(&self, rng: &mut Rng, action: &accounts::Action, _: u32) -> accounts::Action {
        match action {
            accounts::Action::Transfer { from, to, amount, had_funds } => accounts::Action::Transfer {
                from: *from,
                to: *to,
                amount: *amount,
                had_funds: had_funds.map(|had_funds| !had_funds),
            },
            accounts::Action::Read(result) => {
                let mut result = result.to_vec();
                let (one, other) = (rng.below(3) as usize, rng.below(3) as usize);
                result[one].1 += 1;
                result[other].1 -= 1;
                accounts::Action::Read(result.into())
            }
        }
    }
}
