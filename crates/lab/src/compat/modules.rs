//! The modules of the released version, which all sat at the crate root.

#[deprecated = "use `check::explain`"]
#[doc(hidden)]
pub mod around {
    pub use crate::check::explain::*;

    #[deprecated = "use `WitnessContext`"]
    #[doc(hidden)]
    pub type Around = crate::check::explain::WitnessContext;

    #[deprecated = "use `OperationBar`"]
    #[doc(hidden)]
    pub type Bar = crate::check::explain::OperationBar;
}

#[deprecated = "use `run::branches`"]
#[doc(hidden)]
pub mod branches {
    pub use crate::run::branches::*;

    #[deprecated = "use `branch_scenario`"]
    #[doc(hidden)]
    pub fn branch_of(
        scenario: &netsplit_scenario::Scenario,
        name: &str,
    ) -> Option<netsplit_scenario::Scenario> {
        crate::run::branches::branch_scenario(scenario, name)
    }
}

#[deprecated = "use `run::breakpoints`"]
#[doc(hidden)]
pub mod breakpoints {
    pub use crate::present::breakpoint_choices::{
        fact_choices, fact_label, metric_choices, promise_choices, promise_outcome_label,
    };
    pub use crate::run::breakpoints::*;

    #[deprecated = "use `COMMON_METRICS`"]
    #[doc(hidden)]
    pub const NUMBERS: [&str; 5] = crate::run::breakpoints::COMMON_METRICS;

    #[deprecated = "use `StopCondition`"]
    #[doc(hidden)]
    pub use crate::run::breakpoints::StopCondition as Break;

    #[deprecated = "use `to_spec`"]
    #[doc(hidden)]
    pub fn spec(
        x: &crate::Experiment,
        point: &crate::run::breakpoints::Breakpoint,
    ) -> Option<netsplit_scenario::BreakpointSpec> {
        crate::run::breakpoints::to_spec(x, point)
    }

    #[deprecated = "use `from_specs`"]
    #[doc(hidden)]
    pub fn of_specs(
        x: &crate::Experiment,
        all: &[netsplit_scenario::BreakpointSpec],
    ) -> Vec<crate::run::breakpoints::Breakpoint> {
        crate::run::breakpoints::from_specs(x, all)
    }

    #[deprecated = "use `metric_choices`"]
    #[doc(hidden)]
    pub fn metrics(x: &crate::Experiment) -> Vec<(String, String)> {
        crate::present::breakpoint_choices::metric_choices(x)
    }

    #[deprecated = "use `promise_outcome_label`"]
    #[doc(hidden)]
    pub fn outcome(x: &crate::Experiment, promise: &str, grade: &str) -> String {
        crate::present::breakpoint_choices::promise_outcome_label(x, promise, grade)
    }

    #[deprecated = "use `promise_choices`"]
    #[doc(hidden)]
    pub fn promises(x: &crate::Experiment) -> Vec<(String, String)> {
        crate::present::breakpoint_choices::promise_choices(x)
    }

    #[deprecated = "use `fact_label`"]
    #[doc(hidden)]
    pub fn fact_name(label: &str) -> String {
        crate::present::breakpoint_choices::fact_label(label)
    }

    #[deprecated = "use `fact_choices`"]
    #[doc(hidden)]
    pub fn facts(x: &crate::Experiment, node: u32) -> Vec<(String, String)> {
        crate::present::breakpoint_choices::fact_choices(x, node)
    }
}

#[deprecated = "use `i18n::labels`"]
#[doc(hidden)]
pub mod called {
    pub use crate::i18n::labels::*;

    #[deprecated = "use `system_name`"]
    #[doc(hidden)]
    pub fn name(algorithm: &netsplit_protocols::registry::Algorithm) -> String {
        crate::i18n::labels::system_name(algorithm)
    }

    #[deprecated = "use `system_summary`"]
    #[doc(hidden)]
    pub fn summary(algorithm: &netsplit_protocols::registry::Algorithm) -> String {
        crate::i18n::labels::system_summary(algorithm)
    }

    #[deprecated = "use `param_help`"]
    #[doc(hidden)]
    pub fn help(
        algorithm: &netsplit_protocols::registry::Algorithm,
        param: &netsplit_sim::declare::Param,
    ) -> String {
        crate::i18n::labels::param_help(algorithm, param)
    }

    #[deprecated = "use `param_unit`"]
    #[doc(hidden)]
    pub fn unit(
        algorithm: &netsplit_protocols::registry::Algorithm,
        param: &netsplit_sim::declare::Param,
    ) -> String {
        crate::i18n::labels::param_unit(algorithm, param)
    }

    #[deprecated = "use `param_group`"]
    #[doc(hidden)]
    pub fn group(
        algorithm: &netsplit_protocols::registry::Algorithm,
        param: &netsplit_sim::declare::Param,
    ) -> String {
        crate::i18n::labels::param_group(algorithm, param)
    }

    #[deprecated = "use `param_option`"]
    #[doc(hidden)]
    pub fn option(
        algorithm: &netsplit_protocols::registry::Algorithm,
        param: &netsplit_sim::declare::Param,
        id_and_label: (&str, &str),
    ) -> String {
        crate::i18n::labels::param_option(algorithm, param, id_and_label)
    }

    #[deprecated = "use `message_by_index`"]
    #[doc(hidden)]
    pub fn message_at(algorithm: &netsplit_protocols::registry::Algorithm, kind: u8) -> String {
        crate::i18n::labels::message_by_index(algorithm, kind)
    }

    #[deprecated = "use `promise_outcome`"]
    #[doc(hidden)]
    pub fn outcome(
        algorithm: &netsplit_protocols::registry::Algorithm,
        promise: &str,
        holds: bool,
    ) -> Option<String> {
        crate::i18n::labels::promise_outcome(algorithm, promise, holds)
    }
}

#[deprecated = "use `batch::cap`"]
#[doc(hidden)]
pub mod cap {
    pub use crate::batch::cap::*;

    #[deprecated = "use `PartitionCost`"]
    #[doc(hidden)]
    pub type Cut = crate::batch::cap::PartitionCost;

    #[deprecated = "use `FaultFreeStats`"]
    #[doc(hidden)]
    pub type Calm = crate::batch::cap::FaultFreeStats;

    #[deprecated = "use `Measurement`"]
    #[doc(hidden)]
    pub type Measured = crate::batch::cap::Measurement;

    #[deprecated = "use `CapAnalysis`"]
    #[doc(hidden)]
    pub type Cap = crate::batch::cap::CapAnalysis;
}

#[deprecated = "use `present::causality`"]
#[doc(hidden)]
pub mod causes {
    pub use crate::present::causality::*;

    #[deprecated = "use `MAX_CHAIN_STEPS`"]
    #[doc(hidden)]
    pub const STEPS: usize = crate::present::causality::MAX_CHAIN_STEPS;

    #[deprecated = "use `DEFAULT_LOOKBACK_EVENTS`"]
    #[doc(hidden)]
    pub const NEAR: u64 = crate::present::causality::DEFAULT_LOOKBACK_EVENTS;

    #[deprecated = "use `CausalStep`"]
    #[doc(hidden)]
    pub type Step = crate::present::causality::CausalStep;

    #[deprecated = "use `CausalPast`"]
    #[doc(hidden)]
    pub type Past = crate::present::causality::CausalPast;

    #[deprecated = "use `causal_past`"]
    #[doc(hidden)]
    pub fn past(
        x: &crate::Experiment,
        event: u64,
        from: u64,
    ) -> Option<crate::present::causality::CausalPast> {
        crate::present::causality::causal_past(x, event, from)
    }

    #[deprecated = "use `causal_chain`"]
    #[doc(hidden)]
    pub fn chain(
        x: &crate::Experiment,
        event: u64,
        most: usize,
    ) -> Vec<crate::present::causality::CausalStep> {
        crate::present::causality::causal_chain(x, event, most)
    }
}

#[deprecated = "use `present::node_diff`"]
#[doc(hidden)]
pub mod changes {
    pub use crate::present::node_diff::*;

    #[deprecated = "use `NodeDiff`"]
    #[doc(hidden)]
    pub type Changed = crate::present::node_diff::NodeDiff;

    #[deprecated = "use `FieldChange`"]
    #[doc(hidden)]
    pub type Change = crate::present::node_diff::FieldChange;

    #[deprecated = "use `last_node_diff`"]
    #[doc(hidden)]
    pub fn changed(x: &mut crate::Experiment, node: u32) -> Option<crate::present::node_diff::NodeDiff> {
        crate::present::node_diff::last_node_diff(x, node)
    }
}

#[deprecated = "use `batch::compare`"]
#[doc(hidden)]
pub mod compare {
    pub use crate::batch::compare::*;
    pub use crate::run::branches::compared_scenario;

    #[deprecated = "use `Comparison`"]
    #[doc(hidden)]
    pub type Both<'a> = crate::batch::compare::Comparison<'a>;

    #[deprecated = "use `MetricComparison`"]
    #[doc(hidden)]
    pub type Row = crate::batch::compare::MetricComparison;

    #[deprecated = "use `VerdictComparison`"]
    #[doc(hidden)]
    pub type Verdicts = crate::batch::compare::VerdictComparison;

    #[deprecated = "use `LatencyCurve`"]
    #[doc(hidden)]
    pub type Curve = crate::batch::compare::LatencyCurve;

    #[deprecated = "use `compared_scenario`"]
    #[doc(hidden)]
    pub fn other(
        scenario: &netsplit_scenario::Scenario,
    ) -> Result<netsplit_scenario::Scenario, netsplit_scenario::Problems> {
        crate::run::branches::compared_scenario(scenario)
    }

    #[deprecated = "use `default_titles`"]
    #[doc(hidden)]
    pub fn titles(a: &crate::Experiment, b: &crate::Experiment) -> (String, String) {
        crate::batch::compare::default_titles(a, b)
    }

    #[deprecated = "use `describe_divergence`"]
    #[doc(hidden)]
    pub fn sentence(divergence: &crate::batch::compare::Divergence) -> String {
        crate::batch::compare::describe_divergence(divergence)
    }
}

#[deprecated = "use `catalog::declarations`"]
#[doc(hidden)]
pub mod declared {
    pub use crate::catalog::declarations::*;
    pub use crate::catalog::defaults::{default_scenario, default_transport, hues_are_shards};
    pub use crate::catalog::params::{quantiles, resolve_settings, to_sim_distribution};

    #[deprecated = "use `PROMISE_FUNCTIONS`"]
    #[doc(hidden)]
    pub use crate::catalog::declarations::PROMISE_FUNCTIONS as ASKED;

    #[deprecated = "use `owned_catalog`"]
    #[doc(hidden)]
    pub fn catalogue() -> netsplit_scenario::catalogue::Catalogue {
        crate::catalog::declarations::owned_catalog()
    }

    #[deprecated = "use `catalog`"]
    #[doc(hidden)]
    pub fn shared() -> &'static netsplit_scenario::catalogue::Catalogue {
        crate::catalog::declarations::catalog()
    }

    #[deprecated = "use `default_transport`"]
    #[doc(hidden)]
    pub fn transport(algorithm: &netsplit_protocols::registry::Algorithm) -> netsplit_scenario::Transport {
        crate::catalog::defaults::default_transport(algorithm)
    }

    #[deprecated = "use `resolve_settings`"]
    #[doc(hidden)]
    pub fn settings(
        table: &[netsplit_sim::declare::Param],
        layers: &[&netsplit_scenario::Params],
    ) -> netsplit_sim::declare::Settings {
        crate::catalog::params::resolve_settings(table, layers)
    }

    #[deprecated = "use `to_sim_distribution`"]
    #[doc(hidden)]
    pub fn distribution(law: &netsplit_scenario::Distribution) -> netsplit_sim::distribution::Distribution {
        crate::catalog::params::to_sim_distribution(law)
    }
}

#[deprecated = "use `run::branches::diff`"]
#[doc(hidden)]
pub mod differs {
    pub use crate::run::branches::diff::*;

    #[deprecated = "use `describe_edit`"]
    #[doc(hidden)]
    pub fn step(before: &netsplit_scenario::Scenario, after: &netsplit_scenario::Scenario) -> String {
        crate::run::branches::diff::describe_edit(before, after)
    }
}

#[deprecated = "use `run::experiment`"]
#[doc(hidden)]
pub mod experiment {
    pub use crate::present::share::link;
    pub use crate::run::experiment::*;
}

#[deprecated = "use `present::export`"]
#[doc(hidden)]
pub mod export {
    pub use crate::present::export::*;
}

#[deprecated = "use `teach::first_screen`"]
#[doc(hidden)]
pub mod first {
    pub use crate::teach::first_screen::*;

    #[deprecated = "use `FirstScreen`"]
    #[doc(hidden)]
    pub type First = crate::teach::first_screen::FirstScreen;
}

#[deprecated = "use `present::frame`"]
#[doc(hidden)]
pub mod frame {
    pub use crate::present::charts::{AmountLane, Band, Chart, Plot};
    pub use crate::present::event_log::{LogEntry, LogPage};
    pub use crate::present::frame::*;
    pub use crate::run::timeline::FaultBlock;

    #[deprecated = "use `ShardingFrame`"]
    #[doc(hidden)]
    pub type SplitFrame = crate::present::frame::ShardingFrame;

    #[deprecated = "use `UnsafeWritesFrame`"]
    #[doc(hidden)]
    pub type ToldFrame = crate::present::frame::UnsafeWritesFrame;

    #[deprecated = "use `NodeInternals`"]
    #[doc(hidden)]
    pub type Inside = crate::present::frame::NodeInternals;

    #[deprecated = "use `Incarnation`"]
    #[doc(hidden)]
    pub type Life = crate::present::frame::Incarnation;

    #[deprecated = "use `LegendEntry`"]
    #[doc(hidden)]
    pub type Legend = crate::present::frame::LegendEntry;

    #[deprecated = "use `AmountLane`"]
    #[doc(hidden)]
    pub type Amounts = crate::present::charts::AmountLane;
}

#[deprecated = "use `catalog::no_op_faults`"]
#[doc(hidden)]
pub mod idle {
    pub use crate::catalog::no_op_faults::*;

    #[deprecated = "use `no_op_reason`"]
    #[doc(hidden)]
    pub fn idle(scenario: &netsplit_scenario::Scenario, kind: &str) -> Option<String> {
        crate::catalog::no_op_faults::no_op_reason(scenario, kind)
    }

    #[deprecated = "use `check_membership_changes`"]
    #[doc(hidden)]
    pub fn membership(algorithm: &netsplit_scenario::catalogue::AlgorithmDecl) -> Result<(), String> {
        crate::catalog::no_op_faults::check_membership_changes(algorithm)
    }
}

#[deprecated = "use `check::promises`"]
#[doc(hidden)]
pub mod judges {
    pub use crate::check::invariants::InvariantViolation;
    pub use crate::check::promises::*;

    #[deprecated = "use `DEFAULT_STEP_BUDGET`"]
    #[doc(hidden)]
    pub const BUDGET: u64 = crate::check::promises::DEFAULT_STEP_BUDGET;

    #[deprecated = "use `InvariantViolation`"]
    #[doc(hidden)]
    pub type Breach = crate::check::invariants::InvariantViolation;

    #[deprecated = "use `CheckResult`"]
    #[doc(hidden)]
    pub type Row = crate::check::promises::CheckResult;

    #[deprecated = "use `check_all`"]
    #[doc(hidden)]
    pub fn rows(x: &crate::Experiment, steps: u64) -> Vec<crate::check::promises::CheckResult> {
        crate::check::promises::check_all(x, steps)
    }

    #[deprecated = "use `check_declared`"]
    #[doc(hidden)]
    pub fn declared(x: &crate::Experiment, steps: u64) -> Vec<crate::check::promises::CheckResult> {
        crate::check::promises::check_declared(x, steps)
    }

    #[deprecated = "use `check_one`"]
    #[doc(hidden)]
    pub fn row(x: &crate::Experiment, id: &str, steps: u64) -> Option<crate::check::promises::CheckResult> {
        crate::check::promises::check_one(x, id, steps)
    }
}

#[deprecated = "use `present::spacetime::intervals`"]
#[doc(hidden)]
pub mod lasting {
    pub use crate::present::spacetime::intervals::*;

    #[deprecated = "use `Interval`"]
    #[doc(hidden)]
    pub type Span = crate::present::spacetime::intervals::Interval;

    #[deprecated = "use `ClockReading`"]
    #[doc(hidden)]
    pub type Reading = crate::present::spacetime::intervals::ClockReading;

    #[deprecated = "use `present::spacetime::interval_layout`"]
    #[doc(hidden)]
    pub mod place {
        pub use crate::present::spacetime::interval_layout::*;

        #[deprecated = "use `Viewport`"]
        #[doc(hidden)]
        pub type Ground<'a> = crate::present::spacetime::interval_layout::Viewport<'a>;

        #[deprecated = "use `IntervalBar`"]
        #[doc(hidden)]
        pub type Bar = crate::present::spacetime::interval_layout::IntervalBar;

        #[deprecated = "use `UncertaintyBar`"]
        #[doc(hidden)]
        pub type Doubt = crate::present::spacetime::interval_layout::UncertaintyBar;

        #[deprecated = "use `Label`"]
        #[doc(hidden)]
        pub type Words = crate::present::spacetime::interval_layout::Label;

        #[deprecated = "use `IntervalLayout`"]
        #[doc(hidden)]
        pub type Placed = crate::present::spacetime::interval_layout::IntervalLayout;

        #[deprecated = "use `lay_out`"]
        #[doc(hidden)]
        pub fn place(
            lanes: &[crate::present::spacetime::Lane],
            ground: &crate::present::spacetime::interval_layout::Viewport<'_>,
        ) -> crate::present::spacetime::interval_layout::IntervalLayout {
            crate::present::spacetime::interval_layout::lay_out(lanes, ground)
        }
    }
}

#[deprecated = "use `teach::lesson`"]
#[doc(hidden)]
pub mod lesson {
    pub use crate::teach::lesson::*;

    #[deprecated = "use `opening_scenario`"]
    #[doc(hidden)]
    pub fn opens(
        file: &netsplit_scenario::Scenario,
        lesson: &netsplit_scenario::lesson::Lesson,
        step: usize,
    ) -> Option<netsplit_scenario::Scenario> {
        crate::teach::lesson::opening_scenario(file, lesson, step)
    }

    #[deprecated = "use `opening_step`"]
    #[doc(hidden)]
    pub fn begins(lesson: &netsplit_scenario::lesson::Lesson, step: usize) -> usize {
        crate::teach::lesson::opening_step(lesson, step)
    }

    #[deprecated = "use `StepReport`"]
    #[doc(hidden)]
    pub type Checked = crate::teach::lesson::StepReport;

    #[deprecated = "use `validate_lesson`"]
    #[doc(hidden)]
    pub fn check(
        file: &netsplit_scenario::Scenario,
        lesson: &netsplit_scenario::lesson::Lesson,
    ) -> Vec<crate::teach::lesson::StepReport> {
        crate::teach::lesson::validate_lesson(file, lesson)
    }

    #[deprecated = "use `scenario_at_step`"]
    #[doc(hidden)]
    pub fn arrives(
        file: &netsplit_scenario::Scenario,
        lesson: &netsplit_scenario::lesson::Lesson,
        step: usize,
    ) -> Option<netsplit_scenario::Scenario> {
        crate::teach::lesson::scenario_at_step(file, lesson, step)
    }

    #[deprecated = "use `from_scenario`"]
    #[doc(hidden)]
    pub use crate::teach::lesson::from_scenario as of;

    #[deprecated = "use `teach::lesson`"]
    #[doc(hidden)]
    pub mod deeds {
        pub use crate::teach::lesson::*;

        #[deprecated = "use `LearnerEdits`"]
        #[doc(hidden)]
        pub type Deeds = crate::teach::lesson::LearnerEdits;

        #[deprecated = "use `learner_edits`"]
        #[doc(hidden)]
        pub fn deeds(
            begun: &netsplit_scenario::Scenario,
            now: &netsplit_scenario::Scenario,
        ) -> crate::teach::lesson::LearnerEdits {
            crate::teach::lesson::learner_edits(begun, now)
        }
    }
}

#[deprecated = "use `present::event_log`"]
#[doc(hidden)]
pub mod log_view {
    pub use crate::present::event_log::*;

    #[deprecated = "use `FilteredLog`"]
    #[doc(hidden)]
    pub type LogView = crate::present::event_log::FilteredLog;
}

#[deprecated = "use `run::recording`"]
#[doc(hidden)]
pub mod metrics {
    pub use crate::run::recording::*;
}

#[deprecated = "use `i18n::numbers`"]
#[doc(hidden)]
pub mod numbers {
    pub use crate::i18n::numbers::*;

    #[deprecated = "use `NumberFormat`"]
    #[doc(hidden)]
    pub type Numbers = crate::i18n::numbers::NumberFormat;

    #[deprecated = "use `install`"]
    #[doc(hidden)]
    pub fn fill(numbers: crate::i18n::numbers::NumberFormat) {
        crate::i18n::numbers::install(numbers)
    }

    #[deprecated = "use `normalize_input`"]
    #[doc(hidden)]
    pub fn typed(text: &str) -> String {
        crate::i18n::numbers::normalize_input(text)
    }
}

#[deprecated = "use `present::export::history`"]
#[doc(hidden)]
pub mod objects {

    #[deprecated = "use `present::export::history`"]
    #[doc(hidden)]
    pub mod lines {
        pub use crate::present::export::history::*;

        #[deprecated = "use `model_name`"]
        #[doc(hidden)]
        pub fn model(model: netsplit_protocols::operations::Model) -> &'static str {
            crate::present::export::history::model_name(model)
        }
    }
}

#[deprecated = "use `check::remedy`"]
#[doc(hidden)]
pub mod operator {
    pub use crate::check::remedy::*;
}

#[deprecated = "systems name their messages with `netsplit_sim::view::localized`"]
#[doc(hidden)]
pub mod phrase {
    /// Derives the id that an English caption used to have: its lowercase words, with an `x` for each run of
    /// anything else. "n1, term 3" becomes `phrase-x-term-x`.
    #[deprecated = "message ids are no longer derived from English text"]
    #[doc(hidden)]
    pub fn id(caption: &str) -> String {
        let mut id = "phrase".to_owned();
        let mut in_argument = false;
        for token in caption.split(' ') {
            let token = token.trim_end_matches([',', ';', ':']);
            let is_word = !token.is_empty() && token.bytes().all(|byte| byte.is_ascii_lowercase());
            if is_word {
                id = id + "-" + token;
            } else if !in_argument {
                id += "-x";
            }
            in_argument = !is_word;
        }
        id
    }
}

#[deprecated = "use `present::report`"]
#[doc(hidden)]
pub mod report {
    pub use crate::present::export::history::history_line;
    pub use crate::present::report::*;

    #[deprecated = "use `all_verdicts`"]
    #[doc(hidden)]
    pub fn verdicts(x: &crate::Experiment, steps: u64) -> Vec<crate::present::report::Verdict> {
        crate::present::report::all_verdicts(x, steps)
    }
}

#[deprecated = "use `present::spacetime`"]
#[doc(hidden)]
pub mod spacetime {
    pub use crate::present::spacetime::*;

    #[deprecated = "use `EventDot`"]
    #[doc(hidden)]
    pub type Dot = crate::present::spacetime::EventDot;

    #[deprecated = "use `MessageArrow`"]
    #[doc(hidden)]
    pub type Arrow = crate::present::spacetime::MessageArrow;

    #[deprecated = "use `SpaceTimeBuilder`"]
    #[doc(hidden)]
    pub type Making = crate::present::spacetime::SpaceTimeBuilder;

    #[deprecated = "use `LogicalTime`"]
    #[doc(hidden)]
    pub type Logical = crate::present::spacetime::LogicalTime;

    #[deprecated = "use `lane_index`"]
    #[doc(hidden)]
    pub fn row(lanes: &[crate::present::spacetime::Lane], node: u32) -> usize {
        crate::present::spacetime::lane_index(lanes, node)
    }
}

#[deprecated = "use `teach::story`"]
#[doc(hidden)]
pub mod story {
    pub use crate::check::client_impact::{ClientImpact, RequestWait, format_wait};
    pub use crate::teach::story::*;

    #[deprecated = "use `Lookahead`"]
    #[doc(hidden)]
    pub type Ahead = crate::teach::story::Lookahead;

    #[deprecated = "use `MomentTime`"]
    #[doc(hidden)]
    pub use crate::teach::story::MomentTime as Falls;

    #[deprecated = "use `PlaybackPlan`"]
    #[doc(hidden)]
    pub type Plan = crate::teach::story::PlaybackPlan;

    #[deprecated = "use `Segment`"]
    #[doc(hidden)]
    pub type Stretch = crate::teach::story::Segment;

    #[deprecated = "use `ClientImpact`"]
    #[doc(hidden)]
    pub type Ending = crate::check::client_impact::ClientImpact;

    #[deprecated = "use `RequestWait`"]
    #[doc(hidden)]
    pub type Wait = crate::check::client_impact::RequestWait;

    #[deprecated = "use `format_wait`"]
    #[doc(hidden)]
    pub fn span(nanos: u64) -> String {
        crate::check::client_impact::format_wait(nanos)
    }
}

#[deprecated = "use `batch::sweep`"]
#[doc(hidden)]
pub mod sweep {
    pub use crate::batch::sweep::*;

    #[deprecated = "use `run_seed`"]
    #[doc(hidden)]
    pub fn one(
        scenario: &netsplit_scenario::Scenario,
        seed: u64,
    ) -> Result<crate::batch::sweep::SeedResult, netsplit_scenario::Problems> {
        crate::batch::sweep::run_seed(scenario, seed)
    }

    #[deprecated = "use `run_seed_with_progress`"]
    #[doc(hidden)]
    pub fn one_watched(
        scenario: &netsplit_scenario::Scenario,
        seed: u64,
        done: &dyn Fn(f64),
    ) -> Result<crate::batch::sweep::SeedResult, netsplit_scenario::Problems> {
        crate::batch::sweep::run_seed_with_progress(scenario, seed, done)
    }

    #[deprecated = "use `without_seed`"]
    #[doc(hidden)]
    pub fn bare(scenario: &netsplit_scenario::Scenario) -> netsplit_scenario::Scenario {
        crate::batch::sweep::without_seed(scenario)
    }

    #[deprecated = "use `SweepRunner`"]
    #[doc(hidden)]
    pub type Running = crate::batch::sweep::SweepRunner;

    #[deprecated = "use `metric_names`"]
    #[doc(hidden)]
    pub fn metrics(results: &[crate::batch::sweep::SeedResult]) -> Vec<String> {
        crate::batch::sweep::metric_names(results)
    }

    #[deprecated = "use `seeds_by_verdict`"]
    #[doc(hidden)]
    pub fn verdicts(results: &[crate::batch::sweep::SeedResult], promise: &str) -> Vec<(String, Vec<u64>)> {
        crate::batch::sweep::seeds_by_verdict(results, promise)
    }

    #[deprecated = "use `check_title`"]
    #[doc(hidden)]
    pub fn title(x: &crate::Experiment, id: &str) -> String {
        crate::batch::sweep::check_title(x, id)
    }

    #[deprecated = "use `aggregate`"]
    #[doc(hidden)]
    pub fn join(seeds: Vec<crate::batch::sweep::SeedResult>) -> crate::batch::sweep::Sweep {
        crate::batch::sweep::aggregate(seeds)
    }
}

#[deprecated = "use `i18n::text`"]
#[doc(hidden)]
pub mod text {
    pub use crate::i18n::numbers::{
        decimal_separator, format_count, format_decimal, format_duration, format_time, group_digits,
    };
    pub use crate::i18n::text::*;

    #[deprecated = "use `lookup`"]
    #[doc(hidden)]
    pub fn known(id: &str) -> Option<String> {
        crate::i18n::text::lookup(id)
    }

    #[deprecated = "use `has_message`"]
    #[doc(hidden)]
    pub fn has(id: &str) -> bool {
        crate::i18n::text::has_message(id)
    }

    #[deprecated = "use `translate`"]
    #[doc(hidden)]
    pub fn say(id: &str, args: &[(&str, String)]) -> String {
        crate::i18n::text::translate(id, args)
    }

    #[deprecated = "use `raw_message`"]
    #[doc(hidden)]
    pub fn plain(id: &'static str) -> &'static str {
        crate::i18n::text::raw_message(id)
    }

    #[deprecated = "use `translate_count`"]
    #[doc(hidden)]
    pub fn counted(id: &str, count: u64) -> String {
        crate::i18n::text::translate_count(id, count)
    }

    #[deprecated = "use `translate_label`"]
    #[doc(hidden)]
    pub fn label(label: &str) -> String {
        crate::i18n::text::translate_label(label)
    }

    #[deprecated = "use `english_label`"]
    #[doc(hidden)]
    pub fn in_english(id: &str) -> String {
        crate::i18n::text::english_label(id)
    }

    #[deprecated = "use `problem_sentence`"]
    #[doc(hidden)]
    pub fn problem(said: &netsplit_scenario::Sentence) -> String {
        crate::i18n::text::problem_sentence(said)
    }

    #[deprecated = "use `condition_name`"]
    #[doc(hidden)]
    pub fn condition(condition: netsplit_sim::declare::Condition) -> String {
        crate::i18n::text::condition_name(condition)
    }

    #[deprecated = "use `invariant_name`"]
    #[doc(hidden)]
    pub fn invariant(id: &str) -> String {
        crate::i18n::text::invariant_name(id)
    }

    #[deprecated = "use `render_text`"]
    #[doc(hidden)]
    pub fn sentence(text: &netsplit_sim::view::Text, name: impl Fn(u32) -> String) -> String {
        crate::i18n::text::render_text(text, name)
    }

    #[deprecated = "use `format_duration`"]
    #[doc(hidden)]
    pub fn span(nanos: u64) -> String {
        crate::i18n::numbers::format_duration(nanos)
    }

    #[deprecated = "use `format_time`"]
    #[doc(hidden)]
    pub fn instant(nanos: u64) -> String {
        crate::i18n::numbers::format_time(nanos)
    }

    #[deprecated = "use `decimal_separator`"]
    #[doc(hidden)]
    pub fn point() -> char {
        crate::i18n::numbers::decimal_separator()
    }

    #[deprecated = "use `format_count`"]
    #[doc(hidden)]
    pub fn count(value: u64) -> String {
        crate::i18n::numbers::format_count(value)
    }

    #[deprecated = "use `group_digits`"]
    #[doc(hidden)]
    pub fn group(digits: &str) -> String {
        crate::i18n::numbers::group_digits(digits)
    }

    #[deprecated = "use `format_decimal`"]
    #[doc(hidden)]
    pub fn decimal(value: f64, digits: u32) -> String {
        crate::i18n::numbers::format_decimal(value, digits)
    }
}

#[deprecated = "use `check::consistency`"]
#[doc(hidden)]
pub mod verdict {
    pub use crate::check::consistency::*;
    pub use crate::check::grade::Grade;
}

#[deprecated = "use `check::explain`"]
#[doc(hidden)]
pub mod why {
    pub use crate::check::explain::*;
    pub use crate::run::checker::{Dependency, Finding, WitnessOperation};

    #[deprecated = "use `Dependency`"]
    #[doc(hidden)]
    pub type Link = crate::run::checker::Dependency;

    #[deprecated = "use `WitnessOperation`"]
    #[doc(hidden)]
    pub type Shown = crate::run::checker::WitnessOperation;
}

#[deprecated = "use `i18n::bundle`"]
#[doc(hidden)]
pub mod words {
    pub use crate::i18n::bundle::*;

    #[deprecated = "use `install`"]
    #[doc(hidden)]
    pub fn fill(text: &'static str) {
        crate::i18n::bundle::install(text)
    }

    #[deprecated = "use `contents`"]
    #[doc(hidden)]
    pub fn all() -> &'static str {
        crate::i18n::bundle::contents()
    }
}
