//! [`Listener`]: the part of a database server that accepts connections and counts them.
//!
//! It runs in the server's stand-in, which every fault of the server also hits. Only a primary accepts connections,
//! as when a client asks libpq for `target_session_attrs=read-write`. A primary that is demoted without a restart
//! keeps its connections, and rejects their writes: PostgreSQL with SQLSTATE 25006, and MySQL with error 1290.

use std::collections::BTreeMap;

use netsplit_sim::composite::Composite;
use netsplit_sim::history::Cause;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{NodeId, Simulation};

use super::{Io, Process, Role};
use crate::message::{Answer, Refusal, Session, Wire};
use crate::report::Run;

/// The time after which a listener notices that its server has been promoted or demoted.
const ROLE_CHECK_INTERVAL: Nanos = 10 * MILLISECOND;

#[derive(Clone, Debug, Default)]
pub(crate) struct Listener {
    /// The most connections that services get, or 0 for no limit.
    max_connections: u32,
    is_primary: bool,
    /// The client of each open connection, by the connection's id.
    clients: BTreeMap<u64, NodeId>,
}

impl Listener {
    pub(crate) fn new(max_connections: u32) -> Self {
        Self { max_connections, ..Self::default() }
    }

    pub(super) fn receive(&mut self, client: NodeId, message: Session, io: &mut Io<'_, '_>) {
        let refusal = |ticket, answer| Wire::Response { ticket, answer };
        let reply = match message {
            Session::Open(id) if !self.is_primary => refusal(id, Answer::Failed(Cause::Refused)),
            Session::Open(id)
                if self.max_connections > 0 && self.clients.len() >= self.max_connections as usize =>
            {
                refusal(id, Answer::Refused(Refusal::TooManyConnections))
            }
            Session::Open(id) => {
                self.clients.insert(id, client);
                Wire::Session(Session::Opened(id))
            }
            Session::Write(ticket) => refusal(ticket, Answer::Refused(Refusal::ReadOnly)),
            Session::Close(id) => {
                self.clients.remove(&id);
                return;
            }
            Session::Opened(_) | Session::ReadOnly(_) => return,
        };
        io.ctx.send(client, reply);
    }

    pub(super) fn connection_lost(&mut self, peer: NodeId) {
        self.clients.retain(|_, client| *client != peer);
    }

    fn change_role(&mut self, is_primary: bool, io: &mut Io<'_, '_>) {
        self.is_primary = is_primary;
        let mut notified = Vec::new();
        for client in self.clients.values() {
            if !notified.contains(client) {
                notified.push(*client);
                io.ctx.send(*client, Wire::Session(Session::ReadOnly(!is_primary)));
            }
        }
    }

    pub(super) fn heap_bytes(&self) -> usize {
        self.clients.len() * size_of::<(u64, NodeId)>()
    }
}

/// The databases whose listeners are in use, each with the time of the next look at its servers' roles.
pub(crate) type RoleChecks = Vec<(usize, Nanos)>;

/// Tells the listeners whether their servers are primaries, after an event of the front.
pub(crate) fn update_roles(composite: &mut Composite<Process>) {
    for index in 0..composite.journal().role_checks.len() {
        let (store, due) = composite.journal().role_checks[index];
        let run = Run::new(composite);
        if run.now() < due {
            continue;
        }
        let roles: Vec<(u32, bool)> = run.server_roles(store).collect();
        // A new primary takes connections without delay.
        if roles.iter().any(|(_, is_primary)| *is_primary) {
            composite.journal_mut().role_checks[index].1 = composite.now() + ROLE_CHECK_INTERVAL;
        }
        for (node, is_primary) in roles {
            let role = &composite.nodes()[node as usize].role;
            let is_outdated = matches!(role, Role::StandIn(listener) if listener.is_primary != is_primary);
            let state = &composite.core().nodes[node as usize];
            if is_outdated && state.up && !state.paused() {
                composite.run_handler(NodeId(node), |process, _, ctx| {
                    process.handle(ctx, &mut |role, io| {
                        if let Role::StandIn(listener) = role {
                            listener.change_role(is_primary, io);
                        }
                    });
                });
            }
        }
    }
}
