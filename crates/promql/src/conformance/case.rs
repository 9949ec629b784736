//! Parses and checks one `eval` command.

use super::data::{Data, parse_points, split_series};
use super::{Outcome, Result, split_word};
use crate::parse::Parser;
use crate::store::Entry;
use crate::{Error, ErrorKind, Labels, Options, Query, Sample, Series, Value, math};

/// The relative error that Prometheus's own test runner allows.
const TOLERANCE: f64 = 1e-6;

#[derive(Clone, Copy)]
struct Steps {
    start: i64,
    end: i64,
    /// `None` for an instant query.
    step: Option<i64>,
}

impl Steps {
    /// Consumes `from A to B step S`.
    fn take_range(text: &mut &str) -> Result<Self> {
        Ok(Self {
            start: take_time(text, "from")?,
            end: take_time(text, "to")?,
            step: Some(take_time(text, "step")?),
        })
    }
}

/// Consumes a keyword and the duration after it.
fn take_time(text: &mut &str, keyword: &str) -> Result<i64> {
    let rest = text.strip_prefix(keyword).ok_or_else(|| format!("expected \"{keyword}\""))?;
    let (duration, rest) = split_word(rest.trim_start());
    *text = rest;
    Ok(Parser::new(duration).duration()?)
}

pub(super) struct Case<'a> {
    query: &'a str,
    steps: Steps,
    /// The times of the expected points. They differ from `steps` if an instant query returns a range vector.
    expected_steps: Steps,
    expected_series: Vec<&'a str>,
    expected_string: Option<String>,
    must_fail: bool,
    is_ordered: bool,
}

impl<'a> Case<'a> {
    pub(super) fn parse(keyword: &str, header: &'a str, body: &[&'a str]) -> Result<Self> {
        let (mode, mut query) = split_word(header);
        let steps = match mode {
            "range" => Steps::take_range(&mut query)?,
            "instant" => {
                let time = if split_word(query).0 == "at" { take_time(&mut query, "at")? } else { 0 };
                Steps { start: time, end: time, step: None }
            }
            _ => return Err("expected \"instant\" or \"range\"".into()),
        };
        let mut case = Self {
            query,
            steps,
            expected_steps: steps,
            expected_series: Vec::new(),
            expected_string: None,
            must_fail: keyword == "eval_fail",
            is_ordered: keyword == "eval_ordered",
        };
        for line in body {
            match split_word(line) {
                ("expect", expectation) => case.add_expectation(expectation)?,
                ("expected_fail_message" | "expected_fail_regexp", _) => {}
                _ => case.expected_series.push(line),
            }
        }
        Ok(case)
    }

    fn add_expectation(&mut self, expectation: &str) -> Result<()> {
        match split_word(expectation) {
            ("fail", _) => self.must_fail = true,
            ("ordered", _) => self.is_ordered = true,
            ("string", literal) => self.expected_string = Some(Parser::new(literal).string()?),
            ("range", rest) => self.expected_steps = Steps::take_range(&mut split_word(rest).1)?,
            ("warn" | "no_warn" | "info" | "no_info", _) => {}
            _ => return Err(format!("unknown expectation \"{expectation}\"").into()),
        }
        Ok(())
    }

    pub(super) fn run(&self, data: &mut Data) -> Result<Outcome> {
        match self.evaluate(data) {
            Err(error) if error.is_unsupported() => Ok(Outcome::Unsupported(error.to_string())),
            Err(_) if self.must_fail => Ok(Outcome::Passed),
            // The file may come from a version of Prometheus that has more functions.
            Err(error) if error.kind == ErrorKind::UnknownFunction => {
                Ok(Outcome::Unsupported(error.to_string()))
            }
            Err(error) => Err(error.into()),
            Ok(_) if self.must_fail => Err("expected an error, but the query succeeded".into()),
            Ok(value) => self.check(value).map(|()| Outcome::Passed),
        }
    }

    fn evaluate(&self, data: &mut Data) -> std::result::Result<Value, Error> {
        // Prometheus's test files assume this feature flag.
        let options = Options { delays_name_removal: true, ..Options::default() };
        let (query, Steps { start, end, step }) = (Query::parse(self.query)?, self.steps);
        if data.needs_start_timestamps(&query.0) {
            return Err(Error::new(ErrorKind::UnsupportedSample));
        }
        let store = data.store();
        match step {
            Some(step) => query.range(store, start, end, step, &options).map(Value::Matrix),
            None => query.instant(store, start, &options),
        }
    }

    fn check(&self, value: Value) -> Result<()> {
        let to_series = |Sample { labels, value }| Series { labels, points: vec![(self.steps.start, value)] };
        let mut actual = match (value, &self.expected_string) {
            (Value::Scalar(value), None) => vec![to_series(Sample { labels: Labels::default(), value })],
            (Value::Vector(samples), None) => samples.into_iter().map(to_series).collect(),
            (Value::Matrix(series), None) => series,
            (Value::String(text), Some(expected)) if text == *expected => return Ok(()),
            (value, _) => return Err(format!("unexpected result {value:?}").into()),
        };
        let mut expected =
            self.expected_series.iter().map(|line| self.parse_series(line)).collect::<Result<Vec<_>>>()?;
        expected.retain(|series| !series.points.is_empty());
        if !self.is_ordered {
            for list in [&mut actual, &mut expected] {
                list.sort_by(|a, b| a.labels.cmp(&b.labels));
            }
        }
        if actual.len() == expected.len() && actual.iter().zip(&expected).all(|(a, b)| is_same(a, b)) {
            return Ok(());
        }
        Err(format!("expected {}, but got {}", describe(&expected), describe(&actual)).into())
    }

    fn parse_series(&self, line: &str) -> Result<Series> {
        let is_scalar = line.parse::<f64>().is_ok();
        let (labels, notation) = if is_scalar { (Labels::default(), line) } else { split_series(line)? };
        let to_float = |(time, entry)| match entry {
            Entry::Float(value) => Ok((time, value)),
            Entry::Stale | Entry::Opaque => {
                Err(format!("expected {line}, but the query read only floats").into())
            }
        };
        let points =
            parse_points(notation, self.expected_steps.start, self.expected_steps.step.unwrap_or(0))?;
        Ok(Series { labels, points: points.into_iter().map(to_float).collect::<Result<_>>()? })
    }
}

fn is_same(a: &Series, b: &Series) -> bool {
    a.labels == b.labels
        && a.points.len() == b.points.len()
        && a.points.iter().zip(&b.points).all(|(a, b)| a.0 == b.0 && math::almost_equal(a.1, b.1, TOLERANCE))
}

fn describe(list: &[Series]) -> String {
    let series: Vec<String> =
        list.iter().map(|series| format!("{} {:?}", series.labels, series.points)).collect();
    if series.is_empty() { "no series".to_owned() } else { series.join("; ") }
}
