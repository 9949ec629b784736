//! Sends requests to a real balancer at moments when no backends tie, and records its counts and choices.

use netsplit_lab::Experiment;
use netsplit_lab::scenario::{Duration, Operation};
use netsplit_protocols::parts::host::Hosted;
use netsplit_protocols::systems::load_balancing::{Peer, Tier};
use netsplit_sim::Cluster;
use netsplit_sim::time::{MILLISECOND, Nanos};
use serde_json::{Value, json};

use super::{BACKENDS, Counts, Decision, ERROR_TIME, LETTERS, Request, Routing};
use crate::dice::Dice;
use crate::kinds::{ms, open};

/// More than one run in ten fits, so a search practically never fails.
const MAX_RUNS: usize = 400;
/// The times at which the earlier requests can arrive (ms).
const EARLY_TIMES: [u32; 3] = [80, 90, 100];
/// The time from which the failing backend returns errors (ms).
const FAILURE_TIME: u32 = 105;
/// The times at which the student's requests can arrive (ms).
const TIMES: [u32; 8] = [110, 120, 130, 140, 150, 160, 170, 180];
/// These end in 5, so a request never ends just as another one arrives (ms).
const RESPONSE_TIMES: [u32; 5] = [35, 45, 55, 65, 75];

/// Finds a run that `is_wanted`, in which the backend with the index `failing` fails fast.
pub(super) fn search(
    dice: &mut Dice,
    failing: Option<usize>,
    is_wanted: &dyn Fn(&Routing) -> bool,
) -> Option<Routing> {
    (0..MAX_RUNS).find_map(|_| observe(dice, failing).filter(is_wanted))
}

pub(super) fn nanos(milliseconds: u32) -> Nanos {
    Nanos::from(milliseconds) * MILLISECOND
}

fn document(dice: &mut Dice, response_times: [u32; 3], failing: Option<usize>) -> Value {
    let mut overrides = json!({});
    for (name, time) in BACKENDS.into_iter().zip(response_times) {
        overrides[name] = json!({"service": ms(time)});
    }
    if let Some(backend) = failing {
        overrides[BACKENDS[backend]]["error_from"] = ms(FAILURE_TIME).into();
    }
    let count = dice.roll(7..=9);
    let early = (0..count).map(|_| json!({"at": ms(dice.pick(&EARLY_TIMES)), "client": "c1", "f": "call"}));
    json!({
        "version": 1,
        "duration": "300ms",
        "system": {
            "pattern": "load_balancing",
            "algorithm": "least_connections",
            "nodes": BACKENDS.len(),
            "params": {"workers": 4, "error_latency": ms(ERROR_TIME)},
            "overrides": overrides,
        },
        "network": {"latency": "100us"},
        "workload": {"clients": 1, "mode": "open", "rate": 1, "start": "60s"},
        "operations": Vec::from_iter(early),
    })
}

/// Advances a run to `time`, and returns the balancer's state for each backend.
fn peers_at(run: &mut Experiment, time: u32) -> Option<[Peer; 3]> {
    run.seek(nanos(time));
    let cluster: &Cluster<Hosted<Tier>> = run.simulation().as_cluster()?.downcast_ref()?;
    let Tier::Balancer(balancer) = cluster.nodes()[0].server()? else { return None };
    balancer.peers().first_chunk().copied()
}

/// Returns the backend of each request that the client sends at `time`.
fn backends_chosen_at(run: &mut Experiment, time: u32) -> Option<Vec<usize>> {
    let (before, after) = (peers_at(run, time)?, peers_at(run, time + 1)?);
    let requests = |backend: usize| vec![backend; (after[backend].tries - before[backend].tries) as usize];
    Some((0..BACKENDS.len()).flat_map(requests).collect())
}

fn has_tie(counts: Counts) -> bool {
    counts.iter().filter(|count| Some(*count) == counts.iter().min()).count() > 1
}

/// Runs one scenario. Returns `None` if it has too few moments without a tie.
fn observe(dice: &mut Dice, failing: Option<usize>) -> Option<Routing> {
    let mut shuffled = RESPONSE_TIMES;
    dice.shuffle(&mut shuffled);
    let mut response_times = *shuffled.first_chunk()?;
    let mut run = open(document(dice, response_times, failing))?;
    let mut earlier = Vec::new();
    for arrival in EARLY_TIMES {
        for backend in backends_chosen_at(&mut run, arrival)? {
            earlier.push(Request { backend, arrival, end: arrival + response_times[backend] });
        }
    }
    if let Some(backend) = failing {
        response_times[backend] = ERROR_TIME;
    }
    let mut decisions = Vec::new();
    for arrival in TIMES {
        // No request ends in the last millisecond before an arrival.
        let counts = peers_at(&mut run, arrival - 1)?.map(|peer| peer.open);
        if decisions.len() == LETTERS.len() || has_tie(counts) {
            continue;
        }
        let at = Duration::from_nanos(nanos(arrival));
        run.edit()
            .inject_operation(Operation { at, client: "c1".into(), f: "call".into(), ..Operation::default() })
            .ok()?;
        let backend = *backends_chosen_at(&mut run, arrival)?.first()?;
        decisions.push(Decision {
            request: Request { backend, arrival, end: arrival + response_times[backend] },
            counts,
        });
    }
    let decisions: [Decision; 5] = decisions.try_into().ok()?;
    earlier.retain(|request| request.end > decisions[0].request.arrival);
    Some(Routing { scenario: run.document().clone(), response_times, failing, earlier, decisions })
}
