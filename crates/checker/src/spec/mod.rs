//! Linearizability of any object that has a sequential [`Specification`].
//!
//! [`check`] is the entry point, [`witness::witness`] explains a violation, and [`live`] checks a growing
//! history. The built-in specifications are [`queue`], [`log`], [`set`], [`counter`], [`mutex`] and
//! [`accounts`]. Registers and strings have a faster checker in [`crate::linear`], which also defines the
//! terms used here.
//!
//! A check first asks the specification for a [`DirectVerdict`], which many objects can give in polynomial
//! time. If there is none, it runs the generic `search`. [`brute`] is the slow reference implementation.

pub mod accounts;
pub mod brute;
pub mod counter;
mod grow_only;
pub mod live;
pub mod log;
pub mod mutex;
pub mod queue;
mod search;
pub mod set;
pub mod witness;

use crate::linear::{End, Verdict};

/// The completion position of a pending operation.
pub const OPEN: u32 = u32::MAX;

/// An operation on an object. A history lists its calls in invocation order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call<A> {
    /// The client process.
    pub process: u64,
    /// The position of the invocation, which must be greater than 0.
    ///
    /// Calls share a position only if they are parts of one request, such as the dequeues of a drain. Such
    /// calls are linearized in the order in which they are listed.
    pub begin: u32,
    /// The outcome and the position of the completion.
    pub end: End,
    /// The operation, including its result if it has one.
    pub action: A,
}

/// A [`Call`] as it appears in a [`prefix`] of the history, where it is either successful or pending.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PrefixCall<A> {
    /// The index of the call in the full history.
    pub call: usize,
    /// The position of the invocation.
    pub begin: u32,
    /// The position of the completion, or [`OPEN`] if the call is pending.
    pub end: u32,
    /// The operation, including its result unless the call is pending.
    pub(crate) action: A,
}

/// The sequential behavior of an object: what each operation does when there is no concurrency.
///
/// The four required methods define the object. Apart from [`Specification::can_repeat`], the provided methods
/// only make checks faster or witnesses smaller.
pub trait Specification {
    /// An operation, including its result if that is known.
    type Action: Clone + Ord;
    type State: Clone + Ord;

    fn initial(&self) -> Self::State;

    /// Pushes every state that `action` can lead to from `state` onto `next`. Pushes nothing if the action or
    /// its result is impossible in that state.
    fn apply(&self, state: &Self::State, action: &Self::Action, next: &mut Vec<Self::State>);

    /// Returns the pending form of `action`, without its result. Returns `None` if the pending operation
    /// cannot affect the verdict, as for a read.
    fn pending_form(&self, action: &Self::Action) -> Option<Self::Action>;

    fn is_read_only(&self, action: &Self::Action) -> bool;

    /// Returns whether a pending `action` can take effect any number of times, as a drain can.
    fn can_repeat(&self, _action: &Self::Action) -> bool {
        false
    }

    /// Removes pending calls that cannot help to linearize the others.
    fn prune(&self, _calls: &mut Vec<PrefixCall<Self::Action>>) {}

    /// Tries to decide linearizability without a search.
    fn direct(&self, _calls: &[PrefixCall<Self::Action>]) -> DirectVerdict {
        DirectVerdict::Unclear
    }

    /// Returns the [`RemovalGroup`] of each call, for shrinking a witness. Removing a group from a
    /// linearizable history must leave it linearizable.
    fn removal_groups(&self, calls: &[PrefixCall<Self::Action>]) -> Vec<RemovalGroup> {
        calls
            .iter()
            .map(
                |call| {
                    if self.is_read_only(&call.action) {
                        RemovalGroup::Single
                    } else {
                        RemovalGroup::Required
                    }
                },
            )
            .collect()
    }

    /// Turns a conflict into a self-contained history that is linearizable if `calls` is. The conflict's
    /// calls come first, in order, followed by any others that the history needs.
    fn isolate_conflict(
        &self,
        calls: &[PrefixCall<Self::Action>],
        conflict: &Conflict,
    ) -> Vec<PrefixCall<Self::Action>> {
        conflict.calls.iter().map(|call| calls[*call].clone()).collect()
    }
}

/// The result of [`Specification::direct`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DirectVerdict {
    Linearizable,
    Violated(Conflict),
    /// Only a search can decide.
    Unclear,
}

/// The calls that make a history non-linearizable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Conflict {
    /// The indexes of the conflicting calls.
    pub(crate) calls: Vec<usize>,
    /// Whether `calls` alone proves the violation. If not, they are where shrinking starts.
    pub(crate) is_sufficient: bool,
    /// For reads that return many elements, the elements that matter.
    pub(crate) elements: Vec<u32>,
    /// A read among `calls` that summarizes the earlier history: the object held what it returned.
    pub start: Option<usize>,
}

impl DirectVerdict {
    /// A violation that `calls` prove on their own, considering only `elements`.
    fn proven_by(calls: Vec<usize>, elements: Vec<u32>) -> Self {
        Self::Violated(Conflict { calls, is_sufficient: true, elements, start: None })
    }

    /// A violation that probably involves `calls`, but whose witness has yet to be found.
    fn involving(calls: Vec<usize>) -> Self {
        Self::Violated(Conflict { calls, ..Conflict::default() })
    }
}

/// How a call may be removed while a witness is shrunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RemovalGroup {
    /// The call can be removed on its own.
    Single,
    /// The call can be removed only together with all calls that have the same number.
    Shared(u64),
    /// The call cannot be removed.
    Required,
    /// The call cannot be removed, but the witness shows it only if omitting it would make other calls look
    /// unnecessary.
    Supporting,
}

/// Returns the history up to and including `position`. Failed calls are dropped, and calls that complete
/// later become pending.
fn prefix<S: Specification>(
    spec: &S,
    calls: &[Call<S::Action>],
    position: u32,
) -> Vec<PrefixCall<S::Action>> {
    let as_of = |(call, original): (usize, &Call<S::Action>)| {
        let (end, action) = match original.end {
            End::Done(end) if end <= position => (end, original.action.clone()),
            End::Failed(end) if end <= position => return None,
            _ => (OPEN, spec.pending_form(&original.action)?),
        };
        (original.begin <= position).then_some(PrefixCall { call, begin: original.begin, end, action })
    };
    calls.iter().enumerate().filter_map(as_of).collect()
}

/// The result of checking one [`prefix`].
enum PrefixVerdict {
    Linearizable,
    /// No completion before the position `from` is the first violation.
    Violated {
        from: u32,
    },
    OutOfBudget,
}

fn check_prefix<S: Specification>(
    spec: &S,
    calls: &[PrefixCall<S::Action>],
    budget: &mut u64,
) -> PrefixVerdict {
    match spec.direct(calls) {
        DirectVerdict::Linearizable => PrefixVerdict::Linearizable,
        DirectVerdict::Violated(_) => PrefixVerdict::Violated { from: 0 },
        DirectVerdict::Unclear => {
            let mut calls = calls.to_vec();
            spec.prune(&mut calls);
            search::check(spec, &calls, budget)
        }
    }
}

/// Checks whether the calls on one object are linearizable. `budget` limits the steps of each search, and
/// locating a violation takes a logarithmic number of searches.
pub fn check<S: Specification>(spec: &S, calls: &[Call<S::Action>], budget: u64) -> Verdict {
    check_and_count(spec, calls, budget).0
}

/// Like [`check`], and also returns the number of steps of all searches.
fn check_and_count<S: Specification>(spec: &S, calls: &[Call<S::Action>], budget: u64) -> (Verdict, u64) {
    let mut spent = 0;
    let verdict = first_violation(calls, |position| {
        let mut left = budget;
        let verdict = check_prefix(spec, &prefix(spec, calls, position), &mut left);
        spent += budget - left;
        verdict
    });
    (verdict, spent)
}

fn first_violation<A>(calls: &[Call<A>], mut check_up_to: impl FnMut(u32) -> PrefixVerdict) -> Verdict {
    // `OPEN - 1` is the last possible position, so this prefix is the whole history.
    let from = match check_up_to(OPEN - 1) {
        PrefixVerdict::Linearizable => return Verdict::Linearizable,
        PrefixVerdict::OutOfBudget => return Verdict::Undecided,
        PrefixVerdict::Violated { from } => from,
    };
    let ends = calls.iter().enumerate().filter_map(|(op, call)| Some((call.end.position()?, op)));
    let mut ends: Vec<(u32, usize)> = ends.filter(|(position, _)| *position >= from).collect();
    ends.sort_unstable();
    // Find the shortest violating prefix by exponential and then binary search.
    let mut prefix_is_fine =
        |(position, _): &(u32, usize)| !matches!(check_up_to(*position), PrefixVerdict::Violated { .. });
    let (mut low, mut high) = (0, 1);
    while high < ends.len() && prefix_is_fine(&ends[high - 1]) {
        (low, high) = (high, high * 2);
    }
    // The prefix that ends at `high - 1`, or else the whole history, is known to be violated.
    let high = high.min(ends.len()).saturating_sub(1).max(low);
    let first = low + ends[low..high].partition_point(prefix_is_fine);
    ends.get(first).or(ends.last()).map_or(Verdict::Undecided, |(_, op)| Verdict::Violated { op: *op })
}
