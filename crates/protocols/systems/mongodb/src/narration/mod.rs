//! Says what a replica set is waiting for and what it decides. A [sharded cluster](crate::sharded::narration) adds to that.

mod election;
mod replication;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::params::Preferred;
use crate::{Config, Preference, ReadConcern, ReplicaSet, Server, State, WriteConcern, sharded};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("behind"), Cost::Increase("rolled_back")]);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// It is the whole cluster, and has all the parameters.
    Standalone,
    Shard,
    /// It stores the routing table, which is always written to a majority.
    ConfigServers,
}

/// The members of one replica set at one instant.
pub(crate) struct SetSnapshot<'a, 'b> {
    context: &'a NarrationContext<'b>,
    set: &'a ReplicaSet,
    members: Vec<&'a Server>,
    purpose: Purpose,
}

impl<'a, 'b> SetSnapshot<'a, 'b> {
    pub(crate) fn new(
        context: &'a NarrationContext<'b>,
        members: Vec<&'a Server>,
        purpose: Purpose,
    ) -> Option<Self> {
        Some(Self { context, set: &members.first()?.set, members, purpose })
    }

    /// Returns the set's waits. `callers` are the clients or routers that send it requests.
    pub(crate) fn waits(&self, callers: &[u32]) -> Vec<Reason> {
        let primaries = || self.running().filter(|member| member.state == State::Primary);
        let primary = primaries().filter(|it| self.has_majority(it)).max_by_key(|it| it.term);
        let deposed = primaries().filter(|it| !self.has_majority(it)).map(|it| self.step_down(it));
        let mut waits = Vec::new();
        match primary {
            Some(primary) if primary.is_catching_up => waits.push(self.catch_up(primary)),
            Some(primary) => {
                waits.extend(self.unreachable_primary(primary, callers));
                waits.extend(self.replication(primary));
            }
            None if self.running().any(|it| self.has_majority(it)) => waits.push(self.election()),
            None => return deposed.chain([self.no_majority()]).collect(),
        }
        waits.extend(deposed.map(Reason::at_most_degrading));
        waits
    }

    fn running(&self) -> impl Iterator<Item = &'a Server> {
        self.members.iter().copied().filter(|member| self.context.is_running(member.id.0))
    }

    fn are_connected(&self, one: &Server, other: &Server) -> bool {
        self.context.are_connected(one.id.0, other.id.0)
    }

    /// Returns the voting members that a member is connected to, including itself.
    fn voters_near(&self, member: &Server) -> impl Iterator<Item = &'a Server> {
        self.running().filter(|other| other.member_config().votes && self.are_connected(member, other))
    }

    fn has_majority(&self, member: &Server) -> bool {
        self.voters_near(member).count() >= self.set.majority()
    }

    fn unreachable_primary(&self, primary: &Server, callers: &[u32]) -> Option<Reason> {
        let reaches = |caller: u32, member: &Server| self.context.are_connected(caller, member.id.0);
        let is_cut =
            |caller: &u32| !reaches(*caller, primary) && self.running().any(|it| reaches(*caller, it));
        let cut: Vec<u32> = callers.iter().copied().filter(is_cut).collect();
        let kind = if cut.len() == callers.len() { Reason::blocking } else { Reason::degrading };
        (!cut.is_empty()).then(|| kind(Text::new("why-mongodb-unreachable")).by(cut).awaiting([primary.id.0]))
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members = context.servers::<Server>().into_iter().map(|(_, member)| member).collect();
    let Some(set) = SetSnapshot::new(context, members, Purpose::Standalone) else {
        return sharded::narration::narrate(context, reasons);
    };
    let clients: Vec<u32> = context.clients::<Server>().into_iter().map(|(node, _)| node).collect();
    let config = Config::of(context.settings());
    reasons.extend(set.waits(&clients));
    let count = config.write_concern.number().unwrap_or(set.set.write_majority());
    let rule = Reason::standing_rule(Text::new("why-mongodb-rule")).with("count", count as u64);
    reasons.push(rule.with("timeout", Arg::Time(config.election)).setting("write_concern"));
    let preferred = Preferred::of(context.settings());
    if (config.read_preference != Preference::Primary || preferred.is_some())
        && config.read_concern != ReadConcern::Linearizable
    {
        let risk = Reason::risk(Aspect::Consistency, Text::new("why-mongodb-risk-secondary"));
        reasons.push(risk.adjustable("read_preference").among(["primary"]));
    }
    if config.write_concern == WriteConcern::Majority && !config.majority_journals {
        let risk = Reason::risk(Aspect::Durability, Text::new("why-mongodb-risk-memory"));
        reasons.push(risk.adjustable("majority_journals"));
    }
    let has_lost_write = set.members.iter().any(|member| member.lost_writes > 0);
    reasons.extend(concern_risks(config.write_concern, config.read_concern, has_lost_write));
}

/// Returns what a write concern and a read concern allow. If an acknowledged write has been rolled back, that comes first.
pub(crate) fn concern_risks(
    write_concern: WriteConcern,
    read_concern: ReadConcern,
    has_lost_write: bool,
) -> Vec<Reason> {
    let reads = |id| Reason::risk(Aspect::Consistency, Text::new(id)).adjustable("read_concern");
    let mut risks = match read_concern {
        ReadConcern::Local => {
            let risk = reads("why-mongodb-risk-local");
            vec![risk.clone().explains(&["reads_stay"]), risk]
        }
        ReadConcern::Majority => vec![reads("why-mongodb-risk-snapshot")],
        ReadConcern::Linearizable => Vec::new(),
    };
    for aspect in [Aspect::Durability, Aspect::Consistency] {
        if let Some(count) = write_concern.number() {
            let risk =
                Reason::risk(aspect, Text::new("why-mongodb-risk-rollback")).with("count", count as u64);
            let position = if has_lost_write { 0 } else { risks.len() };
            risks.insert(position, risk.adjustable("write_concern").among(["majority"]));
        }
        risks.push(Reason::risk(aspect, Text::new("why-mongodb-risk-disks")));
    }
    risks
}

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "mongodb-asks-silence" | "mongodb-no-majority" => {
            about_election_timeout(Reason::decision(Decision::Detect))
        }
        "mongodb-down" | "mongodb-too-stale" | "mongodb-new-term" | "mongodb-disk-full" => {
            Reason::decision(Decision::Detect)
        }
        // "mongodb-leads" follows it, and is not a second election.
        "mongodb-elected" => Reason::decision(Decision::Elect),
        "mongodb-leads" => Reason::decision(Decision::Recover),
        "mongodb-asks-priority" | "mongodb-hands-over" => Reason::decision(Decision::Reroute),
        "mongodb-hindered-majority"
        | "mongodb-refuses-stale"
        | "mongodb-refuses-sees"
        | "mongodb-cannot-start"
        | "mongodb-unrecoverable" => Reason::decision(Decision::Refuse),

        "mongodb-rolled-back" => Reason::decision(Decision::Discard),
        "mongodb-catches-up" | "mongodb-copies-all" | "sharded-asks-what-became" => {
            Reason::decision(Decision::Repair)
        }
        "mongodb-copied" => Reason::decision(Decision::Recover),
        "sharded-stays" => Reason::decision(Decision::Discard),
        _ => return None,
    })
}

fn about_election_timeout(reason: Reason) -> Reason {
    reason.adjustable("election").vary_together(["election", "heartbeat", "silence"])
}
