//! The table of the directives that a system's real products document, which is that system's `directives.json`.
//!
//! An [alias](crate::product) is another name for a parameter. A directive can do more: it can take several words, sit in
//! a block, or choose the algorithm. The table also lists the directives that the system does not model, so that
//! validation can tell them from typos.
//!
//! The file is a list of products. Each has a `name`, `rules` for what is modeled, the patterns that are `unmodeled`,
//! and for some of those the `closest` setting. A pattern is a name followed by its arguments:
//!
//! | Notation | Matches |
//! |---|---|
//! | `outlier_detection.interval` | A directive in a block. A document may nest it, or leave out outer blocks |
//! | `roundrobin\|static-rr` | Either word. Arguments match in any case |
//! | `$cookie_*` | Any word that starts like this |
//! | `...` | All remaining words, if there are any |
//! | `{check_interval}` | One word, which becomes the value of this parameter or alias |
//! | `{retry_on...}` | The same for all remaining words |
//!
//! A pattern matches a *line*, which is a setting written as words: `"random": "two"` is the line `random two`. This
//! rule gives that line its meaning:
//!
//! ```json
//! {"line": "random two", "algorithm": "two_choices", "sets": {"choices": 2}}
//! ```

mod pattern;

use std::collections::BTreeMap;

use serde_json::Value;

pub(crate) use pattern::{Capture, Line, Pattern};

use crate::document::Params;
use crate::record::{FieldVisitor, Record};
use crate::{from_value, json};

/// The directives of all products that one system models.
#[derive(Debug)]
pub struct Directives {
    products: Vec<Product>,
}

#[derive(Debug, Default)]
struct Product {
    name: String,
    rules: Vec<Rule>,
    /// The beginnings of lines that the system does not model, unless a rule matches them.
    unmodeled: Vec<Pattern>,
    /// The setting that is most like an unmodeled directive, by the directive's name without its blocks.
    closest: BTreeMap<String, String>,
}

/// The meaning of the lines that match a pattern. Of the rules that match a line, the first that fits the algorithm applies.
#[derive(Debug, Default)]
pub(crate) struct Rule {
    pub line: Pattern,
    /// The algorithms that it fits. Empty if it fits all.
    pub only_with: Vec<String>,
    /// The algorithm that it chooses.
    pub algorithm: Option<String>,
    /// The values that it gives to parameters.
    pub sets: Params,
    /// The values of the parameters that the document does not set itself.
    pub defaults: Params,
    /// The unit of the duration in the line's last placeholder, if that is a bare number.
    pub unit: String,
    /// The number by which the duration in the line's last placeholder is divided.
    pub divisor: Option<u32>,
}

/// An entry in a product's list of unmodeled directives.
pub(crate) struct Unmodeled<'t> {
    pub product: &'t str,
    pub pattern: &'t Pattern,
    pub closest: Option<&'t str>,
}

impl Directives {
    /// Reads the text of a `directives.json`.
    ///
    /// # Errors
    /// Fails if the text is not such a table.
    pub fn parse(text: &str) -> Result<Self, String> {
        let value = json::parse(text).map_err(|error| error.to_string())?;
        Ok(Self { products: from_value(&value).map_err(|error| error.to_string())? })
    }

    /// Returns the names of the modeled directives and of their blocks. It may repeat a name.
    pub fn modeled_names(&self) -> impl Iterator<Item = &str> {
        self.rules().flat_map(|rule| rule.line.names().chain(rule.line.blocks()))
    }

    /// Returns whether a parameter or alias shares its name with a block, or with a directive that takes arguments.
    pub(crate) fn adds_values_to(&self, name: &str) -> bool {
        let line = Line::new(name, &Value::Null);
        self.is_block(name) || self.rules().any(|rule| rule.line.continues(&line))
    }

    pub(crate) fn rules(&self) -> impl Iterator<Item = &Rule> {
        self.products.iter().flat_map(|product| &product.rules)
    }

    /// Returns the entries that say that this line is not modeled.
    pub(crate) fn unmodeled(&self, line: &Line) -> Vec<Unmodeled<'_>> {
        let name = line.name.rsplit('.').next().unwrap_or_default();
        let mut entries = Vec::new();
        for product in &self.products {
            let closest = product.closest.get(name).map(String::as_str);
            let patterns = product.unmodeled.iter().filter(|pattern| pattern.is_start_of(line));
            entries.extend(patterns.map(|pattern| Unmodeled { product: &product.name, pattern, closest }));
        }
        entries
    }

    /// Returns whether the directive with this name contains others.
    pub(crate) fn is_block(&self, name: &str) -> bool {
        let unmodeled = self.products.iter().flat_map(|product| &product.unmodeled);
        self.rules().map(|rule| &rule.line).chain(unmodeled).any(|pattern| pattern.is_inside(name))
    }
}

impl Rule {
    pub(crate) fn fits(&self, algorithm: &str) -> bool {
        self.only_with.is_empty() || self.only_with.iter().any(|id| id == algorithm)
    }
}

impl Record for Product {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let Self { name, rules, unmodeled, closest } = self;
        visitor.required("name", name);
        visitor.required("rules", rules);
        visitor.required("unmodeled", unmodeled);
        visitor.optional("closest", closest);
    }
}

impl Record for Rule {
    fn fields(&mut self, visitor: &mut FieldVisitor<'_>) {
        let Self { line, only_with, algorithm, sets, defaults, unit, divisor } = self;
        visitor.required("line", line);
        visitor.optional("only_with", only_with);
        visitor.optional("algorithm", algorithm);
        visitor.optional("sets", sets);
        visitor.optional("defaults", defaults);
        visitor.optional("unit", unit);
        visitor.optional("divisor", divisor);
    }
}
