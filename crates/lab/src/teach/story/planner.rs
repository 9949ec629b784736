//! Chooses a playback speed for each part of a run.
//!
//! A *highlight* is an event worth watching, such as a fault or an election. A *moment* is a caption of a
//! story, and a *goal* is the condition that a lesson step waits for. Planning has three steps:
//!
//! 1. Each highlight gets a slow segment, in which the viewer can follow individual messages. A highlight
//!    plays twice as fast each time that it repeats.
//! 2. Fast-forward segments fill the gaps.
//! 3. The segments between two moments are scaled together to fit a budget of viewing time. This leaves time
//!    to read each caption, and keeps the story short.
//!
//! Values of type `u64` are simulated time in nanoseconds. Names that end in `SECONDS` are real viewing time.

use std::ops::Range;

use netsplit_sim::small;

use crate::i18n::text::translate;
use crate::run::experiment::bookmark::OPENING_LEAD;
use crate::run::marks::Period;
use crate::teach::story::goal::GoalTiming;
use crate::teach::story::highlights::Highlight;
use crate::teach::story::playback::{PlaybackPlan, Segment};

// Speeds are defined by how long a typical message takes to cross the screen.
const NORMAL_FLIGHT_SECONDS: f64 = 0.2;
const SLOW_FLIGHT_SECONDS: f64 = 0.5;
const MAX_FLIGHT_SECONDS: f64 = 4.0;

/// A slow segment stops absorbing further highlights once it is this many message delays long.
const MAX_SLOW_SEGMENT_DELAYS: u64 = 12;
/// A highlight that has been shown this many times no longer slows down playback.
const MAX_SHOWINGS: i32 = 5;
/// Speeds within this factor of each other count as equal.
const ROUNDING_TOLERANCE: f64 = 1.001;

/// The target viewing time for the gap before a highlight.
const FAST_FORWARD_SECONDS: f64 = 3.0;
/// The same for a gap in which the clients are idle.
const IDLE_FAST_FORWARD_SECONDS: f64 = 1.0;

/// The time needed to read a moment's caption.
const CAPTION_SECONDS: f64 = 2.5;
const MAX_SECONDS_BETWEEN_MOMENTS: f64 = 12.0;
/// The viewing time from the first moment to the last, which is divided evenly among the gaps between
/// moments.
const STORY_SECONDS: f64 = 76.0;
/// The hard limit on that time. It includes the transitions between speeds at each moment.
const MAX_STORY_SECONDS: f64 = 84.0;

/// Shorter outages are not labeled as such.
const MIN_LABELED_OUTAGE: u64 = 1_000_000_000;

/// The permitted viewing time for a part of the run.
#[derive(Clone, Copy)]
struct Budget {
    min_seconds: f64,
    max_seconds: f64,
}

impl Budget {
    /// The viewer sees this part only after rewinding.
    const BEFORE_OPENING: Self = Self { min_seconds: 0.0, max_seconds: 8.0 };
    const UNTIL_FIRST_MOMENT: Self = Self { min_seconds: 3.0, max_seconds: 4.0 };
    const AFTER_LAST_MOMENT: Self = Self { min_seconds: 0.0, max_seconds: 6.0 };
    const UNTIL_GOAL: Self = Self { min_seconds: 2.0, max_seconds: 9.0 };
    /// The rest of the run after the goal is met, or the whole wait if it never is.
    const NO_GOAL_AHEAD: Self = Self { min_seconds: 10.0, max_seconds: 15.0 };
}

/// A moment of the story whose time is known.
pub(super) struct FoundMoment<'a> {
    pub time: u64,
    pub label: &'a str,
}

/// The facts about a run that the lookahead has collected so far.
pub(super) struct PlanInput<'a> {
    /// The highlights, in any order.
    pub highlights: Vec<Highlight>,
    pub moments: Vec<FoundMoment<'a>>,
    /// The number of moments in the scenario, including those not found yet.
    pub moment_count: usize,
    pub goal: Option<GoalTiming>,
    /// Whether the lookahead has covered the whole run.
    pub is_complete: bool,
    /// The duration of the run.
    pub end: u64,
    /// The typical one-way latency between servers.
    pub message_delay: u64,
    /// The mean time between the steps of a slow system, or 0. Normal playback shows one step a second.
    pub step_interval: u64,
    /// Whether no client operation starts or ends between two times.
    pub are_clients_idle: &'a dyn Fn(u64, u64) -> bool,
    pub outages: Vec<Period>,
}

/// The time at which a story opens, given the time of its first moment.
pub fn opening_time(first_moment: u64) -> u64 {
    first_moment.saturating_sub(OPENING_LEAD)
}

/// Plans the playback of a run. A goal is used for pacing only if the scenario has no moments.
pub(super) fn plan(input: &PlanInput<'_>) -> PlaybackPlan {
    let mut segments = input.initial_segments();
    match input.goal {
        Some(goal) if input.moment_count == 0 => input.fit_to_goal(&mut segments, goal),
        _ => input.fit_to_moments(&mut segments),
    }
    let mut plan = PlaybackPlan::new(segments);
    input.label_outages(plan.segments_mut());
    plan.merge_segments()
}

impl PlanInput<'_> {
    /// The speed at which a typical message is on screen for `seconds`, but at most real time.
    fn speed_for_flight(&self, seconds: f64) -> f64 {
        (self.message_delay as f64 / 1e9 / seconds).min(1.0)
    }

    /// The speed at which a slow system takes one step a second.
    fn step_speed(&self) -> f64 {
        self.step_interval as f64 / 1e9
    }

    fn min_speed(&self) -> f64 {
        self.speed_for_flight(MAX_FLIGHT_SECONDS)
    }

    /// Covers the whole run with slow and fast segments, before any budget is applied.
    fn initial_segments(&self) -> Vec<Segment> {
        let mut segments = Vec::new();
        let mut covered_until = 0;
        for slow_segment in self.slow_segments() {
            if slow_segment.from > covered_until {
                segments.push(self.fast_forward(covered_until, slow_segment.from));
            }
            covered_until = slow_segment.to;
            segments.push(slow_segment);
        }
        if covered_until < self.end {
            // A story or lesson step hurries to its end. Any other run continues at normal speed, because the
            // user may want to intervene.
            let is_guided = self.moment_count > 0 || self.goal.is_some();
            segments.push(if is_guided && self.is_complete {
                self.fast_forward(covered_until, self.end)
            } else {
                Segment {
                    from: covered_until,
                    to: self.end,
                    speed: self.speed_for_flight(NORMAL_FLIGHT_SECONDS).max(self.step_speed()),
                    slow: false,
                    reason: translate("pace-usual", &[]),
                }
            });
        }
        segments
    }

    /// The highlights and moments in time order. In a tie the highlight comes first, so that it supplies the
    /// reason.
    fn sorted_highlights(&self) -> Vec<Highlight> {
        let mut highlights = self.highlights.clone();
        for moment in &self.moments {
            let reason =
                if moment.label.is_empty() { translate("pace-moment", &[]) } else { moment.label.to_owned() };
            highlights.push(Highlight { time: moment.time, reason, is_scripted: true });
        }
        small::sort_by_key(&mut highlights, |highlight| highlight.time);
        highlights
    }

    /// The slow segments around the highlights, in time order and without overlaps.
    fn slow_segments(&self) -> Vec<Segment> {
        let mut segments: Vec<Segment> = Vec::new();
        // How often each reason has been shown since the last scripted highlight.
        let mut showings_by_reason: Vec<(String, i32)> = Vec::new();
        for highlight in self.sorted_highlights() {
            if highlight.is_scripted {
                showings_by_reason.clear();
            }
            let counter = showings_by_reason.iter_mut().find(|(reason, _)| *reason == highlight.reason);
            let showings = counter.as_ref().map_or(0, |(_, count)| *count);
            // Double the speed for each earlier showing.
            let speed =
                self.speed_for_flight(SLOW_FLIGHT_SECONDS) * f64::from(1 << showings.min(MAX_SHOWINGS));
            // Slow down from 1.5 message delays before the highlight until 2.5 delays after it.
            let mut from = highlight.time.saturating_sub(self.message_delay * 3 / 2);
            let to = (highlight.time + self.message_delay * 5 / 2).min(self.end);

            // Extend an overlapping segment if it is slow enough and not too long yet.
            if let Some(previous) = segments.last_mut()
                && from <= previous.to
                && previous.speed <= speed * ROUNDING_TOLERANCE
                && previous.to - previous.from < MAX_SLOW_SEGMENT_DELAYS * self.message_delay
            {
                previous.to = previous.to.max(to);
                continue;
            }
            match counter {
                Some((_, count)) => *count += 1,
                None => showings_by_reason.push((highlight.reason.clone(), 1)),
            }
            if showings >= MAX_SHOWINGS {
                continue;
            }
            // If two segments overlap, the slower one gets the shared time.
            if let Some(previous) = segments.last_mut() {
                if speed < previous.speed {
                    previous.to = previous.to.min(from.max(previous.from));
                }
                from = from.max(previous.to);
            }
            if from < to {
                segments.push(Segment { from, to, speed, slow: true, reason: highlight.reason });
            }
        }
        segments
    }

    fn fast_forward(&self, from: u64, to: u64) -> Segment {
        let (seconds, reason_id) = if self.step_interval == 0 && (self.are_clients_idle)(from, to) {
            (IDLE_FAST_FORWARD_SECONDS, "pace-silent")
        } else {
            (FAST_FORWARD_SECONDS, "pace-quiet")
        };
        let mut speed = (to - from) as f64 / 1e9 / seconds;
        // A slow system's steps stay visible, unless a story's budget speeds them up later.
        if self.step_interval > 0 {
            speed = speed.min(self.step_speed());
        }
        let normal_speed = self.speed_for_flight(NORMAL_FLIGHT_SECONDS);
        // A speed close to normal needs no explanation.
        let reason = if speed > 2.0 * normal_speed { translate(reason_id, &[]) } else { String::new() };
        Segment { from, to, speed: speed.max(normal_speed), slow: false, reason }
    }

    /// Applies the budgets for a learner who is waiting for a goal.
    fn fit_to_goal(&self, segments: &mut Vec<Segment>, goal: GoalTiming) {
        let boundaries = [0, goal.from, goal.met_at.unwrap_or(goal.from), self.end];
        let budgets = [Budget::BEFORE_OPENING, Budget::UNTIL_GOAL, Budget::NO_GOAL_AHEAD];
        for boundary in boundaries {
            split_at(segments, boundary);
        }
        for (index, budget) in budgets.into_iter().enumerate() {
            let from = boundaries[index];
            let to = boundaries[index + 1];
            let range = indices_between(segments, from, to);
            // Do not rush through the part that the lookahead has not covered, because it may contain
            // highlights.
            let is_covered = self.is_complete || to < self.end;
            if is_covered && !range.is_empty() {
                fit_to_budget(&mut segments[range], budget, self.min_speed());
            }
        }
    }

    /// Applies the budgets for a story. Does nothing if no moment has been found.
    fn fit_to_moments(&self, segments: &mut Vec<Segment>) {
        let (Some(first), Some(last)) = (self.moments.first(), self.moments.last()) else { return };
        let opening = opening_time(first.time);
        let gap_count = self.moment_count.max(2) - 1;
        let gap_seconds = (STORY_SECONDS / gap_count as f64).min(MAX_SECONDS_BETWEEN_MOMENTS);

        let mut boundaries = vec![0, opening];
        boundaries.extend(self.moments.iter().map(|moment| moment.time));
        if self.is_complete {
            boundaries.push(self.end);
        }
        for boundary in &boundaries {
            split_at(segments, *boundary);
        }
        for pair in boundaries.windows(2).filter(|pair| pair[0] < pair[1]) {
            let from = pair[0];
            let to = pair[1];
            let budget = if to <= opening {
                Budget::BEFORE_OPENING
            } else if to <= first.time {
                Budget::UNTIL_FIRST_MOMENT
            } else if to <= last.time {
                Budget { min_seconds: CAPTION_SECONDS.min(gap_seconds), max_seconds: gap_seconds }
            } else {
                Budget::AFTER_LAST_MOMENT
            };
            let range = indices_between(segments, from, to);
            fit_to_budget(&mut segments[range], budget, self.min_speed());
        }

        // Each gap was fitted on its own, so the transitions between gaps can make the story too long.
        let story = indices_between(segments, first.time, last.time);
        while PlaybackPlan::new(segments.clone()).viewing_seconds(first.time, last.time) > MAX_STORY_SECONDS {
            scale_speeds(&mut segments[story.clone()], 1.2, self.min_speed());
        }
    }

    /// Tells the viewer about outages that playback fast-forwards through.
    fn label_outages(&self, segments: &mut Vec<Segment>) {
        for outage in self.outages.iter().filter(|outage| outage.length() >= MIN_LABELED_OUTAGE) {
            split_at(segments, outage.from);
            split_at(segments, outage.to);
            for segment in segments.iter_mut() {
                if !segment.slow && outage.from <= segment.from && segment.to <= outage.to {
                    segment.reason = translate("pace-outage", &[]);
                }
            }
        }
    }
}

/// Splits the segment that contains `time`, unless `time` is already a boundary.
fn split_at(segments: &mut Vec<Segment>, time: u64) {
    if let Some(index) = segments.iter().position(|segment| segment.from < time && time < segment.to) {
        let second_half = Segment { from: time, ..segments[index].clone() };
        segments[index].to = time;
        segments.insert(index + 1, second_half);
    }
}

/// The indices of the segments between two boundaries.
fn indices_between(segments: &[Segment], from: u64, to: u64) -> Range<usize> {
    let count_before = |time: u64| segments.partition_point(|segment| segment.to <= time);
    count_before(from)..count_before(to)
}

fn scale_speeds(segments: &mut [Segment], factor: f64, min_speed: f64) {
    for segment in segments {
        segment.speed = (segment.speed * factor).max(min_speed);
    }
}

/// Scales all speeds by the same factor, so that the total viewing time is within the budget.
///
/// Transitions make the viewing time nonlinear in the factor, so this bisects on a logarithmic scale.
fn fit_to_budget(segments: &mut [Segment], budget: Budget, min_speed: f64) {
    let start = segments.first().map_or(0, |segment| segment.from);
    let seconds_at = |factor: f64| {
        let mut scaled = segments.to_vec();
        scale_speeds(&mut scaled, factor, min_speed);
        let end_of_plan = u64::MAX;
        PlaybackPlan::new(scaled).viewing_seconds(start, end_of_plan)
    };
    let current_seconds = seconds_at(1.0);
    let target_seconds = current_seconds.clamp(budget.min_seconds, budget.max_seconds);
    if (target_seconds - current_seconds).abs() < 0.01 {
        return;
    }
    // Search factors above 1 to shorten the viewing time, and below 1 to lengthen it.
    let (mut low, mut high) = if target_seconds < current_seconds { (1.0, 1e9) } else { (1e-6, 1.0) };
    for _ in 0..40 {
        let middle = f64::sqrt(low * high);
        if seconds_at(middle) > target_seconds { low = middle } else { high = middle }
    }
    scale_speeds(segments, high, min_speed);
}
