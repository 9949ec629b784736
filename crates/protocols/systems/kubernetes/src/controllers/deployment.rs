//! The Deployment controller, which keeps one ReplicaSet per template and shifts replicas to the newest.
//!
//! As in `pkg/controller/deployment/rolling.go`, each round scales the new ReplicaSet up if it can, and otherwise
//! scales the old ones down. [`crate::rules`] has the arithmetic.

use super::{ControllerManager, Task};
use crate::member::Context;
use crate::message::Write;
use crate::objects::{ReplicaSet, Workload};
use crate::rules::SetSize;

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

        let (mut new_target, old_targets) = match deployment.bounds() {
            Some(bounds) => (bounds.new_set_size(old_total, new.replicas), bounds.old_set_sizes(&old, new)),
            None => {
                // `Recreate` waits until even the terminating pods are gone.
                let has_old_pods =
                    old_total > 0 || cache.pods_of(key).any(|pod| pod.template != deployment.template);
                (if has_old_pods { new.replicas } else { deployment.replicas }, vec![0; old.len()])
            }
        };
        if let Some(bounds) = deployment.bounds().filter(|_| old_targets.iter().sum::<u32>() == old_total) {
            // Scaling down during a stalled rollout leaves a surplus of unavailable new pods.
            new_target = new_target.min(bounds.max_pods().saturating_sub(old_total).max(new.available));
        }

        match new_set {
            None => {
                let set = ReplicaSet::new(deployment, old_sets.len() as u32 + 1, new_target);
                ctx.notable(|| {
                    set.meta.text("kubernetes-creates-replica-set").with("image", set.template.image.as_str())
                });
                self.client.write(Task::Sync(key), Write::Create(set.into()), ctx);
            }
            Some(set) if new_target != set.replicas => self.scale_replica_set(&set, new_target, ctx),
            Some(_) => {
                for (set, target) in
                    old_sets.iter().zip(old_targets).filter(|(set, target)| set.replicas != *target)
                {
                    self.scale_replica_set(set, target, ctx);
                }
            }
        }
    }

    fn scale_replica_set(&mut self, set: &ReplicaSet, replicas: u32, ctx: &mut Context<'_>) {
        ctx.note(|| {
            set.meta.text("kubernetes-scales-replica-set").with("from", set.replicas).with("to", replicas)
        });
        let mut scaled = ReplicaSet { replicas, ..set.clone() };
        scaled.meta.generation += 1;
        self.update(Task::Sync(set.workload), scaled, ctx);
    }
}
