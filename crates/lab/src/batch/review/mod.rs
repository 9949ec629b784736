//! Reviews a design: its capacity, the instances that it needs, and the failures that it survives.
//!
//! A [`Review`] hands out [`Job`]s, each an ordinary scenario with a seed, and accepts their results in any order.
//! Jobs and results are serializable, so the caller decides where they run.
//!
//! ```no_run
//! # use netsplit_lab::batch::review::{Options, Review, WarmUps};
//! # fn review(design: &netsplit_lab::scenario::Scenario) -> Result<(), netsplit_lab::scenario::Problems> {
//! let mut review = Review::new(design, &Options::default())?;
//! let mut warm_ups = WarmUps::default();
//! while let Some(job) = review.next_job() {
//!     review.accept(job.run(&mut warm_ups)?);
//! }
//! println!("{}", review.report().headlines[0].text);
//! # Ok(())
//! # }
//! ```
//!
//! Each section of the report is a pure function of the results so far, and the missing results that it asks for
//! are the next jobs. So the final report depends neither on the number of workers nor on their timing.
//!
//! Nothing else in the lab calls this module. The page enters it through the part `review`, which has `review.ftl`.

mod assumptions;
mod calls;
mod capacity;
mod changes;
mod charts;
mod endpoints;
mod export;
mod failures;
mod guarantees;
mod impact;
mod job;
mod lost_work;
mod measure;
mod mechanisms;
mod reasons;
mod report;
mod results;
mod saturation;
mod services;
mod sizing;
mod subject;
mod text;
mod traffic;
mod usage;
mod violations;
mod warm_ups;

use std::ops::Range;

use netsplit_scenario::design::Objective;
use netsplit_scenario::{Problems, Scenario};
use serde::{Deserialize, Serialize};

use crate::i18n::text::problem_sentence;
use crate::run::validation::validate;
use results::{Lookup, Results, State};
use subject::Subject;

pub use charts::Chart;
pub use export::Format;
pub use job::{Job, JobResult, RunId};
pub use measure::JobRunner;
pub use report::*;
pub use text::Sentence;
pub use warm_ups::WarmUps;

/// The settings of a review. Today's load and the objectives are the scenario's.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Options {
    /// The seeds to run at each load. Failures run with every fifth one.
    pub seeds: Range<u64>,
    /// The requests per second to size the services for, or `None` for twice today's load.
    pub target_load: Option<f64>,
    /// The highest mean utilization of a service at that load, from 0 to 1.
    pub max_utilization: f64,
}

impl Default for Options {
    fn default() -> Self {
        Self { seeds: 0..5, target_load: None, max_utilization: 0.8 }
    }
}

impl Options {
    fn check(&self) -> Result<(), Problems> {
        let require = |is_valid: bool, id| is_valid.then_some(()).ok_or_else(|| text::problem(id));
        let seeds = self.seeds.end.saturating_sub(self.seeds.start);
        require((1..=1000).contains(&seeds), "review-invalid-seeds")?;
        let is_load_valid = self.target_load.is_none_or(|load| (0.01..=1e6).contains(&load));
        require(is_load_valid, "review-invalid-target")?;
        require((0.01..=1.0).contains(&self.max_utilization), "review-invalid-utilization")
    }
}

/// A review in progress.
pub struct Review {
    subject: Subject,
    options: Options,
    assumptions: Assumptions,
    results: Results,
    /// The design's name in exports.
    name: String,
}

impl Review {
    /// Plans a review without running anything.
    ///
    /// # Errors
    /// Fails if the scenario is not a valid design with traffic, or if an option is out of range.
    pub fn new(scenario: &Scenario, options: &Options) -> Result<Self, Problems> {
        options.check()?;
        let subject = Subject::new(scenario)?;
        let assumptions = assumptions::list(&subject);
        let name = scenario.title.clone();
        Ok(Self { subject, options: options.clone(), assumptions, results: Results::new(), name })
    }

    /// Names a design without a title in the heading of exports, for example after its file.
    pub fn set_default_name(&mut self, name: &str) {
        if self.subject.document.title.is_empty() {
            name.clone_into(&mut self.name);
        }
    }

    /// Changes the options, and keeps the results so far. There may be new jobs afterward.
    ///
    /// # Errors
    /// Fails if an option is out of range.
    pub fn set_options(&mut self, options: &Options) -> Result<(), Problems> {
        options.check().map(|()| self.options = options.clone())
    }

    /// Returns the scenario's objectives, followed by the defaults that the review has added.
    fn objectives(&self) -> &[Objective] {
        &self.subject.objectives
    }

    /// Hands out the most useful job. After `None`, the result of a running job can lead to more. If no job is
    /// running either, the review is complete.
    pub fn next_job(&mut self) -> Option<Job> {
        loop {
            let mut job = self.subject.job(self.evaluate().1.most_useful()?);
            job.max_violated_seconds = reasons::max_violated_seconds(&job.key, &self.results);
            match validate(job.scenario()) {
                Ok(_) => {
                    self.results.insert(job.key.clone(), State::Running);
                    return Some(job);
                }
                Err(problems) => {
                    let reason = problems.list.first().map(|problem| problem_sentence(&problem.message));
                    self.results.insert(job.key, State::Refused(reason.unwrap_or_default()));
                }
            }
        }
    }

    /// Records a result. It may also come from another review of the same scenario.
    pub fn accept(&mut self, result: JobResult) {
        self.results.insert(result.run.key.clone(), State::Finished(Box::new(result)));
    }

    /// Makes the running jobs available again, after their workers have been stopped.
    pub fn release_jobs(&mut self) {
        self.results.retain(|_, state| !matches!(state, State::Running));
    }

    /// Iterates over the results so far, in an order that does not depend on their arrival.
    pub fn results(&self) -> impl Iterator<Item = &JobResult> {
        self.results.values().filter_map(State::result)
    }

    /// Returns what the results so far show.
    pub fn report(&self) -> Report {
        self.evaluate().0
    }

    /// Returns the scenario that replays one of the report's runs. [`link`](crate::link) turns it into a link.
    pub fn scenario(&self, run: &RunId) -> Scenario {
        self.subject.scenario(&run.key, run.seconds)
    }

    /// Draws a report's p99 latency and goodput against load.
    pub fn charts(&self, report: &Report) -> [Chart; 2] {
        charts::draw(report, self.objectives())
    }

    /// Writes the report as a document. Its links start with `app_url`, the address of the web app.
    pub fn export(&self, format: Format, app_url: &str) -> String {
        export::write(self, format, app_url)
    }

    fn evaluate(&self) -> (Report, Lookup<'_>) {
        let Self { subject, options, .. } = self;
        let mut lookup = Lookup::new(&self.results, options.seeds.clone());
        let today = lookup.all_seeds(&job::Case::Load(subject.load));
        let saturation = saturation::rank(subject, &today.finished);
        let (capacity, capacity_headline) = capacity::find(subject, &today, &saturation, &mut lookup);
        let sizing = sizing::find(subject, options, &today, &mut lookup);
        let (failures, failures_headline) = failures::table(subject, &today, &mut lookup);
        let report = Report {
            title: subject.document.title.clone(),
            load: subject.load.per_second(),
            objectives: subject
                .objectives
                .iter()
                .map(|objective| subject.objective_label(objective))
                .collect(),
            seeds: lookup.seed_count(),
            runs: lookup.finished,
            expected_runs: lookup.finished + lookup.unfinished + lookup.foreseen,
            is_complete: lookup.unfinished == 0,
            headlines: [capacity_headline, failures_headline],
            capacity,
            saturation,
            sizing,
            failures,
            assumptions: self.assumptions.clone(),
        };
        (report, lookup)
    }
}
