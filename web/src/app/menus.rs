//! Renders the open menu.

use super::App;
use crate::context::Context;
use crate::shell::menu::popover;
use crate::shell::model::{Menu, OpenMenu};
use crate::shell::top_bar::site_menu;
use crate::welcome::tabs::more_patterns_menu;
use crate::widgets::dom::{El, fragment};

impl App {
    pub(super) fn view_menu(&self, open: &OpenMenu) -> El {
        let Context { run, dispatch, .. } = &self.cx;
        let body = match &open.menu {
            Menu::Site => site_menu(dispatch),
            Menu::MorePatterns => more_patterns_menu(run, dispatch),

            Menu::Lookup => return fragment(),
        };
        popover(open, body, self.stage.menu_locked, dispatch)
    }
}
