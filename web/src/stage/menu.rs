//! Opens the context menu of a node, box, link or message, on a right click, a long press or the menu key.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent};

use super::boxes;
use crate::app::App;
use crate::browser;
use crate::faults::tool::Hit;

impl App {
    /// Returns whether the browser's own context menu should be suppressed for this event.
    pub fn captures_context_menu(&self, event: &Event) -> bool {
        self.context_menu_target(event).is_some()
    }

    /// Returns the event's target if it is the button of a node or a box, or a canvas, and the run is editable.
    fn context_menu_target(&self, event: &Event) -> Option<Element> {
        let target: Element = event.target()?.dyn_into().ok()?;
        // Only the nodes' buttons have a `data-name`, which is the name of the node.
        let is_on_stage = target.has_attribute("data-name")
            || target.has_attribute("data-box")
            || target.tag_name() == "CANVAS";
        (is_on_stage && self.ui.options.editable).then_some(target)
    }

    /// Handles a `contextmenu` event.
    pub fn on_context_menu(&mut self, event: &Event) {
        let Some(mouse) = event.dyn_ref::<MouseEvent>() else { return };
        let Some(target) = self.context_menu_target(event) else { return };
        let rect = target.get_bounding_client_rect();
        self.stage.cancel_gesture();
        if let Some(name) = target.get_attribute("data-name") {
            self.open_menu_at_button(Some(Hit::Node(name)), &target);
        } else if let Some(index) = target.get_attribute("data-box").and_then(|index| index.parse().ok()) {
            self.open_menu_at_button(boxes::box_by_index(&self.stage.renderer, index), &target);
        } else {
            let (x, y) = (f64::from(mouse.client_x()), f64::from(mouse.client_y()));
            let hit = self.stage.hit_test(&self.run, x - rect.left(), y - rect.top());
            self.open_context_menu(hit, x, y);
        }
    }

    /// Opens the menu at the center of a button, for a request from the keyboard.
    pub fn open_menu_at_button(&mut self, hit: Option<Hit>, button: &Element) {
        let rect = button.get_bounding_client_rect();
        self.open_context_menu(hit, rect.x() + rect.width() / 2.0, rect.y() + rect.height() / 2.0);
    }

    /// Handles the long-press timer, and returns whether that left a menu open.
    pub fn on_long_press(&mut self) -> bool {
        let Some((x, y)) = self.stage.take_long_press() else { return false };
        let rect = self.stage_canvas().map(|canvas| canvas.get_bounding_client_rect());
        let (left, top) = rect.map_or((0.0, 0.0), |rect| (rect.left(), rect.top()));
        self.open_context_menu(self.stage.hit_test(&self.run, x, y), x + left, y + top);
        self.stage.menu.is_some()
    }

    /// Opens and focuses the menu for `hit`, if any, at a point in viewport coordinates.
    fn open_context_menu(&mut self, hit: Option<Hit>, x: f64, y: f64) {
        let Some(hit) = hit else { return };
        self.focus.opener = browser::document().active_element();
        self.focus.pending_selector = Some(".menu button");
        self.stage.open_menu(hit, x, y);
    }
}
