//! Places the remarks of a chain board close to what they describe, without covering blocks or each other.

use netsplit_sim::scene::{Chain, Reorganization, Tone};

use super::layout::Layout;
use crate::geometry::{Rect, point, rect};
use crate::metrics::{bold, regular};
use crate::painter::{Align, Painter, tone_color};
use crate::shape::Color;

const LINE_HEIGHT: f64 = 15.0;
/// On a narrower board, explanations would leave no room for the other remarks.
const MIN_WIDTH_FOR_EXPLANATIONS: f64 = 560.0;

/// Where a remark is tried first.
#[derive(Clone, Copy, PartialEq)]
enum Anchoring {
    /// Above or below its target, aligned with one of its edges.
    Edge,
    Center,
    /// To the right of its target.
    Beside,
}

struct Remark<'a> {
    target: Rect,
    headline: &'a str,
    explanation: &'a str,
    tone: Tone,
    prefers_above: bool,
    anchoring: Anchoring,
}

/// Draws the remarks of the blocks and of the reorganization, whose arrow covers the given area. Later remarks may find
/// no room, so bad news comes first, and newer blocks before older ones.
pub(super) fn draw(
    painter: &mut Painter<'_>,
    chain: &Chain,
    layout: &Layout,
    arrow: Option<(&Reorganization, Rect)>,
    area: Rect,
) {
    let of_blocks =
        chain.blocks.iter().zip(&layout.places).rev().filter(|(block, _)| !block.note.text.is_empty());
    let of_blocks = of_blocks.filter_map(|(block, place)| {
        Some(Remark {
            target: (*place)?,
            headline: &block.note.text,
            explanation: &block.explanation,
            tone: block.note.tone,
            prefers_above: block.row.map_or(block.parent.is_some(), |row| row > 0),
            anchoring: Anchoring::Edge,
        })
    });
    let of_arrow = arrow.map(|(reorganization, target)| Remark {
        target,
        headline: &reorganization.label,
        explanation: &reorganization.explanation,
        tone: Tone::Normal,
        prefers_above: target.y < area.center().y,
        anchoring: if target.width > target.height { Anchoring::Center } else { Anchoring::Beside },
    });
    let (bad, others): (Vec<Remark<'_>>, _) = of_blocks.partition(|remark| remark.tone == Tone::Bad);
    for remark in bad.iter().chain(&of_arrow).chain(&others) {
        let explanation = painter.translate(remark.explanation);
        let has_room = area.width >= MIN_WIDTH_FOR_EXPLANATIONS && !explanation.is_empty();
        if has_room && try_draw(painter, remark, &explanation, area) {
            continue;
        }
        if !try_draw(painter, remark, "", area) {
            painter.omitted.push(painter.translate(remark.headline));
        }
        if !explanation.is_empty() {
            painter.omitted.push(explanation);
        }
    }
}

/// Draws a remark at the first free place, and returns whether there is one.
fn try_draw(painter: &mut Painter<'_>, remark: &Remark<'_>, explanation: &str, area: Rect) -> bool {
    let (font, small_font) = (bold(if area.width >= 900.0 { 13.0 } else { 11.5 }), regular(12.0));
    let (headline, target) = (painter.translate(remark.headline), remark.target);
    let width = font.width(&headline).max(small_font.width(explanation));
    let height = if explanation.is_empty() { LINE_HEIGHT } else { 2.0 * LINE_HEIGHT };
    let (above, below) = (target.y - 4.0 - height, target.bottom() + 4.0);
    // The second place on each side clears a footer or another remark.
    let (above, below) = ([above, above - LINE_HEIGHT - 1.0], [below, below + LINE_HEIGHT + 1.0]);
    let tops = if remark.prefers_above { [above, below] } else { [below, above] };
    let centered = (target.center().x - width / 2.0).min(area.right() - width).max(area.x);
    let mut lefts =
        [(target.x, Align::Left), (target.right() - width, Align::Right), (centered, Align::Center)];
    if remark.anchoring == Anchoring::Center {
        lefts.rotate_right(1);
    }
    let outside = tops[0].iter().flat_map(|y| lefts.map(|(x, align)| (rect(x, *y, width, height), align)));
    let beside = (rect(target.right() + 12.0, target.center().y - height / 2.0, width, height), Align::Left);
    let inside = tops[1].iter().flat_map(|y| lefts.map(|(x, align)| (rect(x, *y, width, height), align)));
    let is_free = |(place, _): &(Rect, Align)| {
        area.grow(2.0).encloses(*place) && painter.is_free(place.inset(-5.0, 0.0))
    };
    let first = (remark.anchoring == Anchoring::Beside).then_some(beside);
    let Some((place, align)) = first.into_iter().chain(outside).chain([beside]).chain(inside).find(is_free)
    else {
        return false;
    };
    let at = point(align.position(place).x, place.y + LINE_HEIGHT / 2.0);
    painter.text(at, align, font, tone_color(remark.tone, Color::INK), &headline);
    painter.text(at.offset(0.0, LINE_HEIGHT), align, small_font, Color::MUTED, explanation);
    true
}
