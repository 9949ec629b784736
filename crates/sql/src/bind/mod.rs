//! Turns parsed statements into queries and tables: looks up their names, and checks their types.

mod definition;
mod expressions;

use std::sync::Arc;

pub(crate) use definition::{constrained, table};
use expressions::Binder;

use crate::condition::Condition;
use crate::expr::{Arithmetic, Expr};
use crate::query::{Action, Assignments, Conflict, Order, Output, Query, bits};
use crate::table::Generation;
use crate::{Error, LockMode, Product, Table, TableId, Value, syntax};

/// The most combinations of constants that a condition can have for the columns of one index. Each can be a range.
const MAX_COMBINATIONS: usize = 1000;

/// `clock` is the number of seconds that `now()` has advanced.
pub(crate) fn query(
    syntax: &syntax::Query,
    table_id: TableId,
    table: &Arc<Table>,
    product: Product,
    clock: u32,
) -> Result<Query, Error> {
    let binder =
        Binder { table, alias: syntax.alias.as_deref(), proposed: None, product, clock: Some(clock) };
    let action = match &syntax.action {
        syntax::Action::Select => Action::Select,
        syntax::Action::Insert { columns, rows, conflict } => Action::Insert(
            binder.new_rows(columns.as_deref(), rows)?,
            conflict.as_ref().map(|conflict| binder.conflict(conflict)).transpose()?,
        ),
        syntax::Action::Update(assignments) => Action::Update(binder.assignments(assignments, &[])?),
        syntax::Action::Delete => Action::Delete,
    };
    let outputs = binder.outputs(&syntax.outputs)?;
    let order = syntax.order.iter().map(|order| binder.order(order, &outputs)).collect::<Result<_, _>>()?;
    let condition = Arc::new(binder.condition(&syntax.condition)?);
    check_combinations(table, &condition)?;
    let syntax::Query { limit, lock, on_locked, .. } = *syntax;
    let lock = match (lock, product) {
        (Some(LockMode::KeyShared), Product::MySql) => Some(LockMode::Shared),
        (Some(LockMode::NoKeyExclusive), Product::MySql) => Some(LockMode::Exclusive),
        _ => lock,
    };
    Ok(Query {
        product,
        table_id,
        table: table.clone(),
        action,
        condition,
        outputs,
        order,
        limit,
        lock,
        on_locked,
    })
}

/// The values of a `SELECT` without a table.
pub(crate) fn constants(outputs: &[Output], product: Product, clock: u32) -> Result<Vec<Value>, Error> {
    let binder =
        Binder { table: &Table::example(), alias: None, proposed: None, product, clock: Some(clock) };
    let evaluate =
        |output: &Output| binder.expression(&output.expr)?.output(&[&[]], Arithmetic::for_reads(product));
    outputs.iter().map(evaluate).collect()
}

fn check_combinations(table: &Table, condition: &Condition) -> Result<(), Error> {
    let expressions = condition.expressions();
    let uses =
        |&column: &usize| expressions.iter().filter(|expr| expr.column() == Some(column)).count().max(1);
    let combinations = |index| table.search_columns(index).iter().map(uses).fold(1, usize::saturating_mul);
    if (0..table.indexes.len()).any(|index| combinations(index) > MAX_COMBINATIONS) {
        return Err(Error::TooComplex);
    }
    Ok(())
}

/// Looks up a list of columns, in which none may occur twice.
pub(crate) fn distinct_columns(table: &Table, names: &[String]) -> Result<Vec<usize>, Error> {
    let mut columns = Vec::new();
    for name in names {
        let column = table.find_column(name)?;
        if columns.contains(&column) {
            return Err(Error::RepeatedColumn(name.clone()));
        }
        columns.push(column);
    }
    Ok(columns)
}

impl Binder<'_> {
    fn outputs(&self, items: &[Option<Output>]) -> Result<Vec<Output>, Error> {
        let plain = |column: usize| Output {
            heading: self.table.columns[column].name.clone(),
            expr: self.table.column_expr(column),
        };
        let mut outputs = Vec::new();
        for item in items {
            let Some(Output { heading, expr }) = item else {
                outputs.extend((0..self.table.columns.len()).map(plain));
                continue;
            };
            let expr = self.expression(expr)?;
            outputs.push(match expr.column() {
                Some(column) if heading.eq_ignore_ascii_case(&plain(column).heading) => plain(column),
                _ => Output { heading: heading.clone(), expr },
            });
        }
        if let Some(aggregate) = outputs.iter().find(|output| output.expr.has_aggregate())
            && let Some(plain) = outputs.iter().find(|output| has_column_outside_aggregates(&output.expr))
        {
            return Err(Error::unsupported(&format!("SELECT {}, {}", plain.heading, aggregate.heading)));
        }
        Ok(outputs)
    }

    /// The name or number of a result column takes precedence over the table's columns.
    fn order(&self, order: &Order, outputs: &[Output]) -> Result<Order, Error> {
        if let Some(aggregate) = outputs.iter().find(|output| output.expr.has_aggregate()) {
            return Err(Error::unsupported(&format!("SELECT {} … ORDER BY", aggregate.heading)));
        }
        let output = match &order.expr {
            Expr::Name(name) if name.table.is_none() => {
                outputs.iter().find(|output| output.heading.eq_ignore_ascii_case(&name.column))
            }
            Expr::Literal(Value::Integer(number)) => {
                let output = (1..).zip(outputs).find(|(position, _)| position == number);
                Some(output.ok_or_else(|| Error::UnknownColumn(number.to_string()))?.1)
            }
            _ => None,
        };
        let expr = output.map_or_else(|| self.expression(&order.expr), |output| Ok(output.expr.clone()))?;
        Ok(Order { expr, descending: order.descending })
    }

    fn new_rows(&self, names: Option<&[String]>, rows: &[Vec<Expr>]) -> Result<Vec<Vec<Expr>>, Error> {
        let count = self.table.columns.len();
        let columns = names.map_or(Ok((0..count).collect()), |names| distinct_columns(self.table, names))?;
        let bind_row = |values: &Vec<Expr>| {
            // PostgreSQL fills the remaining columns with their defaults. MySQL does so only for `VALUES ()`.
            let can_be_short = names.is_none() && (self.product == Product::Postgres || values.is_empty());
            if values.len() > columns.len() || (values.len() < columns.len() && !can_be_short) {
                return Err(Error::ValueCount { columns: columns.len(), values: values.len() });
            }
            let bind = |column| {
                let value = columns.iter().zip(values).find(|(other, _)| **other == column);
                let expr = self.stored_value(column, value.map_or(&Expr::Default, |(_, value)| value))?;
                if expr.columns() == 0 { Ok(expr) } else { Err(Error::unsupported("VALUES (column)")) }
            };
            (0..count).map(bind).collect()
        };
        rows.iter().map(bind_row).collect()
    }

    fn conflict(&self, conflict: &syntax::Conflict) -> Result<Conflict, Error> {
        let target = bits(distinct_columns(self.table, &conflict.target)?);
        let has_target = target != 0;
        let is_target = |&index: &usize| !has_target || bits(self.table.indexes[index].clone()) == target;
        let unique = self.table.declared_indexes().filter(|&index| self.table.is_unique(index));
        let indexes: Vec<_> = unique.clone().filter(is_target).collect();
        if indexes.is_empty() && has_target {
            return Err(Error::NoUniqueConstraint(conflict.target.join(", ")));
        }
        let binder = Binder { proposed: conflict.alias.as_deref().or(Some(syntax::PROPOSED_ROW)), ..*self };
        // MySQL has no conflict target, so a duplicate in any index counts.
        let indexes = if self.product == Product::MySql { unique.collect() } else { indexes };
        let update = match &conflict.update {
            Some((set, condition)) => {
                Some((binder.assignments(set, &indexes)?, binder.condition(condition)?.into()))
            }
            None => None,
        };
        Ok(Conflict { indexes, update, ambiguous_column: conflict.ambiguous_column.clone() })
    }

    /// `conflicts` are the indexes in which the row can equal the one that an upsert proposed.
    fn assignments(
        &self,
        assignments: &syntax::Assignments,
        conflicts: &[usize],
    ) -> Result<Assignments, Error> {
        let mut bound = Assignments::new();
        for (name, value) in assignments {
            let column = self.table.find_column(&name.column)?;
            let (expr, name) = (self.stored_value(column, value)?, &self.table.columns[column].name);
            // `id = id` is the usual way to write an upsert that changes nothing.
            let is_kept = expr.column() == Some(column)
                || (conflicts == [0] && expr.column() == Some(self.table.width() + column));
            if self.table.indexes[0].contains(&column) && !is_kept {
                return Err(Error::KeyChange(name.clone()));
            } else if bound.iter().any(|(other, _)| *other == column) {
                return Err(Error::RepeatedColumn(name.clone()));
            } else if self.table.columns[column].generation.is_some() && !is_kept {
                return Err(Error::unsupported(&format!("SET {name}")));
            }
            bound.push((column, expr));
        }
        Ok(bound)
    }

    fn stored_value(&self, column: usize, expr: &Expr) -> Result<Expr, Error> {
        let column = &self.table.columns[column];
        match (expr, &column.default) {
            (Expr::Default, Some(default)) => self.expression(default),
            (Expr::Default, None) => Ok(Expr::Default),
            _ if column.generation == Some(Generation::Always) => {
                Err(Error::GeneratedColumn(column.name.clone()))
            }
            _ => self.assignable(expr, column),
        }
    }
}

fn has_column_outside_aggregates(expr: &Expr) -> bool {
    match expr {
        Expr::Column(..) => true,
        Expr::Aggregate(..) => false,
        _ => expr.operands().into_iter().any(has_column_outside_aggregates),
    }
}
