//! Finds the highest load at which every seed meets the objectives.
//!
//! The search doubles or halves today's load until the verdict changes, and then bisects. Its loads depend only on
//! verdicts, so reviews with different seeds try mostly the same ones, and merging them takes few extra runs. In the
//! bisection, a violation with the first seed decides a load, so the other seeds do not run there.

use super::calls::Calls;
use super::job::{Case, Fixed, JobResult, Load};
use super::report::{Capacity, Headline, LoadPoint, Saturation, Tone};
use super::results::{Lookup, Runs};
use super::saturation::{MEASURABLE, SATURATED};
use super::subject::Subject;
use super::text::{Sentence, message, number, share};
use super::usage::RATE_LIMIT;
use super::{endpoints, lost_work};
use crate::batch::review::subject::Peak;
use crate::i18n::text::translate;

/// The search ends when the loads on both sides of the limit are within this ratio, or agree to two digits.
const PRECISION: f64 = 1.05;
/// It gives up at today's load divided by this.
const MAX_REDUCTION: u64 = 50;
/// Runs above this multiple of today's load are slow, so they wait for the rest of the review.
const SLOW_MULTIPLE: u64 = 4;
/// A short run can miss the backlog of consumers that handle at least this share of its load.
const UNNOTICED_SHARE: f64 = 0.75;
const TYPICAL_STEPS: usize = 5;

/// A part that cannot keep up with a load, although the users do not notice.
#[derive(Clone, Copy)]
struct Lag<'a> {
    load: Load,
    part: &'a str,
    /// The id of the headline's message.
    message_id: &'static str,
}

/// The state of the search. *Today's load* is the one that the design declares.
#[derive(Default)]
struct Search<'a> {
    /// The highest load without a violation, and the objectives that were undecided there.
    met: Option<(Load, &'a [String])>,
    /// The runs at that load.
    met_runs: Option<Runs<'a>>,
    /// The lowest load with a violation, and its first such run.
    violated: Option<(Load, &'a JobResult)>,
    /// Whether only the first seed has run at that load.
    has_skipped_seeds: bool,
    /// The lowest load at which the objectives held, but a part could not keep up with any seed.
    behind: Option<Lag<'a>>,
    /// The highest load below that at which every part kept up.
    kept_up: Option<Load>,
    /// The load that the consumers handled while they were behind.
    consumed: Option<Load>,
    /// The work that is lost at today's load, with the first seed.
    usual_losses: Vec<Calls>,
    points: Vec<LoadPoint>,
    is_done: bool,
    seed_count: usize,
}

impl<'a> Search<'a> {
    fn run(subject: &Subject, today: &Runs<'a>, lookup: &mut Lookup<'a>) -> Self {
        let mut search = Self { seed_count: lookup.seed_count() as usize, ..Self::default() };
        search.usual_losses =
            today.finished.iter().take(1).flat_map(|it| lost_work::find(subject, it)).cloned().collect();
        let mut is_decided = search.add(subject, subject.load, today);
        let mut steps = 0;
        while is_decided && let Some(load) = search.next_load(subject.load) {
            lookup.is_deferring = load.0 > SLOW_MULTIPLE * subject.load.0;
            let runs = if search.met.is_some() && search.violated.is_some() {
                lookup.all_seeds_unless(&Case::Load(load), |result| result.violation.is_some())
            } else {
                lookup.all_seeds(&Case::Load(load))
            };
            if runs.refusal.is_some() {
                break;
            }
            is_decided = search.add(subject, load, &runs);
            steps += 1;
        }
        if is_decided {
            search.complete_limit(subject, lookup);
        }
        search.is_done = is_decided && search.bisect_lag(subject, lookup);
        if !is_decided {
            lookup.foreseen += TYPICAL_STEPS.saturating_sub(steps) * lookup.seed_count() as usize;
        }
        lookup.is_deferring = false;
        if today.is_complete && today.first_violation().is_none() {
            // This load only extends the charts to the left.
            let low = Load(subject.load.0 / 4).rounded();
            search.plot(subject, low, &lookup.all_seeds(&Case::Load(low)));
        }
        search
    }

    /// Runs the other seeds at the lowest violated load, if the bisection has skipped them.
    fn complete_limit(&mut self, subject: &Subject, lookup: &mut Lookup<'a>) {
        let Some((load, first)) = self.violated.filter(|_| self.has_skipped_seeds) else { return };
        let mut runs = lookup.runs(&Case::Load(load), &mut lookup.seeds.clone().skip(1));
        runs.finished.insert(0, first);
        self.plot(subject, load, &runs);
    }

    fn next_load(&self, today: Load) -> Option<Load> {
        match (self.met, self.violated) {
            (Some((low, _)), Some((high, _))) => between(low, high),
            (Some((low, _)), None) => Some(Load(low.0 * 2).rounded()),
            (None, violated) => {
                Some(Load(violated?.0.0 / 2).rounded()).filter(|load| load.0 * MAX_REDUCTION >= today.0)
            }
        }
    }

    /// Narrows the search. Returns false if the load has no verdict yet.
    fn add(&mut self, subject: &Subject, load: Load, runs: &Runs<'a>) -> bool {
        self.plot(subject, load, runs);
        if let Some(result) = runs.first_violation() {
            self.violated = Some((load, result));
            self.has_skipped_seeds = runs.is_complete && runs.finished.len() < self.seed_count;
            return true;
        }
        if runs.is_complete {
            let undecided = runs.finished.iter().map(|result| result.undecided.as_slice());
            self.met = Some((load, undecided.max_by_key(|names| names.len()).unwrap_or_default()));
            self.met_runs = Some(runs.clone());
            self.note_lag(subject, load, runs);
        }
        runs.is_complete
    }

    fn note_lag(&mut self, subject: &Subject, load: Load, runs: &Runs<'a>) {
        if self.behind.is_some_and(|lag| lag.load < load) {
            return;
        }
        let results = || runs.finished.iter();
        let queue = results().map(|result| result.growing_queue()).min().flatten();
        let saturated = results().map(|result| saturated_optional_part(subject, result)).min().flatten();
        if queue.is_some() {
            let consumed =
                runs.spread(&|it| Some(it.goodput.get() * it.backlog.as_ref()?.consumed_share.get()));
            self.consumed = consumed.map(|spread| Load::new(spread.median).rounded());
        }
        let loses_more = |result: &&'a JobResult| {
            let loss = lost_work::find(subject, result).find(|it| it.have_failed(&self.usual_losses))?;
            Some(loss.part.as_str())
        };
        let is_read =
            |queue: &str| subject.design.parts.iter().any(|it| it.input().is_some_and(|name| name == queue));
        let (part, message_id) = match (queue, saturated, results().map(loses_more).min().flatten()) {
            (Some(queue), ..) if is_read(queue) => (queue, "review-capacity-behind"),
            (Some(queue), ..) => (queue, "review-capacity-unread"),
            (_, Some(part), _) => (part, "review-capacity-background"),
            (.., Some(part)) => (part, "review-capacity-losing"),
            _ => return self.kept_up = Some(load),
        };
        self.behind = Some(Lag { load, part, message_id });
    }

    /// Finds the load above today's from which a part no longer keeps up. Returns false while runs are missing.
    fn bisect_lag(&mut self, subject: &Subject, lookup: &mut Lookup<'a>) -> bool {
        while let (Some(low), Some(Lag { load: high, .. })) = (self.kept_up, self.behind)
            && low >= subject.load
            && let Some(load) = between(low, high)
        {
            let runs = lookup.all_seeds(&Case::Load(load));
            if !runs.is_complete {
                return false;
            }
            self.note_lag(subject, load, &runs);
        }
        true
    }

    fn plot(&mut self, subject: &Subject, load: Load, runs: &Runs<'_>) {
        let Some(first) = runs.finished.first().filter(|_| runs.finished.len() == self.seed_count) else {
            return;
        };
        let violating_seeds = runs.finished.iter().filter(|result| result.violation.is_some()).count();
        let (tone, id, names) = match runs.finished.iter().find(|result| !result.undecided.is_empty()) {
            _ if violating_seeds > 0 => {
                (Tone::Warning, "review-seeds-violated", violated_objectives(subject, runs, violating_seeds))
            }
            Some(result) => (Tone::Neutral, "review-seeds-undecided", result.undecided.join(", ")),
            None => (Tone::Good, "review-seeds-met", String::new()),
        };
        let args = [
            ("count", violating_seeds.to_string()),
            ("all", runs.finished.len().to_string()),
            ("objectives", names),
        ];
        let point = LoadPoint {
            load: load.per_second(),
            p99_ms: runs.spread(&|result| result.p99_ms.map(Fixed::get)),
            goodput: runs.spread(&|result| Some(result.goodput.get())).unwrap_or_default(),
            error_percent: runs.spread(&|result| Some(result.error_percent.get())).unwrap_or_default(),
            violating_seeds,
            verdict: translate(id, &args),
            tone,
            run: runs.first_violation().unwrap_or(first).run.clone(),
        };
        self.points.insert(self.points.partition_point(|other| other.load < point.load), point);
    }

    /// A load with too few requests for every objective has not met them.
    fn highest(&self, subject: &Subject) -> Option<Load> {
        self.met.filter(|(_, undecided)| !subject.is_undecided(undecided)).map(|(load, _)| load)
    }

    /// Returns what sets the limit, as the variant of a message and the name of a part.
    fn limit(&self, subject: &Subject, busiest: Option<&Saturation>) -> Option<(&'static str, String)> {
        let (_, result) = self.violated?;
        let culprit = result.cause.as_ref().and_then(|cause| cause.part.as_ref());
        let is_confirmed = |row: &&Saturation| {
            let mut usages =
                result.usages.iter().filter(|it| it.part == row.part && it.resource == row.resource);
            culprit.is_none_or(|part| *part == row.part)
                && usages.any(|it| it.busiest_node.get() >= SATURATED)
        };
        match busiest.filter(is_confirmed) {
            Some(row) => Some((
                match row.resource.as_str() {
                    "connections" => "pool",
                    RATE_LIMIT => "rate",
                    _ => "saturates",
                },
                subject.label(&row.part),
            )),
            None => culprit.map(|part| ("limits", subject.label(part))),
        }
    }

    fn headline(&self, subject: &Subject, busiest: Option<&Saturation>) -> Headline {
        let today = subject.load.per_second();
        let highest = self.highest(subject);
        let load = highest.or(self.violated.map(|(load, _)| load)).map_or(today, Load::per_second);
        let (limit, mut part) = self.limit(subject, busiest).unwrap_or_default();
        let mut args = vec![("today", number(today)), ("load", number(load)), ("limit", limit.to_owned())];
        let is_violated_today = self.violated.is_some_and(|(load, _)| load <= subject.load);
        let (tone, id) = match (highest, self.behind) {
            _ if !self.is_done && is_violated_today => (Tone::Bad, "review-capacity-violated-so-far"),
            (Some(_), _) if !self.is_done => (Tone::Neutral, "review-capacity-so-far"),
            (None, _) if !self.is_done => (Tone::Neutral, "review-capacity-pending"),
            (None, _) if is_violated_today => (Tone::Bad, "review-capacity-none"),
            (None, _) => (Tone::Warning, "review-capacity-undecided"),
            _ if is_violated_today => (Tone::Bad, "review-capacity-below"),
            (_, Some(Lag { load, part: behind, message_id: id })) => {
                let kept_up = self.kept_up.unwrap_or(load).per_second();
                let consumed = self.consumed.map(Load::per_second);
                let sustained = consumed.filter(|it| (UNNOTICED_SHARE * kept_up..kept_up).contains(it));
                args.push(("sustained", number(sustained.unwrap_or(kept_up))));
                args.push(("at", if load <= subject.load { "today" } else { "higher" }.to_owned()));
                part = subject.label(behind);
                (if load <= subject.load { Tone::Bad } else { Tone::Warning }, id)
            }
            _ if self.violated.is_none() => (Tone::Good, "review-capacity-unlimited"),
            _ if highest == Some(subject.load) => (Tone::Warning, "review-capacity-exact"),
            _ => {
                let is_below_peak = subject.peak.is_some_and(|Peak { load: peak, .. }| peak > load);
                let id =
                    if load < 2.0 * today { "review-capacity-above" } else { "review-capacity-multiple" };
                args.push(("headroom", share(load / today - 1.0)));
                args.push(("factor", number((load / today * 10.0).round() / 10.0)));
                (if is_below_peak { Tone::Warning } else { Tone::Good }, id)
            }
        };
        args.push(("part", part));
        let mut text = Sentence::new(id, &args);
        if let Some((_, result)) = self.violated.filter(|_| is_violated_today) {
            subject.mention_defaults(&mut text, &[result]);
        }
        let Some(cache) = subject.unsettled_cache().filter(|_| highest.is_some()) else {
            return Headline { tone, text };
        };
        text.append("review-capacity-unsettled", &[("part", cache.label().to_owned())]);
        Headline { tone: if tone == Tone::Good { Tone::Warning } else { tone }, text }
    }

    fn notes(&self, subject: &Subject) -> Vec<String> {
        let mut notes = Vec::from_iter(subject.covered_users().map(|_| message("review-capacity-all-users")));
        if let Some((load, result)) = self.violated {
            let args = [("load", number(load.per_second())), ("why", result.explanation())];
            notes.push(translate("review-capacity-violation", &args));
            let peak = subject.peak.filter(|peak| peak.load >= load.per_second());
            notes.extend(
                peak.map(|Peak { load: peak, .. }| {
                    translate("review-capacity-peak", &[("load", number(peak))])
                }),
            );
        }
        if let Some((load, names)) = self.met {
            let args = |name: &String| [("name", name.clone()), ("load", number(load.per_second()))];
            notes.extend(names.iter().map(|name| translate("review-undecided", &args(name))));
        }
        // The p99 covers only successful requests, so it can fall at a load at which requests start to fail.
        let p99 = |point: &LoadPoint| point.p99_ms.map(|spread| spread.median);
        let falls = |pair: &[LoadPoint]| {
            pair[1].error_percent.median >= 1.0 && p99(&pair[1]) < p99(&pair[0]).map(|ms| ms * 0.95)
        };
        if self.points.windows(2).any(falls) {
            notes.push(message("review-capacity-p99-falls"));
        }
        notes
    }
}

/// Returns the next load of a bisection, or `None` if it is precise enough.
fn between(low: Load, high: Load) -> Option<Load> {
    Some(Load(low.0.midpoint(high.0)).rounded())
        .filter(|load| low < *load && *load < high && high.0 as f64 > low.0 as f64 * PRECISION)
}

/// Returns a saturated part whose failures the users do not see, such as a service that is called in the background.
/// A consumer is judged by its backlog instead, because it can keep up at full load.
fn saturated_optional_part<'a>(subject: &Subject, result: &'a JobResult) -> Option<&'a str> {
    let saturated = result.usages.iter().filter(|usage| usage.busiest_node.get() >= MEASURABLE.end);
    let is_consumer = |name: &str| subject.design.part(name).is_some_and(|part| part.input().is_some());
    saturated.map(|usage| usage.part.as_str()).find(|part| !subject.is_required(part) && !is_consumer(part))
}

pub(super) fn find<'a>(
    subject: &Subject,
    today: &Runs<'a>,
    saturation: &[Saturation],
    lookup: &mut Lookup<'a>,
) -> (Capacity, Headline) {
    let search = Search::run(subject, today, lookup);
    // A rate limit can reject requests by design, such as those of a client that no objective covers.
    let is_harmless = |row: &Saturation| {
        row.resource == RATE_LIMIT && row.is_saturated && today.first_violation().is_none()
    };
    let mut headline = search.headline(subject, saturation.iter().find(|row| !is_harmless(row)));
    if let Some((_, names)) =
        search.met.filter(|(_, names)| !names.is_empty() && !subject.is_undecided(names))
    {
        let args = [("count", names.len().to_string()), ("objectives", names.join(", "))];
        headline.lead_with(Tone::Warning, Sentence::new("review-partly-undecided", &args));
    }
    lost_work::mention(subject, &search.usual_losses, &mut headline);
    let highest_load = search.highest(subject).map(Load::per_second);
    let summary = match highest_load {
        _ if !search.is_done => message("review-capacity-pending"),
        Some(load) => translate(
            "review-capacity-summary",
            &[("count", lookup.seed_count().to_string()), ("load", number(load))],
        ),
        None => message("review-capacity-summary-none"),
    };
    let violated_at = search.violated.map(|(load, _)| load.per_second());
    let mut endpoints = endpoints::points(subject.load, today);
    let highest = search.highest(subject).filter(|load| search.is_done && *load != subject.load);
    if let Some((load, runs)) = highest.zip(search.met_runs.as_ref()) {
        endpoints.extend(endpoints::points(load, runs));
    }
    let notes = search.notes(subject);
    (
        Capacity {
            highest_load,
            violated_at,
            summary,
            notes,
            points: search.points,
            endpoints,
            is_final: search.is_done,
        },
        headline,
    )
}

/// Lists the objectives that any seed violated, each with its number of seeds if that is below `violating_seeds`.
fn violated_objectives(subject: &Subject, runs: &Runs<'_>, violating_seeds: usize) -> String {
    let names = subject.objectives.iter().enumerate().filter_map(|(index, objective)| {
        match runs.finished.iter().filter(|result| result.violated.contains(&index)).count() {
            0 => None,
            count if count >= violating_seeds => Some(subject.objective_label(objective)),
            count => Some(translate(
                "review-objective-seeds",
                &[("objective", subject.objective_label(objective)), ("count", count.to_string())],
            )),
        }
    });
    names.collect::<Vec<_>>().join(", ")
}
