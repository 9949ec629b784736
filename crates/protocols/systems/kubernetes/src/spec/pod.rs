//! A pod template, with its containers, probes and placement rules.

use std::hash::{Hash, Hasher};

use netsplit_sim::time::{Nanos, SECOND};

use super::{CpuBasis, ImageBehavior, Labels, Selector, next_image, split_image};

/// The description of a pod and of its application's container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodTemplate {
    /// The labels that Services and disruption budgets select by.
    pub labels: Labels,
    /// The application's image, such as `web:v1`. See [`ImageBehavior`].
    pub image: String,
    /// The requested CPU in millicores, or 0 if none is requested.
    pub cpu_request: u32,
    /// The requested memory in MiB, or 0 if none is requested.
    pub memory_request: u32,
    /// The probe that holds back the other two until it has passed.
    pub startup_probe: Option<Probe>,
    /// The probe whose failure restarts the container.
    pub liveness_probe: Option<Probe>,
    /// The probe whose failure removes the pod from its Services.
    pub readiness_probe: Option<Probe>,
    /// How long the `preStop` hook sleeps before SIGTERM.
    pub pre_stop: Nanos,
    /// The time from deletion to SIGKILL (`terminationGracePeriodSeconds`).
    pub grace_period: Nanos,
    /// How long the pod stays on an unreachable node (`tolerationSeconds`). `None` means forever.
    pub toleration: Option<Nanos>,
    /// The time of the last `kubectl rollout restart`, or 0.
    pub restarted_at: Nanos,
    /// A hash of the whole template apart from its images, so that any change to it starts a rollout.
    pub fingerprint: u64,
    /// All containers, including the application's.
    pub containers: Vec<Container>,
    /// The rules that a node must satisfy to get the pod.
    pub placement: Vec<PlacementRule>,
    /// The ports that the pod occupies on its node.
    pub host_ports: Vec<u32>,
    /// Whether the startup, liveness and readiness probes are answered without the application, as `tcpSocket` is.
    pub probes_skip_queue: [bool; 3],
    /// The ports that a Service can refer to by name.
    pub named_ports: Vec<NamedPort>,
    /// The port of a startup or readiness probe, if the probe's container has no port of that name. Such a pod never
    /// becomes ready.
    pub undefined_probe_port: Option<String>,
}

impl Hash for PodTemplate {
    /// The fingerprint already covers the names of ports.
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.labels, &self.image, self.cpu_request, self.memory_request).hash(state);
        (self.startup_probe, self.liveness_probe, self.readiness_probe).hash(state);
        (self.pre_stop, self.grace_period, self.toleration, self.restarted_at, self.fingerprint).hash(state);
        (&self.containers, &self.placement, &self.host_ports, self.probes_skip_queue).hash(state);
    }
}

impl PodTemplate {
    /// Creates a template with the API's defaults, and without `containers`.
    pub fn new(labels: Labels, image: &str) -> Self {
        Self {
            labels,
            image: image.to_owned(),
            cpu_request: 0,
            memory_request: 0,
            startup_probe: None,
            liveness_probe: None,
            readiness_probe: None,
            pre_stop: 0,
            grace_period: 30 * SECOND,
            toleration: Some(300 * SECOND),
            restarted_at: 0,
            fingerprint: 0,
            containers: Vec::new(),
            placement: Vec::new(),
            host_ports: Vec::new(),
            probes_skip_queue: [false; 3],
            named_ports: Vec::new(),
            undefined_probe_port: None,
        }
    }

    /// Returns the containers that keep running, which excludes init containers.
    pub(crate) fn running_containers(&self) -> impl Iterator<Item = &Container> {
        self.containers.iter().filter(|container| container.role != ContainerRole::Init)
    }

    /// Returns the images of the running containers, separated by commas.
    pub(crate) fn images(&self) -> String {
        self.running_containers().map(|container| container.image.as_str()).collect::<Vec<_>>().join(",")
    }

    /// Returns the containers whose image differs from that of the container with the same name in `other`.
    fn changed_containers<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a Container> {
        let is_kept = |new: &Container| {
            other.containers.iter().any(|old| old.name == new.name && old.image == new.image)
        };
        self.containers.iter().filter(move |container| !is_kept(container))
    }

    /// Names the images that a rollout from `previous` changes, or else all that keep running. Registries and digests
    /// are left out.
    pub(crate) fn image_label(&self, previous: Option<&Self>) -> String {
        let mut containers: Vec<&Container> =
            previous.into_iter().flat_map(|previous| self.changed_containers(previous)).collect();
        if containers.is_empty() {
            containers.extend(self.running_containers());
        }
        let names =
            containers.iter().filter_map(|container| container.image.split('@').next()?.rsplit('/').next());
        names.collect::<Vec<_>>().join(", ")
    }

    /// Returns the application's tag, followed by that of each other container whose image differs in one of `others`.
    pub(crate) fn tags<'a>(&'a self, others: &[&'a Self]) -> Vec<&'a str> {
        let varies = |container: &&Container| {
            let is_changed =
                |other: &&Self| self.changed_containers(other).any(|changed| changed == *container);
            container.role != ContainerRole::Application && others.iter().any(is_changed)
        };
        let images = self.containers.iter().filter(varies).map(|container| &container.image);
        [&self.image].into_iter().chain(images).map(|image| split_image(image).1).collect()
    }

    /// Returns the first image that has this behavior. One bad image keeps the whole pod from becoming ready.
    pub(crate) fn image_that(&self, behavior: ImageBehavior) -> Option<&str> {
        let mut images = self.containers.iter().map(|container| container.image.as_str());
        images.find(|image| ImageBehavior::of(image) == behavior)
    }

    /// Sets the image of the named container, of all for `*`, or of the application for an empty name. An empty
    /// image means the next version. Returns false if there is no such container.
    pub(crate) fn set_image(&mut self, name: &str, image: &str) -> bool {
        let mut is_found = false;
        for container in &mut self.containers {
            let is_application = container.role == ContainerRole::Application;
            if name == "*" || name == container.name || name.is_empty() && is_application {
                is_found = true;
                container.image =
                    if image.is_empty() { next_image(&container.image) } else { image.to_owned() };
                if is_application {
                    self.image.clone_from(&container.image);
                }
            }
        }
        is_found
    }

    /// Returns the millicores that an autoscaler counts as 100%, or 0 if a request that it needs is missing.
    pub(crate) fn cpu_basis(&self, basis: &CpuBasis) -> u32 {
        let mut containers = self.running_containers();
        let request = match basis {
            CpuBasis::Pod => {
                containers.try_fold(0_u32, |sum, container| Some(sum.saturating_add(container.cpu_request?)))
            }
            CpuBasis::Container(name) => containers
                .find(|container| container.name == *name)
                .and_then(|container| container.cpu_request),
            CpuBasis::Millicores(millicores) => Some(*millicores),
        };
        request.unwrap_or(0)
    }
}

/// One container of a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Container {
    /// The name, which is unique in the pod.
    pub name: String,
    pub image: String,
    /// The requested CPU in millicores, if there is a request.
    pub cpu_request: Option<u32>,
    pub role: ContainerRole,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ContainerRole {
    /// It serves the requests, and its probes are simulated.
    #[default]
    Application,
    /// It runs beside the application.
    Sidecar,
    /// It exits before the application starts.
    Init,
}

/// A container's port, or a Service's reference to one. The two match only if their protocols are the same too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NamedPort {
    /// The name, such as `http`.
    pub name: String,
    /// `TCP`, `UDP` or `SCTP`.
    pub protocol: String,
}

/// A periodic health check that the kubelet runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Probe {
    /// Whether the check also queries the database, and so fails when the database is slow.
    pub checks_database: bool,
    /// The time from the container's start to the first check.
    pub initial_delay: Nanos,
    /// The time between checks.
    pub period: Nanos,
    /// How long a check may take.
    pub timeout: Nanos,
    /// The consecutive failures after which the probe fails.
    pub failure_threshold: u32,
    /// The consecutive successes after which the probe passes.
    pub success_threshold: u32,
}

impl Default for Probe {
    fn default() -> Self {
        Self {
            checks_database: false,
            initial_delay: 0,
            period: 10 * SECOND,
            timeout: SECOND,
            failure_threshold: 3,
            success_threshold: 1,
        }
    }
}

/// A rule that limits a pod's nodes according to where other pods run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PlacementRule {
    pub kind: PlacementKind,
    /// Whether it compares zones instead of nodes.
    pub is_zonal: bool,
    /// The pods that it counts.
    pub selector: Selector,
    /// Whether it counts only the pods of the same revision.
    pub is_per_revision: bool,
}

/// The demand of a [`PlacementRule`] on a node or zone.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum PlacementKind {
    /// It has none of the selected pods.
    #[default]
    AntiAffinity,
    /// It has one of the selected pods.
    Affinity,
    /// It ends up with at most this many more of the selected pods than the emptiest one (`maxSkew`).
    Spread(u32),
}
