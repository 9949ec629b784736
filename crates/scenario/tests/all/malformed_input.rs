//! Malformed, corrupted and oversized input gives a bounded error, and never a panic.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use netsplit_scenario::*;
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::common;

/// A valid document that uses every section.
const RICH_DOCUMENT: &str = include_str!("../rich.json");

fn is_broken(link: &str) -> bool {
    matches!(decode(link, &common::catalogue()), Decoded::Broken(_))
}

/// Builds a link with a correct checksum around arbitrary bytes.
fn link_around(compressed: &[u8]) -> String {
    format!("1.{}.{:08x}", URL_SAFE_NO_PAD.encode(compressed), crc32fast::hash(compressed))
}

#[test]
fn every_truncation_is_reported_as_cut_short() {
    let catalogue = common::catalogue();
    let link = encode(&read(RICH_DOCUMENT, &catalogue).unwrap());
    for end in 0..link.len() {
        let Decoded::Broken(broken) = decode(&format!("#s={}", &link[..end]), &catalogue) else {
            panic!("{end}")
        };
        assert_eq!(broken.reason, BrokenLinkKind::CutShort, "{end}");
    }
    let Decoded::Broken(broken) = decode(&link[..link.len() / 2], &catalogue) else { panic!() };
    let salvage = broken.salvage.unwrap();
    assert!(
        salvage.starts_with(r#"{"version":1"#) && RICH_DOCUMENT.contains("everything at once"),
        "{salvage}"
    );
}

#[test]
fn every_single_character_change_is_detected() {
    let link = encode(&read(RICH_DOCUMENT, &common::catalogue()).unwrap());
    for index in 0..link.len() {
        for replacement in ["A", "9", "-", ".", "#", "", "AA", "%"] {
            let changed = format!("{}{replacement}{}", &link[..index], &link[index + 1..]);
            if changed != link && replacement != "#" {
                assert!(is_broken(&format!("#s={changed}")), "{index} {replacement}");
            }
        }
    }
}

#[test]
fn breakpoint_limits_are_enforced() {
    let catalogue = common::catalogue();
    let read_with = |breakpoints: Value| {
        let document = json!({
            "version": 1,
            "system": {"pattern": "leader_election", "algorithm": "raft"},
            "view": {"breakpoints": breakpoints},
        });
        read(&document.to_string(), &catalogue)
    };
    let many = |count: usize| Value::from(vec![json!({"at": "1s"}); count]);
    assert!(read_with(many(limits::BREAKPOINTS)).is_ok());
    assert_eq!(read_with(many(limits::BREAKPOINTS + 1)).unwrap_err().list.len(), 1);
    assert!(read_with(many(50_000)).is_err());
    let long_name = "x".repeat(limits::NAME_CHARS + 1);
    let long_text = "x".repeat(limits::TEXT_CHARS + 1);
    for breakpoint in [
        json!({"message": long_name}),
        json!({"metric": long_name, "above": 1}),
        json!({"fact": long_name, "becomes": "1", "node": "n1"}),
        json!({"fact": "term", "becomes": long_text, "node": "n1"}),
        json!({"event": long_name}),
        json!({"event": "fault", "node": long_name}),
        json!({"metric": "ok", "below": -1e300}),
        json!({"at": "99999999h"}),
    ] {
        assert!(read_with(json!([breakpoint])).is_err(), "{breakpoint}");
    }
}

#[test]
fn a_decompression_bomb_is_rejected() {
    let catalogue = common::catalogue();
    let bomb = miniz_oxide::deflate::compress_to_vec(&vec![b' '; 30 << 20], 9);
    let link = link_around(&bomb);
    assert!(link.len() < limits::LINK_CHARS, "{}", link.len());
    let Decoded::Broken(broken) = decode(&link, &catalogue) else { panic!() };
    assert_eq!(broken.reason, BrokenLinkKind::TooLong);
    let Decoded::Broken(broken) = decode(&"1".repeat(limits::LINK_CHARS + 1), &catalogue) else { panic!() };
    assert_eq!(broken.reason, BrokenLinkKind::TooLong);
}

#[test]
fn broken_links_report_their_cause() {
    let catalogue = common::catalogue();
    let reason = |link: &str| match decode(link, &catalogue) {
        Decoded::Broken(broken) => broken.reason,
        other => panic!("{link}: {other:?}"),
    };
    assert_eq!(reason("#s="), BrokenLinkKind::CutShort);
    assert_eq!(reason("1"), BrokenLinkKind::CutShort);
    assert_eq!(reason("2.abc.00000000"), BrokenLinkKind::NewerVersion(Problems::default()));
    assert_eq!(reason("hello"), BrokenLinkKind::Garbled);
    assert_eq!(reason("1.AAAA.00000000"), BrokenLinkKind::Garbled);
    assert_eq!(reason("1.AAAA.00000000.more"), BrokenLinkKind::Garbled);
    assert_eq!(reason(&link_around(b"\xff\xff\xff")), BrokenLinkKind::Garbled);
    let compressed_link = |text: &[u8]| link_around(&miniz_oxide::deflate::compress_to_vec(text, 9));
    assert_eq!(reason(&compressed_link(b"\xff\xfe")), BrokenLinkKind::Garbled);
    assert!(matches!(reason(&compressed_link(b"nonsense")), BrokenLinkKind::Invalid(_)));
    assert!(matches!(reason(&compressed_link(b"{}")), BrokenLinkKind::Invalid(_)));
    assert!(matches!(reason(&compressed_link(br#"{"version":2}"#)), BrokenLinkKind::NewerVersion(_)));
    let mut trailing = miniz_oxide::deflate::compress_to_vec(b"{}", 9);
    trailing.push(0);
    assert_eq!(reason(&link_around(&trailing)), BrokenLinkKind::Garbled);
    for url in
        ["", "  ", "#", "https://example.org/", "https://example.org/?scenario=x#top", "?src=x", "#s", "/a"]
    {
        assert_eq!(decode(url, &catalogue), Decoded::Nothing, "{url}");
    }
}

#[test]
fn nesting_depth_is_limited() {
    let catalogue = common::catalogue();
    for depth in [60, 70, 120, 200, 100_000] {
        let deep = format!("{}1{}", "[".repeat(depth), "]".repeat(depth));
        let text = format!(
            r#"{{"version":1,"system":{{"pattern":"leader_election","algorithm":"raft"}},"lesson":{{"a":{deep}}}}}"#
        );
        let code = read(&text, &catalogue).err().map(|problems| problems.list[0].code.clone());
        assert_eq!(code.as_deref(), (depth > 62).then_some("too_deep"), "{depth}");
    }
}

#[test]
fn problems_beyond_the_limit_are_only_counted() {
    let catalogue = common::catalogue();
    let faults: Vec<Value> =
        (0..9_000).map(|i| json!({"at": "1s", "kind": "crahs", "node": format!("n{i}")})).collect();
    let document = json!({"version": 1, "system": {"pattern": "leader_election", "algorithm": "raft"}, "faults": faults});
    let problems = validate(document, &catalogue).unwrap_err();
    assert_eq!(problems.list.len(), limits::PROBLEMS);
    assert!(problems.more > 10_000, "{}", problems.more);
    let zones: Vec<Value> = (0..256).map(|i| json!({"name": format!("zone-with-a-long-name-{i}")})).collect();
    let pairs: Vec<Value> =
        (0..20_000).map(|i| json!({"from": format!("zone-with-a-lnog-name-{i}")})).collect();
    let document = json!({"version": 1, "topology": {"zones": zones, "zone_latency": pairs}});
    assert!(validate(document, &catalogue).is_err());
    let too_large = " ".repeat(limits::DOCUMENT_BYTES + 1);
    assert_eq!(read(&too_large, &catalogue).unwrap_err().list[0].code, "too_large");
}

/// Strings that are meaningful as values in a document.
#[rustfmt::skip]
const KNOWN_STRINGS: &[&str] = &[
    "n1", "n9", "c1", "1s", "5ms", "crash", "chaos", "raft", "leader_election", "uniform", "mixture", "n1>n2",
    "n1>n2@1", "open", "put", "add_node", "zone", "all", "",
];

/// Field names that occur in a document.
#[rustfmt::skip]
const KNOWN_FIELDS: &[&str] = &[
    "at", "for", "kind", "node", "nodes", "link", "message", "groups", "zone", "role", "all", "name", "from",
    "to", "latency", "params", "min", "max", "parts", "weight", "of", "kinds", "rate", "cursor", "time",
    "quantiles", "f", "key", "value", "client", "each", "keep",
];

/// Generates arbitrary JSON, biased toward the strings and field names of real documents.
fn json_value() -> impl Strategy<Value = Value> {
    let string = prop_oneof![prop::sample::select(KNOWN_STRINGS).prop_map(str::to_owned), any::<String>()];
    let leaf = prop_oneof![
        Just(Value::Null),
        any::<bool>().prop_map(Value::from),
        any::<i64>().prop_map(Value::from),
        any::<u64>().prop_map(Value::from),
        any::<f64>().prop_map(Value::from),
        (0..20u32).prop_map(Value::from),
        string.prop_map(Value::from),
    ];
    let key = prop_oneof![prop::sample::select(KNOWN_FIELDS).prop_map(str::to_owned), any::<String>()];
    leaf.prop_recursive(5, 60, 6, move |inner| {
        prop_oneof![
            prop::collection::vec(inner.clone(), 0..6).prop_map(Value::Array),
            prop::collection::btree_map(key.clone(), inner, 0..6)
                .prop_map(|map| Value::Object(map.into_iter().collect())),
        ]
    })
}

/// Picks a nested value. `selector` is read as a mixed-radix number, whose digits choose a child at each
/// level.
fn select_nested(value: &mut Value, selector: usize) -> &mut Value {
    let child_count = match value {
        Value::Array(list) => list.len(),
        Value::Object(map) => map.len(),
        _ => 0,
    };
    if child_count == 0 || selector == 0 {
        return value;
    }
    let index = selector % child_count;
    let child = match value {
        Value::Array(list) => &mut list[index],
        Value::Object(map) => map.values_mut().nth(index).unwrap(),
        _ => unreachable!(),
    };
    select_nested(child, selector / child_count)
}

/// Generates a valid document in which up to four values are replaced by null or by arbitrary JSON.
fn damaged_document() -> impl Strategy<Value = Value> {
    prop::collection::vec((any::<u32>(), json_value(), any::<bool>()), 1..5).prop_map(|changes| {
        let mut document: Value = serde_json::from_str(RICH_DOCUMENT).unwrap();
        for (selector, replacement, use_null) in changes {
            *select_nested(&mut document, selector as usize) =
                if use_null { Value::Null } else { replacement };
        }
        document
    })
}

/// Asserts that a document is either accepted and survives a round trip, or rejected with short messages that
/// list the accepted values. An empty `accepted` would mean that the validator missed an error that
/// deserialization found.
fn assert_round_trips_or_explains(document: Value) {
    let catalogue = common::catalogue();
    match validate(document, &catalogue) {
        Ok(scenario) => assert_eq!(read(&scenario.to_json(), &catalogue).unwrap(), scenario),
        Err(problems) => {
            assert!(!problems.is_empty());
            for problem in &problems.list {
                assert!(!problem.accepted.is_empty(), "{problem:?}");
                assert!(problem.to_string().len() < 2_000, "{problem}");
            }
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(common::case_count(2_000)))]

    #[test]
fn arbitrary_json_is_handled(value in json_value()) {
        assert_round_trips_or_explains(value);
    }

    #[test]
fn damaged_documents_are_handled(document in damaged_document()) {
        assert_round_trips_or_explains(document);
    }

    #[test]
fn arbitrary_text_is_rejected(text in any::<String>()) {
        let catalogue = common::catalogue();
        prop_assert!(read(&text, &catalogue).is_err());
        prop_assert!(!matches!(decode(&text, &catalogue), Decoded::Scenario(_)));
        let link = format!("#s=1.{text}");
        prop_assert!(!matches!(decode(&link, &catalogue), Decoded::Scenario(_)));
    }

    #[test]
fn arbitrary_bytes_with_a_valid_checksum_are_rejected(bytes in prop::collection::vec(any::<u8>(), 0..300)) {
        let catalogue = common::catalogue();
        prop_assert!(matches!(decode(&link_around(&bytes), &catalogue), Decoded::Broken(_)));
        let compressed = miniz_oxide::deflate::compress_to_vec(&bytes, 6);
        prop_assert!(matches!(decode(&link_around(&compressed), &catalogue), Decoded::Broken(_)));
    }

    #[test]
    fn damaged_deflate_streams_are_handled(cut in 0..1000usize, bit in 0..8u32) {
        let mut bytes = miniz_oxide::deflate::compress_to_vec(RICH_DOCUMENT.as_bytes(), 9);
        let offset = cut % bytes.len();
        let end = bytes.len() - offset;
        prop_assert!(is_broken(&link_around(&bytes[..end - 1])));
        bytes[offset] ^= 1 << bit;
        let _ = decode(&link_around(&bytes), &common::catalogue());
    }
}
