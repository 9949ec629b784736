//! Priorities, arbiters and non-voting members, write concern timeouts, secondary reads, and failover times.

use netsplit_sim::history::{Cause, Function};
use netsplit_sim::node::NodeId;
use netsplit_testkit::{faults, with_node_param};

use super::*;

struct Run {
    sim: Cluster<Hosted<Server>>,
    /// Each note's time, node and message id.
    notes: Vec<(Nanos, u32, &'static str)>,
    completions: Vec<Completion>,
}

/// An operation that has completed.
#[derive(Debug)]
struct Completion {
    started_at: Nanos,
    function: Function,
    latency: Nanos,
    outcome: Outcome,
}

fn run(setup: &Setup, faults: Vec<Fault>, until: Nanos) -> Run {
    let mut sim = cluster(setup);
    sim.record_details(true);
    for fault in faults {
        sim.schedule_fault(fault);
    }
    sim.run(until, u64::MAX);
    let (mut observations, mut notes, mut open, mut completions) =
        (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    sim.drain(&mut observations);
    for Observation { time, node, kind, .. } in observations {
        match kind {
            ObservationKind::Note { text, .. } => notes.push((time, node.0, text.id)),
            ObservationKind::Invoke { operation, .. } => open.push((node, operation, time)),
            ObservationKind::Complete { number, outcome, .. } => {
                let invocation =
                    open.iter().find(|(client, operation, _)| (*client, operation.number) == (node, number));
                let (_, operation, started) = invocation.expect("it began");
                completions.push(Completion {
                    started_at: *started,
                    function: operation.function,
                    latency: time - started,
                    outcome,
                });
            }
            _ => {}
        }
    }
    Run { sim, notes, completions }
}

impl Run {
    fn server(&self, index: usize) -> &Server {
        self.sim.nodes()[index].server().expect("a member")
    }

    fn first_note(&self, node_id: u32, note_id: &str) -> Option<Nanos> {
        self.notes.iter().find(|(_, node, id)| (*node, *id) == (node_id, note_id)).map(|(time, ..)| *time)
    }
}

#[test]
fn a_write_that_timed_out_is_still_replicated() {
    let mut setup = baseline(["majority", "local"], 0.0).nodes(3).sync_time(MILLISECOND).build();
    setup.settings.set("wtimeout", Value::Duration(300 * MILLISECOND)).expect("declared");
    setup.workload.timeout = 5 * SECOND;
    let run = run(&setup, vec![faults::isolate(2500 * MILLISECOND, 3 * SECOND, &[1, 2])], 12 * SECOND);
    let timed_out: Vec<_> = run
        .completions
        .iter()
        .filter(|completion| completion.outcome == Outcome::Unknown(Cause::Timeout))
        .collect();
    assert!(
        timed_out.len() >= 2
            && timed_out.iter().all(|completion| completion.latency == 2 * ONE_WAY + 300 * MILLISECOND),
        "{:?}",
        run.completions
    );
    // Timed-out writes are not undone, so the secondaries replicate them when they return.
    let writes = |index: usize| {
        run.server(index).oplog.iter().filter(|(_, entry)| matches!(entry.op, Op::Write(..))).count()
    };
    assert_eq!([writes(0), writes(1), writes(2)], [run.completions.len(); 3]);
}

#[test]
fn an_arbiter_keeps_a_primary_and_acknowledges_nothing() {
    let arbiter = |concern| {
        let setup = with_node_param(
            baseline([concern, "local"], 0.0).nodes(3).sync_time(MILLISECOND).build(),
            "n3",
            "member",
            Value::Choice("arbiter"),
        );
        run(
            &setup,
            vec![faults::on_nodes(3 * SECOND, None, FaultKind::Crash { host: false }, &[1])],
            60 * SECOND,
        )
    };
    // The arbiter's vote keeps n1 primary, but n1 is the only running member with data.
    let (one, majority) = (arbiter("1"), arbiter("majority"));
    for run in [&one, &majority] {
        assert!(run.server(0).writable && run.server(0).term == 1);
        assert!(run.server(2).arbiter() && run.server(2).newest.iter().count() == 0);
    }
    assert!(one.completions.iter().all(|completion| matches!(completion.outcome, Outcome::Ok(_))));
    let after = |completion: &&Completion| completion.started_at > 3 * SECOND;
    assert!(
        majority
            .completions
            .iter()
            .filter(after)
            .all(|completion| matches!(completion.outcome, Outcome::Unknown(_)))
    );

    // The data members cannot reach each other, but the arbiter reaches both. It refuses to vote while it
    // sees the primary.
    let setup = with_node_param(
        baseline(["1", "local"], 0.0).nodes(3).sync_time(MILLISECOND).build(),
        "n3",
        "member",
        Value::Choice("arbiter"),
    );
    let mut cut = faults::on_nodes(3 * SECOND, None, FaultKind::Cut, &[0]);
    cut.to = vec![Selector::Node(NodeId(1))];
    let run = run(&setup, vec![cut], 90 * SECOND);
    assert!(run.first_note(1, "mongodb-asks-silence").is_some(), "{:?}", run.notes);
    assert!(run.first_note(2, "mongodb-refuses-sees").is_some(), "{:?}", run.notes);
    assert!(run.server(0).writable && run.server(0).term == 1, "nobody takes turns");
}

#[test]
fn the_member_with_the_highest_priority_takes_over_again() {
    let setup = with_node_param(
        baseline(["majority", "local"], 0.0).nodes(3).sync_time(MILLISECOND).build(),
        "n3",
        "priority",
        Value::Int(2),
    );
    let restart_time = 31 * SECOND;
    let down = faults::on_nodes(SECOND, restart_time - SECOND, FaultKind::Crash { host: false }, &[2]);
    let run = run(&setup, vec![down], 60 * SECOND);
    let others = [run.first_note(0, "mongodb-leads"), run.first_note(1, "mongodb-leads")];
    let election_time = others.into_iter().flatten().min().expect("one of the others is elected");
    let takeover_time = run.first_note(2, "mongodb-asks-priority").expect("it wants to be the primary again");
    println!("n3 fails at 1 s; another one leads at {election_time} ns, n3 asks at {takeover_time} ns");
    // No member has a higher priority, so the takeover waits one election timeout plus up to 15%.
    assert!((restart_time + 10 * SECOND..restart_time + 14 * SECOND).contains(&takeover_time));
    assert!(run.server(2).writable && run.server(2).term == 3);
    assert_eq!(run.server(0).newest, run.server(2).newest);
    // A member with priority 0 is never elected.
    let setup = with_node_param(
        baseline(["1", "local"], 0.0).nodes(3).sync_time(MILLISECOND).build(),
        "n2",
        "priority",
        Value::Int(0),
    );
    let run = self::run(
        &setup,
        vec![faults::on_nodes(SECOND, None, FaultKind::Crash { host: false }, &[0])],
        60 * SECOND,
    );
    assert!([1, 2].map(|index| run.server(index).state) == [State::Secondary, State::Primary]);
}

#[test]
fn secondaries_answer_reads_and_are_a_little_behind() {
    for (preference, primary_too) in [("secondary", false), ("nearest", true)] {
        let mut setup = baseline(["majority", "local"], 0.8).nodes(3).sync_time(MILLISECOND).build();
        setup.settings.set("read_preference", Value::Choice(preference)).expect("declared");
        setup.workload.think = Distribution::Constant(100 * MILLISECOND);
        let run = run(&setup, Vec::new(), 30 * SECOND);
        let reads: Vec<_> =
            run.completions.iter().filter(|completion| completion.function == Function::Read).collect();
        assert!(
            reads.len() > 100 && reads.iter().all(|completion| completion.latency == 2 * ONE_WAY),
            "{preference}"
        );
        let requests = |to: u32| {
            let trace = run.sim.core().trace.iter();
            trace
                .filter(|record| record.kind == Kind::Arrive && record.label == 0 && record.node == to)
                .count()
        };
        let writes = run.completions.len() - reads.len();
        assert_eq!(requests(0) > writes + 1, primary_too, "{preference}");
        assert!(requests(1) > 20 && requests(2) > 20);
    }
}

/// A published failover drill on MongoDB 8.3 with default settings measured two cases. After the primary
/// froze, a new one was elected in 10.0 s and accepted writes at 10.6 s. After a partition, the times were
/// 12.4 s and 22.4 s. One rule explains both: the winner waits for a heartbeat to every member. A heartbeat
/// that was sent before the election times out soon, but one that starts with the election takes 10 s.
#[test]
fn a_silent_member_delays_the_primary_elect() {
    let (mut soon, mut late) = (0, 0);
    for seed in 0..24 {
        let mut setup = baseline(["majority", "local"], 0.0).nodes(3).sync_time(MILLISECOND).build();
        setup.seed = seed;
        let cut = 3 * SECOND + seed * 250 * MILLISECOND;
        let run = run(&setup, vec![faults::isolate(cut, None, &[0])], cut + 30 * SECOND);
        let note_time = |note_id: &str| {
            [1, 2].into_iter().filter_map(|node_id| run.first_note(node_id, note_id)).min().expect("said")
        };
        let (elected, writable) = (note_time("mongodb-elected") - cut, note_time("mongodb-leads") - cut);
        let catch_up_time = writable - elected;
        assert!((8 * SECOND..14 * SECOND).contains(&elected), "{elected}");
        assert!(
            catch_up_time < 2500 * MILLISECOND || (8 * SECOND..=10 * SECOND).contains(&catch_up_time),
            "{elected} {writable}"
        );
        soon += u32::from(catch_up_time < 2500 * MILLISECOND);
        late += u32::from(catch_up_time >= 8 * SECOND);
    }
    println!("{soon} times it takes writes soon after it was elected, {late} times up to 10 s later");
    assert!(soon > 0 && late > 0);
    // A dead process refuses connections, so the winner does not wait for a timeout.
    let dead = faults::on_nodes(3 * SECOND, None, FaultKind::Crash { host: false }, &[0]);
    let run = run(
        &baseline(["majority", "local"], 0.0).nodes(3).sync_time(MILLISECOND).build(),
        vec![dead],
        30 * SECOND,
    );
    let note_time = |note_id: &str| {
        [1, 2].into_iter().filter_map(|node_id| run.first_note(node_id, note_id)).min().expect("said")
    };
    // The connection is refused three times.
    assert_eq!(note_time("mongodb-leads") - note_time("mongodb-elected"), 6 * ONE_WAY);
}
