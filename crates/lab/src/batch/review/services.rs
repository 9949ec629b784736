//! Reads and changes the size of a service, whether or not it runs on a cluster or autoscales.

use netsplit_scenario::design::{Design, Part};
use netsplit_scenario::{Params, Scenario};

use super::subject::{design_catalog, number_setting, setting};
use crate::run::validation::validate;

pub(super) struct Service {
    pub name: String,
    /// The cluster that runs its pods.
    pub cluster: Option<String>,
    pub instances: u32,
    /// The fewest instances that keep the document valid. Its zones and faults can name instances.
    pub fewest: u32,
    pub autoscales_to: Option<u32>,
}

impl Service {
    pub(crate) fn new(document: &Scenario, design: &Design, part: &Part) -> Self {
        let catalog = design_catalog();
        let cluster = design.cluster_of(catalog, &part.name);
        let (instances, autoscales_to) = match cluster {
            Some(cluster) => {
                let count = |id| number_setting(cluster, id) as u32;
                (count("replicas"), (setting(cluster, "autoscaler") == true).then(|| count("max_replicas")))
            }
            None => {
                let default = catalog.find(&part.system).map_or(1, |decl| decl.algorithm.nodes.default);
                (part.nodes.unwrap_or(default), design.max_instances(catalog, part))
            }
        };
        let cluster = cluster.map(|cluster| cluster.name.clone());
        let mut service = Self { name: part.name.clone(), cluster, instances, fewest: 1, autoscales_to };
        let is_valid = |count: &u32| {
            let mut resized = document.clone();
            resized.system.params.extend(service.pinned(*count));
            validate(&resized).is_ok()
        };
        if !is_valid(&1) {
            service.fewest = (2..instances).rev().take_while(is_valid).last().unwrap_or(instances);
        }
        service
    }

    fn key(&self, setting: &str) -> String {
        format!("{}.{setting}", self.cluster.as_ref().unwrap_or(&self.name))
    }

    fn size_key(&self) -> String {
        self.key(if self.cluster.is_some() { "replicas" } else { "nodes" })
    }

    /// Returns the overrides for exactly `count` instances.
    pub(crate) fn pinned(&self, count: u32) -> Params {
        let mut overrides = Params::new();
        overrides.insert(self.size_key(), count.into());
        match self.autoscales_to {
            Some(_) if self.cluster.is_some() => overrides.insert(self.key("autoscaler"), false.into()),
            Some(_) => overrides.insert(self.key("max_instances"), 0.into()),
            None => None,
        };
        overrides
    }

    /// Returns the overrides for at least `count` instances. An autoscaler stays if it has room above that.
    pub(crate) fn resized(&self, count: u32) -> Params {
        let mut overrides = Params::new();
        match self.autoscales_to {
            Some(max) if max <= count => return self.pinned(count),
            Some(_) if self.cluster.is_some() => overrides.insert(self.key("min_replicas"), count.into()),
            _ => None,
        };
        if count != self.instances {
            overrides.insert(self.size_key(), count.into());
        }
        overrides
    }
}
