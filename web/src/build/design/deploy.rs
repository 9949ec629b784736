//! Moves a service onto a Kubernetes cluster and off it again, keeping its callers connected.

use netsplit_lab::catalog::design::designs;
use netsplit_lab::i18n::text::problem_sentence;
use netsplit_lab::scenario::design::{Category, Design, Part};
use serde_json::Value;

use super::edit::SERVICE_CPU;
use super::kinds::category_of;

/// The cluster's parameter for the number of pods.
const REPLICAS: &str = "replicas";

pub(super) fn is_cluster(design: &Design, name: &str) -> bool {
    design.part(name).is_some_and(|part| category_of(part) == Category::Cluster)
}

/// Returns the part that accepts the calls for `name`: its cluster if it is deployed, and otherwise itself.
pub(super) fn entry_point(design: &Design, name: &str) -> String {
    design.cluster_of(designs(), name).map_or(name, |cluster| &cluster.name).to_owned()
}

/// Runs a service on a cluster, with one pod for each of its instances. The cluster replaces its load balancers.
pub(super) fn deploy(design: &mut Design, cluster: &str, service: &str) -> Result<(), String> {
    undeploy(design, cluster);
    if let Some(part) = design.part_mut(service).filter(|part| category_of(part) == Category::Service) {
        part.params.entry("cpu".to_owned()).or_insert(SERVICE_CPU.into());
        let instances =
            part.nodes.take().or_else(|| Some(designs().find(&part.system)?.node_count()?.default));
        if let Some(cluster) = design.part_mut(cluster) {
            cluster.params.entry(REPLICAS.to_owned()).or_insert(instances.into());
        }
        let balances =
            |part: &Part| category_of(part) == Category::Balancer && part.calls.as_deref() == Some(service);
        while let Some(index) = design.parts.iter().position(balances) {
            let balancer = design.parts.remove(index);
            redirect(design, &balancer.name, cluster);
        }
        redirect(design, service, cluster);
    }
    design.connect(designs(), cluster, service).map_err(|reason| problem_sentence(&reason))
}

/// Turns the pods of a cluster's service back into instances. Does nothing for any other part.
pub(super) fn undeploy(design: &mut Design, cluster: &str) -> Option<()> {
    let part = design.part_mut(cluster).filter(|part| category_of(part) == Category::Cluster)?;
    let name = part.calls.take()?;
    let default =
        designs().params(part).into_iter().find(|param| param.id == REPLICAS).map(|param| param.default);
    let replicas = part.params.get(REPLICAS).or(default.as_ref()).and_then(Value::as_u64);
    redirect(design, cluster, &name);
    let service = design.part_mut(&name)?;
    let range = designs().find(&service.system)?.node_count()?;
    service.nodes = replicas.map(|count| (count as u32).clamp(range.min, range.max));
    Some(())
}

/// Sends the calls for one part to another.
fn redirect(design: &mut Design, old: &str, new: &str) {
    let replace = |target: &mut String| {
        if target == old {
            new.clone_into(target);
        }
    };
    for part in design.parts.iter_mut().filter(|part| category_of(part) != Category::Cluster) {
        part.calls.iter_mut().for_each(replace);
        for mut region in std::mem::take(&mut part.regions) {
            replace(&mut region);
            if !part.regions.contains(&region) {
                part.regions.push(region);
            }
        }
        part.edit_step_lists(&mut |steps| {
            for step in steps {
                step.fallback.iter_mut().chain([&mut step.to]).for_each(replace);
            }
        });
    }
}
