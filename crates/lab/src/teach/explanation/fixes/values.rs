//! Chooses the values to try for the settings of a [`Variation`], and measures the size of each change.
//!
//! A *size* is the ratio of the two values in percent, so doubling and halving both have the size 200.

use netsplit_protocols::parts::narration::Variation;
use netsplit_scenario::catalogue::{ParamDecl, ParamKind};
use netsplit_scenario::{Duration, ParamValue, Params, to_value};
use netsplit_sim::small;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use serde_json::Value;

use crate::present::narration::statement::round_to_digits;

const FACTORS: [f64; 7] = [2.0, 0.5, 4.0, 0.25, 10.0, 0.1, 0.0];
/// A duration that is at least this long is also divided by 100, because a default can be far too long.
const LONG: Nanos = 10 * SECOND;
/// A number or a duration of 0 turns something off. These take the place of its multiples, in the order of [`FACTORS`].
const COUNTS_FROM_ZERO: [i64; 7] = [0, 0, 5, 0, 50, 0, 0];
const REALS_FROM_ZERO: [f64; 7] = [0.1, 0.0, 0.5, 0.0, 0.0, 0.0, 0.0];
const DURATIONS_FROM_ZERO: [u64; 7] = [SECOND, 250 * MILLISECOND, 5 * SECOND, 0, 30 * SECOND, 0, 0];
/// The size of turning something on or off, and of choosing the next option. Each further option adds to it.
const SWITCH_SIZE: u32 = 250;
const OPTION_SIZE: u32 = 10;
const MAX_SIZE: u32 = 1_100;
/// A scaled real number is rounded to this many steps per unit.
const REAL_STEPS: f64 = 10_000.0;
/// In a combination, a number gets only this many values.
const MAX_COMBINED_VALUES: usize = 4;

/// New values for some settings.
#[derive(Clone, Default)]
pub(super) struct Change {
    pub params: Params,
    pub size: u32,
}

impl Change {
    pub(super) fn of(setting: &ParamDecl, value: Value, size: u32) -> Self {
        Self { params: Params::from_iter([(setting.id.clone(), value)]), size }
    }

    pub(super) fn and(&self, other: &Self) -> Self {
        Self {
            params: self.params.clone().into_iter().chain(other.params.clone()).collect(),
            size: self.size + other.size,
        }
    }
}

/// Every change that a variation stands for. Its options are in the order of preference.
/// `settings` have their values in the run as their defaults.
pub(super) fn changes(variation: &Variation, settings: &[ParamDecl]) -> Vec<Change> {
    let mut axes: Vec<Vec<&ParamDecl>> = Vec::new();
    for setting in variation.ids.iter().filter_map(|id| settings.iter().find(|setting| setting.id == *id)) {
        match axes.iter_mut().find(|axis| move_in_step(&axis[0].kind, &setting.kind)) {
            Some(axis) => axis.push(setting),
            None => axes.push(vec![setting]),
        }
    }
    let mut all = vec![Change::default()];
    for axis in &axes {
        let mut steps = steps(axis, &variation.options);
        if axes.len() > 1 && !matches!(axis[0].kind, ParamKind::Choice { .. }) {
            steps.truncate(MAX_COMBINED_VALUES);
        }
        let combined: Vec<Change> =
            all.iter().flat_map(|change| steps.iter().map(|step| change.and(step))).collect();
        all.extend(combined);
    }
    if let (Some(bound), [axis]) = (variation.bound, &axes[..]) {
        // A value that the system has worked out is more likely to help than any multiple.
        let at_bound =
            |change: Change, setting: &&ParamDecl| change.and(&Change::of(setting, bound.into(), 0));
        all.push(axis.iter().fold(Change::default(), at_bound));
    }
    all.split_off(1)
}

fn move_in_step(first: &ParamKind, second: &ParamKind) -> bool {
    match (first, second) {
        (ParamKind::Choice { options }, ParamKind::Choice { options: others }) => {
            options.iter().map(|(id, _)| id).eq(others.iter().map(|(id, _)| id))
        }
        (ParamKind::Int { .. }, ParamKind::Int { .. })
        | (ParamKind::Duration { .. }, ParamKind::Duration { .. }) => true,
        _ => false,
    }
}

/// The changes of settings that move in step, the smallest first.
pub(super) fn steps(axis: &[&ParamDecl], options: &[&str]) -> Vec<Change> {
    let mut steps: Vec<Change> = Vec::new();
    for setting in axis {
        for (index, (value, size)) in values(setting).into_iter().enumerate() {
            if steps.len() == index {
                steps.push(Change::default());
            }
            let size = match options.iter().position(|option| value == **option) {
                Some(preference) => SWITCH_SIZE + OPTION_SIZE * preference as u32,
                None if !options.is_empty() && matches!(setting.kind, ParamKind::Choice { .. }) => continue,
                None => size,
            };
            if !setting.values_equal(&setting.default, &value) {
                steps[index].params.insert(setting.id.clone(), value);
                steps[index].size = steps[index].size.max(size) + 1;
            }
        }
    }
    steps.retain(|step| !step.params.is_empty());
    small::sort_by_key(&mut steps, |step| step.size.into());
    steps
}

/// The values to try, each with its size. Settings that move in step get the same number of them, in the same order.
fn values(setting: &ParamDecl) -> Vec<(Value, u32)> {
    let size = |old: f64, new: f64, index: usize| match (old, new) {
        (0.0, _) => SWITCH_SIZE + 5 * OPTION_SIZE * index as u32,
        (_, 0.0) => 2 * SWITCH_SIZE,
        _ => ((100.0 * old.max(new) / old.min(new)) as u32).min(MAX_SIZE),
    };
    match (&setting.kind, setting.read(&setting.default)) {
        (_, Some(ParamValue::Bool(is_on))) => vec![((!is_on).into(), SWITCH_SIZE)],
        (ParamKind::Choice { options }, _) => {
            let current = options.iter().position(|(id, _)| setting.default == **id).unwrap_or(0);
            let size = |index: usize| SWITCH_SIZE + OPTION_SIZE * index.abs_diff(current) as u32;
            options.iter().enumerate().map(|(index, (id, _))| (id.as_str().into(), size(index))).collect()
        }
        (&ParamKind::Int { min, max }, Some(ParamValue::Int(old))) => {
            let multiples = FACTORS.iter().zip(COUNTS_FROM_ZERO);
            let multiples =
                multiples.map(|(factor, start)| if old == 0 { start } else { (old as f64 * factor) as i64 });
            // One more or less matters only for a small count, such as that of the replicas.
            let neighbors = [1, 2, -1].map(|step| if old < 10 { old + step } else { old });
            let values = neighbors.into_iter().chain(multiples).map(|new| new.clamp(min, max));
            values.enumerate().map(|(index, new)| (new.into(), size(old as f64, new as f64, index))).collect()
        }
        (ParamKind::Duration { min, max }, Some(ParamValue::Duration(Duration(old)))) => {
            let scale = |(factor, start): (&f64, u64)| match old {
                0 => start,
                // Unless 0 turns it off, the shortest allowed time is no value that anybody would use.
                _ if *factor == 0.0 && min.0 > 0 => old,
                _ => round_to_digits((old as f64 * factor) as u64),
            };
            let hundredth = if old >= LONG { old / 100 } else { old };
            let values = FACTORS
                .iter()
                .zip(DURATIONS_FROM_ZERO)
                .map(scale)
                .chain([hundredth])
                .map(|it| it.clamp(min.0, max.0));
            values
                .enumerate()
                .map(|(index, new)| (to_value(&Duration(new)), size(old as f64, new as f64, index)))
                .collect()
        }
        (&ParamKind::Real { min, max }, _) => {
            let old = setting.default.as_f64().unwrap_or(0.0);
            let scale = |(factor, start): (&f64, f64)| match old {
                0.0 => start,
                _ => (old * factor * REAL_STEPS).round() / REAL_STEPS,
            };
            let values = FACTORS.iter().zip(REALS_FROM_ZERO).map(|it| scale(it).clamp(min, max));
            values.enumerate().map(|(index, new)| (new.into(), size(old, new, index))).collect()
        }
        _ => Vec::new(),
    }
}
