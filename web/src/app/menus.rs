//! Renders the open menu.

use super::App;
use crate::context::Context;
use crate::screens::Region;
use crate::shell::menu::popover;
use crate::shell::model::{Menu, OpenMenu};
use crate::shell::top_bar::site_menu;
use crate::verdict::menu::guarantees_menu;
use crate::widgets::dom::{El, fragment};

impl App {
    pub(super) fn view_menu(&self, open: &OpenMenu) -> El {
        let Context { run, ui, dispatch, .. } = &self.cx;
        let body = match &open.menu {
            Menu::Site => site_menu(dispatch),
            Menu::Guarantees => {
                let screen_items = self.view_region(Region::Guarantees);
                guarantees_menu(run, ui, self.stage.renderer.snapshot(), screen_items, dispatch)
            }

            Menu::Lookup => return fragment(),
        };
        popover(open, body, self.stage.menu_locked, dispatch)
    }
}
