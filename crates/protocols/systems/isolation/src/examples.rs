//! Statements to try on the user's own tables.

use netsplit_sql::{Dump, Product, Value};

use crate::syntax;

/// Returns statements on the setup's first table, or `None` if the setup is invalid.
pub(crate) fn for_setup(setup: &str) -> Option<Vec<String>> {
    let load = |product| Some((product, Dump::from_setup(product, setup).ok()?.0));
    let (product, data) = load(Product::Postgres).or_else(|| load(Product::MySql))?;
    let (table, rows) = data.tables().next()?;
    let (name, columns) = (table.name(), table.columns());
    let mut examples =
        vec!["BEGIN".to_owned(), format!("SELECT * FROM {name}"), format!("SELECT * FROM {name} FOR UPDATE")];
    if let Some(row) = rows.first() {
        let key = table.key_columns().first().copied().unwrap_or(0);
        let condition = format!("WHERE {} = {}", columns[key], row[key].literal());
        let values = columns.iter().zip(row.iter()).enumerate().filter(|(index, _)| *index != key);
        if let Some((_, (column, value))) = values.max_by_key(|(_, (_, value))| is_number(value)) {
            let new = if is_number(value) { format!("{column} + 10") } else { value.literal() };
            examples.push(format!("UPDATE {name} SET {column} = {new} {condition}"));
        }
        examples.push(format!("DELETE FROM {name} {condition}"));
    }
    examples.extend(["COMMIT", "ROLLBACK"].map(str::to_owned));
    // A name may need quotes, and a column may belong to the key.
    examples.retain(|it| {
        syntax::check_statement(it).is_ok() && syntax::check_names(product, &data, &[it]).is_ok()
    });
    Some(examples)
}

fn is_number(value: &Value) -> bool {
    matches!(value, Value::Integer(_) | Value::Decimal(_))
}
