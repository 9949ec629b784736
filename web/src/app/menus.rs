//! Renders the open menu.

use super::App;
use crate::context::Context;
use crate::pages::entry::lookup_view;
use crate::shell::menu::popover;
use crate::shell::model::{Menu, OpenMenu};
use crate::shell::top_bar::site_menu;
use crate::widgets::dom::{El, fragment};

impl App {
    pub(super) fn view_menu(&self, open: &OpenMenu) -> El {
        let Context { dispatch, .. } = &self.cx;
        let body = match &open.menu {
            Menu::Site => site_menu(dispatch),

            Menu::Lookup => {
                let initial_text = self.cx.ui.lookup_typeahead.as_deref().unwrap_or_default();
                return fragment().child(lookup_view(initial_text, dispatch));
            }
        };
        popover(open, body, self.stage.menu_locked, dispatch)
    }
}
