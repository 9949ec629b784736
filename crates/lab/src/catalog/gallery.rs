//! The scenarios, lessons and challenges that ship with netsplit.
//!
//! They are read from the language [`bundle`], which has one line for each: the id, a tab, and the JSON
//! document. All lists are empty until a complete bundle is available, but [`document`] also reads excerpts.

use std::sync::OnceLock;

use netsplit_protocols::registry::PATTERNS;
use netsplit_scenario::{Compare, Moment, Scenario, design, from_value, json, read};
use netsplit_sim::small;
use serde::Serialize;
use serde_json::Value;

use crate::catalog::declarations::{capabilities_of, catalog};
use crate::i18n::bundle;

/// A scenario, lesson or challenge that ships with netsplit.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct GalleryEntry {
    /// The id used in links, such as `"no-quorum"`.
    pub id: &'static str,
    /// The translated title.
    pub title: &'static str,
    /// A translated description of two or three sentences.
    pub notes: &'static str,
    /// The id of the pattern (a family of systems), such as `"leader_election"`.
    pub pattern: &'static str,
    /// The id of the algorithm.
    pub algorithm: &'static str,
    /// The scenario document.
    pub json: &'static str,
}

static GALLERY: OnceLock<Vec<GalleryEntry>> = OnceLock::new();
static LESSONS: OnceLock<Vec<GalleryEntry>> = OnceLock::new();

/// The id prefixes that distinguish lessons and challenges from gallery scenarios.
const LESSON_PREFIXES: [&str; 2] = ["lesson-", "challenge-"];

/// The stories that build on each other, in teaching order. They come after their pattern's other scenarios.
const STORY_ORDER: &[&str] = &[
    "lamport-clocks",
    "vector-clocks",
    "broadcast-introduction",
    "broadcast-sender-crash",
    "broadcast-answer-first",
    "broadcast-different-orders",
    "broadcast-total-order-stops",
    "snapshots-introduction",
    "snapshots-without-fifo",
    "two-generals-introduction",
    "two-generals-five-messengers",
    "isolation-introduction",
    "isolation-lost-update",
    "isolation-write-skew",
    "isolation-recheck",
    "isolation-gap-deadlock",
    "pbft-introduction",
    "pbft-lying-primary",
    "pbft-view-change",
    "pbft-checkpoints",
    "pbft-two-liars",
    "pbft-silent-replica",
    "pbft-three-replicas",
    "chord-introduction",
    "chord-stabilization",
    "chord-mass-failure",
    "broken-chord-single-successor",
    "broken-chord-unchecked-successor",
    "broken-chord-stale-list",
    "spark-introduction",
    "spark-late-death",
    "spark-lineage",
    "spark-one-straggler",
    "spark-skew",
    "flink-introduction",
    "flink-exactly-once",
    "flink-transaction-timeout",
    "flink-late-event",
    "flink-silent-partition",
    "flink-backpressure",
    "bitcoin-introduction",
    "bitcoin-partition",
    "bitcoin-double-spend",
    "bitcoin-eclipse",
    "bitcoin-selfish-mining",
    "bitcoin-difficulty",
];

/// The gallery section of the language bundle.
fn gallery_text() -> &'static str {
    bundle::complete().map_or("", |bundle| bundle.gallery)
}

fn parse_entry(line: &'static str) -> Option<GalleryEntry> {
    let (id, json) = line.split_once('\t')?;
    let document = json::parse(json).ok()?;
    // Leaking is fine, because each entry is parsed once and kept until the program ends.
    let text = |value: Option<&Value>| -> &'static str {
        let text = value.and_then(Value::as_str).unwrap_or_default();
        Box::leak(text.to_owned().into_boxed_str())
    };
    let is_design = document.get(design::SYSTEMS).is_some();
    let system_field = |name: &str| text(document.get("system").and_then(|system| system.get(name)));
    Some(GalleryEntry {
        id,
        title: text(document.get("title")),
        notes: text(document.get("notes")),
        pattern: if is_design { design::PATTERN } else { system_field("pattern") },
        algorithm: if is_design { design::ALGORITHM } else { system_field("algorithm") },
        json,
    })
}

/// All gallery scenarios, ordered by pattern. They are parsed on first use.
pub fn gallery() -> &'static [GalleryEntry] {
    let text = gallery_text();
    // Do not cache an empty list, because a bundle may be installed later.
    if text.is_empty() {
        return &[];
    }
    GALLERY.get_or_init(|| {
        let mut entries: Vec<GalleryEntry> =
            text.lines().filter(|line| !is_lesson(line)).filter_map(parse_entry).collect();
        small::sort_by_key(&mut entries, |entry| {
            let pattern = PATTERNS.iter().position(|pattern| pattern.id == entry.pattern);
            let story = STORY_ORDER.iter().position(|id| *id == entry.id).map_or(0, |index| index + 1);
            small::sort_key([pattern.unwrap_or(PATTERNS.len()) as u32, story as u32])
        });
        entries
    })
}

/// Whether this is the id of a lesson or a challenge, or a line that begins with one.
pub fn is_lesson(id: &str) -> bool {
    LESSON_PREFIXES.iter().any(|prefix| id.starts_with(prefix))
}

/// All lessons and challenges, ordered by id.
pub fn lessons() -> &'static [GalleryEntry] {
    let text = gallery_text();
    if text.is_empty() {
        return &[];
    }
    LESSONS.get_or_init(|| text.lines().filter(|line| is_lesson(line)).filter_map(parse_entry).collect())
}

/// The JSON document with this id. Unlike [`find`], this parses no entries.
pub fn document(id: &str) -> Option<&'static str> {
    documents().find(|(line_id, _)| *line_id == id).map(|(_, json)| json)
}

/// The JSON document of the scenario with this title. Like [`document`], this also reads excerpts.
pub fn document_with_title(title: &str) -> Option<&'static str> {
    let field = format!("\"title\":{}", json::compact(&title.into()));
    let candidates = documents().filter(|(id, text)| !is_lesson(id) && text.contains(&field));
    candidates
        .map(|(_, text)| text)
        .find(|text| json::parse(text).is_ok_and(|document| document["title"] == title))
}

fn documents() -> impl Iterator<Item = (&'static str, &'static str)> {
    bundle::available().flat_map(|bundle| bundle.gallery.lines()).filter_map(|line| line.split_once('\t'))
}

/// Translates the texts of a scenario that came from the gallery, because a link has them in its author's
/// language.
///
/// Does nothing if the scenario's moments, lesson steps or initial actions no longer match the gallery's.
pub fn localize(scenario: &mut Scenario) {
    let Some(translated) = scenario.view.story.as_deref().and_then(translation) else { return };
    // A replay has the id of the story that it fixes, and an ending without a replay of its own.
    let may_be_replay = scenario.ending.as_deref().is_some_and(|ending| ending.replay.is_none());
    let translated = may_be_replay.then(|| translated.with_fix()).flatten().unwrap_or(translated);
    // The story may have changed since the link was created.
    let same_trigger = |(old, new): (&Moment, &Moment)| (old.at, &old.when) == (new.at, &new.when);
    let step_count = |lesson: &Option<Value>| Some(lesson.as_ref()?.get("steps")?.as_array()?.len());
    let has_same_moments = scenario.moments.len() == translated.moments.len()
        && scenario.moments.iter().zip(&translated.moments).all(same_trigger);
    // Texts about a script's own tables do not fit a link whose initial data has another form.
    let mut initial_actions = translated.actions.iter().filter(|action| action.at.0 == 0);
    let has_same_start = capabilities_of(scenario).script.is_none()
        || initial_actions.all(|new| scenario.actions.iter().any(|old| old.kind == new.kind));
    let is_same_story =
        has_same_moments && has_same_start && step_count(&scenario.lesson) == step_count(&translated.lesson);
    if !is_same_story {
        return;
    }
    netsplit_scenario::story::translate_story(scenario, &translated);
    // The captions name the keys as the picture should show them.
    scenario.view.readable_names = translated.view.readable_names;
    scenario.title = translated.title;
    scenario.notes = translated.notes;
    if let Some((compare, translated_compare)) = scenario.compare.as_mut().zip(translated.compare) {
        // The gallery's title would be false for a comparison that the user has chosen.
        let title = translated_compare.title.clone();
        if *compare == (Compare { title: compare.title.clone(), ..translated_compare }) {
            compare.title = title;
        }
    }
}

/// The scenario with this id, in the current language.
fn translation(id: &str) -> Option<Scenario> {
    let text = document(id)?;
    // Only validation completes the runs and solutions inside a lesson's steps.
    if is_lesson(id) { read(text, catalog()).ok() } else { from_value(&json::parse(text).ok()?).ok() }
}

/// Whether [`localize`] would leave the scenario unchanged, which means that it would not overwrite the
/// user's own texts.
pub(crate) fn has_gallery_texts(scenario: &Scenario) -> bool {
    let mut localized = scenario.clone();
    localize(&mut localized);
    // A link leaves out the predictions that it does not ask.
    let mut original = scenario.clone();
    [&mut localized, &mut original].into_iter().for_each(Scenario::remove_unasked_predictions);
    localized == original
}

/// The scenario, lesson or challenge with this id.
pub fn find(id: &str) -> Option<&'static GalleryEntry> {
    gallery().iter().chain(lessons()).find(|entry| entry.id == id)
}
