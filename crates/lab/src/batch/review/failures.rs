//! Builds the table of single failures.
//!
//! Each *cell* is one kind of failure of one part. It shows the worst run among its seeds, compared with the *baseline*,
//! which is a run without a failure. A row's *featured* cell is the one that the report explains.

use netsplit_scenario::LEADER;
use netsplit_scenario::design::{Category, Part};

use super::job::{Case, Fixed, JobResult};
use super::mechanisms::FailureRun;
use super::report::{FailureCell, FailureKind, FailureRow, Failures, Headline, Outcome, Tone};
use super::results::{Lookup, Runs};
use super::subject::{FAULT_SECONDS, RECOVERY_SECONDS, SPIKE_FACTOR, SPIKE_SECONDS, Subject, is_any};
use super::text::{Sentence, message, number, percent};
use crate::i18n::text::{translate, translate_count};

/// Failures take most of a review's time, so they run only with the seeds that are multiples of this.
const SEED_STRIDE: u64 = 5;

struct Table<'a, 'b> {
    subject: &'b Subject,
    lookup: &'b mut Lookup<'a>,
    seeds: Vec<u64>,
    /// A run without a failure.
    baseline: &'a JobResult,
    /// The worst run of each finished cell.
    worst_runs: Vec<FailureRun<'b>>,
}

pub(super) fn table<'a>(
    subject: &Subject,
    today: &Runs<'a>,
    lookup: &mut Lookup<'a>,
) -> (Failures, Headline) {
    let mut seeds: Vec<u64> = lookup.seeds.clone().filter(|seed| seed % SEED_STRIDE == 0).collect();
    if seeds.is_empty() {
        seeds.push(lookup.seeds.start);
    }
    let autoscaled = subject.autoscales().then(|| lookup.runs(&Case::Autoscaled, &mut seeds.iter().copied()));
    let baseline = autoscaled.as_ref().unwrap_or(today);
    let without_rows = |id, summary| {
        (
            Failures { summary, ..Failures::default() },
            Headline { tone: Tone::Neutral, text: Sentence::new(id, &[]) },
        )
    };
    if let Some(reason) = baseline.refusal {
        return without_rows(
            "review-failures-too-large",
            translate("review-refused", &[("why", reason.to_owned())]),
        );
    }
    if let Some(result) = baseline.first_violation() {
        let id =
            if subject.autoscales() { "review-failures-still-scaling" } else { "review-failures-not-run" };
        return without_rows(id, result.explanation());
    }
    let args = [("fault", FAULT_SECONDS.to_string()), ("recovery", RECOVERY_SECONDS.to_string())];
    let summary = translate("review-failures-summary", &args);
    let parts = subject.design.parts.iter().filter(|part| !is_any(part, &[Category::Users]));
    if !baseline.is_complete {
        lookup.foreseen += 4 * parts.count() * seeds.len();
        return without_rows("review-failures-pending", summary);
    }

    let footnote =
        [translate_count("review-failures-footnote", seeds.len() as u64), message("review-failed-note")]
            .join(" ");
    let mut table = Table { subject, lookup, seeds, baseline: baseline.finished[0], worst_runs: Vec::new() };
    let system = table.system_rows();
    let failures = Failures {
        summary,
        parts: parts.filter_map(|part| table.part_row(part)).collect(),
        system,
        footnote,
    };
    let headline = table.headline(&failures);
    (failures, headline)
}

fn cell_without_run(kind: FailureKind, outcome: Outcome, id: &str, explanation: String) -> FailureCell {
    FailureCell {
        kind,
        outcome,
        needs_operator: false,
        violated_seconds: 0,
        text: message(id),
        failed_percent: None,
        failed_text: String::new(),
        endpoints: Vec::new(),
        reason: explanation.clone(),
        explanation,
        run: None,
        reason_run: None,
        violated_guarantees: Vec::new(),
        warnings: Vec::new(),
        affects_users: false,
    }
}

impl Table<'_, '_> {
    fn part_row(&mut self, part: &Part) -> Option<FailureRow> {
        let name = &part.name;
        let nodes = self.subject.nodes.expand(&part.name);
        let leader = format!("{name}.{LEADER}");
        let has_leader =
            self.baseline.led_parts.contains(name) && self.subject.nodes.leader_of(&leader).is_some();
        let one = if has_leader { &leader } else { nodes.first()? };
        let cells = vec![
            self.cell(FailureKind::Killed, one),
            self.cell(FailureKind::PowerCut, one),
            self.cell(FailureKind::Slow, name),
            match nodes.len() {
                1 => cell_without_run(
                    FailureKind::AllDown,
                    Outcome::Skipped,
                    "review-same-as-killed",
                    String::new(),
                ),
                _ => self.cell(FailureKind::AllDown, name),
            },
        ];
        Some(self.row(name, part.label().to_owned(), String::new(), cells))
    }

    fn system_rows(&mut self) -> Vec<FailureRow> {
        let subject = self.subject;
        let mut rows = Vec::new();
        let mut add = |kind, name: &str, id: &str, args: &[(&str, String)]| {
            let cells = vec![self.cell(kind, name)];
            rows.push(self.row(name, message(id), translate(&format!("{id}.description"), args), cells));
        };
        for zone in
            subject.document.topology.zones.iter().filter(|zone| !subject.servers_in(&zone.name).is_empty())
        {
            add(FailureKind::ZoneLost, &zone.name, "review-zone-lost", &[("zone", zone.name.clone())]);
        }
        for cache in
            subject.design.parts.iter().filter(|part| is_any(part, &[Category::Cache, Category::Cdn]))
        {
            add(
                FailureKind::ColdCache,
                &cache.name,
                "review-cold-cache",
                &[("part", cache.label().to_owned())],
            );
        }
        let traffic =
            |(load, seconds): (f64, u64)| [("load", number(load)), ("seconds", seconds.to_string())];
        add(
            FailureKind::Spike,
            "",
            "review-spike",
            &traffic((subject.load.per_second() * SPIKE_FACTOR, SPIKE_SECONDS)),
        );
        if let Some(peak) = subject.peak {
            add(FailureKind::Peak, "", "review-peak", &traffic((peak.load, peak.seconds)));
        }
        rows
    }

    fn cell(&mut self, kind: FailureKind, target: &str) -> FailureCell {
        let runs = self.lookup.runs(&Case::Failure(kind, target.to_owned()), &mut self.seeds.iter().copied());
        if let Some(reason) = runs.refusal {
            let explanation = translate("review-refused", &[("why", reason.to_owned())]);
            return cell_without_run(kind, Outcome::Skipped, "review-not-run", explanation);
        }
        let Self { subject, baseline, .. } = *self;
        let finished = runs.finished.iter().map(|&result| FailureRun {
            subject,
            kind,
            target: target.to_owned(),
            result,
            baseline,
            reason: None,
            fenced_replay: None,
        });
        let worst = finished.max_by_key(|run| {
            let guarantees = run.result.violated_guarantees.len();
            (
                run.outcome(),
                guarantees,
                run.remedy().is_some(),
                run.aftereffect().is_some(),
                run.warnings().len(),
                run.harm_kind(),
                run.violated_seconds(),
            )
        });
        let Some(mut worst) = worst.filter(|_| runs.is_complete) else {
            return cell_without_run(kind, Outcome::Pending, "review-pending", String::new());
        };
        worst.test_reasons(self.lookup);
        let mut violated_guarantees = worst.result.violated_guarantees.clone();
        for guarantee in runs.finished.iter().flat_map(|result| &result.violated_guarantees) {
            if violated_guarantees.iter().all(|listed| listed.id != guarantee.id) {
                violated_guarantees.push(guarantee.clone());
            }
        }
        let outcome = worst.outcome();
        let violated_seconds = worst.violated_seconds();
        let shortest = runs.finished.iter().filter_map(|result| Some(result.effect?.1)).min().unwrap_or(0);
        let longest = runs.finished.iter().filter_map(|result| Some(result.effect?.1)).max().unwrap_or(0);
        let seconds =
            if shortest < longest { format!("{shortest}–{longest}") } else { longest.to_string() };
        let id = match outcome {
            Outcome::Held => "review-held",
            Outcome::Recovered => "review-violated",
            Outcome::NotRecovered => "review-still-violated",
            _ => "review-inconclusive",
        };
        let violations = violated_guarantees.iter().filter(|it| !it.is_allowed).count();
        let warnings = worst.warnings();
        let count = warnings.len() + violated_guarantees.len() - violations;
        let id = if violations == 0 { id.to_owned() } else { format!("{id}.guarantees") };
        let mut text = translate(&id, &[("seconds", seconds), ("count", violations.to_string())]);
        if count > 0 {
            text = translate("review-with-warnings", &[("result", text), ("count", count.to_string())]);
        }
        let explanation = worst.explain();
        let reason_run = worst.reason.as_ref().map(|reason| reason.replay.clone());
        let needs_operator = worst.remedy().is_some();
        let run = Some(worst.result.run.clone());
        let reason = worst.summarize();
        let impact = &worst.result.impact;
        let failed_percent = impact.failed_percent.map(Fixed::get);
        let failed_text = failed_percent
            .filter(|failed| *failed > 0.0 || outcome != Outcome::Held)
            .map(|failed| translate("review-failed-share", &[("share", percent(failed))]));
        let affects_users = failed_percent.is_some_and(|failed| failed > 0.0)
            || (!worst.result.violated.is_empty() && worst.result.lag_violation.is_none());
        self.worst_runs.push(worst);
        FailureCell {
            kind,
            outcome,
            needs_operator,
            violated_seconds,
            text,
            failed_percent,
            failed_text: failed_text.unwrap_or_default(),
            endpoints: impact.endpoints(),
            reason,
            explanation,
            run,
            reason_run,
            violated_guarantees,
            warnings,
            affects_users,
        }
    }

    fn row(&self, subject: &str, label: String, description: String, cells: Vec<FailureCell>) -> FailureRow {
        let run =
            |cell: &FailureCell| self.worst_runs.iter().find(|it| cell.run.as_ref() == Some(&it.result.run));
        let aftereffect = |cell| run(cell).and_then(FailureRun::aftereffect);
        let has_hidden_effects = |cell| run(cell).is_some_and(|run| !run.hidden_effects().is_empty());
        // The most telling cell is the mildest failure that does the worst harm. If all held, it is the harshest.
        // The ranks are compared field by field.
        let rank = |index: &usize| {
            let cell = &cells[*index];
            let harshness = (cell.outcome == Outcome::Held)
                .then(|| (has_hidden_effects(cell), cell.kind != FailureKind::Slow, *index));
            let is_stuck = cell.outcome == Outcome::NotRecovered;
            let violates_guarantee = cell.violated_guarantees.iter().map(|it| !it.is_allowed).max();
            (
                is_stuck,
                cell.needs_operator,
                aftereffect(cell).is_some(),
                cell.outcome,
                violates_guarantee,
                !cell.warnings.is_empty(),
                run(cell).and_then(FailureRun::harm_kind),
                harshness,
            )
        };
        let featured = (0..cells.len()).rev().max_by_key(rank).unwrap_or(0);
        let recovery = match (cells[featured].outcome, aftereffect(&cells[featured])) {
            (Outcome::NotRecovered, _) => message("review-recovered-no"),
            _ if cells[featured].needs_operator => message("review-recovered-operator"),
            _ if cells.iter().any(|cell| cell.outcome == Outcome::Pending) => String::new(),
            (_, Some((label, _))) => label,
            (Outcome::Held, _) if !has_hidden_effects(&cells[featured]) => {
                message("review-recovered-not-needed")
            }
            (Outcome::Held | Outcome::Recovered, _) => message("review-recovered-yes"),
            _ => String::new(),
        };
        FailureRow { subject: subject.to_owned(), label, description, cells, featured, recovery }
    }

    fn headline(&self, failures: &Failures) -> Headline {
        let cells = failures.parts.iter().chain(&failures.system).flat_map(|row| &row.cells);
        let count = |outcome| cells.clone().filter(|cell| cell.outcome == outcome).count();
        let stuck = count(Outcome::NotRecovered);
        let tested = self.worst_runs.len();
        let violating = stuck + count(Outcome::Recovered);
        let (tone, id) = match (count(Outcome::Pending), tested) {
            (0, 0) => (Tone::Neutral, "review-failures-too-large"),
            (_, 0) => (Tone::Neutral, "review-failures-pending"),
            (1.., _) => (Tone::Neutral, "review-failures-so-far"),
            _ if stuck > 0 => (Tone::Bad, "review-failures-stuck"),
            _ if violating > 0 => (Tone::Warning, "review-failures-recovered"),
            _ if count(Outcome::Inconclusive) > 0 => (Tone::Neutral, "review-failures-inconclusive"),
            _ => (Tone::Good, "review-failures-held"),
        };
        // The headline gives a reason only if it is the same for every failure to recover.
        let stuck_runs = self.worst_runs.iter().filter(|it| it.outcome() == Outcome::NotRecovered);
        let causes = stuck_runs.map(|it| {
            let part = it.blamed_for("retries").or_else(|| it.blamed_for("overload"))?;
            Some((if it.is_due_to_retries() { "retries" } else { "overload" }, part.name.as_str()))
        });
        let (cause, part) =
            causes.reduce(|common, other| common.filter(|_| common == other)).flatten().unwrap_or_default();
        let args = [
            ("count", violating.to_string()),
            ("all", tested.to_string()),
            ("stuck", stuck.to_string()),
            ("held", count(Outcome::Held).to_string()),
            ("seconds", RECOVERY_SECONDS.to_string()),
            ("longest", cells.clone().map(|cell| cell.violated_seconds).max().unwrap_or(0).to_string()),
            ("cause", cause.to_owned()),
            ("part", self.subject.label(part)),
        ];
        let mut text = Sentence::new(id, &args);
        let is_unsafe = |cell: &&FailureCell| cell.violated_guarantees.iter().any(|it| !it.is_allowed);
        let unsafe_count = cells.clone().filter(is_unsafe).count();
        let examples = cells.clone().flat_map(|cell| &cell.violated_guarantees).filter(|it| !it.is_allowed);
        if let Some(example) = examples.max_by_key(|it| (!it.id.contains('.'), it.count)) {
            let args = [("count", unsafe_count.to_string()), ("example", example.text.clone())];
            text.append("review-failures-guarantees", &args);
        }
        let warned = cells.clone().filter(|cell| cell.all_warnings().next().is_some()).count();
        let given_up =
            |run: &&FailureRun<'_>| run.result.failed_messages.iter().map(|it| it.whole_run.bad).max();
        let worst = self.worst_runs.iter().filter(|run| !run.warnings().is_empty()).max_by_key(given_up);
        let worst = worst.map(FailureRun::warnings).unwrap_or_default();
        if let Some(example) =
            worst.first().or_else(|| cells.clone().flat_map(FailureCell::all_warnings).next())
        {
            let args = [("count", warned.to_string()), ("example", example.trim_end_matches('.').to_owned())];
            text.append("review-failures-warnings", &args);
        }
        self.mention_remedies(&mut text);
        let lingering = || self.worst_runs.iter().filter(|run| run.aftereffect().is_some());
        for (id, is_avoided) in [("review-failures-lingering", false), ("review-failures-failback", true)] {
            let count = lingering().filter(|run| run.result.avoided_region.is_some() == is_avoided).count();
            if count > 0 {
                text.append(id, &[("count", count.to_string())]);
            }
        }
        if violating > 0 {
            let results: Vec<_> = self.worst_runs.iter().map(|run| run.result).collect();
            self.subject.mention_defaults(&mut text, &results);
        }
        let tone = match tone {
            _ if unsafe_count > 0 || cells.clone().any(|cell| cell.needs_operator) => Tone::Bad,
            Tone::Good if lingering().next().is_some() || warned > 0 => Tone::Warning,
            _ => tone,
        };
        Headline { tone, text }
    }

    /// Adds to the headline the parts that need an operator, and whether fencing would prevent that in every case.
    fn mention_remedies(&self, headline: &mut Sentence) {
        let runs = || self.worst_runs.iter().filter(|run| run.remedy().is_some());
        if runs().next().is_none() {
            return;
        }
        let is_waiting = |part: &&Part| runs().filter_map(FailureRun::remedy).any(|it| it.part == part.name);
        let labels: Vec<_> = self.subject.design.parts.iter().filter(is_waiting).map(Part::label).collect();
        let args = [("count", runs().count().to_string()), ("part", labels.join(", "))];
        headline.append("review-failures-operator", &args);
        if runs().all(|run| run.fenced_replay.is_some()) {
            headline.append("review-prevent-fencing", &[]);
            if let Some(warning) = runs().find_map(FailureRun::side_effects_of_fencing) {
                headline.append_plain(&warning);
            }
        }
    }
}
