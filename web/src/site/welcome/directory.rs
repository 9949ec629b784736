//! Connects the home page to `pages::directory`, which is downloaded once the picture moves.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use netsplit_on_demand::part;
use yew::prelude::*;

use crate::session::intent::Intent;
use crate::session::loading::parts::{self, PREFETCH_DELAY_MS, if_loaded};
use crate::site::pages::directory::{self, Section};

thread_local! {
    /// Whether the downloads have finished, with or without success.
    static IS_SETTLED: Cell<bool> = const { Cell::new(false) };
}

/// Loads the directory and the exercises that it counts, unless they are there. The workbench comes first, because
/// every way out of the home page needs it. `done` learns whether the directory has loaded.
pub fn load_directory(done: impl FnOnce(bool) + 'static) {
    let on_loaded = move |_| {
        IS_SETTLED.set(true);
        done(parts::is_loaded(part::PAGES));
    };
    let load_rest = |_| {
        parts::load_all(&[part::LIBRARY, part::EXERCISES], |_| parts::load_all(&[part::PAGES], on_loaded))
    };
    if !IS_SETTLED.get() || !parts::is_loaded(part::PAGES) {
        Timeout::new(PREFETCH_DELAY_MS, || parts::load_all(&[part::WORKBENCH], load_rest)).forget();
    }
}

/// Renders a section of the directory, or nothing while it is loading.
pub fn directory(section: Section, dispatch: &Callback<Intent>) -> Html {
    if !IS_SETTLED.get() {
        return Html::default();
    }
    if_loaded!(part::PAGES, directory::view(section, dispatch))
}
