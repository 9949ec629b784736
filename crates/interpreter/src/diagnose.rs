//! Turns the engine's errors and stack traces into crashes that point into the user's files.

use crate::image::FIRST_LINE_OFFSET;
use crate::limits::{MAX_TEXT_BYTES, shorten};
use crate::vm::{Trap, VmError};
use crate::{Crash, CrashKind, Location, Program, scan};

const MAX_FRAMES: usize = 20;
const MAX_NAME_BYTES: usize = 80;

/// Parses `at NAME (FILE:LINE:COLUMN)` or `at FILE:LINE:COLUMN`, if the file is one of the program's.
fn parse_frame<'a>(program: &Program, frame: &'a str) -> Option<(&'a str, Location)> {
    let frame = frame.trim_start().strip_prefix("at ")?;
    let (function, position) = match frame.strip_suffix(')') {
        Some(call) => call.split_once(" (")?,
        None => ("<anonymous>", frame),
    };
    let mut parts = position.rsplitn(3, ':');
    let (column, line): (u32, u32) = (parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
    let (file, _) = program.files.get_key_value(parts.next()?)?;
    let column = if line == 1 { column.saturating_sub(FIRST_LINE_OFFSET) } else { column };
    Some((function, Location { file: file.clone(), line: line.max(1), column: column.max(1) }))
}

fn frames<'a>(program: &Program, stack: &'a str) -> impl Iterator<Item = (&'a str, Location)> {
    stack.lines().take(MAX_FRAMES).filter_map(|frame| parse_frame(program, frame))
}

/// The innermost position of `stack` that is in the program's files.
pub(crate) fn locate(program: &Program, stack: &str) -> Option<Location> {
    frames(program, stack).next().map(|(_, location)| location)
}

pub(crate) fn crash(program: &Program, kind: CrashKind, message: &str, stack: &str) -> Crash {
    let calls: Vec<_> = frames(program, stack)
        .map(|(function, location)| format!("at {} ({location})", shorten(function, MAX_NAME_BYTES)))
        .collect();
    let mut location = locate(program, stack);
    if let Some(Location { file, line, .. }) = &mut location {
        *line = (*line).min(program.files[file].lines().count().max(1) as u32);
    }
    Crash { kind, message: shorten(message, MAX_TEXT_BYTES), location, stack: calls.join("\n") }
}

pub(crate) fn needs_node(program: &Program, name: &str, stack: &str) -> Crash {
    let name = shorten(name, MAX_NAME_BYTES);
    let message = format!("This program needs more of Node.js than the interpreter has: {name}");
    crash(program, CrashKind::NeedsNode(name), &message, stack)
}

pub(crate) fn syntax_error(program: &Program, message: &str, stack: &str) -> Crash {
    let line = locate(program, stack)
        .and_then(|location| program.files[&location.file].lines().nth(location.line as usize - 1))
        .unwrap_or_default();
    let message = if message.ends_with("expression: ''") {
        "SyntaxError: unexpected end of file. Is a closing bracket missing?"
    } else if scan::mentions(line, "await") {
        &format!("{message}. Note that await works only inside an async function, or at the top level.")
    } else {
        message
    };
    Crash { stack: String::new(), ..crash(program, CrashKind::Syntax, message, stack) }
}

/// Describes an error of the sandbox. `trap_stack` is where a trap stopped the program.
pub(crate) fn vm_error(program: &Program, error: VmError, trap_stack: &str) -> Crash {
    let (kind, message) = match error {
        VmError::Exception { message, stack } => {
            return crash(program, CrashKind::Exception, &message, &stack);
        }
        VmError::Unavailable(reason) => return Crash::new(CrashKind::Host, reason.to_string()),
        VmError::Trap(Trap::HostMemory) => {
            return Crash::new(CrashKind::Host, "there is not enough memory for the JavaScript interpreter");
        }
        VmError::Trap(Trap::Fuel) => (
            CrashKind::EndlessLoop,
            "The code ran for too long on a single event. Look for an endless loop. Simulated time stands still while code runs, so use a timer to wait.",
        ),
        VmError::Trap(Trap::Stack) => (
            CrashKind::Stack,
            "Stack overflow: calls or data are nested too deeply. Look for recursion that never ends.",
        ),
        VmError::Trap(Trap::Memory) => {
            (CrashKind::Memory, "The node ran out of memory. Look for data that grows without limit.")
        }
        VmError::Trap(Trap::Internal) => {
            (CrashKind::Internal, "The interpreter failed while running this code.")
        }
    };
    let mut crash = crash(program, kind, message, trap_stack);
    // The first frame is the function that took the stack trace.
    let is_in_own_code = trap_stack.lines().nth(1).is_some_and(|frame| parse_frame(program, frame).is_some());
    if crash.kind == CrashKind::EndlessLoop
        && is_in_own_code
        && let Some(location) = &mut crash.location
        && let Some(position) = following_loop(&program.files[&location.file], location.line)
    {
        let reported = location.to_string();
        (location.line, location.column) = position;
        crash.stack = crash.stack.replacen(&reported, &location.to_string(), 1);
    }
    crash
}

/// The line and column of the next loop in the block of `line`, unless `line` is inside a loop.
///
/// QuickJS records its position only at calls and similar operations. For a loop without any, such as
/// `while (true) {}`, it reports an earlier statement. Blocks are recognized by their indentation.
fn following_loop(source: &str, line: u32) -> Option<(u32, u32)> {
    let indentation = |text: &str| (text.len() - text.trim_start().len()) as u32;
    let starts_loop = |text: &str| ["while", "for", "do"].iter().any(|keyword| scan::mentions(text, keyword));
    let lines = (1..).zip(source.lines()).filter(|(_, text)| !text.trim().is_empty());
    let (earlier, later): (Vec<_>, Vec<_>) = lines.partition(|(number, _)| *number <= line);
    // Walking backward, each line that is indented less than all lines so far opens an enclosing block.
    let mut depth = u32::MAX;
    for (_, text) in earlier.iter().rev() {
        if indentation(text) < depth && starts_loop(text) {
            return None;
        }
        depth = depth.min(indentation(text));
    }
    let block_depth = indentation(earlier.last()?.1);
    let mut block = later.into_iter().take_while(|(_, text)| indentation(text) >= block_depth);
    block.find(|(_, text)| starts_loop(text)).map(|(number, text)| (number, indentation(text) + 1))
}
