//! The handover protocol, which moves keys to a joining server, or from a leaving server to its successors.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::view::Text;

use super::PlantedBug;
use super::message::{Items, Move, OwnershipRecords, Write};
use super::ownership::OwnershipRecord;
use super::server::{AfterSync, Shard, Tick, TransferPhase};
use netsplit_parts::host::Envelope;

impl Shard {
    /// Stops serving the new owner's keys. Once that is on disk, sends it the writes that it may have missed.
    pub(super) fn hand_over(&mut self, to: NodeId, ctx: &mut Ctx<'_, Self>) {
        let is_joiner = to.0 == self.ownership.joiner();
        self.ownership.joined |= is_joiner;
        let records: OwnershipRecords = self.ownership.grant(to.0).into();
        let is_first_join_handover = is_joiner && !self.ownership.handed_to_joiner;
        if is_first_join_handover || !records.is_empty() {
            if !records.is_empty() && ctx.write(Write::ArcOwners(records.clone())).is_err() {
                return;
            }
            if is_first_join_handover && ctx.write(Write::HandedToJoiner).is_err() {
                return;
            }
            self.ownership.add_records(&records);
            if is_first_join_handover {
                self.release_to_joiner();
            }
            self.count_orphans();
            if !records.is_empty() || self.ownership.gives_to_joiner(self.ownership.me) {
                let count = self.dirty_items(to.0).len() as u64;
                ctx.notable(|| Text::new("ring-hands-over").with("joiner", to).with("count", count));
            }
            if !records.is_empty() && self.has_left() {
                ctx.notable(|| Text::new("ring-left"));
            }
        }
        self.after_sync(AfterSync::SendHandover(to), ctx);
    }

    /// Whether a handover is waiting for a disk sync.
    pub(super) fn has_unsynced_handover(&self) -> bool {
        self.awaiting_sync.iter().any(|(_, action)| matches!(action, AfterSync::SendHandover(_)))
    }

    /// The items that may have changed since the new owner copied them.
    pub(super) fn dirty_items(&self, to: u32) -> Vec<(u64, u64)> {
        if self.config.broken == PlantedBug::HandoverOmitsWrites {
            return Vec::new();
        }
        let keys =
            self.dirty.keys().filter(|key| self.ownership.owner(self.ownership.rings.arc(**key)) == to);
        keys.map(|key| (*key, self.items.get(key).copied().unwrap_or(0))).collect()
    }

    pub(super) fn handle_handover(
        &mut self,
        from: NodeId,
        items: &Items,
        records: &OwnershipRecords,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let new_records = self.ownership.new_records(from.0, records, true);
        // If the disk is full, the next tick requests the handover again.
        if !self.store_copied(items, ctx) {
            return;
        }
        if !new_records.is_empty() && ctx.write(Write::ArcOwners(new_records.clone().into())).is_err() {
            return;
        }
        if self.ownership.is_joiner() && ctx.write(Write::TakenFrom(from.0)).is_err() {
            return;
        }
        self.after_sync(AfterSync::TakeOver(from.0, new_records), ctx);
    }

    /// Stores copied items, ignoring late copies of keys that it already serves. Returns false if the disk is
    /// full.
    fn store_copied(&mut self, items: &Items, ctx: &mut Ctx<'_, Self>) -> bool {
        let new: Items = items.iter().filter(|(key, _)| !self.owns_key(*key)).copied().collect();
        let is_stored = ctx.write(Write::Items(new.clone())).is_ok();
        if is_stored {
            self.items.extend(new.iter().copied());
        }
        is_stored
    }

    /// Handles news of leaving servers, and starts to copy any arcs that this server inherits from the
    /// sender.
    pub(super) fn handle_leave_notice(
        &mut self,
        from: NodeId,
        leaving: &[u32],
        records: &[OwnershipRecord],
        ctx: &mut Ctx<'_, Self>,
    ) {
        let new_records = self.ownership.new_records(from.0, records, false);
        self.ownership.add_records(&new_records);
        let leaving_before = self.ownership.leaving.len();
        self.ownership.leaving.extend(leaving.iter().map(|node| (*node, ())));
        self.ownership.joined |= from.0 == self.ownership.joiner();
        if self.ownership.leaving.len() > leaving_before
            && self.ownership.is_leaving()
            && self.is_tracking_writes
        {
            // Its arcs may now go to other servers, whose copy may already have passed some of the keys.
            self.mark_all_dirty();
        }
        // Stop waiting for a server that has left and handed all of its arcs to others.
        let ownership = &self.ownership;
        let owns_arcs = |owner: u32| ownership.arcs().any(|arc| ownership.owner(arc) == owner);
        self.transfers.retain(|owner, _| !ownership.leaving.contains(owner) || owns_arcs(*owner));
        let hands_over = ownership.leaving.contains(&from.0) || ownership.is_joiner();
        if hands_over && !self.transfers.contains_key(&from.0) && ownership.inherits(ownership.me, from.0) {
            self.transfers.insert(from.0, TransferPhase::Copying(0));
            self.schedule_tick(ctx);
        }
    }

    /// Starts to serve an old owner's arcs, now that the handover is on disk.
    pub(super) fn take_over(&mut self, owner: u32, records: &[OwnershipRecord], ctx: &mut Ctx<'_, Self>) {
        self.transfers.remove(&owner);
        self.ownership.add_records(records);
        let me = self.ownership.me;
        let taken_arcs: Set<u32> =
            records.iter().filter(|record| record.owner == me).map(|record| (record.arc, ())).collect();
        if self.is_tracking_writes && !taken_arcs.is_empty() {
            // A server that is copying from this one may already have passed these keys.
            let new = self.items.keys().filter(|key| taken_arcs.contains(&self.ownership.rings.arc(**key)));
            let new: Vec<u64> = new.copied().collect();
            self.dirty.extend(new.into_iter().map(|key| (key, ())));
        }
        if self.ownership.is_joiner() && (self.config.broken != PlantedBug::RangeNeverServed || owner > 0) {
            self.ownership.moved.add(owner);
        }
        if !taken_arcs.is_empty() || (self.ownership.is_joiner() && self.ownership.gives_to_joiner(owner)) {
            ctx.notable(|| Text::new("ring-takes-over").with("owner", NodeId(owner)));
        }
        for request in std::mem::take(&mut self.held_requests) {
            self.request(request, 1, ctx);
        }
    }

    /// Starts to leave, and keeps serving until its successors have copied their keys. Refuses if it is the
    /// last server, or if it is receiving keys itself, as Cassandra does ("data is currently moving to this
    /// node").
    pub(super) fn leave(&mut self, ctx: &mut Ctx<'_, Self>) -> bool {
        let me = self.ownership.me;
        if self.ownership.is_leaving() || !self.transfers.is_empty() {
            return false;
        }
        self.ownership.leaving.add(me);
        if self.ownership.successor(0).is_none() || ctx.write(Write::Leaving).is_err() {
            self.ownership.leaving.remove(&me);
            return false;
        }
        if self.is_tracking_writes {
            self.mark_all_dirty();
        }
        ctx.notable(|| Text::new("ring-leaves"));
        self.after_sync(AfterSync::Leave, ctx);
        true
    }

    /// Marks every key as dirty, so that the handover resends it.
    pub(super) fn mark_all_dirty(&mut self) {
        self.is_tracking_writes = true;
        self.dirty = self.items.keys().map(|key| (*key, ())).collect();
    }

    pub(super) fn schedule_tick(&mut self, ctx: &mut Ctx<'_, Self>) {
        if !self.is_tick_set {
            self.is_tick_set = true;
            ctx.set_timer(self.config.pace, Tick);
        }
    }

    pub(super) fn handle_batch(
        &mut self,
        from: NodeId,
        after: u64,
        items: &Items,
        last: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        if self.transfers.get(&from.0) != Some(&TransferPhase::Copying(after)) {
            return;
        }
        if !self.store_copied(items, ctx) {
            return;
        }
        self.copied_keys += items.len() as u64;
        ctx.add_for_scene(crate::view::KEYS_MOVED, items.len() as u64);
        let next = items.last().map_or(after, |(key, _)| key + 1);
        if last {
            if self.config.broken == PlantedBug::ServesBeforeHandover && self.ownership.is_joiner() {
                self.ownership.moved.add(from.0);
            }
            self.transfers.insert(from.0, TransferPhase::AwaitingHandover);
            ctx.send(from, Envelope::Server(Move::HandoverRequest));
        } else {
            self.transfers.insert(from.0, TransferPhase::Copying(next));
        }
    }

    /// Gives up the arcs that the join assigns to the joiner.
    pub(super) fn release_to_joiner(&mut self) {
        self.ownership.handed_to_joiner = true;
        self.ownership.moved.add(self.ownership.me);
    }

    pub(super) fn count_orphans(&mut self) {
        let is_orphaned = |key: &&u64| {
            let arc = self.ownership.rings.arc(**key);
            !self.ownership.owns(arc) && !self.transfers.contains_key(&self.ownership.owner(arc))
        };
        self.orphaned_keys = self.items.keys().filter(is_orphaned).count();
    }
}
