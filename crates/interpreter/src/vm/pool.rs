//! Lends WebAssembly instances to the VMs of one thread.
//!
//! Browsers allow only about a hundred WebAssembly memories per process, and free them only during garbage
//! collection. So a VM gets an instance when it first runs, and the instance is reused afterward. If none is
//! left, the least recently used VM is saved to its image and gives up its instance.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use super::exports::{Global, PAGE_BYTES, STACK_BYTES};
use super::host::{self, Instance};
use super::image::MemoryImage;
use super::{MAX_DEPTH, Unavailable};

/// A memory cannot shrink, so an instance that has grown beyond this size is not reused.
const MAX_REUSED_BYTES: usize = 10 << 20;

thread_local! {
    static IDLE: RefCell<Vec<Instance>> = const { RefCell::new(Vec::new()) };
    static BORROWERS: RefCell<Vec<Weak<RefCell<State>>>> = const { RefCell::new(Vec::new()) };
    static USE_COUNT: Cell<u64> = const { Cell::new(0) };
}

/// The memory of one VM, which is in an instance, in an image, or in both.
pub(crate) struct PooledMemory(Rc<RefCell<State>>);

struct State {
    image: MemoryImage,
    instance: Option<Instance>,
    /// Whether the instance has changes that the image lacks.
    is_dirty: bool,
    last_use: u64,
}

impl State {
    fn save(&mut self) -> &MemoryImage {
        if self.is_dirty
            && let Some(instance) = &mut self.instance
        {
            self.image.update(instance);
        }
        self.is_dirty = false;
        &self.image
    }

    fn release_instance(&mut self) {
        if let Some(instance) = self.instance.take()
            && instance.memory_bytes() <= MAX_REUSED_BYTES
        {
            // The pool may already be gone if the thread is ending.
            _ = IDLE.try_with(|idle| idle.borrow_mut().push(instance));
        }
    }
}

impl Drop for State {
    fn drop(&mut self) {
        self.release_instance();
    }
}

impl PooledMemory {
    /// The module's initial memory.
    pub(crate) fn new() -> Result<Self, Unavailable> {
        let mut instance = Instance::new()?;
        instance.set(Global::Pages, (instance.memory_bytes() / PAGE_BYTES) as i32);
        let memory = Self::from_image(MemoryImage::default());
        memory.attach(instance);
        Ok(memory)
    }

    fn from_image(image: MemoryImage) -> Self {
        Self(Rc::new(RefCell::new(State { image, instance: None, is_dirty: false, last_use: 0 })))
    }

    fn attach(&self, mut instance: Instance) {
        // The previous borrower may have trapped in the middle of a call.
        instance.set(Global::StackPointer, STACK_BYTES as i32);
        instance.set(Global::Depth, MAX_DEPTH);
        self.0.borrow_mut().instance = Some(instance);
        BORROWERS.with_borrow_mut(|borrowers| borrowers.push(Rc::downgrade(&self.0)));
    }

    /// Calls `operation` with an instance that holds this memory.
    pub(crate) fn with_instance<T>(
        &self,
        operation: impl FnOnce(&mut Instance) -> T,
    ) -> Result<T, Unavailable> {
        if self.0.borrow().instance.is_none() {
            let mut instance = acquire()?;
            self.0.borrow().image.restore(&mut instance).ok_or(Unavailable::OutOfMemory)?;
            self.attach(instance);
        }
        let mut state = self.0.borrow_mut();
        state.is_dirty = true;
        state.last_use = USE_COUNT.replace(USE_COUNT.get() + 1);
        Ok(operation(state.instance.as_mut().expect("an instance was just attached")))
    }

    /// Stops saving this memory, because its VM has trapped.
    pub(crate) fn discard_image(&self) {
        let mut state = self.0.borrow_mut();
        state.image = MemoryImage::default();
        state.is_dirty = false;
    }

    /// Calls `operation` with the current instance, if there is one, and then returns that to the pool.
    pub(crate) fn finish_with<T>(&self, operation: impl FnOnce(&mut Instance) -> Option<T>) -> Option<T> {
        let mut state = self.0.borrow_mut();
        let result = operation(state.instance.as_mut()?);
        state.release_instance();
        result
    }

    pub(crate) fn unshared_bytes(&self) -> usize {
        self.0.borrow_mut().save().unshared_bytes()
    }
}

impl Clone for PooledMemory {
    fn clone(&self) -> Self {
        Self::from_image(self.0.borrow_mut().save().clone())
    }
}

/// Returns an idle instance, or else a new one, or else the one that has gone unused for longest.
fn acquire() -> Result<Instance, Unavailable> {
    BORROWERS.with_borrow_mut(|borrowers| {
        loop {
            borrowers.retain(|state| state.upgrade().is_some_and(|state| state.borrow().instance.is_some()));
            if let Some(instance) = IDLE.with_borrow_mut(Vec::pop) {
                return Ok(instance);
            }
            if borrowers.len() < host::max_instances()
                && let Ok(instance) = Instance::new()
            {
                return Ok(instance);
            }
            let oldest =
                borrowers.iter().filter_map(Weak::upgrade).min_by_key(|state| state.borrow().last_use);
            let oldest = oldest.ok_or(Unavailable::OutOfMemory)?;
            oldest.borrow_mut().save();
            oldest.borrow_mut().release_instance();
        }
    })
}
