//! A sweep over seeds: the workers that run it, the page's own thread where there are none, and what hands do to it.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::scenario::encode;
use netsplit_lab::sweep::{Running, with_seed};
use netsplit_lab::text::say;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use super::App;
use crate::browser::{self, Listener};
use crate::model::opening;
use crate::model::sheets::Sheet;
use crate::model::sweep::{self, Deed, State, Sweep, Sweeping};
use crate::model::ui::Toast;

/// Events between two looks at the clock, on the page's own thread.
const SLICE: u64 = 400;
/// A worker that has not answered after so long is not waited for (wall ms).
const PATIENCE: f64 = 4000.0;
/// How often the sheet is made anew while it runs (wall ms).
const SHOWN: f64 = 250.0;
/// Most workers.
const MOST: usize = 16;
/// How many seeds are asked for at first.
const COUNT: u64 = 200;

/// A worker: whether it has answered, and the seeds it is at.
struct Hand {
    worker: Worker,
    ready: bool,
    part: Option<(u64, u64)>,
    /// What it said last was that it has failed.
    failed: bool,
}

/// What the listeners of the workers share with the page.
#[derive(Default)]
struct Shared {
    sweep: Option<Rc<RefCell<Sweep>>>,
    link: String,
    hands: Vec<Hand>,
}

impl Shared {
    /// Seeds for a hand that has nothing to do.
    fn take(&self) -> Option<(u64, u64)> {
        self.sweep.as_ref()?.borrow_mut().take()
    }

    /// A worker has said something.
    fn heard(&mut self, at: usize, text: &str) {
        let Some(sweep) = self.sweep.clone() else { return };
        let Some(hand) = self.hands.get_mut(at).filter(|hand| !hand.failed) else { return };
        match text {
            "ready" | "done" => {
                hand.ready = true;
                hand.part = sweep.borrow_mut().take();
                if let Some((from, to)) = hand.part {
                    let _ = hand.worker.post_message(&format!("{from} {to} {}", self.link).into());
                }
            }
            line => match sweep::result(line) {
                Some(result) => sweep.borrow_mut().put(result),
                None => {
                    hand.failed = true;
                    hand.worker.terminate();
                    if let Some(part) = hand.part.take() {
                        sweep.borrow_mut().give_back(part);
                    }
                }
            },
        }
        // One that had nothing left to do takes what another gave back.
        if let Some((at, part)) = self.idle() {
            self.hands[at].part = Some(part);
            let text = format!("{} {} {}", part.0, part.1, self.link);
            let _ = self.hands[at].worker.post_message(&text.into());
        }
    }

    fn idle(&mut self) -> Option<(usize, (u64, u64))> {
        let at = self.hands.iter().position(|hand| hand.ready && !hand.failed && hand.part.is_none())?;
        Some((at, self.take()?))
    }
}

/// Who runs the seeds of the open scenario's sweep.
#[derive(Default)]
pub(super) struct Workers {
    shared: Rc<RefCell<Shared>>,
    listeners: Vec<Listener>,
    /// What the page's own thread is at.
    own: Option<Running>,
    /// When it began (wall ms).
    began: f64,
    shown_at: f64,
    shown: (u64, State),
}

impl Workers {
    /// Workers that have answered.
    fn ready(&self) -> usize {
        self.shared.borrow().hands.iter().filter(|hand| hand.ready && !hand.failed).count()
    }

    /// Runs a sweep that has begun.
    fn start(&mut self, sweep: &Rc<RefCell<Sweep>>) {
        self.stop();
        let mut shared = self.shared.borrow_mut();
        shared.link = format!("#s={}", encode(&sweep.borrow().scenario));
        shared.sweep = Some(sweep.clone());
        let cores = browser::window().navigator().hardware_concurrency() as usize;
        let many = cores.saturating_sub(1).clamp(1, MOST);
        for at in 0..many {
            let Some(worker) = employ() else { break };
            let heard = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "message", move |event| {
                let text = event.dyn_into::<MessageEvent>().ok().and_then(|event| event.data().as_string());
                heard.borrow_mut().heard(at, &text.unwrap_or_default());
            }));
            let failed = self.shared.clone();
            self.listeners.push(Listener::new(&worker, "error", move |event| {
                // Said here: it is no fault of the run, which goes on without this worker.
                event.prevent_default();
                failed.borrow_mut().heard(at, "trouble");
            }));
            shared.hands.push(Hand { worker, ready: false, part: None, failed: false });
        }
        self.began = browser::wall();
    }

    /// Ends the workers and what the page's own thread is at.
    fn stop(&mut self) {
        self.own = None;
        self.shared.borrow_mut().hands.drain(..).for_each(|hand| hand.worker.terminate());
        self.listeners.clear();
    }

    /// Takes parts as a worker would, on the page's own thread, until then (wall ms).
    fn by_itself(&mut self, sweep: &RefCell<Sweep>, end: f64) {
        loop {
            let mut sweep = sweep.borrow_mut();
            if self.own.is_none() {
                let Some(part) = sweep.take() else { return };
                // What is open was valid.
                let Ok(made) = Running::new(&sweep.scenario, part.0, part.1) else { return };
                self.own = Some(made);
            }
            if let Some(own) = self.own.as_mut()
                && own.advance(SLICE)
            {
                own.results().iter().for_each(|result| sweep.put(result.clone()));
                self.own = None;
            }
            if browser::wall() >= end {
                return;
            }
        }
    }

    /// Goes on with it on the page's own thread for so long (ms), where no worker does. True where there is something
    /// new to show.
    fn work(&mut self, sweeping: &mut Sweeping, budget: f64) -> bool {
        let start = browser::wall();
        let waits = start - self.began < PATIENCE;
        let by_hands = self.shared.borrow().hands.iter().any(|hand| !hand.failed && (hand.ready || waits));
        let running = sweeping.look(|sweep| sweep.state == State::Running);
        if running && !by_hands {
            self.by_itself(&sweeping.sweep, start + budget);
        }
        let now = sweeping.look(|sweep| (sweep.results.len() as u64, sweep.state));
        let new = now != self.shown && (start - self.shown_at >= SHOWN || now.1 != self.shown.1);
        if new {
            (self.shown, self.shown_at) = (now, start);
            sweeping.hands = sweeping.hands.max(self.ready());
            if now.1 == State::Done {
                self.stop();
            }
        }
        new
    }
}

/// A worker with the program, if one can be had here.
fn employ() -> Option<Worker> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    let worker = Worker::new_with_options(&browser::program("worker", "worker.js"), &options).ok()?;
    let message = js_sys::Object::new();
    let put = |name: &str, value: &JsValue| js_sys::Reflect::set(&message, &name.into(), value).is_ok();
    let script = browser::absolute(&browser::program("script", "netsplit-web.js"));
    let whole = put("script", &script.into())
        && put("module", &wasm_bindgen::module())
        && put("words", &netsplit_lab::words::all().into());
    if !whole || worker.post_message(&message).is_err() {
        worker.terminate();
        return None;
    }
    Some(worker)
}

impl App {
    pub(super) fn sweep(&mut self, deed: Deed) {
        if let Deed::Gallery(id) = deed {
            self.opened(opening::from_gallery(&id));
            if self.ui.dialog.is_none() {
                browser::set_scenario(&id);
                self.ui.toast = None;
                self.turn(Some(Sheet::Sweep));
                self.bring_sweep();
                self.sweep(Deed::Start);
            }
            return;
        }
        let Some(sweeping) = self.sweeping.as_mut() else { return };
        sweeping.does(deed.clone());
        match deed {
            Deed::Start => {
                self.workers.start(&sweeping.sweep);
                self.focus.goal = Some(".sweepgo");
            }
            Deed::Cancel => {
                self.workers.stop();
                self.focus.goal = Some(".sweepgo");
            }
            Deed::Open(seed) => {
                let mut scenario = sweeping.look(|sweep| with_seed(&sweep.scenario, seed));
                let playback = self.run.session.as_ref().map(|session| &session.playback);
                scenario.view.speed =
                    playback.filter(|playback| !playback.own).map(|playback| playback.speed);
                if self.open(scenario, false) {
                    self.forget_address();
                    let words = say("anew-of-many", &[("seed", seed.to_string())]);
                    self.toast(Toast::new(words, true, 6000.0));
                    self.focus.goal = Some(".play");
                }
            }
            _ => {}
        }
    }

    /// The sheet shows the open scenario's sweep.
    pub(super) fn bring_sweep(&mut self) {
        let Some(session) = self.run.session.as_ref() else { return };
        let document = session.alone();
        let known = |sweeping: &Sweeping| sweeping.look(|sweep| sweep.is_of(&document));
        if !self.sweeping.as_ref().is_some_and(known) {
            let count = self.sweeping.as_ref().map_or(COUNT, |old| old.count);
            self.workers.stop();
            self.sweeping = Some(Sweeping::new(&document, count));
        }
    }

    /// Goes on with the sweep while its sheet is open. True where there is something new to show.
    pub(super) fn sweep_on(&mut self, budget: f64) -> bool {
        let shown = self.ui.sheet == Some(Sheet::Sweep);
        let Some(sweeping) = self.sweeping.as_mut().filter(|_| shown) else { return false };
        self.workers.work(sweeping, budget)
    }
}
