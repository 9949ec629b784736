//! Declares the parts that hold a feature instead of one system's crate, and how parts depend on each other.

/// The name of the part with the search for violations, and "Show why". `web/src/search/entry.rs` has it too.
pub const SEARCH_PART: &str = "finder";
/// The name of the part with the lookup, the course, the gallery and the glossary. `web/src/pages/entry.rs` has it too.
pub const PAGES_PART: &str = "pages";
/// The name of the part that renders witnesses, CAP analyses and sweeps. `web/src/sheets/entry.rs` has it too.
pub const SHEETS_PART: &str = "sheets";

/// Each feature's part, with the paths whose functions belong to it. The first match wins. The page loads the
/// parts by these names.
const FEATURES: [(&str, &[&str]); 13] = [
    (PAGES_PART, &["netsplit_web::pages::"]),
    (
        SHEETS_PART,
        &["netsplit_web::sheets::view::", "netsplit_web::sheets::cap::", "netsplit_web::sweep::view::"],
    ),
    (
        "manifest",
        &["::manifest::", "catalog::import::", "run::import::", "open_file::import::", "saphyr_parser::"],
    ),
    ("dashboard", &["web::monitoring::"]),
    // `netsplit_scenario::monitoring` is left out, because the page reads a document before it loads any part.
    ("monitoring", &["present::monitoring::", "run::monitoring::", "netsplit_promql::", "regex_lite::"]),
    ("kubernetes", &["::kubernetes::"]),
    ("etcd", &["netsplit_parts::etcd::"]),
    ("build", &["netsplit_web::build::"]),
    ("design", &["::design::", "netsplit_system_design", "netsplit_wiring::", "netsplit_sim::composite::"]),
    (
        SEARCH_PART,
        &[
            "netsplit_web::search::",
            "netsplit_web::why::",
            "netsplit_lab::teach::explanation::",
            "netsplit_lab::batch::search::",
            "netsplit_lab::teach::counterexample::",
        ],
    ),
    ("code", &["netsplit_web::code::", "netsplit_lab::teach::exercise::"]),
    // As with monitoring, `netsplit_scenario::code` is left out.
    (
        "maelstrom",
        &[
            "run::code::",
            "check::code::",
            "checker::code::",
            "present::code::",
            "export::code::",
            "stage::code::",
            "netsplit_interpreter::",
        ],
    ),
    // The checkers of transactions, locks and other objects that are not registers.
    ("checkers", &["checker::spec::", "checker::specifications::", "checker::transactions::"]),
];

/// Pairs of a part and its *base*, which is always loaded with it. Code that both need goes into the base, so
/// that it does not enlarge the shared part.
pub const BASES: [(&str, &str); 7] = [
    ("manifest", "kubernetes"),
    ("kubernetes", "etcd"),
    ("dashboard", "prometheus"),
    ("prometheus", "monitoring"),
    ("build", "design"),
    ("code", "maelstrom"),
    ("maelstrom", "checkers"),
];

/// The parts that are cached for offline use only after a visitor has opened them.
pub const OPTIONAL_PARTS: [&str; 15] = [
    "kubernetes",
    "manifest",
    "docker",
    "prometheus",
    "monitoring",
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
];

/// Returns the part of the feature that `function_name` mentions, if it is downloaded on demand.
pub fn owning_feature(function_name: &str) -> Option<&'static str> {
    let feature = FEATURES.iter().find(|(_, paths)| paths.iter().any(|path| function_name.contains(path)));
    feature.map(|(part, _)| *part)
}

/// Returns whether loading `part` also loads `base`, directly or through another base.
pub fn builds_on(part: &str, base: &str) -> bool {
    BASES
        .iter()
        .any(|&(name, direct_base)| name == part && (direct_base == base || builds_on(direct_base, base)))
}
