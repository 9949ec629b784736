//! Opens programs and exercises from disk, and downloads the user's code.

use std::rc::Rc;

use netsplit_lab::i18n::text::translate;
use netsplit_lab::run::code::{Workload, program};

use super::model::{CodeScreen, Workspace};
use super::update::{open_task, run};
use crate::session::context::Context;
use crate::session::intent::files::{ChosenFile, FileError};
use crate::session::intent::overlay::{Dialog, Toast};
use crate::session::navigation::code::is_script;
use crate::session::navigation::code::task::Task;
use crate::session::navigation::dialog::set_dialog;
use crate::ui::browser;

const MEDIA_TYPE: &str = "text/javascript";

pub fn open(screen: &mut CodeScreen, cx: &mut Context, file: &ChosenFile) {
    let Ok(text) = &file.text else { return };
    if is_script(file) {
        return open_script(screen, cx, &file.name, text);
    }
    match Task::from_file(text) {
        Ok(task) => open_task(screen, cx, &task),
        Err(problems) => {
            let error =
                FileError { reason: translate("editor-invalid-exercise", &[]), ..file.invalid(&problems) };
            set_dialog(cx, Some(Dialog::BadFile(Rc::new(error))));
        }
    }
}

/// Puts a script into the editor and runs it. It replaces the main file, unless the program has or requires a
/// file with its name.
fn open_script(screen: &mut CodeScreen, cx: &mut Context, name: &str, text: &str) {
    if screen.workspace.as_ref().is_none_or(|workspace| workspace.draft.is_none()) {
        // A downloaded file is named after its task.
        let named = Task::all().into_iter().find(|task| task.starter().is_some_and(|code| code.main == name));
        open_task(screen, cx, &named.unwrap_or(Task::FreePlay(Workload::Echo)));
    }
    set_dialog(cx, None);
    let Some(workspace) = screen.workspace.as_mut() else { return };
    let Some(draft) = workspace.draft.as_mut() else { return };
    let mut code = draft.code().clone();
    let existing = code.files.keys().find(|path| base_name(path) == name).cloned();
    let path =
        existing.or_else(|| required_path(code.main_source(), name)).unwrap_or_else(|| code.main.clone());
    code.files.insert(path.clone(), text.to_owned());
    workspace.layout.offers_undo |= *draft.code() != code;
    draft.replace(code, true, workspace.task.starter().as_ref());
    workspace.reload_editor();
    workspace.select_file(&path);
    run(screen, cx);
}

/// Returns the path under which `source` requires a file with this name, as in `require("./lib/node")`.
fn required_path(source: &str, name: &str) -> Option<String> {
    let literals = source.split(['"', '\'']).filter_map(|literal| literal.strip_prefix("./"));
    literals.flat_map(|path| [path.to_owned(), format!("{path}.js")]).find(|path| base_name(path) == name)
}

fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Downloads the file in the editor.
pub fn download(workspace: &Workspace) {
    let path = &workspace.layout.file;
    if let Some(text) = workspace.draft.as_ref().and_then(|draft| draft.code().files.get(path)) {
        browser::download_text(text, base_name(path), MEDIA_TYPE);
    }
}

/// Downloads the program as one script for Node.js, and says how to test it with Maelstrom.
pub fn export_for_maelstrom(screen: &CodeScreen, cx: &mut Context) {
    let Some(draft) = screen.workspace.as_ref().and_then(|workspace| workspace.draft.as_ref()) else {
        return;
    };
    let workload = Workload::of_algorithm(&cx.run.scenario.system.algorithm).map_or("", Workload::name);
    let name = format!("{workload}-maelstrom.js");
    let message = match program(draft.code()).export_for_maelstrom() {
        Ok(script) => {
            browser::download_text(&script, &name, MEDIA_TYPE);
            let command = format!("chmod +x {name} && maelstrom test -w {workload} --bin {name}");
            translate("editor-exported", &[("command", command)])
        }
        Err(reason) => reason,
    };
    cx.show_toast(Toast::notice(message, 20_000.0));
}
