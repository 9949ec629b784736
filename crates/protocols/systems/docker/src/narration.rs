//! Says what the site is waiting for, and what the daemon decides.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::HOST;
use crate::container::{Process, Service, Status};
use crate::daemon::{DAEMON_STARTUP, Daemon, FIRST_BACKOFF, MAX_BACKOFF, STABLE_RUN};
use crate::host::Host;
use crate::invariants::REPLACES_UNHEALTHY;
use crate::params::{Config, RestartPolicy};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide)
    .with_costs(&[Cost::Peak("restart_count"), Cost::Peak("containers_unhealthy")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "docker-unhealthy" => Reason::decision(Decision::Detect).setting("health_retries"),
        "docker-no-database" => Reason::decision(Decision::Discard).vary("reconnect"),
        "docker-stays-exited" => about_policy(Reason::decision(Decision::Refuse)),
        "docker-compose-fails" => Reason::decision(Decision::Refuse).vary("health_retries"),
        "docker-kills" => Reason::decision(Decision::Discard).adjustable("stop_timeout"),
        "docker-daemon-started" => Reason::decision(Decision::Repair).adjustable("restart"),
        "docker-listening" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn about_policy(reason: Reason) -> Reason {
    reason.adjustable("restart").vary("max_retries")
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(&(node, host)) = context.servers::<Host>().first() else { return };
    reasons.extend(rules(&host.config));
    let clients = context.clients::<Host>();
    let is_cut_off = !clients.is_empty() && !clients.iter().any(|(it, _)| context.are_connected(*it, node));
    let is_any_client_running = clients.iter().any(|(client, _)| context.is_running(*client));
    if !context.is_up(node) {
        return reasons.push(Reason::blocking(Text::new("why-docker-host-down")).by([node]));
    } else if !context.is_running(node) {
        return reasons.push(Reason::blocking(Text::new("why-docker-host-paused")).by([node]));
    } else if is_cut_off && is_any_client_running {
        reasons.push(Reason::blocking(Text::new("why-docker-host-cut-off")).by([node]));
    }
    reasons.extend(daemon_wait(host, context));
    if host.daemon != Daemon::Down {
        let services = host.config.services().iter();
        reasons.extend(services.filter_map(|service| container_wait(host, *service, context)));
    }
    if context.is_slow(node) {
        reasons.push(Reason::degrading(Text::new("why-docker-slow")).by([node]));
    }
    if !context.can_sync(node) {
        reasons.push(Reason::tolerated(Text::new("why-docker-disk")).by([node]));
    }
}

/// Returns the standing rule and the risks.
fn rules(config: &Config) -> Vec<Reason> {
    let policy = match config.restart {
        RestartPolicy::No => "no",
        RestartPolicy::OnFailure => "failure",
        RestartPolicy::Always | RestartPolicy::UnlessStopped => "any",
    };
    let rule = Text::new("why-docker-rule").with("policy", policy);
    let rule =
        Reason::standing_rule(rule.with("watchdog", on_or_off(config.watchdog && config.health_check)));
    let mut rules = vec![rule.setting("restart")];
    if !config.watchdog {
        let risk = Reason::risk(Aspect::Consistency, Text::new("why-docker-only-marks"));
        rules.push(risk.explains(&[REPLACES_UNHEALTHY]).vary("watchdog"));
    }
    rules
}

fn on_or_off(is_on: bool) -> &'static str {
    if is_on { "on" } else { "off" }
}

fn daemon_wait(host: &Host, context: &NarrationContext<'_>) -> Option<Reason> {
    let is_serving = [Service::Db, Service::Web].iter().all(|it| host.containers[*it].is_serving());
    let wait = match host.daemon {
        Daemon::Running => return None,
        Daemon::ShuttingDown => {
            return Some(
                Reason::blocking(Text::new("why-docker-shutdown")).by([HOST.0]).adjustable("live_restore"),
            );
        }
        Daemon::Down if is_serving => Reason::tolerated(Text::new("why-docker-live")).setting("live_restore"),
        Daemon::Down => Reason::blocking(Text::new("why-docker-daemon")),
    };
    Some(wait.timer(HOST.0, context.since(HOST.0, *host.daemon_launched_at), DAEMON_STARTUP))
}

/// Explains why a container does not serve, unless the site does not need it.
fn container_wait(host: &Host, service: Service, context: &NarrationContext<'_>) -> Option<Reason> {
    let (container, config) = (&host.containers[service], &host.config);
    let wait = |id| Reason::blocking(service.text(id));
    let until_task = |wait: Reason| {
        let (scheduled_at, delay) = host.task_spans[service];
        wait.timer(HOST.0, context.since(HOST.0, scheduled_at), delay)
    };
    let starting = |id, limit| wait(id).timer(HOST.0, context.since(HOST.0, container.started_at), limit);
    let is_starting = container.process == Some(Process::Starting);
    Some(match (container.status(), service) {
        (Status::Stopping, _) => until_task(wait("why-docker-stopping")).adjustable("stop_timeout"),
        (_, Service::Db) if is_starting => starting("why-docker-db-starting", config.db_startup),
        (_, Service::Web) if is_starting => starting("why-docker-web-starting", config.web_startup),
        (_, Service::Migrate) if is_starting && host.containers[Service::Web].is_at_rest() => {
            starting("why-docker-migrating", config.migration)
        }
        _ if container.process == Some(Process::Hung) => hung(host, service),
        _ if container.is_at_rest() && host.compose_queue.first() == Some(&service) => {
            wait("why-docker-compose").setting("depends_on")
        }
        _ if service == Service::Migrate || host.compose_queue.contains(&service) => return None,
        (Status::BackingOff { exit_code, .. }, _) => {
            let wait =
                wait("why-docker-backoff").with("code", exit_code).with("first", Arg::Time(FIRST_BACKOFF));
            until_task(wait.with("max", Arg::Time(MAX_BACKOFF)).with("stable", Arg::Time(STABLE_RUN)))
                .vary("reconnect")
        }
        (Status::Created, _) => wait("why-docker-never-started"),
        (Status::Stopped, _) => wait("why-docker-stopped-by-hand"),
        (Status::Exited(code), _) if host.daemon == Daemon::Running => {
            about_policy(wait("why-docker-exited").with("code", code))
        }
        _ => return None,
    })
}

fn hung(host: &Host, service: Service) -> Reason {
    let (container, config) = (&host.containers[service], &host.config);
    let wait = |id| Reason::blocking(service.text(id)).by([HOST.0]);
    if !config.health_check {
        return wait("why-docker-hung-unchecked").vary_together(["health_check", "watchdog"]);
    }
    if container.is_left_unhealthy() {
        return wait("why-docker-left-unhealthy").vary("watchdog");
    }
    wait("why-docker-hung")
        .tally(container.failing_streak.into(), config.health_retries.into())
        .with("interval", Arg::Time(config.health_interval))
        .with("timeout", Arg::Time(config.health_timeout))
        .setting("health_retries")
        .vary_together(
            ["health_interval", "health_timeout"].into_iter().chain((!config.watchdog).then_some("watchdog")),
        )
}
