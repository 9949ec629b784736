//! Works out which parts a figure needs.

use netsplit_lab::catalog::declarations::{algorithm_index, catalog};
use netsplit_lab::scenario::figure::{BOARD, CHART, DIAGRAM, MAP, Setting};
use netsplit_lab::scenario::{Scenario, json};
use netsplit_lab::teach::figure::Block;
use netsplit_on_demand::part;
use serde_json::Value;

use crate::session::loading::scorecard::parts_of_scorecard;
use crate::session::loading::{parts, systems, words};

/// Returns the parts to load next. Each round can name further ones, until the result is empty. `until_input`
/// leaves out those that only the reader's input needs.
pub(super) fn missing_parts(source: &str, until_input: bool) -> Vec<&'static str> {
    if !Block::is_id(source) && !parts::is_loaded(part::FIGURE_SOURCE) {
        return vec![part::FIGURE_SOURCE];
    }
    let Ok(block) = Block::parse(source) else { return Vec::new() };
    if block.is_scorecard() {
        let of_rows = parts::if_loaded!(part::SCORECARD, parts_of_scorecard(source));
        return parts::missing(&[of_rows, vec![part::SCORECARD]].concat());
    }
    let document = block.document();
    let rounds: [&dyn Fn() -> Vec<&'static str>; 3] = [
        &|| block.story().map(words::parts_of_document).unwrap_or_default(),
        &|| {
            let needs_checks = !(until_input && block.is_plain_story());
            to_validate(&document).into_iter().chain(needs_checks.then_some(part::FIGURE_SOURCE)).collect()
        },
        &|| block.scenario().map(|scenario| to_play(&scenario, until_input)).unwrap_or_default(),
    ];
    rounds
        .iter()
        .map(|round| parts::missing(&round()))
        .find(|missing| !missing.is_empty())
        .unwrap_or_default()
}

/// Like [`missing_parts`], for explaining the figure of a scorecard's cell.
pub(super) fn missing_for_reason(source: &str) -> Vec<&'static str> {
    let missing = [missing_parts(source, true), parts::missing(&[part::SCORECARD_REASON])].concat();
    let scenario = missing.is_empty().then(|| Block::parse(source).ok()?.scenario().ok()).flatten();
    scenario.map_or(missing, |scenario| parts::missing(&systems::narration_parts(&scenario)))
}

/// The systems that a document names, or the catalog if it names one in any other way than by its id.
fn to_validate(document: &Value) -> Vec<&'static str> {
    if document.get("story").is_some() {
        // The story is unknown, and the suggestion comes from the gallery.
        return vec![part::LIBRARY];
    } else if document.get("systems").is_some() {
        return systems::awaited_by_document(&json::compact(document));
    }
    let (system, controls) = (&document["system"], &document["figure"]["controls"]);
    let controls = controls.as_array().map_or(std::slice::from_ref(controls), Vec::as_slice);
    let is_about_system = |control: &&Value| control["set"].as_str().is_some_and(Setting::is_algorithm);
    let options =
        controls.iter().filter(is_about_system).filter_map(|control| control["to"].as_array()).flatten();
    let part_of = |name: &Value| {
        algorithm_index().find(|entry| *name == entry.id).map_or(part::CATALOG, |it| it.folder())
    };
    options.chain([system.get("algorithm").unwrap_or(system)]).map(part_of).collect()
}

fn to_play(scenario: &Scenario, until_input: bool) -> Vec<&'static str> {
    let figure = scenario.figure(catalog());
    let mut variants = vec![scenario.clone()];
    for control in figure.controls.iter().filter(|it| Setting::is_algorithm(&it.set)) {
        variants.extend(
            control.to.iter().filter_map(|name| Setting::Algorithm.apply(scenario, name, catalog()).ok()),
        );
    }
    let is_interactive = figure.clickable || !figure.controls.is_empty() || !figure.buttons.is_empty();
    let is_written = !scenario.moments.is_empty() || figure.caption.as_ref().is_some_and(Value::is_string);
    let is_narrated = figure.has_caption(scenario) && (!is_written || (is_interactive && !until_input));
    let mut needed: Vec<_> = variants.iter().flat_map(systems::for_run).collect();
    needed.extend(variants.iter().filter(|_| is_narrated).flat_map(systems::narration_parts));
    needed.extend((figure.shows(CHART) || figure.shows(DIAGRAM)).then_some(part::FIGURE_PLOTS));
    needed.extend((figure.shows(BOARD) && !figure.shows(MAP)).then_some(part::SPEECH));
    needed
}
