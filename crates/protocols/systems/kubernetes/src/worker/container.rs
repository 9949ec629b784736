//! The life of a pod's container: creation, restarts with back-off, and graceful termination.
//!
//! See Kubernetes' `pkg/kubelet/kuberuntime/kuberuntime_container.go` and
//! `staging/src/k8s.io/client-go/util/flowcontrol/backoff.go` for termination and back-off.

use std::sync::Arc;

use netsplit_parts::host::Envelope;
use netsplit_sim::telemetry::EndpointNames;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use super::probes::{ProbeKind, ProbeResult, ProbeState};
use super::requests::Requests;
use crate::member::{Context, Timer};
use crate::message::Message;
use crate::objects::{Phase, Pod, PodStatus};
use crate::params::{Config, DatabaseWrites};
use crate::spec::ImageBehavior;
use crate::topology::Topology;

/// The time to pull the image and set up the container.
const CREATION_TIME: Nanos = 500 * MILLISECOND;
const INITIAL_BACKOFF: Nanos = 10 * SECOND;
const MAX_BACKOFF: Nanos = 300 * SECOND;
/// A container that has run this long is restarted without delay again.
const BACKOFF_RESET: Nanos = 600 * SECOND;
/// The time from SIGTERM to SIGKILL, even if the `preStop` hook has used up the grace period.
const MIN_GRACE_PERIOD: Nanos = 2 * SECOND;
const JOB_INTERVAL: Nanos = SECOND;

/// Identifies a container from one exit to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RunId {
    pub pod: u64,
    exits: u32,
    incarnation: u32,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum ContainerTimer {
    Start,
    /// The application has finished starting.
    Listen,
    Probe(ProbeKind),
    ProbeTimeout(ProbeKind, u32),
    Job,
    Served(u64),
    Sigterm,
    Exit,
    Sigkill,
}

#[derive(Clone, Debug)]
pub(crate) struct Container {
    pub(super) topology: Arc<Topology>,
    pub(super) config: Arc<Config>,
    /// The pod as the kubelet first saw it.
    pub pod: Arc<Pod>,
    pub run: RunId,
    /// The actual status, which the API server may not know yet.
    pub status: PodStatus,
    pub is_listening: bool,
    /// Whether the `preStop` hook or the shutdown is under way.
    pub is_stopping: bool,
    /// Whether the kubelet knows that the pod has been deleted.
    pub is_deleted: bool,
    pub startup: ProbeState,
    pub liveness: ProbeState,
    pub readiness: ProbeState,
    pub(super) requests: Requests,
    /// When the container started or, during a back-off, will start, on the node's monotonic clock.
    pub starts_at: Nanos,
    next_backoff: Nanos,
    has_run: bool,
}

impl Container {
    fn new(pod: &Arc<Pod>, topology: &Arc<Topology>, config: &Arc<Config>, ctx: &Context<'_>) -> Self {
        Self {
            topology: Arc::clone(topology),
            config: Arc::clone(config),
            pod: Arc::clone(pod),
            run: RunId { pod: pod.meta.uid, exits: 0, incarnation: ctx.incarnation() },
            status: PodStatus { restarts: pod.status.restarts, ..PodStatus::default() },
            is_listening: false,
            is_stopping: false,
            is_deleted: false,
            startup: ProbeState::default(),
            liveness: ProbeState::default(),
            readiness: ProbeState::default(),
            requests: Requests::default(),
            starts_at: 0,
            next_backoff: 0,
            has_run: matches!(pod.status.phase, Phase::Running | Phase::CrashLoopBackOff),
        }
    }

    pub(super) fn create(
        pod: &Arc<Pod>,
        topology: &Arc<Topology>,
        config: &Arc<Config>,
        ctx: &mut Context<'_>,
    ) -> Self {
        let container = Self::new(pod, topology, config, ctx);
        container.set_timer(CREATION_TIME, ContainerTimer::Start, ctx);
        container
    }

    /// Creates the container of a pod that is ready when the run begins.
    pub(super) fn already_running(
        pod: &Arc<Pod>,
        topology: &Arc<Topology>,
        config: &Arc<Config>,
        ctx: &mut Context<'_>,
    ) -> Self {
        let mut container = Self { status: pod.status, ..Self::new(pod, topology, config, ctx) };
        container.listen(ctx);
        container.resume_probes(ctx);
        container
    }

    pub(crate) fn is_running(&self) -> bool {
        self.status.phase == Phase::Running
    }

    pub(super) fn set_timer(&self, delay: Nanos, timer: ContainerTimer, ctx: &mut Context<'_>) {
        ctx.set_timer(delay, Timer::Container(self.run, timer));
    }

    pub(super) fn text(&self, id: &'static str) -> Text {
        self.pod.meta.text(id)
    }

    pub(super) fn timer(&mut self, timer: ContainerTimer, ctx: &mut Context<'_>) {
        match timer {
            ContainerTimer::Start => self.start(ctx),
            ContainerTimer::Listen if self.pod.template.image_that(ImageBehavior::Crashes).is_some() => {
                ctx.note(|| self.text("kubernetes-container-crashed"));
                self.exit(ctx);
            }
            ContainerTimer::Listen => self.listen(ctx),
            ContainerTimer::Probe(kind) => self.probe(kind, ctx),
            ContainerTimer::ProbeTimeout(kind, check) => {
                self.finish_probe(kind, check, ProbeResult::TimedOut, ctx)
            }
            ContainerTimer::Job => self.run_job(ctx),
            ContainerTimer::Served(call) => self.finish_request(call, ctx),
            ContainerTimer::Sigterm => self.send_sigterm(ctx),
            ContainerTimer::Exit => self.exit(ctx),
            ContainerTimer::Sigkill => {
                ctx.note(|| self.text("kubernetes-sigkill"));
                self.exit(ctx);
            }
        }
    }

    fn expose_metrics(&self, ctx: &mut Context<'_>) {
        ctx.expose(self.run.pod, || EndpointNames {
            job: self.pod.workload_name().to_owned(),
            instance: self.pod.meta.name.to_string(),
        });
    }

    fn start(&mut self, ctx: &mut Context<'_>) {
        // The pod has an address, so it is a scrape target, although nothing listens there yet.
        self.expose_metrics(ctx);
        ctx.unexpose(self.run.pod, false);
        if let Some(image) = self.pod.template.image_that(ImageBehavior::Missing) {
            // The image never appears, so further attempts would change nothing.
            ctx.notable(|| self.text("kubernetes-pull-failed").with("image", image));
            self.status.phase = Phase::ImagePullBackOff;
            return;
        }
        ctx.note(|| {
            let has_sidecars = self.pod.template.running_containers().count() > 1;
            let id =
                if has_sidecars { "kubernetes-starts-containers" } else { "kubernetes-starts-container" };
            self.text(id).with("image", self.pod.template.images().replace(',', ", ").as_str())
        });
        self.status.phase = Phase::Running;
        if self.has_run {
            self.status.restarts += 1;
            ctx.count_for_scene(crate::scene::CONTAINER_RESTARTS);
        }
        self.has_run = true;
        self.starts_at = ctx.elapsed();
        self.set_timer(self.config.startup_time, ContainerTimer::Listen, ctx);
        self.start_probes(ctx);
    }

    fn listen(&mut self, ctx: &mut Context<'_>) {
        self.is_listening = true;
        self.requests = Requests::starting_at(ctx.elapsed());
        self.expose_metrics(ctx);
        ctx.report_container(self.run.pod, true);
        if self.config.database_writes != DatabaseWrites::Off {
            self.run_job(ctx);
        }
    }

    /// Writes the job's record. The pods of a Deployment share one, and each StatefulSet identity has its own.
    fn run_job(&self, ctx: &mut Context<'_>) {
        let Pod { meta, workload, .. } = &*self.pod;
        let record = if self.pod.is_stateful() { meta.key } else { *workload };
        let write = Message::JobWrite { record, pod: Arc::clone(&meta.name), token: meta.uid };
        ctx.send_within(self.topology.database, Envelope::Server(write), JOB_INTERVAL);
        self.set_timer(JOB_INTERVAL, ContainerTimer::Job, ctx);
    }

    /// Stops the container for good.
    pub(super) fn delete(&mut self, ctx: &mut Context<'_>) {
        if self.is_deleted {
            return;
        }
        self.is_deleted = true;
        if self.is_running() { self.stop(ctx) } else { self.exit(ctx) }
    }

    /// Runs the `preStop` hook, and then sends SIGTERM.
    pub(super) fn stop(&mut self, ctx: &mut Context<'_>) {
        if self.is_stopping {
            return;
        }
        self.is_stopping = true;
        let sleep = self.pod.template.pre_stop.min(self.pod.template.grace_period);
        if sleep > 0 {
            ctx.note(|| self.text("kubernetes-pre-stop").with("delay", Arg::Time(sleep)));
        }
        self.set_timer(sleep, ContainerTimer::Sigterm, ctx);
    }

    fn send_sigterm(&self, ctx: &mut Context<'_>) {
        ctx.note(|| self.text("kubernetes-sigterm"));
        let template = &self.pod.template;
        let remaining = template.grace_period.saturating_sub(template.pre_stop).max(MIN_GRACE_PERIOD);
        if self.config.shutdown_time <= remaining {
            self.set_timer(self.config.shutdown_time, ContainerTimer::Exit, ctx);
        } else {
            self.set_timer(remaining, ContainerTimer::Sigkill, ctx);
        }
    }

    fn exit(&mut self, ctx: &mut Context<'_>) {
        self.drop_requests(ctx);
        ctx.unexpose(self.run.pod, self.is_deleted);
        if self.is_listening {
            self.is_listening = false;
            ctx.report_container(self.run.pod, false);
        }
        self.run.exits += 1;
        self.is_stopping = false;
        self.status.is_ready = false;
        if self.is_deleted {
            self.status.phase = Phase::Completed;
            return;
        }
        let backoff = if ctx.elapsed() >= self.starts_at + BACKOFF_RESET { 0 } else { self.next_backoff };
        self.next_backoff = (2 * backoff).clamp(INITIAL_BACKOFF, MAX_BACKOFF);
        if backoff == 0 {
            return self.start(ctx);
        }
        ctx.notable(|| self.text("kubernetes-backs-off").with("delay", Arg::Time(backoff)));
        self.status.phase = Phase::CrashLoopBackOff;
        self.starts_at = ctx.elapsed() + backoff;
        self.set_timer(backoff, ContainerTimer::Start, ctx);
    }
}
