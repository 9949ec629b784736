//! Rate-limits announcements for screen readers.

/// The time that a screen reader needs to read one announcement (ms).
const MIN_INTERVAL_MS: f64 = 5000.0;

/// Announces notable events, at most one every [`MIN_INTERVAL_MS`]. A newer event replaces one that is waiting.
#[derive(Clone, Debug, Default)]
pub struct Announcer {
    /// The current content of the ARIA live region.
    pub text: String,
    pending: Option<String>,
    last_announced_ms: Option<f64>,
    /// The number of the latest event that was queued.
    last_event: u64,
}

impl Announcer {
    /// Queues the newest notable log entry, given as its event number and sentence, unless it was queued before.
    ///
    /// Returns the delay (ms) after which to call [`Self::flush`], or `None` if no new call is needed.
    pub fn enqueue(&mut self, newest: Option<(u64, &str)>, wall_ms: f64) -> Option<f64> {
        let (event, sentence) = newest.filter(|(event, _)| *event > self.last_event)?;
        self.last_event = event;
        self.enqueue_sentence(sentence, wall_ms)
    }

    /// Like [`Self::enqueue`], for a sentence that is known to be new.
    pub fn enqueue_sentence(&mut self, sentence: &str, wall_ms: f64) -> Option<f64> {
        let was_idle = self.pending.replace(sentence.to_owned()).is_none();
        was_idle
            .then(|| self.last_announced_ms.map_or(0.0, |last| (last + MIN_INTERVAL_MS - wall_ms).max(0.0)))
    }

    /// Forgets the last event number, because a new run counts from zero again.
    pub fn reset(&mut self) {
        self.last_event = 0;
    }

    /// Announces the pending sentence. Returns `false` if there is none.
    pub fn flush(&mut self, wall_ms: f64) -> bool {
        let Some(sentence) = self.pending.take() else { return false };
        self.text = sentence;
        self.last_announced_ms = Some(wall_ms);
        true
    }
}
