//! The pool of Web Workers that runs a sweep, with a fallback to the main thread.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::scenario::encode;
use netsplit_lab::sweep::Running;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use super::model::{SeedRange, Sweep, SweepSheet, SweepStatus};
use super::wire;
use crate::browser;
use crate::browser::Listener;

/// Events between two looks at the clock, on the page's own thread.
const SLICE: u64 = 400;
/// A worker that has not answered after so long is not waited for (wall ms).
const WORKER_TIMEOUT_MS: f64 = 4000.0;
/// How often the sheet is made anew while it runs (wall ms).
const SHOWN: f64 = 250.0;
/// Most workers.
const MOST: usize = 16;

/// A worker: whether it has answered, and the seeds it is at.
struct WorkerSlot {
    worker: Worker,
    ready: bool,
    part: Option<SeedRange>,
    /// What it said last was that it has failed.
    failed: bool,
}

/// What the listeners of the workers share with the page.
#[derive(Default)]
struct PoolState {
    sweep: Option<Rc<RefCell<Sweep>>>,
    link: String,
    slots: Vec<WorkerSlot>,
}

impl PoolState {
    /// Seeds for a hand that has nothing to do.
    fn take(&self) -> Option<SeedRange> {
        self.sweep.as_ref()?.borrow_mut().take_batch()
    }

    /// A worker has said something.
    fn on_message(&mut self, at: usize, text: &str) {
        let Some(sweep) = self.sweep.clone() else { return };
        let Some(slot) = self.slots.get_mut(at).filter(|slot| !slot.failed) else { return };
        match text {
            "ready" | "done" => {
                slot.ready = true;
                slot.part = sweep.borrow_mut().take_batch();
                if let Some(SeedRange { start: from, end: to }) = slot.part {
                    let _ = slot.worker.post_message(&format!("{from} {to} {}", self.link).into());
                }
            }
            line => match wire::decode_result(line) {
                Some(result) => sweep.borrow_mut().add_result(result),
                None => {
                    slot.failed = true;
                    slot.worker.terminate();
                    if let Some(part) = slot.part.take() {
                        sweep.borrow_mut().return_batch(part);
                    }
                }
            },
        }
        // One that had nothing left to do takes what another gave back.
        if let Some((at, part)) = self.idle() {
            self.slots[at].part = Some(part);
            let text = format!("{} {} {}", part.start, part.end, self.link);
            let _ = self.slots[at].worker.post_message(&text.into());
        }
    }

    fn idle(&mut self) -> Option<(usize, SeedRange)> {
        let at = self.slots.iter().position(|slot| slot.ready && !slot.failed && slot.part.is_none())?;
        Some((at, self.take()?))
    }
}

/// Who runs the seeds of the open scenario's sweep.
#[derive(Default)]
pub struct WorkerPool {
    shared: Rc<RefCell<PoolState>>,
    listeners: Vec<Listener>,
    /// What the page's own thread is at.
    own: Option<Running>,
    /// When it began (wall ms).
    began: f64,
    shown_at: f64,
    shown: (u64, SweepStatus),
}

impl WorkerPool {
    /// Workers that have answered.
    fn ready(&self) -> usize {
        self.shared.borrow().slots.iter().filter(|slot| slot.ready && !slot.failed).count()
    }

    /// Runs a sweep that has begun.
    pub(super) fn start(&mut self, sweep: &Rc<RefCell<Sweep>>) {
        self.stop();
        let mut shared = self.shared.borrow_mut();
        shared.link = format!("#s={}", encode(&sweep.borrow().scenario));
        shared.sweep = Some(sweep.clone());
        let cores = browser::window().navigator().hardware_concurrency() as usize;
        let many = cores.saturating_sub(1).clamp(1, MOST);
        for at in 0..many {
            let Some(worker) = spawn_worker() else { break };
            let state = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "message", move |event| {
                let text = event.dyn_into::<MessageEvent>().ok().and_then(|event| event.data().as_string());
                state.borrow_mut().on_message(at, &text.unwrap_or_default());
            }));
            let failed = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "error", move |event| {
                // Said here: it is no fault of the run, which goes on without this worker.
                event.prevent_default();
                failed.borrow_mut().on_message(at, "trouble");
            }));
            shared.slots.push(WorkerSlot { worker, ready: false, part: None, failed: false });
        }
        self.began = browser::now_ms();
    }

    /// Ends the workers and what the page's own thread is at.
    pub(super) fn stop(&mut self) {
        self.own = None;
        self.shared.borrow_mut().slots.drain(..).for_each(|slot| slot.worker.terminate());
        self.listeners.clear();
    }

    /// Takes parts as a worker would, on the page's own thread, until then (wall ms).
    fn run_on_main_thread(&mut self, sweep: &RefCell<Sweep>, end: f64) {
        loop {
            let mut sweep = sweep.borrow_mut();
            if self.own.is_none() {
                let Some(part) = sweep.take_batch() else { return };
                // What is open was valid.
                let Ok(made) = Running::new(&sweep.scenario, part.start, part.end) else { return };
                self.own = Some(made);
            }
            if let Some(own) = self.own.as_mut()
                && own.advance(SLICE)
            {
                own.results().iter().for_each(|result| sweep.add_result(result.clone()));
                self.own = None;
            }
            if browser::now_ms() >= end {
                return;
            }
        }
    }

    /// Goes on with it on the page's own thread for so long (ms), where no worker does. True where there is something
    /// new to show.
    pub(super) fn poll(&mut self, sweep_sheet: &mut SweepSheet, budget: f64) -> bool {
        let start = browser::now_ms();
        let waits = start - self.began < WORKER_TIMEOUT_MS;
        let has_workers = self.shared.borrow().slots.iter().any(|slot| !slot.failed && (slot.ready || waits));
        let running = sweep_sheet.with_sweep(|sweep| sweep.status == SweepStatus::Running);
        if running && !has_workers {
            self.run_on_main_thread(&sweep_sheet.sweep, start + budget);
        }
        let now = sweep_sheet.with_sweep(|sweep| (sweep.results.len() as u64, sweep.status));
        let new = now != self.shown && (start - self.shown_at >= SHOWN || now.1 != self.shown.1);
        if new {
            (self.shown, self.shown_at) = (now, start);
            sweep_sheet.worker_count = sweep_sheet.worker_count.max(self.ready());
            if now.1 == SweepStatus::Done {
                self.stop();
            }
        }
        new
    }
}

/// A worker with the program, if one can be had here.
fn spawn_worker() -> Option<Worker> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    let worker = Worker::new_with_options(&browser::asset_url("worker", "worker.js"), &options).ok()?;
    let message = js_sys::Object::new();
    let put = |name: &str, value: &JsValue| js_sys::Reflect::set(&message, &name.into(), value).is_ok();
    let script = browser::absolute_url(&browser::asset_url("script", "netsplit-web.js"));
    let whole = put("script", &script.into())
        && put("module", &wasm_bindgen::module())
        && put("words", &netsplit_lab::words::all().into());
    if !whole || worker.post_message(&message).is_err() {
        worker.terminate();
        return None;
    }
    Some(worker)
}
