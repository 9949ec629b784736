//! Localization: message lookup, number formats, and the display names of everything that systems declare.
//!
//! [`bundle`] holds the active language's messages, [`text`] looks them up and fills in their arguments,
//! [`numbers`] formats numbers and times, and [`labels`] names systems, parameters and faults.

pub mod bundle;
pub mod labeled;
pub mod labels;
pub mod nodes;
pub mod numbers;
pub mod text;
