//! Tests of the importer through its public API.

mod answers;
mod joining;
mod limits;
mod reading;
mod steps;
mod support;
