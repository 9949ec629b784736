//! A deadline that is cheap to postpone: its timer is set once, and set again only if it fires too early.

use netsplit_sim::node::{Context, Message, TimerId};
use netsplit_sim::time::Nanos;

/// A deadline in the node's elapsed time.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Deadline {
    due: Option<Nanos>,
    timer: Option<(TimerId, Nanos)>,
}

impl Deadline {
    /// Sets the deadline to `due`. It fires as `timer`.
    pub(crate) fn set<M: Message, T: Copy, W>(
        &mut self,
        due: Nanos,
        timer: T,
        ctx: &mut Context<'_, M, T, W>,
    ) {
        self.due = Some(due);
        if let Some((timer_id, fires_at)) = self.timer {
            if fires_at <= due {
                return;
            }
            ctx.cancel(timer_id);
        }
        let id = ctx.set_timer(due.saturating_sub(ctx.elapsed()), timer);
        self.timer = Some((id, due));
    }

    pub(crate) fn clear(&mut self) {
        self.due = None;
    }

    pub(crate) fn is_set(&self) -> bool {
        self.due.is_some()
    }

    /// The deadline, if it is set.
    pub(crate) fn due(&self) -> Option<Nanos> {
        self.due
    }

    /// Handles the timer. Returns true, and clears the deadline, if the deadline has been reached.
    pub(crate) fn fired<M: Message, T: Copy, W>(&mut self, timer: T, ctx: &mut Context<'_, M, T, W>) -> bool {
        self.timer = None;
        match self.due {
            Some(due) if due > ctx.elapsed() => {
                self.set(due, timer, ctx);
                false
            }
            due => {
                self.due = None;
                due.is_some()
            }
        }
    }
}
