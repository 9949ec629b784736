//! Finds the board parts that each system needs.
//!
//! `netsplit-stage` draws boards with four modules, which it calls through function pointers. Each becomes a
//! part. The call graph does not connect a system to them, so this module reads the systems' source code.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use super::plan::leading_identifier;
use crate::Result;

/// A board part's name is this prefix followed by the name of its module.
pub const BOARD_PART_PREFIX: &str = "board_";
const MODULE_PREFIX: &str = "netsplit_stage::boards::";
/// Each module, with the variants of `Board` that it draws.
const MODULES: [(&str, &[&str]); 4] = [
    ("tracks", &["Logs", "KeySpace", "Ring", "Clocks"]),
    ("table", &["Placement", "Versions", "Views"]),
    ("queue", &["Queue"]),
    ("dataflow", &["Dataflow"]),
];

/// The names of the board parts that each system needs, by the system's folder name.
pub type BoardNeeds = BTreeMap<String, Vec<String>>;

/// Returns the name of the board part that a function belongs to, judging by its name.
pub fn owning_board(function_name: &str) -> Option<String> {
    let module = leading_identifier(function_name.split_once(MODULE_PREFIX)?.1);
    MODULES.iter().any(|(name, _)| *name == module).then(|| format!("{BOARD_PART_PREFIX}{module}"))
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
    let is_used = |variant: &&str| source.contains(&format!("Board::{variant}"));
    let used = MODULES.iter().filter(|(_, variants)| variants.iter().any(is_used));
    used.map(|(module, _)| format!("{BOARD_PART_PREFIX}{module}")).collect()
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
