//! Reads and writes a process's standard streams. Each stream has its own thread, so that a process can neither
//! block the run nor fill the memory.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{BufRead, BufReader, Read, Write};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{Receiver, Sender};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use netsplit_lab::run::code::recording::OutputKind;

const MIB: usize = 1 << 20;
const MAX_LINE_BYTES: usize = 8 * MIB;
/// The limit on the standard output of all processes in a run.
const MAX_STDOUT_BYTES: usize = 400 * MIB;
/// How much of the standard error of all processes is recorded. The rest only goes to the log files.
const MAX_RECORDED_STDERR_BYTES: usize = 16 * MIB;
/// The limit on a node's log file.
const MAX_LOG_BYTES: usize = 64 * MIB;
/// Roughly what a line costs in a recording, besides its text.
const LINE_OVERHEAD_BYTES: usize = 64;
const FLOOD_WINDOW: Duration = Duration::from_secs(5);
const QUOTED_BYTES: usize = 200;
const RECORDED_STDERR_LINE_BYTES: usize = 2000;
const STDERR_TAIL_LINES: usize = 12;

/// A line that a process wrote, or the reason why the process failed.
pub(super) struct Event {
    pub source: Arc<Pipes>,
    pub kind: OutputKind,
    pub text: String,
    pub read_at: Instant,
}

/// The limits that all processes of a run share.
#[derive(Default)]
pub(super) struct Budget {
    /// How many lines one process may write to standard output within [`FLOOD_WINDOW`].
    flood_lines: u64,
    stdout_bytes: AtomicUsize,
    stderr_bytes: AtomicUsize,
}

impl Budget {
    pub(super) fn new(requests_per_second: f64) -> Self {
        Self { flood_lines: ((200.0 * requests_per_second) as u64).max(100_000), ..Self::default() }
    }
}

/// The state of a process's pipes, as seen by their threads.
#[derive(Default)]
pub(super) struct Status {
    /// Why standard output is no longer read.
    pub failure: Option<String>,
    pub warnings: Vec<String>,
    pub stderr_tail: VecDeque<String>,
    pub is_stdout_closed: bool,
    pub is_stderr_closed: bool,
    /// The number of lines that the input pipe has accepted.
    pub stdin_lines: u64,
    /// The start of the line that is waiting for room in the input pipe.
    pub blocked_input: Option<String>,
}

/// The state that a process's threads share.
pub(super) struct Pipes {
    pub node: usize,
    budget: Arc<Budget>,
    events: Sender<Event>,
    status: Mutex<Status>,
}

impl Pipes {
    pub(super) fn new(node: usize, budget: Arc<Budget>, events: Sender<Event>) -> Arc<Self> {
        Arc::new(Self { node, budget, events, status: Mutex::default() })
    }

    pub(super) fn status(&self) -> MutexGuard<'_, Status> {
        self.status.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn event(self: &Arc<Self>, kind: OutputKind, text: String) -> Event {
        Event { source: self.clone(), kind, text, read_at: Instant::now() }
    }

    pub(super) fn send(self: &Arc<Self>, kind: OutputKind, text: String) {
        // The receiver is gone once the run has ended.
        let _ = self.events.send(self.event(kind, text));
    }

    pub(super) fn write_stdin(&self, mut stdin: impl Write, lines: Receiver<String>) {
        for line in lines {
            self.status().blocked_input = Some(quote(line.as_bytes()));
            if stdin.write_all((line + "\n").as_bytes()).is_err() {
                return;
            }
            let mut status = self.status();
            status.blocked_input = None;
            status.stdin_lines += 1;
        }
    }

    pub(super) fn read_stdout(self: &Arc<Self>, stdout: impl Read) {
        let mut reader = BufReader::new(stdout);
        let (mut window_start, mut lines_before_window) = (Instant::now(), 0);
        for (number, line) in (1..).zip(lines(&mut reader)) {
            if window_start.elapsed() > FLOOD_WINDOW {
                (window_start, lines_before_window) = (Instant::now(), number);
            }
            match self.check_stdout(&line, number - lines_before_window) {
                Ok(text) => self.send(OutputKind::Stdout, text.trim_end_matches(['\r', '\n']).to_owned()),
                Err(problem) => {
                    self.status().failure =
                        Some(format!("{problem} Line {number} of stdout: {}", quote(&line)));
                    break;
                }
            }
        }
        self.status().is_stdout_closed = true;
    }

    fn check_stdout<'a>(&self, line: &'a [u8], lines_in_window: u64) -> Result<&'a str, String> {
        if line.len() > MAX_LINE_BYTES {
            return Err(format!(
                "The process wrote more than {} MiB without a newline. End each message with a newline.",
                MAX_LINE_BYTES / MIB
            ));
        }
        if lines_in_window > self.budget.flood_lines {
            return Err(format!(
                "The process flooded stdout with more than {} lines in {} s. Look for a loop that sends without waiting.",
                self.budget.flood_lines,
                FLOOD_WINDOW.as_secs()
            ));
        }
        if self.budget.stdout_bytes.fetch_add(line.len() + LINE_OVERHEAD_BYTES, Relaxed) > MAX_STDOUT_BYTES {
            return Err(format!(
                "The nodes flooded stdout with more than {} MiB in total. Send fewer or smaller messages, or shorten the run.",
                MAX_STDOUT_BYTES / MIB
            ));
        }
        str::from_utf8(line).map_err(|error| {
            format!("The process wrote a line that is not valid UTF-8 at byte {}.", error.valid_up_to() + 1)
        })
    }

    pub(super) fn read_stderr(self: &Arc<Self>, stderr: impl Read, mut log: File) {
        let mut log_bytes = log.metadata().map_or(0, |metadata| metadata.len() as usize);
        let (mut is_logging, mut is_recording) = (true, true);
        let (mut number, mut starts_line) = (0_u64, true);
        for line in lines(BufReader::new(stderr)) {
            if starts_line {
                number += 1;
            }
            let warn = |problem: &str| {
                self.status().warnings.push(format!("{problem} Line {number} of stderr: {}", quote(&line)));
            };
            if is_logging {
                log_bytes += line.len();
                if log_bytes > MAX_LOG_BYTES {
                    is_logging = false;
                    warn(&format!(
                        "The process flooded stderr, so its log file ends at {} MiB.",
                        MAX_LOG_BYTES / MIB
                    ));
                } else if let Err(error) = log.write_all(&line) {
                    is_logging = false;
                    warn(&format!("The log file is incomplete: {error}."));
                } else if starts_line && line.len() > MAX_LINE_BYTES {
                    warn(&format!(
                        "The process wrote more than {} MiB without a newline.",
                        MAX_LINE_BYTES / MIB
                    ));
                }
            }
            // Only the first piece of an overlong line is recorded.
            let is_first_piece = starts_line;
            starts_line = line.ends_with(b"\n");
            if !is_first_piece {
                continue;
            }
            if is_recording {
                let text = shorten(&line, RECORDED_STDERR_LINE_BYTES);
                let used = self.budget.stderr_bytes.fetch_add(text.len() + LINE_OVERHEAD_BYTES, Relaxed);
                is_recording = used <= MAX_RECORDED_STDERR_BYTES;
                // Only the line that crosses the limit causes a warning.
                if is_recording && used + text.len() + LINE_OVERHEAD_BYTES > MAX_RECORDED_STDERR_BYTES {
                    warn("The nodes wrote too much to stderr, so later lines are only in the log files.");
                }
                if is_recording {
                    self.send(OutputKind::Stderr, text);
                }
            }
            let tail = &mut self.status().stderr_tail;
            if tail.len() == STDERR_TAIL_LINES {
                tail.pop_front();
            }
            tail.push_back(quote(&line));
        }
        self.status().is_stderr_closed = true;
    }
}

/// Yields lines with their newlines. A line that exceeds [`MAX_LINE_BYTES`] comes in several pieces.
fn lines(mut reader: impl BufRead) -> impl Iterator<Item = Vec<u8>> {
    std::iter::from_fn(move || {
        let mut line = Vec::new();
        let length = reader.by_ref().take(MAX_LINE_BYTES as u64 + 1).read_until(b'\n', &mut line).ok()?;
        (length > 0).then_some(line)
    })
}

/// Returns the start of a line, for use in a message.
pub(super) fn quote(line: &[u8]) -> String {
    shorten(line, QUOTED_BYTES)
}

fn shorten(line: &[u8], max_bytes: usize) -> String {
    let line = line.trim_ascii_end();
    if line.len() <= max_bytes {
        return String::from_utf8_lossy(line).into_owned();
    }
    format!("{}…", String::from_utf8_lossy(&line[..max_bytes]).trim_end_matches(char::REPLACEMENT_CHARACTER))
}
