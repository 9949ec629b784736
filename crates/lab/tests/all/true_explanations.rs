//! Explanations of random scenarios agree with the run's history and verdicts. Nothing here uses the account of the harm.

use std::sync::Mutex;

use netsplit_checker::{Cause, Event, Outcome};
use netsplit_lab::batch::sweep::with_settings;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::export::history::history_line;
use netsplit_lab::present::harm::HarmKind;
use netsplit_lab::scenario::{Scenario, read, to_value};
use netsplit_lab::teach::explanation::{Explanation, Question, explain};
use netsplit_lab::{Grade, no_op_reason, workbench_scenario};
use netsplit_sim::time::Nanos;
use netsplit_testkit::documents::{advance, open_scenario};
use netsplit_testkit::{for_each_in_parallel, requested_seed, sample, sample_size};
use serde_json::{Value, json};

use crate::random_settings::bits;

const SECOND: u64 = 1_000_000_000;
const DURATION: u64 = 30 * SECOND;
const SCENARIOS: u64 = 2_000;
/// One explanation in this many may be wrong.
const TOLERANCE: usize = 200;
const FAULTS: [&str; 10] =
    ["crash", "crash", "pause", "partition", "partition", "slow", "loss", "latency", "one_way", "disk_lost"];

/// Any system with its workbench's settings, and one to three faults on its servers.
fn random_scenario(seed: u64) -> Scenario {
    let pick = |purpose: &str, count: usize| (bits(seed, purpose) % count as u64) as usize;
    let patterns = catalog().patterns.iter().filter(|pattern| pattern.id != "code");
    let systems: Vec<_> =
        patterns.flat_map(|pattern| pattern.offered().map(move |it| (pattern, it))).collect();
    let (pattern, algorithm) = systems[pick("system", systems.len())];
    let scenario = workbench_scenario(&pattern.id, &algorithm.id);
    let mut run = open_scenario(&scenario);
    advance(&mut run, SECOND);
    let mut nodes = run.frame().nodes;
    nodes.retain(|node| node.is_present() && !node.client);
    let kinds: Vec<&str> =
        FAULTS.into_iter().filter(|kind| no_op_reason(&scenario, kind).is_none()).collect();
    let fault = |number: usize| {
        let pick = |purpose: &str, count: usize| pick(&format!("{purpose} {number}"), count);
        let (kind, node) = (kinds[pick("kind", kinds.len())], &nodes[pick("node", nodes.len())].name);
        let mut fault = json!({"at": format!("{}s", 3 + pick("at", 18)), "kind": kind, "nodes": [node]});
        if kind != "disk_lost" && pick("ends", 2) == 0 {
            fault["for"] = format!("{}s", 1 + pick("for", 12)).into();
        }
        if kind == "crash" {
            fault["host"] = (pick("host", 2) == 0).into();
        }
        fault
    };
    let mut document = to_value(&scenario);
    document["faults"] = (0..=pick("faults", 3)).map(fault).collect();
    document["seed"] = seed.into();
    document["duration"] = format!("{DURATION}ns").into();
    read(&document.to_string(), catalog()).unwrap_or_else(|problems| panic!("{document}: {problems}"))
}

struct Request {
    client: String,
    is_write: bool,
    ended: u64,
    latency: u64,
    is_ok: bool,
}

/// The facts in a run's history and verdicts.
struct Facts {
    /// Those of the workload's clients that have ended.
    requests: Vec<Request>,
    /// The violations of guarantees about data, with their numbers.
    violations: Vec<(String, u64)>,
}

impl Facts {
    fn of(scenario: &Scenario) -> Self {
        let mut run = open_scenario(scenario);
        run.record_calls();
        advance(&mut run, DURATION);
        while !run.run_checker(u64::MAX) {}
        let records = run.instance().history().records();
        let (mut requests, mut abandoned) = (Vec::new(), 0);
        for record in records {
            let Event::Complete { invoke, outcome } = record.entry else { continue };
            // A client that crashes gives up its request, which is no failure of the system.
            if matches!(outcome, Outcome::Unknown(Cause::ClientCrash)) {
                abandoned += 1;
                continue;
            }
            let (invocation, client) = (&records[invoke], run.process_name(record.process));
            let line: Value = serde_json::from_str(&history_line(&run, invocation)).expect("JSON");
            let is_write =
                !["read", "call", "poll", "balances", "search"].iter().any(|name| line["f"] == *name);
            let (ended, is_ok) = (record.time, matches!(outcome, Outcome::Ok(_)));
            requests.push(Request { client, is_write, ended, latency: ended - invocation.time, is_ok });
        }
        // The history also has the operations that a system issues by itself, such as those on its locks.
        if requests.len() as u64 + abandoned != run.tally().ok + run.tally().failed {
            requests.retain(|request| request.client.starts_with('c'));
        }
        let mut results = run.checks().results(1_000_000);
        let declared = run.report().verdicts;
        let is_about_liveness = |id: &str| {
            let mut ties = run.instance().algorithm().invariants.iter().filter(|tie| tie.id == id);
            id == "every_key_reached"
                || ties.any(|tie| {
                    declared.iter().any(|it| it.promise == tie.promise && json!(it.aspect) == "liveness")
                })
        };
        results.retain(|result| {
            let aspect = serde_json::to_value(result.aspect).expect("JSON");
            !matches!(result.grade, Grade::Kept | Grade::Undecided)
                && !["liveness", "objective"].iter().any(|it| aspect == *it)
                && !is_about_liveness(&result.id)
                && (aspect == "invariant" || declared.iter().any(|verdict| verdict.promise == result.id))
        });
        Self { requests, violations: results.into_iter().map(|it| (it.id, it.number.max(1))).collect() }
    }

    fn violation_count(&self, id: &str) -> u64 {
        self.violations.iter().find(|(other, _)| other == id).map_or(0, |(_, count)| *count)
    }

    fn count(&self, from: u64, is_counted: impl Fn(&Request) -> bool) -> u64 {
        self.requests.iter().filter(|request| request.ended >= from && is_counted(request)).count() as u64
    }

    fn failures(&self, from: u64) -> u64 {
        self.count(from, |request| !request.is_ok)
    }

    /// The times between the successes of some requests, from `from` to the end of the run.
    fn gaps(&self, from: u64, is_counted: impl Fn(&Request) -> bool) -> Vec<u64> {
        let successes = self.requests.iter().filter(|it| it.is_ok && it.ended >= from && is_counted(it));
        let times: Vec<u64> =
            [from].into_iter().chain(successes.map(|it| it.ended)).chain([DURATION]).collect();
        times.windows(2).map(|pair| pair[1] - pair[0]).collect()
    }

    fn longest_gap(&self, from: u64, is_counted: impl Fn(&Request) -> bool) -> u64 {
        self.gaps(from, is_counted).into_iter().max().unwrap_or(0)
    }
}

/// The duration that follows `words` in a sentence.
fn time_after(text: &str, words: &str) -> Option<Nanos> {
    let mut rest = text.split_once(words)?.1.split([' ', '\u{a0}']);
    let number: f64 = rest.next()?.replace(',', "").parse().ok()?;
    Some((number * if rest.next()?.starts_with("ms") { 1e6 } else { 1e9 }) as u64)
}

fn leading_number(text: &str) -> Option<u64> {
    text.split(' ').next()?.replace(',', "").parse().ok()
}

/// Whether a request is among those that a sentence about an outage names.
fn is_named(sentence: &str, request: &Request) -> bool {
    let clients = sentence.strip_prefix("Requests from ").filter(|rest| leading_number(rest).is_none());
    match clients {
        Some(rest) => rest.split([' ', ',']).any(|word| word == request.client),
        None if sentence.starts_with("No write") => request.is_write,
        None => !sentence.starts_with("No read") || !request.is_write,
    }
}

macro_rules! require {
    ($condition:expr, $($message:tt)*) => {
        if !$condition {
            return Err(format!($($message)*));
        }
    };
}

struct Trial {
    scenario: Scenario,
    explanation: Explanation,
    facts: Facts,
    /// Those of the run without its faults.
    usual: Facts,
    /// The time of the first fault that has an effect.
    from: Nanos,
}

impl Trial {
    fn check_subject(&self) -> Result<(), String> {
        let Self { facts, usual, from, .. } = self;
        let is_outage = |is_counted: fn(&Request) -> bool| {
            let gap = facts.longest_gap(*from, is_counted);
            gap > 4 * SECOND && gap > 3 * usual.longest_gap(*from, is_counted)
        };
        let worst = if facts.violations.iter().any(|(id, _)| usual.violation_count(id) == 0) {
            Some(HarmKind::WrongData)
        } else if is_outage(|_| true) || is_outage(|request| request.is_write) {
            Some(HarmKind::Outage)
        } else {
            (facts.failures(*from) > 3 * usual.failures(*from)).then_some(HarmKind::Failures)
        };
        let harm = self.explanation.harm.as_ref();
        require!(harm.map(|harm| harm.kind) >= worst, "the worst harm is {worst:?}");
        if let Some(id) = harm.filter(|it| it.kind >= HarmKind::WrongData).and_then(|it| it.promise.as_ref())
        {
            require!(facts.violation_count(id) > 0, "{id} is not violated");
            require!(
                usual.violation_count(id) == 0 || worst.is_none(),
                "{id} is violated without faults too"
            );
        }
        Ok(())
    }

    /// Checks the durations and counts in the headline, and in the sentences about how things ended.
    fn check_numbers(&self) -> Result<(), String> {
        let Self { explanation, facts, usual, .. } = self;
        // Without a cost table, the explanation is about the whole run.
        let from = if explanation.costs.is_empty() { 0 } else { self.from };
        for sentence in [explanation.headline.as_str()].into_iter().chain(explanation.outcome.split(". ")) {
            if let Some(time) =
                time_after(sentence, "succeeded for ").or(time_after(sentence, "succeed for "))
            {
                let gaps = facts.gaps(from, |request| is_named(sentence, request));
                let is_ongoing = sentence.contains(" has ") || sentence.contains(" have ");
                let gap = *if is_ongoing { gaps.last() } else { gaps.iter().max() }.expect("a gap");
                let is_vague = sentence.contains(" clients ");
                require!(is_vague || (time..=time + time / 50).contains(&gap), "the gap is {gap} ns");
            } else if sentence.contains(" requests failed") && leading_number(sentence).is_some() {
                let failures = facts.failures(from);
                require!(leading_number(sentence) == Some(failures), "{failures} requests failed");
            } else if let Some(limit) = time_after(sentence, "took longer than ") {
                // The history lacks the requests that are still waiting.
                let slow = facts.count(from, |request| request.is_ok && request.latency > limit);
                require!(leading_number(sentence) >= Some(slow), "{slow} requests were slow");
            } else if sentence.contains("still fail") {
                require!(facts.failures(DURATION - 8 * SECOND) > 0, "nothing has failed for 8 s");
            } else if sentence.starts_with("Requests were back to normal") {
                let at = time_after(sentence, "normal at ")
                    .or(time_after(sentence, "normal ").map(|it| it + from));
                let at = at.expect("a time");
                let later = facts.failures(at + at / 100);
                require!(later <= 3 * usual.failures(from), "{later} requests failed after that");
                require!(facts.count(at, |request| request.is_ok) > 0, "nothing has succeeded since");
            }
        }
        Ok(())
    }

    fn check_fixes(&self) -> Result<(), String> {
        let Self { explanation, facts, usual, from, .. } = self;
        let Some(harm) = &explanation.harm else { return Ok(()) };
        let (headline, limit) =
            (&explanation.headline, time_after(&explanation.headline, "took longer than "));
        let amount = |facts: &Facts| match (&harm.promise, harm.kind) {
            (Some(id), _) => facts.violation_count(id),
            (None, HarmKind::Outage) => facts.longest_gap(*from, |request| is_named(headline, request)),
            _ => {
                let is_bad = |it: &Request| !it.is_ok || limit.is_some_and(|limit| it.latency > limit);
                facts.count(*from, is_bad).saturating_sub(usual.count(*from, is_bad))
            }
        };
        for what_if in explanation.what_if.iter().filter(|what_if| what_if.helps) {
            let settings = what_if.params.clone().into_iter().collect();
            let fixed = Facts::of(&with_settings(&self.scenario, settings).map_err(|it| it.to_string())?);
            let (label, before, after) = (&what_if.label, amount(facts), amount(&fixed));
            // A job's progress is not in the history.
            require!(
                2 * after <= before || headline.starts_with("The "),
                "{label}: {after} instead of {before}"
            );
            if harm.kind < HarmKind::WrongData {
                let is_new = |id: &str| facts.violation_count(id) + usual.violation_count(id) == 0;
                require!(!fixed.violations.iter().any(|(id, _)| is_new(id)), "{label} causes a violation");
                require!(fixed.failures(0) <= facts.failures(0), "{label} makes more requests fail");
            }
        }
        Ok(())
    }
}

fn check(seed: u64) -> Result<(), String> {
    let scenario = random_scenario(seed);
    let explanation = explain(&scenario, &Question::Worst).expect("a run with a fault has an explanation");
    let mut run = open_scenario(&scenario);
    advance(&mut run, DURATION);
    // The report on a harmless run is about its last fault.
    let is_about_one = explanation.harm.is_none();
    let faults = run.faults().into_iter().filter(|fault| !fault.no_effect || is_about_one).map(|it| it.from);
    let from = if is_about_one { faults.max() } else { faults.min() }.unwrap_or(0);
    let usual = Facts::of(&Scenario { faults: Vec::new(), ..scenario.clone() });
    let trial = Trial { facts: Facts::of(&scenario), usual, from, explanation, scenario };
    let result =
        trial.check_subject().and_then(|()| trial.check_numbers()).and_then(|()| trial.check_fixes());
    let Trial { explanation: Explanation { headline, outcome, .. }, scenario, .. } = &trial;
    result
        .map_err(|error| format!("seed {seed}: {headline}. {outcome}. But {error}.\n{}", to_value(scenario)))
}

/// `NETSPLIT_SEED` selects one scenario.
#[test]
fn the_subject_is_the_worst_harm_its_numbers_are_true_and_its_fixes_work() {
    let seeds: Vec<u64> =
        requested_seed().map_or_else(|| sample(sample(0..sample_size(SCENARIOS))).collect(), |it| vec![it]);
    let (count, errors) = (seeds.len(), Mutex::new(Vec::new()));
    for_each_in_parallel(seeds, |seed| {
        let error = check(seed).err().inspect(|error| println!("{error}"));
        errors.lock().expect("no check panics with the lock").extend(error);
    });
    let wrong = errors.into_inner().expect("no check panics with the lock").len();
    println!("{} of {count} explanations are right", count - wrong);
    assert!(wrong <= count / TOLERANCE, "{wrong} of {count} explanations are wrong");
}
