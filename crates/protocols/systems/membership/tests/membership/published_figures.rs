//! SWIM's published detection times.

use netsplit_sim::declare::Value;
use netsplit_sim::fault::FaultKind;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_sim::{Cluster, Simulation, math};
use netsplit_system_membership::*;
use netsplit_testkit::{SetupBuilder, faults};

/// A cluster with constant delays and no service time, so that latencies can be predicted exactly.
fn baseline() -> SetupBuilder {
    SetupBuilder::new(&MEMBERSHIP).no_service_time().constant_latency(10 * MILLISECOND).datagrams()
}

/// The first detection takes 1 / (1 - (1 - 1/(n-1))^(n-1)) periods on average. Before the crash, each member
/// sends two messages per period.
#[test]
fn detection_time_matches_the_paper() {
    const MEMBERS: u32 = 50;
    const RUNS: u64 = 4000;
    let random = [
        ("order", Value::Choice("random")),
        ("together", Value::Bool(true)),
        ("compare_every", Value::Duration(0)),
    ];
    let (mut periods, mut messages) = (0, 0);
    for seed in 0..RUNS {
        let mut sim = cluster(&baseline().seed(seed).nodes(MEMBERS).params(&random).build());
        // Crash just before a period boundary.
        sim.run(3 * SECOND - 1, u64::MAX);
        messages += sim.nodes().iter().map(Member::sent).sum::<u64>();
        sim.schedule_fault(faults::on_nodes(3 * SECOND - 1, None, FaultKind::Crash { host: true }, &[7]));
        let has_detected = |member: &Member| member.opinions()[7].state != State::Alive;
        while !sim.nodes().iter().enumerate().any(|(index, member)| index != 7 && has_detected(member)) {
            periods += 1;
            sim.run((3 + periods_of(&sim)) * SECOND + 1, u64::MAX);
        }
    }
    let others = f64::from(MEMBERS - 1);
    let published = 1.0 / (1.0 - math::pow(1.0 - 1.0 / others, others));
    let measured = periods as f64 / RUNS as f64;
    let per_member = messages as f64 / (RUNS * 2 * u64::from(MEMBERS)) as f64;
    println!(
        "detected after {measured:.3} periods (published {published:.3}), {per_member:.3} messages a member and period"
    );
    assert!((measured / published - 1.0).abs() < 0.03, "{measured} {published}");
    assert!((per_member / 2.0 - 1.0).abs() < 0.02, "{per_member}");
}

/// Returns the number of whole seconds since the crash, plus one.
fn periods_of(sim: &Cluster<Member>) -> u64 {
    (sim.now() + 1) / SECOND + 1 - 3
}
