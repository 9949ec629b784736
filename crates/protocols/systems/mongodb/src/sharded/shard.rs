//! A shard member. It serves the ranges that it owns, and only for routers that send the current shard
//! version.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::Function;
use netsplit_sim::node::{Action, Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::super::disk::Disk;
use super::super::oplog::{Op, OpTime};
use super::super::server::Server;
use super::calls::Calls;
use super::chart::{Chart, Move, OWN, Place, Version};
use super::donor::Donation;
use super::member::serve;
use super::message::{Ask, Sharded, Told};
use super::recipient::Receipt;
use super::{Member, Mistake, Plan, Timer, view};
use netsplit_parts::client::{ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;

/// An action that waits until a write is majority-committed.
#[derive(Clone, Debug)]
pub(super) enum Then {
    /// The donor has recorded the migration, so cloning can start.
    Given(u8),
    /// The donor has recorded the outcome, so the recipient can be told.
    Gone(u8),
    /// The recipient has stored its recovery documents, or all copied data.
    Copied,
    /// Sends a response.
    Say(NodeId, u64, Told),
}

/// A request that is waiting for a migration or a routing table refresh.
#[derive(Clone, Copy, Debug)]
struct Held {
    from: NodeId,
    request: Request,
    version: Version,
}

/// A member of a shard.
#[derive(Clone, Debug)]
pub struct Shard {
    pub(super) plan: Arc<Plan>,
    /// The shard's index.
    pub set: u8,
    /// The member of the replica set.
    pub server: Server,
    pub(super) calls: Calls,
    /// The primary's cached routing table, or `None` before its first refresh.
    pub chart: Option<Arc<Chart>>,
    /// Whether a refresh is in flight. `needs` is the lowest major version that it may return.
    pub(super) asks: bool,
    pub(super) needs: u32,
    held: Vec<Held>,
    pub(super) steps: Vec<(OpTime, Then)>,
    /// Outgoing migrations.
    pub donations: Vec<Donation>,
    /// The incoming migration.
    pub receipt: Option<Receipt>,
    /// Pending range deletions: the migration's id and the due time.
    pub(super) orphans: Vec<(u8, Nanos)>,
    /// The last oplog position that was checked for changes to migrating ranges.
    seen: u64,
    leads: bool,
    /// The number of routed requests that this member has served.
    pub answered: u64,
    /// The number of requests rejected with `StaleConfig`.
    pub stale: u64,
    /// Increases whenever the set of keys that this member serves may have changed.
    pub(super) turns: u64,
    /// The range whose orphans the latest event deleted.
    pub(super) deleted: Option<(Place, Place)>,
    /// The node that began the last incoming migration.
    pub(super) last_donor: DisplayOnly<Option<NodeId>>,
    /// The last incoming migration that was aborted, and when (elapsed ns).
    pub(super) last_abort: DisplayOnly<Option<(Move, Nanos)>>,
}

impl Shard {
    pub(super) fn new(plan: Arc<Plan>, set: u8, server: Server) -> Self {
        let calls = Calls::new(&plan);
        Self {
            plan,
            set,
            server,
            calls,
            chart: None,
            asks: false,
            needs: 0,
            held: Vec::new(),
            steps: Vec::new(),
            donations: Vec::new(),
            receipt: None,
            orphans: Vec::new(),
            seen: 0,
            leads: false,
            answered: 0,
            stale: 0,
            turns: 0,
            deleted: None,
            last_donor: DisplayOnly(None),
            last_abort: DisplayOnly(None),
        }
    }

    /// Whether a migration blocks this request.
    fn blocks(&self, place: Place, changes: bool) -> bool {
        let gets = self.receipt.as_ref().is_some_and(|receipt| receipt.blocks(place, changes));
        gets || self.donations.iter().any(|donation| donation.blocks(changes))
    }

    /// Whether this member would serve a read of `place`. That is true whenever it would accept a write.
    #[must_use]
    pub fn answers(&self, place: Place) -> bool {
        let own = self.chart.as_ref().is_some_and(|chart| chart.owner(place) == Some(self.set));
        self.server.writable && own && !self.blocks(place, false)
    }

    pub(super) fn refresh(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !std::mem::replace(&mut self.asks, true) {
            self.calls.ask(self.plan.configs(), Ask::Refresh, ctx);
        }
    }

    fn routed(&mut self, from: NodeId, request: Request, version: Version, ctx: &mut Ctx<'_, Member>) {
        let (key, changes) = (request.operation.key, request.operation.function.may_write());
        let known = self.chart.as_ref().map(|chart| chart.of(self.set).major);
        if self.server.writable {
            let unknown = known.is_none_or(|known| known < version.major);
            if unknown || self.blocks(self.plan.place(key), changes) {
                self.held.push(Held { from, request, version });
                if unknown {
                    self.refresh(ctx);
                }
                return;
            }
            if known != Some(version.major) && self.plan.config.broken != Mistake::NoVersion {
                self.stale += 1;
                return ctx.send(from, Envelope::Server(Sharded::Stale(request.operation.number)));
            }
            self.answered += 1;
        }
        // A member that is not the primary redirects the router.
        serve(&mut self.server, ctx, |server, ctx| server.request(request, ctx));
    }

    /// Retries the waiting requests.
    pub(super) fn go_on(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.turns += 1;
        for held in std::mem::take(&mut self.held) {
            self.routed(held.from, held.request, held.version, ctx);
        }
    }

    /// Handles a refreshed routing table.
    fn mapped(&mut self, chart: Arc<Chart>, ctx: &mut Ctx<'_, Member>) {
        self.asks = false;
        if chart.version().major < self.needs {
            return self.refresh(ctx);
        }
        self.chart = Some(chart);
        self.given(ctx);
        self.got(ctx);
        self.go_on(ctx);
    }

    pub(super) fn say(to: NodeId, number: u64, told: Told, ctx: &mut Ctx<'_, Member>) {
        ctx.send(to, Envelope::Server(Sharded::Told(number, told)));
    }

    /// Sends a response once `time` is majority-committed.
    pub(super) fn say_after(&mut self, time: OpTime, to: NodeId, number: u64, told: Told) {
        self.steps.push((time, Then::Say(to, number, told)));
    }

    fn asked(&mut self, from: NodeId, number: u64, ask: Ask, ctx: &mut Ctx<'_, Member>) {
        if !self.server.writable {
            let primary = self.server.primary.filter(|primary| *primary != ctx.me());
            return Self::say(from, number, Told::NotPrimary(primary), ctx);
        }
        match ask {
            Ask::Sizes(_) => {
                let own =
                    |place| self.chart.as_ref().is_some_and(|chart| chart.owner(place) == Some(self.set));
                let documents = self.documents(0, super::chart::END);
                let size = documents.iter().filter(|(place, ..)| own(*place)).count() as u64;
                if self.chart.is_none() {
                    self.refresh(ctx);
                }
                Self::say(from, number, Told::Size(size), ctx);
            }
            Ask::MoveRange(id, place, to) => self.give(from, number, (id, place, to), ctx),
            Ask::Clone(id, key) => self.cloned(from, number, id, key, ctx),
            Ask::Mods(id, after, _) => self.changed(from, number, id, after, ctx),
            Ask::Start(it) => self.get(from, number, it, ctx),
            Ask::Status(id) => self.status(from, number, id, ctx),
            Ask::Finish(id) => self.finish(from, number, id, ctx),
            Ask::Release(id, moved, major) => self.release(from, number, (id, moved, major), ctx),
            Ask::Refresh | Ask::Commit(..) | Ask::Ensure(_) => {}
        }
    }

    fn told(&mut self, ask: Ask, told: Told, ctx: &mut Ctx<'_, Member>) {
        match (ask, told) {
            (Ask::Refresh, Told::Chart(chart)) => self.mapped(chart, ctx),
            (Ask::Clone(..) | Ask::Mods(..), told) if !matches!(told, Told::Batch(..)) => self.gets_no_more(),
            (ask @ (Ask::Clone(..) | Ask::Mods(..)), Told::Batch(documents, next)) => {
                self.take(&ask, &documents, next, ctx)
            }
            (ask, told) => self.gives_on(ask, told, ctx),
        }
    }

    /// The documents in `from..to` in shard key order, as position, key and value.
    pub(super) fn documents(&self, from: Place, to: Place) -> Vec<(Place, u64, u64)> {
        let all = self.server.newest.iter().take_while(|(key, _)| *key < OWN);
        let all = all.map(|(key, value)| (self.plan.place(key), key, value));
        let mut found: Vec<_> = all.filter(|(place, ..)| (from..to).contains(place)).collect();
        netsplit_sim::small::sort_by_key(&mut found, |(place, ..)| u64::from(*place));
        found
    }

    /// Runs the follow-up work that is due after every event.
    fn settle(&mut self, ctx: &mut Ctx<'_, Member>) {
        if self.server.writable != self.leads {
            self.leads = self.server.writable;
            self.turns += 1;
            (self.chart, self.asks, self.needs, self.receipt) = (None, false, 0, None);
            self.steps.clear();
            self.donations.clear();
            self.orphans.clear();
            self.calls.keep(|_| false);
            if self.leads {
                let hello = Sharded::Hello(self.set, self.server.term);
                ctx.send_all(self.plan.others(self.set), &Envelope::Server(hello));
                self.recover(ctx);
            }
            self.go_on(ctx);
        }
        self.watch_writes();
        while self.leads
            && let Some(at) = self.steps.iter().position(|(time, _)| self.server.committed >= *time)
        {
            match self.steps.remove(at).1 {
                Then::Given(id) => self.starts(id, ctx),
                Then::Gone(id) => self.frees(id, ctx),
                Then::Copied => self.copied(ctx),
                Then::Say(to, number, told) => Self::say(to, number, told, ctx),
            }
        }
    }

    /// Records the writes to ranges that are being donated (`OpObserver`).
    fn watch_writes(&mut self) {
        let last = self.server.oplog.last().at;
        let deletes = self.plan.config.broken != Mistake::Deletes;
        for at in self.seen + 1..=last {
            if self.donations.is_empty() {
                break;
            }
            let Some(Op::Write(_, operation)) = self.server.oplog.get(at).map(|entry| entry.op) else {
                continue;
            };
            let place = self.plan.place(operation.key);
            if operation.key < OWN && (deletes || operation.function != Function::Delete) {
                let gives = self.donations.iter_mut().filter(|donation| donation.it.has(place));
                gives.for_each(|donation| donation.changes.push(operation.key));
            }
        }
        self.seen = last;
    }

    /// Recovers the migrations and range deletions that an earlier primary began.
    fn recover(&mut self, ctx: &mut Ctx<'_, Member>) {
        self.recover_gifts(ctx);
        self.receipt = Receipt::recovered(&self.server.newest);
        self.clean_later(ctx);
    }
}

impl Role<Member> for Shard {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::start(server, disk, ctx));
        self.settle(ctx);
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        netsplit_sim::Node::recall(&mut self.server, disk)
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Sharded>, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        let inside = match message {
            // A client that connects directly to a member sees all of its documents, including orphans.
            Envelope::Client(ClientMessage::Request(request)) => {
                Some(Envelope::Client(ClientMessage::Request(request)))
            }
            Envelope::Client(_) => None,
            Envelope::Server(Sharded::Member(message)) => Some(Envelope::Server(message)),
            Envelope::Server(Sharded::Routed(request, version)) => {
                self.routed(from, request, version, ctx);
                None
            }
            Envelope::Server(Sharded::Hello(set, term)) => {
                self.calls.hello(from, set, term, ctx);
                None
            }
            Envelope::Server(Sharded::Ask(number, ask)) => {
                self.asked(from, number, ask, ctx);
                None
            }
            Envelope::Server(Sharded::Told(number, told)) => {
                if let Some(ask) = self.calls.told(from, number, &told, &self.plan, ctx) {
                    self.told(ask, told, ctx);
                }
                None
            }
            Envelope::Server(Sharded::Stale(_)) => None,
        };
        if let Some(message) = inside {
            serve(&mut self.server, ctx, |server, ctx| {
                netsplit_sim::Node::receive(server, from, message, ctx)
            });
        } else {
            serve(&mut self.server, ctx, Server::settle);
        }
        self.settle(ctx);
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        match timer {
            Timer::Member(timer) => {
                serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::timer(server, timer, ctx))
            }
            Timer::Again(number) => self.calls.again(number, &self.plan, ctx),
            Timer::Poll(id) => self.polls(id, ctx),
            Timer::Pull => self.pull(ctx),
            Timer::Orphans => self.clean(ctx),
            Timer::Round | Timer::Soon | Timer::Resend(_) => {}
        }
        self.settle(ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::synced(server, ticket, ctx));
        self.settle(ctx);
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        self.deleted = None;
        serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::connection_lost(server, peer, ctx));
        self.calls.lost(peer, &self.plan, ctx);
        self.settle(ctx);
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Member>) -> bool {
        let done = serve(&mut self.server, ctx, |server, ctx| netsplit_sim::Node::act(server, action, ctx));
        self.settle(ctx);
        done
    }

    fn demand(&self, _: NodeId, _: &Envelope<Sharded>) -> Nanos {
        self.plan.config.service
    }

    fn digest(&self) -> u64 {
        let gifts = self.donations.iter().map(|donation| donation.it.value() ^ donation.changes.len() as u64);
        let counts = [self.answered, self.stale, self.turns, self.held.len() as u64, self.steps.len() as u64];
        let inner = netsplit_sim::Node::digest(&self.server);
        Digest::new().add(inner).add(self.calls.digest()).all(gifts).all(counts).end()
    }

    fn heap(&self) -> usize {
        let changes: usize = self.donations.iter().map(|donation| 8 * donation.changes.len()).sum();
        netsplit_sim::Node::heap(&self.server) + changes + 128 * (self.held.len() + self.steps.len()) + 1_024
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::shard(self, look, detail)
    }
}

/// Adds a range's inclusive bounds to a message.
pub(super) fn range(text: Text, from: Place, to: Place) -> Text {
    text.with("from", u64::from(from)).with("to", u64::from(to - 1))
}
