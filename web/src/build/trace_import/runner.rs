//! The worker's half of an import. It keeps the traces, the accepted answers and the current simulation.

use std::cell::Cell;
use std::rc::Rc;

use netsplit_lab::batch::trace_import::{Answers, Failure, Import, MAX_BYTES, Model, Reader, Report};
use netsplit_lab::i18n::text::translate;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::session::loading::design::systems_of;
use crate::session::loading::parts;
use crate::session::workers::job::{Runner, decode, encode};

/// Starts a request that has one character for each byte of a chunk. Other requests are JSON.
const CHUNK_PREFIX: char = '#';
/// The slices of simulation in one request. A new answer has to wait for them.
const SLICES_PER_REQUEST: u32 = 20;

#[derive(Serialize, Deserialize)]
pub enum Request {
    EndFile,
    /// Infers the design from the files so far.
    Analyze,
    /// Sets the answer with this id, or removes it if the value is null.
    Answer(String, Value),
    Simulate,
}

#[derive(Serialize, Deserialize)]
pub enum Reply {
    Report(Box<Report>),
    /// The design's systems are still downloading, so the request has to be repeated.
    Loading,
    /// The request was refused for this reason.
    Refused(String),
}

pub fn chunk_request(bytes: &[u8]) -> String {
    [CHUNK_PREFIX].into_iter().chain(bytes.iter().map(|&byte| char::from(byte))).collect()
}

#[derive(Default)]
struct ImportRunner {
    reader: Option<Reader>,
    model: Option<Model>,
    answers: Answers,
    import: Option<Import>,
    slices_left: u32,
    reply: Option<Reply>,
    download: Rc<Cell<Download>>,
}

/// The state of the download of the design's systems.
#[derive(Clone, Copy, Default)]
enum Download {
    #[default]
    Idle,
    Running,
    Failed,
}

pub fn new_runner() -> Box<dyn Runner> {
    Box::new(ImportRunner { reader: Some(Reader::new(MAX_BYTES)), ..ImportRunner::default() })
}

impl ImportRunner {
    fn handle(&mut self, request: Request) -> Result<(), Failure> {
        let mut answers = self.answers.clone();
        match request {
            Request::EndFile => return Ok(self.reader.iter_mut().try_for_each(Reader::end_file)?),
            Request::Simulate => {
                self.slices_left = SLICES_PER_REQUEST;
                return Ok(());
            }
            Request::Analyze => {}
            Request::Answer(id, Value::Null) => drop(answers.remove(&id)),
            Request::Answer(id, value) => drop(answers.insert(id, value)),
        }
        if let Some(reader) = self.reader.take() {
            self.model = Some(reader.finish()?);
        }
        let Some(model) = &self.model else { return Ok(()) };
        self.reply = self.load_systems(model, &answers);
        if self.reply.is_none() {
            let import = self.import.insert(Import::start(model, &answers)?);
            self.reply = Some(Reply::Report(import.report().clone().into()));
            self.answers = answers;
        }
        Ok(())
    }

    /// Returns the reply if any of the design's systems is missing. An answer can add one, such as a load balancer.
    fn load_systems(&self, model: &Model, answers: &Answers) -> Option<Reply> {
        let missing = parts::missing(&systems_of(&model.import(answers).ok()?.scenario.design()?.parts));
        match self.download.get() {
            _ if missing.is_empty() => return None,
            Download::Running => {}
            Download::Failed => {
                self.download.set(Download::Idle);
                return Some(Reply::Refused(translate("fetch-failed", &[])));
            }
            Download::Idle => {
                let download = self.download.clone();
                download.set(Download::Running);
                parts::load_all(&missing, move |success| {
                    download.set(if success { Download::Idle } else { Download::Failed })
                });
            }
        }
        Some(Reply::Loading)
    }
}

impl Runner for ImportRunner {
    fn begin(&mut self, request: &str) -> bool {
        let result =
            if let (Some(chunk), Some(reader)) = (request.strip_prefix(CHUNK_PREFIX), &mut self.reader) {
                reader.push(&chunk.chars().map(|byte| byte as u8).collect::<Vec<_>>()).map_err(Failure::from)
            } else {
                let Some(request) = decode(request) else { return false };
                self.handle(request)
            };
        if let Err(failure) = result {
            self.reply = Some(Reply::Refused(failure.message));
        }
        true
    }

    fn advance(&mut self, send: &mut dyn FnMut(&str)) -> bool {
        if self.slices_left > 0 {
            self.slices_left -= 1;
            if let Some(import) = self.import.take_if(Import::advance) {
                (self.reply, self.slices_left) = (Some(Reply::Report(import.report().clone().into())), 0);
            }
        }
        if let Some(reply) = self.reply.take() {
            send(&encode(&reply));
        }
        self.slices_left == 0
    }
}
