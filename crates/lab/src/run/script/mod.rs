//! Reads, checks and rewrites the script of a system that [a script drives](Script).
//!
//! A script is not a section of its own. It consists of the scenario's actions that carry a statement or the initial data.

mod report;
mod whole;

pub(crate) use netsplit_protocols::parts::capabilities::script::Session;
pub use netsplit_protocols::parts::capabilities::script::Status;
use netsplit_protocols::parts::capabilities::script::{Execution, Script, ScriptError};

use netsplit_protocols::registry::{self, Algorithm};
use netsplit_scenario::{Action, Duration, Params, Problem, ProblemMessage, Problems, Scenario, limits};
use netsplit_sim::declare::{ActionParam, ActionParamKind};
use netsplit_sim::small;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::Text;

pub(crate) use self::report::statement_reports;
pub use self::report::{KeyChoice, StatementReport, key_choices};
pub use self::whole::{MAX_TEXT_BYTES, ScriptScenario, scenario_for};
use crate::catalog::declarations::capabilities_of;
use crate::catalog::params::resolve_settings;
use crate::i18n::text::{render_text, translate};
use crate::run::branches::branch_scenario;
use crate::run::experiment::Experiment;

/// One statement of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// The name of the session's node.
    pub node: String,
    /// The statement as the user wrote it.
    pub text: String,
}

impl Statement {
    pub fn new(node: String, text: String) -> Self {
        Self { node, text }
    }
}

/// The way in which a system's scenarios hold their script.
#[derive(Clone, Copy)]
pub struct ScriptFormat {
    /// The system's language and sessions.
    pub script: &'static dyn Script,
    algorithm: &'static Algorithm,
}

impl ScriptFormat {
    /// Returns `None` unless a script drives the scenario's system.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        let script = capabilities_of(scenario).script?();
        Some(Self {
            script,
            algorithm: registry::find(&scenario.system.pattern, &scenario.system.algorithm)?,
        })
    }

    /// Whether an action is a part of the script.
    pub(crate) fn contains(self, action: &Action) -> bool {
        action.kind == self.script.statement_action() || self.script.is_setup_action(&action.kind)
    }

    /// Returns the statements with their times, in chronological order.
    pub fn statements(self, scenario: &Scenario) -> Vec<(Nanos, Statement)> {
        let read = |action: &Action| {
            (
                action.at.0,
                Statement::new(action.node.clone().unwrap_or_default(), self.text(action).to_owned()),
            )
        };
        let actions = scenario.actions.iter().filter(|action| action.kind == self.script.statement_action());
        let mut statements: Vec<_> = actions.map(read).collect();
        small::sort_by_key(&mut statements, |(at, _)| *at);
        statements
    }

    /// Replaces the statements, and ends the run one interval after its last entry. The first statements get the
    /// ascending `times`, and each further one follows after an interval.
    pub fn set_statements(self, scenario: &mut Scenario, statements: &[Statement], times: &[Nanos]) {
        let (kind, interval) = (self.script.statement_action(), self.script.interval());
        scenario.actions.retain(|action| action.kind != kind);
        let mut at = 0;
        for (index, Statement { node, text }) in statements.iter().enumerate() {
            at = times.get(index).copied().unwrap_or(at + interval);
            scenario.actions.push(Action {
                at: Duration(at),
                node: Some(node.clone()),
                ..self.action(kind, text)
            });
        }
        let faults = scenario.faults.iter().map(|fault| fault.at);
        let last = faults.chain(scenario.actions.iter().map(|action| action.at)).max();
        scenario.duration = Duration(last.unwrap_or_default().0 + interval);
    }

    /// Removes the statements of sessions that the settings no longer provide. Returns whether there were any.
    pub fn remove_orphans(self, scenario: &mut Scenario) -> bool {
        let mut bare = scenario.clone();
        (bare.actions, bare.faults, bare.branches, bare.view) = Default::default();
        let Ok(sessions) = Experiment::open(&bare).map(|run| sessions(&run)) else { return false };
        let is_orphan = |action: &Action| {
            action.kind == self.script.statement_action()
                && sessions.iter().all(|session| action.node.as_ref() != Some(&session.node))
        };
        let mut had_orphans = false;
        let branches = scenario.branches.iter_mut().map(|branch| &mut branch.actions);
        for actions in branches.chain([&mut scenario.actions]) {
            had_orphans |= actions.iter().any(is_orphan);
            actions.retain(|action| !is_orphan(action));
        }
        had_orphans
    }

    /// Returns the initial data.
    pub fn setup(self, scenario: &Scenario) -> &str {
        let action = scenario.actions.iter().rfind(|action| self.is_setup(action));
        action.map_or(self.script.default_setup(), |action| self.text(action))
    }

    /// Replaces the initial data.
    pub fn set_setup(self, scenario: &mut Scenario, text: &str) {
        if self.setup(scenario) != text {
            scenario.actions.retain(|action| !self.is_setup(action));
            scenario.actions.insert(0, self.action(self.script.setup_action_for(text), text));
        }
    }

    /// Checks the text of an action of this kind.
    ///
    /// # Errors
    /// Returns the reason, in the active language, why the system does not accept it.
    pub fn check(self, kind: &str, text: &str) -> Result<(), String> {
        match self.param(kind).map(|param| param.kind) {
            Some(ActionParamKind::Text(max)) if text.chars().count() > max as usize => {
                let id = if self.script.is_setup_action(kind) {
                    "script-setup-too-long"
                } else {
                    "script-too-long"
                };
                Err(translate(id, &[("max", max.to_string())]))
            }
            _ => self.script.check(kind, text).map_err(|reason| render(&reason)),
        }
    }

    /// Checks what depends on the rest of the script, such as the names that a statement uses.
    ///
    /// # Errors
    /// Returns the first action that cannot run.
    pub fn check_together(self, scenario: &Scenario) -> Result<(), InvalidAction> {
        let (system, actions) = (&scenario.system, &scenario.actions);
        let Some(algorithm) = registry::find(&system.pattern, &system.algorithm) else { return Ok(()) };
        let settings = resolve_settings(algorithm.params, &[&system.params]);
        let is_data = |index: &usize| self.script.is_setup_action(&actions[*index].kind);
        let mut order: Vec<usize> =
            (0..actions.len()).filter(|index| self.contains(&actions[*index])).collect();
        // Sort by time, with initial data before the statements that have the same time.
        small::sort_by_key(&mut order, |index| 2 * actions[*index].at.0 + u64::from(!is_data(index)));
        // New data starts the script over.
        for part in order.chunk_by(|_, next| !is_data(next)) {
            let (setup, statements) = if is_data(&part[0]) {
                (self.text(&actions[part[0]]), &part[1..])
            } else {
                (self.script.default_setup(), part)
            };
            let texts: Vec<&str> = statements.iter().map(|index| self.text(&actions[*index])).collect();
            let checked = self.script.check_together(&settings, setup, &texts);
            checked.map_err(|ScriptError { statement: index, message: reason }| InvalidAction {
                index: index.map_or(part[0], |it| statements[it]),
                reason: render(&reason),
            })?;
        }
        Ok(())
    }

    fn is_setup(self, action: &Action) -> bool {
        self.script.is_setup_action(&action.kind) && action.at == Duration::ZERO
    }

    fn param(self, kind: &str) -> Option<&'static ActionParam> {
        self.algorithm.action_params(kind).first()
    }

    fn param_id(self, kind: &str) -> &'static str {
        self.param(kind).map_or("", |param| param.id)
    }

    fn text(self, action: &Action) -> &str {
        action.params.get(self.param_id(&action.kind)).and_then(|text| text.as_str()).unwrap_or_default()
    }

    fn action(self, kind: &str, text: &str) -> Action {
        let params = Params::from_iter([(self.param_id(kind).to_owned(), text.into())]);
        Action { at: Duration::ZERO, kind: kind.to_owned(), node: None, params }
    }
}

/// An action of a script that cannot run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidAction {
    /// Its index in the scenario's actions.
    pub index: usize,
    pub reason: String,
}

fn render(text: &Text) -> String {
    render_text(text, |_| String::new())
}

/// A session at the cursor, in the active language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionState {
    /// The name of its node.
    pub node: String,
    /// Its name in sentences, such as "A".
    pub label: String,
    /// Whether it has begun a transaction and not ended it.
    pub in_transaction: bool,
    /// The status of its first unfinished statement, or else of its last one.
    pub status: Option<Status>,
    /// That statement's result, its error, or what it waits for. May be empty.
    pub result: String,
    /// The number of statements that are queued behind it.
    pub queued: usize,
}

/// Describes the sessions at the cursor. There are none unless a script drives the system.
pub fn sessions(experiment: &Experiment) -> Vec<SessionState> {
    let describe = |Session { node, label, in_transaction, statements, .. }: Session| {
        let last = statements.len().saturating_sub(1);
        let is_unfinished = |it: &Execution| matches!(it.status, Status::Pending | Status::Blocked);
        let index = statements.iter().position(is_unfinished).unwrap_or(last);
        let current = statements.get(index);
        SessionState {
            node: experiment.node_name(node.0),
            label,
            in_transaction,
            status: current.map(|it| it.status),
            result: render_result(experiment, current.and_then(|it| it.result.as_ref())),
            queued: last - index,
        }
    };
    raw_sessions(experiment).into_iter().map(describe).collect()
}

/// Returns what the user should know about the script, such as that it overrides a setting, in the active language.
pub fn remark(experiment: &Experiment) -> Option<String> {
    let scenario = experiment.document();
    let format = ScriptFormat::of(scenario)?;
    let settings = resolve_settings(format.algorithm.params, &[&scenario.system.params]);
    let statements = format.statements(scenario);
    let texts: Vec<&str> = statements.iter().map(|(_, it)| it.text.as_str()).collect();
    let remarks = format.script.remarks(&settings, format.setup(scenario), &texts);
    (!remarks.is_empty()).then(|| remarks.iter().map(render).collect::<Vec<_>>().join(" "))
}

/// Returns a label such as "A: BEGIN", if the action is a statement.
pub(crate) fn statement_label(experiment: &Experiment, action: &Action) -> Option<String> {
    let format =
        ScriptFormat::of(experiment.document()).filter(|it| action.kind == it.script.statement_action())?;
    let session = raw_sessions(experiment)
        .into_iter()
        .find(|it| action.node == Some(experiment.node_name(it.node.0)))?;
    Some(format!("{}: {}", session.label, format.text(action)))
}

pub(crate) fn raw_sessions(experiment: &Experiment) -> Vec<Session> {
    let simulation = experiment.instance().numbering.simulation_in(experiment.simulation.as_ref());
    experiment.capabilities.script.map(|script| script().sessions(simulation)).unwrap_or_default()
}

pub(crate) fn render_result(experiment: &Experiment, result: Option<&Text>) -> String {
    result.map(|text| render_text(text, |node| experiment.node_name(node))).unwrap_or_default()
}

/// Checks the script in every branch of a scenario.
pub(super) fn check(scenario: &Scenario) -> Result<(), Problems> {
    let Some(format) = ScriptFormat::of(scenario) else { return Ok(()) };
    let mut list = Vec::new();
    let mut check_actions = |prefix: &str, actions: &[Action], timeline: &Scenario| {
        let own = actions.iter().enumerate().filter(|(_, action)| format.contains(action));
        let check = |(index, action): (usize, &Action)| {
            Some((index, format.check(&action.kind, format.text(action)).err()?))
        };
        let mut refusals: Vec<(usize, String)> = own.filter_map(check).collect();
        if refusals.is_empty()
            && let Err(InvalidAction { index, reason }) = format.check_together(timeline)
        {
            // An action that a branch inherits is reported with its parent.
            refusals
                .extend(actions.iter().position(|it| *it == timeline.actions[index]).map(|it| (it, reason)));
        }
        for (index, reason) in refusals {
            let path = format!("{prefix}actions[{index}].{}", format.param_id(&actions[index].kind));
            list.push(Problem::new("syntax", path, ProblemMessage::verbatim(&reason), ""));
        }
    };
    check_actions("", &scenario.actions, scenario);
    for (index, branch) in scenario.branches.iter().enumerate() {
        let timeline = branch_scenario(scenario, &branch.name);
        check_actions(&format!("branches[{index}]."), &branch.actions, timeline.as_ref().unwrap_or(scenario));
    }
    let more = list.len().saturating_sub(limits::PROBLEMS);
    list.truncate(limits::PROBLEMS);
    if list.is_empty() { Ok(()) } else { Err(Problems { list, more }) }
}
