//! The server's side of slot migration: CLUSTER SETSLOT, MIGRATE and RESTORE.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};

use super::message::{Change, Redis, Setting};
use super::operator::Part;
use super::server::{Server, ServerCtx, Then};
use super::slots::Span;
use netsplit_parts::host::Envelope;

/// The number of keys that redis-cli migrates at a time.
const KEYS: usize = 10;
/// The timeout that redis-cli passes to MIGRATE.
const TIMEOUT: Nanos = 60 * SECOND;

/// A MIGRATE in progress.
#[derive(Clone, Debug)]
pub struct Moving {
    operator: NodeId,
    target: u32,
    number: u64,
    pub(super) keys: Vec<u64>,
    until: Nanos,
}

fn answer(to: NodeId, message: Redis, ctx: &mut ServerCtx<'_>) {
    ctx.send(to, Envelope::Server(message));
}

impl Server {
    pub(super) fn say_nodes(&self, to: NodeId, number: u64, ctx: &mut ServerCtx<'_>) {
        let all = self.peers.keys().copied().chain([self.me]).filter(|node| self.is_master(*node));
        let table = all.map(|node| (node, self.slots.of(node))).collect();
        answer(to, Redis::Known(number, table), ctx);
    }

    pub(super) fn say_keys(&self, to: NodeId, number: u64, span: Span, ctx: &mut ServerCtx<'_>) {
        let keys = self.data.items.keys().filter(|key| span.has(self.plan.slot(**key)));
        answer(to, Redis::Keys(number, keys.take(KEYS).copied().collect()), ctx);
    }

    /// Its own slots that are still migrating, each with the current master of the shard that it was going to.
    pub(super) fn open_slots(&self) -> Vec<Part> {
        if self.migrating.is_empty() {
            return Vec::new();
        }
        let parts = self.slots.of(self.me).into_iter().flat_map(|span| self.migrating.parts(span));
        let open = parts.filter_map(|(span, target)| {
            let shard = self.about(target?)?.shard;
            let successor =
                self.peers.iter().find(|(node, peer)| peer.shard == shard && self.slots.count(**node) > 0);
            let target = successor.map(|(node, _)| *node).or(target)?;
            Some(Part { span, source: self.me, target })
        });
        open.collect()
    }

    /// CLUSTER SETSLOT.
    pub(super) fn set_slot(
        &mut self,
        from: NodeId,
        number: u64,
        span: Span,
        setting: Setting,
        ctx: &mut ServerCtx<'_>,
    ) {
        let all_mine = self.slots.parts(span).iter().all(|(_, owner)| *owner == Some(self.me));
        let some_mine = self.slots.parts(span).iter().any(|(_, owner)| *owner == Some(self.me));
        let keys = self.data.items.keys().any(|key| span.has(self.plan.slot(*key)));
        let done = self.leads()
            && match setting {
                Setting::Importing(source) => !some_mine && self.is_master(source),
                Setting::Migrating(target) => all_mine && self.is_master(target),
                Setting::Node(owner) => self.is_master(owner) && (owner == self.me || !some_mine || !keys),
            };
        answer(from, Redis::Done(number, done), ctx);
        if !done {
            return;
        }
        match setting {
            Setting::Importing(source) => self.importing.set(span, Some(source)),
            Setting::Migrating(target) => self.migrating.set(span, Some(target)),
            Setting::Node(owner) => {
                self.slots.set(span, Some(owner));
                self.migrating.set(span, None);
                if owner == self.me && self.importing.parts(span).iter().any(|(_, source)| source.is_some()) {
                    self.importing.set(span, None);
                    return self.bump(ctx);
                }
                if some_mine && owner != self.me && self.slots.count(self.me) == 0 {
                    return self.follow(owner.to_owned(), ctx);
                }
            }
        }
        self.judge(ctx);
        self.save(Then::Nothing, ctx);
    }

    /// Takes a new config epoch without an election, so that its claim to the imported slots wins.
    fn bump(&mut self, ctx: &mut ServerCtx<'_>) {
        let highest = self.peers.values().map(|peer| peer.config_epoch).fold(self.epoch, u64::max);
        if self.own.config_epoch == 0 || self.own.config_epoch != highest {
            self.epoch += 1;
            self.own.config_epoch = self.epoch;
        }
        self.judge(ctx);
        self.save(Then::Publish, ctx);
    }

    /// MIGRATE, which blocks client commands until the target replies.
    pub(super) fn migrate(
        &mut self,
        from: NodeId,
        number: u64,
        target: u32,
        keys: &[u64],
        ctx: &mut ServerCtx<'_>,
    ) {
        let there = keys.iter().filter_map(|key| Some((*key, self.data.items.get(key)?.clone())));
        let there: Vec<(u64, Vec<u64>)> = there.collect();
        if there.is_empty() || self.moving.is_some() {
            return answer(from, Redis::Done(number, self.moving.is_none()), ctx);
        }
        let keys = there.iter().map(|(key, _)| *key).collect();
        self.moving = Some(Moving { operator: from, target, number, keys, until: ctx.elapsed() + TIMEOUT });
        answer(NodeId(target), Redis::Restore(number, there.into()), ctx);
    }

    /// Stores keys from another master. Refuses the batch if a key already exists with a different value.
    pub(super) fn restore(
        &mut self,
        from: NodeId,
        number: u64,
        items: &[(u64, Vec<u64>)],
        ctx: &mut ServerCtx<'_>,
    ) {
        let same = |(key, values): &(u64, Vec<u64>)| {
            self.data.items.get(key).is_none_or(|known| known.last() == values.last())
        };
        let imported = |(key, _): &(u64, Vec<u64>)| self.importing.owner(self.plan.slot(*key)).is_some();
        let done = self.leads() && items.iter().all(|item| same(item) && imported(item));
        if done {
            for (key, values) in items {
                self.execute(Change::Restore(*key, values.as_slice().into()), ctx);
            }
        }
        answer(from, Redis::Restored(number, done), ctx);
    }

    pub(super) fn migrated(&mut self, number: u64, done: bool, ctx: &mut ServerCtx<'_>) {
        let Some(moving) = self.moving.take_if(|moving| moving.number == number) else { return };
        if done {
            for key in &moving.keys {
                self.execute(Change::Delete(*key), ctx);
            }
        }
        answer(moving.operator, Redis::Done(number, done), ctx);
        self.resume(ctx);
    }

    /// A MIGRATE fails at once if the connection to its target breaks.
    pub(super) fn abort_migration_to(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        if let Some(moving) = self.moving.as_ref().filter(|moving| moving.target == peer.0) {
            self.migrated(moving.number, false, ctx);
        }
    }

    fn resume(&mut self, ctx: &mut ServerCtx<'_>) {
        for request in std::mem::take(&mut self.held) {
            self.command(request, ctx);
        }
    }

    /// Ends any MIGRATE and WAIT when the server becomes a replica, so that no client stays blocked.
    pub(super) fn release(&mut self, ctx: &mut ServerCtx<'_>) {
        self.moving = None;
        self.give_up_waits(true, ctx);
        self.resume(ctx);
    }

    /// Times out overdue WAIT and MIGRATE commands.
    pub(super) fn lose_patience(&mut self, ctx: &mut ServerCtx<'_>) {
        self.give_up_waits(false, ctx);
        let late = self.moving.as_ref().filter(|moving| moving.until <= ctx.elapsed());
        if let Some(number) = late.map(|moving| moving.number) {
            self.migrated(number, false, ctx);
        }
    }
}
