//! A review as a job for the workers, and the choice of the review that belongs to the open design.

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_lab::batch::review::{Options, Report, Review};
use netsplit_lab::i18n::text::{raw_message, translate};
use netsplit_lab::scenario::{Problems, Scenario, limits};

use super::entry::ResultId;
use crate::inspect::search::model::bare_run;
use crate::session::workers::job::{Job, decode, encode};
use crate::ui::util::format;

/// The message ids of the headings over a part's failures.
pub const FAILURE_COLUMNS: [&str; 4] =
    ["review-killed", "review-power-cut", "review-slow", "review-all-down"];
/// The number of earlier reviews to keep, so that undoing an edit does not repeat their runs.
const KEPT_REVIEWS: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Running,
    Stopped,
    /// A worker has crashed, for example because it ran out of memory.
    Failed,
    Complete,
}

/// The review of one version of a design.
pub struct ReviewJob {
    pub subject: Scenario,
    pub options: Options,
    pub review: Review,
    pub report: Report,
    pub status: Status,
}

impl ReviewJob {
    fn new(subject: Scenario, options: Options) -> Result<Self, Problems> {
        let review = Review::new(&subject, &options)?;
        Ok(Self { subject, options, report: review.report(), review, status: Status::Running })
    }

    fn refresh_report(&mut self) {
        self.report = self.review.report();
        if self.report.is_complete {
            self.status = Status::Complete;
        }
    }

    pub fn stop(&mut self) {
        if self.is_running() {
            self.status = Status::Stopped;
        }
    }

    pub fn resume(&mut self) {
        self.status = Status::Running;
        self.refresh_report();
    }

    /// Changes the options, and continues with the runs that are missing then.
    pub fn change_options(&mut self, change: &dyn Fn(&mut Options)) -> Result<(), Problems> {
        let mut options = self.options.clone();
        change(&mut options);
        self.review.set_options(&options)?;
        self.options = options;
        self.resume();
        Ok(())
    }

    /// Moves on to the next seeds, because the same ones would give the same results.
    pub fn repeat(&mut self) -> Result<(), Problems> {
        self.change_options(&|it| it.seeds = it.seeds.end..2 * it.seeds.end - it.seeds.start)
    }

    /// Returns the run behind a result, with a title that says which one it is.
    pub fn replay(&self, id: ResultId) -> Option<Scenario> {
        let Report { capacity, sizing, failures, .. } = &self.report;
        let at_load = |message_id, load| translate(message_id, &[("load", format::number(load))]);
        let (run, title) = match id {
            ResultId::Load(load) => {
                let point = capacity.points.iter().find(|point| ResultId::Load(point.load) == id)?;
                (&point.run, at_load("review-page-load-run", load))
            }
            ResultId::Sizing => (sizing.run.as_ref()?, at_load("review-page-sized-run", sizing.target_load)),
            ResultId::Failure { row, column } => {
                let row = failures.parts.iter().chain(&failures.system).nth(row)?;
                let failure = match row.description.trim_end_matches('.') {
                    "" => raw_message(FAILURE_COLUMNS.get(column)?),
                    description => description,
                };
                (row.cells.get(column)?.run.as_ref()?, format!("{}: {failure}", row.label))
            }
        };
        Some(Scenario {
            title: title.chars().take(limits::NAME_CHARS).collect(),
            ..self.review.scenario(run)
        })
    }
}

impl Job for ReviewJob {
    fn is_running(&self) -> bool {
        self.status == Status::Running
    }

    fn uses_every_core(&self) -> bool {
        true
    }

    fn next_request(&mut self) -> Option<String> {
        let job = self.review.next_job();
        if job.is_none() {
            // The last runs may have been refused, in which case no reply will complete the review.
            self.refresh_report();
        }
        job.as_ref().map(encode)
    }

    fn on_reply(&mut self, reply: &str) {
        match decode(reply) {
            Some(result) => self.review.accept(result),
            None => self.status = Status::Failed,
        }
        self.refresh_report();
    }

    fn on_failure(&mut self, _request: &str) {
        self.status = Status::Failed;
    }
}

pub type SharedJob = Rc<RefCell<ReviewJob>>;

/// The reviews of a design's latest versions, oldest first.
#[derive(Default)]
pub struct Reviews(Vec<SharedJob>);

impl Reviews {
    /// Returns the review of `document`. A new one starts with the options of the one before it.
    pub fn select(&mut self, document: Scenario) -> Result<SharedJob, Problems> {
        // A review injects its own faults, and saving a run adds the version numbers.
        let subject = Scenario { faults: Vec::new(), semantics: None, ..bare_run(document) };
        let job = match self.0.iter().position(|job| job.borrow().subject == subject) {
            Some(index) => self.0.remove(index),
            None => Rc::new(RefCell::new(self.plan(subject)?)),
        };
        if self.0.len() > KEPT_REVIEWS {
            self.0.remove(0);
        }
        self.0.push(job.clone());
        Ok(job)
    }

    fn plan(&self, subject: Scenario) -> Result<ReviewJob, Problems> {
        let Some(last) = self.0.last().map(|job| job.borrow()) else {
            return ReviewJob::new(subject, Options::default());
        };
        let is_only_renamed = subject == Scenario { title: subject.title.clone(), ..last.subject.clone() };
        let mut job = ReviewJob::new(subject, last.options.clone())?;
        if is_only_renamed {
            last.review.results().for_each(|result| job.review.accept(result.clone()));
            job.refresh_report();
        }
        Ok(job)
    }
}
