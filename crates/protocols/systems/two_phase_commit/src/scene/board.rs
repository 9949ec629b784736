//! The board: each server's vote, outcome and balance in one transaction.

use netsplit_sim::scene::{Chip, Column, Fill, Header, Note, Row, Table, Tone, duration};
use netsplit_sim::text;

use super::Snapshot;
use super::transaction::{Decision, Progress, Transaction};
use crate::message::{COORDINATOR, Task};
use crate::participant::Participant;
use netsplit_parts::names::format_key;

/// Builds the board. Its cells are empty until the first transfer.
pub(super) fn table(snapshot: &Snapshot<'_>, transaction: Option<&Transaction>) -> Table {
    let names =
        [text!("scene-two-phase-vote"), text!("scene-two-phase-decision"), text!("scene-two-phase-balance")];
    let title = transaction.map_or_else(|| text!("scene-two-phase-no-transfer"), title);
    let mut table = Table::new(title, names.map(|name| Column::new(Header::new(name))).into());
    let empty = |node| Row::new(Header::node(node), vec![Vec::new(); 3]);
    table.rows.push(transaction.map_or_else(|| empty(COORDINATOR.0), coordinator_row));
    for (node, participant) in &snapshot.participants {
        table.rows.push(match transaction {
            Some(transaction) if transaction.involves(*node) => {
                participant_row(snapshot, *node, participant, transaction)
            }
            Some(_) => empty(*node).note(text!("scene-two-phase-not-involved")),
            None => empty(*node),
        });
    }
    table
}

/// Explains the colors and fills.
pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-committed")).fill(Fill::Tinted).tone(Tone::Good),
        Chip::new(text!("scene-two-phase-legend-undecided")).fill(Fill::Pending),
        Chip::new(text!("scene-two-phase-legend-in-doubt")).fill(Fill::Tinted).tone(Tone::Warning),
    ]
}

fn title(transaction: &Transaction) -> String {
    let name = transaction.id.name();
    match transaction.task {
        Task::Transfer { from, to, amount } => {
            let (from, to) = (format_key(from), format_key(to));
            text!("scene-two-phase-transfer", name = name, amount = amount, from = from, to = to)
        }
        Task::Balances => text!("scene-two-phase-read", name = name),
    }
}

fn tinted(label: String, tone: Tone) -> Chip {
    Chip::new(label).fill(Fill::Tinted).tone(tone)
}

fn pending(label: String) -> Chip {
    Chip::new(label).fill(Fill::Pending)
}

fn coordinator_row(transaction: &Transaction) -> Row {
    let (chip, note) = match transaction.decision {
        Decision::Voting => {
            (pending(text!("scene-two-phase-undecided")), text!("scene-two-phase-collecting").into())
        }
        Decision::Logging => {
            (pending(text!("scene-two-phase-commit")), text!("scene-two-phase-logging").into())
        }
        Decision::Commit => (tinted(text!("scene-two-phase-commit"), Tone::Good), Note::default()),
        Decision::Abort => (tinted(text!("scene-two-phase-abort"), Tone::Normal), Note::default()),
        Decision::Unlogged => (
            pending(text!("scene-two-phase-undecided")),
            Note::new(text!("scene-two-phase-unlogged"), Tone::Bad),
        ),
    };
    Row::new(Header::node(COORDINATOR.0), vec![Vec::new(), vec![chip.id("decision")], Vec::new()]).note(note)
}

fn participant_row(
    snapshot: &Snapshot<'_>,
    node: u32,
    participant: &Participant,
    transaction: &Transaction,
) -> Row {
    let progress = match transaction.progress(participant) {
        Progress::Prepared if !snapshot.context.is_up(node) => Progress::InDoubt,
        progress => progress,
    };
    let node_outcome_id = format!("outcome-{}", snapshot.context.name(node));
    let is_violated = transaction.is_violated_by(participant);
    let outcome = match progress {
        Progress::Unasked | Progress::AwaitingLock => None,
        Progress::Prepared => Some(pending(text!("scene-two-phase-prepared")).id("outcomes")),
        Progress::InDoubt => {
            Some(tinted(text!("scene-two-phase-in-doubt"), Tone::Warning).id(node_outcome_id))
        }
        Progress::Committed => Some(tinted(text!("scene-two-phase-committed"), Tone::Good).id("outcomes")),
        _ if is_violated => Some(tinted(text!("scene-two-phase-aborted"), Tone::Bad).id(node_outcome_id)),
        Progress::Aborted | Progress::Refused => {
            Some(tinted(text!("scene-two-phase-aborted"), Tone::Normal).id("outcomes"))
        }
    };
    let locked = participant.locked_accounts().len();
    let is_locked = locked > 0 && matches!(progress, Progress::Prepared | Progress::InDoubt);
    let note = match participant.recent.prepared {
        _ if is_violated => Note::new(text!("scene-two-phase-contradicts"), Tone::Bad),
        Some((id, since)) if id == transaction.id && progress == Progress::InDoubt => {
            let time = duration(snapshot.context.status(node).elapsed.saturating_sub(since));
            Note::new(text!("scene-two-phase-locked-for", time = time), Tone::Warning)
        }
        _ if is_locked => Note::new(text!("scene-two-phase-locked", count = locked), Tone::Waiting),
        _ => Note::default(),
    };
    let cells = [vote(participant, transaction, progress), outcome, balance(participant, transaction.task)];
    Row::new(Header::node(node), cells.map(Vec::from_iter).into()).note(note)
}

fn vote(participant: &Participant, transaction: &Transaction, progress: Progress) -> Option<Chip> {
    let has_prepared = participant.recent.prepared.is_some_and(|(id, _)| id == transaction.id);
    let chip = match progress {
        Progress::Unasked => return None,
        Progress::Aborted if !has_prepared && !transaction.is_violated_by(participant) => return None,
        Progress::AwaitingLock => pending(text!("scene-two-phase-awaits-lock")),
        Progress::Refused => tinted(text!("scene-two-phase-no"), Tone::Normal),
        _ => tinted(text!("scene-two-phase-yes"), Tone::Normal).hue(1),
    };
    Some(chip.id("votes"))
}

/// The committed balances of the transfer's accounts on one participant.
fn balance(participant: &Participant, task: Task) -> Option<Chip> {
    let Task::Transfer { from, to, .. } = task else { return None };
    let accounts = [from, to].into_iter().filter(|account| participant.owns(*account));
    let balances: Vec<String> = accounts
        .map(|account| format!("{} = {}", format_key(account), participant.ledger.balance(account)))
        .collect();
    Some(tinted(balances.join(", "), Tone::Normal).id("balances"))
}
