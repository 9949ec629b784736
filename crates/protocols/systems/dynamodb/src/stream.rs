//! Asynchronous replication from a partition's leader. Every change goes to the index, and changes made in
//! this region also go to the same partition in the other regions.
//!
//! Each change has a position in the partition's stream, which is the same on all replicas. The receiving
//! partition logs the position that it has reached, so after a failover on either side the sender asks for
//! that position and resumes there.

use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::message::Rpc;
use super::params::Layout;
use super::replica::Replica;
use super::server::EventContext;
use super::table::{self, Change, Record};

/// The maximum number of changes in a message.
const MAX_BATCH: usize = 64;
/// How long to wait for a reply before trying the receiver's next node.
const RETRY_TIMEOUT: Nanos = 500 * MILLISECOND;

/// The sender's state for one receiver of the change stream.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    /// The receiving partition's global number.
    pub to: u32,
    /// The index of the receiver's node that is being contacted.
    target_index: usize,
    /// The stream position scanned so far, or `None` until the receiver has said where to resume.
    scanned: Option<u64>,
    /// The position of the last change sent.
    pub last_sent: u64,
    /// The position of the last change that the receiver has confirmed.
    pub confirmed: u64,
    /// When the receiver last replied or was probed (ns of elapsed time).
    last_contact: Option<Nanos>,
}

impl Link {
    /// Creates a link to every receiver of a partition's changes.
    pub(super) fn to_receivers(layout: &Layout, region: u32, partition: u32) -> Vec<Self> {
        if Some(partition) == layout.index() {
            return Vec::new();
        }
        let index = layout.index().map(|index| layout.global(region, index));
        let others = (0..layout.regions.len() as u32).filter(|other| *other != region);
        let receivers = index.into_iter().chain(others.map(|other| layout.global(other, partition)));
        receivers
            .map(|to| Self {
                to,
                target_index: 0,
                scanned: None,
                last_sent: 0,
                confirmed: 0,
                last_contact: None,
            })
            .collect()
    }

    fn target(&self, layout: &Layout) -> NodeId {
        let (region, partition) = layout.local(self.to);
        let home_nodes = layout.home(region, partition);
        home_nodes[self.target_index % home_nodes.len()]
    }

    /// Whether the receiver needs a change. Other regions get only the changes made in this one.
    pub(crate) fn wants(&self, change: &Change, layout: &Layout, region: u32) -> bool {
        layout.local(self.to).0 == region || table::region(change.stamp) == region
    }
}

impl Replica {
    /// Sends new changes, and probes receivers that have timed out.
    pub(super) fn stream_changes(&mut self, event: &mut EventContext<'_, '_>) {
        let (now, layout, region) = (event.now, event.layout, self.region);
        if !self.leads(layout, now) {
            return;
        }
        let source = layout.global(region, self.partition);
        let Some(leader_state) = &mut self.leader_state else { return };
        for link in &mut leader_state.links {
            let awaits_reply = link.scanned.is_none() || link.confirmed < link.last_sent;
            if awaits_reply
                && link.last_contact.is_none_or(|last_contact| now >= last_contact + RETRY_TIMEOUT)
            {
                // The node that was asked last has not replied, so try the next one.
                if link.last_contact.is_some() {
                    link.target_index += 1;
                }
                (link.scanned, link.last_contact) = (None, Some(now));
                event.send(link.target(layout), Rpc::Changes(link.to, source, link.confirmed, [].into()));
            }
            let Some(mut cursor) = link.scanned else { continue };
            let mut batch = Vec::new();
            while let Some(change) = self.table.stream.get(cursor as usize) {
                cursor += 1;
                if link.wants(change, layout, region) {
                    batch.push((cursor, *change));
                }
                if batch.len() == MAX_BATCH || cursor == self.table.stream.len() as u64 && !batch.is_empty() {
                    let last = batch.last().map_or(cursor, |(position, _)| *position);
                    let changes =
                        Rpc::Changes(link.to, source, link.last_sent, std::mem::take(&mut batch).into());
                    event.send(link.target(layout), changes);
                    if link.confirmed == link.last_sent {
                        link.last_contact = Some(now);
                    }
                    link.last_sent = last;
                }
            }
            link.scanned = Some(cursor);
        }
    }

    /// Handles changes from another partition. `after` is the position of the change that precedes them.
    pub(super) fn handle_changes(
        &mut self,
        from: NodeId,
        source: u32,
        after: u64,
        changes: &[(u64, Change)],
        event: &mut EventContext<'_, '_>,
    ) {
        let global_partition = event.layout.global(self.region, self.partition);
        if !self.leads(event.layout, event.now) {
            let leader = self.core.leader.filter(|leader| *leader != self.me);
            return event.send(from, Rpc::NotLeader(global_partition, source, leader));
        }
        let applied_position = self.table.stream_positions.get(&source).copied().unwrap_or(0);
        let Some(leader_state) = &mut self.leader_state else { return };
        let accepted_position = leader_state
            .proposed_positions
            .get(&source)
            .map_or(applied_position, |(proposed, _)| applied_position.max(*proposed));
        if changes.is_empty() || after > accepted_position {
            // Report the applied position, because proposals in flight may still be lost.
            return event.send(from, Rpc::ChangesAck(global_partition, source, applied_position, true));
        }
        let new_changes: Vec<(u64, Change)> =
            changes.iter().copied().filter(|(position, _)| *position > accepted_position).collect();
        match new_changes.last() {
            Some((last, _)) => drop(leader_state.proposed_positions.insert(source, (*last, from))),
            None => {
                return event.send(from, Rpc::ChangesAck(global_partition, source, applied_position, false));
            }
        }
        for (position, change) in new_changes {
            let command = Record::Copied { source, position, change }.command();
            self.with_paxos(event, |core, ctx| core.propose(command, ctx));
        }
    }

    /// Handles a receiver's position. With `should_resume`, the sender resumes from there.
    pub(super) fn handle_stream_ack(
        &mut self,
        to: u32,
        position: u64,
        should_resume: bool,
        event: &EventContext<'_, '_>,
    ) {
        let links = self.leader_state.as_mut().map(|state| &mut state.links);
        let Some(link) = links.into_iter().flatten().find(|link| link.to == to) else { return };
        link.last_contact = Some(event.now);
        link.confirmed = position;
        if should_resume {
            (link.scanned, link.last_sent) = (Some(position), position);
        }
    }

    /// Handles a redirect. If it names the receiver's leader, that node is probed on the next event.
    pub(super) fn handle_stream_redirect(
        &mut self,
        to: u32,
        leader: Option<NodeId>,
        event: &EventContext<'_, '_>,
    ) {
        let (region, partition) = event.layout.local(to);
        let links = self.leader_state.as_mut().map(|state| &mut state.links);
        let Some(link) = links.into_iter().flatten().find(|link| link.to == to) else { return };
        let home_nodes = event.layout.home(region, partition);
        link.scanned = None;
        if let Some(index) = home_nodes.iter().position(|node| Some(*node) == leader) {
            (link.target_index, link.last_contact) = (index, None);
        }
    }
}
