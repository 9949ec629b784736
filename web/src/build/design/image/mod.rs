//! Saves the map of a design as a 16:9 SVG or PNG image that is large enough for all of it. A story gets a slide instead.
//!
//! The map consists of HTML elements, so `tracer` redraws them as plain SVG shapes, which any image editor can
//! open. The PNG is a rendering of that SVG.

mod tracer;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::stage::svg::escape;
use netsplit_on_demand::{on_demand, part};
use web_sys::Element;

use self::tracer::trace;
use crate::session::context::Context;
use crate::session::context::export::report_export;
use crate::session::intent::files::ExportFormat;
use crate::session::intent::overlay::Toast;
use crate::session::run::title::run_title;
use crate::ui::browser;
use crate::ui::util::format::file_stem;
use crate::workbench::screen::Stages;

/// The space around the map and below its headline (px). Badges reach into it.
const MARGIN: f64 = 20.0;
/// The number of a PNG's pixels per CSS pixel.
const PNG_SCALE: f64 = 2.0;
const NOTICE_MS: f64 = 6000.0;

pub(super) fn save(stages: &Stages<'_>, cx: &mut Context, format: ExportFormat) {
    let background = stages.stage.renderer.theme().background.clone();
    let Some((svg, size)) = draw(stages, cx, &background) else {
        return cx.show_toast(Toast::notice(translate("build-image-no-map", &[]), NOTICE_MS));
    };
    let is_svg = format == ExportFormat::StageSvg;
    // The Unicode tables stay with the Share dialog, so that an embedded design does not download them.
    let stem = on_demand!(part::WORKBENCH, file_stem(&run_title(&cx.run).title));
    let name = format!("{stem}.{}", if is_svg { "svg" } else { "png" });
    let is_saved = if is_svg {
        browser::download_text(&svg, &name, "image/svg+xml")
    } else {
        browser::download_svg_as_png(&svg, size, PNG_SCALE, &name)
    };
    report_export(cx, is_saved, &name);
}

/// Returns the headline, the whole map and its legend as an SVG document with its size, or `None` if the page shows no map.
fn draw(stages: &Stages<'_>, cx: &Context, background: &str) -> Option<(String, (f64, f64))> {
    let screen = stages.surfaces.refs.design_map.cast::<Element>()?.closest(".build-map").ok()??;
    let find = |selector: &str| screen.query_selector(selector).ok().flatten();
    let map = find(".build-canvas")?;
    let font = tracer::Style::of(&map).get("font-family");
    let elements = find(".build-head h2").into_iter().chain([map]).chain(find(".build-path-legend"));
    let rows: Vec<_> = elements.map(|element| trace(&element)).collect();
    let content_width = rows.iter().map(|(_, size)| size.0).fold(0.0, f64::max) + 2.0 * MARGIN;
    let content_height = rows.iter().map(|(_, size)| size.1 + MARGIN).sum::<f64>() + MARGIN;
    let unit = (content_width / 16.0).max(content_height / 9.0).ceil();
    let (width, height) = (16.0 * unit, 9.0 * unit);
    let (mut shapes, mut top) = (String::new(), (height - content_height) / 2.0 + MARGIN);
    for (traced, size) in rows {
        let left = (width - size.0) / 2.0;
        shapes += &format!("<g transform=\"translate({left:.0} {top:.0})\">\n{traced}</g>\n");
        top += size.1 + MARGIN;
    }
    let title = &cx.run.scenario.title;
    let title = escape(&if title.is_empty() { translate("build-diagram", &[]) } else { title.clone() });
    let svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" font-family=\"{}\">\n<title>{title}</title>\n\
         <rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n{shapes}</svg>\n",
        escape(&font),
        escape(background),
    );
    Some((svg, (width, height)))
}
