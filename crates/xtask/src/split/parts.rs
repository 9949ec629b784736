//! Declares the parts of the page, and how they depend on each other. A system or a board needs no row here.

use std::collections::BTreeMap;

use super::boards::board_needs;
use crate::Result;
use crate::workspace::root;

/// The name of the main module, wherever it is listed with the parts.
pub const MAIN: &str = "main";
/// The part with the messages of every system. It loads with their declarations.
pub const CATALOG: &str = "catalog";
/// The folder with the systems' crates.
pub const SYSTEMS_FOLDER: &str = "crates/protocols/systems";

/// Each feature's part, its bases, and its Fluent files in `static/locales`.
///
/// A *base* always loads with the part, which therefore leaves out whatever the base has.
const FEATURES: &[(&str, &[&str], &[&str])] = &[
    // Plays a run anywhere but on the home page.
    ("viewer", &[], &["view", "status", "outcomes"]),
    ("compare", &["viewer"], &["compare"]),
    // It has no code, but loads the style sheet that includes the later screens.
    ("styles", &[], &[]),
    // Byzantine servers.
    ("twins", &["viewer"], &["twins"]),
    // The boards' sentences for screen readers.
    ("speech", &[], &["speech"]),
    // Changes or inspects a run: dialogs, settings and lessons.
    ("workbench", &["compare", "styles"], &["files", "lesson", "panels", "results", "work"]),
    // The workbench's menus and its Details drawer.
    ("panels", &["workbench"], &[]),
    // The records of all systems. A design reads them all, but needs only the messages of its own parts.
    ("declarations", &[], &[]),
    (CATALOG, &["declarations"], &[]),
    // It has no code. Its text is the whole language bundle, with the gallery.
    ("library", &[], &["offline"]),
    // The lookup, the course, the gallery, the glossary and the lower half of the home page.
    ("pages", &["panels", "twins", "library", CATALOG], &["lookup", "plan", "topics", "work-page"]),
    // The data for the manual, which only the build asks for.
    ("reference", &["pages"], &[]),
    // A term's tooltip.
    ("glossary", &[], &[]),
    // Witnesses, CAP analyses and sweeps.
    ("sheets", &["workbench", CATALOG], &["cap", "sweep"]),
    // "Try to break it" and "Show why".
    ("finder", &["workbench", "twins", CATALOG], &["counterexample", "explain", "interleavings", "search"]),
    // A story's questions, and SCORM packages.
    ("quiz", &["workbench"], &["quiz"]),
    ("story_editor", &["quiz", "twins", CATALOG], &["story-editor"]),
    // The checkers of transactions, locks and other objects that are not registers.
    ("checkers", &[], &[]),
    // These boards have messages of their own.
    ("board_space_time", &[], &["space-time-board"]),
    ("board_transactions", &[], &["transactions-board"]),
    ("design", &["viewer", "declarations"], &["design"]),
    ("build", &["design", "styles"], &["build", "trace"]),
    // The palette, the inspector and their edits.
    ("design_editor", &["build", "workbench", CATALOG], &["inspector"]),
    // Infers a design from traces.
    ("trace_import", &["design", CATALOG], &["import"]),
    ("import_page", &["trace_import", "design_editor"], &["import-page"]),
    // The runs of a design's review, which workers load without its screen. Some add a load balancer to the design.
    ("review", &["design", "load_balancing", CATALOG], &["review"]),
    ("review_page", &["review", "design_editor"], &["review-page"]),
    ("kubernetes", &["viewer", "styles"], &["kubectl"]),
    ("manifest", &["kubernetes", "workbench", CATALOG], &[]),
    // Checks a script. It is a base of each system that a script drives.
    ("script", &[], &[]),
    ("isolation", &["script"], &[]),
    ("console", &["script", "workbench", CATALOG], &["console"]),
    ("prometheus", &["viewer"], &["promql"]),
    ("dashboard", &["prometheus", "styles"], &["dashboard"]),
    // Pictures, slides, video and the large room, and what draws a design or a dashboard for them.
    ("lecture", &["workbench", "speech"], &["lecture"]),
    ("lecture_design", &["lecture", "build"], &[]),
    ("lecture_chart", &["lecture", "dashboard"], &[]),
    ("maelstrom", &["viewer", "checkers"], &[]),
    ("code", &["maelstrom", "workbench"], &["editor", "exercise"]),
];

/// The parts that are cached for offline use only after a visitor has opened them.
pub const OPTIONAL_PARTS: &[&str] = &[
    "kubernetes",
    "manifest",
    "docker",
    "prometheus",
    "dashboard",
    "board_inventory",
    "board_graph",
    "board_machines",
    "flink",
    "board_panels",
    "board_stream",
    "code",
    "maelstrom",
    "board_topology",
    "lecture",
    "lecture_design",
    "lecture_chart",
    "reference",
    "trace_import",
    "import_page",
    "quiz",
    "story_editor",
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
        let systems = bases.keys().cloned().collect();
        let boards: Vec<String> = bases.values().flatten().cloned().collect();
        bases.extend(boards.into_iter().map(|board| (board, Vec::new())));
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

/// Returns the part that has the messages of the shared Fluent file with this stem.
pub fn part_of_messages(file_stem: &str) -> &'static str {
    FEATURES.iter().find(|(_, _, files)| files.contains(&file_stem)).map_or(MAIN, |(name, ..)| name)
}
