//! Remembers the lesson in progress and the last run, so that the home page can lead back to them.
//!
//! A stored bookmark has five lines: its link, its position, the gallery id of its scenario (or nothing), the
//! language of its title, and the title.

use std::cell::RefCell;

use netsplit_lab::gallery;
use netsplit_lab::i18n::text::language;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::limits::LESSON_STEPS;

use crate::browser::{self, iframe};
use crate::context::Context;
use crate::lesson::entry::is_hosted;
use crate::run::title::run_title;
use crate::shell::mode::Mode;
use crate::shell::model::Dialog;

/// The `localStorage` keys, indexed by [`LESSON`] and [`RUN`]. `web/first.js` has them too.
const STORAGE_KEYS: [&str; 2] = ["netsplit-last-lesson", "netsplit-last-run"];
const LESSON: usize = 0;
const RUN: usize = 1;

thread_local! {
    /// This visit's bookmarks, for a browser that refuses to store them.
    static UNSTORED: RefCell<[String; 2]> = const { RefCell::new([String::new(), String::new()]) };
}

/// A place that the user can return to.
#[derive(Debug, PartialEq)]
pub struct Bookmark {
    /// The URL fragment that reopens it.
    pub link: String,
    pub title: String,
    pub position: Position,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Position {
    /// `number` is 0 for a lesson outside the course, and `step` counts from 1.
    Lesson { number: u64, step: u64, step_count: u64 },
    /// The cursor's time (ns).
    Run { time: u64 },
}

impl Bookmark {
    fn parse(text: &str) -> Option<Self> {
        let mut lines = text.splitn(5, '\n');
        let link = lines.next().filter(|link| link.starts_with("#s="))?.to_owned();
        let mut numbers = lines.next()?.split(' ').map_while(|number| number.parse().ok());
        let position = match (numbers.next()?, numbers.next(), numbers.next()) {
            (number, Some(step), Some(step_count)) if step_count <= LESSON_STEPS as u64 => {
                Position::Lesson { number, step, step_count }
            }
            (time, None, _) => Position::Run { time },
            _ => return None,
        };
        let (gallery_id, title_language, title) = (lines.next()?, lines.next()?, lines.next()?);
        let translated = (title_language != language()).then(|| gallery_title(gallery_id)).flatten();
        Some(Self { link, title: translated.unwrap_or_else(|| title.to_owned()), position })
    }
}

fn gallery_title(id: &str) -> Option<String> {
    Some(json::parse(gallery::document(id)?).ok()?.get("title")?.as_str()?.to_owned())
}

fn read(slot: usize) -> String {
    browser::storage_get(STORAGE_KEYS[slot])
        .unwrap_or_else(|| UNSTORED.with_borrow(|texts| texts[slot].clone()))
}

fn write(slot: usize, text: String) {
    browser::storage_set(STORAGE_KEYS[slot], &text);
    UNSTORED.with_borrow_mut(|texts| texts[slot] = text);
}

/// Returns the bookmarks, with the lesson first.
pub fn load() -> Vec<Bookmark> {
    [LESSON, RUN].into_iter().filter_map(|slot| Bookmark::parse(&read(slot))).collect()
}

/// Forgets both bookmarks.
pub fn clear() {
    write(LESSON, String::new());
    write(RUN, String::new());
}

/// Bookmarks the open lesson, or the run that `link` reopens. Finishing a lesson removes its bookmark.
pub fn save(cx: &Context, link: &str) {
    let is_own_visit = !iframe::is_framed() && !is_hosted() && !browser::is_one_file();
    let Some(session) = cx.run.session.as_ref() else { return };
    // A link does not contain a recording's file.
    let can_reopen = cx.run.scenario.system.recording().is_none();
    // The user has not chosen the run behind a broken link's dialog.
    let is_fallback = matches!(cx.ui.dialog, Some(Dialog::BadLink(_)));
    if !is_own_visit || !can_reopen || is_fallback || !matches!(cx.ui.mode, Mode::Workbench | Mode::Story) {
        return;
    }
    let (slot, link, scenario, title, position) = match cx.ui.lesson.as_deref() {
        Some(active) if active.result.is_some() => {
            if Bookmark::parse(&read(LESSON)).is_some_and(|saved| saved.title == active.document.title) {
                write(LESSON, String::new());
            }
            return;
        }
        Some(active) => {
            let (number, step_count) = (active.lesson.number.unwrap_or(0), active.lesson.steps.len());
            let (step, link) = active.resume_point();
            let position = format!("{number} {step} {step_count}");
            (LESSON, link, &active.document, active.document.title.clone(), position)
        }
        None => {
            (RUN, link.to_owned(), &*cx.run.scenario, run_title(&cx.run).title, session.now().to_string())
        }
    };
    let gallery_id = scenario.view.story.as_deref().unwrap_or_default();
    write(slot, format!("{link}\n{position}\n{gallery_id}\n{}\n{title}", language()));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_text_is_parsed_or_ignored() {
        let run = Bookmark::parse("#s=1.a\n30\n\nen\nTwo\nlines").unwrap();
        assert_eq!((run.title.as_str(), run.position), ("Two\nlines", Position::Run { time: 30 }));
        let lesson = Bookmark::parse("#s=1.a\n6 2 5\nlesson-cap\nde\nDas CAP-Theorem").unwrap();
        assert_eq!(lesson.position, Position::Lesson { number: 6, step: 2, step_count: 5 });
        assert_eq!(Some(lesson.title), gallery_title("lesson-cap"));
        for text in
            ["", "#s=1.a", "other\n30\n\nen\nx", "#s=1.a\nsoon\n\nen\nx", "#s=1.a\n1 1 99999\n\nen\nx"]
        {
            assert_eq!(Bookmark::parse(text), None, "{text}");
        }
    }
}
