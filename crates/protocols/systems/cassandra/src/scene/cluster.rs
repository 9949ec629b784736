//! The facts about the cluster that the map and the boards share.

use netsplit_sim::scene::SceneContext;

use super::ShadowedWrite;
use crate::cells::Cell;
use crate::gossip::Status;
use crate::ring::{Plan, Ring, ring_position};
use crate::server::Server;
use crate::view;
use netsplit_parts::client::Client;
use netsplit_parts::followed_key::{FollowedKey, RequestLog, TrackedRequest};

/// The nodes, and the ring as a live member sees it.
pub(super) struct Cluster<'a> {
    pub servers: &'a [(usize, &'a Server)],
    pub context: &'a SceneContext<'a>,
    pub plan: &'a Plan,
    pub ring: &'a Ring,
    /// Whether each node is up and in service.
    pub live: Vec<bool>,
}

impl<'a> Cluster<'a> {
    pub(crate) fn new(servers: &'a [(usize, &'a Server)], context: &'a SceneContext<'a>) -> Option<Self> {
        let mut live = vec![false; servers.last()?.0 + 1];
        for (index, server) in servers {
            live[*index] = context.is_running(*index as u32) && server.halted.is_none();
        }
        let ring = view::current_ring(servers, &live)?;
        Some(Self { servers, context, plan: &servers.first()?.1.plan, ring, live })
    }

    /// Returns the nodes that have been added and have not left the ring.
    pub(crate) fn members(&self) -> impl Iterator<Item = (u32, &'a Server)> {
        let all = self.servers.iter().map(|(index, server)| (*index as u32, *server));
        all.filter(|(node, server)| self.context.is_present(*node) && server.own.status != Status::Left)
    }

    pub(crate) fn server(&self, node: u32) -> Option<&'a Server> {
        self.servers.get(node as usize).map(|(_, server)| *server)
    }

    pub(crate) fn is_live(&self, node: u32) -> bool {
        self.live.get(node as usize) == Some(&true)
    }

    /// Returns the size of a majority of a row's replicas.
    pub(crate) fn quorum(&self) -> usize {
        self.plan.copies() as usize / 2 + 1
    }

    pub(crate) fn replicas(&self, key: u64) -> Vec<u32> {
        self.ring.current.replicas(ring_position(key)).map(|node| node.0).collect()
    }

    pub(crate) fn cell(&self, node: u32, key: u64) -> Option<Cell> {
        self.server(node)?.store.cells.get(&key).copied()
    }
}

/// The row that the scene follows.
pub(super) struct FocusRow<'a> {
    /// Its key and its replicas.
    pub followed: FollowedKey<'a>,
    pub request: Option<TrackedRequest>,
    /// The cell with the highest timestamp on any replica.
    pub newest: Option<Cell>,
    /// The row's tombstone, if a replica has purged it.
    purged: Option<Cell>,
}

impl<'a> FocusRow<'a> {
    pub(crate) fn choose(cluster: &Cluster<'a>, clients: &[(usize, &Client)]) -> Self {
        let followed = FollowedKey::choose(cluster.context, clients, &|key| cluster.replicas(key));
        let key = followed.key;
        let request = RequestLog::latest(&mut cluster.members().map(|(_, server)| &*server.requests), key);
        let newest = followed.holders.iter().filter_map(|node| cluster.cell(*node, key)).max();
        let purged =
            cluster.members().filter_map(|(_, server)| server.recent.purged.get(&key)).max().copied();
        Self { followed, request, newest, purged }
    }

    /// Returns whether a cell was deleted, and no tombstone is left to say so.
    pub(crate) fn is_resurrected(&self, cell: &Cell) -> bool {
        !cell.deleted && Some(*cell) == self.newest && self.purged.is_some_and(|purged| *cell < purged)
    }

    /// Returns the write that a replica discarded in favor of its current cell.
    pub(crate) fn discarded_by(&self, server: &Server) -> Option<Cell> {
        let ShadowedWrite { key, discarded, kept } = server.recent.discarded?;
        (key == self.followed.key && server.store.cells.get(&key) == Some(&kept)).then_some(discarded)
    }

    /// Returns the row's tombstone, if this replica purged it and has seen no later write.
    pub(crate) fn purged_by(&self, server: &Server) -> Option<Cell> {
        let tombstone = server.recent.purged.get(&self.followed.key)?;
        (server.store.cells.get(&self.followed.key) < Some(tombstone)).then_some(*tombstone)
    }
}
