//! The inside of an open card: the part's own map and board, drawn by the ordinary stage renderer.

use std::cell::Cell;

use netsplit_lab::present::frame::{FrameUpdate, update_frame};
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::run::design::member_names;
use netsplit_lab::{Experiment, Frame, LegendEntry, NodeFrame};
use yew::NodeRef;

use crate::build::design::page::Page;
use crate::session::intent::selection::Hit;
use crate::session::simulation::Session;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::svg::px;
use crate::workbench::stage::board::view::board_text;
use crate::workbench::stage::model::{StageMsg, StageState};
use crate::workbench::stage::render::{Overlay, Renderer};
use crate::workbench::stage::surfaces::StageCanvases;

/// The number of the part's events to replay per animation frame while it is behind the cursor.
const EVENTS_PER_FRAME: u64 = 4000;
/// The share of the card that a map with machines or tasks needs to keep its labels.
const LARGE_MAP_SHARE: f64 = 0.6;

#[derive(Default)]
pub struct Interior {
    /// The part's name.
    pub part: String,
    /// Whether the part is an existing system. The other parts are shown by [`super::instances`].
    pub has_stage: bool,
    frame: Frame,
    legend: Vec<LegendEntry>,
    renderer: Renderer,
    overlay: Overlay,
    canvases: StageCanvases,
    lower: NodeRef,
    upper: NodeRef,
    /// The size of the canvases in the latest render.
    size: Cell<(f64, f64)>,
    /// The factor by which the map enlarged them in that render.
    zoom: Cell<f64>,
    /// Whether the canvases are out of date, even if the part has not moved.
    is_stale: bool,
    /// Whether the replay had not reached the cursor when the picture was taken.
    is_behind: bool,
}

impl Interior {
    pub fn new(part: String) -> Self {
        Self { part, ..Self::default() }
    }

    /// Takes a new picture of the part.
    pub fn refresh(&mut self, design: &Experiment, stage: &StageState) {
        self.has_stage = member_names(design).any(|name| name == self.part);
        if !self.has_stage {
            return;
        }
        if self.renderer.theme().background != stage.renderer.theme().background {
            self.renderer.set_theme(stage.renderer.theme().clone());
        }
        self.overlay.tool_targets_nodes = stage.partition.as_ref().map(|_| true);
        self.take_snapshot(design);
    }

    fn take_snapshot(&mut self, design: &Experiment) {
        self.is_behind = !design.advance_part(&self.part, EVENTS_PER_FRAME);
        let Some(part) = design.part(&self.part) else { return };
        self.frame = part.frame();
        self.legend = part.instance().legend();
        let snapshot = stage_snapshot(&part, &self.frame, None, &[]);
        let is_map_large = !snapshot.scene.machines.is_empty() || snapshot.scene.stream.is_some();
        self.overlay.framing.map_share = is_map_large.then_some(LARGE_MAP_SHARE);
        self.renderer.set_snapshot(snapshot);
        self.is_stale = true;
    }

    /// Moves the part to the cursor and paints it. Returns whether nodes have moved away from their buttons.
    pub fn draw(&mut self, session: &Session, wall_ms: f64, pixel_ratio: f64) -> bool {
        let design = session.experiment();
        if !self.has_stage {
            return false;
        } else if self.is_behind {
            self.take_snapshot(design);
        } else if self.frame.time != design.now() {
            design.advance_part(&self.part, EVENTS_PER_FRAME);
            if let Some(part) = design.part(&self.part) {
                update_frame(&part, &mut self.frame, FrameUpdate { messages_only: true, message_ids: false });
            }
        } else if !self.is_stale {
            return false;
        }
        let (canvases, size) = ((&self.lower, &self.upper), self.size.get());
        let pixel_ratio = pixel_ratio * self.zoom.get().max(1.0);
        let Some(layers) = self.canvases.layers(canvases, size, pixel_ratio, &mut self.renderer) else {
            return false;
        };
        self.is_stale = false;
        let overlay = &mut self.overlay;
        (overlay.wall_ms, overlay.playing) = (wall_ms, session.playback.playing);
        overlay.reduced_motion = session.playback.reduced_motion;
        overlay.framing.keeps_split = true;
        self.renderer.scale = 1.0;
        let nodes_moved = self.renderer.update_layout(&self.frame, overlay, size);
        self.renderer.draw(&layers, &self.frame, &self.legend, overlay);
        nodes_moved
    }

    /// Renders the canvases at this size, with a transparent button over each server.
    pub fn view(&self, page: &Page<'_>, (width, height): (f64, f64), zoom: f64) -> El {
        self.size.set((width, height));
        self.zoom.set(zoom);
        let button = |node: &NodeFrame| {
            let name = format!("{}.{}", self.part, node.name);
            page.run.node_id(&name)?;
            let bounds = self.renderer.layout.position_of(node.id)?.bounds(2.0);
            let [x, y, width, height] = [bounds.x, bounds.y, bounds.width, bounds.height].map(px);
            let button = page
                .button("build-node", StageMsg::Click(Hit::Node(name.clone())))
                .attr("data-css", format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px"))
                .attr("data-name", name)
                .attr("aria-label", &node.name_in_words);
            Some(button)
        };
        el("div")
            .class("build-interior")
            .attr("data-css", format!("height:{height}px"))
            .child(el("canvas").node_ref(&self.lower).attr("aria-hidden", true))
            .child(el("canvas").node_ref(&self.upper).attr("aria-hidden", true))
            .children(self.frame.nodes.iter().filter(|node| node.is_present()).filter_map(button))
            .child(board_text(self.renderer.snapshot()))
    }
}
