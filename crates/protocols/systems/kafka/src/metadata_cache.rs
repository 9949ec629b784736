//! A client's metadata cache, which holds the leader of each partition. The client refreshes it when it turns
//! out to be stale.

use netsplit_sim::digest::Digest;
use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{Nanos, SECOND};

use super::message::Kafka;
use super::producer::BACKOFF;
use super::{Member, Plan, REQUEST_TIMEOUT, Timer, envelope};

/// socket.connection.setup.timeout.ms: how long a metadata request waits before the client tries another
/// broker.
const METADATA_TIMEOUT: Nanos = 10 * SECOND;

/// How often consumers and readers check for requests that have timed out.
pub(super) const TIMEOUT_CHECK: Nanos = 5 * SECOND;

/// The cached leader and leader epoch of each partition.
#[derive(Clone, Debug)]
pub(crate) struct MetadataCache {
    leaders: Vec<(Option<u32>, u32)>,
    /// The broker to which a metadata request is in flight.
    request_in_flight_to: Option<u32>,
    last_asked_broker: u32,
    last_request_id: u32,
    /// The number of the latest request at each of the recent timeout checks, oldest first.
    request_ids_at_checks: [u64; (REQUEST_TIMEOUT / TIMEOUT_CHECK) as usize],
    /// When each broker last responded or timed out (ns of elapsed time).
    last_response_times: Vec<Nanos>,
}

impl MetadataCache {
    pub(super) fn new(plan: &Plan) -> Self {
        let leaders = plan
            .image
            .partitions
            .iter()
            .map(|partition| (partition.leader, partition.leader_epoch))
            .collect();
        Self {
            leaders,
            request_in_flight_to: None,
            last_asked_broker: 0,
            last_request_id: 0,
            request_ids_at_checks: Default::default(),
            last_response_times: vec![0; plan.brokers as usize],
        }
    }

    /// The cached leader of a partition.
    pub(super) fn leader(&self, partition: u32) -> Option<u32> {
        self.leaders[partition as usize].0
    }

    /// The cached leader epoch of a partition.
    pub(super) fn epoch(&self, partition: u32) -> u32 {
        self.leaders[partition as usize].1
    }

    /// Requests metadata from the next broker, unless a request is in flight.
    pub(super) fn refresh(&mut self, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
        if self.request_in_flight_to.is_none() {
            self.last_asked_broker = (self.last_asked_broker + 1) % plan.brokers;
            (self.request_in_flight_to, self.last_request_id) =
                (Some(self.last_asked_broker), self.last_request_id + 1);
            ctx.send(NodeId(self.last_asked_broker), envelope(Kafka::Metadata));
            ctx.set_timer(METADATA_TIMEOUT, Timer::MetadataTimeout(self.last_request_id));
        }
    }

    /// Schedules another refresh if any of these partitions has no leader.
    pub(super) fn refresh_later_if_leaderless<'a>(
        &self,
        mut partitions: impl Iterator<Item = &'a u32>,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if partitions.any(|partition| self.leader(*partition).is_none()) {
            ctx.set_timer(BACKOFF, Timer::RefreshMetadata);
        }
    }

    /// Applies a metadata response, ignoring entries with an older leader epoch.
    pub(super) fn apply_response(&mut self, from: NodeId, leaders: &[(Option<u32>, u32)]) {
        if self.request_in_flight_to == Some(from.0) {
            self.request_in_flight_to = None;
        }
        for (cached, received) in self.leaders.iter_mut().zip(leaders) {
            if received.1 >= cached.1 {
                *cached = *received;
            }
        }
    }

    pub(super) fn handle_timeout(&mut self, number: u32, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
        if self.last_request_id == number && self.request_in_flight_to.take().is_some() {
            self.refresh(plan, ctx);
        }
    }

    /// Records a response from a broker.
    pub(super) fn record_response(&mut self, from: NodeId, now: Nanos) {
        if let Some(responded) = self.last_response_times.get_mut(from.index()) {
            *responded = now;
        }
    }

    /// Refreshes the metadata if a coordinator has been silent for request.timeout.ms. A frozen broker keeps its connections
    /// open, so nothing else tells a client to look for its successor.
    pub(super) fn check_coordinator(&mut self, broker: u32, plan: &Plan, ctx: &mut Ctx<'_, Member>) {
        if ctx.elapsed() - self.last_response_times[broker as usize] >= REQUEST_TIMEOUT {
            self.last_response_times[broker as usize] = ctx.elapsed();
            self.refresh(plan, ctx);
        }
    }

    /// Returns the brokers of those pending requests that are older than request.timeout.ms, and schedules the next check.
    /// `pending` has each request's broker and number, and `latest` is the number of the newest request.
    pub(super) fn timed_out(
        &mut self,
        pending: impl Iterator<Item = (u32, u64)>,
        latest: u64,
        ctx: &mut Ctx<'_, Member>,
    ) -> Vec<NodeId> {
        let overdue = std::mem::replace(&mut self.request_ids_at_checks[0], latest);
        self.request_ids_at_checks.rotate_left(1);
        ctx.set_timer(TIMEOUT_CHECK, Timer::RequestTimeout);
        pending.filter(|(_, number)| *number <= overdue).map(|(broker, _)| NodeId(broker)).collect()
    }

    /// Drops the metadata request to a disconnected broker, so that the next refresh asks another one.
    pub(super) fn handle_disconnect(&mut self, peer: NodeId) {
        self.request_in_flight_to = self.request_in_flight_to.filter(|broker| *broker != peer.0);
    }

    /// Forgets which partitions a broker leads after a request to it has timed out, so that nothing is sent there until
    /// new metadata names it again. The Java client closes the connection and requests metadata from another broker,
    /// and it sends no records before a new connection is ready (`NetworkClient.handleTimedOutRequests`).
    pub(super) fn forget_broker(&mut self, broker: u32) {
        for (leader, _) in &mut self.leaders {
            leader.take_if(|leader| *leader == broker);
        }
        self.handle_disconnect(NodeId(broker));
        // The next refresh starts with the broker after this one.
        self.last_asked_broker = broker;
    }

    pub(super) fn digest(&self) -> u64 {
        let leaders = self.leaders.iter().map(|(leader, epoch)| {
            u64::from(*epoch) << 32 | leader.map_or(0, |leader| u64::from(leader) + 1)
        });
        Digest::new().all(leaders).add(u64::from(self.last_request_id)).end()
    }
}
