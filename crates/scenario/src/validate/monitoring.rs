//! Validates the `monitoring` field. The PromQL in its rules is parsed only when a run opens.

use super::ProblemMessage;
use super::format::field_path;
use super::validator::Validator;
use crate::monitoring::{
    AlertRule, FIELD, Monitoring, Panel, RESOLUTION, RuleGroup, TRUTHS, min_interval, rule_duration,
    scalar_text,
};
use crate::record::field_names;
use crate::{Duration, duration, limits};
use serde_json::Value;

impl Validator<'_> {
    #[inline(never)]
    pub(super) fn check_monitoring(&mut self, value: &Value, run_end: Duration) {
        if self.scope.refuses_monitoring {
            return self.report_unsupported_by_code(FIELD);
        }
        let Some(map) = self.check_object(FIELD, value, &field_names::<Monitoring>()) else { return };
        let lookup = |name: &str| Some((map.get(name)?, field_path(FIELD, name)));
        let mut check_duration = |name: &str, min, max| {
            lookup(name).and_then(|(value, path)| self.check_duration(&path, value, min, max))
        };
        let min_interval = min_interval(run_end);
        let interval = check_duration("scrape_interval", min_interval, limits::DURATION);
        check_duration(
            "scrape_timeout",
            RESOLUTION,
            interval.unwrap_or(Monitoring::default().scrape_interval),
        );
        check_duration("evaluation_interval", min_interval, limits::DURATION);
        check_duration("group_wait", Duration::ZERO, limits::DURATION);
        check_duration("group_interval", min_interval, limits::DURATION);
        if let Some((buckets, path)) = lookup("buckets") {
            let mut previous = Duration::ZERO;
            for (index, value) in self.check_list(&path, buckets, 1, limits::BUCKETS).iter().enumerate() {
                let path = format!("{path}[{index}]");
                let Some(bound) = self.check_time(&path, value) else { continue };
                if bound <= previous {
                    self.report("conflict", &path, "problem-bucket-order", &format!("more than {previous}"));
                }
                previous = bound;
            }
        }
        let mut rule_count = lookup("rules").map_or(0, |(rules, path)| self.check_rules(&path, rules));
        if let Some((groups, path)) = lookup("groups").filter(|(groups, _)| !groups.is_null()) {
            for (index, group) in self.check_list(&path, groups, 0, limits::LISTED_RULES).iter().enumerate() {
                rule_count += self.check_rule_group(&format!("{path}[{index}]"), group);
            }
            if rule_count > limits::LISTED_RULES {
                let message = ProblemMessage::new("problem-rule-count", &[("size", &rule_count.to_string())]);
                self.report(
                    "out_of_range",
                    &path,
                    message,
                    &format!("at most {} rules", limits::LISTED_RULES),
                );
            }
        }
        if let Some((panel, path)) = lookup("panel") {
            self.check_panel(&path, panel);
        }
    }

    /// Returns the number of the group's rules.
    fn check_rule_group(&mut self, path: &str, value: &Value) -> usize {
        let Some(map) = self.check_object(path, value, &field_names::<RuleGroup>()) else { return 0 };
        self.require(path, map, "name", "a name");
        let mut rule_count = 0;
        for (name, value) in map.iter().filter(|(_, value)| !value.is_null()) {
            let path = field_path(path, name);
            match name.as_str() {
                "name" => self.check_rule_text(&path, value),
                "interval" | "query_offset" => self.check_rule_duration(&path, value),
                "limit" => drop(self.check_integer(&path, value, i64::MIN, i64::MAX)),
                "labels" => self.check_rule_texts(&path, value),
                "rules" => rule_count = self.check_rules(&path, value),
                _ => {}
            }
        }
        rule_count
    }

    /// Returns the number of rules.
    fn check_rules(&mut self, path: &str, value: &Value) -> usize {
        let rules = self.check_list(path, value, 0, limits::LISTED_RULES);
        for (index, rule) in rules.iter().enumerate() {
            self.check_rule(&format!("{path}[{index}]"), rule);
        }
        rules.len()
    }

    fn check_rule(&mut self, path: &str, value: &Value) {
        let Some(map) = self.check_object(path, value, &field_names::<AlertRule>()) else { return };
        let is_named = |name: &str| map.get(name).is_some_and(|value| !value.is_null() && value != "");
        let records = is_named("record");
        if records == is_named("alert") {
            self.report("conflict", path, "problem-rule-kind", "a name in either \"alert\" or \"record\"");
        }
        self.require(path, map, "expr", "a PromQL expression");
        for (name, value) in map.iter().filter(|(_, value)| !value.is_null()) {
            let path = field_path(path, name);
            let is_empty = rule_duration(value) == Some(Duration::ZERO)
                || value.as_object().is_some_and(|map| map.is_empty());
            match name.as_str() {
                "for" | "keep_firing_for" | "annotations" if records && !is_empty => {
                    self.report("conflict", &path, "problem-alert-field", "");
                }
                "alert" | "record" | "expr" => self.check_rule_text(&path, value),
                "for" | "keep_firing_for" => self.check_rule_duration(&path, value),
                "labels" | "annotations" => self.check_rule_texts(&path, value),
                _ => {}
            }
        }
    }

    fn check_rule_duration(&mut self, path: &str, value: &Value) {
        if rule_duration(value).is_none() {
            self.report_wrong_type(path, value, duration::ACCEPTED);
        }
    }

    /// Checks that the value is text, or a number or Boolean that stands for it.
    fn check_rule_text(&mut self, path: &str, value: &Value) {
        if value.is_string() || scalar_text(value).is_none() {
            self.check_string(path, value, limits::RULE_CHARS);
        }
    }

    fn check_rule_texts(&mut self, path: &str, value: &Value) {
        let has_labels = path.ends_with("labels");
        for (name, value) in self.check_map(path, value).into_iter().flatten() {
            let path = field_path(path, name);
            if name.is_empty() || has_labels && name == "__name__" {
                self.report("conflict", &path, "problem-label-name", "");
            }
            self.check_rule_text(&path, value);
        }
    }

    fn check_panel(&mut self, path: &str, value: &Value) {
        for (name, value) in self.check_object(path, value, &field_names::<Panel>()).into_iter().flatten() {
            let path = field_path(path, name);
            match name.as_str() {
                "query" => drop(self.check_string(&path, value, limits::TEXT_CHARS)),
                "step" => drop(self.check_duration(&path, value, RESOLUTION, limits::DURATION)),
                "truth" => drop(self.check_one_of(&path, value, "problem-a-true-series", &TRUTHS)),
                "variables" => self.check_rule_texts(&path, value),
                _ => {}
            }
        }
    }
}
