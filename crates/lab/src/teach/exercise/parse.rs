//! Parses and validates an exercise file.

use netsplit_protocols::systems::maelstrom::Service;
use netsplit_scenario::{Code, Fault, ProblemMessage, Problems, json, limits, to_value};
use serde_json::{Map, Value, json};

use super::field::Field;
use super::{Exercise, Goal, Mark, Measure, Run};
use crate::catalog::declarations::catalog;
use crate::i18n::text::translate;
use crate::run::code::{TestPlan, Workload};

/// The field that marks a file as an exercise. Its value is the version of the format.
const VERSION_FIELD: &str = "exercise";
const VERSION: u64 = 1;
/// The most entries in any list of an exercise.
pub(super) const MAX_ITEMS: usize = 32;

/// Whether `text` is meant to be an exercise, although it may be an invalid one.
pub fn is_exercise(text: &str) -> bool {
    parse_json(text).is_ok_and(|document| document.get(VERSION_FIELD).is_some())
}

pub(super) fn parse_json(text: &str) -> Result<Value, Problems> {
    match json::parse(text) {
        Ok(document) if text.len() <= limits::DOCUMENT_BYTES => Ok(document),
        // The reader of scenarios rejects the same texts, and explains common causes such as curly quotes.
        _ => Err(netsplit_scenario::read(text, catalog()).err().unwrap_or_default()),
    }
}

impl Exercise {
    /// Parses a self-contained exercise. The JSON may contain comments and trailing commas.
    ///
    /// # Errors
    /// Returns what is wrong with the first invalid field.
    pub fn parse(text: &str) -> Result<Self, Problems> {
        read_exercise(&Field::root(&parse_json(text)?))
    }
}

pub(super) fn read_exercise(document: &Field) -> Result<Exercise, Problems> {
    check_version(&document.get(VERSION_FIELD))?;
    document.expect_fields(&[
        VERSION_FIELD,
        "id",
        "title",
        "summary",
        "instructions",
        "starter",
        "hints",
        "services",
        "test",
        "runs",
        "goals",
    ])?;
    let texts = |name, min| -> Result<Vec<String>, Problems> {
        document.get(name).items(min..=MAX_ITEMS)?.iter().map(Field::text).collect()
    };
    let service = |field: &Field| field.choice(&Service::ALL_NAMES).and_then(|_| field.string());
    let mut exercise = Exercise {
        id: document.get("id").id()?,
        title: document.get("title").text()?,
        summary: document.get("summary").optional(Field::text)?.unwrap_or_default(),
        instructions: texts("instructions", 1)?,
        starter: read_starter(&document.get("starter"))?,
        hints: texts("hints", 0)?,
        services: document
            .get("services")
            .items(0..=MAX_ITEMS)?
            .iter()
            .map(service)
            .collect::<Result<_, _>>()?,
        runs: Vec::new(),
        goals: Vec::new(),
    };

    let run_fields = items_with_unique_ids(&document.get("runs"))?;
    for run in &run_fields {
        exercise.runs.extend(read_runs(run, &document.get("test"))?);
    }
    for goal in items_with_unique_ids(&document.get("goals"))? {
        exercise.goals.push(read_goal(&goal, &exercise.runs)?);
    }
    for run in &run_fields {
        let mut used_runs = exercise.goals.iter().flat_map(|goal| &goal.runs);
        if !used_runs.any(|index| run.value["id"] == exercise.runs[*index].id) {
            return Err(run.broken_rule("conflict", "exercise-problem-unused-run"));
        }
    }
    Ok(exercise)
}

fn check_version(field: &Field) -> Result<(), Problems> {
    match field.whole_number() {
        Some(VERSION) => Ok(()),
        Some(version) if version > VERSION => {
            let args = [("version", &*version.to_string()), ("here", &*VERSION.to_string())];
            let mut problems =
                field.problem("newer", ProblemMessage::new("problem-newer-version", &args), "");
            problems.list[0].newer = true;
            Err(problems)
        }
        _ => Err(field.invalid(&format!("{VERSION}, the version of the exercise format"))),
    }
}

fn read_starter(field: &Field) -> Result<String, Problems> {
    if field.get("file").is_present() {
        return Err(field.broken_rule("wrong_type", "exercise-problem-starter-file"));
    }
    let source = field.string()?;
    if source.ends_with(".js") && !source.contains(char::is_whitespace) {
        return Err(field.invalid(&format!("source code, or {}", json!({ "file": source }))));
    }
    Ok(source)
}

fn items_with_unique_ids<'a>(list: &Field<'a>) -> Result<Vec<Field<'a>>, Problems> {
    let items = list.items(1..=MAX_ITEMS)?;
    for (index, item) in items.iter().enumerate() {
        let id = item.get("id");
        if id.is_present() && items[..index].iter().any(|earlier| earlier.value["id"] == *id.value) {
            return Err(id.broken_rule("duplicate", "exercise-problem-duplicate"));
        }
    }
    Ok(items)
}

/// Reads an entry of `runs`, and returns a run for each of its seeds.
fn read_runs(field: &Field, shared_test: &Field) -> Result<Vec<Run>, Problems> {
    field.expect_fields(&["id", "title", "seeds", "test", "faults", "fresh_offsets"])?;
    let id = field.get("id").id()?;
    let title = field.get("title").optional(Field::text)?.unwrap_or_else(|| id.clone());
    let plan = read_plan(shared_test, &field.get("test"))?;
    let faults = read_faults(field, &title, &plan)?;
    let read_flag = |flag: &Field| flag.value.as_bool().ok_or_else(|| flag.invalid("true or false"));
    let fresh_offsets = field.get("fresh_offsets").optional(read_flag)?.unwrap_or_default();
    let with_seed = |seed: &Field| {
        let mut plan = plan.clone();
        plan.seed = seed.whole_number().ok_or_else(|| seed.invalid("a whole number"))?;
        Ok(Run {
            id: id.clone(),
            title: title.clone(),
            seed: plan.seed,
            plan,
            faults: faults.clone(),
            fresh_offsets,
        })
    };
    field.get("seeds").items(1..=MAX_ITEMS)?.iter().map(with_seed).collect()
}

/// Combines the exercise's `test` with a run's overrides.
fn read_plan(shared: &Field, overrides: &Field) -> Result<TestPlan, Problems> {
    let mut entries = shared.entries()?;
    entries.extend(overrides.optional(Field::entries)?.unwrap_or_default());
    if overrides.get("workload").is_present() {
        return Err(overrides.get("workload").broken_rule("conflict", "exercise-problem-workload"));
    }
    let names: Vec<&str> = Workload::ALL.iter().map(|workload| workload.name()).collect();
    let workload = Workload::ALL[shared.get("workload").choice(&names)?];

    // Serde's errors have no path, so the settings are added one at a time to find the invalid one.
    let mut settings = Map::from_iter([("workload".to_owned(), workload.name().into())]);
    let mut plan = TestPlan::new(workload);
    for (name, field) in entries {
        if name == "seed" {
            return Err(field.broken_rule("unknown_field", "exercise-problem-seed"));
        }
        let mut read = |value: Value| {
            settings.insert(name.to_owned(), value);
            serde_json::from_value(Value::Object(settings.clone()))
        };
        let number = field.whole_number().map(Value::from).or_else(|| field.number().map(Value::from));
        plan = read(field.value.clone())
            .or_else(|error| number.and_then(|number| read(number).ok()).ok_or(error))
            .map_err(|error| field.problem("wrong_type", ProblemMessage::verbatim(&error.to_string()), ""))?;
    }
    plan.validate().map_err(|error| {
        let source = if overrides.get(error.field).is_present() { overrides } else { shared };
        source.get(error.field).problem("out_of_range", ProblemMessage::verbatim(&error.message), "")
    })?;
    Ok(plan)
}

/// Reads a run's faults by validating the scenario that they will be part of.
fn read_faults(run: &Field, title: &str, plan: &TestPlan) -> Result<Vec<Fault>, Problems> {
    let mut document = to_value(&plan.scenario(&Code::single("// The student's code")));
    let faults = run.get("faults");
    document["title"] = title.into();
    document["faults"] = if faults.is_present() { faults.value.clone() } else { json!([]) };
    let scenario = netsplit_scenario::validate(document, catalog()).map_err(|mut problems| {
        for problem in &mut problems.list {
            problem.path = format!("{}.{}", run.path, problem.path);
        }
        problems
    })?;
    for (fault, field) in scenario.faults.iter().zip(faults.items(0..=MAX_ITEMS)?) {
        if fault.at >= scenario.duration {
            return Err(field.get("at").broken_rule("out_of_range", "exercise-problem-late-fault"));
        }
    }
    Ok(scenario.faults)
}

fn read_goal(field: &Field, runs: &[Run]) -> Result<Goal, Problems> {
    field.expect_fields(&["id", "title", "description", "runs", "measure", "under", "at_least"])?;
    let mark = read_mark(field, runs[0].plan.workload)?;
    let title = match mark {
        Some(mark) if !field.get("title").is_present() => mark.measure.label(),
        _ => field.get("title").text()?,
    };
    let default_description =
        || mark.map_or_else(|| translate("exercise-goal-valid", &[]), Mark::requirement);

    let mut run_ids: Vec<&str> = runs.iter().map(|run| run.id.as_str()).collect();
    run_ids.dedup();
    if let Some(names) = field.get("runs").optional(|list| list.items(1..=MAX_ITEMS))? {
        run_ids =
            names.iter().map(|name| Ok(run_ids[name.choice(&run_ids)?])).collect::<Result<_, Problems>>()?;
    }
    Ok(Goal {
        id: field.get("id").id()?,
        title,
        description: field.get("description").optional(Field::text)?.unwrap_or_else(default_description),
        runs: (0..runs.len()).filter(|index| run_ids.contains(&runs[*index].id.as_str())).collect(),
        mark,
    })
}

fn read_mark(goal: &Field, workload: Workload) -> Result<Option<Mark>, Problems> {
    let [name, under, at_least] = ["measure", "under", "at_least"].map(|name| goal.get(name));
    if !(name.is_present() || under.is_present() || at_least.is_present()) {
        return Ok(None);
    }
    let measure = Measure::ALL[name.choice(&Measure::ALL.map(Measure::id))?];
    if !measure.applies_to(workload) {
        return Err(name.broken_rule("conflict", "exercise-problem-stable-latency"));
    }
    let (limit, wrong_bound, max, expected) = match measure {
        Measure::Availability => (at_least, under, 1.0, "a fraction above 0 and up to 1"),
        _ => (under, at_least, f64::MAX, "a number above 0, without a unit"),
    };
    if wrong_bound.is_present() {
        return Err(wrong_bound.broken_rule("conflict", "exercise-problem-bound"));
    }
    let number = limit.number().filter(|number| *number > 0.0 && *number <= max);
    Ok(Some(Mark { measure, limit: number.ok_or_else(|| limit.invalid(expected))? }))
}
