//! Tables of the user's own: their limits, their dumps, and the anomalies in them.

use netsplit_sql::Level::{ReadCommitted, RepeatableRead, Serializable};
use netsplit_sql::Product::{MySql, Postgres};
use netsplit_sql::anomaly::{self, Kind};
use netsplit_sql::*;

use crate::{failed, run};

pub const RECORDED: &str =
    concat!(include_str!("../cases/tables.jsonl"), include_str!("../cases/keys.jsonl"));

const STAFF: &str = "CREATE TABLE staff (name varchar(9) PRIMARY KEY, on_call boolean, pager int UNIQUE);
                     INSERT INTO staff VALUES ('Ida', true, 1), ('Max', true, 2)";

fn with_setup(product: Product, level: Level, setup: &str) -> Database {
    Database::restore(product, level, &Dump::from_script(product, setup).unwrap())
}

fn rows(db: &mut Database, sql: &str) -> String {
    let Event::Finished { result, .. } = db.execute(0, sql).remove(0) else { panic!("{sql} waits") };
    let text = |row: Vec<Value>| row.iter().map(Value::literal).collect::<Vec<_>>().join(" ");
    result.unwrap().rows().unwrap().into_iter().map(text).collect::<Vec<_>>().join(", ")
}

fn names(db: &Database) -> Vec<&str> {
    db.tables().into_iter().map(|table| db.table(table).name()).collect()
}

#[test]
fn what_would_change_a_wait_is_refused_by_name() {
    let unsupported = |feature: &str| Error::Unsupported { feature: feature.to_owned() };
    let mut db = with_setup(MySql, RepeatableRead, STAFF);
    for (sql, error) in [
        ("CREATE TABLE a (b text, KEY by_b (b(4)) USING BTREE)", unsupported("INDEX (b(…))")),
        ("CREATE TABLE a (b text, FULLTEXT KEY (b))", unsupported("FULLTEXT")),
        ("CREATE INDEX by_call ON staff (on_call DESC)", unsupported("INDEX (… DESC)")),
        ("CREATE INDEX by_call ON staff USING hash (on_call)", unsupported("USING")),
        ("CREATE TABLE a (b text REFERENCES staff ON DELETE SET DEFAULT)", unsupported("SET DEFAULT")),
        ("CREATE TABLE a (b text REFERENCES staff DEFERRABLE INITIALLY DEFERRED)", unsupported("DEFERRABLE")),
        ("CREATE TABLE a (b int REFERENCES staff (on_call))", Error::NoReferencedKey("staff".to_owned())),
        ("CREATE TABLE a (b int REFERENCES crew)", Error::UnknownTable("crew".to_owned())),
        ("CREATE TABLE a (b text REFERENCES staff) CHARSET=latin1", Error::MixedCollations),
        (
            "CREATE TABLE a (b int PRIMARY KEY REFERENCES staff (pager) ON UPDATE CASCADE)",
            Error::KeyChange("b".to_owned()),
        ),
        ("CREATE TABLE a (b int) ENGINE=MyISAM", unsupported("ENGINE=MyISAM")),
        ("CREATE TABLE a (b int UNIQUE DEFERRABLE)", unsupported("DEFERRABLE")),
        ("CREATE TABLE a (b uuid)", Error::UnknownType("uuid".to_owned())),
        ("ALTER TABLE staff ADD age int", unsupported("ALTER TABLE")),
        ("CREATE UNIQUE INDEX u ON staff (pager) WHERE on_call", unsupported("CREATE INDEX … WHERE")),
        ("SELECT * FROM staff, t", unsupported("JOIN")),
        ("DELETE FROM staff WHERE name = 'Ida' OR pager = 2", Error::IndexMerge),
        ("INSERT IGNORE INTO staff (name) VALUES (NULL)", unsupported("INSERT IGNORE (invalid value)")),
        (
            "UPDATE staff SET on_call = 0 WHERE name = 7",
            Error::TypeMismatch { found: "7".to_owned(), expected: "text" },
        ),
    ] {
        assert!(error.is_refusal());
        assert_eq!(db.execute(0, sql), [failed(0, error)], "{sql}");
    }
    run(&mut db, "B BEGIN; B DELETE FROM staff");
    assert_eq!(db.execute(0, "DROP TABLE staff"), [failed(0, Error::SchemaChangeInTransaction)]);
    let child = "CREATE TABLE a (b text REFERENCES staff)";
    assert_eq!(db.execute(0, child), [failed(0, Error::SchemaChangeInTransaction)]);
    assert_eq!(names(&db), ["staff"]);
}

#[test]
fn the_example_table_can_have_an_index_and_children() {
    let mut db = Database::new(MySql, RepeatableRead, &[(1, 10), (2, 20)]).unwrap();
    run(&mut db, "A CREATE TABLE c (id int REFERENCES t ON DELETE CASCADE); A INSERT INTO c VALUES (1), (2)");
    run(&mut db, "A CREATE INDEX by_value ON t (value); A DELETE FROM t WHERE value = 10");
    let mut db = Database::restore(MySql, RepeatableRead, &db.dump());
    assert_eq!(rows(&mut db, "SELECT * FROM c"), "2");
    let error = Error::MissingParent { table: "t".to_owned(), key: "id = 1".to_owned() };
    assert_eq!(db.execute(0, "INSERT INTO c VALUES (1)"), [failed(0, error)]);
}

#[test]
fn each_product_takes_the_other_s_spellings_of_keys_and_upserts() {
    let setup = "CREATE TABLE a (id int PRIMARY KEY, key varchar(3), n int, KEY (n), INDEX i USING BTREE (key));
                 ALTER TABLE a ADD INDEX (key, n), ADD CONSTRAINT FOREIGN KEY f (n) REFERENCES a (id) NOT DEFERRABLE;
                 INSERT INTO a VALUES (1, 'x', 1), (2, 'y', 1)";
    for (product, upsert) in [(Postgres, "DUPLICATE KEY UPDATE"), (MySql, "CONFLICT (id) DO UPDATE SET")] {
        let mut db = with_setup(product, ReadCommitted, setup);
        run(&mut db, &format!("A INSERT INTO a VALUES (1, 'z', 1) ON {upsert} n = n + 1"));
        assert_eq!(rows(&mut db, "SELECT key FROM a WHERE n = 2 FOR KEY SHARE"), "'x'");
    }
}

/// The error of a script's last statement, as its SQLSTATE and its number.
fn last_error(product: Product, script: &str) -> Option<(Option<&'static str>, Option<u16>)> {
    let (index, error) = Dump::from_script(product, script).err()?;
    assert_eq!(index + 1, split_statements(script).len(), "{script}: {error:?}");
    Some((error.sqlstate(product), error.code(product)))
}

#[test]
fn an_unknown_collation_matters_only_to_a_text_column_that_takes_it() {
    for (table, expected) in [
        ("(id int PRIMARY KEY) CHARSET=utf8 COLLATE=utf8_turkish_ci", None),
        ("(b text COLLATE utf8_bin) COLLATE=utf8_turkish_ci", None),
        ("(b text) COLLATE=utf8_turkish_ci", Some("utf8_turkish_ci")),
        ("(b text COLLATE utf8_danish_ci) COLLATE=utf8_bin", Some("utf8_danish_ci")),
    ] {
        assert_eq!(
            Statement::parse(&format!("CREATE TABLE a {table}")).unwrap().unknown_collation(),
            expected
        );
    }
}

#[test]
fn columns_with_different_collations_are_compared_in_one_of_them() {
    for (product, left, right, expected) in [
        (MySql, "", "COLLATE utf8mb4_bin", "1"),
        (MySql, "", "CHARACTER SET latin1", "1, 2, 3"),
        (MySql, "CHARACTER SET utf8", "CHARACTER SET latin1", "1, 2, 3"),
        (Postgres, "", r#"COLLATE "C""#, "1"),
    ] {
        let setup = format!(
            "CREATE TABLE a (id int, b text {left}, c text {right});
             INSERT INTO a VALUES (1, 'e', 'e'), (2, 'e', 'E'), (3, 'u', 'ü'), (4, 'y', 'ü')"
        );
        let mut db = with_setup(product, ReadCommitted, &setup);
        for condition in ["b = c", "c = b"] {
            assert_eq!(rows(&mut db, &format!("SELECT id FROM a WHERE {condition}")), expected, "{setup}");
        }
    }
}

#[test]
fn a_setup_keeps_its_rows_and_indexes_despite_a_tolerated_failure() {
    let setup = "CREATE TABLE a (b int, n int); CREATE UNIQUE INDEX u ON a (n); CREATE UNIQUE INDEX u ON a (b);
                 INSERT INTO a VALUES (1, 5); INSERT INTO a VALUES (1, 0) ON CONFLICT (b) DO UPDATE SET n = n + 1";
    let (dump, tolerated) = Dump::from_setup(Postgres, setup).unwrap();
    assert_eq!(tolerated, [(2, Error::IndexExists("u".into())), (4, Error::AmbiguousColumn("n".into()))]);
    assert_eq!(rows(&mut Database::restore(Postgres, ReadCommitted, &dump), "SELECT * FROM a"), "1 6");

    let padded = "CREATE TABLE a (b varchar(3) UNIQUE) CHARSET=utf8; INSERT INTO a VALUES ('x'), ('x ')";
    let (dump, tolerated) = Dump::from_setup(MySql, padded).unwrap();
    assert_eq!((dump.tables().next().unwrap().1.len(), tolerated.len()), (2, 1));
    assert!(Dump::from_setup(MySql, &format!("{padded}, ('x')")).is_err());
}

#[test]
fn a_taken_index_name_leaves_the_later_statements_valid() {
    let script = ["CREATE TABLE a (b int, c int, UNIQUE KEY u (b), UNIQUE KEY u (c))", "SELECT b FROM a"];
    assert_eq!(Dump::default().check_names(MySql, &script.map(|sql| Statement::parse(sql).unwrap())), Ok(()));
}

#[test]
fn a_collation_or_the_nearest_simulated_one_decides_which_texts_are_equal() {
    for (product, collation, count) in [
        (MySql, "utf8mb4_turkish_ci", "3"),
        (MySql, "utf8mb4_cs_0900_ai_ci", "3"),
        (MySql, "utf8mb4_uca1400_polish_as_ci", "2"),
        (MySql, "utf8mb4_tr_0900_as_cs", "1"),
        (MySql, "utf8mb4_nopad_bin", "1"),
        (Postgres, r#""sv_SE""#, "1"),
        (MySql, "utf8mb4_uca1400_ai_ci", "3"),
        (MySql, "utf8mb4_uca1400_as_ci", "2"),
        (MySql, "utf8mb4_uca1400_as_cs", "1"),
        (Postgres, r#"pg_catalog."default""#, "1"),
        (Postgres, r#""en_US.utf8""#, "1"),
    ] {
        let setup =
            format!("CREATE TABLE a (b text COLLATE {collation}); INSERT INTO a VALUES ('e'), ('E'), ('é')");
        let mut db = with_setup(product, ReadCommitted, &setup);
        assert_eq!(rows(&mut db, "SELECT count(*) FROM a WHERE b = 'e'"), count, "{collation}");
    }
}

#[test]
fn the_indexes_that_workbench_and_pgadmin_write_are_accepted() {
    let workbench =
        "CREATE TABLE a (s varchar(9), INDEX (s ASC) VISIBLE, UNIQUE INDEX u (s ASC) COMMENT 'x' VISIBLE)";
    assert_eq!(last_error(MySql, workbench), None);
    let pgadmin = "CREATE TABLE a (b int) TABLESPACE pg_default;
                   CREATE INDEX i ON public.a USING btree (b ASC NULLS LAST) TABLESPACE pg_default";
    assert_eq!(last_error(Postgres, pgadmin), None);
}

#[test]
fn postgres_scans_a_descending_index_in_its_order() {
    for kind in ["INDEX", "UNIQUE INDEX"] {
        let setup = format!(
            "CREATE TABLE a (id int, b int, c int); CREATE {kind} i ON a (b, c DESC);
             INSERT INTO a VALUES (1, 1, 2), (2, 1, 3), (3, 1, 1), (4, 2, 5)"
        );
        let mut db = with_setup(Postgres, ReadCommitted, &setup);
        for (tail, expected) in [
            ("WHERE b = 1 LIMIT 1", "2"),
            ("WHERE b = 1 ORDER BY c LIMIT 1", "3"),
            ("WHERE b = 1 ORDER BY c DESC LIMIT 1", "2"),
            ("ORDER BY b, c DESC LIMIT 2", "2, 1"),
            ("ORDER BY b, c LIMIT 2", "3, 1"),
            ("ORDER BY b DESC, c LIMIT 2", "4, 3"),
        ] {
            assert_eq!(
                rows(&mut db, &format!("SELECT id FROM a {tail} FOR UPDATE")),
                expected,
                "{kind} {tail}"
            );
        }
        assert_eq!(rows(&mut db, "SELECT min(c), max(c) FROM a WHERE b = 1"), "1 3");
    }
}

#[test]
fn not_valid_spares_only_the_existing_rows() {
    let setup =
        "CREATE TABLE c (p int); INSERT INTO c VALUES (9); ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES t";
    let violation = Some((Some("23503"), None));
    assert_eq!(last_error(Postgres, setup), violation);
    let script =
        format!("{setup} NOT VALID; CREATE INDEX ON c (p); UPDATE c SET p = 9; INSERT INTO c VALUES (9)");
    assert_eq!(last_error(Postgres, &script), violation);
}

#[test]
fn an_index_needs_a_free_name() {
    let setup = "CREATE TABLE a (n int, KEY k (n)); INSERT INTO a VALUES (1), (1); CREATE INDEX i ON a (n);
                 CREATE TABLE b (n int, KEY k (n))";
    for (product, taken) in [(Postgres, (Some("42P07"), None)), (MySql, (Some("42000"), Some(1061)))] {
        for (sql, fails) in [
            ("CREATE INDEX I ON a (n)", true),
            ("CREATE INDEX k ON a (n)", true),
            ("ALTER TABLE a ADD CONSTRAINT i UNIQUE (n)", true),
            ("CREATE INDEX i ON b (n)", product == Postgres),
            ("CREATE INDEX a ON b (n)", product == Postgres),
            ("DROP TABLE a; CREATE INDEX i ON b (n)", false),
        ] {
            assert_eq!(last_error(product, &format!("{setup}; {sql}")), fails.then_some(taken), "{sql}");
        }
        let skipped = format!("{setup}; CREATE UNIQUE INDEX IF NOT EXISTS i ON a (n)");
        assert_eq!(Dump::from_script(product, &skipped).unwrap(), Dump::from_script(product, setup).unwrap());
    }
}

#[test]
fn a_foreign_key_on_mysql_needs_the_integer_type_of_its_parent() {
    for (parent, child, fails) in [
        ("int", "bigint", true),
        ("int unsigned", "int", true),
        ("int", "decimal(5)", true),
        ("int(11)", "integer", false),
        ("serial", "bigint unsigned", false),
        ("varchar(5)", "varchar(9)", false),
    ] {
        let script =
            format!("CREATE TABLE p (id {parent} PRIMARY KEY); CREATE TABLE c (p {child} REFERENCES p (id))");
        assert_eq!(last_error(MySql, &script), fails.then_some((Some("HY000"), Some(3780))), "{script}");
    }
    assert_eq!(last_error(Postgres, "CREATE TABLE c (p bigint REFERENCES t)"), None);
}

#[test]
fn an_insert_can_select_constants() {
    let mut db =
        with_setup(MySql, RepeatableRead, &format!("{STAFF}; INSERT INTO staff SELECT 'Zoe', false, 1 + 2"));
    assert_eq!(rows(&mut db, "SELECT name FROM staff WHERE pager = 3"), "'Zoe'");
    for tail in ["FROM t", "WHERE false"] {
        let error = Error::Unsupported { feature: "INSERT … SELECT".to_owned() };
        assert_eq!(db.execute(0, &format!("INSERT INTO t SELECT 1, 2 {tail}")), [failed(0, error)]);
    }
}

#[test]
fn input_beyond_the_limits_is_refused() {
    let list =
        |count: usize, item: &dyn Fn(usize) -> String| (0..count).map(item).collect::<Vec<_>>().join(",");
    let tables = list(MAX_TABLES + 1, &|it| format!("CREATE TABLE t{it} (a int);")).replace(',', "");
    let values = list(20, &|it| it.to_string());
    for (script, expected) in [
        (tables, (MAX_TABLES, Error::TooManyTables)),
        (
            format!("CREATE TABLE a ({})", list(MAX_COLUMNS + 1, &|it| format!("c{it} int"))),
            (0, Error::TableTooWide),
        ),
        (
            format!(
                "CREATE TABLE a (id serial); INSERT INTO a VALUES {}",
                list(MAX_ROWS + 1, &|_| "(DEFAULT)".into())
            ),
            (1, Error::TableFull),
        ),
        (format!("SELECT '{}' FROM t", "x".repeat(MAX_STATEMENT_CHARS)), (0, Error::TooComplex)),
        (
            format!(
                "CREATE TABLE a (x int, y int, z int, PRIMARY KEY (x, y, z));
                 DELETE FROM a WHERE x IN ({values}) AND y IN ({values}) AND z IN ({values})"
            ),
            (1, Error::TooComplex),
        ),
    ] {
        assert_eq!(Dump::from_script(MySql, &script), Err(expected));
    }
}

#[test]
fn the_example_table_makes_way() {
    let mut db = Database::new(Postgres, ReadCommitted, &[(1, 5)]).unwrap();
    run(&mut db, "A CREATE TABLE own (a int)");
    assert_eq!(names(&db), ["own"]);
    assert_eq!(rows(&mut db, "SELECT value FROM test"), "5");
    assert_eq!(names(&db), ["t", "own"]);
    run(&mut db, "A CREATE TABLE T (b text); A INSERT INTO t VALUES ('it''s; -- text')");
    assert_eq!(names(&db), ["own", "T"]);
    assert_eq!(rows(&mut db, "SELECT * FROM t"), "'it''s; -- text'");
}

#[test]
fn a_dump_has_only_what_is_committed_and_continues_the_generated_ids() {
    for product in [Postgres, MySql] {
        let setup = "CREATE TABLE log (id serial, at timestamp DEFAULT now()); INSERT INTO log VALUES (), ()";
        let mut db = with_setup(product, ReadCommitted, setup);
        run(&mut db, "A DELETE FROM log WHERE id = 2");
        let dump = db.dump();
        run(&mut db, "B BEGIN; B INSERT INTO log DEFAULT VALUES");
        assert_eq!(db.dump(), dump);
        let mut db = Database::restore(product, ReadCommitted, &dump);
        run(&mut db, "A INSERT INTO log DEFAULT VALUES");
        assert_eq!(rows(&mut db, "SELECT id FROM log ORDER BY at DESC"), "3, 1");
    }
}

#[test]
fn names_are_checked_against_the_tables_at_that_point() {
    let dump = Dump::from_script(Postgres, STAFF).unwrap();
    let check = |script: &str| {
        let statements: Vec<_> =
            split_statements(script).into_iter().map(|it| Statement::parse(it).unwrap()).collect();
        dump.check_names(Postgres, &statements)
            .map_err(|(index, error, names)| (index, error, names.join(" ")))
    };
    assert_eq!(check("CREATE TABLE a (b int); SELECT b FROM a; CREATE TABLE a (c int)"), Ok(()));
    assert_eq!(
        check("BEGIN; SELECT oncall FROM staff"),
        Err((1, Error::UnknownColumn("oncall".to_owned()), "name on_call pager".to_owned()))
    );
    assert_eq!(
        check("CREATE TABLE a (b int); DROP TABLE staff; DELETE FROM staff"),
        Err((2, Error::UnknownTable("staff".to_owned()), "a".to_owned()))
    );
}

#[test]
fn a_lock_names_its_index_and_its_key() {
    let mut db = with_setup(MySql, RepeatableRead, STAFF);
    run(
        &mut db,
        "A BEGIN; A DELETE FROM staff WHERE pager = 5; B INSERT INTO staff VALUES ('Eve', false, 3)",
    );
    let Wait { index, target: LockTarget::Gap { after: Some(id), before: None }, .. } = db.wait(1).unwrap()
    else {
        panic!("B does not wait for the last gap")
    };
    assert_eq!(db.key(index, id), [("pager", &Value::Integer(2))]);
}

#[test]
fn an_anomaly_depends_on_the_columns_and_rows_that_a_query_used() {
    let (query, change) = ("A SELECT pager FROM staff", "B UPDATE staff SET pager = 7 WHERE name = 'Max'");
    let first = "A SELECT * FROM staff ORDER BY name LIMIT 1";
    for (steps, expected) in [
        ([query, change, query], Some(Kind::NonRepeatableRead)),
        ([query, "B UPDATE staff SET on_call = false", query], None),
        ([query, change, "A UPDATE staff SET pager = 3 WHERE name = 'Max'"], Some(Kind::LostUpdate)),
        (
            [
                query,
                change,
                "A INSERT INTO staff VALUES ('Max', true, 3) ON CONFLICT (name) DO UPDATE SET pager = 3",
            ],
            Some(Kind::LostUpdate),
        ),
        ([query, change, "A UPDATE staff SET on_call = false WHERE name = 'Max'"], Some(Kind::ReadSkew)),
        ([first, change, first], None),
        ([first, "B INSERT INTO staff (name) VALUES ('Ada')", first], Some(Kind::Phantom)),
    ] {
        for product in [Postgres, MySql] {
            let mut db = with_setup(product, ReadCommitted, STAFF);
            run(&mut db, &format!("A BEGIN; {}; A COMMIT", steps.join(";")));
            let kinds: Vec<_> = anomaly::find(&db).iter().map(|it| it.kind).collect();
            assert_eq!(kinds, Vec::from_iter(expected), "{product:?} {steps:?}");
        }
    }
}

#[test]
fn rows_of_different_tables_are_different_rows() {
    let setup =
        "CREATE TABLE a (n int); CREATE TABLE b (n int); INSERT INTO a VALUES (1); INSERT INTO b VALUES (1)";
    for (level, tables, count) in
        [(RepeatableRead, "ba", 1), (RepeatableRead, "ab", 0), (Serializable, "ba", 0)]
    {
        let mut db = with_setup(Postgres, level, setup);
        let (first, second) = tables.split_at(1);
        let script = format!(
            "A BEGIN; B BEGIN; A SELECT * FROM a; B SELECT * FROM b;
             A UPDATE {first} SET n = 2; B UPDATE {second} SET n = 2; A COMMIT; B COMMIT"
        );
        run(&mut db, &script);
        assert_eq!(anomaly::find(&db).len(), count, "{level:?} {tables}");
    }
}

/// Runs the recorded scripts at every level. A blocked session's statements are refused, which gives further schedules.
#[test]
fn recorded_scripts_show_only_the_anomalies_that_their_level_allows() {
    let mut found = 0;
    for line in RECORDED
        .lines()
        .filter(|line| ["\"tables_", "\"indexes_", "\"foreign-keys_"].iter().any(|it| line.contains(it)))
    {
        let case: serde_json::Value = serde_json::from_str(line).unwrap();
        let setup: Vec<String> = serde_json::from_value(case["setup"].clone()).unwrap();
        for (product, level) in
            [Postgres, MySql].into_iter().flat_map(|it| Level::ALL.map(|level| (it, level)))
        {
            let mut db = with_setup(product, level, &setup.join(";"));
            for step in case["steps"].as_array().unwrap() {
                run(
                    &mut db,
                    &format!("{} {}", step["session"].as_str().unwrap(), step["sql"].as_str().unwrap()),
                );
                db.check_deadlocks();
            }
            for anomaly in anomaly::find(&db) {
                found += 1;
                assert!(anomaly.kind.is_allowed(product, level), "{product:?} {level:?} {line}");
            }
        }
    }
    assert!(found > 10, "{found}");
}
