//! Parses selectors, ranges, subqueries, `offset` and `@`.

use super::Parser;
use super::regex::{Groups, anchored_regex};
use crate::ast::{Anchor, Expr, Matcher, Node, TimeShift};
use crate::error::{Error, ErrorKind, Result};
use crate::query::MAX_TIME;
use crate::{Labels, METRIC_NAME, ValueType};

/// The longest duration that Prometheus accepts, which counts nanoseconds in 64 bits.
const MAX_DURATION: i64 = i64::MAX / 1_000_000;

impl Parser<'_> {
    /// Parses the rest of a selector after its metric name, which may be empty.
    pub(super) fn selector(&mut self, metric: &str) -> Result<Node> {
        let matchers = self.matchers(metric)?;
        if matchers.iter().all(|matcher| matcher.matches("")) {
            return Err(Error::new(ErrorKind::EmptySelector));
        }
        Ok(Node::Selector { matchers, range: None, shift: TimeShift::default() })
    }

    /// Parses the name and labels of a series in a test file.
    pub(crate) fn labels(&mut self) -> Result<Labels> {
        let metric = self.peek_word();
        self.advance(metric.len());
        let matchers = self.matchers(metric)?;
        Ok(Labels::new(matchers.iter().map(|matcher| (&*matcher.name, &*matcher.value))))
    }

    fn matchers(&mut self, metric: &str) -> Result<Vec<Matcher>> {
        let mut matchers = if self.sees("{") { self.list("{", "}", Self::matcher)? } else { Vec::new() };
        if !metric.is_empty() {
            if matchers.iter().any(|matcher| matcher.name == METRIC_NAME) {
                return Err(Error::new(ErrorKind::Repeated).about(METRIC_NAME));
            }
            matchers.insert(0, Matcher::metric(metric.to_owned()));
        }
        Ok(matchers)
    }

    fn matcher(&mut self) -> Result<Matcher> {
        let is_quoted = self.sees_string();
        let name = self.label_name()?;
        let operator = match ["=~", "!~", "!=", "="].into_iter().find(|operator| self.eat(operator)) {
            Some(operator) => operator,
            None if is_quoted => return Ok(Matcher::metric(name)),
            None => return Err(self.error(ErrorKind::MissingToken).expecting("=")),
        };
        let position = self.position;
        let value = self.string()?;
        let regex =
            operator.ends_with('~').then(|| anchored_regex(&value, Groups::Ignored, position)).transpose()?;
        Ok(Matcher { name, value, regex, is_negated: operator.starts_with('!') })
    }

    /// Parses the ranges and modifiers after an expression.
    pub(super) fn suffixes(&mut self, mut expr: Expr, mut is_parenthesized: bool) -> Result<Expr> {
        loop {
            if self.sees("[") {
                expr = self.range(expr, is_parenthesized)?;
                is_parenthesized = false;
            } else if self.sees("offset") || self.sees("@") {
                match &mut expr.node {
                    Node::Selector { shift, .. } | Node::Subquery { shift, .. } if !is_parenthesized => {
                        self.time_shift(shift)?
                    }
                    _ => return Err(self.error(ErrorKind::NeedsSelector)),
                }
            } else if self.sees("anchored") || self.sees("smoothed") {
                return Err(self.error(ErrorKind::Unsupported));
            } else {
                return Ok(expr);
            }
        }
    }

    fn range(&mut self, expr: Expr, is_parenthesized: bool) -> Result<Expr> {
        let (position, source) = (self.position, self.rest);
        self.expect("[")?;
        let range = self.positive_duration()?;
        if self.eat(":") {
            let step = if self.sees("]") { None } else { Some(self.positive_duration()?) };
            self.expect("]")?;
            expr.require(ValueType::Vector)?;
            let shift = TimeShift::default();
            return Expr::new(Node::Subquery { inner: Box::new(expr), range, step, shift }, position);
        }
        self.expect("]")?;
        if let Node::Selector { matchers, range: None, shift } = expr.node
            && matches!(shift, TimeShift { offset: None, anchor: None })
            && !is_parenthesized
        {
            return Expr::new(Node::Selector { matchers, range: Some(range), shift }, expr.position);
        }
        let brackets = source[..source.len() - self.rest.len()].trim_end();
        Err(Error::new(ErrorKind::NeedsSelector).about(brackets).at(position))
    }

    fn time_shift(&mut self, shift: &mut TimeShift) -> Result<()> {
        let repeated = self.error(ErrorKind::Repeated);
        let was_set = if self.eat("offset") {
            shift.offset.replace(self.duration()?).is_some()
        } else {
            shift.anchor.replace(self.anchor()?).is_some()
        };
        if was_set { Err(repeated) } else { Ok(()) }
    }

    fn anchor(&mut self) -> Result<Anchor> {
        self.expect("@")?;
        for (name, anchor) in [("start", Anchor::Start), ("end", Anchor::End)] {
            if self.eat(name) {
                self.expect("(")?;
                return self.expect(")").map(|()| anchor);
            }
        }
        let sign = self.sign();
        let out_of_range = self.error(ErrorKind::InvalidParameter);
        let time = self.milliseconds()?;
        if time <= MAX_TIME { Ok(Anchor::Time(sign * time)) } else { Err(out_of_range) }
    }

    fn sign(&mut self) -> i64 {
        if !self.eat("+") && self.eat("-") { -1 } else { 1 }
    }

    fn milliseconds(&mut self) -> Result<i64> {
        Ok((self.number()? * 1000.0).round() as i64)
    }

    pub(crate) fn duration(&mut self) -> Result<i64> {
        let sign = self.sign();
        // A function, a parenthesis or a second sign starts a duration expression.
        let after_name = Parser::new(&self.rest[self.peek_word().len()..]);
        if after_name.sees("(") || self.sees("-") || self.sees("+") {
            return Err(self.error(ErrorKind::UnsupportedDuration));
        }
        let invalid = self.error(ErrorKind::InvalidDuration);
        match self.milliseconds() {
            Ok(length) if length <= MAX_DURATION => Ok(sign * length),
            _ => Err(invalid),
        }
    }

    fn positive_duration(&mut self) -> Result<i64> {
        let invalid = self.error(ErrorKind::InvalidDuration);
        let duration = self.duration()?;
        if self.rest.starts_with(['+', '-', '*', '/', '%', '^']) {
            return Err(self.error(ErrorKind::UnsupportedDuration));
        }
        if duration > 0 { Ok(duration) } else { Err(invalid) }
    }
}
