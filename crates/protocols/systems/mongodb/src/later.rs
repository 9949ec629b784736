//! A deadline that is cheap to postpone: its timer is set once, and set again only if it fires too early.

use netsplit_sim::node::{Context, Message, TimerId};
use netsplit_sim::time::Nanos;

/// A deadline in the node's elapsed time.
#[derive(Clone, Copy, Debug, Default)]
pub struct Later {
    due: Option<Nanos>,
    set: Option<(TimerId, Nanos)>,
}

impl Later {
    /// Sets the deadline to `due`. It fires as `timer`.
    pub fn at<M: Message, T: Copy, W>(&mut self, due: Nanos, timer: T, ctx: &mut Context<'_, M, T, W>) {
        self.due = Some(due);
        if let Some((set, when)) = self.set {
            if when <= due {
                return;
            }
            ctx.cancel(set);
        }
        let id = ctx.set_timer(due.saturating_sub(ctx.elapsed()), timer);
        self.set = Some((id, due));
    }

    /// Clears the deadline.
    pub fn stop(&mut self) {
        self.due = None;
    }

    /// Whether the deadline is set.
    #[must_use]
    pub fn waits(&self) -> bool {
        self.due.is_some()
    }

    /// The deadline, if it is set.
    #[must_use]
    pub fn due(&self) -> Option<Nanos> {
        self.due
    }

    /// Handles the timer. Returns true, and clears the deadline, if the deadline has been reached.
    pub fn fired<M: Message, T: Copy, W>(&mut self, timer: T, ctx: &mut Context<'_, M, T, W>) -> bool {
        self.set = None;
        match self.due {
            Some(due) if due > ctx.elapsed() => {
                self.at(due, timer, ctx);
                false
            }
            due => {
                self.due = None;
                due.is_some()
            }
        }
    }
}
