//! Says what the replicas are waiting for, and what they decide.
//!
//! A Byzantine replica runs as two *copies*, the original and its twin. They have different node numbers, but share
//! one *identity*, `replica.me`.

mod view_change;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::member::Member;
use crate::params::PlantedBug;
use crate::quorums::Quorums;
use crate::replica::Replica;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("view"), Cost::Increase("state_transfers")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "pbft-suspects" => Reason::decision(Decision::Detect).adjustable("view_change_timeout"),
        "pbft-joins" => Reason::decision(Decision::Detect),
        "pbft-starts-view" => Reason::decision(Decision::Elect),
        "pbft-rejects" => Reason::decision(Decision::Refuse),
        "pbft-installs" | "pbft-starts-empty" => Reason::decision(Decision::Repair),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members = (0..).zip(context.nodes::<Member>()).filter(|(node, _)| context.is_present(*node));
    let replicas: Vec<_> = members.filter_map(|(node, member)| Some((node, member.replica()?))).collect();
    let Some(&(_, first)) = replicas.first() else { return };
    let cluster = Cluster { context, quorums: first.quorums, replicas };
    reasons.extend(cluster.waits());
    reasons.push(cluster.with_quorum_sizes(Reason::standing_rule(Text::new("why-pbft-rule"))));
    if first.config.broken == PlantedBug::None {
        for aspect in [Aspect::Consistency, Aspect::Durability] {
            reasons.push(cluster.about_larger_quorum(Reason::risk(aspect, Text::new("why-pbft-overlap"))));
        }
    }
}

/// The replicas as an outside observer sees them. Lists of replicas hold identities, so twins count once.
struct Cluster<'a> {
    context: &'a NarrationContext<'a>,
    quorums: Quorums,
    /// The replicas and their twins, with their node numbers.
    replicas: Vec<(u32, &'a Replica)>,
}

impl<'a> Cluster<'a> {
    fn waits(&self) -> Vec<Reason> {
        // Describe the cluster as its best-connected replica sees it, preferring one that has a working quorum.
        let nodes = self.replicas.iter().map(|(node, _)| *node);
        let center =
            nodes.max_by_key(|node| (self.is_quorum(&self.working(*node)), self.connected(*node).len()));
        let Some(center) = center else { return Vec::new() };
        let (connected, working) = (self.connected(center), self.working(center));
        if !self.is_quorum(&connected) {
            return vec![self.shortfall("why-pbft-no-quorum", &connected)];
        }
        if !self.is_quorum(&working) {
            return vec![self.shortfall("why-pbft-no-disks", &working)];
        }
        let view = self.copies(&working).map(|(_, it)| it.log.entered_view()).max().unwrap_or(0);
        let has_left = |replica: &Replica| replica.log.view > view;
        let voting = self.identities(|node, it| {
            working.contains(&it.me.0) && self.context.is_running(node) && !has_left(it)
        });
        let primary = self.quorums.primary(view).0;
        let outage = if self.is_quorum(&voting) {
            self.primary_wait(primary, &voting)
        } else {
            Some(self.view_change(&working))
        };
        let is_serving = outage.is_none();
        let mut waits = Vec::from_iter(outage.as_ref().and_then(|_| self.short_timeout(&working)));
        waits.extend(outage);
        waits.extend(self.byzantine(primary));
        if is_serving {
            waits.extend(self.client_wait(primary));
            if voting.len() < working.len() {
                let loners = working.iter().copied().filter(|it| !voting.contains(it));
                let lone = self.with_tally(Reason::tolerated(Text::new("why-pbft-lone-backup")), &voting);
                waits.push(lone.by(loners).with("view", view));
            }
            waits.extend(self.missing_replicas(primary, &voting));
        }
        waits
    }

    fn shortfall(&self, id: &'static str, present: &[u32]) -> Reason {
        let wait = self.with_tally(Reason::blocking(Text::new(id)), present).by(present.iter().copied());
        let majority = self.quorums.replicas / 2 + 1;
        if present.len() < majority as usize {
            return wait;
        }
        wait.vary("quorum")
    }

    /// Says whether the quorums outvote the Byzantine replicas, if there are any.
    fn byzantine(&self, primary: u32) -> Option<Reason> {
        let liars = self.identities(|node, _| self.context.core.is_byzantine(NodeId(node)));
        let wait = if liars.is_empty() {
            return None;
        } else if liars.len() > self.quorums.faulty as usize {
            self.about_larger_quorum(Reason::degrading(Text::new("why-pbft-too-many-liars")))
        } else if liars.contains(&primary) {
            return Some(
                self.with_quorum_sizes(Reason::tolerated(Text::new("why-pbft-lying-primary"))).by([primary]),
            );
        } else {
            self.with_quorum_sizes(Reason::tolerated(Text::new("why-pbft-lying-backup")))
        };
        Some(wait.by(liars))
    }

    /// Describes the first client that reaches some replicas, but too few or not the primary.
    fn client_wait(&self, primary: u32) -> Option<Reason> {
        let members = (0..).zip(self.context.nodes::<Member>());
        let needed = self.quorums.faulty + 1;
        members.filter(|(_, member)| member.replica().is_none()).find_map(|(client, _)| {
            let reached = self.connected(client);
            let wait = if reached.is_empty() || reached.len() >= needed as usize && reached.contains(&primary)
            {
                return None;
            } else if reached.len() < needed as usize {
                Reason::degrading(Text::new("why-pbft-few-replies"))
                    .tally(reached.len() as u64, needed.into())
            } else {
                Reason::degrading(Text::new("why-pbft-detour"))
                    .adjustable("resend_interval")
                    .awaiting([primary])
            };
            Some(wait.by([client]))
        })
    }

    /// Explains the effect of the replicas that are slow, do not vote or cannot hear the primary.
    fn missing_replicas(&self, primary: u32, voting: &[u32]) -> Option<Reason> {
        let primaries = [primary];
        let hears_primary = |node| self.copies(&primaries).any(|(it, _)| self.context.can_reach(it, node));
        let mut fast = self.identities(|node, it| voting.contains(&it.me.0) && hears_primary(node));
        let has_quorum = self.is_quorum(&fast);
        fast.retain(|it| !self.context.is_slow(*it));
        if self.context.is_slow(primary) {
            Some(
                Reason::degrading(Text::new("why-pbft-slow-primary"))
                    .by([primary])
                    .adjustable("view_change_timeout"),
            )
        } else if !self.is_quorum(&fast) {
            has_quorum.then(|| self.with_tally(Reason::degrading(Text::new("why-pbft-slow-quorum")), &fast))
        } else {
            let wait = self.with_tally(Reason::tolerated(Text::new("why-pbft-missing")), &fast);
            (!wait.awaited.is_empty()).then_some(wait)
        }
    }

    fn about_larger_quorum(&self, reason: Reason) -> Reason {
        self.with_quorum_sizes(reason).adjustable("quorum")
    }

    /// Adds the paper's n, 2f + 1 and f as `$replicas`, `$quorum` and `$faulty`.
    fn with_quorum_sizes(&self, reason: Reason) -> Reason {
        let Quorums { replicas, size, faulty } = self.quorums;
        reason.with("replicas", replicas).with("quorum", size).with("faulty", faulty)
    }

    /// Adds the tally of `present`, and names the other replicas.
    fn with_tally(&self, reason: Reason, present: &[u32]) -> Reason {
        let absent = (0..self.quorums.replicas).filter(|it| !present.contains(it));
        self.with_quorum_sizes(reason).tally(present.len() as u64, self.quorums.size.into()).awaiting(absent)
    }

    fn is_quorum(&self, identities: &[u32]) -> bool {
        identities.len() >= self.quorums.size as usize
    }

    fn connected(&self, center: u32) -> Vec<u32> {
        self.identities(|node, _| self.context.are_connected(center, node))
    }

    /// Returns the connected replicas that can sync to disk.
    fn working(&self, center: u32) -> Vec<u32> {
        self.identities(|node, _| self.context.can_sync(node) && self.context.are_connected(center, node))
    }

    /// Returns the identities of the replicas that have at least one copy for which `is_included` is true.
    fn identities(&self, is_included: impl Fn(u32, &Replica) -> bool) -> Vec<u32> {
        let has_copy =
            |me: &u32| self.replicas.iter().any(|(node, it)| it.me.0 == *me && is_included(*node, it));
        (0..self.quorums.replicas).filter(has_copy).collect()
    }

    /// Returns the running copies of these replicas.
    fn copies(&self, identities: &[u32]) -> impl Iterator<Item = (u32, &'a Replica)> {
        self.replicas
            .iter()
            .copied()
            .filter(|(node, it)| identities.contains(&it.me.0) && self.context.is_running(*node))
    }
}
