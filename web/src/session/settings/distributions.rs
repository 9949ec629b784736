//! Converts probability distributions to and from the fields that edit them.
//!
//! Every distribution here is over durations.

use netsplit_lab::Nanos;
use netsplit_lab::i18n::numbers;
use netsplit_lab::scenario::json::parse_number;
use netsplit_lab::scenario::{Distribution, Duration};

use crate::ui::util::format::localize_decimal;

/// A family of distributions that the setup panel can edit.
pub struct DistributionKind {
    pub id: &'static str,
    /// The id of the message with its name.
    pub label_id: &'static str,
    /// The ids of the messages that name its parameters.
    pub field_ids: &'static [&'static str],
}

/// The kinds of distribution that can be selected in the setup panel.
pub const DISTRIBUTION_KINDS: [DistributionKind; 6] = [
    DistributionKind {
        id: "constant",
        label_id: "distribution-constant",
        field_ids: &["distribution-value"],
    },
    DistributionKind {
        id: "uniform",
        label_id: "distribution-uniform",
        field_ids: &["distribution-min", "distribution-max"],
    },
    DistributionKind {
        id: "log_normal",
        label_id: "distribution-log-normal",
        field_ids: &["distribution-median", "distribution-sigma"],
    },
    DistributionKind {
        id: "exponential",
        label_id: "distribution-exponential",
        field_ids: &["distribution-mean"],
    },
    DistributionKind {
        id: "normal",
        label_id: "distribution-normal",
        field_ids: &["distribution-mean", "distribution-sd"],
    },
    DistributionKind {
        id: "pareto",
        label_id: "distribution-pareto",
        field_ids: &["distribution-scale", "distribution-shape"],
    },
];

/// Returns the id of a distribution's kind and the text of each of its fields.
pub fn to_fields(distribution: &Distribution) -> (&'static str, Vec<String>) {
    match distribution {
        Distribution::Constant(value) => ("constant", vec![value.to_string()]),
        Distribution::Uniform { min, max } => ("uniform", vec![min.to_string(), max.to_string()]),
        Distribution::LogNormal { median, sigma } => {
            ("log_normal", vec![median.to_string(), localize_decimal(&sigma.to_string())])
        }
        Distribution::Exponential { mean } => ("exponential", vec![mean.to_string()]),
        Distribution::Normal { mean, sd } => ("normal", vec![mean.to_string(), sd.to_string()]),
        Distribution::Pareto { scale, shape } => {
            ("pareto", vec![scale.to_string(), localize_decimal(&shape.to_string())])
        }
        Distribution::Mixture { .. } => ("mixture", Vec::new()),
        Distribution::Empirical { .. } => ("empirical", Vec::new()),
    }
}

/// Parses the fields of a distribution. Returns `None` if one is malformed or out of range.
pub fn from_fields(kind: &str, fields: &[String]) -> Option<Distribution> {
    let duration = |index: usize| {
        fields.get(index).and_then(|text| numbers::normalize_input(text).parse::<Duration>().ok())
    };
    let real =
        |index: usize| fields.get(index).and_then(|text| parse_number(&numbers::normalize_input(text)));
    Some(match kind {
        "constant" => Distribution::Constant(duration(0)?),
        "uniform" => {
            let (a, b) = (duration(0)?, duration(1)?);
            Distribution::Uniform { min: a.min(b), max: a.max(b) }
        }
        "log_normal" => Distribution::LogNormal {
            median: duration(0)?,
            sigma: real(1).filter(|number| (0.0..=5.0).contains(number))?,
        },
        "exponential" => Distribution::Exponential { mean: duration(0)? },
        "normal" => Distribution::Normal { mean: duration(0)?, sd: duration(1)? },
        "pareto" => Distribution::Pareto {
            scale: duration(0)?,
            shape: real(1).filter(|number| (0.1..=100.0).contains(number))?,
        },
        _ => return None,
    })
}

/// Converts a distribution to another kind with roughly the same typical value.
pub fn convert(distribution: &Distribution, kind: &str) -> Option<Distribution> {
    // Use at least 1 µs, so that the derived parameters are not zero.
    let typical = Duration(typical_value(distribution).max(1_000));
    let half = Duration(typical.nanos() / 2);
    Some(match kind {
        "constant" => Distribution::Constant(typical),
        "uniform" => Distribution::Uniform { min: half, max: Duration(typical.nanos() + half.nanos()) },
        "log_normal" => Distribution::LogNormal { median: typical, sigma: 0.5 },
        "exponential" => Distribution::Exponential { mean: typical },
        "normal" => Distribution::Normal { mean: typical, sd: Duration(typical.nanos() / 4) },
        "pareto" => Distribution::Pareto { scale: half, shape: 2.0 },
        _ => return None,
    })
}

/// Returns a rough central value, which is the median or the mean for most kinds.
pub fn typical_value(distribution: &Distribution) -> Nanos {
    match distribution {
        Distribution::Constant(value) => value.nanos(),
        Distribution::Uniform { min, max } => min.nanos() / 2 + max.nanos() / 2,
        Distribution::Normal { mean, .. } | Distribution::Exponential { mean } => mean.nanos(),
        Distribution::LogNormal { median, .. } => median.nanos(),
        Distribution::Pareto { scale, .. } => scale.nanos().saturating_mul(3) / 2,
        Distribution::Mixture { parts } => parts.first().map_or(0, |part| typical_value(&part.of)),
        Distribution::Empirical { quantiles } => {
            quantiles.get(quantiles.len() / 2).map_or(0, |median| median.nanos())
        }
    }
}
