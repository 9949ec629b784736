//! Startup, liveness and readiness probes.
//!
//! The other two probes wait until the startup probe has passed. A failed startup or liveness probe restarts the
//! container, whereas a failed readiness probe only takes the pod out of its Services. A check waits behind the
//! requests in the application's queue, so an overloaded pod can fail its probes.
//!
//! See Kubernetes' `pkg/kubelet/prober/worker.go` for probe timing and thresholds.

use netsplit_parts::host::Envelope;
use netsplit_sim::draw::Purpose;
use netsplit_sim::view::Arg;

use super::container::{Container, ContainerTimer, RunId};
use crate::member::Context;
use crate::message::Message;
use crate::params::PlantedBug;
use crate::spec::Probe;

const PROBE_OFFSET: Purpose = Purpose::named("probe offset");

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum ProbeKind {
    Startup,
    Liveness,
    Readiness,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProbeResult {
    Passed,
    /// The application is not listening, or its queue is full.
    Refused,
    TimedOut,
}

/// Identifies one check of one probe.
#[derive(Clone, Copy, Debug, Hash)]
pub(crate) struct ProbeId {
    pub run: RunId,
    pub kind: ProbeKind,
    pub check: u32,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ProbeState {
    /// The number of consecutive failures.
    pub failures: u32,
    successes: u32,
    checks: u32,
    is_waiting: bool,
    /// Whether the probe has reached its success threshold since the container started.
    pub has_passed: bool,
}

impl Container {
    fn probe_of(&mut self, kind: ProbeKind) -> Option<(Probe, &mut ProbeState)> {
        let template = &self.pod.template;
        Some(match kind {
            ProbeKind::Startup => (template.startup_probe?, &mut self.startup),
            ProbeKind::Liveness => (template.liveness_probe?, &mut self.liveness),
            ProbeKind::Readiness => (template.readiness_probe?, &mut self.readiness),
        })
    }

    /// Schedules the probes of a container that has been ready since before the run.
    pub(super) fn resume_probes(&mut self, ctx: &mut Context<'_>) {
        let offset = ctx.draw(PROBE_OFFSET, self.run.pod);
        for kind in [ProbeKind::Liveness, ProbeKind::Readiness] {
            if let Some((probe, state)) = self.probe_of(kind) {
                state.has_passed = true;
                self.set_timer(offset % probe.period, ContainerTimer::Probe(kind), ctx);
            }
        }
    }

    pub(super) fn start_probes(&mut self, ctx: &mut Context<'_>) {
        [self.startup, self.liveness, self.readiness] = Default::default();
        if let Some(port) = &self.pod.template.undefined_probe_port {
            ctx.notable(|| self.text("kubernetes-probe-errored").with("port", port.as_str()));
        }
        if !self.schedule_first_check(ProbeKind::Startup, ctx) {
            self.finish_startup(ctx);
        }
    }

    fn finish_startup(&mut self, ctx: &mut Context<'_>) {
        self.schedule_first_check(ProbeKind::Liveness, ctx);
        let has_probe = self.pod.template.undefined_probe_port.is_some()
            || self.schedule_first_check(ProbeKind::Readiness, ctx);
        self.status.is_ready = !has_probe || self.config.broken == PlantedBug::ReadyBeforeProbe;
    }

    /// Returns false if the pod has no such probe. Only readiness is checked without waiting for a period.
    fn schedule_first_check(&mut self, kind: ProbeKind, ctx: &mut Context<'_>) -> bool {
        let Some((probe, _)) = self.probe_of(kind) else { return false };
        let delay = probe.initial_delay.saturating_sub(ctx.elapsed() - self.starts_at);
        let delay = if kind == ProbeKind::Readiness { delay } else { delay.max(probe.period) };
        self.set_timer(delay, ContainerTimer::Probe(kind), ctx);
        true
    }

    pub(super) fn probe(&mut self, kind: ProbeKind, ctx: &mut Context<'_>) {
        let Some((probe, state)) = self.probe_of(kind) else { return };
        if kind == ProbeKind::Startup && state.has_passed {
            return;
        }
        // Checks never overlap, even if the timeout is longer than the period.
        if !state.is_waiting {
            state.is_waiting = true;
            state.checks += 1;
            let check = state.checks;
            let id = ProbeId { run: self.run, kind, check };
            let uses_queue = !self.pod.template.probes_skip_queue[kind as usize];
            if !self.is_listening || uses_queue && self.is_full(ctx) {
                self.finish_probe(kind, check, ProbeResult::Refused, ctx);
            } else {
                let is_enqueued = uses_queue && self.enqueue_probe(id, ctx);
                let is_answered = !is_enqueued && self.answer_probe(id, ctx);
                if !is_answered {
                    self.set_timer(probe.timeout, ContainerTimer::ProbeTimeout(kind, check), ctx);
                }
            }
        }
        self.set_timer(probe.period, ContainerTimer::Probe(kind), ctx);
    }

    /// Lets the application handle a check. Returns false if it has to wait for the database.
    pub(super) fn answer_probe(&mut self, id: ProbeId, ctx: &mut Context<'_>) -> bool {
        let probe = self.probe_of(id.kind).map(|(probe, _)| probe);
        let query = probe.filter(|probe| probe.checks_database && self.topology.has_database);
        match query {
            Some(probe) => {
                ctx.send_within(self.topology.database, Envelope::Server(Message::Query(id)), probe.timeout)
            }
            None => self.finish_probe(id.kind, id.check, ProbeResult::Passed, ctx),
        }
        query.is_none()
    }

    pub(super) fn finish_probe(
        &mut self,
        kind: ProbeKind,
        check: u32,
        result: ProbeResult,
        ctx: &mut Context<'_>,
    ) {
        let Some((probe, state)) = self.probe_of(kind) else { return };
        if state.checks != check || !state.is_waiting {
            return;
        }
        state.is_waiting = false;
        let succeeded = result == ProbeResult::Passed;
        (state.successes, state.failures) =
            if succeeded { (state.successes + 1, 0) } else { (0, state.failures + 1) };
        let failures = state.failures;
        let passes = state.successes >= probe.success_threshold;
        let fails = failures >= probe.failure_threshold;
        state.has_passed |= passes;
        let name = ["startupProbe", "livenessProbe", "readinessProbe"][kind as usize];
        match result {
            ProbeResult::Passed => {}
            ProbeResult::Refused => ctx.note(|| self.text("kubernetes-probe-refused").with("probe", name)),
            ProbeResult::TimedOut => ctx.note(|| {
                self.text("kubernetes-probe-timed-out")
                    .with("probe", name)
                    .with("timeout", Arg::Time(probe.timeout))
            }),
        }
        match kind {
            // A container that is stopping can still become unready.
            _ if self.is_stopping && (kind != ProbeKind::Readiness || succeeded) => {}
            ProbeKind::Startup if passes => self.finish_startup(ctx),
            ProbeKind::Startup | ProbeKind::Liveness if fails => {
                let id = if kind == ProbeKind::Startup {
                    "kubernetes-startup-failed"
                } else {
                    "kubernetes-liveness-failed"
                };
                ctx.notable(|| self.text(id).with("count", failures));
                self.stop(ctx);
            }
            ProbeKind::Readiness if passes && !self.status.is_ready => {
                ctx.note(|| self.text("kubernetes-pod-ready"));
                self.status.is_ready = true;
            }
            ProbeKind::Readiness if fails && self.status.is_ready => {
                ctx.notable(|| self.text("kubernetes-readiness-failed").with("count", failures));
                self.status.is_ready = false;
            }
            _ => {}
        }
    }
}
