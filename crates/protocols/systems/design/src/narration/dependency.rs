//! [`Dependency`]: one kind of call from one part to another, and the changes to its settings that are worth a replay.

use netsplit_parts::narration::{Reason, WhatIf};
use netsplit_sim::declare::Value;
use netsplit_sim::view::{Arg, Text};

use crate::endpoint::Flow;
use crate::params::UsersConfig;
use crate::report::Run;
use crate::spec::{Category, Design, Part, Step, Verb};

/// The number of consecutive failures after which a suggested circuit breaker opens.
const BREAKER_FAILURES: i64 = 5;
/// The retries per call that a suggested budget allows.
const RETRY_BUDGET: f64 = 0.1;
/// The factors for a suggested timeout or pause.
const SHORTER: f64 = 0.2;
const LONGER: f64 = 3.0;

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

    /// Suggests twice the value of a setting. A value of 0, which means no limit, stays as it is.
    pub(crate) fn double(&self, id: &str, trade_off: &'static str) -> WhatIf {
        WhatIf::new(trade_off).scale(self.setting(id), 2.0)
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

    pub(super) fn retries(&self) -> u32 {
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
        let sooner = WhatIf::new("why-design-if-short-pause").scale(self.setting("breaker_pause"), SHORTER);
        Some(Reason::blocking(text).setting(self.setting("breaker_pause")).what_if(sooner))
    }

    /// Adds the changes that free a service's workers sooner. Other callers gain nothing from them.
    pub(crate) fn suggest_failing_fast(&self, mut reason: Reason) -> Reason {
        let Some((_, step)) = self.step else { return reason };
        if step.config.breaker == 0 {
            let breaker = WhatIf::new("why-design-if-breaker");
            reason = reason.what_if(breaker.set(self.setting("breaker"), Value::Int(BREAKER_FAILURES)));
        }
        reason.what_if(WhatIf::new("why-design-if-short-timeout").scale(self.setting("timeout"), SHORTER))
    }

    pub(crate) fn longer_timeout(&self, trade_off: &'static str) -> WhatIf {
        WhatIf::new(trade_off).scale(self.setting("timeout"), LONGER)
    }

    /// Suggests a retry, unless the caller has one.
    pub(super) fn one_retry(&self) -> WhatIf {
        let retries = self.retries().max(1);
        WhatIf::new("why-design-if-retry").set(self.setting("retries"), Value::Int(retries.into()))
    }

    /// Suggests a retry budget, if the caller retries. Users have none, so they stop retrying instead.
    pub(crate) fn fewer_retries(&self) -> Option<WhatIf> {
        let (id, value) = match self.step {
            Some(_) => ("retry_budget", Value::Real(RETRY_BUDGET)),
            None => ("retries", Value::Int(0)),
        };
        (self.retries() > 0).then(|| WhatIf::new("why-design-if-fewer-retries").set(self.setting(id), value))
    }

    /// Suggests a single call, if the step makes a fixed number of them.
    pub(crate) fn batch(&self) -> Option<WhatIf> {
        self.step.filter(|(_, step)| step.config.repeat > 1 && step.config.repeat_up_to == 0)?;
        Some(WhatIf::new("why-design-if-batch").set(self.setting("repeat"), Value::Int(1)))
    }
}
