//! Declares the parts of the page, and how they depend on each other. A system or a board needs no row here.

use std::collections::BTreeMap;

use netsplit_on_demand::part::*;

use super::boards::board_needs;
use crate::Result;
use crate::workspace::root;

/// The name of the main module, wherever it is listed with the parts.
pub const MAIN: &str = "main";
/// The folder with the systems' crates.
pub const SYSTEMS_FOLDER: &str = "crates/protocols/systems";

/// Each feature's part, its bases, and its Fluent files in `static/locales`.
///
/// A *base* always loads with the part, which therefore leaves out whatever the base has.
const FEATURES: &[(&str, &[&str], &[&str])] = &[
    (APP, &[], &["page", "site", "welcome", "workbench"]),
    (FIGURE, &[], &["figure"]),
    (FIGURE_SOURCE, &[FIGURE, VALIDATOR], &[]),
    (FIGURE_PLOTS, &[FIGURE], &[]),
    (VIEWER, &[APP], &["view", "status", "outcomes"]),
    (VALIDATOR, &[], &["problems"]),
    (COMPARE, &[VIEWER], &["compare"]),
    (STYLES, &[], &[]),
    (TWINS, &[VIEWER], &["twins"]),
    (SPEECH, &[], &["speech"]),
    (NARRATION, &[], &["harm", "narration"]),
    (CAPTION, &[VIEWER, NARRATION], &[]),
    (
        WORKBENCH,
        &[COMPARE, STYLES],
        &["advice", "files", "lesson", "panels", "practice-kinds", "results", "work"],
    ),
    (PANELS, &[WORKBENCH, CAPTION], &[]),
    (DECLARATIONS, &[], &[]),
    // Any change to a run waits for the catalog, and from then on every scenario has to be checked.
    (CATALOG, &[DECLARATIONS, VALIDATOR], &[]),
    (LIBRARY, &[], &["offline"]),
    (PAGES, &[PANELS, TWINS, LIBRARY, CATALOG], &["lookup", "plan", "topics", "work-page"]),
    (REFERENCE, &[PAGES], &[]),
    (GLOSSARY, &[APP], &[]),
    (SHEETS, &[WORKBENCH, CATALOG], &["cap", "sweep"]),
    (
        FINDER,
        &[WORKBENCH, TWINS, CATALOG, CAPTION],
        &["counterexample", "explain", "interleavings", "report", "search"],
    ),
    (FIGURE_EXPORT, &[WORKBENCH, FIGURE_SOURCE], &["figure-export"]),
    (SCORECARD, &[FIGURE_SOURCE, NARRATION, CATALOG], &["outcomes", "scorecard"]),
    (SCORECARD_REASON, &[FIGURE_SOURCE, NARRATION], &["counterexample", "explain", "outcomes", "report"]),
    (SCORECARD_PAGE, &[SCORECARD, WORKBENCH], &["scorecard-page"]),
    (QUIZ, &[WORKBENCH], &["quiz"]),
    (PRACTICE, &[WORKBENCH, VALIDATOR], &["practice"]),
    (STORY_EDITOR, &[QUIZ, TWINS, CATALOG], &["story-editor"]),
    (CHECKERS, &[], &[]),
    // These boards have messages of their own.
    (BOARD_SPACE_TIME, &[], &["space-time-board"]),
    (BOARD_KEY, &[], &["key-board"]),
    (BOARD_FOLDED, &[BOARD_TRACKS], &[]),
    (BOARD_TRANSACTIONS, &[], &["transactions-board"]),
    (DESIGN, &[VIEWER, DECLARATIONS], &["design"]),
    (DESIGN_CHECKS, &[DESIGN, VALIDATOR], &[]),
    (BUILD, &[DESIGN, STYLES], &["build", "trace"]),
    (DESIGN_EDITOR, &[BUILD, DESIGN_CHECKS, WORKBENCH, CATALOG], &["inspector"]),
    (TRACE_IMPORT, &[DESIGN_CHECKS, CATALOG], &["import"]),
    (IMPORT_PAGE, &[TRACE_IMPORT, DESIGN_EDITOR], &["import-page"]),
    (REVIEW, &[DESIGN_CHECKS, "load_balancing", CATALOG], &["review"]),
    (REVIEW_PAGE, &[REVIEW, DESIGN_EDITOR], &["review-page"]),
    (KUBERNETES, &[VIEWER, STYLES], &["kubectl"]),
    (MANIFEST, &[KUBERNETES, WORKBENCH, CATALOG], &[]),
    (SCRIPT, &[], &[]),
    ("isolation", &[SCRIPT], &[]),
    (CONSOLE, &[SCRIPT, WORKBENCH, CATALOG], &["console"]),
    (PROMETHEUS, &[VIEWER], &["promql"]),
    (DASHBOARD, &[PROMETHEUS, STYLES], &["dashboard"]),
    (LECTURE, &[WORKBENCH, SPEECH], &["lecture"]),
    (LECTURE_DESIGN, &[LECTURE, BUILD], &[]),
    (LECTURE_CHART, &[LECTURE, DASHBOARD], &[]),
    (MAELSTROM, &[VIEWER, CHECKERS], &[]),
    (CODE, &[MAELSTROM, WORKBENCH], &["editor", "exercise"]),
];

/// The parts that are cached for offline use only after a visitor has opened them.
pub const OPTIONAL_PARTS: &[&str] = &[
    KUBERNETES,
    MANIFEST,
    "docker",
    PROMETHEUS,
    DASHBOARD,
    BOARD_INVENTORY,
    BOARD_GRAPH,
    BOARD_MACHINES,
    "flink",
    BOARD_PANELS,
    BOARD_STREAM,
    CODE,
    MAELSTROM,
    BOARD_TOPOLOGY,
    LECTURE,
    LECTURE_DESIGN,
    LECTURE_CHART,
    REFERENCE,
    TRACE_IMPORT,
    IMPORT_PAGE,
    QUIZ,
    PRACTICE,
    STORY_EDITOR,
];

/// Every part of the page.
pub struct Parts {
    /// The direct bases of each part, by its name.
    pub bases: BTreeMap<String, Vec<String>>,
    /// The names of the parts that are systems.
    pub systems: Vec<String>,
}

impl Parts {
    pub fn load() -> Result<Self> {
        let mut bases = board_needs(&root().join(SYSTEMS_FOLDER))?;
        let systems: Vec<String> = bases.keys().cloned().collect();
        let boards: Vec<String> = bases.values().flatten().cloned().collect();
        bases.extend(boards.into_iter().map(|board| (board, Vec::new())));
        for system in &systems {
            bases.insert([system, NARRATION_SUFFIX].concat(), vec![system.clone(), NARRATION.to_owned()]);
        }
        for &(name, feature_bases, _) in FEATURES {
            bases
                .entry(name.to_owned())
                .or_default()
                .extend(feature_bases.iter().map(|&base| base.to_owned()));
        }
        Ok(Self { bases, systems })
    }

    /// Returns the direct and indirect bases of a part. The list may contain duplicates.
    pub fn all_bases(&self, part: &str) -> Vec<&str> {
        let direct = self.bases.get(part).into_iter().flatten();
        direct.flat_map(|base| self.all_bases(base).into_iter().chain([base.as_str()])).collect()
    }
}

/// Returns the parts that have the messages of the shared Fluent file with this stem.
pub fn parts_of_messages(file_stem: &str) -> Vec<&'static str> {
    let parts_of =
        |stem| Vec::from_iter(FEATURES.iter().filter(|(.., files)| files.contains(&stem)).map(|it| it.0));
    // A file such as `practice-raft-votes` goes with `practice`, unless it is listed itself.
    let candidates = [parts_of(file_stem), parts_of(file_stem.split('-').next().unwrap_or_default())];
    candidates.into_iter().find(|parts| !parts.is_empty()).unwrap_or_else(|| vec![MAIN])
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Scripts and `concat!` cannot read a Rust constant, so these files spell the names.
    #[test]
    fn names_that_are_spelled_out_match_their_constants() {
        let in_saved_page = [
            FINDER,
            PAGES,
            SHEETS,
            GLOSSARY,
            LECTURE,
            FIGURE_PLOTS,
            BUILD,
            LECTURE_DESIGN,
            DASHBOARD,
            LECTURE_CHART,
            INTERPRETER,
        ];
        for (file, parts) in [
            ("web/onefile.js", &in_saved_page[..]),
            ("web/parts.js", &[LIBRARY, STYLES]),
            ("web/figure/app.js", &[FIGURE]),
            ("web/boot.js", &[APP, FIGURE, VIEWER, STORIES_SUFFIX]),
            ("crates/protocols/src/systems.rs", &[DECLARATIONS]),
        ] {
            let source = std::fs::read_to_string(root().join(file)).unwrap();
            for part in parts {
                let spellings = [format!("'{part}'"), format!("\" {part}\"")];
                assert!(spellings.iter().any(|it| source.contains(it)), "{file} does not name `{part}`");
            }
        }
        assert_eq!(DESIGN_OR_WORKBENCH, [DESIGN, WORKBENCH].join(" "));
        assert_eq!(VIEWER_OR_SCORECARD, [VIEWER, SCORECARD, SCORECARD_REASON].join(" "));
    }
}
