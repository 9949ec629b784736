//! Saves the map of a design as a 16:9 SVG or PNG image that is large enough for all of it. A story gets a slide instead.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::export::poster;
use netsplit_lab::stage::drawing::{Drawing, Paragraph};
use netsplit_lab::stage::{Color, Size, bold, point, rect};

use super::layout::MARGIN;
use super::map::endpoints::Focus;
use super::model::Editor;
use super::picture::map;
use super::status::Status;
use crate::session::context::Context;
use crate::session::context::export::report_export;
use crate::session::intent::files::ExportFormat;
use crate::session::run::title::run_title;
use crate::ui::browser;
use crate::ui::util::format::file_stem;

/// The room that the headline and the legend get, even if the map is narrower.
const MIN_WIDTH: f64 = 760.0;
const LEGEND_HEIGHT: f64 = 20.0;
/// The number of a PNG's pixels per CSS pixel.
const PNG_SCALE: f64 = 2.0;

pub(super) fn save(editor: &Editor, cx: &mut Context, format: ExportFormat) {
    let (status, title) = (&editor.runs[0], run_title(&cx.run).title);
    let focus = editor.selected_endpoint().and_then(|selection| Focus::new(status, selection));
    let (svg, size) = draw(status, focus.as_ref(), &title);
    let is_svg = format == ExportFormat::StageSvg;
    let name = format!("{}.{}", file_stem(&title), if is_svg { "svg" } else { "png" });
    let is_saved = if is_svg {
        browser::download_text(&svg, &name, "image/svg+xml")
    } else {
        browser::download_svg_as_png(&svg, size, PNG_SCALE, &name)
    };
    report_export(cx, is_saved, &name);
}

/// Returns the headline, the whole map and its legend as an SVG document with its size.
pub(super) fn draw(status: &Status, focus: Option<&Focus>, title: &str) -> (String, Size) {
    let (mut diagram, mut drawing) = (Drawing::default(), Drawing::default());
    let (map_width, map_height) = map::draw_whole(&mut diagram, status, focus);
    let width = map_width.max(MIN_WIDTH);
    let text_area = rect(MARGIN, MARGIN, width - 2.0 * MARGIN, f64::MAX);
    let top =
        MARGIN + drawing.paragraphs(text_area, &[Paragraph::new(&status.headline, bold(20.0), Color::INK)]);
    let legend_area = rect(MARGIN, top + map_height, text_area.width, LEGEND_HEIGHT);
    drawing.legend(legend_area, &map::legend(status, focus, false), 1.0);
    let height = legend_area.bottom() + MARGIN;

    let unit = (width / 16.0).max(height / 9.0).ceil();
    let size = Size { width: 16.0 * unit, height: 9.0 * unit };
    let origin = point((size.width - width) / 2.0, (size.height - height) / 2.0);
    let layers = [
        (origin, drawing.shapes().to_vec()),
        (point((size.width - map_width) / 2.0, origin.y + top), diagram.shapes().to_vec()),
    ];
    (poster::document(size, title, &translate("build-diagram", &[]), &layers), size)
}
