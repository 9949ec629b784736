//! The syntax tree of a query. The parser only builds trees whose types are correct.

use regex_lite::Regex;

use crate::error::{Error, ErrorKind, Result};
use crate::functions::{Aggregator, Function};
use crate::{Labels, METRIC_NAME, ValueType};

/// The limit on nesting, which keeps the recursive parser and evaluator within their stack.
pub(crate) const MAX_DEPTH: u32 = 64;

#[derive(Clone, Debug)]
pub(crate) struct Expr {
    pub node: Node,
    /// The number of characters before the expression's name or operator. It is unique within a query.
    pub position: usize,
    pub value_type: ValueType,
    depth: u32,
}

#[derive(Clone, Debug)]
pub(crate) enum Node {
    Number(f64),
    String(String),
    /// The pattern argument of `label_replace`.
    Regex(Box<Regex>),
    Selector {
        matchers: Vec<Matcher>,
        range: Option<i64>,
        shift: TimeShift,
    },
    Subquery {
        inner: Box<Expr>,
        range: i64,
        step: Option<i64>,
        shift: TimeShift,
    },
    Negate(Box<Expr>),
    Binary(Box<Binary>),
    Call(Function, Vec<Expr>),
    Aggregate(Aggregator, Grouping, Vec<Expr>),
}

impl Expr {
    pub(crate) fn new(node: Node, position: usize) -> Result<Self> {
        let deepest = |args: &[Self]| args.iter().map(|arg| arg.depth).max().unwrap_or(0);
        let (value_type, depth) = match &node {
            Node::Number(_) => (ValueType::Scalar, 0),
            Node::String(_) | Node::Regex(_) => (ValueType::String, 0),
            Node::Selector { range: None, .. } => (ValueType::Vector, 0),
            Node::Selector { .. } => (ValueType::Matrix, 0),
            Node::Subquery { inner, .. } => (ValueType::Matrix, inner.depth),
            Node::Negate(inner) => (inner.value_type, inner.depth),
            Node::Binary(binary) => {
                let Binary { left, right, .. } = &**binary;
                let value_type = if left.is_scalar() { right.value_type } else { left.value_type };
                (value_type, left.depth.max(right.depth))
            }
            Node::Call(function, args) => (function.result_type(), deepest(args)),
            Node::Aggregate(.., args) => (ValueType::Vector, deepest(args)),
        };
        if depth >= MAX_DEPTH {
            return Err(Error::new(ErrorKind::TooDeep).expecting(MAX_DEPTH).at(position));
        }
        Ok(Self { node, position, value_type, depth: depth + 1 })
    }

    pub(crate) fn is_scalar(&self) -> bool {
        self.value_type == ValueType::Scalar
    }

    /// Returns whether the result is certain to be empty at times before the first stored sample.
    pub(crate) fn needs_samples(&self) -> bool {
        match &self.node {
            Node::Number(_) | Node::String(_) | Node::Regex(_) => false,
            Node::Selector { shift, .. } => shift.looks_back(),
            Node::Subquery { inner, shift, .. } => shift.looks_back() && inner.needs_samples(),
            Node::Negate(inner) => inner.needs_samples(),
            Node::Binary(binary) => match binary.operator {
                Operator::Set(SetOperator::Or) => binary.left.needs_samples() && binary.right.needs_samples(),
                Operator::Set(SetOperator::Unless) => binary.left.needs_samples(),
                _ => binary.left.needs_samples() || binary.right.needs_samples(),
            },
            Node::Call(Function::Absent | Function::AbsentOverTime | Function::ToScalar, _) => false,
            Node::Call(_, args) | Node::Aggregate(.., args) => args.iter().any(Self::needs_samples),
        }
    }

    pub(crate) fn require(&self, value_type: ValueType) -> Result<()> {
        let kind = match value_type {
            _ if value_type == self.value_type => return Ok(()),
            ValueType::Scalar => ErrorKind::ExpectedScalar,
            ValueType::Vector => ErrorKind::ExpectedVector,
            ValueType::Matrix => ErrorKind::ExpectedRange,
            ValueType::String => ErrorKind::ExpectedString,
        };
        Err(Error::new(kind).at(self.position))
    }

    pub(crate) fn require_scalar_or_vector(&self) -> Result<()> {
        if self.is_scalar() { Ok(()) } else { self.require(ValueType::Vector) }
    }

    /// Returns the value of an expression of type string, which is always a literal.
    pub(crate) fn text(&self) -> &str {
        let Node::String(text) = &self.node else { unreachable!("the parser checks types") };
        text
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Matcher {
    pub name: String,
    pub value: String,
    /// The compiled value, for `=~` and `!~`.
    pub regex: Option<Regex>,
    pub is_negated: bool,
}

impl Matcher {
    pub(crate) fn metric(name: String) -> Self {
        Self { name: METRIC_NAME.to_owned(), value: name, regex: None, is_negated: false }
    }

    /// Returns the only metric name that a selector accepts, if there is one.
    pub(crate) fn exact_metric(matchers: &[Self]) -> Option<&str> {
        let is_exact =
            |matcher: &&Self| matcher.name == METRIC_NAME && matcher.regex.is_none() && !matcher.is_negated;
        matchers.iter().find(is_exact).map(|matcher| matcher.value.as_str())
    }

    pub(crate) fn matches(&self, value: &str) -> bool {
        self.regex.as_ref().map_or(self.value == value, |regex| regex.is_match(value)) != self.is_negated
    }
}

/// The `offset` and `@` modifiers.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TimeShift {
    pub offset: Option<i64>,
    pub anchor: Option<Anchor>,
}

impl TimeShift {
    fn looks_back(self) -> bool {
        self.anchor.is_none() && self.offset.unwrap_or(0) >= 0
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Anchor {
    Time(i64),
    Start,
    End,
}

/// The labels that identify a group of series.
#[derive(Clone, Debug)]
pub(crate) enum Grouping {
    /// `by` or `on`.
    Only(Vec<String>),
    /// `without` or `ignoring`.
    Except(Vec<String>),
}

impl Grouping {
    pub(crate) fn keeps(&self, label: &str) -> bool {
        match self {
            Self::Only(names) => names.iter().any(|name| name == label),
            Self::Except(names) => names.iter().all(|name| name != label),
        }
    }

    /// Returns the labels of a series' group. The metric name counts only if it is listed.
    pub(crate) fn key(&self, labels: &Labels) -> Labels {
        labels.filter(&|name| self.keeps(name) && (name != METRIC_NAME || matches!(self, Self::Only(_))))
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Operator {
    Arithmetic(fn(f64, f64) -> f64),
    /// A comparison that filters series.
    Filter(fn(&f64, &f64) -> bool),
    /// A comparison with the `bool` modifier.
    Bool(fn(&f64, &f64) -> bool),
    Set(SetOperator),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SetOperator {
    And,
    Or,
    Unless,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cardinality {
    OneToOne,
    GroupLeft,
    GroupRight,
}

/// How a binary operator pairs the series of two vectors.
#[derive(Clone, Debug)]
pub(crate) struct Matching {
    pub grouping: Grouping,
    pub cardinality: Cardinality,
    /// The labels that `group_left` or `group_right` copies from the side with one series per group.
    pub copied_labels: Vec<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct Binary {
    pub operator: Operator,
    pub matching: Matching,
    pub left: Expr,
    pub right: Expr,
}
