//! The board: one row for each member's view of the others.

use netsplit_sim::scene::{Chip, Column, Fill, Header, Note, Row, SceneContext, Table, Tone};
use netsplit_sim::{small, text};

use super::Reputation;
use crate::member::Member;
use crate::message::State;

/// The largest number of members on the board.
const MAX_MEMBERS: usize = 10;
/// The largest number of members that a remark names. More are only counted.
const MAX_NAMES: usize = 2;

pub(super) fn table(members: &[Member], reputations: &[Reputation], context: &SceneContext<'_>) -> Table {
    let visible = visible_members(reputations, context);
    let header = |node: u32| Header::node(node).label(context.name(node));
    let columns = visible.iter().map(|node| Column::new(header(*node).id(about(*node, context)))).collect();
    let mut table =
        Table::new(text!("scene-membership-views"), columns).corner(text!("scene-membership-seen-by"));
    if visible.len() < members.len() {
        table.subtitle = text!("scene-more", count = members.len() - visible.len());
    }
    for observer in visible.iter().filter_map(|node| members.get(*node as usize)) {
        let is_up = context.is_up(observer.me);
        let cell = |node: &u32| match observer.opinions.get(*node as usize) {
            Some(opinion) if is_up && *node != observer.me => {
                vec![chip(opinion.state).id(about(*node, context))]
            }
            _ => Vec::new(),
        };
        let note = if is_up { worst_view(observer, context) } else { Note::default() };
        table.rows.push(Row::new(header(observer.me), visible.iter().map(cell).collect()).note(note));
    }
    table
}

/// Explains the icons.
pub(super) fn legend() -> Vec<Chip> {
    let entry = |label: String, state| Chip::new(label).fill(chip(state).fill).tone(chip(state).tone);
    vec![
        entry(text!("scene-membership-alive"), State::Alive),
        entry(text!("scene-membership-suspect"), State::Suspect),
        entry(text!("scene-membership-dead"), State::Dead),
    ]
}

/// The members on the board, in order. In a large group, those in the spotlight or in trouble are preferred.
fn visible_members(reputations: &[Reputation], context: &SceneContext<'_>) -> Vec<u32> {
    let mut nodes: Vec<u32> = (0..reputations.len() as u32).collect();
    small::sort_by_key(&mut nodes, |node| {
        let reputation = reputations[*node as usize];
        let is_healthy = context.is_up(*node) && reputation.suspect + reputation.dead == 0;
        let rank = if context.is_subject(context.name(*node)) {
            0
        } else if !is_healthy {
            1
        } else {
            2
        };
        small::sort_key([rank, *node])
    });
    nodes.truncate(MAX_MEMBERS);
    small::sort(&mut nodes);
    nodes
}

fn about(node: u32, context: &SceneContext<'_>) -> String {
    format!("about-{}", context.name(node))
}

fn chip(state: State) -> Chip {
    match state {
        State::Alive => Chip::new("").fill(Fill::Faded).tone(Tone::Good),
        State::Suspect => Chip::new("").fill(Fill::Tinted).tone(Tone::Warning),
        State::Dead => Chip::new("").fill(Fill::Tinted).tone(Tone::Bad),
    }
}

/// Names the members that an observer considers dead, or else those that it suspects, or else one whose
/// ack it has just received through another member.
fn worst_view(observer: &Member, context: &SceneContext<'_>) -> Note {
    let worst = observer.opinions.iter().map(|opinion| opinion.state).max().unwrap_or_default();
    let nodes = (0..).zip(&observer.opinions).filter(|(_, opinion)| opinion.state == worst);
    let names: Vec<&str> = nodes.map(|(node, _)| context.name(node)).collect();
    let names = if names.len() > MAX_NAMES { names.len().to_string() } else { names.join(" & ") };
    match worst {
        State::Alive => match observer.probe.filter(|probe| probe.indirect_probes > 0 && probe.is_acked) {
            Some(probe) => {
                Note::new(text!("scene-membership-relayed", target = context.name(probe.target)), Tone::Good)
            }
            None => Note::default(),
        },
        State::Suspect => Note::new(text!("scene-membership-suspects", names = names), Tone::Warning),
        State::Dead => Note::new(text!("scene-membership-marks-dead", names = names), Tone::Bad),
    }
}
