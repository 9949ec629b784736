//! [`Sessions`]: the connections that a service's pools have open, each to one server of a database.
//!
//! A pool opens a connection when it has no idle one, and lends out the one that was used last. It keeps a connection
//! until a query on it times out or loses its server, or until its lifetime is over. The rules are HikariCP's
//! (`HikariPool.getConnection` and `softEvictConnection`), without its minimum size and its idle timeout.

use netsplit_sim::NodeId;
use netsplit_sim::small::Map;
use netsplit_sim::time::{MILLISECOND, Nanos};

use super::connections::PoolId;
use super::{Io, Timer};
use crate::message::{Session, Wire};
use crate::params::ServiceConfig;

/// A connection that was used within this time is not tested: HikariCP's `aliveBypassWindowMs`.
const TEST_BYPASS: Nanos = 500 * MILLISECOND;

#[derive(Clone, Copy, Debug)]
pub(super) struct Connection {
    pool: PoolId,
    /// The stand-in of its server.
    pub server: NodeId,
    pub is_read_only: bool,
    /// Whether its lifetime has ended while it was in use.
    is_expired: bool,
    /// When it last went back to its pool, unless it is in use.
    idle_since: Option<Nanos>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Sessions {
    /// The age at which a connection is closed, or 0 for none.
    lifetime: Nanos,
    tests_writes: bool,
    open: Map<u64, Connection>,
    /// By database, the position of the server that a new connection tries first.
    first_choices: Map<usize, usize>,
}

impl Sessions {
    pub(crate) fn new(config: &ServiceConfig) -> Self {
        Self { lifetime: config.pool_lifetime, tests_writes: config.pool_write_test, ..Self::default() }
    }

    pub(super) fn get(&self, id: u64) -> Option<Connection> {
        self.open.get(&id).copied()
    }

    pub(super) fn first_choice(&self, store: usize) -> usize {
        self.first_choices.get(&store).copied().unwrap_or(0)
    }

    pub(super) fn prefer(&mut self, store: usize, position: usize) {
        self.first_choices.insert(store, position);
    }

    /// Adds a connection that a server has accepted. It is in use.
    pub(super) fn add(&mut self, id: u64, pool: PoolId, server: NodeId, io: &mut Io<'_, '_>) {
        let connection =
            Connection { pool, server, is_read_only: false, is_expired: false, idle_since: None };
        self.open.insert(id, connection);
        if self.lifetime > 0 {
            io.ctx.set_timer(self.lifetime, Timer::ConnectionMaxLifetime(id));
        }
    }

    /// Takes an idle connection out of a pool, and closes those that fail the test.
    pub(super) fn take_idle(&mut self, pool: PoolId, io: &mut Io<'_, '_>) -> Option<u64> {
        loop {
            let in_pool = self.open.iter().filter(|(_, connection)| connection.pool == pool);
            let (since, id) = in_pool.filter_map(|(id, it)| Some((it.idle_since?, *id))).max()?;
            let connection = self.open.get_mut(&id)?;
            let is_tested = self.tests_writes && io.ctx.elapsed() - since > TEST_BYPASS;
            if !(is_tested && connection.is_read_only) {
                connection.idle_since = None;
                return Some(id);
            }
            self.close(id, io);
        }
    }

    pub(super) fn put_back(&mut self, id: u64, io: &mut Io<'_, '_>) {
        match self.open.get_mut(&id) {
            Some(connection) if !connection.is_expired => connection.idle_since = Some(io.ctx.elapsed()),
            _ => self.close(id, io),
        }
    }

    /// Closes a connection whose lifetime is over, as soon as it is idle.
    pub(super) fn retire(&mut self, id: u64, io: &mut Io<'_, '_>) {
        match self.open.get_mut(&id) {
            Some(connection) if connection.idle_since.is_none() => connection.is_expired = true,
            _ => self.close(id, io),
        }
    }

    pub(super) fn close(&mut self, id: u64, io: &mut Io<'_, '_>) {
        if let Some(connection) = self.open.remove(&id) {
            io.ctx.send(connection.server, Wire::Session(Session::Close(id)));
        }
    }

    pub(super) fn close_container(&mut self, container: u64, io: &mut Io<'_, '_>) {
        let own = self.open.iter().filter(|(_, connection)| connection.pool.container == Some(container));
        for id in own.map(|(id, _)| *id).collect::<Vec<_>>() {
            self.close(id, io);
        }
    }

    pub(super) fn server_lost(&mut self, server: NodeId) {
        self.open.retain(|_, connection| connection.server != server);
    }

    pub(super) fn set_read_only(&mut self, server: NodeId, is_read_only: bool) {
        for connection in self.open.iter_mut().map(|(_, it)| it).filter(|it| it.server == server) {
            connection.is_read_only = is_read_only;
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.open.len() * size_of::<(u64, Connection)>()
    }
}
