//! Says what holds up the job's results, how it recovers, and which setting allows wrong output.

mod waits;

use netsplit_parts::narration::{
    Cost, Decision, NarrationContext, Narrator, Progress, Reason, ReasonKind, WhatIf,
};
use netsplit_sim::declare::{Aspect, Settings, Value};
use netsplit_sim::fault::{Entry, FaultKind};
use netsplit_sim::time::SECOND;
use netsplit_sim::view::{Arg, Text};

use crate::job_manager::JobState;
use crate::params::{Config, RestartStrategy};
use crate::process::{Job, Process};
use crate::store::Fate;
use waits::Waits;

/// The checkpoint interval and the idle timeout to suggest for a job that has none.
const SUGGESTED_PERIOD: Value = Value::Duration(2 * SECOND);

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, decide).with_costs(&[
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
        "flink-restores" => decision(Decision::Repair)
            .what_if(WhatIf::new("why-flink-if-more-checkpoints").scale("checkpoint_interval", 0.25)),
        "flink-deploys" if is_restart() => decision(Decision::Repair).setting("checkpoint_interval"),
        "flink-job-runs" if is_restart() => decision(Decision::Recover),
        "flink-expires" => decision(Decision::Discard)
            .setting("checkpoint_timeout")
            .what_if(WhatIf::new("why-flink-if-unaligned").turn_on("unaligned")),
        "flink-cannot-store" => about_failed_checkpoints(decision(Decision::Discard)),
        "flink-drops" => decision(Decision::Discard).setting("out_of_orderness"),
        "flink-commit-fails" | "flink-transaction-timed-out" => {
            decision(Decision::Discard).setting("transaction_timeout")
        }
        "flink-store-restarts" => decision(Decision::Recover),
        _ => return None,
    })
}

fn about_heartbeats(reason: Reason) -> Reason {
    let sooner = WhatIf::new("why-flink-if-heartbeats").scale("heartbeat_timeout", 0.1);
    reason.setting("heartbeat_timeout").what_if(sooner.scale("heartbeat_interval", 0.1))
}

fn mark_idle() -> WhatIf {
    WhatIf::new("why-flink-if-idle").set("idle_timeout", SUGGESTED_PERIOD)
}

fn about_failed_checkpoints(reason: Reason) -> Reason {
    let tolerate = WhatIf::new("why-flink-if-tolerable").set("tolerable_failures", Value::Int(10));
    reason.setting("tolerable_failures").what_if(tolerate)
}

/// Adds the reason why the restart strategy gives up, and the change that lets the job restart.
fn about_strategy(reason: Reason, config: &Config) -> Reason {
    let reason = reason.setting("restart_strategy");
    let backoff = WhatIf::new("why-flink-if-restarts").choose("restart_strategy", "exponential_delay");
    match (config.restart_strategy, config.strategy()) {
        (RestartStrategy::Default, RestartStrategy::None) => reason
            .with("strategy", "default")
            .what_if(WhatIf::new("why-flink-if-checkpoints").set("checkpoint_interval", SUGGESTED_PERIOD)),
        (_, RestartStrategy::None) => reason.with("strategy", "none").what_if(backoff),
        _ => reason.with("strategy", "limited").what_if(backoff),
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
    reasons.push(Reason::standing_rule(Text::new(rule).with("sink", sink)).setting("checkpoint_interval"));
    reasons.extend(risk(context, job));
}

/// Returns the rule behind the worst harm that the output has suffered, because only one risk is shown.
fn risk(context: &NarrationContext<'_>, job: Job<'_>) -> Option<Reason> {
    let config = &job.manager.config;
    let has_results = |fate| job.ledger().is_some_and(|ledger| ledger.total(fate) > 0);
    let has_lost_disk = context.core.entries.iter().any(|entry| {
        matches!(entry, Entry::Fault(fault) if matches!(fault.kind, FaultKind::LoseDisk) && fault.at <= context.now())
    });
    let risk = |id| Reason::risk(Aspect::Consistency, Text::new(id));
    Some(if has_results(Fate::Duplicate) && !config.is_transactional() {
        let mut fix = WhatIf::new("why-flink-if-transactional").choose("sink", "transactional");
        if !config.has_checkpoints() {
            fix = fix.set("checkpoint_interval", SUGGESTED_PERIOD);
        }
        risk("why-flink-risk-plain").setting("sink").what_if(fix)
    } else if has_results(Fate::Lost) && !has_lost_disk {
        let longer = Value::Duration(10 * config.store_timeout().min(3600 * SECOND));
        let fix = WhatIf::new("why-flink-if-transaction-timeout").set("transaction_timeout", longer);
        risk("why-flink-risk-transaction")
            .with("timeout", Arg::Time(config.store_timeout()))
            .setting("transaction_timeout")
            .what_if(fix)
    } else if job.late_records() > 0 {
        let longest_delay =
            config.disorder.max(if config.straggler_every > 0 { config.straggler_delay } else { 0 });
        let bound = Value::Duration(longest_delay.max(config.out_of_orderness));
        let fix = WhatIf::new("why-flink-if-out-of-orderness").set("out_of_orderness", bound);
        risk("why-flink-risk-late").setting("out_of_orderness").what_if(fix)
    } else if has_lost_disk {
        risk("why-flink-risk-disks")
    } else if config.has_windows() {
        risk("why-flink-risk-watermark").setting("idle_timeout").what_if(mark_idle())
    } else {
        return None;
    })
}
