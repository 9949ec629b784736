//! Derives the dependencies between transactions from the versions that they read and wrote.

use std::borrow::Cow;

use super::{Dependency, Kind, Reason};
use crate::query::bits;
use crate::{
    Database, Entry, Op, Predicate, Row, RowRead, StatementKind, Status, TableId, TxnId, Version, VersionId,
};

/// Every column, in a set with one bit for each.
const ALL_COLUMNS: u64 = u64::MAX;

/// A table, and the id of one of its rows.
type RowId = (TableId, i32);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Committed,
    /// Also the open ones, as if they committed now.
    CommittedAndOpen,
}

#[derive(Clone, Debug, Default)]
pub struct Graph {
    /// Ordered by id.
    pub(super) vertices: Vec<Vertex>,
    pub(super) edges: Vec<Dependency>,
    pub(super) dirty_reads: Vec<Dependency>,
}

#[derive(Clone, Debug)]
pub(super) struct Vertex {
    id: TxnId,
    /// The position of its commit in the history, or `usize::MAX` if it has not committed, which sorts last.
    pub committed_at: usize,
    pub has_written: bool,
    is_in_scope: bool,
    /// The newest version of any row that it read.
    newest_seen: Option<VersionId>,
}

/// The net effect of one transaction on one row. `None` means that the row does not exist.
#[derive(Clone, Copy)]
struct Change<'a> {
    txn: TxnId,
    version: VersionId,
    old: Option<&'a Row>,
    new: Option<&'a Row>,
}

/// Returns the columns that differ, which are all of them if the row is missing on one side.
fn changed_columns(old: Option<&Row>, new: Option<&Row>) -> u64 {
    old.zip(new).map_or(ALL_COLUMNS, |(old, new)| bits((0..old.len()).filter(|&it| old[it] != new[it])))
}

impl Change<'_> {
    /// Whether the transaction inserted the row and deleted it again, so that it never existed for the others.
    fn is_transient(&self) -> bool {
        self.old.or(self.new).is_none()
    }
}

/// A statement that evaluated a condition.
struct Read<'a> {
    txn: TxnId,
    predicate: &'a Predicate,
    rows: &'a [RowRead],
    kind: StatementKind,
    is_locking: bool,
}

impl<'a> Read<'a> {
    /// Returns `None` if the entry is not a read.
    fn from_entry(entry: &'a Entry) -> Option<Self> {
        let Op::Read { ref predicate, ref rows, kind, is_locking, .. } = entry.op else {
            return None;
        };
        Some(Self { txn: entry.txn, predicate, rows, kind, is_locking })
    }

    /// Returns whether the statement could tell the row's two states apart.
    fn notices(&self, old: Option<&Row>, new: Option<&Row>) -> bool {
        let [before, after] = [old, new].map(|row| self.predicate.holds(row));
        let used = if self.kind == StatementKind::Select {
            self.predicate.query.result_columns()
        } else {
            ALL_COLUMNS
        };
        before != after || (after && changed_columns(old, new) & used != 0)
    }

    /// Returns whether the statement replaces a changed value with one that does not depend on it.
    fn overwrites(&self, change: &Change<'_>) -> bool {
        let changed = changed_columns(change.old, change.new);
        let mut assignments = self.predicate.query.assignments().iter();
        assignments.any(|(column, expr)| changed & !expr.columns() & bits([*column]) != 0)
    }

    fn is_plain_query(&self) -> bool {
        self.kind == StatementKind::Select && !self.is_locking
    }

    /// Names the anomaly if this statement's missing `change` is the only anti-dependency in a cycle. The name depends on
    /// whether the transaction's `later` statements saw the change, and on what they did with it.
    fn symptom(
        &self,
        database: &Database,
        (table, row): RowId,
        change: &Change<'_>,
        later: &[Entry],
    ) -> Kind {
        // An update locks the rows that it matches, so it can be part of a cycle here only if it used a stale version.
        if self.kind == StatementKind::Update && self.rows.iter().any(|seen| seen.id == row && seen.matched) {
            return Kind::LostUpdate;
        }
        let sees_change = |read: &Read<'_>| {
            let is_relevant = |seen: &RowRead| {
                read.notices(change.old, change.new) || (seen.matched && read.kind != StatementKind::Select)
            };
            read.predicate.table() == table
                && read.rows.iter().any(|seen| {
                    seen.id == row
                        && seen.version >= change.version
                        && database.versions()[seen.version].xmin != self.txn
                        && is_relevant(seen)
                })
        };
        let next =
            later.iter().filter(|entry| entry.txn == self.txn).filter_map(Read::from_entry).find(sees_change);
        let (Some(next), StatementKind::Select) = (next, self.kind) else { return Kind::ReadSkew };
        let [before, after] = [change.old, change.new].map(|row| self.predicate.holds(row));
        let matches_now = next.rows.iter().any(|seen| seen.id == row && seen.matched);
        // A query for one id is an item read, so SQL's P2 applies even if the row was deleted.
        let rereads_row = before && (matches_now || self.predicate.is_lookup());
        let are_plain = self.is_plain_query() && next.is_plain_query();
        if before && matches_now && next.overwrites(change) {
            Kind::LostUpdate
        } else if before != after && !(rereads_row && are_plain) {
            Kind::Phantom
        } else if are_plain {
            Kind::NonRepeatableRead
        } else {
            Kind::ReadSkew
        }
    }
}

impl Graph {
    /// Builds the graph from the history's entry `since` onward. No transaction may be open at that point; no cycle can
    /// span such a point.
    pub fn new(database: &Database, since: usize, scope: Scope) -> Self {
        let history = database.history().get(since..).unwrap_or_default();
        let mut graph = Self::default();
        graph.add_vertices(database, history, scope);
        if graph.vertices.len() < 2 {
            return graph;
        }
        let mut changes = graph.changes_by_row(database);
        for (row, changes) in &mut changes {
            graph.add_writes(*row, changes);
            changes.retain(|change| !change.is_transient());
        }
        for (position, entry) in history.iter().enumerate() {
            let Some(read) = Read::from_entry(entry) else { continue };
            let dirty_rows = graph.add_dirty_reads(database, &read, position);
            let is_wanted =
                |(table, id): &RowId| *table == read.predicate.table() && !dirty_rows.contains(id);
            for (row, changes) in changes.iter().filter(|(row, _)| is_wanted(row)) {
                graph.add_read(database, &read, *row, changes, &history[position + 1..]);
            }
        }
        graph
    }

    /// Returns the edges. There may be several from one transaction to another.
    pub fn dependencies(&self) -> &[Dependency] {
        &self.edges
    }

    pub(super) fn index(&self, txn: TxnId) -> Option<usize> {
        self.vertices.binary_search_by_key(&txn, |vertex| vertex.id).ok()
    }

    pub(super) fn vertex(&self, txn: TxnId) -> Option<&Vertex> {
        self.index(txn).map(|index| &self.vertices[index])
    }

    fn add_vertices(&mut self, database: &Database, history: &[Entry], scope: Scope) {
        for (position, entry) in history.iter().enumerate() {
            match (&entry.op, self.index(entry.txn)) {
                (Op::Begin, _) => {
                    let status = database.transaction(entry.txn).map(|txn| txn.status);
                    let is_in_scope = status == Some(Status::Committed)
                        || (status == Some(Status::Active) && scope == Scope::CommittedAndOpen);
                    self.vertices.push(Vertex {
                        id: entry.txn,
                        committed_at: usize::MAX,
                        has_written: false,
                        newest_seen: None,
                        is_in_scope,
                    });
                }
                (Op::Read { rows, .. }, Some(index)) => {
                    let newest = &mut self.vertices[index].newest_seen;
                    *newest = rows.iter().map(|seen| seen.version).chain(*newest).max();
                }
                (Op::Commit, Some(index)) => self.vertices[index].committed_at = position,
                (Op::Write(version), Some(index)) => {
                    self.vertices[index].has_written |= !database.versions()[*version].undone
                }
                _ => {}
            }
        }
    }

    /// Returns the changes that the graph's transactions made to each row, in order.
    fn changes_by_row<'a>(&self, database: &'a Database) -> Vec<(RowId, Vec<Change<'a>>)> {
        let mut rows: Vec<(RowId, Vec<Change<'a>>)> = Vec::new();
        for (index, version) in database.versions().iter().enumerate() {
            if version.undone || !self.is_in_scope(version.xmin) {
                continue;
            }
            let change = Change {
                txn: version.xmin,
                version: index,
                old: value_before(database, index),
                new: database.store.row(index),
            };
            match rows.iter_mut().find(|(id, _)| *id == (version.table, version.id)) {
                Some((_, changes)) => {
                    changes.pop_if(|last| last.txn == change.txn);
                    changes.push(change);
                }
                None => rows.push(((version.table, version.id), vec![change])),
            }
        }
        rows
    }

    fn is_in_scope(&self, txn: TxnId) -> bool {
        self.vertex(txn).is_some_and(|vertex| vertex.is_in_scope)
    }

    fn add(&mut self, edge: Dependency) {
        if edge.from != edge.to && self.is_in_scope(edge.from) && self.is_in_scope(edge.to) {
            self.edges.push(edge);
        }
    }

    /// Orders the changes to a row. Transient ones need the id to be free, but do not conflict with each other.
    fn add_writes(&mut self, row: RowId, changes: &[Change<'_>]) {
        for (index, change) in changes.iter().enumerate() {
            // A reinserted id is a new row, which the transaction that deleted the old one did not see.
            let reason = if change.old.is_some() { Reason::WriteWrite } else { Reason::Predicate };
            let start = changes[..index].iter().rposition(|earlier| !earlier.is_transient()).unwrap_or(0);
            for earlier in
                changes[start..index].iter().filter(|it| !(it.is_transient() && change.is_transient()))
            {
                self.add(dependency(earlier.txn, change.txn, reason, row));
            }
        }
    }

    /// Records the uncommitted changes that affected a statement's result, and returns their rows.
    fn add_dirty_reads(&mut self, database: &Database, read: &Read<'_>, position: usize) -> Vec<i32> {
        let mut rows = Vec::new();
        for seen in read.rows {
            let version = &database.versions()[seen.version];
            let is_dirty = version.xmin != read.txn
                && self.vertex(version.xmin).is_some_and(|writer| writer.committed_at > position);
            if is_dirty
                && read.notices(value_before(database, seen.version), database.store.row(seen.version))
            {
                let row = (version.table, seen.id);
                self.dirty_reads.push(dependency(version.xmin, read.txn, Reason::WriteRead, row));
                rows.push(seen.id);
            }
        }
        rows
    }

    /// Adds edges from the last change to a row that a statement noticed, and to the first one that it missed.
    fn add_read(
        &mut self,
        database: &Database,
        read: &Read<'_>,
        row: RowId,
        changes: &[Change<'_>],
        later: &[Entry],
    ) {
        // PostgreSQL can return an id twice: from the snapshot, and as the transaction's own insert.
        let seen = read.rows.iter().filter(|seen| seen.id == row.1).map(|seen| seen.version).min();
        if seen.is_some_and(|version| database.versions()[version].xmin == read.txn) {
            return;
        }
        let changes = split_at_tombstone(database, changes, seen);
        let (past, missed) = changes.split_at(changes.partition_point(|change| Some(change.version) <= seen));
        let matters = |change: &&Change<'_>| change.txn == read.txn || read.notices(change.old, change.new);
        if let Some(change) = past.iter().rfind(matters) {
            self.add(dependency(change.txn, read.txn, Reason::WriteRead, row));
        }
        if let Some(change) = missed.iter().find(matters).filter(|change| change.txn != read.txn) {
            let reason = if read.predicate.holds(change.old) { Reason::ReadWrite } else { Reason::Predicate };
            // This spares a long transaction on one snapshot a search for each of its reads.
            let sees_newer = self.vertex(read.txn).is_some_and(|it| it.newest_seen >= Some(change.version));
            let later = if sees_newer { later } else { &[] };
            self.add(Dependency {
                symptom: read.symptom(database, row, change, later),
                ..dependency(read.txn, change.txn, reason, row)
            });
        }
    }
}

/// Separates a transaction's delete from its insert of the same id, if a statement has `seen` only the delete. That
/// happens to a statement that waits for the old row at PostgreSQL's Read Committed.
fn split_at_tombstone<'a, 'b>(
    database: &Database,
    changes: &'a [Change<'b>],
    seen: Option<VersionId>,
) -> Cow<'a, [Change<'b>]> {
    let mut changes = Cow::Borrowed(changes);
    if let Some(version) = seen
        && let Version { value: None, undone: false, xmin, .. } = database.versions()[version]
        && let Some(index) = changes.iter().position(|change| change.txn == xmin && change.version > version)
    {
        let delete = Change { version, new: None, ..changes[index] };
        changes.to_mut()[index].old = None;
        changes.to_mut().insert(index, delete);
    }
    changes
}

fn dependency(from: TxnId, to: TxnId, reason: Reason, (table, row): RowId) -> Dependency {
    Dependency { from, to, reason, table, row, symptom: Kind::ReadSkew }
}

/// Returns a row as it was before the transaction that wrote `version` first changed it.
fn value_before(database: &Database, version: VersionId) -> Option<&Row> {
    let store = &database.store;
    store.row(
        store.lineage(version).find(|&older| store.versions[older].xmin != store.versions[version].xmin)?,
    )
}
