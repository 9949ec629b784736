//! Connects the home page to `pages::directory`, which is downloaded once the picture moves.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use netsplit_on_demand::part;
use yew::prelude::*;

use crate::loading::exercises::EXERCISES_PART;
use crate::loading::parts::{self, if_loaded};
use crate::loading::prefetch::PREFETCH_DELAY_MS;
use crate::msg::Msg;
use crate::pages::directory::{self, Section};

thread_local! {
    /// Whether the downloads have finished, with or without success.
    static IS_SETTLED: Cell<bool> = const { Cell::new(false) };
}

/// Loads the directory and the exercises that it counts, unless they are there. The workbench comes first, because
/// the live cluster's button needs it.
pub fn load_directory(dispatch: Callback<Msg>) {
    let on_loaded = move |_| {
        IS_SETTLED.set(true);
        let deferred = Some(Box::new(Msg::LoadParts(vec![part::PAGES])));
        dispatch.emit(Msg::PartsLoaded { success: parts::is_loaded(part::PAGES), deferred });
    };
    let load_rest =
        |_| parts::load_all(&[part::LIBRARY, EXERCISES_PART], |_| parts::load_all(&[part::PAGES], on_loaded));
    if !IS_SETTLED.get() || !parts::is_loaded(part::PAGES) {
        Timeout::new(PREFETCH_DELAY_MS, || parts::load_all(&[part::WORKBENCH], load_rest)).forget();
    }
}

/// Renders a section of the directory, or nothing while it is loading.
pub fn directory(section: Section, dispatch: &Callback<Msg>) -> Html {
    if !IS_SETTLED.get() {
        return Html::default();
    }
    if_loaded!(part::PAGES, directory::view(section, dispatch))
}
