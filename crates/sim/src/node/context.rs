//! [`Context`], through which a node's handlers use the network, the clocks and the disk.

use std::sync::Arc;

#[cfg(doc)]
use super::{ClusterView, Ctx, Node, NodeStatus, Storage};
use super::{Message, NodeId, TimerId, WorkId};
use crate::core::{Core, Importance};
use crate::draw::{self, Purpose};
use crate::history::{Operation, Outcome};
use crate::time::Nanos;
use crate::view::Text;

/// Stores the messages, timers and disk writes that a [`Context`] produces.
///
/// The [`Core`] is not generic, so it identifies an event only by its slot number. Protocols do not need this
/// trait.
pub(crate) trait Sink<M, T, W> {
    /// Sends a message, stores it in the slot that the core assigns, and returns that slot.
    fn send(&mut self, core: &mut Core, from: NodeId, to: NodeId, message: M) -> u32;
    /// Stores a timer's value in a slot.
    fn timer(&mut self, slot: u32, timer: T);
    /// Appends a write to the page cache.
    fn write(&mut self, write: W);
    /// Makes all writes numbered below `before` durable, because the kernel has written them back.
    fn written_back(&mut self, _before: u64) {}
}

/// The error returned by [`Context::write`] when the disk is full.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskFull;

/// A node's access to the outside world while it handles an event. Handlers refer to this type as [`Ctx`].
///
/// | Area | Methods |
/// | --- | --- |
/// | identity | [`me`](Self::me), [`incarnation`](Self::incarnation) |
/// | network | [`send`](Self::send), [`send_all`](Self::send_all), [`send_within`](Self::send_within) |
/// | time | [`set_timer`](Self::set_timer), [`cancel`](Self::cancel), [`elapsed`](Self::elapsed), [`clock`](Self::clock) |
/// | randomness | [`draw`](Self::draw) |
/// | disk | [`write`](Self::write), [`sync`](Self::sync) |
/// | processor | [`start_work`](Self::start_work), [`stop_work`](Self::stop_work), [`load`](Self::load) |
/// | fatal errors | [`exit`](Self::exit), [`halt`](Self::halt) |
/// | client history | [`invoke`](Self::invoke), [`complete`](Self::complete), [`store_list`](Self::store_list) |
/// | explanations | [`note`](Self::note), [`notable`](Self::notable) |
/// | [other systems](crate::composite) | [`call`](Self::call), [`delegate`](Self::delegate) |
/// | nested state machines | [`scoped`](Self::scoped) |
///
/// The type parameters are the node's message (`M`), timer (`T`) and disk write (`W`) types.
pub struct Context<'a, M, T, W> {
    pub(crate) core: &'a mut Core,
    pub(crate) sink: &'a mut dyn Sink<M, T, W>,
    pub(crate) me: NodeId,
    /// The same as `me`, except in a twin.
    pub(crate) identity: NodeId,
    /// Mixed into every draw, to keep nested state machines independent. See [`Context::scoped`].
    pub(crate) scope: u64,
}

impl<M: Message, T: Copy, W> Context<'_, M, T, W> {
    /// Returns this node's id. [Twins](crate::twins) share one.
    #[expect(clippy::misnamed_getters, reason = "a protocol must not be able to tell twins apart")]
    pub fn me(&self) -> NodeId {
        self.identity
    }

    /// In [`Node::receive`], returns which of two [twins](crate::twins) sent the message. Use it only for display.
    pub fn physical_sender(&self) -> NodeId {
        self.core.trace.find_event(self.core.events).map_or(self.me, |record| NodeId(record.peer))
    }

    /// Sends a message. The network decides when it arrives, and whether it arrives at all.
    #[inline]
    pub fn send(&mut self, to: NodeId, message: M) {
        self.sink.send(self.core, self.me, to, message);
    }

    /// Sends a message on a dedicated connection, which this node closes after `timeout` on its own clock.
    ///
    /// If a partition or an unresponsive machine is still blocking the message at that point, it never
    /// arrives. On a datagram link, this is the same as [`Context::send`].
    pub fn send_within(&mut self, to: NodeId, message: M, timeout: Nanos) {
        let slot = self.sink.send(self.core, self.me, to, message);
        self.core.close_after(slot, self.me, timeout);
    }

    /// Sends the SYN packet that opens a TCP connection. The caller must retransmit it if it is lost.
    ///
    /// The receiver's kernel handles a SYN, so it is delivered even to a paused node, and the handler must do
    /// nothing but call [`Context::send_syn_ack`]. A machine whose process is down refuses it, which results
    /// in [`Node::connection_lost`].
    pub fn send_syn(&mut self, to: NodeId, message: M) {
        let slot = self.send_handshake(to, message);
        self.core.mark_syn(slot);
    }

    /// Replies to a SYN with a single packet. If the packet is lost, the peer must retransmit its SYN.
    pub fn send_syn_ack(&mut self, to: NodeId, message: M) {
        self.send_handshake(to, message);
    }

    fn send_handshake(&mut self, to: NodeId, message: M) -> u32 {
        self.core.sending_handshake = true;
        let slot = self.sink.send(self.core, self.me, to, message);
        self.core.sending_handshake = false;
        slot
    }

    /// Sends a copy of the message to each node in `to`.
    pub fn send_all(&mut self, to: impl IntoIterator<Item = NodeId>, message: &M) {
        for node in to {
            self.send(node, message.clone());
        }
    }

    /// Schedules a call to [`Node::timer`] after `delay` on this node's monotonic clock.
    pub fn set_timer(&mut self, delay: Nanos, timer: T) -> TimerId {
        let id = self.core.set_timer(self.me, delay);
        self.sink.timer(id.slot, timer);
        id
    }

    /// Cancels a timer. Does nothing if the timer has already fired.
    pub fn cancel(&mut self, timer: TimerId) {
        self.core.cancel_timer(self.me, timer);
    }

    /// Starts a job that needs `demand` nanoseconds of one core at normal speed, and passes `timer` to
    /// [`Node::timer`] when the job completes.
    ///
    /// The node decides how many jobs to run at once; its workers and their queue are not involved. The job's
    /// duration depends on [`NodeMeta::cores`](crate::core::NodeMeta::cores):
    ///
    /// - With 0 cores, each job has a dedicated core. A slowdown applies only if it is active when the job
    ///   starts.
    /// - Otherwise, jobs share the cores equally and use at most one each. A slowdown affects them
    ///   immediately.
    ///
    /// A job completes at the first whole nanosecond at which its demand is met. Jobs that complete together
    /// do so in the order in which they started. A pause does not stop jobs, but delays their completion
    /// handlers until it ends. A crash ends all jobs.
    pub fn start_work(&mut self, demand: Nanos, timer: T) -> WorkId {
        let id = self.core.start_work(self.me, demand);
        self.sink.timer(id.slot, timer);
        id
    }

    /// Stops a job, so that its timer never fires and other jobs get its share of the cores.
    ///
    /// Returns true if the job was running, or had completed without the node being notified yet. Returns
    /// false if it had already ended, or belongs to another node or an earlier incarnation.
    pub fn stop_work(&mut self, work: WorkId) -> bool {
        self.core.stop_work(self.me, work)
    }

    /// Reports the numbers of jobs in service and waiting, for a node that schedules its own work.
    /// [`Context::load`] and [`NodeStatus`] show them until the next report, and a crash resets them to 0.
    ///
    /// Do not call this on a node that uses [`Node::demand`], because the simulator maintains the numbers in
    /// that case.
    pub fn report_load(&mut self, busy: u32, waiting: u32) {
        let node = &mut self.core.nodes[self.me.index()];
        node.busy = busy;
        node.queued = waiting;
    }

    /// Returns this node's wall clock, which can be offset, drift and jump.
    pub fn clock(&self) -> Nanos {
        self.core.clock(self.me)
    }

    /// Returns how many nanoseconds jumps and drift have moved the wall clock ahead. This is the error that a
    /// time daemon would measure and correct. It excludes `clock_offset` faults, which model an error that
    /// synchronization cannot remove.
    pub fn clock_error(&self) -> i64 {
        self.core.clock_error(self.me)
    }

    /// Returns the time since this incarnation started, on the node's monotonic clock. That clock can drift
    /// but never jumps.
    pub fn elapsed(&self) -> Nanos {
        self.core.elapsed(self.me)
    }

    /// Returns 64 pseudorandom bits. Within an incarnation, the same arguments always give the same bits, so
    /// use a new `occasion` for each decision. See [`draw`].
    pub fn draw(&self, purpose: Purpose, occasion: u64) -> u64 {
        draw::keyed(draw::join(self.core.draw_key(self.me), purpose.0 ^ self.scope), occasion)
    }

    /// Returns the number of the current incarnation: 0 at first, and one more after each restart.
    pub fn incarnation(&self) -> u32 {
        self.core.nodes[self.me.index()].incarnation
    }

    /// Writes to this node's page cache, like `write(2)`.
    ///
    /// The data survives a killed process. It survives a power failure once a later sync has completed, or
    /// after the kernel's write-back 30 to 35 s later. To model a buffer inside the process, keep the data in
    /// the node's state until the real product would write it.
    ///
    /// # Errors
    ///
    /// Returns [`DiskFull`] if the disk is full.
    pub fn write(&mut self, write: W) -> Result<(), DiskFull> {
        if let Some(before) = self.core.write_back(self.me) {
            self.sink.written_back(before);
        }
        self.core.disk_write(self.me)?;
        self.sink.write(write);
        Ok(())
    }

    /// Returns true if the disk is full, so that writes fail.
    pub fn disk_is_full(&self) -> bool {
        self.core.nodes[self.me.index()].is_disk_full
    }

    /// Starts making all writes so far durable, like `fsync(2)`. Completion calls [`Node::synced`] with
    /// `ticket`.
    pub fn sync(&mut self, ticket: u64) {
        self.core.disk_sync(self.me, ticket);
    }

    /// Like [`Context::sync`], with group commit: all calls that are made while one sync is running share the next
    /// one. [`Node::synced`] is still called for each `ticket`, in order.
    pub fn group_sync(&mut self, ticket: u64) {
        self.core.disk_group_sync(self.me, ticket);
    }

    /// Syncs a file that is not modeled in [`Storage`], such as a small checkpoint.
    ///
    /// This takes as long as [`Context::sync`], stalls with the disk and also calls [`Node::synced`], but it
    /// makes no writes durable.
    pub fn sync_other_file(&mut self, ticket: u64) {
        let covered_writes = 0;
        self.core.disk_sync_before(self.me, ticket, covered_writes);
    }

    /// Exits the process when the current handler returns, as on a fatal error. The page cache survives.
    ///
    /// A supervisor such as systemd restarts the process after `restart_after`, but no sooner than after 1
    /// ms. If the system needs an operator to recover, also set [`ClusterView::remedy`].
    pub fn exit(&mut self, restart_after: Nanos) {
        self.core.exit(self.me, restart_after.max(crate::time::MILLISECOND));
    }

    /// Like [`Context::exit`], for a process without a supervisor. It stays down until a fault restarts it.
    pub fn halt(&mut self) {
        let no_supervisor = 0;
        self.core.exit(self.me, no_supervisor);
    }

    /// Returns true if `peer` refuses connections because its process is not running. An unreachable or
    /// powered-off machine does not refuse them.
    ///
    /// This models drivers that maintain connections in the background, and so know about a dead peer before
    /// they send.
    pub fn is_refused_by(&self, peer: NodeId) -> bool {
        self.core.refuses_connections(self.me, peer)
    }

    /// Returns true if a TCP handshake with `peer` would succeed now. The kernel completes it, so a paused
    /// process accepts connections too.
    pub fn can_connect(&self, peer: NodeId) -> bool {
        let core = &self.core;
        core.nodes[peer.index()].up && !core.is_cut(self.me, peer) && !core.is_cut(peer, self.me)
    }

    /// Returns the jobs of the node's workers, or those last passed to [`Context::report_load`].
    pub fn load(&self) -> JobCounts {
        let node = &self.core.nodes[self.me.index()];
        JobCounts { in_service: node.busy, waiting: node.queued }
    }

    /// Returns the combined effect of the active traffic faults.
    pub fn traffic(&self) -> Traffic {
        self.core.traffic
    }

    /// Records the start of a client operation.
    ///
    /// `intended` is the time, on the [`Context::elapsed`] clock, at which the client planned to start it.
    /// Measuring from there includes any delay before the start, which avoids coordinated omission.
    pub fn invoke(&mut self, operation: Operation, intended: Nanos) {
        self.core.invoke(self.me, operation, intended);
    }

    /// Records the end of this client's operation with the given number.
    pub fn complete(&mut self, number: u64, outcome: Outcome, attempts: u32) {
        self.core.complete(self.me, number, outcome, attempts);
    }

    /// Stores a list and returns a handle that fits in an operation's `u64` argument or result.
    pub fn store_list(&mut self, values: &[u64]) -> u64 {
        self.core.lists.store(values)
    }

    /// Returns the list for a handle from [`Context::store_list`], or an empty list if the handle is unknown.
    pub fn list(&self, handle: u64) -> Arc<[u64]> {
        self.core.lists.get(handle)
    }

    /// Records an explanation for the user, as in `ctx.note(|| Text::new("vote-granted").with("node",
    /// candidate))`.
    ///
    /// The closure runs only while [listening](crate::Simulation::record_details) is on, so it must not change the
    /// node's state.
    pub fn note(&mut self, text: impl FnOnce() -> Text) {
        if self.core.listening {
            self.core.observe_note(self.me, text(), Importance::Routine);
        }
    }

    /// Like [`Context::note`], for an event that is worth pausing playback for, such as a new leader or a
    /// lost write.
    pub fn notable(&mut self, text: impl FnOnce() -> Text) {
        if self.core.listening {
            self.core.observe_note(self.me, text(), Importance::Notable);
        }
    }

    /// Returns the true time, by which a scene can order what different nodes remember. The protocol must never use it.
    pub fn time_for_scene(&self) -> crate::scene::DisplayOnly<Nanos> {
        crate::scene::DisplayOnly::new(self.core.now)
    }

    /// Adds one to a [total](crate::scene::SceneContext::total) that the system's scene shows. Unlike a count in the
    /// node's own state, it survives a crash. If `name` is the id of a series, the total replaces that series' value.
    pub fn count_for_scene(&mut self, name: &'static str) {
        self.add_for_scene(name, 1);
    }

    /// Like [`Context::count_for_scene`], but adds `amount`.
    pub fn add_for_scene(&mut self, name: &'static str, amount: u64) {
        *self.core.scene_totals.get_or_insert_with(name, || 0) += amount;
    }

    /// Labels the notes recorded during `run`, to show which part of the node they came from. `label` is the
    /// id of a message that receives each note as `$sentence`.
    pub fn labeled<R>(&mut self, label: &'static str, run: impl FnOnce(&mut Self) -> R) -> R {
        let outer = self.core.note_label.replace(label);
        let result = run(self);
        self.core.note_label = outer;
        result
    }

    /// Runs a *part*: a nested state machine, such as a replicated log or a client, with its own message,
    /// timer and write types.
    ///
    /// `message`, `timer` and `write` convert those types to the host's. Give each part a different `scope`,
    /// so that their draws are independent.
    pub fn scoped<'b, PartMessage: Message, PartTimer: Copy, PartWrite, R>(
        &'b mut self,
        scope: u64,
        message: &'b dyn Fn(PartMessage) -> M,
        timer: &'b dyn Fn(PartTimer) -> T,
        write: &'b dyn Fn(PartWrite) -> W,
        run: impl FnOnce(&mut Context<'_, PartMessage, PartTimer, PartWrite>) -> R,
    ) -> R {
        let mut scoped_sink = ScopedSink { inner: self.sink, message, timer, write };
        let mut context = Context {
            core: self.core,
            sink: &mut scoped_sink,
            me: self.me,
            identity: self.identity,
            scope: draw::join(self.scope, scope.wrapping_add(1)),
        };
        run(&mut context)
    }
}

/// The number of jobs that a node has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JobCounts {
    pub in_service: u32,
    pub waiting: u32,
}

/// The combined effect of the active traffic faults. Clients read it to adjust their workload.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Traffic {
    /// The additional request rate, in thousandths of the base rate. A value of 1000 doubles the traffic.
    pub extra_permille: u32,
    /// The fraction of operations that go to the hot key, in thousandths.
    pub hot_permille: u32,
    /// The key that receives those operations.
    pub hot_key: u64,
}

/// Converts a part's messages, timers and writes to those of its host. See [`Context::scoped`].
struct ScopedSink<'a, M, T, W, PartMessage, PartTimer, PartWrite> {
    inner: &'a mut dyn Sink<M, T, W>,
    message: &'a dyn Fn(PartMessage) -> M,
    timer: &'a dyn Fn(PartTimer) -> T,
    write: &'a dyn Fn(PartWrite) -> W,
}

impl<M, T, W, PartMessage, PartTimer, PartWrite> Sink<PartMessage, PartTimer, PartWrite>
    for ScopedSink<'_, M, T, W, PartMessage, PartTimer, PartWrite>
{
    fn send(&mut self, core: &mut Core, from: NodeId, to: NodeId, message: PartMessage) -> u32 {
        self.inner.send(core, from, to, (self.message)(message))
    }
    fn timer(&mut self, slot: u32, timer: PartTimer) {
        self.inner.timer(slot, (self.timer)(timer));
    }
    fn write(&mut self, write: PartWrite) {
        self.inner.write((self.write)(write));
    }
    fn written_back(&mut self, before: u64) {
        self.inner.written_back(before);
    }
}
