//! Moves the cursor in bounded slices, for user-written code and for links to the end of a long run.
//!
//! An ordinary event takes about a microsecond, so counting events bounds the time of a call. An event in
//! the interpreter takes tens of microseconds, or a large part of a second. So such runs also count *work*:
//! the interpreter's estimate of its own time, in microseconds. Work decides where a call returns and where
//! snapshots are taken, and never what happens in the run. Other runs do no work.

use netsplit_interpreter::work_done;
use netsplit_sim::time::Nanos;

use crate::run::experiment::Experiment;
use crate::run::experiment::event_loop::RunOutcome;
use crate::run::marks::EventMark;
use crate::run::numbering::{has_run, locate_event};
use crate::run::time_travel::Position;

/// The work that one event of a caller's budget stands for.
const WORK_PER_BUDGETED_EVENT: u64 = 2;

/// The point at which a call has done enough work.
#[derive(Clone, Copy)]
pub(crate) struct WorkLimit(u64);

impl WorkLimit {
    pub(crate) const NONE: Self = Self(u64::MAX);

    /// Allows work that takes about as long as `budget_events` ordinary events, from now on.
    pub(crate) fn for_budget(budget_events: u64) -> Self {
        Self(work_done().saturating_add(budget_events.saturating_mul(WORK_PER_BUDGETED_EVENT)))
    }

    pub(crate) fn is_exceeded(self) -> bool {
        work_done() > self.0
    }
}

/// A position for [`Experiment::seek_toward`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeekTarget {
    /// Just after all events at this time.
    Time(Nanos),
    /// Just after the event with this number.
    Event(u64),
    /// The cursor that is saved in the scenario.
    SavedCursor,
}

impl Experiment {
    /// Moves the cursor toward `target`, ignoring stop conditions. Returns whether it has arrived.
    ///
    /// User-written code makes it return early, after about as long as `budget_events` ordinary events take, and so
    /// does a saved cursor that is further than that beyond the frontier. Another call then continues the seek.
    pub fn seek_toward(&mut self, target: SeekTarget, budget_events: u64) -> bool {
        let limit = WorkLimit::for_budget(budget_events);
        match target {
            SeekTarget::Time(time) => self.seek_time_within(time.min(self.duration()), limit),
            SeekTarget::Event(event) if locate_event(self, event).0.numbering.is_nested() => {
                let start =
                    Position::of(self.time_travel.start_before(&|start| !has_run(self, start, event)).0);
                self.restore_snapshot(|snapshot| snapshot.events <= start.events);
                self.run_to_event(event);
                true
            }
            SeekTarget::Event(event) => {
                self.restore_if_closer(|position| position.events < event);
                self.step_within(event, self.duration(), limit)
            }
            SeekTarget::SavedCursor => self.seek_saved_cursor_within(budget_events, limit),
        }
    }

    fn seek_time_within(&mut self, time: u64, limit: WorkLimit) -> bool {
        self.restore_nearest_snapshot(time);
        self.run_within(time, u64::MAX, limit) == RunOutcome::Done
    }

    /// Runs one step at a time, up to event number `event` or time `until`. Returns false if `limit` came first.
    fn step_within(&mut self, event: u64, until: u64, limit: WorkLimit) -> bool {
        // `OutOfBudget` means that an event ran and that more may be due.
        while self.events() < event && self.run_until(until, 1) == RunOutcome::OutOfBudget {
            if limit.is_exceeded() {
                return self.events() >= event;
            }
        }
        true
    }

    fn seek_saved_cursor_within(&mut self, budget_events: u64, limit: WorkLimit) -> bool {
        let Some(cursor) = self.scenario.view.cursor else { return true };
        // Go to just before the cursor's time, then run the saved number of events at that time. An earlier
        // call may have run some of them.
        let time = cursor.time.0.min(self.duration());
        if self.frontier() + 1 < time && self.run_within(time - 1, budget_events, limit) != RunOutcome::Done {
            return false;
        }
        let events_already_run = (self.now() == time)
            .then(|| self.events_at_current_time())
            .filter(|count| *count < cursor.events);
        if events_already_run.is_none() {
            if time == 0 {
                self.restore_snapshot(|snapshot| snapshot.events == 0);
            } else if !self.seek_time_within(time - 1, limit) {
                return false;
            }
        }
        if cursor.events == 0 {
            // The cursor lies between events, so only the clock has to reach its time.
            return self.run_within(time, u64::MAX, limit) == RunOutcome::Done || self.now() == time;
        }
        let events_left = cursor.events - events_already_run.unwrap_or(0);
        self.step_within(self.events().saturating_add(events_left), time, limit)
    }
}

/// The event to which [`Experiment::step_back`] would move from `event`, so that a caller can
/// seek there in slices. Only runs of user-written code know this, and only for their recent events.
pub fn position_before(experiment: &Experiment, event: u64) -> Option<EventMark> {
    experiment
        .time_travel
        .step_log
        .step_before(event)
        .map(|step| EventMark { event: step.end.events, time: step.end.now })
}
