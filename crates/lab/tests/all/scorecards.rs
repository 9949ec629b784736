//! The built-in scorecards reach the textbook's conclusions, a cell's link gives its numbers, and users' tables are fair.

use netsplit_lab::Experiment;
use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::scenario::link::extract_json;
use netsplit_lab::scenario::{self, Scenario, Target};
use netsplit_lab::teach::explanation::{Explainer, Question};
use netsplit_lab::teach::scorecard::{
    BUILT_IN_IDS, Cell, Change, ColumnGroup, Format, List, Runner, Scorecard, Table, Tone, reason,
};
use netsplit_testkit::sample;

fn read(source: &str) -> Scorecard {
    Scorecard::read(source).unwrap_or_else(|mistakes| panic!("{mistakes:?}"))
}

fn measure(source: &str) -> Table {
    let (scorecard, mut runner) = (read(source), Runner::default());
    scorecard
        .finished_table(&Vec::from_iter((0..scorecard.cell_count()).map(|cell| runner.run(&scorecard, cell))))
}

fn mistake(source: &str) -> String {
    let mistakes = Scorecard::read(source).err().expect("a mistake");
    format!("{}: {}", mistakes[0].line, mistakes[0].text)
}

fn scenario_in(link: &str) -> Scenario {
    scenario::read(&extract_json(link).unwrap().unwrap(), catalog()).unwrap()
}

/// The first number in a text. A time is in seconds.
fn number(text: &str) -> f64 {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let start = text.find(is_digit).unwrap_or_else(|| panic!("no number in {text:?}"));
    let digits = text[start..].split(|it| !is_digit(it) && it != '.').next().unwrap();
    let is_milliseconds = text[start + digits.len()..].starts_with("\u{a0}ms");
    digits.trim_end_matches('.').parse::<f64>().unwrap() / if is_milliseconds { 1000.0 } else { 1.0 }
}

/// A built-in scorecard, measured with seeds that the published one does not use.
struct Results(Table);

impl Results {
    fn of(id: &str) -> Self {
        let table = measure(&format!("scorecard: {id}\nseeds: [101, 202, 303]"));
        assert!((4..=6).contains(&table.rows.len()) && table.columns.len() >= 5);
        assert!(table.rows.iter().all(|row| row.choose.starts_with("Choose it")));
        assert!(table.cells.iter().flatten().all(|cell| cell.link.is_some()), "every fault applies");
        Self(table)
    }

    /// Finds a cell by the start of its row's name and a part of its column's.
    fn cell(&self, row: &str, column: &str) -> &Cell {
        let mut cells = self.0.cells.iter().flatten();
        cells.find(|cell| cell.row.starts_with(row) && cell.column.contains(column)).expect("the cell exists")
    }

    /// Asserts that the cells of these rows contain a phrase, among their words or their facts.
    #[track_caller]
    fn says(&self, rows: &[&str], column: &str, phrase: &str) {
        for Cell { row, text, facts, .. } in rows.iter().map(|row| self.cell(row, column)) {
            assert!(format!("{text} {facts:?}").contains(phrase), "{row}, {column}: {text}. {facts:?}");
        }
    }

    #[track_caller]
    fn keeps_data(&self, rows: &[&str]) {
        for cell in
            self.0.cells.iter().flatten().filter(|cell| rows.iter().any(|row| cell.row.starts_with(row)))
        {
            assert_ne!(cell.tone, Tone::Bad, "{}, {}: {}", cell.row, cell.column, cell.text);
        }
    }

    fn failed(&self, row: &str, column: &str) -> u64 {
        self.cell(row, column).failed.unwrap()
    }

    /// The number in front of a phrase in a cell's facts.
    fn figure(&self, row: &str, column: &str, phrase: &str) -> f64 {
        let facts = self.cell(row, column).facts.join(" ");
        let (before, _) = facts.split_once(phrase).unwrap_or_else(|| panic!("{row}, {column}: {facts}"));
        number(before.rsplit(' ').next().unwrap())
    }
}

#[test]
fn balancers_that_watch_load_avoid_a_slow_backend_but_feed_one_that_fails_fast() {
    let table = Results::of("load_balancing");
    for aware in ["Least connections", "Two choices", "Peak EWMA"] {
        for blind in ["Round robin", "Hashing"] {
            for column in ["slow", "dies"] {
                assert!(
                    3 * table.failed(aware, column) < table.failed(blind, column),
                    "{aware}, {blind}, {column}"
                );
            }
            assert!(
                table.failed(aware, "fails fast") > table.failed(blind, "fails fast"),
                "{aware}, {blind}"
            );
        }
    }
    assert!(
        table.figure("Peak EWMA", "slow", "% of requests") < table.figure("Least", "slow", "% of requests")
    );
    let latency = |row| number(&table.cell(row, "Healthy").text);
    assert!(latency("Least") < latency("Round robin") && latency("Round robin") < latency("Hashing"));
    table.says(&["Round robin", "Least", "Two choices", "Peak EWMA"], "hot key", "No effect");
    table.says(&["Hashing"], "hot key", "requests fail");
}

#[test]
fn modulo_moves_most_keys_and_ranges_send_rising_keys_to_one_server() {
    let table = Results::of("sharding");
    let moved = |row| table.figure(row, "Add", "% of the keys move");
    assert!((75.0..=85.0).contains(&moved("Modulo")), "4 of 5 keys");
    for row in ["Virtual nodes", "Fixed slots"] {
        assert!((15.0..=25.0).contains(&moved(row)), "{row}: 1 of 5 keys");
        assert_eq!(table.cell(row, "Healthy").detail, "per request", "{row} is even");
    }
    assert!(moved("A ring") < 50.0 && moved("Key ranges") < 25.0);
    assert!(table.figure("A ring", "Healthy", "% of requests") > 33.0, "one point per server is uneven");
    assert!(table.figure("Key ranges", "Rising", "% of requests") > 90.0);
    table.says(&["Modulo", "Virtual nodes", "Fixed slots"], "Rising", "No effect");
    for row in &table.0.rows {
        assert!(table.figure(&row.name, "hot key", "% of requests") > 90.0, "no placement splits one key");
    }
}

#[test]
fn replication_trades_latency_and_availability_for_durability() {
    let table = Results::of("replication");
    table.says(&["Asynchronous"], "cut off", "writes lost");
    let others = ["Synchronous", "Fully", "Chain", "Raft", "Majority"];
    assert!(others.iter().all(|row| !format!("{:?}", table.cell(row, "cut off").facts).contains("lost")));
    table.says(&["Synchronous"], "cut off", "stale read");
    table.keeps_data(&["Raft", "Majority", "Chain"]);
    table.says(&["Fully"], "follower dies", "No writes");
    table.says(&["Asynchronous", "Synchronous", "Raft"], "follower dies", "No effect");
    table.says(&["Asynchronous", "Synchronous", "Raft"], "far away", "No effect");
    table.says(&["Fully", "Chain"], "far away", "slow");
    table.says(&["Raft"], "leader dies", "takes over");
    table.says(&["Chain"], "leader dies", "No writes for 1");
    table.says(&["Chain", "Raft"], "cut off", "The others wait");
    table.says(&["Majority"], "cut off", "The others notice nothing");
    assert!(!table.cell("Majority", "leader dies").text.contains("Down"));
    let latency = |row| number(&table.cell(row, "Healthy").text);
    assert!(others.iter().all(|row| latency("Asynchronous") <= latency(row)));
}

#[test]
fn only_a_majority_prevents_two_leaders_and_it_stops_without_one() {
    let table = Results::of("leader_election");
    table.says(&["Bully", "Ring"], "cut off", "Two leaders");
    table.keeps_data(&["Raft", "ZooKeeper"]);
    table.says(&["Leases"], "pauses", "Two nodes hold the lease");
    table.says(&["Leases"], "pauses", "the data stays correct");
    assert_ne!(table.cell("Leases", "cut off").tone, Tone::Bad);
    table.says(&["Bully", "Ring", "Leases", "Raft", "ZooKeeper"], "leader dies", "takes over as leader");
    table.says(&["Raft", "ZooKeeper"], "Three servers", "until the fault ends");
    table.says(&["Bully", "Leases"], "Three servers", "takes over as leader");
    assert!(!table.cell("ZooKeeper", "flaps").facts.concat().contains("takes over"));
}

#[test]
fn eventual_consistency_stays_available_and_last_write_wins_loses_writes() {
    let table = Results::of("eventual_consistency");
    for column in ["partition", "wrong clock"] {
        table.says(&["Last write wins"], column, "writes lost");
    }
    table.keeps_data(&["Vector clocks", "A CRDT", "Raft"]);
    table.says(&["Vector clocks"], "partition", "siblings to merge");
    assert!(!table.cell("A CRDT", "partition").facts.concat().contains("siblings"));
    for row in ["Last write wins", "Vector clocks", "A CRDT"] {
        table.says(&[row], "partition", "Replicas agree");
        assert_eq!([table.failed(row, "partition"), table.failed(row, "away")], [0, 0]);
    }
    table.says(&["Raft"], "partition", "1 client waits");
    table.says(&["Raft"], "away", "Down for");
}

#[test]
fn a_cells_link_gives_its_numbers_and_its_reason() {
    for id in BUILT_IN_IDS {
        let (scorecard, mut runner) = (read(id), Runner::default());
        for index in sample(0..scorecard.cell_count()) {
            let cell = scorecard.cell(index, &runner.run(&scorecard, index));
            let (scenario, name) =
                (scenario_in(cell.link.as_ref().unwrap()), format!("{id}, {}, {}", cell.row, cell.column));
            let mut run = Experiment::open(&scenario).unwrap();
            run.seek(scenario.duration.0);
            assert_eq!(Some(run.operation_counts().failed), cell.failed, "{name}");
            if scenario.faults.is_empty() {
                continue;
            }
            assert!(!reason(cell.figure.as_ref().unwrap()).is_empty(), "{name}");
            let explainer = Explainer::new(&scenario, &Question::LastFault, scenario.duration.0).unwrap();
            let harm = explainer.explanation().harm.clone();
            assert_eq!(harm.is_some(), cell.tone != Tone::Good, "{name}: {}", cell.text);
            let amount = harm.map_or(0.0, |harm| harm.amount as f64);
            // A time is cut off after two digits. The leaders are counted by the scorecard alone.
            if amount > 0.0 && !cell.text.ends_with(" once") && !cell.text.starts_with("Two leaders") {
                let stated = cell
                    .text
                    .split_once(" for ")
                    .or(cell.text.split_once(" waits "))
                    .map_or_else(|| number(&cell.text), |(_, time)| number(time) * 1e9);
                assert!((0.9..1.001).contains(&(stated / amount)), "{name}: {}, but {amount}", cell.text);
            }
        }
    }
}

const SMALL: &str = "\
base: {system: {nodes: 3}, duration: 8s, workload: {rate: 10}}
rows: [bully, chain, round_robin]
seeds: 1
columns:
";

#[test]
fn roles_find_each_rows_own_nodes_and_a_partition_keeps_two_sides() {
    let columns = "  - faults: [{at: 4s, kind: crash, node: leader}]\n  - faults: [{at: 4s, kind: partition, groups: [[n1], [n2, n3]]}]";
    let table = measure(&format!("{SMALL}{columns}"));
    let targets = Vec::from_iter(
        table.cells.iter().flatten().map(|it| scenario_in(it.link.as_ref().unwrap()).faults.remove(0).target),
    );
    let node = |name: &str| Target::Node(name.to_owned());
    assert_eq!([&targets[0], &targets[2], &targets[4]], [&node("n3"), &node("n1"), &node("b1")]);
    assert!(table.cells[4].as_ref().unwrap().facts.concat().contains("no leader"));
    let Target::Groups(sides) = &targets[3] else { panic!("{:?}", targets[3]) };
    assert_eq!(
        sides.iter().map(Vec::len).collect::<Vec<_>>(),
        [1, 3],
        "the chain's master joins the larger side"
    );
}

#[test]
fn a_column_that_does_not_apply_says_why() {
    for (column, why) in [
        ("{faults: [{at: 4s, kind: crash, node: n7}]}", "n7"),
        ("{faults: [{at: 9s, kind: crash, node: leader}]}", "at 9 s, but the run ends at 8 s"),
        ("{system: {params: {rising: true}}}", "cannot set “Rising keys”"),
    ] {
        let cell = measure(&format!("{SMALL}  - {column}")).cells.remove(0).unwrap();
        assert_eq!((cell.text.as_str(), cell.link, cell.failed), ("Does not apply", None, None), "{column}");
        assert!(cell.detail.contains(why), "{}", cell.detail);
    }
}

#[test]
fn a_mistake_has_its_line_and_a_large_table_its_limit() {
    let many = |word: &str, count| format!("[{}]", vec![word; count].join(", "));
    for (source, expected) in [
        (format!("{SMALL}  - faults:\n    - {{at: 1s, kind: crahs, node: leader}}"), "6: "),
        ("columns: [a]\nrows:\n  - raft\n  - rfat".to_owned(), "4: "),
        ("scorecard: replicaton".to_owned(), "did you mean \"replication\""),
        (format!("rows: {}\ncolumns: [a]", many("raft", 21)), "20"),
        (format!("rows: {}\ncolumns: {}\nseeds: 25", many("raft", 20), many("a", 12)), "the limit is 2,000"),
        (
            "base: {duration: 1h, workload: {rate: 5000}}\nrows: [raft]\ncolumns: [a]".to_owned(),
            "the limit is 20,000,000",
        ),
    ] {
        assert!(mistake(&source).contains(expected), "{}", mistake(&source));
    }
}

#[test]
fn an_edit_keeps_the_other_cells_and_drops_a_note_that_it_outdates() {
    let before = read("replication");
    let after = read(&Change::Remove(List::Rows, 0).apply("replication", before.document()));
    assert_eq!((after.key(0), after.built_in_id()), (before.key(5), None));
    let path = ["columns", "1", "faults", "0", "for"].map(str::to_owned).to_vec();
    let longer = read(&Change::Set(path, "10s".into()).apply("replication", before.document()));
    assert!(longer.key(0) == before.key(0) && longer.key(1) != before.key(1));
    assert_eq!([&longer.table().columns[1].note, &longer.table().columns[2].note], ["", "for 8 s"]);
    let path = ["rows", "0", "system", "params", "replication"].map(str::to_owned).to_vec();
    let row = read(&Change::Set(path, "synchronous".into()).apply("replication", before.document()))
        .table()
        .rows
        .remove(0);
    assert_eq!([row.name, row.choose], ["Single leader", ""]);
    let link = longer.link();
    assert_eq!(
        read(&Scorecard::source_in_link(link.split_once('/').unwrap().1).unwrap()).document(),
        longer.document()
    );
    for column in before.column_offers().into_iter().flat_map(|ColumnGroup { columns, .. }| columns) {
        read(&Change::Add(List::Columns, column).apply("replication", before.document()));
    }
}

fn changed(source: &str, change: Change) -> String {
    change.apply(source, &Scorecard::parse(source).unwrap())
}

fn set_title(title: &str) -> Change {
    Change::Set(vec!["title".to_owned()], title.into())
}

#[test]
fn an_edit_keeps_each_comment_with_its_entry() {
    let source = "\
# For week 3
title: 'Größe # 1' # agreed with Ann
notes: |
  # not a comment
rows:
  # The candidates
  - raft # the favorite
  - name: C#
    # Try etcd too
    system: bully # the oldest
columns: [Healthy]
# seeds: 9
";
    let renamed = "\
# For week 3
title: New # agreed with Ann
notes: \"# not a comment\\n\"
rows:
  # The candidates
  - {system: {algorithm: raft}} # the favorite
  - name: \"C#\"
    # Try etcd too
    system: {algorithm: bully} # the oldest
columns: [{name: Healthy}]
# seeds: 9
";
    assert_eq!(changed(source, set_title("New")), renamed);
    assert_eq!(changed(renamed, set_title("New")), renamed);
    let without_raft = renamed.replace("  - {system: {algorithm: raft}} # the favorite\n", "");
    assert_eq!(changed(renamed, Change::Remove(List::Rows, 0)), without_raft);
    let untitled = changed(renamed, Change::Set(vec!["title".to_owned()], serde_json::Value::Null));
    assert!(untitled.starts_with("# For week 3\n# agreed with Ann\nnotes:"), "{untitled}");
}

#[test]
fn an_edit_keeps_the_comments_of_json_and_of_a_built_in_table() {
    let json =
        "{\n// Für Ann\n\"title\": \"a // b\",\n\"rows\": [\"raft\",], /* one */\n\"columns\": [\"x\"]}";
    let expected = "# Für Ann\ntitle: New\nrows: [{system: {algorithm: raft}}] # one\ncolumns: [{name: x}]\n";
    assert_eq!(changed(json, set_title("New")), expected);
    let inherited = changed("scorecard: replication # as in the guide", set_title("New"));
    assert!(inherited.starts_with("# as in the guide\n"), "{inherited}");
    assert_eq!(read(&inherited).cell_count(), read("replication").cell_count());
}

#[test]
fn the_workbenchs_faults_become_a_column_of_roles() {
    let run = r#"{"system": {"algorithm": "bully", "nodes": 3}, "faults": [{"at": "9s", "kind": "crash", "node": "n3"},
        {"at": "10s", "kind": "pause", "node": "n1", "for": "1s"}, {"at": "12s", "kind": "restart", "node": "n3"}]}"#;
    let Some(Change::Add(List::Columns, column)) =
        Change::add_column(&scenario::read(run, catalog()).unwrap(), &read("replication"))
    else {
        panic!("no column")
    };
    let faults = column["faults"].as_array().unwrap().iter();
    let summary = Vec::from_iter(
        faults.map(|it| format!("{} {} {}", it["node"], it["at"], it["for"]).replace('"', "")),
    );
    assert_eq!(summary[0], "leader 4s 3s");
    assert!(summary.len() == 2 && summary[1].ends_with(" 5s 1s"), "{summary:?}");
}

#[test]
fn names_stay_text_in_every_export() {
    let table = measure(
        "title: <b>T</b>\nbase: {duration: 3s}\nseeds: 1\nrows: [{name: '=1|<i>[a](b)', system: raft}]\ncolumns: [x]",
    );
    let export = |format| table.export(format, "https://example.org/");
    for format in [Format::Html, Format::Slide] {
        assert!(
            export(format).contains("&lt;i&gt;") && !export(format).contains("<b>T"),
            "{}",
            export(format)
        );
    }
    assert!(export(Format::Markdown).contains(r"1\|&lt;i\>\[a\]"), "{}", export(Format::Markdown));
    assert!(export(Format::Csv).contains("\n'=1|"), "{}", export(Format::Csv));
}

#[test]
fn a_row_that_fails_without_any_fault_does_not_seem_to_win() {
    let table = measure(
        "base: {duration: 8s, workload: {rate: 60, timeout: 500ms}}\nseeds: 1\n\
         rows: [{system: {algorithm: round_robin, nodes: 2, params: {service: 200ms}}}]\n\
         columns: [Healthy, {faults: [{at: 4s, kind: crash, node: n1}]}]",
    );
    let cells = Vec::from_iter(table.cells.into_iter().flatten());
    assert_eq!([cells[0].tone, cells[1].tone], [Tone::Warning; 2]);
    assert_eq!(cells[1].detail, "It also fails when healthy");
}

#[test]
fn a_long_column_from_the_workbench_makes_the_runs_longer() {
    let run = r#"{"system": {"algorithm": "bully"}, "duration": "60s", "faults": [
        {"at": "20s", "kind": "crash", "node": "n1"}, {"at": "40s", "kind": "crash", "node": "n2"}]}"#;
    let table = read("replication");
    let change = Change::add_column(&scenario::read(run, catalog()).unwrap(), &table).unwrap();
    assert_eq!(read(&change.apply("replication", table.document())).document()["base"]["duration"], "28s");
}
