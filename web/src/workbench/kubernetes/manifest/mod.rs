//! The sheet for pasting YAML. It checks and saves the text as the user types.

mod report;
mod view;

use netsplit_lab::catalog::manifest::Manifest;
use serde_json::json;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;

use super::entry::MANIFEST_DIALOG;
use super::model::{KubectlState, ManifestMsg, Report};
use super::update::{confirm, perform};
use crate::session::context::{Context, Timer};
use crate::session::intent::setup::SetupMsg;
use crate::session::navigation::autosave;
use crate::session::navigation::dialog::set_dialog;
use crate::session::navigation::manifest::{INPUT_FIELD, manifest_of_run};
use crate::session::work::item::Kind;
use crate::session::work::{storage, store};
use crate::ui::browser;

pub(super) use self::report::notice;
pub(super) use self::view::{sheet, unapplied_notice};

const EDITOR_SELECTOR: &str = ".manifest textarea";
/// The text's key in the tab's storage.
const TAB_KEY: &str = "manifest";
/// A longer text is checked only after a pause in typing.
const MAX_BYTES_CHECKED_AT_ONCE: usize = 50_000;
const TYPING_PAUSE_MS: f64 = 500.0;

pub(super) fn update(state: &mut KubectlState, cx: &mut Context, msg: ManifestMsg) {
    let text = state.manifest_text.clone();
    state.error = None;
    match msg {
        ManifestMsg::Open => {
            let text = text_to_open(cx, text);
            open(state, cx, text);
        }
        ManifestMsg::Review => open(state, cx, manifest_of_run(&cx.run).unwrap_or_default().to_owned()),
        ManifestMsg::DismissNotice => {
            if let Some(notice) = state.notice.get_mut() {
                notice.text = None;
            }
            browser::focus(".kubectl-buttons button");
        }
        ManifestMsg::OpenFile(file) => {
            let appends = cx.ui.dialog == Some(MANIFEST_DIALOG) && !text.trim().is_empty();
            // A text area stores line breaks as LF.
            let file = file.replace("\r\n", "\n");
            if !appends && unapplied_text(cx).is_some_and(|text| text != file) {
                autosave::detach(cx);
            }
            open(state, cx, if appends { format!("{text}\n---\n{file}") } else { file });
            save_draft(cx, &state.manifest_text);
        }
        ManifestMsg::Edit(text) => {
            if unapplied_text(cx).is_some() {
                autosave::keep_overwritten_text(cx, &state.manifest_text, &text);
            }
            save_draft(cx, &text);
            (state.manifest_text, state.is_report_outdated) = (text, true);
            if state.manifest_text.len() > MAX_BYTES_CHECKED_AT_ONCE {
                cx.start_timer(Timer::TypingPause, TYPING_PAUSE_MS);
            } else {
                check_edits(state, cx);
            }
            cx.focus.pending_selector = Some(EDITOR_SELECTOR);
        }
        ManifestMsg::Check => check_edits(state, cx),
        ManifestMsg::ShowLine(line) => select_line(line),
        ManifestMsg::Apply => {
            check_edits(state, cx);
            let Some(action) = state.cluster(&cx.run).map(|cluster| cluster.apply(&text)) else {
                return;
            };
            state.error = perform(cx, vec![action]).err();
            if state.error.is_none() {
                set_dialog(cx, None);
                confirm(cx, true);
            }
        }
        ManifestMsg::Restart => {
            check_edits(state, cx);
            let Some(Ok(Report { manifest, .. })) = &state.report else { return };
            state.error = manifest.initial_objects(&cx.run.scenario.system).err().map(|error| error.text);
            if state.error.is_none() {
                let mut system = cx.run.scenario.system.clone();
                manifest.add_workers(&mut system);
                state.panel = None;
                set_dialog(cx, None);
                restart(cx, text, system.nodes);
            }
        }
    }
}

/// Starts a new cluster. It becomes another item if a manifest of the saved run has no object in common with `text`.
fn restart(cx: &mut Context, text: String, nodes: Option<u32>) {
    let (new_names, manifests) = (object_names(&text), applied_manifests(cx));
    let is_unrelated = |saved: &&str| !object_names(saved).iter().any(|name| new_names.contains(name));
    let saved = manifests.last().filter(|_| manifests.iter().any(is_unrelated)).map(|it| (*it).to_owned());
    if let Some(saved) = saved.filter(|_| autosave::is_saved_work(cx)) {
        // The old item has saved the new text as input.
        save_draft(cx, &saved);
        autosave::start_new_item(cx);
        save_draft(cx, &text);
        cx.route(SetupMsg::SetManifest(text, nodes).into());
    } else {
        cx.dispatch.emit(SetupMsg::SetManifest(text, nodes).into());
    }
}

fn object_names(text: &str) -> Vec<String> {
    let manifest = Manifest::parse_initial(text).or_else(|_| Manifest::parse_all(text));
    manifest.iter().flat_map(|it| &it.objects).map(|object| object.name().to_owned()).collect()
}

/// Lists the values of a manifest's `name` fields.
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter_map(|line| Some(line.trim().strip_prefix("name:")?.trim()))
}

/// Returns the text that the sheet opens with: the first candidate that is not empty. `typed` is its last text.
fn text_to_open(cx: &Context, typed: String) -> String {
    let in_tab = if typed.is_empty() { storage::get_in_tab(TAB_KEY) } else { Some(typed) };
    let of_run = manifest_of_run(&cx.run).map(str::to_owned);
    let saved = autosave::open_item(cx).map(|item| item.text(INPUT_FIELD).to_owned());
    let latest = store::list(Kind::Manifest)
        .first()
        .filter(|_| autosave::can_save(cx))
        .map(|item| item.text(INPUT_FIELD).to_owned());
    let candidates = [storage::get_in_tab(&secret_key(cx)), saved, in_tab, of_run, latest];
    candidates.into_iter().flatten().find(|text| !text.is_empty()).unwrap_or_default()
}

/// Returns whether a text may define a Secret. Such a text stays out of permanent storage until it is applied.
fn has_secret(text: &str) -> bool {
    let words = || text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    words().zip(words().skip(1)).any(|pair| pair == ("kind", "Secret"))
}

/// Returns the key of the open run's text with a Secret, in the tab's storage.
fn secret_key(cx: &Context) -> String {
    format!("secret-{}", autosave::item_id(&cx.ui.history_id))
}

/// Saves the text with the run's item if it can, and for as long as the tab is open in any case.
fn save_draft(cx: &mut Context, text: &str) {
    storage::set_in_tab(TAB_KEY, text);
    storage::set_in_tab(&secret_key(cx), if has_secret(text) { text } else { "" });
    if !has_secret(text) {
        let first_name = names(text).next().unwrap_or_default();
        autosave::save_input(cx, Kind::Manifest, json!({ INPUT_FIELD: text }), first_name);
    }
}

/// Returns the text that was saved with the run, unless the run has applied it.
fn unapplied_text(cx: &Context) -> Option<String> {
    Some(autosave::open_item(cx)?.text(INPUT_FIELD).to_owned()).filter(|text| is_unapplied(cx, text))
}

/// Returns whether only this tab has the text, because it contains a Secret.
pub(super) fn has_unsaved_secret(cx: &Context) -> bool {
    storage::get_in_tab(&secret_key(cx)).is_some_and(|text| is_unapplied(cx, &text))
}

/// Lists the manifest that the run started from and those that it applied, in this order.
fn applied_manifests(cx: &Context) -> Vec<&str> {
    let Some(session) = &cx.run.session else { return Vec::new() };
    let scenario = session.experiment().document();
    let applied = scenario.actions.iter().filter_map(|action| action.params.get("manifest")?.as_str());
    scenario.system.manifest.as_deref().into_iter().chain(applied).collect()
}

fn is_unapplied(cx: &Context, text: &str) -> bool {
    !text.trim().is_empty() && applied_manifests(cx).iter().all(|other| other.trim() != text.trim())
}

fn open(state: &mut KubectlState, cx: &mut Context, text: String) {
    state.manifest_text = text;
    check(state, cx);
    set_dialog(cx, Some(MANIFEST_DIALOG));
    cx.focus.pending_selector = Some(EDITOR_SELECTOR);
}

fn check_edits(state: &mut KubectlState, cx: &Context) {
    if state.is_report_outdated {
        check(state, cx);
    }
}

fn check(state: &mut KubectlState, cx: &Context) {
    let text = &state.manifest_text;
    state.report = (!text.trim().is_empty()).then(|| report::check(text, &cx.run.scenario.system));
    state.is_report_outdated = false;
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
