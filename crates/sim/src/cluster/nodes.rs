//! The data whose type depends on the protocol: node states, disk contents and event payloads.
//!
//! Each pending event occupies a numbered *slot* in the core. Its *payload*, a message or a timer value, is
//! stored here under the same number. The *watch* is the system's invariant checker.

use std::borrow::Cow;
use std::collections::VecDeque;

use std::sync::Arc;

use crate::core::{Core, WriteCounts};
use crate::history::ObservationKind;
use crate::node::{Action, Context, Ctx, Message, Node, NodeId, NodeStatus, Sink, Storage};
use crate::trace::Hash;
use crate::view::{ClusterView, Detail, NodeView};
use crate::watch::Watch;

/// The typed data that belongs to the event in a slot.
#[derive(Clone)]
pub(super) enum Payload<M, T> {
    None,
    Message(M),
    Timer(T),
}

/// The contents of a node's disk and page cache.
#[derive(Clone)]
pub(super) struct DiskState<D: Storage> {
    pub(super) durable: D,
    /// The page cache: the writes that are not yet durable, in order.
    pending: VecDeque<D::Write>,
    /// The number of the first write in `pending`.
    first_pending: u64,
}

impl<D: Storage> DiskState<D> {
    /// Makes all writes numbered below `before` durable.
    fn make_durable(&mut self, before: u64) {
        while self.first_pending < before
            && let Some(write) = self.pending.pop_front()
        {
            self.durable.apply(write);
            self.first_pending += 1;
        }
    }

    /// Returns the contents including the page cache, as a process reads them, or `None` if the cache is
    /// clean.
    fn with_cache(&self) -> Option<D> {
        (!self.pending.is_empty()).then(|| {
            let mut files = self.durable.clone();
            self.pending.iter().for_each(|write| files.apply(write.clone()));
            files
        })
    }
}

/// All nodes of a cluster. `payloads` is indexed by slot, and the other lists by node.
#[derive(Clone)]
pub(super) struct Nodes<N: Node> {
    pub(super) states: Vec<N>,
    /// The states to which crashes reset the nodes.
    initial_states: Arc<[N]>,
    pub(super) payloads: Vec<Payload<N::Message, N::Timer>>,
    pub(super) disks: Vec<DiskState<N::Disk>>,
    pub(super) watch: N::Watch,
    /// Which nodes are running, in the form that the watch takes.
    up: Vec<bool>,
}

/// An object-safe interface to [`Nodes`], used for rare events.
pub(super) trait AnyNodes {
    fn start(&mut self, core: &mut Core, node: u32);
    /// Resets a node to its initial state, because its process has ended.
    fn reset_state(&mut self, core: &mut Core, node: u32);
    /// Returns the number of writes that end with a node's process.
    fn buffered_writes(&self, node: u32) -> u64;
    /// Discards a node's page cache after a power failure. Returns the number of writes lost.
    fn drop_page_cache(&mut self, core: &mut Core, node: u32) -> u64;
    fn lose_disk(&mut self, node: u32);
    /// Makes all of a node's writes numbered below `before` durable.
    fn make_durable(&mut self, node: u32, before: u64);
    fn synced(&mut self, core: &mut Core, node: u32, ticket: u64);
    fn connection_lost(&mut self, core: &mut Core, node: u32, peer: NodeId);
    fn environment(&mut self, core: &mut Core, node: u32);
    fn act(&mut self, core: &mut Core, node: u32, action: &Action) -> bool;
    /// Gives a twin the memory and the disk of its original.
    fn copy_to_twin(&mut self, original: NodeId, twin: NodeId);
    fn copy_payload(&mut self, from: u32, to: u32);
    fn drop_payload(&mut self, slot: u32);
    fn observe(&self, node: u32, status: &NodeStatus, detail: Detail) -> NodeView;
    fn overview(&self, up: &[bool]) -> ClusterView;
    /// Adds the digest of every node's state to a hash.
    fn hash_states(&self, hash: &mut Hash);
    /// Estimates the bytes that a clone occupies.
    fn footprint(&self) -> usize;
}

/// The [`Sink`] for the node at index `me`.
struct Outbox<'a, N: Node> {
    payloads: &'a mut Vec<Payload<N::Message, N::Timer>>,
    disks: &'a mut Vec<DiskState<N::Disk>>,
    me: usize,
}

impl<M, T> Payload<M, T> {
    /// Returns the entry for a slot. Callers assign to it, because passing a payload in would copy it through
    /// the stack.
    #[inline]
    fn entry(payloads: &mut Vec<Self>, slot: u32) -> &mut Self {
        if (slot as usize) < payloads.len() {
            return &mut payloads[slot as usize];
        }
        Self::grow(payloads, slot)
    }

    #[cold]
    #[inline(never)]
    fn grow(payloads: &mut Vec<Self>, slot: u32) -> &mut Self {
        payloads.resize_with(slot as usize + 1, || Payload::None);
        &mut payloads[slot as usize]
    }
}

impl<N: Node> Outbox<'_, N> {
    /// Sends a copy of a message to the twin of `to`, if it has one. Returns the receiver of the message itself.
    #[cold]
    #[inline(never)]
    fn send_to_twin(&mut self, core: &mut Core, from: NodeId, to: NodeId, message: &N::Message) -> NodeId {
        // A message to a node's own identity never leaves that node.
        if core.identity(from) == to {
            return from;
        }
        if let Some(twin) = core.twin_of(to) {
            self.send(core, from, twin, message.clone());
        }
        to
    }
}

/// Like [`Core::identity`], but free for a system that allows no twins.
#[inline(always)]
pub(super) fn identity<N: Node>(core: &Core, node: NodeId) -> NodeId {
    if N::Watch::ALLOWS_TWINS { core.identity(node) } else { node }
}

impl<N: Node> Sink<N::Message, N::Timer, <N::Disk as Storage>::Write> for Outbox<'_, N> {
    #[inline]
    fn send(&mut self, core: &mut Core, from: NodeId, to: NodeId, message: N::Message) -> u32 {
        let to = if N::Watch::ALLOWS_TWINS && core.twins.is_some() {
            self.send_to_twin(core, from, to, &message)
        } else {
            to
        };
        if core.measuring
            && let Some(exchange) = message.exchange()
        {
            core.measure_send(from, to, exchange);
        }
        let slot = core.send(from, to, message.kind(), message.digest(), message.bytes());
        *Payload::entry(self.payloads, slot) = Payload::Message(message);
        slot
    }
    #[inline]
    fn timer(&mut self, slot: u32, timer: N::Timer) {
        *Payload::entry(self.payloads, slot) = Payload::Timer(timer);
    }
    fn write(&mut self, write: <N::Disk as Storage>::Write) {
        self.disks[self.me].pending.push_back(write);
    }
    fn written_back(&mut self, before: u64) {
        self.disks[self.me].make_durable(before);
    }
}

impl<N: Node> Nodes<N> {
    pub(super) fn new(states: Vec<N>) -> Self {
        let disks = states.iter().map(|_| DiskState {
            durable: N::Disk::default(),
            pending: VecDeque::new(),
            first_pending: 0,
        });
        Self {
            disks: disks.collect(),
            initial_states: states.clone().into(),
            watch: N::Watch::default(),
            up: vec![false; states.len()],
            states,
            payloads: Vec::new(),
        }
    }

    /// Runs a handler on a node. Then clones the payloads of duplicated messages, and checks the invariants.
    #[inline]
    pub(super) fn run_handler(
        &mut self,
        core: &mut Core,
        node: u32,
        handler: impl FnOnce(&mut N, &mut Ctx<'_, N>),
    ) {
        let index = node as usize;
        let mut outbox = Outbox::<N> { payloads: &mut self.payloads, disks: &mut self.disks, me: index };
        let identity = identity::<N>(core, NodeId(node));
        let mut context =
            Context { core: &mut *core, sink: &mut outbox, me: NodeId(node), identity, scope: 0 };
        handler(&mut self.states[index], &mut context);
        if !core.pending_copies.is_empty() {
            self.copy_duplicates(core);
        }
        if N::Watch::ACTIVE && core.watching {
            self.check_invariants(core, node);
        }
    }

    /// Like `run_handler`, but also passes the node's files to the handler.
    pub(super) fn run_handler_with_disk(
        &mut self,
        core: &mut Core,
        node: u32,
        handler: impl FnOnce(&mut N, &N::Disk, &mut Ctx<'_, N>),
    ) {
        // The handler also needs mutable access to the disk, so a clean disk's contents are moved out and
        // back.
        let disk = &mut self.disks[node as usize];
        let cached = disk.with_cache();
        let clean = cached.is_none();
        let files = cached.unwrap_or_else(|| std::mem::take(&mut disk.durable));
        self.run_handler(core, node, |state, ctx| handler(state, &files, ctx));
        if clean {
            self.disks[node as usize].durable = files;
        }
    }

    /// Syncs what a killed process left in the page cache, if [`Storage::recovery_syncs`] asks for it.
    pub(super) fn recover(&mut self, core: &mut Core, node: u32) {
        let disk = &mut self.disks[node as usize];
        if disk.with_cache().is_some_and(|files| files.recovery_syncs()) {
            let WriteCounts { total: written, .. } = core.write_counts(NodeId(node));
            core.mark_durable(NodeId(node), written);
            disk.make_durable(written);
        }
    }

    /// Runs the watch. Violations are recorded even if optional observations are off.
    fn check_invariants(&mut self, core: &mut Core, node: u32) {
        if N::Watch::ALLOWS_TWINS && core.is_byzantine(NodeId(node)) {
            return;
        }
        self.watch.inspect_engine(core);
        let mut found = self.watch.after(&self.states, NodeId(node), &self.up);
        while let Some(violation) = found {
            core.observe(NodeId(node), ObservationKind::Violation(violation));
            found = self.watch.next_violation();
        }
    }

    /// Returns the state that a crashed node would restore from its disk, or `None` if it persists nothing.
    pub(super) fn recalled_state(&self, index: usize) -> Option<N> {
        let mut state = self.initial_states[index].clone();
        state.keep_display_state(self.states[index].clone());
        let disk = &self.disks[index];
        let has_state = state.recall(disk.with_cache().as_ref().unwrap_or(&disk.durable));
        state.note_durable(&disk.durable);
        has_state.then_some(state)
    }

    /// Clones all states, replacing that of each crashed node with what it would restore from its disk.
    pub(super) fn with_recalled_state(&self, up: &[bool]) -> Vec<N> {
        let crashed_state =
            |index: usize| self.recalled_state(index).unwrap_or_else(|| self.states[index].clone());
        let states = self.states.iter().zip(up).enumerate();
        states.map(|(index, (state, up))| if *up { state.clone() } else { crashed_state(index) }).collect()
    }

    /// Like [`Self::with_recalled_state`], but copies nothing if there is no state to restore.
    pub(super) fn displayed_states(&self, up: &[bool]) -> Cow<'_, [N]> {
        if size_of::<N::Disk>() == 0 || up.iter().all(|up| *up) {
            Cow::Borrowed(&self.states)
        } else {
            Cow::Owned(self.with_recalled_state(up))
        }
    }

    #[cold]
    fn copy_duplicates(&mut self, core: &mut Core) {
        while let Some(copy) = core.pending_copies.pop() {
            self.copy_payload(copy.original_slot, copy.copy_slot);
        }
    }

    #[inline]
    pub(super) fn take_message(&mut self, slot: u32) -> Option<N::Message> {
        match std::mem::replace(&mut self.payloads[slot as usize], Payload::None) {
            Payload::Message(message) => Some(message),
            _ => None,
        }
    }
}

impl<N: Node> AnyNodes for Nodes<N> {
    fn start(&mut self, core: &mut Core, node: u32) {
        self.up[node as usize] = true;
        self.recover(core, node);
        self.run_handler_with_disk(core, node, |state, disk, ctx| state.start(disk, ctx));
        self.states[node as usize].note_durable(&self.disks[node as usize].durable);
    }

    fn reset_state(&mut self, core: &mut Core, node: u32) {
        self.up[node as usize] = false;
        let state = &mut self.states[node as usize];
        let crashed = std::mem::replace(state, self.initial_states[node as usize].clone());
        state.keep_display_state(crashed);
        if core.watching
            && let Some(violation) = self.watch.after_crash(&self.states, NodeId(node), &self.up)
        {
            core.observe(NodeId(node), ObservationKind::Violation(violation));
        }
    }

    fn buffered_writes(&self, node: u32) -> u64 {
        self.states[node as usize].buffered_writes()
    }

    fn drop_page_cache(&mut self, core: &mut Core, node: u32) -> u64 {
        let WriteCounts { total: written, at_risk: lost } = core.write_counts(NodeId(node));
        let disk = &mut self.disks[node as usize];
        disk.make_durable(written - lost);
        disk.pending.clear();
        disk.first_pending = written;
        core.mark_durable(NodeId(node), written);
        lost
    }

    fn lose_disk(&mut self, node: u32) {
        self.disks[node as usize].durable = N::Disk::replacement();
    }

    fn make_durable(&mut self, node: u32, before: u64) {
        self.disks[node as usize].make_durable(before);
    }

    fn synced(&mut self, core: &mut Core, node: u32, ticket: u64) {
        self.run_handler(core, node, |state, ctx| state.synced(ticket, ctx));
    }

    fn connection_lost(&mut self, core: &mut Core, node: u32, peer: NodeId) {
        self.run_handler(core, node, |state, ctx| state.connection_lost(peer, ctx));
    }

    fn environment(&mut self, core: &mut Core, node: u32) {
        self.run_handler(core, node, |state, ctx| state.traffic_changed(ctx));
    }

    fn act(&mut self, core: &mut Core, node: u32, action: &Action) -> bool {
        let mut handled = false;
        self.run_handler(core, node, |state, ctx| handled = state.act(action, ctx));
        handled
    }

    fn copy_to_twin(&mut self, original: NodeId, twin: NodeId) {
        if N::Watch::ALLOWS_TWINS {
            self.states[twin.index()] = self.states[original.index()].clone();
            self.disks[twin.index()] = self.disks[original.index()].clone();
            self.up[twin.index()] = true;
            self.watch.mark_byzantine(original);
        }
    }

    fn copy_payload(&mut self, from: u32, to: u32) {
        let payload = self.payloads[from as usize].clone();
        *Payload::entry(&mut self.payloads, to) = payload;
    }

    fn drop_payload(&mut self, slot: u32) {
        self.payloads[slot as usize] = Payload::None;
    }

    fn observe(&self, node: u32, status: &NodeStatus, detail: Detail) -> NodeView {
        let index = node as usize;
        if status.up {
            return self.states[index].observe(status, detail);
        }
        match self.recalled_state(index) {
            Some(state) => state.observe(status, detail),
            None => self.states[index].observe(status, Detail::Dot),
        }
    }

    fn overview(&self, up: &[bool]) -> ClusterView {
        N::overview(&self.displayed_states(up), up)
    }

    fn footprint(&self) -> usize {
        let disks =
            self.disks.iter().map(|disk| disk.pending.len() * size_of::<<N::Disk as Storage>::Write>());
        let nodes = self.states.iter().map(|state| size_of::<N>() + state.heap_bytes());
        nodes.chain(disks).sum::<usize>()
            + self.payloads.len() * size_of::<Payload<N::Message, N::Timer>>()
            + self.disks.len() * size_of::<DiskState<N::Disk>>()
            + self.watch.heap_bytes()
    }

    // If inlined into the event loop, the hash constants would occupy registers during every event.
    #[inline(never)]
    fn hash_states(&self, hash: &mut Hash) {
        self.states.iter().for_each(|state| hash.add_u64(state.digest()));
    }
}
