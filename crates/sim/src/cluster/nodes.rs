//! What depends on the nodes' type: their states, disks, and the payloads behind the core's handles.

use std::sync::Arc;

use crate::core::Core;
use crate::history::What;
use crate::node::{Action, Context, Ctx, Look, Message, Node, NodeId, Sink, Storage};
use crate::trace::Hash;
use crate::view::{ClusterView, Detail, NodeView};
use crate::watch::Watch;

#[derive(Clone)]
pub(super) enum Payload<M, T> {
    None,
    Message(M),
    Timer(T),
}

#[derive(Clone)]
pub(super) struct DiskState<D: Storage> {
    pub(super) durable: D,
    /// The page cache: writes that are not durable yet, in order.
    pending: Vec<D::Write>,
    /// Number of the first pending write.
    first: u64,
}

impl<D: Storage> DiskState<D> {
    /// Makes the writes before this number durable.
    fn harden(&mut self, before: u64) {
        let covered = before.saturating_sub(self.first) as usize;
        for write in self.pending.drain(..covered.min(self.pending.len())) {
            self.durable.apply(write);
            self.first += 1;
        }
    }

    /// The files as a process reads them, page cache included; nothing if the cache is clean.
    fn with_cache(&self) -> Option<D> {
        (!self.pending.is_empty()).then(|| {
            let mut files = self.durable.clone();
            self.pending.iter().for_each(|write| files.apply(write.clone()));
            files
        })
    }
}

/// The nodes and what belongs to them.
#[derive(Clone)]
pub(super) struct Nodes<N: Node> {
    pub(super) states: Vec<N>,
    /// What each was when the run was set up; copies share it.
    newborn: Arc<[N]>,
    pub(super) payloads: Vec<Payload<N::Message, N::Timer>>,
    pub(super) disks: Vec<DiskState<N::Disk>>,
    watch: N::Watch,
    /// Which nodes run, for the watch.
    up: Vec<bool>,
}

/// What the rare events (lives, faults, actions) need of the nodes, whatever their type: one copy of that code
/// serves every algorithm.
pub(super) trait Population {
    fn start(&mut self, core: &mut Core, node: u32);
    /// The process has ended, and its memory is gone.
    fn forget(&mut self, node: u32);
    /// The machine has lost power, and its page cache is gone. Returns the number of writes lost.
    fn drop_cache(&mut self, core: &mut Core, node: u32) -> u64;
    fn lose_disk(&mut self, node: u32);
    /// The writes before this number are durable.
    fn harden(&mut self, node: u32, before: u64);
    fn synced(&mut self, core: &mut Core, node: u32, ticket: u64);
    fn connection_lost(&mut self, core: &mut Core, node: u32, peer: NodeId);
    fn environment(&mut self, core: &mut Core, node: u32);
    fn act(&mut self, core: &mut Core, node: u32, action: &Action) -> bool;
    fn copy_payload(&mut self, from: u32, to: u32);
    fn drop_payload(&mut self, slot: u32);
    fn observe(&self, node: u32, look: &Look, detail: Detail) -> NodeView;
    fn overview(&self, up: &[bool]) -> ClusterView;
    /// Adds every node's state to a hash.
    fn hash_states(&self, hash: &mut Hash);
    /// About how many bytes a copy takes.
    fn footprint(&self) -> usize;
}

struct Outbox<'a, N: Node> {
    payloads: &'a mut Vec<Payload<N::Message, N::Timer>>,
    disks: &'a mut Vec<DiskState<N::Disk>>,
    me: usize,
}

impl<M, T> Payload<M, T> {
    /// Where the payload of a slot goes. (Handed over as an argument, a payload would be copied through the stack.)
    #[inline]
    fn place(payloads: &mut Vec<Self>, slot: u32) -> &mut Self {
        if (slot as usize) < payloads.len() {
            return &mut payloads[slot as usize];
        }
        Self::make_room(payloads, slot)
    }

    #[cold]
    #[inline(never)]
    fn make_room(payloads: &mut Vec<Self>, slot: u32) -> &mut Self {
        payloads.resize_with(slot as usize + 1, || Payload::None);
        &mut payloads[slot as usize]
    }
}

impl<N: Node> Sink<N::Message, N::Timer, <N::Disk as Storage>::Write> for Outbox<'_, N> {
    #[inline]
    fn send(&mut self, core: &mut Core, from: NodeId, to: NodeId, message: N::Message) -> u32 {
        let slot = core.send(from, to, message.kind(), message.digest(), message.bytes());
        *Payload::place(self.payloads, slot) = Payload::Message(message);
        slot
    }
    #[inline]
    fn timer(&mut self, slot: u32, timer: N::Timer) {
        *Payload::place(self.payloads, slot) = Payload::Timer(timer);
    }
    fn write(&mut self, write: <N::Disk as Storage>::Write) {
        self.disks[self.me].pending.push(write);
    }
    fn written_back(&mut self, before: u64) {
        self.disks[self.me].harden(before);
    }
}

impl<N: Node> Nodes<N> {
    pub(super) fn new(states: Vec<N>) -> Self {
        let disks =
            states.iter().map(|_| DiskState { durable: N::Disk::default(), pending: Vec::new(), first: 0 });
        Self {
            disks: disks.collect(),
            newborn: states.clone().into(),
            watch: N::Watch::default(),
            up: vec![false; states.len()],
            states,
            payloads: Vec::new(),
        }
    }

    /// Lets a node handle something, then does what the network duplicated.
    #[inline]
    pub(super) fn with(&mut self, core: &mut Core, node: u32, handle: impl FnOnce(&mut N, &mut Ctx<'_, N>)) {
        let at = node as usize;
        let mut outbox = Outbox::<N> { payloads: &mut self.payloads, disks: &mut self.disks, me: at };
        let mut context = Context { core: &mut *core, sink: &mut outbox, me: NodeId(node), scope: 0 };
        handle(&mut self.states[at], &mut context);
        if !core.copies.is_empty() {
            self.copy_duplicates(core);
        }
        if N::Watch::ACTIVE && core.watching {
            self.look(core, node);
        }
    }

    /// The same for a node that reads its files.
    pub(super) fn with_disk(
        &mut self,
        core: &mut Core,
        node: u32,
        handle: impl FnOnce(&mut N, &N::Disk, &mut Ctx<'_, N>),
    ) {
        let disk = &mut self.disks[node as usize];
        let cached = disk.with_cache();
        let clean = cached.is_none();
        let files = cached.unwrap_or_else(|| std::mem::take(&mut disk.durable));
        self.with(core, node, |state, ctx| handle(state, &files, ctx));
        if clean {
            self.disks[node as usize].durable = files;
        }
    }

    /// Syncs what a killed process left in the page cache, if the product's crash recovery does.
    pub(super) fn recover(&mut self, core: &mut Core, node: u32) {
        let disk = &mut self.disks[node as usize];
        if disk.with_cache().is_some_and(|files| files.recovery_syncs()) {
            let (written, _) = core.writes(NodeId(node));
            core.disk_settle(NodeId(node), written);
            disk.harden(written);
        }
    }

    /// Lets the watch look at what a node did. What it finds is observed whether anybody listens to notes or not.
    fn look(&mut self, core: &mut Core, node: u32) {
        if let Some(breach) = self.watch.after(&self.states, NodeId(node), &self.up) {
            core.observe(NodeId(node), What::Breach(breach));
        }
    }

    /// What a node that is down has left; nothing where it keeps nothing on a disk.
    fn remains(&self, at: usize) -> Option<N> {
        let mut state = self.newborn[at].clone();
        let disk = &self.disks[at];
        state.recall(disk.with_cache().as_ref().unwrap_or(&disk.durable)).then_some(state)
    }

    /// All nodes, where one that is down is replaced by what it left on its disk.
    pub(super) fn with_remains(&self, up: &[bool]) -> Vec<N> {
        let left = |at: usize| self.remains(at).unwrap_or_else(|| self.states[at].clone());
        let states = self.states.iter().zip(up).enumerate();
        states.map(|(at, (state, up))| if *up { state.clone() } else { left(at) }).collect()
    }

    #[cold]
    fn copy_duplicates(&mut self, core: &mut Core) {
        while let Some((from, to)) = core.copies.pop() {
            self.copy_payload(from, to);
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

impl<N: Node> Population for Nodes<N> {
    fn start(&mut self, core: &mut Core, node: u32) {
        self.up[node as usize] = true;
        self.recover(core, node);
        self.with_disk(core, node, |state, disk, ctx| state.start(disk, ctx));
    }

    fn forget(&mut self, node: u32) {
        self.up[node as usize] = false;
        self.states[node as usize] = self.newborn[node as usize].clone();
    }

    fn drop_cache(&mut self, core: &mut Core, node: u32) -> u64 {
        let (written, lost) = core.writes(NodeId(node));
        let disk = &mut self.disks[node as usize];
        disk.harden(written - lost);
        disk.pending.clear();
        disk.first = written;
        core.disk_settle(NodeId(node), written);
        lost
    }

    fn lose_disk(&mut self, node: u32) {
        self.disks[node as usize].durable = N::Disk::default();
    }

    fn harden(&mut self, node: u32, before: u64) {
        self.disks[node as usize].harden(before);
    }

    fn synced(&mut self, core: &mut Core, node: u32, ticket: u64) {
        self.with(core, node, |state, ctx| state.synced(ticket, ctx));
    }

    fn connection_lost(&mut self, core: &mut Core, node: u32, peer: NodeId) {
        self.with(core, node, |state, ctx| state.connection_lost(peer, ctx));
    }

    fn environment(&mut self, core: &mut Core, node: u32) {
        self.with(core, node, |state, ctx| state.environment(ctx));
    }

    fn act(&mut self, core: &mut Core, node: u32, action: &Action) -> bool {
        let mut done = false;
        self.with(core, node, |state, ctx| done = state.act(action, ctx));
        done
    }

    fn copy_payload(&mut self, from: u32, to: u32) {
        let payload = self.payloads[from as usize].clone();
        *Payload::place(&mut self.payloads, to) = payload;
    }

    fn drop_payload(&mut self, slot: u32) {
        self.payloads[slot as usize] = Payload::None;
    }

    fn observe(&self, node: u32, look: &Look, detail: Detail) -> NodeView {
        let at = node as usize;
        if look.up {
            return self.states[at].observe(look, detail);
        }
        match self.remains(at) {
            Some(state) => state.observe(look, detail),
            None => self.states[at].observe(look, Detail::Dot),
        }
    }

    fn overview(&self, up: &[bool]) -> ClusterView {
        if size_of::<N::Disk>() == 0 || up.iter().all(|up| *up) {
            return N::overview(&self.states, up);
        }
        N::overview(&self.with_remains(up), up)
    }

    fn footprint(&self) -> usize {
        let disks =
            self.disks.iter().map(|disk| disk.pending.len() * size_of::<<N::Disk as Storage>::Write>());
        let nodes = self.states.iter().map(|state| size_of::<N>() + state.heap());
        nodes.chain(disks).sum::<usize>()
            + self.payloads.len() * size_of::<Payload<N::Message, N::Timer>>()
            + self.disks.len() * size_of::<DiskState<N::Disk>>()
            + self.watch.heap()
    }

    // In the cluster's loop its constants would take registers from every event.
    #[inline(never)]
    fn hash_states(&self, hash: &mut Hash) {
        self.states.iter().for_each(|state| hash.word(state.digest()));
    }
}
