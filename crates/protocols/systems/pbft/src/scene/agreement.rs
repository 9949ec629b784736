//! Chooses the sequence number to draw, and collects the requests that compete for it.

use netsplit_sim::small;

use super::Observer;
use crate::message::{Command, Proposal};
use crate::replica::Replica;
use crate::transcript::KEPT_SEQUENCES;
use crate::view::request_name;

/// The colors of requests. View changes have the one that is missing.
const HUES: [u32; 5] = [1, 2, 3, 5, 6];

/// A request that has been proposed for the sequence number, or waits to be.
pub(crate) struct Candidate {
    pub command: Option<Command>,
    pub digest: u64,
    pub name: String,
    pub hue: u32,
}

/// The agreement on one sequence number.
pub(crate) struct Agreement {
    pub sequence: u64,
    pub candidates: Vec<Candidate>,
    /// Whether correct replicas have executed different requests.
    pub has_diverged: bool,
}

pub(crate) fn executed_at(replica: &Replica, sequence: u64) -> Option<Proposal> {
    replica.transcript.rounds.get(&sequence)?.executed
}

fn has_diverged(observer: &Observer<'_>, sequence: u64) -> bool {
    let mut executed = observer.correct().filter_map(|replica| executed_at(replica, sequence));
    executed.next().is_some_and(|first| executed.any(|other| other.command != first.command))
}

fn proposed_at(observer: &Observer<'_>, sequence: u64) -> Vec<Option<Command>> {
    let rounds = observer.replicas.iter().filter_map(|(_, replica)| replica.transcript.rounds.get(&sequence));
    rounds.flat_map(|round| &round.proposals).map(|proposal| proposal.command).collect()
}

/// Returns a recent sequence number at which replicas diverge, or else the next to be executed if a request is under
/// way, or else the last that was executed. Its requests come with it.
fn choose(observer: &Observer<'_>) -> (u64, Vec<Option<Command>>) {
    let executed = observer.highest(|replica| replica.executed);
    let newest =
        observer.highest(|replica| replica.transcript.rounds.keys().next_back().copied().unwrap_or(0));
    let oldest = newest.saturating_sub(KEPT_SEQUENCES as u64) + 1;
    let diverged = (oldest..=executed).find(|sequence| has_diverged(observer, *sequence));
    let sequence = diverged.unwrap_or(oldest.max(executed + 1));
    let mut commands = proposed_at(observer, sequence);
    if commands.is_empty() {
        let mut up_to_date = observer.correct().filter(|replica| replica.executed == executed);
        commands.extend(up_to_date.find_map(|replica| replica.waiting.first()).map(|it| Some(it.command)));
    }
    if commands.is_empty() && executed > 0 {
        (executed, proposed_at(observer, executed))
    } else {
        (sequence, commands)
    }
}

/// Returns the color of a request's client, or the next one that no rival has.
fn hue(observer: &Observer<'_>, command: Option<Command>, rivals: &[Candidate]) -> u32 {
    let Some(command) = command else { return 0 };
    let client = (command.client.0 - observer.replicas[0].1.quorums.replicas) as usize;
    let mut hues = (client..client + HUES.len()).map(|index| HUES[index % HUES.len()]);
    hues.find(|hue| rivals.iter().all(|rival| rival.hue != *hue)).unwrap_or(0)
}

impl Agreement {
    pub(crate) fn of(observer: &Observer<'_>) -> Self {
        let (sequence, mut commands) = choose(observer);
        small::sort_by_key(&mut commands, |command| command.map_or(u64::MAX, |it| it.client.0.into()));
        let mut candidates: Vec<Candidate> = Vec::new();
        for command in commands {
            if candidates.iter().any(|other| other.command == command) {
                continue;
            }
            let (mut name, hue) = (request_name(command), hue(observer, command, &candidates));
            if candidates.iter().any(|other| other.name == name) {
                name = format!("{name} #{}", candidates.len() + 1);
            }
            candidates.push(Candidate { command, digest: command.map_or(0, |it| it.digest()), name, hue });
        }
        Self { sequence, candidates, has_diverged: has_diverged(observer, sequence) }
    }

    pub(crate) fn candidate(&self, digest: u64) -> Option<&Candidate> {
        self.candidates.iter().find(|candidate| candidate.digest == digest)
    }

    pub(crate) fn name(&self, proposal: &Proposal) -> String {
        self.candidate(proposal.vote().digest)
            .map_or_else(|| request_name(proposal.command), |it| it.name.clone())
    }
}
