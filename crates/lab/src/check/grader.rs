//! [`Grader`]: grades a run and explains its violations, for built-in systems, designs and the user's code.
//!
//! The page downloads the code for the last two on demand, so their implementations only forward to it.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::declare::Promise;

use crate::check::consistency::{self, Consistency};
use crate::check::grade::Grade;
use crate::check::promises::{self, CheckRequest, CheckResult, Evidence};
use crate::check::remedy::{self, Remedy};
use crate::check::{code, design, explain, ignored, liveness, unused_fields, warnings};
use crate::run::checker::ViolationMark;
use crate::run::checker::finding::Finding;
use crate::run::experiment::Experiment;
use crate::run::runner::Definition;

/// The judgments that differ between kinds of run. The defaults are those of a built-in system.
pub(crate) trait Grader {
    /// Grades the main instance's promises, consistency models and violated invariants.
    fn results(&self, run: &Experiment, request: CheckRequest<'_>) -> Vec<CheckResult> {
        promises::check_system(run, request)
    }

    /// Grades the nested instances. Their results have ids such as `db.durable`.
    fn nested_results(&self, _run: &Experiment, _request: CheckRequest<'_>) -> Vec<CheckResult> {
        Vec::new()
    }

    /// Checks a safety promise that no consistency model covers. Returns `None` if nothing decides it.
    fn evidence(&self, run: &Experiment, promise: &Promise, step_budget: u64) -> Option<Evidence> {
        promises::object_or_invariant_evidence(run, promise.id, step_budget)
    }

    /// The online checker's verdict at the cursor.
    fn consistency(&self, run: &Experiment) -> Option<Consistency> {
        consistency::consistency(run)
    }

    /// The grade of each of the online checker's violations.
    fn violation_grades(&self, run: &Experiment) -> Vec<Grade> {
        consistency::violation_grades(run)
    }

    /// The grade of the liveness promise, given that requests are going unanswered at the cursor.
    fn unanswered_grade(&self, run: &Experiment) -> Option<Grade> {
        liveness::unanswered_grade(run)
    }

    /// Explains one of the online checker's violations.
    fn finding(&self, run: &Experiment, mark: &ViolationMark) -> Finding {
        explain::finding(run, mark)
    }

    /// Describes an operation in a sentence. `invoke` is the index of its invocation in the history.
    fn describe_operation(&self, run: &Experiment, invoke: usize) -> String {
        explain::describe_operation(run, invoke)
    }

    /// The measurements that the checks add to a report, by id.
    fn metrics(&self, _run: &Experiment) -> Vec<(&'static str, f64)> {
        Vec::new()
    }

    /// The step that an operator has to take at the cursor.
    fn remedy(&self, run: &Experiment) -> Option<Remedy> {
        remedy::system_remedy(run)
    }

    /// Warns about combinations of settings, which may explain a violation.
    fn setting_warnings(&self, run: &Experiment) -> Vec<String> {
        warnings::system_warnings(run)
    }

    /// The warnings that depend on what has happened so far.
    fn run_warnings(&self, _run: &Experiment) -> Vec<String> {
        Vec::new()
    }

    /// Whether the end of an outage waits for the clients to try again.
    fn recovers_with_client_retries(&self) -> bool {
        true
    }

    /// Warns about what the document declares but the run ignores.
    fn ignored_entries(&self, run: &Experiment) -> Vec<String> {
        [warnings::leader_fault_warnings(run), unused_fields::warnings(run)].concat()
    }

    /// Warns about the settings that have no effect.
    fn ignored_settings(&self, run: &Experiment) -> Vec<String> {
        ignored::settings(run)
    }
}

pub(crate) fn grader(experiment: &Experiment) -> &'static dyn Grader {
    on_demand!(
        part::VIEWER_OR_SCORECARD,
        match experiment.definition {
            Definition::BuiltIn => &BuiltInGrader as &dyn Grader,
            Definition::Design => &DesignGrader,
            Definition::UserCode => &CodeGrader,
        }
    )
}

struct BuiltInGrader;

impl Grader for BuiltInGrader {
    fn run_warnings(&self, run: &Experiment) -> Vec<String> {
        Vec::from_iter(ignored::unretried_write(run))
    }
}

struct DesignGrader;

impl Grader for DesignGrader {
    /// Users send new requests all the time.
    fn recovers_with_client_retries(&self) -> bool {
        false
    }

    fn results(&self, run: &Experiment, request: CheckRequest<'_>) -> Vec<CheckResult> {
        let mut results = on_demand!(part::DESIGN, design::objectives::results(run, request.only_id));
        results.extend(promises::check_system(run, request));
        results
    }

    fn nested_results(&self, run: &Experiment, request: CheckRequest<'_>) -> Vec<CheckResult> {
        on_demand!(part::DESIGN, design::part_results(run, request))
    }

    fn evidence(&self, run: &Experiment, promise: &Promise, _: u64) -> Option<Evidence> {
        on_demand!(part::DESIGN, design::end_to_end_evidence(run, promise.id))
    }

    fn remedy(&self, run: &Experiment) -> Option<Remedy> {
        on_demand!(part::DESIGN, design::part_remedy(run))
    }

    fn setting_warnings(&self, run: &Experiment) -> Vec<String> {
        on_demand!(part::DESIGN, design::part_warnings(run))
    }

    fn run_warnings(&self, run: &Experiment) -> Vec<String> {
        on_demand!(part::DESIGN, [design::cpu_warnings(run), design::objectives::warnings(run)].concat())
    }

    fn ignored_entries(&self, run: &Experiment) -> Vec<String> {
        on_demand!(part::DESIGN, design::ignored::unconnected_parts(&run.scenario))
    }

    fn ignored_settings(&self, run: &Experiment) -> Vec<String> {
        on_demand!(part::DESIGN, {
            let of_parts = design::warnings_of_parts(run, ignored::settings);
            [design::ignored::warnings(&run.scenario), of_parts].concat()
        })
    }
}

struct CodeGrader;

impl Grader for CodeGrader {
    fn results(&self, run: &Experiment, _: CheckRequest<'_>) -> Vec<CheckResult> {
        on_demand!(part::MAELSTROM, code::verdicts::check_results(run))
    }

    fn consistency(&self, run: &Experiment) -> Option<Consistency> {
        on_demand!(part::MAELSTROM, code::verdicts::consistency(run))
    }

    fn violation_grades(&self, run: &Experiment) -> Vec<Grade> {
        on_demand!(part::MAELSTROM, code::verdicts::violation_grades(run))
    }

    /// A program's availability is judged over the whole run.
    fn unanswered_grade(&self, _: &Experiment) -> Option<Grade> {
        None
    }

    fn finding(&self, run: &Experiment, mark: &ViolationMark) -> Finding {
        on_demand!(part::MAELSTROM, code::explain::finding(run, mark)).unwrap_or_default()
    }

    fn describe_operation(&self, run: &Experiment, invoke: usize) -> String {
        let operation = on_demand!(part::MAELSTROM, code::explain::describe_operation(run, invoke));
        operation.map_or_else(String::new, |operation| operation.sentence)
    }

    fn metrics(&self, run: &Experiment) -> Vec<(&'static str, f64)> {
        on_demand!(part::MAELSTROM, code::statistics::metrics(run))
    }
}
