//! Traces the writes that a part has lost back to the requests that made them.

use netsplit_on_demand::{on_demand, part};
use netsplit_sim::small::{self, Set};
use netsplit_sim::time::Nanos;

use crate::check::checks::Checks;
use crate::check::grade::Grade;
use crate::check::promises::{DEFAULT_STEP_BUDGET, check_one};
use crate::run::design::LostRequest;
use crate::run::experiment::Experiment;
use crate::run::monitors::DURABLE;
use crate::run::monitors::survivors::{acknowledged_write, written_version};
use crate::run::timeline::faults::effective_faults;

/// How hard to look for lost writes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effort {
    /// Checks a part's history only if there is a sign of an unreported loss, or at the end of the run.
    Quick,
    /// Checks every part's history.
    Thorough,
}

impl Checks<'_> {
    /// The successful requests whose writes or messages a part has lost, ordered by the time of the loss. It covers
    /// each part as far as that has been [advanced](Experiment::advance_part).
    pub fn lost_requests(&self) -> Vec<LostRequest> {
        self.experiment.design().map_or_else(Vec::new, |_| {
            on_demand!(part::DESIGN, lost_requests(self.experiment, Effort::Quick))
        })
    }
}

pub(crate) fn lost_requests(design: &Experiment, effort: Effort) -> Vec<LostRequest> {
    let Some(run) = design.design() else { return Vec::new() };
    let mut lost = Vec::new();
    for (index, name) in run.design().parts.iter().map(|part| &part.name).enumerate() {
        let Some(part) = design.part(name) else { continue };
        for (value, time) in lost_values(&part, effort) {
            let request = run.request_of(index, value).filter(|request| run.has_succeeded(*request));
            lost.extend(request.map(|request| LostRequest { request, part: name.clone(), time }));
        }
    }
    small::sort_by_key(&mut lost, |lost| lost.time);
    let mut seen = Set::new();
    lost.retain(|lost| seen.add(lost.request));
    lost
}

/// Whether a fault may have destroyed acknowledged writes that the part's own durability check cannot identify.
pub(super) fn may_have_lost_writes(part: &Experiment) -> bool {
    let records = part.instance().history().prefix(part.events());
    effective_faults(part).iter().any(|(_, span)| span.fault.at <= part.now())
        && records.iter().any(|record| acknowledged_write(records, record).is_some())
        && check_one(part, DURABLE, DEFAULT_STEP_BUDGET)
            .is_some_and(|result| result.grade == Grade::Undecided)
}

/// The acknowledged values that a part has lost up to its cursor, each with the time of its detection.
fn lost_values(part: &Experiment, effort: Effort) -> Vec<(u64, Nanos)> {
    let mut writes = reported_writes(part);
    // The monitor reports a write only once no replica holds it, which never happens in a lasting split brain.
    // It also stops searching a long history.
    let has_unreported = part.recorder.lost_writes_at(part.now()) > writes.len() as u64;
    if effort == Effort::Thorough || has_unreported || part.finished() {
        writes.extend(missing_writes(part));
    }
    let history = part.instance().history();
    let to_value = |(write, time): (usize, u64)| {
        let (_, value) = written_version(history.call(&history.records()[write])?)?;
        Some((value, time))
    };
    writes.into_iter().filter_map(to_value).collect()
}

/// The writes that the part's monitor has reported, as `(history index, time of the report)`.
fn reported_writes(part: &Experiment) -> Vec<(usize, u64)> {
    let reports = part.instance().lost_writes.iter().flat_map(|monitor| monitor.reported());
    let with_time = |(write, event): (usize, u64)| {
        let violation = part.recorder.invariant_violations.iter().find(|record| record.event == event);
        (write, violation.map_or(part.now(), |record| record.time))
    };
    reports.filter(|(_, event)| *event <= part.events()).map(with_time).collect()
}

/// The writes that the part's own durability check finds missing, as `(history index, time)`. The time is when
/// the part's count of lost writes next rose, or else the cursor.
fn missing_writes(part: &Experiment) -> Vec<(usize, u64)> {
    let result = check_one(part, DURABLE, DEFAULT_STEP_BUDGET);
    let Some(result) = result.filter(|result| result.number > 0 && result.grade != Grade::Undecided) else {
        return Vec::new();
    };
    let recorder = &part.recorder;
    let interval = part.recorder.sample_interval;
    let rises: Vec<u64> = (1..=part.now() / interval)
        .map(|sample| sample * interval)
        .filter(|time| recorder.lost_writes_at(*time) > recorder.lost_writes_at(time - interval))
        .collect();
    let with_time = |write: usize| {
        let invoked = part.instance().history().records()[write].time;
        let next_rise = rises.get(rises.partition_point(|time| *time <= invoked));
        (write, next_rise.copied().unwrap_or(part.now()))
    };
    result.operations.into_iter().map(with_time).collect()
}
