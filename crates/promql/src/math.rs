//! Statistics with Prometheus's treatment of rounding, NaN and infinity. Slices of values are never empty.

use std::cmp::Ordering;

/// Relative differences between bucket counts below this are rounding errors.
const BUCKET_TOLERANCE: f64 = 1e-12;

pub(crate) fn seconds(milliseconds: i64) -> f64 {
    milliseconds as f64 / 1000.0
}

/// Orders values with NaN first. Unlike `total_cmp`, it ignores the sign of NaN, which differs between targets.
pub(crate) fn compare(a: f64, b: f64) -> Ordering {
    a.partial_cmp(&b).unwrap_or_else(|| b.is_nan().cmp(&a.is_nan()))
}

pub(crate) fn almost_equal(a: f64, b: f64, tolerance: f64) -> bool {
    compare(a, b).is_eq() || (a - b).abs() / (a.abs() + b.abs()).min(f64::MAX) < tolerance
}

/// A sum with Kahan-Neumaier compensation.
#[derive(Clone, Copy, Default)]
pub(crate) struct Sum {
    rounded: f64,
    error: f64,
}

impl Sum {
    pub(crate) fn of(values: impl Iterator<Item = f64>) -> Self {
        values.fold(Self::default(), Self::plus)
    }

    fn plus(self, value: f64) -> Self {
        let rounded = self.rounded + value;
        let (large, small) =
            if self.rounded.abs() >= value.abs() { (self.rounded, value) } else { (value, self.rounded) };
        let error = if rounded.is_infinite() { 0.0 } else { self.error + (large - rounded + small) };
        Self { rounded, error }
    }

    pub(crate) fn total(self) -> f64 {
        self.rounded + self.error
    }
}

pub(crate) fn sum(values: &[f64]) -> f64 {
    Sum::of(values.iter().copied()).total()
}

pub(crate) fn mean(values: &[f64]) -> f64 {
    let (sum, count) = (Sum::of(values.iter().copied()), values.len() as f64);
    if sum.rounded.is_finite() {
        sum.rounded / count + sum.error / count
    } else {
        // The sum may have overflowed although the mean is finite.
        Sum::of(values.iter().map(|value| value / count)).total()
    }
}

/// Returns the smallest value, which is NaN only if all are.
pub(crate) fn min(values: &[f64]) -> f64 {
    values.iter().fold(f64::NAN, |min, &value| if value < min || min.is_nan() { value } else { min })
}

/// Returns the largest value, which is NaN only if all are.
pub(crate) fn max(values: &[f64]) -> f64 {
    values.iter().fold(f64::NAN, |max, &value| if value > max || max.is_nan() { value } else { max })
}

pub(crate) fn at_least(value: f64, bound: f64) -> f64 {
    if value < bound || bound.is_nan() { bound } else { value }
}

pub(crate) fn at_most(value: f64, bound: f64) -> f64 {
    if value > bound || bound.is_nan() { bound } else { value }
}

/// Computes the population variance with Welford's algorithm.
pub(crate) fn variance(values: &[f64]) -> f64 {
    let (mut mean, mut squares) = (Sum::default(), Sum::default());
    for (count, value) in (1..).zip(values) {
        let deviation = value - mean.total();
        mean = mean.plus(deviation / f64::from(count));
        squares = squares.plus(deviation * (value - mean.total()));
    }
    squares.total() / values.len() as f64
}

pub(crate) fn resets(values: &[f64]) -> f64 {
    values.windows(2).filter(|pair| pair[1] < pair[0]).count() as f64
}

pub(crate) fn changes(values: &[f64]) -> f64 {
    values.windows(2).filter(|pair| compare(pair[0], pair[1]).is_ne()).count() as f64
}

/// Returns the result for a quantile that is not between 0 and 1: an infinity with its sign, or NaN.
fn out_of_range(q: f64) -> Option<f64> {
    (!(0.0..=1.0).contains(&q)).then_some(q * f64::INFINITY)
}

/// Interpolates linearly between the two values that are closest to the quantile `q`.
pub(crate) fn quantile(q: f64, values: &[f64]) -> f64 {
    out_of_range(q).unwrap_or_else(|| {
        let mut sorted = values.to_vec();
        crate::sort::by(&mut sorted, |a, b| compare(*a, *b));
        let last = sorted.len() - 1;
        let rank = q * last as f64;
        let (lower, weight) = (rank as usize, rank.fract());
        sorted[lower] * (1.0 - weight) + sorted[last.min(lower + 1)] * weight
    })
}

pub(crate) fn median_absolute_deviation(values: &[f64]) -> f64 {
    if values.iter().any(|value| value.is_nan()) {
        return f64::NAN;
    }
    let median = quantile(0.5, values);
    quantile(0.5, &values.iter().map(|value| (value - median).abs()).collect::<Vec<_>>())
}

/// A bucket of a classic histogram, which counts all observations up to its bound.
#[derive(Clone, Copy, Default)]
pub(crate) struct Bucket {
    pub bound: f64,
    pub count: f64,
}

/// Estimates a quantile, assuming that the observations in each bucket are evenly distributed.
pub(crate) fn bucket_quantile(q: f64, mut buckets: Vec<Bucket>) -> f64 {
    if let Some(result) = out_of_range(q) {
        return result;
    }
    normalize(&mut buckets);
    let [.., highest_finite, Bucket { bound: f64::INFINITY, count: total }] = buckets[..] else {
        return f64::NAN;
    };
    if total == 0.0 {
        return f64::NAN;
    }
    let rank = q * total;
    let (lower, upper) = match buckets[..buckets.len() - 1].iter().position(|bucket| bucket.count >= rank) {
        None => return highest_finite.bound,
        Some(0) if buckets[0].bound <= 0.0 => return buckets[0].bound,
        Some(0) => (Bucket::default(), buckets[0]),
        Some(index) => (buckets[index - 1], buckets[index]),
    };
    lower.bound + (upper.bound - lower.bound) * ((rank - lower.count) / (upper.count - lower.count))
}

/// Sorts buckets, merges those with equal bounds, and makes the counts monotonic.
fn normalize(buckets: &mut Vec<Bucket>) {
    crate::sort::by(buckets, |a, b| compare(a.bound, b.bound));
    buckets.dedup_by(|next, kept| {
        let is_duplicate = compare(next.bound, kept.bound).is_eq();
        if is_duplicate {
            kept.count += next.count;
        }
        is_duplicate
    });
    for index in 1..buckets.len() {
        let (previous, count) = (buckets[index - 1].count, buckets[index].count);
        if count < previous || almost_equal(previous, count, BUCKET_TOLERANCE) {
            buckets[index].count = previous;
        }
    }
}

/// A time in UTC. Days and months count from 1, except that Sunday is day 0 of the week.
#[derive(Clone, Copy)]
pub(crate) struct Date {
    pub year: i64,
    pub month: i64,
    pub days_in_month: i64,
    pub day_of_year: i64,
    pub day_of_month: i64,
    pub day_of_week: i64,
    pub second_of_day: i64,
}

impl Date {
    pub(crate) fn from_unix(seconds: i64) -> Self {
        const DAYS_IN_400_YEARS: i64 = 146_097;
        let leap_days = |year: i64| year.div_euclid(4) - year.div_euclid(100) + year.div_euclid(400);
        let first_day = |year: i64| (year - 1970) * 365 + leap_days(year - 1) - leap_days(1969);
        let (day, second_of_day) = (seconds.div_euclid(86_400), seconds.rem_euclid(86_400));
        let mut year = 1971 + (day * 400).div_euclid(DAYS_IN_400_YEARS);
        while first_day(year) > day {
            year -= 1;
        }
        let length = |month: i64| match month {
            2 => 28 + leap_days(year) - leap_days(year - 1),
            4 | 6 | 9 | 11 => 30,
            _ => 31,
        };
        let day_of_year = day - first_day(year) + 1;
        let (mut month, mut day_of_month) = (1, day_of_year);
        while day_of_month > length(month) {
            day_of_month -= length(month);
            month += 1;
        }
        // January 1, 1970 was a Thursday.
        let day_of_week = (day + 4).rem_euclid(7);
        Self {
            year,
            month,
            days_in_month: length(month),
            day_of_year,
            day_of_month,
            day_of_week,
            second_of_day,
        }
    }
}
