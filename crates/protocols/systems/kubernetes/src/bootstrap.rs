//! The state in which a run begins: every workload has been deployed, and its pods are ready if they can be.

use std::sync::Arc;

use netsplit_parts::record::{ServerCount, Setup};
use netsplit_sim::NodeId;
use netsplit_sim::core::NodeMeta;
use netsplit_sim::declare::Settings;
use netsplit_sim::small::Map;

use crate::command::initial_objects;
use crate::controllers::{budget_status, endpoints_of};
use crate::etcd::{Contents, Store};
use crate::objects::{
    Budget, Key, Kind, Meta, Node, Object, Objects, Phase, Pod, PodStatus, ReplicaSet, ReplicaSetStatus,
    Rollout, Service, Workload, WorkloadStatus,
};
use crate::params::{Config, InitialKind, ProbeTarget};
use crate::placement::Allocation;
use crate::spec::{
    self, Amount, BudgetLimit, Container, ContainerRole, ImageBehavior, PlacementKind, PodTemplate, Policy,
    Probe, Selector, StatefulUpdate, Strategy,
};

/// The name of the workload and the Service that the parameters describe.
const NAME: &str = "web";
const STARTUP_FAILURE_THRESHOLD: u32 = 30;

pub(crate) fn template(config: &Config) -> PodTemplate {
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
    let image = format!("{NAME}:v1");
    let container = Container {
        name: NAME.to_owned(),
        image: image.clone(),
        cpu_request: Some(config.cpu_request),
        role: ContainerRole::Application,
    };
    PodTemplate {
        containers: vec![container],
        cpu_request: config.cpu_request,
        startup_probe: config
            .startup_probe
            .then_some(Probe { failure_threshold: STARTUP_FAILURE_THRESHOLD, ..probe }),
        liveness_probe: probe_of(config.liveness_probe),
        readiness_probe: probe_of(config.readiness_probe),
        pre_stop: config.pre_stop,
        grace_period: config.termination_grace_period,
        toleration: Some(config.toleration),
        ..PodTemplate::new(spec::app_label(NAME), &image)
    }
}

fn manifests(config: &Config) -> Vec<spec::Object> {
    let policy = match config.kind {
        InitialKind::Deployment => Policy::Deployment {
            strategy: Strategy::RollingUpdate {
                max_surge: Amount::Percent(config.max_surge),
                max_unavailable: Amount::Percent(config.max_unavailable),
            },
            min_ready: 0,
            progress_deadline: config.progress_deadline,
        },
        InitialKind::StatefulSet => {
            Policy::StatefulSet { is_parallel: false, update: StatefulUpdate::Partition(0), min_ready: 0 }
        }
    };
    let workload = spec::Workload {
        replicas: Some(config.replicas),
        policy,
        ..spec::Workload::deployment(NAME, template(config))
    };
    let service =
        spec::Service { name: NAME.to_owned(), selector: spec::app_label(NAME), ..spec::Service::default() };
    let mut manifests = vec![workload.into(), spec::Object::Service(service)];
    if config.min_available > 0 {
        let limit = BudgetLimit::MinAvailable(Amount::Pods(config.min_available));
        manifests.push(spec::Object::DisruptionBudget(spec::DisruptionBudget {
            name: NAME.to_owned(),
            namespace: String::new(),
            labels: spec::app_label(NAME),
            limit,
            selector: Selector::default(),
            always_evicts_unhealthy: false,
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

fn node(id: NodeId, name: &str, zone: u16, config: &Config) -> Node {
    Node {
        meta: Meta::with_key(Key::of_node(Kind::Node, id), name),
        id,
        zone,
        cpu: config.node_cpu,
        memory: config.node_memory,
        is_ready: true,
        is_cordoned: false,
        is_tainted: false,
        is_out_of_service: false,
    }
}

/// Returns the objects of the manifests in order, after the autoscalers have enforced their limits.
fn initial_specs(manifests: &[spec::Object]) -> Vec<Object> {
    let (mut objects, mut order) = (Objects::default(), Map::new());
    for (index, manifest) in (0_u64..).zip(manifests) {
        let object = objects.merged(manifest);
        order.get_or_insert_with(object.meta().key, || index);
        objects.apply(&object.into());
    }
    for (_, autoscaler) in objects.autoscalers.clone() {
        // A workload without replicas has its autoscaler switched off.
        if let Some(workload) = objects.target_of(&autoscaler).filter(|workload| workload.replicas > 0) {
            let replicas =
                workload.replicas.min(autoscaler.spec.max_replicas).max(autoscaler.spec.min_replicas);
            objects.apply(&Object::from(Workload { replicas, ..Workload::clone(workload) }).into());
        }
    }
    let mut all = objects.all();
    netsplit_sim::small::sort_by_key(&mut all, |object| order.get(&object.meta().key).copied().unwrap_or(0));
    all
}

/// Returns a workload's ReplicaSet, if it is a Deployment, and its desired pods.
fn initial_pods(workload: &Workload) -> (Option<ReplicaSet>, Vec<Pod>) {
    let set = (!workload.is_stateful()).then(|| ReplicaSet::new(workload, 1, workload.replicas));
    let pod = |index| match &set {
        Some(set) => Pod::of_replica_set(set, index + 1),
        None => Pod::of_stateful_set(workload, index, &workload.latest_revision()),
    };
    let pods = (0..workload.replicas).map(pod).collect();
    (set, pods)
}

/// The cluster size that the pods of a manifest need. Returned by [`capacity`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Capacity {
    /// A number of workers on which all pods fit, apart from the `oversized` ones. It is `None` if even the largest
    /// cluster is too small.
    pub workers: Option<u32>,
    /// The workloads whose pods request more than a whole worker has.
    pub oversized: Vec<String>,
}

/// Computes how many worker nodes with these settings the pods of the manifests need.
///
/// If the pods fit on `initial_workers` nodes, that is the result. Otherwise the cluster grows in steps of
/// 25% until they fit, and then by one more step to leave room for rollouts. It never grows beyond the
/// maximum cluster size.
pub fn capacity(manifests: &[spec::Object], settings: &Settings, initial_workers: u32) -> Capacity {
    let config = Config::of(settings);
    let (mut pods, mut oversized) = (Vec::new(), Vec::new());
    for object in initial_specs(manifests) {
        let Object::Workload(workload) = object else { continue };
        if workload.template.cpu_request <= config.node_cpu
            && workload.template.memory_request <= config.node_memory
        {
            pods.extend(initial_pods(&workload).1.into_iter().map(Arc::new));
        } else if workload.replicas > 0 {
            oversized.push(workload.meta.name.to_string());
        }
    }
    // A pod with an affinity rule may be waiting for another pod. More workers would not help it, so it
    // counts as fitting.
    let has_affinity =
        |pod: &Pod| pod.template.placement.iter().any(|rule| rule.kind == PlacementKind::Affinity);
    let all_pods_fit = |size: &u32| {
        let (mut objects, mut allocation) = (Objects::default(), Allocation::default());
        for id in (0..*size).map(NodeId) {
            objects.apply(&Object::from(node(id, "", 0, &config)).into());
        }
        pods.iter().all(|pod| {
            allocation.choose(pod, &objects).map(|node| allocation.add(pod, node)).is_ok()
                || has_affinity(pod)
        })
    };
    let ServerCount { max: max_workers, .. } = crate::KUBERNETES.nodes;
    let next_size = |size: u32| (size + size.div_ceil(4)).min(max_workers);
    let mut sizes =
        std::iter::successors(Some(initial_workers), |size| (*size < max_workers).then(|| next_size(*size)));
    let workers =
        sizes.find(all_pods_fit).map(|size| if size == initial_workers { size } else { next_size(size) });
    Capacity { workers, oversized }
}

#[derive(Default)]
pub(crate) struct Bootstrap {
    pub objects: Objects,
    pub store: Store,
    pub contents: Contents,
}

impl Bootstrap {
    pub(crate) fn run(setup: &Setup, config: &Config, workers: &[NodeMeta]) -> Self {
        let mut cluster = Self::default();
        for (id, worker) in (0..).map(NodeId).zip(workers) {
            cluster.put(node(id, &worker.name, worker.zone, &Config::of(setup.settings_of(&worker.name))));
        }
        let manifests = initial_objects(&setup.settings).unwrap_or_else(|| manifests(config));
        let mut allocation = Allocation::default();
        for object in initial_specs(&manifests) {
            match object {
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

    /// Stores a workload with its pods and, for a Deployment, its ReplicaSet. Schedules the pods that fit.
    fn deploy(&mut self, workload: Workload, allocation: &mut Allocation) {
        let (set, desired_pods) = initial_pods(&workload);
        let is_ordered = matches!(workload.policy, Policy::StatefulSet { is_parallel: false, .. });
        let defects = [ImageBehavior::Crashes, ImageBehavior::Missing];
        let can_become_ready = defects.iter().all(|defect| workload.template.image_that(*defect).is_none())
            && workload.template.undefined_probe_port.is_none();
        let (mut created_pods, mut ready_pods) = (0, 0);
        for mut pod in desired_pods {
            // An ordered StatefulSet creates a pod only when all earlier ones are ready.
            if is_ordered && ready_pods < created_pods {
                break;
            }
            pod.node = allocation.choose(&pod, &self.objects).ok();
            if let Some(node) = pod.node {
                allocation.add(&Arc::new(pod.clone()), node);
                if can_become_ready {
                    pod.status = PodStatus { phase: Phase::Running, is_ready: true, restarts: 0 };
                    ready_pods += 1;
                }
            }
            created_pods += 1;
            self.put(pod);
        }
        if let Some(set) = set {
            self.put(ReplicaSet {
                status: ReplicaSetStatus {
                    pods: created_pods,
                    ready: ready_pods,
                    last_pod_number: created_pods,
                },
                ..set
            });
        }
        let is_settled = ready_pods == workload.replicas;
        let status = WorkloadStatus {
            observed_generation: workload.meta.generation,
            observed_revision: workload.revision,
            pods: created_pods,
            updated: created_pods,
            ready: ready_pods,
            available: ready_pods,
            is_settled,
            rollout: if is_settled { Rollout::Complete } else { Rollout::Progressing },
        };
        self.put(Workload { status, ..workload });
    }
}
