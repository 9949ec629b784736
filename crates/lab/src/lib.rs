//! Runs netsplit scenarios, grades the results, and turns them into data that a frontend can display.
//!
//! Start with [`Experiment`], which opens a scenario, advances and rewinds it, and injects faults. Its
//! documentation has an example. [`gallery()`] lists ready-made scenarios, and [`catalog()`] the systems and faults
//! that a scenario can name.
//!
//! The manual's page "The Rust libraries" (`docs/rust.md`) has more examples. Names that appear neither there nor on this
//! page are internal, and may change.
//!
//! # Layers
//!
//! Each module imports only from those listed before it:
//!
//! 1. [`i18n`]: messages, number formats and display names.
//! 2. [`catalog`](mod@catalog): the available systems, parameters and faults, and the gallery.
//! 3. [`run`]: the experiment itself, with its timeline, recording, snapshots, breakpoints and branches.
//! 4. [`check`]: grades for promises and invariants, and explanations of violations.
//! 5. [`present`]: frames, charts, the event log, diagrams, reports and exports.
//! 6. [`batch`]: analyses that take several runs.
//! 7. [`teach`]: figures, stories and lessons.
//!
//! [`Experiment`] has what every run needs, including its results from later layers, such as [`Experiment::checks`]
//! and [`Experiment::frame`]. Everything else is a function that takes an experiment, in its feature's module. One
//! call goes against the order: a breakpoint on a promise asks `check` for the promise's grade.
//!
//! # Features
//!
//! - `gallery` (default): embeds the English messages, the gallery and the lessons. Without it, [`gallery()`]
//!   is empty and messages appear as their ids until the program passes a language bundle to
//!   [`i18n::bundle::install`]. The web page turns the feature off and downloads the bundle of the reader's
//!   language instead.

pub mod batch;
pub mod catalog;
pub mod check;
pub mod i18n;
pub mod present;
pub mod run;
pub mod teach;

pub use netsplit_protocols::parts::{capabilities, hashing, keyhash, placement};
pub use netsplit_protocols::systems::prometheus::monitoring::promql;
pub use netsplit_scenario as scenario;
pub use netsplit_sim::time::Nanos;
pub use netsplit_sim::trace::{NO_EVENT, NO_NODE};
pub use netsplit_sim::{scene, small};
pub use netsplit_stage as stage;

pub use batch::cap::{CapAnalysis, GivenUp, Measurement, PartitionCost};
pub use catalog::advice::{self, advice};
pub use catalog::declarations::{capabilities_of, catalog, owned_catalog};
pub use catalog::defaults::{default_scenario, workbench_scenario};
pub use catalog::gallery::{self, GalleryEntry, gallery};
pub use catalog::ids::{FaultType, StringId};
pub use catalog::no_op_faults::{check_membership_changes, no_op_reason};
pub use catalog::params::quantiles;
pub use check::consistency::Consistency;
pub use check::explain::{
    ExplainedCounts, LinearizationPoint, OperationBar, ValueChange, VisibleSpan, WitnessContext,
};
pub use check::grade::Grade;
pub use check::invariants::InvariantViolation;
pub use check::promises::CheckResult;
pub use present::charts::{AmountLane, Band, Chart, ChartLine, Plot};
pub use present::event_log::{LogEntry, LogPage};
pub use present::frame::{
    ArcFrame, Frame, GroupFrame, Incarnation, KeyFrame, LegendEntry, LinkFrame, MessageFrame, NodeFrame,
    NodeInternals, PartitionFrame, ShardingFrame, ShareFrame, UnsafeWritesFrame,
};
pub use present::report::Report;
pub use present::share::{link, private_link};
pub use run::branches::{BranchFrame, Branches};
pub use run::checker::{Dependency, Finding, WitnessOperation};
pub use run::experiment::pacing::SeekTarget;
pub use run::experiment::stepping::Advance;
pub use run::experiment::{Experiment, Options};
pub use run::instance::Instance;
pub use run::monitors::{ACKED_WRITES_SURVIVE, DURABLE};
pub use run::recording::WriteOutage;
pub use run::timeline::FaultBlock;
