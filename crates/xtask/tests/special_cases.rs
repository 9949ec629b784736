//! Counts the lines of shared code that name a particular system, or that ask what kind of run this is.
//!
//! To remove such a line, declare a capability in `netsplit_parts::capabilities`, add a method to `Runner`, `Grader` or
//! `Presenter` in `netsplit-lab`, or add a field to the page's `ScreenLayout`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The code that all systems share. It omits the tables of all systems, and the tools that build and test the project.
const SHARED_FOLDERS: [&str; 8] = [
    "crates/sim/src",
    "crates/protocols/parts/src",
    "crates/scenario/src",
    "crates/stage/src",
    "crates/lab/src",
    "crates/wasm/src",
    "crates/cli/src",
    "web/src",
];
/// The names of the modules that serve only one system or one kind of run, and may therefore name it.
const DEDICATED_MODULES: &[&str] = &[
    "design",
    "build",
    "otlp",
    "review",
    "trace_import",
    "code",
    "exercise",
    "maelstrom",
    "kafka",
    "kubernetes",
    "manifest",
    "monitoring",
];
/// The ways to ask what kind of run this is.
const KIND_CHECKS: [&str; 8] = [
    "design::PATTERN",
    "code::PATTERN",
    "has_cluster(",
    "is_design(",
    "runs_code(",
    ".design()",
    ".design.is_",
    "Definition::Design =>",
];
/// The ids of systems that are also ordinary words, patterns or formats, and so count only in an import.
const AMBIGUOUS_IDS: [&str; 8] =
    ["chain", "design", "leases", "load_balancing", "ping", "prometheus", "ring", "search"];

/// The number of lines that remain in each file. Do not raise these.
const EXCEPTIONS: &[(&str, usize)] = &[
    // The places that choose an implementation for a kind of run.
    ("crates/lab/src/run/runner.rs", 1),
    ("crates/lab/src/check/grader.rs", 1),
    ("crates/lab/src/present/presenter.rs", 1),
    ("web/src/session/loading/systems.rs", 2),
    ("web/src/app/registry.rs", 1),
    // Designs and programs have fields of their own in the document format.
    ("crates/scenario/src/catalogue.rs", 2),
    ("crates/scenario/src/document.rs", 1),
    ("crates/scenario/src/schema/mod.rs", 2),
    ("crates/scenario/src/validate/document.rs", 3),
    ("crates/scenario/src/validate/shorthand.rs", 1),
    ("crates/scenario/src/validate/timeline.rs", 2),
    ("crates/lab/src/catalog/declarations.rs", 1),
    ("crates/lab/src/catalog/defaults.rs", 1),
    // A design's parameters belong to its parts.
    ("crates/lab/src/batch/sweep/variation.rs", 1),
    ("crates/cli/src/commands/compare.rs", 1),
    ("crates/lab/src/run/branches/diff.rs", 1),
    ("crates/lab/src/teach/lesson/edits.rs", 1),
    ("web/src/session/course/model.rs", 1),
    ("web/src/session/settings/difference.rs", 2),
    // A manifest or a rule file opens as a run of its system.
    ("crates/lab/src/catalog/import/mod.rs", 1),
    ("crates/lab/src/catalog/import/rules.rs", 1),
    ("crates/lab/src/catalog/import/source.rs", 1),
    ("web/src/site/open_file/import.rs", 1),
    // The gallery lists designs as a category of their own.
    ("crates/lab/src/catalog/gallery.rs", 1),
    ("web/src/site/pages/gallery_index.rs", 2),
    // The commands of `kubectl` have an encoding of their own, in a design too.
    ("crates/lab/src/catalog/action_params.rs", 1),
    // The front page of `lab` re-exports `promql`.
    ("crates/lab/src/lib.rs", 1),
    // Released documents.
    ("crates/scenario/src/migrate.rs", 1),
    // The search excuses the availability that a Maelstrom workload requires.
    ("crates/lab/src/batch/search/fairness.rs", 1),
    // The workbench's first system.
    ("web/src/session/navigation/request.rs", 1),
];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn file_names(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(root().join(folder)).unwrap();
    entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect()
}

/// Lists the Rust files below a folder, without dedicated modules and tests.
fn shared_files(folder: &str) -> Vec<String> {
    let mut files = Vec::new();
    for name in file_names(folder) {
        let (path, module) = (format!("{folder}/{name}"), name.trim_end_matches(".rs"));
        if DEDICATED_MODULES.contains(&module) || module.ends_with("tests") {
            continue;
        }
        if name.ends_with(".rs") {
            files.push(path);
        } else if root().join(&path).is_dir() {
            files.extend(shared_files(&path));
        }
    }
    files
}

#[test]
fn shared_code_gains_no_special_cases() {
    let mut patterns = KIND_CHECKS.map(str::to_owned).to_vec();
    for id in file_names("crates/protocols/systems") {
        patterns.push(format!("netsplit_protocols::systems::{id}"));
        patterns.extend((!AMBIGUOUS_IDS.contains(&id.as_str())).then(|| format!("\"{id}\"")));
    }
    patterns
        .extend(["netsplit_protocols::systems::{", "KUBERNETES", "monitoring::SYSTEM"].map(str::to_owned));

    let mut counts = BTreeMap::new();
    for file in SHARED_FOLDERS.into_iter().flat_map(shared_files) {
        let source = fs::read_to_string(root().join(&file)).unwrap();
        let lines = source.lines().take_while(|line| *line != "mod tests {").map(str::trim_start);
        for line in lines.filter(|line| !line.starts_with("//")) {
            // The name of a part says where code is downloaded, and decides nothing.
            let line = line.replace("part::KUBERNETES", "");
            if patterns.iter().any(|pattern| line.contains(pattern)) {
                println!("{file}: {line}");
                *counts.entry(file.clone()).or_insert(0) += 1;
            }
        }
    }
    assert_eq!(counts, EXCEPTIONS.iter().map(|(file, count)| ((*file).to_owned(), *count)).collect());
}
