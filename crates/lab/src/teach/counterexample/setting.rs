//! Finds the setting that a system needs in order to give a guarantee.

use netsplit_sim::declare::{Kind, Param, Value};

use crate::check::promises::promise_implying;
use crate::i18n::labels;
use crate::run::experiment::Experiment;
use crate::teach::counterexample::draft::phrase;

/// Names the first switch or option with which the system would promise `id`. Returns `None` if no single change
/// is enough.
pub(super) fn describe_required_setting(experiment: &Experiment, id: &str) -> Option<String> {
    let algorithm = experiment.instance().algorithm();
    let is_enough = |param: &Param, value: Value| {
        let mut settings = experiment.instance().settings().clone();
        settings.set(param.id, value).is_ok()
            && promise_implying(&(algorithm.promises)(&settings), id).is_some()
    };
    algorithm.params.iter().find_map(|param| {
        let setting = ("setting", labels::param(algorithm, param));
        match param.kind {
            Kind::Bool(_) => {
                let is_on = [true, false].into_iter().find(|is_on| is_enough(param, Value::Bool(*is_on)))?;
                Some(phrase(if is_on { "fix-on" } else { "fix-off" }, &[setting]))
            }
            Kind::Choice(options) => {
                let option = options.iter().find(|option| is_enough(param, Value::Choice(option)))?;
                Some(phrase("fix", &[setting, ("value", labels::param_option(algorithm, param, option))]))
            }
            _ => None,
        }
    })
}
