//! Sums up an assessment: its headline, and how things ended.

use netsplit_protocols::parts::narration::ReasonKind;
use netsplit_sim::time::Nanos;

use super::assessment::{Assessment, disturbances};
use super::case::{SAME_TIME, numbered_faults};
use super::costs::is_costly;
use crate::i18n::numbers::format_time;
use crate::i18n::text::translate;
use crate::present::harm::{Account, Convergence, Harm, Recovery};
use crate::run::experiment::Experiment;
use crate::run::timeline::faults::fault_in_words;
use crate::teach::counterexample::draft::{Draft, Topic, join_list};
use crate::teach::counterexample::violated_part;
use crate::teach::counterexample::violation::Violation;

/// Describes the worst harm, without a period.
pub(super) fn headline(assessment: &Assessment) -> String {
    let Account { harms, figures, .. } = &assessment.account;
    if let Some(harm) = harms.first() {
        return describe(assessment, harm);
    }
    let id = match (&figures.work, figures.troubled()) {
        _ if assessment.keeps_other_faults() && assessment.overall().service_harm().is_some() => {
            "report-no-more-harm"
        }
        (Some(_), _) if is_costly(assessment) => "report-work-other-costs",
        (Some(_), _) => "report-work-unharmed",
        (None, 0) if figures.requests == 0 => "report-requests-no-requests",
        (None, 0) if is_costly(assessment) => "report-requests-other-costs",
        (None, 0) => "report-requests-unharmed",
        (None, _) => "report-requests-no-worse",
    };
    translate(id, &[])
}

/// Describes the worst harm to the requests or the work.
pub(super) fn service_headline(assessment: &Assessment) -> String {
    assessment.account.service_harm().map(|harm| describe(assessment, harm)).unwrap_or_default()
}

fn describe(assessment: &Assessment, harm: &Harm) -> String {
    let violation = violation(&assessment.actual.run, harm).filter(|_| !harm.counts_lost_writes());
    violation
        .map_or_else(|| assessment.account.describe(harm, assessment.standard.slow_after), |it| it.outcome)
}

/// The first occurrence of a harm that is a violation.
pub(super) fn violation(run: &Experiment, harm: &Harm) -> Option<Violation> {
    let (part, own_id) = violated_part(run, harm.promise.as_ref()?);
    Violation::find(part.as_ref().unwrap_or(run), own_id)
}

/// Replicas that agree on wrong data have not recovered.
fn convergence(assessment: &Assessment, overall: &Account) -> Option<Convergence> {
    overall.convergence.filter(|_| !assessment.account.harms.iter().any(Harm::is_about_data))
}

/// The start of the faults in the period, if they all began together.
pub(super) fn common_start(assessment: &Assessment) -> Option<Nanos> {
    let from = assessment.standard.from;
    let is_later = |(at, _): &(u64, _)| *at >= from + SAME_TIME;
    (assessment.standard.usual.is_some() && !disturbances(&assessment.actual.run).iter().any(is_later))
        .then_some(from)
}

/// Says what became of the requests or the work, without a final period. The harm comes first, unless it is the `headline`.
pub(super) fn outcome(assessment: &Assessment, headline: &str) -> String {
    let overall = assessment.overall();
    let sentences = [
        Some(service_headline(assessment)).filter(|harm| !harm.is_empty() && harm != headline),
        overall.describe_recovery(common_start(assessment), false),
        convergence(assessment, &overall).map(Convergence::describe),
    ];
    let sentences = Vec::from_iter(sentences.into_iter().flatten());
    // The steps before it may be about only one of the faults.
    let is_of_several =
        assessment.standard.usual.is_some() && common_start(assessment).is_none() && !sentences.is_empty();
    let scope = is_of_several.then(|| translate("report-all-faults", &[]));
    Vec::from_iter(scope.into_iter().chain(sentences)).join(". ")
}

/// The last step of a report, unless nothing has gone wrong. It follows the step at `latest`.
pub(super) fn ending_step(run: &Experiment, assessment: &Assessment, latest: Nanos) -> Option<Draft> {
    let overall = assessment.overall();
    let until = assessment.until();
    let data = assessment.account.harms.first().filter(|harm| harm.counts_lost_writes());
    let recovered_at = match overall.recovery {
        Recovery::NotNeeded => 0,
        Recovery::At(time) | Recovery::Unknown(time) => time,
        Recovery::Pending(_) => until,
    };
    let converged_at = convergence(assessment, &overall).map_or(0, |convergence| match convergence {
        Convergence::Agreed(time) | Convergence::CaughtUp(time) => time,
        Convergence::Pending => until,
    });
    let at = latest.max(recovered_at).max(converged_at);
    let sentences = [
        // Requests that only seem to go well are no recovery.
        overall
            .describe_recovery(common_start(assessment), recovered_at < at)
            .filter(|_| data.is_none() || overall.is_ongoing()),
        convergence(assessment, &overall).map(Convergence::describe),
        data.map(|harm| translate("report-end-lost", &[("count", harm.amount.to_string())])),
    ];
    let sentence = Vec::from_iter(sentences.into_iter().flatten()).join(". ");
    let topic = match overall.recovery {
        _ if sentence.is_empty() => return None,
        Recovery::Pending(_) => Topic::Violation,
        _ if data.is_some() => Topic::Violation,
        _ if assessment.account.harms.iter().any(Harm::is_about_data) => Topic::Evidence,
        _ if convergence(assessment, &overall) == Some(Convergence::Pending) => {
            Topic::Reason(ReasonKind::Degrading)
        }
        Recovery::Unknown(_) => Topic::Evidence,
        _ => Topic::Recovery,
    };
    let step = Draft::new(at, topic, sentence + ".", String::new(), Vec::new());
    let earlier = if overall.is_ongoing() { earlier_faults(run, assessment) } else { String::new() };
    Some(Draft { detail: earlier, ..step })
}

/// Names the faults that began before the period, and last to its end.
fn earlier_faults(run: &Experiment, assessment: &Assessment) -> String {
    let mut faults = numbered_faults(run);
    faults.retain(|it| !it.no_effect && it.from < assessment.standard.from && it.to >= assessment.until());
    let names: Vec<String> = faults
        .iter()
        .map(|it| {
            translate(
                "report-fault-since",
                &[("name", fault_in_words(run, it)), ("time", format_time(it.from))],
            )
        })
        .collect();
    let args = [("count", names.len().to_string()), ("faults", join_list(&names))];
    if names.is_empty() { String::new() } else { translate("report-earlier-faults", &args) }
}
