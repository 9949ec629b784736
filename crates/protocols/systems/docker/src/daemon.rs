//! dockerd: it starts and stops containers, and applies their restart policies.
//!
//! The policies and the backoff follow `ShouldRestart` in Moby's `restartmanager/restartmanager.go`. A daemon that starts
//! applies the same rule to every container's last exit code (`restore` in `daemon/daemon.go`). So `on-failure` does not
//! bring a container back after a clean shutdown, but does after a power failure, which counts as exit code 255.

use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::{Arg, Text};

use crate::container::{AfterStop, EXIT_KILLED, EXIT_UNKNOWN, Health, Record, Service, State};
use crate::host::{Context, Host, Timer};
use crate::params::{PlantedBug, RestartPolicy};

pub(crate) const FIRST_BACKOFF: Nanos = 100 * MILLISECOND;
pub(crate) const MAX_BACKOFF: Nanos = 60 * SECOND;
/// A run of at least this length resets the backoff.
pub(crate) const STABLE_RUN: Nanos = 10 * SECOND;
pub(crate) const DAEMON_STARTUP: Nanos = 2 * SECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Daemon {
    Running,
    /// Waiting for the containers to stop.
    ShuttingDown,
    Down,
}

/// Something that the daemon will do to a container.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Task {
    Restart,
    Kill,
    Probe,
    ProbeTimeout { began: Nanos },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StartCause {
    Command,
    RestartPolicy,
    DaemonStart,
}

impl Host {
    /// Replaces the container's pending task.
    pub(crate) fn schedule(&mut self, service: Service, delay: Nanos, task: Task, ctx: &mut Context<'_>) {
        self.cancel_task(service);
        self.task_spans[service] = (ctx.elapsed(), delay);
        ctx.set_timer(delay, Timer::Task(service, self.containers[service].task, task));
    }

    fn cancel_task(&mut self, service: Service) {
        self.containers[service].task += 1;
    }

    pub(crate) fn run_task(&mut self, service: Service, task: Task, ctx: &mut Context<'_>) {
        match task {
            Task::Restart => self.start_container(service, StartCause::RestartPolicy, ctx),
            Task::Kill => {
                ctx.note(|| service.text("docker-kills"));
                self.exit(service, EXIT_KILLED, ctx);
            }
            Task::Probe => self.probe(service, ctx),
            Task::ProbeTimeout { began } => self.finish_probe(service, began, false, ctx),
        }
    }

    pub(crate) fn start_container(&mut self, service: Service, cause: StartCause, ctx: &mut Context<'_>) {
        let container = &mut self.containers[service];
        let is_retry = cause == StartCause::RestartPolicy;
        let restart_count = if is_retry { container.record.restart_count } else { 0 };
        container.record = Record { state: State::Running, restart_count, ..Record::default() };
        if !is_retry || self.config.broken == PlantedBug::ResetsBackoff {
            container.backoff = 0;
        }
        self.start_causes[service] = Some(cause);
        ctx.note(|| service.text("docker-starts"));
        self.spawn(service, ctx);
        self.start_health_checks(service, Health::Starting, ctx);
    }

    /// Sends SIGTERM, and SIGKILL after the stop timeout. The restart policy does not apply to the exit.
    pub(crate) fn stop_container(&mut self, service: Service, after: AfterStop, ctx: &mut Context<'_>) {
        let container = &mut self.containers[service];
        if container.process.is_none() {
            container.record.state = State::Exited;
            self.cancel_task(service);
            if after == AfterStop::Start {
                self.start_container(service, StartCause::Command, ctx);
            }
            return;
        }
        let was_stopping = container.stopping.is_some();
        container.stopping = Some(after);
        if !was_stopping {
            ctx.note(|| service.text("docker-stops"));
            self.send_sigterm(service, ctx);
            self.schedule(service, self.config.stop_timeout, Task::Kill, ctx);
        }
    }

    fn should_restart(&self, service: Service) -> bool {
        let Record { exit_code, restart_count, is_manually_stopped, .. } = self.containers[service].record;
        let limit = self.config.max_retries;
        match self.config.policy(service) {
            RestartPolicy::No => false,
            RestartPolicy::OnFailure => exit_code != 0 && (limit == 0 || restart_count < limit),
            RestartPolicy::Always => true,
            RestartPolicy::UnlessStopped => !is_manually_stopped,
        }
    }

    pub(crate) fn handle_exit(&mut self, service: Service, code: u32, ctx: &mut Context<'_>) {
        self.cancel_task(service);
        let container = &mut self.containers[service];
        if self.daemon == Daemon::Down {
            container.unreported_exit = Some(code);
            return;
        }
        (container.record.state, container.record.exit_code) = (State::Exited, code);
        match container.stopping.take() {
            Some(AfterStop::Start) => self.start_container(service, StartCause::Command, ctx),
            Some(AfterStop::StayStopped) => ctx.note(|| service.text("docker-stopped").with("code", code)),
            None if self.should_restart(service) => self.back_off(service, ctx),
            None => ctx.notable(|| service.text("docker-stays-exited").with("code", code)),
        }
        self.finish_shutdown(ctx);
    }

    fn back_off(&mut self, service: Service, ctx: &mut Context<'_>) {
        let container = &mut self.containers[service];
        let was_stable = ctx.elapsed() - container.started_at >= STABLE_RUN;
        let delay = if was_stable {
            FIRST_BACKOFF
        } else {
            (2 * container.backoff).clamp(FIRST_BACKOFF, MAX_BACKOFF)
        };
        container.backoff = delay;
        container.record.state = State::Restarting;
        container.record.restart_count += 1;
        let code = container.record.exit_code;
        ctx.note(|| service.text("docker-backs-off").with("code", code).with("delay", Arg::Time(delay)));
        self.schedule(service, delay, Task::Restart, ctx);
    }

    /// `systemctl restart docker`. Without live restore, the daemon first stops every container.
    pub(crate) fn restart_daemon(&mut self, ctx: &mut Context<'_>) {
        self.daemon = Daemon::ShuttingDown;
        self.compose_queue = &[];
        for &service in self.config.services() {
            if self.config.live_restore {
                self.cancel_task(service);
                (self.containers[service].stopping, self.containers[service].backoff) = (None, 0);
            } else if !self.containers[service].is_at_rest() {
                self.stop_container(service, AfterStop::StayStopped, ctx);
            }
        }
        self.finish_shutdown(ctx);
    }

    fn finish_shutdown(&mut self, ctx: &mut Context<'_>) {
        if self.daemon == Daemon::ShuttingDown
            && self.containers.0.iter().all(|container| container.stopping.is_none())
        {
            self.launch_daemon(ctx);
        }
    }

    pub(crate) fn launch_daemon(&mut self, ctx: &mut Context<'_>) {
        self.daemon = Daemon::Down;
        *self.daemon_launched_at = ctx.elapsed();
        ctx.set_timer(DAEMON_STARTUP, Timer::DaemonStarted);
    }

    /// Reconciles the records with the processes. Containers start together, because only Compose knows `depends_on`.
    pub(crate) fn restore(&mut self, ctx: &mut Context<'_>) {
        self.daemon = Daemon::Running;
        ctx.note(|| Text::new("docker-daemon-started"));
        for &service in self.config.services() {
            let container = &mut self.containers[service];
            match container.record.state {
                State::Created => continue,
                State::Running
                    if container.process.is_some() || self.config.broken == PlantedBug::TrustsSavedState =>
                {
                    self.start_health_checks(service, Health::Starting, ctx);
                    continue;
                }
                State::Running => {
                    container.record.exit_code = container.unreported_exit.take().unwrap_or(EXIT_UNKNOWN)
                }
                State::Restarting | State::Exited => {}
            }
            container.record.state = State::Exited;
            let code = container.record.exit_code;
            if self.should_restart(service) {
                self.start_container(service, StartCause::DaemonStart, ctx);
            } else {
                ctx.note(|| service.text("docker-stays-exited").with("code", code));
            }
        }
    }
}
