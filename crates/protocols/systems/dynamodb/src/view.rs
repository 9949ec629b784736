//! How nodes and the whole cluster are displayed.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, Item, KeyLocation, KeyRange, Mark, NodeView, Partitioning, ServerShare,
    Text, localized,
};

use super::directory::Directory;
use super::message::Entry;
use super::params::{PARTITION, Plan};
use super::replica::{Replica, Standing};
use super::router::Router;
use super::server::{Member, Server};
use super::table::{self, Record};
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::paxos::views::slot_value;
use netsplit_parts::paxos::{CHOSEN, Command, Value, nodes_in};

/// The number of log entries displayed.
const CELLS: u64 = 8;

measures! {
    /// Metrics over all nodes.
    pub struct Measured {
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
    match (value.command, Record::of(value)) {
        (Command::Members(_), _) => "M",
        (_, Some(Record::Own(operation))) => match operation.function.id() {
            "write" => "W",
            "delete" => "D",
            _ => "C",
        },
        (_, Some(Record::Copied(..))) => "R",
        _ => "×",
    }
}

fn names<'a>(replicas: impl Iterator<Item = &'a Replica>, plan: &Plan) -> String {
    replicas.map(|replica| plan.name(replica.group)).collect::<Vec<_>>().join(", ")
}

/// A storage node or a log node.
pub(super) fn server(me: &Server, look: &NodeStatus, detail: Detail) -> NodeView {
    let (plan, now) = (&*me.plan, look.elapsed);
    let led = || me.replicas.iter().filter(|replica| look.up && replica.reign.is_some());
    let serves = |replica: &&Replica| replica.leads(plan, now);
    let copies = || me.replicas.iter().filter(|replica| replica.standing == Standing::Votes);
    let first = led().next();
    let role = if me.log_only {
        "role-log-node"
    } else if first.is_some() {
        "role-leader"
    } else {
        "role-replica"
    };
    let mut view = NodeView::new(Body::Ring, role);
    let shown = first.or(copies().next()).or(me.replicas.first().filter(|_| !me.log_only));
    if let Some(first) = first {
        view.mark = if led().any(|it| serves(&it)) { Mark::Leader } else { Mark::LeaderInDoubt };
        view.hue = first.group + 1;
    }
    if detail == Detail::Dot {
        return view;
    }
    view.caption = if led().any(|it| serves(&it)) {
        localized("phrase-leads", &[("partitions", &names(led().filter(serves), plan))])
    } else if first.is_some() {
        localized("phrase-may-not-serve", &[])
    } else if me.log_only && copies().next().is_some() {
        localized("phrase-log-of", &[("partitions", &names(copies(), plan))])
    } else if !look.up
        && me.replicas.len() == 1
        && me.replicas.iter().all(|it| Some(it.group) == plan.index())
    {
        localized("phrase-index", &[])
    } else if !look.up {
        names(me.replicas.iter(), plan)
    } else {
        String::new()
    };
    if look.up {
        timers(me, first, now, &mut view);
    }
    if let Some(shown) = shown {
        view.items.push(Item::Cells("dynamodb-log", cells(shown)));
    }
    if detail == Detail::Full {
        full(me, look, &mut view);
    }
    view
}

/// Adds the timers: the lease, the wait for the old lease, and copies in progress.
fn timers(me: &Server, first: Option<&Replica>, now: Nanos, view: &mut NodeView) {
    let plan = &*me.plan;
    if let Some(first) = first {
        let end = first.lease_end(plan).min(now + plan.config.lease);
        if first.wait > now {
            view.items.push(Item::Timer("dynamodb-wait", first.wait - now, plan.config.lease));
        } else {
            view.items.push(Item::Timer("dynamodb-lease", end.saturating_sub(now), plan.config.lease));
        }
        if end > now {
            view.items.push(Item::Interval(
                "dynamodb-leads",
                end.saturating_sub(plan.config.leads_for()),
                end,
            ));
        }
        let used = first.meter.last(now) / 2;
        view.items.push(Item::Fact(
            "dynamodb-used",
            localized("phrase-part-of-total", &[("part", &used), ("total", &PARTITION[1])]),
        ));
    }
    if let Some((left, takes)) = me.replicas.iter().find_map(|replica| replica.copies(plan, now)) {
        view.items.push(Item::Timer("dynamodb-copies", left, takes));
    }
}

fn cells(replica: &Replica) -> Vec<Cell> {
    let core = &replica.core;
    let last = core.accepted.keys().next_back().copied().unwrap_or(0).max(core.decided());
    let shown = (last + 1).saturating_sub(CELLS).max(1)..=last;
    let cell = |slot| match slot_value(core, slot) {
        Some((ballot, value)) => {
            Cell { label: letter(&value).to_owned(), hue: replica.group + 1, solid: ballot == CHOSEN }
        }
        None => Cell { label: "–".to_owned(), hue: 0, solid: false },
    };
    shown.map(cell).collect()
}

fn full(me: &Server, look: &NodeStatus, view: &mut NodeView) {
    let (plan, now) = (&*me.plan, look.elapsed);
    let progress_id = |replica: &Replica| match replica.standing {
        _ if !look.up => "phrase-progress-on-disk",
        _ if replica.leads(plan, now) => "phrase-progress-leader",
        _ if replica.reign.is_some() => "phrase-progress-elected",
        Standing::Votes => "phrase-progress-voter",
        Standing::Ready => "phrase-progress-non-voter",
        Standing::Copies if replica.copies(plan, now).is_some() => "phrase-progress-copying",
        Standing::Copies => "phrase-progress-no-copy",
    };
    let row = |replica: &Replica| {
        let last = replica.core.accepted.keys().next_back().copied().unwrap_or(0);
        let (decided, all) = (replica.core.decided(), last.max(replica.core.decided()));
        let used = replica.meter.last(now) / 2;
        let state = localized(
            progress_id(replica),
            &[("decided", &decided), ("total", &all), ("used", &used), ("limit", &PARTITION[1])],
        );
        (plan.name(replica.group), state, replica.group + 1)
    };
    view.items.push(Item::Table("dynamodb-partitions", me.replicas.iter().map(row).collect()));
    if !look.up {
        return;
    }
    let peers = me.replicas.iter().filter_map(|replica| Some((replica, replica.reign.as_ref()?)));
    let rows = peers.flat_map(|(replica, reign)| {
        reign.peers.iter().map(move |(node, peer)| {
            let behind = replica.core.decided().saturating_sub(peer.said.decided);
            (
                node.0,
                localized(
                    "phrase-replica-lag",
                    &[("partition", &plan.name(replica.group)), ("lag", &behind)],
                ),
                replica.group + 1,
            )
        })
    });
    view.items.push(Item::Matrix("dynamodb-peers", rows.collect()));
    let links = me.replicas.iter().filter_map(|replica| Some((replica, replica.reign.as_ref()?)));
    let rows = links.flat_map(|(replica, reign)| {
        reign.links.iter().map(move |link| {
            let (region, group) = plan.local(link.to);
            let to = if Some(group) == plan.index() {
                "index".to_owned()
            } else {
                format!("region {}", region + 1)
            };
            let state =
                localized("phrase-stream-progress", &[("sent", &link.after), ("received", &link.has)]);
            (format!("{} to {to}", plan.name(replica.group)), state, replica.group + 1)
        })
    });
    view.items.push(Item::Table("dynamodb-links", rows.collect()));
    let items = me.replicas.iter().flat_map(|replica| {
        replica.table.items.iter().map(move |(key, item)| {
            let (region, at) = (table::region(item.stamp) + 1, table::time(item.stamp) / MILLISECOND);
            let value = match item.value.map(names::format_value) {
                Some(value) if plan.regions.len() > 1 => localized(
                    "phrase-regional-version",
                    &[("value", &value), ("region", &region), ("time", &at)],
                ),
                None if plan.regions.len() > 1 => {
                    localized("phrase-deleted-regional-version", &[("region", &region), ("time", &at)])
                }
                value => value.unwrap_or_else(|| localized("phrase-deleted", &[])),
            };
            let index = if Some(replica.group) == plan.index() { " (index)" } else { "" };
            (format!("{}{index}", names::format_key(*key)), value, replica.group + 1)
        })
    });
    view.items.push(Item::Table("values", items.collect()));
}

fn entries<'a>(map: impl Iterator<Item = (&'a u32, &'a Entry)>, plan: &Plan) -> Vec<(String, String, u32)> {
    let name = |node: NodeId| {
        let (role, place) = plan.role(node);
        format!("{}{}", super::DYNAMODB.roles[usize::from(role)].prefix, place + 1)
    };
    map.map(|(group, entry)| {
        let copies: Vec<String> =
            nodes_in(entry.copies).filter(|node| *node != entry.leader).map(name).collect();
        let state = localized(
            "phrase-leader-and-copies",
            &[("leader", &name(entry.leader)), ("copies", &copies.join(", "))],
        );
        (plan.name(*group), state, group + 1)
    })
    .collect()
}

pub(super) fn router(me: &Router, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-router");
    if detail > Detail::Dot {
        view.items.push(Item::Fact(
            "dynamodb-tokens",
            localized(
                "phrase-capacity-units",
                &[("write", &(me.tokens[1] / 2)), ("read", &(me.tokens[0] / 2))],
            ),
        ));
        view.items.push(Item::Fact("dynamodb-refused", me.throttled.to_string()));
    }
    if detail == Detail::Full {
        view.items.push(Item::Table("dynamodb-map", entries(me.map.iter(), &me.plan)));
    }
    view
}

pub(super) fn directory(me: &Directory, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-memds");
    if detail > Detail::Dot {
        let left = localized(
            "phrase-capacity-units",
            &[("write", &(me.level[1] / 2)), ("read", &(me.level[0] / 2))],
        );
        view.items.push(Item::Fact("dynamodb-capacity", left));
        view.items.push(Item::Table("dynamodb-map", entries(me.map.iter(), &me.plan)));
    }
    view
}

/// The serving leader of each partition in each region, as (node index, server, replica).
fn leaders<'a>(nodes: &'a [(usize, &'a Member)], up: &'a [bool]) -> Vec<(usize, &'a Server, &'a Replica)> {
    let mut found: Vec<(usize, &Server, &Replica)> = Vec::new();
    let live = nodes.iter().filter(|(at, _)| up[*at]).filter_map(|(at, node)| Some((*at, node.storage()?)));
    for (at, server) in live {
        for replica in &server.replicas {
            let Some(reign) = replica.reign.as_ref().filter(|reign| reign.serves) else { continue };
            let same = |known: &&mut (usize, &Server, &Replica)| {
                (known.1.region, known.2.group) == (server.region, replica.group)
            };
            match found.iter_mut().find(same) {
                Some(known) if known.2.core.ballot < reign.ballot => *known = (at, server, replica),
                Some(_) => {}
                None => found.push((at, server, replica)),
            }
        }
    }
    found
}

pub(super) fn overview(nodes: &[(usize, &Member)], up: &[bool]) -> ClusterView {
    let mut view = ClusterView::default();
    let leaders = leaders(nodes, up);
    let servers = || nodes.iter().filter_map(|(_, node)| node.storage());
    let routers = || nodes.iter().filter_map(|(_, node)| node.router());
    let Some(plan) = servers().next().map(|server| &server.plan) else { return view };
    let throttled =
        servers().map(|it| it.throttled).sum::<u64>() + routers().map(|it| it.throttled).sum::<u64>();
    let mut measured =
        Measured { leaders: leaders.len() as f64, throttled: throttled as f64, ..Measured::default() };
    let place = |to: u32, source: u32| {
        let (region, group) = plan.local(to);
        let at = leaders.iter().find(|(_, server, it)| (server.region, it.group) == (region, group));
        at.and_then(|(.., replica)| replica.table.places.get(&source).copied()).unwrap_or(0)
    };
    for (at, server, replica) in &leaders {
        let region = if plan.regions.len() > 1 { format!("{}.", server.region + 1) } else { String::new() };
        let label = format!("{region}{}: n{}", plan.name(replica.group), at + 1);
        view.bands.push(("leaders", label, replica.group + 1));
        measured.busiest = measured.busiest.max(replica.meter.busy() as f64 / 2.0);
        measured.dropped += replica.table.dropped as f64;
        for link in replica.reign.iter().flat_map(|reign| &reign.links) {
            let there = place(link.to, plan.global(server.region, replica.group));
            let missing = replica.table.stream.iter().skip(there as usize);
            let missing = missing.filter(|change| link.wants(change, plan, server.region)).count() as f64;
            if Some(plan.local(link.to).1) == plan.index() {
                measured.index_behind += missing;
            } else {
                measured.regions_behind += missing;
            }
        }
    }
    view.values = measured.values();
    let is_table = |replica: &Replica| Some(replica.group) != plan.index();
    let keys =
        |replica: &Replica| replica.table.items.values().filter(|item| item.value.is_some()).count() as u64;
    let share = |(at, node): &(usize, &Member)| {
        let server = node.storage().filter(|server| !server.log_only)?;
        let own = leaders.iter().filter(|(leader, _, replica)| leader == at && is_table(replica));
        Some(ServerShare {
            node: *at as u32,
            keys: own.map(|(.., replica)| keys(replica)).sum(),
            requests: server.answered,
        })
    };
    let range = |(.., replica): &(usize, &Server, &Replica)| KeyRange {
        label: plan.name(replica.group),
        width: 1 + keys(replica) as u32,
        hue: replica.group + 1,
        solid: true,
    };
    let mut first: Vec<_> =
        leaders.iter().filter(|(_, it, replica)| it.region == 0 && is_table(replica)).collect();
    netsplit_sim::small::sort_by_key(&mut first, |(.., replica)| u64::from(replica.group));
    view.split = Partitioning {
        shares: nodes.iter().filter_map(share).collect(),
        map: first.into_iter().map(range).collect(),
        moved: None,
        misrouted: Some(routers().map(|router| router.astray).sum()),
    };
    view
}

/// Locates an item's partition, leader and replicas.
pub(super) fn find(nodes: &[(usize, &Member)], up: &[bool], key: &str) -> Option<KeyLocation> {
    let plan = &nodes.iter().find_map(|(_, node)| node.storage())?.plan;
    let number = names::parse_key(key);
    let group = plan.partition(number);
    let leaders = leaders(nodes, up);
    let owner = leaders.iter().find(|(_, server, replica)| (server.region, replica.group) == (0, group));
    let owner = owner.map(|(at, ..)| *at as u32);
    let mut way = vec![Text::new("dynamodb-way-router")];
    way.extend(owner.map(|owner| Text::new("dynamodb-way-leader").with("owner", NodeId(owner))));
    Some(KeyLocation {
        hash: vec![
            ("dynamodb-hash", format!("{:016x}", Plan::hash(number))),
            ("dynamodb-partition", plan.name(group)),
        ],
        at: None,
        owner,
        replicas: plan.home(0, group).iter().map(|node| node.0).filter(|node| Some(*node) != owner).collect(),
        heir: None,
        way,
    })
}
