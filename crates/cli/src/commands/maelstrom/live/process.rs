//! One running process of a node, and the checks that tell whether it still works.

use std::collections::VecDeque;
use std::fs::File;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::mpsc::{self, Sender};
use std::time::Duration;
use std::{io, thread};

use netsplit_lab::run::code::recording::{FailureKind, OutputKind};

use super::group::Group;
use super::pipes::{Event, Pipes, quote};

/// How long a process may leave its input pipe full.
const STDIN_TIMEOUT: Duration = Duration::from_secs(10);
/// How long to wait for the last output of a process that has exited. A descendant may keep the pipes open.
const EXIT_GRACE: Duration = Duration::from_millis(500);
/// How long a process must have ignored its input before the report mentions that.
const SUSPICIOUS_SILENCE: Duration = Duration::from_secs(1);

/// A process, which is killed together with its descendants when this value is dropped.
pub(super) struct Process {
    pub pipes: Arc<Pipes>,
    /// Output that has to wait until a pause ends.
    pub held_events: VecDeque<Event>,
    pub stdout_lines: u64,
    pub is_paused: bool,
    child: Child,
    /// `None` only while the process is being dropped.
    group: Option<Group>,
    stdin: Sender<String>,
    stdin_lines: u64,
    /// The time for which the process has run, without pauses. The times below are values of this clock.
    age: Duration,
    exited_at: Option<Duration>,
    /// The number of lines that the input pipe had accepted when it last had room, and that time.
    stdin_progress: (u64, Duration),
    /// The first input since the last output: its line number, its text and its time.
    unanswered: Option<(u64, String, Duration)>,
}

impl Process {
    pub(super) fn spawn(command: &mut Command, pipes: Arc<Pipes>, log: File) -> io::Result<Self> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let (group, mut child) = Group::spawn(command)?;
        let streams = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
        let ((stdin, stdout), stderr) = streams.expect("all three streams are piped");
        let (sender, lines) = mpsc::channel();
        let [input, output, errors] = [(); 3].map(|()| pipes.clone());
        thread::Builder::new().spawn(move || input.write_stdin(stdin, lines))?;
        thread::Builder::new().spawn(move || output.read_stdout(stdout))?;
        thread::Builder::new().spawn(move || errors.read_stderr(stderr, log))?;
        Ok(Self {
            pipes,
            held_events: VecDeque::new(),
            stdout_lines: 0,
            is_paused: false,
            child,
            group: Some(group),
            stdin: sender,
            stdin_lines: 0,
            age: Duration::ZERO,
            exited_at: None,
            stdin_progress: (0, Duration::ZERO),
            unanswered: None,
        })
    }

    pub(super) fn write(&mut self, line: String) {
        self.stdin_lines += 1;
        self.unanswered.get_or_insert_with(|| (self.stdin_lines, quote(line.as_bytes()), self.age));
        // If the process has closed its input, `check` reports that.
        let _ = self.stdin.send(line);
    }

    pub(super) fn count_output(&mut self) {
        self.stdout_lines += 1;
        self.unanswered = None;
    }

    pub(super) fn set_paused(&mut self, paused: bool) {
        if self.is_paused != paused {
            self.is_paused = paused;
            self.group.iter().for_each(|group| group.set_paused(paused));
        }
    }

    /// Returns why the process has failed, if it has. `elapsed` is the time since the last call.
    pub(super) fn check(
        &mut self,
        elapsed: Duration,
        init_timeout: Duration,
    ) -> Option<(FailureKind, String)> {
        if self.is_paused {
            return None;
        }
        self.age += elapsed;
        let status = self.pipes.status();
        if let Some(problem) = &status.failure {
            return Some((FailureKind::MalformedOutput, problem.clone()));
        }
        let with_stderr = |problem: String| match Vec::from(status.stderr_tail.clone()).join("\n") {
            tail if tail.is_empty() => problem,
            tail => format!("{problem}\nIts last lines on stderr:\n{tail}"),
        };
        let input = || match &self.unanswered {
            Some((number, line, _)) => format!("\nIt wrote nothing after line {number} of stdin: {line}"),
            None => String::new(),
        };
        if let Ok(Some(exit)) = self.child.try_wait() {
            let waited = self.age - *self.exited_at.get_or_insert(self.age);
            if (status.is_stdout_closed && status.is_stderr_closed) || waited > EXIT_GRACE {
                // Queue the failure behind the process's last output.
                let problem = format!("The process exited before the end of the run ({exit}).{}", input());
                self.pipes.send(OutputKind::Failure(FailureKind::Crashed), with_stderr(problem));
            }
            return None;
        }
        if self.stdout_lines == 0 && self.age > init_timeout {
            let problem = format!(
                "The process did not answer init within {} s. End each message with a newline, and flush stdout after it.{}",
                init_timeout.as_secs_f64(),
                input()
            );
            return Some((FailureKind::NoInit, with_stderr(problem)));
        }
        match &status.blocked_input {
            Some(line) if status.stdin_lines == self.stdin_progress.0 && self.stdout_lines > 0 => {
                (self.age - self.stdin_progress.1 > STDIN_TIMEOUT).then(|| {
                    let (seconds, number) = (STDIN_TIMEOUT.as_secs(), status.stdin_lines + 1);
                    let problem = format!("The process has not read stdin for {seconds} s. Line {number} of stdin could not be delivered: {line}"); (FailureKind::Crashed, with_stderr(problem))
                })
            }
            _ => {
                self.stdin_progress = (status.stdin_lines, self.age);
                None
            }
        }
    }

    /// Describes the input that the process has been ignoring. A few unread lines fit into the pipe, so
    /// [`Self::check`] does not notice them.
    pub(super) fn describe_silence(&self) -> Option<String> {
        let (number, line, since) = self.unanswered.as_ref()?;
        let is_client_request = line.contains(r#""src":"c"#);
        (is_client_request && self.age - *since > SUSPICIOUS_SILENCE).then(|| {
            format!(
                "The process stopped responding. Check that it keeps reading stdin and flushes stdout. It wrote nothing after line {number} of stdin: {line}"
            )
        })
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.group = None;
        // The process may have left its group.
        if self.child.kill().is_ok() {
            let _ = self.child.wait();
        }
    }
}
