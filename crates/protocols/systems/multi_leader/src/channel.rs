//! How a site's log reaches the others, read from `sql/rpl_replica.cc` and `sql/rpl_binlog_sender.cc` of MySQL 8.4: whoever copies
//! it connects, says from which place on, and gets all that follows. It confirms nothing, and the source remembers nobody.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::Topology;
use super::site::{Copy, Site, Timer};
use super::state::Change;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::host::Envelope;

/// Changes in a message.
const BATCH: u64 = 64;

/// Somebody who copies the log here.
#[derive(Clone, Copy, Debug)]
struct Reader {
    /// Which connection it is, of all that were ever made to this site.
    number: u64,
    /// Up to where the log was sent.
    sent: u64,
    /// When something was sent last (ns of elapsed time).
    at: Nanos,
}

/// A site whose log is copied here.
#[derive(Clone, Copy, Debug, Default)]
struct Source {
    /// When something was heard last (ns of elapsed time).
    heard: Nanos,
    /// Connections in a row of which nothing came.
    tries: u32,
    /// The next one is made after a pause.
    pauses: bool,
}

/// A site's connections.
#[derive(Clone, Debug)]
pub(super) struct Channels {
    number: u64,
    readers: Map<u32, Reader>,
    sources: Map<u32, Source>,
}

impl Channels {
    /// None yet. In a ring each site copies the one before it, in a star the first copies all others, and they copy it.
    pub(super) fn new(topology: Topology, me: u32, sites: u32) -> Self {
        let sources: Vec<u32> = match topology {
            Topology::Ring => vec![(me + sites - 1) % sites],
            Topology::Star if me > 0 => vec![0],
            Topology::AllToAll | Topology::Star => (0..sites).filter(|site| *site != me).collect(),
        };
        let sources = sources.into_iter().map(|site| (site, Source::default())).collect();
        Self { number: 0, readers: Map::new(), sources }
    }

    /// The sites whose logs are copied here.
    pub(super) fn sources(&self) -> impl Iterator<Item = u32> + '_ {
        self.sources.keys().copied()
    }

    /// Something has come from a source, and follows what is here (`next`), or else something between was lost with a connection.
    /// False where that has to be asked for.
    pub(super) fn heard(&mut self, from: NodeId, next: bool, now: Nanos) -> bool {
        let Some(source) = self.sources.get_mut(&from.0) else { return true };
        if next {
            (source.heard, source.tries) = (now, 0);
        }
        next || source.tries > 0
    }

    /// What is in the log up to there goes to all who copy it.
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
    /// Asks a source for its log, from the place on that is copied here.
    pub(super) fn connect(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&site) else { return };
        (source.heard, source.tries) = (ctx.elapsed(), source.tries + 1);
        let place = self.state.places.get(&site).copied().unwrap_or(0);
        ctx.send(NodeId(site), Envelope::Server(Copy::Dump(place)));
    }

    /// The pause is over.
    pub(super) fn connect_again(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&site) else { return };
        source.pauses = false;
        if source.tries > 0 {
            self.connect(site, ctx);
        }
    }

    /// Somebody copies the log here from this place on. Who had asked before is the same one, connected anew.
    pub(super) fn dump(&mut self, to: NodeId, from: u64, ctx: &mut Ctx<'_, Self>) {
        self.channels.number += 1;
        let (number, at) = (self.channels.number, ctx.elapsed());
        self.channels.readers.insert(to.0, Reader { number, sent: from, at });
        self.channels.send(&self.state.log, self.open, ctx);
        if from >= self.open {
            // The first event says where the log is (`Rotate`).
            ctx.send(to, Envelope::Server(Copy::Heartbeat(from)));
        }
        ctx.set_timer(self.config.beat(), Timer::Beat(to.0, number));
    }

    /// A connection broke. It is made again at once, and after a pause where nothing came of that.
    pub(super) fn broke(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        if self.channels.readers.remove(&peer.0).is_some() {
            // Whoever is there after all has to ask again.
            ctx.send(peer, Envelope::Server(Copy::Closed));
        }
        self.lost_source(peer, ctx);
    }

    /// A source sends no more on this connection.
    pub(super) fn lost_source(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get_mut(&peer.0) else { return };
        if source.tries == 0 {
            self.connect(peer.0, ctx);
        } else if !std::mem::replace(&mut source.pauses, true) {
            ctx.set_timer(self.config.again, Timer::Connect(peer.0));
        }
    }

    /// A source has not said anything for a while: whoever copies it looks whether that is too long.
    pub(super) fn listen(&mut self, site: u32, ctx: &mut Ctx<'_, Self>) {
        let Some(source) = self.channels.sources.get(&site).copied() else { return };
        let (now, silence) = (ctx.elapsed(), self.config.silence);
        if now >= source.heard + silence {
            self.connect(site, ctx);
        }
        let heard = self.channels.sources.get(&site).map_or(now, |source| source.heard);
        ctx.set_timer((heard + silence).saturating_sub(now).max(1), Timer::Listen(site));
    }

    /// Who was sent nothing for half the time that it bears silence hears that this site is there.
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
