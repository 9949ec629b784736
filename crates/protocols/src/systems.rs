//! The table of systems.
//!
//! Each system is a crate in `crates/protocols/systems/` that exports one [`System`] as `SYSTEM`. This table
//! and this crate's `Cargo.toml` register it. Shared code reads those declarations instead of naming a system;
//! `crates/xtask/tests/special_cases.rs` lists the exceptions, such as the modules for Kubernetes and for designs.
//!
//! Systems never depend on each other. What they share belongs in [`crate::parts`].

use netsplit_on_demand::on_demand;
use netsplit_parts::record::{Algorithm, System};

macro_rules! systems {
    ($($folder:ident: $krate:ident,)*) => {
        $(pub use $krate as $folder;)*
        /// The records of every system. The first algorithm of a pattern is that pattern's default.
        pub static SYSTEMS: &[&[&Algorithm]] = &[$($folder::SYSTEM.records),*];
        /// The declarations of every system, in the same order as [`SYSTEMS`]. The page reads them only through these
        /// functions, so that it downloads them with their system, or all together as one part.
        pub(crate) static DECLARATIONS: &[fn() -> System] = &[$(|| {
            on_demand!(concat!(stringify!($folder), " declarations"), $folder::SYSTEM)
        }),*];
        /// The folder name of every system, in the same order as [`SYSTEMS`].
        pub static FOLDERS: &[&str] = &[$(stringify!($folder)),*];
    };
}

/// A system's `directives.json`, which lists the directives that its real products document.
pub struct DirectivesFile {
    pub folder: &'static str,
    pub text: &'static str,
}

/// The files of the systems that have one. They are not part of a [`System`], because the page needs them only to
/// check a document.
pub const DIRECTIVES: &[DirectivesFile] = &[
    DirectivesFile { folder: "load_balancing", text: load_balancing::DIRECTIVES },
    DirectivesFile { folder: "cache_servers", text: cache_servers::DIRECTIVES },
];

systems! {
    load_balancing: netsplit_system_load_balancing,
    consistent_hashing: netsplit_system_consistent_hashing,
    cache_servers: netsplit_system_cache_servers,
    redis_cluster: netsplit_system_redis_cluster,
    search: netsplit_system_search,
    ceph: netsplit_system_ceph,
    chord: netsplit_system_chord,
    single_leader: netsplit_system_single_leader,
    multi_leader: netsplit_system_multi_leader,
    chain: netsplit_system_chain,
    hdfs: netsplit_system_hdfs,
    kafka: netsplit_system_kafka,
    rabbitmq: netsplit_system_rabbitmq,
    mongodb: netsplit_system_mongodb,
    cassandra: netsplit_system_cassandra,
    two_phase_commit: netsplit_system_two_phase_commit,
    quorum_registers: netsplit_system_quorum_registers,
    spanner: netsplit_system_spanner,
    raft: netsplit_system_raft,
    etcd: netsplit_system_etcd,
    zookeeper: netsplit_system_zookeeper,
    paxos: netsplit_system_paxos,
    multi_paxos: netsplit_system_multi_paxos,
    pbft: netsplit_system_pbft,
    leases: netsplit_system_leases,
    bully: netsplit_system_bully,
    ring: netsplit_system_ring,
    anti_entropy: netsplit_system_anti_entropy,
    dynamo: netsplit_system_dynamo,
    epidemics: netsplit_system_epidemics,
    crdt: netsplit_system_crdt,
    dynamodb: netsplit_system_dynamodb,
    membership: netsplit_system_membership,
    bitcoin: netsplit_system_bitcoin,
    ping: netsplit_system_ping,
    logical_time: netsplit_system_logical_time,
    broadcast: netsplit_system_broadcast,
    snapshots: netsplit_system_snapshots,
    two_generals: netsplit_system_two_generals,
    kubernetes: netsplit_system_kubernetes,
    docker: netsplit_system_docker,
    prometheus: netsplit_system_prometheus,
    dns: netsplit_system_dns,
    spark: netsplit_system_spark,
    flink: netsplit_system_flink,
    isolation: netsplit_system_isolation,
    design: netsplit_system_design,
    maelstrom: netsplit_system_maelstrom,
}
