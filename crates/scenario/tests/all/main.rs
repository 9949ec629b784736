//! The crate's tests from outside, in one program: what they share is compiled once.

mod common;
mod chaos;
mod malformed_input;
mod links;
mod problems;
mod round_trips;
mod shorthands;
