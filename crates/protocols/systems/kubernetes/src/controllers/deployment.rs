//! The Deployment controller, which keeps one ReplicaSet per template and shifts replicas to the newest.
//!
//! As in `pkg/controller/deployment/rolling.go`, each round scales the new ReplicaSet up if it can, and otherwise
//! scales the old ones down. [`crate::rules`] has the arithmetic. As in `sync.go`, a change of the replicas comes first,
//! and is divided among the ReplicaSets that have any.

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::message::Write;
use crate::objects::{DeploymentSize, ReplicaSet, Workload};
use crate::rules::{SetSize, proportional_sizes};

impl ControllerManager {
    pub(super) fn sync_deployment(&mut self, deployment: &Workload, ctx: &mut Context<'_>) {
        let (key, now) = (deployment.meta.key, ctx.elapsed());
        let cache = &self.client.cache;
        let mut old_sets = cache.replica_sets_of(key);
        let position = old_sets.iter().position(|set| set.template == deployment.template);
        let new_set = position.map(|position| old_sets.remove(position));
        let size_of = |set: &ReplicaSet| {
            let available = cache.pods_of(set.meta.key).filter(|pod| self.is_available(pod, now)).count();
            SetSize { replicas: set.replicas, available: set.replicas.min(available as u32) }
        };
        let old: Vec<SetSize> = old_sets.iter().map(|set| size_of(set)).collect();
        let new = new_set.as_deref().map_or(SetSize { replicas: 0, available: 0 }, size_of);
        let old_total: u32 = old.iter().map(|size| size.replicas).sum();

        let is_saturated = new.available == deployment.replicas
            && new_set.as_ref().is_some_and(|set| set.sized_for.replicas == deployment.replicas);
        if deployment.bounds().is_some() && !is_saturated && self.follow_replicas(deployment, ctx) {
            return;
        }

        let (mut new_target, old_targets) = match deployment.bounds() {
            Some(bounds) => (bounds.new_set_size(old_total, new.replicas), bounds.old_set_sizes(&old, new)),
            None => {
                // `Recreate` waits until even the terminating pods are gone.
                let has_old_pods = old_total > 0
                    || self.client.cache.pods_of(key).any(|pod| pod.template != deployment.template);
                (if has_old_pods { new.replicas } else { deployment.replicas }, vec![0; old.len()])
            }
        };
        if let Some(bounds) = deployment.bounds()
            && old_targets.iter().sum::<u32>() == old_total
        {
            // Scaling down during a stalled rollout leaves a surplus of unavailable new pods.
            new_target = new_target.min(bounds.max_pods().saturating_sub(old_total).max(new.available));
        }

        match new_set {
            None => {
                let set = ReplicaSet::new(deployment, old_sets.len() as u32 + 1, new_target);
                ctx.notable(|| {
                    set.meta
                        .text("kubernetes-creates-replica-set")
                        .with("owner", &*deployment.meta.name)
                        .with("image", set.template.images().as_str())
                });
                self.client.write(Task::Sync(key), Write::Create(set.into()), ctx);
            }
            Some(set) if new_target != set.replicas => {
                self.scale_replica_set(deployment, &set, new_target, ctx)
            }
            Some(_) => {
                for (set, target) in
                    old_sets.iter().zip(old_targets).filter(|(set, target)| set.replicas != *target)
                {
                    self.scale_replica_set(deployment, set, target, ctx);
                }
            }
        }
    }

    /// Scales the ReplicaSets if the Deployment's replicas have changed, and returns whether they have.
    fn follow_replicas(&mut self, deployment: &Workload, ctx: &mut Context<'_>) -> bool {
        let size = DeploymentSize::of(deployment);
        let mut sets = self.client.cache.replica_sets_of(deployment.meta.key);
        sets.retain(|set| set.replicas > 0);
        if sets.iter().all(|set| set.sized_for.replicas == size.replicas) {
            return false;
        }
        let targets = if sets.len() == 1 || size.replicas == 0 {
            vec![size.replicas; sets.len()]
        } else {
            let sizes: Vec<_> = sets.iter().map(|set| (set.replicas, set.sized_for.max_pods)).collect();
            proportional_sizes(&sizes, size.max_pods)
        };
        for (set, target) in sets.iter().zip(targets) {
            if (set.replicas, set.sized_for) != (target, size) {
                self.scale_replica_set(deployment, set, target, ctx);
            }
        }
        true
    }

    fn scale_replica_set(
        &mut self,
        deployment: &Workload,
        set: &ReplicaSet,
        replicas: u32,
        ctx: &mut Context<'_>,
    ) {
        if replicas != set.replicas {
            ctx.note(|| {
                let text =
                    set.meta.text("kubernetes-scales-replica-set").with("owner", &*deployment.meta.name);
                text.with("from", set.replicas).with("to", replicas)
            });
        }
        let mut scaled = ReplicaSet { replicas, sized_for: DeploymentSize::of(deployment), ..set.clone() };
        scaled.meta.generation += 1;
        self.update(Task::Sync(set.workload), scaled, ctx);
    }
}
