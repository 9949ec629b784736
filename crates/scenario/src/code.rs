//! The `system.code` field: the JavaScript that every node runs in a scenario of the pattern `code`.
//!
//! The field holds source text, and never names a file or a program on the reader's machine.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::catalogue::{Catalogue, PatternDecl};
use crate::names::NameSet;
use crate::record::{Field, FieldVisitor, ReadError, from_value, to_value};
use crate::section::Contents;
use crate::{AlgorithmDecl, NodeNames, System, Workload};

/// The id of the pattern. Its algorithms are the workloads, such as `code_broadcast`.
pub const PATTERN: &str = "code";
/// The name of the field in `system`.
pub(crate) const FIELD: &str = "code";
/// The default number of requests per second, as in Maelstrom.
pub const DEFAULT_RATE: f64 = 5.0;
const ALGORITHM_PREFIX: &str = "code_";
/// The name of the file if the field is a string.
const DEFAULT_FILE: &str = "main.js";
/// As in Maelstrom, servers are numbered from 0.
pub(crate) const FIRST_SERVER: &str = "n0";
/// The nodes that answer the servers' requests for storage and timestamps.
pub(crate) const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// A program's source files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Code {
    /// The path of the file that runs first.
    pub main: String,
    /// Source text by relative path, such as `lib/node.js`.
    pub files: BTreeMap<String, String>,
}

impl Code {
    /// Creates a program with one file, `main.js`.
    pub fn single(source: impl Into<String>) -> Self {
        Self::named(DEFAULT_FILE, source)
    }

    /// Creates a program with one file.
    pub fn named(file: impl Into<String>, source: impl Into<String>) -> Self {
        let mut code = Self { main: file.into(), files: BTreeMap::new() };
        code.files.insert(code.main.clone(), source.into());
        code
    }

    /// Returns the text of the main file.
    pub fn main_source(&self) -> &str {
        self.files.get(&self.main).map_or("", String::as_str)
    }
}

/// A program with only `main.js` is a string. Any other is an object with `main` and `files`.
impl Field for Code {
    fn read(&mut self, value: &Value) -> Result<(), ReadError> {
        *self = match value {
            Value::String(source) => Self::single(source),
            _ => Self { main: from_value(&value["main"])?, files: from_value(&value["files"])? },
        };
        Ok(())
    }

    fn write(&mut self) -> Value {
        match self.files.get(DEFAULT_FILE) {
            Some(source) if self.main == DEFAULT_FILE && self.files.len() == 1 => source.as_str().into(),
            _ => json!({"main": self.main, "files": to_value(&self.files)}),
        }
    }
}

impl Contents for Code {}

impl System {
    /// Returns whether the nodes run a user's program.
    pub fn runs_code(&self) -> bool {
        self.pattern == PATTERN
    }
}

/// Writes the workload again with `clients` and `rate`, for which validation would fill in other defaults.
pub(crate) fn write_workload(workload: &Workload, visitor: &mut FieldVisitor<'_>) {
    let mut value = to_value(workload);
    value["clients"] = to_value(&workload.clients);
    value["rate"] = to_value(&workload.rate);
    visitor.write("workload", &mut value);
}

impl AlgorithmDecl {
    pub(crate) fn runs_code(&self) -> bool {
        self.id.starts_with(ALGORITHM_PREFIX)
    }

    /// Returns the names of the nodes, given the [ranges](Self::node_ranges) of the roles and the nodes that actions add.
    pub(crate) fn name_nodes(&self, ranges: Vec<(String, u32)>, added: NameSet) -> NodeNames {
        let mut names = NodeNames { ranges, added };
        // As in Maelstrom, the servers, which are the first range, are numbered from 0.
        // A range starts at 1, so it loses its last server, and server 0 is added by name.
        if self.runs_code()
            && let Some((_, count)) = names.ranges.first_mut()
        {
            *count = count.saturating_sub(1);
            for name in SERVICES.into_iter().chain([FIRST_SERVER]) {
                names.added.insert(name);
            }
        }
        names
    }
}

impl Catalogue {
    /// Returns the listed patterns, followed by `code` if the catalog accepts it.
    pub(crate) fn patterns_with_code(&self) -> impl Iterator<Item = &PatternDecl> + Clone {
        self.patterns.iter().chain(self.load_code.into_iter().map(|pattern| -> &PatternDecl { pattern() }))
    }
}
