//! Draws a timeline with the leaders, the client's requests and one row for each offered fault.

use netsplit_lab::stage::{Align, Color, Font, Rect, bold, point, rect, regular};
use netsplit_sim::time::SECOND;

use super::changes::FIRST;
use super::run::{LETTERS, Replay, SECONDS, Subset, TIMEOUTS_MS};
use super::{ChangedRaft, chosen_faults, say_of_violation};
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, STRONG, View};

/// The rows above the faults: the leaders, the writes and the reads.
const HEADER_ROWS: usize = 3;

struct Timeline {
    /// The first second of the first row.
    first: Rect,
    font: Font,
    name_font: Font,
}

impl Timeline {
    fn span(&self, row: usize, from: usize, until: usize) -> Rect {
        let Rect { x, y, width, height } = self.first;
        rect(x + width * from as f64, y + height * row as f64, width * (until - from) as f64, height)
    }

    fn label(&self, canvas: &mut Canvas, x: f64, row: usize, color: Color, text: &str) {
        canvas.text(point(x, self.span(row, 0, 1).center().y), Align::Left, self.font, color, text);
    }
}

pub(super) fn draw(problem: &ChangedRaft, view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    let (left, row_height, font, name_font) = match (view.is_wide(), view.is_print) {
        (true, _) => (190.0, 44.0, regular(15.0), bold(15.0)),
        (false, true) => (136.0, 22.0, SMALL, STRONG),
        (false, false) => (126.0, 27.0, SMALL, bold(11.0)),
    };
    let first = rect(left, 18.0, (view.width - left - 10.0) / SECONDS as f64, row_height);
    let timeline = Timeline { first, font, name_font };
    let bottom = timeline.span(HEADER_ROWS + LETTERS.len(), 0, 1).y;

    // A safe change has a run to show only if the student has tried to break it.
    let evidence = if view.is_solved() { problem.evidence(view.answer) } else { Subset::new() };
    let replay = (!evidence.is_empty()).then(|| problem.replay(&evidence));
    draw_axis(&mut canvas, &timeline, bottom);
    draw_leaders(&mut canvas, problem, &timeline, replay.as_ref());
    draw_requests(&mut canvas, problem, &timeline);
    draw_faults(&mut canvas, problem, view, &timeline, &evidence);
    match replay.and_then(|replay| replay.violation) {
        Some(violation) => {
            let x = first.x + first.width * violation.time as f64 / SECOND as f64;
            canvas.line(
                point(x, timeline.span(HEADER_ROWS, 0, 1).y),
                point(x, bottom),
                Color::BAD.stroke(2.0),
            );
            canvas.callout(point(x, bottom - 3.0), &say_of_violation(&violation, "title"));
        }
        None => draw_timeouts(&mut canvas, problem, font, bottom + 17.0),
    }
    canvas.finish(bottom + 33.0)
}

fn draw_axis(canvas: &mut Canvas, timeline: &Timeline, bottom: f64) {
    canvas.text(point(4.0, 8.0), Align::Left, SMALL, Color::FAINT, &say!("practice-unsafe-changes-axis"));
    for second in 0..=SECONDS {
        let Rect { x, y, .. } = timeline.span(0, second, second);
        canvas.centered(point(x, 8.0), SMALL, Color::FAINT, &second.to_string());
        canvas.line(point(x, y), point(x, bottom), Color::LINE.stroke(1.0));
    }
    for y in [timeline.span(HEADER_ROWS, 0, 1).y, bottom] {
        canvas.line(point(0.0, y), point(timeline.span(0, 0, SECONDS).right(), y), Color::LINE.stroke(1.0));
    }
}

/// Draws the first leader, or after a replay, the leaders in each second.
fn draw_leaders(canvas: &mut Canvas, problem: &ChangedRaft, timeline: &Timeline, replay: Option<&Replay>) {
    let first_leader = vec![vec![problem.schedule.servers[FIRST]]];
    let (id, leaders) = replay.map_or(("first-leader", &first_leader), |it| ("leader", &it.leaders));
    timeline.label(canvas, 4.0, 0, Color::INK, &problem.say(id));
    for (second, names) in leaders.iter().enumerate() {
        let cell = timeline.span(0, second, second + 1);
        canvas.fill(cell.inset(1.0, cell.height * 0.12), 4.0, Color::RAISED);
        let text = if names.is_empty() { "–".to_owned() } else { names.join(" ") };
        canvas.centered(cell.center(), timeline.name_font, Color::INK, &text);
    }
}

fn draw_requests(canvas: &mut Canvas, problem: &ChangedRaft, timeline: &Timeline) {
    for (row, function) in [(1, "write"), (2, "read")] {
        timeline.label(canvas, 4.0, row, Color::INK, &problem.say(&format!("{function}-to")));
        for request in problem.schedule.requests.iter().filter(|it| it.function == function) {
            let center = timeline.span(row, request.second, request.second + 1).center();
            let name = problem.schedule.servers[request.server];
            let area = Rect::around(center, timeline.name_font.size * 2.3, timeline.first.height * 0.76);
            let ink = canvas.frame(area, Emphasis::Plain);
            canvas.centered(center, timeline.name_font, ink, name);
        }
    }
}

fn draw_faults(
    canvas: &mut Canvas,
    problem: &ChangedRaft,
    view: &View<'_>,
    timeline: &Timeline,
    evidence: &Subset,
) {
    let chosen = chosen_faults(view.answer);
    let is_wrong = view.is_solved() && !chosen.is_empty() && !problem.violates(&chosen);
    for (index, fault) in problem.schedule.faults.iter().enumerate() {
        let row = HEADER_ROWS + index;
        let is_decisive = problem.counterexample.is_some() && evidence.contains(&index);
        let emphasis = match chosen.contains(&index) {
            _ if is_decisive => Emphasis::Solid,
            true if is_wrong => Emphasis::Wrong,
            true => Emphasis::Outlined,
            false if view.is_solved() => Emphasis::Open,
            false => Emphasis::Plain,
        };
        let area = timeline.span(row, fault.from, fault.until);
        let bar = area.inset(0.0, area.height * 0.16);
        canvas.frame(bar, emphasis);
        if !view.is_solved() {
            canvas.fill(bar, 6.0, Color::INK.at(if chosen.contains(&index) { 0.45 } else { 0.12 }));
        }
        let is_marked = if view.is_solved() { is_decisive } else { chosen.contains(&index) };
        canvas.badge(point(13.0, area.center().y), LETTERS[index], is_marked);
        let color = if view.is_solved() && !is_decisive { Color::MUTED } else { Color::INK };
        timeline.label(canvas, 28.0, row, color, &problem.say_of_fault(fault, "label"));
        canvas.target("faults", &LETTERS[index].to_string(), rect(0.0, area.y, view.width, area.height));
    }
}

fn draw_timeouts(canvas: &mut Canvas, problem: &ChangedRaft, font: Font, y: f64) {
    let title = canvas.text(point(4.0, y), Align::Left, font, Color::MUTED, &problem.say("timeouts"));
    let timeouts = problem.schedule.servers.iter().zip(TIMEOUTS_MS);
    let values =
        Vec::from_iter(timeouts.map(|(server, timeout)| format!("{server}: {timeout} ms"))).join(", ");
    canvas.text(point(title.right() + 10.0, y), Align::Left, font, Color::INK, &values);
}
