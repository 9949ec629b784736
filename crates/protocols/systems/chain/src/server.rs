//! A chain server, which receives writes from its predecessor, stores them and forwards them to its
//! successor.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::link::{Link, Sent};
use super::message::{Alive, Chain};
use super::reads::Waiting;
use super::state::{Disk, Plan, State, Update, Write};
use super::{Config, Member, Mistake, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::store::Applied;

/// A server.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    pub(super) me: NodeId,
    pub(super) master: NodeId,
    life: u32,
    /// The newest chain configuration that this server knows.
    pub plan: Arc<Plan>,
    /// The state with all writes applied, including uncommitted ones. `None` while the server is out of the
    /// chain or waiting for a snapshot.
    pub state: Option<State>,
    /// The epoch in which the server received `state`.
    pub(super) since: u64,
    /// Whether the full state is on disk, up to write `durable`.
    pub whole: bool,
    /// Whether every write outside `sent` is known to be committed, so that the server can answer reads.
    pub(super) ready: bool,
    /// The writes after `clean`, in order.
    pub(super) sent: VecDeque<Sent>,
    /// The last write that is known to have reached the tail.
    pub clean: u64,
    /// The last write that is synced to this server's disk.
    pub durable: u64,
    /// The last write that this server saw committed, and the digest of the history up to it.
    pub committed: (u64, u64),
    /// The last write that the successor has acknowledged as committed.
    pub(super) acked: u64,
    /// The last write in the snapshot for the successor. A snapshot does not say which clients are waiting,
    /// so this server replies to them.
    pub(super) copied: u64,
    pub(super) link: Link,
    pub(super) waiting: Vec<Waiting>,
    /// The number of version queries sent to the tail.
    pub asked: u64,
    /// When the read lease expires (elapsed ns).
    pub(super) right: Nanos,
    pub(super) disk: Durable<(u64, u64), Write>,
    pub(super) reads_answered: DisplayOnly<u64>,
    /// The last range of writes that a planted bug made this server skip.
    pub(super) skipped: DisplayOnly<Option<(u64, u64)>>,
}

impl Server {
    pub(super) fn new(config: Arc<Config>, me: NodeId, master: NodeId, plan: Arc<Plan>) -> Self {
        Self {
            right: config.right(),
            config,
            me,
            master,
            life: 0,
            plan,
            state: None,
            since: 1,
            whole: false,
            ready: false,
            sent: VecDeque::new(),
            clean: 0,
            durable: 0,
            committed: (0, 0),
            acked: 0,
            copied: 0,
            link: Link { introduced: true, next: Some(1), ..Link::default() },
            waiting: Vec::new(),
            asked: 0,
            disk: Durable::default(),
            reads_answered: DisplayOnly(0),
            skipped: DisplayOnly(None),
        }
    }

    /// The server's position in the chain, where 0 is the head.
    #[must_use]
    pub fn place(&self) -> Option<usize> {
        self.plan.seats.iter().position(|seat| seat.node == self.me && seat.life == self.life)
    }

    /// Whether the server believes that it is the tail.
    #[must_use]
    pub fn is_tail(&self) -> bool {
        self.place().is_some_and(|at| at + 1 == self.plan.seats.len())
    }

    pub(super) fn before(&self) -> Option<NodeId> {
        Some(self.plan.seats[self.place()?.checked_sub(1)?].node)
    }

    pub(super) fn behind(&self) -> Option<NodeId> {
        Some(self.plan.seats.get(self.place()? + 1)?.node)
    }

    /// Loads the state from disk.
    fn load(&mut self, disk: &Disk) {
        let last = disk.state.last;
        (self.clean, self.durable, self.whole) = (last, last, true);
        self.state = Some(disk.state.clone());
    }

    pub(super) fn reply(request: &Request, answer: Answer, ctx: &mut Ctx<'_, Member>) {
        let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
        ctx.send(request.client, ClientMessage::Reply(reply).into());
    }

    /// Sends a heartbeat to the master, and retries position reports and waiting reads.
    fn beat(&mut self, ctx: &mut Ctx<'_, Member>) {
        let alive = Alive { epoch: self.plan.epoch, life: self.life, whole: self.whole, sent: ctx.elapsed() };
        ctx.send(self.master, Envelope::Server(Chain::Alive(alive)));
        if !self.link.introduced {
            self.introduce(ctx);
        }
        self.again(self.config.heartbeat, ctx);
        ctx.set_timer(self.config.heartbeat, ());
    }

    /// Handles the master's configuration and lease renewal.
    fn learn(&mut self, plan: Arc<Plan>, sent: Option<Nanos>, ctx: &mut Ctx<'_, Member>) {
        let older = |life: u32| life < self.life;
        if plan.seats.iter().any(|seat| seat.node == self.me && older(seat.life)) {
            // The master does not know yet that this server has restarted.
            return;
        }
        if let Some(sent) = sent {
            self.right = self.right.max(sent.saturating_add(self.config.right()));
        }
        if plan.epoch <= self.plan.epoch {
            return;
        }
        let (place, tail) = (self.place(), self.is_tail());
        self.plan = plan;
        self.link = Link { early: self.link.early.take(), ..Link::default() };
        if self.place().is_none() {
            return self.leave(ctx);
        }
        if self.place() == Some(0) && place != Some(0) {
            ctx.notable(|| Text::new("chain-heads"));
        }
        if self.is_tail() && !tail {
            ctx.notable(|| Text::new("chain-ends"));
        }
        self.introduce(ctx);
        if let Some((from, resume)) = self.link.early {
            self.resume(from, resume, ctx);
        }
        self.advance(ctx);
        self.again(0, ctx);
    }

    /// Drops the state after the server was removed from the chain.
    fn leave(&mut self, ctx: &mut Ctx<'_, Member>) {
        (self.state, self.whole, self.ready) = (None, false, false);
        (self.clean, self.durable, self.acked, self.copied) = (0, 0, 0, 0);
        self.sent.clear();
        self.again(0, ctx);
    }

    /// Accepts a client's write at the head and assigns its sequence number.
    pub(super) fn accept(&mut self, request: &Request, ctx: &mut Ctx<'_, Member>) {
        let Some(state) = &self.state else { return };
        let answer = match self.apply(&Update { number: state.last + 1, request: *request }, ctx) {
            Applied::Fresh(_) => return,
            // The tail will answer.
            Applied::Known(_) if self.sent.iter().any(|sent| same(&sent.update.request, request)) => return,
            // The write predates this server's restart, so it is unknown whether the tail has it.
            Applied::Known(_) if !self.ready => Answer::Redirect(None),
            done => done.answer(),
        };
        Self::reply(request, answer, ctx);
    }

    fn apply(&mut self, update: &Update, ctx: &mut Ctx<'_, Member>) -> Applied {
        let Some(state) = &mut self.state else { return Applied::Expired };
        let before = state.store.get(update.request.operation.key);
        let done = state.apply(update);
        if let Applied::Fresh(_) = done {
            self.sent.push_back(Sent { update: *update, before, history: state.history });
            self.disk.write(Write::Update(*update), ctx);
            self.keep(update.number, ctx);
        }
        done
    }

    fn handle(&mut self, from: NodeId, message: Chain, ctx: &mut Ctx<'_, Member>) {
        let (now, before) = (self.plan.epoch, self.before() == Some(from));
        match message {
            Chain::Plan(plan, sent) => self.learn(plan, sent, ctx),
            Chain::Resume(resume) => self.resume(from, resume, ctx),
            Chain::Copy(epoch, state) if epoch == now && before => self.restore(&state, ctx),
            Chain::Update(epoch, update) if epoch == now && before => {
                let Some(last) = self.state.as_ref().map(|state| state.last) else { return };
                if update.number == last + 1
                    || update.number > last && self.config.broken == Mistake::NoResend
                {
                    if update.number > last + 1 {
                        self.skipped.0 = Some((last, update.number - 1));
                    }
                    self.apply(&update, ctx);
                } else if update.number > last {
                    // An update was lost. Report the position again with the next heartbeat.
                    self.link.introduced = false;
                }
            }
            Chain::Ack(epoch, number) if epoch == now && self.behind() == Some(from) => {
                self.acked = self.acked.max(number);
                self.advance(ctx);
            }
            Chain::Ack(epoch, number) => {
                let early =
                    self.link.early.as_mut().filter(|(who, early)| *who == from && early.epoch == epoch);
                if let Some((_, resume)) = early {
                    resume.clean = resume.clean.max(number);
                }
            }
            Chain::Ask(epoch, client, operation) if epoch == now => self.tell(from, client, operation, ctx),
            Chain::Version(epoch, client, operation, version) if epoch == now => {
                self.hear(client, operation, version, ctx);
            }
            Chain::Pass(request) => self.request(&request, true, ctx),
            _ => {}
        }
    }
}

/// Whether two requests are attempts at the same operation.
fn same(a: &Request, b: &Request) -> bool {
    (a.client, a.operation.number) == (b.client, b.operation.number)
}

impl Role<Member> for Server {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.load(disk);
        self.life = ctx.incarnation();
        // After a restart, the server knows neither the chain nor which of its writes were committed.
        self.ready = self.life == 0;
        if !self.ready {
            (self.plan, self.link, self.right) = (Arc::default(), Link::default(), 0);
        }
        self.beat(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.load(disk);
        self.plan = Arc::default();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Chain>, ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(&request, false, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        self.beat(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        for kept in self.disk.synced(ticket) {
            self.kept(kept);
        }
        self.advance(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, _: &mut Ctx<'_, Member>) {
        self.link.introduced &= self.before() != Some(peer);
    }

    /// The master's messages cost no service time.
    fn demand(&self, _: NodeId, message: &Envelope<Chain>) -> Nanos {
        if let Envelope::Server(Chain::Plan(..)) = message { 0 } else { self.config.service }
    }

    fn digest(&self) -> u64 {
        let (last, history) = self.state.as_ref().map_or((0, 0), |state| (state.last + 1, state.history));
        let counts =
            [self.clean, self.durable, self.acked, self.sent.len() as u64, self.waiting.len() as u64];
        let flags = u64::from(self.whole) << 1 | u64::from(self.ready);
        let digest = Digest::new().add(self.plan.epoch).add(last).add(history).all(counts);
        digest.add(flags).add(self.asked).add(self.right).add(self.link.next.unwrap_or(0)).end()
    }

    fn heap(&self) -> usize {
        let state = self.state.as_ref().map_or(0, |state| state.store.heap());
        2_048 + state + self.sent.len() * size_of::<Sent>()
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, detail)
    }
}
