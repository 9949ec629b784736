//! The picture of a story shows the thing that the story is about.

use netsplit_lab::Experiment;
use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::scene::{Board, Tracks};
use netsplit_lab::stage::{Figure, Options, Picture, describe_board};
use netsplit_lab::teach::story::representative_still;
use netsplit_sim::scene::TrayContents;
use netsplit_sim::time::{MILLISECOND, SECOND};
use netsplit_testkit::{documents, stories};
use serde_json::{Value, json};

fn decisive_description(id: &str) -> String {
    describe_board(&representative_still(&stories::story(id)).expect("a valid story").snapshot).join(" ")
}

#[test]
fn letters_show_the_ids_that_order_them() {
    let description = decisive_description("two-inserts-one-place");
    assert!(description.contains("O (n2:3") && description.contains("A (n1:3"), "{description}");
}

#[test]
fn the_database_queue_outgrows_the_timeout() {
    let still = representative_still(&stories::story("fifth-cache-server")).expect("a valid story");
    let Some(Board::Queue(queue)) = &still.snapshot.scene.board else { panic!("no queue board") };
    let [TrayContents { count: in_time, .. }, TrayContents { count: too_late, .. }] =
        queue.phases[1].items[0].contents[..]
    else {
        panic!("no queue")
    };
    // The timeout of 2 s covers 125 queries of 16 ms.
    assert!(in_time == 125 && too_late > 0);
}

#[test]
fn hedging_shortens_the_p99_bar_on_an_unchanged_scale() {
    let board = |hedge: &str| -> Tracks {
        let mut document: Value =
            serde_json::from_str(netsplit_lab::gallery::document("hedging").expect("a story")).expect("JSON");
        document["system"]["params"]["hedge"] = json!(hedge);
        let mut run = documents::open(&document);
        documents::advance(&mut run, 7 * SECOND);
        match stage_snapshot(&run, &run.frame(), Some("clocks"), &[]).scene.board {
            Some(Board::Clocks(board)) => board,
            _ => panic!("no latency board"),
        }
    };
    let (hedged, plain) = (board("hedged"), board("off"));
    let p99 = |board: &Tracks| board.rows[3].spans[0].to;
    assert_eq!(hedged.to, plain.to);
    assert!(p99(&hedged) < 100 * MILLISECOND && p99(&plain) > 400 * MILLISECOND);
}

#[test]
fn the_home_page_draws_the_queue_of_a_slow_server_without_a_board() {
    let mut document: Value =
        serde_json::from_str(netsplit_lab::gallery::document("six-servers").expect("a story")).expect("JSON");
    document["faults"] = json!([{"at": "0s", "kind": "slow", "node": "b4", "factor": 8}]);
    let mut run = documents::open(&document);
    documents::advance(&mut run, 400 * MILLISECOND);
    let snapshot = stage_snapshot(&run, &run.frame(), None, &[]);
    let queued = snapshot.actors.iter().find(|actor| actor.name == "b4").expect("a backend").queued as usize;
    assert!(queued > 5);
    for (width, height) in [(820.0, 306.0), (364.0, 264.0)] {
        let mut options = Options::new(width, height);
        options.hides_board = true;
        let picture = Picture::new(&snapshot, &options);
        let has_queue = picture.map.iter().any(
            |shape| matches!(&shape.figure, Figure::Rects { rects: squares, .. } if squares.len() == queued),
        );
        assert!(has_queue, "at a width of {width}");
    }
}

/// Runs the shop of the lesson on cascading failures, whose payment provider is slow from the first second on.
fn shop(workers: u32, timeout: &str, retries: u32) -> Experiment {
    let payment =
        json!({"do": "call", "to": "payments", "when": "write", "timeout": timeout, "retries": retries});
    let systems = json!([
        {"name": "users", "system": "users", "params": {"rate": 40, "write_share": 0.25, "timeout": "10s", "retries": retries}, "calls": "shop"},
        {"name": "shop", "system": "service", "nodes": 1, "params": {"workers": workers, "queue_limit": 0}, "steps": [payment]},
        {"name": "payments", "system": "api", "params": {"effect": "charge", "work": "250ms"}},
    ]);
    let faults = json!([{"at": "1s", "kind": "slow", "node": "payments", "factor": 8}]);
    let mut run = documents::open(&json!({"duration": "10s", "systems": systems, "faults": faults}));
    documents::advance(&mut run, 9 * SECOND);
    run
}

#[test]
fn page_views_queue_behind_slow_orders_unless_those_time_out() {
    let outcomes =
        |timeout| shop(12, timeout, 0).design().expect("a design").page_views_and_orders(1).expect("a shop");
    let [page_views, orders] = outcomes("10s");
    assert!(page_views.fast == 0 && page_views.queued > orders.queued && orders.queued > 0);
    let [page_views, orders] = outcomes("500ms");
    assert!(page_views.fast > 15 && page_views.failed == 0 && orders.failed > 0 && orders.fast == 0);
}

#[test]
fn two_layers_of_retries_turn_one_order_into_nine_calls() {
    let origins =
        shop(100, "500ms", 2).design().expect("a design").multiplied_calls(2).expect("a failed order");
    assert_eq!((origins.first_attempts, origins.retries, origins.from_upstream_retries), (1, 2, 6));
}
