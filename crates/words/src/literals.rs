//! The string literals in each system's source code.
//!
//! Systems do not declare which states and facts their nodes can show; they name them where they build a view. These literals
//! are a superset of those names, which is enough to tell that a condition asks for something that a system does not have.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use crate::read;

/// Precedes a literal that is directly the label of a fact.
const FACT_MARK: char = '!';

/// Modules of `netsplit-parts` that describe systems, and so add nothing to what a node shows.
const NOT_PARTS: [&str; 6] = ["aliases", "compat", "declare", "lib", "operations", "record"];

/// One line for each system: its folder's name, then the literals of that folder and of the shared parts that it uses, separated
/// by tabs. A literal that is the first argument of `Item::Fact` also appears with a leading `!`.
///
/// # Errors
/// A folder or a file cannot be read.
pub fn gather(root: &Path) -> Result<String, String> {
    let source = root.join("crates/protocols");
    let parts = modules(&source.join("parts/src"), &["tests"])?;
    // Many systems use a constant of the Raft or Paxos part without showing its roles, which are in its `show` module.
    let parts_without_views = modules(&source.join("parts/src"), &["tests", "show"])?;
    let mut out = String::new();
    for (folder, code) in modules(&source.join("systems"), &["tests"])? {
        let parts = if code.contains("show::") { &parts } else { &parts_without_views };
        let (mut pending, mut used, mut found) = (vec![&code], BTreeSet::new(), BTreeSet::new());
        while let Some(code) = pending.pop() {
            literals(code, &mut found);
            let is_used = |name: &String| code.contains(&format!("{name}::"));
            pending.extend(
                parts.iter().filter(|(name, _)| is_used(name) && used.insert(*name)).map(|(_, code)| code),
            );
        }
        out += &[folder].into_iter().chain(found).collect::<Vec<_>>().join("\t");
        out.push('\n');
    }
    Ok(out)
}

/// The code of each module in a folder, by name, without comment lines and without the submodules in `skipped`.
fn modules(folder: &Path, skipped: &[&str]) -> Result<BTreeMap<String, String>, String> {
    let mut modules = BTreeMap::new();
    for path in entries(folder)? {
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let code = code(&path, skipped)?;
        if !NOT_PARTS.contains(&name.as_str()) && !code.is_empty() {
            modules.insert(name, code);
        }
    }
    Ok(modules)
}

fn code(path: &Path, skipped: &[&str]) -> Result<String, String> {
    if path.file_stem().is_some_and(|name| skipped.iter().any(|skip| name == *skip)) {
        Ok(String::new())
    } else if path.is_dir() {
        entries(path)?.iter().map(|path| code(path, skipped)).collect()
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        let text = read(path)?;
        let lines = text.lines().take_while(|line| *line != "mod tests {");
        Ok(lines
            .map(str::trim)
            .filter(|line| !line.starts_with("//"))
            .flat_map(|line| [line, "\n"])
            .collect())
    } else {
        Ok(String::new())
    }
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(entries.filter_map(|entry| Some(entry.ok()?.path())).collect())
}

/// Adds the literals that fit on one line.
fn literals(code: &str, into: &mut BTreeSet<String>) {
    let mut before = "";
    for line in code.lines() {
        for (index, piece) in line.split('"').enumerate().filter(|(_, piece)| !piece.is_empty()) {
            if index % 2 == 0 {
                before = piece;
                continue;
            }
            if before.ends_with("Item::Fact(") {
                into.insert(format!("{FACT_MARK}{piece}"));
            }
            into.insert(piece.to_owned());
        }
    }
}
