//! The lanes of the message board: each one's name, and how far it has come with the sequence number.

use netsplit_sim::scene::space_time::Lane;
use netsplit_sim::scene::{Header, Note, Tone};
use netsplit_sim::text;

use super::agreement::{Agreement, executed_at};
use super::{Observer, state};
use crate::message::Proposal;
use crate::replica::Replica;

/// Returns the lane that all clients share.
pub(crate) fn clients(observer: &Observer<'_>, agreement: &Agreement) -> Lane {
    let mut accepted = agreement.candidates.iter().filter_map(|candidate| {
        let client = candidate.command?.client;
        let has_result = observer.nodes[client.index()].transcript().results.contains(&candidate.digest);
        has_result.then(|| (observer.context.name(client.0), &candidate.name))
    });
    let note = match (accepted.next(), accepted.next()) {
        (Some((_, first)), Some((_, second))) => {
            let tone = if agreement.has_diverged { Tone::Bad } else { Tone::Good };
            Note::new(text!("scene-pbft-accept-both", first = first, second = second), tone)
        }
        (Some((client, request)), _) => {
            Note::new(text!("scene-pbft-accepts", client = client, request = request), Tone::Good)
        }
        _ if agreement.candidates.is_empty() => Note::default(),
        _ => Note::new(text!("scene-pbft-no-result"), Tone::Waiting),
    };
    Lane::new(Header::new(text!("scene-pbft-clients")).id("clients")).note(note)
}

pub(crate) fn replica(observer: &Observer<'_>, agreement: &Agreement, node: u32, replica: &Replica) -> Lane {
    let role = match (node != replica.me.0, replica.is_primary()) {
        (true, _) => Note::new(text!("scene-pbft-twin"), Tone::Bad),
        (_, true) => text!("scene-pbft-primary").into(),
        _ => text!("scene-pbft-backup").into(),
    };
    let id = format!("{}-outcome", observer.context.name(node));
    let lane = Lane::new(Header::node(node).id(id).note(role));
    let sequence = agreement.sequence;
    let proposal = replica.transcript.rounds.get(&sequence).and_then(|round| round.proposals.last());
    match proposal.and_then(|proposal| Some((proposal.view, agreement.candidate(proposal.vote().digest)?))) {
        _ if !observer.context.is_up(node) => lane.note(Note::new(text!("scene-pbft-silent"), Tone::Bad)),
        Some((view, candidate)) if observer.is_byzantine(node) => {
            let note = if replica.quorums.primary(view) == replica.me {
                text!("scene-pbft-proposes", request = candidate.name, sequence = sequence)
            } else {
                text!("scene-pbft-votes", request = candidate.name)
            };
            lane.note(note).hue(candidate.hue)
        }
        _ => lane.note(outcome(agreement, replica)),
    }
}

fn outcome(agreement: &Agreement, replica: &Replica) -> Note {
    let sequence = agreement.sequence;
    if let Some(executed) = executed_at(replica, sequence) {
        let tone = if agreement.has_diverged { Tone::Bad } else { Tone::Good };
        Note::new(
            text!("scene-pbft-executes", request = agreement.name(&executed), sequence = sequence),
            tone,
        )
    } else if replica.log.is_changing_view
        && let Some(prepared) = replica.log.slots.get(&sequence).and_then(|slot| slot.prepared)
    {
        let text =
            text!("scene-pbft-asks-with-proof", request = agreement.name(&prepared), view = replica.log.view);
        Note::new(text, Tone::Waiting)
    } else if replica.log.is_changing_view || replica.lacks_state() {
        state(replica)
    } else if replica.executed >= sequence {
        Note::new(text!("scene-pbft-has-checkpoint"), Tone::Good)
    } else if let Some(proposal) = replica.log.accepted(sequence) {
        missing_votes(agreement, replica, &proposal)
    } else if agreement.candidates.is_empty() {
        Note::default()
    } else {
        text!("scene-pbft-no-proposal").into()
    }
}

fn missing_votes(agreement: &Agreement, replica: &Replica, proposal: &Proposal) -> Note {
    let slot = replica.log.slots.get(&proposal.sequence).copied().unwrap_or_default();
    let (request, tally, needed) = (agreement.name(proposal), replica.tally(proposal), replica.quorum());
    if slot.committed.is_some() {
        return Note::new(text!("scene-pbft-gap", sequence = replica.executed + 1), Tone::Waiting);
    }
    if slot.prepared == slot.accepted {
        let count = tally.commits.count();
        return Note::new(
            text!("scene-pbft-commits", request = request, count = count, needed = needed),
            Tone::Waiting,
        );
    }
    // The tally includes the primary, which sends no prepare.
    let (count, needed) = (tally.prepares.count().saturating_sub(1), needed - 1);
    let vote = proposal.vote();
    let is_outvoted = replica.tallies.iter().any(|(other, tally)| {
        (other.sequence, other.view) == (vote.sequence, vote.view)
            && other.digest != vote.digest
            && tally.prepares.count() > replica.quorums.replicas - replica.quorum()
    });
    if is_outvoted {
        Note::new(
            text!("scene-pbft-outvoted", request = request, count = count, needed = needed),
            Tone::Warning,
        )
    } else {
        Note::new(
            text!("scene-pbft-prepares", request = request, count = count, needed = needed),
            Tone::Waiting,
        )
    }
}
