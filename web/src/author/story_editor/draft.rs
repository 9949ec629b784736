//! The author's texts and choices. A draft's JSON has the story fields of a scenario, and a few flags of its own.

use netsplit_lab::Nanos;
use netsplit_lab::scenario::lesson::Question;
use netsplit_lab::scenario::record::{FieldVisitor, Record};
use netsplit_lab::scenario::{Duration, Moment, Params, Scenario, from_value, to_value};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    pub title: String,
    pub board: Option<String>,
    /// In chronological order.
    pub moments: Vec<DraftMoment>,
    pub ending: Option<DraftEnding>,
    /// The time at which the story ends, unless its run ends first.
    pub end_at: Option<Duration>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct DraftMoment {
    pub moment: Moment,
    /// A question that is switched off keeps its text.
    pub is_question_off: bool,
    /// The time at which the moment's condition last held.
    pub found_at: Option<Duration>,
    /// Whether that condition never holds in the current run.
    pub is_missed: bool,
    /// Whether the run has changed since the author last confirmed this moment.
    pub is_unchecked: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct DraftEnding {
    /// If this is empty, the story gets the suggested headline.
    pub headline: String,
    pub cause: String,
    pub fix: String,
    pub setting: String,
    pub replay: Option<Replay>,
    pub is_replay_off: bool,
    pub is_unchecked: bool,
}

/// The run with the fix. Its empty texts get defaults.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Replay {
    pub headline: String,
    pub cause: String,
    pub moments: Vec<DraftMoment>,
    pub params: Params,
    /// The other changes to the run, such as `nodes`.
    pub fields: Params,
}

impl Draft {
    /// Copies a scenario's story, if it has one. The predictions that it asks become ordinary questions.
    pub fn of(scenario: &Scenario) -> Self {
        let mut draft: Self = from_value(&to_value(scenario)).unwrap_or_default();
        for (index, moment) in draft.moments.iter_mut().enumerate() {
            moment.moment.question = scenario.question(index).cloned();
        }
        draft
    }

    /// Flags everything from `time` on, because the run has changed there.
    pub fn mark_unchecked_from(&mut self, time: Nanos) {
        for moment in &mut self.moments {
            moment.is_unchecked |= moment.time().is_none_or(|at| at >= time);
        }
        if let Some(ending) = &mut self.ending {
            ending.is_unchecked = true;
        }
    }
}

impl DraftMoment {
    pub fn at(time: u64) -> Self {
        Self { moment: Moment { at: Some(Duration(time)), ..Moment::default() }, ..Self::default() }
    }

    /// The moment's time, if it is known.
    pub fn time(&self) -> Option<Nanos> {
        self.moment.at.or(self.found_at).map(|time| time.0)
    }

    pub fn active_question(&self) -> Option<&Question> {
        self.moment.question.as_ref().filter(|_| !self.is_question_off)
    }
}

impl DraftEnding {
    pub fn active_replay(&self) -> Option<&Replay> {
        self.replay.as_ref().filter(|_| !self.is_replay_off)
    }
}

impl Replay {
    pub fn has_changes(&self) -> bool {
        !self.params.is_empty() || !self.fields.is_empty()
    }
}

impl Record for Draft {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.always("title", &mut self.title);
        visitor.optional("board", &mut self.board);
        visitor.optional("moments", &mut self.moments);
        visitor.optional("ending", &mut self.ending);
        visitor.optional("end_at", &mut self.end_at);
    }
}

impl Record for DraftMoment {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        self.moment.fields(visitor);
        // The editor has no form for predictions.
        self.moment.prediction = None;
        visitor.optional("question_off", &mut self.is_question_off);
        visitor.optional("found_at", &mut self.found_at);
        visitor.optional("unchecked", &mut self.is_unchecked);
    }
}

impl Record for DraftEnding {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.always("headline", &mut self.headline);
        visitor.always("cause", &mut self.cause);
        visitor.optional("fix", &mut self.fix);
        visitor.optional("setting", &mut self.setting);
        visitor.optional("replay", &mut self.replay);
        visitor.optional("replay_off", &mut self.is_replay_off);
        visitor.optional("unchecked", &mut self.is_unchecked);
    }
}

impl Record for Replay {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        visitor.always("headline", &mut self.headline);
        visitor.always("cause", &mut self.cause);
        visitor.always("moments", &mut self.moments);
        visitor.optional("params", &mut self.params);
        visitor.flatten(&mut self.fields);
    }
}
