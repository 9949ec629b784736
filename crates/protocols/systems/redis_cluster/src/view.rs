//! Node views, cluster metrics and the actual slot ownership, for display.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::view::{
    Body, ClusterView, Detail, HashStep, Item, KeyLocation, KeyRange, LaneBand, Mark, NodeView, Partitioning,
    PeerState, RingArc, ServerShare, StoredData, TableRow, Text, localized,
};

use super::replicate::Link;
use super::slots::{SLOTS, Slots, Span};
use super::{Redis, Server, State, describe_key, key_name, remedy};
use netsplit_parts::client::{Client, SlotRange};
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::keyhash::{crc16, redis_tag};
use netsplit_parts::measures;
use netsplit_parts::{names, shard_map};

use super::operator::SlotMove;

measures! {
    /// Cluster-wide metrics.
    pub(crate) struct Measured {
        /// MOVED and ASK replies.
        redirects: total(),
        /// CLUSTERDOWN replies.
        refused: total(),
        /// The lag of the slowest replica, in changes.
        lag: gauge(),
    }
}

fn format_spans(spans: &[Span]) -> String {
    let format_span = |span: &Span| {
        if span.from == span.to { span.from.to_string() } else { format!("{}–{}", span.from, span.to) }
    };
    match spans {
        [] => localized("phrase-no-slots", &[]),
        [first] => format_span(first),
        [first, rest @ ..] => format!("{} +{}", format_span(first), rest.len()),
    }
}

pub(super) fn server(server: &Server, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view =
        NodeView::new(Body::Ring, if server.leads() { "role-redis-master" } else { "role-redis-replica" });
    view.hue = server.myself.shard + 1;
    view.mark = match (server.leads() && server.slots.count(server.id) > 0, server.is_cluster_ok) {
        (false, _) => Mark::None,
        (_, true) => Mark::Leader,
        (_, false) => Mark::LeaderInDoubt,
    };
    if detail == Detail::Dot {
        return view;
    }
    view.caption = match server.myself.master {
        Some(master) => localized("phrase-copies-master", &[("master", &format_args!("n{}", master + 1))]),
        None => format_spans(&server.slots.of(server.id)),
    };
    let state = if server.is_cluster_ok { "ok" } else { "fail" };
    view.items.push(Item::fact("redis-state", state.to_owned()));
    if let Some((moved, left)) = server.cli.progress() {
        view.items.push(Item::fact(
            "redis-cli-moved",
            localized("phrase-part-of-total", &[("part", &moved), ("total", &(moved + left))]),
        ));
    }
    view.items.push(Item::fact("redis-epoch", server.config_epoch(server.shard_master()).to_string()));
    if detail < Detail::Full {
        return view;
    }
    view.items.push(Item::fact("redis-current-epoch", server.current_epoch.to_string()));
    view.items.push(Item::fact("redis-offset", server.data.offset.to_string()));
    if !server.leads() {
        let link = if server.data.link == Link::Up { "phrase-up" } else { "phrase-down" };
        view.items.push(Item::fact("redis-link", localized(link, &[])));
    }
    let range = |(span, owner): (Span, Option<u32>)| KeyRange {
        label: owner.map_or_else(|| localized("phrase-nobody", &[]), |owner| format!("n{}", owner + 1)),
        width: span.width(),
        hue: owner.and_then(|owner| server.node(owner)).map_or(0, |peer| peer.shard + 1),
        solid: owner.is_some() && server.migrating.runs_in(span).iter().all(|(_, target)| target.is_none()),
    };
    let map = server.slots.runs_in(Span::ALL).into_iter().map(range).collect();
    view.items.push(Item::Strip { label: "redis-map", ranges: map });
    if status.up {
        let state = |state: State| match state {
            State::Reachable => ("ok", 0),
            State::Suspected => ("fail?", 2),
            State::Failed => ("fail", 1),
        };
        let rows = server.peers.iter().map(|(node, peer)| PeerState {
            node: *node,
            state: state(peer.state).0.to_owned(),
            hue: state(peer.state).1,
        });
        view.items.push(Item::Matrix { label: "redis-peers", peers: rows.collect() });
    }
    let current_values = server.data.items.iter().filter_map(|(key, values)| Some((key, values.last()?)));
    let rows = current_values.map(|(key, value)| {
        let slot = server.plan.slot_of(*key);
        TableRow {
            name: describe_key(*key, server.plan.config.tags),
            value: localized(
                "phrase-value-in-slot",
                &[("value", &names::format_value(*value)), ("slot", &slot)],
            ),
            hue: 0,
        }
    });
    view.items.push(Item::Table { label: "values", rows: rows.collect() });
    view
}

pub(super) fn servers<'a>(nodes: &[(usize, &'a Server)]) -> Vec<(u32, &'a Server)> {
    nodes.iter().map(|(at, server)| (*at as u32, *server)).collect()
}

/// The actual owner of each slot: the claiming master with the highest config epoch.
pub(super) fn owners(servers: &[(u32, &Server)]) -> Slots {
    let mut masters: Vec<&(u32, &Server)> = servers.iter().filter(|(_, server)| server.leads()).collect();
    netsplit_sim::small::sort_by_key(&mut masters, |(_, server)| server.myself.config_epoch);
    let mut slots = Slots::none();
    for (node, server) in masters {
        server.slots.of(*node).into_iter().for_each(|span| slots.set(span, Some(*node)));
    }
    slots
}

/// The parts of a range that some server is importing.
fn migrations_in(servers: &[(u32, &Server)], span: Span) -> Vec<SlotMove> {
    let mut migrations = Vec::new();
    for (target, server) in servers.iter().filter(|(_, server)| !server.importing.is_empty()) {
        let parts = server.importing.runs_in(span).into_iter();
        migrations.extend(
            parts.filter_map(|(span, source)| Some(SlotMove { span, source: source?, target: *target })),
        );
    }
    migrations
}

/// Draws each owner's slots as arcs of the ring. A migrating part gets an arc of its own.
fn ring_arcs(servers: &[(u32, &Server)], owners: &Slots) -> Vec<RingArc> {
    let position = |slot: u16| shard_map::slot_start(usize::from(slot), usize::from(SLOTS));
    let arc = |from, end, owner, moving_from| RingArc {
        from: position(from),
        to: position(end),
        owner,
        moving_from,
    };
    let mut arcs = Vec::new();
    for (span, owner) in owners.runs_in(Span::ALL) {
        let Some(owner) = owner else { continue };
        let mut from = span.from;
        for SlotMove { span: part, source, target } in migrations_in(servers, span) {
            if part.from < from {
                continue;
            }
            if part.from > from {
                arcs.push(arc(from, part.from, owner, None));
            }
            arcs.push(arc(part.from, part.to + 1, target, Some(source)));
            from = part.to + 1;
        }
        if from <= span.to {
            arcs.push(arc(from, span.to + 1, owner, None));
        }
    }
    arcs
}

impl Overview for Server {
    fn slot_map_request() -> Option<Envelope<Redis>> {
        Some(Envelope::Server(Redis::ClusterNodes(0)))
    }

    fn slot_map_in(message: &Envelope<Redis>) -> Option<Vec<SlotRange>> {
        let Envelope::Server(Redis::ClusterNodesReply(_, masters)) = message else { return None };
        let ranges = masters.iter().flat_map(|(master, spans)| {
            spans.iter().map(|span| SlotRange::new(span.from.into(), span.to.into(), NodeId(*master)))
        });
        Some(ranges.collect())
    }

    fn scene(nodes: &[(usize, &Self)], clients: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, clients, context).unwrap_or_default()
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let servers = servers(nodes);
        let is_up = |node: u32| up.get(node as usize) == Some(&true);
        let sum =
            |counter: fn(&Server) -> u64| servers.iter().map(|(_, server)| counter(server)).sum::<u64>();
        let slots = owners(&servers);
        let lag = servers.iter().filter_map(|(node, server)| {
            let (_, master) = servers.iter().find(|(master, _)| Some(*master) == server.myself.master)?;
            (is_up(*node) && master.leads()).then(|| master.data.offset.saturating_sub(server.data.offset))
        });
        let measured = Measured {
            redirects: sum(|server| server.redirected) as f64,
            refused: sum(|server| server.refused) as f64,
            lag: lag.max().unwrap_or(0) as f64,
        };
        let mut view = ClusterView { values: measured.values(), ..ClusterView::default() };
        let running = servers.iter().filter(|(node, _)| is_up(*node)).map(|(_, server)| *server);
        view.remedy = remedy::find(&running.collect::<Vec<_>>());
        view.ring = ring_arcs(&servers, &slots);
        let masters = servers.iter().filter(|(node, server)| is_up(*node) && server.leads());
        for (node, server) in masters {
            let count = slots.count(*node);
            if count > 0 || !server.slots.of(*node).is_empty() {
                view.bands.push(LaneBand {
                    lane: "masters",
                    label: format!("n{}", node + 1),
                    hue: server.myself.shard + 1,
                });
            }
            let keys = server.data.items.len() as u64;
            let requests = server.served;
            if count > 0 {
                view.partitioning.shares.push(ServerShare { node: *node, keys, requests });
            }
        }
        view.partitioning =
            Partitioning { misrouted: Some(sum(|server| server.redirected)), ..view.partitioning };
        view
    }

    fn locate_key(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let servers = servers(nodes);
        let (_, first) = servers.first()?;
        let text = if key.contains('{') {
            key.to_owned()
        } else {
            key_name(names::parse_key(key), first.plan.config.tags)
        };
        let tag = redis_tag(text.as_bytes());
        let crc = crc16(tag);
        let slot = crc % SLOTS;
        let running: Vec<(u32, &Server)> =
            servers.iter().filter(|(node, _)| up[*node as usize]).copied().collect();
        let owner = owners(&running).owner(slot);
        let migration_target =
            owner.and_then(|owner| servers.iter().find(|(node, _)| *node == owner)?.1.migrating.owner(slot));
        let replica_servers =
            running.iter().filter(|(_, server)| owner.is_some() && server.myself.master == owner);
        let mut hash = vec![
            HashStep { label: "CRC16", value: format!("{crc:#06x}") },
            HashStep { label: "redis-slot", value: slot.to_string() },
        ];
        if tag.len() < text.len() {
            hash.insert(0, HashStep { label: "redis-tag", value: String::from_utf8_lossy(tag).into_owned() });
        }
        let mut route = vec![Text::new(if owner.is_some() { "redis-way-any" } else { "redis-way-nobody" })];
        route.extend(owner.map(|owner| {
            Text::new("redis-way-moved").with("owner", NodeId(owner)).with("slot", u64::from(slot))
        }));
        route.extend(
            migration_target
                .map(|migration_target| Text::new("redis-way-ask").with("heir", NodeId(migration_target))),
        );
        let replicas = replica_servers.map(|(node, _)| *node).collect();
        let ring_position = Some(shard_map::slot_start(usize::from(slot), usize::from(SLOTS)));
        Some(KeyLocation { hash, ring_position, owner, replicas, next_owner: migration_target, route })
    }

    /// Each key's history of values on its owner. The result is unknown while an owner is down, because a
    /// replica with less data may take over, or while another server holds a value that the owner lacks.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let servers = servers(nodes);
        let owners = owners(&servers);
        let is_up = |node: u32| up.get(node as usize) == Some(&true);
        if owners.runs_in(Span::ALL).iter().any(|(_, owner)| !owner.is_some_and(is_up)) {
            return StoredData::default();
        }
        let owner = |key: u64| {
            let (_, server) = servers.first()?;
            let owner = owners.owner(server.plan.slot_of(key))?;
            servers.iter().find(|(node, _)| *node == owner).map(|(_, server)| *server)
        };
        let is_on_owner = |key: u64, value: &u64| {
            owner(key)
                .and_then(|owner| owner.data.items.get(&key))
                .is_some_and(|values| values.contains(value))
        };
        let mut versions = Vec::new();
        for (node, server) in servers.iter().filter(|(node, _)| is_up(*node)) {
            for (key, values) in server.data.items.iter() {
                if owners.owner(server.plan.slot_of(*key)) == Some(*node) {
                    versions.push((*key, values.clone()));
                } else if values.last().is_some_and(|value| !is_on_owner(*key, value)) {
                    return StoredData::default();
                }
            }
        }
        netsplit_sim::small::sort_by_key(&mut versions, |(key, _)| *key);
        StoredData { versions: Some(versions), replicas: Vec::new() }
    }
}
