//! Translates the active faults into effects on links, nodes and client traffic.
//!
//! All effects are recomputed from scratch whenever a fault starts or ends, so overlapping faults need no
//! undo logic.

use super::{Core, NORMAL_TRAFFIC};
use crate::fault::{Entry, Fault, FaultKind, Selector};
use crate::node::NodeId;
use crate::time::Nanos;

/// The flag for a node that [`Fault::from`] selects.
const FROM_SIDE: u16 = 1;
/// The flag for a node that [`Fault::to`] selects.
const TO_SIDE: u16 = 2;

/// The effect of one fault on a set of links.
#[derive(Clone, Debug)]
pub struct LinkEffect {
    /// For each node, its group number in a partition, or otherwise its `FROM_SIDE` and `TO_SIDE` flags.
    sides: Vec<u16>,
    pub(super) kind: EffectKind,
    start_time: Nanos,
    /// Whether only messages from `FROM_SIDE` to `TO_SIDE` are affected.
    directed: bool,
}

/// The subset of [`FaultKind`] that affects links.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum EffectKind {
    Partition,
    Cut,
    Flap(Nanos),
    Loss(f64),
    Duplicate(f64),
    Reorder { probability: f64, delay: Nanos },
    Latency(Nanos),
    Bandwidth(u64),
}

impl LinkEffect {
    /// Returns true if the effect applies to messages from node `from` to node `to`.
    pub fn applies_to(&self, from: usize, to: usize) -> bool {
        let (sender, receiver) = (self.sides[from], self.sides[to]);
        if matches!(self.kind, EffectKind::Partition) {
            return sender != receiver;
        }
        let forward = sender & FROM_SIDE != 0 && receiver & TO_SIDE != 0;
        let backward = sender & TO_SIDE != 0 && receiver & FROM_SIDE != 0;
        forward || (backward && !self.directed)
    }
}

/// The combined effect of the active faults on one node.
#[derive(Clone, Copy)]
struct NodeEffects {
    slowdown: f64,
    disk_stalled: bool,
    disk_full: bool,
    clock_offset: i64,
    drift_ppm: f64,
}

impl NodeEffects {
    const NONE: Self =
        Self { slowdown: 1.0, disk_stalled: false, disk_full: false, clock_offset: 0, drift_ppm: 0.0 };

    fn add(&mut self, fault: &FaultKind) {
        match fault {
            FaultKind::Slow(factor) => self.slowdown *= factor,
            FaultKind::StallDisk => self.disk_stalled = true,
            FaultKind::FillDisk => self.disk_full = true,
            FaultKind::ClockOffset(offset) => self.clock_offset += offset,
            FaultKind::ClockDrift(ppm) => self.drift_ppm += ppm,
            // These change a node once, when they start or end.
            FaultKind::Crash { .. }
            | FaultKind::Restart
            | FaultKind::Pause
            | FaultKind::LoseDisk
            | FaultKind::LoseUnsynced
            | FaultKind::ClockJump(_)
            | FaultKind::Byzantine => {}
            // These affect links, messages or traffic; see `Core::recompute_effects`.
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
    }
}

impl Core {
    /// Returns the nodes that match any of the selectors, in ascending order.
    pub fn selected(&self, selectors: &[Selector]) -> Vec<NodeId> {
        let matches = |index: usize| {
            selectors.iter().any(|selector| match *selector {
                Selector::Node(node) => node.index() == index,
                Selector::Zone(zone) => self.meta[index].zone == zone,
                Selector::Role(role) => self.meta[index].role == role,
                Selector::All => true,
            })
        };
        (0..self.nodes.len()).filter(|index| matches(*index)).map(|index| NodeId(index as u32)).collect()
    }

    /// Returns true if a fault currently blocks messages from `from` to `to`.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.link_effects.iter().any(|effect| {
            let blocks = match effect.kind {
                EffectKind::Partition | EffectKind::Cut => true,
                EffectKind::Flap(period) => {
                    // The link is cut during every other period, starting with the first.
                    ((self.now - effect.start_time) / period.max(1)).is_multiple_of(2)
                }
                _ => false,
            };
            blocks && from != to && effect.applies_to(from.index(), to.index())
        })
    }

    /// Returns the time of the first message that was cut off or lost after each change of the link faults. A fault
    /// has blocked nothing if none of these times falls within it.
    pub fn first_blocked_times(&self) -> &[Nanos] {
        &self.first_blocked_times
    }

    /// Records that a message, or one transmission of it, was cut off or lost.
    #[cold]
    pub(super) fn note_blocked_message(&mut self) {
        let is_first_since_change = std::mem::take(&mut self.awaits_blocked_message);
        if is_first_since_change {
            self.first_blocked_times.push(self.now);
        }
    }

    /// Returns the effect that a fault has while active, if it is a kind that cuts links.
    pub fn cut_effect(&self, fault: &Fault) -> Option<LinkEffect> {
        let kind = match &fault.kind {
            FaultKind::Partition(groups) => {
                // Nodes that are not listed stay in group 0.
                let mut sides = vec![0u16; self.nodes.len()];
                for (group, selectors) in groups.iter().enumerate() {
                    for node in self.selected(selectors) {
                        sides[node.index()] = group as u16 + 1;
                    }
                }
                return Some(LinkEffect {
                    sides,
                    kind: EffectKind::Partition,
                    start_time: fault.at,
                    directed: false,
                });
            }
            FaultKind::OneWay | FaultKind::Cut => EffectKind::Cut,
            FaultKind::Flap(period) => EffectKind::Flap(*period),
            _ => return None,
        };
        Some(self.link_effect(fault, kind))
    }

    fn link_effect(&self, fault: &Fault, kind: EffectKind) -> LinkEffect {
        // An empty `to` selects all nodes.
        let mut sides = vec![if fault.to.is_empty() { TO_SIDE } else { 0 }; self.nodes.len()];
        for node in self.selected(&fault.from) {
            sides[node.index()] |= FROM_SIDE;
        }
        for node in self.selected(&fault.to) {
            sides[node.index()] |= TO_SIDE;
        }
        let directed = fault.directed || fault.kind == FaultKind::OneWay;
        LinkEffect { sides, kind, start_time: fault.at, directed }
    }

    /// Recomputes and applies the effects of all active faults.
    pub(crate) fn recompute_effects(&mut self) {
        let mut link_effects = Vec::new();
        let mut node_effects = vec![NodeEffects::NONE; self.nodes.len()];
        let mut traffic = NORMAL_TRAFFIC;
        for &index in &self.active {
            let Entry::Fault(fault) = &self.entries[index as usize] else { continue };
            if let Some(cut) = self.cut_effect(fault) {
                link_effects.push(cut);
                continue;
            }
            let kind = match &fault.kind {
                FaultKind::Loss(probability) => EffectKind::Loss(*probability),
                FaultKind::Duplicate(probability) => EffectKind::Duplicate(*probability),
                &FaultKind::Reorder { probability, delay } => EffectKind::Reorder { probability, delay },
                FaultKind::Latency(extra) => EffectKind::Latency(*extra),
                FaultKind::Bandwidth(limit) => EffectKind::Bandwidth(*limit),
                FaultKind::TrafficSpike(factor) => {
                    traffic.extra_permille += ((factor - 1.0).max(0.0) * 1000.0) as u32;
                    continue;
                }
                FaultKind::HotKey { key, fraction } => {
                    traffic.hot_key = *key;
                    traffic.hot_permille = (fraction * 1000.0) as u32;
                    continue;
                }
                node_fault => {
                    for node in self.selected(&fault.from) {
                        node_effects[node.index()].add(node_fault);
                    }
                    continue;
                }
            };
            link_effects.push(self.link_effect(fault, kind));
        }
        // These two fields enable the fast paths for sending.
        self.delay_only = link_effects.is_empty() && self.network.is_delay_only();
        self.constant_latency = self.network.constant_latency().filter(|_| self.delay_only);
        self.awaits_blocked_message = !link_effects.is_empty();
        self.link_effects = link_effects;
        self.traffic = traffic;
        for (node, effects) in (0u32..).zip(node_effects) {
            self.apply_node_effects(NodeId(node), effects);
        }
    }

    fn apply_node_effects(&mut self, node: NodeId, effects: NodeEffects) {
        self.set_slowdown(node.0, effects.slowdown);
        // Apply any overdue write-back first, so that a stall that starts now does not suppress it.
        self.write_back(node);
        let state = &mut self.nodes[node.index()];
        let machine = &mut self.machines[node.index()];
        state.refresh_flags(&self.link_effects);
        state.is_disk_full = effects.disk_full;
        machine.clock.offset = effects.clock_offset + machine.clock.total_jumps;
        let drift_ppb = (effects.drift_ppm * 1000.0) as i64;
        machine.clock.set_drift(self.now, drift_ppb);
        state.nominal = machine.clock.shows_true_time() && !machine.is_slowed();
        state.is_disk_stalled = effects.disk_stalled;
        if !state.is_disk_stalled {
            for slot in std::mem::take(&mut machine.disk.stalled_syncs) {
                self.queue.push_first(self.now, slot);
            }
        }
    }
}
