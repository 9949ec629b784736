//! A partition's leader. It waits for the previous lease to expire, serves writes and strong reads, and
//! enforces the partition's throughput limits (3, 4).

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Cause, Function, Operation};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::{self, Map};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::message::{Entry, LeaseGrant, Rpc};
use super::params::{Layout, PARTITION_LIMITS, PlantedBug};
use super::replica::{MemberStatus, Replica};
use super::server::{EventContext, SentReply, Timer};
use super::stream::Link;
use super::table::{Applied, Record, Stamp};
use netsplit_parts::client::{Answer, Request};
use netsplit_parts::paxos::{Ballot, Role, nodes_in, set_of};

// Indexes into `Replica::buckets`.
const STRONG_READ_BUCKET: usize = 0;
const WRITE_BUCKET: usize = 1;
const EVENTUAL_READ_BUCKET: usize = 2;

/// Another replica's last heartbeat reply.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Peer {
    /// The reply.
    pub grant: LeaseGrant,
    /// When it arrived (ns of elapsed time).
    pub at: Nanos,
}

/// A leader's volatile state, which lasts for one ballot.
#[derive(Clone, Debug)]
pub struct LeaderState {
    pub(crate) ballot: Ballot,
    /// When it was elected or the membership last changed (ns of elapsed time).
    pub(super) members_changed_at: Nanos,
    /// The last slot that was open at its election. It cannot serve until it has applied this slot.
    first_slot: u64,
    pub serves: bool,
    /// Writes that wait for a quorum, by timestamp.
    pending_writes: Map<Stamp, Request>,
    /// The latest timestamp that it has assigned.
    last_stamp: Stamp,
    pub(crate) peers: Map<NodeId, Peer>,
    /// The last entry sent to MemDS, and when (ns of elapsed time).
    last_report: Option<(Entry, Nanos)>,
    /// The node that the pending membership change adds, and its incarnation.
    pub(super) joining: Option<(NodeId, u32)>,
    /// The nodes that it has added, each with its incarnation and the slot of the change.
    pub(super) admitted: Map<NodeId, (u32, u64)>,
    /// The receivers of this partition's change stream.
    pub(crate) links: Vec<Link>,
    /// For each source partition, the last stream position proposed here and the node that sent it.
    pub(super) proposed_positions: Map<u32, (u64, NodeId)>,
}

impl LeaderState {
    pub(super) fn digest(&self) -> u64 {
        Digest::new()
            .all([self.ballot, self.first_slot, u64::from(self.serves), self.last_stamp])
            .all(self.pending_writes.keys().copied())
            .all(self.peers.iter().flat_map(|(node, peer)| [u64::from(node.0), peer.grant.decided]))
            .all(self.links.iter().map(|link| link.last_sent))
            .end()
    }

    pub(super) fn heap_bytes(&self) -> usize {
        128 * self.pending_writes.len() + 96 * self.peers.len() + 64 * self.links.len() + 256
    }
}

impl Replica {
    /// Creates or drops the leader state after winning or losing leadership.
    pub(super) fn update_leader_state(&mut self, event: &mut EventContext<'_, '_>) {
        let (ballot, is_leader) = (self.core.ballot, self.core.role == Role::Leading);
        if self.leader_state.as_ref().is_some_and(|leader_state| !is_leader || leader_state.ballot != ballot)
        {
            let Some(leader_state) = self.leader_state.take() else { return };
            self.recent.stepped_down(event.now);
            for (_, request) in leader_state.pending_writes.iter() {
                // The next leader may still find the write in a log and commit it.
                event.reply(request, Answer::Unknown(Cause::Unavailable));
            }
            let (layout, partition) = (event.layout, self.partition);
            event.ctx.notable(|| Text::new("dynamodb-falls").with("partition", layout.name(partition)));
        }
        if !is_leader || self.leader_state.is_some() {
            return;
        }
        let (layout, partition, wait) =
            (event.layout, self.partition, self.old_lease_end.saturating_sub(event.now));
        if wait > 0 {
            event.ctx.notable(|| {
                Text::new("dynamodb-waits")
                    .with("partition", layout.name(partition))
                    .with("time", Arg::Time(wait))
            });
            event.ctx.set_timer(wait, Timer::PreviousLeaseExpired(self.partition));
        }
        self.leader_state = Some(LeaderState {
            ballot,
            members_changed_at: event.now,
            first_slot: self.core.proposed(),
            serves: false,
            pending_writes: Map::new(),
            last_stamp: 0,
            peers: Map::new(),
            last_report: None,
            joining: None,
            admitted: Map::new(),
            links: Link::to_receivers(event.layout, self.region, self.partition),
            proposed_positions: Map::new(),
        });
    }

    /// When the lease that a majority has granted expires (ns of elapsed time). It runs from when the
    /// heartbeat was sent.
    pub(crate) fn lease_end(&self, layout: &Layout) -> Nanos {
        let Some(leader_state) = &self.leader_state else { return 0 };
        // A majority needs the grants of `member_count / 2` peers. A sole member needs none, so its lease never ends.
        let Some(decisive_index) = (self.core.member_count() / 2).checked_sub(1) else { return Nanos::MAX };
        let peers = self.core.peers().iter().filter_map(|node| leader_state.peers.get(node));
        let voters = peers.filter(|peer| peer.grant.status == MemberStatus::Voting);
        let mut heartbeat_times: Vec<Nanos> = voters.map(|peer| peer.grant.heartbeat_sent_at).collect();
        small::sort(&mut heartbeat_times);
        heartbeat_times
            .iter()
            .rev()
            .nth(decisive_index)
            .map_or(0, |sent_at| sent_at + layout.config.usable_lease())
    }

    /// Whether it is serving as leader under a valid lease.
    pub(crate) fn leads(&self, layout: &Layout, now: Nanos) -> bool {
        self.leader_state.as_ref().is_some_and(|state| state.serves) && now < self.lease_end(layout)
    }

    /// Handles a replica's lease renewal.
    pub(super) fn handle_lease_grant(
        &mut self,
        from: NodeId,
        grant: LeaseGrant,
        event: &mut EventContext<'_, '_>,
    ) {
        let Some(leader_state) =
            self.leader_state.as_mut().filter(|leader_state| leader_state.ballot == grant.ballot)
        else {
            return;
        };
        leader_state.peers.insert(from, Peer { grant, at: event.now });
        let admission =
            leader_state.admitted.get(&from).filter(|(incarnation, _)| *incarnation == grant.incarnation);
        if let (MemberStatus::Ready, Some((_, slot))) = (grant.status, admission) {
            event.send(from, Rpc::Welcome(self.partition, *slot));
        }
    }

    /// Starts serving once the old lease has expired and the log is applied, and stops when its own lease
    /// expires.
    pub(super) fn update_serving(&mut self, event: &mut EventContext<'_, '_>) {
        let (now, lease_end) = (event.now, self.lease_end(event.layout));
        let can_serve = now >= self.old_lease_end && now < lease_end;
        let (layout, partition) = (event.layout, self.partition);
        let Some(leader_state) = &mut self.leader_state else { return };
        let can_serve = can_serve && (leader_state.serves || self.slot >= leader_state.first_slot);
        self.recent.record_leadership(leader_state.ballot, can_serve, now, lease_end);
        if can_serve == leader_state.serves {
            return;
        }
        leader_state.serves = can_serve;
        let id = if can_serve { "dynamodb-serves" } else { "dynamodb-lease-over" };
        event.ctx.notable(|| Text::new(id).with("partition", layout.name(partition)));
        if can_serve {
            self.report_membership(event);
        }
    }

    /// Reports the partition's membership to MemDS if it has changed, or once per lease period.
    pub(super) fn report_membership(&mut self, event: &mut EventContext<'_, '_>) {
        let (now, layout) = (event.now, event.layout);
        if !self.leads(layout, now) {
            return;
        }
        let serves_reads = |node: &NodeId| {
            let stores_items =
                layout.zone(*node).is_some() || layout.config.broken == PlantedBug::LogReplicasServeReads;
            *node == self.me || stores_items && self.is_healthy(*node, layout, now)
        };
        let copies = set_of(nodes_in(self.core.members()).filter(serves_reads));
        let Some(leader_state) = &mut self.leader_state else { return };
        let mut entry = Entry { version: (leader_state.ballot, 0), leader: self.me, copies };
        if let Some((reported, reported_at)) = leader_state.last_report {
            entry.version = reported.version;
            if reported == entry && now < reported_at + layout.config.lease {
                return;
            }
            if reported != entry {
                entry.version.1 += 1;
            }
        }
        leader_state.last_report = Some((entry, now));
        let directory = layout.regions[self.region as usize].directory;
        event.send(directory, Rpc::Membership(self.partition, entry));
    }

    /// Whether a replica has recently reported that it is a voting member.
    pub(super) fn is_healthy(&self, node: NodeId, layout: &Layout, now: Nanos) -> bool {
        let Some(leader_state) = &self.leader_state else { return false };
        let is_recent_voter = |peer: &Peer| {
            now < peer.at + layout.config.silence + layout.config.heartbeat
                && peer.grant.status == MemberStatus::Voting
        };
        node == self.me || leader_state.peers.get(&node).is_some_and(is_recent_voter)
    }

    pub(super) fn handle_request(
        &mut self,
        request: &Request,
        is_strong: bool,
        event: &mut EventContext<'_, '_>,
    ) {
        let (now, layout, operation) = (event.now, event.layout, request.operation);
        let is_write = operation.function.may_write();
        if !is_write && !is_strong {
            return self.serve_eventual_read(request, event);
        }
        // With this bug, a leader serves reads until it learns of a newer one.
        let skips_lease_check = layout.config.broken == PlantedBug::NoLease
            && !is_write
            && self.leader_state.as_ref().is_some_and(|leader_state| self.slot >= leader_state.first_slot);
        if !self.leads(layout, now) && !skips_lease_check {
            if self.core.role == Role::Leading {
                return event.reply(request, Answer::Refused(Cause::Unavailable));
            }
            let leader = self.core.leader.filter(|leader| *leader != self.me);
            return event.send(request.client, Rpc::Elsewhere(operation.number, leader));
        }
        if is_write {
            self.recent.count_write(operation.key);
        }
        let bucket = if is_write { WRITE_BUCKET } else { STRONG_READ_BUCKET };
        // Costs and rates are in half units.
        let (cost, rate) = (layout.config.cost(is_write, true), 2 * PARTITION_LIMITS[bucket]);
        if !self.take_tokens(bucket, cost, rate, request, event) {
            return;
        }
        if !is_write {
            return self.reply_to_read(request, true, event);
        }
        let stamp = self.assign_stamp(event);
        let stamped = Operation { number: stamp, ..operation };
        if layout.config.broken == PlantedBug::AckBeforeQuorum && operation.function != Function::Cas {
            event.reply(request, Answer::Ok(None));
            let slot = self.core.proposed() + 1;
            event.sent_replies.push(SentReply::Acknowledged {
                partition: self.partition,
                slot,
                key: operation.key,
                stamp,
            });
        } else if let Some(leader_state) = &mut self.leader_state {
            leader_state.pending_writes.insert(stamp, *request);
        }
        self.with_paxos(event, |core, ctx| core.propose(Record::Local(stamped).command(), ctx));
    }

    fn assign_stamp(&mut self, event: &EventContext<'_, '_>) -> Stamp {
        let last_stamp = self.leader_state.as_ref().map_or(0, |state| state.last_stamp);
        let stamp = self.table.next(event.ctx.clock(), last_stamp);
        if let Some(leader_state) = &mut self.leader_state {
            leader_state.last_stamp = stamp;
        }
        stamp
    }

    /// Takes tokens from one of the partition's buckets, or throttles the request and returns false (4).
    fn take_tokens(
        &mut self,
        bucket: usize,
        cost: u64,
        rate: u64,
        request: &Request,
        event: &mut EventContext<'_, '_>,
    ) -> bool {
        let is_write = bucket == WRITE_BUCKET;
        let has_tokens = self.buckets[bucket].take(cost, rate, event.now);
        if has_tokens {
            self.meter.add(if is_write { cost } else { 0 }, event.now);
        } else {
            *event.throttled += 1;
            event.ctx.count_for_scene(crate::scene::THROTTLED_REQUESTS);
            self.recent.throttled.add(u64::from(is_write), event.now);
            let (layout, partition) = (event.layout, self.partition);
            event.ctx.note(|| {
                let id = if is_write { "dynamodb-throttles-write" } else { "dynamodb-throttles-read" };
                Text::new(id).with("partition", layout.name(partition))
            });
            event.reply(request, Answer::Refused(Cause::Overload));
        }
        has_tokens
    }

    /// Serves an eventual read from the local table.
    fn serve_eventual_read(&mut self, request: &Request, event: &mut EventContext<'_, '_>) {
        let layout = event.layout;
        let serves_reads = !self.log_only || layout.config.broken == PlantedBug::LogReplicasServeReads;
        if !serves_reads || self.status == MemberStatus::Copying {
            let leader = self.core.leader.filter(|leader| *leader != self.me);
            return event.send(request.client, Rpc::Elsewhere(request.operation.number, leader));
        }
        let replica_count = layout.home(self.region, self.partition).len() as u64;
        let (cost, rate) = (layout.config.cost(false, false), 2 * PARTITION_LIMITS[0] / replica_count);
        if self.take_tokens(EVENTUAL_READ_BUCKET, cost, rate, request, event) {
            self.reply_to_read(request, false, event);
        }
    }

    fn reply_to_read(&self, request: &Request, is_strong: bool, event: &mut EventContext<'_, '_>) {
        let key = request.operation.key;
        let (partition, item) = (self.partition, self.table.items.get(&key));
        let stamp = item.map_or(0, |item| item.stamp);
        event.sent_replies.push(if is_strong {
            SentReply::StrongRead { partition, key, stamp }
        } else {
            SentReply::Read { partition, log_only: self.log_only }
        });
        event.reply(request, Answer::Ok(self.table.read(key)));
    }

    /// Replies to the sender of a record that has been applied.
    pub(super) fn reply_after_apply(
        &mut self,
        record: Record,
        applied: Applied,
        event: &mut EventContext<'_, '_>,
    ) {
        let (partition, slot) = (self.partition, self.slot);
        let Some(leader_state) = &mut self.leader_state else { return };
        match record {
            Record::Local(operation) => {
                let Some(request) = leader_state.pending_writes.remove(&operation.number) else { return };
                if let Some(change) = applied.change {
                    let (key, stamp) = (change.key, change.stamp);
                    event.sent_replies.push(SentReply::Acknowledged { partition, slot, key, stamp });
                }
                event.reply(&request, Answer::Ok(applied.answer));
            }
            Record::Copied { source, position, .. } => {
                let last = leader_state.proposed_positions.get(&source).filter(|(last, _)| *last == position);
                if let Some((_, from)) = last {
                    let global_partition = event.layout.global(self.region, partition);
                    event.send(*from, Rpc::ChangesAck(global_partition, source, position, false));
                }
            }
        }
    }
}

impl EventContext<'_, '_> {
    /// Replies to the router that forwarded a request.
    pub(super) fn reply(&mut self, request: &Request, answer: Answer) {
        if let Answer::Ok(_) = answer {
            *self.answered += 1;
        }
        request.reply(answer, self.ctx);
    }
}
