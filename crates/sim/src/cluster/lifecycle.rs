//! What happens rarely: lives begin and end, disks finish their syncs, streams break.

use super::nodes::Population;
use crate::core::{Body, Core, Due};
use crate::draw;
use crate::history::What;
use crate::node::NodeId;
use crate::time::Nanos;
use crate::trace::Kind;

/// How a process ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Failure {
    /// Only the process ends. The kernel resets its connections and keeps its page cache.
    Process,
    /// The machine loses power and stays silent.
    PowerCut,
    /// The machine loses power and is back at once, so peers see their connections reset.
    Reboot,
}

/// The engine and the nodes, without their type.
pub(super) struct World<'a> {
    pub(super) core: &'a mut Core,
    pub(super) nodes: &'a mut dyn Population,
}

impl World<'_> {
    /// Runs an event that is neither a message, a timer nor a worker's; false where nothing of the run happened.
    pub(super) fn rare(&mut self, slot: u32, body: Body) -> bool {
        match body.due {
            Due::Start => {
                self.core.release(slot);
                // A crash at the very start comes first: then there is no life to begin yet.
                if self.core.nodes[body.node as usize].crashes == 0 {
                    self.begin_life(body.node, 0);
                }
                true
            }
            Due::Restart => {
                self.core.release(slot);
                // A crash during the start cancels it.
                let due = self.core.starts_at(NodeId(body.node)) == Some(self.core.now);
                if due {
                    self.begin_life(body.node, body.cause);
                }
                due
            }
            Due::Exit => {
                if !self.core.fire(slot, Kind::Timer) {
                    return false;
                }
                self.end_life(body.node, Failure::Process);
                self.restart(body.node, body.aux);
                true
            }
            Due::Synced => self.synced(slot, body),
            Due::Broken => {
                if !self.core.alive(slot) {
                    return false;
                }
                self.core.release(slot);
                if body.stream && !self.core.lapse(&body) {
                    return false;
                }
                self.core.record(Kind::Broken, &body);
                self.nodes.connection_lost(self.core, body.node, NodeId(body.peer));
                true
            }
            Due::Begin | Due::End => {
                self.core.release(slot);
                let index = body.place as usize;
                let begins = body.due == Due::Begin;
                // An end that was moved is no event of the run: only the latest one counts.
                if !begins && (self.core.ends[index] != body.aux || !self.core.active.contains(&body.place)) {
                    return false;
                }
                self.core.record(Kind::Schedule, &body);
                self.schedule_event(index, begins);
                true
            }
            Due::Cancelled => {
                self.core.release(slot);
                false
            }
            Due::Message | Due::Timer | Due::Served | Due::Work | Due::Shared | Due::Tick | Due::Free => {
                false
            }
        }
    }

    fn synced(&mut self, slot: u32, body: Body) -> bool {
        if !self.core.alive(slot) {
            return false;
        }
        if self.core.nodes[body.node as usize].stalled {
            self.core.gear[body.node as usize].disk.held.push(slot);
            return false;
        }
        self.core.release(slot);
        // `sent` holds the number of writes that this sync covers.
        self.core.record(Kind::Synced, &Body { sent: 0, ..body });
        self.core.disk_settle(NodeId(body.node), body.sent);
        self.nodes.harden(body.node, body.sent);
        self.nodes.synced(self.core, body.node, body.aux);
        true
    }

    /// Starts a node's process again, after `delay` and its restart time. Until then its machine refuses connections.
    pub(super) fn restart(&mut self, node: u32, delay: Nanos) {
        let (at, cause) = (node as usize, self.core.events);
        let delay = delay.saturating_add(self.core.gear[at].restart_time);
        if delay == 0 {
            self.begin_life(node, cause);
        } else if !self.core.nodes[at].up && self.core.gear[at].starts_at.is_none() {
            let (slot, starts_at) = (self.core.allocate(), self.core.now.saturating_add(delay));
            self.core.nodes[at].silent = false;
            self.core.gear[at].starts_at = Some(starts_at);
            self.core.enqueue(slot, starts_at, Body { due: Due::Restart, node, cause, ..Body::default() });
        }
    }

    /// `cause` is the number of the event that brings it about, 0 for none.
    pub(super) fn begin_life(&mut self, node: u32, cause: u64) {
        let at = node as usize;
        let state = &mut self.core.nodes[at];
        if state.up {
            return;
        }
        self.core.gear[at].starts_at = None;
        state.absent = false;
        state.up = true;
        state.derive(&self.core.effects);
        state.silent = false;
        state.key = draw::join(state.wire, u64::from(state.life) + 1);
        state.born = self.core.gear[at].clock.local(self.core.now);
        self.core.record(Kind::Start, &Body { node, cause, ..Body::default() });
        self.core.observe(NodeId(node), What::Born);
        if self.core.nodes[at].life > 0 {
            self.core.refuse_orphans(NodeId(node));
        }
        self.nodes.start(self.core, node);
    }

    pub(super) fn end_life(&mut self, node: u32, failure: Failure) {
        let at = node as usize;
        let silent = failure == Failure::PowerCut;
        let mut lost = 0;
        if failure != Failure::Process {
            lost = self.nodes.drop_cache(self.core, node);
            self.core.drop_send_buffers(NodeId(node));
        }
        self.core.gear[at].starts_at = None;
        if !self.core.nodes[at].up {
            self.core.nodes[at].silent |= silent;
            return;
        }
        self.core.reset_streams(NodeId(node), silent);
        while let Some(slot) = self.core.next_work(NodeId(node)) {
            self.nodes.drop_payload(slot);
            self.core.release(slot);
        }
        self.core.drop_shared(node);
        let state = &mut self.core.nodes[at];
        state.up = false;
        state.derive(&self.core.effects);
        state.silent = silent;
        state.life += 1;
        // A node that schedules its own work reports both.
        (state.busy, state.queued) = (0, 0);
        let parked = std::mem::take(&mut self.core.gear[at].parked);
        for slot in parked {
            // What waited for a paused process dies with it: it had been delivered to its machine.
            self.core.release(slot);
        }
        self.core.abandon_syncs(NodeId(node));
        self.core.abandon(NodeId(node));
        // Also where nobody listens: a lock that it had is free again some day.
        self.core.observe(NodeId(node), What::Died(lost));
        self.nodes.forget(node);
    }

    pub(super) fn resume(&mut self, node: u32) {
        let parked = std::mem::take(&mut self.core.gear[node as usize].parked);
        for slot in parked {
            self.core.queue.push_first(self.core.now, slot);
        }
    }
}
