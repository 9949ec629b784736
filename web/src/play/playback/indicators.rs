//! Draws the clock and the playhead on every animation frame.
//!
//! Both use canvases, because changing a DOM element would make the browser lay out and repaint the page.

use web_sys::Element;

use crate::play::story::timeline;
use crate::play::timeline::axis;
use crate::session::context::Context;
use crate::ui::browser::{self, CachedCanvas};
use crate::ui::util::format;
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::render::is_crowded;
use crate::workbench::stage::render::shapes::{polyline_path, rounded_rect_path};
use crate::workbench::stage::surfaces::Surfaces;

/// The size of the playhead's time label, in CSS pixels.
const LABEL_WIDTH: f64 = 64.0;
const LABEL_HEIGHT: f64 = 17.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Indicator {
    Playhead,
    Clock,
}

/// The canvases of the playhead and the clock, and what was last drawn on them.
#[derive(Default)]
pub struct TimeIndicators {
    playhead: CachedCanvas,
    /// The x coordinate of the playhead label's left edge.
    label_left: f64,
    clock: CachedCanvas,
    /// The only indicator to draw in this frame, or `None` to draw both.
    turn: Option<Indicator>,
    clock_text: String,
    clock_color: String,
}

impl TimeIndicators {
    fn is_due(&self, indicator: Indicator) -> bool {
        self.turn.is_none_or(|turn| turn == indicator)
    }
}

/// Moves the playhead and the clock to the cursor.
pub fn draw_time_indicators(
    indicators: &mut TimeIndicators,
    stage: &StageState,
    surfaces: &Surfaces,
    cx: &Context,
) {
    let Some(session) = cx.run.session.as_ref() else { return };
    let now = session.now();
    // Each changed canvas costs the browser about 0.3 ms, so the two alternate while a crowded run plays.
    let alternate = session.playback.playing && is_crowded(&cx.run.frame);
    indicators.turn = alternate.then_some(match indicators.turn {
        Some(Indicator::Playhead) => Indicator::Clock,
        Some(Indicator::Clock) | None => Indicator::Playhead,
    });
    let progress = (now as f64 / cx.run.timeline_end.max(1) as f64).min(1.0);
    let axis::Gutters { left, right } = axis::gutters(&cx.ui);
    let lookahead = session.lookahead.as_ref().filter(|_| cx.ui.has_story_timeline(&cx.run));
    let (timeline_width, _) = cx.ui.timeline_size;
    let x = match lookahead {
        Some(lookahead) => timeline::playhead_x(lookahead, now, timeline_width),
        None => left + (timeline_width - left - right) * progress,
    };
    if !cx.ui.has_full_timeline() {
        if let Some(playhead) = surfaces.refs.playhead.cast::<Element>() {
            browser::set_style(&playhead, "transform", &format!("translateX({x:.2}px)"));
        }
    } else if indicators.is_due(Indicator::Playhead) {
        draw_playhead(indicators, stage, surfaces, cx, x, &format::time(now));
    }
    if indicators.is_due(Indicator::Clock) {
        draw_clock(indicators, stage, surfaces, format::clock(now));
    }
}

/// Draws a vertical line with a time label over the timeline. A moving DOM element would make the browser
/// reorder the page's compositing layers on every frame.
fn draw_playhead(
    indicators: &mut TimeIndicators,
    stage: &StageState,
    surfaces: &Surfaces,
    cx: &Context,
    x: f64,
    label: &str,
) {
    let (width, height) = cx.ui.timeline_size;
    let Some((context, is_new)) =
        indicators.playhead.context(&surfaces.refs.playhead, cx.ui.timeline_size, surfaces.pixel_ratio)
    else {
        return;
    };
    let theme = stage.renderer.theme();
    // Keep the label inside the canvas.
    let middle = x.clamp(LABEL_WIDTH / 2.0, (width - LABEL_WIDTH / 2.0).max(LABEL_WIDTH / 2.0));
    let left = middle - LABEL_WIDTH / 2.0;
    if !is_new {
        // Erase only the strip that the previous label and line covered.
        context.clear_rect(indicators.label_left - 2.0, 0.0, LABEL_WIDTH + 4.0, height);
    }
    indicators.label_left = left;
    context.set_stroke_style_str(&theme.text);
    context.set_line_width(1.5);
    polyline_path(context, &[(x, 12.0), (x, height - 4.0)]);
    context.stroke();
    rounded_rect_path(context, left, 0.0, LABEL_WIDTH, LABEL_HEIGHT, 4.0);
    context.set_fill_style_str(&theme.text);
    context.fill();
    if is_new {
        context.set_font(&format!("600 11px {}", theme.font));
        context.set_text_align("center");
    }
    context.set_fill_style_str(&theme.text_inverse);
    let _ = context.fill_text(label, middle, 12.5);
}

/// Redraws the digits that changed, or the whole clock when the seconds change.
fn draw_clock(indicators: &mut TimeIndicators, stage: &StageState, surfaces: &Surfaces, time: String) {
    let Some((context, is_new)) =
        indicators.clock.context(&surfaces.refs.clock, surfaces.clock_size, surfaces.pixel_ratio)
    else {
        return;
    };
    let theme = stage.renderer.theme();
    let (clock_width, height) = surfaces.clock_size;
    let whole_seconds = |time: &str| time.find('.').and_then(|index| time.get(..index)).map(str::to_owned);
    let redraw_all = is_new
        || indicators.clock_color != theme.text
        || indicators.clock_text.len() != time.len()
        || whole_seconds(&indicators.clock_text) != whole_seconds(&time);
    if redraw_all {
        context.clear_rect(0.0, 0.0, clock_width, height);
        context.set_font(&format!("600 {height:.0}px {}", theme.font));
        context.set_fill_style_str(&theme.text);
        context.set_text_align("center");
        indicators.clock_color.clone_from(&theme.text);
    }
    // Give every digit the same width, even in a proportional font.
    let digit_width = height * 0.585;
    let baseline = height * 0.86;
    let mut x = 0.0;
    let mut previous = indicators.clock_text.chars();
    for character in time.chars() {
        let width = if character.is_ascii_alphanumeric() { digit_width } else { digit_width * 0.5 };
        if previous.next() != Some(character) || redraw_all {
            if !redraw_all {
                context.clear_rect(x, 0.0, width, height);
            }
            let _ = context.fill_text(character.encode_utf8(&mut [0; 4]), x + width / 2.0, baseline);
        }
        x += width;
    }
    indicators.clock_text = time;
}
