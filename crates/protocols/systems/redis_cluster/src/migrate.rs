//! The server's side of slot migration: CLUSTER SETSLOT, MIGRATE and RESTORE.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};

use super::message::{Change, Redis, SetSlotAction};
use super::operator::SlotMove;
use super::server::{AfterSync, Server, ServerCtx};
use super::slots::Span;
use netsplit_parts::host::Envelope;

/// The number of keys that redis-cli migrates at a time.
const KEYS_PER_BATCH: usize = 10;
/// The timeout that redis-cli passes to MIGRATE.
const MIGRATE_TIMEOUT: Nanos = 60 * SECOND;

/// A MIGRATE in progress.
#[derive(Clone, Debug)]
pub(crate) struct KeyMigration {
    operator: NodeId,
    target: u32,
    command_number: u64,
    pub(super) keys: Vec<u64>,
    deadline: Nanos,
}

fn send(to: NodeId, message: Redis, ctx: &mut ServerCtx<'_>) {
    ctx.send(to, Envelope::Server(message));
}

impl Server {
    pub(super) fn reply_with_nodes(&self, to: NodeId, number: u64, ctx: &mut ServerCtx<'_>) {
        let masters = self.peers.keys().copied().chain([self.id]).filter(|node| self.is_master(*node));
        let table = masters.map(|node| (node, self.slots.of(node))).collect();
        send(to, Redis::ClusterNodesReply(number, table), ctx);
    }

    pub(super) fn reply_with_keys(&self, to: NodeId, number: u64, span: Span, ctx: &mut ServerCtx<'_>) {
        let keys = self.data.items.keys().filter(|key| span.contains(self.plan.slot_of(**key)));
        send(to, Redis::GetKeysInSlotReply(number, keys.take(KEYS_PER_BATCH).copied().collect()), ctx);
    }

    /// Its own slots that are still migrating, each with the current master of the shard that it was going to.
    pub(super) fn open_slots(&self) -> Vec<SlotMove> {
        if self.migrating.is_empty() {
            return Vec::new();
        }
        let parts = self.slots.of(self.id).into_iter().flat_map(|span| self.migrating.runs_in(span));
        let open = parts.filter_map(|(span, target)| {
            let shard = self.node(target?)?.shard;
            let successor =
                self.peers.iter().find(|(node, peer)| peer.shard == shard && self.slots.count(**node) > 0);
            let target = successor.map(|(node, _)| *node).or(target)?;
            Some(SlotMove { span, source: self.id, target })
        });
        open.collect()
    }

    /// CLUSTER SETSLOT.
    pub(super) fn set_slot(
        &mut self,
        from: NodeId,
        number: u64,
        span: Span,
        action: SetSlotAction,
        ctx: &mut ServerCtx<'_>,
    ) {
        let owns_all = self.slots.runs_in(span).iter().all(|(_, owner)| *owner == Some(self.id));
        let owns_some = self.slots.runs_in(span).iter().any(|(_, owner)| *owner == Some(self.id));
        let has_keys = self.data.items.keys().any(|key| span.contains(self.plan.slot_of(*key)));
        let succeeded = self.leads()
            && match action {
                SetSlotAction::Importing(source) => !owns_some && self.is_master(source),
                SetSlotAction::Migrating(target) => owns_all && self.is_master(target),
                SetSlotAction::Node(owner) => {
                    self.is_master(owner) && (owner == self.id || !owns_some || !has_keys)
                }
            };
        send(from, Redis::StatusReply(number, succeeded), ctx);
        if !succeeded {
            return;
        }
        match action {
            SetSlotAction::Importing(source) => self.importing.set(span, Some(source)),
            SetSlotAction::Migrating(target) => self.migrating.set(span, Some(target)),
            SetSlotAction::Node(owner) => {
                self.slots.set(span, Some(owner));
                self.migrating.set(span, None);
                if owner == self.id && self.importing.runs_in(span).iter().any(|(_, source)| source.is_some())
                {
                    self.importing.set(span, None);
                    return self.bump_config_epoch(ctx);
                }
                if owns_some && owner != self.id && self.slots.count(self.id) == 0 {
                    return self.become_replica_of(owner.to_owned(), ctx);
                }
            }
        }
        self.update_cluster_state(ctx);
        self.save_config(AfterSync::Nothing, ctx);
    }

    /// Takes a new config epoch without an election, so that its claim to the imported slots wins.
    fn bump_config_epoch(&mut self, ctx: &mut ServerCtx<'_>) {
        let highest = self.peers.values().map(|peer| peer.config_epoch).fold(self.current_epoch, u64::max);
        if self.myself.config_epoch == 0 || self.myself.config_epoch != highest {
            self.current_epoch += 1;
            self.myself.config_epoch = self.current_epoch;
        }
        self.update_cluster_state(ctx);
        self.save_config(AfterSync::BroadcastConfig, ctx);
    }

    /// MIGRATE, which blocks client commands until the target replies.
    pub(super) fn migrate(
        &mut self,
        from: NodeId,
        command_number: u64,
        target: u32,
        keys: &[u64],
        ctx: &mut ServerCtx<'_>,
    ) {
        let items = keys.iter().filter_map(|key| Some((*key, self.data.items.get(key)?.clone())));
        let items: Vec<(u64, Vec<u64>)> = items.collect();
        // MIGRATE and RESTORE are write commands, so `min-replicas-to-write` applies to them.
        let may_start = self.key_migration.is_none() && !self.lacks_replicas;
        if items.is_empty() || !may_start {
            return send(from, Redis::StatusReply(command_number, may_start), ctx);
        }
        let keys = items.iter().map(|(key, _)| *key).collect();
        self.key_migration = Some(KeyMigration {
            operator: from,
            target,
            command_number,
            keys,
            deadline: ctx.elapsed() + MIGRATE_TIMEOUT,
        });
        send(NodeId(target), Redis::Restore(command_number, items.into()), ctx);
    }

    /// Stores keys from another master. Refuses the batch if a key already exists with a different value.
    pub(super) fn restore(
        &mut self,
        from: NodeId,
        number: u64,
        items: &[(u64, Vec<u64>)],
        ctx: &mut ServerCtx<'_>,
    ) {
        let has_no_conflict = |(key, values): &(u64, Vec<u64>)| {
            self.data.items.get(key).is_none_or(|existing| existing.last() == values.last())
        };
        let is_importing =
            |(key, _): &(u64, Vec<u64>)| self.importing.owner(self.plan.slot_of(*key)).is_some();
        let succeeded = self.leads()
            && !self.lacks_replicas
            && items.iter().all(|item| has_no_conflict(item) && is_importing(item));
        if succeeded {
            for (key, values) in items {
                self.execute(Change::Restore(*key, values.as_slice().into()), ctx);
            }
        }
        send(from, Redis::RestoreReply(number, succeeded), ctx);
    }

    pub(super) fn finish_migrate(&mut self, number: u64, succeeded: bool, ctx: &mut ServerCtx<'_>) {
        let Some(migration) = self.key_migration.take_if(|migration| migration.command_number == number)
        else {
            return;
        };
        if succeeded {
            for key in &migration.keys {
                self.execute(Change::Delete(*key), ctx);
            }
        }
        send(migration.operator, Redis::StatusReply(number, succeeded), ctx);
        self.resume_blocked_commands(ctx);
    }

    /// A MIGRATE fails at once if the connection to its target breaks.
    pub(super) fn abort_migration_to(&mut self, peer: NodeId, ctx: &mut ServerCtx<'_>) {
        if let Some(migration) = self.key_migration.as_ref().filter(|migration| migration.target == peer.0) {
            self.finish_migrate(migration.command_number, false, ctx);
        }
    }

    fn resume_blocked_commands(&mut self, ctx: &mut ServerCtx<'_>) {
        for request in std::mem::take(&mut self.blocked_commands) {
            self.handle_command(request, ctx);
        }
    }

    /// Ends any MIGRATE and WAIT when the server becomes a replica, so that no client stays blocked.
    pub(super) fn unblock_clients(&mut self, ctx: &mut ServerCtx<'_>) {
        self.key_migration = None;
        self.expire_waits(true, ctx);
        self.resume_blocked_commands(ctx);
    }

    /// Times out overdue WAIT and MIGRATE commands.
    pub(super) fn expire_blocked_commands(&mut self, ctx: &mut ServerCtx<'_>) {
        self.expire_waits(false, ctx);
        let overdue = self.key_migration.as_ref().filter(|migration| migration.deadline <= ctx.elapsed());
        if let Some(number) = overdue.map(|migration| migration.command_number) {
            self.finish_migrate(number, false, ctx);
        }
    }
}
