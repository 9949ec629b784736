//! States the clocks' rules. The waits and decisions are [the host's](netsplit_parts::process::narration), because a
//! logical clock never waits.

use netsplit_parts::narration::{NarrationContext, Narrator, Reason};
use netsplit_parts::process::narration::{Group, decide};
use netsplit_sim::view::Text;

use crate::{Config, Timestamps};

pub(crate) static NARRATOR: Narrator = Narrator::new(narrate, |note, _| decide(note));

fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
    let group = Group::new(context);
    reasons.extend(group.node_waits());
    reasons.extend(group.link_wait());
    reasons.push(group.progress(Text::new("why-logical-time-running")));
    let rule = match Config::of(context.settings()).timestamps {
        Timestamps::Lamport => "why-logical-time-lamport",
        Timestamps::Vector => "why-logical-time-vector",
        Timestamps::Both | Timestamps::Hidden => "why-logical-time-both",
    };
    reasons.push(Reason::standing_rule(Text::new(rule)));
}
