//! What happens after a while: a toast goes, a finger that rests opens a menu.

use gloo_timers::callback::Timeout;
use netsplit_lab::text::say;

use super::{App, Msg};
use crate::browser;
use crate::model::ui::Toast;

/// What a delay is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Due {
    /// The toast has been there for long enough.
    Toast,
    /// A finger has rested on the stage: that means a menu.
    Rest,
    /// The finger that opened the menu was lifted a moment ago: its entries can be chosen.
    Lift,
    /// A part of the program is long in coming: a person is told what is being waited for.
    Wait,
    /// A screen reader has had time for the line before.
    Line,
    /// How the run is looked at has changed, and has stayed so: a browser takes few notes in a short time.
    Keep,
}

/// How long it is waited until a change of the view is kept (ms).
pub(super) const KEEP: f64 = 400.0;

/// The delays that are under way, one of each kind.
#[derive(Default)]
pub(super) struct Delays([Option<Timeout>; 6]);

impl App {
    /// Begins a delay (ms); one of the same kind that is under way is none any more.
    pub(super) fn after(&mut self, due: Due, ms: f64) {
        let on = self.on.clone();
        self.delays.0[due as usize] = Some(Timeout::new(ms as u32, move || on.emit(Msg::Due(due))));
    }

    /// A delay is over. True where something is to be drawn.
    pub(super) fn due(&mut self, due: Due) -> bool {
        match due {
            Due::Toast => self.ui.toast.take().is_some(),
            Due::Rest => self.rested(),
            Due::Lift => std::mem::take(&mut self.scene.held),
            Due::Line => self.ui.speaker.speak(browser::wall()),
            Due::Wait if self.ui.waiting => {
                self.toast(Toast::new(say("fetch-waits", &[]), false, 4000.0));
                true
            }
            Due::Wait => false,
            Due::Keep => {
                self.keep_run();
                false
            }
        }
    }

    /// Says something at the lower edge, for as long as it lasts.
    pub(super) fn toast(&mut self, toast: Toast) {
        self.after(Due::Toast, toast.lasts);
        self.ui.toast = Some(toast);
    }
}
