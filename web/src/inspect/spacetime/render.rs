//! Paints the space-time diagram on its canvas. The lab's [`Plot`] provides the shapes.
//!
//! If all events are shown, a selected one's *causal past* (the events that happened before it) is emphasized, and
//! everything else is faded. Each is drawn in a *pass* of its own.

use netsplit_lab::present::spacetime::MessageArrow;
use netsplit_lab::present::spacetime::drawing::{Emphasis, Plot};
use netsplit_lab::stage::drawing::Drawing;
use netsplit_lab::{FaultBlock, LegendEntry};
use web_sys::CanvasRenderingContext2d as Canvas;

use super::dense::DenseRenderer;
use super::model::Diagram;
use crate::workbench::stage::camera::Camera;
use crate::workbench::stage::render::brush::{Brush, Palette};
use crate::workbench::stage::theme::Theme;

/// The inputs for drawing the diagram.
#[derive(Clone, Copy)]
pub struct Painter<'a> {
    pub canvas: &'a Canvas,
    pub diagram: &'a Diagram,
    /// The projection of the diagram's window onto the canvas.
    pub plot: Plot<'a>,
    pub legend: &'a [LegendEntry],
    pub faults: &'a [FaultBlock],
    pub theme: &'a Theme,
    /// Whether hues identify shards instead of terms.
    pub hues_are_shards: bool,
    pub width: f64,
    pub height: f64,
    /// The number of device pixels per CSS pixel.
    pub pixel_ratio: f64,
}

impl Painter<'_> {
    /// Draws the whole diagram. Returns `false` if `dense` has not finished, and another call is needed.
    pub fn draw(&self, dense: &mut DenseRenderer, palette: &mut Palette) -> bool {
        let Self { canvas, diagram, plot, legend, theme, .. } = *self;
        let mut paint = |draw: &dyn Fn(&mut Drawing)| {
            let mut drawing = Drawing::default();
            draw(&mut drawing);
            Brush::new(canvas, palette, &theme.font).paint(drawing.shapes(), Camera::default());
        };
        canvas.set_fill_style_str(&theme.background);
        canvas.fill_rect(0.0, 0.0, self.width, self.height);
        paint(&|drawing| plot.draw_backdrop(drawing, self.faults, self.hues_are_shards));

        let causal_focus = diagram.focus.as_ref().filter(|focus| focus.is_causal);
        let passes: &[Emphasis] = if diagram.causal_past.is_some() && diagram.shows_all {
            &[Emphasis::Faded, Emphasis::Strong]
        } else {
            &[Emphasis::Normal]
        };
        let mut is_complete = true;
        for &pass in passes {
            if DenseRenderer::is_needed(diagram) && causal_focus.is_none() {
                canvas.set_global_alpha(pass.opacity());
                is_complete &= dense.draw(self, pass);
                canvas.set_global_alpha(1.0);
            } else {
                let has_arrow = |arrow: &MessageArrow| self.includes_arrow(pass, arrow);
                let has_event = |event: u64| self.includes_event(pass, event);
                paint(&|drawing| plot.draw_traffic(drawing, legend, pass, &has_arrow, &has_event));
            }
        }
        paint(&|drawing| {
            if let Some(focus) = causal_focus {
                plot.draw_message_names(drawing, legend, &|arrow| focus.has_arrow(arrow));
            }
            if let Some(past) = &diagram.causal_past {
                plot.draw_chain(drawing, &past.chain, past.event);
            }
            plot.draw_labels(drawing);
        });
        is_complete
    }

    fn causal_past(&self) -> &[u64] {
        self.diagram.causal_past.as_ref().map_or(&[], |past| &past.events)
    }

    /// Returns whether an event is drawn in this pass.
    pub fn includes_event(&self, pass: Emphasis, event: u64) -> bool {
        match pass {
            Emphasis::Normal => self.diagram.shows_event(event),
            _ => self.causal_past().binary_search(&event).is_ok() == (pass == Emphasis::Strong),
        }
    }

    /// Returns whether a message is drawn in this pass.
    pub fn includes_arrow(&self, pass: Emphasis, arrow: &MessageArrow) -> bool {
        match pass {
            Emphasis::Normal => self.diagram.focus.as_ref().is_none_or(|focus| focus.has_arrow(arrow)),
            _ => self.plot.is_in_past(arrow, self.causal_past()) == (pass == Emphasis::Strong),
        }
    }
}
