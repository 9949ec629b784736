//! What the program does in a worker: it runs the seeds that the page asks for, and says what each came to.
//!
//! A message is a text: first seed, the seed after the last, and the scenario as a link. The answers are a line for each
//! seed (see `wire::encode_result`), and "done". A worker that is not wanted any more is ended by the page.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::sweep::Running;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use super::wire;
use crate::language;
use crate::loading::systems;
use crate::navigation::request::{self, OpenRequest};

/// Events between two looks at what is done.
const SLICE: u64 = 100_000;

/// Whether the program is in a worker.
pub fn is_worker_thread() -> bool {
    web_sys::window().is_none()
}

/// Serves for as long as the page wants it.
pub fn serve() {
    // Measured numbers are named in words.
    let words = js_sys::Reflect::get(&js_sys::global(), &"netsplitWords".into());
    if let Some(words) = words.ok().and_then(|words| words.as_string()) {
        language::install_locale(words);
    }
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let own = scope.clone();
    let on_message: Closure<dyn FnMut(MessageEvent)> = Closure::new(move |event: MessageEvent| {
        if let Some(text) = event.data().as_string() {
            handle_request(&text, own.clone());
        }
    });
    scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    on_message.forget();
    let _ = scope.post_message(&"ready".into());
}

fn handle_request(text: &str, own: DedicatedWorkerGlobalScope) {
    let say = move |line: &str| drop(own.post_message(&line.into()));
    let mut words = text.splitn(3, ' ');
    let mut number = || words.next().and_then(|word| word.parse::<u64>().ok());
    let (Some(from), Some(to)) = (number(), number()) else { return say("trouble part") };
    let OpenRequest::Scenario(scenario) = request::from_url(words.next().unwrap_or_default()) else {
        return say("trouble scenario");
    };
    systems::load_all(&systems::for_scenario(&scenario), move |_| run_seeds(&scenario, (from, to), say));
}

fn run_seeds(scenario: &Scenario, (from, to): (u64, u64), say: impl Fn(&str)) {
    let Ok(mut running) = Running::new(scenario, from, to) else { return say("trouble scenario") };
    let mut said = 0;
    loop {
        let done = running.advance(SLICE);
        for result in &running.results()[said..] {
            say(&wire::encode_result(result));
        }
        said = running.results().len();
        if done {
            return say("done");
        }
    }
}
