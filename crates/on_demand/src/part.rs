//! The names of the page's parts. `crates/xtask/src/split/parts.rs` says how they depend on each other.
//!
//! A system's part is named after its folder, so only those that features use are here.

/// The Yew app, which every screen of the page needs. A figure in another page does without it.
pub const APP: &str = "app";
/// Plays figures.
pub const FIGURE: &str = "figure";
/// Reads a figure whose text is more than the id of a story.
pub const FIGURE_SOURCE: &str = "figure_source";
/// Draws a figure's chart or space-time diagram.
pub const FIGURE_PLOTS: &str = "figure_plots";
/// Writes the open run as a figure's block.
pub const FIGURE_EXPORT: &str = "figure_export";
/// Reads and measures scorecards.
pub const SCORECARD: &str = "scorecard";
/// Explains a scorecard's cell.
pub const SCORECARD_REASON: &str = "scorecard_reason";
/// The page with a scorecard and its editor.
pub const SCORECARD_PAGE: &str = "scorecard_page";
/// Plays a run anywhere but on the home page.
pub const VIEWER: &str = "viewer";
/// Checks a document, which the gallery's stories do not need.
pub const VALIDATOR: &str = "validator";
/// Ends the name of the excerpt with all stories of a system. Each story also has an excerpt of its own.
pub const STORIES_SUFFIX: &str = "_stories";
/// Shows two runs side by side.
pub const COMPARE: &str = "compare";
/// The style sheet that includes the later screens. This part has no code.
pub const STYLES: &str = "styles";
/// Byzantine servers.
pub const TWINS: &str = "twins";
/// The boards' sentences for screen readers.
pub const SPEECH: &str = "speech";
/// Shows the live caption and the service state in the app.
pub const CAPTION: &str = "caption";
/// Words the live caption. A system's own narration is a part whose name is its folder followed by
/// [`NARRATION_SUFFIX`].
pub const NARRATION: &str = "narration";
/// See [`NARRATION`].
pub const NARRATION_SUFFIX: &str = "_narration";
/// Changes or inspects a run: dialogs, settings and lessons.
pub const WORKBENCH: &str = "workbench";
/// The workbench's menus, its Details drawer, the space-time diagram and exports.
pub const PANELS: &str = "panels";
/// The records of all systems. A design reads them all, but needs only the messages of its own parts.
pub const DECLARATIONS: &str = "declarations";
/// The messages of all systems. It loads with their declarations.
pub const CATALOG: &str = "catalog";
/// The whole language bundle, with the gallery. This part has no code.
pub const LIBRARY: &str = "library";
/// The lookup, the course, the gallery, the glossary and the lower half of the home page.
pub const PAGES: &str = "pages";
/// The data for the manual, which only the build asks for.
pub const REFERENCE: &str = "reference";
/// A term's tooltip.
pub const GLOSSARY: &str = "glossary";
/// Witnesses, CAP analyses and sweeps.
pub const SHEETS: &str = "sheets";
/// "Try to break it" and "Show why". It is not called `search`, because that is the name of a system.
pub const FINDER: &str = "finder";
/// A story's questions, and SCORM packages.
pub const QUIZ: &str = "quiz";
/// Generates, shows and grades practice problems.
pub const PRACTICE: &str = "practice";
pub const STORY_EDITOR: &str = "story_editor";
/// The checkers of transactions, locks and other objects that are not registers.
pub const CHECKERS: &str = "checkers";
/// Reads and runs designs.
pub const DESIGN: &str = "design";
/// Checks a design, which the gallery's stories do not need. It has to load with [`VALIDATOR`] if a design is open.
pub const DESIGN_CHECKS: &str = "design_checks";
/// Draws a design.
pub const BUILD: &str = "build";
/// The palette, the inspector and their edits.
pub const DESIGN_EDITOR: &str = "design_editor";
/// Infers a design from traces.
pub const TRACE_IMPORT: &str = "trace_import";
/// The "Import traces" screen.
pub const IMPORT_PAGE: &str = "import_page";
/// The runs of a design's review, which workers load without its screen. Some add a load balancer to the design.
pub const REVIEW: &str = "review";
/// The Review screen.
pub const REVIEW_PAGE: &str = "review_page";
/// The system, with its `kubectl` menu and console.
pub const KUBERNETES: &str = "kubernetes";
/// The YAML parser and its sheet.
pub const MANIFEST: &str = "manifest";
/// Checks a script. It is a base of each system that a script drives.
pub const SCRIPT: &str = "script";
/// A script's console and editor.
pub const CONSOLE: &str = "console";
/// PromQL and the Prometheus server.
pub const PROMETHEUS: &str = "prometheus";
/// Draws the dashboard.
pub const DASHBOARD: &str = "dashboard";
/// Pictures, slides, video and the large room.
pub const LECTURE: &str = "lecture";
/// Draws a design for a lecture.
pub const LECTURE_DESIGN: &str = "lecture_design";
/// Draws a dashboard for a lecture.
pub const LECTURE_CHART: &str = "lecture_chart";
/// Runs the user's code and recordings.
pub const MAELSTROM: &str = "maelstrom";
/// The code editor and the exercises.
pub const CODE: &str = "code";
/// The file with the programming exercises, which the page fetches like a part.
pub const EXERCISES: &str = "exercises";
/// The JavaScript interpreter, a separate WebAssembly module that the page fetches like a part.
pub const INTERPRETER: &str = "interpreter";
/// Marks code of which [`DESIGN`] and [`WORKBENCH`] each get a copy.
pub const DESIGN_OR_WORKBENCH: &str = "design workbench";
/// Marks code of which [`VIEWER`], [`SCORECARD`] and [`SCORECARD_REASON`] each get a copy.
pub const VIEWER_OR_SCORECARD: &str = "viewer scorecard scorecard_reason";

// Each of these draws one kind of board or map. `xtask::split::boards` finds the systems that need it.
pub const BOARD_CHAIN: &str = "board_chain";
pub const BOARD_SPACE_TIME: &str = "board_space_time";
pub const BOARD_TARGETS: &str = "board_targets";
pub const BOARD_LANES: &str = "board_lanes";
pub const BOARD_TRACKS: &str = "board_tracks";
pub const BOARD_FOLDED: &str = "board_folded";
pub const BOARD_TABLE: &str = "board_table";
pub const BOARD_KEY: &str = "board_key";
pub const BOARD_TREND: &str = "board_trend";
pub const BOARD_TRANSACTIONS: &str = "board_transactions";
pub const BOARD_QUEUE: &str = "board_queue";
pub const BOARD_DATAFLOW: &str = "board_dataflow";
pub const BOARD_INVENTORY: &str = "board_inventory";
pub const BOARD_GRAPH: &str = "board_graph";
pub const BOARD_PANELS: &str = "board_panels";
pub const BOARD_STREAM: &str = "board_stream";
pub const BOARD_TOPOLOGY: &str = "board_topology";
pub const BOARD_OVERLAY: &str = "board_overlay";
pub const BOARD_MACHINES: &str = "board_machines";
