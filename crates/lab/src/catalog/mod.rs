//! The building blocks of a scenario, and the checks that need no simulation.
//!
//! [`declarations`] lists the systems, parameters and faults, [`params`] and [`defaults`] supply their
//! values, and [`gallery`] holds ready-made scenarios. [`advice`] and [`no_op_faults`] point out settings and
//! faults that are unlikely to do what the user wants. [`ids`] maps the string ids in frames and reports to
//! enums, and [`design`] lists the parts that a design can have. [`files`] and [`import`] turn YAML, Kubernetes
//! manifests and Prometheus rule files into scenarios. [`guarantees`] says which settings a guarantee needs,
//! [`products`] names a setting as the chosen product does, and [`redaction`] prepares a document for sharing.

pub mod action_params;
pub mod advice;
pub mod declarations;
pub mod defaults;
pub mod design;
mod directives;
pub mod files;
pub mod gallery;
pub mod guarantees;
pub mod ids;
pub mod import;
pub mod manifest;
pub mod no_op_faults;
pub(crate) mod overrides;
pub mod params;
pub mod products;
mod promises;
pub mod redaction;
pub mod twins;
