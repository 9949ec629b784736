//! A database outside the cluster, which probes query and background jobs write to.
//!
//! Each job writes one record. Its fencing token is the revision at which its pod was created, so a replacement
//! always has a higher token than the pod that it replaces.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;
use netsplit_sim::{NodeId, digest};

use crate::member::{Component, Context};
use crate::message::{Message, send};
use crate::objects::Key;
use crate::params::DatabaseWrites;
use crate::topology::Topology;

const RECENT_WRITES: usize = 32;

#[derive(Clone, Debug)]
pub(crate) struct RecordedWrite {
    pub pod: Arc<str>,
    pub node: NodeId,
    pub record: Key,
    pub token: u64,
    /// The database's wall clock.
    pub at: Nanos,
    /// Whether a newer pod had already written the record.
    pub is_stale: bool,
    pub is_accepted: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Database {
    topology: Arc<Topology>,
    highest_tokens: Map<Key, u64>,
    /// The latest writes, oldest first.
    pub recent: VecDeque<RecordedWrite>,
    pub queries: u64,
    /// The writes that were accepted although a newer pod had taken over.
    pub stale_writes: u64,
    pub rejected_writes: u64,
}

impl Database {
    pub(crate) fn new(topology: &Arc<Topology>) -> Self {
        Self {
            topology: Arc::clone(topology),
            highest_tokens: Map::new(),
            recent: VecDeque::new(),
            queries: 0,
            stale_writes: 0,
            rejected_writes: 0,
        }
    }
}

impl Component for Database {
    fn receive(&mut self, from: NodeId, message: Message, ctx: &mut Context<'_>) {
        match message {
            Message::Query(probe) => {
                self.queries += 1;
                send(from, Message::QueryResult(probe), ctx);
            }
            Message::JobWrite { record, pod, token } => {
                let highest = self.highest_tokens.get_or_insert_with(record, || token);
                let is_stale = token < *highest;
                *highest = token.max(*highest);
                let is_accepted = !is_stale || self.topology.config.database_writes != DatabaseWrites::Fenced;
                if is_stale && is_accepted {
                    self.stale_writes += 1;
                    ctx.count_for_scene(crate::scene::STALE_WRITES);
                }
                if !is_accepted {
                    self.rejected_writes += 1;
                    ctx.count_for_scene(crate::scene::REJECTED_WRITES);
                    ctx.note(|| {
                        Text::new("kubernetes-write-fenced")
                            .with("pod", &*pod)
                            .with("token", token)
                            .with("highest", *highest)
                    });
                }
                if self.recent.len() == RECENT_WRITES {
                    self.recent.pop_front();
                }
                self.recent.push_back(RecordedWrite {
                    pod,
                    node: from,
                    record,
                    token,
                    at: ctx.clock(),
                    is_stale,
                    is_accepted,
                });
            }
            _ => {}
        }
    }

    fn demand(&self) -> Nanos {
        self.topology.config.query_time
    }

    fn digest(&self) -> u64 {
        digest::hashed(&(&self.highest_tokens, self.queries, self.stale_writes, self.rejected_writes))
    }

    fn heap_bytes(&self) -> usize {
        self.recent.len() * size_of::<RecordedWrite>() + self.highest_tokens.len() * size_of::<(Key, u64)>()
    }
}
