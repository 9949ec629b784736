//! Says what the database servers are waiting for and what they decide.

use netsplit_parts::etcd::narration as members;
use netsplit_parts::narration::{Decision, NarrationContext, Reason};
use netsplit_parts::raft::narration::RaftSettings;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::database::Database;
use super::node::Node;

const SETTINGS: RaftSettings = RaftSettings::new(&["election"]).with_pre_vote("pre_vote");

/// A shorter gap between two reports is normal.
const NOTABLE_SILENCE: Nanos = SECOND;

pub(crate) fn decide(note: &Text) -> Option<Reason> {
    Some(match note.id {
        "etcd-failover-claims" => Reason::decision(Decision::Detect).adjustable("failover_timeout"),
        "etcd-failover-promoted" => Reason::decision(Decision::Elect),
        "etcd-failover-rebuilt" => Reason::decision(Decision::Recover),
        _ => return members::decide(note, &SETTINGS),
    })
}

pub(crate) fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let nodes = context.servers::<Node>();
    let databases = Vec::from_iter(nodes.iter().filter_map(|(node, it)| Some((*node, it.database()?))));
    reasons.push(Reason::standing_rule(Text::new("why-etcd-failover-rule")).adjustable("failover_timeout"));
    let mut add = |reason: Reason, applies: &dyn Fn(u32, &Database) -> bool| {
        let affected =
            Vec::from_iter(databases.iter().filter(|(node, it)| applies(*node, it)).map(|it| it.0));
        if !affected.is_empty() {
            reasons.push(reason.by(affected));
        }
    };
    let rebuilding = Reason::degrading(Text::new("why-etcd-failover-rebuilding")).adjustable("rebuild");
    add(rebuilding, &|_, it| it.is_rebuilding);
    let mut clients = context.clients::<Node>();
    clients.retain(|(client, _)| context.is_running(*client));
    let is_unreachable = |node| clients.iter().any(|(client, _)| !context.are_connected(*client, node));
    add(Reason::degrading(Text::new("why-etcd-failover-unreachable")), &|node, _| is_unreachable(node));
    add(Reason::degrading(Text::new("why-etcd-failover-slow")), &|node, _| context.is_slow(node));
    add(Reason::tolerated(Text::new("why-etcd-failover-disk")), &|node, _| !context.can_sync(node));

    let standbys = databases.iter().filter(|(node, it)| it.is_standby() && context.is_running(*node));
    let silences = standbys.map(|(node, it)| (*node, it, context.since(*node, it.report_seen_at)));
    if let Some((node, it, silence)) = silences.max_by_key(|(.., silence)| *silence)
        && silence >= NOTABLE_SILENCE
    {
        let wait = Reason::degrading(Text::new("why-etcd-failover-silence")).awaiting([it.primary().0]);
        reasons.push(wait.timer(node, silence, it.config.failover_timeout).adjustable("failover_timeout"));
    }
    // Queries do not depend on etcd.
    let etcd = Vec::from_iter(nodes.iter().filter_map(|(_, it)| it.member()));
    reasons.extend(members::waits(&etcd, context, &SETTINGS).into_iter().map(Reason::at_most_degrading));
}
