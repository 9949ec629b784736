//! Views of a single node, and of the ring and its carts as a whole.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, HashStep, Item, KeyLocation, LaneBand, NodeView, Partitioning,
    PeerState, ServerShare, StoredData, TableRow, Text, localized,
};

use super::ring::{Ring, ring_position};
use super::server::Server;
use super::version::{Versions, digest_of, format_clock, union, visible_items};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::shard_map::SlotOwner;
use netsplit_parts::{names, shard_map};

measures! {
    /// Cluster-wide metrics.
    pub(crate) struct Measured {
        /// Carts whose home replicas have different versions.
        differ: gauge(),
        /// Carts with several versions.
        siblings: gauge(),
        /// Hinted replicas that await handoff.
        hints: gauge(),
        /// Gets that found several versions.
        diverged: total(),
        /// Replicas updated by read repair.
        repaired: total(),
        /// Carts updated by anti-entropy.
        synced: total(),
    }
}

/// The state of one cart across its running home replicas.
struct CartSummary {
    /// The digest of the first replica's versions.
    digest: u64,
    replicas_agree: bool,
    replica_count: u32,
    partition: u32,
    has_siblings: bool,
}

/// The number of carts that fit on a node's card.
const MAX_VISIBLE_CARTS: usize = 12;

/// A message with a cart's key as its argument.
pub(super) fn cart_text(id: &'static str, key: u64) -> Text {
    Text { id, args: vec![("key", names::format_key(key).into())] }
}

pub(super) fn format_items(cart: &[u64]) -> String {
    let items = visible_items(cart);
    if items.is_empty() {
        return "nothing".to_owned();
    }
    items.iter().map(|item| names::format_value(*item)).collect::<Vec<_>>().join(" ")
}

/// A color that is the same for equal versions on all nodes.
fn hue(versions: &Versions) -> u32 {
    if versions.is_empty() { 0 } else { (digest_of(versions) % 89) as u32 + 1 }
}

pub(super) fn node_view(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    if server.is_client() {
        return NodeView::new(Body::Client, "role-client");
    }
    let mut view = NodeView::new(Body::Ring, "role-dynamo");
    view.hue = server.me.0 + 1;
    if detail == Detail::Dot {
        return view;
    }
    let objects = &server.store.objects;
    view.caption = match (objects.len(), objects.values().next()) {
        (0, _) => String::new(),
        (1, Some(object)) if object.versions.len() == 1 => {
            let cart = union(&object.versions);
            if visible_items(&cart).is_empty() {
                localized("phrase-nothing", &[])
            } else {
                format_items(&cart)
            }
        }
        (1, Some(object)) => localized("phrase-versions", &[("number", &object.versions.len())]),
        (carts, _) => localized("phrase-carts", &[("number", &carts)]),
    };
    if status.up && !server.ring.members.contains(&server.me.0) {
        view.items.push(Item::Line(Text::new("dynamo-is-out")));
    }
    if !objects.is_empty() && objects.len() <= MAX_VISIBLE_CARTS {
        let cell = |(key, object): (&u64, &super::store::StoredObject)| Cell {
            label: names::format_key(*key),
            hue: hue(&object.versions),
            solid: object.versions.len() == 1,
        };
        view.items.push(Item::Cells { label: "dynamo-carts", cells: objects.iter().map(cell).collect() });
    } else {
        view.items.push(Item::fact("dynamo-carts", objects.len().to_string()));
    }
    if !server.store.hints.is_empty() {
        let hint = |((home, key), versions): (&(u32, u64), &Versions)| TableRow {
            name: format!("n{}", home + 1),
            value: names::format_key(*key),
            hue: hue(versions),
        };
        view.items.push(Item::Table {
            label: "dynamo-hints",
            rows: server.store.hints.iter().take(8).map(hint).collect(),
        });
    }
    if detail < Detail::Full {
        return view;
    }
    if status.up {
        let peers = server.ring.members.iter().filter(|node| **node != server.me.0);
        let peer = |node: &u32| {
            let (state, hue) =
                if server.is_healthy(*node) { ("phrase-up", 0) } else { ("phrase-does-not-answer", 1) };
            PeerState { node: *node, state: localized(state, &[]), hue }
        };
        view.items.push(Item::Matrix { label: "dynamo-peers", peers: peers.map(peer).collect() });
        view.items.push(Item::fact("dynamo-tokens", server.ring.tokens(server.me.0).to_string()));
        if !server.anti_entropy.branch.is_empty() {
            view.items.push(Item::Tree { label: "dynamo-tree", rows: server.anti_entropy.branch.clone() });
        }
    }
    let rows = objects.iter().flat_map(|(key, object)| {
        object.versions.iter().map(|version| {
            let written_ms = version.dot.time / 1_000_000;
            let clock = format_clock(version);
            let time = format!("{}.{:03}", written_ms / 1_000, written_ms % 1_000);
            let text = if visible_items(&version.items).is_empty() {
                localized("phrase-empty-cart-version", &[("clock", &clock), ("time", &time)])
            } else {
                localized(
                    "phrase-value-at-time",
                    &[
                        ("value", &format_args!("{} [{clock}]", format_items(&version.items))),
                        ("time", &time),
                    ],
                )
            };
            TableRow { name: names::format_key(*key), value: text, hue: hue(&object.versions) }
        })
    });
    let rows: Vec<_> = rows.collect();
    if !rows.is_empty() {
        view.items.push(Item::Table { label: "values", rows });
    }
    view
}

/// The ring of the live node with the longest membership history.
pub(super) fn newest_ring<'a>(nodes: &'a [(usize, &'a Server)], up: &[bool]) -> Option<&'a Ring> {
    let storage_nodes = || nodes.iter().filter(|(_, node)| !node.is_client());
    let newest =
        storage_nodes().filter(|(index, _)| up[*index]).max_by_key(|(_, node)| node.store.history.len());
    newest.or(storage_nodes().next()).map(|(_, node)| &*node.ring)
}

impl Overview for Server {
    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, clients, context)
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let Some(ring) = newest_ring(nodes, up) else { return ClusterView::default() };
        let storage_nodes = || nodes.iter().filter(|(_, node)| !node.is_client());
        let mut carts: Map<u64, CartSummary> = Map::new();
        for (_, node) in storage_nodes().filter(|(index, _)| up[*index]) {
            for (key, object) in node.store.objects.iter() {
                let partition = ring.partition(object.position);
                if !ring.is_home(node.me.0, partition) {
                    continue;
                }
                let digest = digest_of(&object.versions);
                let cart = carts.get_or_insert_with(*key, || CartSummary {
                    digest,
                    replicas_agree: true,
                    replica_count: 0,
                    partition,
                    has_siblings: false,
                });
                cart.replicas_agree &= cart.digest == digest;
                cart.replica_count += 1;
                cart.has_siblings |= object.versions.len() > 1;
            }
        }
        let homes = |partition: u32| {
            ring.homes(partition).iter().filter(|node| up.get(**node as usize) == Some(&true)).count()
        };
        let has_converged =
            |cart: &&CartSummary| cart.replicas_agree && cart.replica_count as usize == homes(cart.partition);
        let differing = carts.len() - carts.values().filter(has_converged).count();
        let sum =
            |metric: fn(&Self) -> u64| storage_nodes().map(|(_, node)| metric(node)).sum::<u64>() as f64;
        let measured = Measured {
            differ: differing as f64,
            siblings: carts.values().filter(|cart| cart.has_siblings).count() as f64,
            hints: sum(|node| node.store.hints.len() as u64),
            diverged: nodes.iter().map(|(_, node)| node.gets_with_siblings).sum::<u64>() as f64,
            repaired: nodes.iter().map(|(_, node)| node.read_repairs).sum::<u64>() as f64,
            synced: sum(|node| node.anti_entropy_repairs),
        };
        let (label, hue) =
            if differing == 0 { ("phrase-all-agree", 3) } else { ("phrase-replicas-differ", 2) };
        let share = |(index, node): &(usize, &Self)| ServerShare {
            node: *index as u32,
            keys: node.store.objects.len() as u64,
            requests: node.coordinated_requests,
        };
        let members = storage_nodes().filter(|(index, _)| ring.members.contains(&(*index as u32)));
        let owners: Vec<_> =
            ring.owners.iter().map(|owner| Some(SlotOwner { owner: *owner, moving_from: None })).collect();
        ClusterView {
            bands: vec![LaneBand { lane: "agreement", label: localized(label, &[]), hue }],
            values: measured.values(),
            ring: shard_map::arcs(&owners),
            partitioning: Partitioning { shares: members.map(share).collect(), ..Partitioning::default() },
            ..ClusterView::default()
        }
    }

    /// The checker's replica i consists of the i-th home replica of every cart. A set of siblings counts as
    /// one value.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some(ring) = newest_ring(nodes, up) else { return StoredData::default() };
        let storage_nodes = || nodes.iter().filter(|(_, node)| !node.is_client());
        let mut keys: Vec<u64> =
            storage_nodes().flat_map(|(_, node)| node.store.objects.keys().copied()).collect();
        netsplit_sim::small::sort_by_key(&mut keys, |key| *key);
        keys.dedup();
        let copies = nodes.first().map_or(0, |(_, node)| node.plan.config.copies as usize);
        let mut replicas = vec![Vec::new(); copies.min(ring.members.len())];
        for key in keys {
            let homes = ring.homes(ring.partition(ring_position(key))).iter().map(|node| *node as usize);
            let versions_on = |home: usize| {
                storage_nodes().find(|(index, _)| *index == home).map(|(_, node)| node.store.versions(key))
            };
            let digests: Vec<u64> = homes
                .filter(|home| up[*home])
                .filter_map(versions_on)
                .map(|versions| digest_of(&versions))
                .collect();
            for (index, replica) in replicas.iter_mut().enumerate() {
                let digest = digests.get(index).or(digests.first()).copied().filter(|digest| *digest != 0);
                replica.extend(digest.map(|digest| (key, digest)));
            }
        }
        StoredData { versions: None, replicas }
    }

    fn locate_key(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let position = ring_position(names::parse_key(key));
        let ring = newest_ring(nodes, up)?;
        let partition = ring.partition(position);
        let mut homes = ring.homes(partition).iter().copied();
        Some(KeyLocation {
            hash: vec![
                HashStep { label: "dynamo-md5", value: format!("{position:016x}…") },
                HashStep {
                    label: "dynamo-partition",
                    value: format!("{} of {}", partition + 1, ring.owners.len()),
                },
            ],
            ring_position: Some((position >> 32) as u32),
            owner: homes.next(),
            replicas: homes.collect(),
            next_owner: None,
            route: vec![Text::new("dynamo-way-any"), Text::new("dynamo-way-list")],
        })
    }
}
