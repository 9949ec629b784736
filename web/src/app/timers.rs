//! One-shot timers, for example to hide a toast or to detect a long press.

use gloo_timers::callback::Timeout;
use netsplit_lab::i18n::text::translate;

use super::App;
use super::msg::Msg;
use crate::browser;
use crate::kubernetes::model::ManifestMsg;
use crate::shell::model::Toast;

/// The purpose of a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Hides the toast.
    HideToast,
    /// Opens the context menu after a long press on the stage.
    LongPress,
    /// Enables the context menu's items shortly after the finger that opened it is lifted.
    UnlockMenu,
    /// Shows a notice if a system is still loading.
    LoadingNotice,
    /// Sends the next queued announcement to screen readers.
    Announce,
    /// Saves the run to its history entry. This is debounced, because browsers rate-limit history updates.
    SaveRun,
    /// Checks a long manifest after a pause in typing.
    CheckManifest,
}

/// The delay before a change to the view is saved.
pub const SAVE_DEBOUNCE_MS: f64 = 400.0;

/// The running timers, indexed by [`Timer`].
#[derive(Default)]
pub struct Timers([Option<Timeout>; 7]);

impl App {
    /// Starts a timer, canceling any earlier one of the same kind.
    pub fn start_timer(&mut self, timer: Timer, delay_ms: f64) {
        let dispatch = self.dispatch.clone();
        self.timers.0[timer as usize] =
            Some(Timeout::new(delay_ms as u32, move || dispatch.emit(Msg::TimerFired(timer))));
    }

    /// Handles an expired timer. Returns whether the page needs to render.
    pub(super) fn on_timer(&mut self, timer: Timer) -> bool {
        match timer {
            Timer::HideToast => self.ui.toast.take().is_some(),
            Timer::LongPress => self.on_long_press(),
            Timer::UnlockMenu => std::mem::take(&mut self.stage.menu_locked),
            Timer::Announce => self.ui.announcer.flush(browser::now_ms()),
            Timer::LoadingNotice if self.ui.loading => {
                self.show_toast(Toast::notice(translate("fetch-waits", &[]), 4000.0));
                true
            }
            Timer::LoadingNotice => false,
            Timer::CheckManifest => {
                self.dispatch.emit(ManifestMsg::Check.into());
                false
            }
            Timer::SaveRun => {
                self.save_run_to_history();
                false
            }
        }
    }

    /// Shows a toast, replacing the current one.
    pub fn show_toast(&mut self, toast: Toast) {
        self.start_timer(Timer::HideToast, toast.duration_ms);
        self.ui.toast = Some(toast);
    }
}
