//! The DOM elements and canvases that the render loop updates directly, and their measured sizes.

use web_sys::Element;
use yew::NodeRef;

use super::App;
use crate::browser;
use crate::browser::{CachedCanvas, ResizeWatcher};
use crate::playback::indicators::TimeIndicators;
use crate::shell::mode::Mode;
use crate::stage::render::{Layers, Renderer};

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
            pixel_ratio: 1.0,
            stage: StageCanvases::default(),
            second_stage: StageCanvases::default(),
            preview: StageCanvases::default(),
            indicators: TimeIndicators::default(),
            placeholder: browser::document().query_selector(".boot.first").ok().flatten(),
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
    pub(super) fn watch(&self, element: &Element) {
        self.resize_watcher.watch(element);
    }
}

impl App {
    /// Picks up the elements and the stage controls that a render has replaced.
    pub(super) fn sync_surfaces(&mut self) {
        let Self { refs, surfaces, .. } = self;
        let elements =
            [&refs.timeline, &refs.second_stage_lower, &refs.sheet, &refs.design_map, &refs.dashboard_chart]
                .map(NodeRef::cast::<Element>);
        for (current, watched) in elements.into_iter().zip(&mut surfaces.watched) {
            if current != *watched {
                current.iter().for_each(|element| surfaces.resize_watcher.watch(element));
                *watched = current;
            }
        }
        let controls = browser::document().query_selector_all(".stage button, .stage .divider");
        let control_count = controls.map_or(0, |controls| controls.length() as usize);
        if std::mem::replace(&mut surfaces.control_count, control_count) != control_count {
            self.position_stage_controls();
            self.position_second_stage_controls();
        }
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
            self.surfaces.map_size = size(&self.refs.design_map);
            self.surfaces.dashboard_chart_size = size(&self.refs.dashboard_chart);
            self.ui.timeline_size = size(&self.refs.timeline);
            if self.refs.sheet.get().is_some() {
                self.sheets.drawing_size = size(&self.refs.sheet);
            }
            self.ui.compact = self.is_compact();
        }
        changed
    }

    /// Returns whether the playback controls and the timeline share one line.
    pub(super) fn has_single_line_footer(&self) -> bool {
        match self.ui.mode {
            Mode::Welcome | Mode::Embed => true,
            Mode::Story => false,
            // A lesson needs the room for its text and its picture.
            Mode::Workbench if self.ui.lesson.is_some() => true,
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
