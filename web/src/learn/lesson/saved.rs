//! The button with which the reader of an embedded lesson starts over.

use yew::Callback;

use super::model::LessonMsg;
use crate::session::context::ui::Ui;
use crate::session::course::store;
use crate::session::intent::Intent;
use crate::session::save_status::start_over_button;
use crate::ui::widgets::dom::El;

/// Renders the button, once an embed has progress of the reader's own.
pub(crate) fn lesson_start_over_button(ui: &Ui, dispatch: &Callback<Intent>) -> Option<El> {
    let active = ui.lesson.as_deref().filter(|_| store::is_kept_by_embed())?;
    let shows_shared_result = active.result.as_ref().is_some_and(|card| card.shared.is_some());
    // Without an attempt, only the number of completed steps can have moved the lesson on.
    let has_progress = active.has_progress() || active.step_index > active.first_step;
    (has_progress && !shows_shared_result).then(|| start_over_button(dispatch, LessonMsg::StartOver))
}
