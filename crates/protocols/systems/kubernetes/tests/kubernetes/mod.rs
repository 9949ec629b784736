//! Integration tests of Kubernetes.

mod kubectl;
mod manifests;
mod node_failures;
mod probes;
mod random_schedules;
mod rollouts;
mod scaling;
mod stories;
mod support;
