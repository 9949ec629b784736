//! Asynchronous replication from a partition's leader. Every change goes to the index, and changes made in
//! this region also go to the same partition in the other regions.
//!
//! Each change has a position in the partition's stream, which is the same on all replicas. The receiving
//! partition logs the position that it has reached, so after a failover on either side the sender asks for
//! that position and resumes there.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::message::Talk;
use super::params::Plan;
use super::replica::Replica;
use super::server::Turn;
use super::table::{self, Change, Record};

/// The maximum number of changes in a message.
const BATCH: usize = 64;
/// How long to wait for a reply before trying the receiver's next node (ns).
const AGAIN: Nanos = 500 * MILLISECOND;

/// The sender's state for one receiver of the change stream.
#[derive(Clone, Debug)]
pub struct Link {
    /// The receiving partition's global number.
    pub to: u32,
    /// The index of the receiver's node that is being contacted.
    node: usize,
    /// The stream position scanned so far, or `None` until the receiver has said where to resume.
    sent: Option<u64>,
    /// The position of the last change sent.
    pub after: u64,
    /// The position of the last change that the receiver has confirmed.
    pub has: u64,
    /// When the receiver last replied or was probed (ns of elapsed time).
    moved: Option<Nanos>,
}

impl Link {
    /// Creates a link to every receiver of a partition's changes.
    pub(super) fn all(plan: &Plan, region: u32, group: u32) -> Vec<Self> {
        if Some(group) == plan.index() {
            return Vec::new();
        }
        let index = plan.index().map(|index| plan.global(region, index));
        let others = (0..plan.regions.len() as u32).filter(|other| *other != region);
        let all = index.into_iter().chain(others.map(|other| plan.global(other, group)));
        all.map(|to| Self { to, node: 0, sent: None, after: 0, has: 0, moved: None }).collect()
    }

    fn target(&self, plan: &Plan) -> NodeId {
        let (region, group) = plan.local(self.to);
        let home = plan.home(region, group);
        home[self.node % home.len()]
    }

    /// Whether the receiver needs a change. Other regions get only the changes made in this one.
    #[must_use]
    pub fn wants(&self, change: &Change, plan: &Plan, region: u32) -> bool {
        plan.local(self.to).0 == region || table::region(change.stamp) == region
    }
}

impl Replica {
    /// Sends new changes, and probes receivers that have timed out.
    pub(super) fn copy(&mut self, turn: &mut Turn<'_, '_>) {
        let (now, plan, region) = (turn.now, turn.plan, self.region);
        if !self.leads(plan, now) {
            return;
        }
        let source = plan.global(region, self.group);
        let Some(reign) = &mut self.reign else { return };
        for link in &mut reign.links {
            let waits = link.sent.is_none() || link.has < link.after;
            if waits && link.moved.is_none_or(|moved| now >= moved + AGAIN) {
                link.node += usize::from(link.moved.is_some());
                (link.sent, link.moved) = (None, Some(now));
                turn.say(link.target(plan), Talk::Changes(link.to, source, link.has, [].into()));
            }
            let Some(mut at) = link.sent else { continue };
            let mut batch = Vec::new();
            while let Some(change) = self.table.stream.get(at as usize) {
                at += 1;
                if link.wants(change, plan, region) {
                    batch.push((at, *change));
                }
                if batch.len() == BATCH || at == self.table.stream.len() as u64 && !batch.is_empty() {
                    let last = batch.last().map_or(at, |(place, _)| *place);
                    let changes =
                        Talk::Changes(link.to, source, link.after, std::mem::take(&mut batch).into());
                    turn.say(link.target(plan), changes);
                    if link.has == link.after {
                        link.moved = Some(now);
                    }
                    link.after = last;
                }
            }
            link.sent = Some(at);
        }
    }

    /// Handles changes from another partition. `after` is the position of the change that precedes them.
    pub(super) fn changes(
        &mut self,
        from: NodeId,
        source: u32,
        after: u64,
        changes: &[(u64, Change)],
        turn: &mut Turn<'_, '_>,
    ) {
        let me = turn.plan.global(self.region, self.group);
        if !self.leads(turn.plan, turn.now) {
            let leader = self.core.leader.filter(|leader| *leader != self.me);
            return turn.say(from, Talk::Astray(me, source, leader));
        }
        let there = self.table.places.get(&source).copied().unwrap_or(0);
        let Some(reign) = &mut self.reign else { return };
        let known = reign.taken.get(&source).map_or(there, |(taken, _)| there.max(*taken));
        if changes.is_empty() || after > known {
            // Report the applied position, because proposals in flight may still be lost.
            return turn.say(from, Talk::Got(me, source, there, true));
        }
        let new: Vec<(u64, Change)> = changes.iter().copied().filter(|(place, _)| *place > known).collect();
        match new.last() {
            Some((last, _)) => drop(reign.taken.insert(source, (*last, from))),
            None => return turn.say(from, Talk::Got(me, source, there, false)),
        }
        for (place, change) in new {
            let command = Record::Copied(source, place, change).command();
            self.log(turn, |core, ctx| core.propose(command, ctx));
        }
    }

    /// Handles a receiver's position. With `again`, the sender resumes from there.
    pub(super) fn got(&mut self, to: u32, place: u64, again: bool, turn: &Turn<'_, '_>) {
        let links = self.reign.as_mut().map(|reign| &mut reign.links);
        let Some(link) = links.into_iter().flatten().find(|link| link.to == to) else { return };
        link.moved = Some(turn.now);
        link.has = place;
        if again {
            (link.sent, link.after) = (Some(place), place);
        }
    }

    /// Handles a redirect. If it names the receiver's leader, that node is probed on the next event.
    pub(super) fn astray(&mut self, to: u32, leader: Option<NodeId>, turn: &Turn<'_, '_>) {
        let (region, group) = turn.plan.local(to);
        let links = self.reign.as_mut().map(|reign| &mut reign.links);
        let Some(link) = links.into_iter().flatten().find(|link| link.to == to) else { return };
        let home = turn.plan.home(region, group);
        link.sent = None;
        if let Some(seat) = home.iter().position(|node| Some(*node) == leader) {
            (link.node, link.moved) = (seat, None);
        }
    }
}
