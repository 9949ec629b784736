//! The sizes and previews of the four ways in: Learn, Explore, Build and Code.

use netsplit_lab::gallery::lessons;
use netsplit_lab::i18n::text::{translate, translate_count};
use netsplit_lab::scenario::json;
use netsplit_lab::small;

use super::pictures;
use crate::session::course::store;
use crate::session::loading::exercises;
use crate::site::pages::gallery_index::stories;
use crate::ui::widgets::dom::{El, el};
use crate::ui::widgets::icons::icon;

/// The number of lessons in the preview of the course.
const PREVIEW_LESSONS: usize = 4;

struct CourseLesson {
    number: u64,
    title: &'static str,
    is_complete: bool,
}

/// Returns the lessons in order, without the challenges.
fn course() -> Vec<CourseLesson> {
    let progress = store::load_progress();
    let parse = |entry: &netsplit_lab::GalleryEntry| {
        let document = json::parse(entry.json).ok()?;
        let lesson = document.get("lesson")?;
        let step_count = lesson.get("steps")?.as_array()?.len();
        let is_complete = progress.get(entry.id).is_some_and(|record| record.steps_completed >= step_count);
        Some(CourseLesson { number: lesson.get("number")?.as_u64()?, title: entry.title, is_complete })
    };
    let mut course: Vec<_> = lessons().iter().filter_map(parse).collect();
    small::sort_by_key(&mut course, |lesson| lesson.number);
    course
}

fn exercise_count() -> Option<u64> {
    Some(json::parse(exercises::text()?).ok()?.get("exercises")?.as_array()?.len() as u64)
}

/// Says how much the way in with this index offers.
pub fn size(index: usize) -> String {
    match index {
        0 => translate_count("home-lesson-count", course().len() as u64),
        1 => translate_count("home-story-count", stories().count() as u64),
        2 => translate("home-build-size", &[]),
        _ => exercise_count().map(|count| translate_count("home-exercise-count", count)).unwrap_or_default(),
    }
}

/// Renders the preview of the way in with this index.
pub fn preview(index: usize) -> El {
    match index {
        0 => course_preview(),
        1 => pictures::replicated_log(),
        2 => pictures::architecture(),
        _ => el("pre")
            .child("node.on(")
            .child(el("i").child("\"echo\""))
            .child(", (message) => {\n  node.reply(message, {\n    type: ")
            .child(el("i").child("\"echo_ok\""))
            .child(",\n    echo: message.body.echo,\n  });\n});"),
    }
}

/// Lists the lessons around the first one that the learner has not completed.
fn course_preview() -> El {
    let course = course();
    let next = course.iter().position(|lesson| !lesson.is_complete).unwrap_or(course.len());
    let first = next.saturating_sub(1).min(course.len().saturating_sub(PREVIEW_LESSONS));
    let row = |(index, lesson): (usize, &CourseLesson)| {
        let mark = if lesson.is_complete {
            icon("i-check", "i16")
        } else {
            el("i").child(lesson.number.to_string())
        };
        el("li").child(mark).child(el(if index == next { "b" } else { "span" }).child(lesson.title))
    };
    el("ol").children(course.iter().enumerate().skip(first).take(PREVIEW_LESSONS).map(row))
}
