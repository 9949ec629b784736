//! Validates breakpoint conditions, which appear in `view`, in story moments and in lesson goals.
//!
//! These methods follow the conventions of [`Validator`]: `report` takes an error code, a path, a message
//! id (`problem-…`) and a description of the accepted values, and `require` reports a missing field.

use super::ProblemMessage;
use super::format::{field_path, format_list};
use super::validator::Validator;
use crate::breakpoint::{self, BreakpointSpec};
use crate::record::field_names;
use crate::units::Unit;
use crate::{Duration, limits};
use serde_json::{Map, Value};

impl Validator<'_> {
    /// Checks that a breakpoint has exactly one *trigger* (the field that selects its type, such as `at` or
    /// `metric`), and that all its fields are valid.
    pub(super) fn check_breakpoint(&mut self, path: &str, value: &Value) {
        let Some(map) = self.check_object(path, value, &field_names::<BreakpointSpec>()) else { return };
        let mut triggers = breakpoint::TRIGGERS.into_iter().filter(|trigger| map.contains_key(*trigger));
        let (Some(trigger), None) = (triggers.next(), triggers.next()) else {
            let accepted = format!("one of {}", format_list(&breakpoint::TRIGGERS));
            return self.report("conflict", path, "problem-places", &accepted);
        };
        self.check_companion_fields(path, map, trigger);
        // Returns the value and the path of a field, if it is present.
        let lookup = |name: &str| Some((map.get(name)?, field_path(path, name)));
        if let Some((value, path)) = lookup("at") {
            self.check_duration(&path, value, Duration::from_nanos(1), self.scope.limits.max_duration);
        }
        if let Some((value, path)) = lookup("event") {
            self.check_one_of(&path, value, "problem-an-event", &breakpoint::EVENTS);
        }
        for (value, path) in ["message", "metric", "fact"].into_iter().filter_map(lookup) {
            self.check_name(&path, value);
        }
        for (value, path) in ["above", "below"].into_iter().filter_map(lookup) {
            self.check_number(&path, value, -limits::BREAKPOINT_THRESHOLD, limits::BREAKPOINT_THRESHOLD);
        }
        if let Some((value, path)) = lookup("becomes") {
            self.check_string(&path, value, limits::TEXT_CHARS);
        }
        if let Some((value, path)) = lookup("node") {
            self.check_node(&path, value);
        }
        if let Some((value, path)) = lookup("promise") {
            self.check_promise(&path, value);
        }
        if let Some((value, path)) = lookup("is") {
            self.check_one_of(&path, value, "problem-a-grade", &breakpoint::GRADES);
        }
        if let Some((value, path)) = lookup("answered") {
            self.check_quantity(&path, value, Unit::Ratio, 0.0, 1.0);
        }
        if let Some((value, path)) = lookup("within") {
            self.check_duration(&path, value, Duration::from_nanos(1), self.scope.limits.max_duration);
        }
        if let Some((value, path)) = lookup("off") {
            self.check_bool(&path, value);
        }
    }

    /// Checks that the trigger has the fields that it requires, and none that belong to other triggers.
    fn check_companion_fields(&mut self, path: &str, map: &Map<String, Value>, trigger: &str) {
        for name in ["node", "above", "below", "becomes", "is", "within"] {
            let companion = breakpoint::COMPANIONS
                .iter()
                .find(|companion| companion.trigger == trigger && companion.field == name);
            let is_present = map.contains_key(name);
            match companion {
                Some(companion) if companion.required && !is_present => {
                    let message = ProblemMessage::new("problem-needs", &[("name", trigger)]);
                    let accepted = if name == "within" { crate::duration::ACCEPTED } else { "a string" };
                    self.report("missing", &field_path(path, name), message, accepted);
                }
                None if is_present => {
                    let message = ProblemMessage::new("problem-alone", &[("name", trigger)]);
                    let accepted = format!("no \"{name}\" field");
                    self.report("conflict", &field_path(path, name), message, &accepted);
                }
                _ => {}
            }
        }
        // A metric needs exactly one threshold.
        if trigger == "metric" && map.contains_key("above") == map.contains_key("below") {
            self.report("conflict", path, "problem-one-way", "either \"above\" or \"below\"");
        }
    }
}
