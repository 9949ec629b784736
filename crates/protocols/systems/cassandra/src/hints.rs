//! Hinted handoff: once a replica is up again, the writes that it missed are replayed in pages, at a
//! throttled rate.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::cells::{Change, Hint};
use super::gossip::Status;
use super::message::{Cassandra, Row};
use super::params::Mistake;
use super::ring::place;
use super::server::{Server, Timer};
use super::write::TIMEOUT;

/// The number of hints per page.
const PAGE: usize = 64;
/// The assumed size of a hint, for throttling (KiB).
const SIZE: u64 = 1;

/// A page of hints in flight to a node.
#[derive(Clone, Debug)]
pub struct Page {
    /// The numbers of the hints that are still unacknowledged.
    pub left: Vec<u64>,
    /// The number of hints that were sent.
    count: u64,
    /// When it was sent (ns of elapsed time).
    sent: Nanos,
}

impl Server {
    /// Starts to replay hints to every target that is up.
    pub(super) fn replay(&mut self, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        // Forget pages that timed out, so that their hints are sent again.
        self.pages.retain(|_, page| now.saturating_sub(page.sent) < TIMEOUT.max(self.config.hints()));
        let some = self.store.hints.iter().filter(|(_, hints)| !hints.is_empty());
        let nodes: Vec<u32> = some.map(|(node, _)| *node).collect();
        for node in nodes {
            if !self.pages.contains_key(&node) {
                self.page(node, ctx);
            }
        }
    }

    /// Sends the next page of a node's hints.
    pub(super) fn page(&mut self, node: u32, ctx: &mut Ctx<'_, Self>) {
        self.pages.remove(&node);
        let gone = self.peers.get(&node).is_some_and(|peer| peer.state.status == Status::Left);
        let hints: Vec<(u64, Hint)> =
            self.store.hints_for(node).take(PAGE).map(|(number, hint)| (number, *hint)).collect();
        if gone {
            for (number, _) in hints {
                self.change(Change::Handed(node, number), ctx);
            }
            return;
        }
        // A node that has left the ring passes its hints to a live peer.
        let other = || self.peers.iter().find(|(_, peer)| peer.alive).map(|(other, _)| *other);
        let to = if self.own.status == Status::Left { other() } else { Some(node) };
        let Some(to) = to.filter(|to| self.is_up(NodeId(*to))) else { return };
        if hints.is_empty() || self.config.broken == Mistake::HintsStay {
            return;
        }
        let left = hints.iter().map(|(number, _)| *number).collect();
        self.pages.insert(node, Page { left, count: hints.len() as u64, sent: ctx.elapsed() });
        ctx.notable(|| {
            Text::new("cassandra-replays").with("node", NodeId(node)).with("count", hints.len() as u64)
        });
        for (number, hint) in hints {
            self.say(NodeId(to), Cassandra::Row(number, Row::Hint(node, hint)), ctx);
        }
    }

    /// Applies a hint that is meant for this node, or stores one that is meant for another.
    pub(super) fn take_hint(&mut self, node: u32, hint: Hint, ctx: &mut Ctx<'_, Self>) {
        if node != self.me.0 {
            self.hint(NodeId(node), hint.key, hint.cell, ctx);
            return;
        }
        if hint.made.saturating_add(self.config.grace()) <= ctx.clock() {
            // The row may have been deleted since and its tombstone purged, so this hint could resurrect it.
            return ctx.note(|| {
                Text::new("cassandra-old-hint").with("key", netsplit_parts::names::format_key(hint.key))
            });
        }
        let at = place(hint.key);
        let mut homes: Vec<NodeId> = self.ring.now.replicas(at).collect();
        homes.extend(self.ring.pending(at));
        if homes.contains(&self.me) {
            return self.keep(hint.key, hint.cell, ctx);
        }
        // This node is no longer a replica of the row.
        for home in homes {
            self.hint(home, hint.key, hint.cell, ctx);
        }
    }

    /// Handles a hint's acknowledgment. After the last one of a page, schedules the next page as the throttle
    /// allows.
    pub(super) fn handed(&mut self, number: u64, ctx: &mut Ctx<'_, Self>) {
        let of = |(_, page): &(&u32, &Page)| page.left.contains(&number);
        let Some(node) = self.pages.iter().find(of).map(|(node, _)| *node) else { return };
        self.change(Change::Handed(node, number), ctx);
        let Some(page) = self.pages.get_mut(&node) else { return };
        page.left.retain(|other| *other != number);
        if !page.left.is_empty() {
            return;
        }
        // All other nodes may be replaying to the same target, so each gets a share of the rate.
        let others = (self.peers.len() as u64).max(1);
        let takes = page.count * SIZE * others * SECOND / self.config.hint_throttle.max(1);
        let pause = takes.saturating_sub(ctx.elapsed().saturating_sub(page.sent));
        ctx.set_timer(pause, Timer::Page(node));
    }
}
