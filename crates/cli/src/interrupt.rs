//! Postpones Ctrl-C and other termination signals until nodes have been killed and temporary files deleted.

use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::sync::{Arc, LazyLock, Mutex, OnceLock, PoisonError, RwLock};
use std::time::Duration;
use std::{fs, io, thread};

use signal_hook::{consts, flag, low_level};

use crate::Failure;

const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The signal that has arrived, or 0.
static PENDING: LazyLock<Arc<AtomicUsize>> = LazyLock::new(Arc::default);
/// Work that postpones the exit shares this lock, and the thread that exits holds it exclusively.
static EXIT_LOCK: RwLock<()> = RwLock::new(());
static TEMP_PATHS: Mutex<Vec<PathBuf>> = Mutex::new(Vec::new());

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

/// Deletes a file or a folder if a signal ends the command. Create it, and anything in it, only within
/// [`postpone_during`].
pub(crate) fn delete_on_signal(path: &Path) {
    let mut paths = TEMP_PATHS.lock().unwrap_or_else(PoisonError::into_inner);
    paths.retain(|path| path.exists());
    paths.push(path.to_owned());
}

/// Ends the command if a signal has arrived. Must not be called within [`postpone_during`].
pub(crate) fn exit_if_pending() {
    if is_pending() {
        let _guard = EXIT_LOCK.write();
        for path in TEMP_PATHS.lock().unwrap_or_else(PoisonError::into_inner).iter() {
            let _ = fs::remove_file(path).or_else(|_| fs::remove_dir_all(path));
        }
        let _ = low_level::emulate_default_handler(PENDING.load(SeqCst) as i32);
    }
}

fn install() -> io::Result<()> {
    let exits_at_once = Arc::new(AtomicBool::new(false));
    // Closing the terminal sends SIGHUP. Under `nohup`, which redirects both outputs, it has to stay ignored.
    #[cfg(unix)]
    let hangup = {
        use io::IsTerminal as _;
        (io::stdout().is_terminal() || io::stderr().is_terminal()).then_some(consts::SIGHUP)
    };
    #[cfg(not(unix))]
    let hangup = None;
    // With any handler, exceeding `ulimit -f` fails the write instead of killing the command.
    #[cfg(unix)]
    flag::register(consts::SIGXFSZ, Arc::default())?;
    for signal in consts::TERM_SIGNALS.iter().copied().chain(hangup) {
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
