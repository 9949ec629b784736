//! The function that a scripted operation names, and what a system's clients do with it.

use netsplit_protocols::registry::Algorithm;
use netsplit_sim::history::Function;

/// The way in which a system's clients handle a scripted operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Support {
    /// They send it as it is. In a system that stores no data, a read is the same as a call.
    Full,
    /// They send a call in place of an update, because the system stores no data.
    WithoutData,
    /// They send nothing.
    Refused,
}

/// Returns the function with this name in documents.
pub(crate) fn function_named(name: &str) -> Option<Function> {
    match name {
        "get" => Some(Function::Read),
        "put" => Some(Function::Write),
        _ => Function::ALL.into_iter().find(|function| function.id() == name),
    }
}

pub(crate) fn offers(algorithm: &Algorithm, function: Function) -> bool {
    algorithm.operations.iter().any(|object| object.offers(function))
}

pub(crate) fn support(algorithm: &Algorithm, name: &str) -> Support {
    let takes_calls = offers(algorithm, Function::Call);
    match function_named(name) {
        Some(function) if offers(algorithm, function) => Support::Full,
        Some(function) if takes_calls && function.may_write() => Support::WithoutData,
        Some(_) if takes_calls => Support::Full,
        _ => Support::Refused,
    }
}
