//! The logs board: one row per server, and one column per zxid.

use netsplit_sim::scene::{
    Board, Bracket, Chip, Fill, Header, Marker, Note, Scene, Span, Tone, Track, Tracks,
};
use netsplit_sim::text;

use super::ensemble::Ensemble;
use super::window::{self, COLUMNS};
use crate::{Change, Server, Txn, epoch, view};
use netsplit_parts::names::{format_key, format_value};

/// Longer values, such as those of the generated workload, are left out of a cell.
const MAX_VALUE_LENGTH: usize = 3;

pub(super) fn add_board(scene: &mut Scene, ensemble: &Ensemble<'_>) {
    let columns = window::columns(ensemble);
    // A short log gets wider cells, whose labels also fit on a phone.
    let width = if columns.len() < COLUMNS / 2 { COLUMNS / 2 } else { COLUMNS };
    let mut tracks =
        Tracks::new(text!("scene-zk-logs"), 0, width as u64).axis("zxid").scale("scene-zk-scale");
    let tick = |txn: &Option<Txn>| txn.map_or_else(|| "…".to_owned(), |txn| view::format_zxid(txn.zxid));
    tracks.ticks = (0..).zip(columns.iter().map(tick)).collect();
    tracks.rows =
        ensemble.servers.iter().map(|(node, server)| row(ensemble, *node, server, &columns)).collect();
    tracks.brackets.extend(bracket(ensemble, &columns));
    if let Some(last) = columns.iter().rposition(|txn| txn.is_some_and(|txn| is_committed(ensemble, &txn))) {
        tracks.markers.push(Marker::line(last as u64 + 1, text!("scene-zk-commit-point")).id("committed"));
    }
    scene.board = Some(Board::Logs(tracks));
    let hue = ensemble.latest.1.current.max(1) as u32;
    scene.legend = vec![
        Chip::new(text!("scene-committed")).hue(hue),
        Chip::new(text!("scene-zk-proposed")).hue(hue).fill(Fill::Pending),
        Chip::new(text!("scene-zk-in-snapshot")).hue(hue).fill(Fill::Faded),
        Chip::new(text!("scene-zk-legend-discarded")).fill(Fill::Lost),
    ];
}

fn is_committed(ensemble: &Ensemble<'_>, txn: &Txn) -> bool {
    txn.zxid <= ensemble.commit && !window::is_orphan(ensemble, txn)
}

fn row(ensemble: &Ensemble<'_>, node: u32, server: &Server, columns: &[Option<Txn>]) -> Track {
    let mut track = Track::new(Header::node(node).id(format!("log-{}", ensemble.context.name(node))));
    for (position, column) in (0..).zip(columns) {
        let Some(txn) = column else { continue };
        let cell =
            |txn: &Txn| Span::cells(position, position + 1).label(summary(txn)).hue(epoch(txn.zxid) as u32);
        let is_orphan = window::is_orphan(ensemble, txn);
        match window::find(server, txn.zxid) {
            // Only a planted bug gives two transactions the same zxid.
            Some(other) if other != txn => track.push(cell(other).tone(Tone::Bad)),
            Some(_) if is_committed(ensemble, txn) => track.push(cell(txn)),
            Some(_) => track.push(cell(txn).fill(Fill::Pending)),
            None if is_orphan && window::replaced(ensemble, node, server).contains(txn) => {
                track.push(cell(txn).fill(Fill::Lost))
            }
            None if !is_orphan && txn.zxid <= server.base.zxid => track.push(cell(txn).fill(Fill::Faded)),
            None if is_committed(ensemble, txn) => {
                track.push(Span::cells(position, position + 1).fill(Fill::Missing))
            }
            None => {}
        }
    }
    track.note(stale_value(ensemble, node, server).unwrap_or_default())
}

/// Describes a transaction in a few characters.
fn summary(txn: &Txn) -> String {
    match txn.change {
        Change::Set(key, value) | Change::SetIf(key, value, _) => match format_value(value) {
            value if value.len() <= MAX_VALUE_LENGTH => format!("{}={value}", format_key(key)),
            _ => format_key(key),
        },
        Change::Nothing => "no-op".to_owned(),
        Change::Create(..) => "create".to_owned(),
        Change::Delete(_) => "delete".to_owned(),
        Change::Open => "open".to_owned(),
        Change::Close(..) => "close".to_owned(),
    }
}

/// Points out a server that answers reads although it is cut off from the latest write.
fn stale_value(ensemble: &Ensemble<'_>, node: u32, server: &Server) -> Option<Note> {
    let write = ensemble.latest.1.recent.0.write?;
    let znode = server.tree.znodes.get(&write.key)?;
    let text = text!("scene-zk-stale", key = format_key(write.key), value = format_value(znode.value));
    let is_stale = server.serving && znode.changed < write.version && !ensemble.is_in_sync(node, server);
    is_stale.then(|| Note::new(text, Tone::Warning))
}

/// Marks the transactions that have been discarded, or else those that are stranded on a single server.
fn bracket(ensemble: &Ensemble<'_>, columns: &[Option<Txn>]) -> Option<Bracket> {
    let holders = |txn: &Txn| -> Vec<u32> {
        let has_it = |(_, server): &&(u32, &Server)| window::find(server, txn.zxid) == Some(txn);
        ensemble.servers.iter().filter(has_it).map(|(node, _)| *node).collect()
    };
    let uncommitted = (0..)
        .zip(columns)
        .filter_map(|(position, txn)| Some((position, txn.filter(|txn| !is_committed(ensemble, txn))?)));
    let mut rare = uncommitted
        .map(|(position, txn)| (position, txn, holders(&txn)))
        .filter(|(.., nodes)| nodes.len() <= 1);
    let (from, first, nodes) = rare.next()?;
    let mut changes = vec![summary(&first)];
    changes.extend(rare.take_while(|(.., others)| *others == nodes).map(|(_, txn, _)| summary(&txn)));
    let to = from + changes.len() as u64;
    let Some(holder) = nodes.first() else {
        let note = Note::new(text!("scene-zk-discarded", changes = changes.join(" + ")), Tone::Bad);
        return Some(Bracket::new("discarded", from, to, note));
    };
    // Every proposal starts out on the leader alone, which is no risk while the leader has its quorum.
    let reachable =
        ensemble.servers.iter().filter(|(peer, _)| ensemble.context.can_reach(*holder, *peer)).count();
    let is_stranded = reachable < ensemble.latest.1.majority() || window::is_orphan(ensemble, &first);
    let note = Note::new(text!("scene-zk-only-on", node = ensemble.context.name(*holder)), Tone::Warning);
    is_stranded.then(|| Bracket::new("only-on-one", from, to, note))
}
