//! Reports the errors of a converted file all at once, and in terms of the file that the user wrote.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::{Problems, Scenario, json, limits};

use crate::catalog::{files, import};
use crate::run::figure_defaults;
use crate::run::validation::validate;

/// Like [`import::read`], but gives a figure a figure's defaults.
///
/// # Errors
/// Returns every problem.
pub fn with_defaults(source: &str, converted: &str) -> Result<Scenario, Problems> {
    match files::as_figure(converted) {
        Some(document) => figure_defaults::read(source, &document),
        None => import::read(source, converted),
    }
}

/// Like [`with_defaults`], but also makes the checks that opening a run does, and [explains](explain) the problems.
///
/// # Errors
/// Returns every problem. Each path starts with its line in `source`, where there is one.
pub fn read(source: &str, converted: &str) -> Result<Scenario, Problems> {
    let checked = with_defaults(source, converted).and_then(|scenario| validate(&scenario).map(|_| scenario));
    checked.map_err(|problems| explain(source, converted, problems))
}

/// Adds the errors in PromQL, which other problems hide, and gives each problem its line and its path in `source`.
/// `converted` is the result of [`import::to_json`].
pub fn explain(source: &str, converted: &str, mut problems: Problems) -> Problems {
    // If the list has been cut short, `more` may already count these errors, so adding them would count them twice.
    if problems.more == 0
        && let Ok(document) = json::parse(converted)
        && let Some(settings) = document.get("monitoring")
    {
        let mut hidden = on_demand!(part::PROMETHEUS, crate::run::monitoring::invalid_expressions(settings));
        hidden.retain(|problem| problems.list.iter().all(|listed| listed.path != problem.path));
        problems.list.append(&mut hidden);
    }
    import::locate(source, &mut problems);
    problems.more += problems.list.len().saturating_sub(limits::PROBLEMS);
    problems.list.truncate(limits::PROBLEMS);
    problems
}
