//! The `system.recording` field, which takes the place of `system.code` in the replay of real processes.
//!
//! It holds the checksum of a recording that the reader has opened, and never names a file or a program.

use crate::{Problem, Problems, System};

pub(crate) const FIELD: &str = "recording";

impl System {
    /// Guards an operation that would make the run go differently.
    ///
    /// # Errors
    /// Fails if the nodes replay a recording.
    pub fn refuse_recording(&self) -> Result<(), Problems> {
        match self.recording {
            Some(_) => Err(Problems::one(Problem::new("conflict", "", "problem-recording-fixed", ""))),
            None => Ok(()),
        }
    }
}
