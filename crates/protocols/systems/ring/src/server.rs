//! A node of the ring.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus, TimerId};
use netsplit_sim::scene::{DisplayOnly, Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};

use super::message::{Ring, Token};
use super::scene::{self, SentIds};
use super::{Config, PlantedBug, view};
use netsplit_parts::client::{Answer, Client, ClientMessage, Request};
use netsplit_parts::host::{ClientTotals, Envelope, Overview};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next neighbor check is due.
    Check,
    /// The check with this sequence number has timed out.
    CheckTimeout(u64),
    /// The election has timed out without a result.
    Retry,
}

/// A node that runs the Chang-Roberts algorithm.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    numbers: Arc<[u32]>,
    me: NodeId,
    /// The distance to the next node that seems to be running: 1 for the direct neighbor, n if there is none.
    pub(crate) successor_distance: u32,
    /// Whether that successor has responded since it was chosen.
    is_successor_confirmed: bool,
    /// Whether an election should start as soon as the successor is confirmed.
    is_election_due: bool,
    /// Whether the node has sent or forwarded an ID and is waiting for the result.
    pub is_participant: bool,
    /// The node that this one regards as coordinator, which may be itself.
    pub coordinator: Option<NodeId>,
    /// Identifies the node's latest election attempt.
    pub(crate) attempt: u64,
    /// The last token of another node that this node forwarded.
    pub(crate) last_forwarded: Option<Token>,
    /// The number of `Election` and `Elected` messages sent in this incarnation.
    pub sent: [u64; 2],
    /// The time of the node's last event (local elapsed time, ns).
    pub(crate) now: Nanos,
    check_sequence: u64,
    /// When the latest check was sent (local elapsed time, ns).
    checked_at: DisplayOnly<Nanos>,
    /// The distance to the nearest node that has answered the current check, or n if none has.
    nearest_responder: u32,
    pub(super) jobs: u64,
    retry_timer: Option<TimerId>,
    /// When the node started waiting for a result (local elapsed time, ns).
    pub(super) waiting_since: Nanos,
    pub(super) sent_ids: DisplayOnly<SentIds>,
}

impl Server {
    pub(super) fn new(config: Arc<Config>, numbers: Arc<[u32]>, me: NodeId) -> Self {
        Self {
            config,
            numbers,
            me,
            successor_distance: 1,
            is_successor_confirmed: false,
            is_election_due: false,
            is_participant: false,
            coordinator: None,
            attempt: 0,
            last_forwarded: None,
            sent: [0; 2],
            now: 0,
            check_sequence: 0,
            checked_at: DisplayOnly::new(0),
            nearest_responder: 0,
            jobs: 0,
            retry_timer: None,
            waiting_since: 0,
            sent_ids: DisplayOnly::default(),
        }
    }

    /// An upper bound on the time from the last crash or restart until all nodes agree. It covers repairing
    /// the ring and resending a lost ID, which may then run into an outdated result.
    pub(super) fn convergence_time(&self) -> Nanos {
        let ring_repair_time = 2 * (self.config.check + Nanos::from(self.count()) * self.config.timeout);
        ring_repair_time + 3 * self.config.retry
    }

    fn count(&self) -> u32 {
        self.numbers.len() as u32
    }

    /// Returns the node's election ID.
    pub fn number(&self) -> u32 {
        self.number_of(self.me)
    }

    pub(super) fn number_of(&self, node: NodeId) -> u32 {
        self.numbers[node.index()]
    }

    /// Whether the planted bug that forwards lower IDs is on.
    fn forwards_lower_ids(&self) -> bool {
        self.config.broken == PlantedBug::ForwardsLowerIds
    }

    /// Whether the node believes that it is the coordinator.
    pub fn is_coordinator(&self) -> bool {
        self.coordinator == Some(self.me)
    }

    /// Returns the node that is `steps` positions further along the ring.
    pub(crate) fn node_after(&self, steps: u32) -> NodeId {
        NodeId((self.me.0 + steps) % self.count())
    }

    /// Returns how many positions further along the ring a node is.
    fn distance_to(&self, node: NodeId) -> u32 {
        (node.0 + self.count() - self.me.0) % self.count()
    }

    /// Returns for how long the successor has gone without answering a new check, and after how long it is skipped.
    pub(crate) fn successor_silence(&self, now: Nanos) -> (Nanos, Nanos) {
        let since_check = now.saturating_sub(*self.checked_at);
        let Config { check, timeout, .. } = *self.config;
        if !self.is_successor_confirmed {
            return (since_check, timeout);
        }
        let period = timeout + check;
        let has_answered = self.nearest_responder <= self.successor_distance;
        (if has_answered { since_check } else { period + since_check }, period + timeout)
    }

    /// Forwards a token, unless its owner is being skipped, in which case it would circulate forever.
    fn forward(&mut self, message: Ring, ctx: &mut Ctx<'_, Self>) {
        let (kind, token) = match message {
            Ring::Election(token) => (0, token),
            Ring::Elected(token) => (1, token),
            Ring::Check(_) | Ring::Here(_) => return,
        };
        if self.is_skipped(token.owner) {
            return ctx.note(|| Text::new("ring-drops").with("node", token.owner));
        }
        self.sent[kind] += 1;
        if let Ring::Election(_) = message {
            self.sent_ids.add(token.number);
        }
        ctx.send(self.node_after(self.successor_distance), Envelope::Server(message));
    }

    /// Whether `node` is being skipped because it seemed to be down.
    pub(crate) fn is_skipped(&self, node: NodeId) -> bool {
        (1..self.successor_distance).contains(&self.distance_to(node))
    }

    fn restart_retry_timer(&mut self, ctx: &mut Ctx<'_, Self>) {
        if let Some(timer) = self.retry_timer.take() {
            ctx.cancel(timer);
        }
        self.waiting_since = ctx.elapsed();
        self.sent_ids = DisplayOnly::default();
        self.retry_timer = Some(ctx.set_timer(self.config.retry, Timer::Retry));
    }

    fn start_election(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.is_election_due = false;
        self.is_participant = true;
        self.coordinator = None;
        self.attempt += 1;
        let number = self.number();
        ctx.note(|| Text::new("ring-elects").with("number", number));
        let token = Token { number, owner: self.me, attempt: self.attempt };
        self.restart_retry_timer(ctx);
        self.forward(Ring::Election(token), ctx);
    }

    fn handle_election(&mut self, token: Token, ctx: &mut Ctx<'_, Self>) {
        let number = self.number();
        if token.owner == self.me {
            // Ignore tokens from this node's earlier attempts.
            if token.attempt == self.attempt {
                self.is_participant = false;
                self.coordinator = Some(self.me);
                ctx.notable(|| Text::new("ring-elected").with("number", number));
                self.forward(Ring::Elected(token), ctx);
            }
        } else if token.number > number || self.forwards_lower_ids() {
            self.last_forwarded = Some(token);
            if !self.is_participant {
                self.is_participant = true;
                self.restart_retry_timer(ctx);
            }
            self.forward(Ring::Election(token), ctx);
        } else if self.is_participant {
            ctx.note(|| Text::new("ring-swallows").with("other", token.number).with("number", number));
        } else {
            self.start_election(ctx);
        }
    }

    fn handle_elected(&mut self, token: Token, ctx: &mut Ctx<'_, Self>) {
        if token.owner == self.me {
            return;
        }
        // The winner has a lower ID, so its election must have skipped this node.
        if token.number < self.number() && !self.forwards_lower_ids() {
            if !self.is_participant {
                self.start_election(ctx);
            }
            return;
        }
        if self.is_skipped(token.owner) {
            // The winner crashed just after its election and is no longer checked, so later nodes would
            // follow it forever.
            ctx.note(|| Text::new("ring-drops").with("node", token.owner));
            self.is_participant = false;
            self.coordinator = None;
            self.is_election_due = true;
            return;
        }
        if self.is_coordinator() {
            let coordinator = token.owner;
            let number = token.number;
            ctx.notable(|| {
                Text::new("ring-gives-way").with("coordinator", coordinator).with("number", number)
            });
        }
        self.is_participant = false;
        self.coordinator = Some(token.owner);
        self.forward(Ring::Elected(token), ctx);
    }

    /// Sends a liveness check to the successor and to every skipped node before it.
    fn send_checks(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.check_sequence += 1;
        *self.checked_at = ctx.elapsed();
        self.nearest_responder = self.count();
        for steps in 1..=self.successor_distance.min(self.count() - 1) {
            ctx.send(self.node_after(steps), Envelope::Server(Ring::Check(self.check_sequence)));
        }
        ctx.set_timer(self.config.timeout, Timer::CheckTimeout(self.check_sequence));
    }

    fn handle_check_reply(&mut self, from: NodeId, check: u64, ctx: &mut Ctx<'_, Self>) {
        if check != self.check_sequence {
            return;
        }
        let steps = self.distance_to(from);
        self.nearest_responder = self.nearest_responder.min(steps);
        self.is_successor_confirmed |= steps == self.successor_distance;
        if self.is_election_due && self.is_successor_confirmed {
            self.start_election(ctx);
        }
    }

    /// Takes a skipped node back into the ring, because its message proves that it is running.
    fn readmit(&mut self, from: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.is_skipped(from) {
            self.successor_distance = self.distance_to(from);
            self.is_successor_confirmed = true;
            ctx.note(|| Text::new("ring-back").with("node", from));
            // That node has missed elections, or was part of a separate ring.
            self.is_election_due |= !self.is_participant;
        }
    }

    fn handle_check_timeout(&mut self, ctx: &mut Ctx<'_, Self>) {
        let successor = self.node_after(self.successor_distance);
        if self.nearest_responder <= self.successor_distance || successor == self.me {
            if successor == self.me && self.is_election_due {
                self.start_election(ctx);
            }
            ctx.set_timer(self.config.check, Timer::Check);
            return;
        }
        ctx.note(|| Text::new("ring-skips").with("node", successor));
        self.successor_distance += 1;
        self.is_successor_confirmed = false;
        if self.coordinator == Some(successor) {
            self.coordinator = None;
            self.is_election_due = true;
        } else if self.coordinator.is_none() && !self.is_participant {
            self.is_election_due = true;
        }
        self.send_checks(ctx);
    }

    fn handle_request(&mut self, request: &Request, ctx: &mut Ctx<'_, Self>) {
        let answer = match self.coordinator {
            Some(coordinator) if coordinator == self.me => {
                self.jobs += 1;
                Answer::Ok(None)
            }
            Some(coordinator) => Answer::Redirect(Some(coordinator)),
            None => Answer::Refused(Cause::Unavailable),
        };
        request.reply(answer, ctx);
    }
}

impl Node for Server {
    type Message = Envelope<Ring>;
    type Timer = Timer;
    type Disk = ();
    type Watch = super::watch::Watch;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        self.attempt = u64::from(ctx.incarnation()) << 32;
        if ctx.incarnation() == 0 {
            // At the start of a run all nodes are up, and each starts an election.
            self.start_election(ctx);
        } else {
            self.is_election_due = true;
        }
        self.send_checks(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Ring>, ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        if let Envelope::Server(_) = message {
            self.readmit(from, ctx);
        }
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(&request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(Ring::Election(token)) => self.handle_election(token, ctx),
            Envelope::Server(Ring::Elected(token)) => self.handle_elected(token, ctx),
            Envelope::Server(Ring::Check(number)) => ctx.send(from, Envelope::Server(Ring::Here(number))),
            Envelope::Server(Ring::Here(number)) => self.handle_check_reply(from, number, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        match timer {
            Timer::Check => self.send_checks(ctx),
            Timer::CheckTimeout(check) if check == self.check_sequence => self.handle_check_timeout(ctx),
            Timer::CheckTimeout(_) => {}
            Timer::Retry => {
                self.retry_timer = None;
                if self.is_participant {
                    ctx.note(|| Text::new("ring-stuck"));
                    self.start_election(ctx);
                }
            }
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Ring>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let coordinator_id = self.coordinator.map_or(0, |node| u64::from(node.0) + 1);
        let flags = u64::from(self.is_participant)
            | u64::from(self.is_election_due) << 1
            | u64::from(self.is_successor_confirmed) << 2;
        Digest::new()
            .add(coordinator_id)
            .add(flags)
            .add(self.attempt)
            .add(u64::from(self.successor_distance))
            .all(self.sent)
            .add(self.jobs)
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::node(self, status, detail)
    }
}

impl Overview for Server {
    fn scene(servers: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(servers, context)
    }

    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        view::cluster(servers, up)
    }
}
