//! The stored entries of the home page's Continue strip: one for the course, and one for the last edit.
//!
//! A stored bookmark has five lines: its link, its position, the gallery id of its scenario (or nothing), the
//! language of its title, and the title.

use netsplit_lab::i18n::text::language;
use netsplit_lab::scenario::json;
use netsplit_lab::scenario::limits::LESSON_STEPS;
use netsplit_lab::{Nanos, gallery};

use super::item::Item;
use super::kinds::WorkKind;
use super::{device, migrate, storage};
use crate::ui::browser;

pub(crate) const LESSON: WorkKind = WorkKind::LastLesson;
pub(crate) const LAST_EDIT: WorkKind = WorkKind::LastEdit;

/// A place that the user can return to.
#[derive(Debug, PartialEq)]
pub(crate) struct Bookmark {
    /// The URL suffix that reopens it.
    pub(crate) link: String,
    pub(crate) title: String,
    pub(crate) gallery_id: String,
    pub(crate) position: Position,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Position {
    /// `number` is 0 for a lesson outside the course, and `step` counts from 1.
    Lesson { number: u64, step: u64, step_count: u64 },
    /// Whichever lesson comes next.
    Course,
    /// The cursor's time.
    Run { time: Nanos },
    /// A saved [`Item`].
    Item,
}

impl Bookmark {
    pub(crate) fn course() -> Self {
        let link = "#course".to_owned();
        Self { link, title: String::new(), gallery_id: String::new(), position: Position::Course }
    }

    pub(crate) fn load(kind: WorkKind) -> Option<Self> {
        Self::parse(&storage::get(&kind.key(""))?)
    }

    fn parse(text: &str) -> Option<Self> {
        let mut lines = text.splitn(5, '\n');
        let (link, position) = (lines.next().filter(|link| link.starts_with('#'))?.to_owned(), lines.next()?);
        let mut numbers = position.split(' ').map_while(|number| number.parse().ok());
        let position = match (numbers.next(), numbers.next(), numbers.next()) {
            (Some(number), Some(step), Some(step_count)) if step_count <= LESSON_STEPS as u64 => {
                Position::Lesson { number, step, step_count }
            }
            (Some(time), None, _) => Position::Run { time },
            _ if position == "course" => Position::Course,
            _ if position == "item" => Position::Item,
            _ => return None,
        };
        let (gallery_id, title_language, title) = (lines.next()?.to_owned(), lines.next()?, lines.next()?);
        let translated = (title_language != language()).then(|| gallery_title(&gallery_id)).flatten();
        Some(Self { link, title: translated.unwrap_or_else(|| title.to_owned()), gallery_id, position })
    }

    pub(crate) fn save(&self) {
        let (kind, position) = match self.position {
            Position::Lesson { number, step, step_count } => {
                (LESSON, format!("{number} {step} {step_count}"))
            }
            Position::Course => (LESSON, "course".to_owned()),
            Position::Run { time } => (LAST_EDIT, time.to_string()),
            Position::Item => (LAST_EDIT, "item".to_owned()),
        };
        write(
            kind,
            &format!("{}\n{position}\n{}\n{}\n{}", self.link, self.gallery_id, language(), self.title),
        );
    }
}

fn gallery_title(id: &str) -> Option<String> {
    Some(json::parse(gallery::document(id)?).ok()?.get("title")?.as_str()?.to_owned())
}

fn write(kind: WorkKind, text: &str) {
    if device::is_embedded() || browser::is_one_file() {
        return;
    }
    // An earlier version's bookmark can be the only copy of a design.
    let may_replace = migrate::adopt_loose_work();
    if may_replace {
        storage::set(kind, "", text);
    }
}

pub(crate) fn clear(kind: WorkKind) {
    write(kind, "");
}

pub(crate) fn set_last_edit(item: &Item) {
    let (link, title) = (item.address(), item.title().to_owned());
    Bookmark { link, title, gallery_id: String::new(), position: Position::Item }.save();
}

/// Stops offering an item, for example because it is finished. Returns whether it was offered.
pub(crate) fn forget(item: &Item) -> bool {
    let is_offered = Bookmark::load(LAST_EDIT).is_some_and(|bookmark| bookmark.link == item.address());
    if is_offered {
        clear(LAST_EDIT);
    }
    is_offered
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
