//! The run that is compared with the one that is shown: locked to its clock, on the same seed, traffic and faults.

use netsplit_lab::compare::{Both, Curve, Row, Verdicts, titles};
use netsplit_lab::scenario::{Compare, Problems};
use netsplit_lab::text::{counted, say};
use netsplit_lab::{Amounts, Band, Chart, Consistency, Experiment, Grade, Legend, declared};

use super::panels::{EventMark, Grades};
use super::stops::{CHECKER_STEPS_PER_FRAME, StopReason};
use super::{EVENTS_PER_CHUNK, Session};
use crate::branches::model::branch_title;
use crate::compare::difference::Difference;
use crate::setup::params::{self, Section};

/// One value for each of the two compared runs: A is the main run, B the second one.
#[derive(Clone, Debug)]
pub struct Pair<T> {
    pub a: T,
    pub b: T,
}

impl<T> From<(T, T)> for Pair<T> {
    fn from((a, b): (T, T)) -> Self {
        Self { a, b }
    }
}

/// The other run.
pub struct SecondRun {
    experiment: Experiment,
    /// What each run is called.
    pub titles: Pair<String>,
    /// Kinds of message.
    pub legend: Vec<Legend>,
    /// Lanes of the time line: (id, label).
    pub lanes: Vec<(String, String)>,
    /// Kinds of violation that the playback has stopped at, and up to where they were looked for (ns).
    reported_kinds: Vec<&'static str>,
    checked_until: u64,
}

impl SecondRun {
    /// The run itself.
    pub fn experiment(&self) -> &Experiment {
        &self.experiment
    }
}

impl Session {
    /// The run beside this one.
    pub fn second_run(&self) -> Option<&SecondRun> {
        self.second_run.as_ref()
    }

    /// Both runs, to be asked how they differ.
    pub fn both_runs(&self) -> Option<Both<'_>> {
        let beside = self.second_run.as_ref()?;
        let titles = (beside.titles.a.as_str(), beside.titles.b.as_str());
        Some(Both { a: self.branches.current(), b: &beside.experiment, titles })
    }

    /// What the document compares the run with.
    pub fn compare_spec(&self) -> Option<&Compare> {
        self.branches.compare()
    }

    /// What they differ in.
    pub fn difference(&self) -> Option<Difference> {
        let scenario = self.branches.current().document();
        self.compare_spec()
            .map(|compare| Difference::infer(scenario, compare, self.chosen_difference.as_ref()))
    }

    /// Shows another run beside this one.
    ///
    /// # Errors
    /// What is wrong with that; then nothing changes.
    pub fn start_comparison(&mut self, compare: Compare) -> Result<(), Problems> {
        let before = (self.branches.compare().cloned(), self.comparing);
        self.branches.set_compare(Some(compare));
        self.comparing = true;
        let done = self.rebuild_second_run();
        if done.is_err() {
            self.branches.set_compare(before.0);
            self.comparing = before.1;
        }
        done
    }

    /// Shows this run alone; what it was compared with is kept.
    pub fn stop_comparison(&mut self) {
        (self.comparing, self.second_run) = (false, None);
    }

    /// Makes the run beside this one anew, where there is to be one; it catches up later.
    pub(super) fn rebuild_second_run(&mut self) -> Result<(), Problems> {
        if self.comparing && self.branches.compare().is_some() {
            return self.open_second_run();
        }
        self.stop_comparison();
        Ok(())
    }

    fn open_second_run(&mut self) -> Result<(), Problems> {
        let title = self.branches.compare().map(|compare| compare.title.clone()).unwrap_or_default();
        let experiment = self.branches.other(self.second_run.as_ref().map(SecondRun::experiment))?;
        let mut titles = titles(self.branches.current(), &experiment);
        let both = self.difference_titles(&experiment).unwrap_or_default();
        if !both.0.is_empty() {
            titles = both;
        }
        if !title.is_empty() {
            titles.1 = title;
        }
        let (legend, lanes) = (experiment.legend(), experiment.lanes());
        // What has happened there before it is shown stops nothing.
        let looked = self.branches.current().now();
        self.second_run = Some(SecondRun {
            experiment,
            titles: titles.into(),
            legend,
            lanes,
            reported_kinds: Vec::new(),
            checked_until: looked,
        });
        Ok(())
    }

    /// What tells two runs of one algorithm apart: their branches, how many nodes they have, or a parameter.
    fn difference_titles(&self, other: &Experiment) -> Option<(String, String)> {
        let (a, b) = (self.branches.current().document(), other.document());
        let algorithm = params::algorithm_of(declared::shared(), a)?;
        Some(match self.difference()? {
            Difference::Algorithm => return None,
            Difference::Branch(name) => {
                let own = self.branches.list().into_iter().find(|line| line.id == self.branches.shown());
                (branch_title(&own?.name), name)
            }
            Difference::Nodes => {
                let nodes = |scenario| counted("count-nodes", algorithm.node_count(scenario).into());
                (nodes(a), nodes(b))
            }
            Difference::Param(id) => {
                let decl = algorithm.params.iter().find(|decl| decl.id == id)?;
                let words =
                    |scenario| params::describe_value(decl, &params::get(scenario, Section::System, decl));
                (format!("{} {}", decl.label, words(a)), words(b))
            }
        })
    }

    /// Goes on with the run beside this one, if it is not as far, for so long (ms). True while it is behind.
    pub(super) fn catch_up_second_run(&mut self, budget_ms: f64, clock: &impl Fn() -> f64) -> bool {
        let (frontier, now) = (self.branches.current().frontier(), self.branches.current().now());
        let Some(SecondRun { experiment, .. }) = &mut self.second_run else { return false };
        if experiment.frontier() >= frontier || experiment.finished() {
            return false;
        }
        let start = clock();
        let reached = experiment.frontier();
        if experiment.now() < reached {
            experiment.seek(reached);
        }
        while !experiment.advance(frontier, EVENTS_PER_CHUNK).done {
            if clock() - start >= budget_ms {
                return true;
            }
        }
        experiment.seek(now);
        false
    }

    /// Whether the run beside this one is still being brought up to it.
    pub fn is_catching_up(&self) -> bool {
        let frontier = self.branches.current().frontier();
        self.second_run
            .as_ref()
            .is_some_and(|b| b.experiment.frontier() < frontier && !b.experiment.finished())
    }

    /// Puts the run beside this one to the same instant, as far as it has been simulated.
    pub(super) fn sync_second_run(&mut self) {
        let now = self.branches.current().now();
        let Some(SecondRun { experiment, .. }) = &mut self.second_run else { return };
        // What is just a picture ahead is done at once; more than that in pieces.
        if now > experiment.frontier() && experiment.now() == experiment.frontier() {
            experiment.advance(now, 4 * EVENTS_PER_CHUNK);
        } else if experiment.now() != now && now <= experiment.frontier() {
            experiment.seek(now);
        }
        experiment.judge(EVENTS_PER_CHUNK);
    }

    /// Goes on with the verdict on the run beside this one: what is to stop the playback, which was at an instant before.
    pub(super) fn check_second_run(&mut self, before: u64, played: bool) -> Option<StopReason> {
        let now = self.branches.current().now();
        let SecondRun { experiment, reported_kinds: met, checked_until: looked, .. } =
            self.second_run.as_mut()?;
        let done = experiment.judge(CHECKER_STEPS_PER_FRAME);
        if !played {
            *looked = now;
            return None;
        }
        let to = experiment.now().min(now);
        let found = StopReason::first_between(experiment, met, before.min(*looked), to);
        // What a verdict that lags behind finds later is met all the same.
        if done {
            *looked = to;
        }
        found
    }

    /// What is said where a violation of the run beside this one has stopped the playback.
    pub(super) fn second_run_stop_message(&mut self, found: &StopReason) -> Option<String> {
        let SecondRun { experiment, reported_kinds: met, .. } = self.second_run.as_mut()?;
        met.extend(found.kind);
        found.describe(experiment).map(|words| say("stop-beside", &[("what", words)]))
    }

    /// What broke in the run beside this one, by its place in the list.
    pub fn describe_second_run_finding(&self, index: usize, breach: bool) -> Option<String> {
        let beside = self.second_run.as_ref()?;
        let words = StopReason { time: 0, index, kind: None, is_breach: breach }.describe(&beside.experiment);
        words.map(|words| say("beside-broke", &[("what", words)]))
    }

    /// What broke in the run beside this one at this very instant.
    pub fn second_run_finding_at_cursor(&self) -> Option<String> {
        let (x, now) = (&self.second_run.as_ref()?.experiment, self.now());
        let at = |marks: Vec<(u64, u64)>| marks.iter().position(|(_, time)| *time == now);
        let odd = at(x.violations()).map(|index| (index, false));
        let (index, breach) = odd.or(at(x.breach_marks()).map(|index| (index, true)))?;
        self.describe_second_run_finding(index, breach)
    }

    /// Lays a branch beside the one that is shown: the later one of the two is the second.
    ///
    /// # Errors
    /// Where there is no such branch, or it cannot be made.
    pub fn compare_with_branch(&mut self, id: u32) -> Result<(), Problems> {
        let shown = self.branches.shown();
        let main = self.branches.list().first().map(|line| line.id);
        // The main line has no name to be compared by; nor is a run compared with itself.
        let (first, second) = match (Some(id) == main, id == shown) {
            (true, false) => (id, shown),
            (false, true) => (self.branch_info(id).and_then(|branch| branch.parent).unwrap_or(shown), id),
            _ => (shown, id),
        };
        if first != shown {
            self.switch_branch(first)?;
        }
        let branch = self.branch_info(second).map(|branch| branch.name);
        self.start_comparison(Compare { branch, ..Compare::default() })
    }

    /// How both runs differ, as far as they were simulated.
    pub fn comparison_results(&self) -> Option<ComparisonResults> {
        let (both, beside) = (self.both_runs()?, self.second_run.as_ref()?);
        Some(ComparisonResults {
            titles: beside.titles.clone(),
            bands: both.b.bands(),
            amounts: both.b.amounts(),
            charts: both.charts(),
            latency_curves: both.curves().into(),
            rows: both.rows(),
            verdicts: both.verdicts(),
            consistency: Pair { a: both.a.consistency(), b: both.b.consistency() },
            violations: EventMark::from_pairs(both.b.violations()),
            breaches: EventMark::from_pairs(both.b.breach_marks()),
            grades: Grades::of(both.b),
            worst_breaches: [both.a, both.b].map(worst_breach_grade),
            compared_until: both.a.now().min(both.b.now()),
        })
    }
}

/// What the invariants come to that a run broke up to its cursor: a broken promise, if one of them is.
fn worst_breach_grade(run: &Experiment) -> Option<Grade> {
    let mut grades = run.breaches().into_iter().filter(|it| it.time <= run.now()).map(|it| it.grade);
    let first = grades.next()?;
    Some(if grades.any(|grade| grade == Grade::Broken) { Grade::Broken } else { first })
}

/// How two runs differ.
pub struct ComparisonResults {
    /// What each is called.
    pub titles: Pair<String>,
    /// Bands of the second run's lanes.
    pub bands: Vec<Band>,
    /// Amounts of its lanes under them.
    pub amounts: Vec<Amounts>,
    /// Charts with a line for each run.
    pub charts: Vec<Chart>,
    /// How latency is distributed in each.
    pub latency_curves: Pair<Curve>,
    /// Numbers of both.
    pub rows: Vec<Row>,
    /// What became of the promises.
    pub verdicts: Vec<Verdicts>,
    /// What clients saw in each.
    pub consistency: Pair<Option<Consistency>>,
    /// Operations of the second run that nothing explains: event and instant (ns).
    pub violations: Vec<EventMark>,
    /// Invariants that it broke: event and instant (ns).
    pub breaches: Vec<EventMark>,
    /// What each of the ones and of the others comes to.
    pub grades: Grades,
    /// What the invariants that each broke by now come to, the worst of them.
    pub worst_breaches: [Option<Grade>; 2],
    /// Up to where both are counted (ns).
    pub compared_until: u64,
}
