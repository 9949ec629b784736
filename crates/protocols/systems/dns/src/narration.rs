//! Says why lookups fail or keep working, and what the DNS service decides.

use netsplit_parts::narration::{Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::Text;

use crate::node::Member;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    Some(match note.id {
        "dns-overwrites" => Reason::decision(Decision::Discard).adjustable("conditional"),
        "dns-deletes-active" => Reason::decision(Decision::Discard).setting("keep"),
        "dns-rejects-older" => Reason::decision(Decision::Refuse).setting("conditional"),
        "dns-repaired" => Reason::decision(Decision::Repair),
        _ => return None,
    })
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    reasons.push(Reason::standing_rule(Text::new("why-dns-rule")));
    reasons.push(Reason::risk(Aspect::Consistency, Text::new("why-dns-risk")).adjustable("conditional"));
    let members = context.servers::<Member>();
    let Some((service, zone)) = members.iter().find_map(|(node, it)| Some((*node, it.service()?.zone)))
    else {
        return;
    };
    let about = |id| Text::new(id).with("plan", zone.active);
    if !context.is_running(service) {
        return reasons.push(Reason::blocking(about("why-dns-down")).awaiting([service]));
    }
    if zone.is_record_empty() {
        return reasons.push(Reason::blocking(about("why-dns-empty")).adjustable("conditional"));
    }
    let nodes = || members.iter().map(|(node, _)| *node);
    let absent = Vec::from_iter(nodes().filter(|it| *it != service && !context.are_connected(*it, service)));
    if !absent.is_empty() {
        reasons.push(Reason::tolerated(about("why-dns-absent")).by(absent));
    }
    let bad_disks = Vec::from_iter(nodes().filter(|it| !context.can_sync(*it)));
    if !bad_disks.is_empty() {
        reasons.push(Reason::tolerated(about("why-dns-disk")).by(bad_disks));
    }
}
