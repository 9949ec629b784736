//! A lock that a node of the system's own waits for and holds, beside the load: what the history says of it.

use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::node::{Context, Message};

use crate::words;

/// What its holder believes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Hold {
    /// It does not have the lock and does not want it.
    #[default]
    Free,
    /// It waits for it.
    Wants,
    /// It has it.
    Has,
    /// It gives it back, and does not rely on it any more.
    Returns,
}

/// The lock, as its client tells of it.
#[derive(Clone, Debug, Default)]
pub struct Lock {
    hold: Hold,
    count: u32,
}

impl Lock {
    /// What the client believes.
    #[must_use]
    pub fn hold(&self) -> Hold {
        self.hold
    }

    /// The client believes something else now: whatever it asked for to come there is in the history. One that loses the lock
    /// gives it back in the moment in which it learns that.
    pub fn becomes<M: Message, T: Copy, W>(&mut self, hold: Hold, ctx: &mut Context<'_, M, T, W>) {
        let before = std::mem::replace(&mut self.hold, hold);
        let done = Outcome::Ok(None);
        match (before, hold) {
            (Hold::Wants, Hold::Has) | (Hold::Returns, Hold::Free | Hold::Wants) => self.ends(done, ctx),
            // It had not been given back after all.
            (Hold::Returns, Hold::Has) => self.ends(Outcome::Fail(Cause::Refused), ctx),
            (Hold::Wants, Hold::Free) => self.ends(Outcome::Unknown(Cause::Refused), ctx),
            (Hold::Has, Hold::Free | Hold::Wants) => {
                self.begins(Function::Release, ctx);
                self.ends(done, ctx);
            }
            _ => {}
        }
        match (before, hold) {
            (Hold::Free | Hold::Has | Hold::Returns, Hold::Wants) => self.begins(Function::Acquire, ctx),
            (Hold::Has, Hold::Returns) => self.begins(Function::Release, ctx),
            _ => {}
        }
    }

    fn number<M: Message, T: Copy, W>(&self, ctx: &Context<'_, M, T, W>) -> u64 {
        Operation::ASIDE | u64::from(ctx.life() & 0xff) << 32 | u64::from(self.count)
    }

    fn begins<M: Message, T: Copy, W>(&mut self, function: Function, ctx: &mut Context<'_, M, T, W>) {
        self.count += 1;
        let key = words::name("lock").unwrap_or_default();
        let operation = Operation { number: self.number(ctx), function, key, value: 0, expected: 0 };
        ctx.invoke(operation, ctx.elapsed());
    }

    fn ends<M: Message, T: Copy, W>(&self, outcome: Outcome, ctx: &mut Context<'_, M, T, W>) {
        ctx.complete(self.number(ctx), outcome, 1);
    }
}
