//! A brute-force linearizability checker that follows the definition directly.
//!
//! It tries every order of the operations and every subset of those with an unknown outcome. That takes
//! exponential time, but the code is easy to trust, so it serves as the oracle for the faster checkers.

use crate::linear::{End, Op, Ops};
use crate::model::{Action, Model};

/// The complete state of a key. Unlike the fast checker, this one never merges states.
#[derive(Clone, PartialEq, Eq)]
enum State {
    Value(u32),
    Text(String),
}

/// Returns whether the operations on one key are linearizable.
pub fn linearizable(ops: &Ops, model: Model) -> bool {
    // Failed operations had no effect, and a read without a response constrains nothing.
    let ops: Vec<&Op> =
        ops.list().iter().filter(|op| op.is_relevant() && !matches!(op.end, End::Failed(_))).collect();
    let state = match model {
        Model::Register => State::Value(0),
        Model::Kv(_) => State::Text(String::new()),
    };
    can_linearize(&ops, model, &state)
}

/// Returns the operation whose completion ends the shortest non-linearizable prefix.
pub fn first_violation(ops: &Ops, model: Model) -> Option<usize> {
    let ends =
        ops.endpoints().iter().filter(|endpoint| endpoint.is_completion()).map(|endpoint| endpoint.op());
    ends.filter_map(|op| match ops.list()[op].end {
        End::Done(position) | End::Failed(position) => Some((op, position)),
        End::Unknown => None,
    })
    .find(|(_, position)| !linearizable(&ops.prefix(*position), model))
    .map(|(op, _)| op)
}

/// Returns whether the `remaining` operations can be linearized starting from `state`.
fn can_linearize(remaining: &[&Op], model: Model, state: &State) -> bool {
    let completion = |op: &&Op| match op.end {
        End::Done(position) => Some(position),
        _ => None,
    };
    // Only an operation that was invoked before the earliest remaining completion can go next.
    let Some(first_end) = remaining.iter().filter_map(completion).min() else { return true };
    (0..remaining.len()).filter(|next| remaining[*next].begin < first_end).any(|next| {
        let mut others = remaining.to_vec();
        let op = others.remove(next);
        apply(op.action, model, state).is_some_and(|state| can_linearize(&others, model, &state))
    })
}

fn apply(action: Action, model: Model, state: &State) -> Option<State> {
    let holds = |value: u32| match (state, model) {
        (State::Text(text), Model::Kv(interner)) => text == interner.text(value),
        (State::Value(current), _) => *current == value,
        (State::Text(_), Model::Register) => false,
    };
    let state_of = |value: u32| match model {
        Model::Kv(interner) => State::Text(interner.text(value).to_owned()),
        Model::Register => State::Value(value),
    };
    match action {
        Action::Read(value) => holds(value).then(|| state.clone()),
        Action::CasMismatch(value) => (!holds(value)).then(|| state.clone()),
        Action::Write(value) => Some(state_of(value)),
        Action::Cas(old, new) => holds(old).then(|| state_of(new)),
        Action::Append(suffix) => match (state, model) {
            (State::Text(text), Model::Kv(interner)) => {
                Some(State::Text(format!("{text}{}", interner.text(suffix))))
            }
            _ => None,
        },
    }
}
