//! Event listeners, observers and the animation frame loop.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};

use super::{document, window};

/// Hears whether the page can be seen where it is embedded, for as long as the page lives.
pub fn observe_visibility(mut each: impl FnMut(bool) + 'static) {
    let callback: Closure<dyn FnMut(js_sys::Array)> = Closure::new(move |entries: js_sys::Array| {
        let last: web_sys::IntersectionObserverEntry = entries.pop().unchecked_into();
        each(last.is_intersecting());
    });
    if let (Ok(observer), Some(root)) =
        (web_sys::IntersectionObserver::new(callback.as_ref().unchecked_ref()), document().document_element())
    {
        observer.observe(&root);
    }
    callback.forget();
}

/// Notices that elements got another size. Asking them for it each time would make the browser lay out the page.
pub struct ResizeWatcher {
    observer: Option<ResizeObserver>,
    changed: Rc<Cell<bool>>,
    _closure: Closure<dyn FnMut()>,
}

impl ResizeWatcher {
    /// Watches nothing yet.
    pub fn new() -> Self {
        let changed = Rc::new(Cell::new(true));
        let own = changed.clone();
        let closure: Closure<dyn FnMut()> = Closure::new(move || own.set(true));
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok();
        Self { observer, changed, _closure: closure }
    }

    /// Watches this element as well.
    pub fn watch(&self, element: &Element) {
        if let Some(observer) = &self.observer {
            observer.observe(element);
        }
    }

    /// Whether one changed since the last time that this was asked.
    pub fn take_changed(&self) -> bool {
        self.changed.take()
    }
}

impl Default for ResizeWatcher {
    fn default() -> Self {
        Self::new()
    }
}

/// Calls back before every picture, for as long as it lives.
pub struct AnimationLoop {
    alive: Rc<RefCell<bool>>,
}

impl AnimationLoop {
    /// Starts.
    pub fn start(mut each: impl FnMut(f64) + 'static) -> Self {
        let alive = Rc::new(RefCell::new(true));
        let slot: Rc<RefCell<Option<Closure<dyn FnMut(f64)>>>> = Rc::default();
        let (own, running) = (slot.clone(), alive.clone());
        *slot.borrow_mut() = Some(Closure::new(move |time: f64| {
            if !*running.borrow() {
                own.borrow_mut().take();
                return;
            }
            each(time);
            request_frame(&own);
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

/// A listener that goes when this is dropped.
pub struct Listener {
    target: web_sys::EventTarget,
    name: &'static str,
    closure: Closure<dyn FnMut(web_sys::Event)>,
    capturing: bool,
}

impl Listener {
    /// Starts to listen.
    pub fn new(
        target: &web_sys::EventTarget,
        name: &'static str,
        each: impl FnMut(web_sys::Event) + 'static,
    ) -> Self {
        Self::register(target, name, Closure::new(each), false)
    }

    /// Starts to listen before anything within the target hears of it.
    pub fn capturing(
        target: &web_sys::EventTarget,
        name: &'static str,
        each: impl FnMut(web_sys::Event) + 'static,
    ) -> Self {
        Self::register(target, name, Closure::new(each), true)
    }

    fn register(
        target: &web_sys::EventTarget,
        name: &'static str,
        closure: Closure<dyn FnMut(web_sys::Event)>,
        early: bool,
    ) -> Self {
        let function = closure.as_ref().unchecked_ref();
        let _ = target.add_event_listener_with_callback_and_bool(name, function, early);
        Self { target: target.clone(), name, closure, capturing: early }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let function = self.closure.as_ref().unchecked_ref();
        let _ = self.target.remove_event_listener_with_callback_and_bool(self.name, function, self.capturing);
    }
}
