//! The settings, with Ceph's defaults, and the guarantees that depend on them.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::crush::Level;
use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration, real, switch};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of the pool, of its OSDs and of the monitors.
    pub(crate) struct Config {
        /// osd_pool_default_pg_num.
        pgs: u32 = count(32, 1, 1_024),
        /// osd_pool_default_size.
        size: u32 = count(3, 1, 10),
        /// osd_pool_default_min_size. With 0 it follows from the size ([`Config::required_copies`]).
        min_size: u32 = count(0, 0, 10),
        /// The failure domain: the `chooseleaf` step of the pool's CRUSH rule.
        apart: FailureDomain = FailureDomain::OPTION,
        /// The number of racks, if the topology has no zones.
        racks: u32 = count(3, 1, 10),
        per_host: u32 = count(2, 1, 20),
        /// An OSD's CRUSH weight, which can be set per node.
        weight: f64 = real(1.0, 0.0, 100.0),
        /// The number of objects stored before the run starts.
        objects: u32 = count(120, 0, 10_000),
        /// How many objects a disk of weight 1 holds.
        capacity: u32 = count(1_000, 1, 1_000_000),
        scale: u64 = count(1, 1, 10_000),
        /// Whether the monitors mark down OSDs out automatically. Turning it off is like setting `noout`.
        marks_out: bool = switch(true).in_group("repair"),
        /// osd_heartbeat_grace. It has to exceed the time between two pings, which is up to 6 s.
        grace: Nanos = duration(20 * SECOND, 10 * SECOND, 600 * SECOND).in_group("repair"),
        /// mon_osd_down_out_interval.
        out_after: Nanos = duration(600 * SECOND, SECOND, 86_400 * SECOND).in_group("repair"),
        /// osd_max_backfills.
        backfills: u32 = count(1, 1, 100).in_group("repair"),
        /// osd_recovery_max_active_hdd.
        recovery: u32 = count(3, 1, 100).in_group("repair"),
        /// osd_max_pg_log_entries.
        log: u32 = count(10_000, 1, 100_000).in_group("repair"),
        /// The time to read or write a whole object.
        copy: Nanos = duration(20 * MILLISECOND, 0, 10 * SECOND).in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The failure domain, which no two replicas of an object share.
    pub(crate) enum FailureDomain {
        /// A machine: osd_crush_chooseleaf_type.
        Host = "host",
        Rack = "rack",
        Disk = "osd",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        /// No bug.
        Nothing = "none",
        /// The primary acknowledges a write without waiting for the replicas.
        AckBeforeReplication = "early",
        /// A new primary skips peering.
        NoPeering = "no_peering",
        /// A primary with a stale map keeps serving after its lease expires.
        ServesWithStaleMap = "old_map",
    }
}

impl Config {
    /// The pool's `min_size`, as in `md_config_t::get_osd_pool_default_min_size`.
    pub(crate) fn required_copies(&self) -> u32 {
        if self.min_size == 0 { self.size - self.size / 2 } else { self.min_size.min(self.size) }
    }
}

/// Ceph's intervals and timeouts, divided by `scale`.
impl Config {
    /// Divides a duration by `scale`.
    pub(crate) fn scaled(&self, duration: Nanos) -> Nanos {
        (duration / self.scale.max(1)).max(1)
    }
    /// osd_heartbeat_grace.
    pub(super) fn heartbeat_grace(&self) -> Nanos {
        self.scaled(self.grace)
    }
    /// osd_heartbeat_grace and osd_pool_default_read_lease_ratio.
    pub(super) fn read_lease(&self) -> Nanos {
        self.scaled(self.grace / 5 * 4)
    }
    /// mon_osd_down_out_interval.
    pub(super) fn down_out_interval(&self) -> Nanos {
        self.scaled(self.out_after)
    }
    /// osd_beacon_report_interval.
    pub(super) fn beacon_interval(&self) -> Nanos {
        self.scaled(300 * SECOND)
    }
    /// mon_osd_report_timeout.
    pub(super) fn beacon_timeout(&self) -> Nanos {
        self.scaled(900 * SECOND)
    }
    /// osd_op_thread_timeout.
    pub(super) fn op_thread_timeout(&self) -> Nanos {
        self.scaled(15 * SECOND)
    }
    pub(super) fn osd_tick_interval(&self) -> Nanos {
        self.scaled(SECOND)
    }
    /// mon_tick_interval, and objecter_tick_interval.
    pub(super) fn monitor_tick_interval(&self) -> Nanos {
        self.scaled(5 * SECOND)
    }
    /// `mon_client_ping_interval` and `objecter_timeout`: the time after which an unanswered request is
    /// repeated.
    pub(super) fn resend_interval(&self) -> Nanos {
        self.scaled(10 * SECOND)
    }
    /// osd_backfill_retry_interval.
    pub(super) fn backfill_retry_interval(&self) -> Nanos {
        self.scaled(30 * SECOND)
    }
    /// The CRUSH level of the failure domain.
    pub(super) fn level(&self) -> Level {
        match self.apart {
            FailureDomain::Host => Level::Host,
            FailureDomain::Rack => Level::Rack,
            FailureDomain::Disk => Level::Disk,
        }
    }
}

/// Ceph's guarantees, based on the "strong consistency" of RADOS (Weil, Leung, Brandt and Maltzahn, PDSW
/// 2007).
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let config = Config::of(settings);
    let lease = &[Condition::NoDiskLost, Condition::SameRate];
    vec![
        Promise::new("linearizable", Aspect::Consistency, lease),
        Promise::new("all_copies", Aspect::Durability, &[]),
        Promise {
            promised: config.required_copies() > 1,
            ..Promise::new("durable", Aspect::Durability, &[Condition::FewDisksLost])
        },
        Promise::new("live", Aspect::Liveness, &[Condition::AllReachable]),
    ]
}
