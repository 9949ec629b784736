//! Membership (sections 4.8 and 4.9 of the paper). An operator adds or removes a node, gossip spreads the
//! change, and partitions move to their new replicas.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::message::Dynamo;
use super::params::Storage;
use super::ring::{MembershipChange, Ring};
use super::server::{AfterSync, Server, Timer};
use super::store::StoreWrite;
use super::version::{Versions, digest_of};

const PARTNER: Purpose = Purpose::named("dynamo.gossip");
const FIRST_DELAY: Purpose = Purpose::named("dynamo.first");

/// The number of seeds: the first nodes, which every node knows.
const SEEDS: u32 = 2;
const GOSSIP_INTERVAL: Nanos = SECOND;
/// How often a client polls a node for the membership.
const POLL_INTERVAL: Nanos = 10 * SECOND;
/// How long a node ignores other offers of a partition that it has requested.
const TRANSFER_TIMEOUT: Nanos = 5 * SECOND;

#[derive(Clone, Debug, Default)]
pub(crate) struct Transfers {
    /// By partition and new replica: the digest of the offer that this replica is known to have in full.
    confirmed: Map<(u32, u32), u64>,
    /// From whom this node expects a partition, and until when.
    incoming: Map<u32, (u32, Nanos)>,
}

impl Transfers {
    /// Records that a node has everything in the offer with this digest.
    pub(super) fn record_confirmed(&mut self, partition: u32, node: u32, offer_digest: u64) {
        self.confirmed.insert((partition, node), offer_digest);
    }

    pub(super) fn digest(&self) -> u64 {
        digest::of(&[self.confirmed.len() as u64, self.incoming.len() as u64])
    }
}

impl Server {
    /// Starts the background timers, and joins the ring on first startup.
    pub(super) fn start_background_tasks(&mut self, ctx: &mut Ctx<'_, Self>) {
        let first_delay = |period: Nanos, timer_index: u64, ctx: &Ctx<'_, Self>| {
            ctx.draw(FIRST_DELAY, timer_index) % period.max(1)
        };
        if self.is_client() {
            ctx.set_timer(first_delay(POLL_INTERVAL, 0, ctx), Timer::Gossip);
            return;
        }
        if self.store.born.is_none() {
            self.write(StoreWrite::FirstIncarnation(ctx.incarnation()), ctx);
            // Model the operator's command that adds a new node to the ring.
            self.issue_membership_change(true, ctx);
            self.after_sync(AfterSync::Nothing, ctx);
        }
        ctx.set_timer(first_delay(GOSSIP_INTERVAL, 0, ctx), Timer::Gossip);
        ctx.set_timer(first_delay(SECOND, 1, ctx), Timer::Scan);
        if self.config.anti_entropy {
            ctx.set_timer(first_delay(self.config.interval, 2, ctx), Timer::AntiEntropy);
        }
        if self.config.storage != Storage::Durable {
            ctx.set_timer(first_delay(SECOND, 3, ctx), Timer::Flush);
        }
    }

    /// Records an operator's command to join or leave. Returns false if it changes nothing, or would remove
    /// the last member.
    pub(super) fn issue_membership_change(&mut self, joins: bool, ctx: &mut Ctx<'_, Self>) -> bool {
        let is_member = self.ring.members.contains(&self.me.0);
        if is_member == joins || !joins && self.ring.members.len() == 1 {
            return false;
        }
        // Keep the history in order even if the clock is behind.
        let last = self.store.history.last().map_or(0, |last| last.time + 1);
        let change = MembershipChange { time: ctx.clock().max(last), node: self.me.0, joins };
        self.apply_membership_changes(&[change], ctx);
        true
    }

    /// Adds membership changes to the history, and recomputes the ring.
    fn apply_membership_changes(&mut self, changes: &[MembershipChange], ctx: &mut Ctx<'_, Self>) {
        let new: Vec<MembershipChange> =
            changes.iter().filter(|change| !self.store.history.contains(change)).copied().collect();
        for change in &new {
            self.write(StoreWrite::Membership(*change), ctx);
            if self.is_client() {
                continue;
            }
            let (is_own_change, node) = (change.node == self.me.0, NodeId(change.node));
            match (is_own_change, change.joins) {
                (true, true) => ctx.notable(|| Text::new("dynamo-joins")),
                (true, false) => ctx.notable(|| Text::new("dynamo-leaves")),
                (false, true) => ctx.note(|| Text::new("dynamo-hears-joins").with("node", node)),
                (false, false) => ctx.note(|| Text::new("dynamo-hears-leaves").with("node", node)),
            }
        }
        if !new.is_empty() {
            self.ring = Arc::new(Ring::of(&self.plan, &self.store.history));
            if !self.is_client() {
                self.after_sync(AfterSync::Nothing, ctx);
            }
        }
    }

    /// The gossip interval of a node, or the polling interval of a client.
    pub(super) fn gossip_interval(&self) -> Nanos {
        if self.is_client() { POLL_INTERVAL } else { GOSSIP_INTERVAL }
    }

    /// Sends a digest of the membership history to a random node.
    pub(super) fn gossip(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.gossip_rounds += 1;
        let mut others = self.ring.members.clone();
        others.extend((0..SEEDS.min(self.plan.members)).filter(|seed| !self.ring.members.contains(seed)));
        others.retain(|node| *node != self.me.0);
        let random_draw = ctx.draw(PARTNER, self.gossip_rounds);
        if let Some(node) = others.get(draw::below(random_draw, others.len().max(1) as u32) as usize) {
            let history_digest = digest::hashed(&self.store.history);
            self.send(NodeId(*node), Dynamo::Gossip(history_digest), ctx);
        }
    }

    pub(super) fn compare_history(&mut self, from: NodeId, peer_digest: u64, ctx: &mut Ctx<'_, Self>) {
        if peer_digest != digest::hashed(&self.store.history) {
            let history = self.store.history.as_slice().into();
            self.send(from, Dynamo::MembershipHistory(history, true), ctx);
        }
    }

    /// Reconciles two histories.
    pub(super) fn merge_history(
        &mut self,
        from: NodeId,
        history: &[MembershipChange],
        wants_reply: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        self.apply_membership_changes(history, ctx);
        if wants_reply && self.store.history.len() > history.len() {
            let history = self.store.history.as_slice().into();
            self.send(from, Dynamo::MembershipHistory(history, false), ctx);
        }
    }

    /// Looks for hinted replicas and partitions that belong on other nodes.
    pub(super) fn scan(&mut self, ctx: &mut Ctx<'_, Self>) {
        let mut homes: Vec<u32> = self.store.hints.keys().map(|(home, _)| *home).collect();
        homes.dedup();
        for home in homes {
            if !self.ring.members.contains(&home) {
                self.send_hints(home, ctx);
            } else if self.is_healthy(home) {
                // Probe the target: the coordinator may have been the only node that saw it fail.
                self.send(NodeId(home), Dynamo::Retry, ctx);
            }
        }
        if !self.store.history.is_empty() {
            self.offer_old_partitions(ctx);
        }
    }

    /// Offers the partitions that this node no longer replicates to their new replicas, and drops each one
    /// once they all have it.
    fn offer_old_partitions(&mut self, ctx: &mut Ctx<'_, Self>) {
        let mut keys_by_partition: Map<u32, Vec<(u64, u64)>> = Map::new();
        for (key, object) in self.store.objects.iter() {
            let partition = self.ring.partition(object.position);
            if !self.ring.is_home(self.me.0, partition) {
                keys_by_partition
                    .get_or_insert_with(partition, Vec::new)
                    .push((*key, digest_of(&object.versions)));
            }
        }
        for (partition, keys) in keys_by_partition {
            let offer_digest = digest::hashed(&keys);
            let has_confirmed =
                |node: &u32| self.transfers.confirmed.get(&(partition, *node)) == Some(&offer_digest);
            let unconfirmed: Vec<u32> =
                self.ring.homes(partition).iter().filter(|node| !has_confirmed(node)).copied().collect();
            if unconfirmed.is_empty() {
                ctx.note(|| Text::new("dynamo-gives-up").with("partition", partition));
                for (key, _) in &keys {
                    self.write(StoreWrite::Object(*key, Versions::default()), ctx);
                }
                self.transfers.confirmed.retain(|(other, _), _| *other != partition);
            }
            let keys: Arc<[(u64, u64)]> = keys.into();
            for node in unconfirmed.into_iter().filter(|node| self.is_healthy(*node)).collect::<Vec<_>>() {
                self.send(NodeId(node), Dynamo::OfferPartition(partition, Arc::clone(&keys)), ctx);
            }
        }
    }

    /// Answers an offer with the keys that this node lacks, unless another node is already transferring the
    /// partition.
    pub(super) fn handle_offer(
        &mut self,
        from: NodeId,
        partition: u32,
        keys: &Arc<[(u64, u64)]>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let now = ctx.elapsed();
        let incoming = self.transfers.incoming.get(&partition);
        if !self.ring.is_home(self.me.0, partition)
            || incoming.is_some_and(|(node, until)| *node != from.0 && *until > now)
        {
            return;
        }
        let differs = |(key, offered): &&(u64, u64)| digest_of(&self.store.versions(*key)) != *offered;
        let wanted: Vec<u64> = keys.iter().filter(differs).map(|(key, _)| *key).collect();
        if !wanted.is_empty() {
            self.transfers.incoming.insert(partition, (from.0, now.saturating_add(TRANSFER_TIMEOUT)));
        }
        let offer_digest = digest::hashed(&keys.to_vec());
        self.send(from, Dynamo::ConfirmTransfer(partition, offer_digest, wanted.into()), ctx);
    }

    /// Transfers the objects that a node requested from an offer.
    pub(super) fn handle_transfer_request(
        &mut self,
        from: NodeId,
        partition: u32,
        offer_digest: u64,
        keys: &[u64],
        ctx: &mut Ctx<'_, Self>,
    ) {
        if keys.is_empty() {
            return self.transfers.record_confirmed(partition, from.0, offer_digest);
        }
        ctx.note(|| {
            let text = Text::new("dynamo-transfers").with("partition", partition).with("node", from);
            text.with("count", keys.len() as u64)
        });
        let objects = keys.iter().map(|key| (*key, self.store.versions(*key))).collect();
        self.after_sync(AfterSync::Send(from, Dynamo::Transfer(partition, offer_digest, objects)), ctx);
    }

    /// Stores transferred objects, and acknowledges them once they are durable.
    pub(super) fn handle_transfer(
        &mut self,
        from: NodeId,
        partition: u32,
        offer_digest: u64,
        objects: &[(u64, Versions)],
        ctx: &mut Ctx<'_, Self>,
    ) {
        for (key, versions) in objects {
            self.store_versions(None, *key, versions, ctx);
        }
        self.transfers.incoming.remove(&partition);
        self.after_flush(AfterSync::Send(from, Dynamo::TransferAck(partition, offer_digest)), ctx);
    }
}
