//! What somebody has done of the course, for the next visit: a line for each lesson, "name step best".

use std::fmt::Write as _;

/// Where the browser keeps it.
pub const STORE: &str = "netsplit-lessons";

/// What is known of one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Known {
    /// Its name.
    pub name: String,
    /// How many of its steps are done.
    pub done: usize,
    /// Of a challenge: the fewest faults with which it was solved, and after how long (ns).
    pub best: Option<(usize, u64)>,
}

/// What is known of all lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Vec<Known>);

/// A lesson is known by its title: one of one's own has no other name.
pub fn name(title: &str) -> String {
    title.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

impl Progress {
    /// What was kept; what cannot be read is left out.
    pub fn read(text: &str) -> Self {
        let line = |line: &str| {
            let mut parts = line.split(' ');
            let (name, done) = (parts.next()?.to_owned(), parts.next()?.parse().ok()?);
            let best =
                parts.next().and_then(|faults| Some((faults.parse().ok()?, parts.next()?.parse().ok()?)));
            Some(Known { name, done, best })
        };
        Self(text.lines().filter_map(line).collect())
    }

    /// As it is kept.
    pub fn write(&self) -> String {
        let mut out = String::new();
        for known in &self.0 {
            let _ = write!(out, "{} {}", known.name, known.done);
            if let Some((faults, after)) = known.best {
                let _ = write!(out, " {faults} {after}");
            }
            out.push('\n');
        }
        out
    }

    /// What is known of the lesson with this title.
    pub fn of(&self, title: &str) -> Known {
        let name = name(title);
        self.0.iter().find(|known| known.name == name).cloned().unwrap_or(Known { name, ..Known::default() })
    }

    /// So many steps of a lesson are done, a challenge with this result: the best one stays.
    pub fn note(&mut self, title: &str, done: usize, result: Option<(usize, u64)>) {
        let mut known = self.of(title);
        self.0.retain(|other| other.name != known.name);
        known.done = known.done.max(done);
        known.best = known.best.into_iter().chain(result).min();
        self.0.push(known);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_best_result_stays_and_is_read_back() {
        let mut progress = Progress::default();
        progress.note("A leader crashes", 2, None);
        progress.note("A leader crashes", 1, None);
        progress.note("Two leaders!", 1, Some((2, 5_000)));
        progress.note("Two leaders!", 1, Some((1, 9_000)));
        progress.note("Two leaders!", 1, Some((1, 9_500)));
        let read = Progress::read(&(progress.write() + "what is this\n\n"));
        assert_eq!(read, progress);
        assert_eq!(read.of("A leader crashes").done, 2);
        assert_eq!(read.of("Two leaders!").best, Some((1, 9_000)));
        assert_eq!(read.of("another").done, 0);
    }
}
