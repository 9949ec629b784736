//! The interface to a product's concurrency control, and the state of a running statement.

use std::cmp::Ordering;
use std::ops::Range;
use std::sync::Arc;

use crate::condition::Condition;
use crate::query::{Action, Order, Query, compare};
use crate::store::{Store, View};
use crate::{Error, Lock, Product, Reply, Row, SessionId, TxnId, Value, VersionId, Wait, reads};

pub(crate) trait Engine {
    /// Takes in the versions from `first` on, which are rows that no transaction has written.
    fn load(&mut self, store: &mut Store, first: VersionId);
    /// Refuses a query that is supported only on the other product.
    fn check_support(&self, query: &Query) -> Result<(), Error>;
    fn start(&mut self, store: &mut Store, execution: &mut Execution) -> Result<(), Error>;
    /// Runs a query until it finishes, fails or has to wait.
    fn advance(&mut self, store: &mut Store, execution: &mut Execution) -> Result<Reply, Stop>;
    /// Undoes a failed query and returns true, unless the error requires the whole transaction to roll back.
    fn undo_query(&mut self, store: &mut Store, execution: &Execution, error: &Error) -> bool;
    /// Commits, or else leaves the transaction for the caller to roll back.
    fn commit(&mut self, store: &mut Store, txn: TxnId) -> Result<(), Error>;
    fn roll_back(&mut self, store: &mut Store, txn: TxnId);
    fn wait(&self, store: &Store, txn: TxnId) -> Option<Wait>;
    /// The error, if any, for a waiting transaction whose timer has expired.
    fn wait_expired(&mut self, store: &Store, txn: TxnId) -> Option<Error>;
    /// The next transaction whose wait is over, and whether its query can continue.
    fn wake(&mut self, store: &Store) -> Option<(TxnId, Result<(), Error>)>;
    /// The granted locks, apart from the implicit ones on written rows.
    fn locks(&self, store: &Store) -> Vec<Lock>;
}

/// Why a query did not run to its end.
pub(crate) enum Stop {
    Blocked,
    Failed(Error),
}

impl From<Error> for Stop {
    fn from(error: Error) -> Self {
        Self::Failed(error)
    }
}

/// A query that has started, and its results so far.
#[derive(Clone, Debug)]
pub(crate) struct Execution {
    pub query: Arc<Query>,
    /// The query's condition, in the order in which the product evaluates it.
    pub filter: Arc<Condition>,
    pub txn: TxnId,
    pub session: SessionId,
    /// The query's own versions have at least this number.
    pub first_version: VersionId,
    /// The snapshot in which PostgreSQL finds the query's rows.
    pub view: View,
    /// The number of rows that foreign keys have changed on the query's behalf.
    pub cascaded_writes: usize,
    /// The versions that the query examined.
    pub version_set: Vec<VersionId>,
    /// The versions that it matched, in the order of its result.
    pub matched: Vec<VersionId>,
    /// The rows for its select list or for `RETURNING`.
    pub results: Vec<Row>,
    /// The row that an `INSERT` is working on.
    new_row: Option<Row>,
    /// The number of rows that it is done with.
    finished_rows: usize,
    /// The generated ids that it has taken and not used yet.
    reserved_ids: Range<i64>,
}

impl Execution {
    pub(crate) fn new(store: &mut Store, txn: TxnId, query: Arc<Query>) -> Self {
        store.txn_mut(txn).has_queried = true;
        Self {
            filter: query.condition.clone(),
            query,
            txn,
            session: store.txn(txn).session,
            first_version: store.versions.len(),
            view: store.view(txn),
            cascaded_writes: 0,
            version_set: Vec::new(),
            matched: Vec::new(),
            results: Vec::new(),
            new_row: None,
            finished_rows: 0,
            reserved_ids: 0..0,
        }
    }

    /// The row in a version, if it satisfies the query's condition.
    pub(crate) fn matching_row(&self, store: &Store, version: VersionId) -> Result<Option<Row>, Error> {
        let Some(row) = store.row(version) else { return Ok(None) };
        Ok(self.filter.matches(row, self.query.arithmetic())?.then(|| row.clone()))
    }

    pub(crate) fn has_reached_limit(&self) -> bool {
        !self.query.is_aggregate() && self.query.limit.is_some_and(|limit| self.matched.len() >= limit)
    }

    /// Applies the query's `SET` list to a row, without checking the constraints.
    pub(crate) fn updated_row(&self, old: &[Value]) -> Result<Row, Error> {
        let proposed = self.new_row.as_deref().unwrap_or_default();
        self.query.table.assign(self.query.assignments(), old, proposed, self.query.arithmetic())
    }

    /// The row that an upsert makes of the one that it conflicts with, unless its condition is false.
    pub(crate) fn upserted_row(&self, old: &[Value]) -> Result<Option<Row>, Error> {
        let Some((_, condition)) = self.query.conflict().and_then(|it| it.update.as_ref()) else {
            return Ok(None);
        };
        let both = [old, self.new_row.as_deref().unwrap_or_default()].concat();
        condition.matches(&both, self.query.arithmetic())?.then(|| self.updated_row(old)).transpose()
    }

    /// The row that an `INSERT` has to write next. It stays the same until [`finish_new_row`](Self::finish_new_row).
    pub(crate) fn new_row(&mut self, store: &mut Store) -> Result<Option<Row>, Error> {
        let query = self.query.clone();
        if let (None, Some(exprs)) = (&self.new_row, query.new_rows().get(self.finished_rows)) {
            let mut cells = query.given_cells(exprs)?;
            if let Some(column) = query.generated_column(exprs, &cells) {
                cells[column] =
                    query.table.columns[column].convert(Value::Integer(self.generate_id(store)))?;
            }
            store.catalog.tables[query.table_id].number_row(&mut cells);
            self.new_row = Some(cells.into());
        }
        Ok(self.new_row.clone())
    }

    /// PostgreSQL draws one id at a time. MySQL reserves one for each row of the statement at once.
    fn generate_id(&mut self, store: &mut Store) -> i64 {
        if self.reserved_ids.is_empty() {
            let count = if self.query.product == Product::MySql { self.query.new_rows().len() } else { 1 };
            let next_id = &mut store.catalog.tables[self.query.table_id].next_id;
            self.reserved_ids = *next_id..next_id.saturating_add(count as i64);
            *next_id = self.reserved_ids.end;
        }
        self.reserved_ids.start
    }

    /// On MySQL, an inserted id moves the counter past it, and the id of a row that was not inserted goes to the next row.
    pub(crate) fn finish_new_row(&mut self, store: &mut Store, is_inserted: bool) {
        let (row, columns) = (self.new_row.take().unwrap_or_default(), &self.query.table.columns);
        let generated = columns.iter().zip(&*row).find(|(column, _)| column.generation.is_some());
        let id = generated.and_then(|(_, value)| value.as_integer());
        if self.query.product == Product::Postgres {
            self.reserved_ids = 0..0;
        } else if is_inserted && let Some(id) = id {
            let following = id.saturating_add(1);
            let next_id = &mut store.catalog.tables[self.query.table_id].next_id;
            *next_id = following.max(*next_id);
            self.reserved_ids.start = following.max(self.reserved_ids.start);
        }
        if is_inserted {
            self.results.push(row);
        }
        self.finished_rows += 1;
    }

    /// Computes the reply, and adds the query's read to the history.
    pub(crate) fn finish(&self, store: &mut Store) -> Result<Reply, Error> {
        let query = &self.query;
        let rows: Vec<&[Value]> = self.results.iter().map(|row| &row[..]).collect();
        let project =
            |rows| query.outputs.iter().map(|it| it.expr.output(rows, query.arithmetic())).collect();
        let writes = store.txn(self.txn).writes.iter().filter(|&&version| version >= self.first_version);
        let writes = writes.count() - self.cascaded_writes;
        let reply = if query.is_aggregate() {
            let result: Result<_, _> = project(&rows[..]);
            let row = result?;
            Reply::of_rows(if query.limit == Some(0) { Vec::new() } else { vec![row] })
        } else if !query.outputs.is_empty() {
            Reply::of_rows(rows.chunks(1).map(project).collect::<Result<_, _>>()?)
        } else if query.is_upsert() {
            let inserted = rows.len() - self.matched.len();
            Reply::Upserted { inserted, updated: writes - inserted, unchanged: rows.len() - writes }
        } else {
            Reply::Affected { count: rows.len(), changed: writes }
        };
        if !matches!(query.action, Action::Insert(..)) || !self.matched.is_empty() {
            store.log(self.txn, reads::describe(store, self));
        }
        Ok(reply)
    }
}

/// Sorts the versions of rows by `ORDER BY`, and keeps the order of equal ones.
pub(crate) fn sort(store: &Store, versions: &mut [VersionId], query: &Query) {
    sort_by(store, versions, &query.order, query.product);
}

/// Sorts the versions of rows into the order of one of the table's indexes.
pub(crate) fn sort_by_index(store: &Store, versions: &mut [VersionId], query: &Query, index: usize) {
    let by_column = |&column: &usize| Order {
        expr: query.table.column_expr(column),
        descending: query.table.descending.contains(&(index, column)),
    };
    let order: Vec<_> = query.table.indexes[index].iter().map(by_column).collect();
    sort_by(store, versions, &order, query.product);
}

fn sort_by(store: &Store, versions: &mut [VersionId], order: &[Order], product: Product) {
    let row = |version: &VersionId| store.row(*version).map_or(&[][..], |row| row);
    insertion_sort(versions, |left, right| compare(order, [row(left), row(right)], product));
}

/// A stable sort for short lists. Each use of the standard library's would add kilobytes to the page.
pub(crate) fn insertion_sort<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    for mut index in 1..items.len() {
        while index > 0 && compare(&items[index - 1], &items[index]).is_gt() {
            items.swap(index - 1, index);
            index -= 1;
        }
    }
}
