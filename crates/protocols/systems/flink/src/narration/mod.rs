//! Says what holds up the job's results, how it recovers, and which setting allows wrong output.

mod waits;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Progress, Reason, ReasonKind};
use netsplit_sim::declare::{Aspect, Settings};
use netsplit_sim::view::{Arg, Text};

use crate::invariants::{
    COMMITS_IN_TIME, COMPLETE_OUTPUT, COUNTS_LATE_RECORDS, EXACTLY_ONCE_OUTPUT, EXACTLY_ONCE_STATE,
    TIMELY_WINDOWS,
};
use crate::job_manager::JobState;
use crate::params::{Config, RestartStrategy};
use crate::process::{Job, Process};
use waits::Waits;

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
    Cost::Output("results"),
    Cost::Peak("input_lag"),
    Cost::Increase("replayed_records"),
    Cost::Increase("duplicates"),
]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let is_restart = || note.args.iter().any(|arg| matches!(arg, ("attempt", Arg::Number(2..))));
    let decision = Reason::decision;
    Some(match note.id {
        "flink-heartbeat-timeout" | "flink-fails-heartbeat" => about_heartbeats(decision(Decision::Detect)),
        "flink-unreachable" => decision(Decision::Detect).setting("heartbeat_failures"),
        "flink-no-slot" => decision(Decision::Detect).setting("slot_timeout"),
        "flink-marks-idle" => decision(Decision::Detect).setting("idle_timeout"),
        "flink-fails-channel"
        | "flink-fails-write"
        | "flink-deploy-fails"
        | "flink-task-manager-restarted" => decision(Decision::Detect),
        "flink-restores" => decision(Decision::Repair).vary("checkpoint_interval"),
        "flink-deploys" if is_restart() => decision(Decision::Repair).setting("checkpoint_interval"),
        "flink-job-runs" if is_restart() => decision(Decision::Recover),
        "flink-expires" => decision(Decision::Discard).adjustable("checkpoint_timeout").vary("unaligned"),
        "flink-cannot-store" => decision(Decision::Discard).adjustable("tolerable_failures"),
        "flink-drops" => decision(Decision::Discard).setting("out_of_orderness"),
        "flink-commit-fails" | "flink-transaction-timed-out" => {
            decision(Decision::Discard).setting("transaction_timeout")
        }
        "flink-store-restarts" => decision(Decision::Recover),
        _ => return None,
    })
}

fn about_heartbeats(reason: Reason) -> Reason {
    reason.setting("heartbeat_timeout").vary_together(["heartbeat_timeout", "heartbeat_interval"])
}

/// Adds the reason why the restart strategy gives up, and the settings that let the job restart.
fn about_strategy(reason: Reason, config: &Config) -> Reason {
    let reason = reason.adjustable("restart_strategy").among(["exponential_delay"]);
    match (config.restart_strategy, config.strategy()) {
        (RestartStrategy::Default, RestartStrategy::None) => {
            reason.with("strategy", "default").vary("checkpoint_interval")
        }
        (_, RestartStrategy::None) => reason.with("strategy", "none"),
        _ => reason.with("strategy", "limited"),
    }
}

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let job = Job::new(context.nodes::<Process>());
    let config = &job.manager.config;
    // At time 0, the nodes have yet to start.
    let waits = if context.now() > 0 { Waits::new(context, job).all() } else { Vec::new() };
    let has = |kind| waits.iter().any(|wait| wait.kind == kind);
    let (progress, id) = match job.manager.state {
        JobState::Failed => (Progress::Failed, "why-flink-failed"),
        _ if has(ReasonKind::Blocking) => (Progress::Stalled, "why-flink-stalled"),
        _ if config.is_transactional() && !config.has_checkpoints() => {
            (Progress::Stalled, "why-flink-stalled")
        }
        _ if has(ReasonKind::Degrading) => (Progress::Impaired, "why-flink-impaired"),
        _ => (Progress::Running, "why-flink-running"),
    };
    reasons.push(Reason::progress(progress, Text::new(id)));
    reasons.extend(waits);
    let rule = if config.has_checkpoints() { "why-flink-rule" } else { "why-flink-no-checkpoints" };
    let sink = if config.is_transactional() { "transactional" } else { "plain" };
    reasons.push(Reason::standing_rule(Text::new(rule).with("sink", sink)).adjustable("checkpoint_interval"));
    reasons.extend(risks(context, config));
}

fn risks(context: &NarrationContext<'_>, config: &Config) -> Vec<Reason> {
    let risk = |id, explained_ids| Reason::risk(Aspect::Consistency, Text::new(id)).explains(explained_ids);
    let mut risks = vec![
        if config.is_transactional() {
            let timeout = Arg::Time(config.store_timeout());
            risk("why-flink-risk-transaction", &[COMMITS_IN_TIME])
                .with("timeout", timeout)
                .adjustable("transaction_timeout")
        } else {
            risk("why-flink-risk-plain", &[EXACTLY_ONCE_OUTPUT])
                .setting("sink")
                .vary_together(["sink", "checkpoint_interval"])
        },
        risk("why-flink-risk-late", &[COUNTS_LATE_RECORDS])
            .adjustable("out_of_orderness")
            .vary("allowed_lateness"),
        risk("why-flink-risk-watermark", &[TIMELY_WINDOWS])
            .adjustable("idle_timeout")
            .vary("watermark_interval"),
    ];
    let lost_disks = context.lost_disk_risks("why-flink-risk-disks").into_iter();
    risks.extend(
        lost_disks.map(|it| it.explains(&[EXACTLY_ONCE_STATE, EXACTLY_ONCE_OUTPUT, COMPLETE_OUTPUT])),
    );
    risks
}
