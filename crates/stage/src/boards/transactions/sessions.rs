//! The top of the transcript: the cards of the server and of the sessions, which stand for their nodes.

use netsplit_sim::scene::transactions::Transcript;
use netsplit_sim::scene::{Header, Note, Tone};
use netsplit_sim::text;

use super::{Scale, draw_heading, pager, steps};
use crate::geometry::{Rect, point, rect};
use crate::glyphs::ICON_WIDTH;
use crate::metrics::bold;
use crate::painter::{Align, Painter};
use crate::shape::Color;

const CARD_HEIGHT: f64 = 33.0;
const PADDING: f64 = 7.0;

pub(super) fn draw(painter: &mut Painter<'_>, transcript: &Transcript, area: Rect, scale: Scale) {
    let server = &transcript.server;
    let (label, note) = texts(painter, server, server);
    let width = line_width(&label, &note, scale).min(area.width - pager::MIN_WIDTH);
    let height = scale.heading_height - scale.margin + 1.0;
    let card = rect(area.right() - width, area.y + scale.margin / 2.0, width, height);
    draw_card(painter, server, server, card, scale);

    let body = area.trim_top(scale.heading_height);
    let columns = steps::Columns::new(body, transcript.sessions.len());
    for (index, session) in transcript.sessions.iter().enumerate() {
        draw_card(painter, session, server, Rect { height: CARD_HEIGHT, ..columns.header(index) }, scale);
    }
    let body = body.trim_top(CARD_HEIGHT + scale.margin / 2.0);
    let visible = steps::draw(painter, transcript, body, scale);
    let width =
        pager::draw(painter, transcript, &visible, Rect { x: area.x, width: card.x - area.x, ..card }, scale);
    draw_heading(painter, [&transcript.title, &transcript.subtitle], None, Rect { width, ..area }, scale);
}

/// Returns a card's translated name and state. A fault takes the place of the state.
fn texts(painter: &Painter<'_>, header: &Header, server: &Header) -> (String, Note) {
    let snapshot = painter.snapshot;
    let actor = header.node.and_then(|node| snapshot.actor(node));
    let is_cut_off =
        header.node.zip(server.node).is_some_and(|(a, b)| snapshot.is_cut(a, b) || snapshot.is_cut(b, a));
    let note = match actor {
        Some(actor) if actor.has_fault() => actor.state.clone(),
        _ if is_cut_off => Note::new(painter.translate(&text!("scene-session-cut-off")), Tone::Bad),
        _ => Note::new(painter.translate(&header.note.text), header.note.tone),
    };
    let label = painter.translate(&header.label);
    // Menus and the event log use the node's name.
    match actor {
        Some(actor) if painter.is_editable => (format!("{label} ({})", actor.name), note),
        _ => (label, note),
    }
}

fn line_width(label: &str, note: &Note, scale: Scale) -> f64 {
    let icon = if note.tone == Tone::Normal { 0.0 } else { ICON_WIDTH };
    let state = if note.text.is_empty() { 0.0 } else { PADDING + icon + scale.small_font.width(&note.text) };
    bold(scale.font.size).width(label) + state + PADDING * 2.0
}

fn draw_card(painter: &mut Painter<'_>, header: &Header, server: &Header, card: Rect, scale: Scale) {
    let (label, note) = texts(painter, header, server);
    let color = if header.hue == 0 { Color::STRONG_LINE } else { painter.color(header.hue, Tone::Normal) };
    let border = if note.tone == Tone::Bad { Color::BAD.stroke(1.4).dashed() } else { color.stroke(1.4) };
    painter.panel(card, 7.0, color.at(0.14), border);
    let inner = card.trim(PADDING, 0.0, PADDING / 2.0, 0.0);
    let is_stacked = card.height >= CARD_HEIGHT && line_width(&label, &note, scale) > card.width;
    let at = point(inner.x, inner.center().y - if is_stacked { 7.0 } else { 0.0 });
    let name = painter.fitted(at, Align::Left, inner.width, bold(scale.font.size), Color::INK, &label);
    let at = if is_stacked {
        at.offset(0.0, 14.0)
    } else {
        name.map_or(at, |name| point(name.right() + PADDING, at.y))
    };
    painter.note(at, inner.right() - at.x, scale.small_font, &note);
    painter.taken.push(card);
    if let Some(node) = header.node {
        painter.place_node(node, card);
    }
}
