//! The scenarios that ship with netsplit, once its [`bundle`] are there.

use std::sync::OnceLock;

use netsplit_protocols::registry::PATTERNS;
use netsplit_scenario::{Moment, Scenario, from_value, json};
use netsplit_sim::small;
use serde::Serialize;
use serde_json::Value;

pub use crate::compat::gallery::*;
use crate::i18n::bundle;

/// A scenario of the gallery.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct GalleryEntry {
    /// Name in links ("no-quorum").
    pub id: &'static str,
    /// What one will see.
    pub title: &'static str,
    /// Two or three sentences.
    pub notes: &'static str,
    /// Its pattern.
    pub pattern: &'static str,
    /// Its algorithm.
    pub algorithm: &'static str,
    /// The scenario.
    pub json: &'static str,
}

static GALLERY: OnceLock<Vec<GalleryEntry>> = OnceLock::new();
static LESSONS: OnceLock<Vec<GalleryEntry>> = OnceLock::new();

/// What the names of lessons and of challenges begin with. They are in the same file, and are no scenarios of the gallery.
const LESSON: [&str; 2] = ["lesson-", "challenge-"];

fn entry(line: &'static str) -> Option<GalleryEntry> {
    let (id, json) = line.split_once('\t')?;
    let document = json::parse(json).ok()?;
    // They live as long as the program.
    let text = |value: Option<&Value>| -> &'static str {
        let text = value.and_then(Value::as_str).unwrap_or_default();
        Box::leak(text.to_owned().into_boxed_str())
    };
    Some(GalleryEntry {
        id,
        title: text(document.get("title")),
        notes: text(document.get("notes")),
        pattern: text(document.get("system").and_then(|system| system.get("pattern"))),
        algorithm: text(document.get("system").and_then(|system| system.get("algorithm"))),
        json,
    })
}

/// All scenarios of the gallery, in the order of the patterns. They are read when somebody first asks for all of them.
#[must_use]
pub fn gallery() -> &'static [GalleryEntry] {
    // Nothing is kept of a gallery that has not come yet.
    let text = bundle::sections().1;
    if text.is_empty() {
        return &[];
    }
    GALLERY.get_or_init(|| {
        let mut entries: Vec<GalleryEntry> =
            text.lines().filter(|line| !is_lesson(line)).filter_map(entry).collect();
        small::sort_by_key(&mut entries, |entry| {
            PATTERNS.iter().position(|pattern| pattern.id == entry.pattern).unwrap_or(PATTERNS.len()) as u64
        });
        entries
    })
}

/// Whether this is the id of a lesson or a challenge, or a line that begins with one.
#[must_use]
pub fn is_lesson(id: &str) -> bool {
    LESSON.iter().any(|prefix| id.starts_with(prefix))
}

/// All lessons and challenges that ship with netsplit, by their ids.
#[must_use]
pub fn lessons() -> &'static [GalleryEntry] {
    let text = bundle::sections().1;
    if text.is_empty() {
        return &[];
    }
    LESSONS.get_or_init(|| text.lines().filter(|line| is_lesson(line)).filter_map(entry).collect())
}

/// The document of this id, without a look at any other.
#[must_use]
pub fn document(id: &str) -> Option<&'static str> {
    bundle::sections()
        .1
        .lines()
        .filter_map(|line| line.split_once('\t'))
        .find(|(known, _)| *known == id)
        .map(|(_, json)| json)
}

/// Says a run of the gallery's in the words that are spoken here: its document has those of whoever made it.
pub fn localize(run: &mut Scenario) {
    let text = run.view.story.as_deref().and_then(document);
    let Some(told) = text.and_then(|text| from_value::<Scenario>(&json::parse(text).ok()?).ok()) else {
        return;
    };
    // What this version tells may be another story by now.
    let same = |(old, new): (&Moment, &Moment)| (old.at, &old.when) == (new.at, &new.when);
    let steps =
        |lesson: &Option<Value>| lesson.as_ref().and_then(|it| Some(it.get("steps")?.as_array()?.len()));
    if run.moments.len() != told.moments.len()
        || !run.moments.iter().zip(&told.moments).all(same)
        || steps(&run.lesson) != steps(&told.lesson)
    {
        return;
    }
    (run.title, run.notes, run.moments) = (told.title, told.notes, told.moments);
    run.lesson = run.lesson.take().and(told.lesson);
    if let Some((run, told)) = run.compare.as_mut().zip(told.compare) {
        run.title = told.title;
    }
}

/// Whether a run has the texts of the gallery's scenario that it names, as they are said here.
pub(crate) fn has_gallery_texts(run: &Scenario) -> bool {
    let mut told = run.clone();
    localize(&mut told);
    told == *run
}

/// The scenario or the lesson of this id.
#[must_use]
pub fn find(id: &str) -> Option<&'static GalleryEntry> {
    gallery().iter().chain(lessons()).find(|entry| entry.id == id)
}
