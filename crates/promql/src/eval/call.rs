//! Evaluates function calls.

use super::aggregate::groups;
use super::{Element, Evaluator, map_values, sort, unlabeled};
use crate::Labels;
use crate::ast::{Expr, Node};
use crate::error::Result;
use crate::functions::Function;
use crate::label_flow::BUCKET_BOUND;
use crate::math::{self, Bucket, Date, seconds};
use crate::window::Window;

impl Evaluator<'_> {
    pub(super) fn call(&mut self, function: Function, args: &[Expr], time: i64) -> Result<Vec<Element>> {
        let scalars = args.iter().filter(|arg| arg.is_scalar()).map(|arg| self.scalar(arg, time));
        let scalars = scalars.collect::<Result<Vec<f64>>>()?;
        match function {
            Function::Map(function) => self.map(&args[0], time, &function),
            Function::Bound(limit) => self.map(&args[0], time, &|value| limit(value, scalars[0])),
            Function::Clamp if scalars[1] < scalars[0] => Ok(Vec::new()),
            Function::Clamp => self
                .map(&args[0], time, &|value| math::at_least(math::at_most(value, scalars[1]), scalars[0])),
            Function::Round => {
                let scale = 1.0 / scalars.first().unwrap_or(&1.0);
                self.map(&args[0], time, &|value| (value * scale + 0.5).floor() / scale)
            }
            Function::Calendar(field) => {
                let read = |seconds: f64| field(Date::from_unix(seconds as i64)) as f64;
                args.first()
                    .map_or_else(|| Ok(unlabeled(read(seconds(time)))), |arg| self.map(arg, time, &read))
            }
            Function::OverTime(statistic) => {
                self.summarize(&args[0], time, &mut |window| Some(statistic(window.values)))
            }
            Function::OverWindow(mut function)
            | Function::OverChange(mut function)
            | Function::OverCounter(mut function) => self.summarize(&args[0], time, &mut function),
            Function::QuantileOverTime => {
                self.summarize(&args[1], time, &mut |window| Some(math::quantile(scalars[0], window.values)))
            }
            Function::PredictLinear => self.summarize(&args[0], time, &mut |window| {
                window.regression(time).map(|(slope, current)| slope * scalars[0] + current)
            }),
            Function::FirstOverTime => {
                self.reduce_windows(&args[0], time, &mut |window| window.values.first().copied())
            }
            Function::LastOverTime => {
                self.reduce_windows(&args[0], time, &mut |window| window.values.last().copied())
            }
            Function::Absent => {
                let found = self.vector(&args[0], time)?;
                self.absent(&args[0], &found)
            }
            Function::AbsentOverTime => {
                let found = self.reduce_windows(&args[0], time, &mut |_| Some(1.0))?;
                self.absent(&args[0], &found)
            }
            Function::HistogramQuantile => Ok(histogram_quantile(scalars[0], self.vector(&args[1], time)?)),
            Function::NativeHistogram => self.vector(&args[0], time).map(|_| Vec::new()),
            Function::LabelJoin | Function::LabelReplace => self.relabel(args, time),
            Function::Sort { descending } => {
                let mut vector = self.vector(&args[0], time)?;
                sort(&mut vector, descending);
                Ok(vector)
            }
            // A selector has the time of its sample, and any other expression the time of the query.
            Function::Timestamp if matches!(args[0].node, Node::Selector { .. }) => {
                Ok(map_values(self.latest(&args[0], time, |sampled, _| seconds(sampled))?, &|value| value))
            }
            Function::Timestamp => self.map(&args[0], time, &|_| seconds(time)),
            Function::ToScalar => Ok(unlabeled(match &self.vector(&args[0], time)?[..] {
                [only] => only.value,
                _ => f64::NAN,
            })),
            Function::ToVector => Ok(unlabeled(scalars[0])),
            Function::Time => Ok(unlabeled(seconds(time))),
            Function::Pi => Ok(unlabeled(std::f64::consts::PI)),
        }
    }

    fn map(&mut self, arg: &Expr, time: i64, function: &dyn Fn(f64) -> f64) -> Result<Vec<Element>> {
        Ok(map_values(self.vector(arg, time)?, function))
    }

    /// Like [`Self::reduce_windows`], but drops the metric names.
    fn summarize(
        &mut self,
        arg: &Expr,
        time: i64,
        reduce: &mut dyn FnMut(&Window<'_>) -> Option<f64>,
    ) -> Result<Vec<Element>> {
        Ok(map_values(self.reduce_windows(arg, time, reduce)?, &|value| value))
    }

    /// Returns 1 if `arg` found nothing, with the labels that its selector sets to a single value.
    fn absent(&mut self, arg: &Expr, found: &[Element]) -> Result<Vec<Element>> {
        if !found.is_empty() {
            return Ok(Vec::new());
        }
        let Node::Selector { matchers, .. } = &arg.node else { return Ok(unlabeled(1.0)) };
        self.charge(matchers.len().pow(2))?;
        // Any other matcher on a label, or a second one, removes that label again.
        let (mut labels, mut seen) = (Labels::default(), Vec::new());
        for matcher in matchers {
            let is_exact = matcher.regex.is_none() && !matcher.is_negated && !seen.contains(&&matcher.name);
            labels = labels.with(&matcher.name, if is_exact { &matcher.value } else { "" });
            if is_exact {
                seen.push(&matcher.name);
            }
        }
        Ok(vec![Element::new(labels.without_metadata(), 1.0)])
    }
}

fn histogram_quantile(q: f64, vector: Vec<Element>) -> Vec<Element> {
    let to_bucket = |element: &Element| {
        let bound: f64 = element.labels.get(BUCKET_BOUND).parse().ok()?;
        // NaN has no place in the order of the buckets, so it is ignored like a bound that is no number.
        (!bound.is_nan()).then_some(Bucket { bound, count: element.value })
    };
    let estimate = |(labels, members): (Labels, Vec<Element>)| {
        let buckets: Vec<Bucket> = members.iter().filter_map(to_bucket).collect();
        (!buckets.is_empty()).then(|| Element {
            labels,
            value: math::bucket_quantile(q, buckets),
            drops_name: true,
        })
    };
    groups(vector, &|labels| labels.with(BUCKET_BOUND, "")).into_iter().filter_map(estimate).collect()
}
