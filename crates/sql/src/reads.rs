//! Works out which rows a finished query depended on, for the history.

use std::sync::Arc;

use crate::condition::{Comparison, Condition};
use crate::engine::Execution;
use crate::expr::Expr;
use crate::query::{Action, OnLocked, Order, Query, bits, compare};
use crate::store::Store;
use crate::{Op, Predicate, Row, RowRead, StatementKind, ranges};

pub(crate) fn describe(store: &Store, execution: &Execution) -> Op {
    let query = &execution.query;
    let matched: Vec<&Row> = execution.matched.iter().filter_map(|&version| store.row(version)).collect();
    let condition = match narrowing(execution, &matched) {
        Some(bounds) => Arc::new(Condition::and(&[Condition::clone(&query.condition), bounds])),
        None => query.condition.clone(),
    };
    let ranges = ranges::of(&condition, &query.table.indexes[0], query.product);
    let mut rows = Vec::new();
    for &version in &execution.version_set {
        let read = RowRead {
            id: store.versions[version].id,
            version,
            matched: execution.matched.contains(&version),
        };
        let key = store.catalog.tables[query.table_id].key(0, read.id);
        if key.is_some_and(|key| ranges.iter().any(|range| range.contains(&key.ranks)))
            && !rows.contains(&read)
        {
            rows.push(read);
        }
    }
    let results =
        query.outputs.iter().map(|output| &output.expr).chain(query.assignments().iter().map(|it| &it.1));
    Op::Read {
        predicate: Predicate { query: query.clone(), condition },
        rows,
        kind: if query.conflict().is_some() { StatementKind::Update } else { query.kind() },
        is_locking: query.is_select() && query.lock.is_some(),
        uses_values: results.fold(0, |all, expr| all | expr.columns())
            & !bits(query.table.indexes[0].clone())
            != 0,
    }
}

/// A further condition on the rows that matter, if the query did not need all that match.
fn narrowing(execution: &Execution, matched: &[&Row]) -> Option<Condition> {
    let query = &execution.query;
    let mut alternatives: Vec<_> = matched.iter().map(|row| same_row(query, row)).collect();
    // Neither an upsert nor `SKIP LOCKED` says anything about the rows that it did not return.
    if matches!(query.action, Action::Insert(..)) || query.on_locked == OnLocked::Skip {
        return Some(Condition::Or(alternatives));
    }
    if execution.has_reached_limit() {
        if let (Some(order), Some(last)) = (query.order.first(), matched.last()) {
            alternatives.push(up_to(query, order, last, false));
        }
        return Some(Condition::Or(alternatives));
    }
    // An index answers `min` and `max` without reading the rows beyond the result.
    let bound = |order: &Order| {
        let gives_order =
            |columns: &Vec<usize>| query.direction(columns, std::slice::from_ref(order)).is_some();
        if !query.table.indexes.iter().any(gives_order) {
            return None;
        }
        let has_value = |row: &&&Row| order.expr.column().is_some_and(|column| !row[column].is_null());
        let ordering = |a: &&&Row, b: &&&Row| compare(std::slice::from_ref(order), [a, b], query.product);
        Some(up_to(query, order, matched.iter().filter(has_value).min_by(ordering)?, true))
    };
    query.extremes()?.iter().map(bound).collect::<Option<_>>().map(Condition::Or)
}

fn same_row(query: &Query, row: &Row) -> Condition {
    let equality = |&column: &usize| {
        let operands = [query.table.column_expr(column), Expr::Literal(row[column].clone())];
        Condition::Compare(Comparison::EQUAL, operands)
    };
    Condition::And(query.table.indexes[0].iter().map(equality).collect())
}

/// The rows that come before this one in an order, and optionally those that tie with it.
fn up_to(query: &Query, order: &Order, row: &Row, equal: bool) -> Condition {
    let value = order.expr.evaluate(row, query.arithmetic()).map_or(Expr::NULL, Expr::Literal);
    let comparison = Comparison { less: !order.descending, equal, greater: order.descending };
    Condition::Compare(comparison, [order.expr.clone(), value])
}
