//! Clients that watch keys or contend for a lock.
//!
//! They follow "etcd API" (Watch API, Lease API) and "Notes on the usage of lock and lease" in "Why etcd".
//! The lock is the one in `client/v3/concurrency/mutex.go`. Each client creates its own key with its lease,
//! and the oldest key holds the lock. Every other client watches only the preceding key, so a deletion wakes
//! just one client, which then looks up its new predecessor. The library does that with a separate get; here
//! the transaction returns it.
//!
//! Keep-alives follow `client/v3/lease.go`. Twice a second the client sends one if a third of the TTL has
//! passed since the last reply. It considers the lease lost after a full TTL without a reply, which a paused
//! holder cannot notice. A client stops relying on the lock as soon as it starts to release it.
//!
//! Like the library with `WithRequireLeader`, a client leaves a member that knows no leader. It resumes its
//! watch on the next member, after the last revision it saw. If that has been compacted, it restarts from the
//! compact revision. A watch leaves a silent member only if the client has a [keepalive](crate::keepalive).

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use netsplit_parts::client::lock::{Lock, LockState};
use netsplit_parts::etcd::{
    CommandResult, Etcd, EtcdCtx, Event, Kind, LOCK, SessionMessage, SessionTimer as Timer,
    Timer as NodeTimer, say,
};

/// The interval between progress requests.
const PROGRESS_INTERVAL: Nanos = SECOND;
/// The application's deadline for a lease or lock request, after which it tries another member.
const REPLY_TIMEOUT: Nanos = 3 * SECOND;
/// The delay before connecting to another member.
const RECONNECT_DELAY: Nanos = 200 * MILLISECOND;
/// How often the client checks whether a keep-alive is due (`retryConnWait`).
const KEEP_ALIVE_CHECK: Nanos = 500 * MILLISECOND;

/// Settings shared by all watch and lock clients.
#[derive(Clone, Debug)]
pub(crate) struct Config {
    pub servers: Vec<NodeId>,
    /// The lease TTL to request.
    pub ttl: Nanos,
    /// How long to hold the lock, or 0 to hold it until the lease is lost.
    pub hold: Nanos,
    /// The silence after which the keepalive closes a connection, if there is one.
    pub(crate) max_silence: Option<Nanos>,
}

/// A client's state in the lock protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Only watching, and not contending for the lock.
    Watching,
    /// Requesting a lease.
    Granting,
    /// Creating its key and looking up its predecessor.
    Acquiring,
    /// Waiting for the preceding key to be deleted.
    Waiting,
    Holding,
    /// Deleting its key.
    Releasing,
    /// Pausing before it contends again.
    Pausing,
}

/// The last batch of events that a watch received, recorded for the invariant checker.
#[derive(Clone, Debug)]
pub(crate) struct WatchBatch {
    /// The batch's number, which is unique across incarnations.
    pub number: u64,
    pub first: bool,
    /// The exclusive start revision.
    pub after: u64,
    /// The inclusive end revision.
    pub until: u64,
    pub events: Arc<[Event]>,
}

/// The revisions in `after + 1..=until`, which a watch missed because they had been compacted.
#[derive(Clone, Copy, Debug)]
pub(super) struct WatchGap {
    pub after: u64,
    pub until: u64,
    /// When the client found out (local elapsed time, ns).
    pub at: Nanos,
}

/// A period in which a client believed that it held the lock, in local elapsed time (ns).
#[derive(Clone, Copy, Debug)]
pub(super) struct Tenure {
    pub start: Nanos,
    /// When the period ended, and the lease's deadline at that time.
    pub end: Option<(Nanos, Nanos)>,
    /// The revision at which the client got the lock.
    pub revision: u64,
}

/// A request that the member has not answered yet.
#[derive(Clone, Copy, Debug)]
struct PendingRequest {
    number: u64,
    kind: Kind,
    sent_at: Nanos,
}

/// A client that watches all keys or contends for the lock.
#[derive(Clone, Debug)]
pub struct Session {
    pub(super) config: Arc<Config>,
    /// The watched key, or `None` for all keys. A contender watches its predecessor's key, or the unused key
    /// [`LOCK`] if it has no predecessor.
    pub key: Option<u64>,
    server_index: usize,
    watch_id: u32,
    /// The revision up to which the client has seen every event.
    pub revision: u64,
    pub(super) last_heard: Nanos,
    is_new_watch: bool,
    last_request_number: u64,
    pending_request: Option<PendingRequest>,
    pub step: Step,
    /// The client's lease, or 0 for none.
    pub(crate) lease: u64,
    /// The lease's TTL, as granted.
    pub(super) ttl: Nanos,
    /// When the client expects its lease to expire (local elapsed time, ns).
    pub deadline: Nanos,
    /// When the next keep-alive is due (local elapsed time, ns).
    next_keep_alive: Nanos,
    /// Whether the client believes that it holds the lock.
    pub holds: bool,
    /// The lock state that is recorded in the operation history.
    lock: Lock,
    hold_timer_id: u64,
    last_batch_number: u64,
    /// The number of watch events received.
    pub events: u64,
    /// How many times a watch was canceled by compaction.
    pub compacted: u64,
    /// How many times the client acquired the lock.
    pub held: u64,
    pub lost: u64,
    /// The batch received during the current event, if any.
    pub(crate) latest_batch: Option<WatchBatch>,
    pub(super) last_gap: DisplayOnly<Option<WatchGap>>,
    pub(super) last_tenure: DisplayOnly<Option<Tenure>>,
}

impl Session {
    /// Creates a lock contender if `is_contender` is true, and otherwise a watcher of all keys.
    pub(crate) fn new(index: usize, is_contender: bool, config: Arc<Config>) -> Self {
        Self {
            server_index: index % config.servers.len(),
            config,
            key: is_contender.then_some(LOCK),
            watch_id: 0,
            revision: 0,
            last_heard: 0,
            is_new_watch: true,
            last_request_number: 0,
            pending_request: None,
            step: if is_contender { Step::Granting } else { Step::Watching },
            lease: 0,
            ttl: 0,
            deadline: 0,
            next_keep_alive: 0,
            holds: false,
            lock: Lock::default(),
            hold_timer_id: 0,
            last_batch_number: 0,
            events: 0,
            compacted: 0,
            held: 0,
            lost: 0,
            latest_batch: None,
            last_gap: DisplayOnly::default(),
            last_tenure: DisplayOnly::default(),
        }
    }

    /// Returns the member that the client is connected or connecting to.
    pub(crate) fn server(&self) -> NodeId {
        self.config.servers[self.server_index]
    }

    /// Records the current lock state in the operation history. Called after every event.
    pub(super) fn record_lock_state(&mut self, ctx: &mut EtcdCtx<'_>) {
        let state = match self.step {
            Step::Watching | Step::Pausing => LockState::Free,
            Step::Granting | Step::Acquiring | Step::Waiting => LockState::Acquiring,
            Step::Holding => LockState::Held,
            Step::Releasing => LockState::Releasing,
        };
        self.lock.transition(state, ctx);
        if !self.holds
            && let Some(tenure) = &mut *self.last_tenure
        {
            tenure.end.get_or_insert((ctx.elapsed(), self.deadline));
        }
    }

    fn send(&self, message: SessionMessage, ctx: &mut EtcdCtx<'_>) {
        say(self.server(), Etcd::Session(message), ctx);
    }

    pub(super) fn start(&mut self, ctx: &mut EtcdCtx<'_>) {
        // Include the incarnation, so that numbers stay unique across restarts.
        self.last_request_number = u64::from(ctx.incarnation() & 63) << 24;
        self.watch_id = (ctx.incarnation() & 63) << 24;
        self.last_batch_number = u64::from(ctx.incarnation()) << 32;
        self.connect(ctx);
        ctx.set_timer(PROGRESS_INTERVAL, NodeTimer::Session(Timer::Ping));
    }

    /// Resumes the watch and repeats any unanswered request.
    fn connect(&mut self, ctx: &mut EtcdCtx<'_>) {
        self.watch_id += 1;
        self.last_heard = ctx.elapsed();
        let from = if self.is_new_watch && self.revision == 0 { 0 } else { self.revision + 1 };
        self.send(SessionMessage::Watch { watch: self.watch_id, key: self.key, start_revision: from }, ctx);
        match self.step {
            Step::Granting => self.send_request(Kind::Grant, ctx),
            Step::Acquiring => self.send_request(Kind::Acquire, ctx),
            Step::Releasing => self.send_request(Kind::Release, ctx),
            Step::Watching | Step::Waiting | Step::Holding | Step::Pausing => {}
        }
        self.keep_alive(ctx);
    }

    /// Switches the watch to `key`, starting after `revision`.
    fn watch_from(&mut self, key: Option<u64>, revision: u64, ctx: &mut EtcdCtx<'_>) {
        (self.key, self.revision, self.is_new_watch) = (key, revision, true);
        self.watch_id += 1;
        self.send(SessionMessage::Watch { watch: self.watch_id, key, start_revision: revision + 1 }, ctx);
    }

    fn switch_server(&mut self, ctx: &mut EtcdCtx<'_>) {
        self.server_index = (self.server_index + 1) % self.config.servers.len();
        self.watch_id += 1;
        self.pending_request = None;
        self.last_heard = ctx.elapsed();
        ctx.set_timer(RECONNECT_DELAY, NodeTimer::Session(Timer::Connect(self.watch_id)));
    }

    fn send_request(&mut self, kind: Kind, ctx: &mut EtcdCtx<'_>) {
        self.last_request_number += 1;
        self.pending_request =
            Some(PendingRequest { number: self.last_request_number, kind, sent_at: ctx.elapsed() });
        let argument = if kind == Kind::Grant { self.config.ttl } else { self.lease };
        self.send(SessionMessage::Request { number: self.last_request_number, kind, argument }, ctx);
    }

    fn acquire(&mut self, ctx: &mut EtcdCtx<'_>) {
        self.step = Step::Acquiring;
        self.send_request(Kind::Acquire, ctx);
    }

    /// Starts a period of holding the lock or resting.
    fn start_period(&mut self, step: Step, ctx: &mut EtcdCtx<'_>) {
        self.step = step;
        self.holds = step == Step::Holding;
        self.hold_timer_id += 1;
        if self.config.hold > 0 {
            ctx.set_timer(self.config.hold, NodeTimer::Session(Timer::Hold(self.hold_timer_id)));
        }
    }

    fn renew_lease(&mut self, ttl: Nanos, ctx: &mut EtcdCtx<'_>) {
        self.ttl = ttl;
        (self.deadline, self.next_keep_alive) = (ctx.elapsed() + ttl, ctx.elapsed() + ttl / 3);
        ctx.set_timer(ttl, NodeTimer::Session(Timer::Deadline(self.lease)));
    }

    /// Sends a keep-alive if one is due.
    fn keep_alive(&self, ctx: &mut EtcdCtx<'_>) {
        if self.lease > 0 && ctx.elapsed() >= self.next_keep_alive {
            self.send(SessionMessage::KeepAlive(self.lease), ctx);
        }
    }

    /// Treats the lease and the lock as lost, and requests a new lease.
    fn give_up_lease(&mut self, ctx: &mut EtcdCtx<'_>) {
        let (lease, held) = (self.lease, self.holds);
        ctx.notable(|| Text::new(if held { "etcd-loses" } else { "etcd-lease-lost" }).with("lease", lease));
        self.lost += 1;
        self.lease = 0;
        self.holds = false;
        self.hold_timer_id += 1;
        self.step = Step::Granting;
        self.send_request(Kind::Grant, ctx);
    }

    pub(super) fn timer(&mut self, timer: Timer, ctx: &mut EtcdCtx<'_>) {
        self.latest_batch = None;
        let now = ctx.elapsed();
        match timer {
            Timer::Ping => {
                let unanswered =
                    self.pending_request.is_some_and(|request| now - request.sent_at >= REPLY_TIMEOUT);
                let silence = now.saturating_sub(self.last_heard);
                if unanswered || self.config.max_silence.is_some_and(|limit| silence >= limit) {
                    self.switch_server(ctx);
                } else {
                    self.send(SessionMessage::WatchProgressRequest(self.watch_id), ctx);
                }
                ctx.set_timer(PROGRESS_INTERVAL, NodeTimer::Session(Timer::Ping));
            }
            Timer::Connect(watch_id) if watch_id == self.watch_id => self.connect(ctx),
            Timer::KeepAlive(lease) if lease == self.lease => {
                self.keep_alive(ctx);
                ctx.set_timer(KEEP_ALIVE_CHECK, NodeTimer::Session(Timer::KeepAlive(lease)));
            }
            Timer::Deadline(lease) if lease == self.lease && now >= self.deadline => self.give_up_lease(ctx),
            Timer::Hold(timer_id) if timer_id == self.hold_timer_id => match self.step {
                Step::Holding => {
                    self.step = Step::Releasing;
                    self.holds = false;
                    self.send_request(Kind::Release, ctx);
                }
                Step::Pausing => self.acquire(ctx),
                _ => {}
            },
            _ => {}
        }
    }

    pub(super) fn receive(&mut self, from: NodeId, message: SessionMessage, ctx: &mut EtcdCtx<'_>) {
        self.latest_batch = None;
        if from != self.server() {
            return;
        }
        match message {
            SessionMessage::Response { number, result, revision } => {
                if let Some(PendingRequest { kind, .. }) =
                    self.pending_request.filter(|request| request.number == number)
                {
                    self.pending_request = None;
                    self.handle_response(kind, result, revision, ctx);
                }
            }
            SessionMessage::KeepAliveResponse { lease, ttl } if lease == self.lease && lease > 0 => {
                if ttl > 0 {
                    self.renew_lease(ttl, ctx);
                } else {
                    self.give_up_lease(ctx);
                }
            }
            SessionMessage::WatchEvents { watch: watch_id, after, through: until, events }
                if watch_id == self.watch_id =>
            {
                self.last_heard = ctx.elapsed();
                self.handle_events(after, until, events, ctx);
            }
            // The member has canceled the watch because it cannot serve it.
            SessionMessage::Compacted { watch: watch_id, compact_revision: 0 }
                if watch_id == self.watch_id =>
            {
                self.switch_server(ctx)
            }
            SessionMessage::Compacted { watch: watch_id, compact_revision: revision }
                if watch_id == self.watch_id =>
            {
                self.last_heard = ctx.elapsed();
                self.compacted += 1;
                let seen = self.revision;
                *self.last_gap = Some(WatchGap { after: seen, until: revision - 1, at: ctx.elapsed() });
                ctx.notable(|| Text::new("etcd-compacted").with("seen", seen).with("revision", revision));
                self.watch_from(self.key, revision - 1, ctx);
                // The compacted history may have included the deletion of the preceding key.
                if self.step == Step::Waiting {
                    self.acquire(ctx);
                }
            }
            _ => {}
        }
    }

    fn handle_events(&mut self, after: u64, until: u64, events: Arc<[Event]>, ctx: &mut EtcdCtx<'_>) {
        let first = self.is_new_watch;
        self.is_new_watch = false;
        if !first && after != self.revision {
            // A batch was lost, so resume from the last revision seen.
            self.connect(ctx);
            return;
        }
        self.revision = until;
        self.events += events.len() as u64;
        self.last_batch_number += 1;
        // A waiting contender watches only the preceding key, so any deletion is that key's.
        let is_predecessor_gone = self.step == Step::Waiting && events.iter().any(|event| !event.put);
        self.latest_batch = Some(WatchBatch { number: self.last_batch_number, first, after, until, events });
        if is_predecessor_gone {
            self.acquire(ctx);
        }
    }

    fn handle_response(&mut self, kind: Kind, result: CommandResult, revision: u64, ctx: &mut EtcdCtx<'_>) {
        match (kind, self.step) {
            (Kind::Grant, Step::Granting) => {
                self.lease = result.found.unwrap_or(0);
                self.renew_lease(result.ttl, ctx);
                // Send the first keep-alive immediately.
                self.next_keep_alive = 0;
                self.timer(Timer::KeepAlive(self.lease), ctx);
                self.acquire(ctx);
            }
            // The lease no longer exists.
            (Kind::Acquire, Step::Acquiring) if !result.ok => self.give_up_lease(ctx),
            (Kind::Acquire, Step::Acquiring) if result.found.is_none() => {
                self.held += 1;
                *self.last_tenure = Some(Tenure { start: ctx.elapsed(), end: None, revision });
                ctx.notable(|| Text::new("etcd-holds").with("revision", revision));
                self.start_period(Step::Holding, ctx);
                if self.key != Some(LOCK) {
                    // Stop watching the former predecessor.
                    self.watch_from(Some(LOCK), revision, ctx);
                }
            }
            (Kind::Acquire, Step::Acquiring) => {
                self.step = Step::Waiting;
                self.watch_from(result.found, revision, ctx);
            }
            (Kind::Release, Step::Releasing) => self.start_period(Step::Pausing, ctx),
            _ => {}
        }
    }

    pub(super) fn connection_lost(&mut self, peer: NodeId, ctx: &mut EtcdCtx<'_>) {
        self.latest_batch = None;
        if peer == self.server() {
            self.switch_server(ctx);
        }
    }

    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .all([self.revision, self.last_request_number, self.lease, self.deadline, self.events])
            .add(u64::from(self.watch_id) << 8 | (self.step as u64) << 1 | u64::from(self.holds))
            .end()
    }
}
