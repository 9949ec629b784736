//! The names that real products use for a system and its settings. Documents may use them instead of
//! netsplit's ids, and validation translates them.

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The product names that one algorithm accepts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProductNames {
    /// Products whose name selects this algorithm.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub products: Vec<ProductDecl>,
    /// The products' names for its parameters.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub aliases: Vec<AliasDecl>,
    /// The values that a product's setting gives to other parameters, unless the document sets those too.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub defaults: Vec<AliasDecl>,
}

/// A product, such as `haproxy`, as a name for an algorithm with a preset.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProductDecl {
    /// The name used in documents.
    pub name: String,
    /// The preset that holds its defaults; empty if the algorithm's defaults are the product's.
    pub preset: String,
}

/// A product's name for a parameter. A product setting that affects several parameters has one entry for
/// each.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AliasDecl {
    /// The product's name, such as `min.insync.replicas`.
    pub name: String,
    /// The id of the parameter that it sets.
    pub param: String,
    /// The unit of a duration that is written as a bare number, such as `ms`; empty if a unit is required.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub unit: String,
    /// Translations of values, as `(product's value, parameter's value)`. Empty if both use the same values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub values: Vec<(String, Value)>,
    /// If the product's value is a list of words, the parameter's value when none of `values` is listed. Otherwise the
    /// last of them that is listed applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unlisted: Option<Value>,
    /// Whether zero is refused, because it means something else in the product.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub nonzero: bool,
}

impl AliasDecl {
    /// Returns the parameter's value for the product's, if the value table has one.
    pub(crate) fn translate(&self, text: &str) -> Option<Value> {
        let Some(unlisted) = &self.unlisted else {
            return self.values.iter().find_map(|entry| match_value(entry, text));
        };
        let if_listed = |entry| list_words(text).find_map(|word| match_value(entry, word));
        Some(self.values.iter().rev().find_map(if_listed).unwrap_or_else(|| unlisted.clone()))
    }
}

/// The characters between the words of a list, and after its last one.
pub(crate) const LIST_SEPARATORS: &str = " \t,;";

pub(crate) fn list_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c| LIST_SEPARATORS.contains(c)).filter(|word| !word.is_empty())
}

/// Splits a product's value around the `N` that stands for a count, as in `on-failure:N` and `N%`.
pub(crate) fn split_at_count(product_value: &str) -> Option<(&str, &str)> {
    let (name, unit) = product_value.split_once('N')?;
    ((name.is_empty() || name.ends_with(':')) && ["", "%", "KiB"].contains(&unit)).then_some((name, unit))
}

/// Returns the value of an entry in a value table, if `text` matches it. A numeric parameter receives the count.
fn match_value((product_value, value): &(String, Value), text: &str) -> Option<Value> {
    let Some((name, unit)) = split_at_count(product_value) else {
        return product_value.eq_ignore_ascii_case(text).then(|| value.clone());
    };
    let (start, rest) = text.split_at_checked(name.len())?;
    let count: u32 = rest.strip_suffix(unit).filter(|_| start.eq_ignore_ascii_case(name))?.parse().ok()?;
    Some(if value.is_number() { count.into() } else { value.clone() })
}

impl ProductNames {
    pub fn product(&self, name: &str) -> Option<&ProductDecl> {
        self.products.iter().find(|product| product.name == name)
    }
}
