//! The map of a Raft group: each replica's role, the voters, and the flow of entries and votes.

use netsplit_sim::scene::{Flow, Group, NodeLabel, Note, Outline, Quorum, Scene, Tone};
use netsplit_sim::text;

use super::{RaftScene, log_end};
use crate::raft::members::majority;
use crate::raft::{Replica, Role};

/// A larger group gets no arrows, because they would cover its nodes.
const MAX_REPLICAS_WITH_FLOWS: usize = 9;

impl RaftScene<'_> {
    /// Creates a scene with the map of the group. `kind` is what the system calls a replica.
    pub fn map(&self, kind: &str) -> Scene {
        let mut scene = Scene::default();
        let nodes = self.replicas.iter().map(|replica| self.node(replica));
        let cluster =
            Group::boxed("cluster", text!("scene-cluster")).nodes(nodes).circle().quorum(Quorum::Majority);
        scene.columns.push(cluster.note(self.quorum_note()));
        for replica in &self.replicas {
            scene.labels.push(NodeLabel::new(self.node(replica), kind.to_owned()).state(self.state(replica)));
        }
        scene.outlines = self.voter_outlines();
        if self.replicas.len() <= MAX_REPLICAS_WITH_FLOWS {
            scene.flows = self.up().filter_map(|replica| self.flow(replica)).collect();
        }
        scene
    }

    fn quorum_note(&self) -> Note {
        let Some(members) = self.authority().map(|replica| replica.members) else { return Note::default() };
        let needed = majority(members.new);
        let voters = members.new.count_ones();
        let up = self.up().fold(0, |set, replica| set | replica.roster.bit(replica.me));
        if members.is_quorum(up) {
            text!("scene-raft-majority", needed = needed, voters = voters).into()
        } else {
            let up = (up & members.new).count_ones();
            Note::new(text!("scene-raft-no-majority", up = up, needed = needed), Tone::Bad)
        }
    }

    fn state(&self, replica: &Replica) -> Note {
        match replica.role {
            Role::Leader => self.leader_state(replica),
            Role::Candidate => Note::new(text!("scene-raft-candidate", term = replica.term), Tone::Waiting),
            Role::PreCandidate => Note::new(text!("scene-raft-pre-candidate"), Tone::Waiting),
            Role::Follower => self.follower_state(replica),
        }
    }

    fn leader_state(&self, leader: &Replica) -> Note {
        let term = leader.term;
        if self.leader.is_some_and(|newest| newest.term > term) {
            Note::new(text!("scene-raft-stale-leader", term = term), Tone::Warning)
        } else if !self.has_quorum(leader) {
            Note::new(text!("scene-raft-no-quorum"), Tone::Warning)
        } else if let Some(target) = leader.transfer_target() {
            Note::new(text!("scene-raft-handing-over", node = self.context.name(target.0)), Tone::Waiting)
        } else {
            text!("scene-raft-leader", term = term).into()
        }
    }

    fn follower_state(&self, follower: &Replica) -> Note {
        if follower.is_excluded() {
            return if follower.leaving {
                text!("scene-raft-removed")
            } else {
                text!("scene-raft-non-voter")
            }
            .into();
        }
        let name = |replica: &Replica| self.context.name(self.node(replica));
        if let Some(candidate) = self.supported_candidate(follower) {
            text!("scene-raft-voted", node = name(candidate)).into()
        } else if follower.elected_term > 0 && follower.last_leader.term == follower.elected_term {
            Note::new(text!("scene-raft-stepped-down", term = follower.term), Tone::Warning)
        } else if let Some(candidate) = self.rejected_candidate(follower) {
            Note::new(text!("scene-raft-rejects", node = name(candidate)), Tone::Warning)
        } else if follower.leader.is_some() && self.misses_heartbeats(follower) {
            Note::new(text!("scene-raft-no-heartbeat"), Tone::Waiting)
        } else {
            text!("scene-raft-follower", term = follower.term).into()
        }
    }

    /// Returns the replica that `voter` has voted for, until it hears from a leader.
    fn supported_candidate(&self, voter: &Replica) -> Option<&Replica> {
        let vote = voter.vote.filter(|vote| *vote != voter.me && voter.leader.is_none())?;
        let campaigns = |replica: &Replica| replica.role == Role::Candidate || replica.role == Role::Leader;
        let is_new = |replica: &Replica| campaigns(replica) && !replica.has_committed_in_term();
        self.up().find(|replica| replica.me == vote && replica.term == voter.term && is_new(replica))
    }

    /// Returns a candidate of the current term whose log is too old to get the vote of `voter`.
    fn rejected_candidate(&self, voter: &Replica) -> Option<&Replica> {
        if voter.vote.is_some() {
            return None;
        }
        let is_behind =
            |candidate: &&Replica| candidate.term == voter.term && log_end(candidate) < log_end(voter);
        let mut reachable = self
            .in_role(Role::Candidate)
            .filter(|candidate| self.context.can_reach(self.node(candidate), self.node(voter)));
        reachable.find(is_behind)
    }

    /// Returns the arrow from a replica's leader, or the one that carries its vote.
    fn flow(&self, replica: &Replica) -> Option<Flow> {
        let me = self.node(replica);
        let hue = replica.term as u32;
        if let Some(candidate) = self.supported_candidate(replica) {
            return Some(
                Flow::new(me, self.node(candidate)).id("votes").label(text!("scene-raft-vote")).hue(hue),
            );
        }
        let leader = replica.leader.filter(|leader| *leader != replica.me)?.0;
        let loses_acks = self.context.can_reach(leader, me) && !self.context.can_reach(me, leader);
        Some(if loses_acks { Flow::new(me, leader).tone(Tone::Bad) } else { Flow::new(leader, me).hue(hue) })
    }

    /// Outlines the voters, once the membership has begun to change.
    fn voter_outlines(&self) -> Vec<Outline> {
        let Some(authority) = self.authority() else { return Vec::new() };
        let members = authority.members;
        let all_vote = self.replicas.iter().all(|replica| authority.is_voter(replica.me));
        if all_vote && members == authority.initial_members {
            return Vec::new();
        }
        let nodes = |set: u128| authority.roster.nodes(set).map(|node| node.0).collect();
        let voters = Outline::new("voters", text!("scene-raft-voters"), nodes(members.new));
        let mut outlines = vec![voters.hue(authority.term as u32)];
        if members.is_joint() {
            outlines.push(Outline::new("old-voters", text!("scene-raft-old-voters"), nodes(members.old)));
        }
        outlines
    }
}
