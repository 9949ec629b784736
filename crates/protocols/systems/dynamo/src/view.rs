//! Views of a single node, and of the ring and its carts as a whole.

use netsplit_sim::node::NodeStatus;
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, KeyLocation, NodeView, Partitioning, ServerShare, StoredData,
    Text, localized,
};

use super::ring::{Ring, place};
use super::server::Server;
use super::version::{Versions, digest_of, shown, told, union};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::{names, shard_map};

measures! {
    /// Cluster-wide metrics.
    pub struct Measured {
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

/// The number of carts that fit on a node's card.
const CARTS: usize = 12;

/// A message with a cart's key as its argument.
pub(super) fn about(id: &'static str, key: u64) -> Text {
    Text { id, args: vec![("key", names::format_key(key).into())] }
}

/// Formats a cart's items.
pub(super) fn items(cart: &[u64]) -> String {
    let items = shown(cart);
    if items.is_empty() {
        return "nothing".to_owned();
    }
    items.iter().map(|item| names::format_value(*item)).collect::<Vec<_>>().join(" ")
}

/// A color that is the same for equal versions on all nodes.
fn hue(versions: &Versions) -> u32 {
    if versions.is_empty() { 0 } else { (digest_of(versions) % 89) as u32 + 1 }
}

/// Builds a node's view.
pub(super) fn node(me: &Server, look: &NodeStatus, detail: Detail) -> NodeView {
    if me.guest.is_some() {
        return NodeView::new(Body::Client, "role-client");
    }
    let mut view = NodeView::new(Body::Ring, "role-dynamo");
    view.hue = me.me.0 + 1;
    if detail == Detail::Dot {
        return view;
    }
    let objects = &me.store.objects;
    view.caption = match (objects.len(), objects.values().next()) {
        (0, _) => String::new(),
        (1, Some(held)) if held.versions.len() == 1 => {
            let cart = union(&held.versions);
            if shown(&cart).is_empty() { localized("phrase-nothing", &[]) } else { items(&cart) }
        }
        (1, Some(held)) => localized("phrase-versions", &[("number", &held.versions.len())]),
        (carts, _) => localized("phrase-carts", &[("number", &carts)]),
    };
    if look.up && !me.ring.members.contains(&me.me.0) {
        view.items.push(Item::Line(Text::new("dynamo-is-out")));
    }
    if !objects.is_empty() && objects.len() <= CARTS {
        let cell = |(key, held): (&u64, &super::store::Held)| Cell {
            label: names::format_key(*key),
            hue: hue(&held.versions),
            solid: held.versions.len() == 1,
        };
        view.items.push(Item::Cells("dynamo-carts", objects.iter().map(cell).collect()));
    } else {
        view.items.push(Item::Fact("dynamo-carts", objects.len().to_string()));
    }
    if !me.store.hints.is_empty() {
        let hint = |((home, key), versions): (&(u32, u64), &Versions)| {
            (format!("n{}", home + 1), names::format_key(*key), hue(versions))
        };
        view.items.push(Item::Table("dynamo-hints", me.store.hints.iter().take(8).map(hint).collect()));
    }
    if detail < Detail::Full {
        return view;
    }
    if look.up {
        let peers = me.ring.members.iter().filter(|node| **node != me.me.0);
        let peer = |node: &u32| {
            let (state, hue) =
                if me.is_well(*node) { ("phrase-up", 0) } else { ("phrase-does-not-answer", 1) };
            (*node, localized(state, &[]), hue)
        };
        view.items.push(Item::Matrix("dynamo-peers", peers.map(peer).collect()));
        view.items.push(Item::Fact("dynamo-tokens", me.ring.tokens(me.me.0).to_string()));
        if !me.trees.branch.is_empty() {
            view.items.push(Item::Tree("dynamo-tree", me.trees.branch.clone()));
        }
    }
    let rows = objects.iter().flat_map(|(key, held)| {
        held.versions.iter().map(|version| {
            let at = version.own.time / 1_000_000;
            let clock = told(version);
            let time = format!("{}.{:03}", at / 1_000, at % 1_000);
            let text = if shown(&version.items).is_empty() {
                localized("phrase-empty-cart-version", &[("clock", &clock), ("time", &time)])
            } else {
                localized(
                    "phrase-value-at-time",
                    &[("value", &format_args!("{} [{clock}]", items(&version.items))), ("time", &time)],
                )
            };
            (names::format_key(*key), text, hue(&held.versions))
        })
    });
    let rows: Vec<_> = rows.collect();
    if !rows.is_empty() {
        view.items.push(Item::Table("values", rows));
    }
    view
}

/// The ring of the live node with the longest membership history.
pub(super) fn ring<'a>(nodes: &'a [(usize, &'a Server)], up: &[bool]) -> Option<&'a Ring> {
    let own = || nodes.iter().filter(|(_, node)| node.guest.is_none());
    let newest = own().filter(|(at, _)| up[*at]).max_by_key(|(_, node)| node.store.history.len());
    newest.or(own().next()).map(|(_, node)| &*node.ring)
}

impl Overview for Server {
    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        super::scene::build(nodes, clients, context)
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let Some(ring) = ring(nodes, up) else { return ClusterView::default() };
        let own = || nodes.iter().filter(|(_, node)| node.guest.is_none());
        // Per cart: a digest, whether its replicas agree, how many have it, its partition, and whether any
        // has siblings.
        let mut carts: Map<u64, (u64, bool, u32, u32, bool)> = Map::new();
        for (_, node) in own().filter(|(at, _)| up[*at]) {
            for (key, held) in node.store.objects.iter() {
                let partition = ring.partition(held.place);
                if !ring.is_home(node.me.0, partition) {
                    continue;
                }
                let digest = digest_of(&held.versions);
                let cart = carts.get_or_insert_with(*key, || (digest, true, 0, partition, false));
                cart.1 &= cart.0 == digest;
                cart.2 += 1;
                cart.4 |= held.versions.len() > 1;
            }
        }
        let homes = |partition: u32| {
            ring.homes(partition).iter().filter(|node| up.get(**node as usize) == Some(&true)).count()
        };
        let agree = |cart: &&(u64, bool, u32, u32, bool)| cart.1 && cart.2 as usize == homes(cart.3);
        let differ = carts.len() - carts.values().filter(agree).count();
        let sum = |of: fn(&Self) -> u64| own().map(|(_, node)| of(node)).sum::<u64>() as f64;
        let measured = Measured {
            differ: differ as f64,
            siblings: carts.values().filter(|cart| cart.4).count() as f64,
            hints: sum(|node| node.store.hints.len() as u64),
            diverged: nodes.iter().map(|(_, node)| node.diverged).sum::<u64>() as f64,
            repaired: nodes.iter().map(|(_, node)| node.repaired).sum::<u64>() as f64,
            synced: sum(|node| node.synced),
        };
        let (label, hue) = if differ == 0 { ("phrase-all-agree", 3) } else { ("phrase-replicas-differ", 2) };
        let share = |(at, node): &(usize, &Self)| ServerShare {
            node: *at as u32,
            keys: node.store.objects.len() as u64,
            requests: node.served,
        };
        let there = own().filter(|(at, _)| ring.members.contains(&(*at as u32)));
        let owners: Vec<_> = ring.owners.iter().map(|owner| Some((*owner, None))).collect();
        ClusterView {
            bands: vec![("agreement", localized(label, &[]), hue)],
            values: measured.values(),
            ring: shard_map::arcs(&owners),
            split: Partitioning { shares: there.map(share).collect(), ..Partitioning::default() },
            ..ClusterView::default()
        }
    }

    /// The checker's replica i consists of the i-th home replica of every cart. A set of siblings counts as
    /// one value.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some(ring) = ring(nodes, up) else { return StoredData::default() };
        let own = || nodes.iter().filter(|(_, node)| node.guest.is_none());
        let mut keys: Vec<u64> = own().flat_map(|(_, node)| node.store.objects.keys().copied()).collect();
        netsplit_sim::small::sort_by_key(&mut keys, |key| *key);
        keys.dedup();
        let copies = nodes.first().map_or(0, |(_, node)| node.plan.config.copies as usize);
        let mut replicas = vec![Vec::new(); copies.min(ring.members.len())];
        for key in keys {
            let homes = ring.homes(ring.partition(place(key))).iter().map(|node| *node as usize);
            let of =
                |home: usize| own().find(|(at, _)| *at == home).map(|(_, node)| node.store.versions(key));
            let held: Vec<u64> =
                homes.filter(|home| up[*home]).filter_map(of).map(|versions| digest_of(&versions)).collect();
            for (at, replica) in replicas.iter_mut().enumerate() {
                let digest = held.get(at).or(held.first()).copied().filter(|digest| *digest != 0);
                replica.extend(digest.map(|digest| (key, digest)));
            }
        }
        StoredData { versions: None, replicas }
    }

    fn find(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let at = place(names::parse_key(key));
        let ring = ring(nodes, up)?;
        let partition = ring.partition(at);
        let mut homes = ring.homes(partition).iter().copied();
        Some(KeyLocation {
            hash: vec![
                ("dynamo-md5", format!("{at:016x}…")),
                ("dynamo-partition", format!("{} of {}", partition + 1, ring.owners.len())),
            ],
            at: Some((at >> 32) as u32),
            owner: homes.next(),
            replicas: homes.collect(),
            heir: None,
            way: vec![Text::new("dynamo-way-any"), Text::new("dynamo-way-list")],
        })
    }
}
