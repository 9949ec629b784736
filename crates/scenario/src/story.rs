//! The parts of a story besides its captions: the board, each moment's [`Spotlight`] and [`Question`], and the [`Ending`].

use crate::document::Scenario;
use crate::lesson::Question;
use crate::record::{FieldVisitor, Record, from_value, to_value};
use crate::section::Contents;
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

/// The elements that the stage emphasizes at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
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
pub struct Ending {
    /// The outcome, in one short sentence.
    pub headline: String,
    /// Why it happened, or why the system survived.
    pub cause: String,
    /// The fix and its cost. Empty if nothing went wrong.
    pub fix: String,
    /// The real product's name for the setting or mechanism. May be empty.
    pub setting: String,
    /// The changes that apply the fix, and the texts that narrate the result. [`Scenario::with_fix`] applies them.
    pub replay: Option<Value>,
}

impl Record for Ending {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.always("headline", &mut self.headline);
        visitor.always("cause", &mut self.cause);
        visitor.optional("fix", &mut self.fix);
        visitor.optional("setting", &mut self.setting);
        visitor.optional("replay", &mut self.replay);
    }
}

impl Contents for Ending {
    const SORTS_KEYS: bool = true;
}

impl Scenario {
    /// Returns the spotlight of a moment. If the moment names no board, the result has the story's.
    pub fn spotlight(&self, moment_index: usize) -> Option<Spotlight> {
        let mut spotlight = self.moments.get(moment_index)?.spotlight.clone();
        spotlight.board = spotlight.board.or_else(|| self.board.clone());
        Some(spotlight)
    }

    /// Returns the question that a moment asks before the story continues: its `question`, or else its `prediction`
    /// if the story [asks those](Self::asks_predictions).
    pub fn question(&self, moment_index: usize) -> Option<&Question> {
        let moment = self.moments.get(moment_index)?;
        let prediction = if self.predict { moment.prediction.as_ref() } else { None };
        moment.question.as_ref().or(prediction)
    }

    /// Returns whether a moment's [`Self::question`] is a prediction, which a reader may skip.
    pub fn is_prediction(&self, moment_index: usize) -> bool {
        self.question(moment_index).is_some() && self.moments[moment_index].question.is_none()
    }

    /// Returns whether any moment has a [`Self::question`].
    pub fn has_questions(&self) -> bool {
        self.moments.iter().any(|moment| moment.question.is_some()) || self.asks_predictions()
    }

    /// Returns whether any moment has a `prediction`, even if the story does not ask it.
    pub fn has_predictions(&self) -> bool {
        self.moments.iter().any(|moment| moment.prediction.is_some())
    }

    /// Returns whether the story has predictions, and its field `predict` turns them on.
    pub fn asks_predictions(&self) -> bool {
        self.predict && self.has_predictions()
    }

    /// Turns the story's predictions on or off. A story without any stays as it is.
    pub fn set_asks_predictions(&mut self, is_on: bool) {
        self.predict = is_on && self.has_predictions();
    }

    /// Removes the predictions, unless the story asks them.
    pub fn remove_unasked_predictions(&mut self) {
        if !self.predict {
            self.moments.iter_mut().for_each(|moment| moment.prediction = None);
        }
    }

    /// Returns whether the scenario has a lesson, or any part of a story besides captions.
    pub fn has_presentation(&self) -> bool {
        self.lesson.is_some()
            || self.board.is_some()
            || self.predict
            || self.ending.is_some()
            || self.has_questions()
            || self.has_predictions()
            || self.moments.iter().any(|moment| moment.spotlight != Spotlight::default())
    }

    /// Replaces the board, moments, ending and lesson with those of `story`.
    pub fn copy_story_from(&mut self, story: &Self) {
        self.board = story.board.clone();
        self.moments = story.moments.clone();
        self.predict = story.predict;
        self.ending = story.ending.clone();
        self.lesson = story.lesson.clone();
    }

    /// Removes everything that [`Self::copy_story_from`] replaces.
    #[must_use]
    pub fn without_story(mut self) -> Self {
        self.copy_story_from(&Self::default());
        self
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
        if let Some(ending) = replay.ending.as_deref().filter(|ending| !ending.headline.is_empty()) {
            (replay.title, replay.notes) = (ending.headline.clone(), ending.cause.clone());
        }
        replay.view = self.view.cleared();
        replay.view.story.clone_from(&self.view.story);
        Some(replay)
    }
}

/// Replaces the scenario's story and lesson with those of a translation that has the same moments. The settings of the
/// replay stay as they are, so the translation does not have to be validated.
///
/// A scenario without an ending does not gain one, because its run may have been changed. One that has only captions
/// gains nothing else.
pub fn translate_story(scenario: &mut Scenario, translation: &Scenario) {
    if !scenario.has_presentation() {
        for (moment, translated) in scenario.moments.iter_mut().zip(&translation.moments) {
            (moment.label, moment.text) = (translated.label.clone(), translated.text.clone());
        }
        return;
    }
    let (original, asks_predictions) = (to_value(&scenario.ending), scenario.asks_predictions());
    scenario.copy_story_from(translation);
    scenario.set_asks_predictions(asks_predictions);
    let mut ending = if original.is_null() { Value::Null } else { to_value(&translation.ending) };
    if let (Some(Value::Object(translated)), Some(replay)) =
        (ending.get_mut("replay"), original.get("replay"))
    {
        for name in REPLAY_SETTINGS {
            match replay.get(name) {
                Some(value) => translated.insert(name.to_owned(), value.clone()),
                None => translated.remove(name),
            };
        }
    }
    scenario.ending = from_value(&ending).unwrap_or_default();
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
