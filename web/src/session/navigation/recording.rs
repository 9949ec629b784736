//! Opens recordings of real processes.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::code::recording::{Recording, SIGNATURE};
use netsplit_lab::scenario::{Problems, Scenario};
use netsplit_on_demand::{on_demand, part};

use super::request::OpenRequest;
use crate::session::intent::files::{BadLink, ChosenFile};

impl ChosenFile {
    /// Returns whether the file is a recording, which cannot be read until the parts for user-written nodes have loaded.
    pub fn is_recording(&self) -> bool {
        self.text.as_ref().is_ok_and(|text| text.starts_with(SIGNATURE))
    }
}

pub(crate) fn load(text: &str) -> Result<Scenario, Problems> {
    on_demand!(part::MAELSTROM, Recording::parse(text).map(Recording::load))
}

/// Explains why a page that has just loaded cannot show the recording that its URL or history entry refers to.
pub fn not_loaded() -> OpenRequest {
    OpenRequest::Invalid(BadLink {
        title: translate("file-recording-reopen", &[]),
        reason: translate("file-recording-reopen-why", &[]),
        problems: Vec::new(),
        requested_by_name: true,
    })
}
