//! The runs in the lesson on batch and stream processing show what its texts say.

use super::{assert_metrics, changed_settings, load, open_step, solve_step};

const LESSON: &str = "lesson-batch-and-stream";

#[test]
fn each_step_opens_as_its_text_describes() {
    let claims = [
        (2, "tasks_finished", 4.0..=4.0),
        (2, "tasks_running", 4.0..=4.0),
        (3, "tasks_finished", 9.0..=9.0),
        // The hot key's task and its copy.
        (4, "tasks_running", 2.0..=2.0),
        (4, "speculative_copies", 1.0..=1.0),
        (5, "results", 0.0..=0.0),
        (7, "completed_checkpoints", 1.0..=1.0),
    ];
    assert_metrics(LESSON, open_step, &claims);
}

#[test]
fn each_solution_confirms_the_right_answer() {
    let claims = [
        // Three rounds of map tasks, and only then the reduce tasks.
        (1, "job_duration", 13.0..=13.5),
        (2, "tasks_redone", 2.0..=2.0),
        (3, "job_duration", 40.0..=40.5),
        (4, "speculative_copies", 0.0..=0.0),
        (5, "late_records", 1.0..=1.0),
        (5, "results", 1.0..=1.0),
        (6, "results", 2.0..=2.0),
        (7, "replayed_records", 980.0..=1000.0),
        (7, "duplicates", 980.0..=1000.0),
        (8, "replayed_records", 980.0..=1000.0),
        (8, "lost_results", 0.0..=0.0),
    ];
    assert_metrics(LESSON, solve_step, &claims);
}

#[test]
fn each_step_offers_only_the_setting_that_its_hint_names() {
    let (document, lesson) = &load(LESSON);
    assert_eq!(changed_settings(document, lesson), ["speculation", "salts", "allowed_lateness", "sink"]);
}
