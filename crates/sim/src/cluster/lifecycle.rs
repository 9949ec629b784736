//! Starting and ending processes, and the dispatch of other rare events.
//!
//! Each pending event occupies a numbered *slot* in the core. An event's `aux` field holds a value that
//! depends on its kind. A machine that is powered off ignores connections instead of
//! refusing them. Events for a paused node are *parked* until it resumes.

use super::nodes::AnyNodes;
use super::schedule::Edge;
use crate::core::{Core, Event, EventKind};
use crate::draw;
use crate::history::ObservationKind;
use crate::node::NodeId;
use crate::time::Nanos;
use crate::trace::Kind;

/// How a process ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Failure {
    /// Only the process ends. The kernel resets its connections and keeps the page cache.
    Process,
    /// The machine loses power and stops responding.
    PowerCut,
    /// The machine loses power but comes back immediately, so peers see their connections reset.
    Reboot,
}

/// A cluster with its node type erased, so that the code for rare events is compiled only once.
pub(crate) struct Engine<'a> {
    pub(super) core: &'a mut Core,
    pub(super) nodes: &'a mut dyn AnyNodes,
}

impl Engine<'_> {
    /// Processes an event other than a message, timer, worker or job. Returns false if it was ignored or
    /// postponed.
    pub(super) fn dispatch_rare(&mut self, slot: u32, event: Event) -> bool {
        match event.kind {
            EventKind::Start => {
                self.core.release(slot);
                // A crash scheduled for time 0 has already run. The node then starts when that fault ends.
                if self.core.nodes[event.node as usize].crashes == 0 {
                    let no_cause = 0;
                    self.start_process(event.node, no_cause);
                }
                true
            }
            EventKind::Restart => {
                self.core.release(slot);
                // Another crash during the restart cancels it.
                let is_due = self.core.starts_at(NodeId(event.node)) == Some(self.core.now);
                if is_due {
                    self.start_process(event.node, event.cause);
                }
                is_due
            }
            EventKind::Exit => {
                // The trace has no kind for an exit, so it is recorded as a timer.
                if !self.core.fire(slot, Kind::Timer) {
                    return false;
                }
                self.end_process(event.node, Failure::Process);
                let supervisor_delay = event.aux;
                self.core.measure(NodeId(event.node), crate::telemetry::Measured::Exited(supervisor_delay));
                if supervisor_delay > 0 {
                    self.restart(event.node, supervisor_delay);
                } else {
                    self.core.machines[event.node as usize].has_halted = true;
                }
                true
            }
            EventKind::Synced => self.complete_sync(slot, event),
            EventKind::ConnectionLost => {
                if !self.core.check_runnable(slot) {
                    return false;
                }
                self.core.release(slot);
                // Here, `on_stream` marks the timeout of a half-open connection, which may be obsolete.
                if event.on_stream && !self.core.expire_half_open(&event) {
                    return false;
                }
                self.core.record(Kind::ConnectionLost, &event);
                self.nodes.connection_lost(self.core, event.node, self.core.identity(NodeId(event.peer)));
                true
            }
            EventKind::EntryStart | EventKind::FaultEnd => {
                self.core.release(slot);
                let index = event.position as usize;
                let edge = if event.kind == EventKind::EntryStart { Edge::Start } else { Edge::End };
                // Ignore an end that has been rescheduled, or whose fault is not active.
                if edge == Edge::End {
                    let end_version = event.aux;
                    let was_rescheduled = self.core.end_versions[index] != end_version;
                    if was_rescheduled || !self.core.active.contains(&event.position) {
                        return false;
                    }
                }
                self.core.record(Kind::Schedule, &event);
                self.run_entry(index, edge);
                true
            }
            EventKind::Canceled => {
                self.core.release(slot);
                false
            }
            EventKind::Message
            | EventKind::Timer
            | EventKind::Served
            | EventKind::JobDone
            | EventKind::SharedJob
            | EventKind::SharedJobDue
            | EventKind::Input
            | EventKind::Free => false,
        }
    }

    /// Completes a disk sync. Returns false if it was discarded, or must wait for a pause or a stall to end.
    fn complete_sync(&mut self, slot: u32, event: Event) -> bool {
        if !self.core.check_runnable(slot) {
            return false;
        }
        if self.core.nodes[event.node as usize].is_disk_stalled {
            self.core.machines[event.node as usize].disk.stalled_syncs.push(slot);
            return false;
        }
        self.core.release(slot);
        // For a sync, `sent` is a number of writes. It must not appear in the trace as a time.
        self.core.record(Kind::Synced, &Event { sent: 0, ..event });
        let Event { sent: covered_writes, aux: ticket, .. } = event;
        self.core.mark_durable(NodeId(event.node), covered_writes);
        self.nodes.make_durable(event.node, covered_writes);
        self.nodes.synced(self.core, event.node, ticket);
        true
    }

    /// Restarts a node's process after `delay` plus its restart time. Until then, its machine refuses
    /// connections.
    pub(super) fn restart(&mut self, node: u32, delay: Nanos) {
        let index = node as usize;
        let cause = self.core.events;
        let delay = delay.saturating_add(self.core.machines[index].restart_time);
        if delay == 0 {
            self.start_process(node, cause);
        } else if !self.core.nodes[index].up && self.core.machines[index].starts_at.is_none() {
            let slot = self.core.allocate();
            let starts_at = self.core.now.saturating_add(delay);
            self.core.nodes[index].is_powered_off = false;
            self.core.machines[index].starts_at = Some(starts_at);
            self.core.enqueue(
                slot,
                starts_at,
                Event { kind: EventKind::Restart, node, cause, ..Event::default() },
            );
        }
    }

    /// Starts a node's process, unless it is running. `cause` is the number of the causing event, or 0 for
    /// none.
    pub(super) fn start_process(&mut self, node: u32, cause: u64) {
        if !self.core.nodes[node as usize].up {
            self.begin_incarnation(node, cause);
            self.nodes.start(self.core, node);
        }
    }

    /// Marks a node's process as running, and records its start.
    pub(super) fn begin_incarnation(&mut self, node: u32, cause: u64) {
        let index = node as usize;
        let state = &mut self.core.nodes[index];
        assert!(!state.up, "the previous process must have ended");
        assert!(state.crashes == 0, "every crash must have ended");
        self.core.machines[index].starts_at = None;
        self.core.machines[index].has_halted = false;
        state.absent = false;
        state.up = true;
        state.refresh_flags(&self.core.link_effects);
        state.is_powered_off = false;
        state.incarnation_key = draw::join(state.node_key, u64::from(state.incarnation) + 1);
        state.started_at = self.core.machines[index].clock.monotonic(self.core.now);
        self.core.record(Kind::Start, &Event { node, cause, ..Event::default() });
        self.core.observe(NodeId(node), ObservationKind::Started);
        if self.core.nodes[index].incarnation > 0 {
            self.core.resolve_half_open(NodeId(node));
        }
        let was_off = std::mem::take(&mut self.core.machines[index].was_off);
        if was_off {
            self.core.reset_old_segments(NodeId(node));
        }
    }

    /// Ends a node's process, and discards its connections, work, open operations and in-memory state.
    pub(super) fn end_process(&mut self, node: u32, failure: Failure) {
        let index = node as usize;
        let loses_power = failure == Failure::PowerCut;
        let mut lost_writes = self.nodes.buffered_writes(node);
        if failure != Failure::Process {
            lost_writes += self.nodes.drop_page_cache(self.core, node);
            self.core.drop_send_buffers(NodeId(node));
        }
        self.core.machines[index].starts_at = None;
        self.core.machines[index].was_off |= loses_power;
        if !self.core.nodes[index].up {
            self.core.nodes[index].is_powered_off |= loses_power;
            return;
        }
        self.core.reset_streams(NodeId(node), loses_power);
        let mut protocol_messages = self.core.reset_processor(NodeId(node));
        while let Some(slot) = self.core.pop_waiting(NodeId(node)).or_else(|| protocol_messages.pop_front()) {
            self.nodes.drop_payload(slot);
            self.core.release(slot);
        }
        self.core.drop_shared_jobs(node);
        self.core.drop_delegated(node);
        let state = &mut self.core.nodes[index];
        state.up = false;
        state.refresh_flags(&self.core.link_effects);
        state.is_powered_off = loses_power;
        // Begin the next incarnation, which makes the pending events of this one stale.
        state.incarnation += 1;
        // Also clear any load that the node reported itself.
        (state.busy, state.queued) = (0, 0);
        let parked = std::mem::take(&mut self.core.machines[index].parked);
        for slot in parked {
            // Parked messages had already reached the machine, so they are not retransmitted.
            self.core.release(slot);
        }
        self.core.abandon_syncs(NodeId(node));
        self.core.abandon_operations(NodeId(node));
        // Record this even if optional observations are off, because checkers need to know that the
        // process's locks may be released.
        self.core.observe(NodeId(node), ObservationKind::Exited(lost_writes));
        self.nodes.reset_state(self.core, node);
    }

    /// Reschedules the events that were parked while a node was paused.
    pub(super) fn resume(&mut self, node: u32) {
        assert!(self.core.nodes[node as usize].pauses == 0, "every pause must have ended");
        let parked = std::mem::take(&mut self.core.machines[node as usize].parked);
        for slot in parked {
            self.core.queue.push_first(self.core.now, slot);
        }
    }
}
