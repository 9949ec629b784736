//! How wall time becomes virtual time.

use super::speed::{clamp_speed, next_speed, round_speeds};
use crate::run::model::Run;
use crate::shell::model::Toast;
use crate::util::math;

/// No more wall time than this counts for one picture: a tab that was hidden does not leap.
const LONGEST_FRAME_MS: f64 = 100.0;
/// With reduced motion, one event at a time …
const EVENT_MS: f64 = 250.0;
/// … or, where the run has a pace of its own, one still picture.
const STILL_MS: f64 = 700.0;

/// Whether it plays, and how fast.
#[derive(Clone, Debug)]
pub struct Playback {
    /// It plays.
    pub playing: bool,
    /// Simulated seconds per second.
    pub speed: f64,
    /// The run chooses the speed, where its pace is known; otherwise a hand has, or an address, a document, a host.
    pub auto_speed: bool,
    /// No tweening: event by event.
    pub reduced_motion: bool,
    carry: f64,
    waited: f64,
    asked: f64,
    got: f64,
    window: f64,
    ratio: Option<f64>,
    /// The latest picture's work did not come as far as it should have.
    pub lagging: bool,
}

impl Playback {
    /// Standing still at this speed.
    pub fn new(speed: f64) -> Self {
        Self {
            playing: false,
            speed: clamp_speed(speed),
            auto_speed: false,
            reduced_motion: false,
            carry: 0.0,
            waited: 0.0,
            asked: 0.0,
            got: 0.0,
            window: 0.0,
            ratio: None,
            lagging: false,
        }
    }

    /// Standing still at the speed that a document says; without one the run chooses its own, and goes at this one until more is
    /// known.
    pub fn from_document(speed: Option<f64>, usual: f64) -> Self {
        Self { auto_speed: speed.is_none(), ..Self::new(speed.unwrap_or(usual)) }
    }

    /// Where the cursor should be after `wall_ms` more.
    pub fn next_cursor(&mut self, now_ns: u64, wall_ms: f64, end_ns: u64) -> u64 {
        let step = wall_ms.clamp(0.0, LONGEST_FRAME_MS) * 1e6 * self.speed + self.carry;
        let whole = step.floor();
        self.carry = step - whole;
        now_ns.saturating_add(whole as u64).min(end_ns)
    }

    /// Whether one more event is due in reduced motion, or one more still picture.
    pub fn step_due(&mut self, wall_ms: f64, still: bool) -> bool {
        self.waited += wall_ms;
        let due = self.waited >= if still { STILL_MS } else { EVENT_MS };
        if due {
            self.waited = 0.0;
        }
        due
    }

    /// Takes note of how far a picture's work came.
    pub fn record_frame(&mut self, asked_ns: u64, got_ns: u64, wall_ms: f64) {
        self.lagging = got_ns < asked_ns;
        self.asked += asked_ns as f64;
        self.got += got_ns as f64;
        self.window += wall_ms;
        if self.window >= 600.0 {
            let ratio = if self.asked > 0.0 { self.got / self.asked } else { 1.0 };
            self.ratio = (ratio < 0.93).then_some(ratio);
            (self.asked, self.got, self.window) = (0.0, 0.0, 0.0);
        }
    }

    /// Share of the chosen speed that is reached, where it is less than all of it.
    pub fn achieved_fraction(&self) -> Option<f64> {
        self.ratio.filter(|_| self.playing)
    }

    /// Plays or stops.
    pub fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
        self.carry = 0.0;
        self.reset_lag_stats();
    }

    /// A speed by hand.
    pub fn set_speed(&mut self, speed: f64) {
        (self.speed, self.auto_speed) = (clamp_speed(speed), false);
        self.reset_lag_stats();
    }

    /// The speed that another playback had, and who chose it.
    pub fn copy_speed_from(&mut self, before: &Self) {
        (self.speed, self.auto_speed) = (before.speed, before.auto_speed);
    }

    /// What the run's own pace has come to, as one would say it: the nearest round speed.
    pub fn display_auto_speed(&mut self, speed: f64) {
        let far = |round: &f64| math::log10(round / speed).abs();
        if let Some(near) = round_speeds().min_by(|a, b| far(a).total_cmp(&far(b))) {
            self.speed = near;
        }
    }

    fn reset_lag_stats(&mut self) {
        (self.asked, self.got, self.window, self.ratio) = (0.0, 0.0, 0.0, None);
        self.lagging = false;
    }

    /// The next speed of 1, 2, 5, 10 … up or down.
    pub fn step_speed(&mut self, up: bool) {
        self.set_speed(next_speed(self.speed, up));
    }
}

/// What a hand does to time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PlaybackMsg {
    /// Play or pause.
    TogglePlay,
    /// One event on or back.
    StepEvent { forward: bool },
    /// To an instant (ns).
    Seek(u64),
    /// To an instant (ns), and stop there.
    PauseAt(u64),
    /// So much on or back (ns), and stop there.
    PauseAndSeekBy(i64),
    /// So much on or back (ns); what plays goes on.
    SeekBy(i64),
    /// To the next thing worth seeing, or the previous one.
    JumpToLandmark { forward: bool },
    /// A speed (simulated seconds per second).
    SetSpeed(f64),
    /// The next round speed, up or down.
    StepSpeed { faster: bool },
    /// The run chooses its speed, or the one that it has now stays.
    SetAutoSpeed(bool),
    /// To the story's next moment, or the one before.
    JumpToMoment { forward: bool },
    /// The playhead is being dragged, or was let go: the time line keeps its length meanwhile.
    SetScrubbing(bool),
}

impl Run {
    /// Moves time. What a jump leads to in the run beside this one is said, since no panel shows it.
    pub fn update_playback(&mut self, msg: PlaybackMsg) -> Option<Toast> {
        if let PlaybackMsg::SetScrubbing(held) = msg {
            self.timeline_frozen = held;
        }
        let session = self.session.as_mut()?;
        match msg {
            PlaybackMsg::TogglePlay => session.toggle_play(),
            PlaybackMsg::StepEvent { forward } => session.step(forward),
            PlaybackMsg::Seek(to) => session.seek(to),
            PlaybackMsg::PauseAt(to) => {
                session.playback.set_playing(false);
                session.seek(to);
            }
            PlaybackMsg::PauseAndSeekBy(by) | PlaybackMsg::SeekBy(by) => {
                if matches!(msg, PlaybackMsg::PauseAndSeekBy(_)) {
                    session.playback.set_playing(false);
                }
                // A key that is held down goes on from where the last press is still on its way to.
                let to = session.seek_target.unwrap_or(session.now()).saturating_add_signed(by);
                session.seek(to);
            }
            PlaybackMsg::JumpToLandmark { forward } => {
                session.jump_to_landmark(forward);
                // Only what is there can be asked: the part that compares is.
                let words = session.second_run().and_then(|_| session.second_run_finding_at_cursor());
                return words.map(|words| Toast::notice(words, 12_000.0));
            }
            PlaybackMsg::SetSpeed(speed) => session.playback.set_speed(speed),
            PlaybackMsg::StepSpeed { faster: up } => session.playback.step_speed(up),
            PlaybackMsg::SetAutoSpeed(own) => session.playback.auto_speed = own,
            PlaybackMsg::JumpToMoment { forward } => session.jump_to_moment(forward),
            PlaybackMsg::SetScrubbing(_) => {}
        }
        None
    }

    /// To an instant (ns), and stops there.
    pub fn pause_at(&mut self, time: u64) {
        self.update_playback(PlaybackMsg::PauseAt(time));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playback::speed::{default_for_latency, from_slider, to_slider};

    #[test]
    fn wall_time_becomes_virtual_time_without_loss() {
        let mut playback = Playback::new(0.001);
        let mut now = 0;
        for _ in 0..1000 {
            now = playback.next_cursor(now, 16.6667, u64::MAX);
        }
        // 16.667 s of wall time at a thousandth are 16.667 ms; carried fractions are never lost.
        assert!((now as i64 - 16_666_700).abs() <= 1, "{now}");
    }

    #[test]
    fn a_hidden_tab_does_not_leap_and_the_end_is_the_end() {
        let mut playback = Playback::new(1.0);
        assert_eq!(playback.next_cursor(0, 60_000.0, u64::MAX), 100_000_000);
        assert_eq!(playback.next_cursor(0, 60.0, 5), 5);
    }

    #[test]
    fn speeds_move_in_round_steps() {
        let mut playback = Playback::new(0.1);
        playback.step_speed(true);
        assert!((playback.speed - 0.2).abs() < 1e-9);
        playback.step_speed(false);
        playback.step_speed(false);
        assert!((playback.speed - 0.05).abs() < 1e-9);
        playback.set_speed(f64::NAN);
        assert!((playback.speed - 1.0).abs() < 1e-9);
        for speed in round_speeds() {
            assert!((from_slider(to_slider(speed)) - speed).abs() < 1e-9, "{speed}");
        }
    }

    #[test]
    fn a_slow_engine_is_admitted() {
        let mut playback = Playback::new(1.0);
        playback.set_playing(true);
        for _ in 0..50 {
            playback.record_frame(16_000_000, 6_400_000, 16.0);
        }
        assert!((playback.achieved_fraction().unwrap_or(1.0) - 0.4).abs() < 1e-6);
        playback.set_playing(false);
        assert_eq!(playback.achieved_fraction(), None);
    }

    #[test]
    fn manual_speed_turns_off_auto_speed() {
        let mut playback = Playback { auto_speed: true, ..Playback::new(0.05) };
        playback.display_auto_speed(0.0137);
        assert!(playback.auto_speed && (playback.speed - 0.01).abs() < 1e-9, "{}", playback.speed);
        playback.step_speed(true);
        assert!(!playback.auto_speed && (playback.speed - 0.02).abs() < 1e-9, "{}", playback.speed);
    }

    #[test]
    fn the_first_speed_suits_the_network() {
        assert!((default_for_latency(10_000_000) - 0.05).abs() < 1e-9);
        assert!((default_for_latency(50_000_000) - 0.2).abs() < 1e-9);
    }
}
