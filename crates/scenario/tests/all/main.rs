//! The crate's integration tests, in one binary so that their shared code is compiled once.

mod catalogue;
mod chaos;
mod common;
mod design_catalog;
mod designs;
mod fields;
mod links;
mod malformed_input;
mod problems;
mod round_trips;
mod shorthands;
mod spellings;
mod stories;
