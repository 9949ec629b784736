//! Rates and trends over the samples of one series in a range.

use crate::math::{self, Sum, seconds};

/// The samples of a series in `(start, end]`. There is at least one.
pub(crate) struct Window<'a> {
    pub times: &'a [i64],
    pub values: &'a [f64],
    pub start: i64,
    pub end: i64,
    /// False only with [`PlantedBug::IgnoreCounterResets`](crate::PlantedBug::IgnoreCounterResets).
    pub detects_resets: bool,
}

impl Window<'_> {
    pub(crate) fn rate(&self) -> Option<f64> {
        self.extrapolate(true).map(|(change, factor)| change * (factor / seconds(self.end - self.start)))
    }

    pub(crate) fn increase(&self) -> Option<f64> {
        self.extrapolate(true).map(|(change, factor)| change * factor)
    }

    pub(crate) fn delta(&self) -> Option<f64> {
        self.extrapolate(false).map(|(change, factor)| change * factor)
    }

    /// Returns the change from the first sample to the last, and the factor that extends it to the whole window.
    fn extrapolate(&self, is_counter: bool) -> Option<(f64, f64)> {
        let (&[first_time, .., last_time], &[first, .., last]) = (self.times, self.values) else {
            return None;
        };
        // A reset restarts a counter from zero, so the value before it is added back.
        let resets = self.values.windows(2).filter(|pair| is_counter && self.is_reset(pair[0], pair[1]));
        let change = resets.fold(last - first, |change, pair| change + pair[0]);

        let covered = seconds(last_time - first_time);
        let spacing = covered / (self.times.len() - 1) as f64;
        // A gap that has room for another sample suggests that the series starts or ends inside the window.
        let extension = |gap: i64| if seconds(gap) >= spacing * 1.1 { spacing / 2.0 } else { seconds(gap) };
        let mut before = extension(first_time - self.start);
        if is_counter && change > 0.0 && first >= 0.0 {
            // A counter cannot have been negative.
            before = before.min(covered * (first / change));
        }
        Some((change, (covered + before + extension(self.end - last_time)) / covered))
    }

    fn is_reset(&self, old: f64, new: f64) -> bool {
        self.detects_resets && new < old
    }

    pub(crate) fn instant_rate(&self) -> Option<f64> {
        let (&[old_time, new_time], &[old, new]) = (self.times.last_chunk()?, self.values.last_chunk()?);
        let change = if self.is_reset(old, new) { new } else { new - old };
        Some(change / seconds(new_time - old_time))
    }

    /// Fits a line by least squares. Returns its slope per second and its value at `origin`.
    pub(crate) fn regression(&self, origin: i64) -> Option<(f64, f64)> {
        let &[first, _, ..] = self.values else { return None };
        if math::changes(self.values) == 0.0 && first.is_finite() {
            return Some((0.0, first));
        }
        let sum = |term: fn(f64, f64) -> f64| {
            let points = self.times.iter().zip(self.values);
            Sum::of(points.map(|(time, value)| term(seconds(time - origin), *value))).total()
        };
        let (count, sum_x, sum_y) = (self.values.len() as f64, sum(|x, _| x), sum(|_, y| y));
        let slope = (sum(|x, y| x * y) - sum_x * sum_y / count) / (sum(|x, _| x * x) - sum_x * sum_x / count);
        Some((slope, sum_y / count - slope * sum_x / count))
    }

    /// Returns the time in seconds of the last sample with this value.
    pub(crate) fn last_time_of(&self, value: f64) -> Option<f64> {
        let index = self.values.iter().rposition(|other| math::compare(*other, value).is_eq())?;
        Some(seconds(self.times[index]))
    }
}
