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
    /// Whether zero is refused, because it means something else in the product.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub nonzero: bool,
}

impl ProductNames {
    pub fn product(&self, name: &str) -> Option<&ProductDecl> {
        self.products.iter().find(|product| product.name == name)
    }
}
