//! Replication channels, following `sql/rpl_replica.cc` and `sql/rpl_binlog_sender.cc` in MySQL 8.4. A
//! replica connects to its source with a log position, and the source streams everything after it. The
//! replica sends no acknowledgments, and the source keeps no state for it beyond the connection.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::Topology;
use super::site::{ReplicationMessage, Site, Timer};
use super::state::Change;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::Envelope;

/// The maximum number of changes per message.
const MAX_BATCH: u64 = 64;

/// A connected replica that streams this site's log.
#[derive(Clone, Copy, Debug)]
struct Replica {
    /// A connection id that distinguishes it from earlier connections.
    connection_id: u64,
    /// The log position sent so far.
    sent: u64,
    /// The elapsed time of the last send.
    last_sent_at: Nanos,
}

/// A site that this site replicates from.
#[derive(Clone, Copy, Debug, Default)]
struct Source {
    /// The elapsed time of the last message or connection attempt.
    last_contact: Nanos,
    /// The number of consecutive unanswered connection attempts.
    failed_attempts: u32,
    is_reconnect_pending: bool,
    /// The elapsed time at which that timer was set.
    reconnect_scheduled_at: DisplayOnly<Nanos>,
}

/// A site's incoming and outgoing replication channels.
#[derive(Clone, Debug)]
pub(super) struct Channels {
    last_connection_id: u64,
    replicas: Map<u32, Replica>,
    sources: Map<u32, Source>,
}

impl Channels {
    /// Creates unconnected channels. In a ring, each site replicates from its predecessor. In a star, the
    /// first site replicates from all others, and they replicate from it.
    pub(super) fn new(topology: Topology, me: u32, sites: u32) -> Self {
        let sources: Vec<u32> = match topology {
            Topology::Ring => vec![(me + sites - 1) % sites],
            Topology::Star if me > 0 => vec![0],
            Topology::AllToAll | Topology::Star => (0..sites).filter(|site| *site != me).collect(),
        };
        let sources = sources.into_iter().map(|site| (site, Source::default())).collect();
        Self { last_connection_id: 0, replicas: Map::new(), sources }
    }

    /// The sites that this site replicates from.
    pub(super) fn sources(&self) -> impl Iterator<Item = u32> + '_ {
        self.sources.keys().copied()
    }

    /// When the wait for the next connection attempt to a source began, if there is such a wait (elapsed ns).
    pub(crate) fn reconnecting_since(&self, site: u32) -> Option<Nanos> {
        let source = self.sources.get(&site)?;
        (source.is_reconnect_pending && source.failed_attempts > 0).then_some(*source.reconnect_scheduled_at)
    }

    /// Records a message from a source. `is_contiguous` is false if a lost connection left a gap before it. Returns
    /// false if the site must reconnect to fill that gap.
    pub(super) fn record_contact(&mut self, from: NodeId, is_contiguous: bool, now: Nanos) -> bool {
        let Some(source) = self.sources.get_mut(&from.0) else { return true };
        if is_contiguous {
            source.last_contact = now;
            source.failed_attempts = 0;
        }
        is_contiguous || source.failed_attempts > 0
    }

    /// Streams the log up to position `durable_end` to all connected replicas.
    pub(super) fn send(&mut self, log: &Chunked<Change>, durable_end: u64, ctx: &mut Ctx<'_, Site>) {
        let now = ctx.elapsed();
        for (site, replica) in self.replicas.iter_mut() {
            while replica.sent < durable_end {
                let after = replica.sent;
                replica.sent = durable_end.min(after + MAX_BATCH);
                replica.last_sent_at = now;
                let changes = log.slice(after as usize, replica.sent as usize);
                ctx.send(NodeId(*site), Envelope::Server(ReplicationMessage::Changes(after, changes.into())));
            }
        }
    }

    pub(super) fn digest_fields(&self) -> impl Iterator<Item = u64> + '_ {
        let readers = self.replicas.iter().flat_map(|(site, replica)| [u64::from(*site), replica.sent]);
        readers.chain(self.sources.values().map(|source| u64::from(source.failed_attempts)))
    }
}

impl Site {
    /// Connects to a source and requests its log from the current position.
    pub(super) fn connect(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&site) else { return };
        source.last_contact = ctx.elapsed();
        source.failed_attempts += 1;
        let position = self.state.source_positions.get(&site).copied().unwrap_or(0);
        ctx.send(NodeId(site), Envelope::Server(ReplicationMessage::BinlogDump(position)));
    }

    /// Retries a connection after the reconnect interval.
    pub(super) fn retry_connect(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&site) else { return };
        source.is_reconnect_pending = false;
        if source.failed_attempts > 0 {
            self.connect(site, ctx);
        }
    }

    /// Starts streaming the log to a replica from position `from`, replacing its earlier connection.
    pub(super) fn start_binlog_dump(&mut self, to: NodeId, from: u64, ctx: &mut Ctx<'_, Self>) {
        self.channels.last_connection_id += 1;
        let connection_id = self.channels.last_connection_id;
        let now = ctx.elapsed();
        self.channels.replicas.insert(to.0, Replica { connection_id, sent: from, last_sent_at: now });
        self.channels.send(&self.state.log, self.durable_end, ctx);
        if from >= self.durable_end {
            // The first event always reports the log position (`Rotate`).
            ctx.send(to, Envelope::Server(ReplicationMessage::Heartbeat(from)));
        }
        ctx.set_timer(self.config.heartbeat_period(), Timer::Heartbeat(to.0, connection_id));
    }

    /// Handles a reset connection in both directions.
    pub(super) fn on_connection_reset(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.channels.replicas.remove(&peer.0).is_some() {
            // If the replica is still alive, it has to reconnect.
            ctx.send(peer, Envelope::Server(ReplicationMessage::ConnectionClosed));
        }
        self.reconnect(peer, ctx);
    }

    /// Reconnects to a source: immediately the first time, and after the reconnect interval otherwise.
    pub(super) fn reconnect(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&peer.0) else { return };
        if source.failed_attempts == 0 {
            self.connect(peer.0, ctx);
        } else if !source.is_reconnect_pending {
            source.is_reconnect_pending = true;
            *source.reconnect_scheduled_at = ctx.elapsed();
            ctx.set_timer(self.config.again, Timer::Connect(peer.0));
        }
    }

    /// Reconnects if a source has been silent for `replica_net_timeout`.
    pub(super) fn check_source_timeout(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get(&site).copied() else { return };
        let now = ctx.elapsed();
        let timeout = self.config.silence;
        if now >= source.last_contact + timeout {
            self.connect(site, ctx);
        }
        let last_contact = self.channels.sources.get(&site).map_or(now, |source| source.last_contact);
        ctx.set_timer((last_contact + timeout).saturating_sub(now).max(1), Timer::SourceTimeout(site));
    }

    /// Sends a heartbeat to a replica whose connection has been idle for half the timeout.
    pub(super) fn send_heartbeat(&mut self, to: u32, connection_id: u64, ctx: &mut Ctx<'_, Self>) {
        let now = ctx.elapsed();
        let period = self.config.heartbeat_period();
        let Some(replica) =
            self.channels.replicas.get_mut(&to).filter(|replica| replica.connection_id == connection_id)
        else {
            return;
        };
        if now >= replica.last_sent_at + period {
            replica.last_sent_at = now;
            ctx.send(NodeId(to), Envelope::Server(ReplicationMessage::Heartbeat(replica.sent)));
        }
        ctx.set_timer(replica.last_sent_at + period - now, Timer::Heartbeat(to, connection_id));
    }
}
