//! The board that shows the edit log on the NameNodes and the JournalNodes.

use netsplit_parts::chunked::Chunked;
use netsplit_sim::scene::{Board, Chip, Counter, Fill, Header, Note, Scene, Span, Tone, Track, Tracks};
use netsplit_sim::text;

use super::{Cluster, DATA_HUE};
use crate::{Edit, NameNode, State};

/// The number of edits on the board. The window moves by half of that at a time.
const WINDOW: usize = 10;

pub(super) fn add_board(scene: &mut Scene, cluster: &Cluster<'_>) {
    let journals = || cluster.nodes.iter().filter_map(|(index, node)| Some((*index as u32, node.journal()?)));
    let lengths = journals().map(|(_, node)| node.storage.journal.edits.len());
    let end = lengths.chain(cluster.namenodes().map(|(_, node)| node.log.len())).max().unwrap_or(0);
    let start = end.saturating_sub(WINDOW).next_multiple_of(WINDOW / 2);
    let mut tracks = Tracks::new(text!("scene-hdfs-edit-log"), start as u64, (start + WINDOW) as u64)
        .axis(text!("scene-hdfs-edit"));
    tracks.rows.extend(cluster.namenodes().map(|(node, namenode)| namenode_row(node, namenode, start)));
    for (node, journal) in journals() {
        let note = text!("scene-hdfs-epoch", epoch = journal.storage.journal.promised);
        let mut row = Track::new(Header::node(node).note(note));
        row.spans = edit_spans(&journal.storage.journal.edits, start).collect();
        tracks.rows.push(row);
    }
    scene.board = Some(Board::Logs(tracks));
    scene.counters = counters(cluster);
    scene.legend = vec![
        Chip::new(text!("scene-committed")).hue(DATA_HUE),
        Chip::new(text!("scene-uncommitted")).hue(DATA_HUE).fill(Fill::Pending),
        Chip::new(text!("scene-hdfs-rejected")).fill(Fill::Lost),
    ];
}

fn namenode_row(node: u32, namenode: &NameNode, start: usize) -> Track {
    let mut header = Header::node(node);
    if namenode.epoch > 0 {
        header = header.note(text!("scene-hdfs-epoch", epoch = namenode.epoch));
    }
    let has_aborted = namenode.state == State::Aborted;
    let mut row = Track::new(header);
    for span in edit_spans(&namenode.log, start) {
        row.spans.push(match span.from < namenode.applied {
            true => span,
            false if has_aborted => span.fill(Fill::Lost).id("rejected"),
            false => span.fill(Fill::Pending).id("uncommitted"),
        });
    }
    if has_aborted && !namenode.fenced_by.is_empty() {
        row.note = Note::new(text!("scene-hdfs-old-epoch", epoch = namenode.epoch), Tone::Bad);
    }
    row
}

fn edit_spans(edits: &Chunked<Edit>, start: usize) -> impl Iterator<Item = Span> {
    (start..edits.len()).filter_map(|index| {
        let name = match edits.get(index)? {
            Edit::Create(_) => "create",
            Edit::AddBlock => "addBlock",
            Edit::SetGenerationStamp => "stamp",
            Edit::UpdateBlock(_) => "update",
            Edit::Close(_) => "close",
            Edit::Rename(..) => "rename",
        };
        Some(Span::bar(index as u64, index as u64 + 1).label(name).hue(DATA_HUE))
    })
}

fn counters(cluster: &Cluster<'_>) -> Vec<Counter> {
    let active = cluster.namenodes().filter(|(_, node)| node.is_active()).count() as u64;
    let rejected = cluster.namenodes().map(|(_, node)| node.rejected_edits()).sum();
    vec![
        Counter::count(text!("scene-hdfs-active-namenodes"), active).tone(if active == 1 {
            Tone::Good
        } else {
            Tone::Warning
        }),
        Counter::count(text!("scene-hdfs-edits-committed"), cluster.committed().0),
        Counter::count(text!("scene-hdfs-edits-rejected"), rejected),
    ]
}
