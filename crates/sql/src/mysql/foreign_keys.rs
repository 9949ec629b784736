//! Foreign keys, after `row_ins_check_foreign_constraint` in `row0ins.cc`. InnoDB checks one whenever it changes a record of
//! the index that the key uses. A check ignores the snapshot, and takes shared locks.

use super::indexes::IndexRecord;
use super::lock_table::{Record, Request, Span};
use super::write::{Step, Task};
use super::{MySql, locks_gaps};
use crate::engine::{Execution, Stop};
use crate::expr::Arithmetic;
use crate::foreign_key::{self, Reference};
use crate::query::Assignments;
use crate::ranges::Position;
use crate::store::Store;
use crate::syntax::OnChange;
use crate::{Error, IndexId, LockMode, Product, Row, Value, VersionId};

/// `FK_MAX_CASCADE_DEL`.
const MAX_CASCADE_DEPTH: usize = 15;

/// The first index of the child that starts with the key's columns.
fn child_index(store: &Store, reference: &Reference) -> IndexId {
    let indexes = &store.catalog.tables[reference.child].definition.indexes;
    let number = indexes.iter().position(|columns| columns.starts_with(&reference.columns));
    IndexId { table: reference.child, number: number.unwrap_or(0) }
}

impl MySql {
    /// Locks the records with a key up to the first live one, which it returns. If there is none, it locks the next gap.
    fn lock_first_live(
        &mut self,
        store: &Store,
        execution: &Execution,
        index: IndexId,
        key: &[Value],
        after: Option<&Position>,
    ) -> Result<Option<IndexRecord>, Stop> {
        self.locks.lock_table(execution.txn, index.table, LockMode::Shared);
        let (key, locks_gaps) = (foreign_key::ranks(key, Product::MySql), locks_gaps(store, execution.txn));
        let mut records = self.indexes.records(store, index);
        records
            .retain(|it| it.key.ranks.starts_with(&key) && after.is_none_or(|at| at.is_below(&it.key.ranks)));
        for record in records {
            let span = if record.is_live || !locks_gaps { Span::Record } else { Span::NextKey };
            self.lock_for_check(store, execution, record.record(), LockMode::Shared, span)?;
            if record.is_live {
                return Ok(Some(record));
            }
        }
        if locks_gaps {
            let next = self.indexes.successor(store, index, &Position::above(&key));
            self.lock_for_check(store, execution, next, LockMode::Shared, Span::Gap)?;
        }
        Ok(None)
    }

    /// Checks the foreign keys that use an index, before a row enters it. A cascade skips the key that caused it.
    pub(super) fn check_parents(
        &mut self,
        store: &Store,
        execution: &Execution,
        index: IndexId,
        row: &Row,
        cause: Option<usize>,
    ) -> Result<(), Stop> {
        self.progress[execution.session].checks_foreign_key = true;
        for (number, reference) in store.catalog.references.iter().enumerate() {
            if child_index(store, reference) == index
                && cause != Some(number)
                && let Some(key) = foreign_key::key(row, &reference.columns)
                && self.lock_first_live(store, execution, reference.parent, &key, None)?.is_none()
            {
                return Err(reference.missing_parent(&store.catalog, &key).into());
            }
        }
        self.progress[execution.session].checks_foreign_key = cause.is_some();
        Ok(())
    }

    /// Applies a foreign key's rule to the next child of a changed row, and schedules the steps that follow from that.
    pub(super) fn change_next_child(
        &mut self,
        store: &mut Store,
        execution: &mut Execution,
        step: &Step,
        number: usize,
        after: Option<&Position>,
    ) -> Result<Vec<Step>, Stop> {
        let reference = store.catalog.references[number].clone();
        let old = store.previous_row(step.version);
        let Some(key) = old.and_then(|row| foreign_key::key(row, &reference.parent_columns)) else {
            return Ok(Vec::new());
        };
        let index = child_index(store, &reference);
        let Some(child) = self.lock_first_live(store, execution, index, &key, after)? else {
            return Ok(Vec::new());
        };
        let (new, refusal) = (store.row(step.version), reference.remaining_child(&store.catalog, &key));
        let assignments = reference.assignments(new);
        // InnoDB does not update a table that the cascade has already updated, which could go on forever.
        let updates_child =
            |it: &VersionId| store.versions[*it].table == index.table && store.row(*it).is_some();
        let is_cycle = assignments.is_some() && step.causes.iter().chain([&step.version]).any(updates_child);
        if is_cycle || matches!(reference.rule(new), OnChange::NoAction | OnChange::Restrict) {
            return Err(refusal.into());
        } else if step.causes.len() + 1 >= MAX_CASCADE_DEPTH {
            return Err(Error::CascadeTooDeep.into());
        }
        let id = store.versions[child.version].id;
        let record = Record { index: IndexId::primary(index.table), id: Some(id) };
        self.locks.lock_table(execution.txn, index.table, LockMode::Exclusive);
        self.expose_writer(store, record);
        self.locks.lock(Request::exclusive_record(execution.txn), record)?;

        let mut steps = Vec::new();
        // In a cycle of references, the cascade may already have deleted the row.
        if let Some((newest, row)) = store.newest(index.table, id).and_then(|it| Some((it, store.row(it)?))) {
            let table = &store.catalog.tables[index.table].definition;
            let assign = |set: Assignments| {
                let row = table.assign(&set, row, &[], Arithmetic::MySqlWrite)?;
                table.check(&row, Arithmetic::MySqlWrite).map(|()| row)
            };
            let row = assignments.map(assign).transpose().map_err(|_| refusal)?;
            let version = self.replace(store, execution.txn, newest, row);
            execution.cascaded_writes += 1;
            steps = Step::all(store, version, [&step.causes[..], &[step.version]].concat(), Some(number));
        }
        let task = Task::Children(number, Some(Position::above(&child.key.ranks)));
        steps.push(Step { task, ..step.clone() });
        Ok(steps)
    }
}
