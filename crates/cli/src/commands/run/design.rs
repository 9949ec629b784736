//! The text that `netsplit run` prints for a design: the table of its parts, and the trace of a request.

use std::fmt::Write as _;

use netsplit_lab::i18n::numbers::format_time;
use netsplit_lab::present::design::{DesignReport, Waterfall, WaterfallSpan};

/// The number of characters in a waterfall's bar for the whole trace.
const BAR_WIDTH: u64 = 40;
/// The number of affected requests that are listed for each guarantee.
const MAX_LISTED_REQUESTS: usize = 8;
/// The number of incidents that are listed below the summary.
const MAX_LISTED_INCIDENTS: usize = 8;

/// A request whose trace to print.
#[derive(Clone, Copy)]
pub(super) enum RequestChoice {
    Number(u32),
    Slowest,
    LastFailed,
}

impl RequestChoice {
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        match text {
            "slowest" => Ok(Self::Slowest),
            "failed" => Ok(Self::LastFailed),
            _ => text
                .parse()
                .map(Self::Number)
                .map_err(|_| "expected a number, `slowest` or `failed`".to_owned()),
        }
    }

    /// Returns the request's number, or the reason why there is no such request.
    pub(super) fn find(self, design: &DesignReport) -> Result<u32, String> {
        match self {
            Self::Slowest => design.slowest_request.ok_or("no request has ended".to_owned()),
            Self::LastFailed => design.last_failed_request.ok_or("no request has failed".to_owned()),
            Self::Number(number) if (1..=design.requests).contains(&number) => Ok(number),
            Self::Number(number) => {
                Err(format!("there is no request {number}; the run has {}, numbered from 1", design.requests))
            }
        }
    }
}

pub(super) fn write_parts(design: &DesignReport, out: &mut String) {
    let percent = |share: Option<f64>| share.map_or("-".to_owned(), |share| format!("{:.0}%", share * 100.0));
    let width = design.parts.iter().map(|part| part.name.len()).fold("part".len(), usize::max);
    let kind_width = design.parts.iter().map(|part| part.category.len()).fold(8, usize::max);
    let _ = writeln!(
        out,
        "  {:width$}  {:kind_width$}  {:^53} |      in the whole run",
        "", "", "in the last second"
    );
    let mut write_row =
        |[name, category, up, rate, load, p99, errors, hits, calls, retries, failed]: [&str; 11]| {
            let recent = format!("{up:>7} {rate:>8} {load:>9} {p99:>9} {errors:>7} {hits:>8}");
            let _ = writeln!(
                out,
                "  {name:width$}  {category:kind_width$}  {recent} | {calls:>8} {retries:>8} {failed:>8}"
            );
        };
    write_row([
        "part", "kind", "up", "calls/s", "load", "p99 (ms)", "errors", "hit rate", "calls", "retries",
        "failed",
    ]);
    for part in &design.parts {
        let resource = match part.load_resource {
            Some("disk") => "disk ",
            Some("connections") => "pool ",
            Some("cpu") if part.category == "service" => "cpu ",
            _ => "",
        };
        write_row([
            &part.name,
            part.category,
            &match part.pods {
                Some(1) => "1 pod".to_owned(),
                Some(pods) => format!("{pods} pods"),
                None => format!("{}/{}", part.nodes_up, part.nodes),
            },
            &format!("{:.0}", part.calls_per_s),
            &format!("{resource}{}", percent(part.load)),
            &part.p99_ms.map_or("-".to_owned(), |p99| format!("{p99:.1}")),
            &percent(part.error_share),
            &percent(part.hit_rate),
            &part.calls.to_string(),
            &part.retries.to_string(),
            &part.failed.to_string(),
        ]);
    }
    write_endpoints(design, out);
    let _ = writeln!(out, "  whole run: {}", design.summary);
    // If there is only one incident, the summary already describes it.
    let candidates = if design.incidents.len() > 1 { &design.incidents[..] } else { &[] };
    let mut others = candidates.iter().filter(|incident| !incident.is_in_run_summary);
    for incident in others.by_ref().take(MAX_LISTED_INCIDENTS) {
        let _ = writeln!(out, "    {}", incident.summary);
    }
    if others.next().is_some() {
        let _ = writeln!(out, "    … (--json lists all {} incidents)", design.incidents.len());
    }
    let _ = writeln!(out, "  last second: {}", design.current_summary);
    for assumption in &design.assumptions {
        let _ = writeln!(out, "  assumption: {assumption}");
    }
}

/// Writes the whole run's figures for each endpoint of the users and the services.
fn write_endpoints(design: &DesignReport, out: &mut String) {
    let heading =
        ["part", "endpoint", "calls", "goodput/s", "errors", "p50 (ms)", "p99 (ms)"].map(str::to_owned);
    let mut rows = vec![heading];
    for part in design.parts.iter().filter(|part| ["users", "service"].contains(&part.category)) {
        for endpoint in part.endpoints.iter().filter(|endpoint| endpoint.calls > 0) {
            let millis = |value: Option<f64>| value.map_or("-".to_owned(), |value| format!("{value:.1}"));
            let errors = endpoint.failed as f64 / (endpoint.succeeded + endpoint.failed).max(1) as f64;
            rows.push([
                part.name.clone(),
                printable(&endpoint.name),
                endpoint.calls.to_string(),
                format!("{:.1}", endpoint.goodput_per_s),
                format!("{:.1}%", errors * 100.0),
                millis(endpoint.ok_latency_ms.map(|latency| latency.p50)),
                millis(endpoint.ok_latency_ms.map(|latency| latency.p99)),
            ]);
        }
    }
    if rows.len() == 1 {
        return;
    }
    let [part_width, name_width] =
        [0, 1].map(|column| rows.iter().map(|row| row[column].chars().count()).fold(0, usize::max));
    let _ = writeln!(out, "  endpoints in the whole run, with the latency of successful calls:");
    for [part, name, calls, goodput, errors, p50, p99] in rows {
        let figures = format!("{calls:>8} {goodput:>10} {errors:>7} {p50:>9} {p99:>9}");
        let _ = writeln!(out, "    {part:part_width$}  {name:name_width$} {figures}");
    }
}

fn printable(name: &str) -> String {
    name.replace(char::is_control, " ")
}

/// Lists the requests for which an end-to-end guarantee was violated.
pub(super) fn write_affected_requests(design: &DesignReport, promise: &str, out: &mut String) {
    let Some(requests) = design.affected_requests.get(promise) else { return };
    let listed: Vec<String> = requests.iter().take(MAX_LISTED_REQUESTS).map(u32::to_string).collect();
    let more = if requests.len() > listed.len() { ", …" } else { "" };
    let _ = writeln!(out, "    requests to look at with --trace: {}{more}", listed.join(", "));
}

pub(super) fn format_waterfall(waterfall: &Waterfall) -> String {
    let millis = |nanos: u64| nanos as f64 / 1e6;
    let start = waterfall.spans.first().map_or(0, |span| span.start_ns);
    // Background work, such as consuming a message, can end after the request.
    let length = waterfall.spans.iter().map(|span| span.end_ns - start).fold(1, u64::max);
    let mut out = format!(
        "request {} started at {} and took {:.2} ms: {:.2} queued, {:.2} served, {:.2} waiting, {:.2} in backoff\n",
        waterfall.request,
        format_time(start),
        millis(waterfall.latency_ns),
        millis(waterfall.queued_ns),
        millis(waterfall.served_ns),
        millis(waterfall.waiting_ns),
        millis(waterfall.backoff_ns),
    );
    let labels: Vec<String> = waterfall.spans.iter().map(label).collect();
    let width = labels.iter().map(String::len).max().unwrap_or(0);
    let _ = writeln!(out, "  {:width$} {:>10} {:>10}", "", "start (ms)", "took (ms)");
    for (span, label) in waterfall.spans.iter().zip(&labels) {
        let column = |time: u64| ((time - start) * BAR_WIDTH / length).min(BAR_WIDTH - 1);
        let (from, dequeued) = (column(span.start_ns), column(span.start_ns + span.queued_ns));
        let mark = |at: u64| match at {
            _ if at < from || at > column(span.end_ns) => ' ',
            _ if at < dequeued || matches!(span.kind, "backoff" | "pool_wait") => '.',
            _ => '#',
        };
        let bar: String = (0..BAR_WIDTH).map(mark).collect();
        let (offset, took) = (millis(span.start_ns - start), millis(span.end_ns - span.start_ns));
        let _ = writeln!(out, "  {label:width$} {offset:>10.2} {took:>10.2} |{bar}| {}", span.outcome);
    }
    out
}

fn label(span: &WaterfallSpan) -> String {
    let what = match span.kind {
        "attempt" if span.attempt > 1 => format!("{} {}, attempt {}", span.action, span.part, span.attempt),
        "attempt" => format!("{} {}", span.action, span.part),
        "backoff" => "backoff".to_owned(),
        "pool_wait" => format!("wait for a connection to {}", span.part),
        _ => span
            .endpoint
            .as_ref()
            .map_or(span.node.clone(), |name| format!("{} {}", span.node, printable(name))),
    };
    format!("{}{what}{}", "  ".repeat(span.depth), if span.background { " (background)" } else { "" })
}
