//! Shows the progress of a sweep or a search on standard error: as a bar on a terminal, and otherwise as periodic
//! status lines.

use std::cell::Cell;
use std::io::{self, IsTerminal};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use netsplit_lab::i18n::numbers::format_duration;

const STATUS_INTERVAL: Duration = Duration::from_secs(10);

/// Progress is counted in thousandths of a seed, so that the estimate also moves during long runs.
const UNITS_PER_SEED: u64 = 1000;

/// The progress through a range of seeds. All worker threads share it.
pub(crate) struct Progress {
    seed_count: u64,
    /// The display's name for the seeds.
    noun: &'static str,
    finished_seeds: AtomicU64,
    /// The work done so far, including that of seeds that are still running.
    finished_units: AtomicU64,
    bar: ProgressBar,
}

impl Progress {
    pub(crate) fn new(seed_count: u64) -> Self {
        Self::counting(seed_count, "seeds")
    }

    /// Tracks other pieces of work in place of seeds. `noun` is their name, in the plural.
    pub(crate) fn counting(seed_count: u64, noun: &'static str) -> Self {
        let bar = ProgressBar::new(seed_count);
        if io::stderr().is_terminal() {
            let style =
                ProgressStyle::with_template(&format!("{{bar:40}} {{pos}}/{{len}} {noun}, {{eta}} left"));
            bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
        } else {
            bar.set_draw_target(ProgressDrawTarget::hidden());
        }
        Self { seed_count, noun, finished_seeds: AtomicU64::new(0), finished_units: AtomicU64::new(0), bar }
    }

    /// Turns off the bar, for work that is part of a larger task.
    pub(crate) fn hidden(self) -> Self {
        self.bar.set_draw_target(ProgressDrawTarget::hidden());
        self
    }

    /// Calls `run_seed` with a callback, through which it reports the fraction of its run that is complete.
    pub(crate) fn track_seed<T>(&self, run_seed: impl FnOnce(&dyn Fn(f64)) -> T) -> T {
        let reported_units = Cell::new(0);
        let on_progress = |fraction: f64| {
            let units = (fraction * UNITS_PER_SEED as f64) as u64;
            let previous_units = reported_units.replace(units);
            self.finished_units.fetch_add(units.saturating_sub(previous_units), Relaxed);
        };
        let result = run_seed(&on_progress);
        on_progress(1.0);
        self.finished_seeds.fetch_add(1, Relaxed);
        self.bar.inc(1);
        result
    }

    /// Displays the progress until `work` returns.
    pub(crate) fn display_during<T>(&self, work: impl FnOnce() -> T) -> T {
        // Nothing is ever sent on this channel. Dropping the sender wakes the status thread and ends its loop.
        let (stop_sender, stop_receiver) = mpsc::channel::<()>();
        let result = thread::scope(|scope| {
            if self.bar.is_hidden() {
                scope.spawn(move || {
                    let mut elapsed = Duration::ZERO;
                    while stop_receiver.recv_timeout(STATUS_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                        elapsed += STATUS_INTERVAL;
                        eprintln!("{}", self.status_line(elapsed));
                    }
                });
            }
            let result = work();
            drop(stop_sender);
            result
        });
        self.bar.finish_and_clear();
        result
    }

    fn status_line(&self, elapsed: Duration) -> String {
        let finished_units = self.finished_units.load(Relaxed);
        let fraction = finished_units as f64 / (UNITS_PER_SEED * self.seed_count) as f64;
        let mut line = format!(
            "{} of {} {} finished, {:.0}% complete",
            self.finished_seeds.load(Relaxed),
            self.seed_count,
            self.noun,
            fraction * 100.0
        );
        if finished_units > 0 {
            let remaining_seconds = (elapsed.as_secs_f64() * (1.0 / fraction - 1.0)).ceil() as u64;
            line += &format!(", about {} left", format_duration(remaining_seconds * 1_000_000_000));
        }
        line
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_status_line_includes_seeds_that_are_still_running() {
        let progress = Progress::new(4);
        let status = || progress.status_line(STATUS_INTERVAL);
        assert_eq!(status(), "0 of 4 seeds finished, 0% complete");
        progress.track_seed(|on_progress| {
            on_progress(0.25);
            on_progress(0.5);
            assert_eq!(status(), "0 of 4 seeds finished, 12% complete, about 70 s left");
        });
        assert_eq!(status(), "1 of 4 seeds finished, 25% complete, about 30 s left");
    }
}
