//! A student's mastery of each kind, and the choice of kinds for a review.

use netsplit_sim::small;
use serde_json::{Map, Value, json};

use crate::kinds::{KINDS, Kind};

/// The number of correct problems in a row that means mastery.
pub const MASTERY_STREAK: u32 = 3;
/// The number of problems in a review.
pub(crate) const REVIEW_LENGTH: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    Right,
    /// With the message id of the misconception behind it, or nothing.
    Wrong(String),
    /// Earlier versions stored only the outcomes that made up the streak.
    Unknown,
}

/// The first attempt at a problem. Of two attempts, the one that sorts first counts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Answer {
    /// In seconds since 1970.
    time: u64,
    outcome: Outcome,
    seed: u64,
}

impl Answer {
    fn from_json(value: &Value) -> Option<Self> {
        let outcome = match value["right"].as_bool() {
            Some(true) => Outcome::Right,
            Some(false) => Outcome::Wrong(value["mistake"].as_str().unwrap_or_default().to_owned()),
            None => Outcome::Unknown,
        };
        Some(Self { time: value["time"].as_u64()?, outcome, seed: value["seed"].as_u64()? })
    }

    fn to_json(&self) -> Value {
        let Self { time, outcome, seed } = self;
        match outcome {
            Outcome::Right => json!({"seed": seed, "time": time, "right": true}),
            Outcome::Wrong(mistake) => {
                json!({"seed": seed, "time": time, "right": false, "mistake": mistake})
            }
            Outcome::Unknown => json!({"seed": seed, "time": time}),
        }
    }
}

/// A student's results in one kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The answers that the streak follows, oldest first.
    answers: Vec<Answer>,
    /// The answers that a merge has brought from a shorter streak, by seed. They only keep their problems from counting again.
    merged_answers: Vec<Answer>,
}

impl Record {
    /// The number of correct problems since the last wrong one, up to [`MASTERY_STREAK`]. It is 0 after a wrong answer.
    pub fn streak(&self) -> u32 {
        let latest = self.answers.iter().rev().take(MASTERY_STREAK as usize);
        latest.take_while(|answer| answer.outcome == Outcome::Right).count() as u32
    }

    /// The message id of the misconception behind the last answer, or nothing.
    pub fn mistake(&self) -> &str {
        match self.answers.last() {
            Some(Answer { outcome: Outcome::Wrong(mistake), .. }) => mistake,
            _ => "",
        }
    }

    /// The time of the last answer, in seconds since 1970.
    fn time(&self) -> u64 {
        self.all_answers().map(|answer| answer.time).max().unwrap_or(0)
    }

    fn all_answers(&self) -> impl Iterator<Item = &Answer> {
        self.answers.iter().chain(&self.merged_answers)
    }

    fn answer_to(&self, seed: u64) -> Option<&Answer> {
        self.all_answers().find(|answer| answer.seed == seed)
    }

    fn from_json(value: &Value) -> Option<Self> {
        let list = |name: &str| Some(value[name].as_array()?.iter().filter_map(Answer::from_json).collect());
        let Some(answers) = list("answers") else { return Self::from_summary(value) };
        Some(Self { answers, merged_answers: list("merged_answers").unwrap_or_default() })
    }

    /// Reads what earlier versions stored: the streak, the seeds, and the mistake and the time of the last answer.
    fn from_summary(value: &Value) -> Option<Self> {
        let (streak, time) = (value["streak"].as_u64()?, value["time"].as_u64()?);
        let mistake = value["mistake"].as_str()?;
        let answer = |(later_answers, seed): (u64, u64)| {
            let outcome = if later_answers < streak {
                Outcome::Right
            } else if later_answers == streak && streak < MASTERY_STREAK.into() {
                Outcome::Wrong(mistake.to_owned())
            } else {
                Outcome::Unknown
            };
            Answer { time, outcome, seed }
        };
        let newest_first = value["seeds"].as_array()?.iter().rev().filter_map(Value::as_u64);
        let mut answers = Vec::from_iter((0..).zip(newest_first).map(answer));
        answers.reverse();
        Some(Self { answers, merged_answers: Vec::new() })
    }

    fn to_json(&self) -> Value {
        let list = |answers: &[Answer]| Value::from_iter(answers.iter().map(Answer::to_json));
        json!({"answers": list(&self.answers), "merged_answers": list(&self.merged_answers)})
    }

    /// Replaces each answer to a problem that `other` has answered earlier with that first attempt.
    fn adopt_first_attempts(&mut self, other: &Self) {
        for answer in self.answers.iter_mut().chain(&mut self.merged_answers) {
            if let Some(first) = other.answer_to(answer.seed).filter(|first| **first < *answer) {
                answer.clone_from(first);
            }
        }
        small::sort_by_key(&mut self.answers, |answer| answer.time);
    }

    /// Returns whether this record has all the answers of `other`, and more.
    fn continues(&self, other: &Self) -> bool {
        self.all_answers().count() > other.all_answers().count()
            && other.all_answers().all(|answer| self.answer_to(answer.seed).is_some())
    }

    fn merge(mut self, mut other: Self) -> Self {
        self.adopt_first_attempts(&other);
        other.adopt_first_attempts(&self);
        // The answers themselves break a tie, so that the order of a merge does not matter.
        let is_better =
            (other.streak(), other.time(), &other.answers) > (self.streak(), self.time(), &self.answers);
        if other.continues(&self) || (is_better && !self.continues(&other)) {
            std::mem::swap(&mut self, &mut other);
        }
        let missing =
            Vec::from_iter(other.all_answers().filter(|it| self.answer_to(it.seed).is_none()).cloned());
        self.merged_answers.extend(missing);
        small::sort_by_key(&mut self.merged_answers, |answer| answer.seed);
        self
    }
}

/// A student's results, by the id of the kind. Kinds that a later version has added are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Vec<(String, Record)>);

impl Progress {
    /// The inverse of [`Self::to_json`]. Anything of another shape is left out.
    pub fn from_json(value: &Value) -> Self {
        let record = |(kind, record): (&String, &Value)| Some((kind.clone(), Record::from_json(record)?));
        Self(value.as_object().into_iter().flatten().filter_map(record).collect())
    }

    /// Returns the form in which the page stores the progress.
    pub fn to_json(&self) -> Value {
        self.0.iter().map(|(kind, record)| (kind.clone(), record.to_json())).collect::<Map<_, _>>().into()
    }

    /// Returns the results in a kind, unless it has never been tried.
    pub fn get(&self, kind: &Kind) -> Option<&Record> {
        self.0.iter().find(|(id, _)| id == kind.id()).map(|(_, record)| record)
    }

    /// Counts an answer, unless this problem has been answered before. `time` is in seconds since 1970.
    pub fn record(&mut self, kind: &Kind, seed: u64, is_right: bool, mistake: Option<&str>, time: u64) {
        let mut record = self.get(kind).cloned().unwrap_or_default();
        if record.answer_to(seed).is_some() {
            return;
        }
        let outcome =
            if is_right { Outcome::Right } else { Outcome::Wrong(mistake.unwrap_or_default().to_owned()) };
        record.answers.push(Answer { time: time.max(record.time()), outcome, seed });
        self.put(kind.id(), record);
    }

    fn put(&mut self, kind: &str, record: Record) {
        match self.0.iter_mut().find(|(id, _)| id == kind) {
            Some((_, own)) => *own = record,
            None => self.0.push((kind.to_owned(), record)),
        }
    }

    /// Adds the progress from another browser or tab. If both sides have answered a problem, the earlier answer counts.
    /// A wrong answer ends only the streak that it followed, so if both sides have answers of their own in a kind, the
    /// longer streak remains.
    pub fn merge(&mut self, other: Self) {
        for (kind, record) in other.0 {
            let own = self.0.iter().find(|(id, _)| *id == kind).map_or(&record, |(_, own)| own).clone();
            self.put(&kind, own.merge(record));
        }
    }

    /// Chooses the kinds of a review: those last answered wrong, then those not mastered, then the least recently
    /// practiced. It draws on kinds that were tried or whose lesson is finished, and repeats them if they are few.
    pub fn review(&self, is_lesson_finished: &dyn Fn(&str) -> bool) -> Vec<&'static Kind> {
        let is_known = |kind: &&Kind| self.get(kind).is_some() || is_lesson_finished(kind.lesson());
        let mut kinds: Vec<&Kind> = KINDS.iter().filter(is_known).collect();
        small::sort_by_key(&mut kinds, |kind| {
            let urgency: u64 = match self.get(kind).map(Record::streak) {
                Some(0) => 0,
                Some(MASTERY_STREAK) => 2,
                _ => 1,
            };
            // The urgency takes the highest bits, so the time of the last answer only breaks ties.
            urgency << 60 | self.get(kind).map_or(0, |record| record.time().min(1 << 59))
        });
        kinds.into_iter().cycle().take(REVIEW_LENGTH).collect()
    }
}
