//! Expressions and their evaluation.

use crate::condition::Condition;
use crate::value::Type;
use crate::{Decimal, Error, Product, Value};

/// The rules for overflow, division and the order of values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arithmetic {
    /// 32 bits, unless an operand is a `bigint`.
    Postgres,
    /// 64 bits. Division by zero gives NULL.
    MySqlRead,
    /// 64 bits. Division by zero is an error in the default strict mode.
    MySqlWrite,
}

impl Arithmetic {
    pub(crate) fn for_reads(product: Product) -> Self {
        if product == Product::Postgres { Self::Postgres } else { Self::MySqlRead }
    }

    pub(crate) fn for_writes(product: Product) -> Self {
        if product == Product::Postgres { Self::Postgres } else { Self::MySqlWrite }
    }

    pub(crate) fn product(self) -> Product {
        if self == Self::Postgres { Product::Postgres } else { Product::MySql }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Operator {
    Add,
    Subtract,
    Multiply,
    /// `/`, which gives a decimal on MySQL.
    Divide,
    IntegerDivide,
    Remainder,
    /// The first operand that is not NULL.
    Coalesce,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Aggregate {
    Count,
    Sum,
    Average,
    Min,
    Max,
}

/// A column as a statement names it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Name {
    pub table: Option<String>,
    pub column: String,
    /// The text in double quotes, which is a string on MySQL.
    pub quoted: Option<String>,
}

/// The parser writes `Name`, `Now` and `Default`, and [`bind`](crate::bind) replaces the first two.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Expr {
    Literal(Value),
    Name(Name),
    /// `now()`, or `current_date` if the type is a date, or `current_time` if it is text.
    Now(Type),
    /// `DEFAULT` in a new row.
    Default,
    /// A position in the row. In an upsert, the proposed row follows the existing one.
    Column(usize, Type),
    Binary(Operator, Box<[Expr; 2]>),
    Aggregate(Aggregate, Box<Expr>),
    /// A condition as a value.
    Truth(Box<Condition>),
    /// PostgreSQL's implicit cast to `char`. A column inside it cannot be searched by its index.
    AsChar(Box<Expr>),
}

impl Expr {
    pub(crate) const NULL: Self = Self::Literal(Value::Null);

    pub(crate) fn integer(number: i64) -> Self {
        Self::Literal(Value::Integer(number))
    }

    pub(crate) fn operands(&self) -> Vec<&Expr> {
        match self {
            Self::Binary(_, operands) => operands.iter().collect(),
            Self::Aggregate(_, operand) | Self::AsChar(operand) => vec![operand],
            Self::Truth(condition) => condition.expressions(),
            _ => Vec::new(),
        }
    }

    /// Whether the test holds for this expression or any part of it.
    pub(crate) fn contains(&self, test: &dyn Fn(&Expr) -> bool) -> bool {
        test(self) || self.operands().iter().any(|operand| operand.contains(test))
    }

    /// The column, if the expression is nothing else.
    pub(crate) fn column(&self) -> Option<usize> {
        if let Self::Column(column, _) = *self { Some(column) } else { None }
    }

    /// The columns that it uses, as one bit each.
    pub(crate) fn columns(&self) -> u64 {
        let own = self.column().map_or(0, |column| 1 << column);
        self.operands().iter().fold(own, |all, operand| all | operand.columns())
    }

    pub(crate) fn has_aggregate(&self) -> bool {
        self.contains(&|expr| matches!(expr, Self::Aggregate(..)))
    }

    pub(crate) fn is_constant(&self) -> bool {
        !self.contains(&|expr| matches!(expr, Self::Column(..) | Self::Aggregate(..) | Self::Default))
    }

    pub(crate) fn constant(&self, product: Product) -> Option<Value> {
        if self.is_constant() { self.evaluate(&[], Arithmetic::for_reads(product)).ok() } else { None }
    }

    /// The type of the result, which `NULL` does not have.
    pub(crate) fn kind(&self, product: Product) -> Option<Type> {
        match self {
            Self::Literal(value) => value.kind(),
            Self::Column(_, kind) | Self::Now(kind) => Some(*kind),
            Self::Binary(_, operands) => operands[0].kind(product).or_else(|| operands[1].kind(product)),
            Self::Aggregate(Aggregate::Count, _) => Some(Type::BIGINT),
            Self::Aggregate(_, operand) | Self::AsChar(operand) => operand.kind(product),
            Self::Truth(_) => Value::truth(true, product).kind(),
            Self::Name(_) | Self::Default => None,
        }
    }

    pub(crate) fn evaluate(&self, row: &[Value], arithmetic: Arithmetic) -> Result<Value, Error> {
        self.evaluate_over(&[row], arithmetic)
    }

    /// The value for a result. Aggregates use all the rows, and everything else uses the first.
    pub(crate) fn output(&self, rows: &[&[Value]], arithmetic: Arithmetic) -> Result<Value, Error> {
        let is_float = self.contains(&|expr| matches!(expr, Self::Column(_, Type::Float)));
        Ok(match self.evaluate_over(rows, arithmetic)? {
            Value::Decimal(number) if is_float => Value::Decimal(number.without_trailing_zeros()),
            value => value,
        })
    }

    fn evaluate_over(&self, rows: &[&[Value]], arithmetic: Arithmetic) -> Result<Value, Error> {
        let row = rows.first().copied().unwrap_or_default();
        match self {
            Self::Literal(value) => Ok(value.clone()),
            Self::Column(column, _) => Ok(row.get(*column).cloned().unwrap_or(Value::Null)),
            Self::Aggregate(function, operand) => aggregate(*function, operand, rows, arithmetic),
            Self::AsChar(operand) => operand.evaluate_over(rows, arithmetic).map(Value::into_char),
            Self::Truth(condition) => {
                let is_true = condition.matches(row, arithmetic)?;
                let is_known = is_true || condition.negated().matches(row, arithmetic)?;
                Ok(if is_known { Value::truth(is_true, arithmetic.product()) } else { Value::Null })
            }
            Self::Binary(operator, operands) => {
                let left = operands[0].evaluate_over(rows, arithmetic)?;
                if *operator == Operator::Coalesce && !left.is_null() {
                    return Ok(left);
                } else if *operator == Operator::Coalesce {
                    return Ok(
                        self.with_mysql_scale(operands[1].evaluate_over(rows, arithmetic)?, arithmetic)
                    );
                }
                let result =
                    apply(*operator, &left, &operands[1].evaluate_over(rows, arithmetic)?, arithmetic)?;
                let fits = result.as_integer().is_none_or(|number| self.fits(number, arithmetic));
                if fits { Ok(result) } else { Err(Error::ArithmeticOverflow) }
            }
            Self::Name(_) | Self::Now(_) | Self::Default => Ok(Value::Null),
        }
    }

    /// On MySQL, `coalesce(price, 0)` has the digits of its column, as in `0.00`.
    fn with_mysql_scale(&self, value: Value, arithmetic: Arithmetic) -> Value {
        match (self.kind(arithmetic.product()), value.as_decimal()) {
            (Some(Type::Decimal(Some((_, scale)))), Some(number)) if arithmetic != Arithmetic::Postgres => {
                number.with_scale(scale.max(number.scale())).map_or(value, Value::Decimal)
            }
            _ => value,
        }
    }

    /// Whether an integer fits in the type that the operands give the result.
    fn fits(&self, number: i64, arithmetic: Arithmetic) -> bool {
        let is_wide = |expr: &Expr| match expr {
            Self::Literal(value) => value.kind() == Some(Type::BIGINT),
            _ => matches!(expr, Self::Column(_, Type::Integer { bits: 64, .. }) | Self::Aggregate(..)),
        };
        let is_unsigned =
            |expr: &Expr| matches!(expr, Self::Column(_, Type::Integer { is_unsigned: true, .. }));
        match arithmetic {
            Arithmetic::Postgres => i32::try_from(number).is_ok() || self.contains(&is_wide),
            _ => number >= 0 || self.has_aggregate() || !self.contains(&is_unsigned),
        }
    }
}

fn apply(operator: Operator, left: &Value, right: &Value, arithmetic: Arithmetic) -> Result<Value, Error> {
    let (Some(x), Some(y)) = (left.as_decimal(), right.as_decimal()) else { return Ok(Value::Null) };
    let are_integers = left.as_integer().and(right.as_integer()).is_some();
    let is_postgres = arithmetic == Arithmetic::Postgres;
    let result = match operator {
        Operator::Add => x.combine(y, i128::checked_add),
        Operator::Subtract => x.combine(y, i128::checked_sub),
        Operator::Multiply => x.times(y),
        _ if y.is_zero() && arithmetic == Arithmetic::MySqlRead => return Ok(Value::Null),
        _ if y.is_zero() => return Err(Error::DivisionByZero),
        Operator::Remainder => x.combine(y, i128::checked_rem),
        Operator::Divide if !(is_postgres && are_integers) => {
            let quotient = if is_postgres { x.postgres_quotient(y) } else { x.mysql_quotient(y) };
            return quotient.map(Value::Decimal).ok_or(Error::ArithmeticOverflow);
        }
        _ => x.truncated_quotient(y),
    };
    let result = match are_integers || operator == Operator::IntegerDivide {
        true => result.and_then(Decimal::rounded).map(Value::Integer),
        false => result.map(Value::Decimal),
    };
    result.ok_or(Error::ArithmeticOverflow)
}

fn aggregate(
    function: Aggregate,
    operand: &Expr,
    rows: &[&[Value]],
    arithmetic: Arithmetic,
) -> Result<Value, Error> {
    let mut values =
        rows.iter().map(|row| operand.evaluate(row, arithmetic)).collect::<Result<Vec<_>, _>>()?;
    values.retain(|value| !value.is_null());
    let count = Decimal::from(values.len() as i64);
    let sum =
        || values.iter().try_fold(Value::Integer(0), |sum, it| apply(Operator::Add, &sum, it, arithmetic));
    let rank = |value: &&Value| value.rank(arithmetic.product());
    match function {
        Aggregate::Count => Ok(Value::Integer(values.len() as i64)),
        _ if values.is_empty() => Ok(Value::Null),
        Aggregate::Sum => sum(),
        Aggregate::Average => apply(Operator::Divide, &sum()?, &Value::Decimal(count), arithmetic),
        Aggregate::Min => Ok(values.iter().min_by_key(rank).cloned().unwrap_or(Value::Null)),
        Aggregate::Max => Ok(values.iter().max_by_key(rank).cloned().unwrap_or(Value::Null)),
    }
}
