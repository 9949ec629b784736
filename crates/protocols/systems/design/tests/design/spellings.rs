//! Values with units, and documents with one misspelling.

use netsplit_lab::catalog::import;
use netsplit_lab::scenario::{Problems, Scenario};

fn read(yaml: &str) -> Result<Scenario, Problems> {
    import::read(yaml, &import::to_json(yaml, "").unwrap())
}

fn part(system: &str, params: &str) -> String {
    format!("systems: [{{name: a, system: {system}, params: {{{params}}}}}]")
}

#[test]
fn a_value_with_a_unit_equals_the_plain_value() {
    for (document, written, plain) in [
        (part("service", "cpu: @"), "500m", "0.5"),
        (part("service", "target_load: @"), "70%", "0.7"),
        (part("service", "rate_limit: @"), "5r/s", "5"),
        (
            part("service", "work: @"),
            "{p50: 5ms, p99: 80ms}",
            "{kind: log_normal, median: 5ms, sigma: 1.1918}",
        ),
        (part("users", "rate: @"), "600/min", "10"),
        (part("users", "") + "\ncompare: {params: {a.rate: @}}", "1800 / hour", "0.5"),
        ("system: {algorithm: kubernetes, params: {cpu_request: @}}".into(), "250m", "250"),
        ("system: {algorithm: kubernetes, params: {max_surge: @}}".into(), "50%", "50"),
        ("system: raft\nnetwork: {loss: @}".into(), "0.7%", "0.007"),
        ("system: raft\nfaults: [{at: 1s, kind: chaos, kinds: [crash], rate: @}]".into(), "6/min", "0.1"),
    ] {
        let [written, plain] = [written, plain].map(|value| read(&document.replace('@', value)).unwrap());
        assert_eq!(written, plain);
    }
}

#[test]
fn one_mistake_gives_one_problem() {
    let lesson = "lesson: {steps: [{text: a, look_at: [n2], tools: [add_node]}]}";
    let crash = |target| format!("faults: [{{at: 1s, kind: crash, {target}}}]");
    for (document, expected) in [
        (part("service", "cpu: 5/s"), "not valid here"),
        (part("users", "skew: 80%"), "not valid here"),
        (part("users", "rate: 5/0s"), "not valid here"),
        (part("service", "target_load: 170%"), "out of range"),
        (part("service", "work: {p50: 9ms, p99: 5ms}"), "from 9ms"),
        (part("service", "work: {p50: 1ms, p95: 3ms, p99: 5ms}"), "exactly one"),
        (part("service", "work: {p50: 1ms, p99: 5ms, max: 1s}"), "unknown field"),
        (format!("system: Raft\n{lesson}"), "did you mean \"raft\""),
        (format!("sytem: raft\n{lesson}"), "did you mean \"system\""),
        (format!("{}\n{lesson}", part("servise", "")), "did you mean \"service\""),
        (part("service", "").replace("systems", "services"), "did you mean \"systems\""),
        ("preset: haproxi".into(), "did you mean \"haproxy\""),
        ("system: kafak\noperations: [{at: 1s, client: c1, f: publish, node: b1}]".into(), "kafak"),
        ("system: bitcon\nduration: 48h".into(), "bitcon"),
        (format!("system: {{algorithm: raft, nods: 7}}\n{}", crash("node: n7")), "nods"),
        (format!("system: raft\n{}", crash("nod: n1")), "did you mean \"node\""),
        (format!("system: raft\ntopology: {{zons: [{{name: a}}]}}\n{}", crash("zone: a")), "zons"),
    ] {
        let problems = read(&document).unwrap_err();
        assert!(
            problems.list.len() == 1 && problems.to_string().contains(expected),
            "{document}\n{problems}"
        );
    }
}
