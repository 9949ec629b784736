//! Hinted handoff: once a replica is up again, the writes that it missed are replayed in pages, at a
//! throttled rate.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::cells::{Change, Hint};
use super::gossip::Status;
use super::message::{Cassandra, Row};
use super::params::PlantedBug;
use super::ring::ring_position;
use super::server::{Server, Timer};
use super::write::TIMEOUT;

const HINTS_PER_PAGE: usize = 64;
/// The assumed size of a hint, for throttling (KiB).
const HINT_SIZE: u64 = 1;

/// A page of hints in flight to a node.
#[derive(Clone, Debug)]
pub(crate) struct Page {
    /// The numbers of the hints that are still unacknowledged.
    pub unacked: Vec<u64>,
    count: u64,
    /// When it was sent (ns of elapsed time).
    sent_at: Nanos,
}

impl Server {
    /// Starts to replay hints to every target that is up.
    pub(super) fn replay_hints(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        // Forget pages that timed out, so that their hints are sent again.
        self.hint_pages.retain(|_, page| {
            now.saturating_sub(page.sent_at) < TIMEOUT.max(self.config.hint_dispatch_interval())
        });
        let with_hints = self.store.hints.iter().filter(|(_, hints)| !hints.is_empty());
        let nodes: Vec<u32> = with_hints.map(|(node, _)| *node).collect();
        for node in nodes {
            if !self.hint_pages.contains_key(&node) {
                self.send_hint_page(node, ctx);
            }
        }
    }

    /// Sends the next page of a node's hints.
    pub(super) fn send_hint_page(&mut self, node: u32, ctx: &mut Ctx<'_, Self>) {
        self.hint_pages.remove(&node);
        let has_left = self.peers.get(&node).is_some_and(|peer| peer.state.status == Status::Left);
        let hints: Vec<(u64, Hint)> =
            self.store.hints_for(node).take(HINTS_PER_PAGE).map(|(number, hint)| (number, *hint)).collect();
        if has_left {
            for (number, _) in hints {
                self.apply_change(Change::DeleteHint(node, number), ctx);
            }
            return;
        }
        // A node that has left the ring passes its hints to a live peer.
        let other = || self.peers.iter().find(|(_, peer)| peer.alive).map(|(other, _)| *other);
        let to = if self.own.status == Status::Left { other() } else { Some(node) };
        let Some(to) = to.filter(|to| self.is_up(NodeId(*to))) else { return };
        if hints.is_empty() || self.config.broken == PlantedBug::HintsNotReplayed {
            return;
        }
        let unacked = hints.iter().map(|(number, _)| *number).collect();
        self.hint_pages.insert(node, Page { unacked, count: hints.len() as u64, sent_at: ctx.elapsed() });
        ctx.notable(|| {
            Text::new("cassandra-replays").with("node", NodeId(node)).with("count", hints.len() as u64)
        });
        for (number, hint) in hints {
            self.send(NodeId(to), Cassandra::Row(number, Row::Hint(node, hint)), ctx);
        }
    }

    /// Applies a hint that is meant for this node, or stores one that is meant for another.
    pub(super) fn receive_hint(&mut self, node: u32, hint: Hint, ctx: &mut Ctx<'_, Self>) {
        if node != self.me.0 {
            self.store_hint(NodeId(node), hint.key, hint.cell, ctx);
            return;
        }
        if hint.created_at.saturating_add(self.config.effective_gc_grace()) <= ctx.clock() {
            // The row may have been deleted since and its tombstone purged, so this hint could resurrect it.
            return ctx.note(|| {
                Text::new("cassandra-old-hint").with("key", netsplit_parts::names::format_key(hint.key))
            });
        }
        let position = ring_position(hint.key);
        let mut replicas: Vec<NodeId> = self.ring.current.replicas(position).collect();
        replicas.extend(self.ring.pending(position));
        if replicas.contains(&self.me) {
            return self.store_cell(hint.key, hint.cell, ctx);
        }
        // This node is no longer a replica of the row.
        for replica in replicas {
            self.store_hint(replica, hint.key, hint.cell, ctx);
        }
    }

    /// Handles a hint's acknowledgment. After the last one of a page, schedules the next page as the throttle
    /// allows.
    pub(super) fn handle_hint_ack(&mut self, number: u64, ctx: &mut Ctx<'_, Self>) {
        let contains_hint = |(_, page): &(&u32, &Page)| page.unacked.contains(&number);
        let Some(node) = self.hint_pages.iter().find(contains_hint).map(|(node, _)| *node) else { return };
        self.apply_change(Change::DeleteHint(node, number), ctx);
        let Some(page) = self.hint_pages.get_mut(&node) else { return };
        page.unacked.retain(|other| *other != number);
        if !page.unacked.is_empty() {
            return;
        }
        ctx.note(|| Text::new("cassandra-delivers").with("node", NodeId(node)).with("count", page.count));
        // All other nodes may be replaying to the same target, so each gets a share of the rate.
        let peer_count = (self.peers.len() as u64).max(1);
        let throttled_time = page.count * HINT_SIZE * peer_count * SECOND / self.config.hint_throttle.max(1);
        let pause = throttled_time.saturating_sub(ctx.elapsed().saturating_sub(page.sent_at));
        ctx.set_timer(pause, Timer::HintPage(node));
    }
}
