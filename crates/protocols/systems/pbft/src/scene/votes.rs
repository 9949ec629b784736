//! The board of votes: one row per request that competes for a sequence number, and one column per replica.
//!
//! The replicas that voted for two requests are in the middle, so the rows overlap like the sets in a Venn diagram.

use netsplit_sim::scene::{Chip, Column, Fill, Header, Note, Row, Table, Tone};
use netsplit_sim::{small, text};

use super::Observer;
use super::agreement::{Agreement, Candidate, executed_at};
use crate::quorums::Signers;
use crate::replica::Replica;

/// The replicas that proposed or accepted a request. Votes from different views do not add up, so it covers one view.
struct Support<'a> {
    candidate: &'a Candidate,
    view: u64,
    voters: Signers,
}

impl<'a> Support<'a> {
    /// Returns the votes of the view in which the request got the most, or `None` if it has not been proposed.
    fn of(observer: &Observer<'_>, sequence: u64, candidate: &'a Candidate) -> Option<Self> {
        let mut by_view = small::Map::new();
        for (_, replica) in &observer.replicas {
            let Some(round) = replica.transcript.rounds.get(&sequence) else { continue };
            for proposal in round.proposals.iter().filter(|proposal| proposal.command == candidate.command) {
                by_view.get_or_insert_with(proposal.view, Signers::default).add(replica.me);
            }
        }
        let (&view, &voters) = by_view.iter().max_by_key(|(_, voters)| voters.count())?;
        Some(Self { candidate, view, voters })
    }

    fn row(&self, replicas: &[&Replica], names_view: bool) -> Row {
        let Candidate { name, hue, .. } = self.candidate;
        let label = if names_view {
            text!("scene-pbft-for-in-view", request = name, view = self.view)
        } else {
            text!("scene-pbft-for", request = name)
        };
        let vote = |replica: &&Replica| {
            if self.voters.contains(replica.me) {
                vec![Chip::new(name).id("votes").hue(*hue)]
            } else {
                Vec::new()
            }
        };
        let count = self.voters.count();
        let (id, remark, tone) = if count >= replicas[0].quorum() {
            ("quorum", "scene-side-quorum", Tone::Normal)
        } else {
            ("no-quorum", "scene-side-no-quorum", Tone::Waiting)
        };
        Row::new(Header::new(label).id(id), replicas.iter().map(vote).collect())
            .note(Note::new(text!(remark, count = count, all = replicas.len()), tone))
    }
}

pub(crate) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-pbft-legend-vote")).hue(1),
        Chip::new(text!("scene-pbft-legend-executed")).hue(1).fill(Fill::Tinted),
    ]
}

pub(crate) fn board(observer: &Observer<'_>) -> Table {
    let agreement = Agreement::of(observer);
    let supports: Vec<_> =
        agreement.candidates.iter().filter_map(|it| Support::of(observer, agreement.sequence, it)).collect();
    let votes_of = |replica: &Replica| -> Vec<usize> {
        (0..supports.len()).filter(|index| supports[*index].voters.contains(replica.me)).collect()
    };
    let originals = observer.replicas.iter().filter(|(node, replica)| *node == replica.me.0);
    let mut replicas: Vec<&Replica> = originals.map(|(_, replica)| *replica).collect();
    let is_contested = supports.len() > 1;
    if is_contested {
        small::sort_by_key(&mut replicas, |replica| {
            let votes = votes_of(replica);
            votes.first().zip(votes.last()).map_or(u64::MAX, |(first, last)| (first + last) as u64)
        });
    }
    // A correct replica may vote for another request in a later view.
    let spans_views = supports.iter().any(|support| support.view != supports[0].view);
    let column = |replica: &&Replica| {
        let mut header = Header::node(replica.me.0);
        if observer.is_byzantine(replica.me.0) {
            header.note = Note::new(text!("scene-pbft-liar"), Tone::Bad);
        }
        match votes_of(replica).len() {
            0 | 1 => Column::new(header),
            count => {
                let label = if supports.len() == 2 {
                    text!("scene-pbft-both")
                } else {
                    text!("scene-pbft-vote-count", count = count)
                };
                Column::new(header.id("overlap"))
                    .group(Note::new(label, if spans_views { Tone::Normal } else { Tone::Bad }))
            }
        }
    };
    let mut table = Table::new(text!("scene-pbft-votes-title"), replicas.iter().map(column).collect())
        .subtitle(observer.subtitle(agreement.sequence));
    table.rows = supports.iter().map(|support| support.row(&replicas, spans_views)).collect();
    if supports.is_empty() {
        table
            .rows
            .push(Row::new(Header::new(text!("scene-pbft-no-votes")), vec![Vec::new(); replicas.len()]));
    }
    table.rows.push(executions(observer, &agreement, &replicas));
    table
}

/// Returns the row with the request that each correct replica has executed.
fn executions(observer: &Observer<'_>, agreement: &Agreement, replicas: &[&Replica]) -> Row {
    let chip = |replica: &Replica| {
        if observer.is_byzantine(replica.me.0) {
            return None;
        }
        let executed = executed_at(replica, agreement.sequence)?;
        let candidate = agreement.candidate(executed.vote().digest)?;
        Some(Chip::new(&candidate.name).id("executed").hue(candidate.hue).fill(Fill::Tinted))
    };
    let cells = replicas.iter().map(|replica| Vec::from_iter(chip(replica))).collect();
    let row = Row::new(Header::new(text!("scene-pbft-legend-executed")), cells);
    if agreement.has_diverged { row.note(Note::new(text!("scene-pbft-conflict"), Tone::Bad)) } else { row }
}
