//! Kills the descendants that have left their node's process group, as daemons do. This needs Linux.

use std::fs;

use rustix::process::{Pid, Signal, WaitOptions, getpid, kill_process, set_child_subreaper, waitpid};

/// Makes netsplit the parent of its orphaned descendants, and kills them when it is dropped.
pub(super) struct OrphanReaper {
    /// The children that netsplit did not start, such as the `tee` in `netsplit … > >(tee log)`.
    inherited: Vec<Pid>,
}

impl OrphanReaper {
    pub(super) fn new() -> Self {
        let _ = set_child_subreaper(Some(getpid()));
        Self { inherited: children().collect() }
    }
}

impl Drop for OrphanReaper {
    fn drop(&mut self) {
        // Killing a process orphans its own children, so repeat until none is left.
        loop {
            let killed: Vec<Pid> = children()
                .filter(|child| !self.inherited.contains(child) && kill_process(*child, Signal::KILL).is_ok())
                .collect();
            if killed.is_empty() {
                return;
            }
            for child in killed {
                let _ = waitpid(Some(child), WaitOptions::empty());
            }
        }
    }
}

fn children() -> impl Iterator<Item = Pid> {
    let parent_line = format!("\nPPid:\t{}\n", std::process::id());
    fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(move |entry| {
        let pid = Pid::from_raw(entry.file_name().to_str()?.parse().ok()?)?;
        let status = fs::read(entry.path().join("status")).ok()?;
        String::from_utf8_lossy(&status).contains(&parent_line).then_some(pid)
    })
}
