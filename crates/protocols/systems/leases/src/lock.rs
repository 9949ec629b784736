//! A lock server. A replicated log decides the lease holder and the fencing token.

use std::sync::Arc;

use netsplit_sim::digest::Digest;
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::scene::DisplayOnly;
use netsplit_sim::small::Map;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Disk, Lease, Order, Token, Write};
use super::node::{Node, Timer};
use super::recent::Grants;
use super::{Config, Mistake, view};
use netsplit_parts::declare::Role;
use netsplit_parts::host::Envelope;
use netsplit_parts::paxos::PaxosCtx;
use netsplit_parts::paxos::{Command, Replica, Role as Standing};

/// A lock server.
#[derive(Clone, Debug)]
pub struct Lock {
    /// Its Paxos replica.
    pub core: Replica,
    config: Arc<Config>,
    counted: Token,
    /// The lease holder, and the id of its request.
    pub holder: Option<(NodeId, Order)>,
    /// The last token handed out.
    pub token: Token,
    renewals: u64,
    led: bool,
    /// Requests that this server has proposed, and answers once they are decided.
    asked: Map<(u32, Order), ()>,
    pub(super) grants: DisplayOnly<Grants>,
}

/// Builds a log command. `Cas` acquires the lease, `Write` renews it, and `Call` expires it.
fn command(who: NodeId, number: Order, function: Function, token: Token) -> Command {
    Command::Client(who, Operation { number, function, key: 0, value: token, expected: 0 })
}

impl Lock {
    pub(super) fn new(core: Replica, config: Arc<Config>) -> Self {
        let before = config.first_token - 1;
        Self {
            core,
            config,
            counted: before,
            holder: None,
            token: before,
            renewals: 0,
            led: false,
            asked: Map::new(),
            grants: DisplayOnly::default(),
        }
    }

    /// Runs `act` on the log, then applies the decided commands.
    fn with(&mut self, ctx: &mut Ctx<'_, Node>, act: impl FnOnce(&mut Replica, &mut PaxosCtx<'_>)) {
        let core = &mut self.core;
        ctx.scoped(0, &|m| Envelope::Server(Lease::Log(m)), &Timer::Log, &Write::Log, |ctx| act(core, ctx));
        while let Some(value) = self.core.next_decided() {
            if let Command::Client(who, operation) = value.command {
                self.apply(who, &operation, ctx);
            }
        }
        let leads = self.core.role == Standing::Leading;
        if leads && !self.led {
            // A new leader does not know how much of the lease is left, so it allows the full duration.
            self.counted = self.config.first_token - 1;
            self.arm(ctx);
        }
        if !leads {
            self.asked.clear();
        }
        self.led = leads;
    }

    fn arm(&mut self, ctx: &mut Ctx<'_, Node>) {
        if self.holder.is_some() {
            ctx.set_timer(self.config.ttl, Timer::Expire(self.token, self.renewals));
        }
    }

    fn apply(&mut self, who: NodeId, operation: &Operation, ctx: &mut Ctx<'_, Node>) {
        let order = operation.number;
        let granted = match operation.function {
            Function::Cas => {
                if self.holder.is_none() {
                    let reuses = self.config.broken == Mistake::TokensReused;
                    self.token = if reuses { operation.value } else { self.token + 1 };
                    self.holder = Some((who, order));
                    self.renewals = 0;
                    let token = self.token;
                    if self.core.role == Standing::Leading {
                        ctx.note(|| Text::new("lease-granted").with("holder", who).with("token", token));
                    }
                }
                self.holder == Some((who, order))
            }
            Function::Write => {
                let holds = self.token == operation.value && self.holder.is_some_and(|(node, _)| node == who);
                self.renewals += u64::from(holds);
                holds
            }
            _ => {
                // A lease that was renewed in the meantime does not expire.
                if self.token == operation.value && self.renewals == order {
                    let token = self.token;
                    if self.core.role == Standing::Leading {
                        ctx.note(|| Text::new("lease-expired").with("token", token));
                    }
                    self.holder = None;
                    self.grants.0.expired(ctx.elapsed());
                }
                return;
            }
        };
        if granted {
            self.grants.0.granted(who, self.token, ctx.elapsed(), self.config.ttl);
        }
        if granted && self.core.role == Standing::Leading {
            self.arm(ctx);
        }
        if self.asked.remove(&(who.0, order)).is_some() {
            let answer = if granted {
                Lease::Granted(order, self.token)
            } else {
                Lease::Refused(order, self.holder.map(|(node, _)| node))
            };
            ctx.send(who, Envelope::Server(answer));
        }
    }

    /// Proposes to expire the lease, unless it was renewed since the timer was set.
    fn expire(&mut self, token: Token, renewals: u64, ctx: &mut Ctx<'_, Node>) {
        if self.token == token && self.renewals == renewals && self.holder.is_some() {
            let command = command(ctx.me(), renewals, Function::Call, token);
            self.with(ctx, |core, ctx| {
                core.propose(command, ctx);
            });
        }
    }

    fn hear(&mut self, from: NodeId, message: Lease, ctx: &mut Ctx<'_, Node>) {
        let (order, function, token) = match message {
            Lease::Log(message) => return self.with(ctx, |core, ctx| core.receive(from, message, ctx)),
            Lease::Acquire(order) => (order, Function::Cas, 0),
            Lease::Renew(order, token) => (order, Function::Write, token),
            _ => return,
        };
        if self.core.role != Standing::Leading {
            return ctx.send(from, Envelope::Server(Lease::Elsewhere(order, self.core.leader)));
        }
        let held = self.holder.filter(|holder| function == Function::Cas && *holder != (from, order));
        if let Some((holder, _)) = held {
            // The lease is taken, so refuse without going through the log.
            return ctx.send(from, Envelope::Server(Lease::Refused(order, Some(holder))));
        }
        if self.asked.insert((from.0, order), ()).is_none() {
            self.counted += u64::from(function == Function::Cas);
            let token = if function == Function::Cas { self.counted } else { token };
            let command = command(from, order, function, token);
            self.with(ctx, |core, ctx| {
                core.propose(command, ctx);
            });
        }
    }
}

impl Role<Node> for Lock {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Node>) {
        self.with(ctx, |core, ctx| core.start(&disk.log, ctx));
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        self.core.recall(&disk.log);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Lease>, ctx: &mut Ctx<'_, Node>) {
        if let Envelope::Server(message) = message {
            self.hear(from, message, ctx);
        }
    }

    fn timer(&mut self, timer: Timer, ctx: &mut Ctx<'_, Node>) {
        match timer {
            Timer::Log(timer) => self.with(ctx, |core, ctx| core.timer(timer, ctx)),
            Timer::Expire(token, renewals) => self.expire(token, renewals, ctx),
            _ => {}
        }
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Node>) {
        self.with(ctx, |core, ctx| core.synced(ticket, ctx));
    }

    fn digest(&self) -> u64 {
        let (node, order) = self.holder.map_or((0, 0), |(node, order)| (u64::from(node.0) + 1, order));
        Digest::new().add(self.core.digest()).add(node).add(order).add(self.token).add(self.renewals).end()
    }

    fn observe(&self, look: &NodeStatus, detail: Detail) -> NodeView {
        view::lock(self, look, detail)
    }
}
