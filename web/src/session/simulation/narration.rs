//! Follows a story's moments: the current caption, stepping between moments, and the time to read each one.

use netsplit_lab::scenario::{Ending, Scenario, Spotlight};
use netsplit_lab::teach::story::{opening_time, reading_seconds};
use netsplit_lab::{Nanos, gallery};

use super::Session;
use super::lookahead::{Lookahead, MomentCue};
use super::playback::Direction;
use super::speed::default_for_latency;
use crate::session::settings::distributions;

/// The state of a story's playback.
#[derive(Default)]
pub struct Narration {
    /// Whether the captions are on screen. Playback ignores the moments otherwise.
    pub is_visible: bool,
    /// Whether the story is being written. Its links and files then open at its start, and at its own pace.
    pub is_edited: bool,
    /// The time of the moment at which playback last rested.
    rested_at: Option<Nanos>,
    /// The remaining length of that rest (wall-clock ms).
    reading_ms_left: f64,
    /// Whether the user has been given control at the cursor's position.
    turn_taken: bool,
    /// Whether the user had already changed the story's run when this session was opened.
    pub(super) opened_changed: bool,
}

impl Session {
    /// Returns the moment whose caption is on screen.
    pub fn current_moment(&self) -> Option<MomentCue> {
        self.lookahead.as_ref()?.current_moment(self.now())
    }

    /// Returns what the stage emphasizes for the current moment.
    pub fn spotlight(&self) -> Option<Spotlight> {
        // Between moments, an author needs to see everything.
        if self.narration.is_edited && self.moment_at_cursor().is_none() {
            return None;
        }
        self.scenario.spotlight(self.current_moment()?.index)
    }

    /// Returns whether the run stands still at a moment. Only then is a callout shown, because it describes the
    /// picture beside it, and may be false at any other time.
    pub fn is_at_moment(&self) -> bool {
        self.moment_at_cursor().is_some() && (!self.playback.playing || self.is_resting())
    }

    /// Returns the time of the caption's moment, if the cursor has moved past it.
    pub fn past_moment_time(&self) -> Option<Nanos> {
        self.lookahead.as_ref()?.moment_before(self.now()).filter(|_| self.moment_at_cursor().is_none())
    }

    /// Returns the story's conclusion, unless the user has changed the events that it describes.
    pub fn ending(&self) -> Option<&Ending> {
        let ending = self.scenario.ending.as_deref()?;
        self.has_original_timeline(self.branches.current().document()).then_some(ending)
    }

    /// Returns whether the user has changed the faults or settings of the run that the captions describe.
    pub fn differs_from_story(&self) -> bool {
        self.narration.opened_changed || !self.has_original_timeline(self.branches.current().document())
    }

    /// Recognizes a gallery story that was changed before it was saved or linked, by its missing ending.
    pub fn detect_changed_story(&mut self) {
        // A link loses the story's id if it has any text of its own, such as edited notes.
        let original = || match &self.scenario.view.story {
            Some(id) => gallery::document(id),
            None => gallery::document_with_title(&self.scenario.title),
        };
        self.narration.opened_changed |= self.scenario.ending.is_none()
            && (!self.scenario.has_questions() || self.scenario.asks_predictions())
            && original().is_some_and(|document| document.contains("\"ending\":"));
    }

    /// Pauses and moves to the story's next or previous moment. The end of the run follows the last moment.
    pub fn jump_to_moment(&mut self, direction: Direction) {
        let (now, end) = (self.seek_target.unwrap_or(self.now()), self.duration());
        if self.lookahead.is_none() {
            self.advance_lookahead(0.0, || 0.0);
        }
        let Some(lookahead) = self.lookahead.as_mut() else { return };
        let target = match direction {
            Direction::Forward => lookahead.find_moment_after(now).unwrap_or(end),
            Direction::Backward => lookahead.moment_before(now).unwrap_or(lookahead.start_time().min(now)),
        };
        self.playback.set_playing(false);
        self.seek(target);
    }

    /// Pauses and returns to the start of the story.
    pub fn rewind_story(&mut self) {
        self.playback.set_playing(false);
        self.seek(self.lookahead.as_ref().map_or(0, Lookahead::start_time));
    }

    /// Like [`Self::rewind_story`], but goes back further if a fault has begun by then. A replay's first moment
    /// is often in the middle of an outage.
    pub fn rewind_before_faults(&mut self) {
        self.rewind_story();
        let story_start = self.seek_target.unwrap_or(self.now());
        let first_fault = self.scenario.faults.iter().map(|fault| fault.at.nanos()).min();
        if let Some(time) = first_fault.filter(|time| *time <= story_start) {
            self.seek(opening_time(time));
        }
    }

    /// Limits a frame's target to the next moment, so that playback shows the picture that its caption describes.
    pub(super) fn limit_to_next_moment(&self, target: u64) -> u64 {
        match &self.lookahead {
            Some(lookahead) if self.narration.is_visible => {
                lookahead.moment_after(self.now()).map_or(target, |time| time.min(target))
            }
            _ => target,
        }
    }

    /// Spends a frame of `wall_ms` on reading, if the cursor is at a moment. Returns whether playback has to wait.
    pub(super) fn rest_at_moment(&mut self, wall_ms: f64) -> bool {
        let now = self.now();
        let index = self.moment_at_cursor().filter(|_| self.narration.is_visible && self.playback.auto_speed);
        let Some(index) = index else {
            self.narration.rested_at = None;
            return false;
        };
        if self.narration.rested_at != Some(now) {
            self.narration.rested_at = Some(now);
            self.narration.reading_ms_left = self.reading_ms(index);
        }
        self.narration.reading_ms_left -= wall_ms;
        self.narration.reading_ms_left > 0.0
    }

    /// Skips the rest at the cursor, because a user who presses play has finished reading.
    pub(super) fn skip_rest(&mut self) {
        (self.narration.rested_at, self.narration.reading_ms_left) = (Some(self.now()), 0.0);
    }

    /// Returns whether playback is waiting for the user to read a caption.
    pub fn is_resting(&self) -> bool {
        let Narration { rested_at, reading_ms_left, .. } = self.narration;
        self.playback.playing && rested_at == Some(self.now()) && reading_ms_left > 0.0
    }

    /// Returns the time that playback rests at all moments together, in seconds.
    pub fn reading_seconds(&self) -> f64 {
        let moments = self.lookahead.iter().flat_map(Lookahead::moments);
        moments.map(|(index, _)| self.reading_ms(index)).sum::<f64>() / 1e3
    }

    /// Returns how long playback rests at a moment.
    pub fn reading_ms(&self, moment_index: usize) -> f64 {
        1e3 * reading_seconds(self.scenario.moments.get(moment_index).map_or("", |moment| &moment.text))
    }

    /// Returns the index of the moment whose time is exactly the cursor's.
    pub fn moment_at_cursor(&self) -> Option<usize> {
        let (index, _) = self.lookahead.as_ref()?.moments().rfind(|(_, time)| *time == self.now())?;
        Some(index)
    }

    /// Pauses if the cursor has just reached the last moment of a tutorial, where the user takes over. Returns
    /// whether it has.
    pub fn take_turn(&mut self) -> bool {
        let is_at_turn = has_guided_steps(&self.scenario)
            && self.moment_at_cursor().is_some_and(|index| index + 1 == self.scenario.moments.len());
        let is_new = is_at_turn && !self.narration.turn_taken;
        self.narration.turn_taken = is_at_turn;
        if is_new {
            self.playback.set_playing(false);
            // The story's own pace would now hurry to the end of the run.
            self.playback.set_speed(self.slow_motion_speed());
        }
        is_new
    }

    /// Returns the speed at which single messages can be followed.
    fn slow_motion_speed(&self) -> f64 {
        default_for_latency(distributions::typical_value(&self.scenario.network.latency))
    }

    /// Returns to automatic speed if playback is in slow motion, in which a restarted run would take minutes to get anywhere.
    pub fn leave_slow_motion(&mut self) {
        if self.playback.speed < 1.0 && self.playback.speed <= self.slow_motion_speed() {
            self.playback.auto_speed = true;
        }
    }
}

/// Returns whether the scenario has guided steps, which are plain lines of text. Interactive lessons have
/// objects as steps (see `course::model`).
pub fn has_guided_steps(scenario: &Scenario) -> bool {
    let steps = scenario.lesson.as_ref().and_then(|lesson| lesson.get("steps")?.as_array());
    steps.is_some_and(|steps| steps.iter().any(|step| step.is_string()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::session::navigation::request::{OpenRequest, from_json};

    const FRAME_MS: f64 = 20.0;
    const SECOND: u64 = 1_000_000_000;

    fn open(steps: &[&str]) -> Session {
        let document = json!({
            "version": 1, "duration": "4s", "system": "raft", "lesson": {"steps": steps},
            "faults": [{"at": "2s", "kind": "crash", "node": "n1"}],
            "moments": [
                {"at": "1s", "text": "All is well.", "subjects": ["n1"], "callout": "Still up"},
                {"when": {"event": "fault"}, "text": "n1 has crashed."},
                {"at": "3s", "text": "The others go on."},
            ],
            "ending": {"headline": "It survived", "cause": "A majority was left."},
        });
        let OpenRequest::Scenario(scenario) = from_json(&document.to_string(), "") else { panic!("invalid") };
        let mut session = Session::open(*scenario).expect("valid");
        session.seek_to_story_start(f64::MAX, || 0.0);
        session.narration.is_visible = true;
        session
    }

    fn tick(session: &mut Session) {
        session.tick(FRAME_MS, f64::MAX, || 0.0);
    }

    fn step(session: &mut Session, direction: Direction) -> u64 {
        session.jump_to_moment(direction);
        tick(session);
        session.now()
    }

    #[test]
    fn steps_land_on_each_moment_after_all_its_events() {
        let mut session = open(&[]);
        assert_eq!(step(&mut session, Direction::Forward), SECOND);
        assert_eq!(step(&mut session, Direction::Forward), 2 * SECOND);
        assert_eq!(session.active_faults(), [0]);
        let events = session.event_count();
        assert_eq!([(); 2].map(|()| step(&mut session, Direction::Forward)), [3 * SECOND, 4 * SECOND]);
        assert_eq!([(); 2].map(|()| step(&mut session, Direction::Backward)), [3 * SECOND, 2 * SECOND]);
        assert_eq!((session.event_count(), session.current_moment().map(|cue| cue.index)), (events, Some(1)));
    }

    #[test]
    fn playback_rests_at_each_moment() {
        let mut session = open(&[]);
        session.advance_lookahead(f64::MAX, || 0.0);
        session.toggle_play();
        let mut rested_ms = [0.0; 4];
        while !session.finished() {
            tick(&mut session);
            if session.is_resting() {
                assert_eq!(session.now() % SECOND, 0);
                rested_ms[(session.now() / SECOND) as usize] += FRAME_MS;
            }
        }
        assert!(rested_ms[1..].iter().all(|ms| *ms >= 2_000.0 - FRAME_MS), "{rested_ms:?}");
    }

    #[test]
    fn a_callout_is_shown_only_while_the_run_stands_at_its_moment() {
        for (auto_speed, expected) in [(true, &[1, 2, 3][..]), (false, &[])] {
            let mut session = open(&[]);
            session.advance_lookahead(f64::MAX, || 0.0);
            session.playback.set_speed(1.0);
            session.playback.auto_speed = auto_speed;
            session.toggle_play();
            let mut times = Vec::new();
            while !session.finished() {
                times.extend(session.is_at_moment().then(|| session.now()));
                tick(&mut session);
            }
            times.dedup();
            assert_eq!(times, Vec::from_iter(expected.iter().map(|seconds| seconds * SECOND)));
            assert_eq!(session.past_moment_time(), Some(3 * SECOND));
            step(&mut session, Direction::Backward);
            assert!(session.is_at_moment() && session.past_moment_time().is_none());
        }
    }

    #[test]
    fn a_tutorial_hands_over_once_at_its_last_moment() {
        let mut session = open(&["Type a command."]);
        session.advance_lookahead(f64::MAX, || 0.0);
        session.toggle_play();
        while !session.take_turn() && !session.finished() {
            tick(&mut session);
        }
        assert!(session.now() == 3 * SECOND && !session.playback.playing && !session.take_turn());
    }

    #[test]
    fn a_command_sent_while_paused_plays_until_its_reply_and_voids_the_ending() {
        let mut session = open(&[]);
        step(&mut session, Direction::Forward);
        assert!(session.ending().is_some());
        session.send_command("put x 1", "n2").expect("a valid command");
        while session.playback.playing {
            tick(&mut session);
        }
        assert!(session.console_replies().len() == 1 && session.now() < 2 * SECOND, "{}", session.now());
        assert_eq!(session.ending(), None);
        assert_eq!(Session::open(session.document()).expect("valid").ending(), None);
    }

    #[test]
    fn a_changed_setting_voids_the_ending_and_keeps_the_spotlights() {
        let session = open(&[]);
        assert!(session.reopen_with(&mut |_| {}).expect("valid").ending().is_some());
        let changed = session.reopen_with(&mut |scenario| scenario.workload.clients += 1).expect("valid");
        assert_eq!(changed.ending(), None);
        assert!(changed.differs_from_story() && !session.differs_from_story());
        assert_eq!(changed.scenario.spotlight(0).expect("a moment").callout, "Still up");
    }
}
