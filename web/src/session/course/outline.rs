//! The course's lessons and challenges, and which one comes next. This needs the `pages` part.

use netsplit_lab::gallery::lessons;
use netsplit_lab::scenario::json;
use serde_json::Value;

use super::result::Suggestion;
use super::store;
use crate::session::work::bookmark::{Bookmark, Position};
use crate::session::work::lessons::{LessonRecord, Progress};

/// A group of consecutive lessons.
pub(crate) struct Unit {
    pub title_id: &'static str,
    first_lesson: &'static str,
    /// The lesson whose thumbnail stands for the unit.
    pub pictured_lesson: &'static str,
}

const fn unit(title_id: &'static str, first_lesson: &'static str, pictured_lesson: &'static str) -> Unit {
    Unit { title_id, first_lesson, pictured_lesson }
}

pub(crate) const UNITS: [Unit; 6] = [
    unit("course-unit-basics", "lesson-three-words", "lesson-logical-time"),
    unit("course-unit-scaling", "lesson-latency", "lesson-load-balancing"),
    unit("course-unit-replication", "lesson-write-vanishes", "lesson-two-leaders"),
    unit("course-unit-consistency", "lesson-cap", "lesson-last-writer"),
    unit("course-unit-production", "lesson-cascading-failures", "lesson-deployments"),
    unit("course-unit-debugging", "lesson-what-happened", "lesson-testing"),
];

/// A lesson or challenge, with the learner's progress in it.
pub(crate) struct CourseEntry {
    pub id: &'static str,
    pub title: &'static str,
    pub notes: &'static str,
    /// The index in [`UNITS`].
    pub unit: usize,
    /// The lesson's number. For a challenge, the number of the lesson that it follows.
    pub number: u64,
    pub is_challenge: bool,
    /// The estimated time to complete it, or 0 if the lesson gives none.
    pub minutes: u64,
    pub step_count: usize,
    pub progress: LessonRecord,
}

impl CourseEntry {
    /// Loads all lessons and challenges, sorted by number.
    pub(crate) fn load_all() -> Vec<Self> {
        Self::with_progress(&store::load_progress())
    }

    pub(crate) fn with_progress(progress: &Progress) -> Vec<Self> {
        let parse_entry = |entry: &netsplit_lab::GalleryEntry| {
            let document = json::parse(entry.json).ok()?;
            let lesson = document.get("lesson")?;
            // A lesson has a "number". A challenge has "after" instead: the number of the lesson before it.
            let number = |name: &str| lesson.get(name).and_then(Value::as_u64);
            Some(Self {
                id: entry.id,
                title: entry.title,
                notes: entry.notes,
                unit: 0,
                number: number("number").or(number("after")).unwrap_or(0),
                is_challenge: number("after").is_some(),
                minutes: number("minutes").unwrap_or(0),
                step_count: lesson.get("steps").and_then(Value::as_array).map_or(0, Vec::len),
                progress: progress.get(entry.id).cloned().unwrap_or_default(),
            })
        };
        let mut entries: Vec<Self> = lessons().iter().filter_map(parse_entry).collect();
        // A challenge comes right after the lesson with its number.
        netsplit_lab::small::sort_by_key(&mut entries, |entry| {
            entry.number * 2 + u64::from(entry.is_challenge)
        });
        let mut current_unit = 0;
        for entry in &mut entries {
            current_unit =
                UNITS.iter().position(|unit| unit.first_lesson == entry.id).unwrap_or(current_unit);
            entry.unit = current_unit;
        }
        entries
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.progress.steps_completed >= self.step_count
    }
}

/// Returns what to offer after the lesson or challenge `id`: the next lesson, and then the unsolved challenges
/// that build on the same lesson.
pub fn suggestions_after(id: &str) -> Vec<Suggestion> {
    let entries = CourseEntry::load_all();
    let Some(current) = entries.iter().find(|entry| entry.id == id) else { return Vec::new() };
    let next_lesson = entries.iter().find(|entry| !entry.is_challenge && entry.number > current.number);
    let challenges = entries
        .iter()
        .filter(|entry| entry.is_challenge && entry.number == current.number && !entry.is_complete());
    let suggest = |entry: &CourseEntry| Suggestion {
        id: entry.id,
        title: entry.title,
        is_challenge: entry.is_challenge,
    };
    next_lesson.into_iter().chain(challenges).map(suggest).collect()
}

/// Returns the lesson after the last completed one, or else the first one that was skipped.
pub(crate) fn next_lesson(entries: &[CourseEntry]) -> Option<&CourseEntry> {
    let last_completed = entries.iter().rposition(|entry| !entry.is_challenge && entry.is_complete());
    entries[last_completed.unwrap_or(0)..]
        .iter()
        .chain(entries)
        .find(|entry| !entry.is_challenge && !entry.is_complete())
}

/// Returns `bookmark` if its lesson is unfinished, or else a bookmark of the course's next lesson.
pub(crate) fn unfinished_lesson(bookmark: Bookmark) -> Option<Bookmark> {
    let entries = CourseEntry::load_all();
    let is_finished = entries.iter().any(|entry| entry.id == bookmark.gallery_id && entry.is_complete());
    if !is_finished && bookmark.position != Position::Course {
        return Some(bookmark);
    }
    let next = next_lesson(&entries)?;
    let (step, step_count) = (next.progress.steps_completed as u64 + 1, next.step_count as u64);
    Some(Bookmark {
        link: format!("?scenario={}", next.id),
        title: next.title.to_owned(),
        gallery_id: next.id.to_owned(),
        position: Position::Lesson { number: next.number, step, step_count },
    })
}
