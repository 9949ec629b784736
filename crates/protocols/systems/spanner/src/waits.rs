//! Wound-wait at a group's leader: which transactions get their locks, wait or abort.

use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::locks::Clash;
use super::message::{Talk, Txn};
use super::reign::{Open, Stage};
use super::replica::Replica;
use super::server::Turn;
use super::store::{Deed, Record};
use netsplit_parts::names;

impl Replica {
    /// Grants locks, and resumes the transactions that now hold all of theirs.
    pub(super) fn settle(&mut self, turn: &mut Turn<'_, '_>) {
        if !self.leads(turn) {
            return;
        }
        loop {
            let Some(reign) = &mut self.reign else { return };
            let open = &reign.open;
            let firm = |txn| open.get(&txn).is_some_and(|open| open.stage >= Stage::Gathering);
            let (wounded, pressed) = reign.locks.settle(firm);
            for clash in pressed {
                self.press(clash.holder, turn);
            }
            if !wounded.is_empty() {
                for Clash { holder, older, key } in wounded {
                    turn.ctx.note(|| {
                        let text = Text::new("spanner-wounds").with("txn", holder.name());
                        text.with("older", older.name()).with("key", names::format_key(key))
                    });
                    self.give_up(holder, turn);
                }
                continue;
            }
            let Some(reign) = &self.reign else { return };
            let stuck = |(txn, open): &(&Txn, &Open)| {
                open.pressed && open.stage <= Stage::Locking && !reign.locks.has_all(**txn)
            };
            let stuck = reign.open.iter().find(stuck).map(|(txn, _)| *txn);
            if let Some(txn) = stuck {
                turn.ctx.note(|| Text::new("spanner-gives-way").with("txn", txn.name()));
                self.give_up(txn, turn);
                continue;
            }
            let ready = |(txn, open): &(&Txn, &Open)| {
                (open.asks.is_some() || open.stage == Stage::Locking) && reign.locks.has_all(**txn)
            };
            let Some(txn) = reign.open.iter().find(ready).map(|(txn, _)| *txn) else { return };
            self.locked(txn, turn);
        }
    }

    /// Marks a transaction that blocks an older one but cannot be wounded here. To avoid a deadlock, every
    /// group in which it may be waiting is told to abort it instead.
    fn press(&mut self, txn: Txn, turn: &mut Turn<'_, '_>) {
        let Some(open) = self.reign.as_mut().and_then(|reign| reign.open.get_mut(&txn)) else { return };
        if std::mem::replace(&mut open.pressed, true) {
            return;
        }
        match open.coordinator().filter(|group| *group != self.group) {
            Some(group) => turn.tell_leader(group, Talk::Wound(txn, group)),
            None => self.press_others(txn, turn),
        }
    }

    /// Forwards a wound from the coordinator, once it holds its own locks, to the participants that have not
    /// prepared.
    pub(super) fn press_others(&self, txn: Txn, turn: &mut Turn<'_, '_>) {
        let Some(open) = self.reign.as_ref().and_then(|reign| reign.open.get(&txn)) else { return };
        let Some(plan) = open.plan.as_ref().filter(|_| open.pressed && open.stage == Stage::Gathering) else {
            return;
        };
        let silent =
            |group: &&u32| **group != self.group && !open.votes.iter().any(|(known, _)| known == *group);
        for group in plan.parts.iter().filter(silent) {
            turn.tell_leader(*group, Talk::Wound(txn, *group));
        }
    }

    /// Resumes a transaction that holds all the locks it requested.
    fn locked(&mut self, txn: Txn, turn: &mut Turn<'_, '_>) {
        let Some(reign) = &mut self.reign else { return };
        let Some(open) = reign.open.get_mut(&txn) else { return };
        if let Some(keys) = open.asks.take() {
            let values = keys.iter().map(|key| (*key, self.store.read(*key, Nanos::MAX))).collect();
            turn.say(txn.node(self.nodes), Talk::Values(txn, self.group, open.ticket, values));
        }
        let Some(plan) = open.plan.clone().filter(|_| open.stage == Stage::Locking) else { return };
        if plan.coordinator == self.group {
            open.stage = Stage::Gathering;
            self.gather(txn, turn);
            self.press_others(txn, turn);
        } else {
            open.stage = Stage::Preparing;
            let at = reign.stamp(turn.now.earliest);
            self.recent.0.start_prepare(txn, &plan, turn.ctx.elapsed(), |txn| reign.open.contains_key(&txn));
            self.propose(&Record { txn, deed: Deed::Prepare, at, plan }, turn);
        }
    }
}
