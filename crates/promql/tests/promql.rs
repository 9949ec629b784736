//! Tests of queries, their errors and limits, the store and the test file runner.

use netsplit_promql::conformance::{self, Outcome};
use netsplit_promql::{
    Error, ErrorKind, Labels, METRIC_NAME, Options, PlantedBug, Query, Sample, Store, Template,
};

/// Two counters, `a` and `b`, that reset at 2 s and go stale at 3 s.
fn store() -> Store {
    let mut store = Store::default();
    for name in ["a", "b"] {
        let id = store.series_id(&Labels::new([(METRIC_NAME, name), ("job", "web")]));
        store.append(id, 1000, 50.0);
        store.append(id, 2000, 10.0);
        store.mark_stale(id, 3000);
    }
    store
}

fn values(query: &str, time: i64, options: Options) -> Result<Vec<f64>, Error> {
    let samples =
        Query::parse(query)?.instant_vector(&store(), time, &Options { max_cost: 100_000, ..options })?;
    Ok(samples.iter().map(|sample| sample.value).collect())
}

fn error(query: &str) -> Error {
    values(query, 2000, Options::default()).expect_err(query)
}

#[test]
fn all_cases_pass() {
    for script in [
        include_str!("cases/names.test"),
        include_str!("cases/time.test"),
        include_str!("cases/vectors.test"),
    ] {
        let reports = conformance::run(script);
        assert_eq!(reports.len(), script.matches("\neval").count());
        for report in reports {
            assert_eq!(report.outcome, Outcome::Passed, "{}", report.command);
        }
    }
}

#[test]
fn the_runner_tells_wrong_results_from_unsupported_cases() {
    let outcome = |case: &str| {
        let data =
            "load_with_nhcb 10m\na 1\nb 2 {{sum:1 count:2}}x2\nc_bucket{le=\"1\"} 1\nd@st -1mx1\nd 1 2";
        conformance::run(&format!("{data}\n\neval instant at {case}")).remove(0).outcome
    };
    for case in ["0 b\nb 2", "0 sum(c_bucket)\n{} 1", "0 d\nd 1"] {
        assert_eq!(outcome(case), Outcome::Passed, "{case}");
    }
    // Start timestamps do not affect these queries.
    for case in ["10m resets(d[1h:10m])\n{} 0", "10m idelta(d[1h])\n{} 1", "0 resets(a[1h]) + d\n{} 1"] {
        assert_eq!(outcome(case), Outcome::Passed, "{case}");
    }
    for case in
        ["10m irate (d[1h])", "10m 1 + sum(-resets((d[1h])))", "10m max_over_time(increase(d[1h])[1h:])"]
    {
        assert!(matches!(outcome(case), Outcome::Unsupported(_)), "{case}");
    }
    let misordered = "0 sort({__name__=~'a|b'})\nexpect ordered\nb 2\na 1";
    for case in ["0 a\na 1.001", "0 a\n{} 1", "0 a", "0 a\nexpect fail", "0 a +", "0 a\na one", misordered] {
        assert!(matches!(outcome(case), Outcome::Failed(_)), "{case}");
    }
    for case in ["10m b", "0 c", "0 rate(d[1h])", "0 info(a)\nexpect fail"] {
        assert!(matches!(outcome(case), Outcome::Unsupported(_)), "{case}");
    }
}

#[test]
fn errors_have_a_cause_and_a_position() {
    for (query, kind, position) in [
        ("", ErrorKind::Incomplete, 0),
        ("a{x=\"é\"} ?", ErrorKind::Unexpected, 9),
        ("sum(a", ErrorKind::MissingToken, 5),
        ("rate(a)", ErrorKind::ExpectedRange, 5),
        ("a{code=500}", ErrorKind::ExpectedString, 7),
        ("1 + rat(a[1m])", ErrorKind::UnknownFunction, 4),
        ("rate(a[5min])", ErrorKind::InvalidDuration, 7),
        ("rate(sum(a)[5m])", ErrorKind::NeedsSelector, 11),
        ("a{x=~'a)(b'}", ErrorKind::InvalidRegex, 5),
        ("{x=~'.*'}", ErrorKind::EmptySelector, 0),
        ("1 < 2", ErrorKind::NeedsBool, 2),
        ("a / {job='web'}", ErrorKind::AmbiguousMatch, 2),
    ] {
        let error = error(query);
        assert_eq!(
            (error.kind, error.position, error.is_unsupported()),
            (kind, Some(position), false),
            "{query}"
        );
    }
    assert_eq!(error("topk(a)").to_string(), "Character 1: Wrong number of arguments: topk takes 2.");
    for query in ["info(a)", "a[1m*2]", "a offset -step()", "a[1m] anchored", "a + on (x) fill(0) b"] {
        assert!(error(query).is_unsupported(), "{query}");
    }
}

#[test]
fn cost_is_bounded() {
    let doubling = "label_join(".repeat(40) + "a" + &",'job','','job','job')".repeat(40);
    for (query, kind) in [
        ("a".repeat(70_000), ErrorKind::TooLong),
        ("abs(".repeat(1000), ErrorKind::TooDeep),
        ("1+".repeat(1000) + "1", ErrorKind::TooDeep),
        ("sum_over_time(vector(1)[200y:1ms])".to_owned(), ErrorKind::TooExpensive),
        ("a{x=~'(x{999}){999}'}".to_owned(), ErrorKind::RegexTooLarge),
        ("a @ 1e300".to_owned(), ErrorKind::InvalidParameter),
        (doubling, ErrorKind::LabelTooLong),
    ] {
        assert_eq!(error(&query).kind, kind, "{query}");
    }
    let range = |step| Query::parse("a").unwrap().range(&store(), 0, 20_000, step, &Options::default());
    assert_eq!(range(1).unwrap_err().kind, ErrorKind::TooManySteps);
    assert_eq!(range(0).unwrap_err().kind, ErrorKind::InvalidRange);
}

#[test]
fn deleting_any_part_of_a_query_gives_a_result_or_an_error_within_it() {
    let query =
        r#"topk by ("é") (1e+1, rate((-a{x!~'\x41ü'} offset 1s)[5s:1s] @ end())) > bool on () group_left b"#;
    let chars: Vec<char> = query.chars().collect();
    for (from, to) in (0..chars.len()).flat_map(|from| (from..=chars.len()).map(move |to| (from, to))) {
        let edited: String = chars[..from].iter().chain(&chars[to..]).collect();
        if let Err(error) = values(&edited, 2000, Options::default()) {
            assert!(from < to && error.position <= Some(edited.chars().count()), "{edited}");
        }
    }
}

#[test]
fn names_are_dropped_immediately_unless_that_is_delayed() {
    let query = "sum(-{job='web'})";
    assert_eq!(error(query).kind, ErrorKind::DuplicateSeries);
    assert_eq!(
        values(query, 2000, Options { delays_name_removal: true, ..Options::default() }),
        Ok(vec![-20.0])
    );
}

#[test]
fn planted_bugs_change_results() {
    let with = |planted_bug| Options { planted_bug, ..Options::default() };
    assert_eq!(values("rate(a[2s])", 2000, with(None)), Ok(vec![10.0]));
    assert_eq!(values("rate(a[2s])", 2000, with(Some(PlantedBug::IgnoreCounterResets))), Ok(vec![-40.0]));
    assert_eq!(values("a", 4000, with(None)), Ok(vec![]));
    assert_eq!(values("a", 4000, with(Some(PlantedBug::IgnoreStaleMarkers))), Ok(vec![10.0]));
}

#[test]
fn a_clone_of_the_store_does_not_see_later_samples() {
    let mut store = Store::default();
    let id = store.series_id(&Labels::default());
    assert!((0..70).all(|time| store.append(id, time, 1.0)));
    let snapshot = store.clone();
    assert!(!store.append(id, 69, 2.0) && store.mark_stale(id, 70));
    assert!(snapshot.samples(id, 31, 100).map(|(time, _)| time).eq(31..70));
    assert_eq!(store.samples(id, 69, 70).collect::<Vec<_>>(), [(69, Some(1.0)), (70, None)]);
}

fn expand(template: &str) -> Result<String, Error> {
    let sample = Sample { labels: Labels::new([(METRIC_NAME, "a"), ("job", "web")]), value: 1234.5678 };
    Template::parse(template)?.expand(&sample, &store(), 2000, &Options::default())
}

#[test]
fn templates_expand_as_in_prometheus() {
    for (template, expected) in [
        ("{{ $labels.job }}/{{ .Labels.pod }}: {{ $value }}", "web/: 1234.5678"),
        (r#"{{ $value | printf "%.1f"}}% for {{ "7200" | humanizeDuration }}"#, "1234.6% for 2h 0m 0s"),
        ("{{ $labels }}", "map[__name__:a job:web]"),
        ("{{ $value | humanize }} {{ humanize 0.00123 }} {{ humanize1024 1048576.0 }}", "1.235k 1.23m 1Mi"),
        (
            r#"{{ humanizeDuration $value }} {{ humanizeDuration 0.25 }} {{ humanizeDuration "90061" }}"#,
            "20m 34s 250ms 1d 1h 1m 1s",
        ),
        (
            "{{ humanizePercentage 0.123456 }} {{ humanizeTimestamp 1435065584.5 }}",
            "12.35% 2015-06-23 13:19:44.5 +0000 UTC",
        ),
        (
            r#"{{ printf "%.2f %.4g %8.1f|%-4s|%03d%%" $value $value $value "a" 7 }}"#,
            "1234.57 1235   1234.6|a   |007%",
        ),
        (
            r#"{{ 1234567.0 }} {{ 0.00001 }} {{ printf "%.3g %e %d" 99999.0 1.5 1.5 }}"#,
            "1.234567e+06 1e-05 1e+05 1.500000e+00 %!d(float64=1.5)",
        ),
        (r#"a {{- /* note */ -}} b {{ print 1 2 "c" }}"#, "ab 1 2c"),
        (r#"{{ if gt $value 2000.0 }}x{{ else if eq $labels.job "db" "web" }}y{{ else }}z{{ end }}"#, "y"),
        (r#"{{ with $labels.pod }}{{ . }}{{ else }}{{ or $labels.pod "none" | title }}{{ end }}"#, "None"),
        ("{{ range $name, $text := $labels }}{{ $name }}={{ $text }};{{ end }}", "__name__=a;job=web;"),
        (r#"{{ printf `b{job="%s"}` $labels.job | query | first | value }}"#, "10"),
        (
            r#"{{ $n := 0 }}{{ range query "{job=`web`}" | sortByLabel "__name__" }}{{ $n = .Labels.__name__ }}{{ end }}{{ $n }}"#,
            "b",
        ),
        (r#"{{ (index (query "a") 0).Value }} {{ len (query "c") }} {{ $externalLabels.cluster }}"#, "10 0 "),
        (
            r#"{{ reReplaceAll "(.*):.*" "$1" "host:80" | toUpper }} {{ match "^w" $labels.job }}"#,
            "HOST true",
        ),
        (
            r#"{{ stripPort "[::1]:80" }} {{ stripDomain "a.b.c:80" }} {{ graphLink "a > 1" }}"#,
            "::1 a:80 /graph?g0.expr=a+%3E+1&g0.tab=0",
        ),
    ] {
        assert_eq!(expand(template).as_deref(), Ok(expected), "{template}");
    }
}

#[test]
fn a_template_that_cannot_be_expanded_has_a_cause() {
    let doubling = format!("{{{{ $x := `x` }}}}{}", "{{ $x = print $x $x }}".repeat(40));
    for (template, kind) in [
        ("{{ $label.job }}", ErrorKind::TemplateUnknown),
        ("{{ if true }}{{ $x := 1 }}{{ end }}{{ $x }}", ErrorKind::TemplateUnknown),
        ("{{ $value | round }}", ErrorKind::TemplateUnknown),
        ("{{ gt $value 1 }}", ErrorKind::TemplateArguments),
        ("{{ query `c` | first }}", ErrorKind::TemplateArguments),
        ("{{ if $value }}", ErrorKind::MissingToken),
        ("{{ end }}", ErrorKind::Unexpected),
        (&"{{ if 1 }}".repeat(1000), ErrorKind::TemplateTooLarge),
        (&("{{ range $labels }}".repeat(30) + &"{{ end }}".repeat(30)), ErrorKind::TemplateTooLarge),
        (&doubling, ErrorKind::TemplateTooLarge),
    ] {
        assert_eq!(expand(template).map_err(|error| error.kind), Err(kind), "{template}");
    }
}

#[test]
fn deleting_any_part_of_a_template_or_a_panel_query_gives_a_result_or_an_error() {
    let template =
        r#"é{{- range $i, $s := query "a" }}{{ printf "%5.1fü" (.Value) -}}{{ else }}{{ $.Value }}{{ end }}"#;
    let query = r#"rate(a{x=~"${é:regex}[\\w-ü]{$job"}[$__interval]) * [[n]] # $c"#;
    let lookup = |name: &str| (name != "job").then(|| "5".to_owned());
    for text in [template, query] {
        let chars: Vec<char> = text.chars().collect();
        for (from, to) in (0..chars.len()).flat_map(|from| (from..=chars.len()).map(move |to| (from, to))) {
            let edited: String = chars[..from].iter().chain(&chars[to..]).collect();
            let error = if text == template {
                expand(&edited).err()
            } else {
                Query::parse_with_variables(&edited, &lookup).err()
            };
            assert!(
                error.is_none_or(|error| from < to && error.position <= Some(edited.chars().count())),
                "{edited}"
            );
        }
    }
}

#[test]
fn regular_expressions_have_the_syntax_of_re2() {
    let hosts: Vec<String> =
        (0..600).map(|index| format!("(node-{index}\\.eu-west\\.example\\.org)")).collect();
    for (pattern, accepted, rejected) in [
        (&*hosts.join("|"), "node-599.eu-west.example.org", "node-600.eu-west.example.org"),
        (r"\x{41}\102\x43\0?", "ABC", "AB"),
        (r"\Qa.b\E+\Q(", "a.bb(", "axb("),
        (r"\<a\>", "<a>", "a"),
        (r"[+--][\W-x][[:digit:]-z][a&&b]", ",x-&", ",y-&"),
        (r"(?P<n>a)(?<n>b)(?)(?ii:c|d)e", "abDe", "abDE"),
        (r"a{,2}b{01}c{1,2,3}d{2}", "a{,2}b{01}c{1,2,3}dd", "abcdd"),
    ] {
        let mut store = Store::default();
        for (text, value) in [(accepted, 1.0), (rejected, 2.0)] {
            let id = store.series_id(&Labels::new([(METRIC_NAME, "a"), ("x", text)]));
            store.append(id, 0, value);
        }
        let query = Query::parse(&format!("a{{x=~`{pattern}`}}")).expect(accepted);
        let samples = query.instant_vector(&store, 0, &Options::default()).unwrap();
        assert!(matches!(&samples[..], [sample] if sample.value.to_bits() == 1_f64.to_bits()), "{accepted}");
    }
    for pattern in ["(a", "[a", "[]", "[b-a]", r"(a)\1", "(?=a)", "(?<!a)b", "(?i-)", "*a", "a{2,1}", "\\"] {
        assert_eq!(error(&format!("a{{x=~`{pattern}`}}")).kind, ErrorKind::InvalidRegex, "{pattern}");
    }
}

#[test]
fn only_what_prometheus_cannot_parse_keeps_a_rule_file_from_loading() {
    let nested = format!("a{{x=~'{}b{}'}}", "(c|".repeat(80), ")".repeat(80));
    for query in [
        "label_replace(a, 'x', '', 'y', '(')",
        "label_join(a, '', '-', 'job')",
        "count_values('', a)",
        "a{x=~'.{1000}.{1000}'}",
        r"a{x=~`\pL`}",
        &nested,
    ] {
        assert!(!error(query).prevents_loading(), "{query}");
    }
    assert!(error("a{x=~'('}").prevents_loading());
}

#[test]
fn the_queries_of_rule_files_have_results() {
    for (query, expected) in [
        (r"a{job=~'/users/{id}|[\\w-.]+'}", 10.0),
        ("a{job=~'[]w[]e{1,2}[[:alpha:]]'}", 10.0),
        ("histogram_count(rate(a[2s])) or b", 10.0),
        ("sum(a) WITHOUT (x) / ON(job) GROUP_LEFT() count(b) BY (job) AND a > .5 < 2e+1", 10.0),
        ("{__name__=~'a|b', __name__!='b'} != ON(__name__) {__name__=~'a|b'} OFFSET 1s", 10.0),
        ("sum by (job) ((a > 0) * on (job) group_left(__name__) b)", 100.0),
        ("# Note\na - ignoring(x) group_right\n  max_over_time(b{job=~`web|`}[1w]) or :a:b{} or a:b:", -40.0),
        ("topk by(job) (1, a) unless on() count_values by (job) ('hash', c)", 10.0),
        ("predict_linear(a[6h:1s], 60 * 0) > -0.5 and on() max(b offset 1s)", 10.0),
        // Subqueries skip the time before the first sample, but only if they have no result there.
        ("count_over_time((a > 0)[30d:1s])", 2.0),
        ("count_over_time((a or on () vector(0))[10s:1s]) > 2", 8.0),
        ("count_over_time(absent(a)[10s:1s])", 8.0),
        ("count_over_time((a offset -2s)[10s:1s])", 2.0),
    ] {
        assert_eq!(values(query, 2000, Options::default()), Ok(vec![expected]), "{query}");
    }
}
