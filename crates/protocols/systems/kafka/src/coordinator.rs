//! The transaction coordinator, which is the broker that leads the transaction log
//! (`TransactionCoordinator`). Every change to a transaction is appended to that log, and takes effect once
//! the record is committed.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::broker::Broker;
use super::connector::CONNECTOR;
use super::leader::OnCommit;
use super::log::{Batch, TRANSACTIONAL};
use super::message::{Code, Kafka, PartitionRecords};
use super::producer::BACKOFF;
use super::{Member, Timer, envelope};

/// transaction.abort.timed.out.transaction.cleanup.interval.ms.
pub(super) const TRANSACTION_CLEANUP_INTERVAL: Nanos = 10 * SECOND;

/// The producer id that a consumer uses for its transactions.
pub(crate) fn producer_of(node: NodeId) -> u64 {
    TRANSACTIONAL | u64::from(node.0)
}

/// The consumer that owns a transactional producer id.
pub(crate) fn node_of(producer: u64) -> NodeId {
    NodeId((producer & !TRANSACTIONAL) as u32)
}

/// The state of a producer's transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum TransactionState {
    /// No transaction is open.
    #[default]
    Empty,
    /// The transaction has added at least one partition.
    Ongoing,
    /// The outcome is decided (`true` for commit), but some partitions still lack the marker.
    Ending(bool),
}

/// A record of the transaction log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransactionChange {
    /// The producer starts this epoch, with no open transaction.
    InitProducer(u32),
    AddPartition(u32),
    /// The transaction commits or aborts, and the producer moves to this epoch.
    End {
        epoch: u32,
        commit: bool,
    },
    /// All partitions have the marker.
    Complete,
}

impl TransactionChange {
    /// Encodes the change as a record value.
    fn encode(self) -> u64 {
        match self {
            Self::InitProducer(epoch) => u64::from(epoch) << 8,
            Self::AddPartition(partition) => u64::from(partition) << 8 | 1,
            Self::End { epoch, commit } => u64::from(epoch) << 8 | 2 | u64::from(commit),
            Self::Complete => 4,
        }
    }

    fn decode(value: u64) -> Self {
        let payload = (value >> 8) as u32;
        match value & 0xff {
            0 => Self::InitProducer(payload),
            1 => Self::AddPartition(payload),
            4 => Self::Complete,
            tag => Self::End { epoch: payload, commit: tag == 3 },
        }
    }
}

/// The coordinator's state for one transactional producer.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transaction {
    pub epoch: u32,
    pub state: TransactionState,
    /// The partitions in the transaction. Once it is decided, only those that still lack a marker.
    pub partitions: Vec<u32>,
    /// When the transaction added its first partition (ns of elapsed time).
    pub(crate) started_at: Nanos,
    previous_committed: Option<bool>,
    /// Whether a change is waiting to be committed in the transaction log.
    has_pending_change: bool,
}

impl Transaction {
    fn apply(&mut self, change: TransactionChange, now: Nanos) {
        match (change, self.state) {
            (TransactionChange::InitProducer(epoch), _) => *self = Self { epoch, ..Self::default() },
            (TransactionChange::AddPartition(partition), _) => {
                if self.state != TransactionState::Ongoing {
                    (self.state, self.started_at) = (TransactionState::Ongoing, now);
                }
                if !self.partitions.contains(&partition) {
                    self.partitions.push(partition);
                }
            }
            (TransactionChange::End { epoch, commit }, _) => {
                (self.epoch, self.state) = (epoch, TransactionState::Ending(commit))
            }
            (TransactionChange::Complete, TransactionState::Ending(commit)) => {
                (self.state, self.previous_committed) = (TransactionState::Empty, Some(commit));
                self.partitions.clear();
            }
            (TransactionChange::Complete, _) => {}
        }
    }
}

impl Broker {
    /// Takes over as transaction coordinator by replaying the transaction log.
    pub(super) fn load_transactions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let mut transactions: Map<u64, Transaction> = Map::new();
        let replica = self.replicas.get(&self.plan.transaction_partition());
        for batch in replica.into_iter().flat_map(|replica| replica.log.iter()) {
            transactions
                .get_or_insert_with(batch.key, Transaction::default)
                .apply(TransactionChange::decode(batch.value), now);
        }
        self.transactions = transactions;
        self.send_markers(ctx);
    }

    /// Appends a change to the transaction log, and answers `requester` once it is committed.
    fn append_transaction_change(
        &mut self,
        requester: (NodeId, u64),
        producer: u64,
        change: TransactionChange,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let batch = Batch::internal(producer, change.encode());
        let records =
            PartitionRecords { partition: self.plan.transaction_partition(), batches: [batch].into() };
        match self.append(&records, true, ctx) {
            Ok(end) => {
                if let Some(transaction) = self.transactions.get_mut(&producer) {
                    transaction.has_pending_change = true;
                }
                let on_commit = OnCommit::ApplyTransactionChange(producer, change);
                self.respond_at(requester, records.partition, end, on_commit, ctx);
            }
            Err(code) => self.finish_transaction_change(requester, producer, change, code, ctx),
        }
    }

    /// Handles the outcome of appending a change. Changes that the coordinator started itself have request
    /// number 0.
    pub(super) fn finish_transaction_change(
        &mut self,
        (to, number): (NodeId, u64),
        producer: u64,
        change: TransactionChange,
        code: Code,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if let Some(transaction) = self.transactions.get_mut(&producer) {
            transaction.has_pending_change = false;
            if code.is_done() {
                transaction.apply(change, ctx.elapsed());
            }
        }
        match change {
            TransactionChange::AddPartition(_) => {
                ctx.send(to, envelope(Kafka::AddPartitionsToTxnResponse(number, code)))
            }
            TransactionChange::InitProducer(epoch) | TransactionChange::End { epoch, .. } if number > 0 => {
                ctx.send(to, envelope(Kafka::TxnResponse(number, code, epoch)));
            }
            TransactionChange::InitProducer(_) | TransactionChange::End { .. } => {}
            TransactionChange::Complete if code.is_done() => {}
            TransactionChange::Complete => self.retry_markers(ctx),
        }
        if code.is_done() && matches!(change, TransactionChange::End { .. }) {
            self.send_markers_of(producer, ctx);
        }
    }

    /// Asks the partition leaders to write the transaction's markers, or logs its completion if none is
    /// missing.
    fn send_markers_of(&mut self, producer: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(transaction) =
            self.transactions.get(&producer).filter(|transaction| !transaction.has_pending_change)
        else {
            return;
        };
        let (TransactionState::Ending(commit), epoch) = (transaction.state, transaction.epoch) else {
            return;
        };
        if transaction.partitions.is_empty() {
            return self.append_transaction_change((ctx.me(), 0), producer, TransactionChange::Complete, ctx);
        }
        let mut leaders: Map<Option<u32>, Vec<u32>> = Map::new();
        for partition in &transaction.partitions {
            let leader = self.image.partitions[*partition as usize].leader;
            leaders.get_or_insert_with(leader, Vec::new).push(*partition);
        }
        for (leader, partitions) in leaders {
            match leader {
                Some(leader) => {
                    let markers = Kafka::WriteTxnMarkers(producer, epoch, commit, partitions.into());
                    ctx.send(NodeId(leader), envelope(markers));
                }
                None => self.retry_markers(ctx),
            }
        }
    }

    /// Sends the missing markers again after a backoff. One timer serves all transactions, so that retries cannot multiply.
    pub(super) fn retry_markers(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.transactions.is_empty() && !self.retries_markers {
            self.retries_markers = true;
            ctx.set_timer(BACKOFF, Timer::ResendTxnMarkers);
        }
    }

    /// Sends the missing markers of all decided transactions.
    pub(super) fn send_markers(&mut self, ctx: &mut Ctx<'_, Member>) {
        let decided = self
            .transactions
            .iter()
            .filter(|(_, transaction)| matches!(transaction.state, TransactionState::Ending(_)));
        for producer in decided.map(|(producer, _)| *producer).collect::<Vec<_>>() {
            self.send_markers_of(producer, ctx);
        }
    }

    /// Handles a leader's response to `WriteTxnMarkers`.
    pub(super) fn handle_markers_response(
        &mut self,
        producer: u64,
        epoch: u32,
        codes: &[(u32, Code)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let awaits_these_markers = |transaction: &&mut Transaction| {
            transaction.epoch == epoch && matches!(transaction.state, TransactionState::Ending(_))
        };
        let Some(transaction) = self.transactions.get_mut(&producer).filter(awaits_these_markers) else {
            return;
        };
        transaction.partitions.retain(|partition| !codes.contains(&(*partition, Code::NoError)));
        if codes.iter().any(|(_, code)| !code.is_done()) {
            self.retry_markers(ctx);
        } else if transaction.partitions.is_empty() {
            self.send_markers_of(producer, ctx);
        }
    }

    /// Aborts a producer's open transaction. It skips an epoch, because the fenced producer would mistake the next one
    /// for the result of its own `EndTxn`.
    fn abort_and_fence(&mut self, producer: u64, epoch: u32, ctx: &mut Ctx<'_, Member>) {
        let abort = TransactionChange::End { epoch: epoch + 2, commit: false };
        self.append_transaction_change((ctx.me(), 0), producer, abort, ctx);
    }

    /// Aborts transactions that have been open for too long.
    pub(super) fn abort_timed_out_transactions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, timeout) = (ctx.elapsed(), self.plan.config.transaction);
        let has_timed_out = |transaction: &Transaction| {
            transaction.state == TransactionState::Ongoing
                && !transaction.has_pending_change
                && now - transaction.started_at >= timeout
        };
        let timed_out = self.transactions.iter().filter(|(_, transaction)| has_timed_out(transaction));
        for (producer, epoch) in
            timed_out.map(|(producer, transaction)| (*producer, transaction.epoch)).collect::<Vec<_>>()
        {
            ctx.notable(|| match producer & CONNECTOR {
                0 => Text::new("kafka-aborts").with("node", node_of(producer)),
                _ => Text::new("kafka-aborts-sink"),
            });
            self.abort_and_fence(producer, epoch, ctx);
        }
        ctx.set_timer(TRANSACTION_CLEANUP_INTERVAL, Timer::AbortTimedOutTransactions);
    }

    /// Handles `InitProducerId`: bumps the producer epoch, after aborting any open transaction.
    pub(super) fn init_producer_id(
        &mut self,
        from: NodeId,
        number: u64,
        producer: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if !self.leads(self.plan.transaction_partition()) {
            return ctx.send(from, envelope(Kafka::TxnResponse(number, Code::NotLeader, 0)));
        }
        if let Some(refusal) = self.plan.limits.refusal("kafka-refuses-timeout", &self.plan.config) {
            ctx.note(|| refusal);
            // Like INVALID_TRANSACTION_TIMEOUT, this code is fatal for a producer.
            return ctx.send(from, envelope(Kafka::TxnResponse(number, Code::ProducerFenced, 0)));
        }
        let transaction = self.transactions.get_or_insert_with(producer, Transaction::default);
        let (state, epoch, has_pending_change) =
            (transaction.state, transaction.epoch, transaction.has_pending_change);
        if state == TransactionState::Empty && !has_pending_change {
            let change = TransactionChange::InitProducer(epoch + 1);
            return self.append_transaction_change((from, number), producer, change, ctx);
        }
        if state == TransactionState::Ongoing && !has_pending_change {
            self.abort_and_fence(producer, epoch, ctx);
        }
        ctx.send(from, envelope(Kafka::TxnResponse(number, Code::ConcurrentTransactions, epoch)));
    }

    /// Handles a leader's request to add a partition to a producer's transaction.
    pub(super) fn add_partition(
        &mut self,
        (from, number): (NodeId, u64),
        producer: u64,
        epoch: u32,
        partition: u32,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let code = match self.transactions.get(&producer) {
            _ if !self.leads(self.plan.transaction_partition()) => Code::NotLeader,
            Some(transaction) if transaction.epoch == epoch => match transaction.state {
                _ if transaction.has_pending_change => Code::ConcurrentTransactions,
                TransactionState::Ending(_) => Code::ConcurrentTransactions,
                TransactionState::Ongoing if transaction.partitions.contains(&partition) => Code::NoError,
                TransactionState::Empty | TransactionState::Ongoing => {
                    let change = TransactionChange::AddPartition(partition);
                    return self.append_transaction_change((from, number), producer, change, ctx);
                }
            },
            _ => Code::ProducerFenced,
        };
        ctx.send(from, envelope(Kafka::AddPartitionsToTxnResponse(number, code)));
    }

    /// Handles a producer's request to commit or abort its transaction.
    pub(super) fn end_transaction(
        &mut self,
        (from, number): (NodeId, u64),
        producer: u64,
        epoch: u32,
        commit: bool,
        ctx: &mut Ctx<'_, Member>,
    ) {
        let (code, current_epoch) = match self.transactions.get(&producer) {
            _ if !self.leads(self.plan.transaction_partition()) => (Code::NotLeader, 0),
            // The producer is retrying because it got no response.
            Some(transaction) if transaction.epoch == epoch + 1 => match transaction.state {
                TransactionState::Ending(decided_commit) if decided_commit == commit => {
                    (Code::ConcurrentTransactions, transaction.epoch)
                }
                TransactionState::Empty if transaction.previous_committed == Some(commit) => {
                    (Code::NoError, transaction.epoch)
                }
                _ => (Code::ProducerFenced, transaction.epoch),
            },
            Some(transaction) if transaction.epoch == epoch => match transaction.state {
                _ if transaction.has_pending_change => (Code::ConcurrentTransactions, epoch),
                TransactionState::Empty if commit => (Code::ProducerFenced, epoch),
                TransactionState::Empty | TransactionState::Ongoing => {
                    let change = TransactionChange::End { epoch: epoch + 1, commit };
                    return self.append_transaction_change((from, number), producer, change, ctx);
                }
                TransactionState::Ending(_) => (Code::ConcurrentTransactions, epoch),
            },
            _ => (Code::ProducerFenced, 0),
        };
        ctx.send(from, envelope(Kafka::TxnResponse(number, code, current_epoch)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn transaction_changes_round_trip_and_apply_in_order() {
        let changes = [
            TransactionChange::InitProducer(3),
            TransactionChange::AddPartition(7),
            TransactionChange::End { epoch: 4, commit: true },
            TransactionChange::Complete,
            TransactionChange::AddPartition(9),
            TransactionChange::End { epoch: 5, commit: false },
        ];
        let mut transaction = Transaction::default();
        for change in changes {
            assert_eq!(TransactionChange::decode(change.encode()), change);
            transaction.apply(change, 1);
        }
        assert_eq!((transaction.epoch, transaction.state), (5, TransactionState::Ending(false)));
        assert_eq!((&transaction.partitions[..], transaction.previous_committed), (&[9][..], Some(true)));
    }
}
