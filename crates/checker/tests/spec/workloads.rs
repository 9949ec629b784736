//! The objects, and what their clients do.

use netsplit_checker::spec::{accounts, counter, log, mutex, queue, set};

use super::common::Draws;
use super::made::World;

/// One of so many values, or a new one.
fn value(draws: &mut Draws, values: u32, fresh: u32) -> u32 {
    if values == 0 { fresh } else { 1 + draws.below(values) }
}

/// A queue.
pub struct Queues {
    pub ordered: bool,
    /// 0: all elements are different.
    pub values: u32,
}

impl World for Queues {
    type Spec = queue::Queue;

    fn spec(&self) -> queue::Queue {
        queue::Queue { ordered: self.ordered }
    }

    fn ask(&self, draws: &mut Draws, _: u64, fresh: u32) -> queue::Action {
        match draws.below(9) {
            0..4 => queue::Action::Enqueue(value(draws, self.values, fresh)),
            4..8 => queue::Action::Take,
            _ => queue::Action::Drain,
        }
    }

    fn answer(&self, state: &Vec<u32>, asked: &queue::Action) -> Option<queue::Action> {
        Some(match (asked, state.last()) {
            (queue::Action::Enqueue(_), _) => *asked,
            (queue::Action::Take, None) => queue::Action::Empty,
            (queue::Action::Take, Some(last)) => {
                queue::Action::Took(if self.ordered { state[0] } else { *last })
            }
            (_, None) => queue::Action::Exhausted,
            (_, Some(last)) => queue::Action::Drained(if self.ordered { state[0] } else { *last }),
        })
    }

    fn goes_on(&self, done: &queue::Action) -> bool {
        matches!(done, queue::Action::Drained(_))
    }

    fn lie(&self, draws: &mut Draws, action: &queue::Action, fresh: u32) -> queue::Action {
        let element = 1 + draws.below(if self.values == 0 { fresh } else { self.values });
        match action {
            queue::Action::Took(_) if draws.one_in(3) => queue::Action::Empty,
            queue::Action::Took(_) | queue::Action::Empty => queue::Action::Took(element),
            queue::Action::Drained(_) => queue::Action::Drained(element),
            other => *other,
        }
    }
}

/// A log.
pub struct Lists {
    pub values: u32,
}

impl World for Lists {
    type Spec = log::Log;

    fn spec(&self) -> log::Log {
        log::Log
    }

    fn ask(&self, draws: &mut Draws, _: u64, fresh: u32) -> log::Action {
        if draws.one_in(2) {
            log::Action::Append(value(draws, self.values, fresh))
        } else {
            log::Action::Poll([].into())
        }
    }

    fn answer(&self, state: &Vec<u32>, asked: &log::Action) -> Option<log::Action> {
        Some(match asked {
            log::Action::Append(_) => asked.clone(),
            log::Action::Poll(_) => log::Action::Poll(state[..].into()),
        })
    }

    fn lie(&self, draws: &mut Draws, action: &log::Action, fresh: u32) -> log::Action {
        match action {
            log::Action::Append(_) => action.clone(),
            log::Action::Poll(seen) => log::Action::Poll(wrong(draws, seen, fresh).into()),
        }
    }
}

/// Some of these, in another order, or one too many.
fn wrong(draws: &mut Draws, seen: &[u32], fresh: u32) -> Vec<u32> {
    let mut seen = seen.to_vec();
    match draws.below(4) {
        0 => seen.push(1 + draws.below(fresh)),
        1 if seen.len() > 1 => {
            let at = draws.below(seen.len() as u32 - 1) as usize;
            seen.swap(at, at + 1);
        }
        2 if !seen.is_empty() => {
            seen.remove(draws.below(seen.len() as u32) as usize);
        }
        _ => {
            seen.pop();
        }
    }
    seen
}

/// A set.
pub struct Sets {
    pub values: u32,
    /// Elements are removed as well.
    pub removes: bool,
}

impl World for Sets {
    type Spec = set::Set;

    fn spec(&self) -> set::Set {
        set::Set
    }

    fn ask(&self, draws: &mut Draws, _: u64, fresh: u32) -> set::Action {
        if self.removes && draws.one_in(4) {
            set::Action::Remove(value(draws, self.values, fresh))
        } else if draws.one_in(2) {
            set::Action::Add(value(draws, self.values, fresh))
        } else {
            set::Action::Read([].into())
        }
    }

    fn answer(&self, state: &Vec<u32>, asked: &set::Action) -> Option<set::Action> {
        Some(match asked {
            set::Action::Add(_) | set::Action::Remove(_) => asked.clone(),
            set::Action::Read(_) => set::Action::Read(state[..].into()),
        })
    }

    fn lie(&self, draws: &mut Draws, action: &set::Action, fresh: u32) -> set::Action {
        match action {
            set::Action::Add(_) | set::Action::Remove(_) => action.clone(),
            set::Action::Read(seen) => {
                let mut seen = wrong(draws, seen, fresh);
                seen.sort_unstable();
                set::Action::Read(seen.into())
            }
        }
    }
}

/// A counter to which these amounts are added.
pub struct Counters {
    pub amounts: &'static [i64],
}

impl World for Counters {
    type Spec = counter::Counter;

    fn spec(&self) -> counter::Counter {
        counter::Counter
    }

    fn ask(&self, draws: &mut Draws, _: u64, _: u32) -> counter::Action {
        if draws.one_in(2) {
            counter::Action::Add(self.amounts[draws.below(self.amounts.len() as u32) as usize])
        } else {
            counter::Action::Read(0)
        }
    }

    fn answer(&self, state: &i128, asked: &counter::Action) -> Option<counter::Action> {
        Some(match asked {
            counter::Action::Add(_) => *asked,
            counter::Action::Read(_) => counter::Action::Read(i64::try_from(*state).ok()?),
        })
    }

    fn lie(&self, draws: &mut Draws, action: &counter::Action, _: u32) -> counter::Action {
        match action {
            counter::Action::Add(_) => *action,
            counter::Action::Read(seen) => {
                let off = self.amounts[0] * i64::from(1 + draws.below(2));
                counter::Action::Read(if draws.one_in(2) { seen + off } else { seen - off })
            }
        }
    }
}

/// A lock. Most clients give it back when they have it.
pub struct Locks;

impl World for Locks {
    type Spec = mutex::Mutex;

    fn spec(&self) -> mutex::Mutex {
        mutex::Mutex
    }

    fn ask(&self, draws: &mut Draws, process: u64, _: u32) -> mutex::Action {
        if draws.one_in(2) { mutex::Action::Acquire(process) } else { mutex::Action::Release(process) }
    }

    fn answer(&self, state: &Option<u64>, asked: &mutex::Action) -> Option<mutex::Action> {
        match asked {
            mutex::Action::Acquire(_) => state.is_none().then_some(*asked),
            mutex::Action::Release(owner) => (*state == Some(*owner)).then_some(*asked),
        }
    }

    fn lie(&self, _: &mut Draws, action: &mutex::Action, _: u32) -> mutex::Action {
        *action
    }
}

/// Three accounts with little in them.
pub struct Banks;

impl Banks {
    fn balance(state: &[(u64, i64)], account: u64) -> i64 {
        state.iter().find(|held| held.0 == account).map_or(Self.spec().each, |held| held.1)
    }
}

impl World for Banks {
    type Spec = accounts::Accounts;

    fn spec(&self) -> accounts::Accounts {
        accounts::Accounts { each: 5 }
    }

    fn ask(&self, draws: &mut Draws, _: u64, _: u32) -> accounts::Action {
        if draws.one_in(2) {
            return accounts::Action::Read([].into());
        }
        let (from, amount) = (u64::from(draws.below(3)), i64::from(1 + draws.below(6)));
        let to = (from + 1 + u64::from(draws.below(2))) % 3;
        accounts::Action::Transfer { from, to, amount, done: None }
    }

    fn answer(&self, state: &Vec<(u64, i64)>, asked: &accounts::Action) -> Option<accounts::Action> {
        Some(match *asked {
            accounts::Action::Transfer { from, to, amount, .. } => {
                let done = Some(Self::balance(state, from) >= amount);
                accounts::Action::Transfer { from, to, amount, done }
            }
            accounts::Action::Read(_) => accounts::Action::Read(
                (0..3).map(|account| (account, Self::balance(state, account))).collect(),
            ),
        })
    }

    fn lie(&self, draws: &mut Draws, action: &accounts::Action, _: u32) -> accounts::Action {
        match action {
            accounts::Action::Transfer { from, to, amount, done } => accounts::Action::Transfer {
                from: *from,
                to: *to,
                amount: *amount,
                done: done.map(|done| !done),
            },
            accounts::Action::Read(seen) => {
                let mut seen = seen.to_vec();
                let (one, other) = (draws.below(3) as usize, draws.below(3) as usize);
                seen[one].1 += 1;
                seen[other].1 -= 1;
                accounts::Action::Read(seen.into())
            }
        }
    }
}
