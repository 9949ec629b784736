//! "What if": searches for a change of settings that removes the harm in the headline.
//!
//! A *fix* removes at least half of it on three seeds, and causes no worse harm. `candidates` and `values` say what to try,
//! and `trial` tests it. If nothing is a fix, the search offers a change that comes close, or else `relief` says what would help.

mod candidates;
mod relief;
mod trial;
mod values;
mod wording;

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_scenario::catalogue::ParamDecl;
use netsplit_scenario::design::Objective;
use netsplit_scenario::{Params, Scenario, to_value, validate};
use netsplit_sim::declare::Aspect;
use netsplit_sim::small;

use super::case::{Case, MIN_EXTRA_TIME};
use super::costs::{FAILED, Row, paired_rows};
use super::incident::Incident;
use super::subject::Subject;
use super::{Explanation, WhatIf, standing_rule};
use crate::catalog::declarations::catalog;
use crate::check::terms::Terms;
use crate::i18n::numbers::{format_count, format_time};
use crate::i18n::text::translate;
use crate::present::harm::{Harm, HarmKind, Operations};
use crate::present::narration::reasons::{RunReason, explains, risks};
use crate::teach::counterexample::draft::{join_list, join_sentences, phrase};
use crate::teach::runs_user_code;
pub(super) use candidates::owner;
use candidates::{Candidate, current_settings, removes_bug};
use trial::{Bar, Judge, Replay, Verdict};
use wording::{
    current_option, describe_changes, describe_lost_guarantees, describe_new_violations, label, trade_off,
};

const MAX_OFFERS: usize = 2;
/// The most candidates that are tried, and the most of them that follow the first fix.
const MAX_CANDIDATES: usize = 50;
const MAX_AFTER_FIX: usize = 12;
/// The search also stops after this many times the events of the run, plus [`EXTRA_EVENTS`].
const MAX_EVENT_RATIO: u64 = 15;
const EXTRA_EVENTS: u64 = 1_500_000;
/// A fix is complete if it leaves at most one part in this many of the harm.
const NEGLIGIBLE_SHARE: u64 = 10;
/// The most settings that a sentence names as tried.
const MAX_NAMED: usize = 4;

/// Returns the scenario with other settings, or `None` if they are invalid.
pub(super) fn apply(scenario: &Scenario, changes: &Params) -> Option<Scenario> {
    let mut scenario = scenario.clone();
    scenario.system.params.extend(changes.clone());
    // This also moves the settings of a design into its parts.
    validate(to_value(&scenario), catalog()).ok()
}

/// A change that has worked on every seed.
struct Offer {
    candidate: Candidate,
    what_if: WhatIf,
    /// Whether any violation remains, or a good part of another harm.
    is_partial: bool,
    /// For a violation that it prevents, a sentence that says so.
    prevention: String,
}

pub(super) struct FixSearch {
    /// Every setting, with its value in the run as its default.
    settings: Vec<ParamDecl>,
    /// The reasons that name settings, each with its rank. The deciding one has the rank 0.
    reasons: Vec<(u32, RunReason)>,
    /// The next one is the last.
    candidates: Vec<Candidate>,
    judge: Judge,
    /// Whether the replays go on for longer than the headline has looked.
    is_extended: bool,
    /// The labels of the settings that have been tried.
    tried: Vec<String>,
    /// Whether a setting of the deciding reason has removed the harm, even at too high a price.
    is_rule_confirmed: bool,
    fixes: Vec<Offer>,
    /// The change that came closest to being a fix, with the amount of harm that it left.
    near_miss: Option<(u64, Candidate)>,
}

/// The reasons that may have to do with a harm, each with its rank.
fn related_reasons(case: &Case, harm: &Harm, incident: Option<&Incident>) -> Vec<(u32, RunReason)> {
    let run = &case.run;
    let mut reasons = Vec::new();
    if let Some(incident) = incident {
        let during =
            incident.observed.episodes.iter().filter(|it| it.from <= harm.to_ns && it.to >= harm.from_ns);
        let episodes = incident.chain().into_iter().chain(during);
        for reason in episodes.map(|episode| &episode.first) {
            let is_explanation = harm.promise.as_ref().is_some_and(|id| explains(run, reason, id));
            // A violation of safety has other remedies than the outage that comes with it.
            let rank = if harm.is_about_data() && !is_explanation { 2 } else { 1 };
            if reasons
                .iter()
                .all(|(_, it): &(u32, RunReason)| it.reason.variations != reason.reason.variations)
            {
                reasons.push((rank, reason.clone()));
            }
        }
    }
    let aspect = match harm.kind {
        HarmKind::LostData => Aspect::Durability,
        HarmKind::WrongData => Aspect::Consistency,
        _ => Aspect::Liveness,
    };
    let instance = harm.promise.as_ref().map_or(0, |id| owner(run, id).numbering.index);
    reasons.extend(risks(run, instance, aspect).into_iter().map(|risk| (1, risk)));
    reasons.extend(standing_rule(run).map(|rule| (1 + u32::from(harm.is_about_data()), rule)));
    reasons
}

impl FixSearch {
    /// Returns `None` if there is no harm to remove.
    pub(super) fn new(
        case: &mut Case,
        incident: Option<&Incident>,
        deciding: Option<RunReason>,
    ) -> Option<Self> {
        let harm = case.harm.clone()?;
        let until = case.assessment.until();
        case.run.seek(until);
        // A change needs time to act, and may only delay a violation.
        let is_open = harm.is_ongoing || harm.is_about_data();
        if is_open && until == case.until {
            case.assessment
                .extend(until + MIN_EXTRA_TIME.max(3 * (until - case.assessment.standard.from.min(until))));
        }
        let settings = current_settings(&case.run);
        let reasons: Vec<_> =
            deciding.map(|it| (0, it)).into_iter().chain(related_reasons(case, &harm, incident)).collect();
        // A user's program has only the settings of its test, and changing the test fixes nothing.
        let is_changeable = !runs_user_code(&case.run);
        let mut candidates =
            if is_changeable { candidates::list(&case.run, &settings, &harm, &reasons) } else { Vec::new() };
        candidates.truncate(MAX_CANDIDATES);
        candidates.reverse();
        Some(Self {
            settings,
            reasons,
            candidates,
            judge: Judge::new(case, harm),
            is_extended: case.assessment.until() > until,
            tried: Vec::new(),
            is_rule_confirmed: false,
            fixes: Vec::new(),
            near_miss: None,
        })
    }

    /// Tries the next candidate. Once there are no more, completes the explanation and returns true.
    pub(super) fn step(&mut self, case: &mut Case, explanation: &mut Explanation) -> bool {
        explanation.replayed_until_ns = explanation.replayed_until_ns.max(case.assessment.until());
        let budget = case.assessment.actual.events() * MAX_EVENT_RATIO + EXTRA_EVENTS;
        let is_wanted = self.fixes.len() < MAX_OFFERS && case.events < budget && self.judge.amount > 0;
        let Some(candidate) = self.candidates.pop_if(|_| is_wanted) else {
            self.conclude(case, explanation);
            return true;
        };
        if let Some(offer) = self.evaluate(case, candidate) {
            // A second fix is of interest only if it uses other settings.
            self.candidates.retain(|it| it.params.keys().all(|id| !offer.candidate.params.contains_key(id)));
            self.candidates.drain(..self.candidates.len().saturating_sub(MAX_AFTER_FIX));
            self.fixes.push(offer);
            // Giving something up is the price of correct data, so then the order of the candidates stands.
            let weighs_losses = !self.judge.harm.is_about_data();
            small::sort_by_key(&mut self.fixes, |it| {
                small::sort_key([
                    u32::from(weighs_losses) * it.candidate.lost_guarantees,
                    it.is_partial.into(),
                ])
            });
            explanation.what_if = self.fixes.iter().map(|offer| offer.what_if.clone()).collect();
        }
        false
    }

    fn evaluate(&mut self, case: &mut Case, candidate: Candidate) -> Option<Offer> {
        let scenario = apply(&case.assessment.scenario, &candidate.params)?;
        for setting in self.settings.iter().filter(|setting| candidate.params.contains_key(&setting.id)) {
            let label = phrase("quoted", &[("text", setting.label.clone())]);
            self.tried.extend(Some(label).filter(|label| !self.tried.contains(label)));
        }
        let lowest = if self.fixes.is_empty() { Bar::Quarter } else { Bar::Half };
        let verdict = self.judge.test(case, &scenario, lowest);
        let is_deciding = candidate.reason.is_some_and(|index| self.reasons[index].0 == 0);
        self.is_rule_confirmed |= is_deciding && !matches!(verdict, Verdict::Useless);
        let Verdict::Works(replay, bar) = verdict else { return None };
        match if bar == Bar::Half { self.judge.confirm(case, &scenario, bar)? } else { bar } {
            Bar::Half => return Some(self.offer(case, candidate, &replay, Bar::Half)),
            _ if self.near_miss.as_ref().is_some_and(|(amount, _)| *amount <= replay.amount) => {}
            _ => self.near_miss = Some((replay.amount, candidate)),
        }
        None
    }

    fn offer(&self, case: &Case, candidate: Candidate, replay: &Replay, bar: Bar) -> Offer {
        let harm = &self.judge.harm;
        let params = &candidate.params;
        let run = &replay.experience.run;
        let rows = paired_rows(&case.assessment, &replay.account.figures, &case.assessment.account.figures);
        let gain = rows
            .iter()
            .find(|(new, old)| new.measures(harm) && new.is_better_than(old))
            .map(|(new, old)| new.instead_of(old));
        let gain = gain.unwrap_or_else(|| {
            let args = [("new", format_count(replay.amount)), ("old", format_count(self.judge.amount))];
            let id = match replay.amount {
                _ if harm.promise.is_none() => "report-if-catches-up",
                0 => "report-if-prevents",
                _ => "report-if-fewer",
            };
            translate(id, &args)
        });
        // The failed requests are always of interest. Of the other figures, only the first is that gets worse than
        // both with and without the fault.
        let others = || rows.iter().filter(|(new, _)| !new.measures(harm));
        let failures = others().find(|(new, old)| new.id == FAILED && !(new.is_zero() && old.is_zero()));
        let usual = case.assessment.standard.usual.as_ref();
        let usual =
            usual.map(|it| paired_rows(&case.assessment, &replay.account.figures, it)).unwrap_or_default();
        let is_usual =
            |row: &Row| usual.iter().any(|(new, old)| new.id == row.id && !old.is_better_than(new));
        let price = others().find(|(new, old)| new.id != FAILED && old.is_better_than(new) && !is_usual(new));
        let [failures, price] =
            [failures, price].map(|pair| pair.map(|(new, old)| new.instead_of(old)).unwrap_or_default());
        let is_count = harm.kind != HarmKind::Outage && harm.operations != Operations::Work;
        let floor = usual.iter().find(|(new, old)| new.measures(harm) && !old.is_zero() && is_count);
        let floor = floor
            .map(|(_, old)| translate("report-if-usual", &[("figure", old.text.clone())]))
            .unwrap_or_default();
        let shortfall =
            if bar == Bar::Half { String::new() } else { translate("report-if-little-help", &[]) };
        let time = format_time(case.assessment.until());
        let horizon =
            if self.is_extended { translate("report-if-longer", &[("time", time)]) } else { String::new() };
        let lost_guarantees = join_sentences(&[
            &describe_lost_guarantees(&case.run, run),
            &describe_new_violations(&case.assessment.actual, &replay.experience),
        ]);
        let declared = trade_off(&case.run, &self.settings, params);
        let what_if = WhatIf {
            label: label(&self.settings, params),
            params: params.clone(),
            changes: describe_changes(&case.run, &self.settings, params),
            helps: bar == Bar::Half,
            effect: join_sentences(&[&shortfall, &gain, &floor, &failures, &price, &horizon]),
            trade_off: join_sentences(&[&declared, &lost_guarantees]),
        };
        let is_violation = matches!(case.subject, Subject::Violation { .. });
        let prevention = harm.promise.as_ref().filter(|_| replay.amount == 0 && is_violation).map(|id| {
            let message_id = match Terms::of(run, id).promised && !Objective::is_id(id) {
                _ if removes_bug(params) => "explain-fix-bug",
                true => "explain-fix",
                false => "explain-fix-this-run",
            };
            let args = [("settings", what_if.label.clone()), ("bug", current_option(&self.settings, params))];
            join_sentences(&[&translate(message_id, &args), &lost_guarantees])
        });
        Offer {
            candidate,
            what_if,
            is_partial: replay.amount
                > if harm.promise.is_some() { 0 } else { self.judge.amount / NEGLIGIBLE_SHARE },
            prevention: prevention.unwrap_or_default(),
        }
    }

    /// Tests the near miss on the other seeds.
    fn confirm_near_miss(&mut self, case: &mut Case) -> Option<Offer> {
        let (_, candidate) = self.near_miss.take()?;
        let scenario = apply(&case.assessment.scenario, &candidate.params)?;
        self.judge.confirm(case, &scenario, Bar::Quarter)?;
        let Verdict::Works(replay, _) = self.judge.test(case, &scenario, Bar::Quarter) else { return None };
        Some(self.offer(case, candidate, &replay, Bar::Quarter))
    }

    /// A risk only says what could go wrong. If its own settings make no difference, it is not what decided the harm.
    fn check_rule(&self, case: &Case, explanation: &mut Explanation) {
        let Some((0, deciding)) = self.reasons.first() else { return };
        let is_assumed =
            matches!(deciding.kind(), ReasonKind::Risk(_)) && deciding.reason.explained_ids.is_empty();
        let is_refuted = !deciding.reason.variations.is_empty()
            && !self.is_rule_confirmed
            && self.candidates.iter().all(|candidate| candidate.reason != Some(0));
        let of_fix =
            self.fixes.first().and_then(|offer| Some(self.reasons[offer.candidate.reason?].1.clone()));
        if is_assumed
            && is_refuted
            && let Some(reason) = of_fix
                .filter(|it| matches!(it.kind(), ReasonKind::Risk(_)))
                .or_else(|| standing_rule(&case.run))
        {
            explanation.set_rule(&case.run, &reason);
        }
    }

    fn conclude(&mut self, case: &mut Case, explanation: &mut Explanation) {
        self.check_rule(case, explanation);
        let remedy = case.run.checks().remedy().map(|remedy| remedy.sentence).unwrap_or_default();
        let result = match self.fixes.first() {
            Some(Offer { what_if, prevention, .. }) => {
                explanation.fix = Some(what_if.params.clone());
                explanation.fix_label = what_if.label.clone();
                prevention.clone()
            }
            None => {
                explanation.what_if.extend(self.confirm_near_miss(case).map(|offer| offer.what_if));
                let named = &self.tried[..self.tried.len().min(MAX_NAMED)];
                let args = [("settings", join_list(named)), ("count", named.len().to_string())];
                let none = if runs_user_code(&case.run) {
                    String::new()
                } else {
                    translate("explain-fix-none", &args)
                };
                let needs_relief =
                    remedy.is_empty() && explanation.what_if.is_empty() && self.judge.harm.promise.is_none();
                let relief =
                    needs_relief.then(|| relief::find(case, &self.judge)).flatten().unwrap_or_default();
                join_sentences(&[&none, &relief, &remedy])
            }
        };
        // A stall's deciding step names the wait that holds up the requests, which says more than an unmet assumption.
        let caveat = match &case.subject {
            Subject::Violation { violation, .. }
                if !violation.is_stall || explanation.deciding_step.is_none() =>
            {
                &violation.caveat
            }
            _ => "",
        };
        explanation.prevention = join_sentences(&[caveat, &result]);
    }
}
