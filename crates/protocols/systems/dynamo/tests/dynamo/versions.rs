//! Vector clocks: the paper's example, merging and truncation.

use std::slice::from_ref;
use std::sync::Arc;

use netsplit_sim::time::Nanos;
use netsplit_system_dynamo::{
    Clock, ClockEntry, Version, Versioning, Versions, WriterId, context, format_clock, merged, truncate_clock,
};

/// A version made by this node with this context.
fn new_version(node: u32, context: &Clock) -> Version {
    let writer = WriterId { node, birth: 0 };
    let counter = context.iter().find(|entry| entry.writer == writer).map_or(1, |entry| entry.counter + 1);
    let dot = ClockEntry { writer, counter, time: 0 };
    Version { dot, context: Arc::clone(context), items: Arc::new([]) }
}

#[test]
fn versions_evolve_as_in_the_papers_third_figure() {
    for versioning in [Versioning::DottedVersionVectors, Versioning::VectorClocks] {
        let versions_of = |versions: &[&Version]| -> Versions { versions.iter().copied().cloned().collect() };
        let (x, y, z) = (0, 1, 2);
        let d1 = new_version(x, &context(&[]));
        let d2 = new_version(x, &context(from_ref(&d1)));
        let d3 = new_version(y, &context(from_ref(&d2)));
        let d4 = new_version(z, &context(from_ref(&d2)));
        assert_eq!([&d1, &d2, &d3, &d4].map(format_clock), ["n1:1", "n1:2", "n1:2 n2:1", "n1:2 n3:1"]);
        // D4 supersedes D1 and D2, but is concurrent with D3.
        assert_eq!(merged(&versions_of(&[&d1]), &versions_of(&[&d4]), versioning), versions_of(&[&d4]));
        assert_eq!(merged(&versions_of(&[&d4]), &versions_of(&[&d2]), versioning), versions_of(&[&d4]));
        let both = merged(&versions_of(&[&d3]), &versions_of(&[&d4]), versioning);
        assert_eq!(both, versions_of(&[&d3, &d4]));
        let d5 = new_version(x, &context(&both));
        assert_eq!(format_clock(&d5), "n1:3 n2:1 n3:1");
        assert_eq!(merged(&both, &versions_of(&[&d5]), versioning), versions_of(&[&d5]));
        // Two clients both update D1, through the same coordinator.
        let mut other = new_version(x, &context(from_ref(&d1)));
        other.dot.counter = 3;
        let left = merged(&versions_of(&[&d2]), &versions_of(&[&other]), versioning).len();
        assert_eq!(left, if versioning == Versioning::DottedVersionVectors { 2 } else { 1 });
    }
}

#[test]
fn merging_truncated_clocks_is_commutative() {
    let entry = |node| ClockEntry { writer: WriterId { node, birth: 0 }, counter: 1, time: 0 };
    let version =
        |node, past: &[ClockEntry]| Version { dot: entry(node), context: past.into(), items: [].into() };
    // The third descends from the second, and its clock has lost the first.
    let siblings: Versions = [version(0, &[]), version(2, &[entry(1)])].into();
    let second: Versions = [version(1, &[entry(0)])].into();
    assert_eq!(merged(&siblings, &second, Versioning::DottedVersionVectors), siblings);
    assert_eq!(merged(&second, &siblings, Versioning::DottedVersionVectors), siblings);
}

#[test]
fn truncation_drops_the_oldest_clock_entry() {
    let entry = |node: u32| ClockEntry {
        writer: WriterId { node, birth: 0 },
        counter: 1,
        time: Nanos::from(node * 7 % 10),
    };
    let ten: Clock = (0..10).map(entry).collect();
    let left = truncate_clock(&ten, WriterId { node: 20, birth: 0 }, 10);
    assert_eq!(left[..], ten[1..]);
    assert_eq!(truncate_clock(&ten, entry(3).writer, 10).len(), 10);
}
