//! Writes to standard output and standard error.
//!
//! Commands use these functions instead of `println!`, which panics on a closed pipe, as in `netsplit … | head`.

use std::io::{self, Write};

use netsplit_lab::Grade;
use serde::Serialize;

use crate::Failure;

/// Prints `text` and a newline.
pub(crate) fn print_line(text: &str) -> Result<(), Failure> {
    let mut stdout = io::stdout().lock();
    ignore_broken_pipe(writeln!(stdout, "{text}").and_then(|()| stdout.flush()))
}

/// Prints `text` without adding a newline.
pub(crate) fn print(text: &str) -> Result<(), Failure> {
    ignore_broken_pipe(io::stdout().lock().write_all(text.as_bytes()))
}

/// Prints what `fill` writes.
pub(crate) fn print_with(fill: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<(), Failure> {
    ignore_broken_pipe(fill(&mut io::stdout().lock()))
}

/// Pretty-prints `value` as JSON.
pub(crate) fn print_json(value: &impl Serialize) -> Result<(), Failure> {
    let text = serde_json::to_string_pretty(value).map_err(|error| Failure::BadInput(error.to_string()))?;
    // JSON allows these control characters in a string, but a terminal would act on them.
    let controls = ('\u{7f}'..='\u{9f}').filter(|control| text.contains(*control)).collect::<Vec<_>>();
    print_line(&controls.iter().fold(text, |text, c| text.replace(*c, &format!("\\u{:04x}", u32::from(*c)))))
}

/// Prints a line that may contain untrusted text to standard error.
pub(crate) fn print_error_line(text: &str) {
    let _ = io::stderr().write_all((printable(text) + "\n").as_bytes());
}

/// Replaces the control characters that a terminal would act on, except for newlines and tabs.
pub(crate) fn printable(text: &str) -> String {
    text.replace(|c: char| c.is_control() && !matches!(c, '\n' | '\t'), "\u{fffd}")
}

/// Prints warnings to standard error.
pub(crate) fn print_warnings(warnings: &[String]) {
    for warning in warnings {
        eprintln!("warning: {warning}");
    }
}

/// Returns the text for a grade, such as "held".
pub(crate) fn grade_label(grade: Grade) -> &'static str {
    match grade {
        Grade::Kept => "held",
        Grade::Broken => "violated",
        Grade::AssumptionBroken => "assumption not met",
        Grade::NeverPromised => "not guaranteed",
        Grade::Undecided => "undecided",
    }
}

fn ignore_broken_pipe(result: io::Result<()>) -> Result<(), Failure> {
    match result {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(Failure::with_context("standard output", error))
        }
        _ => Ok(()),
    }
}

/// Warns if the address that a link or a package points to is of no use to students.
pub(crate) fn warn_if_local(site_url: &str) {
    if netsplit_lab::present::share::is_local_url(site_url) {
        print_error_line(&format!(
            "note: only this computer can reach {site_url}. For students, give --page a public address."
        ));
    }
}
