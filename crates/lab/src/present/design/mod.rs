//! The report on a design: its parts, its bottleneck, its findings and the traces of its requests.
//!
//! These types are serialized as JSON, whose keys users rely on.

pub(super) mod charts;
mod diagnosis;
mod endpoints;
mod evidence;
pub(crate) mod outline;
pub(super) mod stats;
pub(super) mod titles;
mod waterfall;

use std::collections::BTreeMap;

use netsplit_on_demand::{on_demand, part};
use serde::Serialize;

use crate::check::design::part_finding;
use crate::check::failures::{FirstFailure, Startup, first_failures, startup_within};
use crate::check::grade::Grade;
use crate::check::promises::Scope;
use crate::i18n::text::render_text;
use crate::present::monitoring::{self, MonitoringReport};
use crate::present::narration::{Caption, caption_where};
use crate::present::report::{Report, Verdict, verdicts};
use crate::run::design::{ACKNOWLEDGED_KEPT, Finding, Resource, Run, part_after};
use crate::run::experiment::Experiment;
use crate::run::experiment::statistics::latency_by_outcome;
use crate::run::recording::LatencyByOutcome;
use crate::run::script::{StatementReport, statement_reports};

pub use diagnosis::IncidentReport;
use endpoints::EndpointReport;
pub use endpoints::endpoint_stats;
pub use evidence::{EvidenceStep, part_evidence};
pub use stats::part_stats;
pub use waterfall::{Waterfall, WaterfallSpan, waterfall};

/// The most request numbers that a report lists for one guarantee.
const MAX_LISTED_REQUESTS: usize = 100;

/// A [`Report`] that also has the latency by outcome, and the results of a design and of monitoring.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct RunReport {
    /// The fields that every run's report has.
    #[serde(flatten)]
    pub report: Report,
    /// The latency of successes and of failures.
    pub latency_by_outcome_ms: LatencyByOutcome,
    /// The first unsuccessful request for each cause in `Operations::by_cause`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub first_failures: Vec<FirstFailure>,
    /// `None` unless requests failed because the system had yet to elect its first leader.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub startup: Option<Startup>,
    /// `None` for a single system.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub design: Option<DesignReport>,
    /// `None` without monitoring.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub monitoring: Option<MonitoringReport>,
    /// The statements of a script, each with its answer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub statements: Vec<StatementReport>,
}

/// The state of a design at the cursor.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DesignReport {
    /// The parts, in the order of the document.
    pub parts: Vec<PartReport>,
    /// The name of the part that failed the most requests so far, or else did the most harm. It is `None` if nothing
    /// was wrong, or if the evidence does not point to one part.
    pub bottleneck: Option<String>,
    /// A few sentences that sum up the run so far.
    pub summary: String,
    /// The periods of trouble, oldest first.
    pub incidents: Vec<IncidentReport>,
    /// The name of the part that held up the others in the last second.
    pub current_bottleneck: Option<String>,
    /// A sentence about the last second.
    pub current_summary: String,
    /// The defaults that the design relies on and that may surprise its author, each with the way to change it.
    pub assumptions: Vec<String>,
    /// The number of requests that users have started. Requests are numbered from 1.
    pub requests: u32,
    /// The number of the slowest request that has ended.
    pub slowest_request: Option<u32>,
    /// The number of the request that failed last.
    pub last_failed_request: Option<u32>,
    /// For each violated end-to-end guarantee, the numbers of the first 100 requests that it was violated for.
    pub affected_requests: BTreeMap<String, Vec<u32>>,
}

/// The statistics of one part, as its callers see it. Each attempt counts as a call.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct PartReport {
    pub name: String,
    /// Its display name.
    pub title: String,
    /// Its function, such as "service" or "store".
    pub category: &'static str,
    /// The number of its nodes.
    pub nodes: u32,
    /// The number of its nodes that are running.
    pub nodes_up: u32,
    /// The number of its running pods, if it is a service on Kubernetes. Its nodes are then the worker nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pods: Option<u32>,
    /// The calls that started in the last second.
    pub calls_per_s: f64,
    /// The recent load of the busiest resource on its busiest node, or `None` if it has no limited resource.
    pub load: Option<f64>,
    /// That resource: "workers", "cpu", "connections" or "disk".
    pub load_resource: Option<&'static str>,
    /// The 99th percentile of the latency in the last second, including the calls that are still waiting, or `None`
    /// if there are no calls.
    pub p99_ms: Option<f64>,
    /// The fraction of calls that failed in the last second, or `None` if no call ended.
    pub error_share: Option<f64>,
    /// The fraction of lookups in the last second that were hits, for a cache or a CDN.
    pub hit_rate: Option<f64>,
    /// The number of calls that are waiting for a worker, a core or a connection, plus the messages that wait in a
    /// queue or for a job.
    pub queued: u32,
    /// The number of messages in a Kafka topic that its consumers have moved past without processing them, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skipped_messages: Option<u32>,
    /// The number of messages that a consumer failed to process and that went to a dead-letter queue, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dead_letters: Option<u64>,
    /// The number that were discarded instead, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dropped_messages: Option<u64>,
    /// The number of calls since the start of the run, except those for the requests of the warm-up.
    pub calls: u64,
    /// How many of those were retries.
    pub retries: u64,
    /// How many of those failed or timed out.
    pub failed: u64,
    /// The same for each named endpoint that it has or passes requests on to.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub endpoints: Vec<EndpointReport>,
    /// The hash of the part's own trace, if it is an existing system.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_hash: Option<String>,
}

/// Adds the results of a design at the cursor to one of this experiment's reports.
pub fn extend_report(experiment: &Experiment, report: Report) -> RunReport {
    let monitoring = if experiment.scenario.has_monitoring() {
        on_demand!(part::PROMETHEUS, monitoring::report(experiment))
    } else {
        None
    };
    RunReport {
        report,
        latency_by_outcome_ms: latency_by_outcome(experiment),
        first_failures: first_failures(experiment),
        startup: startup_within(experiment, &experiment.metrics()).filter(|startup| startup.failed > 0),
        design: design_report(experiment),
        monitoring,
        statements: experiment
            .capabilities
            .script
            .map_or_else(Vec::new, |_| on_demand!(part::SCRIPT, statement_reports(experiment))),
    }
}

/// The caption for a view that already shows a design's diagnosis, which it therefore does not repeat.
pub fn caption_beside_diagnosis(experiment: &Experiment) -> Caption {
    let diagnosis = experiment.design().map(|run| on_demand!(part::DESIGN, run.bottleneck().sentence.id));
    caption_where(experiment, &|reason| Some(reason.id()) != diagnosis)
}

/// The state of a design at the cursor, or `None` for a single system. It includes the
/// [lost requests](crate::check::checks::Checks::lost_requests) that have been found so far.
pub fn design_report(experiment: &Experiment) -> Option<DesignReport> {
    let run = experiment.design()?;
    let parts = &run.design().parts;
    let (bottleneck, diagnosis) = (run.bottleneck(), run.diagnosis());
    let mut affected_requests = BTreeMap::new();
    let mut add = |promise: &str, requests: &mut dyn Iterator<Item = u32>| {
        // Duplicates and missing records violate the same guarantee.
        let earlier: Vec<u32> = affected_requests.remove(promise).unwrap_or_default();
        let requests: Vec<u32> = earlier.into_iter().chain(requests).take(MAX_LISTED_REQUESTS).collect();
        if !requests.is_empty() {
            affected_requests.insert(promise.to_owned(), requests);
        }
    };
    for finding in Finding::ALL {
        add(finding.promise(), &mut run.findings(*finding).map(|(request, _)| request));
    }
    add(ACKNOWLEDGED_KEPT, &mut experiment.checks().lost_requests().iter().map(|lost| lost.request));
    Some(DesignReport {
        parts: (0..parts.len()).map(|part| part_report(experiment, run, part)).collect(),
        bottleneck: diagnosis.part.map(|part| parts[part].name.clone()),
        summary: diagnosis::in_past_tense(&diagnosis.summary),
        incidents: diagnosis
            .incidents
            .iter()
            .map(|incident| IncidentReport::new(run, incident, &diagnosis.summary))
            .collect(),
        assumptions: diagnosis::assumptions(experiment, run),
        current_bottleneck: bottleneck.part.map(|part| parts[part].name.clone()),
        current_summary: render_text(&bottleneck.sentence, |node| experiment.node_name(node)),
        requests: run.request_count(),
        slowest_request: run.slowest_request(),
        last_failed_request: run.last_failed_request(),
        affected_requests,
    })
}

fn part_report(experiment: &Experiment, run: Run<'_>, index: usize) -> PartReport {
    let (part, stats) = (&run.design().parts[index], stats::stats_of_part(experiment, run, index));
    let failed_messages = run.failed_messages(index);
    PartReport {
        name: part.name.clone(),
        title: part.title.clone(),
        category: part.category.id(),
        nodes: stats.nodes,
        nodes_up: stats.nodes_up,
        pods: run.design().cluster_of(index).map(|_| run.workers(index).instances),
        calls_per_s: stats.rate,
        load: stats.load,
        load_resource: stats.resource.map(Resource::id),
        p99_ms: stats.p99.map(|p99| p99 as f64 / 1e6),
        error_share: stats.errors,
        hit_rate: stats.hit_rate,
        queued: stats.queued,
        skipped_messages: Some(stats.skipped_messages).filter(|count| *count > 0),
        dead_letters: Some(failed_messages.dead_lettered).filter(|count| *count > 0),
        dropped_messages: Some(failed_messages.dropped).filter(|count| *count > 0),
        calls: stats.totals.calls,
        retries: stats.totals.retries,
        failed: stats.totals.failed,
        endpoints: endpoints::reports(experiment, run, index),
        trace_hash: run.member(index).map(|member| format!("{:032x}", member.simulation().trace_hash())),
    }
}

/// The verdicts of a part that is an existing system, with ids such as `db.durable`.
pub(super) fn part_verdicts(
    design: &Experiment,
    name: &str,
    steps: u64,
    scope: Scope,
    outcomes: &mut Vec<Grade>,
) -> Vec<Verdict> {
    let Some(part) = part_after(design, name, u64::MAX) else { return Vec::new() };
    let rename = |verdict: Verdict| Verdict {
        promise: format!("{name}.{}", verdict.promise),
        found: verdict.found.map(|found| part_finding(design, name, verdict.gist).unwrap_or(found)),
        ..verdict
    };
    verdicts(&part, steps, scope, outcomes).into_iter().map(rename).collect()
}
