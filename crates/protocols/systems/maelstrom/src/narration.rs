//! Says what follows from the testbed alone: which messages a fault stops, and what the workload requires. How the nodes
//! react is up to the user's program.

use netsplit_parts::narration::{NarrationContext, Narrator, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::declare::Aspect;
use netsplit_sim::view::{Arg, Text};

use crate::member::Member;
use crate::testbed::Testbed;
use crate::workload::Workload;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, |_, _| None);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let Some(testbed) = Testbed::of(context.simulation()) else { return };
    let directory = testbed.directory();
    let text = |id| Text::new(id).with("requirement", requirement(directory.workload).to_owned());
    let timeout = testbed.members().iter().find_map(Member::client).map_or(0, |client| client.timeout);
    reasons.push(Reason::standing_rule(text("why-maelstrom-rule").with("timeout", Arg::Time(timeout))));
    if !testbed.journal().crashes().is_empty() {
        reasons.push(Reason::risk(Aspect::Consistency, Text::new("why-maelstrom-failure")));
    }

    let servers = 0..directory.server_count;
    for id in ["why-maelstrom-halted", "why-maelstrom-down", "why-maelstrom-paused"] {
        let nodes: Vec<u32> =
            servers.clone().filter(|node| why_stopped(context, testbed, *node) == Some(id)).collect();
        if !nodes.is_empty() {
            reasons.push(Reason::degrading(Text::new(id)).awaiting(nodes));
        }
    }

    let running: Vec<u32> = servers.filter(|node| context.is_running(*node)).collect();
    if let Some((senders, receivers)) = cut(context, &running) {
        let wait = match testbed.journal().server_messages() {
            0 => Reason::tolerated(Text::new("why-maelstrom-cut-unused")),
            _ => Reason::degrading(text("why-maelstrom-cut")),
        };
        reasons.push(wait.by(senders).awaiting(receivers));
    }
}

/// Returns the id of the message that says why a server is not running.
fn why_stopped(context: &NarrationContext<'_>, testbed: &Testbed, node: u32) -> Option<&'static str> {
    if context.is_running(node) {
        None
    } else if context.is_up(node) {
        Some("why-maelstrom-paused")
    } else if context.core.has_halted(NodeId(node)) {
        // At the instant of a failure, this wait would be listed among its causes.
        let crash = testbed.journal().last_crash(NodeId(node));
        crash.is_none_or(|crash| crash.time < context.now()).then_some("why-maelstrom-halted")
    } else {
        Some("why-maelstrom-down")
    }
}

/// Returns some of these servers, and those that none of them can reach, if there are any.
fn cut(context: &NarrationContext<'_>, servers: &[u32]) -> Option<(Vec<u32>, Vec<u32>)> {
    // Links fail only through faults.
    if context.core.active.is_empty() {
        return None;
    }
    let receivers = servers.iter().find_map(|from| {
        let unreachable: Vec<u32> =
            servers.iter().copied().filter(|to| !context.can_reach(*from, *to)).collect();
        (!unreachable.is_empty()).then_some(unreachable)
    })?;
    let senders =
        servers.iter().copied().filter(|from| receivers.iter().all(|to| !context.can_reach(*from, *to)));
    Some((senders.collect(), receivers))
}

/// Returns the variant of a rule that states what the workload requires.
const fn requirement(workload: Workload) -> &'static str {
    match workload {
        Workload::Echo => "echo",
        Workload::UniqueIds => "ids",
        Workload::Broadcast | Workload::GSet => "set",
        Workload::GCounter | Workload::PnCounter => "counter",
        Workload::LinKv => "register",
        Workload::Kafka => "log",
        Workload::TxnRwRegister | Workload::TxnListAppend => "transactions",
    }
}
