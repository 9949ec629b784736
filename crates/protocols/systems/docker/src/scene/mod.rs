//! The picture: the host with a tile for the daemon and each container, and their history.

mod timeline;

use netsplit_sim::scene::{
    Board, Chip, Counter, Fill, Flow, Group, Machine, NodeLabel, Note, Process, Scene, SceneContext, Tone,
    duration,
};
use netsplit_sim::text;

use crate::HOST;
use crate::container::{self, Health, Service, Status};
use crate::daemon::Daemon;
use crate::host::Host;
use crate::params::{Config, RestartPolicy};

/// The name of the total of processes that the web container has started.
pub(crate) const WEB_STARTS: &str = "web_starts";

const DAEMON: &str = "dockerd";
const CONTAINER_HUE: u32 = 1;
/// With more clients, their arrows would crowd the map.
const MAX_FLOWS: usize = 6;

pub(crate) fn build(
    host: &Host,
    clients: impl ExactSizeIterator<Item = u32>,
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    scene.columns.push(Group::default().nodes([HOST.0]));
    scene.labels.push(NodeLabel::new(HOST.0, text!("scene-docker-host")).state(policy(&host.config)));
    let containers = host.config.services().iter().rev().map(|service| container_tile(host, *service));
    scene.machines.push(Machine::new(HOST.0, containers.chain([daemon_tile(host, context)]).collect()));
    // The map draws other lines only while messages travel, and a hung container sends none.
    if clients.len() <= MAX_FLOWS {
        let is_hung = host.containers[Service::Web].process == Some(container::Process::Hung);
        let (tone, label) = if is_hung {
            (Tone::Bad, text!("scene-docker-unanswered"))
        } else {
            (Tone::Normal, String::new())
        };
        scene.flows.extend(clients.map(|client| Flow::new(client, HOST.0).tone(tone)));
        if let Some(first) = scene.flows.first_mut() {
            first.label = label;
        }
    }
    scene.board = Some(Board::Clocks(timeline::board(host, context)));
    scene.legend = timeline::legend();
    let serving = host.containers.0.iter().filter(|it| it.is_serving() && context.is_running(HOST.0)).count();
    // Docker's own count omits `docker restart`, so count the processes after the first.
    let initial_starts = if host.config.already_running { 0 } else { 1 };
    let web_restarts = context.total(WEB_STARTS).saturating_sub(initial_starts);
    scene.counters = vec![
        Counter::part(text!("scene-docker-serving"), serving as u64, 2),
        Counter::count(text!("scene-docker-restarts"), web_restarts),
        Counter::failed(context.core.tally.failed, Tone::Bad),
    ];
    scene
}

/// Returns the restart policy as a Compose file states it.
fn policy(config: &Config) -> String {
    match config.restart {
        RestartPolicy::No => "restart: no".to_owned(),
        RestartPolicy::OnFailure if config.max_retries > 0 => {
            format!("restart: on-failure:{}", config.max_retries)
        }
        RestartPolicy::OnFailure => "restart: on-failure".to_owned(),
        RestartPolicy::Always => "restart: always".to_owned(),
        RestartPolicy::UnlessStopped => "restart: unless-stopped".to_owned(),
    }
}

fn appearance(service: Service, status: Status) -> (Fill, Note) {
    let is_job = service == Service::Migrate;
    let (fill, text, tone) = match status {
        Status::Created => (Fill::Missing, text!("scene-docker-created"), Tone::Normal),
        Status::Starting if !is_job => (Fill::Pending, text!("scene-docker-starting"), Tone::Normal),
        Status::Starting | Status::Running => (Fill::Tinted, text!("scene-docker-running"), Tone::Normal),
        Status::Hung => (Fill::Tinted, text!("scene-docker-hung"), Tone::Warning),
        Status::Unhealthy => (Fill::Tinted, text!("scene-docker-unhealthy"), Tone::Bad),
        Status::Stopping => (Fill::Hatched, text!("scene-docker-stopping"), Tone::Normal),
        Status::BackingOff { delay, .. } => {
            (Fill::Hatched, text!("scene-docker-backoff", delay = duration(delay)), Tone::Warning)
        }
        Status::Exited(0) if is_job => (Fill::Missing, text!("scene-docker-completed"), Tone::Normal),
        Status::Exited(code) => (Fill::Missing, text!("scene-docker-exited", code = code), Tone::Bad),
        Status::Stopped => (Fill::Missing, "docker stop".to_owned(), Tone::Warning),
        Status::Gone => (Fill::Missing, text!("scene-docker-down"), Tone::Bad),
    };
    (fill, Note::new(text, tone))
}

fn container_tile(host: &Host, service: Service) -> Process {
    let container = &host.containers[service];
    let (fill, mut state) = appearance(service, container.status());
    if container.is_at_rest() && host.compose_queue.contains(&service) {
        state = Note::new(text!("scene-docker-waiting"), Tone::Waiting);
    } else if container.status() == Status::Running && container.health == Some(Health::Healthy) {
        state = Note::new(text!("scene-docker-healthy"), Tone::Good);
    }
    let purpose = match service {
        Service::Web => text!("scene-docker-web"),
        Service::Db => text!("scene-docker-db"),
        Service::Migrate => String::new(),
    };
    Process::new(
        Chip::new(service.name()).id(service.name()).detail(purpose).hue(CONTAINER_HUE).fill(fill),
        state,
    )
}

fn daemon_tile(host: &Host, context: &SceneContext<'_>) -> Process {
    let (fill, text, tone) = match host.daemon {
        Daemon::Running => (Fill::Tinted, text!("scene-docker-running"), Tone::Normal),
        Daemon::ShuttingDown => (Fill::Hatched, text!("scene-docker-stopping"), Tone::Warning),
        Daemon::Down if context.is_up(HOST.0) => {
            (Fill::Pending, text!("scene-docker-starting"), Tone::Warning)
        }
        Daemon::Down => (Fill::Missing, text!("scene-docker-down"), Tone::Bad),
    };
    Process::new(
        Chip::new(DAEMON).id(DAEMON).detail(text!("scene-docker-daemon")).fill(fill),
        Note::new(text, tone),
    )
}
