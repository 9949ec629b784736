//! The parts of a scene that Raft-based systems share: the map of one Raft group, its counters and its logs.
//!
//! Stories can spotlight `cluster`, `voters`, `old-voters` and `votes` on the map. [`RaftScene::log_board`]
//! lists the ids on the board.

mod logs;
mod map;
mod reads;

use netsplit_sim::scene::{Counter, SceneContext, Tone};
use netsplit_sim::text;

pub use logs::{LogWindow, log_legend, log_window, write_id};
pub use reads::{RecentAccesses, mark_stale_reads};

pub(super) use logs::Truncation;

use super::{Replica, Role};

/// A follower counts as out of contact after this many heartbeat intervals of silence.
const MISSED_HEARTBEATS: u64 = 2;

/// One Raft group as an outside observer sees it.
pub struct RaftScene<'a> {
    context: &'a SceneContext<'a>,
    replicas: Vec<&'a Replica>,
    /// The replicas that are [twins](netsplit_sim::twins), each with its node.
    twins: &'a [(u32, &'a Replica)],
    /// The leader with the highest term that is up.
    leader: Option<&'a Replica>,
}

impl<'a> RaftScene<'a> {
    /// Observes these replicas, except for spares that have not joined.
    pub fn new(replicas: impl Iterator<Item = &'a Replica>, context: &'a SceneContext<'a>) -> Self {
        let replicas: Vec<&Replica> = replicas.filter(|replica| context.is_present(replica.me.0)).collect();
        let mut group = Self { context, replicas, twins: &[], leader: None };
        group.leader = group.in_role(Role::Leader).max_by_key(|replica| replica.term);
        group
    }

    /// Adds the [twins](netsplit_sim::twins) that have started, each with its node, after their originals.
    pub fn add_twins(&mut self, twins: &'a [(u32, &'a Replica)]) {
        self.twins = twins;
        for (_, twin) in twins {
            let original = self.replicas.iter().position(|replica| replica.me == twin.me);
            self.replicas.insert(original.map_or(0, |index| index + 1), twin);
        }
        self.leader = self.in_role(Role::Leader).max_by_key(|replica| replica.term);
    }

    /// Returns the node that runs a replica.
    #[inline(never)]
    fn node(&self, replica: &Replica) -> u32 {
        let twin = self.twins.iter().find(|(_, twin)| std::ptr::eq(*twin, replica));
        twin.map_or(replica.me.0, |(node, _)| *node)
    }

    /// Counts the replicas that consider themselves the leader.
    pub fn leaders_counter(&self) -> Counter {
        let leaders = self.in_role(Role::Leader).count() as u64;
        let tone = match leaders {
            0 => Tone::Bad,
            1 => Tone::Normal,
            _ => Tone::Warning,
        };
        Counter::count(text!("scene-raft-leaders"), leaders).tone(tone)
    }

    /// Shows the highest term.
    pub fn term_counter(&self) -> Counter {
        let term = self.replicas.iter().map(|replica| replica.term).max().unwrap_or(0);
        Counter::count(text!("scene-raft-highest-term"), term)
    }

    /// Counts the voters that are in contact with the leader, including the leader itself.
    pub fn contact_counter(&self) -> Counter {
        let voters = self.authority().map_or(0, |replica| replica.members.voters());
        let in_contact = self.leader.map_or(0, |leader| self.in_contact(leader)) & voters;
        let part = in_contact.count_ones().into();
        let total = voters.count_ones().into();
        let counter = Counter::part(text!("scene-raft-in-contact"), part, total);
        if self.leader.is_some_and(|leader| self.has_quorum(leader)) {
            counter
        } else {
            counter.tone(Tone::Bad)
        }
    }

    fn up(&self) -> impl Iterator<Item = &'a Replica> {
        self.replicas.iter().copied().filter(|replica| self.context.is_up(self.node(replica)))
    }

    fn in_role(&self, role: Role) -> impl Iterator<Item = &'a Replica> {
        self.up().filter(move |replica| replica.role == role)
    }

    /// Returns the leader, or else the replica with the most up-to-date log.
    fn authority(&self) -> Option<&'a Replica> {
        self.leader.or_else(|| self.replicas.iter().copied().max_by_key(|replica| log_end(replica)))
    }

    /// Returns whether a follower has missed several heartbeats.
    fn misses_heartbeats(&self, follower: &Replica) -> bool {
        let elapsed = self.context.status(self.node(follower)).elapsed;
        let is_old =
            |heard_at| elapsed.saturating_sub(heard_at) > MISSED_HEARTBEATS * follower.config.heartbeat;
        !follower.uses_detector && follower.leader_heard_at.is_some_and(is_old)
    }

    /// Returns the set of `leader` and the replicas that exchange messages with it.
    fn in_contact(&self, leader: &Replica) -> u128 {
        let is_linked = |peer: &&Replica| {
            let from = self.node(leader);
            let to = self.node(peer);
            let is_silent = peer.leader.is_some() && self.misses_heartbeats(peer);
            let follows = peer.role != Role::Leader && peer.term <= leader.term && !is_silent;
            follows && self.context.can_reach(from, to) && self.context.can_reach(to, from)
        };
        self.up()
            .filter(is_linked)
            .fold(leader.roster.bit(leader.me), |set, peer| set | leader.roster.bit(peer.me))
    }

    fn has_quorum(&self, leader: &Replica) -> bool {
        leader.members.is_quorum(self.in_contact(leader))
    }
}

/// Returns the term and index of the last entry, by which voters compare logs.
fn log_end(replica: &Replica) -> (u64, u64) {
    (replica.log.last_term(), replica.log.last_index())
}
