//! The controls of a Kubernetes cluster: the `kubectl` menu, its console and the sheet for pasting YAML.
//!
//! A form only writes a command line, so forms and typed commands take the same path from there on.

pub mod entry;
mod form;
mod manifest;
mod menu;
pub mod model;
mod update;
mod view;
