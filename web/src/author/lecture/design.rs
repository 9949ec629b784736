//! Arranges a design's map and board for an audience.
//!
//! The Build page shrinks its cards until they fit. Here the text keeps its size, and a small card says less instead.

use netsplit_lab::Experiment;
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::stage::{LegendItem, Options, Rect, rect};
use netsplit_on_demand::{on_demand, part};

use super::entry::View;
use crate::build::design::map::board::parts_to_show;
use crate::build::design::mechanism::Mechanism;
use crate::build::design::picture::{board, map};
use crate::build::design::status::Status;

/// A map that is this many times as wide as high has the board below it.
const FLAT_MAP: f64 = 3.6;
const GAP: f64 = 10.0;

/// The picture of a design. It is a trait, so that its code stays in the `lecture_design` part.
pub trait DesignPicture {
    /// The enlargement of a picture that has the slide's whole width.
    fn slide_scale(&self) -> f64;
    /// Reads the run at its cursor. The board is about the `subjects`.
    fn capture(&mut self, experiment: &Experiment, subjects: &[String], viewing_ms: f64);

    /// Draws the latest capture, with its calls moved on by `elapsed_ms`.
    fn draw(&self, drawing: &mut Drawing, options: &Options, view: View, elapsed_ms: f64);

    fn legend(&self) -> Vec<LegendItem>;
}

pub fn new_picture() -> Box<dyn DesignPicture> {
    on_demand!(part::LECTURE_DESIGN, Box::<Status>::default() as Box<dyn DesignPicture>)
}

impl DesignPicture for Status {
    fn slide_scale(&self) -> f64 {
        1.4
    }

    fn capture(&mut self, experiment: &Experiment, subjects: &[String], viewing_ms: f64) {
        self.refresh(experiment, viewing_ms);
        let Some(run) = experiment.design() else { return };
        let mechanisms =
            parts_to_show(self, subjects).into_iter().map(|part| Mechanism::measure(&run, self, part));
        self.mechanisms = mechanisms.filter(|mechanism| !mechanism.gauges.is_empty()).collect();
    }

    fn draw(&self, drawing: &mut Drawing, options: &Options, view: View, elapsed_ms: f64) {
        if self.parts.is_empty() {
            return;
        }
        let (area, layout) =
            (rect(0.0, 0.0, options.width, options.height).inset(GAP, 3.0), map::arrange(self));
        let beside = |board: Rect| (Some(Rect { width: board.x - GAP - area.x, ..area }), Some(board));
        let (map_area, board_area) = match (view, options.panel) {
            (View::Board, _) if !self.mechanisms.is_empty() => (None, Some(area)),
            (View::Map | View::Board, _) => (Some(area), None),
            (_, Some(panel)) => beside(Rect { y: area.y, height: panel.y - GAP - area.y, ..panel }),
            _ if layout.width > FLAT_MAP * layout.height || area.width < 1.8 * area.height => {
                let map = Rect { height: area.height * 0.56, ..area };
                (
                    Some(map),
                    Some(Rect { y: map.bottom() + GAP, height: area.height - map.height - GAP, ..area }),
                )
            }
            _ => beside(Rect { x: area.x + area.width * 0.68, width: area.width * 0.32, ..area }),
        };
        if let Some(area) = board_area {
            board::draw(drawing, area, self);
        }
        if let Some(area) = map_area {
            // A slide has the whole map, whereas a large room keeps the size of the text.
            let scale = if view == View::Both { map::scale_to_fit(&layout, area) } else { 1.0 };
            drawing.scaled(area, scale, &mut |drawing, area| {
                map::draw(drawing, area, self, &layout, options, elapsed_ms)
            });
        }
    }

    fn legend(&self) -> Vec<LegendItem> {
        map::legend(self, None, true)
    }
}
