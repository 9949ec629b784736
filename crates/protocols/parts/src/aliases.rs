//! The names that real products give their settings, which documents may use in place of a parameter's id.
//!
//! A system lists them in its `aliases.rs`. List a name only if its values mean the same in the product and
//! in the model.

use netsplit_sim::declare::Value;

/// A product's name for a parameter. A product setting that affects several parameters has one entry for
/// each.
///
/// If the name is the parameter's own id, the entry only adds the product's spelling of values. A system's algorithms
/// can share a list, and each accepts the names of the parameters that it has.
#[derive(Debug)]
pub struct Alias {
    /// The product's name, such as `min.insync.replicas`.
    pub name: &'static str,
    /// The parameter's id.
    pub param: &'static str,
    /// The unit of a duration that is written as a bare number; empty if the product requires a unit.
    pub unit: &'static str,
    /// Pairs of a product's value and the equivalent parameter value. Empty if both spell their values the
    /// same way. In `N`, `N%`, `NKiB` and `name:N`, the `N` matches any count, which a numeric parameter receives.
    pub values: &'static [(&'static str, Value)],
    /// If the product's value is a list of words, the parameter's value when none of `values` is listed.
    pub unlisted: Option<&'static Value>,
    /// Whether zero is rejected, because it has a special meaning in the product.
    pub nonzero: bool,
    /// Whether it only gives the parameter a default, which applies if one of `values` is listed.
    pub is_default: bool,
}

/// Creates an alias that accepts the same values as the parameter.
pub const fn alias(name: &'static str, param: &'static str) -> Alias {
    Alias { name, param, unit: "", values: &[], unlisted: None, nonzero: false, is_default: false }
}

impl Alias {
    /// Reads a bare number as a duration in this unit, such as `ms`.
    #[must_use]
    pub const fn unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    /// Translates the product's values.
    #[must_use]
    pub const fn values(self, values: &'static [(&'static str, Value)]) -> Self {
        Self { values, ..self }
    }

    /// Translates a list of words, such as `error timeout`. The last of `values` that is listed applies, or else
    /// `unlisted`.
    #[must_use]
    pub const fn list(self, values: &'static [(&'static str, Value)], unlisted: &'static Value) -> Self {
        Self { values, unlisted: Some(unlisted), ..self }
    }

    /// Sets the parameter if one of these words is listed, unless the document sets it too.
    #[must_use]
    pub const fn defaults(self, values: &'static [(&'static str, Value)]) -> Self {
        Self { values, is_default: true, ..self }
    }

    /// Rejects zero.
    #[must_use]
    pub const fn nonzero(self) -> Self {
        Self { nonzero: true, ..self }
    }
}
