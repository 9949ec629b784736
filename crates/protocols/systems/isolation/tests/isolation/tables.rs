//! Scripts with tables of their own: results, faults, sentences and the board.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::{Options, Picture, svg};
use netsplit_testkit::documents::run;
use netsplit_testkit::results::assert_no_broken_promise;
use serde_json::{Value, json};

use super::support::{assert_shows, board, counter_values, script};

const DOCTORS: &str = "CREATE TABLE doctors (name varchar(20) PRIMARY KEY, ward text, on_call boolean);
    INSERT INTO doctors VALUES ('Ann', 'east', true), ('Bob', 'west', true)";
const USERS: &str = "CREATE TABLE users (id serial PRIMARY KEY, email varchar(40) NOT NULL UNIQUE);
    INSERT INTO users (email) VALUES ('a@x'), ('k@x')";

fn with_setup(product: &str, level: &str, setup: &str, statements: &str) -> Experiment {
    let sessions = if statements.split(';').any(|it| it.trim().starts_with("C ")) { 3 } else { 2 };
    let mut document =
        script(&json!({"product": product, "level": level, "sessions": sessions}), statements, &json!([]));
    document["duration"] = json!("30s");
    let actions = document["actions"].as_array_mut().expect("a list");
    actions.insert(0, json!({"at": "0s", "kind": "setup", "sql": setup}));
    run(&document)
}

fn crash(at: &str) -> Value {
    json!([{"at": at, "for": "500ms", "kind": "crash", "node": "db1", "host": true}])
}

fn picture(run: &Experiment, width: f64, height: f64) -> Picture {
    Picture::new(&stage_snapshot(run, &run.frame(), None, &[]), &Options::new(width, height))
}

fn drawing(run: &Experiment) -> String {
    svg::group(&picture(run, 1000.0, 480.0).board, &|_| String::new())
}

#[test]
fn tables_and_generated_ids_survive_a_crash() {
    let statements = "A CREATE TABLE notes (id serial PRIMARY KEY, body text); A INSERT INTO notes (body) VALUES ('x'), ('y');
        A DELETE FROM notes WHERE id = 2; A CREATE TABLE tags (tag text); A DROP TABLE t;
        B INSERT INTO notes (body) VALUES ('z') RETURNING id; B SELECT * FROM notes; B SELECT * FROM tags";
    let run = run(&script(&json!({}), statements, &crash("5.2s")));
    assert_no_broken_promise(&run);
    assert_shows(
        &run,
        &[("5.", "no longer exists"), ("6.", "returns 3"), ("7.", "(1, 'x'), (3, 'z')"), ("8.", "no rows")],
    );
    assert_shows(&run, &[("The following rows", "tags"), ("Empty table", "with the column tag")]);
}

#[test]
fn a_truncation_survives_a_crash() {
    let statements = "A TRUNCATE t; B SELECT * FROM t";
    assert_shows(&run(&script(&json!({}), statements, &crash("1.2s"))), &[("2.", "no rows")]);
}

#[test]
fn without_autocommit_a_lost_connection_commits_nothing() {
    let statements =
        "A SET autocommit = 0; A UPDATE t SET value = 1 WHERE id = 1; A UPDATE t SET value = 2 WHERE id = 2;
        A ROLLBACK; A UPDATE t SET value = 3; A ROLLBACK; B SELECT * FROM t";
    // The connection is lost before the transaction, during it, and between the two.
    for at in ["1.2s", "2.2s", "4.2s"] {
        let run = run(&script(&json!({"product": "mysql"}), statements, &crash(at)));
        assert_shows(&run, &[("1.", "autocommit is off"), ("7.", "(1, 100), (2, 100)")]);
    }
}

#[test]
fn results_and_errors_use_the_tables_terms() {
    let setup = "CREATE TABLE items (sku varchar(3) PRIMARY KEY, price numeric(5, 2) NOT NULL CHECK (price > 0), sold date, is_new boolean)";
    let statements = "A INSERT INTO items VALUES ('a', 1.5, '2024-02-29', true), ('b', 2, NULL, false); A SELECT * FROM items;
        A INSERT INTO items (sku, price) VALUES ('a', 1); A INSERT INTO items (sku) VALUES ('c'); A UPDATE items SET price = 0;
        A INSERT INTO items (sku, price) VALUES ('long', 1);
        A INSERT INTO items (sku, price) VALUES ('a', 1), ('c', 1) ON CONFLICT (sku) DO UPDATE SET price = 9;
        A BEGIN; A TRUNCATE items; A SELECT sum(price) FROM items FOR UPDATE; A COMMIT";
    let run = with_setup("postgresql", "default", setup, statements);
    assert_shows(
        &run,
        &[
            ("2.", "('a', 1.50, '2024-02-29', true), ('b', 2.00, NULL, false)"),
            ("3.", "23505: a row with sku = 'a' already exists"),
            ("4.", "23502: the column price must not be NULL"),
            ("5.", "23514: the row violates a CHECK constraint of items"),
            ("6.", "22001: the text is too long for the column sku"),
            ("7.", "rows inserted: 1, matched: 1, changed: 1"),
            ("9.", "transaction"),
            ("10.", "0A000"),
            ("11.", "rolled back"),
        ],
    );
    assert_eq!(counter_values(&run)[2], "12.00");
}

#[test]
fn workers_that_skip_locked_rows_take_different_jobs() {
    let setup = "CREATE TABLE jobs (id serial PRIMARY KEY, kind text); INSERT INTO jobs (kind) VALUES ('mail'), ('mail')";
    let take = "SELECT id FROM jobs ORDER BY id LIMIT 1 FOR UPDATE";
    let statements = format!("A BEGIN; A {take} SKIP LOCKED; B {take} SKIP LOCKED; B {take} NOWAIT");
    for (product, code) in [("postgresql", "55P03"), ("mysql", "3572")] {
        let run = with_setup(product, "read_committed", setup, &statements);
        assert_shows(&run, &[("2.", "returns 1"), ("3.", "returns 2"), ("4.", code)]);
    }
}

#[test]
fn an_anomaly_names_its_table_and_its_key() {
    let statements = "A BEGIN; B BEGIN; A SELECT count(*) FROM doctors WHERE on_call; B SELECT count(*) FROM doctors WHERE on_call;
        A UPDATE doctors SET on_call = false WHERE name = 'Ann'; B UPDATE doctors SET on_call = false WHERE name = 'Bob'; A COMMIT; B COMMIT";
    let run = with_setup("postgresql", "repeatable_read", DOCTORS, statements);
    assert_shows(
        &run,
        &[("name = 'Bob' (ward = 'west')", "on_call = false"), ("A read row 'Bob' in doctors", "B replaced")],
    );
    let sentence = run.checks().invariant_violations()[0].sentence.clone();
    assert!(sentence.contains("change to the row in doctors where name = '"), "{sentence}");
    assert_eq!(counter_values(&run), ["0", "0", "0"]);
}

#[test]
fn a_wait_on_a_unique_key_says_so() {
    let statements =
        "A BEGIN; A INSERT INTO users (email) VALUES ('c@x'); B INSERT INTO users (email) VALUES ('c@x')";
    for product in ["mysql", "postgresql"] {
        assert_shows(
            &with_setup(product, "default", USERS, statements),
            &[
                ("3.", "B waits for A’s lock on the unique key email = 'c@x'"),
                ("email = 'c@x' (unique index)", "B waits"),
            ],
        );
    }
}

#[test]
fn a_wait_for_a_foreign_key_says_so() {
    let setup = format!("{USERS}; CREATE TABLE posts (id int PRIMARY KEY, author int REFERENCES users)");
    let statements = "A BEGIN; A DELETE FROM users WHERE id = 1; B INSERT INTO posts VALUES (1, 1);
        C INSERT INTO posts VALUES (2, 7); C INSERT INTO posts VALUES (3, 2); C DELETE FROM users WHERE id = 2";
    for (product, missing, remaining) in [("mysql", 1452, 1451), ("postgresql", 23503, 23503)] {
        assert_shows(
            &with_setup(product, "read_committed", &setup, statements),
            &[
                ("3.", "B waits for A’s lock on the row in users where id = 1, because of a foreign key"),
                (
                    "4.",
                    &format!("{missing}: the foreign key is violated, because users has no row with id = 7"),
                ),
                (
                    "6.",
                    &format!(
                        "{remaining}: the foreign key is violated, because posts still has a row with author = 2"
                    ),
                ),
            ],
        );
    }
    let run = with_setup("postgresql", "default", &setup, "A BEGIN; A INSERT INTO posts VALUES (1, 2)");
    assert_shows(&run, &[("id = 2", "A: key share lock")]);
}

#[test]
fn the_entries_of_a_plain_index_end_with_the_key_of_their_row() {
    let setup = "CREATE TABLE runs (id int PRIMARY KEY, lap int, pace int, KEY (lap));
        INSERT INTO runs VALUES (1, 10, 0), (2, 20, 0), (3, 30, 0)";
    let statements = "A BEGIN; A DELETE FROM runs WHERE lap = 20; B INSERT INTO runs VALUES (4, 10, 0);
        C SELECT * FROM runs WHERE lap = 20 FOR SHARE";
    assert_shows(
        &with_setup("mysql", "default", setup, statements),
        &[
            ("(10, 1) < (lap, id) < (20, 2) (index)", "A: gap lock; B waits"),
            ("3.", "gap lock in an index of runs"),
            ("4.", "lock on the index entry lap = 20, id = 2 of runs"),
        ],
    );
}

#[test]
fn gaps_have_the_values_of_their_keys() {
    let setup = format!(
        "{USERS}; CREATE TABLE seats (hall int, seat char(2), PRIMARY KEY (hall, seat)); INSERT INTO seats VALUES (1, 'a1'), (2, 'b1');
        CREATE TABLE events (what text); INSERT INTO events VALUES ('x'), ('y')"
    );
    let statements = "A BEGIN; A SELECT * FROM users WHERE email = 'c@x' FOR UPDATE; A DELETE FROM seats WHERE hall = 1 AND seat = 'c1';
        A DELETE FROM events; B INSERT INTO users (email) VALUES ('d@x')";
    assert_shows(
        &with_setup("mysql", "default", &setup, statements),
        &[
            ("'a@x' < email < 'k@x' (unique index)", "A: gap lock; B waits"),
            ("(1, 'a1') < (hall, seat) < (2, 'b1')", "A: gap lock"),
            ("Row 2", "what = 'y'"),
            ("End of the table", "A: gap lock"),
            ("5.", "gap lock in a unique index of users"),
        ],
    );
}

#[test]
fn equal_ids_in_two_tables_are_different_rows() {
    let statements = "A BEGIN; B BEGIN; A SELECT * FROM users; A DELETE FROM users WHERE id = 1; B UPDATE doctors SET ward = 'north'";
    let run = with_setup("postgresql", "serializable", &format!("{DOCTORS}; {USERS}"), statements);
    assert!(run.checks().invariant_violations().is_empty());
    let lines = board(&run).join("\n");
    let (doctors, users) = lines.split_once("belong to the table users").expect("a second table");
    assert!(doctors.contains("read by B (SIREAD)") && !users.contains("read by B"), "{lines}");
    assert!(users.contains("read by A (SIREAD)") && !doctors.contains("read by A"), "{lines}");
}

#[test]
fn a_long_table_shows_the_rows_that_the_script_uses() {
    let rows: Vec<_> = (1..=60).map(|id| format!("({id}, 0)")).collect();
    let setup = format!(
        "CREATE TABLE stock (id int PRIMARY KEY, amount int); INSERT INTO stock VALUES {}",
        rows.join(", ")
    );
    let statements =
        "A SELECT * FROM stock WHERE id = 41; A INSERT INTO stock VALUES (70, 1); A SELECT * FROM stock";
    let run = with_setup("postgresql", "default", &setup, statements);
    assert_shows(&run, &[("3.", "returns 61 rows, starting with (1, 0), ")]);
    let anchors = picture(&run, 1000.0, 480.0).anchors;
    assert!(["row-stock-41", "row-stock-70"].iter().all(|id| anchors.iter().any(|it| it.0 == *id)));
    assert!(drawing(&run).contains("more not shown"));
}

#[test]
fn the_board_names_the_level_that_the_transactions_use() {
    let begin = "A BEGIN ISOLATION LEVEL REPEATABLE READ";
    for (rest, level) in [("A COMMIT; A SELECT * FROM users", "Repeatable Read"), ("B BEGIN", "Mixed levels")]
    {
        let lines = board(&with_setup("postgresql", "serializable", USERS, &format!("{begin}; {rest}")));
        assert!(lines.iter().any(|line| line.contains("PostgreSQL") && line.contains(level)), "{lines:#?}");
    }
}

#[test]
fn an_empty_graph_leaves_its_room_to_the_rows() {
    let setup = format!("{DOCTORS}, ('Cy', 'east', true), ('Di', 'east', true), ('Ed', 'east', true)");
    let run = with_setup("postgresql", "default", &setup, "A BEGIN");
    let anchors = picture(&run, 1300.0, 440.0).anchors;
    assert_eq!(anchors.iter().filter(|(id, _)| id.starts_with("row-")).count(), 5);
}

#[test]
fn a_table_without_room_keeps_its_name_and_its_locks() {
    let table = |name| {
        format!(
            "CREATE TABLE {name} (id int PRIMARY KEY, a int, b int); INSERT INTO {name} VALUES (1, 0, 0), (2, 0, 0), (3, 0, 0);"
        )
    };
    let statements =
        "A BEGIN; A UPDATE one SET a = 1; A UPDATE two SET a = 1; B BEGIN; B UPDATE three SET a = 1";
    let run = with_setup("postgresql", "default", &["one", "two", "three"].map(table).concat(), statements);
    let drawing = drawing(&run);
    let (_, hidden) = drawing.split_once("Not shown:").expect("a list of tables");
    assert!(hidden.contains(">three<") && hidden.contains("locked by B"));
}

#[test]
fn narrow_cards_have_their_column_names_above_them() {
    let statements =
        "A BEGIN; A UPDATE doctors SET ward = 'the intensive care unit', on_call = false WHERE name = 'Ann'";
    let drawing = drawing(&with_setup("postgresql", "default", DOCTORS, statements));
    assert!(drawing.contains("values of ward, on_call") && !drawing.contains("on_call = true"));
}

#[test]
fn unusual_names_and_values_stay_text_and_stay_in_place() {
    let (table, long) = ("a_table_with_a_remarkably_long_name_that_goes_on_and_on", "W".repeat(90));
    let setup = format!(
        "CREATE TABLE {table} (k varchar(99) PRIMARY KEY, note text, v text, w text); {USERS};
        INSERT INTO {table} VALUES ('<b>&', '{{ $x }}', 'שלום', 'x'), ('{long}', '{long}', '\u{fdd0}x\u{202e}', '{long}')"
    );
    let statements = format!(
        "A BEGIN; A UPDATE {table} SET v = 'مرحبا', w = '{long}'; B DELETE FROM {table} WHERE k = '{long}'"
    );
    for product in ["postgresql", "mysql"] {
        let run = with_setup(product, "serializable", &setup, &statements);
        assert_shows(&run, &[("k = '<b>&' (note = '{ $x }')", "v = '\u{2068}שלום\u{2069}'")]);
        assert!(
            drawing(&run).contains("&lt;b&gt;&amp;") && !drawing(&run).contains(['\u{fdd0}', '\u{202e}'])
        );
        for (width, height) in
            [(320.0, 420.0), (390.0, 640.0), (700.0, 300.0), (1000.0, 480.0), (1400.0, 800.0)]
        {
            assert_eq!(picture(&run, width, height).problems(), [""; 0], "{product} at {width}");
        }
    }
}

#[test]
fn mysql_says_when_a_level_comes_too_late() {
    let statements = "A BEGIN; A SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE";
    let run = with_setup("mysql", "default", DOCTORS, statements);
    assert_shows(&run, &[("2.", "only to later transactions")]);
}

#[test]
fn a_phone_has_room_for_the_awaited_row() {
    let statements =
        "A BEGIN; A DELETE FROM doctors WHERE name = 'Bob'; B DELETE FROM doctors WHERE name = 'Bob'";
    let run = with_setup("postgresql", "default", &format!("{USERS}; {DOCTORS}"), statements);
    for height in (260..480).step_by(6) {
        let drawing = svg::group(&picture(&run, 390.0, f64::from(height)).board, &|_| String::new());
        assert_eq!(drawing.contains("Row versions"), drawing.contains("B waits<"), "{height}");
    }
}

#[test]
fn a_setup_that_runs_differently_from_a_real_server_opens_with_a_remark() {
    let setup =
        "CREATE TABLE a (b varchar(3) COLLATE utf8mb4_turkish_ci, c int, UNIQUE KEY u (b), UNIQUE KEY u (c));
        INSERT INTO a VALUES ('x', 7)";
    let run = with_setup("mysql", "default", setup, "A SELECT c FROM a WHERE b = 'X'");
    assert_shows(&run, &[("1.", "returns 7")]);
    let remark = netsplit_lab::run::script::remark(&run).unwrap();
    assert!(
        remark.contains("utf8mb4_turkish_ci is not simulated") && remark.contains("already in use"),
        "{remark}"
    );
}
