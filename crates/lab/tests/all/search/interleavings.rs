//! The search of a script's interleavings, and the explanation of what it finds.

use std::collections::BTreeSet;

use netsplit_lab::batch::search::{Query, Search, shrink};
use netsplit_lab::run::script::{self, ScriptFormat};
use netsplit_lab::scenario::{Duration, Scenario, limits};
use netsplit_lab::teach::counterexample::report::{SearchReport, Seeds};
use netsplit_lab::teach::counterexample::{self, Counterexample};
use netsplit_lab::teach::explanation::{self, Question};
use netsplit_lab::{Experiment, Grade, gallery};
use netsplit_testkit::stories::story;
use serde_json::json;

use crate::search::{first_violation, grade, read};

const ON_CALL: [(&str, &str); 2] = [
    ("s1", "BEGIN; SELECT sum(value) FROM t; UPDATE t SET value = 0 WHERE id = 1; COMMIT"),
    ("s2", "BEGIN; SELECT sum(value) FROM t; UPDATE t SET value = 0 WHERE id = 2; COMMIT"),
];

/// A PostgreSQL scenario with one statement a second.
fn script(level: &str, turns: &[(&str, &str)]) -> Scenario {
    let statements = turns.iter().flat_map(|(node, texts)| texts.split("; ").map(move |text| (node, text)));
    let action =
        |(at, (node, text))| json!({"at": format!("{at}s"), "kind": "sql", "node": node, "statement": text});
    let actions: Vec<_> = (1..).zip(statements).map(action).collect();
    let system = json!({"algorithm": "isolation", "params": {"level": level, "sessions": 3}});
    read(
        &json!({"duration": format!("{}s", actions.len() + 2), "system": system, "actions": actions})
            .to_string(),
    )
}

fn order(scenario: &Scenario) -> Vec<(String, String)> {
    let statements = ScriptFormat::of(scenario).expect("a script").statements(scenario);
    statements.into_iter().map(|(_, statement)| (statement.node, statement.text)).collect()
}

/// Checks that the first seeds give different orders, each of which keeps every session's own.
fn assert_distinct_interleavings(scenario: &Scenario, count: Option<u64>) {
    let search = Search::new(scenario, &Query::default()).expect("valid");
    assert_eq!(search.coverage().interleavings.expect("a script").count, count);
    assert_eq!(order(&search.scenario(0)), order(scenario));
    let seeds = count.unwrap_or(5);
    let orders: BTreeSet<_> = (0..seeds).map(|seed| order(&search.scenario(seed))).collect();
    assert_eq!(orders.len() as u64, seeds);
    for mut interleaving in orders {
        let mut own = order(scenario);
        [&mut interleaving, &mut own]
            .into_iter()
            .for_each(|order| order.sort_by_key(|(node, _)| node.clone()));
        assert_eq!(interleaving, own);
    }
}

fn find_and_explain(scenario: &Scenario) -> Counterexample {
    let (_, violation) = first_violation(scenario, &Query::default(), 70).expect("an anomaly");
    let shrunk = shrink(&violation.scenario, Some(&violation.promise)).expect("it replays");
    assert_eq!(shrunk.scenario.actions.len(), scenario.actions.len());
    counterexample::explain(&shrunk.scenario, &shrunk.promise).expect("it replays")
}

#[test]
fn seeds_stand_for_different_interleavings() {
    assert_distinct_interleavings(&script("default", &[]), Some(1));
    assert_distinct_interleavings(&script("default", &ON_CALL), Some(70));
    let three = [("s2", "BEGIN"), ("s3", "BEGIN; ROLLBACK"), ("s1", "SELECT * FROM t"), ("s2", "COMMIT")];
    assert_distinct_interleavings(&script("default", &three), Some(30));
    assert_distinct_interleavings(&script("default", &ON_CALL.repeat(8)), None);
}

#[test]
fn serializable_survives_all_interleavings() {
    let (scenario, query) = (script("serializable", &ON_CALL), Query::default());
    assert_eq!(first_violation(&scenario, &query, 100), None);
    let coverage = Search::new(&scenario, &query).expect("valid").coverage();
    let interleavings = coverage.interleavings.expect("a script");
    assert!(interleavings.conclusion(70).contains("all 70") && !interleavings.conclusion(69).contains("all"));
    assert_eq!(SearchReport::new(&scenario, &query, coverage, Seeds::new(None, None)).seeds.count(), 70);
}

#[test]
fn an_allowed_anomaly_comes_with_the_weakest_level_that_prevents_it() {
    let both_write = [ON_CALL[0], ("s2", ON_CALL[0].1)];
    for (turns, promise, level) in
        [(ON_CALL, "no_write_skew", "serializable"), (both_write, "no_lost_update", "repeatable_read")]
    {
        let story = find_and_explain(&script("read_committed", &turns)).story;
        assert_eq!(grade(&story, promise), Some(Grade::NeverPromised));
        let fixed = story.with_fix().expect("a replay");
        assert_eq!(fixed.system.params["level"], level);
        assert_eq!(grade(&fixed, promise), Some(Grade::Kept));

        let explanation = explanation::explain(&story, &Question::Worst).expect("a violation");
        assert!(explanation.cause.contains("one session after another"), "{explanation}");
        assert_eq!(explanation.fix.expect("a fix")["level"], level);
    }
}

#[test]
fn no_level_is_offered_if_the_statements_override_it() {
    let texts = ON_CALL.map(|(_, text)| text.replace("BEGIN", "BEGIN ISOLATION LEVEL REPEATABLE READ"));
    for setting in ["repeatable_read", "serializable"] {
        let story = find_and_explain(&script(setting, &[("s1", &texts[0]), ("s2", &texts[1])])).story;
        assert_eq!(story.with_fix(), None);
        assert_eq!(explanation::explain(&story, &Question::Worst).expect("a violation").fix, None);
    }
}

#[test]
fn the_steps_follow_a_blocked_session() {
    let turns = [
        ("s1", "BEGIN; UPDATE t SET value = 1"),
        ("s2", "BEGIN; SELECT * FROM t; UPDATE t SET value = 2; COMMIT"),
        ("s1", "COMMIT"),
    ];
    let steps = find_and_explain(&script("read_committed", &turns)).steps;
    let leads: Vec<&str> = steps[4..8].iter().map(|step| step.lead.as_str()).collect();
    assert_eq!(leads, ["Session B blocks", "Session A", "Session B resumes", "Session B"]);
    assert!(steps[3].rest.contains("(1, 100), (2, 100)") && steps[7].rest.contains("COMMIT"));
    assert!(steps[8].is_violation && steps.is_sorted_by_key(|step| step.at));
}

#[test]
fn planted_bugs_are_found_from_a_serial_script() {
    let ids: Vec<_> =
        gallery().iter().map(|entry| entry.id).filter(|id| id.starts_with("broken-isolation")).collect();
    assert!(!ids.is_empty());
    for id in ids {
        let mut scenario = Scenario { moments: Vec::new(), ..story(id) };
        let format = ScriptFormat::of(&scenario).expect("a script");
        let mut statements: Vec<_> = format.statements(&scenario).into_iter().map(|(_, it)| it).collect();
        statements.sort_by_key(|statement| statement.node.clone());
        format.set_statements(&mut scenario, &statements, &[]);
        let (seed, violation) = first_violation(&scenario, &Query::default(), 200).expect(id);
        assert!(seed > 0 && violation.grade == Grade::Broken, "{id}: {violation:?}");
    }
}

#[test]
fn a_query_can_keep_the_beginning_or_ask_for_faults() {
    let (scenario, mut query) = (script("default", &ON_CALL), Query::default());
    query.from = Some(scenario.actions[1].at.0);
    let search = Search::new(&scenario, &query).expect("valid");
    assert_eq!(search.coverage().seed_limit(), 15);
    assert!((0..15).all(|seed| search.scenario(seed).actions[..2] == scenario.actions[..2]));
    query.faults = Some(vec!["crash".to_owned()]);
    assert_eq!(Search::new(&scenario, &query).expect("valid").coverage().interleavings, None);
}

#[test]
fn a_reordered_script_keeps_its_start_and_a_valid_duration() {
    let mut scenario = Scenario { duration: limits::DURATION, ..script("default", &ON_CALL) };
    scenario.actions.iter_mut().for_each(|action| action.at.0 += Duration::from_secs(30).0);
    let reordered = Search::new(&scenario, &Query::default()).expect("valid").scenario(1);
    assert_eq!((reordered.actions[0].at, reordered.duration), (scenario.actions[0].at, limits::DURATION));
}

#[test]
fn a_run_lasts_until_its_statements_have_finished() {
    let turns = [
        ("s1", "BEGIN; DELETE FROM t WHERE id = 1"),
        ("s2", "BEGIN; DELETE FROM t WHERE id = 2; DELETE FROM t; COMMIT"),
        ("s1", "DELETE FROM t; COMMIT"),
    ];
    let mut deadlock = script("default", &turns);
    deadlock.system.params.insert("deadlock_timeout".to_owned(), "20s".into());
    let network = read(r#"{"system": "isolation", "network": {"latency": "2s"}}"#).network;
    let slow = Scenario { network, ..script("default", &ON_CALL) };
    for (scenario, is_slow) in [(deadlock, false), (slow, true)] {
        let search = Search::new(&scenario, &Query::default()).expect("valid");
        assert_eq!(search.coverage().notes.concat().contains("may miss some orders"), is_slow);
        let mut run = Experiment::open(&search.scenario(0)).expect("valid");
        run.seek(run.duration());
        assert!(script::sessions(&run).iter().all(|session| !session.in_transaction && session.queued == 0));
    }
}

#[test]
fn mistakes_in_a_script_are_named() {
    let open = script("default", &[ON_CALL[0], ("s2", "BEGIN")]);
    let notes = Search::new(&open, &Query::default()).expect("valid").coverage().notes;
    assert!(notes.concat().starts_with("Session B leaves its transaction open"), "{notes:?}");
    let invalid = script("default", &[("s1", "BEGIN; SELECT name FROM t")]);
    let problems = Experiment::open(&invalid).err().expect("an unknown column").to_string();
    assert!(problems.contains("actions[1].statement: There is no column “name”"), "{problems}");
}

#[test]
fn the_statements_that_prepare_the_data_stay_in_place() {
    let preamble = "CREATE TABLE t (id int PRIMARY KEY, value int); INSERT INTO t VALUES (1, 1), (2, 1)";
    let scenario = script("repeatable_read", &[("s2", preamble), ON_CALL[0], ON_CALL[1]]);
    assert_distinct_interleavings(&scenario, Some(70));
    let (_, violation) = first_violation(&scenario, &Query::default(), 70).expect("write skew");
    assert_eq!(order(&violation.scenario)[..2], order(&scenario)[..2]);

    let cleaned =
        script("repeatable_read", &[("s1", preamble), ("s2", "SELECT * FROM t"), ("s1", "DROP TABLE t")]);
    assert_distinct_interleavings(&cleaned, Some(2));
}
