//! A picture shows what a fault separates, and leaves out what a story is not about.

use netsplit_lab::catalog::declarations::catalog;
use netsplit_lab::present::stage::{background_kinds, plain_legend};
use netsplit_lab::scenario::{Scenario, read};
use netsplit_lab::stage::{Actor, Figure, LinkState, Point, Shape};
use netsplit_lab::teach::story::{STAGE_SIZES, StageSize, Still, representative_still};
use netsplit_lab::{Experiment, gallery};
use serde_json::{Value, json};

fn after(algorithm: &str, fault: Value) -> Experiment {
    let document = json!({"system": {"algorithm": algorithm}, "faults": [fault]});
    let mut run = Experiment::open(&read(&document.to_string(), catalog()).expect("valid")).expect("valid");
    run.seek(2_000_000_000);
    run
}

fn story(id: &str) -> Scenario {
    read(gallery::document(id).expect("a story"), catalog()).expect("valid")
}

#[test]
fn only_the_ways_between_the_sides_of_a_partition_must_cross_its_line() {
    for (algorithm, side) in
        [("raft", ["n1", "n3", "c2"]), ("kafka", ["b2", "q2", "c1"]), ("cassandra", ["n1", "n3", "c3"])]
    {
        let still =
            Still::new(&after(algorithm, json!({"at": "1s", "kind": "partition", "groups": [side]})), None);
        for StageSize { name: size, width, height } in STAGE_SIZES {
            let picture = still.picture(width, height);
            let is_left =
                |[a, b]: [Point; 2], at: Point| (b.x - a.x) * (at.y - a.y) > (b.y - a.y) * (at.x - a.x);
            let meet = |a: [Point; 2], b: [Point; 2]| {
                is_left(a, b[0]) != is_left(a, b[1]) && is_left(b, a[0]) != is_left(b, a[1])
            };
            let center =
                |actor: &Actor| picture.node(actor.id).expect("a place").body.center().offset(0.1, 0.2);
            let is_cut_off = |actor: &Actor| side.contains(&actor.name.as_str());
            let first = &still.snapshot.actors[0];
            for other in &still.snapshot.actors[1..] {
                let crossings =
                    picture.cuts.iter().filter(|cut| meet(**cut, [center(first), center(other)])).count();
                let is_apart = is_cut_off(first) != is_cut_off(other);
                assert_eq!(crossings % 2 == 1, is_apart, "{algorithm} on a {size}: {}", other.name);
            }
        }
    }
}

#[test]
fn a_one_way_cut_keeps_its_direction() {
    let still = Still::new(&after("raft", json!({"at": "1s", "kind": "one_way", "link": "n3>n1"})), None);
    let link = still.snapshot.links.iter().find(|link| link.state == LinkState::OneWayCut).expect("a cut");
    assert_eq!(
        [link.ends.from, link.ends.to].map(|id| &still.snapshot.actor(id).expect("a node").name),
        ["n3", "n1"]
    );
}

#[test]
fn gossip_is_hidden_unless_the_caption_is_about_it() {
    let run = after("cassandra", json!({"at": "1s", "kind": "crash", "node": "n1"}));
    let kind =
        run.instance().legend().iter().position(|entry| entry.label == "GossipDigestAck2").expect("a kind");
    assert!(background_kinds(&run, "n2 stores a hint.").contains(&(kind as u8)));
    assert!(background_kinds(&run, "Gossip spreads the news.").is_empty());
    assert_eq!(plain_legend(&run)[kind].label, "Gossip");
}

#[test]
fn alike_clients_share_a_card_that_their_messages_reach() {
    let still = representative_still(&story("fifth-cache-server")).expect("valid");
    let picture = still.picture(1366.0, 479.0);
    let clients = || still.snapshot.actors.iter().filter(|actor| actor.is_client);
    assert_eq!((clients().count(), clients().filter_map(|client| picture.node(client.id)).count()), (12, 1));
    assert!(clients().all(|client| picture.route(client.id, 0).is_some()));
}

#[test]
fn a_replay_does_not_keep_the_title_of_the_failure() {
    assert_eq!(
        story("kafka-three-copies").with_fix().expect("a replay").title,
        "No acknowledged record was lost"
    );
}

#[test]
fn compared_runs_draw_their_queues_at_one_scale() {
    let queues = |time_ms: u64| {
        let fault = json!({"at": "100ms", "kind": "slow", "node": "b2", "factor": 100});
        let document = json!({"system": {"algorithm": "round_robin"}, "faults": [fault],
            "workload": {"mode": "open", "rate": 2000, "timeout": "20s"}});
        let mut run =
            Experiment::open(&read(&document.to_string(), catalog()).expect("valid")).expect("valid");
        run.seek(time_ms * 1_000_000);
        Still::new(&run, None)
    };
    // A tray's squares are the only shape with many rectangles.
    let square_size = |still: &Still| {
        let size = |shape: &Shape| match &shape.figure {
            Figure::Rects { rects: squares, .. } => {
                Some((squares.len(), squares.first()?.width.round() as u32))
            }
            _ => None,
        };
        still.picture(680.0, 400.0).board.iter().filter_map(size).max().expect("a queue").1
    };
    let (mut short, long) = (queues(150), queues(4000));
    assert!(square_size(&short) > square_size(&long));
    short.snapshot.share_scale(&long.snapshot);
    assert_eq!(square_size(&short), square_size(&long));
}
