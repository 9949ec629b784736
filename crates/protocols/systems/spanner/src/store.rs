//! What a group's log says, and what each replica makes of it: versions of its keys, promises to commit, outcomes.

use std::sync::Arc;

use netsplit_sim::digest::{self, Digest};
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;

use super::message::{Plan, Txn};
use super::server::Context;
use netsplit_parts::chunked::Chunked;
use netsplit_parts::paxos::{Command, Value};

/// How many outcomes a replica has at hand; older ones are in the log.
const KEPT: usize = 256;

/// What a record of the log does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deed {
    /// The group promises to commit.
    Prepare,
    /// The coordinator's group commits.
    Commit,
    /// Another group learns that.
    Outcome,
    /// It was aborted.
    Abort,
}

impl Deed {
    const ALL: [Self; 4] = [Self::Prepare, Self::Commit, Self::Outcome, Self::Abort];

    /// Its letter in the log.
    #[must_use]
    pub fn letter(self) -> &'static str {
        ["P", "C", "O", "A"][self as usize]
    }
}

/// A record of the log. Its timestamp, what it does and whose it is are in the value itself, the rest in a list that it names.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    /// The transaction.
    pub txn: Txn,
    /// What happens to it.
    pub deed: Deed,
    /// As of this instant.
    pub at: Nanos,
    /// What the client wants of the group.
    pub plan: Arc<Plan>,
}

/// What a value is about: the deed and the attempt at the transaction, its client and number; nothing for a no-op.
#[must_use]
pub fn about(value: &Value) -> Option<(Deed, NodeId, u64, u32)> {
    let Command::Client(client, operation) = value.command else { return None };
    let deed = *Deed::ALL.get((operation.key & 3) as usize)?;
    Some((deed, client, operation.number, (operation.key >> 2) as u32))
}

/// A value's timestamp (ns).
#[must_use]
pub fn stamp(value: &Value) -> Nanos {
    if let Command::Client(_, operation) = value.command { operation.expected } else { 0 }
}

impl Record {
    /// As a command of the log.
    #[must_use]
    pub fn command(&self, ctx: &mut Context<'_>) -> Command {
        let plan = &self.plan;
        let head = [self.txn.birth, u64::from(self.txn.client), u64::from(plan.coordinator)];
        let parts = plan.parts.iter().map(|part| u64::from(*part));
        let counts = [plan.parts.len() as u64, plan.reads.len() as u64];
        let writes = plan.writes.iter().flat_map(|(key, element)| [*key, *element]);
        let words: Vec<u64> = head
            .into_iter()
            .chain(counts)
            .chain(parts)
            .chain(plan.reads.iter().copied())
            .chain(writes)
            .collect();
        let operation = Operation {
            number: self.txn.number,
            function: Function::Transact,
            key: u64::from(self.txn.attempt) << 2 | self.deed as u64,
            value: ctx.store_list(&words),
            expected: self.at,
        };
        Command::Client(NodeId(self.txn.client), operation)
    }

    /// Out of a value of the log; nothing for a no-op.
    #[must_use]
    pub fn of(value: &Value, ctx: &Context<'_>) -> Option<Self> {
        let Command::Client(_, operation) = value.command else { return None };
        let (deed, _, number, attempt) = about(value)?;
        let words = ctx.list(operation.value);
        let [birth, client, coordinator, parts, reads, rest @ ..] = &words[..] else { return None };
        let (parts, rest) = rest.split_at_checked(*parts as usize)?;
        let (reads, writes) = rest.split_at_checked(*reads as usize)?;
        let plan = Plan {
            coordinator: *coordinator as u32,
            parts: parts.iter().map(|part| *part as u32).collect(),
            ticket: 0,
            reads: reads.to_vec(),
            writes: writes.chunks_exact(2).map(|pair| (pair[0], pair[1])).collect(),
        };
        let txn = Txn { birth: *birth, client: *client as u32, number, attempt };
        Some(Self { txn, deed, at: operation.expected, plan: Arc::new(plan) })
    }
}

/// A promise to commit.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Promised {
    /// Not before this instant (ns).
    pub at: Nanos,
    /// What is then to be done, and what is locked until then.
    pub plan: Arc<Plan>,
}

/// The state of a replica.
#[derive(Clone, Debug, Default)]
pub struct Store {
    /// Each key's list: its elements, and since when they are there (ns).
    pub lists: Map<u64, Chunked<(Nanos, u64)>>,
    /// Promises whose outcome is not in the log.
    pub prepared: Map<Txn, Promised>,
    /// How the last ones ended: as of an instant, or not at all.
    ended: Map<Txn, Option<Nanos>>,
    /// Slots of the log up to this one are in here.
    pub slot: u64,
    /// The highest timestamp of a record in here, or what a leader promised beyond that (ns).
    pub written: Nanos,
    /// The timestamp of the last transaction that committed (ns).
    pub committed: Nanos,
    /// Leaders' promises: once all up to the slot is in here, nothing else comes until the instant.
    promises: Vec<(u64, Nanos)>,
}

impl Store {
    /// Takes in the next record, or a no-op.
    pub fn apply(&mut self, record: Option<&Record>) {
        self.slot += 1;
        if let Some(Record { txn, deed, at, plan }) = record {
            if matches!(deed, Deed::Prepare | Deed::Commit) {
                self.written = self.written.max(*at);
            }
            let done = matches!(deed, Deed::Commit | Deed::Outcome);
            if *deed == Deed::Prepare {
                self.prepared.insert(*txn, Promised { at: *at, plan: Arc::clone(plan) });
            } else {
                self.prepared.remove(txn);
                self.ended.insert(*txn, done.then_some(*at));
                if self.ended.len() > KEPT {
                    self.ended.pop_first();
                }
            }
            if done {
                self.committed = self.committed.max(*at);
                for (key, element) in &plan.writes {
                    self.lists.get_or_insert_with(*key, Chunked::default).push((*at, *element));
                }
            }
        }
        self.promise(0, 0);
    }

    /// A leader's promise: nothing comes after this slot with a timestamp up to this one.
    pub fn promise(&mut self, slot: u64, until: Nanos) {
        if until > self.written {
            self.promises.push((slot, until));
        }
        let (here, written) = (self.slot, &mut self.written);
        self.promises.retain(|(slot, until)| {
            if *slot <= here {
                *written = (*written).max(*until);
            }
            *slot > here
        });
    }

    /// Whoever reads at an instant up to this one reads the same for ever (4.1.3).
    #[must_use]
    pub fn safe(&self) -> Nanos {
        let least = self.prepared.values().map(|promised| promised.at).min();
        least.map_or(self.written, |least| self.written.min(least.saturating_sub(1)))
    }

    /// What a key's list had at an instant.
    #[must_use]
    pub fn read(&self, key: u64, at: Nanos) -> Vec<u64> {
        let list = self.lists.get(&key).into_iter().flat_map(Chunked::iter);
        list.filter(|(since, _)| *since <= at).map(|(_, element)| *element).collect()
    }

    /// How a transaction ended, where it did; what is no longer at hand is looked up in the log.
    #[must_use]
    pub fn outcome(&self, txn: Txn, log: &Chunked<Value>) -> Option<Option<Nanos>> {
        let known = self.ended.get(&txn).copied();
        if known.is_some()
            || self.ended.len() < KEPT
            || self.ended.keys().next().is_some_and(|first| txn > *first)
        {
            return known;
        }
        let same = |value: &&Value| {
            about(value).is_some_and(|(deed, client, number, attempt)| {
                deed != Deed::Prepare && (client.0, number, attempt) == (txn.client, txn.number, txn.attempt)
            })
        };
        let value = log.iter().take(self.slot as usize).find(same)?;
        Some(about(value).filter(|(deed, ..)| *deed != Deed::Abort).map(|_| stamp(value)))
    }

    /// Digest of the state.
    #[must_use]
    pub fn digest(&self) -> u64 {
        let last = |list: &Chunked<(Nanos, u64)>| list.iter().next_back().map_or(0, |(_, element)| *element);
        Digest::new()
            .all([self.slot, self.written, self.committed])
            .all(self.lists.iter().flat_map(|(key, list)| [*key, list.len() as u64, last(list)]))
            .all(self.prepared.iter().map(|pair| digest::hashed(&pair)))
            .end()
    }

    /// About how many bytes a copy takes.
    #[must_use]
    pub fn heap(&self) -> usize {
        let lists: usize = self.lists.values().map(|list| 64 + list.heap()).sum();
        lists + 48 * self.ended.len() + 128 * self.prepared.len()
    }
}
