//! Controls a process together with its descendants, on Windows.

use std::io;
use std::process::{Child, Command};

/// A process tree, which is killed when this value is dropped.
pub(super) struct Group {
    root: u32,
}

impl Group {
    pub(super) fn spawn(command: &mut Command) -> io::Result<(Self, Child)> {
        let child = command.spawn()?;
        Ok((Self { root: child.id() }, child))
    }

    /// Windows has no `SIGSTOP`. A paused process keeps running, and only its input and output are held back.
    pub(super) fn set_paused(&self, _paused: bool) {}
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = Command::new("taskkill").args(["/F", "/T", "/PID", &self.root.to_string()]).output();
    }
}
