//! Every system's workbench stays readable when it is healthy, after a crash, after a partition and after both.

use netsplit_lab::catalog::declarations::{algorithm_index, catalog};
use netsplit_lab::present::narration::{self, CaptionKind, ServiceState};
use netsplit_lab::scenario::{Scenario, read, to_value};
use netsplit_lab::stage::{Color, Figure, Options, Picture, Rect, Shape};
use netsplit_lab::teach::story::Still;
use netsplit_lab::{Experiment, workbench_scenario};
use netsplit_testkit::documents::{advance, open_scenario};
use netsplit_testkit::for_each_in_parallel;
use serde_json::{Value, json};

const SECOND: u64 = 1_000_000_000;
/// The stage in a window of 1,280 px, beside the report in that window, and on a phone.
const SIZES: [(f64, f64); 3] = [(1256.0, 440.0), (856.0, 440.0), (390.0, 420.0)];

/// Calls `check` with each system's run at the time of its faults, which are each combination of a crash and a partition.
fn for_each_faulted_run(check: impl Fn(&str, &mut Experiment, &Still) + Sync) {
    let mut systems: Vec<Scenario> =
        algorithm_index().map(|it| workbench_scenario(it.pattern, it.id)).collect();
    // The others wait for the user's code or design.
    systems.retain(|setup| Experiment::open(setup).is_ok());
    assert!(systems.len() >= 45, "{}", systems.len());
    for_each_in_parallel(&systems, |setup| {
        let at = (setup.workload.start.0 + (setup.duration.0 / 10).min(3 * SECOND)).min(setup.duration.0 / 2);
        let mut run = open_scenario(setup);
        advance(&mut run, at);
        let healthy = Still::new(&run, None);
        let names = |are_clients: bool| {
            let actors =
                healthy.snapshot.actors.iter().filter(|it| !healthy.snapshot.scene.control.contains(&it.id));
            Vec::from_iter(actors.filter(|it| it.is_client == are_clients).map(|it| it.name.as_str()))
        };
        let (servers, clients) = (names(false), names(true));
        let Some(first) = servers.first() else { return };
        let partition =
            |side: &[&str]| json!({"at": format!("{at}ns"), "kind": "partition", "groups": [side]});
        let crash = json!({"at": format!("{at}ns"), "kind": "crash", "node": first});
        let second = servers[1 % servers.len()];
        // Nodes that are not neighbors are the hardest to separate.
        let scattered =
            Vec::from_iter([Some(&second), servers.get(3), clients.get(1)].into_iter().flatten().copied());
        let cases: [(&str, Vec<Value>); 4] = [
            ("healthy", vec![]),
            ("after a crash", vec![crash.clone()]),
            ("after a partition", vec![partition(&scattered)]),
            ("after both", vec![crash, partition(&[second])]),
        ];
        for (case, faults) in cases {
            let mut document = to_value(setup);
            document["faults"] = faults.into();
            let mut run = open_scenario(&read(&document.to_string(), catalog()).expect("valid"));
            advance(&mut run, at);
            check(&format!("{} {case}", setup.system.algorithm), &mut run, &healthy);
        }
    });
}

fn advance_a_while(run: &mut Experiment) {
    let time = run.now() + (run.duration() / 12).min(5 * SECOND / 2);
    advance(run, time);
}

/// Returns the texts that a partition's zigzag line crosses.
fn crossed_texts(picture: &Picture) -> Vec<&str> {
    let is_near_cut = |at| picture.cuts.iter().any(|[a, b]| Rect::around(at, 9.0, 9.0).is_crossed_by(*a, *b));
    let teeth = |shape: &'_ Shape| match (&shape.figure, shape.stroke) {
        (Figure::Paths(paths), Some(stroke)) if stroke.paint.color == Color::BAD && stroke.dash.is_none() => {
            let is_zigzag =
                paths.iter().any(|it| it.len() > 8) && paths.iter().flatten().all(|at| is_near_cut(*at));
            if is_zigzag { paths.clone() } else { Vec::new() }
        }
        _ => Vec::new(),
    };
    let lines = Vec::from_iter(picture.map.iter().flat_map(teeth));
    assert_eq!(lines.is_empty(), picture.cuts.is_empty(), "each cut has a zigzag line");
    let is_crossed =
        |area: &Rect| lines.iter().flat_map(|it| it.array_windows()).any(|[a, b]| area.is_crossed_by(*a, *b));
    let crossed = picture.map.iter().filter_map(|shape| match &shape.figure {
        Figure::Text(area, .., text) if is_crossed(area) => Some(text.as_str()),
        _ => None,
    });
    crossed.collect()
}

#[test]
fn no_text_is_clipped_overlapped_or_crossed_by_a_cut() {
    for_each_faulted_run(|case, run, _| {
        advance_a_while(run);
        let still = Still::new(run, None);
        for (width, height) in SIZES {
            let picture = still.picture(width, height);
            assert_eq!(picture.problems(), [""; 0], "{case} at {width} px");
            assert_eq!(crossed_texts(&picture), [""; 0], "{case} at {width} px");
        }
    });
}

#[test]
fn a_partition_moves_no_node_and_splits_no_box() {
    for_each_faulted_run(|case, run, healthy| {
        let partitions = Still::new(run, None).snapshot.partitions;
        assert_eq!(partitions.is_empty(), !case.contains("partition") && !case.contains("both"), "{case}");
        let mut cut = healthy.snapshot.clone();
        cut.partitions = partitions;
        for (width, height) in SIZES {
            let [before, after] =
                [&healthy.snapshot, &cut].map(|it| Picture::new(it, &Options::new(width, height)));
            assert_eq!((before.nodes, before.boxes), (after.nodes, after.boxes), "{case} at {width} px");
        }
    });
}

#[test]
fn the_caption_never_copes_while_requests_fail() {
    for_each_faulted_run(|case, run, _| {
        for _ in 0..20 {
            advance(run, run.now() + SECOND / 8);
            let (caption, service) = (narration::caption(run), narration::service(run));
            let is_impaired = matches!(service.state, ServiceState::Degraded | ServiceState::Down);
            assert!(
                caption.kind != CaptionKind::Coping || !is_impaired,
                "{case}: {caption:?} above {service:?}"
            );
        }
    });
}
