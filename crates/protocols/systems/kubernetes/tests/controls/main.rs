//! Tests of manifests and `kubectl` commands.

mod kubectl;
mod manifests;
