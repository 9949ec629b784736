//! Finds the crashes of the user's code at which playback pauses.

use netsplit_lab::Experiment;
use netsplit_lab::present::code::{self, CodeCrash};
use netsplit_on_demand::{on_demand, part};

/// A crash of the user's code at which playback pauses.
pub struct CrashStop {
    pub time: u64,
    /// The id of the invariant that the crash violates.
    pub invariant: &'static str,
    pub description: String,
}

/// Returns the first crash after this event and up to the cursor, skipping repetitions of an earlier error.
pub fn crash_since(experiment: &Experiment, event: u64) -> Option<CrashStop> {
    if !experiment.document().system.runs_code() {
        return None;
    }
    on_demand!(part::CODE, first_new_crash(experiment, event))
}

fn first_new_crash(experiment: &Experiment, event: u64) -> Option<CrashStop> {
    let crashes = code::crashes(experiment);
    let is_repetition = |crash: &CodeCrash| {
        let mut earlier = crashes.iter().take_while(|other| other.event < crash.event);
        earlier.any(|other| (&other.location, &other.message) == (&crash.location, &crash.message))
    };
    let crash = crashes.iter().find(|crash| crash.event > event && !is_repetition(crash))?;
    let description = format!("{}: {}", crash.node_name, crash.message);
    Some(CrashStop { time: crash.time, invariant: crash.id, description })
}
