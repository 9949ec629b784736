//! A participant owns some of the accounts, locks those that a transaction uses, and votes.
//!
//! Locks are held until the transaction ends (strict two-phase locking). A transaction waits for a lock if it
//! is older than all conflicting transactions, and aborts otherwise (wait-die: Rosenkrantz, Stearns and
//! Lewis, "System Level Concurrency Control for Distributed Database Systems", ACM TODS 3(2), 1978). No
//! transaction ever waits for an older one, so there are no deadlocks.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::node::{NodeId, NodeStatus, Storage};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::{Map, Set};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, Detail, Item, Mark, NodeView, TableRow, Text, localized};

use super::ledger::{Ledger, Prepared, Record};
use super::message::{COORDINATOR, Refusal, Task, TwoPhase, Txn, owner};
use super::scene::Recent;
use super::server::{Context, Server, Timer, txn_names};
use super::{Config, PlantedBug};
use netsplit_parts::client::{Answer, ClientMessage};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;
use netsplit_parts::names;

#[derive(Clone, Debug)]
pub struct Participant {
    config: Arc<Config>,
    me: NodeId,
    participants: u32,
    /// The number of accounts in the workload, across all participants.
    pub(super) accounts: u64,
    /// Its balances and prepared transactions.
    pub ledger: Ledger,
    /// Transactions that wait for locks.
    pub(super) waiting: Map<Txn, Task>,
    /// In-doubt transactions: it voted yes, and has had to ask for the outcome.
    pub(crate) in_doubt: Set<Txn>,
    durable: Durable<(NodeId, TwoPhase), Record>,
    /// The last commit that it could not carry out, because it had aborted the transaction (true) or has no
    /// record of it.
    pub(crate) failed_commit: Option<(Txn, bool)>,
    pub(super) recent: DisplayOnly<Recent>,
}

impl Participant {
    pub(super) fn new(config: Arc<Config>, me: NodeId, participants: u32, accounts: u64) -> Self {
        Self {
            config,
            me,
            participants,
            accounts,
            ledger: Ledger::default(),
            waiting: Map::new(),
            in_doubt: Set::new(),
            durable: Durable::default(),
            failed_commit: None,
            recent: DisplayOnly::default(),
        }
    }

    pub(super) fn owns(&self, account: u64) -> bool {
        owner(account, self.participants) == self.me
    }

    fn write(&mut self, record: Record, ctx: &mut Context<'_>) {
        self.ledger.apply(record.clone());
        self.durable.write(record, ctx);
    }

    /// Sends a message once all earlier writes are durable.
    fn send_when_durable(&mut self, to: NodeId, message: TwoPhase, ctx: &mut Context<'_>) {
        if let Some((to, message)) = self.durable.when_durable((to, message), ctx) {
            ctx.send(to, Envelope::Server(message));
        }
    }

    fn vote_no(txn: Txn, reason: Refusal, ctx: &mut Context<'_>) {
        ctx.send(COORDINATOR, Envelope::Server(TwoPhase::VoteNo(txn, reason)));
    }

    /// The transactions that hold or await a conflicting lock.
    fn conflicting_txns(&self, txn: Txn, task: Task) -> impl Iterator<Item = Txn> {
        let held = self.ledger.prepared.iter().map(|(txn, prepared)| (*txn, prepared.task));
        // Held locks do not conflict with each other, so a read that can share one of them can share all.
        let held =
            held.take_while(move |(_, other_task)| (task, *other_task) != (Task::Balances, Task::Balances));
        let candidates = held.chain(self.waiting.iter().map(|(txn, task)| (*txn, *task)));
        let conflicts = move |(other, other_task): &(Txn, Task)| {
            *other != txn && task.conflicts(*other_task, |account| self.owns(account))
        };
        candidates.filter(conflicts).map(|(other, _)| other)
    }

    fn prepare(&mut self, txn: Txn, task: Task, ctx: &mut Context<'_>) {
        if task != Task::Balances {
            self.recent.transfer = Some((txn, task));
        }
        if self.ledger.ended.contains_key(&txn) {
            return Self::vote_no(txn, Refusal::AlreadyAborted, ctx);
        }
        let others = || self.conflicting_txns(txn, task);
        let (older, is_free) = (others().find(|other| *other < txn), others().next().is_none());
        if let Some(older) = older {
            ctx.note(|| Text::new("two-phase-dies").with("txn", txn.name()).with("older", older.name()));
            Self::vote_no(txn, Refusal::OlderTransaction(older), ctx);
        } else if is_free {
            self.vote(txn, task, ctx);
        } else {
            ctx.note(|| {
                Text::new("two-phase-waits").with("txn", txn.name()).with("others", txn_names(others()))
            });
            self.waiting.insert(txn, task);
        }
    }

    /// Prepares and votes, once the transaction holds its locks.
    fn vote(&mut self, txn: Txn, task: Task, ctx: &mut Context<'_>) {
        let (mut new_balances, mut read_balances) = (Vec::new(), Vec::new());
        match task {
            Task::Transfer { from, amount, .. } if self.owns(from) && self.ledger.balance(from) < amount => {
                return Self::vote_no(txn, Refusal::InsufficientFunds, ctx);
            }
            Task::Transfer { from, to, amount } if from != to => {
                if self.owns(from) {
                    new_balances.push((from, self.ledger.balance(from) - amount));
                }
                if self.owns(to) {
                    new_balances.push((to, self.ledger.balance(to).saturating_add(amount)));
                }
            }
            Task::Transfer { .. } => {}
            Task::Balances => read_balances = self.balances(),
        }
        self.write(Record::Prepared(txn, Prepared { task, after: new_balances }), ctx);
        if task != Task::Balances {
            self.recent.prepared = Some((txn, ctx.elapsed()));
        }
        let yes = TwoPhase::VoteYes(txn, read_balances);
        if self.config.broken == PlantedBug::VoteBeforeSync {
            ctx.send(COORDINATOR, Envelope::Server(yes));
        } else {
            self.send_when_durable(COORDINATOR, yes, ctx);
        }
        ctx.set_timer(self.config.patience, Timer::Retry(txn));
    }

    /// The balances of its accounts.
    fn balances(&self) -> Vec<(u64, u64)> {
        let numbered = (0..self.accounts).filter(|account| self.owns(*account));
        let named = self.ledger.balances.range_from(&self.accounts).map(|(account, _)| *account);
        numbered.chain(named).map(|account| (account, self.ledger.balance(account))).collect()
    }

    /// The accounts that its prepared transactions have locked. A read of all balances locks every account.
    pub(super) fn locked_accounts(&self) -> Set<u64> {
        let accounts = self.ledger.prepared.values().flat_map(|prepared| match prepared.task {
            Task::Transfer { from, to, .. } => vec![from, to],
            Task::Balances => self.balances().into_iter().map(|(account, _)| account).collect(),
        });
        accounts.filter(|account| self.owns(*account)).map(|account| (account, ())).collect()
    }

    fn commit(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        if self.ledger.prepared.contains_key(&txn) {
            self.record_outcome(txn, true, ctx);
        } else if !self.ledger.may_have_forgotten(txn) {
            let ended = self.ledger.ended.get(&txn);
            if ended != Some(&true) {
                self.failed_commit = Some((txn, ended.is_some()));
            }
        }
        self.send_when_durable(COORDINATOR, TwoPhase::Ack(txn), ctx);
    }

    fn abort(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        if self.ledger.prepared.contains_key(&txn) {
            self.record_outcome(txn, false, ctx);
        } else if self.waiting.remove(&txn).is_some() {
            self.resume_waiting(ctx);
        }
    }

    fn record_outcome(&mut self, txn: Txn, is_committed: bool, ctx: &mut Context<'_>) {
        self.write(Record::Ended(txn, is_committed), ctx);
        if self.in_doubt.remove(&txn).is_some() {
            ctx.note(|| Text::new("two-phase-learns").with("txn", txn.name()));
        }
        self.resume_waiting(ctx);
    }

    /// Resumes waiting transactions after locks are released. The youngest go first, so that none ends up
    /// waiting for an older one.
    fn resume_waiting(&mut self, ctx: &mut Context<'_>) {
        let waiting: Vec<(Txn, Task)> = self.waiting.iter().rev().map(|(txn, task)| (*txn, *task)).collect();
        for (txn, task) in waiting {
            if self.conflicting_txns(txn, task).all(|other| other < txn) {
                self.waiting.remove(&txn);
                self.vote(txn, task, ctx);
            }
        }
    }

    /// Asks for the outcome of a prepared transaction after a timeout. It must not decide on its own.
    fn ask_for_outcome(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        let Some(task) = self.ledger.prepared.get(&txn).map(|prepared| prepared.task) else { return };
        if self.config.broken == PlantedBug::UnilateralAbort {
            ctx.notable(|| Text::new("two-phase-alone").with("txn", txn.name()));
            if task != Task::Balances {
                self.recent.aborted_alone = Some((txn, task));
            }
            return self.record_outcome(txn, false, ctx);
        }
        if self.in_doubt.add(txn) {
            ctx.notable(|| Text::new("two-phase-doubts").with("txn", txn.name()));
        }
        let ask = Envelope::Server(TwoPhase::DecisionRequest(txn));
        ctx.send(COORDINATOR, ask.clone());
        if self.config.cooperative {
            let me = self.me;
            ctx.send_all(task.participants(self.participants).into_iter().filter(|node| *node != me), &ask);
        }
        ctx.set_timer(self.config.patience, Timer::Retry(txn));
    }

    /// Answers a participant that is in doubt. If this one has not voted yet, it can safely abort.
    fn handle_outcome_query(&mut self, from: NodeId, txn: Txn, ctx: &mut Context<'_>) {
        if self.ledger.prepared.contains_key(&txn) || self.ledger.may_have_forgotten(txn) {
            return;
        }
        let recorded = self.ledger.ended.get(&txn).copied();
        if recorded.is_none() {
            self.write(Record::Ended(txn, false), ctx);
            if self.waiting.remove(&txn).is_some() {
                Self::vote_no(txn, Refusal::AlreadyAborted, ctx);
                self.resume_waiting(ctx);
            }
        }
        let outcome = if recorded == Some(true) { TwoPhase::Commit(txn) } else { TwoPhase::Abort(txn) };
        self.send_when_durable(from, outcome, ctx);
    }
}

impl Role<Server> for Participant {
    fn start(&mut self, disk: &Ledger, ctx: &mut Context<'_>) {
        self.ledger = disk.clone();
        let prepared: Vec<Txn> = self.ledger.prepared.keys().copied().collect();
        if ctx.incarnation() > 0 {
            ctx.note(|| Text::new("two-phase-reads-prepared").with("count", prepared.len() as u64));
        }
        for txn in prepared {
            self.ask_for_outcome(txn, ctx);
        }
    }

    fn recall(&mut self, disk: &Ledger) -> bool {
        self.ledger = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<TwoPhase>, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => {
                request.reply(Answer::Redirect(Some(COORDINATOR)), ctx);
            }
            Envelope::Server(TwoPhase::Prepare(txn, task)) => self.prepare(txn, task, ctx),
            Envelope::Server(TwoPhase::Commit(txn)) => self.commit(txn, ctx),
            Envelope::Server(TwoPhase::Abort(txn) | TwoPhase::Release(txn)) => self.abort(txn, ctx),
            Envelope::Server(TwoPhase::DecisionRequest(txn)) => self.handle_outcome_query(from, txn, ctx),
            Envelope::Client(_) | Envelope::Server(_) => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        if let Timer::Retry(txn) = timer {
            self.ask_for_outcome(txn, ctx);
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        for (to, message) in self.durable.synced(ticket) {
            ctx.send(to, Envelope::Server(message));
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<TwoPhase>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        Digest::new()
            .add(self.ledger.digest())
            .all(self.waiting.iter().map(|pair| digest::hashed(&pair)))
            .all(self.in_doubt.keys().map(digest::hashed))
            .end()
    }

    fn heap_bytes(&self) -> usize {
        256 + self.ledger.heap_bytes() + 48 * self.waiting.len()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        let (role, mark) = match (self.in_doubt.is_empty(), self.ledger.prepared.is_empty()) {
            (false, _) => ("role-in-doubt", Mark::LeaderInDoubt),
            (true, false) => ("role-prepared", Mark::Candidate),
            (true, true) => ("role-participant", Mark::None),
        };
        let mut view = NodeView::new(Body::Ring, role);
        view.mark = mark;
        if detail == Detail::Dot {
            return view;
        }
        view.caption = txn_names(self.ledger.prepared.keys().copied());
        view.items.push(Item::fact("two-phase-locks", view.caption.clone()));
        if !status.up {
            let prepared = !self.ledger.prepared.is_empty();
            let accounts = || localized("phrase-accounts", &[("number", &self.balances().len())]);
            view.caption = if prepared {
                localized("phrase-prepared", &[("transactions", &view.caption)])
            } else {
                accounts()
            };
        }
        view.items.push(Item::fact("two-phase-waiting", txn_names(self.waiting.keys().copied())));
        if detail == Detail::Full {
            let locked = self.locked_accounts();
            let rows = self.balances().into_iter();
            let rows = rows.map(|(account, balance)| TableRow {
                name: names::format_key(account),
                value: balance.to_string(),
                hue: locked.contains(&account).into(),
            });
            view.items.push(Item::Table { label: "two-phase-accounts", rows: rows.collect() });
        }
        view
    }
}
