//! Event listeners, observers and the animation frame loop.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};

use super::{document, window};

/// Calls `on_change` whenever the embedded page scrolls into or out of view.
pub fn observe_visibility(mut on_change: impl FnMut(bool) + 'static) {
    let callback: Closure<dyn FnMut(js_sys::Array)> = Closure::new(move |entries: js_sys::Array| {
        let last: web_sys::IntersectionObserverEntry = entries.pop().unchecked_into();
        on_change(last.is_intersecting());
    });
    if let (Ok(observer), Some(root)) =
        (web_sys::IntersectionObserver::new(callback.as_ref().unchecked_ref()), document().document_element())
    {
        observer.observe(&root);
    }
    callback.forget();
}

/// Detects when elements are resized. Polling their sizes instead would force a layout on every frame.
pub struct ResizeWatcher {
    observer: Option<ResizeObserver>,
    changed: Rc<Cell<bool>>,
    _closure: Closure<dyn FnMut()>,
}

impl ResizeWatcher {
    /// Creates a watcher with no elements. It starts out as changed, so that the first frame measures
    /// everything.
    pub fn new() -> Self {
        let changed = Rc::new(Cell::new(true));
        let flag = changed.clone();
        let closure: Closure<dyn FnMut()> = Closure::new(move || flag.set(true));
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok();
        Self { observer, changed, _closure: closure }
    }

    pub fn watch(&self, element: &Element) {
        if let Some(observer) = &self.observer {
            observer.observe(element);
        }
    }

    /// Returns whether any element was resized since the last call.
    pub fn take_changed(&self) -> bool {
        self.changed.take()
    }
}

impl Default for ResizeWatcher {
    fn default() -> Self {
        Self::new()
    }
}

/// A `requestAnimationFrame` loop that runs until it is dropped.
pub struct AnimationLoop {
    alive: Rc<RefCell<bool>>,
}

impl AnimationLoop {
    /// Starts calling `on_frame` with each frame's timestamp in milliseconds.
    pub fn start(mut on_frame: impl FnMut(f64) + 'static) -> Self {
        let alive = Rc::new(RefCell::new(true));
        // The closure needs a reference to itself to request the next frame. It breaks that cycle when it
        // stops.
        let slot: Rc<RefCell<Option<Closure<dyn FnMut(f64)>>>> = Rc::default();
        let (closure_slot, running) = (slot.clone(), alive.clone());
        *slot.borrow_mut() = Some(Closure::new(move |time: f64| {
            if !*running.borrow() {
                closure_slot.borrow_mut().take();
                return;
            }
            on_frame(time);
            request_frame(&closure_slot);
        }));
        request_frame(&slot);
        Self { alive }
    }
}

impl Drop for AnimationLoop {
    fn drop(&mut self) {
        *self.alive.borrow_mut() = false;
    }
}

fn request_frame(slot: &Rc<RefCell<Option<Closure<dyn FnMut(f64)>>>>) {
    if let Some(closure) = slot.borrow().as_ref() {
        let _ = window().request_animation_frame(closure.as_ref().unchecked_ref());
    }
}

/// An event listener that is removed when it is dropped.
pub struct Listener {
    target: web_sys::EventTarget,
    name: &'static str,
    closure: Closure<dyn FnMut(web_sys::Event)>,
    capturing: bool,
}

impl Listener {
    /// Listens in the bubbling phase.
    pub fn new(
        target: &web_sys::EventTarget,
        name: &'static str,
        handler: impl FnMut(web_sys::Event) + 'static,
    ) -> Self {
        Self::register(target, name, Closure::new(handler), false)
    }

    /// Listens in the capture phase, before any of the target's descendants.
    pub fn capturing(
        target: &web_sys::EventTarget,
        name: &'static str,
        handler: impl FnMut(web_sys::Event) + 'static,
    ) -> Self {
        Self::register(target, name, Closure::new(handler), true)
    }

    fn register(
        target: &web_sys::EventTarget,
        name: &'static str,
        closure: Closure<dyn FnMut(web_sys::Event)>,
        capturing: bool,
    ) -> Self {
        let function = closure.as_ref().unchecked_ref();
        let _ = target.add_event_listener_with_callback_and_bool(name, function, capturing);
        Self { target: target.clone(), name, closure, capturing }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let function = self.closure.as_ref().unchecked_ref();
        let _ = self.target.remove_event_listener_with_callback_and_bool(self.name, function, self.capturing);
    }
}
