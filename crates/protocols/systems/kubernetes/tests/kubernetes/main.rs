//! Integration tests of Kubernetes. They form one program, so that it is linked only once.

mod kubectl;
mod manifests;
mod node_failures;
mod probes;
mod random_schedules;
mod rollouts;
mod scaling;
mod stories;
mod support;
