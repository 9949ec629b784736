//! Rate-limits announcements for screen readers.

/// Says notable things at most every five seconds.
#[derive(Clone, Debug, Default)]
pub struct Announcer {
    /// The line that is said now.
    pub text: String,
    waiting: Option<String>,
    last: Option<f64>,
    event: u64,
}

/// A screen reader needs so long for a line (ms).
const PAUSE: f64 = 5000.0;

impl Announcer {
    /// Takes the newest notable entry beyond those known: (number of the event, sentence). Where no line was waiting, after
    /// how long (ms) this one can be said.
    pub fn enqueue(&mut self, newest: Option<(u64, &str)>, wall: f64) -> Option<f64> {
        let (event, sentence) = newest.filter(|(event, _)| *event > self.event)?;
        self.event = event;
        let first = self.waiting.replace(sentence.to_owned()).is_none();
        first.then(|| self.last.map_or(0.0, |last| (last + PAUSE - wall).max(0.0)))
    }

    /// Another run: earlier numbers are new again.
    pub fn reset(&mut self) {
        self.event = 0;
    }

    /// Says the line that waits. True where there is one.
    pub fn flush(&mut self, wall: f64) -> bool {
        let Some(line) = self.waiting.take() else { return false };
        (self.text, self.last) = (line, Some(wall));
        true
    }
}
