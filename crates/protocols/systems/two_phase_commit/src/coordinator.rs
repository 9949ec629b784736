//! The coordinator collects votes, logs its decision, and sends it to the participants.
//!
//! It uses presumed abort: only commits are logged, and a transaction that is neither active nor logged is
//! reported as aborted.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::{NodeId, NodeStatus, Storage};
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Body, Detail, Item, Mark, NodeView, Text, localized};

use super::Config;
use super::books::{Books, Record};
use super::message::{Refusal, Task, TwoPhase, Txn};
use super::server::{Context, Server, Timer, names};
use netsplit_parts::client::{Answer, ClientMessage, Reply, Request};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// A transaction's progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    /// Waiting for votes from these participants.
    Voting(Vec<NodeId>),
    /// Aborted by wait-die, and retried once this other transaction has finished.
    Behind(Txn),
    /// All voted yes, and the commit record is being synced.
    Deciding,
}

/// A transaction whose client is waiting.
#[derive(Clone, Debug, Hash)]
pub(super) struct Open {
    pub(super) txn: Txn,
    request: Request,
    pub(super) task: Task,
    pub(super) phase: Phase,
    /// The older transaction that last forced it to abort.
    obstacle: Option<Txn>,
    /// The balances read so far.
    seen: Vec<(u64, u64)>,
}

/// The coordinator.
#[derive(Clone, Debug)]
pub struct Coordinator {
    config: Arc<Config>,
    participants: u32,
    /// The number of transactions started since the last restart.
    count: u32,
    /// Active transactions, by age.
    pub(super) open: Map<(u32, u32), Open>,
    /// For each commit, the participants that have not acknowledged it.
    missing: Map<Txn, Vec<NodeId>>,
    pub(super) books: Books,
    durable: Durable<Txn, Record>,
}

impl Coordinator {
    pub(super) fn new(config: Arc<Config>, participants: u32) -> Self {
        Self {
            config,
            participants,
            count: 0,
            open: Map::new(),
            missing: Map::new(),
            books: Books::default(),
            durable: Durable::default(),
        }
    }

    fn write(&mut self, record: Record, ctx: &mut Context<'_>) {
        self.books.apply(record.clone());
        self.durable.write(record, ctx);
    }

    fn request(&mut self, request: Request, ctx: &mut Context<'_>) {
        let asked = request.operation;
        let task = match asked.function {
            Function::Transfer => Task::Transfer { from: asked.key, to: asked.expected, amount: asked.value },
            Function::Balances => Task::Balances,
            _ => return answer(&request, Answer::Refused(Cause::Error), ctx),
        };
        self.count += 1;
        let txn = Txn { life: ctx.incarnation(), number: self.count, attempt: 0 };
        let phase = Phase::Voting(Vec::new());
        self.open.insert(txn.age(), Open { txn, request, task, phase, obstacle: None, seen: Vec::new() });
        ctx.set_timer(self.config.timeout, Timer::Patience(txn));
        self.prepare(txn, ctx);
    }

    /// Starts phase 1 by asking for votes.
    fn prepare(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        let Some(open) = self.open.get_mut(&txn.age()) else { return };
        let parts = open.task.parts(self.participants);
        ctx.send_all(parts.iter().copied(), &Envelope::Server(TwoPhase::Prepare(txn, open.task)));
        open.phase = Phase::Voting(parts);
    }

    /// The active transaction, if `txn` is its current attempt.
    pub(super) fn under_way(&self, txn: Txn) -> Option<&Open> {
        self.open.get(&txn.age()).filter(|open| open.txn == txn)
    }

    fn yes(&mut self, from: NodeId, txn: Txn, seen: Vec<(u64, u64)>, ctx: &mut Context<'_>) {
        let Some(open) = self.open.get_mut(&txn.age()).filter(|open| open.txn == txn) else { return };
        let Phase::Voting(missing) = &mut open.phase else { return };
        missing.retain(|node| *node != from);
        open.seen.extend(seen);
        if !missing.is_empty() {
            return;
        }
        let task = open.task;
        if task == Task::Balances {
            let all: Map<u64, u64> = open.seen.drain(..).collect();
            let all: Vec<u64> = all.iter().flat_map(|(account, has)| [*account, *has]).collect();
            // A read-only transaction needs no decision, so just release its locks.
            let list = ctx.store_list(&all);
            return self.end(txn, Answer::Ok(Some(list)), ctx);
        }
        open.phase = Phase::Deciding;
        self.write(Record::Committed(txn, task), ctx);
        if let Some(txn) = self.durable.when_durable(txn, ctx) {
            self.committed(txn, ctx);
        }
    }

    /// Starts phase 2, once the commit record is durable.
    fn committed(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        ctx.note(|| Text::new("two-phase-commits").with("txn", txn.name()));
        if let Some(open) = self.open.remove(&txn.age()) {
            answer(&open.request, Answer::Ok(Some(1)), ctx);
        }
        self.announce(txn, ctx);
        self.over(txn, ctx);
    }

    /// Sends the commit to the participants, repeatedly until all have acknowledged it.
    fn announce(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        let Some(task) = self.books.committed.get(&txn) else { return };
        let parts = self.missing.get_or_insert_with(txn, || task.parts(self.participants));
        ctx.send_all(parts.iter().copied(), &Envelope::Server(TwoPhase::Commit(txn)));
        ctx.set_timer(self.config.patience, Timer::Doubt(txn));
    }

    fn acknowledged(&mut self, from: NodeId, txn: Txn, ctx: &mut Context<'_>) {
        let Some(missing) = self.missing.get_mut(&txn) else { return };
        missing.retain(|node| *node != from);
        if missing.is_empty() {
            self.missing.remove(&txn);
            // No participant will ask again. If this record is lost, the commit is simply resent.
            self.write(Record::Acknowledged(txn), ctx);
        }
    }

    fn no(&mut self, from: NodeId, txn: Txn, why: Refusal, ctx: &mut Context<'_>) {
        let Some(open) = self.under_way(txn).filter(|open| open.phase != Phase::Deciding) else { return };
        let Refusal::Older(other) = why else {
            let short = why == Refusal::Short;
            let said = if short { Answer::Ok(Some(0)) } else { Answer::Refused(Cause::Unavailable) };
            return self.end(txn, said, ctx);
        };
        let others = open.task.parts(self.participants).into_iter().filter(|node| *node != from);
        ctx.send_all(others, &Envelope::Server(TwoPhase::Abort(txn)));
        let waits = self.under_way(other).is_some();
        let Some(open) = self.open.get_mut(&txn.age()) else { return };
        let again = open.obstacle.replace(other) == Some(other);
        open.txn.attempt += 1;
        open.seen.clear();
        open.phase = Phase::Behind(other);
        let next = open.txn;
        if !waits {
            // The older transaction has finished. If it blocks this one a second time, its outcome was lost,
            // so resend it.
            if again {
                self.tell(from, other, ctx);
            }
            self.prepare(next, ctx);
        }
        self.over(txn, ctx);
    }

    /// Ends a transaction without committing anything, and replies to its client.
    fn end(&mut self, txn: Txn, said: Answer, ctx: &mut Context<'_>) {
        let Some(open) = self.open.remove(&txn.age()) else { return };
        if let Phase::Voting(_) = open.phase {
            let read = matches!(said, Answer::Ok(Some(_))) && open.task == Task::Balances;
            let over = if read { TwoPhase::Release(open.txn) } else { TwoPhase::Abort(open.txn) };
            ctx.send_all(open.task.parts(self.participants), &Envelope::Server(over));
        }
        if let Answer::Refused(_) = said {
            ctx.note(|| Text::new("two-phase-aborts").with("txn", txn.name()));
        }
        answer(&open.request, said, ctx);
        self.over(open.txn, ctx);
    }

    /// Retries the transactions that were waiting for this one.
    fn over(&mut self, txn: Txn, ctx: &mut Context<'_>) {
        let behind = self.open.values().filter(|open| open.phase == Phase::Behind(txn));
        let behind: Vec<Txn> = behind.map(|open| open.txn).collect();
        for next in behind {
            self.prepare(next, ctx);
        }
    }

    /// Tells a participant a transaction's outcome, if it has one.
    fn tell(&mut self, to: NodeId, txn: Txn, ctx: &mut Context<'_>) {
        if self.under_way(txn).is_none() {
            let done = self.books.committed.contains_key(&txn);
            let said = if done { TwoPhase::Commit(txn) } else { TwoPhase::Abort(txn) };
            ctx.send(to, Envelope::Server(said));
        }
    }
}

fn answer(request: &Request, answer: Answer, ctx: &mut Context<'_>) {
    let reply = Reply { number: request.operation.number, attempt: request.attempt, answer, session: 0 };
    ctx.send(request.client, ClientMessage::Reply(reply).into());
}

impl Role<Server> for Coordinator {
    fn start(&mut self, disk: &Books, ctx: &mut Context<'_>) {
        self.books = disk.clone();
        let committed: Vec<Txn> = self.books.committed.keys().copied().collect();
        for txn in committed {
            self.announce(txn, ctx);
        }
    }

    fn recall(&mut self, disk: &Books) -> bool {
        self.books = disk.clone();
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<TwoPhase>, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        match message {
            Envelope::Client(ClientMessage::Request(request)) => self.request(request, ctx),
            Envelope::Server(TwoPhase::Yes(txn, seen)) => self.yes(from, txn, seen, ctx),
            Envelope::Server(TwoPhase::No(txn, why)) => self.no(from, txn, why, ctx),
            Envelope::Server(TwoPhase::Ack(txn)) => self.acknowledged(from, txn, ctx),
            Envelope::Server(TwoPhase::Ask(txn)) => self.tell(from, txn, ctx),
            Envelope::Client(_) | Envelope::Server(_) => {}
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        match timer {
            Timer::Patience(txn) => {
                if self.open.get(&txn.age()).is_some_and(|open| open.phase != Phase::Deciding) {
                    self.end(txn, Answer::Refused(Cause::Unavailable), ctx);
                }
            }
            Timer::Doubt(txn) => self.announce(txn, ctx),
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Context<'_>) {
        self.durable.retry(ctx);
        for txn in self.durable.synced(ticket) {
            self.committed(txn, ctx);
        }
    }

    /// Aborts transactions that need this peer's vote, because the prepare request may have been lost.
    fn connection_lost(&mut self, peer: NodeId, ctx: &mut Context<'_>) {
        let lost = |open: &&Open| matches!(&open.phase, Phase::Voting(missing) if missing.contains(&peer));
        let lost: Vec<Txn> = self.open.values().filter(lost).map(|open| open.txn).collect();
        for txn in lost {
            self.end(txn, Answer::Refused(Cause::Unavailable), ctx);
        }
    }

    fn demand(&self, _: NodeId, _: &Envelope<TwoPhase>) -> Nanos {
        self.config.service
    }

    fn digest(&self) -> u64 {
        Digest::new()
            .add(u64::from(self.count))
            .all(self.open.values().map(digest::hashed))
            .all(self.missing.iter().map(|pair| digest::hashed(&pair)))
            .add(self.books.digest())
            .end()
    }

    fn heap(&self) -> usize {
        256 * self.open.len() + 48 * self.missing.len() + self.books.heap()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        let mut view = NodeView::new(Body::Balancer, "role-coordinator");
        view.mark = Mark::Leader;
        if detail > Detail::Dot {
            if !look.up {
                let committed = names(self.books.committed.keys().copied());
                let none = committed.is_empty();
                view.caption = if none {
                    localized("phrase-no-open-commit", &[])
                } else {
                    localized("phrase-committed", &[("number", &committed)])
                };
            }
            view.items.push(Item::Fact("two-phase-open", names(self.open.values().map(|open| open.txn))));
            view.items.push(Item::Fact("two-phase-decided", names(self.books.committed.keys().copied())));
        }
        view
    }
}
