//! Turns the text of a file into a scenario, or into an error that names the file.

use netsplit_lab::catalog::files;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::import::explain;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::link::encode_json;
use netsplit_lab::scenario::{Problems, Scenario, limits};
use netsplit_lab::teach::scorecard;
use netsplit_on_demand::{on_demand, part};

use super::code::is_script;
use super::request::{self, OpenRequest};
use crate::session::intent::files::{ChosenFile, FileError};
use crate::session::loading::systems::awaited_by_document;
use crate::session::work::backup::is_backup;

impl ChosenFile {
    /// Parses the file. As on the command line, it may contain a scenario document or a link.
    pub fn scenario(&self) -> Result<Box<Scenario>, FileError> {
        let text = self.text.as_ref().map_err(|reason_id| self.error(reason_id))?;
        if self.is_recording() {
            return super::recording::load(text).map(Box::new).map_err(|problems| self.invalid(&problems));
        }
        if text.len() > limits::DOCUMENT_BYTES {
            return Err(self.error("file-too-large"));
        }
        let Some(link) = self.link() else {
            let scenario = request::read_document(text, self.source.as_deref());
            return scenario.map(Box::new).map_err(|problems| self.invalid(&problems));
        };
        match request::from_url(link) {
            OpenRequest::Scenario(scenario) => Ok(scenario),
            OpenRequest::Invalid(bad_link) => Err(FileError {
                reason: format!("{}. {}", bad_link.title, bad_link.reason),
                problems: bad_link.problems,
                ..self.error("file-invalid")
            }),
            OpenRequest::Remote(_) => Err(self.error("file-remote-link")),
            OpenRequest::Empty | OpenRequest::Awaits(_) => Err(self.error("file-no-scenario")),
        }
    }

    /// Returns the parts that must load before the file can be read.
    pub fn awaited_parts(&self) -> Vec<&'static str> {
        match self.link().map(request::from_url) {
            Some(OpenRequest::Awaits(parts)) => parts,
            Some(_) => Vec::new(),
            None => self.text.as_deref().map(awaited_by_document).unwrap_or_default(),
        }
    }

    /// Returns the file's text if it is a link, as opposed to a document that mentions a URL in a comment.
    pub fn link(&self) -> Option<&str> {
        let text = self.text.as_deref().ok().filter(|_| !self.is_recording())?;
        files::is_link(text).then(|| text.trim())
    }

    /// Returns the URL fragment that opens the file, if it is a scorecard or a link to one.
    pub(crate) fn scorecard_fragment(&self) -> Option<String> {
        if let Some(link) = self.link() {
            return link.find(scorecard::FRAGMENT).map(|start| link[start..].to_owned());
        }
        let text = self.text.as_deref().ok().filter(|text| text.len() <= limits::DOCUMENT_BYTES)?;
        // Mistakes are reported by their lines in the file as it was written.
        let fragment =
            || format!("{}/{}", scorecard::FRAGMENT, encode_json(self.source.as_deref().unwrap_or(text)));
        files::is_scorecard(&json::parse(text).ok()?).then(fragment)
    }

    /// Returns whether the file was exported from the Your work page.
    pub(crate) fn is_backup(&self) -> bool {
        self.text.as_deref().is_ok_and(is_backup)
    }

    /// Returns whether the file must be converted or identified before it can be read as a scenario.
    pub fn needs_import(&self) -> bool {
        let is_handled =
            self.source.is_some() || self.is_recording() || is_script(self) || self.link().is_some();
        !is_handled && self.text.as_deref().is_ok_and(files::needs_import)
    }

    /// Returns the error for a file whose scenario has these problems.
    pub fn invalid(&self, problems: &Problems) -> FileError {
        let reason_id = if self.is_recording() { "file-recording-invalid" } else { "file-invalid" };
        let mut problems = problems.clone();
        if let (Some(source), Ok(text)) = (&self.source, &self.text) {
            problems = on_demand!(part::MANIFEST, explain(source, text, problems));
        }
        FileError { problems: request::list_problems(&problems), ..self.error(reason_id) }
    }

    pub(crate) fn error(&self, reason_id: &str) -> FileError {
        FileError {
            title: translate("file-error-title", &[("name", self.name.clone())]),
            reason: translate(reason_id, &[]),
            problems: Vec::new(),
        }
    }
}
