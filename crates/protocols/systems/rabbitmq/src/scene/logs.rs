//! The logs board: each broker's copy of the main queue's Raft log.

use netsplit_parts::raft::{Payload, Replica};
use netsplit_sim::scene::{Board, Chip, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks};
use netsplit_sim::small::Set;
use netsplit_sim::text;

use super::{HUE, Snapshot, map};
use crate::command::CommandKind;
use crate::{Broker, MAIN};

/// The board shows between `MIN_WINDOW` and `MAX_WINDOW` entries, and its axis moves in steps of `STEP`.
const MIN_WINDOW: u64 = 40;
const MAX_WINDOW: u64 = 200;
const STEP: u64 = 10;

fn replica(broker: &Broker) -> &Replica {
    &broker.queues[MAIN as usize].replica
}

pub(super) fn draw(snapshot: &Snapshot<'_>, scene: &mut Scene) {
    let hosts = || snapshot.brokers.iter().filter(|broker| snapshot.plan.has_replica(broker.me, MAIN));
    let commits =
        hosts().filter(|broker| snapshot.context.is_up(broker.me)).map(|broker| replica(broker).commit);
    let last = hosts().map(|broker| replica(broker).log.last_index()).max().unwrap_or(0);
    let to = (last + 1).next_multiple_of(STEP).max(MIN_WINDOW);
    let slowest = commits.min().unwrap_or(last).saturating_sub(STEP / 2) / STEP * STEP;
    let from = slowest.clamp(to.saturating_sub(MAX_WINDOW), to - MIN_WINDOW);

    let mut board = Tracks::new(text!("scene-rabbitmq-log"), from, to).axis(text!("scene-rabbitmq-index"));
    let group: Vec<&Replica> = hosts().map(|broker| replica(broker)).collect();
    let commit = |broker: &Broker| replica(broker).displayed_commit(&group);
    board.rows = hosts().map(|broker| row(snapshot, broker, from, commit(broker))).collect();
    let highest = hosts().map(|broker| commit(broker)).max().unwrap_or(0);
    board.markers.push(Marker::line(highest, text!("scene-commit-index")).id("commit-index"));
    scene.board = Some(Board::Logs(board));
    scene.legend = vec![
        Chip::new(text!("scene-rabbitmq-legend-publish")).hue(HUE),
        Chip::new(text!("scene-rabbitmq-legend-other")).hue(HUE).fill(Fill::Faded),
        Chip::new(text!("scene-uncommitted")).hue(HUE).fill(Fill::Pending),
        Chip::new(text!("scene-rabbitmq-duplicates")).tone(Tone::Warning),
    ];
}

/// Draws the entries after `from`. A message that occurs twice among them is marked as a duplicate.
fn row(snapshot: &Snapshot<'_>, broker: &Broker, from: u64, commit: u64) -> Track {
    let replica = replica(broker);
    let mut row = Track::new(Header::node(broker.me).note(map::role(snapshot, broker)));
    let mut messages = Set::new();
    for index in from + 1..=replica.log.last_index() {
        let Some(entry) = replica.log.get(index) else { continue };
        let mut cell = Span::cells(index - 1, index).hue(map::hue_of_term(entry.term)).fill(Fill::Faded);
        if let Payload::Command(command) = &entry.payload
            && let (CommandKind::Enqueue { key, value }, _) = CommandKind::decode(command)
        {
            cell = cell.fill(Fill::Solid).label("m");
            if !messages.add((key, value)) {
                cell = cell.id("duplicates").tone(Tone::Warning);
            }
        }
        row.push(if index > commit { cell.id("uncommitted").fill(Fill::Pending) } else { cell });
    }
    let pending = replica.log.last_index().saturating_sub(commit);
    if broker.leads(MAIN) && pending > 0 && map::role(snapshot, broker).tone == Tone::Warning {
        row.note = Note::new(text!("scene-rabbitmq-cannot-commit"), Tone::Warning);
    }
    row
}
