//! "What if": replays the run with other settings, and measures what they change.
//!
//! The first change that prevents the harm is the explanation's *fix*. It is offered with at most one other change.

mod candidates;
mod wording;

use netsplit_checker::{self as checker, Call, Event};
use netsplit_protocols::parts::narration::WhatIf as Suggestion;
use netsplit_scenario::catalogue::ParamDecl;
use netsplit_scenario::design::Objective;
use netsplit_scenario::{Params, Scenario, to_value, validate};

use super::costs::{Figure, LOST_WRITES, paired_figures};
use super::harm::{Case, Harm, Trial};
use super::impact::Outcome;
use super::incident::Incident;
use super::observed::Observed;
use super::{Explanation, WhatIf};
use crate::catalog::declarations::catalog;
use crate::check::period::Period;
use crate::check::terms::Terms;
use crate::i18n::numbers::format_count;
use crate::i18n::text::translate;
use crate::run::experiment::Experiment;
use crate::teach::counterexample::draft::{join_list, join_sentences};
use crate::teach::counterexample::faults::effective_origins;
use crate::teach::counterexample::violation::Violation;
pub(super) use candidates::owner;
use candidates::{Candidate, Guarantee, Source, current_settings, removes_bug};
use wording::{current_option, describe_changes, describe_lost_guarantee, label};

const MAX_OFFERS: usize = 2;
/// The most settings that a sentence names as tried.
const MAX_NAMED: usize = 3;

/// Returns the scenario with other settings, or `None` if they are invalid.
pub(super) fn apply(scenario: &Scenario, changes: &Params) -> Option<Scenario> {
    let mut scenario = scenario.clone();
    scenario.system.params.extend(changes.clone());
    // This also moves the settings of a design into its parts.
    validate(to_value(&scenario), catalog()).ok()
}

/// A change that prevents the harm.
struct Fix {
    changes: Params,
    /// The result of its replay, in a sentence that names it.
    result: String,
    /// The additional failures in its replay, and the guarantee that it gives up. Each may be empty.
    failures: String,
    lost_guarantee: String,
}

pub(super) struct FixSearch {
    /// Every setting, with its value in the run as its default.
    settings: Vec<ParamDecl>,
    /// The next one is the last.
    candidates: Vec<Candidate>,
    incident: Option<Incident>,
    /// The labels of the settings that have been tried.
    tried: Vec<String>,
    /// Whether the incident is the whole run, which has no fault to recover from.
    is_whole_run: bool,
    fix: Option<Fix>,
    offers: Vec<WhatIf>,
}

impl FixSearch {
    pub(super) fn new(case: &mut Case, incident: Option<Incident>, suggestions: &[Suggestion]) -> Self {
        case.run.seek(case.until);
        let settings = current_settings(&case.run);
        let mut candidates = candidates::list(case, &settings, suggestions);
        candidates.reverse();
        // Without a fault, the incident covers only the one request, which is too little to judge a setting.
        let is_whole_run = matches!(case.harm, Harm::Request(_))
            && incident.is_some()
            && effective_origins(&case.run).iter().all(|(at, _)| *at > case.until);
        let incident = if is_whole_run {
            Incident::observe(&case.run, &[], Period { from: 0, to: case.until }, Vec::new(), None)
        } else {
            incident
        };
        Self {
            settings,
            candidates,
            incident,
            is_whole_run,
            tried: Vec::new(),
            fix: None,
            offers: Vec::new(),
        }
    }

    /// Tries the next candidate. Once there are no more, completes the explanation and returns true.
    pub(super) fn step(&mut self, case: &mut Case, explanation: &mut Explanation) -> bool {
        let helpful = self.offers.iter().filter(|offer| offer.helps).count();
        let is_fixed = self.fix.is_some() || (helpful > 0 && !matches!(case.harm, Harm::Violation { .. }));
        let is_wanted =
            |it: &Candidate| !is_fixed || (matches!(it.source, Source::Suggested(_)) && helpful < MAX_OFFERS);
        let Some(candidate) = self.candidates.pop().filter(is_wanted) else {
            self.conclude(case, explanation);
            return true;
        };
        let offer = self.evaluate(case, candidate);
        self.offers.extend(offer.filter(|offer| self.offers.iter().all(|it| it.params != offer.params)));
        false
    }

    fn evaluate(&mut self, case: &mut Case, candidate: Candidate) -> Option<WhatIf> {
        for setting in self.settings.iter().filter(|setting| candidate.changes.contains_key(&setting.id)) {
            let label = translate("counterexample-quoted", &[("text", setting.label.clone())]);
            if !self.tried.contains(&label) {
                self.tried.push(label);
            }
        }
        let fix = match case.harm {
            Harm::Violation { .. } => self.prevent_violation(case, &candidate),
            Harm::Request(_) if self.fix.is_none() => self.reduce_failures(case, &candidate.changes),
            Harm::Request(_) | Harm::Faults(_) => None,
        };
        let trade_off = match candidate.source {
            Source::Suggested(id) => Some(id),
            _ if fix.is_none() => return None,
            _ => None,
        };
        let params = fix.as_ref().map_or(candidate.changes, |it| it.changes.clone());
        let (failures, lost_guarantee) =
            fix.as_ref().map(|it| (it.failures.clone(), it.lost_guarantee.clone())).unwrap_or_default();
        let is_fix = fix.is_some();
        self.fix = self.fix.take().or(fix);
        let (helps, effect) = match &case.harm {
            Harm::Violation { violation, .. } if !violation.is_stall => (
                is_fix,
                translate(if is_fix { "report-if-prevents" } else { "report-if-still-violated" }, &[]),
            ),
            _ => self.measure(case, &params, is_fix)?,
        };
        let changes = describe_changes(&case.run, &self.settings, &params);
        let declared = trade_off.map(|id| {
            translate(id, &[("value", changes.first().map(|it| it.to.clone()).unwrap_or_default())])
        });
        let trade_off = join_sentences(&[&declared.unwrap_or(lost_guarantee), &failures]);
        Some(WhatIf { label: label(&self.settings, &params), params, changes, helps, effect, trade_off })
    }

    /// Observes the incident with other settings. Returns whether they help, and their effect in words.
    fn measure(&self, case: &mut Case, changes: &Params, is_fix: bool) -> Option<(bool, String)> {
        let incident = self.incident.as_ref()?;
        let original = &incident.observed;
        let changed = Observed::run(&apply(&case.scenario(), changes)?, &original.window)?;
        case.replays += 1;
        // If another node has become the leader, the fault is no longer the same.
        if changed.leader != original.leader && !is_fix {
            return None;
        }
        let (before, after) =
            (incident.outcome(), changed.impact.outcome(incident.baseline.as_ref().map(|it| &it.impact)));
        let duration = |outcome: Outcome| outcome.recovery().map(|time| time - original.window.from);
        // A recovery counts as sooner if it takes less than four fifths of the time.
        let is_sooner = match (duration(after), duration(before)) {
            _ if self.is_whole_run => false,
            (Some(new), Some(old)) => 5 * new < 4 * old,
            _ => before.is_unresolved() && !after.is_unresolved(),
        };
        let figures = paired_figures(&changed, original);
        let gain = figures.iter().find(|(new, old)| new.is_better_than(old));
        let loss = figures.iter().find(|(new, old)| old.is_better_than(new));
        let compare = |(new, old): &(Figure, Figure)| {
            translate(
                "report-if-figure",
                &[("name", new.label.clone()), ("new", new.text.clone()), ("old", old.text.clone())],
            )
        };
        let is_worse = after.is_unresolved() && !before.is_unresolved();
        // No outage is as bad as lost data. Its figure comes first, so it is also the gain or the loss.
        let is_about_data =
            |pair: Option<&(Figure, Figure)>| pair.is_some_and(|(new, _)| new.id == LOST_WRITES);
        let is_better =
            gain.is_some() && (loss.is_none() || changed.impact.troubled() < original.impact.troubled());
        let helps = is_fix || is_about_data(gain) || (!is_worse && (is_sooner || is_better));
        let outcome = changed.describe(after) + ".";
        // A figure that is the same as without the fault is not a price of the change.
        let usual = incident.baseline.as_ref().map(|it| paired_figures(&changed, it)).unwrap_or_default();
        let is_usual = |id: &str| usual.iter().any(|(new, old)| new.id == id && new.text == old.text);
        let price = figures.iter().find(|(new, old)| old.is_better_than(new) && !is_usual(&new.id));
        let [gain_text, loss_text] = [gain, price].map(|pair| pair.map(compare).unwrap_or_default());
        let effect = match helps {
            true if self.is_whole_run => join_sentences(&[&gain_text, &loss_text]),
            false if self.is_whole_run => {
                join_sentences(&[&translate("report-if-no-help", &[]), &gain_text, &loss_text])
            }
            // This outcome compares with the run without the fault, and would read as if the change did harm.
            true if after == Outcome::Worse && gain.is_some() => join_sentences(&[&gain_text, &loss_text]),
            true if is_sooner && !is_about_data(gain) => join_sentences(&[&outcome, &loss_text]),
            true if after.is_unresolved() || is_about_data(gain) => {
                join_sentences(&[&gain_text, &outcome, &loss_text])
            }
            true => join_sentences(&[&outcome, &gain_text, &loss_text]),
            false => {
                // It is worse if it takes a quarter longer, and a little help if it saves a twentieth of the time.
                let id = match (duration(after), duration(before)) {
                    (Some(new), Some(old)) if 4 * new > 5 * old => "report-if-worse",
                    (Some(new), Some(old)) if 20 * new < 19 * old => "report-if-little-help",
                    _ if is_worse => "report-if-worse",
                    _ => "report-if-no-help",
                };
                join_sentences(&[&translate(id, &[]), &outcome])
            }
        };
        Some((helps, effect))
    }

    /// Returns the candidate without its needless changes, if it prevents the violation.
    fn prevent_violation(&self, case: &mut Case, candidate: &Candidate) -> Option<Fix> {
        let Harm::Violation { id, .. } = &case.harm else { return None };
        let (id, mut changes) = (id.clone(), candidate.changes.clone());
        let mut run = replay_unharmed(case, &changes, candidate.source)?;
        // Try to do without each change, unless the system has suggested them, in which case they belong together.
        let is_suggested = matches!(candidate.source, Source::Suggested(_));
        let removable = if is_suggested { Vec::new() } else { candidate.changes.keys().collect() };
        for key in removable {
            let mut fewer = changes.clone();
            fewer.remove(key);
            // A change is needed if the guarantee depends on it, even if this run happens to do without it.
            let guarantee = Guarantee::new(&case.run, &id);
            let is_guaranteed = guarantee.is_improved_by(&fewer);
            if !fewer.is_empty()
                && (is_guaranteed || !guarantee.is_improved_by(&changes))
                && let Some(shorter) = replay_unharmed(
                    case,
                    &fewer,
                    if is_guaranteed { Source::Reasoned } else { Source::Guessed },
                )
            {
                (changes, run) = (fewer, shorter);
            }
        }
        let message_id = match Terms::of(&run, &id).promised && !Objective::is_id(&id) {
            _ if removes_bug(&changes) => "explain-fix-bug",
            true => "explain-fix",
            false => "explain-fix-this-run",
        };
        let args = [
            ("settings", label(&self.settings, &changes)),
            ("bug", current_option(&self.settings, &changes)),
        ];
        case.run.seek(case.horizon);
        let (before, after) = (case.run.tally().failed, run.tally().failed);
        let counts = [("after", format_count(after)), ("before", format_count(before))];
        let failures = if after > before + before / 10 {
            translate("explain-fix-price", &counts)
        } else {
            String::new()
        };
        let lost_guarantee = describe_lost_guarantee(&case.run, &run).unwrap_or_default();
        case.run.seek(case.until);
        Some(Fix { changes, result: translate(message_id, &args), failures, lost_guarantee })
    }

    /// No setting saves every request from a fault, so one counts as a fix if it saves this one and at least halves the
    /// failures.
    fn reduce_failures(&self, case: &mut Case, changes: &Params) -> Option<Fix> {
        let scenario = apply(&case.scenario(), changes)?;
        let run = case.rerun(&scenario)?;
        // After a fault, the same requests count as in its costs.
        let [(failed_before, ok_before), (failed, ok)] =
            match self.incident.as_ref().filter(|it| it.baseline.is_some()) {
                Some(Incident { observed, .. }) => [observed, &Observed::run(&scenario, &observed.window)?]
                    .map(|it| (it.impact.failed, it.impact.succeeded)),
                None => [&case.run, &run].map(|it| (it.tally().failed, it.tally().ok)),
            };
        let args = [
            ("settings", label(&self.settings, changes)),
            ("before", format_count(failed_before)),
            ("after", format_count(failed)),
        ];
        let lost_guarantee = describe_lost_guarantee(&case.run, &run).unwrap_or_default();
        let halves_failures = failed * 2 <= failed_before && failed < failed_before && ok > ok_before;
        if !halves_failures || !matches!(case.replay(&scenario), Trial::Unharmed(_)) {
            return None;
        }
        let result = translate("explain-fix-fewer", &args);
        Some(Fix { changes: changes.clone(), result, failures: String::new(), lost_guarantee })
    }

    fn conclude(&mut self, case: &mut Case, explanation: &mut Explanation) {
        let (mut offers, useless): (Vec<WhatIf>, Vec<WhatIf>) =
            self.offers.drain(..).partition(|offer| offer.helps);
        if let Some(index) =
            offers.iter().position(|it| self.fix.as_ref().is_some_and(|fix| fix.changes == it.params))
        {
            offers[..=index].rotate_right(1);
        }
        // One change that does not help is offered too, because it is instructive, unless there was nothing to fix.
        let has_harm = !matches!(case.harm, Harm::Faults(_))
            || self.incident.as_ref().is_some_and(|it| it.outcome() != Outcome::Unharmed);
        let useless = useless.into_iter().take(usize::from(has_harm));
        explanation.what_if = offers.into_iter().chain(useless).take(MAX_OFFERS).collect();
        case.run.seek(case.time());
        let remedy = case.run.checks().remedy().map(|remedy| remedy.sentence).unwrap_or_default();
        let violation =
            if let Harm::Violation { violation, .. } = &case.harm { Some(&**violation) } else { None };
        // A stall's deciding step names the wait that holds up the requests, which says more than an unmet assumption.
        let needs_caveat = |it: &&Violation| !it.is_stall || explanation.deciding_step.is_none();
        let caveat = violation.filter(needs_caveat).map_or("", |violation| &violation.caveat);
        explanation.prevention = match (&self.fix, violation) {
            (Some(fix), _) => join_sentences(&[caveat, &fix.result, &fix.failures, &fix.lost_guarantee]),
            (None, Some(violation)) if !violation.is_stall || remedy.is_empty() => {
                let named = &self.tried[..self.tried.len().min(MAX_NAMED)];
                let result = (!named.is_empty())
                    .then(|| translate("explain-fix-none", &[("settings", join_list(named))]));
                join_sentences(&[caveat, &result.unwrap_or_default(), &remedy])
            }
            (None, _) => remedy,
        };
        explanation.fix = self.fix.take().map(|fix| fix.changes);
        explanation.fix_label =
            explanation.fix.as_ref().map(|fix| label(&self.settings, fix)).unwrap_or_default();
    }
}

/// Returns the run with these changes, if it works and lacks the violation.
fn replay_unharmed(case: &mut Case, changes: &Params, source: Source) -> Option<Box<Experiment>> {
    let scenario = apply(&case.scenario(), changes)?;
    let Trial::Unharmed(run) = case.replay(&scenario) else { return None };
    // A system that serves hardly anybody, or accepts no write, has nothing to get wrong.
    let (served, served_before) = (run.tally().ok, case.run.tally().ok);
    let is_guess = source == Source::Guessed;
    let min_served = if is_guess { served_before / 2 } else { served_before.min(1) };
    if served < min_served || (has_writes(&case.run) && !has_writes(&run)) {
        return None;
    }
    if is_guess && case.harmful_seed(&scenario).is_some() {
        return None;
    }
    Some(run)
}

fn has_writes(run: &Experiment) -> bool {
    let history = run.instance().history();
    history.records().iter().any(|record| {
        matches!(record.entry, Event::Complete { outcome: checker::Outcome::Ok(_), .. })
            && matches!(history.call(record), Some(Call::Write { .. }))
    })
}
