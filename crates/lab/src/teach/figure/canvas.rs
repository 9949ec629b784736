//! [`Canvas`]: a figure's picture, as layers of shapes.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::figure::{BOARD, CHART, DIAGRAM, MAP};
use netsplit_sim::scene::Layout;
use netsplit_stage::drawing::Drawing;
use netsplit_stage::traffic::Traffic;
use netsplit_stage::{
    Actor, Options, Picture, Point, Rect, Shape, Snapshot, Spotlight, Status, describe_board, point, rect,
};

use super::player::Player;
use super::plots;
use crate::i18n::text::translate;
use crate::present::design::outline::reduce_to_parts;
use crate::present::stage::{show_waits, simplify_for_story, stage_snapshot};

/// From this width on, two pictures stand side by side.
const MIN_WIDTH_FOR_TWO: f64 = 560.0;

/// A node that the reader may click.
pub struct Server {
    /// Its number.
    pub node: u32,
    /// Its name and its state.
    pub description: String,
    /// Whether it is running.
    pub is_up: bool,
    /// Its bounds.
    pub area: Rect,
}

/// The parts of a figure that change only with the run's state. Messages are drawn on top for every frame.
#[derive(Default)]
pub struct Canvas {
    snapshot: Snapshot,
    options: Options,
    picture: Picture,
    traffic: Traffic,
    /// The chart and the diagram, each with its position.
    plots: Vec<(Point, Vec<Shape>)>,
    plot_description: String,
    /// The highest value that the chart has had. Its axis never shrinks, so that a control's options can be compared.
    chart_top: f64,
}

impl Canvas {
    /// Draws the run at its cursor. Returns whether the [layers](Self::layers) have changed.
    pub fn update(&mut self, player: &Player, width: f64, height: f64) -> bool {
        let figure = player.figure();
        let plots: Vec<&str> = [CHART, DIAGRAM].into_iter().filter(|pane| figure.shows(pane)).collect();
        let has_stage = plots.is_empty() || figure.shows(MAP) || figure.shows(BOARD);
        let mut areas = divide(width, height, plots.len() + usize::from(has_stage)).into_iter();
        let stage_area = if has_stage { areas.next() } else { None };
        let has_changed = stage_area.is_some_and(|area| self.update_stage(player, area));
        let previous = std::mem::take(&mut self.plots);
        for (pane, area) in plots.into_iter().zip(areas) {
            let mut drawing = Drawing::default();
            let size = (area.width, area.height);
            on_demand!(
                part::FIGURE_PLOTS,
                match pane {
                    CHART =>
                        self.plot_description =
                            plots::draw_chart(&mut drawing, player, size, &mut self.chart_top),
                    _ => plots::draw_diagram(&mut drawing, player, size),
                }
            );
            self.plots.push((point(area.x, area.y), drawing.shapes().to_vec()));
        }
        has_changed || previous != self.plots
    }

    fn update_stage(&mut self, player: &Player, area: Rect) -> bool {
        let run = player.run();
        let figure = player.figure();
        let scenario = run.document();
        let mut frame = run.frame();
        let hidden = &player.parcels.hidden;
        let spotlight = player.moment().and_then(|index| scenario.spotlight(index)).unwrap_or_default();
        let board = spotlight.board.or_else(|| scenario.board.clone());
        let spotlight = Spotlight { subjects: spotlight.subjects, callout: spotlight.callout };
        let mut snapshot = stage_snapshot(run, &frame, board.as_deref(), &spotlight.subjects);
        frame.messages.retain(|message| !hidden.contains(&message.kind));
        simplify_for_story(run, &mut snapshot, &frame, scenario, hidden);
        if run.capabilities.traces_requests {
            on_demand!(part::DESIGN, reduce_to_parts(run, &mut snapshot, &spotlight, &mut Vec::new()));
        }
        if !hidden.is_empty() {
            // A timer that hidden heartbeats keep resetting would only flicker.
            snapshot
                .actors
                .iter_mut()
                .filter(|actor| !actor.is_counting_down())
                .for_each(|actor| actor.timer = None);
        }
        if player.has_live_caption() {
            on_demand!(part::NARRATION, show_waits(run, &mut snapshot));
        }
        let nodes = &run.simulation.core().nodes;
        for actor in snapshot
            .actors
            .iter_mut()
            .filter(|it| nodes.get(it.id as usize).is_some_and(|it| it.is_powered_off))
        {
            actor.state.text = translate("figure-no-power", &[]);
        }
        snapshot.simplify_for_figure();

        let mut options = Options::new(area.width, area.height);
        options.hides_map = figure.shows(BOARD) && !figure.shows(MAP);
        options.hides_board =
            figure.shows(MAP) && !figure.shows(BOARD) && snapshot.scene.layout != Layout::BoardOnly;
        options.follows_subjects = figure.show.is_empty();
        options.spotlight = spotlight;
        options.hides_callout = !player.is_at_moment();
        if (&snapshot, &options) == (&self.snapshot, &self.options) {
            return false;
        }
        let is_same_size = (area.width, area.height) == (self.options.width, self.options.height);
        let previous_areas = Some(self.picture.areas());
        let picture = Picture::new(
            &snapshot,
            &Options { previous_areas: previous_areas.filter(|_| is_same_size), ..options.clone() },
        );
        if !picture.has_same_routes(&self.picture) {
            self.traffic = Traffic::default();
        }
        self.snapshot = snapshot;
        self.options = options;
        self.picture = picture;
        true
    }

    /// The shapes, in groups that each have a position.
    pub fn layers(&self) -> Vec<(Point, Vec<Shape>)> {
        let stage = (point(0.0, 0.0), self.picture.shapes().cloned().collect());
        [stage].into_iter().chain(self.plots.iter().cloned()).collect()
    }

    /// Draws the messages at the cursor. A still picture has even those that would move too fast to be seen.
    pub fn messages(&mut self, player: &mut Player, is_still: bool) -> Vec<Shape> {
        let speed = if is_still { 0.0 } else { player.pace.speed };
        let parcels = player.parcels.list(&player.run, player.pace.delay, speed);
        self.traffic.shapes(&self.snapshot, &self.picture, &parcels, (!is_still).then(|| player.run.now()))
    }

    /// The servers on the map.
    pub fn servers(&self) -> Vec<Server> {
        let server = |actor: &Actor| {
            let area = self.picture.node(actor.id)?.body;
            let is_up = actor.status == Status::Up;
            Some(Server { node: actor.id, description: actor.description(), is_up, area })
        };
        self.snapshot.actors.iter().filter(|actor| !actor.is_client).filter_map(server).collect()
    }

    /// The picture in words. The board is described only if there is no map.
    pub fn description(&self) -> String {
        let mut sentences: Vec<String> = self.snapshot.actors.iter().map(Actor::description).collect();
        if self.options.hides_map {
            sentences.extend(on_demand!(part::SPEECH, describe_board(&self.snapshot)));
        }
        sentences.extend(Some(self.plot_description.clone()).filter(|text| !text.is_empty()));
        sentences.join(". ")
    }

    /// Describes each place where something on the map or the board overlaps or is cut off.
    pub fn problems(&self) -> Vec<String> {
        self.picture.problems()
    }
}

/// Divides the space among one or two pictures.
fn divide(width: f64, height: f64, count: usize) -> Vec<Rect> {
    let share = 1.0 / count as f64;
    let area = |index: usize| match index as f64 * share {
        start if width >= MIN_WIDTH_FOR_TWO => rect(start * width, 0.0, share * width, height),
        start => rect(0.0, start * height, width, share * height),
    };
    (0..count).map(area).collect()
}
