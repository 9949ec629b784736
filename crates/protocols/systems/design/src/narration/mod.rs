//! Says what a design's own parts wait for and decide. Its databases, queues and load balancers have their own narrators.
//!
//! [`outages`] has the waits for a part that is stopped or unreachable, and [`risks`] the rules behind the end-to-end
//! findings. Every other wait is the [diagnosis](Run::bottleneck). Settings have their dotted names: `checkout.2.timeout`.

pub(crate) mod dependency;
mod outages;
mod risks;

use netsplit_parts::narration::{Cost, Decision, NarrationContext, Narrator, Reason};
use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

use crate::report::Run;

pub(crate) static NARRATOR: Narrator =
    Narrator::new(narrate, decide).with_costs(&[Cost::Increase("retries"), Cost::Peak("queued")]);

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let rule = Reason::standing_rule(Text::new("why-design-rule"));
    let Some(run) = Run::of(context.simulation()) else { return reasons.push(rule) };
    let assessment = run.assess();
    reasons.push(assessment.capacity_settings.iter().fold(rule, Reason::vary));
    let outages = outages::waits(context, run, &assessment);
    // The diagnosis would only name the outage, whereas these waits have its rule.
    let is_covered = outages.iter().any(|(part, _)| assessment.part_with_outage == Some(*part));
    reasons.extend(outages.into_iter().map(|(_, wait)| wait));
    reasons.extend(assessment.wait.filter(|_| !is_covered));
    reasons.extend(risks::realized(run));
}

fn decide(note: &Text, _settings: &Settings) -> Option<Reason> {
    Some(Reason::decision(match note.id {
        "design-breaker-opens" => Decision::Detect,
        "design-region-unhealthy" => Decision::Reroute,
        "design-autoscaled" => Decision::Repair,
        "design-breaker-closes" | "design-region-healthy" => Decision::Recover,
        _ => return None,
    }))
}
