//! Replaces the figures in an incident's sentence, which come from one second, with those of the whole incident.
//! A figure that is not replaced here must be called a peak in the past tense of its message.

use netsplit_sim::view::Arg;

use super::Cause;
use super::incidents::Incident;
use super::sentence::{caller_timeout_message, percent, roughly};
use super::symptoms::seconds;
use crate::ledger::activity::Sum;
use crate::report::Run;

impl Incident {
    fn set_figure(&mut self, name: &'static str, value: Arg) {
        self.sentence.args.retain(|(other, _)| *other != name);
        self.sentence.args.push((name, value));
    }

    pub(super) fn update_figures(&mut self, run: &Run<'_>) {
        let Self { finding, marks: [start, end], .. } = &*self;
        let (part, cause) = (finding.part, finding.cause);
        let (whole, duration) = (run.window(start, end), seconds(end.time - start.time));
        if matches!(cause, Cause::Saturated(_) | Cause::Backlog | Cause::RetryDelay(_) | Cause::Limit(_)) {
            self.set_figure("count", self.longest_queue.into());
        }
        if ["design-saturated", "design-saturated-behind", "design-retry-storm", "design-fallback-saturated"]
            .contains(&self.sentence.id)
        {
            self.set_figure("load", percent(self.peak_load).into());
        }
        match (cause, self.sentence.id) {
            // The marks of the run's last second may cover only a moment.
            _ if self.seconds == 1 => {}
            (Cause::Timeouts | Cause::Unanswered, id) => {
                let mean = whole.mean_serve_time(part);
                self.set_figure("time", roughly(mean));
                let timeout = self.sentence.args.iter().find(|(name, _)| *name == "timeout");
                if let Some((_, Arg::Time(timeout))) = timeout
                    && id.starts_with("design-caller-timeout")
                {
                    self.sentence.id = caller_timeout_message(mean, *timeout);
                }
            }
            (_, "design-retry-storm") => {
                let calls = whole.sums(run.design().entry_point(part))[Sum::Calls];
                self.set_figure("rate", ((calls as f64 / duration).round() as u64).into());
                self.set_figure("share", percent(whole.retry_share(part)).into());
            }
            (_, "design-few-workers") => {
                if let Some((target, share)) = whole.longest_wait(part) {
                    self.set_figure("target", whole.title(target).into());
                    self.set_figure("share", percent(share).into());
                }
            }
            (Cause::Saturated(_), _) => self.set_figure("rate", self.peak_rate.into()),
            _ => {}
        }
    }
}
