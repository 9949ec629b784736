//! The DOM elements and canvases that the render loop updates directly, and their measured sizes.

use web_sys::{Element, HtmlCanvasElement};
use yew::NodeRef;

use super::render::{Layers, Renderer};
use crate::ui::browser::{self, CachedCanvas, ResizeWatcher};

/// References to the elements that are accessed outside the virtual DOM.
#[derive(Clone, Default)]
pub struct Refs {
    /// The app's root element.
    pub root: NodeRef,
    /// The lower of the stage's two stacked canvases.
    pub stage_lower: NodeRef,
    pub stage_upper: NodeRef,
    /// The canvas that shows the simulated time.
    pub clock: NodeRef,
    /// A canvas over the full timeline, or a plain element on the compact one.
    pub playhead: NodeRef,
    pub timeline: NodeRef,
    /// The drawing in the open sheet.
    pub sheet: NodeRef,
    /// The space for the cards and wires of a design.
    pub design_map: NodeRef,
    pub dashboard_chart: NodeRef,
    /// The lower canvas of the second run's stage.
    pub second_stage_lower: NodeRef,
    pub second_stage_upper: NodeRef,
    /// The lower canvas of the small stage that previews a lesson's goal.
    pub preview_lower: NodeRef,
    pub preview_upper: NodeRef,
    /// The event log's scrolling list.
    pub event_log: NodeRef,
    /// The space-time diagram's canvas.
    pub diagram: NodeRef,
    /// The line that marks the cursor on the space-time diagram.
    pub diagram_cursor: NodeRef,
}

/// The two stacked canvases of one stage.
#[derive(Default)]
pub struct StageCanvases {
    lower: CachedCanvas,
    upper: CachedCanvas,
    /// Whether the transparent node buttons are positioned over the drawn nodes.
    pub buttons_placed: bool,
}

impl StageCanvases {
    /// Sizes the lower and the upper canvas to `size` (CSS pixels), and returns their contexts. That erases a
    /// canvas whose size has changed, so `renderer` is then told to repaint it.
    pub fn layers(
        &mut self,
        (lower, upper): (&NodeRef, &NodeRef),
        size: (f64, f64),
        pixel_ratio: f64,
        renderer: &mut Renderer,
    ) -> Option<Layers> {
        let (lower, is_new) = self.lower.context(lower, size, pixel_ratio)?;
        if is_new {
            renderer.invalidate();
        }
        let (upper, _) = self.upper.context(upper, size, pixel_ratio)?;
        Some(Layers {
            lower: lower.clone(),
            upper: upper.clone(),
            width: size.0,
            height: size.1,
            pixel_ratio,
        })
    }
}

/// The canvases that the render loop draws on, and their sizes in CSS pixels.
pub struct Surfaces {
    pub refs: Refs,
    /// Device pixels per CSS pixel, as of the latest frame.
    pub pixel_ratio: f64,
    pub stage: StageCanvases,
    pub second_stage: StageCanvases,
    pub preview: StageCanvases,

    pub stage_size: (f64, f64),
    pub second_stage_size: (f64, f64),
    pub clock_size: (f64, f64),
    pub map_size: (f64, f64),
    pub dashboard_chart_size: (f64, f64),
    /// The number of buttons and dividers on the stages at the last render.
    control_count: usize,
    resize_watcher: ResizeWatcher,
    /// The measured elements that a render can replace.
    watched: [Option<Element>; 5],
}

impl Default for Surfaces {
    fn default() -> Self {
        Self {
            refs: Refs::default(),
            pixel_ratio: 1.0,
            stage: StageCanvases::default(),
            second_stage: StageCanvases::default(),
            preview: StageCanvases::default(),

            stage_size: (0.0, 0.0),
            second_stage_size: (0.0, 0.0),
            clock_size: (0.0, 0.0),
            map_size: (0.0, 0.0),
            dashboard_chart_size: (0.0, 0.0),
            control_count: 0,
            resize_watcher: ResizeWatcher::new(),
            watched: Default::default(),
        }
    }
}

impl Surfaces {
    /// Watches an element for size changes.
    pub fn watch(&self, element: &Element) {
        self.resize_watcher.watch(element);
    }

    /// Returns the lower of the stage's two stacked canvases, or `None` before the first render.
    pub fn stage_canvas(&self) -> Option<HtmlCanvasElement> {
        self.refs.stage_lower.cast()
    }

    /// Picks up the elements that a render has replaced. Returns whether the stages' controls have changed.
    pub fn sync(&mut self) -> bool {
        let refs = &self.refs;
        let elements =
            [&refs.timeline, &refs.second_stage_lower, &refs.sheet, &refs.design_map, &refs.dashboard_chart]
                .map(NodeRef::cast::<Element>);
        for (current, watched) in elements.into_iter().zip(&mut self.watched) {
            if current != *watched {
                current.iter().for_each(|element| self.resize_watcher.watch(element));
                *watched = current;
            }
        }
        let controls = browser::document().query_selector_all(".stage button, .stage .divider");
        let control_count = controls.map_or(0, |controls| controls.length() as usize);
        let has_changed = control_count != self.control_count;
        self.control_count = control_count;
        has_changed
    }

    /// Measures the surfaces if a watched element was resized, and returns whether one was.
    pub fn measure_if_resized(&mut self) -> bool {
        let changed = self.resize_watcher.take_changed();
        if changed {
            self.stage_size = size_of_element(&self.refs.stage_lower);
            self.clock_size = size_of_element(&self.refs.clock);
            self.second_stage_size = size_of_element(&self.refs.second_stage_lower);
            self.map_size = size_of_element(&self.refs.design_map);
            self.dashboard_chart_size = size_of_element(&self.refs.dashboard_chart);
        }
        changed
    }
}

/// Returns an element's width and height in CSS pixels, or zeros if it does not exist.
pub fn size_of_element(node: &NodeRef) -> (f64, f64) {
    node.cast::<Element>().as_ref().map_or((0.0, 0.0), browser::client_size)
}
