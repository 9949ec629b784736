//! Saves the run, the stage or the diagram as a file.

use netsplit_lab::export;
use netsplit_lab::text::say;
use web_sys::HtmlCanvasElement;

use crate::app::App;
use crate::browser;
use crate::shell::model::Toast;

impl App {
    pub fn export_file(&mut self, kind: &'static str) {
        let Some(session) = self.run.session.as_ref() else { return };
        let x = session.experiment();
        let title = &x.document().title;
        let title = if title.is_empty() { "netsplit" } else { title };
        if let "png" | "stage-png" = kind {
            return self.export_png(kind == "png");
        }
        let mut text = String::new();
        let shown = &self.diagram.data.events;
        // The part that the diagram shows; all of it where there is none.
        let part = match (shown.first(), shown.last()) {
            (Some(first), Some(last)) if self.ui.shows_diagram() => first.event..last.event + 1,
            _ => 1..u64::MAX,
        };
        let (name, media) = match kind {
            "svg" => {
                let past = self.diagram.causal_past.as_ref().map_or(&[][..], |past| &past.events);
                text = export::svg::space_time(&self.diagram.data, &session.legend, title, past);
                ("space-time.svg", "image/svg+xml")
            }
            "stage-svg" => {
                text = export::svg::stage(&session.frame(), &session.legend, title);
                ("stage.svg", "image/svg+xml")
            }
            "jsonl" => {
                export::trace::json_lines(x, part.start, part.end - 1, &mut |line| text.push_str(line));
                ("trace.jsonl", "application/jsonl")
            }
            "shiviz" => {
                let end = (part.end - 1).min(part.start + export::trace::SHIVIZ_EVENTS);
                export::trace::shiviz(x, part.start, end, &mut |line| text.push_str(line));
                ("shiviz.log", "text/plain")
            }
            "scenario" => {
                text = session.document().to_json_pretty();
                ("scenario.json", "application/json")
            }
            "csv" => {
                text = export::metrics::csv(x);
                ("metrics.csv", "text/csv")
            }
            _ => {
                text = export::metrics::prometheus(x);
                ("metrics.prom", "text/plain")
            }
        };
        self.report_export(browser::download_text(&text, name, media), name);
    }

    /// Says whether a file of this name was saved, and what reads it.
    fn report_export(&mut self, saved: bool, name: &str) {
        let id = match name {
            _ if !saved => "save-refused",
            "shiviz.log" => "save-for-shiviz",
            _ => "save-done",
        };
        let facts = [("name", name.to_owned()), ("parser", export::trace::SHIVIZ_PARSER.to_owned())];
        self.show_toast(Toast::notice(say(id, &facts), 6000.0));
    }

    /// The diagram or the stage as it is seen, in dots.
    fn export_png(&mut self, diagram: bool) {
        let canvas = |of: &yew::NodeRef| of.cast::<HtmlCanvasElement>();
        let (layers, name) = match diagram {
            true => (vec![canvas(&self.refs.diagram)], "space-time.png"),
            false => (vec![canvas(&self.refs.stage_lower), canvas(&self.refs.stage_upper)], "stage.png"),
        };
        let layers: Vec<HtmlCanvasElement> = layers.into_iter().flatten().collect();
        let saved = browser::download_png(&layers, &self.stage.renderer.theme().background, name);
        self.report_export(saved, name);
    }
}
