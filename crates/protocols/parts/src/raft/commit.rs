//! Advances the commit index (paper, sections 5.3 and 5.4.2).
//!
//! A leader commits an entry once a majority stores it, but only counts replicas for entries of its own term.
//! Earlier entries are committed along with those.
//!
//! Sets of nodes are `u128` bit sets, and `roster` maps nodes to bits. During a joint configuration, a quorum
//! needs a majority of both the old and the new voters. A *planted bug* is a deliberate
//! mistake for learners to find.

use netsplit_sim::NodeId;
use netsplit_sim::small;
use netsplit_sim::view::Text;

use super::config::PlantedBug;
use super::message::Payload;
use super::replica::{Progress, RaftCtx, Replica, Role};

impl Replica {
    /// Returns the highest value that a quorum of voters has reached.
    pub(super) fn quorum_value(&self, value: impl Fn(NodeId) -> u64) -> u64 {
        let majority_value = |voters: u128| {
            let mut values: Vec<u64> = self.roster.nodes(voters).map(&value).collect();
            small::sort(&mut values);
            values[values.len() - super::members::majority(voters) as usize]
        };
        let in_new = majority_value(self.members.new);
        if self.members.is_joint() { in_new.min(majority_value(self.members.old)) } else { in_new }
    }

    /// Returns whether a quorum has reached `threshold`, given the leader's `own_value` and each follower's
    /// `value`. This check runs on every reply and avoids the sort in [`Self::quorum_value`], which is
    /// expensive in a large cluster.
    pub(super) fn quorum_has_reached(
        &self,
        threshold: u64,
        own_value: u64,
        value: impl Fn(&Progress) -> u64,
    ) -> bool {
        let peers = self.progress.iter().filter(|(_, progress)| value(progress) >= threshold);
        let peers = peers.fold(0, |set, (node, _)| set | self.roster.bit(NodeId(*node)));
        let me = self.roster.bit(self.me);
        self.members.is_quorum(if own_value >= threshold { peers | me } else { peers & !me })
    }

    /// Commits the highest entry of the leader's term that a quorum stores.
    pub(super) fn advance_commit(&mut self, ctx: &mut RaftCtx<'_>) {
        assert!(self.role == Role::Leader, "only a leader counts replicas");
        if !self.quorum_has_reached(self.commit + 1, self.own_match_index, |progress| progress.matched) {
            return;
        }
        let index = self.quorum_value(|node| {
            if node == self.me {
                self.own_match_index
            } else {
                self.progress.get(&node.0).map_or(0, |progress| progress.matched)
            }
        });
        let can_commit =
            self.log.term_at(index) == self.term || self.config.planted_bug == PlantedBug::CommitByCounting;
        if index > self.commit && can_commit {
            let had_committed_in_term = self.has_committed_in_term();
            self.commit_to(index, ctx);
            if !had_committed_in_term {
                self.start_deferred_reads(ctx);
            }
            self.advance_membership_changes(ctx);
            if self.config.announces_commit {
                if self.uses_detector {
                    // Heartbeats continue to any follower that has not acknowledged the new round.
                    self.start_heartbeat_round(ctx);
                }
                for peer in self.peers() {
                    self.replicate_or_heartbeat(peer, ctx);
                }
            }
        }
    }

    /// Returns whether this is a leader whose log has no entry of its own term, so that it can commit nothing.
    pub fn lacks_entry_in_term(&self) -> bool {
        self.role == Role::Leader && self.log.last_term() != self.term
    }

    /// Appends the no-op that the leader omitted when it was elected, unless it has an entry of its term by now. Reads and
    /// membership changes wait for such an entry to commit, and no command may ever arrive. `note` says which is waiting.
    pub(super) fn ensure_entry_in_term(&mut self, note: &'static str, ctx: &mut RaftCtx<'_>) {
        if self.lacks_entry_in_term() {
            ctx.note(|| Text::new(note).with("term", self.term));
            self.propose(Payload::Noop, ctx);
        }
    }

    /// Raises the commit index to `index`, and continues a membership change if that commits its entry.
    pub(super) fn commit_to(&mut self, index: u64, ctx: &mut RaftCtx<'_>) {
        if index <= self.commit {
            return;
        }
        // `members_index` is the log index of the latest configuration.
        let change_in_progress = self.members_index > self.commit || self.members.is_joint();
        self.commit = index;
        if change_in_progress && self.members_index <= index {
            self.members_committed(ctx);
        }
    }
}
