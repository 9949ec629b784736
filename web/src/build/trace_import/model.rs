//! The page's half of an import: its progress, the latest report, and the answers that are not yet part of it.

use std::mem::take;
use std::ops::Range;

use netsplit_lab::batch::trace_import::{Error, Failure, MAX_BYTES, Question, Report};
use netsplit_lab::i18n::numbers::normalize_input;
use netsplit_lab::i18n::text::translate;
use netsplit_lab::scenario::design::Design;
use serde_json::Value;

use super::runner::{Reply, Request};
use crate::session::workers::job::{decode, encode};
use crate::ui::util::format;

pub const CHUNK_BYTES: u64 = 512 << 10;

pub struct TraceFile {
    pub name: String,
    pub size: u64,
}

/// The next thing to do for an idle runner.
pub enum Step {
    /// Sends these bytes of the file with this index.
    Read(usize, Range<u64>),
    Send(String),
    /// Sends a request again after a pause.
    Retry(String),
}

/// An answer that the runner has not accepted.
pub struct Draft {
    pub id: String,
    pub text: String,
    value: Value,
    /// The reason why it was refused.
    pub error: Option<String>,
}

/// An answer that outlives its import, to be used again for other traces of the same system.
pub struct SavedAnswer {
    draft: Draft,
    /// The services in the traces that it was typed for.
    services: Vec<String>,
}

#[derive(Default)]
pub struct TraceImport {
    pub files: Vec<TraceFile>,
    /// The index of the file that is being read.
    file_index: usize,
    /// The number of its bytes that have been read.
    offset: u64,
    /// The index of the file that the latest request was about.
    requested_file: usize,
    pub report: Option<Box<Report>>,
    /// The design in the report's scenario.
    pub design: Option<Design>,
    /// The reason why the import cannot go on.
    pub error: Option<String>,
    /// At most one for each question, in the order in which they were typed.
    pub drafts: Vec<Draft>,
    /// The accepted answers, and those from earlier imports that do not apply to this one.
    pub saved_answers: Vec<SavedAnswer>,
    /// The answer that the runner is checking.
    sent_answer: Option<(String, Value)>,
    must_retry: bool,
    pub needs_render: bool,
}

impl TraceImport {
    pub fn new(files: Vec<TraceFile>) -> Self {
        let mut import = Self { files, ..Self::default() };
        if import.progress().1 > MAX_BYTES {
            import.fail(Failure::from(Error::TooLarge(MAX_BYTES)).message);
        }
        import
    }

    /// Returns the bytes that have been read, and the size of all files.
    pub fn progress(&self) -> (u64, u64) {
        let size = |files: &[TraceFile]| files.iter().map(|file| file.size).sum::<u64>();
        (size(&self.files[..self.file_index]) + self.offset, size(&self.files))
    }

    pub fn fail(&mut self, reason: String) {
        (self.error, self.needs_render) = (Some(reason), true);
    }

    /// Returns the file that is being read, or that could not be read.
    pub fn current_file(&self) -> Option<&TraceFile> {
        let has_started = self.file_index > 0 || self.offset > 0;
        if has_started { self.files.get(self.requested_file) } else { None }
    }

    pub fn next_step(&mut self) -> Option<Step> {
        if self.error.is_some() {
            return None;
        }
        let (index, offset) = (self.file_index, self.offset);
        self.requested_file = index;
        let request = match (self.files.get(index), &self.report) {
            (Some(file), _) if offset < file.size => {
                (self.offset, self.needs_render) = (file.size.min(offset + CHUNK_BYTES), true);
                return Some(Step::Read(index, offset..self.offset));
            }
            (Some(_), _) => {
                (self.file_index, self.offset) = (index + 1, 0);
                Request::EndFile
            }
            (None, None) => Request::Analyze,
            (None, Some(report)) => {
                self.sent_answer =
                    self.unchecked_draft().map(|draft| (draft.id.clone(), draft.value.clone()));
                match self.sent_answer.clone() {
                    Some((id, value)) => Request::Answer(id, value),
                    None if report.verdict.is_none() => Request::Simulate,
                    None => return None,
                }
            }
        };
        let request = encode(&request);
        let step = if self.must_retry { Step::Retry(request) } else { Step::Send(request) };
        self.must_retry = false;
        Some(step)
    }

    pub fn on_reply(&mut self, reply: &str) {
        let sent = self.sent_answer.take();
        // The user may have typed another value in the meantime.
        let is_sent =
            |draft: &Draft| sent.as_ref().is_some_and(|(id, value)| (id, value) == (&draft.id, &draft.value));
        match decode(reply) {
            Some(Reply::Report(report)) => {
                self.save_drafts(&is_sent);
                if self.report.is_none() {
                    self.restore_answers(&report);
                }
                self.design = report.scenario.design();
                self.report = Some(report);
            }
            Some(Reply::Refused(reason)) if sent.is_some() => {
                if let Some(draft) = self.drafts.iter_mut().find(|draft| is_sent(draft)) {
                    draft.error = Some(reason);
                }
            }
            Some(Reply::Refused(reason)) => self.fail(reason),
            Some(Reply::Loading) => self.must_retry = true,
            None => self.fail(translate("import-page-crashed", &[])),
        }
        self.needs_render = true;
    }

    /// Removes and returns all answers that were not refused, for the next import.
    pub fn take_answers(&mut self) -> Vec<SavedAnswer> {
        self.save_drafts(&|draft| draft.error.is_none());
        take(&mut self.saved_answers)
    }

    fn save_drafts(&mut self, is_selected: &dyn Fn(&Draft) -> bool) {
        let Some(report) = &self.report else { return };
        for draft in self.drafts.extract_if(.., |draft| is_selected(draft)) {
            self.saved_answers.retain(|saved| saved.draft.id != draft.id);
            if !draft.value.is_null() {
                let services = report.endpoints.iter().map(|row| row.part.clone()).collect();
                self.saved_answers.push(SavedAnswer { draft, services });
            }
        }
    }

    /// Queues the saved answers that apply. Every import asks for `sampling`, so a service has to match as well.
    fn restore_answers(&mut self, report: &Report) {
        let applicable = self.saved_answers.extract_if(.., |saved| {
            report.questions.iter().any(|question| question.id == saved.draft.id)
                && report.endpoints.iter().any(|row| saved.services.contains(&row.part))
        });
        self.drafts.extend(applicable.map(|saved| saved.draft));
    }

    pub fn unchecked_draft(&self) -> Option<&Draft> {
        self.drafts.iter().find(|draft| draft.error.is_none())
    }

    /// Queues an answer. A duration without a unit has the one that its field shows.
    pub fn answer(&mut self, id: String, text: String) {
        let mut questions = self.report.iter().flat_map(|report| &report.questions);
        let Some((_, unit)) = questions.find(|question| question.id == id).map(field_text) else { return };
        let input = normalize_input(&text);
        let value = match input.parse::<f64>().ok().filter(|number| number.is_finite()) {
            _ if input.is_empty() => Value::Null,
            Some(number) if unit.is_empty() => number.into(),
            Some(_) => (input + &unit).into(),
            None => input.into(),
        };
        self.revert(&id);
        self.drafts.push(Draft { id, text, value, error: None });
    }

    pub fn revert(&mut self, id: &str) {
        self.drafts.retain(|draft| draft.id != id);
    }
}

/// Returns a question's exact value as a number and a unit.
pub fn field_text(question: &Question) -> (String, String) {
    let text = question.value.as_str().map_or_else(|| question.value.to_string(), str::to_owned);
    let (number, unit) = text.split_at(text.trim_end_matches(char::is_alphabetic).len());
    (format::localize_decimal(number), unit.to_owned())
}
