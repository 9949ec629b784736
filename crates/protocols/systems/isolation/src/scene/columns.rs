//! Finds the columns that a script is about. It reads the upcoming statements too, so the picture keeps its layout.

use netsplit_sql::{Database, Table, TableId, tokenize};

use super::statements::Statement;

/// The statements in lowercase and without quotes around names, with one space before and after each token.
pub(super) struct ScriptWords(Vec<String>);

impl ScriptWords {
    pub(crate) fn new(script: &[Statement<'_>]) -> Self {
        let words = |statement: &Statement<'_>| {
            let mut words = " ".to_owned();
            for (_, token) in tokenize(&statement.text).filter(|(_, token)| *token != ";") {
                words.extend([token.trim_matches(['"', '`']), " "]);
            }
            words.to_ascii_lowercase()
        };
        Self(script.iter().map(words).collect())
    }

    /// Returns whether a statement about a table passes a test, which also gets the column's name in lowercase.
    fn any(&self, table: &Table, column: &str, test: &dyn Fn(&str, &str) -> bool) -> bool {
        let (name, column) =
            (format!(" {} ", table.name().to_ascii_lowercase()), column.to_ascii_lowercase());
        // The example table has a second name.
        self.0.iter().any(|words| (table.is_example() || words.contains(&name)) && test(words, &column))
    }

    pub(crate) fn sums(&self, table: &Table, column: &str) -> bool {
        self.any(table, column, &|words, column| words.contains(&format!(" sum ( {column} ) ")))
    }

    /// Returns whether a query counts the rows in which a column is true, and has no other condition.
    pub(crate) fn counts_by(&self, table: &Table, column: &str) -> bool {
        self.any(table, column, &|words, column| {
            let rest = words.split_once(&format!(" where {column} ")).map(|(_, rest)| rest);
            words.contains(" count ( ") && matches!(rest, Some("" | "= true " | "is true "))
        })
    }

    fn assigns(&self, table: &Table, column: &str) -> bool {
        self.any(table, column, &|words, column| {
            let Some(start) = words.find(" update ") else { return false };
            words[start..].split(" where ").next().is_some_and(|list| list.contains(&format!(" {column} = ")))
        })
    }

    /// Returns the columns that tell a row's versions apart. If none changes, it is the first one outside the key.
    pub(crate) fn card_columns(&self, database: &Database, table: TableId) -> Vec<usize> {
        let (definition, names) = (database.table(table), database.table(table).columns());
        // A row can be deleted and inserted again, so each version is compared with the row's first.
        let (mut first_cells, mut has_changed) = (netsplit_sim::small::Map::new(), vec![false; names.len()]);
        for (index, version) in database.versions().iter().enumerate().filter(|(_, it)| it.table == table) {
            let Some(cells) = database.cells(index) else { continue };
            let first = *first_cells.get_or_insert_with(version.id, || cells);
            (0..names.len()).for_each(|column| has_changed[column] |= first[column] != cells[column]);
        }
        let mut others = (0..names.len()).filter(|column| !definition.key_columns().contains(column));
        let changing: Vec<_> = others
            .clone()
            .filter(|&column| has_changed[column] || self.assigns(definition, names[column]))
            .collect();
        match others.next() {
            // The key is all that the table has.
            None => definition.key_columns().to_vec(),
            Some(first) if changing.is_empty() => vec![first],
            Some(_) => changing,
        }
    }
}
