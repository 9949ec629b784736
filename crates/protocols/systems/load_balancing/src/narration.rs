//! Says how the balancers pick backends, and what they decide. Their waits are in [`crate::system::waits`].

use netsplit_parts::narration::{Cost, Decision, Narrator, Reason};
use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use crate::system::waits::{narrate, restrict_to_product};

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Peak("imbalance"), Cost::Peak("ejected")]);

fn decide(note: &Text, settings: &Settings) -> Option<Reason> {
    let detect = Reason::decision(Decision::Detect);
    let recover = Reason::decision(Decision::Recover);
    let reason = match note.id {
        "lb-check-down" => detect.adjustable("check_fall").vary("check_interval"),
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
    };
    Some(restrict_to_product(reason, settings))
}
