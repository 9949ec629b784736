//! A client with a session that runs ZooKeeper's lock recipe, which also serves for leader election.
//!
//! The recipe is from "ZooKeeper Recipes and Solutions", Locks. The client creates an ephemeral sequential
//! child and lists the children without a watch. The lowest child holds the lock. Every other client watches
//! its predecessor, and lists again when that is deleted. With `herd`, all clients watch the holder and wake
//! up together (Hunt et al. 2010, section 2.4: "Simple Locks" and "Simple Locks without Herd Effect").
//!
//! The client pings every third of its session timeout. It moves to another server after two thirds without a
//! reply or, while connecting, after the timeout divided by the number of servers (ClientCnxn's readTimeout
//! and connectTimeout). Only a server can tell a client that its session has expired.

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::digest::Digest;
use netsplit_sim::draw::{self, Purpose};
use netsplit_sim::node::Context;
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::disk::Write;
use super::message::Zk;
use super::recent::LockEvents;
use super::server::Timer;
use super::talk::{Ask, Talk};
use super::tree::Path;
use netsplit_parts::client::lock::{Lock, LockState};
use netsplit_parts::host::Envelope;

const PAUSE: Purpose = Purpose::named("zookeeper.reconnect");

/// The znode whose children contend: `/lock`.
pub const LOCK: u64 = 1 << 52 | 0x6c << 21 | 0x6f << 14 | 0x63 << 7 | 0x6b;

/// Settings that all contenders share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The servers of the ensemble.
    pub servers: Vec<NodeId>,
    /// Session timeout, as negotiated (ns).
    pub timeout: Nanos,
    /// Whether all contenders watch the holder instead of their predecessor.
    pub herd: bool,
    /// How long to hold the lock (ns), or 0 to never release it.
    pub hold: Nanos,
}

/// A contender's state in the lock recipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Not connected.
    Away,
    /// Creating its ephemeral sequential child.
    Creating,
    /// Listing the children to find its predecessor.
    Listing,
    /// Waiting for a watch event.
    Waiting,
    /// Holding the lock.
    Holding,
    /// Releasing the lock, on which it no longer relies.
    Leaving,
}

type Ctx<'a> = Context<'a, Envelope<Zk>, Timer, Write>;

/// A client that contends for the lock.
#[derive(Clone, Debug)]
pub struct Contender {
    pub(super) config: Arc<Config>,
    /// The index of the server that it is connected or connecting to.
    pub(super) at: usize,
    /// A counter that identifies the current connection attempt.
    turn: u32,
    connected: bool,
    /// The session id, or 0 for none. The session may have expired without the client knowing.
    pub session: u64,
    /// The highest zxid seen.
    pub zxid: u64,
    number: u64,
    /// The number of the outstanding request.
    asked: u64,
    /// The client's state in the lock recipe.
    pub step: Step,
    /// The sequence number of its child of the lock, if known.
    pub child: Option<u32>,
    /// Whether the client believes that it holds the lock.
    pub holds: bool,
    /// The lock state that is recorded in the operation history.
    lock: Lock,
    /// The watched znode, and the zxid at which the watch was set (0 until the server confirms it).
    pub watches: Option<(Path, u64)>,
    heard: Nanos,
    /// The number of watch events received.
    pub events: u64,
    /// How many times the client acquired the lock.
    pub held: u64,
    /// How many times the client was told that its session had expired.
    pub expired: u64,
    /// Whether a server has ever replied with a lower zxid than the client had seen.
    pub regressed: bool,
    holding: u64,
    pub(super) recent: DisplayOnly<LockEvents>,
}

impl Contender {
    /// Creates a contender. `index` selects its first server.
    #[must_use]
    pub fn new(index: usize, config: Arc<Config>) -> Self {
        Self {
            at: index % config.servers.len(),
            config,
            turn: 0,
            connected: false,
            session: 0,
            zxid: 0,
            number: 0,
            asked: 0,
            step: Step::Away,
            child: None,
            holds: false,
            lock: Lock::default(),
            watches: None,
            heard: 0,
            events: 0,
            held: 0,
            expired: 0,
            regressed: false,
            holding: 0,
            recent: DisplayOnly::default(),
        }
    }

    /// Returns the server that the client is connected or connecting to.
    #[must_use]
    pub fn server(&self) -> NodeId {
        self.config.servers[self.at]
    }

    /// Whether it is connected.
    #[must_use]
    pub fn connected(&self) -> bool {
        self.connected
    }

    pub(super) fn heard(&self) -> Nanos {
        self.heard
    }

    pub(super) fn start(&mut self, ctx: &mut Ctx<'_>) {
        // Include the incarnation, so that request numbers stay unique across restarts.
        self.number = u64::from(ctx.incarnation() & 63) << 24;
        self.connect(ctx);
        ctx.set_timer(self.config.timeout / 6, Timer::Session);
    }

    /// Records the current lock state in the operation history. Called after every event.
    pub(super) fn tell(&mut self, ctx: &mut Ctx<'_>) {
        self.recent.0.record_belief(self.holds, self.session, ctx.elapsed());
        let hold = match self.step {
            _ if self.holds => LockState::Has,
            Step::Leaving => LockState::Returns,
            // The outcome of a pending acquire or release stays unknown until the client reconnects.
            Step::Away if self.lock.state() != LockState::Has => return,
            Step::Away => LockState::Free,
            _ => LockState::Wants,
        };
        self.lock.transition(hold, ctx);
    }

    fn say(&self, talk: Talk, ctx: &mut Ctx<'_>) {
        ctx.send(self.server(), Envelope::Server(Zk::Talk(talk)));
    }

    fn connect(&mut self, ctx: &mut Ctx<'_>) {
        self.turn += 1;
        self.number += 1;
        self.connected = false;
        self.step = Step::Away;
        self.watches = None;
        self.heard = ctx.elapsed();
        self.say(Talk::Connect(self.session, self.zxid, self.turn, self.number), ctx);
        let patience = self.config.timeout / self.config.servers.len() as u64;
        ctx.set_timer(patience, Timer::Connecting(self.turn));
    }

    /// Disconnects, and tries the next server after a random delay of up to a second.
    fn leave(&mut self, ctx: &mut Ctx<'_>) {
        self.at = (self.at + 1) % self.config.servers.len();
        self.turn += 1;
        self.connected = false;
        self.step = Step::Away;
        self.watches = None;
        let pause = u64::from(draw::below(ctx.draw(PAUSE, u64::from(self.turn)), SECOND as u32));
        ctx.set_timer(pause, Timer::Reconnect(self.turn));
        self.heard = ctx.elapsed();
    }

    fn ask(&mut self, ask: Ask, step: Step, ctx: &mut Ctx<'_>) {
        self.number += 1;
        self.asked = self.number;
        self.step = step;
        self.say(Talk::Ask(self.number, ask), ctx);
    }

    fn list(&mut self, ctx: &mut Ctx<'_>) {
        self.ask(Ask::Children, Step::Listing, ctx);
    }

    fn see(&mut self, zxid: u64) {
        self.regressed |= zxid < self.zxid;
        self.zxid = self.zxid.max(zxid);
    }

    pub(super) fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::Session => {
                let silent = ctx.elapsed().saturating_sub(self.heard);
                if self.connected && silent >= self.config.timeout * 2 / 3 {
                    self.leave(ctx);
                } else if self.connected {
                    self.say(Talk::Ping(0), ctx);
                }
                ctx.set_timer(self.config.timeout / 3, Timer::Session);
            }
            Timer::Connecting(turn) if turn == self.turn && !self.connected => self.leave(ctx),
            Timer::Reconnect(turn) if turn == self.turn => self.connect(ctx),
            Timer::Hold(holding) if holding == self.holding && self.holds => {
                if let (Some(child), true) = (self.child, self.connected) {
                    self.holds = false;
                    self.ask(Ask::Delete(child), Step::Leaving, ctx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn receive(&mut self, from: NodeId, talk: Talk, ctx: &mut Ctx<'_>) {
        if from != self.server() {
            return;
        }
        match talk {
            Talk::Connected(turn, session) if turn == self.turn => {
                self.heard = ctx.elapsed();
                if session == 0 {
                    let old = self.session;
                    ctx.notable(|| Text::new("zk-told-expired").with("session", old));
                    self.expired += 1;
                    self.session = 0;
                    self.give_up();
                    self.connect(ctx);
                    return;
                }
                self.connected = true;
                if self.session == 0 {
                    self.session = session;
                    self.ask(Ask::Create, Step::Creating, ctx);
                } else {
                    // The outcome of the last request is unknown, so list the children to find out.
                    self.list(ctx);
                }
            }
            Talk::Refused(turn) if turn == self.turn || turn == u32::MAX => self.leave(ctx),
            Talk::Ping(zxid) if self.connected => {
                self.heard = ctx.elapsed();
                self.see(zxid);
            }
            Talk::Event(path, zxid) if self.connected => {
                self.heard = ctx.elapsed();
                self.events += 1;
                self.recent.0.record_wakeup(ctx.elapsed());
                self.zxid = self.zxid.max(zxid);
                self.watches = None;
                if self.step == Step::Waiting {
                    self.list(ctx);
                }
                ctx.note(|| Text::new("zk-woken").with("child", u64::from(path.1)));
            }
            Talk::Answer(number, zxid, answer, children) if self.connected => {
                self.heard = ctx.elapsed();
                self.see(zxid);
                if number == self.asked {
                    self.answered(answer, &children, ctx);
                }
            }
            _ => {}
        }
    }

    fn give_up(&mut self) {
        self.child = None;
        self.holds = false;
        self.holding += 1;
        self.watches = None;
    }

    fn answered(&mut self, answer: u64, children: &[(u32, u64)], ctx: &mut Ctx<'_>) {
        match self.step {
            Step::Creating => self.list(ctx),
            Step::Leaving => {
                self.give_up();
                self.ask(Ask::Create, Step::Creating, ctx);
            }
            Step::Listing => {
                let own = children.iter().find(|(_, owner)| *owner == self.session);
                let Some((own, _)) = own.copied() else {
                    self.give_up();
                    self.ask(Ask::Create, Step::Creating, ctx);
                    return;
                };
                self.child = Some(own);
                let mut lower = children.iter().map(|(child, _)| *child).filter(|child| *child < own);
                let before = if self.config.herd { lower.next() } else { lower.next_back() };
                if let Some(before) = before {
                    self.watches = Some(((LOCK, before), 0));
                    self.ask(Ask::Exists(before), Step::Waiting, ctx);
                    return;
                }
                self.step = Step::Holding;
                if !std::mem::replace(&mut self.holds, true) {
                    self.held += 1;
                    self.holding += 1;
                    ctx.notable(|| Text::new("zk-holds").with("child", u64::from(own)));
                }
                if self.config.hold > 0 {
                    ctx.set_timer(self.config.hold, Timer::Hold(self.holding));
                }
            }
            Step::Waiting => {
                if answer == 0 {
                    // The znode has already been deleted.
                    self.watches = None;
                    self.list(ctx);
                } else if let Some((_, since)) = &mut self.watches {
                    *since = self.zxid;
                }
            }
            Step::Away | Step::Holding => {}
        }
    }

    /// Closes the session, which deletes its child immediately. The client then starts over with a new
    /// session.
    pub(super) fn close(&mut self, ctx: &mut Ctx<'_>) -> bool {
        if !self.connected || self.session == 0 {
            return false;
        }
        self.ask(Ask::Close, Step::Away, ctx);
        self.session = 0;
        self.give_up();
        true
    }

    pub(super) fn connection_lost(&mut self, peer: NodeId, ctx: &mut Ctx<'_>) {
        if peer == self.server() {
            self.leave(ctx);
        }
    }

    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .add(self.session)
            .add(self.zxid)
            .add(self.number)
            .add(self.at as u64)
            .add(u64::from(self.turn) << 8 | (self.step as u64) << 1 | u64::from(self.holds))
            .add(self.child.map_or(0, |child| 1 + u64::from(child)))
            .add(self.events)
            .end()
    }
}
