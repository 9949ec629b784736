//! Simulates a run to its end, a little in each frame, and sums up what happened.

use netsplit_lab::Experiment;
use netsplit_lab::check::client_impact::impact_after_warm_up;
use netsplit_lab::i18n::labels::promise_outcome;
use netsplit_lab::i18n::text::translate_count;
use netsplit_lab::scenario::{Moment, Scenario};
use netsplit_lab::teach::story::{Lookahead, MomentTime, Reached};

use super::compose::without_story;
use crate::build::design::entry::design_guarantees;
use crate::session::run::guarantees::Guarantees;

const EVENTS_PER_SLICE: u64 = 1_024;
/// A longer run gets no summary, to limit the memory.
const MAX_EVENTS: u64 = 3_000_000;

#[derive(Default)]
pub struct Outcome {
    run: Option<Scenario>,
    experiment: Option<Experiment>,
    /// The worst violation, or else the impact on clients. It is empty until the run has ended.
    pub text: String,
    /// The id of that violation.
    pub violation: Option<String>,
    /// Whether the run keeps the guarantee that it was meant to fix. The text then starts with that.
    pub is_fixed: bool,
    /// The story's moments without their texts, and a copy of the run that looks for those with a condition.
    moments: Vec<Moment>,
    lookahead: Option<Lookahead>,
}

impl Outcome {
    /// Starts over, unless `story` has the same run and the same conditions as before.
    pub fn follow(&mut self, story: Option<Scenario>) {
        let has_condition = |story: &&Scenario| story.moments.iter().any(|moment| moment.when.is_some());
        let without_text = |it: &Moment| Moment { at: it.at, when: it.when.clone(), ..Moment::default() };
        let conditional = story.as_ref().filter(has_condition).cloned();
        let moments: Vec<Moment> = conditional.iter().flat_map(|it| &it.moments).map(without_text).collect();
        let run = story.map(|story| Scenario {
            title: String::new(),
            notes: String::new(),
            ..without_story(story)
        });
        if run != self.run || moments != self.moments {
            let mut experiment = run.as_ref().and_then(|run| Experiment::open(run).ok());
            if let Some(experiment) = &mut experiment {
                experiment.disable_snapshots();
                experiment.record_calls();
            }
            let lookahead = conditional.and_then(|story| Lookahead::new(&story).ok());
            *self = Self { run, experiment, moments, lookahead, ..Self::default() };
        }
    }

    /// Returns whether the story's moment with this index is known not to occur.
    pub fn misses(&self, index: usize) -> bool {
        let time = self.lookahead.as_ref().and_then(|lookahead| lookahead.moments().get(index));
        time.is_some_and(|time| *time != MomentTime::Ahead && time.at().is_none())
    }

    pub fn is_pending(&self) -> bool {
        self.experiment.is_some()
    }

    /// Simulates one slice. Returns whether that was the last one. A replay passes the id of the violation `to_fix`.
    pub fn advance(&mut self, to_fix: Option<&str>) -> bool {
        let Some(experiment) = &mut self.experiment else { return true };
        if let Some(lookahead) = self.lookahead.as_mut().filter(|it| it.reached().is_some()) {
            lookahead.advance(EVENTS_PER_SLICE);
            let is_too_long = lookahead.reached().is_some_and(|Reached { events, .. }| events >= MAX_EVENTS);
            if is_too_long || !lookahead.moments().contains(&MomentTime::Ahead) {
                lookahead.stop();
            }
            return false;
        }
        experiment.advance(experiment.duration(), EVENTS_PER_SLICE);
        if experiment.run_checker(4 * EVENTS_PER_SLICE) && experiment.finished() {
            let guarantees = design_guarantees(experiment).unwrap_or_else(|| Guarantees::of(experiment));
            self.violation = guarantees.main_violation().map(|it| it.id.clone());
            self.text = if self.violation.is_some() || !experiment.instance().has_clients() {
                guarantees.status(false).text
            } else {
                describe_impact(experiment)
            };
            let fixed = to_fix.filter(|id| guarantees.has_kept(id));
            if let Some(kept) =
                fixed.and_then(|id| promise_outcome(experiment.instance().algorithm(), id, true))
            {
                let rest = self.violation.is_some().then(|| format!(" {}.", self.text.trim_end_matches('.')));
                (self.text, self.is_fixed) =
                    (format!("{}.{}", kept.trim_end_matches('.'), rest.unwrap_or_default()), true);
            }
        } else if experiment.events() < MAX_EVENTS {
            return false;
        }
        self.experiment = None;
        true
    }
}

/// Adds the number of failed requests to an outage, which may be short even though many requests fail around it.
fn describe_impact(experiment: &Experiment) -> String {
    let impact = impact_after_warm_up(experiment);
    match impact.sent - impact.succeeded {
        count if impact.outage.is_some() && count > impact.failed_in_outage => {
            format!("{} {}", impact.sentence, translate_count("author-unanswered", count))
        }
        _ => impact.sentence,
    }
}
