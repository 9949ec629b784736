//! The objects that an operator writes: workloads, Services, autoscalers and disruption budgets.
//!
//! These types hold only the fields that are simulated. Their defaults are those of the Kubernetes API.
//!
//! See Kubernetes' `pkg/apis/apps/v1/defaults.go`, `pkg/apis/core/v1/defaults.go` and
//! `pkg/apis/autoscaling/v2/defaults.go` for API defaults.

use netsplit_sim::time::{Nanos, SECOND};

/// The most replicas that a workload or an autoscaler may ask for.
pub const MAX_REPLICAS: u32 = 1_000;

/// Labels as `(key, value)`. A selector is a list of labels that must all be present.
pub type Labels = Vec<(String, String)>;

/// Returns true if `labels` contains every label of `selector`.
pub fn selects(selector: &Labels, labels: &Labels) -> bool {
    selector.iter().all(|label| labels.contains(label))
}

/// Returns the single label `app: name`.
pub fn app_label(name: &str) -> Labels {
    vec![("app".to_owned(), name.to_owned())]
}

/// An object that can be applied to the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Object {
    /// A Deployment.
    Deployment(Deployment),
    /// A StatefulSet.
    StatefulSet(StatefulSet),
    /// A Service.
    Service(Service),
    /// A HorizontalPodAutoscaler.
    Autoscaler(Autoscaler),
    /// A PodDisruptionBudget.
    DisruptionBudget(DisruptionBudget),
}

impl Object {
    /// Returns the manifest's `kind`.
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Deployment(_) => "Deployment",
            Self::StatefulSet(_) => "StatefulSet",
            Self::Service(_) => "Service",
            Self::Autoscaler(_) => "HorizontalPodAutoscaler",
            Self::DisruptionBudget(_) => "PodDisruptionBudget",
        }
    }

    /// Returns the pod template of a workload.
    pub fn template(&self) -> Option<&PodTemplate> {
        match self {
            Self::Deployment(Deployment { template, .. })
            | Self::StatefulSet(StatefulSet { template, .. }) => Some(template),
            _ => None,
        }
    }

    /// Returns the manifest's `metadata.name`.
    pub fn name(&self) -> &str {
        match self {
            Self::Deployment(Deployment { name, .. })
            | Self::StatefulSet(StatefulSet { name, .. })
            | Self::Service(Service { name, .. })
            | Self::Autoscaler(Autoscaler { name, .. })
            | Self::DisruptionBudget(DisruptionBudget { name, .. }) => name,
        }
    }
}

/// A number of pods, either absolute or relative to the desired replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Amount {
    /// An absolute number.
    Pods(u32),
    /// A percentage of the replicas.
    Percent(u32),
}

impl Amount {
    /// Returns the number of pods, rounding a percentage up.
    pub fn round_up(self, replicas: u32) -> u32 {
        match self {
            Self::Pods(pods) => pods,
            Self::Percent(percent) => percent.saturating_mul(replicas).div_ceil(100),
        }
    }

    /// Returns the number of pods, rounding a percentage down.
    pub fn round_down(self, replicas: u32) -> u32 {
        match self {
            Self::Pods(pods) => pods,
            Self::Percent(percent) => percent.saturating_mul(replicas) / 100,
        }
    }
}

/// A set of interchangeable pods.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Deployment {
    /// The name.
    pub name: String,
    /// The desired number of pods. `None` means 1, but keeps the current number if the previous manifest had none either.
    pub replicas: Option<u32>,
    /// The template for new pods. Any change to it starts a rollout.
    pub template: PodTemplate,
    /// How a rollout replaces pods.
    pub strategy: Strategy,
    /// How long a pod must be ready before it counts as available (`minReadySeconds`).
    pub min_ready: Nanos,
    /// How long a rollout may stall before that is reported (`progressDeadlineSeconds`).
    pub progress_deadline: Nanos,
}

impl Deployment {
    /// Creates a Deployment with the API's defaults.
    pub fn new(name: &str, template: PodTemplate) -> Self {
        Self {
            name: name.to_owned(),
            replicas: None,
            template,
            strategy: Strategy::default(),
            min_ready: 0,
            progress_deadline: 600 * SECOND,
        }
    }
}

/// How a Deployment replaces its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Strategy {
    /// Replaces a few pods at a time.
    RollingUpdate {
        /// How many pods may exist beyond the desired replicas.
        max_surge: Amount,
        /// How many of the desired replicas may be unavailable.
        max_unavailable: Amount,
    },
    /// Waits until all old pods are gone before it creates new ones.
    Recreate,
}

impl Strategy {
    /// The default of both `maxSurge` and `maxUnavailable`.
    pub const DEFAULT_BOUND: Amount = Amount::Percent(25);
}

impl Default for Strategy {
    fn default() -> Self {
        Self::RollingUpdate { max_surge: Self::DEFAULT_BOUND, max_unavailable: Self::DEFAULT_BOUND }
    }
}

/// A set of pods with stable identities. A rollout replaces one at a time, from the highest ordinal down.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StatefulSet {
    /// The name.
    pub name: String,
    /// The desired number of pods. `None` means 1, but keeps the current number if the previous manifest had none either.
    pub replicas: Option<u32>,
    /// The template for new pods. Any change to it starts a rollout.
    pub template: PodTemplate,
    /// Whether scaling proceeds without waiting for each pod (`podManagementPolicy: Parallel`).
    pub is_parallel: bool,
}

/// The description of a pod and of its application's container.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PodTemplate {
    /// The labels that Services and disruption budgets select by.
    pub labels: Labels,
    /// The container image, such as `web:v1`. See [`ImageBehavior`].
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
}

impl PodTemplate {
    /// Creates a template with the API's defaults.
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
        }
    }
}

/// A container's behavior at startup. No real image is run, so the image's tag decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ImageBehavior {
    /// It serves requests.
    Works,
    /// It exits during startup (`CrashLoopBackOff`). The tag ends in `bad` or `broken`.
    Crashes,
    /// It cannot be pulled (`ImagePullBackOff`). The tag ends in `missing`.
    Missing,
}

impl ImageBehavior {
    /// Returns the behavior of an image such as `web:v2-broken`.
    pub fn of(image: &str) -> Self {
        match split_image(image).1.rsplit(['-', '.', '_']).next() {
            Some("bad" | "broken") => Self::Crashes,
            Some("missing") => Self::Missing,
            _ => Self::Works,
        }
    }
}

/// Splits an image into its repository and its tag, which defaults to `latest`. A digest is dropped.
pub fn split_image(image: &str) -> (&str, &str) {
    let image = image.split('@').next().unwrap_or(image);
    image.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).unwrap_or((image, "latest"))
}

/// Returns the next version of an image: `web:v2` after `web:v1`, or `nginx:1.28` after `nginx:1.27-alpine`.
pub fn next_image(image: &str) -> String {
    let (repository, tag) = split_image(image);
    let (version, variant) = tag.split_at(tag.find('-').unwrap_or(tag.len()));
    // A variant such as `-alpine` stays, unless it marks the image as faulty.
    let variant = if ImageBehavior::of(image) == ImageBehavior::Works { variant } else { "" };
    let prefix = version.trim_end_matches(|c: char| c.is_ascii_digit());
    match version[prefix.len()..].parse::<u32>() {
        Ok(number) => format!("{repository}:{prefix}{}{variant}", u64::from(number) + 1),
        Err(_) => format!("{repository}:v2"),
    }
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

/// A stable address for the ready pods that match a selector.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Service {
    /// The name, which is unique among Services.
    pub name: String,
    /// The labels of its pods. It is never empty.
    pub selector: Labels,
}

/// A HorizontalPodAutoscaler that scales on CPU utilization.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Autoscaler {
    /// The name, which is unique among autoscalers.
    pub name: String,
    /// The name of the Deployment or StatefulSet to scale.
    pub workload: String,
    /// The lower limit on replicas.
    pub min_replicas: u32,
    /// The upper limit on replicas.
    pub max_replicas: u32,
    /// The target CPU use, as a percentage of the pods' requests. With 0, only the limits apply.
    pub target_utilization: u32,
    /// How long a higher recommendation prevents scaling down.
    pub scale_down_window: Nanos,
}

impl Autoscaler {
    /// Creates an autoscaler that is named after its workload and has the API's defaults.
    pub fn new(workload: &str, max_replicas: u32) -> Self {
        Self {
            name: workload.to_owned(),
            workload: workload.to_owned(),
            min_replicas: 1,
            max_replicas,
            target_utilization: 80,
            scale_down_window: 300 * SECOND,
        }
    }
}

/// A PodDisruptionBudget, which limits evictions but not crashes, rollouts or deletions.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct DisruptionBudget {
    /// The name, which is unique among budgets.
    pub name: String,
    /// The labels of the pods that it protects. An empty selector matches every pod.
    pub selector: Labels,
    /// How many pods must stay healthy.
    pub limit: BudgetLimit,
}

/// The limit of a [`DisruptionBudget`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BudgetLimit {
    /// At least this many pods must stay healthy.
    MinAvailable(Amount),
    /// At most this many pods may be unhealthy.
    MaxUnavailable(Amount),
}

impl BudgetLimit {
    /// Returns how many of the desired replicas must stay healthy. Both kinds of percentage round up.
    pub fn desired_healthy(self, replicas: u32) -> u32 {
        match self {
            Self::MinAvailable(amount) => amount.round_up(replicas),
            Self::MaxUnavailable(amount) => replicas.saturating_sub(amount.round_up(replicas)),
        }
    }
}
