//! Creates each screen when it is first needed, and passes it its messages.

use super::registry::SCREENS;
use crate::session::context::Context;
use crate::session::context::ui::Ui;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::run::screen_layout::ScreenLayout;
use crate::ui::browser;
use crate::workbench::screen::{Input, Screen, Stages};

/// The screens that have been created so far, in the order of [`SCREENS`].
#[derive(Default)]
pub(crate) struct Screens([Option<Box<dyn Screen>>; SCREENS.len()]);

impl Screens {
    pub fn iter(&self) -> impl Iterator<Item = &dyn Screen> {
        self.0.iter().flatten().map(Box::as_ref)
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = &mut Box<dyn Screen>> {
        self.0.iter_mut().flatten()
    }

    fn get_or_create(&mut self, index: usize) -> &mut Box<dyn Screen> {
        self.0[index].get_or_insert_with(SCREENS[index].create)
    }

    /// Passes a message to the screen that it belongs to.
    pub fn update(&mut self, msg: &dyn FeatureMsg, stages: &Stages<'_>, cx: &mut Context) {
        match SCREENS.iter().position(|screen| (screen.handles)(msg)) {
            Some(index) => self.get_or_create(index).update(msg, stages, cx),
            None => browser::log_to_console("error", "netsplit: no screen handles this message"),
        }
    }

    /// Creates the screens that the run needs, and refreshes all of them.
    pub fn refresh(&mut self, stages: &Stages<'_>, cx: &mut Context) {
        for (index, screen) in SCREENS.iter().enumerate() {
            if (screen.applies_to)(cx) {
                self.get_or_create(index);
            }
        }
        cx.run.screen_layout = ScreenLayout::default();
        for screen in self.iter_mut() {
            screen.refresh(stages, cx);
        }
    }

    /// Returns the message of the first screen that responds to an input.
    pub fn translate_input(&self, input: Input<'_>, ui: &Ui) -> Option<Intent> {
        self.iter().find_map(|screen| screen.translate_input(input, ui))
    }
}
