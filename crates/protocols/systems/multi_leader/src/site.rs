//! A site accepts writes from clients and applies the changes from its sources.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Ctx, Message, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::channel::Channels;
use super::state::{Change, SITES, State, Write};
use super::{Config, Mistake, Topology, view};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::messages;

messages! {
    /// A replication message.
    #[derive(PartialEq, Eq, Hash)]
    pub enum Copy {
        /// The changes after this position in the sender's log.
        Changes(u64, Arc<[Change]>): Append Square,
        /// Asks a source to stream its log after this position (`COM_BINLOG_DUMP`).
        Dump(u64): VoteRequest Triangle "Connect",
        /// A heartbeat from an idle source, with its current log position.
        Heartbeat(u64): Gossip HollowSquare,
        /// Tells a replica that the source has lost the connection.
        Closed: Vote HollowCircle "Connection closed",
    } by hand
}

impl Message for Copy {
    fn kind(&self) -> u8 {
        self.place()
    }
    fn digest(&self) -> u64 {
        digest::hashed(self)
    }
    fn bytes(&self) -> u32 {
        if let Self::Changes(_, changes) = self { 64 + 64 * changes.len() as u32 } else { 64 }
    }
}

/// A site's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Reconnect to this source.
    Connect(u32),
    /// Check whether this source has timed out.
    Listen(u32),
    /// Send a heartbeat to this replica, if this connection is still current.
    Beat(u32, u64),
}

/// An action that waits until all earlier writes are durable.
#[derive(Clone, Copy, Debug)]
enum Then {
    Answer(Request, Answer),
    /// Streams the log up to this position.
    Send(u64),
}

/// One leader in a multi-leader cluster.
#[derive(Clone, Debug)]
pub struct Site {
    pub(super) config: Arc<Config>,
    me: NodeId,
    pub(super) sites: u32,
    /// The in-memory copy of the durable state.
    pub state: State,
    disk: Durable<Then, Write>,
    pub(super) open: u64,
    pub(super) channels: Channels,
    /// The number of local writes that lost to a write that had not seen them.
    pub dropped: u64,
    /// The number of versions overwritten by a causally older one.
    pub undone: u64,
    /// The number of changes applied a second time.
    pub twice: u64,
    /// The loser and the winner of the latest conflict that dropped a write.
    pub(super) last_conflict: DisplayOnly<Option<(Change, Change)>>,
}

impl Site {
    pub(super) fn new(config: Config, me: NodeId, sites: u32) -> Self {
        let channels = Channels::new(config.topology, me.0, sites);
        Self {
            config: Arc::new(config),
            me,
            sites,
            state: State::default(),
            disk: Durable::default(),
            open: 0,
            channels,
            dropped: 0,
            undone: 0,
            twice: 0,
            last_conflict: DisplayOnly::default(),
        }
    }

    /// Whether this site forwards the changes that it receives.
    fn relays(&self) -> bool {
        match self.config.topology {
            Topology::AllToAll => false,
            Topology::Ring => true,
            Topology::Star => self.me.0 == 0,
        }
    }

    fn store(&mut self, write: Write, ctx: &mut Ctx<'_, Self>) {
        let effect = self.state.take(&write);
        self.disk.write(write, ctx);
        self.undone += u64::from(effect.undone);
        let Some(change) = write.change else { return };
        let shown = self.state.shown(change.key).map_or(change.site, |shown| shown.site);
        if let Some(lost) = effect.dropped {
            self.last_conflict.0 = self.state.shown(change.key).map(|winner| (lost, *winner));
        }
        match effect.dropped {
            // Report a lost write only once, at the site that accepted it.
            Some(lost) if lost.site == self.me.0 => {
                self.dropped += 1;
                ctx.notable(|| {
                    Text::new("ml-drops")
                        .with("client", lost.client)
                        .with("key", lost.key)
                        .with("site", NodeId(shown))
                });
            }
            _ if effect.conflict => {
                ctx.note(|| Text::new("ml-conflict").with("key", change.key).with("site", NodeId(shown)));
            }
            _ => {}
        }
    }

    fn accept(&mut self, request: &Request, ctx: &mut Ctx<'_, Self>) {
        let (op, site) = (request.operation, self.me.0);
        let number = self.state.known[site as usize] + 1;
        let (mut seen, mut depth) = ([0; SITES], 0);
        for held in self.state.items.get(&op.key).into_iter().flatten() {
            seen.iter_mut().zip(held.seen).for_each(|(mine, theirs)| *mine = theirs.max(*mine));
            depth = held.depth.max(depth);
        }
        seen[site as usize] = number;
        let (client, time) = (request.client, ctx.clock());
        let change =
            Change { site, number, client, key: op.key, value: op.value, seen, depth: depth + 1, time };
        let (rule, broken) = (self.config.conflicts, self.config.broken);
        let write = Write { change: Some(change), own: true, logged: true, from: None, rule, broken };
        self.store(write, ctx);
    }

    fn request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let shown = self.state.shown(op.key).map(|shown| shown.value);
        let answer = match op.function {
            Function::Read | Function::Call => Answer::Ok(shown),
            Function::Write => {
                self.accept(&request, ctx);
                Answer::Ok(None)
            }
            Function::Cas => {
                let holds = shown.unwrap_or(0) == op.expected;
                if holds {
                    self.accept(&request, ctx);
                }
                Answer::Ok(Some(u64::from(holds)))
            }
            _ => Answer::Refused(Cause::Unavailable),
        };
        self.then(Then::Answer(request, answer), ctx);
        self.then(Then::Send(self.state.log.len() as u64), ctx);
    }

    /// Applies the changes that follow position `after` in a source's log.
    fn changes(&mut self, from: NodeId, after: u64, changes: &[Change], ctx: &mut Ctx<'_, Self>) {
        let place = self.state.places.get(&from.0).copied().unwrap_or(0);
        if !self.channels.heard(from, after <= place, ctx.elapsed()) {
            return self.connect(from.0, ctx);
        }
        if after <= place {
            for (change, at) in changes.iter().zip(after + 1..).filter(|(_, at)| *at > place) {
                let known =
                    change.site == self.me.0 || change.number <= self.state.known[change.site as usize];
                let takes = !known || self.config.broken == Mistake::Loop;
                self.twice += u64::from(known && takes);
                let write = Write {
                    change: takes.then_some(*change),
                    own: false,
                    logged: self.relays(),
                    from: Some((from.0, at)),
                    rule: self.config.conflicts,
                    broken: self.config.broken,
                };
                self.store(write, ctx);
            }
        }
        self.then(Then::Send(self.state.log.len() as u64), ctx);
    }

    fn then(&mut self, then: Then, ctx: &mut Ctx<'_, Self>) {
        if let Some(then) = self.disk.when_durable(then, ctx) {
            self.run(then, ctx);
        }
    }

    fn run(&mut self, then: Then, ctx: &mut Ctx<'_, Self>) {
        match then {
            Then::Answer(request, answer) => {
                let (number, attempt) = (request.operation.number, request.attempt);
                let reply = Reply { number, attempt, answer, session: 0 };
                ctx.send(request.client, ClientMessage::Reply(reply).into());
            }
            Then::Send(until) => {
                self.open = self.open.max(until);
                self.channels.send(&self.state.log, self.open, ctx);
            }
        }
    }
}

impl Node for Site {
    type Message = Envelope<Copy>;
    type Timer = Timer;
    type Disk = State;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &State, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        self.open = self.state.log.len() as u64;
        let sources: Vec<u32> = self.channels.sources().collect();
        for site in sources {
            self.connect(site, ctx);
            ctx.set_timer(self.config.silence, Timer::Listen(site));
        }
    }

    fn recall(&mut self, disk: &State) -> bool {
        self.state = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Copy>, ctx: &mut Ctx<'_, Self>) {
        self.disk.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel(..)) => {}
            Envelope::Server(Copy::Changes(after, changes)) => self.changes(from, after, &changes, ctx),
            Envelope::Server(Copy::Dump(place)) => self.dump(from, place, ctx),
            Envelope::Server(Copy::Closed) => self.lost_source(from, ctx),
            Envelope::Server(Copy::Heartbeat(end)) => self.changes(from, end, &[], ctx),
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.disk.retry(ctx);
        match timer {
            Timer::Connect(site) => self.connect_again(site, ctx),
            Timer::Listen(site) => self.listen(site, ctx),
            Timer::Beat(to, number) => self.beat(to, number, ctx),
        }
    }

    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        self.disk.retry(ctx);
        self.broke(peer, ctx);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        for then in self.disk.synced(ticket) {
            self.run(then, ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Copy>) -> Nanos {
        self.config.service
    }

    fn heap(&self) -> usize {
        let versions: usize =
            self.state.items.values().map(|held| 48 + held.len() * size_of::<Change>()).sum();
        // The state exists both in memory and on disk.
        2 * (self.state.log.heap() + versions) + 1_024
    }

    fn digest(&self) -> u64 {
        let held = self.state.items.values().flatten();
        let words = held.flat_map(|held| [held.key, held.value, held.time, u64::from(held.site)]);
        let digest = Digest::new().all(words).all(self.state.known.map(u64::from));
        digest
            .add(self.state.log.len() as u64)
            .add(self.open)
            .all(self.channels.words())
            .add(self.dropped)
            .add(u64::from(self.sites))
            .end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::site(self, look, detail)
    }
}
