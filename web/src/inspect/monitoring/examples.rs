//! Example queries, and the true series that corresponds to a query.

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::monitoring::Monitoring;

use super::syntax::filtered_labels;

const TARGETS_UP: &str = "sum(up)";

/// The message id and the text of each example.
pub const EXAMPLES: [(&str, &str); 10] = [
    ("dashboard-truth-request-rate", "sum(rate(http_requests_total[$__rate_interval]))"),
    ("dashboard-example-by-instance", "sum by (instance) (rate(http_requests_total[$__rate_interval]))"),
    ("dashboard-truth-error-rate", "sum(rate(http_requests_total{code=~\"5..\"}[$__rate_interval]))"),
    (
        "dashboard-truth-error-ratio",
        "sum(rate(http_requests_total{code=~\"5..\"}[$__rate_interval]))\n  / sum(rate(http_requests_total[$__rate_interval]))",
    ),
    (
        "dashboard-truth-latency-p99",
        "histogram_quantile(0.99, sum by (le) (rate(\n  http_request_duration_seconds_bucket[$__rate_interval])))",
    ),
    (
        "dashboard-truth-latency-mean",
        "sum(rate(http_request_duration_seconds_sum[$__rate_interval]))\n  / sum(rate(http_request_duration_seconds_count[$__rate_interval]))",
    ),
    ("dashboard-truth-targets-up", TARGETS_UP),
    ("dashboard-example-down", "up == 0"),
    ("dashboard-example-counters", "sum by (instance) (http_requests_total)"),
    ("dashboard-example-alerts", "count by (alertname, alertstate) (ALERTS)"),
];

/// Returns whether a query reads the metrics of HTTP requests.
pub fn is_about_requests(query: &str) -> bool {
    query.contains("http_request")
}

/// Adapts the initial settings to a system without clients, whose request metrics are always zero.
pub fn remove_request_queries(config: &mut Monitoring) {
    config.rules.retain(|rule| !is_about_requests(&rule.expr));
    config.panel.query = TARGETS_UP.to_owned();
    config.panel.truth = matching_truth(TARGETS_UP).to_owned();
}

/// Groups an example by job if the scenario's requests pass through several tiers. Each tier counts a request, so
/// a plain sum would be a multiple of the true rate.
pub fn adapt_to_tiers(query: &str, scenario: &Scenario) -> String {
    let system = &scenario.system;
    if scenario.is_design() || system.pattern == "load_balancing" || system.algorithm == "kubernetes" {
        query.replace("sum(rate(", "sum by (job) (rate(").replace("by (le)", "by (job, le)")
    } else {
        query.to_owned()
    }
}

/// Guesses from a query's text which true series it tries to measure. The user can choose another one.
pub fn matching_truth(query: &str) -> &'static str {
    // The true series cover the whole system.
    if filtered_labels(query).contains(&"instance") {
        return "none";
    }
    let query: String = query.split_whitespace().collect();
    let has = |text: &str| query.contains(text);
    let counts_requests = has("rate(") && has("http_requests_total") && !has("*");
    let counts_errors = counts_requests && (has("code=~\"5") || has("code=\"5") || has("code!"));
    let guesses = [
        (has("histogram_quantile(0.99,"), "latency_p99"),
        (has("histogram_quantile(0.5,"), "latency_p50"),
        (has("_seconds_sum") && has("_seconds_count"), "latency_mean"),
        (counts_errors && has("/"), "error_ratio"),
        (counts_errors, "error_rate"),
        (counts_requests && !has("/"), "request_rate"),
        (query.starts_with("sum(up") && query.ends_with(')') && !has("/"), "targets_up"),
    ];
    guesses.into_iter().find(|(matches, _)| *matches).map_or("none", |(_, truth)| truth)
}

/// Returns the name of the true series beside a query. It says so if the query selects only some of the servers that
/// handle the users' requests. Outside of a design, every request passes through each job that counts any.
pub fn truth_name(query: &str, scenario: &Scenario) -> &'static str {
    let labels = filtered_labels(query);
    let is_subset = labels.contains(&"instance") || (labels.contains(&"job") && scenario.is_design());
    raw_message(if is_subset { "dashboard-really-whole" } else { "dashboard-really" })
}

/// Returns the id of the message that names a true series.
pub fn truth_message(truth: &str) -> String {
    format!("dashboard-truth-{}", truth.replace('_', "-"))
}

#[cfg(test)]
mod tests {
    use netsplit_lab::i18n::text::has_message;
    use netsplit_lab::present::monitoring;
    use netsplit_lab::scenario::monitoring::{Monitoring, TRUTHS};
    use netsplit_lab::{Experiment, default_scenario};

    use super::*;

    #[test]
    fn the_first_query_does_not_count_a_request_once_per_tier() {
        const END: u64 = 8_000_000_000;
        for (pattern, algorithm) in [("load_balancing", "round_robin"), ("operations", "kubernetes")] {
            let mut scenario = default_scenario(pattern, algorithm);
            let config = Monitoring::for_run(netsplit_lab::scenario::Duration(END));
            scenario.monitoring = Some(config.clone().into());
            let mut experiment = Experiment::open(&scenario).expect("a valid scenario");
            while !experiment.advance(END, u64::MAX).done {}
            let query = adapt_to_tiers(&config.panel.query, &scenario).replace("$__rate_interval", "8s");
            let source = monitoring::dashboard(&experiment).expect("a monitored run");
            let lines = source.query_range(&query, END, END, END).expect("a valid query");
            let highest = lines.iter().map(|line| line.points[0].1).fold(0.0, f64::max);
            let true_rate = experiment.operation_counts().ok as f64 / 8.0;
            assert!((highest / true_rate - 1.0).abs() < 0.2, "{algorithm}: {highest} for {true_rate}");
        }
    }

    #[test]
    fn a_system_without_clients_starts_with_its_targets() {
        let mut config = Monitoring::for_run(netsplit_lab::scenario::Duration::from_secs(60));
        remove_request_queries(&mut config);
        assert_eq!((config.panel.truth.as_str(), config.rules.len()), ("targets_up", 1));
    }

    #[test]
    fn one_instance_is_not_compared_with_the_whole_system() {
        assert_eq!(matching_truth("sum(rate(http_requests_total{instance=\"n4\"}[5s]))"), "none");
        assert_eq!(matching_truth("sum by (instance) (rate(http_requests_total[5s]))"), "request_rate");
    }

    #[test]
    fn every_example_runs_and_is_drawn_over_the_series_that_it_is_named_after() {
        let mut scenario = default_scenario("leader_election", "raft");
        scenario.monitoring = Some(Monitoring::default().into());
        let experiment = Experiment::open(&scenario).expect("a valid scenario");
        let source = monitoring::dashboard(&experiment).expect("a monitored run");
        for (id, query) in EXAMPLES {
            assert!(source.query_range(query, 0, 0, 1_000_000_000).is_ok(), "{query}");
            assert!(id.contains("example") || id == truth_message(matching_truth(query)), "{id}");
        }
        assert!(TRUTHS.iter().all(|truth| has_message(&truth_message(truth))));
    }
}
