//! The text protocol between a [`Runtime`](crate::Runtime) and `guest/host.js`.
//!
//! An input is a fixed-width header with the clocks and the disk's state, followed by a payload. The output
//! is a list of records, each with a kind and two fields. Nothing is escaped, because that would be slow in
//! the guest. A program can therefore forge records, but only for effects that it may have anyway: every
//! record is validated here, and counted against the [`Limits`].

use std::str::FromStr;

use crate::image::Image;
use crate::limits::Limits;
use crate::{Clocks, Crash, CrashKind, Effect, Level, Start, diagnose};

/// The result of `flush`, in place of records, if promise jobs have to run first.
pub(crate) const BUSY: &str = "busy";
/// The last sentence of the [`Crash`] of a program that has not caught an `RpcError`.
pub const UNHANDLED_RPC_ADVICE: &str = "Handle it with try/catch or .catch().";
const FIELD_END: &str = "\x1f\x1e\x1d";
const NANOS_PER_MILLI: u64 = 1_000_000;
/// The date at the start of every run, 2025-01-01T00:00:00Z.
const EPOCH_MILLIS: u64 = 1_735_689_600_000;

pub(crate) fn encode_input(clocks: Clocks, is_disk_full: bool, payload: &str) -> String {
    let date = EPOCH_MILLIS + clocks.wall / NANOS_PER_MILLI;
    format!("{:20}{date:20}{}{payload}", clocks.monotonic, u8::from(is_disk_full))
}

pub(crate) fn encode_start(image: &Image, start: &Start) -> String {
    serde_json::json!({
        "main": &*image.program.main,
        "readsStdin": image.reads_stdin,
        "seed": [start.seed as u32, (start.seed >> 32) as u32],
        "id": start.node_id,
        "ids": start.node_ids,
        "incarnation": start.incarnation,
        "disk": start.disk,
    })
    .to_string()
}

/// Appends the effects of `records`, up to the first that ends the process. Returns the stack trace of a
/// program that a trap has stopped, and otherwise an empty string.
pub(crate) fn decode<'a>(
    records: &'a str,
    image: &Image,
    limits: &mut Limits,
    effects: &mut Vec<Effect>,
) -> Result<&'a str, Crash> {
    let program = &image.program;
    let mut trap_stack = "";
    let mut fields = records.split(FIELD_END);
    while let (Some(kind), Some(first), Some(second)) = (fields.next(), fields.next(), fields.next()) {
        let location = || diagnose::locate(program, second);
        let crash = |kind, message: &str| Err(diagnose::crash(program, kind, message, second));
        match kind {
            "line" => {
                limits.write_stdout(first, effects)?;
                limits.write_stdout("\n", effects)?;
            }
            "stdout" => limits.write_stdout(first, effects)?,
            "stderr" => effects.extend(limits.log(Level::Info, first.trim_end_matches('\n'), location)),
            "info" => effects.extend(limits.log(Level::Info, first, location)),
            "warning" => effects.extend(limits.log(Level::Warning, first, location)),
            "error" => effects.extend(limits.log(Level::Error, first, location)),
            "timer" => {
                let delay = u64::from(number::<u32>(second)?) * NANOS_PER_MILLI;
                effects.extend(limits.set_timer(number(first)?, delay)?);
            }
            "cancel" => effects.extend(limits.cancel_timer(number(first)?)),
            "write" => effects.push(limits.write_disk(first, Some(second).filter(|json| !json.is_empty()))?),
            "sync" => effects.push(limits.sync(number(first)?)?),
            "show" => limits.show(first, Some(second)),
            "hide" => limits.show(first, None),
            "stopped" => trap_stack = second,
            "exception" => return crash(CrashKind::Exception, first),
            "rejection" if first.starts_with("RpcError") => {
                return crash(CrashKind::Exception, &format!("{first}. {UNHANDLED_RPC_ADVICE}"));
            }
            "rejection" => return crash(CrashKind::Exception, first),
            "exit" => {
                return crash(
                    CrashKind::Exit(number(first)?),
                    &format!("The program called process.exit({first})."),
                );
            }
            "needs" => return Err(diagnose::needs_node(program, first, second)),
            "invalid" => return Err(image.syntax_errors.get(first).cloned().unwrap_or_else(damaged)),
            _ => return Err(damaged()),
        }
    }
    effects.extend(limits.take_changed_values());
    Ok(trap_stack)
}

fn number<T: FromStr>(field: &str) -> Result<T, Crash> {
    field.parse().map_err(|_| damaged())
}

fn damaged() -> Crash {
    Crash::new(
        CrashKind::Internal,
        "The program interfered with the runtime, for example by replacing a built-in function.",
    )
}
