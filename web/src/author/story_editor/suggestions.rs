//! Suggests the first moments of a story: the run's faults, and the waits and decisions that follow from them.

use netsplit_lab::capabilities_of;
use netsplit_lab::scenario::limits::LINE_CHARS;
use netsplit_lab::teach::explanation::{Step, StepKind, key_moments};
use netsplit_on_demand::{on_demand, part};

use super::draft::DraftMoment;
use crate::session::simulation::Session;

/// The run is replayed three times on the page's own thread, so a longer one gets no suggestions.
const MAX_EVENTS: u64 = 1_000_000;

pub fn suggested_moments(session: &Session) -> Vec<DraftMoment> {
    let (experiment, scenario) = (session.experiment(), session.current_branch_document());
    let events_per_ns = experiment.events() as f64 / experiment.now().max(1) as f64;
    if capabilities_of(&scenario).has_slow_events
        || events_per_ns * experiment.frontier() as f64 > MAX_EVENTS as f64
    {
        return Vec::new();
    }
    let mut moments: Vec<DraftMoment> = Vec::new();
    for step in on_demand!(part::FINDER, key_moments(&scenario, experiment.frontier())) {
        match moments.last_mut().filter(|last| last.time() == Some(step.at_ns)) {
            // Two moments cannot have the same time.
            Some(last) if last.moment.text.chars().count() + step.text.chars().count() < LINE_CHARS => {
                last.moment.text = format!("{} {}", last.moment.text, step.text);
            }
            Some(_) => {}
            None => moments.push(to_moment(step)),
        }
    }
    moments
}

fn to_moment(step: Step) -> DraftMoment {
    let mut draft = DraftMoment::at(step.at_ns);
    draft.moment.text = step.text.chars().take(LINE_CHARS).collect();
    draft.moment.label = step.kind.label().trim_end_matches('.').to_owned();
    // The picture of a recovery is the whole system at work.
    if step.kind != StepKind::Recovered {
        draft.moment.spotlight.subjects = step.subjects;
    }
    draft
}
