//! Interprets a span's attributes, under their current and former names in OpenTelemetry, OpenTracing and Zipkin.
//!
//! The source is `docs/` in open-telemetry/semantic-conventions.

use super::command::{self, is_cleanup, statement_hash};
use crate::span::{Action, CLEANUP, Kind, Messaging, Names, Peer, Product, Role, hash};
use serde_json::Value;

const fn product(title: &'static str, system: &'static str, role: Role) -> Product {
    Product { title, system, role }
}

/// The products, each with the stem of its name in attributes.
static PRODUCTS: [(&str, Product); 12] = [
    ("postgres", product("PostgreSQL", "postgresql", Role::Store)),
    ("mysql", product("MySQL", "mysql", Role::Store)),
    ("mariadb", product("MariaDB", "mysql", Role::Store)),
    ("mongo", product("MongoDB", "mongodb", Role::Store)),
    ("cassandra", product("Cassandra", "cassandra", Role::Store)),
    ("dynamodb", product("DynamoDB", "dynamodb", Role::Store)),
    ("etcd", product("etcd", "etcd", Role::Store)),
    ("redis", product("Redis", "cache", Role::Cache)),
    ("valkey", product("Valkey", "cache", Role::Cache)),
    ("memcache", product("memcached", "cache", Role::Cache)),
    ("kafka", product("Kafka", "kafka", Role::Queue)),
    ("rabbit", product("RabbitMQ", "rabbitmq", Role::Queue)),
];
/// The endings that complete those stems. `redistribution` and `postgrest` are other things.
const ENDINGS: &[&str] = &["", "ql", "db", "d", "mq", "js", "ose", "i", "cache", "cluster"];
static OTHER_STORE: Product = product("db", "postgresql", Role::Store);
static OTHER_QUEUE: Product = product("queue", "rabbitmq", Role::Queue);

const DATABASE: &[&str] = &["db.system.name", "db.system", "db.type"];
const STATEMENT: &[&str] = &["db.query.text", "db.statement", "sql.query", "cassandra.query"];
const HOST: &[&str] = &["server.address", "net.peer.name", "peer.hostname", "http.host"];
const PEER_IP: &[&str] =
    &["network.peer.address", "net.sock.peer.addr", "net.peer.ip", "peer.ipv4", "peer.ipv6"];
const PEER_PORT: &[&str] = &["server.port", "net.peer.port", "peer.port"];
const SOCKET_PORT: &[&str] = &["network.peer.port", "net.sock.peer.port"];
const INSTANCE: &[&str] =
    &["service.instance.id", "k8s.pod.name", "container.id", "host.name", "hostname", "ip"];
const PEER_NAME: &[&str] = &["service.peer.name", "peer.service"];
const TOPIC: &[&str] = &[
    "messaging.destination.name",
    "messaging.destination",
    "messaging.source.name",
    "messaging.destination.template",
    "message_bus.destination",
    "kafka.topic",
];
const RPC_STATUS: &[&str] = &[
    "rpc.status_code",
    "rpc.response.status_code",
    "rpc.grpc.status_code",
    "rpc.connect_rpc.error_code",
    "grpc.status_code",
];
/// The gRPC status codes that blame the request.
const GRPC_ANSWERS: [(i64, &str); 7] = [
    (3, "INVALID_ARGUMENT"),
    (5, "NOT_FOUND"),
    (6, "ALREADY_EXISTS"),
    (7, "PERMISSION_DENIED"),
    (9, "FAILED_PRECONDITION"),
    (11, "OUT_OF_RANGE"),
    (16, "UNAUTHENTICATED"),
];

pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Reads a whole number, which OTLP writes as a string.
pub(super) fn integer(value: &Value) -> Option<i64> {
    let real = || value.as_f64().or_else(|| text(value).parse().ok()).filter(|number| number.is_finite());
    value.as_i64().or_else(|| text(value).parse().ok()).or_else(|| Some(real()? as i64))
}

pub(super) struct Attributes<'a>(Vec<(&'a str, &'a Value)>);

impl<'a> Attributes<'a> {
    /// Reads an object, or a list of keys and values. OTLP wraps each value in an object that names its type.
    pub(crate) fn of(attributes: &'a Value) -> Self {
        let listed = attributes.as_array().into_iter().flatten().map(|entry| {
            let value = &entry["value"];
            (text(&entry["key"]), value.as_object().and_then(|typed| typed.values().next()).unwrap_or(value))
        });
        let fields = attributes.as_object().into_iter().flatten().map(|(key, value)| (key.as_str(), value));
        Self(listed.chain(fields).collect())
    }

    pub(crate) fn with(mut self, key: &'a str, value: &'a Value) -> Self {
        if !value.is_null() {
            self.0.push((key, value));
        }
        self
    }

    /// Adds more attributes, which take precedence.
    pub(crate) fn with_all(mut self, attributes: &'a Value) -> Self {
        self.0.extend(Self::of(attributes).0);
        self
    }

    /// Returns the value of the first of the keys that is present.
    pub(crate) fn get(&self, keys: &[&str]) -> Option<&'a Value> {
        keys.iter().find_map(|key| Some(self.0.iter().rfind(|(other, _)| other == key)?.1))
    }

    pub(crate) fn text(&self, keys: &[&str]) -> &'a str {
        self.get(keys).map_or("", text)
    }

    /// Returns the span's kind and its messaging operation. The operation decides, because the conventions have changed
    /// the kind of each one.
    pub(crate) fn classify(&self, name: &str) -> (Kind, Option<Messaging>) {
        let kind = self.kind();
        let keys = ["messaging.operation.type", "messaging.operation", "messaging.operation.name"];
        let declared = keys.iter().find_map(|key| messaging_operation(self.text(&[key])));
        let calls_broker = kind == Kind::Client && self.get(&["messaging.system"]).is_some();
        let messaging = match declared {
            _ if self.get(&["messaging.batch.message_count"]).and_then(integer) == Some(0) => {
                Some(Messaging::Overhead)
            }
            None if calls_broker => {
                // Whole words come first, because a topic such as `order.complete` can contain a verb.
                let mut words = name.split(' ').chain(name.split([' ', '.', '/']));
                words.find_map(messaging_operation).or(Some(Messaging::Overhead))
            }
            _ => declared,
        };
        let kind = messaging.map_or(kind, |messaging| match messaging {
            Messaging::Create | Messaging::Send => Kind::Producer,
            Messaging::Receive | Messaging::Process | Messaging::Batch => Kind::Consumer,
            Messaging::Overhead => Kind::Client,
        });
        (kind, messaging)
    }

    fn kind(&self) -> Kind {
        let kind = self.get(&["span.kind"]).unwrap_or(&Value::Null);
        match (integer(kind), text(kind).to_ascii_lowercase().trim_start_matches("span_kind_")) {
            (Some(2), _) | (_, "server") => Kind::Server,
            (Some(3), _) | (_, "client") => Kind::Client,
            (Some(4), _) | (_, "producer") => Kind::Producer,
            (Some(5), _) | (_, "consumer") => Kind::Consumer,
            _ if self.is_query() => Kind::Client,
            _ => Kind::Internal,
        }
    }

    fn is_query(&self) -> bool {
        self.get(DATABASE).or_else(|| self.get(STATEMENT)).is_some()
    }

    /// Returns whether the operation failed. A status such as HTTP's 404 or gRPC's `NOT_FOUND` is an ordinary answer.
    pub(crate) fn has_failed(&self) -> bool {
        let is_answer = |status: &Value| {
            GRPC_ANSWERS
                .iter()
                .any(|(code, name)| integer(status) == Some(*code) || text(status).eq_ignore_ascii_case(name))
        };
        match self.get(&["http.response.status_code", "http.status_code"]).and_then(integer) {
            Some(408 | 429 | 500..) => true,
            Some(400..) => false,
            _ if self.get(RPC_STATUS).is_some_and(is_answer) => false,
            _ => {
                self.get(&["error"]).is_some_and(|error| error != false && error != "false")
                    || !self.text(&["error.type"]).is_empty()
                    || self
                        .get(&["otel.status_code"])
                        .is_some_and(|code| code == 2 || text(code).ends_with("ERROR"))
            }
        }
    }

    pub(crate) fn instance(&self) -> u32 {
        hash(self.text(INSTANCE).bytes()) as u32
    }

    fn product(&self, kind: Kind) -> Option<&'static Product> {
        let is_message = matches!(kind, Kind::Producer | Kind::Consumer);
        let is_aws = self.text(&["rpc.system.name", "rpc.system"]) == "aws-api";
        let aws_service = if is_aws { self.rpc_service() } else { "" };
        let names =
            [self.text(DATABASE), self.text(&["messaging.system"]), self.text(PEER_NAME), aws_service]
                .map(str::to_ascii_lowercase);
        // Zipkin's instrumentations name the product only in their keys, as in `cassandra.keyspace`.
        let mut hints = names
            .iter()
            .map(|name| name.trim_start_matches("aws."))
            .chain(self.0.iter().map(|(key, _)| *key));
        let known = hints.find_map(|hint| {
            PRODUCTS.iter().find(|(prefix, product)| {
                let ending = hint
                    .strip_prefix(prefix)
                    .and_then(|rest| rest.split(|c: char| !c.is_ascii_alphabetic()).next());
                ending.is_some_and(|ending| ENDINGS.contains(&ending))
                    && is_message == (product.role == Role::Queue)
            })
        });
        match known {
            Some((_, product)) => Some(product),
            None if is_message => Some(&OTHER_QUEUE),
            None => self.is_query().then_some(&OTHER_STORE),
        }
    }

    pub(crate) fn http_method(&self) -> &'a str {
        self.text(&["http.request.method", "http.method"])
    }

    /// Returns an RPC's method with its service, as in `shop.Cart/AddItem`.
    pub(crate) fn rpc_method(&self) -> Option<String> {
        let method = self.text(&["rpc.method", "grpc.path"]).trim_start_matches('/');
        match self.text(&["rpc.service"]) {
            _ if method.is_empty() => None,
            service if service.is_empty() || method.contains('/') => Some(method.to_owned()),
            service => Some(format!("{service}/{method}")),
        }
    }

    /// Returns `rpc.service`, which newer conventions include in `rpc.method`.
    fn rpc_service(&self) -> &'a str {
        let in_method = self.text(&["rpc.method"]).rsplit_once('/').map_or("", |(service, _)| service);
        self.get(&["rpc.service"]).map_or(in_method, text)
    }

    /// Hashes the peer's name, host and port. Its IP address is the last resort, because each replica has its own.
    fn address(&self, name: &str) -> u32 {
        let in_url = self
            .text(&["url.full", "http.url"])
            .split_once("://")
            .and_then(|(_, rest)| rest.split(['/', '?']).next());
        let (host, port) = match self.get(HOST).map(text).or(in_url).unwrap_or(name) {
            "" => (self.text(PEER_IP), self.get(SOCKET_PORT).or(self.get(PEER_PORT))),
            host => (host, self.get(PEER_PORT)),
        };
        let name = if name == host { "" } else { name };
        hash(name.bytes().chain(host.bytes())) as u32 ^ port.and_then(integer).unwrap_or(0) as u32
    }

    pub(crate) fn peer(&self, kind: Kind, names: &mut Names) -> Peer {
        if matches!(kind, Kind::Server | Kind::Internal) {
            return Peer::default();
        }
        let name = self.text(PEER_NAME);
        let Some(product) = self.product(kind) else {
            // Some instrumentations put a host in the name.
            let service = if name.is_empty() || name.contains(['.', ':', '/', '@']) {
                self.rpc_service()
            } else {
                name
            };
            let namespace = hash(self.text(&["service.peer.namespace"]).bytes()) as u32;
            let address = if service.is_empty() { self.address(name) } else { namespace };
            return Peer { product: None, service: names.intern(service), address };
        };
        // The product's own name does not tell two of its servers apart.
        let name = if name.eq_ignore_ascii_case(product.title) { "" } else { name };
        let address = match product.system {
            _ if product.role == Role::Queue => hash(self.text(TOPIC).bytes()) as u32,
            // The clients of one cluster talk to many addresses.
            "cassandra" | "mongodb" | "etcd" if name == self.text(HOST) => 0,
            "cassandra" | "mongodb" | "etcd" => hash(name.bytes()) as u32,
            _ => self.address(name),
        };
        Peer { product: Some(product), address, ..Peer::default() }
    }

    /// Returns what the span asks of its peer, or `None` if the command is unknown.
    pub(crate) fn action(&self, peer: Peer, name: &str) -> Option<Action> {
        let Some(product) = peer.product else { return Some(Action::Call) };
        if product.role == Role::Queue {
            return Some(Action::Publish);
        }
        let operation = self.text(&["db.operation.name", "db.operation", "db.query.summary", "rpc.method"]);
        match [operation, self.text(STATEMENT)] {
            ["", ""] => command::action(product, &[name]),
            // A document may be only the operation's filter, whose first key is a field such as `updated_at`.
            [_, text] if text.starts_with('{') && !operation.is_empty() => {
                command::action(product, &[operation])
            }
            descriptions => command::action(product, &descriptions),
        }
    }

    /// Returns the value for [`Span::statement`](crate::span::Span::statement).
    pub(crate) fn statement(&self, peer: Peer, name: &str) -> u32 {
        let statement = self.get(STATEMENT).map_or(name, text);
        match peer.product.map(|product| product.role) {
            Some(Role::Store) if is_cleanup(statement) => CLEANUP,
            Some(Role::Store) => statement_hash(statement),
            _ => 0,
        }
    }
}

/// Recognizes an operation's current or former type, or a broker's name for it.
fn messaging_operation(word: &str) -> Option<Messaging> {
    match word.to_ascii_lowercase().as_str() {
        "create" => Some(Messaging::Create),
        "send" | "publish" | "produce" | "sendmessage" | "sendmessagebatch" => Some(Messaging::Send),
        "receive" | "poll" | "pull" | "receivemessage" => Some(Messaging::Receive),
        "process" | "deliver" | "consume" => Some(Messaging::Process),
        "settle" | "ack" | "nack" | "reject" | "commit" | "complete" | "abandon" => Some(Messaging::Overhead),
        _ => None,
    }
}
