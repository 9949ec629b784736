//! The guarantees, and Zave's invariant: every member has a live successor, and at least r + 1 members are principal.
//!
//! A member is *principal* if no successor list skips it.
//!
//! Her proof shows that the protocol's own steps keep the invariant, and assumes that crashes do. So the watch blames
//! the protocol if a step violates it, and excuses everything that follows a crash which does.

use netsplit_parts::record::Invariant;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::view::Text;
use netsplit_sim::watch::{self, Violation};

use crate::identifiers::{Id, name};
use crate::message::RequestId;
use crate::peer::Peer;
use crate::survey::Survey;

const ONE_RING: &str = "one_ring";
const PRINCIPALS: &str = "sufficient_principals";
const STABILIZES: &str = "stabilizes";
const CORRECT_LOOKUPS: &str = "correct_lookups";

/// Together, these make a timeout a perfect failure detector.
const ASSUMPTIONS: &[Condition] = &[
    Condition::DelaysBounded,
    Condition::NoMessageLost,
    Condition::OnlyCrashes,
    Condition::EnoughSuccessors,
];

/// A correction moves by one node per round, so the rounds allowed grow with the ring and with the lists.
const ROUNDS_PER_NODE: usize = 3;

pub(crate) const INVARIANTS: &[Invariant] = &[
    Invariant::equivalent_to(ONE_RING, ONE_RING),
    Invariant::implied_by(ONE_RING, PRINCIPALS),
    Invariant::equivalent_to(STABILIZES, STABILIZES),
    Invariant::equivalent_to(CORRECT_LOOKUPS, CORRECT_LOOKUPS),
];

pub(crate) fn promises(_: &Settings) -> Vec<Promise> {
    vec![
        Promise::new(ONE_RING, Aspect::Consistency, ASSUMPTIONS),
        Promise::new(STABILIZES, Aspect::Consistency, ASSUMPTIONS),
        Promise::not_promised(CORRECT_LOOKUPS, Aspect::Consistency),
    ]
}

/// A node's state after its previous event.
#[derive(Clone, Default)]
struct NodeState {
    is_member: bool,
    successors: Vec<Id>,
    rounds: u64,
    rebuilds: u32,
    lookups: u64,
    query: Option<RequestId>,
    /// Whether a member has failed during that query. The proof counts the step as done when the answer is sent, so
    /// an answer that is outdated on arrival is the failure's doing.
    query_overlaps_failure: bool,
    has_stabilized: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Watch {
    nodes: Vec<NodeState>,
    up: Vec<bool>,
    is_invariant_violated: bool,
    is_assumption_broken: bool,
    has_defect: bool,
    /// How often every member has stabilized since the latest join or failure, or since all pointers were correct.
    quiet_rounds: usize,
    is_overdue: bool,
}

fn violation(invariant: &'static str, peers: &[Peer], ids: &[Id], text: Text) -> Violation {
    Violation::on_nodes(invariant, ids.iter().map(|id| peers[0].directory.address(*id)).collect(), text)
}

impl Watch {
    fn assign_blame(&self, violation: Violation) -> Violation {
        if self.is_assumption_broken { violation.excused() } else { violation }
    }

    /// Notices joins and failures, and returns whether a member has failed.
    fn update_members(&mut self, peers: &[Peer], up: &[bool]) -> bool {
        self.up = up.to_vec();
        self.quiet_rounds = 0;
        let mut has_failure = false;
        for ((state, peer), is_up) in self.nodes.iter_mut().zip(peers).zip(up) {
            let is_member = *is_up && peer.is_member();
            has_failure |= state.is_member && !is_member;
            state.is_member = is_member;
        }
        for state in &mut self.nodes {
            state.query_overlaps_failure |= has_failure && state.query.is_some();
        }
        has_failure
    }

    /// `is_external` says that the latest change was not the protocol's own.
    fn check_ring(
        &mut self,
        peers: &[Peer],
        up: &[bool],
        node: usize,
        is_external: bool,
    ) -> Option<Violation> {
        let survey = Survey::new(peers, up);
        let principals = survey.principals();
        let needed = peers[0].config.min_principals();
        let is_violated = principals < needed || survey.ids.is_empty() || survey.stranded().next().is_some();
        let is_new = is_violated && !self.is_invariant_violated;
        self.is_invariant_violated = is_violated;
        if is_new && is_external {
            self.is_assumption_broken = true;
        }

        let defect = survey.defect();
        let had_defect = std::mem::replace(&mut self.has_defect, defect.is_some());
        if !had_defect && let Some(defect) = defect {
            let (text, ids) = defect.describe();
            return Some(violation(ONE_RING, peers, &ids, text));
        }
        (is_new && !is_external && principals < needed).then(|| {
            let text = Text::new("breach-chord-principals").with("count", principals).with("needed", needed);
            Violation::new(PRINCIPALS, &[node], text)
        })
    }

    fn check_progress(&mut self, peers: &[Peer], up: &[bool], node: usize) -> Option<Violation> {
        let state = &mut self.nodes[node];
        let previous_rounds = std::mem::replace(&mut state.rounds, peers[node].rounds);
        if state.rounds <= previous_rounds {
            return None;
        }
        state.has_stabilized = true;
        let members = || self.nodes.iter().filter(|state| state.is_member);
        if !members().all(|state| state.has_stabilized) {
            return None;
        }
        // Waiting for corrections to travel is pointless if there is no ring to carry them.
        let distance = if self.has_defect { 0 } else { members().count() };
        let allowed = ROUNDS_PER_NODE * (distance + peers[0].config.successors as usize);
        self.nodes.iter_mut().for_each(|state| state.has_stabilized = false);
        let outdated = Survey::new(peers, up).outdated().next();
        self.quiet_rounds = if outdated.is_some() { self.quiet_rounds + 1 } else { 0 };
        let was_overdue = std::mem::replace(&mut self.is_overdue, self.quiet_rounds >= allowed);
        if was_overdue || !self.is_overdue {
            return None;
        }
        let id = outdated?;
        let text = Text::new("breach-chord-outdated").with("node", name(id)).with("rounds", allowed as u64);
        Some(violation(STABILIZES, peers, &[id], text))
    }

    fn check_lookup(&mut self, peers: &[Peer], up: &[bool], node: usize) -> Option<Violation> {
        let totals = &peers[node].totals;
        let previously_found = std::mem::replace(&mut self.nodes[node].lookups, totals.found);
        if totals.found <= previously_found {
            return None;
        }
        let (key, answer) = totals.latest;
        let owner = Survey::new(peers, up).missed_owner(key, answer)?;
        let text = Text::new("breach-chord-lookup").with("key", key.to_string());
        let text = text.with("answer", name(answer)).with("owner", name(owner));
        Some(violation(CORRECT_LOOKUPS, peers, &[answer, owner], text))
    }
}

impl watch::Watch<Peer> for Watch {
    fn after(&mut self, peers: &[Peer], node: NodeId, up: &[bool]) -> Option<Violation> {
        let (node, peer) = (node.index(), &peers[node.index()]);
        // The initial nodes start one after another, and form a ring only once all have started. A node that is
        // added at time 0 starts before them.
        if peer.is_booting {
            return None;
        }
        let mut is_external = self.nodes.is_empty();
        if is_external {
            let initial =
                |peer: &Peer| NodeState { successors: peer.table.successors.clone(), ..NodeState::default() };
            self.nodes = peers.iter().map(initial).collect();
        }
        is_external |= peer.rebuilds > self.nodes[node].rebuilds;
        self.nodes[node].rebuilds = peer.rebuilds;
        if is_external || self.up != up || self.nodes[node].is_member != peer.is_member() {
            is_external |= self.update_members(peers, up);
        }

        let state = &mut self.nodes[node];
        let has_changed = is_external || state.successors != peer.table.successors;
        state.successors.clone_from(&peer.table.successors);
        if state.query != peer.pending_query() {
            state.query = peer.pending_query();
            is_external |= state.query_overlaps_failure;
            state.query_overlaps_failure = false;
        }
        let found = if has_changed { self.check_ring(peers, up, node, is_external) } else { None };
        let found = found.or_else(|| self.check_progress(peers, up, node));
        found.map(|found| self.assign_blame(found)).or(self.check_lookup(peers, up, node))
    }

    fn after_crash(&mut self, peers: &[Peer], node: NodeId, up: &[bool]) -> Option<Violation> {
        // No members are on record if the crash is the first event since the nodes started.
        if !self.nodes.is_empty() && !self.update_members(peers, up) {
            return None;
        }
        self.check_ring(peers, up, node.index(), true).map(|found| self.assign_blame(found))
    }

    fn heap_bytes(&self) -> usize {
        self.nodes.iter().map(|state| size_of::<NodeState>() + size_of_val(&state.successors[..])).sum()
    }
}
