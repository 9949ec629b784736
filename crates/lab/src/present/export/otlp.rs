//! Exports a design's requests as OTLP JSON, with OpenTelemetry's semantic conventions for HTTP, databases and messaging.
//!
//! As in most real systems, users and load balancers have no spans, and databases, caches, queues and external APIs
//! appear only in their callers' spans.

use std::collections::BTreeMap;

use netsplit_scenario::design::{Category, Part, is_write_endpoint};
use netsplit_scenario::json;
use netsplit_sim::time::Nanos;

use crate::run::design::{Action, Ending, Run, Span, SpanKind, Trace};
use crate::run::experiment::Experiment;

/// The Unix time of the start of every run: 2025-01-01 00:00 UTC.
const EPOCH: Nanos = 1_735_689_600_000_000_000;
/// The size at which a node's spans are written, so that the whole export is never held in memory.
const BATCH_BYTES: usize = 64 << 10;
const STATUS_CODE_ERROR: u8 = 2;

/// The indices of a part and of one of its nodes.
type Process = (u8, u32);

/// OTLP's `SpanKind`.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Server = 2,
    Client = 3,
    Producer = 4,
    Consumer = 5,
}

/// Writes one JSON document on one line. Of the `latest` requests up to the cursor, it has those that began at
/// `from_ns` or later and have no work in progress. Writes nothing unless the experiment is a design.
pub fn write(experiment: &Experiment, from_ns: u64, latest: u32, write: &mut dyn FnMut(&str)) {
    let Some(run) = experiment.design() else { return };
    let design = experiment.document().design().unwrap_or_default();
    let exporter = Exporter { run, parts: &design.parts, run_id: experiment.trace_hash() };
    write(r#"{"resourceSpans":["#);
    let mut separator = "";
    let mut flush = |(part, node): Process, spans: &mut String| {
        let mut resource = Attributes::default();
        resource.text("service.name", &exporter.parts[usize::from(part)].name);
        resource.text("service.instance.id", &experiment.node_name(node));
        let scope = format!(r#"{{"scope":{{"name":"netsplit"}},"spans":[{spans}]}}"#);
        write(&format!(
            r#"{separator}{{"resource":{{"attributes":[{}]}},"scopeSpans":[{scope}]}}"#,
            resource.0
        ));
        separator = ",";
        spans.clear();
    };
    let mut batches = BTreeMap::<Process, String>::new();
    let requests = run.request_count().saturating_sub(latest) + 1..=run.request_count();
    for trace in requests.filter_map(|request| run.trace(request)) {
        if trace.root().start < from_ns || trace.spans.iter().any(|(_, span)| span.ending == Ending::Open) {
            continue;
        }
        for (process, span) in exporter.spans(&trace) {
            let batch = batches.entry(process).or_default();
            append(batch, &span);
            if batch.len() >= BATCH_BYTES {
                flush(process, batch);
            }
        }
    }
    for (process, batch) in batches.iter_mut().filter(|(_, batch)| !batch.is_empty()) {
        flush(*process, batch);
    }
    write("]}\n");
}

fn append(list: &mut String, item: &str) {
    list.extend([if list.is_empty() { "" } else { "," }, item]);
}

/// The items of a JSON list of attributes.
#[derive(Default)]
struct Attributes(String);

impl Attributes {
    fn text(&mut self, key: &str, value: &str) {
        self.add(key, "stringValue", value);
    }

    fn integer(&mut self, key: &str, value: u32) {
        self.add(key, "intValue", &value.to_string());
    }

    fn add(&mut self, key: &str, kind: &str, value: &str) {
        let value = json::compact(&value.into());
        append(&mut self.0, &format!(r#"{{"key":"{key}","value":{{"{kind}":{value}}}}}"#));
    }
}

struct Exporter<'a> {
    run: Run<'a>,
    parts: &'a [Part],
    /// Hexadecimal digits that keep the trace ids of different runs apart.
    run_id: String,
}

impl Exporter<'_> {
    fn category(&self, part: u8) -> Category {
        self.run.design().parts[usize::from(part)].category
    }

    /// Returns the process and the JSON of each span. Each attempt by a user starts a new trace.
    fn spans(&self, trace: &Trace) -> Vec<(Process, String)> {
        let (mut spans, mut ancestors) = (Vec::new(), Vec::<(usize, u64)>::new());
        for (depth, span) in &trace.spans {
            ancestors.retain(|(above, _)| above < depth);
            let Some(kind) = self.kind(span) else { continue };
            let parent = ancestors.last().map(|(_, id)| format!("{id:016x}")).unwrap_or_default();
            ancestors.push((*depth, span.id));
            let mut attributes = Attributes::default();
            let response =
                if kind == Kind::Client { received_status(span, trace) } else { sent_status(span.ending) };
            let name = json::compact(&self.describe(span, kind, response, &mut attributes).into());
            // A 4xx response is not an error of the server.
            let blames_client =
                kind == Kind::Server && self.http_route(span).is_some() && matches!(response, Some(400..500));
            let mut status = 0;
            if span.ending.is_failure() && !blames_client {
                attributes.text("error.type", span.ending.id());
                status = STATUS_CODE_ERROR;
            }
            let fields = [
                format!(r#""traceId":"{}{:016x}""#, &self.run_id[..16], ancestors[0].1),
                format!(r#""spanId":"{:016x}","parentSpanId":"{parent}""#, span.id),
                format!(r#""name":{name},"kind":{}"#, kind as u8),
                format!(
                    r#""startTimeUnixNano":"{}","endTimeUnixNano":"{}""#,
                    EPOCH + span.start,
                    EPOCH + span.end
                ),
                format!(r#""attributes":[{}],"status":{{"code":{status}}}"#, attributes.0),
            ];
            spans.push(((span.part, span.node), format!("{{{}}}", fields.join(","))));
        }
        spans
    }

    /// Returns `None` for a span that is not exported.
    fn kind(&self, span: &Span) -> Option<Kind> {
        match (self.category(span.part), span.kind) {
            (Category::Processor, SpanKind::Serve) => Some(Kind::Consumer),
            (Category::Service, SpanKind::Serve) if span.action == Action::Consume => Some(Kind::Consumer),
            (Category::Service, SpanKind::Attempt) if span.action == Action::Publish => Some(Kind::Producer),
            (Category::Service | Category::Cdn, SpanKind::Serve) => Some(Kind::Server),
            (Category::Service | Category::Cdn, SpanKind::Attempt) => Some(Kind::Client),
            _ => None,
        }
    }

    /// Returns the method and the route, if the span's endpoint is named after them.
    fn http_route(&self, span: &Span) -> Option<(&str, &str)> {
        let endpoint = self.run.endpoint_of(span)?;
        is_write_endpoint(endpoint).and(endpoint.split_once(' '))
    }

    /// Adds a span's attributes, and returns its name.
    fn describe(
        &self,
        span: &Span,
        kind: Kind,
        response: Option<u32>,
        attributes: &mut Attributes,
    ) -> String {
        let (target, category) = (&self.parts[usize::from(span.target)], self.category(span.target));
        if matches!(kind, Kind::Producer | Kind::Consumer) {
            let queue = self.parts.iter().find(|part| Some(&part.name) == target.input()).unwrap_or(target);
            let operation = if kind == Kind::Producer { "send" } else { "process" };
            attributes.text("messaging.system", &queue.system);
            attributes.text("messaging.destination.name", &queue.name);
            attributes.text("messaging.operation.name", operation);
            attributes.text("messaging.operation.type", operation);
            return format!("{operation} {}", queue.name);
        }
        attributes.text("server.address", &target.name);
        if matches!(category, Category::Store | Category::Cache) {
            let system = if category == Category::Cache { "memcached" } else { &target.system };
            let (product, read, write) = database_terms(system);
            let operation = match span.action {
                Action::Read => read.to_owned(),
                Action::Write | Action::Undo => write.to_owned(),
                action => action.id().to_ascii_uppercase(),
            };
            attributes.text("db.system.name", product);
            attributes.text("db.system", product.trim_start_matches("aws."));
            attributes.text("db.operation.name", &operation);
            return format!("{operation} {}", target.name);
        }
        if kind == Kind::Client {
            attributes.text("service.peer.name", &target.name);
            attributes.text("peer.service", &target.name);
        }
        let endpoint = self.run.endpoint_of(span).unwrap_or(&target.name);
        if let Some((method, route)) = self.http_route(span) {
            attributes.text("http.request.method", method);
            attributes.integer("server.port", 80);
            attributes.text("url.scheme", "http");
            let path = format!("/{}", route.trim_start_matches('/'));
            if kind == Kind::Server {
                attributes.text("http.route", route);
                attributes.text("url.path", &path);
            } else {
                attributes.text("url.template", route);
                attributes.text("url.full", &format!("http://{}{path}", target.name));
            }
            if span.attempt > 0 {
                attributes.integer("http.request.resend_count", span.attempt.into());
            }
            if let Some(status) = response {
                attributes.integer("http.response.status_code", status);
            }
        } else if kind == Kind::Server {
            attributes.text("rpc.method", endpoint);
        }
        endpoint.to_owned()
    }
}

/// Returns a system's `db.system.name`, and its commands for a read and a write.
fn database_terms(system: &str) -> (&str, &str, &str) {
    match system {
        "dynamodb" => ("aws.dynamodb", "GetItem", "PutItem"),
        "redis" | "redis_cluster" => ("redis", "GET", "SET"),
        "mongodb" | "mongodb_sharded" => ("mongodb", "find", "update"),
        "etcd" => (system, "Range", "Put"),
        "postgres" => ("postgresql", "SELECT", "UPDATE"),
        "single_leader" => ("other_sql", "SELECT", "UPDATE"),
        _ => (system, "SELECT", "UPDATE"),
    }
}

/// Returns the HTTP status that an attempt got, or `None` if there was no response.
fn received_status(attempt: &Span, trace: &Trace) -> Option<u32> {
    if matches!(attempt.ending, Ending::Timeout | Ending::DeadlineExceeded) {
        return None;
    }
    // Only the server's span says why it failed. If a load balancer tried several servers, the last one answered.
    let mut spans = trace.spans.iter().map(|(_, span)| span);
    let server = spans.rfind(|span| span.parent == attempt.id && span.kind == SpanKind::Serve);
    let failure =
        server.filter(|it| it.end <= attempt.end && it.ending.is_failure() && attempt.ending.is_failure());
    sent_status(attempt.ending)
        .map(|own| failure.and_then(|server| sent_status(server.ending)).unwrap_or(own))
}

/// Returns the HTTP status for a server's ending, or `None` if there was no response.
fn sent_status(ending: Ending) -> Option<u32> {
    match ending {
        Ending::Timeout | Ending::Refused | Ending::BreakerOpen | Ending::Crashed => None,
        Ending::RateLimited => Some(429),
        Ending::Overload | Ending::Shed => Some(503),
        Ending::DeadlineExceeded => Some(504),
        _ => Some(if ending.is_failure() { 500 } else { 200 }),
    }
}
