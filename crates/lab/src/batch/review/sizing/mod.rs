//! Finds the fewest instances of each service for a target load, and adds a spare one.
//!
//! Each standby region is sized first, with all of the traffic. Those sizes are the minimum for normal operation.
//!
//! A *standby* region gets no traffic today, and a *takeover* is a run in which it gets all of it. A service's *floor* is
//! the fewest instances that have not been ruled out.

mod search;

use super::Options;
use super::guarantees::describe_side_effects;
use super::job::{Case, Fixed, JobResult, Load};
use super::report::{ServiceSize, Sizing};
use super::results::{Lookup, Runs};
use super::services::Service;
use super::subject::{Subject, number_setting};
use super::text::{Sentence, message, millis, number, percent, share};
use super::usage::Usage;
use crate::i18n::text::translate;
use search::{Confirmed, Search, Unconfirmed, busiest_resources};

/// The message for a service that gets no traffic, and so gets no spare either.
const KEEPS_SIZE: &str = "review-size-standby";

struct Standbys {
    /// For each service whose size a takeover decides, its utilization during that takeover.
    usages: Vec<Option<Usage>>,
    /// The regions that could not carry the load, each with the reason.
    failures: Vec<(String, String)>,
}

fn is_idle(usage: &Usage) -> bool {
    usage.mean == Fixed::default()
}

pub(super) fn find(
    subject: &Subject,
    options: &Options,
    today: &Runs<'_>,
    lookup: &mut Lookup<'_>,
) -> Sizing {
    let target = options.target_load.map_or(Load(2 * subject.load.0), Load::new);
    let target_load = target.per_second();
    let max_utilization = options.max_utilization;
    let sizing = if subject.services.is_empty() {
        without_sizes("review-sizing-no-services", Unconfirmed::default())
    } else {
        size_services(subject, target, max_utilization, today, lookup)
            .unwrap_or_else(|| without_sizes("review-sizing-pending", Unconfirmed::default()))
    };
    Sizing { target_load, max_utilization, ..sizing }
}

fn without_sizes(id: &str, Unconfirmed { why, run }: Unconfirmed) -> Sizing {
    Sizing { summary: Sentence::new(id, &[("why", why)]), run, ..Sizing::default() }
}

/// Returns `None` while it waits for a run.
fn size_services(
    subject: &Subject,
    target: Load,
    max_utilization: f64,
    today: &Runs<'_>,
    lookup: &mut Lookup<'_>,
) -> Option<Sizing> {
    if !today.is_complete {
        lookup.foreseen += lookup.seed_count() as usize;
        return None;
    }
    let usages = busiest_resources(subject, &today.finished);
    let floors = subject.services.iter().map(|service| service.fewest).collect();
    let mut search =
        Search { subject, target, max_utilization, counts: Vec::new(), floors, grown: Vec::new() };
    search.counts = search.estimate(&usages, target.per_second() / subject.load.per_second());
    if today.first_violation().is_some() {
        // Workers that wait for an overloaded part look busy, so today's utilization may be far too high.
        for (count, service) in search.counts.iter_mut().zip(&subject.services) {
            *count = (*count).min(2 * service.instances).max(service.fewest);
        }
    }
    let standbys = size_standbys(&mut search, &usages, lookup)?;
    for (index, service) in subject.services.iter().enumerate() {
        if standbys.usages[index].is_none() && is_unmeasured(subject, service, &usages[index]) {
            search.floors[index] = service.instances;
        }
        search.counts[index] = search.counts[index].max(search.floors[index]);
    }
    match search.run(None, lookup)? {
        Ok(confirmed) => with_side_effects(describe(&search, &confirmed, standbys), lookup),
        Err(last) => Some(without_sizes("review-sizing-failed", last)),
    }
}

/// Warns if the suggested sizes violate further guarantees, as a race between two instances can. Applying them leaves the
/// load as it is, so both runs have today's. Returns `None` while it waits for them.
fn with_side_effects(mut sizing: Sizing, lookup: &mut Lookup<'_>) -> Option<Sizing> {
    let current: Vec<u32> = sizing.services.iter().map(|size| size.current).collect();
    let suggested: Vec<u32> = sizing.services.iter().map(|size| size.instances_with_spare).collect();
    if current == suggested {
        return Some(sizing);
    }
    let seed = lookup.seeds.start;
    let [before, after] =
        [current, suggested].map(|counts| lookup.runs(&Case::Resized(counts), &mut std::iter::once(seed)));
    if !before.is_complete || !after.is_complete {
        return None;
    }
    if let (Some(original), Some(resized)) = (before.finished.first(), after.finished.first())
        && let Some(warning) = describe_side_effects("review-sizing-side-effects", original, resized)
    {
        sizing.summary.append_plain(&warning);
    }
    Some(sizing)
}

/// Whether a service's utilization says nothing about its size. A fallback, for example, gets only stray calls.
fn is_unmeasured(subject: &Subject, service: &Service, usage: &Usage) -> bool {
    is_idle(usage) || subject.flows_to(&service.name).next().is_none()
}

/// Raises the floors of `normal` to what each region needs that is idle `today`.
fn size_standbys(normal: &mut Search<'_>, today: &[Usage], lookup: &mut Lookup<'_>) -> Option<Standbys> {
    let subject = normal.subject;
    let mut standbys = Standbys { usages: vec![None; today.len()], failures: Vec::new() };
    for (position, takeover) in subject.takeovers.iter().enumerate() {
        let is_reached = |index: usize| takeover.reaches(&subject.services[index].name);
        let is_standby = |index: usize| {
            let is_shared = subject.takeovers.iter().all(|it| it.reaches(&subject.services[index].name));
            is_idle(&today[index]) && is_reached(index) && !is_shared
        };
        if !(0..today.len()).any(is_standby) {
            continue;
        }
        // A standby usually mirrors the active region, whose largest service makes a generous first guess.
        let largest = normal.counts.iter().copied().max().unwrap_or(1);
        let mut search = normal.clone();
        for (index, count) in search.counts.iter_mut().enumerate() {
            let guess = if is_standby(index) {
                largest
            } else if is_reached(index) {
                *count
            } else {
                0
            };
            *count = guess.max(normal.floors[index]);
        }
        match search.run(Some(position), lookup)? {
            Ok(Confirmed { counts, usages, .. }) => {
                for (index, usage) in usages.into_iter().enumerate().filter(|(index, _)| is_standby(*index)) {
                    standbys.usages[index] = Some(usage);
                }
                normal.floors = counts;
                normal.grown = search.grown;
            }
            Err(last) => standbys.failures.push((subject.label(&takeover.region), last.why)),
        }
    }
    Some(standbys)
}

fn describe(
    search: &Search<'_>,
    Confirmed { counts, usages, runs }: &Confirmed<'_>,
    standbys: Standbys,
) -> Sizing {
    let median = |figure: fn(&JobResult) -> Option<Fixed>| {
        runs.spread(&|result| figure(result).map(Fixed::get)).unwrap_or_default().median
    };
    let args = [
        ("latency", millis(median(|result| result.p99_ms))),
        ("errors", percent(median(|result| Some(result.error_percent)))),
    ];
    let mut sizing = Sizing {
        summary: Sentence::new("review-sizing-result", &args),
        run: Some(runs.finished[0].run.clone()),
        ..Sizing::default()
    };
    if search.subject.covered_users().is_some() {
        sizing.summary.append("review-all-users", &[]);
    }
    for (region, why) in standbys.failures {
        sizing.summary.append("review-sizing-takeover-failed", &[("part", region), ("why", why)]);
    }
    for (index, service) in search.subject.services.iter().enumerate() {
        let (usage, reason) = match &standbys.usages[index] {
            Some(usage) => (usage, Some("review-size-takeover")),
            None => (&usages[index], reason_for_excess(search, service, counts[index], &usages[index])),
        };
        let size = service_size(search.subject, service, counts[index], usage, reason);
        sizing.overrides.extend(service.resized(size.instances));
        sizing.overrides_with_spare.extend(service.resized(size.instances_with_spare));
        sizing.services.push(size);
    }
    sizing
}

/// Returns the message that says why a service has more instances than its utilization requires.
fn reason_for_excess(
    search: &Search<'_>,
    service: &Service,
    instances: u32,
    usage: &Usage,
) -> Option<&'static str> {
    let has_excess = instances > 1
        && usage.mean.get() * f64::from(instances) <= search.max_utilization * f64::from(instances - 1);
    if is_unmeasured(search.subject, service, usage) {
        Some(KEEPS_SIZE)
    } else if instances == service.fewest {
        has_excess.then_some("review-size-named")
    } else {
        (has_excess && search.grown.contains(&service.name)).then_some("review-size-grown")
    }
}

fn service_size(
    subject: &Subject,
    service: &Service,
    instances: u32,
    usage: &Usage,
    reason: Option<&str>,
) -> ServiceSize {
    let setting = if usage.store.is_some() { "pool_size" } else { &usage.resource };
    let each = subject.design.part(&service.name).map_or(0.0, |part| number_setting(part, setting));
    let total = each * f64::from(usage.instances);
    let utilization = usage.mean.get();
    let scale = if total * utilization < 10.0 { 10.0 } else { 1.0 };
    let instances_with_spare = instances + u32::from(reason != Some(KEEPS_SIZE));
    let args = [
        ("resource", usage.resource.clone()),
        ("busy", number((total * utilization * scale).round() / scale)),
        ("total", number(total)),
        ("share", share(utilization)),
    ];
    let usage = translate("review-size-usage", &args);
    ServiceSize {
        part: service.name.clone(),
        label: subject.label(&service.name),
        current: service.instances,
        instances,
        instances_with_spare,
        utilization,
        change: describe_change(service.instances, instances),
        change_with_spare: describe_change(service.instances, instances_with_spare),
        usage: reason.map(|id| format!("{usage}. {}", message(id))).unwrap_or(usage),
    }
}

fn describe_change(current: u32, instances: u32) -> Sentence {
    let direction = match instances.cmp(&current) {
        std::cmp::Ordering::Less => "fewer",
        std::cmp::Ordering::Equal => "same",
        std::cmp::Ordering::Greater => "more",
    };
    let args = [
        ("count", instances.to_string()),
        ("direction", direction.to_owned()),
        ("difference", instances.abs_diff(current).to_string()),
    ];
    Sentence::new("review-size-change", &args)
}
