//! Shows the progress of long work on standard error: as a bar on a terminal, and otherwise as periodic
//! status lines.

use std::cell::Cell;
use std::io::{self, IsTerminal};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use netsplit_lab::i18n::numbers::format_duration;
use netsplit_lab::{Experiment, Nanos};

const STATUS_INTERVAL: Duration = Duration::from_secs(10);
const TERMINAL_INTERVAL: Duration = Duration::from_secs(1);
const EVENTS_PER_UPDATE: u64 = 1 << 14;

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
            let style = ProgressStyle::with_template(&format!("{{bar:40}} {{pos}}/{{len}} {noun}  {{msg}}"));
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
        let print_status = |elapsed| eprintln!("{}", self.status_line(elapsed));
        let result = if self.bar.is_hidden() {
            tick_during(STATUS_INTERVAL, print_status, work)
        } else {
            // The bar's own estimate would ignore the seeds that are still running.
            let show_estimate = |elapsed| self.bar.set_message(estimate(self.fraction_done(), elapsed));
            tick_during(TERMINAL_INTERVAL, show_estimate, work)
        };
        self.bar.finish_and_clear();
        result
    }

    fn fraction_done(&self) -> f64 {
        self.finished_units.load(Relaxed) as f64 / (UNITS_PER_SEED * self.seed_count) as f64
    }

    fn status_line(&self, elapsed: Duration) -> String {
        let finished_seeds = self.finished_seeds.load(Relaxed);
        format!(
            "{finished_seeds} of {} {} finished, {}",
            self.seed_count,
            self.noun,
            estimate(self.fraction_done(), elapsed)
        )
    }
}

/// Simulates a run up to the time `until` or its end, and shows the progress if that takes long.
pub(crate) fn simulate(experiment: &mut Experiment, until: Nanos) {
    let (start, end) = (experiment.now(), until.min(experiment.duration()));
    let simulated = AtomicU64::new(0);
    let fraction = || simulated.load(Relaxed) as f64 / end.saturating_sub(start).max(1) as f64;
    let status = |elapsed| format!("Simulating: {}", estimate(fraction(), elapsed));
    show_status(status, || {
        while !experiment.advance(until, EVENTS_PER_UPDATE).done {
            simulated.store(experiment.now() - start, Relaxed);
        }
    });
}

/// Does work of unknown length, and shows the elapsed time if it takes long.
pub(crate) fn show_elapsed<T>(activity: &str, work: impl FnOnce() -> T) -> T {
    show_status(|elapsed| format!("{activity}: {} s so far", elapsed.as_secs()), work)
}

fn show_status<T>(status: impl Fn(Duration) -> String + Sync, work: impl FnOnce() -> T) -> T {
    let spinner = ProgressBar::new_spinner();
    if spinner.is_hidden() {
        return tick_during(STATUS_INTERVAL, |elapsed| eprintln!("{}", status(elapsed)), work);
    }
    let result = tick_during(TERMINAL_INTERVAL, |elapsed| spinner.set_message(status(elapsed)), work);
    spinner.finish_and_clear();
    result
}

/// Calls `tick` with the elapsed time after each interval, until `work` returns.
fn tick_during<T>(interval: Duration, tick: impl Fn(Duration) + Send, work: impl FnOnce() -> T) -> T {
    // Nothing is ever sent on this channel. Dropping the sender wakes the status thread and ends its loop.
    let (stop_sender, stop_receiver) = mpsc::channel::<()>();
    thread::scope(|scope| {
        scope.spawn(move || {
            let mut elapsed = Duration::ZERO;
            while stop_receiver.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
                elapsed += interval;
                tick(elapsed);
            }
        });
        let result = work();
        drop(stop_sender);
        result
    })
}

/// A phrase such as "25% complete, about 30 s left".
fn estimate(fraction: f64, elapsed: Duration) -> String {
    let mut text = format!("{:.0}% complete", fraction * 100.0);
    if fraction > 0.0 {
        let remaining_seconds = (elapsed.as_secs_f64() * (1.0 / fraction - 1.0)).ceil() as u64;
        text += &format!(", about {} left", format_duration(remaining_seconds.saturating_mul(1_000_000_000)));
    }
    text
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
