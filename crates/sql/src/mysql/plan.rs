//! Chooses the index ranges that a query reads, as MySQL's optimizer does. They decide which records and gaps it locks.

use super::indexes::Indexes;
use crate::condition::{Comparison, Condition};
use crate::query::{Direction, Order, Query, bits};
use crate::ranges::{self, Position, Range};
use crate::store::Store;
use crate::value::Rank;
use crate::{IndexId, Product};

/// The optimizer's costs in hundredths, as its trace shows them: `memory_block_read_cost` and `row_evaluate_cost`.
const PAGE_COST: usize = 25;
const ROW_COST: usize = 10;
/// The fixed cost that the range optimizer adds to a table scan.
const TABLE_SCAN_PENALTY: usize = 210;

/// One pass over a range of an index.
#[derive(Clone, Debug)]
pub(crate) struct Scan {
    pub index: IndexId,
    pub range: Range,
    pub descending: bool,
    /// Whether the scan ends at the first row, for `min` or `max`.
    pub first_only: bool,
    /// The position from which the scan continues, once it has begun.
    pub cursor: Option<Position>,
    pub is_done: bool,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Plan {
    /// The number of the index that the scans read.
    pub index: usize,
    /// Whether the scans deliver the rows in the order of `ORDER BY`.
    pub is_sorted: bool,
    /// Whether the index has every column that a `SELECT` uses.
    pub is_covering: bool,
    /// Whether the optimizer looks up a `SELECT`'s only row itself, without comparing costs (`const` in `EXPLAIN`).
    pub is_constant: bool,
    /// Whether a `SELECT` looks up an equality (`ref` in `EXPLAIN`).
    pub is_reference: bool,
}

/// A way to find the rows.
struct Access {
    index: usize,
    ranges: Vec<Range>,
    /// The number of records in the ranges.
    rows: usize,
}

pub(crate) struct Planner<'a> {
    pub store: &'a Store,
    pub indexes: &'a Indexes,
    pub query: &'a Query,
    pub estimated_rows: usize,
}

impl Planner<'_> {
    /// The plan, and its scans in the order in which they run. There are none if the condition is known to be false.
    pub(crate) fn plan(&self) -> (Plan, Vec<Scan>) {
        let query = self.query;
        if query.condition.is_contradictory(Product::MySql) || query.limit == Some(0) {
            return (Plan::default(), Vec::new());
        }
        if let Some(scans) =
            query.extremes().and_then(|all| all.iter().map(|it| self.extreme_scan(it)).collect())
        {
            return (Plan { is_sorted: true, is_covering: true, ..Plan::default() }, scans);
        }
        let constant =
            query.table.declared_indexes().find(|&index| query.is_select() && self.is_lookup(index));
        let access = constant.map_or_else(|| self.choose(), |index| self.access(index));
        let (is_reference, Access { index, mut ranges, .. }) = (self.is_reference(&access), access);
        let is_single = matches!(&ranges[..], [range] if query.table.is_point(index, range));
        // `get_index_for_order`: a write without a range or a limit sorts its rows, even if an index has their order.
        let has_no_bounds = !query.is_select() && query.limit.is_none() && ranges == [Range::all()];
        let direction = if is_single {
            Some(Direction::Forward)
        } else if has_no_bounds {
            query.direction(&[], &query.order)
        } else {
            self.direction(index)
        };
        let is_backward = direction == Some(Direction::Backward);
        if is_backward {
            ranges.reverse();
        }
        // One value of an index is read forward, unless the order goes on to the primary key.
        let columns = &query.table.indexes[index];
        let needs_no_more = query.table.is_unique(index) || query.direction(columns, &query.order).is_some();
        let scan = |range: Range| {
            let descending = is_backward && !(needs_no_more && range.is_point(columns.len()));
            Scan { descending, ..self.scan(index, range) }
        };
        let (is_constant, is_covering) = (constant.is_some(), self.is_covering(index));
        let plan = Plan { index, is_sorted: direction.is_some(), is_covering, is_constant, is_reference };
        (plan, ranges.into_iter().map(scan).collect())
    }

    fn scan(&self, number: usize, range: Range) -> Scan {
        let index = IndexId { table: self.query.table_id, number };
        Scan { index, range, descending: false, first_only: false, cursor: None, is_done: false }
    }

    fn direction(&self, index: usize) -> Option<Direction> {
        self.query.direction(&self.query.table.record_columns(index), &self.query.order)
    }

    fn access(&self, index: usize) -> Access {
        // `use_index_extensions`: the primary key narrows the ranges of an index that is not unique.
        let columns = self.query.table.search_columns(index);
        let ranges = ranges::of(&self.query.condition, &columns, Product::MySql);
        let records = self.indexes.records(self.store, IndexId { table: self.query.table_id, number: index });
        let count =
            |range: &Range| records.iter().filter(|record| range.contains(&record.key.ranks)).count().max(1);
        Access { index, rows: ranges.iter().map(count).sum(), ranges }
    }

    fn whole(&self, index: usize) -> Access {
        Access { index, ranges: vec![Range::all()], rows: self.estimated_rows.max(1) }
    }

    /// `test_quick_select` and `best_access_path`: the cheapest range, unless a whole index is cheaper.
    fn choose(&self) -> Access {
        let table = &self.query.table;
        let mut ranges: Vec<_> = table.declared_indexes().map(|index| self.access(index)).collect();
        if let Some(impossible) = ranges.iter().position(|access| access.ranges.is_empty()) {
            return ranges.swap_remove(impossible);
        }
        ranges.retain(|access| !self.is_unbounded(access));
        // `find_shortest_key` prefers a secondary index, unless it has as many columns as the table.
        let is_shorter =
            |&index: &usize| self.is_covering(index) && table.indexes[index].len() < table.columns.len();
        let covering =
            (1..table.indexes.len()).filter(is_shorter).min_by_key(|&index| table.indexes[index].len());
        let has_index_scan = table.declared_indexes().any(|index| self.is_covering(index));
        let whole = self.whole(covering.unwrap_or(0));
        let whole_cost =
            PAGE_COST + ROW_COST * whole.rows + if has_index_scan { 0 } else { TABLE_SCAN_PENALTY };
        ranges.retain(|access| self.is_reference(access) || self.cost(access) < whole_cost);
        let best = ranges.into_iter().min_by_key(|access| self.cost(access));
        self.ordered_scan(best.as_ref()).or(best).unwrap_or(whole)
    }

    /// A `SELECT` looks up an equality without comparing it with a scan (`ref` in `EXPLAIN`).
    fn is_reference(&self, access: &Access) -> bool {
        let first = self.query.table.indexes[access.index][0];
        let is_null = Condition::IsNull(self.query.table.column_expr(first), true);
        let condition = &self.query.condition;
        self.query.is_select()
            && (condition.required(first, Product::MySql).is_some()
                || condition.conjuncts().contains(&is_null))
    }

    /// Whether the ranges exclude no record.
    fn is_unbounded(&self, access: &Access) -> bool {
        let first = self.query.table.indexes[access.index][0];
        let is_nullable = self.query.table.columns[first].is_nullable;
        let start = if is_nullable { Position::below(&[]) } else { Position::above(&[Rank::NullFirst]) };
        matches!(&access.ranges[..], [range] if range.low <= start && range.high >= Position::below(&[Rank::NullLast]))
    }

    fn cost(&self, Access { index, ranges, rows }: &Access) -> usize {
        let pages = match index {
            0 if *rows <= 2 => *rows,
            0 => ranges.len(),
            _ if self.is_covering(*index) || self.is_lookup(*index) => 1,
            _ => ranges.len() + rows,
        };
        PAGE_COST * pages + ROW_COST * rows
    }

    /// `test_if_cheaper_ordering`: another index that saves the sort, if it needs no lookups or `LIMIT` ends it early.
    fn ordered_scan(&self, best: Option<&Access>) -> Option<Access> {
        let (limit, total) = (self.query.limit.unwrap_or(usize::MAX), self.estimated_rows);
        let is_cheaper = |index: usize| {
            let needs_no_lookups = index == 0 || self.is_covering(index);
            let Some(best) = best else {
                return needs_no_lookups || (limit < total && *self.query.condition != Condition::TRUE);
            };
            let cost = PAGE_COST * total * limit.min(best.rows) / best.rows;
            (needs_no_lookups || limit < total) && !self.is_reference(best) && cost <= self.cost(best)
        };
        let is_sorted = self.query.direction(&[], &self.query.order).is_some()
            || best.is_some_and(|best| self.direction(best.index).is_some());
        if !self.query.is_select() || is_sorted {
            return None;
        }
        let mut indexes = self.query.table.declared_indexes();
        let index = indexes.find(|&index| self.direction(index).is_some() && is_cheaper(index))?;
        Some(if best.is_some() { self.access(index) } else { self.whole(index) })
    }

    /// Whether a `SELECT` needs no column but those of an index's records. The clustered index counts with its key only.
    fn is_covering(&self, index: usize) -> bool {
        let used = self.query.result_columns() | self.query.condition.columns();
        self.query.is_select() && used & !bits(self.query.table.record_columns(index)) == 0
    }

    fn is_lookup(&self, index: usize) -> bool {
        let has_value = |&column: &usize| lookup_key(&self.query.condition, column).is_some();
        self.query.table.is_unique(index) && self.query.table.indexes[index].iter().all(has_value)
    }

    /// `min` and `max` read one row each, if the condition only bounds their column and fixes the ones before it.
    fn extreme_scan(&self, order: &Order) -> Option<Scan> {
        let (column, condition) = (order.expr.column()?, &*self.query.condition);
        self.query.table.declared_indexes().find_map(|index| {
            let columns = &self.query.table.indexes[index];
            let earlier = &columns[..columns.iter().position(|&other| other == column)?];
            let rank =
                |&column: &usize| Some(condition.required(column, Product::MySql)?.rank(Product::MySql));
            let prefix: Vec<_> = earlier.iter().map(rank).collect::<Option<_>>()?;
            let mut range = Range::around(&prefix);
            range.low = Position::above(&[&prefix[..], &[Rank::NullFirst]].concat());
            for term in condition.conjuncts() {
                let (other, comparison, value) = term.bound(Product::MySql)?;
                if comparison == Comparison::NOT_EQUAL || (other != column && !earlier.contains(&other)) {
                    return None;
                }
                let equal = Range::around(&[&prefix[..], &[value.rank(Product::MySql)]].concat());
                match (other == column, order.descending) {
                    (true, true) if !comparison.greater => {
                        range.high = range.high.min(if comparison.equal { equal.high } else { equal.low });
                    }
                    (true, false) if !comparison.less => {
                        range.low = range.low.max(if comparison.equal { equal.low } else { equal.high });
                    }
                    _ => {}
                }
            }
            Some(Scan { descending: order.descending, first_only: true, ..self.scan(index, range) })
        })
    }
}

/// Whether the arms of an `OR` need different indexes, which MySQL may combine in an index merge.
pub(crate) fn can_merge_indexes(query: &Query) -> bool {
    let bounds = |condition: &Condition, index: usize| {
        ranges::of(condition, &query.table.indexes[index], Product::MySql) != [Range::all()]
    };
    let has_index =
        |condition: &Condition| query.table.declared_indexes().any(|index| bounds(condition, index));
    let needs_merge = |term: &Condition| matches!(term, Condition::Or(arms) if arms.iter().all(has_index) && !has_index(term));
    query.table.indexes.len() > 1 && query.condition.conjuncts().iter().any(needs_merge)
}

/// The value in `id = 4`, `id BETWEEN 4 AND 4` or `id = 4 OR id = 4`, after `add_key_fields`. Other conditions that leave
/// one value, such as `id IN (3, 4) AND id > 3`, are planned as ranges.
fn lookup_key(condition: &Condition, column: usize) -> Option<Rank> {
    let bound = |term: &Condition| {
        let (comparison, value) = term.bound_of(column, Product::MySql)?;
        (!value.is_null()).then(|| (comparison, value.rank(Product::MySql)))
    };
    let between = |pair: &[Condition]| match (bound(&pair[0])?, bound(&pair[1])?) {
        ((Comparison::AT_LEAST, low), (Comparison::AT_MOST, high)) if low == high => Some(low),
        _ => None,
    };
    let key = |term| lookup_key(term, column);
    match condition {
        Condition::Compare(..) => bound(condition).filter(|it| it.0 == Comparison::EQUAL).map(|it| it.1),
        Condition::And(terms) => terms.iter().find_map(key).or_else(|| terms.windows(2).find_map(between)),
        Condition::Or(terms) => {
            terms.iter().map(key).reduce(|left, right| left.filter(|it| Some(it) == right.as_ref()))?
        }
        Condition::In(_) | Condition::IsNull(..) => None,
    }
}
