//! Deprecated aliases for renamed items, which keep code written for earlier releases compiling.
//!
//! Each submodule is glob-imported into the module of the same name, and `root` into the crate root.

use crate::record::{Field, ReadError};
use crate::{NodeNames, Params, Scenario};
use serde_json::Value;

pub mod root {
    #[doc(hidden)]
    #[deprecated = "use `url_params`"]
    pub mod address {
        pub use crate::url_params::*;

        #[doc(hidden)]
        #[deprecated = "use `UrlTarget`"]
        pub use crate::url_params::UrlTarget as Asked;

        #[doc(hidden)]
        #[deprecated = "use `target`"]
        pub fn asked(address: &str) -> UrlTarget {
            target(address)
        }
    }

    #[doc(hidden)]
    #[deprecated = "use `MixturePart`"]
    pub type Part = crate::distribution::MixturePart;

    #[doc(hidden)]
    #[deprecated = "use `BrokenLinkKind`"]
    pub use crate::link::BrokenLinkKind as Broken;

    #[doc(hidden)]
    #[deprecated = "use `NodeNames`"]
    pub type NodeSpace = crate::names::NodeNames;

    #[doc(hidden)]
    #[deprecated = "use `ProblemMessage`"]
    pub type Sentence = crate::validate::ProblemMessage;
}

pub mod breakpoint {
    #[doc(hidden)]
    #[deprecated = "use `TRIGGERS`"]
    pub const PLACES: [&str; 7] = crate::breakpoint::TRIGGERS;
}

pub mod distribution {
    #[doc(hidden)]
    #[deprecated = "use `MixturePart`"]
    pub type Part = crate::distribution::MixturePart;
}

pub mod topology {
    #[doc(hidden)]
    #[deprecated = "use `MessageLatencies`"]
    pub type Messages = crate::topology::MessageLatencies;
}

pub mod document {
    #[doc(hidden)]
    #[deprecated = "use `MessageLatencies`"]
    pub type Messages = crate::document::MessageLatencies;
}

pub mod json {
    #[doc(hidden)]
    #[deprecated = "use `to_strict`"]
    pub fn strict(text: &str) -> String {
        crate::json::to_strict(text)
    }

    #[doc(hidden)]
    #[deprecated = "use `is_too_deep`"]
    pub fn too_deep(error: &serde_json::Error) -> bool {
        crate::json::is_too_deep(error)
    }

    #[doc(hidden)]
    #[deprecated = "use `compact`"]
    pub fn line(value: &serde_json::Value) -> String {
        crate::json::compact(value)
    }

    #[doc(hidden)]
    #[deprecated = "use `parse_number`"]
    pub fn number(text: &str) -> Option<f64> {
        crate::json::parse_number(text)
    }
}

pub mod lesson {
    use serde_json::{Map, Value};

    #[doc(hidden)]
    #[deprecated = "use `BUILTIN_TOOLS`"]
    pub const HANDS: [&str; 3] = crate::lesson::BUILTIN_TOOLS;

    #[doc(hidden)]
    #[deprecated = "use `RUN_FIELDS`"]
    pub const RUN: [&str; 9] = crate::lesson::RUN_FIELDS;

    #[doc(hidden)]
    #[deprecated = "use `is_interactive`"]
    pub fn is_played(lesson: &Value) -> bool {
        crate::lesson::is_interactive(lesson)
    }

    #[doc(hidden)]
    #[deprecated = "use `from_scenario`"]
    pub fn lesson(scenario: &crate::Scenario) -> Option<crate::lesson::Lesson> {
        crate::lesson::from_scenario(scenario)
    }

    #[doc(hidden)]
    #[deprecated = "use `step_document`"]
    pub fn run(document: &Map<String, Value>, run: &Map<String, Value>) -> Map<String, Value> {
        crate::lesson::step_document(document, run)
    }
}

pub mod limits {
    use crate::Duration;
    use crate::limits::DURATION;

    #[doc(hidden)]
    #[deprecated = "use `RunLimits::max_duration`"]
    pub const LONG_DURATION: Duration = Duration(100 * DURATION.0);

    #[doc(hidden)]
    #[deprecated = "use `RunLimits::default_duration`"]
    pub const SLOW_SYSTEM_DEFAULT_DURATION: Duration = DURATION;

    #[doc(hidden)]
    #[deprecated = "use `LazyAlgorithm::limits`"]
    pub fn is_slow_system(algorithm: &str) -> bool {
        algorithm == "bitcoin"
    }

    #[doc(hidden)]
    #[deprecated = "use `LazyAlgorithm::limits`"]
    pub fn allows_clients(algorithm: &str) -> bool {
        !["bitcoin", "flink", "spark"].contains(&algorithm)
    }

    #[doc(hidden)]
    #[deprecated = "use `LazyAlgorithm::limits`"]
    #[allow(deprecated)]
    pub fn max_duration(algorithm: &str) -> Duration {
        if is_slow_system(algorithm) { LONG_DURATION } else { DURATION }
    }

    #[doc(hidden)]
    #[deprecated = "use `TRANSACTION_STEPS`"]
    pub const STEPS: usize = crate::limits::TRANSACTION_STEPS;

    #[doc(hidden)]
    #[deprecated = "use `BREAKPOINT_THRESHOLD`"]
    pub const BREAK_LIMIT: f64 = crate::limits::BREAKPOINT_THRESHOLD;
}

pub mod link {
    #[doc(hidden)]
    #[deprecated = "use `BrokenLinkKind`"]
    pub use crate::link::BrokenLinkKind as Broken;

    #[doc(hidden)]
    #[deprecated = "use `extract_json`"]
    pub fn json(link: &str) -> Result<Option<String>, crate::BrokenLink> {
        crate::link::extract_json(link)
    }
}

pub mod names {
    #[doc(hidden)]
    #[deprecated = "use `NodeNames`"]
    pub type NodeSpace = crate::names::NodeNames;
}

pub mod record {
    #[doc(hidden)]
    #[deprecated = "use `FieldVisitor`"]
    pub type Port<'v> = crate::record::FieldVisitor<'v>;

    #[doc(hidden)]
    #[deprecated = "use `ReadError`"]
    pub type Unread = crate::record::ReadError;
}

pub mod validate {
    #[doc(hidden)]
    #[deprecated = "use `ProblemMessage`"]
    pub type Sentence = crate::validate::ProblemMessage;

    #[doc(hidden)]
    #[deprecated = "use `NOUN_ARG`"]
    pub const WHAT: &str = crate::validate::NOUN_ARG;
}

impl crate::PatternDecl {
    #[doc(hidden)]
    #[deprecated = "use `offered_id`"]
    pub fn standing_for<'a>(&'a self, algorithm: &'a str) -> &'a str {
        self.offered_id(algorithm)
    }
}

impl crate::AlgorithmDecl {
    #[doc(hidden)]
    #[deprecated = "use `all_node_names`"]
    pub fn node_space(&self, scenario: &Scenario) -> NodeNames {
        self.all_node_names(scenario)
    }

    #[doc(hidden)]
    #[deprecated = "use `node_ranges`"]
    pub fn ranges(&self, nodes: Option<u32>, params: &Params) -> Vec<(String, u32)> {
        self.node_ranges(nodes, params)
    }
}

impl crate::ParamDecl {
    #[doc(hidden)]
    #[deprecated = "use `values_equal`"]
    pub fn same(&self, one: &Value, other: &Value) -> bool {
        self.values_equal(one, other)
    }
}

impl crate::View {
    #[doc(hidden)]
    #[deprecated = "use `clear_cursor`"]
    pub fn leave_moment(&mut self) {
        self.clear_cursor();
    }
}

impl crate::Scenario {
    #[doc(hidden)]
    #[deprecated = "use `retain_message_latencies`"]
    pub fn keep_messages(&mut self, known: &[&str]) {
        self.retain_message_latencies(known);
    }
}

impl crate::NodeNames {
    #[doc(hidden)]
    #[deprecated = "use `is_initial`"]
    pub fn initial(&self, name: &str) -> bool {
        self.is_initial(name)
    }
}

impl crate::ProblemMessage {
    #[doc(hidden)]
    #[deprecated = "use `verbatim`"]
    pub fn other(text: &str) -> Self {
        Self::verbatim(text)
    }
}

impl<'v> crate::record::FieldVisitor<'v> {
    #[doc(hidden)]
    #[deprecated = "use `required`"]
    pub fn need(&mut self, name: &'static str, field: &mut dyn Field) {
        self.required(name, field);
    }

    #[doc(hidden)]
    #[deprecated = "use `always`"]
    pub fn pass(&mut self, name: &'static str, field: &mut dyn Field) {
        self.always(name, field);
    }

    #[doc(hidden)]
    #[deprecated = "use `optional`"]
    pub fn may(&mut self, name: &'static str, field: &mut dyn Field) {
        self.optional(name, field);
    }

    #[doc(hidden)]
    #[deprecated = "use `with_default`"]
    pub fn or(&mut self, name: &'static str, field: &mut dyn Field, default: &mut dyn Field) {
        self.with_default(name, field, default);
    }

    #[doc(hidden)]
    #[deprecated = "use `fail`"]
    pub fn refuse(&mut self, name: &'static str, error: ReadError) {
        self.fail(name, error);
    }

    #[doc(hidden)]
    #[deprecated = "use `flatten`"]
    pub fn rest(&mut self, params: &mut Params) {
        self.flatten(params);
    }

    #[doc(hidden)]
    #[deprecated = "use `input`"]
    pub fn given(&mut self, name: &'static str) -> Option<&'v Value> {
        self.input(name)
    }
}
