//! Checks that exported traces, logs, charts and images are valid input for other programs.

use std::collections::BTreeMap;
use std::io::Write as _;
use std::process::{Command, Stdio};

use netsplit_lab::Experiment;
use netsplit_lab::present::{causality, export, spacetime};
use netsplit_lab::run::design::member_names;
use netsplit_lab::scenario::{Duration, Fault, Scenario, Target};
use netsplit_testkit::{quick_or_soak, sample, systems};
use serde_json::Value;

const END: u64 = 4_000_000_000;

fn run_all() -> Vec<Experiment> {
    let open = |mut scenario: Scenario| {
        scenario.title = "A <run> & \"more\"".to_owned();
        scenario.duration = Duration(END);
        let mut crash = Fault::new(Duration::from_millis(700), "crash");
        (crash.target, crash.lasts) = (Target::All, Some(Duration::from_millis(200)));
        scenario.faults.push(crash);
        let mut experiment = Experiment::open(&scenario).expect("valid");
        experiment.seek(END);
        experiment
    };
    sample(systems::busy()).map(open).collect()
}

#[test]
fn the_trace_is_a_line_of_json_for_each_event() {
    for experiment in run_all() {
        let mut text = String::new();
        export::trace::json_lines(&experiment, 1, u64::MAX, &mut |line| text.push_str(line));
        let lines: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
        assert!(lines.is_sorted_by_key(|line| line["time"].as_u64()));
        for nested in &experiment.instances()[1..] {
            assert!(lines.iter().any(|line| line["instance"] == nested.name()), "{}", nested.name());
        }
        let of_main_instance = lines.iter().filter(|line| line["instance"].is_null());
        let numbers: Vec<u64> =
            of_main_instance.map(|line| line["event"].as_u64().expect("a number")).collect();
        assert!(
            numbers.is_sorted()
                && numbers.first() == Some(&1)
                && numbers.last() == Some(&experiment.events())
        );
        let mut distinct = numbers;
        distinct.dedup();
        assert_eq!(distinct.len() as u64, experiment.events());
        assert!(lines.iter().all(|line| line["node"].is_string() && line["time"].is_u64()));
        let arrivals = lines.iter().filter(|line| line["kind"] == "arrive");
        assert!(arrivals.clone().count() > 40, "{}", experiment.document().system.algorithm);
        assert!(
            arrivals
                .clone()
                .all(|line| line["sent"].as_u64() <= line["time"].as_u64() && line["cause"].is_u64())
        );
        // Exporting a range yields the corresponding lines of the full export.
        let mut part = String::new();
        export::trace::json_lines(&experiment, 100, 120, &mut |line| part.push_str(line));
        assert!(text.contains(&part) && part.starts_with("{\"event\":100,"));
    }
}

/// Parses a log with ShiViz's default expression, using a JavaScript-compatible regex engine. Checks ShiViz's
/// rules: each host's own count increases by one from 1, and no clock refers to a missing event.
fn read_shiviz(log: &str) -> Vec<(String, BTreeMap<String, u64>)> {
    let expression = regress::Regex::with_flags(export::trace::SHIVIZ_PARSER, "m").expect("an expression");
    let mut counts: BTreeMap<String, u64> = BTreeMap::new();
    let mut events = Vec::new();
    let mut consumed = 0;
    for entry in expression.find_iter(log) {
        let group = |name| &log[entry.named_group(name).expect("it exists")];
        let (event, host, clock) = (group("event"), group("host"), group("clock"));
        // The matches cover the log without gaps, so no line is misread.
        assert_eq!(log[consumed..entry.start()].trim(), "");
        consumed = entry.end();
        assert!(!event.is_empty() && !event.starts_with('{') && !host.is_empty(), "{event}");
        let clock: BTreeMap<String, u64> = serde_json::from_str(clock).expect("the clock is JSON");
        let host_count = counts.entry(host.to_owned()).or_insert(0);
        *host_count += 1;
        assert_eq!(clock.get(host), Some(&*host_count), "{host}");
        assert!(
            clock
                .iter()
                .all(|(other, count)| *count > 0 && counts.get(other).is_some_and(|seen| seen >= count))
        );
        events.push((host.to_owned(), clock));
    }
    assert_eq!((log[consumed..].trim(), log.lines().count()), ("", 2 + 2 * events.len()));
    // ShiViz reserves the first two lines of an uploaded file for a parser and a delimiter.
    assert!(log.starts_with("\n\n") && !log.starts_with("\n\n\n"));
    events
}

#[test]
fn the_shiviz_log_is_valid() {
    for experiment in sample(run_all()) {
        for (from, to) in [(1, quick_or_soak(1_000, u64::MAX)), (100, 600)] {
            let mut log = String::new();
            export::trace::shiviz(&experiment, from, to, &mut |line| log.push_str(line));
            let events = read_shiviz(&log);
            assert!(events.len() > 20);
            // Some clock reflects communication between hosts.
            assert!(events.iter().any(|(_, clock)| clock.len() > 2));
        }
    }
    // The default from ShiViz's js/shiviz.js.
    assert_eq!(export::trace::SHIVIZ_PARSER, r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})");
}

#[test]
fn charts_are_csv() {
    for experiment in run_all() {
        let csv = export::metrics::csv(&experiment);
        let rows: Vec<Vec<&str>> = csv.split_terminator("\r\n").map(|row| row.split(',').collect()).collect();
        let lines_of = |run: &Experiment| {
            run.time_series().charts().iter().map(|chart| chart.lines.len()).sum::<usize>()
        };
        let parts = member_names(&experiment).filter_map(|name| experiment.part(name));
        let columns = 1 + lines_of(&experiment) + parts.map(|part| lines_of(&part)).sum::<usize>();
        assert!(rows.len() > 20 && rows.iter().all(|row| row.len() == columns), "{csv}");
        if !experiment.instance().has_clients() {
            continue;
        }
        let ok: f64 = rows[1..].iter().map(|row| row[1].parse::<f64>().expect("a number")).sum();
        let bucket = experiment.time_series().charts()[0].bucket as f64 / 1e9;
        assert!((ok * bucket - experiment.report().metrics.operations.ok as f64).abs() < 0.5);
    }
}

#[test]
fn the_prometheus_export_is_valid() {
    let mut checked = 0;
    for experiment in run_all() {
        let text = export::metrics::prometheus(&experiment);
        let ok = format!(
            "netsplit_operations_total{{outcome=\"ok\"}} {}\n",
            experiment.report().metrics.operations.ok
        );
        assert!(text.contains(&ok), "{text}");
        // Each family's HELP and TYPE lines precede its samples.
        for line in text.lines().filter(|line| !line.starts_with('#')) {
            let name = line.split(['{', ' ']).next().unwrap_or_default();
            let family = name.trim_end_matches("_sum").trim_end_matches("_count");
            let position = |keyword: &str| text.find(&format!("# {keyword} {family} "));
            assert!(
                position("HELP").is_some()
                    && position("HELP") < position("TYPE")
                    && position("TYPE") < text.find(line),
                "{line}"
            );
        }
        let mut tool = Command::new("promtool");
        tool.args(["check", "metrics"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let Ok(mut tool) = tool.spawn() else { continue };
        tool.stdin.take().expect("piped").write_all(text.as_bytes()).expect("it reads");
        let result = tool.wait_with_output().expect("it ends");
        let output =
            String::from_utf8_lossy(&result.stderr).into_owned() + &String::from_utf8_lossy(&result.stdout);
        assert!(result.status.success() && output.is_empty(), "{output}\n{text}");
        checked += 1;
    }
    println!("promtool checked {checked}");
}

/// Asserts that tags are balanced, quotes are paired and text is escaped. Returns the number of elements.
fn assert_well_formed(svg: &str) -> usize {
    let (mut open, mut elements, mut rest) = (Vec::new(), 0, svg.trim());
    while let Some(start) = rest.find('<') {
        assert!(!rest[..start].contains('>'), "{}", &rest[..start]);
        for (amp, _) in rest[..start].match_indices('&') {
            let entity = &rest[amp + 1..amp + rest[amp..].find(';').expect("an entity ends")];
            assert!(["amp", "lt", "gt", "quot"].contains(&entity), "{entity}");
        }
        let end = start + rest[start..].find('>').expect("a tag ends");
        let tag = &rest[start + 1..end];
        assert!(tag.matches('"').count().is_multiple_of(2), "{tag}");
        if let Some(name) = tag.strip_prefix('/') {
            assert_eq!(open.pop(), Some(name));
        } else {
            elements += 1;
            if !tag.ends_with('/') {
                open.push(tag.split(' ').next().unwrap_or_default());
            }
        }
        rest = &rest[end + 1..];
    }
    assert!(open.is_empty() && rest.is_empty());
    elements
}

#[test]
fn images_are_well_formed_svg_with_a_title() {
    for experiment in run_all() {
        let diagram = spacetime::space_time(&experiment, 500_000_000, 900_000_000, 20_000);
        let target = diagram.events[diagram.events.len() / 2].event;
        let past = causality::causal_past(&experiment, target, diagram.events[0].event).expect("it exists");
        let title = &experiment.document().title;
        let plain = export::svg::space_time(&diagram, &experiment.instance().legend(), title, &[]);
        let highlighted =
            export::svg::space_time(&diagram, &experiment.instance().legend(), title, &past.events);
        for svg in [
            &plain,
            &highlighted,
            &export::svg::stage(&experiment.frame(), &experiment.instance().legend(), title),
        ] {
            assert!(assert_well_formed(svg) > 10);
            assert!(svg.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" "));
            assert!(
                svg.contains("<title id=\"title\">A &lt;run&gt; &amp; &quot;more&quot;</title>"),
                "{svg}"
            );
            assert!(!svg.split(|c: char| !c.is_alphabetic()).any(|word| word == "NaN" || word == "inf"));
        }
        let is_faded = |svg: &str| svg.contains("opacity=\"22%\"");
        assert!(!is_faded(&plain) && is_faded(&highlighted), "{}", experiment.document().system.algorithm);
        let dots = diagram.events.iter().filter(|dot| dot.node != u32::MAX).count();
        assert_eq!(plain.matches("h4.4v4.4h-4.4z").count(), dots);
    }
}
