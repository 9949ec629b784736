//! Parses conditions and arithmetic.

use super::{MAX_DEPTH, MAX_NAME_CHARS, Parser, excerpt};
use crate::condition::{Comparison, Condition};
use crate::expr::{Aggregate, Expr, Name, Operator};
use crate::syntax::PROPOSED_ROW;
use crate::value::Type;
use crate::{Error, Value};

const COMPARISONS: [(&str, Comparison); 7] = [
    ("=", Comparison::EQUAL),
    ("<>", Comparison::NOT_EQUAL),
    ("!=", Comparison::NOT_EQUAL),
    ("<=", Comparison::AT_MOST),
    (">=", Comparison::AT_LEAST),
    ("<", Comparison::AT_LEAST.negated()),
    (">", Comparison::AT_MOST.negated()),
];
const ADDITIVE: [(&str, Operator); 2] = [("+", Operator::Add), ("-", Operator::Subtract)];
const MULTIPLICATIVE: [(&str, Operator); 5] = [
    ("*", Operator::Multiply),
    ("/", Operator::Divide),
    ("div", Operator::IntegerDivide),
    ("%", Operator::Remainder),
    ("mod", Operator::Remainder),
];
const AGGREGATES: [(&str, Aggregate); 5] = [
    ("count (", Aggregate::Count),
    ("sum (", Aggregate::Sum),
    ("avg (", Aggregate::Average),
    ("min (", Aggregate::Min),
    ("max (", Aggregate::Max),
];
const CLOCKS: [(&str, Type); 8] = [
    ("now ( )", Type::Timestamp),
    ("current_timestamp ( )", Type::Timestamp),
    ("current_timestamp", Type::Timestamp),
    ("current_time ( )", Type::TEXT),
    ("current_time", Type::TEXT),
    ("curdate ( )", Type::Date),
    ("current_date ( )", Type::Date),
    ("current_date", Type::Date),
];

/// The condition that an expression stands for, as in `WHERE on_call`.
fn truth_condition(expr: &Expr) -> Condition {
    match expr {
        Expr::Literal(Value::Boolean(true)) => Condition::TRUE,
        Expr::Literal(Value::Boolean(false)) => Condition::TRUE.negated(),
        _ => Condition::Compare(Comparison::NOT_EQUAL, [expr.clone(), Expr::Literal(Value::Boolean(false))]),
    }
}

impl Parser<'_> {
    fn nested<T>(&mut self, parse: fn(&mut Self) -> Result<T, Error>) -> Result<T, Error> {
        self.depth += 1;
        let result = if self.depth > MAX_DEPTH { Err(Error::TooComplex) } else { parse(self) };
        self.depth -= 1;
        result
    }

    fn condition(&mut self) -> Result<Condition, Error> {
        let mut terms = vec![self.conjunction()?];
        while self.accept("or") {
            terms.push(self.conjunction()?);
        }
        Ok(Condition::join(terms, Condition::Or))
    }

    /// A condition on one row.
    pub(super) fn row_condition(&mut self) -> Result<Condition, Error> {
        let condition = self.condition()?;
        condition.expressions().into_iter().try_for_each(|expr| self.refuse_aggregate(expr))?;
        Ok(condition)
    }

    fn conjunction(&mut self) -> Result<Condition, Error> {
        let mut terms = vec![self.simple_condition()?];
        while self.accept("and") {
            terms.push(self.simple_condition()?);
        }
        Ok(Condition::and(&terms))
    }

    fn simple_condition(&mut self) -> Result<Condition, Error> {
        if self.accept("not") {
            return Ok(self.nested(Self::simple_condition)?.negated());
        }
        // A parenthesis opens either an operand or a whole condition.
        let start = self.next;
        match self.expression() {
            Ok(left) => self.comparison(&left),
            Err(_) if self.is_at(start, "(") => {
                self.next = start + 1;
                let condition = self.nested(Self::condition)?;
                self.expect(")").map(|()| condition)
            }
            Err(error) => Err(error),
        }
    }

    fn comparison(&mut self, left: &Expr) -> Result<Condition, Error> {
        let compare = |parser: &mut Self, comparison| {
            Ok(Condition::Compare(comparison, [left.clone(), parser.expression()?]))
        };
        if let Some(comparison) = self.choose(&COMPARISONS) {
            return compare(self, comparison);
        }
        if self.accept("is") {
            return self.rest_of_is(left);
        }
        if !["not", "between", "in"].iter().any(|word| self.is_at(self.next, word)) {
            return Ok(truth_condition(left));
        }
        let is_negated = self.accept("not");
        let condition = if self.accept("between") {
            let low = compare(self, Comparison::AT_LEAST)?;
            self.expect("and")?;
            Condition::And(vec![low, compare(self, Comparison::AT_MOST)?])
        } else {
            self.expect("in")?;
            Condition::join(self.enclosed_list(|parser| compare(parser, Comparison::EQUAL))?, Condition::In)
        };
        Ok(if is_negated { condition.negated() } else { condition })
    }

    /// The rest of `IS [NOT] NULL`, `TRUE` or `FALSE`.
    fn rest_of_is(&mut self, left: &Expr) -> Result<Condition, Error> {
        let is_negated = self.accept("not");
        let is_null = Condition::IsNull(left.clone(), true);
        let condition = match self
            .choose(&[("true", truth_condition(left)), ("false", truth_condition(left).negated())])
        {
            Some(truth) => Condition::And(vec![truth, is_null.negated()]),
            None => self.expect("null").map(|()| is_null)?,
        };
        Ok(if is_negated { condition.negated() } else { condition })
    }

    /// An expression or a condition, to be returned or stored.
    pub(super) fn value(&mut self) -> Result<Expr, Error> {
        let start = self.next;
        let continues = |parser: &Self| {
            let mut words = COMPARISONS.iter().map(|it| it.0).chain("is not between in and or".split(' '));
            words.any(|word| parser.is_at(parser.next, word))
        };
        match self.expression() {
            Ok(expr) if !continues(self) => Ok(expr),
            _ => {
                self.next = start;
                let truth = Expr::Truth(self.condition()?.into());
                self.refuse_aggregate(&truth).map(|()| truth)
            }
        }
    }

    pub(super) fn refuse_aggregate(&self, expr: &Expr) -> Result<(), Error> {
        if expr.has_aggregate() { Err(Error::unsupported(&excerpt(self.sql))) } else { Ok(()) }
    }

    pub(super) fn expression(&mut self) -> Result<Expr, Error> {
        self.chain(&ADDITIVE, |parser| parser.chain(&MULTIPLICATIVE, Self::factor))
    }

    fn chain(
        &mut self,
        operators: &[(&str, Operator)],
        operand: fn(&mut Self) -> Result<Expr, Error>,
    ) -> Result<Expr, Error> {
        let mut left = operand(self)?;
        while let Some(operator) = self.choose(operators) {
            left = Expr::Binary(operator, Box::new([left, operand(self)?]));
        }
        Ok(left)
    }

    pub(super) fn factor(&mut self) -> Result<Expr, Error> {
        if let Some(sign) = self.choose(&ADDITIVE) {
            return Ok(match (sign, self.nested(Self::factor)?) {
                (Operator::Add, operand) => operand,
                (_, Expr::Literal(Value::Integer(number))) => Expr::integer(-number),
                (_, operand) => Expr::Binary(sign, Box::new([Expr::integer(0), operand])),
            });
        }
        if self.accept("(") {
            let expr = self.nested(Self::expression)?;
            return self.expect(")").map(|()| expr);
        }
        if let Some(value) = self.literal()? {
            return Ok(Expr::Literal(value));
        }
        if let Some(kind) = self.choose(&CLOCKS) {
            return Ok(Expr::Now(kind));
        }
        if self.is_at(self.next + 1, "(") {
            return self.nested(Self::function);
        }
        // Whether `"text"` is a name or a string depends on the table and the product.
        if let Some(text) = self.quoted('"')?
            && !self.is_at(self.next + 1, ".")
        {
            self.next += 1;
            return Ok(Expr::Name(Name {
                table: None,
                column: text.chars().take(MAX_NAME_CHARS + 1).collect(),
                quoted: Some(text),
            }));
        }
        self.name().map(Expr::Name)
    }

    /// The text of the next token, if it has these quotes. The products read a backslash differently.
    pub(super) fn quoted(&self, quote: char) -> Result<Option<String>, Error> {
        let text = self.tokens.get(self.next).and_then(|token| token.unquoted(quote));
        if text.as_ref().is_some_and(|text| text.contains('\\')) {
            Err(Error::unsupported("'\\'"))
        } else {
            Ok(text)
        }
    }

    fn literal(&mut self) -> Result<Option<Value>, Error> {
        let constants =
            [("null", Value::Null), ("true", Value::Boolean(true)), ("false", Value::Boolean(false))];
        if let Some(constant) = self.choose(&constants) {
            return Ok(Some(constant));
        }
        // The column's type makes a date of the string in `DATE '2024-02-29'`.
        if self.text(self.next + 1).starts_with('\'') {
            self.accept_any(&["date", "timestamp"]);
        }
        let text = self.text(self.next);
        let value = if text.starts_with(|c: char| c.is_ascii_digit()) {
            Some(Value::parse_number(text).ok_or_else(|| Error::unsupported(&excerpt(text)))?)
        } else {
            self.quoted('\'')?.map(|text| Value::Text(text.into()))
        };
        if value.is_some() {
            self.next += 1;
        }
        Ok(value)
    }

    fn function(&mut self) -> Result<Expr, Error> {
        let expr = if let Some(function) = self.choose(&AGGREGATES) {
            let counts_rows = function == Aggregate::Count && self.accept("*");
            let operand = if counts_rows { Expr::integer(1) } else { self.expression()? };
            self.refuse_aggregate(&operand)?;
            Expr::Aggregate(function, operand.into())
        } else if self.accept_any(&["coalesce (", "ifnull ("]) {
            let operands = self.list(Self::expression)?.into_iter();
            let coalesce = |left, right| Expr::Binary(Operator::Coalesce, Box::new([left, right]));
            operands.reduce(coalesce).unwrap_or(Expr::NULL)
        } else if self.accept("values (") {
            Expr::Name(Name { table: Some(PROPOSED_ROW.to_owned()), ..self.name()? })
        } else {
            return Err(Error::unsupported(&(excerpt(&self.identifier()?) + "(…)")));
        };
        self.expect(")").map(|()| expr)
    }
}
