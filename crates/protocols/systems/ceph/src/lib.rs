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
//!
//! An OSD (object storage daemon) manages one disk. It is "up" while it runs, and "in" while CRUSH may assign data to
//! it. A placement group (PG) is a set of objects that share their OSDs. An "interval" is a range of map epochs in which
//! a PG's OSDs do not change.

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

use capabilities::{CAPABILITIES, VOCABULARY};
use crush::{Crush, Level};
use group::Pg;
use map::{Fullness, Maps, OsdMap, OsdState};
use message::Ceph;
use monitor::Monitor;
use objecter::Objecter;
use osd::Osd;
use params::Config;
use pg::Version;
use store::Disk;
use watch::Watch;

use netsplit_parts::build_on_demand;
use netsplit_parts::client::{ClientConfig, REQUESTS, Route};
use netsplit_parts::declare::concat_kinds;
use netsplit_parts::fault_model::{Dependency, FaultModel, Harm, HarmfulAction};
use netsplit_parts::host::{Envelope, Hosted, library_cluster};
use netsplit_parts::names;
use netsplit_parts::node_params::NodeParams;
use netsplit_parts::node_roles::CLIENT;
use netsplit_parts::record::{
    Algorithm, Cap, Hues, Invariant, Leader, Needs, REPLICATION, SHARDING, ServerCount, Setup, System,
};
use netsplit_parts::roles;

/// Everything that this crate registers.
pub const SYSTEM: System = System {
    records: &[&CEPH],
    fault_model: &FAULT_MODEL,
    capabilities: &CAPABILITIES,
    vocabulary: &VOCABULARY,
};

/// A power failure closes no connections, so an OSD learns only from its next keepalive that the monitor has
/// restarted and has forgotten the OSD's requests. That takes up to 10 s (`mon_client_ping_interval`; see
/// `MonClient::tick` in Ceph's source).
static FAULT_MODEL: FaultModel = FaultModel {
    dependencies: &[
        Dependency::disks(&["osd"]).tolerating(|settings, _| Config::of(settings).required_copies() - 1),
        Dependency::disks(&["monitor"]),
        Dependency::liveness(&["osd"]),
        Dependency::liveness(&["monitor"]).with_extra_recovery(|_| 10 * SECOND),
    ],
    actions: &[HarmfulAction::new("mark_out", Harm::Removes)],
    ..FaultModel::DEFAULT
};

static CEPH: Algorithm = Algorithm {
    id: "ceph",
    semantics: 5,
    pattern: SHARDING,
    other_patterns: &[REPLICATION],
    nodes: ServerCount { min: 3, max: 30, default: 12 },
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
    lanes: &["down", "out"],
    actions: &[
        ActionKind::on_roles("mark_out", &["osd"]),
        ActionKind::on_roles("mark_in", &["osd"]),
        ActionKind::on_roles(monitor::REBUILD, &["monitor"]),
    ],
    promises: params::promises,
    invariants: &[
        Invariant::equivalent_to("all_copies", "all_copies").needs(Needs::Write),
        Invariant::implied_by("durable", "whole_log"),
    ],
    warnings,
    caps,
    node_params: &[
        NodeParams::only("osd", "weight capacity backfills recovery copy service sync"),
        NodeParams::only("monitor", "sync"),
    ],
    build: build_on_demand!(|setup| Box::new(cluster(setup))),
    ..Algorithm::DEFAULTS
};

const POOL: u32 = 1;

/// A placement group's name, as Ceph writes it: pool and number.
fn pg_name(group: u32) -> String {
    format!("{POOL}.{group:x}")
}

/// The settings and cluster layout, shared by all nodes.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub config: Config,
    pub osds: u32,
    pub hosts: Vec<u32>,
    pub racks: Vec<u32>,
    /// The capacity of each OSD, in objects.
    pub capacities: Vec<u64>,
    pub crush: Crush,
    pub monitor: NodeId,
    initial_keys: Vec<Vec<u64>>,
}

/// Returns the host and the rack of each OSD. There are at least three hosts. Topology zones become racks, and without
/// zones the hosts are spread evenly across the racks.
fn hosts_and_racks(setup: &Setup, config: &Config) -> (Vec<u32>, Vec<u32>) {
    let osds = setup.nodes;
    let per_host = config.per_host.min(osds / 3).max(1);
    if setup.zones.is_empty() {
        let host_count = osds.div_ceil(per_host);
        let rack_of = |host: u32| host * config.racks.min(host_count) / host_count;
        return (0..osds).map(|osd| (osd / per_host, rack_of(osd / per_host))).unzip();
    }
    let (mut hosts, mut racks, mut zones) = (Vec::new(), Vec::new(), Vec::new());
    // The host that each zone is filling, and the number of disks on it.
    let mut open_hosts = Map::<u16, (u32, u32)>::new();
    let mut next_host = 0;
    for osd in 0..osds {
        let zone = setup.meta(format!("n{}", osd + 1), 0).zone;
        if !zones.contains(&zone) {
            zones.push(zone);
        }
        let (host, disks_on_host) = open_hosts.get_or_insert_with(zone, || (0, per_host));
        if *disks_on_host == per_host {
            (*host, *disks_on_host) = (next_host, 0);
            next_host += 1;
        }
        *disks_on_host += 1;
        hosts.push(*host);
        racks.push(zones.iter().position(|other| *other == zone).unwrap_or(0) as u32);
    }
    (hosts, racks)
}

impl Plan {
    fn new(setup: &Setup) -> Self {
        let (config, osds) = (Config::of(&setup.settings), setup.nodes);

        let (hosts, racks) = hosts_and_racks(setup, &config);
        let config_of = |osd: u32| Config::of(setup.settings_of(&format!("n{}", osd + 1)));
        let configs: Vec<Config> = (0..osds).map(config_of).collect();
        let fixed = |weight: f64| (weight * f64::from(crush::ONE)) as u32;
        let disks: Vec<(u32, u32, u32)> =
            (0..osds as usize).map(|osd| (hosts[osd], racks[osd], fixed(configs[osd].weight))).collect();
        let room = configs.iter().map(|osd| (osd.weight * f64::from(osd.capacity)) as u64).collect();
        let initial_keys = vec![Vec::new(); config.pgs as usize];
        let mut plan = Self {
            osds,
            hosts,
            racks,
            capacities: room,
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

    fn group(&self, key: u64) -> u32 {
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timer {
    /// An OSD pings the others.
    Heartbeat,
    Tick,
    /// The periodic checks of the monitors or a client.
    SlowTick,
    /// The monitors propose the next map.
    Propose,
    /// A primary renews its lease: `(PG, first epoch of its interval)`.
    Lease(u32, u32),
    /// The previous primary's lease has expired: `(PG, first epoch of its interval)`.
    Readable(u32, u32),
    /// A primary retries a backfill whose target was too full: `(PG, first epoch of its interval)`.
    RetryBackfill(u32, u32),
    /// A client reconnects to this OSD.
    Reconnect(u32),
}

roles! {
    /// A node of Ceph.
    pub(crate) enum Member(message: Envelope<Ceph>, timer: Timer, disk: Disk, watch: Watch) {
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
    if placed >= required {
        return Vec::new();
    }
    vec![Text::new("ceph-warning-min-size").with("required", required).with("placed", placed)]
}

fn caps(setup: &Setup) -> Vec<Cap> {
    let config = Config::of(&setup.settings);
    let (hosts, racks) = hosts_and_racks(setup, &config);
    let [hosts, racks] = [hosts, racks].map(|places| places.into_iter().max().map_or(0, |last| last + 1));
    let domains = match config.level() {
        Level::Host => hosts,
        Level::Rack => racks,
        Level::Disk | Level::Root => setup.nodes,
    };
    vec![
        Cap::new("size", domains),
        Cap::new("min_size", config.size),
        Cap::new("racks", hosts),
        Cap::new("per_host", setup.nodes / 3),
    ]
}

/// Builds the cluster with its concrete type, so that tests can inspect the nodes.
fn cluster(setup: &Setup) -> Cluster<Hosted<Member>> {
    let plan = Arc::new(Plan::new(setup));
    let machine = |name: String, role: u8| {
        let plan =
            setup.config_of(&name, &plan, |own| Plan { config: Config::of(own), ..Plan::clone(&plan) });
        let mut meta = setup.meta(name, role);
        (meta.workers, meta.sync_time) = (1, plan.config.sync.clone());
        (meta, plan)
    };
    let mut nodes = Vec::new();
    for osd in 0..plan.osds {
        let (meta, plan) = machine(format!("n{}", osd + 1), 0);
        nodes.push((meta, Member::Osd(Box::new(Osd::new(plan, osd)))));
    }
    let (meta, monitor_plan) = machine("mon1".to_owned(), 1);
    nodes.push((meta, Member::Monitor(Box::new(Monitor::new(monitor_plan)))));
    let targets = (0..plan.osds).map(NodeId).collect();
    let mut clients =
        ClientConfig::new(setup.workload.clone(), targets, Route::Library).with_objects(CEPH.operations);
    clients.sends_timeout = true;
    library_cluster(setup, nodes, clients, 2, || Member::Objecter(Objecter::new(Arc::clone(&plan))))
}

#[cfg(test)]
mod tests;
