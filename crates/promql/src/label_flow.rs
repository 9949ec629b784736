//! Follows label names through a query, to find the operations that lack the labels that they need.

use std::collections::BTreeSet;

use crate::ast::{Binary, Cardinality, Expr, Matcher, Node, Operator, SetOperator};
use crate::functions::{Aggregator, Function};
use crate::{METRIC_NAME, Query, ValueType};

/// The label with a histogram bucket's upper bound.
pub(crate) const BUCKET_BOUND: &str = "le";

/// The labels that every series of a result has, apart from the metric name. `None` if they are unknown or vary.
type Names = Option<BTreeSet<String>>;

/// An operation that cannot work, whatever the values of the samples are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LabelConflict {
    /// The argument of `histogram_quantile` has no label `le`.
    NoBuckets,
    /// A binary operator matches series by these labels, which only one of its sides has.
    OneSided(Vec<String>),
}

impl Query {
    /// Returns the first conflict. `labels_of` returns the labels of a metric, if all of its series have the same ones.
    pub fn label_conflict(
        &self,
        labels_of: &dyn Fn(&str) -> Option<BTreeSet<String>>,
    ) -> Option<LabelConflict> {
        names(&self.0, labels_of).err()
    }
}

fn names(expr: &Expr, labels_of: &dyn Fn(&str) -> Names) -> Result<Names, LabelConflict> {
    // Checks all arguments, and returns the labels of the one that has series.
    let of_args = |args: &[Expr]| {
        args.iter().try_fold(Some(BTreeSet::new()), |found, arg| {
            let own = names(arg, labels_of)?;
            Ok(if matches!(arg.value_type, ValueType::Vector | ValueType::Matrix) { own } else { found })
        })
    };
    Ok(match &expr.node {
        Node::Number(_) | Node::String(_) | Node::Regex(_) => None,
        Node::Selector { matchers, .. } => {
            retain(Matcher::exact_metric(matchers).and_then(labels_of), &|name| name != METRIC_NAME)
        }
        Node::Subquery { inner, .. } | Node::Negate(inner) => names(inner, labels_of)?,
        Node::Binary(binary) => {
            combine(binary, names(&binary.left, labels_of)?, names(&binary.right, labels_of)?)?
        }
        Node::Call(Function::HistogramQuantile, args) => {
            let input = of_args(args)?;
            let drops_bound = matches!(
                &args[1].node,
                Node::Aggregate(Aggregator::Reduce(_), grouping, _) if !grouping.keeps(BUCKET_BOUND)
            );
            if drops_bound || input.as_ref().is_some_and(|names| !names.contains(BUCKET_BOUND)) {
                return Err(LabelConflict::NoBuckets);
            }
            retain(input, &|name| name != BUCKET_BOUND)
        }
        // These choose labels of their own.
        Node::Call(
            Function::Absent | Function::AbsentOverTime | Function::LabelJoin | Function::LabelReplace,
            args,
        )
        | Node::Aggregate(Aggregator::CountValues, _, args) => of_args(args).map(|_| None)?,
        Node::Aggregate(Aggregator::Reduce(_) | Aggregator::Quantile, grouping, args) => {
            retain(of_args(args)?, &|name| grouping.keeps(name))
        }
        Node::Call(_, args) | Node::Aggregate(.., args) => of_args(args)?,
    })
}

fn retain(mut names: Names, keeps: &dyn Fn(&str) -> bool) -> Names {
    names.as_mut()?.retain(|name| keeps(name));
    names
}

fn combine(binary: &Binary, left: Names, right: Names) -> Result<Names, LabelConflict> {
    let is_compared = |name: &str| binary.matching.grouping.keeps(name);
    if binary.left.is_scalar() {
        return Ok(right);
    } else if binary.right.is_scalar() {
        return Ok(left);
    } else if matches!(binary.operator, Operator::Set(SetOperator::Or)) {
        return Ok(left.filter(|left| Some(left) == right.as_ref()));
    }
    if let (Some(left), Some(right)) = (&left, &right) {
        let one_sided: Vec<String> =
            left.symmetric_difference(right).filter(|name| is_compared(name)).cloned().collect();
        if !one_sided.is_empty() {
            return Err(LabelConflict::OneSided(one_sided));
        }
    }
    Ok(match (binary.operator, binary.matching.cardinality) {
        (Operator::Set(_), _) => left,
        _ if !binary.matching.copied_labels.is_empty() => None,
        (_, Cardinality::OneToOne) => retain(left, &is_compared),
        (_, Cardinality::GroupLeft) => left,
        (_, Cardinality::GroupRight) => right,
    })
}
