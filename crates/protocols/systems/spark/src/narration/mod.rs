//! Says what holds up the job, what the driver does about it, and why a job has failed.

mod waits;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason, WhatIf};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::driver::JobState;
use crate::history::JobEnd;
use crate::member::{Member, Members};
use waits::RunningJob;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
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
        "spark-gives-up-fetch" => decision(Decision::Detect).setting("fetch_retries"),
        "spark-fails-stage" => decision(Decision::Detect).setting("stage_attempts"),
        "spark-forgets-output" => decision(Decision::Discard)
            .what_if(WhatIf::new("why-spark-if-shuffle-service").turn_on("shuffle_service")),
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
    let (id, limit, trade_off) = match note.id {
        "spark-aborts-task" => ("why-spark-task-limit", "task_failures", "why-spark-if-task-failures"),
        "spark-aborts-stage" => ("why-spark-stage-limit", "stage_attempts", "why-spark-if-stage-attempts"),
        _ => ("why-spark-commit-failed", "network_timeout", "why-spark-if-longer-timeout"),
    };
    let wait = Reason::blocking(Text { id, ..note.clone() }).setting(limit);
    wait.what_if(WhatIf::new(trade_off).scale(limit, 4.0))
}

fn about_timeout(reason: Reason) -> Reason {
    let sooner = ["network_timeout", "timeout_interval", "heartbeat"];
    let what_if = sooner.into_iter().fold(WhatIf::new("why-spark-if-timeout"), |it, id| it.scale(id, 0.1));
    reason.setting("network_timeout").what_if(what_if)
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let members = Members::of(context.nodes::<Member>());
    let driver = members.driver.env.driver().0;
    let (progress, id) = if members.driver.job.state != JobState::Idle {
        RunningJob::new(context, members).add_waits(reasons)
    } else {
        without_job(context, members, reasons)
    };
    let text = Text::new(id).with("job", members.driver.history.totals.jobs_started);
    reasons.push(Reason::progress(progress, text));
    reasons.push(Reason::standing_rule(Text::new("why-spark-rule")));
    let has_driver_died = context.core.nodes[driver as usize].incarnation > 0;
    let risk = if has_driver_died { "why-spark-risk-driver" } else { "why-spark-risk-store" };
    reasons.push(Reason::risk(Aspect::Consistency, Text::new(risk)));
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
    if let Some(note) = &driver.abort_reason.0 {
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
