//! Adds Prometheus and Alertmanager to the simulation of a scenario that has `monitoring`.

use netsplit_protocols::registry::Algorithm;
use netsplit_protocols::systems::prometheus::monitoring::promql::{Error, Query, Store};
use netsplit_protocols::systems::prometheus::monitoring::{self, Config, Panel, Rule, RuleKind};
use netsplit_scenario::monitoring::{AlertRule, NODES, SYSTEM};
use netsplit_scenario::{Problem, ProblemMessage, Problems, Scenario};
use netsplit_sim::{NodeId, Simulation};

use crate::run::setup::{build_network, node_index, system_setup};

pub(crate) fn error_message(error: &Error) -> ProblemMessage {
    ProblemMessage::new(error.message_id(), &[("subject", &error.subject), ("expected", &error.expected)])
}

fn compile(rule: &AlertRule) -> Result<Rule, Error> {
    let query = Query::parse(&rule.expr)?;
    // A trial evaluation rejects an expression of the wrong type, such as a range vector.
    query.instant_vector(&Store::default(), 0, &monitoring::promql::Options::default())?;
    Ok(if rule.record.is_empty() {
        Rule { name: rule.alert.clone(), query, kind: RuleKind::Alerting(rule.pending_for.0) }
    } else {
        Rule { name: rule.record.clone(), query, kind: RuleKind::Recording }
    })
}

/// Checks the PromQL in the rules of an otherwise valid scenario.
pub(super) fn check_rules(scenario: &Scenario) -> Result<(), Problems> {
    let mut problems = Problems::default();
    for (index, rule) in scenario.monitoring().unwrap_or_default().rules.iter().enumerate() {
        if let Err(error) = compile(rule) {
            let path = format!("monitoring.rules[{index}].expr");
            let message = if rule.expr.contains("$__") {
                "dashboard-rule-variable".into()
            } else {
                error_message(&error)
            };
            problems.list.push(Problem::new("syntax", &path, message, ""));
        }
    }
    if problems.is_empty() { Ok(()) } else { Err(problems) }
}

fn config(scenario: &Scenario) -> Config {
    let document = scenario.monitoring().unwrap_or_default();
    let mut config = Config::every(document.scrape_interval.0);
    config.scrape_timeout = document.timeout().0;
    config.evaluation_interval = document.evaluation_interval.0;
    config.buckets = document.buckets.iter().map(|bound| bound.0).collect();
    config.rules = document.rules.iter().filter_map(|rule| compile(rule).ok()).collect();
    config.group_wait = document.group_wait.0;
    config.group_interval = document.group_interval.0;
    config.panel = Panel {
        query: document.panel.query,
        step: document.panel.step.map(|step| step.0),
        truth: document.panel.truth,
        run_length: scenario.duration.0,
    };
    config
}

/// Returns the monitored form of a simulation that has not started.
pub(super) fn add_to(
    system: Box<dyn Simulation>,
    scenario: &Scenario,
    algorithm: &'static Algorithm,
) -> Box<dyn Simulation> {
    let node_count = system.core().nodes.len() as u32;
    let added_index =
        |name: &str| (node_count..).zip(NODES).find_map(|(index, node)| (node == name).then_some(index));
    let mut setup = system_setup(scenario, algorithm);
    setup.network =
        build_network(scenario, &|name| node_index(system.as_ref(), name).or_else(|| added_index(name)));
    if algorithm.id != SYSTEM {
        return monitoring::attach(system, algorithm, &setup, config(scenario));
    }
    // This system already has both servers, but its record built them without the document's settings.
    let mut rebuilt = monitoring::standalone(&setup, config(scenario));
    (0..node_count)
        .map(NodeId)
        .for_each(|node| rebuilt.set_restart_time(node, system.core().restart_time(node)));
    rebuilt
}
