//! Lets a system say what it is doing, and why.
//!
//! A system's `narration.rs` has one [`Narrator`], which gives two kinds of [`Reason`]:
//!
//! - A **wait** follows from the state of the nodes at one instant, like a scene: what they need, whom they wait for, and
//!   until when. It stores nothing, so it changes no hash, costs nothing in a sweep, and survives rewinding.
//! - A **decision** is one of the system's [notes](netsplit_sim::Context::note), together with the rule behind it.
//!
//! The live caption, "What happened", "Show why" and counterexamples all render these reasons.
//!
//! # Texts
//!
//! The messages are in the system's `narration/en.ftl`, which the page downloads only with the narrator. Their ids start
//! with `why-`. A decision's message is `why-` followed by the id of its note.
//!
//! | Part | Content |
//! | --- | --- |
//! | value | One sentence with the numbers. A decision may omit it, and then uses its note's sentence. |
//! | `.rule` | One sentence with the rule that applies. |
//! | `.past` | For a wait with a [timer](Reason::timer), the sentence to show once it has ended. |
//! | `.phase` | For a decision, the system's name for the phase of a recovery that it ends, such as "Election". |
//! | `.badge` | Optionally, a few words to show on each waiting node. A number in it says what it counts. |
//!
//! Each of them gets the arguments of the reason's text or note, and those that the methods of [`Reason`] name.
//!
//! The message `tradeoff-SYSTEM-SETTING` says what a fix gives up. `SYSTEM` is the system's folder, both names have hyphens
//! for underscores, and `$value` is the new value. Its attribute `.higher`, `.lower`, `.on`, `.off` or an option's id is
//! used if it matches the change, and otherwise the message's own text, if it has any. A number that leaves 0 is `.on` or else
//! `.higher`, and one that becomes 0 is `.off` or else `.lower`.
//!
//! # Example
//!
//! ```
//! use netsplit_parts::narration::{Decision, NarrationContext, Narrator, Reason};
//! use netsplit_sim::view::Text;
//!
//! const PRIMARY: u32 = 0;
//! const BACKUP: u32 = 1;
//!
//! static NARRATOR: Narrator = Narrator::new(narrate, |note, _settings| match note.id {
//!     "backup-takes-over" => Some(Reason::decision(Decision::Elect).adjustable("timeout")),
//!     _ => None,
//! });
//!
//! fn narrate(context: &NarrationContext<'_>, reasons: &mut Vec<Reason>) {
//!     if !context.can_reach(PRIMARY, BACKUP) {
//!         let wait = Reason::blocking(Text::new("why-backup-silent")).by([PRIMARY]).awaiting([BACKUP]);
//!         reasons.push(wait.vary("asynchronous"));
//!     }
//!     reasons.push(Reason::standing_rule(Text::new("why-backup-rule")));
//! }
//! ```

mod clients;
mod context;
mod reason;
mod variation;

use netsplit_sim::declare::Settings;
use netsplit_sim::view::Text;

pub use context::NarrationContext;
pub use reason::{Countdown, Decision, Progress, QuorumTally, Reason, ReasonKind};
pub use variation::Variation;

/// A system's explanations of itself. [`Capabilities::narrator`](crate::capabilities::Capabilities::narrator)
/// registers it.
#[derive(Clone, Copy, Debug)]
pub struct Narrator {
    /// Adds the standing rule, the risks and the current waits. Among those of one kind, the most important comes first.
    /// It is called many times a second, so it should not scan a whole history.
    pub narrate: fn(&NarrationContext<'_>, &mut Vec<Reason>),
    /// Returns the [decision](Reason::decision) that a note reports, if it reports one.
    pub decide: fn(&Text, &Settings) -> Option<Reason>,
    /// The series that show what a fault costs, apart from failed and slow requests.
    pub costs: &'static [Cost],
}

impl Narrator {
    /// Creates a narrator without costs of its own.
    pub const fn new(
        narrate: fn(&NarrationContext<'_>, &mut Vec<Reason>),
        decide: fn(&Text, &Settings) -> Option<Reason>,
    ) -> Self {
        Self { narrate, decide, costs: &[] }
    }

    #[must_use]
    pub const fn with_costs(self, costs: &'static [Cost]) -> Self {
        Self { costs, ..self }
    }
}

/// One of a system's [series](netsplit_sim::declare::Series), by its id, and how to sum it up over a period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cost {
    /// The highest value of something undesirable, such as replication lag.
    Peak(&'static str),
    /// The lowest value of something desirable, such as the number of replicas in sync.
    Lowest(&'static str),
    /// The growth of a count of something undesirable, such as aborted tasks.
    Increase(&'static str),
    /// The growth of a count of finished work, in a system without clients. A fault that lowers it has slowed the work.
    Output(&'static str),
    /// The highest value of something that is 0 when the replicas agree. A report says when it was back to normal.
    Divergence(&'static str),
    /// The highest number of keys with concurrent versions, which the application has to merge.
    Conflicts(&'static str),
}

/// Wraps a static [`Narrator`], so that the page downloads it separately from its system.
#[macro_export]
macro_rules! narrator_on_demand {
    ($narrator:expr) => {
        // `concat!` cannot read `part::NARRATION_SUFFIX`. The build fails if the two differ.
        || $crate::on_demand!(concat!(env!("CARGO_CRATE_NAME"), "_narration"), &$narrator)
    };
}
