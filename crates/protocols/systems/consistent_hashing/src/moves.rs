//! The handover protocol, which moves keys to a joining server, or from a leaving server to its successors.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::view::Text;

use super::Mistake;
use super::chart::Title;
use super::message::{Items, Move, Titles, Write};
use super::server::{Phase, Shard, Then, Tick};
use netsplit_parts::host::Envelope;

impl Shard {
    /// Stops serving the new owner's keys. Once that is on disk, sends it the writes that it may have missed.
    pub(super) fn hand_over(&mut self, to: NodeId, ctx: &mut Ctx<'_, Self>) {
        let joiner = to.0 == self.chart.joiner();
        self.chart.joined |= joiner;
        let titles: Titles = self.chart.grant(to.0).into();
        let by_rule = joiner && !self.chart.given;
        if by_rule || !titles.is_empty() {
            if !titles.is_empty() && ctx.write(Write::Titles(titles.clone())).is_err()
                || by_rule && ctx.write(Write::Given).is_err()
            {
                return;
            }
            self.chart.note(&titles);
            if by_rule {
                self.give();
            }
            self.count_orphans();
            if !titles.is_empty() || !self.chart.leaves() {
                let count = self.unsent(to.0).len() as u64;
                ctx.notable(|| Text::new("ring-hands-over").with("joiner", to).with("count", count));
            }
            if !titles.is_empty() && self.left() {
                ctx.notable(|| Text::new("ring-left"));
            }
        }
        self.then(Then::Hand(to), ctx);
    }

    /// Whether a handover is waiting for a disk sync.
    pub(super) fn hands_over(&self) -> bool {
        self.waiting.iter().any(|(_, then)| matches!(then, Then::Hand(_)))
    }

    /// The items that may have changed since the new owner copied them.
    pub(super) fn unsent(&self, to: u32) -> Vec<(u64, u64)> {
        if self.config.broken == Mistake::NoLatest {
            return Vec::new();
        }
        let its = self.dirty.keys().filter(|key| self.chart.owner(self.chart.rings.arc(**key)) == to);
        its.map(|key| (*key, self.items.get(key).copied().unwrap_or(0))).collect()
    }

    pub(super) fn handed(&mut self, from: NodeId, items: &Items, titles: &Titles, ctx: &mut Ctx<'_, Self>) {
        let news = self.chart.news(from.0, titles, true);
        if !self.keep(items, ctx)
            || !news.is_empty() && ctx.write(Write::Titles(news.clone().into())).is_err()
            || self.chart.me == self.chart.joiner() && ctx.write(Write::Taken(from.0)).is_err()
        {
            return;
        }
        self.then(Then::Own(from.0, news), ctx);
    }

    /// Stores copied items, ignoring late copies of keys that it already serves. Returns false if the disk is
    /// full.
    fn keep(&mut self, items: &Items, ctx: &mut Ctx<'_, Self>) -> bool {
        let new: Items = items.iter().filter(|(key, _)| !self.authority(*key)).copied().collect();
        let kept = ctx.write(Write::Items(new.clone())).is_ok();
        if kept {
            self.items.extend(new.iter().copied());
        }
        kept
    }

    /// Handles news of leaving servers, and starts to copy any arcs that this server inherits from the
    /// sender.
    pub(super) fn hear(&mut self, from: NodeId, out: &[u32], titles: &[Title], ctx: &mut Ctx<'_, Self>) {
        let news = self.chart.news(from.0, titles, false);
        self.chart.note(&news);
        let known = self.chart.out.len();
        self.chart.out.extend(out.iter().map(|node| (*node, ())));
        self.chart.joined |= from.0 == self.chart.joiner();
        if self.chart.out.len() > known && self.chart.leaves() && self.copying {
            // Its arcs may now go to other servers, whose copy may already have passed some of the keys.
            self.doubt();
        }
        // Stop waiting for a server that has left and handed all of its arcs to others.
        let chart = &self.chart;
        let has = |owner: u32| chart.arcs().any(|arc| chart.owner(arc) == owner);
        self.phases.retain(|owner, _| !chart.out.contains(owner) || has(*owner));
        let gives = chart.out.contains(&from.0) || chart.me == chart.joiner();
        if gives && !self.phases.contains_key(&from.0) && chart.inherits(chart.me, from.0) {
            self.phases.insert(from.0, Phase::Copying(0));
            self.tick(ctx);
        }
    }

    /// Starts to serve an old owner's arcs, now that the handover is on disk.
    pub(super) fn take(&mut self, owner: u32, titles: &[Title], ctx: &mut Ctx<'_, Self>) {
        self.phases.remove(&owner);
        self.chart.note(titles);
        let me = self.chart.me;
        let taken: Set<u32> = titles.iter().filter(|title| title.owner == me).map(|t| (t.arc, ())).collect();
        if self.copying && !taken.is_empty() {
            // A server that is copying from this one may already have passed these keys.
            let new = self.items.keys().filter(|key| taken.contains(&self.chart.rings.arc(**key)));
            let new: Vec<u64> = new.copied().collect();
            self.dirty.extend(new.into_iter().map(|key| (key, ())));
        }
        if me == self.chart.joiner() && (self.config.broken != Mistake::Unclaimed || owner > 0) {
            self.chart.moved.add(owner);
        }
        if !taken.is_empty() || !self.chart.out.contains(&owner) {
            ctx.notable(|| Text::new("ring-takes-over").with("owner", NodeId(owner)));
        }
        for request in std::mem::take(&mut self.held) {
            self.request(request, 1, ctx);
        }
    }

    /// Starts to leave, and keeps serving until its successors have copied their keys. Refuses if it is the
    /// last server, or if it is receiving keys itself, as Cassandra does ("data is currently moving to this
    /// node").
    pub(super) fn leave(&mut self, ctx: &mut Ctx<'_, Self>) -> bool {
        let me = self.chart.me;
        if self.chart.leaves() || !self.phases.is_empty() {
            return false;
        }
        self.chart.out.add(me);
        if self.chart.heir(0).is_none() || ctx.write(Write::Leaves).is_err() {
            self.chart.out.remove(&me);
            return false;
        }
        if self.copying {
            self.doubt();
        }
        ctx.notable(|| Text::new("ring-leaves"));
        self.then(Then::Leave, ctx);
        true
    }

    /// Marks every key as dirty, so that the handover resends it.
    pub(super) fn doubt(&mut self) {
        self.copying = true;
        self.dirty = self.items.keys().map(|key| (*key, ())).collect();
    }

    pub(super) fn tick(&mut self, ctx: &mut Ctx<'_, Self>) {
        if !self.ticks {
            self.ticks = true;
            ctx.set_timer(self.config.pace, Tick);
        }
    }

    pub(super) fn copied(
        &mut self,
        from: NodeId,
        after: u64,
        items: &Items,
        last: bool,
        ctx: &mut Ctx<'_, Self>,
    ) {
        if self.phases.get(&from.0) != Some(&Phase::Copying(after)) {
            return;
        }
        if !self.keep(items, ctx) {
            return;
        }
        self.received += items.len() as u64;
        let next = items.last().map_or(after, |(key, _)| key + 1);
        if last {
            if self.config.broken == Mistake::Early && self.chart.me == self.chart.joiner() {
                self.chart.moved.add(from.0);
            }
            self.phases.insert(from.0, Phase::Asking);
            ctx.send(from, Envelope::Server(Move::HandOver));
        } else {
            self.phases.insert(from.0, Phase::Copying(next));
        }
    }

    /// Gives up the arcs that the join assigns to the joiner.
    pub(super) fn give(&mut self) {
        self.chart.given = true;
        self.chart.moved.add(self.chart.me);
    }

    pub(super) fn count_orphans(&mut self) {
        let others = |key: &&u64| {
            let arc = self.chart.rings.arc(**key);
            !self.chart.owns(arc) && !self.phases.contains_key(&self.chart.owner(arc))
        };
        self.gone = self.items.keys().filter(others).count();
    }
}
