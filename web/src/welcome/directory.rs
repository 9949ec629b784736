//! Connects the home page to `pages::directory`, which is downloaded after the first paint.

use std::cell::Cell;
use std::hint::black_box;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::loading::exercises::EXERCISES_PART;
use crate::loading::systems;
use crate::msg::Msg;
use crate::pages::directory::{self, Section};
use crate::pages::entry::PAGES_PART;

/// The time that the live cluster gets to start moving before the directory loads.
const LOAD_DELAY_MS: u32 = 150;

thread_local! {
    static IS_READY: Cell<bool> = const { Cell::new(false) };
}

/// Loads the directory and the exercises that it counts, and then has the page render again.
pub fn load_directory(dispatch: Callback<Msg>) {
    if IS_READY.get() {
        return;
    }
    let on_loaded = move |_| {
        let success = systems::is_loaded(PAGES_PART);
        IS_READY.set(success);
        dispatch.emit(Msg::SystemsLoaded { success, deferred: None });
    };
    Timeout::new(LOAD_DELAY_MS, || systems::load_all(&[PAGES_PART, EXERCISES_PART], on_loaded)).forget();
}

/// Renders a section of the directory, or nothing while it is loading.
pub fn directory(section: Section, dispatch: &Callback<Msg>) -> Html {
    if !IS_READY.get() {
        return Html::default();
    }
    // The function pointer lets `xtask::split` move the callee out of the main module.
    black_box::<fn(Section, &Callback<Msg>) -> Html>(directory::view)(section, dispatch)
}
