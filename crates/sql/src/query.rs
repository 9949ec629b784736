//! A statement that reads or writes a table, with its names looked up and its types checked.

use std::cmp::Ordering;
use std::sync::Arc;

use crate::condition::Condition;
use crate::expr::{Aggregate, Arithmetic, Expr};
use crate::{Error, LockMode, Product, StatementKind, Table, TableId, Value};

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Query {
    pub product: Product,
    pub table_id: TableId,
    pub table: Arc<Table>,
    pub action: Action,
    pub condition: Arc<Condition>,
    /// The select list or `RETURNING`.
    pub outputs: Vec<Output>,
    pub order: Vec<Order>,
    pub limit: Option<usize>,
    /// The lock that the statement takes on its rows at every isolation level.
    pub lock: Option<LockMode>,
    pub on_locked: OnLocked,
}

pub(crate) type Assignments = Vec<(usize, Expr)>;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Action {
    Select,
    /// Each row has an expression for every column. [`Expr::Default`] remains where the column has no default value.
    Insert(Vec<Vec<Expr>>, Option<Conflict>),
    Update(Assignments),
    Delete,
}

/// An `INSERT`'s handling of a duplicate key.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Conflict {
    /// The indexes that it applies to.
    pub indexes: Vec<usize>,
    /// The change to the existing row, and the condition for it. Without one, the new row is skipped.
    pub update: Option<(Assignments, Box<Condition>)>,
    /// A column for which PostgreSQL rejects the statement.
    pub ambiguous_column: Option<String>,
}

/// A locking read's handling of a row that another transaction has locked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OnLocked {
    Wait,
    /// `NOWAIT`.
    Fail,
    /// `SKIP LOCKED`.
    Skip,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Output {
    pub heading: String,
    pub expr: Expr,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Order {
    pub expr: Expr,
    pub descending: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Direction {
    Forward,
    Backward,
}

/// Compares two rows by `ORDER BY`.
pub(crate) fn compare(order: &[Order], rows: [&[Value]; 2], product: Product) -> Ordering {
    let compare = |Order { expr, descending }: &Order| {
        let rank = |row| expr.evaluate(row, Arithmetic::for_reads(product)).ok().map(|it| it.rank(product));
        let ordering = rank(rows[0]).cmp(&rank(rows[1]));
        if *descending { ordering.reverse() } else { ordering }
    };
    order.iter().map(compare).find(|ordering| ordering.is_ne()).unwrap_or(Ordering::Equal)
}

/// A set of columns, as one bit each.
pub(crate) fn bits(columns: impl IntoIterator<Item = usize>) -> u64 {
    columns.into_iter().fold(0, |all, column| all | 1 << column)
}

impl Query {
    pub(crate) fn kind(&self) -> StatementKind {
        match self.action {
            Action::Select => StatementKind::Select,
            Action::Insert(..) => StatementKind::Insert,
            Action::Update(_) => StatementKind::Update,
            Action::Delete => StatementKind::Delete,
        }
    }

    pub(crate) fn arithmetic(&self) -> Arithmetic {
        if self.is_select() {
            Arithmetic::for_reads(self.product)
        } else {
            Arithmetic::for_writes(self.product)
        }
    }

    pub(crate) fn new_rows(&self) -> &[Vec<Expr>] {
        if let Action::Insert(rows, _) = &self.action { rows } else { &[] }
    }

    /// The cells of a new row, with NULL in place of a generated id.
    pub(crate) fn given_cells(&self, exprs: &[Expr]) -> Result<Vec<Value>, Error> {
        let mut cells = Vec::new();
        for (column, expr) in self.table.columns.iter().zip(exprs) {
            let is_missing = *expr == Expr::Default && !column.is_nullable && column.generation.is_none();
            if is_missing && self.product == Product::MySql {
                return Err(Error::NoDefault(column.name.clone()));
            }
            cells.push(column.convert(expr.evaluate(&[], self.arithmetic())?)?);
        }
        Ok(cells)
    }

    /// The column for which a new row needs a generated id. MySQL also generates one for NULL and 0.
    pub(crate) fn generated_column(&self, exprs: &[Expr], cells: &[Value]) -> Option<usize> {
        let column = self.table.columns.iter().position(|column| column.generation.is_some())?;
        let is_blank =
            self.product == Product::MySql && matches!(cells[column], Value::Null | Value::Integer(0));
        (is_blank || exprs[column] == Expr::Default).then_some(column)
    }

    pub(crate) fn conflict(&self) -> Option<&Conflict> {
        if let Action::Insert(_, conflict) = &self.action { conflict.as_ref() } else { None }
    }

    /// Whether it is an `INSERT` that updates the rows that it conflicts with.
    pub(crate) fn is_upsert(&self) -> bool {
        self.conflict().is_some_and(|conflict| conflict.update.is_some())
    }

    /// Whether it is an `INSERT IGNORE`, or has `ON CONFLICT DO NOTHING`.
    pub(crate) fn skips_conflicts(&self) -> bool {
        self.conflict().is_some_and(|conflict| conflict.update.is_none())
    }

    /// The `SET` list of an `UPDATE` or an upsert.
    pub(crate) fn assignments(&self) -> &[(usize, Expr)] {
        match &self.action {
            Action::Update(assignments) => assignments,
            Action::Insert(_, Some(Conflict { update: Some((assignments, _)), .. })) => assignments,
            _ => &[],
        }
    }

    pub(crate) fn is_select(&self) -> bool {
        self.action == Action::Select
    }

    pub(crate) fn is_aggregate(&self) -> bool {
        self.outputs.iter().any(|output| output.expr.has_aggregate())
    }

    /// The columns that the result and its order depend on.
    pub(crate) fn result_columns(&self) -> u64 {
        let order = self.order.iter().map(|order| &order.expr);
        self.outputs.iter().map(|output| &output.expr).chain(order).fold(0, |all, expr| all | expr.columns())
    }

    /// If all aggregates are `min` or `max` of a column, the order in which the first row answers each.
    pub(crate) fn extremes(&self) -> Option<Vec<Order>> {
        fn collect(expr: &Expr, orders: &mut Vec<Order>) -> Option<()> {
            match expr {
                Expr::Aggregate(function @ (Aggregate::Min | Aggregate::Max), operand) => {
                    operand.column()?;
                    orders.push(Order { expr: (**operand).clone(), descending: *function == Aggregate::Max });
                    Some(())
                }
                Expr::Aggregate(..) => None,
                _ => expr.operands().into_iter().try_for_each(|operand| collect(operand, orders)),
            }
        }
        let mut orders = Vec::new();
        self.outputs.iter().try_for_each(|output| collect(&output.expr, &mut orders))?;
        (!orders.is_empty()).then_some(orders)
    }

    /// The direction in which an index on these columns has to be read to give the order, if it can. Columns that the
    /// condition fixes do not count.
    pub(crate) fn direction(&self, columns: &[usize], order: &[Order]) -> Option<Direction> {
        let is_free = |column: usize| self.condition.required(column, self.product).is_none();
        let order: Vec<_> = order.iter().filter(|order| order.expr.column().is_none_or(is_free)).collect();
        let descending = order.first().is_some_and(|order| order.descending);
        let mut columns = columns.iter().copied().filter(|&column| is_free(column));
        let follows = |order: &&Order| {
            order.descending == descending && columns.next().is_some_and(|it| order.expr.column() == Some(it))
        };
        let direction = if descending { Direction::Backward } else { Direction::Forward };
        order.iter().all(follows).then_some(direction)
    }
}
