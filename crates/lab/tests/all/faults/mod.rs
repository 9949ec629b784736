//! How systems behave under faults, tested through scenario documents as users run them.
//!
//! - `cases`: scenarios that several systems must handle alike.
//! - `fidelity`: checks that `docs/fidelity.md` is up to date.
//! - `figures`: collects the systems' measurements of real products for that page.
//! - `matrix`: every kind of node against every kind of fault, and random faults over random settings.

mod cases;
mod fidelity;
mod figures;
mod matrix;
