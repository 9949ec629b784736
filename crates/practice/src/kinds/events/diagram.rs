//! Draws the events of three processes as a space-time diagram.

use netsplit_lab::stage::{Align, Color, Point, Rect, Stroke, bold, point, rect};

use super::{History, PROCESSES};
use crate::canvas::{Canvas, Emphasis, Illustration, STRONG, Swatch, TEXT, View};

const DOT_RADIUS: f64 = 5.5;
pub(in crate::kinds) const RING_RADIUS: f64 = 11.0;
/// The space for the processes' names, and for the labels above the first lane and below the last.
const LEFT: f64 = 30.0;
const MARGIN: f64 = 42.0;

/// A side of a [frontier](Diagram::frontier).
#[derive(Clone, Copy, PartialEq)]
pub(in crate::kinds) enum Side {
    Left,
    Right,
}

/// A diagram under construction. Draw the shading first, then the lanes, the messages, the events and their labels.
pub(in crate::kinds) struct Diagram<'a> {
    pub canvas: Canvas,
    history: &'a History,
    lane_gap: f64,
}

impl<'a> Diagram<'a> {
    pub(crate) fn new(history: &'a History, view: &View<'_>) -> Self {
        let lane_gap = if view.is_print {
            70.0
        } else if view.is_wide() {
            150.0
        } else {
            84.0
        };
        Self { canvas: Canvas::new(view), history, lane_gap }
    }

    fn column_width(&self) -> f64 {
        (self.canvas.width - LEFT - 6.0) / self.history.events.len() as f64
    }

    fn lane_y(&self, process: usize) -> f64 {
        MARGIN + self.lane_gap * process as f64
    }

    fn bottom(&self) -> f64 {
        self.lane_y(PROCESSES.len() - 1) + MARGIN
    }

    pub(crate) fn position(&self, event: usize) -> Point {
        point(
            LEFT + self.column_width() * (event as f64 + 0.5),
            self.lane_y(self.history.events[event].process),
        )
    }

    /// Returns a curve from top to bottom that has the first `counts` events of each process to its left. It keeps close
    /// to the nearest events on the side `close_to`.
    pub(crate) fn frontier(&self, counts: [usize; 3], close_to: Side) -> Vec<Point> {
        let x = |process: usize| {
            let mut events = self.history.events_of(process);
            match (close_to, counts[process]) {
                (Side::Left, 0) => LEFT,
                (Side::Left, count) => {
                    events.nth(count - 1).map_or(LEFT, |it| self.position(it).x + self.column_width() / 2.0)
                }
                (Side::Right, count) => events
                    .nth(count)
                    .map_or(self.canvas.width, |it| self.position(it).x - self.column_width() / 2.0),
            }
        };
        let mut curve = vec![point(x(0), 2.0)];
        for process in 1..PROCESSES.len() {
            let [from, to] = [process - 1, process].map(|lane| point(x(lane), self.lane_y(lane)));
            curve.extend((0..=16).map(|step| {
                let share = f64::from(step) / 16.0;
                point(from.mix(to, share * share * (3.0 - 2.0 * share)).x, from.mix(to, share).y)
            }));
        }
        curve.push(point(x(PROCESSES.len() - 1), self.bottom() - 2.0));
        curve
    }

    /// Shades the area between a [frontier](Self::frontier) and the left or the right edge.
    pub(crate) fn shade(&mut self, frontier: &[Point], side: Side, color: Color) {
        let x = if side == Side::Left { LEFT } else { self.canvas.width };
        let corners = [frontier, &[point(x, self.bottom() - 2.0), point(x, 2.0), frontier[0]]].concat();
        self.canvas.drawing.polygons(vec![corners], color.at(0.14));
    }

    pub(crate) fn draw_lanes(&mut self) {
        for (process, name) in PROCESSES.iter().enumerate() {
            let y = self.lane_y(process);
            self.canvas.text(point(4.0, y), Align::Left, bold(15.0), Color::INK, name);
            self.canvas.drawing.line(
                point(LEFT, y),
                point(self.canvas.width - 2.0, y),
                Color::STRONG_LINE.stroke(1.0),
            );
        }
        for event in 0..self.history.events.len() {
            self.canvas.reserve(Rect::around(self.position(event), 2.0 * DOT_RADIUS, 2.0 * DOT_RADIUS));
        }
    }

    /// Draws the messages. `stroke` is given the index of a message's receive.
    pub(crate) fn draw_messages(&mut self, stroke: &dyn Fn(usize) -> Stroke) {
        for (send, receive) in self.history.messages() {
            self.canvas.arrow(
                self.position(send),
                self.position(receive),
                RING_RADIUS + 1.0,
                stroke(receive),
            );
        }
    }

    pub(crate) fn draw_event(&mut self, event: usize, color: Color, ring: Option<Stroke>) {
        let at = self.position(event);
        if let Some(stroke) = ring {
            self.canvas.drawing.circle(at, RING_RADIUS, Color::STAGE, stroke);
        }
        self.canvas.drawing.dots(&[at], DOT_RADIUS, color.into());
    }

    /// Writes a text above or below an event, in a box if it has an emphasis. Label the largest texts first.
    pub(crate) fn label(&mut self, event: usize, text: &str, emphasis: Option<Emphasis>) {
        let at = self.position(event);
        let size = match emphasis {
            Some(_) => Canvas::pill_around(at, text),
            None => Rect::around(at, TEXT.width(text), TEXT.size),
        };
        // The outer lanes have free space on their outer sides.
        let distance = RING_RADIUS + 3.0 + size.height / 2.0;
        let distance = if self.history.events[event].process == 2 { distance } else { -distance };
        let reach = size.width / 2.0 + if emphasis.is_some() { -8.0 } else { 6.0 };
        let place =
            |dx: f64| [distance, -distance].map(|dy| rect(size.x + dx, size.y + dy, size.width, size.height));
        let area = self
            .canvas
            .best_place([0.0, -0.5, 0.5, -1.0, 1.0].map(|share| place(reach * share)).as_flattened());
        match emphasis {
            Some(emphasis) => self.canvas.pill(area, emphasis, text),
            None => drop(self.canvas.centered(area.center(), TEXT, Color::MUTED, text)),
        }
    }

    /// Writes a name beside the message with these ends, and returns its bounds.
    pub(crate) fn label_message(
        &mut self,
        (send, receive): (usize, usize),
        name: &str,
        emphasis: Option<Emphasis>,
    ) -> Rect {
        let (from, to) = (self.position(send), self.position(receive));
        let beside = |share: f64| {
            [18.0, -18.0].map(|across| {
                Rect::around(from.mix(to, share).step(from.direction(to), 0.0, across), 28.0, 20.0)
            })
        };
        // The middle of a long arrow is on the middle lane.
        let is_long = (to.y - from.y).abs() > self.lane_gap * 1.5;
        let shares = if is_long { [0.25, 0.75, 0.33, 0.67] } else { [0.5, 0.35, 0.65, 0.25] };
        let area = self.canvas.best_place(shares.map(beside).as_flattened());
        let ink = emphasis.map_or(Color::INK, |emphasis| self.canvas.frame(area, emphasis));
        self.canvas.centered(area.center(), STRONG, ink, name);
        self.canvas.reserve(area);
        area
    }

    /// Lets the student click an event.
    pub(crate) fn make_clickable(&mut self, event: usize, field: &str) {
        let area = Rect::around(self.position(event), self.column_width().min(56.0), 56.0);
        self.canvas.target(field, &self.history.events[event].name, area);
    }

    /// Adds the legend, which starts with the `shades` that the picture has.
    pub(crate) fn finish(mut self, shades: &[(Color, String)]) -> Illustration {
        let square = |color: Color| {
            move |canvas: &mut Canvas, at: Point| {
                canvas.fill(Rect::around(at, 16.0, 14.0), 3.0, color.at(0.25))
            }
        };
        let squares: Vec<_> = shades.iter().map(|(color, _)| square(*color)).collect();
        let dot =
            |canvas: &mut Canvas, at: Point| canvas.drawing.dots(&[at], DOT_RADIUS, Color::MUTED.into());
        let arrow = |canvas: &mut Canvas, at: Point| {
            canvas.arrow(at.offset(-9.0, 0.0), at.offset(9.0, 0.0), 0.0, Color::MUTED.stroke(1.4))
        };
        let mut items: Vec<(Swatch<'_>, String)> = Vec::new();
        items.extend(
            squares.iter().zip(shades).map(|(square, (_, label))| (square as Swatch<'_>, label.clone())),
        );
        if shades.len() < 2 {
            items.extend([
                (&dot as Swatch<'_>, say!("practice-events-event")),
                (&arrow, say!("practice-events-message")),
            ]);
        }
        let bottom = self.canvas.legend(self.bottom(), &items);
        self.canvas.finish(bottom)
    }
}
