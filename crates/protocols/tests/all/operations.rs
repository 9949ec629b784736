//! Checks that clients send the operations that a system declares, and find the right server for each key.

use std::collections::{BTreeMap, BTreeSet};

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

/// Runs the system for 10 s, and returns its observations.
fn run_and_observe(setup: &Setup, algorithm: &Algorithm) -> Vec<Observation> {
    let mut sim = (algorithm.build)(setup);
    sim.run(10 * SECOND, u64::MAX);
    engine::observations(&mut *sim)
}

/// Counts the invocations of each function.
fn count_invocations(observations: &[Observation]) -> BTreeMap<Function, u64> {
    let mut counts = BTreeMap::new();
    for observation in observations {
        if let ObservationKind::Invoke { operation, .. } = observation.kind {
            *counts.entry(operation.function).or_default() += 1;
        }
    }
    counts
}

#[test]
fn the_workload_invokes_every_declared_function_and_no_other() {
    for algorithm in toy_system::ALL {
        let counts = count_invocations(&run_and_observe(&baseline(algorithm).nodes(1).build(), algorithm));
        println!("{}: {counts:?}", algorithm.id);
        let declared = algorithm.operations[0].functions;
        assert!(declared.iter().all(|(function, _)| counts[function] > 100), "{counts:?}");
        assert_eq!(counts.len(), declared.len(), "{}", algorithm.id);
    }
}

#[test]
fn clients_of_every_system_invoke_only_declared_functions() {
    for algorithm in algorithms() {
        let mut setup = baseline(algorithm).nodes(algorithm.nodes.default).build();
        setup.network =
            Network::uniform(Profile::new(Distribution::Constant(MILLISECOND), algorithm.transport));
        for function in count_invocations(&run_and_observe(&setup, algorithm)).into_keys() {
            let object = netsplit_protocols::operations::object_for(algorithm.operations, function);
            assert!(object.is_some(), "{}: {function:?}", algorithm.id);
        }
    }
}

#[test]
fn a_client_remembers_the_server_for_each_key() {
    let mut setup = baseline(&toy_system::COUNTER).nodes(4).build();
    setup.workload.timeout = 100 * MILLISECOND;
    let observations = run_and_observe(&setup, &toy_system::COUNTER);
    let mut operations: BTreeMap<(NodeId, u64), Operation> = BTreeMap::new();
    let mut accessed_keys: BTreeSet<(NodeId, u64)> = BTreeSet::new();
    let mut start_times = BTreeMap::new();
    // The latencies of operations on a key that the same client has accessed before.
    let mut repeat_latencies = Vec::new();
    for observation in &observations {
        match observation.kind {
            ObservationKind::Invoke { operation, .. } => {
                operations.insert((observation.node, operation.number), operation);
                start_times.insert((observation.node, operation.number), observation.time);
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(_), .. } => {
                let key = operations[&(observation.node, number)].key;
                let latency = observation.time - start_times[&(observation.node, number)];
                if !accessed_keys.insert((observation.node, key)) {
                    repeat_latencies.push(latency);
                }
            }
            _ => {}
        }
    }
    assert!(repeat_latencies.len() > 500);
    // A request that goes straight to the right server takes one round trip of 2 ms. A redirect adds another.
    let redirected = repeat_latencies.iter().filter(|latency| **latency > 2 * MILLISECOND).count();
    assert!(redirected < 10, "{redirected} of {} operations were redirected", repeat_latencies.len());
}

#[test]
fn a_manual_operation_is_rejected_unless_clients_may_invoke_it() {
    use netsplit_sim::Simulation;
    let setup = baseline(&toy_system::LOCK).nodes(1).build();
    // Clients may use only the queues: `aside` reserves the locks for the system's own nodes, and no object
    // offers `Write`.
    let mut sim =
        toy_system::cluster(&setup, &[Object { is_background: true, ..Object::LOCKS }, Object::QUEUES]);
    sim.record_details(true);
    let client = Some(NodeId(1));
    for (index, function) in [Function::Acquire, Function::Enqueue, Function::Write].into_iter().enumerate() {
        let args = vec![function as u64, 1, 7, 0, 0];
        let action = netsplit_sim::node::Action { id: "operation".to_owned(), node: client, args };
        sim.schedule_action((1 + index as u64) * MILLISECOND, action);
    }
    sim.run(10 * MILLISECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    let rejected = observations
        .iter()
        .filter(|observation| matches!(observation.kind, ObservationKind::NoEffect(_)))
        .count();
    let enqueued = observations.iter().filter(|observation| {
        matches!(
            observation.kind,
            ObservationKind::Invoke {
                operation: Operation { function: Function::Enqueue, value: 7, .. },
                ..
            }
        )
    });
    assert_eq!((rejected, enqueued.count()), (2, 1));
}

#[test]
fn a_transaction_returns_one_list_for_each_read_step() {
    use netsplit_sim::Simulation;
    use netsplit_sim::history::Step;
    let mut setup = baseline(&toy_system::LISTS).nodes(1).build();
    setup.settings.set("buggy", Value::Bool(false)).expect("the toy system has this parameter");
    let mut sim = toy_system::cluster(&setup, toy_system::LISTS.operations);
    sim.run(2 * SECOND, u64::MAX);
    let observations = engine::observations(&mut sim);
    // A transaction's steps and its result are lists in the simulation's list table. The history has only
    // their ids.
    let mut step_list_ids = BTreeMap::new();
    let mut nonempty_reads = 0;
    for observation in observations {
        match observation.kind {
            ObservationKind::Invoke { operation, .. } => {
                step_list_ids.insert((observation.node, operation.number), operation.value);
            }
            ObservationKind::Complete { number, outcome: Outcome::Ok(Some(result_id)), .. } => {
                let (steps, result) = (
                    sim.core().lists.get(step_list_ids[&(observation.node, number)]),
                    sim.core().lists.get(result_id),
                );
                let read_steps = Step::decode(&steps).filter(|step| step.append == 0).count();
                assert_eq!(Step::decode_reads(&result).len(), read_steps);
                nonempty_reads += Step::decode_reads(&result).iter().filter(|list| !list.is_empty()).count();
            }
            _ => {}
        }
    }
    assert!(nonempty_reads > 50, "{nonempty_reads}");
}
