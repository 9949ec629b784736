//! Keeps a reason from naming what the chosen product does not have.

use netsplit_parts::narration::Reason;
use netsplit_sim::declare::{Settings, Value};

use crate::system::params::{Product, ProductSettings};

/// The options that reasons name, and that none of the products has.
const GENERIC_OPTIONS: [&str; 2] = ["deadline", "peak_ewma"];

/// Removes the settings that the product lacks, unless the run uses them anyway, as one of NGINX Plus may.
pub(crate) fn restrict_to_product(mut reason: Reason, settings: &Settings) -> Reason {
    let missing: &[&str] = match ProductSettings::of(settings).product {
        Product::Generic => return reason,
        Product::Nginx => &["check_interval", "panic_threshold", "hedge"],
        Product::Haproxy => &["max_fails", "panic_threshold", "hedge"],
        Product::Envoy => &["max_fails"],
    };
    let is_missing = |id: &String| {
        missing.contains(&id.as_str())
            && matches!(settings.get(id), Some(Value::Int(0) | Value::Duration(0) | Value::Choice("off")))
    };
    reason.variations.retain(|variation| !variation.ids.iter().any(is_missing));
    for variation in &mut reason.variations {
        variation.options.retain(|option| !GENERIC_OPTIONS.contains(option));
    }
    if reason.setting.as_ref().is_some_and(is_missing) {
        reason.setting = reason.variations.first().and_then(|variation| variation.ids.first().cloned());
    }
    reason
}
