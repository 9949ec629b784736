//! Says how the balancers pick backends, and what they decide. Their waits are in [`crate::system::waits`].

use netsplit_parts::narration::{Cost, Decision, Narrator, Reason, WhatIf};
use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use crate::system::waits::narrate;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("imbalance"), Cost::Peak("ejected")]);

fn decide(note: &Text, _: &Settings) -> Option<Reason> {
    let (detect, recover) = (Reason::decision(Decision::Detect), Reason::decision(Decision::Recover));
    Some(match note.id {
        "lb-check-down" => detect
            .setting("check_fall")
            .what_if(WhatIf::new("why-lb-if-check-often").scale("check_interval", 0.5)),
        "lb-check-dead" => detect.setting("check_interval"),
        "lb-left-out" => detect.setting("max_fails"),
        "lb-ejected" => detect.setting("outlier_errors"),
        "lb-outlier-rate" => detect.setting("outlier_success"),
        "lb-check-up" => recover.setting("check_rise"),
        "lb-returned" => recover.setting("fail_timeout"),
        "lb-back-in" => recover.setting("outlier_ejection"),
        "lb-front-changed" => Reason::decision(Decision::Reroute).setting("spread"),
        "lb-backup-serves" | "lb-primary-serves" => {
            Reason::decision(Decision::Reroute).setting("backup_policy")
        }
        "lb-joined" | "lb-left" => Reason::decision(Decision::Reroute),
        _ => return None,
    })
}
