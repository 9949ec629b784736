//! Adapts the history to the checker crate's sequential specifications: queue, log, set, counter, lock and
//! accounts.
//!
//! Each specification has a function here that converts a call and its response to the specification's action
//! type.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_checker::linear::End;
use netsplit_checker::spec::live::{CallId, LiveChecker, Violation};
use netsplit_checker::spec::{Specification, accounts, counter, log, mutex, queue, set, witness};
use netsplit_checker::{Call, Event, History, IntTable, ObjectCall, Outcome};
use netsplit_protocols::operations::{Model, Object};
use netsplit_sim::history::Function;

use crate::run::checker::objects::{Counterexample, ObjectChecker, function_of};
use crate::run::checker::transactions::TransactionChecker;

/// The step budget for each check while minimizing a witness.
const WITNESS_STEPS: u64 = 100_000;
/// A longer witness is too hard to follow, so only the violating operation is reported instead.
const MAX_WITNESS_OPERATIONS: usize = 12;

/// The response to a successful call.
#[derive(Clone, Copy, Default)]
struct Response<'a> {
    value: Option<u64>,
    /// Empty unless the function returns a list.
    list: &'a [u64],
}

/// Maps `u64` values to the dense `u32` ids that the checker crate works with.
#[derive(Clone, Default)]
pub(super) struct Interner {
    ids: IntTable,
    values: Vec<u64>,
}

impl Interner {
    /// The id of `value`, which is assigned on first use.
    pub(super) fn intern(&mut self, value: u64) -> u32 {
        let id = self.ids.get_or_insert(value, self.values.len() as u32);
        if id as usize == self.values.len() {
            self.values.push(value);
        }
        id
    }

    pub(super) fn intern_all(&mut self, values: &[u64]) -> Vec<u32> {
        values.iter().map(|value| self.intern(*value)).collect()
    }

    /// The id of `value`, if it has one.
    pub(super) fn id(&self, value: u64) -> Option<u32> {
        self.ids.get(value)
    }

    /// The value with this id, or 0 if there is none.
    pub(super) fn value(&self, id: u32) -> u64 {
        self.values.get(id as usize).copied().unwrap_or(0)
    }
}

/// Converts a call, its process and its response, if known, to a specification's action.
type ToAction<S> = fn(&mut Interner, &ObjectCall, u64, Option<Response<'_>>) -> <S as Specification>::Action;

/// Checks that the operations on one kind of object are linearizable with respect to `S`.
struct SpecificationChecker<S: Specification> {
    checker: LiveChecker<S>,
    to_action: ToAction<S>,
    elements: Interner,
    /// The open calls, by the history index of their invocation.
    open: BTreeMap<usize, CallId>,
}

/// Whether this build includes the checker for `model`. To keep the download small, the page omits those that
/// no system uses.
pub(super) const fn is_compiled_in(model: Model) -> bool {
    !cfg!(target_arch = "wasm32") || netsplit_protocols::operations::is_offered(model)
}

/// A new checker for `object`, or `None` if its model has none in this build.
pub(super) fn checker_for(object: &Object) -> Option<Box<dyn ObjectChecker>> {
    Some(match object.model {
        Model::Lists if const { is_compiled_in(Model::Lists) } => {
            Box::new(TransactionChecker::new(object.promise))
        }
        Model::Queue if const { is_compiled_in(Model::Queue) } => {
            new_checker(queue::Queue { ordered: true }, queue_action)
        }
        Model::Log if const { is_compiled_in(Model::Log) } => new_checker(log::Log, log_action),
        Model::Set if const { is_compiled_in(Model::Set) } => new_checker(set::Set, set_action),
        Model::Counter if const { is_compiled_in(Model::Counter) } => {
            new_checker(counter::Counter, counter_action)
        }
        Model::Lock if const { is_compiled_in(Model::Lock) } => new_checker(mutex::Mutex, mutex_action),
        Model::Accounts(initial_balance) if const { is_compiled_in(Model::Accounts(0)) } => {
            new_checker(accounts::Accounts { initial_balance }, accounts_action)
        }
        _ => return None,
    })
}

fn new_checker<S: Specification + Clone + 'static>(
    spec: S,
    to_action: ToAction<S>,
) -> Box<dyn ObjectChecker> {
    Box::new(SpecificationChecker {
        checker: LiveChecker::new(spec),
        to_action,
        elements: Interner::default(),
        open: BTreeMap::new(),
    })
}

fn queue_action(
    elements: &mut Interner,
    call: &ObjectCall,
    _: u64,
    response: Option<Response<'_>>,
) -> queue::Action {
    match (function_of(call), response.map(|response| response.value)) {
        (Function::Enqueue, _) => queue::Action::Enqueue(elements.intern(call.value)),
        // A dequeue whose result is unknown, one that found the queue empty, and one that returned an
        // element.
        (_, None) => queue::Action::PendingDequeue,
        (_, Some(None)) => queue::Action::Empty,
        (_, Some(Some(element))) => queue::Action::Dequeued(elements.intern(element)),
    }
}

fn log_action(
    elements: &mut Interner,
    call: &ObjectCall,
    _: u64,
    response: Option<Response<'_>>,
) -> log::Action {
    match function_of(call) {
        Function::Append => log::Action::Append(elements.intern(call.value)),
        _ => log::Action::Poll(elements.intern_all(response.unwrap_or_default().list).into()),
    }
}

fn set_action(
    elements: &mut Interner,
    call: &ObjectCall,
    _: u64,
    response: Option<Response<'_>>,
) -> set::Action {
    match function_of(call) {
        Function::Add => return set::Action::Add(elements.intern(call.value)),
        Function::Remove => return set::Action::Remove(elements.intern(call.value)),
        _ => {}
    }
    let mut members = elements.intern_all(response.unwrap_or_default().list);
    members.sort_unstable();
    set::Action::Read(members.into())
}

fn counter_action(
    _: &mut Interner,
    call: &ObjectCall,
    _: u64,
    response: Option<Response<'_>>,
) -> counter::Action {
    match function_of(call) {
        Function::Add => counter::Action::Add(call.value as i64),
        _ => counter::Action::Read(response.and_then(|response| response.value).unwrap_or(0) as i64),
    }
}

/// The process identifies the lock's owner. The recorder assigns a release to the process that acquired the
/// lock.
fn mutex_action(_: &mut Interner, call: &ObjectCall, process: u64, _: Option<Response<'_>>) -> mutex::Action {
    match function_of(call) {
        Function::Release => mutex::Action::Release(process),
        _ => mutex::Action::Acquire(process),
    }
}

fn accounts_action(
    _: &mut Interner,
    call: &ObjectCall,
    _: u64,
    response: Option<Response<'_>>,
) -> accounts::Action {
    if function_of(call) == Function::Transfer {
        // A transfer returns 1 if it moved the money.
        let had_funds = response.map(|response| response.value == Some(1));
        let amount = i64::try_from(call.value).unwrap_or(i64::MAX);
        return accounts::Action::Transfer { from: call.key, to: call.second_key, amount, had_funds };
    }
    // The response alternates between an account and its balance.
    let pairs = response.unwrap_or_default().list.as_chunks::<2>().0.iter();
    let balances: Arc<[(u64, i64)]> = pairs.map(|pair| (pair[0], pair[1] as i64)).collect();
    accounts::Action::Read(balances)
}

/// The checker's position for a history index. Positions start at 1.
fn to_position(record: usize) -> u32 {
    record as u32 + 1
}

fn to_record(position: u32) -> usize {
    position as usize - 1
}

/// The call that is invoked at history index `record`.
fn call_at(history: &History, record: usize) -> Option<&ObjectCall> {
    match &history.records().get(record)?.entry {
        Event::Invoke(Call::Other(call)) => Some(call),
        _ => None,
    }
}

impl<S: Specification + Clone + 'static> ObjectChecker for SpecificationChecker<S> {
    fn invoke(&mut self, history: &History, record: usize) {
        let Some(call) = call_at(history, record) else { return };
        let process = history.records()[record].process;
        let action = (self.to_action)(&mut self.elements, call, process, None);
        // A transfer touches two accounts, so all accounts are checked as a single object.
        let key =
            if matches!(function_of(call), Function::Transfer | Function::Balances) { 0 } else { call.key };
        self.open.insert(record, self.checker.begin(key, process, to_position(record), action));
    }

    fn complete(&mut self, history: &History, record: usize, invoke: usize, outcome: Outcome) {
        let Some(call_id) = self.open.remove(&invoke) else { return };
        let Some(call) = call_at(history, invoke) else { return };
        let process = history.records()[record].process;
        let (end, response) = match outcome {
            Outcome::Ok(value) => {
                (End::Done(to_position(record)), Some(Response { value, list: history.list(record) }))
            }
            Outcome::Fail(_) => (End::Failed(to_position(record)), None),
            Outcome::Unknown(_) => (End::Unknown, None),
        };
        let action = (self.to_action)(&mut self.elements, call, process, response);
        self.checker.end(call_id, end, action);
    }

    fn run(&mut self, _: &History, steps: u64) -> bool {
        self.checker.work(steps)
    }

    fn violations(&self) -> Vec<usize> {
        self.checker.violations().iter().map(|violation| to_record(violation.at)).collect()
    }

    fn is_undecided(&self, record: usize) -> bool {
        self.checker.undecided(to_position(record))
    }

    fn counterexample(&self, _: &History, record: usize) -> Counterexample {
        let is_at_record = |violation: &&Violation| violation.at == to_position(record);
        let Some(violation) = self.checker.violations().iter().find(is_at_record) else {
            return Counterexample::default();
        };
        let calls = self.checker.calls(violation);
        let invocation_of = |call: usize| to_record(calls[call].begin);
        let object_operations =
            calls.iter().filter(|call| call.end.position().is_some_and(|end| end <= violation.at)).count();
        let (operations, culprit) =
            match witness::witness(self.checker.spec(), &calls, violation.call, WITNESS_STEPS) {
                Some(witness) if witness.calls.len() <= MAX_WITNESS_OPERATIONS => {
                    (witness.calls.iter().map(|call| invocation_of(*call)).collect(), witness.last)
                }
                _ => (vec![invocation_of(violation.call)], 0),
            };
        Counterexample { operations, culprit, object_operations, ..Counterexample::default() }
    }

    fn boxed_clone(&self) -> Box<dyn ObjectChecker> {
        Box::new(Self {
            checker: self.checker.clone(),
            to_action: self.to_action,
            elements: self.elements.clone(),
            open: self.open.clone(),
        })
    }
}
