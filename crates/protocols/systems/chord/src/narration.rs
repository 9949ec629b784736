//! Says how far stabilization has repaired the ring, and what keeps it from finishing.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::identifiers::{Id, clockwise};
use crate::peer::Peer;
use crate::survey::{Defect, Survey};

/// The number of nodes that are tried as the center of the largest connected group. Trying all takes quadratic time.
const CENTER_CANDIDATES: usize = 5;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Increase("failed_lookups"),
    Cost::Increase("lookup_timeouts"),
    Cost::Peak("outdated_nodes"),
]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "chord-drops" => Reason::decision(Decision::Detect).adjustable("timeout"),
        "chord-adopts" | "chord-replaces-predecessor" | "chord-rebuilds" => {
            Reason::decision(Decision::Repair)
        }
        "chord-joins" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let peers = context.nodes::<Peer>();
    let Some(first) = peers.first() else { return };
    let is_connected = connected_group(context, peers.len() as u32);
    let ring = Ring { context, peers, survey: Survey::new(peers, &is_connected), is_connected };
    let defect = ring.survey.defect();
    let problems =
        [defect.map(|defect| ring.defect_wait(defect)), ring.successor_wait(), ring.cut_off_wait()];
    let (progress, id) = match defect {
        Some(Defect::NoMembers) => (Progress::Stalled, "why-chord-status-empty"),
        Some(_) => (Progress::Impaired, "why-chord-status-broken"),
        None if problems.iter().any(Option::is_some) => (Progress::Impaired, "why-chord-status-gaps"),
        None => (Progress::Running, "why-chord-status-intact"),
    };
    reasons.extend(problems.into_iter().flatten().chain(ring.tolerated_wait()));
    reasons.push(Reason::progress(progress, Text::new(id)));
    let rule = Reason::standing_rule(Text::new("why-chord-rule")).vary("stabilize").vary("successors");
    reasons.push(rule.with("interval", Arg::Time(first.config.stabilize)));
    reasons.push(Reason::risk(Aspect::Consistency, Text::new("why-chord-risk")).setting("successors"));
}

/// Returns, for each node, whether it is running and in the largest group that the network connects.
fn connected_group(context: &NarrationContext<'_>, count: u32) -> Vec<bool> {
    if context.now() == 0 {
        // The nodes are still starting.
        return (0..count).map(|node| context.is_present(node)).collect();
    }
    let running = Vec::from_iter((0..count).filter(|node| context.is_running(*node)));
    let candidates = running.iter().step_by(running.len().div_ceil(CENTER_CANDIDATES).max(1));
    let center = candidates
        .max_by_key(|center| running.iter().filter(|node| context.are_connected(**center, **node)).count());
    (0..count).map(|node| center.is_some_and(|center| context.are_connected(*center, node))).collect()
}

struct Ring<'a> {
    context: &'a NarrationContext<'a>,
    peers: &'a [Peer],
    /// The members of the largest connected group. To them, a paused or cut-off node is as good as dead.
    survey: Survey<'a>,
    is_connected: Vec<bool>,
}

impl Ring<'_> {
    fn node(&self, id: Id) -> u32 {
        self.peers[0].directory.address(id).0
    }

    fn nodes_where(&self, is_included: impl Fn(u32) -> bool) -> Vec<u32> {
        (0..self.peers.len() as u32)
            .filter(|node| self.context.is_present(*node) && is_included(*node))
            .collect()
    }

    fn defect_wait(&self, defect: Defect) -> Reason {
        match defect {
            Defect::NoMembers => Reason::blocking(Text::new("why-chord-no-members")),
            Defect::Broken(id) | Defect::Stranded(id) => {
                let node = self.node(id);
                let list = self.peers[node as usize].table.successors.iter().map(|id| self.node(*id));
                let wait = Reason::degrading(Text::new("why-chord-stranded")).by([node]).awaiting(list);
                wait.adjustable("successors")
            }
            Defect::Split(..) => {
                let wait = Reason::degrading(Text::new("why-chord-split"));
                wait.with("rings", self.survey.rings.len() as u64)
            }
            Defect::Disordered { node, skipped } => {
                let wait = Reason::degrading(Text::new("why-chord-disordered"));
                wait.by([self.node(node)]).awaiting([self.node(skipped)])
            }
        }
    }

    /// Reports a member whose first successor is gone, or that cannot reach the next member.
    fn successor_wait(&self) -> Option<Reason> {
        self.survey.tables.iter().find_map(|table| {
            let (node, successor) = (self.node(table.id), *table.successors.first()?);
            if self.survey.is_member(successor) {
                let next = self.node(clockwise(&self.survey.ids, table.id + 1).next()?);
                let is_cut = self.context.now() > 0 && !self.context.are_connected(node, next);
                let wait = || Reason::degrading(Text::new("why-chord-cut-link")).by([node]).awaiting([next]);
                return is_cut.then(wait);
            }
            let peer = &self.peers[node as usize];
            let wait = match peer.successor_asked_at() {
                Some(sent) => Reason::degrading(Text::new("why-chord-asking"))
                    .timer(node, self.context.since(node, sent), peer.config.timeout)
                    .adjustable("timeout"),
                None => Reason::degrading(Text::new("why-chord-unnoticed")).by([node]).setting("stabilize"),
            };
            // A member without any live successor is reported as a defect.
            self.survey.best_successor(table).map(|_| wait.awaiting([self.node(successor)]))
        })
    }

    fn cut_off_wait(&self) -> Option<Reason> {
        let nodes =
            self.nodes_where(|node| self.context.is_running(node) && !self.is_connected[node as usize]);
        (!nodes.is_empty()).then(|| Reason::degrading(Text::new("why-chord-cut-off")).by(nodes))
    }

    /// Reports the work that is left to do in a ring, or that it does without some nodes.
    fn tolerated_wait(&self) -> Option<Reason> {
        let joining = self
            .nodes_where(|node| self.is_connected[node as usize] && !self.peers[node as usize].is_member());
        if !joining.is_empty() {
            return Some(Reason::tolerated(Text::new("why-chord-joining")).by(joining));
        }
        let outdated = Vec::from_iter(self.survey.outdated().map(|id| self.node(id)));
        if !outdated.is_empty() {
            let wait = Reason::tolerated(Text::new("why-chord-outdated")).by(outdated);
            return Some(wait.setting("stabilize"));
        }
        let missing = self.nodes_where(|node| !self.is_connected[node as usize]);
        (!missing.is_empty()).then(|| Reason::tolerated(Text::new("why-chord-closed")).awaiting(missing))
    }
}
