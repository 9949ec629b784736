//! A leader's part in transactions. Before it accepts a transaction's first write to a partition, it asks the
//! coordinator to add that partition (`AddPartitionsToTxnManager`). It also writes the commit and abort
//! markers.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::broker::Broker;
use super::leader::Then;
use super::log::Batch;
use super::message::{Code, Kafka, Pile};
use super::{Member, Mistake, Timer, say};

/// add.partitions.to.txn.retry.backoff.ms.
const SOON: Nanos = 20 * MILLISECOND;

/// A request that waits for the coordinator.
#[derive(Clone, Debug)]
pub struct Held {
    from: NodeId,
    request: Kafka,
    producer: u64,
    epoch: u32,
    partition: u32,
    /// The broker that was asked.
    asked: Option<u32>,
}

impl Broker {
    /// Whether a transactional write can be handled now. If not, holds the request and asks the coordinator
    /// to add the partition.
    pub(super) fn knows(
        &mut self,
        from: NodeId,
        request: &Kafka,
        (producer, epoch, partition): (u64, u32, u32),
        ctx: &mut Ctx<'_, Member>,
    ) -> bool {
        if !self.leads(partition) || self.granted.get(&(partition, producer)) == Some(&epoch) {
            return true;
        }
        let id = self.number();
        let request = request.clone();
        self.held.insert(id, Held { from, request, producer, epoch, partition, asked: None });
        self.verify(id, ctx);
        false
    }

    /// Sends `AddPartitionsToTxn` for a held request.
    pub(super) fn verify(&mut self, id: u64, ctx: &mut Ctx<'_, Member>) {
        let leader = self.image.partitions[self.plan.transactions() as usize].leader;
        let Some(held) = self.held.get_mut(&id) else { return };
        held.asked = leader;
        match leader {
            Some(leader) => {
                let &mut Held { producer, epoch, partition, .. } = held;
                ctx.send(NodeId(leader), say(Kafka::AddPartitionsToTxn(id, producer, epoch, partition)));
            }
            None => _ = ctx.set_timer(SOON, Timer::Verify(id)),
        }
    }

    /// Asks again for the held requests if the transaction coordinator has moved.
    pub(super) fn verify_with_new_coordinator(&self, ctx: &mut Ctx<'_, Member>) {
        let coordinator = || self.image.partitions[self.plan.transactions() as usize].leader;
        for (id, _) in
            self.held.iter().filter(|(_, held)| held.asked.is_some() && held.asked != coordinator())
        {
            ctx.set_timer(SOON, Timer::Verify(*id));
        }
    }

    /// Handles the coordinator's response to `AddPartitionsToTxn`.
    pub(super) fn verified(&mut self, id: u64, code: Code, ctx: &mut Ctx<'_, Member>) {
        if matches!(code, Code::Concurrent | Code::NotLeader | Code::TooFew | Code::TooFewAfter) {
            ctx.set_timer(SOON, Timer::Verify(id));
            return;
        }
        let Some(Held { from, request, producer, epoch, partition, .. }) = self.held.remove(&id) else {
            return;
        };
        let zombie = code == Code::Fenced && self.plan.config.broken == Mistake::Zombies;
        if code.is_done() || zombie {
            self.granted.insert((partition, producer), epoch);
            return self.serve(from, request, ctx);
        }
        let answer = match request {
            Kafka::Produce(number, _) => Kafka::Produced(number, [(partition, code)].into()),
            Kafka::TxnOffsetCommit { number, .. } => Kafka::CommitDone(number, code),
            _ => return,
        };
        ctx.send(from, say(answer));
    }

    /// Retries the verifications that were sent to a broker whose connection has failed.
    pub(super) fn unverified(&mut self, peer: NodeId, ctx: &mut Ctx<'_, Member>) {
        for (id, _) in self.held.iter().filter(|(_, held)| held.asked == Some(peer.0)) {
            ctx.set_timer(SOON, Timer::Verify(*id));
        }
    }

    /// Writes the marker that ends a producer's transaction.
    pub(super) fn write_markers(
        &mut self,
        from: NodeId,
        (producer, epoch, commit): (u64, u32, bool),
        partitions: &[u32],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (mut codes, mut waits) = (Vec::new(), Vec::new());
        for partition in partitions {
            let batches = [Batch::marks(producer, epoch, commit)].into();
            match self.append(&Pile { partition: *partition, batches }, true, ctx) {
                Ok(end) => waits.push((*partition, end)),
                Err(code) => codes.push((*partition, code)),
            }
        }
        if waits.is_empty() {
            ctx.send(from, say(Kafka::Marked(producer, epoch, codes.into())));
        } else {
            self.delay((from, 0), codes, waits, Then::Marks(producer, epoch, commit), ctx);
        }
    }
}
