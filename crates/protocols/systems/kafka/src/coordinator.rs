//! The transaction coordinator, which is the broker that leads the transaction log
//! (`TransactionCoordinator`). Every change to a transaction is appended to that log, and takes effect once
//! the record is committed.

use netsplit_sim::node::{Ctx, NodeId};
use netsplit_sim::small::Map;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::broker::Broker;
use super::connector::CONNECTOR;
use super::leader::Then;
use super::log::{Batch, TRANSACTIONAL};
use super::message::{Code, Kafka, Pile};
use super::producer::BACKOFF;
use super::{Member, Timer, say};

/// transaction.abort.timed.out.transaction.cleanup.interval.ms.
pub(super) const LOOK: Nanos = 10 * SECOND;

/// The producer id that a consumer uses for its transactions.
#[must_use]
pub fn producer_of(node: NodeId) -> u64 {
    TRANSACTIONAL | u64::from(node.0)
}

/// The consumer that owns a transactional producer id.
#[must_use]
pub fn node_of(producer: u64) -> NodeId {
    NodeId((producer & !TRANSACTIONAL) as u32)
}

/// The state of a producer's transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stands {
    /// No transaction is open.
    #[default]
    Idle,
    /// The transaction has added at least one partition.
    Open,
    /// The outcome is decided (`true` for commit), but some partitions still lack the marker.
    Ends(bool),
}

/// A record of the transaction log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// The producer starts this epoch, with no open transaction.
    Begins(u32),
    /// The transaction adds this partition.
    Adds(u32),
    /// The transaction commits (`true`) or aborts, and the producer moves to this epoch.
    Ends(u32, bool),
    /// All partitions have the marker.
    Done,
}

impl Change {
    /// Encodes the change as a record value.
    fn value(self) -> u64 {
        match self {
            Self::Begins(epoch) => u64::from(epoch) << 8,
            Self::Adds(partition) => u64::from(partition) << 8 | 1,
            Self::Ends(epoch, commit) => u64::from(epoch) << 8 | 2 | u64::from(commit),
            Self::Done => 4,
        }
    }

    fn of(value: u64) -> Self {
        let word = (value >> 8) as u32;
        match value & 0xff {
            0 => Self::Begins(word),
            1 => Self::Adds(word),
            4 => Self::Done,
            ends => Self::Ends(word, ends == 3),
        }
    }
}

/// The coordinator's state for one transactional producer.
#[derive(Clone, Debug, Default)]
pub struct Transaction {
    /// The producer's epoch.
    pub epoch: u32,
    /// The state of the current transaction.
    pub stands: Stands,
    /// The partitions in the transaction. Once it is decided, only those that still lack a marker.
    pub partitions: Vec<u32>,
    /// When the transaction added its first partition (ns of elapsed time).
    since: Nanos,
    /// Whether the previous transaction committed.
    last: Option<bool>,
    /// Whether a change is waiting to be committed in the transaction log.
    changes: bool,
}

impl Transaction {
    fn apply(&mut self, change: Change, now: Nanos) {
        match (change, self.stands) {
            (Change::Begins(epoch), _) => *self = Self { epoch, ..Self::default() },
            (Change::Adds(partition), _) => {
                if self.stands != Stands::Open {
                    (self.stands, self.since) = (Stands::Open, now);
                }
                if !self.partitions.contains(&partition) {
                    self.partitions.push(partition);
                }
            }
            (Change::Ends(epoch, commit), _) => (self.epoch, self.stands) = (epoch, Stands::Ends(commit)),
            (Change::Done, Stands::Ends(commit)) => {
                (self.stands, self.last) = (Stands::Idle, Some(commit));
                self.partitions.clear();
            }
            (Change::Done, _) => {}
        }
    }
}

impl Broker {
    /// Takes over as transaction coordinator by replaying the transaction log.
    pub(super) fn load_transactions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        let mut all: Map<u64, Transaction> = Map::new();
        let noted = self.replicas.get(&self.plan.transactions());
        for batch in noted.into_iter().flat_map(|replica| replica.log.iter()) {
            all.get_or_insert_with(batch.key, Transaction::default).apply(Change::of(batch.value), now);
        }
        self.transactions = all;
        self.send_markers(ctx);
    }

    /// Appends a change to the transaction log, and answers `asker` once it is committed.
    fn change(&mut self, asker: (NodeId, u64), producer: u64, change: Change, ctx: &mut Ctx<'_, Member>) {
        let batch = Batch { count: 1, key: producer, value: change.value(), ..Batch::default() };
        let pile = Pile { partition: self.plan.transactions(), batches: [batch].into() };
        match self.append(&pile, true, ctx) {
            Ok(end) => {
                if let Some(transaction) = self.transactions.get_mut(&producer) {
                    transaction.changes = true;
                }
                let waits = vec![(pile.partition, end)];
                self.delay(asker, Vec::new(), waits, Then::Changes(producer, change), ctx);
            }
            Err(code) => self.changed(asker, producer, change, code, ctx),
        }
    }

    /// Handles the outcome of appending a change. Changes that the coordinator started itself have request
    /// number 0.
    pub(super) fn changed(
        &mut self,
        (to, number): (NodeId, u64),
        producer: u64,
        change: Change,
        code: Code,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if let Some(transaction) = self.transactions.get_mut(&producer) {
            transaction.changes = false;
            if code.is_done() {
                transaction.apply(change, ctx.elapsed());
            }
        }
        match change {
            Change::Adds(_) => ctx.send(to, say(Kafka::Added(number, code))),
            Change::Begins(epoch) | Change::Ends(epoch, _) if number > 0 => {
                ctx.send(to, say(Kafka::Transacted(number, code, epoch)));
            }
            Change::Begins(_) | Change::Ends(..) => {}
            Change::Done if code.is_done() => {}
            Change::Done => self.retry_markers(ctx),
        }
        if code.is_done() && matches!(change, Change::Ends(..)) {
            self.mark(producer, ctx);
        }
    }

    /// Asks the partition leaders to write the transaction's markers, or logs its completion if none is
    /// missing.
    fn mark(&mut self, producer: u64, ctx: &mut Ctx<'_, Member>) {
        let Some(transaction) = self.transactions.get(&producer).filter(|it| !it.changes) else { return };
        let (Stands::Ends(commit), epoch) = (transaction.stands, transaction.epoch) else { return };
        if transaction.partitions.is_empty() {
            return self.change((ctx.me(), 0), producer, Change::Done, ctx);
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
                    ctx.send(NodeId(leader), say(markers));
                }
                None => self.retry_markers(ctx),
            }
        }
    }

    /// Sends the missing markers again after a backoff. One timer serves all transactions, so that retries cannot multiply.
    pub(super) fn retry_markers(&mut self, ctx: &mut Ctx<'_, Member>) {
        if !self.transactions.is_empty() && !std::mem::replace(&mut self.retries_markers, true) {
            ctx.set_timer(BACKOFF, Timer::Markers);
        }
    }

    /// Sends the missing markers of all decided transactions.
    pub(super) fn send_markers(&mut self, ctx: &mut Ctx<'_, Member>) {
        let ends = self.transactions.iter().filter(|(_, it)| matches!(it.stands, Stands::Ends(_)));
        for producer in ends.map(|(producer, _)| *producer).collect::<Vec<_>>() {
            self.mark(producer, ctx);
        }
    }

    /// Handles a leader's response to `WriteTxnMarkers`.
    pub(super) fn marked(
        &mut self,
        producer: u64,
        epoch: u32,
        codes: &[(u32, Code)],
        ctx: &mut Ctx<'_, Member>,
    ) {
        let same = |it: &&mut Transaction| it.epoch == epoch && matches!(it.stands, Stands::Ends(_));
        let Some(transaction) = self.transactions.get_mut(&producer).filter(same) else { return };
        transaction.partitions.retain(|partition| !codes.contains(&(*partition, Code::Done)));
        if codes.iter().any(|(_, code)| !code.is_done()) {
            self.retry_markers(ctx);
        } else if transaction.partitions.is_empty() {
            self.mark(producer, ctx);
        }
    }

    /// Aborts transactions that have been open for too long.
    pub(super) fn look_for_transactions(&mut self, ctx: &mut Ctx<'_, Member>) {
        let (now, most) = (ctx.elapsed(), self.plan.config.transaction);
        let late = |it: &Transaction| it.stands == Stands::Open && !it.changes && now - it.since >= most;
        let late = self.transactions.iter().filter(|(_, it)| late(it));
        for (producer, epoch) in late.map(|(producer, it)| (*producer, it.epoch)).collect::<Vec<_>>() {
            ctx.notable(|| match producer & CONNECTOR {
                0 => Text::new("kafka-aborts").with("node", node_of(producer)),
                _ => Text::new("kafka-aborts-sink"),
            });
            self.change((ctx.me(), 0), producer, Change::Ends(epoch + 2, false), ctx);
        }
        ctx.set_timer(LOOK, Timer::Transactions);
    }

    /// Handles `InitProducerId`: bumps the producer epoch, after aborting any open transaction.
    pub(super) fn begin_producer(
        &mut self,
        from: NodeId,
        number: u64,
        producer: u64,
        ctx: &mut Ctx<'_, Member>,
    ) {
        if !self.leads(self.plan.transactions()) {
            return ctx.send(from, say(Kafka::Transacted(number, Code::NotLeader, 0)));
        }
        if let Some(refusal) = self.plan.limits.refusal("kafka-refuses-timeout", &self.plan.config) {
            ctx.note(|| refusal);
            // Like INVALID_TRANSACTION_TIMEOUT, this code is fatal for a producer.
            return ctx.send(from, say(Kafka::Transacted(number, Code::Fenced, 0)));
        }
        let known = self.transactions.get_or_insert_with(producer, Transaction::default);
        let (stands, epoch, changes) = (known.stands, known.epoch, known.changes);
        if stands == Stands::Idle && !changes {
            return self.change((from, number), producer, Change::Begins(epoch + 1), ctx);
        }
        if stands == Stands::Open && !changes {
            // Skip an epoch, because the fenced producer would mistake the next one for the result of its own
            // `EndTxn`.
            self.change((ctx.me(), 0), producer, Change::Ends(epoch + 2, false), ctx);
        }
        ctx.send(from, say(Kafka::Transacted(number, Code::Concurrent, epoch)));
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
            _ if !self.leads(self.plan.transactions()) => Code::NotLeader,
            Some(known) if known.epoch == epoch => match known.stands {
                _ if known.changes => Code::Concurrent,
                Stands::Ends(_) => Code::Concurrent,
                Stands::Open if known.partitions.contains(&partition) => Code::Done,
                Stands::Idle | Stands::Open => {
                    return self.change((from, number), producer, Change::Adds(partition), ctx);
                }
            },
            _ => Code::Fenced,
        };
        ctx.send(from, say(Kafka::Added(number, code)));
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
        let (code, now) = match self.transactions.get(&producer) {
            _ if !self.leads(self.plan.transactions()) => (Code::NotLeader, 0),
            // The producer is retrying because it got no response.
            Some(known) if known.epoch == epoch + 1 => match known.stands {
                Stands::Ends(same) if same == commit => (Code::Concurrent, known.epoch),
                Stands::Idle if known.last == Some(commit) => (Code::Done, known.epoch),
                _ => (Code::Fenced, known.epoch),
            },
            Some(known) if known.epoch == epoch => match known.stands {
                _ if known.changes => (Code::Concurrent, epoch),
                Stands::Idle if commit => (Code::Fenced, epoch),
                Stands::Idle | Stands::Open => {
                    return self.change((from, number), producer, Change::Ends(epoch + 1, commit), ctx);
                }
                Stands::Ends(_) => (Code::Concurrent, epoch),
            },
            _ => (Code::Fenced, 0),
        };
        ctx.send(from, say(Kafka::Transacted(number, code, now)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_says_how_a_transaction_changed() {
        let all = [
            Change::Begins(3),
            Change::Adds(7),
            Change::Ends(4, true),
            Change::Done,
            Change::Adds(9),
            Change::Ends(5, false),
        ];
        let mut transaction = Transaction::default();
        for change in all {
            assert_eq!(Change::of(change.value()), change);
            transaction.apply(change, 1);
        }
        assert_eq!((transaction.epoch, transaction.stands), (5, Stands::Ends(false)));
        assert_eq!((&transaction.partitions[..], transaction.last), (&[9][..], Some(true)));
    }
}
