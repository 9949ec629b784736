//! The netsplit web app: a Yew frontend for the simulator.
//!
//! # Terms
//!
//! - The *stage* is the drawing of the cluster, and the *cursor* is the simulated time on display.
//! - The *workbench* is the full interface. The plain address opens the *home page* (`welcome`) instead.
//! - A *sheet* is an analysis that replaces the stage, such as a sweep over many seeds.
//! - A *pattern* is a family of algorithms that solve one problem, such as leader election.
//!
//! # Layout
//!
//! `ARCHITECTURE.md` lists the folders, which import in one direction. Start with `app`.
//!
//! Most features have a folder inside one of them. There, `model.rs` has the state and a `…Msg` enum, `update.rs`
//! handles those messages, and `view.rs` builds the DOM. Models use no browser APIs, so their tests run natively.
//! An `update` function gets the feature's own model and the shared `Context`, and only `app` calls it.
//!
//! # How a message flows
//!
//! 1. A view emits a message through the `dispatch` callback, for example
//!    `el("button").emit_on_click(dispatch, PlaybackMsg::TogglePlay)`. `From` wraps it in an `Intent`.
//! 2. `app` converts it to the root `Msg`. It defers the message if it `needs` a part that is not loaded yet, and rejects
//!    it if one of the `guards` forbids it. Otherwise `app::update` routes the message to its feature.
//! 3. The feature updates its model and the run. For anything else, it queues a `context::Command`, which
//!    `app::commands` carries out. For example, an edit to the run makes the other features discard their caches.
//! 4. `App::refresh_panels` takes a new snapshot of the run, and Yew renders `app::view`.
//!
//! Playback bypasses the virtual DOM. On each animation frame, `app::render_loop` advances the simulation and
//! draws the canvases, and it refreshes the panels only a few times per second.

mod app;
mod author;
mod build;
mod figure;
mod inspect;
mod learn;
mod play;
mod session;
mod site;
mod ui;
mod workbench;

use netsplit_lab::i18n::text;
use netsplit_lab::scenario::url_params::{self, UrlTarget};
use netsplit_on_demand::{on_demand, part};

use crate::app::App;
use crate::session::loading::{parts, words};
use crate::session::navigation::manual::is_lookup_frame;
use crate::session::navigation::{address, remote, startup};
use crate::session::workers::thread;
use crate::site::pages::entry::mount_lookup;
use crate::ui::{browser, language};

/// Starts the app once its part has loaded, unless the program only serves figures.
pub fn run() {
    // `web/figure/engine.js` sets this.
    if js_sys::Reflect::has(&js_sys::global(), &"netsplitFiguresOnly".into()).unwrap_or(false) {
        return;
    }
    parts::load_all(&[part::APP], |is_loaded| {
        if is_loaded {
            on_demand!(part::APP, start_app());
        } else if thread::is_worker_thread() {
            thread::report_failure();
        } else {
            browser::show_startup_error(&[part::APP]);
        }
    });
}

/// Fetches the locale, any remote scenario and the parts that it needs, and then mounts the root component. In a web
/// worker, it serves a sweep or a search instead.
fn start_app() {
    if thread::is_worker_thread() {
        return thread::serve(app::registry::RUNNERS);
    }
    browser::install_panic_hook();
    netsplit_lab::scenario::validate::skip_checks_until(|| parts::is_loaded(part::VALIDATOR));
    browser::discard_saved_run_on_navigation();
    browser::fetch_locale(|bundle| {
        // `web/boot.js` reports a failed download.
        if bundle.is_empty() {
            return;
        }
        words::add_words(bundle.into_bytes(), !words::uses_excerpts());
        language::apply_locale();
        language::record_explicit_choice();
        browser::set_document_language(&text::language());
        match url_params::target(&browser::requested_run()) {
            UrlTarget::Source(url) => remote::fetch(url, load_parts_then_mount),
            _ => load_parts_then_mount(),
        }
    });
}

/// Loads parts in rounds, because a document must have arrived before it can name the rest.
fn load_parts_then_mount() {
    let missing = if is_lookup_frame() {
        parts::missing(&[part::PAGES])
    } else {
        parts::if_loaded!(part::WORKBENCH, address::resolve(""));
        let (request, mode) = startup::initial_request();
        parts::missing(&startup::initial_parts(&request, mode))
    };
    if missing.is_empty() {
        return mount();
    }
    parts::load_all(&missing.clone(), move |success| {
        if success {
            load_parts_then_mount();
        } else {
            browser::show_startup_error(&parts::missing(&missing));
        }
    });
}

fn mount() {
    if let Some(root) = browser::document().get_element_by_id("app") {
        // Clear the static content that the page showed while loading.
        root.set_inner_html("");
        if is_lookup_frame() {
            return mount_lookup(root);
        }
        yew::Renderer::<App>::with_root(root).render();
    }
}
