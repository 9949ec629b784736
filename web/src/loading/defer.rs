//! Defers a message until the systems that it needs have loaded.

use super::systems;
use crate::context::{Context, Timer};
use crate::msg::Msg;

/// The time that loading may take before a notice appears.
const LOADING_NOTICE_DELAY_MS: f64 = 400.0;

/// Starts loading the missing systems among `required`. Returns whether there are any, in which case `msg` is
/// dispatched after loading.
pub fn defer_until_systems_loaded(cx: &mut Context, required: &[&str], msg: &Msg) -> bool {
    let missing: Vec<&str> = required.iter().copied().filter(|system| !systems::is_loaded(system)).collect();
    if missing.is_empty() {
        return false;
    }
    cx.ui.loading = true;
    cx.start_timer(Timer::LoadingNotice, LOADING_NOTICE_DELAY_MS);
    let (dispatch, msg) = (cx.dispatch.clone(), Box::new(msg.clone()));
    systems::load_all(&missing, move |success| {
        dispatch.emit(Msg::SystemsLoaded { success, deferred: Some(msg) })
    });
    true
}
