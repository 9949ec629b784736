//! Checks that clients send the operations that a system declares, and find the right server for each key.

use std::collections::BTreeMap;

use netsplit_protocols::operations::Object;
use netsplit_protocols::parts::workload::{Arrivals, Workload};
use netsplit_protocols::registry::{Algorithm, Setup, algorithms};
use netsplit_sim::NodeId;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::Distribution;
use netsplit_sim::history::{Function, Observation, ObservationKind, Operation, Outcome};
use netsplit_sim::network::{Network, Profile};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::{SetupBuilder, engine, toy_system};

/// An open-loop workload of 90 operations per second on four keys.
fn baseline(algorithm: &Algorithm) -> SetupBuilder {
    let workload = Workload { arrivals: Arrivals::Open, rate: 90.0, keys: 4, ..Workload::default() };
    SetupBuilder::new(algorithm).seed(3).spares(algorithm.spares).workload(workload)
}

fn seen(setup: &Setup, algorithm: &Algorithm) -> Vec<Observation> {
    let mut sim = (algorithm.build)(setup);
    sim.run(10 * SECOND, u64::MAX);
    engine::observations(&mut *sim)
}

/// How often each function was asked for.
fn asked(seen: &[Observation]) -> BTreeMap<Function, u64> {
    let mut counts = BTreeMap::new();
    for what in seen {
        if let ObservationKind::Invoke(operation, _) = what.what {
            *counts.entry(operation.function).or_default() += 1;
        }
    }
    counts
}

#[test]
fn the_workload_asks_what_the_record_declares() {
    for algorithm in toy_system::ALL {
        let counts = asked(&seen(&baseline(algorithm).nodes(1).build(), algorithm));
        println!("{}: {counts:?}", algorithm.id);
        let declared = algorithm.operations[0].functions;
        assert!(declared.iter().all(|(function, _)| counts[function] > 100), "{counts:?}");
        assert_eq!(counts.len(), declared.len(), "{}", algorithm.id);
    }
}

#[test]
fn every_system_is_asked_only_what_it_declares() {
    for algorithm in algorithms() {
        let mut setup = baseline(algorithm).nodes(algorithm.nodes.2).build();
        setup.network =
            Network::uniform(Profile::new(Distribution::Constant(MILLISECOND), algorithm.transport));
        for function in asked(&seen(&setup, algorithm)).into_keys() {
            let known = netsplit_protocols::operations::object_for(algorithm.operations, function);
            assert!(known.is_some(), "{}: {function:?}", algorithm.id);
        }
    }
}

#[test]
fn a_client_learns_whom_to_ask_for_which_key() {
    let mut setup = baseline(&toy_system::COUNTER).nodes(4).build();
    setup.workload.timeout = 100 * MILLISECOND;
    let all = seen(&setup, &toy_system::COUNTER);
    let mut keys: BTreeMap<(NodeId, u64), Operation> = BTreeMap::new();
    let mut first: BTreeMap<(NodeId, u64), u64> = BTreeMap::new();
    let mut began = BTreeMap::new();
    let mut later = Vec::new();
    for what in &all {
        match what.what {
            ObservationKind::Invoke(operation, _) => {
                keys.insert((what.node, operation.number), operation);
                began.insert((what.node, operation.number), what.time);
            }
            ObservationKind::Complete(number, Outcome::Ok(_), _) => {
                let key = keys[&(what.node, number)].key;
                let took = what.time - began[&(what.node, number)];
                if first.insert((what.node, key), took).is_some() {
                    later.push(took);
                }
            }
            _ => {}
        }
    }
    // There and back; and once more where the first one asked was another.
    assert!(later.len() > 500);
    let slow = later.iter().filter(|took| **took > 2 * MILLISECOND).count();
    assert!(slow < 10, "{slow} of {} went astray", later.len());
}

#[test]
fn a_person_asks_for_what_is_offered_and_nothing_else() {
    use netsplit_sim::Simulation;
    let setup = baseline(&toy_system::LOCK).nodes(1).build();
    let mut sim = toy_system::cluster(&setup, &[Object { aside: true, ..Object::LOCKS }, Object::QUEUES]);
    sim.listen(true);
    let client = Some(NodeId(1));
    for (at, function) in [Function::Acquire, Function::Enqueue, Function::Write].into_iter().enumerate() {
        let args = vec![function as u64, 1, 7, 0, 0];
        let action = netsplit_sim::node::Action { id: "operation".to_owned(), node: client, args };
        sim.schedule_action((1 + at as u64) * MILLISECOND, action);
    }
    sim.run(10 * MILLISECOND, u64::MAX);
    let seen = engine::observations(&mut sim);
    let refused = seen.iter().filter(|seen| matches!(seen.what, ObservationKind::NoEffect(_))).count();
    let enqueued = seen.iter().filter(|seen| {
        matches!(
            seen.what,
            ObservationKind::Invoke(Operation { function: Function::Enqueue, value: 7, .. }, _)
        )
    });
    assert_eq!((refused, enqueued.count()), (2, 1));
}

#[test]
fn what_a_transaction_reads_comes_back_by_its_name() {
    use netsplit_sim::Simulation;
    use netsplit_sim::history::Step;
    let mut setup = baseline(&toy_system::LISTS).nodes(1).build();
    setup.settings.set("buggy", Value::Bool(false)).expect("declared");
    let mut sim = toy_system::cluster(&setup, toy_system::LISTS.operations);
    sim.run(2 * SECOND, u64::MAX);
    let seen = engine::observations(&mut sim);
    let mut asked = BTreeMap::new();
    let mut reads = 0;
    for what in seen {
        match what.what {
            ObservationKind::Invoke(operation, _) => {
                asked.insert((what.node, operation.number), operation.value);
            }
            ObservationKind::Complete(number, Outcome::Ok(Some(answer)), _) => {
                let (steps, answer) =
                    (sim.core().lists.get(asked[&(what.node, number)]), sim.core().lists.get(answer));
                let wanted = Step::decode(&steps).filter(|step| step.append == 0).count();
                assert_eq!(Step::decode_reads(&answer).len(), wanted);
                reads += Step::decode_reads(&answer).iter().filter(|seen| !seen.is_empty()).count();
            }
            _ => {}
        }
    }
    assert!(reads > 50, "{reads}");
}
