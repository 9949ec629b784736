//! A lock server. A replicated log decides the lease holder and the fencing token.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Disk, Lease, RequestId, Token, Write};
use super::node::{Node, Timer};
use super::recent::Grants;
use super::{Config, PlantedBug, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::paxos::PaxosCtx;
use netsplit_parts::paxos::{Command, Replica, Role as PaxosRole};

#[derive(Clone, Debug)]
pub struct Lock {
    /// Its Paxos replica.
    pub(crate) core: Replica,
    config: Arc<Config>,
    /// The leader's in-memory token counter. Only the planted bug `TokensReused` hands out its values.
    volatile_token: Token,
    /// The lease holder, and the id of its request.
    pub(crate) holder: Option<(NodeId, RequestId)>,
    /// The last token handed out.
    pub(crate) token: Token,
    /// How often the current lease has been renewed.
    renewals: u64,
    was_leader: bool,
    /// Requests that this server has proposed, and answers once they are decided.
    proposed: Map<(u32, RequestId), ()>,
    pub(super) grants: DisplayOnly<Grants>,
    /// When it last started the lease's expiry timer as the leader (ns of elapsed time).
    pub(super) expiry_started: DisplayOnly<Nanos>,
}

// The log's commands are key-value operations, so the lock service gives their functions its own meanings.
const ACQUIRE: Function = Function::Cas;
const RENEW: Function = Function::Write;
const EXPIRE: Function = Function::Call;

/// Builds a log command. For `EXPIRE`, `number` is the lease's renewal count, and not a request id.
fn command(worker: NodeId, number: RequestId, function: Function, token: Token) -> Command {
    Command::Client(worker, Operation { number, function, key: 0, value: token, expected: 0 })
}

impl Lock {
    pub(super) fn new(replica: Replica, config: Arc<Config>) -> Self {
        let initial_token = config.first_token - 1;
        Self {
            core: replica,
            config,
            volatile_token: initial_token,
            holder: None,
            token: initial_token,
            renewals: 0,
            was_leader: false,
            proposed: Map::new(),
            grants: DisplayOnly::default(),
            expiry_started: DisplayOnly::new(0),
        }
    }

    /// Runs `act` on the log, then applies the decided commands.
    fn with_replica(&mut self, ctx: &mut Ctx<'_, Node>, act: impl FnOnce(&mut Replica, &mut PaxosCtx<'_>)) {
        let replica = &mut self.core;
        ctx.scoped(0, &|m| Envelope::Server(Lease::Paxos(m)), &Timer::Paxos, &Write::Log, |ctx| {
            act(replica, ctx)
        });
        while let Some(value) = self.core.next_decided() {
            if let Command::Client(worker, operation) = value.command {
                self.apply(worker, &operation, ctx);
            }
        }
        let is_leader = self.core.role == PaxosRole::Leading;
        if is_leader && !self.was_leader {
            // A new leader does not know how much of the lease is left, so it allows the full duration.
            self.volatile_token = self.config.first_token - 1;
            self.set_expiry_timer(ctx);
        }
        if !is_leader {
            self.proposed.clear();
        }
        self.was_leader = is_leader;
    }

    fn propose(&mut self, command: Command, ctx: &mut Ctx<'_, Node>) {
        self.with_replica(ctx, |replica, ctx| {
            replica.propose(command, ctx);
        });
    }

    fn set_expiry_timer(&mut self, ctx: &mut Ctx<'_, Node>) {
        if self.holder.is_some() {
            *self.expiry_started = ctx.elapsed();
            ctx.set_timer(self.config.ttl, Timer::Expire(self.token, self.renewals));
        }
    }

    fn apply(&mut self, worker: NodeId, operation: &Operation, ctx: &mut Ctx<'_, Node>) {
        let request_id = operation.number;
        let granted = match operation.function {
            ACQUIRE => {
                if self.holder.is_none() {
                    let reuses_tokens = self.config.broken == PlantedBug::TokensReused;
                    self.token = if reuses_tokens { operation.value } else { self.token + 1 };
                    self.holder = Some((worker, request_id));
                    self.renewals = 0;
                    let token = self.token;
                    if self.core.role == PaxosRole::Leading {
                        ctx.note(|| Text::new("lease-granted").with("holder", worker).with("token", token));
                    }
                }
                self.holder == Some((worker, request_id))
            }
            RENEW => {
                let is_holder =
                    self.token == operation.value && self.holder.is_some_and(|(node, _)| node == worker);
                if is_holder {
                    self.renewals += 1;
                }
                is_holder
            }
            _ => {
                // A lease that was renewed in the meantime does not expire.
                if self.token == operation.value && self.renewals == request_id {
                    let token = self.token;
                    if self.core.role == PaxosRole::Leading {
                        ctx.note(|| Text::new("lease-expired").with("token", token));
                    }
                    self.holder = None;
                    self.grants.expired(ctx.elapsed());
                }
                return;
            }
        };
        if granted {
            self.grants.granted(worker, self.token, ctx.elapsed(), self.config.ttl);
        }
        if granted && self.core.role == PaxosRole::Leading {
            self.set_expiry_timer(ctx);
        }
        if self.proposed.remove(&(worker.0, request_id)).is_some() {
            let answer = if granted {
                Lease::Granted(request_id, self.token)
            } else {
                Lease::Refused(request_id, self.holder.map(|(node, _)| node))
            };
            ctx.send(worker, Envelope::Server(answer));
        }
    }

    /// Proposes to expire the lease, unless it was renewed since the timer was set.
    fn expire(&mut self, token: Token, renewals: u64, ctx: &mut Ctx<'_, Node>) {
        if self.token == token && self.renewals == renewals && self.holder.is_some() {
            self.propose(command(ctx.me(), renewals, EXPIRE, token), ctx);
        }
    }

    fn handle_message(&mut self, from: NodeId, message: Lease, ctx: &mut Ctx<'_, Node>) {
        let (request_id, function, token) = match message {
            Lease::Paxos(message) => {
                return self.with_replica(ctx, |replica, ctx| replica.receive(from, message, ctx));
            }
            Lease::Acquire(request_id) => (request_id, ACQUIRE, 0),
            Lease::Renew(request_id, token) => (request_id, RENEW, token),
            _ => return,
        };
        if self.core.role != PaxosRole::Leading {
            return ctx.send(from, Envelope::Server(Lease::NotLeader(request_id, self.core.leader)));
        }
        if function == ACQUIRE
            && let Some((holder, holder_request)) = self.holder
            && (holder, holder_request) != (from, request_id)
        {
            // The lease is taken, so refuse without going through the log.
            return ctx.send(from, Envelope::Server(Lease::Refused(request_id, Some(holder))));
        }
        if self.proposed.insert((from.0, request_id), ()).is_none() {
            let token = if function == ACQUIRE {
                self.volatile_token += 1;
                self.volatile_token
            } else {
                token
            };
            self.propose(command(from, request_id, function, token), ctx);
        }
    }
}

impl Role<Node> for Lock {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Node>) {
        if ctx.incarnation() > 0 && disk.log.promised == 0 && disk.log.chosen.is_empty() {
            ctx.note(|| Text::new("lease-lock-starts-empty"));
        }
        self.with_replica(ctx, |replica, ctx| replica.start(&disk.log, ctx));
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.core.recall(&disk.log);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Lease>, ctx: &mut Ctx<'_, Node>) {
        if let Envelope::Server(message) = message {
            self.handle_message(from, message, ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Node>) {
        match timer {
            Timer::Paxos(timer) => self.with_replica(ctx, |replica, ctx| replica.timer(timer, ctx)),
            Timer::Expire(token, renewals) => self.expire(token, renewals, ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Node>) {
        self.with_replica(ctx, |replica, ctx| replica.synced(ticket, ctx));
    }

    fn digest(&self) -> u64 {
        let (node, request_id) =
            self.holder.map_or((0, 0), |(node, request_id)| (u64::from(node.0) + 1, request_id));
        Digest::new()
            .add(self.core.digest())
            .add(node)
            .add(request_id)
            .add(self.token)
            .add(self.renewals)
            .end()
    }

    fn observe(&self, status: &NodeStatus, detail: Detail) -> NodeView {
        view::lock(self, status, detail)
    }
}
