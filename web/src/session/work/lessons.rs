//! The learner's progress through the course, saved between visits.
//!
//! The stored text has one line per lesson: `KEY STEPS_COMPLETED`, followed by `FAULTS TIME` for a solved
//! challenge.
//!
//! A *challenge* is a lesson whose solutions are scored.

use std::fmt::Write as _;

use netsplit_lab::Nanos;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::limits::LESSON_STEPS;
use netsplit_lab::teach::lesson::{Lesson, built_in_id, content_hash};

use super::former_keys::{key_for_title, lesson_for_key};

/// A solution to a challenge. Lower is better: first fewer faults, then less time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Score {
    pub faults: usize,
    /// Simulated time from the start of the step to the goal.
    pub time: Nanos,
}

/// The progress in one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonRecord {
    /// Identifies the lesson. See [`lesson_key`].
    pub key: String,
    pub steps_completed: usize,
    /// The best solution so far, if the lesson is a challenge.
    pub best_score: Option<Score>,
}

/// The progress in every lesson that the learner has worked on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Vec<LessonRecord>);

/// Returns the id of a built-in lesson, or a key that is derived from the content of a custom one.
pub fn lesson_key(document: &Scenario, lesson: &Lesson) -> String {
    built_in_id(document, lesson)
        .map_or_else(|| format!("custom-{:08x}", content_hash(document, lesson)), str::to_owned)
}

impl Progress {
    /// Parses the stored text, skipping malformed lines.
    pub fn parse(text: &str) -> Self {
        let parse_line = |line: &str| {
            let mut fields = line.split(' ');
            let key = fields.next()?.to_owned();
            let steps_completed = fields.next()?.parse().ok()?;
            let best_score = fields.next().and_then(|faults| {
                Some(Score { faults: faults.parse().ok()?, time: fields.next()?.parse().ok()? })
            });
            Some(LessonRecord { key, steps_completed, best_score })
        };
        let mut progress = Self(text.lines().filter_map(parse_line).collect());
        progress.migrate_built_in_lessons();
        progress
    }

    /// Returns the text to store.
    pub fn serialize(&self) -> String {
        let mut out = String::new();
        for record in &self.0 {
            let _ = write!(out, "{} {}", record.key, record.steps_completed);
            if let Some(Score { faults, time }) = record.best_score {
                let _ = write!(out, " {faults} {time}");
            }
            out.push('\n');
        }
        out
    }

    /// Returns the record with this key, if there is one.
    pub fn get(&self, key: &str) -> Option<&LessonRecord> {
        self.0.iter().find(|record| record.key == key)
    }

    /// Records an attempt, keeping the highest step count and the best score.
    pub fn record(&mut self, key: &str, steps_completed: usize, score: Option<Score>) {
        match self.0.iter_mut().find(|record| record.key == key) {
            Some(record) => {
                record.steps_completed = record.steps_completed.max(steps_completed);
                record.best_score = record.best_score.into_iter().chain(score).min();
            }
            None => self.0.push(LessonRecord { key: key.to_owned(), steps_completed, best_score: score }),
        }
    }

    /// Removes the record with this key, and those under a former title from which it would be restored.
    pub(crate) fn forget(&mut self, key: &str) {
        let is_former = |other: &str| lesson_for_key(other).is_some_and(|lesson| lesson.id == key);
        self.0.retain(|record| record.key != key && !is_former(&record.key));
    }

    /// Records everything in `other`.
    pub(crate) fn merge(&mut self, other: &Self) {
        other.0.iter().for_each(|record| self.record(&record.key, record.steps_completed, record.best_score));
    }

    /// Moves the record that an earlier version saved under a custom lesson's `title` to its `key`. Once that
    /// is saved, other lessons with the same title no longer find the record.
    pub fn claim_title_record(&mut self, title: &str, key: &str) {
        if self.get(key).is_some() {
            return;
        }
        let title_key = key_for_title(title);
        if let Some(record) = self.0.iter_mut().find(|record| record.key == title_key) {
            key.clone_into(&mut record.key);
        }
    }

    /// Copies the records that are keyed by a built-in lesson's former title to its id. The originals stay,
    /// because an old link or package may contain a copy of the lesson with that title.
    fn migrate_built_in_lessons(&mut self) {
        for record in self.0.clone() {
            if let Some(lesson) = lesson_for_key(&record.key) {
                // A finished lesson stays finished, even if it has gained steps since.
                let is_finished = record.steps_completed >= lesson.step_count;
                let steps_completed = if is_finished { LESSON_STEPS } else { record.steps_completed };
                self.record(lesson.id, steps_completed, record.best_score);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn steps_completed(progress: &Progress, key: &str) -> Option<usize> {
        progress.get(key).map(|record| record.steps_completed)
    }

    #[test]
    fn best_score_is_kept_and_survives_serialization() {
        let mut progress = Progress::default();
        progress.record("lesson-a", 2, None);
        progress.record("lesson-a", 1, None);
        progress.record("challenge-b", 1, Some(Score { faults: 2, time: 5_000 }));
        progress.record("challenge-b", 1, Some(Score { faults: 1, time: 9_000 }));
        progress.record("challenge-b", 1, Some(Score { faults: 1, time: 9_500 }));
        let restored = Progress::parse(&(progress.serialize() + "what is this\n\n"));
        assert_eq!(restored, progress);
        assert_eq!(steps_completed(&restored, "lesson-a"), Some(2));
        assert_eq!(restored.get("challenge-b").unwrap().best_score, Some(Score { faults: 1, time: 9_000 }));
        assert_eq!(restored.get("another"), None);
    }

    #[test]
    fn former_titles_in_every_language_migrate_to_ids() {
        let line = |title: &str, fields: &str| format!("{} {fields}\n", key_for_title(title));
        let stored = line("A leader crashes", "2")
            + &line("Ein Leader stürzt ab", "3")
            + &line("Tres palabras, una imagen", "6")
            + &line("Make two servers believe that they lead", "1 1 9000");
        let progress = Progress::parse(&stored);
        assert_eq!(steps_completed(&progress, "lesson-leader-crashes"), Some(3));
        assert_eq!(steps_completed(&progress, "lesson-three-words"), Some(LESSON_STEPS));
        let challenge = progress.get("challenge-two-leaders").unwrap();
        assert_eq!(challenge.best_score, Some(Score { faults: 1, time: 9_000 }));
        assert_eq!(Progress::parse(&progress.serialize()), progress);
    }

    #[test]
    fn only_one_custom_lesson_inherits_a_title_record() {
        // A title without ASCII letters had the empty key.
        let mut progress = Progress::parse("week3 2\n 4\n");
        for (title, key) in
            [("Week 3", "custom-a"), ("Week 3", "custom-b"), ("共识", "custom-c"), ("复制", "custom-d")]
        {
            progress.claim_title_record(title, key);
        }
        let steps =
            ["custom-a", "custom-b", "custom-c", "custom-d"].map(|key| steps_completed(&progress, key));
        assert_eq!(steps, [Some(2), None, Some(4), None]);
    }
}
