//! Every tool reaches every instance of a run: a design's databases and queues, and the Prometheus that monitors it.

use netsplit_lab::check::promises::check_one;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::present::breakpoint_choices::{message_choices, metric_choices, promise_choices};
use netsplit_lab::present::causality::{causal_chain, event_at};
use netsplit_lab::present::design::{EvidenceStep, part_evidence};
use netsplit_lab::present::event_log::{FilteredLog, LogFilter, LogRow};
use netsplit_lab::present::export::metrics;
use netsplit_lab::present::spacetime::{MessageArrow, SpaceTime, space_time};
use netsplit_lab::run::breakpoints::{from_specs, set_goal, to_spec};
use netsplit_lab::run::marks::Period;
use netsplit_lab::scenario::record::from_value;
use netsplit_lab::scenario::{BreakpointSpec, Duration, Fault, Scenario, Target};
use netsplit_lab::{Experiment, Instance, SeekTarget};
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::stories::{open, seek_to, seek_to_end};
use netsplit_testkit::systems::{design, monitored_system};
use serde_json::{Value, json};

fn node_id(experiment: &Experiment, name: &str) -> u32 {
    experiment.frame().nodes.iter().find(|node| node.name == name).expect("the node exists").id
}

/// Returns the first message with this label that goes from the primary to its first standby.
fn replication<'a>(experiment: &Experiment, diagram: &'a SpaceTime, label: &str) -> &'a MessageArrow {
    let (legend, link) =
        (experiment.instance().legend(), (node_id(experiment, "db.n1"), node_id(experiment, "db.n2")));
    let is_wanted = |arrow: &&MessageArrow| {
        (arrow.from, arrow.to) == link
            && arrow.sent >= diagram.from
            && legend[usize::from(arrow.kind)].label == label
    };
    diagram.arrows.iter().find(is_wanted).expect("the primary replicates")
}

fn with_crash(mut scenario: Scenario, node: &str) -> Scenario {
    scenario
        .faults
        .push(Fault { target: Target::Node(node.to_owned()), ..Fault::new(Duration(SECOND), "crash") });
    scenario
}

/// Runs until the breakpoint fires.
fn run_to_breakpoint(scenario: &Scenario, spec: &Value) -> Experiment {
    let mut experiment = open(scenario);
    let spec: BreakpointSpec = from_value(spec).expect("a breakpoint");
    let breakpoints = from_specs(&experiment, std::slice::from_ref(&spec));
    assert_eq!(to_spec(&experiment, &breakpoints[0]), Some(spec));
    experiment.stop_conditions_mut().set_breakpoints(breakpoints);
    experiment.advance(experiment.duration(), u64::MAX);
    assert_eq!(experiment.stop_conditions_mut().take_hit(), Some(0));
    experiment
}

#[test]
fn parts_and_prometheus_are_instances() {
    let experiment = open(&design());
    let names: Vec<&str> = experiment.instances().iter().map(Instance::name).collect();
    assert_eq!(names, ["design", "lb", "db", "kafka", "prometheus"]);
    let nodes = |index: usize| -> Vec<String> {
        experiment.instances()[index].nodes().map(|node| experiment.node_name(node)).collect()
    };
    assert_eq!(nodes(2), ["db.n1", "db.n2", "db.n3"]);
    assert_eq!(nodes(4), ["prom1", "am1"]);
    assert_eq!(experiment.instances()[2].algorithm().id, "single_leader");
}

#[test]
fn a_replication_message_is_caused_by_a_customers_request() {
    let experiment = seek_to(&design(), 2 * SECOND);
    let diagram = space_time(&experiment, SECOND, 2 * SECOND, usize::MAX);
    let arrival = replication(&experiment, &diagram, "Replicate");
    assert_eq!(event_at(&experiment, arrival.to, arrival.at), Some(arrival.event));
    let chain = causal_chain(&experiment, arrival.event, 30);
    let mut parts: Vec<&str> = chain.iter().filter_map(|step| Some(step.name.split_once('.')?.0)).collect();
    parts.dedup();
    // The load balancer first opens a connection to the shop.
    assert_eq!(parts, ["users", "lb", "shop", "lb", "shop", "db"]);
    assert!(chain.windows(2).all(|pair| pair[0].event == pair[1].cause && pair[0].time <= pair[1].time));

    let mut rewound = experiment.fork();
    assert!(rewound.seek_toward(SeekTarget::Event(arrival.event), u64::MAX));
    assert_eq!(rewound.now(), arrival.at + 1);
}

#[test]
fn a_message_inside_a_part_can_be_dropped() {
    let mut experiment = seek_to(&design(), 2 * SECOND);
    let original =
        replication(&experiment, &space_time(&experiment, SECOND, 2 * SECOND, usize::MAX), "Replicate")
            .clone();
    experiment.seek(original.sent + 1);
    let frame = experiment.frame();
    let message =
        frame.messages.iter().find(|message| (message.to, message.sent) == (original.to, original.sent));
    let target = Target::Message(message.expect("it is in flight").id.parse().expect("a message's name"));
    let drop = Fault { target, ..Fault::new(Duration::ZERO, "drop_message") };
    experiment.inject(drop.clone()).expect("valid");
    experiment.seek(2 * SECOND);

    // TCP retransmits the segment.
    let diagram = space_time(&experiment, SECOND, 2 * SECOND, usize::MAX);
    let delayed = replication(&experiment, &diagram, "Replicate");
    assert_eq!((delayed.sent, delayed.at), (original.sent, original.at + 200 * MILLISECOND));
    assert_eq!(seek_to(experiment.document(), 2 * SECOND).trace_hash(), experiment.trace_hash());
    while !experiment.advance_part("db", u64::MAX) {}
    assert!(experiment.part("db").expect("a part").faults()[0].label.contains("n1>n2@"));

    // By now, the message has arrived.
    experiment.inject(drop).expect("valid");
    experiment.seek(3 * SECOND);
    assert_eq!(experiment.faults().iter().map(|fault| fault.no_effect).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn the_event_log_merges_all_instances() {
    let experiment = seek_to_end(&with_crash(monitored_system(), "n2"));
    let entries = experiment.event_log().entries(0, usize::MAX);
    assert!(entries.is_sorted_by_key(|entry| (entry.time, entry.event)));
    let mut log = FilteredLog::default();
    log.update(&experiment, &LogFilter { text: "TargetDown".to_owned(), ..LogFilter::default() }, usize::MAX);
    let LogRow { line, entry: alert } =
        log.rows(&experiment, 0, usize::MAX).pop().expect("the alert is in the log");
    assert_eq!(alert.node, "prom1");
    let event = FilteredLog::event_of_line(&experiment, line).expect("the line exists");
    assert_eq!(log.line_of_event(&experiment, event), Some(line));
    assert!(causal_chain(&experiment, event, 1)[0].sentence.contains(&alert.sentence));
}

#[test]
fn the_diagram_shows_scrapes_and_a_crash_of_prometheus() {
    let experiment = seek_to_end(&with_crash(monitored_system(), "prom1"));
    let (diagram, server) =
        (space_time(&experiment, 0, 2 * SECOND, usize::MAX), node_id(&experiment, "prom1"));
    assert!(diagram.arrows.iter().any(|arrow| arrow.from == server && arrow.event > 0));
    let lane = diagram.lanes.iter().find(|lane| lane.node == server).expect("Prometheus has a lane");
    assert_eq!(lane.down, [Period { from: SECOND, to: 2 * SECOND }]);
}

#[test]
fn breakpoints_fire_inside_parts() {
    let stopped = run_to_breakpoint(&design(), &json!({"message": "db.Replicate"}));
    let whole = seek_to_end(&design());
    let diagram = space_time(&whole, 0, 2 * SECOND, usize::MAX);
    assert_eq!(stopped.now(), replication(&whole, &diagram, "Replicate").at + 1);
    assert!(message_choices(&whole).iter().any(|Labeled { label, .. }| label == "db: Replicate"));
    assert!(promise_choices(&whole).iter().any(|Labeled { value: id, .. }| id == "db.durable"));
    let Labeled { value: metric, .. } = metric_choices(&whole)
        .into_iter()
        .find(|labeled| labeled.value.starts_with("kafka."))
        .expect("a metric");
    assert!(
        set_goal(
            &mut whole.fork(),
            &[from_value(&json!({"metric": metric, "above": -1})).expect("a condition")]
        )
        .is_some()
    );

    let alerted = run_to_breakpoint(
        &with_crash(monitored_system(), "n2"),
        &json!({"event": "notable", "node": "prom1"}),
    );
    let last = alerted.event_log().entries(0, usize::MAX).pop().expect("an entry");
    assert_eq!(last.node, "prom1");
}

#[test]
fn exported_metrics_include_the_parts() {
    let experiment = seek_to_end(&design());
    let (table, header) = (metrics::csv(&experiment), |table: &str| table.lines().next().unwrap().to_owned());
    assert!(header(&table).contains(",db: ") && header(&table).contains(",kafka: "));
    let charts = |run: &Experiment| run.time_series().charts()[0].bucket;
    assert_eq!(charts(&experiment), charts(&experiment.part("db").expect("a part")));
    assert!(
        metrics::prometheus(&experiment).contains("netsplit_instance_metric{name=\"db\",metric=\"lag\"}")
    );
}

#[test]
fn a_parts_lost_writes_are_explained_with_the_designs_names() {
    let document = json!({
        "duration": "9s",
        "systems": [
            {"name": "users", "system": "users", "params": {"rate": 50}, "calls": "shop"},
            {"name": "shop", "system": "service", "nodes": 1, "steps": [{"do": "write", "to": "db"}]},
            {"name": "db", "system": "postgresql", "nodes": 3, "params": {"failover": "timeout", "patience": "2s"}}],
        "faults": [
            {"at": "2s", "for": "3s", "kind": "partition", "groups": [["db.n1", "users", "shop"], ["db.n2", "db.n3"]]},
            {"at": "2.6s", "kind": "crash", "node": "db.n1", "host": true}]});
    let experiment = seek_to_end(
        &netsplit_lab::scenario::validate(document, netsplit_lab::catalog::declarations::catalog())
            .expect("valid"),
    );
    while !experiment.advance_part("db", u64::MAX) {}
    let result = check_one(&experiment.part("db").expect("a part"), "durable", u64::MAX).expect("declared");
    let steps: Vec<String> = part_evidence(&experiment, "db", &result)
        .into_iter()
        .map(|EvidenceStep { sentence: text, .. }| text)
        .collect();
    let position =
        |text: &str| steps.iter().position(|step| step.contains(text)).unwrap_or_else(|| panic!("{steps:?}"));
    assert!(
        position("Partition") < position("Power cut") && position("shop.n1 wrote") < position("Power cut")
    );
    assert!(
        position("Power cut") < position(" takes over") && steps[position(" takes over")].starts_with("db.n")
    );
}
