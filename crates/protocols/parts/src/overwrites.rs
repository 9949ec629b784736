//! Counts the acknowledged writes that last-writer-wins loses.
//!
//! Timestamps cannot tell an ordinary overwrite from a loss, so each version carries its [`WriteOrigin`]. The replica that
//! accepted a write judges it, once: when it arrives, or when another version replaces it there. None of this affects a run.

use netsplit_sim::node::{Context, Message, NodeId};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

/// The series of all lost writes.
const DROPPED: &str = "dropped";
/// The series of the writes that lost to an earlier one.
const DISCARDED: &str = "discarded";

/// The replica that accepted a write, the real time, and the writes that it had seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WriteOrigin {
    replica: NodeId,
    /// The true time, whatever the replica's clock read.
    accepted_at: Nanos,
    /// The `accepted_at` of the last write to the key that the replica had received from another one.
    last_received: Option<Nanos>,
}

impl WriteOrigin {
    /// The origin of a write that this replica accepts now, while it stores the write `stored` for the key.
    pub fn new<M: Message, T: Copy, W>(
        stored: Option<Self>,
        ctx: &Context<'_, M, T, W>,
    ) -> DisplayOnly<Self> {
        let replica = ctx.me();
        let last_received =
            stored.and_then(|it| if it.replica == replica { it.last_received } else { Some(it.accepted_at) });
        DisplayOnly::new(Self { replica, accepted_at: *ctx.time_for_scene(), last_received })
    }

    /// Returns `None` if `winner` is an ordinary successor of this write.
    fn loss_to(self, winner: Self) -> Option<Loss> {
        if winner.accepted_at < self.accepted_at {
            return Some(Loss::ToEarlierWrite);
        }
        let was_seen = winner.replica == self.replica || winner.last_received >= Some(self.accepted_at);
        (!was_seen).then_some(Loss::ToConcurrentWrite)
    }
}

/// The way in which a write was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// An earlier write has a higher timestamp, because a clock was wrong.
    ToEarlierWrite,
    /// A later write was accepted by a replica that had not received this one.
    ToConcurrentWrite,
}

#[derive(Clone, Copy, Debug)]
struct UnacknowledgedWrite {
    key: u64,
    origin: WriteOrigin,
    loss: Option<Loss>,
}

/// One replica's count of its clients' lost writes. A write counts only once it has been acknowledged.
#[derive(Clone, Debug, Default)]
pub struct LostWrites {
    /// The writes that wait for a disk sync, by its ticket.
    unacknowledged: Map<u64, UnacknowledgedWrite>,
    /// The number of writes that were lost in either way.
    pub dropped: u64,
    /// The number of writes that lost to an earlier one.
    pub discarded: u64,
}

impl LostWrites {
    /// Records a client's write, which is acknowledged after the sync with this `ticket`. `is_stored` is false if the
    /// replica has kept the version that it had.
    pub fn accept(&mut self, key: u64, origin: WriteOrigin, is_stored: bool, ticket: u64) {
        let loss = (!is_stored).then_some(Loss::ToEarlierWrite);
        self.unacknowledged.insert(ticket, UnacknowledgedWrite { key, origin, loss });
    }

    /// Records that the writes up to this `ticket` have been acknowledged.
    pub fn acknowledge<M: Message, T: Copy, W>(&mut self, ticket: u64, ctx: &mut Context<'_, M, T, W>) {
        let later = self.unacknowledged.split_off(&(ticket + 1));
        let acknowledged = std::mem::replace(&mut self.unacknowledged, later);
        for loss in acknowledged.values().filter_map(|write| write.loss) {
            self.count(loss, ctx);
        }
    }

    /// Records that `winner` has replaced the stored version of `key`. Returns the loss if that was this replica's own write.
    pub fn overwrite<M: Message, T: Copy, W>(
        &mut self,
        key: u64,
        replaced: WriteOrigin,
        winner: WriteOrigin,
        ctx: &mut Context<'_, M, T, W>,
    ) -> Option<Loss> {
        let loss = replaced.loss_to(winner).filter(|_| replaced.replica == ctx.me())?;
        let waiting =
            self.unacknowledged.iter_mut().find(|(_, write)| (write.key, write.origin) == (key, replaced));
        match waiting {
            Some((_, write)) => write.loss = Some(loss),
            None => self.count(loss, ctx),
        }
        Some(loss)
    }

    fn count<M: Message, T: Copy, W>(&mut self, loss: Loss, ctx: &mut Context<'_, M, T, W>) {
        self.dropped += 1;
        ctx.count_for_scene(DROPPED);
        if loss == Loss::ToEarlierWrite {
            self.discarded += 1;
            ctx.count_for_scene(DISCARDED);
        }
    }
}
