//! Chooses a scan, as PostgreSQL's planner does for a new table without statistics. The scan decides the order in
//! which rows are locked, and which SIREAD locks are taken.

use super::cost::{Cost, Estimator, operators};
use crate::condition::{Comparison, Condition};
use crate::engine::insertion_sort;
use crate::expr::{Arithmetic, Expr};
use crate::query::{Direction, Order, Query};
use crate::{Error, Product, ranges};

/// The number of an index, and the condition that it answers.
pub(crate) type Lookup = (usize, Condition);

#[derive(Clone)]
pub(crate) enum Plan {
    /// The condition is known to be false.
    Nothing,
    Sequential,
    /// Reads all rows of the lookups at once, in the order in which they were inserted.
    Bitmap(Vec<Lookup>),
    /// Reads one row at a time. `direction` is `None` if the rows need a sort afterward.
    Index {
        lookup: Lookup,
        direction: Option<Direction>,
    },
    /// Reads the first matching row of each plan.
    Extremes(Vec<Plan>),
}

pub(crate) fn plan(query: &Query) -> Result<Plan, Error> {
    fold_constants(query)?;
    if is_false(&query.condition) || query.limit == Some(0) {
        return Ok(Plan::Nothing);
    }
    let estimator = Estimator::new(query);
    let limit = query.limit.filter(|_| !query.is_aggregate());
    let (plan, cost) =
        cheapest(paths(&estimator, &query.order, limit)).unwrap_or((Plan::Sequential, Cost::default()));
    // `preprocess_minmax_aggregates` plans each aggregate as `ORDER BY … LIMIT 1`, without a sort.
    let first_row = |order: &Order| {
        let paths = paths(&estimator, std::slice::from_ref(order), Some(1));
        let (mut plan, cost) = cheapest(
            paths.into_iter().filter(|path| matches!(path.0, Plan::Index { direction: Some(_), .. })),
        )?;
        if let Plan::Index { lookup: (_, keys), .. } = &mut plan {
            *keys = Condition::and(&[keys.clone(), Condition::IsNull(order.expr.clone(), false)]);
        }
        Some((plan, cost))
    };
    if let Some(paths) =
        query.extremes().and_then(|orders| orders.iter().map(first_row).collect::<Option<Vec<_>>>())
        && paths.iter().map(|path| path.1.total).sum::<f64>() < estimator.aggregate(cost, paths.len())
    {
        return Ok(Plan::Extremes(paths.into_iter().map(|path| path.0).collect()));
    }
    Ok(plan)
}

/// Every way to find the rows, with its cost after sorting and `LIMIT`.
fn paths(estimator: &Estimator<'_>, order: &[Order], limit: Option<usize>) -> Vec<(Plan, Cost)> {
    let query = estimator.query;
    let mut paths = vec![(Plan::Sequential, estimator.sequential_scan())];
    // The planner considers the newest index first.
    for index in query.table.declared_indexes().rev() {
        let (keys, columns) = (index_keys(query, index, &query.condition), &query.table.indexes[index]);
        let is_reversed = |column| query.table.descending.contains(&(index, column));
        let relative = |order: &Order| Order {
            descending: order.descending != order.expr.column().is_some_and(is_reversed),
            ..order.clone()
        };
        let direction = query.direction(columns, &order.iter().map(relative).collect::<Vec<_>>());
        if keys != Condition::TRUE || (direction.is_some() && !order.is_empty()) {
            let lookup = (index, keys);
            paths.push((Plan::Index { lookup: lookup.clone(), direction }, estimator.index_scan(&lookup)));
        }
    }
    paths.extend(bitmap(estimator, &query.condition).map(|(lookups, cost)| (Plan::Bitmap(lookups), cost)));
    let needs_sort = query.direction(&[], order).is_none();
    let finish = |(plan, cost)| {
        let is_sorted = !needs_sort || matches!(plan, Plan::Index { direction: Some(_), .. });
        (plan, estimator.finish(cost, is_sorted, limit))
    };
    paths.into_iter().map(finish).collect()
}

fn cheapest<T>(paths: impl IntoIterator<Item = (T, Cost)>) -> Option<(T, Cost)> {
    paths.into_iter().reduce(|best, path| if path.1.beats(best.1) { path } else { best })
}

/// The cheapest lookups that find all rows of a condition. Only a bitmap scan can use indexes for `OR`.
fn bitmap(estimator: &Estimator<'_>, condition: &Condition) -> Option<(Vec<Lookup>, Cost)> {
    let query = estimator.query;
    let lookups =
        query.table.declared_indexes().rev().map(|index| (index, index_keys(query, index, condition)));
    let single = lookups.filter(|lookup| lookup.1 != Condition::TRUE).map(|lookup| vec![lookup]);
    let unions = condition.conjuncts().iter().filter_map(|term| {
        let Condition::Or(arms) = term else { return None };
        let arms: Option<Vec<_>> = arms.iter().map(|arm| Some(bitmap(estimator, arm)?.0)).collect();
        Some(arms?.concat())
    });
    cheapest(single.chain(unions).map(|lookups| (lookups.clone(), estimator.bitmap_scan(&lookups))))
}

/// The conjuncts that an index can check.
fn index_keys(query: &Query, index: usize, condition: &Condition) -> Condition {
    fn is_key(term: &Condition, columns: &[usize]) -> bool {
        match term {
            Condition::In(terms) => terms.iter().all(|term| is_key(term, columns)),
            Condition::IsNull(operand, _) => operand.column().is_some_and(|column| columns.contains(&column)),
            _ => term
                .bound(Product::Postgres)
                .is_some_and(|bound| columns.contains(&bound.0) && bound.1 != Comparison::NOT_EQUAL),
        }
    }
    let keys = condition.conjuncts().iter().filter(|term| is_key(term, &query.table.indexes[index]));
    Condition::And(keys.cloned().collect())
}

/// `_bt_preprocess_keys` ends a scan before it reads the index if an equality contradicts another key.
pub(crate) fn is_impossible(query: &Query, (index, keys): &Lookup) -> bool {
    query.table.indexes[*index].iter().any(|&column| {
        let is_list = |term: &Condition| matches!(term, Condition::In(_)) && term.columns() == 1 << column;
        (keys.required(column, Product::Postgres).is_some() || keys.conjuncts().iter().any(is_list))
            && ranges::of(keys, &[column], Product::Postgres).is_empty()
    })
}

/// Orders the conjuncts by their number of operators, which decides whether an error in one of them is reached.
pub(crate) fn cheapest_first(condition: &Condition) -> Condition {
    let mut terms = condition.conjuncts().to_vec();
    insertion_sort(&mut terms, |left, right| operators(left).total_cmp(&operators(right)));
    Condition::And(terms)
}

/// Reports the errors in constant expressions, which occur even if no row matches.
fn fold_constants(query: &Query) -> Result<(), Error> {
    fn fold(expr: &Expr) -> Result<(), Error> {
        if expr.is_constant() {
            expr.evaluate(&[], Arithmetic::Postgres).map(drop)
        } else {
            expr.operands().into_iter().try_for_each(fold)
        }
    }
    query.new_rows().iter().try_for_each(|row| query.given_cells(row).map(drop))?;
    for (column, expr) in query.assignments().iter().filter(|(_, expr)| expr.is_constant()) {
        query.table.columns[*column].convert(expr.evaluate(&[], Arithmetic::Postgres)?)?;
    }
    let results = query.assignments().iter().map(|it| &it.1).chain(query.outputs.iter().map(|it| &it.expr));
    results.chain(query.condition.expressions()).try_for_each(fold)
}

/// Whether a conjunct is false by itself, compares with NULL, or gives a column a second value.
fn is_false(condition: &Condition) -> bool {
    let product = Product::Postgres;
    condition.conjuncts().iter().any(|term| match term.bound(product) {
        Some((_, _, value)) if value.is_null() => true,
        Some((column, Comparison::EQUAL, value)) => condition
            .required(column, product)
            .is_some_and(|first| first.rank(product) != value.rank(product)),
        _ => term.constant(product) == Some(false),
    })
}
