//! The stage: the leader and its followers, with their logs on the board.
//!
//! Besides nodes, stories can spotlight these ids:
//!
//! - `cluster`: the box around the servers.
//! - `synchronous`: the followers that the leader waits for.
//! - `replication`: the lines from a leader to its followers.
//! - `uncopied`: acknowledged writes that no other server has.
//! - `waiting`: writes that the leader has not acknowledged yet.
//! - `missing`: writes that a follower has not received.
//! - `discarded`: writes that a server has dropped from its log.

mod logs;
mod map;

use std::cmp::Reverse;
use std::ops::Range;
use std::sync::Arc;

use netsplit_sim::scene::{Board, Counter, Scene, SceneContext, Tone};
use netsplit_sim::time::Nanos;
use netsplit_sim::{small, text};

use super::Reads;
use super::message::Entry;
use super::server::Server;
use netsplit_parts::client::Client;

/// The entries that a server last dropped from its log.
#[derive(Clone, Debug)]
pub(super) struct Discarded {
    /// When they were dropped (elapsed ns).
    pub(super) at: Nanos,
    /// Their positions, counted from 0.
    pub(super) positions: Range<u64>,
    pub(super) entries: Arc<[Entry]>,
}

/// The state that the map, the board and the counters are drawn from.
struct Snapshot<'a> {
    servers: Vec<&'a Server>,
    /// The server whose log will prevail: the newest leader, even if it is down.
    newest: &'a Server,
    context: &'a SceneContext<'a>,
}

impl Snapshot<'_> {
    fn is_leader(&self, server: &Server) -> bool {
        server.leads() && self.context.is_up(server.me.0)
    }

    fn leaders(&self) -> impl Iterator<Item = &Server> {
        self.servers.iter().copied().filter(|server| self.is_leader(server))
    }

    fn name(&self, server: &Server) -> &str {
        self.context.name(server.me.0)
    }

    /// Counts the lost writes among these entries. A retried write can have several entries, and a write whose
    /// acknowledgment never reached its client is not lost.
    fn count_lost(&self, entries: &[Entry]) -> u64 {
        let mut written: Vec<_> = entries.iter().map(|it| (it.operation.key, it.operation.value)).collect();
        // The sort is stable, so this orders by key and then by value.
        small::sort_by_key(&mut written, |(_, value)| *value);
        small::sort_by_key(&mut written, |(key, _)| *key);
        self.context.lost_values.iter().filter(|write| written.binary_search(write).is_ok()).count() as u64
    }

    /// The number of the newest leader's entries that a server lacks.
    fn lag(&self, server: &Server) -> u64 {
        self.newest.log.len() as u64 - common_prefix(server, self.newest)
    }
}

pub(super) fn build(
    servers: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let servers: Vec<&Server> = servers.iter().map(|(_, server)| *server).collect();
    let newest = servers.iter().copied().max_by_key(|server| {
        let log_status = server.log_status();
        (server.epoch, server.was_leader.then_some(Reverse(server.me)), log_status.last, log_status.length)
    });
    let Some(newest) = newest else { return scene };
    let snapshot = Snapshot { servers, newest, context };
    map::draw(&snapshot, clients, &mut scene);
    scene.board = Some(Board::Logs(logs::board(&snapshot)));
    scene.legend = logs::legend(&snapshot);
    scene.counters = counters(&snapshot);
    scene
}

fn counters(snapshot: &Snapshot<'_>) -> Vec<Counter> {
    let first = if snapshot.newest.rules.reads != Reads::Leader {
        let lag = snapshot.servers.iter().map(|server| snapshot.lag(server)).max().unwrap_or(0);
        Counter::problem(text!("scene-sl-lag"), lag, Tone::Warning)
    } else if snapshot.newest.required_confirmations() > 0 {
        let waiting = snapshot.leaders().map(|leader| leader.pending_writes.len() as u64).sum();
        Counter::problem(text!("scene-sl-writes-waiting"), waiting, Tone::Waiting)
    } else {
        let leaders = snapshot.leaders().count() as u64;
        let tone = if leaders == 1 { Tone::Normal } else { Tone::Warning };
        Counter::count(text!("scene-sl-leaders"), leaders).tone(tone)
    };
    let at_risk = snapshot.servers.iter().map(|server| writes_at_risk(snapshot, server)).sum();
    // With asynchronous replication, the latest few writes are always at risk.
    let tone = if snapshot.context.core.active.is_empty() { Tone::Normal } else { Tone::Warning };
    vec![first, Counter::problem(text!("scene-sl-uncopied"), at_risk, tone), lost_writes(snapshot)]
}

/// Counts the acknowledged writes that the newest leader lacks. They are not gone yet while a running server has them.
fn lost_writes(snapshot: &Snapshot<'_>) -> Counter {
    let has_diverged = |server: &&Server| {
        snapshot.context.is_up(server.me.0)
            && common_prefix(server, snapshot.newest) < server.log.len() as u64
    };
    match snapshot.context.lost_writes {
        count @ 1.. if snapshot.servers.iter().any(has_diverged) => {
            Counter::problem(text!("scene-writes-being-lost"), count, Tone::Warning)
        }
        count => Counter::lost_writes(count),
    }
}

/// The number of entries in a server's log that are not waiting to be acknowledged.
fn acknowledged(server: &Server) -> u64 {
    server.pending_writes.keys().next().map_or(server.log.len() as u64, |index| index - 1)
}

/// The positions of the writes that a server has acknowledged and that no other server has.
fn uncopied(snapshot: &Snapshot<'_>, server: &Server) -> Range<u64> {
    let end = *server.last_acknowledged;
    let others = snapshot.servers.iter().filter(|other| other.me != server.me);
    let copied = others.map(|other| common_prefix(server, other)).max().unwrap_or(0);
    copied.min(end)..end
}

/// Counts a server's [`uncopied`] writes. Those of a crashed leader are at risk until a successor takes over without
/// them, and lost from then on.
fn writes_at_risk(snapshot: &Snapshot<'_>, server: &Server) -> u64 {
    let Range { start, end } = uncopied(snapshot, server);
    if server.me == snapshot.newest.me {
        end - start
    } else if snapshot.is_leader(server) {
        snapshot.count_lost(&server.log.slice(start as usize, end as usize))
    } else {
        0
    }
}

/// The number of entries at the start of both logs that are equal.
fn common_prefix(one: &Server, other: &Server) -> u64 {
    let shorter = one.log.len().min(other.log.len()) as u64;
    first_mismatch(0..shorter, |index| one.log.get(index as usize) == other.log.get(index as usize))
}

/// Finds the first position that does not match by binary search, or the end of the range if all do.
fn first_mismatch(mut range: Range<u64>, matches: impl Fn(u64) -> bool) -> u64 {
    while !range.is_empty() {
        let middle = range.start.midpoint(range.end);
        range = if matches(middle) { middle + 1..range.end } else { range.start..middle };
    }
    range.start
}
