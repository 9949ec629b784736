//! How keys move to who is to have them: to a joiner, and from who leaves to its neighbours.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Set;
use netsplit_sim::view::Text;

use super::Mistake;
use super::chart::Title;
use super::message::{Items, Move, Titles, Write};
use super::server::{Phase, Shard, Then, Tick};
use netsplit_parts::host::Envelope;

impl Shard {
    /// Stops answering for what the new owner gets; once that is on disk it hears what it has not copied.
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

    /// Whether it waits for its disk to hand something over.
    pub(super) fn hands_over(&self) -> bool {
        self.waiting.iter().any(|(_, then)| matches!(then, Then::Hand(_)))
    }

    /// What a new owner may not have copied as it is.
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

    /// Keeps copies, but of keys that it already answers for: those are late. False where the disk is full.
    fn keep(&mut self, items: &Items, ctx: &mut Ctx<'_, Self>) -> bool {
        let new: Items = items.iter().filter(|(key, _)| !self.authority(*key)).copied().collect();
        let kept = ctx.write(Write::Items(new.clone())).is_ok();
        if kept {
            self.items.extend(new.iter().copied());
        }
        kept
    }

    /// Somebody leaves, or has to do with it. Who is to have what another one gives up begins to copy it.
    pub(super) fn hear(&mut self, from: NodeId, out: &[u32], titles: &[Title], ctx: &mut Ctx<'_, Self>) {
        let news = self.chart.news(from.0, titles, false);
        self.chart.note(&news);
        let known = self.chart.out.len();
        self.chart.out.extend(out.iter().map(|node| (*node, ())));
        self.chart.joined |= from.0 == self.chart.joiner();
        if self.chart.out.len() > known && self.chart.leaves() && self.copying {
            // Others are to have its arcs now, and may be past some of the keys in their copying.
            self.doubt();
        }
        // Who has left, and handed all to others, has nothing to be waited for.
        let chart = &self.chart;
        let has = |owner: u32| chart.arcs().any(|arc| chart.owner(arc) == owner);
        self.phases.retain(|owner, _| !chart.out.contains(owner) || has(*owner));
        let gives = chart.out.contains(&from.0) || chart.me == chart.joiner();
        if gives && !self.phases.contains_key(&from.0) && chart.inherits(chart.me, from.0) {
            self.phases.insert(from.0, Phase::Copying(0));
            self.tick(ctx);
        }
    }

    /// What an old owner handed over is on disk: this server answers for it from now on.
    pub(super) fn take(&mut self, owner: u32, titles: &[Title], ctx: &mut Ctx<'_, Self>) {
        self.phases.remove(&owner);
        self.chart.note(titles);
        let me = self.chart.me;
        let taken: Set<u32> = titles.iter().filter(|title| title.owner == me).map(|t| (t.arc, ())).collect();
        if self.copying && !taken.is_empty() {
            // Who copies from this server may be past these keys.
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

    /// Begins to leave: it goes on serving until its neighbours on the ring have copied what is to be theirs. Not while it
    /// takes something over itself, as in Cassandra ("data is currently moving to this node"), nor as the last one.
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

    /// Takes it that nobody has copied anything.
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

    /// What the joiner gets by the rule is no longer this old owner's.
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
