//! What the page draws on: its elements, their canvases and sizes, and where the nodes' buttons are.

use web_sys::{CanvasRenderingContext2d as Canvas, Element};
use yew::NodeRef;

use super::App;
use crate::browser;
use crate::browser::{CachedCanvas, ResizeWatcher};
use crate::playback::indicators::TimeIndicators;
use crate::shell::mode::Mode;
use crate::stage::render::Renderer;

/// A projector's page: what is said is said in one line.
pub(super) const SHORT_VIEWPORT_QUERY: &str = "(max-height:699px) and (min-width:600px)";

/// Elements that are written to directly.
#[derive(Clone, Default)]
pub struct Refs {
    /// The whole page.
    pub root: NodeRef,
    /// The stage's lower canvas.
    pub stage_lower: NodeRef,
    /// Its upper one.
    pub stage_upper: NodeRef,
    /// The time read-out.
    pub clock: NodeRef,
    /// The playhead: a canvas over the lanes, or an element on the strip.
    pub playhead: NodeRef,
    /// The lanes.
    pub timeline: NodeRef,
    /// The open sheet's drawing.
    pub sheet: NodeRef,
    /// The compared run's stage: its lower canvas and its upper one.
    pub second_stage_lower: NodeRef,
    /// Its upper one.
    pub second_stage_upper: NodeRef,
    /// The small stage that shows what a goal looks like: its lower canvas and its upper one.
    pub preview_lower: NodeRef,
    /// Its upper one.
    pub preview_upper: NodeRef,
    /// The event log's list.
    pub event_log: NodeRef,
    /// The space-time diagram's canvas.
    pub diagram: NodeRef,
    /// The cursor's line on it.
    pub diagram_cursor: NodeRef,
}

/// A stage's two canvases.
#[derive(Default)]
pub struct StageCanvases {
    lower: CachedCanvas,
    upper: CachedCanvas,
    /// The nodes' buttons lie over their pictures, and how many nodes had one when they were put there.
    pub buttons_placed: bool,
    buttons: usize,
}

impl StageCanvases {
    /// Contexts of the lower and the upper one, so large (px).
    pub fn contexts(
        &mut self,
        (below, above): (&NodeRef, &NodeRef),
        size: (f64, f64),
        ratio: f64,
    ) -> Option<(Canvas, Canvas)> {
        let (below, _) = self.lower.context(below, size, ratio)?;
        let (above, _) = self.upper.context(above, size, ratio)?;
        Some((below.clone(), above.clone()))
    }

    /// The page was made anew, with so many nodes: they may have got other buttons.
    fn on_rendered(&mut self, nodes: usize) {
        self.buttons_placed &= std::mem::replace(&mut self.buttons, nodes) == nodes;
    }
}

/// What the page draws on.
pub struct Surfaces {
    /// Device pixels for a CSS pixel, as of the latest picture.
    pub pixel_ratio: f64,
    pub stage: StageCanvases,
    pub second_stage: StageCanvases,
    pub preview: StageCanvases,
    pub indicators: TimeIndicators,
    /// The entry page's own first picture (`first.html`), while it is there.
    pub placeholder: Option<Element>,
    /// Sizes of the stage, of the compared run's, and of the clock (px).
    pub stage_size: (f64, f64),
    pub second_stage_size: (f64, f64),
    pub clock_size: (f64, f64),
    resize_watcher: ResizeWatcher,
    /// The elements whose sizes are watched besides the stage's.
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
    /// Watches the size of an element for as long as the page lives.
    pub(super) fn watch(&self, element: &Element) {
        self.resize_watcher.watch(element);
    }
}

impl App {
    /// The page was made anew: elements may be others.
    pub(super) fn sync_surfaces(&mut self) {
        let Self { refs, surfaces, .. } = self;
        let now = [&refs.timeline, &refs.second_stage_lower, &refs.sheet].map(NodeRef::cast::<Element>);
        for (now, known) in now.into_iter().zip(&mut surfaces.watched) {
            if now != *known {
                now.iter().for_each(|element| surfaces.resize_watcher.watch(element));
                *known = now;
            }
        }
        let count =
            |frame: &netsplit_lab::Frame| frame.nodes.iter().filter(|node| node.status != "absent").count();
        surfaces.stage.on_rendered(count(&self.run.frame));
        surfaces.second_stage.on_rendered(count(&self.comparison.frame));
    }

    /// Sizes are asked for only where one changed. True then.
    pub(super) fn measure_if_resized(&mut self) -> bool {
        let changed = self.surfaces.resize_watcher.take_changed();
        if changed {
            let size = |of: &NodeRef| of.cast::<Element>().as_ref().map_or((0.0, 0.0), browser::client_size);
            self.surfaces.stage_size = size(&self.refs.stage_lower);
            self.surfaces.clock_size = size(&self.refs.clock);
            self.surfaces.second_stage_size = size(&self.refs.second_stage_lower);
            self.ui.timeline_size = size(&self.refs.timeline);
            self.stage.renderer.bottom_inset =
                browser::bottom_overlap(".palette", ".half:first-child .stage");
            if self.refs.sheet.get().is_some() {
                self.sheets.drawing_size = size(&self.refs.sheet);
            }
            self.ui.compact = self.is_compact();
        }
        changed
    }

    /// The nodes' buttons lie over their pictures, in this half of the page.
    pub fn position_node_buttons(&self, half: &str, stage: &Renderer) {
        let Some(root) = self.refs.root.cast::<Element>() else { return };
        let Ok(list) = root.query_selector_all(&format!("{half} .nodes button")) else { return };
        for at in 0..list.length() {
            let Some(button) = list.get(at).and_then(|n| wasm_bindgen::JsCast::dyn_into::<Element>(n).ok())
            else {
                continue;
            };
            let id = button.get_attribute("data-node").and_then(|id| id.parse::<u32>().ok());
            let Some(place) = id.and_then(|id| stage.layout.position_of(id)) else { continue };
            let scale = stage.scale;
            let least = if stage.layout.width * scale < 600.0 { 36.0 } else { 16.0 };
            let size = f64::max((place.radius * 2.0 + 6.0) * scale, least);
            browser::set_style(&button, "left", &format!("{:.1}px", place.x * scale - size / 2.0));
            browser::set_style(&button, "top", &format!("{:.1}px", place.y * scale - size / 2.0));
            browser::set_style(&button, "width", &format!("{size:.1}px"));
            browser::set_style(&button, "height", &format!("{size:.1}px"));
        }
    }

    /// Transport and time line share a line.
    pub(super) fn has_single_line_footer(&self) -> bool {
        match self.ui.mode {
            Mode::Welcome | Mode::Embed => true,
            Mode::Story => false,
            // Two runs have twice as many lanes, and on a low page no room for them.
            Mode::Workbench if self.run.is_comparing() => browser::media_matches(SHORT_VIEWPORT_QUERY),
            Mode::Workbench => browser::media_matches("(max-height:559px) and (min-width:600px)"),
        }
    }

    /// No room, or no need, for the whole time line.
    pub fn is_compact(&self) -> bool {
        self.has_single_line_footer()
            || self.ui.mode == Mode::Story
            || browser::media_matches("(max-width:599px)")
    }
}
