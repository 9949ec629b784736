//! Receives a file from `web/openfile.js` and opens it. A file that cannot be opened leaves the run unchanged.

use std::rc::Rc;

use js_sys::{Array, Reflect};
use netsplit_lab::scenario::Scenario;
use netsplit_on_demand::{on_demand, part};
use wasm_bindgen::JsCast;
use web_sys::Event;
use yew::Callback;

use super::import;
use crate::build::code::model::CodeMsg;
use crate::build::trace_import::entry::ImportMsg;
use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::files::{ChosenFile, FileError};
use crate::session::intent::overlay::{Dialog, Toast};
use crate::session::navigation::code::opens_file;
use crate::session::navigation::dialog::set_dialog;
use crate::session::navigation::history::restore_cursor;
use crate::session::navigation::lesson::resume_lesson;
use crate::session::navigation::open::open_in_new_entry;
use crate::session::navigation::request::OpenRequest;
use crate::session::simulation::Session;
use crate::site::pages::entry::import_work;
use crate::ui::browser::{self, Listener};

const WARNING_DURATION_MS: f64 = 20_000.0;

/// Listens for the script's event, whose `detail` is `[name, text, id of an error message, trace files]`.
pub fn file_listener(dispatch: Callback<Intent>) -> Listener {
    Listener::new(&browser::window(), "netsplit-file", move |event: Event| {
        let Ok(detail) = Reflect::get(&event, &"detail".into()) else { return };
        let field = |index| detail.unchecked_ref::<Array>().get(index).as_string();
        let text = field(1).ok_or_else(|| field(2).unwrap_or_default());
        let file = ChosenFile { name: field(0).unwrap_or_default(), text, source: None };
        // The script repeats the event until it is canceled, because the app may still be loading.
        event.prevent_default();
        let traces = detail.unchecked_ref::<Array>().get(3);
        dispatch.emit(if traces.is_undefined() {
            Intent::OpenFile(Rc::new(file))
        } else {
            ImportMsg::Read(traces).into()
        });
    })
}

/// Opens the file in a new history entry, so that Back returns to the current run.
pub fn open_file(cx: &mut Context, file: &ChosenFile) {
    // Closing an earlier error restores the page that it replaced, such as the gallery.
    if matches!(cx.ui.dialog, Some(Dialog::BadFile(_))) {
        set_dialog(cx, None);
    }
    if file.is_backup() {
        return import_work(cx, file);
    }
    if let Some(fragment) = file.scorecard_fragment() {
        return browser::navigate_to_fragment(&fragment);
    }
    if file.needs_import() {
        return on_demand!(part::MANIFEST, import::open(cx, file));
    }
    if !file.is_recording() && opens_file(file) {
        return cx.dispatch.emit(CodeMsg::OpenFile(Rc::new(file.clone())).into());
    }
    match check_runnable(file) {
        Ok(RunnableFile { scenario, warnings }) => {
            open_in_new_entry(cx, OpenRequest::Scenario(scenario), file.link().unwrap_or_default());
            // A recording opens at its end, where its verdict is known.
            restore_cursor(cx, file.is_recording().then_some(cx.run.scenario.duration.0));
            if !warnings.is_empty() {
                cx.show_toast(Toast::notice(warnings.join(" "), WARNING_DURATION_MS));
            }
        }
        Err(error) => set_dialog(cx, Some(Dialog::BadFile(Rc::new(error)))),
    }
}

struct RunnableFile {
    scenario: Box<Scenario>,
    /// One sentence for each of the scenario's fields that its run ignores.
    warnings: Vec<String>,
}

/// Returns the file's scenario after checking that it starts. Some problems, such as a fault on a node that does
/// not exist, only show once the cluster is built.
fn check_runnable(file: &ChosenFile) -> Result<RunnableFile, FileError> {
    let scenario = file.scenario()?;
    let mut trial =
        resume_lesson(&scenario).map_or_else(|| Scenario::clone(&scenario), |lesson| lesson.base_scenario());
    // Without a cursor, the trial does not have to simulate up to it.
    trial.view.cursor = None;
    let session = Session::open(trial).map_err(|problems| file.invalid(&problems))?;
    Ok(RunnableFile { scenario, warnings: session.experiment().diagnostics().ignored_entries() })
}
