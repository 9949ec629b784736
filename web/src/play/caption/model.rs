//! Keeps a caption on screen long enough to be read.

use netsplit_lab::Nanos;
use netsplit_lab::present::narration::{Caption, CaptionKind};

/// During playback, a sentence stays for at least this long (wall-clock ms).
const MIN_SHOWN_MS: f64 = 3_000.0;

/// The caption on screen.
#[derive(Clone)]
pub struct ShownCaption {
    pub caption: Caption,
    /// The simulated time at which it was last current, if it is only being kept for reading.
    pub outdated_since: Option<Nanos>,
    appeared_ms: f64,
    updated_at: u64,
}

/// The circumstances of an update.
#[derive(Clone, Copy)]
pub struct Moment {
    /// The playhead's time.
    pub now: Nanos,
    pub wall_ms: f64,
    /// Whether the run is playing, as opposed to being paused or seeking.
    pub is_playing: bool,
}

/// Returns what to show, given the caption at the playhead.
pub fn next_caption(shown: Option<ShownCaption>, current: Caption, moment: Moment) -> ShownCaption {
    let Moment { now, wall_ms, is_playing } = moment;
    let fresh =
        |caption, appeared_ms| ShownCaption { caption, outdated_since: None, appeared_ms, updated_at: now };
    let Some(shown) = shown.filter(|shown| is_playing && shown.updated_at <= now) else {
        return fresh(current, wall_ms);
    };
    if (shown.caption.id, shown.caption.kind) == (current.id, current.kind) {
        return fresh(current, shown.appeared_ms);
    }
    // A standing rule is no news, a violation must not wait, and good news must not outlast the trouble that follows it.
    let can_wait = !matches!(
        (shown.caption.kind, current.kind),
        (CaptionKind::Rule, _) | (_, CaptionKind::Violation) | (CaptionKind::Coping, CaptionKind::Wait)
    );
    if can_wait && wall_ms - shown.appeared_ms < MIN_SHOWN_MS {
        return ShownCaption { outdated_since: Some(shown.updated_at), ..shown };
    }
    fresh(current, wall_ms)
}

impl ShownCaption {
    /// Lets the next caption replace this one at once.
    pub fn expire(&mut self) {
        self.appeared_ms = f64::NEG_INFINITY;
    }

    /// Returns the first line, and the time that has to precede it because it is not about the present.
    pub fn first_line(&self, now: Nanos) -> (&str, Option<Nanos>) {
        let Caption { statement, at, .. } = &self.caption;
        match self.outdated_since {
            Some(_) if !statement.past.is_empty() => (&statement.past, None),
            outdated => (&statement.text, at.or(outdated).filter(|time| *time != now)),
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_lab::present::narration;
    use netsplit_lab::scenario::{Duration, Fault, Target};
    use netsplit_lab::{Experiment, workbench_scenario};

    use super::*;

    const MS: u64 = 1_000_000;

    /// Crashes Raft's leader at 8 s, and shows the captions at these `(time, wall-clock time)` in ms.
    fn show(moments: &[(u64, f64)], is_playing: bool) -> (String, Option<u64>) {
        let mut scenario = workbench_scenario("leader_election", "raft");
        let crash = Fault::new(Duration(8_000 * MS), "crash");
        scenario.faults.push(Fault { target: Target::Node("leader".to_owned()), ..crash });
        let (mut run, mut shown) = (Experiment::open(&scenario).expect("valid"), None);
        for &(time, wall_ms) in moments {
            run.seek(time * MS);
            shown = Some(next_caption(
                shown,
                narration::caption(&run),
                Moment { now: run.now(), wall_ms, is_playing },
            ));
        }
        let shown = shown.expect("a moment");
        let (text, time) = shown.first_line(run.now());
        (text.to_owned(), time)
    }

    #[test]
    fn a_wait_replaces_the_standing_rule_at_once_and_counts_on() {
        let (text, time) = show(&[(7_900, 0.0), (8_010, 100.0), (8_100, 200.0)], true);
        assert!(text.starts_with("The followers wait to hear from") && time.is_none(), "{text}");
        assert_ne!(text, show(&[(8_010, 100.0)], true).0);
    }

    #[test]
    fn a_wait_that_ends_early_stays_in_the_past_tense_for_three_seconds() {
        assert!(show(&[(8_010, 0.0), (9_900, 2_900.0)], true).0.starts_with("The followers waited"));
        let (text, time) = show(&[(8_010, 0.0), (9_900, 3_100.0)], true);
        assert!(text.contains("becomes the leader") && time.is_some_and(|time| time < 9_000 * MS), "{text}");
    }

    #[test]
    fn trouble_replaces_the_news_that_the_system_copes_at_once() {
        let run = Experiment::open(&workbench_scenario("leader_election", "raft")).expect("valid");
        let [coping, wait] =
            [CaptionKind::Coping, CaptionKind::Wait].map(|kind| Caption { kind, ..narration::caption(&run) });
        let moment = Moment { now: 0, wall_ms: 0.0, is_playing: true };
        let shown = next_caption(Some(next_caption(None, coping, moment)), wait, moment);
        assert_eq!(shown.caption.kind, CaptionKind::Wait);
    }

    #[test]
    fn pausing_or_rewinding_shows_the_current_caption() {
        assert!(show(&[(8_010, 0.0), (9_900, 100.0)], false).0.contains("becomes the leader"));
        assert!(show(&[(8_010, 0.0), (7_900, 100.0)], true).0.starts_with("One leader"));
    }
}
