//! Draws the nodes around the machines, as cards with centered text.

use netsplit_sim::view::Mark;

use crate::geometry::{Rect, point};
use crate::map::nodes::draw_body;
use crate::metrics::{Font, bold, regular};
use crate::painter::{Align, Painter, is_alarming, tone_color};
use crate::shape::Color;
use crate::snapshot::{Actor, Snapshot};

pub(super) const STATE_FONT: Font = regular(11.0);
const LINE_HEIGHT: f64 = 14.0;

/// Returns the kind of a node that is the only one of its kind, and otherwise its name.
pub(super) fn title<'a>(snapshot: &Snapshot, actor: &'a Actor) -> &'a str {
    let is_unique = !snapshot.actors.iter().any(|other| other.id != actor.id && other.kind == actor.kind);
    if is_unique && !actor.kind.is_empty() { &actor.kind } else { &actor.name }
}

/// Draws a card without its text.
pub(super) fn draw_frame(painter: &mut Painter<'_>, actor: &Actor, body: Rect) {
    draw_body(painter, actor, body, false);
    if painter.is_subject(&actor.name) && !is_alarming(actor.state.tone) {
        painter.outline(body, (body.height / 5.0).min(8.0), Color::INK.stroke(1.4));
    }
    if actor.has_crown() {
        let at = point(body.center().x, body.y + 1.0);
        painter.crown(at, 0.45, Color::MUTED, actor.mark == Mark::LeaderInDoubt);
    }
    painter.taken.push(body);
    painter.anchor(&actor.name, body);
}

pub(super) fn draw(painter: &mut Painter<'_>, actor: &Actor, body: Rect) {
    draw_frame(painter, actor, body);
    let width = body.width - 4.0;
    let Some(max_state_lines) = (((body.height - 2.0) / LINE_HEIGHT) as usize).checked_sub(1) else { return };
    let title = title(painter.snapshot, actor);
    if max_state_lines == 0 && draw_on_one_line(painter, title, actor, body) {
        return;
    }
    let state = wrap_state(&actor.state.text, width, max_state_lines);
    if state.join(" ") != actor.state.text {
        painter.omitted.push(actor.state.text.clone());
    }
    let mut at = point(body.center().x, body.center().y - state.len() as f64 * LINE_HEIGHT / 2.0);
    // If a title such as "Service (shop)" does not fit, either of its parts may, or the end of a long name.
    let (kind, detail) = title.trim_end_matches(')').split_once(" (").unwrap_or((title, title));
    let elided = bold(11.0).elide_start(detail, width - 2.0).filter(|_| detail != title);
    let smaller = [title, detail, elided.as_deref().unwrap_or(kind), kind, actor.name.as_str()];
    let mut choices = [(bold(12.5), title)].into_iter().chain(smaller.map(|text| (bold(11.0), text)));
    let fitting = choices.find(|(font, text)| font.width(text) + 2.0 <= width);
    let (font, title) = fitting.unwrap_or((STATE_FONT, &actor.name));
    painter.fitted(at, Align::Center, width, font, Color::INK, title);
    for line in &state {
        at.y += LINE_HEIGHT;
        painter.text(at, Align::Center, STATE_FONT, tone_color(actor.state.tone, Color::MUTED), line);
    }
}

/// Draws the title with the state beside it. Returns false if there is no state or no room for it.
fn draw_on_one_line(painter: &mut Painter<'_>, title: &str, actor: &Actor, body: Rect) -> bool {
    let (font, color) = (bold(11.5), tone_color(actor.state.tone, Color::MUTED));
    let indent = font.width(title) + 6.0;
    let Some(state) = STATE_FONT.shorten(&actor.state.text, body.width - indent - 8.0) else { return false };
    let at = body.center().offset((indent + STATE_FONT.width(state)) / -2.0, 0.0);
    painter.text(at, Align::Left, font, Color::INK, title);
    painter.text(at.offset(indent, 0.0), Align::Left, STATE_FONT, color, state);
    true
}

/// Breaks as many leading clauses of a state into lines as fit.
fn wrap_state<'a>(state: &'a str, width: f64, max_lines: usize) -> Vec<String> {
    let shorter = |text: &&'a str| STATE_FONT.shorten(text, STATE_FONT.width(text) - 1.0);
    std::iter::successors(STATE_FONT.shorten(state, f64::MAX), shorter)
        .map(|text| STATE_FONT.wrap(text, width))
        .find(|lines| lines.len() <= max_lines && lines.iter().all(|line| STATE_FONT.width(line) <= width))
        .unwrap_or_default()
}
