//! The state in which a run begins: every workload has been deployed, and its pods are ready if they can be.

use netsplit_parts::record::Setup;
use netsplit_sim::NodeId;
use netsplit_sim::core::NodeMeta;

use crate::command::initial_objects;
use crate::controllers::{budget_status, endpoints_of};
use crate::etcd::{Contents, Store};
use crate::objects::{
    Budget, Key, Kind, Meta, Node, Object, Objects, Phase, Pod, PodStatus, Policy, ReplicaSet,
    ReplicaSetStatus, Rollout, Service, Workload, WorkloadStatus,
};
use crate::params::{Config, InitialKind, ProbeTarget};
use crate::scheduler::Allocation;
use crate::spec::{self, Amount, BudgetLimit, ImageBehavior, PodTemplate, Probe, Strategy};

/// The name of the workload and the Service that the parameters describe.
const NAME: &str = "web";
const STARTUP_FAILURE_THRESHOLD: u32 = 30;

fn template(config: &Config) -> PodTemplate {
    let probe = Probe {
        period: config.probe_period,
        timeout: config.probe_timeout,
        failure_threshold: config.failure_threshold,
        ..Probe::default()
    };
    let probe_of = |target| {
        (target != ProbeTarget::None)
            .then_some(Probe { checks_database: target == ProbeTarget::Database, ..probe })
    };
    PodTemplate {
        cpu_request: config.cpu_request,
        startup_probe: config
            .startup_probe
            .then_some(Probe { failure_threshold: STARTUP_FAILURE_THRESHOLD, ..probe }),
        liveness_probe: probe_of(config.liveness_probe),
        readiness_probe: probe_of(config.readiness_probe),
        pre_stop: config.pre_stop,
        grace_period: config.termination_grace_period,
        toleration: Some(config.toleration),
        ..PodTemplate::new(spec::app_label(NAME), &format!("{NAME}:v1"))
    }
}

fn manifests(config: &Config) -> Vec<spec::Object> {
    let (name, selector) = (|| NAME.to_owned(), || spec::app_label(NAME));
    let (replicas, template) = (Some(config.replicas), template(config));
    let workload = match config.kind {
        InitialKind::Deployment => spec::Object::Deployment(spec::Deployment {
            replicas,
            strategy: Strategy::RollingUpdate {
                max_surge: Amount::Percent(config.max_surge),
                max_unavailable: Amount::Percent(config.max_unavailable),
            },
            progress_deadline: config.progress_deadline,
            ..spec::Deployment::new(NAME, template)
        }),
        InitialKind::StatefulSet => spec::Object::StatefulSet(spec::StatefulSet {
            name: name(),
            replicas,
            template,
            is_parallel: false,
        }),
    };
    let mut manifests =
        vec![workload, spec::Object::Service(spec::Service { name: name(), selector: selector() })];
    if config.min_available > 0 {
        let limit = BudgetLimit::MinAvailable(Amount::Pods(config.min_available));
        manifests.push(spec::Object::DisruptionBudget(spec::DisruptionBudget {
            name: name(),
            selector: selector(),
            limit,
        }));
    }
    if config.autoscaler {
        manifests.push(spec::Object::Autoscaler(spec::Autoscaler {
            min_replicas: config.min_replicas.min(config.max_replicas),
            target_utilization: config.target_utilization,
            ..spec::Autoscaler::new(NAME, config.max_replicas)
        }));
    }
    manifests
}

#[derive(Default)]
pub(crate) struct Bootstrap {
    pub objects: Objects,
    pub store: Store,
    pub contents: Contents,
}

impl Bootstrap {
    pub fn run(setup: &Setup, config: &Config, workers: &[NodeMeta]) -> Self {
        let mut cluster = Self::default();
        for (id, worker) in (0..).map(NodeId).zip(workers) {
            let config = Config::of(setup.settings_of(&worker.name));
            cluster.put(Node {
                meta: Meta::with_key(Key::of_node(Kind::Node, id), &worker.name),
                id,
                zone: worker.zone,
                cpu: config.node_cpu,
                memory: config.node_memory,
                is_ready: true,
                is_cordoned: false,
                is_tainted: false,
                is_out_of_service: false,
            });
        }
        let mut allocation = Allocation::default();
        for manifest in initial_objects(&setup.settings).unwrap_or_else(|| manifests(config)) {
            match cluster.objects.merged(&manifest) {
                Object::Workload(workload) => cluster.deploy(Workload::clone(&workload), &mut allocation),
                object => cluster.put(object),
            }
        }
        for (_, service) in cluster.objects.services.clone() {
            cluster.put(Service {
                endpoints: endpoints_of(&service, &cluster.objects),
                ..Service::clone(&service)
            });
        }
        for (_, budget) in cluster.objects.budgets.clone() {
            cluster
                .put(Budget { status: budget_status(&budget, &cluster.objects), ..Budget::clone(&budget) });
        }
        cluster
    }

    fn put(&mut self, object: impl Into<Object>) {
        self.objects.apply(&self.contents.seed(&mut self.store, &object.into()));
        self.objects.revision = self.store.revision;
    }

    fn deploy(&mut self, workload: Workload, allocation: &mut Allocation) {
        let set = (!workload.is_stateful()).then(|| ReplicaSet::new(&workload, 1, workload.replicas));
        let is_ordered = workload.policy == Policy::StatefulSet { is_parallel: false };
        let (mut pods, mut ready) = (0, 0);
        while pods < workload.replicas && (!is_ordered || ready == pods) {
            let mut pod = match &set {
                Some(set) => Pod::of_replica_set(set, pods + 1),
                None => Pod::of_stateful_set(&workload, pods),
            };
            pod.node = allocation.choose(&pod, &self.objects);
            if let Some(node) = pod.node {
                allocation.add(&pod, node);
                if ImageBehavior::of(&pod.template.image) == ImageBehavior::Works {
                    pod.status = PodStatus { phase: Phase::Running, is_ready: true, restarts: 0 };
                    ready += 1;
                }
            }
            pods += 1;
            self.put(pod);
        }
        if let Some(set) = set {
            self.put(ReplicaSet { status: ReplicaSetStatus { pods, ready, last_pod_number: pods }, ..set });
        }
        let is_settled = ready == workload.replicas;
        let status = WorkloadStatus {
            observed_generation: workload.meta.generation,
            observed_revision: workload.revision,
            pods,
            updated: pods,
            ready,
            available: ready,
            is_settled,
            rollout: if is_settled { Rollout::Complete } else { Rollout::Progressing },
        };
        self.put(Workload { status, ..workload });
    }
}
