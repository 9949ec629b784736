//! Says what holds up the job, what the driver does about it, and why a job has failed.

mod waits;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::driver::JobState;
use crate::history::JobEnd;
use crate::invariants::{COMMITTED_ONCE, CORRECT_RESULT, SURVIVES_DRIVER_LOSS};
use crate::member::{Member, Members};
use waits::RunningJob;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Output("tasks_finished"),
    Cost::Output("jobs_finished"),
    Cost::Increase("jobs_failed"),
    Cost::Increase("tasks_redone"),
    Cost::Peak("job_duration"),
]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let is_retry = || note.args.iter().any(|arg| matches!(arg, ("attempt", Arg::Number(2..))));
    let decision = Reason::decision;
    Some(match note.id {
        "spark-executor-timed-out" => about_timeout(decision(Decision::Detect)),
        "spark-executor-disconnected" | "spark-executor-replaced" => decision(Decision::Detect),
        "spark-gives-up-fetch" => decision(Decision::Detect).adjustable("fetch_retries"),
        "spark-fails-stage" => decision(Decision::Detect).setting("stage_attempts"),
        "spark-forgets-output" => decision(Decision::Discard).vary("shuffle_service"),
        "spark-launches-again" => decision(Decision::Reroute),
        "spark-speculates" => decision(Decision::Reroute).setting("speculation_multiplier"),
        "spark-submits-stage" if is_retry() => decision(Decision::Repair),
        "spark-ignores-late-result" | "spark-executor-stopped" | "spark-executor-orphaned" => {
            decision(Decision::Refuse)
        }
        "spark-executor-started" => decision(Decision::Recover).setting("executor_startup"),
        "spark-forgot-job" => decision(Decision::Discard),
        "spark-store-restarts" => decision(Decision::Recover),
        _ => return None,
    })
}

/// Turns the note about an aborted job into a wait, because the job stays aborted until the user submits another.
fn aborted(note: &Text) -> Reason {
    let (id, limit) = match note.id {
        "spark-aborts-task" => ("why-spark-task-limit", "task_failures"),
        "spark-aborts-stage" => ("why-spark-stage-limit", "stage_attempts"),
        _ => ("why-spark-commit-failed", "network_timeout"),
    };
    Reason::blocking(Text { id, ..note.clone() }).adjustable(limit)
}

fn about_timeout(reason: Reason) -> Reason {
    reason.setting("network_timeout").vary_together(["network_timeout", "timeout_interval", "heartbeat"])
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members = Members::of(context.nodes::<Member>());
    let (progress, id) = if members.driver.job.state != JobState::Idle {
        RunningJob::new(context, members).add_waits(reasons)
    } else {
        without_job(context, members, reasons)
    };
    let text = Text::new(id).with("job", members.driver.history.totals.jobs_started);
    reasons.push(Reason::progress(progress, text));
    reasons.push(Reason::standing_rule(Text::new("why-spark-rule")));
    let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id));
    reasons.push(risk("why-spark-risk-driver").explains(&[SURVIVES_DRIVER_LOSS]));
    reasons.push(risk("why-spark-risk-store").explains(&[CORRECT_RESULT, COMMITTED_ONCE]));
}

/// Explains why no job is running or scheduled, and returns the progress with its message.
fn without_job(
    context: &NarrationContext<'_>,
    members: Members<'_>,
    reasons: &mut Vec<Reason>,
) -> (Progress, &'static str) {
    let (driver, node) = (members.driver, members.driver.env.driver().0);
    let is_done = !driver.env.config.repeat
        && if context.is_up(node) {
            matches!(driver.history.end, Some((_, JobEnd::Succeeded)))
        } else {
            members.store.files.published_job > 0
        };
    if let Some(note) = &*driver.abort_reason {
        reasons.push(aborted(note).by([node]));
        (Progress::Failed, "why-spark-aborted")
    } else if is_done {
        if !context.core.active.is_empty() {
            reasons.push(Reason::tolerated(Text::new("why-spark-no-job")));
        }
        (Progress::Finished, "why-spark-finished")
    } else if context.core.nodes[node as usize].incarnation == 0 {
        (Progress::Running, "why-spark-starting")
    } else {
        let id = if context.is_up(node) { "why-spark-driver-restarted" } else { "why-spark-driver-down" };
        reasons.push(Reason::blocking(Text::new(id)).by([node]));
        (Progress::Failed, "why-spark-driver-lost")
    }
}
