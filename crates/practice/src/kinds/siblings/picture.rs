//! Draws one row for each version, with the entries of its clock in columns.

use netsplit_lab::stage::{Align, Color, Point, Rect, bold, point, rect};

use super::{COORDINATORS, FIELD, LETTERS, Version};
use crate::canvas::{Canvas, Emphasis, Illustration, SMALL, STRONG, Swatch, TEXT, View};

const HEADER_HEIGHT: f64 = 24.0;

pub(super) fn draw(versions: &[Version], view: &View<'_>) -> Illustration {
    let mut canvas = Canvas::new(view);
    let (margin, top, row_height) = match view.is_wide() {
        true => (20.0, 44.0, 72.0),
        false => (2.0, 0.0, if view.is_print { 39.0 } else { 45.0 }),
    };
    let bottom = top + HEADER_HEIGHT + row_height * versions.len() as f64;
    if view.is_wide() {
        let panel = rect(1.0, 1.0, view.width - 2.0, bottom + 10.0);
        canvas.panel(panel, &say!("practice-siblings-clocks"), &say!("practice-siblings-counters"));
    }
    let header = rect(margin, top, view.width - 2.0 * margin, HEADER_HEIGHT);
    canvas.centered(name_center(header), SMALL, Color::MUTED, &say!("practice-siblings-version"));
    for (column, node) in COORDINATORS.into_iter().enumerate() {
        canvas.centered(cell(view, header, column).center(), STRONG, Color::MUTED, node);
    }
    for (index, version) in versions.iter().enumerate() {
        let row = Rect { y: header.bottom() + row_height * index as f64, height: row_height, ..header };
        draw_version(&mut canvas, view, LETTERS[index], version, row.inset(0.0, row_height * 0.06));
        canvas.target(FIELD, &LETTERS[index].to_string(), row);
    }
    let mut bottom = bottom + if view.is_wide() { 16.0 } else { 2.0 };
    if view.is_solved() {
        let swatch = |canvas: &mut Canvas, at: Point| {
            canvas.outline(Rect::around(at, 16.0, 13.0), 3.0, Color::INK.stroke(2.2));
        };
        let wrong = |canvas: &mut Canvas, at: Point| {
            canvas.frame(Rect::around(at, 16.0, 13.0), Emphasis::Wrong);
        };
        let mut legend: Vec<(Swatch<'_>, String)> = vec![(&swatch, say!("practice-siblings-legend"))];
        if LETTERS.into_iter().zip(versions).any(|(letter, version)| is_wrong(view, letter, version)) {
            legend.push((&wrong, say!("practice-siblings-legend-wrong")));
        }
        bottom = canvas.legend(bottom, &legend);
    }
    canvas.finish(bottom)
}

/// Returns whether a checked answer has misjudged this version.
fn is_wrong(view: &View<'_>, letter: char, version: &Version) -> bool {
    let has_answered = view.is_solved() && !view.answer.get(FIELD).is_empty();
    has_answered && view.answer.has(FIELD, &letter.to_string()) != version.survives()
}

fn name_center(row: Rect) -> Point {
    point(row.x + row.width * 0.08, row.center().y)
}

/// Returns the box of one entry. In a narrow picture, the entries move closer together to make room for the verdicts.
fn cell(view: &View<'_>, row: Rect, column: usize) -> Rect {
    let share = match (view.is_wide(), view.is_solved()) {
        (true, _) => 0.19,
        (false, false) => 0.23,
        (false, true) => 0.135,
    };
    let center = point(row.x + row.width * (0.16 + share * (column as f64 + 0.5)), row.center().y);
    Rect::around(center, row.width * share * 0.85, row.height * 0.74)
}

fn draw_version(canvas: &mut Canvas, view: &View<'_>, letter: char, version: &Version, row: Rect) {
    let is_chosen = view.answer.has(FIELD, &letter.to_string());
    let is_discarded = view.is_solved() && !version.survives();
    let emphasis = if is_wrong(view, letter, version) {
        Emphasis::Wrong
    } else if is_discarded {
        Emphasis::Quiet
    } else if is_chosen && !view.is_solved() {
        Emphasis::Outlined
    } else {
        Emphasis::Plain
    };
    canvas.frame(row, emphasis);
    let font = bold(if view.is_wide() { 22.0 } else { 16.0 });
    let ink = if is_discarded { Color::FAINT } else { Color::INK };
    canvas.centered(name_center(row), font, ink, &letter.to_string());
    for (column, counter) in version.clock.iter().enumerate() {
        let is_decisive = view.is_solved() && version.survives() && column == version.coordinator;
        canvas.frame(cell(view, row, column), if is_decisive { Emphasis::Outlined } else { Emphasis::Quiet });
        canvas.centered(cell(view, row, column).center(), font, ink, &counter.to_string());
    }
    let at = point(cell(view, row, COORDINATORS.len()).x + 4.0, row.center().y);
    if !view.is_solved() {
        if view.is_print {
            return;
        }
        let checkbox = Rect::around(point(row.right() - 24.0, at.y), 18.0, 18.0);
        canvas.outline(checkbox, 3.0, Color::STRONG_LINE.stroke(1.2));
        if is_chosen {
            canvas.fill(checkbox.grow(-3.0), 2.0, Color::INK);
        }
    } else if let Some(successor) = version.successor {
        let text = say!("practice-siblings-dominated-by", successor = LETTERS[successor]);
        canvas.text(at, Align::Left, TEXT, Color::MUTED, &text);
    } else {
        let text = say!("practice-siblings-kept");
        canvas.pill(Rect { x: at.x, ..Canvas::pill_around(at, &text) }, Emphasis::Solid, &text);
    }
}
