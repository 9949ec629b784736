//! Integration tests of Kubernetes.

mod builders;
mod kubectl;
mod manifest_behavior;
mod manifest_decoding;
mod manifest_ports;
mod manifest_validity;
mod manifests;
mod node_failures;
mod probes;
mod random_schedules;
mod rollouts;
mod scaling;
mod sharing;
mod stories;
mod support;
