//! Renders the open menu.

use netsplit_lab::i18n::text::raw_message;

use super::App;
use super::shell::island::{IslandKind, island};
use super::shell::run_bar::{rename_form, run_menu, systems_menu};
use crate::play::playback::speed_menu::speed_menu;
use crate::play::verdict::menu::guarantees_menu;
use crate::session::context::Context;
use crate::session::intent::overlay::{Anchor, Menu, OpenMenu};
use crate::session::menu::{MenuBody, popover};
use crate::site::pages::entry::lookup_view;
use crate::site::top_bar::site_menu;
use crate::site::welcome::tabs::more_patterns_menu;
use crate::ui::widgets::dom::{El, fragment};
use crate::workbench::faults::menu::fault_menu;
use crate::workbench::screen::Region;
use crate::workbench::setup::chips::setting_menu;

impl App {
    pub(super) fn view_menu(&self, open: &OpenMenu) -> El {
        let parent =
            open.parent.as_ref().map(|(menu, anchor)| self.view_popover(menu, *anchor, "parent-menu"));
        // A menu that is held ignores clicks.
        let class = if self.stage.menu_locked { "menu held" } else { "menu" };
        fragment().child(parent).child(self.view_popover(&open.menu, open.anchor, class))
    }

    fn view_popover(&self, menu: &Menu, anchor: Anchor, class: &'static str) -> El {
        let Context { run, ui, dispatch, .. } = &self.cx;
        let body = match menu {
            Menu::Site => Some(site_menu(dispatch)),
            Menu::Run => Some(run_menu(run, ui, self.view_region(Region::RunMenu), dispatch)),
            Menu::Rename => Some(rename_form(run, dispatch)),
            Menu::Systems => Some(systems_menu(run, dispatch)),
            Menu::Setting(setting) => {
                let control_for = |setting| island(IslandKind::Settings(vec![setting]), run, dispatch);
                setting_menu(run, ui, setting, control_for, dispatch)
            }
            Menu::Faults(target, page) => {
                let screen_items = self.view_region(Region::TargetMenu(target)).filter(|_| !ui.presenting);
                Some(fault_menu(
                    run,
                    ui,
                    self.stage.renderer.snapshot(),
                    (target, page),
                    screen_items,
                    dispatch,
                ))
            }
            Menu::Speed => speed_menu(run, dispatch),
            Menu::Screen(title_id) => self
                .view_region(Region::Menu(title_id))
                .map(|items| MenuBody::list(raw_message(title_id), items)),
            Menu::ScreenForm(title_id) => self.view_region(Region::Menu(title_id)).map(|content| MenuBody {
                title: raw_message(title_id).to_owned(),
                detail: Some(String::new()),
                content,
            }),
            Menu::Objective(index) => self.view_region(Region::Objective(*index)).map(|content| MenuBody {
                title: raw_message("objective-form").to_owned(),
                detail: Some(String::new()),
                content,
            }),
            Menu::Guarantees => {
                let screen_items = self.view_region(Region::Guarantees);
                Some(guarantees_menu(run, ui, self.stage.renderer.snapshot(), screen_items, dispatch))
            }
            Menu::MorePatterns => Some(more_patterns_menu(&run.catalog, ui, dispatch)),

            Menu::Lookup => {
                let initial_text = self.cx.ui.lookup_typeahead.as_deref().unwrap_or_default();
                return fragment().child(lookup_view(initial_text, dispatch));
            }
        };
        body.map_or_else(fragment, |body| popover(anchor, body, class, dispatch))
    }
}
