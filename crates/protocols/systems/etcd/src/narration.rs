//! Says what the cluster and its clients are waiting for, and what they decide. The members' own waits are
//! [shared](netsplit_parts::etcd::narration).

use netsplit_parts::client::OpenOperation;
use netsplit_parts::etcd::narration::{self as members, is_stuck_in_fsync};
use netsplit_parts::etcd::{Config, Consistency, LOCK, Server};
use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason, ReasonKind};
use netsplit_parts::raft::narration::RaftSettings;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::{Member, Session, Step, failover};

/// etcd refuses to start with an election timeout of less than five heartbeats, so the two change together.
const SETTINGS: RaftSettings = RaftSettings::new(&["election", "heartbeat"]).with_pre_vote("pre_vote");

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("watch_gone")]);

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    if settings.get("failover_timeout").is_some() {
        return failover::narration::decide(note);
    }
    match note.id {
        "etcd-expired" => {
            Some(Reason::decision(Decision::Detect).adjustable("ttl").explains(&["one_holder"]))
        }
        "etcd-loses" | "etcd-lease-lost" => Some(Reason::decision(Decision::Discard).adjustable("ttl")),
        "etcd-compacted" => Some(Reason::decision(Decision::Discard).vary("retention")),
        _ => members::decide(note, &SETTINGS),
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let nodes = context.servers::<Member>();
    if nodes.is_empty() {
        return failover::narration::narrate(context, reasons);
    }
    let servers: Vec<&Server> = nodes.iter().filter_map(|(_, member)| member.server()).collect();
    let sessions = nodes.iter().filter_map(|(node, member)| Some((*node, member.session()?))).collect();
    // The lessor is the primary only on a leader that has committed an entry of its term.
    let leader =
        servers.iter().copied().filter(|it| it.lessor.term.is_some()).max_by_key(|it| it.lessor.term);
    let waits = members::waits(&servers, context, &SETTINGS);
    let is_down = waits.iter().any(|wait| wait.kind == ReasonKind::Blocking);
    reasons.extend(waits);
    let cluster = Cluster { context, servers, sessions, leader };

    if let Some(holder) = cluster.expired_holder() {
        reasons.push(Reason::degrading(Text::new("why-etcd-expired-holder")).by([holder]));
    }
    let clients = context.clients::<Member>();
    let is_reachable = clients.is_empty() || clients.iter().any(|(node, _)| cluster.reaches_a_member(*node));
    if !is_down && is_reachable {
        reasons.extend(cluster.stuck_client());
        reasons.extend(cluster.expiring_lease());
    }
    reasons.extend(cluster.sessions.iter().find_map(|(node, session)| cluster.stuck_watch(*node, session)));
    reasons.extend(cluster.sessions.iter().find_map(|(node, session)| cluster.unneeded(*node, session)));

    reasons.push(
        Reason::standing_rule(Text::new("why-etcd-rule"))
            .setting("election")
            .vary_together(["election", "heartbeat"]),
    );
    let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id));
    reasons.push(risk("why-etcd-two-holders").adjustable("ttl").explains(&["one_holder"]));
    if Config::of(context.settings()).reads == Consistency::Serializable {
        reasons.push(
            risk("why-etcd-serializable").adjustable("reads").explains(&["linearizable", "fresh_reads"]),
        );
    }
    reasons.extend(context.lost_disk_risks("why-etcd-lost-disks"));
}

struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    /// A member's index is its node id.
    servers: Vec<&'a Server>,
    sessions: Vec<(u32, &'a Session)>,
    leader: Option<&'a Server>,
}

impl Cluster<'_> {
    /// Returns the leader, unless it is paused or stuck in fsync.
    fn working_leader(&self) -> Option<(u32, &Server)> {
        let leader = self.leader.filter(|it| !is_stuck_in_fsync(it, self.context))?;
        let node = leader.replica.me().0;
        self.context.is_running(node).then_some((node, leader))
    }

    /// Returns whether a member is cut off from a working leader, or cannot process its entries.
    fn is_left_behind(&self, member: u32) -> bool {
        let is_stuck =
            self.servers.get(member as usize).is_some_and(|it| is_stuck_in_fsync(it, self.context));
        self.working_leader().is_some_and(|(leader, _)| {
            leader != member && (is_stuck || !self.context.are_connected(leader, member))
        })
    }

    fn reaches_a_member(&self, node: u32) -> bool {
        self.servers.iter().any(|it| self.context.are_connected(node, it.replica.me().0))
    }

    /// Describes a client that waits for a member that cannot serve it.
    fn stuck_client(&self) -> Option<Reason> {
        self.context.clients::<Member>().into_iter().find_map(|(node, client)| {
            let OpenOperation { server: member, .. } = client.oldest_open()?;
            if !self.reaches_a_member(node) {
                return None;
            }
            let id = if self.context.are_connected(node, member) {
                self.is_left_behind(member).then_some("why-etcd-member-behind")
            } else {
                (!self.context.refuses_connections(member)).then_some("why-etcd-silent-member")
            };
            Some(Reason::degrading(Text::new(id?)).by([node]).awaiting([member]))
        })
    }

    /// Returns a contender that relies on the lock, although its lease has been revoked.
    fn expired_holder(&self) -> Option<u32> {
        let newest = self.servers.iter().max_by_key(|it| it.applied)?;
        // A lease's id is the index of the entry that granted it.
        let is_revoked = |lease: u64| lease <= newest.applied && !newest.store.leases.contains_key(&lease);
        self.sessions.iter().find(|(_, it)| it.holds && is_revoked(it.lease)).map(|(node, _)| *node)
    }

    /// Describes the next lease to expire among those in the lock's queue that are not being renewed.
    fn expiring_lease(&self) -> Option<Reason> {
        let (node, leader) = self.working_leader()?;
        let unrenewed = leader.lessor.expiry.iter().filter_map(|(lease, until)| {
            let owner = leader.store.get(LOCK | lease)? as u32;
            let (_, session) = self.sessions.iter().find(|(it, _)| *it == owner)?;
            let member = session.server().0;
            let has_path = self.context.can_reach(owner, member)
                && (member == node || self.context.can_reach(member, node));
            // A client whose connection is refused moves to the next member at once.
            let is_moving = self.context.refuses_connections(member) && self.reaches_a_member(owner);
            let is_renewed = session.lease == *lease && (has_path || is_moving);
            if is_renewed { None } else { Some((*until, owner, *leader.store.leases.get(lease)?)) }
        });
        let (until, owner, ttl) = unrenewed.min()?;
        // A new leader grants more than the TTL.
        let left = until.saturating_sub(self.context.status(node).elapsed);
        let wait = Reason::degrading(Text::new("why-etcd-lease")).awaiting([owner]);
        Some(wait.timer(node, ttl.saturating_sub(left), ttl.max(left)).adjustable("ttl"))
    }

    /// Describes a watcher that gets no new events.
    fn stuck_watch(&self, node: u32, session: &Session) -> Option<Reason> {
        let member = session.server().0;
        if session.step != Step::Watching || !self.reaches_a_member(node) {
            return None;
        }
        let wait = |id| Reason::degrading(Text::new(id)).awaiting([member]);
        if self.context.are_connected(node, member) {
            return self.is_left_behind(member).then(|| wait("why-etcd-watch-behind").by([node]));
        }
        if self.context.refuses_connections(member) {
            return None;
        }
        let wait = match session.config.max_silence {
            Some(limit) => wait("why-etcd-watch-keepalive")
                .timer(node, self.context.since(node, session.last_heard), limit)
                .vary("keepalive_timeout"),
            None => wait("why-etcd-watch-hangs").by([node]),
        };
        Some(wait.adjustable("keepalive"))
    }

    /// Describes a watcher or a contender whose absence delays nobody.
    fn unneeded(&self, node: u32, session: &Session) -> Option<Reason> {
        let (_, leader) = self.working_leader()?;
        if self.reaches_a_member(node) {
            return None;
        }
        if session.step == Step::Watching {
            return Some(Reason::tolerated(Text::new("why-etcd-watcher-away")).by([node]));
        }
        // Once its lease has been revoked, that decision is the better explanation.
        let is_unqueued = |lease: &u64| {
            let is_in_use = |(other, it): &(u32, &Session)| *other != node && it.lease == *lease;
            leader.store.get(LOCK | lease).is_none() && !self.sessions.iter().any(is_in_use)
        };
        let has_key = |lease: &u64| leader.store.get(LOCK | lease) == Some(node.into());
        let leases = || leader.store.leases.keys();
        (!leases().any(has_key) && leases().any(is_unqueued))
            .then(|| Reason::tolerated(Text::new("why-etcd-contender-away")).by([node]))
    }
}
