//! The waits for a part whose nodes are stopped or unreachable. Unlike the diagnosis, they begin with the fault.
//!
//! A load balancer, a cluster, a database and a queue say themselves how they cope without some of their nodes.

use netsplit_parts::narration::{NarrationContext, Reason};
use netsplit_sim::NodeId;
use netsplit_sim::view::{Arg, Text};

use super::dependency::Dependency;
use crate::ledger::activity::Sum;
use crate::node::route::STEERING_PAUSE;
use crate::params::When;
use crate::report::{Assessment, Run};
use crate::spec::Category;

/// Returns the waits, each with the part that it is about.
pub(super) fn waits(
    context: &NarrationContext<'_>,
    run: Run<'_>,
    assessment: &Assessment,
) -> Vec<(usize, Reason)> {
    let is_used = |calls: &Dependency<'_>| run.ledger().activity.parts[calls.target][Sum::Calls] > 0;
    // The parts of a region that gets no more requests hold nothing up.
    let in_use = run.design().dependencies().filter(|calls| !assessment.avoids_region && is_used(calls));
    let mut outages: Vec<_> =
        in_use.filter_map(|calls| Outage::find(context, run, assessment, calls)).collect();
    // The steps that fail a request matter most.
    let is_optional = |it: &Outage<'_>| it.calls.step.is_some_and(|(_, step)| !step.is_required());
    netsplit_sim::small::sort_by_key(&mut outages, |it| u64::from(is_optional(it)));
    let mut waits: Vec<_> = outages.iter().map(|it| (it.calls.target, it.wait(assessment))).collect();
    waits.extend((0..run.design().parts.len()).filter_map(|part| Some((part, stopped_source(run, part)?))));
    waits
}

/// Returns the wait for users or a consumer that have stopped, which no caller notices.
fn stopped_source(run: Run<'_>, part: usize) -> Option<Reason> {
    let parts = &run.design().parts;
    let stopped = || run.present_nodes(part).filter(|(_, is_running)| !is_running).map(|(node, _)| node);
    if parts[part].category == Category::Users {
        return stopped().next().map(|_| Reason::tolerated(Text::new("why-client-stopped")).by(stopped()));
    }
    let queue =
        parts[part].consumes().filter(|_| run.present_nodes(part).all(|(_, is_running)| !is_running))?;
    let text = Text::new("why-design-no-consumer").with("part", parts[part].title.clone());
    Some(Reason::degrading(text.with("queue", parts[queue].title.clone())).awaiting(stopped()))
}

/// The nodes of a part that answer none of a caller's running nodes.
struct Outage<'a> {
    run: Run<'a>,
    calls: Dependency<'a>,
    callers: Vec<u32>,
    lost: Vec<u32>,
    /// Whether they are all of the part's nodes.
    is_total: bool,
    /// Whether their machines refuse the calls at once.
    is_refused: bool,
}

impl<'a> Outage<'a> {
    fn find(
        context: &NarrationContext<'_>,
        run: Run<'a>,
        assessment: &Assessment,
        calls: Dependency<'a>,
    ) -> Option<Self> {
        let callers: Vec<u32> = run.running_nodes(calls.caller).collect();
        let answers = |(node, is_running): &(u32, bool)| {
            *is_running && callers.iter().any(|caller| context.are_connected(*caller, *node))
        };
        let lost: Vec<u32> =
            run.present_nodes(calls.target).filter(|it| !answers(it)).map(|it| it.0).collect();
        if lost.is_empty() || callers.is_empty() {
            return None;
        }
        let is_total = lost.len() == run.present_nodes(calls.target).count();
        let is_cut = |from: u32, to: u32| context.core.is_cut(NodeId(from), NodeId(to));
        let refuses = |node: &u32| {
            context.refuses_connections(*node)
                && !callers.iter().any(|it| is_cut(*it, *node) || is_cut(*node, *it))
        };
        // The client of an existing system may keep trying until the timeout.
        let is_member = run.member(calls.target).is_some();
        let is_refused = lost.iter().all(refuses) && (!is_member || assessment.refuses_calls[calls.target]);
        (is_total || !is_member).then_some(Self { run, calls, callers, lost, is_total, is_refused })
    }

    fn wait(&self, assessment: &Assessment) -> Reason {
        let wait = self.handled_by_step().unwrap_or_else(|| match self.is_total {
            true if self.fails_requests(assessment) => self.no_answer(),
            true => self.no_answer().at_most_degrading(),
            false => self.some_answer(),
        });
        wait.awaiting(self.lost.iter().copied())
    }

    /// Returns true if the calls are part of all work that the caller does for an endpoint, and that work matters.
    fn fails_requests(&self, assessment: &Assessment) -> bool {
        let caller = &self.run.design().parts[self.calls.caller];
        match self.calls.step {
            None => caller.category == Category::Users,
            Some((index, step)) => {
                assessment.is_essential[self.calls.caller]
                    && (step.config.when == When::Always && step.config.probability >= 1.0)
                    && !caller.placements()[index].is_redundant
            }
        }
    }

    /// Returns the wait of a step that has a way around the outage.
    fn handled_by_step(&self) -> Option<Reason> {
        let (calls, parts) = (&self.calls, &self.run.design().parts);
        let (index, step) = calls.step?;
        if let Some(fallback) = step.fallback.filter(|_| step.config.retries > 0) {
            let text = calls.text("why-design-fallback").with("fallback", parts[fallback].title.clone());
            return Some(Reason::degrading(text).setting(calls.setting("retries")));
        }
        let wait = if step.verb.is_lookup() {
            Reason::degrading(calls.text("why-design-lookups-miss"))
        } else if !parts[calls.caller].placements()[index].is_optional {
            return None;
        } else if self.is_refused || step.config.background {
            Reason::tolerated(calls.text("why-design-optional"))
        } else {
            Reason::degrading(calls.text("why-design-optional"))
        };
        Some(if self.is_refused { wait } else { calls.vary_failing_fast(wait) })
    }

    /// Returns the wait for a part of which no node answers.
    fn no_answer(&self) -> Reason {
        let (calls, parts) = (&self.calls, &self.run.design().parts);
        if let Some(wait) = calls.open_breaker(self.run, self.callers.len()) {
            return wait;
        }
        if self.is_refused {
            return Reason::blocking(calls.text("why-design-refused"));
        }
        let timeout = calls.step.map(|(_, step)| step.config.timeout);
        let timeout = timeout.or_else(|| parts[calls.caller].timeout_for(calls.target)).unwrap_or(0);
        let wait = Reason::blocking(calls.text("why-design-silent").with("timeout", Arg::Time(timeout)));
        calls.vary_failing_fast(wait.setting(calls.setting("timeout")))
    }

    /// Returns the wait for some of a part's nodes, which depends on how callers choose among them.
    fn some_answer(&self) -> Reason {
        let calls = &self.calls;
        let text = match self.run.design().parts[calls.target].category {
            Category::Cache => return Reason::degrading(calls.text("why-design-keys-unserved")),
            Category::Cdn | Category::GlobalBalancer => {
                calls.text("why-design-next-edge").with("pause", Arg::Time(STEERING_PAUSE))
            }
            _ => calls.text("why-design-round-robin"),
        };
        Reason::degrading(text).vary(calls.setting("retries"))
    }
}
