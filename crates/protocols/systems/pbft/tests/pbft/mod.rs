//! Integration tests of PBFT.

mod costs;
mod explanations;
mod presentation;
mod protocol;
mod search;
mod stories;
