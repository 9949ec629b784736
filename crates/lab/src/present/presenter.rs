//! [`Presenter`]: the parts of pictures, charts and exports that differ for designs and for the user's code.
//!
//! The page downloads the code for those on demand, so their implementations only forward to it.

use netsplit_checker::Record;
use netsplit_on_demand::{on_demand, part};
use netsplit_sim::scene::Scene;

use crate::present::charts::Chart;
use crate::present::frame::Frame;
use crate::present::{design, export};
use crate::run::code::testbed;
use crate::run::experiment::Experiment;
use crate::run::runner::Definition;
use crate::run::timeline::FaultBlock;

/// Each method returns `None` to use what a built-in system gets.
pub(super) trait Presenter {
    /// The map and the board at the cursor.
    fn scene(&self, _run: &Experiment) -> Option<Scene> {
        None
    }

    /// Replaces the names in a fault's label with titles.
    fn relabel(&self, _run: &Experiment, _fault: &mut FaultBlock) {}

    /// The title of a node or a part.
    fn title(&self, _run: &Experiment, _name: &str) -> Option<String> {
        None
    }

    /// The frame at the cursor, with titles in place of the nodes' names.
    fn titled_frame(&self, _run: &Experiment) -> Option<Frame> {
        None
    }

    /// The value of a series at the cursor.
    fn current_value(&self, _run: &Experiment, _series: &str) -> Option<f64> {
        None
    }

    /// The charts with a line for each endpoint, each with its lines' values at the cursor.
    fn endpoint_charts(&self, _run: &Experiment) -> Vec<(Chart, Vec<Option<f64>>)> {
        Vec::new()
    }

    /// A line of the exported history, for an operation without a key.
    fn keyless_history_line(&self, _run: &Experiment, _record: &Record) -> Option<String> {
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
        on_demand!(part::DESIGN, design::stats::scene(run))
    }

    fn relabel(&self, run: &Experiment, fault: &mut FaultBlock) {
        on_demand!(part::DESIGN, design::titles::relabel(run, fault));
    }

    fn title(&self, run: &Experiment, name: &str) -> Option<String> {
        Some(on_demand!(part::DESIGN, design::titles::title_of(run, name)))
    }

    fn titled_frame(&self, run: &Experiment) -> Option<Frame> {
        Some(on_demand!(part::DESIGN, design::titles::frame(run)))
    }

    fn current_value(&self, run: &Experiment, series: &str) -> Option<f64> {
        if series != design::stats::CALLS_SERIES {
            return None;
        }
        on_demand!(part::DESIGN, design::stats::calls_per_second(run))
    }

    fn endpoint_charts(&self, run: &Experiment) -> Vec<(Chart, Vec<Option<f64>>)> {
        on_demand!(part::DESIGN, design::charts::by_endpoint(run))
    }
}

struct CodePresenter;

impl Presenter for CodePresenter {
    fn keyless_history_line(&self, run: &Experiment, record: &Record) -> Option<String> {
        Some(on_demand!(part::MAELSTROM, export::code::history_line(run, record)).unwrap_or_default())
    }

    fn message_counts<'a>(&self, run: &'a Experiment) -> Option<&'a [u64]> {
        Some(testbed(run)?.journal().sent_by_kind())
    }
}
