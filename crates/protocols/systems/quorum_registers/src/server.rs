//! A server, which stores replicas and coordinates operations for clients. Embedded in a client, it only
//! coordinates.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::coordinator::{Done, Open};
use super::copies::{Change, Copies};
use super::message::{Quorum, Update};
use super::scene::RecordLog;
use super::{Config, Watch, view};
use netsplit_parts::client::ClientMessage;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

/// A server's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// This step has timed out, so fallback servers replace the silent ones.
    Silent(u64),
    /// The next attempt at hinted handoff.
    Return,
}

/// A replica, a fallback server, or a client's embedded coordinator.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    /// All servers. The first N are the replicas.
    pub(super) servers: Arc<[NodeId]>,
    /// Whether this server is one of the replicas.
    pub keeps: bool,
    /// The read and write quorums, R and W.
    pub(super) quorums: (u32, u32),
    /// The in-memory state, including writes that have not reached the disk.
    pub copies: Copies,
    disk: Durable<(NodeId, u64), Change>,
    /// The handoffs in flight and their targets, by step id.
    returns: Map<u64, (Update, NodeId)>,
    returning: bool,
    /// The operations that it coordinates, by current step id.
    pub open: Map<u64, Open>,
    /// The number of steps begun since the last start.
    pub(super) steps: u64,
    /// The highest tag that it has seen as a coordinator.
    pub(super) highest: u64,
    /// The number of responses and acknowledgments sent since the last start.
    pub answers: u64,
    /// Recent client requests, because the network may duplicate datagrams.
    pub(super) recent: VecDeque<(NodeId, u64, u32)>,
    /// The id and key of the operation that the latest event began.
    pub(super) begun: Option<(u64, u64)>,
    /// The operation that the latest event ended.
    pub(super) done: Option<Done>,
    /// The number of first reads after a client's own write, and how many of them missed that write.
    pub checked: (u64, u64),
    pub(super) completed: DisplayOnly<RecordLog>,
}

impl Server {
    /// Creates a server, which is a replica if `keeps` is set.
    pub(super) fn new(config: Arc<Config>, servers: Arc<[NodeId]>, keeps: bool) -> Self {
        Self {
            keeps,
            quorums: config.quorums(servers.len() as u32),
            config,
            servers,
            copies: Copies::default(),
            disk: Durable::default(),
            returns: Map::new(),
            returning: false,
            open: Map::new(),
            steps: 0,
            highest: 0,
            answers: 0,
            recent: VecDeque::new(),
            begun: None,
            done: None,
            checked: (0, 0),
            completed: DisplayOnly::default(),
        }
    }

    /// The servers that are replicas.
    #[must_use]
    pub fn homes(&self) -> &[NodeId] {
        &self.servers[..self.servers.len().min(self.config.copies as usize)]
    }

    /// Returns a step id that is unique on this server, even across restarts.
    pub(super) fn step(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.steps += 1;
        u64::from(ctx.incarnation()) << 32 | self.steps
    }

    fn change(&mut self, change: Change, ctx: &mut Ctx<'_, Self>) {
        self.copies.apply(change);
        self.disk.write(change, ctx);
    }

    fn keep(&mut self, from: NodeId, step: u64, update: Update, ctx: &mut Ctx<'_, Self>) {
        let newest = self.copies.held.get(&update.key).copied();
        if newest.is_some_and(|newest| newest.tag > update.held.tag) {
            let newest = newest.unwrap_or_default();
            ctx.note(|| {
                let text = Text::new("quorum-older").with("key", names::format_key(update.key));
                text.with("value", names::format_value(update.held.value))
                    .with("kept", names::format_value(newest.value))
            });
        }
        if newest != Some(update.held) || update.home.is_some() {
            self.change(Change::Kept(update), ctx);
        }
        if update.home.is_some() {
            self.await_return(ctx);
        }
        if let Some((to, step)) = self.disk.when_durable((from, step), ctx) {
            self.say(to, Quorum::Ack(step), ctx);
        }
    }

    fn say(&mut self, to: NodeId, answer: Quorum, ctx: &mut Ctx<'_, Self>) {
        self.answers += 1;
        ctx.send(to, Envelope::Server(answer));
    }

    /// Ensures that the handoff timer is running.
    fn await_return(&mut self, ctx: &mut Ctx<'_, Self>) {
        if !self.returning {
            self.returning = true;
            ctx.set_timer(self.config.patience, Timer::Return);
        }
    }

    fn hand_over(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.returning = false;
        self.returns = Map::new();
        let hints: Vec<(u64, NodeId)> = self.copies.hints.keys().copied().collect();
        for (key, home) in hints {
            let Some(held) = self.copies.held.get(&key).copied() else { continue };
            let (step, update) = (self.step(ctx), Update { key, held, home: None });
            self.returns.insert(step, (update, home));
            ctx.send(home, Envelope::Server(Quorum::Write(step, update)));
            self.await_return(ctx);
        }
    }

    fn acknowledged(&mut self, from: NodeId, step: u64, ctx: &mut Ctx<'_, Self>) {
        let Some((update, home)) = self.returns.remove(&step) else { return self.ack(from, step, ctx) };
        // If a newer version has arrived since, keep the hint so that it is handed off next.
        if self.copies.held.get(&update.key) == Some(&update.held) {
            ctx.notable(|| {
                let text = Text::new("quorum-returned").with("key", names::format_key(update.key));
                text.with("home", home)
            });
            self.change(Change::Returned(update.key, home), ctx);
        }
    }
}

impl Node for Server {
    type Message = Envelope<Quorum>;
    type Timer = Timer;
    type Disk = Copies;
    type Watch = Watch;

    fn start(&mut self, disk: &Copies, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        if !self.copies.hints.is_empty() {
            self.await_return(ctx);
        }
    }

    fn recall(&mut self, disk: &Copies) -> bool {
        self.copies = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Quorum>, ctx: &mut Ctx<'_, Self>) {
        (self.begun, self.done) = (None, None);
        self.disk.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.begin(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(Quorum::Read(step, key)) => {
                let held = self.copies.held.get(&key).copied();
                self.say(from, Quorum::Response(step, held), ctx);
            }
            Envelope::Server(Quorum::Response(step, held)) => self.response(from, step, held, ctx),
            Envelope::Server(Quorum::Write(step, update)) => self.keep(from, step, update, ctx),
            Envelope::Server(Quorum::Ack(step)) => self.acknowledged(from, step, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        (self.begun, self.done) = (None, None);
        self.disk.retry(ctx);
        match timer {
            Timer::Silent(step) => self.replace_silent(step, ctx),
            Timer::Return => self.hand_over(ctx),
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        for (to, step) in self.disk.synced(ticket) {
            self.say(to, Quorum::Ack(step), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Quorum>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let open = self.open.iter().map(|(step, open)| digest::of(&[*step, open.digest()]));
        let counts = [
            self.steps,
            self.highest,
            self.checked.0,
            self.checked.1,
            self.returns.len() as u64,
            self.answers,
        ];
        Digest::new().add(self.copies.digest()).all(open).all(counts).end()
    }

    fn heap(&self) -> usize {
        let open: usize = self.open.values().map(Open::heap).sum();
        self.copies.heap() + open + self.recent.len() * size_of::<(NodeId, u64, u32)>() + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, look, detail)
    }
}
