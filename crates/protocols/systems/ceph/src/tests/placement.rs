//! Compares object placement with the output of Ceph's own tools.

use super::super::crush::{Level, ONE};
use super::super::*;
use super::{baseline, one_request_per_second};

/// Twelve disks, two per host and four per rack, as `crushtool --build` lays them out.
fn twelve_disks(weight: impl Fn(u32) -> u32) -> Crush {
    let disks: Vec<(u32, u32, u32)> = (0..12).map(|disk| (disk / 2, disk / 4, weight(disk))).collect();
    Crush::new(&disks)
}

/// The output of `crushtool --test --show-mappings` in Ceph 16.2.15, for three replicas of the first sixteen
/// inputs.
const BY_HOST: [[u32; 3]; 16] = [
    [0, 6, 3],
    [0, 5, 10],
    [10, 3, 1],
    [7, 8, 2],
    [6, 8, 2],
    [7, 8, 11],
    [1, 11, 9],
    [5, 2, 8],
    [2, 10, 6],
    [9, 7, 10],
    [7, 1, 2],
    [0, 7, 5],
    [11, 7, 0],
    [3, 0, 9],
    [1, 2, 9],
    [4, 10, 9],
];
const BY_RACK: [[u32; 3]; 16] = [
    [0, 6, 11],
    [0, 5, 10],
    [10, 3, 6],
    [7, 8, 2],
    [6, 8, 2],
    [7, 8, 1],
    [1, 11, 5],
    [5, 2, 8],
    [2, 10, 6],
    [9, 7, 1],
    [7, 1, 8],
    [0, 7, 11],
    [11, 7, 0],
    [3, 9, 7],
    [1, 9, 7],
    [4, 10, 1],
];
/// The mappings by host with osd.3 out and, in the next table, with osd.5 at three times the weight.
const WITHOUT_3: [[u32; 3]; 16] = [
    [0, 6, 11],
    [0, 5, 10],
    [10, 2, 1],
    [7, 8, 2],
    [6, 8, 2],
    [7, 8, 11],
    [1, 11, 9],
    [5, 2, 8],
    [2, 10, 6],
    [9, 7, 10],
    [7, 1, 2],
    [0, 7, 5],
    [11, 7, 0],
    [0, 2, 9],
    [1, 2, 9],
    [4, 10, 9],
];
const HEAVY_5: [[u32; 3]; 16] = [
    [0, 6, 3],
    [0, 5, 10],
    [10, 3, 1],
    [5, 8, 2],
    [6, 5, 2],
    [5, 8, 11],
    [1, 11, 9],
    [5, 2, 6],
    [2, 10, 6],
    [9, 7, 10],
    [7, 5, 1],
    [0, 7, 5],
    [11, 7, 0],
    [3, 0, 9],
    [1, 2, 9],
    [4, 10, 9],
];

#[test]
fn crush_matches_crushtool() {
    let mappings = |crush: &Crush, failure_domain, reweights: &[u32]| -> Vec<Vec<u32>> {
        (0..16).map(|x| crush.place(x, 3, failure_domain, reweights)).collect()
    };
    let (even, mut reweights) = (twelve_disks(|_| ONE), [ONE; 12]);
    assert_eq!(mappings(&even, Level::Host, &reweights), BY_HOST);
    assert_eq!(mappings(&even, Level::Rack, &reweights), BY_RACK);
    assert_eq!(
        mappings(&twelve_disks(|disk| if disk == 5 { 3 * ONE } else { ONE }), Level::Host, &reweights),
        HEAVY_5
    );
    reweights[3] = 0;
    assert_eq!(mappings(&even, Level::Host, &reweights), WITHOUT_3);
    // A checksum over the first 10,000 inputs.
    let sum = |crush: &Crush, failure_domain| {
        let disks = (0..10_000).flat_map(|x| crush.place(x, 3, failure_domain, &[ONE; 12]));
        disks.fold(0_u32, |sum, disk| sum.wrapping_mul(31).wrapping_add(disk + 1))
    };
    assert_eq!([sum(&even, Level::Host), sum(&even, Level::Rack)], [2_712_390_275, 3_557_360_707]);
    assert_eq!(sum(&twelve_disks(|disk| if disk == 5 { 3 * ONE } else { ONE }), Level::Host), 3_749_140_511);
}

#[test]
fn object_names_map_to_the_same_pgs_as_in_ceph() {
    // `osdmaptool --test-map-object` of Ceph 16.2.15, with 32 groups and the tree above.
    let even = baseline().workload(one_request_per_second(0.0)).build();
    let plan = Plan::new(&even);
    let named: [(&str, u32, [u32; 3]); 8] = [
        ("k0", 0x19, [3, 9, 6]),
        ("k1", 0x1f, [2, 6, 5]),
        ("k2", 0x18, [8, 4, 6]),
        ("k7", 0x12, [2, 11, 6]),
        ("k31", 0xb, [11, 3, 7]),
        ("x", 0x13, [4, 6, 2]),
        ("cart", 0x18, [8, 4, 6]),
        ("a-longer-object-name", 0x6, [3, 10, 1]),
    ];
    for (name, group, disks) in named {
        assert_eq!(hash::stable_mod(hash::object_hash(name.as_bytes()), 32), group, "{name}");
        assert_eq!(plan.place(group, &[ONE; 12]), disks, "{name}");
    }
    assert_eq!((plan.group(names::parse_key("cart")), plan.hosts[5], plan.racks[11]), (0x18, 2, 2));
}

#[test]
fn a_heavier_disk_takes_from_all_others_and_nothing_else_moves() {
    // With one disk per host and a single rack, CRUSH makes only one choice, so the distribution is exact.
    let flat = |weight: u32| {
        let disks: Vec<(u32, u32, u32)> =
            (0..12).map(|disk| (disk, 0, if disk == 5 { weight } else { ONE })).collect();
        Crush::new(&disks)
    };
    let (before, after) = (flat(ONE), flat(3 * ONE));
    let (mut moved, count) = (0, 40_000);
    for x in 0..count {
        let place = |crush: &Crush| crush.place(x, 1, Level::Host, &[ONE; 12])[0];
        let (old, new) = (place(&before), place(&after));
        assert!(old == new || new == 5, "{x} moves from {old} to {new}");
        moved += u32::from(old != new);
    }
    // The disk's share grows from 1/12 to 3/14.
    let (share, theory) = (f64::from(moved) / f64::from(count), 3.0 / 14.0 - 1.0 / 12.0);
    println!("{share:.4} of the numbers move, in theory {theory:.4}");
    assert!((share - theory).abs() < 0.005);
}
