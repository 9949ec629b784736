//! What somebody has done of the course, for the next visit: a line for each lesson, "name step best".

use std::fmt::Write as _;

/// Where the browser keeps it.
pub const PROGRESS_STORAGE_KEY: &str = "netsplit-lessons";

/// A solution to a challenge. Lower is better: first fewer faults, then less time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Score {
    pub faults: usize,
    /// Simulated time from the start of the step to the goal (ns).
    pub time: u64,
}

/// What is known of one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonRecord {
    /// Its name.
    pub key: String,
    /// How many of its steps are done.
    pub steps_completed: usize,
    /// Of a challenge: the fewest faults with which it was solved, and after how long (ns).
    pub best_score: Option<Score>,
}

/// What is known of all lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Vec<LessonRecord>);

/// A lesson is known by its title: one of one's own has no other name.
pub fn key_for_title(title: &str) -> String {
    title.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

impl Progress {
    /// What was kept; what cannot be read is left out.
    pub fn parse(text: &str) -> Self {
        let line = |line: &str| {
            let mut parts = line.split(' ');
            let (name, done) = (parts.next()?.to_owned(), parts.next()?.parse().ok()?);
            let best = parts.next().and_then(|faults| {
                Some(Score { faults: faults.parse().ok()?, time: parts.next()?.parse().ok()? })
            });
            Some(LessonRecord { key: name, steps_completed: done, best_score: best })
        };
        Self(text.lines().filter_map(line).collect())
    }

    /// As it is kept.
    pub fn serialize(&self) -> String {
        let mut out = String::new();
        for known in &self.0 {
            let _ = write!(out, "{} {}", known.key, known.steps_completed);
            if let Some(Score { faults, time }) = known.best_score {
                let _ = write!(out, " {faults} {time}");
            }
            out.push('\n');
        }
        out
    }

    /// What is known of the lesson with this title.
    pub fn record_for(&self, title: &str) -> LessonRecord {
        let name = key_for_title(title);
        self.0
            .iter()
            .find(|known| known.key == name)
            .cloned()
            .unwrap_or(LessonRecord { key: name, ..LessonRecord::default() })
    }

    /// So many steps of a lesson are done, a challenge with this result: the best one stays.
    pub fn record(&mut self, title: &str, done: usize, result: Option<Score>) {
        let mut known = self.record_for(title);
        self.0.retain(|other| other.key != known.key);
        known.steps_completed = known.steps_completed.max(done);
        known.best_score = known.best_score.into_iter().chain(result).min();
        self.0.push(known);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_best_result_stays_and_is_read_back() {
        let mut progress = Progress::default();
        progress.record("A leader crashes", 2, None);
        progress.record("A leader crashes", 1, None);
        progress.record("Two leaders!", 1, Some(Score { faults: 2, time: 5_000 }));
        progress.record("Two leaders!", 1, Some(Score { faults: 1, time: 9_000 }));
        progress.record("Two leaders!", 1, Some(Score { faults: 1, time: 9_500 }));
        let read = Progress::parse(&(progress.serialize() + "what is this\n\n"));
        assert_eq!(read, progress);
        assert_eq!(read.record_for("A leader crashes").steps_completed, 2);
        assert_eq!(read.record_for("Two leaders!").best_score, Some(Score { faults: 1, time: 9_000 }));
        assert_eq!(read.record_for("another").steps_completed, 0);
    }
}
