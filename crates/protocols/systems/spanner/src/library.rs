//! The client library. A read-write transaction reads at the leaders, buffers its writes and drives two-phase
//! commit (4.2.1). A read-only transaction takes no locks (4.2.2).
//!
//! A transaction is a list of steps. A step whose `append` is 0 reads the list under its key, and any other step
//! appends that element to it.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function, Step};
use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::Config;
use super::message::{CommitRequest, Rpc, Spanner, Txn, group_name, group_of};
use super::recent::{ClientEvents, Finished, Period, RequestOutcome};
use super::server::{Context, Member, Timer};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::truetime::{Daemon, Interval, TrueTime};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Stage {
    /// Read-only, at this timestamp. With `None`, the leader of its only group chooses the timestamp.
    Snapshot(Option<Nanos>),
    /// Acquiring read locks.
    Reading,
    /// The commit request has been sent to the groups.
    Committing,
    /// The commit request timed out, so the client asks the coordinator for the outcome.
    QueryingOutcome,
}

#[derive(Clone, Debug)]
pub(crate) struct PendingTxn {
    request: Request,
    /// The replica for reads that do not need the leader.
    local_replica: NodeId,
    /// The id of the current attempt.
    pub txn: Txn,
    steps: Arc<[u64]>,
    pub stage: Stage,
    /// The lists that it has read, by key.
    read_lists: Map<u64, Vec<u64>>,
    /// The tickets that identify its read locks, by group.
    tickets: Map<u32, u64>,
    /// Groups that have not answered.
    pub missing: Vec<u32>,
    /// The (node, group) pairs that this attempt has sent a locking read or a commit request.
    contacted: Vec<(NodeId, u32)>,
    /// The number of timeouts since a leader last replied.
    timeouts: u32,
    /// The number of redirects since the last timeout.
    redirects: u32,
    /// When it began (ns of elapsed time).
    pub(super) started: DisplayOnly<Nanos>,
}

#[derive(Clone, Debug)]
pub struct Library {
    config: Arc<Config>,
    time: TrueTime,
    daemon: Daemon,
    servers: u32,
    /// The last known leader of each group.
    leaders: Vec<NodeId>,
    /// Transactions in progress, by operation number.
    pub(crate) pending: Map<u64, PendingTxn>,
    /// Each client's server for reads that do not need the leader.
    local_replicas: Arc<[NodeId]>,
    pub(super) recent: DisplayOnly<ClientEvents>,
    /// The TrueTime interval and the local clock reading when it last chose a read timestamp.
    pub(super) last_reading: DisplayOnly<Option<(Interval, Nanos)>>,
}

fn groups_of(keys: impl Iterator<Item = u64>, groups: u32) -> Vec<u32> {
    let mut distinct: Vec<u32> = Vec::new();
    for group in keys.map(|key| group_of(key, groups)) {
        if !distinct.contains(&group) {
            distinct.push(group);
        }
    }
    distinct
}

impl PendingTxn {
    fn steps(&self) -> impl Iterator<Item = Step> {
        Step::decode(&self.steps)
    }

    /// The distinct keys that it reads in a group.
    fn read_keys(&self, group: u32, groups: u32) -> Vec<u64> {
        let reads = self.steps().filter(|step| step.append == 0).map(|step| step.key);
        let mut keys: Vec<u64> = reads.filter(|key| group_of(*key, groups) == group).collect();
        small::sort(&mut keys);
        keys.dedup();
        keys
    }

    fn read_groups(&self, groups: u32) -> Vec<u32> {
        groups_of(self.steps().filter(|step| step.append == 0).map(|step| step.key), groups)
    }

    fn write_groups(&self, groups: u32) -> Vec<u32> {
        groups_of(self.steps().filter(|step| step.append > 0).map(|step| step.key), groups)
    }

    /// All participant groups. The first one, the group of the first write, is the coordinator.
    fn participants(&self, groups: u32) -> Vec<u32> {
        let mut participants = self.write_groups(groups);
        for group in self.read_groups(groups) {
            if !participants.contains(&group) {
                participants.push(group);
            }
        }
        participants
    }

    /// The results of its reads. The client adds the transaction's own earlier appends, because leaders see
    /// them only at commit.
    fn read_results(&self) -> Vec<u64> {
        let mut lists = self.read_lists.clone();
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
    pub(super) fn new(config: Arc<Config>, servers: u32, local_replicas: Arc<[NodeId]>) -> Self {
        let leaders = (0..config.groups).map(|group| NodeId(group % servers)).collect();
        Self {
            time: config.time(NodeId(servers)),
            daemon: Daemon::default(),
            config,
            servers,
            leaders,
            pending: Map::new(),
            local_replicas,
            recent: DisplayOnly::default(),
            last_reading: DisplayOnly::new(None),
        }
    }

    /// A client's server for reads that do not need the leader.
    pub(super) fn local_replica(&self, client: NodeId) -> NodeId {
        self.local_replicas.get((client.0 - self.servers) as usize).copied().unwrap_or_default()
    }

    fn send(to: NodeId, rpc: Rpc, ctx: &mut Context<'_>) {
        ctx.send(to, Envelope::Server(Spanner::Rpc(rpc)));
    }

    /// Starts a transaction for a client request.
    fn begin(&mut self, request: Request, ctx: &mut Context<'_>) {
        let (number, steps) = (request.operation.number, ctx.list(request.operation.value));
        if request.operation.function != Function::Transact || steps.is_empty() {
            return request.reply(Answer::Refused(Cause::Error), ctx);
        }
        let client = ctx.me().0 - self.servers + 1;
        let local_replica = self.local_replica(ctx.me());
        let pending = PendingTxn {
            request,
            local_replica,
            txn: Txn { birth: ctx.clock(), client, number, attempt: 0 },
            steps,
            stage: Stage::Reading,
            read_lists: Map::new(),
            tickets: Map::new(),
            missing: Vec::new(),
            contacted: Vec::new(),
            timeouts: 0,
            redirects: 0,
            started: DisplayOnly::new(ctx.elapsed()),
        };
        self.pending.insert(number, pending);
        if request.timeout > 0 {
            ctx.set_timer(request.timeout, Timer::OperationTimeout(number));
        }
        self.start_attempt(number, ctx);
    }

    fn start_attempt(&mut self, number: u64, ctx: &mut Context<'_>) {
        let groups = self.config.groups;
        let Some(pending) = self.pending.get_mut(&number) else { return };
        let read_groups = pending.read_groups(groups);
        pending.read_lists.clear();
        pending.tickets.clear();
        pending.contacted.clear();
        pending.stage = Stage::Reading;
        if pending.write_groups(groups).is_empty() {
            let reads_latest = self.config.staleness == 0;
            // For a strong read within one group, the leader chooses the timestamp.
            let timestamp = if read_groups.len() > 1 || !reads_latest {
                let now = self.daemon.now(&self.time, ctx);
                *self.last_reading = Some((now, ctx.clock()));
                Some(now.latest.saturating_sub(self.config.staleness))
            } else {
                None
            };
            pending.stage = Stage::Snapshot(timestamp);
        }
        pending.missing.clone_from(&read_groups);
        if read_groups.is_empty() {
            self.commit(number, ctx);
        }
        read_groups.iter().for_each(|group| self.send_request(number, *group, ctx));
        let attempt = self.pending.get(&number).map_or(0, |pending| pending.txn.attempt);
        ctx.set_timer(self.config.patience, Timer::Retry(number, attempt));
    }

    /// Sends a group the request for the current stage.
    fn send_request(&mut self, number: u64, group: u32, ctx: &mut Context<'_>) {
        let (groups, servers) = (self.config.groups, self.servers);
        let Some(pending) = self.pending.get_mut(&number) else { return };
        // Each timeout moves on to the next server.
        let timeouts = pending.timeouts;
        let rotate = |node: NodeId| NodeId((node.0 + timeouts) % servers);
        let leader = rotate(self.leaders[group as usize]);
        if matches!(pending.stage, Stage::Reading | Stage::Committing)
            && !pending.contacted.contains(&(leader, group))
        {
            pending.contacted.push((leader, group));
        }
        let keys = || pending.read_keys(group, groups).into();
        let participants: Arc<[u32]> = pending.participants(groups).into();
        match pending.stage {
            Stage::Snapshot(Some(timestamp)) => {
                Self::send(
                    rotate(pending.local_replica),
                    Rpc::SnapshotRead(pending.txn, group, keys(), Some(timestamp)),
                    ctx,
                );
            }
            Stage::Snapshot(None) => {
                Self::send(leader, Rpc::SnapshotRead(pending.txn, group, keys(), None), ctx)
            }
            Stage::Reading => Self::send(leader, Rpc::LockingRead(pending.txn, group, keys()), ctx),
            Stage::QueryingOutcome if participants.first() == Some(&group) => {
                Self::send(leader, Rpc::OutcomeRequest(pending.txn, group, group), ctx);
            }
            Stage::Committing | Stage::QueryingOutcome => {
                let writes =
                    pending.steps().filter(|step| step.append > 0 && group_of(step.key, groups) == group);
                let request = CommitRequest {
                    coordinator: participants[0],
                    parts: participants,
                    ticket: pending.tickets.get(&group).copied().unwrap_or(0),
                    reads: pending.read_keys(group, groups),
                    writes: writes.map(|step| (step.key, step.append)).collect(),
                };
                Self::send(leader, Rpc::Commit(pending.txn, group, Arc::new(request)), ctx);
            }
        }
    }

    /// Sends the commit request to every participant, once all reads are complete.
    fn commit(&mut self, number: u64, ctx: &mut Context<'_>) {
        let Some(pending) = self.pending.get_mut(&number) else { return };
        let participants = pending.participants(self.config.groups);
        pending.stage = Stage::Committing;
        pending.missing = vec![participants[0]];
        for group in participants {
            self.send_request(number, group, ctx);
        }
    }

    /// Finishes a transaction and replies to the client. `timestamp` is its commit or read timestamp, if known.
    fn finish(&mut self, number: u64, timestamp: Option<Nanos>, ctx: &mut Context<'_>) {
        if let Some(pending) = self.pending.remove(&number) {
            let (from, until, steps) = (*pending.started, ctx.elapsed(), Arc::clone(&pending.steps));
            self.recent.finished = Some(Finished { number, steps, from, until, timestamp });
            self.recent.ended(Period { from, until, outcome: RequestOutcome::answered_after(until - from) });
            let list = ctx.store_list(&pending.read_results());
            pending.request.reply(Answer::Ok(Some(list)), ctx);
        }
    }

    /// Retries a transaction that `aborting_group` aborted, after releasing its read locks elsewhere. It keeps
    /// its age, so it cannot starve under wound-wait.
    fn retry(&mut self, number: u64, aborting_group: u32, ctx: &mut Context<'_>) {
        let Some(pending) = self.pending.get_mut(&number) else { return };
        let (txn, contacted) = (pending.txn, std::mem::take(&mut pending.contacted));
        pending.txn.attempt += 1;
        ctx.note(|| {
            Text::new("spanner-again").with("txn", txn.name()).with("group", group_name(aborting_group))
        });
        if pending.stage == Stage::Reading {
            for (node, group) in contacted.into_iter().filter(|(_, group)| *group != aborting_group) {
                Self::send(node, Rpc::Aborted(txn, group), ctx);
            }
        }
        self.start_attempt(number, ctx);
    }

    fn handle_reply(&mut self, from: NodeId, rpc: Rpc, ctx: &mut Context<'_>) {
        let (Rpc::Values(txn, group, ..)
        | Rpc::NotLeader(txn, group, _)
        | Rpc::Committed(txn, group, _)
        | Rpc::Aborted(txn, group)) = rpc
        else {
            return;
        };
        let number = txn.number;
        if let (Rpc::NotLeader(_, _, Some(leader)), Some(cached_leader)) =
            (&rpc, self.leaders.get_mut(group as usize))
        {
            *cached_leader = *leader;
        }
        let servers = self.servers;
        let Some(pending) = self.pending.get_mut(&number).filter(|pending| pending.txn == txn) else {
            return;
        };
        let awaits_group = pending.missing.contains(&group);
        // Any replica may redirect, or serve a read that has a timestamp. All other replies come from the leader.
        if !matches!(rpc, Rpc::NotLeader(..)) && !matches!(pending.stage, Stage::Snapshot(Some(_))) {
            (self.leaders[group as usize], pending.timeouts) = (from, 0);
        }
        match rpc {
            Rpc::Values(_, _, ticket, values)
                if awaits_group && !matches!(pending.stage, Stage::Committing | Stage::QueryingOutcome) =>
            {
                pending.read_lists.extend(values.iter().cloned());
                pending.tickets.insert(group, ticket);
                pending.missing.retain(|other| *other != group);
                match (pending.missing.is_empty(), pending.stage) {
                    (true, Stage::Reading) => self.commit(number, ctx),
                    (true, Stage::Snapshot(timestamp)) => self.finish(number, timestamp, ctx),
                    _ => {}
                }
            }
            Rpc::NotLeader(_, _, Some(_)) if pending.redirects < servers => {
                pending.redirects += 1;
                pending.timeouts = 0;
                self.send_request(number, group, ctx);
            }
            // The group has no leader yet, so retry soon.
            Rpc::NotLeader(_, _, None) => {
                let retry_timer = Timer::RetryGroup(number, txn.attempt, group);
                ctx.set_timer(self.config.patience / 10, retry_timer);
            }
            Rpc::Committed(_, _, timestamp) if awaits_group => self.finish(number, Some(timestamp), ctx),
            Rpc::Aborted(..) if awaits_group || pending.stage == Stage::Reading => {
                self.retry(number, group, ctx)
            }
            _ => {}
        }
    }
}

impl Role<Member> for Library {
    fn receive(&mut self, from: NodeId, message: Envelope<Spanner>, ctx: &mut Context<'_>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.begin(request, ctx),
            Envelope::Server(Spanner::Rpc(rpc)) => self.handle_reply(from, rpc, ctx),
            Envelope::Client(_) | Envelope::Server(Spanner::Paxos(..)) => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        match timer {
            Timer::Retry(number, attempt) => {
                let Some(pending) =
                    self.pending.get_mut(&number).filter(|pending| pending.txn.attempt == attempt)
                else {
                    return;
                };
                pending.redirects = 0;
                pending.timeouts += 1;
                if pending.stage == Stage::Committing {
                    pending.stage = Stage::QueryingOutcome;
                }
                let (txn, mut missing) = (pending.txn, pending.missing.clone());
                if pending.stage == Stage::Reading {
                    // Keep the locks alive in the groups that have already replied.
                    let answered = pending.read_groups(self.config.groups).into_iter();
                    for group in answered.filter(|group| !missing.contains(group)) {
                        Self::send(self.leaders[group as usize], Rpc::KeepAlive(txn, group), ctx);
                    }
                }
                if pending.stage == Stage::QueryingOutcome {
                    // A participant may never have received the commit request.
                    missing = pending.participants(self.config.groups);
                }
                missing.into_iter().for_each(|group| self.send_request(number, group, ctx));
                ctx.set_timer(self.config.patience, timer);
            }
            Timer::RetryGroup(number, attempt, group)
                if self.pending.get(&number).is_some_and(|pending| pending.txn.attempt == attempt) =>
            {
                self.send_request(number, group, ctx);
            }
            Timer::OperationTimeout(number) => {
                let Some(pending) = self.pending.remove(&number) else { return };
                self.recent.ended(Period {
                    from: *pending.started,
                    until: ctx.elapsed(),
                    outcome: RequestOutcome::TimedOut,
                });
                let coordinator = pending.participants(self.config.groups).first().copied();
                // Include groups that have not replied yet, or they would hold locks for a client that has
                // left.
                for (node, group) in pending.contacted {
                    match pending.stage {
                        Stage::Reading => Self::send(node, Rpc::Aborted(pending.txn, group), ctx),
                        // It may have committed already, so only the coordinator can abort it.
                        Stage::Committing | Stage::QueryingOutcome if Some(group) == coordinator => {
                            Self::send(node, Rpc::Refused(pending.txn, group), ctx);
                        }
                        _ => {}
                    }
                }
            }
            _ => {}
        }
    }

    fn digest(&self) -> u64 {
        let transactions = self
            .pending
            .values()
            .map(|pending| digest::hashed(&(pending.txn, pending.stage, &pending.missing)));
        Digest::new().all(transactions).end()
    }

    fn heap_bytes(&self) -> usize {
        400 * self.pending.len() + 200
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        super::view::library(self, detail)
    }
}
