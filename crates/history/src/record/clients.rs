//! Who takes part in a history and who does not, and whether its times follow its order.

use std::collections::BTreeMap;

use super::process::{Process, Processes};

/// Names that are remembered of those who are no clients.
const OTHERS: usize = 1_000;

/// Whether the times of the records follow their order.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Times {
    /// The last time, and its line.
    last: Option<(f64, u64)>,
    /// Lines whose time is before that of the line before them.
    pub back: u64,
    /// The first of these, and the line before it.
    pub first: Option<(u64, u64)>,
}

impl Times {
    fn take(&mut self, time: f64, line: u64) {
        if let Some((last, before)) = self.last.replace((time, line))
            && time < last
        {
            self.back += 1;
            self.first.get_or_insert((line, before));
        }
    }
}

/// Everybody in a history.
#[derive(Default)]
pub(super) struct Clients {
    pub processes: Processes,
    pub times: Times,
    /// Records of others than clients.
    pub skipped: u64,
    /// Who did something else than operations, where first, and what.
    others: BTreeMap<String, (u64, String)>,
}

impl Clients {
    /// A record of somebody who is no client, and why; unless he was one before.
    pub(super) fn other(&mut self, name: String, why: String, line: u64) -> Result<(), String> {
        if self.processes.knows(&name) {
            return Err(format!("process {name}: {why}"));
        }
        self.skipped += 1;
        if self.others.len() < OTHERS {
            self.others.entry(name).or_insert((line, why));
        }
        Ok(())
    }

    /// What a record says, if it is a client's. Who has a name may be a client or not: that is told by what it does.
    pub(super) fn said<T>(
        &mut self,
        process: Option<&Process>,
        said: Result<T, String>,
        line: u64,
    ) -> Result<Option<T>, String> {
        let (name, why) = match (process, said) {
            // Jepsen's fault injector, whatever it does.
            (Some(Process::Name(name)), _) if name == "nemesis" => {
                (name, "the nemesis is no client".to_owned())
            }
            (Some(Process::Name(name)), Err(why)) => (name, why),
            (_, said) => return said.map(Some),
        };
        self.other(name.clone(), why, line)?;
        Ok(None)
    }

    /// A client's record; the number of its process.
    pub(super) fn client(&mut self, process: &Process, time: Option<f64>, line: u64) -> Result<u64, String> {
        // Somebody whose operations would be read in part is no bystander.
        if let Process::Name(name) = process
            && let Some((line, why)) = self.others.get(name)
        {
            return Err(format!("process {name} is a client, but in line {line}: {why}"));
        }
        self.time(time, line);
        Ok(self.processes.number(process))
    }

    /// When a record was, if it says so.
    pub(super) fn time(&mut self, time: Option<f64>, line: u64) {
        if let Some(time) = time {
            self.times.take(time, line);
        }
    }

    /// Why there is no operation of a client.
    pub(super) fn nobody(&self) -> String {
        let first = self.others.iter().min_by_key(|(_, (line, _))| *line);
        match first {
            Some((name, (line, why))) => format!(
                "no operation of a client was read: {} records are of others, the first in line {line} of {name} ({why})",
                self.skipped
            ),
            None if self.skipped > 0 => {
                "no operation of a client was read: no line has process, type and function".to_owned()
            }
            None => "no operation of a client was read: there is no record".to_owned(),
        }
    }
}
