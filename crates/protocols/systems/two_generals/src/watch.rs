//! Checks that no general attacks alone, and that he believes only what the other one has said in the same round.

use netsplit_sim::small::Map;
use netsplit_sim::view::Text;
use netsplit_sim::watch::Violation;
use netsplit_sim::{NodeId, watch};

use crate::general::{General, Phase};
use crate::journal::has_attacked;
use crate::{COORDINATED_ATTACK, SOUND_KNOWLEDGE};

#[derive(Clone, Default)]
struct Round {
    /// The latest step that each general has sent.
    sent: [Option<u32>; 2],
    has_attack: bool,
    has_false_belief: bool,
}

#[derive(Clone, Default)]
pub(crate) struct Watch {
    rounds: Map<u64, Round>,
    /// The rounds in which one general has attacked, and the other one still might.
    open_attacks: Vec<(u64, NodeId)>,
}

impl Watch {
    fn find_lone_attack(&mut self, generals: &[General], up: &[bool]) -> Option<Violation> {
        let is_joined = |&(round, attacker): &(u64, NodeId)| {
            let peer = generals[attacker.index()].peer().index();
            has_attacked(&generals[peer], up[peer], round)
        };
        self.open_attacks.retain(|attack| is_joined(attack) != Some(true));
        let index = self.open_attacks.iter().position(|attack| is_joined(attack).is_some())?;
        let (round, node) = self.open_attacks.remove(index);
        let peer = &generals[generals[node.index()].peer().index()];
        let has_stayed = (peer.round, peer.phase) == (round, Phase::Staying);
        let text = match peer.awaited_step() {
            Some(step) if has_stayed => {
                Text::new("two-generals-breach-unheard").with("peer", peer.me).with("step", step)
            }
            _ => Text::new("two-generals-breach-alone"),
        };
        let text = text.with("node", node).with("round", round);
        Some(Violation::new(COORDINATED_ATTACK, &[node.index()], text))
    }
}

impl watch::Watch<General> for Watch {
    fn after(&mut self, generals: &[General], node: NodeId, up: &[bool]) -> Option<Violation> {
        let general = &generals[node.index()];
        let round = self.rounds.get_or_insert_with(general.round, Round::default);
        round.sent[node.index()] = round.sent[node.index()].max(general.sent);
        if general.phase == Phase::Attacking && !round.has_attack {
            round.has_attack = true;
            self.open_attacks.push((general.round, node));
        }
        if general.received > round.sent[general.peer().index()] && !round.has_false_belief {
            round.has_false_belief = true;
            let text =
                Text::new("two-generals-breach-knowledge").with("node", node).with("peer", general.peer());
            return Some(Violation::new(SOUND_KNOWLEDGE, &[node.index()], text.with("round", general.round)));
        }
        self.find_lone_attack(generals, up)
    }

    fn heap_bytes(&self) -> usize {
        self.rounds.len() * size_of::<(u64, Round)>()
    }
}
