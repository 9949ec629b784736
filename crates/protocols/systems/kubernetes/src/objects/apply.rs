//! The effect of `kubectl apply` on the stored objects.
//!
//! See "Declarative Management of Kubernetes Objects Using Configuration Files" in the Kubernetes documentation for
//! how a manifest is merged with the previous one.

use std::sync::Arc;

use super::{
    Autoscaler, Budget, BudgetStatus, Key, Kind, Meta, Object, Objects, Revision, Service, Workload,
    WorkloadStatus,
};
use crate::spec::{self, PodTemplate, Policy, Selector, shares_namespace};

impl Objects {
    /// Returns the metadata of the object that a manifest refers to, or fresh metadata if there is none.
    ///
    /// Names are unique here, even across namespaces and between the two kinds of workload. If an object's name is
    /// taken, its namespace or its kind is appended, as in `web.staging`. An empty `kind_name` matches any kind.
    fn identify(&self, kind: Kind, kind_name: &str, name: &str, namespace: &str) -> Meta {
        let mut name = name.to_owned();
        loop {
            let Some(existing) = self.get(Key::named(kind, &name)) else {
                return Meta { namespace: namespace.into(), ..Meta::new(kind, &name) };
            };
            if !shares_namespace(&existing.meta().namespace, namespace) {
                name = format!("{name}.{namespace}");
            } else if !kind_name.is_empty() && existing.kind_name() != kind_name {
                name = format!("{name}.{}", kind_name.to_ascii_lowercase());
            } else {
                return existing.meta().clone();
            }
        }
    }

    /// Returns the workload that an autoscaler scales.
    pub(crate) fn target_of(&self, autoscaler: &Autoscaler) -> Option<&Arc<Workload>> {
        let Autoscaler { meta, spec, .. } = autoscaler;
        self.workloads
            .get(&self.identify(Kind::Workload, &spec.target_kind, &spec.workload, &meta.namespace).key)
    }

    /// Returns the field that the API server would refuse to change if this manifest were applied.
    pub(crate) fn immutable_change(&self, manifest: &spec::Object) -> Option<&'static str> {
        let spec::Object::Workload(workload) = manifest else { return None };
        let key = self.identify(Kind::Workload, manifest.kind(), &workload.name, &workload.namespace).key;
        let existing = self.workloads.get(&key)?;
        let (old, new, unset) = (&*existing.selector, &workload.selector, &Selector::default());
        match (workload.policy, existing.policy) {
            _ if old != unset && new != unset && old != new => Some("spec.selector"),
            (Policy::StatefulSet { is_parallel: new, .. }, Policy::StatefulSet { is_parallel: old, .. }) => {
                (new != old).then_some("spec.podManagementPolicy")
            }
            _ => None,
        }
    }

    /// Returns the object that results from applying a manifest to these objects.
    pub(crate) fn merged(&self, manifest: &spec::Object) -> Object {
        let meta = |kind| self.identify(kind, manifest.kind(), manifest.name(), manifest.namespace());
        match manifest {
            spec::Object::Workload(workload) => self.merged_workload(meta(Kind::Workload), workload).into(),
            spec::Object::Service(service) => {
                let meta = meta(Kind::Service);
                let old = self.services.get(&meta.key);
                Service {
                    selector: service.selector.clone(),
                    target_port: service.target_port.clone(),
                    is_entry: old.map_or(service.is_entry, |old| old.is_entry),
                    endpoints: old.map(|old| Arc::clone(&old.endpoints)).unwrap_or_default(),
                    meta,
                }
                .into()
            }
            spec::Object::Autoscaler(spec) => {
                Autoscaler { meta: meta(Kind::Autoscaler), spec: spec.clone(), utilization: None }.into()
            }
            spec::Object::DisruptionBudget(spec) => {
                // Nothing can be evicted until the controller has seen the new limit.
                let meta = meta(Kind::Budget);
                let status = self.budgets.get(&meta.key).map(|old| old.status.clone()).unwrap_or_default();
                Budget { meta, spec: spec.clone(), status: BudgetStatus { disruptions_allowed: 0, ..status } }
                    .into()
            }
        }
    }

    fn merged_workload(&self, meta: Meta, manifest: &spec::Workload) -> Workload {
        let spec::Workload { replicas, history_limit, policy, .. } = *manifest;
        let (declares_replicas, change_cause) =
            (replicas.is_some(), Arc::from(manifest.change_cause.as_str()));
        let Some(existing) = self.workloads.get(&meta.key) else {
            let template = Arc::new(manifest.template.clone());
            return Workload {
                meta,
                replicas: replicas.unwrap_or(1),
                declares_replicas,
                selector: Arc::new(manifest.selector.clone()),
                settled: Revision {
                    number: 1,
                    template: Arc::clone(&template),
                    change_cause: Arc::default(),
                },
                template,
                revision: 1,
                change_cause,
                history: Vec::new(),
                history_limit,
                policy,
                status: WorkloadStatus::default(),
            };
        };
        // `kubectl apply` keeps the annotation that `rollout restart` added.
        let template =
            PodTemplate { restarted_at: existing.template.restarted_at, ..manifest.template.clone() };
        // It removes a field that the previous manifest had, which resets that field to its default.
        let replicas = replicas.unwrap_or(if existing.declares_replicas { 1 } else { existing.replicas });
        Workload {
            declares_replicas,
            change_cause,
            history_limit,
            ..existing.with_spec(replicas, &template, policy)
        }
    }
}
