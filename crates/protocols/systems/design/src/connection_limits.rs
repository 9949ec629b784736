//! How many connections a database grants to services, and whether their pools fit.
//!
//! A pool opens a connection only when it needs one, as in node-postgres. HikariCP fills its pool even when it is idle,
//! because `minimumIdle` defaults to `maximumPoolSize`. So pools that add up to more than the server grants get a
//! warning at any load.

use netsplit_sim::view::Text;

use crate::params::PrimaryConfig;
use crate::spec::{Design, Part};

impl Part {
    /// Returns the connections that one of a database's servers grants to services, or 0 for no limit.
    pub(crate) fn usable_connections(&self) -> u32 {
        match PrimaryConfig::of(&self.settings) {
            PrimaryConfig { max_connections: 0, .. } => 0,
            config => config.max_connections.saturating_sub(config.superuser_reserved_connections).max(1),
        }
    }

    /// Returns the rest of a database's `max_connections`.
    pub(crate) fn reserved_connections(&self) -> u32 {
        PrimaryConfig::of(&self.settings).max_connections - self.usable_connections()
    }
}

impl Design {
    /// Warns about each database that reserves all of its connections, or grants fewer than its callers' pools can hold.
    pub fn connection_warnings(&self) -> Vec<Text> {
        let mut warnings = Vec::new();
        for (index, store) in self.parts.iter().enumerate().filter(|(_, it)| it.usable_connections() > 0) {
            let config = PrimaryConfig::of(&store.settings);
            let callers = (0..self.parts.len()).filter(|part| self.parts[*part].has_target(index));
            let pooled: u64 = callers.map(|service| self.pooled_connections(service)).sum();
            let warning = |id| {
                let text =
                    Text::new(id).with("part", store.title.clone()).with("value", config.max_connections);
                text.with("reserved", store.reserved_connections()).with("count", pooled)
            };
            if config.superuser_reserved_connections >= config.max_connections {
                warnings.push(warning("design-connections-all-reserved"));
            } else if pooled > u64::from(store.usable_connections()) {
                warnings.push(warning("design-pools-exceed-limit"));
            }
        }
        warnings
    }

    /// Returns the sum of a service's pool sizes for one database, with as many instances as it can have.
    fn pooled_connections(&self, service: usize) -> u64 {
        let part = &self.parts[service];
        let instances = match self.cluster_of(service).map(|cluster| &self.parts[cluster].settings) {
            Some(cluster) => {
                cluster.int(if cluster.bool("autoscaler") { "max_replicas" } else { "replicas" })
            }
            None => self.max_instances(service).unwrap_or(part.nodes).into(),
        };
        (instances * part.settings.int("pool_size")) as u64
    }
}
