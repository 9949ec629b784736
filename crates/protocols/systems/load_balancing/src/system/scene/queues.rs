//! The queue board: one tray for each backend, between the balancers' queue and the database.

use netsplit_sim::scene::{Board, Chip, Fill, Header, Note, Phase, Queue, Scene, Tone, Tray, count};
use netsplit_sim::text;

use super::demand::Demand;
use super::pool::{Member, Pool};
use super::{REQUEST_HUE, labels};

/// The width of the backends' trays, relative to the other columns.
const BACKEND_WEIGHT: u32 = 3;

pub(super) fn add_board(scene: &mut Scene, pool: &Pool<'_>, demand: &Demand) {
    let mut phases = Vec::from_iter(demand.overdue.map(overdue_requests));
    if pool.config.limits_connections() {
        phases.push(balancer_queue(pool));
    }
    let trays = pool.present().map(|backend| tray(pool, backend, backend_header(pool, backend))).collect();
    let header = Header::new(text!("scene-lb-backends")).note(text!("scene-lb-with-shares"));
    phases.push(Phase::new(header, trays).weight(BACKEND_WEIGHT));
    if let Some(database) = &pool.database {
        phases.push(Phase::new(Header::node(database.node), vec![tray(pool, database, Header::default())]));
    }
    let queue = Queue::new(text!("scene-lb-queues"), "scene-lb-scale", phases);
    scene.board = Some(Board::Queue(queue.subtitle(demand.past_slowdown(pool).unwrap_or_default())));
    scene.legend = vec![
        Chip::new(text!("scene-lb-legend-serving")).hue(REQUEST_HUE).fill(Fill::Tinted),
        Chip::new(text!("scene-lb-legend-queued")).hue(REQUEST_HUE),
        Chip::new(text!("scene-lb-legend-failed")).tone(Tone::Bad),
        Chip::new(text!("scene-lb-legend-unanswered")).hue(REQUEST_HUE).fill(Fill::Pending),
    ];
}

fn overdue_requests(overdue: u64) -> Phase<Tray> {
    let tone = if overdue >= labels::LONG_QUEUE { Tone::Warning } else { Tone::Normal };
    let tray = Tray::new(Header::default().id("overdue")).with(overdue, 0, Fill::Solid);
    let tray = tray.note(Note::new(text!("scene-lb-not-measured", count = count(overdue)), tone));
    let header = Header::new(text!("scene-lb-overdue")).note(text!("scene-lb-paced"));
    Phase::new(header, vec![tray]).weight(BACKEND_WEIGHT)
}

fn balancer_queue(pool: &Pool<'_>) -> Phase<Tray> {
    let waiting: u64 = pool.balancers.iter().map(|(_, balancer)| balancer.ledger().waiting).sum();
    let tray = Tray::new(Header::default().id("balancer-queue")).with(waiting, REQUEST_HUE, Fill::Solid);
    let tray = tray.note(text!("scene-lb-queued", count = count(waiting)));
    Phase::new(Header::new(text!("scene-lb-balancer")), vec![tray])
}

fn backend_header(pool: &Pool<'_>, backend: &Member<'_>) -> Header {
    let share = pool.share(backend).map(|share| text!("scene-lb-percent", percent = share));
    Header::node(backend.node).note(share.unwrap_or_default())
}

/// Fills a tray in the order in which its requests will finish.
fn tray(pool: &Pool<'_>, member: &Member<'_>, header: Header) -> Tray {
    let jobs = &member.jobs;
    // A backend that fails fast holds nothing, so its tray shows the errors that it has just returned.
    let errors = if member.server.failing { jobs.recent_errors } else { 0 };
    Tray::new(header.id(format!("queue-{}", pool.context.name(member.node))))
        .with(errors + jobs.abandoned(), REQUEST_HUE, Fill::Lost)
        .with(jobs.running - jobs.running_abandoned, REQUEST_HUE, Fill::Hatched)
        .with(jobs.queued - jobs.queued_abandoned, REQUEST_HUE, Fill::Solid)
        .with(member.undelivered_attempts, REQUEST_HUE, Fill::Pending)
        .note(labels::state(pool, member))
}
