//! Checks the intervals in a space-time diagram, such as leases and commit waits, and the layout of their
//! labels.

use netsplit_lab::default_scenario;
use netsplit_lab::present::spacetime::interval_layout::{IntervalLayout, Viewport, lay_out};
use netsplit_lab::present::spacetime::intervals::Interval;
use netsplit_lab::present::spacetime::{Lane, SpaceTime, lane_index, space_time};
use netsplit_lab::scenario::{Duration, Fault, Target};
use netsplit_testkit::stories::{seek_to, story};

const MS: u64 = 1_000_000;

fn lane<'a>(diagram: &'a SpaceTime, name: &str) -> &'a Lane {
    diagram.lanes.iter().find(|lane| lane.name == name).expect("it exists")
}

fn spans<'a>(lane: &'a Lane, form: &'a str) -> impl Iterator<Item = &'a Interval> {
    lane.intervals.iter().filter(move |span| span.style == form)
}

#[test]
fn a_commit_waits_until_its_timestamp_is_definitely_past() {
    let experiment = seek_to(&story("spanner-commit-wait"), 2_150 * MS);
    let diagram = space_time(&experiment, 1_990 * MS, 2_150 * MS, usize::MAX);
    let n1 = lane(&diagram, "n1");
    let [wait] = spans(n1, "wait").collect::<Vec<_>>()[..] else { panic!("{:?}", n1.intervals) };
    // The clock uncertainty is 20 ms in each direction.
    assert_eq!((wait.to - wait.from) / MS, 40, "{wait:?}");
    let [at_start, at_end] = &n1.readings[..] else { panic!("{:?}", n1.readings) };
    assert_eq!(
        (at_start.at, at_start.latest, at_start.is_end, at_start.is_surely_past()),
        (wait.from, at_start.timestamp, false, false)
    );
    assert_eq!(
        (at_end.at, at_end.timestamp, at_end.is_end, at_end.is_surely_past()),
        (wait.to, at_start.timestamp, true, true)
    );
    for reading in &n1.readings {
        assert!(reading.earliest <= reading.at && reading.at <= reading.latest, "{reading:?}");
    }
    // Throughout the wait, n1 holds the row lock and the leader lease.
    let lock = spans(n1, "lock").find(|lock| lock.label.starts_with("alice locked")).expect("locked");
    assert!(lock.from <= wait.from && lock.to == wait.to, "{lock:?} {wait:?}");
    let lease = spans(n1, "lease").next().expect("leads");
    assert!(
        lease.before && lease.after && lease.expired_at.is_none() && lease.label == "leads group A",
        "{lease:?}"
    );
}

#[test]
fn without_commit_wait_the_timestamp_may_be_in_the_future() {
    let mut scenario = story("spanner-commit-wait");
    scenario.system.params.insert("broken".to_owned(), "no_wait".into());
    let experiment = seek_to(&scenario, 2_100 * MS);
    let diagram = space_time(&experiment, 1_990 * MS, 2_100 * MS, usize::MAX);
    let readings = &lane(&diagram, "n1").readings;
    assert!(readings.iter().any(|reading| reading.is_end && !reading.is_surely_past()), "{readings:?}");
}

#[test]
fn a_paused_node_keeps_an_expired_lease() {
    let experiment = seek_to(&story("late-client-none"), 12_000 * MS);
    let diagram = space_time(&experiment, 1, experiment.now(), usize::MAX);
    let stale = diagram.lanes.iter().flat_map(|lane| &lane.intervals).find(|span| span.expired_at.is_some());
    let stale = stale.expect("a node holds an expired lease");
    let expiry = stale.expired_at.expect("the lease has expired");
    assert!(stale.from < expiry && expiry < stale.to, "{stale:?}");
    // Meanwhile, another node holds a lease.
    let is_rival_lease = |span: &Interval| {
        span.style == "lease" && span.hue != stale.hue && span.from < stale.to && span.to > expiry
    };
    assert!(diagram.lanes.iter().flat_map(|lane| &lane.intervals).any(is_rival_lease));
}

#[test]
fn leases_of_two_leaders_never_overlap() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.system.params.insert("reads".to_owned(), "lease".into());
    // Isolate each node in turn, so that the leader is always hit eventually.
    for (at, node) in (1..).zip(["n1", "n2", "n3", "n4", "n5"]) {
        let mut fault = Fault::new(Duration::from_secs(at), "partition");
        (fault.target, fault.lasts) = (Target::Node(node.to_owned()), Some(Duration::from_millis(900)));
        scenario.faults.push(fault);
    }
    let experiment = seek_to(&scenario, 7_000 * MS);
    let diagram = space_time(&experiment, 1, experiment.now(), usize::MAX);
    let mut leases: Vec<&Interval> = diagram.lanes.iter().flat_map(|lane| spans(lane, "lease")).collect();
    leases.sort_by_key(|span| span.from);
    assert!(!leases.is_empty(), "no node held a lease");
    assert!(leases.windows(2).all(|pair| pair[0].to <= pair[1].from), "{leases:?}");
}

fn layout(diagram: &SpaceTime, (width, height): (f64, f64)) -> IntervalLayout {
    let lane_height = (height - 84.0) / diagram.lanes.len() as f64;
    let span = (diagram.to - diagram.from) as f64;
    let x = |time: u64| 58.0 + (time as f64 - diagram.from as f64) / span * (width - 78.0);
    let y = |node: u32| 70.0 + lane_height * (lane_index(&diagram.lanes, node) as f64 + 0.5);
    let wide = |text: &str| 6.0 * text.len() as f64;
    lay_out(
        &diagram.lanes,
        &Viewport { x: &x, y: &y, lane_height, left: 58.0, right: width - 20.0, text_width: &wide },
    )
}

#[test]
fn labels_never_overlap() {
    let mut busy_scenario = default_scenario("replication", "spanner");
    busy_scenario.workload.clients = 6;
    for experiment in [
        seek_to(&busy_scenario, 3_000 * MS),
        seek_to(&story("spanner-commit-wait"), 2_150 * MS),
        seek_to(&story("late-client-none"), 12_000 * MS),
    ] {
        for (window_ms, size) in
            [(100, (824.0, 540.0)), (1_000, (824.0, 540.0)), (60, (390.0, 330.0)), (2_000, (390.0, 330.0))]
        {
            let diagram = space_time(
                &experiment,
                experiment.now().saturating_sub(window_ms * MS).max(1),
                experiment.now(),
                usize::MAX,
            );
            let layout = layout(&diagram, size);
            assert!(!layout.bars.is_empty() && !layout.labels.is_empty(), "{window_ms} ms, {size:?}");
            for (index, a) in layout.labels.iter().enumerate() {
                assert!(a.x >= 58.0 && a.x + a.width <= size.0 - 20.0, "{a:?}");
                let overlaps = |b: &&_| {
                    let b: &netsplit_lab::present::spacetime::interval_layout::Label = b;
                    a.x < b.x + b.width && b.x < a.x + a.width && (a.y - b.y).abs() < 11.0
                };
                assert!(
                    !layout.labels[index + 1..].iter().any(|b| overlaps(&b)),
                    "{a:?} in {:?}",
                    layout.labels
                );
            }
        }
    }
}
