//! Works out how long a `preStop` hook keeps the application serving.

use netsplit_scenario::{Duration, limits};
use netsplit_sim::time::Nanos;

use super::Note;
use super::field::Field;

/// The words of a command that stops the application, or that starts a block whose length is unknown.
const FINAL_WORDS: [&str; 12] = [
    "quit",
    "stop",
    "graceful-stop",
    "shutdown",
    "kill",
    "killall",
    "pkill",
    "exit",
    "while",
    "until",
    "for",
    "if",
];

/// Reads a `sleep` hook, or adds up the sleeps of an `exec` hook until it stops the application. A hook that does
/// more than sleep is also reported as not simulated.
pub(super) fn pre_stop(hook: &Field<'_>) -> Result<Nanos, Note> {
    if let Some(time) = hook.read("sleep.seconds", Field::seconds)? {
        return Ok(time);
    }
    let arguments = hook.list("exec.command")?;
    let arguments: Vec<&str> = arguments.iter().map(Field::text).collect::<Result<_, _>>()?;
    // A shell runs only the argument after `-c`, which may be combined with other flags as in `-ec`.
    let is_script_flag = |argument: &&str| argument.starts_with('-') && argument.ends_with('c');
    let script = match arguments.iter().position(is_script_flag) {
        Some(flag) if arguments[0].ends_with("sh") => {
            arguments.get(flag + 1).copied().unwrap_or_default().to_owned()
        }
        _ => arguments.join(" "),
    };
    let script = script.replace("&&", ";");
    let commands = script.lines().flat_map(|line| line.split('#').next().unwrap_or(line).split(';'));
    let (mut total, mut only_sleeps): (Nanos, bool) = (0, !arguments.is_empty());
    for command in commands {
        // `/bin/sleep` is the same as `sleep`.
        let words: Vec<&str> =
            command.split_whitespace().filter_map(|word| word.rsplit('/').next()).collect();
        let time = match words[..] {
            [] => Some(0),
            ["sleep", time] | ["exec" | "env" | "busybox", "sleep", time] | ["sleep", time, "||", ..] => {
                sleep(time)
            }
            _ => None,
        };
        total = total.saturating_add(time.unwrap_or(0));
        only_sleeps &= time.is_some();
        if !matches!(words[..], ["echo" | "sleep", ..]) && words.iter().any(|word| FINAL_WORDS.contains(word))
        {
            break;
        }
    }
    if !only_sleeps {
        hook.mark_not_simulated();
    }
    Ok(total.min(limits::DURATION.0))
}

fn sleep(time: &str) -> Option<Nanos> {
    let time = time.trim_matches(['"', '\'']);
    let unit = if time.ends_with(['s', 'm', 'h']) { "" } else { "s" };
    Some(format!("{time}{unit}").parse::<Duration>().ok()?.0)
}
