//! Joins and stabilization, as in Zave's Alloy model of the corrected protocol.

use netsplit_sim::Ctx;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

use super::{Peer, Task, Timer};
use crate::PlantedBug;
use crate::identifiers::{Id, is_between};
use crate::message::Message;

/// The reason for asking a node for its state.
#[derive(Clone, Copy, Hash)]
pub(super) enum Query {
    /// The node will be this one's predecessor.
    Join,
    /// The node is the first successor (`StabilizeFromSuccessor`).
    Successor,
    /// The node is closer than the first successor (`StabilizeFromPredecessor`).
    Candidate,
}

impl Peer {
    pub(super) fn schedule_round(&mut self, mean_delay: Nanos, ctx: &mut Ctx<'_, Self>) {
        self.cancel_round(ctx);
        let delay = self.jitter(mean_delay, ctx);
        self.round_timer = Some(ctx.set_timer(delay, Timer::Round));
    }

    fn cancel_round(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Some(timer) = self.round_timer.take() {
            ctx.cancel(timer);
        }
    }

    pub(super) fn start_round(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.cancel_round(ctx);
        match self.table.successors.first() {
            Some(successor) => self.request(*successor, Task::Query(Query::Successor), ctx),
            None => self.find_own_place(ctx),
        }
    }

    pub(super) fn resume_query(
        &mut self,
        query: Query,
        target: Id,
        reply: Option<Message>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        match (query, reply) {
            (Query::Join, Some(Message::State(_, _, list))) => self.join(target, list, ctx),
            (Query::Successor, Some(Message::State(_, predecessor, list))) => {
                self.stabilize(target, predecessor, list, ctx);
            }
            (Query::Candidate, Some(Message::State(_, _, list))) => self.adopt(target, list, ctx),
            // The target is busy. Waiting for it could deadlock the ring, so this node starts over.
            (_, Some(_)) => self.schedule_round(self.config.timeout, ctx),
            (Query::Join, None) => self.postpone_join(ctx),
            (Query::Successor, None) => self.drop_successor(target, ctx),
            (Query::Candidate, None) => {
                ctx.note(|| self.node_text("chord-ignores", target));
                self.finish_round(ctx);
            }
        }
    }

    fn join(&mut self, predecessor: Id, mut list: Vec<Id>, ctx: &mut Ctx<'_, Self>) {
        // The predecessor may still point to a dead node, such as this one's previous incarnation.
        if !is_between(predecessor, self.table.id, list[0]) {
            return self.postpone_join(ctx);
        }
        if self.config.broken == PlantedBug::SingleSuccessor {
            list.truncate(1);
        }
        ctx.notable(|| self.node_text("chord-joins", predecessor).with("list", crate::view::names(&list)));
        (self.table.predecessor, self.table.successors) = (Some(predecessor), list);
        self.schedule_round(self.config.stabilize, ctx);
    }

    pub(super) fn postpone_join(&mut self, ctx: &mut Ctx<'_, Self>) {
        ctx.note(|| Text::new("chord-cannot-join"));
        self.schedule_round(self.config.stabilize, ctx);
    }

    fn stabilize(
        &mut self,
        successor: Id,
        its_predecessor: Option<Id>,
        list: Vec<Id>,
        ctx: &mut Ctx<'_, Self>,
    ) {
        let candidate = its_predecessor.filter(|id| is_between(self.table.id, *id, successor));
        if self.config.broken == PlantedBug::UncheckedSuccessor
            && let Some(candidate) = candidate
        {
            return self.adopt(candidate, self.table.successors[1..].to_vec(), ctx);
        }
        if candidate.is_none() || self.config.broken != PlantedBug::StaleList {
            self.set_successors(successor, list);
        }
        match candidate {
            Some(candidate) => self.request(candidate, Task::Query(Query::Candidate), ctx),
            None => self.finish_round(ctx),
        }
    }

    fn adopt(&mut self, successor: Id, mut list: Vec<Id>, ctx: &mut Ctx<'_, Self>) {
        if self.config.broken == PlantedBug::StaleList {
            list = self.table.successors[1..].to_vec();
        }
        ctx.notable(|| self.node_text("chord-adopts", successor));
        self.set_successors(successor, list);
        self.finish_round(ctx);
    }

    fn set_successors(&mut self, first: Id, mut list: Vec<Id>) {
        list.insert(0, first);
        list.truncate(self.config.successors as usize);
        self.table.successors = list;
    }

    fn drop_successor(&mut self, successor: Id, ctx: &mut Ctx<'_, Self>) {
        if self.table.successors.len() > 1 {
            ctx.notable(|| self.node_text("chord-drops", successor));
            self.table.successors.remove(0);
        } else {
            // The papers assume that this never happens. The node may only be cut off, so it is worth trying again.
            ctx.note(|| self.node_text("chord-keeps-trying", successor));
        }
        self.finish_round(ctx);
    }

    fn finish_round(&mut self, ctx: &mut Ctx<'_, Self>) {
        match self.table.successors[0] {
            successor if successor == self.table.id => self.rectify(successor, ctx),
            successor => ctx.send(self.directory.address(successor), Message::Notify),
        }
        self.rounds += 1;
        self.fix_finger(ctx);
        self.schedule_round(self.config.stabilize, ctx);
    }

    /// Makes a notifying node the predecessor if it is closer than the current one, or if that one is dead.
    pub(super) fn rectify(&mut self, candidate: Id, ctx: &mut Ctx<'_, Self>) {
        match self.table.predecessor {
            Some(current) if current == candidate => {}
            Some(current) if !is_between(current, candidate, self.table.id) => {
                self.request(current, Task::Rectify(candidate), ctx);
            }
            _ => {
                ctx.note(|| self.node_text("chord-new-predecessor", candidate));
                self.table.predecessor = Some(candidate);
            }
        }
    }
}
