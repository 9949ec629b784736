//! Keeps a check from passing in a run that lacks the operations that it is about.

use netsplit_checker::{Call, Record};
use netsplit_protocols::operations::Object;
use netsplit_protocols::registry::Needs;
use netsplit_sim::history::Function;

use crate::check::promises::{Evidence, Gist};
use crate::run::experiment::Experiment;

/// Leaves a check without violations undecided, unless the operations that it needs have succeeded by the cursor.
pub(super) fn require(experiment: &Experiment, needs: Needs, evidence: Evidence) -> Evidence {
    if evidence.count > 0 || evidence.undecided {
        return evidence;
    }
    match reason_to_doubt(experiment, needs) {
        Some(reason) => Evidence { gist: Some(Gist::NoOperations), ..Evidence::undecided(reason) },
        None => evidence,
    }
}

/// Names the kind of operation that is missing, as a reason for [`Evidence::undecided`].
fn reason_to_doubt(experiment: &Experiment, needs: Needs) -> Option<&'static str> {
    match needs {
        Needs::Nothing => None,
        Needs::Attempt => {
            experiment.instance().history().prefix(experiment.events()).is_empty().then_some("no-requests")
        }
        // Requests that carry no data are counted, but are not in the history.
        Needs::Request => (experiment.tally().ok == 0).then_some("no-requests"),
        Needs::Read => (!has_succeeded(experiment, is_read)).then_some("no-reads"),
        Needs::Write => (!has_succeeded(experiment, is_write)).then_some("no-writes"),
        Needs::Delete => (!has_succeeded(experiment, is_delete)).then_some("no-deletes"),
        Needs::ReadAndWrite => {
            reason_to_doubt(experiment, Needs::Read).or_else(|| reason_to_doubt(experiment, Needs::Write))
        }
    }
}

fn has_succeeded(experiment: &Experiment, is_wanted: fn(&Call) -> bool) -> bool {
    let history = experiment.instance().history();
    let is_example =
        |record: &Record| record.succeeded() == Some(true) && history.call(record).is_some_and(is_wanted);
    history.prefix(experiment.events()).iter().any(is_example)
}

fn is_read(call: &Call) -> bool {
    match call {
        Call::Read { .. } | Call::Cas { .. } => true,
        Call::Write { .. } | Call::Work => false,
        Call::Other(call) => Object::counts_as_read(Function::ALL[usize::from(call.function)]),
    }
}

fn is_write(call: &Call) -> bool {
    match call {
        Call::Write { .. } | Call::Cas { .. } => true,
        Call::Read { .. } | Call::Work => false,
        Call::Other(call) => Function::ALL[usize::from(call.function)].may_write(),
    }
}

fn is_delete(call: &Call) -> bool {
    matches!(call, Call::Write { value: Call::DELETED, .. })
}
