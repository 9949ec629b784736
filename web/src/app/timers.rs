//! What happens after a while: a toast goes, a finger that rests opens a menu.

use gloo_timers::callback::Timeout;
use netsplit_lab::text::say;

use super::App;
use super::msg::Msg;
use crate::browser;
use crate::shell::model::Toast;

/// What a delay is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The toast has been there for long enough.
    HideToast,
    /// A finger has rested on the stage: that means a menu.
    LongPress,
    /// The finger that opened the menu was lifted a moment ago: its entries can be chosen.
    UnlockMenu,
    /// A part of the program is long in coming: a person is told what is being waited for.
    LoadingNotice,
    /// A screen reader has had time for the line before.
    Announce,
    /// How the run is looked at has changed, and has stayed so: a browser takes few notes in a short time.
    SaveRun,
}

/// How long it is waited until a change of the view is kept (ms).
pub const SAVE_DEBOUNCE_MS: f64 = 400.0;

/// The delays that are under way, one of each kind.
#[derive(Default)]
pub struct Timers([Option<Timeout>; 6]);

impl App {
    /// Begins a delay (ms); one of the same kind that is under way is none any more.
    pub fn start_timer(&mut self, due: Timer, ms: f64) {
        let dispatch = self.dispatch.clone();
        self.timers.0[due as usize] =
            Some(Timeout::new(ms as u32, move || dispatch.emit(Msg::TimerFired(due))));
    }

    /// A delay is over. True where something is to be drawn.
    pub(super) fn on_timer(&mut self, due: Timer) -> bool {
        match due {
            Timer::HideToast => self.ui.toast.take().is_some(),
            Timer::LongPress => self.on_long_press(),
            Timer::UnlockMenu => std::mem::take(&mut self.stage.menu_locked),
            Timer::Announce => self.ui.announcer.flush(browser::now_ms()),
            Timer::LoadingNotice if self.ui.loading => {
                self.show_toast(Toast::notice(say("fetch-waits", &[]), 4000.0));
                true
            }
            Timer::LoadingNotice => false,
            Timer::SaveRun => {
                self.save_run_to_history();
                false
            }
        }
    }

    /// Says something at the lower edge, for as long as it lasts.
    pub fn show_toast(&mut self, toast: Toast) {
        self.start_timer(Timer::HideToast, toast.duration_ms);
        self.ui.toast = Some(toast);
    }
}
