//! A server, which stores replicas and coordinates operations for clients. Embedded in a client, it only
//! coordinates.
//!
//! A *step* is one round of requests and their responses: an operation's query, its write, or one handoff. Responses
//! carry the step's id, which matches them to the request.
//!
//! If a replica is silent, the coordinator may write to a *fallback* server instead. The fallback stores the version
//! with a *hint* that names the replica, its `home`, and later delivers it there. This is *hinted handoff*.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{Ctx, Node, NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::coordinator::{CompletedOperation, PendingOperation, RequestId};
use super::copies::{Change, Copies};
use super::message::{Quorum, Update};
use super::scene::RecordLog;
use super::{Config, Watch, view};
use netsplit_parts::client::ClientMessage;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// This step has timed out, so fallback servers replace the silent ones.
    StepTimeout(u64),
    /// The next attempt at hinted handoff.
    Handoff,
}

/// The recipient and step id of an acknowledgment that waits until the write is on disk.
type DeferredAck = (NodeId, u64);

/// A replica, a fallback server, or a client's embedded coordinator.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Arc<Config>,
    /// All servers. The first N are the replicas, where N is the replication factor, `config.copies`.
    pub(super) servers: Arc<[NodeId]>,
    /// Whether this server is one of the replicas.
    pub(crate) is_replica: bool,
    /// The number of responses that a query needs (R).
    pub(super) read_quorum: u32,
    /// The number of acknowledgments that a write needs (W).
    pub(super) write_quorum: u32,
    /// The versions and hints that this server holds in memory, including writes that have not reached the disk.
    pub(crate) copies: Copies,
    disk: Durable<DeferredAck, Change>,
    /// The handoffs in flight and their targets, by step id.
    handoffs: Map<u64, (Update, NodeId)>,
    is_handoff_timer_set: bool,
    /// The unfinished operations that it coordinates, by the id of their current step.
    pub(crate) open: Map<u64, PendingOperation>,
    /// The number of steps begun since the last start.
    pub(super) step_count: u64,
    /// The highest tag that it has seen as a coordinator.
    pub(super) highest_tag: u64,
    /// The number of responses and acknowledgments sent since the last start.
    pub(crate) answers: u64,
    /// Recent client requests, because the network may duplicate datagrams.
    pub(super) recent_requests: VecDeque<RequestId>,
    /// The id and key of the operation that the latest event began.
    pub(super) just_begun: Option<(u64, u64)>,
    /// The operation that the latest event ended.
    pub(super) just_completed: Option<CompletedOperation>,
    /// The number of first reads after a client's own write.
    pub(crate) checked_reads: u64,
    /// The number of those reads that missed the write.
    pub(crate) missed_writes: u64,
    pub(super) completed: DisplayOnly<RecordLog>,
}

impl Server {
    /// Creates a server, which is a replica if `is_replica` is set.
    pub(super) fn new(config: Arc<Config>, servers: Arc<[NodeId]>, is_replica: bool) -> Self {
        let (read_quorum, write_quorum) = config.quorums(servers.len() as u32);
        Self {
            is_replica,
            read_quorum,
            write_quorum,
            config,
            servers,
            copies: Copies::default(),
            disk: Durable::default(),
            handoffs: Map::new(),
            is_handoff_timer_set: false,
            open: Map::new(),
            step_count: 0,
            highest_tag: 0,
            answers: 0,
            recent_requests: VecDeque::new(),
            just_begun: None,
            just_completed: None,
            checked_reads: 0,
            missed_writes: 0,
            completed: DisplayOnly::default(),
        }
    }

    pub(crate) fn replicas(&self) -> &[NodeId] {
        &self.servers[..self.servers.len().min(self.config.copies as usize)]
    }

    /// Returns a step id that is unique on this server, even across restarts.
    pub(super) fn next_step_id(&mut self, ctx: &Ctx<'_, Self>) -> u64 {
        self.step_count += 1;
        u64::from(ctx.incarnation()) << 32 | self.step_count
    }

    fn apply_change(&mut self, change: Change, ctx: &mut Ctx<'_, Self>) {
        self.copies.apply(change);
        self.disk.write(change, ctx);
    }

    fn handle_write(&mut self, from: NodeId, step: u64, update: Update, ctx: &mut Ctx<'_, Self>) {
        let newest = self.copies.versions.get(&update.key).copied();
        if let Some(newest) = newest
            && newest.tag > update.tagged.tag
        {
            ctx.note(|| {
                let text = Text::new("quorum-older").with("key", names::format_key(update.key));
                text.with("value", names::format_value(update.tagged.value))
                    .with("kept", names::format_value(newest.value))
            });
        }
        let is_duplicate = newest == Some(update.tagged);
        let has_hint = update.home.is_some();
        // Even a duplicate is stored if it has a hint, because the hint may name another replica.
        if !is_duplicate || has_hint {
            self.apply_change(Change::Store(update), ctx);
        }
        if has_hint {
            self.schedule_handoff(ctx);
        }
        if let Some((to, step)) = self.disk.when_durable((from, step), ctx) {
            self.respond(to, Quorum::Ack(step), ctx);
        }
    }

    fn respond(&mut self, to: NodeId, answer: Quorum, ctx: &mut Ctx<'_, Self>) {
        self.answers += 1;
        ctx.send(to, Envelope::Server(answer));
    }

    /// Ensures that the handoff timer is running.
    fn schedule_handoff(&mut self, ctx: &mut Ctx<'_, Self>) {
        if !self.is_handoff_timer_set {
            self.is_handoff_timer_set = true;
            ctx.set_timer(self.config.patience, Timer::Handoff);
        }
    }

    fn hand_off_hints(&mut self, ctx: &mut Ctx<'_, Self>) {
        self.is_handoff_timer_set = false;
        self.handoffs = Map::new();
        let hints: Vec<(u64, NodeId)> = self.copies.hints.keys().copied().collect();
        for (key, home) in hints {
            let Some(tagged) = self.copies.versions.get(&key).copied() else { continue };
            let step = self.next_step_id(ctx);
            let update = Update { key, tagged, home: None };
            self.handoffs.insert(step, (update, home));
            ctx.send(home, Envelope::Server(Quorum::Write(step, update)));
            self.schedule_handoff(ctx);
        }
    }

    fn handle_ack(&mut self, from: NodeId, step: u64, ctx: &mut Ctx<'_, Self>) {
        let Some((update, home)) = self.handoffs.remove(&step) else {
            return self.handle_write_ack(from, step, ctx);
        };
        // If a newer version has arrived since, keep the hint so that it is handed off next.
        if self.copies.versions.get(&update.key) == Some(&update.tagged) {
            ctx.notable(|| {
                let text = Text::new("quorum-returned").with("key", names::format_key(update.key));
                text.with("home", home)
            });
            self.apply_change(Change::HandedOff(update.key, home), ctx);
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
        if self.is_replica && ctx.incarnation() > 0 {
            ctx.note(|| Text::new("quorum-restarts").with("count", self.copies.versions.len() as u64));
        }
        if !self.copies.hints.is_empty() {
            self.schedule_handoff(ctx);
        }
    }

    fn recall(&mut self, disk: &Copies) -> bool {
        self.copies = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Quorum>, ctx: &mut Ctx<'_, Self>) {
        self.just_begun = None;
        self.just_completed = None;
        self.disk.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.begin(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(Quorum::Read(step, key)) => {
                let tagged = self.copies.versions.get(&key).copied();
                self.respond(from, Quorum::Response(step, tagged), ctx);
            }
            Envelope::Server(Quorum::Response(step, tagged)) => self.handle_response(from, step, tagged, ctx),
            Envelope::Server(Quorum::Write(step, update)) => self.handle_write(from, step, update, ctx),
            Envelope::Server(Quorum::Ack(step)) => self.handle_ack(from, step, ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.just_begun = None;
        self.just_completed = None;
        self.disk.retry(ctx);
        match timer {
            Timer::StepTimeout(step) => self.contact_fallbacks(step, ctx),
            Timer::Handoff => self.hand_off_hints(ctx),
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        for (to, step) in self.disk.synced(ticket) {
            self.respond(to, Quorum::Ack(step), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Quorum>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        let open = self.open.iter().map(|(step, open)| digest::of(&[*step, open.digest()]));
        let counts = [
            self.step_count,
            self.highest_tag,
            self.checked_reads,
            self.missed_writes,
            self.handoffs.len() as u64,
            self.answers,
        ];
        Digest::new().add(self.copies.digest()).all(open).all(counts).end()
    }

    fn heap_bytes(&self) -> usize {
        let open: usize = self.open.values().map(PendingOperation::heap_bytes).sum();
        self.copies.heap_bytes() + open + self.recent_requests.len() * size_of::<RequestId>() + 1_024
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::server(self, status, detail)
    }
}
