//! Explains a violation in a system that a script drives, and finds the setting that prevents it.
//!
//! A *script* is a list of statements, such as the SQL of several sessions. The setting is typically the isolation level.

use netsplit_protocols::parts::capabilities::FirstDifference;
use netsplit_scenario::Params;
use netsplit_sim::declare::Kind;
use netsplit_sim::small;
use netsplit_sim::time::Nanos;

use super::draft::{Draft, join_sentences};
use super::faults::Disturbances;
use super::violation::Violation;
use super::{Counterexample, statements, story};
use crate::check::promises::DEFAULT_STEP_BUDGET;
use crate::check::promises::violations;
use crate::check::terms::Terms;
use crate::i18n::labels;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;

/// A setting with which the system gives a guarantee, and with which the script runs without any violation.
pub(crate) struct Fix {
    pub params: Params,
    /// A phrase such as `“Isolation level” set to “Serializable”`.
    label: String,
    /// The script's run with that setting.
    run: Experiment,
}

impl Fix {
    /// Finds the first option of the system's main setting that prevents the violation of `promise`. The main setting is
    /// the one that a side-by-side comparison varies by default.
    pub(crate) fn find(experiment: &Experiment, promise: &str) -> Option<Self> {
        let FirstDifference::Param(id) = experiment.capabilities.first_difference else { return None };
        let algorithm = experiment.instance().algorithm();
        let param = algorithm.params.iter().find(|param| param.id == id)?;
        let Kind::Choice(options) = param.kind else { return None };
        // If the current option already promises the guarantee, the violation is a bug. Another option might hide that
        // bug, but would not fix it.
        if Terms::of(experiment, promise).promised {
            return None;
        }
        options.iter().find_map(|option| {
            let params = Params::from_iter([(id.to_owned(), (*option).into())]);
            let mut scenario = experiment.document().clone();
            scenario.system.params.extend(params.clone());
            let mut run = Experiment::open(&scenario).ok()?;
            if !Terms::of(&run, promise).promised {
                return None;
            }
            run.seek(run.duration());
            if !violations(&run, None, DEFAULT_STEP_BUDGET).is_empty() {
                return None;
            }
            let setting = ("setting", labels::param(algorithm, param));
            let value = ("value", labels::param_option(algorithm, param, option));
            let label = translate("explain-setting-option", &[setting, value]);
            Some(Self { params, label, run })
        })
    }

    fn into_fixed_run(mut self) -> story::FixedRun {
        let args = [("settings", self.label)];
        let end = self.run.duration();
        story::FixedRun {
            params: self.params,
            advice: translate("explain-fix", &args),
            headline: translate("interleavings-fixed", &[]),
            cause: translate("interleavings-fixed.cause", &args),
            steps: steps_until(&mut self.run, end),
        }
    }
}

/// Builds the counterexample, whose steps are the script's statements. It has no lanes, because the statements already
/// show the order of events.
pub(super) fn explain(mut experiment: Experiment, promise: &str, mut violation: Violation) -> Counterexample {
    let fixed_run = Fix::find(&experiment, promise).map(Fix::into_fixed_run);
    let mut drafts = steps_until(&mut experiment, violation.step.at);
    // `why_allowed` may recommend a setting that has not been tested, and that a statement in the script could override.
    // So the story uses the caveat, which recommends none, and the tested advice comes from `fixed_run`.
    violation.why_allowed.clone_from(&violation.caveat);
    let step = &mut violation.step;
    // The violation is the last step, so it must not be earlier than the last statement.
    step.at = drafts.last().map_or(step.at, |last| last.at.max(step.at));
    step.detail = if violation.caveat.is_empty() {
        translate("interleavings-broken", &[])
    } else {
        violation.caveat.clone()
    };
    step.subjects.clear();
    let advice = fixed_run.as_ref().map_or("", |run| &run.advice);
    drafts.push(Draft { detail: join_sentences(&[&step.detail, advice]), ..step.clone() });
    Counterexample {
        story: story::build(&experiment, &violation.outcome, &drafts, &violation, fixed_run),
        headline: violation.outcome,
        duration: experiment.duration(),
        steps: drafts.iter().map(Draft::to_step).collect(),
        lanes: Vec::new(),
    }
}

/// The faults and the statements up to `time`, in chronological order.
fn steps_until(experiment: &mut Experiment, time: Nanos) -> Vec<Draft> {
    let mut drafts = Disturbances::until(experiment, time, &[]).steps;
    drafts.extend(statements::steps_until(experiment, time));
    small::sort_by_key(&mut drafts, |draft| draft.at);
    drafts
}
