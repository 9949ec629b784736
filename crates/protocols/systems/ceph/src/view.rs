//! Node views, cluster metrics and object locations for display.

use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::small::Map;
use netsplit_sim::view::{
    Body, Cell, ClusterView, Detail, HashStep, Item, KeyLocation, KeyMovement, KeyRange, LaneBand, Mark,
    NodeView, Partitioning, ServerShare, StoredData, TableRow, Text, TreeRow, localized,
};

use super::crush::{Level, ONE};
use super::group::Pg;
use super::map::{Fullness, Maps, OsdMap};
use super::primary::{PeeringState, PrimaryState};
use super::{Member, Monitor, Objecter, Osd, Plan, hash, pg_name};
use netsplit_parts::client::Client;
use netsplit_parts::declare::{gauge, total};
use netsplit_parts::host::{ClientTotals, Overview};
use netsplit_parts::measures;
use netsplit_parts::names;
use netsplit_parts::placement::modulo_moved_fraction;

measures! {
    /// Cluster-wide metrics.
    pub(crate) struct Measured {
        /// Object replicas that are missing.
        degraded: gauge().in_chart("copies"),
        /// Object replicas that are stored outside their up set.
        misplaced: gauge().in_chart("copies"),
        /// Placement groups that are not active.
        inactive: gauge(),
        /// How full the fullest disk is (%).
        fullest: gauge(),
        /// Requests that went to the wrong OSD because of a stale map.
        old_map: total(),
    }
}

/// The message ID of the note for a fullness level.
pub(super) fn fullness_message(full: Fullness) -> &'static str {
    match full {
        Fullness::Normal => "ceph-full-room",
        Fullness::NearFull => "ceph-full-near",
        Fullness::BackfillFull => "ceph-full-backfill",
        Fullness::Full => "ceph-full-full",
    }
}

/// A PG's state, in the format of `ceph pg stat`.
fn pg_state(pg: &Pg, primary: &PrimaryState, size: usize) -> String {
    let base = match primary.step {
        PeeringState::Active => "active",
        PeeringState::Peered => "peered",
        PeeringState::Down => "down",
        PeeringState::Incomplete => "incomplete",
        PeeringState::Activating => "activating",
        _ => "peering",
    };
    let mut parts = vec![base];
    if primary.has_peered() {
        let repair = primary.repair.as_ref();
        if pg.acting.len() < size {
            parts.push("undersized");
        }
        if pg.up != pg.acting {
            parts.push("remapped");
        }
        parts.extend(repair.map(|repair| match (repair.is_running, repair.is_backfill) {
            (true, true) => "backfilling",
            (true, false) => "recovering",
            (false, true) => "backfill_wait",
            (false, false) => "recovery_wait",
        }));
        if pg.copy.history.clean >= pg.interval_start {
            parts.push("clean");
        }
    }
    parts.join("+")
}

fn osd_names(osds: &[u32]) -> String {
    let names: Vec<String> = osds.iter().map(|osd| format!("n{}", osd + 1)).collect();
    names.join(" ")
}

pub(super) fn osd_view(daemon: &Osd, status: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Backend, if daemon.booting { "role-osd-boots" } else { "role-osd" });
    view.hue = daemon.me + 1;
    let backfilling = daemon
        .groups
        .values()
        .filter(|pg| pg.copy.exists && !pg.copy.complete)
        .map(|pg| pg.backfill_progress);
    if let Some(progress) = backfilling.min() {
        view.mark = Mark::Joining(progress);
    }
    if detail == Detail::Dot {
        return view;
    }
    let objects = daemon.object_count();
    view.caption = localized("phrase-objects", &[("number", &objects)]);
    let led = daemon.groups.values().filter(|pg| pg.primary().is_some()).count();
    view.items.push(Item::fact(
        "ceph-groups",
        localized("phrase-groups-and-led", &[("groups", &daemon.groups.len()), ("led", &led)]),
    ));
    view.items.push(Item::fact("ceph-epoch", daemon.maps.epoch().to_string()));
    let cell = |(id, pg): (&u32, &Pg)| Cell {
        label: format!("{id:x}"),
        hue: pg.acting.first().map_or(0, |osd| osd + 1),
        solid: pg.copy.complete && pg.copy.missing.is_empty(),
    };
    view.items.push(Item::Cells { label: "ceph-copies", cells: daemon.groups.iter().map(cell).collect() });
    if detail < Detail::Full {
        return view;
    }
    let capacity = daemon.plan.capacities[daemon.me as usize];
    view.items.push(Item::fact("ceph-disk", format!("{} %", objects as u64 * 100 / capacity.max(1))));
    let size = daemon.plan.config.size as usize;
    let row = |(id, pg): (&u32, &Pg)| {
        let state = pg.primary().map(|primary| pg_state(pg, primary, size));
        let message_id = match state.as_deref() {
            Some("peering") => "phrase-pg-peering",
            Some(_) => "phrase-pg-primary",
            None if pg.is_replica() => "phrase-pg-replica",
            None => "phrase-pg-stray",
        };
        let last = pg.copy.last();
        let description = localized(
            message_id,
            &[
                ("state", &state.unwrap_or_default()),
                ("osds", &osd_names(&pg.acting)),
                ("objects", &pg.copy.objects.len()),
                ("version", &format_args!("{}'{}", last.epoch, last.number)),
            ],
        );
        TableRow { name: pg_name(*id), value: description, hue: pg.acting.first().map_or(0, |osd| osd + 1) }
    };
    view.items.push(Item::Table { label: "ceph-states", rows: daemon.groups.iter().map(row).collect() });
    if status.up {
        let leases = daemon.groups.values().filter_map(Pg::primary).map(|primary| primary.lease).min();
        view.items.extend(leases.map(|lease| Item::Interval {
            label: "ceph-lease",
            start: status.elapsed.min(lease),
            end: lease,
        }));
    }
    view
}

pub(super) fn monitor_view(monitor: &Monitor, _: &NodeStatus, detail: Detail) -> NodeView {
    let mut view = NodeView::new(Body::Balancer, "role-monitors");
    let map = monitor.maps.last();
    view.hue = map.epoch;
    if detail == Detail::Dot {
        return view;
    }
    view.caption = localized("phrase-epoch", &[("epoch", &map.epoch)]);
    let count = |counts: fn(&super::OsdState) -> bool| {
        localized(
            "phrase-part-of-total",
            &[("part", &map.osds.iter().filter(|osd| counts(osd)).count()), ("total", &map.osds.len())],
        )
    };
    view.items.push(Item::fact("ceph-osds-up", count(|osd| osd.up)));
    view.items.push(Item::fact("ceph-osds-in", count(|osd| osd.is_in())));
    let mut tree = Vec::new();
    add_tree_rows(monitor, map, -(monitor.plan.crush.buckets.len() as i32), 0, &mut tree);
    view.items.push(Item::Tree { label: "ceph-tree", rows: tree });
    view
}

/// Appends the rows for a bucket or disk and everything below it.
fn add_tree_rows(monitor: &Monitor, map: &OsdMap, id: i32, depth: u8, tree: &mut Vec<TreeRow>) {
    let Some(bucket) = usize::try_from(-1 - id).ok().and_then(|at| monitor.plan.crush.buckets.get(at)) else {
        let state = map.osds[id as usize];
        let status = match (state.up, state.is_in(), state.full == Fullness::Full) {
            (true, true, false) => "phrase-up-in",
            (true, true, true) => "phrase-up-in-full",
            (true, false, false) => "phrase-up-out",
            (true, false, true) => "phrase-up-out-full",
            (false, true, false) => "phrase-down-in",
            (false, true, true) => "phrase-down-in-full",
            (false, false, false) => "phrase-down-out",
            (false, false, true) => "phrase-down-out-full",
        };
        let hue = if state.up && state.is_in() { 0 } else { 1 };
        return tree.push(TreeRow {
            depth,
            label: format!("n{}", id + 1),
            value: localized(status, &[]),
            hue,
        });
    };
    let hosts = monitor.plan.hosts.iter().max().map_or(0, |last| *last as i32 + 1);
    let label = match bucket.level {
        Level::Rack => localized("phrase-rack", &[("number", &(-id - hosts))]),
        Level::Host => localized("phrase-host", &[("number", &(-id))]),
        _ => localized("phrase-root", &[]),
    };
    let weight: u32 = bucket.items.iter().map(|(_, weight)| weight).sum();
    let value =
        localized("phrase-weight", &[("weight", &format_args!("{:.1}", f64::from(weight) / f64::from(ONE)))]);
    tree.push(TreeRow { depth, label, value, hue: 0 });
    bucket.items.iter().for_each(|(item, _)| add_tree_rows(monitor, map, *item, depth + 1, tree));
}

pub(super) fn add_objecter_items(objecter: &Objecter, detail: Detail, view: &mut NodeView) {
    if detail > Detail::Dot {
        let epoch = objecter.maps.as_ref().map_or(0, Maps::epoch);
        view.items.push(Item::fact("ceph-epoch", epoch.to_string()));
    }
}

/// The running OSDs and the monitors' maps.
struct ClusterState<'a> {
    osds: Vec<&'a Osd>,
    maps: &'a Maps,
}

fn cluster_state<'a>(nodes: &[(usize, &'a Member)], up: &[bool]) -> Option<ClusterState<'a>> {
    let running = nodes.iter().filter(|(at, _)| up[*at]);
    let osds: Vec<&Osd> = running.filter_map(|(_, node)| node.osd()).collect();
    let monitor = nodes.iter().find_map(|(_, node)| node.monitor())?;
    Some(ClusterState { osds, maps: &monitor.maps })
}

impl ClusterState<'_> {
    /// A PG's primary and its state. If several OSDs claim the role, the latest interval wins.
    fn primary(&self, id: u32) -> Option<(&Osd, &Pg)> {
        let groups = self.osds.iter().filter_map(|osd| Some((*osd, osd.groups.get(&id)?)));
        groups.filter(|(_, pg)| pg.primary().is_some()).max_by_key(|(_, pg)| pg.interval_start)
    }

    /// Counts a PG's degraded and misplaced object replicas.
    fn degraded_and_misplaced(&self, id: u32, size: usize) -> (usize, usize) {
        let copies = self.osds.iter().filter_map(|osd| Some((osd.me, &osd.groups.get(&id)?.copy)));
        let copies: Vec<_> =
            copies.filter(|(osd, copy)| copy.exists && self.maps.last().is_up(*osd)).collect();
        let Some((_, newest)) = copies.iter().max_by_key(|(_, copy)| (copy.started, copy.last())) else {
            return (0, 0);
        };
        let (up, mut degraded, mut misplaced) = (self.maps.last().up(id), 0, 0);
        for (key, (version, _)) in newest.objects.iter() {
            let holders = copies
                .iter()
                .filter(|(_, copy)| copy.objects.get(key).is_some_and(|(other, _)| other == version));
            let well_placed = holders.clone().filter(|(osd, _)| up.contains(osd)).count();
            let stored = holders.count().min(size);
            degraded += size - stored;
            misplaced += stored - well_placed.min(stored);
        }
        (degraded, misplaced)
    }
}

/// The data moved by marking OSDs in or out. The theoretical minimum is the share that those OSDs gain or
/// lose.
fn data_movement(maps: &Maps, plan: &Plan) -> KeyMovement {
    let maps = maps.after(0);
    let Some(first) = maps.first() else { return KeyMovement { share: 0.0, theory: 0.0, modulo: 0.0 } };
    let (mut changed, mut total) = (0.0, 0.0);
    for (osd, capacity) in plan.capacities.iter().enumerate() {
        let times_in = maps.iter().filter(|map| map.osds[osd].is_in()).count();
        total += if times_in > 0 { *capacity as f64 } else { 0.0 };
        changed += if (1..maps.len()).contains(&times_in) { *capacity as f64 } else { 0.0 };
    }
    let count_in = |map: &OsdMap| map.osds.iter().filter(|osd| osd.is_in()).count();
    let by_modulo = maps.iter().map(|map| modulo_moved_fraction(count_in(first), count_in(map)));
    KeyMovement {
        share: first.moved_fraction(maps),
        theory: changed / f64::max(total, 1.0),
        modulo: by_modulo.fold(0.0, f64::max),
    }
}

impl Overview for Member {
    fn scene(nodes: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        crate::scene::build(nodes, context).unwrap_or_default()
    }

    fn overview(nodes: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        let running = nodes.iter().filter(|(at, _)| up[*at]);
        view.remedy = running.filter_map(|(_, node)| node.monitor()).find_map(Monitor::remedy);
        let Some(cluster) = cluster_state(nodes, up) else { return view };
        let Some(first) = cluster.osds.first() else { return view };
        let (map, config) = (cluster.maps.last(), &first.plan.config);
        let (mut measured, size) = (Measured::default(), config.size as usize);
        for id in 0..config.pgs {
            let (degraded, misplaced) = cluster.degraded_and_misplaced(id, size);
            measured.degraded += degraded as f64;
            measured.misplaced += misplaced as f64;
            let primary = cluster.primary(id);
            let active = primary.and_then(|(_, pg)| pg.primary()).is_some_and(PrimaryState::is_active);
            if !active {
                measured.inactive += 1.0;
            }
            let hue = primary.filter(|_| active).map_or(0, |(osd, _)| osd.me + 1);
            let solid = active && degraded + misplaced == 0;
            view.partitioning.ranges.push(KeyRange { label: format!("{id:x}"), width: 1, hue, solid });
        }
        for osd in &cluster.osds {
            let objects = osd.object_count();
            let percent_full = objects as f64 * 100.0 / osd.plan.capacities[osd.me as usize].max(1) as f64;
            measured.fullest = measured.fullest.max(percent_full);
            view.partitioning.shares.push(ServerShare {
                node: osd.me,
                keys: objects as u64,
                requests: osd.served,
            });
        }
        for (osd, state) in (0..).zip(&map.osds) {
            let lanes = [("down", !state.up), ("out", !state.is_in())];
            let name = || format!("n{}", osd + 1);
            view.bands.extend(
                lanes.into_iter().filter(|(_, is_shown)| *is_shown).map(|(lane, _)| LaneBand {
                    lane,
                    label: name(),
                    hue: osd + 1,
                }),
            );
        }
        let misrouted = cluster.osds.iter().map(|osd| osd.misrouted).sum::<u64>();
        measured.old_map = misrouted as f64;
        let moved = Some(data_movement(cluster.maps, &first.plan)).filter(|moved| moved.theory > 0.0);
        view.partitioning = Partitioning { misrouted: Some(misrouted), moved, ..view.partitioning };
        view.values = measured.values();
        view
    }

    fn locate_key(nodes: &[(usize, &Self)], up: &[bool], key: &str) -> Option<KeyLocation> {
        let cluster = cluster_state(nodes, up)?;
        let plan = &cluster.osds.first()?.plan;
        let (key, map) = (names::parse_key(key), cluster.maps.last());
        let group = plan.group(key);
        let (up_set, acting) = (map.up(group), map.acting(group));
        let hash = vec![
            HashStep {
                label: "ceph-hash",
                value: format!("{:#010x}", hash::object_hash(names::raw_key(key).as_bytes())),
            },
            HashStep { label: "ceph-group", value: pg_name(group) },
            HashStep { label: "ceph-crush", value: osd_names(&up_set) },
        ];
        let owner = acting.first().copied();
        let way = match owner {
            Some(owner) => Text::new("ceph-way").with("epoch", map.epoch).with("owner", NodeId(owner)),
            None => Text::new("ceph-way-nobody"),
        };
        let next_owner = up_set.iter().copied().find(|osd| !acting.contains(osd));
        let replicas = acting.into_iter().skip(1).collect();
        Some(KeyLocation { hash, ring_position: None, owner, replicas, next_owner, route: vec![way] })
    }

    /// The order of writes in the primaries' logs. It is unknown while any PG is inactive.
    fn data(nodes: &[(usize, &Self)], up: &[bool]) -> StoredData {
        let Some(cluster) = cluster_state(nodes, up) else { return StoredData::default() };
        let Some(first) = cluster.osds.first() else { return StoredData::default() };
        let mut versions: Map<u64, Vec<u64>> = Map::new();
        for id in 0..first.plan.config.pgs {
            let primary =
                cluster.primary(id).filter(|(_, pg)| pg.primary().is_some_and(PrimaryState::is_active));
            let Some((_, pg)) = primary else { return StoredData::default() };
            for entry in pg.copy.log.iter() {
                versions.get_or_insert_with(entry.key, Vec::new).push(entry.value);
            }
        }
        StoredData { versions: Some(versions.into_iter().collect()), replicas: Vec::new() }
    }
}
