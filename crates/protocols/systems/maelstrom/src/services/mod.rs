//! The services that nodes can build on: three key-value stores and a timestamp oracle.
//!
//! They follow `src/maelstrom/service.clj` in jepsen-io/maelstrom, except that `lww-kv` converges.

mod store;

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::draw::Purpose;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::view::{Body, Detail, Item, NodeView};
use serde_json::{Value, json};

use crate::directory::Directory;
use crate::member::Member;
use crate::message::Packet;
use crate::workload::schema::NOT_SUPPORTED;
use store::{Eventual, Sequential, Store};

const STALENESS: Purpose = Purpose::named("maelstrom.staleness");

#[derive(Clone)]
enum State {
    Linearizable(Store),
    Sequential(Sequential),
    Eventual(Eventual),
    /// The next timestamp.
    Timestamps(u64),
}

/// A node that answers the requests of the user's nodes.
#[derive(Clone)]
pub struct Service {
    directory: Arc<Directory>,
    state: State,
    request_count: u64,
}

fn error(code: i64, text: &str) -> Value {
    json!({ "type": "error", "code": code, "text": text })
}

impl Service {
    /// The names of the services, in the order of their nodes.
    pub const ALL_NAMES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

    /// Creates the service at this index of [`Self::ALL_NAMES`].
    pub(crate) fn new(index: usize, directory: Arc<Directory>) -> Self {
        let state = match Self::ALL_NAMES[index] {
            "lin-kv" => State::Linearizable(Store::default()),
            "seq-kv" => State::Sequential(Sequential::default()),
            "lww-kv" => State::Eventual(Eventual::default()),
            _ => State::Timestamps(0),
        };
        Self { directory, state, request_count: 0 }
    }

    /// The number of requests that the service has received.
    pub fn request_count(&self) -> u64 {
        self.request_count
    }

    pub(crate) fn receive(&mut self, from: NodeId, packet: &Packet, ctx: &mut Ctx<'_, Member>) {
        let request = packet.body();
        // Answering a reply with an error could start an endless exchange.
        if request["type"].as_str().is_some_and(|kind| kind == "error" || kind.ends_with("_ok")) {
            return;
        }
        self.request_count += 1;
        let random = ctx.draw(STALENESS, self.request_count);
        let mut reply = match &mut self.state {
            State::Linearizable(store) => store.handle(&request),
            State::Sequential(store) => store.handle(&request, from, random),
            State::Eventual(store) => store.handle(&request, ctx.elapsed(), random),
            State::Timestamps(next) if request["type"] == "ts" => {
                *next += 1;
                json!({ "type": "ts_ok", "ts": *next - 1 })
            }
            State::Timestamps(_) => error(NOT_SUPPORTED, "this service supports only ts"),
        };
        if let Some(msg_id) = request.get("msg_id") {
            reply["in_reply_to"] = msg_id.clone();
        }
        self.directory.send(ctx, from, &reply);
    }

    fn store(&self) -> Option<&Store> {
        match &self.state {
            State::Linearizable(store)
            | State::Sequential(Sequential { store, .. })
            | State::Eventual(Eventual { store, .. }) => Some(store),
            State::Timestamps(_) => None,
        }
    }

    pub(crate) fn digest(&self) -> u64 {
        Digest::new().add(self.request_count).add(self.store().map_or(0, Store::digest)).end()
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.store().map_or(0, Store::heap_bytes)
    }

    pub(crate) fn observe(&self, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Backend, "role-code-service");
        if detail >= Detail::Card {
            view.items.push(Item::fact("code-service-requests", self.request_count.to_string()));
            let keys = self.store().map(|store| store.key_count().to_string());
            view.items.extend(keys.map(|keys| Item::fact("code-service-keys", keys)));
        }
        view
    }
}
