//! The pool of Web Workers that runs a job, with a fallback to the main thread.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use super::job::{Job, Runner, RunnerSetup};
use super::thread::{FAILED, IDLE};
use crate::session::loading::interpreter;
use crate::ui::browser::{self, Listener};

/// If no worker is ready after this long, the main thread runs the job (wall-clock ms).
const WORKER_TIMEOUT_MS: f64 = 4000.0;
/// The time between renders of a job's progress (wall-clock ms).
const RENDER_INTERVAL_MS: f64 = 250.0;
/// The most workers that a job can use.
pub const MAX_WORKERS: usize = 16;

/// A worker and its status.
struct WorkerSlot {
    worker: Worker,
    /// Whether the worker has finished loading.
    ready: bool,
    /// The request that it is executing.
    request: Option<String>,
    /// Whether it has reported an error. A failed worker is terminated and ignored.
    failed: bool,
}

impl WorkerSlot {
    /// Whether the worker has finished loading and has not failed since.
    fn is_usable(&self) -> bool {
        self.ready && !self.failed
    }
}

/// The state that the pool shares with the workers' event listeners.
#[derive(Default)]
struct PoolState {
    job: Option<Rc<RefCell<dyn Job>>>,
    slots: Vec<WorkerSlot>,
    /// The number of workers that have finished loading.
    ready_count: usize,
    /// Whether the workers have been terminated.
    has_ended: bool,
}

impl PoolState {
    /// Handles a message from the worker in slot `index`. See `thread` for the protocol.
    fn on_message(&mut self, index: usize, text: &str) {
        let Some(job) = self.job.clone() else { return };
        let mut job = job.borrow_mut();
        let Some(slot) = self.slots.get_mut(index).filter(|slot| !slot.failed) else { return };
        if text == IDLE {
            if !slot.ready {
                self.ready_count += 1;
            }
            (slot.ready, slot.request) = (true, None);
        } else if text.starts_with(FAILED) {
            slot.failed = true;
            slot.worker.terminate();
            if let Some(request) = slot.request.take() {
                job.on_failure(&request);
            }
        } else {
            job.on_reply(text);
        }
        if !job.is_running() {
            // A hidden tab gets no animation frames, so this cannot wait for the next poll.
            return self.terminate_workers();
        }
        self.assign_requests(&mut *job);
    }

    /// Gives each idle worker a request, as long as the job has any.
    fn assign_requests(&mut self, job: &mut dyn Job) {
        for slot in self.slots.iter_mut().filter(|slot| slot.is_usable() && slot.request.is_none()) {
            let Some(request) = job.next_request() else { break };
            let _ = slot.worker.post_message(&request.as_str().into());
            slot.request = Some(request);
        }
    }

    fn terminate_workers(&mut self) {
        self.has_ended = true;
        self.slots.drain(..).for_each(|slot| slot.worker.terminate());
    }
}

/// Runs the requests of a job in parallel.
#[derive(Default)]
pub struct WorkerPool {
    shared: Rc<RefCell<PoolState>>,
    listeners: Vec<Listener>,
    /// The description of the job's runner.
    setup: Option<RunnerSetup>,
    /// The runner of the main thread, if workers are unavailable.
    main_thread_runner: Option<Box<dyn Runner>>,
    /// Whether that runner is in the middle of a request.
    is_main_thread_busy: bool,
    /// When the workers were spawned (wall-clock ms).
    started_ms: f64,
    /// When the job's progress was last rendered (wall-clock ms).
    rendered_ms: f64,
}

impl WorkerPool {
    /// Returns the number of workers that have taken part in the latest job.
    pub fn worker_count(&self) -> usize {
        self.shared.borrow().ready_count
    }

    /// Returns whether `job` has been started, and has neither ended nor been stopped since.
    pub fn is_working_on(&self, job: &RefCell<dyn Job>) -> bool {
        let shared = self.shared.borrow();
        !shared.has_ended && shared.job.as_deref().is_some_and(|own| std::ptr::addr_eq(own, job))
    }

    /// Spawns up to `max_workers` workers for a running job, one for each core that it may use.
    pub fn start(&mut self, job: Rc<RefCell<dyn Job>>, setup: RunnerSetup, max_workers: usize) {
        self.stop();
        let mut shared = self.shared.borrow_mut();
        let reserved_cores = usize::from(!job.borrow().uses_every_core());
        (shared.job, shared.ready_count, shared.has_ended) = (Some(job), 0, false);
        let cores = browser::window().navigator().hardware_concurrency() as usize;
        let worker_count = cores.saturating_sub(reserved_cores).max(1).min(max_workers);
        for index in 0..worker_count {
            let Some(worker) = spawn_worker(&setup.to_text(), worker_count) else { break };
            let state = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "message", move |event| {
                let text = event.dyn_into::<MessageEvent>().ok().and_then(|event| event.data().as_string());
                state.borrow_mut().on_message(index, text.as_deref().unwrap_or(FAILED));
            }));
            let state = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "error", move |event| {
                // Do not report this as a crash, because the page can continue without the worker.
                event.prevent_default();
                state.borrow_mut().on_message(index, FAILED);
            }));
            shared.slots.push(WorkerSlot { worker, ready: false, request: None, failed: false });
        }
        self.setup = Some(setup);
        self.started_ms = browser::now_ms();
    }

    /// Returns a function to call when the job has a request that no reply has caused.
    pub fn waker(&self) -> Rc<dyn Fn()> {
        let shared = Rc::downgrade(&self.shared);
        Rc::new(move || {
            let Some(shared) = shared.upgrade() else { return };
            let Some(job) = shared.borrow().job.clone() else { return };
            shared.borrow_mut().assign_requests(&mut *job.borrow_mut());
        })
    }

    /// Terminates the workers and abandons the main thread's request.
    pub fn stop(&mut self) {
        (self.main_thread_runner, self.is_main_thread_busy) = (None, false);
        let mut shared = self.shared.borrow_mut();
        shared.job = None;
        shared.terminate_workers();
        self.listeners.clear();
    }

    /// Executes requests on the main thread until the wall clock reaches `deadline_ms`.
    fn run_on_main_thread(&mut self, job: &mut dyn Job, deadline_ms: f64) {
        if self.main_thread_runner.is_none() {
            self.main_thread_runner = self.setup.as_ref().and_then(RunnerSetup::new_runner);
            if job.needs_same_runner() {
                self.shared.borrow_mut().terminate_workers();
            }
        }
        let Some(runner) = self.main_thread_runner.as_mut() else { return };
        while job.is_running() {
            if !self.is_main_thread_busy {
                let Some(request) = job.next_request() else { return };
                if !runner.begin(&request) {
                    return job.on_failure(&request);
                }
            }
            self.is_main_thread_busy = !runner.advance(&mut |reply| job.on_reply(reply));
            if browser::now_ms() >= deadline_ms {
                return;
            }
        }
    }

    /// Runs the job on the main thread for about `budget_ms` if no worker is available. Returns whether its
    /// progress should be rendered again.
    pub fn poll(&mut self, budget_ms: f64) -> bool {
        let Some(job) = self.shared.borrow().job.clone() else { return false };
        let now_ms = browser::now_ms();
        let is_starting_up = now_ms - self.started_ms < WORKER_TIMEOUT_MS;
        let may_become_usable = |slot: &WorkerSlot| is_starting_up && !slot.failed;
        let has_workers =
            self.shared.borrow().slots.iter().any(|slot| slot.is_usable() || may_become_usable(slot));
        // A request that the main thread has begun must be finished, even if a slow worker has arrived since.
        if !has_workers || self.is_main_thread_busy {
            self.run_on_main_thread(&mut *job.borrow_mut(), now_ms + budget_ms);
        }
        let is_finished = !job.borrow().is_running();
        if is_finished {
            self.stop();
        } else if self.main_thread_runner.is_some() {
            self.shared.borrow_mut().assign_requests(&mut *job.borrow_mut());
        }
        let needs_render = is_finished || now_ms - self.rendered_ms >= RENDER_INTERVAL_MS;
        if needs_render {
            self.rendered_ms = now_ms;
        }
        needs_render
    }
}

/// Starts a worker and sends it the compiled WebAssembly modules, the current locale and its runner's setup.
/// Returns `None` if the browser does not allow that.
fn spawn_worker(setup: &str, worker_count: usize) -> Option<Worker> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    let worker = Worker::new_with_options(&browser::asset_url("worker", "worker.js"), &options).ok()?;
    let message = js_sys::Object::new();
    let set_field = |name: &str, value: &JsValue| js_sys::Reflect::set(&message, &name.into(), value).is_ok();
    let script = browser::absolute_url(&browser::asset_url("script", "netsplit-web.js"));
    let is_complete = set_field("script", &script.into())
        && set_field("module", &wasm_bindgen::module())
        && set_field("interpreter", &interpreter::module().into())
        && set_field("workerCount", &worker_count.into())
        && set_field("runner", &setup.into())
        // The locale's messages.
        && set_field("words", &super::thread::loaded_words().into());
    if !is_complete || worker.post_message(&message).is_err() {
        worker.terminate();
        return None;
    }
    Some(worker)
}
