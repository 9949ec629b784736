//! Controls a process together with its descendants, on Unix.

use std::io;
use std::os::unix::process::CommandExt as _;
use std::process::{Child, Command, Stdio};

use rustix::process::{Pid, Signal, kill_process, kill_process_group};

/// Waits for the end of its input, which comes when netsplit exits for any reason, even `SIGKILL`. Then it kills its
/// own process group. It ignores the `SIGHUP` that the kernel sends to an orphaned group with stopped members.
const WATCHDOG_SCRIPT: &str = "trap '' HUP INT TERM; read -r line; kill -s KILL 0";

/// A process group, which is killed when this value is dropped.
pub(super) struct Group {
    /// The group's leader. The group's id cannot be reused until this process has been reaped.
    watchdog: Child,
}

impl Group {
    /// Starts `command` in a new group.
    pub(super) fn spawn(command: &mut Command) -> io::Result<(Self, Child)> {
        let watchdog = Command::new("/bin/sh")
            .args(["-c", WATCHDOG_SCRIPT])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .process_group(0)
            .spawn()?;
        let group = Self { watchdog };
        let child = command.process_group(group.id().as_raw_nonzero().get()).spawn()?;
        Ok((group, child))
    }

    pub(super) fn set_paused(&self, paused: bool) {
        let _ = kill_process_group(self.id(), if paused { Signal::STOP } else { Signal::CONT });
        let _ = kill_process(self.id(), Signal::CONT);
    }

    fn id(&self) -> Pid {
        Pid::from_raw(self.watchdog.id().cast_signed()).expect("a child's process id is positive")
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = kill_process_group(self.id(), Signal::KILL);
        let _ = self.watchdog.wait();
    }
}
