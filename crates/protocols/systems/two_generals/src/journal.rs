//! An observer's record of each general's actions, and the outcomes of the rounds. The generals themselves never read it.

use netsplit_parts::declare::total;
use netsplit_parts::measures;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use crate::general::{General, Messenger, Phase};

#[derive(Clone, Copy)]
pub(crate) enum Entry {
    Sent(Messenger),
    Arrived(Messenger),
    /// The first arrival of this step.
    Learned(u32),
    Decided {
        round: u64,
        attacks: bool,
    },
}

#[derive(Clone, Default)]
pub(crate) struct Journal {
    /// The latest round that he has taken part in, and the true time at which it began.
    pub round: u64,
    pub round_start: Nanos,
    /// The entries of this round and the previous one, with their true times.
    pub entries: Vec<(Nanos, Entry)>,
    /// Whether he attacked, for each round in which he reached the deadline.
    decisions: Map<u64, bool>,
}

impl Journal {
    pub(crate) fn begin_round(&mut self, now: DisplayOnly<Nanos>, round: u64) {
        self.entries.retain(|(at, _)| *at >= self.round_start);
        self.round = round;
        self.round_start = *now;
    }

    pub(crate) fn push(&mut self, now: DisplayOnly<Nanos>, entry: Entry) {
        self.entries.push((*now, entry));
    }

    pub(crate) fn decide(&mut self, now: DisplayOnly<Nanos>, round: u64, attacks: bool) {
        self.push(now, Entry::Decided { round, attacks });
        self.decisions.get_or_insert_with(round, || attacks);
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.entries.len() * size_of::<(Nanos, Entry)>() + self.decisions.len() * size_of::<(u64, bool)>()
    }
}

/// Returns whether a general attacked in a round, or `None` if he still might.
pub(crate) fn has_attacked(general: &General, is_up: bool, round: u64) -> Option<bool> {
    let has_missed =
        !is_up || general.round > round || general.round == round && general.phase != Phase::Waiting;
    general.journal.decisions.get(&round).copied().or(has_missed.then_some(false))
}

measures! {
    /// The number of rounds with each outcome.
    pub(crate) struct Metrics {
        joint_attacks: total().in_chart("rounds"),
        lone_attacks: total().in_chart("rounds"),
        no_attacks: total().in_chart("rounds"),
    }
}

impl Metrics {
    pub(crate) fn of(generals: &[General], up: &[bool]) -> Self {
        let [first, second] = [0, 1].map(|node| &generals[node].journal.decisions);
        let mut by_attackers = [0.0; 3];
        for round in first.keys().chain(second.keys().filter(|round| !first.contains_key(round))) {
            if let [Some(a), Some(b)] = [0, 1].map(|node| has_attacked(&generals[node], up[node], *round)) {
                by_attackers[usize::from(a) + usize::from(b)] += 1.0;
            }
        }
        let [no_attacks, lone_attacks, joint_attacks] = by_attackers;
        Self { joint_attacks, lone_attacks, no_attacks }
    }
}
