//! Foreign keys, after `ri_triggers.c`. When a statement has written all its rows, triggers run a query for each key that
//! it has changed. The writes of those queries add further triggers to the end of the queue.

use std::collections::VecDeque;
use std::sync::Arc;

use super::{Postgres, plan};
use crate::condition::{Comparison, Condition};
use crate::engine::{Execution, Stop};
use crate::expr::Expr;
use crate::foreign_key::{self, Reference, changes};
use crate::query::{Action, OnLocked, Query};
use crate::store::Store;
use crate::syntax::OnChange;
use crate::{Error, LockMode, Product, TableId, Value, VersionId};

#[derive(Clone, Copy, Debug, PartialEq)]
enum Task {
    /// Locks the parent of a new row, which must exist.
    FindParent,
    /// `ri_Check_Pk_Match`: `NO ACTION` is satisfied if another row now has the parent's old key.
    FindReplacement,
    /// Locks a child of the old key, which must not exist.
    FindChild,
    ChangeChildren,
}

#[derive(Clone, Debug)]
struct Trigger {
    task: Task,
    /// An index into the catalog's references.
    reference: usize,
    /// The write that fired it.
    version: VersionId,
    key: Vec<Value>,
}

/// The triggers of a session's statement.
#[derive(Clone, Debug, Default)]
pub(super) struct Triggers {
    queue: VecDeque<Trigger>,
    /// The query of the first trigger, while it waits.
    pub waiting: Option<Execution>,
}

impl Triggers {
    /// Queues the triggers of a write: first those of a parent, and then those of a child.
    pub(super) fn add(&mut self, store: &Store, version: VersionId) {
        let (written, old, new) = (store.versions[version], store.previous_row(version), store.row(version));
        let references = store.catalog.references.iter().enumerate();
        for (index, reference) in references.clone().filter(|(_, it)| it.parent.table == written.table) {
            let task = match reference.rule(new) {
                OnChange::NoAction => Task::FindReplacement,
                OnChange::Restrict => Task::FindChild,
                OnChange::Cascade | OnChange::SetNull => Task::ChangeChildren,
            };
            let columns = &reference.parent_columns;
            let key =
                old.filter(|_| changes(old, new, columns)).and_then(|row| foreign_key::key(row, columns));
            self.queue.extend(key.map(|key| Trigger { task, reference: index, version, key }));
        }
        // A transaction's second write to a row is checked even if the key stays the same.
        let is_rewrite = written.previous.is_some_and(|it| store.versions[it].xmin == written.xmin);
        for (index, reference) in references.filter(|(_, it)| it.child == written.table) {
            let row = new.filter(|_| is_rewrite || changes(old, new, &reference.columns));
            let key = row.and_then(|row| reference.parent_key(&store.catalog, row));
            self.queue.extend(key.map(|key| Trigger {
                task: Task::FindParent,
                reference: index,
                version,
                key,
            }));
        }
    }
}

/// `SELECT … WHERE columns = key FOR KEY SHARE`, on the parent's or the child's side of a foreign key.
fn lookup(
    store: &Store,
    reference: &Reference,
    table_id: TableId,
    columns: &[usize],
    key: &[Value],
) -> Query {
    let table = store.catalog.tables[table_id].definition.clone();
    let operands =
        columns.iter().zip(reference.compares_as_char(&store.catalog)).map(|(&column, is_char)| {
            let operand = table.column_expr(column);
            if is_char && !table.columns[column].kind.is_char() {
                Expr::AsChar(operand.into())
            } else {
                operand
            }
        });
    let equality = |(operand, value): (Expr, &Value)| {
        Condition::Compare(Comparison::EQUAL, [operand, Expr::Literal(value.clone())])
    };
    Query {
        product: Product::Postgres,
        condition: Condition::And(operands.zip(key).map(equality).collect()).into(),
        table_id,
        table,
        action: Action::Select,
        outputs: Vec::new(),
        order: Vec::new(),
        limit: None,
        lock: Some(LockMode::KeyShared),
        on_locked: OnLocked::Wait,
    }
}

impl Postgres {
    pub(super) fn fire_triggers(&mut self, store: &mut Store, statement: &mut Execution) -> Result<(), Stop> {
        let session = statement.session;
        while let Some(trigger) = self.triggers[session].queue.front().cloned() {
            if trigger.task == Task::FindParent && store.versions[trigger.version].xmax.is_some() {
                self.triggers[session].queue.pop_front();
                continue;
            }
            let mut execution = match self.triggers[session].waiting.take() {
                Some(execution) => execution,
                None => self.start_trigger(store, statement, &trigger)?,
            };
            if let Err(stop) = self.run(store, &mut execution) {
                self.triggers[session].waiting = Some(execution);
                return Err(stop);
            }
            let (queue, catalog) = (&mut self.triggers[session].queue, &store.catalog);
            let reference = &catalog.references[trigger.reference];
            queue.pop_front();
            match (trigger.task, execution.results.len()) {
                (Task::FindParent, 0) => return Err(reference.missing_parent(catalog, &trigger.key).into()),
                (Task::FindReplacement, 0) => queue.push_front(Trigger { task: Task::FindChild, ..trigger }),
                (Task::FindChild, 1..) => {
                    return Err(reference.remaining_child(catalog, &trigger.key).into());
                }
                (Task::ChangeChildren, count) => statement.cascaded_writes += count,
                _ => {}
            }
        }
        Ok(())
    }

    fn start_trigger(
        &mut self,
        store: &mut Store,
        statement: &Execution,
        trigger: &Trigger,
    ) -> Result<Execution, Error> {
        let reference = &store.catalog.references[trigger.reference];
        let mut query = match trigger.task {
            Task::FindParent | Task::FindReplacement => {
                lookup(store, reference, reference.parent.table, &reference.parent_columns, &trigger.key)
            }
            _ => lookup(store, reference, reference.child, &reference.columns, &trigger.key),
        };
        if trigger.task == Task::ChangeChildren {
            query.action =
                reference.assignments(store.row(trigger.version)).map_or(Action::Delete, Action::Update);
            query.lock = Some(LockMode::Exclusive);
        }
        // A check stops at its first row, but is planned for all of them.
        let plan = plan::plan(&query)?;
        query.limit = query.is_select().then_some(1);
        let mut execution = Execution::new(store, statement.txn, Arc::new(query));
        // At Repeatable Read, only the search for a parent keeps to the transaction's snapshot.
        if trigger.task != Task::FindParent || !store.is_repeatable(statement.txn) {
            execution.view = store.latest_view(statement.txn);
        }
        self.cursors[statement.session] = self.open_cursor(store, &execution, plan)?;
        Ok(execution)
    }
}
