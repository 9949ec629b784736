//! A Chord node: its state, its requests and their timeouts.

mod lookups;
mod maintenance;
mod rebuild;

use std::rc::Rc;

use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::{Action, NodeStatus, TimerId};
use netsplit_sim::scene::{Scene, SceneContext};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{ClusterView, Detail, NodeView, Text};
use netsplit_sim::{Ctx, Node, NodeId, digest};

pub(crate) use self::lookups::{Goal, LookupRecord, Outcome, Totals};
use self::maintenance::Query;
use crate::capabilities::{LOOKUP, REBUILD_RING, STABILIZE};
use crate::identifiers::{Directory, Id};
use crate::message::{Message, RequestId};
use crate::routing::{Lookup, Table};
use crate::{Config, scene, view, watch};

const DRAWS: Purpose = Purpose::named("chord.peer");

#[derive(Clone, Copy)]
pub(crate) enum Timer {
    /// Starts a round of stabilization, or another attempt to join.
    Round,
    RandomLookup,
    Timeout(RequestId),
    RollCallEnds,
}

/// The work that waits for a reply.
#[derive(Clone, Hash)]
enum Task {
    Lookup(Lookup, Goal),
    Query(Query),
    /// Checks the predecessor, which this node replaces if it is dead.
    Rectify(Id),
}

#[derive(Clone)]
struct Request {
    id: RequestId,
    target: Id,
    task: Task,
    timeout: TimerId,
    /// The time at which it was sent. Only the narrator reads it.
    sent_at: Nanos,
}

#[derive(Clone)]
pub(crate) struct Peer {
    pub config: Rc<Config>,
    pub directory: Rc<Directory>,
    pub table: Table,
    /// The number of completed rounds of stabilization.
    pub rounds: u64,
    /// The number of times that an operator has replaced the table.
    pub rebuilds: u32,
    /// Whether the node has done nothing but start for the first time.
    pub is_booting: bool,
    /// The latest lookup that the user asked for, and the latest random one. Only the picture reads them.
    pub manual_lookup: Option<LookupRecord>,
    pub random_lookup: Option<LookupRecord>,
    /// Only the metrics and the watch read these, and they outlast a crash.
    pub totals: Totals,
    requests: Vec<Request>,
    round_timer: Option<TimerId>,
    next_finger: usize,
    /// During a rebuild, the request that went to all addresses, and the nodes that have answered it.
    roll_call: Option<(RequestId, Vec<Id>)>,
    /// Numbers the requests and the random draws.
    sequence: u64,
}

impl Peer {
    pub(crate) fn new(id: Id, config: Rc<Config>, directory: Rc<Directory>) -> Self {
        let is_founder = directory.founders.binary_search(&id).is_ok();
        let ring = if is_founder { &directory.founders[..] } else { &[] };
        Self {
            table: Table::ideal(id, ring, directory.bits, config.successors),
            config,
            directory,
            rounds: 0,
            rebuilds: 0,
            is_booting: true,
            manual_lookup: None,
            random_lookup: None,
            totals: Totals::default(),
            requests: Vec::new(),
            round_timer: None,
            next_finger: 0,
            roll_call: None,
            sequence: 0,
        }
    }

    pub(crate) fn is_member(&self) -> bool {
        !self.table.successors.is_empty()
    }

    /// The pending request whose answer will change the successor list.
    pub(crate) fn pending_query(&self) -> Option<RequestId> {
        self.requests.iter().find(|request| matches!(request.task, Task::Query(_))).map(|request| request.id)
    }

    /// The time at which this node asked its first successor for its state, if it is waiting for the answer.
    pub(crate) fn successor_asked_at(&self) -> Option<Nanos> {
        let is_for_successor = |request: &&Request| matches!(request.task, Task::Query(Query::Successor));
        self.requests.iter().find(is_for_successor).map(|request| request.sent_at)
    }

    fn next_number(&mut self) -> u64 {
        self.sequence += 1;
        self.sequence
    }

    fn random_below(&mut self, bound: u32, ctx: &Ctx<'_, Self>) -> u32 {
        draw::below(ctx.draw(DRAWS, self.next_number()), bound)
    }

    /// Draws a time between a half and one and a half times the mean.
    fn jitter(&mut self, mean: Nanos, ctx: &Ctx<'_, Self>) -> Nanos {
        mean / 2 + ctx.draw(DRAWS, self.next_number()) % mean
    }

    fn node_text(&self, message: &'static str, node: Id) -> Text {
        Text::new(message).with("node", self.directory.address(node))
    }

    fn request(&mut self, target: Id, task: Task, ctx: &mut Ctx<'_, Self>) {
        let id = self.next_number();
        let message = match &task {
            Task::Lookup(lookup, _) if lookup.hops.last().is_some_and(|hop| !hop.is_final) => {
                Message::FindSuccessor(id, lookup.key)
            }
            Task::Lookup(..) | Task::Rectify(_) => Message::Ping(id),
            Task::Query(_) => Message::GetState(id),
        };
        if target == self.table.id {
            return self.resume(task, target, self.answer(&message), ctx);
        }
        ctx.send(self.directory.address(target), message);
        let timeout = ctx.set_timer(self.config.timeout, Timer::Timeout(id));
        self.requests.push(Request { id, target, task, timeout, sent_at: ctx.elapsed() });
    }

    /// Returns the reply to a message, if the message is a request.
    fn answer(&self, message: &Message) -> Option<Message> {
        Some(match *message {
            Message::FindSuccessor(id, _) | Message::GetState(id) | Message::Ping(id)
                if !self.is_member() =>
            {
                Message::Refused(id)
            }
            Message::FindSuccessor(id, key) => Message::Referral(id, self.table.refer(key)),
            // Zave's steps are atomic, so no other node may copy a list that is about to change.
            Message::GetState(id) if self.pending_query().is_some() => Message::Busy(id),
            Message::GetState(id) => {
                Message::State(id, self.table.predecessor, self.table.successors.clone())
            }
            Message::Ping(id) => Message::Pong(id),
            _ => return None,
        })
    }

    /// Ends a request, unless it has ended already. Without a reply, its target counts as dead.
    fn finish_request(&mut self, id: RequestId, reply: Option<Message>, ctx: &mut Ctx<'_, Self>) {
        let Some(index) = self.requests.iter().position(|request| request.id == id) else { return };
        let request = self.requests.remove(index);
        ctx.cancel(request.timeout);
        self.resume(request.task, request.target, reply, ctx);
    }

    fn resume(&mut self, task: Task, target: Id, reply: Option<Message>, ctx: &mut Ctx<'_, Self>) {
        match (task, reply) {
            (Task::Lookup(lookup, goal), reply) => self.resume_lookup(lookup, goal, target, reply, ctx),
            (Task::Query(query), reply) => self.resume_query(query, target, reply, ctx),
            (Task::Rectify(candidate), None) if self.table.predecessor == Some(target) => {
                ctx.note(|| self.node_text("chord-replaces-predecessor", candidate));
                self.table.predecessor = Some(candidate);
            }
            (Task::Rectify(_), _) => {}
        }
    }
}

impl Node for Peer {
    type Message = Message;
    type Timer = Timer;
    type Disk = ();
    type Watch = watch::Watch;

    fn start(&mut self, (): &(), ctx: &mut Ctx<'_, Self>) {
        self.sequence = u64::from(ctx.incarnation()) << 40;
        if ctx.incarnation() > 0 {
            self.is_booting = false;
        }
        if self.is_booting && self.is_member() {
            self.schedule_round(self.config.stabilize, ctx);
        } else {
            self.table = Table::empty(self.table.id, self.directory.bits);
            self.start_round(ctx);
        }
        self.schedule_random_lookup(u64::from(ctx.me().0), ctx);
    }

    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Ctx<'_, Self>) {
        self.is_booting = false;
        if let Some(reply) = self.answer(&message) {
            return ctx.send(from, reply);
        }
        let sender = self.directory.ids[from.index()];
        self.count_in_roll_call(sender, &message);
        match message {
            Message::Referral(id, _) | Message::State(id, ..) | Message::Busy(id) | Message::Pong(id) => {
                self.finish_request(id, Some(message), ctx);
            }
            Message::Refused(id) => self.finish_request(id, None, ctx),
            Message::Notify if self.is_member() => self.rectify(sender, ctx),
            Message::NewRing(ring) => self.install_ring(&ring, ctx),
            _ => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Self>) {
        self.is_booting = false;
        match timer {
            Timer::Round => self.start_round(ctx),
            Timer::RandomLookup => {
                self.schedule_random_lookup(self.directory.founders.len() as u64, ctx);
                self.look_up(None, false, ctx);
            }
            Timer::Timeout(id) => self.finish_request(id, None, ctx),
            Timer::RollCallEnds => self.announce_ring(ctx),
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        self.is_booting = false;
        match action.id.as_str() {
            LOOKUP if self.is_member() => {
                // An action without a key has `u64::MAX` in its place.
                let key = action.args.first().copied().filter(|key| *key != u64::MAX);
                self.look_up(key, true, ctx);
            }
            STABILIZE if self.round_timer.is_some() => self.start_round(ctx),
            REBUILD_RING => self.start_roll_call(ctx),
            _ => return false,
        }
        true
    }

    fn keep_display_state(&mut self, crashed: Self) {
        self.totals = crashed.totals;
    }

    fn digest(&self) -> u64 {
        let tasks: Vec<_> = self.requests.iter().map(|request| (request.id, &request.task)).collect();
        digest::hashed(&(&self.table, tasks, self.next_finger, &self.roll_call, self.sequence))
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::node(self, status, detail)
    }

    fn overview(peers: &[Self], up: &[bool]) -> ClusterView {
        view::cluster(peers, up)
    }

    fn scene(peers: &[Self], context: &SceneContext<'_>) -> Scene {
        scene::build(peers, context)
    }
}
