//! The client library. A read-write transaction reads at the leaders, buffers its writes and drives two-phase
//! commit (4.2.1). A read-only transaction takes no locks (4.2.2).

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function, Step};
use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::Config;
use super::message::{Plan, Spanner, Talk, Txn, group_name, group_of};
use super::recent::{ClientEvents, Finished, Period, Service};
use super::server::{Context, Member, Timer};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::truetime::{Daemon, TrueTime};

/// A transaction's progress at the client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// Read-only, at this timestamp (ns). With `None`, the leader of its only group chooses the timestamp.
    Snapshot(Option<Nanos>),
    /// Acquiring read locks.
    Reading,
    /// The commit request has been sent to the groups.
    Committing,
    /// The commit request timed out, so the client asks the coordinator for the outcome.
    Asking,
}

/// A transaction in progress.
#[derive(Clone, Debug)]
pub struct Work {
    request: Request,
    /// The replica for reads that do not need the leader.
    home: NodeId,
    /// The id of the current attempt.
    pub txn: Txn,
    steps: Arc<[u64]>,
    /// Its progress.
    pub stage: Stage,
    /// The lists that it has read, by key.
    seen: Map<u64, Vec<u64>>,
    /// The tickets that identify its read locks, by group.
    tickets: Map<u32, u64>,
    /// Groups that have not answered.
    pub missing: Vec<u32>,
    /// The (node, group) pairs that this attempt has sent a locking read or a commit request.
    asked: Vec<(NodeId, u32)>,
    /// The number of timeouts since a leader last replied, and (below) of redirects since the last timeout.
    silent: u32,
    redirects: u32,
    /// When it began (ns of elapsed time).
    pub(super) started: DisplayOnly<Nanos>,
}

/// The library of one client.
#[derive(Clone, Debug)]
pub struct Library {
    config: Arc<Config>,
    time: TrueTime,
    daemon: Daemon,
    servers: u32,
    /// The last known leader of each group.
    leaders: Vec<NodeId>,
    /// Transactions in progress, by operation number.
    pub works: Map<u64, Work>,
    /// Each client's server for reads that do not need the leader.
    homes: Arc<[NodeId]>,
    pub(super) recent: DisplayOnly<ClientEvents>,
}

/// The distinct groups of these keys.
fn groups_of(keys: impl Iterator<Item = u64>, groups: u32) -> Vec<u32> {
    let mut all: Vec<u32> = Vec::new();
    for group in keys.map(|key| group_of(key, groups)) {
        if !all.contains(&group) {
            all.push(group);
        }
    }
    all
}

impl Work {
    fn steps(&self) -> impl Iterator<Item = Step> {
        Step::decode(&self.steps)
    }

    /// The distinct keys that it reads in a group.
    fn reads(&self, group: u32, groups: u32) -> Vec<u64> {
        let reads = self.steps().filter(|step| step.append == 0).map(|step| step.key);
        let mut keys: Vec<u64> = reads.filter(|key| group_of(*key, groups) == group).collect();
        small::sort(&mut keys);
        keys.dedup();
        keys
    }

    /// The groups that it writes to if `writes` is set, otherwise those that it reads from.
    fn groups(&self, writes: bool, groups: u32) -> Vec<u32> {
        groups_of(self.steps().filter(|step| (step.append > 0) == writes).map(|step| step.key), groups)
    }

    /// All participant groups. The first one, the group of the first write, is the coordinator.
    fn parts(&self, groups: u32) -> Vec<u32> {
        let mut parts = self.groups(true, groups);
        for group in self.groups(false, groups) {
            if !parts.contains(&group) {
                parts.push(group);
            }
        }
        parts
    }

    /// The results of its reads. The client adds the transaction's own earlier appends, because leaders see
    /// them only at commit.
    fn answer(&self) -> Vec<u64> {
        let mut lists = self.seen.clone();
        let mut reads: Vec<Vec<u64>> = Vec::new();
        for step in self.steps() {
            let list = lists.get_or_insert_with(step.key, Vec::new);
            if step.append > 0 {
                list.push(step.append);
            } else {
                reads.push(list.clone());
            }
        }
        let reads: Vec<&[u64]> = reads.iter().map(Vec::as_slice).collect();
        Step::encode_reads(&reads)
    }
}

impl Library {
    pub(super) fn new(config: Arc<Config>, servers: u32, homes: Arc<[NodeId]>) -> Self {
        let leaders = (0..config.groups).map(|group| NodeId(group % servers)).collect();
        Self {
            time: config.time(NodeId(servers)),
            daemon: Daemon::default(),
            config,
            servers,
            leaders,
            works: Map::new(),
            homes,
            recent: DisplayOnly::default(),
        }
    }

    fn say(to: NodeId, talk: Talk, ctx: &mut Context<'_>) {
        ctx.send(to, Envelope::Server(Spanner::Talk(talk)));
    }

    fn answer(request: &Request, answer: Answer, ctx: &mut Context<'_>) {
        let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
        ctx.send(request.client, ClientMessage::Reply(reply).into());
    }

    /// Starts a transaction for a client request.
    fn begin(&mut self, request: Request, ctx: &mut Context<'_>) {
        let (number, steps) = (request.operation.number, ctx.list(request.operation.value));
        if request.operation.function != Function::Transact || steps.is_empty() {
            return Self::answer(&request, Answer::Refused(Cause::Error), ctx);
        }
        let client = ctx.me().0 - self.servers + 1;
        let home = self.homes.get(client as usize - 1).copied().unwrap_or_default();
        let work = Work {
            request,
            home,
            txn: Txn { birth: ctx.clock(), client, number, attempt: 0 },
            steps,
            stage: Stage::Reading,
            seen: Map::new(),
            tickets: Map::new(),
            missing: Vec::new(),
            asked: Vec::new(),
            silent: 0,
            redirects: 0,
            started: DisplayOnly(ctx.elapsed()),
        };
        self.works.insert(number, work);
        if request.patience > 0 {
            ctx.set_timer(request.patience, Timer::Patience(number));
        }
        self.attempt(number, ctx);
    }

    /// Begins an attempt.
    fn attempt(&mut self, number: u64, ctx: &mut Context<'_>) {
        let groups = self.config.groups;
        let Some(work) = self.works.get_mut(&number) else { return };
        let reads = work.groups(false, groups);
        work.seen.clear();
        work.tickets.clear();
        work.asked.clear();
        work.stage = Stage::Reading;
        if work.groups(true, groups).is_empty() {
            let present = self.config.staleness == 0;
            let at = || self.daemon.now(&self.time, ctx).latest.saturating_sub(self.config.staleness);
            work.stage = Stage::Snapshot((reads.len() > 1 || !present).then(at));
        }
        work.missing.clone_from(&reads);
        if reads.is_empty() {
            self.commit(number, ctx);
        }
        reads.iter().for_each(|group| self.ask(number, *group, ctx));
        let attempt = self.works.get(&number).map_or(0, |work| work.txn.attempt);
        ctx.set_timer(self.config.patience, Timer::Again(number, attempt));
    }

    /// Sends a group the request for the current stage.
    fn ask(&mut self, number: u64, group: u32, ctx: &mut Context<'_>) {
        let (groups, servers) = (self.config.groups, self.servers);
        let Some(work) = self.works.get_mut(&number) else { return };
        // Each timeout moves on to the next server.
        let silent = work.silent;
        let other = |node: NodeId| NodeId((node.0 + silent) % servers);
        let leader = other(self.leaders[group as usize]);
        if matches!(work.stage, Stage::Reading | Stage::Committing) && !work.asked.contains(&(leader, group))
        {
            work.asked.push((leader, group));
        }
        let keys = || work.reads(group, groups).into();
        let parts: Arc<[u32]> = work.parts(groups).into();
        match work.stage {
            Stage::Snapshot(Some(at)) => {
                Self::say(other(work.home), Talk::Snapshot(work.txn, group, keys(), Some(at)), ctx);
            }
            Stage::Snapshot(None) => Self::say(leader, Talk::Snapshot(work.txn, group, keys(), None), ctx),
            Stage::Reading => Self::say(leader, Talk::Read(work.txn, group, keys()), ctx),
            Stage::Asking if parts.first() == Some(&group) => {
                Self::say(leader, Talk::Ask(work.txn, group, group), ctx);
            }
            Stage::Committing | Stage::Asking => {
                let writes =
                    work.steps().filter(|step| step.append > 0 && group_of(step.key, groups) == group);
                let plan = Plan {
                    coordinator: parts[0],
                    parts,
                    ticket: work.tickets.get(&group).copied().unwrap_or(0),
                    reads: work.reads(group, groups),
                    writes: writes.map(|step| (step.key, step.append)).collect(),
                };
                Self::say(leader, Talk::Commit(work.txn, group, Arc::new(plan)), ctx);
            }
        }
    }

    /// Sends the commit request to every participant, once all reads are complete.
    fn commit(&mut self, number: u64, ctx: &mut Context<'_>) {
        let Some(work) = self.works.get_mut(&number) else { return };
        let parts = work.parts(self.config.groups);
        work.stage = Stage::Committing;
        work.missing = vec![parts[0]];
        for group in parts {
            self.ask(number, group, ctx);
        }
    }

    /// Finishes a transaction and replies to the client. `timestamp` is its commit or read timestamp, if known.
    fn end(&mut self, number: u64, timestamp: Option<Nanos>, ctx: &mut Context<'_>) {
        if let Some(work) = self.works.remove(&number) {
            let (from, until, steps) = (work.started.0, ctx.elapsed(), Arc::clone(&work.steps));
            self.recent.0.finished = Some(Finished { number, steps, from, until, timestamp });
            self.recent.0.ended(Period { from, until, service: Service::answered_after(until - from) });
            let list = ctx.store_list(&work.answer());
            Self::answer(&work.request, Answer::Ok(Some(list)), ctx);
        }
    }

    /// Retries a transaction that group `told` aborted, after releasing its read locks elsewhere. It keeps
    /// its age, so it cannot starve under wound-wait.
    fn again(&mut self, number: u64, told: u32, ctx: &mut Context<'_>) {
        let Some(work) = self.works.get_mut(&number) else { return };
        let (txn, asked) = (work.txn, std::mem::take(&mut work.asked));
        work.txn.attempt += 1;
        ctx.note(|| Text::new("spanner-again").with("txn", txn.name()).with("group", group_name(told)));
        if work.stage == Stage::Reading {
            for (node, group) in asked.into_iter().filter(|(_, group)| *group != told) {
                Self::say(node, Talk::Aborted(txn, group), ctx);
            }
        }
        self.attempt(number, ctx);
    }

    /// Handles a message from a server.
    fn hear(&mut self, from: NodeId, talk: Talk, ctx: &mut Context<'_>) {
        let (Talk::Values(txn, group, ..)
        | Talk::NotLeader(txn, group, _)
        | Talk::Committed(txn, group, _)
        | Talk::Aborted(txn, group)) = talk
        else {
            return;
        };
        let number = txn.number;
        if let (Talk::NotLeader(_, _, Some(leader)), Some(known)) =
            (&talk, self.leaders.get_mut(group as usize))
        {
            *known = *leader;
        }
        let servers = self.servers;
        let Some(work) = self.works.get_mut(&number).filter(|work| work.txn == txn) else { return };
        let waits = work.missing.contains(&group);
        if !matches!((&talk, work.stage), (Talk::NotLeader(..), _) | (_, Stage::Snapshot(Some(_)))) {
            // Only a leader sends these replies.
            (self.leaders[group as usize], work.silent) = (from, 0);
        }
        match talk {
            Talk::Values(_, _, ticket, values)
                if waits && !matches!(work.stage, Stage::Committing | Stage::Asking) =>
            {
                work.seen.extend(values.iter().cloned());
                work.tickets.insert(group, ticket);
                work.missing.retain(|other| *other != group);
                match (work.missing.is_empty(), work.stage) {
                    (true, Stage::Reading) => self.commit(number, ctx),
                    (true, Stage::Snapshot(at)) => self.end(number, at, ctx),
                    _ => {}
                }
            }
            Talk::NotLeader(_, _, Some(_)) if work.redirects < servers => {
                work.redirects += 1;
                work.silent = 0;
                self.ask(number, group, ctx);
            }
            // The group has no leader yet, so retry soon.
            Talk::NotLeader(_, _, None) => {
                let soon = Timer::Soon(number, txn.attempt, group);
                ctx.set_timer(self.config.patience / 10, soon);
            }
            Talk::Committed(_, _, at) if waits => self.end(number, Some(at), ctx),
            Talk::Aborted(..) if waits || work.stage == Stage::Reading => self.again(number, group, ctx),
            _ => {}
        }
    }
}

impl Role<Member> for Library {
    fn receive(&mut self, from: NodeId, message: Envelope<Spanner>, ctx: &mut Context<'_>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.begin(request, ctx),
            Envelope::Server(Spanner::Talk(talk)) => self.hear(from, talk, ctx),
            Envelope::Client(_) | Envelope::Server(Spanner::Paxos(..)) => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Again(number, attempt) => {
                let Some(work) = self.works.get_mut(&number).filter(|work| work.txn.attempt == attempt)
                else {
                    return;
                };
                work.redirects = 0;
                work.silent += 1;
                if work.stage == Stage::Committing {
                    work.stage = Stage::Asking;
                }
                let (txn, mut missing) = (work.txn, work.missing.clone());
                if work.stage == Stage::Reading {
                    // Keep the locks alive in the groups that have already replied.
                    let answered = work.groups(false, self.config.groups).into_iter();
                    for group in answered.filter(|group| !missing.contains(group)) {
                        Self::say(self.leaders[group as usize], Talk::KeepAlive(txn, group), ctx);
                    }
                }
                if work.stage == Stage::Asking {
                    // A participant may never have received the commit request.
                    missing = work.parts(self.config.groups);
                }
                missing.into_iter().for_each(|group| self.ask(number, group, ctx));
                ctx.set_timer(self.config.patience, timer);
            }
            Timer::Soon(number, attempt, group)
                if self.works.get(&number).is_some_and(|work| work.txn.attempt == attempt) =>
            {
                self.ask(number, group, ctx);
            }
            Timer::Patience(number) => {
                let Some(work) = self.works.remove(&number) else { return };
                self.recent.0.ended(Period {
                    from: work.started.0,
                    until: ctx.elapsed(),
                    service: Service::TimedOut,
                });
                let coordinator = work.parts(self.config.groups).first().copied();
                // Include groups that have not replied yet, or they would hold locks for a client that has
                // left.
                for (node, group) in work.asked {
                    match work.stage {
                        Stage::Reading => Self::say(node, Talk::Aborted(work.txn, group), ctx),
                        // It may have committed already, so only the coordinator can abort it.
                        Stage::Committing | Stage::Asking if Some(group) == coordinator => {
                            Self::say(node, Talk::Refused(work.txn, group), ctx);
                        }
                        _ => {}
                    }
                }
            }
            _ => {}
        }
    }

    fn digest(&self) -> u64 {
        let works = self.works.values().map(|work| digest::hashed(&(work.txn, work.stage, &work.missing)));
        Digest::new().all(works).end()
    }

    fn heap(&self) -> usize {
        400 * self.works.len() + 200
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        super::view::library(self, detail)
    }
}
