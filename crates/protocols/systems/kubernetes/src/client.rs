//! A component's connection to the API server: a cache that a watch keeps up to date, and its pending writes.
//!
//! This corresponds to client-go's informers. The client lists the objects once and then applies each change.
//! If the connection breaks or stays silent, it lists them again. The cache can therefore be arbitrarily stale.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_parts::client::next_number;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, digest};

use crate::member::{Context, Timer};
use crate::message::{Message, Status, Update, Write, send};
use crate::objects::{Change, Object, Objects, Scope};
use crate::topology::Topology;

/// How long a connection may be silent before it is closed: an HTTP/2 ping after 30 s, plus 15 s for the reply.
pub(crate) const CONNECTION_TIMEOUT: Nanos = 45 * SECOND;
const RECONNECT_DELAY: Nanos = SECOND;
/// How long a request may go unanswered before it is repeated.
const REQUEST_TIMEOUT: Nanos = 10 * SECOND;

#[derive(Clone, Copy, Debug)]
pub(crate) enum ClientTimer {
    /// Checks for a silent watch and for unanswered writes.
    Check,
    Reconnect,
    /// The oldest delayed update reaches the cache.
    Apply,
}

/// One object before and after a change to the cache.
#[derive(Clone, Debug)]
pub(crate) struct Transition {
    pub old: Option<Object>,
    pub new: Option<Object>,
}

impl Transition {
    /// Returns the object's last known state.
    pub(crate) fn object(&self) -> Option<&Object> {
        self.new.as_ref().or(self.old.as_ref())
    }
}

/// The outcome of a write, with the tag that its sender chose.
pub(crate) struct Completion<T> {
    pub tag: T,
    pub write: Write,
    pub status: Status,
}

#[derive(Clone, Debug)]
struct PendingWrite<T> {
    tag: T,
    write: Write,
    sent_at: Nanos,
    notes: DisplayOnly<Vec<Text>>,
}

#[derive(Clone, Debug)]
pub(crate) struct ApiClient<T> {
    topology: Arc<Topology>,
    scope: Scope,
    pub cache: Objects,
    /// Whether the cache has been filled since the process started.
    pub is_synced: bool,
    /// When the API server last sent anything on the watch.
    pub heard_at: Nanos,
    watch: u64,
    next_sequence: u64,
    is_reconnecting: bool,
    delayed: VecDeque<Update>,
    last_request: u64,
    pending: Map<u64, PendingWrite<T>>,
    /// Completed writes that the cache does not show yet, each with the revision that will show it.
    unobserved: Vec<(T, u64)>,
}

impl<T: Copy + PartialEq> ApiClient<T> {
    pub(crate) fn new(topology: &Arc<Topology>, scope: Scope) -> Self {
        Self {
            topology: Arc::clone(topology),
            scope,
            cache: Objects::default(),
            is_synced: false,
            heard_at: 0,
            watch: 0,
            next_sequence: 0,
            is_reconnecting: false,
            delayed: VecDeque::new(),
            last_request: 0,
            pending: Map::new(),
            unobserved: Vec::new(),
        }
    }

    /// Opens the watch. When the run begins, the cache already has the cluster's initial objects.
    pub(crate) fn start(&mut self, ctx: &mut Context<'_>) {
        if ctx.incarnation() == 0 {
            for change in self.topology.initial.list(self.scope) {
                self.cache.apply(&change);
            }
            self.cache.revision = self.topology.initial.revision;
            self.is_synced = true;
        }
        self.list_and_watch(ctx);
        ctx.set_timer(REQUEST_TIMEOUT / 2, Timer::Client(ClientTimer::Check));
    }

    fn list_and_watch(&mut self, ctx: &mut Context<'_>) {
        self.watch = next_number(self.watch, ctx.incarnation());
        self.next_sequence = 0;
        self.heard_at = ctx.elapsed();
        send(self.topology.api, Message::Watch { watch: self.watch, scope: self.scope }, ctx);
    }

    /// Sends a write, and repeats it until the API server reports its outcome.
    pub(crate) fn write(&mut self, tag: T, write: Write, ctx: &mut Context<'_>) {
        self.last_request = next_number(self.last_request, ctx.incarnation());
        send(self.topology.api, Message::request(self.last_request, write.clone()), ctx);
        let pending = PendingWrite { tag, write, sent_at: ctx.elapsed(), notes: DisplayOnly::default() };
        self.pending.insert(self.last_request, pending);
    }

    /// Holds back the notes about the latest write until it has taken effect, which it may never do.
    pub(crate) fn note_on_success(&mut self, notes: impl IntoIterator<Item = Text>) {
        if let Some(pending) = self.pending.get_mut(&self.last_request) {
            pending.notes.extend(notes);
        }
    }

    pub(crate) fn is_writing(&self, tag: T) -> bool {
        self.pending.values().any(|pending| pending.tag == tag)
    }

    /// Whether the cache may lack the outcome of a write with this tag.
    pub(crate) fn is_awaiting(&self, tag: T) -> bool {
        self.is_writing(tag) || self.unobserved.iter().any(|(other, _)| *other == tag)
    }

    /// Returns the number of writes whose outcome the cache may lack.
    pub(crate) fn awaited_writes(&self) -> usize {
        self.pending.len() + self.unobserved.len()
    }

    /// Handles a message from the API server.
    pub(crate) fn receive(&mut self, message: Message, ctx: &mut Context<'_>) -> Option<Completion<T>> {
        match message {
            Message::Response { request, status, revision } => {
                let PendingWrite { tag, write, notes, .. } = self.pending.remove(&request)?;
                if status == Status::Ok {
                    notes.into_inner().into_iter().for_each(|note| ctx.notable(|| note));
                }
                if revision > self.cache.revision {
                    self.unobserved.push((tag, revision));
                }
                return Some(Completion { tag, write, status });
            }
            Message::WatchEvents(update) if update.watch == self.watch => {
                if update.sequence == self.next_sequence {
                    self.next_sequence += 1;
                    self.heard_at = ctx.elapsed();
                    self.delayed.push_back(update);
                    ctx.set_timer(self.topology.config.watch_delay, Timer::Client(ClientTimer::Apply));
                } else if update.sequence > self.next_sequence {
                    self.list_and_watch(ctx);
                }
            }
            _ => {}
        }
        None
    }

    pub(crate) fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        if peer == self.topology.api && !self.is_reconnecting {
            self.is_reconnecting = true;
            ctx.set_timer(RECONNECT_DELAY, Timer::Client(ClientTimer::Reconnect));
        }
    }

    /// Handles a timer, and returns the changes that it made to the cache.
    pub(crate) fn timer(&mut self, timer: ClientTimer, ctx: &mut Context<'_>) -> Vec<Transition> {
        match timer {
            ClientTimer::Apply => return self.apply_update(),
            ClientTimer::Reconnect => {
                self.is_reconnecting = false;
                self.list_and_watch(ctx);
                self.repeat_writes(0, ctx);
            }
            ClientTimer::Check => {
                if ctx.elapsed() >= self.heard_at + CONNECTION_TIMEOUT {
                    self.list_and_watch(ctx);
                }
                self.repeat_writes(REQUEST_TIMEOUT, ctx);
                ctx.set_timer(REQUEST_TIMEOUT / 2, Timer::Client(ClientTimer::Check));
            }
        }
        Vec::new()
    }

    fn repeat_writes(&mut self, min_age: Nanos, ctx: &mut Context<'_>) {
        for (request, pending) in self.pending.iter_mut() {
            if ctx.elapsed() >= pending.sent_at + min_age {
                pending.sent_at = ctx.elapsed();
                send(self.topology.api, Message::request(*request, pending.write.clone()), ctx);
            }
        }
    }

    fn apply_update(&mut self) -> Vec<Transition> {
        let Some(update) = self.delayed.pop_front() else { return Vec::new() };
        let is_list = update.sequence == 0;
        let changes = if is_list { self.cache.differences(&update.changes) } else { update.changes.to_vec() };
        self.is_synced = true;
        self.cache.revision = update.revision;
        self.unobserved.retain(|(_, revision)| *revision > update.revision);
        let apply = |change: Change| Transition { old: self.cache.apply(&change), new: change.object };
        changes.into_iter().map(apply).collect()
    }

    pub(crate) fn digest(&self) -> u64 {
        digest::of(&[self.cache.revision, self.watch, self.next_sequence, self.last_request])
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.cache.heap_bytes()
            + self.delayed.len() * size_of::<Update>()
            + self.pending.len() * size_of::<PendingWrite<T>>()
    }
}
