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
use super::params::{Broken, Reads};
use super::server::{Server, ZkCtx};
use super::talk::{Ask, Talk};
use super::tree::{ANY, Change, NEVER, Path};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::host::Envelope;

/// The flag in a request number that marks the write step of a compare-and-set. Client request numbers have
/// 32 bits.
const SWAP: u64 = 1 << 32;

/// The work to do when a request reaches the front of its queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Want {
    Read(u64),
    /// The read step of a compare-and-set: (key, expected, new).
    Compare(u64, u64, u64),
    /// The reply to a compare-and-set, which says whether it succeeded.
    Compared,
    Done,
    Children,
    Exists(u32),
    Session(u32),
}

/// A request in a client's queue.
#[derive(Clone, Copy, Debug)]
struct Item {
    number: u64,
    attempt: u32,
    want: Want,
    /// The highest zxid that the client had seen.
    seen: u64,
    /// Whether the request's write or `sync` has completed.
    ready: bool,
    answer: u64,
}

/// A client's FIFO queue of requests.
#[derive(Clone, Debug, Default)]
struct Line {
    items: Vec<Item>,
    /// The client's session, or 0 for none.
    session: u64,
    contender: bool,
}

/// A server's state for its connected clients.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients {
    lines: Map<u32, Line>,
    /// One-shot watches, in the order in which they were set.
    watches: Vec<(Path, NodeId)>,
    heard: Set<u64>,
    /// Watch events that the `late_watches` bug delays until the next tick.
    late: Vec<(NodeId, Path, u64)>,
    /// Whether a client was answered from an older state than it had seen. Only a planted bug causes this.
    pub regressed: bool,
}

impl Clients {
    /// Returns the sessions that have been active since the last call.
    pub(super) fn touched(&mut self) -> Arc<[u64]> {
        let heard = std::mem::take(&mut self.heard);
        heard.keys().copied().collect()
    }

    /// Returns the numbers of connected sessions and of watches.
    pub(super) fn counts(&self) -> (usize, usize) {
        (self.lines.values().filter(|line| line.session > 0).count(), self.watches.len())
    }
}

impl Server {
    /// Handles a request from a workload client.
    pub(super) fn request(&mut self, request: &Request, ctx: &mut ZkCtx<'_>) {
        let operation = request.operation;
        let behind = self.behind(request.session);
        if !self.serving || behind {
            if self.serving {
                let client = request.client;
                ctx.note(|| Text::new("zk-refuses-client").with("client", client));
            }
            self.reply(request.client, operation.number, request.attempt, Answer::Redirect(None), ctx);
            return;
        }
        let (key, value) = (operation.key, operation.value);
        let before = (self.config.reads == Reads::Write).then_some(Change::Nothing);
        let (want, change) = match operation.function {
            Function::Read => (Want::Read(key), before),
            Function::Cas => (Want::Compare(key, operation.expected, value), before),
            Function::Write => (Want::Done, Some(Change::Set(key, value))),
            _ => {
                let answer = Answer::Refused(Cause::Error);
                self.reply(request.client, operation.number, request.attempt, answer, ctx);
                return;
            }
        };
        let line = self.clients.lines.get_or_insert_with(request.client.0, Line::default);
        if let Some(item) = line.items.iter_mut().find(|item| item.number & !SWAP == operation.number) {
            item.attempt = request.attempt;
            return;
        }
        let syncs = operation.function != Function::Write && self.config.reads == Reads::Sync;
        let known = change.and_then(|_| self.tree.done(request.client, operation.number));
        let ready = known.is_some() || (change.is_none() && !syncs);
        line.items.push(Item {
            number: operation.number,
            attempt: request.attempt,
            want,
            seen: request.session,
            ready,
            answer: known.unwrap_or(0),
        });
        if ready {
            self.drain(request.client, ctx);
        } else if let Some(change) = change {
            self.forward(request.client, operation.number, change, ctx);
        } else if self.role == Role::Leading {
            self.sync_for(self.me, request.client, operation.number, ctx);
        } else {
            self.up(Zab::Sync(request.client, operation.number), ctx);
        }
    }

    /// Whether a client has seen a later zxid than this server has applied.
    fn behind(&self, seen: u64) -> bool {
        seen > self.tree.zxid && self.config.broken != Broken::Seen
    }

    /// Forwards a write to the leader, or proposes it if this server is the leader.
    fn forward(&mut self, client: NodeId, number: u64, change: Change, ctx: &mut ZkCtx<'_>) {
        if self.role == Role::Leading {
            self.propose(self.me, client, number, change, ctx);
        } else {
            self.up(Zab::Request(client, number, change), ctx);
        }
    }

    fn reply(&self, client: NodeId, number: u64, attempt: u32, answer: Answer, ctx: &mut ZkCtx<'_>) {
        let session = if matches!(answer, Answer::Ok(_)) { self.tree.zxid } else { 0 };
        let reply = Reply { number: number & !SWAP, attempt, answer, session };
        ctx.send(client, Envelope::Client(ClientMessage::Reply(reply)));
    }

    fn say(client: NodeId, talk: Talk, ctx: &mut ZkCtx<'_>) {
        ctx.send(client, Envelope::Server(Zk::Talk(talk)));
    }

    /// Marks a request's write or `sync` as completed.
    pub(super) fn ready(&mut self, client: NodeId, number: u64, answer: u64, ctx: &mut ZkCtx<'_>) {
        let line = self.clients.lines.get_mut(&client.0);
        let item = line.and_then(|line| line.items.iter_mut().find(|item| item.number == number));
        if let Some(item) = item {
            (item.ready, item.answer) = (true, answer);
            self.drain(client, ctx);
        }
    }

    /// Drops a request that the leader refused with SESSIONMOVED. A contender that is still connected here,
    /// because another server revalidated its session late, must reconnect (FinalRequestProcessor.java).
    pub(super) fn moved(&mut self, client: NodeId, number: u64, ctx: &mut ZkCtx<'_>) {
        let Some(line) = self.clients.lines.get_mut(&client.0) else { return };
        let all = line.items.len();
        line.items.retain(|item| item.number != number);
        if line.contender && line.items.len() < all {
            Self::say(client, Talk::Refused(u32::MAX), ctx);
            self.forget(client);
        } else {
            self.drain(client, ctx);
        }
    }

    /// Answers the ready requests at the front of a client's queue.
    fn drain(&mut self, client: NodeId, ctx: &mut ZkCtx<'_>) {
        while let Some(line) = self.clients.lines.get_mut(&client.0) {
            let Some(mut item) = line.items.first().copied().filter(|item| item.ready) else { return };
            if let Want::Compare(key, expected, new) = item.want {
                item.want = Want::Compared;
                let (held, version) = self.tree.held(key);
                let number = item.number | SWAP;
                let done = self.tree.done(client, number);
                // An earlier attempt may be in flight, so a retry goes through the leader even if the value
                // does not match.
                if done.is_none() && (held == expected || item.attempt > 0) {
                    let any = self.config.broken == Broken::Version;
                    let version = if any { ANY } else { version };
                    let version = if held == expected { version } else { NEVER };
                    line.items[0] = Item { number, ready: false, ..item };
                    self.forward(client, number, Change::SetIf(key, new, version), ctx);
                    return;
                }
                item.answer = done.unwrap_or(0);
            }
            line.items.remove(0);
            if line.contender {
                self.answer(client, item, ctx);
            } else {
                self.clients.regressed |= item.seen > self.tree.zxid;
                let value = match item.want {
                    Want::Read(key) => {
                        let read = self.access(key, ctx.elapsed());
                        self.recent.0.reads.insert(client.0, read);
                        self.tree.get(key)
                    }
                    Want::Compared => Some(item.answer),
                    _ => None,
                };
                self.reply(client, item.number, item.attempt, Answer::Ok(value), ctx);
            }
        }
    }

    fn answer(&mut self, client: NodeId, item: Item, ctx: &mut ZkCtx<'_>) {
        let mut answer = item.answer;
        let mut children: Vec<(u32, u64)> = Vec::new();
        match item.want {
            Want::Session(turn) => {
                if let Some(line) = self.clients.lines.get_mut(&client.0) {
                    line.session = answer;
                }
                Self::say(client, Talk::Connected(turn, answer), ctx);
                return;
            }
            Want::Children => children = self.tree.children_of(LOCK).collect(),
            Want::Exists(child) => {
                let there = self.tree.children.contains_key(&(LOCK, child));
                answer = u64::from(there);
                if there {
                    self.clients.watches.push(((LOCK, child), client));
                }
            }
            Want::Read(_) | Want::Compare(..) | Want::Compared | Want::Done => {}
        }
        Self::say(client, Talk::Answer(item.number, self.tree.zxid, answer, children.into()), ctx);
    }

    /// Notifies watchers of an applied transaction, and then answers the client that requested it.
    pub(super) fn applied(&mut self, txn: &Txn, answer: u64, gone: &[Path], ctx: &mut ZkCtx<'_>) {
        let mut at = 0;
        while let Some((path, client)) = self.clients.watches.get(at).copied() {
            if gone.contains(&path) {
                self.clients.watches.remove(at);
                if self.config.broken == Broken::Watches {
                    self.clients.late.push((client, path, txn.zxid));
                } else {
                    Self::say(client, Talk::Event(path, txn.zxid), ctx);
                }
            } else {
                at += 1;
            }
        }
        match txn.change {
            Change::Set(key, _) | Change::SetIf(key, ..) => {
                self.recent.0.write = Some(self.access(key, ctx.elapsed()))
            }
            Change::Open if self.established() => {
                self.leading.sessions.insert(txn.zxid, 0);
                self.touch(txn.zxid, ctx.elapsed());
            }
            Change::Close(session, _) => {
                self.untrack(session);
                let here = self.clients.lines.iter().find(|(_, line)| line.session == session);
                if let Some(client) = here.map(|(client, _)| NodeId(*client)) {
                    Self::say(client, Talk::Refused(u32::MAX), ctx);
                    self.forget(client);
                }
            }
            _ => {}
        }
        self.ready(txn.client, txn.number, answer, ctx);
    }

    pub(super) fn tell_late(&mut self, ctx: &mut ZkCtx<'_>) {
        for (client, path, zxid) in std::mem::take(&mut self.clients.late) {
            Self::say(client, Talk::Event(path, zxid), ctx);
        }
    }

    // ---- sessions ----

    /// Handles a message from a contender.
    pub(super) fn talk(&mut self, from: NodeId, talk: Talk, ctx: &mut ZkCtx<'_>) {
        match talk {
            Talk::Connect(session, zxid, turn, number) => {
                self.forget(from);
                if !self.serving || self.behind(zxid) {
                    if self.serving {
                        ctx.note(|| Text::new("zk-refuses-client").with("client", from));
                    }
                    Self::say(from, Talk::Refused(turn), ctx);
                    return;
                }
                let item = Item {
                    number,
                    attempt: 0,
                    want: Want::Session(turn),
                    seen: 0,
                    ready: false,
                    answer: session,
                };
                let line = Line { items: vec![item], session: 0, contender: true };
                self.clients.lines.insert(from.0, line);
                if session == 0 {
                    self.forward(from, number, Change::Open, ctx);
                } else if self.role == Role::Leading {
                    let valid = self.revalidate(self.me, session, ctx.elapsed());
                    self.revalidated(from, session, valid, ctx);
                } else {
                    self.up(Zab::Revalidate(from, session, None), ctx);
                }
            }
            Talk::Ask(number, ask) => {
                let Some(line) = self.clients.lines.get_mut(&from.0).filter(|line| line.session > 0) else {
                    Self::say(from, Talk::Refused(u32::MAX), ctx);
                    return;
                };
                let session = line.session;
                let (want, change) = match ask {
                    Ask::Create => (Want::Done, Some(Change::Create(LOCK, session))),
                    Ask::Delete(child) => (Want::Done, Some(Change::Delete((LOCK, child)))),
                    Ask::Close => (Want::Done, Some(Change::Close(session, false))),
                    Ask::Children => (Want::Children, None),
                    Ask::Exists(child) => (Want::Exists(child), None),
                };
                let ready = change.is_none();
                line.items.push(Item { number, attempt: 0, want, seen: 0, ready, answer: 0 });
                self.clients.heard.add(session);
                match change {
                    Some(change) => self.forward(from, number, change, ctx),
                    None => self.drain(from, ctx),
                }
            }
            Talk::Ping(_) => {
                let session = self.clients.lines.get(&from.0).map_or(0, |line| line.session);
                if session > 0 {
                    self.clients.heard.add(session);
                    Self::say(from, Talk::Ping(self.tree.zxid), ctx);
                } else {
                    Self::say(from, Talk::Refused(u32::MAX), ctx);
                }
            }
            Talk::Connected(..) | Talk::Refused(_) | Talk::Answer(..) | Talk::Event(..) => {}
        }
    }

    /// Handles the leader's answer on whether a reconnecting client's session is still valid.
    pub(super) fn revalidated(&mut self, client: NodeId, session: u64, valid: bool, ctx: &mut ZkCtx<'_>) {
        let Some(line) = self.clients.lines.get_mut(&client.0) else { return };
        let Some(item) = line.items.first_mut().filter(|item| item.answer == session && !item.ready) else {
            return;
        };
        if matches!(item.want, Want::Session(_)) {
            item.ready = true;
            item.answer = if valid { session } else { 0 };
            self.drain(client, ctx);
        }
    }

    /// Drops the queue and watches of a client that has disconnected or is reconnecting.
    pub(super) fn forget(&mut self, client: NodeId) {
        self.clients.lines.remove(&client.0);
        self.clients.watches.retain(|(_, who)| *who != client);
        self.clients.late.retain(|(who, ..)| *who != client);
    }

    /// Closes all client connections, so that waiting clients try another server.
    pub(super) fn hang_up(&mut self, ctx: &mut ZkCtx<'_>) {
        for (client, line) in std::mem::take(&mut self.clients.lines) {
            if line.contender {
                Self::say(NodeId(client), Talk::Refused(u32::MAX), ctx);
            }
            // The outcome of an in-flight compare-and-set is unknown, so it gets no reply.
            for item in line.items.iter().filter(|item| !line.contender && item.number & SWAP == 0) {
                self.reply(NodeId(client), item.number, item.attempt, Answer::Redirect(None), ctx);
            }
        }
        self.clients.watches.clear();
        self.clients.late.clear();
        self.clients.heard.clear();
    }
}
