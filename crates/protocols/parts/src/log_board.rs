//! Helpers for the [folded](netsplit_sim::scene::Folding) boards of replicated logs.

use std::ops::Range;

use netsplit_sim::history::{Function, Operation};
use netsplit_sim::text;

use crate::names::{format_key, format_value};

/// The number of entries at the end of a log that get their own spans. The widest board has room for this many.
pub const LATEST_ENTRIES: u64 = 16;

/// Divides the positions of a log into the runs that become spans, in logarithmic time. The latest positions and those
/// in `singled_out` are runs of their own. Any other run has one value of `key`, which must not recur later.
pub fn runs(positions: Range<u64>, singled_out: &[u64], key: &dyn Fn(u64) -> u64) -> Vec<Range<u64>> {
    let (mut start, mut runs) = (positions.start, Vec::new());
    while start < positions.end {
        let upcoming = singled_out.iter().copied().filter(|position| *position >= start);
        // The run stops before the next position that stands alone. Bisect for the first one before that with another key.
        let mut limit = upcoming.fold(positions.end.saturating_sub(LATEST_ENTRIES), u64::min);
        let mut end = start + 1;
        while end < limit {
            let middle = end.midpoint(limit);
            if key(middle) == key(start) { end = middle + 1 } else { limit = middle }
        }
        runs.push(start..end);
        start = end;
    }
    runs
}

/// Returns the label of a write's cell, such as `x = 7`.
pub fn write_label(key: u64, value: u64) -> String {
    format!("{} = {}", format_key(key), format_value(value))
}

/// Returns the label of a command's cell.
pub fn command_label(operation: &Operation) -> String {
    match operation.function {
        Function::Write => write_label(operation.key, operation.value),
        Function::Read => text!("scene-log-read", key = format_key(operation.key)),
        function => format!("{} {}", function.id(), format_key(operation.key)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn older_entries_form_runs_around_those_that_are_singled_out() {
        let runs = runs(0..1000 + LATEST_ENTRIES, &[50], &|position| position / 700);
        assert_eq!(runs[..5], [0..50, 50..51, 51..700, 700..1000, 1000..1001]);
        assert_eq!(runs.len() as u64, 4 + LATEST_ENTRIES);
    }
}
