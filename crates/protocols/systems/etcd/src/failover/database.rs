//! A database server, with the agent that manages its role through etcd.

use netsplit_parts::client::{Answer, ClientMessage, Reply, Request, next_number};
use netsplit_parts::declare::Role;
use netsplit_parts::etcd::{Etcd, EtcdCtx, Timer};
use netsplit_parts::host::Envelope;
use netsplit_parts::raft::Disk;
use netsplit_sim::digest;
use netsplit_sim::history::{Cause, Function, Operation};
use netsplit_sim::node::{NodeId, NodeStatus};
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::view::{Body, Detail, Item, NodeView, Text};

use super::node::Node;
use super::{Config, REJECTED_QUERIES};

/// How often an agent contacts etcd. It uses the members in turn.
const POLL_INTERVAL: Nanos = 250 * MILLISECOND;
/// The key of the [assignment](Database::assignment). Key 1 has the reports of d1, key 2 those of d2, and so on.
const ASSIGNMENT_KEY: u64 = 0;
/// A request's number modulo this is the key that it reads, or `NO_KEY` for a write.
const KEY_SLOTS: u64 = 16;
const NO_KEY: u64 = KEY_SLOTS - 1;

/// A server's role under one assignment.
#[derive(Clone, Copy, Debug)]
pub(super) struct Tenure {
    pub is_primary: bool,
    /// When it began (local elapsed time, ns).
    pub since: Nanos,
    /// The time for which a replica is rebuilt at its start.
    pub rebuild: Nanos,
}

#[derive(Clone, Debug)]
pub(super) struct Database {
    pub config: Config,
    /// Its position among the database servers, from 0.
    pub index: u32,
    etcd_members: u32,
    polls: u64,
    requests: u64,
    /// The number of failovers times the number of servers, plus the primary's index. Each failover increases it.
    assignment: u64,
    /// When it learned of that assignment (local elapsed time, ns).
    assigned_at: Nanos,
    /// Its role before the last failover.
    pub previous_tenure: Option<Tenure>,
    pub is_rebuilding: bool,
    /// The number of the last report that it has written.
    sent_report: u64,
    /// The number of the primary's latest report, and when it first read that one (local elapsed time, ns).
    seen_report: u64,
    pub report_seen_at: Nanos,
    /// Whether it has claimed the primary's role since that report.
    pub has_claimed: bool,
}

impl Database {
    pub(super) fn new(config: Config, index: u32, etcd_members: u32) -> Self {
        Self {
            // The first report has to wait for etcd's first election.
            report_seen_at: 2 * config.election,
            config,
            index,
            etcd_members,
            polls: 0,
            requests: 0,
            assignment: 0,
            assigned_at: 0,
            previous_tenure: None,
            is_rebuilding: false,
            sent_report: 0,
            seen_report: 0,
            has_claimed: false,
        }
    }

    pub(super) fn failovers(&self) -> u64 {
        self.assignment / u64::from(self.config.databases)
    }

    fn primary_index(&self) -> u32 {
        (self.assignment % u64::from(self.config.databases)) as u32
    }

    pub(super) fn primary(&self) -> NodeId {
        NodeId(self.etcd_members + self.primary_index())
    }

    pub(super) fn is_primary(&self) -> bool {
        self.primary_index() == self.index
    }

    pub(super) fn tenure(&self) -> Tenure {
        let rebuild = if self.failovers() > 0 { self.config.rebuild } else { 0 };
        Tenure { is_primary: self.is_primary(), since: self.assigned_at, rebuild }
    }

    /// Whether it is a replica that could take over.
    pub(super) fn is_standby(&self) -> bool {
        !self.is_primary() && !self.is_rebuilding
    }

    fn report_key(&self) -> u64 {
        1 + u64::from(self.primary_index())
    }

    fn request(&mut self, function: Function, key: u64, value: u64, ctx: &mut EtcdCtx<'_>) {
        self.requests += 1;
        let number = self.requests * KEY_SLOTS + if function == Function::Read { key } else { NO_KEY };
        let operation = Operation { number, function, key, value, expected: self.assignment };
        let request =
            Request { client: ctx.me(), operation, attempt: 0, work_draw: 0, session: 0, timeout: 0 };
        let member = NodeId((self.polls % u64::from(self.etcd_members)) as u32);
        ctx.send(member, ClientMessage::Request(request).into());
    }

    fn poll(&mut self, ctx: &mut EtcdCtx<'_>) {
        self.polls += 1;
        if self.is_rebuilding && ctx.elapsed() >= self.assigned_at + self.config.rebuild {
            self.is_rebuilding = false;
            ctx.notable(|| Text::new("etcd-failover-rebuilt"));
        }
        self.request(Function::Read, ASSIGNMENT_KEY, 0, ctx);
        if self.is_primary() {
            self.sent_report = next_number(self.sent_report, ctx.incarnation());
            self.request(Function::Write, self.report_key(), self.sent_report, ctx);
        } else {
            self.request(Function::Read, self.report_key(), 0, ctx);
        }
        ctx.set_timer(POLL_INTERVAL, Timer::Tick);
    }

    fn adopt(&mut self, assignment: u64, ctx: &mut EtcdCtx<'_>) {
        self.previous_tenure = Some(self.tenure());
        (self.assignment, self.assigned_at) = (assignment, ctx.elapsed());
        (self.seen_report, self.report_seen_at, self.has_claimed) = (0, ctx.elapsed(), false);
        self.is_rebuilding = !self.is_primary() && self.config.rebuild > 0;
        let id = match (self.is_primary(), self.is_rebuilding) {
            (true, _) => "etcd-failover-promoted",
            (false, true) => "etcd-failover-rebuilds",
            (false, false) => "etcd-failover-follows",
        };
        ctx.notable(|| Text::new(id).with("primary", self.primary()));
    }

    fn check_report(&mut self, report: u64, ctx: &mut EtcdCtx<'_>) {
        let silence = ctx.elapsed().saturating_sub(self.report_seen_at);
        if report > self.seen_report {
            (self.seen_report, self.report_seen_at, self.has_claimed) = (report, ctx.elapsed(), false);
        } else if self.is_standby() && silence >= self.config.failover_timeout {
            if !self.has_claimed {
                self.has_claimed = true;
                ctx.notable(|| Text::new("etcd-failover-claims").with("primary", self.primary()));
            }
            let claim = (self.failovers() + 1) * u64::from(self.config.databases) + u64::from(self.index);
            self.request(Function::Cas, ASSIGNMENT_KEY, claim, ctx);
        }
    }

    fn handle_reply(&mut self, reply: Reply, ctx: &mut EtcdCtx<'_>) {
        let Answer::Ok(value) = reply.answer else { return };
        let (key, value) = (reply.number % KEY_SLOTS, value.unwrap_or(0));
        if key == ASSIGNMENT_KEY && value > self.assignment {
            self.adopt(value, ctx);
        } else if key == self.report_key() {
            self.check_report(value, ctx);
        }
    }
}

impl Role<Node> for Database {
    fn start(&mut self, _: &Disk, ctx: &mut EtcdCtx<'_>) {
        self.poll(ctx);
    }

    fn receive(&mut self, _: NodeId, message: Envelope<Etcd>, ctx: &mut EtcdCtx<'_>) {
        match message {
            Envelope::Client(ClientMessage::Request(query)) if self.is_rebuilding => {
                query.reply(Answer::RedirectOnce(self.primary()), ctx);
            }
            Envelope::Client(ClientMessage::Request(query)) => query.reply(Answer::Ok(None), ctx),
            Envelope::Client(ClientMessage::Reply(reply)) => self.handle_reply(reply, ctx),
            _ => {}
        }
    }

    fn timer(&mut self, _: Timer, ctx: &mut EtcdCtx<'_>) {
        self.poll(ctx);
    }

    fn demand(&self, _: NodeId, message: &Envelope<Etcd>) -> Nanos {
        if message.request().is_some() && !self.is_rebuilding { self.config.query_time } else { 0 }
    }

    fn overflow(&mut self, _: NodeId, message: Envelope<Etcd>, ctx: &mut EtcdCtx<'_>) {
        if let Some(query) = message.request() {
            ctx.count_for_scene(REJECTED_QUERIES);
            query.reply(Answer::Refused(Cause::Overload), ctx);
        }
    }

    fn digest(&self) -> u64 {
        digest::of(&[self.requests, self.assignment, self.seen_report, u64::from(self.is_rebuilding)])
    }

    fn observe(&self, status: &NodeStatus, _: Detail) -> NodeView {
        let mut view =
            NodeView::new(Body::Backend, if self.is_primary() { "role-primary" } else { "role-replica" });
        if self.is_standby() {
            let timeout = self.config.failover_timeout;
            let left = timeout.saturating_sub(status.elapsed.saturating_sub(self.report_seen_at));
            view.items.push(Item::Timer { label: "etcd-failover-timer", remaining: left, total: timeout });
        }
        view
    }
}
