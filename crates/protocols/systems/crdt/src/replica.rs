//! A replica answers its clients from local state, and replicates asynchronously by state, delta or
//! operation.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::history::{Cause, Conditional, Function, Operation};
use netsplit_sim::node::{Ctx, Message as _, Node, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::cast::Broadcast;
use super::deltas::Deltas;
use super::durable::{DurableState, Write};
use super::history::{History, Source};
use super::message::Gossip;
use super::settings::{Config, Data, Kind, PlantedBug, ReplicationMode, Rules};
use super::state::State;
use super::update::{Edit, Update};
use super::value::Value;
use super::view;
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

const PHASE: Purpose = Purpose::named("crdt.phase");
const PARTNER: Purpose = Purpose::named("crdt.partner");

/// The timer for gossip and retransmission.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tick;

/// An action that waits until all earlier writes are durable.
#[derive(Clone, Debug)]
enum AfterSync {
    /// Responds to a client. `last_update` is the last local update before the response.
    Answer {
        request: Request,
        answer: Answer,
        last_update: u64,
    },
    Send(NodeId, Gossip),
    /// Broadcasts the local updates up to this number.
    Broadcast(u64),
}

/// The effects of the latest event, for the invariant checks.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventEffects {
    /// The updates created for clients.
    pub created: Vec<Arc<Update>>,
    pub changed: Vec<u64>,
    pub has_new_updates: bool,
    /// The key that a client read, if any.
    pub read: Option<u64>,
}

#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) config: Arc<Config>,
    /// The data type and planted bug.
    pub(crate) rules: Rules,
    /// Whether the replica rejects decrements that exceed its local value.
    pub(super) checks_decrements: bool,
    pub(super) me: u32,
    pub(super) sites: u32,
    /// The in-memory copy of the durable state.
    pub durable: DurableState,
    disk: Durable<AfterSync, Write>,
    rounds: u64,
    pub(super) deltas: Deltas,
    pub(super) cast: Broadcast,
    /// The bytes sent to peers since the last restart.
    pub(super) sent: u64,
    /// The last local update acknowledged to a client.
    pub(crate) acknowledged: u64,
    pub(crate) latest_event: EventEffects,
    pub(super) history: DisplayOnly<History>,
    /// The size of the latest message that carried a state, a delta or operations.
    pub(super) last_message_bytes: DisplayOnly<u32>,
}

impl Replica {
    pub(super) fn new(config: Config, rules: Rules, checks_decrements: bool, me: NodeId, sites: u32) -> Self {
        Self {
            config: Arc::new(config),
            rules,
            checks_decrements,
            me: me.0,
            sites,
            durable: DurableState::default(),
            disk: Durable::default(),
            rounds: 0,
            deltas: Deltas::default(),
            cast: Broadcast::default(),
            sent: 0,
            acknowledged: 0,
            latest_event: EventEffects::default(),
            history: DisplayOnly::default(),
            last_message_bytes: DisplayOnly::default(),
        }
    }

    /// The value that clients see for a key.
    pub fn value(&self, key: u64) -> Value {
        self.durable.state.value(key, self.rules.kind)
    }

    /// Whether clients see the same value for a key at both replicas.
    pub(super) fn agrees_with(&self, other: &Self, key: u64) -> bool {
        self.durable.state.agrees_with(&other.durable.state, key, self.rules.kind)
    }

    /// All sites but this one.
    pub(super) fn others(&self) -> impl Iterator<Item = u32> + use<> {
        let me = self.me;
        (0..self.sites).filter(move |site| *site != me)
    }

    /// The number of local updates so far.
    fn local_update_count(&self) -> u64 {
        self.durable.state.seen.vector()[self.me as usize]
    }

    fn write(&mut self, write: Write, ctx: &mut Ctx<'_, Self>) -> bool {
        let has_new_updates = self.durable.execute(&write, &mut self.latest_event.changed);
        self.disk.write(write, ctx);
        self.latest_event.has_new_updates |= has_new_updates;
        has_new_updates
    }

    /// Translates a client operation into single edits, or returns `None` if the type does not support it.
    fn edits(&self, op: &Operation) -> Option<Vec<Edit>> {
        let amount = op.value as i64;
        Some(match (self.rules.kind.data(), op.function) {
            (Data::Counter, Function::Add) => vec![Edit::Add(amount)],
            (Data::Counter, Function::Remove) => vec![Edit::Add(amount.saturating_neg())],
            (Data::Register, Function::Write) | (Data::Set, Function::Add) => vec![Edit::Put(op.value)],
            (Data::Set, Function::Remove) => vec![Edit::Remove(op.value)],
            (Data::Text, Function::Insert) => {
                let letters = names::raw_value(op.value);
                let position = |offset: usize| {
                    u32::try_from(op.expected).unwrap_or(u32::MAX).saturating_add(offset as u32)
                };
                letters
                    .chars()
                    .enumerate()
                    .map(|(offset, letter)| Edit::Insert(position(offset), letter))
                    .collect()
            }
            (Data::Text, Function::Erase) => vec![Edit::Delete(u32::try_from(op.value).unwrap_or(u32::MAX))],
            _ => return None,
        })
    }

    /// Whether the operation passes the check that a decrement does not exceed the local value.
    fn passes_decrement_check(&self, op: &Operation) -> bool {
        let is_removal = self.checks_decrements && op.function == Function::Remove;
        !(is_removal && matches!(self.value(op.key), Value::Number(remaining) if remaining < op.value as i64))
    }

    /// Applies a client's edits, and returns whether any had an effect.
    fn update(&mut self, op: &Operation, edits: Vec<Edit>, ctx: &mut Ctx<'_, Self>) -> bool {
        let is_operation_based = self.config.by == ReplicationMode::Operations;
        // Discard fully acknowledged updates now, because a disk write is needed anyway.
        if self
            .durable
            .unacked_updates
            .first()
            .is_some_and(|first| first.dot.number <= self.cast.acked_by_all())
        {
            self.write(Write::DiscardAcked(self.cast.acked_by_all()), ctx);
        }
        let mut has_effect = false;
        for edit in edits {
            let kind = self.rules.kind;
            let Some(update) = self.durable.state.prepare(self.me, op.key, edit, kind) else { continue };
            if self.config.by == ReplicationMode::Delta {
                self.deltas.push(Arc::new(self.durable.state.delta(&update, kind)));
            }
            let update = Arc::new(update);
            self.latest_event.created.push(Arc::clone(&update));
            self.write(Write::Apply(self.rules, update, is_operation_based), ctx);
            has_effect = true;
        }
        has_effect
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Ctx<'_, Self>) {
        let op = request.operation;
        let answer = match (op.function, self.edits(&op)) {
            (Function::Read, _) => {
                self.latest_event.read = Some(op.key);
                Answer::Ok(match self.value(op.key) {
                    Value::Number(sum) => Some(sum as u64),
                    Value::Versions(values) => values.last().copied(),
                    _ => None,
                })
            }
            (Function::Poll, _) => {
                self.latest_event.read = Some(op.key);
                let values = match self.value(op.key) {
                    Value::Number(sum) => vec![sum as u64],
                    Value::Versions(values) | Value::Elements(values) => values,
                    Value::Text(text) => text
                        .chars()
                        .filter_map(|letter| names::pack(letter.encode_utf8(&mut [0; 4])))
                        .collect(),
                };
                Answer::Ok(Some(ctx.store_list(&values)))
            }
            (_, None) => Answer::Refused(Cause::Unavailable),
            (_, Some(_)) if !self.passes_decrement_check(&op) => {
                let remaining = self.value(op.key).to_english();
                ctx.note(|| {
                    Text::new("crdt-none-left").with("client", request.client).with("left", remaining)
                });
                Answer::Ok(Conditional::DECLINED)
            }
            (function, Some(edits)) => {
                let has_effect = self.update(&op, edits, ctx);
                let is_removal = matches!(function, Function::Remove | Function::Erase);
                Answer::Ok(Conditional::applied_if(has_effect).encode().filter(|_| is_removal))
            }
        };
        self.after_sync(AfterSync::Answer { request, answer, last_update: self.local_update_count() }, ctx);
        if self.config.by == ReplicationMode::Operations && !self.latest_event.created.is_empty() {
            self.after_sync(AfterSync::Broadcast(self.local_update_count()), ctx);
        }
    }

    /// Whether merging this state would change anything.
    fn would_change(&self, state: &State) -> bool {
        let mut changed = Vec::new();
        State::clone(&self.durable.state).join(state, self.rules, &mut changed) || !changed.is_empty()
    }

    /// Merges a peer's state or delta, and returns whether it contained new updates.
    fn join(&mut self, from: NodeId, state: &Arc<State>, ctx: &mut Ctx<'_, Self>) -> bool {
        let before = *self.durable.state.seen.vector();
        let is_covered = self.durable.state.seen.covers(&state.seen);
        // With a naive type or a planted bug, merging a state can change the value even if it has no new updates.
        if is_covered
            && (self.rules.is_sound()
                || self.config.by == ReplicationMode::Delta
                || !self.would_change(state))
        {
            return false;
        }
        let has_new_updates = self.write(Write::Join(self.rules, Arc::clone(state)), ctx);
        if has_new_updates {
            let new_updates =
                self.durable.state.seen.vector().iter().sum::<u64>() - before.iter().sum::<u64>();
            ctx.note(|| Text::new("crdt-joined").with("peer", from).with("count", new_updates));
        }
        has_new_updates
    }

    fn handle_operations(&mut self, from: NodeId, updates: &[Arc<Update>], ctx: &mut Ctx<'_, Self>) {
        let before = *self.durable.state.seen.vector();
        for update in updates {
            if !self.durable.state.seen.has(&update.dot) {
                self.cast.buffer(update);
            } else if self.rules.broken == PlantedBug::AppliesDuplicates {
                self.write(Write::Apply(self.rules, Arc::clone(update), false), ctx);
            }
        }
        while let Some(update) = self.cast.pop_deliverable(self.durable.state.seen.vector()) {
            self.write(Write::Apply(self.rules, update, false), ctx);
        }
        if let Some(buffered) = self.cast.buffered().iter().find(|buffered| buffered.dot.site == from.0) {
            let number = buffered.dot.number;
            ctx.note(|| Text::new("crdt-holds-back").with("peer", from).with("number", number));
        }
        // Buffered updates from other sites may have been applied too, so acknowledge those as well.
        let seen = *self.durable.state.seen.vector();
        for site in
            self.others().filter(|site| *site == from.0 || seen[*site as usize] > before[*site as usize])
        {
            self.after_sync(AfterSync::Send(NodeId(site), Gossip::OperationAck(seen[site as usize])), ctx);
        }
    }

    fn handle_gossip(&mut self, from: NodeId, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        match message {
            Gossip::State(state) => drop(self.join(from, &state, ctx)),
            Gossip::Delta(delta, number) => {
                if self.join(from, &delta, ctx) {
                    self.deltas.push(delta);
                }
                self.after_sync(AfterSync::Send(from, Gossip::DeltaAck(number)), ctx);
            }
            Gossip::DeltaAck(number) => self.deltas.ack(from.0, number),
            Gossip::Operations(updates) => self.handle_operations(from, &updates, ctx),
            Gossip::OperationAck(number) => self.cast.record_ack(from.0, number, self.others()),
        }
        if self.checks_decrements || self.rules.kind == Kind::MultiValueRegister {
            self.note_conflicts(ctx);
        }
    }

    /// Notes each changed key that a merge has left with a negative count or with concurrent values.
    fn note_conflicts(&self, ctx: &mut Ctx<'_, Self>) {
        for key in &self.latest_event.changed {
            let text = |id| {
                Text::new(id)
                    .with("key", names::format_key(*key))
                    .with("value", self.value(*key).to_english())
            };
            match self.value(*key) {
                Value::Number(remaining) if remaining < 0 => ctx.notable(|| text("crdt-below-zero")),
                Value::Versions(values) if values.len() > 1 => ctx.note(|| text("crdt-several")),
                _ => {}
            }
        }
    }

    fn after_sync(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        if let Some(action) = self.disk.when_durable(action, ctx) {
            self.run(action, ctx);
        }
    }

    fn run(&mut self, action: AfterSync, ctx: &mut Ctx<'_, Self>) {
        match action {
            AfterSync::Answer { request, answer, last_update } => {
                self.acknowledged = last_update.max(self.acknowledged);
                request.reply(answer, ctx);
            }
            AfterSync::Send(to, message) => self.send(to, message, ctx),
            AfterSync::Broadcast(number) => {
                self.cast.mark_durable(number);
                self.send_pending_updates(ctx);
            }
        }
    }

    fn send(&mut self, to: NodeId, message: Gossip, ctx: &mut Ctx<'_, Self>) {
        self.sent += u64::from(message.bytes());
        if !matches!(message, Gossip::DeltaAck(_) | Gossip::OperationAck(_)) {
            *self.last_message_bytes = message.bytes();
        }
        ctx.send(to, Envelope::Server(message));
    }

    /// Adds the current state to the history that the stage shows.
    fn record(&mut self, source: Source, ctx: &Ctx<'_, Self>) {
        self.history.record(&self.durable.state, source, ctx.elapsed());
    }

    /// Sends each peer the local updates that are due.
    fn send_pending_updates(&mut self, ctx: &mut Ctx<'_, Self>) {
        for site in self.others() {
            let batch = self.cast.next_batch(site, &self.durable.unacked_updates);
            if !batch.is_empty() {
                self.send(NodeId(site), Gossip::Operations(batch), ctx);
            }
        }
    }
}

impl Node for Replica {
    type Message = Envelope<Gossip>;
    type Timer = Tick;
    type Disk = DurableState;
    type Watch = super::watch::Watch;

    fn start(&mut self, disk: &DurableState, ctx: &mut Ctx<'_, Self>) {
        self.recall(disk);
        self.record(Source::Disk, ctx);
        self.deltas = Deltas::after_restart(self.durable.count);
        self.cast = Broadcast::after_restart(self.local_update_count());
        self.send_pending_updates(ctx);
        // Start at a random phase, so that replicas do not gossip in lockstep.
        ctx.set_timer(ctx.draw(PHASE, 0) % self.config.interval.max(1), Tick);
    }

    fn recall(&mut self, disk: &DurableState) -> bool {
        self.durable = disk.clone();
        self.acknowledged = self.local_update_count();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Gossip>, ctx: &mut Ctx<'_, Self>) {
        self.latest_event = EventEffects::default();
        self.disk.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Client(ClientMessage::Reply(_) | ClientMessage::Cancel { .. }) => {}
            Envelope::Server(message) => self.handle_gossip(from, message, ctx),
        }
        if !self.latest_event.created.is_empty() {
            self.record(Source::Edit, ctx);
        } else if self.latest_event.has_new_updates {
            self.record(Source::Merge(from.0), ctx);
        } else if !self.latest_event.changed.is_empty() {
            self.record(Source::Remerge(from.0), ctx);
        }
    }

    fn timer(&mut self, _: Tick, ctx: &mut Ctx<'_, Self>) {
        self.latest_event = EventEffects::default();
        self.disk.retry(ctx);
        self.rounds += 1;
        // Draw among the other sites, and skip over this one.
        let partner = draw::below(ctx.draw(PARTNER, self.rounds), self.sites - 1);
        let to = NodeId(partner + u32::from(partner >= self.me));
        match self.config.by {
            ReplicationMode::State => {
                self.after_sync(AfterSync::Send(to, Gossip::State(Arc::clone(&self.durable.state))), ctx)
            }
            ReplicationMode::Delta => {
                self.deltas.trim(self.others());
                if let Some(delta) = self.deltas.missing_deltas(to.0, &self.durable, self.rules) {
                    self.after_sync(AfterSync::Send(to, Gossip::Delta(delta, self.durable.count)), ctx);
                }
            }
            ReplicationMode::Operations => {
                self.cast.schedule_retransmission();
                self.send_pending_updates(ctx);
            }
        }
        ctx.set_timer(self.config.interval, Tick);
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Self>) {
        self.latest_event = EventEffects::default();
        for action in self.disk.synced(ticket) {
            self.run(action, ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<Gossip>) -> Nanos {
        self.config.service
    }

    fn heap_bytes(&self) -> usize {
        // Memory, disk and snapshots share the state by copy-on-write.
        let updates = self.durable.unacked_updates.len() + self.cast.buffered().len();
        self.durable.state.bytes() + 200 * updates + 1_024
    }

    fn digest(&self) -> u64 {
        let counts = [
            self.durable.count,
            self.rounds,
            self.durable.unacked_updates.len() as u64,
            self.deltas.len() as u64,
        ];
        Digest::new().add(digest::hashed(&*self.durable.state)).all(counts).end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::replica(self, status, detail)
    }
}
