//! [`Presenter`]: the parts of pictures, charts and exports that differ for designs and for the user's code.
//!
//! The page downloads the code for those on demand, so their implementations only forward to it.

use netsplit_checker::Record;
use netsplit_on_demand::on_demand;
use netsplit_sim::scene::Scene;

use crate::present::{design, export};
use crate::run::experiment::Experiment;
use crate::run::runner::Definition;

/// Each method returns `None` to use what a built-in system gets.
pub(super) trait Presenter {
    /// The map and the board at the cursor.
    fn scene(&self, _run: &Experiment) -> Option<Scene> {
        None
    }

    /// The value of a series at the cursor.
    fn current_value(&self, _run: &Experiment, _series: &str) -> Option<f64> {
        None
    }

    /// A line of the exported history, for an operation without a key. `kind` is its Jepsen `type`.
    fn keyless_history_line(&self, _run: &Experiment, _record: &Record, _kind: &str) -> Option<String> {
        None
    }

    /// The number of messages of each kind so far, if the run lists kinds that it may never send.
    fn message_counts<'a>(&self, _run: &'a Experiment) -> Option<&'a [u64]> {
        None
    }
}

pub(super) fn presenter(run: &Experiment) -> &'static dyn Presenter {
    match run.definition {
        Definition::BuiltIn => &BuiltInPresenter,
        Definition::Design => &DesignPresenter,
        Definition::UserCode => &CodePresenter,
    }
}

struct BuiltInPresenter;

impl Presenter for BuiltInPresenter {}

struct DesignPresenter;

impl Presenter for DesignPresenter {
    fn scene(&self, run: &Experiment) -> Option<Scene> {
        on_demand!("design", design::stats::scene(run))
    }

    fn current_value(&self, run: &Experiment, series: &str) -> Option<f64> {
        (series == design::stats::CALLS_SERIES)
            .then(|| on_demand!("design", design::stats::calls_per_second(run)))?
    }
}

struct CodePresenter;

impl Presenter for CodePresenter {
    fn keyless_history_line(&self, run: &Experiment, record: &Record, kind: &str) -> Option<String> {
        Some(on_demand!("maelstrom", export::code::history_line(run, record, kind)).unwrap_or_default())
    }

    fn message_counts<'a>(&self, run: &'a Experiment) -> Option<&'a [u64]> {
        Some(run.testbed()?.journal().sent_by_kind())
    }
}
