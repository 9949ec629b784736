//! Evaluates an expression at one time after another, within one budget for the whole query.

mod aggregate;
mod binary;
mod call;
mod relabel;
mod select;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::ast::{Expr, Node};
use crate::error::{Error, ErrorKind, Result};
use crate::query::MAX_TIME;
use crate::{Labels, Options, Sample, Series, SeriesId, Store, math};

/// The cost of producing one series at one step, relative to reading a sample. Each label adds 1.
const ELEMENT_COST: usize = 12;
/// The cost of matching a regular expression against one byte.
const REGEX_BYTE_COST: usize = 32;

/// Returns the cost of matching a value. It doubles for a pattern of 2 KiB, and keeps growing with the pattern.
fn regex_cost(regex: &regex_lite::Regex, value: &str) -> usize {
    value.len().saturating_mul(REGEX_BYTE_COST * (1 + regex.as_str().len() / 2048))
}

/// One series of an intermediate result. A scalar is a single element without labels.
#[derive(Clone, Debug)]
struct Element {
    labels: Labels,
    value: f64,
    /// Whether the metric name has yet to be removed.
    drops_name: bool,
}

impl Element {
    fn new(labels: Labels, value: f64) -> Self {
        Self { labels, value, drops_name: false }
    }

    /// Replaces the value with one that the metric name no longer describes.
    fn derive(self, value: f64) -> Self {
        Self { value, drops_name: true, ..self }
    }
}

fn unlabeled(value: f64) -> Vec<Element> {
    vec![Element::new(Labels::default(), value)]
}

fn map_values(mut vector: Vec<Element>, function: &dyn Fn(f64) -> f64) -> Vec<Element> {
    for element in &mut vector {
        (element.value, element.drops_name) = (function(element.value), true);
    }
    vector
}

/// Sorts by value, with NaN last in both directions.
fn sort(vector: &mut [Element], descending: bool) {
    let sign = if descending { 1.0 } else { -1.0 };
    crate::sort::by(vector, |a, b| math::compare(sign * b.value, sign * a.value));
}

/// Removes the metric names that are marked for it, and returns whether there were any.
fn drop_names(vector: &mut [Element]) -> bool {
    let mut has_changed = false;
    for element in vector.iter_mut().filter(|element| element.drops_name) {
        *element = Element::new(element.labels.without_metadata(), element.value);
        has_changed = true;
    }
    has_changed
}

fn require_distinct(vector: &[Element]) -> Result<()> {
    if vector.is_sorted_by(|a, b| a.labels < b.labels) {
        return Ok(());
    }
    let mut seen = BTreeSet::new();
    for element in vector {
        if !seen.insert(&element.labels) {
            return Err(Error::new(ErrorKind::DuplicateSeries).about(&element.labels));
        }
    }
    Ok(())
}

/// The state of one run of a query. Its caches are keyed by [`Expr::position`].
pub(crate) struct Evaluator<'a> {
    store: &'a Store,
    options: &'a Options,
    start: i64,
    end: i64,
    cost: u64,
    /// The series that each selector matches.
    selections: BTreeMap<usize, Rc<[(SeriesId, &'a Labels)]>>,
    /// The result of each subquery at each of its steps, which overlapping windows share.
    subquery_steps: BTreeMap<(usize, i64), Rc<[Element]>>,
    /// The result of each `label_replace` and `label_join` for each series, or `None` if it does not match.
    relabeled: BTreeMap<(usize, Labels), Option<Labels>>,
}

impl<'a> Evaluator<'a> {
    pub(crate) fn new(store: &'a Store, options: &'a Options, start: i64, end: i64) -> Result<Self> {
        if let Some(time) = [start, end].iter().find(|time| !(-MAX_TIME..=MAX_TIME).contains(time)) {
            return Err(Error::new(ErrorKind::InvalidParameter).about(time));
        }
        let (selections, subquery_steps, relabeled) = Default::default();
        Ok(Self { store, options, start, end, cost: 0, selections, subquery_steps, relabeled })
    }

    /// Returns the final result of a scalar or an instant vector.
    pub(crate) fn samples(&mut self, expr: &Expr, time: i64) -> Result<Vec<Sample>> {
        let mut vector = self.vector(expr, time)?;
        drop_names(&mut vector);
        require_distinct(&vector)?;
        // The bits of a computed NaN differ between targets.
        let canonical = |value: f64| if value.is_nan() { f64::NAN } else { value };
        Ok(vector
            .into_iter()
            .map(|Element { labels, value, .. }| Sample { labels, value: canonical(value) })
            .collect())
    }

    /// Returns the final result of a range vector.
    pub(crate) fn matrix(&mut self, expr: &Expr, time: i64) -> Result<Vec<Series>> {
        let mut points = Vec::new();
        let mut vector = self.reduce_windows(expr, time, &mut |window| {
            points.push(window.times.iter().copied().zip(window.values.iter().copied()).collect());
            Some(0.0)
        })?;
        drop_names(&mut vector);
        // Series that differed only in their names become one, unless they have samples at the same time.
        let mut series: BTreeMap<Labels, Vec<(i64, f64)>> = BTreeMap::new();
        for (element, mut points) in vector.into_iter().zip(points) {
            series.entry(element.labels).or_default().append(&mut points);
        }
        let merge = |(labels, mut points): (Labels, Vec<(i64, f64)>)| {
            points.sort_by_key(|(time, _)| *time);
            if points.windows(2).any(|pair| pair[0].0 == pair[1].0) {
                return Err(Error::new(ErrorKind::DuplicateSeries).about(labels));
            }
            Ok(Series { labels, points })
        };
        series.into_iter().map(merge).collect()
    }

    fn charge(&mut self, cost: usize) -> Result<()> {
        self.cost += cost as u64;
        if self.cost > self.options.max_cost { Err(Error::new(ErrorKind::TooExpensive)) } else { Ok(()) }
    }

    fn charge_for(&mut self, vector: &[Element]) -> Result<()> {
        let labels: usize = vector.iter().map(|element| element.labels.iter().count()).sum();
        self.charge((vector.len() + 1) * ELEMENT_COST + labels)
    }

    fn scalar(&mut self, expr: &Expr, time: i64) -> Result<f64> {
        Ok(self.vector(expr, time)?[0].value)
    }

    fn vector(&mut self, expr: &Expr, time: i64) -> Result<Vec<Element>> {
        self.evaluate(expr, time).map_err(|error| match error.kind {
            // The expression that exhausts the budget need not be the expensive one.
            ErrorKind::TooExpensive => error,
            _ => error.at(expr.position),
        })
    }

    fn evaluate(&mut self, expr: &Expr, time: i64) -> Result<Vec<Element>> {
        let mut vector = match &expr.node {
            Node::Number(value) => unlabeled(*value),
            Node::Selector { .. } => self.latest(expr, time, |_, value| value)?,
            Node::Negate(inner) => map_values(self.vector(inner, time)?, &|value| -value),
            Node::Binary(binary) => {
                binary.evaluate(self.vector(&binary.left, time)?, self.vector(&binary.right, time)?)?
            }
            Node::Call(function, args) => self.call(*function, args, time)?,
            Node::Aggregate(aggregator, grouping, args) => {
                self.aggregate(*aggregator, grouping, args, time)?
            }
            Node::String(_) | Node::Regex(_) | Node::Subquery { .. } => {
                unreachable!("the parser checks types")
            }
        };
        self.charge_for(&vector)?;
        if !self.options.delays_name_removal {
            let has_dropped_names = drop_names(&mut vector);
            if has_dropped_names {
                require_distinct(&vector)?;
            }
        }
        Ok(vector)
    }
}
