//! Says whether retries rescue the requests that a faulty backend gets, and what keeps them from doing so.

use netsplit_parts::narration::Reason;
use netsplit_sim::time::Nanos;

use super::Tiers;
use super::rotation::Symptom;
use crate::system::balancer::retry_target::Target;
use crate::system::params::{RetryOn, RetryPick};

impl Tiers<'_> {
    /// Returns the least `retry_on` that covers a symptom.
    fn failure_class(&self, symptom: Symptom) -> RetryOn {
        match symptom {
            Symptom::Errors => RetryOn::Error,
            // Without a connect timeout, connections count as open, so a refusal is a reset after the request was sent.
            Symptom::Refuses | Symptom::Silent if self.config.settings.connect_timeout > 0 => {
                RetryOn::Connect
            }
            _ => RetryOn::Timeout,
        }
    }

    /// Returns whether the balancer is set to retry this kind of failure.
    pub(super) fn retries(&self, symptom: Symptom) -> bool {
        self.config.settings.retries > 0 && self.failure_class(symptom) <= self.config.settings.retry_on
    }

    /// Returns whether some requests are not sent again after this kind of failure, because they are not idempotent.
    pub(super) fn withholds_resends(&self, symptom: Symptom) -> bool {
        self.failure_class(symptom) != RetryOn::Connect
            && self.config.settings.non_idempotent > 0
            && !self.config.retries_non_idempotent
    }

    /// Returns whether every refused request is retried until it has reached a working backend.
    pub(super) fn rescues_refusals(&self, failing_count: usize) -> bool {
        let settings = &self.config.settings;
        let is_enabled =
            if settings.connect_timeout > 0 { settings.retry_refused } else { settings.retry_reset };
        let is_retried =
            is_enabled && self.retries(Symptom::Refuses) && !self.withholds_resends(Symptom::Refuses);
        let is_limited = settings.retry_open > 0 || settings.retry_budget > 0;
        let reaches_working_backend = match self.retry_reach() {
            Target::Untried => settings.retries as usize >= failing_count,
            // Round robin moves on with each pick, but any other rule can alternate between two failing backends.
            Target::NotPrevious if matches!(self.algorithm(), "round_robin" | "smooth_weighted") => {
                settings.retries as usize >= failing_count
            }
            Target::NotPrevious => failing_count <= 1,
            Target::Any | Target::Previous => false,
        };
        is_retried && !is_limited && reaches_working_backend
    }

    pub(super) fn retry_reach(&self) -> Target {
        self.balancers.first().map_or(Target::Previous, |(_, balancer)| balancer.retry_reach())
    }

    /// Names the settings that keep a failed request from being retried on another backend.
    pub(super) fn vary_retries(&self, reason: Reason, symptom: Symptom) -> Reason {
        let settings = &self.config.settings;
        let class = self.failure_class(symptom);
        let obstacles = [
            ("retries", settings.retries == 0),
            ("retry_on", settings.retry_on < class),
            ("retry_elsewhere", !settings.retry_elsewhere),
            ("retry_pick", settings.retry_pick == RetryPick::Any),
            ("retry_non_idempotent", self.withholds_resends(symptom)),
            ("retry_open", self.balancers.iter().any(|(_, it)| it.ledger().retries_forbidden > 0)),
        ];
        let ids = Vec::from_iter(obstacles.into_iter().filter_map(|(id, is_in_way)| is_in_way.then_some(id)));
        if ids.is_empty() {
            return reason.vary("retries");
        }
        reason
            .vary_together(ids)
            .among([if class == RetryOn::Error { "error" } else { "timeout" }, "untried"])
    }

    /// Returns the balancer's first timeout to expire for an unanswered request, with the id of its parameter.
    pub(super) fn attempt_timeout(&self, symptom: Symptom) -> (&'static str, Nanos) {
        let settings = &self.config.settings;
        let (id, timeout) = match self.failure_class(symptom) {
            RetryOn::Connect => ("connect_timeout", settings.connect_timeout),
            _ => ("response_timeout", settings.response_timeout),
        };
        if (1..timeout).contains(&settings.request_timeout) {
            ("request_timeout", settings.request_timeout)
        } else {
            (id, timeout)
        }
    }
}
