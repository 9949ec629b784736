//! Reads recordings in the format of docs/sql/recording.md, and compares them with the simulation.

use netsplit_sql::{
    Database, Dump, Error, Event, Level, MAX_ROWS, MAX_SESSIONS, Product, Reply, Statement, StatementKind,
};
use serde_json::{Value, from_value, json};

#[derive(Debug, Default)]
pub struct Report {
    pub passed: usize,
    /// One text for each case that differs or is malformed. It starts with the line number.
    pub failures: Vec<String>,
}

pub fn replay(text: &str) -> Result<Report, String> {
    if serde_json::from_str::<Vec<Value>>(text).is_ok() {
        return Err("the file is a JSON array, but must have one case per line (try jq -c '.[]')".to_owned());
    }
    let mut report = Report::default();
    let lines = text.lines().flat_map(|line| line.split('\r')).zip(1..);
    for (line, number) in lines.filter(|(line, _)| !line.trim().is_empty()) {
        match Case::parse(line).map_err(|reason| format!("malformed case: {reason}")).and_then(Case::check) {
            Ok(()) => report.passed += 1,
            Err(failure) => report.failures.push(format!("{number}: {failure}")),
        }
    }
    if report.passed + report.failures.len() == 0 {
        Err("the file has no cases".to_owned())
    } else {
        Ok(report)
    }
}

struct Case {
    title: String,
    database: Database,
    steps: Vec<Step>,
    /// The example table's rows, or an object with the rows of each table.
    final_rows: Value,
}

struct Step {
    number: u64,
    session: usize,
    sql: String,
    title: String,
    /// All fields of the step that describe its outcome.
    recorded: Value,
}

fn text<'a>(object: &'a Value, key: &str) -> Result<&'a str, String> {
    object[key].as_str().ok_or_else(|| format!("`{key}` must be a string"))
}

fn table(case: &Value, key: &str) -> Result<Vec<(i32, i32)>, String> {
    from_value(case[key].clone())
        .map_err(|_| format!("`{key}` must be a list of [id, value] pairs of 32-bit integers"))
}

/// Puts a list of rows in a fixed order.
fn sorted(rows: &Value) -> Option<Value> {
    let mut rows: Vec<Vec<Value>> = from_value(rows.clone()).ok()?;
    rows.sort_by_cached_key(|row| json!(row).to_string());
    Some(json!(rows))
}

fn describe_rows(rows: &[impl AsRef<[netsplit_sql::Value]>]) -> Value {
    let cell = |cell: &netsplit_sql::Value| match cell {
        netsplit_sql::Value::Null => Value::Null,
        netsplit_sql::Value::Boolean(truth) => json!(truth),
        _ => cell.to_string().parse::<i64>().map_or_else(|_| json!(cell.to_string()), Value::from),
    };
    let rows = rows.iter().map(|row| row.as_ref().iter().map(cell).collect::<Value>()).collect();
    sorted(&rows).unwrap_or_default()
}

/// The tables at the start of a case, and the recorded rows at its end.
fn tables(case: &Value, product: Product) -> Result<(Dump, Value), String> {
    if case["setup"].is_null() {
        let dump = Dump::example(&table(case, "initial")?)
            .map_err(|_| format!("`initial` must have at most {MAX_ROWS} rows, with distinct ids"))?;
        return Ok((dump, sorted(&json!(table(case, "final")?)).unwrap_or_default()));
    }
    let setup: Vec<String> =
        from_value(case["setup"].clone()).map_err(|_| "`setup` must be a list of strings")?;
    let dump = Dump::from_script(product, &setup.join("\n;"))
        .map_err(|(index, error)| format!("statement {} of `setup` fails with {error:?}", index + 1))?;
    let sort = |(name, rows): (&String, &Value)| Some((name.to_lowercase(), sorted(rows)?));
    let tables = case["final"].as_object().and_then(|tables| tables.iter().map(sort).collect());
    Ok((dump, Value::Object(tables.ok_or("`final` must be an object with the rows of each table")?)))
}

impl Step {
    fn parse<'a>(step: &'a Value, sessions: &mut Vec<&'a str>) -> Result<Self, String> {
        let mut recorded = step.as_object().ok_or("it must be an object")?.clone();
        recorded.retain(|key, value| match key.as_str() {
            "n" | "session" | "sql" => false,
            "changed" if *value == step["count"] => false,
            "rolled_back" if *value == false => false,
            _ => !value.is_null(),
        });
        if let Some(rows) = recorded.get_mut("rows") {
            *rows = sorted(rows).ok_or("`rows` must be a list of lists")?;
        }
        let number = step["n"].as_u64().ok_or("`n` must be a whole number")?;
        let (name, sql) = (text(step, "session")?, text(step, "sql")?.to_owned());
        let session = sessions.iter().position(|&other| other == name).unwrap_or_else(|| {
            sessions.push(name);
            sessions.len() - 1
        });
        if session >= MAX_SESSIONS {
            return Err(format!("a case can have at most {MAX_SESSIONS} sessions"));
        }
        Ok(Self {
            number,
            session,
            title: format!("step {number}, {name}: {sql}"),
            sql,
            recorded: recorded.into(),
        })
    }
}

impl Case {
    fn parse(line: &str) -> Result<Self, String> {
        let case: Value = serde_json::from_str(line).map_err(|error| {
            let hint = if error.is_eof() { " (the case is truncated, or spans several lines)" } else { "" };
            format!("invalid JSON at column {}{hint}", error.column())
        })?;
        case.as_object().ok_or("the line must be a JSON object")?;
        let (server, level) = (text(&case, "server")?, text(&case, "level")?);
        let title = format!("{} ({server}, {level})", case["name"].as_str().unwrap_or("unnamed"));
        let product = match &*server.to_ascii_lowercase() {
            "postgresql" => Product::Postgres,
            "mysql" => Product::MySql,
            _ => return Err(format!("unknown server {server:?} (accepted: postgresql, mysql)")),
        };
        let Some(level) = Level::ALL.into_iter().find(|known| known.name().eq_ignore_ascii_case(level))
        else {
            return Err(format!(
                "unknown level {level:?} (accepted: {})",
                Level::ALL.map(Level::name).join(", ")
            ));
        };
        let (dump, final_rows) = tables(&case, product)?;
        let database = Database::restore(product, level, &dump);
        let steps = case["steps"]
            .as_array()
            .filter(|steps| !steps.is_empty())
            .ok_or("`steps` must be a list of at least one step")?;
        let mut sessions = Vec::new();
        let parse = |(step, number)| {
            Step::parse(step, &mut sessions).map_err(|reason| format!("step {number}: {reason}"))
        };
        let steps = steps.iter().zip(1..).map(parse).collect::<Result<_, _>>()?;
        Ok(Self { title, database, steps, final_rows })
    }

    /// The outcome of each step, in the format of a recording.
    fn simulate(&mut self) -> Vec<Value> {
        let mut outcomes = vec![json!("still blocked at the end"); self.steps.len()];
        let mut running = [0; MAX_SESSIONS];
        for (index, step) in self.steps.iter().enumerate() {
            if self.database.wait(step.session).is_some() {
                outcomes[index] = json!("not sent, because the session is blocked");
                continue;
            }
            running[step.session] = index;
            for event in
                [self.database.execute(step.session, &step.sql), self.database.check_deadlocks()].concat()
            {
                let Event::Finished { session, result } = event else { continue };
                let sent = running[session];
                outcomes[sent] = match result {
                    Ok(reply) => describe_reply(&reply, &self.steps[sent].sql, self.database.product()),
                    Err(error) => describe_error(&error, self.database.product()),
                };
                if sent != index {
                    outcomes[sent]["blocked_until"] = json!(step.number);
                }
            }
        }
        outcomes
    }

    fn check(mut self) -> Result<(), String> {
        let mut differences = String::new();
        let mut compare = |title: &str, recorded: &Value, simulated: &Value| {
            if recorded != simulated {
                differences += &format!("\n  {title}\n    recorded:  {recorded}\n    simulated: {simulated}");
            }
        };
        for (outcome, step) in self.simulate().iter().zip(&self.steps) {
            compare(&step.title, &step.recorded, outcome);
        }
        let dump = self.database.dump();
        let tables: Value =
            dump.tables().map(|(it, rows)| (it.name().to_lowercase(), describe_rows(rows))).collect();
        compare(
            "final table",
            &self.final_rows,
            if self.final_rows.is_object() { &tables } else { &tables["t"] },
        );
        if differences.is_empty() { Ok(()) } else { Err(self.title + &differences) }
    }
}

fn describe_reply(reply: &Reply, sql: &str, product: Product) -> Value {
    let is_commit = || Statement::parse(sql).is_ok_and(|statement| statement.kind() == StatementKind::Commit);
    match (reply, reply.rows(), reply.count(product)) {
        (_, Some(rows), _) => json!({ "rows": describe_rows(&rows) }),
        (Reply::Affected { count, changed }, ..) if changed < count => {
            json!({ "count": count, "changed": changed })
        }
        (.., Some(count)) => json!({ "count": count }),
        (Reply::RolledBack, ..) if is_commit() => json!({ "rolled_back": true }),
        _ => json!({}),
    }
}

fn describe_error(error: &Error, product: Product) -> Value {
    let Some(sqlstate) = error.sqlstate(product) else { return json!({ "refused": format!("{error:?}") }) };
    let reason = match (error, error.code(product)) {
        (_, Some(code)) => return json!({ "error": sqlstate, "code": code }),
        (Error::ConcurrentUpdate, _) => "concurrent update",
        (Error::ConcurrentDelete, _) => "concurrent delete",
        (Error::ReadWriteDependencies, _) => "read/write dependencies",
        _ => return json!({ "error": sqlstate }),
    };
    json!({ "error": sqlstate, "reason": reason })
}
