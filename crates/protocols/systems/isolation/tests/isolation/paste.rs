//! Scripts as people write them, and the checks of a script's names.

use netsplit_lab::Experiment;
use netsplit_lab::run::script::{ScriptFormat, ScriptScenario, scenario_for};
use netsplit_lab::scenario::Scenario;
use netsplit_parts::capabilities::script::SessionStatement;

const SETUP: &str =
    "CREATE TABLE pots (id int PRIMARY KEY, tea text);\nINSERT INTO pots VALUES (1, 'green');\n";

fn format(scenario: &Scenario) -> ScriptFormat {
    ScriptFormat::of(scenario).expect("a script")
}

/// Returns the statements as in `A BEGIN; B COMMIT`, and the remarks other than the one on the default level.
#[track_caller]
fn read(text: &str) -> (String, String) {
    let ScriptScenario { scenario, remarks } =
        scenario_for(text).unwrap_or_else(|reason| panic!("{reason}\n{text}"));
    Experiment::open(&scenario).expect("a valid scenario");
    let statements = format(&scenario).statements(&scenario).into_iter();
    let statements =
        statements.map(|(_, it)| format!("{} {}", char::from(it.node.as_bytes()[1] - b'1' + b'A'), it.text));
    let remarks: Vec<_> = remarks.into_iter().filter(|it| !it.contains("No statement names")).collect();
    (statements.collect::<Vec<_>>().join("; "), remarks.join(" "))
}

#[track_caller]
fn refusal(text: &str) -> String {
    scenario_for(text).map(drop).expect_err(text)
}

#[test]
fn sessions_are_marked_in_the_usual_ways() {
    let expected = ("A BEGIN; B BEGIN; A COMMIT".to_owned(), String::new());
    for (a, b) in [
        ("-- T1", "-- T2"),
        ("--T0", "--T1"),
        ("-- Session A", "-- Session B"),
        ("-- session 1:", "-- session 2: waits for session 1"),
        ("# Transaction 1", "# Transaction #2"),
        ("/* Tx1 */", "/*\n * Tx2\n */"),
        ("-- Connection 1", "-- Client B"),
        ("-- Terminal 1 (Ann)", "-- Window 2"),
        ("-- ==== Console A ====", "-- ==== SESSION B ===="),
        ("-- In session 1, go on", "-- Meanwhile, in the second session"),
        ("-- Step 1 (T1)", "-- Step 3 (T2)"),
        ("-- t1: Session A", "-- t3: Session B"),
        ("Session 1:", "Session 2:"),
        ("**Session 1**", "### Session 2"),
        ("Session 1: start a transaction", "Now, in session 2, do the same."),
        ("-- A", "-- B"),
        ("// Process A", "// Process B"),
        ("-- Сеанс 1", "-- Сеанс 2"),
        ("В первом сеансе:", "Во втором сеансе:"),
        ("Терминал 1", "Терминал 2:"),
        ("-- 事务一", "-- 事务二"),
        ("-- Sitzung A", "-- Sesión B"),
    ] {
        for end in [";", ""] {
            let text = format!("{SETUP}{a}\nBEGIN{end}\n{b}\nBEGIN{end}\n\n{a}\nCOMMIT{end}");
            assert_eq!(read(&text), expected, "{text}");
        }
    }
    for (a, b) in [
        ("T1: ", "T2: "),
        ("A> ", "B> "),
        ("tx1>", "tx2>"),
        ("[S1] ", "[S2] "),
        ("/* A */ ", "/* B */ "),
        ("T1 ", "T2 "),
    ] {
        assert_eq!(read(&format!("{SETUP}{a}BEGIN;\n{b}BEGIN\n{a}COMMIT;")), expected, "{a}");
    }
}

#[test]
fn a_trailing_marker_covers_its_line() {
    let text = "begin; select * from t; -- T1\nbegin; -- T2, BLOCKS\ndelete\nfrom t; -- T2\ncommit; -- T1. This unblocks T2\n\
                commit -- T2\nselect * from t; -- either";
    let expected =
        "A begin; A select * from t; B begin; B delete from t; A commit; B commit; B select * from t";
    assert_eq!(read(text), (expected.to_owned(), String::new()));
}

#[test]
fn prose_never_moves_a_statement_silently() {
    let script = |comment: &str| read(&format!("-- T2\nBEGIN;\n-- T1\nBEGIN;\n{comment}"));
    for (comment, session, is_reported) in [
        ("-- T2 now waits for T1\nCOMMIT;", 'A', true),
        ("-- T2's update is stuck\nCOMMIT;", 'A', true),
        ("-- T2 carries on once this is done\nCOMMIT;", 'A', true),
        ("-- No need to wait for T2\nCOMMIT;", 'A', false),
        ("-- T2 now waits for T1\n-- T1\nCOMMIT;", 'A', false),
        ("COMMIT; -- T2 resumes", 'A', false),
        ("-- T2 commits\nCOMMIT;", 'B', true),
        ("-- Finish the work in session 2\nCOMMIT;", 'B', true),
        ("COMMIT; -- T2", 'B', true),
        ("-- T2: blocked\nCOMMIT;", 'B', true),
        ("-- now t2\nCOMMIT;", 'A', true),
        ("COMMIT; -- B", 'A', false),
    ] {
        let (statements, remarks) = script(comment);
        assert_eq!(statements, format!("B BEGIN; A BEGIN; {session} COMMIT"), "{comment}");
        assert_eq!(remarks.contains("please check"), is_reported, "{comment}: {remarks}");
    }
    let (_, remarks) = read(&format!("{SETUP}-- Ann\nBEGIN;\n-- Ben\nBEGIN;\n-- COMMIT;"));
    assert!(
        remarks.contains("statement 2 (pasted line 6)") && remarks.contains("line 7 is commented out"),
        "{remarks}"
    );
}

#[test]
fn transcripts_lose_their_prompts_and_output() {
    let mysql = "mysql> use shop\r\nDatabase changed\r\nmysql> CREATE TABLE pots (\r\n    -> id int PRIMARY KEY);\r\n\
        Query OK, 0 rows affected (0.01 sec)\r\n\r\nClient A:\r\nmysql> SELECT * FROM pots WHERE\r\nid > 0\\G\r\n\
        *** 1. row ***\r\nid: 1\r\n+----+\r\n| T1 | T2 |\r\n1 row in set (0.00 sec)\r\nClient B:\r\nmysql> COMMIT;\r\n\
        ERROR 1213 (40001): Deadlock; try again;\r\nmysql>";
    let (statements, remarks) = read(mysql);
    assert_eq!(statements, "A SELECT * FROM pots WHERE id > 0; B COMMIT");
    assert!(remarks.contains("MySQL") && remarks.contains("line 1 was skipped"), "{remarks}");

    let psql = "Create a table:\n```sql\nCREATE TABLE pots (id int, tea text);\n```\nThen some words\n\n```\n\
        session1=# BEGIN;\nBEGIN\nsession1=*# SELECT tea\nsession1-*# FROM pots;\n tea\n-----\n B\n(1 row)\n\n\
        postgres=*# DELETE FROM pots;\nDELETE 1\nsession2=> END;\nWARNING:  no transaction\nCOMMIT\n```";
    let (statements, remarks) = read(psql);
    assert_eq!(statements, "A BEGIN; A SELECT tea FROM pots; A DELETE FROM pots; B END");
    assert!(remarks.contains("PostgreSQL"), "{remarks}");
}

#[test]
fn quoted_text_survives() {
    let update = "UPDATE pots SET tea = 'a;  b -- T2\nT2: it''s\n```\n# c'";
    assert_eq!(read(&format!("{SETUP}-- T1\n{update};\nCOMMIT;")).0, format!("A {update}; A COMMIT"));
    let scenario = scenario_for(SETUP).expect("a setup").scenario;
    let split = |text| format(&scenario).script.split(text);
    assert_eq!(split(update), [update]);
    assert_eq!(split("BEGIN\nSELECT * FROM t\n\nCOMMIT"), ["BEGIN", "SELECT * FROM t", "COMMIT"]);
    assert_eq!(split("DELETE FROM t -- not all; one\n  WHERE id = 1; -- T1"), ["DELETE FROM t WHERE id = 1"]);
    assert_eq!(split("SELECT * FROM t\nLOCK IN SHARE MODE"), ["SELECT * FROM t LOCK IN SHARE MODE"]);
    assert_eq!(split("Hello there."), ["Hello there."]);
    assert_eq!(split(" ; -- nothing"), [""; 0]);
}

#[test]
fn settings_and_unmarked_transactions_reach_the_sessions() {
    let set = "SET autocommit = 0";
    let (statements, remarks) =
        read(&format!("{set};\n{SETUP}-- T1\nCOMMIT;\n-- T3\nCOMMIT;\nDROP TABLE pots;"));
    assert_eq!(statements, format!("A {set}; B {set}; C {set}; A COMMIT; C COMMIT"));
    assert!(["every session", "Try to break it"].iter().all(|it| remarks.contains(it)), "{remarks}");
    let text = format!("{SETUP}BEGIN;\n-- In another session:\nBEGIN;\n-- Both sessions\nCOMMIT;");
    assert_eq!(read(&text).0, "A BEGIN; B BEGIN; A COMMIT; B COMMIT");
    assert_eq!(read(&format!("-- T1\nBEGIN;\n-- T2\nBEGIN;\n-- Setup\n{SETUP}")).0, "A BEGIN; B BEGIN");
}

#[test]
fn what_could_change_a_wait_is_refused() {
    for (text, expected) in [
        ("BEGIN; -- T1\nBEGIN; -- T2\nBEGIN; -- T3\nBEGIN; -- T4", "Line 6 runs in a fourth session"),
        ("-- T1\nBEGIN;\nLOCK TABLE pots;", "“LOCK TABLE pots” in line 5 cannot run. “LOCK TABLE”"),
        ("-- T1\nBEGIN;\n\\c shop\nCOMMIT;", "line 5 cannot run. “\\c”"),
        ("-- T1\n\\set ON_ERROR_ROLLBACK on\nCOMMIT;", "line 4"),
        ("-- T1\nBEGIN\n-- T2\nBEGIN;\nCOMIT", "line 7"),
        ("| Step | T1 | T2 |\n| BEGIN | | |", "Line 4 could not be matched"),
        ("| T1 | T2 |\n| | | | BEGIN |", "Line 4 could not be matched"),
        ("| T1 | T2 |\n| BEGIN; | |\n| | COMIT; |", "“COMIT” in line 5"),
        ("BEGIN; | COMMIT", "Line 3"),
        ("| T1 | T2 | Admin |\n| | | DELETE FROM pots |", "Line 4 could not be matched"),
        ("| Ann | Ben |\n| BEGIN; | |", "Line 4 could not be matched"),
        ("T1\tT2\n\tBEGIN;\nCOMMIT;", "Line 5 could not be matched"),
        ("T1      T2\nDELETE FROM pots\n(only one)\nWHERE id = 1", "“WHERE id = 1” in line 6"),
        ("| T1 | T2 |\n| BEGIN | |\n| LOCK TABLE pots | |\n| COMMIT | |", "“LOCK TABLE pots” in line 5"),
        ("• COMMIT", "line 3"),
        ("-- T1\nINSERT INTO pots SELECT * FROM pots;", "“INSERT … SELECT”"),
        // This query would take the transaction's snapshot.
        ("-- T1\nBEGIN;\nSELECT * FROM pg_locks;", "pg_locks"),
        ("-- T1\nSELECT pg_terminate_backend(pid) FROM pg_stat_activity;", "line 4"),
        ("-- T1\nSELECT * FROM pot;", "pots"),
        ("-- T1\nSELECT coffee FROM pots;", "id, tea"),
        ("INSERT INTO pots VALUES (1, 'black');", "“INSERT INTO pots VALUES (1, 'black')”"),
        (&"INSERT INTO pots VALUES (1, 'black');\n".repeat(300), "limit of 8000"),
        (&"BEGIN\n".repeat(1000), "1000 lines"),
        (&"SELECT 1;\n".repeat(500_000), "100 KB"),
    ] {
        let reason = refusal(&format!("{SETUP}{text}"));
        assert!(reason.contains(expected), "{reason}");
    }
}

#[test]
fn a_setup_refuses_what_it_would_lose() {
    let format = format(&scenario_for(SETUP).expect("a setup").scenario);
    assert!(format.check("set_rows", "(1, NULL)").is_err());
    assert!(format.check("setup", "SET autocommit = 0").is_err_and(|it| it.contains("each session")));
}

#[test]
fn the_examples_use_the_setups_table() {
    let scenario = scenario_for(SETUP).expect("a setup").scenario;
    let examples = format(&scenario).script.examples_for(SETUP).join(";\n");
    assert!(examples.contains("UPDATE pots SET tea"), "{examples}");
    read(&format!("{SETUP}{examples}"));
}

#[test]
fn no_part_of_a_text_makes_the_reader_panic() {
    let text = "é> /* ü\n*/ 'a\n' ```\nT1: \\G -- 会话1 (t2)\n\u{a0}x=*# #\nT1|T2\n<br>é|`\nT1\t\tT2\n 会  x; (\n-> /*! --1 “ \"\n[A] `; \\";
    let cuts: Vec<usize> = text.char_indices().map(|(index, _)| index).collect();
    for (start, end) in cuts.iter().flat_map(|start| cuts.iter().map(move |end| (*start, *end))) {
        let _ = scenario_for(text.get(start..end).unwrap_or_default());
    }
}

#[test]
fn a_session_that_sleeps_lets_the_next_one_run() {
    let (statements, remarks) =
        read("-- T1\nBEGIN;\nSELECT pg_sleep(1.5);\nCOMMIT;\n-- T2\nBEGIN;\nDO SLEEP(1);\nROLLBACK;");
    assert_eq!(statements, "A BEGIN; A SELECT pg_sleep(1.5); B BEGIN; B DO SLEEP(1); B ROLLBACK; A COMMIT");
    assert!(remarks.contains("sleeps"), "{remarks}");
}

#[test]
fn indented_prompts_belong_to_another_session() {
    let indent = " ".repeat(20);
    let (statements, remarks) = read(&format!("=> BEGIN;\n{indent}=> SELECT 'second';\n => COMMIT;"));
    assert_eq!(statements, "A BEGIN; B SELECT 'second'; A COMMIT");
    assert!(remarks.contains("indented"), "{remarks}");
}

#[test]
fn constraints_that_follow_a_table_belong_to_the_setup() {
    let text = format!(
        "{SETUP}CREATE UNIQUE INDEX by_tea ON pots (tea);\n-- T1\n\\set AUTOCOMMIT off\n-- T2\nBEGIN;"
    );
    assert_eq!(read(&text).0, "A \\set AUTOCOMMIT off; B BEGIN");
}

#[test]
fn sessions_side_by_side_are_read_row_by_row() {
    let expected =
        "A BEGIN; B BEGIN; A DELETE FROM pots WHERE id < 2; B SELECT * FROM pots FOR UPDATE; A COMMIT";
    for table in [
        "| Time | Session A | Session B | Note |\n|---|---|---|---|\n| T1 | BEGIN; | BEGIN; | |\n\
         | T2 | DELETE FROM pots<br/>WHERE id &lt; 2; 1 row | | Update follows |\n\
         | T3 | | SELECT \\* FROM pots FOR UPDATE<br>(blocked) | |\n| T4 | COMMIT | returns nothing | |",
        "**T1** | **T2**\n--- | ---\n`BEGIN` | `BEGIN;` (starts)\n<code>DELETE FROM pots WHERE id < 2</code> |\n\
         | | Run `SELECT * FROM pots FOR UPDATE;`\n**COMMIT** |",
        "+----+----+\n| 事务一 | 事务二 |\n+----+----+\n| BEGIN; | BEGIN; |\n+----+----+\n| DELETE FROM pots | |\n\
         | WHERE id < 2; | SELECT * FROM pots |\n| | FOR UPDATE |\n| COMMIT; | |\n+----+----+",
        "Step\tT1\tT2\n1\tBEGIN;\tBEGIN;\n2\tDELETE FROM pots WHERE id < 2;\n\n\
         3\t\tSELECT * FROM pots FOR UPDATE;\n4\tCOMMIT;\t",
        "-- T1                   -- T2\nBEGIN;                  BEGIN;\n\nDELETE FROM   pots\n              WHERE id < 2;\n\
         \x20                       SELECT * FROM pots\n\t\t\t  FOR UPDATE; -- waits for T1\nCOMMIT;",
        "--      client 1                client 2\nBEGIN;                      BEGIN;\nDELETE FROM pots WHERE id < 2;\n\
         -- client 2: blocked\n                            SELECT * FROM pots FOR UPDATE;\nCOMMIT;",
        "      Session 1                 Session 2\n=> BEGIN;                => BEGIN;\nBEGIN                    BEGIN\n\
         => DELETE FROM pots      => SELECT * FROM pots\n-> WHERE id < 2;         -> FOR UPDATE;\nDELETE 1\n=> COMMIT;",
    ] {
        let (statements, remarks) = read(&format!("{SETUP}\n{table}\n"));
        assert_eq!(statements, expected, "{table}");
        assert!(remarks.contains("row by row") && !remarks.contains("please check"), "{remarks}");
    }
}

#[test]
fn a_table_does_not_decide_what_follows_it() {
    let table = "| T1 | T2 |\n| BEGIN | |\n| | BEGIN |\n";
    assert!(read(&format!("{table}\nCOMMIT;")).1.contains("statement 3 (pasted line 5)"));
    let (statements, remarks) = read(&format!("{table}-- T1\nCOMMIT;"));
    assert_eq!(statements, "A BEGIN; B BEGIN; A COMMIT");
    assert!(!remarks.contains("please check"), "{remarks}");
    assert_eq!(read("T1       T2\n(1) BEGIN\n\nAfterwards, in session 2:\nCOMMIT;").0, "A BEGIN; B COMMIT");
}

#[test]
fn sql_within_other_text_is_reported() {
    for text in [
        "| then commit | |",
        "\nNow run COMMIT; in session 1.",
        "| COMIT | |",
        "| Run `delete from t where id = 1` | |",
        "\nNow run `commit;` here.",
    ] {
        let (statements, remarks) = read(&format!("| T1 | T2 |\n| BEGIN | BEGIN |\n{text}"));
        assert_eq!(statements, "A BEGIN; B BEGIN");
        assert!(remarks.contains("looks like SQL"), "{text}: {remarks}");
    }
}

#[test]
fn diagrams_programs_and_remarks_are_not_statements() {
    let text = "```mermaid\nloop\nT2->>DB: COMMIT;\nend\n```\n```js\nsql\n-- T1\nBEGIN; <- starts\n-- T1\nBEGIN;\n```\n\
        ```python\ndb.open();\n  commit();\n```\n```sql\n-- T2\nDELETE FROM t; (blocks)\nSELECT * FROM pg_locks;\n```\n\
        Output:\n\n```text\nCOMMIT\n```";
    let (statements, remarks) = read(text);
    assert_eq!(statements, "A BEGIN; A BEGIN; B DELETE FROM t");
    assert!(
        remarks.contains("blocks at lines 1, 13") && remarks.contains("line 20 was skipped"),
        "{remarks}"
    );
    assert!(!remarks.contains("please check"), "{remarks}");
}

#[test]
fn a_caption_within_a_code_block_hides_nothing() {
    let text = "Session 1:\n```\nBEGIN;\n-- Result:\n```\nSession 2:\n```\nCOMMIT;\n```";
    assert_eq!(read(text).0, "A BEGIN; B COMMIT");
}

#[test]
fn headings_and_results_need_no_prompt() {
    let text = "案例一：间隙锁\nCLIENT 1\n========\nSELECT id FROM pots;\nid\n════\n1\n(1 row)\n\nCLIENT 2\n========\nCOMMIT;";
    assert_eq!(read(&format!("{SETUP}{text}")).0, "A SELECT id FROM pots; B COMMIT");
}

#[test]
fn a_search_leaves_indexes_and_the_rows_after_them_in_place() {
    let texts = ["CREATE TABLE a (b int)", "CREATE INDEX i ON a (b)", "INSERT INTO a VALUES (1)", "BEGIN"];
    let scenario = scenario_for(SETUP).expect("a setup").scenario;
    assert_eq!(
        format(&scenario).script.preamble_length(
            &texts.map(|text| SessionStatement { session: "s1".to_owned(), text: text.to_owned() })
        ),
        3
    );
}

#[test]
fn a_terminal_s_colors_are_ignored_and_other_control_characters_are_named() {
    let text = format!("{SETUP}-- T1\n\u{1b}[1;32mBEGIN;\u{1b}[0m\n-- T2\n\u{1b}[1mmysql>\u{1b}[m COMMIT;");
    assert_eq!(read(&text).0, "A BEGIN; B COMMIT");
    let reason = scenario_for(&format!("{SETUP}-- T1\nBEGIN;\0\nCOMMIT;")).expect_err("a refusal");
    assert!(reason.to_string().contains("U+0000"), "{reason}");
}

#[test]
fn a_heading_may_start_with_a_word_of_sql() {
    let script = |heading| format!("{SETUP}-- T1\nBEGIN\n{heading}\n-- T2\nDELETE FROM pots;");
    for heading in [
        "Update conflicts\n================",
        "Create a deadlock\n---",
        "SELECT FOR UPDATE\n-----------------",
        "Why it doesn't wait\n=====",
        "**Insert a row**",
        "Rollback\n========",
    ] {
        let (statements, remarks) = read(&script(heading));
        assert_eq!(statements, "A BEGIN; B DELETE FROM pots", "{heading}");
        assert_eq!(remarks.contains("does not run"), heading.starts_with("Rollback"), "{remarks}");
    }
    assert_eq!(read(&script("COMMIT\n------")).0, "A BEGIN; A COMMIT; B DELETE FROM pots");
    let interrupted = script("UPDATE pots\n---\nSET tea = NULL;");
    assert_eq!(read(&interrupted).0, "A BEGIN; A UPDATE pots SET tea = NULL; B DELETE FROM pots");
}

#[test]
fn the_level_setting_follows_the_script() {
    let level_after = |text: &str| {
        let mut scenario = scenario_for(SETUP).expect("a setup").scenario;
        scenario.system.params.insert("level".to_owned(), "read_uncommitted".into());
        format(&scenario).read_whole(&mut scenario, text).expect("a valid script");
        scenario.system.params["level"].as_str().expect("a name").to_owned()
    };
    let both = "-- Both sessions\nBEGIN ISOLATION LEVEL SERIALIZABLE;\nDELETE FROM pots;\nCOMMIT;\n-- T1\n";
    for (text, expected) in [
        (format!("{SETUP}{both}SELECT * FROM pots;"), "serializable"),
        (
            format!("{SETUP}{both}BEGIN ISOLATION LEVEL REPEATABLE READ;\nDELETE FROM pots;"),
            "repeatable_read",
        ),
        // These statements commit by themselves, at the server's level.
        (format!("{SETUP}{both}DELETE FROM pots;"), "default"),
        (format!("{SETUP}{both}SELECT * FROM pots FOR UPDATE;"), "default"),
        (format!("{SETUP}-- T1\nBEGIN;\n-- T2\nBEGIN;"), "default"),
        ("-- T1\nBEGIN;\n-- T2\nBEGIN;".to_owned(), "read_uncommitted"),
    ] {
        assert_eq!(level_after(&text), expected, "{text}");
    }
}
