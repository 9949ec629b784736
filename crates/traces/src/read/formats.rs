//! Turns the records of OTLP, Jaeger and Zipkin into spans.

use super::attributes::{Attributes, integer, text};
use super::operation::{operation_name, without_ids};
use super::probe;
use crate::span::{Action, Kind, Micros, Name, Names, Role, Span, hash};
use crate::{Format, Repair, Summary};
use base64ct::{Base64, Encoding as _};
use netsplit_scenario::design::is_write_endpoint;
use serde_json::Value;
use std::collections::BTreeMap;

/// The latest time that fits into 63 bits as nanoseconds.
const MAX_TIME: Micros = i64::MAX / 1000;
/// The longest plausible span: a day.
const MAX_DURATION: Micros = 86_400_000_000;

#[derive(Debug, Default)]
pub(super) struct Collector {
    spans: Vec<Span>,
    names: Names,
    /// The plain name of each service, by its name with its namespace.
    services: BTreeMap<Name, Name>,
    pub summary: Summary,
}

/// The fields that the formats spell differently.
struct Fields<'a> {
    format: Format,
    /// The ids of the trace, the span and its parent.
    ids: [&'a Value; 3],
    name: &'a Value,
    start: Option<Micros>,
    duration: Option<Micros>,
    attributes: Attributes<'a>,
}

fn otlp(span: &Value) -> Fields<'_> {
    let [start, end] = ["startTimeUnixNano", "endTimeUnixNano"].map(|key| Some(integer(&span[key])? / 1000));
    Fields {
        format: Format::Otlp,
        ids: [&span["traceId"], &span["spanId"], &span["parentSpanId"]],
        name: &span["name"],
        start,
        duration: start.zip(end).map(|(start, end)| end - start),
        attributes: Attributes::of(&span["attributes"])
            .with("span.kind", &span["kind"])
            .with("otel.status_code", &span["status"]["code"]),
    }
}

fn jaeger(span: &Value) -> Fields<'_> {
    let references = span["references"].as_array().into_iter().flatten();
    let parent = references
        .filter(|reference| reference.get("traceID").is_none_or(|trace| id(trace) == id(&span["traceID"])))
        .min_by_key(|reference| reference["refType"] != "CHILD_OF");
    Fields {
        format: Format::Jaeger,
        ids: [
            &span["traceID"],
            &span["spanID"],
            parent.map_or(&span["parentSpanID"], |parent| &parent["spanID"]),
        ],
        name: &span["operationName"],
        start: integer(&span["startTime"]),
        duration: integer(&span["duration"]),
        attributes: Attributes::of(&span["process"]["tags"])
            .with_all(&span["tags"])
            .with("service.name", &span["process"]["serviceName"]),
    }
}

fn zipkin(span: &Value) -> Fields<'_> {
    let (local, remote) = (&span["localEndpoint"], &span["remoteEndpoint"]);
    Fields {
        format: Format::Zipkin,
        ids: [&span["traceId"], &span["id"], &span["parentId"]],
        name: &span["name"],
        start: integer(&span["timestamp"]),
        duration: integer(&span["duration"]),
        attributes: Attributes::of(&span["tags"])
            .with("span.kind", &span["kind"])
            .with("service.name", &local["serviceName"])
            .with("ip", local.get("ipv4").unwrap_or(&local["ipv6"]))
            .with("peer.service", &remote["serviceName"])
            .with("peer.ipv4", &remote["ipv4"])
            .with("peer.ipv6", &remote["ipv6"])
            .with("network.peer.port", &remote["port"]),
    }
}

/// Hashes an id, which may be hexadecimal, base64 or a number. Some exporters omit leading zeros.
fn id(value: &Value) -> u64 {
    let (text, mut buffer) = (text(value), [0; 16]);
    // Ids have 8 or 16 bytes, so their base64 is always padded.
    if text.ends_with('=')
        && let Ok(bytes) = Base64::decode(text, &mut buffer)
    {
        let digits = bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]).skip_while(|digit| *digit == 0);
        return hash(digits.map(|digit| b"0123456789abcdef"[usize::from(digit)]));
    }
    let number = value.as_number().map(ToString::to_string);
    hash(number.as_deref().unwrap_or(text).trim_start_matches('0').bytes())
}

impl Collector {
    pub(crate) fn span_count(&self) -> usize {
        self.spans.len()
    }

    /// Reads a span, or a record that contained the spans from `first_span` on.
    pub(crate) fn add_record(&mut self, json: &str, first_span: usize) {
        let Ok(record) = serde_json::from_str::<Value>(json) else {
            return self.summary.count(Repair::Unreadable);
        };
        let has = |key: &str| record.get(key).is_some();
        if has("spanId") {
            self.add_span(&otlp(&record), 0);
        } else if has("spanID") {
            let process = if record["process"].is_object() { "" } else { text(&record["processID"]) };
            self.add_span(&jaeger(&record), hash(process.bytes()) as u32);
        } else if has("traceId") && !has("binaryAnnotations") {
            self.add_span(&zipkin(&record), 0);
        } else if has("resource") || has("scopeSpans") {
            self.set_processes(first_span, vec![("", Attributes::of(&record["resource"]["attributes"]))]);
        } else if let Some(processes) = record.get("data").unwrap_or(&record)["processes"].as_object() {
            let processes = processes.iter().map(|(key, process)| {
                (key.as_str(), Attributes::of(&process["tags"]).with("service.name", &process["serviceName"]))
            });
            self.set_processes(first_span, processes.collect());
        }
    }

    fn add_span(&mut self, fields: &Fields<'_>, process: u32) {
        let ([trace, id, parent], attributes, name) =
            (fields.ids.map(id), &fields.attributes, text(fields.name));
        if trace == 0 || id == 0 {
            return self.summary.count(Repair::Unreadable);
        }
        let start = fields.start.filter(|start| (0..MAX_TIME).contains(start));
        let duration = fields.duration.filter(|duration| (0..MAX_DURATION).contains(duration));
        let (kind, messaging) = attributes.classify(name);
        let service = self.service(attributes.text(&["service.name"]), attributes);
        let peer = attributes.peer(kind, &mut self.names);
        let action = attributes.action(peer, name);
        let is_cache = peer.product.is_some_and(|product| product.role == Role::Cache);
        // The name of a call may be a statement, a key or a host.
        let operation = match kind {
            Kind::Server | Kind::Internal => self.operation(name, attributes),
            _ => Name::NONE,
        };
        self.summary.formats.insert(fields.format);
        self.spans.push(Span {
            trace,
            id,
            parent: if parent == id { 0 } else { parent },
            start: start.unwrap_or(0),
            end: start.unwrap_or(0) + duration.unwrap_or(0),
            is_timed: start.and(duration).is_some(),
            kind,
            failed: attributes.has_failed(),
            service,
            operation,
            instance: attributes.instance(),
            process: Some(process),
            peer,
            action: action.unwrap_or(if is_cache { Action::Lookup } else { Action::Read }),
            is_guess: action.is_none(),
            messaging,
            probe: if peer.product.is_none() { probe::classify(name, attributes) } else { None },
            statement: attributes.statement(peer, name),
        });
    }

    fn service(&mut self, name: &str, attributes: &Attributes<'_>) -> Name {
        // An unnamed service is named after its program, whose path can lead through a home folder.
        let program = name.strip_prefix("unknown_service:").and_then(|path| path.rsplit(['/', '\\']).next());
        let name = &program.map_or_else(|| name.to_owned(), |program| format!("unknown_service:{program}"));
        let (plain, namespace) = (self.names.intern(name), attributes.text(&["service.namespace"]));
        let has_both = plain != Name::NONE && !namespace.is_empty();
        let qualified = if has_both { self.names.intern(&format!("{namespace}/{name}")) } else { plain };
        self.services.insert(qualified, plain);
        qualified
    }

    fn operation(&mut self, name: &str, attributes: &Attributes<'_>) -> Name {
        if let Some(method) = attributes.rpc_method() {
            return self.names.intern_declared(&without_ids(&method));
        }
        let route = attributes.text(&["http.route"]);
        let method = attributes.http_method().to_ascii_uppercase();
        // Older instrumentations name a span after its path alone.
        let is_path = name.starts_with('/') || name == route;
        let text = if is_path && is_write_endpoint(&method).is_some() {
            operation_name(&format!("{method} {name}"), route)
        } else {
            operation_name(name, route)
        };
        if !route.is_empty() && (name == route || is_write_endpoint(&text).is_some()) {
            self.names.intern_declared(&text)
        } else {
            self.names.intern(&text)
        }
    }

    fn set_processes(&mut self, first_span: usize, processes: Vec<(&str, Attributes<'_>)>) {
        let mut known = BTreeMap::new();
        for (key, attributes) in processes {
            let service =
                self.service(attributes.get(&["service.name"]).map_or("unknown_service", text), &attributes);
            known.insert(hash(key.bytes()) as u32, (service, attributes.instance()));
        }
        for span in &mut self.spans[first_span..] {
            if let Some(&(service, instance)) = span.process.and_then(|key| known.get(&key)) {
                (span.service, span.process) = (service, None);
                if span.instance == 0 {
                    span.instance = instance;
                }
            }
        }
    }

    pub(crate) fn finish(mut self) -> (Vec<Span>, Names, Summary) {
        // Jaeger lists a trace's processes after its spans. If a file breaks off before them, the spans' tags may
        // still name a service, but differently than the other traces do.
        let is_truncated = self.summary.repaired.contains_key(&Repair::Truncated);
        self.spans.retain(|span| !is_truncated || span.process.is_none_or(|key| key == 0));
        for _ in self.spans.extract_if(.., |span| span.service == Name::NONE) {
            self.summary.count(Repair::Unreadable);
        }
        // A service keeps its namespace only if another one has the same name.
        let mut namesakes = BTreeMap::<Name, usize>::new();
        self.services.values().for_each(|plain| *namesakes.entry(*plain).or_default() += 1);
        for span in &mut self.spans {
            let plain = self.services[&span.service];
            if namesakes[&plain] == 1 {
                span.service = plain;
            }
        }
        self.summary.spans = self.spans.len();
        (self.spans, self.names, self.summary)
    }
}
