//! The recent events that replicas and clients remember for the scene. The protocol never reads them.
//!
//! Unless it is a timestamp, every time here is the node's elapsed time (ns).

use std::sync::Arc;

use netsplit_parts::client::is_manual;
use netsplit_parts::truetime::Interval;
use netsplit_sim::node::NodeId;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};

use super::message::{CommitRequest, Txn};
use super::server::EventContext;
use super::store::{Record, RecordKind};

/// A prepared transaction that holds its locks for this long counts as blocked.
pub(crate) const BLOCKED_AFTER: Nanos = 500 * MILLISECOND;
/// How long a blocked transaction is remembered after it has ended.
const BLOCKED_KEPT_FOR: Nanos = 10 * SECOND;
const MAX_VOTES: usize = 4;
const MAX_PERIODS: usize = 24;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Reading {
    pub at: Nanos,
    pub interval: Interval,
}

impl Reading {
    pub(crate) fn of(event: &EventContext<'_, '_>) -> Self {
        Self { at: event.ctx.elapsed(), interval: event.now }
    }
}

/// The steps of one commit at its coordinator.
#[derive(Clone, Debug)]
pub(crate) struct Commit {
    pub txn: Txn,
    pub timestamp: Nanos,
    /// The log slot of the commit record.
    pub slot: u64,
    /// The first write in this group, as (key, element).
    pub write: Option<(u64, u64)>,
    pub arrived: Reading,
    /// When replication began, after any wait for locks and participants.
    pub started: Reading,
    pub replicated: Option<Reading>,
    pub replied: Option<Reading>,
}

/// The time for which a participant held a transaction's locks.
#[derive(Clone, Debug)]
pub(crate) struct Prepare {
    pub txn: Txn,
    /// The first key that it locked.
    pub key: u64,
    pub from: Nanos,
    pub until: Option<Nanos>,
}

/// An unbroken series of lease votes for one leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Term {
    pub leader: NodeId,
    pub from: Nanos,
    /// When the voter last heard from the leader.
    pub heard: Nanos,
    pub until: Nanos,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ReplicaEvents {
    pub commit: Option<Commit>,
    pub prepare: Option<Prepare>,
    pub terms: Vec<Term>,
}

impl ReplicaEvents {
    /// Follows every commit that the user asked for. Of the workload's commits it follows only one per second,
    /// so that the board stays readable.
    pub(crate) fn start_commit(&mut self, record: &Record, slot: u64, arrived: Reading, started: Reading) {
        let is_recent = |commit: &Commit| commit.started.at / SECOND == started.at / SECOND;
        if is_manual(record.txn.number) || !self.commit.as_ref().is_some_and(is_recent) {
            let (txn, timestamp, write) = (record.txn, record.at, record.request.writes.first().copied());
            self.commit = Some(Commit {
                txn,
                timestamp,
                slot,
                write,
                arrived,
                started,
                replicated: None,
                replied: None,
            });
        }
    }

    /// Follows a new prepare, unless the previous one is still `is_active` or was recently blocked.
    pub(crate) fn start_prepare(
        &mut self,
        txn: Txn,
        request: &CommitRequest,
        now: Nanos,
        is_active: impl Fn(Txn) -> bool,
    ) {
        let keeps_previous = self.prepare.as_ref().is_some_and(|previous| match previous.until {
            Some(until) => until >= previous.from + BLOCKED_AFTER && now < until + BLOCKED_KEPT_FOR,
            None => is_active(previous.txn),
        });
        if !keeps_previous {
            let key = request.writes.first().map(|(key, _)| *key).or(request.reads.first().copied());
            self.prepare = key.map(|key| Prepare { txn, key, from: now, until: None });
        }
    }

    /// Notes that a majority has a record.
    pub(crate) fn replicated(&mut self, record: &Record, now: Reading) {
        if let Some(commit) = self.commit.as_mut().filter(|commit| commit.txn == record.txn) {
            commit.replicated.get_or_insert(now);
        }
    }

    /// Notes that a record has been applied.
    pub(crate) fn applied(&mut self, record: &Record, now: Reading) {
        let is_commit = record.kind == RecordKind::Commit;
        if let Some(commit) = self.commit.as_mut().filter(|commit| is_commit && commit.txn == record.txn) {
            commit.replied.get_or_insert(now);
        }
        let is_outcome = record.kind != RecordKind::Prepare;
        if let Some(prepare) = self.prepare.as_mut().filter(|prepare| is_outcome && prepare.txn == record.txn)
        {
            prepare.until.get_or_insert(now.at);
        }
    }

    /// Notes a lease vote that lasts for `lease`, or with `None`, that the last vote was released.
    pub(crate) fn voted(&mut self, leader: Option<NodeId>, now: Nanos, lease: Nanos) {
        match (self.terms.last_mut(), leader) {
            (Some(term), Some(leader)) if term.leader == leader && now <= term.until => {
                (term.heard, term.until) = (now, now + lease);
            }
            (_, Some(leader)) => {
                self.terms.drain(..self.terms.len().saturating_sub(MAX_VOTES - 1));
                self.terms.push(Term { leader, from: now, heard: now, until: now + lease });
            }
            (Some(term), None) => term.until = term.until.min(now),
            (None, None) => {}
        }
    }

    /// Notes a message from a leader.
    pub(crate) fn heard(&mut self, leader: NodeId, now: Nanos) {
        if let Some(term) = self.terms.last_mut().filter(|term| term.leader == leader) {
            term.heard = now;
        }
    }
}

/// A transaction that has succeeded.
#[derive(Clone, Debug)]
pub(crate) struct Finished {
    pub number: u64,
    pub steps: Arc<[u64]>,
    pub from: Nanos,
    pub until: Nanos,
    /// The commit or read timestamp. A client does not learn it for a read within one group.
    pub timestamp: Option<Nanos>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RequestOutcome {
    Answered,
    /// It was answered, but only after more than a second.
    Delayed,
    TimedOut,
}

impl RequestOutcome {
    pub(crate) fn answered_after(latency: Nanos) -> Self {
        if latency > SECOND { Self::Delayed } else { Self::Answered }
    }
}

/// A time in which a client's requests all ended in the same way.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Period {
    pub from: Nanos,
    pub until: Nanos,
    pub outcome: RequestOutcome,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ClientEvents {
    pub finished: Option<Finished>,
    pub periods: Vec<Period>,
}

impl ClientEvents {
    /// Notes the end of a request. It extends the last period if that had the same outcome and has just ended.
    pub(crate) fn ended(&mut self, request: Period) {
        match self.periods.last_mut() {
            Some(last) if last.outcome == request.outcome && request.from <= last.until + SECOND => {
                last.until = request.until;
            }
            last => {
                let from = last.map_or(request.from, |last| request.from.max(last.until));
                self.periods.drain(..self.periods.len().saturating_sub(MAX_PERIODS - 1));
                self.periods.push(Period { from, ..request });
            }
        }
    }
}
