//! Runs three Raft servers through failed elections, and watches their RequestVotes.

use netsplit_lab::scenario::Scenario;
use netsplit_lab::{Experiment, Options};
use netsplit_protocols::parts::host::{Envelope, Hosted};
use netsplit_protocols::parts::raft::{Raft, Role};
use netsplit_protocols::systems::raft;
use netsplit_sim::time::{MILLISECOND, Nanos};
use netsplit_sim::{Cluster, NodeId};
use serde_json::{Value, json};

use super::{Request, Server, Vote};
use crate::dice::Dice;
use crate::kinds::{ms, open};

const NAMES: [&str; 3] = ["n1", "n2", "n3"];
const MAX_RUNS: usize = 400;
/// The numbers in a problem stay within these ranges.
const LOG_LENGTHS: std::ops::RangeInclusive<usize> = 3..=8;
const MAX_TERM: u64 = 9;
/// The longest time that a message takes, and that a server takes to save its vote.
const MAX_LATENCY_MS: u32 = 45;
const MAX_SYNC_TIME: Nanos = 20 * MILLISECOND;

/// Finds a vote that `is_wanted`. `needs_divergence` makes it likelier that the logs end in different terms.
pub(super) fn search(
    dice: &mut Dice,
    needs_divergence: bool,
    is_wanted: &dyn Fn(&Vote) -> bool,
) -> Option<Vote> {
    let fits = |vote: &Vote| {
        let has_small_numbers =
            |server: &Server| LOG_LENGTHS.contains(&server.log.len()) && server.current_term <= MAX_TERM;
        // A leader is not asked, and a repeated request has the same answer as the first one.
        let is_open = vote.voter.role != "leader"
            && (vote.request.term != vote.voter.current_term
                || vote.voter.voted_for.as_ref() != Some(&vote.candidate.name));
        let is_current =
            vote.candidate.role == "candidate" && vote.candidate.current_term == vote.request.term;
        let is_small = has_small_numbers(&vote.voter) && has_small_numbers(&vote.candidate);
        is_open && is_current && is_small && vote.bystander.log.len() <= *LOG_LENGTHS.end() && is_wanted(vote)
    };
    (0..MAX_RUNS).find_map(|_| next_vote(&mut open(document(dice, needs_divergence))?, &fits))
}

/// Returns a run in which one server is cut off for a while, and leaders crash.
fn document(dice: &mut Dice, needs_divergence: bool) -> Value {
    let (start, length) = (dice.roll(800..=1100), dice.roll(550..=850));
    let isolated = dice.pick(&NAMES);
    let cut = |other: &&str| json!({"at": ms(start), "for": ms(length), "kind": "cut", "link": format!("{isolated}<>{other}")});
    let mut faults: Vec<Value> = NAMES.iter().filter(|name| **name != isolated).map(cut).collect();
    if dice.chance(1, 2) {
        faults.insert(0, json!({"at": "400ms", "for": "300ms", "kind": "crash", "node": "leader"}));
    }
    // A late crash lets the new leader replicate an entry first. An early one lets the others' terms drift apart.
    let crash = start + length - dice.roll(0..=if needs_divergence { 40 } else { 500 });
    if needs_divergence || dice.chance(2, 3) {
        faults.push(json!({"at": ms(crash), "kind": "crash", "node": "leader"}));
    }
    // The isolated server is asked to write, which leaves it with uncommitted entries if it still leads.
    let write = |(number, time): (u32, u32)| json!({"at": ms(time), "client": "c1", "f": "put", "key": "x", "value": number.to_string(), "node": isolated});
    let early = (0..dice.roll(1..=2)).map(|index| start - 420 + index * 150);
    let late = (0..dice.roll(2..=3)).map(|index| start + 20 + index * 90);
    json!({
        "version": 1,
        "seed": dice.roll(1..=999_999),
        "duration": ms(start + length + 900),
        "system": {"pattern": "leader_election", "algorithm": "raft", "nodes": NAMES.len()},
        "network": {"latency": {"kind": "uniform", "min": "15ms", "max": ms(MAX_LATENCY_MS)}},
        "workload": {"clients": 1, "mode": "open", "rate": 1, "start": "60s", "timeout": "400ms", "retries": 0},
        "operations": Vec::from_iter((1..).zip(early.chain(late)).map(write)),
        "faults": faults,
    })
}

fn cluster(run: &Experiment) -> Option<&Cluster<Hosted<raft::Server>>> {
    run.simulation().as_cluster()?.downcast_ref()
}

fn server(run: &Experiment, node: NodeId) -> Option<Server> {
    let cluster = cluster(run)?;
    let replica = &cluster.nodes()[node.index()].server()?.replica;
    let name = |node: NodeId| NAMES[node.index()].to_owned();
    Some(Server {
        name: name(node),
        current_term: replica.term,
        voted_for: replica.vote.map(name),
        log: replica.log.iter().map(|(_, entry)| entry.term).collect(),
        commit_index: replica.commit,
        role: match replica.role {
            _ if !run.simulation().core().nodes[node.index()].up => "crashed",
            Role::Leader => "leader",
            Role::Follower => "follower",
            _ => "candidate",
        },
    })
}

/// Returns the messages between servers that are on their way, each with its ends and its arrival time.
fn in_flight(run: &Experiment) -> impl Iterator<Item = ([NodeId; 2], Nanos, &Raft)> {
    run.simulation().core().in_flight().filter_map(|flight| match cluster(run)?.message(&flight)? {
        Envelope::Server(message) => Some(([flight.from, flight.to], flight.arrives, message)),
        Envelope::Client(_) => None,
    })
}

/// Returns the next RequestVote to arrive, with the servers as they are now, and the sender and receiver of its
/// reply. That reply is not known yet.
fn upcoming_vote(run: &Experiment) -> Option<([NodeId; 2], Vote)> {
    let requests = in_flight(run).filter_map(|(ends, arrival, message)| match *message {
        Raft::RequestVote { term, last, last_term, .. } => Some((ends, arrival, (term, last, last_term))),
        _ => None,
    });
    let ([from, to], arrival, (term, last_log_index, last_log_term)) = requests.min_by_key(|it| it.1)?;
    let candidate = server(run, from)?;
    let vote = Vote {
        scenario: Scenario::default(),
        arrival,
        request: Request { term, candidate_id: candidate.name.clone(), last_log_index, last_log_term },
        voter: server(run, to)?,
        candidate,
        bystander: server(run, NodeId(3 - from.0 - to.0))?,
        is_granted: false,
        new_term: 0,
    };
    Some(([to, from], vote))
}

/// Advances a run to the reply to the next RequestVote that `is_wanted`.
fn next_vote(run: &mut Experiment, is_wanted: &dyn Fn(&Vote) -> bool) -> Option<Vote> {
    loop {
        let upcoming = upcoming_vote(run);
        if !run.step() {
            return None;
        }
        let Some((reply_ends, vote)) = upcoming.filter(|(_, it)| it.arrival == run.now() && is_wanted(it))
        else {
            continue;
        };
        // A reply that is already on its way answers an earlier request, and would be mistaken for this one's.
        let replies = |run: &Experiment| {
            let votes = in_flight(run).filter(|(ends, ..)| *ends == reply_ends);
            Vec::from_iter(votes.filter_map(|(.., message)| match *message {
                Raft::RequestVoteResponse { term, granted, .. } => Some((granted, term)),
                _ => None,
            }))
        };
        let was_silent = run
            .simulation()
            .core()
            .in_flight()
            .all(|it| [it.from, it.to] != reply_ends || it.sent == run.now());
        while was_silent && run.now() <= vote.arrival + MAX_SYNC_TIME {
            if let [(is_granted, new_term)] = replies(run)[..] {
                return Some(Vote { scenario: run.document().clone(), is_granted, new_term, ..vote });
            }
            if !run.step() {
                return None;
            }
        }
    }
}

/// Repeats a problem's run with voters that do not compare logs. If the same request then makes the candidate the leader,
/// returns that run and the index of a committed entry that the candidate lacks.
pub(super) fn without_log_check(vote: &Vote) -> Option<(Scenario, u64)> {
    let mut scenario = vote.scenario.clone();
    scenario.system.params.insert("broken".to_owned(), "no_log_check".into());
    let mut run = Experiment::open_with(&scenario, Options::LIGHTWEIGHT).ok()?;
    let same = next_vote(&mut run, &|other| other.arrival == vote.arrival && other.request == vote.request)?;
    run.seek(run.now() + (Nanos::from(MAX_LATENCY_MS) + 1) * MILLISECOND);
    let candidate = NodeId(NAMES.iter().position(|name| *name == vote.candidate.name)? as u32);
    let lacked = [&same.voter, &same.bystander].into_iter().find_map(|other| {
        let committed = &other.log[..other.commit_index as usize];
        (0..committed.len()).find(|index| same.candidate.log.get(*index) != committed.get(*index))
    })?;
    (same.is_granted && server(&run, candidate)?.role == "leader").then_some((scenario, lacked as u64 + 1))
}
