//! The [waits and decisions](crate::narration) of an etcd cluster, for every system that hosts one.
//!
//! They are [Raft's](crate::raft::narration), except for disks: a stalled one blocks etcd's whole
//! Raft loop, and a full one ends the process.

use netsplit_sim::view::Text;

use crate::etcd::Server;
use crate::narration::{Decision, NarrationContext, QuorumTally, Reason};
use crate::raft::narration::{self as raft, RaftSettings};

/// Raft's waits that assume that a server without a working disk keeps running and sending heartbeats.
const RAFT_DISK_WAITS: [&str; 3] =
    ["why-raft-leader-without-disk", "why-raft-no-disks", "why-raft-no-disks-to-vote"];

/// Returns the decision that one of a member's notes reports.
pub fn decide(note: &Text, settings: &RaftSettings) -> Option<Reason> {
    match note.id {
        "etcd-exits-disk-full" => Some(Reason::decision(Decision::Detect)),
        _ => raft::decide(note, settings),
    }
}

/// Returns whether a member's Raft loop is waiting for a stalled disk.
pub fn is_stuck_in_fsync(member: &Server, context: &NarrationContext<'_>) -> bool {
    context.core.nodes[member.replica.me().index()].is_disk_stalled && member.replica.is_syncing()
}

/// Returns whether a wait says that too few members work, so that not even an election can end it.
pub fn is_lack_of_majority(wait: &Reason) -> bool {
    ["why-raft-no-majority", "why-etcd-no-disks"].contains(&wait.text.id)
}

/// Returns the cluster's current waits. A healthy cluster has none.
pub fn waits<'a>(
    members: &[&'a Server],
    context: &'a NarrationContext<'a>,
    settings: &RaftSettings,
) -> Vec<Reason> {
    let node = |member: &&Server| member.replica.me().0;
    let running = || members.iter().filter(|it| context.is_running(node(it)));
    let without_disk = Vec::from_iter(running().map(node).filter(|it| !context.can_sync(*it)));
    let working = running().count() - without_disk.len();
    let majority = members.len() / 2 + 1;
    let counted = |wait: Reason, have: usize| {
        wait.tally(have as u64, majority as u64).with("voters", members.len() as u64)
    };
    if working < majority && !without_disk.is_empty() {
        return vec![
            counted(Reason::blocking(Text::new("why-etcd-no-disks")), working).awaiting(without_disk),
        ];
    }

    // To its peers, a member that is stuck in fsync is as silent as one that is down.
    let (stuck, live): (Vec<&Server>, Vec<&Server>) =
        members.iter().partition(|it| context.is_running(node(it)) && is_stuck_in_fsync(it, context));
    let mut waits = Vec::new();
    if !stuck.is_empty() {
        waits.push(
            counted(Reason::tolerated(Text::new("why-etcd-fsync")), working).by(stuck.iter().map(node)),
        );
    } else if !without_disk.is_empty() {
        waits.push(counted(Reason::tolerated(Text::new("why-etcd-bad-disk")), working).by(without_disk));
    }
    for mut wait in raft::waits(live.iter().map(|it| &it.replica), context, settings) {
        if wait.text.id == "why-raft-silent-leader" && stuck.iter().any(|it| wait.awaited == [node(it)]) {
            wait.text.id = "why-etcd-stuck-leader";
        }
        match wait.tally {
            _ if !RAFT_DISK_WAITS.contains(&wait.text.id) => waits.push(wait),
            Some(QuorumTally { received: have, needed: need }) if have < need => {
                waits.push(counted(Reason::blocking(Text::new("why-etcd-no-disks")), have as usize));
            }
            _ => {}
        }
    }
    waits
}
