//! Health checks, after `monitor` and `handleProbeResult` in Moby's `daemon/health.go`.
//!
//! The interval runs from the end of one probe to the start of the next. A result changes the container's health and
//! nothing else. The optional watchdog is a separate tool that runs `docker restart` on unhealthy containers.

use netsplit_sim::time::Nanos;

use crate::container::{AfterStop, Health, Process, Service};
use crate::daemon::Task;
use crate::host::{Context, Host};

impl Host {
    pub(crate) fn start_health_checks(&mut self, service: Service, initial: Health, ctx: &mut Context<'_>) {
        if self.config.has_health_check(service) {
            let container = &mut self.containers[service];
            (container.health, container.failing_streak) = (Some(initial), 0);
            self.schedule_probe(service, ctx);
        }
    }

    /// The start period ends early with the first successful probe.
    fn is_in_start_period(&self, service: Service, at: Nanos) -> bool {
        let container = &self.containers[service];
        container.health == Some(Health::Starting)
            && at < container.started_at + self.config.health_start_period
    }

    fn schedule_probe(&mut self, service: Service, ctx: &mut Context<'_>) {
        let is_starting = self.is_in_start_period(service, ctx.elapsed());
        let interval =
            if is_starting { self.config.health_start_interval } else { self.config.health_interval };
        self.schedule(service, interval, Task::Probe, ctx);
    }

    pub(crate) fn probe(&mut self, service: Service, ctx: &mut Context<'_>) {
        let began = ctx.elapsed();
        match self.containers[service].process {
            Some(Process::Hung) => {
                self.schedule(service, self.config.health_timeout, Task::ProbeTimeout { began }, ctx)
            }
            process => self.finish_probe(service, began, process == Some(Process::Serving), ctx),
        }
    }

    pub(crate) fn finish_probe(
        &mut self,
        service: Service,
        began: Nanos,
        has_passed: bool,
        ctx: &mut Context<'_>,
    ) {
        let is_excused = self.is_in_start_period(service, began);
        let container = &mut self.containers[service];
        if has_passed {
            container.failing_streak = 0;
            if container.health != Some(Health::Healthy) {
                container.health = Some(Health::Healthy);
                ctx.note(|| service.text("docker-healthy"));
            }
        } else if !is_excused {
            container.failing_streak += 1;
            let streak = container.failing_streak;
            ctx.note(|| service.text("docker-check-failed").with("count", streak));
            if streak == self.config.health_retries {
                container.health = Some(Health::Unhealthy);
                ctx.notable(|| service.text("docker-unhealthy"));
                if self.config.watchdog {
                    return self.stop_container(service, AfterStop::Start, ctx);
                }
            }
        }
        self.schedule_probe(service, ctx);
    }
}
