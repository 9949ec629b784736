//! Explains why a valid query has returned no data.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Duration;

use super::syntax::Selection;

/// This metric exists only once an alert has been active.
const ALERTS: &str = "ALERTS";
/// The endings of the functions that need two samples.
const NEEDS_TWO_SAMPLES: [&str; 4] = ["rate(", "increase(", "delta(", "deriv("];

/// Returns the likely mistake in a query with an empty result. `metric_names` are those that Prometheus has stored.
pub fn no_data_hint(query: &str, metric_names: &[String], scrape_interval: Duration) -> Option<String> {
    // Before the first scrape, every query is empty.
    metric_names.first()?;
    let Selection { metrics, ranges, .. } = Selection::of(query);
    let is_known = |name: &str| name == ALERTS || metric_names.iter().any(|known| known == name);
    if let Some(name) = metrics.into_iter().find(|name| !is_known(name)) {
        return Some(translate("dashboard-unknown-metric", &[("name", name.to_owned())]));
    }
    let range = ranges.into_iter().find(|range| range.nanos() < 2 * scrape_interval.nanos())?;
    let args = [("range", range.to_string()), ("interval", scrape_interval.to_string())];
    NEEDS_TWO_SAMPLES
        .iter()
        .any(|call| query.contains(call))
        .then(|| translate("dashboard-short-range", &args))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelled_metric_and_a_short_range_are_named() {
        let hint = |query| no_data_hint(query, &["up".to_owned()], Duration::from_secs(1));
        assert!(hint("sum(upp)").is_some_and(|hint| hint.contains("upp")));
        assert!(hint("rate(up[500ms])").is_some_and(|hint| hint.contains("500ms")));
        for query in ["up == 0", "ALERTS", "rate(up[2s])", "max_over_time(up[1s]) > 1"] {
            assert_eq!(hint(query), None, "{query}");
        }
    }
}
