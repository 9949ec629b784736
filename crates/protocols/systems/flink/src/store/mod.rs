//! The output: a store with transactions, which stands for a Kafka topic or a database.
//!
//! A change takes effect, and is acknowledged, once it is on disk.

mod batch;
mod ledger;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

pub(crate) use self::ledger::{Change, Fate, Ledger, Phase, SinkLedger};
use crate::message::{CallId, Message, StoreCall};
use crate::params::Config;
use crate::process::{Context, Timer, Write, persist};

const TIMEOUT_CHECK_INTERVAL: Nanos = SECOND;

#[derive(Clone, Debug)]
pub(crate) struct Store {
    config: Arc<Config>,
    pub ledger: Ledger,
    /// The changes that are being synced, each with the sink that waits for it.
    unsynced: VecDeque<(Change, Option<NodeId>)>,
}

impl Store {
    pub(crate) fn new(config: &Arc<Config>) -> Self {
        Self { config: Arc::clone(config), ledger: Ledger::default(), unsynced: VecDeque::new() }
    }

    pub(crate) fn start(&mut self, ctx: &mut Context<'_>) {
        if ctx.incarnation() > 0 {
            ctx.note(|| Text::new("flink-store-restarts").with("count", self.ledger.visible()));
        }
        self.tick(ctx);
    }

    /// If the disk is full, a call gets no answer, and the sink retries it.
    fn write(&mut self, change: Change, caller: Option<NodeId>, ctx: &mut Context<'_>) {
        if persist(Write::Ledger(change.clone()), 0, ctx) {
            self.unsynced.push_back((change, caller));
        }
    }

    pub(crate) fn call(&mut self, from: NodeId, id: CallId, call: StoreCall, ctx: &mut Context<'_>) {
        let deadline = ctx.clock() + self.config.store_timeout();
        self.write(Change::Call { id, call, deadline }, Some(from), ctx);
    }

    pub(crate) fn tick(&mut self, ctx: &mut Context<'_>) {
        if self.ledger.has_overdue_transaction(ctx.clock()) {
            self.write(Change::TimeOut(ctx.clock()), None, ctx);
        }
        ctx.set_timer(TIMEOUT_CHECK_INTERVAL, Timer::Tick);
    }

    pub(crate) fn synced(&mut self, ctx: &mut Context<'_>) {
        let Some((change, caller)) = self.unsynced.pop_front() else { return };
        if matches!(change, Change::TimeOut(now) if self.ledger.has_overdue_transaction(now)) {
            ctx.notable(|| Text::new("flink-transaction-timed-out"));
        }
        let result = self.ledger.apply(&change);
        if let (Change::Call { id, .. }, Some(sink), Some(succeeded)) = (change, caller, result) {
            ctx.send(sink, Message::Ack { call: id, succeeded });
        }
    }
}
