//! A client with a session that runs ZooKeeper's lock recipe, which also serves for leader election.
//!
//! The recipe is from "ZooKeeper Recipes and Solutions", Locks. The client creates an ephemeral sequential
//! child and lists the children without a watch. The lowest child holds the lock. Every other client watches
//! its predecessor, and lists again when that is deleted. With `herd`, all clients watch the holder and wake
//! up together (Hunt et al. 2010, section 2.4: "Simple Locks" and "Simple Locks without Herd Effect").
//!
//! The client pings every third of its session timeout. It moves to another server after two thirds without a
//! reply or, while connecting, after the timeout divided by the number of servers (ClientCnxn's readTimeout
//! and connectTimeout). It learns from a server that its session has expired, or expires the session itself
//! after four thirds of the timeout without contact (expirationTimeout, ZOOKEEPER-4508, since 3.9.3).

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::Context;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_sim::view::Text;

use super::disk::Write;
use super::message::Zk;
use super::recent::LockEvents;
use super::server::Timer;
use super::session_message::{CURRENT_CONNECTION, SessionMessage, SessionRequest};
use super::tree::Path;
use netsplit_parts::client::lock::{Lock, LockState};
use netsplit_parts::host::Envelope;

const RECONNECT_DELAY: Purpose = Purpose::named("zookeeper.reconnect");

/// The key of the znode whose children contend: the name "lock", packed as 7-bit characters.
pub(crate) const LOCK: u64 = 1 << 52 | 0x6c << 21 | 0x6f << 14 | 0x63 << 7 | 0x6b;

/// Settings that all contenders share.
#[derive(Clone, Debug)]
pub(crate) struct Config {
    pub servers: Vec<NodeId>,
    /// Session timeout, as negotiated.
    pub timeout: Nanos,
    /// Whether all contenders watch the holder instead of their predecessor.
    pub herd: bool,
    /// How long to hold the lock, or 0 to never release it.
    pub hold: Nanos,
}

/// A contender's state in the lock recipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Disconnected,
    /// Creating its ephemeral sequential child.
    Creating,
    /// Listing the children to find its predecessor.
    Listing,
    /// Waiting for a watch event.
    Waiting,
    Holding,
    /// Releasing the lock, on which it no longer relies.
    Releasing,
}

type Ctx<'a> = Context<'a, Envelope<Zk>, Timer, Write>;

/// A client that contends for the lock.
#[derive(Clone, Debug)]
pub struct Contender {
    pub(super) config: Arc<Config>,
    /// The index of the server that it is connected or connecting to.
    pub(super) server_index: usize,
    /// A counter that identifies the current connection attempt.
    attempt: u32,
    connected: bool,
    /// The session id, or 0 for none. The session may have expired without the client knowing.
    pub(crate) session: u64,
    /// The highest zxid seen.
    pub(crate) zxid: u64,
    last_request_number: u64,
    /// The number of the outstanding request.
    awaited_request: u64,
    pub step: Step,
    /// The sequence number of its child of the lock, if known.
    pub child: Option<u32>,
    /// Whether the client believes that it holds the lock.
    pub holds: bool,
    /// The lock state that is recorded in the operation history.
    lock: Lock,
    /// The watched znode, and the zxid at which the watch was set (0 until the server confirms it).
    pub(crate) watches: Option<(Path, u64)>,
    /// When a server last replied or accepted a TCP connection (ns of elapsed time).
    last_heard: Nanos,
    /// The number of watch events received.
    pub events: u64,
    /// How many times the client acquired the lock.
    pub acquisitions: u64,
    /// How many times the client has lost its session to expiry.
    pub expired: u64,
    /// Whether a server has ever replied with a lower zxid than the client had seen.
    pub(crate) regressed: bool,
    hold_timer_id: u64,
    pub(super) recent: DisplayOnly<LockEvents>,
}

impl Contender {
    /// Creates a contender. `index` selects its first server.
    pub(crate) fn new(index: usize, config: Arc<Config>) -> Self {
        Self {
            server_index: index % config.servers.len(),
            config,
            attempt: 0,
            connected: false,
            session: 0,
            zxid: 0,
            last_request_number: 0,
            awaited_request: 0,
            step: Step::Disconnected,
            child: None,
            holds: false,
            lock: Lock::default(),
            watches: None,
            last_heard: 0,
            events: 0,
            acquisitions: 0,
            expired: 0,
            regressed: false,
            hold_timer_id: 0,
            recent: DisplayOnly::default(),
        }
    }

    /// Returns the server that the client is connected or connecting to.
    pub fn server(&self) -> NodeId {
        self.config.servers[self.server_index]
    }

    pub fn connected(&self) -> bool {
        self.connected
    }

    pub(super) fn last_heard(&self) -> Nanos {
        self.last_heard
    }

    pub(super) fn start(&mut self, ctx: &mut Ctx<'_>) {
        // Include the incarnation, so that request numbers stay unique across restarts.
        self.last_request_number = u64::from(ctx.incarnation() & 63) << 24;
        self.connect(ctx);
        ctx.set_timer(self.config.timeout / 6, Timer::Session);
    }

    /// Records the current lock state in the operation history. Called after every event.
    pub(super) fn record_lock_state(&mut self, ctx: &mut Ctx<'_>) {
        self.recent.record_belief(self.holds, self.session, ctx.elapsed());
        let state = match self.step {
            _ if self.holds => LockState::Held,
            Step::Releasing => LockState::Releasing,
            // The outcome of a pending acquire or release stays unknown until the client reconnects.
            Step::Disconnected if self.lock.state() != LockState::Held => return,
            Step::Disconnected => LockState::Free,
            _ => LockState::Acquiring,
        };
        self.lock.transition(state, ctx);
    }

    fn send(&self, message: SessionMessage, ctx: &mut Ctx<'_>) {
        ctx.send(self.server(), Envelope::Server(Zk::Session(message)));
    }

    fn connect(&mut self, ctx: &mut Ctx<'_>) {
        self.attempt += 1;
        self.last_request_number += 1;
        self.connected = false;
        self.step = Step::Disconnected;
        self.watches = None;
        // A handshake counts as contact (`ClientCnxnSocketNIO.doTransport`), so a session outlasts a long election.
        if ctx.can_connect(self.server()) {
            self.last_heard = ctx.elapsed();
        }
        let request = SessionMessage::Connect {
            session: self.session,
            zxid: self.zxid,
            attempt: self.attempt,
            number: self.last_request_number,
        };
        let timeout = self.config.timeout / self.config.servers.len() as u64;
        // An abandoned attempt must not open a session when a partition heals.
        ctx.send_within(self.server(), Envelope::Server(Zk::Session(request)), timeout);
        ctx.set_timer(timeout, Timer::ConnectTimeout(self.attempt));
    }

    /// Disconnects, and tries the next server after a random delay of up to a second.
    fn switch_server(&mut self, ctx: &mut Ctx<'_>) {
        if self.connected {
            self.set_expiry_timer(ctx);
        }
        self.server_index = (self.server_index + 1) % self.config.servers.len();
        self.attempt += 1;
        self.connected = false;
        self.step = Step::Disconnected;
        self.watches = None;
        let pause = u64::from(draw::below(ctx.draw(RECONNECT_DELAY, u64::from(self.attempt)), SECOND as u32));
        ctx.set_timer(pause, Timer::Reconnect(self.attempt));
    }

    fn set_expiry_timer(&self, ctx: &mut Ctx<'_>) {
        let expires_at = self.last_heard + self.config.timeout * 4 / 3;
        ctx.set_timer(expires_at.saturating_sub(ctx.elapsed()), Timer::Expiry(self.last_heard));
    }

    /// Gives up the session and the lock, and asks for a new session.
    fn expire_session(&mut self, note: &'static str, ctx: &mut Ctx<'_>) {
        let session = std::mem::take(&mut self.session);
        ctx.notable(|| Text::new(note).with("session", session));
        self.expired += 1;
        self.reset_lock();
        self.connect(ctx);
    }

    fn send_request(&mut self, request: SessionRequest, step: Step, ctx: &mut Ctx<'_>) {
        self.last_request_number += 1;
        self.awaited_request = self.last_request_number;
        self.step = step;
        self.send(SessionMessage::Request(self.last_request_number, request), ctx);
    }

    fn list_children(&mut self, ctx: &mut Ctx<'_>) {
        self.send_request(SessionRequest::Children, Step::Listing, ctx);
    }

    fn observe_zxid(&mut self, zxid: u64) {
        self.regressed |= zxid < self.zxid;
        self.zxid = self.zxid.max(zxid);
    }

    pub(super) fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::Session => {
                let silence = ctx.elapsed().saturating_sub(self.last_heard);
                let until_timeout = (self.config.timeout * 2 / 3).saturating_sub(silence);
                let mut delay = self.config.timeout / 3;
                if self.connected && until_timeout == 0 {
                    self.switch_server(ctx);
                } else if self.connected {
                    self.send(SessionMessage::Ping(0), ctx);
                    delay = delay.min(until_timeout.max(MILLISECOND));
                }
                ctx.set_timer(delay, Timer::Session);
            }
            Timer::Expiry(last_heard) if !self.connected && self.session != 0 => {
                if last_heard == self.last_heard {
                    self.expire_session("zk-expires-itself", ctx);
                } else {
                    self.set_expiry_timer(ctx);
                }
            }
            Timer::ConnectTimeout(attempt) if attempt == self.attempt && !self.connected => {
                self.switch_server(ctx)
            }
            Timer::Reconnect(attempt) if attempt == self.attempt => self.connect(ctx),
            Timer::ReleaseLock(timer_id) if timer_id == self.hold_timer_id && self.holds => {
                if self.connected
                    && let Some(child) = self.child
                {
                    self.holds = false;
                    self.send_request(SessionRequest::Delete(child), Step::Releasing, ctx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn receive(&mut self, from: NodeId, message: SessionMessage, ctx: &mut Ctx<'_>) {
        if from != self.server() {
            return;
        }
        match message {
            SessionMessage::Connected { attempt, session } if attempt == self.attempt => {
                self.last_heard = ctx.elapsed();
                if session == 0 {
                    return self.expire_session("zk-told-expired", ctx);
                }
                self.connected = true;
                if self.session == 0 {
                    self.session = session;
                    self.send_request(SessionRequest::Create, Step::Creating, ctx);
                } else {
                    // The outcome of the last request is unknown, so list the children to find out.
                    self.list_children(ctx);
                }
            }
            SessionMessage::Refused(attempt) if attempt == self.attempt || attempt == CURRENT_CONNECTION => {
                self.switch_server(ctx)
            }
            SessionMessage::Ping(zxid) if self.connected => {
                self.last_heard = ctx.elapsed();
                self.observe_zxid(zxid);
            }
            SessionMessage::WatchEvent(path, zxid) if self.connected => {
                self.last_heard = ctx.elapsed();
                self.events += 1;
                ctx.count_for_scene(crate::scene::WAKEUPS);
                self.recent.record_wakeup(ctx.elapsed());
                self.zxid = self.zxid.max(zxid);
                self.watches = None;
                if self.step == Step::Waiting {
                    self.list_children(ctx);
                }
                ctx.note(|| Text::new("zk-woken").with("child", u64::from(path.1)));
            }
            SessionMessage::Reply { number, zxid, answer, children } if self.connected => {
                self.last_heard = ctx.elapsed();
                self.observe_zxid(zxid);
                if number == self.awaited_request {
                    self.handle_response(answer, &children, ctx);
                }
            }
            _ => {}
        }
    }

    fn reset_lock(&mut self) {
        self.child = None;
        self.holds = false;
        self.hold_timer_id += 1;
        self.watches = None;
    }

    fn handle_response(&mut self, answer: u64, children: &[(u32, u64)], ctx: &mut Ctx<'_>) {
        match self.step {
            Step::Creating => self.list_children(ctx),
            Step::Releasing => {
                self.reset_lock();
                self.send_request(SessionRequest::Create, Step::Creating, ctx);
            }
            Step::Listing => {
                let own_child = children.iter().find(|(_, owner)| *owner == self.session);
                let Some((own_child, _)) = own_child.copied() else {
                    self.reset_lock();
                    self.send_request(SessionRequest::Create, Step::Creating, ctx);
                    return;
                };
                self.child = Some(own_child);
                let mut lower = children.iter().map(|(child, _)| *child).filter(|child| *child < own_child);
                let watched = if self.config.herd { lower.next() } else { lower.next_back() };
                if let Some(watched) = watched {
                    self.watches = Some(((LOCK, watched), 0));
                    self.send_request(SessionRequest::Exists(watched), Step::Waiting, ctx);
                    return;
                }
                self.step = Step::Holding;
                if !self.holds {
                    self.holds = true;
                    self.acquisitions += 1;
                    ctx.count_for_scene(crate::scene::ACQUISITIONS);
                    self.hold_timer_id += 1;
                    ctx.notable(|| Text::new("zk-holds").with("child", u64::from(own_child)));
                }
                if self.config.hold > 0 {
                    ctx.set_timer(self.config.hold, Timer::ReleaseLock(self.hold_timer_id));
                }
            }
            Step::Waiting => {
                if answer == 0 {
                    // The znode has already been deleted.
                    self.watches = None;
                    self.list_children(ctx);
                } else if let Some((_, since)) = &mut self.watches {
                    *since = self.zxid;
                }
            }
            Step::Disconnected | Step::Holding => {}
        }
    }

    /// Closes the session, which deletes its child immediately. The client then starts over with a new
    /// session.
    pub(super) fn close(&mut self, ctx: &mut Ctx<'_>) -> bool {
        if !self.connected || self.session == 0 {
            return false;
        }
        self.send_request(SessionRequest::Close, Step::Disconnected, ctx);
        self.session = 0;
        self.reset_lock();
        true
    }

    pub(super) fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_>) {
        if peer == self.server() {
            self.switch_server(ctx);
        }
    }

    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .add(self.session)
            .add(self.zxid)
            .add(self.last_request_number)
            .add(self.server_index as u64)
            .add(u64::from(self.attempt) << 8 | (self.step as u64) << 1 | u64::from(self.holds))
            .add(self.child.map_or(0, |child| 1 + u64::from(child)))
            .add(self.events)
            .end()
    }
}
