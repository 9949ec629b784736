//! How systems behave under faults, tested through scenario documents as users run them.
//!
//! - `active`: the list of active faults agrees with the simulator.
//! - `cases`: scenarios that several systems must handle alike.
//! - `decided`: guarantees are decided wherever a checker can, and the findings are true.
//! - `excuses`: which faults excuse a violation, and for how long.
//! - `fidelity`: checks that `docs/fidelity.md` is up to date.
//! - `figures`: collects the systems' measurements of real products for that page.
//! - `late`: faults that come too late, or are too small, to excuse a violation.
//! - `matrix`: every kind of node against every kind of fault, and random faults over random settings.
//! - `menu`: every fault of the menu has a visible effect, or a caption that says why not.
//! - `twins`: Byzantine servers in documents, edits, verdicts and searches.

mod active;
mod cases;
mod decided;
mod excuses;
mod fidelity;
mod figures;
mod late;
mod matrix;
mod menu;
mod twins;
