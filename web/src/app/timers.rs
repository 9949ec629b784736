//! One-shot timers, for example to hide a toast or to save the run.

use gloo_timers::callback::Timeout;
use netsplit_lab::i18n::text::translate;
use netsplit_on_demand::{on_demand, part};
use yew::Callback;

use super::App;
use super::msg::Msg;
use crate::session::context::Timer;
use crate::session::intent::Intent;
use crate::session::intent::overlay::{Toast, ToastKind};
use crate::session::navigation::history::save_run_to_history;
use crate::ui::browser;
use crate::workbench::screen::Input;

/// The running timers, indexed by [`Timer`].
#[derive(Default)]
pub struct Timers([Option<Timeout>; 7]);

impl Timers {
    /// Starts a timer, canceling any earlier one of the same kind.
    pub fn start(&mut self, timer: Timer, delay_ms: f64, dispatch: Callback<Intent>) {
        self.0[timer as usize] =
            Some(Timeout::new(delay_ms as u32, move || dispatch.emit(Msg::TimerFired(timer).into())));
    }
}

impl App {
    /// Handles an expired timer. Returns whether the page needs to render.
    pub(super) fn on_timer(&mut self, timer: Timer) -> bool {
        match timer {
            Timer::HideToast => self.cx.ui.toast.take().is_some(),
            Timer::UnlockMenu => std::mem::take(&mut self.stage.menu_locked),
            Timer::Announce => self.cx.ui.announcer.flush(browser::now_ms()),
            Timer::LoadingNotice if !self.cx.ui.awaited_parts.is_empty() => {
                self.cx.show_toast(Toast {
                    kind: ToastKind::Loading,
                    ..Toast::notice(translate("fetch-waits", &[]), 4000.0)
                });
                true
            }
            Timer::LoadingNotice => false,
            Timer::ResumeExport => {
                let export = self.trace_export.take();
                self.trace_export =
                    export.and_then(|export| on_demand!(part::PANELS, export.resume(&mut self.cx)));
                true
            }
            Timer::TypingPause => {
                if let Some(msg) = self.screens.translate_input(Input::TypingPause, &self.cx.ui) {
                    self.cx.dispatch.emit(msg);
                }
                false
            }
            Timer::SaveRun => {
                save_run_to_history(&self.cx);
                false
            }
        }
    }
}
