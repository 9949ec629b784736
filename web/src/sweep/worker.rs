//! The code that runs inside a Web Worker, which simulates the seeds that the page sends it.
//!
//! All messages are strings:
//!
//! 1. The worker sends `ready`.
//! 2. The page sends `START END LINK`: a half-open range of seeds, and the scenario encoded as a link.
//! 3. The worker sends one line per seed (see `wire`) and then `done`, or an error that starts with `trouble`.
//!
//! Steps 2 and 3 repeat until the page terminates the worker.

use netsplit_lab::batch::sweep::SweepRunner;
use netsplit_lab::scenario::Scenario;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use super::model::SeedRange;
use super::wire;
use crate::language;
use crate::loading::systems;
use crate::navigation::request::{self, OpenRequest};

/// The number of events to simulate between checks for finished seeds.
const EVENTS_PER_SLICE: u64 = 100_000;

/// Returns whether this code is running in a worker, which has no `window`.
pub fn is_worker_thread() -> bool {
    web_sys::window().is_none()
}

/// Installs the worker's message handler and tells the page that it is ready.
pub fn serve() {
    // Results include translated names, so the worker needs the page's locale. `worker.js` has stored it in
    // this global variable.
    let locale = js_sys::Reflect::get(&js_sys::global(), &"netsplitWords".into());
    if let Some(locale) = locale.ok().and_then(|locale| locale.as_string()) {
        language::install_locale(locale);
    }
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let reply_scope = scope.clone();
    let on_message: Closure<dyn FnMut(MessageEvent)> = Closure::new(move |event: MessageEvent| {
        if let Some(text) = event.data().as_string() {
            handle_request(&text, reply_scope.clone());
        }
    });
    scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    // The handler must live as long as the worker.
    on_message.forget();
    let _ = scope.post_message(&"ready".into());
}

fn handle_request(text: &str, scope: DedicatedWorkerGlobalScope) {
    let send = move |line: &str| drop(scope.post_message(&line.into()));
    let mut fields = text.splitn(3, ' ');
    let mut next_seed = || fields.next().and_then(|field| field.parse::<u64>().ok());
    // The page ignores the word after "trouble", which names the invalid field: "part" is the seed range.
    let (Some(start), Some(end)) = (next_seed(), next_seed()) else { return send("trouble part") };
    let OpenRequest::Scenario(scenario) = request::from_url(fields.next().unwrap_or_default()) else {
        return send("trouble scenario");
    };
    systems::load_all(&systems::for_scenario(&scenario), move |_| {
        run_seeds(&scenario, SeedRange { start, end }, send)
    });
}

/// Runs the seeds and sends each result as soon as it is available.
fn run_seeds(scenario: &Scenario, seeds: SeedRange, send: impl Fn(&str)) {
    let Ok(mut runner) = SweepRunner::new(scenario, seeds.start, seeds.end) else {
        return send("trouble scenario");
    };
    let mut sent_count = 0;
    loop {
        let done = runner.advance(EVENTS_PER_SLICE);
        for result in &runner.results()[sent_count..] {
            send(&wire::encode_result(result));
        }
        sent_count = runner.results().len();
        if done {
            return send("done");
        }
    }
}
