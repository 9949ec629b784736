//! Says which markers a snapshot is waiting for. The rest is [the host's](netsplit_parts::process::narration).

use netsplit_parts::narration::{NarrationContext, Narrator, Progress, Reason};
use netsplit_parts::process::Host;
use netsplit_parts::process::narration::{CutLinks, Group, decide};
use netsplit_sim::declare::Aspect;
use netsplit_sim::view::Text;

use crate::Config;
use crate::account::Account;
use crate::view::{completed_total, latest_snapshot};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, |note, _| decide(note));

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let (group, hosts) = (Group::new(context), context.nodes::<Host<Account>>());
    let snapshot = latest_snapshot(hosts);
    let awaited = match group.worst_cut() {
        Some(CutLinks { node, .. }) if group.stopped().is_empty() => vec![node],
        _ => group.stopped(),
    };
    if awaited.is_empty() {
        let id = match completed_total(hosts, snapshot) {
            Some(_) => "why-snapshots-complete",
            None => "why-snapshots-recording",
        };
        reasons.push(Reason::progress(Progress::Running, Text::new(id).with("snapshot", snapshot)));
    } else {
        reasons.push(Reason::progress(Progress::Stalled, Text::new("why-snapshots-stalled")));
        reasons.push(marker_wait(group, hosts, snapshot).awaiting(awaited));
    }
    reasons.extend(group.node_waits());
    reasons.extend(group.link_wait());
    reasons.push(Reason::standing_rule(Text::new("why-snapshots-rule")));
    if !Config::of(context.settings()).fifo {
        reasons
            .push(Reason::risk(Aspect::Consistency, Text::new("why-snapshots-unordered")).adjustable("fifo"));
    }
}

/// Counts a snapshot's markers if one of them is stuck, and otherwise says that the next snapshot will get stuck.
fn marker_wait(group: Group<'_>, hosts: &[Host<Account>], snapshot: u32) -> Reason {
    let (mut channels, mut markers, mut is_stuck) = (0, 0, false);
    for (to, host) in (0..).zip(hosts) {
        for from in group.nodes().filter(|from| *from != to) {
            let has_marker = host.process().recording(snapshot).is_some_and(|it| it.has_marker_from(from));
            channels += 1;
            if has_marker {
                markers += 1;
            } else if !group.can_send(from, to) {
                is_stuck = true;
            }
        }
    }
    if snapshot > 0 && is_stuck {
        Reason::blocking(Text::new("why-snapshots-markers").with("snapshot", snapshot))
            .tally(markers, channels)
    } else {
        Reason::blocking(Text::new("why-snapshots-blocked"))
    }
}
