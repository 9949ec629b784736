//! The board of a sharded cluster: who owns each range, what the routers believe, and where the documents are.
//!
//! The axis has one position per document, in shard key order, so it suits ranged and hashed keys alike.

use std::ops::Range;

use netsplit_sim::scene::{
    AxisTick, Bracket, Chip, Fill, Header, Note, Span, Tone, Track, Tracks, Transfer, TransferRows,
};
use netsplit_sim::text;

use super::snapshot::{Migration, NEWEST, ShardSet, Snapshot, Status};
use super::{shard_hue, shard_id};
use crate::sharded::routing_table::{KeyPosition, RoutingTable};
use netsplit_parts::names::format_key;

/// The axis grows in steps of this many documents.
const STEP: u64 = 8;
/// The number of routers whose cached tables are shown, if the cluster has several and the board has room.
const ROUTER_ROWS: usize = 2;

pub(super) fn board(snapshot: &Snapshot<'_>) -> Tracks {
    let count = snapshot.documents.len() as u64;
    let end = count.next_multiple_of(STEP).max(2 * STEP);
    let mut board = Tracks::new(text!("scene-mongodb-key-space"), 0, end).scale("scene-mongodb-scale");
    if snapshot.is_ranged() {
        let documents = (0..).zip(&snapshot.documents).step_by(end as usize / 4);
        board.ticks =
            documents.map(|(position, (_, key))| AxisTick { position, label: format_key(*key) }).collect();
    } else {
        board.subtitle = text!("scene-mongodb-hash-order");
    }
    let owners =
        Header::new(text!("scene-mongodb-owner")).id("owners").note(text!("scene-mongodb-on-record"));
    board.rows.push(table_row(snapshot, owners, &snapshot.table, end));
    if snapshot.routers.len() > 1 && snapshot.shards.len() <= 3 {
        for (node, router) in snapshot.routers.iter().take(ROUTER_ROWS) {
            let header = Header::node(*node).note(text!("scene-mongodb-cache"));
            board.rows.push(table_row(
                snapshot,
                header,
                router.cached_table.as_deref().unwrap_or(&RoutingTable::default()),
                end,
            ));
        }
    }
    let first_shard = board.rows.len();
    board.rows.extend(snapshot.shards.iter().map(|shard| shard_row(snapshot, shard)));
    board
        .transfers
        .extend(snapshot.migrations.iter().filter_map(|other| transfer(snapshot, other, first_shard)));
    if snapshot.plan.config.rising && snapshot.is_ranged() {
        let from = count.saturating_sub(NEWEST as u64);
        board.brackets.push(Bracket::new("newest", from, count, text!("scene-mongodb-newest")));
    }
    board
}

pub(super) fn legend() -> Vec<Chip> {
    vec![
        Chip::new(text!("scene-mongodb-legend-document")).hue(1),
        Chip::new(text!("scene-mongodb-legend-not-copied")).hue(1).fill(Fill::Pending),
        Chip::new(text!("scene-mongodb-legend-orphan")).fill(Fill::Faded),
    ]
}

/// A routing table as bars. Neighboring ranges of one shard are joined, unless one is migrating or outdated.
fn table_row(snapshot: &Snapshot<'_>, header: Header, table: &RoutingTable, end: u64) -> Track {
    let mut bounds: Vec<KeyPosition> =
        table.0.iter().chain(&snapshot.table.0).map(|chunk| chunk.from).collect();
    bounds
        .extend(snapshot.migrations.iter().flat_map(|migration| [migration.range.from, migration.range.to]));
    netsplit_sim::small::sort(&mut bounds);
    bounds.dedup();
    let mut row = Track::new(header);
    for (index, shard_key) in bounds.iter().enumerate() {
        let Some(owner) = table.owner(*shard_key) else { continue };
        let to = bounds.get(index + 1).map_or(end, |next| snapshot.position(*next));
        let bar = Span::bar(snapshot.position(*shard_key), to).hue(shard_hue(owner)).fill(Fill::Tinted);
        row.push(if snapshot.table.owner(*shard_key) != Some(owner) {
            bar.id("stale-range")
                .fill(Fill::Solid)
                .label(text!("scene-mongodb-stale-owner", shard = owner + 1))
        } else if let Some(migration) = migration_at(snapshot, *shard_key, |other| other.range.donor == owner)
        {
            let keys = snapshot.describe(&snapshot.positions(&migration.range));
            bar.id("range").label(text!("scene-mongodb-still-shard", keys = keys, shard = owner + 1))
        } else {
            bar.label(text!("scene-mongodb-shard", shard = owner + 1))
        });
    }
    row
}

fn migration_at<'a>(
    snapshot: &'a Snapshot<'_>,
    shard_key: KeyPosition,
    matches: impl Fn(&Migration) -> bool,
) -> Option<&'a Migration> {
    snapshot.migrations.iter().find(|migration| migration.range.contains(shard_key) && matches(migration))
}

fn shard_row(snapshot: &Snapshot<'_>, shard: &ShardSet<'_>) -> Track {
    let index = shard.newest.set;
    let header = Header::new(text!("scene-mongodb-on-shard", shard = index + 1));
    let mut row = Track::new(header.id(shard_id(index)).hue(shard_hue(index)));
    for (position, (shard_key, key)) in (0..).zip(&snapshot.documents) {
        let cell = Span::cells(position, position + 1);
        let owns = snapshot.table.owner(*shard_key) == Some(index);
        let incoming = migration_at(snapshot, *shard_key, |other| other.range.recipient == index && !owns);
        let is_outgoing = migration_at(snapshot, *shard_key, |other| other.range.donor == index).is_some();
        row.push(match (incoming, shard.has(*key)) {
            (Some(migration), true) => cell.id("copies").hue(shard_hue(migration.range.donor)),
            (Some(migration), false) if migration.is_open() => {
                cell.id("not-copied").hue(shard_hue(migration.range.donor)).fill(Fill::Pending)
            }
            (Some(_), false) => cell.id("copies").fill(Fill::Missing),
            (None, true) if !owns => cell.id("orphans").fill(Fill::Faded),
            (None, true) => cell.id(if is_outgoing { "range" } else { "" }).hue(shard_hue(index)),
            (None, false) => continue,
        });
    }
    if snapshot.migrations.iter().any(|other| other.range.recipient == index && !other.is_open()) {
        row.note = Note::new(text!("scene-mongodb-aborted"), Tone::Warning);
    }
    row
}

/// Arrows along the part of a range that has been copied.
fn transfer(snapshot: &Snapshot<'_>, migration: &Migration, first_shard: usize) -> Option<Transfer> {
    let note = match migration.status {
        Status::Copying => text!("scene-mongodb-copying").into(),
        Status::CriticalSection => Note::new(text!("scene-mongodb-critical-section"), Tone::Waiting),
        Status::Interrupted => Note::new(text!("scene-mongodb-interrupted"), Tone::Bad),
        Status::Aborted => return None,
    };
    let range = &migration.range;
    let (Range { start, .. }, (copied, _)) = (snapshot.positions(range), snapshot.progress(range));
    let rows = TransferRows {
        source: first_shard + usize::from(range.donor),
        target: first_shard + usize::from(range.recipient),
    };
    Some(Transfer::new(rows, start, start + copied.max(1)).hue(shard_hue(range.donor)).note(note))
}
