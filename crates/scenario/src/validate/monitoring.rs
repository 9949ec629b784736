//! Validates the `monitoring` field. The PromQL in its rules is parsed only when a run opens.

use super::format::field_path;
use super::validator::Validator;
use crate::monitoring::{AlertRule, FIELD, Monitoring, Panel, TRUTHS};
use crate::record::field_names;
use crate::{Duration, limits};
use serde_json::Value;

/// Prometheus's timestamps are in milliseconds.
const RESOLUTION: Duration = Duration::from_millis(1);

impl Validator<'_> {
    #[inline(never)]
    pub(super) fn check_monitoring(&mut self, value: &Value, run_end: Duration) {
        if self.runs_code() {
            return self.report_unsupported_by_code(FIELD);
        }
        let Some(map) = self.check_object(FIELD, value, &field_names::<Monitoring>()) else { return };
        let lookup = |name: &str| Some((map.get(name)?, field_path(FIELD, name)));
        let mut check_duration = |name: &str, min, max| {
            lookup(name).and_then(|(value, path)| self.check_duration(&path, value, min, max))
        };
        let min_interval = Duration::from_millis(run_end.0.div_ceil(limits::SCRAPES * RESOLUTION.0));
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
        if let Some((rules, path)) = lookup("rules") {
            for (index, rule) in self.check_list(&path, rules, 0, limits::RULES).iter().enumerate() {
                self.check_rule(&format!("{path}[{index}]"), rule);
            }
        }
        if let Some((panel, path)) = lookup("panel") {
            self.check_panel(&path, panel);
        }
    }

    fn check_rule(&mut self, path: &str, value: &Value) {
        let Some(map) = self.check_object(path, value, &field_names::<AlertRule>()) else { return };
        let records = map.contains_key("record");
        if records == map.contains_key("alert") || (records && map.contains_key("for")) {
            self.report(
                "conflict",
                path,
                "problem-rule-kind",
                "\"alert\" with an optional \"for\", or \"record\"",
            );
        }
        self.require(path, map, "expr", "a PromQL expression");
        for (name, value) in map {
            let path = field_path(path, name);
            match name.as_str() {
                "alert" | "record" => drop(self.check_name(&path, value)),
                "expr" => drop(self.check_string(&path, value, limits::TEXT_CHARS)),
                "for" => drop(self.check_time(&path, value)),
                _ => {}
            }
        }
    }

    fn check_panel(&mut self, path: &str, value: &Value) {
        for (name, value) in self.check_object(path, value, &field_names::<Panel>()).into_iter().flatten() {
            let path = field_path(path, name);
            match name.as_str() {
                "query" => drop(self.check_string(&path, value, limits::TEXT_CHARS)),
                "step" => drop(self.check_duration(&path, value, RESOLUTION, limits::DURATION)),
                "truth" => drop(self.check_one_of(&path, value, "problem-a-true-series", &TRUTHS)),
                _ => {}
            }
        }
    }
}
