//! Finds the board parts that each system needs.
//!
//! `netsplit-stage` draws each kind of board or map in a part of its own. The call graph does not connect a system
//! to those parts, so this module reads the systems' source code.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use netsplit_on_demand::part::*;

use crate::Result;

/// The name of each part, with the expressions by which a system builds what the part draws.
const BOARD_PARTS: &[(&str, &[&str])] = &[
    (BOARD_CHAIN, &["Board::Chain"]),
    (BOARD_SPACE_TIME, &["SpaceTime::new"]),
    (BOARD_TARGETS, &["SpaceTime::new", "context.selected", "FollowedKey::choose"]),
    (BOARD_KEY, &["FollowedKey::choose"]),
    (BOARD_TREND, &["table.trend ="]),
    (BOARD_LANES, &["board.lanes ="]),
    (BOARD_TRACKS, &["Board::Logs", "Board::KeySpace", "Board::Ring", "Board::Clocks"]),
    (BOARD_FOLDED, &["Folding::new", ".log_board("]),
    (BOARD_TABLE, &["Board::Placement", "Board::Versions", "Board::Views"]),
    (BOARD_TRANSACTIONS, &["Board::Transactions"]),
    (BOARD_QUEUE, &["Board::Queue"]),
    (BOARD_DATAFLOW, &["Board::Dataflow"]),
    (BOARD_INVENTORY, &["Board::Inventory"]),
    (BOARD_GRAPH, &["Graph::default"]),
    (BOARD_PANELS, &["Board::Panels"]),
    (BOARD_STREAM, &["stream: Some("]),
    (BOARD_TOPOLOGY, &["scene.topology ="]),
    (BOARD_OVERLAY, &["Board::Routing", "topology.ring ="]),
    (BOARD_MACHINES, &["scene.machines =", "scene.machines.push"]),
];

/// The names of the board parts that each system needs, by the system's folder name.
type BoardNeeds = BTreeMap<String, Vec<String>>;

/// Scans every system in the folder `systems`.
pub fn board_needs(systems: &Path) -> Result<BoardNeeds> {
    let mut needs = BoardNeeds::new();
    for system in list(systems)? {
        let name = system.file_name().unwrap_or_default().to_string_lossy().into_owned();
        needs.insert(name, parts_used_by(&read_sources(&system.join("src"))?));
    }
    Ok(needs)
}

fn parts_used_by(source: &str) -> Vec<String> {
    let used =
        BOARD_PARTS.iter().filter(|(_, expressions)| expressions.iter().any(|text| source.contains(text)));
    used.map(|&(part, _)| part.to_owned()).collect()
}

fn list(folder: &Path) -> Result<Vec<std::path::PathBuf>> {
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(entries.filter_map(|entry| Some(entry.ok()?.path())).collect())
}

/// Returns the concatenated contents of a file, or of all files in a folder.
fn read_sources(path: &Path) -> Result<String> {
    if path.is_dir() {
        return list(path)?.iter().map(|entry| read_sources(entry)).collect();
    }
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_system_needs_the_parts_of_the_boards_that_it_builds() {
        let source = "if wants(BoardKind::Queue) { Board::Ring(ring) } else { Board::Views(table) }";
        assert_eq!(parts_used_by(source), [BOARD_TRACKS, BOARD_TABLE]);
    }
}
