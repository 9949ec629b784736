//! Validates the sections that control presentation: `view` and `moments`.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::format::{as_strs, field_path};
use super::validator::Validator;
use crate::document::{Cursor, TraceHash, View};
use crate::moment::Moment;
use crate::record::field_names;
use crate::{Duration, limits};
use serde_json::Value;

/// JavaScript cannot represent all larger integers exactly.
const MAX_EXACT_INTEGER: i64 = 1 << 53;

impl Validator<'_> {
    pub(super) fn check_view(&mut self, value: &Value, branch_names: &[String]) {
        let Some(map) = self.check_object("view", value, &field_names::<View>()) else { return };
        let cursor = map
            .get("cursor")
            .and_then(|value| self.check_object("view.cursor", value, &field_names::<Cursor>()));
        if let Some(cursor) = cursor {
            if let Some(time) = self.require("view.cursor", cursor, "time", crate::duration::ACCEPTED) {
                self.check_time("view.cursor.time", time);
            }
            if let Some(events) = cursor.get("events") {
                self.check_integer("view.cursor.events", events, 0, MAX_EXACT_INTEGER);
            }
        }
        for (name, path) in [("reached", "view.reached"), ("window", "view.window")] {
            if let Some(value) = map.get(name) {
                self.check_time(path, value);
            }
        }
        if let Some(value) = map.get("branch") {
            self.check_one_of("view.branch", value, "problem-a-branch", &as_strs(branch_names));
        }
        if let Some(value) = map.get("selection") {
            self.check_string("view.selection", value, limits::TEXT_CHARS);
        }
        if let Some(value) = map.get("trace_hash")
            && value.as_str().and_then(TraceHash::parse).is_none()
        {
            self.report_wrong_type("view.trace_hash", value, "8 lowercase hexadecimal digits");
        }
        if let Some(value) = map.get("speed") {
            self.check_number("view.speed", value, 1e-6, 1e6);
        }
        if let Some(value) = map.get("compare") {
            self.check_bool("view.compare", value);
        }
        if let Some(value) = map.get("breakpoints") {
            self.check_breakpoints(value);
        }
        if let Some(value) = map.get("step") {
            self.check_integer("view.step", value, 1, limits::LESSON_STEPS as i64);
        }
        if let Some(value) = map.get("story") {
            self.check_name("view.story", value);
        }
    }

    // Not inlined: browsers compile a whole WebAssembly function on its first call, and many documents
    // have no breakpoints.
    #[inline(never)]
    fn check_breakpoints(&mut self, value: &Value) {
        let breakpoints = self.check_list("view.breakpoints", value, 0, limits::BREAKPOINTS);
        for (index, value) in breakpoints.iter().enumerate() {
            self.check_breakpoint(&format!("view.breakpoints[{index}]"), value);
        }
    }

    /// Checks that each moment has either a time or a condition, and that the times are in order.
    // Not inlined, for the same reason as `check_breakpoints`.
    #[inline(never)]
    pub(super) fn check_moments(&mut self, value: &Value) {
        let mut previous_time = Duration::ZERO;
        for (index, value) in self.check_list("moments", value, 0, limits::MOMENTS).iter().enumerate() {
            let path = format!("moments[{index}]");
            let Some(map) = self.check_object(&path, value, &field_names::<Moment>()) else { continue };
            let has_both_or_neither = map.contains_key("at") == map.contains_key("when");
            if has_both_or_neither {
                self.report("conflict", &path, "problem-when", "at or when");
            }
            if let Some(time) = map.get("at") {
                let path = field_path(&path, "at");
                let time = self.check_time(&path, time).unwrap_or(previous_time);
                if time < previous_time {
                    let accepted = format!("{previous_time} or later");
                    self.report("conflict", &path, "problem-order", &accepted);
                }
                previous_time = time;
            }
            if let Some(when) = map.get("when") {
                self.check_breakpoint(&field_path(&path, "when"), when);
            }
            if let Some(label) = map.get("label") {
                self.check_string(&field_path(&path, "label"), label, limits::LABEL_CHARS);
            }
            if let Some(text) = self.require(&path, map, "text", "a sentence") {
                self.check_string(&field_path(&path, "text"), text, limits::TEXT_CHARS);
            }
        }
    }
}
