//! The parts of a story besides its captions: the board, each moment's [`Spotlight`] and [`Question`], and the [`Ending`].
//!
//! In JSON these are ordinary fields of the document and of its moments. [`Scenario`] and [`Moment`] were
//! released with only public fields, so a new field would break their users' struct literals. The values are
//! therefore held in [`Scenario::lesson`], under a reserved key. Reading a document moves them there, and
//! writing moves them back, so the key never appears in JSON. Only this module knows about it.

use crate::document::{Params, Scenario};
use crate::lesson::Question;
use crate::moment::Moment;
use crate::record::{FieldVisitor, Record, from_value, to_value};
use serde_json::{Map, Value, json};

/// The ids of the boards, which are the pictures of a system's data.
pub const BOARD_IDS: &[&str] = &[
    "logs",
    "key_space",
    "placement",
    "queue",
    "clocks",
    "versions",
    "views",
    "dataflow",
    "chain",
    "space_time",
];

/// The key of [`Scenario::lesson`] that holds a [`Stored`].
const RESERVED_KEY: &str = "$story";

/// The elements that the stage emphasizes at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Spotlight {
    /// The names of the nodes, and the ids of the boxes and board elements, that stay bright.
    pub subjects: Vec<String>,
    /// A few words that point at the first subject. May be empty.
    pub callout: String,
    /// One of [`BOARD_IDS`], or `None` for the system's first board.
    pub board: Option<String>,
    /// Whether this is the moment that best shows the story's point.
    pub decisive: bool,
}

impl Record for Spotlight {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("subjects", &mut self.subjects);
        visitor.optional("callout", &mut self.callout);
        visitor.optional("board", &mut self.board);
        visitor.optional("decisive", &mut self.decisive);
    }
}

/// The conclusion of a story.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Ending {
    /// The outcome, in one short sentence.
    pub headline: String,
    /// Why it happened, or why the system survived.
    pub cause: String,
    /// The fix and its cost. Empty if nothing went wrong.
    pub fix: String,
    /// The real product's name for the setting or mechanism. May be empty.
    pub setting: String,
    /// Whether [`Scenario::with_fix`] returns a story.
    pub has_replay: bool,
}

impl Scenario {
    /// Returns the spotlight of a moment. If the moment names no board, the result has the story's.
    pub fn spotlight(&self, moment_index: usize) -> Spotlight {
        let spotlight = self.moment_extras(moment_index).spotlight;
        Spotlight { board: spotlight.board.or_else(|| self.board()), ..spotlight }
    }

    /// Returns the question that a moment asks before the story continues: its `question`, or else its `prediction`
    /// if the story [asks those](Self::asks_predictions).
    pub fn question(&self, moment_index: usize) -> Option<Question> {
        let extras = self.moment_extras(moment_index);
        extras.question.or(extras.prediction.filter(|_| self.asks_predictions()))
    }

    /// Returns whether a moment's [`Self::question`] is a prediction, which a reader may skip.
    pub fn is_prediction(&self, moment_index: usize) -> bool {
        self.moment_extras(moment_index).question.is_none() && self.question(moment_index).is_some()
    }

    /// Returns whether any moment has a [`Self::question`].
    pub fn has_questions(&self) -> bool {
        self.any_moment_has("question") || self.asks_predictions()
    }

    /// Returns whether any moment has a `prediction`, even if the story does not ask it.
    pub fn has_predictions(&self) -> bool {
        self.any_moment_has("prediction")
    }

    /// Returns whether the story has predictions, and its field `predict` turns them on.
    pub fn asks_predictions(&self) -> bool {
        self.stored("predict").is_some() && self.has_predictions()
    }

    /// Turns the story's predictions on or off. A story without any stays as it is.
    pub fn set_asks_predictions(&mut self, is_on: bool) {
        let predict = is_on && self.has_predictions();
        let stored = Stored { predict, ..take_stored(&mut self.lesson) };
        put_stored(&mut self.lesson, &stored);
    }

    /// Removes the predictions, unless the story asks them.
    pub fn remove_unasked_predictions(&mut self) {
        let mut stored = take_stored(&mut self.lesson);
        if !stored.predict {
            stored.spotlights.iter_mut().for_each(|extras| extras.prediction = None);
        }
        put_stored(&mut self.lesson, &stored);
    }

    fn any_moment_has(&self, field: &str) -> bool {
        let entries = self.stored("spotlights").and_then(Value::as_array).map_or(&[][..], Vec::as_slice);
        entries.iter().take(self.moments.len()).any(|entry| entry.get(field).is_some())
    }

    fn moment_extras(&self, moment_index: usize) -> MomentExtras {
        let entry = self.stored("spotlights").and_then(|spotlights| spotlights.get(moment_index));
        let entry = entry.filter(|_| moment_index < self.moments.len());
        entry.and_then(|entry| from_value(entry).ok()).unwrap_or_default()
    }

    /// Returns the id of the board that the story shows, or `None` for the system's first board.
    pub fn board(&self) -> Option<String> {
        self.stored("board")?.as_str().map(str::to_owned)
    }

    /// Returns the story's conclusion, if it has one.
    pub fn ending(&self) -> Option<Ending> {
        let ending = self.stored("ending")?;
        let text = |name: &str| ending.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
        Some(Ending {
            headline: text("headline"),
            cause: text("cause"),
            fix: text("fix"),
            setting: text("setting"),
            has_replay: ending.get("replay").is_some(),
        })
    }

    /// Removes the story's conclusion and its replay. Call this after changing the run that they describe.
    pub fn remove_ending(&mut self) {
        let stored = Stored { ending: Params::default(), ..take_stored(&mut self.lesson) };
        put_stored(&mut self.lesson, &stored);
    }

    /// Returns the ending's replay as a complete story: this run with the fix applied, the replay's moments,
    /// and the replay's headline and cause as its ending.
    ///
    /// If the replay changes the algorithm, the scenario must have been [validated](mod@crate::validate),
    /// because validation works out which parameters the other algorithm lacks.
    pub fn with_fix(&self) -> Option<Scenario> {
        let document = replay_document(to_value(self).as_object()?)?;
        let mut replay: Scenario = from_value(&Value::Object(document)).ok()?;
        // The story's title and notes describe the failure.
        let ending = replay.ending().unwrap_or_default();
        if !ending.headline.is_empty() {
            (replay.title, replay.notes) = (ending.headline, ending.cause);
        }
        replay.view.story.clone_from(&self.view.story);
        replay.set_readable_names(self.has_readable_names());
        Some(replay)
    }

    fn stored(&self, name: &str) -> Option<&Value> {
        self.lesson.as_ref()?.get(RESERVED_KEY)?.get(name)
    }
}

/// Replaces the scenario's `lesson`, spotlights and ending with those of its translation. The settings of the
/// replay stay as they are, so the translation does not have to be validated. A scenario without an ending does
/// not gain one, because its run may have been changed.
pub fn translate_presentation(scenario: &mut Scenario, translation: &Scenario) {
    let pointer = format!("/{RESERVED_KEY}/ending/replay");
    let (has_ending, asks_predictions) = (scenario.ending().is_some(), scenario.asks_predictions());
    let Some(original) = scenario.lesson.take() else { return };
    scenario.lesson.clone_from(&translation.lesson);
    scenario.set_asks_predictions(asks_predictions);
    if !has_ending {
        scenario.remove_ending();
    }
    let translated = scenario.lesson.as_mut().and_then(|lesson| lesson.pointer_mut(&pointer));
    if let (Some(Value::Object(translated)), Some(replay)) = (translated, original.pointer(&pointer)) {
        for name in REPLAY_SETTINGS {
            match replay.get(name) {
                Some(value) => translated.insert(name.to_owned(), value.clone()),
                None => translated.remove(name),
            };
        }
    }
}

/// The fields of a replay that change the run.
pub(crate) const REPLAY_SETTINGS: [&str; 6] =
    ["monitoring", "algorithm", "nodes", "params", "workload", "network"];

/// Builds the replay's document from the story's. A `null` in the replay's `params` removes that parameter.
/// Returns `None` if there is no replay. Malformed values are passed on for validation to report.
pub(crate) fn replay_document(story: &Map<String, Value>) -> Option<Map<String, Value>> {
    let ending = story.get("ending")?;
    let replay = ending.get("replay")?.as_object()?;
    let mut document = story.clone();
    crate::design::nest_parts(&mut document);
    for name in ["semantics", "expect", "branches", "compare", "moments", "predict", "lesson", "view"] {
        document.remove(name);
    }
    let copy = |names: &[&str], from: &Map<String, Value>, to: &mut Map<String, Value>| {
        to.extend(names.iter().filter_map(|name| Some(((*name).to_owned(), from.get(*name)?.clone()))));
    };
    copy(&["moments"], replay, &mut document);
    merge_section(&mut document, replay, "workload");
    merge_section(&mut document, replay, "network");
    merge_section(&mut document, replay, "monitoring");

    let system = document.get_mut("system")?.as_object_mut()?;
    copy(&["algorithm", "nodes"], replay, system);
    merge_section(system, replay, "params");
    // A design's override must keep its `null`, because the value to remove is inside one of the parts.
    if system.get("algorithm").is_some_and(|id| id == crate::design::ALGORITHM)
        && let (Some(Value::Object(params)), Some(Value::Object(changes))) =
            (system.get_mut("params"), replay.get("params"))
    {
        params.extend(changes.clone());
    }
    let is_kept = |id: &String| replay.get("params").and_then(|params| params.get(id)) != Some(&Value::Null);
    let overrides = system.get_mut("overrides").and_then(Value::as_object_mut);
    for params in overrides.into_iter().flat_map(Map::values_mut).filter_map(Value::as_object_mut) {
        params.retain(|id, _| is_kept(id));
    }

    let mut new_ending = Map::new();
    copy(&["headline", "cause"], replay, &mut new_ending);
    copy(&["setting"], ending.as_object()?, &mut new_ending);
    document.insert("ending".to_owned(), new_ending.into());
    Some(document)
}

/// Merges the object `changes[name]` over `target[name]`, key by key. A `null` removes its key.
fn merge_section(target: &mut Map<String, Value>, changes: &Map<String, Value>, name: &str) {
    let Some(changes) = changes.get(name) else { return };
    match (target.entry(name).or_insert(json!({})), changes) {
        (Value::Object(section), Value::Object(changes)) => {
            section.extend(changes.clone());
            section.retain(|key, _| changes.get(key) != Some(&Value::Null));
        }
        (section, _) => section.clone_from(changes),
    }
}

/// The fields of a moment that [`Moment`] lacks.
#[derive(Clone, Default, PartialEq)]
struct MomentExtras {
    spotlight: Spotlight,
    question: Option<Question>,
    prediction: Option<Question>,
}

impl Record for MomentExtras {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        self.spotlight.fields(visitor);
        visitor.optional("question", &mut self.question);
        visitor.optional("prediction", &mut self.prediction);
    }
}

/// A moment as it appears in JSON.
#[derive(Default)]
pub(crate) struct DocumentMoment {
    moment: Moment,
    extras: MomentExtras,
}

impl Record for DocumentMoment {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        self.moment.fields(visitor);
        self.extras.fields(visitor);
    }
}

/// The value under [`RESERVED_KEY`].
#[derive(Clone, Default, PartialEq)]
struct Stored {
    board: Option<String>,
    /// One for each moment, or empty if no moment has one.
    spotlights: Vec<MomentExtras>,
    predict: bool,
    ending: Params,
}

impl Record for Stored {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.optional("board", &mut self.board);
        visitor.optional("spotlights", &mut self.spotlights);
        visitor.optional("predict", &mut self.predict);
        visitor.optional("ending", &mut self.ending);
    }
}

/// Visits the document's fields `board`, `moments`, `predict`, `ending`, `topics` and `lesson`.
pub(crate) fn visit_fields(scenario: &mut Scenario, visitor: &mut FieldVisitor<'_>) {
    let mut stored = take_stored(&mut scenario.lesson);
    let mut spotlights = std::mem::take(&mut stored.spotlights).into_iter();
    let with_spotlight = |moment| DocumentMoment { moment, extras: spotlights.next().unwrap_or_default() };
    let mut moments: Vec<DocumentMoment> = scenario.moments.drain(..).map(with_spotlight).collect();

    visitor.optional("board", &mut stored.board);
    visitor.optional("moments", &mut moments);
    visitor.optional("predict", &mut stored.predict);
    visitor.optional("ending", &mut stored.ending);
    visitor.optional("topics", &mut scenario.topics);
    visitor.optional("lesson", &mut scenario.lesson);

    // A document cannot set the reserved key itself, because that would bypass validation.
    take_stored(&mut scenario.lesson);
    (scenario.moments, stored.spotlights) =
        moments.into_iter().map(|entry| (entry.moment, entry.extras)).unzip();
    if stored.spotlights.iter().all(|spotlight| *spotlight == MomentExtras::default()) {
        stored.spotlights.clear();
    }
    put_stored(&mut scenario.lesson, &stored);
}

/// Stores the values under the reserved key, unless there are none.
fn put_stored(lesson: &mut Option<Value>, stored: &Stored) {
    if *stored != Stored::default()
        && let Value::Object(fields) = lesson.get_or_insert(json!({}))
    {
        fields.insert(RESERVED_KEY.to_owned(), to_value(stored));
    }
}

/// Removes the reserved key from `lesson`, and `lesson` itself if it held nothing else.
fn take_stored(lesson: &mut Option<Value>) -> Stored {
    let Some(Value::Object(fields)) = lesson else { return Stored::default() };
    let Some(stored) = fields.remove(RESERVED_KEY) else { return Stored::default() };
    if fields.is_empty() {
        *lesson = None;
    }
    from_value(&stored).unwrap_or_default()
}
