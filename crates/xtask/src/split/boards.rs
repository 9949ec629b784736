//! Finds the board parts that each system needs.
//!
//! `netsplit-stage` draws boards and machines with modules that it calls through function pointers. Each becomes a
//! part. The call graph does not connect a system to them, so this module reads the systems' source code.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::Result;

/// A board part's name is this prefix followed by the name of its module.
pub const BOARD_PART_PREFIX: &str = "board_";
/// The path of each module, with the expressions by which a system builds what the module draws.
const MODULES: [(&str, &[&str]); 12] = [
    ("boards::chain", &["Board::Chain"]),
    // A submodule comes before its parent, because the first match decides.
    ("boards::tracks::lanes", &["board.lanes ="]),
    ("boards::tracks", &["Board::Logs", "Board::KeySpace", "Board::Ring", "Board::Clocks"]),
    ("boards::table", &["Board::Placement", "Board::Versions", "Board::Views"]),
    ("boards::queue", &["Board::Queue"]),
    ("boards::dataflow", &["Board::Dataflow"]),
    ("boards::inventory", &["Board::Inventory"]),
    ("boards::graph", &["Graph::default"]),
    ("boards::panels", &["Board::Panels"]),
    ("map::stream", &["scene.stream ="]),
    ("map::topology", &["scene.topology ="]),
    ("map::machines", &["scene.machines =", "scene.machines.push"]),
];

/// The names of the board parts that each system needs, by the system's folder name.
pub type BoardNeeds = BTreeMap<String, Vec<String>>;

/// Returns the name of the board part that a function belongs to, judging by its name.
pub fn owning_board(function_name: &str) -> Option<String> {
    let mut paths = function_name.split("netsplit_stage::").skip(1);
    let is_inside =
        |path: &str, module: &str| path.strip_prefix(module).is_some_and(|rest| rest.starts_with("::"));
    let (module, _) = paths.find_map(|path| MODULES.iter().find(|(module, _)| is_inside(path, module)))?;
    Some(part_name(module))
}

fn part_name(module: &str) -> String {
    format!("{BOARD_PART_PREFIX}{}", module.rsplit("::").next().unwrap_or_default())
}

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
    let used = MODULES.iter().filter(|(_, expressions)| expressions.iter().any(|text| source.contains(text)));
    used.map(|(module, _)| part_name(module)).collect()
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
        assert_eq!(parts_used_by(source), ["board_tracks", "board_table"]);
        assert_eq!(owning_board("netsplit_stage::boards::queue::draw").as_deref(), Some("board_queue"));
        assert_eq!(owning_board("netsplit_stage::boards::select"), None);
    }
}
