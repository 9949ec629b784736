//! Handles the import's messages, and starts and stops its worker.

use std::cell::RefCell;
use std::mem::take;
use std::rc::Rc;

use wasm_bindgen::JsCast;

use super::entry::{IMPORT_RUNNER, ImportMsg};
use super::model::{SavedAnswer, TraceImport};
use super::transfer::Transfer;
use super::view;
use crate::session::context::ui::Ui;
use crate::session::context::{Command, Context};
use crate::session::intent::files::ChosenFile;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::route::Destination;
use crate::session::intent::{FeatureMsg, Intent};
use crate::session::navigation::dialog::set_dialog;
use crate::session::workers::job::{RunnerSetup, encode};
use crate::session::workers::pool::WorkerPool;
use crate::ui::browser;
use crate::ui::widgets::dom::El;
use crate::workbench::screen::{Input, Region, Screen, Stages};

const PAGE_SELECTOR: &str = ".import";

#[derive(Default)]
struct ImportScreen {
    /// The history id of the run that the screen covers, while it is open.
    covered_run: Option<String>,
    transfer: Option<Rc<RefCell<Transfer>>>,
    /// Whether to open the design as soon as the runner has checked all answers.
    wants_design: bool,
    workers: WorkerPool,
    /// The answers from earlier imports, while there is no transfer to hold them.
    saved_answers: Vec<SavedAnswer>,
}

pub fn new_screen() -> Box<dyn Screen> {
    browser::add_style_sheet(include_str!("../../../../static/css/import.css"));
    Box::<ImportScreen>::default()
}

impl ImportScreen {
    fn open(&mut self, cx: &mut Context) {
        self.close();
        if cx.ui.dialog.is_some() {
            set_dialog(cx, None);
        }
        self.covered_run = Some(cx.ui.history_id.clone());
        (cx.ui.drawer, cx.ui.sheet) = (Drawer::Closed, None);
        cx.request(Command::CancelPartition);
        cx.focus.pending_selector = Some(PAGE_SELECTOR);
    }

    fn close(&mut self) {
        self.workers.stop();
        let saved_answers = match &self.transfer {
            Some(transfer) => transfer.borrow_mut().import.take_answers(),
            None => take(&mut self.saved_answers),
        };
        *self = Self { saved_answers, ..Self::default() };
    }

    fn edit(&self, edit: impl FnOnce(&mut TraceImport)) {
        if let Some(transfer) = &self.transfer {
            edit(&mut transfer.borrow_mut().import);
            self.workers.waker()();
        }
    }
}

impl Screen for ImportScreen {
    fn update(&mut self, msg: &dyn FeatureMsg, _stages: &Stages<'_>, cx: &mut Context) {
        let Some(msg) = msg.get::<ImportMsg>().cloned() else { return };
        match msg {
            ImportMsg::Open => self.open(cx),
            ImportMsg::Read(files) => {
                self.open(cx);
                let transfer =
                    Rc::new(RefCell::new(Transfer::new(files.unchecked_ref(), self.workers.waker())));
                transfer.borrow_mut().import.saved_answers = take(&mut self.saved_answers);
                self.workers.start(
                    transfer.clone(),
                    RunnerSetup { kind: IMPORT_RUNNER, parts: Vec::new(), data: String::new() },
                    1,
                );
                self.transfer = Some(transfer);
            }
            ImportMsg::Answer { id, text } => self.edit(|import| import.answer(id, text)),
            ImportMsg::Revert(id) => {
                if let Some(field) = browser::focused_element() {
                    let _ = field.remove_attribute(browser::TYPING_ATTRIBUTE);
                }
                self.edit(|import| import.revert(&id));
            }
            ImportMsg::Create => self.wants_design = true,
            ImportMsg::Cancel => {
                self.close();
                cx.focus.pending_selector =
                    Some(".build-start [data-import], .app:not(.blank) [data-import]");
            }
        }
    }

    fn refresh(&mut self, _stages: &Stages<'_>, cx: &mut Context) {
        let Some(covered_run) = &self.covered_run else { return };
        if *covered_run != cx.ui.history_id || cx.ui.mode == Mode::Welcome {
            return self.close();
        }
        if let Some(session) = &mut cx.run.session {
            session.playback.set_playing(false);
        }
        cx.run.screen_layout.replaces_page = true;
        cx.run.screen_layout.destination = Destination::Build;
    }

    fn view(&self, region: Region<'_>, _stages: &Stages<'_>, cx: &Context) -> Option<El> {
        (self.covered_run.is_some() && matches!(region, Region::Page(_))).then(|| {
            let transfer = self.transfer.as_ref().map(|transfer| transfer.borrow());
            view::page(transfer.as_ref().map(|transfer| &transfer.import), &cx.dispatch)
        })
    }

    fn translate_input(&self, input: Input<'_>, _ui: &Ui) -> Option<Intent> {
        (self.covered_run.is_some() && matches!(input, Input::Escape)).then(|| {
            let field = browser::focused_element().and_then(|element| element.get_attribute("data-field"));
            field.map_or(ImportMsg::Cancel, ImportMsg::Revert).into()
        })
    }

    fn poll(&mut self, _wall_ms: f64, budget_ms: f64, _stages: &Stages<'_>, cx: &mut Context) -> bool {
        let Some(transfer) = &self.transfer else { return false };
        self.workers.poll(budget_ms);
        let import = &mut transfer.borrow_mut().import;
        // The progress bar's Cancel button is about to disappear.
        if import.needs_render && import.report.is_some() && browser::element_exists(".import-start :focus") {
            cx.focus.pending_selector = Some(PAGE_SELECTOR);
        }
        if import.unchecked_draft().is_none() && self.wants_design {
            self.wants_design = false;
            create_design(import, cx);
            return true;
        }
        take(&mut import.needs_render)
    }

    fn invalidate(&mut self, is_new_run: bool) {
        if is_new_run {
            self.close();
        }
    }
}

/// Opens the design like a file, in a history entry of its own, unless an answer was refused.
fn create_design(import: &TraceImport, cx: &mut Context) {
    let Some(report) = import.report.as_ref().filter(|_| import.drafts.is_empty()) else {
        if let Ok(Some(section)) =
            browser::document().query_selector(".import details:has([aria-invalid=true])")
        {
            let _ = section.set_attribute("open", "");
        }
        cx.focus.pending_selector = Some(".import [aria-invalid=true]");
        return;
    };
    let file =
        ChosenFile { name: report.scenario.title.clone(), text: Ok(encode(&report.scenario)), source: None };
    cx.run.autosave.saves_next_run = true;
    cx.dispatch.emit(Intent::OpenFile(Rc::new(file)));
}
