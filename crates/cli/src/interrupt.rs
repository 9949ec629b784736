//! Postpones Ctrl-C and other termination signals until nodes have been killed and scratch folders deleted.

use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::sync::{Arc, LazyLock, Mutex, OnceLock, PoisonError, RwLock};
use std::time::Duration;
use std::{fs, io, thread};

use signal_hook::consts::TERM_SIGNALS;
use signal_hook::{flag, low_level};

use crate::Failure;

const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The signal that has arrived, or 0.
static PENDING: LazyLock<Arc<AtomicUsize>> = LazyLock::new(Arc::default);
/// Work that postpones the exit shares this lock, and the thread that exits holds it exclusively.
static EXIT_LOCK: RwLock<()> = RwLock::new(());
static SCRATCH_FOLDERS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

/// Runs `work`, which should return soon after [`is_pending`] becomes true. The signal then takes effect.
/// Calls must not be nested.
pub(crate) fn postpone_during<T>(work: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
    static HANDLERS: OnceLock<io::Result<()>> = OnceLock::new();
    HANDLERS
        .get_or_init(install)
        .as_ref()
        .map_err(|error| Failure::with_context("signal handlers", error))?;
    let guard = EXIT_LOCK.read();
    let result = work();
    drop(guard);
    exit_if_pending();
    result
}

pub(crate) fn is_pending() -> bool {
    PENDING.load(SeqCst) != 0
}

/// Deletes a folder if a signal ends the command. Write to that folder only within [`postpone_during`].
pub(crate) fn delete_on_signal(folder: &Path) {
    let mut folders = SCRATCH_FOLDERS.lock().unwrap_or_else(PoisonError::into_inner);
    folders.retain(|folder| folder.exists());
    folders.push(folder.to_owned());
}

/// Ends the command if a signal has arrived. Must not be called within [`postpone_during`].
pub(crate) fn exit_if_pending() {
    if is_pending() {
        let _guard = EXIT_LOCK.write();
        for folder in SCRATCH_FOLDERS.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            let _ = fs::remove_dir_all(folder);
        }
        let _ = low_level::emulate_default_handler(PENDING.load(SeqCst) as i32);
    }
}

fn install() -> io::Result<()> {
    let exits_at_once = Arc::new(AtomicBool::new(false));
    for &signal in TERM_SIGNALS {
        flag::register_conditional_default(signal, exits_at_once.clone())?;
        flag::register_usize(signal, PENDING.clone(), signal as usize)?;
    }
    // The library cannot wait for a signal on Windows, so this thread polls.
    let watch = move || {
        while !is_pending() {
            thread::sleep(POLL_INTERVAL);
        }
        // A second signal is not postponed.
        exits_at_once.store(true, SeqCst);
        exit_if_pending();
    };
    thread::Builder::new().spawn(watch).map(drop)
}
