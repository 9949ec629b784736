//! Handles input on the stage and draws it for the current frame.
//!
//! A *tool* is a kind of fault that the user has chosen, and now aims by clicking or by drawing a line.

use netsplit_lab::catalog::defaults::hues_are_shards;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::Target;
use wasm_bindgen::JsCast;
use web_sys::{Event, WheelEvent};

use super::model::{GestureResult, PointerInput, PointerPhase, StageMsg};
use super::render::Line;
use super::{hit, layout, wheel};
use crate::app::App;
use crate::app::timers::Timer;
use crate::browser;
use crate::browser::iframe;
use crate::faults::tool::{ActiveTool, Hit};
use crate::run::actions::RunMsg;
use crate::shell::mode::Mode;
use crate::shell::model::{Drawer, Selection, Tab, Toast};

/// How long a finger has to stay down to open the context menu.
const LONG_PRESS_MS: f64 = 500.0;
/// How long the menu stays locked after the finger is lifted, to ignore the click that the browser then sends.
const MENU_UNLOCK_DELAY_MS: f64 = 350.0;
const NOTICE_DURATION_MS: f64 = 4000.0;
/// The height of the stage from which the welcome screen shows the board, in CSS pixels. `boot.css` has it too.
const MIN_WELCOME_HEIGHT_FOR_BOARD: f64 = 480.0;
/// The same for a lesson while a tool is active, and while the `kubectl` console is open.
const MIN_HEIGHT_FOR_TOOL_AND_BOARD: f64 = 340.0;

impl App {
    /// Handles a pointer event. Returns whether the DOM has to be rendered, in addition to the canvases.
    pub fn on_stage_pointer(&mut self, pointer: PointerInput) -> bool {
        if matches!(pointer.phase, PointerPhase::Down | PointerPhase::Move) {
            self.stage.view_changed = true;
            self.stage.on_pointer_down_or_move(pointer, &self.run.frame);
            if pointer.phase == PointerPhase::Down && pointer.is_touch && self.ui.options.editable {
                self.start_timer(Timer::LongPress, LONG_PRESS_MS);
            }
            return false;
        }
        self.needs_redraw = true;
        if self.stage.menu_locked {
            self.start_timer(Timer::UnlockMenu, MENU_UNLOCK_DELAY_MS);
        }
        match self.stage.on_pointer_up(pointer) {
            Some(GestureResult::Click { x, y }) => self.click_stage_at(x, y),
            Some(GestureResult::LineDrawn(line)) => self.inject_partition(line),
            Some(GestureResult::LineMoved { fault_index, line }) => {
                self.move_partition_line(fault_index, line)
            }
            Some(GestureResult::DividerMoved) => {}
            None => return false,
        }
        true
    }

    /// Passes a click to the active tool, or selects the object at that point.
    fn click_stage_at(&mut self, x: f64, y: f64) {
        let hit = self.stage.hit_test(&self.run, x, y);
        if self.stage.tool.is_some() || matches!(hit, Some(Hit::Node(_))) {
            return self.click_target(hit);
        }
        self.ui.selection = match hit {
            Some(Hit::Link { from, to }) => match (self.run.node_id(&from), self.run.node_id(&to)) {
                (Some(from), Some(to)) => Selection::Link(from, to),
                _ => Selection::None,
            },
            Some(Hit::Message(_)) => {
                let index = hit::message_at(&self.stage.renderer.message_positions, x, y);
                match index.and_then(|index| self.run.frame.messages.get(index)) {
                    Some(message) => Selection::Message(Box::new(self.run.with_message_id(message))),
                    None => Selection::None,
                }
            }
            // A click on a node was handled above.
            Some(Hit::Node(_) | Hit::Box(_)) | None => Selection::None,
        };
        if self.ui.selection != Selection::None {
            self.ui.tab = Tab::Inspector;
        }
    }

    /// Returns the nodes on the smaller side of a line as a fault target. Shows a notice if there are none.
    fn partition_target(&mut self, (start, end): Line) -> Option<Target> {
        let indices = hit::smaller_side(&self.stage.renderer.layout, start, end);
        let nodes = indices.iter().filter_map(|index| self.run.frame.nodes.get(*index));
        let names: Vec<String> = nodes.map(|node| node.name.clone()).collect();
        if names.is_empty() {
            self.show_toast(Toast::notice(translate("aim-parts-nothing", &[]), NOTICE_DURATION_MS));
            return None;
        }
        Some(Target::Groups(vec![names]))
    }

    /// Changes an existing partition to separate the nodes along a new line.
    fn move_partition_line(&mut self, fault_index: usize, line: Line) {
        let fault = self.run.session.as_ref().and_then(|session| session.fault(fault_index));
        let (Some(mut fault), Some(target)) = (fault, self.partition_target(line)) else { return };
        fault.target = target;
        let line = self.stage.line_to_layout(line);
        let effects = self.run.update(RunMsg::ReplaceFault { index: fault_index, fault });
        // A toast means that the edit was rejected.
        if effects.toast.is_none() {
            self.stage.overlay.drawn_lines.insert(fault_index, line);
        }
        self.apply_effects(effects);
    }

    /// Injects the active tool's fault along a line that the user drew.
    fn inject_partition(&mut self, line: Line) {
        let Some(target) = self.partition_target(line) else { return };
        let Some(fault) = self.stage.tool.as_ref().map(|tool| tool.fault_on(target)) else { return };
        self.update_run(RunMsg::InjectFault(fault), Some(self.stage.line_to_layout(line)));
    }

    /// Zooms around the pointer.
    pub fn on_stage_wheel(&mut self, event: &Event) {
        let Some(wheel_event) = event.dyn_ref::<WheelEvent>() else { return };
        let Some(canvas) = self.stage_canvas().filter(|_| self.captures_wheel(event)) else { return };
        let rect = canvas.get_bounding_client_rect();
        let x = f64::from(wheel_event.client_x()) - rect.left();
        let y = f64::from(wheel_event.client_y()) - rect.top();
        let (_, delta_y) = wheel::delta_in_pixels(wheel_event);
        self.stage.zoom((x, y), wheel::zoom_factor(delta_y));
        self.stage.view_changed = true;
    }

    /// Returns whether a wheel event should zoom instead of scrolling the page.
    ///
    /// With Ctrl or Cmd held, it always zooms. Otherwise it scrolls the host page in an embed, and also when
    /// the full app is in an iframe that the user has not clicked yet.
    pub fn captures_wheel(&self, event: &Event) -> bool {
        let target = event.target().and_then(|target| target.dyn_into().ok());
        if target.is_some_and(|target| browser::is_inside(&target, ".dashboard")) {
            return false;
        }
        let owns_wheel = self.ui.mode != Mode::Embed && !iframe::host_owns_wheel();
        owns_wheel || event.dyn_ref::<WheelEvent>().is_some_and(|event| event.ctrl_key() || event.meta_key())
    }

    /// Handles a click, tool or zoom message.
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

    /// Passes a message to the stage's model, and injects the resulting fault, if any.
    fn update_tool(&mut self, msg: StageMsg) {
        if let Some(fault) = self.stage.update(msg, &self.run) {
            self.update_run(RunMsg::InjectFault(fault), None);
        }
    }

    /// Passes a click to the active tool. Without a tool, a click on a node opens it in the inspector, and
    /// one on a box's button opens its menu.
    pub fn click_target(&mut self, hit: Option<Hit>) {
        if self.stage.tool.is_some() {
            return self.update_tool(StageMsg::Click(hit));
        }
        if let (Some(Hit::Box(_)), Some(button)) = (&hit, browser::focused_element()) {
            return self.open_menu_at_button(hit, &button);
        }
        let Some(Hit::Node(name)) = hit else { return };
        if let Some(id) = self.run.node_id(&name) {
            self.ui.selection = Selection::Node(id);
            self.ui.tab = Tab::Inspector;
            // On a phone, the inspector is in a drawer.
            if self.ui.mode == Mode::Workbench && browser::media_matches("(max-width: 599px)") {
                self.ui.drawer = Drawer::Analysis;
            }
        }
    }

    /// Returns `(size, pixel_ratio)`: the size for which a stage is laid out, and the number of device pixels
    /// per layout pixel. Presentation mode lays out a smaller stage and scales it up.
    pub fn stage_layout_size(&self, (width, height): (f64, f64)) -> ((f64, f64), f64) {
        let has_board = !self.hides_board();
        let scale =
            if self.ui.presenting { layout::presentation_scale((width, height), has_board) } else { 1.0 };
        ((width / scale, height / scale), self.surfaces.pixel_ratio * scale)
    }

    /// Returns whether the map has the stage to itself.
    fn hides_board(&self) -> bool {
        let has_room = match self.ui.mode {
            Mode::Welcome => self.surfaces.stage_size.1 >= MIN_WELCOME_HEIGHT_FOR_BOARD,
            // On a phone, a learner needs the whole stage to select nodes. An open console leaves little of it.
            Mode::Workbench
                if (self.ui.lesson.is_some() && self.stage.tool.is_some()) || self.has_open_console() =>
            {
                !self.stage.board.is_folded && self.surfaces.stage_size.1 >= MIN_HEIGHT_FOR_TOOL_AND_BOARD
            }
            Mode::Workbench => !self.stage.board.is_folded || self.ui.narrates(&self.run),
            Mode::Story | Mode::Embed => true,
        };
        !has_room || self.ui.sheet.is_some()
    }

    /// Draws the main stage and the time indicators, and moves the node buttons if necessary.
    pub fn draw_stage(&mut self, wall_ms: f64) {
        let ((width, height), pixel_ratio) = self.stage_layout_size(self.surfaces.stage_size);
        if width < 2.0 || height < 2.0 {
            // A sheet, such as an explanation of a violation, has replaced the stage. The clock and the
            // playhead are still visible.
            return self.draw_time_indicators();
        }
        self.update_overlay(wall_ms);
        let renderer = &mut self.stage.renderer;
        let canvases = (&self.refs.stage_lower, &self.refs.stage_upper);
        let Some(layers) = self.surfaces.stage.layers(canvases, (width, height), pixel_ratio, renderer)
        else {
            return;
        };
        renderer.scale = pixel_ratio / self.surfaces.pixel_ratio;
        let nodes_moved = renderer.update_layout(&self.run.frame, &self.stage.overlay, (width, height));
        if let Some(session) = self.run.session.as_ref() {
            renderer.draw(&layers, &self.run.frame, &session.legend, &self.stage.overlay);
        }
        // Draw these before moving any element, because setting a canvas's font flushes pending style changes.
        self.draw_time_indicators();
        let view_changed = std::mem::take(&mut self.stage.view_changed);
        if nodes_moved || view_changed || self.needs_redraw || !self.surfaces.stage.buttons_placed {
            self.position_stage_controls();
            self.surfaces.stage.buttons_placed = true;
        }
    }

    /// Copies the UI state that affects drawing into the overlay.
    fn update_overlay(&mut self, wall_ms: f64) {
        let dashboard = self.run.dashboard.as_ref().map(|dashboard| dashboard.placement).unwrap_or_default();
        self.stage.overlay.framing.panel = dashboard.area;
        self.stage.overlay.framing.hides_board = self.hides_board() || dashboard.replaces_board;
        let overlay = &mut self.stage.overlay;
        overlay.wall_ms = wall_ms;
        let board = &self.stage.board;
        let is_welcome = self.ui.mode == Mode::Welcome;
        let narrates = self.ui.narrates(&self.run);
        overlay.shows_handles = self.ui.options.editable && !narrates && !self.ui.presenting;
        overlay.framing.stacks = board.is_adjustable || is_welcome;
        overlay.framing.map_share = board.map_share.filter(|_| board.is_adjustable);
        overlay.selected_node = None;
        overlay.selected_link = None;
        overlay.selected_message = None;
        match &self.ui.selection {
            Selection::Node(id) => overlay.selected_node = Some(*id),
            Selection::Link(from, to) => overlay.selected_link = Some((*from, *to)),
            Selection::Message(message) => overlay.selected_message = Some(message.clone()),
            _ => {}
        }
        let unfinished_lesson = self.ui.lesson.as_ref().filter(|lesson| lesson.goal_reached_at.is_none());
        // Highlight the tool's targets, or else the nodes that the lesson's current step points out.
        (overlay.picked_nodes, overlay.lesson_nodes) = match (&self.stage.tool, unfinished_lesson) {
            (Some(tool), _) => (tool.picked_nodes.clone(), Vec::new()),
            (None, Some(lesson)) => (Vec::new(), lesson.step().look_at.clone()),
            (None, None) => Default::default(),
        };
        overlay.tool_targets_nodes = self.stage.tool.as_ref().map(ActiveTool::targets_nodes);
        if let Some(session) = self.run.session.as_ref() {
            overlay.hues_are_shards = hues_are_shards(&session.scenario);
            overlay.reduced_motion = session.playback.reduced_motion;
            // At a story's moments, the picture has the layout that the story's tests have checked.
            overlay.framing.keeps_split = !narrates || (session.playback.playing && !session.is_resting());
        }
    }
}
