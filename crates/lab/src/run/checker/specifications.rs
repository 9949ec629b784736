//! Operations as the checker's specifications have them.

use std::collections::BTreeMap;
use std::sync::Arc;

use netsplit_checker::linear::End;
use netsplit_checker::spec::live::{Live, Place, Violation};
use netsplit_checker::spec::{Specification, accounts, counter, log, mutex, queue, set, witness};
use netsplit_checker::{Asked, Call, Event, History, Outcome};
use netsplit_protocols::operations::Model;
use netsplit_sim::history::Function;

use crate::run::checker::objects::{Counterexample, ObjectChecker, function_of};

/// Steps for each of the checks that a witness takes.
const STEPS: u64 = 100_000;
/// More operations than that explain nothing to anybody: then the odd one stands alone.
const MOST: usize = 12;

/// An answer: its word, and its list if it has one.
type Answer<'a> = (Option<u64>, &'a [u64]);

/// Elements by the numbers that the checker knows them by.
#[derive(Clone, Default)]
struct Numbers(BTreeMap<u64, u32>);

impl Numbers {
    fn of(&mut self, element: u64) -> u32 {
        let next = self.0.len() as u32;
        *self.0.entry(element).or_insert(next)
    }

    fn all(&mut self, elements: &[u64]) -> Vec<u32> {
        elements.iter().map(|element| self.of(*element)).collect()
    }
}

/// How an operation looks to a specification, with its answer if that is known.
type Action<S> = fn(&mut Numbers, &Asked, u64, Option<Answer<'_>>) -> <S as Specification>::Action;

struct SpecificationChecker<S: Specification> {
    live: Live<S>,
    action: Action<S>,
    numbers: Numbers,
    /// Operations that have not ended, by the records that begin them.
    open: BTreeMap<usize, Place>,
}

/// Whether this program can judge such objects. The page has to be fetched, and so has only what some system offers.
pub(super) const fn is_compiled_in(model: Model) -> bool {
    !cfg!(target_arch = "wasm32") || netsplit_protocols::operations::is_offered(model)
}

/// What is kept of the objects of this model.
pub(super) fn checker_for(model: Model) -> Option<Box<dyn ObjectChecker>> {
    Some(match model {
        Model::Queue if const { is_compiled_in(Model::Queue) } => {
            form(queue::Queue { ordered: true }, queue_action)
        }
        Model::Log if const { is_compiled_in(Model::Log) } => form(log::Log, log_action),
        Model::Set if const { is_compiled_in(Model::Set) } => form(set::Set, set_action),
        Model::Counter if const { is_compiled_in(Model::Counter) } => form(counter::Counter, counter_action),
        Model::Lock if const { is_compiled_in(Model::Lock) } => form(mutex::Mutex, mutex_action),
        Model::Accounts(each) if const { is_compiled_in(Model::Accounts(0)) } => {
            form(accounts::Accounts { each }, accounts_action)
        }
        _ => return None,
    })
}

fn form<S: Specification + Clone + 'static>(spec: S, action: Action<S>) -> Box<dyn ObjectChecker> {
    Box::new(SpecificationChecker {
        live: Live::new(spec),
        action,
        numbers: Numbers::default(),
        open: BTreeMap::new(),
    })
}

fn queue_action(numbers: &mut Numbers, asked: &Asked, _: u64, answer: Option<Answer<'_>>) -> queue::Action {
    match (function_of(asked), answer) {
        (Function::Enqueue, _) => queue::Action::Enqueue(numbers.of(asked.value)),
        (_, None) => queue::Action::Take,
        (_, Some((None, _))) => queue::Action::Empty,
        (_, Some((Some(element), _))) => queue::Action::Took(numbers.of(element)),
    }
}

fn log_action(numbers: &mut Numbers, asked: &Asked, _: u64, answer: Option<Answer<'_>>) -> log::Action {
    match function_of(asked) {
        Function::Append => log::Action::Append(numbers.of(asked.value)),
        _ => log::Action::Poll(numbers.all(answer.unwrap_or_default().1).into()),
    }
}

fn set_action(numbers: &mut Numbers, asked: &Asked, _: u64, answer: Option<Answer<'_>>) -> set::Action {
    match function_of(asked) {
        Function::Add => return set::Action::Add(numbers.of(asked.value)),
        Function::Remove => return set::Action::Remove(numbers.of(asked.value)),
        _ => {}
    }
    let mut seen = numbers.all(answer.unwrap_or_default().1);
    seen.sort_unstable();
    set::Action::Read(seen.into())
}

fn counter_action(_: &mut Numbers, asked: &Asked, _: u64, answer: Option<Answer<'_>>) -> counter::Action {
    match function_of(asked) {
        Function::Add => counter::Action::Add(asked.value as i64),
        _ => counter::Action::Read(answer.and_then(|(sum, _)| sum).unwrap_or(0) as i64),
    }
}

/// The owner of a lock is the process: the recorder sees to it that who releases is who acquired.
fn mutex_action(_: &mut Numbers, asked: &Asked, process: u64, _: Option<Answer<'_>>) -> mutex::Action {
    match function_of(asked) {
        Function::Release => mutex::Action::Release(process),
        _ => mutex::Action::Acquire(process),
    }
}

fn accounts_action(_: &mut Numbers, asked: &Asked, _: u64, answer: Option<Answer<'_>>) -> accounts::Action {
    if function_of(asked) == Function::Transfer {
        let done = answer.map(|(done, _)| done == Some(1));
        let amount = i64::try_from(asked.value).unwrap_or(i64::MAX);
        return accounts::Action::Transfer { from: asked.key, to: asked.other, amount, done };
    }
    let seen = answer.unwrap_or_default().1.chunks_exact(2);
    let all: Arc<[(u64, i64)]> = seen.map(|pair| (pair[0], pair[1] as i64)).collect();
    accounts::Action::Read(all)
}

/// Positions begin above 0.
fn at(record: usize) -> u32 {
    record as u32 + 1
}

impl<S: Specification> SpecificationChecker<S> {
    fn asked(history: &History, record: usize) -> Option<&Asked> {
        match &history.records().get(record)?.what {
            Event::Invoke(Call::Other(asked)) => Some(asked),
            _ => None,
        }
    }

    fn violation(&self, record: usize) -> Option<&Violation> {
        self.live.found().iter().find(|found| found.at == at(record))
    }
}

impl<S: Specification + Clone + 'static> ObjectChecker for SpecificationChecker<S> {
    fn begin(&mut self, history: &History, record: usize) {
        let Some(asked) = Self::asked(history, record) else { return };
        let process = history.records()[record].process;
        let action = (self.action)(&mut self.numbers, asked, process, None);
        // Accounts are one object, whichever of them somebody names.
        let key =
            if matches!(function_of(asked), Function::Transfer | Function::Balances) { 0 } else { asked.key };
        self.open.insert(record, self.live.begin(key, process, at(record), action));
    }

    fn end(&mut self, history: &History, record: usize, invoke: usize, outcome: Outcome) {
        let (Some(place), Some(asked)) = (self.open.remove(&invoke), Self::asked(history, invoke)) else {
            return;
        };
        let process = history.records()[record].process;
        let answer = if let Outcome::Ok(word) = outcome { Some((word, history.list(record))) } else { None };
        let action = (self.action)(&mut self.numbers, asked, process, answer);
        let end = match outcome {
            Outcome::Ok(_) => End::Done(at(record)),
            Outcome::Fail(_) => End::Failed(at(record)),
            Outcome::Unknown(_) => End::Unknown,
        };
        self.live.end(place, end, action);
    }

    fn work(&mut self, _: &History, steps: u64) -> bool {
        self.live.work(steps)
    }

    fn violations(&self) -> Vec<usize> {
        self.live.found().iter().map(|found| found.at as usize - 1).collect()
    }

    fn is_undecided(&self, record: usize) -> bool {
        self.live.undecided(at(record))
    }

    fn counterexample(&self, _: &History, record: usize) -> Counterexample {
        let Some(violation) = self.violation(record) else { return Counterexample::default() };
        let calls = self.live.calls(violation);
        let begin = |call: usize| calls[call].begin as usize - 1;
        let own = calls.iter().filter(|call| call.end.at().is_some_and(|end| end <= violation.at)).count();
        let found = witness::witness(self.live.spec(), &calls, violation.call, STEPS);
        let few = found.filter(|found| found.calls.len() <= MOST);
        let (shown, odd) = few.map_or_else(
            || (vec![begin(violation.call)], 0),
            |found| (found.calls.iter().map(|call| begin(*call)).collect(), found.last),
        );
        Counterexample {
            operations: shown,
            culprit: odd,
            object_operations: own,
            ..Counterexample::default()
        }
    }

    fn boxed_clone(&self) -> Box<dyn ObjectChecker> {
        Box::new(Self {
            live: self.live.clone(),
            action: self.action,
            numbers: self.numbers.clone(),
            open: self.open.clone(),
        })
    }
}
