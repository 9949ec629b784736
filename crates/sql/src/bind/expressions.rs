//! Looks up the columns in expressions and conditions, and gives each literal the type that its place needs.

use crate::condition::Condition;
use crate::expr::{Aggregate, Expr, Name, Operator};
use crate::table::Column;
use crate::value::{TextType, Type};
use crate::{Error, Product, Table, Text, Value};

/// The date of `now()`. The database has no real clock.
const TODAY: &str = "2025-01-01";

#[derive(Clone, Copy)]
pub(crate) struct Binder<'a> {
    pub table: &'a Table,
    pub alias: Option<&'a str>,
    /// The name of the proposed row, in an upsert's `SET` list.
    pub proposed: Option<&'a str>,
    pub product: Product,
    /// The seconds since midnight. A table's definition has none, and leaves `now()` for the statements that use it.
    pub clock: Option<u32>,
}

impl Binder<'_> {
    pub(crate) fn condition(&self, condition: &Condition) -> Result<Condition, Error> {
        let all =
            |terms: &[Condition]| terms.iter().map(|term| self.condition(term)).collect::<Result<_, _>>();
        Ok(match condition {
            Condition::Compare(comparison, operands) => {
                Condition::Compare(*comparison, self.compared(operands)?)
            }
            Condition::IsNull(operand, is_null) => Condition::IsNull(self.expression(operand)?, *is_null),
            Condition::And(terms) => Condition::And(all(terms)?),
            Condition::Or(terms) => Condition::Or(all(terms)?),
            Condition::In(terms) => Condition::In(all(terms)?),
        })
    }

    pub(crate) fn expression(&self, expr: &Expr) -> Result<Expr, Error> {
        let number = |operand| match self.expression(operand)? {
            date if matches!(date.kind(self.product), Some(Type::Date | Type::Timestamp)) => {
                Err(Error::unsupported("date + …"))
            }
            operand => self.coerce(operand, Type::INT),
        };
        Ok(match (expr, self.clock) {
            (Expr::Name(name), _) => self.column(name)?,
            (Expr::Now(kind), Some(clock)) => {
                let (hour, minute, second) = (clock / 3600 % 24, clock / 60 % 60, clock % 60);
                let time = format!("{hour:02}:{minute:02}:{second:02}");
                Expr::Literal(match kind {
                    Type::Text(..) => Value::Text(time.into()),
                    _ => Value::date_as(&format!("{TODAY} {time}"), *kind),
                })
            }
            (Expr::Literal(Value::Boolean(truth)), _) => Expr::Literal(Value::truth(*truth, self.product)),
            (Expr::Binary(Operator::Coalesce, operands), _) => {
                let [first, second] = self.pair(operands)?;
                let is_char = self.postgres_text_type(&first) == Some(TextType::Char);
                let second = if is_char { Expr::AsChar(second.into()) } else { second };
                Expr::Binary(Operator::Coalesce, [first, second].into())
            }
            (Expr::Binary(operator, operands), _) => {
                Expr::Binary(*operator, [number(&operands[0])?, number(&operands[1])?].into())
            }
            (Expr::Aggregate(function @ (Aggregate::Sum | Aggregate::Average), operand), _) => {
                Expr::Aggregate(*function, number(operand)?.into())
            }
            (Expr::Aggregate(function, operand), _) => {
                Expr::Aggregate(*function, self.expression(operand)?.into())
            }
            (Expr::Truth(condition), _) => Expr::Truth(self.condition(condition)?.into()),
            _ => expr.clone(),
        })
    }

    /// Binds a value for a column. A text column takes any value.
    pub(crate) fn assignable(&self, expr: &Expr, column: &Column) -> Result<Expr, Error> {
        let expr = self.expression(expr)?;
        if matches!(column.kind, Type::Text(..)) { Ok(expr) } else { self.coerce(expr, column.kind) }
    }

    fn column(&self, name: &Name) -> Result<Expr, Error> {
        let is_named = |other: Option<&str>| {
            name.table.as_deref().zip(other).is_some_and(|(table, other)| table.eq_ignore_ascii_case(other))
        };
        let is_proposed = is_named(self.proposed)
            || (self.proposed.is_some() && is_named(Some(crate::syntax::PROPOSED_ROW)));
        if let Some(table) = &name.table
            && !(is_proposed
                || is_named(self.alias)
                || is_named(Some(&self.table.name))
                || self.table.has_alias(table))
        {
            return Err(Error::UnknownTable(table.clone()));
        }
        match (self.table.find_column(&name.column), &name.quoted) {
            (Ok(column), _) => {
                let offset = if is_proposed { self.table.width() } else { 0 };
                Ok(Expr::Column(offset + column, self.table.columns[column].kind))
            }
            (_, Some(text)) if self.product == Product::MySql => {
                Ok(Expr::Literal(Value::Text(text.as_str().into())))
            }
            (Err(error), _) => Err(error),
        }
    }

    /// PostgreSQL compares a `char` with a `varchar` as two `char`s, but with a `text` as two `text`s.
    fn compared(&self, operands: &[Expr; 2]) -> Result<[Expr; 2], Error> {
        let operands = self.pair(operands)?;
        let has_char = operands.iter().any(|it| self.postgres_text_type(it) == Some(TextType::Char));
        Ok(operands.map(|operand| match self.postgres_text_type(&operand) {
            Some(TextType::Varchar) if has_char => Expr::AsChar(operand.into()),
            _ => operand,
        }))
    }

    /// On MySQL, only the collation decides whether trailing spaces count.
    fn postgres_text_type(&self, expr: &Expr) -> Option<TextType> {
        expr.kind(self.product).filter(|_| self.product == Product::Postgres)?.text_type()
    }

    /// Binds two operands that must have the same type. If one is a literal, it takes the other's.
    fn pair(&self, [left, right]: &[Expr; 2]) -> Result<[Expr; 2], Error> {
        let (left, right) = (self.expression(left)?, self.expression(right)?);
        let is_literal = |expr: &Expr| matches!(expr, Expr::Literal(_));
        let follows_right =
            is_literal(&left) && (!is_literal(&right) || left.kind(self.product) == Some(Type::TEXT));
        let Some(kind) = if follows_right { &right } else { &left }.kind(self.product) else {
            return Ok([left, right]);
        };
        Ok([self.coerce(left, kind)?, self.coerce(right, kind)?])
    }

    /// Converts a literal, and refuses any other expression of the wrong type.
    fn coerce(&self, expr: Expr, kind: Type) -> Result<Expr, Error> {
        if let (Some(Value::Text(text)), Some(collation)) = (expr.constant(self.product), kind.collation()) {
            let value = Value::Text(Text { collation, ..text });
            let is_char = self.product == Product::Postgres && kind.is_char();
            return Ok(Expr::Literal(if is_char { value.into_char() } else { value }));
        }
        let Some(found) = expr.kind(self.product).filter(|found| found.family() != kind.family()) else {
            return Ok(expr);
        };
        let truth = |text: &str| match &*text.to_ascii_lowercase() {
            "t" | "true" | "y" | "yes" | "on" | "1" => Some(Value::Boolean(true)),
            "f" | "false" | "n" | "no" | "off" | "0" => Some(Value::Boolean(false)),
            _ => None,
        };
        let converted = match (&expr, kind) {
            (Expr::Literal(Value::Text(text)), _) if kind.is_number() => Value::parse_number(text),
            (Expr::Literal(Value::Text(text)), Type::Date | Type::Timestamp) => Value::parse_date(text),
            (Expr::Literal(value), Type::Boolean) => truth(&value.to_string()),
            (Expr::Literal(Value::Boolean(truth)), _) if kind.is_number() => {
                Some(Value::Integer((*truth).into()))
            }
            _ => None,
        };
        let found = match &expr {
            Expr::Literal(value) => crate::parse::excerpt(&value.literal()),
            Expr::Column(column, _) => self.table.columns[column % self.table.width()].name.clone(),
            _ => found.family().to_owned(),
        };
        converted.map(Expr::Literal).ok_or(Error::TypeMismatch { found, expected: kind.family() })
    }
}
