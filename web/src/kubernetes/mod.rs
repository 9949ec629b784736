//! The controls of a Kubernetes cluster: a bar of buttons, the `kubectl` console and the sheet for pasting YAML.
//!
//! A button only writes a command line, so buttons and typed commands take the same path from there on.

pub mod entry;
mod form;
mod manifest;
pub mod model;
mod update;
mod view;
