//! The sheet for pasting YAML. It checks the text as the user types, and keeps it until the browser tab closes.

mod report;
mod view;

use wasm_bindgen::JsCast;
use web_sys::{HtmlTextAreaElement, Storage};

pub(super) use self::report::notice;
pub(super) use self::view::sheet;
use super::model::{ManifestMsg, Report};
use super::update::{confirm, perform};
use crate::app::App;
use crate::app::timers::Timer;
use crate::browser;
use crate::setup::model::SetupMsg;
use crate::shell::model::Dialog;

const EDITOR_SELECTOR: &str = ".manifest textarea";
const DRAFT_KEY: &str = "netsplit-manifest";
/// A longer text is checked only after a pause in typing.
const MAX_BYTES_CHECKED_AT_ONCE: usize = 50_000;
const TYPING_PAUSE_MS: f64 = 500.0;

pub(super) fn update(app: &mut App, msg: ManifestMsg) {
    let text = app.kubectl.manifest_text.clone();
    app.kubectl.error = None;
    match msg {
        ManifestMsg::Open => {
            let stored = draft_storage().and_then(|storage| storage.get_item(DRAFT_KEY).ok()?);
            let candidates = [Some(text), stored, manifest_of_run(app).map(str::to_owned)];
            open(app, candidates.into_iter().flatten().find(|text| !text.is_empty()).unwrap_or_default());
        }
        ManifestMsg::Review => open(app, manifest_of_run(app).unwrap_or_default().to_owned()),
        ManifestMsg::DismissNotice => {
            if let Some(notice) = app.kubectl.notice.get_mut() {
                notice.text = None;
            }
            browser::focus(".kubectl-buttons button");
        }
        ManifestMsg::OpenFile(file) => {
            let appends = app.ui.dialog == Some(Dialog::Manifest) && !text.trim().is_empty();
            // A text area stores line breaks as LF.
            let file = file.replace("\r\n", "\n");
            open(app, if appends { format!("{text}\n---\n{file}") } else { file });
            save_draft(&app.kubectl.manifest_text);
        }
        ManifestMsg::Edit(text) => {
            (app.kubectl.manifest_text, app.kubectl.is_report_outdated) = (text, true);
            if app.kubectl.manifest_text.len() > MAX_BYTES_CHECKED_AT_ONCE {
                app.start_timer(Timer::CheckManifest, TYPING_PAUSE_MS);
            } else {
                check_edits(app);
            }
            app.focus.pending_selector = Some(EDITOR_SELECTOR);
        }
        ManifestMsg::Check => check_edits(app),
        ManifestMsg::ShowLine(line) => select_line(line),
        ManifestMsg::Apply => {
            check_edits(app);
            let Some(action) = app.kubectl.cluster(&app.run).map(|cluster| cluster.apply(&text)) else {
                return;
            };
            app.kubectl.error = perform(app, vec![action]).err();
            if app.kubectl.error.is_none() {
                app.set_dialog(None);
                confirm(app, true);
            }
        }
        ManifestMsg::Restart => {
            check_edits(app);
            let Some(Ok(Report { manifest, .. })) = &app.kubectl.report else { return };
            app.kubectl.error = manifest.initial_objects().err().map(|error| error.text);
            if app.kubectl.error.is_none() {
                let mut system = app.run.scenario.system.clone();
                manifest.add_workers(&mut system);
                app.kubectl.panel = None;
                app.set_dialog(None);
                app.dispatch.emit(SetupMsg::SetManifest(text, system.nodes).into());
            }
        }
    }
}

/// Manifests can contain secrets, so the draft does not go into permanent storage.
fn draft_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

/// Returns the manifest that the run started from, or else the last one that it applied.
fn manifest_of_run(app: &App) -> Option<&str> {
    let scenario = app.run.session.as_ref()?.experiment().document();
    let applied = || scenario.actions.iter().rev().find_map(|action| action.params.get("manifest")?.as_str());
    scenario.system.manifest().or_else(applied)
}

fn save_draft(text: &str) {
    // If the storage is full or blocked, the text still lasts until the page reloads.
    let _ = draft_storage().map(|storage| storage.set_item(DRAFT_KEY, text));
}

fn open(app: &mut App, text: String) {
    app.kubectl.manifest_text = text;
    check(app);
    app.set_dialog(Some(Dialog::Manifest));
    app.focus.pending_selector = Some(EDITOR_SELECTOR);
}

fn check_edits(app: &mut App) {
    if app.kubectl.is_report_outdated {
        save_draft(&app.kubectl.manifest_text);
        check(app);
    }
}

fn check(app: &mut App) {
    let text = &app.kubectl.manifest_text;
    app.kubectl.report = (!text.trim().is_empty()).then(|| report::check(text, &app.run.scenario.system));
    app.kubectl.is_report_outdated = false;
}

fn select_line(line: usize) {
    let Ok(Some(editor)) = browser::document().query_selector(EDITOR_SELECTOR) else { return };
    let editor: HtmlTextAreaElement = editor.unchecked_into();
    let text = editor.value();
    let offset = |lines| text.split_inclusive('\n').take(lines).flat_map(str::encode_utf16).count() as u32;
    let _ = editor.focus();
    let _ = editor.set_selection_range(offset(line.saturating_sub(1)), offset(line));
    let position = f64::from(editor.scroll_height()) * line as f64 / text.lines().count().max(1) as f64;
    if let Some(scroller) = editor.parent_element() {
        scroller.set_scroll_top(position as i32 - scroller.client_height() / 2);
    }
}
