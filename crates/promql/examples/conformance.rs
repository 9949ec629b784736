//! `cargo xtask promql DIR`: runs the `.test` files in a folder, and exits with 1 if a case fails.

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{fmt, fs, io};

use netsplit_promql::conformance::{self, Outcome, Report};

#[derive(Default)]
struct Counts {
    passed: u32,
    failed: u32,
    unsupported: u32,
}

impl Counts {
    fn add(&mut self, outcome: &Outcome) {
        match outcome {
            Outcome::Passed => self.passed += 1,
            Outcome::Failed(_) => self.failed += 1,
            Outcome::Unsupported(_) => self.unsupported += 1,
        }
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed, {} unsupported", self.passed, self.failed, self.unsupported)
    }
}

fn main() -> ExitCode {
    let (flags, paths): (Vec<_>, Vec<_>) = std::env::args().skip(1).partition(|arg| arg == "--verbose");
    let result = match &paths[..] {
        [folder] => run(Path::new(folder), !flags.is_empty()),
        _ => Err("Usage: cargo xtask promql DIR [--verbose]".to_owned()),
    };
    match result {
        Ok(total) => ExitCode::from(u8::from(total.failed > 0)),
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

fn run(folder: &Path, is_verbose: bool) -> Result<Counts, String> {
    let mut total = Counts::default();
    for path in test_files(folder).map_err(|error| format!("{}: {error}", folder.display()))? {
        let script = fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
        let name = path.file_name().unwrap_or_default().display();
        let mut counts = Counts::default();
        for Report { line, command, outcome, .. } in conformance::run(&script) {
            match &outcome {
                Outcome::Failed(reason) => println!("FAILED {name}:{line}: {command}\n  {reason}"),
                Outcome::Unsupported(reason) if is_verbose => {
                    println!("UNSUPPORTED {name}:{line}: {command}\n  {reason}")
                }
                _ => {}
            }
            counts.add(&outcome);
            total.add(&outcome);
        }
        println!("{name}: {counts}");
    }
    println!("Total: {total}");
    Ok(total)
}

fn test_files(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "test"));
    paths.sort();
    if paths.is_empty() { Err(io::Error::other("the folder has no .test files")) } else { Ok(paths) }
}
