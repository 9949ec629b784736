//! The waits of a running leader: for its own disk, and for its followers.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::{Arg, Text};

use super::{Snapshot, about, about_fallback, adjustable};
use crate::{Confirm, FullDisk, Reads, Server};

impl Snapshot<'_, '_> {
    /// Explains what holds up the leader's writes, or why a fault does not.
    pub(super) fn replication(&self, leader: &Server) -> Vec<Reason> {
        let followers = self.servers.iter().filter(|server| server.me != leader.me);
        let missing: Vec<u32> = followers.filter(|it| !self.confirms(it, leader)).map(|it| it.me.0).collect();
        let blocker = self.leader_wait(leader).or_else(|| self.confirmations(leader, &missing));
        if let Some(wait) = blocker {
            // Clients that cannot reach this leader are waiting for a failover instead.
            return vec![if self.has_clients(leader) { wait } else { wait.at_most_degrading() }];
        }
        let waits = [
            self.stale_reads(leader, &missing),
            self.missing_followers(leader, &missing),
            self.slowness(leader, &missing),
        ];
        waits.into_iter().flatten().collect()
    }

    /// Returns whether a follower can confirm the leader's writes.
    fn confirms(&self, follower: &Server, leader: &Server) -> bool {
        let disk = &self.context.core.nodes[follower.me.index()];
        let stores =
            !disk.is_disk_full && (!disk.is_disk_stalled || follower.rules.confirm == Confirm::Received);
        stores && self.hears(follower, leader) && self.are_connected(follower, leader)
    }

    /// Describes a leader that is held up by its backlog or its disk.
    fn leader_wait(&self, leader: &Server) -> Option<Reason> {
        let rules = &leader.rules;
        let wait = |id| Reason::blocking(Text::new(id)).by([leader.me.0]);
        if leader.applied < leader.inherited {
            let backlog = wait("why-single-leader-backlog").with("count", leader.inherited - leader.applied);
            return Some(about(backlog, rules, "apply"));
        }
        if self.context.can_sync(leader.me.0) {
            return None;
        }
        Some(if self.context.core.nodes[leader.me.index()].is_disk_full {
            let reaction = match rules.full_disk {
                FullDisk::Reject => "reject",
                FullDisk::Panic => "panic",
                FullDisk::Wait => "wait",
            };
            adjustable(wait("why-single-leader-full").with("reaction", reaction), rules, "full_disk")
        } else if rules.waits_for_local_sync
            || leader.waits_for_followers && leader.required_confirmations() > 0
        {
            wait("why-single-leader-stalled")
        } else {
            about(wait("why-single-leader-unflushed").at_most_degrading(), rules, "own_disk")
        })
    }

    /// Describes writes that wait for the followers in `missing`.
    fn confirmations(&self, leader: &Server, missing: &[u32]) -> Option<Reason> {
        let rules = &leader.rules;
        let needed = leader.required_confirmations();
        let me = leader.me.0;
        let available = leader.peers.len().saturating_sub(missing.len());
        let silent: Vec<u32> = synchronous_standbys(leader).filter(|node| missing.contains(node)).collect();
        if !leader.waits_for_followers || available >= needed && silent.is_empty() {
            return None;
        }
        let (have, awaited) =
            if available < needed { (available, missing) } else { (needed - silent.len(), &silent[..]) };
        let wait = |id| {
            Reason::blocking(Text::new(id))
                .awaiting(awaited.iter().copied())
                .tally(have as u64, needed as u64)
        };
        let is_waiting = leader.pending_writes.keys().next().is_some_and(|oldest| *oldest <= leader.durable);
        if rules.fallback > 0 && is_waiting {
            let elapsed = self.context.since(me, *leader.waiting_since);
            let wait = wait("why-single-leader-semi-sync").timer(me, elapsed, rules.fallback);
            return Some(about_fallback(wait, rules));
        }
        let standby = silent.first().and_then(|node| leader.followers.get(node));
        if let Some(standby) = standby
            && available >= needed
            && rules.wal_sender_timeout > 0
        {
            let elapsed = self.context.since(me, standby.last_progress);

            let wait = wait("why-single-leader-standby").timer(me, elapsed, leader.standby_timeout());
            return Some(wait.adjustable("wal_sender_timeout").vary("standbys"));
        }
        let wait = wait("why-single-leader-sync").by([me]).with("fallback", Arg::Time(rules.fallback));
        let wait = wait.with("mode", if rules.fallback > 0 { "semi" } else { "sync" });
        Some(adjustable(adjustable(wait, rules, "confirmations"), rules, "replication"))
    }

    /// Describes followers that answer reads although they apply no new writes.
    fn stale_reads(&self, leader: &Server, missing: &[u32]) -> Option<Reason> {
        let id = match leader.rules.reads {
            Reads::Leader => return None,
            Reads::Followers => "why-single-leader-stale-reads",
            Reads::Position => "why-single-leader-delayed-reads",
        };
        let is_frozen = |it: &Server| !self.hears(it, leader) || !self.context.can_sync(it.me.0);
        let stale =
            self.running().find(|it| missing.contains(&it.me.0) && is_frozen(it) && self.has_clients(it))?;
        Some(Reason::degrading(Text::new(id)).by([stale.me.0]).adjustable("reads"))
    }

    /// Explains why the leader can acknowledge writes without the followers in `missing`.
    fn missing_followers(&self, leader: &Server, missing: &[u32]) -> Option<Reason> {
        let available = leader.peers.len().saturating_sub(missing.len()) as u64;
        let rules = &leader.rules;
        let wait = match leader.required_confirmations() {
            _ if !leader.waits_for_followers => {
                about_fallback(Reason::degrading(Text::new("why-single-leader-fell-back")), rules)
            }
            _ if missing.is_empty() => return None,
            0 if available == 0 => {
                about(Reason::degrading(Text::new("why-single-leader-alone")), rules, "replication")
            }
            0 => about(Reason::tolerated(Text::new("why-single-leader-async")), rules, "replication"),
            needed => {
                let wait = Reason::tolerated(Text::new("why-single-leader-enough"));
                about(wait.tally(available, needed as u64), rules, "confirmations")
            }
        };
        Some(wait.by([leader.me.0]).awaiting(missing.iter().copied()))
    }

    fn slowness(&self, leader: &Server, missing: &[u32]) -> Option<Reason> {
        if self.context.is_slow(leader.me.0) {
            return Some(Reason::degrading(Text::new("why-single-leader-slow-leader")).by([leader.me.0]));
        }
        let working = leader.peers.iter().map(|peer| peer.0).filter(|peer| !missing.contains(peer));
        let (slow, fast): (Vec<u32>, Vec<u32>) = working.partition(|peer| self.context.is_slow(*peer));
        let is_needed = fast.len() < leader.required_confirmations()
            || synchronous_standbys(leader).any(|it| slow.contains(&it));
        let wait = if is_needed && leader.waits_for_followers {
            let wait = Reason::degrading(Text::new("why-single-leader-slow-needed"));
            ["standbys", "replication", "confirmations"]
                .into_iter()
                .fold(wait, |wait, id| adjustable(wait, &leader.rules, id))
        } else {
            Reason::tolerated(Text::new("why-single-leader-slow-follower"))
        };
        (!slow.is_empty()).then(|| wait.by([leader.me.0]).awaiting(slow))
    }
}

/// Returns the followers whose confirmations count, if they are chosen by priority.
fn synchronous_standbys(leader: &Server) -> impl Iterator<Item = u32> {
    let streaming = leader.followers.iter().filter(|(_, follower)| follower.is_streaming);
    streaming.map(|(node, _)| *node).take(if leader.rules.uses_priority {
        leader.required_confirmations()
    } else {
        0
    })
}
