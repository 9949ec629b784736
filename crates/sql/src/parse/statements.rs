//! Parses a statement's verb, and the statements that control transactions.

use std::sync::Arc;

use super::{Parser, UNSUPPORTED_VERBS, excerpt};
use crate::syntax::{Command, Scope};
use crate::{Decimal, Error, Level};

const SCOPES: [(&str, Scope); 3] = [
    ("transaction", Scope::Transaction),
    ("session transaction", Scope::SessionTransaction),
    ("session characteristics as transaction", Scope::SessionCharacteristics),
];
/// The ways to write a session's variable.
const VARIABLE_PREFIXES: [&str; 5] = ["session", "local", "@ @ session .", "@ @ local .", "@ @"];
const LEVEL_VARIABLES: [&str; 2] = ["transaction_isolation", "tx_isolation"];
const NOISE_WORDS: [&str; 2] = ["transaction", "work"];

impl Parser<'_> {
    pub(super) fn command(&mut self) -> Result<Command, Error> {
        let command = if self.accept_any(&["begin transaction", "begin work", "begin", "start transaction"]) {
            let takes_snapshot = self.accept("with consistent snapshot");
            Command::Begin(self.transaction_modes()?, takes_snapshot)
        } else if self.accept_any(&["commit", "end"]) {
            self.accept_any(&NOISE_WORDS);
            Command::Commit
        } else if self.accept_any(&["rollback", "abort"]) {
            self.accept_any(&NOISE_WORDS);
            Command::Rollback
        } else if self.accept_any(&["set", "\\ set"]) {
            self.set()?
        } else if self.accept_level_question() {
            Command::ShowLevel
        } else if self.accept_any(&["select sleep (", "select pg_sleep (", "do sleep ("]) {
            self.sleep()?
        } else if self.is_at(0, "select") && !(0..self.tokens.len()).any(|index| self.is_at(index, "from")) {
            Command::Constants(self.constants()?.into())
        } else if let Some(change) = self.schema_change()? {
            Command::Schema(Arc::new(change))
        } else if UNSUPPORTED_VERBS.split_whitespace().any(|verb| self.is_at(0, verb)) {
            let verb = match self.text(0).to_ascii_uppercase().as_str() {
                "WITH" => "WITH".to_owned(),
                "\\" => format!("\\{}", self.text(1)),
                verb => format!("{verb} {}", self.text(1).to_ascii_uppercase()),
            };
            return Err(Error::unsupported(&excerpt(verb.trim_end())));
        } else {
            Command::Query(Arc::new(self.query()?))
        };
        if self.next == self.tokens.len() { Ok(command) } else { Err(self.unexpected()) }
    }

    fn transaction_modes(&mut self) -> Result<Option<Level>, Error> {
        if !self.accept_any(&["isolation", "read write isolation", "read write , isolation"]) {
            self.accept("read write");
            return Ok(None);
        }
        self.expect("level")?;
        let level = Level::ALL.into_iter().find(|level| self.accept(level.name()));
        let level = level.ok_or_else(|| self.unexpected())?;
        self.accept_any(&["read write", ", read write"]);
        Ok(Some(level))
    }

    fn set(&mut self) -> Result<Command, Error> {
        if let Some(scope) = self.choose(&SCOPES) {
            return Ok(Command::Set(scope, self.transaction_modes()?.ok_or_else(|| self.unexpected())?));
        }
        // Without `SESSION`, `@@transaction_isolation` applies only to the next transaction.
        let is_next_only = self.is_at(self.next, "@ @") && !self.is_at(self.next + 3, ".");
        self.accept_any(&VARIABLE_PREFIXES);
        // The scope of the isolation level, or `None` if the variable is `autocommit`.
        let scope = if self.accept("autocommit") {
            None
        } else if self.accept_any(&LEVEL_VARIABLES) {
            Some(if is_next_only { Scope::Transaction } else { Scope::SessionTransaction })
        } else if self.accept("default_transaction_isolation") {
            Some(Scope::SessionCharacteristics)
        } else {
            return Err(Error::unsupported(&excerpt(self.sql)));
        };
        self.accept_any(&["=", "to"]);
        let value = self.text(self.next).trim_matches(['\'', '"']).replace('-', " ").to_ascii_lowercase();
        let command = match (scope, &*value) {
            (None, "1" | "on" | "true") => Some(Command::SetAutocommit(true)),
            (None, "0" | "off" | "false") => Some(Command::SetAutocommit(false)),
            (None, _) => None,
            (Some(scope), _) => Level::ALL
                .into_iter()
                .find(|level| level.name() == value)
                .map(|level| Command::Set(scope, level)),
        };
        let command = command.ok_or_else(|| self.unexpected())?;
        self.next += 1;
        Ok(command)
    }

    fn sleep(&mut self) -> Result<Command, Error> {
        let seconds = Decimal::parse(self.text(self.next));
        let millis = seconds.and_then(|it| it.times(1000.into())?.rounded()?.try_into().ok());
        let millis = millis.ok_or_else(|| self.unexpected())?;
        self.next += 1;
        self.expect(")").map(|()| Command::Sleep(millis))
    }

    fn accept_level_question(&mut self) -> bool {
        let prefixes = ["show", "select @ @", "select @ @ session ."];
        let mut questions = prefixes.iter().flat_map(|it| LEVEL_VARIABLES.map(|name| format!("{it} {name}")));
        self.accept("show transaction isolation level") || questions.any(|question| self.accept(&question))
    }
}
