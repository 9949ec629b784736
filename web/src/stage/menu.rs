//! The menu of what can be done to a node, a link or a message: by the right button, a long press, or its key.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, MouseEvent};

use crate::app::App;
use crate::browser;
use crate::faults::tool::Hit;

impl App {
    /// Whether there is a menu where the browser would show its own one.
    pub fn captures_context_menu(&self, event: &Event) -> bool {
        self.context_menu_target(event).is_some()
    }

    /// The node or the canvas that a menu is asked for.
    fn context_menu_target(&self, event: &Event) -> Option<Element> {
        let target: Element = event.target()?.dyn_into().ok()?;
        let known = target.has_attribute("data-name") || target.tag_name() == "CANVAS";
        (known && self.ui.options.editable).then_some(target)
    }

    /// The browser would show its own menu now.
    pub fn on_context_menu(&mut self, event: &Event) {
        let (Some(mouse), Some(target)) = (event.dyn_ref::<MouseEvent>(), self.context_menu_target(event))
        else {
            return;
        };
        let (mut x, mut y) = (f64::from(mouse.client_x()), f64::from(mouse.client_y()));
        let hit = match target.get_attribute("data-name") {
            Some(name) => {
                // By the keyboard, on the node in focus.
                let rect = target.get_bounding_client_rect();
                (x, y) = (rect.x() + rect.width() / 2.0, rect.y() + rect.height() / 2.0);
                Some(Hit::Node(name))
            }
            None => {
                let rect = target.get_bounding_client_rect();
                self.stage.hit_test(&self.run, x - rect.left(), y - rect.top())
            }
        };
        self.stage.cancel_gesture();
        self.open_context_menu(hit, x, y);
    }

    /// A finger that rests on something opens its menu. True then.
    pub fn on_long_press(&mut self) -> bool {
        let Some((x, y)) = self.stage.take_long_press() else { return false };
        let rect = self.stage_canvas().map(|canvas| canvas.get_bounding_client_rect());
        let (left, top) = rect.map_or((0.0, 0.0), |rect| (rect.left(), rect.top()));
        self.open_context_menu(self.stage.hit_test(&self.run, x, y), x + left, y + top);
        self.stage.menu.is_some()
    }

    fn open_context_menu(&mut self, hit: Option<Hit>, x: f64, y: f64) {
        let Some(hit) = hit else { return };
        self.focus.opener = browser::document().active_element();
        self.focus.pending_selector = Some(".menu button");
        self.stage.open_menu(hit, x, y);
    }
}
