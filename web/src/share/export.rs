//! Saves the run, the stage or the diagram as a file.

use std::ops::Range;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::export;
use netsplit_lab::stage::Options;
use web_sys::HtmlCanvasElement;

use crate::app::App;
use crate::browser;
use crate::run::session::Session;
use crate::shell::model::Toast;

/// The event numbers of a whole run, however long it is.
const ALL_EVENTS: Range<u64> = 1..u64::MAX;
const TOAST_DURATION_MS: f64 = 6000.0;

/// A kind of file that the user can download.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    /// The scenario document.
    Scenario,
    /// The space-time diagram as a vector image.
    DiagramSvg,
    /// The space-time diagram as a bitmap.
    DiagramPng,
    /// The stage as a vector image.
    StageSvg,
    /// The stage as a bitmap.
    StagePng,
    /// The trace, with one JSON object per event.
    JsonLines,
    /// The trace with vector clocks, for the ShiViz visualizer.
    ShiViz,
    /// The charts' values.
    Csv,
    /// The metrics in Prometheus's text format.
    Prometheus,
}

impl ExportFormat {
    /// Returns the `data-save` attribute of the format's button.
    pub fn id(self) -> &'static str {
        match self {
            Self::Scenario => "scenario",
            Self::DiagramSvg => "svg",
            Self::DiagramPng => "png",
            Self::StageSvg => "stage-svg",
            Self::StagePng => "stage-png",
            Self::JsonLines => "jsonl",
            Self::ShiViz => "shiviz",
            Self::Csv => "csv",
            Self::Prometheus => "prometheus",
        }
    }
}

impl App {
    /// Downloads the run, the stage or the diagram in this format.
    pub fn export_file(&mut self, format: ExportFormat) {
        let Some(session) = self.run.session.as_ref() else { return };
        let experiment = session.experiment();
        let title = &experiment.document().title;
        let title = if title.is_empty() { "netsplit" } else { title };
        let mut text = String::new();
        let diagram_events = &self.diagram.data.events;
        // Traces cover the events in the diagram if it is open, and the whole run otherwise.
        let event_range = match (diagram_events.first(), diagram_events.last()) {
            (Some(first), Some(last)) if self.ui.shows_diagram() => first.event..last.event + 1,
            _ => ALL_EVENTS,
        };
        let (file_name, media_type) = match format {
            ExportFormat::StagePng | ExportFormat::StageSvg if self.build.is_some() => {
                return self.export_build(format);
            }
            ExportFormat::DiagramPng => {
                return self.export_png(&[self.refs.diagram.cast()], "space-time.png");
            }
            ExportFormat::StagePng => {
                let layers = [self.refs.stage_lower.cast(), self.refs.stage_upper.cast()];
                return self.export_png(&layers, "stage.png");
            }
            ExportFormat::DiagramSvg => {
                let past = self.diagram.causal_past.as_ref().map_or(&[][..], |past| &past.events);
                text = export::svg::space_time(&self.diagram.data, &session.legend, title, past);
                ("space-time.svg", "image/svg+xml")
            }
            ExportFormat::StageSvg => {
                text = self.stage_svg(session, title);
                ("stage.svg", "image/svg+xml")
            }
            ExportFormat::JsonLines => {
                export::trace::json_lines(experiment, event_range.start, event_range.end - 1, &mut |line| {
                    text.push_str(line)
                });
                ("trace.jsonl", "application/jsonl")
            }
            ExportFormat::ShiViz => {
                let end = (event_range.end - 1).min(event_range.start + export::trace::SHIVIZ_EVENTS);
                export::trace::shiviz(experiment, event_range.start, end, &mut |line| text.push_str(line));
                ("shiviz.log", "text/plain")
            }
            ExportFormat::Scenario => {
                text = session.document().to_json_pretty();
                ("scenario.json", "application/json")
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
        self.report_export(browser::download_text(&text, file_name, media_type), file_name);
    }

    /// Renders the stage with its spotlight and, in a story, the current caption.
    fn stage_svg(&self, session: &Session, title: &str) -> String {
        let (width, height) = export::poster::DEFAULT_SIZE;
        let mut options = Options::new(width, height);
        options.spotlight = self.stage.overlay.framing.spotlight.clone();
        let cue = session.current_moment().filter(|cue| !cue.upcoming && self.ui.narrates(&self.run));
        let moment = cue.and_then(|cue| session.scenario.moments.get(cue.index));
        let caption = moment.map_or(title, |moment| moment.text.as_str());
        let messages = session.experiment().still_messages(&self.run.frame);
        export::poster::svg(self.stage.renderer.snapshot(), &options, &messages, title, caption)
    }

    /// Shows a toast with the result of a download. For a ShiViz log, it includes the parser expression.
    pub fn report_export(&mut self, saved: bool, file_name: &str) {
        let text_id = match file_name {
            _ if !saved => "save-refused",
            "shiviz.log" => "save-for-shiviz",
            _ => "save-done",
        };
        let args = [("name", file_name.to_owned()), ("parser", export::trace::SHIVIZ_PARSER.to_owned())];
        self.show_toast(Toast::notice(translate(text_id, &args), TOAST_DURATION_MS));
    }

    /// Downloads the canvases, stacked from bottom to top, as one PNG image.
    fn export_png(&mut self, canvases: &[Option<HtmlCanvasElement>], file_name: &'static str) {
        let layers: Vec<HtmlCanvasElement> = canvases.iter().flatten().cloned().collect();
        let saved = browser::download_png(&layers, &self.stage.renderer.theme().background, file_name);
        self.report_export(saved, file_name);
    }
}
