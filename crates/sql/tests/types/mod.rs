//! The types that a foreign key can join, and comparisons with `char`. PostgreSQL 15 and MySQL 9.6 gave these results.

use netsplit_sql::Level::ReadCommitted;
use netsplit_sql::Product::{MySql, Postgres};
use netsplit_sql::{Database, Dump, Error, Product};

/// Returns the SQLSTATE of the first statement that fails.
fn failure(product: Product, script: &str) -> Option<&'static str> {
    let (_, error) = Dump::from_script(product, script).err()?;
    Some(error.sqlstate(product).unwrap_or_else(|| panic!("{script}: {error:?}")))
}

fn family(parent: &str, child: &str) -> String {
    format!("CREATE TABLE p (id {parent} UNIQUE); CREATE TABLE c (id {child} REFERENCES p (id))")
}

#[test]
fn a_foreign_key_joins_the_types_that_the_product_accepts() {
    let types = ["int", "numeric(5, 1)", "float", "varchar(4)", "char(4)", "date", "timestamp"];
    // A row is a parent, and has an `x` for each child that it accepts.
    let postgres = ["x......", "xx.....", "xxx....", "...xx..", "...xx..", ".....xx", ".....xx"];
    let mysql = ["x......", ".x....?", "..x....", "...xx..", "...xx..", ".....x.", ".?....x"];
    for (product, rows, code) in [(Postgres, postgres, "42804"), (MySql, mysql, "HY000")] {
        for (parent, row) in types.iter().zip(rows) {
            for (child, mark) in types.iter().zip(row.chars()) {
                let script = family(parent, child);
                if mark == '?' {
                    // InnoDB accepts these and compares their bytes, which is not simulated.
                    assert!(Dump::from_script(product, &script).unwrap_err().1.is_refusal(), "{script}");
                } else {
                    assert_eq!(failure(product, &script), (mark == '.').then_some(code), "{script}");
                }
            }
        }
    }
}

#[test]
fn a_setup_tolerates_a_key_between_different_numbers() {
    let setup = family("int", "numeric(5, 1)") + "; INSERT INTO p VALUES (1); INSERT INTO c VALUES (1)";
    let (dump, tolerated) = Dump::from_setup(Postgres, &setup).unwrap();
    assert_eq!(tolerated, [(1, Error::IncompatibleForeignKey("id".into()))]);
    assert_eq!(Database::restore(Postgres, ReadCommitted, &dump).dump(), dump);
    assert!(Dump::from_setup(Postgres, &family("int", "text")).is_err());
}

#[test]
fn on_postgres_the_type_of_the_parent_decides_whether_trailing_spaces_count() {
    for (parent, key, child, value, matches) in [
        ("char(4)", "ab", "varchar(4)", "ab ", true),
        ("char(4)", "ab ", "text", "ab  ", true),
        ("varchar(4)", "ab", "char(4)", "ab ", true),
        ("varchar(4)", "ab ", "char(4)", "ab ", false),
        ("text", "ab", "varchar(4)", "ab ", false),
    ] {
        let tables = format!(
            "CREATE TABLE p (id {parent} UNIQUE); CREATE TABLE c (id {child}); CREATE INDEX i ON c (id);
             INSERT INTO p VALUES ('{key}')"
        );
        let link = "ALTER TABLE c ADD FOREIGN KEY (id) REFERENCES p (id)";
        let insert = format!("INSERT INTO c VALUES ('{value}')");
        for script in [format!("{tables}; {link}; {insert}"), format!("{tables}; {insert}; {link}")] {
            assert_eq!(failure(Postgres, &script), (!matches).then_some("23503"), "{script}");
            assert_eq!(failure(Postgres, &format!("{script}; DELETE FROM p")), Some("23503"), "{script}");
        }
    }
}

#[test]
fn a_char_ignores_trailing_spaces_unless_it_meets_a_text() {
    for (product, condition, holds) in [
        (Postgres, "c = 'ab  ' AND 'ab ' = c AND c IN ('ab ', 'x') AND c BETWEEN 'ab ' AND 'ab '", true),
        (Postgres, "c = v AND v = c AND coalesce(c, t) = 'ab '", true),
        (Postgres, "c < v OR c = t OR t = c OR v = 'ab' OR coalesce(v, c) = 'ab'", false),
        (MySql, "c = 'ab'", true),
        (MySql, "c = v OR c = 'ab '", false),
    ] {
        let script = format!(
            "CREATE TABLE a (c char(4) PRIMARY KEY, v varchar(4), t text);
             INSERT INTO a VALUES ('ab', 'ab ', 'ab '); DELETE FROM a WHERE {condition}"
        );
        let dump = Dump::from_script(product, &script).unwrap();
        assert_eq!(dump.tables().all(|(_, rows)| rows.is_empty()), holds, "{condition}");
    }
}

#[test]
fn spaces_beyond_the_length_of_a_varchar_are_dropped() {
    for product in [Postgres, MySql] {
        let script = |text| format!("CREATE TABLE a (v varchar(4)); INSERT INTO a VALUES ('{text}')");
        assert_eq!(
            Dump::from_script(product, &script("abc   ")),
            Dump::from_script(product, &script("abc "))
        );
        assert_eq!(failure(product, &script("abcd e")), Some("22001"));
    }
}
