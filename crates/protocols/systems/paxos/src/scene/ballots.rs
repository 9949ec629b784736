//! The board of the latest ballots for one decree, and how far each one got.

use netsplit_sim::scene::{Chip, Column, Fill, Header, Note, Row, SceneContext, Table, Tone};
use netsplit_sim::{small, text};

use super::hue;
use crate::Backoff;
use crate::server::{Attempt, Server};
use netsplit_parts::paxos::{Ballot, ballot_name};

const MAX_ROWS: usize = 6;

pub(super) fn board(servers: &[(usize, &Server)], decree: u64, context: &SceneContext<'_>) -> Table {
    let mut attempts: Vec<(u32, Attempt, Option<Ballot>)> = Vec::new();
    for (node, server) in servers {
        let rejected = server.rejected.iter().flatten();
        attempts.extend(rejected.map(|(attempt, rival)| (*node as u32, *attempt, Some(*rival))));
        attempts.extend(server.attempt.map(|attempt| (*node as u32, attempt, None)));
    }
    attempts.retain(|(_, attempt, _)| attempt.decree == decree);
    small::sort_by_key(&mut attempts, |(_, attempt, _)| attempt.ballot);

    let columns = [text!("scene-paxos-phase-1"), text!("scene-paxos-phase-2")]
        .map(|label| Column::new(Header::new(label)));
    let mut table = Table::new(text!("scene-paxos-ballots"), columns.into());
    if servers.iter().any(|(_, server)| matches!(server.config.backoff, Backoff::Nothing)) {
        table.subtitle = text!("scene-paxos-no-backoff");
    }
    let latest = &attempts[attempts.len().saturating_sub(MAX_ROWS)..];
    table.rows.extend(latest.iter().map(|(node, attempt, rival)| row(context.name(*node), attempt, *rival)));
    table
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-paxos-legend-majority")).hue(1).fill(Fill::Tinted),
        Chip::new(text!("scene-paxos-legend-waiting")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-paxos-legend-rejected")).fill(Fill::Tinted).tone(Tone::Bad),
    ]
}

/// Shows an attempt's phases. `rival` is the higher ballot for which it was rejected, if any.
fn row(proposer: &str, attempt: &Attempt, rival: Option<Ballot>) -> Row {
    let hue = hue(attempt.ballot);
    let last_phase = match rival {
        Some(_) => {
            Chip::new(text!("scene-paxos-was-rejected")).id("rejected").fill(Fill::Tinted).tone(Tone::Bad)
        }
        None => Chip::new(text!("scene-paxos-waiting")).hue(hue).fill(Fill::Pending),
    };
    let cells = if attempt.is_phase_two {
        vec![vec![Chip::new(text!("scene-paxos-got-majority")).hue(hue).fill(Fill::Tinted)], vec![last_phase]]
    } else {
        vec![vec![last_phase], Vec::new()]
    };
    let name = text!("scene-paxos-ballot-of", node = proposer, ballot = ballot_name(attempt.ballot));
    let note =
        rival.map(|rival| Note::new(text!("scene-paxos-outbid", ballot = ballot_name(rival)), Tone::Bad));
    Row::new(Header::new(name).hue(hue), cells).note(note.unwrap_or_default())
}
