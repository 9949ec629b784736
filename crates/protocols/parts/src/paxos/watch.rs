//! Checks Paxos's safety invariants from a global view of all nodes.
//!
//! Violations use Fluent ids that start with `breach-`. Sets of nodes are `u32` bit sets.

use netsplit_sim::node::NodeId;
use netsplit_sim::small::{Map, Set, Window};
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;

use super::message::{Ballot, CHOSEN, Command, Value, ballot_name};
use super::replica::{Replica, Role};

/// Tracks which values are chosen. A value is chosen once a majority has accepted it in one ballot, even if
/// no node knows that yet.
#[derive(Clone, Debug, Default)]
pub struct ChosenValues {
    slots: Window<Slot>,
    /// Whether a value was chosen after a higher ballot had proposed another, whose votes must then be observed again.
    has_late_choice: bool,
}

/// The proposals for one slot of the log.
#[derive(Clone, Debug, Default)]
struct Slot {
    /// The proposed value and the set of acceptors that have voted, by ballot.
    proposals: Map<Ballot, (Value, u32)>,
    /// The chosen value, and the ballot in which it was chosen.
    chosen: Option<(Ballot, Value)>,
}

impl ChosenValues {
    /// Records an acceptor's state, and returns a violation of `paxos_validity` or `paxos_chosen` if it finds
    /// one.
    pub fn observe(
        &mut self,
        member_count: usize,
        node: NodeId,
        accepted: impl Iterator<Item = Acceptance>,
    ) -> Option<Violation> {
        let mut violation = None;
        for Acceptance { slot, ballot, value, is_acknowledged: acknowledged } in accepted {
            if self.slots.get(slot).is_none() {
                self.slots.add(slot, Slot::default());
            }
            let Slot { proposals, chosen } = self.slots.get_mut(slot).expect("the slot has been added");
            let (first_proposed, votes) = proposals.get_or_insert_with(ballot, || (value, 0));
            if *first_proposed != value {
                let text = Text::new("breach-paxos-ballot").with("slot", slot);
                let text = text.with("ballot", ballot_name(ballot));
                violation = violation.or(Some(Violation::new("paxos_validity", &[node.index()], text)));
            }
            match chosen {
                Some((chosen_ballot, chosen_value))
                    if ballot > *chosen_ballot && chosen_value.command != value.command =>
                {
                    let text = Text::new("breach-paxos-chosen").with("slot", slot).with("node", node);
                    let text =
                        text.with("ballot", ballot_name(ballot)).with("chosen", ballot_name(*chosen_ballot));
                    violation = violation.or(Some(Violation::new("paxos_chosen", &[node.index()], text)));
                }
                None if acknowledged => {
                    *votes |= 1 << (node.0 & 31);
                    if votes.count_ones() as usize * 2 > member_count {
                        *chosen = Some((ballot, value));
                        self.has_late_choice |= proposals
                            .range_from(&ballot)
                            .any(|(_, (other, _))| other.command != value.command);
                    }
                }
                // Either the vote is consistent with the chosen value, or it does not count yet.
                Some(_) | None => {}
            }
        }
        violation
    }

    /// Returns whether any acceptor has accepted `value` in `slot`.
    fn was_proposed(&self, slot: u64, value: &Value) -> bool {
        self.slots
            .get(slot)
            .is_some_and(|slot| slot.proposals.values().any(|(proposed, _)| proposed == value))
    }

    /// Call this for each newly decided slot. Every 512 slots, it drops the records that are more than 256
    /// slots old.
    pub fn prune(&mut self, decided: u64) {
        if decided.is_multiple_of(512) && decided > 0 {
            while self.slots.iter().next().is_some_and(|(slot, _)| slot < decided - 256) {
                self.slots.pop_first();
            }
        }
    }
}

/// A proposal that an acceptor has accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Acceptance {
    pub slot: u64,
    pub ballot: Ballot,
    pub value: Value,
    /// Whether the acceptor has said so. Only then does its vote count.
    pub is_acknowledged: bool,
}

/// The watch's progress in checking one node.
#[derive(Clone, Copy, Debug, Default)]
struct NodeProgress {
    checked_slots: u64,
    /// The number of its [`Replica::changed_slots`] that have been observed.
    observed_changes: usize,
    /// The highest ballot that the node has answered in any incarnation.
    highest_answered: Ballot,
}

/// A command that was decided in `slot` although `missing` earlier commands of its `ballot` were not.
#[derive(Clone, Copy, Debug)]
struct OrderGap {
    ballot: Ballot,
    slot: u64,
    missing: u64,
}

/// Checks the invariants of one replicated log after every event.
#[derive(Clone, Debug, Default)]
pub struct Watch {
    /// For each slot, the value that was first decided by any node. Index `i` holds slot `i + 1`.
    pub decided: Vec<Value>,
    /// For each slot, the number of the node that first decided it.
    first_decider: Vec<u32>,
    nodes: Vec<NodeProgress>,
    chosen: ChosenValues,
    /// The number of decided values that were compared with those of another node or an earlier incarnation.
    pub compared: u64,
    /// The number of times that a leader emerged with a higher ballot than all leaders before it.
    pub ballots: u64,
    highest_leader_ballot: Ballot,
    /// For each ballot, the serial number of its last decided command.
    last_serial: Map<Ballot, u64>,
    /// The latest gap, until [`Self::check_primary_order`] reports it.
    order_gap: Option<OrderGap>,
    /// The `(node, invariant)` pairs that have been reported. Each is reported only once.
    reported: Set<(u32, &'static str)>,
}

impl Watch {
    /// Checks these invariants after `node` has handled an event. `replica_of` returns a node's replica if
    /// the node has one and is up.
    ///
    /// - `paxos_chosen`: once a value is chosen, no acceptor accepts a different one in a higher ballot
    ///   (P2b).
    /// - `paxos_agreement`: no two nodes decide different values for the same slot.
    /// - `paxos_validity`: every decided value was proposed, and a ballot proposes only one value per slot.
    /// - `paxos_promise`: an acceptor's promise never falls below a ballot that it has answered.
    pub fn check<'a>(
        &mut self,
        node_count: usize,
        replica_of: impl Fn(usize) -> Option<&'a Replica>,
        node: NodeId,
    ) -> Option<Violation> {
        self.nodes.resize(node_count.max(self.nodes.len()), NodeProgress::default());
        let index = node.index();
        if index >= node_count {
            return None;
        }
        let replica = replica_of(index)?;
        if replica.role == Role::Leading && replica.ballot > self.highest_leader_ballot {
            self.ballots += 1;
            self.highest_leader_ballot = replica.ballot;
        }
        let changes = replica.changed_slots.len();
        let unobserved = std::mem::replace(&mut self.nodes[index].observed_changes, changes)..changes;
        let votes = unobserved.filter_map(|change| {
            let slot = replica.changed_slots.get(change)?;
            let (ballot, value) = replica.accepted.get(slot).filter(|(ballot, _)| *ballot != CHOSEN)?;
            Some(Acceptance {
                slot: *slot,
                ballot: *ballot,
                value: *value,
                is_acknowledged: replica.voted.get(slot) == Some(ballot),
            })
        });
        // Run every check, because each updates its own state. Report the first violation that is new.
        let violations = [
            self.check_promises(node, replica),
            self.chosen.observe(replica.member_count(), node, votes),
            self.check_decisions(node, replica),
        ];
        if std::mem::take(&mut self.chosen.has_late_choice) {
            self.nodes.iter_mut().for_each(|progress| progress.observed_changes = 0);
        }
        violations.into_iter().flatten().find(|violation| self.reported.add((node.0, violation.invariant)))
    }

    fn check_promises(&mut self, node: NodeId, replica: &Replica) -> Option<Violation> {
        let progress = &mut self.nodes[node.index()];
        let highest_answered = progress.highest_answered;
        progress.highest_answered = highest_answered.max(replica.highest_answered);
        (replica.promised < highest_answered).then(|| {
            let text = Text::new("breach-paxos-promise").with("node", node);
            let text =
                text.with("ballot", ballot_name(highest_answered)).with("now", ballot_name(replica.promised));
            Violation::new("paxos_promise", &[node.index()], text)
        })
    }

    fn check_decisions(&mut self, node: NodeId, replica: &Replica) -> Option<Violation> {
        let index = node.index();
        // A restarted node may know fewer slots than it did earlier. They are checked again as it relearns
        // them.
        let already_checked = self.nodes[index].checked_slots.min(replica.decided());
        self.nodes[index].checked_slots = replica.decided();
        let mut violation = None;
        for slot in already_checked + 1..=replica.decided() {
            let Some(value) = replica.chosen.get(slot as usize - 1) else { break };
            let Some(agreed) = self.decided.get(slot as usize - 1) else {
                // This node is the first to decide the slot, so check the value and record it.
                if value.command != Command::Noop && !self.chosen.was_proposed(slot, value) {
                    let text = Text::new("breach-paxos-validity").with("slot", slot).with("node", node);
                    violation = violation.or(Some(Violation::new("paxos_validity", &[index], text)));
                }
                if value.serial > 0 {
                    let last_serial = self.last_serial.get_or_insert_with(value.origin, || 0);
                    if value.serial > *last_serial + 1 {
                        self.order_gap = Some(OrderGap {
                            ballot: value.origin,
                            slot,
                            missing: value.serial - *last_serial - 1,
                        });
                    }
                    *last_serial = value.serial;
                }
                self.decided.push(*value);
                self.first_decider.push(node.0);
                self.chosen.prune(slot);
                continue;
            };
            self.compared += 1;
            if agreed != value {
                let other = self.first_decider[slot as usize - 1];
                let text = Text::new("breach-paxos-agreement").with("slot", slot);
                let text = text.with("node", node).with("other", NodeId(other));
                violation =
                    violation.or(Some(Violation::new("paxos_agreement", &[index, other as usize], text)));
            }
        }
        violation
    }

    /// Reports a violation of `primary_order` if a command was decided without all earlier commands from the
    /// same ballot.
    ///
    /// This is local primary order (Junqueira, Reed and Serafini, 2011). Paxos only guarantees it with at
    /// most one proposal in flight.
    pub fn check_primary_order(&mut self, node: NodeId) -> Option<Violation> {
        let OrderGap { ballot, slot, missing } = self.order_gap.take()?;
        let text = Text::new("breach-paxos-order").with("slot", slot).with("count", missing);
        Some(Violation::new("primary_order", &[node.index()], text.with("ballot", ballot_name(ballot))))
    }

    /// Estimates the heap bytes that a clone allocates.
    pub fn heap_bytes(&self) -> usize {
        let value_size = size_of::<Value>();
        // Each decided value also has a node number, and each slot has a proposal, a chosen value and bookkeeping.
        (value_size + 4) * self.decided.len() + (2 * value_size + 56) * self.chosen.slots.len()
    }
}
