//! The pool of Web Workers that runs a sweep, with a fallback to the main thread.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::batch::sweep::SweepRunner;
use netsplit_lab::scenario::encode;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use super::model::{SeedRange, Sweep, SweepSheet, SweepStatus};
use super::wire;
use crate::browser;
use crate::browser::Listener;

/// The number of events to simulate on the main thread between checks of the time budget.
const EVENTS_PER_SLICE: u64 = 400;
/// If no worker is ready after this long, the main thread runs the seeds (wall-clock ms).
const WORKER_TIMEOUT_MS: f64 = 4000.0;
/// The minimum time between renders of the sheet during a sweep (wall-clock ms).
const RENDER_INTERVAL_MS: f64 = 250.0;
const MAX_WORKERS: usize = 16;

/// A worker and its status.
struct WorkerSlot {
    worker: Worker,
    /// Whether the worker has finished loading.
    ready: bool,
    /// The seeds that it is running.
    batch: Option<SeedRange>,
    /// Whether it has reported an error. A failed worker is terminated and ignored.
    failed: bool,
}

impl WorkerSlot {
    /// Whether the worker has finished loading and has not failed since.
    fn is_usable(&self) -> bool {
        self.ready && !self.failed
    }

    /// Sends the next batch to the worker, or leaves it idle if there is none.
    fn assign_batch(&mut self, sweep: &RefCell<Sweep>, scenario_link: &str) {
        self.batch = sweep.borrow_mut().take_batch();
        if let Some(SeedRange { start, end }) = self.batch {
            let _ = self.worker.post_message(&format!("{start} {end} {scenario_link}").into());
        }
    }
}

/// The state that the pool shares with the workers' event listeners.
#[derive(Default)]
struct PoolState {
    sweep: Option<Rc<RefCell<Sweep>>>,
    /// The scenario, encoded as a link for sending it to the workers.
    scenario_link: String,
    slots: Vec<WorkerSlot>,
}

impl PoolState {
    /// Handles a message from the worker in slot `index`. See `worker` for the protocol.
    fn on_message(&mut self, index: usize, text: &str) {
        let Some(sweep) = self.sweep.clone() else { return };
        let Some(slot) = self.slots.get_mut(index).filter(|slot| !slot.failed) else { return };
        match text {
            "ready" | "done" => {
                slot.ready = true;
                slot.assign_batch(&sweep, &self.scenario_link);
            }
            line => match wire::decode_result(line) {
                Some(result) => sweep.borrow_mut().add_result(result),
                // Anything other than a result is an error.
                None => {
                    slot.failed = true;
                    slot.worker.terminate();
                    if let Some(batch) = slot.batch.take() {
                        sweep.borrow_mut().return_batch(batch);
                    }
                }
            },
        }
        // If a failed worker returned its seeds, an idle one takes them over.
        if let Some(idle) = self.slots.iter_mut().find(|slot| slot.is_usable() && slot.batch.is_none()) {
            idle.assign_batch(&sweep, &self.scenario_link);
        }
    }
}

/// Runs the seeds of a sweep in parallel.
#[derive(Default)]
pub struct WorkerPool {
    shared: Rc<RefCell<PoolState>>,
    listeners: Vec<Listener>,
    /// The batch that the main thread is running, if workers are unavailable.
    main_thread_runner: Option<SweepRunner>,
    /// When the workers were spawned (wall-clock ms).
    started_ms: f64,
    /// When the sheet was last rendered (wall-clock ms), and the sweep's state at that time.
    rendered_ms: f64,
    rendered_result_count: usize,
    rendered_status: SweepStatus,
}

impl WorkerPool {
    fn ready_worker_count(&self) -> usize {
        self.shared.borrow().slots.iter().filter(|slot| slot.is_usable()).count()
    }

    /// Spawns workers for a sweep that has just started, leaving one core for the main thread.
    pub(super) fn start(&mut self, sweep: &Rc<RefCell<Sweep>>) {
        self.stop();
        let mut shared = self.shared.borrow_mut();
        shared.scenario_link = format!("#s={}", encode(&sweep.borrow().scenario));
        shared.sweep = Some(sweep.clone());
        let cores = browser::window().navigator().hardware_concurrency() as usize;
        let worker_count = cores.saturating_sub(1).clamp(1, MAX_WORKERS);
        for index in 0..worker_count {
            let Some(worker) = spawn_worker() else { break };
            let state = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "message", move |event| {
                let text = event.dyn_into::<MessageEvent>().ok().and_then(|event| event.data().as_string());
                state.borrow_mut().on_message(index, &text.unwrap_or_default());
            }));
            let state = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "error", move |event| {
                // Do not report this as a crash, because the sweep can continue without the worker.
                event.prevent_default();
                // Treat it like the error message that a worker sends, which starts with "trouble".
                state.borrow_mut().on_message(index, "trouble");
            }));
            shared.slots.push(WorkerSlot { worker, ready: false, batch: None, failed: false });
        }
        self.started_ms = browser::now_ms();
    }

    /// Terminates the workers and abandons the main thread's batch.
    pub(super) fn stop(&mut self) {
        self.main_thread_runner = None;
        self.shared.borrow_mut().slots.drain(..).for_each(|slot| slot.worker.terminate());
        self.listeners.clear();
    }

    /// Runs batches on the main thread until the wall clock reaches `deadline_ms`.
    fn run_on_main_thread(&mut self, sweep: &RefCell<Sweep>, deadline_ms: f64) {
        loop {
            let mut sweep = sweep.borrow_mut();
            if self.main_thread_runner.is_none() {
                let Some(batch) = sweep.take_batch() else { return };
                // This cannot fail, because the scenario was validated when it was opened.
                let Ok(runner) = SweepRunner::new(&sweep.scenario, batch.start, batch.end) else { return };
                self.main_thread_runner = Some(runner);
            }
            if let Some(runner) = self.main_thread_runner.as_mut() {
                let is_batch_done = runner.advance(EVENTS_PER_SLICE);
                if is_batch_done {
                    runner.results().iter().for_each(|result| sweep.add_result(result.clone()));
                    self.main_thread_runner = None;
                }
            }
            if browser::now_ms() >= deadline_ms {
                return;
            }
        }
    }

    /// Runs seeds on the main thread for up to `budget_ms` if no worker is available. Returns whether the sheet
    /// should be rendered again.
    pub(super) fn poll(&mut self, sweep_sheet: &mut SweepSheet, budget_ms: f64) -> bool {
        let now_ms = browser::now_ms();
        let is_starting_up = now_ms - self.started_ms < WORKER_TIMEOUT_MS;
        let may_become_usable = |slot: &WorkerSlot| is_starting_up && !slot.failed;
        let has_workers =
            self.shared.borrow().slots.iter().any(|slot| slot.is_usable() || may_become_usable(slot));
        let is_running = sweep_sheet.with_sweep(|sweep| sweep.status == SweepStatus::Running);
        if is_running && !has_workers {
            self.run_on_main_thread(&sweep_sheet.sweep, now_ms + budget_ms);
        }

        // A new status is rendered immediately, but new results are rate-limited.
        let (result_count, status) = sweep_sheet.with_sweep(|sweep| (sweep.results.len(), sweep.status));
        let results_are_due =
            result_count != self.rendered_result_count && now_ms - self.rendered_ms >= RENDER_INTERVAL_MS;
        let needs_render = status != self.rendered_status || results_are_due;
        if needs_render {
            self.rendered_ms = now_ms;
            self.rendered_result_count = result_count;
            self.rendered_status = status;
            sweep_sheet.worker_count = sweep_sheet.worker_count.max(self.ready_worker_count());
            if status == SweepStatus::Done {
                self.stop();
            }
        }
        needs_render
    }
}

/// Starts a worker and sends it the compiled WebAssembly module and the current locale. Returns `None` if the
/// browser does not allow that.
fn spawn_worker() -> Option<Worker> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    let worker = Worker::new_with_options(&browser::asset_url("worker", "worker.js"), &options).ok()?;
    let message = js_sys::Object::new();
    let set_field = |name: &str, value: &JsValue| js_sys::Reflect::set(&message, &name.into(), value).is_ok();
    let script = browser::absolute_url(&browser::asset_url("script", "netsplit-web.js"));
    let is_complete = set_field("script", &script.into())
        && set_field("module", &wasm_bindgen::module())
        // The locale's messages.
        && set_field("words", &netsplit_lab::i18n::bundle::contents().into());
    if !is_complete || worker.post_message(&message).is_err() {
        worker.terminate();
        return None;
    }
    Some(worker)
}
