//! The coordinator collects votes, logs its decision, and sends it to the participants.
//!
//! It uses presumed abort: only commits are logged, and a transaction that is neither active nor logged is
//! reported as aborted.
//!
//! [`crate::participant`] explains *wait-die*, the rule that makes a transaction abort and retry.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Conditional, Function};
use netsplit_sim::node::{NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, Detail, Item, Mark, NodeView, Text, localized};

use super::Config;
use super::ledger::{Ledger, Record};
use super::message::{Refusal, Task, TwoPhase, Txn};
use super::server::{Context, Server, Timer, txn_names};
use netsplit_parts::client::{Answer, ClientMessage, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// A transaction's progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    /// Waiting for votes from these participants.
    Voting(Vec<NodeId>),
    /// Aborted by wait-die, and retried once this other transaction has finished.
    WaitingFor(Txn),
    /// All voted yes, and the commit record is being synced.
    Deciding,
}

/// A transaction whose client is waiting.
#[derive(Clone, Debug, Hash)]
pub(super) struct ActiveTxn {
    pub(super) txn: Txn,
    request: Request,
    pub(super) task: Task,
    pub(super) phase: Phase,
    /// The older transaction that last forced it to abort.
    blocked_by: Option<Txn>,
    /// The `(account, balance)` pairs read so far.
    balances: Vec<(u64, u64)>,
    /// When its vote timeout started (elapsed ns).
    pub(crate) began: DisplayOnly<Nanos>,
}

#[derive(Clone, Debug)]
pub struct Coordinator {
    pub(crate) config: Arc<Config>,
    participants: u32,
    /// The number of transactions started since the last restart.
    started_count: u32,
    /// Active transactions, by age.
    pub(super) active: Map<(u32, u32), ActiveTxn>,
    /// For each commit, the participants that have not acknowledged it.
    unacked: Map<Txn, Vec<NodeId>>,
    pub(super) ledger: Ledger,
    durable: Durable<Txn, Record>,
}

impl Coordinator {
    pub(super) fn new(config: Arc<Config>, participants: u32) -> Self {
        Self {
            config,
            participants,
            started_count: 0,
            active: Map::new(),
            unacked: Map::new(),
            ledger: Ledger::default(),
            durable: Durable::default(),
        }
    }

    fn write(&mut self, record: Record, ctx: &mut Context<'_>) {
        self.ledger.apply(record.clone());
        self.durable.write(record, ctx);
    }

    fn handle_request(&mut self, request: Request, ctx: &mut Context<'_>) {
        let operation = request.operation;
        let task = match operation.function {
            Function::Transfer => {
                Task::Transfer { from: operation.key, to: operation.expected, amount: operation.value }
            }
            Function::Balances => Task::Balances,
            _ => return request.reply(Answer::Refused(Cause::Error), ctx),
        };
        self.started_count += 1;
        let txn = Txn { incarnation: ctx.incarnation(), number: self.started_count, attempt: 0 };
        let (phase, began) = (Phase::Voting(Vec::new()), DisplayOnly::new(ctx.elapsed()));
        self.active.insert(
            txn.age(),
            ActiveTxn { txn, request, task, phase, blocked_by: None, balances: Vec::new(), began },
        );
        ctx.set_timer(self.config.timeout, Timer::VoteTimeout(txn));
        self.prepare(txn, ctx);
    }

    /// Starts phase 1 by asking for votes.
    fn prepare(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        let Some(active) = self.active.get_mut(&txn.age()) else { return };
        let participants = active.task.participants(self.participants);
        ctx.send_all(participants.iter().copied(), &Envelope::Server(TwoPhase::Prepare(txn, active.task)));
        active.phase = Phase::Voting(participants);
    }

    /// The active transaction, if `txn` is its current attempt.
    pub(super) fn active_attempt(&self, txn: Txn) -> Option<&ActiveTxn> {
        self.active.get(&txn.age()).filter(|active| active.txn == txn)
    }

    fn handle_yes(&mut self, from: NodeId, txn: Txn, balances: Vec<(u64, u64)>, ctx: &mut Context<'_>) {
        let Some(active) = self.active.get_mut(&txn.age()).filter(|active| active.txn == txn) else { return };
        let Phase::Voting(missing) = &mut active.phase else { return };
        missing.retain(|node| *node != from);
        active.balances.extend(balances);
        if !missing.is_empty() {
            return;
        }
        let task = active.task;
        if task == Task::Balances {
            let by_account: Map<u64, u64> = active.balances.drain(..).collect();
            let encoded: Vec<u64> =
                by_account.iter().flat_map(|(account, balance)| [*account, *balance]).collect();
            // A read-only transaction needs no decision, so just release its locks.
            let list = ctx.store_list(&encoded);
            return self.finish(txn, Answer::Ok(Some(list)), ctx);
        }
        active.phase = Phase::Deciding;
        self.write(Record::Committed(txn, task), ctx);
        if let Some(txn) = self.durable.when_durable(txn, ctx) {
            self.on_commit_durable(txn, ctx);
        }
    }

    /// Starts phase 2, once the commit record is durable.
    fn on_commit_durable(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        ctx.note(|| Text::new("two-phase-commits").with("txn", txn.name()));
        if let Some(active) = self.active.remove(&txn.age()) {
            active.request.reply(Answer::Ok(Conditional::APPLIED), ctx);
        }
        self.send_commit(txn, ctx);
        self.retry_waiting_for(txn, ctx);
    }

    /// Sends the commit to the participants, repeatedly until all have acknowledged it.
    fn send_commit(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        let Some(task) = self.ledger.committed.get(&txn) else { return };
        let participants = self.unacked.get_or_insert_with(txn, || task.participants(self.participants));
        ctx.send_all(participants.iter().copied(), &Envelope::Server(TwoPhase::Commit(txn)));
        ctx.set_timer(self.config.patience, Timer::Retry(txn));
    }

    fn handle_ack(&mut self, from: NodeId, txn: Txn, ctx: &mut Context<'_>) {
        let Some(missing) = self.unacked.get_mut(&txn) else { return };
        missing.retain(|node| *node != from);
        if missing.is_empty() {
            self.unacked.remove(&txn);
            // No participant will ask again. If this record is lost, the commit is simply resent.
            self.write(Record::Acknowledged(txn), ctx);
        }
    }

    fn handle_no(&mut self, from: NodeId, txn: Txn, reason: Refusal, ctx: &mut Context<'_>) {
        let Some(active) = self.active_attempt(txn).filter(|active| active.phase != Phase::Deciding) else {
            return;
        };
        let Refusal::OlderTransaction(blocker) = reason else {
            let lacks_funds = reason == Refusal::InsufficientFunds;
            let answer = if lacks_funds {
                Answer::Ok(Conditional::DECLINED)
            } else {
                Answer::Refused(Cause::Unavailable)
            };
            return self.finish(txn, answer, ctx);
        };
        let others = active.task.participants(self.participants).into_iter().filter(|node| *node != from);
        ctx.send_all(others, &Envelope::Server(TwoPhase::Abort(txn)));
        let is_blocker_active = self.active_attempt(blocker).is_some();
        let Some(active) = self.active.get_mut(&txn.age()) else { return };
        let is_blocked_again = active.blocked_by == Some(blocker);
        active.blocked_by = Some(blocker);
        active.txn.attempt += 1;
        active.balances.clear();
        active.phase = Phase::WaitingFor(blocker);
        let next = active.txn;
        if !is_blocker_active {
            // The older transaction has finished. If it blocks this one a second time, its outcome was lost,
            // so resend it.
            if is_blocked_again {
                self.send_outcome(from, blocker, ctx);
            }
            self.prepare(next, ctx);
        }
        self.retry_waiting_for(txn, ctx);
    }

    /// Ends a transaction without committing anything, and replies to its client.
    fn finish(&mut self, txn: Txn, answer: Answer, ctx: &mut Context<'_>) {
        let Some(active) = self.active.remove(&txn.age()) else { return };
        if let Phase::Voting(_) = active.phase {
            let is_successful_read = matches!(answer, Answer::Ok(Some(_))) && active.task == Task::Balances;
            let message =
                if is_successful_read { TwoPhase::Release(active.txn) } else { TwoPhase::Abort(active.txn) };
            ctx.send_all(active.task.participants(self.participants), &Envelope::Server(message));
        }
        if let Answer::Refused(_) = answer {
            ctx.note(|| Text::new("two-phase-aborts").with("txn", txn.name()));
        }
        active.request.reply(answer, ctx);
        self.retry_waiting_for(active.txn, ctx);
    }

    /// Retries the transactions that were waiting for this one.
    fn retry_waiting_for(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        let waiting = self.active.values().filter(|active| active.phase == Phase::WaitingFor(txn));
        let waiting: Vec<Txn> = waiting.map(|active| active.txn).collect();
        for next in waiting {
            self.prepare(next, ctx);
        }
    }

    /// Tells a participant a transaction's outcome, if it has one.
    fn send_outcome(&mut self, to: NodeId, txn: Txn, ctx: &mut Context<'_>) {
        if self.active_attempt(txn).is_none() {
            let is_committed = self.ledger.committed.contains_key(&txn);
            let outcome = if is_committed { TwoPhase::Commit(txn) } else { TwoPhase::Abort(txn) };
            ctx.send(to, Envelope::Server(outcome));
        }
    }
}

impl Role<Server> for Coordinator {
    fn start(&mut self, disk: &Ledger, ctx: &mut Context<'_>) {
        self.ledger = disk.clone();
        let committed: Vec<Txn> = self.ledger.committed.keys().copied().collect();
        if ctx.incarnation() > 0 {
            ctx.note(|| Text::new("two-phase-reads-commits").with("count", committed.len() as u64));
        }
        for txn in committed {
            self.send_commit(txn, ctx);
        }
    }

    fn recall(&mut self, disk: &Ledger) -> bool {
        self.ledger = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<TwoPhase>, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.handle_request(request, ctx),
            Envelope::Server(TwoPhase::VoteYes(txn, balances)) => self.handle_yes(from, txn, balances, ctx),
            Envelope::Server(TwoPhase::VoteNo(txn, reason)) => self.handle_no(from, txn, reason, ctx),
            Envelope::Server(TwoPhase::Ack(txn)) => self.handle_ack(from, txn, ctx),
            Envelope::Server(TwoPhase::DecisionRequest(txn)) => self.send_outcome(from, txn, ctx),
            Envelope::Client(_) | Envelope::Server(_) => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        match timer {
            Timer::VoteTimeout(txn) => {
                if self.active.get(&txn.age()).is_some_and(|active| active.phase != Phase::Deciding) {
                    self.finish(txn, Answer::Refused(Cause::Unavailable), ctx);
                }
            }
            Timer::Retry(txn) => self.send_commit(txn, ctx),
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        for txn in self.durable.synced(ticket) {
            self.on_commit_durable(txn, ctx);
        }
    }

    /// Aborts transactions that need this peer's vote, because the prepare request may have been lost.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        let awaits_peer =
            |active: &&ActiveTxn| matches!(&active.phase, Phase::Voting(missing) if missing.contains(&peer));
        let lost: Vec<Txn> = self.active.values().filter(awaits_peer).map(|active| active.txn).collect();
        for txn in lost {
            self.finish(txn, Answer::Refused(Cause::Unavailable), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<TwoPhase>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        Digest::new()
            .add(u64::from(self.started_count))
            .all(self.active.values().map(digest::hashed))
            .all(self.unacked.iter().map(|pair| digest::hashed(&pair)))
            .add(self.ledger.digest())
            .end()
    }

    fn heap_bytes(&self) -> usize {
        256 * self.active.len() + 48 * self.unacked.len() + self.ledger.heap_bytes()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Balancer, "role-coordinator");
        view.mark = Mark::Leader;
        if detail > Detail::Dot {
            if !status.up {
                let committed = txn_names(self.ledger.committed.keys().copied());
                let is_empty = committed.is_empty();
                view.caption = if is_empty {
                    localized("phrase-no-open-commit", &[])
                } else {
                    localized("phrase-committed", &[("number", &committed)])
                };
            }
            view.items
                .push(Item::fact("two-phase-open", txn_names(self.active.values().map(|active| active.txn))));
            view.items
                .push(Item::fact("two-phase-decided", txn_names(self.ledger.committed.keys().copied())));
        }
        view
    }
}
