//! Tests whether a changed scenario removes enough of a harm, on several seeds, without causing a worse one.

use netsplit_scenario::{Scenario, Seed, Target};

use crate::check::grade::Grade;
use crate::present::harm::{Account, Experience, Harm, HarmKind, Operations, Standard, exceeds};
use crate::teach::counterexample::violation::grade;
use crate::teach::explanation::case::{Case, other_seeds};

/// A fix has to work on this many seeds besides the run's. They are chosen among the first [`MAX_SEEDS`] for having the harm.
const CONFIRMING_SEEDS: usize = 2;
const MAX_SEEDS: usize = 5;
/// A smaller count could halve by chance, so a fix has to remove all of it.
const MIN_DIVISIBLE: u64 = 5;
/// A replay is abandoned after this many times the events of the run, plus [`EXTRA_EVENTS`].
const MAX_EVENT_RATIO: u64 = 10;
const EXTRA_EVENTS: u64 = 200_000;
/// If the run serves fewer requests than this, a fix for wrong or lost data has to serve as many.
const FEW: u64 = 5;
/// A replay is checked this many times for having too much of the harm already.
const CHECKPOINTS: u64 = 4;

/// How much of the harm a change has to remove.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Bar {
    Quarter,
    Half,
}

impl Bar {
    /// The most of `amount` that may remain.
    fn limit(self, amount: u64) -> u64 {
        match self {
            _ if amount < MIN_DIVISIBLE => 0,
            Self::Half => amount / 2,
            Self::Quarter => amount - amount.div_ceil(4),
        }
    }
}

/// A run, measured up to the end of the replays.
pub(super) struct Replay {
    pub experience: Experience,
    pub account: Account,
    /// How much of the harm it has.
    pub amount: u64,
}

/// The unchanged run with one seed.
struct Reference {
    seed: Seed,
    account: Account,
    amount: Amount,
}

/// How much of a harm a run has.
#[derive(Clone, Copy)]
enum Amount {
    Measured(u64),
    /// The harm is a violation, and the run leaves its guarantee undecided. That does not show that the harm is gone.
    Undecided,
}

impl Amount {
    fn measured(self) -> Option<u64> {
        match self {
            Self::Measured(amount) => Some(amount),
            Self::Undecided => None,
        }
    }

    fn is_at_most(self, limit: u64) -> bool {
        self.measured().is_some_and(|amount| amount <= limit)
    }
}

/// The result of a change on the run's own seed.
pub(super) enum Verdict {
    /// Too much of the harm remains, or the scenario is invalid.
    Useless,
    /// It removes enough, but is no fix for another reason.
    Flawed,
    Works(Box<Replay>, Bar),
}

pub(super) struct Judge {
    pub harm: Harm,
    standard: Standard,
    until: u64,
    /// The amount of the harm in the user's run.
    pub amount: u64,
    /// The unchanged runs with other seeds, once they are needed.
    references: Vec<Reference>,
}

impl Judge {
    /// The case's assessment has to reach as far as the replays should.
    pub(super) fn new(case: &Case, harm: Harm) -> Self {
        let assessment = &case.assessment;
        let standard = assessment.standard.clone();
        let mut this = Self { harm, standard, until: assessment.until(), amount: 0, references: Vec::new() };
        this.amount = this.measure(&assessment.actual, &assessment.account).measured().unwrap_or(0);
        this
    }

    /// How much of the harm a run has, beyond the usual.
    fn measure(&self, experience: &Experience, account: &Account) -> Amount {
        let lost_writes = account.figures.lost_writes();
        if self.harm.counts_lost_writes() && lost_writes > 0 {
            return Amount::Measured(lost_writes);
        }
        let Some(id) = &self.harm.promise else { return Amount::Measured(self.measure_impact(account)) };
        // An invariant has a result only if it is violated.
        grade(&experience.run, id).map_or(Amount::Measured(0), |result| match result.grade {
            Grade::Kept => Amount::Measured(0),
            Grade::Undecided => Amount::Undecided,
            _ => Amount::Measured(result.number.max(1)),
        })
    }

    /// Measures an outage, failures or slowness.
    fn measure_impact(&self, account: &Account) -> u64 {
        let harm = &self.harm;
        let figures = &account.figures;
        let usual = self.standard.usual.as_ref();
        let of_kind = account.harms.iter().find(|it| it.kind == harm.kind).map_or(0, |it| it.amount);
        let usual_work = usual.and_then(|usual| usual.work.as_ref());
        match (harm.kind, &figures.work) {
            (HarmKind::Outage, Some(work)) => {
                work.stalled.total.saturating_sub(usual_work.map_or(0, |it| it.stalled.total))
            }
            (HarmKind::Failures, Some(work)) => {
                work.stuck.total.saturating_sub(usual_work.map_or(0, |it| it.stuck.total))
            }
            (_, Some(work)) => usual_work.map_or(0, |usual| work.delay(usual)),
            // An outage must not merely move to other clients or operations.
            (HarmKind::Outage, None) => figures.longest_gaps.of(harm).max(of_kind),
            // Nor is it progress if requests hang instead of failing, or fail instead of being slow.
            (HarmKind::Failures, None) => (figures.failed + figures.overdue)
                .saturating_sub(usual.map_or(0, |it| it.failed + it.overdue)),
            (_, None) => figures.troubled().saturating_sub(usual.map_or(0, |it| it.troubled())),
        }
    }

    /// Runs a scenario. Returns `None` if it is invalid, or has more than `limit` of the harm.
    fn replay(&self, case: &mut Case, scenario: &Scenario, limit: u64) -> Option<Replay> {
        let experience = self.simulate(case, scenario, Some(limit))?;
        let account = self.standard.account(&experience);
        let amount = self.measure(&experience, &account).measured().filter(|amount| *amount <= limit)?;
        Some(Replay { experience, account, amount })
    }

    /// Runs a scenario and grades it. Gives up as soon as the harm is certain to exceed the `limit`.
    fn simulate(&self, case: &mut Case, scenario: &Scenario, limit: Option<u64>) -> Option<Experience> {
        let mut experience =
            Experience::open(scenario, case.assessment.actual.events() * MAX_EVENT_RATIO + EXTRA_EVENTS)?;
        case.replays += 1;
        let from = self.standard.from.min(self.until);
        let mut is_within = true;
        // Only what clients have suffered cannot be made up for later.
        let only_grows = self.harm.promise.is_none() && self.harm.operations != Operations::Work;
        for checkpoint in (1..=CHECKPOINTS).filter(|it| only_grows || *it == CHECKPOINTS) {
            is_within = experience.advance(from + (self.until - from) * checkpoint / CHECKPOINTS).is_some()
                && limit.filter(|_| only_grows).is_none_or(|limit| {
                    self.measure(&experience, &self.standard.account(&experience)).is_at_most(limit)
                });
            if !is_within {
                break;
            }
        }
        case.events += experience.events();
        is_within.then(|| experience.grade())?;
        Some(experience)
    }

    /// Whether a scenario with the run's own seed has at most half of the harm.
    pub(super) fn halves(&self, case: &mut Case, scenario: &Scenario) -> bool {
        self.replay(case, scenario, Bar::Half.limit(self.amount)).is_some()
    }

    /// Tests a change on the run's own seed.
    pub(super) fn test(&self, case: &mut Case, scenario: &Scenario, lowest: Bar) -> Verdict {
        let Some(replay) = self.replay(case, scenario, lowest.limit(self.amount)) else {
            return Verdict::Useless;
        };
        let original = &case.assessment.actual;
        let changed = &replay.experience;
        // A fault that names the leader's node would miss the leader if that is now another node.
        let is_same_fault = scenario.faults.iter().all(|fault| {
            let leader =
                original.leader_before(fault.at.0).filter(|leader| names_node(&fault.target, leader));
            leader.is_none() || changed.leader_before(fault.at.0) == leader
        });
        // A value that the system ignores or warns about is bad advice.
        let warnings = |it: &Experience| {
            it.run.diagnostics().ignored_settings().len() + it.run.diagnostics().setting_warnings().len()
        };
        let bar = if replay.amount <= Bar::Half.limit(self.amount) { Bar::Half } else { Bar::Quarter };
        if is_same_fault
            && warnings(changed) <= warnings(original)
            && !self.is_worse(&replay.account, &case.assessment.account)
        {
            Verdict::Works(Box::new(replay), bar)
        } else if bar == Bar::Half {
            Verdict::Flawed
        } else {
            Verdict::Useless
        }
    }

    /// Tests a change on other seeds. Returns the highest bar up to `bar` that it clears on all of them.
    pub(super) fn confirm(&mut self, case: &mut Case, scenario: &Scenario, mut bar: Bar) -> Option<Bar> {
        if self.references.is_empty() {
            self.references = self.find_references(case);
        }
        for reference in &self.references {
            // A seed that hardly has the harm can only show that the change does not bring it about.
            let amount = self.typical_amount(reference).unwrap_or(self.amount);
            let scenario = Scenario { seed: reference.seed.clone(), ..scenario.clone() };
            let replay = self.replay(case, &scenario, Bar::Quarter.limit(amount))?;
            if self.is_worse(&replay.account, &reference.account) {
                return None;
            }
            bar = if replay.amount <= bar.limit(amount) { bar } else { Bar::Quarter };
        }
        Some(bar)
    }

    /// The amount of the harm in a reference run, if it is comparable to that in the user's.
    fn typical_amount(&self, reference: &Reference) -> Option<u64> {
        reference.amount.measured().filter(|amount| *amount >= self.amount.div_ceil(4))
    }

    fn find_references(&self, case: &mut Case) -> Vec<Reference> {
        let scenario = case.assessment.scenario.clone();
        let mut typical = Vec::new();
        let mut others = Vec::new();
        for seed in other_seeds(&scenario).take(MAX_SEEDS) {
            if typical.len() < CONFIRMING_SEEDS
                && let Some(experience) =
                    self.simulate(case, &Scenario { seed: seed.clone(), ..scenario.clone() }, None)
            {
                let account = self.standard.account(&experience);
                let amount = self.measure(&experience, &account);
                let reference = Reference { seed, account, amount };
                if self.typical_amount(&reference).is_some() { &mut typical } else { &mut others }
                    .push(reference);
            }
        }
        typical.into_iter().chain(others).take(CONFIRMING_SEEDS).collect()
    }

    /// Whether a changed run pays for the fix with a worse harm, or with not working.
    fn is_worse(&self, changed: &Account, original: &Account) -> bool {
        let new = &changed.figures;
        let old = &original.figures;
        let has_grown = |harm: &Harm| {
            let before =
                original.harms.iter().find(|it| (it.kind, &it.promise) == (harm.kind, &harm.promise));
            // The worst gap among many failures is an outage once most of them are gone, but it is not new.
            let gap =
                (harm.kind == HarmKind::Outage && new.work.is_none()).then(|| old.longest_gaps.of(harm));
            exceeds(harm.amount, gap.or(before.map(|it| it.amount)).unwrap_or(0))
        };
        let does_too_little = match self.harm.is_about_data() {
            // A system that serves hardly anybody, or accepts no write, has nothing to get wrong.
            true => {
                new.totals.succeeded
                    < if old.totals.succeeded < FEW { old.totals.succeeded } else { old.totals.succeeded / 4 }
                    || (old.totals.has_written && !new.totals.has_written)
            }
            false => new.failed > old.failed || new.totals.failed > old.totals.failed,
        };
        does_too_little || changed.harms.iter().any(|harm| harm.kind > self.harm.kind && has_grown(harm))
    }
}

fn names_node(target: &Target, node: &String) -> bool {
    match target {
        Target::Node(name) => name == node,
        Target::Nodes(names) => names.contains(node),
        Target::Groups(groups) => groups.iter().any(|names| names.contains(node)),
        Target::Link(link) => [&link.from, &link.to].contains(&node),
        _ => false,
    }
}
