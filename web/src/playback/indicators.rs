//! Time and playhead, for every picture: on canvases, as the browser would lay out and paint the page for each change
//! of an element.

use web_sys::Element;

use crate::app::App;
use crate::browser;
use crate::browser::CachedCanvas;
use crate::shell::mode::Mode;
use crate::stage::render::shapes::{polyline_path, rounded_rect_path};
use crate::story::timeline;
use crate::timeline::axis;
use crate::util::format;

/// The playhead's label (px).
const LABEL: (f64, f64) = (64.0, 17.0);

/// The read-outs' canvases, and what is on them.
#[derive(Default)]
pub struct TimeIndicators {
    head: CachedCanvas,
    /// Where the playhead's label begins (px).
    left: f64,
    clock: CachedCanvas,
    /// Whose turn it is where they take turns: the playhead's or not.
    playhead_is_next: Option<bool>,
    /// The digits that are drawn.
    time: String,
    /// Their colour.
    ink: String,
}

impl TimeIndicators {
    /// Whether this one is to be drawn in this picture: the playhead, or the clock.
    fn due(&self, head: bool) -> bool {
        self.playhead_is_next.is_none_or(|playhead_is_next| playhead_is_next == head)
    }
}

impl App {
    pub fn draw_time_indicators(&mut self) {
        let Some(session) = self.run.session.as_ref() else { return };
        let now = session.now();
        // While a crowd is on its way, a picture has one of them, the next one the other: each canvas that changes
        // costs the browser a third of a millisecond.
        let busy = session.playback.playing && self.is_crowded();
        self.surfaces.indicators.playhead_is_next =
            busy.then(|| self.surfaces.indicators.playhead_is_next != Some(true));
        let share = (now as f64 / self.run.timeline_end.max(1) as f64).min(1.0);
        let (left, right) = axis::gutters(self.ui.compact);
        let lookahead = session.lookahead.as_ref().filter(|_| self.ui.mode == Mode::Story);
        let x = match lookahead {
            Some(lookahead) => timeline::playhead_x(lookahead, now, self.ui.timeline_size.0),
            None => left + (self.ui.timeline_size.0 - left - right) * share,
        };
        if self.ui.compact {
            if let Some(head) = self.refs.playhead.cast::<Element>() {
                browser::set_style(&head, "transform", &format!("translateX({x:.2}px)"));
            }
        } else if self.surfaces.indicators.due(true) {
            self.draw_playhead(x, &format::time(now));
        }
        if self.surfaces.indicators.due(false) {
            self.draw_clock(format::clock(now));
        }
    }

    /// A line over the lanes, with its label. (As an element that moves, it would have the browser order all layers of the
    /// page anew for each picture.)
    fn draw_playhead(&mut self, x: f64, label: &str) {
        let (width, height) = self.ui.timeline_size;
        let own = &mut self.surfaces.indicators;
        let Some((context, fresh)) =
            own.head.context(&self.refs.playhead, self.ui.timeline_size, self.surfaces.pixel_ratio)
        else {
            return;
        };
        let theme = self.stage.renderer.theme();
        // At the edges the label stays on the page.
        let middle = x.clamp(LABEL.0 / 2.0, (width - LABEL.0 / 2.0).max(LABEL.0 / 2.0));
        let left = middle - LABEL.0 / 2.0;
        if !fresh {
            context.clear_rect(own.left - 2.0, 0.0, LABEL.0 + 4.0, height);
        }
        own.left = left;
        context.set_stroke_style_str(&theme.text);
        context.set_line_width(1.5);
        polyline_path(context, &[(x, 12.0), (x, height - 4.0)], false);
        context.stroke();
        rounded_rect_path(context, left, 0.0, LABEL.0, LABEL.1, 4.0);
        context.set_fill_style_str(&theme.text);
        context.fill();
        if fresh {
            context.set_font(&format!("600 11px {}", theme.font));
            context.set_text_align("center");
        }
        context.set_fill_style_str(&theme.text_inverse);
        let _ = context.fill_text(label, middle, 12.5);
    }

    /// Only digits that changed are drawn; once a second, all of them.
    fn draw_clock(&mut self, time: String) {
        let own = &mut self.surfaces.indicators;
        let Some((context, fresh)) =
            own.clock.context(&self.refs.clock, self.surfaces.clock_size, self.surfaces.pixel_ratio)
        else {
            return;
        };
        let theme = self.stage.renderer.theme();
        let height = self.surfaces.clock_size.1;
        let second = |time: &str| time.find('.').and_then(|at| time.get(..at)).map(str::to_owned);
        let all = fresh || own.ink != theme.text || second(&own.time) != second(&time);
        if all {
            context.clear_rect(0.0, 0.0, self.surfaces.clock_size.0, height);
            context.set_font(&format!("600 {height:.0}px {}", theme.font));
            context.set_fill_style_str(&theme.text);
            context.set_text_align("center");
            own.ink.clone_from(&theme.text);
        }
        // Digits as wide as each other, whatever the font.
        let cell = height * 0.585;
        let mut x = 0.0;
        let mut drawn = own.time.chars();
        for letter in time.chars() {
            let wide = if letter.is_ascii_digit() { cell } else { cell * 0.5 };
            if drawn.next() != Some(letter) || all {
                if !all {
                    context.clear_rect(x, 0.0, wide, height);
                }
                let _ = context.fill_text(letter.encode_utf8(&mut [0; 4]), x + wide / 2.0, height * 0.86);
            }
            x += wide;
        }
        own.time = time;
    }
}
