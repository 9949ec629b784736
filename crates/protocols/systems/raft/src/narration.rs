//! Says what the cluster is waiting for and what it decides. Most of that is [Raft's own](netsplit_parts::raft::narration).

use netsplit_parts::narration::{NarrationContext, Narrator, Reason};
use netsplit_parts::raft::narration::{RaftSettings, decide, waits};
use netsplit_parts::raft::{Replica, Role};
use netsplit_sim::declare::Aspect;
use netsplit_sim::view::Text;

use crate::{Config, Reads, Server};

const SETTINGS: RaftSettings = RaftSettings::new(&["election_min", "election_max"])
    .with_check_quorum("check_quorum")
    .with_pre_vote("pre_vote");

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, |note, _| decide(note, &SETTINGS));

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let servers = context.servers::<Server>();
    // A twin has its original's id.
    let originals = servers.iter().filter(|(node, server)| server.replica.me().0 == *node);
    let replicas = originals.map(|(_, server)| &server.replica);
    reasons.extend(waits(replicas.clone(), context, &SETTINGS));
    let running = replicas.filter(|replica| context.is_running(replica.me().0));
    let leader = running.filter(|replica| replica.role == Role::Leader).max_by_key(|replica| replica.term);
    reasons.extend(leader.and_then(entries_of_earlier_terms));
    let rule = Reason::standing_rule(Text::new("why-raft-rule")).setting("election_min");
    let rule = rule.vary_together(["election_min", "election_max", "heartbeat"]).vary("heartbeat");
    reasons.push(rule.vary("reads").among(["read_index"]));
    reasons.extend(context.lost_disk_risks("why-raft-lost-disks"));
    let id = match Config::of(context.settings()).reads {
        Reads::LeaderLocal => "why-raft-local-reads",
        Reads::Lease => "why-raft-lease-reads",
        Reads::Log | Reads::ReadIndex => return,
    };
    let risk = Reason::risk(Aspect::Consistency, Text::new(id)).explains(&["linearizable", "fresh_reads"]);
    reasons.push(risk.adjustable("reads").among(["read_index", "log"]));
}

/// Describes the entries that a leader without a no-op cannot commit.
fn entries_of_earlier_terms(leader: &Replica) -> Option<Reason> {
    let count = leader.log.last_index().saturating_sub(leader.commit);
    (leader.lacks_entry_in_term() && count > 0).then(|| {
        let wait = Reason::degrading(Text::new("why-raft-earlier-terms")).by([leader.me().0]);
        wait.with("count", count).with("term", leader.term).adjustable("no_op")
    })
}
