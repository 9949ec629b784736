//! Parses `SELECT`, `INSERT`, `UPDATE` and `DELETE`.

use super::{Parser, excerpt};
use crate::condition::Condition;
use crate::expr::Expr;
use crate::query::{OnLocked, Order, Output};
use crate::syntax::{Action, Assignments, Conflict, Query};
use crate::{Error, LockMode};

const LOCKS: [(&str, LockMode); 5] = [
    ("for update", LockMode::Exclusive),
    ("for no key update", LockMode::NoKeyExclusive),
    ("for key share", LockMode::KeyShared),
    ("for share", LockMode::Shared),
    ("lock in share mode", LockMode::Shared),
];

impl Parser<'_> {
    pub(super) fn query(&mut self) -> Result<Query, Error> {
        if self.accept("select") {
            return self.select();
        }
        let mut query = if self.accept("insert") {
            self.insert()?
        } else if self.accept("update") {
            let mut query = self.target()?;
            query.action = Action::Update(self.expect("set").and_then(|()| self.assignments())?);
            self.refuse("from", "UPDATE … FROM")?;
            self.selection(query)?
        } else {
            self.expect("delete from")?;
            let query = Query { action: Action::Delete, ..self.target()? };
            self.selection(query)?
        };
        query.lock = Some(LockMode::Exclusive);
        if self.accept("returning") {
            query.outputs = self.list(Self::output)?;
            query.outputs.iter().flatten().try_for_each(|output| self.refuse_aggregate(&output.expr))?;
        }
        Ok(query)
    }

    /// The table and its alias, as a `SELECT` of nothing.
    fn target(&mut self) -> Result<Query, Error> {
        let table = self.table()?;
        let has_alias =
            self.accept("as") || (self.peek_identifier().is_some() && !self.is_at(self.next, "value ("));
        let alias = if has_alias { Some(self.identifier()?) } else { None };
        self.refuse(",", "JOIN")?;
        Ok(Query {
            table,
            alias,
            action: Action::Select,
            condition: Condition::TRUE,
            outputs: Vec::new(),
            order: Vec::new(),
            limit: None,
            lock: None,
            on_locked: OnLocked::Wait,
        })
    }

    fn where_clause(&mut self) -> Result<Condition, Error> {
        if self.accept("where") { self.row_condition() } else { Ok(Condition::TRUE) }
    }

    /// The clauses that choose the rows: `WHERE`, `ORDER BY` and `LIMIT`.
    fn selection(&mut self, mut query: Query) -> Result<Query, Error> {
        query.condition = self.where_clause()?;
        if self.accept("order by") {
            query.order = self.list(Self::order)?;
        }
        query.limit = self.limit()?;
        Ok(query)
    }

    fn order(&mut self) -> Result<Order, Error> {
        let expr = self.expression()?;
        self.refuse_aggregate(&expr)?;
        Ok(Order { expr, descending: self.choose(&[("asc", false), ("desc", true)]) == Some(true) })
    }

    fn limit(&mut self) -> Result<Option<usize>, Error> {
        let count = if self.accept("limit") {
            let count = self.count()?;
            self.refuse(",", "OFFSET")?;
            count
        } else if self.accept_any(&["fetch first", "fetch next"]) {
            let count = self.count().unwrap_or(1);
            self.accept_any(&["rows", "row"]);
            self.expect("only").map(|()| count)?
        } else {
            return Ok(None);
        };
        Ok(Some(count as usize))
    }

    /// A `SELECT` without `FROM`.
    pub(super) fn constants(&mut self) -> Result<Vec<Output>, Error> {
        self.expect("select")?;
        let outputs = self.list(Self::output)?.into_iter();
        let is_constant = |output: &Output| !output.expr.contains(&|expr| matches!(expr, Expr::Name(_)));
        outputs
            .map(|output| output.filter(is_constant))
            .collect::<Option<_>>()
            .ok_or_else(|| self.unexpected())
    }

    fn select(&mut self) -> Result<Query, Error> {
        let outputs = self.list(Self::output)?;
        self.refuse("into", "SELECT … INTO")?;
        self.expect("from")?;
        let query = Query { outputs, ..self.target()? };
        let mut query = self.selection(query)?;
        query.lock = self.choose(&LOCKS);
        if query.lock.is_some() {
            if self.accept("of") {
                self.table()?;
            }
            let policies = [("nowait", OnLocked::Fail), ("skip locked", OnLocked::Skip)];
            query.on_locked = self.choose(&policies).unwrap_or(OnLocked::Wait);
            // PostgreSQL also accepts `LIMIT` after the locking clause.
            if query.limit.is_none() {
                query.limit = self.limit()?;
            }
        }
        Ok(query)
    }

    /// One item of a select list, where `None` is `*`.
    fn output(&mut self) -> Result<Option<Output>, Error> {
        if self.is_at(self.next + 1, ". *") {
            self.next += 2;
        }
        if self.accept("*") {
            return Ok(None);
        }
        let start = self.next;
        let expr = self.value()?;
        // Without `AS`, a word is an alias only before a comma or `FROM`, so that a misspelled `FROM` is reported.
        let is_before_end = [",", "from"].iter().any(|word| self.is_at(self.next + 1, word));
        let heading = match &expr {
            _ if self.accept("as") || (is_before_end && self.peek_identifier().is_some()) => {
                self.identifier()?
            }
            Expr::Name(name) => name.column.clone(),
            _ => self.text_since(start).to_owned(),
        };
        Ok(Some(Output { heading: excerpt(&heading), expr }))
    }

    fn stored_value(&mut self) -> Result<Expr, Error> {
        let expr = if self.accept("default") { Expr::Default } else { self.value()? };
        self.refuse_aggregate(&expr).map(|()| expr)
    }

    fn assignments(&mut self) -> Result<Assignments, Error> {
        self.list(|parser| {
            let name = parser.name()?;
            parser.expect("=")?;
            Ok((name, parser.stored_value()?))
        })
    }

    fn insert(&mut self) -> Result<Query, Error> {
        let is_ignoring = self.accept("ignore");
        self.accept("into");
        let query = self.target()?;
        let has_columns = !self.accept("( )") && self.is_at(self.next, "(");
        let mut columns = has_columns.then(|| self.enclosed_list(Self::identifier)).transpose()?;
        let rows = if self.accept("select") {
            vec![self.selected_row().ok_or_else(|| Error::unsupported("INSERT … SELECT"))?]
        } else if columns.is_none() && self.accept("set") {
            let (names, values): (Vec<_>, _) = self.assignments()?.into_iter().unzip();
            columns = Some(names.into_iter().map(|name| name.column).collect());
            vec![values]
        } else if self.accept("default values") {
            vec![Vec::new()]
        } else {
            if !self.accept("value") {
                self.expect("values")?;
            }
            self.list(
                |it| if it.accept("( )") { Ok(Vec::new()) } else { it.enclosed_list(Self::stored_value) },
            )?
        };
        let conflict = match (self.conflict()?, is_ignoring) {
            (Some(_), true) => return Err(Error::unsupported("INSERT IGNORE … ON …")),
            (conflict, _) => conflict.or(is_ignoring.then(Conflict::default)),
        };
        Ok(Query { action: Action::Insert { columns, rows, conflict }, ..query })
    }

    /// The values of an `INSERT … SELECT` that has no other clause, and therefore reads nothing.
    fn selected_row(&mut self) -> Option<Vec<Expr>> {
        let row = self.list(Self::stored_value).ok().filter(|row| !row.contains(&Expr::Default))?;
        let ends = ["on", "returning"].iter().any(|word| self.is_at(self.next, word));
        (ends || self.next == self.tokens.len()).then_some(row)
    }

    fn conflict(&mut self) -> Result<Option<Conflict>, Error> {
        let alias = self.accept("as").then(|| self.identifier()).transpose()?;
        if self.accept("on duplicate key update") {
            let update = Some((self.assignments()?, Condition::TRUE.into()));
            return Ok(Some(Conflict { alias, update, ..Conflict::default() }));
        } else if !self.accept("on conflict") {
            return Ok(None);
        }
        let target =
            if self.is_at(self.next, "(") { self.enclosed_list(Self::identifier)? } else { Vec::new() };
        if self.accept("do nothing") {
            return Ok(Some(Conflict { target, alias, ..Conflict::default() }));
        }
        self.expect("do update set")?;
        let (assignments, condition) = (self.assignments()?, self.where_clause()?);
        let ambiguous_column =
            assignments.iter().map(|it| &it.1).chain(condition.expressions()).find_map(unqualified_column);
        Ok(Some(Conflict { target, alias, update: Some((assignments, condition.into())), ambiguous_column }))
    }
}

fn unqualified_column(expr: &Expr) -> Option<String> {
    match expr {
        Expr::Name(name) if name.table.is_none() => Some(name.column.clone()),
        _ => expr.operands().into_iter().find_map(unqualified_column),
    }
}
