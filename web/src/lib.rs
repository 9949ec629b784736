//! The page: a Yew application around the simulator.
//!
//! - [`model`]: what the page knows and how it changes, in plain Rust without a browser;
//! - [`stage`]: the picture of the cluster on a canvas, drawn from a frame;
//! - [`app`]: the component that owns both, and its loop;
//! - [`view`]: the panels around the stage;
//! - [`pages`]: the gallery and the glossary;
//! - [`language`]: the language that the page speaks;
//! - [`parts`]: systems, which are fetched when they are asked for;
//! - [`source`]: a scenario from another site;
//! - [`browser`]: what the page asks of the browser;
//! - [`frame`]: the page around this one, where it is in a frame;
//! - `worker`: what the program does where there is no page: some seeds of a sweep.

pub mod app;
pub mod browser;
pub mod frame;
pub mod language;
pub mod model;
pub mod pages;
pub mod parts;
pub mod source;
pub mod stage;
pub mod view;
mod worker;

use netsplit_lab::scenario::address::{Asked, asked};
use netsplit_lab::text;

/// Puts the page into its document, once what its address asks for is there.
pub fn run() {
    if worker::inside() {
        return worker::serve();
    }
    browser::install_panic_hook();
    browser::arrive();
    browser::load_words(|words| {
        language::speak(words);
        language::note();
        browser::set_language(&text::language());
        match asked(&browser::wanted()) {
            Asked::Source(source) => source::bring(source, prepare),
            _ => prepare(),
        }
    });
}

/// Keeps what a first screen does not need out of its caller's code. A browser compiles a function when it is first called,
/// all of it, and the optimiser joins a function with its only caller.
#[inline(never)]
fn apart<T>(work: impl FnOnce() -> T) -> T {
    work()
}

fn prepare() {
    let (opening, face) = app::opening();
    parts::bring(&parts::run(&app::opens(&opening, face)), |good| {
        if good {
            mount();
        } else {
            browser::not_started(&text::say("boot-part", &[]));
        }
    });
}

fn mount() {
    if let Some(root) = browser::document().get_element_by_id("app") {
        root.set_inner_html("");
        yew::Renderer::<app::App>::with_root(root).render();
    }
}
