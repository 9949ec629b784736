//! The playback state, which converts wall-clock time to simulated time.

use super::speed::{clamp_speed, next_faster, next_slower, round_speeds};
use crate::ui::util::math;

/// The most wall-clock time that counts for one frame, so that a hidden tab does not jump ahead when it
/// returns.
const MAX_FRAME_MS: f64 = 100.0;
/// With reduced motion, the interval between events.
const EVENT_INTERVAL_MS: f64 = 250.0;
/// With reduced motion, the interval between still frames.
const STILL_INTERVAL_MS: f64 = 700.0;
/// The wall-clock time over which the achieved speed is averaged.
const LAG_WINDOW_MS: f64 = 600.0;
/// The fraction of the chosen speed below which the lag is reported.
const LAG_THRESHOLD: f64 = 0.93;

/// Whether the run is playing, how fast, and whether the simulation keeps up.
#[derive(Clone, Debug)]
pub struct Playback {
    pub playing: bool,
    /// Simulated seconds per wall-clock second.
    pub speed: f64,
    /// Whether the speed is chosen by the lookahead, a copy of the run that simulates ahead of the cursor. It
    /// is off once the user, a link or the host page sets a speed.
    pub auto_speed: bool,
    /// The factor by which the range of speeds is shifted for this system. It is 1, except for a slow system
    /// such as Bitcoin, whose runs last hours or weeks.
    pub scale: f64,
    /// Whether playback moves in discrete steps instead of animating.
    pub reduced_motion: bool,
    /// The fraction of a nanosecond left over from the previous frame.
    carry_ns: f64,
    /// With reduced motion, the wall-clock time since the last step.
    since_step_ms: f64,
    /// The simulated time that frames requested in the current lag window.
    window_requested_ns: f64,
    /// The simulated time that those frames covered.
    window_achieved_ns: f64,
    /// The wall-clock length of the current lag window.
    window_ms: f64,
    /// The result of the last lag window, if it was below [`LAG_THRESHOLD`].
    achieved_fraction: Option<f64>,
    /// Whether the latest frame ran out of time before it reached its target.
    pub lagging: bool,
}

impl Playback {
    /// Creates a paused playback with a fixed speed.
    pub fn new(speed: f64) -> Self {
        Self {
            playing: false,
            speed: clamp_speed(speed),
            auto_speed: false,
            scale: 1.0,
            reduced_motion: false,
            carry_ns: 0.0,
            since_step_ms: 0.0,
            window_requested_ns: 0.0,
            window_achieved_ns: 0.0,
            window_ms: 0.0,
            achieved_fraction: None,
            lagging: false,
        }
    }

    /// Creates a paused playback with a document's speed. Without one, the speed is automatic, and
    /// `default_speed` applies until the lookahead has a result. `scale` shifts the range of speeds.
    pub fn from_document(speed: Option<f64>, default_speed: f64, scale: f64) -> Self {
        let mut playback = Self { scale, ..Self::new(default_speed) };
        playback.set_speed(speed.unwrap_or(default_speed));
        Self { auto_speed: speed.is_none(), ..playback }
    }

    /// Returns the cursor position after `wall_ms` of playback from `now_ns`, capped at `end_ns`.
    pub fn next_cursor(&mut self, now_ns: u64, wall_ms: f64, end_ns: u64) -> u64 {
        let step = wall_ms.clamp(0.0, MAX_FRAME_MS) * 1e6 * self.speed + self.carry_ns;
        let whole = step.floor();
        self.carry_ns = step - whole;
        now_ns.saturating_add(whole as u64).min(end_ns)
    }

    /// With reduced motion, returns the time of the next still frame at the chosen speed.
    pub fn next_still(&self, now_ns: u64, end_ns: u64) -> u64 {
        now_ns.saturating_add((STILL_INTERVAL_MS * 1e6 * self.speed).ceil() as u64).min(end_ns)
    }

    /// With reduced motion, returns whether it is time for the next event or still frame.
    pub fn step_due(&mut self, wall_ms: f64, shows_stills: bool) -> bool {
        self.since_step_ms += wall_ms;
        let due = self.since_step_ms >= if shows_stills { STILL_INTERVAL_MS } else { EVENT_INTERVAL_MS };
        if due {
            self.since_step_ms = 0.0;
        }
        due
    }

    /// Records how much simulated time a frame requested and how much it covered.
    pub fn record_frame(&mut self, requested_ns: u64, achieved_ns: u64, wall_ms: f64) {
        self.lagging = achieved_ns < requested_ns;
        self.window_requested_ns += requested_ns as f64;
        self.window_achieved_ns += achieved_ns as f64;
        self.window_ms += wall_ms;
        if self.window_ms >= LAG_WINDOW_MS {
            let fraction = if self.window_requested_ns > 0.0 {
                self.window_achieved_ns / self.window_requested_ns
            } else {
                1.0
            };
            self.achieved_fraction = (fraction < LAG_THRESHOLD).then_some(fraction);
            self.restart_lag_window();
        }
    }

    /// Returns the fraction of the chosen speed that playback achieves, or `None` if it keeps up or is
    /// paused.
    pub fn achieved_fraction(&self) -> Option<f64> {
        self.achieved_fraction.filter(|_| self.playing)
    }

    pub fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
        self.carry_ns = 0.0;
        self.reset_lag_stats();
    }

    /// Sets a fixed speed and turns off automatic speed.
    pub fn set_speed(&mut self, speed: f64) {
        self.speed = clamp_speed(speed / self.scale) * self.scale;
        self.auto_speed = false;
        self.reset_lag_stats();
    }

    /// Copies the speed, and whether it is automatic, unless the other system has a different range of speeds.
    pub fn copy_speed_from(&mut self, other: &Self) {
        if self.scale.total_cmp(&other.scale).is_eq() {
            (self.speed, self.auto_speed) = (other.speed, other.auto_speed);
        }
    }

    /// Displays an automatic speed as the nearest round speed.
    pub fn set_rounded_auto_speed(&mut self, speed: f64) {
        if self.scale > 1.0 {
            // A slow system is rounded to one significant digit instead. Bitcoin mines a block every 600 seconds,
            // so a speed of 600 shows one block a second, and the nearest round speed, 500, would not.
            let unit = math::pow(10.0, math::log10(speed).floor());
            self.speed = (speed / unit).round() * unit;
            return;
        }
        let distance = |round: &f64| math::log10(round / speed).abs();
        if let Some(nearest) = round_speeds().min_by(|a, b| distance(a).total_cmp(&distance(b))) {
            self.speed = nearest;
        }
    }

    fn restart_lag_window(&mut self) {
        self.window_requested_ns = 0.0;
        self.window_achieved_ns = 0.0;
        self.window_ms = 0.0;
    }

    fn reset_lag_stats(&mut self) {
        self.restart_lag_window();
        self.achieved_fraction = None;
        self.lagging = false;
    }

    /// Switches to the next round speed above the current one.
    pub fn speed_up(&mut self) {
        self.set_speed(next_faster(self.speed / self.scale) * self.scale);
    }

    /// Switches to the next round speed below the current one.
    pub fn slow_down(&mut self) {
        self.set_speed(next_slower(self.speed / self.scale) * self.scale);
    }
}

/// A direction in simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Backward,
}

/// Whether a newly opened run starts to play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlayState {
    Playing,
    Paused,
}

impl PlayState {
    pub fn playing_if(condition: bool) -> Self {
        if condition { Self::Playing } else { Self::Paused }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::simulation::speed::{default_for_latency, from_slider, to_slider};

    #[test]
    fn cursor_accumulates_fractional_nanoseconds() {
        let mut playback = Playback::new(0.001);
        let mut now = 0;
        for _ in 0..1000 {
            now = playback.next_cursor(now, 16.6667, u64::MAX);
        }
        // 16.667 s at a speed of 0.001 is 16.667 ms.
        assert!((now as i64 - 16_666_700).abs() <= 1, "{now}");
    }

    #[test]
    fn cursor_is_capped_by_frame_length_and_end_of_run() {
        let mut playback = Playback::new(1.0);
        assert_eq!(playback.next_cursor(0, 60_000.0, u64::MAX), 100_000_000);
        assert_eq!(playback.next_cursor(0, 60.0, 5), 5);
    }

    #[test]
    fn speeds_move_in_round_steps() {
        let mut playback = Playback::new(0.1);
        playback.speed_up();
        assert!((playback.speed - 0.2).abs() < 1e-9);
        playback.slow_down();
        playback.slow_down();
        assert!((playback.speed - 0.05).abs() < 1e-9);
        playback.set_speed(f64::NAN);
        assert!((playback.speed - 1.0).abs() < 1e-9);
        for speed in round_speeds() {
            assert!((from_slider(to_slider(speed)) - speed).abs() < 1e-9, "{speed}");
        }
    }

    #[test]
    fn lag_is_reported_only_while_playing() {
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
        playback.set_rounded_auto_speed(0.0137);
        assert!(playback.auto_speed && (playback.speed - 0.01).abs() < 1e-9, "{}", playback.speed);
        playback.speed_up();
        assert!(!playback.auto_speed && (playback.speed - 0.02).abs() < 1e-9, "{}", playback.speed);
    }

    #[test]
    fn default_speed_scales_with_latency() {
        assert!((default_for_latency(10_000_000) - 0.05).abs() < 1e-9);
        assert!((default_for_latency(50_000_000) - 0.2).abs() < 1e-9);
    }
}
