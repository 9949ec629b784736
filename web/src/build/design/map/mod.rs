//! The architecture map, which takes the place of the stage: a headline, the cards and wires, and the next step.

pub mod board;
pub mod card;
pub mod details;
pub mod endpoints;
mod instances;
pub mod interior;
mod monitoring;
mod overview;
pub mod pills;
mod pods;
pub mod routes;
pub mod spotlight;
mod start;
#[cfg(test)]
mod tests;
pub mod wires;

use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::design::Category;
use netsplit_lab::stage::Rect;
use netsplit_on_demand::{on_demand, part};

use self::endpoints::Focus;
use self::pills::Pill;
use super::graph::depths;
use super::guide::next_step;
use super::kinds::category_of;
use super::layout::{CardShape, Layout, MANY_PARTS, OpenCard, Style, WIDE_MAP};
use super::model::{BuildMsg, can_edit};
use super::page::Page;
use super::status::Status;
use super::trace;
use super::verdict::request_to_trace;
use crate::session::intent::setup::SetupMsg;
use crate::session::loading::parts::once_loaded;
use crate::session::settings::params::Section;
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::svg::px;
use crate::workbench::stage::view::pace_notice;

/// The latency to offer in place of a file's default.
const DATA_CENTER_LATENCY: &str = "500us";
/// The width from which the headline and the legend of a design with endpoints can lie in the map's left corners.
const MIN_OVERLAID_WIDTH: f64 = 800.0;
/// The size of such a corner. `build.css` has the width too.
const CORNER: (f64, f64) = (440.0, 120.0);
/// The height that they take from the map if its corners are not free. `build.css` has it too.
const INSET: f64 = 52.0 + 28.0;

/// The number of parts from which a design with pills needs the palette's room.
const MIN_FULL_WIDTH_PARTS: usize = 8;

/// The number of wires in a row from which a design with pills needs some of the board's room.
const LONG_PATH: usize = 4;

/// Returns whether the palette should stay closed until it is asked for, unless the window is very wide.
pub fn needs_full_width(status: &Status) -> bool {
    let has_pills = status.edges.iter().any(|edge| edge.has_pill);
    status.design.parts.len() >= if has_pills { MIN_FULL_WIDTH_PARTS } else { MANY_PARTS }
}

struct Diagram {
    content: El,
    legend: Option<El>,
    style: Style,
    has_free_corners: bool,
    /// Whether it has many parts, and has to be scrolled.
    needs_overview: bool,
}

impl Diagram {
    fn placeholder(content: El) -> Self {
        Self { content, legend: None, style: Style::Full, has_free_corners: false, needs_overview: false }
    }
}

/// Renders the map of the open run (0) or of the second run of a comparison (1).
pub fn map_view(page: &Page<'_>, run: usize) -> Option<El> {
    let Page { editor, ui, .. } = page;
    if ui.sheet.is_some() || ui.shows_diagram() {
        return None;
    }
    if let Some(sheet) = &editor.trace {
        return (run == 0).then(|| on_demand!(part::DESIGN_EDITOR, trace::view::trace_view(page, sheet)));
    }
    let (status, session) = (&editor.runs[run], page.run.session.as_ref()?);
    let is_empty = status.design.parts.is_empty();
    let scroller = el("div").class("build-scroll").attr("tabindex", "0").attr("role", "group");
    let is_overlaid = overlays_headline(page, status);
    let Diagram { content, legend, style, has_free_corners, needs_overview } = if is_empty {
        Diagram::placeholder(start::start_page(page))
    } else {
        diagram(page, status, run == 0, is_overlaid)
    };
    let is_unlabeled = style == Style::Compact && legend.is_none();
    let mut viewport = el("div").class("build-viewport");
    if run == 0 {
        viewport = viewport.node_ref(&page.refs.design_map);
    }
    let viewport = viewport
        .child(scroller.attr("aria-label", raw_message("build-diagram")).child(content))
        .child(is_unlabeled.then(|| el("p").class("build-key").child(raw_message("build-figures-key"))))
        .child(needs_overview.then(|| overview::overview(page, status)))
        .child(legend)
        .child(pace_notice(session, page.dispatch));
    let is_long = status.edges.iter().any(|edge| edge.has_pill)
        && depths(status.design.parts.len(), &status.edges).contains(&LONG_PATH);
    let stage = el("div").class("build-stage").bool_attr("data-long-map", is_long);
    let is_moving = session.playback.playing && !session.is_resting();
    let map = el("div")
        .class(if is_moving { "build-map playing" } else { "build-map" })
        .optional_attr(
            "data-overlay",
            is_overlaid.then_some(if has_free_corners { "corners" } else { "edges" }),
        )
        .child((!is_empty && !ui.narrates(page.run)).then(|| header(page, status, run == 0)))
        .child(stage.child(viewport).child(board::board(status)))
        .child((ui.narrates(page.run) && run == 0).then(|| spotlight::legend(status)))
        .child((!is_empty && !page.run.is_comparing()).then(|| guide(page)).flatten())
        .child((run == 0).then(|| el("svg").class("build-drag").attr("aria-hidden", true).child(el("path"))));
    Some(map)
}

/// Returns whether the headline and the legend lie on top of the map. That changes the viewport's height, so it must
/// not depend on the height.
fn overlays_headline(page: &Page<'_>, status: &Status) -> bool {
    let ui = page.ui;
    status.design.parts.iter().any(|part| !part.endpoints.is_empty())
        && page.map_size.0 >= MIN_OVERLAID_WIDTH
        && can_edit(ui)
        && !(ui.narrates(page.run) || page.run.is_comparing() || page.run.scenario.has_monitoring())
}

fn header(page: &Page<'_>, status: &Status, is_first_run: bool) -> El {
    // Outside lessons, the tool row has this button.
    let request = request_to_trace(page).filter(|_| page.ui.lesson.is_some());
    let is_pending =
        !is_first_run && page.comparison.results.as_ref().is_some_and(|results| results.is_pending);
    let is_unstarted = page.run.session.as_ref().is_some_and(|it| it.now() == 0 && !it.playback.playing);
    let headline = if is_pending {
        translate("compare-catching", &[])
    } else if is_unstarted {
        translate("build-unstarted", &[])
    } else {
        status.headline.clone()
    };
    let subheading = status.subheading.as_ref().filter(|_| can_edit(page.ui) && !page.run.is_comparing());
    let subheading =
        subheading.map(|text| el("p").attr("title", raw_message("build-saturates.help")).child(text));
    el("div")
        .class("build-head")
        .child(el("div").child(el("h2").attr("title", &headline).child(&headline)).child(subheading))
        .child(
            request.map(|(subject, label)| page.button("btn sm line", BuildMsg::Trace(subject)).child(label)),
        )
        .child(monitoring::monitoring_servers(page).filter(|_| is_first_run))
}

/// Renders the cards and wires, scaled to fit.
fn diagram(page: &Page<'_>, status: &Status, is_first_run: bool, is_overlaid: bool) -> Diagram {
    let parts = &status.design.parts;
    let interior = page.editor.interior.as_ref().filter(|_| is_first_run);
    let open = interior.and_then(|interior| parts.iter().position(|part| part.name == interior.part));
    if page.map_size.0 < 1.0 {
        // The viewport is measured after its first render.
        return Diagram::placeholder(fragment());
    }
    let annotated = spotlight::annotated_part(page, status).filter(|_| is_first_run);
    let open_card =
        open.map(|part| OpenCard { part, is_tall: category_of(&parts[part]) == Category::Processor });
    let shape = |part: usize| CardShape {
        endpoint_rows: endpoints::row_count(status, part),
        has_load: card::has_load(&parts[part]),
    };
    let shapes: Vec<CardShape> = (0..parts.len()).map(shape).collect();
    let arrange = |viewport| {
        if page.ui.narrates(page.run) || annotated.is_some() {
            Layout::for_story(&shapes, &status.edges, open_card, annotated, viewport)
        } else {
            Layout::new(&shapes, &status.edges, open_card, viewport)
        }
    };
    let (mut layout, mut viewport) = (arrange(page.map_size), page.map_size);
    let is_free =
        |y: f64| layout.leaves_free(Rect { x: 0.0, y, width: CORNER.0, height: CORNER.1 }, viewport);
    let has_free_corners = is_overlaid && is_free(0.0) && is_free(viewport.1 - CORNER.1);
    if is_overlaid && !has_free_corners {
        viewport.1 -= INSET;
        layout = arrange(viewport);
    }
    let focus = page.editor.selected_endpoint().and_then(|selection| Focus::new(status, selection));
    let focus = focus.as_ref();
    if let Some(focus) = focus.filter(|focus| open != Some(focus.service)) {
        pills::attach_wires(status, focus, &mut layout);
    }
    let pills = pills::place_pills(status, focus, &mut layout).into_iter().map(Pill::view);
    let Layout { width, height, scale, .. } = layout;
    let card = |index: usize| {
        let interior = interior.filter(|_| open == Some(index));
        card::Card { page, status, index, interior, focus, is_first_run }.view(&layout)
    };
    let canvas = el("div")
        .class(canvas_class(&layout))
        .attr(
            "data-css",
            format!(
                "width:{}px;height:{}px;transform:scale(calc({scale:.5}*var(--zoom,1)))",
                px(width),
                px(height)
            ),
        )
        .child(wires::wires(page, status, &layout, focus).children(pills))
        .child(el("ul").children((0..parts.len()).map(card)))
        .child(annotated.map(|part| spotlight::callout(page, part, &layout)));
    let (width, height) = ((width * scale).floor(), (height * scale).floor());
    let fit = ((viewport.0 - 1.0) / width).min((viewport.1 - 1.0) / height);
    let size = format!("--width:{width}px;--height:{height}px;--fit:{fit:.4}");
    Diagram {
        content: el("div").class("build-fit").attr("data-css", size).child(canvas),
        legend: focus.map(|focus| focus.legend(status)).or_else(|| {
            let has_room = !page.ui.narrates(page.run) && matches!(layout.style, Style::Full | Style::Dense);
            Some(el("ul").class("build-path-legend").child(wires::optional_key(status).filter(|_| has_room)?))
        }),
        style: layout.style,
        has_free_corners,
        needs_overview: needs_full_width(status) && fit < 0.98 && !layout.style.is_narrow(),
    }
}

fn canvas_class(layout: &Layout) -> &'static str {
    match layout.style {
        Style::Full => "build-canvas",
        Style::Dense => "build-canvas dense",
        Style::Compact => "build-canvas compact",
        Style::Rows if layout.width >= WIDE_MAP => "build-canvas compact rows roomy",
        Style::Rows => "build-canvas compact rows",
        Style::FullRows => "build-canvas rows",
    }
}

/// Renders the line under the map that says what to do next.
fn guide(page: &Page<'_>) -> Option<El> {
    if can_edit(page.ui) { once_loaded!(part::DESIGN_EDITOR, guide_line(page))? } else { None }
}

fn guide_line(page: &Page<'_>) -> Option<El> {
    let design = page.editor.design();
    let wire_start = page.editor.wire_start.as_ref().and_then(|name| design.part(name));
    let (text, button) = match (wire_start, next_step(design)) {
        _ if page.stage.partition.is_some() => return None,
        (Some(from), _) => (
            translate("build-wiring", &[("from", from.label().to_owned())]),
            Some(page.button("btn sm line", BuildMsg::Cancel).child(raw_message("build-cancel"))),
        ),
        _ if page.run.scenario.network.latency == Scenario::default().network.latency => {
            let value = DATA_CENTER_LATENCY.into();
            let msg = SetupMsg::SetParam { section: Section::Network, id: "latency".to_owned(), value };
            let button = page.button("btn sm line", msg).child(raw_message("build-use-data-center"));
            (translate("build-default-latency", &[]), Some(button))
        }
        (None, Some(next)) => {
            (next.text, Some(page.button("btn sm solid", BuildMsg::Edit(next.edit)).child(next.action)))
        }
        (None, None) => (translate("build-next-explore", &[]), None),
    };
    let class = if button.is_some() { "build-guide" } else { "build-guide done" };
    Some(el("div").class(class).child(el("p").attr("role", "status").child(text)).child(button))
}
