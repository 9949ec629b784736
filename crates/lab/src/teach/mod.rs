//! Guided runs: a [`figure`] in somebody's notes, a [`story`] that plays at a pace the viewer
//! can follow, a [`lesson`] with goals for the learner to reach, and a [`counterexample`] that explains a
//! violation. In an [`exercise`], the learner writes the nodes' code. An [`explanation`] answers "Show why" for the
//! user's own run. A [`scorecard`] runs several systems against the same faults.

mod condition_warnings;
pub mod counterexample;
pub mod exercise;
pub mod explanation;
pub mod figure;
pub mod lesson;
pub mod scorecard;
pub mod story;

use crate::run::experiment::Experiment;

/// Whether the nodes run a program that the user wrote. Only such a run is judged by its workload's checker alone.
fn runs_user_code(experiment: &Experiment) -> bool {
    experiment.is_judged_by_workload()
}
