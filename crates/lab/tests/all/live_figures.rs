//! Live figures: reading a block, playing it, and writing a run as one.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::i18n::labeled::Labeled;
use netsplit_lab::scenario::Scenario;
use netsplit_lab::scenario::figure::Figure;
use netsplit_lab::teach::figure::{Block, Canvas, Export, Input, Player, still_svg, unmet_claims};
use netsplit_lab::{Experiment, gallery, workbench_scenario};

const FAILOVER: &str = "\
system: single_leader
figure:
  controls:
    - {set: replication, to: [asynchronous, synchronous]}
  buttons:
    - label: Cut the leader off
      fault: {kind: partition, groups: [[leader, c1]], for: 6s}
  number: lost_writes
  caption: true
";

fn open(source: &str) -> Player {
    Block::parse(source)
        .and_then(|block| block.open())
        .unwrap_or_else(|mistakes| panic!("{source}\n{mistakes:?}"))
}

fn first_mistake(source: &str) -> (usize, String) {
    let mistakes = Block::parse(source).and_then(|block| block.open()).err().expect("a mistake");
    (mistakes[0].line, mistakes[0].text.clone())
}

fn play_to_end(player: &mut Player) {
    for _ in 0..100_000 {
        if player.run().finished() {
            return;
        }
        player.play(0.1);
    }
    panic!("the figure never ends");
}

fn final_hash(scenario: &Scenario) -> String {
    let mut run = Experiment::open(scenario).expect("a valid scenario");
    run.seek(run.duration());
    format!("{:?}", run.trace_hash())
}

#[test]
fn every_system_alone_is_a_figure_without_overlaps() {
    let mut problems = Vec::new();
    for algorithm in catalog().patterns.iter().flat_map(|pattern| &pattern.algorithms) {
        let mut player = open(&format!("system: {}", algorithm.id));
        player.play(0.1);
        for (width, height) in [(718.0, 264.0), (356.0, 320.0)] {
            let mut canvas = Canvas::default();
            canvas.update(&player, width, height);
            assert!(!canvas.layers()[0].1.is_empty(), "{} draws nothing", algorithm.id);
            problems
                .extend(canvas.problems().iter().map(|it| format!("{} at {width} px: {it}", algorithm.id)));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_control_replays_the_readers_fault() {
    let mut player = open(FAILOVER);
    player.take(Input::Press(0)).unwrap();
    play_to_end(&mut player);
    assert!(player.numbers()[0].value > Some(0.0) && player.is_used(0));
    let faults = player.run().document().faults.clone();

    player.take(Input::Choose { control: 0, option: 1 }).unwrap();
    play_to_end(&mut player);
    assert_eq!((player.numbers()[0].value, &player.run().document().faults), (Some(0.0), &faults));

    player.take(Input::StartOver).unwrap();
    assert!(player.run().document().faults.is_empty());
    assert_eq!(player.options(), [1]);
}

#[test]
fn the_effect_of_a_button_shows_within_ten_seconds() {
    let mut player = open(FAILOVER);
    player.take(Input::Press(0)).unwrap();
    (0..100).for_each(|_| player.play(0.1));
    assert!(player.caption().unwrap().text.contains("discards"), "{:?}", player.caption());
}

#[test]
fn scripted_operations_are_the_only_traffic() {
    let mut player = open(
        "system: raft\noperations:
  - {at: 2s, client: c1, f: write, key: x, value: 1}
  - {at: 3s, client: c2, f: read, key: x}
figure: {number: answered}",
    );
    play_to_end(&mut player);
    assert_eq!(player.numbers()[0].value, Some(2.0));
}

#[test]
fn a_control_for_the_rate_changes_the_traffic() {
    let answered = |option: usize| {
        let mut player =
            open("system: raft\nfigure: {controls: [{set: workload.rate, to: [2, 20]}], number: answered}");
        player.take(Input::Choose { control: 0, option }).unwrap();
        play_to_end(&mut player);
        player.numbers()[0].value.unwrap()
    };
    assert!(answered(1) > 5.0 * answered(0));
}

#[test]
fn lost_writes_are_offered_only_where_they_are_counted() {
    assert_eq!(first_mistake("system: round_robin\nfigure: {number: lost_writes}").0, 2);
    let mut player = open("story: ring-of-sites\nfigure: {number: [lost_writes, dropped]}");
    play_to_end(&mut player);
    let numbers = player.numbers();
    assert!(numbers[0].is_bad && numbers[0].value == numbers[1].value, "{numbers:?}");
}

#[test]
fn a_still_shows_the_effect_of_the_first_button() {
    let mut player = open(FAILOVER);
    player.pose();
    assert!(player.numbers()[0].is_bad && still_svg(&mut player, None).contains("Cut the leader off"));

    // These writes are lost only after the partition has healed.
    let mut player = open(
        &FAILOVER
            .replace("system: single_leader", "system: multi_leader")
            .replace("leader, c1", "n1, c1")
            .replace("{set: replication, to: [asynchronous, synchronous]}", "nodes"),
    );
    player.pose();
    assert!(player.numbers()[0].is_bad);
}

#[test]
fn a_claim_must_hold_whenever_the_reader_presses() {
    let block =
        "system: raft\nfigure:\n  buttons: [{label: Stop, fault: {kind: crash, nodes: [n1, n2, n3]}}]\n";
    let mut player = open(&format!("{block}  number: answered"));
    player.pose();
    play_to_end(&mut player);
    let answered = player.numbers()[0].value.unwrap();
    let unmet = |at: &str| {
        let claim =
            format!("{block}  expect: {{press: Stop, {at} numbers: {{answered: {{max: {answered}}}}}}}");
        unmet_claims(&open(&claim)).unwrap().to_string()
    };
    assert_eq!(unmet("at: 1s,"), "");
    assert!(unmet("").contains("if the reader presses at"), "{}", unmet(""));
}

#[test]
fn the_link_continues_the_readers_run() {
    let mut player = open(FAILOVER);
    player.take(Input::Press(0)).unwrap();
    (0..30).for_each(|_| player.play(0.1));
    let json = netsplit_lab::scenario::link::extract_json(&player.link()).ok().flatten().expect("a link");
    let linked = netsplit_lab::scenario::read(&json, catalog()).expect("a valid scenario");
    assert_eq!(linked.view.cursor.map(|cursor| cursor.time.0), Some(player.run().now()));
    assert_eq!(final_hash(&linked), final_hash(player.run().document()));
}

#[test]
fn a_button_can_add_the_node_after_the_figures_last() {
    let source =
        "system: consistent_hashing\nfigure: {buttons: [{label: Add, action: {kind: add_node, node: n4}}]}";
    assert_eq!(Block::parse(source).unwrap().scenario().unwrap().system.nodes, Some(3));
}

#[test]
fn a_mistake_has_its_line_and_a_suggestion() {
    for (right, wrong, line, suggestion) in [
        ("single_leader", "single_leder", 1, "single_leader"),
        ("set: replication", "set: replicaton", 4, "replication"),
        ("synchronous]", "syncronous]", 4, "synchronous"),
        ("kind: partition", "kind: partion", 7, "partition"),
        ("lost_writes", "lost_write", 8, "lost_writes"),
        ("caption", "captoin", 9, "caption"),
    ] {
        let (found, text) = first_mistake(&FAILOVER.replace(right, wrong));
        assert!(
            found == line && text.contains(&format!("\"{suggestion}\"")),
            "{wrong}: line {found}: {text}"
        );
    }
    assert!(first_mistake("system:raft").1.contains("\"system: raft\""));
    assert!(first_mistake("story: minority-leadr").1.contains("\"minority-leader\""));
    assert!(first_mistake("system: {algorithm: raft, nodes: 9}\nworkload: {clients: 90}").1.contains("60"));
}

#[test]
fn a_block_with_a_byte_order_mark_and_windows_line_ends_is_the_same() {
    let saved = format!("\u{feff}{}", FAILOVER.replace('\n', "\r\n"));
    assert_eq!(open(&saved).link(), open(FAILOVER).link());
}

#[test]
fn only_false_claims_are_reported() {
    let unmet =
        |claim: &str| unmet_claims(&open(&format!("{FAILOVER}  expect: {claim}"))).unwrap().list.len();
    assert_eq!(
        unmet(
            "{press: Cut the leader off, at: 3s, numbers: {lost_writes: {min: 1}}, violates: linearizable}"
        ),
        0
    );
    assert_eq!(
        unmet("{press: Cut the leader off, at: 3s, numbers: {lost_writes: 0}, holds: linearizable}"),
        2
    );
    assert_eq!(
        unmet("{press: Cut the leader off, set: {replication: synchronous}, numbers: {lost_writes: 0}}"),
        0
    );
}

#[test]
fn an_authors_text_stays_text_in_a_still() {
    let source = "system: raft\ntitle: <b>\nfigure: {caption: </text><script>, number: {of: ok, label: <i>}}";
    let svg = still_svg(&mut open(source), Some("https://example.org/?\"<a>"));
    assert!(["<b>", "<script>", "<i>", "<a>"].iter().all(|tag| !svg.contains(tag)), "{svg}");
    assert!(svg.contains("&lt;script&gt;"));
}

#[test]
fn an_exported_block_has_the_same_run() {
    let mut scenario = workbench_scenario("replication", "kafka");
    scenario.title = "true: \"yes\" # ```\nno".to_owned();
    scenario.duration = netsplit_lab::scenario::Duration::from_secs(5);
    let export = Export::new(&scenario).unwrap();
    let controls =
        export.controls().into_iter().take(3).map(|Labeled { value: control, .. }| control).collect();
    let figure = Figure { controls, numbers: vec![export.numbers().remove(0).value], ..Figure::default() };
    let player = open(&export.block(&figure));
    assert_eq!((player.figure(), player.title()), (&figure, scenario.title.clone()));
    assert_eq!(final_hash(player.run().document()), final_hash(&scenario));
}

#[test]
fn a_story_is_exported_by_its_id_until_its_faults_become_buttons() {
    let story = Block::parse("story: leader-crash").unwrap().scenario().unwrap();
    let export = Export::new(&story).unwrap();
    assert_eq!(export.block(&Figure::default()), "story: leader-crash\n");

    let player = open(&export.block(&Figure { buttons: export.fault_buttons(), ..Figure::default() }));
    assert_eq!(player.figure().buttons.len(), story.faults.len());
    assert!(player.run().document().faults.is_empty() && player.run().document().moments.is_empty());
}

#[test]
fn every_story_survives_the_export() {
    for entry in gallery::gallery() {
        let mut story = Block::parse(&format!("story: {}", entry.id)).unwrap().scenario().unwrap();
        story.view.story = None;
        let block = Export::new(&story).unwrap().block(&Figure::default());
        let read = Block::parse(&block).ok().and_then(|block| block.scenario().ok());
        let mut read = read.unwrap_or_else(|| panic!("{}:\n{block}", entry.id));
        for scenario in [&mut story, &mut read] {
            catalog().leave_out_defaults(scenario);
        }
        let parts =
            |it: Scenario| (it.seed, it.system.nodes, it.workload, it.operations, it.faults, it.moments);
        assert_eq!(parts(read), parts(story), "{}", entry.id);
    }
}

#[test]
fn a_still_of_scripted_operations_shows_their_outcome() {
    let mut player = open(
        "system: {algorithm: multi_leader, nodes: 2}\nnetwork: {latency: 100ms}\noperations:\n\
         - {at: 1s, client: c1, f: write, key: k0}\n- {at: 1.02s, client: c2, f: write, key: k0}\n\
         figure: {number: lost_writes}",
    );
    player.pose();
    assert_eq!(player.numbers()[0].text, "1");
}

#[test]
fn a_share_is_shown_in_percent_and_is_bad_above_its_limit() {
    let mut player = open(
        "system: {algorithm: cache_servers, nodes: 4, params: {placement: modulo}}\nworkload: {keys: 1000}\n\
         actions: [{at: 3s, kind: add_node, node: n5}]\n\
         figure: {number: [{of: moved_share, limit: 0.5}, {of: largest_share, limit: 0.5}]}",
    );
    play_to_end(&mut player);
    let [moved, largest] = &player.numbers()[..] else { panic!("two numbers") };
    assert_eq!(moved.text, format!("{:.0}%", 100.0 * moved.value.unwrap()));
    assert!(moved.is_bad && !largest.is_bad && largest.value > Some(0.2), "{moved:?} {largest:?}");
}

#[test]
fn a_claim_can_name_the_leader() {
    let unmet = |leader: &str| {
        let source = format!("system: bully\nfigure: {{expect: {{leader: {leader}}}}}");
        unmet_claims(&open(&source)).unwrap().list.len()
    };
    assert_eq!([unmet("n3"), unmet("n1")], [0, 1]);
}

#[test]
fn a_chart_keeps_its_scale_when_a_control_lowers_the_values() {
    let mut player =
        open("system: round_robin\nfigure: {chart: latency, controls: {set: workload.rate, to: [200, 1]}}");
    let mut canvas = Canvas::default();
    let mut has_timeout_tick = |option| {
        player.take(Input::Choose { control: 0, option }).unwrap();
        player.skip_to_telling_moment();
        canvas.update(&player, 718.0, 240.0);
        format!("{:?}", canvas.layers()).contains("\"1,000\"")
    };
    assert_eq!([1, 0, 1].map(&mut has_timeout_tick), [false, true, true]);
}

#[test]
fn a_limit_or_a_leader_of_the_wrong_type_is_a_mistake() {
    for field in ["number: {of: p99, limit: high}", "expect: {leader: [n1]}"] {
        assert_eq!(first_mistake(&format!("system: raft\nfigure:\n  {field}")).0, 3, "{field}");
    }
}
