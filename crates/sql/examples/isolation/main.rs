//! `cargo xtask isolation FILE...`: replays recordings from real servers, and exits with 1 if a case fails.

mod recording;

use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

fn main() -> ExitCode {
    let paths: Vec<_> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    if paths.is_empty() {
        eprintln!("Usage: cargo xtask isolation FILE...");
        return ExitCode::FAILURE;
    }
    let (mut passed, mut failed, mut has_bad_file) = (0, 0, false);
    for path in &paths {
        match replay_file(path) {
            Ok(report) => {
                passed += report.passed;
                failed += report.failures.len();
            }
            Err(message) => {
                eprintln!("{}: {message}", path.display());
                has_bad_file = true;
            }
        }
    }
    if passed + failed > 0 {
        println!("Total: {passed} passed, {failed} failed");
    }
    ExitCode::from(u8::from(failed > 0 || has_bad_file))
}

fn replay_file(path: &Path) -> Result<recording::Report, String> {
    let text = File::open(path)
        .and_then(netsplit_history::encoding::decode)
        .and_then(|text| io::read_to_string(text.into_reader()))
        .map_err(|error| error.to_string())?;
    let report = recording::replay(&text)?;
    for failure in &report.failures {
        println!("FAILED {}:{failure}", path.display());
    }
    println!("{}: {} passed, {} failed", path.display(), report.passed, report.failures.len());
    Ok(report)
}
