//! Says what the database servers are waiting for and what they decide.

use netsplit_parts::etcd::narration as members;
use netsplit_parts::narration::{Decision, NarrationContext, Reason, WhatIf};
use netsplit_sim::declare::Value;
use netsplit_sim::time::{Nanos, SECOND};
use netsplit_sim::view::Text;

use super::database::Database;
use super::node::Node;
use crate::narration::SETTINGS;

/// A shorter gap between two reports is normal.
const NOTABLE_SILENCE: Nanos = SECOND;

pub(crate) fn decide(note: &Text) -> Option<Reason> {
    Some(match note.id {
        "etcd-failover-claims" => about_timeout(Reason::decision(Decision::Detect)),
        "etcd-failover-promoted" => Reason::decision(Decision::Elect),
        "etcd-failover-rebuilt" => Reason::decision(Decision::Recover),
        _ => return None,
    })
}

fn about_timeout(reason: Reason) -> Reason {
    let longer = WhatIf::new("why-etcd-failover-if-timeout").scale("failover_timeout", 4.0);
    reason.setting("failover_timeout").what_if(longer)
}

pub(crate) fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let nodes = context.servers::<Node>();
    let databases = Vec::from_iter(nodes.iter().filter_map(|(node, it)| Some((*node, it.database()?))));
    reasons.push(Reason::standing_rule(Text::new("why-etcd-failover-rule")).setting("failover_timeout"));
    let mut add = |reason: Reason, applies: &dyn Fn(u32, &Database) -> bool| {
        let affected =
            Vec::from_iter(databases.iter().filter(|(node, it)| applies(*node, it)).map(|it| it.0));
        if !affected.is_empty() {
            reasons.push(reason.by(affected));
        }
    };
    let no_rebuild = WhatIf::new("why-etcd-failover-if-rebuild").set("rebuild", Value::Duration(0));
    let rebuilding = Reason::degrading(Text::new("why-etcd-failover-rebuilding")).setting("rebuild");
    add(rebuilding.what_if(no_rebuild), &|_, it| it.is_rebuilding);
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
        reasons.push(about_timeout(wait.timer(node, silence, it.config.failover_timeout)));
    }
    // Queries do not depend on etcd.
    let etcd = Vec::from_iter(nodes.iter().filter_map(|(_, it)| it.member()));
    reasons.extend(members::waits(&etcd, context, &SETTINGS).into_iter().map(Reason::at_most_degrading));
}
