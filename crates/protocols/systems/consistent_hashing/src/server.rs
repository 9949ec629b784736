//! A server, which serves its keys, forwards other requests, and drives handovers.

use std::sync::Arc;

use netsplit_parts::followed_key::{RequestId, RequestKind, RequestLog};
use netsplit_parts::rate::Rate;
use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{Action, Ctx, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Disk, Move, Write};
use super::ownership::{FIRST_PRELOADED_KEY, Ownership, OwnershipRecord, Rings};
use super::{Config, view};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::host::Envelope;

/// A request that has been forwarded more often than this is refused.
const MAX_HOPS: u8 = 4;

/// The phase of a new owner's transfer from one old owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TransferPhase {
    /// Holds the key at which the next batch starts.
    Copying(u64),
    AwaitingHandover,
}

/// The timer that repeats transfer requests and ownership broadcasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tick;

/// An action that waits for a disk sync.
#[derive(Clone, Debug)]
pub(super) enum AfterSync {
    Reply(Request, Answer),
    SendHandover(NodeId),
    TakeOver(u32, Vec<OwnershipRecord>),
    Leave,
}

/// A server on the ring.
#[derive(Clone, Debug)]
pub struct Shard {
    pub(super) config: Arc<Config>,
    pub(super) ownership: Ownership,
    pub(super) items: Map<u64, u64>,
    /// The number of keys that it still stores but no longer owns.
    pub(super) orphaned_keys: usize,
    /// The keys that a new owner may have copied before their last write, or not at all.
    pub(super) dirty: Set<u64>,
    /// Whether another server may be copying from this one, so that each write has to be added to `dirty`.
    pub(super) is_tracking_writes: bool,
    /// The phase of each incoming transfer, by old owner.
    pub(super) transfers: Map<u32, TransferPhase>,
    pub(super) is_tick_set: bool,
    pub(super) held_requests: Vec<Request>,
    pub(super) ticket: u64,
    pub(super) awaiting_sync: Vec<(u64, AfterSync)>,
    pub(super) requests: u64,
    /// The number of client requests that it forwarded.
    pub(super) forwarded: u64,
    pub(super) copied_keys: u64,
    /// The rate of requests for its own keys.
    pub(super) request_rate: DisplayOnly<Rate>,
    /// The latest request for each key that a client has sent to this server.
    pub(super) entered_requests: DisplayOnly<RequestLog>,
}

impl Shard {
    /// Creates an initial member or the joiner.
    pub(super) fn new(rings: Arc<Rings>, me: u32, config: Config) -> Self {
        Self {
            config: Arc::new(config),
            ownership: Ownership::new(rings, me),
            items: Map::new(),
            orphaned_keys: 0,
            dirty: Set::new(),
            is_tracking_writes: false,
            transfers: Map::new(),
            is_tick_set: false,
            held_requests: Vec::new(),
            ticket: 0,
            awaiting_sync: Vec::new(),
            requests: 0,
            forwarded: 0,
            copied_keys: 0,
            request_rate: DisplayOnly::default(),
            entered_requests: DisplayOnly::default(),
        }
    }

    /// Whether this server may serve the key.
    pub(super) fn owns_key(&self, key: u64) -> bool {
        self.ownership.owns(self.ownership.rings.arc(key))
    }

    /// Whether it has finished leaving, and owns no arcs.
    pub(super) fn has_left(&self) -> bool {
        self.ownership.is_leaving() && !self.ownership.arcs().any(|arc| self.ownership.owns(arc))
    }

    pub(super) fn after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        self.ticket += 1;
        self.awaiting_sync.push((self.ticket, action));
        ctx.sync(self.ticket);
    }

    /// The position in `awaiting_sync` of the latest write to a key.
    fn unsynced_write(&self, key: u64) -> Option<usize> {
        self.awaiting_sync.iter().rposition(|(_, action)| {
            matches!(action, AfterSync::Reply(Request { operation, .. }, _)
                if operation.key == key && operation.function == Function::Write)
        })
    }

    pub(super) fn request(&mut self, request: Request, hops: u8, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let arc = self.ownership.rings.arc(op.key);
        if hops == 0 && RequestLog::covers(op.key) {
            let log = &mut self.entered_requests;
            let tracked = RequestId { key: op.key, id: op.number };
            log.begin(
                tracked,
                request.client,
                NodeId(self.ownership.me),
                RequestKind::Other,
                ctx.time_for_scene(),
            );
            log.contact(tracked, NodeId(self.ownership.owner(arc)));
        }
        if !self.ownership.owns(arc) {
            let me = self.ownership.me;
            let owner = self.ownership.owner(arc);
            let is_incoming =
                self.transfers.contains_key(&owner) && self.ownership.successor(arc) == Some(me);
            if is_incoming && hops > 0 {
                // The old owner has stopped and its last writes are in flight, so hold the request.
                self.held_requests.push(request);
            } else if owner == me || hops > MAX_HOPS {
                request.reply(Answer::Refused(Cause::Unavailable), ctx);
            } else if hops == 0 && self.has_left() {
                // A server that has left redirects clients to the owner.
                request.reply(Answer::Redirect(Some(NodeId(owner))), ctx);
            } else {
                if hops == 0 {
                    self.forwarded += 1;
                }
                ctx.send(NodeId(owner), Envelope::Server(Move::Forward(request, hops + 1)));
            }
            return;
        }
        self.requests += 1;
        self.request_rate.record(ctx.elapsed());
        match op.function {
            Function::Read | Function::Call => {
                let answer = Answer::Ok(self.items.get(&op.key).copied());
                // A power failure could still undo an unsynced write, so a read of it waits for the same sync.
                match self.unsynced_write(op.key) {
                    Some(index) => self
                        .awaiting_sync
                        .insert(index + 1, (self.awaiting_sync[index].0, AfterSync::Reply(request, answer))),
                    None => request.reply(answer, ctx),
                }
            }
            Function::Write => {
                if ctx.write(Write::Items([(op.key, op.value)].into())).is_err() {
                    return request.reply(Answer::Refused(Cause::Error), ctx);
                }
                self.items.insert(op.key, op.value);
                if self.is_tracking_writes {
                    self.dirty.add(op.key);
                }
                self.after_sync(AfterSync::Reply(request, Answer::Ok(None)), ctx);
            }
            _ => request.reply(Answer::Refused(Cause::Unavailable), ctx),
        }
    }

    fn handle(&mut self, from: NodeId, message: Move, ctx: &mut Ctx<'_, Self>) {
        match message {
            Move::Forward(request, hops) => self.request(request, hops, ctx),
            Move::Pull(after) => {
                let batch = self.config.batch as usize;
                self.is_tracking_writes = true;
                self.ownership.joined |= from.0 == self.ownership.joiner();
                let mut items: Vec<(u64, u64)> = Vec::new();
                for (key, value) in self.items.range_from(&after) {
                    if self.ownership.should_copy(self.ownership.rings.arc(*key), from.0) {
                        items.push((*key, *value));
                        if items.len() > batch {
                            break;
                        }
                    }
                }
                let last = items.len() <= batch;
                items.truncate(batch);
                ctx.send(from, Envelope::Server(Move::RangeCopy(after, items.into(), last)));
            }
            Move::RangeCopy(after, items, last) => self.handle_batch(from, after, &items, last, ctx),
            Move::HandoverRequest => self.hand_over(from, ctx),
            Move::HandoverResponse(items, records) => {
                if self.transfers.get(&from.0) == Some(&TransferPhase::AwaitingHandover) {
                    self.handle_handover(from, &items, &records, ctx);
                }
            }
            Move::RingUpdate(owners) => {
                self.ownership.joined = true;
                self.ownership.moved.extend(owners.iter().map(|owner| (*owner, ())));
            }
            Move::LeaveNotice(leaving, records) => self.handle_leave_notice(from, &leaving, &records, ctx),
        }
    }

    /// The share of old owners that have handed over, in thousandths.
    pub(super) fn progress(&self) -> u16 {
        let total = u64::from(self.ownership.joiner()).max(1);
        (self.ownership.moved.len() as u64 * 1000 / total) as u16
    }
}

impl Node for Shard {
    type Message = Envelope<Move>;
    type Timer = Tick;
    type Disk = Disk;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        let joiner = self.ownership.joiner();
        if self.ownership.me == joiner && !self.ownership.is_leaving() {
            let owners = (0..joiner).filter(|owner| !self.ownership.moved.contains(owner));
            self.transfers = owners.map(|owner| (owner, TransferPhase::Copying(0))).collect();
            let note = match (ctx.incarnation(), self.transfers.is_empty()) {
                (0, _) => "ring-joins",
                (_, true) => "ring-restarts",
                (_, false) => "ring-joins-again",
            };
            ctx.notable(|| Text::new(note));
            self.is_tick_set = true;
            self.timer(Tick, ctx);
        } else if self.ownership.is_leaving() {
            self.mark_all_dirty();
            self.schedule_tick(ctx);
        } else if disk.has_writes {
            // The dirty set was lost in the restart, so any key may have changed since it was copied.
            self.is_tracking_writes = true;
            self.dirty.extend(disk.items.keys().map(|key| (*key, ())));
            if !self.ownership.records.is_empty() {
                self.schedule_tick(ctx);
            }
        }
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        let ownership = &mut self.ownership;
        ownership.moved = disk.taken_from.clone();
        ownership.records = disk.records.clone();
        ownership.joined |= disk.handed_to_joiner;
        if disk.leaves {
            ownership.leaving.add(ownership.me);
        }
        let is_initial_owner =
            |key: &u64| ownership.rings.initial_owner(ownership.rings.arc(*key)) == ownership.me;
        let stock = if disk.is_replacement { 0 } else { self.config.stock };
        let preloaded = (FIRST_PRELOADED_KEY..FIRST_PRELOADED_KEY + stock)
            .filter(|key| ownership.me != ownership.joiner() && is_initial_owner(key));
        self.items = preloaded.map(|key| (key, 0)).collect();
        self.items.extend(disk.items.iter().map(|(k, v)| (*k, *v)));
        if disk.handed_to_joiner {
            self.release_to_joiner();
        }
        if disk.handed_to_joiner || !disk.records.is_empty() {
            self.count_orphans();
        }
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Move>, ctx: &mut Ctx<'_, Self>) {
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, 0, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle(from, message, ctx),
        }
    }

    fn timer(&mut self, _: Tick, ctx: &mut Ctx<'_, Self>) {
        for (owner, phase) in self.transfers.clone() {
            let message = match phase {
                TransferPhase::Copying(after) => Move::Pull(after),
                TransferPhase::AwaitingHandover => Move::HandoverRequest,
            };
            ctx.send(NodeId(owner), Envelope::Server(message));
        }
        let me = self.ownership.me;
        let joiner = self.ownership.joiner();
        if me == joiner && !self.ownership.moved.is_empty() {
            let map: Arc<[u32]> = self.ownership.moved.keys().copied().collect();
            let peers = (0..joiner).map(NodeId);
            ctx.send_all(peers, &Envelope::Server(Move::RingUpdate(map)));
        }
        let busy = !self.transfers.is_empty() || self.ownership.is_leaving() && !self.has_left();
        if !self.ownership.leaving.is_empty() || !self.ownership.records.is_empty() {
            let leaving = self.ownership.leaving.keys().copied().collect();
            let records = self.ownership.records.values().copied().collect();
            let server_count = if self.ownership.joined { joiner + 1 } else { joiner };
            let peers = (0..server_count).filter(|peer| *peer != me).map(NodeId);
            ctx.send_all(peers, &Envelope::Server(Move::LeaveNotice(leaving, records)));
        }
        // Keep broadcasting slowly after the move, for nodes that were unreachable.
        let pause = if busy { self.config.pace } else { self.config.pace.saturating_mul(20) };
        ctx.set_timer(pause, Tick);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        let index = self.awaiting_sync.partition_point(|(number, _)| *number <= ticket);
        let actions: Vec<AfterSync> = self.awaiting_sync.drain(..index).map(|(_, action)| action).collect();
        for action in actions {
            match action {
                AfterSync::Reply(request, answer) => request.reply(answer, ctx),
                // A later handover's ownership records are not on disk yet, so stay silent. The new owner
                // will ask again.
                AfterSync::SendHandover(_)
                    if !self.ownership.records.is_empty() && self.has_unsynced_handover() => {}
                AfterSync::SendHandover(to) => {
                    let records = self.ownership.records.values().copied().collect();
                    let message = Move::HandoverResponse(self.dirty_items(to.0).into(), records);
                    ctx.send(to, Envelope::Server(message));
                }
                AfterSync::TakeOver(owner, records) => self.take_over(owner, &records, ctx),
                AfterSync::Leave => self.schedule_tick(ctx),
            }
        }
    }

    fn act(&mut self, action: &Action, ctx: &mut Ctx<'_, Self>) -> bool {
        action.id == "decommission" && action.node == Some(ctx.me()) && self.leave(ctx)
    }

    fn demand(&self, _: NodeId, _: &Envelope<Move>) -> Nanos {
        self.config.service
    }

    fn owns_key(&self, key: u64) -> bool {
        self.owns_key(key)
    }

    fn digest(&self) -> u64 {
        let client_items = self.items.iter().take_while(|(key, _)| **key < FIRST_PRELOADED_KEY);
        let digest = Digest::new()
            .add(self.items.len() as u64)
            .add(self.requests)
            .add(self.copied_keys)
            .add(u64::from(self.ownership.handed_to_joiner))
            .all(self.ownership.moved.keys().map(|node| u64::from(*node)))
            .all(client_items.flat_map(|(key, value)| [*key, *value]));
        let leaving = self.ownership.leaving.keys().map(|node| u64::from(*node));
        let records = self.ownership.records.values().flat_map(OwnershipRecord::words);
        leaving.chain(records).fold(digest, Digest::add).end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::shard(self, status, detail)
    }
}
