//! A deadline that is put off often: its timer is set once, and again when it fires too early.

use netsplit_sim::node::{Context, Message, TimerId};
use netsplit_sim::time::Nanos;

/// One deadline, by the node's elapsed time.
#[derive(Clone, Copy, Debug, Default)]
pub struct Later {
    due: Option<Nanos>,
    set: Option<(TimerId, Nanos)>,
}

impl Later {
    /// From now on it is due at `due`, and fires as `timer`.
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

    /// It is due no more.
    pub fn stop(&mut self) {
        self.due = None;
    }

    /// Whether it is set.
    #[must_use]
    pub fn waits(&self) -> bool {
        self.due.is_some()
    }

    /// When it is due.
    #[must_use]
    pub fn due(&self) -> Option<Nanos> {
        self.due
    }

    /// The timer fired: whether it is due now, for the first time.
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
