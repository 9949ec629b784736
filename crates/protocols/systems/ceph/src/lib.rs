//! Ceph's object store (RADOS): clients compute where an object is, and its primary answers when all copies have a write.
//!
//! Sources, assumptions and omissions are in `fidelity.json`.
//!
//! - **Placement** (`hash`, `crush`, `map`): the hash of an object's name gives its placement group, and CRUSH descends a tree of racks
//!   and hosts to find that group's disks. Every node computes this from the OSD map. The monitors publish a new epoch of the map
//!   whenever an OSD goes up or down, in or out.
//! - **A write** (`objecter`, `io`) goes to the group's primary, which forwards it to the other OSDs at once and answers when all of
//!   them have it on disk. A group with fewer than `min_size` OSDs serves nothing. A client with an old map gets a newer one and retries.
//! - **Failure detection** (`heartbeat`, `monitor`): an OSD is marked down when OSDs on two hosts have had no answer to their pings for
//!   20 s, when it refuses a connection, or when it has sent the monitors no beacon for 900 s. An OSD whose disk has hung for 15 s
//!   stops answering pings.
//! - **Peering** (`peering`): a new primary queries every OSD that may have had writes since the group was clean, adopts the
//!   authoritative log, has the monitors record that it leads (`up_thru`), and has all replicas store that log. It serves once the
//!   previous primary's read lease of 16 s has expired.
//! - **Repair** (`repair`): recovery copies the objects that the log names. An OSD whose log is too short gets the whole group
//!   (backfill), while others serve in its place (`pg_temp`). An OSD leads one repair at a time and takes part in one other. After
//!   10 min down it is marked out, and CRUSH gives its groups to other OSDs.

mod aliases;
mod capabilities;
mod crush;
mod group;
mod hash;
mod heartbeat;
mod io;
mod map;
mod map_updates;
mod message;
mod monitor;
mod narration;
mod objecter;
mod osd;
mod params;
mod peering;
mod pg;
mod primary;
mod prior;
mod repair;
mod scene;
mod store;
mod view;
mod watch;

use std::sync::Arc;

use netsplit_sim::Cluster;
use netsplit_sim::declare::{ActionKind, NodeRole};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::SECOND;
use netsplit_sim::view::Text;

pub use capabilities::{CAPABILITIES, VOCABULARY};
pub use crush::{Bucket, Crush, Level};
pub use group::{Pg, PgRole};
pub use map::{Fullness, Interval, Maps, OsdMap, OsdState};
pub use message::{Ceph, Log, Op, PgMessage, Progress, Reserve};
pub use monitor::Monitor;
pub use objecter::Objecter;
pub use osd::Osd;
pub use params::{Config, FailureDomain, PlantedBug};
pub use pg::{Entry, History, Info, PgCopy, Version};
pub use store::{Disk, Write};
pub use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel, Harm, HarmfulAction};
use netsplit_parts::host::{Envelope, Hosted, library_cluster};
use netsplit_parts::names;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::record::{Algorithm, Hues, Invariant, Leader, REPLICATION, SHARDING, Setup};
use netsplit_parts::roles;

/// The algorithms that this crate exports.
pub static RECORDS: &[&Algorithm] = &[&CEPH];

/// A power failure closes no connections, so an OSD learns only from its next keepalive that the monitor has
/// restarted and has forgotten the OSD's requests. That takes up to 10 s (`mon_client_ping_interval`; see
/// `MonClient::tick` in Ceph's source).
pub static FAULT_MODEL: FaultModel = FaultModel::DEFAULT
    .depending_on(&[
        Dependency::disks(&["osd"]).tolerating(|settings, _| Config::of(settings).required_copies() - 1),
        Dependency::disks(&["monitor"]),
        Dependency::liveness(&["osd"]),
        Dependency::liveness(&["monitor"]).with_extra_recovery(|_| 10 * SECOND),
    ])
    .with_actions(&[HarmfulAction::new("mark_out", Harm::Removes)]);

/// Ceph.
pub static CEPH: Algorithm = Algorithm {
    id: "ceph",
    semantics: 4,
    pattern: SHARDING,
    also: &[REPLICATION],
    nodes: (3, 30, 12),
    params: Config::TABLE,
    aliases: aliases::ALIASES,
    leader: Leader::OfKey,
    roles: &[
        NodeRole { id: "osd", prefix: "n", tier: 2, client: false },
        NodeRole { id: "monitor", prefix: "mon", tier: 1, client: false },
        CLIENT,
    ],
    messages: &concat_kinds::<{ REQUESTS.len() + Ceph::KINDS.len() }>(&[REQUESTS, Ceph::KINDS]),
    hues: Hues::Shards,
    series: view::Measured::SERIES,
    lanes: &[("down", ""), ("out", "")],
    actions: &[
        ActionKind { id: "mark_out", label: "", on_node: true },
        ActionKind { id: "mark_in", label: "", on_node: true },
        ActionKind { id: monitor::REBUILD, label: "", on_node: true },
    ],
    promises: params::promises,
    invariants: &[
        Invariant::equivalent_to("all_copies", "all_copies"),
        Invariant::implied_by("durable", "whole_log"),
    ],
    warnings,
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

/// The pool's number.
const POOL: u32 = 1;

/// A placement group's name, as Ceph writes it: pool and number.
fn pg_name(group: u32) -> String {
    format!("{POOL}.{group:x}")
}

/// The settings and cluster layout, shared by all nodes.
#[derive(Debug)]
pub struct Plan {
    /// Settings.
    pub config: Config,
    /// The number of OSDs.
    pub osds: u32,
    /// The host of each OSD.
    pub hosts: Vec<u32>,
    /// The rack of each OSD.
    pub racks: Vec<u32>,
    /// The capacity of each OSD, in objects.
    pub room: Vec<u64>,
    /// The CRUSH hierarchy.
    pub crush: Crush,
    /// The monitors.
    pub monitor: NodeId,
    /// The initial objects of each placement group.
    initial_keys: Vec<Vec<u64>>,
}

impl Plan {
    fn new(setup: &Setup) -> Self {
        let (config, osds) = (Config::of(&setup.settings), setup.nodes);
        // There are at least three hosts. Topology zones become racks. Without zones, hosts are spread evenly
        // across racks.
        let per_host = config.per_host.min(osds / 3).max(1);
        let zone = |osd: u32| setup.meta(format!("n{}", osd + 1), 0).zone;
        let (mut hosts, mut racks, mut zones) = (Vec::new(), Vec::new(), Vec::new());
        let (host_count, mut host, mut open_hosts) =
            (osds.div_ceil(per_host), 0, Map::<u16, (u32, u32)>::new());
        for osd in 0..osds {
            if setup.zones.is_empty() {
                hosts.push(osd / per_host);
                racks.push(osd / per_host * config.racks.min(host_count) / host_count);
                continue;
            }
            let zone = zone(osd);
            if !zones.contains(&zone) {
                zones.push(zone);
            }
            let (current_host, disks_on_host) = open_hosts.get_or_insert_with(zone, || (0, per_host));
            if *disks_on_host == per_host {
                (*current_host, *disks_on_host, host) = (host, 0, host + 1);
            }
            *disks_on_host += 1;
            hosts.push(*current_host);
            racks.push(zones.iter().position(|other| *other == zone).unwrap_or(0) as u32);
        }
        let weight = |osd: u32| Config::of(setup.settings_of(&format!("n{}", osd + 1))).weight;
        let weights: Vec<f64> = (0..osds).map(weight).collect();
        let fixed = |weight: f64| (weight * f64::from(crush::ONE)) as u32;
        let disks: Vec<(u32, u32, u32)> =
            (0..osds as usize).map(|osd| (hosts[osd], racks[osd], fixed(weights[osd]))).collect();
        let room = weights.iter().map(|weight| (weight * f64::from(config.capacity)) as u64).collect();
        let initial_keys = vec![Vec::new(); config.pgs as usize];
        let mut plan = Self {
            osds,
            hosts,
            racks,
            room,
            crush: Crush::new(&disks),
            monitor: NodeId(osds),
            initial_keys,
            config,
        };
        for object in 0..u64::from(plan.config.objects) {
            let key = (1 << 40) + object;
            let group = plan.group(key) as usize;
            plan.initial_keys[group].push(key);
        }
        plan
    }

    /// The placement group of an object.
    pub fn group(&self, key: u64) -> u32 {
        hash::stable_mod(hash::object_hash(names::raw_key(key).as_bytes()), self.config.pgs)
    }

    /// The OSDs that CRUSH assigns to a placement group.
    fn place(&self, group: u32, reweights: &[u32]) -> Vec<u32> {
        self.crush.place(hash::hash32_2(group, POOL), self.config.size, self.config.level(), reweights)
    }

    /// A placement group's initial objects, with their versions and values.
    fn initial_objects(&self, group: u32) -> Map<u64, (Version, u64)> {
        let keys = (1..).zip(&self.initial_keys[group as usize]);
        keys.map(|(number, key)| (*key, (Version { epoch: 1, number }, 0))).collect()
    }
}

/// Timers. Those for a placement group carry its ID and the first epoch of its interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// An OSD pings the others.
    Beat,
    /// An OSD's periodic checks.
    Tick,
    /// The periodic checks of the monitors or a client.
    Slow,
    /// The monitors propose the next map.
    Propose,
    /// A primary renews its lease: `(PG, first epoch of its interval)`.
    Lease(u32, u32),
    /// The previous primary's lease has expired: `(PG, first epoch of its interval)`.
    Readable(u32, u32),
    /// A primary retries a backfill whose target was too full: `(PG, first epoch of its interval)`.
    Retry(u32, u32),
    /// A client reconnects to this OSD.
    Again(u32),
}

roles! {
    /// A node of Ceph.
    pub enum Member(message: Envelope<Ceph>, timer: Timer, disk: Disk, watch: Watch) {
        /// An object storage daemon, which manages one disk.
        osd: Osd(Osd) boxed,
        /// The monitors, which maintain the OSD map.
        monitor: Monitor(Monitor) boxed,
        /// The librados library inside a client.
        objecter: Objecter(Objecter),
    }
}

/// Warns if CRUSH cannot give every placement group `min_size` OSDs.
fn warnings(setup: &Setup) -> Vec<Text> {
    let plan = Plan::new(setup);
    let (maps, required) = (Maps::new(&plan), plan.config.required_copies());
    let placed = (0..plan.config.pgs).map(|group| maps.last().up(group).len() as u32).min().unwrap_or(0);
    let warning = || Text::new("ceph-warning-min-size").with("required", required).with("placed", placed);
    (placed < required).then(warning).into_iter().collect()
}

/// Builds the cluster with its concrete type, so that tests can inspect the nodes.
pub fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let plan = Arc::new(Plan::new(setup));
    let mut nodes = Vec::new();
    for osd in 0..plan.osds {
        let mut meta = setup.meta(format!("n{}", osd + 1), 0);
        (meta.workers, meta.sync) = (1, plan.config.sync.clone());
        nodes.push((meta, Member::Osd(Box::new(Osd::new(Arc::clone(&plan), osd)))));
    }
    let mut meta = setup.meta("mon1".to_owned(), 1);
    (meta.workers, meta.sync) = (1, plan.config.sync.clone());
    nodes.push((meta, Member::Monitor(Box::new(Monitor::new(Arc::clone(&plan))))));
    let targets = (0..plan.osds).map(NodeId).collect();
    let mut clients =
        ClientConfig::new(setup.workload.clone(), targets, Route::Own).with_objects(CEPH.operations);
    clients.tells_patience = true;
    library_cluster(setup, nodes, clients, 2, || Member::Objecter(Objecter::new(Arc::clone(&plan))))
}

#[cfg(test)]
mod tests;
