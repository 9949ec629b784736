//! Replication channels, following `sql/rpl_replica.cc` and `sql/rpl_binlog_sender.cc` in MySQL 8.4. A
//! replica connects to its source with a log position, and the source streams everything after it. The
//! replica sends no acknowledgments, and the source keeps no state for it beyond the connection.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::Topology;
use super::site::{Copy, Site, Timer};
use super::state::Change;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::Envelope;

/// The maximum number of changes per message.
const BATCH: u64 = 64;

/// A connected replica that streams this site's log.
#[derive(Clone, Copy, Debug)]
struct Reader {
    /// A connection id that distinguishes it from earlier connections.
    number: u64,
    /// The log position sent so far.
    sent: u64,
    /// The elapsed time of the last send.
    at: Nanos,
}

/// A site that this site replicates from.
#[derive(Clone, Copy, Debug, Default)]
struct Source {
    /// The elapsed time of the last message or connection attempt.
    heard: Nanos,
    /// The number of consecutive unanswered connection attempts.
    tries: u32,
    /// Whether a reconnect timer is pending.
    pauses: bool,
}

/// A site's incoming and outgoing replication channels.
#[derive(Clone, Debug)]
pub(super) struct Channels {
    number: u64,
    readers: Map<u32, Reader>,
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
        Self { number: 0, readers: Map::new(), sources }
    }

    /// The sites that this site replicates from.
    pub(super) fn sources(&self) -> impl Iterator<Item = u32> + '_ {
        self.sources.keys().copied()
    }

    /// Records a message from a source. `next` is false if a lost connection left a gap before it. Returns
    /// false if the site must reconnect to fill that gap.
    pub(super) fn heard(&mut self, from: NodeId, next: bool, now: Nanos) -> bool {
        let Some(source) = self.sources.get_mut(&from.0) else { return true };
        if next {
            (source.heard, source.tries) = (now, 0);
        }
        next || source.tries > 0
    }

    /// Streams the log up to position `open` to all connected replicas.
    pub(super) fn send(&mut self, log: &Chunked<Change>, open: u64, ctx: &mut Ctx<'_, Site>) {
        let now = ctx.elapsed();
        for (site, reader) in self.readers.iter_mut() {
            while reader.sent < open {
                let after = reader.sent;
                (reader.sent, reader.at) = (open.min(after + BATCH), now);
                let changes = log.slice(after as usize, reader.sent as usize);
                ctx.send(NodeId(*site), Envelope::Server(Copy::Changes(after, changes.into())));
            }
        }
    }

    pub(super) fn words(&self) -> impl Iterator<Item = u64> + '_ {
        let readers = self.readers.iter().flat_map(|(site, reader)| [u64::from(*site), reader.sent]);
        readers.chain(self.sources.values().map(|source| u64::from(source.tries)))
    }
}

impl Site {
    /// Connects to a source and requests its log from the current position.
    pub(super) fn connect(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&site) else { return };
        (source.heard, source.tries) = (ctx.elapsed(), source.tries + 1);
        let place = self.state.places.get(&site).copied().unwrap_or(0);
        ctx.send(NodeId(site), Envelope::Server(Copy::Dump(place)));
    }

    /// Retries a connection after the reconnect interval.
    pub(super) fn connect_again(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&site) else { return };
        source.pauses = false;
        if source.tries > 0 {
            self.connect(site, ctx);
        }
    }

    /// Starts streaming the log to a replica from position `from`, replacing its earlier connection.
    pub(super) fn dump(&mut self, to: NodeId, from: u64, ctx: &mut Ctx<'_, Self>) {
        self.channels.number += 1;
        let (number, at) = (self.channels.number, ctx.elapsed());
        self.channels.readers.insert(to.0, Reader { number, sent: from, at });
        self.channels.send(&self.state.log, self.open, ctx);
        if from >= self.open {
            // The first event always reports the log position (`Rotate`).
            ctx.send(to, Envelope::Server(Copy::Heartbeat(from)));
        }
        ctx.set_timer(self.config.beat(), Timer::Beat(to.0, number));
    }

    /// Handles a reset connection in both directions.
    pub(super) fn broke(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.channels.readers.remove(&peer.0).is_some() {
            // If the replica is still alive, it has to reconnect.
            ctx.send(peer, Envelope::Server(Copy::Closed));
        }
        self.lost_source(peer, ctx);
    }

    /// Reconnects to a source: immediately the first time, and after the reconnect interval otherwise.
    pub(super) fn lost_source(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&peer.0) else { return };
        if source.tries == 0 {
            self.connect(peer.0, ctx);
        } else if !std::mem::replace(&mut source.pauses, true) {
            ctx.set_timer(self.config.again, Timer::Connect(peer.0));
        }
    }

    /// Reconnects if a source has been silent for `replica_net_timeout`.
    pub(super) fn listen(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get(&site).copied() else { return };
        let (now, silence) = (ctx.elapsed(), self.config.silence);
        if now >= source.heard + silence {
            self.connect(site, ctx);
        }
        let heard = self.channels.sources.get(&site).map_or(now, |source| source.heard);
        ctx.set_timer((heard + silence).saturating_sub(now).max(1), Timer::Listen(site));
    }

    /// Sends a heartbeat to a replica whose connection has been idle for half the timeout.
    pub(super) fn beat(&mut self, to: u32, number: u64, ctx: &mut Ctx<'_, Self>) {
        let (now, pause) = (ctx.elapsed(), self.config.beat());
        let Some(reader) = self.channels.readers.get_mut(&to).filter(|reader| reader.number == number) else {
            return;
        };
        if now >= reader.at + pause {
            reader.at = now;
            ctx.send(NodeId(to), Envelope::Server(Copy::Heartbeat(reader.sent)));
        }
        ctx.set_timer(reader.at + pause - now, Timer::Beat(to, number));
    }
}
