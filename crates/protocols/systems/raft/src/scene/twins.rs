//! Completes the picture of a cluster with a Byzantine server: which copy a follower hears, and where the logs disagree.

use netsplit_parts::raft::{Entry, Replica, Role};
use netsplit_sim::scene::{
    Board, Bracket, Chip, Counter, Note, Scene, SceneContext, SpanForm, Tone, Track, Tracks,
};
use netsplit_sim::{NodeId, text};

use crate::server::Server;

/// The number of entries at the end of the logs that are searched for disagreements.
const COMPARED_ENTRIES: u64 = 400;

/// Returns the replicas of the servers that have started, each with its node.
pub(super) fn started<'a>(
    servers: &[(usize, &'a Server)],
    context: &SceneContext<'_>,
) -> Vec<(u32, &'a Replica)> {
    let replicas = servers.iter().map(|(node, server)| (*node as u32, &server.replica));
    replicas.filter(|(node, _)| context.is_present(*node)).collect()
}

pub(super) fn complete(scene: &mut Scene, servers: &[(usize, &Server)], context: &SceneContext<'_>) {
    let replicas = started(servers, context);
    let replica = |node: u32| replicas.iter().find(|(own, _)| *own == node).map(|(_, replica)| *replica);
    add_flows_from_twins(scene, &|node| replica(node).is_some_and(|it| it.role == Role::Leader), context);
    let (byzantine, correct): (Vec<&Replica>, Vec<_>) =
        replicas.iter().map(|(_, it)| *it).partition(|it| context.core.is_byzantine(it.me()));
    let Some(Board::Logs(board)) = &mut scene.board else { return };
    if byzantine.iter().any(|replica| replica.role == Role::Leader) {
        // These compare the logs with that of the leader, which now has two.
        board.brackets.clear();
        board
            .rows
            .iter_mut()
            .filter(|row| row.note.tone == Tone::Warning)
            .for_each(|row| row.note = Note::default());
    }
    let found: Vec<_> = (board.to.saturating_sub(COMPARED_ENTRIES) + 1..=board.to)
        .filter_map(|index| Disagreement::at(index, &correct))
        .collect();
    for row in &mut board.rows {
        if let Some(replica) = row.header.node.and_then(replica) {
            mark_entries(row, replica, &found);
        }
    }
    if let (Some(first), Some(last), Some(counter)) = (found.first(), found.last(), scene.counters.last_mut())
    {
        first.explain(board, last.index, context);
        scene.legend.insert(1, Chip::new(text!("twins-legend-conflict")).tone(Tone::Bad));
        if first.is_committed {
            // The other side's entries are not missing from a log that has diverged.
            board.rows.iter_mut().for_each(|row| row.spans.retain(|span| span.id != "missing"));
            *counter =
                Counter::new(text!("twins-committed-logs"), text!("twins-logs-differ")).tone(Tone::Bad);
        }
    }
}

/// A follower knows only the identity of its leader, so its arrow starts at the original. This draws it from each copy
/// that leads and can reach the follower.
fn add_flows_from_twins(scene: &mut Scene, leads: &dyn Fn(u32) -> bool, context: &SceneContext<'_>) {
    for mut flow in std::mem::take(&mut scene.flows) {
        let is_heard = |node: u32| leads(node) && context.can_reach(node, flow.to);
        if let Some(twin) = context.core.twin_of(NodeId(flow.from)).filter(|twin| is_heard(twin.0)) {
            if is_heard(flow.from) {
                scene.flows.push(flow.clone());
            }
            flow.from = twin.0;
        }
        scene.flows.push(flow);
    }
}

/// An index at which two correct servers have different entries, which are committed or from the same term.
struct Disagreement<'a> {
    index: u64,
    servers: [NodeId; 2],
    /// The first server's entry.
    entry: &'a Entry,
    is_committed: bool,
}

impl<'a> Disagreement<'a> {
    fn at(index: u64, correct: &[&'a Replica]) -> Option<Self> {
        let entries = || correct.iter().filter_map(|replica| Some((*replica, replica.log.get(index)?)));
        let pairs = entries().flat_map(|first| entries().map(move |second| (first, second)));
        let conflicts = pairs.filter_map(|((a, entry), (b, other))| {
            let is_committed = a.commit.min(b.commit) >= index;
            let is_conflict = entry != other && (is_committed || entry.term == other.term);
            is_conflict.then(|| Self { index, servers: [a.me(), b.me()], entry, is_committed })
        });
        conflicts.min_by_key(|conflict| !conflict.is_committed)
    }

    /// Replaces the commit index, which the servers no longer share, with a bracket up to `last_index`.
    fn explain(&self, board: &mut Tracks, last_index: u64, context: &SceneContext<'_>) {
        let [a, b] = self.servers.map(|server| context.name(server.0));
        let text = if self.is_committed {
            text!("twins-disagreement", a = a, b = b)
        } else {
            text!("twins-mismatch", a = a, b = b)
        };
        let note = Note::new(text, Tone::Bad);
        board.brackets = vec![Bracket::new("disagreement-range", self.index - 1, last_index, note)];
        board.markers.clear();
    }
}

/// Colors the entries that differ from the first server's. If they have the same term, nothing else tells them apart.
fn mark_entries(row: &mut Track, replica: &Replica, disagreements: &[Disagreement<'_>]) {
    for span in std::mem::take(&mut row.spans) {
        let is_disputed = disagreements.iter().any(|it| (span.from + 1..=span.to).contains(&it.index));
        if span.form != SpanForm::Cells || span.id == "truncated" || !is_disputed {
            row.push(span);
            continue;
        }
        for index in span.from + 1..=span.to {
            let mut cell = span.clone();
            cell.from = index - 1;
            cell.to = index;
            if let Some(disagreement) = disagreements.iter().find(|it| it.index == index) {
                let differs = replica.log.get(index) != Some(disagreement.entry);
                cell = cell.id("disagreement").tone(if differs { Tone::Bad } else { Tone::Normal });
            }
            row.push(cell);
        }
    }
}
