//! Builds the [`Setup`] from which a system creates its cluster.

use netsplit_parts::record::{Algorithm, NodeZone, ServerCount, Setup};
use netsplit_parts::workload::Workload;
use netsplit_sim::declare::{Settings, Value};
use netsplit_sim::distribution::Distribution;
use netsplit_sim::network::{Network, Profile, Transport};
use netsplit_sim::time::{MILLISECOND, Nanos};

/// A builder for a [`Setup`]. A later call overrides an earlier one, so a test can adjust a shared baseline.
///
/// The methods that set parameters panic if the algorithm does not declare them.
#[derive(Clone, Debug)]
#[must_use]
pub struct SetupBuilder {
    setup: Setup,
}

impl SetupBuilder {
    /// Starts from the algorithm's default parameters and number of servers, with seed 1, no spare servers, the
    /// default workload, and a stream (TCP-like) network with a constant latency of 1 ms.
    pub fn new(algorithm: &Algorithm) -> Self {
        let ServerCount { min: _min_nodes, max: _max_nodes, default: default_nodes } = algorithm.nodes;
        let profile = Profile::new(Distribution::Constant(MILLISECOND), Transport::Stream);
        let setup = Setup {
            seed: 1,
            nodes: default_nodes,
            spares: 0,
            settings: Settings::defaults(algorithm.params),
            overrides: Vec::new(),
            network: Network::uniform(profile),
            zones: Vec::new(),
            workload: Workload::default(),
        };
        Self { setup }
    }

    /// Sets the seed of all random draws.
    pub fn seed(mut self, seed: u64) -> Self {
        self.setup.seed = seed;
        self
    }

    /// Sets the number of servers.
    pub fn nodes(mut self, nodes: u32) -> Self {
        self.setup.nodes = nodes;
        self
    }

    /// Sets the number of spare servers, which are absent until an action adds them.
    pub fn spares(mut self, spares: u32) -> Self {
        self.setup.spares = spares;
        self
    }

    /// Places nodes in zones, given as pairs of a node's name and a zone's index.
    pub fn zones(mut self, zones: impl IntoIterator<Item = NodeZone>) -> Self {
        self.setup.zones = zones.into_iter().collect();
        self
    }

    /// Sets one parameter.
    pub fn param(self, id: &str, value: Value) -> Self {
        Self { setup: with_param(self.setup, id, value) }
    }

    /// Sets several parameters, in order.
    pub fn params(self, params: &[(&str, Value)]) -> Self {
        params.iter().fold(self, |builder, (id, value)| builder.param(id, value.clone()))
    }

    /// Selects an option of a multiple-choice parameter.
    pub fn choice(self, id: &str, option: &'static str) -> Self {
        self.param(id, Value::Choice(option))
    }

    /// Selects options of several multiple-choice parameters, given as pairs of a parameter and an option.
    pub fn choices(self, choices: &[(&str, &'static str)]) -> Self {
        choices.iter().fold(self, |builder, (id, option)| builder.choice(id, option))
    }

    /// Sets a parameter that is a duration.
    pub fn duration(self, id: &str, duration: Nanos) -> Self {
        self.param(id, Value::Duration(duration))
    }

    /// Replaces all parameters.
    pub fn settings(mut self, settings: Settings) -> Self {
        self.setup.settings = settings;
        self
    }

    /// Turns on one of the algorithm's planted bugs, or none of them for `"none"`.
    pub fn planted_bug(self, bug: &'static str) -> Self {
        self.choice("broken", bug)
    }

    /// Makes servers handle messages in no time, so that a test can predict latencies exactly.
    pub fn no_service_time(self) -> Self {
        self.duration("service", 0)
    }

    /// Makes every disk sync take exactly `time`.
    pub fn sync_time(self, time: Nanos) -> Self {
        self.param("sync", Value::Distribution(Distribution::Constant(time)))
    }

    /// Replaces the network, including its latency and transport.
    pub fn network(mut self, network: Network) -> Self {
        self.setup.network = network;
        self
    }

    /// Sets the distribution of the one-way latency on links that have no profile of their own.
    pub fn latency(mut self, latency: Distribution) -> Self {
        self.setup.network.profiles[0].latency = latency;
        self
    }

    /// Makes every message take exactly `latency`.
    pub fn constant_latency(self, latency: Nanos) -> Self {
        self.latency(Distribution::Constant(latency))
    }

    /// Sends messages as datagrams (like UDP) instead of over streams.
    pub fn datagrams(mut self) -> Self {
        self.setup.network.profiles[0].transport = Transport::Datagram;
        self
    }

    /// Sets how long a stream may make no progress before both ends reset it.
    pub fn stream_timeout(mut self, timeout: Nanos) -> Self {
        self.setup.network.stall_timeout = timeout;
        self
    }

    /// Replaces the workload, including its rate.
    pub fn workload(mut self, workload: Workload) -> Self {
        self.setup.workload = workload;
        self
    }

    /// Sets the workload's rate, in operations per second.
    pub fn rate(mut self, rate: f64) -> Self {
        self.setup.workload.rate = rate;
        self
    }

    /// Returns the finished setup.
    pub fn build(self) -> Setup {
        self.setup
    }
}

/// Changes one parameter of a finished setup. Nodes that already have overrides keep their values.
pub fn with_param(mut setup: Setup, id: &str, value: Value) -> Setup {
    set(&mut setup.settings, id, value);
    setup
}

/// Overrides one parameter for the node with this name, and keeps its other overrides.
pub fn with_node_param(mut setup: Setup, node: &str, id: &str, value: Value) -> Setup {
    let mut settings = setup.settings_of(node).clone();
    set(&mut settings, id, value);
    setup.overrides.retain(|(name, _)| name != node);
    setup.overrides.push((node.to_owned(), settings));
    setup
}

fn set(settings: &mut Settings, id: &str, value: Value) {
    assert!(settings.set(id, value).is_ok(), "the algorithm declares no parameter `{id}`");
}
