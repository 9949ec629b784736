//! Tests through the public API. The files in `cases` were recorded from real servers (see docs/sql.md).

#[path = "../examples/isolation/recording.rs"]
mod recording;
mod rules;
mod tables;
mod types;

use netsplit_sql::Level::{ReadCommitted, RepeatableRead, Serializable};
use netsplit_sql::Product::{MySql, Postgres};
use netsplit_sql::*;

const ROWS: [(i32, i32); 2] = [(10, 1), (20, 2)];
const SCRIPTED: &str = include_str!("cases/scripted.jsonl");

/// Runs statements such as `A BEGIN; B COMMIT`, and returns the events of the last one.
fn run(db: &mut Database, script: &str) -> Vec<Event> {
    let execute = |_, step: &str| db.execute(usize::from(step.as_bytes()[0] - b'A'), &step[1..]);
    split_statements(script).into_iter().fold(Vec::new(), execute)
}

fn after(product: Product, level: Level, script: &str) -> Database {
    let mut db = Database::new(product, level, &ROWS).unwrap();
    run(&mut db, script);
    db
}

fn failed(session: SessionId, error: Error) -> Event {
    Event::Finished { session, result: Err(error) }
}

fn changed_one(session: SessionId) -> Event {
    Event::Finished { session, result: Ok(Reply::Affected { count: 1, changed: 1 }) }
}

fn locks(db: &Database) -> Vec<(SessionId, LockTarget, bool)> {
    db.locks().iter().map(|lock| (lock.session, lock.target, lock.granted)).collect()
}

#[test]
fn the_recorded_cases_match() {
    for text in [SCRIPTED, include_str!("cases/random.jsonl"), tables::RECORDED] {
        let report = recording::replay(text).unwrap();
        assert_eq!(report.passed, text.lines().count(), "{}", report.failures.join("\n"));
    }
}

#[test]
fn the_replay_compares_every_field() {
    for field in [
        "rows\":[[",
        "count\":",
        "changed\":",
        "error\":\"",
        "code\":",
        "reason\":\"",
        "until\":",
        "final\":[[2,",
    ] {
        let case = SCRIPTED.lines().find(|line| line.contains(field)).unwrap();
        let report = recording::replay(&case.replacen(field, &format!("{field}7"), 1)).unwrap();
        assert!(report.failures[0].contains("simulated:"), "{field}: {report:?}");
    }
    assert!(!recording::replay(&SCRIPTED.replace(",\"rolled_back\":true", "")).unwrap().failures.is_empty());
}

#[test]
fn a_malformed_line_fails_without_hiding_the_others() {
    let case = SCRIPTED.lines().next().unwrap();
    let text = format!("{case}\r\n\r\n{{\r\n{}\r\n{case}", case.replace("\"sql\"", "\"query\""));
    let report = recording::replay(&text).unwrap();
    assert_eq!(report.passed, 2);
    assert!(
        report.failures[0].starts_with("3: malformed case: invalid JSON at column 1 (the case is truncated")
    );
    assert_eq!(report.failures[1], "4: malformed case: step 1: `sql` must be a string");
    assert!(recording::replay(&format!("[\n{case}\n]")).unwrap_err().contains("JSON array"));
    assert_eq!(recording::replay(" \n").unwrap_err(), "the file has no cases");
}

#[test]
fn recordings_are_read_as_other_tools_save_them() {
    let case = SCRIPTED.lines().find(|line| line.contains("\"count\":1}")).unwrap();
    let explicit = case.replace("\"count\":1}", r#""count":1,"changed":1,"rows":null,"rolled_back":false}"#);
    let explicit = explicit.replace("postgresql", "PostgreSQL");
    let report = recording::replay(&format!("{case}\r{explicit}\r\n")).unwrap();
    assert_eq!((report.passed, report.failures), (2, vec![]));
}

#[test]
fn spellings_are_equivalent() {
    for (left, right) in [
        ("select \"id\", `VALUE` from Test lock in share mode; -- T1", "SELECT * FROM t FOR SHARE"),
        ("insert t (value, id) values(1,+2) # ; new", "INSERT INTO t VALUES (2, 1)"),
        ("delete /* ; */ from t where not (id < 1 or (id) > 2)", "DELETE FROM t WHERE id BETWEEN 1 AND 2"),
        ("start transaction isolation level serializable, read write", "BEGIN ISOLATION LEVEL SERIALIZABLE"),
        ("select t.* from t order by 2 asc", "SELECT * FROM t ORDER BY value"),
        ("\u{feff}abort\u{a0}work;;", "ROLLBACK"),
    ] {
        assert_eq!(Statement::parse(left).unwrap(), Statement::parse(right).unwrap());
    }
}

#[test]
fn a_refusal_names_its_cause_and_leaves_the_transaction_open() {
    let unsupported = |feature: &str| Error::Unsupported { feature: feature.to_owned() };
    let syntax = |near: &str| Error::Syntax { near: near.to_owned() };
    let many_rows: Vec<_> = (100..163).map(|id| format!("({id}, 0)")).collect();
    let mut db = after(Postgres, ReadCommitted, "A BEGIN");
    for (sql, error) in [
        ("SELECT a.id FROM t a JOIN t b ON true", unsupported("JOIN")),
        ("DELETE FROM t WHERE id IN (SELECT id FROM t)", unsupported("(SELECT …)")),
        ("UPDATE t SET value = 1, id = 2", Error::KeyChange("id".to_owned())),
        ("UPDATE t SET value = value * 1e3", unsupported("1e3")),
        ("SAVEPOINT a", unsupported("SAVEPOINT")),
        ("SET lock_timeout = 5", unsupported("SET lock_timeout = 5")),
        ("SELECT txid_current()", unsupported("txid_current(…)")),
        ("\\copy t to stdout", unsupported("\\copy")),
        ("SELECT id, count(*) FROM t", unsupported("SELECT id, count(*)")),
        ("SELECT DISTINCT value FROM t", unsupported("DISTINCT")),
        ("SELECT current_date + 1", unsupported("date + …")),
        ("SELECT * FROM t LIMIT 1, 2", unsupported("OFFSET")),
        ("DELETE FROM t WHERE count(*) > 1", unsupported("DELETE FROM t WHERE count(*) > 1")),
        ("INSERT INTO t VALUES (1, 2, 3)", Error::ValueCount { columns: 2, values: 3 }),
        (
            "INSERT INTO t VALUES (1, 'one')",
            Error::TypeMismatch { found: "'one'".to_owned(), expected: "numeric" },
        ),
        ("CREATE TABLE a (id int)", Error::SchemaChangeInTransaction),
        ("SELECT * FROM ärzte", Error::UnknownTable("ärzte".to_owned())),
        ("SELECT name FROM t", Error::UnknownColumn("name".to_owned())),
        ("BEGIN ISOLATION LEVEL READ COMMITED", syntax("COMMITED")),
        ("SELECT * FROM t FOR UPDAT", syntax("UPDAT")),
        ("DELETE FROM t WHERE (id = 1 OR (id + 1) 2)", syntax("2")),
        ("SELECT “value” FROM t", syntax("“ (U+201C)")),
        ("UPDATE t SET value = value–10", syntax("– (U+2013)")),
        ("DELETE FROM t WHERE id≥1", syntax("≥ (U+2265)")),
        ("SELECT * FROM t\u{200b}", syntax("\u{200b} (U+200B)")),
        ("COMMIT；", syntax("； (U+FF1B)")),
        ("SELECT id AS \"A’s\" /* – */ FORM t", syntax("FORM")),
        (&format!("UPDATE t SET value = {}", "9".repeat(40)), unsupported(&"9".repeat(40))),
        ("SELEKT * FROM t", syntax("SELEKT")),
        ("DELETE FROM t WHERE", syntax("")),
        ("DELETE FROM t /* WHERE id = 1", syntax("/*")),
        ("UPDATE t SET value = value--1", syntax("--")),
        ("; -- nothing", Error::Empty),
        ("COMMIT; BEGIN", Error::MultipleStatements),
        (&format!("DELETE FROM t WHERE {}", "(".repeat(500)), Error::TooComplex),
        (&format!("UPDATE t SET value = 1{}", "+1".repeat(5000)), Error::TooComplex),
        (&format!("INSERT INTO t VALUES {}", many_rows.join(",")), Error::TableFull),
    ] {
        assert!(error.is_refusal());
        assert_eq!(db.execute(0, sql), [failed(0, error)], "{sql}");
    }
    assert_eq!(db.execute(MAX_SESSIONS, "BEGIN"), [failed(MAX_SESSIONS, Error::UnknownSession)]);
    assert_eq!(db.history().len(), 1);
}

#[test]
fn the_deepest_statements_run() {
    let sql = format!(
        "UPDATE t SET value = id{} WHERE {}id = 10{}",
        "+1".repeat(270),
        "(".repeat(24),
        ")".repeat(24)
    );
    for product in [Postgres, MySql] {
        assert_eq!(after(product, Serializable, "").execute(0, &sql), [changed_one(0)]);
    }
}

#[test]
fn every_fragment_of_a_statement_gets_one_answer() {
    for sql in [
        "SELECT t.id AS \"é\", -value/2 FROM t WHERE NOT (id IN (1,10) OR id>9223372036854775807) ORDER BY 1 DESC FOR SHARE",
        "INSERT INTO `t` (id,value) VALUES (1%0,'ü') /* x */",
        "INSERT INTO t VALUES (10,-2.5),(10,DEFAULT) AS n ON CONFLICT (id) DO UPDATE SET value = n.value/0.3 RETURNING *, NOT id",
        "CREATE TABLE a (b int REFERENCES t ON DELETE SET NULL, KEY k (b) COMMENT 'c', FOREIGN KEY (b) REFERENCES a (b))",
        "CREATE TABLE \"a\"\"\" (b serial, c decimal(4,2) DEFAULT '1' CHECK (c IS NOT NULL), UNIQUE KEY k (b,c)) ENGINE=InnoDB",
    ] {
        let cuts: Vec<_> = sql.char_indices().map(|(index, _)| index).chain([sql.len()]).collect();
        for (index, &start) in cuts.iter().enumerate() {
            for (&end, product) in
                cuts[index..].iter().rev().step_by(5).zip([Postgres, MySql].into_iter().cycle())
            {
                let events =
                    after(product, Serializable, "").execute(0, &[&sql[..start], &sql[end..]].concat());
                assert!(matches!(events[..], [Event::Finished { .. }]));
            }
        }
    }
}

#[test]
fn rows_come_in_the_order_of_the_scan_unless_they_are_sorted() {
    for (product, order, ids) in [
        (Postgres, "", [20, 10]),
        (Postgres, "ORDER BY id", [10, 20]),
        (MySql, "", [10, 20]),
        (MySql, "ORDER BY value DESC", [20, 10]),
    ] {
        let mut db = after(product, ReadCommitted, "A UPDATE t SET value = 0 WHERE id = 10");
        let result = Ok(Reply::Rows(ids.map(|id| vec![Some(id)]).into()));
        assert_eq!(
            db.execute(0, &format!("SELECT id FROM t {order}")),
            [Event::Finished { session: 0, result }]
        );
    }
}

const A_WAITS_FOR_B: &str =
    "A BEGIN; B BEGIN; A DELETE FROM t WHERE id = 10; B DELETE FROM t WHERE id = 20; A DELETE FROM t";

#[test]
fn postgres_fails_the_waiter_whose_only_check_finds_the_cycle() {
    for (is_checked_early, victim) in [(false, 0), (true, 1)] {
        let mut db = after(Postgres, ReadCommitted, A_WAITS_FOR_B);
        if is_checked_early {
            assert_eq!(db.wait_expired(0, db.wait(0).unwrap().id), []);
        }
        assert!(matches!(
            run(&mut db, "B DELETE FROM t")[..],
            [Event::Blocked { wait: Wait { blocker: 0, .. }, .. }]
        ));
        assert_eq!(db.check_deadlocks(), [failed(victim, Error::Deadlock), changed_one(1 - victim)]);
        assert!(db.is_failed(victim));
    }
}

#[test]
fn a_lock_wait_timeout_undoes_one_statement_and_keeps_its_locks() {
    let script =
        "A BEGIN; B BEGIN; B DELETE FROM t WHERE id = 20; A INSERT INTO t VALUES (30, 3); A DELETE FROM t";
    let mut db = after(MySql, ReadCommitted, script);
    let wait = db.wait(0).unwrap();
    assert_eq!(run(&mut db, "A COMMIT"), [failed(0, Error::SessionBusy)]);
    assert_eq!(db.wait_expired(0, wait.id - 1), []);
    assert_eq!(db.wait_expired(0, wait.id), [failed(0, Error::LockWaitTimeout)]);
    assert!(locks(&db).contains(&(0, LockTarget::Row(10), true)));
    run(&mut db, "A COMMIT");
    assert_eq!(db.committed_rows(), [(10, 1), (20, 2), (30, 3)]);
}

#[test]
fn a_disconnect_resumes_waiters_and_a_crash_does_not() {
    for product in [Postgres, MySql] {
        let script = "C DELETE FROM t WHERE id = 20; A BEGIN; A UPDATE t SET value = 5; B DELETE FROM t";
        let mut db = after(product, Serializable, script);
        assert_eq!(db.clone().disconnect(0), [changed_one(1)]);
        assert_eq!(db.crash(), [failed(1, Error::ConnectionLost)]);
        assert_eq!((db.committed_rows(), db.locks()), (vec![(10, 1)], vec![]));
        assert_eq!(run(&mut db, "B DELETE FROM t"), [changed_one(1)]);
    }
}

#[test]
fn each_planted_bug_commits_what_the_server_prevents() {
    let lost_update =
        "A SELECT * FROM t; B UPDATE t SET value = value + 10; B COMMIT; A UPDATE t SET value = value + 1";
    let skew = "A SELECT * FROM t; B SELECT * FROM t; A INSERT INTO t VALUES (1, 100); B INSERT INTO t VALUES (2, 100); B COMMIT";
    for (bug, product, level, script, sums) in [
        (PlantedBug::NoFirstUpdaterCheck, Postgres, RepeatableRead, lost_update, [23, 5]),
        (PlantedBug::RowOnlySireadLocks, Postgres, Serializable, skew, [103, 203]),
        (PlantedBug::NoGapLocks, MySql, Serializable, skew, [103, 203]),
    ] {
        let correct = after(product, level, "A BEGIN; B BEGIN");
        let mut broken = correct.clone();
        broken.plant(bug);
        let sum = |mut db| {
            run(&mut db, &format!("{script}; A COMMIT"));
            db.committed_rows().iter().map(|row| row.1).sum::<i32>()
        };
        assert_eq!([correct, broken].map(sum), sums, "{bug:?}");
    }
}

#[test]
fn locks_and_versions_can_be_inspected() {
    let db =
        after(MySql, Serializable, "A BEGIN; A DELETE FROM t WHERE id < 15; B INSERT INTO t VALUES (17, 0)");
    let gap = LockTarget::Gap { after: Some(10), before: Some(20) };
    assert_eq!(
        locks(&db),
        [(0, LockTarget::NextKey { after: None, id: 10 }, true), (0, gap, true), (1, gap, false)]
    );

    let mut db = after(Postgres, Serializable, "A BEGIN; A SELECT * FROM t; B DELETE FROM t WHERE id = 10");
    assert_eq!((db.visible(0), db.visible(1)), (vec![0, 1], vec![2, 1]));
    assert_eq!((db.versions()[0].xmax, db.rw_dependencies()), (Some(102), vec![(101, 102)]));
    assert_eq!(locks(&db), [(0, LockTarget::Table, true), (1, LockTarget::IndexPage, true)]);
    run(&mut db, "A COMMIT");
    assert_eq!(db.locks(), []);
}

#[test]
fn the_history_has_the_versions_that_decided_after_a_wait() {
    let script =
        "A BEGIN; A UPDATE t SET value = value + 1; B BEGIN; B DELETE FROM t WHERE value = 2; A COMMIT";
    for (product, expected) in [(Postgres, [(0, false), (3, false)]), (MySql, [(2, true), (3, false)])] {
        let db = after(product, ReadCommitted, script);
        let Some(Entry { statement: 3, op: Op::Read { rows, .. }, .. }) = db.history().last() else {
            panic!("no read")
        };
        assert_eq!(rows.iter().map(|row| (row.version, row.matched)).collect::<Vec<_>>(), expected);
    }
}
