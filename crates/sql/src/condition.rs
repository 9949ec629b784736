//! Conditions, their evaluation, and what a planner asks about them.

use std::cmp::Ordering;
use std::slice;

use crate::expr::{Arithmetic, Expr};
use crate::{Error, Product, Value};

/// A comparison operator, as the orderings that satisfy it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Comparison {
    pub less: bool,
    pub equal: bool,
    pub greater: bool,
}

impl Comparison {
    pub(crate) const EQUAL: Self = Self { less: false, equal: true, greater: false };
    pub(crate) const AT_MOST: Self = Self { less: true, ..Self::EQUAL };
    pub(crate) const AT_LEAST: Self = Self { greater: true, ..Self::EQUAL };
    pub(crate) const NOT_EQUAL: Self = Self::EQUAL.negated();

    pub(crate) const fn negated(self) -> Self {
        Self { less: !self.less, equal: !self.equal, greater: !self.greater }
    }

    fn holds(self, ordering: Ordering) -> bool {
        match ordering {
            Ordering::Less => self.less,
            Ordering::Equal => self.equal,
            Ordering::Greater => self.greater,
        }
    }
}

/// A condition in negation normal form. Without `NOT`, a comparison with NULL can count as false.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Condition {
    Compare(Comparison, [Expr; 2]),
    /// `IS NULL`, or `IS NOT NULL` if the flag is false.
    IsNull(Expr, bool),
    And(Vec<Condition>),
    Or(Vec<Condition>),
    /// The equalities of an `IN` list. It differs from `Or` only in how it is planned.
    In(Vec<Condition>),
}

impl Condition {
    pub(crate) const TRUE: Self = Self::And(Vec::new());

    pub(crate) fn and(terms: &[Self]) -> Self {
        Self::join(terms.iter().flat_map(Self::conjuncts).cloned().collect(), Self::And)
    }

    /// Combines the terms, unless there is exactly one.
    pub(crate) fn join(mut terms: Vec<Self>, combine: fn(Vec<Self>) -> Self) -> Self {
        if terms.len() == 1 { terms.remove(0) } else { combine(terms) }
    }

    pub(crate) fn negated(&self) -> Self {
        let negate = |terms: &[Self]| terms.iter().map(Self::negated).collect::<Vec<_>>();
        match self {
            Self::Compare(comparison, operands) => Self::Compare(comparison.negated(), operands.clone()),
            Self::IsNull(operand, is_null) => Self::IsNull(operand.clone(), !is_null),
            Self::And(terms) => Self::Or(negate(terms)),
            Self::Or(terms) | Self::In(terms) => Self::and(&negate(terms)),
        }
    }

    pub(crate) fn conjuncts(&self) -> &[Self] {
        if let Self::And(terms) = self { terms } else { slice::from_ref(self) }
    }

    pub(crate) fn expressions(&self) -> Vec<&Expr> {
        match self {
            Self::Compare(_, operands) => operands.iter().collect(),
            Self::IsNull(operand, _) => vec![operand],
            Self::And(terms) | Self::Or(terms) | Self::In(terms) => {
                terms.iter().flat_map(Self::expressions).collect()
            }
        }
    }

    /// The columns that it uses, as one bit each.
    pub(crate) fn columns(&self) -> u64 {
        self.expressions().iter().fold(0, |all, expr| all | expr.columns())
    }

    /// The truth of a condition that uses no column.
    pub(crate) fn constant(&self, product: Product) -> Option<bool> {
        if self.columns() == 0 { self.matches(&[], Arithmetic::for_reads(product)).ok() } else { None }
    }

    /// The column, the operator and the constant, if the condition can be written as `column OPERATOR constant`.
    pub(crate) fn bound(&self, product: Product) -> Option<(usize, Comparison, Value)> {
        match *self {
            Self::Compare(comparison, [Expr::Column(column, _), ref right]) => {
                Some((column, comparison, right.constant(product)?))
            }
            Self::Compare(Comparison { less, equal, greater }, [ref left, Expr::Column(column, _)]) => {
                Some((column, Comparison { less: greater, equal, greater: less }, left.constant(product)?))
            }
            _ => None,
        }
    }

    /// The operator and the constant, if the condition compares this column with one.
    pub(crate) fn bound_of(&self, column: usize, product: Product) -> Option<(Comparison, Value)> {
        let (bound_column, comparison, value) = self.bound(product)?;
        (bound_column == column).then_some((comparison, value))
    }

    pub(crate) fn equality(&self, column: usize, product: Product) -> Option<Value> {
        let (comparison, value) = self.bound_of(column, product)?;
        (comparison == Comparison::EQUAL).then_some(value)
    }

    /// The constant that the first of the conjuncts `column = constant` requires.
    pub(crate) fn required(&self, column: usize, product: Product) -> Option<Value> {
        self.conjuncts().iter().find_map(|term| term.equality(column, product))
    }

    /// Whether substituting the constants from `column = constant` makes another conjunct false.
    pub(crate) fn is_contradictory(&self, product: Product) -> bool {
        let columns = 0..(u64::BITS - self.columns().leading_zeros()) as usize;
        let required: Vec<_> = columns.map(|column| self.required(column, product)).collect();
        let known = (0..required.len()).filter(|&it| required[it].is_some()).fold(0, |all, it| all | 1 << it);
        let row: Vec<_> = required.into_iter().map(|value| value.unwrap_or(Value::Null)).collect();
        self.conjuncts().iter().any(|term| {
            term.columns() & !known == 0 && term.matches(&row, Arithmetic::for_reads(product)) == Ok(false)
        })
    }

    pub(crate) fn matches(&self, row: &[Value], arithmetic: Arithmetic) -> Result<bool, Error> {
        // One false term decides an `AND`, and one true term decides an `OR`.
        let (terms, decisive) = match self {
            Self::Compare(comparison, [left, right]) => {
                let mut operands = [left.evaluate(row, arithmetic)?, right.evaluate(row, arithmetic)?];
                if let [Value::Text(left), Value::Text(right)] = &mut operands {
                    [left.collation, right.collation] = [left.collation.common(right.collation); 2];
                }
                let [left, right] = operands.each_ref().map(|value| value.rank(arithmetic.product()));
                return Ok(!operands.contains(&Value::Null) && comparison.holds(left.cmp(&right)));
            }
            Self::IsNull(operand, is_null) => {
                return Ok(operand.evaluate(row, arithmetic)?.is_null() == *is_null);
            }
            Self::And(terms) => (terms, false),
            Self::Or(terms) | Self::In(terms) => (terms, true),
        };
        for term in terms {
            if term.matches(row, arithmetic)? == decisive {
                return Ok(decisive);
            }
        }
        Ok(!decisive)
    }
}
