//! Whom a client asks: what it has learnt by redirects and failures. And which lock it has, for that comes first.

use netsplit_sim::NodeId;
use netsplit_sim::history::{Function, Operation};
use netsplit_sim::small::Map;
use netsplit_sim::time::MILLISECOND;

use super::super::config::Route;
use super::super::readers::Readers;
use super::{Client, ClientCtx, ClientTimer, Phase};

/// What only clients of some systems remember.
#[derive(Clone, Debug, Default)]
pub(super) struct Memory {
    /// Whom to ask for each slot.
    pub map: Map<u64, NodeId>,
    /// The lock that it has, or wants.
    pub lock: Option<u64>,
    /// How often it has looked for another server to read at.
    pub turned: u32,
}

impl Client {
    /// Who has a lock, or waits for it, gives it back before wanting another.
    pub(super) fn locks(&mut self, operation: &mut Operation, by_hand: bool) {
        if !matches!(operation.function, Function::Acquire | Function::Release) {
            return;
        }
        let lock = &mut self.memory.get_or_insert_default().lock;
        match (operation.function, *lock) {
            (Function::Acquire, Some(key)) if !by_hand => {
                (operation.function, operation.key, *lock) = (Function::Release, key, None);
            }
            (Function::Acquire, _) => *lock = Some(operation.key),
            _ => *lock = None,
        }
    }

    /// Whom an attempt goes to; a retry not to the one that has just failed.
    pub(super) fn whom(
        &self,
        of: &Operation,
        not: Option<NodeId>,
        attempt: u32,
        ctx: &ClientCtx<'_>,
    ) -> NodeId {
        if self.config.route == Route::Own {
            return ctx.me();
        }
        match self.config.readers.as_ref().filter(|_| !of.function.changes()) {
            Some(Readers::Others) => return self.other(of.number, attempt, ctx),
            Some(Readers::Near(near)) => {
                return near.pick(self.index, self.current, not, (of.number, attempt), ctx);
            }
            None => {}
        }
        let known = self.memory.as_ref().and_then(|own| own.map.get(&(self.config.slot)(of.key)).copied());
        self.config.target(known.unwrap_or(self.current), not, of.number, attempt, ctx)
    }

    /// Not the one to which it writes, unless there is no other.
    fn other(&self, number: u64, attempt: u32, ctx: &ClientCtx<'_>) -> NodeId {
        let others = self.config.targets.iter().filter(|target| **target != self.current);
        let count = others.clone().count().max(1);
        let at = if self.config.workload.sticky {
            (self.index + self.memory.as_ref().map_or(0, |own| own.turned)) as usize % count
        } else {
            self.config.drawn(number, attempt, count as u32, ctx) as usize
        };
        others.copied().nth(at).unwrap_or(self.current)
    }

    /// From now on this one is asked instead, for all keys or for those of this one's slot.
    pub(super) fn remember(&mut self, key: u64, node: NodeId) {
        match self.config.route {
            Route::Leader => self.current = node,
            Route::Map => {
                let slot = (self.config.slot)(key);
                self.memory.get_or_insert_default().map.insert(slot, node);
            }
            Route::Sticky | Route::Any | Route::Session | Route::Own => {}
        }
    }

    /// Follows a redirect within the attempt and its timeout, with a pause after each round of them.
    pub(super) fn redirect(
        &mut self,
        number: u64,
        hint: Option<NodeId>,
        lasts: bool,
        ctx: &mut ClientCtx<'_>,
    ) {
        let Some(open) = self.open.get(number) else { return };
        let (key, target) = (open.operation.key, open.target);
        let next = hint.filter(|to| *to != target).unwrap_or_else(|| self.config.after(target));
        if lasts && (self.current == target || hint.is_some() || self.config.route == Route::Map) {
            self.remember(key, next);
        }
        let Some(open) = self.open.get_mut(number) else { return };
        (open.target, open.once) = (next, self.config.says_once && !lasts);
        open.redirects += 1;
        let (attempt, redirects) = (open.attempt, open.redirects);
        if redirects.is_multiple_of(self.config.targets.len().max(1) as u32) {
            open.phase = Phase::Pausing;
            let workload = &self.config.workload;
            let pause = (workload.timeout / 20).max(workload.backoff).max(10 * MILLISECOND);
            ctx.set_timer(pause, ClientTimer::Again(number, attempt, redirects));
        } else {
            self.send(number, ctx);
        }
    }
}
