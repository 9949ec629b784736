//! This tool between cargo and the compiler, in the whole check. A profile has one setting for all of a package; here the
//! tests of a package can have another than its library.

use std::path::Path;
use std::process::{Command, ExitCode};

use crate::lints::DRIVER;

/// With less inlining the crates compile in 0.85 of the time; tests take a twentieth longer, some a sixth.
const LESS_INLINING: &str = "-Cllvm-args=-inline-threshold=50 -inlinehint-threshold=100";
/// Packages whose tests spend their time in libraries. To optimise the tests would take longer than it saves.
const PLAIN_TESTS: [&str; 1] = ["netsplit-lab"];

/// Whether these are the arguments with which cargo calls a wrapper: the compiler, and those for it.
pub fn is_called(args: &[String]) -> bool {
    args.first().is_some_and(|first| Path::new(first).file_stem().is_some_and(|name| name == "rustc"))
}

/// Has Clippy compile one crate.
pub fn run(args: &[String]) -> ExitCode {
    let package = std::env::var("CARGO_PKG_NAME").unwrap_or_default();
    match Command::new(DRIVER).args(args).args(flags(&package, args)).status() {
        Ok(status) if status.success() => ExitCode::SUCCESS,
        Ok(_) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("`{DRIVER}` could not be started: {error}");
            ExitCode::FAILURE
        }
    }
}

/// What is added to cargo's arguments.
fn flags(package: &str, args: &[String]) -> Option<&'static str> {
    let has = |start: &str| args.iter().any(|arg| arg.starts_with(start));
    let plain = has("--test") && PLAIN_TESTS.contains(&package);
    has("opt-level=").then_some(if plain { "-Copt-level=0" } else { LESS_INLINING })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn only_cargo_calls_it() {
        assert!(is_called(&words("/toolchain/bin/rustc -vV")) && is_called(&words("rustc.exe -vV")));
        assert!(!is_called(&words("test --quick")) && !is_called(&[]));
    }

    #[test]
    fn a_library_stays_optimised_where_its_tests_are_not() {
        let of = |package, line| flags(package, &words(line));
        assert_eq!(of("netsplit-lab", "rustc -C opt-level=2 --test"), Some("-Copt-level=0"));
        assert_eq!(of("netsplit-lab", "rustc -C opt-level=2"), Some(LESS_INLINING));
        assert_eq!(of("netsplit-protocols", "rustc -C opt-level=2 --test"), Some(LESS_INLINING));
        assert_eq!(of("netsplit-lab", "rustc -vV"), None);
    }
}
