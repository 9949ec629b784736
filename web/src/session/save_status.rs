//! Says whether the user's work is saved, and renders the link to an item.

use js_sys::{Date, JSON};
use netsplit_lab::i18n::text::{language, raw_message, translate};
use yew::Callback;

use crate::session::context::ui::Ui;
use crate::session::course::store::is_hosted;
use crate::session::intent::mode::Mode;
use crate::session::navigation::address::WORK_FRAGMENT;
use crate::session::navigation::autosave::{has_draft, saved_key};
use crate::session::work::item::Item;
use crate::session::work::kinds::WorkKind;
use crate::session::work::{backup, storage};
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// Renders the run bar's [`save_status`] for the open run or lesson.
pub(crate) fn run_status(ui: &Ui) -> Option<El> {
    match &ui.lesson {
        Some(_) if is_hosted() => None,
        Some(active) if active.attempt.next_step() == 0 => save_status(active.saved_settings_key.as_ref()?),
        Some(_) => save_status(&WorkKind::Lessons.key("")),
        None if has_draft(ui) && ui.mode == Mode::Workbench => {
            status_link(&saved_key(&ui.history_id)?, "work-saved-in-story")
        }
        None => save_status(&saved_key(&ui.history_id)?),
    }
}

/// Renders "Saved" or "Not saved" as a link to the user's work, unless there has been nothing to save under `key`.
pub(crate) fn save_status(key: &str) -> Option<El> {
    status_link(key, "work-saved")
}

fn status_link(key: &str, saved_label_id: &'static str) -> Option<El> {
    storage::get(key)?;
    let status = match storage::is_refused(key) {
        true => not_saved(el("a"), "work-refused"),
        false => labeled(el("a").class("work-status"), "i-check", saved_label_id, "work-saved-hint"),
    };
    Some(status.attr("href", WORK_FRAGMENT))
}

/// Makes a link or a button say "Not saved", with the reason as its tooltip.
pub(crate) fn not_saved(control: El, reason_id: &'static str) -> El {
    labeled(control.class("work-status c-bad"), "i-warn", "work-not-saved", reason_id)
}

fn labeled(control: El, icon_id: &'static str, label_id: &'static str, hint_id: &'static str) -> El {
    control.attr("title", raw_message(hint_id)).child(icon(icon_id, "i14")).child(raw_message(label_id))
}

/// Renders an embed's button that explains where the reader's progress is, and offers to delete it with `start_over`.
/// If saving has failed, the button says so instead.
pub(crate) fn start_over_button<T: Clone + 'static>(dispatch: &Callback<T>, start_over: impl Into<T>) -> El {
    const POPOVER_ID: &str = "start-over";
    let toggle = |class: &'static str| el("button").class(class).attr("popovertarget", POPOVER_ID);
    let is_refused = storage::has_refused_answers();
    let text = raw_message(if is_refused { "work-embed-refused" } else { "work-embed-saved" });
    let label = raw_message("work-start-over");
    let opener = if is_refused {
        toggle("btn sm c-bad").child(icon("i-warn", "i16")).child(raw_message("work-not-saved"))
    } else {
        let button = toggle("btn sm").attr("aria-label", label).attr("title", label);
        button.child(icon("i-undo", "i16")).child(el("span").class("word").child(label))
    };
    let alert = is_refused.then(|| el("p").class("sr").attr("role", "alert").child(text));
    let confirm =
        toggle("btn solid").emit_on_click(dispatch, start_over).child(raw_message("work-start-over-confirm"));
    let close = toggle("btn line").child(raw_message("work-start-over-close"));
    let popover = el("div")
        .attr("id", POPOVER_ID)
        .attr("popover", "auto")
        .attr("role", "dialog")
        .attr("aria-label", label)
        .child(el("p").child(text))
        .child(el("div").child(close).child(confirm));
    el("div").class("start-over").child(opener).child(popover).child(alert)
}

/// Offers a download if the browser has refused to store some work.
pub(crate) fn refusal_notice() -> Option<El> {
    backup::has_unsaved_work().then(|| {
        el("div")
            .class("notice work-refused")
            .attr("role", "alert")
            .child(icon("i-warn", "i16"))
            .child(el("p").child(raw_message("work-refused")))
            .child(download_button("btn line sm", raw_message("work-download")))
    })
}

pub(crate) fn download_button(class: &'static str, label: &'static str) -> El {
    let button = el("button").class(class).on_click(Callback::from(|_| backup::download()));
    button.child(icon("i-download", "i16")).child(label)
}

/// Renders a link with an item's title, its summary and the time of its last edit.
pub(crate) fn item_link(item: &Item) -> El {
    let changed = item.changed().map(|time| {
        let format = JSON::parse(r#"{"dateStyle": "medium", "timeStyle": "short"}"#).unwrap_or_default();
        let time = Date::new(&(time as f64).into()).to_locale_string(&language(), &format).into();
        let message_id = match item.text("origin") {
            "tab" => "work-changed-in-tab",
            "import" => "work-changed-in-import",
            "replaced" | "file" => "work-changed-before-replacement",
            _ => "work-changed",
        };
        translate(message_id, &[("time", time)])
    });
    let summary = Some(item.text("summary").to_owned()).filter(|summary| !summary.is_empty());
    el("a")
        .class("work-link")
        .attr("href", item.address())
        .child(el("b").child(el("bdi").child(item.title().to_owned())))
        .child(summary.map(|summary| el("span").child(summary)))
        .child(el("small").child(changed.unwrap_or_else(|| translate("work-changed-unknown", &[]))))
        .child(
            storage::is_refused(&item.key())
                .then(|| el("small").class("c-bad").child(raw_message("work-not-saved"))),
        )
}
