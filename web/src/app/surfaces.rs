//! What the page draws on: its elements, their canvases and sizes, and where the nodes' buttons are.

use web_sys::{CanvasRenderingContext2d as Canvas, Element};
use yew::NodeRef;

use super::App;
use super::readouts::ReadOuts;
use crate::browser::{self, Sizes, Surface};
use crate::model::face::Face;
use crate::stage::draw::Stage;

/// A projector's page: what is said is said in one line.
pub(super) const LOW: &str = "(max-height:699px) and (min-width:600px)";

/// Elements that are written to directly.
#[derive(Clone, Default)]
pub struct Refs {
    /// The whole page.
    pub root: NodeRef,
    /// The stage's lower canvas.
    pub canvas: NodeRef,
    /// Its upper one.
    pub above: NodeRef,
    /// The time read-out.
    pub clock: NodeRef,
    /// The playhead: a canvas over the lanes, or an element on the strip.
    pub head: NodeRef,
    /// The lanes.
    pub lanes: NodeRef,
    /// The open sheet's drawing.
    pub sheet: NodeRef,
    /// The compared run's stage: its lower canvas and its upper one.
    pub canvas_beside: NodeRef,
    /// Its upper one.
    pub above_beside: NodeRef,
    /// The small stage that shows what a goal looks like: its lower canvas and its upper one.
    pub aim: NodeRef,
    /// Its upper one.
    pub aim_above: NodeRef,
    /// The event log's list.
    pub log: NodeRef,
    /// The space-time diagram's canvas.
    pub diagram: NodeRef,
    /// The cursor's line on it.
    pub now: NodeRef,
}

/// A stage's two canvases.
#[derive(Default)]
pub(super) struct Canvases {
    below: Surface,
    above: Surface,
    /// The nodes' buttons lie over their pictures, and how many nodes had one when they were put there.
    pub(super) placed: bool,
    buttons: usize,
}

impl Canvases {
    /// Contexts of the lower and the upper one, so large (px).
    pub(super) fn fit(
        &mut self,
        (below, above): (&NodeRef, &NodeRef),
        size: (f64, f64),
        ratio: f64,
    ) -> Option<(Canvas, Canvas)> {
        let (below, _) = self.below.fit(below, size, ratio)?;
        let (above, _) = self.above.fit(above, size, ratio)?;
        Some((below.clone(), above.clone()))
    }

    /// The page was made anew, with so many nodes: they may have got other buttons.
    fn made(&mut self, nodes: usize) {
        self.placed &= std::mem::replace(&mut self.buttons, nodes) == nodes;
    }
}

/// What the page draws on.
pub(super) struct Glass {
    /// Device pixels for a CSS pixel, as of the latest picture.
    pub(super) ratio: f64,
    pub(super) canvases: Canvases,
    pub(super) canvases_beside: Canvases,
    pub(super) canvases_aim: Canvases,
    pub(super) read_outs: ReadOuts,
    /// The entry page's own first picture (`first.html`), while it is there.
    pub(super) still: Option<Element>,
    /// Sizes of the stage, of the compared run's, and of the clock (px).
    pub(super) stage: (f64, f64),
    pub(super) beside: (f64, f64),
    pub(super) clock: (f64, f64),
    sizes: Sizes,
    /// The elements whose sizes are watched besides the stage's.
    watched: [Option<Element>; 3],
}

impl Default for Glass {
    fn default() -> Self {
        Self {
            ratio: 1.0,
            canvases: Canvases::default(),
            canvases_beside: Canvases::default(),
            canvases_aim: Canvases::default(),
            read_outs: ReadOuts::default(),
            still: browser::document().query_selector(".boot.first").ok().flatten(),
            stage: (0.0, 0.0),
            beside: (0.0, 0.0),
            clock: (0.0, 0.0),
            sizes: Sizes::new(),
            watched: Default::default(),
        }
    }
}

impl Glass {
    /// Watches the size of an element for as long as the page lives.
    pub(super) fn watch(&self, element: &Element) {
        self.sizes.watch(element);
    }
}

impl App {
    /// The page was made anew: elements may be others.
    pub(super) fn glaze(&mut self) {
        let Self { refs, glass, .. } = self;
        let now = [&refs.lanes, &refs.canvas_beside, &refs.sheet].map(NodeRef::cast::<Element>);
        for (now, known) in now.into_iter().zip(&mut glass.watched) {
            if now != *known {
                now.iter().for_each(|element| glass.sizes.watch(element));
                *known = now;
            }
        }
        let count =
            |frame: &netsplit_lab::Frame| frame.nodes.iter().filter(|node| node.status != "absent").count();
        glass.canvases.made(count(&self.run.frame));
        glass.canvases_beside.made(count(&self.compared.frame));
    }

    /// Sizes are asked for only where one changed. True then.
    pub(super) fn resized(&mut self) -> bool {
        let changed = self.glass.sizes.changed();
        if changed {
            let size = |of: &NodeRef| of.cast::<Element>().as_ref().map_or((0.0, 0.0), browser::size);
            self.glass.stage = size(&self.refs.canvas);
            self.glass.clock = size(&self.refs.clock);
            self.glass.beside = size(&self.refs.canvas_beside);
            self.ui.lanes = size(&self.refs.lanes);
            self.scene.stage.under = browser::covered(".palette", ".half:first-child .stage");
            if self.refs.sheet.get().is_some() {
                self.sheets.size = size(&self.refs.sheet);
            }
            self.ui.slim = self.is_slim();
        }
        changed
    }

    /// The nodes' buttons lie over their pictures, in this half of the page.
    pub(super) fn place_buttons(&self, half: &str, stage: &Stage) {
        let Some(root) = self.refs.root.cast::<Element>() else { return };
        let Ok(list) = root.query_selector_all(&format!("{half} .nodes button")) else { return };
        for at in 0..list.length() {
            let Some(button) = list.get(at).and_then(|n| wasm_bindgen::JsCast::dyn_into::<Element>(n).ok())
            else {
                continue;
            };
            let id = button.get_attribute("data-node").and_then(|id| id.parse::<u32>().ok());
            let Some(place) = id.and_then(|id| stage.layout.of(id)) else { continue };
            let scale = stage.scale;
            let least = if stage.layout.width * scale < 600.0 { 36.0 } else { 16.0 };
            let size = f64::max((place.r * 2.0 + 6.0) * scale, least);
            browser::style(&button, "left", &format!("{:.1}px", place.x * scale - size / 2.0));
            browser::style(&button, "top", &format!("{:.1}px", place.y * scale - size / 2.0));
            browser::style(&button, "width", &format!("{size:.1}px"));
            browser::style(&button, "height", &format!("{size:.1}px"));
        }
    }

    /// Transport and time line share a line.
    pub(super) fn oneline(&self) -> bool {
        match self.ui.face {
            Face::First | Face::Embed => true,
            Face::Story => false,
            // Two runs have twice as many lanes, and on a low page no room for them.
            Face::Full if self.run.compared() => browser::matches(LOW),
            Face::Full => browser::matches("(max-height:559px) and (min-width:600px)"),
        }
    }

    /// No room, or no need, for the whole time line.
    pub(super) fn is_slim(&self) -> bool {
        self.oneline() || self.ui.face == Face::Story || browser::matches("(max-width:599px)")
    }
}
