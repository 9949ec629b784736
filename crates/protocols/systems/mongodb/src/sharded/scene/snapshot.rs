//! The state that the sharded cluster's map and board are drawn from.

use std::ops::Range;

use netsplit_sim::scene::SceneContext;
use netsplit_sim::small;
use netsplit_sim::time::{Nanos, SECOND};

use crate::scene::members::Members;
use crate::sharded::routing_table::{FIRST_METADATA_KEY, KeyPosition, Move, RoutingTable};
use crate::sharded::{Member, Phase, Plan, Router, Shard, Stage, view};
use netsplit_parts::client::{Client, OpenOperation};
use netsplit_parts::names::format_key;

/// How long an aborted migration stays on the board.
const ABORTED_FOR: Nanos = 2 * SECOND;
/// The number of documents that count as the newest.
pub(super) const NEWEST: usize = 50;

pub(super) struct ShardSet<'a> {
    pub(super) members: Members<'a>,
    /// The member with the newest data.
    pub(super) newest: &'a Shard,
}

impl ShardSet<'_> {
    pub(super) fn has(&self, key: u64) -> bool {
        self.newest.server.newest.get(key).is_some()
    }

    fn is_available(&self) -> bool {
        let primary = self.members.primary();
        primary.is_some_and(|primary| primary.writable && self.members.context.is_running(primary.id.0))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    Copying,
    /// The donor blocks writes until the config servers have committed the migration.
    CriticalSection,
    /// One of the two primaries is gone, and the outcome is not known yet.
    Interrupted,
    Aborted,
}

/// A migration that is under way or was just aborted.
pub(super) struct Migration {
    pub(super) range: Move,
    pub(super) status: Status,
    /// The nodes that send and receive the documents.
    pub(super) endpoints: (u32, u32),
}

impl Migration {
    pub(super) fn is_open(&self) -> bool {
        self.status != Status::Aborted
    }
}

/// The whole cluster at one instant.
pub(super) struct Snapshot<'a> {
    pub(super) plan: &'a Plan,
    pub(super) shards: Vec<ShardSet<'a>>,
    pub(super) config_servers: Members<'a>,
    pub(super) routers: Vec<(u32, &'a Router)>,
    /// The routing table on the config servers.
    pub(super) table: RoutingTable,
    /// Every document on any shard, in shard key order. A document's index is its position on the board.
    pub(super) documents: Vec<(KeyPosition, u64)>,
    pub(super) migrations: Vec<Migration>,
    /// Each shard's percentage of the newest documents, if keys increase monotonically.
    pub(super) insert_shares: Vec<u64>,
}

impl<'a> Snapshot<'a> {
    pub(super) fn new(nodes: &[(usize, &'a Member)], context: &'a SceneContext<'a>) -> Option<Self> {
        let all_config_servers = || nodes.iter().filter_map(|(_, node)| node.config_server());
        let plan = &*all_config_servers().next()?.plan;
        let shards: Option<Vec<_>> =
            (0..plan.shards() as u8).map(|set| shard_set(nodes, set, context)).collect();
        let shards = shards?;
        let config_servers = Members::new(all_config_servers().map(|node| &node.server).collect(), context)?;
        let table = view::committed_table(all_config_servers())
            .unwrap_or_else(|| RoutingTable::read(&config_servers.newest.newest));
        let keys = all_keys(&shards);
        let mut documents: Vec<(KeyPosition, u64)> =
            keys.iter().map(|key| (plan.position_of(*key), *key)).collect();
        small::sort_by_key(&mut documents, |(position, _)| u64::from(*position));
        Some(Self {
            plan,
            routers: nodes
                .iter()
                .filter_map(|(node, member)| Some((*node as u32, member.router()?)))
                .collect(),
            migrations: migrations(&shards, context),
            insert_shares: insert_shares(plan, &table, &keys),
            shards,
            config_servers,
            table,
            documents,
        })
    }

    /// The members of the shard that owns a key.
    pub(super) fn holders(&self, key: u64) -> Vec<u32> {
        let owner = self
            .table
            .owner(self.plan.position_of(key))
            .and_then(|shard| self.shards.get(usize::from(shard)));
        owner.into_iter().flat_map(|shard| shard.members.nodes()).collect()
    }

    /// The board position of the first document at or after `position`.
    pub(super) fn position(&self, position: KeyPosition) -> u64 {
        self.documents.partition_point(|(other, _)| *other < position) as u64
    }

    pub(super) fn positions(&self, range: &Move) -> Range<u64> {
        self.position(range.from)..self.position(range.to)
    }

    /// Names the documents at these positions, such as "k0–k7". Empty if their keys are in no order.
    pub(super) fn describe(&self, positions: &Range<u64>) -> String {
        let key = |position: u64| self.documents.get(position as usize).map(|(_, key)| format_key(*key));
        match (key(positions.start), positions.end.checked_sub(1).and_then(key)) {
            (Some(first), Some(last)) if self.is_ranged() && !positions.is_empty() => {
                format!("{first}–{last}")
            }
            _ => String::new(),
        }
    }

    pub(super) fn is_ranged(&self) -> bool {
        self.plan.config.shard_key == crate::sharded::ShardKey::Ranged
    }

    /// The number of a range's documents that the recipient has, and the number of all of them.
    pub(super) fn progress(&self, range: &Move) -> (u64, u64) {
        let documents = self.documents.iter().filter(|(position, _)| range.contains(*position));
        let recipient = self.shards.get(usize::from(range.recipient));
        let copied = documents.clone().filter(|(_, key)| recipient.is_some_and(|shard| shard.has(*key)));
        (copied.count() as u64, documents.count() as u64)
    }

    /// Whether a router's cached table assigns some range to the wrong shard.
    pub(super) fn is_stale(&self, router: &Router) -> bool {
        let Some(cached) = &router.cached_table else { return false };
        self.table.0.iter().any(|chunk| cached.owner(chunk.from) != Some(chunk.shard))
    }

    /// Whether a shard with this percentage of the inserts has far more than its share.
    pub(super) fn is_hot(&self, percent: u64) -> bool {
        percent * self.shards.len() as u64 > 160
    }

    /// The shard that a client's request is waiting for, because it has no working primary.
    pub(super) fn awaited_shard(&self, client: &Client) -> Option<u8> {
        let OpenOperation { operation, .. } = client.oldest_open()?;
        let owner = self.table.owner(self.plan.position_of(operation.key))?;
        (!self.shards.get(usize::from(owner))?.is_available()).then_some(owner)
    }
}

fn shard_set<'a>(
    nodes: &[(usize, &'a Member)],
    set: u8,
    context: &'a SceneContext<'a>,
) -> Option<ShardSet<'a>> {
    let shards = || nodes.iter().filter_map(|(_, node)| node.shard()).filter(|shard| shard.set == set);
    let members = Members::new(shards().map(|shard| &shard.server).collect(), context)?;
    let newest = shards().find(|shard| shard.server.id == members.newest.id)?;
    Some(ShardSet { members, newest })
}

/// The keys of the clients' documents on all shards, in ascending order.
fn all_keys(shards: &[ShardSet<'_>]) -> Vec<u64> {
    let stores = shards.iter().map(|shard| &shard.newest.server.newest);
    let mut keys: Vec<u64> = stores
        .flat_map(|store| store.iter().map(|(key, _)| key).take_while(|key| *key < FIRST_METADATA_KEY))
        .collect();
    small::sort(&mut keys);
    keys.dedup();
    keys
}

fn insert_shares(plan: &Plan, table: &RoutingTable, keys: &[u64]) -> Vec<u64> {
    if !plan.config.rising {
        return Vec::new();
    }
    let newest = &keys[keys.len().saturating_sub(NEWEST)..];
    let share = |shard| {
        let owned = newest.iter().filter(|key| table.owner(plan.position_of(**key)) == Some(shard)).count();
        (100 * owned / newest.len().max(1)) as u64
    };
    (0..plan.shards() as u8).map(share).collect()
}

/// The migrations that donors run, then those that only their recipients still know about.
fn migrations(shards: &[ShardSet<'_>], context: &SceneContext<'_>) -> Vec<Migration> {
    let mut found = Vec::new();
    for donor in shards.iter().map(|shard| shard.newest) {
        for donation in &donor.donations {
            let Some(recipient) = shards.get(usize::from(donation.migration.recipient)) else { continue };
            let is_lost =
                recipient.newest.incoming.as_ref().is_some_and(|receipt| receipt.stage == Stage::Abandoned);
            let status = match donation.phase {
                Phase::Committed => continue,
                Phase::Aborted => Status::Aborted,
                _ if is_lost || !recipient.is_available() => Status::Interrupted,
                Phase::Recording | Phase::Copying => Status::Copying,
                Phase::Finishing | Phase::Committing => Status::CriticalSection,
            };
            let receiver = recipient.members.primary().unwrap_or(recipient.members.newest);
            found.push(Migration {
                range: donation.migration,
                status,
                endpoints: (donor.server.id.0, receiver.id.0),
            });
        }
    }
    for recipient in shards.iter().map(|shard| shard.newest) {
        let is_known = |range: &Move| {
            let mut donations = shards.iter().flat_map(|shard| &shard.newest.donations);
            donations.any(|donation| donation.migration == *range)
        };
        let unattended = unattended_migration(recipient, context);
        found.extend(unattended.filter(|migration| !is_known(&migration.range)));
    }
    found
}

/// The migration that a shard is receiving or has just given up, as it looks if its donor is gone.
fn unattended_migration(recipient: &Shard, context: &SceneContext<'_>) -> Option<Migration> {
    let recipient_node = recipient.server.id.0;
    let endpoints = (recipient.last_donor.map_or(recipient_node, |donor| donor.0), recipient_node);
    if let Some(receipt) = &recipient.incoming {
        let migration = Migration { range: receipt.migration, status: Status::Interrupted, endpoints };
        return (receipt.stage != Stage::Committed).then_some(migration);
    }
    let (range, at) = (*recipient.last_abort)?;
    (context.status(recipient_node).elapsed < at + ABORTED_FOR).then_some(Migration {
        range,
        status: Status::Aborted,
        endpoints,
    })
}
