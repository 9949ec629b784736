//! The scenario that the home page plays for each pattern.
//!
//! A *pattern* is a family of systems that solve the same problem, such as leader election.

use super::request::{self, OpenRequest};

/// One line per pattern: `PATTERN_ID SCENARIO_ID`. Each scenario defines its own metric and suggested action
/// (see `netsplit_lab::teach::first_screen`).
///
/// The first line is what the home page opens with. `cargo xtask build` prerenders that screen.
const WELCOME_SCENARIOS: &str = include_str!("../../../starts.txt");

/// Returns the id of each pattern and of its scenario.
pub fn entries() -> impl Iterator<Item = (&'static str, &'static str)> {
    WELCOME_SCENARIOS.lines().filter_map(|line| line.split_once(' '))
}

/// Returns the pattern id and the scenario id for a first visit.
pub fn first_visit() -> (&'static str, &'static str) {
    entries().next().unwrap_or_default()
}

/// Returns the request for the scenario of a first visit.
pub fn first_request() -> OpenRequest {
    request::from_gallery(first_visit().1)
}

/// Returns the id of a pattern's welcome scenario, or an empty string if it has none.
pub fn for_pattern(pattern: &str) -> &'static str {
    entries().find(|(pattern_id, _)| *pattern_id == pattern).map_or("", |(_, id)| id)
}

#[cfg(test)]
mod tests {
    use netsplit_lab::catalog::declarations::catalog;
    use netsplit_lab::gallery;

    use super::*;

    #[test]
    fn every_pattern_has_a_welcome_scenario() {
        for pattern in &catalog().patterns {
            assert!(gallery().iter().any(|entry| entry.id == for_pattern(&pattern.id)), "{}", pattern.id);
        }
    }
}
