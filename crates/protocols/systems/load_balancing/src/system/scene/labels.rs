//! Says what each node is doing.

use netsplit_sim::scene::{NodeLabel, Note, Tone, count, duration};
use netsplit_sim::text;
use netsplit_sim::time::{Nanos, SECOND};

use super::REQUEST_HUE;
use super::pool::{Member, Pool};
use crate::system::balancer::Balancer;
use crate::system::router::Router;
use netsplit_parts::client::{Client, ScheduleBacklog};

/// A queue of this length is a warning, unless it is short for the number of workers.
pub(super) const LONG_QUEUE: u64 = 10;
/// A request is slow once it has taken this many mean service times.
const SLOW_FACTOR: f64 = 5.0;
/// A client is pointed out if it sends this many times its even share of the requests.
const BUSY_CLIENT_FACTOR: u64 = 3;
/// The number of requests after which the clients' shares are meaningful.
const MIN_REQUESTS_FOR_SHARES: u64 = 100;
/// A paced client is pointed out once it is this far behind its schedule.
const NOTICEABLE_LAG: Nanos = SECOND / 2;

pub(super) fn all(pool: &Pool<'_>, clients: &[(usize, &Client)]) -> Vec<NodeLabel> {
    let mut labels = client_labels(pool, clients);
    for (node, router) in &pool.routers {
        let method = if router.config.maglev { "Maglev" } else { "ECMP" };
        labels.push(NodeLabel::new(*node, text!("scene-lb-router")).state(method.to_owned()));
    }
    for (node, balancer) in &pool.balancers {
        // Behind a router, each balancer has the color of its clients on the board.
        let hue = if pool.routers.is_empty() { REQUEST_HUE } else { node + 1 };
        let label = NodeLabel::new(*node, text!("scene-lb-balancer")).hue(hue);
        labels.push(label.state(balancer_state(pool, *node, balancer)));
    }
    for backend in pool.present() {
        let hue = if pool.is_ejected(backend) || backend.server.draining { 0 } else { REQUEST_HUE };
        let kind = if backend.server.config.settings.backup {
            text!("scene-lb-backup")
        } else {
            text!("scene-lb-backend")
        };
        let label = NodeLabel::new(backend.node, kind).hue(hue);
        labels.push(label.state(state(pool, backend)).queued(backend.jobs.queued));
    }
    for backend in pool.backends.iter().filter(|backend| pool.is_out_of_service(backend)) {
        let label = NodeLabel::new(backend.node, text!("scene-lb-backend")).hue(0);
        labels.push(label.state(text!("scene-lb-out-of-service")));
    }
    if let Some(database) = &pool.database {
        let label = NodeLabel::new(database.node, text!("scene-lb-database")).hue(REQUEST_HUE);
        labels.push(label.state(state(pool, database)).queued(database.jobs.queued));
    }
    labels
}

/// Describes a backend or the database, worst news first.
pub(super) fn state(pool: &Pool<'_>, member: &Member<'_>) -> Note {
    let Member { jobs, server, .. } = member;
    let bad = |text: String| Note::new(text, Tone::Bad);
    if pool.is_ejected(member) {
        bad(text!("scene-lb-ejected"))
    } else if !member.ejected_by.is_empty() {
        let text =
            text!("scene-lb-ejected-by", count = member.ejected_by.len(), total = pool.live_balancers());
        Note::new(text, Tone::Warning)
    } else if member.undelivered_attempts > 0 {
        bad(text!("scene-lb-unanswered", count = count(member.undelivered_attempts)))
    } else if !pool.context.is_up(member.node) {
        if server.is_database() || pool.is_on_standby(member) {
            Note::default()
        } else {
            bad(text!("scene-lb-still-in-rotation"))
        }
    } else if server.failing {
        bad(text!("scene-lb-failing", count = count(jobs.recent_errors)))
    } else if jobs.running_abandoned * 2 > jobs.running && jobs.queued_abandoned > 0 {
        bad(text!("scene-lb-overloaded", abandoned = count(jobs.abandoned()), total = count(jobs.total())))
    } else if jobs.recent_errors > 0 && server.config.database.is_some_and(|node| !pool.context.is_up(node.0))
    {
        bad(text!("scene-lb-no-database"))
    } else if server.draining {
        Note::new(text!("scene-lb-draining"), Tone::Waiting)
    } else {
        load(pool, member)
    }
}

/// Describes the load of a backend that is working.
fn load(pool: &Pool<'_>, member: &Member<'_>) -> Note {
    let Member { jobs, server, .. } = member;
    let settings = &server.config.settings;
    let queued = count(jobs.queued);
    let is_long = jobs.queued >= LONG_QUEUE.max(u64::from(settings.workers));
    let incarnation = pool.context.core.nodes[member.node as usize].incarnation;
    let is_cold = server.cold_cache_factor(pool.context.status(member.node).elapsed, incarnation) > 1.0;
    let is_slow =
        server.config.database.is_none() && jobs.oldest as f64 > settings.service.mean() * SLOW_FACTOR;
    if settings.queue_limit > 0 && jobs.queued >= u64::from(settings.queue_limit) {
        Note::new(text!("scene-lb-full", count = queued), Tone::Bad)
    } else if is_cold {
        Note::new(text!("scene-lb-cold", count = queued), Tone::Warning)
    } else if is_long && jobs.blocked * 2 > jobs.running {
        Note::new(text!("scene-lb-blocked", count = queued), Tone::Warning)
    } else if jobs.queued > 0 {
        Note::new(
            text!("scene-lb-queued", count = queued),
            if is_long { Tone::Warning } else { Tone::Normal },
        )
    } else if is_slow && settings.workers > 1 {
        Note::new(text!("scene-lb-slow-request", time = duration(jobs.oldest)), Tone::Warning)
    } else if jobs.running > 0 {
        text!("scene-lb-serving", count = count(jobs.running)).into()
    } else if pool.is_on_standby(member) {
        text!("scene-lb-standby").into()
    } else {
        text!("scene-lb-idle").into()
    }
}

fn balancer_state(pool: &Pool<'_>, node: u32, balancer: &Balancer) -> Note {
    let ledger = balancer.ledger();
    let retries = balancer.retries_in_flight();
    if balancer.is_in_panic() {
        Note::new(text!("scene-lb-panic"), Tone::Warning)
    } else if pool.present().all(|backend| backend.ejected_by.contains(&node)) {
        Note::new(text!("scene-lb-no-backend"), Tone::Bad)
    } else if retries >= LONG_QUEUE {
        Note::new(text!("scene-lb-retrying", count = count(retries)), Tone::Warning)
    } else if ledger.waiting > 0 {
        Note::new(text!("scene-lb-queued", count = count(ledger.waiting)), Tone::Waiting)
    } else if let Some(missing) = balancer.missing_parts() {
        let total = pool.config.tiers.fan_out;
        Note::new(text!("scene-lb-parts", count = total - missing, total = total), Tone::Waiting)
    } else {
        text!("scene-lb-open", count = count(ledger.open)).into()
    }
}

/// Labels the clients that stand out. The others show their latest outcome.
fn client_labels(pool: &Pool<'_>, clients: &[(usize, &Client)]) -> Vec<NodeLabel> {
    let sent = |client: &Client| client.counts().ok + client.counts().failed + client.in_flight() as u64;
    let total: u64 = clients.iter().map(|(_, client)| sent(client)).sum();
    let router = pool.router();
    let label = |(index, (node, client)): (usize, &(usize, &Client))| {
        let is_busy = sent(client) * clients.len() as u64 > total * BUSY_CLIENT_FACTOR;
        let text = match router.and_then(|router| new_balancer(pool, router, index)) {
            Some(balancer) => text!("scene-lb-moved-to", node = pool.context.name(balancer)),
            None if is_busy && total >= MIN_REQUESTS_FOR_SHARES => {
                text!("scene-lb-busy-client", percent = sent(client) * 100 / total)
            }
            None => client_backlog(client, pool.context.status(*node as u32).elapsed)?,
        };
        Some(NodeLabel::new(*node as u32, String::new()).state(Note::new(text, Tone::Warning)))
    };
    clients.iter().enumerate().filter_map(label).collect()
}

/// Describes a client that is behind its schedule, or whose open requests are mostly retries.
fn client_backlog(client: &Client, elapsed: Nanos) -> Option<String> {
    if let Some(ScheduleBacklog { delay: lag, .. }) =
        client.schedule_backlog(elapsed).filter(|backlog| backlog.delay >= NOTICEABLE_LAG)
    {
        return Some(text!("scene-lb-behind-schedule", time = duration(lag)));
    }
    let retries = client.retries_in_flight()?;
    (retries > 1 && retries * 2 >= client.in_flight() as u64)
        .then(|| text!("scene-lb-retrying", count = count(retries)))
}

/// Returns a client's balancer, if the router's last change moved the client there.
fn new_balancer(pool: &Pool<'_>, router: &Router, client: usize) -> Option<u32> {
    let before = router.previous_balancers.get(client).copied().flatten()?;
    router.balancer(*pool.config.flows.get(client)?).filter(|balancer| *balancer != before)
}
