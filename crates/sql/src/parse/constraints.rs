//! Parses constraints and indexes.

use super::{Parser, excerpt};
use crate::Error;
use crate::syntax::{Definition, ForeignKey, Index, OnChange};

const RULES: [(&str, OnChange); 4] = [
    ("no action", OnChange::NoAction),
    ("restrict", OnChange::Restrict),
    ("cascade", OnChange::Cascade),
    ("set null", OnChange::SetNull),
];

impl Parser<'_> {
    /// The rest of `CREATE INDEX`.
    pub(super) fn index(&mut self, is_unique: bool) -> Result<Definition, Error> {
        self.accept("concurrently");
        let (if_not_exists, mut name) = (self.accept("if not exists"), None);
        if !self.accept("on") {
            name = Some(self.identifier()?);
            self.accept("using btree");
            self.expect("on")?;
        }
        let mut definition =
            Definition { name: self.table()?, if_not_exists, is_create_index: true, ..Definition::default() };
        let indexes = if is_unique { &mut definition.unique } else { &mut definition.indexes };
        indexes.push(self.key(name, None)?);
        self.accept("tablespace pg_default");
        self.refuse("where", "CREATE INDEX … WHERE")?;
        Ok(definition)
    }

    /// Parses a constraint of a column or of the table, if one comes next.
    pub(super) fn constraint(
        &mut self,
        definition: &mut Definition,
        column: Option<&str>,
    ) -> Result<bool, Error> {
        let mut name = None;
        if self.accept("constraint")
            && !["primary", "unique", "check", "foreign"].iter().any(|it| self.is_at(self.next, it))
        {
            name = Some(self.identifier()?);
        }
        if self.accept("primary key") {
            let Index { columns, descending, .. } = self.key(None, column)?;
            if !descending.is_empty() {
                return Err(Error::unsupported("PRIMARY KEY (… DESC)"));
            } else if definition.primary_key.is_some() {
                return Err(Error::unsupported("PRIMARY KEY, PRIMARY KEY"));
            }
            definition.primary_key = Some(columns);
        } else if self.accept_any(&["unique key", "unique index", "unique"]) {
            definition.unique.push(self.key(name, column)?);
        } else if self.accept("check (") {
            definition.checks.push(self.row_condition()?);
            self.expect(")")?;
        } else if self.accept("foreign key") || (column.is_some() && self.is_at(self.next, "references")) {
            let columns = self.key(None, column)?.columns;
            definition.foreign_keys.push(self.foreign_key(columns)?);
        } else if column.is_none() && self.is_at_plain_index() && self.accept_any(&["key", "index"]) {
            definition.indexes.push(self.key(None, None)?);
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// PostgreSQL allows a column called `key`, as in `key varchar(10)`.
    fn is_at_plain_index(&self) -> bool {
        let opens_columns = |index| self.is_at(index, "(") && self.text(index + 1).parse::<u32>().is_err();
        let starts_index = |index| opens_columns(index) || self.is_at(index, "using");
        starts_index(self.next + 1) || starts_index(self.next + 2)
    }

    /// The rest of a key. A name that comes next replaces that of the constraint.
    fn key(&mut self, mut name: Option<String>, column: Option<&str>) -> Result<Index, Error> {
        let mut descending = Vec::new();
        if let Some(column) = column {
            return Ok(Index { name, columns: vec![column.to_owned()], descending });
        }
        if self.peek_identifier().is_some() {
            name = Some(self.identifier()?);
        }
        self.accept("using btree");
        let columns = self.enclosed_list(|parser| {
            let name = parser.identifier()?;
            parser.refuse("(", &format!("INDEX ({}(…))", excerpt(&name)))?;
            if parser.accept_any(&["desc nulls first", "desc"]) {
                descending.push(name.clone());
            } else {
                parser.accept_any(&["asc nulls last", "asc"]);
            }
            Ok(name)
        })?;
        self.accept("using btree");
        if self.is_at(self.next, "comment") && self.text(self.next + 1).starts_with('\'') {
            self.next += 2;
        }
        self.accept("visible");
        Ok(Index { name, columns, descending })
    }

    /// The part of a foreign key from `REFERENCES` on.
    fn foreign_key(&mut self, columns: Vec<String>) -> Result<ForeignKey, Error> {
        let parent = self.expect("references").and_then(|()| self.table())?;
        let parent_columns =
            if self.is_at(self.next, "(") { self.enclosed_list(Self::identifier)? } else { Vec::new() };
        // `MATCH FULL` differs only for a key that is partly NULL.
        if !(self.accept("match simple") || (columns.len() == 1 && self.accept("match full"))) {
            self.refuse("match full", "MATCH FULL")?;
        }
        let mut rules = [OnChange::NoAction; 2];
        while let Some(event) = self.choose(&[("on delete", 0), ("on update", 1)]) {
            self.refuse("set default", "SET DEFAULT")?;
            rules[event] = self.choose(&RULES).ok_or_else(|| self.unexpected())?;
        }
        self.accept("not deferrable");
        self.accept("initially immediate");
        let is_validated = !self.accept("not valid");
        Ok(ForeignKey {
            columns,
            parent,
            parent_columns,
            on_delete: rules[0],
            on_update: rules[1],
            is_validated,
            checks_types: true,
        })
    }
}
