//! Lists an algorithm's guarantees, each with settings under which it is given.
//!
//! A system declares its promises as a function of its settings, so this module probes that function. It finds a
//! configuration close to the defaults that gives a promise, and then the values to which each setting can move. Only
//! switches, choices, integers and durations are varied, all of them as integers.

use std::ops::RangeInclusive;

use netsplit_protocols::registry::{self, Algorithm};
use netsplit_sim::declare::{Kind, Param, Promise, Settings, Value};
use netsplit_sim::{draw, small};
use serde::Serialize;
use serde_tuple::Serialize_tuple;

use crate::catalog::params::value_to_json;
use crate::i18n::{labels, text};

/// The number of random configurations in which to look for promises that need several changes.
const SAMPLES: u64 = 300;
/// A setting with more values than this is assumed to keep a promise in one unbroken range.
const MAX_ENUMERATED: i64 = 101;
/// Users would sooner choose one of the first options of a key setting than change anything else.
const OTHER_CHANGE_COST: i64 = 4;

/// A property that runs are checked for. It has several entries if its wording or assumptions depend on the settings.
#[derive(Clone, Debug, Serialize)]
pub struct Guarantee {
    /// The name that a document's `expect` uses.
    pub id: &'static str,
    /// The translated statement.
    pub sentence: String,
    /// Whether any settings guarantee it.
    pub promised: bool,
    /// Whether it was the same in every configuration that was tried.
    pub is_constant: bool,
    /// Whether configurations outside of `settings` are known to give it too, as with a rule such as R + W > N.
    pub has_alternatives: bool,
    /// Settings that are sufficient if the others keep their defaults.
    pub settings: Vec<SettingCondition>,
    /// The translated assumptions about faults.
    pub assumptions: Vec<String>,
}

/// A condition that one parameter must meet for a guarantee to apply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize_tuple)]
pub struct SettingCondition {
    /// The parameter's id.
    pub param: &'static str,
    /// The condition in English, such as `=all`.
    pub condition: String,
}

/// Returns the guarantees of an algorithm, or nothing if it is unknown.
pub fn guarantees(pattern: &str, algorithm: &str) -> Vec<Guarantee> {
    let Some(algorithm) = registry::find(pattern, algorithm) else { return Vec::new() };
    let space = Space::new(algorithm);
    let examples = space.examples();
    let mut guarantees = Vec::new();
    for id in super::promises::promise_ids(algorithm) {
        let variants = || examples.iter().filter(|(promise, _)| promise.id == id);
        let mut listed: Vec<_> = variants().filter(|(promise, _)| promise.promised).collect();
        if listed.is_empty() {
            listed.extend(variants().next());
        }
        for (promise, point) in listed {
            let limits = if promise.promised { space.limits(promise, point) } else { Vec::new() };
            let setting = |(index, ranges): &Limit| SettingCondition {
                param: space.axes[*index].param.id,
                condition: space.axes[*index].describe(algorithm, ranges),
            };
            let mut assumptions: Vec<String> =
                promise.assuming.iter().copied().map(text::condition_name).collect();
            if promise.promised {
                assumptions.extend(super::twins::general_assumption(algorithm));
            }
            guarantees.push(Guarantee {
                id: promise.id,
                sentence: labels::promise(algorithm, promise),
                promised: promise.promised,
                is_constant: limits.is_empty() && variants().count() == 1,
                has_alternatives: space.has_alternatives(promise, point, &limits),
                settings: limits.iter().map(setting).collect(),
                assumptions,
            });
        }
    }
    guarantees
}

/// A configuration, with one value for each [`Axis`].
type Point = Vec<i64>;
/// The index of an axis, and the values that it may have.
type Limit = (usize, Vec<RangeInclusive<i64>>);

/// One setting, with its values numbered.
struct Axis {
    param: &'static Param,
    default: i64,
    min: i64,
    max: i64,
}

impl Axis {
    fn new(param: &'static Param) -> Option<Self> {
        let (default, min, max) = match param.kind {
            Kind::Bool(default) => (i64::from(default), 0, 1),
            Kind::Choice(options) => (0, 0, options.len() as i64 - 1),
            Kind::Int { default, min, max } => (default, min, max),
            Kind::Duration { default, min, max } => (default as i64, min as i64, max as i64),
            Kind::Real { .. } | Kind::Distribution { .. } => return None,
        };
        Some(Self { param, default, min, max })
    }

    fn value(&self, number: i64) -> Value {
        match self.param.kind {
            Kind::Bool(_) => Value::Bool(number == 1),
            Kind::Choice(options) => Value::Choice(options[number as usize]),
            Kind::Duration { .. } => Value::Duration(number as u64),
            _ => Value::Int(number),
        }
    }

    fn is_numeric(&self) -> bool {
        matches!(self.param.kind, Kind::Int { .. } | Kind::Duration { .. })
    }

    /// Returns the values that stand for a range: both ends of a number's, and all of a choice's.
    fn probes(&self, range: &RangeInclusive<i64>) -> Vec<i64> {
        if self.is_numeric() { vec![*range.start(), *range.end()] } else { range.clone().collect() }
    }

    /// Returns the ranges of values that pass the test. `start` must pass it.
    fn ranges(&self, start: i64, passes: &dyn Fn(i64) -> bool) -> Vec<RangeInclusive<i64>> {
        if self.max - self.min >= MAX_ENUMERATED {
            let range = last_passing(start, self.min, passes)..=last_passing(start, self.max, passes);
            return vec![range];
        }
        let values: Vec<i64> = (self.min..=self.max).filter(|value| passes(*value)).collect();
        values.chunk_by(|a, b| a + 1 == *b).map(|run| run[0]..=run[run.len() - 1]).collect()
    }

    fn describe(&self, algorithm: &Algorithm, ranges: &[RangeInclusive<i64>]) -> String {
        let text = |number: i64| value_to_json(&self.value(number)).to_string().replace('"', "");
        if !self.is_numeric() {
            return format!(
                "={}",
                ranges.iter().cloned().flatten().map(text).collect::<Vec<_>>().join(" or ")
            );
        }
        let zero = labels::param_zero(algorithm, self.param.id);
        // A strict bound on a duration is one nanosecond away from a round number.
        let is_strict = |bound: i64| matches!(self.param.kind, Kind::Duration { .. }) && bound % 1000 != 0;
        let describe = |range: &RangeInclusive<i64>| match (*range.start(), *range.end()) {
            (0, 0) if zero.is_some() => format!("={} ({})", text(0), zero.as_deref().unwrap_or_default()),
            (low, high) if low == high => format!("={}", text(low)),
            (low, high) if high == self.max && is_strict(low) => format!(" > {}", text(low - 1)),
            (low, high) if high == self.max => format!(" ≥ {}", text(low)),
            (low, high) if low == self.min && is_strict(high) => format!(" < {}", text(high + 1)),
            (low, high) if low == self.min => format!(" ≤ {}", text(high)),
            (low, high) => format!("={} to {}", text(low), text(high)),
        };
        ranges.iter().map(describe).collect::<Vec<_>>().join(" or").replace("or=", "or ")
    }
}

/// Bisects for the value closest to `target` that passes the test. `start` must pass it.
fn last_passing(mut start: i64, mut target: i64, passes: &dyn Fn(i64) -> bool) -> i64 {
    if passes(target) {
        return target;
    }
    while start.abs_diff(target) > 1 {
        let middle = start.midpoint(target);
        if passes(middle) {
            start = middle;
        } else {
            target = middle;
        }
    }
    start
}

fn with(point: &Point, index: usize, value: i64) -> Point {
    let mut point = point.clone();
    point[index] = value;
    point
}

/// All configurations of one algorithm.
struct Space {
    algorithm: &'static Algorithm,
    axes: Vec<Axis>,
}

impl Space {
    fn new(algorithm: &'static Algorithm) -> Self {
        Self { algorithm, axes: algorithm.params.iter().filter_map(Axis::new).collect() }
    }

    fn promises(&self, point: &Point) -> Vec<Promise> {
        let mut settings = Settings::defaults(self.algorithm.params);
        for (axis, number) in self.changes(point) {
            // This cannot fail, because the settings were created from the same parameters.
            let _ = settings.set(axis.param.id, axis.value(*number));
        }
        (self.algorithm.promises)(&settings)
    }

    fn changes<'a>(&'a self, point: &'a Point) -> impl Iterator<Item = (&'a Axis, &'a i64)> {
        self.axes.iter().zip(point).filter(|(axis, number)| axis.default != **number)
    }

    /// Returns the configurations to try: the defaults, every single change, and a sample of the rest.
    fn candidates(&self) -> Vec<Point> {
        let sample = |round: u64| -> Point {
            let pick = |(index, axis): (u64, &Axis)| {
                let values = [vec![axis.default], axis.probes(&(axis.min..=axis.max))].concat();
                values[(draw::keyed(draw::mix(round), index) % values.len() as u64) as usize]
            };
            (0..).zip(&self.axes).map(pick).collect()
        };
        let mut points: Vec<Point> = vec![self.axes.iter().map(|axis| axis.default).collect()];
        for (index, axis) in self.axes.iter().enumerate() {
            for value in axis.probes(&(axis.min..=axis.max)) {
                points.push(with(&points[0], index, value));
            }
        }
        points.extend((0..SAMPLES).map(sample));
        points
    }

    /// Rates how unusual a configuration is. An option of a key setting costs its distance from the default in the list of
    /// options, and any other change costs [`OTHER_CHANGE_COST`].
    fn distance(&self, point: &Point) -> i64 {
        let key_settings = registry::capabilities(self.algorithm.pattern.id, self.algorithm.id).key_settings;
        let cost = |(axis, number): (&Axis, &i64)| {
            let is_key_option = !axis.is_numeric() && key_settings.split(' ').any(|id| id == axis.param.id);
            if is_key_option { (number - axis.default).abs() } else { OTHER_CHANGE_COST }
        };
        self.changes(point).map(cost).sum()
    }

    /// Returns each distinct promise with the closest configuration that was found to give it, closest first.
    fn examples(&self) -> Vec<(Promise, Point)> {
        let distance = |point: &Point| self.distance(point);
        let mut examples: Vec<(Promise, Point)> = Vec::new();
        for point in self.candidates() {
            for promise in self.promises(&point) {
                let shrunk = || self.shrink(&promise, point.clone());
                match examples.iter_mut().find(|(other, _)| *other == promise) {
                    None => examples.push((promise.clone(), shrunk())),
                    Some((_, best)) if promise.promised && distance(best) > 1 => {
                        *best = std::cmp::min_by_key(best.clone(), shrunk(), distance);
                    }
                    Some(_) => {}
                }
            }
        }
        small::sort_by_key(&mut examples, |(_, point)| distance(point) as u64);
        examples
    }

    /// Moves each setting as close to its default as the promise allows.
    fn shrink(&self, promise: &Promise, mut point: Point) -> Point {
        for (index, axis) in self.axes.iter().enumerate() {
            let passes =
                |value| value == point[index] || self.promises(&with(&point, index, value)).contains(promise);
            point[index] = last_passing(point[index], axis.default, &passes);
        }
        point
    }

    /// Returns the settings that cannot move freely from `point`. Each limit holds at all extremes of the earlier ones,
    /// so the limits can be combined.
    fn limits(&self, promise: &Promise, point: &Point) -> Vec<Limit> {
        let (mut limits, mut corners) = (Vec::new(), vec![point.clone()]);
        for (index, axis) in self.axes.iter().enumerate() {
            let passes = |value| {
                corners.iter().all(|corner| self.promises(&with(corner, index, value)).contains(promise))
            };
            let ranges = axis.ranges(point[index], &passes);
            let whole = axis.min..=axis.max;
            if ranges != [whole] {
                let probes = ranges.iter().flat_map(|range| axis.probes(range));
                corners = probes
                    .flat_map(|value| corners.iter().map(move |corner| with(corner, index, value)))
                    .collect();
                limits.push((index, ranges));
            }
        }
        limits
    }

    /// Returns whether a value just outside one of the limits can still give the promise.
    fn has_alternatives(&self, promise: &Promise, point: &Point, limits: &[Limit]) -> bool {
        limits.iter().any(|(index, ranges)| {
            let axis = &self.axes[*index];
            let others = [self.candidates(), vec![point.clone()]].concat();
            let outside = ranges.iter().flat_map(|range| [range.start() - 1, range.end() + 1]);
            outside.filter(|value| (axis.min..=axis.max).contains(value)).any(|value| {
                others.iter().any(|other| self.promises(&with(other, *index, value)).contains(promise))
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_configuration_within_the_limits_gives_the_promise() {
        for algorithm in registry::records() {
            let space = Space::new(algorithm);
            for (promise, example) in space.examples().iter().filter(|(promise, _)| promise.promised) {
                let limits = space.limits(promise, example);
                for round in 0..30 {
                    let mut point: Point = space.axes.iter().map(|axis| axis.default).collect();
                    for (index, ranges) in &limits {
                        let random = draw::keyed(draw::mix(round), *index as u64);
                        let range = &ranges[(random % ranges.len() as u64) as usize];
                        point[*index] =
                            range.start() + (random >> 8) as i64 % (range.end() - range.start() + 1);
                    }
                    assert!(space.promises(&point).contains(promise), "{}: {promise:?}", algorithm.id);
                }
            }
        }
    }
}
