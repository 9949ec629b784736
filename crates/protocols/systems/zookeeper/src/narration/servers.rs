//! The waits of the servers: for a quorum, for a leader, and for each other.

use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_sim::view::{Arg, Text};

use super::{about_init_limit, about_sync_limit, with_limits};
use crate::election::{FINALIZE_WAIT, MAX_NOTIFICATION_INTERVAL};
use crate::scene::ensemble::Ensemble;
use crate::{Reads, Role, Server};

pub(super) fn waits(ensemble: &Ensemble<'_>, context: &NarrationContext<'_>) -> Vec<Reason> {
    let all: Vec<&Server> = ensemble.servers.iter().map(|(_, server)| *server).collect();
    let running = all.iter().copied().filter(|it| context.is_running(it.id.0)).collect();
    Servers { context, quorum: ensemble.latest.1.majority(), all, running }.waits()
}

struct Servers<'a> {
    context: &'a NarrationContext<'a>,
    all: Vec<&'a Server>,
    running: Vec<&'a Server>,
    quorum: usize,
}

impl Servers<'_> {
    fn waits(&self) -> Vec<Reason> {
        let leaders = || self.running.iter().copied().filter(|it| it.established());
        let leader = leaders().find(|it| self.in_sync_with(it).len() >= self.quorum);
        let best_connected = || self.running.iter().copied().max_by_key(|it| self.connected_to(it).len());
        let connected = leader.or_else(best_connected).map_or(Vec::new(), |it| self.connected_to(it));
        let syncing = self.that_can_sync(&connected);
        let mut waits = if connected.len() < self.quorum {
            vec![self.counted(Reason::blocking(Text::new("why-zookeeper-no-quorum")), &connected)]
        } else if syncing.len() < self.quorum {
            vec![self.counted(Reason::blocking(Text::new("why-zookeeper-no-disks")), &syncing)]
        } else if let Some(leader) = leader {
            self.tolerated_faults(leader)
        } else {
            let wait = self.silent_leader().or_else(|| self.new_leader(&connected));
            self.short_limit(&syncing).into_iter().chain(wait.or_else(|| self.election(&connected))).collect()
        };
        for deposed in leaders().filter(|it| self.in_sync_with(it).len() < self.quorum) {
            let wait = Reason::degrading(Text::new("why-zookeeper-cut-off-leader")).by([deposed.id.0]);
            waits.push(about_sync_limit(self.counted(wait, &self.in_sync_with(deposed)), &deposed.config));
        }
        waits
    }

    /// Describes a limit that is too short for the round trips to a quorum.
    fn short_limit(&self, working: &[u32]) -> Option<Reason> {
        let config = &self.running.first()?.config;
        let late = |id, limit| self.context.late_quorum(id, working, self.quorum, limit);
        // Synchronizing takes five messages in a row, which are two and a half round trips.
        let init = late("why-zookeeper-short-init-limit", config.init_limit * config.tick * 2 / 5);
        let sync = || late("why-zookeeper-short-sync-limit", config.sync_limit * config.tick);
        let wait = init.map(|wait| about_init_limit(wait, config));
        Some(wait.or_else(|| Some(about_sync_limit(sync()?, config)))?.vary("tick"))
    }

    /// Describes the followers of a leader that they cannot hear, or that has restarted without their knowing.
    fn silent_leader(&self) -> Option<Reason> {
        let is_waiting = |it: &&Server| {
            let leader = it.following.leader;
            let still_leads = self.running.iter().any(|other| other.id == leader && other.established());
            it.role == Role::Following
                && (!self.context.can_reach(leader.0, it.id.0) || it.serving && !still_leads)
        };
        let waiting = || self.running.iter().copied().filter(is_waiting);
        let first = waiting().max_by_key(|it| it.serving)?;
        let mut wait = if first.serving {
            let reads = if first.config.reads == Reads::Local { "local" } else { "leader" };
            let wait = Reason::blocking(Text::new("why-zookeeper-silent-leader")).with("reads", reads);
            about_sync_limit(wait, &first.config)
        } else {
            about_init_limit(Reason::blocking(Text::new("why-zookeeper-silent-new-leader")), &first.config)
        };
        for it in waiting().filter(|it| (it.leader(), it.serving) == (first.leader(), first.serving)) {
            wait = self.add_follower_timer(wait, it);
        }
        Some(wait.awaiting([first.following.leader.0]))
    }

    fn add_follower_timer(&self, wait: Reason, follower: &Server) -> Reason {
        let (since, ticks) = if follower.serving {
            (follower.following.last_heard, follower.config.sync_limit)
        } else {
            (follower.following.started_at, follower.config.init_limit)
        };
        wait.timer(follower.id.0, self.context.since(follower.id.0, since), ticks * follower.config.tick)
    }

    /// Describes a server that has won the election, but has not started its epoch.
    fn new_leader(&self, connected: &[u32]) -> Option<Reason> {
        let is_new = |it: &&&Server| it.role == Role::Leading && !it.serving && connected.contains(&it.id.0);
        let leader = self.running.iter().find(is_new)?;
        let (node, config) = (leader.id.0, &leader.config);
        let wait = if self.context.can_sync(node) {
            let synced = 1 + leader.learners(|it| it.synced).len();
            let wait = with_limits(Reason::blocking(Text::new("why-zookeeper-synchronizing")), config);
            wait.tally(synced as u64, self.quorum as u64)
        } else {
            about_init_limit(Reason::blocking(Text::new("why-zookeeper-epoch-unsaved")), config)
        };
        let elapsed = self.context.since(node, leader.leading.started_at);
        Some(wait.timer(node, elapsed, config.init_limit * config.tick))
    }

    fn election(&self, connected: &[u32]) -> Option<Reason> {
        let looking =
            || self.running.iter().filter(|it| it.role == Role::Looking && connected.contains(&it.id.0));
        let best = looking().max_by_key(|it| (it.supporters(), it.vote.rank()))?;
        let wait = Reason::blocking(Text::new("why-zookeeper-election")).by(looking().map(|it| it.id.0));
        let wait = wait.with("candidate", best.vote.leader).with("delay", Arg::Time(FINALIZE_WAIT));
        Some(self.resending(best).unwrap_or_else(|| wait.tally(best.supporters() as u64, self.quorum as u64)))
    }

    /// Describes a looking server that has backed off, because nobody answered its vote.
    fn resending(&self, server: &Server) -> Option<Reason> {
        let has_backed_off = server.role == Role::Looking && server.notification_interval > FINALIZE_WAIT;
        (has_backed_off && server.supporters() < self.quorum).then(|| {
            let elapsed = self.context.since(server.id.0, server.last_notification);
            Reason::blocking(Text::new("why-zookeeper-resending"))
                .timer(server.id.0, elapsed, server.notification_interval)
                .with("max", Arg::Time(MAX_NOTIFICATION_INTERVAL))
        })
    }

    /// Explains how a leader with a quorum copes with the servers that are silent, stalled or slow.
    fn tolerated_faults(&self, leader: &Server) -> Vec<Reason> {
        let (node, mut waits) = (leader.id.0, Vec::new());
        let is_cut_off = |it: &&&Server| {
            it.serving
                && it.role == Role::Following
                && !self.context.can_reach(it.following.leader.0, it.id.0)
        };
        if let Some(follower) = self.running.iter().find(is_cut_off) {
            let wait = Reason::degrading(Text::new("why-zookeeper-cut-off-follower"));
            let wait = self.add_follower_timer(wait.awaiting([follower.following.leader.0]), follower);
            waits.push(about_sync_limit(wait, &follower.config));
        }
        waits.extend(self.empty_server(leader));
        let working = self.that_can_sync(&self.in_sync_with(leader));
        let fast = Vec::from_iter(working.iter().copied().filter(|it| !self.context.is_slow(*it)));
        let tolerated = |id, set| self.counted(Reason::tolerated(Text::new(id)), set).by([node]);
        if working.len() < self.quorum {
            waits.push(self.counted(Reason::blocking(Text::new("why-zookeeper-no-disks")), &working));
        } else if !self.context.can_sync(node) {
            waits.push(tolerated("why-zookeeper-leader-without-disk", &working));
        } else if working.len() < self.all.len() {
            let is_stalled = |it: &&Server| !working.contains(&it.id.0) && !self.context.can_sync(it.id.0);
            let only_disks =
                self.all.iter().copied().filter(is_stalled).count() + working.len() == self.all.len();
            let id = if only_disks {
                "why-zookeeper-follower-without-disk"
            } else {
                "why-zookeeper-minority-missing"
            };
            waits.push(tolerated(id, &working));
        }
        if self.context.is_slow(node) {
            waits.push(Reason::degrading(Text::new("why-zookeeper-slow-leader")).by([node]));
        } else if (self.quorum..working.len()).contains(&fast.len()) {
            waits.push(tolerated("why-zookeeper-slow-follower", &fast));
        } else if fast.len() < working.len() {
            waits.push(
                self.counted(Reason::degrading(Text::new("why-zookeeper-slow-quorum")), &fast).by([node]),
            );
        }
        waits
    }

    /// Describes a server that has restarted with no data, and is about to get the leader's.
    fn empty_server(&self, leader: &Server) -> Option<Reason> {
        let is_empty =
            |it: &&&Server| it.current_epoch == 0 && self.context.core.nodes[it.id.index()].incarnation > 0;
        let mut empty = self.running.iter().filter(is_empty).map(|it| it.id.0);
        let node = empty.find(|node| self.context.are_connected(*node, leader.id.0))?;
        Some(Reason::degrading(Text::new("why-zookeeper-empty-server")).by([node]).awaiting([leader.id.0]))
    }

    /// Adds the number of servers in `set`, and names the others.
    fn counted(&self, reason: Reason, set: &[u32]) -> Reason {
        let others = self.all.iter().map(|it| it.id.0).filter(|node| !set.contains(node));
        reason
            .tally(set.len() as u64, self.quorum as u64)
            .with("servers", self.all.len() as u64)
            .awaiting(others)
    }

    /// Returns this server and the running ones that it is connected to.
    fn connected_to(&self, server: &Server) -> Vec<u32> {
        let nodes = self.running.iter().map(|it| it.id.0);
        nodes.filter(|node| *node == server.id.0 || self.context.are_connected(server.id.0, *node)).collect()
    }

    /// Returns the leader and the connected followers that have synchronized with it.
    fn in_sync_with(&self, leader: &Server) -> Vec<u32> {
        let follows =
            |node: u32| self.running.iter().any(|it| it.id.0 == node && it.leader() == Some(leader.id));
        let is_synced = |node: u32| leader.leading.learners.get(&node).is_some_and(|it| it.synced);
        let mut nodes = self.connected_to(leader);
        nodes.retain(|node| *node == leader.id.0 || is_synced(*node) && follows(*node));
        nodes
    }

    fn that_can_sync(&self, nodes: &[u32]) -> Vec<u32> {
        nodes.iter().copied().filter(|node| self.context.can_sync(*node)).collect()
    }
}
