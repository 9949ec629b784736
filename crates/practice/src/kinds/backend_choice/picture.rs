//! Draws a timeline with a lane for each backend. Requests are bars, and each arrival is a line across the lanes.

use netsplit_lab::stage::{Align, Color, Font, Point, Rect, bold, point, rect, regular};

use super::{BACKENDS, LETTERS, Request, Routing, chosen};
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, STRONG, Swatch, View};

/// The most requests that are ever active at one backend.
const ROWS: usize = 3;
/// The timeline starts this long before the first arrival, and ends this long after the last one (ms).
const MARGINS: (u32, u32) = (7, 17);

/// The sizes of a picture. Each lane has a row of slots, one for each arrival, above its rows of bars.
struct Layout {
    /// The area of all lanes, without their names.
    lanes: Rect,
    slot_size: f64,
    row_height: f64,
    bar_font: Font,
    /// The times at the left and right edges (ms).
    times: (u32, u32),
}

impl Layout {
    fn new(routing: &Routing, view: &View<'_>) -> Self {
        let (left, top, lane_height, slot_size, row_height) = match (view.is_wide(), view.is_print) {
            (true, _) => (110.0, 48.0, 126.0, 32.0, 25.0),
            (_, true) => (62.0, 35.0, 64.0, 18.0, 13.6),
            _ => (56.0, 38.0, 73.0, 22.0, 14.6),
        };
        let [first, .., last] = routing.decisions.map(|it| it.request.arrival);
        Self {
            lanes: rect(left, top, view.width - left - 1.0, lane_height * BACKENDS.len() as f64),
            slot_size,
            row_height,
            bar_font: regular(if view.is_wide() { 13.0 } else { 11.0 }),
            times: (first - MARGINS.0, last + MARGINS.1),
        }
    }

    fn x(&self, time: u32) -> f64 {
        let (start, end) = self.times;
        self.lanes.x + self.lanes.width * f64::from(time.clamp(start, end) - start) / f64::from(end - start)
    }

    fn lane(&self, backend: usize) -> Rect {
        let height = self.lanes.height / BACKENDS.len() as f64;
        Rect { y: self.lanes.y + height * backend as f64, height, ..self.lanes }
    }

    /// Returns the space above the slots, and that below the bars.
    fn padding(&self) -> f64 {
        (self.lane(0).height - self.slot_size - self.row_height * ROWS as f64) / 2.0
    }

    fn slot(&self, backend: usize, time: u32) -> Rect {
        let y = self.lane(backend).y + self.padding() + self.slot_size / 2.0;
        Rect::around(point(self.x(time), y), self.slot_size, self.slot_size)
    }

    fn bar(&self, request: &Request, row: usize) -> Rect {
        let (left, top) = (self.x(request.arrival), self.slot(request.backend, request.arrival).bottom());
        let gap = self.row_height / 8.0;
        rect(
            left,
            top + self.row_height * row as f64 + gap,
            self.x(request.end) - left,
            self.row_height - gap,
        )
    }
}

pub(super) fn draw(routing: &Routing, view: &View<'_>) -> Illustration {
    let (mut canvas, layout) = (Canvas::new(view), Layout::new(routing, view));
    draw_arrivals(&mut canvas, routing, view, &layout);
    for backend in 0..BACKENDS.len() {
        draw_lane(&mut canvas, routing, view, &layout, backend);
        draw_requests(&mut canvas, routing, view, &layout, backend);
        draw_slots(&mut canvas, routing, view, &layout, backend);
    }
    let bar = |canvas: &mut Canvas, at: Point| draw_bar(canvas, Rect::around(at, 18.0, 10.0), false);
    let slot = |canvas: &mut Canvas, at: Point| {
        canvas.frame(Rect::around(at, 15.0, 15.0), Emphasis::Plain);
    };
    let mut legend: Vec<(Swatch<'_>, String)> = vec![(&bar, routing.say("legend-bar"))];
    if view.is_solved() {
        legend.push((&slot, routing.say("legend-count")));
    }
    if view.is_solved() && routing.failing.is_some() {
        legend.push((&draw_error, routing.say("error")));
    }
    let bottom = canvas.legend(layout.lanes.bottom() + if view.is_wide() { 6.0 } else { 0.0 }, &legend);
    canvas.finish(bottom)
}

fn draw_arrivals(canvas: &mut Canvas, routing: &Routing, view: &View<'_>, layout: &Layout) {
    let (top, bottom) = (layout.lanes.y, layout.lanes.bottom());
    let time_y = (top + 21.0) / 2.0;
    canvas.text(point(2.0, 11.0), Align::Left, SMALL, Color::FAINT, &routing.say("name"));
    canvas.text(point(2.0, time_y), Align::Left, SMALL, Color::FAINT, &routing.say("time"));
    for (index, decision) in routing.decisions.iter().enumerate() {
        let x = layout.x(decision.request.arrival);
        let is_focus = view.is_solved() && routing.focus(view.answer) == index;
        let stroke = if is_focus { Color::INK.stroke(2.0) } else { Color::STRONG_LINE.stroke(1.0) };
        canvas.line(point(x, top), point(x, bottom), stroke);
        canvas.badge(point(x, 11.0), LETTERS[index], is_focus);
        canvas.centered(point(x, time_y), SMALL, Color::MUTED, &decision.request.arrival.to_string());
    }
    canvas.line(point(0.0, top), point(view.width, top), Color::LINE.stroke(1.0));
}

/// Draws a backend's name and response time, and the line below its lane.
fn draw_lane(canvas: &mut Canvas, routing: &Routing, view: &View<'_>, layout: &Layout, backend: usize) {
    let lane = layout.lane(backend);
    let at = point(2.0, lane.center().y);
    let (font, spacing) = if view.is_wide() { (bold(17.0), 20.0) } else { (STRONG, 16.0) };
    let time = say!("practice-backend-choice-milliseconds", time = routing.response_times[backend]);
    canvas.text(at.offset(0.0, -spacing), Align::Left, font, Color::INK, BACKENDS[backend]);
    canvas.text(at, Align::Left, SMALL, Color::MUTED, &time);
    if routing.failing == Some(backend) {
        canvas.text(at.offset(0.0, spacing), Align::Left, bold(12.0), Color::BAD, &routing.say("broken"));
    }
    canvas.line(point(0.0, lane.bottom()), point(view.width, lane.bottom()), Color::LINE.stroke(1.0));
}

/// Draws a backend's requests, each in the first free row. The student's requests appear only in the solution.
fn draw_requests(canvas: &mut Canvas, routing: &Routing, view: &View<'_>, layout: &Layout, backend: usize) {
    let earlier = routing.earlier.iter().map(|request| (request, false));
    let visible_decisions = if view.is_solved() { &routing.decisions[..] } else { &[] };
    let new = visible_decisions.iter().map(|it| (&it.request, true));
    let mut row_ends = [0; ROWS];
    for (request, is_new) in earlier.chain(new).filter(|(request, _)| request.backend == backend) {
        let row = row_ends.iter().position(|end| *end < request.arrival).unwrap_or(0);
        row_ends[row] = request.end;
        let bar = layout.bar(request, row);
        if is_new && routing.failing == Some(backend) {
            draw_error(canvas, point(bar.x + 8.0, bar.center().y));
            continue;
        }
        draw_bar(canvas, bar, is_new);
        let label = if request.end > layout.times.1 {
            format!("→ {}", request.end)
        } else {
            request.end.to_string()
        };
        canvas.text(
            point(bar.right() - 3.0, bar.center().y),
            Align::Right,
            layout.bar_font,
            Color::INK,
            &label,
        );
    }
}

fn draw_bar(canvas: &mut Canvas, bar: Rect, is_new: bool) {
    canvas.fill(bar, 3.0, Color::RAISED);
    canvas.outline(bar, 3.0, if is_new { Color::INK.stroke(1.3) } else { Color::STRONG_LINE.stroke(0.8) });
}

fn draw_error(canvas: &mut Canvas, at: Point) {
    canvas.drawing.crosses(&[at], 3.5, Color::BAD.stroke(1.8));
}

/// Draws the places where the student chooses a backend. In the solution, they show the balancer's counts.
fn draw_slots(canvas: &mut Canvas, routing: &Routing, view: &View<'_>, layout: &Layout, backend: usize) {
    let font = if view.is_wide() { bold(16.0) } else { STRONG };
    for (index, decision) in routing.decisions.iter().enumerate() {
        let (time, letter) = (decision.request.arrival, LETTERS[index].to_string());
        let (is_chosen, count) =
            (chosen(view.answer, index) == Some(backend), decision.counts[backend].to_string());
        let (emphasis, text) = match (view.is_solved(), is_chosen) {
            (false, false) => (Emphasis::Open, ""),
            (false, true) => (Emphasis::Outlined, letter.as_str()),
            _ if decision.request.backend == backend => (Emphasis::Solid, count.as_str()),
            (true, true) => (Emphasis::Wrong, count.as_str()),
            (true, false) => (Emphasis::Plain, count.as_str()),
        };
        let slot = layout.slot(backend, time);
        let ink = canvas.frame(slot, emphasis);
        canvas.centered(slot.center(), font, ink, text);
        // Arrivals are at least 10 ms apart.
        let (left, right) = (layout.x(time - 5), layout.x(time + 5));
        canvas.target(
            &letter,
            BACKENDS[backend],
            Rect { x: left, width: right - left, ..layout.lane(backend) },
        );
    }
}
