//! Extracts the string literals from each system's source code, as builds did before systems declared their vocabulary.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use crate::{list_dir, read};

#[deprecated = "use `collect`"]
pub fn gather(root: &Path) -> Result<String, String> {
    collect(root)
}

/// The prefix that marks a literal as the label of a fact.
const FACT_MARK: char = '!';

/// Modules of `netsplit-parts` that only declare systems, and so contribute nothing that a node displays.
const IGNORED_MODULES: [&str; 6] = ["aliases", "compat", "declare", "lib", "operations", "record"];

/// Returns one tab-separated line per system: its directory name, then the literals in its code and in the
/// shared parts that it uses. A literal that is the first argument of `Item::Fact` also appears with a
/// leading `!`.
///
/// # Errors
/// A directory or a file cannot be read.
pub fn collect(root: &Path) -> Result<String, String> {
    let source = root.join("crates/protocols");
    let parts = read_modules(&source.join("parts/src"), &["tests"])?;
    // Many systems use only a constant from the Raft or Paxos part. The role names in such a part's `views`
    // module count only for systems that refer to that module.
    let parts_without_views = read_modules(&source.join("parts/src"), &["tests", "views"])?;
    let mut output = String::new();
    for (folder, code) in read_modules(&source.join("systems"), &["tests"])? {
        let parts = if code.contains("views::") { &parts } else { &parts_without_views };
        // Follow `module::` references transitively, from the system into the shared parts.
        let mut pending = vec![&code];
        let mut visited_parts = BTreeSet::new();
        let mut literals = BTreeSet::new();
        while let Some(code) = pending.pop() {
            extract_literals(code, &mut literals);
            for (name, part_code) in parts {
                if code.contains(&format!("{name}::")) && visited_parts.insert(name) {
                    pending.push(part_code);
                }
            }
        }
        output += &[folder].into_iter().chain(literals).collect::<Vec<_>>().join("\t");
        output.push('\n');
    }
    Ok(output)
}

/// Returns the files that [`collect`] reads, for a build script to watch.
///
/// # Errors
/// A directory cannot be read.
pub fn sources(root: &Path) -> Result<Vec<PathBuf>, String> {
    let source = root.join("crates/protocols");
    Ok([rust_files(&source.join("parts/src"), &["tests"])?, rust_files(&source.join("systems"), &["tests"])?]
        .concat())
}

/// Returns the source code of each module in a directory, keyed by name, without the submodules in `skipped`.
fn read_modules(folder: &Path, skipped: &[&str]) -> Result<BTreeMap<String, String>, String> {
    let mut modules = BTreeMap::new();
    for path in list_dir(folder)? {
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let code = read_code(&path, skipped)?;
        if !IGNORED_MODULES.contains(&name.as_str()) && !code.is_empty() {
            modules.insert(name, code);
        }
    }
    Ok(modules)
}

/// Concatenates the Rust code in a file or directory, without comment lines and inline test modules.
fn read_code(path: &Path, skipped: &[&str]) -> Result<String, String> {
    let mut code = String::new();
    for file in rust_files(path, skipped)? {
        let text = read(&file)?;
        let lines = text.lines().take_while(|line| *line != "mod tests {").map(str::trim);
        code.extend(lines.filter(|line| !line.starts_with("//")).flat_map(|line| [line, "\n"]));
    }
    Ok(code)
}

/// Lists the Rust files at or below `path`, without the modules in `skipped`.
fn rust_files(path: &Path, skipped: &[&str]) -> Result<Vec<PathBuf>, String> {
    if path.file_stem().is_some_and(|name| skipped.iter().any(|skip| name == *skip)) {
        Ok(Vec::new())
    } else if path.is_dir() {
        let files: Result<Vec<_>, _> = list_dir(path)?.iter().map(|path| rust_files(path, skipped)).collect();
        Ok(files?.concat())
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        Ok(vec![path.to_owned()])
    } else {
        Ok(Vec::new())
    }
}

/// Adds the single-line string literals in `code` to `literals`.
fn extract_literals(code: &str, literals: &mut BTreeSet<String>) {
    let mut preceding_code = "";
    for line in code.lines() {
        // Splitting at quotes gives pieces that alternate between code and literals.
        for (index, piece) in line.split('"').enumerate().filter(|(_, piece)| !piece.is_empty()) {
            if index % 2 == 0 {
                preceding_code = piece;
                continue;
            }
            if preceding_code.ends_with("Item::Fact(") {
                literals.insert(format!("{FACT_MARK}{piece}"));
            }
            literals.insert(piece.to_owned());
        }
    }
}
