//! Checks the answers of the running server. The journal checks the pending period of alerts.

use netsplit_promql::{Error, Query, Sample};
use netsplit_sim::view::Text;

use crate::monitoring::metrics::REQUESTS;
use crate::monitoring::server::Server;
use crate::monitoring::to_millis;

pub(crate) const COUNTER_RESETS: &str = "prometheus_resets";
pub(crate) const STALENESS: &str = "prometheus_staleness";
pub(crate) const PENDING_PERIOD: &str = "prometheus_pending";

/// Evaluates an instant query.
fn evaluate(server: &Server, query: &str, time: i64) -> Result<Vec<Sample>, Error> {
    Query::parse(query)?.instant_vector(&server.store, time, &server.config.query_options())
}

/// Checks that no counter has a negative rate.
pub(crate) fn check_rates(server: &Server, time: i64) -> Result<Option<Text>, Error> {
    // Grafana's `$__rate_interval` grows with a graph's step. An instant query has no step, and passing 0 gives the
    // minimum range of four scrape intervals.
    let range = to_millis(server.config.rate_interval(0));
    let negative = evaluate(server, &format!("rate({REQUESTS}[{range}ms]) < 0"), time)?;
    let instance = negative.first().map(|sample| sample.labels.get("instance"));
    Ok(instance.map(|instance| Text::new("breach-prometheus-resets").with("instance", instance)))
}

/// Checks that queries no longer return the series of an instance whose scrape has failed.
pub(crate) fn check_staleness(server: &Server, instance: &str, time: i64) -> Result<Option<Text>, Error> {
    let is_returned =
        evaluate(server, REQUESTS, time)?.iter().any(|sample| sample.labels.get("instance") == instance);
    Ok(is_returned.then(|| Text::new("breach-prometheus-staleness").with("instance", instance)))
}
