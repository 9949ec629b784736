//! A student's mastery of each kind, and the choice of kinds for a review.

use netsplit_sim::small;
use serde_json::{Map, Value, json};

use crate::kinds::{KINDS, Kind};

/// The number of correct problems in a row that means mastery.
pub const MASTERY_STREAK: u32 = 3;
/// The number of problems in a review.
pub(crate) const REVIEW_LENGTH: usize = 6;

/// A student's results in one kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The number of correct problems since the last wrong one, up to [`MASTERY_STREAK`]. It is 0 after a wrong answer.
    pub streak: u32,
    /// The message id of the misconception behind the last answer, or nothing.
    pub mistake: String,
    /// The time of the last answer, in seconds since 1970.
    time: u64,
    /// The answered seeds, so that opening a problem again does not count.
    seeds: Vec<u64>,
}

impl Record {
    /// Returns whether this record has all the answers of `other`, and later ones.
    fn continues(&self, other: &Self) -> bool {
        let has_more = self.time >= other.time && self.seeds.len() > other.seeds.len();
        has_more && other.seeds.iter().all(|seed| self.seeds.contains(seed))
    }

    fn merge(mut self, mut other: Self) -> Self {
        let is_better = (other.streak, other.time, &other.mistake) > (self.streak, self.time, &self.mistake);
        if other.continues(&self) || (is_better && !self.continues(&other)) {
            std::mem::swap(&mut self, &mut other);
        }
        self.time = self.time.max(other.time);
        self.seeds.append(&mut other.seeds);
        small::sort(&mut self.seeds);
        self.seeds.dedup();
        self
    }
}

/// A student's results, by the id of the kind. Kinds that a later version has added are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Vec<(String, Record)>);

impl Progress {
    /// The inverse of [`Self::to_json`]. Anything of another shape is left out.
    pub fn from_json(value: &Value) -> Self {
        let record = |(kind, record): (&String, &Value)| {
            let record = Record {
                streak: record["streak"].as_u64()?.min(MASTERY_STREAK.into()) as u32,
                mistake: record["mistake"].as_str()?.to_owned(),
                time: record["time"].as_u64()?,
                seeds: record["seeds"].as_array()?.iter().filter_map(Value::as_u64).collect(),
            };
            Some((kind.clone(), record))
        };
        Self(value.as_object().into_iter().flatten().filter_map(record).collect())
    }

    /// Returns the form in which the page stores the progress.
    pub fn to_json(&self) -> Value {
        let entry = |(kind, Record { streak, mistake, time, seeds }): &(String, Record)| {
            (kind.clone(), json!({"streak": streak, "mistake": mistake, "time": time, "seeds": seeds}))
        };
        self.0.iter().map(entry).collect::<Map<_, _>>().into()
    }

    /// Returns the results in a kind, unless it has never been tried.
    pub fn get(&self, kind: &Kind) -> Option<&Record> {
        self.0.iter().find(|(id, _)| id == kind.id()).map(|(_, record)| record)
    }

    /// Counts an answer, unless this problem has been answered before. `time` is in seconds since 1970.
    pub fn record(&mut self, kind: &Kind, seed: u64, is_right: bool, mistake: Option<&str>, time: u64) {
        let mut record = self.get(kind).cloned().unwrap_or_default();
        if record.seeds.contains(&seed) {
            return;
        }
        record.streak = if is_right { (record.streak + 1).min(MASTERY_STREAK) } else { 0 };
        (record.mistake, record.time) = (mistake.unwrap_or_default().to_owned(), time.max(record.time));
        record.seeds.push(seed);
        self.put(kind.id(), record);
    }

    fn put(&mut self, kind: &str, record: Record) {
        match self.0.iter_mut().find(|(id, _)| id == kind) {
            Some((_, own)) => *own = record,
            None => self.0.push((kind.to_owned(), record)),
        }
    }

    /// Adds the progress from another browser or tab. A wrong answer ends only the streak that it followed, so if both
    /// sides have answers of their own in a kind, the longer streak remains.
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
            let urgency: u64 = match self.get(kind).map(|record| record.streak) {
                Some(0) => 0,
                Some(MASTERY_STREAK) => 2,
                _ => 1,
            };
            // The urgency takes the highest bits, so the time of the last answer only breaks ties.
            urgency << 60 | self.get(kind).map_or(0, |record| record.time.min(1 << 59))
        });
        kinds.into_iter().cycle().take(REVIEW_LENGTH).collect()
    }
}
