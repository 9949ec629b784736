//! Shows one lookup: its hops on the ring, and the origin's finger table with the steps.

use netsplit_sim::scene::overlay::{LinkKind, Routing, Step};
use netsplit_sim::scene::{Chip, Counter, Fill, Span, Tone};
use netsplit_sim::text;

use super::Draft;
use crate::identifiers::{Id, clockwise, is_between, name};
use crate::peer::{LookupRecord, Outcome};
use crate::routing::{Hop, Table};
use crate::view::{finger_heading, names};

const ROUTE_HUE: u32 = 1;
const OWNER_HUE: u32 = 3;

pub(super) fn draw(draft: &mut Draft<'_>, origin: Id, record: &LookupRecord) -> Routing {
    let lookup = &record.lookup;
    let board = Routing {
        title: text!("scene-chord-finger-table"),
        subtitle: text!("scene-chord-lookup", node = name(origin), key = lookup.key),
        entries: draw_fingers(draft, origin, &record.fingers, &lookup.hops),
        steps: draw_hops(draft, origin, record),
        ..Routing::default()
    };
    draft.scene.legend = vec![
        Chip::new(text!("scene-chord-legend-hop")).id("hops").hue(ROUTE_HUE),
        Chip::new(text!("scene-chord-legend-timeout")).id("timeouts").tone(Tone::Bad),
        Chip::new(text!("scene-chord-legend-finger")).id("fingers").fill(Fill::Pending),
        Chip::new(text!("scene-chord-legend-key")).id("key"),
    ];
    draw_key(draft, lookup.key);

    let on_the_way = draft.survey.ids.iter().filter(|id| is_between(origin, **id, lookup.key));
    let hops = lookup.hops.iter().filter(|hop| !hop.is_final && !hop.has_failed);
    draft.scene.counters = vec![
        Counter::count(text!("scene-chord-hops"), hops.count() as u64),
        Counter::count(text!("scene-chord-linear-hops"), on_the_way.count() as u64),
        Counter::problem(text!("scene-chord-timeouts"), lookup.timeouts(), Tone::Warning),
    ];
    board
}

/// Shows a node's fingers while there is no lookup to show.
pub(super) fn draw_idle(draft: &mut Draft<'_>, table: &Table) -> Routing {
    let board = Routing {
        title: text!("scene-chord-finger-table"),
        subtitle: name(table.id),
        entries: draw_fingers(draft, table.id, &table.fingers, &[]),
        steps: vec![Step::new(
            icon(Tone::Waiting),
            text!("scene-chord-step-none"),
            text!("scene-chord-why-none"),
        )],
        ..Routing::default()
    };
    draft.label(table.id).hue = Some(ROUTE_HUE);
    draft.scene.legend =
        vec![Chip::new(text!("scene-chord-legend-finger")).id("fingers").fill(Fill::Pending)];
    board
}

fn draw_key(draft: &mut Draft<'_>, key: Id) {
    if let Some((previous, owner)) =
        draft.survey.predecessor(key).zip(clockwise(&draft.survey.ids, key).next())
    {
        draft.label(owner).hue = Some(OWNER_HUE);
        draft.overlay.spans.push(Span::bar(previous.into(), owner.into()).id("range").hue(OWNER_HUE));
        let legend = Chip::new(text!("scene-chord-legend-range", node = name(owner)));
        draft.scene.legend.push(legend.id("range").hue(OWNER_HUE));
    }
    draft.overlay.spans.push(Span::point(key.into()).id("key").label(text!("scene-chord-key", key = key)));
}

/// Draws the unused fingers, and returns the table.
fn draw_fingers(draft: &mut Draft<'_>, origin: Id, fingers: &[Option<Id>], hops: &[Hop]) -> Vec<Chip> {
    let mut entries = Vec::new();
    for (index, finger) in fingers.iter().enumerate() {
        let chip = Chip::new(names(finger.as_slice())).detail(finger_heading(origin, index));
        let mut chip = chip.id("finger-table").fill(Fill::Tinted);
        // Of several equal fingers, a lookup comes to the last one first.
        if let Some(target) = *finger
            && fingers.get(index + 1) != Some(finger)
        {
            match hops.iter().find(|hop| (hop.referrer, hop.target) == (origin, target)) {
                Some(hop) if hop.has_failed => chip.tone = Tone::Bad,
                Some(_) => chip.hue = ROUTE_HUE,
                None => {
                    draft.overlay.links.push(draft.link(LinkKind::Shortcut, origin, target).id("fingers"))
                }
            }
        }
        entries.push(chip);
    }
    entries
}

/// Draws the hops, and returns the steps.
fn draw_hops(draft: &mut Draft<'_>, origin: Id, record: &LookupRecord) -> Vec<Step> {
    let (key, mut steps, mut number) = (record.lookup.key, Vec::new(), 0_u32);
    draft.label(origin).hue = Some(ROUTE_HUE);
    for hop in &record.lookup.hops {
        let (link, node) = (draft.link(LinkKind::Hop, hop.referrer, hop.target), name(hop.target));
        steps.push(if hop.has_failed {
            draft.overlay.links.push(link.id("timeouts").tone(Tone::Bad));
            Step::new(icon(Tone::Bad), text!("scene-chord-step-timeout", node = node), String::new())
        } else if hop.is_final {
            final_step(draft, record, *hop)
        } else {
            number += 1;
            draft.overlay.links.push(link.id("hops").label(number.to_string()).hue(ROUTE_HUE));
            draft.label(hop.target).hue = Some(ROUTE_HUE);
            let action =
                if hop.referrer == origin { "scene-chord-step-asks" } else { "scene-chord-step-refers" };
            let reason = if hop.referrer == origin && !record.fingers.contains(&Some(hop.target)) {
                "scene-chord-why-list"
            } else if record.lookup.is_first_choice(*hop) {
                "scene-chord-why-closest"
            } else {
                "scene-chord-why-next"
            };
            Step::new(
                Chip::new(number.to_string()).id("steps").hue(ROUTE_HUE),
                text!(action, origin = name(origin), referrer = name(hop.referrer), node = node),
                text!(reason, referrer = name(hop.referrer), key = key),
            )
        });
    }
    if record.outcome == Outcome::Failed {
        steps.push(Step::new(
            icon(Tone::Bad),
            text!("scene-chord-step-failed"),
            text!("scene-chord-why-failed"),
        ));
    }
    steps
}

fn final_step(draft: &Draft<'_>, record: &LookupRecord, hop: Hop) -> Step {
    let (key, referrer, node) = (record.lookup.key, name(hop.referrer), name(hop.target));
    let (tone, reason) = match clockwise(&draft.survey.ids, key).next().filter(|owner| *owner != hop.target) {
        _ if record.outcome == Outcome::Pending => {
            (Tone::Waiting, text!("scene-chord-why-checking", node = node))
        }
        Some(owner) => (Tone::Warning, text!("scene-chord-why-wrong", key = key, node = name(owner))),
        None => (Tone::Good, text!("scene-chord-why-owner", key = key, node = node)),
    };
    Step::new(icon(tone), text!("scene-chord-step-owner", referrer = referrer, node = node), reason)
}

fn icon(tone: Tone) -> Chip {
    Chip::new("").id("steps").tone(tone)
}
