//! Gives the boards of two compared runs one scale, so that equal amounts look equal.

use netsplit_sim::scene::{Board, GraphLevel, Phase, Tracks, Tray, TrayContents};

use crate::snapshot::Snapshot;

impl Snapshot {
    /// Widens the board's scale so that it would also fit the board of `other`. Call it on both runs.
    pub fn share_scale(&mut self, other: &Self) {
        match (&mut self.scene.board, &other.scene.board) {
            (Some(Board::Queue(_)), Some(Board::Queue(queue))) => {
                self.compared_queues = queue.phases.iter().map(longest_queue).collect();
            }
            (Some(Board::Clocks(tracks)), Some(Board::Clocks(other))) => share_levels(tracks, other),
            _ => {}
        }
    }
}

/// Returns the number of items in a phase's fullest tray.
fn longest_queue(phase: &Phase<Tray>) -> u64 {
    phase.items.iter().map(item_count).max().unwrap_or(0)
}

pub(crate) fn item_count(tray: &Tray) -> u64 {
    tray.contents.iter().map(|TrayContents { count, .. }| count).sum()
}

/// Gives each graph the vertical axis of its counterpart, if that reaches higher.
fn share_levels(tracks: &mut Tracks, other: &Tracks) {
    let top = |levels: &[GraphLevel]| levels.last().map_or(0.0, |level| level.value);
    for (graph, other) in tracks.graphs.iter_mut().zip(&other.graphs) {
        if top(&other.levels) > top(&graph.levels) {
            graph.levels.clone_from(&other.levels);
        }
    }
}
