//! The scenario that each pattern's welcome screen plays.

/// Each pattern with the scenario of its first screen, a line each. What the screen offers is in that document
/// (`netsplit_lab::first`). A first visit plays the first one: `cargo xtask build` makes its picture for the time until the
/// program is there, and leaves its system with the page.
const WELCOME_SCENARIOS: &str = include_str!("../../starts.txt");

fn entries() -> impl Iterator<Item = (&'static str, &'static str)> {
    WELCOME_SCENARIOS.lines().filter_map(|line| line.split_once(' '))
}

/// The pattern and the scenario that a first visit plays.
pub fn first_visit() -> (&'static str, &'static str) {
    entries().next().unwrap_or_default()
}

/// The scenario with the first screen of a pattern; empty where it has none.
pub fn for_pattern(pattern: &str) -> &'static str {
    entries().find(|(of, _)| *of == pattern).map_or("", |(_, id)| id)
}
