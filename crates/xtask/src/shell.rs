//! Runs external programs and prints progress messages.

use std::path::Path;
use std::process::Command;
use std::sync::Mutex;
use std::thread;

use crate::Result;
use crate::workspace::root;

/// Prints a progress message, with a prefix that sets it apart from the output of other programs.
pub fn log(message: &str) {
    println!("» {message}");
}

/// Creates a command that runs in the workspace root.
pub fn command(program: &str) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root());
    command
}

/// Creates a command for the same Cargo executable that started xtask.
pub fn cargo() -> Command {
    command(&std::env::var("CARGO").unwrap_or_else(|_| "cargo".into()))
}

/// Runs a command with inherited standard streams. Fails unless it exits successfully.
pub fn run(command: &mut Command) -> Result {
    let command_line = describe(command);
    match command.status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("`{command_line}` failed ({status})")),
        Err(error) => Err(format!("`{command_line}` could not be started: {error}")),
    }
}

/// Runs a command and returns its standard output. If it fails, the error contains its standard error.
pub fn capture_output(command: &mut Command) -> Result<String> {
    let command_line = describe(command);
    let output =
        command.output().map_err(|error| format!("`{command_line}` could not be started: {error}"))?;
    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        Err(format!("`{command_line}` failed: {}", String::from_utf8_lossy(&output.stderr).trim()))
    }
}

/// Returns the number of programs that can run at once.
pub fn core_count() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Calls `work` on each item, with one thread per core. Items start in order, and the results have that order too.
pub fn in_parallel<T: Send, R: Send>(items: Vec<T>, work: impl Fn(T) -> R + Sync) -> Vec<R> {
    let mut results: Vec<Option<R>> = items.iter().map(|_| None).collect();
    let queue = Mutex::new(items.into_iter().zip(&mut results));
    let next_item = || queue.lock().expect("the lock is not held during the work").next();
    thread::scope(|scope| {
        for _ in 0..core_count() {
            scope.spawn(|| {
                while let Some((item, result)) = next_item() {
                    *result = Some(work(item));
                }
            });
        }
    });
    results.into_iter().flatten().collect()
}

/// Formats a command line for an error message, truncating it if it is long.
fn describe(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let mut line = program.file_name().unwrap_or_default().to_string_lossy().into_owned();
    for arg in command.get_args() {
        line.push(' ');
        line.push_str(&arg.to_string_lossy());
    }
    if line.len() > 120 { line.chars().take(117).collect::<String>() + "…" } else { line }
}
