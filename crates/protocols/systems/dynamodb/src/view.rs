//! How nodes and the whole cluster are displayed.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, HashStep, Item, KeyLocation, KeyRange, LaneBand, Mark, NodeView,
    Partitioning, PeerState, ServerShare, TableRow, Text, localized,
};

use super::directory::Directory;
use super::message::Entry;
use super::params::{Layout, PARTITION_LIMITS};
use super::replica::{MemberStatus, Replica};
use super::router::Router;
use super::server::{Member, Server};
use super::table::{self, Record};
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::paxos::views::slot_value;
use netsplit_parts::paxos::{CHOSEN, Command, Value, nodes_in};

const VISIBLE_ENTRIES: u64 = 8;

measures! {
    /// Metrics over all nodes.
    pub(crate) struct Measured {
        /// Partitions with a serving leader.
        leaders: gauge(),
        /// Write units that the busiest partition used in the last second.
        busiest: gauge(),
        /// Requests throttled by a partition's or the table's limit.
        throttled: total(),
        /// Changes that the index does not have yet.
        index_behind: gauge(),
        /// Changes that other regions do not have yet.
        regions_behind: gauge(),
        /// Acknowledged writes that were lost to concurrent writes.
        dropped: gauge(),
    }
}

fn letter(value: &Value) -> &'static str {
    match (value.command, Record::decode(value)) {
        (Command::Members(_), _) => "M",
        (_, Some(Record::Local(operation))) => match operation.function.id() {
            "write" => "W",
            "delete" => "D",
            _ => "C",
        },
        (_, Some(Record::Copied { .. })) => "R",
        _ => "×",
    }
}

fn partition_names<'a>(replicas: impl Iterator<Item = &'a Replica>, layout: &Layout) -> String {
    replicas.map(|replica| layout.name(replica.partition)).collect::<Vec<_>>().join(", ")
}

/// A storage node or a log node.
pub(super) fn server(server: &Server, node_status: &NodeStatus, detail: Detail) -> NodeView {
    let (layout, now) = (&*server.layout, node_status.elapsed);
    let led_replicas =
        || server.replicas.iter().filter(|replica| node_status.up && replica.leader_state.is_some());
    let is_serving = |replica: &&Replica| replica.leads(layout, now);
    let voting_replicas = || server.replicas.iter().filter(|replica| replica.status == MemberStatus::Voting);
    let first = led_replicas().next();
    let role = if server.log_only {
        "role-log-node"
    } else if first.is_some() {
        "role-leader"
    } else {
        "role-replica"
    };
    let mut view = NodeView::new(Body::Ring, role);
    let visible_replica =
        first.or(voting_replicas().next()).or(server.replicas.first().filter(|_| !server.log_only));
    if let Some(first) = first {
        view.mark = if led_replicas().any(|it| is_serving(&it)) { Mark::Leader } else { Mark::LeaderInDoubt };
        view.hue = first.partition + 1;
    }
    if detail == Detail::Dot {
        return view;
    }
    view.caption = if led_replicas().any(|it| is_serving(&it)) {
        localized(
            "phrase-leads",
            &[("partitions", &partition_names(led_replicas().filter(is_serving), layout))],
        )
    } else if first.is_some() {
        localized("phrase-may-not-serve", &[])
    } else if server.log_only && voting_replicas().next().is_some() {
        localized("phrase-log-of", &[("partitions", &partition_names(voting_replicas(), layout))])
    } else if !node_status.up
        && server.replicas.len() == 1
        && server.replicas.iter().all(|it| Some(it.partition) == layout.index())
    {
        localized("phrase-index", &[])
    } else if !node_status.up {
        partition_names(server.replicas.iter(), layout)
    } else {
        String::new()
    };
    if node_status.up {
        add_timers(server, first, now, &mut view);
    }
    if let Some(visible_replica) = visible_replica {
        view.items.push(Item::Cells { label: "dynamodb-log", cells: cells(visible_replica) });
    }
    if detail == Detail::Full {
        add_details(server, node_status, &mut view);
    }
    view
}

/// Adds the timers: the lease, the wait for the old lease, and copies in progress.
fn add_timers(server: &Server, first: Option<&Replica>, now: Nanos, view: &mut NodeView) {
    let layout = &*server.layout;
    if let Some(first) = first {
        let end = first.lease_end(layout).min(now + layout.config.lease);
        if first.old_lease_end > now {
            view.items.push(Item::Timer {
                label: "dynamodb-wait",
                remaining: first.old_lease_end - now,
                total: layout.config.lease,
            });
        } else {
            view.items.push(Item::Timer {
                label: "dynamodb-lease",
                remaining: end.saturating_sub(now),
                total: layout.config.lease,
            });
        }
        if end > now {
            view.items.push(Item::Interval {
                label: "dynamodb-leads",
                start: end.saturating_sub(layout.config.usable_lease()),
                end,
            });
        }
        let used = first.meter.last(now) / 2;
        view.items.push(Item::fact(
            "dynamodb-used",
            localized("phrase-part-of-total", &[("part", &used), ("total", &PARTITION_LIMITS[1])]),
        ));
    }
    if let Some((remaining, copy_duration)) =
        server.replicas.iter().find_map(|replica| replica.copy_progress(layout, now))
    {
        view.items.push(Item::Timer { label: "dynamodb-copies", remaining, total: copy_duration });
    }
}

fn cells(replica: &Replica) -> Vec<Cell> {
    let core = &replica.core;
    let last = replica.last_slot();
    let visible_slots = (last + 1).saturating_sub(VISIBLE_ENTRIES).max(1)..=last;
    let cell = |slot| match slot_value(core, slot) {
        Some((ballot, value)) => {
            Cell { label: letter(&value).to_owned(), hue: replica.partition + 1, solid: ballot == CHOSEN }
        }
        None => Cell { label: "–".to_owned(), hue: 0, solid: false },
    };
    visible_slots.map(cell).collect()
}

fn add_details(server: &Server, node_status: &NodeStatus, view: &mut NodeView) {
    let (layout, now) = (&*server.layout, node_status.elapsed);
    let progress_id = |replica: &Replica| match replica.status {
        _ if !node_status.up => "phrase-progress-on-disk",
        _ if replica.leads(layout, now) => "phrase-progress-leader",
        _ if replica.leader_state.is_some() => "phrase-progress-elected",
        MemberStatus::Voting => "phrase-progress-voter",
        MemberStatus::Ready => "phrase-progress-non-voter",
        MemberStatus::Copying if replica.copy_progress(layout, now).is_some() => "phrase-progress-copying",
        MemberStatus::Copying => "phrase-progress-no-copy",
    };
    let row = |replica: &Replica| {
        let (decided, total) = (replica.core.decided(), replica.last_slot());
        let used = replica.meter.last(now) / 2;
        let state = localized(
            progress_id(replica),
            &[("decided", &decided), ("total", &total), ("used", &used), ("limit", &PARTITION_LIMITS[1])],
        );
        TableRow { name: layout.name(replica.partition), value: state, hue: replica.partition + 1 }
    };
    view.items
        .push(Item::Table { label: "dynamodb-partitions", rows: server.replicas.iter().map(row).collect() });
    if !node_status.up {
        return;
    }
    let peers = server.replicas.iter().filter_map(|replica| Some((replica, replica.leader_state.as_ref()?)));
    let rows = peers.flat_map(|(replica, leader_state)| {
        leader_state.peers.iter().map(move |(node, peer)| {
            let behind = replica.core.decided().saturating_sub(peer.grant.decided);
            PeerState {
                node: node.0,
                state: localized(
                    "phrase-replica-lag",
                    &[("partition", &layout.name(replica.partition)), ("lag", &behind)],
                ),
                hue: replica.partition + 1,
            }
        })
    });
    view.items.push(Item::Matrix { label: "dynamodb-peers", peers: rows.collect() });
    let links = server.replicas.iter().filter_map(|replica| Some((replica, replica.leader_state.as_ref()?)));
    let rows = links.flat_map(|(replica, leader_state)| {
        leader_state.links.iter().map(move |link| {
            let (region, partition) = layout.local(link.to);
            let to = if Some(partition) == layout.index() {
                "index".to_owned()
            } else {
                format!("region {}", region + 1)
            };
            let state = localized(
                "phrase-stream-progress",
                &[("sent", &link.last_sent), ("received", &link.confirmed)],
            );
            TableRow {
                name: format!("{} to {to}", layout.name(replica.partition)),
                value: state,
                hue: replica.partition + 1,
            }
        })
    });
    view.items.push(Item::Table { label: "dynamodb-links", rows: rows.collect() });
    let items = server.replicas.iter().flat_map(|replica| {
        replica.table.items.iter().map(move |(key, item)| {
            let (region, written_ms) = (table::region(item.stamp) + 1, table::time(item.stamp) / MILLISECOND);
            let value = match item.value.map(names::format_value) {
                Some(value) if layout.regions.len() > 1 => localized(
                    "phrase-regional-version",
                    &[("value", &value), ("region", &region), ("time", &written_ms)],
                ),
                None if layout.regions.len() > 1 => localized(
                    "phrase-deleted-regional-version",
                    &[("region", &region), ("time", &written_ms)],
                ),
                value => value.unwrap_or_else(|| localized("phrase-deleted", &[])),
            };
            let index = if Some(replica.partition) == layout.index() { " (index)" } else { "" };
            TableRow {
                name: format!("{}{index}", names::format_key(*key)),
                value,
                hue: replica.partition + 1,
            }
        })
    });
    view.items.push(Item::Table { label: "values", rows: items.collect() });
}

fn map_rows<'a>(map: impl Iterator<Item = (&'a u32, &'a Entry)>, layout: &Layout) -> Vec<TableRow> {
    let name = |node: NodeId| {
        let (role, role_index) = layout.role(node);
        format!("{}{}", super::DYNAMODB.roles[usize::from(role)].prefix, role_index + 1)
    };
    map.map(|(partition, entry)| {
        let copies: Vec<String> =
            nodes_in(entry.copies).filter(|node| *node != entry.leader).map(name).collect();
        let state = localized(
            "phrase-leader-and-copies",
            &[("leader", &name(entry.leader)), ("copies", &copies.join(", "))],
        );
        TableRow { name: layout.name(*partition), value: state, hue: partition + 1 }
    })
    .collect()
}

pub(super) fn router(router: &Router, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-router");
    if detail > Detail::Dot {
        view.items.push(Item::fact(
            "dynamodb-tokens",
            localized(
                "phrase-capacity-units",
                &[("write", &(router.tokens[1] / 2)), ("read", &(router.tokens[0] / 2))],
            ),
        ));
        view.items.push(Item::fact("dynamodb-refused", router.throttled.to_string()));
    }
    if detail == Detail::Full {
        view.items
            .push(Item::Table { label: "dynamodb-map", rows: map_rows(router.map.iter(), &router.layout) });
    }
    view
}

pub(super) fn directory(directory: &Directory, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-memds");
    if detail > Detail::Dot {
        let remaining = localized(
            "phrase-capacity-units",
            &[("write", &(directory.level[1] / 2)), ("read", &(directory.level[0] / 2))],
        );
        view.items.push(Item::fact("dynamodb-capacity", remaining));
        view.items.push(Item::Table {
            label: "dynamodb-map",
            rows: map_rows(directory.map.iter(), &directory.layout),
        });
    }
    view
}

/// A partition's serving leader.
struct Leader<'a> {
    node: usize,
    server: &'a Server,
    replica: &'a Replica,
}

impl Leader<'_> {
    fn leads(&self, region: u32, partition: u32) -> bool {
        (self.server.region, self.replica.partition) == (region, partition)
    }
}

/// The serving leader of each partition in each region.
fn serving_leaders<'a>(nodes: &'a [(usize, &'a Member)], up: &'a [bool]) -> Vec<Leader<'a>> {
    let mut leaders: Vec<Leader<'_>> = Vec::new();
    let running = nodes
        .iter()
        .filter(|(index, _)| up[*index])
        .filter_map(|(index, node)| Some((*index, node.storage()?)));
    for (index, server) in running {
        for replica in &server.replicas {
            let Some(leader_state) = replica.leader_state.as_ref().filter(|state| state.serves) else {
                continue;
            };
            let leader = Leader { node: index, server, replica };
            match leaders.iter_mut().find(|other| other.leads(server.region, replica.partition)) {
                Some(other) if other.replica.core.ballot < leader_state.ballot => *other = leader,
                Some(_) => {}
                None => leaders.push(leader),
            }
        }
    }
    leaders
}

pub(super) fn overview(nodes: &[(usize, &Member)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let leaders = serving_leaders(nodes, up);
    let servers = || nodes.iter().filter_map(|(_, node)| node.storage());
    let routers = || nodes.iter().filter_map(|(_, node)| node.router());
    let Some(layout) = servers().next().map(|server| &server.layout) else { return view };
    let throttled =
        servers().map(|it| it.throttled).sum::<u64>() + routers().map(|it| it.throttled).sum::<u64>();
    let mut measured =
        Measured { leaders: leaders.len() as f64, throttled: throttled as f64, ..Measured::default() };
    let stream_position = |to: u32, source: u32| {
        let (region, partition) = layout.local(to);
        let receiver = leaders.iter().find(|leader| leader.leads(region, partition));
        receiver.and_then(|leader| leader.replica.table.stream_positions.get(&source).copied()).unwrap_or(0)
    };
    for Leader { node: index, server, replica } in &leaders {
        let region = if layout.regions.len() > 1 { format!("{}.", server.region + 1) } else { String::new() };
        let label = format!("{region}{}: n{}", layout.name(replica.partition), index + 1);
        view.bands.push(LaneBand { lane: "leaders", label, hue: replica.partition + 1 });
        measured.busiest = measured.busiest.max(replica.meter.busy() as f64 / 2.0);
        measured.dropped += replica.table.dropped as f64;
        for link in replica.leader_state.iter().flat_map(|state| &state.links) {
            let position = stream_position(link.to, layout.global(server.region, replica.partition));
            let missing = replica.table.stream.iter().skip(position as usize);
            let missing = missing.filter(|change| link.wants(change, layout, server.region)).count() as f64;
            if Some(layout.local(link.to).1) == layout.index() {
                measured.index_behind += missing;
            } else {
                measured.regions_behind += missing;
            }
        }
    }
    view.values = measured.values();
    let is_table = |replica: &Replica| Some(replica.partition) != layout.index();
    let keys =
        |replica: &Replica| replica.table.items.values().filter(|item| item.value.is_some()).count() as u64;
    let share = |(index, node): &(usize, &Member)| {
        let server = node.storage().filter(|server| !server.log_only)?;
        let led_partitions =
            leaders.iter().filter(|leader| leader.node == *index && is_table(leader.replica));
        Some(ServerShare {
            node: *index as u32,
            keys: led_partitions.map(|leader| keys(leader.replica)).sum(),
            requests: server.answered,
        })
    };
    let range = |Leader { replica, .. }: &Leader<'_>| KeyRange {
        label: layout.name(replica.partition),
        width: 1 + keys(replica) as u32,
        hue: replica.partition + 1,
        solid: true,
    };
    let mut first_region: Vec<_> =
        leaders.iter().filter(|leader| leader.server.region == 0 && is_table(leader.replica)).collect();
    netsplit_sim::small::sort_by_key(&mut first_region, |leader| u64::from(leader.replica.partition));
    view.partitioning = Partitioning {
        shares: nodes.iter().filter_map(share).collect(),
        ranges: first_region.into_iter().map(range).collect(),
        moved: None,
        misrouted: Some(routers().map(|router| router.misrouted).sum()),
    };
    view
}

/// Locates an item's partition, leader and replicas.
pub(super) fn find(nodes: &[(usize, &Member)], up: &[bool], key: &str) -> Option<KeyLocation> {
    let layout = &nodes.iter().find_map(|(_, node)| node.storage())?.layout;
    let number = names::parse_key(key);
    let partition = layout.partition(number);
    let leaders = serving_leaders(nodes, up);
    let owner = leaders.iter().find(|leader| leader.leads(0, partition));
    let owner = owner.map(|leader| leader.node as u32);
    let mut route = vec![Text::new("dynamodb-way-router")];
    route.extend(owner.map(|owner| Text::new("dynamodb-way-leader").with("owner", NodeId(owner))));
    Some(KeyLocation {
        hash: vec![
            HashStep { label: "dynamodb-hash", value: format!("{:016x}", Layout::hash(number)) },
            HashStep { label: "dynamodb-partition", value: layout.name(partition) },
        ],
        ring_position: None,
        owner,
        replicas: layout
            .home(0, partition)
            .iter()
            .map(|node| node.0)
            .filter(|node| Some(*node) != owner)
            .collect(),
        next_owner: None,
        route,
    })
}
