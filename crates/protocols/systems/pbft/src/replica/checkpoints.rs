//! Checkpoints, watermarks and state transfer (sections 4.3 and 4.4).

use std::sync::Arc;

use netsplit_sim::NodeId;
use netsplit_sim::view::Text;

use super::normal_case::has_executed;
use super::{Replica, send};
use crate::log::Record;
use crate::member::Ctx;
use crate::message::{Checkpoint, Pbft, Snapshot};
use crate::quorums::Signers;

impl Replica {
    /// The window spans two checkpoints, so that requests continue while the first becomes stable.
    pub(crate) fn high_watermark(&self) -> u64 {
        self.log.stable.sequence + 2 * self.config.checkpoint_interval
    }

    pub(super) fn is_in_window(&self, sequence: u64) -> bool {
        self.log.stable.sequence < sequence && sequence <= self.high_watermark()
    }

    /// Returns whether the replica knows of a stable checkpoint whose state it has yet to fetch.
    pub(crate) fn lacks_state(&self) -> bool {
        self.log.snapshot.checkpoint != self.log.stable
    }

    pub(super) fn take_checkpoint(&mut self) {
        let checkpoint = Checkpoint { sequence: self.executed, digest: self.store.digest() };
        self.unstable.push(Arc::new(Snapshot { checkpoint, store: self.store.clone() }));
        self.outbox.push(Pbft::Checkpoint(checkpoint));
    }

    pub(super) fn on_checkpoint(&mut self, from: NodeId, checkpoint: Checkpoint, ctx: &mut Ctx<'_>) {
        self.recovery.suspects_gap |= checkpoint.sequence > self.high_watermark();
        if !self.is_in_window(checkpoint.sequence) {
            return;
        }
        let signers = self.checkpoint_votes.get_or_insert_with(checkpoint, Signers::default);
        signers.add(from);
        // A replica that is only slightly behind keeps its log, which saves it a state transfer.
        if signers.count() >= self.quorum() && checkpoint.sequence <= self.executed {
            self.stabilize(checkpoint, ctx);
        }
    }

    /// Adopts a proven checkpoint, unless it is old: discards the log up to it, and moves the watermarks.
    pub(super) fn stabilize(&mut self, checkpoint: Checkpoint, ctx: &mut Ctx<'_>) {
        let sequence = checkpoint.sequence;
        if sequence <= self.log.stable.sequence {
            return;
        }
        ctx.note(|| Text::new("pbft-stabilizes").with("sequence", sequence));
        let snapshot = self.unstable.iter().find(|snapshot| snapshot.checkpoint == checkpoint).cloned();
        self.write(Record::StableCheckpoint(checkpoint, snapshot), ctx);
        self.unstable.retain(|snapshot| snapshot.checkpoint.sequence > sequence);
        self.checkpoint_votes.retain(|other, _| other.sequence > sequence);
        self.tallies.retain(|vote, _| vote.sequence > sequence);
        self.early_proposals.retain(|other, _| *other > sequence);
    }

    /// Handles an answer to a status message. The replica fetches the state from the first that offers it.
    pub(super) fn on_stable(&mut self, from: NodeId, checkpoint: Checkpoint, ctx: &mut Ctx<'_>) {
        self.stabilize(checkpoint, ctx);
        if self.lacks_state() && checkpoint == self.log.stable && !self.recovery.has_sent_fetch {
            self.recovery.has_sent_fetch = true;
            send(from, Pbft::Fetch, ctx);
        }
    }

    pub(super) fn on_state(&mut self, from: NodeId, snapshot: Arc<Snapshot>, ctx: &mut Ctx<'_>) {
        let checkpoint = snapshot.checkpoint;
        self.stabilize(checkpoint, ctx);
        if !self.lacks_state() || checkpoint != self.log.stable {
            return;
        }
        ctx.notable(|| Text::new("pbft-installs").with("sequence", checkpoint.sequence).with("source", from));
        (self.store, self.executed) = (snapshot.store.clone(), checkpoint.sequence);
        self.state_transfers += 1;
        self.write(Record::StableCheckpoint(checkpoint, Some(snapshot)), ctx);
        self.waiting.retain(|waiting| !has_executed(&self.store, waiting.command));
        self.execute_committed(ctx);
        // The messages after the checkpoint may have been beyond the old high watermark.
        self.send_status(ctx);
    }
}
