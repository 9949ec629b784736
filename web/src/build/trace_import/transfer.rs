//! Feeds the files to the runner one chunk at a time, so that neither thread holds a whole file.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use js_sys::{Array, Uint8Array};
use netsplit_lab::i18n::text::translate;
use wasm_bindgen::JsCast;
use web_sys::File;

use super::model::{Step, TraceFile, TraceImport};
use super::runner::chunk_request;
use crate::session::workers::job::Job;
use crate::ui::browser;

const RETRY_MS: u32 = 50;

/// The state of a request that takes time to prepare.
#[derive(Default)]
enum Prepared {
    #[default]
    Nothing,
    Waiting,
    Ready(String),
    Unreadable,
}

pub struct Transfer {
    pub import: TraceImport,
    files: Vec<File>,
    prepared: Rc<Cell<Prepared>>,
    wake_pool: Rc<dyn Fn()>,
}

impl Transfer {
    pub fn new(files: &Array, wake_pool: Rc<dyn Fn()>) -> Self {
        let files: Vec<File> = files.iter().map(JsCast::unchecked_into).collect();
        let list = files.iter().map(|file| TraceFile { name: file.name(), size: file.size() as u64 });
        Self { import: TraceImport::new(list.collect()), files, prepared: Rc::default(), wake_pool }
    }

    /// Holds back all requests until the returned function is called.
    fn wait(&self) -> impl FnOnce(Prepared) + use<> {
        let (prepared, wake_pool) = (self.prepared.clone(), self.wake_pool.clone());
        prepared.set(Prepared::Waiting);
        move |result| {
            prepared.set(result);
            wake_pool();
        }
    }

    fn take_step(&mut self) -> Option<String> {
        match self.import.next_step()? {
            Step::Send(request) => return Some(request),
            Step::Retry(request) => {
                let done = self.wait();
                Timeout::new(RETRY_MS, || done(Prepared::Ready(request))).forget();
            }
            Step::Read(index, range) => {
                let chunk =
                    self.files[index].slice_with_f64_and_f64(range.start as f64, range.end as f64).ok()?;
                let done = self.wait();
                browser::on_settled(&chunk.array_buffer(), |buffer| {
                    let request = buffer.map(|buffer| chunk_request(&Uint8Array::new(&buffer).to_vec()));
                    done(request.map_or(Prepared::Unreadable, Prepared::Ready));
                });
            }
        }
        None
    }
}

impl Job for Transfer {
    fn is_running(&self) -> bool {
        self.import.error.is_none()
    }

    fn needs_same_runner(&self) -> bool {
        true
    }

    fn next_request(&mut self) -> Option<String> {
        match self.prepared.take() {
            Prepared::Nothing => return self.take_step(),
            Prepared::Ready(request) => return Some(request),
            Prepared::Waiting => self.prepared.set(Prepared::Waiting),
            Prepared::Unreadable => self.import.fail(translate("file-unreadable", &[])),
        }
        None
    }

    fn on_reply(&mut self, reply: &str) {
        self.import.on_reply(reply);
    }

    fn on_failure(&mut self, _request: &str) {
        self.import.fail(translate("import-page-crashed", &[]));
    }
}
