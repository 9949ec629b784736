//! How a query gets a database connection, and how long it keeps it.
//!
//! A query borrows a connection for one attempt. In a transaction, the first query's connection serves the later ones
//! too, until the transaction ends. A nested transaction borrows its own, like Spring's `REQUIRES_NEW`.
//!
//! If the database has [listeners](crate::node::listener), a lease also needs an open connection. Opening one is part
//! of the attempt, and tries the servers in turn, starting with the one that last accepted.

use netsplit_sim::NodeId;
use netsplit_sim::history::Cause;
use netsplit_sim::time::Nanos;

use super::{Attempt, Call, Caller, Ended, Owner};
use crate::ledger::span::{Ending, Span, SpanKind};
use crate::message::{Answer, Session, Wire};
use crate::node::connections::PoolId;
use crate::node::route::Destination;
use crate::node::{Io, Timer};

/// A transaction, as the span of its request and the frame of its group.
pub(crate) type TransactionId = (u64, u32);

/// The right to use one of a pool's connections.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lease {
    pool: PoolId,
    /// The open connection, if it has one.
    pub session: Option<u64>,
}

/// An attempt's search for the server that accepts a connection.
#[derive(Clone, Copy, Debug)]
pub(super) struct Search {
    /// The position of the server that it has asked.
    position: usize,
    servers_left: usize,
}

/// The connections of a node's fullest pool that transactions hold between their queries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct IdleInTransaction {
    /// Those whose requests are waiting for another connection from the same pool.
    pub blocked: u32,
    pub all: u32,
}

impl Caller {
    /// Starts an attempt as soon as it has a lease, if it needs one.
    pub(super) fn send_with_lease(&mut self, call: Call, io: &mut Io<'_, '_>) {
        let target = self.routes[call.route].target(call.use_fallback);
        let has_pool = target.is_pooled && (self.connections.size > 0 || !target.listeners.is_empty());
        if !has_pool || !matches!(call.owner, Owner::Parent) {
            return self.send(call, None, io);
        }
        let pool = PoolId { container: call.container, store: target.part };
        let held =
            self.held.iter().position(|(id, lease)| Some(*id) == call.transaction && lease.pool == pool);
        if let Some(index) = held {
            let (_, lease) = self.held.remove(index);
            return self.send(call, Some(lease), io);
        }
        if self.connections.try_acquire(pool, io) {
            return self.send(call, Some(Lease { pool, session: None }), io);
        }
        let wait = io.begin(Span { kind: SpanKind::PoolWait, ..self.span(SpanKind::Attempt, &call) });
        let timeout = if self.connections.timeout > 0 { self.connections.timeout } else { Nanos::MAX };
        let limit = Some(timeout.min(call.time_left(io.ctx.elapsed()))).filter(|limit| *limit < Nanos::MAX);
        self.connections.enqueue(pool, wait);
        let timer = limit.map(|limit| io.ctx.set_timer(limit, Timer::PoolTimeout(wait)));
        self.waiting.insert(wait, (call, timer));
    }

    pub(super) fn end_wait(&mut self, wait: u64, ending: Ending, io: &mut Io<'_, '_>) -> Option<Call> {
        let (call, timer) = self.waiting.remove(&wait)?;
        if let Some(timer) = timer {
            io.ctx.cancel(timer);
        }
        io.end(wait, call.ending(ending, io.ctx.elapsed()));
        Some(call)
    }

    /// Gives a lease an open connection if it needs one. Returns the search for a server if the pool has none.
    pub(super) fn connect(&mut self, call: &Call, lease: &mut Lease, io: &mut Io<'_, '_>) -> Option<Search> {
        let servers = self.routes[call.route].target(call.use_fallback).listeners.len();
        let servers_left = servers.checked_sub(1)?;
        let own = lease.session.filter(|id| self.sessions.get(*id).is_some());
        lease.session = own.or_else(|| self.sessions.take_idle(lease.pool, io));
        let position = self.sessions.first_choice(lease.pool.store) % servers;
        lease.session.is_none().then_some(Search { position, servers_left })
    }

    /// Asks a server for a connection, whose id is the attempt's ticket.
    pub(super) fn open(&self, ticket: u64, call: &Call, search: Search, io: &mut Io<'_, '_>) -> Destination {
        let listeners = &self.routes[call.route].target(call.use_fallback).listeners;
        let server = listeners[search.position % listeners.len()];
        io.ctx.send(server, Wire::Session(Session::Open(ticket)));
        Destination::Node(server)
    }

    /// Goes on with an attempt's search after a server has turned out to be down or a standby. Returns false if the
    /// attempt is not searching, or has tried every server.
    pub(super) fn try_next_server(&mut self, ticket: u64, io: &mut Io<'_, '_>) -> bool {
        let Some(attempt) = self.attempts.get(&ticket).copied() else { return false };
        let Some(search) = attempt.search.filter(|search| search.servers_left > 0) else { return false };
        let search = Search { position: search.position + 1, servers_left: search.servers_left - 1 };
        let destination = self.open(ticket, &attempt.call, search, io);
        self.attempts.insert(ticket, Attempt { destination, search: Some(search), ..attempt });
        true
    }

    /// Handles a message from a database's listener.
    pub(crate) fn session_changed(&mut self, server: NodeId, message: Session, io: &mut Io<'_, '_>) {
        match message {
            Session::Opened(id) => match self.attempts.get(&id).copied() {
                Some(attempt @ Attempt { lease: Some(Lease { pool, .. }), search: Some(search), .. }) => {
                    self.sessions.prefer(pool.store, search.position);
                    self.sessions.add(id, pool, server, io);
                    let lease = Some(Lease { pool, session: Some(id) });
                    let destination = self.transmit(id, &attempt.call, lease, io);
                    self.attempts.insert(id, Attempt { destination, lease, search: None, ..attempt });
                }
                // The attempt has given up.
                _ if self.sessions.get(id).is_none() => {
                    io.ctx.send(server, Wire::Session(Session::Close(id)))
                }
                _ => {}
            },
            Session::ReadOnly(is_read_only) => self.sessions.set_read_only(server, is_read_only),
            Session::Open(_) | Session::Close(_) | Session::Write(_) => {}
        }
    }

    /// Keeps the lease of an attempt that has ended for its transaction, or returns it.
    pub(super) fn end_use(&mut self, attempt: &Attempt, answer: Answer, io: &mut Io<'_, '_>) {
        let Some(lease) = attempt.lease else { return };
        if matches!(answer, Answer::Failed(Cause::Timeout | Cause::Refused)) {
            lease.session.into_iter().for_each(|id| self.sessions.close(id, io));
            // The next search leaves a silent server for last.
            attempt.search.into_iter().for_each(|it| self.sessions.prefer(lease.pool.store, it.position + 1));
        }
        match attempt.call.transaction {
            Some(transaction) => self.held.push((transaction, lease)),
            None => self.release(lease, io),
        }
    }

    pub(crate) fn end_transaction(&mut self, transaction: TransactionId, io: &mut Io<'_, '_>) {
        while let Some(index) = self.held.iter().position(|(id, _)| *id == transaction) {
            let (_, lease) = self.held.remove(index);
            self.release(lease, io);
        }
    }

    /// Returns a lease to its pool, which passes it to the call that has waited longest.
    fn release(&mut self, lease: Lease, io: &mut Io<'_, '_>) {
        lease.session.into_iter().for_each(|id| self.sessions.put_back(id, io));
        let next = self.connections.release(lease.pool, io);
        if let Some(next) = next.and_then(|wait| self.end_wait(wait, Ending::Ok, io)) {
            self.send(next, Some(Lease { session: None, ..lease }), io);
        }
    }

    /// Closes the pools of a container that has exited, and fails the calls that wait for them.
    pub(crate) fn close_connections(&mut self, container: u64, io: &mut Io<'_, '_>) {
        self.connections.close(container, io);
        self.sessions.close_container(container, io);
        self.held.retain(|(_, lease)| lease.pool.container != Some(container));
        for attempt in self.attempts.values_mut() {
            attempt.lease.take_if(|lease| lease.pool.container == Some(container));
        }
        let waits = self.waiting.iter().filter(|(_, (call, _))| call.container == Some(container));
        for wait in waits.map(|(wait, _)| *wait).collect::<Vec<_>>() {
            if let Some(call) = self.end_wait(wait, Ending::Crashed, io) {
                self.ended.push_back(Ended { call, answer: Answer::Failed(Cause::Refused), took: 0 });
            }
        }
    }

    /// Counts the connections of one pool that transactions hold without using them.
    pub(crate) fn idle_in_transaction(&self, pool: PoolId) -> IdleInTransaction {
        let waits_for_pool = |request: u64| {
            self.waiting.values().any(|(call, _)| {
                call.belongs_to(request)
                    && !call.is_background
                    && self.routes[call.route].target(call.use_fallback).part == pool.store
            })
        };
        let held = self.held.iter().filter(|(_, lease)| lease.pool == pool);
        IdleInTransaction {
            all: held.clone().count() as u32,
            blocked: held.filter(|((request, _), _)| waits_for_pool(*request)).count() as u32,
        }
    }
}
