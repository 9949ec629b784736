//! This tool between cargo and the compiler, in the whole check. It says what a profile cannot: which of LLVM's passes run,
//! and that the tests of a package are compiled otherwise than its library.

use std::path::Path;
use std::process::{Command, ExitCode};

use crate::lints::DRIVER;

/// In place of LLVM's usual passes: small functions are inlined, what they leave is tidied, and loops stay as they are written.
/// The systems then compile in 0.64 of the time, and their tests take a tenth to a fifth longer.
const FEW_PASSES: &[&str] = &[
    "-Cno-prepopulate-passes",
    "-Cpasses=globaldce,function(lower-expect,simplifycfg,sroa),\
     cgscc(inline,function-attrs,function(sroa,early-cse,instcombine<no-verify-fixpoint>,simplifycfg,memcpyopt)),\
     globaldce,function(gvn,dse,sroa,simplifycfg)",
    "-Cllvm-args=-inline-threshold=50 -inlinehint-threshold=100 -enable-noalias-to-md-conversion=false",
];
/// The engine's library has all passes: it is small, and every test spends its time there.
const ENGINE: &str = "netsplit-sim";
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

/// What is added to cargo's arguments. Cargo names no level for what it does not optimise.
fn flags(package: &str, args: &[String]) -> &'static [&'static str] {
    let has = |start: &str| args.iter().any(|arg| arg.starts_with(start));
    let test = has("--test");
    if !has("opt-level=") || (package == ENGINE && !test) {
        &[]
    } else if test && PLAIN_TESTS.contains(&package) {
        &["-Copt-level=0"]
    } else {
        FEW_PASSES
    }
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
        assert_eq!(of("netsplit-lab", "rustc -C opt-level=2 --test"), ["-Copt-level=0"]);
        assert_eq!(of("netsplit-lab", "rustc -C opt-level=2"), FEW_PASSES);
        assert_eq!(of("netsplit-protocols", "rustc -C opt-level=2 --test"), FEW_PASSES);
        assert!(of("netsplit-sim", "rustc -C opt-level=2").is_empty());
        assert!(of("netsplit-lab", "rustc -vV").is_empty());
    }
}
