//! Postpones Ctrl-C and other termination signals until the nodes have been killed.

use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};

use signal_hook::consts::TERM_SIGNALS;
use signal_hook::{flag, low_level};

/// The signal handlers. They cannot be removed, so all runs of a command share them.
pub(super) struct Interrupts {
    exits_at_once: Arc<AtomicBool>,
    /// The signal that has arrived, or 0.
    pending: Arc<AtomicUsize>,
}

impl Interrupts {
    pub(super) fn install() -> io::Result<Self> {
        let interrupts = Self { exits_at_once: Arc::new(true.into()), pending: Arc::default() };
        for &signal in TERM_SIGNALS {
            flag::register_conditional_default(signal, interrupts.exits_at_once.clone())?;
            flag::register_usize(signal, interrupts.pending.clone(), signal as usize)?;
            // A second signal is not postponed.
            flag::register(signal, interrupts.exits_at_once.clone())?;
        }
        Ok(interrupts)
    }

    /// Runs `work`, which should return soon after [`Self::is_pending`] becomes true. The signal then takes effect.
    pub(super) fn postpone_during<T>(&self, work: impl FnOnce() -> T) -> T {
        self.exits_at_once.store(false, SeqCst);
        let result = work();
        self.exits_at_once.store(true, SeqCst);
        if self.is_pending() {
            let _ = low_level::emulate_default_handler(self.pending.load(SeqCst) as i32);
        }
        result
    }

    pub(super) fn is_pending(&self) -> bool {
        self.pending.load(SeqCst) != 0
    }
}
