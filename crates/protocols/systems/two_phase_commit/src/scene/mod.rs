//! The stage: the coordinator and the participants, with one transaction's votes and outcomes on the board.
//!
//! The board follows the latest transfer, unless an earlier transaction is blocked or has ended differently
//! on different servers. Besides nodes, stories can spotlight these ids:
//!
//! - `participants`: the box around the participants.
//! - `votes`: the participants' votes.
//! - `decision`: the coordinator's decision.
//! - `outcomes`: what the participants have done, and `outcome-n2` and so on for those in doubt or in conflict.
//! - `balances`: the accounts that the transaction changes.

mod board;
mod transaction;

use netsplit_parts::names::{format_key, is_readable};
use netsplit_sim::history::{Conditional, Function, Outcome};
use netsplit_sim::scene::{Board, Counter, Flow, Group, NodeLabel, Note, Scene, SceneContext, Tone, count};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Mark;

use super::coordinator::Coordinator;
use super::ledger::INITIAL_BALANCE;
use super::message::{COORDINATOR, Task, Txn};
use super::participant::Participant;
use super::server::Server;
use netsplit_parts::client::Client;
use transaction::{Decision, Progress, Transaction};

/// A participant's recent history, kept only for the stage.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Recent {
    /// The last transfer that it was asked to prepare.
    pub(super) transfer: Option<(Txn, Task)>,
    /// The last transfer that it prepared, and when (elapsed ns).
    pub(super) prepared: Option<(Txn, Nanos)>,
    /// The last transfer that it aborted without a decision from the coordinator.
    pub(super) aborted_alone: Option<(Txn, Task)>,
}

/// All servers at one instant.
struct Snapshot<'a> {
    coordinator: &'a Coordinator,
    participants: Vec<(u32, &'a Participant)>,
    context: &'a SceneContext<'a>,
}

impl Snapshot<'_> {
    /// Returns the oldest transaction that a participant is in doubt about. If it has crashed, that is any prepared one.
    fn oldest_in_doubt(&self, node: u32, participant: &Participant) -> Option<Txn> {
        let prepared =
            if self.context.is_up(node) { None } else { participant.ledger.prepared.keys().next() };
        participant.in_doubt.keys().next().or(prepared).copied()
    }
}

pub(super) fn build(
    servers: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(coordinator) = servers.iter().find_map(|(_, server)| server.coordinator()) else { return scene };
    let participants =
        servers.iter().filter_map(|(node, server)| Some((*node as u32, server.participant()?)));
    let snapshot = Snapshot { coordinator, participants: participants.collect(), context };
    let transaction = Transaction::select(&snapshot);
    draw_map(&snapshot, transaction.as_ref(), &mut scene);
    scene.labels.extend(clients.iter().filter_map(|(node, client)| {
        Some(NodeLabel::new(*node as u32, String::new()).state(client_state(client)?))
    }));
    scene.board = Some(Board::Views(board::table(&snapshot, transaction.as_ref())));
    scene.legend = board::legend();
    scene.counters = counters(&snapshot);
    scene
}

fn draw_map(snapshot: &Snapshot<'_>, transaction: Option<&Transaction>, scene: &mut Scene) {
    let nodes = snapshot.participants.iter().map(|(node, _)| *node);
    let participants = Group::boxed("participants", text!("scene-two-phase-participants")).nodes(nodes);
    scene.columns.push(Group::default().nodes([COORDINATOR.0]));
    scene.columns.push(if snapshot.participants.len() <= 3 { participants.column() } else { participants });
    let label = |node, kind, state: Note| NodeLabel::new(node, kind).state(state).mark(Mark::None).card(true);
    let state = transaction.map_or_else(Note::default, coordinator_state);
    scene.labels.push(label(COORDINATOR.0, text!("scene-two-phase-coordinator"), state));
    for (node, participant) in &snapshot.participants {
        scene.labels.push(label(
            *node,
            text!("scene-two-phase-participant"),
            participant_state(participant, transaction),
        ));
        scene.flows.extend(transaction.and_then(|transaction| flow(*node, participant, transaction)));
    }
}

fn coordinator_state(transaction: &Transaction) -> Note {
    let name = transaction.id.name();
    match transaction.decision {
        Decision::Voting => Note::new(text!("scene-two-phase-collecting"), Tone::Waiting),
        Decision::Logging => Note::new(text!("scene-two-phase-logging"), Tone::Waiting),
        Decision::Commit => text!("scene-two-phase-committed-name", name = name).into(),
        Decision::Abort | Decision::Unlogged => text!("scene-two-phase-aborted-name", name = name).into(),
    }
}

fn participant_state(participant: &Participant, transaction: Option<&Transaction>) -> Note {
    if !participant.in_doubt.is_empty() {
        Note::new(text!("scene-two-phase-blocked"), Tone::Warning)
    } else if !participant.ledger.prepared.is_empty() {
        Note::new(text!("scene-two-phase-holds-locks"), Tone::Waiting)
    } else if transaction.is_some_and(|transaction| transaction.is_violated_by(participant)) {
        Note::new(text!("scene-two-phase-aborted-alone"), Tone::Bad)
    } else if let Some(transaction) = transaction.filter(|it| it.progress(participant) == Progress::Committed)
    {
        Note::new(text!("scene-two-phase-committed-name", name = transaction.id.name()), Tone::Good)
    } else {
        text!("scene-two-phase-no-locks").into()
    }
}

/// The protocol step that is under way between the coordinator and a participant.
fn flow(node: u32, participant: &Participant, transaction: &Transaction) -> Option<Flow> {
    let (down, up) = (Flow::new(COORDINATOR.0, node), Flow::new(node, COORDINATOR.0));
    if !transaction.involves(node) {
        return None;
    }
    Some(match (transaction.progress(participant), transaction.decision) {
        (Progress::InDoubt, _) => up.label(text!("scene-two-phase-asks")).tone(Tone::Warning),
        (Progress::Prepared, Decision::Commit) => down.label(text!("scene-two-phase-commit")),
        (Progress::Prepared, Decision::Abort) => down.label(text!("scene-two-phase-abort")),
        (Progress::Prepared, _) => up.label(text!("scene-two-phase-vote-yes")),
        (Progress::Unasked | Progress::AwaitingLock, Decision::Voting) => {
            down.label(text!("scene-two-phase-prepare"))
        }
        _ => return None,
    })
}

/// Names a read of all balances, or a transfer between accounts with readable names. The shared label names neither.
fn client_state(client: &Client) -> Option<Note> {
    if client.in_flight() > 0 {
        return None;
    }
    let (operation, Outcome::Ok(result)) = client.latest_result()? else { return None };
    match operation.function {
        Function::Balances => Some(text!("scene-two-phase-read-balances").into()),
        Function::Transfer if result == Conditional::APPLIED && is_readable() => {
            let (from, to) = (format_key(operation.key), format_key(operation.expected));
            Some(Note::new(format!("{from} → {to}: {}", operation.value), Tone::Good))
        }
        _ => None,
    }
}

fn counters(snapshot: &Snapshot<'_>) -> Vec<Counter> {
    let participants = || snapshot.participants.iter().map(|(_, participant)| *participant);
    let in_doubt =
        snapshot.participants.iter().filter_map(|(node, it)| snapshot.oldest_in_doubt(*node, it)).count();
    let locked = participants().map(|participant| participant.locked_accounts().len() as u64).sum();
    let accounts = participants().next().map_or(0, |participant| participant.accounts);
    let initial = accounts * INITIAL_BALANCE;
    let total = initial.saturating_add_signed(participants().map(|it| net_change(snapshot, it)).sum());
    let money = Counter::part(text!("scene-two-phase-total", accounts = accounts), total, initial);
    vec![
        Counter::problem(text!("scene-two-phase-in-doubt-count"), in_doubt as u64, Tone::Warning),
        Counter::new(text!("scene-two-phase-locked-count"), count(locked)),
        if total == initial { money } else { money.tone(Tone::Bad) },
    ]
}

/// The money that a participant's accounts have gained, including commits that it has yet to hear of.
fn net_change(snapshot: &Snapshot<'_>, participant: &Participant) -> i64 {
    let ledger = &participant.ledger;
    let applied = ledger.balances.values().map(|balance| balance.wrapping_sub(INITIAL_BALANCE));
    let decided =
        ledger.prepared.iter().filter(|(id, _)| snapshot.coordinator.ledger.committed.contains_key(id));
    let pending = decided.flat_map(|(_, prepared)| &prepared.after);
    let pending = pending.map(|(account, balance)| balance.wrapping_sub(ledger.balance(*account)));
    applied.chain(pending).fold(0, u64::wrapping_add) as i64
}
