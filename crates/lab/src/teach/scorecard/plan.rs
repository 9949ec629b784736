//! Combines the base, a row and a column into the scenario of a cell.
//!
//! All rows get the same number of servers and the same workload. If the base leaves those open, the first row decides.

use netsplit_scenario::figure::Setting;
use netsplit_scenario::{Fault, Mode, Problem, Problems, Scenario, Target, from_value, json, to_value};
use netsplit_sim::fault::FaultType;
use netsplit_sim::time::{MILLISECOND, SECOND};
use serde_json::{Value, json};

use super::edit::List;
use crate::catalog::declarations::{ADD_NODE, capabilities_of, catalog};
use crate::catalog::defaults::{default_scenario, workbench_scenario};
use crate::catalog::no_op_faults::{check_membership_changes, no_op_reason};
use crate::catalog::params::to_sim_distribution;
use crate::i18n::numbers::format_duration;
use crate::i18n::text::translate;
use crate::run::roles::{Cast, servers_and_helpers, walk};
use crate::run::validation::validate;
use crate::teach::figure::{describe_problem, merge};

const DEFAULT_DURATION: &str = "30s";
/// The lists to which a column adds its entries. It replaces any other value.
const TIMELINES: [&str; 3] = ["faults", "actions", "operations"];
const TEXTS: [&str; 3] = ["name", "note", "choose"];
/// A closed loop is assumed to wait at least this long for each response (ns).
const MIN_LATENCY: f64 = MILLISECOND as f64;

/// A cell whose column applies to its row.
#[derive(Clone)]
pub(super) struct Plan {
    /// Its faults have provisional targets.
    pub scenario: Scenario,
    /// The target of each fault as the author wrote it, which may name roles.
    targets: Vec<Target>,
}

impl Plan {
    /// The scenario with this seed, in which each role is the node that has it when the fault begins.
    pub(super) fn with_seed(&self, seed: u64) -> Scenario {
        let scenario = Scenario { seed: netsplit_scenario::Seed::from_value(seed), ..self.scenario.clone() };
        if scenario.faults.iter().map(|fault| &fault.target).eq(&self.targets) {
            return scenario;
        }
        walk(scenario, &mut |index, target, run, leader| {
            *target = Cast::of(run, leader).aim(&self.targets[index])
        })
    }

    pub(super) fn names_leader(&self) -> bool {
        self.targets.iter().any(Target::names_leader)
    }

    pub(super) fn inputs(&self) -> String {
        format!("{}{:?}", self.scenario.to_json(), self.targets)
    }

    /// An estimate of the number of requests in one run.
    pub(super) fn requests(&self) -> f64 {
        let Scenario { workload, duration, faults, .. } = &self.scenario;
        let rate = match workload.mode {
            Mode::Closed => {
                f64::from(workload.clients) * SECOND as f64
                    / (to_sim_distribution(&workload.think).mean() + MIN_LATENCY)
            }
            Mode::Open | Mode::Paced => workload.rate,
        };
        let spike = |fault: &Fault| {
            let factor = catalog().fault(&fault.kind)?.params.first()?;
            let factor = fault.params.get(&factor.id).unwrap_or(&factor.default).as_f64()?;
            Some(factor * fault.lasts.unwrap_or(*duration).0.min(duration.0) as f64)
        };
        let spikes =
            faults.iter().filter(|fault| fault.kind == FaultType::TrafficSpike.id()).filter_map(spike);
        rate * (duration.0 as f64 + spikes.sum::<f64>()) / SECOND as f64
    }

    pub(super) fn server_hours(&self) -> f64 {
        servers_and_helpers(&self.scenario).0.len() as f64 * self.scenario.duration.0 as f64 / 3.6e12
    }
}

/// Returns a scenario with nothing but the system of each row.
pub(super) fn systems(document: &Value) -> Result<Vec<Scenario>, Problems> {
    let mut systems = Vec::new();
    for (index, row) in List::Rows.entries(document).iter().enumerate() {
        let system = row_system(&document["base"]["system"], &row["system"]);
        let alone = netsplit_scenario::validate(json!({"system": system}), catalog());
        let sources = [(format!("rows[{index}]"), row), ("base".to_owned(), &document["base"])];
        systems.push(alone.map_err(|problems| locate(problems, &sources))?);
    }
    Ok(systems)
}

/// Returns the scenario of each row, and each cell or the reason why its column does not apply.
pub(super) fn plan(document: &Value) -> Result<(Vec<Scenario>, Vec<Result<Plan, String>>), Problems> {
    let systems = systems(document)?;
    let base = complete_base(&document["base"], &systems);
    let mut rows = Vec::new();
    let mut cells = Vec::new();
    for ((index, row), system) in List::Rows.entries(document).iter().enumerate().zip(&systems) {
        let sources = [(format!("rows[{index}]"), row), ("base".to_owned(), &document["base"])];
        let healthy = row_document(&base, row, system, &systems);
        let cast = Cast::provisional(&read(json!({"system": healthy["system"]})).unwrap_or(system.clone()));
        let scenario = combine(&healthy, &Value::Null, &cast).map_err(|it| locate(it, &sources))?.scenario;
        for (index, column) in List::Columns.entries(document).iter().enumerate() {
            cells.push(match combine(&healthy, column, &cast) {
                Ok(plan) => futility(&plan.scenario, &scenario).map_or(Ok(plan), Err),
                Err(problems) if problems.list.iter().all(depends_on_system) => {
                    Err(misfit(&problems, column, &scenario))
                }
                Err(mut problems) => {
                    problems.list.retain(|problem| !depends_on_system(problem));
                    return Err(locate(shift(problems, &healthy), &[(format!("columns[{index}]"), column)]));
                }
            });
        }
        rows.push(scenario);
    }
    Ok((rows, cells))
}

fn read(document: Value) -> Result<Scenario, Problems> {
    validate(&netsplit_scenario::validate(document, catalog())?)
}

/// The fields that choose a row's system. Those of the base apply only if the row names no system of its own.
fn row_system(base: &Value, row: &Value) -> Value {
    let has_own = ["algorithm", "preset"].iter().any(|field| row.get(field).is_some());
    let fields = if has_own { row } else { base }.as_object().into_iter().flatten();
    let is_choice = |name: &str| !["params", "overrides", "nodes", "restart_time"].contains(&name);
    Value::Object(
        fields.filter(|(name, _)| is_choice(name)).map(|(name, it)| (name.clone(), it.clone())).collect(),
    )
}

/// Fills in what all rows must share.
fn complete_base(base: &Value, systems: &[Scenario]) -> Value {
    let usual = |it: &Scenario| workbench_scenario(&it.system.pattern, &it.system.algorithm);
    let mut workload = usual(&systems[0]).workload;
    // The clients wait until every system has started.
    workload.start = systems.iter().map(|it| usual(it).workload.start).max().unwrap_or_default();
    // A rate has an effect only in an open loop.
    if base["workload"].get("rate").is_some() && workload.mode == Mode::Closed {
        workload.mode = Mode::Open;
    }
    let mut complete = json!({"duration": DEFAULT_DURATION, "workload": to_value(&workload), "view": {"readable_names": true}});
    if base.is_object() {
        merge(&mut complete, base);
    }
    complete
}

fn row_document(base: &Value, row: &Value, system: &Scenario, all: &[Scenario]) -> Value {
    let mut document = base.clone();
    let shared = &base["system"];
    document["system"] = row_system(shared, &row["system"]);
    let declaration = |it: &Scenario| catalog().algorithm(&it.system.pattern, &it.system.algorithm);
    let usual_count = declaration(&all[0]).zip(declaration(system));
    let usual_count =
        usual_count.map(|(first, own)| first.node_count(&all[0]).clamp(own.nodes.min, own.nodes.max));
    document["system"]["nodes"] = shared.get("nodes").cloned().unwrap_or(usual_count.into());
    for field in ["params", "overrides", "restart_time"].into_iter().filter(|it| shared.get(it).is_some()) {
        document["system"][field] = shared[field].clone();
    }
    // A shared setting applies to the rows that have it. One that no row has is a mistake.
    let has =
        |it: &Scenario, name: &str| Setting::Param(name.to_owned()).declaration(it, catalog()).is_some();
    if let Some(params) = document["system"].get_mut("params").and_then(Value::as_object_mut) {
        params.retain(|name, _| has(system, name) || !all.iter().any(|other| has(other, name)));
    }
    if !capabilities_of(system).accepts_clients {
        document.as_object_mut().and_then(|fields| fields.shift_remove("workload"));
    }
    let start = default_scenario(&system.system.pattern, &system.system.algorithm).actions;
    if !start.is_empty() && document.get("actions").is_none() {
        document["actions"] = to_value(&start);
    }
    add(&mut document, row);
    document
}

/// Puts a row or a column on top of a document.
fn add(document: &mut Value, part: &Value) {
    for (name, value) in
        part.as_object().into_iter().flatten().filter(|(name, _)| !TEXTS.contains(&name.as_str()))
    {
        match (document[name].as_array_mut(), value.as_array()) {
            (Some(list), Some(more)) if TIMELINES.contains(&name.as_str()) => {
                list.extend(more.iter().cloned())
            }
            _ => merge(&mut document[name], value),
        }
    }
}

fn combine(row: &Value, column: &Value, cast: &Cast) -> Result<Plan, Problems> {
    let mut document = row.clone();
    add(&mut document, column);
    let mut targets = Vec::new();
    for fault in document.get_mut("faults").and_then(Value::as_array_mut).into_iter().flatten() {
        // Validation reports whatever is wrong with the other fields, or with a malformed target.
        let mut readable = fault.as_object().cloned().unwrap_or_default();
        readable.shift_remove("for");
        readable.extend([("at".to_owned(), "0s".into()), ("kind".to_owned(), "".into())]);
        let target = from_value::<Fault>(&readable.into()).unwrap_or_default().target;
        let aimed = to_value(&Fault { target: cast.aim(&target), ..Fault::default() });
        for (name, value) in aimed
            .as_object()
            .into_iter()
            .flatten()
            .filter(|(name, _)| !["at", "kind"].contains(&name.as_str()))
        {
            fault[name] = value.clone();
        }
        targets.push(target);
    }
    if let Some(overrides) = document["system"].get_mut("overrides").and_then(Value::as_object_mut) {
        let rename = |(name, params): (String, Value)| (cast.server(&name).cloned().unwrap_or(name), params);
        *overrides = std::mem::take(overrides).into_iter().map(rename).collect();
    }
    Ok(Plan { scenario: read(document)?, targets })
}

/// Whether the same column could be right for another system.
fn depends_on_system(problem: &Problem) -> bool {
    let (section, field) = problem.path.split_once('.').unwrap_or((&problem.path, ""));
    let is_about = |fields: &[&str]| fields.iter().any(|it| field.starts_with(it));
    match section.split('[').next().unwrap_or_default() {
        "faults" => {
            problem.code == "unknown_name" && is_about(&["node", "groups", "link", "role", "message"])
        }
        "actions" | "operations" => problem.code != "unknown_field" && !is_about(&["at"]),
        section => section == "system",
    }
}

/// Says why a column does not fit a row's system.
fn misfit(problems: &Problems, column: &Value, row: &Scenario) -> String {
    let adds_node =
        column["actions"].as_array().into_iter().flatten().any(|action| action["kind"] == ADD_NODE);
    let algorithm = catalog().algorithm(&row.system.pattern, &row.system.algorithm).filter(|_| adds_node);
    let describe = |problem: &Problem| match problem.path.rsplit_once('.') {
        Some((parent, id)) if parent.starts_with("system.") => {
            let mut params = catalog().patterns.iter().flat_map(|it| it.offered()).flat_map(|it| &it.params);
            let name = params.find(|param| param.id == id).map_or(id, |param| &param.label);
            translate("scorecard-no-setting", &[("name", name.to_owned())])
        }
        Some((parent, _)) if parent.starts_with("actions") => translate("scorecard-no-action", &[]),
        _ => describe_problem(&Problem { path: String::new(), accepted: String::new(), ..problem.clone() }),
    };
    let refusal = algorithm.and_then(|algorithm| check_membership_changes(algorithm).err());
    refusal.or_else(|| problems.list.first().map(describe)).unwrap_or_default()
}

/// Says why a column's faults cannot test a row. A system that has no use for a clock, a disk or a key does get such a
/// fault, and is immune to it.
fn futility(cell: &Scenario, row: &Scenario) -> Option<String> {
    let faults = &cell.faults[row.faults.len()..];
    let times = faults.iter().map(|it| it.at).chain(cell.actions[row.actions.len()..].iter().map(|it| it.at));
    if let Some(last) = times.max().filter(|last| *last >= cell.duration) {
        let args = [("time", format_duration(last.0)), ("end", format_duration(cell.duration.0))];
        return Some(translate("scorecard-too-late", &args));
    }
    let capabilities = capabilities_of(cell);
    let needs_load = |fault: &&Fault| match FaultType::from_id(&fault.kind) {
        Some(FaultType::HotKey) => !capabilities.accepts_clients || capabilities.has_fixed_workload,
        kind => matches!(kind, Some(FaultType::TrafficSpike | FaultType::Slow)),
    };
    faults.iter().filter(needs_load).find_map(|fault| no_op_reason(cell, &fault.kind))
}

/// Makes the indices in paths count from a column's first entry, instead of from the first of `row`.
fn shift(mut problems: Problems, row: &Value) -> Problems {
    for problem in &mut problems.list {
        let Some((list, (index, rest))) =
            problem.path.split_once('[').and_then(|(list, rest)| Some((list, rest.split_once(']')?)))
        else {
            continue;
        };
        let inherited = row[list].as_array().map_or(0, Vec::len) as f64;
        problem.path = format!("{list}[{}]{rest}", json::parse_number(index).unwrap_or_default() - inherited);
    }
    problems
}

/// Starts each problem's path with that of the source which has most of it. Of equals, that is the first.
fn locate(mut problems: Problems, sources: &[(String, &Value)]) -> Problems {
    for problem in &mut problems.list {
        let depth = |source: &Value| {
            let steps = problem.path.split(['.', '[']);
            steps.scan(source, |value, step| value.get(step).map(|inner| *value = inner)).count()
        };
        if let Some((prefix, _)) = sources.iter().rev().max_by_key(|(_, source)| depth(source)) {
            problem.path = format!("{prefix}.{}", problem.path);
        }
    }
    problems
}
