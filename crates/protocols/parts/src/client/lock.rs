//! Records in the history how one of the system's own nodes acquires and releases a lock.
//!
//! The lock checker can then verify mutual exclusion among servers. The system must list a
//! [background](crate::operations::Object::is_background) lock object.

use netsplit_sim::history::{Cause, Function, Operation, Outcome};
use netsplit_sim::node::{Context, Message};

use crate::names;

/// A node's own belief about its lock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LockState {
    /// The node neither holds nor wants the lock.
    #[default]
    Free,
    /// The node is acquiring the lock.
    Acquiring,
    /// The node holds the lock.
    Held,
    /// The node is releasing the lock and no longer relies on it.
    Releasing,
}

/// Translates changes of a node's [`LockState`] into acquire and release operations in the history.
#[derive(Clone, Debug, Default)]
pub struct Lock {
    state: LockState,
    operation_count: u32,
}

impl Lock {
    /// Returns the node's current belief.
    pub fn state(&self) -> LockState {
        self.state
    }

    /// Changes the state, and records the operations that the change implies. Losing the lock is recorded as
    /// an immediate release at the time when the node finds out.
    pub fn transition<M: Message, T: Copy, W>(&mut self, state: LockState, ctx: &mut Context<'_, M, T, W>) {
        let previous = std::mem::replace(&mut self.state, state);
        let success = Outcome::Ok(None);
        // Complete the operation that was in flight.
        match (previous, state) {
            (LockState::Acquiring, LockState::Held)
            | (LockState::Releasing, LockState::Free | LockState::Acquiring) => self.complete(success, ctx),
            // The release failed, so the node still holds the lock.
            (LockState::Releasing, LockState::Held) => self.complete(Outcome::Fail(Cause::Refused), ctx),
            // The node stopped waiting, but its request may still be granted.
            (LockState::Acquiring, LockState::Free) => self.complete(Outcome::Unknown(Cause::Refused), ctx),
            (LockState::Held, LockState::Free | LockState::Acquiring) => {
                self.invoke(Function::Release, ctx);
                self.complete(success, ctx);
            }
            _ => {}
        }
        // Start the operation that the new state waits for.
        match (previous, state) {
            (LockState::Free | LockState::Held | LockState::Releasing, LockState::Acquiring) => {
                self.invoke(Function::Acquire, ctx)
            }
            (LockState::Held, LockState::Releasing) => self.invoke(Function::Release, ctx),
            _ => {}
        }
    }

    /// Returns the number of the latest operation. It includes the incarnation, because a restart resets
    /// `operation_count`.
    ///
    /// From the top: the bit that marks background operations, 8 bits of incarnation, and 32 bits of count.
    fn operation_number<M: Message, T: Copy, W>(&self, ctx: &Context<'_, M, T, W>) -> u64 {
        Operation::FIRST_BACKGROUND
            | u64::from(ctx.incarnation() & 0xff) << 32
            | u64::from(self.operation_count)
    }

    fn invoke<M: Message, T: Copy, W>(&mut self, function: Function, ctx: &mut Context<'_, M, T, W>) {
        self.operation_count += 1;
        let key = names::pack("lock").unwrap_or_default();
        let operation =
            Operation { number: self.operation_number(ctx), function, key, value: 0, expected: 0 };
        ctx.invoke(operation, ctx.elapsed());
    }

    fn complete<M: Message, T: Copy, W>(&self, outcome: Outcome, ctx: &mut Context<'_, M, T, W>) {
        let attempts = 1;
        ctx.complete(self.operation_number(ctx), outcome, attempts);
    }
}
