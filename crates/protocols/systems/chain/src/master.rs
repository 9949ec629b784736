//! The master, which monitors the servers' heartbeats and decides the chain's membership.

use std::sync::Arc;

use netsplit_sim::digest;
use netsplit_sim::node::{Ctx, NodeId, NodeStatus};
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Detail, NodeView, Text};

use super::message::{Alive, Chain};
use super::state::{Disk, Membership, Plan, Write};
use super::{Config, Member, view};
use netsplit_parts::declare::Role;
use netsplit_parts::durable::Durable;
use netsplit_parts::host::Envelope;

/// The master: a single node that all servers trust.
#[derive(Clone, Debug)]
pub struct Master {
    pub(crate) config: Arc<Config>,
    /// The latest chain configuration. It is empty until the master starts.
    pub(crate) plan: Arc<Plan>,
    /// The latest configuration on disk. Only this one is announced to the servers.
    pub(crate) durable_plan: Arc<Plan>,
    /// When each server's last heartbeat arrived (elapsed ns).
    pub(crate) last_heartbeat: Vec<Nanos>,
    disk: Durable<Arc<Plan>, Write>,
}

impl Master {
    pub(super) fn new(config: Config, plan: Arc<Plan>) -> Self {
        let last_heartbeat = vec![0; plan.members.len()];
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
        self.plan
            .members
            .iter()
            .any(|member| member.node != node && member.has_full_state && self.is_alive(member.node, now))
    }

    fn reconfigure(&mut self, members: Vec<Membership>, ctx: &mut Ctx<'_, Member>) {
        self.plan = Arc::new(Plan { epoch: self.plan.epoch + 1, members });
        self.disk.write(Write::Configuration(Arc::clone(&self.plan)), ctx);
        if let Some(plan) = self.disk.when_durable(Arc::clone(&self.plan), ctx) {
            self.announce(plan, ctx);
        }
    }

    fn announce(&mut self, plan: Arc<Plan>, ctx: &mut Ctx<'_, Member>) {
        self.durable_plan = plan;
        let servers = (0..self.last_heartbeat.len() as u32).map(NodeId);
        ctx.send_all(servers, &Envelope::Server(Chain::Configuration(Arc::clone(&self.durable_plan), None)));
    }

    fn handle_heartbeat(&mut self, from: NodeId, heartbeat: Alive, ctx: &mut Ctx<'_, Member>) {
        let now = ctx.elapsed();
        self.last_heartbeat[from.index()] = now;
        if heartbeat.epoch > self.plan.epoch {
            // The master has lost its disk. Servers accept only a plan that is newer than theirs.
            self.plan = Arc::new(Plan { epoch: heartbeat.epoch, members: self.plan.members.clone() });
            self.reconfigure(self.plan.members.clone(), ctx);
        }
        let mut members = self.plan.members.clone();
        let incarnation = heartbeat.incarnation;
        match members.iter().position(|member| member.node == from) {
            Some(index) if members[index].incarnation < heartbeat.incarnation => {
                // A server that was still waiting for its snapshot has only stale data on its disk.
                if !members[index].has_full_state || self.is_replaceable(from, now) {
                    ctx.notable(|| Text::new("chain-restarted").with("node", from));
                    members.remove(index);
                } else {
                    // No other live server has the state, so this one continues from its disk.
                    ctx.notable(|| Text::new("chain-kept").with("node", from));
                    members[index] = Membership { incarnation, since: self.plan.epoch + 1, ..members[index] };
                }
                self.reconfigure(members, ctx);
            }
            Some(index) => {
                let Membership { incarnation, since, has_full_state, .. } = members[index];
                let is_current = incarnation == heartbeat.incarnation && since <= heartbeat.epoch;
                if is_current && has_full_state != heartbeat.has_full_state {
                    members[index].has_full_state = heartbeat.has_full_state;
                    self.plan = Arc::new(Plan { epoch: self.plan.epoch, members });
                }
            }
            // The server knows that it was removed, so it has dropped its state. Servers join one at a time.
            None if heartbeat.epoch == self.plan.epoch
                && members.iter().all(|member| member.has_full_state) =>
            {
                ctx.notable(|| Text::new("chain-joins").with("node", from));
                let since = self.plan.epoch + 1;
                members.push(Membership { node: from, incarnation, since, has_full_state: false });
                self.reconfigure(members, ctx);
            }
            None => {}
        }
        let is_member =
            self.plan.members.iter().any(|member| member.node == from && member.incarnation == incarnation);
        let answer =
            Chain::Configuration(Arc::clone(&self.durable_plan), is_member.then_some(heartbeat.sent));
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
        if let Envelope::Server(Chain::Heartbeat(heartbeat)) = message {
            self.handle_heartbeat(from, heartbeat, ctx);
        }
    }

    /// Removes servers that have timed out, unless no other live server has the state.
    fn timer(&mut self, (): (), ctx: &mut Ctx<'_, Member>) {
        self.disk.retry(ctx);
        let now = ctx.elapsed();
        let mut members = self.plan.members.clone();
        members.retain(|member| {
            self.is_alive(member.node, now) || member.has_full_state && !self.is_replaceable(member.node, now)
        });
        if members.len() < self.plan.members.len() {
            for removed in self.plan.members.iter().filter(|member| !members.contains(member)) {
                ctx.notable(|| Text::new("chain-silent").with("node", removed.node));
            }
            self.reconfigure(members, ctx);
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
