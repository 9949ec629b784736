//! Handles input on the stage and draws it for the current frame.

use netsplit_lab::declared::hues_are_shards;
use netsplit_lab::scenario::Target;
use netsplit_lab::text::say;
use wasm_bindgen::JsCast;
use web_sys::{Event, WheelEvent};

use super::model::{GestureResult, PointerInput, PointerPhase, StageMsg};
use super::render::{Layers, Line};
use super::{hit, layout};
use crate::app::App;
use crate::app::timers::Timer;
use crate::browser;
use crate::browser::iframe;
use crate::faults::tool::{ActiveTool, Hit};
use crate::run::actions::RunMsg;
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, Selection, Tab, Toast};
use crate::util::math;

/// A finger that rests so long means the menu (ms).
const LONG: f64 = 500.0;
/// The click that its lifting makes comes within so long (ms).
const LIFT: f64 = 350.0;

impl App {
    /// True where more than the picture changed.
    pub fn on_stage_pointer(&mut self, pointer: PointerInput) -> bool {
        self.needs_redraw = true;
        match pointer.phase {
            PointerPhase::Down | PointerPhase::Move => {
                self.stage.on_pointer_down_or_move(pointer, &self.run.frame);
                if pointer.phase == PointerPhase::Down && pointer.is_touch && self.ui.options.editable {
                    self.start_timer(Timer::LongPress, LONG);
                }
                return false;
            }
            PointerPhase::Up | PointerPhase::Cancel if self.stage.menu_locked => {
                self.start_timer(Timer::UnlockMenu, LIFT)
            }
            PointerPhase::Up | PointerPhase::Cancel => {}
        }
        match self.stage.on_pointer_up(pointer) {
            Some(GestureResult::Click { x, y }) => self.click_stage_at(x, y),
            Some(GestureResult::LineDrawn(line)) => self.draw_partition_line(line),
            Some(GestureResult::LineMoved { fault_index: fault, line }) => {
                self.move_partition_line(fault, line)
            }
            None => return false,
        }
        true
    }

    /// A click at a point of the stage: a node, else a message, else a link, else nothing.
    fn click_stage_at(&mut self, x: f64, y: f64) {
        let hit = self.stage.hit_test(&self.run, x, y);
        if self.stage.tool.is_some() || matches!(hit, Some(Hit::Node(_))) {
            return self.click_target(hit);
        }
        self.ui.selection = match hit {
            Some(Hit::Link { from: a, to: b }) => self
                .run
                .node_id(&a)
                .zip(self.run.node_id(&b))
                .map_or(Selection::None, |(a, b)| Selection::Link(a, b)),
            Some(Hit::Message(_)) => {
                let found = hit::message_at(&self.stage.renderer.message_positions, x, y);
                let found = found.and_then(|at| self.run.frame.messages.get(at));
                found.map_or(Selection::None, |found| {
                    Selection::Message(Box::new(self.run.with_message_id(found)))
                })
            }
            _ => Selection::None,
        };
        if self.ui.selection != Selection::None {
            self.ui.tab = Tab::Inspector;
        }
    }

    /// The names on the smaller side of a line; says so where all are on one side.
    fn partition_target(&mut self, (a, b): Line) -> Option<Target> {
        let parted = hit::smaller_side(&self.stage.renderer.layout, a, b);
        let named = parted.iter().filter_map(|at| self.run.frame.nodes.get(*at));
        let names: Vec<String> = named.map(|node| node.name.clone()).collect();
        if names.is_empty() {
            self.show_toast(Toast::notice(say("aim-parts-nothing", &[]), 4000.0));
            return None;
        }
        Some(Target::Groups(vec![names]))
    }

    /// The line of a partition was drawn elsewhere: the run is made again with the nodes that it parts now.
    fn move_partition_line(&mut self, index: usize, line: Line) {
        let fault = self.run.session.as_ref().and_then(|session| session.fault(index));
        let (Some(mut fault), Some(target)) = (fault, self.partition_target(line)) else { return };
        fault.target = target;
        let line = self.stage.line_to_layout(line);
        let done = self.run.update(RunMsg::ReplaceFault { index, fault });
        if done.toast.is_none() {
            self.stage.overlay.drawn_lines.insert(index, line);
        }
        self.apply_effects(done);
    }

    /// A line was drawn with the armed tool.
    fn draw_partition_line(&mut self, line: Line) {
        let Some(target) = self.partition_target(line) else { return };
        let Some(fault) = self.stage.tool.as_ref().map(|active_tool| active_tool.fault_on(target)) else {
            return;
        };
        self.update_run(RunMsg::InjectFault(fault), Some(self.stage.line_to_layout(line)));
    }

    /// The wheel magnifies what is under the pointer.
    pub fn on_stage_wheel(&mut self, event: &Event) {
        let Some(wheel) = event.dyn_ref::<WheelEvent>() else { return };
        let Some(canvas) = self.stage_canvas().filter(|_| self.captures_wheel(event)) else { return };
        let rect = canvas.get_bounding_client_rect();
        let at = (f64::from(wheel.client_x()) - rect.left(), f64::from(wheel.client_y()) - rect.top());
        // A line is about 16 px; a page counts as a few lines.
        let unit = [1.0, 16.0, 100.0][wheel.delta_mode().min(2) as usize];
        let by = (wheel.delta_y() * unit).clamp(-240.0, 240.0);
        self.stage.zoom(at, math::pow(2.0, -by / 300.0));
        self.needs_redraw = true;
    }

    /// Whether the wheel means something here: in somebody else's page it scrolls that page, alone in an embed, and
    /// until it is clicked in the whole page.
    pub fn captures_wheel(&self, event: &Event) -> bool {
        let own = self.ui.mode != Mode::Embed && !iframe::host_owns_wheel();
        own || event.dyn_ref::<WheelEvent>().is_some_and(|wheel| wheel.ctrl_key() || wheel.meta_key())
    }

    /// Something with the stage.
    pub fn update_stage(&mut self, msg: StageMsg) {
        match msg {
            StageMsg::Click(hit) => self.click_target(hit),
            StageMsg::SelectTool(_) => {
                self.update_tool(msg);
                if self.stage.tool.is_some() {
                    self.ui.dialog = None;
                }
            }
            _ => self.update_tool(msg),
        }
    }

    /// Something with the armed tool, and the fault that it comes to.
    fn update_tool(&mut self, msg: StageMsg) {
        if let Some(fault) = self.stage.update(msg, &self.run) {
            self.update_run(RunMsg::InjectFault(fault), None);
        }
    }

    /// A click on something, or on nothing.
    pub fn click_target(&mut self, hit: Option<Hit>) {
        if self.stage.tool.is_some() {
            return self.update_tool(StageMsg::Click(hit));
        }
        let Some(Hit::Node(name)) = hit else { return };
        if let Some(node) = self.run.node_id(&name) {
            (self.ui.selection, self.ui.tab) = (Selection::Node(node), Tab::Inspector);
            if self.ui.mode == Mode::Workbench && browser::media_matches("(max-width: 599px)") {
                self.ui.drawer = Drawer::Analysis;
            }
        }
    }

    /// The size that a stage is laid out for (px), and the device pixels for each: before an audience a small one is drawn
    /// large.
    pub fn stage_layout_size(&self, (width, height): (f64, f64), nodes: usize) -> ((f64, f64), f64) {
        let scale = if self.ui.presenting { layout::presentation_scale((width, height), nodes) } else { 1.0 };
        ((width / scale, height / scale), self.surfaces.pixel_ratio * scale)
    }

    pub fn draw_stage(&mut self, wall: f64) {
        let ((width, height), ratio) =
            self.stage_layout_size(self.surfaces.stage_size, self.run.frame.nodes.len());
        if width < 2.0 || height < 2.0 {
            // A sheet lies over the stage; time goes on being shown.
            return self.draw_time_indicators();
        }
        let canvases = (&self.refs.stage_lower, &self.refs.stage_upper);
        let Some((below, above)) = self.surfaces.stage.contexts(canvases, (width, height), ratio) else {
            return;
        };
        let (stage_state, selection) = (&mut self.stage, &self.ui.selection);
        let over = &mut stage_state.overlay;
        (over.wall_ms, over.presenting) = (wall, self.ui.presenting);
        stage_state.renderer.scale = ratio / self.surfaces.pixel_ratio;
        (over.selected_node, over.selected_link, over.selected_message) = match selection {
            Selection::Node(id) => (Some(*id), None, None),
            Selection::Link(a, b) => (None, Some((*a, *b)), None),
            Selection::Message(message) => (None, None, Some(message.clone())),
            _ => (None, None, None),
        };
        let unfinished_lesson =
            self.ui.lesson.as_ref().filter(|active_lesson| active_lesson.goal_reached_at.is_none());
        over.picked_nodes = match (&stage_state.tool, unfinished_lesson) {
            (Some(active_tool), _) => active_tool.picked_nodes.clone(),
            (None, Some(active_lesson)) => active_lesson.step().look_at.clone(),
            (None, None) => Vec::new(),
        };
        over.tool_targets_nodes = stage_state.tool.as_ref().map(ActiveTool::targets_nodes);
        let moved = stage_state.renderer.update_layout(&self.run.frame, width, height);
        if let Some(session) = self.run.session.as_ref() {
            over.hues_are_shards = hues_are_shards(&session.scenario);
            over.reduced_motion = session.playback.reduced_motion;
            let layers = Layers { lower: below, upper: above, width, height, pixel_ratio: ratio };
            stage_state.renderer.draw(&layers, &self.run.frame, &session.legend, over);
        }
        // Before any element moves: to set a canvas's font, the browser computes the styles that have changed.
        self.draw_time_indicators();
        if moved || self.needs_redraw || !self.surfaces.stage.buttons_placed {
            self.position_node_buttons(".half:first-child", &self.stage.renderer);
            self.position_welcome_pointer();
            self.surfaces.stage.buttons_placed = true;
        }
    }
}
