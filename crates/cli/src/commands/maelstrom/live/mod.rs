//! Runs the nodes as real processes. The network, the clients and the faults are simulated as usual, but the wall
//! clock paces them. The result is a recording, and the verdict comes from replaying it.

#![allow(clippy::disallowed_types, reason = "real processes run in wall-clock time")]

mod disk;
#[cfg_attr(unix, path = "group_unix.rs")]
#[cfg_attr(windows, path = "group_windows.rs")]
mod group;
#[cfg(target_os = "linux")]
mod orphans;
mod pipes;
mod process;
pub(crate) mod tool;

use std::collections::VecDeque;
use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::{Duration, Instant};

use netsplit_lab::run::code::live::{LiveRun, ProcessInput};
use netsplit_lab::run::code::recording::{OutputKind, Recording};
use netsplit_lab::scenario::Scenario;

use super::logs;
use super::program::Executable;
use crate::{Failure, interrupt};
use disk::Disk;
use pipes::{Budget, Event, Pipes};
use process::Process;

/// How often the processes and the signals are checked.
const CHECK_INTERVAL: Duration = Duration::from_millis(20);
/// The most time that passes in one step. If netsplit itself was suspended, requests must not time out.
const MAX_STEP: Duration = Duration::from_millis(100);
/// The delay in handling output above which the report warns about its latencies.
const MAX_LAG: Duration = Duration::from_millis(500);
/// The lines of standard error that are kept for a crash. After a fatal error, Go lists every goroutine.
const MAX_CRASH_LINES: usize = 1000;

/// Runs executables. Several threads may record at the same time.
pub(crate) struct Runner {
    init_timeout: Duration,
    logs_stderr: bool,
}

/// The result of a run.
pub(crate) struct Recorded {
    pub recording: Recording,
    pub warnings: Vec<String>,
    /// Why a fault could not be applied to the processes, so that the run does not show whether they survive it.
    pub untested: Option<String>,
    /// The end of the standard error of the first process that failed, if one did.
    pub crash_stderr: Option<Vec<String>>,
}

impl Runner {
    pub(crate) fn new(init_timeout: Duration, logs_stderr: bool) -> Self {
        Self { init_timeout, logs_stderr }
    }

    /// Runs the scenario until it ends or a node fails. The nodes' logs and data go into `folder`.
    pub(crate) fn record(
        &self,
        executable: &Executable,
        scenario: &Scenario,
        folder: &Path,
    ) -> Result<Recorded, Failure> {
        let run = LiveRun::start(scenario).map_err(|problems| Failure::BadInput(problems.to_string()))?;
        let untested =
            run.unsupported_fault().map(|kind| format!("The fault {kind} cannot affect a real process."));
        interrupt::postpone_during(|| {
            let disk =
                |node| Disk::create(std::path::absolute(folder.join("node-data").join(run.node_name(node)))?);
            let disks = (0..run.node_count()).map(disk).collect::<io::Result<_>>();
            let disks = disks.map_err(|error| Failure::from_io(folder.display(), &error))?;
            #[cfg(target_os = "linux")]
            let _reaper = orphans::OrphanReaper::new(folder);
            let (sender, events) = mpsc::channel();
            let mut session = Session {
                runner: self,
                executable,
                folder,
                processes: (0..run.node_count()).map(|_| None).collect(),
                stderr_tails: vec![VecDeque::new(); run.node_count()],
                crash_stderr: None,
                disks,
                untested,
                run,
                budget: Arc::new(Budget::new(scenario.workload.rate)),
                sender,
                events,
                max_lag: Duration::ZERO,
                warnings: Vec::new(),
            };
            session.drive()?;
            session.finish()
        })
    }
}

/// A run in progress.
struct Session<'a> {
    runner: &'a Runner,
    executable: &'a Executable,
    folder: &'a Path,
    run: LiveRun,
    /// Each node's process, or `None` while the node is down.
    processes: Vec<Option<Process>>,
    /// The latest lines that each node has written to standard error.
    stderr_tails: Vec<VecDeque<String>>,
    crash_stderr: Option<Vec<String>>,
    disks: Vec<Disk>,
    untested: Option<String>,
    budget: Arc<Budget>,
    sender: Sender<Event>,
    events: Receiver<Event>,
    max_lag: Duration,
    warnings: Vec<String>,
}

impl Session<'_> {
    fn drive(&mut self) -> Result<(), Failure> {
        // The clock stands still until every process has answered, so that startup is not part of the time limit.
        let (mut clock, mut has_started) = (Duration::ZERO, false);
        let (mut last_step, mut since_check) = (Instant::now(), Duration::ZERO);
        self.advance(clock)?;
        while !self.run.has_ended() && !interrupt::is_pending() {
            let until_next_event = Duration::from_nanos(self.run.time_to_next_event());
            let is_frozen = !has_started && !until_next_event.is_zero();
            let timeout =
                if is_frozen { CHECK_INTERVAL } else { until_next_event.saturating_sub(last_step.elapsed()) };
            let event = self.next_event(timeout.min(CHECK_INTERVAL), has_started);

            let now = Instant::now();
            let step = (now - last_step).min(MAX_STEP);
            last_step = now;
            if has_started {
                clock += step;
            }
            self.advance(clock)?;
            if let Some(event) = event {
                self.deliver(event);
            }
            has_started =
                has_started || self.processes.iter().flatten().all(|process| process.stdout_lines > 0);
            since_check += step;
            if since_check >= CHECK_INTERVAL {
                self.check_processes(std::mem::take(&mut since_check));
            }
        }
        Ok(())
    }

    fn next_event(&mut self, timeout: Duration, measures_lag: bool) -> Option<Event> {
        let mut running = self.processes.iter_mut().flatten().filter(|process| !process.is_paused);
        running.find_map(|process| process.held_events.pop_front()).or_else(|| {
            let event = self.events.recv_timeout(timeout).ok()?;
            if measures_lag {
                self.max_lag = self.max_lag.max(event.read_at.elapsed());
            }
            Some(event)
        })
    }

    /// Simulates up to `clock`, and does to the processes what has happened to their nodes.
    fn advance(&mut self, clock: Duration) -> Result<(), Failure> {
        let inputs = self.run.advance(clock.as_nanos() as u64);
        self.apply_disk_faults().map_err(|error| Failure::from_io(self.folder.display(), &error))?;
        for (node, input) in inputs {
            match (input, &mut self.processes[node]) {
                (ProcessInput::Start, _) => self.start(node)?,
                (ProcessInput::Line(line), Some(process)) => process.write(line),
                (ProcessInput::Line(_), None) => {}
            }
        }
        for node in 0..self.processes.len() {
            match &mut self.processes[node] {
                Some(process) if self.run.is_up(node) => process.set_paused(self.run.is_paused(node)),
                _ => self.kill(node),
            }
        }
        Ok(())
    }

    fn apply_disk_faults(&mut self) -> io::Result<()> {
        while let Some((node, loss)) = self.run.take_data_loss() {
            // Clients and services have no disk here.
            if node >= self.disks.len() {
                continue;
            }
            self.kill(node);
            if let Some(file) = self.disks[node].lose(loss)? {
                self.untested = Some(format!(
                    "A missing fsync was not tested, because netsplit cannot tell which writes to {file} were synced \
                     before the power failed. Use the disk of the current starter code, or report each sync in \
                     {file}.synced, as the manual describes."
                ));
            }
        }
        (0..)
            .zip(&mut self.disks)
            .try_for_each(|(node, disk)| disk.set_stalled(self.run.is_disk_stalled(node)))
    }

    fn deliver(&mut self, event: Event) {
        let node = event.source.node;
        // Output from a process that has been killed since is lost.
        let is_source = |process: &&mut Process| Arc::ptr_eq(&process.pipes, &event.source);
        let Some(process) = self.processes[node].as_mut().filter(is_source) else { return };
        if process.is_paused {
            let index = process.held_events.partition_point(|held| held.read_at <= event.read_at);
            return process.held_events.insert(index, event);
        }
        if event.kind == OutputKind::Stdout {
            process.count_output();
        } else if event.kind == OutputKind::Stderr && self.runner.logs_stderr {
            logs::print(self.run.now(), self.run.node_name(node), &event.text);
        }
        let tail = &mut self.stderr_tails[node];
        match event.kind {
            OutputKind::Stderr => {
                if tail.len() == MAX_CRASH_LINES {
                    tail.pop_front();
                }
                tail.push_back(event.text.to_string());
            }
            OutputKind::Failure(_) if self.crash_stderr.is_none() => {
                self.crash_stderr = Some(std::mem::take(tail).into())
            }
            _ => {}
        }
        self.run.output(node, event.kind, event.text);
    }

    fn check_processes(&mut self, elapsed: Duration) {
        for process in self.processes.iter_mut().flatten() {
            if let Some((kind, problem)) = process.check(elapsed, self.runner.init_timeout) {
                // Held events come first, so the failure does not wait behind a flood.
                process.held_events.push_back(process.pipes.event(OutputKind::Failure(kind), problem));
            }
        }
    }

    fn start(&mut self, node: usize) -> Result<(), Failure> {
        self.kill(node);
        self.stderr_tails[node].clear();
        let name = self.run.node_name(node);
        let file_error = |error| Failure::from_io(self.folder.display(), &error);
        let log_folder = self.folder.join("node-logs");
        fs::create_dir_all(&log_folder).map_err(file_error)?;
        let log_path = log_folder.join(format!("{name}.log"));
        let log = File::options().create(true).append(true).open(log_path).map_err(file_error)?;

        let executable = self.executable;
        let pipes = Pipes::new(node, self.budget.clone(), self.sender.clone());
        let mut command = executable.command();
        self.disks[node].attach(&mut command);
        let process = Process::spawn(&mut command, pipes, log);
        self.processes[node] = Some(process.map_err(|error| executable.start_failure(&error))?);
        Ok(())
    }

    fn kill(&mut self, node: usize) {
        let Some(process) = self.processes[node].take() else { return };
        let mut warnings = std::mem::take(&mut process.pipes.status().warnings);
        if self.run.is_up(node) && !self.run.has_failed() {
            warnings.extend(process.describe_silence());
        }
        self.warnings
            .extend(warnings.iter().map(|warning| format!("{}: {warning}", self.run.node_name(node))));
    }

    fn finish(mut self) -> Result<Recorded, Failure> {
        (0..self.processes.len()).for_each(|node| self.kill(node));
        self.warnings.extend(self.untested.clone());
        if self.max_lag > MAX_LAG && !self.run.has_failed() {
            self.warnings.push(format!(
                "This machine could not keep up with the nodes, which delayed messages by up to {} ms. Try a lower --rate.",
                self.max_lag.as_millis()
            ));
        }
        let recording = self.run.finish().map_err(|problems| Failure::BadInput(problems.to_string()))?;
        Ok(Recorded {
            recording,
            warnings: self.warnings,
            untested: self.untested,
            crash_stderr: self.crash_stderr,
        })
    }
}
