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
//! Each feature has a folder. In it, `model.rs` holds the state and a `…Msg` enum, `update.rs` handles those
//! messages, and `view.rs` builds the DOM. Models use no browser APIs, so their tests run natively.
//!
//! An `update` function gets the feature's own model and the shared `context::Context`, and only `app` calls it.
//! The folders form layers, which `crates/xtask/tests/page_layers.rs` lists and checks.
//!
//! | Folder | Contents |
//! |---|---|
//! | `app` | The root component, the message router and the render loop. Start here. |
//! | `msg`, `context`, `surfaces` | What the features share: messages, the run with the interface's state, and canvases |
//! | `shell` | Modes, tabs, dialogs, toasts and the top bar |
//! | `navigation`, `loading` | Opening and editing runs, browser history, and fetching parts on demand |
//! | `work` | Saving what users make, and opening it again |
//! | `open_file` | Opening a scenario or lesson file from disk |
//! | `run` | The open run: the simulation session, edits and undo |
//! | `playback`, `timeline` | Playing, seeking, and the lanes under the stage |
//! | `stage`, `faults` | The cluster drawing and the fault injection tools |
//! | `screens` | The trait and the table through which the next five folders plug into the page |
//! | `console` | The sessions' inputs and the editor of a system that a script drives |
//! | `kubernetes` | The `kubectl` bar and console, and the sheet for pasting YAML |
//! | `build` | The Build page: the map, the editor and the request traces of a design with several systems |
//! | `review` | A design's review: its capacity, sizing and single failures |
//! | `code` | "Write your own node": the code editor, the exercises' goals and the nodes' console |
//! | `monitoring` | The dashboard: a Grafana-style panel, and alerts |
//! | `trace_import` | "Import traces", a screen that infers a design from trace files |
//! | `lecture` | A story as pictures, slides or a video, and the large room of presentation mode |
//! | `setup`, `settings` | The parameter panel, and the functions that read and write parameters |
//! | `verdict`, `sheets` | The checker's results, and explanations of violations and partitions |
//! | `charts`, `inspector`, `event_log`, `spacetime` | The four tabs of the side panel |
//! | `breakpoints`, `branches`, `compare`, `sweep`, `search`, `why` | Tools for exploring a run |
//! | `workers` | The Web Workers that run sweeps, searches and explanations |
//! | `welcome` | The home page |
//! | `story`, `lesson`, `embed` | Guided and embedded presentations of a run |
//! | `share`, `language` | Links, exports and the choice of language |
//! | `pages` | The course, the gallery, the glossary and Your work |
//! | `widgets`, `browser`, `util` | Shared DOM builders, browser bindings and formatting |
//!
//! # How a message flows
//!
//! 1. A view emits a feature's message through the `dispatch` callback, for example
//!    `el("button").emit_on_click(dispatch, PlaybackMsg::TogglePlay)`. `From` wraps it in `msg::Msg`.
//! 2. `app::update` defers the message if it needs a part that is not loaded yet, and rejects it if the
//!    current lesson step forbids it. Otherwise it routes the message to its feature.
//! 3. The feature updates its model and the run. For anything else, it queues a `context::Command`, which
//!    `app::commands` carries out. For example, an edit to the run makes the other features discard their caches.
//! 4. `App::refresh_panels` takes a new snapshot of the run, and Yew renders `app::view`.
//!
//! Playback bypasses the virtual DOM. On each animation frame, `app::render_loop` advances the simulation and
//! draws the canvases, and it refreshes the panels only a few times per second.

mod app;
mod branches;
mod breakpoints;
mod browser;
mod build;
mod charts;
mod code;
mod compare;
mod console;
mod context;
mod embed;
mod event_log;
mod faults;
mod inspector;
mod kubernetes;
mod language;
mod lecture;
mod lesson;
mod loading;
mod monitoring;
mod msg;
mod navigation;
mod open_file;
mod pages;
mod playback;
mod quiz;
mod review;
mod run;
mod screens;
mod search;
mod settings;
mod setup;
mod share;
mod sheets;
mod shell;
mod spacetime;
mod stage;
mod story;
mod story_editor;
mod surfaces;
mod sweep;
mod timeline;
mod trace_import;
mod util;
mod verdict;
mod welcome;
mod why;
mod widgets;
mod work;
mod workers;

use netsplit_lab::i18n::text;
use netsplit_lab::scenario::url_params::{self, UrlTarget};
use netsplit_on_demand::part;

use crate::app::App;
use crate::loading::{parts, words};
use crate::navigation::manual::is_lookup_frame;
use crate::navigation::{remote, startup};
use crate::pages::entry::mount_lookup;
use crate::workers::thread;

/// Starts the app. Fetches the locale, any remote scenario and the parts that it needs, and then mounts the
/// root component. In a web worker, it serves a sweep or a search instead.
pub fn run() {
    if thread::is_worker_thread() {
        return thread::serve();
    }
    browser::install_panic_hook();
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
        parts::if_loaded!(part::WORKBENCH, work::address::resolve(""));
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
