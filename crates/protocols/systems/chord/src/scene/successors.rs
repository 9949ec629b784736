//! Shows every member's successors, as arrows on the ring and as lists on the board.

use netsplit_sim::scene::overlay::{LinkKind, Routing};
use netsplit_sim::scene::{Chip, Counter, Fill, Header, Note, Row, Tone};
use netsplit_sim::text;

use super::Draft;
use crate::identifiers::{Id, name};
use crate::routing::Table;
use crate::survey::Survey;
use crate::view::names;

/// A larger ring shows only each node's first live successor.
const MAX_NODES_WITH_BACKUPS: usize = 16;
/// The colors of separate rings. None of them resembles a warning.
const RING_HUES: [u32; 3] = [1, 4, 3];

pub(super) fn draw(draft: &mut Draft<'_>, list_length: usize) -> Routing {
    let survey = draft.survey;
    for (number, ring) in survey.rings.iter().enumerate() {
        for id in ring {
            draft.label(*id).hue = Some(RING_HUES[number % RING_HUES.len()]);
        }
        if survey.rings.len() > 1 {
            draft.label(ring[0]).state = Note::new(text!("scene-chord-ring", number = number + 1), Tone::Bad);
        }
    }
    let mut board = Routing {
        title: text!("scene-chord-lists"),
        subtitle: format!("r = {list_length}"),
        ..Routing::default()
    };
    for table in &survey.tables {
        let label = draft.label(table.id);
        if survey.best_successor(table).is_none() {
            label.state = Note::new(text!("scene-chord-stranded"), Tone::Bad);
        } else if label.hue.is_none() && !survey.rings.is_empty() {
            label.state = Note::new(text!("scene-chord-appendage"), Tone::Waiting);
        }
        let (hue, state) = (label.hue.unwrap_or(0), label.state.clone());
        draw_pointers(draft, table, hue);
        draw_predecessor(draft, table);
        let note = if state.text.is_empty() { remark(survey, table) } else { state };
        board.neighbors.push(row(survey, table, list_length, hue).note(note));
    }
    let hue = if survey.rings.is_empty() { 0 } else { RING_HUES[0] };
    draft.scene.legend = vec![
        Chip::new(text!("scene-chord-legend-successor")).id("successors").hue(hue),
        Chip::new(text!("scene-chord-legend-active-backup")).id("active-backups").hue(hue),
        Chip::new(text!("scene-chord-legend-dead")).id("dead-pointers").tone(Tone::Bad),
        Chip::new(text!("scene-chord-legend-predecessor")).id("predecessors").tone(Tone::Warning),
        Chip::new(text!("scene-chord-legend-backup")).id("backups").fill(Fill::Pending),
    ];
    draft.scene.counters = counters(survey);
    board
}

fn draw_pointers(draft: &mut Draft<'_>, table: &Table, hue: u32) {
    let (survey, first) = (draft.survey, table.successors[0]);
    let best = survey.best_successor(table);
    let second = table.successors.get(1).copied().filter(|_| survey.ids.len() <= MAX_NODES_WITH_BACKUPS);
    let backup = best.filter(|best| *best != first).or(second);
    for (kind, id, target) in
        [(LinkKind::Backup, "backups", backup), (LinkKind::Successor, "successors", Some(first))]
    {
        let Some(target) = target else { continue };
        let link = draft.link(kind, table.id, target).id(id);
        draft.overlay.links.push(match best {
            Some(best) if best == target && best != first => link.id("active-backups").hue(hue),
            Some(best) if best == target => link.hue(hue),
            Some(best) if best == first => link,
            Some(_) if survey.ids.len() > MAX_NODES_WITH_BACKUPS => continue,
            _ => link.id("dead-pointers").tone(Tone::Bad),
        });
    }
}

/// Draws a predecessor that is dead or not yet in the ring. Stabilization offers such a node as a closer successor.
fn draw_predecessor(draft: &mut Draft<'_>, table: &Table) {
    let survey = draft.survey;
    let is_outside = |id: &Id| {
        !survey.is_member(*id)
            || survey.rings.iter().any(|ring| ring.contains(&table.id) && !ring.contains(id))
    };
    if survey.ids.len() <= MAX_NODES_WITH_BACKUPS
        && let Some(predecessor) = table.predecessor.filter(is_outside)
    {
        let link = draft.link(LinkKind::Predecessor, table.id, predecessor);
        draft.overlay.links.push(link.id("predecessors").tone(Tone::Warning));
        let state = &mut draft.label(table.id).state;
        if state.text.is_empty() {
            *state = Note::new(text!("scene-chord-predecessor", node = name(predecessor)), Tone::Warning);
        }
    }
}

fn row(survey: &Survey<'_>, table: &Table, list_length: usize, hue: u32) -> Row {
    let cell = |index: usize| {
        let Some(id) = table.successors.get(index) else { return Chip::new("–").fill(Fill::Missing) };
        let chip = Chip::new(name(*id)).fill(Fill::Tinted);
        if survey.is_member(*id) { chip.hue(hue) } else { chip.tone(Tone::Bad) }
    };
    let header = Header::new(name(table.id)).id(format!("list-{}", name(table.id)));
    Row::new(header, vec![(0..list_length).map(cell).collect()])
}

/// Says what is wrong with a member's pointers, if anything.
fn remark(survey: &Survey<'_>, table: &Table) -> Note {
    let message = if !table.successors.iter().all(|id| survey.is_member(*id)) {
        text!("scene-chord-lists-dead")
    } else if !survey.has_correct_list(table) {
        text!("scene-chord-outdated")
    } else if table.predecessor != survey.predecessor(table.id) {
        text!("scene-chord-wrong-predecessor", node = names(table.predecessor.as_slice()))
    } else {
        return Note::default();
    };
    Note::new(message, Tone::Warning)
}

pub(super) fn counters(survey: &Survey<'_>) -> Vec<Counter> {
    let (rings, members) = (survey.rings.len() as u64, survey.ids.len() as u64);
    let correct = survey.tables.iter().filter(|table| survey.has_correct_list(table)).count() as u64;
    vec![
        Counter::count(text!("scene-chord-rings"), rings).tone(if rings == 1 {
            Tone::Good
        } else {
            Tone::Bad
        }),
        Counter::problem(text!("scene-chord-stranded-nodes"), survey.stranded().count() as u64, Tone::Bad),
        Counter::part(text!("scene-chord-correct-lists"), correct, members),
    ]
}
