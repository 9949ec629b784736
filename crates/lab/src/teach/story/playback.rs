//! The playback speed over the course of a run, with smooth transitions between slow and fast segments.
//!
//! There are two clocks here. *Simulated time* is a `u64` in nanoseconds, and *viewing time* is an `f64` in
//! real seconds. A speed is the number of simulated seconds per second of viewing.
//!
//! A transition looks smooth if the speed changes by a constant factor per second of viewing. Such an
//! exponential curve is a straight line when plotted against simulated time: if ds/dt = k·s and dx/dt = s,
//! then ds/dx = k. A plan therefore stores the speed as a piecewise linear function of simulated time, whose
//! slope is at most 1 / `EASE_SECONDS`.

use netsplit_sim::math;
use netsplit_sim::time::Nanos;
use serde::Serialize;

/// The minimum viewing time in which the speed may rise or fall by a factor of e.
const EASE_SECONDS: f64 = 0.25;

/// The viewing time needed to read a segment's reason.
const MIN_READING_SECONDS: f64 = 1.2;

/// The number of still frames that replace a slow segment for viewers who prefer reduced motion.
const STILLS_PER_SLOW_SEGMENT: u64 = 5;

/// A part of a run that plays at one speed, apart from the transitions at its ends.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Segment {
    /// The start, in simulated time.
    pub from: Nanos,
    /// The end, in simulated time.
    pub to: Nanos,
    /// The peak speed, in simulated seconds per real second.
    pub speed: f64,
    /// Whether the segment shows an important event in slow motion. Other segments play at normal speed or
    /// fast-forward.
    pub slow: bool,
    /// A short reason for the speed, such as "an election".
    #[serde(rename = "why")]
    pub reason: String,
}

/// The playback speed at every point of a run. Times are simulated nanoseconds, and durations are real
/// seconds.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlaybackPlan {
    /// The segments to display. Once the plan is built, only `knots` determines the speed.
    segments: Vec<Segment>,
    /// The corners of the speed curve, in strictly increasing time order.
    knots: Vec<Knot>,
}

/// A point on the speed curve.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Knot {
    time: u64,
    speed: f64,
}

/// A straight piece of the speed curve.
#[derive(Clone, Copy)]
struct Ramp {
    start: Knot,
    end: Knot,
}

impl Ramp {
    fn knot_at(self, time: u64) -> Knot {
        let fraction = (time - self.start.time) as f64 / (self.end.time - self.start.time) as f64;
        Knot { time, speed: self.start.speed + (self.end.speed - self.start.speed) * fraction }
    }

    fn simulated_seconds(self) -> f64 {
        to_seconds(self.end.time - self.start.time)
    }

    /// The integral of 1 / speed over the ramp.
    fn viewing_seconds(self) -> f64 {
        let ratio = self.end.speed / self.start.speed;
        // At a nearly constant speed, the general formula would divide by zero.
        if (ratio - 1.0).abs() < 1e-6 {
            self.simulated_seconds() / self.start.speed
        } else {
            self.simulated_seconds() * math::ln(ratio) / (self.end.speed - self.start.speed)
        }
    }

    /// The simulated seconds that pass in the first `viewing_seconds` of the ramp.
    fn simulated_seconds_after(self, viewing_seconds: f64) -> f64 {
        let slope = (self.end.speed - self.start.speed) / self.simulated_seconds();
        if (slope * viewing_seconds).abs() < 1e-6 {
            self.start.speed * viewing_seconds
        } else {
            self.start.speed * (math::exp(slope * viewing_seconds) - 1.0) / slope
        }
    }
}

fn to_seconds(nanos: u64) -> f64 {
    nanos as f64 / 1e9
}

/// The most that the speed can change within a segment.
fn max_speed_change(segment: &Segment) -> f64 {
    to_seconds(segment.to - segment.from) / EASE_SECONDS
}

/// The speed at each boundary: entry `i` is at the start of segment `i`, and the last entry is at the very
/// end.
fn boundary_speeds(segments: &[Segment]) -> Vec<f64> {
    // A boundary takes the speed of its slower neighbor, so transitions happen in the faster one.
    let mut speeds: Vec<f64> = segments.iter().map(|segment| segment.speed).collect();
    speeds.extend(speeds.last().copied());
    for index in 1..segments.len() {
        speeds[index] = segments[index].speed.min(segments[index - 1].speed);
    }
    // Limit acceleration in a forward pass, and deceleration in a backward pass.
    for (index, segment) in segments.iter().enumerate() {
        speeds[index + 1] = speeds[index + 1].min(speeds[index] + max_speed_change(segment));
    }
    for (index, segment) in segments.iter().enumerate().rev() {
        speeds[index] = speeds[index].min(speeds[index + 1] + max_speed_change(segment));
    }
    speeds
}

impl PlaybackPlan {
    /// Builds the speed curve for contiguous segments. Each becomes a trapezoid: it accelerates from its
    /// entry speed, holds its own speed, and decelerates to its exit speed.
    pub(super) fn new(mut segments: Vec<Segment>) -> Self {
        segments.retain(|segment| segment.to > segment.from);
        let boundary_speeds = boundary_speeds(&segments);
        let mut knots: Vec<Knot> = Vec::new();
        for (index, segment) in segments.iter_mut().enumerate() {
            let entry_speed = boundary_speeds[index];
            let exit_speed = boundary_speeds[index + 1];
            // A short segment peaks where the two transitions meet.
            let reachable_speed = f64::midpoint(entry_speed + exit_speed, max_speed_change(segment));
            segment.speed = segment.speed.min(reachable_speed);
            let transition_length =
                |edge_speed: f64| ((segment.speed - edge_speed) * EASE_SECONDS * 1e9) as u64;
            let plateau_start = segment.from + transition_length(entry_speed);
            let plateau_end = segment.to.saturating_sub(transition_length(exit_speed)).max(plateau_start);
            for knot in [
                Knot { time: segment.from, speed: entry_speed },
                Knot { time: plateau_start, speed: segment.speed },
                Knot { time: plateau_end, speed: segment.speed },
                Knot { time: segment.to, speed: exit_speed },
            ] {
                if knots.last().is_none_or(|previous| previous.time < knot.time) && knot.time <= segment.to {
                    knots.push(knot);
                }
            }
        }
        Self { segments, knots }
    }

    /// Merges each segment into the previous one if it has no reason, has the same reason, or is a fast
    /// segment that ends before its reason can be read.
    pub(super) fn merge_segments(mut self) -> Self {
        let mut merged: Vec<Segment> = Vec::new();
        for segment in std::mem::take(&mut self.segments) {
            let is_unreadable = segment.reason.is_empty()
                || (!segment.slow && self.viewing_seconds(segment.from, segment.to) < MIN_READING_SECONDS);
            let has_same_label =
                |other: &Segment| other.slow == segment.slow && other.reason == segment.reason;
            match merged.last_mut() {
                Some(previous) if is_unreadable || has_same_label(previous) => {
                    previous.to = segment.to;
                    if !previous.slow {
                        previous.speed = previous.speed.max(segment.speed);
                    }
                }
                _ => merged.push(segment),
            }
        }
        self.segments = merged;
        self
    }

    /// Allows splitting and relabeling the segments, which does not affect the speed curve.
    pub(super) fn segments_mut(&mut self) -> &mut Vec<Segment> {
        &mut self.segments
    }

    /// The segments, in time order and without gaps.
    pub fn segments(&self) -> &[Segment] {
        &self.segments
    }

    /// The segment that contains `time`, or the last segment if `time` is past the end.
    pub fn segment_at(&self, time: u64) -> Option<&Segment> {
        let index = self.segments.partition_point(|segment| segment.to <= time);
        self.segments.get(index).or(self.segments.last())
    }

    /// The piece of the speed curve from `time` to the next knot.
    fn ramp_from(&self, time: u64) -> Option<Ramp> {
        let next = self.knots.partition_point(|knot| knot.time <= time);
        let ramp = Ramp { start: *self.knots.get(next.checked_sub(1)?)?, end: *self.knots.get(next)? };
        Some(Ramp { start: ramp.knot_at(time), ..ramp })
    }

    /// The speed at `time`, in simulated seconds per real second. Returns `None` outside the plan.
    pub fn speed(&self, time: u64) -> Option<f64> {
        self.ramp_from(time).map(|ramp| ramp.start.speed)
    }

    /// The real seconds that playback takes between two simulated times.
    pub fn viewing_seconds(&self, from: u64, to: u64) -> f64 {
        let mut time = from;
        let mut total = 0.0;
        while time < to
            && let Some(mut ramp) = self.ramp_from(time)
        {
            if ramp.end.time > to {
                ramp.end = ramp.knot_at(to);
            }
            total += ramp.viewing_seconds();
            time = ramp.end.time;
        }
        total
    }

    /// The simulated time that playback reaches `seconds` after `from`. It stops at the end of the plan.
    pub fn time_after(&self, from: u64, seconds: f64) -> u64 {
        let mut time = from;
        let mut remaining_seconds = seconds;
        while let Some(ramp) = self.ramp_from(time) {
            let ramp_seconds = ramp.viewing_seconds();
            if ramp_seconds > remaining_seconds {
                let elapsed = (ramp.simulated_seconds_after(remaining_seconds) * 1e9) as u64;
                // Advance by at least 1 ns, so that playback never gets stuck.
                return (time + elapsed.max(1)).min(ramp.end.time);
            }
            time = ramp.end.time;
            remaining_seconds -= ramp_seconds;
        }
        time
    }

    /// The time of the next still frame, for viewers who prefer reduced motion. A slow segment takes five
    /// frames, and any other segment is skipped in one.
    pub fn next_still(&self, now: u64) -> u64 {
        let next = match self.segment_at(now) {
            Some(segment) if segment.slow => {
                (now + (segment.to - segment.from) / STILLS_PER_SLOW_SEGMENT).min(segment.to)
            }
            Some(segment) => segment.to,
            None => now,
        };
        next.max(now + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a plan from `(simulated seconds, speed)` pairs.
    fn build_plan(lengths_and_speeds: &[(f64, f64)]) -> PlaybackPlan {
        let mut from = 0;
        let next_segment = |(length, speed): &(f64, f64)| {
            let to = from + (length * 1e9) as u64;
            let segment = Segment { from, to, speed: *speed, ..Segment::default() };
            from = to;
            segment
        };
        PlaybackPlan::new(lengths_and_speeds.iter().map(next_segment).collect())
    }

    #[test]
    fn the_speed_changes_gradually_from_frame_to_frame() {
        const FRAME_SECONDS: f64 = 1.0 / 60.0;
        let plan =
            build_plan(&[(2.0, 20.0), (0.03, 0.01), (0.1, 5.0), (0.05, 0.02), (60.0, 100.0), (0.01, 0.5)]);
        let end = plan.segments().last().map_or(0, |last| last.to);
        let max_factor = math::exp(FRAME_SECONDS / EASE_SECONDS) * 1.001;
        let mut now = 0;
        let mut frames = 0;
        let mut previous = plan.speed(0).expect("the plan starts at 0");
        while now < end {
            now = plan.time_after(now, FRAME_SECONDS);
            frames += 1;
            let speed = plan.speed(now).unwrap_or(previous);
            let factor = (speed / previous).max(previous / speed);
            assert!(factor <= max_factor, "the speed jumps from {previous} to {speed} at {now}");
            let peak = plan.segment_at(now).map_or(0.0, |segment| segment.speed);
            assert!(speed <= peak * 1.000_001, "{speed} exceeds the segment's speed of {peak}");
            previous = speed;
        }
        let total = plan.viewing_seconds(0, end);
        assert!((total - f64::from(frames) * FRAME_SECONDS).abs() < 0.05, "{total} s in {frames} frames");
        // Transitions do not shorten the slow segments.
        assert!(plan.viewing_seconds(2_000_000_000, 2_030_000_000) >= 2.0);
    }

    #[test]
    fn stills_step_through_slow_segments_and_skip_the_others() {
        let mut plan = build_plan(&[(2.0, 20.0), (0.05, 0.01), (8.0, 5.0)]);
        plan.segments[1].slow = true;
        let mut now = 0;
        let mut stills_ms = Vec::new();
        while now < 10_050_000_000 {
            now = plan.next_still(now);
            stills_ms.push(now / 1_000_000);
        }
        assert_eq!(stills_ms, [2000, 2010, 2020, 2030, 2040, 2050, 10050]);
    }

    #[test]
    fn a_single_segment_plays_at_constant_speed() {
        let plan = build_plan(&[(10.0, 2.0)]);
        assert!((plan.viewing_seconds(0, 10_000_000_000) - 5.0).abs() < 1e-9);
        assert_eq!(plan.time_after(1_000_000_000, 1.5), 4_000_000_000);
        assert_eq!(plan.time_after(9_000_000_000, 1.5), 10_000_000_000);
        assert_eq!((plan.speed(10_000_000_000), PlaybackPlan::default().speed(3)), (None, None));
    }
}
