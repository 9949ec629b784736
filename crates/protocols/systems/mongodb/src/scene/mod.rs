//! The stage of a replica set: its members, with their oplogs on the board.
//!
//! Besides nodes, stories can spotlight these ids:
//!
//! - `replica-set`: the box around the members.
//! - `replication`: the lines from sync sources to secondaries.
//! - `commit-point`: the majority commit point.
//! - `uncommitted`: entries that no majority has.
//! - `missing`: entries that a member has not fetched.
//! - `gap`: entries that a member needs and that no oplog has anymore.
//! - `rolled-back`: the entries that a member last rolled back.

pub(crate) mod members;
mod oplogs;

use std::ops::Range;

use netsplit_sim::history::{Function, Outcome};
use netsplit_sim::node::NodeId;
use netsplit_sim::scene::{Board, Counter, Group, NodeLabel, Note, Quorum, Scene, SceneContext, Tone};
use netsplit_sim::text;
use netsplit_sim::time::Nanos;

use super::oplog::{Op, OpTime};
use super::server::Server;
use members::Members;
use netsplit_parts::client::{Client, OpenOperation};
use netsplit_parts::names::{format_key, format_value};

/// The entries that a member last rolled back.
#[derive(Clone, Debug)]
pub(super) struct Rollback {
    /// When they were rolled back (elapsed ns).
    pub(super) at: Nanos,
    /// Their positions, counted from 0.
    pub(super) positions: Range<u64>,
}

pub(super) fn build(
    servers: &[(usize, &Server)],
    clients: &[(usize, &Client)],
    context: &SceneContext<'_>,
) -> Scene {
    let mut scene = Scene::default();
    let Some(members) = Members::new(servers.iter().map(|(_, server)| *server).collect(), context) else {
        return scene;
    };
    let concern = members.newest.config.write_concern.number();
    let concern = concern.map_or_else(|| "w: majority".to_owned(), |count| format!("w: {count}"));
    let set = Group::boxed("replica-set", text!("scene-mongodb-replica-set")).note(concern);
    scene.columns.push(set.nodes(members.nodes()).circle().quorum(Quorum::Majority));
    scene.labels.extend(members.servers.iter().map(|server| members.label(server)));
    scene.labels.extend(clients.iter().filter_map(|(node, client)| {
        let state = pending_write(&members, *node as u32, client).or_else(|| dirty_read(&members, client))?;
        Some(NodeLabel::new(*node as u32, String::new()).state(state))
    }));
    scene.flows.extend(members.replication().map(|flow| flow.hue(members.newest.term as u32)));
    scene.board = Some(Board::Logs(oplogs::board(&members)));
    scene.legend = oplogs::legend(&members);
    scene.counters = counters(&members);
    scene
}

fn counters(members: &Members<'_>) -> Vec<Counter> {
    let primaries = members.servers.iter().filter(|server| members.is_primary(server)).count() as u64;
    let tone = if primaries == 1 { Tone::Normal } else { Tone::Warning };
    let uncommitted = members.with_data().map(|server| uncommitted(members, server));
    let uncommitted = uncommitted.map(|range| range.end - range.start).max().unwrap_or(0);
    vec![
        Counter::count(text!("scene-mongodb-primaries"), primaries).tone(tone),
        Counter::problem(text!("scene-uncommitted"), uncommitted, Tone::Waiting),
        lost_writes(members),
    ]
}

/// Counts the acknowledged writes that the newest primary lacks. They are not gone yet while a running member has them.
fn lost_writes(members: &Members<'_>) -> Counter {
    let has_diverged = |server: &Server| {
        members.context.is_up(server.id.0) && common_point(server, members.newest) < server.oplog.last().at
    };
    match members.context.lost_writes {
        count @ 1.. if members.with_data().any(has_diverged) => {
            Counter::problem(text!("scene-writes-being-lost"), count, Tone::Warning)
        }
        count => Counter::lost_writes(count),
    }
}

/// Describes the write that a client in the spotlight has sent, if the primary is waiting for a majority.
fn pending_write(members: &Members<'_>, node: u32, client: &Client) -> Option<Note> {
    let OpenOperation { operation: write, server: target } = client.oldest_open()?;
    let context = members.context;
    let primary =
        members.servers.iter().find(|server| server.id.0 == target && members.is_primary(server))?;
    let mut recent = primary.oplog.iter().rev().take(primary.waiters.len());
    let is_pending = context.is_subject(context.name(node))
        && recent.any(|(_, entry)| entry.op == Op::Write(NodeId(node), write));
    is_pending
        .then(|| Note::new(text!("scene-mongodb-pending-write", key = format_key(write.key)), Tone::Waiting))
}

/// Describes a client's latest read, if it returned a write that no majority has.
fn dirty_read(members: &Members<'_>, client: &Client) -> Option<Note> {
    let (read, Outcome::Ok(Some(value))) = client.latest_result()? else { return None };
    let is_dirty = |server: &Server| {
        let committed = uncommitted(members, server).start;
        let mut entries = server
            .read_uncommitted
            .keys()
            .filter(|at| **at > committed)
            .filter_map(|at| server.oplog.get(*at));
        entries.any(
            |entry| matches!(entry.op, Op::Write(_, write) if (write.key, write.value) == (read.key, value)),
        )
    };
    (read.function == Function::Read && members.with_data().any(is_dirty)).then(|| {
        let text = text!("scene-mongodb-dirty-read", key = format_key(read.key), value = format_value(value));
        Note::new(text, Tone::Warning)
    })
}

/// The latest majority commit point that any member knows, or knew before it crashed.
fn commit_point(members: &Members<'_>) -> OpTime {
    let forgotten = members.servers.iter().map(|server| *server.commit_before_crash);
    let surviving = forgotten.filter(|point| members.newest.oplog.optime_at(point.at) == Some(*point));
    members.servers.iter().map(|server| server.committed).chain(surviving).max().unwrap_or_default()
}

/// The positions of a member's entries that are not majority-committed, counted from 0.
fn uncommitted(members: &Members<'_>, server: &Server) -> Range<u64> {
    commit_point(members).at.min(common_point(server, members.newest))..server.oplog.last().at
}

/// The last position at which two oplogs agree. Entries that one of them has dropped count as equal.
fn common_point(one: &Server, other: &Server) -> u64 {
    let shorter = one.oplog.last().at.min(other.oplog.last().at);
    first_mismatch(0..shorter, |at| match (one.oplog.optime_at(at + 1), other.oplog.optime_at(at + 1)) {
        (Some(one), Some(other)) => one == other,
        _ => true,
    })
}

/// Finds the first position that does not match by binary search, or the end of the range if all do.
fn first_mismatch(mut range: Range<u64>, matches: impl Fn(u64) -> bool) -> u64 {
    while !range.is_empty() {
        let middle = range.start.midpoint(range.end);
        range = if matches(middle) { middle + 1..range.end } else { range.start..middle };
    }
    range.start
}
