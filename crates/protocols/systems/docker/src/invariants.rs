//! Docker's guarantees, and the checks that decide them after every event.

use netsplit_parts::host::AsServer;
use netsplit_parts::record::Invariant;
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Promise, Settings};
use netsplit_sim::small::Set;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};
use netsplit_sim::watch::{Violation, Watch};

use crate::container::{PerService, Service, State};
use crate::daemon::{Daemon, FIRST_BACKOFF, MAX_BACKOFF, STABLE_RUN, StartCause};
use crate::host::Host;
use crate::params::{Config, RestartPolicy};

const FOLLOWS_POLICY: &str = "follows_policy";
const BACKS_OFF: &str = "backs_off";
pub(crate) const REPLACES_UNHEALTHY: &str = "replaces_unhealthy";

pub(crate) const INVARIANTS: &[Invariant] = &[
    Invariant::equivalent_to(FOLLOWS_POLICY, FOLLOWS_POLICY),
    Invariant::equivalent_to(BACKS_OFF, BACKS_OFF),
    Invariant::equivalent_to(REPLACES_UNHEALTHY, REPLACES_UNHEALTHY),
];

pub(crate) fn promises(settings: &Settings) -> Vec<Promise> {
    let promise =
        |id, promised| Promise { id, aspect: Aspect::Consistency, promised, assuming: &[], sentence: "" };
    let has_watchdog = Config::of(settings).watchdog;
    let sentence = if has_watchdog { "watchdog" } else { "" };
    vec![
        promise(FOLLOWS_POLICY, true),
        promise(BACKS_OFF, true),
        Promise { sentence, ..promise(REPLACES_UNHEALTHY, has_watchdog) },
        Promise { aspect: Aspect::Liveness, ..promise("live", false) },
    ]
}

/// The checker's record of a container. Unlike the daemon's memory, it survives a crash.
#[derive(Clone, Copy, Debug, Default)]
struct History {
    /// The host's incarnation and the run number of the latest process.
    run: (u32, u32),
    /// The number of restarts since the last stable run, command or daemon start.
    quick_restarts: u32,
    /// Whether the backoff after the latest process has been checked.
    is_backoff_checked: bool,
    /// Whether a `docker stop` has reached the disk, and no command has started the container since.
    was_stopped: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Invariants {
    histories: PerService<History>,
    reported: Set<&'static str>,
}

impl History {
    /// Follows the container's starts. Reports one that overrides `docker stop`.
    fn check_start(&mut self, host: &Host, service: Service) -> Option<Text> {
        let container = &host.containers[service];
        self.was_stopped |=
            container.record.is_manually_stopped && container.is_at_rest() && host.is_durable();
        let (cause, run) = (host.start_causes[service]?, (host.incarnation, container.run));
        if run == self.run {
            return None;
        }
        let is_allowed = cause == StartCause::Command
            || match host.config.policy(service) {
                RestartPolicy::No => false,
                RestartPolicy::UnlessStopped => !self.was_stopped,
                RestartPolicy::Always | RestartPolicy::OnFailure => {
                    !self.was_stopped || cause == StartCause::DaemonStart
                }
            };
        let quick_restarts = if cause == StartCause::RestartPolicy { self.quick_restarts } else { 0 };
        *self = Self { run, quick_restarts, ..Self::default() };
        (!is_allowed).then(|| service.text("breach-docker-started"))
    }

    fn check_backoff(&mut self, host: &Host, service: Service) -> Option<Text> {
        let container = &host.containers[service];
        if host.daemon != Daemon::Running {
            self.quick_restarts = 0;
            return None;
        }
        if container.record.state != State::Restarting || self.is_backoff_checked {
            return None;
        }
        self.is_backoff_checked = true;
        if host.now - container.started_at >= STABLE_RUN {
            self.quick_restarts = 0;
        }
        let expected =
            FIRST_BACKOFF.saturating_mul(Nanos::saturating_pow(2, self.quick_restarts)).min(MAX_BACKOFF);
        self.quick_restarts += 1;
        (container.backoff != expected).then(|| {
            service
                .text("breach-docker-backoff")
                .with("delay", Arg::Time(container.backoff))
                .with("expected", Arg::Time(expected))
        })
    }
}

/// Reports a dead container that the daemon has overlooked, or has left down against its policy.
fn check_exit(host: &Host, service: Service) -> Option<Text> {
    let container = &host.containers[service];
    let record = container.record;
    let may_stay_down = record.is_manually_stopped
        || match host.config.policy(service) {
            RestartPolicy::No => true,
            RestartPolicy::OnFailure => {
                let limit = host.config.max_retries;
                record.exit_code == 0 || (limit > 0 && record.restart_count >= limit)
            }
            RestartPolicy::Always | RestartPolicy::UnlessStopped => false,
        };
    match record.state {
        _ if host.daemon != Daemon::Running => None,
        State::Running if container.process.is_none() => Some(service.text("breach-docker-overlooked")),
        State::Exited if !may_stay_down => Some(service.text("breach-docker-left-down")),
        _ => None,
    }
}

impl<N: AsServer<Host>> Watch<N> for Invariants {
    fn after(&mut self, nodes: &[N], node: NodeId, up: &[bool]) -> Option<Violation> {
        let host = nodes.get(node.index())?.server().filter(|_| up[node.index()])?;
        let mut violation = None;
        for &service in host.config.services() {
            let history = &mut self.histories[service];
            let is_ignored = host.daemon == Daemon::Running && host.containers[service].is_left_unhealthy();
            let results = [
                (FOLLOWS_POLICY, history.check_start(host, service).or_else(|| check_exit(host, service))),
                (BACKS_OFF, history.check_backoff(host, service)),
                (REPLACES_UNHEALTHY, is_ignored.then(|| service.text("breach-docker-unhealthy"))),
            ];
            for (invariant, text) in results {
                if let Some(text) = text
                    && violation.is_none()
                    && self.reported.add(invariant)
                {
                    violation = Some(Violation::on_nodes(invariant, vec![node], text));
                }
            }
        }
        violation
    }
}
