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
//! **Scenario level.** The test runs a scenario document through `netsplit-lab`, as a user would. This needs
//! the `scenarios` feature.
//! - [`stories`] runs the scenarios of the gallery, and [`documents`] runs a test's own JSON.
//! - [`systems`] has a scenario for every system, including a design, monitoring and user code.
//! - [`results`] reads verdicts, metrics and operations from a run.
//! - [`Figure`] compares a simulated measurement with one from the real product.
//!
//! Randomized tests at both levels get their seeds from [`seeds()`]. A slow test of many cases takes a [`sample`].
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
//! This crate is a dev-dependency of `netsplit-lab`, which it also depends on. The lab's unit tests must not use it,
//! because they would get a second copy of their own crate, with incompatible types. A system's unit tests use only
//! the engine level.

#[cfg(feature = "scenarios")]
pub mod documents;
pub mod engine;
pub mod faults;
mod figure;
mod history;
mod parallel;
#[cfg(feature = "scenarios")]
pub mod results;
pub mod schedules;
mod seeds;
mod setup;
#[cfg(feature = "scenarios")]
pub mod stories;
#[cfg(feature = "scenarios")]
pub mod systems;
pub mod toy_system;

pub use figure::Figure;
pub use history::ClientHistory;
pub use parallel::for_each_in_parallel;
pub use seeds::{quick_or_soak, requested_seed, sample, sample_size, seeds, soak_seeds};
pub use setup::{SetupBuilder, with_node_param, with_param};

/// Runs the examples of the manual's page on the Rust libraries as doctests.
#[cfg(all(doctest, feature = "scenarios"))]
#[doc = include_str!("../../../docs/rust.md")]
struct RustManualPage;
