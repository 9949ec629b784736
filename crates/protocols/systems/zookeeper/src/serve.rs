//! Client requests: local reads, writes through the leader, watches and sessions.
//!
//! This follows Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free coordination for Internet-scale
//! systems", 2010. Section 2.3 gives the guarantees: linearizable writes, FIFO client order, and
//! notifications that arrive before the new state. Section 4.4 covers `sync`, pings, sessions, and the zxid
//! in each reply, which lets a server refuse a client that has seen a later state.
//!
//! A real client builds compare-and-set from getData and a setData with the returned version, which fails
//! with BadVersion if the znode has changed. Here the server performs both steps. The second is ordered among
//! the writes, but the first is an ordinary read, so a mismatch may come from stale data.
//!
//! Workload clients need only the ordering of a session: their requests carry the highest zxid seen and are
//! answered in FIFO order. Contenders have full sessions.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::small::{Map, Set};
use netsplit_sim::view::Text;

use super::contender::LOCK;
use super::message::{Role, Txn, Zab, Zk};
use super::params::{PlantedBug, Reads};
use super::server::{Server, ZkCtx};
use super::session_message::{CURRENT_CONNECTION, SessionMessage, SessionRequest};
use super::tree::{ANY_VERSION, Change, NO_VERSION, Path};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;

/// The flag in a request number that marks the write step of a compare-and-set. Client request numbers have
/// 32 bits.
const CAS_WRITE_STEP: u64 = 1 << 32;

/// The work to do when a request reaches the front of its queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Work {
    Read(u64),
    /// The read step of a compare-and-set.
    Compare {
        key: u64,
        expected: u64,
        new: u64,
    },
    /// The reply to a compare-and-set, which says whether it succeeded.
    CasResult,
    Acknowledge,
    Children,
    Exists(u32),
    OpenSession(u32),
}

#[derive(Clone, Copy, Debug)]
struct QueuedRequest {
    number: u64,
    attempt: u32,
    work: Work,
    /// The highest zxid that the client had seen.
    client_zxid: u64,
    /// Whether the request's write or `sync` has completed.
    ready: bool,
    /// The result of its write (see `Tree::apply`). While a session is being revalidated, the id of that session.
    answer: u64,
}

#[derive(Clone, Debug, Default)]
struct ClientQueue {
    requests: Vec<QueuedRequest>,
    /// The client's session, or 0 for none.
    session: u64,
    is_contender: bool,
}

/// A watch event that has not been sent yet.
#[derive(Clone, Copy, Debug)]
struct DelayedEvent {
    client: NodeId,
    path: Path,
    zxid: u64,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    queues: Map<u32, ClientQueue>,
    /// One-shot watches, in the order in which they were set.
    watches: Vec<(Path, NodeId)>,
    active_sessions: Set<u64>,
    /// Watch events that the `late_watches` bug delays until the next tick.
    delayed_events: Vec<DelayedEvent>,
    /// Whether a client was answered from an older state than it had seen. Only a planted bug causes this.
    pub regressed: bool,
}

impl Clients {
    /// Returns the sessions that have been active since the last call.
    pub(super) fn take_active_sessions(&mut self) -> Arc<[u64]> {
        let sessions = std::mem::take(&mut self.active_sessions);
        sessions.keys().copied().collect()
    }

    /// Returns the numbers of connected sessions and of watches.
    pub(super) fn counts(&self) -> (usize, usize) {
        (self.queues.values().filter(|queue| queue.session > 0).count(), self.watches.len())
    }
}

impl Server {
    /// Handles a request from a workload client.
    pub(super) fn handle_request(&mut self, request: &Request, ctx: &mut ZkCtx<'_>) {
        let operation = request.operation;
        let is_behind = self.is_behind(request.session);
        if !self.serving || is_behind {
            if self.serving {
                let client = request.client;
                ctx.note(|| Text::new("zk-refuses-client").with("client", client));
            }
            self.reply(request.client, operation.number, request.attempt, Answer::Redirect(None), ctx);
            return;
        }
        let (key, value) = (operation.key, operation.value);
        let noop_write = (self.config.reads == Reads::Write).then_some(Change::Noop);
        let (work, change) = match operation.function {
            Function::Read => (Work::Read(key), noop_write),
            Function::Cas => (Work::Compare { key, expected: operation.expected, new: value }, noop_write),
            Function::Write => (Work::Acknowledge, Some(Change::SetData(key, value))),
            _ => {
                let answer = Answer::Refused(Cause::Error);
                self.reply(request.client, operation.number, request.attempt, answer, ctx);
                return;
            }
        };
        let queue = self.clients.queues.get_or_insert_with(request.client.0, ClientQueue::default);
        if let Some(queued) =
            queue.requests.iter_mut().find(|queued| queued.number & !CAS_WRITE_STEP == operation.number)
        {
            queued.attempt = request.attempt;
            return;
        }
        let needs_sync = operation.function != Function::Write && self.config.reads == Reads::Sync;
        let cached_result = change.and_then(|_| self.tree.cached_result(request.client, operation.number));
        let ready = cached_result.is_some() || (change.is_none() && !needs_sync);
        queue.requests.push(QueuedRequest {
            number: operation.number,
            attempt: request.attempt,
            work,
            client_zxid: request.session,
            ready,
            answer: cached_result.unwrap_or(0),
        });
        if ready {
            self.answer_ready_requests(request.client, ctx);
        } else if let Some(change) = change {
            self.forward(request.client, operation.number, change, ctx);
        } else if self.role == Role::Leading {
            self.handle_sync(self.id, request.client, operation.number, ctx);
        } else {
            self.send_to_leader(Zab::Sync(request.client, operation.number), ctx);
        }
    }

    /// Whether a client has seen a later zxid than this server has applied.
    fn is_behind(&self, client_zxid: u64) -> bool {
        client_zxid > self.tree.zxid && self.config.broken != PlantedBug::IgnoresLastZxidSeen
    }

    /// Forwards a write to the leader, or proposes it if this server is the leader.
    fn forward(&mut self, client: NodeId, number: u64, change: Change, ctx: &mut ZkCtx<'_>) {
        if self.role == Role::Leading {
            self.propose(self.id, client, number, change, ctx);
        } else {
            self.send_to_leader(Zab::Request(client, number, change), ctx);
        }
    }

    fn reply(&self, client: NodeId, number: u64, attempt: u32, answer: Answer, ctx: &mut ZkCtx<'_>) {
        let session = if matches!(answer, Answer::Ok(_)) { self.tree.zxid } else { 0 };
        let reply = Reply { number: number & !CAS_WRITE_STEP, attempt, answer, session };
        ctx.send(client, Envelope::Client(ClientMessage::Reply(reply)));
    }

    fn send_to_client(client: NodeId, message: SessionMessage, ctx: &mut ZkCtx<'_>) {
        ctx.send(client, Envelope::Server(Zk::Session(message)));
    }

    /// Marks a request's write or `sync` as completed.
    pub(super) fn mark_ready(&mut self, client: NodeId, number: u64, answer: u64, ctx: &mut ZkCtx<'_>) {
        let queue = self.clients.queues.get_mut(&client.0);
        let queued = queue.and_then(|queue| queue.requests.iter_mut().find(|queued| queued.number == number));
        if let Some(queued) = queued {
            (queued.ready, queued.answer) = (true, answer);
            self.answer_ready_requests(client, ctx);
        }
    }

    /// Drops a request that the leader refused with SESSIONMOVED. A contender that is still connected here,
    /// because another server revalidated its session late, must reconnect (FinalRequestProcessor.java).
    pub(super) fn handle_session_moved(&mut self, client: NodeId, number: u64, ctx: &mut ZkCtx<'_>) {
        let Some(queue) = self.clients.queues.get_mut(&client.0) else { return };
        let length_before = queue.requests.len();
        queue.requests.retain(|queued| queued.number != number);
        if queue.is_contender && queue.requests.len() < length_before {
            Self::send_to_client(client, SessionMessage::Refused(CURRENT_CONNECTION), ctx);
            self.drop_client(client);
        } else {
            self.answer_ready_requests(client, ctx);
        }
    }

    /// Answers the ready requests at the front of a client's queue.
    fn answer_ready_requests(&mut self, client: NodeId, ctx: &mut ZkCtx<'_>) {
        while let Some(queue) = self.clients.queues.get_mut(&client.0) {
            let Some(mut queued) = queue.requests.first().copied().filter(|queued| queued.ready) else {
                return;
            };
            if let Work::Compare { key, expected, new } = queued.work {
                queued.work = Work::CasResult;
                let (current_value, version) = self.tree.data_and_version(key);
                let number = queued.number | CAS_WRITE_STEP;
                let cached_result = self.tree.cached_result(client, number);
                // An earlier attempt may be in flight, so a retry goes through the leader even if the value
                // does not match.
                if cached_result.is_none() && (current_value == expected || queued.attempt > 0) {
                    let version = if current_value != expected {
                        NO_VERSION
                    } else if self.config.broken == PlantedBug::IgnoresVersion {
                        ANY_VERSION
                    } else {
                        version
                    };
                    queue.requests[0] = QueuedRequest { number, ready: false, ..queued };
                    self.forward(client, number, Change::SetDataIfVersion(key, new, version), ctx);
                    return;
                }
                queued.answer = cached_result.unwrap_or(0);
            }
            queue.requests.remove(0);
            if queue.is_contender {
                self.answer_contender(client, queued, ctx);
            } else {
                self.clients.regressed |= queued.client_zxid > self.tree.zxid;
                let value = match queued.work {
                    Work::Read(key) => {
                        let read = self.access(key, ctx.elapsed());
                        self.recent.reads.insert(client.0, read);
                        self.tree.get(key)
                    }
                    Work::CasResult => Some(queued.answer),
                    _ => None,
                };
                self.reply(client, queued.number, queued.attempt, Answer::Ok(value), ctx);
            }
        }
    }

    fn answer_contender(&mut self, client: NodeId, queued: QueuedRequest, ctx: &mut ZkCtx<'_>) {
        let mut answer = queued.answer;
        let mut children: Vec<(u32, u64)> = Vec::new();
        match queued.work {
            Work::OpenSession(attempt) => {
                if let Some(queue) = self.clients.queues.get_mut(&client.0) {
                    queue.session = answer;
                }
                Self::send_to_client(client, SessionMessage::Connected { attempt, session: answer }, ctx);
                return;
            }
            Work::Children => children = self.tree.children_of(LOCK).collect(),
            Work::Exists(child) => {
                let exists = self.tree.children.contains_key(&(LOCK, child));
                answer = u64::from(exists);
                if exists {
                    self.clients.watches.push(((LOCK, child), client));
                }
            }
            Work::Read(_) | Work::Compare { .. } | Work::CasResult | Work::Acknowledge => {}
        }
        Self::send_to_client(
            client,
            SessionMessage::Reply {
                number: queued.number,
                zxid: self.tree.zxid,
                answer,
                children: children.into(),
            },
            ctx,
        );
    }

    /// Notifies watchers of an applied transaction, and then answers the client that requested it.
    pub(super) fn handle_applied(&mut self, txn: &Txn, answer: u64, deleted: &[Path], ctx: &mut ZkCtx<'_>) {
        let mut index = 0;
        while let Some((path, client)) = self.clients.watches.get(index).copied() {
            if deleted.contains(&path) {
                self.clients.watches.remove(index);
                if self.config.broken == PlantedBug::DelaysWatchEvents {
                    self.clients.delayed_events.push(DelayedEvent { client, path, zxid: txn.zxid });
                } else {
                    Self::send_to_client(client, SessionMessage::WatchEvent(path, txn.zxid), ctx);
                }
            } else {
                index += 1;
            }
        }
        match txn.change {
            Change::SetData(key, _) | Change::SetDataIfVersion(key, ..) => {
                self.recent.write = Some(self.access(key, ctx.elapsed()))
            }
            Change::CreateSession if self.established() => {
                self.leading.session_deadlines.insert(txn.zxid, 0);
                self.touch_session(txn.zxid, ctx.elapsed());
            }
            Change::CloseSession(session, _) => {
                self.untrack_session(session);
                let local_queue = self.clients.queues.iter().find(|(_, queue)| queue.session == session);
                if let Some(client) = local_queue.map(|(client, _)| NodeId(*client)) {
                    Self::send_to_client(client, SessionMessage::Refused(CURRENT_CONNECTION), ctx);
                    self.drop_client(client);
                }
            }
            _ => {}
        }
        self.mark_ready(txn.client, txn.number, answer, ctx);
    }

    pub(super) fn send_delayed_events(&mut self, ctx: &mut ZkCtx<'_>) {
        for DelayedEvent { client, path, zxid } in std::mem::take(&mut self.clients.delayed_events) {
            Self::send_to_client(client, SessionMessage::WatchEvent(path, zxid), ctx);
        }
    }

    // ---- sessions ----

    pub(super) fn handle_contender_message(
        &mut self,
        from: NodeId,
        message: SessionMessage,
        ctx: &mut ZkCtx<'_>,
    ) {
        match message {
            SessionMessage::Connect { session, zxid, attempt, number } => {
                self.drop_client(from);
                if !self.serving || self.is_behind(zxid) {
                    if self.serving {
                        ctx.note(|| Text::new("zk-refuses-client").with("client", from));
                    }
                    Self::send_to_client(from, SessionMessage::Refused(attempt), ctx);
                    return;
                }
                let queued = QueuedRequest {
                    number,
                    attempt: 0,
                    work: Work::OpenSession(attempt),
                    client_zxid: 0,
                    ready: false,
                    answer: session,
                };
                let queue = ClientQueue { requests: vec![queued], session: 0, is_contender: true };
                self.clients.queues.insert(from.0, queue);
                if session == 0 {
                    self.forward(from, number, Change::CreateSession, ctx);
                } else if self.role == Role::Leading {
                    let valid = self.revalidate(self.id, session, ctx.elapsed());
                    self.handle_revalidation(from, session, valid, ctx);
                } else {
                    self.send_to_leader(Zab::Revalidate(from, session, None), ctx);
                }
            }
            SessionMessage::Request(number, request) => {
                let Some(queue) = self.clients.queues.get_mut(&from.0).filter(|queue| queue.session > 0)
                else {
                    Self::send_to_client(from, SessionMessage::Refused(CURRENT_CONNECTION), ctx);
                    return;
                };
                let session = queue.session;
                let (work, change) = match request {
                    SessionRequest::Create => (Work::Acknowledge, Some(Change::Create(LOCK, session))),
                    SessionRequest::Delete(child) => (Work::Acknowledge, Some(Change::Delete((LOCK, child)))),
                    SessionRequest::Close => (Work::Acknowledge, Some(Change::CloseSession(session, false))),
                    SessionRequest::Children => (Work::Children, None),
                    SessionRequest::Exists(child) => (Work::Exists(child), None),
                };
                let ready = change.is_none();
                queue.requests.push(QueuedRequest {
                    number,
                    attempt: 0,
                    work,
                    client_zxid: 0,
                    ready,
                    answer: 0,
                });
                self.clients.active_sessions.add(session);
                match change {
                    Some(change) => self.forward(from, number, change, ctx),
                    None => self.answer_ready_requests(from, ctx),
                }
            }
            SessionMessage::Ping(_) => {
                let session = self.clients.queues.get(&from.0).map_or(0, |queue| queue.session);
                if session > 0 {
                    self.clients.active_sessions.add(session);
                    Self::send_to_client(from, SessionMessage::Ping(self.tree.zxid), ctx);
                } else {
                    Self::send_to_client(from, SessionMessage::Refused(CURRENT_CONNECTION), ctx);
                }
            }
            SessionMessage::Connected { .. }
            | SessionMessage::Refused(_)
            | SessionMessage::Reply { .. }
            | SessionMessage::WatchEvent(..) => {}
        }
    }

    /// Handles the leader's answer on whether a reconnecting client's session is still valid.
    pub(super) fn handle_revalidation(
        &mut self,
        client: NodeId,
        session: u64,
        valid: bool,
        ctx: &mut ZkCtx<'_>,
    ) {
        let Some(queue) = self.clients.queues.get_mut(&client.0) else { return };
        let Some(queued) =
            queue.requests.first_mut().filter(|queued| queued.answer == session && !queued.ready)
        else {
            return;
        };
        if matches!(queued.work, Work::OpenSession(_)) {
            queued.ready = true;
            queued.answer = if valid { session } else { 0 };
            self.answer_ready_requests(client, ctx);
        }
    }

    /// Drops the queue and watches of a client that has disconnected or is reconnecting.
    pub(super) fn drop_client(&mut self, client: NodeId) {
        self.clients.queues.remove(&client.0);
        self.clients.watches.retain(|(_, watcher)| *watcher != client);
        self.clients.delayed_events.retain(|event| event.client != client);
    }

    /// Closes all client connections, so that waiting clients try another server.
    pub(super) fn close_client_connections(&mut self, ctx: &mut ZkCtx<'_>) {
        for (client, queue) in std::mem::take(&mut self.clients.queues) {
            if queue.is_contender {
                Self::send_to_client(NodeId(client), SessionMessage::Refused(CURRENT_CONNECTION), ctx);
                continue;
            }
            // The outcome of an in-flight compare-and-set is unknown, so it gets no reply.
            for queued in queue.requests.iter().filter(|queued| queued.number & CAS_WRITE_STEP == 0) {
                self.reply(NodeId(client), queued.number, queued.attempt, Answer::Redirect(None), ctx);
            }
        }
        self.clients.watches.clear();
        self.clients.delayed_events.clear();
        self.clients.active_sessions.clear();
    }
}
