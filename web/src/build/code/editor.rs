//! The left column: the editor with its tabs, notices and file buttons.
//!
//! The editor is the custom element from `web/editor`. Until its script has loaded, a `textarea` stands in.

use std::cell::{Cell, OnceCell};

use netsplit_lab::i18n::text::raw_message;
use netsplit_lab::present::code::CodeCrash;
use netsplit_lab::scenario::json::compact;
use serde_json::{Value, json};
use yew::prelude::*;

use super::console::{crash_card, crash_cause, crash_context};
use super::draft::{Conflict, Draft};
use super::guide;
use super::model::{CodeMsg, Pane};
use super::page::Page;
use crate::session::context::ui::Ui;
use crate::session::intent::Intent;
use crate::session::intent::mode::Mode;
use crate::session::intent::overlay::Drawer;
use crate::session::intent::ui::UiMsg;
use crate::ui::browser::{self, Listener};
use crate::ui::widgets::controls::{roving_tabindex, with_ctrl_enter};
use crate::ui::widgets::dom::{El, el, fragment};
use crate::ui::widgets::icons::icon;

pub const TAG: &str = "code-editor";

/// CodeMirror's own labels, with the ids of their translations.
const PHRASES: [(&str, &str); 12] = [
    ("Find", "editor-find"),
    ("Replace", "editor-replace"),
    ("next", "editor-find-next"),
    ("previous", "editor-find-previous"),
    ("all", "editor-find-all"),
    ("match case", "editor-find-case"),
    ("regexp", "editor-find-regexp"),
    ("by word", "editor-find-word"),
    ("replace", "editor-replace"),
    ("replace all", "editor-replace-all"),
    ("close", "button-close"),
    ("Completions", "editor-completions"),
];

thread_local! {
    static SCRIPT_LISTENER: OnceCell<Option<Listener>> = const { OnceCell::new() };
    static HAS_SCRIPT: Cell<bool> = const { Cell::new(false) };
}

/// Starts downloading the editor's script, unless that has already happened.
pub fn load_script(dispatch: &Callback<Intent>) {
    let append = || {
        let (document, dispatch) = (browser::document(), dispatch.clone());
        let script = document.create_element("script").ok()?;
        script.set_attribute("src", &browser::asset_url("editor", "code-editor.js")).ok()?;
        document.body()?.append_child(&script).ok()?;
        Some(Listener::new(&script, "load", move |_| {
            HAS_SCRIPT.set(true);
            dispatch.emit(CodeMsg::EditorLoaded.into());
        }))
    };
    SCRIPT_LISTENER.with(|listener| _ = listener.get_or_init(append));
}

/// Returns whether the column opens over the stage, because there is no room beside it.
pub fn is_drawer(ui: &Ui) -> bool {
    ui.mode == Mode::Embed || browser::media_matches("(max-width:899px)")
}

pub fn editor_column(page: &Page<'_>) -> El {
    let Page { workspace, ui, .. } = *page;
    let Some(draft) = &workspace.draft else { return fragment() };
    let pane = workspace.layout.pane;
    // The editor stays in the page under the other tab, so that it keeps its undo history.
    let source = el("div")
        .class("code-pane")
        .bool_attr("hidden", pane != Pane::Source)
        .child(source_view(page, draft))
        .child(ui.options.editable.then(|| file_buttons(page, draft)));
    let panel = el("div")
        .class("code-pane")
        .attr("role", "tabpanel")
        .attr("aria-labelledby", "code-tab")
        .child(source)
        .child((pane == Pane::MessageFormat).then(|| guide::message_format(page)));
    el("div")
        .class("code-pane")
        .child(workspace.layout.shows_instructions.then(|| guide::instructions(page)))
        .child(tab_bar(page, draft))
        .child(ui.options.editable.then(|| notices(page, draft)))
        .child(panel)
}

fn tab_bar(page: &Page<'_>, draft: &Draft) -> El {
    let (layout, code, is_editable) = (&page.workspace.layout, draft.code(), page.ui.options.editable);
    let tab = |msg: CodeMsg, is_selected: bool| {
        page.button("", msg)
            .attr("role", "tab")
            .optional_attr("id", is_selected.then_some("code-tab"))
            .attr("aria-selected", is_selected)
            .attr("tabindex", roving_tabindex(is_selected))
    };
    let file_tab = |file: &String| {
        tab(CodeMsg::SelectFile(file.clone()), layout.pane == Pane::Source && *file == layout.file)
            .child(file)
    };
    let pane_tab =
        |pane, label_id| tab(CodeMsg::SelectPane(pane), layout.pane == pane).child(raw_message(label_id));
    let tabs = el("div")
        .class("tabs")
        .attr("role", "tablist")
        .attr("aria-label", raw_message("editor-name"))
        .child(file_tab(&code.main))
        .children(code.files.keys().filter(|file| **file != code.main).map(file_tab))
        .child(pane_tab(Pane::MessageFormat, "editor-format"));
    // Elsewhere, the run's bar says this.
    let shows_saved = page.ui.mode == Mode::Embed && draft.saved_key().is_some() && !draft.is_refused();
    let status = if shows_saved { raw_message("editor-saved") } else { "" };
    let run =
        with_ctrl_enter(page.button("btn solid sm code-run", CodeMsg::Run).child(raw_message("editor-run")));
    let close = page
        .button("btn sm sq rail-close", UiMsg::ToggleDrawer(Drawer::Closed))
        .attr("aria-label", raw_message("editor-close"))
        .child(icon("i-x", ""));
    el("div")
        .class("code-tabs")
        .child(tabs)
        .child(el("span").class("muted").child(status))
        .child(is_editable.then_some(run))
        .child(close)
}

fn notices(page: &Page<'_>, draft: &Draft) -> El {
    let notice =
        |text_id| el("div").class("notice").attr("role", "alert").child(el("p").child(raw_message(text_id)));
    let action = |msg: CodeMsg, label_id| page.button("btn line sm", msg).child(raw_message(label_id));
    let conflict = draft.conflict().map(|conflict| {
        let text_id = match conflict {
            Conflict::OtherRun => "editor-other-run",
            Conflict::OtherTab => "editor-other-tab",
            Conflict::Copy => "editor-copy",
        };
        notice(text_id)
            .child(action(CodeMsg::ResolveConflict { keep_draft: false }, "editor-load-saved"))
            .child(action(CodeMsg::ResolveConflict { keep_draft: true }, "editor-keep-draft"))
    });
    // The editor may cover the page's own notice, and an embed has none.
    let failure = || notice("editor-not-saved").child(action(CodeMsg::Download, "editor-download"));
    let undo = || notice("editor-replaced").child(action(CodeMsg::RestorePrevious, "button-undo"));
    fragment()
        .child(conflict)
        .child((draft.is_refused() && is_drawer(page.ui)).then(failure))
        .child(page.workspace.layout.offers_undo.then(undo))
}

fn source_view(page: &Page<'_>, draft: &Draft) -> El {
    let workspace = page.workspace;
    let file = &workspace.layout.file;
    let text = draft.code().files.get(file).cloned().unwrap_or_default();
    // The line's text lets the editor find it again after edits.
    let source_line = |line: u32| {
        let source = draft.running().files.get(file);
        let text = source.and_then(|source| source.lines().nth((line as usize).saturating_sub(1)));
        json!({ "line": line, "text": text })
    };
    let describe = |crash: &CodeCrash| {
        let location = crash.location.as_ref().filter(|location| *location.file == **file)?;
        let (at, context) = (source_line(location.line), crash_context(crash));
        Some(compact(
            &json!({ "at": at, "title": crash.message, "context": context, "cause": crash_cause(crash) }),
        ))
    };
    let crash = workspace.marked_crash();
    let inline_crash = crash.filter(|_| HAS_SCRIPT.get()).and_then(describe);
    let card = crash.filter(|_| inline_crash.is_none()).map(|crash| crash_card(page, crash));
    let field = if HAS_SCRIPT.get() {
        let reveal = workspace.layout.reveal.map(|line| {
            let mut request = source_line(line);
            request["count"] = workspace.layout.reveal_count.into();
            compact(&request)
        });
        let phrases: Value = PHRASES.into_iter().map(|(phrase, id)| (phrase, raw_message(id))).collect();
        el(TAG)
            .attr("data-file", format!("{}/{file}", workspace.task.key()))
            .attr("data-revision", workspace.revision)
            .attr("data-text", text)
            .attr("data-label", file)
            .attr("data-help", raw_message("editor-leave"))
            .attr("data-phrases", compact(&phrases))
            .optional_attr("data-crash", inline_crash)
            .optional_attr("data-reveal", reveal)
    } else {
        el("textarea")
            .attr("aria-label", file)
            .attr("spellcheck", false)
            .attr("autocapitalize", "off")
            .value(text)
    };
    let file = file.clone();
    let on_input = page.dispatch.filter_reform(move |event: InputEvent| {
        let text = js_sys::Reflect::get(&event.target()?.into(), &"value".into()).ok()?.as_string()?;
        Some(CodeMsg::Edit { file: file.clone(), text }.into())
    });
    let field = field.class("code-source").bool_attr("readonly", !page.ui.options.editable);
    fragment().child(card).child(field.on_input(Callback::from(move |event| _ = on_input.emit(event))))
}

fn file_buttons(page: &Page<'_>, draft: &Draft) -> El {
    let button = |msg: CodeMsg, icon_id, label_id, title_id| {
        let button = page.button("btn sm", msg).attr("title", raw_message(title_id));
        button.child(icon(icon_id, "")).child(raw_message(label_id))
    };
    // `web/openfile.js` handles this button.
    let open = || {
        el("button")
            .class("btn sm")
            .attr("data-open-file", "")
            .attr("title", raw_message("editor-open-title"))
            .child(icon("i-open", ""))
            .child(raw_message("file-open"))
    };
    let restore = || button(CodeMsg::RestorePrevious, "i-undo", "editor-restore", "editor-restore-title");
    el("div")
        .class("code-files")
        .child((page.ui.mode != Mode::Embed).then(open))
        .child(button(CodeMsg::Download, "i-download", "editor-download", "editor-download-title"))
        .child(button(CodeMsg::Reset, "i-restart", "editor-reset", "editor-reset-title"))
        .child(draft.previous().is_some().then(restore))
        .child(el("span").class("muted").child(raw_message("editor-leave")))
}
