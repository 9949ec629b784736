//! Draws the design that was found. All lengths are in pixels.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::{Mark, Part};
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{Align, Color, Font, Rect, bold, point, rect, regular};

use super::{View, message, scroller};
use crate::build::design::graph::{Edge, edges};
use crate::build::design::kinds::icon_of;
use crate::build::design::layout::{PILL_ROOM, columns};
use crate::build::design::picture::{card, wire};
use crate::build::trace_import::labels::edge_label;
use crate::ui::util::format;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;
use crate::ui::widgets::shapes::shape_group;
use crate::ui::widgets::svg::px;

const CARD_HEIGHT: f64 = 34.0;
const ROW_GAP: f64 = 8.0;
const TITLE_FONT: Font = bold(13.0);
const DETAIL_FONT: Font = regular(12.0);
/// A longer title ends in an ellipsis.
const MAX_TITLE_WIDTH: f64 = 200.0;
/// The space at the ends of a card and between its texts, and the space for its icon.
const PADDING: f64 = 10.0;
const ICON_ROOM: f64 = 23.0;
/// A map up to this wide shrinks to fit, and a wider one scrolls.
const MAX_FITTED_WIDTH: f64 = 1250.0;

pub(super) fn map(view: &View<'_>) -> El {
    let (parts, traffic, edges) = (&view.design.parts, &view.report.parts, edges(view.design));
    let labels: Vec<Option<String>> =
        edges.iter().map(|edge| edge_label(view.design, edge, traffic[edge.to].hit_rate)).collect();
    let detail = |(index, part): (usize, &Part)| match is_added(part) {
        true => translate("import-page-added", &[]),
        false => translate("import-page-rate", &[("rate", format::number(traffic[index].calls_per_s))]),
    };
    let details: Vec<String> = parts.iter().enumerate().map(detail).collect();
    // Phones and screen readers get this list instead of the picture.
    let list = parts.iter().enumerate().map(|(index, part)| {
        let callers = edges.iter().zip(&labels).filter(|(edge, _)| edge.to == index).map(|(edge, label)| {
            let caller = translate("import-page-caller", &[("part", parts[edge.from].label().to_owned())]);
            el("p").child(caller).child(label.as_ref().map(|text| el("span").child(format!(" · {text}"))))
        });
        let card = el("div")
            .class("import-card")
            .bool_attr("data-assumed", is_added(part))
            .child(icon(icon_of(part), "i16"))
            .child(el("b").child(part.label().to_owned()))
            .child(el("small").child(&details[index]));
        el("li").child(card).children(callers)
    });
    let (picture, width) = picture(parts, &details, &edges, &labels);
    el("section")
        .class("import-map")
        .bool_attr("data-fitted", width <= MAX_FITTED_WIDTH)
        .child(
            el("header").child(message("h2", "import-page-design")).child(message("p", "import-page-rates")),
        )
        .child(scroller("", "import-page-design").child(picture))
        .child(el("ul").children(list))
}

/// Returns the picture and its width.
fn picture(parts: &[Part], details: &[String], edges: &[Edge], labels: &[Option<String>]) -> (El, f64) {
    let size = |(part, detail): (&Part, &String)| {
        let title_width = TITLE_FONT.width(part.label()).min(MAX_TITLE_WIDTH) + 1.0;
        (3.0 * PADDING + ICON_ROOM + title_width + DETAIL_FONT.width(detail), CARD_HEIGHT)
    };
    // The labels take the place of the step numbers.
    let labeled = |(edge, label): (&Edge, &Option<String>)| Edge {
        steps: Vec::new(),
        has_pill: label.is_some(),
        ..edge.clone()
    };
    let sizes: Vec<_> = parts.iter().zip(details).map(size).collect();
    let edges: Vec<_> = edges.iter().zip(labels).map(labeled).collect();
    let layout = columns::arrange(&sizes, &edges, MAX_FITTED_WIDTH, ROW_GAP);

    let mut drawing = Drawing::default();
    layout.wires.iter().for_each(|it| wire::draw(&mut drawing, it, wire::PLAIN));
    for (index, (it, label)) in layout.wires.iter().zip(labels).enumerate() {
        // A card has room for the label of one caller. The list has the others.
        let is_first =
            !layout.wires[..index].iter().any(|other| other.edge.has_pill && other.edge.to == it.edge.to);
        if let Some(label) = label.as_ref().filter(|_| is_first) {
            wire::draw_pill(&mut drawing, point(it.end().x - PILL_ROOM, it.end().y), label, Color::MUTED);
        }
    }
    for ((part, detail), bounds) in parts.iter().zip(details).zip(&layout.cards) {
        draw_card(&mut drawing, *bounds, part, detail);
    }
    let icons = parts.iter().zip(&layout.cards).map(|(part, bounds)| {
        let position = format!("translate({} {})", px(bounds.x + PADDING), px(bounds.center().y - 8.0));
        let icon = icon(icon_of(part), "i16").attr("width", "16").attr("height", "16");
        el("g").attr("transform", position).child(icon)
    });
    let picture = el("svg")
        .attr("aria-hidden", true)
        .attr("width", px(layout.width))
        .attr("viewBox", format!("0 0 {} {}", px(layout.width), px(layout.height)))
        .child(shape_group(drawing.shapes()))
        .children(icons);
    (picture, layout.width)
}

fn draw_card(drawing: &mut Drawing, bounds: Rect, part: &Part, detail: &str) {
    let (outline, color) = match is_added(part) {
        true => (Color::WARNING.stroke(1.0).dashed(), Color::WARNING),
        false => (Color::STRONG_LINE.stroke(1.0), Color::MUTED),
    };
    card::draw_frame(drawing, bounds, outline);
    let (left, middle) = (bounds.x + PADDING + ICON_ROOM, bounds.center().y);
    let title_area = rect(left, middle - 8.0, MAX_TITLE_WIDTH, 0.0);
    card::draw_line(drawing, title_area, TITLE_FONT, Color::INK, part.label());
    drawing.text(point(bounds.right() - PADDING, middle), Align::Right, DETAIL_FONT, color, detail);
}

/// Returns whether a part is a load balancer that the import has added.
fn is_added(part: &Part) -> bool {
    part.calls.is_some() && part.marks.get("system") == Some(Mark::Guessed)
}
