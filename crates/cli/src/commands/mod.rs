//! The subcommands, one module each.

pub(crate) mod cards;
pub(crate) mod check_history;
pub(crate) mod compare;
pub(crate) mod completions;
pub(crate) mod exercise;
pub(crate) mod explain;
pub(crate) mod export;
pub(crate) mod figures;
pub(crate) mod find;
pub(crate) mod hash;
pub(crate) mod import;
pub(crate) mod lesson;
pub(crate) mod link;
pub(crate) mod maelstrom;
pub(crate) mod merge;
pub(crate) mod patterns;
pub(crate) mod pictures;
pub(crate) mod practice;
pub(crate) mod review;
pub(crate) mod run;
pub(crate) mod schema;
pub(crate) mod scorecard;
pub(crate) mod serve;
pub(crate) mod shrink;
pub(crate) mod story;
pub(crate) mod sweep;
pub(crate) mod validate;

/// The event budget for one call that advances a simulation. The budget lets the web app stay responsive. Commands
/// simply repeat the call until the run is done, so the value does not affect results.
const EVENTS_PER_BATCH: u64 = 1 << 20;
