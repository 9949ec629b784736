//! Runs and times an engine, either in this process or in a subprocess.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use cpu_time::ProcessTime;
use netsplit_bench::{Run, Workload};

/// An engine that the benchmark can time.
pub trait Contestant {
    /// Processes the next `events` events of a workload, and returns the CPU time in seconds.
    fn measure(&mut self, workload: Workload, events: u64) -> Result<f64, String>;
}

/// An engine in this process.
pub struct InProcess {
    start: fn(Workload) -> Box<dyn Run>,
    /// The run of each workload, which is started on first use.
    runs: [Option<Box<dyn Run>>; 3],
}

impl InProcess {
    pub fn new(start: fn(Workload) -> Box<dyn Run>) -> Self {
        Self { start, runs: [None, None, None] }
    }
}

impl Contestant for InProcess {
    fn measure(&mut self, workload: Workload, events: u64) -> Result<f64, String> {
        let run = self.runs[workload as usize].get_or_insert_with(|| (self.start)(workload));
        let start_time = ProcessTime::now();
        run.advance(events);
        Ok(start_time.elapsed().as_secs_f64())
    }
}

/// An engine in a subprocess. It reads lines of the form "WORKLOAD EVENTS", and answers each with the CPU
/// time in seconds.
pub struct Subprocess {
    child: Child,
    stdin: ChildStdin,
    stdout: BufReader<ChildStdout>,
}

impl Subprocess {
    pub fn spawn(command: &mut Command) -> Result<Self, String> {
        let program = command.get_program().to_string_lossy().into_owned();
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(|error| format!("{program} does not start: {error}"))?;
        let (Some(stdin), Some(stdout)) = (child.stdin.take(), child.stdout.take()) else {
            return Err(format!("{program} has no pipes"));
        };
        Ok(Self { child, stdin, stdout: BufReader::new(stdout) })
    }
}

impl Contestant for Subprocess {
    fn measure(&mut self, workload: Workload, events: u64) -> Result<f64, String> {
        let mut answer = String::new();
        writeln!(self.stdin, "{} {events}", workload as usize).map_err(|error| error.to_string())?;
        self.stdout.read_line(&mut answer).map_err(|error| error.to_string())?;
        answer.trim().parse().map_err(|_| format!("it answered {answer:?}"))
    }
}

impl Drop for Subprocess {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
