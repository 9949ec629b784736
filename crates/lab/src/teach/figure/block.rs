//! [`Block`]: the text between a figure's fences.

use netsplit_on_demand::{on_demand, part};
use netsplit_scenario::validate::unknown_name;
use netsplit_scenario::{Problem, Problems, Scenario, json};
use serde_json::{Value, json};

use super::player::Player;
use super::setup::Setup;
use crate::catalog::declarations::{algorithm_index, catalog};
use crate::catalog::files::is_scorecard;
use crate::catalog::gallery;
use crate::catalog::import::{self, line_of};
pub use crate::catalog::manifest::Note as Mistake;
use crate::i18n::text::{problem_sentence, translate};
use crate::present::narration::statement::capitalize;
use crate::run::figure_defaults;

/// A longer text is refused unread.
const MAX_BYTES: usize = 256 << 10;
/// The most mistakes that a figure shows.
const MAX_MISTAKES: usize = 5;
/// The field with the id of a story, whose other fields the block inherits.
const STORY: &str = "story";

/// A parsed block, which may still be an invalid scenario.
pub struct Block<'a> {
    source: &'a str,
    document: Value,
}

impl<'a> Block<'a> {
    /// Parses a scenario in YAML or JSON, or the id of a story or a system.
    ///
    /// # Errors
    /// Fails if the text is too long or has a syntax error.
    pub fn parse(source: &'a str) -> Result<Self, Vec<Mistake>> {
        if source.len() > MAX_BYTES {
            let text = translate("figure-too-long", &[("size", (MAX_BYTES >> 10).to_string())]);
            return Err(vec![Mistake { line: 1, text }]);
        }
        let source = source.strip_prefix('\u{feff}').unwrap_or(source);
        if Self::is_id(source) {
            return Ok(Self { source, document: json!({"system": source.trim()}) });
        }
        on_demand!(
            part::FIGURE_SOURCE,
            match import::parse_document(source).map_err(|mistake| vec![mistake]) {
                Ok(Some(document)) => Ok(Self { source, document }),
                Ok(None) => Err(mistakes(source, &import::read(source, source).err().unwrap_or_default())),
                Err(mistakes) => Err(mistakes),
            }
        )
    }

    /// Returns whether a block's text is only an id.
    pub fn is_id(source: &str) -> bool {
        let id = source.trim();
        !id.is_empty() && id.chars().all(|letter| letter.is_alphanumeric() || "-_".contains(letter))
    }

    /// Returns whether the block is a story from the gallery, unchanged. It then needs no parser and no checks.
    pub fn is_plain_story(&self) -> bool {
        Self::is_id(self.source) && self.story().and_then(gallery::document).is_some()
    }

    /// Returns whether the block is a [scorecard](crate::teach::scorecard) instead of a figure.
    pub fn is_scorecard(&self) -> bool {
        is_scorecard(&self.document)
    }

    /// Returns the id of the story that the block may be based on. It can also stand in place of the system.
    pub fn story(&self) -> Option<&str> {
        let is_unknown = |name: &&str| algorithm_index().all(|entry| entry.id != *name);
        self.document[STORY].as_str().or(self.document["system"].as_str().filter(is_unknown))
    }

    /// Returns the block's fields, on top of its story's.
    pub fn document(&self) -> Value {
        let story = self.story().and_then(|id| Some((id, json::parse(gallery::document(id)?).ok()?)));
        let Some((id, mut document)) = story else { return self.document.clone() };
        let own_fields = self.document.as_object().into_iter().flatten();
        for (name, value) in
            own_fields.filter(|(name, value)| *name != STORY && !(*name == "system" && *value == id))
        {
            merge(&mut document[name], value);
        }
        document["view"][STORY] = id.into();
        document
    }

    /// Validates the block, and starts its run.
    ///
    /// # Errors
    /// Returns the first few mistakes, in the order of their lines.
    pub fn open(&self) -> Result<Player, Vec<Mistake>> {
        self.scenario()
            .and_then(Setup::new)
            .and_then(Player::new)
            .map_err(|problems| self.locate(&problems).into_iter().take(MAX_MISTAKES).collect())
    }

    /// Returns the mistakes that the problems of the block's run stand for.
    pub fn locate(&self, problems: &Problems) -> Vec<Mistake> {
        on_demand!(part::FIGURE_SOURCE, mistakes(self.source, problems))
    }

    /// Validates the block, and fills in its defaults.
    ///
    /// # Errors
    /// Returns every problem in the document.
    pub fn scenario(&self) -> Result<Scenario, Problems> {
        if self.is_plain_story() {
            return netsplit_scenario::validate(self.document(), catalog());
        }
        on_demand!(part::FIGURE_SOURCE, self.read())
    }

    fn read(&self) -> Result<Scenario, Problems> {
        let document = self.document();
        if let Some(id) = document[STORY].as_str() {
            let ids: Vec<&str> = gallery::gallery().iter().map(|entry| entry.id).collect();
            return Err(Problems::one(unknown_name("unknown_name", STORY, "problem-a-story", id, &ids)));
        }
        figure_defaults::read(self.source, &document)
    }
}

/// Puts the fields of `value` on top of those of `target`.
pub(crate) fn merge(target: &mut Value, value: &Value) {
    match value {
        Value::Object(fields) if target.is_object() => {
            fields.iter().for_each(|(name, value)| merge(&mut target[name], value));
        }
        _ => target.clone_from(value),
    }
}

fn mistakes(source: &str, problems: &Problems) -> Vec<Mistake> {
    let locate =
        |problem: &Problem| Mistake { line: line_of(source, &problem.path), text: describe(problem) };
    let mut mistakes: Vec<Mistake> = problems.list.iter().map(locate).collect();
    netsplit_sim::small::sort_by_key(&mut mistakes, |mistake| mistake.line as u64);
    mistakes
}

/// Words a problem, with the accepted values unless it has a suggestion.
pub(crate) fn describe(problem: &Problem) -> String {
    let mut text = problem_sentence(&problem.message);
    if !problem.accepted.is_empty() && problem.message.args.iter().all(|(name, _)| *name != "near") {
        text = translate("figure-expected", &[("problem", text), ("accepted", problem.accepted.clone())]);
    }
    // A message that quotes a name identifies its place without the path.
    let has_name = problem.message.args.iter().any(|(name, _)| *name == "name");
    if problem.path.is_empty() || has_name { capitalize(&text) } else { format!("{}: {text}", problem.path) }
}
