//! How messages, numbers and labels are rendered in English.

use netsplit_lab::catalog::defaults::default_scenario;
use netsplit_lab::i18n::labels;
use netsplit_lab::i18n::numbers::{format_duration, format_time};
use netsplit_lab::i18n::text::*;
use netsplit_lab::run::experiment::Experiment;
use netsplit_protocols::registry;
use netsplit_sim::view::{Text, localized};

#[test]
fn only_localized_text_is_translated() {
    assert_eq!(render_localized(localized("phrase-term", &[("term", &1234)])), "term 1234");
    assert_eq!(render_localized(localized("no-such-message", &[("term", &3)])), "no-such-message");
    for plain in ["", "term 3", "phrase-nobody", "role-leader"] {
        assert_eq!(render_localized(plain.to_owned()), plain);
    }
}

#[test]
fn durations_and_times_are_compact() {
    assert_eq!(format_duration(0), "0 ns");
    assert_eq!(format_duration(1_500_000), "1.5 ms");
    assert_eq!(format_duration(12_480_000_000), "12.48 s");
    assert_eq!(format_duration(60_000_000_000), "60 s");
    assert_eq!(format_time(12_480_123_456), "12.480 s");
}

#[test]
fn a_missing_message_shows_its_id_and_arguments() {
    let text = Text::new("no-such-message").with("peer", netsplit_sim::NodeId(1)).with("term", 3u64);
    assert_eq!(render_text(&text, |n| format!("n{}", n + 1)), "no-such-message (peer n2, term 3)");
}

#[test]
fn every_metric_has_a_label() {
    let mut unlabeled = std::collections::BTreeSet::new();
    for pattern in registry::PATTERNS {
        for algorithm in registry::algorithms_of(pattern) {
            let scenario = default_scenario(pattern.id, algorithm.id);
            let mut experiment = Experiment::open(&scenario).expect("valid");
            experiment.seek(2_000_000_000);
            let ids = experiment.report().metrics.system_series.into_keys();
            let is_unlabeled = |id: &String| labels::metric(algorithm, id).starts_with("value-");
            unlabeled.extend(ids.filter(is_unlabeled).map(|id| (algorithm.id, id)));
        }
    }
    assert!(unlabeled.is_empty(), "{unlabeled:?}");
}
