//! The buttons that lead to the statements above and below those that fit.

use std::ops::Range;

use netsplit_sim::scene::transactions::{Page, Transcript};
use netsplit_sim::text;

use super::Scale;
use crate::geometry::{Rect, point};
use crate::painter::{Align, Painter};
use crate::shape::Color;

/// The width that both buttons need.
pub(super) const MIN_WIDTH: f64 = 102.0;
const GAP: f64 = 4.0;
/// The width of a button's arrow and padding.
const FRAME_WIDTH: f64 = 28.0;
/// In less space, the buttons show only their counts.
const MIN_WIDTH_FOR_WORDS: f64 = 290.0;

/// Draws the buttons at the right of `area`, and returns the width that is left. `visible` has the statements' numbers.
pub(super) fn draw(
    painter: &mut Painter<'_>,
    transcript: &Transcript,
    visible: &Range<usize>,
    area: Rect,
    scale: Scale,
) -> f64 {
    let (earlier, later) =
        (visible.start.saturating_sub(1), (transcript.step_count + 1).saturating_sub(visible.end));
    let buttons = [
        (later, Page::new(visible.end, true), "transcript-later", "transcript-show-later"),
        (earlier, Page::new(earlier, false), "transcript-earlier", "transcript-show-earlier"),
    ];
    let has_words =
        area.width >= MIN_WIDTH_FOR_WORDS + scale.small_font.width(&painter.translate(&transcript.subtitle));
    let (mut right, first_target) = (area.right(), painter.targets.len());
    for (count, page, label_id, name_id) in buttons {
        let label =
            if has_words { painter.translate(&text!(label_id, count = count)) } else { count.to_string() };
        let width = scale.small_font.width(&label) + FRAME_WIDTH;
        let button = Rect { x: right - GAP - width, width, ..area };
        if count > 0 && button.x >= area.x {
            painter.panel(button, 6.0, Color::RAISED, Color::LINE.stroke(1.0));
            let (at, drop) =
                (point(button.x + 11.0, button.center().y), if page.is_forward { 2.0 } else { -2.0 });
            let chevron = vec![at.offset(-4.0, -drop), at.offset(0.0, drop), at.offset(4.0, -drop)];
            painter.line(chevron, Color::INK.stroke(1.5));
            painter.text(at.offset(9.0, 0.0), Align::Left, scale.small_font, Color::INK, &label);
            painter.taken.push(button);
            painter.selectable(&page.id(transcript), button, painter.translate(&text!(name_id)));
            right = button.x;
        }
    }
    // Tab goes from left to right.
    painter.targets[first_target..].reverse();
    right - GAP - area.x
}
