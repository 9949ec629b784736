//! Interprets a span's attributes, under their current and former names in OpenTelemetry, OpenTracing and Zipkin.

use crate::span::{Action, CLEANUP, Kind, Names, Peer, Product, Role, hash};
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
const TOPIC: &[&str] =
    &["messaging.destination.name", "messaging.destination", "message_bus.destination", "kafka.topic"];
const STORE_WRITES: &[&str] = &[
    "insert",
    "update",
    "delete",
    "upsert",
    "merge",
    "replace",
    "put",
    "batchwrite",
    "bulk",
    "findandmodify",
];
/// `INVALID_ARGUMENT`, `NOT_FOUND`, `ALREADY_EXISTS`, `PERMISSION_DENIED`, `FAILED_PRECONDITION`, `OUT_OF_RANGE`
/// and `UNAUTHENTICATED`.
const GRPC_ANSWERS: [i64; 7] = [3, 5, 6, 7, 9, 11, 16];
/// The commands that start a connection's last statement. The final two are the resets of asyncpg and Npgsql.
const CLEANUP_COMMANDS: [&str; 5] =
    ["commit", "rollback", "reset all", "select pg_advisory_unlock_all()", "discard all"];
const CACHE_WRITES: &[&str] = &["set", "add", "put", "push", "incr", "decr", "replace", "expire", "cas"];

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
    pub fn of(attributes: &'a Value) -> Self {
        let listed = attributes.as_array().into_iter().flatten().map(|entry| {
            let value = &entry["value"];
            (text(&entry["key"]), value.as_object().and_then(|typed| typed.values().next()).unwrap_or(value))
        });
        let fields = attributes.as_object().into_iter().flatten().map(|(key, value)| (key.as_str(), value));
        Self(listed.chain(fields).collect())
    }

    pub fn with(mut self, key: &'a str, value: &'a Value) -> Self {
        self.0.extend((!value.is_null()).then_some((key, value)));
        self
    }

    /// Adds more attributes, which take precedence.
    pub fn with_all(mut self, attributes: &'a Value) -> Self {
        self.0.extend(Self::of(attributes).0);
        self
    }

    /// Returns the value of the first of the keys that is present.
    pub fn get(&self, keys: &[&str]) -> Option<&'a Value> {
        keys.iter().find_map(|key| Some(self.0.iter().rfind(|(other, _)| other == key)?.1))
    }

    pub fn text(&self, keys: &[&str]) -> &'a str {
        self.get(keys).map_or("", text)
    }

    pub fn kind(&self) -> Kind {
        let kind = self.get(&["span.kind"]).unwrap_or(&Value::Null);
        match (integer(kind), text(kind).to_ascii_lowercase().trim_start_matches("span_kind_")) {
            (Some(2), _) | (_, "server") => Kind::Server,
            (Some(3), _) | (_, "client") if self.is_publish() => Kind::Producer,
            (Some(3), _) | (_, "client") => Kind::Client,
            (Some(4), _) | (_, "producer") => Kind::Producer,
            (Some(5), _) | (_, "consumer") => Kind::Consumer,
            _ if self.is_query() => Kind::Client,
            _ => Kind::Internal,
        }
    }

    fn is_publish(&self) -> bool {
        matches!(self.text(&["messaging.operation.type", "messaging.operation"]), "send" | "publish")
    }

    fn is_query(&self) -> bool {
        self.get(DATABASE).or_else(|| self.get(STATEMENT)).is_some()
    }

    /// Returns whether the operation failed. A status such as HTTP's 404 or gRPC's `NOT_FOUND` is an ordinary answer.
    pub fn has_failed(&self) -> bool {
        match self.get(&["http.response.status_code", "http.status_code"]).and_then(integer) {
            Some(408 | 429 | 500..) => true,
            Some(400..) => false,
            _ if self
                .get(&["rpc.grpc.status_code"])
                .and_then(integer)
                .is_some_and(|code| GRPC_ANSWERS.contains(&code)) =>
            {
                false
            }
            _ => {
                self.get(&["error"]).is_some_and(|error| error != false && error != "false")
                    || self
                        .get(&["otel.status_code"])
                        .is_some_and(|code| code == 2 || text(code).ends_with("ERROR"))
            }
        }
    }

    pub fn instance(&self) -> u32 {
        hash(
            self.text(&[
                "service.instance.id",
                "k8s.pod.name",
                "container.id",
                "host.name",
                "hostname",
                "ip",
            ])
            .bytes(),
        ) as u32
    }

    fn product(&self, kind: Kind) -> Option<&'static Product> {
        let is_message = matches!(kind, Kind::Producer | Kind::Consumer);
        let names = [self.text(DATABASE), self.text(&["messaging.system"]), self.text(&["peer.service"])]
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

    fn address(&self) -> u32 {
        let in_url = self
            .text(&["url.full", "http.url"])
            .split_once("://")
            .and_then(|(_, rest)| rest.split(['/', '?']).next());
        let port = self.get(&["server.port", "net.peer.port", "peer.port"]).and_then(integer).unwrap_or(0);
        hash(self.get(HOST).map(text).or(in_url).unwrap_or_default().bytes()) as u32 ^ port as u32
    }

    /// Returns the span's peer, what it asks of that peer, and the hash of its statement.
    pub fn call(&self, kind: Kind, name: &str, names: &mut Names) -> (Peer, Action, u32) {
        if matches!(kind, Kind::Server | Kind::Internal) {
            return (Peer::default(), Action::Call, 0);
        }
        let Some(product) = self.product(kind) else {
            // Some instrumentations put a host here.
            let service = Some(self.text(&["peer.service"])).filter(|name| !name.contains(['.', ':', '/']));
            let service = service.unwrap_or_default();
            let address = if service.is_empty() { self.address() } else { 0 };
            return (Peer { product: None, service: names.intern(service), address }, Action::Call, 0);
        };
        let address = match product.system {
            _ if product.role == Role::Queue => hash(self.text(TOPIC).bytes()) as u32,
            // The clients of one cluster talk to many addresses.
            "cassandra" | "mongodb" | "etcd" => 0,
            _ => self.address(),
        };
        let statement = self.get(STATEMENT).map_or(name, text);
        let command = self.get(&["db.operation.name", "db.operation"]).map_or(statement, text);
        let statement = match product.role {
            Role::Store if is_cleanup(statement) => CLEANUP,
            Role::Store => statement_hash(statement),
            _ => 0,
        };
        (
            Peer { product: Some(product), address, ..Peer::default() },
            action(product.role, command),
            statement,
        )
    }
}

fn action(role: Role, command: &str) -> Action {
    let mut command = command.trim_start();
    // ORMs and query generators put comments first.
    while let Some((_, rest)) = [("/*", "*/"), ("--", "\n")]
        .iter()
        .find_map(|(start, end)| command.strip_prefix(start)?.split_once(end))
    {
        command = rest.trim_start();
    }
    // The verb of a MongoDB command is its first key.
    let mut words = command.split(|c: char| c.is_whitespace() || "{\"".contains(c));
    let verb = words.find(|word| !word.is_empty()).unwrap_or_default().to_ascii_lowercase();
    let is_any = |words: &[&str]| words.iter().any(|word| verb.contains(word));
    match role {
        Role::Queue => Action::Publish,
        Role::Cache if is_any(&["get"]) => Action::Lookup,
        Role::Cache if is_any(&["del", "unlink"]) => Action::Invalidate,
        Role::Cache if is_any(CACHE_WRITES) => Action::Fill,
        Role::Cache => Action::Lookup,
        _ if is_any(STORE_WRITES) => Action::Write,
        _ => Action::Read,
    }
}

fn is_cleanup(statement: &str) -> bool {
    let command = statement.split(';').next().unwrap_or_default().trim();
    CLEANUP_COMMANDS.iter().any(|cleanup| command.eq_ignore_ascii_case(cleanup))
}

/// Hashes the letters outside quotes, so that a statement's numbers and strings do not matter.
fn statement_hash(statement: &str) -> u32 {
    hash(statement.split('\'').step_by(2).flat_map(str::bytes).filter(u8::is_ascii_alphabetic)) as u32
}
