//! Says why a statement or the initial data is not accepted.

use netsplit_sim::view::Text;
use netsplit_sql::{
    Dump, Error, MAX_COLUMNS, MAX_INDEXES, MAX_ROWS, MAX_TABLES, Product, Statement, StatementKind,
    split_statements,
};

use crate::outcome::error_text;
use crate::script::{is_sql, parse_rows};

/// The number of characters by which a message identifies a statement.
const MAX_QUOTED_CHARS: usize = 60;

/// Says why the simulation declines to run a statement.
pub(crate) fn refusal(error: &Error) -> Text {
    let about = |id, text: &str| Text::new(id).with("text", text);
    match error {
        Error::Empty => Text::new("isolation-syntax-empty"),
        Error::MultipleStatements => Text::new("isolation-syntax-several"),
        Error::Syntax { near } if near.is_empty() => Text::new("isolation-syntax-incomplete"),
        Error::Syntax { near } if near.ends_with(')') && near.contains(" (U+") => {
            about("isolation-syntax-typographic", near)
        }
        Error::Syntax { near } => about("isolation-syntax-near", near),
        Error::Unsupported { feature } => about("isolation-syntax-unsupported", feature),
        Error::UnknownTable(name) => about("isolation-syntax-table", name),
        Error::UnknownColumn(name) => about("isolation-syntax-column", name),
        Error::UnknownType(name) => about("isolation-syntax-type", name),
        Error::RepeatedColumn(name) => about("isolation-syntax-repeated", name),
        Error::NoUniqueConstraint(names) => about("isolation-syntax-no-constraint", names),
        Error::GeneratedColumn(name) => about("isolation-syntax-generated", name),
        Error::KeyChange(name) => about("isolation-syntax-key", name),
        Error::TypeMismatch { found, expected } => {
            about("isolation-syntax-mismatch", found).with("type", *expected)
        }
        Error::ValueCount { columns, values } => {
            Text::new("isolation-syntax-values").with("count", *columns as u64).with("values", *values as u64)
        }
        Error::TableFull => Text::new("isolation-syntax-full").with("max", MAX_ROWS as u64),
        Error::TooManyTables => Text::new("isolation-syntax-tables").with("max", MAX_TABLES as u64),
        Error::TableTooWide => Text::new("isolation-syntax-wide")
            .with("max", MAX_COLUMNS as u64)
            .with("indexes", MAX_INDEXES as u64),
        Error::NoReferencedKey(name) => about("isolation-syntax-referenced-key", name),
        Error::MixedCollations => Text::new("isolation-syntax-collations"),
        Error::SchemaChangeInTransaction => Text::new("isolation-syntax-schema-change"),
        Error::IndexMerge => Text::new("isolation-syntax-index-merge"),
        Error::OutOfRange | Error::ArithmeticOverflow => Text::new("isolation-syntax-range"),
        _ => Text::new("isolation-syntax-complex"),
    }
}

pub(crate) fn check_statement(text: &str) -> Result<(), Text> {
    Statement::parse(text).map(drop).map_err(|error| refusal(&error))
}

pub(crate) fn load_rows(text: &str) -> Result<Dump, Text> {
    parse_rows(text).map_err(|error| match error {
        Error::DuplicateKey(id) => Text::new("isolation-syntax-duplicate").with("row", i64::from(id)),
        Error::TableFull | Error::TooComplex => refusal(&Error::TableFull),
        Error::OutOfRange | Error::ArithmeticOverflow => refusal(&error),
        _ => Text::new("isolation-syntax-rows"),
    })
}

/// Checks what does not depend on the product.
pub(crate) fn check_setup(text: &str) -> Result<(), Text> {
    split_statements(text).into_iter().try_for_each(|sql| match Statement::parse(sql) {
        // The setup has a connection of its own.
        Ok(statement) if statement.kind() == StatementKind::Set => {
            Err(in_setup(sql, Text::new("isolation-syntax-setting")))
        }
        parsed => parsed.map(drop).map_err(|error| in_setup(sql, refusal(&error))),
    })
}

/// Returns the tables of a setup, which may be rows or statements.
pub(crate) fn load(product: Product, setup: &str) -> Result<Dump, Text> {
    if !is_sql(setup) {
        return load_rows(setup);
    }
    Dump::from_setup(product, setup).map(|(dump, _)| dump).map_err(|(index, error)| {
        let statements = split_statements(setup);
        let reason = match check_names(product, &Dump::default(), &statements[..=index]) {
            _ if !error.is_refusal() => error_text(&error, product),
            Err((same, with_names)) if same == index => with_names,
            _ => refusal(&error),
        };
        in_setup(statements[index], reason)
    })
}

fn in_setup(statement: &str, reason: Text) -> Text {
    reason.with(Text::LABEL, "isolation-syntax-setup").with("statement", excerpt(statement))
}

/// Returns the start of a statement, by which a message identifies it.
pub(crate) fn excerpt(statement: &str) -> String {
    let start: String = statement.chars().take(MAX_QUOTED_CHARS).collect();
    if start.len() < statement.len() { start + "…" } else { start }
}

/// Finds the first statement whose names or types do not fit the tables.
pub(crate) fn check_names(product: Product, data: &Dump, texts: &[&str]) -> Result<(), (usize, Text)> {
    let mut statements: Vec<Statement> = texts.iter().map_while(|text| Statement::parse(text).ok()).collect();
    // A search may move a final DROP TABLE before the table's last use, which has to remain a valid script.
    let has_kind = |statement: &Statement, kind| statement.kind() == kind;
    let end = statements.iter().rposition(|it| has_kind(it, StatementKind::CreateTable)).unwrap_or(0);
    for statement in statements[end..].iter_mut().filter(|it| has_kind(it, StatementKind::DropTable)) {
        *statement = Statement::parse("COMMIT").expect("a valid statement");
    }
    data.check_names(product, &statements).map_err(|(index, error, names)| {
        let text = match error {
            _ if names.is_empty() => return (index, refusal(&error)),
            Error::UnknownTable(_) => "isolation-syntax-other-tables",
            _ => "isolation-syntax-other-columns",
        };
        let reason = Text { id: text, ..refusal(&error) };
        (index, reason.with("count", names.len() as u64).with("names", names.join(", ")))
    })
}

pub(crate) fn remarks(product: Product, setup: &str, statements: &[&str]) -> Vec<Text> {
    let parse = |texts: &[&str]| texts.iter().flat_map(|text| Statement::parse(text)).collect::<Vec<_>>();
    let setup_texts = split_statements(setup);
    let (preparing, running) = (parse(&setup_texts), parse(statements));
    let level = running.iter().find_map(Statement::level).map(|_| Text::new("isolation-syntax-own-level"));
    let collation = preparing.iter().chain(&running).find_map(Statement::unknown_collation);
    let collation =
        collation.map(|it| Text::new("isolation-syntax-nearest-collation").with("text", excerpt(it)));
    let failures = Dump::from_setup(product, setup).into_iter().flat_map(|(_, failures)| failures);
    let tolerated = failures.map(|(index, error)| {
        let id = match error {
            Error::IndexExists(_) => "isolation-syntax-tolerated-name",
            Error::AmbiguousColumn(_) => "isolation-syntax-tolerated-upsert",
            Error::IncompatibleForeignKey(_) => "isolation-syntax-tolerated-types",
            _ => "isolation-syntax-tolerated-rows",
        };
        Text::new(id).with("statement", excerpt(setup_texts[index]))
    });
    level.into_iter().chain(collation).chain(tolerated).collect()
}
