//! Draws the design that was found. All lengths are in pixels.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::{Mark, Part};

use super::{View, message, scroller};
use crate::build::design::graph::edges;
use crate::build::design::kinds::icon_of;
use crate::build::trace_import::layout::{Grid, Route, edge_label};
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::svg::{path, px};

const CARD_HEIGHT: f64 = 34.0;
const ROW_HEIGHT: f64 = 42.0;
/// The distance from a card to the vertical wire that its branches share.
const TRUNK: f64 = 22.0;
/// The width and height of the corner that the heading takes, if the map leaves it empty.
const HEADING: (f64, f64) = (420.0, 70.0);
/// A map up to this wide shrinks to fit, and a wider one scrolls.
const MAX_FITTED_WIDTH: f64 = 1150.0;

pub(super) fn map(view: &View<'_>) -> El {
    let (parts, traffic, edges) = (&view.design.parts, &view.report.parts, edges(view.design));
    let grid = Grid::new(parts.len(), &edges);
    let label = |index: usize| {
        let edge = &edges[index];
        edge_label(view.design, edge, traffic[edge.to].hit_rate)
            .filter(|_| grid.routes[index] == Route::Branch)
    };
    let letters = |text: &str| text.chars().count().min(28) as f64;
    // The width of each column's cards, and of the gap after them.
    let mut widths = vec![(140.0_f64, 0.0_f64); parts.len()];
    for (part, &column) in parts.iter().zip(&grid.columns) {
        let frame = if is_added(part) { 120.0 } else { 100.0 };
        widths[column].0 = widths[column].0.max(frame + 7.5 * letters(part.label()));
    }
    for (index, edge) in edges.iter().enumerate() {
        let plain = if (grid.rows[edge.from] - grid.rows[edge.to]).abs() < 0.5 { 30.0 } else { 64.0 };
        let gap = &mut widths[grid.columns[edge.to].saturating_sub(1)].1;
        *gap = gap.max(label(index).map_or(plain, |text| 72.0 + 6.0 * letters(&text)));
    }
    let column_left = |column: usize| widths[..column].iter().map(|(card, gap)| card + gap).sum::<f64>();
    let column_right = |column: usize| column_left(column) + widths[column].0;
    let (left, right) =
        (|part: usize| column_left(grid.columns[part]), |part: usize| column_right(grid.columns[part]));
    let middle = |row: f64| row * ROW_HEIGHT + CARD_HEIGHT / 2.0;

    let wires = edges.iter().zip(&grid.routes).map(|(edge, route)| {
        let (x, y) = (right(edge.from), middle(grid.rows[edge.from]));
        let (end_x, end_y) = (left(edge.to) - 8.0, middle(grid.rows[edge.to]));
        let curve = |y: f64| format!("H{}c20 0 10 {rise} 30 {rise}", px(end_x - 30.0), rise = px(end_y - y));
        let course = match *route {
            Route::Branch => branch(end_y - y),
            Route::Across => {
                format!("C{0} {1} {0} {2} {3} {2}", px(x.midpoint(end_x)), px(y), px(end_y), px(end_x))
            }
            Route::Lane(row) => branch(middle(row) - y) + &curve(middle(row)),
        };
        fragment()
            .child(path("import-wire", format!("M{} {}{course}H{}", px(x), px(y), px(end_x))))
            .child(path("import-arrow", format!("M{} {}v-3.5l8 3.5-8 3.5z", px(end_x), px(end_y))))
    });
    let labels = edges.iter().enumerate().filter_map(|(index, edge)| {
        let x = right(edge.from) + TRUNK + 20.0;
        let text = el("p").child(el("span").child(label(index)?));
        Some(html_box(x, grid.rows[edge.to], left(edge.to) - x - 12.0, text))
    });
    let card = |index: usize| {
        let part = &parts[index];
        let detail = if is_added(part) {
            translate("import-page-added", &[])
        } else {
            translate("import-page-rate", &[("rate", format::number(traffic[index].calls_per_s))])
        };
        el("div")
            .class("import-card")
            .bool_attr("data-assumed", is_added(part))
            .attr("title", part.label().to_owned())
            .child(icon(icon_of(part), "i16"))
            .child(el("b").child(part.label().to_owned()))
            .child(el("small").child(detail))
    };
    let cards = (0..parts.len())
        .map(|part| html_box(left(part), grid.rows[part], right(part) - left(part), card(part)));
    // Phones and screen readers get this list instead of the picture.
    let list = (0..parts.len()).map(|part| {
        let callers = edges.iter().enumerate().filter(|(_, edge)| edge.to == part).map(|(index, edge)| {
            let caller = translate("import-page-caller", &[("part", parts[edge.from].label().to_owned())]);
            el("p").child(caller).child(label(index).map(|text| el("span").child(format!(" · {text}"))))
        });
        el("li").child(card(part)).children(callers)
    });

    let (width, height) =
        ((0..parts.len()).map(right).fold(0.0, f64::max), (grid.row_count - 1.0) * ROW_HEIGHT + CARD_HEIGHT);
    let is_in_corner = |x: f64, row: f64| x < HEADING.0 && row * ROW_HEIGHT < HEADING.1;
    let uses_corner = edges.iter().zip(&grid.routes).any(|(edge, route)| {
        let row = if let Route::Lane(row) = *route { row } else { grid.rows[edge.to] };
        is_in_corner(left(edge.from), grid.rows[edge.from]) || is_in_corner(right(edge.from), row)
    });
    let picture = el("svg")
        .attr("aria-hidden", true)
        .attr("width", px(width))
        .attr("viewBox", format!("0 0 {} {}", px(width), px(height)))
        .children(wires)
        .children(labels)
        .children(cards);
    el("section")
        .class("import-map")
        .bool_attr("data-fitted", width <= MAX_FITTED_WIDTH)
        .bool_attr("data-free-corner", !uses_corner)
        .child(
            el("header").child(message("h2", "import-page-design")).child(message("p", "import-page-rates")),
        )
        .child(scroller("", "import-page-design").child(picture))
        .child(el("ul").children(list))
}

/// Returns whether a part is a load balancer that the import has added.
fn is_added(part: &Part) -> bool {
    part.calls.is_some() && part.marks.get("system") == Some(Mark::Guessed)
}

/// Returns the path from a card along its trunk, to the row that is `drop` further down.
fn branch(drop: f64) -> String {
    if drop == 0.0 {
        return String::new();
    }
    let bend = 10.0_f64.copysign(drop);
    format!(
        "h{}q10 0 10 {bend}v{}q0 {bend} 10 {bend}",
        px(TRUNK - 10.0),
        px(drop - 2.0 * bend),
        bend = px(bend)
    )
}

fn html_box(x: f64, row: f64, width: f64, content: El) -> El {
    el("foreignObject")
        .attr("x", px(x))
        .attr("y", px(row * ROW_HEIGHT))
        .attr("width", px(width))
        .attr("height", px(CARD_HEIGHT))
        // Yew would otherwise create the content as SVG elements.
        .child(content.attr("xmlns", "http://www.w3.org/1999/xhtml"))
}
