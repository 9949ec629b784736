//! Parses constraints and indexes.

use super::{Parser, excerpt};
use crate::Error;
use crate::syntax::{Definition, ForeignKey, OnChange};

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
        self.accept("if not exists");
        if !self.accept("on") {
            self.identifier()?;
            self.accept("using btree");
            self.expect("on")?;
        }
        let mut definition = Definition { name: self.table()?, ..Definition::default() };
        let indexes = if is_unique { &mut definition.unique } else { &mut definition.indexes };
        indexes.push(self.key_columns(None)?);
        self.refuse("where", "CREATE INDEX … WHERE")?;
        Ok(definition)
    }

    /// Parses a constraint of a column or of the table, if one comes next.
    pub(super) fn constraint(
        &mut self,
        definition: &mut Definition,
        column: Option<&str>,
    ) -> Result<bool, Error> {
        if self.accept("constraint")
            && !["primary", "unique", "check", "foreign"].iter().any(|it| self.is_at(self.next, it))
        {
            self.identifier()?;
        }
        if self.accept("primary key") {
            let columns = self.key_columns(column)?;
            if definition.primary_key.is_some() {
                return Err(Error::unsupported("PRIMARY KEY, PRIMARY KEY"));
            }
            definition.primary_key = Some(columns);
        } else if self.accept_any(&["unique key", "unique index", "unique"]) {
            definition.unique.push(self.key_columns(column)?);
        } else if self.accept("check (") {
            definition.checks.push(self.row_condition()?);
            self.expect(")")?;
        } else if self.accept("foreign key") || (column.is_some() && self.is_at(self.next, "references")) {
            let columns = self.key_columns(column)?;
            definition.foreign_keys.push(self.foreign_key(columns)?);
        } else if column.is_none() && self.is_at_plain_index() && self.accept_any(&["key", "index"]) {
            definition.indexes.push(self.key_columns(None)?);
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

    fn key_columns(&mut self, column: Option<&str>) -> Result<Vec<String>, Error> {
        if let Some(column) = column {
            return Ok(vec![column.to_owned()]);
        }
        // The index's name.
        if self.peek_identifier().is_some() {
            self.identifier()?;
        }
        self.accept("using btree");
        let columns = self.enclosed_list(|parser| {
            let name = parser.identifier()?;
            parser.refuse("(", &format!("INDEX ({}(…))", excerpt(&name)))?;
            parser.refuse("desc", "INDEX (… DESC)")?;
            parser.accept("asc");
            Ok(name)
        })?;
        self.accept("using btree");
        if self.is_at(self.next, "comment") && self.text(self.next + 1).starts_with('\'') {
            self.next += 2;
        }
        Ok(columns)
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
        Ok(ForeignKey { columns, parent, parent_columns, on_delete: rules[0], on_update: rules[1] })
    }
}
