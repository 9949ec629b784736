//! Turns a generated workload into scripted operations, which the shrinker can then remove one by one.

use netsplit_checker::{Call, Event, History, ObjectCall};
use netsplit_protocols::parts::client::REQUEST_KIND;
use netsplit_protocols::parts::names;
use netsplit_scenario::{Duration, Operation, Scenario, limits};
use netsplit_sim::history::{Function, Step};
use netsplit_sim::small::Map;
use netsplit_sim::trace::Kind;
use serde_json::{Value, json};

use crate::run::experiment::{Experiment, Options};

/// The number of events after which the trace is read, so that its ring buffer does not overflow in between.
const EVENTS_PER_BATCH: u64 = 1000;

/// The operations that the clients send in a run. Returns `None` if the workload is off, or if it sends too
/// many operations for a document.
pub(super) fn sent_operations(scenario: &Scenario, pins_nodes: bool) -> Option<Vec<Operation>> {
    if scenario.workload.start >= scenario.duration {
        return None;
    }
    let mut experiment = Experiment::open_with(scenario, Options::LIGHTWEIGHT).ok()?;
    let receivers = run_and_note_receivers(&mut experiment);
    let history = experiment.instance().history();
    let mut objects = experiment.instance().algorithm().operations.iter();
    // The history records a published message as a write.
    let write = if objects.any(|object| object.offers(Function::Publish)) {
        Function::Publish
    } else {
        Function::Write
    };
    let mut operations = Vec::new();
    for (index, record) in history.records().iter().enumerate() {
        let Event::Invoke(call) = &record.entry else { continue };
        let client = experiment.process_name(record.process);
        // Servers also appear in the history, for example when a broker delivers a message.
        if !history.is_workload(record) || experiment.timeline.servers.contains(&client) {
            continue;
        }
        let (function, key, value) = decode(call, write, history, index)?;
        let sender = experiment.recorder.process_owners[record.process as usize];
        let receiver = receivers.get(&(record.time, sender)).filter(|_| pins_nodes);
        operations.push(Operation {
            at: Duration(record.time),
            client,
            f: function.id().to_owned(),
            key: Some(names::raw_key(key)),
            value,
            node: receiver.map(|node| experiment.node_name(*node)),
        });
    }
    (operations.len() <= limits::OPERATIONS).then_some(operations)
}

/// Runs the experiment to its end. Returns the receiver of each request, by its send time and its client.
fn run_and_note_receivers(experiment: &mut Experiment) -> Map<(u64, u32), u32> {
    let mut receivers = Map::new();
    loop {
        let events_before = experiment.events();
        let is_done = experiment.advance(u64::MAX, EVENTS_PER_BATCH).done;
        let trace = &experiment.simulation.core().trace;
        for record in trace.iter().rev().take_while(|record| record.event > events_before) {
            if matches!(record.kind, Kind::Arrive | Kind::Lost) && record.label == REQUEST_KIND {
                receivers.insert((record.sent, record.peer), record.node);
            }
        }
        if is_done {
            return receivers;
        }
    }
}

/// The function, key and `value` field that send this call again. It is the inverse of `Resolver::operation`.
fn decode(
    call: &Call,
    write: Function,
    history: &History,
    record: usize,
) -> Option<(Function, u64, Option<Value>)> {
    // A packed name is too large for a JavaScript number.
    let scalar =
        |value: u64| if names::is_name(value) { names::raw_value(value).into() } else { json!(value) };
    Some(match *call {
        Call::Work => return None,
        Call::Read { key } => (Function::Read, key, None),
        Call::Write { key, value: Call::DELETED } => (Function::Delete, key, None),
        Call::Write { key, value } => (write, key, Some(scalar(value))),
        Call::Cas { key, old, new } => (Function::Cas, key, Some(json!([old.map(scalar), scalar(new)]))),
        Call::Other(ObjectCall { function, key, value, second_key, .. }) => {
            let function = Function::ALL.into_iter().find(|candidate| *candidate as u8 == function)?;
            let step = |step: Step| match step.append {
                0 => json!(["r", names::raw_key(step.key)]),
                element => json!(["append", names::raw_key(step.key), scalar(element)]),
            };
            let value = match function {
                Function::Transact => Some(Step::decode(history.list(record)).map(step).collect()),
                Function::Transfer => Some(json!([names::raw_key(second_key), value])),
                Function::Insert => Some(json!([second_key, scalar(value)])),
                _ => (value != 0).then(|| scalar(value)),
            };
            (function, key, value)
        }
    })
}

/// Replaces the large unique values that the workload generated with 1, 2, 3 and so on.
pub(super) fn renumber(operations: &[Operation]) -> Vec<Operation> {
    fn visit(value: &mut Value, generated: &mut Vec<u64>) {
        match value.as_u64() {
            // A negative number, as a counter uses it, has its high bit set.
            Some(number) if number > u64::from(u32::MAX) && number.cast_signed() > 0 => {
                let index = generated.iter().position(|other| *other == number).unwrap_or(generated.len());
                if index == generated.len() {
                    generated.push(number);
                }
                *value = (index + 1).into();
            }
            _ => value.as_array_mut().into_iter().flatten().for_each(|item| visit(item, generated)),
        }
    }
    let mut operations = operations.to_vec();
    let mut generated = Vec::new();
    for value in operations.iter_mut().filter_map(|operation| operation.value.as_mut()) {
        visit(value, &mut generated);
    }
    operations
}
