//! The learner's progress through the course, saved between visits.
//!
//! The stored text has one line per lesson: `KEY STEPS_COMPLETED`, followed by `FAULTS TIME` for a solved
//! challenge.
//!
//! A *challenge* is a lesson whose solutions are scored.

use std::fmt::Write as _;

/// The `localStorage` key for the serialized [`Progress`].
pub const PROGRESS_STORAGE_KEY: &str = "netsplit-lessons";

/// A solution to a challenge. Lower is better: first fewer faults, then less time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Score {
    pub faults: usize,
    /// Simulated time from the start of the step to the goal (ns).
    pub time: u64,
}

/// The progress in one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonRecord {
    /// Identifies the lesson. See [`key_for_title`].
    pub key: String,
    pub steps_completed: usize,
    /// The best solution so far, if the lesson is a challenge.
    pub best_score: Option<Score>,
}

/// The progress in every lesson that the learner has worked on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Vec<LessonRecord>);

/// Derives a storage key from a title, because user-written lessons have no id.
pub fn key_for_title(title: &str) -> String {
    title.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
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
        Self(text.lines().filter_map(parse_line).collect())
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

    /// Returns the record for the lesson with this title, which is empty if the lesson is new.
    pub fn record_for(&self, title: &str) -> LessonRecord {
        let key = key_for_title(title);
        self.0
            .iter()
            .find(|record| record.key == key)
            .cloned()
            .unwrap_or(LessonRecord { key, ..LessonRecord::default() })
    }

    /// Records an attempt, keeping the highest step count and the best score.
    pub fn record(&mut self, title: &str, steps_completed: usize, score: Option<Score>) {
        let mut record = self.record_for(title);
        self.0.retain(|other| other.key != record.key);
        record.steps_completed = record.steps_completed.max(steps_completed);
        record.best_score = record.best_score.into_iter().chain(score).min();
        self.0.push(record);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn best_score_is_kept_and_survives_serialization() {
        let mut progress = Progress::default();
        progress.record("A leader crashes", 2, None);
        progress.record("A leader crashes", 1, None);
        progress.record("Two leaders!", 1, Some(Score { faults: 2, time: 5_000 }));
        progress.record("Two leaders!", 1, Some(Score { faults: 1, time: 9_000 }));
        progress.record("Two leaders!", 1, Some(Score { faults: 1, time: 9_500 }));
        let restored = Progress::parse(&(progress.serialize() + "what is this\n\n"));
        assert_eq!(restored, progress);
        assert_eq!(restored.record_for("A leader crashes").steps_completed, 2);
        assert_eq!(restored.record_for("Two leaders!").best_score, Some(Score { faults: 1, time: 9_000 }));
        assert_eq!(restored.record_for("another").steps_completed, 0);
    }
}
