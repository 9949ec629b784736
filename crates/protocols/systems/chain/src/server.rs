//! A chain server, which receives writes from its predecessor, stores them and forwards them to its
//! successor.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::link::{Link, PendingWrite};
use super::message::{Alive, Chain};
use super::reads::WaitingRead;
use super::state::{Disk, Plan, State, Update, Write};
use super::{Config, Member, PlantedBug, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::store::Applied;

#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    pub(super) me: NodeId,
    pub(super) master: NodeId,
    incarnation: u32,
    /// The newest chain configuration that this server knows.
    pub(crate) plan: Arc<Plan>,
    /// The state with all writes applied, including uncommitted ones. `None` while the server is out of the
    /// chain or waiting for a snapshot.
    pub(crate) state: Option<State>,
    /// The epoch in which the server received `state`.
    pub(super) state_epoch: u64,
    /// Whether the full state is on disk, up to write `durable`.
    pub(crate) has_full_state: bool,
    /// Whether every write outside `sent` is known to be committed, so that the server can answer reads.
    pub(super) can_read: bool,
    /// The writes after `clean`, in order.
    pub(super) sent: VecDeque<PendingWrite>,
    /// The last write that is known to have reached the tail.
    pub(crate) clean: u64,
    /// The last write that is synced to this server's disk.
    pub(crate) durable: u64,
    /// The last write that this server saw committed, and the digest of the history up to it.
    pub(crate) committed: (u64, u64),
    /// The last write that the successor has acknowledged as committed.
    pub(super) acked: u64,
    /// The last write in the snapshot for the successor. A snapshot does not say which clients are waiting,
    /// so this server replies to them.
    pub(super) snapshot_last_write: u64,
    pub(super) link: Link,
    pub(super) waiting_reads: Vec<WaitingRead>,
    /// The number of version queries sent to the tail.
    pub(crate) asked: u64,
    /// When the read lease expires (elapsed ns).
    pub(super) lease_expiry: Nanos,
    /// Each sync carries the `(state epoch, write number)` that it makes durable.
    pub(super) disk: Durable<(u64, u64), Write>,
    pub(super) reads_answered: DisplayOnly<u64>,
    /// The last write that an earlier incarnation knew to be committed.
    pub(super) commit_before_crash: DisplayOnly<u64>,
    /// The last range of writes that a planted bug made this server skip.
    pub(super) skipped: DisplayOnly<Option<(u64, u64)>>,
}

impl Server {
    pub(super) fn new(config: Arc<Config>, me: NodeId, master: NodeId, plan: Arc<Plan>) -> Self {
        Self {
            lease_expiry: config.lease_duration(),
            config,
            me,
            master,
            incarnation: 0,
            plan,
            state: None,
            state_epoch: 1,
            has_full_state: false,
            can_read: false,
            sent: VecDeque::new(),
            clean: 0,
            durable: 0,
            committed: (0, 0),
            acked: 0,
            snapshot_last_write: 0,
            link: Link { has_reported_position: true, next: Some(1), ..Link::default() },
            waiting_reads: Vec::new(),
            asked: 0,
            disk: Durable::default(),
            reads_answered: DisplayOnly::new(0),
            commit_before_crash: DisplayOnly::new(0),
            skipped: DisplayOnly::new(None),
        }
    }

    /// The server's position in the chain, where 0 is the head.
    pub(crate) fn position(&self) -> Option<usize> {
        self.plan
            .members
            .iter()
            .position(|member| member.node == self.me && member.incarnation == self.incarnation)
    }

    /// Whether the server believes that it is the tail.
    pub(crate) fn is_tail(&self) -> bool {
        self.position().is_some_and(|index| index + 1 == self.plan.members.len())
    }

    pub(super) fn predecessor(&self) -> Option<NodeId> {
        Some(self.plan.members[self.position()?.checked_sub(1)?].node)
    }

    pub(super) fn successor(&self) -> Option<NodeId> {
        Some(self.plan.members.get(self.position()? + 1)?.node)
    }

    fn load(&mut self, disk: &Disk) {
        let last = disk.state.last;
        self.clean = last;
        self.durable = last;
        self.has_full_state = true;
        self.state = Some(disk.state.clone());
    }

    /// Sends a heartbeat to the master, and retries position reports and waiting reads.
    fn send_heartbeat(&mut self, ctx: &mut Ctx<'_, Member>) {
        let alive = Alive {
            epoch: self.plan.epoch,
            incarnation: self.incarnation,
            has_full_state: self.has_full_state,
            sent: ctx.elapsed(),
        };
        ctx.send(self.master, Envelope::Server(Chain::Heartbeat(alive)));
        if !self.link.has_reported_position {
            self.report_position(ctx);
        }
        self.retry_waiting_reads(self.config.heartbeat, ctx);
        ctx.set_timer(self.config.heartbeat, ());
    }

    /// Handles the master's configuration and lease renewal.
    fn handle_plan(&mut self, plan: Arc<Plan>, heartbeat_sent_at: Option<Nanos>, ctx: &mut Ctx<'_, Member>) {
        if plan.members.iter().any(|member| member.node == self.me && member.incarnation < self.incarnation) {
            // The master does not know yet that this server has restarted.
            return;
        }
        if let Some(heartbeat_sent_at) = heartbeat_sent_at {
            self.lease_expiry =
                self.lease_expiry.max(heartbeat_sent_at.saturating_add(self.config.lease_duration()));
        }
        if plan.epoch <= self.plan.epoch {
            return;
        }
        let old_position = self.position();
        let was_tail = self.is_tail();
        self.plan = plan;
        self.link = Link { early_report: self.link.early_report.take(), ..Link::default() };
        if self.position().is_none() {
            return self.leave(ctx);
        }
        if self.position() == Some(0) && old_position != Some(0) {
            ctx.notable(|| Text::new("chain-heads"));
        }
        if self.is_tail() && !was_tail {
            ctx.notable(|| Text::new("chain-ends"));
        }
        self.report_position(ctx);
        if let Some((from, resume)) = self.link.early_report {
            self.handle_resume(from, resume, ctx);
        }
        self.advance(ctx);
        self.retry_waiting_reads(0, ctx);
    }

    /// Drops the state after the server was removed from the chain.
    fn leave(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.state = None;
        self.has_full_state = false;
        self.can_read = false;
        self.clean = 0;
        self.durable = 0;
        self.acked = 0;
        self.snapshot_last_write = 0;
        self.sent.clear();
        self.retry_waiting_reads(0, ctx);
    }

    /// Accepts a client's write at the head and assigns its sequence number.
    pub(super) fn accept(&mut self, request: &Request, ctx: &mut Ctx<'_, Member>) {
        let Some(state) = &self.state else { return };
        let answer = match self.apply(&Update { number: state.last + 1, request: *request }, ctx) {
            Applied::Fresh(_) => return,
            // The tail will answer.
            Applied::Duplicate(_)
                if self.sent.iter().any(|sent| is_same_operation(&sent.update.request, request)) =>
            {
                return;
            }
            // The write predates this server's restart, so it is unknown whether the tail has it.
            Applied::Duplicate(_) if !self.can_read => Answer::Redirect(None),
            applied => applied.answer(),
        };
        request.reply(answer, ctx);
    }

    fn apply(&mut self, update: &Update, ctx: &mut Ctx<'_, Member>) -> Applied {
        let Some(state) = &mut self.state else { return Applied::Expired };
        let previous_value = state.store.get(update.request.operation.key);
        let applied = state.apply(update);
        if let Applied::Fresh(_) = applied {
            self.sent.push_back(PendingWrite { update: *update, previous_value, history: state.history });
            self.disk.write(Write::Update(*update), ctx);
            self.advance_when_durable(update.number, ctx);
        }
        applied
    }

    fn handle(&mut self, from: NodeId, message: Chain, ctx: &mut Ctx<'_, Member>) {
        let current_epoch = self.plan.epoch;
        let is_from_predecessor = self.predecessor() == Some(from);
        match message {
            Chain::Configuration(plan, sent) => self.handle_plan(plan, sent, ctx),
            Chain::Resume(resume) => self.handle_resume(from, resume, ctx),
            Chain::Copy(epoch, state) if epoch == current_epoch && is_from_predecessor => {
                self.install_snapshot(&state, ctx)
            }
            Chain::Update(epoch, update) if epoch == current_epoch && is_from_predecessor => {
                let Some(last) = self.state.as_ref().map(|state| state.last) else { return };
                if update.number == last + 1
                    || update.number > last && self.config.broken == PlantedBug::NoResend
                {
                    if update.number > last + 1 {
                        *self.skipped = Some((last, update.number - 1));
                    }
                    self.apply(&update, ctx);
                } else if update.number > last {
                    // An update was lost. Report the position again with the next heartbeat.
                    self.link.has_reported_position = false;
                }
            }
            Chain::Ack(epoch, number) if epoch == current_epoch && self.successor() == Some(from) => {
                self.acked = self.acked.max(number);
                self.advance(ctx);
            }
            Chain::Ack(epoch, number) => {
                let early = self
                    .link
                    .early_report
                    .as_mut()
                    .filter(|(sender, early)| *sender == from && early.epoch == epoch);
                if let Some((_, resume)) = early {
                    resume.clean = resume.clean.max(number);
                }
            }
            Chain::VersionQuery(epoch, client, operation) if epoch == current_epoch => {
                self.answer_version_query(from, client, operation, ctx)
            }
            Chain::Version(epoch, client, operation, version) if epoch == current_epoch => {
                self.handle_version(client, operation, version, ctx);
            }
            Chain::ForwardedRequest(request) => self.handle_request(&request, true, ctx),
            _ => {}
        }
    }
}

/// Whether two requests are attempts at the same operation.
fn is_same_operation(a: &Request, b: &Request) -> bool {
    (a.client, a.operation.number) == (b.client, b.operation.number)
}

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.load(disk);
        self.incarnation = ctx.incarnation();
        // After a restart, the server knows neither the chain nor which of its writes were committed.
        self.can_read = self.incarnation == 0;
        if !self.can_read {
            self.plan = Arc::default();
            self.link = Link::default();
            self.lease_expiry = 0;
        }
        self.send_heartbeat(ctx);
    }

    fn keep_display_state(&mut self, crashed: &Self) {
        *self.commit_before_crash =
            if crashed.can_read { crashed.clean } else { *crashed.commit_before_crash };
        self.reads_answered = crashed.reads_answered;
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.load(disk);
        self.plan = Arc::default();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Chain>, ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(&request, false, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        self.send_heartbeat(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        for synced in self.disk.synced(ticket) {
            self.mark_durable(synced);
        }
        self.advance(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, _: &mut Ctx<'_, Member>) {
        if self.predecessor() == Some(peer) {
            self.link.has_reported_position = false;
        }
    }

    /// The master's messages cost no service time.
    fn demand(&self, _: NodeId, message: &Envelope<Chain>) -> Nanos {
        if let Envelope::Server(Chain::Configuration(..)) = message { 0 } else { self.config.service }
    }

    fn digest(&self) -> u64 {
        let (last, history) = self.state.as_ref().map_or((0, 0), |state| (state.last + 1, state.history));
        let counts =
            [self.clean, self.durable, self.acked, self.sent.len() as u64, self.waiting_reads.len() as u64];
        let flags = u64::from(self.has_full_state) << 1 | u64::from(self.can_read);
        let digest = Digest::new().add(self.plan.epoch).add(last).add(history).all(counts);
        digest.add(flags).add(self.asked).add(self.lease_expiry).add(self.link.next.unwrap_or(0)).end()
    }

    fn heap_bytes(&self) -> usize {
        let state = self.state.as_ref().map_or(0, |state| state.store.heap_bytes());
        2_048 + state + self.sent.len() * size_of::<PendingWrite>()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, detail)
    }
}
