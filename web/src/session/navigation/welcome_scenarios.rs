//! The story that the home page shows as a figure for each pattern.
//!
//! A *pattern* is a family of systems that solve the same problem, such as leader election.

/// The ids of a pattern, of its story, and of the lesson that explains it.
#[derive(Clone, Copy, Default)]
pub struct Start {
    pub pattern: &'static str,
    pub story: &'static str,
    pub lesson: &'static str,
}

/// Returns the lines of `web/starts.txt`. The home page opens with the first.
pub fn starts() -> impl Iterator<Item = Start> {
    include_str!("../../../starts.txt").lines().filter_map(|line| {
        let mut ids = line.split(' ');
        Some(Start { pattern: ids.next()?, story: ids.next()?, lesson: ids.next()? })
    })
}

/// Returns the line for a pattern, or else the first.
pub fn start_of(pattern: &str) -> Start {
    starts().find(|start| start.pattern == pattern).or_else(|| starts().next()).unwrap_or_default()
}
