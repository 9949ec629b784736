//! The data in the chart: the query's result and the true series.

use netsplit_lab::Nanos;
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::present::monitoring::{Dashboard, Line, explain_query_error};
use netsplit_lab::scenario::monitoring::Panel;

use crate::ui::util::format;

/// The most points per series. With a small step, the chart shows only the end of a long run.
const MAX_POINTS: u64 = 600;

/// Evenly spaced times. Both ends are multiples of the step, so the points stay put during playback.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sampling {
    pub from: Nanos,
    pub to: Nanos,
    pub step: Nanos,
}

impl Sampling {
    pub fn new(step: u64, now: u64) -> Self {
        let step = step.max(1);
        let to = now - now % step;
        Self { from: to.saturating_sub(step.saturating_mul(MAX_POINTS)), to, step }
    }

    /// Returns a series' value at the last time, unless it has a gap there.
    pub fn latest(self, points: &[(u64, f64)]) -> Option<f64> {
        points.last().filter(|(time, _)| *time == self.to).map(|(_, value)| *value)
    }

    /// Splits a series at its gaps.
    pub fn segments(self, points: &[(u64, f64)]) -> impl Iterator<Item = &[(u64, f64)]> {
        points.chunk_by(move |(earlier, _), (later, _)| later - earlier <= self.step)
    }
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Unit {
    #[default]
    Number,
    PerSecond,
    Ratio,
    Seconds,
}

impl Unit {
    fn of_truth(id: &str) -> Self {
        match id {
            "error_ratio" => Self::Ratio,
            _ if id.ends_with("_rate") => Self::PerSecond,
            _ if id.starts_with("latency") => Self::Seconds,
            _ => Self::Number,
        }
    }

    pub fn format(self, value: f64) -> String {
        match self {
            _ if value.is_infinite() => (if value > 0.0 { "+Inf" } else { "-Inf" }).to_owned(),
            _ if value.abs() >= 1e12 => format::localize_decimal(&format!("{value:.1e}")),
            Self::Number => format::number(value),
            Self::PerSecond => format!("{}/s", format::number(value)),
            Self::Ratio => translate("dashboard-percent", &[("value", format::number(value * 100.0))]),
            Self::Seconds if value.abs() < 1.0 => format!("{} ms", format::number(value * 1e3)),
            Self::Seconds => format!("{} s", format::number(value)),
        }
    }
}

#[derive(Default)]
pub struct Plot {
    pub query_sampling: Sampling,
    /// The series of the result. Their values may be infinite.
    pub lines: Vec<Line>,
    /// The translated reason why a valid query has no series, if one is known.
    pub hint: Option<String>,
    /// The translated reason why the query failed.
    pub error: Option<String>,
    /// The value of `$__rate_interval`.
    pub rate_interval: Nanos,
    pub truth_sampling: Sampling,
    /// Its last point is at the cursor and covers the last second, unless the series comes from the system's board.
    pub truth: Vec<(u64, f64)>,
    /// The time of the cursor.
    now: Nanos,
    pub unit: Unit,
}

impl Plot {
    /// Runs a panel's query and measures its true series, up to the time `now`.
    pub fn follow(&mut self, source: &Dashboard<'_>, panel: &Panel, now: u64, duration: u64) {
        let step = panel.step.map_or_else(|| source.auto_step(0, duration), |step| step.nanos());
        let sampling = Sampling::new(step, now);
        self.run_query(source, &panel.query, sampling);
        let truth_sampling = Sampling { from: sampling.from, ..Sampling::new(source.truth_step(), now) };
        self.measure_truth(source, &panel.truth, truth_sampling, now);
    }

    pub fn run_query(&mut self, source: &Dashboard<'_>, query: &str, sampling: Sampling) {
        self.query_sampling = sampling;
        self.rate_interval = source.rate_interval(sampling.step);
        (self.lines, self.error) = match source.query_range(query, sampling.from, sampling.to, sampling.step)
        {
            Ok(lines) => (lines, None),
            Err(error) => (Vec::new(), Some(explain_query_error(query, &error))),
        };
        // NaN leaves a gap.
        let has_result = !self.lines.is_empty();
        for line in &mut self.lines {
            line.points.retain(|(_, value)| !value.is_nan());
        }
        self.lines.retain(|line| !line.points.is_empty());
        self.hint = match (self.lines.is_empty() && self.error.is_none(), has_result) {
            (false, _) => None,
            // A ratio or a quantile is NaN until the first requests have been scraped, which is no mistake.
            (true, true) => (sampling.to >= self.rate_interval).then(|| translate("dashboard-nan", &[])),
            (true, false) => source.query_warning(query, sampling.step, sampling.to - sampling.from),
        };
    }

    pub fn measure_truth(&mut self, source: &Dashboard<'_>, id: &str, sampling: Sampling, now: u64) {
        (self.truth_sampling, self.now) = (sampling, now);
        self.truth = source.truth(id, sampling.from);
        if source.board_truth_step().is_none() && now > 0 {
            self.truth.retain(|(time, _)| *time < now);
            self.truth.extend(source.current_truth(id).map(|value| (now, value)));
        }
        self.unit = Unit::of_truth(id);
    }

    /// Formats a value, or says that there is none.
    pub fn format(&self, value: Option<f64>) -> String {
        value.map_or_else(|| raw_message("dashboard-no-data").to_owned(), |value| self.unit.format(value))
    }

    /// Returns the query's current value, or the number of series if there are several.
    pub fn query_value(&self) -> String {
        match self.lines.as_slice() {
            [] => self.format(None),
            [line] => self.format(self.query_sampling.latest(&line.points)),
            lines => translate("dashboard-series", &[("total", lines.len().to_string())]),
        }
    }

    /// Returns the most recent true value, if there is one, and its time if that is in the past.
    pub fn truth_value(&self) -> Option<String> {
        let &(time, value) = self.truth.last()?;
        let value = self.unit.format(value);
        if time == self.now {
            return Some(value);
        }
        let time = format!("{} s", format::number(time as f64 / 1e9));
        Some(translate("dashboard-value-at", &[("value", value), ("time", time)]))
    }

    /// Returns a series' name without the parts that all series share, such as `app1` for `up{instance="app1"}`.
    pub fn short_name(&self, line: &Line) -> String {
        fn parts(line: &Line) -> impl Iterator<Item = &str> {
            line.name.split(['{', '}', ',']).map(str::trim)
        }
        let is_shared = |part: &str| self.lines.iter().all(|line| parts(line).any(|other| other == part));
        let distinct: Vec<&str> = parts(line)
            .filter(|part| !is_shared(part))
            .map(|part| part.trim_start_matches("instance=").trim_start_matches("job="))
            .collect();
        match distinct.as_slice() {
            _ if self.lines.len() == 1 => raw_message("dashboard-shows").to_owned(),
            [] => line.name.clone(),
            _ => distinct.join(" ").replace('"', ""),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_step_is_a_gap_and_has_no_current_value() {
        let points = [(10, 1.0), (20, 2.0), (40, 4.0)];
        let lengths: Vec<usize> = Sampling::new(10, 49).segments(&points).map(<[_]>::len).collect();
        assert_eq!(lengths, [2, 1]);
        assert_eq!(Sampling::new(10, 49).latest(&points), Some(4.0));
        assert_eq!(Sampling::new(10, 50).latest(&points), None);
    }

    #[test]
    fn an_infinite_value_is_written_as_in_prometheus() {
        assert_eq!(
            [f64::INFINITY, f64::NEG_INFINITY].map(|value| Unit::Ratio.format(value)),
            ["+Inf", "-Inf"]
        );
    }

    #[test]
    fn a_small_step_shows_the_end_of_a_long_run() {
        assert_eq!(Sampling::new(10, 100_005), Sampling { from: 94_000, to: 100_000, step: 10 });
    }
}
