//! Chooses what the home page's Continue strip offers: an unfinished lesson, and the last thing that the user edited.

use netsplit_on_demand::{on_demand, part};

use super::autosave::is_edited_experiment;
use crate::session::context::Context;
use crate::session::course::model::ActiveLesson;
use crate::session::course::outline::unfinished_lesson;
use crate::session::course::store::{is_finished, is_hosted};
use crate::session::intent::mode::Mode;
use crate::session::loading::parts;
use crate::session::run::title::run_title;
use crate::session::work::bookmark::{self, Bookmark, LAST_EDIT, LESSON, Position};

/// Returns the bookmarks, with the lesson first.
pub fn load() -> Vec<Bookmark> {
    let lesson = Bookmark::load(LESSON).and_then(|bookmark| match bookmark.position {
        _ if parts::request(part::PAGES) => on_demand!(part::PAGES, unfinished_lesson(bookmark)),
        Position::Lesson { step, step_count, .. } if step < step_count => Some(bookmark),
        // Until the course has loaded, a lesson at its last step may turn out to be finished.
        _ => Some(Bookmark::course()),
    });
    lesson.into_iter().chain(Bookmark::load(LAST_EDIT)).collect()
}

/// Bookmarks the open lesson, or the edited run that `link` reopens. Saved work gets its bookmark from the store.
pub fn save(cx: &Context, link: &str) {
    let Some(session) = cx.run.session.as_ref() else { return };
    // A link does not contain a recording's file.
    if is_hosted() || cx.run.is_recording() || !matches!(cx.ui.mode, Mode::Workbench | Mode::Story) {
        return;
    }
    if let Some(active) = cx.ui.lesson.as_deref() {
        save_lesson(active);
    } else if is_edited_experiment(cx) && !cx.run.screen_layout.saves_work {
        let (title, position) = (run_title(&cx.run).title, Position::Run { time: session.now() });
        let gallery_id = cx.run.scenario.view.story.clone().unwrap_or_default();
        Bookmark { link: link.to_owned(), title, gallery_id, position }.save();
    }
}

fn save_lesson(active: &ActiveLesson) {
    let (title, gallery_id) =
        (active.document.title.clone(), active.document.view.story.clone().unwrap_or_default());
    if is_finished(active) {
        // The course finds the successor of one of its own lessons.
        if gallery_id.is_empty() && Bookmark::load(LESSON).is_some_and(|saved| saved.title == title) {
            bookmark::clear(LESSON);
        }
    } else if active.result.is_none() {
        let (step, link) = active.resume_point();
        let (number, step_count) =
            (active.lesson.number.map_or(0, u64::from), active.lesson.steps.len() as u64);
        let position = Position::Lesson { number, step: step as u64, step_count };
        Bookmark { link, title, gallery_id, position }.save();
    }
}
