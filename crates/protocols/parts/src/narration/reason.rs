//! [`Reason`]: one statement of a system about itself.

use netsplit_sim::declare::Aspect;
use netsplit_sim::time::Nanos;
use netsplit_sim::view::{Arg, Text};

use super::Variation;

/// The part that a [`Reason`] plays in an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReasonKind {
    /// See [`Reason::standing_rule`].
    StandingRule,
    /// See [`Reason::risk`].
    Risk(Aspect),
    /// See [`Reason::blocking`].
    Blocking,
    /// See [`Reason::degrading`].
    Degrading,
    /// See [`Reason::tolerated`].
    Tolerated,
    /// See [`Reason::decision`].
    Decision(Decision),
    /// See [`Reason::progress`].
    Progress(Progress),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// A node notices a failure, for example because a timeout expires.
    Detect,
    /// A node becomes a leader, or chooses one.
    Elect,
    /// Requests or work go to another node.
    Reroute,
    /// A node rejects a request, a vote or a member.
    Refuse,
    /// Data, a job or a safeguard is given up.
    Discard,
    /// Data is copied or recomputed, or a process is restarted.
    Repair,
    /// A node is back in service.
    Recover,
}

/// The state of a system whose purpose is not to answer requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// It is making progress.
    Running,
    /// Only a part of it is making progress.
    Impaired,
    /// It cannot make progress at the moment.
    Stalled,
    /// It has completed its work.
    Finished,
    /// It has given up.
    Failed,
}

/// A node's timeout, on its own clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Countdown {
    /// The node that waits.
    pub node: u32,
    /// The part of `limit` that has passed.
    pub elapsed: Nanos,
    /// The length of the timeout.
    pub limit: Nanos,
}

/// A rule, a wait or a decision. The [module's documentation](super) describes its message.
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    /// The part that it plays.
    pub kind: ReasonKind,
    /// Its message. A decision has only further arguments here, because its note determines the id.
    pub text: Text,
    /// The nodes that wait or act.
    pub nodes: Vec<u32>,
    /// The nodes that they wait for.
    pub awaited: Vec<u32>,
    /// Further lists of nodes, each with the name of its argument.
    pub lists: Vec<(&'static str, Vec<u32>)>,
    /// The deadlines of the waiting nodes.
    pub countdowns: Vec<Countdown>,
    /// The votes, replies or replicas so far.
    pub tally: Option<QuorumTally>,
    /// The id of the parameter behind the rule.
    pub setting: Option<String>,
    /// The settings that could remove the harm that it does.
    pub variations: Vec<Variation>,
    /// The ids of the guarantees and invariants whose violations it explains.
    pub explained_ids: &'static [&'static str],
}

impl Reason {
    fn new(kind: ReasonKind, text: Text) -> Self {
        Self {
            kind,
            text,
            nodes: Vec::new(),
            awaited: Vec::new(),
            lists: Vec::new(),
            countdowns: Vec::new(),
            tally: None,
            setting: None,
            variations: Vec::new(),
            explained_ids: &[],
        }
    }

    /// The rule by which the system works with these settings. Always add one. It is shown if there is no news, so it
    /// must be true during any fault.
    pub fn standing_rule(text: Text) -> Self {
        Self::new(ReasonKind::StandingRule, text)
    }

    /// The rule that lets this aspect be violated with these settings, such as "R + W ≤ N". It is shown only with such a
    /// violation. A violated invariant counts as [`Aspect::Consistency`].
    pub fn risk(aspect: Aspect, text: Text) -> Self {
        Self::new(ReasonKind::Risk(aspect), text)
    }

    /// A wait that keeps requests from succeeding, or a job from making progress.
    pub fn blocking(text: Text) -> Self {
        Self::new(ReasonKind::Blocking, text)
    }

    /// A state in which the system goes on, but worse: some requests fail or are slow, or data is stale or diverging.
    pub fn degrading(text: Text) -> Self {
        Self::new(ReasonKind::Degrading, text)
    }

    /// A fault that the system copes with, and the reason that it can.
    pub fn tolerated(text: Text) -> Self {
        Self::new(ReasonKind::Tolerated, text)
    }

    /// The rule behind a note. `$node` is the node that wrote the note, unless the note has such an argument.
    pub fn decision(decision: Decision) -> Self {
        Self::new(ReasonKind::Decision(decision), Text::new(""))
    }

    /// The state for the status line, in place of what clients experience. The message is a phrase of a few words.
    pub fn progress(progress: Progress, text: Text) -> Self {
        Self::new(ReasonKind::Progress(progress), text)
    }

    /// Adds an argument. Times are rounded to three digits.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.text = self.text.with(name, value);
        self
    }

    /// Names the nodes that wait: `$node` lists them, and `$node-count` is their number.
    #[must_use]
    pub fn by(mut self, nodes: impl IntoIterator<Item = u32>) -> Self {
        self.nodes.extend(nodes);
        self
    }

    /// Names the nodes that are waited for, as `$awaited` and `$awaited-count`.
    #[must_use]
    pub fn awaiting(mut self, nodes: impl IntoIterator<Item = u32>) -> Self {
        self.awaited.extend(nodes);
        self
    }

    /// Adds another list of nodes, as `$NAME` and `$NAME-count`.
    #[must_use]
    pub fn with_nodes(mut self, name: &'static str, nodes: impl IntoIterator<Item = u32>) -> Self {
        self.lists.push((name, nodes.into_iter().collect()));
        self
    }

    /// Adds a waiting node with its timeout. `$elapsed`, `$limit` and `$left` describe the one that expires first.
    #[must_use]
    pub fn timer(mut self, node: u32, elapsed: Nanos, limit: Nanos) -> Self {
        self.countdowns.push(Countdown { node, elapsed: elapsed.min(limit), limit });
        self.by([node])
    }

    /// Says how many votes, replies or replicas the waiting nodes have and need, as `$have` and `$need`.
    #[must_use]
    pub fn tally(self, have: u64, need: u64) -> Self {
        Self { tally: Some(QuorumTally { received: have, needed: need }), ..self }
    }

    /// Names the parameter behind the rule. It is shown under the product's name for it, and `$value` is its value.
    #[must_use]
    pub fn setting(self, id: impl Into<String>) -> Self {
        Self { setting: Some(id.into()), ..self }
    }

    /// Names a setting that matters here. The search for a fix tries both directions, several sizes and each option.
    ///
    /// Name only what an operator could change, not what describes the workload or the hardware. The standing rule's
    /// settings are tried for any harm, after those of the other reasons.
    #[must_use]
    pub fn vary(self, id: impl Into<String>) -> Self {
        self.vary_together([id])
    }

    /// Combines [`Self::setting`] and [`Self::vary`].
    #[must_use]
    pub fn adjustable(self, id: impl Into<String> + Clone) -> Self {
        self.setting(id.clone()).vary(id)
    }

    /// Names settings that depend on each other. Those of the same type move in step, such as the two ends of a range or
    /// the levels of reads and writes. Otherwise each combination is tried.
    #[must_use]
    pub fn vary_together(mut self, ids: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.variations
            .push(Variation { ids: ids.into_iter().map(Into::into).collect(), ..Variation::default() });
        self
    }

    /// Limits the choices that were named last to these options, such as those that the chosen product has.
    #[must_use]
    pub fn among(mut self, options: impl IntoIterator<Item = &'static str>) -> Self {
        if let Some(variation) = self.variations.last_mut() {
            variation.options.extend(options);
        }
        self
    }

    /// Gives the counts that were named last a [bound](Variation::bound).
    #[must_use]
    pub fn bounded_by(mut self, bound: i64) -> Self {
        if let Some(variation) = self.variations.last_mut() {
            variation.bound = Some(bound);
        }
        self
    }

    /// Makes this the deciding rule for violations of these guarantees or invariants, and for no others.
    ///
    /// A wait or a decision that has occurred takes precedence over a risk, which only says what could occur.
    #[must_use]
    pub fn explains(self, explained_ids: &'static [&'static str]) -> Self {
        Self { explained_ids, ..self }
    }

    /// Turns a blocking wait into a degrading one, for a component on which only some requests depend.
    #[must_use]
    pub fn at_most_degrading(self) -> Self {
        if self.kind == ReasonKind::Blocking { Self { kind: ReasonKind::Degrading, ..self } } else { self }
    }
}

/// The progress toward a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumTally {
    pub received: u64,
    pub needed: u64,
}
