//! The logs board: one row per server, and one column per zxid.

use std::ops::Range;

use netsplit_sim::scene::{
    AxisTick, Board, Bracket, Chip, Fill, Folding, Header, Marker, Note, Scene, Span, Tone, Track, Tracks,
};
use netsplit_sim::text;

use super::ensemble::Ensemble;
use super::window::{self, Sequence};
use crate::{Change, Server, Txn, epoch, view};
use netsplit_parts::log_board::{runs, write_label};
use netsplit_parts::names::{format_key, format_value};

/// Consecutive transactions of one epoch that look the same in every row.
struct Run {
    positions: Range<u64>,
    first: Txn,
}

pub(super) fn add_board(scene: &mut Scene, ensemble: &Ensemble<'_>) {
    let sequence = Sequence::new(ensemble);
    let key = |position: u64| {
        let Some(txn) = sequence.get(position) else { return 0 };
        // Each of these only grows along the prevailing history, so their sum changes whenever one of them does.
        // A server counts 0 if the transaction is in its snapshot, 1 if it is in its log, and 2 if it is missing.
        let absence = |(_, server): &(u32, &Server)| match window::find(server, txn.zxid) {
            _ if txn.zxid <= server.snapshot.zxid => 0,
            Some(_) => 1,
            None => 2,
        };
        epoch(txn.zxid)
            + u64::from(txn.zxid > ensemble.commit)
            + ensemble.servers.iter().map(absence).sum::<u64>()
    };
    let run = |positions: Range<u64>| Some(Run { first: *sequence.get(positions.start)?, positions });
    let runs: Vec<Run> =
        runs(0..sequence.end(), &sequence.orphan_positions(), &key).into_iter().filter_map(run).collect();

    let folding = Folding::new("scene-zk-transactions").quorum(ensemble.latest.1.majority() as u32);
    let tracks = Tracks::new(text!("scene-zk-logs"), 0, sequence.end());
    let mut tracks = tracks.axis("zxid").folding(folding);
    let tick =
        |position: u64| Some(AxisTick { position, label: view::format_zxid(sequence.get(position)?.zxid) });
    tracks.ticks =
        runs.iter().flat_map(|run| [run.positions.start, run.positions.end - 1]).filter_map(tick).collect();
    tracks.ticks.dedup();
    tracks.rows = ensemble.servers.iter().map(|(node, server)| row(ensemble, *node, server, &runs)).collect();
    tracks.brackets.extend(bracket(ensemble, &runs));
    if let Some(last) = runs.iter().rfind(|run| is_committed(ensemble, &run.first)) {
        tracks.markers.push(Marker::line(last.positions.end, text!("scene-zk-commit-point")).id("committed"));
    }
    scene.board = Some(Board::Logs(tracks));
    let hue = ensemble.latest.1.current_epoch.max(1) as u32;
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

fn row(ensemble: &Ensemble<'_>, node: u32, server: &Server, runs: &[Run]) -> Track {
    let mut track = Track::new(Header::node(node).id(format!("log-{}", ensemble.context.name(node))));
    for Run { positions, first: txn } in runs {
        let cells = || Span::cells(positions.start, positions.end);
        let cell = |txn: &Txn| {
            let label = if positions.end - positions.start == 1 { summary(txn) } else { String::new() };
            let detail = text!("scene-zk-in-epoch", epoch = epoch(txn.zxid));
            cells().label(label).detail(detail).hue(epoch(txn.zxid) as u32)
        };
        let is_orphan = window::is_orphan(ensemble, txn);
        match window::find(server, txn.zxid) {
            // Only a planted bug gives two transactions the same zxid.
            Some(other) if other != txn => track.push(cell(other).tone(Tone::Bad)),
            Some(_) if is_committed(ensemble, txn) => track.push(cell(txn)),
            Some(_) => track.push(cell(txn).fill(Fill::Pending)),
            None if is_orphan && window::replaced(ensemble, node, server).contains(txn) => {
                track.push(cell(txn).fill(Fill::Lost))
            }
            None if !is_orphan && txn.zxid <= server.snapshot.zxid => track.push(cell(txn).fill(Fill::Faded)),
            None if is_committed(ensemble, txn) => track.push(cells().fill(Fill::Missing)),
            None => {}
        }
    }
    track.note(stale_value(ensemble, node, server).unwrap_or_default())
}

/// Describes a transaction in a few characters.
fn summary(txn: &Txn) -> String {
    match txn.change {
        Change::SetData(key, value) | Change::SetDataIfVersion(key, value, _) => write_label(key, value),
        Change::Noop => "no-op".to_owned(),
        Change::Create(..) => "create".to_owned(),
        Change::Delete(_) => "delete".to_owned(),
        Change::CreateSession => "open".to_owned(),
        Change::CloseSession(..) => "close".to_owned(),
    }
}

/// Points out a server that answers reads although it is cut off from the latest write.
fn stale_value(ensemble: &Ensemble<'_>, node: u32, server: &Server) -> Option<Note> {
    let write = ensemble.latest.1.recent.write?;
    let znode = server.tree.znodes.get(&write.key)?;
    let text = text!("scene-zk-stale", key = format_key(write.key), value = format_value(znode.value));
    let is_stale = server.serving && znode.changed < write.version && !ensemble.is_in_sync(node, server);
    is_stale.then(|| Note::new(text, Tone::Warning))
}

/// Marks the transactions that have been discarded, or else those that are stranded on a single server.
fn bracket(ensemble: &Ensemble<'_>, runs: &[Run]) -> Option<Bracket> {
    let holders = |txn: &Txn| -> Vec<u32> {
        let has_it = |(_, server): &&(u32, &Server)| window::find(server, txn.zxid) == Some(txn);
        ensemble.servers.iter().filter(has_it).map(|(node, _)| *node).collect()
    };
    let uncommitted = runs.iter().filter(|run| !is_committed(ensemble, &run.first));
    let mut rare = uncommitted.map(|run| (run, holders(&run.first))).filter(|(_, nodes)| nodes.len() <= 1);
    let (&Run { positions: Range { start: from, end: mut to }, first }, nodes) = rare.next()?;
    let mut changes = vec![summary(&first)];
    for (run, _) in rare.take_while(|(_, others)| *others == nodes) {
        changes.push(summary(&run.first));
        to = run.positions.end;
    }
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
