//! Draws one run on a slide: its map, its board and its dashboard.

use netsplit_lab::present::stage::{background_kinds, simplify_for_story, stage_snapshot, still_messages};
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scene::Board;
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::poster::{legend_with_messages, message_shapes};
use netsplit_lab::stage::{InFlight, LegendItem, Options, Picture, Rect, Snapshot, legend, rect};
use netsplit_lab::{Experiment, capabilities_of};
use netsplit_on_demand::{on_demand, part};

use super::chart;
use super::design::{self, DesignPicture};
use super::entry::View;

/// The enlargement of a system that has the slide's whole width.
const SYSTEM_SCALE: f64 = 1.2;
/// A narrower pane is enlarged less, and has no dashboard.
const WIDE_PANE: f64 = 1000.0;

/// Returns the parts of the page that draw this scenario, besides the lecture's own.
pub fn required_parts(scenario: &Scenario) -> Vec<&'static str> {
    let parts = [
        capabilities_of(scenario).shows_rates.then_some(part::LECTURE_DESIGN),
        scenario.has_monitoring().then_some(part::LECTURE_CHART),
    ];
    parts.into_iter().flatten().collect()
}

/// The picture of one run, and what it remembers between a video's frames.
#[derive(Default)]
pub struct Pane {
    pub snapshot: Snapshot,
    pub options: Options,
    messages: Vec<InFlight>,
    /// One message of each kind that has appeared under the current caption, so that the legend does not flicker.
    seen_messages: Vec<InFlight>,
    moment: Option<usize>,
    design: Option<Box<dyn DesignPicture>>,
}

impl Pane {
    /// Reads the run at its cursor, with the spotlight of one of the story's moments. `viewing_ms` is a video's own time.
    pub fn capture(
        &mut self,
        experiment: &Experiment,
        story: &Scenario,
        moment: Option<usize>,
        viewing_ms: f64,
    ) {
        if self.moment != moment {
            self.moment = moment;
            self.seen_messages.clear();
            self.options.previous_areas = None;
        }
        let spotlight = moment.and_then(|index| story.spotlight(index)).unwrap_or_default();
        let (mut frame, board) = (experiment.frame(), spotlight.board.or_else(|| story.board.clone()));
        self.snapshot = stage_snapshot(experiment, &frame, board.as_deref(), &spotlight.subjects);
        if let Some(moment) = moment.and_then(|index| story.moments.get(index)) {
            let hidden = background_kinds(experiment, &moment.text);
            frame.messages.retain(|message| !hidden.contains(&message.kind));
            simplify_for_story(experiment, &mut self.snapshot, &frame, story, &hidden);
        }
        self.messages = still_messages(experiment, &frame);
        if capabilities_of(story).shows_rates {
            self.design.get_or_insert_with(design::new_picture).capture(
                experiment,
                &spotlight.subjects,
                viewing_ms,
            );
        }
        (self.options.spotlight.subjects, self.options.spotlight.callout) =
            (spotlight.subjects, spotlight.callout);
    }

    /// Draws the latest capture of `experiment`, and returns its legend.
    pub fn draw(&mut self, drawing: &mut Drawing, area: Rect, experiment: &Experiment) -> Vec<LegendItem> {
        let is_wide = area.width >= WIDE_PANE;
        // Prometheus as a system has the chart on its own board.
        let has_graph =
            matches!(&self.snapshot.scene.board, Some(Board::Clocks(tracks)) if !tracks.graphs.is_empty());
        let has_chart = is_wide && !has_graph && experiment.document().has_monitoring();
        let scale = self.design.as_ref().map_or(SYSTEM_SCALE, |picture| picture.slide_scale());
        drawing.scaled(area, if is_wide { scale } else { scale / SYSTEM_SCALE }, &mut |drawing, area| {
            let (width, height) = (area.width * 0.42, area.height * 0.45);
            let panel =
                has_chart.then(|| rect(area.width - width - 12.0, area.height - height - 2.0, width, height));
            if let Some(panel) = panel {
                on_demand!(part::LECTURE_CHART, chart::draw(drawing, panel, experiment));
            }
            if (self.options.width, self.options.height) != (area.width, area.height) {
                self.options.previous_areas = None;
            }
            (self.options.width, self.options.height, self.options.panel) = (area.width, area.height, panel);
            match &self.design {
                Some(design) => design.draw(drawing, &self.options, View::Both, 0.0),
                None => self.draw_system(drawing),
            }
        });
        match &self.design {
            Some(design) => design.legend(),
            None => {
                // A slide has room for the messages even if the stage's own legend is full.
                let messages = legend_with_messages(&Snapshot::default(), &self.seen_messages);
                legend(&self.snapshot).into_iter().chain(messages).collect()
            }
        }
    }

    fn draw_system(&mut self, drawing: &mut Drawing) {
        let picture = Picture::new(&self.snapshot, &self.options);
        self.options.previous_areas = Some(picture.areas());
        for message in self.messages.iter().filter(|_| !picture.is_board_only) {
            if self.seen_messages.iter().all(|seen| seen.name != message.name) {
                self.seen_messages.push(message.clone());
            }
        }
        let messages = message_shapes(&self.snapshot, &picture, &self.messages);
        for shapes in [&picture.map, &messages, &picture.board, &picture.callout] {
            drawing.extend(shapes);
        }
    }
}
