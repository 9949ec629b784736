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
    diagram.lanes.iter().find(|lane| lane.name == name).expect("there")
}

fn spans<'a>(lane: &'a Lane, form: &'a str) -> impl Iterator<Item = &'a Interval> {
    lane.spans.iter().filter(move |span| span.form == form)
}

#[test]
fn a_commit_waits_until_its_date_has_surely_passed() {
    let x = seek_to(&story("spanner-commit-wait"), 2_150 * MS);
    let diagram = space_time(&x, 1_990 * MS, 2_150 * MS, usize::MAX);
    let n1 = lane(&diagram, "n1");
    let [wait] = spans(n1, "wait").collect::<Vec<_>>()[..] else { panic!("{:?}", n1.spans) };
    // Clocks may be wrong by 20 ms either way.
    assert_eq!((wait.to - wait.from) / MS, 40, "{wait:?}");
    let [chosen, over] = &n1.readings[..] else { panic!("{:?}", n1.readings) };
    assert_eq!(
        (chosen.at, chosen.latest, chosen.ends, chosen.is_surely_past()),
        (wait.from, chosen.date, false, false)
    );
    assert_eq!((over.at, over.date, over.ends, over.is_surely_past()), (wait.to, chosen.date, true, true));
    for reading in &n1.readings {
        assert!(reading.earliest <= reading.at && reading.at <= reading.latest, "{reading:?}");
    }
    // The row is locked all the while, and n1 leads.
    let lock = spans(n1, "lock").find(|lock| lock.label.starts_with("k0 locked")).expect("locked");
    assert!(lock.from <= wait.from && lock.to == wait.to, "{lock:?} {wait:?}");
    let lease = spans(n1, "lease").next().expect("leads");
    assert!(
        lease.before && lease.after && lease.over.is_none() && lease.label == "leads group A",
        "{lease:?}"
    );
}

#[test]
fn without_the_wait_the_date_may_still_be_to_come() {
    let mut scenario = story("spanner-commit-wait");
    scenario.system.params.insert("broken".to_owned(), "no_wait".into());
    let x = seek_to(&scenario, 2_100 * MS);
    let diagram = space_time(&x, 1_990 * MS, 2_100 * MS, usize::MAX);
    let readings = &lane(&diagram, "n1").readings;
    assert!(readings.iter().any(|reading| reading.ends && !reading.is_surely_past()), "{readings:?}");
}

#[test]
fn who_sleeps_through_the_end_of_a_lease_still_has_it() {
    let x = seek_to(&story("late-client-none"), 12_000 * MS);
    let diagram = space_time(&x, 1, x.now(), usize::MAX);
    let late = diagram.lanes.iter().flat_map(|lane| &lane.spans).find(|span| span.over.is_some());
    let late = late.expect("somebody believes in an old lease");
    let over = late.over.expect("it was over");
    assert!(late.from < over && over < late.to, "{late:?}");
    // Meanwhile somebody else has one.
    let other = |span: &Interval| {
        span.form == "lease" && span.hue != late.hue && span.from < late.to && span.to > over
    };
    assert!(diagram.lanes.iter().flat_map(|lane| &lane.spans).any(other));
}

#[test]
fn leases_of_two_leaders_never_overlap() {
    let mut scenario = default_scenario("leader_election", "raft");
    scenario.system.params.insert("reads".to_owned(), "lease".into());
    // Whoever leads is cut off, one after the other.
    for (at, node) in (1..).zip(["n1", "n2", "n3", "n4", "n5"]) {
        let mut fault = Fault::new(Duration::from_secs(at), "partition");
        (fault.target, fault.lasts) = (Target::Node(node.to_owned()), Some(Duration::from_millis(900)));
        scenario.faults.push(fault);
    }
    let x = seek_to(&scenario, 7_000 * MS);
    let diagram = space_time(&x, 1, x.now(), usize::MAX);
    let mut leases: Vec<&Interval> = diagram.lanes.iter().flat_map(|lane| spans(lane, "lease")).collect();
    leases.sort_by_key(|span| span.from);
    assert!(!leases.is_empty(), "nobody has a lease");
    assert!(leases.windows(2).all(|pair| pair[0].to <= pair[1].from), "{leases:?}");
}

fn placed(diagram: &SpaceTime, (width, height): (f64, f64)) -> IntervalLayout {
    let lane = (height - 84.0) / diagram.lanes.len() as f64;
    let span = (diagram.to - diagram.from) as f64;
    let x = |time: u64| 58.0 + (time as f64 - diagram.from as f64) / span * (width - 78.0);
    let y = |node: u32| 70.0 + lane * (lane_index(&diagram.lanes, node) as f64 + 0.5);
    let wide = |text: &str| 6.0 * text.len() as f64;
    lay_out(&diagram.lanes, &Viewport { x: &x, y: &y, lane, left: 58.0, right: width - 20.0, wide: &wide })
}

#[test]
fn words_never_lie_over_each_other() {
    let mut busy = default_scenario("replication", "spanner");
    busy.workload.clients = 6;
    for x in [
        seek_to(&busy, 3_000 * MS),
        seek_to(&story("spanner-commit-wait"), 2_150 * MS),
        seek_to(&story("late-client-none"), 12_000 * MS),
    ] {
        for (part, size) in
            [(100, (824.0, 540.0)), (1_000, (824.0, 540.0)), (60, (390.0, 330.0)), (2_000, (390.0, 330.0))]
        {
            let diagram = space_time(&x, x.now().saturating_sub(part * MS).max(1), x.now(), usize::MAX);
            let placed = placed(&diagram, size);
            assert!(!placed.bars.is_empty() && !placed.words.is_empty(), "{part} ms, {size:?}");
            for (at, a) in placed.words.iter().enumerate() {
                assert!(a.x >= 58.0 && a.x + a.wide <= size.0 - 20.0, "{a:?}");
                let over = |b: &&_| {
                    let b: &netsplit_lab::present::spacetime::interval_layout::Label = b;
                    a.x < b.x + b.wide && b.x < a.x + a.wide && (a.y - b.y).abs() < 11.0
                };
                assert!(!placed.words[at + 1..].iter().any(|b| over(&b)), "{a:?} in {:?}", placed.words);
            }
        }
    }
}
