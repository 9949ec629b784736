//! Applies scheduled faults and actions.
//!
//! One-time consequences, such as killing a process or dropping a message, are handled here. The core derives
//! the ongoing ones, such as cut links or slow nodes, from the list of active faults.

use super::lifecycle::{Engine, Failure};
use crate::core::{Event, EventKind};
use crate::fault::{Entry, Fault, FaultKind, MessageName};
use crate::history::ObservationKind;
use crate::node::{Action, NodeId};

/// The node under which observations about the schedule are recorded.
const SCHEDULE_NODE: NodeId = NodeId(0);

/// Whether a fault is starting or ending.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Edge {
    Start,
    End,
}

impl Engine<'_> {
    /// Starts or ends the fault at `index`, or runs the action there.
    pub(super) fn run_entry(&mut self, index: usize, edge: Edge) {
        match self.core.entries[index].clone() {
            Entry::Action(_, action) => self.run_action(index as u32, &action),
            Entry::Fault(fault) => self.run_fault(index as u32, &fault, edge),
        }
    }

    fn run_fault(&mut self, index: u32, fault: &Fault, edge: Edge) {
        let starts = edge == Edge::Start;
        assert!(starts != self.core.active.contains(&index), "a fault must start once, and then end once");
        self.core
            .observe_if_listening(SCHEDULE_NODE, ObservationKind::Fault { entry: index, is_start: starts });
        if starts {
            self.core.active.push(index);
            crate::small::sort(&mut self.core.active);
        } else {
            self.core.active.retain(|active| *active != index);
        }
        let had_effect = self.apply_fault(index, fault, edge);
        self.core.ended_by_restart.retain(|(ended, _)| *ended != index);
        if starts && !had_effect {
            self.core.observe_if_listening(SCHEDULE_NODE, ObservationKind::NoEffect(index));
        }
        let old_traffic = self.core.traffic;
        self.core.recompute_effects();
        // An instant fault has no end event that would remove it.
        if starts && fault.duration.is_none() && fault.kind.is_instant() {
            self.core.active.retain(|active| *active != index);
        }
        if old_traffic != self.core.traffic {
            for node in 0..self.core.nodes.len() as u32 {
                if self.core.nodes[node as usize].up {
                    self.nodes.environment(self.core, node);
                }
            }
        }
    }

    /// Applies the one-time consequences of a fault. Returns true if the fault found a target.
    fn apply_fault(&mut self, index: u32, fault: &Fault, edge: Edge) -> bool {
        match &fault.kind {
            FaultKind::DropMessage | FaultKind::DelayMessage(_) | FaultKind::DuplicateMessage(_) => {
                fault.message.is_some_and(|name| self.apply_to_message(&name, &fault.kind))
            }
            // These have only ongoing effects.
            FaultKind::Partition(_) | FaultKind::TrafficSpike(_) | FaultKind::HotKey { .. } => true,
            kind => {
                let mut had_effect = false;
                for node in self.core.selected(&fault.from) {
                    if !self.core.ended_by_restart.contains(&(index, node)) {
                        had_effect |= self.apply_to_node(node, kind, edge);
                    }
                }
                had_effect
            }
        }
    }

    /// Applies a fault to one node. Returns false if the node is not in a state that the fault can affect.
    fn apply_to_node(&mut self, node: NodeId, kind: &FaultKind, edge: Edge) -> bool {
        let state = &mut self.core.nodes[node.index()];
        let was_up = state.up;
        match kind {
            FaultKind::Crash { .. } | FaultKind::Restart | FaultKind::LoseDisk | FaultKind::LoseUnsynced
                if state.absent =>
            {
                return false;
            }
            FaultKind::Crash { host: cuts_power } => {
                if edge == Edge::Start {
                    state.crashes += 1;
                    let failure = if *cuts_power { Failure::PowerCut } else { Failure::Process };
                    self.end_process(node.0, failure);
                } else {
                    state.crashes = state.crashes.saturating_sub(1);
                    if state.crashes == 0 {
                        self.restart(node.0, 0);
                    }
                }
                if !self.core.nodes[node.index()].up {
                    // A machine without power ignores connections instead of refusing them.
                    self.core.nodes[node.index()].is_powered_off = self.is_powered_off(node);
                }
            }
            FaultKind::Restart => {
                let has_halted = self.core.machines[node.index()].has_halted;
                if state.crashes == 0 && state.pauses == 0 && !has_halted {
                    return false;
                }
                state.crashes = 0;
                state.pauses = 0;
                let stops_node =
                    |kind: &FaultKind| matches!(kind, FaultKind::Crash { .. } | FaultKind::Pause);
                let ended: Vec<_> = self.active_on(node, stops_node).map(|index| (index, node)).collect();
                self.core.ended_by_restart.extend(ended);
                if was_up {
                    self.resume(node.0);
                } else {
                    self.restart(node.0, 0);
                }
            }
            FaultKind::Pause => {
                if edge == Edge::Start {
                    state.pauses += 1;
                } else {
                    state.pauses = state.pauses.saturating_sub(1);
                    if state.pauses == 0 {
                        self.resume(node.0);
                    }
                }
                return was_up;
            }
            FaultKind::LoseDisk | FaultKind::LoseUnsynced => {
                let should_restart = was_up || self.core.starts_at(node).is_some();
                self.end_process(node.0, Failure::Reboot);
                if *kind == FaultKind::LoseDisk {
                    self.nodes.lose_disk(node.0);
                }
                if should_restart {
                    self.restart(node.0, 0);
                }
            }
            FaultKind::ClockJump(jump) => self.core.machines[node.index()].clock.total_jumps += jump,
            FaultKind::Byzantine => return self.add_node(Some(node)),
            // These have only ongoing effects, which `Core::recompute_effects` derives.
            FaultKind::Slow(_)
            | FaultKind::StallDisk
            | FaultKind::FillDisk
            | FaultKind::ClockOffset(_)
            | FaultKind::ClockDrift(_) => {}
            // These do not target nodes.
            FaultKind::Partition(_)
            | FaultKind::OneWay
            | FaultKind::Cut
            | FaultKind::Flap(_)
            | FaultKind::Loss(_)
            | FaultKind::Duplicate(_)
            | FaultKind::Reorder { .. }
            | FaultKind::Latency(_)
            | FaultKind::Bandwidth(_)
            | FaultKind::TrafficSpike(_)
            | FaultKind::HotKey { .. }
            | FaultKind::DropMessage
            | FaultKind::DelayMessage(_)
            | FaultKind::DuplicateMessage(_) => {}
        }
        true
    }

    /// The indices of the faults of some kinds that are active on a node, without those that a restart has ended.
    fn active_on(&self, node: NodeId, is_wanted: fn(&FaultKind) -> bool) -> impl Iterator<Item = u32> {
        self.core.active.iter().copied().filter(move |&index| {
            let Entry::Fault(fault) = &self.core.entries[index as usize] else { return false };
            is_wanted(&fault.kind)
                && self.core.selected(&fault.from).contains(&node)
                && !self.core.ended_by_restart.contains(&(index, node))
        })
    }

    /// Returns true if one of the crashes that keep a node down is a power cut.
    fn is_powered_off(&self, node: NodeId) -> bool {
        let cuts_power = |kind: &FaultKind| *kind == FaultKind::Crash { host: true };
        self.core.nodes[node.index()].crashes > 0 && self.active_on(node, cuts_power).next().is_some()
    }

    /// Drops, delays or duplicates a message. Returns false if it is not in flight, or if it cannot be
    /// duplicated because it is on a stream.
    fn apply_to_message(&mut self, name: &MessageName, kind: &FaultKind) -> bool {
        let Some(slot) = self.core.find_message(name) else { return false };
        let event = self.core.slots[slot as usize];
        let (delay, keep_original) = match kind {
            // A stream retransmits a lost segment.
            FaultKind::DropMessage if event.on_stream => (self.core.network.retransmit_timeout, false),
            FaultKind::DropMessage => {
                self.core.slots[slot as usize].kind = EventKind::Canceled;
                self.core.report_loss(&event);
                return true;
            }
            FaultKind::DelayMessage(delay) => (*delay, false),
            FaultKind::DuplicateMessage(delay) if !event.on_stream => (*delay, true),
            _ => return false,
        };
        // A queued event cannot be moved, so a delay schedules a copy and cancels the original.
        let new_slot = self.core.allocate();
        // A message that is parked at a paused node is already overdue, so its delay counts from now.
        let at = event.at.max(self.core.now).saturating_add(delay);
        self.nodes.copy_payload(slot, new_slot);
        // `copy` tells duplicates apart, and is 0 for the original.
        let copy = if keep_original { event.copy + 1 } else { event.copy };
        self.core.enqueue(new_slot, at, Event { copy, ..event });
        if !keep_original {
            self.core.slots[slot as usize].kind = EventKind::Canceled;
        }
        true
    }

    fn run_action(&mut self, index: u32, action: &Action) {
        // An action is observed like the start of a fault.
        let started = true;
        self.core
            .observe_if_listening(SCHEDULE_NODE, ObservationKind::Fault { entry: index, is_start: started });
        let had_effect = match (action.id.as_str(), action.node) {
            ("add_node", node) => self.add_node(node),
            (_, Some(node)) => self.offer_action(node.0, action),
            // Without a target, the first node that accepts the action performs it.
            (_, None) => (0..self.core.nodes.len() as u32).any(|node| self.offer_action(node, action)),
        };
        if !had_effect {
            self.core.observe_if_listening(SCHEDULE_NODE, ObservationKind::NoEffect(index));
        }
    }

    /// Passes an action to a node, if the node is runnable. Returns true if the node performed it.
    fn offer_action(&mut self, node: u32, action: &Action) -> bool {
        self.core.nodes.get(node as usize).is_some_and(|state| state.runnable)
            && self.nodes.act(self.core, node, action)
    }

    /// Starts the given absent node, or the first absent node. Returns false if there is no such node.
    fn add_node(&mut self, node: Option<NodeId>) -> bool {
        let index = node.map(NodeId::index).or_else(|| self.core.nodes.iter().position(|state| state.absent));
        let Some(index) = index.filter(|index| self.core.nodes[*index].absent) else { return false };
        let node = NodeId(index as u32);
        let is_twin = self.core.identity(node) != node;
        if is_twin && let Some(twins) = &self.core.twins {
            return (twins.start)(self, node);
        }
        self.start_process(node.0, self.core.events);
        true
    }
}
