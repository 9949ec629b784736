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
use super::ring::{Issue, Ring};
use super::server::{Server, Then, Timer};
use super::store::Change;
use super::version::{Versions, digest_of};

const PARTNER: Purpose = Purpose::named("dynamo.gossip");
const FIRST: Purpose = Purpose::named("dynamo.first");

/// The number of seeds: the first nodes, which every node knows.
const SEEDS: u32 = 2;
/// How often nodes gossip.
const GOSSIP: Nanos = SECOND;
/// How often a client polls a node for the membership.
const POLL: Nanos = 10 * SECOND;
/// How long a node ignores other offers of a partition that it has requested.
const EXPECTS: Nanos = 5 * SECOND;

/// The state of partition transfers.
#[derive(Clone, Debug, Default)]
pub struct Moves {
    /// By partition and new replica: the digest of the offer that this replica is known to have in full.
    there: Map<(u32, u32), u64>,
    /// From whom this node expects a partition, and until when.
    expects: Map<u32, (u32, Nanos)>,
}

impl Moves {
    /// Records that a node has everything in the offer with this digest.
    pub(super) fn has(&mut self, partition: u32, node: u32, of: u64) {
        self.there.insert((partition, node), of);
    }

    pub(super) fn digest(&self) -> u64 {
        digest::of(&[self.there.len() as u64, self.expects.len() as u64])
    }
}

impl Server {
    /// Starts the background timers, and joins the ring on first startup.
    pub(super) fn enter(&mut self, ctx: &mut Ctx<'_, Self>) {
        let first = |period: Nanos, what: u64, ctx: &Ctx<'_, Self>| ctx.draw(FIRST, what) % period.max(1);
        if self.guest.is_some() {
            ctx.set_timer(first(POLL, 0, ctx), Timer::Gossip);
            return;
        }
        if self.store.born.is_none() {
            self.change(Change::Born(ctx.incarnation()), ctx);
            // Model the operator's command that adds a new node to the ring.
            self.issue(true, ctx);
            self.confirm(Then::Rest, false, ctx);
        }
        ctx.set_timer(first(GOSSIP, 0, ctx), Timer::Gossip);
        ctx.set_timer(first(SECOND, 1, ctx), Timer::Scan);
        if self.config.anti_entropy {
            ctx.set_timer(first(self.config.interval, 2, ctx), Timer::Tree);
        }
        if self.config.storage != Storage::Durable {
            ctx.set_timer(first(SECOND, 3, ctx), Timer::Flush);
        }
    }

    /// Records an operator's command to join or leave. Returns false if it changes nothing, or would remove
    /// the last member.
    pub(super) fn issue(&mut self, joins: bool, ctx: &mut Ctx<'_, Self>) -> bool {
        let member = self.ring.members.contains(&self.me.0);
        if member == joins || !joins && self.ring.members.len() == 1 {
            return false;
        }
        // Keep the history in order even if the clock is behind.
        let last = self.store.history.last().map_or(0, |last| last.time + 1);
        let issue = Issue { time: ctx.clock().max(last), node: self.me.0, joins };
        self.admit(&[issue], ctx);
        true
    }

    /// Adds membership changes to the history, and recomputes the ring.
    fn admit(&mut self, issues: &[Issue], ctx: &mut Ctx<'_, Self>) {
        let new: Vec<Issue> =
            issues.iter().filter(|issue| !self.store.history.contains(issue)).copied().collect();
        for issue in &new {
            self.change(Change::Issue(*issue), ctx);
            if self.guest.is_some() {
                continue;
            }
            let (own, node) = (issue.node == self.me.0, NodeId(issue.node));
            match (own, issue.joins) {
                (true, true) => ctx.notable(|| Text::new("dynamo-joins")),
                (true, false) => ctx.notable(|| Text::new("dynamo-leaves")),
                (false, true) => ctx.note(|| Text::new("dynamo-hears-joins").with("node", node)),
                (false, false) => ctx.note(|| Text::new("dynamo-hears-leaves").with("node", node)),
            }
        }
        if !new.is_empty() {
            self.ring = Arc::new(Ring::of(&self.plan, &self.store.history));
            if self.guest.is_none() {
                self.confirm(Then::Rest, false, ctx);
            }
        }
    }

    /// The gossip interval of a node, or the polling interval of a client.
    pub(super) fn gossip_interval(&self) -> Nanos {
        if self.guest.is_some() { POLL } else { GOSSIP }
    }

    /// Sends a digest of the membership history to a random node.
    pub(super) fn gossips(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.rounds += 1;
        let mut others = self.ring.members.clone();
        others.extend((0..SEEDS.min(self.plan.members)).filter(|seed| !self.ring.members.contains(seed)));
        others.retain(|node| *node != self.me.0);
        let word = ctx.draw(PARTNER, self.rounds);
        if let Some(node) = others.get(draw::below(word, others.len().max(1) as u32) as usize) {
            let own = digest::hashed(&self.store.history);
            self.say(NodeId(*node), Dynamo::Gossip(own), ctx);
        }
    }

    pub(super) fn compare_history(&mut self, from: NodeId, other: u64, ctx: &mut Ctx<'_, Self>) {
        if other != digest::hashed(&self.store.history) {
            let history = self.store.history.as_slice().into();
            self.say(from, Dynamo::History(history, true), ctx);
        }
    }

    /// Reconciles two histories.
    pub(super) fn learn(&mut self, from: NodeId, history: &[Issue], wants: bool, ctx: &mut Ctx<'_, Self>) {
        self.admit(history, ctx);
        if wants && self.store.history.len() > history.len() {
            let history = self.store.history.as_slice().into();
            self.say(from, Dynamo::History(history, false), ctx);
        }
    }

    /// Looks for hinted replicas and partitions that belong on other nodes.
    pub(super) fn scan(&mut self, ctx: &mut Ctx<'_, Self>) {
        let mut homes: Vec<u32> = self.store.hints.keys().map(|(home, _)| *home).collect();
        homes.dedup();
        for home in homes {
            if !self.ring.members.contains(&home) {
                self.hand_over(home, ctx);
            } else if self.is_well(home) {
                // Probe the target: the coordinator may have been the only node that saw it fail.
                self.say(NodeId(home), Dynamo::Retry, ctx);
            }
        }
        if !self.store.history.is_empty() {
            self.make_room(ctx);
        }
    }

    /// Offers the partitions that this node no longer replicates to their new replicas, and drops each one
    /// once they all have it.
    fn make_room(&mut self, ctx: &mut Ctx<'_, Self>) {
        let mut all: Map<u32, Vec<(u64, u64)>> = Map::new();
        for (key, held) in self.store.objects.iter() {
            let partition = self.ring.partition(held.place);
            if !self.ring.is_home(self.me.0, partition) {
                all.get_or_insert_with(partition, Vec::new).push((*key, digest_of(&held.versions)));
            }
        }
        for (partition, keys) in all {
            let of = digest::hashed(&keys);
            let has = |node: &u32| self.moves.there.get(&(partition, *node)) == Some(&of);
            let lacks: Vec<u32> =
                self.ring.homes(partition).iter().filter(|node| !has(node)).copied().collect();
            if lacks.is_empty() {
                ctx.note(|| Text::new("dynamo-gives-up").with("partition", partition));
                for (key, _) in &keys {
                    self.change(Change::Object(*key, Versions::default()), ctx);
                }
                self.moves.there.retain(|(known, _), _| *known != partition);
            }
            let keys: Arc<[(u64, u64)]> = keys.into();
            for node in lacks.into_iter().filter(|node| self.is_well(*node)).collect::<Vec<_>>() {
                self.say(NodeId(node), Dynamo::Offer(partition, Arc::clone(&keys)), ctx);
            }
        }
    }

    /// Answers an offer with the keys that this node lacks, unless another node is already transferring the
    /// partition.
    pub(super) fn offered(
        &mut self,
        from: NodeId,
        partition: u32,
        keys: &Arc<[(u64, u64)]>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let now = ctx.elapsed();
        let comes = self.moves.expects.get(&partition);
        if !self.ring.is_home(self.me.0, partition)
            || comes.is_some_and(|(node, until)| *node != from.0 && *until > now)
        {
            return;
        }
        let lacks = |(key, of): &&(u64, u64)| digest_of(&self.store.versions(*key)) != *of;
        let wanted: Vec<u64> = keys.iter().filter(lacks).map(|(key, _)| *key).collect();
        if !wanted.is_empty() {
            self.moves.expects.insert(partition, (from.0, now.saturating_add(EXPECTS)));
        }
        let of = digest::hashed(&keys.to_vec());
        self.say(from, Dynamo::Confirm(partition, of, wanted.into()), ctx);
    }

    /// Transfers the objects that a node requested from an offer.
    pub(super) fn confirmed(
        &mut self,
        from: NodeId,
        partition: u32,
        of: u64,
        keys: &[u64],
        ctx: &mut Ctx<'_, Self>,
    ) {
        if keys.is_empty() {
            return self.moves.has(partition, from.0, of);
        }
        ctx.note(|| {
            let text = Text::new("dynamo-transfers").with("partition", partition).with("node", from);
            text.with("count", keys.len() as u64)
        });
        let objects = keys.iter().map(|key| (*key, self.store.versions(*key))).collect();
        self.confirm(Then::Say(from, Dynamo::Transfer(partition, of, objects)), false, ctx);
    }

    /// Stores transferred objects, and acknowledges them once they are durable.
    pub(super) fn transferred(
        &mut self,
        from: NodeId,
        partition: u32,
        of: u64,
        objects: &[(u64, Versions)],
        ctx: &mut Ctx<'_, Self>,
    ) {
        for (key, versions) in objects {
            self.keep(None, *key, versions, ctx);
        }
        self.moves.expects.remove(&partition);
        self.confirm(Then::Say(from, Dynamo::Received(partition, of)), true, ctx);
    }
}
