//! [`Evidence`]: the symptoms of each part during one window. Every threshold for a symptom is here.

use netsplit_sim::distribution::Distribution;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::dependencies::Memo;
use super::limits::LimitSymptoms;
use super::observer::{Baseline, Mark, TICK};
use super::outage::{Outage, OutageKind, Rival};
use super::suspects::Suspect;
use super::{Cause, Finding, Slowdown};
use crate::ledger::activity::{Activity, PartActivity, Sum, Work};
use crate::report::Run;
pub(super) use crate::report::load::SATURATED;
use crate::report::load::{Resource, Usage, busiest, mean_load, rare_sample};
use crate::spec::Category;

/// The load from which a consumer with a backlog counts as saturated. It rests while it fetches the next batch.
const SATURATED_CONSUMER: f64 = 0.7;
/// The queue length from which a resource counts as saturated, even if its average load has not caught up yet.
pub(super) const LONG_QUEUE: u32 = 20;
/// The load below which a queue at a database or a broker is only a batch that has just arrived.
const IDLE_SERVER: f64 = 0.1;
/// The backlog from which a busy disk counts as saturated.
const LONG_DISK_WAIT: Nanos = 5 * MILLISECOND;
/// The wait from which a disk counts as slow, and the load from which writes then queue up for it.
const SLOW_DISK_WAIT: Nanos = 20 * MILLISECOND;
const SATURATED_SLOW_DISK: f64 = 0.7;
/// The share of a delay for which a processor or a disk must have been busy in order to account for it.
const BUSY_SHARE: f64 = 0.25;
/// How many times its usual duration something must take to count as slow.
pub(super) const SLOW_FACTOR: u64 = 3;
/// The extra time per call from which that matters by itself.
pub(super) const NOTICEABLE_DELAY: Nanos = 10 * MILLISECOND;
/// The extra time of all calls together that may be chance.
const CHANCE_DELAY: Nanos = 100 * MILLISECOND;
/// The number of calls that make a baseline.
const BASELINE_CALLS: u64 = 5;
/// The time from publishing a record to its result from which a job without windows counts as behind.
const LONG_JOB_LATENCY: Nanos = 2 * SECOND;
/// How long after its end an outage can still explain symptoms.
pub(super) const RECOVERY: Nanos = 10 * SECOND;
/// The number of healthy seconds after which a database is known to tolerate its outage.
const TOLERATED_SECONDS: u32 = 3;
/// The same if its network is slow. The first of those seconds may have ended just after the outage began.
const TOLERATED_SECONDS_IF_LATE: u32 = 2;
/// How long a part may take to become ready when the run begins.
pub(super) const STARTUP: Nanos = 5 * SECOND;
/// The harm of one waiting message, relative to a failed call.
const HARM_PER_MESSAGE: f64 = 0.1;
/// The harm of all failed calls to a part that no request depends on, apart from the time that they take. It is
/// enough for an incident, but does not outweigh a problem that users notice.
pub(super) const HARM_OF_TOLERATED_FAILURES: f64 = 1.0;
/// The harm of a job that keeps failing, apart from its backlog.
const HARM_OF_STALL: f64 = 1.0;

/// The symptoms of one part. A service also has those of the calls through its load balancer or cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Symptoms {
    /// The outage that is most likely to explain its symptoms.
    pub suspect: Option<Suspect>,
    /// That outage began at the very end of the window.
    pub is_outage_new: bool,
    /// It can tolerate that outage, and there is evidence of another cause.
    pub is_outage_incidental: bool,
    /// It has an outage, and messages between its other nodes are late.
    pub has_slow_network: bool,
    /// See [`PartMemory::troubled_since`](super::observer::PartMemory::troubled_since).
    pub troubled_since: Option<Nanos>,
    /// Calls to it fail, or an open circuit breaker blocks them.
    pub is_failing: bool,
    pub has_timeouts: bool,
    /// Calls to it fail quickly, although it has not answered them with an error.
    pub refuses_calls: bool,
    /// The time that calls to it spent outside its workers and queues. For an existing system, that is all of it.
    pub transit_time: Nanos,
    /// That time per call, if it is unusually long.
    pub delay: Option<Slowdown>,
    /// Its slowest node, if that node's own work takes unusually long.
    pub slow_node: Option<(u32, Slowdown)>,
    pub busiest: Option<Usage>,
    pub saturated: Option<Usage>,
    pub limits: LimitSymptoms,
    /// The messages that it has yet to work on, if it is a consumer or a job.
    pub waiting: u32,
    /// That backlog is long.
    pub is_behind: bool,
    pub is_catching_up: bool,
    pub is_starting: bool,
    /// See [`Finding::harm`](super::Finding::harm).
    pub harm: f64,
}

impl Symptoms {
    pub(super) fn outage(&self) -> Option<Outage> {
        self.suspect.map(|suspect| suspect.outage)
    }

    /// Returns its slow node, if the slowdown would matter even to a part with free workers.
    pub(super) fn noticeably_slow_node(&self) -> Option<(u32, Slowdown)> {
        self.slow_node.filter(|(_, slowdown)| slowdown.mean >= slowdown.usual + NOTICEABLE_DELAY)
    }

    pub(super) fn is_slow(&self) -> bool {
        self.delay.is_some() || self.noticeably_slow_node().is_some()
    }

    pub(super) fn is_troubled(&self) -> bool {
        self.is_failing
            || self.is_slow()
            || self.saturated.is_some()
            || self.is_behind
            || self.limits.limit.is_some()
    }

    /// Returns true if the window shows how fast the part usually is.
    pub(super) fn is_calm(&self) -> bool {
        self.delay.is_none() && self.saturated.is_none() && !self.has_timeouts && !self.is_starting
    }
}

pub(super) struct Evidence<'a> {
    pub run: Run<'a>,
    /// The calls and the work during the window.
    pub activity: Activity,
    pub start: Nanos,
    duration: Nanos,
    pub parts: Vec<Symptoms>,
    pub memos: Vec<Memo>,
}

pub(super) fn seconds(time: Nanos) -> f64 {
    time as f64 / SECOND as f64
}

impl<'a> Run<'a> {
    /// Returns the sums of any period, without symptoms.
    pub(super) fn window(&self, start: &Mark, end: &Mark) -> Evidence<'a> {
        let (activity, duration) = (end.activity.since(&start.activity), (end.time - start.time).max(1));
        let memos = vec![Memo::default(); self.design().parts.len()];

        Evidence { memos, run: *self, activity, start: start.time, duration, parts: Vec::new() }
    }

    /// Returns the evidence of the window from `start` to `end`, which is now. A part counts as failing if more
    /// than the fraction `tolerated_failures` of the calls to it fail.
    pub(super) fn evidence(&self, start: &Mark, end: &Mark, tolerated_failures: f64) -> Evidence<'a> {
        let mut evidence = self.window(start, end);
        let parts = 0..self.design().parts.len();
        evidence.parts =
            parts.clone().map(|part| evidence.symptoms(part, start, end, tolerated_failures)).collect();
        for router in parts {
            let Some(service) = self.design().routed_service(router) else { continue };
            evidence.parts[router].limits = evidence.limit_symptoms(router, start, end);
            let outer = evidence.parts[router].clone();
            let inner = &mut evidence.parts[service];
            inner.is_failing |= outer.is_failing;
            inner.has_timeouts |= outer.has_timeouts;
            inner.refuses_calls |= outer.refuses_calls;
            inner.delay = inner.delay.or(outer.delay);
            inner.is_outage_incidental &= !outer.refuses_calls;
            inner.is_failing |= inner.suspect.is_some() && (inner.has_timeouts || inner.refuses_calls);
        }
        evidence
    }
}

impl Evidence<'_> {
    pub(super) fn sums(&self, part: usize) -> &PartActivity {
        &self.activity.parts[part]
    }

    /// Returns the mean time of the calls that a part finished in the window, including its queue and its steps.
    pub(super) fn mean_serve_time(&self, part: usize) -> Nanos {
        let sums = self.sums(part);
        sums[Sum::ServedTime] / sums[Sum::Served].max(1)
    }

    /// Returns the share of retries among the calls to a part, or to its router.
    pub(super) fn retry_share(&self, part: usize) -> f64 {
        let called = self.sums(self.run.design().entry_point(part));
        called[Sum::Retries] as f64 / called[Sum::Calls].max(1) as f64
    }

    /// Returns the messages that wait for a consumer or a job that is behind, or else the calls in the queues of a part
    /// and of its load balancer.
    pub(super) fn queue_length(&self, part: usize) -> u32 {
        let waiting_calls = |part: usize| self.run.waiting_calls(part, &self.run.usages(part));
        if self.parts[part].is_behind {
            self.parts[part].waiting
        } else {
            waiting_calls(part) + self.run.design().router_of(part).map_or(0, waiting_calls)
        }
    }

    /// Returns the load balancer in which calls to a service wait for a free connection.
    pub(super) fn queueing_balancer(&self, service: usize) -> Option<usize> {
        self.run.design().router_of(service).filter(|router| self.run.has_connection_limit(*router))
    }

    /// Returns the rate at which calls join the queues that [`Self::queue_length`] counts.
    pub(super) fn arrival_rate(&self, part: usize) -> f64 {
        self.run.stats(self.queueing_balancer(part).unwrap_or(part)).rate
    }

    /// Rates how well this window shows a finding, so that an incident can take its figures from the best one.
    pub(super) fn severity(&self, finding: &Finding) -> f64 {
        match finding.cause {
            // Its sentence calls this mean the peak. A delay's mean is unreliable in a second with few calls.
            Cause::Slow(_, slowdown) => slowdown.mean as f64,
            // The queue can be longest after the calls that filled it have stopped coming.
            Cause::Saturated(_) if !self.parts[finding.part].is_behind => self.arrival_rate(finding.part),
            Cause::DoomedOrders(orders) => orders.count.into(),
            Cause::JobRestarts => self.run.ledger().observer.parts[finding.part].job.restarts as f64,
            _ => finding.harm,
        }
    }

    fn symptoms(&self, part: usize, start: &Mark, end: &Mark, tolerated_failures: f64) -> Symptoms {
        let (run, sums) = (&self.run, self.sums(part));
        if run.design().parts[part].category == Category::Users {
            return Symptoms::default();
        }
        let memory = &run.ledger().observer.parts[part];
        let suspects = run.suspects(part);
        let suspect = suspects.most_likely();
        let outage = suspect.map(|suspect| suspect.outage);
        // Calls that were stuck when the part became ready can still time out a second later.
        let was_unready = memory.unready_at.is_some_and(|at| start.time < at + SECOND + TICK);
        let is_starting = start.time < STARTUP && (was_unready || run.is_unready(part, end));

        let (served, serve_time) = match run.design().routed_service(part) {
            Some(service) => (self.sums(service), self.sums(service)[Sum::DelegatedTime]),
            None => (sums, sums[Sum::DirectTime]),
        };
        // An expired deadline counts only against a part that has an outage.
        let expired = if outage.is_some_and(|outage| !outage.is_over) { sums[Sum::Expired] } else { 0 };
        let failed = (sums[Sum::Failed] + expired).max(sums[Sum::Errors] + sums[Sum::RateLimited])
            + sums[Sum::Blocked];
        let ended = (sums[Sum::Succeeded] + sums[Sum::Failed])
            .max(sums[Sum::Served] + sums[Sum::RateLimited])
            + sums[Sum::Blocked];
        let tolerated_failures = if outage.is_some() { 0.0 } else { tolerated_failures };
        // An error can be sent in one window and arrive in the next, so the two counts may differ a little.
        let sent_errors = served[Sum::Errors] + served[Sum::Rejected] + served[Sum::RateLimited];
        let explained_failures = sums[Sum::TimedOut] + sent_errors + sent_errors.div_ceil(4);
        let transit_time = sums[Sum::CallTime].saturating_sub(serve_time);
        let usages = run.usages(part);
        let delay = self.transit_delay(part, &usages, transit_time, is_starting);
        // A pause stretches the work that it interrupts.
        let was_paused = suspects.list.iter().any(|suspect| suspect.outage.kind == OutageKind::Paused);
        let slow_node =
            self.slow_nodes(part).max_by_key(|(_, slowdown)| slowdown.mean).filter(|_| !was_paused);

        // A job whose later tasks are down goes on reading, but its results do not come out.
        let is_stalled = run.is_job_stalled(part);
        let stuck = if is_stalled || outage.is_some_and(|outage| !outage.is_over) {
            run.records_in_job(part, TICK)
        } else {
            0
        };
        let waiting = end.waiting[part].max(stuck);
        let is_behind = is_stalled || stuck > 0 || self.is_behind(part, waiting, outage);

        let extra_time = |slowdown: Slowdown, time: Nanos| {
            seconds(time) * (1.0 - slowdown.usual as f64 / slowdown.mean as f64)
        };
        let saturated = self.saturated(part, &usages, is_behind);
        let is_tolerated = failed > 0 && !self.is_essential(part);
        let harm = if is_tolerated { HARM_OF_TOLERATED_FAILURES } else { failed as f64 }
            + f64::from(waiting) * HARM_PER_MESSAGE
            + if is_stalled { HARM_OF_STALL } else { 0.0 }
            + seconds(sums[Sum::QueueTime] + sums[Sum::PoolTime])
            + end.balancers[part].count("waiting") as f64 * seconds(self.duration)
            + delay
                .or(saturated.map(|_| Slowdown { mean: 1, usual: 0 }))
                .map_or(0.0, |delay| extra_time(delay, transit_time))
            + slow_node.map_or(0.0, |(_, slowdown)| extra_time(slowdown, sums[Sum::WorkTime]));
        let refuses_calls = sums[Sum::Failed] > explained_failures;
        let has_slow_network = suspect.is_some()
            && (memory.late_messages_at.is_some_and(|at| at + SECOND > start.time)
                || run.has_other_late_messages(part, suspects.nodes()));
        let is_of_minority = |suspect: &Suspect| run.stores_data(part) && suspect.outage.is_partial();
        let is_incidental = |suspect: Suspect| {
            let category = run.design().parts[part].category;
            let has_spare_instances = matches!(category, Category::Service | Category::Cache | Category::Cdn)
                && suspect.outage.affected < suspect.outage.nodes;
            let busy_time = busiest(&usages).map_or(0.0, |usage| usage.load * seconds(self.duration));
            let is_busy =
                delay.is_some_and(|delay| busy_time >= BUSY_SHARE * extra_time(delay, transit_time));
            let is_tolerated =
                category == Category::Store && suspect.healthy_seconds >= TOLERATED_SECONDS && failed == 0;
            // The leader of a controller quorum or of config servers is not on the path of any call.
            let has_failed_nothing = is_of_minority(&suspect)
                && (failed == 0 || suspect.healthy_seconds >= TOLERATED_SECONDS_IF_LATE);
            let has_other_cause = (suspect.is_minor && (has_slow_network || is_busy))
                || ((has_spare_instances || has_failed_nothing) && has_slow_network);
            (is_tolerated && delay.is_some()) || (has_other_cause && !refuses_calls)
        };
        let with_rival = |mut suspect: Suspect| {
            let is_overloaded = saturated.is_some() && memory.overload.precedes(&suspect);
            let is_late = has_slow_network && is_of_minority(&suspect) && !refuses_calls;
            suspect.outage.rival = (suspect.outage.rival)
                .or(is_overloaded.then_some(Rival::Overload))
                .or(is_late.then_some(Rival::SlowNetwork));
            suspect
        };
        Symptoms {
            suspect: suspect.map(with_rival),
            is_outage_new: suspect.is_some_and(|suspect| suspect.since == end.time),
            is_outage_incidental: suspect.is_some_and(is_incidental),
            has_slow_network,
            troubled_since: memory.troubled_since,
            is_failing: failed as f64 > tolerated_failures * ended as f64,
            has_timeouts: sums[Sum::TimedOut] + expired > 0,
            refuses_calls,
            transit_time,
            delay,
            slow_node,
            busiest: busiest(&usages),
            saturated,
            limits: LimitSymptoms::default(),
            waiting,
            is_behind,
            is_catching_up: is_behind && waiting < start.waiting[part],
            is_starting,
            harm,
        }
    }

    /// Returns the slowdown of the calls to a part, if they have spent unusually long outside its workers and queues.
    fn transit_delay(
        &self,
        part: usize,
        usages: &[Usage],
        transit_time: Nanos,
        is_starting: bool,
    ) -> Option<Slowdown> {
        let (sums, memory) = (self.sums(part), &self.run.ledger().observer.parts[part]);
        // A part that is starting has no baseline yet.
        let baseline = if is_starting { assumed_baseline(NOTICEABLE_DELAY) } else { memory.baseline };
        let chance = CHANCE_DELAY.saturating_add(self.query_variation(part, usages));
        // A link that has been slow from the start has spoiled the baseline, but its own latency can replace that.
        let estimate = delay(sums, transit_time, chance, baseline).or_else(|| {
            let transit = transit_time / sums[Sum::Calls].max(1);
            if is_starting || transit <= NOTICEABLE_DELAY {
                return None;
            }
            let round_trip = self.run.round_trip_of_slow_link(part, transit)?;
            delay(sums, transit_time, chance, assumed_baseline(round_trip))
        })?;
        Some(self.delay_of_whole_calls(part, estimate.usual).unwrap_or(estimate))
    }

    /// Measures a delay on the calls that ended in the window, if they all succeeded and show it. The time that passed
    /// within the window reveals a delay sooner, but gives only an estimate because calls cross both of its ends.
    fn delay_of_whole_calls(&self, part: usize, usual: Nanos) -> Option<Slowdown> {
        let (sums, server) = (self.sums(part), self.run.design().routed_service(part).unwrap_or(part));
        let call_time = sums[Sum::SucceededTime].checked_div(sums[Sum::Succeeded])?;
        let mean = call_time.saturating_sub(self.mean_serve_time(server));
        (sums[Sum::Failed] == 0 && mean > delay_threshold(usual)).then_some(Slowdown { mean, usual })
    }

    /// Returns the extra time that all calls to a database may take because a query is long by chance, and because
    /// others wait behind long queries. In an M/M/1 queue, each waits for `load / (1 - load)` of them.
    fn query_variation(&self, part: usize, usages: &[Usage]) -> Nanos {
        let sums = self.sums(part);
        if sums[Sum::QueryTime] == 0 {
            return 0;
        }
        let cores = usages.iter().filter(|usage| usage.resource == Resource::Cpu);
        let load = cores.map(|usage| usage.load).fold(0.0, f64::max).min(SATURATED);
        let waits = sums[Sum::Calls] as f64 * load / (1.0 - load);
        let steps = self.run.design().parts.iter().flat_map(|caller| &caller.steps);
        let times = steps.filter(|step| step.has_target(part)).map(|step| &step.config.query_time);
        times.map(|time| rare_sample(time).saturating_add((waits * time.mean()) as Nanos)).max().unwrap_or(0)
    }

    /// Compares the work of each node with the configured processing time of its tasks.
    pub(super) fn slow_nodes(&self, part: usize) -> impl Iterator<Item = (u32, Slowdown)> {
        let slowdown = move |node: u32| {
            let work: &Distribution = self.run.role(node).pool()?.work();
            let Work { tasks, time, configured } = self.activity.work[node as usize];
            let endpoints = &self.spec(part).endpoints;
            let tasks = tasks.max(1);
            let usual = if endpoints.is_empty() { work.mean() as Nanos } else { configured / tasks };
            let limit = usual.saturating_mul(SLOW_FACTOR * tasks);
            // One task may be very slow by chance. An endpoint that takes longer than all tasks together has not run.
            let possible =
                endpoints.iter().map(|it| &it.config.work).filter(|it| it.mean() as Nanos <= configured);
            let is_slow =
                time > limit && time - limit > possible.map(rare_sample).max().unwrap_or(rare_sample(work));
            // Unfinished tasks count with only their time so far, which lowers the mean.
            let finished = self.activity.closed_work[node as usize];
            let mean = (time / tasks).max(finished.time / finished.tasks.max(1));
            is_slow.then_some((node, Slowdown { mean, usual }))
        };
        self.run.nodes(part).filter_map(slowdown)
    }

    /// Returns true if more messages wait for a consumer or a job than arrive between two deliveries.
    fn is_behind(&self, part: usize, waiting: u32, outage: Option<Outage>) -> bool {
        let (design, spec) = (self.run.design(), &self.run.design().parts[part]);
        let Some(queue) = spec.consumes().or(spec.reads_from) else { return false };
        // A transactional job's results become visible only at its checkpoints.
        let writers = design.parts.iter().filter(|job| job.writes_to == Some(queue));
        let pause = 2 * writers.filter_map(|job| job.transaction_length()).max().unwrap_or(0);
        let arriving =
            self.sums(queue)[Sum::Messages] as f64 * seconds(SECOND + pause) / seconds(self.duration);
        let has_stopped = outage.is_some_and(|outage| !outage.is_over)
            && self.run.ledger().meters[part].recent_starts(self.run.now()) == 0;
        // A job reads records into its buffers long before it works on them.
        // The age of a result includes the time for which an earlier problem of its topic held up the record.
        let [own, topic] = [part, queue].map(|part| self.run.ledger().observer.parts[part].troubled_since);
        let was_held_up = topic.is_some_and(|topic| own.is_none_or(|own| topic < own));
        let has_late_results = spec.category == Category::Processor
            && !was_held_up
            && spec.window() == 0
            && self.mean_serve_time(part) >= LONG_JOB_LATENCY + pause;
        let is_long = waiting >= LONG_QUEUE && f64::from(waiting) >= arriving;
        is_long || (has_stopped && waiting > 0) || has_late_results || self.run.has_job_failed(part)
    }

    /// Returns the busiest of the resources that make calls wait. Workers come last, because a task keeps its worker while
    /// it waits for any other resource.
    fn saturated(&self, part: usize, usages: &[Usage], is_behind: bool) -> Option<Usage> {
        let sums = self.sums(part);
        let mean_queue = sums[Sum::QueueTime] as f64 / self.duration as f64;
        let are_all_busy = |usage: &Usage| mean_load(usages, usage) >= SATURATED;
        let queued: u32 = usages.iter().map(|usage| usage.queued).sum();
        let is_overflowing =
            queued >= LONG_QUEUE || mean_queue >= f64::from(LONG_QUEUE) || sums[Sum::Rejected] > 0;
        let is_busiest = |usage: &Usage| usages.iter().all(|other| other.load <= usage.load);
        let is_consumer = self.run.design().parts[part].consumes().is_some();
        let is_saturated = |usage: &Usage| match usage.resource {
            Resource::Connections if sums[Sum::PoolTime] == 0 => false,
            Resource::Connections if sums[Sum::PoolTimeouts] > 0 => true,
            // A consumer fetches in batches, so its own queues say nothing.
            _ if is_consumer => is_behind && usage.load >= SATURATED_CONSUMER || are_all_busy(usage),
            Resource::Workers => {
                is_overflowing || are_all_busy(usage) || (usage.load >= SATURATED && mean_queue >= 1.0)
            }
            Resource::Cpu if self.run.stores_data(part) && usage.load < IDLE_SERVER => false,
            Resource::Cpu | Resource::Connections => {
                usage.load >= SATURATED
                    || usage.queued >= LONG_QUEUE
                    || (is_overflowing && !self.run.stores_data(part) && is_busiest(usage))
            }
            Resource::Disk => self.run.disk_times(part, usage.node).is_some_and(|disk| {
                (usage.load >= SATURATED && disk.backlog >= LONG_DISK_WAIT)
                    || (usage.load >= SATURATED_SLOW_DISK && disk.backlog.max(disk.sync) >= SLOW_DISK_WAIT)
            }),
        };
        let (workers, others): (Vec<_>, Vec<_>) =
            usages.iter().copied().filter(is_saturated).partition(|it| it.resource == Resource::Workers);
        busiest(&others).or(busiest(&workers))
    }

    /// Returns the time per sync of a part's busiest resource, if that is a slow disk.
    pub(super) fn slow_sync(&self, part: usize) -> Option<Nanos> {
        let disk =
            self.parts[part].busiest.filter(|usage| usage.resource == Resource::Disk && usage.load > 0.0)?;
        Some(self.run.disk_times(part, disk.node)?.sync).filter(|sync| *sync >= SLOW_DISK_WAIT)
    }
}

/// Returns the time per call above which calls count as delayed.
pub(super) fn delay_threshold(usual: Nanos) -> Nanos {
    (SLOW_FACTOR * usual).max(usual + NOTICEABLE_DELAY)
}

fn assumed_baseline(time_per_call: Nanos) -> Baseline {
    Baseline { calls: BASELINE_CALLS, time: BASELINE_CALLS * time_per_call }
}

/// Compares the time that calls have taken with their query times plus the baseline. An excess
/// of up to `chance` is no delay.
fn delay(sums: &PartActivity, time: Nanos, chance: Nanos, baseline: Baseline) -> Option<Slowdown> {
    let calls = sums[Sum::Calls].max(1);
    let usual = baseline.time / baseline.calls.max(1) + sums[Sum::QueryTime] / calls;
    let limit = delay_threshold(usual).saturating_mul(calls);
    let is_delayed = baseline.calls >= BASELINE_CALLS && time.saturating_sub(limit) > chance;
    is_delayed.then_some(Slowdown { mean: time / calls, usual })
}
