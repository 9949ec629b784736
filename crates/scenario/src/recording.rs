//! The `system.recording` field, which takes the place of `system.code` in the replay of real processes.
//!
//! It holds the checksum of a recording that the reader has opened, and never names a file or a program.

use crate::{Params, Problem, Problems, System};

pub(crate) const FIELD: &str = "recording";
/// The key in [`System::overrides`] that holds the field, because that released struct cannot gain one.
const RESERVED_KEY: &str = "$recording";

impl System {
    /// Returns the checksum of the recording that the nodes replay.
    pub fn recording(&self) -> Option<&str> {
        self.overrides.get(RESERVED_KEY)?.get(FIELD)?.as_str()
    }

    /// Sets or removes the checksum of the recording that the nodes replay.
    pub fn set_recording(&mut self, checksum: Option<String>) {
        self.overrides.remove(RESERVED_KEY);
        if let Some(checksum) = checksum {
            let mut fields = Params::new();
            fields.insert(FIELD.to_owned(), checksum.into());
            self.overrides.insert(RESERVED_KEY.to_owned(), fields);
        }
    }

    /// Guards an operation that would make the run go differently.
    ///
    /// # Errors
    /// Fails if the nodes replay a recording.
    pub fn refuse_recording(&self) -> Result<(), Problems> {
        match self.recording() {
            Some(_) => Err(Problems::one(Problem::new("conflict", "", "problem-recording-fixed", ""))),
            None => Ok(()),
        }
    }
}
