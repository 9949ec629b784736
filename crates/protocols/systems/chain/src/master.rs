//! The master, which monitors the servers' heartbeats and decides the chain's membership.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Alive, Chain};
use super::state::{Disk, Plan, Seat, Write};
use super::{Config, Member, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// The master: a single node that all servers trust.
#[derive(Clone, Debug)]
pub struct Master {
    pub(crate) config: Arc<Config>,
    /// The latest chain configuration. It is empty until the master starts.
    pub plan: Arc<Plan>,
    /// The latest configuration on disk. Only this one is announced to the servers.
    pub(crate) durable_plan: Arc<Plan>,
    /// When each server's last heartbeat arrived (elapsed ns).
    pub(crate) last_heartbeat: Vec<Nanos>,
    disk: Durable<Arc<Plan>, Write>,
}

impl Master {
    pub(super) fn new(config: Config, plan: Arc<Plan>) -> Self {
        let last_heartbeat = vec![0; plan.seats.len()];
        Self {
            config: Arc::new(config),
            plan: Arc::default(),
            durable_plan: plan,
            last_heartbeat,
            disk: Durable::default(),
        }
    }

    /// Whether this server sent a heartbeat within the failure timeout.
    fn is_alive(&self, node: NodeId, now: Nanos) -> bool {
        now - self.last_heartbeat[node.index()] < self.config.patience
    }

    /// Whether another live server has the full state.
    fn is_replaceable(&self, node: NodeId, now: Nanos) -> bool {
        self.plan.seats.iter().any(|seat| seat.node != node && seat.whole && self.is_alive(seat.node, now))
    }

    fn reconfigure(&mut self, seats: Vec<Seat>, ctx: &mut Ctx<'_, Member>) {
        self.plan = Arc::new(Plan { epoch: self.plan.epoch + 1, seats });
        self.disk.write(Write::Plan(Arc::clone(&self.plan)), ctx);
        if let Some(plan) = self.disk.when_durable(Arc::clone(&self.plan), ctx) {
            self.announce(plan, ctx);
        }
    }

    fn announce(&mut self, plan: Arc<Plan>, ctx: &mut Ctx<'_, Member>) {
        self.durable_plan = plan;
        let servers = (0..self.last_heartbeat.len() as u32).map(NodeId);
        ctx.send_all(servers, &Envelope::Server(Chain::Plan(Arc::clone(&self.durable_plan), None)));
    }

    fn handle_heartbeat(&mut self, from: NodeId, heartbeat: Alive, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.last_heartbeat[from.index()] = now;
        if heartbeat.epoch > self.plan.epoch {
            // The master has lost its disk. Servers accept only a plan that is newer than theirs.
            self.plan = Arc::new(Plan { epoch: heartbeat.epoch, seats: self.plan.seats.clone() });
            self.reconfigure(self.plan.seats.clone(), ctx);
        }
        let mut seats = self.plan.seats.clone();
        match seats.iter().position(|seat| seat.node == from) {
            Some(index) if seats[index].life < heartbeat.life => {
                // A server that was still waiting for its snapshot has only stale data on its disk.
                if !seats[index].whole || self.is_replaceable(from, now) {
                    ctx.notable(|| Text::new("chain-restarted").with("node", from));
                    seats.remove(index);
                } else {
                    // No other live server has the state, so this one continues from its disk.
                    ctx.notable(|| Text::new("chain-kept").with("node", from));
                    seats[index] = Seat { life: heartbeat.life, since: self.plan.epoch + 1, ..seats[index] };
                }
                self.reconfigure(seats, ctx);
            }
            Some(index) => {
                let seat = &mut seats[index];
                if seat.life == heartbeat.life
                    && seat.since <= heartbeat.epoch
                    && seat.whole != heartbeat.whole
                {
                    seat.whole = heartbeat.whole;
                    self.plan = Arc::new(Plan { epoch: self.plan.epoch, seats });
                }
            }
            // The server knows that it was removed, so it has dropped its state. Servers join one at a time.
            None if heartbeat.epoch == self.plan.epoch && seats.iter().all(|seat| seat.whole) => {
                ctx.notable(|| Text::new("chain-joins").with("node", from));
                let since = self.plan.epoch + 1;
                seats.push(Seat { node: from, life: heartbeat.life, since, whole: false });
                self.reconfigure(seats, ctx);
            }
            None => {}
        }
        let is_member = self.plan.seats.iter().any(|seat| seat.node == from && seat.life == heartbeat.life);
        let answer = Chain::Plan(Arc::clone(&self.durable_plan), is_member.then_some(heartbeat.sent));
        ctx.send(from, Envelope::Server(answer));
    }
}

impl Role<Member> for Master {
    fn start(&mut self, disk: &Disk, ctx: &mut Ctx<'_, Member>) {
        self.recall(disk);
        ctx.set_timer(self.config.heartbeat, ());
    }

    fn recall(&mut self, disk: &Disk) -> bool {
        if let Some(plan) = &disk.plan {
            self.durable_plan = Arc::clone(plan);
        }
        self.plan = Arc::clone(&self.durable_plan);
        true
    }

    fn receive(&mut self, from: NodeId, message: Envelope<Chain>, ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        if let Envelope::Server(Chain::Alive(heartbeat)) = message {
            self.handle_heartbeat(from, heartbeat, ctx);
        }
    }

    /// Removes servers that have timed out, unless no other live server has the state.
    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        let now = ctx.elapsed();
        let mut seats = self.plan.seats.clone();
        seats.retain(|seat| {
            self.is_alive(seat.node, now) || seat.whole && !self.is_replaceable(seat.node, now)
        });
        if seats.len() < self.plan.seats.len() {
            for removed in self.plan.seats.iter().filter(|seat| !seats.contains(seat)) {
                ctx.notable(|| Text::new("chain-silent").with("node", removed.node));
            }
            self.reconfigure(seats, ctx);
        }
        ctx.set_timer(self.config.heartbeat, ());
    }

    fn synced(&mut self, ticket: u64, ctx: &mut Ctx<'_, Member>) {
        if let Some(plan) = self.disk.synced(ticket).pop() {
            self.announce(plan, ctx);
        }
    }

    fn digest(&self) -> u64 {
        digest::hashed(&(&*self.plan, self.durable_plan.epoch, &self.last_heartbeat))
    }

    fn observe(&self, _: &NodeStatus, detail: Detail) -> NodeView {
        view::master(self, detail)
    }
}
