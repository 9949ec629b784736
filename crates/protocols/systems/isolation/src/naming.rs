//! Writes the user's own names and values, so that pictures and sentences can contain them.

use netsplit_sim::view::Text;
use netsplit_sql::{Database, IndexId, Value};

/// Longer names and values are cut.
const MAX_CHARS: usize = 40;

/// Replaces the characters that could pass for a message's markers, or that would reorder a sentence.
pub(crate) fn printable(character: char) -> char {
    match character {
        '\n' | '\r' | '\t' => ' ',
        '\0'..='\u{1f}' | '\u{7f}'..='\u{9f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
            '\u{fffd}'
        }
        '\u{fdd0}'..='\u{fdef}' | '\u{fffe}' | '\u{ffff}' => '\u{fffd}',
        _ => character,
    }
}

/// Returns a name or a text of limited length. If it has right-to-left letters, it keeps its direction to itself.
pub(crate) fn name(text: &str) -> String {
    let mut name: String = text.chars().take(MAX_CHARS).map(printable).collect();
    if text.chars().nth(MAX_CHARS).is_some() {
        name.push('…');
    }
    let is_right_to_left = |it| matches!(it, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fefc}');
    if name.contains(is_right_to_left) { format!("\u{2068}{name}\u{2069}") } else { name }
}

/// Returns a value as SQL.
pub(crate) fn literal(value: &Value) -> String {
    match value {
        Value::Text(text) => Value::Text(name(text).into()).literal(),
        _ => value.literal(),
    }
}

/// Returns `a`, or `(a, b)` for several items.
pub(crate) fn tuple(items: &[String]) -> String {
    if items.len() == 1 { items.concat() } else { format!("({})", items.join(", ")) }
}

/// Returns `a = 1, b = 'x'`.
pub(crate) fn equations(cells: &[(&str, &Value)]) -> String {
    let equation = |(column, value): &(&str, &Value)| format!("{} = {}", name(column), literal(value));
    cells.iter().map(equation).collect::<Vec<_>>().join(", ")
}

/// A row, or a key in another index.
#[derive(Clone)]
pub(crate) struct RowName {
    /// The variant that a message selects: `example`, `number`, `key`, `unique` or `index`.
    pub form: &'static str,
    pub table: String,
    /// The values of its key, or else its number.
    pub short: String,
    /// The columns of its key, each with its value.
    pub equations: String,
    /// The same as a `WHERE` clause would have them.
    pub condition: String,
}

impl RowName {
    pub(crate) fn new(database: &Database, index: IndexId, id: i32) -> Self {
        let (table, key) = (database.table(index.table), database.key(index, id));
        let values: Vec<_> = key.iter().map(|(_, value)| literal(value)).collect();
        let form = match index.number {
            _ if table.is_example() => "example",
            _ if key.is_empty() => "number",
            0 => "key",
            number if table.is_unique(number) => "unique",
            _ => "index",
        };
        let short = if key.is_empty() { id.to_string() } else { tuple(&values) };
        let condition = key.chunks(1).map(equations).collect::<Vec<_>>().join(" AND ");
        Self { form, table: name(table.name()), short, equations: equations(&key), condition }
    }

    /// Adds the arguments with which a message names the row.
    pub(crate) fn add_to(&self, text: Text) -> Text {
        let text = text.with("form", self.form).with("table", &*self.table);
        text.with("row", &*self.short).with("equations", &*self.equations).with("condition", &*self.condition)
    }
}
