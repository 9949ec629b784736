//! [`Dependency`]: one kind of call from one part to another, and those of its settings that matter.

use netsplit_parts::narration::Reason;
use netsplit_sim::view::{Arg, Text};

use crate::endpoint::Flow;
use crate::params::UsersConfig;
use crate::report::Run;
use crate::spec::{Category, Design, Part, Step, Verb};

/// A step of a service, or the calls of users or of a CDN.
#[derive(Clone, Copy)]
pub(crate) struct Dependency<'a> {
    design: &'a Design,
    pub caller: usize,
    pub target: usize,
    /// The step and its index, if the caller is a service.
    pub step: Option<(usize, &'a Step)>,
}

impl Design {
    /// Iterates over the calls of all users, CDNs and services.
    pub(crate) fn dependencies(&self) -> impl Iterator<Item = Dependency<'_>> {
        self.parts.iter().enumerate().flat_map(move |(caller, part)| {
            let entry = part.calls.filter(|_| matches!(part.category, Category::Users | Category::Cdn));
            let steps = part.steps.iter().enumerate();
            let steps =
                steps.filter(|(_, it)| part.category == Category::Service && it.verb != Verb::Consume);
            let calls = entry.map(|target| (target, None)).into_iter();
            let calls = calls.chain(steps.map(|step| (step.1.to, Some(step))));
            calls.map(move |(target, step)| Dependency { design: self, caller, target, step })
        })
    }
}

impl Part {
    /// Returns the dotted name of one of the part's settings.
    pub(crate) fn setting(&self, id: &str) -> String {
        format!("{}.{id}", self.name)
    }
}

/// Returns a step's number within a list of steps and groups, such as `3.1`.
fn number_in(flow: &[Flow], step: usize) -> Option<String> {
    (1_u32..).zip(flow).find_map(|(number, item)| match item {
        Flow::Step(index) => (*index == step).then(|| number.to_string()),
        Flow::Sequence(_, inner) | Flow::Parallel(_, inner) => {
            Some(format!("{number}.{}", number_in(inner, step)?))
        }
    })
}

impl Dependency<'_> {
    fn part(&self) -> &Part {
        &self.design.parts[self.caller]
    }

    /// Returns the dotted name of one of its settings, such as `shop.GET /cart.3.1.timeout`.
    pub(crate) fn setting(&self, id: &str) -> String {
        let in_step = self.part().endpoints.iter().find_map(|endpoint| {
            let number = number_in(&endpoint.flow, self.step?.0)?;
            let separator = if endpoint.name.is_empty() { "" } else { "." };
            Some(format!("{}{separator}{number}.{id}", endpoint.name))
        });
        self.part().setting(in_step.as_deref().unwrap_or(id))
    }

    /// Starts a message with the titles of `$caller` and `$target`, and the number of `$step`.
    pub(super) fn text(&self, id: &'static str) -> Text {
        let step = self.step.map(|(index, _)| self.part().step_label(index)).unwrap_or_default();
        let text = Text::new(id).with("caller", self.part().title.clone()).with("step", step);
        text.with("target", self.design.parts[self.target].title.clone())
    }

    pub(crate) fn retries(&self) -> u32 {
        match (self.step, self.part().category) {
            (Some((_, step)), _) => step.config.retries,
            (None, Category::Users) => UsersConfig::of(&self.part().settings).retries,
            (None, _) => 0,
        }
    }

    /// Returns the wait of a step whose circuit breaker is open in at least this many instances.
    pub(crate) fn open_breaker(&self, run: Run<'_>, instances: usize) -> Option<Reason> {
        let (_, step) = self.step.filter(|(index, _)| run.open_breakers(self.caller, *index) >= instances)?;
        let text = self.text("why-design-breaker-open").with("pause", Arg::Time(step.config.breaker_pause));
        Some(Reason::blocking(text).adjustable(self.setting("breaker_pause")))
    }

    /// Varies the settings that free a service's workers sooner. Other callers gain nothing from them.
    pub(crate) fn vary_failing_fast(&self, reason: Reason) -> Reason {
        match self.step {
            Some(_) => reason.vary(self.setting("breaker")).vary(self.setting("timeout")),
            None => reason,
        }
    }

    /// Returns the setting for the number of a step's calls, if it makes a fixed number that could be one batch.
    pub(crate) fn repetitions(&self) -> Option<String> {
        self.step.filter(|(_, step)| step.config.repeat > 1 && step.config.repeat_up_to == 0)?;
        Some(self.setting("repeat"))
    }
}
