//! Works out which parts a scenario needs. A *part* is a piece of the app that downloads on demand, and a system's
//! part is named after its folder.

use std::cell::RefCell;

use netsplit_lab::catalog::{declarations, files};
use netsplit_lab::run::checker::needs_object_checkers;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::twins::BYZANTINE;
use netsplit_on_demand::part;

use super::design::{design_checks, member_systems, mentions_design, parts_for_systems};
use super::parts;
use super::words::{parts_of_document, stories_of};

/// The parts that a monitored run needs: PromQL, the Prometheus server and the dashboard.
pub const MONITORING_PARTS: [&str; 2] = [part::PROMETHEUS, part::DASHBOARD];

/// The kinds of scenario that cannot open without a screen, each with that screen's parts.
const SCREEN_PARTS: [(fn(&Scenario) -> bool, &[&str]); 5] = [
    (Scenario::has_questions, &[part::QUIZ]),
    // The menu and the console are in the part of the system itself.
    (Scenario::has_manifest, &[part::MANIFEST]),
    (|scenario| scenario.is_design(), &[part::DESIGN, part::BUILD]),
    (|scenario| scenario.system.runs_code(), &[part::CODE, part::INTERPRETER]),
    (Scenario::has_monitoring, &MONITORING_PARTS),
];

/// Returns whether a scenario opens with the screen in this part.
pub(crate) fn needs_screen(scenario: &Scenario, part: &str) -> bool {
    SCREEN_PARTS.iter().any(|(is_needed, parts)| parts.contains(&part) && is_needed(scenario))
}

/// Returns the missing parts that it takes to validate and translate a document, judging by its text.
pub fn awaited_by_document(text: &str) -> Vec<&'static str> {
    let mut required = for_document(text, parts::is_loaded(part::CATALOG));
    // A changed story that has lost its id is recognized by its title.
    if text.contains("\"title\"") && !text.contains("\"story\"") {
        let systems = required.iter().map(|part| if *part == part::BUILD { part::DESIGN } else { part });
        required.extend(systems.filter_map(stories_of).collect::<Vec<_>>());
    }
    required.push(if mentions_design(text) { part::DESIGN_CHECKS } else { part::VALIDATOR });
    required.extend(files::as_figure(text).map(|_| part::FIGURE_SOURCE));
    parts::missing(&required)
}

/// Like [`awaited_by_document`], for one of the gallery's stories.
pub fn awaited_by_story(text: &str) -> Vec<&'static str> {
    let mut required = for_document(text, parts::is_loaded(part::CATALOG));
    required.extend(design_checks(mentions_design(text)));
    parts::missing(&required)
}

fn for_document(text: &str, has_catalog: bool) -> Vec<&'static str> {
    let folder =
        |id| declarations::algorithm_index().find(|entry| entry.id == id).map(|entry| entry.folder());
    let mut systems: Vec<_> = string_fields(text, "\"algorithm\"").map(folder).collect();
    systems.dedup();
    let mut required = match systems[..] {
        _ if mentions_design(text) => parts_for_design(text, !systems.is_empty(), has_catalog),
        [Some(system)] if !has_catalog => vec![system],
        _ => vec![part::CATALOG],
    };
    required.extend(string_fields(text, "\"story\"").flat_map(parts_of_document));
    if string_fields(text, "\"kind\"").any(|kind| kind == BYZANTINE) {
        required.push(part::TWINS);
    }
    required
}

/// Returns the next parts that a design's document needs. Its systems are looked at only once Build has loaded.
fn parts_for_design(text: &str, names_algorithm: bool, has_catalog: bool) -> Vec<&'static str> {
    if has_catalog || !parts::is_loaded(part::BUILD) {
        vec![part::BUILD]
    } else if names_algorithm {
        vec![part::CATALOG]
    } else {
        // The pattern also finds overrides such as "db.system".
        parts_for_systems(&mut string_fields(text, "system\""))
    }
}

/// Returns the string values of all JSON fields with this name, at any depth.
fn string_fields<'a>(text: &'a str, quoted_name: &'a str) -> impl Iterator<Item = &'a str> {
    let value = |rest: &'a str| {
        rest.trim_start().strip_prefix(':')?.trim_start().strip_prefix('"')?.split('"').next()
    };
    text.split(quoted_name).skip(1).filter_map(value)
}

/// Returns the parts that implement an algorithm, or an empty list if the algorithm is unknown.
/// `pattern` is the algorithm's family, such as `leader_election`.
pub fn for_algorithm(pattern: &str, algorithm: &str) -> Vec<&'static str> {
    for_scenario(&Scenario::new(pattern, algorithm))
}

/// Returns the id of an algorithm's pattern, or an empty string if the algorithm is unknown.
pub fn pattern_of(algorithm: &str) -> &'static str {
    declarations::algorithm_index().find(|entry| entry.id == algorithm).map_or("", |entry| entry.pattern)
}

/// Returns the systems that a scenario needs, including the one for an active comparison.
pub fn for_scenario(scenario: &Scenario) -> Vec<&'static str> {
    let (pattern, algorithm) = (&scenario.system.pattern, &scenario.system.algorithm);
    let mut parts: Vec<_> = declarations::folder(pattern, algorithm).into_iter().collect();
    let is_declared = parts::is_loaded(part::CATALOG) || parts::missing(&parts).is_empty();
    if is_declared && needs_object_checkers(pattern, algorithm) {
        parts.push(part::CHECKERS);
    }
    if scenario.has_twins() {
        parts.push(part::TWINS);
    }
    if scenario.view.compare
        && let Some(compare) = &scenario.compare
    {
        parts.push(part::COMPARE);
        if let Some(other) = &compare.algorithm {
            parts.extend(for_algorithm(pattern_of(other), other));
        }
    }
    parts.extend(design_checks(needs_screen(scenario, part::BUILD)));
    let screens = SCREEN_PARTS.iter().filter(|(is_needed, _)| is_needed(scenario));
    let members = if needs_screen(scenario, part::BUILD) { member_systems(scenario) } else { Vec::new() };
    for part in screens.flat_map(|(_, parts)| parts.iter().copied()).chain(members) {
        if !parts.contains(&part) {
            parts.push(part);
        }
    }
    parts
}

/// Returns the parts with the narration of a scenario's systems.
pub fn narration_parts(scenario: &Scenario) -> Vec<&'static str> {
    thread_local! {
        /// A part's name has to be static, so each is built only once.
        static NAMES: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    }
    let is_system = |part: &&str| declarations::algorithm_index().any(|entry| entry.folder() == *part);
    let name = |system| {
        let name = [system, part::NARRATION_SUFFIX].concat();
        NAMES.with_borrow_mut(|names| {
            names.iter().copied().find(|known| *known == name).unwrap_or_else(|| {
                names.push(name.leak());
                names[names.len() - 1]
            })
        })
    };
    for_scenario(scenario).into_iter().filter(is_system).map(name).collect()
}

/// Like [`for_worker`], for one that explains runs.
pub fn for_explaining_worker(scenario: &Scenario) -> Vec<&'static str> {
    [for_worker(scenario), narration_parts(scenario)].concat()
}

/// Like [`for_scenario`], but for a worker, which draws nothing.
pub fn for_worker(scenario: &Scenario) -> Vec<&'static str> {
    for_scenario(scenario).into_iter().filter(|part| ![part::BUILD, part::DASHBOARD].contains(part)).collect()
}

/// Like [`for_worker`], but without the parts that only ask the reader questions or edit the run.
pub fn for_run(scenario: &Scenario) -> Vec<&'static str> {
    let is_needed = |part: &&str| ![part::QUIZ, part::COMPARE, part::CODE].contains(part);
    for_worker(scenario).into_iter().filter(is_needed).collect()
}

/// Like [`for_scenario`], but for a page that is saved as one file, which cannot download an editor later.
pub fn for_saved_page(scenario: &Scenario) -> Vec<&'static str> {
    let mut parts = for_scenario(scenario);
    parts.extend(narration_parts(scenario));
    if parts.contains(&part::BUILD) {
        parts.push(part::DESIGN_EDITOR);
    }
    if declarations::capabilities_of(scenario).script.is_some() {
        parts.push(part::CONSOLE);
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_document_needs_its_only_system_or_else_the_catalog() {
        for (text, part) in [
            (
                r#"{"system": {"algorithm" : "round_robin"}, "compare": {"algorithm":"maglev"}}"#,
                "load_balancing",
            ),
            (r#"{"system": {"algorithm": "raft"}, "compare": {"algorithm": "bully"}}"#, part::CATALOG),
            (r#"{"system": {"algorithm": "nginx"}}"#, part::CATALOG),
            (r#"{"system": "raft", "title": "algorithm"}"#, part::CATALOG),
            (r#"{"systems": [{"system": "users"}, {"system": "haproxy"}]}"#, "load_balancing"),
            (r#"{"systems": [], "compare": {"params": {"db.system": "mysql"}}}"#, "single_leader"),
            (r#"{"systems": [{"system": "raft"}]}"#, part::CATALOG),
        ] {
            assert_eq!(for_document(text, false), [part], "{text}");
        }
    }
}
