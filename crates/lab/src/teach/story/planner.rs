//! Which speed each part of a run deserves: slow enough to follow a message where something is decided, and fast on the way
//! there. What was seen a moment ago is seen faster. Of a story's moments each has its time to be read, and all of them together
//! no more than somebody has who watches.

use netsplit_sim::small;

use crate::i18n::text::translate;
use crate::run::experiment::bookmark::OPENING_LEAD;
use crate::teach::story::highlights::Highlight;
use crate::teach::story::playback::{PlaybackPlan, Segment};

/// A message that is to be followed is under way for so long (s), one that goes by as usual for less.
const FOLLOWED: f64 = 0.5;
const USUAL: f64 = 0.2;
/// A speed is never below what leaves a message under way for so long (s).
const LONGEST: f64 = 4.0;
/// What is decided is looked at from so many halves of a message's way before it to so many after it.
const AROUND: (u64, u64) = (3, 5);
/// A slow part that is longer than so many ways of a message becomes faster.
const LONG: u64 = 12;
/// What happens again is seen at twice the speed, so often at most: then it is nothing new.
const AGAIN: i32 = 5;
/// On the way to something one watches for about so long, and where no client asks anything for so long (s).
const WAY: f64 = 3.0;
const SILENCE: f64 = 1.0;
/// Watching up to the first moment, and after the last one: at least, at most (s).
const FIRST: (f64, f64) = (3.0, 4.0);
const LAST: (f64, f64) = (0.0, 6.0);
/// What is before the story, for who goes back (s).
const BEFORE: (f64, f64) = (0.0, 8.0);
/// A moment's sentence is read in this time; no way from one moment to the next takes longer than that one; all together take
/// no more than the last (s).
const READ: f64 = 2.5;
const BETWEEN: f64 = 12.0;
const ALL: f64 = 76.0;
/// The same with the ways from one speed to another (s).
const WHOLE: f64 = 84.0;
/// Who waits for something watches for so long until it comes, at least and at most, and for so long at most where it does not (s).
const AWAITED: (f64, f64) = (2.0, 9.0);
const IN_VAIN: (f64, f64) = (10.0, 15.0);
/// A gap between answers is called an outage from this length on (ns).
const OUTAGE: u64 = 1_000_000_000;

/// What is known of a run.
pub(super) struct PlanInput<'a> {
    /// What is decided in it, in any order.
    pub highlights: Vec<Highlight>,
    /// The story's moments that were found: instants (ns) and labels.
    pub moments: Vec<(u64, &'a str)>,
    /// How many moments the document has.
    pub moment_count: usize,
    /// Since when somebody waits for something, and when it comes, as far as that is known (ns).
    pub goal: Option<(u64, Option<u64>)>,
    /// All of the run is known.
    pub is_complete: bool,
    /// The run's length (ns).
    pub end: u64,
    /// How long a message is under way (ns).
    pub message_delay: u64,
    /// Whether no client begins or ends anything between two instants.
    pub is_silent: &'a dyn Fn(u64, u64) -> bool,
    /// The periods in which clients wait and nobody is served (ns).
    pub outages: Vec<(u64, u64)>,
}

impl PlanInput<'_> {
    fn speed(&self, seconds: f64) -> f64 {
        (self.message_delay as f64 / 1e9 / seconds).min(1.0)
    }

    /// The parts in which something is decided.
    fn slow(&self) -> Vec<Segment> {
        let moment = |(at, label): &(u64, &str)| {
            let why = if label.is_empty() { translate("pace-moment", &[]) } else { (*label).to_owned() };
            Highlight { at: *at, reason: why, is_scripted: true }
        };
        // Where something happens at a moment, that is the reason.
        let mut spots = self.highlights.clone();
        spots.extend(self.moments.iter().map(moment));
        small::sort_by_key(&mut spots, |spot| spot.at);
        let (mut all, mut seen): (Vec<Segment>, Vec<(String, i32)>) = (Vec::new(), Vec::new());
        for spot in spots {
            if spot.is_scripted {
                seen.clear();
            }
            let known = seen.iter().position(|(why, _)| *why == spot.reason);
            let times = known.map_or(0, |at| seen[at].1);
            let speed = self.speed(FOLLOWED) * f64::from(1 << times.min(AGAIN));
            let from = spot.at.saturating_sub(self.message_delay * AROUND.0 / 2);
            let to = (spot.at + self.message_delay * AROUND.1 / 2).min(self.end);
            if let Some(last) = all.last_mut()
                && from <= last.to
                && last.speed <= speed * 1.001
                && last.to - last.from < LONG * self.message_delay
            {
                last.to = last.to.max(to);
                continue;
            }
            match known {
                Some(at) => seen[at].1 += 1,
                None => seen.push((spot.reason.clone(), 1)),
            }
            if times >= AGAIN {
                continue;
            }
            let mut begin = from;
            if let Some(last) = all.last_mut() {
                if speed < last.speed {
                    last.to = last.to.min(from.max(last.from));
                }
                begin = begin.max(last.to);
            }
            if begin < to {
                all.push(Segment { from: begin, to, speed, slow: true, why: spot.reason });
            }
        }
        all
    }

    /// The way to something that is ahead.
    fn way(&self, from: u64, to: u64) -> Segment {
        let silent = (self.is_silent)(from, to);
        let (seconds, why) = if silent { (SILENCE, "pace-silent") } else { (WAY, "pace-quiet") };
        let (speed, usual) = ((to - from) as f64 / 1e9 / seconds, self.speed(USUAL));
        // What is hardly faster than usual has no reason of its own.
        let why = if speed > 2.0 * usual { translate(why, &[]) } else { String::new() };
        Segment { from, to, speed: speed.max(usual), slow: false, why }
    }

    /// Finishes a plan by labeling the fast stretches within outages. No speed changes.
    fn labeled(&self, mut plan: PlaybackPlan) -> PlaybackPlan {
        let parts = plan.segments_mut();
        for (from, to) in self.outages.iter().filter(|(from, to)| to - from >= OUTAGE) {
            cut(parts, *from);
            cut(parts, *to);
            for part in parts.iter_mut().filter(|part| !part.slow && *from <= part.from && part.to <= *to) {
                part.why = translate("pace-outage", &[]);
            }
        }
        plan.merge_segments()
    }

    /// All parts, one after the other.
    fn parts(&self) -> Vec<Segment> {
        let (mut parts, mut now) = (Vec::new(), 0);
        for slow in self.slow() {
            if slow.from > now {
                parts.push(self.way(now, slow.from));
            }
            now = slow.to;
            parts.push(slow);
        }
        if now < self.end {
            // Nothing is ahead, as far as anybody knows: who watches may want to do something. A story comes to its end, and so
            // does the time of who waits.
            let usual = self.speed(USUAL);
            let usual = Segment {
                from: now,
                to: self.end,
                speed: usual,
                slow: false,
                why: translate("pace-usual", &[]),
            };
            let ends = self.moment_count > 0 || self.goal.is_some();
            parts.push(if ends && self.is_complete { self.way(now, self.end) } else { usual });
        }
        parts
    }
}

/// Parts that end at an instant, where one went on beyond it.
fn cut(parts: &mut Vec<Segment>, instant: u64) {
    if let Some(at) = parts.iter().position(|part| part.from < instant && instant < part.to) {
        let rest = Segment { from: instant, ..parts[at].clone() };
        parts[at].to = instant;
        parts.insert(at + 1, rest);
    }
}

fn scaled(parts: &[Segment], factor: f64, least: f64) -> Vec<Segment> {
    parts.iter().map(|part| Segment { speed: (part.speed * factor).max(least), ..part.clone() }).collect()
}

/// Makes parts faster or slower, all alike, until they are watched in a time between these (s).
fn fit(parts: &mut [Segment], (least, most): (f64, f64), slowest: f64) {
    let from = parts.first().map_or(0, |part| part.from);
    let watched =
        |factor: f64| PlaybackPlan::new(scaled(parts, factor, slowest)).viewing_seconds(from, u64::MAX);
    let now = watched(1.0);
    let goal = now.clamp(least, most);
    let (mut slow, mut fast) = if goal < now { (1.0, 1e9) } else { (1e-6, 1.0) };
    if (goal - now).abs() < 0.01 {
        return;
    }
    for _ in 0..40 {
        let middle = f64::sqrt(slow * fast);
        *(if watched(middle) > goal { &mut slow } else { &mut fast }) = middle;
    }
    let fitted = scaled(parts, fast, slowest);
    parts.clone_from_slice(&fitted);
}

/// Where a story opens whose first moment is at this instant (ns).
pub(super) fn opening_time(first: u64) -> u64 {
    first.saturating_sub(OPENING_LEAD)
}

/// The pace for somebody who waits for something from an instant on (ns).
fn awaited(known: &PlanInput<'_>, from: u64, came: Option<u64>) -> PlaybackPlan {
    let mut parts = known.parts();
    let edges = [0, from, came.unwrap_or(from), known.end];
    edges.iter().for_each(|edge| cut(&mut parts, *edge));
    for (pair, time) in edges.windows(2).zip([BEFORE, AWAITED, IN_VAIN]) {
        let [begin, end] = [pair[0], pair[1]].map(|edge| parts.partition_point(|part| part.to <= edge));
        // What is beyond all that is known may have to be seen.
        if begin < end && (known.is_complete || pair[1] < known.end) {
            fit(&mut parts[begin..end], time, known.speed(LONGEST));
        }
    }
    known.labeled(PlaybackPlan::new(parts))
}

/// The pace of a run, as far as it is known.
pub(super) fn plan(known: &PlanInput<'_>) -> PlaybackPlan {
    if let Some((from, came)) = known.goal.filter(|_| known.moment_count == 0) {
        return awaited(known, from, came);
    }
    let mut parts = known.parts();
    let (Some((first, _)), Some((last, _))) = (known.moments.first(), known.moments.last()) else {
        return known.labeled(PlaybackPlan::new(parts));
    };
    let (begin, slowest) = (opening_time(*first), known.speed(LONGEST));
    let share = (ALL / (known.moment_count.max(2) - 1) as f64).min(BETWEEN);
    let mut edges = vec![0, begin];
    edges.extend(known.moments.iter().map(|(at, _)| *at));
    edges.extend(known.is_complete.then_some(known.end));
    edges.iter().for_each(|edge| cut(&mut parts, *edge));
    for pair in edges.windows(2).filter(|pair| pair[0] < pair[1]) {
        let time = match pair[1] {
            to if to <= begin => BEFORE,
            to if to <= *first => FIRST,
            to if to <= *last => (READ.min(share), share),
            _ => LAST,
        };
        let from = parts.partition_point(|part| part.to <= pair[0]);
        let to = parts.partition_point(|part| part.to <= pair[1]);
        fit(&mut parts[from..to], time, slowest);
    }
    // The ways from one speed to another across moments come on top.
    let story =
        parts.partition_point(|part| part.to <= *first)..parts.partition_point(|part| part.to <= *last);
    let mut plan = PlaybackPlan::new(parts.clone());
    while plan.viewing_seconds(*first, *last) > WHOLE {
        let faster = scaled(&parts[story.clone()], 1.2, slowest);
        parts[story.clone()].clone_from_slice(&faster);
        plan = PlaybackPlan::new(parts.clone());
    }
    known.labeled(plan)
}
