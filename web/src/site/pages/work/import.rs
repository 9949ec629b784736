//! Imports a backup, and tells the user what came of it.

use std::rc::Rc;

use netsplit_lab::i18n::text::translate_count;

use crate::session::context::Context;
use crate::session::intent::files::ChosenFile;
use crate::session::intent::overlay::{Dialog, Toast};
use crate::session::navigation::address::WORK_FRAGMENT;
use crate::session::navigation::dialog::set_dialog;
use crate::session::work::backup;
use crate::ui::browser;

/// Imports a backup and shows the Your work page, or says what is wrong with the file.
pub(crate) fn import(cx: &mut Context, file: &ChosenFile) {
    let imported = match backup::import(file.text.as_deref().unwrap_or_default()) {
        Ok(imported) => imported,
        Err(reason_id) => return set_dialog(cx, Some(Dialog::BadFile(Rc::new(file.error(reason_id))))),
    };
    browser::navigate_to_fragment(WORK_FRAGMENT);
    let message_id = if imported.has_progress { "work-imported-with-progress" } else { "work-imported" };
    cx.show_toast(Toast::notice(translate_count(message_id, imported.item_count), 10_000.0));
}
