//! Compares the simulator with queueing theory, on a network without latency.
//!
//! The references are the closed forms for M/M/1, Erlang C, Pollaczek-Khinchine and processor sharing. For
//! two random choices they are table 1 (100 servers, distinct choices) and the large-system limit in
//! Mitzenmacher, IEEE TPDS 12(10), 2001.

use std::collections::BTreeMap;

use netsplit_parts::record::Setup;
use netsplit_parts::workload::{Arrivals, Workload};
use netsplit_sim::Simulation;
use netsplit_sim::cluster::Stop;
use netsplit_sim::declare::Value;
use netsplit_sim::distribution::{Distribution, MixtureComponent};
use netsplit_sim::history::{ObservationKind, Outcome};
use netsplit_sim::math;
use netsplit_sim::time::{MILLISECOND, Nanos, SECOND};
use netsplit_system_load_balancing::rule::Make;
use netsplit_system_load_balancing::{
    cluster, join_idle_queue, least_connections, random, round_robin, two_choices,
};
use netsplit_testkit::{SetupBuilder, quick_or_soak};

use crate::load_balancing::algorithm;

/// The mean service time, which is the time unit in the formulas.
const UNIT: Nanos = 10 * MILLISECOND;

struct Case {
    rule: Make,
    servers: u32,
    workers: u32,
    /// The utilization of each worker.
    load: f64,
    service: Distribution,
    choices: i64,
    sharing: bool,
    seed: u64,
}

impl Case {
    fn new(rule: Make, servers: u32, workers: u32, load: f64) -> Self {
        let service = Distribution::Exponential { mean: UNIT };
        Self { rule, servers, workers, load, service, choices: 2, sharing: false, seed: 1 }
    }

    fn to_setup(&self) -> Setup {
        let discipline = if self.sharing { "sharing" } else { "queue" };
        let total_workers = f64::from(self.servers * self.workers);
        let workload = Workload {
            clients: 1,
            arrivals: Arrivals::Open,
            rate: self.load * total_workers * SECOND as f64 / UNIT as f64,
            timeout: 3600 * SECOND,
            stop: Nanos::MAX,
            ..Workload::default()
        };
        SetupBuilder::new(algorithm("two_choices"))
            .seed(self.seed)
            .nodes(self.servers)
            .param("workers", Value::Int(i64::from(self.workers)))
            .param("queue_limit", Value::Int(0))
            .param("service", Value::Distribution(self.service.clone()))
            .duration("response_timeout", 3600 * SECOND)
            .param("choices", Value::Int(self.choices))
            .choice("discipline", discipline)
            .constant_latency(0)
            .datagrams()
            .workload(workload)
            .build()
    }

    /// The times in the system of `jobs` jobs, in service times, after a warm-up of 10% more jobs.
    fn times(&self, jobs: usize) -> Vec<f64> {
        times_of(&mut cluster(&self.to_setup(), self.rule), jobs)
    }

    fn mean(&self, jobs: usize) -> f64 {
        let times = self.times(jobs);
        times.iter().sum::<f64>() / times.len() as f64
    }
}

/// Measures the time in the system of `jobs` jobs. Outside a soak it cuts large samples to a quarter.
fn times_of(sim: &mut dyn Simulation, jobs: usize) -> Vec<f64> {
    let jobs = if jobs > 400_000 { quick_or_soak(jobs / 4, jobs) } else { jobs };
    let (mut observations, mut open, mut times) = (Vec::new(), BTreeMap::new(), Vec::with_capacity(jobs));
    let mut skip = jobs / 10;
    while times.len() < jobs {
        assert_eq!(sim.run(Nanos::MAX, 100_000), Stop::Events, "arrivals must not end");
        sim.drain(&mut observations);
        for observation in observations.drain(..) {
            match observation.kind {
                ObservationKind::Invoke { operation, due: intended } => {
                    open.insert(operation.number, intended);
                }
                ObservationKind::Complete { number, outcome, .. } => {
                    assert!(matches!(outcome, Outcome::Ok(_)));
                    let began = open.remove(&number).expect("invoked");
                    if skip > 0 {
                        skip -= 1;
                    } else {
                        times.push((observation.time - began) as f64 / UNIT as f64);
                    }
                }
                _ => {}
            }
        }
    }
    times
}

fn assert_close(what: &str, measured: f64, published: f64, tolerance: f64) {
    // A quarter of the jobs doubles the standard error. The rest of the factor is a safety margin.
    let tolerance = quick_or_soak(2.5 * tolerance, tolerance);
    let off = measured / published - 1.0;
    println!("{what}: {measured:.4}, published {published:.4} ({:+.2} %)", off * 100.0);
    assert!(off.abs() <= tolerance, "{what}: {measured} instead of {published}");
}

#[test]
fn one_server_mean_and_tail() {
    let case = Case::new(round_robin::make, 1, 1, 0.8);
    let mut times = case.times(2_000_000);
    assert_close("M/M/1 at 0.8", times.iter().sum::<f64>() / times.len() as f64, 5.0, 0.02);
    times.sort_by(f64::total_cmp);
    assert_close("M/M/1 at 0.8, 99 %", times[times.len() / 100 * 99], 4.60517 / 0.2, 0.02);
    assert_close("M/M/1 at 0.5", Case::new(round_robin::make, 1, 1, 0.5).mean(1_000_000), 2.0, 0.02);
}

#[test]
fn several_workers_share_a_queue() {
    for (workers, published) in [(2, 2.77778), (4, 1.74554)] {
        let mean = Case::new(round_robin::make, 1, workers, 0.8).mean(2_000_000);
        assert_close(&format!("M/M/{workers} at 0.8"), mean, published, 0.02);
    }
}

/// Two exponentials with balanced means, squared coefficient of variation 4.
fn hyperexponential() -> Distribution {
    let p = f64::midpoint(1.0, 0.6f64.sqrt());
    let part = |p: f64| MixtureComponent {
        weight: p,
        distribution: Distribution::Exponential { mean: (UNIT as f64 / (2.0 * p)).round() as Nanos },
    };
    Distribution::Mixture(vec![part(p), part(1.0 - p)])
}

fn service_distributions() -> [(&'static str, Distribution, f64); 3] {
    [
        ("deterministic", Distribution::Constant(UNIT), 0.0),
        ("Erlang-2", Distribution::Erlang { mean: UNIT, phases: 2 }, 0.5),
        ("scv 4", hyperexponential(), 4.0),
    ]
}

#[test]
fn service_distributions_match_pollaczek_khinchine() {
    // M/G/1: the wait is rho (1 + scv) / (2 (1 - rho)).
    for (name, service, scv) in service_distributions() {
        let mean = Case { service, ..Case::new(round_robin::make, 1, 1, 0.8) }.mean(2_000_000);
        assert_close(&format!("M/G/1 {name} at 0.8"), mean, 1.0 + 0.8 * (1.0 + scv) / 0.4, 0.02);
    }
}

#[test]
fn processor_sharing_is_insensitive_to_the_distribution() {
    let shared = |service, load| Case { service, sharing: true, ..Case::new(round_robin::make, 1, 1, load) };
    for (name, service, _) in service_distributions() {
        let mean = shared(service, 0.8).mean(1_500_000);
        assert_close(&format!("M/G/1-PS {name} at 0.8"), mean, 5.0, 0.02);
    }
    let exponential = Distribution::Exponential { mean: UNIT };
    assert_close("M/M/1-PS at 0.5", shared(exponential, 0.5).mean(500_000), 2.0, 0.02);
}

#[test]
fn random_placement_gives_independent_mm1_queues() {
    for (load, jobs) in [(0.5, 500_000), (0.8, 2_000_000)] {
        let mean = Case::new(random::make, 100, 1, load).mean(jobs);
        assert_close(&format!("random at {load}"), mean, 1.0 / (1.0 - load), 0.02);
    }
}

/// Mean time in system under d choices as the number of servers grows: Mitzenmacher 2001, corollary 2.
fn limit(load: f64, d: f64) -> f64 {
    let term = |i: i32| math::pow(load, (math::pow(d, f64::from(i)) - d) / (d - 1.0));
    (1..40).map(term).take_while(|term| *term > 1e-12).sum()
}

#[test]
fn more_choices_approach_their_limit() {
    // With 100 servers the mean lies a little above the limit: the paper's table 1 has 1.2 % for d = 2 at 0.9.
    for (choices, load) in [(3, 0.7), (3, 0.9), (5, 0.9)] {
        let mean = Case { choices, ..Case::new(two_choices::make, 100, 1, load) }.mean(1_000_000);
        assert_close(&format!("{choices} choices at {load}"), mean, limit(load, choices as f64), 0.03);
    }
}

fn two_choices(load: f64, published: f64) {
    let mean = Case::new(two_choices::make, 100, 1, load).mean(2_000_000);
    assert_close(&format!("two choices at {load}"), mean, published, 0.01);
}

#[test]
fn two_choices_at_half_load() {
    two_choices(0.5, 1.2673);
}

#[test]
fn two_choices_at_four_fifths() {
    two_choices(0.8, 1.9585);
}

#[test]
fn two_choices_at_nine_tenths() {
    two_choices(0.9, 2.6454);
}

#[test]
fn rules_with_more_load_information_have_shorter_waits() {
    for load in [0.3, 0.5, 0.7, 0.8, 0.9, 0.95] {
        let mean = |rule: Make, choices| Case { choices, ..Case::new(rule, 20, 1, load) }.mean(100_000);
        let least = mean(least_connections::make, 2);
        let two = mean(two_choices::make, 2);
        let turn = mean(round_robin::make, 2);
        let any = mean(random::make, 2);
        println!("{load}: shortest {least:.3}, two choices {two:.3}, round robin {turn:.3}, random {any:.3}");
        assert!(least < two && two < any && turn < any, "at {load}");
        assert!(load < 0.6 || two < turn, "at {load}");
    }
}

#[test]
fn join_idle_queue_beats_two_choices_at_half_load() {
    // Lu et al. 2011: with few balancers and a load that leaves many idle, a request hardly ever waits.
    let case = |rule: Make| Case::new(rule, 50, 1, 0.5);
    let setup = case(join_idle_queue::make).to_setup();
    let mut sim = (join_idle_queue::ALGORITHM.build)(&setup);
    let idle = times_of(&mut *sim, 400_000);
    let idle = idle.iter().sum::<f64>() / idle.len() as f64;
    let two = case(two_choices::make).mean(400_000);
    println!("idle queue {idle:.3}, two choices {two:.3}");
    assert!(idle < 1.02 && idle < two, "{idle} {two}");
}

#[test]
#[ignore = "long, ten million jobs each: `cargo xtask theory`"]
fn heavy_load() {
    assert_close("M/M/1 at 0.9", Case::new(round_robin::make, 1, 1, 0.9).mean(10_000_000), 10.0, 0.02);
    for (workers, published) in [(2, 5.26316), (4, 2.96938), (10, 1.66873)] {
        let mean = Case::new(round_robin::make, 1, workers, 0.9).mean(10_000_000);
        assert_close(&format!("M/M/{workers} at 0.9"), mean, published, 0.02);
    }
    for (name, service, scv) in service_distributions() {
        let case = Case { service: service.clone(), ..Case::new(round_robin::make, 1, 1, 0.9) };
        assert_close(
            &format!("M/G/1 {name} at 0.9"),
            case.mean(10_000_000),
            1.0 + 0.9 * (1.0 + scv) / 0.2,
            0.02,
        );
        let shared = Case { sharing: true, ..case };
        assert_close(&format!("M/G/1-PS {name} at 0.9"), shared.mean(10_000_000), 10.0, 0.02);
    }
    assert_close("random at 0.9", Case::new(random::make, 100, 1, 0.9).mean(10_000_000), 10.0, 0.02);
    for (load, published) in [(0.7, 1.6202), (0.9, 2.6454), (0.95, 3.4610)] {
        let mean = Case::new(two_choices::make, 100, 1, load).mean(10_000_000);
        assert_close(&format!("two choices at {load}"), mean, published, 0.01);
    }
}
