//! Measures what goes on inside a part: its workers, its queue, its tokens, its circuit breakers, its cache hits and its charges.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::design::{
    Effect, Ending, Finding, Occupancy, PartStats, RequestOutcomes, Resource, Run, Span, SpanKind,
};
use netsplit_lab::scenario::design::Category;

use super::graph::leaf_paths;
use super::status::{Harm, Status};
use crate::ui::util::format;

/// Some of the things that a [`Gauge`] counts.
pub struct Share {
    pub count: u64,
    /// The count with its noun.
    pub label: String,
    /// The CSS class of its cells.
    pub tone: &'static str,
}

/// One aspect of a part, which is drawn as a block of cells.
pub struct Gauge {
    pub title: String,
    pub shares: Vec<Share>,
}

/// The circuit breakers with which a service's instances guard one step.
pub struct Breaker {
    pub is_open: bool,
    pub label: String,
}

/// The inside of one part.
pub struct Mechanism {
    pub part: usize,
    /// The most telling first.
    pub gauges: Vec<Gauge>,
    pub breakers: Vec<Breaker>,
}

fn share(id: &str, count: u64, tone: &'static str, target: &str) -> Share {
    let args = [("count", count.to_string()), ("target", target.to_owned())];
    Share { count, label: translate(&format!("mechanism-{id}"), &args), tone }
}

fn gauge(id: &str, mut shares: Vec<Share>) -> Option<Gauge> {
    shares.retain(|share| share.count > 0);
    (!shares.is_empty()).then(|| Gauge { title: translate(&format!("mechanism-{id}"), &[]), shares })
}

impl Mechanism {
    pub fn measure(run: &Run<'_>, status: &Status, part: usize) -> Self {
        let stats = &status.parts[part];
        let buckets = token_buckets(run, part);
        let calls = recent_calls(run, part, !buckets.is_empty());
        let has_better_gauge = stats.hit_rate.is_some()
            || !buckets.is_empty()
            || run.design().effect_of(part) == Some(Effect::Charge);
        let mut gauges = [
            harm(run, status, part),
            // The workers of a cache, a rate-limited part or a payment provider matter only once they run out.
            capacity(run, stats, part).filter(|_| !has_better_gauge || stats.queued > 0),
            connections(run, stats, part),
            gauge("queue", vec![share("queued", stats.queued.into(), "queued", "")]),
            outcomes(&calls),
        ];
        // A board may show only the first gauges. If nothing has gone wrong at the part, `harm` moves to the end.
        // Otherwise it stays first, and `capacity` moves there.
        if status.findings.iter().all(|harm| harm.part != part) {
            gauges.rotate_left(1);
        } else {
            gauges[1..].rotate_left(1);
        }
        let mut gauges: Vec<Gauge> = buckets
            .into_iter()
            .chain(multiplied_calls(run, part))
            .chain(gauges.into_iter().flatten())
            .collect();
        if let Some([page_views, orders]) = run.page_views_and_orders(part) {
            // These two include the queue and the calls, so only the first of the other gauges precedes them.
            gauges.truncate(1);
            gauges.extend([requests("page-views", page_views), requests("orders", orders)]);
        }
        Self { part, gauges, breakers: breakers(run, status, part) }
    }
}

/// The calls to a part that ended in the last second.
fn recent_calls<'a>(run: &'a Run<'_>, part: usize, has_rate_limit: bool) -> Vec<&'a Span> {
    let is_recent = |span: &&Span| span.end + PartStats::WINDOW > run.now();
    // A load balancer records no attempts, so a part with a rate limit counts the calls that it has received.
    let kind = if has_rate_limit { SpanKind::Serve } else { SpanKind::Attempt };
    let is_call = |span: &&Span| {
        usize::from(span.target) == part && (span.kind == kind || span.kind == SpanKind::Request)
    };
    run.ended_spans().take_while(is_recent).filter(is_call).collect()
}

/// The breakers of each of a service's steps that has them.
fn breakers(run: &Run<'_>, status: &Status, part: usize) -> Vec<Breaker> {
    let stats = &status.parts[part];
    let paths = leaf_paths(&status.design.parts[part]);
    let breaker = |index: usize| {
        let step = &run.design().parts[part].steps[index];
        let open = run.open_breakers(part, index);
        let mut target = run.design().parts[step.to].title.clone();
        if let Some(endpoint) = paths.get(index).and_then(|path| path.endpoint) {
            target = format!("{target} ({})", status.design.parts[part].endpoints[endpoint].name);
        }
        let args = [("target", target), ("count", open.to_string()), ("all", stats.nodes.to_string())];
        (step.config.breaker > 0)
            .then(|| Breaker { is_open: open > 0, label: translate("mechanism-breaker", &args) })
    };
    (0..run.design().parts[part].steps.len()).filter_map(breaker).collect()
}

/// The outcomes of one kind of request. The gauge keeps its place even if there are none.
fn requests(id: &str, outcomes: RequestOutcomes) -> Gauge {
    let limit = format::duration(RequestOutcomes::FAST);
    let mut shares = vec![
        share("fast", outcomes.fast, "good", &limit),
        share("slow", outcomes.slow, "bad other", ""),
        share("failed", outcomes.failed, "bad", ""),
        share("queued-now", outcomes.queued, "queued", ""),
    ];
    shares.retain(|share| share.count > 0);
    Gauge { title: translate(&format!("mechanism-{id}"), &[]), shares }
}

/// The calls that one failed request has caused, if several layers retry.
fn multiplied_calls(run: &Run<'_>, part: usize) -> Option<Gauge> {
    let origins = run.multiplied_calls(part)?;
    let shares = vec![
        share("first-attempts", origins.first_attempts, "waiting", ""),
        share("caller-retries", origins.retries, "queued", ""),
        share("upstream-retries", origins.from_upstream_retries, "bad", ""),
    ];
    let total: u64 = shares.iter().map(|share| share.count).sum();
    Some(Gauge { title: translate("mechanism-multiplied", &[("count", total.to_string())]), shares })
}

/// The tokens of a part's rate limits. If there are too many, it keeps those that are running out.
fn token_buckets(run: &Run<'_>, part: usize) -> Vec<Gauge> {
    const MAX_LIMITS: usize = 2;
    let mut limits = run.tokens(part);
    while limits.len() > MAX_LIMITS {
        limits.remove(limits.iter().rposition(|it| it.available * 2 > it.capacity).unwrap_or(MAX_LIMITS));
    }
    let gauges = limits.iter().map(|limit| {
        let mut title = translate("mechanism-tokens", &[]);
        let clients = limit.clients.map(|part| run.design().parts[part].title.as_str());
        for owner in clients.into_iter().chain(limit.endpoint) {
            title = format!("{title} · {owner}");
        }
        let used = share("tokens-used", limit.capacity - limit.available, "idle", "");
        Gauge { title, shares: vec![share("tokens-left", limit.available, "waiting", ""), used] }
    });
    gauges.collect()
}

/// The pools to the database for which a service has the fewest connections left, if they are its busiest resource.
fn connections(run: &Run<'_>, stats: &PartStats, part: usize) -> Option<Gauge> {
    let parts = &run.design().parts;
    let stores = parts[part].steps.iter().filter(|_| stats.resource == Some(Resource::Connections));
    let pools =
        stores.map(|step| (step.to, run.connection_pools(part, step.to).into_iter().sum::<Occupancy>()));
    let (store, pool) = pools.max_by_key(|(_, pool)| (pool.busy + pool.waiting, pool.total))?;
    let busy = share("waiting", pool.busy.into(), "waiting", &parts[store].title);
    gauge("connections", vec![busy, share("idle", pool.total.saturating_sub(pool.busy).into(), "idle", "")])
}

/// The workers and what they wait for, or the load of the processor or the disk if that is busier.
fn capacity(run: &Run<'_>, stats: &PartStats, part: usize) -> Option<Gauge> {
    let (workers, parts) = (run.workers(part), &run.design().parts);
    let busy_tone = if stats.queued > 0 { "queued" } else { "working" };
    if workers.total == 0
        || stats.resource == Some(Resource::Cpu)
        || parts[part].category == Category::GlobalBalancer
    {
        let percent = (stats.load?.min(1.0) * 100.0).round() as u64;
        let shares =
            vec![share("load-busy", percent, busy_tone, ""), share("load-idle", 100 - percent, "idle", "")];
        return gauge(if stats.resource == Some(Resource::Disk) { "disk" } else { "processor" }, shares);
    }
    let waiting_for = |target: usize| -> u32 {
        parts[part]
            .steps
            .iter()
            .zip(&workers.in_step)
            .filter(|(step, _)| step.to == target)
            .map(|(_, count)| count)
            .sum()
    };
    let mut targets: Vec<usize> = (0..parts.len()).collect();
    netsplit_lab::small::sort_by_key(&mut targets, |target| u64::from(u32::MAX - waiting_for(*target)));
    let tones = ["waiting"].into_iter().chain(std::iter::repeat("waiting other"));
    let waiting =
        |(target, tone): (usize, _)| share("waiting", waiting_for(target).into(), tone, &parts[target].title);
    let mut shares: Vec<Share> = targets.into_iter().zip(tones).map(waiting).collect();
    shares.push(share(
        "working",
        workers.busy.saturating_sub(workers.in_step.iter().sum()).into(),
        "working",
        "",
    ));
    shares.push(share("idle", workers.total.saturating_sub(workers.busy).into(), "idle", ""));
    gauge("workers", shares)
}

/// How the calls of the last second ended.
fn outcomes(calls: &[&Span]) -> Option<Gauge> {
    let kind_of = |span: &Span| match span.ending {
        Ending::Hit => "hits",
        Ending::Miss => "misses",
        Ending::BreakerOpen => "blocked",
        ending if ending.is_failure() && span.attempt > 0 => "failed-retries",
        Ending::Timeout | Ending::DeadlineExceeded => "timed-out",
        Ending::Overload | Ending::RateLimited | Ending::Shed | Ending::TooManyConnections => "rejected",
        ending if ending.is_failure() => "failed",
        _ if span.attempt > 0 => "retries",
        _ => "succeeded",
    };
    let has_lookups = calls.iter().any(|span| matches!(span.ending, Ending::Hit | Ending::Miss));
    let kinds = [
        ("hits", "good"),
        ("misses", "queued"),
        ("succeeded", "good"),
        ("retries", "good other"),
        ("timed-out", "bad"),
        ("rejected", "queued"),
        ("failed", "bad"),
        ("failed-retries", "bad other"),
        ("blocked", "idle"),
    ];
    let count =
        |(id, tone)| share(id, calls.iter().filter(|span| kind_of(span) == id).count() as u64, tone, "");
    // A cache's other successes are fills and deletions.
    let shares =
        kinds.into_iter().filter(|(id, _)| !(has_lookups && *id == "succeeded")).map(count).collect();
    gauge(if has_lookups { "lookups" } else { "calls" }, shares)
}

/// A payment provider's charges, or else the data that has gone wrong at a part.
fn harm(run: &Run<'_>, status: &Status, part: usize) -> Option<Gauge> {
    if run.design().effect_of(part) == Some(Effect::Charge) {
        let (twice, unshipped) =
            (run.duplicate_charges_at(part), run.findings_at(Finding::Unshipped, part) as u64);
        let totals = &status.parts[part].totals;
        let others = totals.effects.saturating_sub(twice + unshipped + totals.undone);
        let shares = vec![
            share("refunded", totals.undone, "idle", ""),
            share("charged-twice", twice, "bad", ""),
            share("unshipped", unshipped, "bad other", ""),
            share(if others == totals.effects { "charged" } else { "charged-other" }, others, "working", ""),
        ];
        return gauge("charges", shares);
    }
    let finding = |Harm { subject, count, .. }: &Harm| Share {
        count: *count,
        label: subject.headline(*count),
        tone: "bad",
    };
    gauge("harm", status.findings.iter().filter(|harm| harm.part == part).map(finding).collect())
}
