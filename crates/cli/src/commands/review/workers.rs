//! Runs a review's jobs on all cores, and shows its progress on standard error.

use std::cell::RefCell;
use std::sync::mpsc;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use netsplit_lab::batch::review::{Review, WarmUps};

use crate::{Failure, output};

/// The least time between two status lines, which replace the bar if there is no terminal.
const STATUS_INTERVAL: Duration = Duration::from_secs(10);

thread_local! {
    static WARM_UPS: RefCell<WarmUps> = RefCell::default();
}

/// Runs all remaining jobs, and returns their number.
pub(super) fn complete(review: &mut Review, threads: Option<usize>) -> Result<usize, Failure> {
    let pool = rayon::ThreadPoolBuilder::new().num_threads(threads.unwrap_or(0)).build();
    let pool = pool.map_err(|error| Failure::with_context("--jobs", error))?;
    let style = ProgressStyle::with_template("{bar:40} {pos} of about {len} runs\n{msg}");
    let bar = ProgressBar::new(0).with_finish(ProgressFinish::AndClear);
    bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));

    let (sender, receiver) = mpsc::channel();
    let (mut started, mut finished) = (0, 0);
    loop {
        // Only a free thread gets a job, because each result can change which job is the most useful.
        while started - finished < pool.current_num_threads()
            && let Some(job) = review.next_job()
        {
            let sender = sender.clone();
            pool.spawn(move || drop(sender.send(WARM_UPS.with_borrow_mut(|warm_ups| job.run(warm_ups)))));
            started += 1;
        }
        if started == finished {
            return Ok(finished);
        }
        show_progress(&bar, review);
        let result = receiver.recv().expect("this function holds a sender");
        review.accept(result.map_err(|problems| Failure::invalid_scenario("review", &problems))?);
        finished += 1;
    }
}

fn show_progress(bar: &ProgressBar, review: &Review) {
    if bar.is_hidden() && bar.elapsed() < STATUS_INTERVAL {
        return;
    }
    let report = review.report();
    if bar.is_hidden() {
        eprintln!("{} of about {} runs finished", report.runs, report.expected_runs);
        bar.reset_elapsed();
    }
    bar.set_length(report.expected_runs as u64);
    bar.set_position(report.runs as u64);
    bar.set_message(output::printable(&report.headlines[0].text.to_string()));
}
