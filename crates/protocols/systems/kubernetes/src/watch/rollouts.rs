//! Checks every revision in etcd for a broken rollout bound or a lost change to a spec.

use netsplit_sim::small::Map;
use netsplit_sim::view::Text;

use crate::api::ApiServer;
use crate::client::Transition;
use crate::objects::{DeletionCause, Key, Object, Pod, Workload};

/// A workload's pods, and the limits that its controllers must keep.
///
/// Controllers act on stale caches, so tighter limits take effect only once the workload has settled. A pod that
/// is lost for any other reason than a controller's decision lowers the minimum until then.
#[derive(Clone, Copy, Default)]
struct Tally {
    pods: u32,
    ready: u32,
    max_pods: u32,
    min_ready: u32,
}

impl Tally {
    fn update_limits(&mut self, workload: &Workload) {
        let (min, max) =
            workload.bounds().map_or((0, u32::MAX), |bounds| (bounds.min_available(), bounds.max_pods()));
        if workload.status.is_settled && workload.status.observed_generation == workload.meta.generation {
            (self.min_ready, self.max_pods) = (self.ready, self.pods);
        }
        self.min_ready = self.min_ready.min(min);
        self.max_pods = self.max_pods.max(max);
    }

    fn update_pod(&mut self, old: Option<&Pod>, new: Option<&Pod>) -> Option<Text> {
        let before = *self;
        let change = |count: u32, test: fn(&Pod) -> bool| {
            (count + u32::from(new.is_some_and(test))).saturating_sub(u32::from(old.is_some_and(test)))
        };
        self.pods = change(self.pods, Pod::is_active);
        self.ready = change(self.ready, Pod::is_healthy);
        if self.ready < before.ready {
            if new.is_none_or(|pod| pod.deletion != Some(DeletionCause::Controller)) {
                self.min_ready = self.min_ready.saturating_sub(1);
            } else if self.ready < self.min_ready {
                return Some(
                    Text::new("kubernetes-violation-unavailable")
                        .with("count", self.ready)
                        .with("limit", self.min_ready),
                );
            }
        }
        (self.pods > before.pods.max(self.max_pods)).then(|| {
            Text::new("kubernetes-violation-surge").with("count", self.pods).with("limit", self.max_pods)
        })
    }
}

#[derive(Clone, Default)]
pub(super) struct Rollouts {
    revision: u64,
    tallies: Map<Key, Tally>,
}

fn as_pod(object: Option<&Object>) -> Option<&Pod> {
    if let Object::Pod(pod) = object? { Some(pod) } else { None }
}

impl Rollouts {
    /// Checks the revisions that are new, and returns each violated invariant with its explanation.
    pub(crate) fn follow(&mut self, api: &ApiServer) -> Vec<(&'static str, Text)> {
        if self.revision == 0 {
            self.revision = api.topology.initial.revision;
            for (key, workload) in api.topology.initial.workloads.iter() {
                let mut tally =
                    Tally { pods: workload.status.pods, ready: workload.status.ready, ..Tally::default() };
                tally.update_limits(workload);
                self.tallies.insert(*key, tally);
            }
        }
        // Each revision has one change. A restarted API server replays those that have been checked.
        let new = api.cache.revision.saturating_sub(self.revision);
        self.revision += new;
        let checked = api.latest_changes.len().saturating_sub(new as usize);
        api.latest_changes[checked..].iter().filter_map(|transition| self.check(transition)).collect()
    }

    fn check(&mut self, transition: &Transition) -> Option<(&'static str, Text)> {
        let (old, new) = (transition.old.as_ref(), transition.new.as_ref());
        match transition.object()? {
            Object::Pod(pod) => {
                let text = self.tallies.get_mut(&pod.workload)?.update_pod(as_pod(old), as_pod(new))?;
                return Some(("rollout_bounds", text.with("name", pod.workload_name())));
            }
            Object::Workload(workload) => {
                self.tallies.get_or_insert_with(workload.meta.key, Tally::default).update_limits(workload);
            }
            Object::ReplicaSet(set) => {
                // Scaling a Deployment shrinks its ReplicaSets in proportion, whichever of them has the ready pods.
                if let (Some(Object::ReplicaSet(old)), Some(tally)) =
                    (old, self.tallies.get_mut(&set.workload))
                    && old.sized_for.replicas != set.sized_for.replicas
                {
                    tally.min_ready =
                        tally.min_ready.saturating_sub(old.replicas.saturating_sub(set.replicas));
                }
            }
            _ => {}
        }
        let (old, new) = (old?.meta(), new?.meta());
        (new.generation < old.generation)
            .then(|| ("spec_preserved", new.text("kubernetes-violation-overwritten")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::objects::{Objects, ReplicaSet};
    use crate::spec::{self, PodTemplate};

    #[test]
    fn only_a_controller_can_break_the_minimum() {
        let manifest = spec::Workload::deployment("web", PodTemplate::new(Vec::new(), "web")).into();
        let Object::Workload(deployment) = Objects::default().merged(&manifest) else { unreachable!() };
        let mut pod = Pod::of_replica_set(&ReplicaSet::new(&deployment, 1, 10), 1);
        pod.status.is_ready = true;
        let mut tally = Tally { pods: 10, ready: 9, max_pods: 13, min_ready: 8 };
        let mut violates = |cause| {
            tally.update_pod(Some(&pod), Some(&Pod { deletion: Some(cause), ..pod.clone() })).is_some()
        };
        assert!(!violates(DeletionCause::Controller));
        assert!(!violates(DeletionCause::Operator));
        assert!(violates(DeletionCause::Controller));
    }
}
