//! Random faults that last for many blocks. The shared fault matrix uses a block a second instead.

use netsplit_lab::present::stage::stage_snapshot;
use netsplit_lab::stage::{Options, Picture};
use netsplit_lab::teach::story::{STAGE_SIZES, StageSize};
use netsplit_testkit::results::{assert_no_broken_promise, counter};
use netsplit_testkit::{documents, seeds};
use serde_json::json;

use crate::bitcoin::{HOUR, MINUTE, document};

#[test]
fn nodes_converge_after_hours_of_random_faults() {
    for seed in seeds(20, 2000).range() {
        let pick = |options: &[&str]| options[seed as usize % options.len()].to_owned();
        let params = json!({
            "attack": pick(&["none", "double_spend", "selfish_mining", "eclipse", "honest"]),
            "relay": pick(&["compact", "headers"]), "propagation_delay": pick(&["0s", "10s", "1m"]),
            "peers": 1 + seed % 7, "transactions": 2, "retarget_blocks": 12, "coinbase_maturity": 3,
        });
        let mut document = document(5, "40h", params);
        document["seed"] = json!(seed);
        document["network"] = json!({"transport": pick(&["stream", "stream", "stream", "datagram"])});
        document["faults"] = json!([{
            "at": "1m", "for": "12h", "kind": "chaos", "rate": 0.0005, "max_at_once": 3, "each": "90m", "host": seed % 3 == 0,
            "kinds": ["crash", "partition", "one_way", "pause", "loss", "disk_lost", "disk_full", "clock_offset"],
        }]);
        let mut experiment = documents::open(&document);
        for hour in [2, 6, 12] {
            documents::advance(&mut experiment, hour * HOUR);
            let snapshot = stage_snapshot(&experiment, &experiment.frame(), None, &[]);
            for StageSize { width, height, .. } in STAGE_SIZES {
                assert_eq!(
                    Picture::new(&snapshot, &Options::new(width, height)).problems(),
                    [""; 0],
                    "{document}"
                );
            }
        }
        let blocks_before = counter(&experiment, "blocks");
        let has_converged = (24 * 60..40 * 60).step_by(7).any(|minute| {
            documents::advance(&mut experiment, minute * MINUTE);
            counter(&experiment, "chain_tips") == 1
        });
        assert!(has_converged && counter(&experiment, "blocks") > blocks_before, "{document}");
        assert_no_broken_promise(&experiment);
    }
}

#[test]
fn two_hundred_miners_fit_on_every_screen() {
    let params = json!({"hash_split": "pools", "propagation_delay": "5m"});
    let experiment = documents::run(&document(200, "6h", params));
    let snapshot = stage_snapshot(&experiment, &experiment.frame(), None, &[]);
    for StageSize { name: size, width, height } in STAGE_SIZES {
        let picture = Picture::new(&snapshot, &Options::new(width, height));
        assert_eq!((picture.nodes.len(), picture.problems()), (202, Vec::new()), "{size}");
    }
}
