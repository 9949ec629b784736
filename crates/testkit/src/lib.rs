//! Helpers shared by the tests of netsplit's systems and of its lab.
//!
//! A test works at one of two levels.
//!
//! **Engine level.** The test builds a cluster directly, and can inspect the state of every node.
//! - [`SetupBuilder`] describes the cluster, and [`faults`] describes what goes wrong.
//! - [`engine`] runs the cluster and collects what happened.
//! - [`schedules`] injects random faults and checks invariants after every event.
//! - [`ClientHistory`] checks that the clients' operations are linearizable.
//!
//! **Scenario level.** The test runs a scenario document through `netsplit-lab`, as a user would.
//! - [`stories`] runs the scenarios of the gallery, and [`documents`] runs a test's own JSON.
//! - [`results`] reads verdicts, metrics and operations from a run.
//! - [`Figure`] compares a simulated measurement with one from the real product.
//!
//! Randomized tests at both levels get their seeds from [`seeds()`].
//!
//! ```
//! use netsplit_sim::fault::FaultKind;
//! use netsplit_sim::time::{MILLISECOND, SECOND};
//! use netsplit_testkit::{SetupBuilder, engine, faults, seeds, toy_system};
//!
//! for seed in seeds(2, 100) {
//!     let counter = &toy_system::COUNTER;
//!     let setup = SetupBuilder::new(counter).seed(seed).nodes(3).constant_latency(5 * MILLISECOND).build();
//!     let cluster = toy_system::cluster(&setup, counter.operations);
//!     let pause = faults::on_nodes(SECOND, 2 * SECOND, FaultKind::Pause, &[0]);
//!     let mut sim = engine::run_with_faults(cluster, &[pause], 5 * SECOND);
//!     assert!(engine::Summary::drain(&mut sim).violations.is_empty());
//! }
//! ```
//!
//! This crate is a dev-dependency of crates that it depends on, which Cargo allows. Unit tests get a second copy of
//! their own crate that way, with incompatible types. So the unit tests of `netsplit-lab` must not use this crate,
//! and those of a system should use only its engine level.

pub mod documents;
pub mod engine;
pub mod faults;
mod figure;
mod history;
mod parallel;
pub mod results;
pub mod schedules;
mod seeds;
mod setup;
pub mod stories;
pub mod toy_system;

pub use figure::Figure;
pub use history::ClientHistory;
pub use parallel::for_each_in_parallel;
pub use seeds::{Seeds, quick_or_soak, requested_seed, seeds, soak_seeds};
pub use setup::{SetupBuilder, with_node_param, with_param};
