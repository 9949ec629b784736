//! A node that runs the bully algorithm.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Cause;
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus, TimerId};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, ClusterView, Detail, Item, LaneBand, Mark, NodeView, Text, localized};

use super::message::Bully;
use super::watch::node_name;
use super::{Config, PlantedBug, scene};
use netsplit_parts::client::{Answer, Client, ClientMessage, Request};
use netsplit_parts::declare::gauge;
use netsplit_parts::host::{ClientTotals, Envelope, Overview};
use netsplit_parts::measures;

measures! {
    pub(crate) struct Measured {
        /// The number of nodes that believe they are the coordinator.
        coordinators: gauge(),
        /// The number of nodes in an election.
        electing: gauge(),
        /// The number of client jobs that coordinators have completed.
        jobs: gauge(),
    }
}

/// A node's phase in the election protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// No election is in progress: the node is a follower or the coordinator.
    Normal,
    /// The node has sent `Election` to the higher nodes and is waiting for answers.
    Asking,
    /// A higher node has answered, and this node is waiting for a `Coordinator` message.
    Awaiting,
}

/// A node that can become the coordinator.
#[derive(Clone, Debug)]
pub struct Server {
    config: Arc<Config>,
    pub(super) me: NodeId,
    node_count: u32,
    /// The node that this one regards as coordinator, which may be itself.
    pub coordinator: Option<NodeId>,
    pub(crate) phase: Phase,
    /// The number of elections started in this incarnation.
    pub elections: u64,
    /// The number of `Election`, `Answer` and `Coordinator` messages sent in this incarnation.
    pub sent: [u64; 3],
    /// When the node last heard from its coordinator or started an election (local elapsed time, ns). Its
    /// next decision rests on the silence since then.
    pub(crate) silence_start: Nanos,
    /// The time of the node's last event (local elapsed time, ns).
    pub(crate) now: Nanos,
    jobs: u64,
    timer: Option<TimerId>,
    /// When the timer was set (local elapsed time, ns).
    timer_set_at: Nanos,
    timer_delay: Nanos,
}

impl Server {
    pub(super) fn new(config: Arc<Config>, me: NodeId, node_count: u32) -> Self {
        Self {
            config,
            me,
            node_count,
            coordinator: None,
            phase: Phase::Normal,
            elections: 0,
            sent: [0; 3],
            silence_start: 0,
            now: 0,
            jobs: 0,
            timer: None,
            timer_set_at: 0,
            timer_delay: 0,
        }
    }

    /// Whether the node believes that it is the coordinator.
    pub fn is_coordinator(&self) -> bool {
        self.coordinator == Some(self.me)
    }

    /// An upper bound on the time from the last crash or restart until all nodes agree. It covers detecting
    /// the failure, repeating interrupted elections, and the check that finds nodes with another coordinator.
    pub(super) fn convergence_time(&self) -> Nanos {
        2 * (self.config.patience + self.config.check) + 8 * self.config.timeout
    }

    /// Returns when the timer was set (local elapsed time, ns), and its delay.
    pub(crate) fn timer_span(&self) -> (Nanos, Nanos) {
        (self.timer_set_at, self.timer_delay)
    }

    /// Resets the node's only timer, whose meaning depends on the phase.
    fn restart_timer(&mut self, delay: Nanos, ctx: &mut Ctx<'_, Self>) {
        if let Some(timer) = self.timer.take() {
            ctx.cancel(timer);
        }
        self.timer_set_at = ctx.elapsed();
        self.timer_delay = delay;
        self.timer = Some(ctx.set_timer(delay, ()));
    }

    fn send_to(&mut self, to: NodeId, message: Bully, ctx: &mut Ctx<'_, Self>) {
        match message {
            Bully::Election => self.sent[0] += 1,
            Bully::Answer => self.sent[1] += 1,
            Bully::Coordinator => self.sent[2] += 1,
            Bully::Check | Bully::Follows(_) => {}
        }
        ctx.send(to, Envelope::Server(message));
    }

    fn start_election(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.elections += 1;
        self.silence_start = ctx.elapsed();
        self.coordinator = None;
        self.phase = Phase::Asking;
        if self.me.0 + 1 == self.node_count || self.config.broken == PlantedBug::NoWait {
            return self.announce(ctx);
        }
        ctx.note(|| Text::new("bully-elects"));
        for higher in self.me.0 + 1..self.node_count {
            self.send_to(NodeId(higher), Bully::Election, ctx);
        }
        self.restart_timer(self.config.timeout, ctx);
    }

    fn announce(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.coordinator = Some(self.me);
        self.phase = Phase::Normal;
        ctx.notable(|| Text::new("bully-coordinates"));
        for lower in 0..self.me.0 {
            self.send_to(NodeId(lower), Bully::Coordinator, ctx);
        }
        self.restart_timer(self.config.check, ctx);
    }

    fn follow(&mut self, coordinator: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.is_coordinator() {
            ctx.notable(|| Text::new("bully-gives-way").with("coordinator", coordinator));
        }
        self.coordinator = Some(coordinator);
        self.phase = Phase::Normal;
        self.silence_start = ctx.elapsed();
        self.restart_timer(self.config.patience, ctx);
    }

    fn handle(&mut self, from: NodeId, message: Bully, ctx: &mut Ctx<'_, Self>) {
        match message {
            Bully::Election => {
                self.send_to(from, Bully::Answer, ctx);
                if self.phase == Phase::Normal {
                    self.start_election(ctx);
                }
            }
            Bully::Answer => {
                if self.phase == Phase::Asking {
                    self.phase = Phase::Awaiting;
                    // The higher node may have to wait for answers itself, and its announcement takes time to
                    // arrive.
                    self.restart_timer(self.config.timeout.saturating_mul(2), ctx);
                }
            }
            Bully::Coordinator => self.follow(from, ctx),
            Bully::Check => {
                if self.coordinator == Some(from) {
                    self.silence_start = ctx.elapsed();
                    self.restart_timer(self.config.patience, ctx);
                }
                self.send_to(from, Bully::Follows(self.coordinator), ctx);
            }
            Bully::Follows(followed) => {
                if self.is_coordinator() && followed.is_some_and(|followed| followed != self.me) {
                    ctx.note(|| Text::new("bully-not-followed").with("node", from));
                    self.start_election(ctx);
                }
            }
        }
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
    type Message = Envelope<Bully>;
    type Timer = ();
    type Disk = ();
    type Watch = super::watch::Watch;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        self.start_election(ctx);
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Bully>, ctx: &mut Ctx<'_, Self>) {
        self.now = ctx.elapsed();
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(&request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Self>) {
        self.timer = None;
        self.now = ctx.elapsed();
        match self.phase {
            Phase::Asking => self.announce(ctx),
            Phase::Awaiting => self.start_election(ctx),
            Phase::Normal if self.is_coordinator() => {
                let me = self.me.0;
                for other in (0..self.node_count).filter(|other| *other != me) {
                    self.send_to(NodeId(other), Bully::Check, ctx);
                }
                self.restart_timer(self.config.check, ctx);
            }
            Phase::Normal => {
                let missed = self.coordinator.unwrap_or_default();
                ctx.note(|| Text::new("bully-misses").with("coordinator", missed));
                // The failed coordinator is the only higher node, so no election messages are needed.
                if missed.0 + 1 == self.node_count && self.me.0 + 1 == missed.0 {
                    self.announce(ctx);
                } else {
                    self.start_election(ctx);
                }
            }
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Bully>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let coordinator_id = self.coordinator.map_or(0, |node| u64::from(node.0) + 1);
        Digest::new()
            .add(coordinator_id)
            .add(self.phase as u64)
            .add(self.elections)
            .all(self.sent)
            .add(self.jobs)
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        let (role, mark) = match self.phase {
            Phase::Normal if self.is_coordinator() => ("role-coordinator", Mark::Leader),
            Phase::Normal => ("role-member", Mark::None),
            Phase::Asking | Phase::Awaiting => ("role-electing", Mark::Candidate),
        };
        let mut view = NodeView::new(Body::Ring, role);
        view.mark = mark;
        view.hue = self.coordinator.map_or(0, |node| node.0 + 1);
        if detail == Detail::Dot {
            return view;
        }
        let follows = self.coordinator.map_or_else(|| localized("phrase-nobody", &[]), node_name);
        view.caption = match self.phase {
            // The crown already marks the coordinator, so it needs no caption.
            Phase::Normal if self.is_coordinator() => String::new(),
            Phase::Normal if self.coordinator.is_none() => localized("phrase-follows-nobody", &[]),
            Phase::Normal => localized("phrase-follows", &[("leader", &follows)]),
            Phase::Asking => localized("phrase-asks", &[]),
            Phase::Awaiting => localized("phrase-was-answered", &[]),
        };
        if !self.is_coordinator() && self.timer_delay > 0 {
            let remaining = self.timer_delay.saturating_sub(status.elapsed.saturating_sub(self.timer_set_at));
            view.items.push(Item::Timer { label: "bully-timer", remaining, total: self.timer_delay });
        }
        view.items.push(Item::fact("bully-follows", follows));
        view.items.push(Item::fact("bully-jobs", self.jobs.to_string()));
        if detail == Detail::Full {
            view.items.push(Item::fact("bully-elections", self.elections.to_string()));
            for (label, sent) in ["bully-sent-election", "bully-sent-answer", "bully-sent-coordinator"]
                .into_iter()
                .zip(self.sent)
            {
                view.items.push(Item::fact(label, sent.to_string()));
            }
        }
        view
    }
}

impl Overview for Server {
    fn scene(servers: &[(usize, &Self)], _: &[(usize, &Client)], context: &SceneContext<'_>) -> Scene {
        scene::build(servers, context)
    }

    fn overview(servers: &[(usize, &Self)], up: &[bool], _: ClientTotals) -> ClusterView {
        let mut view = ClusterView::default();
        let live = servers.iter().filter(|(index, _)| up[*index]);
        let mut electing = 0;
        for (index, server) in live {
            if server.is_coordinator() {
                view.bands.push(LaneBand {
                    lane: "coordinators",
                    label: node_name(NodeId(*index as u32)),
                    hue: *index as u32 + 1,
                });
            }
            if server.phase != Phase::Normal {
                electing += 1;
            }
        }
        let jobs: u64 = servers.iter().map(|(_, server)| server.jobs).sum();
        let coordinators = view.bands.len() as f64;
        let measured = Measured { coordinators, electing: f64::from(electing), jobs: jobs as f64 };
        view.values = measured.values();
        view
    }
}
