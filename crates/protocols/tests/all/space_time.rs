//! A helper for the systems whose board is a space-time diagram.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot_with_selection;
use netsplit_lab::scene::{Board, SpaceTime};

/// Returns the diagram at the cursor, with this event selected.
pub fn diagram(run: &Experiment, selected: Option<&str>) -> SpaceTime {
    match stage_snapshot_with_selection(run, &run.frame(), None, &[], selected).scene.board {
        Some(Board::SpaceTime(diagram)) => SpaceTime::clone(&diagram),
        other => panic!("{other:?}"),
    }
}
