//! The rules behind the end-to-end findings.
//!
//! A rule names the part at fault, so it is reported only once the run has its finding.

use netsplit_parts::narration::Reason;
use netsplit_sim::declare::Aspect;
use netsplit_sim::view::{Arg, Text};

use super::dependency::Dependency;
use crate::ledger::Finding;
use crate::ledger::activity::Sum;
use crate::params::{CacheConfig, Effect};
use crate::pipeline::Pipeline;
use crate::promises::{CHARGED_ONCE, EXACTLY_ONCE, FRESH_CACHE, PAID_SHIPPED};
use crate::report::Run;
use crate::spec::{Category, Design, Verb};

/// Repeated calls are worth a batch if they take this fraction of their service's time.
const COSTLY_SHARE: f64 = 0.25;

/// Returns the risks that the run has realized, the most serious first.
pub(super) fn realized(run: Run<'_>) -> impl Iterator<Item = Reason> {
    let (design, ledger) = (run.design(), run.ledger());
    // The part at which a finding first came to light.
    let part_of = |finding| {
        let case = ledger.findings.cases(finding).next()?;
        Some(usize::from(ledger.layout.part_of[case.node as usize]))
    };
    let with_gap = ledger.streams.deliveries.iter().find(|delivery| delivery.missing().next().is_some());
    let risks = [
        part_of(Finding::ChargedTwice).map(|_| double_charge(design).explains(&[CHARGED_ONCE])),
        with_gap.map(|delivery| missing_record(run, delivery.pipeline).explains(&[EXACTLY_ONCE])),
        part_of(Finding::CountedTwice)
            .map(|consumer| duplicate_record(run, consumer).explains(&[EXACTLY_ONCE])),
        part_of(Finding::Unshipped)
            .and_then(|provider| Some(unshipped_order(design, provider)?.explains(&[PAID_SHIPPED]))),
        part_of(Finding::StaleRead)
            .and_then(|service| Some(stale_read(design, service)?.explains(&[FRESH_CACHE]))),
        repeated_calls(run),
    ];
    risks.into_iter().flatten()
}

fn risk(text: Text) -> Reason {
    Reason::risk(Aspect::Consistency, text)
}

fn double_charge(design: &Design) -> Reason {
    let lacks_key = |calls: &Dependency<'_>| {
        design.effect_of(calls.target) == Some(Effect::Charge)
            && calls.step.is_some_and(|(_, step)| !step.config.idempotency_key)
    };
    let unkeyed = || design.dependencies().filter(lacks_key);
    let Some(calls) = unkeyed().next() else { return risk(Text::new("why-design-unknown-key")) };
    let reason = risk(calls.text("why-design-no-key"))
        .setting(calls.setting("idempotency_key"))
        .vary_together(unkeyed().map(|it| it.setting("idempotency_key")));
    if calls.retries() == 0 {
        return reason;
    }
    reason.vary(calls.setting("retries")).vary(calls.setting("timeout"))
}

fn unshipped_order(design: &Design, provider: usize) -> Option<Reason> {
    let charge = design.dependencies().find(|calls| calls.target == provider)?;
    let config = &charge.step?.1.config;
    if config.two_phase {
        return Some(risk(charge.text("why-design-two-phase")).setting(charge.setting("two_phase")));
    }
    let id = match (config.compensate, design.parts[charge.caller].consumes()) {
        (true, Some(_)) => "why-design-consumer-saga",
        (true, None) => "why-design-saga",
        (false, _) => "why-design-no-refund",
    };
    let reason = risk(charge.text(id)).adjustable(charge.setting("compensate"));
    let ships = |calls: &Dependency<'_>| {
        calls.caller == charge.caller && design.effect_of(calls.target) == Some(Effect::Ship)
    };
    let Some(shipment) = design.dependencies().find(ships) else { return Some(reason) };
    let two_phase = [charge.setting("two_phase"), shipment.setting("two_phase")];
    // Two-phase commit replaces the refund.
    Some(
        reason.vary_together(
            two_phase.into_iter().chain(config.compensate.then(|| charge.setting("compensate"))),
        ),
    )
}

fn stale_read(design: &Design, service: usize) -> Option<Reason> {
    let lookups = design.parts[service].steps.iter().filter(|step| step.verb == Verb::LookAside);
    let cache = lookups
        .map(|step| &design.parts[step.to])
        .find(|cache| cache.category != Category::Cache || CacheConfig::of(&cache.settings).ttl == 0)?;
    let reason = risk(Text::new("why-design-stale").with("part", cache.title.clone()));
    if cache.category != Category::Cache {
        return Some(reason);
    }
    Some(reason.vary(cache.setting("leases")).adjustable(cache.setting("ttl")))
}

fn missing_record(run: Run<'_>, Pipeline { job, .. }: Pipeline) -> Reason {
    let parts = &run.design().parts;
    let timeouts = parts[job].transaction_length().and_then(|_| run.transaction_timeouts(job));
    let Some(((timeout, _), topic)) = timeouts.zip(parts[job].writes_to) else {
        return risk(Text::new("why-design-dropped-record"));
    };
    let setting = match parts[job].own_transaction_timeout() {
        Some(_) => parts[job].setting("transaction_timeout"),
        None => parts[topic].setting("transaction"),
    };
    let text = Text::new("why-design-transaction-timeout").with("part", parts[job].title.clone());
    risk(text.with("timeout", Arg::Time(timeout))).adjustable(setting)
}

fn duplicate_record(run: Run<'_>, consumer: usize) -> Reason {
    let (design, ledger) = (run.design(), run.ledger());
    let is_redelivery =
        ledger.findings.cases(Finding::CountedTwice).next().is_some_and(|it| it.is_redelivery);
    // The jobs that lead to the consumer, the last one first, each with its output.
    let writer = |topic: Option<usize>| {
        Some((design.parts.iter().position(|job| topic.is_some() && job.writes_to == topic)?, topic?))
    };
    let jobs = std::iter::successors(writer(design.parts[consumer].consumes()), |(job, _)| {
        writer(design.parts[*job].reads_from)
    });
    let exposed = jobs.take(design.parts.len()).find(|(job, _)| !design.commits_results(*job));
    let Some((job, topic)) = exposed.filter(|_| !is_redelivery) else {
        return risk(Text::new("why-design-redelivery").with("part", design.parts[consumer].title.clone()));
    };
    let (job, topic) = (&design.parts[job], &design.parts[topic]);
    let (sink, isolation) = (job.setting("sink"), topic.setting("isolation"));
    risk(Text::new("why-design-uncommitted").with("part", job.title.clone()))
        .setting(if job.transaction_length().is_some() { isolation.clone() } else { sink.clone() })
        .vary_together([sink, isolation])
        .among(["transactional", "read_committed"])
}

/// Returns the risk to latency of a step that repeats its call, such as the N + 1 query problem.
fn repeated_calls(run: Run<'_>) -> Option<Reason> {
    run.design().dependencies().find_map(|calls| {
        let (setting, (index, step)) = (calls.repetitions()?, calls.step?);
        let sums = &run.ledger().activity.parts[calls.caller];
        let text = calls.text("why-design-repeats").with("count", step.config.repeat);
        (*sums.waits.get(index)? as f64 > COSTLY_SHARE * sums[Sum::ServedTime] as f64)
            .then(|| Reason::risk(Aspect::Liveness, text).adjustable(setting))
    })
}
