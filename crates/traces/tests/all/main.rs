//! Tests of the importer through its public API.

mod answers;
mod conventions;
mod joining;
mod limits;
mod names;
mod probes;
mod reading;
mod steps;
mod support;
