//! Saves the run, the stage or the diagram as a file.

use std::ops::Range;

use netsplit_lab::catalog::redaction::shared_document;
use netsplit_lab::present::export;
use netsplit_lab::scenario::json;
use netsplit_on_demand::{on_demand, part};

use super::trace_export::TraceExport;
use crate::author::lecture::entry::{ImageFormat, LectureMsg};
use crate::inspect::spacetime::model::Diagram;
use crate::session::context::Context;
use crate::session::context::export::report_export;
use crate::session::intent::Intent;
use crate::session::intent::files::ExportFormat;
use crate::ui::browser;
use crate::ui::util::format::file_stem;
use crate::workbench::stage::model::StageState;
use crate::workbench::stage::surfaces::Surfaces;

/// The event numbers of a whole run, however long it is.
const ALL_EVENTS: Range<u64> = 1..u64::MAX;
/// The number of requests in an OTLP export, each of which takes a few kilobytes.
const OTLP_REQUESTS: u32 = 2000;

/// Downloads the run, the stage or the diagram in this format.
pub fn export_file(
    diagram: &Diagram,
    stage: &StageState,
    surfaces: &Surfaces,
    trace_export: &mut Option<Box<TraceExport>>,
    cx: &mut Context,
    format: ExportFormat,
) {
    if format == ExportFormat::Otlp && cx.defer_until_loaded(&[part::DESIGN_EDITOR], &Intent::Export(format))
    {
        return;
    }
    let Some(session) = cx.run.session.as_ref() else { return };
    let experiment = session.experiment();
    let title = &experiment.document().title;
    let title = if title.is_empty() { "netsplit" } else { title };
    let mut text = String::new();
    // Traces cover the events in the diagram if it is open, and the whole run otherwise.
    let event_range = match diagram.data.main_events() {
        Some(events) if cx.ui.shows_diagram() => *events.start()..events.end() + 1,
        _ => ALL_EVENTS,
    };
    let story_name;
    let (file_name, media_type) = match format {
        ExportFormat::DiagramPng => {
            let (name, background) = ("space-time.png", &stage.renderer.theme().background);
            let saved = surfaces
                .refs
                .diagram
                .cast()
                .is_some_and(|canvas| browser::download_png(&canvas, background, name));
            return report_export(cx, saved, name);
        }
        ExportFormat::StagePng => return cx.dispatch.emit(LectureMsg::SavePicture(ImageFormat::Png).into()),
        ExportFormat::StageSvg => return cx.dispatch.emit(LectureMsg::SavePicture(ImageFormat::Svg).into()),
        ExportFormat::DiagramSvg => {
            let past = diagram.causal_past.as_ref().map_or(&[][..], |past| &past.events);
            text = export::svg::space_time(&diagram.data, &session.legend, title, past);
            ("space-time.svg", "image/svg+xml")
        }
        ExportFormat::JsonLines => {
            // A second request leads to the progress of the first, which it must not discard.
            if trace_export.is_none() {
                *trace_export =
                    TraceExport::start(experiment.fork(), event_range.start, event_range.end - 1, cx);
            }
            if let Some(export) = trace_export {
                export.reveal_progress(cx);
            }
            return;
        }
        ExportFormat::ShiViz => {
            let end = (event_range.end - 1).min(event_range.start + export::trace::SHIVIZ_EVENTS);
            export::trace::shiviz(experiment, event_range.start, end, &mut |line| text.push_str(line));
            ("shiviz.log", "text/plain")
        }
        ExportFormat::Otlp => {
            let mut write = |piece: &str| text.push_str(piece);
            on_demand!(part::DESIGN_EDITOR, export::otlp::write(experiment, 0, OTLP_REQUESTS, &mut write));
            ("traces.otlp.json", "application/json")
        }
        ExportFormat::Scenario => {
            text = json::pretty(&shared_document(&session.document()));
            let is_story = !session.scenario.moments.is_empty();
            story_name = format!("{}.json", file_stem(title));
            (if is_story { story_name.as_str() } else { "scenario.json" }, "application/json")
        }
        ExportFormat::Csv => {
            text = export::metrics::csv(experiment);
            ("metrics.csv", "text/csv")
        }
        ExportFormat::Prometheus => {
            text = export::metrics::prometheus(experiment);
            ("metrics.prom", "text/plain")
        }
    };
    report_export(cx, browser::download_text(&text, file_name, media_type), file_name);
}
