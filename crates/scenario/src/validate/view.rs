//! Validates the `view` section.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::format::as_strs;
use super::validator::Validator;
use crate::document::{Cursor, TraceHash, View};
use crate::limits;
use crate::record::field_names;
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
        if let Some(value) = map.get("readable_names") {
            self.check_bool("view.readable_names", value);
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
}
