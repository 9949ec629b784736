//! The DOM elements and canvases that the render loop updates directly, and their measured sizes.

use web_sys::{CanvasRenderingContext2d as Canvas, Element};
use yew::NodeRef;

use super::App;
use crate::browser;
use crate::browser::{CachedCanvas, ResizeWatcher};
use crate::playback::indicators::TimeIndicators;
use crate::shell::mode::Mode;
use crate::stage::render::Renderer;

/// Matches wide but short viewports, such as a projector's, where the layout saves vertical space.
pub(super) const SHORT_VIEWPORT_QUERY: &str = "(max-height:699px) and (min-width:600px)";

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
    /// The number of node buttons at the last render.
    button_count: usize,
}

impl StageCanvases {
    /// Sizes the lower and the upper canvas to `size` (CSS pixels), and returns their contexts in that order.
    pub fn contexts(
        &mut self,
        (lower, upper): (&NodeRef, &NodeRef),
        size: (f64, f64),
        pixel_ratio: f64,
    ) -> Option<(Canvas, Canvas)> {
        let (lower, _) = self.lower.context(lower, size, pixel_ratio)?;
        let (upper, _) = self.upper.context(upper, size, pixel_ratio)?;
        Some((lower.clone(), upper.clone()))
    }

    /// Marks the buttons as unplaced if a render changed their number.
    fn on_rendered(&mut self, node_count: usize) {
        let previous_count = std::mem::replace(&mut self.button_count, node_count);
        if previous_count != node_count {
            self.buttons_placed = false;
        }
    }
}

/// The canvases that the render loop draws on, and their sizes in CSS pixels.
pub struct Surfaces {
    /// Device pixels per CSS pixel, as of the latest frame.
    pub pixel_ratio: f64,
    pub stage: StageCanvases,
    pub second_stage: StageCanvases,
    pub preview: StageCanvases,
    pub indicators: TimeIndicators,
    /// The prerendered welcome screen from `first.html`, until the app replaces it.
    pub placeholder: Option<Element>,
    pub stage_size: (f64, f64),
    pub second_stage_size: (f64, f64),
    pub clock_size: (f64, f64),
    resize_watcher: ResizeWatcher,
    /// The timeline, the second stage and the sheet's drawing. A render can replace these elements.
    watched: [Option<Element>; 3],
}

impl Default for Surfaces {
    fn default() -> Self {
        Self {
            pixel_ratio: 1.0,
            stage: StageCanvases::default(),
            second_stage: StageCanvases::default(),
            preview: StageCanvases::default(),
            indicators: TimeIndicators::default(),
            placeholder: browser::document().query_selector(".boot.first").ok().flatten(),
            stage_size: (0.0, 0.0),
            second_stage_size: (0.0, 0.0),
            clock_size: (0.0, 0.0),
            resize_watcher: ResizeWatcher::new(),
            watched: Default::default(),
        }
    }
}

impl Surfaces {
    /// Watches an element for size changes.
    pub(super) fn watch(&self, element: &Element) {
        self.resize_watcher.watch(element);
    }
}

impl App {
    /// Picks up the elements and node buttons that a render has replaced.
    pub(super) fn sync_surfaces(&mut self) {
        let Self { refs, surfaces, .. } = self;
        let elements = [&refs.timeline, &refs.second_stage_lower, &refs.sheet].map(NodeRef::cast::<Element>);
        for (current, watched) in elements.into_iter().zip(&mut surfaces.watched) {
            if current != *watched {
                current.iter().for_each(|element| surfaces.resize_watcher.watch(element));
                *watched = current;
            }
        }
        let node_count =
            |frame: &netsplit_lab::Frame| frame.nodes.iter().filter(|node| node.is_present()).count();
        surfaces.stage.on_rendered(node_count(&self.run.frame));
        surfaces.second_stage.on_rendered(node_count(&self.comparison.frame));
    }

    /// Measures the surfaces if a watched element was resized, and returns whether one was.
    pub(super) fn measure_if_resized(&mut self) -> bool {
        let changed = self.surfaces.resize_watcher.take_changed();
        if changed {
            let size =
                |node: &NodeRef| node.cast::<Element>().as_ref().map_or((0.0, 0.0), browser::client_size);
            self.surfaces.stage_size = size(&self.refs.stage_lower);
            self.surfaces.clock_size = size(&self.refs.clock);
            self.surfaces.second_stage_size = size(&self.refs.second_stage_lower);
            self.ui.timeline_size = size(&self.refs.timeline);
            // The fault palette can cover the bottom of the main run's stage.
            self.stage.renderer.bottom_inset =
                browser::bottom_overlap(".palette", ".half:first-child .stage");
            if self.refs.sheet.get().is_some() {
                self.sheets.drawing_size = size(&self.refs.sheet);
            }
            self.ui.compact = self.is_compact();
        }
        changed
    }

    /// Positions the transparent node buttons over the drawn nodes, in the pane that `pane_selector` matches.
    pub fn position_node_buttons(&self, pane_selector: &str, renderer: &Renderer) {
        let Some(root) = self.refs.root.cast::<Element>() else { return };
        let Ok(buttons) = root.query_selector_all(&format!("{pane_selector} .nodes button")) else { return };
        for index in 0..buttons.length() {
            let Some(button) =
                buttons.get(index).and_then(|node| wasm_bindgen::JsCast::dyn_into::<Element>(node).ok())
            else {
                continue;
            };
            let id = button.get_attribute("data-node").and_then(|id| id.parse::<u32>().ok());
            let Some(position) = id.and_then(|id| renderer.layout.position_of(id)) else { continue };
            let scale = renderer.scale;
            // A narrow stage is probably on a touch screen, which needs larger targets.
            let min_size = if renderer.layout.width * scale < 600.0 { 36.0 } else { 16.0 };
            let size = f64::max((position.radius * 2.0 + 6.0) * scale, min_size);
            browser::set_style(&button, "left", &format!("{:.1}px", position.x * scale - size / 2.0));
            browser::set_style(&button, "top", &format!("{:.1}px", position.y * scale - size / 2.0));
            browser::set_style(&button, "width", &format!("{size:.1}px"));
            browser::set_style(&button, "height", &format!("{size:.1}px"));
        }
    }

    /// Returns whether the playback controls and the timeline share one line.
    pub(super) fn has_single_line_footer(&self) -> bool {
        match self.ui.mode {
            Mode::Welcome | Mode::Embed => true,
            Mode::Story => false,
            // A comparison doubles the number of lanes, so it needs a taller viewport.
            Mode::Workbench if self.run.is_comparing() => browser::media_matches(SHORT_VIEWPORT_QUERY),
            Mode::Workbench => browser::media_matches("(max-height:559px) and (min-width:600px)"),
        }
    }

    /// Returns whether the compact timeline replaces the full one.
    pub fn is_compact(&self) -> bool {
        self.has_single_line_footer()
            || self.ui.mode == Mode::Story
            || browser::media_matches("(max-width:599px)")
    }
}
