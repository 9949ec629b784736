//! A backend serves requests, either one per worker or by processor sharing, and rejects them when its queue
//! is full. It queries the database if there is one, and can be set to start returning errors. The database
//! is itself modeled as a backend with no dependency.
//!
//! A *job* is a request at this backend, and its *ticket* is the sender's id for it. A *tied* request is sent to two backends, and
//! the first to start its copy cancels the other (its *twin*).

mod jobs;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::composite::Signal;
use netsplit_sim::digest::Digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Action, Ctx, NodeStatus, WorkId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::{Nanos, SECOND, nanos_from_f64};
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Hop, THROTTLED, Wire, Work};
use super::params::{Abandoned, BackendSettings, Check, Discipline};
use super::rate::Rate;
use super::tier::{Tier, TierTimer};
use super::view;
pub(super) use jobs::Jobs;
use netsplit_parts::client::Answer;
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::proxy::Notice;
use netsplit_parts::slab::Slab;

/// The random draw for the balancer that an idle backend notifies.
const IDLE_REPORT_TARGET: Purpose = Purpose::named("backend.tells");
/// A salt that makes a request's database time independent of its backend time.
const DATABASE_SALT: u64 = 0x64_62;
/// The number of cancellations to remember for tied copies that have not arrived yet.
const MAX_EARLY_CANCELS: usize = 64;
/// How often a backend that was added or drained repeats its registration, so that a restarted balancer learns of it.
const REGISTRATION_INTERVAL: Nanos = 5 * SECOND;

#[derive(Debug)]
pub(crate) struct BackendConfig {
    pub(super) settings: BackendSettings,
    pub(super) balancers: Arc<[NodeId]>,
    /// Whether the backend is added later and has to register with the balancers.
    pub(super) registers: bool,
    /// Whether the backend notifies a balancer when it becomes idle.
    pub(super) reports_idle: bool,
    /// The database to query after the local work, if any.
    pub(super) database: Option<NodeId>,
    pub(super) is_database: bool,
}

impl BackendConfig {
    /// Whether the backend uses processor sharing.
    pub(super) fn sharing(&self) -> bool {
        self.settings.discipline == Discipline::ProcessorSharing
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackendTimer {
    /// The backend starts returning errors.
    StartFailing,
    /// The local work for this job has finished.
    Done(u64),
    /// This job's deadline has passed.
    Expired(u64),
    /// Time to repeat the registration.
    RenewRegistration,
}

#[derive(Clone, Copy, Debug)]
struct Job {
    from: NodeId,
    work: Work,
    arrived: Nanos,
    /// The deadline in elapsed time, or `Nanos::MAX` if there is none.
    expires: Nanos,
    is_probe: bool,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Stage {
    /// The job is running locally.
    Local(WorkId),
    /// The job is waiting for the database or, in a design, for the service that this backend stands for.
    AwaitingDependency,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Running {
    job: Job,
    pub(super) stage: Stage,
    /// Whether the job is a tied copy that is still in the queue of a design's service.
    awaits_worker: bool,
}

impl Job {
    /// Cancels the other copy of a tied request, because this one has started (Dean and Barroso 2013).
    fn cancel_twin(&self, ctx: &mut Ctx<'_, Tier>) {
        if let Some((node, ticket)) = self.work.twin {
            ctx.send(node, Envelope::Server(Hop::Cancel(ticket, Some(self.from))));
        }
    }

    /// Sends a notice to the service to which the job was delegated.
    fn notify_service(&self, notice: Notice, ctx: &mut Ctx<'_, Tier>) {
        ctx.signal_host(Signal { words: notice.encode(), token: self.work.request.operation.key });
    }
}

/// A server that handles requests for the balancers.
#[derive(Clone, Debug)]
pub struct Backend {
    pub(super) config: Arc<BackendConfig>,
    queue: VecDeque<Job>,
    pub(super) running: Slab<Running>,
    serial: u64,
    /// The balancer and ticket of each tied copy that was canceled before it arrived.
    early_cancels: VecDeque<(NodeId, u64)>,
    pub(super) failing: bool,
    pub(super) draining: bool,
    pub(super) served: u64,
    pub(super) errors: u64,
    pub(super) rejected: u64,
    pub(super) aborted: u64,
    recent_errors: DisplayOnly<Rate>,
}

impl Backend {
    pub(super) fn new(config: Arc<BackendConfig>) -> Self {
        Self {
            config,
            queue: VecDeque::new(),
            running: Slab::default(),
            serial: 0,
            early_cancels: VecDeque::new(),
            failing: false,
            draining: false,
            served: 0,
            errors: 0,
            rejected: 0,
            aborted: 0,
            recent_errors: DisplayOnly::default(),
        }
    }

    pub(crate) fn is_database(&self) -> bool {
        self.config.is_database
    }

    /// The number of requests completed since the last restart, including errors.
    pub(crate) fn done(&self) -> u64 {
        self.served + self.errors
    }

    /// The numbers of queued and running requests.
    pub(crate) fn load(&self) -> (usize, u32) {
        (self.queue.len(), self.running.len())
    }

    /// The sender and ticket of each queued or running request.
    pub fn tickets(&self) -> impl Iterator<Item = (NodeId, u64)> {
        let running = self.running.iter().map(|(_, running)| &running.job);
        self.queue.iter().chain(running).filter(|job| !job.is_probe).map(|job| (job.from, job.work.ticket))
    }

    /// Tells every balancer whether this backend wants requests.
    fn register(&self, ctx: &mut Ctx<'_, Tier>) {
        for balancer in self.config.balancers.iter() {
            ctx.send_within(
                *balancer,
                Envelope::Server(Hop::Register(!self.draining, ctx.incarnation())),
                REGISTRATION_INTERVAL,
            );
        }
    }

    /// Registers now and at every renewal.
    fn keep_registered(&self, ctx: &mut Ctx<'_, Tier>) {
        self.register(ctx);
        ctx.set_timer(REGISTRATION_INTERVAL, TierTimer::Backend(BackendTimer::RenewRegistration));
    }

    fn report_idle(&mut self, ctx: &mut Ctx<'_, Tier>) {
        let balancers = &self.config.balancers;
        if !self.config.reports_idle || self.draining || !self.running.is_empty() || balancers.is_empty() {
            return;
        }
        let index = draw::below(ctx.draw(IDLE_REPORT_TARGET, self.serial), balancers.len() as u32) as usize;
        ctx.send(balancers[index], Envelope::Server(Hop::Idle));
    }

    fn handle_message(&mut self, from: NodeId, hop: Hop, ctx: &mut Ctx<'_, Tier>) {
        match hop {
            Hop::Forward(work) => self.admit(from, work, false, ctx),
            Hop::Cancel(ticket, None) => self.cancel(from, ticket, ctx),
            Hop::Cancel(ticket, Some(owner)) => self.handle_twin_started(owner, ticket, ctx),
            Hop::Connect(ticket) => ctx.send_syn_ack(from, Envelope::Server(Hop::Accepted(ticket))),
            Hop::Probe(number, Check::Tcp, _) => {
                ctx.send_syn_ack(from, Envelope::Server(Hop::ProbeResponse(number, true)))
            }
            Hop::Probe(number, Check::Shallow, _) => {
                ctx.send(from, Envelope::Server(Hop::ProbeResponse(number, true)))
            }
            Hop::Probe(number, Check::Deep, random) => {
                self.admit(from, Work::probe(number, random), true, ctx);
            }
            Hop::Response(job, Some(answer)) => self.handle_database_response(job, answer, ctx),
            _ => {}
        }
        ctx.report_load(self.running.len(), self.queue.len() as u32);
    }

    fn admit(&mut self, from: NodeId, work: Work, is_probe: bool, ctx: &mut Ctx<'_, Tier>) {
        let now = ctx.elapsed();
        if let Some(index) = self.early_cancels.iter().position(|canceled| *canceled == (from, work.ticket)) {
            self.early_cancels.remove(index);
            ctx.send(from, Envelope::Server(Hop::Response(work.ticket, None)));
            return;
        }
        let has_deadline = self.config.settings.abandoned == Abandoned::Deadline && work.timeout > 0;
        let expires = if has_deadline { now.saturating_add(work.timeout) } else { Nanos::MAX };
        let job = Job { from, work, arrived: now, expires, is_probe };
        let workers = self.config.settings.workers;
        let limit = self.config.settings.queue_limit;
        let is_full = if self.config.sharing() {
            limit > 0 && self.running.len() >= workers.saturating_add(limit)
        } else {
            limit > 0 && self.running.len() >= workers && self.queue.len() >= limit as usize
        };
        if is_full {
            let me = ctx.me();
            ctx.note(|| Text::new("lb-queue-full").with("node", me).with("limit", limit));
            self.refuse(&job, ctx);
        } else if self.config.sharing() || self.running.len() < workers {
            self.start_job(job, ctx);
        } else {
            self.queue.push_back(job);
        }
    }

    fn refuse(&mut self, job: &Job, ctx: &mut Ctx<'_, Tier>) {
        self.rejected += 1;
        Self::answer(job, Answer::Refused(Cause::Overload), ctx);
    }

    fn answer(job: &Job, answer: Answer, ctx: &mut Ctx<'_, Tier>) {
        let hop = if job.is_probe {
            Hop::ProbeResponse(job.work.ticket, matches!(answer, Answer::Ok(_)))
        } else {
            Hop::Response(job.work.ticket, Some(answer))
        };
        ctx.send(job.from, Envelope::Server(hop));
    }

    /// The factor by which cold caches currently slow down a request.
    pub(super) fn cold_cache_factor(&self, now: Nanos, incarnation: u32) -> f64 {
        let warm_up = self.config.settings.warm_up;
        // The initial backends start with warm caches.
        if warm_up == 0 || now >= warm_up || (incarnation == 0 && !self.config.registers) {
            return 1.0;
        }
        let remaining = 1.0 - now as f64 / warm_up as f64;
        1.0 + (self.config.settings.cold_factor - 1.0) * remaining
    }

    fn start_job(&mut self, job: Job, ctx: &mut Ctx<'_, Tier>) {
        let service_time = if self.failing && !self.config.is_database {
            self.config.settings.error_latency
        } else {
            let random = if self.config.is_database {
                draw::join(job.work.request.work_draw, DATABASE_SALT)
            } else {
                job.work.request.work_draw
            };
            let service_time = self.config.settings.service.sample(random);
            let cold = self.cold_cache_factor(ctx.elapsed(), ctx.incarnation());
            if cold > 1.0 { nanos_from_f64(service_time as f64 * cold) } else { service_time }
        };
        let delegates = ctx.is_attached() && !self.failing;
        let awaits_worker = delegates && job.work.twin.is_some();
        if !awaits_worker {
            job.cancel_twin(ctx);
        }
        self.serial += 1;
        let serial = (u64::from(ctx.incarnation()) << 28) | self.serial;
        // The timer needs the slot number and the slot needs the work id, so reserve the slot with a
        // placeholder.
        let placeholder = Running { job, stage: Stage::AwaitingDependency, awaits_worker };
        let Some(number) = self.running.add(serial, placeholder) else {
            self.refuse(&job, ctx);
            return;
        };
        let done = TierTimer::Backend(BackendTimer::Done(number));
        if delegates {
            ctx.delegate(job.work.request.operation.key, done);
            if awaits_worker {
                job.notify_service(Notice::Watch(number), ctx);
            }
        } else {
            // Every request occupies a worker for at least 1 ns.
            let work = ctx.start_work(service_time.max(1), done);
            if let Some(running) = self.running.get_mut(number) {
                running.stage = Stage::Local(work);
            }
        }
        if job.expires != Nanos::MAX {
            let remaining = job.expires.saturating_sub(ctx.elapsed());
            ctx.set_timer(remaining, TierTimer::Backend(BackendTimer::Expired(number)));
        }
    }

    fn finish_local_work(&mut self, number: u64, ctx: &mut Ctx<'_, Tier>) {
        let Some(running) = self.running.get_mut(number) else { return };
        match self.config.database {
            Some(database) if !self.failing => {
                running.stage = Stage::AwaitingDependency;
                let job = &running.job;
                let remaining = job.expires.saturating_sub(ctx.elapsed());
                let timeout = if job.expires == Nanos::MAX { 0 } else { remaining.max(1) };
                let work = Work { ticket: number, request: job.work.request, timeout, twin: None };
                ctx.send(database, Envelope::Server(Hop::Forward(work)));
            }
            _ => {
                let answer = match ctx.finished_job() {
                    _ if self.failing => Answer::Refused(Cause::Error),
                    Some(job) if job.is_throttled => THROTTLED,
                    Some(job) if !job.succeeded => Answer::Refused(Cause::Error),
                    _ => Answer::Ok(None),
                };
                self.finish(number, answer, ctx);
            }
        }
    }

    fn handle_database_response(&mut self, number: u64, answer: Answer, ctx: &mut Ctx<'_, Tier>) {
        if matches!(self.running.get(number), Some(Running { stage: Stage::AwaitingDependency, .. })) {
            // The balancer sees any database failure as an error from the backend.
            let answer = if let Answer::Ok(_) = answer { answer } else { Answer::Refused(Cause::Error) };
            self.finish(number, answer, ctx);
        }
    }

    fn finish(&mut self, number: u64, answer: Answer, ctx: &mut Ctx<'_, Tier>) {
        let Some(running) = self.running.remove(number) else { return };
        if !running.job.is_probe {
            if answer == Answer::Ok(None) {
                self.served += 1;
            } else {
                self.errors += 1;
                self.recent_errors.record(ctx.elapsed());
            }
        }
        Self::answer(&running.job, answer, ctx);
        self.start_queued(ctx);
    }

    /// Starts queued jobs while workers are free, and drops those that have waited too long.
    fn start_queued(&mut self, ctx: &mut Ctx<'_, Tier>) {
        while self.running.len() < self.config.settings.workers {
            let Some(job) = self.queue.pop_front() else { break };
            let now = ctx.elapsed();
            if job.expires <= now {
                self.aborted += 1;
            } else if self.config.settings.shed_wait > 0
                && now.saturating_sub(job.arrived) >= self.config.settings.shed_wait
            {
                self.refuse(&job, ctx);
            } else {
                self.start_job(job, ctx);
            }
        }
        if self.queue.is_empty() {
            self.report_idle(ctx);
        }
    }

    /// Aborts a running job without responding.
    fn abort_job(&mut self, number: u64, ctx: &mut Ctx<'_, Tier>) {
        let Some(running) = self.running.remove(number) else { return };
        self.aborted += 1;
        match (running.stage, self.config.database) {
            (Stage::Local(work), _) => {
                ctx.stop_work(work);
            }
            (Stage::AwaitingDependency, Some(database)) => {
                ctx.send(database, Envelope::Server(Hop::Cancel(number, None)));
            }
            (Stage::AwaitingDependency, None) => running.job.notify_service(Notice::Cancel, ctx),
        }
    }

    fn cancel(&mut self, from: NodeId, ticket: u64, ctx: &mut Ctx<'_, Tier>) {
        let is_target = |job: &Job| job.work.ticket == ticket && job.from == from && !job.is_probe;
        if let Some(index) = self.queue.iter().position(is_target) {
            self.queue.remove(index);
            self.aborted += 1;
            return;
        }
        let running =
            self.running.iter().find(|(_, running)| is_target(&running.job)).map(|(number, _)| number);
        if let Some(number) = running {
            self.abort_job(number, ctx);
            self.start_queued(ctx);
        }
    }

    /// Drops a tied copy because another backend started its twin. A copy that has not arrived yet is dropped
    /// on arrival.
    fn handle_twin_started(&mut self, owner: NodeId, ticket: u64, ctx: &mut Ctx<'_, Tier>) {
        let is_target = |job: &Job| job.work.ticket == ticket && job.from == owner && !job.is_probe;
        let running = self.running.iter().find(|(_, running)| is_target(&running.job));
        let running = running.map(|(number, running)| (number, running.awaits_worker));
        if let Some(index) = self.queue.iter().position(is_target) {
            self.queue.remove(index);
            self.aborted += 1;
            ctx.send(owner, Envelope::Server(Hop::Response(ticket, None)));
        } else if let Some((number, true)) = running {
            self.abort_job(number, ctx);
            ctx.send(owner, Envelope::Server(Hop::Response(ticket, None)));
        } else if running.is_none() {
            if self.early_cancels.len() == MAX_EARLY_CANCELS {
                self.early_cancels.pop_front();
            }
            self.early_cancels.push_back((owner, ticket));
        }
    }
}

impl Role<Tier> for Backend {
    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Tier>) {
        if self.config.settings.error_from > 0 {
            let delay = self.config.settings.error_from.saturating_sub(ctx.clock());
            ctx.set_timer(delay, TierTimer::Backend(BackendTimer::StartFailing));
        }
        if self.config.registers {
            self.keep_registered(ctx);
        }
        self.report_idle(ctx);
    }
    fn receive(&mut self, from: NodeId, message: Wire, ctx: &mut Ctx<'_, Tier>) {
        if let Envelope::Server(hop) = message {
            self.handle_message(from, hop, ctx);
        }
    }
    fn timer(&mut self, timer: TierTimer, ctx: &mut Ctx<'_, Tier>) {
        let TierTimer::Backend(timer) = timer else { return };
        match timer {
            BackendTimer::StartFailing => {
                self.failing = true;
                let me = ctx.me();
                ctx.notable(|| Text::new("lb-fails-fast").with("node", me));
            }
            BackendTimer::RenewRegistration => self.keep_registered(ctx),
            BackendTimer::Done(job) => self.finish_local_work(job, ctx),
            BackendTimer::Expired(job) => {
                if self.running.get(job).is_some() {
                    self.abort_job(job, ctx);
                    self.start_queued(ctx);
                }
            }
        }
        ctx.report_load(self.running.len(), self.queue.len() as u32);
    }
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Tier>) {
        if self.config.database != Some(peer) {
            return;
        }
        let lost: Vec<u64> = self
            .running
            .iter()
            .filter(|(_, running)| matches!(running.stage, Stage::AwaitingDependency))
            .map(|(number, _)| number)
            .collect();
        for number in lost {
            self.finish(number, Answer::Refused(Cause::Error), ctx);
        }
        ctx.report_load(self.running.len(), self.queue.len() as u32);
    }
    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Tier>) -> bool {
        if let Some(Notice::Started(number)) =
            Signal::from_action(action).map(|signal| Notice::decode(signal.words))
        {
            if let Some(running) = self.running.get_mut(number) {
                running.awaits_worker = false;
                running.job.cancel_twin(ctx);
            }
            return true;
        }
        let is_target = action.id == "decommission" && action.node == Some(ctx.me());
        if !is_target || self.draining || self.config.is_database {
            return false;
        }
        self.draining = true;
        // A backend that was added later already has a renewal timer.
        if self.config.registers {
            self.register(ctx);
        } else {
            self.keep_registered(ctx);
        }
        let me = ctx.me();
        ctx.notable(|| Text::new("lb-drains").with("node", me));
        true
    }
    fn digest(&self) -> u64 {
        let flags = u64::from(self.failing) << 1 | u64::from(self.draining);
        let digest = Digest::new().add(flags).add(self.served).add(self.errors).add(self.rejected);
        let digest = digest.add(self.aborted).add(self.serial);
        let queued = self.queue.iter().map(|job| job.work.ticket);
        digest.all(queued).all(self.running.iter().map(|(_, running)| running.job.work.ticket)).end()
    }
    fn heap_bytes(&self) -> usize {
        let lists =
            self.queue.len() * size_of::<Job>() + self.early_cancels.len() * size_of::<(NodeId, u64)>();
        lists + self.running.heap_bytes()
    }
    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::backend(self, status, detail)
    }
}
