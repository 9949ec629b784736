//! The cart that the scene follows, and what has become of its items.

use netsplit_sim::history::Function;
use netsplit_sim::scene::SceneContext;
use netsplit_sim::small::{Map, sort_by_key};
use netsplit_sim::text;

use super::recent::{Edit, Repair};
use crate::params::Config;
use crate::ring::{Ring, ring_position};
use crate::server::Server;
use crate::version::{Versions, digest_of, merged, tombstones, union, visible_items};
use crate::view;
use netsplit_parts::client::Client;
use netsplit_parts::followed_key::{FollowedKey, RequestLog, TrackedRequest};
use netsplit_parts::names::format_value;

/// A cart with more items than this is described by their number.
const MAX_LISTED_ITEMS: usize = 3;

/// One cart, across all nodes.
pub(super) struct Cart<'a> {
    /// The nodes, followed by the client libraries.
    pub servers: &'a [(usize, &'a Server)],
    pub context: &'a SceneContext<'a>,
    pub config: &'a Config,
    pub ring: &'a Ring,
    pub followed: FollowedKey<'a>,
    pub key: u64,
    pub request: Option<TrackedRequest>,
    pub partition: u32,
    /// The first N nodes of its preference list.
    pub homes: &'a [u32],
    /// The versions that will remain once all nodes have exchanged theirs.
    pub latest: Versions,
    /// The last edit of each item.
    pub edits: Map<u64, Edit>,
    /// The items whose addition was acknowledged, but that no node has.
    pub lost_items: Vec<u64>,
    /// The items whose removal was acknowledged, but that the merged cart has again.
    pub returned_items: Vec<u64>,
}

impl<'a> Cart<'a> {
    pub(crate) fn choose(
        servers: &'a [(usize, &'a Server)],
        clients: &[(usize, &Client)],
        context: &'a SceneContext<'a>,
    ) -> Option<Self> {
        let up: Vec<bool> = (0..=servers.last()?.0).map(|node| context.is_up(node as u32)).collect();
        let (ring, config) = (view::newest_ring(servers, &up)?, &servers.first()?.1.plan.config);
        let homes_of = |key: u64| ring.homes(ring.partition(ring_position(key))).to_vec();
        let followed = FollowedKey::choose(context, clients, &homes_of);
        let key = followed.key;
        let partition = ring.partition(ring_position(key));
        let merge = |all, (_, server): &(usize, &Server)| {
            merged(&all, &server.local_versions(key), config.versioning)
        };
        let mut cart = Self {
            servers,
            context,
            config,
            ring,
            followed,
            key,
            request: RequestLog::latest(&mut servers.iter().map(|(_, server)| &*server.requests), key),
            partition,
            homes: ring.homes(partition),
            latest: servers.iter().fold(Versions::default(), merge),
            edits: last_edits(servers, key),
            lost_items: Vec::new(),
            returned_items: Vec::new(),
        };
        cart.audit_items(clients);
        Some(cart)
    }

    /// Compares the clients' edits with what the nodes store.
    fn audit_items(&mut self, clients: &[(usize, &Client)]) {
        let stored: Vec<u64> =
            self.nodes().flat_map(|(_, server)| union(&server.local_versions(self.key))).collect();
        let is_merged =
            self.latest.len() == 1 && self.homes.iter().all(|node| self.stored_on(*node) == self.latest);
        let open_operations = || clients.iter().filter_map(|(_, client)| client.oldest_open());
        for edit in self.edits.values().filter(|edit| edit.is_acknowledged) {
            let is_being_edited = open_operations().any(|operation| {
                operation.operation.function != Function::Poll && operation.operation.value == edit.item
            });
            if is_being_edited {
                continue;
            }
            match (edit.is_removal, stored.contains(&edit.item)) {
                (false, false) => self.lost_items.push(edit.item),
                (true, true) if is_merged && visible_items(&self.latest[0].items).contains(&edit.item) => {
                    self.returned_items.push(edit.item);
                }
                _ => {}
            }
        }
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = (u32, &'a Server)> {
        let nodes = self.servers.iter().filter(|(_, server)| !server.is_client());
        nodes.map(|(index, server)| (*index as u32, *server))
    }

    pub(crate) fn server(&self, node: u32) -> Option<&'a Server> {
        self.servers.get(node as usize).map(|(_, server)| *server)
    }

    /// Returns a node's versions, excluding hinted replicas.
    pub(crate) fn stored_on(&self, node: u32) -> Versions {
        self.server(node).map(|server| server.store.versions(self.key)).unwrap_or_default()
    }

    /// Returns a node's hinted replicas, each with the node that it is meant for.
    pub(crate) fn hints_on(&self, server: &'a Server) -> impl Iterator<Item = (u32, &'a Versions)> {
        let hints = server.store.hints.iter().filter(|((_, key), _)| *key == self.key);
        hints.map(|((home, _), versions)| (*home, versions))
    }

    /// Returns the repair from which a node has its current versions.
    pub(crate) fn repair_of(&self, server: &Server) -> Option<Repair> {
        let digest = digest_of(&server.store.versions(self.key));
        server.recent.repair.filter(|repair| repair.key == self.key && repair.digest == digest)
    }

    pub(crate) fn has_removals(&self) -> bool {
        self.edits.values().any(|edit| edit.is_removal)
    }
}

fn last_edits(servers: &[(usize, &Server)], key: u64) -> Map<u64, Edit> {
    let all = servers.iter().flat_map(|(_, server)| &server.recent.edits);
    let mut edits: Vec<Edit> = all.filter(|edit| edit.key == key).copied().collect();
    sort_by_key(&mut edits, |edit| edit.time);
    let mut last = Map::new();
    for edit in edits {
        last.insert(edit.item, edit);
    }
    last
}

/// Describes the contents of a cart, such as "book + pen".
pub(super) fn describe(items: &[u64]) -> String {
    let items = visible_items(items);
    match items.len() {
        0 => text!("scene-dynamo-empty"),
        1..=MAX_LISTED_ITEMS => list(&items),
        count => text!("scene-dynamo-items", count = count),
    }
}

/// Describes a cart together with its tombstones.
pub(super) fn describe_stored(items: &[u64]) -> String {
    let (visible, removed) = (visible_items(items), tombstones(items));
    if removed.is_empty() || visible.is_empty() || items.len() > MAX_LISTED_ITEMS {
        return describe(items);
    }
    text!("scene-dynamo-with-tombstone", items = list(&visible), removed = list(&removed))
}

pub(super) fn list(items: &[u64]) -> String {
    items.iter().rev().map(|item| format_value(*item)).collect::<Vec<_>>().join(" + ")
}
