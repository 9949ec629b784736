//! Opens a file that is not one of netsplit's JSON documents. This module is downloaded with the YAML parser.

use std::rc::Rc;

use netsplit_lab::catalog::import;

use crate::session::context::Context;
use crate::session::intent::Intent;
use crate::session::intent::files::{ChosenFile, FileError, LinkProblem};
use crate::session::intent::overlay::Dialog;
use crate::session::loading::systems::MONITORING_PARTS;
use crate::session::navigation::dialog::set_dialog;
use crate::workbench::kubernetes::entry::has_cluster;
use crate::workbench::kubernetes::model::ManifestMsg;

/// Converts the file and opens the result. If a cluster is open, a manifest goes to the sheet that can apply it.
pub(super) fn open(cx: &mut Context, file: &ChosenFile) {
    let Ok(text) = &file.text else { return };
    if has_cluster(&cx.run) && import::is_manifest(text) {
        return cx.dispatch.emit(ManifestMsg::OpenFile(text.clone()).into());
    }
    match import::to_json(text, &file.name) {
        Ok(json) => {
            // PromQL is checked even if other errors keep the file from opening.
            let parts = if json.contains("\"monitoring\":") { &MONITORING_PARTS[..] } else { &[] };
            let imported = ChosenFile { name: file.name.clone(), text: Ok(json), source: Some(text.clone()) };
            // A new message loads the systems that the converted file needs.
            let msg = Intent::OpenFile(Rc::new(imported));
            if !cx.defer_until_loaded(parts, &msg) {
                cx.dispatch.emit(msg);
            }
        }
        Err(reason) => {
            let reason = reason.to_string();
            let error = if reason.contains('\n') {
                let problem = |line: &str| LinkProblem { path: String::new(), message: line.to_owned() };
                FileError { problems: reason.lines().map(problem).collect(), ..file.error("file-invalid") }
            } else {
                FileError { reason, ..file.error("file-invalid") }
            };
            set_dialog(cx, Some(Dialog::BadFile(Rc::new(error))));
        }
    }
}
