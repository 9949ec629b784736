//! Says what the chain is waiting for and what its master decides.

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::{Config, Master, Member, Membership, Reads, Server};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Lowest("length"), Cost::Peak("pending")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "chain-silent" => about_timeout(Reason::decision(Decision::Detect)),
        "chain-restarted" => Reason::decision(Decision::Detect),
        "chain-heads" | "chain-ends" => Reason::decision(Decision::Elect),
        "chain-resends" | "chain-copies" => Reason::decision(Decision::Repair),
        "chain-kept" | "chain-joins" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn about_timeout(reason: Reason) -> Reason {
    reason.adjustable("patience").vary_together(["patience", "heartbeat"])
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    if let Some(chain) = Chain::new(context) {
        let waits = [
            chain.write_wait(),
            chain.lease_wait(),
            chain.slow_servers(),
            chain.shortened(),
            chain.idle_master(),
        ];
        reasons.extend(waits.into_iter().flatten());
    }
    let config = Config::of(context.settings());
    let id = if config.reads == Reads::Tail { "why-chain-rule-tail" } else { "why-chain-rule-any" };
    reasons.push(
        Reason::standing_rule(Text::new(id)).adjustable("reads").with("timeout", Arg::Time(config.patience)),
    );
    let lease = Reason::risk(Aspect::Consistency, Text::new("why-chain-risk-lease"));
    reasons.push(lease.vary("patience").explains(&["linearizable"]));
    reasons.extend(context.lost_disk_risks("why-chain-risk-disk"));
}

struct Chain<'a> {
    context: &'a NarrationContext<'a>,
    servers: Vec<&'a Server>,
    master: &'a Master,
    master_node: u32,
    /// The members from head to tail, in the newest configuration that has been announced.
    members: &'a [Membership],
}

impl<'a> Chain<'a> {
    fn new(context: &'a NarrationContext<'a>) -> Option<Self> {
        let members = context.servers::<Member>();
        let (master_node, master) =
            members.iter().find_map(|(node, member)| Some((*node, member.master()?)))?;
        let servers: Vec<&Server> = members.iter().filter_map(|(_, member)| member.replica()).collect();
        let plans = servers.iter().map(|server| &server.plan).chain([&master.durable_plan]);
        let members = &plans.max_by_key(|plan| plan.epoch)?.members;
        Some(Self { context, servers, master, master_node, members })
    }

    fn members(&self) -> impl Iterator<Item = u32> {
        self.members.iter().map(|member| member.node.0)
    }

    fn is_heard(&self, node: u32) -> bool {
        self.context.can_reach(node, self.master_node)
    }

    /// Explains why writes do not get from the head to the tail.
    fn write_wait(&self) -> Option<Reason> {
        let context = self.context;
        let blocking = |id| Reason::blocking(Text::new(id));
        let is_stopped = |member: &&Membership| {
            !context.is_running(member.node.0)
                || context.core.nodes[member.node.index()].incarnation > member.incarnation
        };
        let has_data =
            |node: &u32| self.servers.get(*node as usize).is_some_and(|server| server.has_full_state);
        if !self.members().any(|node| context.is_running(node) && has_data(&node)) {
            let down = self.members().filter(|node| !context.is_running(*node));
            let wait = blocking("why-chain-last-copy").awaiting(down);
            return (!wait.awaited.is_empty()).then_some(wait);
        }
        let has_master = self.members().filter(has_data).any(|node| self.is_heard(node));
        let stopped = self.members.iter().find(is_stopped).map(|member| member.node.0);
        let removed = self
            .members
            .iter()
            .find(|member| self.master.plan.members.iter().all(|it| it.node != member.node));
        if !has_master && stopped.is_some() {
            return Some(blocking("why-chain-no-master").awaiting(stopped));
        }
        if has_master && let Some(member) = removed {
            let wait = blocking("why-chain-master-disk").by([self.master_node]).awaiting([member.node.0]);
            return (!context.can_sync(self.master_node)).then_some(wait);
        }
        if let Some(silent) = self.members().find(|node| has_master && !self.is_heard(*node)) {
            let silence = context.since(self.master_node, *self.master.last_heartbeat.get(silent as usize)?);
            let wait = blocking("why-chain-heartbeat").awaiting([silent]);
            return Some(about_timeout(wait.timer(self.master_node, silence, self.master.config.patience)));
        }
        if let Some(node) = self.members().find(|node| !context.can_sync(*node)) {
            return Some(blocking("why-chain-disk").by([node]));
        }
        let (from, to) =
            self.members().zip(self.members().skip(1)).find(|(from, to)| !context.can_reach(*from, *to))?;
        Some(blocking("why-chain-link").by([from]).awaiting([to]))
    }

    /// Explains what happens to the reads of a server whose lease the master does not renew.
    fn lease_wait(&self) -> Option<Reason> {
        let answers_reads = |server: &&&Server| {
            let is_member = server.position().is_some() && self.members().any(|node| node == server.me.0);
            is_member && (server.is_tail() || server.config.reads == Reads::Any)
        };
        let is_unrenewed =
            |node| self.context.is_running(node) && !self.context.are_connected(node, self.master_node);
        let mut readers = self.servers.iter().filter(answers_reads);
        let Some(server) = readers.clone().find(|server| is_unrenewed(server.me.0)) else {
            let late = readers.find_map(|it| {
                self.context.late_reply(
                    "why-chain-late-lease",
                    it.me.0,
                    self.master_node,
                    it.config.lease_duration(),
                )
            });
            return Some(late?.adjustable("patience"));
        };
        let node = server.me.0;
        let lease = server.config.lease_duration();
        let wait = match server.lease_expiry.saturating_sub(self.context.status(node).elapsed) {
            0 => Reason::blocking(Text::new("why-chain-no-lease")).by([node]),
            left => {
                Reason::tolerated(Text::new("why-chain-lease")).timer(node, lease.saturating_sub(left), lease)
            }
        };
        Some(wait.with("lease", Arg::Time(lease)).adjustable("patience"))
    }

    fn slow_servers(&self) -> Option<Reason> {
        let slow = self.members().find(|node| self.context.is_slow(*node))?;
        let is_craq = self.master.config.reads == Reads::Any;
        let id = if is_craq { "why-chain-slow-any" } else { "why-chain-slow" };
        Some(Reason::degrading(Text::new(id)).by([slow]))
    }

    fn shortened(&self) -> Option<Reason> {
        let outside =
            self.servers.iter().map(|server| server.me.0).filter(|node| self.members().all(|it| it != *node));
        let wait = Reason::tolerated(Text::new("why-chain-shortened")).awaiting(outside);
        let wait = wait.with("count", self.members.len() as u64).with("total", self.servers.len() as u64);
        (!wait.awaited.is_empty()).then_some(wait)
    }

    fn idle_master(&self) -> Option<Reason> {
        let is_impaired = !self.context.can_sync(self.master_node) || self.context.is_slow(self.master_node);
        is_impaired.then(|| {
            Reason::tolerated(Text::new("why-chain-idle-master")).with("master", NodeId(self.master_node))
        })
    }
}
