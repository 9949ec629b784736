//! Compares the speed of netsplit's linearizability checker with that of other checkers, on the same
//! histories.
//!
//! Each figure is the best CPU time of many checks. It is measured in a subprocess with a timeout, because
//! some checks would never finish. Converting a history to another checker's format is not timed, but
//! netsplit's time includes splitting the history by key.

mod peers;
mod workload;

use std::hint::black_box;
use std::process::{Command, ExitCode, Stdio};
use std::time::Duration;

use cpu_time::ProcessTime;
use netsplit_checker::linear::{BUDGET, Verdict, check, registers};
use netsplit_checker::live::LiveChecker;
use netsplit_checker::model::Model;
use workload::{CASES, Case};

const ROWS: [&str; 5] = ["netsplit", "netsplit, live", "porcupine-rs", "todc-utils", "stateright"];

/// The time limit for one checker on one case.
const TIMEOUT_SECONDS: u32 = 10;

fn main() -> ExitCode {
    let args: Vec<usize> = std::env::args().skip(1).filter_map(|arg| arg.parse().ok()).collect();
    // With two arguments, this is the subprocess that measures one cell of the table.
    if let [row, case] = args[..] {
        return match measure(row, CASES[case]) {
            Some(seconds) => {
                println!("{seconds}");
                ExitCode::SUCCESS
            }
            None => ExitCode::FAILURE,
        };
    }
    println!("Milliseconds of processor time, and how many times as long as ours\n");
    print!("{:42}", "");
    ROWS.iter().for_each(|row| print!("{row:>22}"));
    println!();
    for (case_index, case) in CASES.iter().enumerate() {
        print!("{:42}", case.name);
        let mut netsplit_seconds = None;
        for row in 0..ROWS.len() {
            match measure_in_subprocess(row, case_index) {
                Ok(seconds) => {
                    let netsplit_seconds = *netsplit_seconds.get_or_insert(seconds);
                    print!("{:>12.3} {:>8.1}x", seconds * 1e3, seconds / netsplit_seconds);
                }
                Err(reason) => print!("{reason:>22}"),
            }
        }
        println!();
    }
    ExitCode::SUCCESS
}

/// Calls [`measure`] in a subprocess, which is killed after the timeout.
fn measure_in_subprocess(row: usize, case: usize) -> Result<f64, String> {
    let program = std::env::current_exe().map_err(|error| error.to_string())?;
    let mut child = Command::new(program)
        .args([row.to_string(), case.to_string()])
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .map_err(|error| error.to_string())?;
    for _ in 0..TIMEOUT_SECONDS * 50 {
        match child.try_wait() {
            Ok(None) => std::thread::sleep(Duration::from_millis(20)),
            Ok(Some(status)) if status.success() => {
                let output = child.wait_with_output().map_err(|error| error.to_string())?;
                return String::from_utf8_lossy(&output.stdout)
                    .trim()
                    .parse()
                    .map_err(|_| "no number".into());
            }
            _ => return Err("failed".into()),
        }
    }
    let _ = child.kill();
    let _ = child.wait();
    Err(format!("over {TIMEOUT_SECONDS} s"))
}

/// Returns the best CPU time of one check in seconds, or `None` if the verdict is wrong or undecided. `row`
/// is an index into [`ROWS`].
fn measure(row: usize, case: Case) -> Option<f64> {
    let history = workload::history(case);
    let keys = peers::operations(&history);
    let porcupine = peers::porcupine::prepare(&keys);
    let todc: Vec<_> = keys.iter().map(|(_, ops)| peers::todc::prepare(ops)).collect();
    let (mut best, mut total) = (f64::INFINITY, 0.0);
    while total < 0.3 {
        let todc_histories = todc.clone();
        let testers: Vec<_> = if row == 4 {
            keys.iter().map(|(_, ops)| peers::stateright::prepare(ops)).collect()
        } else {
            Vec::new()
        };
        let start_time = ProcessTime::now();
        let is_linearizable = match row {
            0 => {
                let first_failure = registers(black_box(history.records()))
                    .iter()
                    .map(|(_, ops)| check(ops, Model::Register, BUDGET))
                    .find(|verdict| *verdict != Verdict::Linearizable);
                if first_failure == Some(Verdict::Undecided) {
                    return None;
                }
                first_failure.is_none()
            }
            1 => {
                let mut live = LiveChecker::new();
                while !live.feed(black_box(&history), 1_000_000) {}
                let status = live.as_of(u64::MAX);
                if status.undecided > 0 {
                    return None;
                }
                status.violations == 0
            }
            2 => peers::porcupine::check(black_box(&porcupine)),
            3 => todc_histories.into_iter().all(|steps| peers::todc::check(black_box(steps))),
            _ => testers.iter().all(|tester| peers::stateright::check(black_box(tester))),
        };
        let seconds = start_time.elapsed().as_secs_f64();
        if is_linearizable == case.has_stale_read {
            return None;
        }
        total += seconds;
        best = best.min(seconds);
    }
    Some(best)
}
