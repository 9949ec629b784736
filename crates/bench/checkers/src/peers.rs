//! Adapters for other checkers, each used as its documentation recommends. All share the register model in
//! [`apply`].
//!
//! None of them supports operations with an unknown outcome. Such an operation is treated as ending after all
//! others, which is equivalent.

use netsplit_checker::History;
use netsplit_checker::linear::{End, Op, registers};
use netsplit_checker::model::Action;

/// Returns the operations that took effect or may have, by key.
pub fn operations(history: &History) -> Vec<(u64, Vec<Op>)> {
    let may_have_happened = |op: &&Op| op.is_relevant() && !matches!(op.end, End::Failed(_));
    let keys = registers(history.records()).into_iter();
    keys.map(|(key, ops)| (key, ops.list().iter().filter(may_have_happened).copied().collect())).collect()
}

/// An operation's action, and whether its outcome is unknown. A compare-and-set with an unknown outcome is
/// legal even if its comparison fails.
type RegisterOp = (Action, bool);

fn register_op(op: &Op) -> RegisterOp {
    (op.action, op.end == End::Unknown)
}

/// Returns whether the operation is legal in this state, and the register's next state.
fn apply((action, is_unknown): RegisterOp, state: u32) -> (bool, u32) {
    match action {
        Action::Read(value) => (state == value, state),
        Action::CasMismatch(value) => (state != value, state),
        Action::Write(value) => (true, value),
        Action::Cas(old, new) => (state == old || is_unknown, if state == old { new } else { state }),
        Action::Append(_) => (false, state),
    }
}

/// Returns the position of an operation's response. One without a response gets a unique position after all
/// others.
fn end_position(op: &Op, index: usize) -> u32 {
    op.end.position().unwrap_or(1 << 30 | index as u32)
}

/// The adapter for porcupine-rs.
pub mod porcupine {
    use super::{Op, RegisterOp, apply, end_position, register_op};
    use porcupine_rs::{Model, Operation, check_operations};

    /// Registers by key.
    #[derive(Clone)]
    pub struct Registers;

    impl Model for Registers {
        type State = u32;
        type Op = (u64, RegisterOp);
        type Metadata = ();

        fn partition_operations(history: &[Operation<Self>]) -> Vec<Vec<Operation<Self>>> {
            let mut keys = std::collections::BTreeMap::<u64, Vec<Operation<Self>>>::new();
            for operation in history {
                keys.entry(operation.op.0).or_default().push(operation.clone());
            }
            keys.into_values().collect()
        }

        fn init() -> u32 {
            0
        }

        fn step(state: &u32, op: &(u64, RegisterOp)) -> (bool, u32) {
            apply(op.1, *state)
        }
    }

    /// Converts the history to this checker's format.
    pub fn prepare(keys: &[(u64, Vec<Op>)]) -> Vec<Operation<Registers>> {
        let to_operation = |key: u64, index: usize, op: &Op| Operation {
            client_id: Some(op.process as u32),
            call_time: i64::from(op.begin),
            return_time: i64::from(end_position(op, index)),
            op: (key, register_op(op)),
            metadata: None,
        };
        keys.iter()
            .flat_map(|(key, ops)| {
                ops.iter().enumerate().map(move |(index, op)| to_operation(*key, index, op))
            })
            .collect()
    }

    /// Returns whether the history is linearizable.
    pub fn check(history: &[Operation<Registers>]) -> bool {
        check_operations(history)
    }
}

/// Returns all invocations and responses in order, as `(position, is_response, index in ops)`.
fn events(ops: &[Op]) -> Vec<(u32, bool, usize)> {
    let mut events: Vec<_> = ops.iter().enumerate().map(|(index, op)| (op.begin, false, index)).collect();
    events.extend(ops.iter().enumerate().map(|(index, op)| (end_position(op, index), true, index)));
    events.sort_unstable();
    events
}

/// The adapter for todc-utils.
pub mod todc {
    use super::{Op, RegisterOp, apply, events, register_op};
    use todc_utils::linearizability::WGLChecker;
    use todc_utils::linearizability::history::{Action as Step, History};
    use todc_utils::specifications::Specification;

    /// One register.
    pub struct Register;

    impl Specification for Register {
        type State = u32;
        type Operation = RegisterOp;

        fn init() -> u32 {
            0
        }

        fn apply(op: &RegisterOp, state: &u32) -> (bool, u32) {
            apply(*op, *state)
        }
    }

    /// Converts one key's history to this checker's format.
    pub fn prepare(ops: &[Op]) -> Vec<(usize, Step<RegisterOp>)> {
        let step = |is_response: bool, op| if is_response { Step::Response(op) } else { Step::Call(op) };
        events(ops)
            .into_iter()
            .map(|(_, is_response, op)| (ops[op].process as usize, step(is_response, register_op(&ops[op]))))
            .collect()
    }

    /// Returns whether one key's history is linearizable.
    pub fn check(steps: Vec<(usize, Step<RegisterOp>)>) -> bool {
        WGLChecker::<Register>::is_linearizable(History::from_actions(steps))
    }
}

/// The adapter for stateright's linearizability tester.
pub mod stateright {
    use super::{Op, RegisterOp, apply, events, register_op};
    use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

    /// One register. An operation includes its result, so `invoke` only returns whether that result is legal.
    #[derive(Clone)]
    pub struct Register(u32);

    impl SequentialSpec for Register {
        type Op = RegisterOp;
        type Ret = bool;

        fn invoke(&mut self, op: &RegisterOp) -> bool {
            let (is_legal, state) = apply(*op, self.0);
            self.0 = state;
            is_legal
        }
    }

    /// Converts one key's history to this checker's format.
    pub fn prepare(ops: &[Op]) -> LinearizabilityTester<u64, Register> {
        let mut tester = LinearizabilityTester::new(Register(0));
        for (_, is_response, op) in events(ops) {
            let op = ops[op];
            let result = if !is_response {
                tester.on_invoke(op.process, register_op(&op))
            } else if op.end.position().is_some() {
                tester.on_return(op.process, true)
            } else {
                continue;
            };
            result.expect("every process does one thing at a time");
        }
        tester
    }

    /// Returns whether one key's history is linearizable.
    pub fn check(tester: &LinearizabilityTester<u64, Register>) -> bool {
        tester.is_consistent()
    }
}
