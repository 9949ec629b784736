//! How fast a run is played: stretches with a speed and a reason, and a way from each speed to the next that the eye can
//! follow.
//!
//! A speed that changes by the same factor in every second of watching is a straight line over simulated time: who plays at
//! s seconds a second comes by s seconds a second further, and so do the changes. Speeds are therefore points that are joined
//! by lines, none of them steeper than 1 / [`EASE`].

use netsplit_sim::math;
use serde::Serialize;

/// So many seconds of watching it takes at least until the speed is e times what it was, or a part of it.
const EASE: f64 = 0.25;

/// Nobody reads a reason in less time (s).
const BRIEF: f64 = 1.2;

/// Still pictures of a slow stretch.
const STILLS: u64 = 5;

/// A part of a run that is played at one speed, but for the way to it and from it.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Segment {
    /// From (ns).
    pub from: u64,
    /// To (ns).
    pub to: u64,
    /// The greatest speed in it: simulated seconds in a second.
    pub speed: f64,
    /// Something is decided in it, and it is slow for that; otherwise it hurries to what comes, or goes on as usual.
    pub slow: bool,
    /// Why, in a few words ("an election").
    pub why: String,
}

/// How a run is played.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PlaybackPlan {
    stretches: Vec<Segment>,
    /// Instants (ns) and the speeds there; between them it changes steadily.
    knots: Vec<(u64, f64)>,
}

fn seconds(nanos: u64) -> f64 {
    nanos as f64 / 1e9
}

/// How long it takes to watch a line from one speed to another over so many simulated seconds (s).
fn watch(length: f64, from: f64, to: f64) -> f64 {
    let change = to / from - 1.0;
    if change.abs() < 1e-6 { length / from } else { length * math::ln(to / from) / (to - from) }
}

impl PlaybackPlan {
    /// Of stretches that follow one another without a gap.
    pub(super) fn new(mut stretches: Vec<Segment>) -> Self {
        stretches.retain(|stretch| stretch.to > stretch.from);
        // The speeds where two of them meet: as far as the slower one can be left, or reached, from each side.
        let mut meet: Vec<f64> = stretches.iter().map(|stretch| stretch.speed).collect();
        meet.extend(meet.last().copied());
        for at in 1..stretches.len() {
            meet[at] = stretches[at].speed.min(stretches[at - 1].speed);
        }
        let reach = |stretch: &Segment| seconds(stretch.to - stretch.from) / EASE;
        for (at, stretch) in stretches.iter().enumerate() {
            meet[at + 1] = meet[at + 1].min(meet[at] + reach(stretch));
        }
        for (at, stretch) in stretches.iter().enumerate().rev() {
            meet[at] = meet[at].min(meet[at + 1] + reach(stretch));
        }
        let mut knots: Vec<(u64, f64)> = Vec::new();
        for (at, stretch) in stretches.iter_mut().enumerate() {
            let (first, last) = (meet[at], meet[at + 1]);
            stretch.speed = stretch.speed.min(f64::midpoint(first + last, reach(stretch)));
            let way = |speed: f64| ((stretch.speed - speed) * EASE * 1e9) as u64;
            let (rise, fall) = (stretch.from + way(first), stretch.to.saturating_sub(way(last)));
            let inner = [(rise, stretch.speed), (fall.max(rise), stretch.speed)];
            for knot in [(stretch.from, first)].into_iter().chain(inner).chain([(stretch.to, last)]) {
                if knots.last().is_none_or(|(before, _)| *before < knot.0) && knot.0 <= stretch.to {
                    knots.push(knot);
                }
            }
        }
        Self { stretches, knots }
    }

    /// The same with fewer stretches: what has no reason, or is over before anybody has read it, belongs to the one before it,
    /// and equal ones are one.
    pub(super) fn merge_segments(mut self) -> Self {
        let mut joined: Vec<Segment> = Vec::new();
        for stretch in std::mem::take(&mut self.stretches) {
            let brief = stretch.why.is_empty()
                || !stretch.slow && self.viewing_seconds(stretch.from, stretch.to) < BRIEF;
            let same = |last: &&mut Segment| brief || (last.slow, &last.why) == (stretch.slow, &stretch.why);
            match joined.last_mut().filter(same) {
                Some(last) => {
                    last.to = stretch.to;
                    last.speed = if last.slow { last.speed } else { last.speed.max(stretch.speed) };
                }
                None => joined.push(stretch),
            }
        }
        self.stretches = joined;
        self
    }

    /// The stretches, to be split or given other reasons. The speeds of the plan do not depend on them any more.
    pub(super) fn segments_mut(&mut self) -> &mut Vec<Segment> {
        &mut self.stretches
    }

    /// The stretches, one after the other.
    #[must_use]
    pub fn segments(&self) -> &[Segment] {
        &self.stretches
    }

    /// The stretch in which an instant lies (ns).
    #[must_use]
    pub fn segment_at(&self, now: u64) -> Option<&Segment> {
        let at = self.stretches.partition_point(|stretch| stretch.to <= now);
        self.stretches.get(at).or(self.stretches.last())
    }

    /// The line on which an instant lies: its ends, as far as they are after the instant.
    fn line(&self, now: u64) -> Option<((u64, f64), (u64, f64))> {
        let next = self.knots.partition_point(|(at, _)| *at <= now);
        let (from, to) = (*self.knots.get(next.checked_sub(1)?)?, *self.knots.get(next)?);
        let share = (now - from.0) as f64 / (to.0 - from.0) as f64;
        Some(((now, from.1 + (to.1 - from.1) * share), to))
    }

    /// Simulated seconds in a second, at an instant (ns); nothing where there is no plan for it.
    #[must_use]
    pub fn speed(&self, now: u64) -> Option<f64> {
        self.line(now).map(|((_, speed), _)| speed)
    }

    /// How long it takes to watch from one instant to another (s).
    #[must_use]
    pub fn viewing_seconds(&self, from: u64, to: u64) -> f64 {
        let (mut now, mut sum) = (from, 0.0);
        while let Some((here, end)) = self.line(now).filter(|_| now < to) {
            let (stop, speed) = if end.0 <= to {
                end
            } else {
                let share = (to - now) as f64 / (end.0 - now) as f64;
                (to, here.1 + (end.1 - here.1) * share)
            };
            sum += watch(seconds(stop - now), here.1, speed);
            now = stop;
        }
        sum
    }

    /// From where somebody watches for so long (s) until an instant (ns); from the start at most.
    #[must_use]
    pub fn time_before(&self, to: u64, seconds_more: f64) -> u64 {
        let (mut early, mut late) = (0, to);
        while late - early > 1_000 {
            let middle = u64::midpoint(early, late);
            *(if self.viewing_seconds(middle, to) > seconds_more { &mut early } else { &mut late }) = middle;
        }
        if early == 0 && self.viewing_seconds(0, to) <= seconds_more { 0 } else { late }
    }

    /// The next instant that is worth a still picture (ns), for who wants nothing to move: on through what is slow in
    /// `STILLS` pictures, and over the rest.
    #[must_use]
    pub fn next_still(&self, now: u64) -> u64 {
        match self.segment_at(now) {
            Some(stretch) if stretch.slow => {
                (now + ((stretch.to - stretch.from) / STILLS).max(1)).min(stretch.to.max(now + 1))
            }
            Some(stretch) => stretch.to.max(now + 1),
            None => now + 1,
        }
    }

    /// Where somebody is who has watched for so long (s) from an instant on (ns); at the end of the plan at most.
    #[must_use]
    pub fn time_after(&self, from: u64, seconds_more: f64) -> u64 {
        let (mut now, mut left) = (from, seconds_more);
        while let Some((here, end)) = self.line(now) {
            let length = seconds(end.0 - now);
            let whole = watch(length, here.1, end.1);
            if whole > left {
                let slope = (end.1 - here.1) / length;
                let gone = if (slope * left).abs() < 1e-6 {
                    here.1 * left
                } else {
                    here.1 * (math::exp(slope * left) - 1.0) / slope
                };
                // Who watches gets on, however slowly.
                return (now + ((gone * 1e9) as u64).max(1)).min(end.0);
            }
            (now, left) = (end.0, left - whole);
        }
        now
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan(parts: &[(f64, f64)]) -> PlaybackPlan {
        let mut from = 0;
        let stretch = |(length, speed): &(f64, f64)| {
            let to = from + (length * 1e9) as u64;
            let stretch = Segment { from, to, speed: *speed, ..Segment::default() };
            from = to;
            stretch
        };
        PlaybackPlan::new(parts.iter().map(stretch).collect())
    }

    #[test]
    fn speeds_change_by_no_more_than_the_eye_can_follow() {
        let plan = plan(&[(2.0, 20.0), (0.03, 0.01), (0.1, 5.0), (0.05, 0.02), (60.0, 100.0), (0.01, 0.5)]);
        let end = plan.segments().last().map_or(0, |last| last.to);
        let (mut now, mut frames, mut before) = (0, 0, plan.speed(0).expect("planned"));
        while now < end {
            now = plan.time_after(now, 1.0 / 60.0);
            frames += 1;
            let speed = plan.speed(now).unwrap_or(before);
            let most = math::exp(1.0 / 60.0 / EASE) * 1.001;
            assert!(speed / before <= most && before / speed <= most, "{before} {speed} at {now}");
            let wanted = plan.segment_at(now).map_or(0.0, |stretch| stretch.speed);
            assert!(speed <= wanted * 1.000_001, "{speed} {wanted}");
            before = speed;
        }
        let whole = plan.viewing_seconds(0, end);
        assert!((whole - f64::from(frames) / 60.0).abs() < 0.05, "{whole} {frames}");
        // The slow ones are as slow as they were meant to be, and the time for them is there.
        assert!(plan.viewing_seconds(2_000_000_000, 2_030_000_000) >= 2.0);
    }

    #[test]
    fn stills_go_through_what_is_slow_and_over_the_rest() {
        let mut plan = plan(&[(2.0, 20.0), (0.05, 0.01), (8.0, 5.0)]);
        plan.stretches[1].slow = true;
        let (mut now, mut seen) = (0, vec![]);
        while now < 10_050_000_000 {
            now = plan.next_still(now);
            seen.push(now / 1_000_000);
        }
        assert_eq!(seen, [2000, 2010, 2020, 2030, 2040, 2050, 10050]);
    }

    #[test]
    fn one_speed_is_that_speed() {
        let plan = plan(&[(10.0, 2.0)]);
        assert!((plan.viewing_seconds(0, 10_000_000_000) - 5.0).abs() < 1e-9);
        assert_eq!(plan.time_after(1_000_000_000, 1.5), 4_000_000_000);
        assert_eq!(plan.time_after(9_000_000_000, 1.5), 10_000_000_000);
        assert_eq!((plan.speed(10_000_000_000), PlaybackPlan::default().speed(3)), (None, None));
        assert!(plan.time_before(6_000_000_000, 1.0).abs_diff(4_000_000_000) < 10_000);
        assert_eq!(plan.time_before(6_000_000_000, 9.0), 0);
    }
}
