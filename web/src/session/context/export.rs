//! Tells the user the result of a download.

use netsplit_lab::i18n::text::translate;
use netsplit_lab::present::export;

use super::Context;
use crate::session::intent::overlay::Toast;

const TOAST_DURATION_MS: f64 = 6000.0;

/// Shows a toast with the result of a download. For a ShiViz log, it includes the parser expression.
pub fn report_export(cx: &mut Context, saved: bool, file_name: &str) {
    let text_id = match file_name {
        _ if !saved => "save-refused",
        "shiviz.log" => "save-for-shiviz",
        _ => "save-done",
    };
    let args = [("name", file_name.to_owned()), ("parser", export::trace::SHIVIZ_PARSER.to_owned())];
    cx.show_toast(Toast::notice(translate(text_id, &args), TOAST_DURATION_MS));
}
