//! A key-value store for JSON, and two wrappers that weaken its consistency by hiding recent writes.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use netsplit_sim::draw;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{Nanos, SECOND};
use serde_json::{Value, json};

use super::error;
use crate::workload::schema::{
    KEY_DOES_NOT_EXIST, NOT_SUPPORTED, PRECONDITION_FAILED, TEMPORARILY_UNAVAILABLE,
};

/// The most data that one store holds.
const CAPACITY_BYTES: usize = 128 << 20;
/// The estimated size of an entry without its key and value.
const ENTRY_BYTES: usize = 64;
/// The most writes by which a caller of `seq-kv` can be behind.
const MAX_STALE_WRITES: usize = 31;
/// The longest time for which the replicas of `lww-kv` disagree about a write.
const MAX_MERGE_DELAY: Nanos = SECOND;

type JsonText = Arc<str>;

/// A write that has been applied.
#[derive(Clone)]
struct Change {
    key: JsonText,
    before: Option<JsonText>,
    after: JsonText,
}

fn key_of(request: &Value) -> JsonText {
    let mut key = request["key"].clone();
    key.sort_all_objects();
    key.to_string().into()
}

/// Evaluates a request on a key that holds `current`. Returns the reply, and the value to write.
fn evaluate(request: &Value, current: Option<&JsonText>) -> (Value, Option<JsonText>) {
    let parse = |text: &JsonText| serde_json::from_str::<Value>(text).unwrap_or_default();
    let write = |kind: &str, field: &str| (json!({ "type": kind }), Some(request[field].to_string().into()));
    match (request["type"].as_str(), current) {
        (Some("write"), _) => write("write_ok", "value"),
        (Some("read"), Some(value)) => (json!({ "type": "read_ok", "value": parse(value) }), None),
        (Some("cas"), Some(value)) if parse(value) == request["from"] => write("cas_ok", "to"),
        (Some("cas"), Some(value)) => {
            let text = format!("current value {value:.100} is not {:.100}", request["from"].to_string());
            (error(PRECONDITION_FAILED, &text), None)
        }
        (Some("cas"), None) if request["create_if_not_exists"] == true => write("cas_ok", "to"),
        (Some("read" | "cas"), None) => (error(KEY_DOES_NOT_EXIST, "key does not exist"), None),
        _ => (error(NOT_SUPPORTED, "this service supports only read, write and cas"), None),
    }
}

/// `lin-kv`: every request sees the newest state.
#[derive(Clone, Default)]
pub(super) struct Store {
    entries: BTreeMap<JsonText, JsonText>,
    bytes: usize,
    /// A hash of all writes so far.
    digest: u64,
}

impl Store {
    pub(super) fn handle(&mut self, request: &Value) -> Value {
        self.apply_to_newest(request).0
    }

    fn apply_to_newest(&mut self, request: &Value) -> (Value, Option<Change>) {
        let key = key_of(request);
        let result = evaluate(request, self.entries.get(&key));
        self.apply(key, result)
    }

    /// Performs the write that [`evaluate`] returned, if there is room for it.
    fn apply(&mut self, key: JsonText, (reply, write): (Value, Option<JsonText>)) -> (Value, Option<Change>) {
        let Some(after) = write else { return (reply, None) };
        let size = |value: &JsonText| ENTRY_BYTES + key.len() + value.len();
        let bytes = self.bytes + size(&after) - self.entries.get(&key).map_or(0, size);
        if bytes > CAPACITY_BYTES {
            let text = format!("this service is full: it holds at most {} MiB", CAPACITY_BYTES >> 20);
            return (error(TEMPORARILY_UNAVAILABLE, &text), None);
        }
        self.bytes = bytes;
        let hashes = [&key, &after].map(|text| draw::hash_bytes(text.as_bytes()));
        self.digest = hashes.into_iter().fold(self.digest, draw::join);
        let before = self.entries.insert(key.clone(), after.clone());
        (reply, Some(Change { key, before, after }))
    }

    /// The value that a key had before `changes`, which are the latest ones.
    fn before<'a>(
        &'a self,
        key: &str,
        mut changes: impl Iterator<Item = &'a Change>,
    ) -> Option<&'a JsonText> {
        let first = changes.find(|change| *change.key == *key);
        first.map_or_else(|| self.entries.get(key), |change| change.before.as_ref())
    }

    pub(super) fn key_count(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn digest(&self) -> u64 {
        self.digest
    }

    /// Includes the shared values, because a snapshot keeps them alive after they are overwritten.
    pub(super) fn heap_bytes(&self) -> usize {
        self.bytes
    }
}

/// `seq-kv`: a request runs on a random state between the last that its caller saw and the newest. If it would
/// change that state, it runs on the newest instead.
#[derive(Clone, Default)]
pub(super) struct Sequential {
    pub(super) store: Store,
    recent: VecDeque<Change>,
    /// The number of writes so far.
    version: u64,
    seen_versions: BTreeMap<NodeId, u64>,
}

impl Sequential {
    pub(super) fn handle(&mut self, request: &Value, caller: NodeId, random: u64) -> Value {
        let seen_version = self.seen_versions.entry(caller).or_default();
        let max_lag = (self.version - *seen_version).min(self.recent.len() as u64);
        let lag = draw::below(random, max_lag as u32 + 1);
        let stale =
            self.store.before(&key_of(request), self.recent.range(self.recent.len() - lag as usize..));
        let (reply, write) = evaluate(request, stale);
        if write.is_none() || write.as_ref() == stale {
            *seen_version = self.version - u64::from(lag);
            return reply;
        }
        let (reply, change) = self.store.apply_to_newest(request);
        if let Some(change) = change {
            self.version += 1;
            self.recent.push_back(change);
        }
        *seen_version = self.version;
        if self.recent.len() > MAX_STALE_WRITES {
            self.recent.pop_front();
        }
        reply
    }
}

/// `lww-kv`: a request goes to one of two replicas at random. When they merge, the last write to a key wins.
#[derive(Clone, Default)]
pub(super) struct Eventual {
    /// The state after the next merge.
    pub(super) store: Store,
    /// The writes since the last merge, each with the replica that has it.
    unmerged: Vec<(u32, Change)>,
    merged_at: Nanos,
}

impl Eventual {
    pub(super) fn handle(&mut self, request: &Value, now: Nanos, random: u64) -> Value {
        let merges_early = draw::chance(draw::mix(random), 0.25);
        if merges_early || now - self.merged_at >= MAX_MERGE_DELAY {
            self.unmerged.clear();
            self.merged_at = now;
        }
        let (key, replica) = (key_of(request), draw::below(random, 2));
        let current =
            match self.unmerged.iter().rfind(|(owner, change)| *owner == replica && change.key == key) {
                Some((_, change)) => Some(&change.after),
                None => self.store.before(&key, self.unmerged.iter().map(|(_, change)| change)),
            };
        let result = evaluate(request, current);
        let (reply, change) = self.store.apply(key, result);
        self.unmerged.extend(change.map(|change| (replica, change)));
        reply
    }
}
