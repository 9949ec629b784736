//! Validates probability distributions.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::ProblemMessage;
use super::format::{field_path, format_list};
use super::validator::Validator;
use crate::distribution::{Distribution, MEDIAN, TAILS};
use crate::record::{field_names, to_value};
use crate::units::Unit;
use crate::{Duration, distribution, duration, limits};
use netsplit_on_demand::{on_demand, part};
use serde_json::Value;

impl Validator<'_> {
    /// Checks a distribution. No duration in its definition may exceed `max`.
    pub(super) fn check_distribution(&mut self, path: &str, value: &Value, max: Duration) {
        if value.is_string() {
            self.check_duration(path, value, Duration::ZERO, max);
            return;
        }
        let Some(map) = value.as_object() else {
            self.report_wrong_type(path, value, distribution::ACCEPTED);
            return;
        };
        let has_percentile =
            map.contains_key(MEDIAN) || TAILS.iter().any(|(name, _)| map.contains_key(*name));
        if has_percentile && !map.contains_key("kind") {
            on_demand!(part::DESIGN_OR_WORKBENCH, self.convert_percentiles(path, value, max));
            return;
        }
        let Some(kind) = self.require(path, map, "kind", &format_list(&distribution::KINDS)) else { return };
        let kinds = &distribution::KINDS;
        let Some(kind) = self.check_one_of(&field_path(path, "kind"), kind, "problem-a-distribution", kinds)
        else {
            return;
        };
        let fields = distribution::fields_of_kind(kind);
        self.check_object(path, value, &fields);
        let mut durations = Vec::new();
        // The first field is `kind`.
        for name in fields.into_iter().skip(1) {
            let accepted = match name {
                "sigma" | "shape" => "a number",
                "parts" | "quantiles" => "a list",
                _ => duration::ACCEPTED,
            };
            let Some(value) = self.require(path, map, name, accepted) else { continue };
            let path = field_path(path, name);
            match name {
                "sigma" => drop(self.check_number(&path, value, 0.0, 5.0)),
                "shape" => drop(self.check_number(&path, value, 0.1, 100.0)),
                "parts" => self.check_mixture_parts(&path, value, max),
                "quantiles" => self.check_quantiles(&path, value, max),
                _ => durations.extend(self.check_duration(&path, value, Duration::ZERO, max)),
            }
        }
        if kind == "uniform"
            && let [lower, upper] = durations[..]
            && lower > upper
        {
            self.report("conflict", &field_path(path, "max"), "problem-below", &format!("{lower} or more"));
        }
    }

    /// Replaces a median and one higher percentile with the log-normal distribution that has both.
    fn convert_percentiles(&mut self, path: &str, value: &Value, max: Duration) -> Option<()> {
        let fields = [&[MEDIAN][..], &TAILS.map(|(name, _)| name)].concat();
        let map = self.check_object(path, value, &fields)?;
        // The conversion would hide an unknown field.
        if map.keys().any(|name| !fields.contains(&name.as_str())) {
            return None;
        }
        let mut tails = TAILS.into_iter().filter(|(name, _)| map.contains_key(*name));
        let (Some(median), Some((name, z_score)), None) = (map.get(MEDIAN), tails.next(), tails.next())
        else {
            let message = ProblemMessage::new("problem-percentiles", &[("name", MEDIAN)]);
            self.report("conflict", path, message, &format_list(&fields[1..]));
            return None;
        };
        let median = self.check_duration(&field_path(path, MEDIAN), median, Duration::from_nanos(1), max)?;
        let tail = self.check_duration(&field_path(path, name), &value[name], median, max)?;
        let sigma = libm::log(tail.as_secs_f64() / median.as_secs_f64()) / z_score;
        let fitted = Distribution::LogNormal { median, sigma: (sigma * 1e4).round() / 1e4 };
        let fitted = self.convert(path, value, Some(to_value(&fitted)), distribution::ACCEPTED);
        self.check_distribution(path, &fitted, max);
        Some(())
    }

    fn check_quantiles(&mut self, path: &str, value: &Value, max: Duration) {
        let mut previous = Duration::ZERO;
        for (index, value) in self.check_list(path, value, 2, limits::QUANTILES).iter().enumerate() {
            let path = format!("{path}[{index}]");
            let Some(quantile) = self.check_duration(&path, value, Duration::ZERO, max) else { continue };
            if quantile < previous {
                self.report("conflict", &path, "problem-falls", &format!("{previous} or more"));
            }
            previous = quantile;
        }
    }

    fn check_mixture_parts(&mut self, path: &str, value: &Value, max: Duration) {
        for (index, part) in self.check_list(path, value, 1, limits::MIXTURE_PARTS).iter().enumerate() {
            let path = format!("{path}[{index}]");
            let Some(map) = self.check_object(&path, part, &field_names::<distribution::MixturePart>())
            else {
                continue;
            };
            if let Some(weight) = self.require(&path, map, "weight", "a number above 0") {
                self.check_quantity(&field_path(&path, "weight"), weight, Unit::Ratio, 1e-9, 1e9);
            }
            if let Some(component) = self.require(&path, map, "of", distribution::ACCEPTED) {
                self.check_distribution(&field_path(&path, "of"), component, max);
            }
        }
    }
}
