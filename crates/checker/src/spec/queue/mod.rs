//! A FIFO queue, or an unordered queue that may return its elements in any order.
//!
//! If all elements are distinct, `direct` decides linearizability without a search. If an element repeats,
//! `duplicates` guesses which enqueue belongs to which dequeue. If that guess fails, the search decides.

mod direct;
mod duplicates;

use super::{DirectVerdict, OPEN, PrefixCall, RemovalGroup, Specification};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Queue {
    /// Whether elements are dequeued in FIFO order.
    pub ordered: bool,
}

/// An operation on a queue. Elements are IDs that the caller assigns.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Action {
    Enqueue(u32),
    /// A dequeue that returned this element.
    Dequeued(u32),
    /// A dequeue that found the queue empty.
    Empty,
    /// A pending dequeue, which may have removed an element.
    PendingDequeue,
    /// One element returned by a drain. A drain dequeues repeatedly until the queue is empty.
    Drained(u32),
    /// The last step of a drain, which found the queue empty.
    Exhausted,
    /// A pending drain, which may have removed any number of elements.
    PendingDrain,
}

impl Action {
    /// The element that is enqueued or dequeued, if it is known.
    fn element(self) -> Option<u32> {
        match self {
            Self::Enqueue(element) | Self::Dequeued(element) | Self::Drained(element) => Some(element),
            Self::Empty | Self::PendingDequeue | Self::Exhausted | Self::PendingDrain => None,
        }
    }
}

impl Specification for Queue {
    type Action = Action;
    /// The elements from front to back, or sorted if the queue is unordered.
    type State = Vec<u32>;

    fn initial(&self) -> Vec<u32> {
        Vec::new()
    }

    fn apply(&self, state: &Vec<u32>, action: &Action, next: &mut Vec<Vec<u32>>) {
        let without = |index: usize| {
            let mut rest = state.clone();
            rest.remove(index);
            rest
        };
        match action {
            Action::Enqueue(element) => {
                let index =
                    if self.ordered { state.len() } else { state.partition_point(|other| other < element) };
                let mut enqueued = state.clone();
                enqueued.insert(index, *element);
                next.push(enqueued);
            }
            Action::Dequeued(element) | Action::Drained(element) => {
                let index = if self.ordered {
                    (state.first() == Some(element)).then_some(0)
                } else {
                    state.binary_search(element).ok()
                };
                next.extend(index.map(without));
            }
            Action::Empty | Action::Exhausted if state.is_empty() => next.push(Vec::new()),
            Action::Empty | Action::Exhausted => {}
            Action::PendingDequeue | Action::PendingDrain => {
                let last = if self.ordered { state.len().min(1) } else { state.len() };
                let is_distinct = |index: &usize| *index == 0 || state[index - 1] != state[*index];
                next.extend((0..last).filter(is_distinct).map(without));
            }
        }
    }

    fn pending_form(&self, action: &Action) -> Option<Action> {
        match action {
            Action::Enqueue(_) => Some(*action),
            Action::Dequeued(_) | Action::Empty | Action::PendingDequeue => Some(Action::PendingDequeue),
            Action::Exhausted | Action::PendingDrain => Some(Action::PendingDrain),
            Action::Drained(_) => None,
        }
    }

    fn is_read_only(&self, action: &Action) -> bool {
        matches!(action, Action::Empty | Action::Exhausted)
    }

    fn can_repeat(&self, action: &Action) -> bool {
        *action == Action::PendingDrain
    }

    fn prune(&self, calls: &mut Vec<PrefixCall<Action>>) {
        // A pending enqueue whose element is never dequeued can be assumed not to have happened.
        let dequeued_element = |call: &PrefixCall<Action>| match call.action {
            Action::Dequeued(element) | Action::Drained(element) => Some(element),
            _ => None,
        };
        let mut dequeued: Vec<u32> = calls.iter().filter_map(dequeued_element).collect();
        dequeued.sort_unstable();
        calls.retain(|call| match call.action {
            Action::Enqueue(element) => call.end != OPEN || dequeued.binary_search(&element).is_ok(),
            _ => true,
        });
    }

    fn direct(&self, calls: &[PrefixCall<Action>]) -> DirectVerdict {
        direct::check(self.ordered, calls)
    }

    /// Groups the calls by element, so that shrinking a witness removes an enqueue with its dequeue.
    fn removal_groups(&self, calls: &[PrefixCall<Action>]) -> Vec<RemovalGroup> {
        let group_of = |call: &PrefixCall<Action>| match call.action.element() {
            Some(element) => RemovalGroup::Shared(u64::from(element)),
            None if self.is_read_only(&call.action) => RemovalGroup::Single,
            None => RemovalGroup::Supporting,
        };
        calls.iter().map(group_of).collect()
    }
}
