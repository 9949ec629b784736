//! The settings, with the defaults of `redis.conf`, and the guarantees.

use netsplit_sim::declare::{Aspect, Condition, Promise, Settings};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use netsplit_parts::common_params::{SERVICE_TIME, SYNC_TIME};
use netsplit_parts::declare::{count, duration, switch};
use netsplit_parts::record::{Cap, Setup};
use netsplit_parts::{choices, parameters};

parameters! {
    /// Settings of a server, and of the clients' commands.
    pub(crate) struct Config {
        /// `--cluster-replicas` of `redis-cli --cluster create`.
        replicas: u32 = count(1, 0, 5),
        /// cluster-node-timeout.
        timeout: Nanos = duration(15 * SECOND, 100 * MILLISECOND, 3600 * SECOND),
        /// cluster-require-full-coverage.
        full_coverage: bool = switch(true),
        /// cluster-replica-validity-factor.
        validity: u32 = count(10, 0, 1000),
        /// The number of replicas to WAIT for after each write, with a timeout of 1 s.
        wait: u32 = count(0, 0, 5).in_group("commands"),
        /// min-replicas-to-write.
        min_replicas: u32 = count(0, 0, 5).in_group("commands"),
        /// min-replicas-max-lag.
        max_lag: Nanos = duration(10 * SECOND, 0, 3600 * SECOND).in_group("commands"),
        /// Keys have hash tags.
        tags: bool = switch(false).in_group("commands"),
        /// Slots that redis-cli moves at once.
        slots_at_once: u32 = count(1, 1, 16_384).in_group("commands"),
        /// appendonly, and appendfsync.
        appendonly: Append = Append::OPTION.in_group("machine"),
        service: Nanos = SERVICE_TIME.in_group("machine"),
        sync: Distribution = SYNC_TIME.in_group("machine"),
        broken: PlantedBug = PlantedBug::OPTION.in_group("broken"),
    }
}

choices! {
    /// The append-only file (AOF) and its sync policy.
    pub(crate) enum Append {
        /// No AOF.
        No = "no",
        /// Synced every second.
        EverySecond = "everysec",
        /// Synced before each reply.
        Always = "always",
    }
}

choices! {
    pub(crate) enum PlantedBug {
        Nothing = "none",
        /// A master that is importing a slot serves its keys without ASKING.
        NoAsking = "no_asking",
    }
}

impl Config {
    /// The good replicas that a master needs to accept writes. Either setting turns the check off with 0.
    pub(super) fn required_replicas(&self) -> u32 {
        if self.max_lag == 0 { 0 } else { self.min_replicas }
    }

    /// The number of masters in a new cluster of this size.
    pub(super) fn masters(&self, servers: u32) -> u32 {
        (servers / (self.replicas + 1)).max(3).min(servers)
    }

    /// The fewest replicas that any master has in a new cluster of this size.
    fn fewest_replicas(&self, servers: u32) -> u32 {
        servers / self.masters(servers) - 1
    }
}

/// `redis-cli --cluster create` refuses to create fewer than three masters.
pub(super) fn caps(setup: &Setup) -> Vec<Cap> {
    let max = Config::of(&setup.settings).fewest_replicas(setup.nodes);
    vec![Cap { param: "replicas", max, warning: "redis-warning-replicas" }]
}

/// Warns if WAIT or `min-replicas-to-write` asks for more replicas than some master has.
pub(super) fn warnings(setup: &Setup) -> Vec<Text> {
    let config = Config::of(&setup.settings);
    let fewest_replicas = config.fewest_replicas(setup.nodes);
    let needs =
        [(config.wait, "redis-warning-wait"), (config.required_replicas(), "redis-warning-min-replicas")];
    needs.into_iter().filter(|(count, _)| *count > fewest_replicas).map(|(_, id)| Text::new(id)).collect()
}

/// Withdraws the promise of liveness if some master starts with too few replicas to accept writes.
pub(super) fn size_limits(settings: &Settings, nodes: u32, promises: &mut [Promise]) {
    let config = Config::of(settings);
    if config.required_replicas() > config.fewest_replicas(nodes)
        && let Some(promise) = promises.iter_mut().find(|promise| promise.aspect == Aspect::Liveness)
    {
        promise.promised = false;
        promise.sentence = "live-too-few-replicas";
    }
}

/// The conditions for a slot migration without faults.
const QUIET_MOVE: &[Condition] = &[Condition::NoCrashInMove, Condition::NoMessageLost, Condition::NoPauses];

/// Redis Cluster promises no more than its documentation: no strong consistency, and acknowledged writes may be lost.
pub(super) fn promises(settings: &Settings) -> Vec<Promise> {
    let liveness_conditions: &[Condition] = match Config::of(settings).required_replicas() {
        0 => &[Condition::OwnerReachable],
        _ => &[Condition::OwnerReachable, Condition::EnoughReplicas],
    };
    vec![
        Promise::not_promised("linearizable", Aspect::Consistency),
        Promise::new("one_owner", Aspect::Consistency, QUIET_MOVE),
        Promise::new("one_place", Aspect::Consistency, QUIET_MOVE),
        Promise::not_promised("durable", Aspect::Durability),
        Promise::new("live", Aspect::Liveness, liveness_conditions),
    ]
}
