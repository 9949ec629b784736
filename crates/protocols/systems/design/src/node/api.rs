//! An external API with a side effect, such as a payment provider.
//!
//! It stores an idempotency key in the same write as the effect, so a repeated request returns success and does
//! nothing. A keyed compensation also blocks an original request that arrives after it.
//!
//! As a participant in a two-phase commit, it locks the request's key from the prepare until the decision.

use netsplit_sim::draw;
use netsplit_sim::history::Cause;

use super::Io;
use super::disk::{Disk, Write};
use super::pool::Pool;
use super::rate_limit::RateLimit;
use super::task::Task;
use crate::ledger::span::Ending;
use crate::message::{Answer, Ask, Order};
use crate::params::{ApiConfig, Effect};

/// The API's record of one order.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Account {
    /// The effects that have not been undone.
    effects: u8,
    /// Whether a request with the order's key has been performed.
    is_done: bool,
    /// Whether a compensation with the order's key has been performed.
    is_canceled: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Api {
    effect: Effect,
    decline_share: f64,
    /// Makes the declined orders differ between APIs, and stay the same after a restart.
    salt: u64,
    pub pool: Pool,
    state: Disk,
}

impl Api {
    pub(crate) fn new(config: ApiConfig, salt: u64) -> Self {
        let pool = Pool::new(config.workers, config.queue_limit, config.work)
            .with_rate_limit(RateLimit::new(config.rate_limit, config.burst));
        let ApiConfig { effect, decline_share, .. } = config;
        Self { effect, decline_share, salt, pool, state: Disk::default() }
    }

    pub(crate) fn start(&mut self, disk: &Disk) {
        self.state = disk.clone();
    }

    pub(crate) fn locks(&self) -> usize {
        self.state.locks.len()
    }

    pub(crate) fn serve(&mut self, task: Task, io: &mut Io<'_, '_>) {
        let order = task.order;
        let is_declined =
            !order.is_undo && draw::chance(draw::keyed(self.salt, order.id), self.decline_share);
        let ending = match task.ask {
            _ if io.ctx.disk_is_full() => Ending::Error,
            Ask::Decide { transaction, commits } => self.decide(order, transaction, commits, io),
            _ if is_declined => Ending::Error,
            Ask::Prepare(transaction) => self.prepare(order.key, transaction, io),
            _ => self.perform(order, io),
        };
        let answer = if ending.is_failure() { Answer::Failed(Cause::Error) } else { Answer::Done };
        self.pool.finish(task.span, answer, ending, io);
    }

    fn prepare(&mut self, key: u64, transaction: u64, io: &mut Io<'_, '_>) -> Ending {
        if self.state.decided.get(transaction) {
            return Ending::Error;
        }
        if self.state.locks.get(&key).is_some_and(|holder| *holder != transaction) {
            return Ending::Locked;
        }
        self.state.persist(Write::Prepared { key, transaction }, io);
        Ending::Ok
    }

    fn decide(&mut self, order: Order, transaction: u64, commits: bool, io: &mut Io<'_, '_>) -> Ending {
        let is_prepared = self.state.locks.get(&order.key) == Some(&transaction);
        self.state.persist(Write::Decided { key: order.key, transaction }, io);
        if commits && is_prepared { self.perform(order, io) } else { Ending::Ok }
    }

    fn perform(&mut self, order: Order, io: &mut Io<'_, '_>) -> Ending {
        let mut account = self.state.accounts.get(order.id);
        if self.effect == Effect::Nothing {
            return Ending::Ok;
        }
        if order.is_keyed && account.is_canceled {
            return if order.is_undo { Ending::Duplicate } else { Ending::Error };
        }
        if order.is_keyed && account.is_done && !order.is_undo {
            return Ending::Duplicate;
        }
        let ending = if order.is_undo {
            account.is_canceled |= order.is_keyed;
            let had_effect = account.effects > 0;
            account.effects -= u8::from(had_effect);
            if had_effect { Ending::Undone } else { Ending::Ok }
        } else {
            account.is_done |= order.is_keyed;
            account.effects = account.effects.saturating_add(1);
            Ending::Effect
        };
        self.state.persist(Write::Account(order.id, account), io);
        ending
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        // The disk has a second copy.
        2 * self.state.heap_bytes()
    }
}
