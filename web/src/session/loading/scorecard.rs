//! Works out which parts a scorecard needs.

use netsplit_lab::scenario::twins::BYZANTINE;
use netsplit_lab::teach::scorecard::Scorecard;
use netsplit_on_demand::part;

use super::systems;

/// Returns the parts that read and measure the scorecard with this text. [`part::SCORECARD`] must have loaded.
pub(crate) fn parts_of_scorecard(source: &str) -> Vec<&'static str> {
    let rows = Scorecard::parse(source).map(|document| Scorecard::systems(&document)).unwrap_or_default();
    let of_rows = rows.iter().flat_map(|row| [systems::for_run(row), systems::narration_parts(row)].concat());
    of_rows.chain(source.contains(BYZANTINE).then_some(part::TWINS)).collect()
}
