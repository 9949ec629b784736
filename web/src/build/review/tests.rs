use std::rc::Rc;

use netsplit_lab::scenario::{Duration, Fault, Scenario};

use super::entry::ResultId;
use super::model::{ReviewJob, Reviews, Status};
use super::runner::new_runner;
use crate::session::navigation::request::{self, OpenRequest};
use crate::session::workers::job::{Job, execute};

fn design(instances: u32) -> Scenario {
    let text = format!(
        r#"{{"version": 1, "objectives": ["p50 < 400ms", "errors < 20%"], "systems": [
            {{"name": "users", "system": "users", "params": {{"rate": 10}}, "calls": "shop"}},
            {{"name": "shop", "system": "service", "nodes": {instances}, "params": {{"workers": 1, "work": "50ms"}}}}]}}"#
    );
    let OpenRequest::Scenario(scenario) = request::from_json(&text, "") else { panic!("invalid design") };
    *scenario
}

/// Performs up to `limit` runs as a worker would, and returns their number.
fn work(job: &mut ReviewJob, limit: usize) -> usize {
    let mut runner = new_runner();
    let run = || job.next_request().map(|request| execute(&mut *runner, &request, job));
    std::iter::from_fn(run).take(limit).count()
}

#[test]
fn a_review_continues_after_a_stop_or_a_crash_and_its_results_replay() {
    let job = Reviews::default().select(design(1)).unwrap();
    let job = &mut *job.borrow_mut();
    work(job, 2);
    job.stop();
    assert_eq!((job.status, job.report.runs), (Status::Stopped, 2));
    assert_eq!(job.replay(ResultId::Sizing), None);

    job.resume();
    let lost = job.next_request().unwrap();
    job.on_failure(&lost);
    assert_eq!(job.status, Status::Failed);
    job.review.release_jobs();
    job.resume();
    work(job, usize::MAX);
    job.stop();
    assert_eq!(job.status, Status::Complete);

    let fault = |row, column| job.replay(ResultId::Failure { row, column }).unwrap().faults[0].kind.clone();
    assert_eq!([fault(0, 0), fault(0, 2), fault(1, 0)], ["crash", "slow", "traffic_spike"]);
    assert_eq!(job.replay(ResultId::Load(10.0)).unwrap().title, "The design at 10 requests/s");

    let (capacity, runs) = (job.report.capacity.clone(), job.report.runs);
    job.change_options(&|it| it.target_load = Some(40.0)).unwrap();
    assert_eq!((job.status, &job.report.capacity), (Status::Running, &capacity));
    assert!(work(job, usize::MAX) < runs / 2);
    assert_eq!(job.report.sizing.services[0].instances, 3);

    assert!(job.change_options(&|it| it.target_load = Some(f64::NAN)).is_err());
    assert_eq!((job.status, job.options.target_load), (Status::Complete, Some(40.0)));
    job.repeat().unwrap();
    assert_eq!((job.status, job.report.runs), (Status::Running, 0));
}

#[test]
fn only_a_changed_design_loses_its_results_and_undo_brings_them_back() {
    let mut reviews = Reviews::default();
    let first = reviews.select(design(1)).unwrap();
    first.borrow_mut().change_options(&|it| it.target_load = Some(40.0)).unwrap();
    work(&mut first.borrow_mut(), 1);

    let faults = vec![Fault::new(Duration::from_secs(1), "crash")];
    assert!(Rc::ptr_eq(&first, &reviews.select(Scenario { faults, ..design(1) }).unwrap()));
    let renamed = reviews.select(Scenario { title: "Shop".to_owned(), ..design(1) }).unwrap();
    assert_eq!((renamed.borrow().report.runs, &*renamed.borrow().report.title), (1, "Shop"));

    let resized = reviews.select(design(2)).unwrap();
    assert_eq!((resized.borrow().report.runs, resized.borrow().options.target_load), (0, Some(40.0)));
    assert!(Rc::ptr_eq(&first, &reviews.select(design(1)).unwrap()));
}
