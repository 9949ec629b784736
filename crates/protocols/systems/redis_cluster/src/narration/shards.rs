//! The waits of single masters: for their disks, their replicas and the other masters.

use netsplit_parts::narration::Reason;

use netsplit_sim::view::Text;

use super::{Survey, is_responsive};
use crate::failover::WRITABLE_DELAY;
use crate::{Append, Server};

impl Survey<'_> {
    pub(super) fn disk_waits(&self) -> impl Iterator<Item = Reason> {
        let faulty = self.servers.iter().filter(|server| !self.context.can_sync(server.id));
        faulty.filter_map(|server| self.disk_wait(server))
    }

    fn disk_wait(&self, server: &Server) -> Option<Reason> {
        let state = &self.context.core.nodes[server.id as usize];
        let policy = server.plan.config.appendonly;
        let id = if state.is_disk_full && policy == Append::Always {
            "why-redis-cluster-disk-full"
        } else if !self.context.is_running(server.id) {
            return None;
        } else if !is_responsive(self.context, server) {
            "why-redis-cluster-frozen"
        } else if server.disk.has_write_error() && server.leads() {
            "why-redis-cluster-misconf"
        } else {
            let wait = Reason::tolerated(Text::new("why-redis-cluster-memory")).by([server.id]);
            let policy = match policy {
                Append::No => "no",
                Append::EverySecond => "everysec",
                Append::Always => "always",
            };
            return Some(wait.with("policy", policy).setting("appendonly"));
        };
        let kind = if self.masters.contains(&server.id) { Reason::blocking } else { Reason::tolerated };

        let wait = kind(Text::new(id)).by([server.id]).adjustable("appendonly");
        Some(if policy == Append::EverySecond { wait.at_most_degrading() } else { wait })
    }

    pub(super) fn shard_waits(&self) -> Vec<Reason> {
        let mut waits = Vec::from_iter(self.servers.iter().filter_map(|server| self.cut_off_master(server)));
        waits.extend(self.servers.iter().filter_map(|server| self.refused_writes(server)));
        if self.voters.len() >= self.quorum() {
            for master in &self.voters {
                waits.extend(self.start_up_delay(master));
                waits.extend(self.slowness(master));
                waits.extend(self.missing_replicas(master));
            }
            waits.extend(self.voters.iter().find_map(|master| self.broken_link(master)));
        }
        waits
    }

    /// Reports a master outside the majority to which clients can still write.
    fn cut_off_master(&self, server: &Server) -> Option<Reason> {
        let context = self.context;
        let is_serving = server.leads() && server.is_cluster_ok && server.slots.count(server.id) > 0;
        if !is_serving
            || server.lacks_replicas
            || !is_responsive(context, server)
            || context.are_connected(server.id, self.center.id)
        {
            return None;
        }
        let mut clients = server.plan.servers..context.core.nodes.len() as u32;
        let wait = Reason::degrading(Text::new("why-redis-cluster-cut-off"))
            .by([server.id])
            .adjustable("timeout")
            .explains(&["durable", "acknowledged_lasts"]);
        clients.any(|client| context.are_connected(client, server.id)).then_some(wait)
    }

    /// Reports a master that has fewer good replicas than `min-replicas-to-write`.
    fn refused_writes(&self, master: &Server) -> Option<Reason> {
        let is_serving = master.is_cluster_ok && master.slots.count(master.id) > 0;
        (master.lacks_replicas && is_serving && is_responsive(self.context, master)).then(|| {
            let good = master.good_replicas(self.context.status(master.id).elapsed);

            let wait = Reason::degrading(Text::new("why-redis-cluster-no-replicas")).by([master.id]);
            wait.tally(good.into(), master.plan.config.min_replicas.into()).adjustable("min_replicas")
        })
    }

    /// Reports a master that waits for news before it accepts commands again.
    fn start_up_delay(&self, master: &Server) -> Option<Reason> {
        if master.is_cluster_ok {
            return None;
        }
        let uptime = self.context.status(master.id).elapsed;
        let (id, elapsed, limit) = match master.last_in_minority {
            Some(time) => ("why-redis-cluster-rejoining", uptime.saturating_sub(time), master.rejoin_delay()),
            None => ("why-redis-cluster-starting", uptime, WRITABLE_DELAY),
        };
        let is_waiting = elapsed < limit
            && (master.last_in_minority.is_some()
                || self.context.core.nodes[master.id as usize].incarnation > 0);
        is_waiting.then(|| Reason::degrading(Text::new(id)).timer(master.id, elapsed, limit))
    }

    fn slowness(&self, master: &Server) -> Option<Reason> {
        if self.context.is_slow(master.id) {
            return Some(Reason::degrading(Text::new("why-redis-cluster-slow-master")).by([master.id]));
        }
        let replica = self.replicas(master.id, master.id).find(|replica| self.context.is_slow(replica.id))?;
        let wait = Reason::tolerated(Text::new("why-redis-cluster-slow-replica")).by([master.id]);
        Some(wait.awaiting([replica.id]).setting("wait"))
    }

    fn missing_replicas(&self, master: &Server) -> Option<Reason> {
        let connected = self.replicas(master.id, master.id).count() as u64;
        let needed = u64::from(master.plan.config.wait);
        if connected < needed {
            let wait = Reason::degrading(Text::new("why-redis-cluster-wait")).by([master.id]);
            return Some(wait.tally(connected, needed).adjustable("wait"));
        }
        let is_missing = |server: &&&Server| {
            master.peers.get(&server.id).is_some_and(|peer| peer.shard == master.myself.shard)
                && !(is_responsive(self.context, server) && self.context.are_connected(master.id, server.id))
        };
        let missing = Vec::from_iter(self.servers.iter().filter(is_missing).map(|server| server.id));
        let wait = Reason::tolerated(Text::new("why-redis-cluster-missing-replica")).by([master.id]);
        (!missing.is_empty() && !master.lacks_replicas)
            .then(|| wait.awaiting(missing).with("replicas", connected))
    }

    fn broken_link(&self, master: &Server) -> Option<Reason> {
        let other = self.voters.iter().find(|other| !self.context.are_connected(master.id, other.id))?;
        let wait = Reason::tolerated(Text::new("why-redis-cluster-broken-link")).by([master.id]);
        Some(wait.awaiting([other.id]).with("need", self.quorum() as u64))
    }
}
