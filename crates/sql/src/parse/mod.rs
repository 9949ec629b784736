//! A recursive descent parser for the supported subset, in the spellings of both products.
//!
//! # Why this crate has its own parser
//!
//! A WebAssembly module that only calls `sqlparser` 0.64's `parse_sql` is 452 KB after gzip, with `opt-level = "z"`,
//! LTO and only the `std` feature. A part of the page may be at most 300 KB. That module also takes 44 s of CPU time to build.

mod constraints;
mod definitions;
mod expressions;
mod queries;
mod statements;
mod tokens;

use tokens::{Token, tokens};
pub use tokens::{split_statements, tokenize};

use crate::expr::Name;
use crate::syntax::Command;
use crate::{Error, MAX_STATEMENT_CHARS};

/// These limits bound the recursion in parsing and evaluation.
const MAX_TOKENS: usize = 600;
const MAX_DEPTH: usize = 24;
/// The number of characters of the user's text that an error repeats.
const MAX_QUOTED_CHARS: usize = 40;

/// The longest name that MySQL accepts.
const MAX_NAME_CHARS: usize = 64;

/// Features outside the subset. If a statement cannot be parsed, the error names the first one that it contains.
const UNSUPPORTED: &str = "JOIN,GROUP BY,HAVING,OFFSET,DISTINCT,UNION,\
    INTERSECT,EXCEPT,OVER,FILTER,USING,NULLS,LIKE,ILIKE,CASE,ANY,ALL,XOR,INTERVAL,SAVEPOINT,\
    ROLLBACK TO,AND CHAIN,READ ONLY,DEFERRABLE,PREPARED,LOCK TABLE,LOCK TABLES,ON CONSTRAINT,EXCLUDE,PARTITION BY,\
    TEMPORARY,FULLTEXT,FORCE INDEX,USE INDEX,IGNORE INDEX,::,||,&&,&,|,^,~,@";
/// Statements outside the subset, by their first word.
const UNSUPPORTED_VERBS: &str = "with release prepare xa lock unlock create alter drop replace merge copy explain \
    analyze vacuum show describe desc use grant revoke call do declare reset delimiter table \\";
/// Words that end an expression or a table's name, and are therefore names only in quotes.
const RESERVED: &str = "select from where set values order for lock and or not limit returning on as null true false distinct \
    default case fetch join inner left right cross natural full using group having union offset force use ignore into";

pub(crate) fn command(sql: &str) -> Result<Command, Error> {
    if sql.chars().nth(MAX_STATEMENT_CHARS).is_some() {
        return Err(Error::TooComplex);
    }
    let sql = match split_statements(sql)[..] {
        [] => return Err(Error::Empty),
        [sql] => sql,
        _ => return Err(Error::MultipleStatements),
    };
    let mut parser = Parser { sql, tokens: tokens(sql).collect(), next: 0, furthest: 0, depth: 0 };
    if parser.tokens.len() > MAX_TOKENS {
        return Err(Error::TooComplex);
    }
    if let Some(error) = parser.typographic_character() {
        return Err(error);
    }
    parser.command().map_err(|error| parser.unsupported_feature().map_or(error, Error::unsupported))
}

pub(crate) fn excerpt(text: &str) -> String {
    let start: String = text.chars().take(MAX_QUOTED_CHARS).collect();
    if start.len() < text.len() { start + "…" } else { start }
}

struct Parser<'a> {
    sql: &'a str,
    tokens: Vec<Token<'a>>,
    next: usize,
    /// The furthest token at which a phrase stopped matching. A syntax error points to it.
    furthest: usize,
    depth: usize,
}

impl<'a> Parser<'a> {
    /// The text of a token, which is empty past the end.
    fn text(&self, index: usize) -> &'a str {
        self.tokens.get(index).map_or("", |token| token.text)
    }

    /// The text from a token up to the last one that was consumed.
    fn text_since(&self, index: usize) -> &'a str {
        &self.sql[self.tokens[index].start..self.tokens[self.next - 1].end()]
    }

    /// The first token from `index` on that differs from a phrase, whose tokens are separated by spaces.
    fn mismatch(&self, index: usize, phrase: &str) -> Option<usize> {
        let mut words = phrase.split(' ').zip(index..);
        words.find_map(|(word, index)| (!self.text(index).eq_ignore_ascii_case(word)).then_some(index))
    }

    fn is_at(&self, index: usize, phrase: &str) -> bool {
        self.mismatch(index, phrase).is_none()
    }

    /// Consumes the phrase if it comes next, and returns whether it did.
    fn accept(&mut self, phrase: &str) -> bool {
        let mismatch = self.mismatch(self.next, phrase);
        match mismatch {
            Some(index) => self.furthest = self.furthest.max(index),
            None => self.next += phrase.split(' ').count(),
        }
        mismatch.is_none()
    }

    fn accept_any(&mut self, phrases: &[&str]) -> bool {
        phrases.iter().any(|phrase| self.accept(phrase))
    }

    /// Consumes the first of the phrases that comes next, and returns its value.
    fn choose<T: Clone>(&mut self, choices: &[(&str, T)]) -> Option<T> {
        choices.iter().find(|(phrase, _)| self.accept(phrase)).map(|(_, choice)| choice.clone())
    }

    fn expect(&mut self, phrase: &str) -> Result<(), Error> {
        if self.accept(phrase) { Ok(()) } else { Err(self.unexpected()) }
    }

    fn unexpected(&self) -> Error {
        let text = self.text(self.next.max(self.furthest));
        let control = text.chars().next().filter(|first| first.is_control());
        Error::Syntax { near: control.map_or_else(|| excerpt(text), |it| format!("U+{:04X}", u32::from(it))) }
    }

    /// Fails with `feature` if the phrase comes next.
    fn refuse(&self, phrase: &str, feature: &str) -> Result<(), Error> {
        if self.is_at(self.next, phrase) { Err(Error::unsupported(feature)) } else { Ok(()) }
    }

    fn unsupported_feature(&self) -> Option<&'static str> {
        (0..self.tokens.len()).filter(|&index| !self.is_at(index, "using btree")).find_map(|index| {
            let subquery = self.is_at(index, "( select").then_some("(SELECT …)");
            subquery.or_else(|| UNSUPPORTED.split(',').find(|phrase| self.is_at(index, phrase)))
        })
    }

    /// An error that gives the code point, because such a character is invisible or looks like a valid one.
    fn typographic_character(&self) -> Option<Error> {
        let is_alias = |index: usize| index > 0 && self.is_at(index - 1, "as");
        let mut tokens = (0..self.tokens.len()).filter(|&index| !is_alias(index));
        let character = tokens.find_map(|index| self.tokens[index].typographic_character())?;
        Some(Error::Syntax { near: format!("{character} (U+{:04X})", u32::from(character)) })
    }

    /// One or more items, separated by commas.
    fn list<T>(&mut self, mut item: impl FnMut(&mut Self) -> Result<T, Error>) -> Result<Vec<T>, Error> {
        let mut items = vec![item(self)?];
        while self.accept(",") {
            items.push(item(self)?);
        }
        Ok(items)
    }

    fn enclosed_list<T>(&mut self, item: impl FnMut(&mut Self) -> Result<T, Error>) -> Result<Vec<T>, Error> {
        self.expect("(")?;
        let items = self.list(item)?;
        self.expect(")").map(|()| items)
    }

    fn peek_identifier(&self) -> Option<String> {
        let is_alias = self.next > 0 && self.is_at(self.next - 1, "as") && !self.is_at(self.next, "from");
        let is_reserved = !is_alias && RESERVED.split_whitespace().any(|word| self.is_at(self.next, word));
        if is_reserved { None } else { self.tokens.get(self.next)?.identifier() }
    }

    fn identifier(&mut self) -> Result<String, Error> {
        let name = self.peek_identifier().filter(|name| !name.is_empty()).ok_or_else(|| self.unexpected())?;
        self.next += 1;
        if name.chars().count() > MAX_NAME_CHARS { Err(Error::TooComplex) } else { Ok(name) }
    }

    /// A table's name. There is only one schema, so a prefix such as `public.` means nothing.
    fn table(&mut self) -> Result<String, Error> {
        let name = self.identifier()?;
        if self.accept(".") { self.identifier() } else { Ok(name) }
    }

    fn name(&mut self) -> Result<Name, Error> {
        let first = self.identifier()?;
        let (table, column) =
            if self.accept(".") { (Some(first), self.identifier()?) } else { (None, first) };
        Ok(Name { table, column, quoted: None })
    }

    fn count(&mut self) -> Result<u32, Error> {
        let count = self.text(self.next).parse().map_err(|_| self.unexpected())?;
        self.next += 1;
        Ok(count)
    }
}
