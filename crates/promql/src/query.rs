//! [`Query`]: a parsed expression, and the ways to run it.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::ast::Expr;
use crate::eval::Evaluator;
use crate::{Error, ErrorKind, Labels, Sample, Series, Store, Value, ValueType, parse};

/// The most steps in a range query, as in Prometheus's HTTP API.
pub(crate) const MAX_STEPS: i64 = 11_000;

/// The largest supported time, which leaves room to add durations without overflow.
pub(crate) const MAX_TIME: i64 = 1 << 60;

/// A deliberate mistake in the evaluator, for checkers to find.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlantedBug {
    /// `rate`, `increase` and `irate` treat a counter reset as a decrease.
    IgnoreCounterResets,
    /// A stale series keeps its last value until the lookback period ends.
    IgnoreStaleMarkers,
}

#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// How far back an instant selector looks for a sample (`--query.lookback-delta`).
    pub lookback: i64,
    /// The step of a subquery that specifies none (`evaluation_interval`).
    pub subquery_step: i64,
    /// The limit on a query's work, where reading one sample costs 1.
    pub max_cost: u64,
    /// Whether metric names are dropped only from the final result (`promql-delayed-name-removal`).
    pub delays_name_removal: bool,
    pub planted_bug: Option<PlantedBug>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            lookback: 300_000,
            subquery_step: 60_000,
            max_cost: 20_000_000,
            delays_name_removal: false,
            planted_bug: None,
        }
    }
}

/// A PromQL expression with valid syntax and types. It is cheap to clone.
#[derive(Clone, Debug)]
pub struct Query(pub(crate) Arc<Expr>);

impl Query {
    /// Parses a query.
    ///
    /// # Errors
    /// If the query is invalid, unsupported or too large.
    pub fn parse(text: &str) -> Result<Self, Error> {
        parse::query(text).map(|expr| Self(Arc::new(expr)))
    }

    pub fn value_type(&self) -> ValueType {
        self.0.value_type
    }

    /// Evaluates the query at one time.
    ///
    /// # Errors
    /// If series collide or match ambiguously, a parameter is out of range, or the query is too expensive.
    pub(crate) fn instant(&self, store: &Store, time: i64, options: &Options) -> Result<Value, Error> {
        let mut evaluator = Evaluator::new(store, options, time, time)?;
        Ok(match self.value_type() {
            ValueType::Scalar => Value::Scalar(evaluator.samples(&self.0, time)?[0].value),
            ValueType::Vector => Value::Vector(evaluator.samples(&self.0, time)?),
            ValueType::Matrix => Value::Matrix(evaluator.matrix(&self.0, time)?),
            ValueType::String => Value::String(self.0.text().to_owned()),
        })
    }

    /// Evaluates the query as a rule does: a scalar becomes one sample without labels.
    ///
    /// # Errors
    /// Like [`Self::instant`], and if the result is a range vector or a string.
    pub fn instant_vector(&self, store: &Store, time: i64, options: &Options) -> Result<Vec<Sample>, Error> {
        self.0.require_scalar_or_vector()?;
        Evaluator::new(store, options, time, time)?.samples(&self.0, time)
    }

    /// Evaluates the query at `start` and after every `step` up to `end`. The series are ordered by their labels.
    ///
    /// # Errors
    /// Like [`Self::instant_vector`], and if the range is invalid or has more than [`MAX_STEPS`] steps.
    pub fn range(
        &self,
        store: &Store,
        start: i64,
        end: i64,
        step: i64,
        options: &Options,
    ) -> Result<Vec<Series>, Error> {
        self.0.require_scalar_or_vector()?;
        let mut evaluator = Evaluator::new(store, options, start, end)?;
        if step <= 0 || end < start {
            return Err(Error::new(ErrorKind::InvalidRange));
        }
        let steps = (end - start) / step;
        if steps > MAX_STEPS {
            return Err(Error::new(ErrorKind::TooManySteps).expecting(MAX_STEPS));
        }
        let mut series: BTreeMap<Labels, Vec<(i64, f64)>> = BTreeMap::new();
        for time in (0..=steps).map(|index| start + index * step) {
            for Sample { labels, value } in evaluator.samples(&self.0, time)? {
                series.entry(labels).or_default().push((time, value));
            }
        }
        Ok(series.into_iter().map(|(labels, points)| Series { labels, points }).collect())
    }
}
